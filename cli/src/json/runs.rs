//! `runs/1`: the JSON output of `run`.

use std::collections::BTreeMap;

use super::availability::DataLossV1;
use super::overlaps::OwnershipOverlapV1;
use crate::scenarios::outcome::{Outcome, SimulationResult};
use callboard_sim::clients::Answer;
use callboard_sim::impact;
use callboard_sim::judge::Judgement;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::model::scenario::{RequestAction, Scenario};
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::record_text;
use callboard_sim::run::Run;
use callboard_sim::second_hop::{NOT_SUPPORTED, words};
use callboard_sim::verdict::availability::worst_failovers;
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::findings::FindingV1;
use super::status::StatusV1;

/// The results of all scenarios that `run` simulated.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct RunsV1<'a> {
    /// The format identifier, always `runs/1`.
    pub schema: &'static str,
    /// The result of each scenario.
    pub runs: Vec<RunV1<'a>>,
    /// The number of scenarios that passed.
    pub passed: usize,
    /// The number of scenarios that failed or could not be simulated.
    pub failed: usize,
    /// A note for the user if `--show-harm` has no scenario that demonstrates the harm behind a validation
    /// rule.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// The result of simulating one scenario.
#[derive(Debug, Default, Serialize, JsonSchema)]
pub(crate) struct RunV1<'a> {
    /// The title from the scenario file.
    pub(crate) title: String,
    /// The path of the scenario file.
    pub(crate) path: String,
    /// The overall result: `pass`, `fail`, `unknown`, or `untested` if the scenario expects nothing.
    pub(crate) verdict: &'static str,
    /// Whether the scenario was simulated. False if Windows would reject the cluster, or if `findings` says
    /// why the file can't be read.
    pub(crate) played: bool,
    /// The findings of the validation that precedes the simulation.
    pub(crate) findings: Vec<FindingV1>,
    /// The scenario's expectations, each with its result.
    pub(crate) expectations: Vec<ExpectationV1>,
    /// The state of the cluster at the end.
    #[serde(rename = "final")]
    pub(crate) last: StatusV1<'a>,
    /// The requests that clients made, with their results.
    pub(crate) clients: Vec<ClientRequestV1>,
    /// The periods in which resources were offline.
    pub(crate) outages: Vec<OutageV1>,
    /// The periods in which clients could not use a role, or one of its services.
    #[serde(default)]
    pub(crate) role_outages: Vec<RoleOutageV1>,
    /// The SSIS packages that were aborted while they ran.
    pub(crate) lost_work: Vec<AbortedPackageV1>,
    /// The values that Microsoft does not document, and that were assumed in this run.
    pub(crate) assumptions: Vec<AssumptionV1>,
    /// Every event of the simulation, in order.
    pub(crate) trace: Vec<RecordV1>,
    /// The topics that the simulation does not cover.
    pub(crate) not_modelled: Vec<String>,
    /// For each SSIS resource, how callboard determined which configuration it is supposed to load.
    pub(crate) intended: BTreeMap<String, String>,
    /// The short id that the scenario file gives itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) id: Option<&'a str>,
    /// The note in the scenario file on what the scenario teaches.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) lesson: Option<&'a str>,
    /// The periods in which both sides of a split cluster ran the same role.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) overlaps: Vec<OwnershipOverlapV1>,
    /// The availability groups that fail over or wait for a failover, with the data that each can lose.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) data_loss: Vec<DataLossV1>,
    /// The resources that can be offline without harm because another replaces them, such as one IP address
    /// per subnet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) alternatives: Vec<String>,
}

/// An expectation of a scenario, with its result.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct ExpectationV1 {
    /// The expectation as the scenario file states it.
    pub(crate) text: String,
    /// Whether the expectation was met.
    pub(crate) held: bool,
    /// The simulated time at which the result was decided.
    pub(crate) at_ms: Option<u64>,
    /// A description of the simulated state that the scenario's expectation was checked against.
    pub(crate) detail: String,
    /// Why the expectation was not met, if `detail` does not say so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) cause: Option<String>,
}

/// A client's request to an SSIS package store, with its result.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "ClientV1")]
pub(crate) struct ClientRequestV1 {
    /// The simulated time of the request.
    pub(crate) at_ms: u64,
    /// The name of the client.
    pub(crate) client: String,
    /// The kind of request: `list`, `load` or `save`.
    pub(crate) action: &'static str,
    /// The SSIS package store that the client asked for, and the location that its name resolved to.
    pub(crate) target: String,
    /// The result of connecting to SSIS: `ok`, `denied-dcom` or `unavailable`.
    pub(crate) connect: &'static str,
    /// The result according to Microsoft's documented rules, such as `allowed` or `denied-double-hop`.
    pub(crate) verdict: &'static str,
    /// The expected answer of a Windows domain controller (Kerberos KDC); null if none is involved.
    pub(crate) kdc: Option<String>,
    /// Microsoft's statement about delegation by SSIS, if it is relevant to the client's request.
    pub(crate) vendor: Option<&'static str>,
    /// The authentication protocol of the last hop: `kerberos`, `ntlm` or `local`.
    pub(crate) protocol: Option<&'static str>,
    /// The account that the package store sees.
    pub(crate) seen_as: Option<String>,
    /// The ids of the rules that determined the verdict.
    pub(crate) rules: Vec<&'static str>,
    /// The reason for the verdict, in words.
    pub(crate) detail: &'static str,
}

/// A period in which a resource was offline.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct OutageV1 {
    /// The name of the resource.
    pub(crate) object: String,
    /// The start of the outage.
    pub(crate) from_ms: u64,
    /// The end of the outage; null if it lasts to the end of the run.
    pub(crate) to_ms: Option<u64>,
}

/// A period in which clients could not use a role.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct RoleOutageV1 {
    /// The name of the role.
    pub(crate) role: String,
    /// The services of the role that were interrupted.
    pub(crate) resources: Vec<String>,
    /// The start of the outage.
    pub(crate) from_ms: u64,
    /// The end of the outage; null if it lasts to the end of the run.
    pub(crate) to_ms: Option<u64>,
}

/// An SSIS package that was aborted while it ran.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "LostWorkV1")]
pub(crate) struct AbortedPackageV1 {
    /// The name of the package.
    pub(crate) package: String,
    /// The node that ran the package.
    pub(crate) node: Option<String>,
    /// The time at which the package started.
    pub(crate) started_ms: u64,
    /// The time at which the package was aborted.
    pub(crate) lost_ms: u64,
}

/// A value that callboard assumes because Microsoft does not document it.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct AssumptionV1 {
    /// The name of the assumption.
    pub(crate) name: &'static str,
    /// The value used in this run.
    pub(crate) value: String,
}

/// One event in the trace of a simulation.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct RecordV1 {
    /// The simulated time of the event.
    pub(crate) t_ms: u64,
    /// The keyword for the kind of event.
    pub(crate) kind: &'static str,
    /// The name of the affected object.
    pub(crate) object: String,
    /// The node on which the event happened.
    pub(crate) node: Option<String>,
    /// The state or value before the event.
    pub(crate) from: Option<String>,
    /// The state or value after the event.
    pub(crate) to: Option<String>,
    /// The cause of the event, in words.
    pub(crate) reason: String,
    /// The ids of the rules that caused the event.
    pub(crate) rules: Vec<&'static str>,
    /// The entries that Windows would write to its event logs.
    pub(crate) events: Vec<EventV1>,
}

/// An entry of a Windows event log.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct EventV1 {
    /// The event source.
    pub(crate) source: &'static str,
    /// The event ID.
    pub(crate) id: u16,
    /// The node that logs the event.
    pub(crate) node: String,
}

/// The topics that no simulation covers.
pub(crate) const NOT_MODELLED: [&str; 4] = [
    "Kerberos ticket lifetimes, domain trusts for SSIS clients",
    "permissions inside msdb, firewalls, certificate checks",
    "Storage Spaces Direct, Cluster Shared Volumes, virtual machine roles (except the wait for an \
     isolated node)",
    "the time user databases need to recover after SQL Server is online",
];

impl<'a> RunsV1<'a> {
    /// Converts the outcomes of all scenarios to JSON.
    pub(crate) fn of(outcomes: &'a [Outcome]) -> Self {
        let passed = outcomes.iter().filter(|one| one.passed() && !one.is_untested()).count();
        RunsV1 {
            schema: "runs/1",
            runs: outcomes.iter().map(outcome_to_json).collect(),
            passed,
            failed: outcomes.iter().filter(|one| !one.passed()).count(),
            note: None,
        }
    }

    /// Adds the scenarios that could not be read, as failed runs with their findings.
    pub(crate) fn with_unreadable(mut self, unreadable: &[(String, Report)]) -> Self {
        self.failed += unreadable.len();
        self.runs.extend(unreadable.iter().map(|(path, report)| RunV1 {
            title: path.clone(),
            path: path.clone(),
            verdict: "unknown",
            findings: super::findings::findings(report),
            ..RunV1::default()
        }));
        self
    }
}

fn outcome_to_json(outcome: &Outcome) -> RunV1<'_> {
    let run = RunV1 {
        title: outcome.title().to_owned(),
        path: outcome.path.clone(),
        verdict: if outcome.is_untested() { "untested" } else { outcome.verdict() },
        id: outcome.id(),
        lesson: outcome.lesson(),
        played: matches!(outcome.course, SimulationResult::Played(_)),
        findings: super::findings::findings(&outcome.report),
        expectations: (outcome.judgements().iter().enumerate())
            .map(|(number, one)| ExpectationV1 {
                cause: outcome.context.causes.get(&number).cloned(),
                ..expectation_to_json(one)
            })
            .collect(),
        ..RunV1::default()
    };
    match &outcome.course {
        SimulationResult::Played(played) => run.with_simulation(&played.rehearsal.scenario, &played.run),
        SimulationResult::Refused(_) => run,
    }
}

impl<'a> RunV1<'a> {
    /// Fills in the fields that describe the simulation: trace, outages and final state.
    pub(crate) fn with_simulation(self, scenario: &'a Scenario, run: &Run) -> Self {
        let estate = &scenario.estate;
        let last_estate = scenario.estate_version(run.last.estate);
        let alternatives = last_estate.resources.pairs().filter(|(id, _)| last_estate.is_alternative(*id));
        RunV1 {
            last: StatusV1::of(last_estate, &run.last),
            alternatives: alternatives.map(|(_, resource)| resource.name.clone()).collect(),
            clients: run.trace.iter().filter_map(|record| client_request_to_json(estate, record)).collect(),
            data_loss: worst_failovers(run)
                .iter()
                .map(|failover| DataLossV1::from_failover(estate, failover))
                .collect(),
            overlaps: run
                .overlaps
                .iter()
                .map(|overlap| OwnershipOverlapV1::from_overlap(estate, overlap))
                .collect(),
            outages: run
                .outages
                .iter()
                .map(|outage| OutageV1 {
                    object: estate.resources[outage.resource].name.clone(),
                    from_ms: outage.from.0,
                    to_ms: outage.to.map(|to| to.0),
                })
                .collect(),
            role_outages: impact::role_outages(estate, run)
                .into_iter()
                .map(|outage| RoleOutageV1 {
                    role: estate.groups[outage.role].name.clone(),
                    resources: outage
                        .resources
                        .iter()
                        .map(|one| estate.resources[*one].name.clone())
                        .collect(),
                    from_ms: outage.from.0,
                    to_ms: outage.to.map(|to| to.0),
                })
                .collect(),
            lost_work: run
                .interrupted_packages()
                .map(|(record, package, since)| aborted_package_to_json(estate, record, package, since.0))
                .collect(),
            assumptions: run
                .assumptions
                .iter()
                .map(|assumption| AssumptionV1 {
                    name: assumption.name(),
                    value: estate.assumptions.text(*assumption),
                })
                .collect(),
            trace: run.trace.iter().map(|one| trace_record_to_json(estate, one)).collect(),
            not_modelled: not_modelled(estate, run),
            intended: estate
                .intended
                .iter()
                .map(|intended| {
                    (estate.resources[intended.resource].name.clone(), intended.derivation.clone())
                })
                .collect(),
            ..self
        }
    }
}

/// Lists the topics that no simulation of this estate covers.
pub(crate) fn limits_of(estate: &Estate) -> Vec<String> {
    let mut lines = NOT_MODELLED.to_vec();
    if !estate.availability_groups.is_empty() {
        lines.push(
            "passwords, permissions, server roles and settings, replication and change data capture: they \
             do not move with an availability group, and are never compared",
        );
    }
    if estate.availability_groups.iter().any(|group| !group.db_failover) {
        lines.push(
            "lost database files, unless you ask `lose DATABASE`: with DB_FAILOVER off, the group stays Online \
             and nothing fails over",
        );
    }
    lines.into_iter().map(str::to_owned).collect()
}

/// Lists the topics that are never simulated, and the DCOM permissions that this run had to assume.
pub(crate) fn not_modelled(estate: &Estate, run: &Run) -> Vec<String> {
    let mut lines = limits_of(estate);
    let nodes = run.trace.iter().filter_map(|record| match &record.what {
        RecordKind::ClientAnswered { answer, .. } if answer.dcom_not_stated => answer.node,
        _ => None,
    });
    let mut nodes: Vec<NodeId> = nodes.collect();
    nodes.sort();
    nodes.dedup();
    lines.extend(nodes.into_iter().map(|node| {
        format!(
            "DCOM permissions on {}: not stated, so callboard assumes that every user has access",
            estate.cluster.nodes[node].name
        )
    }));
    lines
}

fn expectation_to_json(judgement: &Judgement) -> ExpectationV1 {
    ExpectationV1 {
        text: judgement.text.clone(),
        held: judgement.held,
        at_ms: judgement.at.map(|at| at.0),
        detail: judgement.detail.clone(),
        cause: None,
    }
}

fn client_request_to_json(estate: &Estate, record: &Record) -> Option<ClientRequestV1> {
    let RecordKind::ClientAnswered { answer, way } = &record.what else { return None };
    Some(ClientRequestV1 {
        at_ms: record.at.0,
        client: estate.clients[answer.client].name.clone(),
        action: match answer.request.action {
            RequestAction::List => "list",
            RequestAction::Load => "load",
            RequestAction::Save => "save",
        },
        target: record_text::target_text(answer),
        connect: answer.connect.name(),
        verdict: answer.verdict.name(),
        kdc: way.as_deref().map(|way| words::describe_kdc_result(way).with_ids().to_owned()),
        vendor: answer.anonymous.then_some(NOT_SUPPORTED),
        protocol: way.as_deref().and_then(|way| Some(way.played.steps.last()?.kind.protocol().name())),
        seen_as: account_seen_by_package_store(estate, answer),
        rules: answer.rules.to_vec(),
        detail: answer.detail,
    })
}

fn account_seen_by_package_store(estate: &Estate, answer: &Answer) -> Option<String> {
    answer.store?;
    Some(match answer.anonymous {
        true => r"NT AUTHORITY\ANONYMOUS LOGON".to_owned(),
        false => estate.clients[answer.client].user.clone(),
    })
}

fn aborted_package_to_json(
    estate: &Estate,
    record: &Record,
    package: PackageId,
    started_ms: u64,
) -> AbortedPackageV1 {
    AbortedPackageV1 {
        package: estate.packages[package].clone(),
        node: record.node.map(|node| estate.cluster.nodes[node].name.clone()),
        started_ms,
        lost_ms: record.at.0,
    }
}

/// Converts a trace record to JSON, with ids resolved to names.
pub(crate) fn trace_record_to_json(estate: &Estate, record: &Record) -> RecordV1 {
    let node_name = |node: NodeId| estate.cluster.nodes[node].name.clone();
    let text = record_text::describe(estate, record);
    RecordV1 {
        t_ms: record.at.0,
        kind: text.kind,
        object: text.object,
        node: record.node.map(node_name),
        from: text.from,
        to: text.to,
        reason: record.reason.to_string(),
        rules: record.rules().to_vec(),
        events: record
            .events
            .iter()
            .map(|event| EventV1 { source: event.source, id: event.id, node: node_name(event.node) })
            .collect(),
    }
}
