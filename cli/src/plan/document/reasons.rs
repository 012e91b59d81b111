//! Turns the gate's typed reasons into sentences.

use callboard_sim::model::version::WindowsVersion;
use callboard_validator::change::Setting;
use callboard_validator::finding::{Finding, Severity};

use super::join_all;
use crate::json::plan::{GateReasonV1, GateV1, WarningV1};
use crate::plan::commands::by_hand;
use crate::plan::planner::failures::FailureEvent;
use crate::plan::planner::gate::Gate;
use crate::plan::planner::reasons::{Caution, NodeProblem, Objection, Obstacle, Uncertainty};
use crate::text::phrases::{agree, argument, sentence};

pub(super) fn gate(gate: &Gate, overridden: Option<String>) -> GateV1 {
    let unread: Vec<GateReasonV1> = gate.unread.iter().map(describe_unread).collect();
    let obstacles: Vec<GateReasonV1> = gate.obstacles.iter().map(describe_obstacle).collect();
    let objections: Vec<GateReasonV1> = gate.objections.iter().map(describe_objection).collect();
    let texts = |reasons: &[GateReasonV1]| reasons.iter().map(|reason| reason.text.clone()).collect();
    GateV1 {
        open: gate.is_open(overridden.is_some()),
        unread: texts(&unread),
        obstacles: texts(&obstacles),
        objections: texts(&objections),
        reasons: [unread, obstacles, objections].into_iter().flatten().collect(),
        overridden,
    }
}

pub(super) fn warnings(gate: &Gate) -> Vec<WarningV1> {
    let cautions = gate
        .uncertainties
        .iter()
        .map(describe_uncertainty)
        .chain(gate.cautions.iter().map(describe_caution))
        .map(|reason| WarningV1 { rule: None, reason });
    cautions.chain(gate.warnings.iter().map(warning)).collect()
}

pub(super) fn warning(finding: &Finding) -> WarningV1 {
    WarningV1 {
        rule: Some(finding.code),
        reason: reason("finding", &[&finding.object], sentence(&finding.message)),
    }
}

pub(super) fn describe_event(event: &FailureEvent) -> String {
    match event {
        FailureEvent::CommandFails => "the command fails".to_owned(),
        FailureEvent::KeepsFailing(resource) => format!("{resource} keeps failing"),
        FailureEvent::NodeLost(node) => format!("{node} is lost"),
    }
}

fn reason(kind: &'static str, objects: &[&String], text: String) -> GateReasonV1 {
    GateReasonV1 { kind, step: None, objects: objects.iter().map(|name| (*name).clone()).collect(), text }
}

fn step_reason(step: usize, kind: &'static str, objects: &[&String], text: String) -> GateReasonV1 {
    GateReasonV1 { step: Some(step), ..reason(kind, objects, text) }
}

fn release_name(version: WindowsVersion) -> &'static str {
    WindowsVersion::ALL.iter().find(|(one, _)| *one == version).map_or("", |(_, name)| name)
}

fn describe_unread(setting: &Setting) -> GateReasonV1 {
    let text = format!(
        "{setting}: not read. Put the value into the current estate; this reads it: {}",
        by_hand::command_to_read(setting)
    );
    reason("unread", &[&setting.to_string()], text)
}

fn describe_obstacle(obstacle: &Obstacle) -> GateReasonV1 {
    match obstacle {
        Obstacle::StepRefused { title, why } => {
            reason("step-refused", &[], format!("The step \"{title}\" cannot be done: {why}."))
        }
        Obstacle::WitnessPathMissing => reason(
            "witness-path",
            &[],
            "The desired estate does not say where the witness is: add `share-path`.".to_owned(),
        ),
        Obstacle::WitnessPathNotUnc(path) => reason(
            "witness-path",
            &[path],
            format!(r"The witness needs a path like \\SERVER\share, not {path}."),
        ),
        Obstacle::PropertyMissing { resource, property } => reason(
            "property-missing",
            &[resource],
            format!(
                "The new resource {resource} does not start without its {}: add `{}` to the desired estate.",
                property.name, property.key
            ),
        ),
        Obstacle::NotReached { setting, found, wanted } => reason(
            "not-reached",
            &[&setting.to_string()],
            format!("{setting} ends as {found}, not as {wanted}."),
        ),
        Obstacle::AmbiguousPoint { step } => step_reason(
            *step,
            "ambiguous-point",
            &[],
            format!(
                "After step {step} the cluster looks as it did earlier, so the script could not find its \
                 place. Make two plans."
            ),
        ),
        Obstacle::NoCmdlets(version) => reason(
            "no-cmdlets",
            &[],
            format!(
                "Windows Server {} has no cluster cmdlets, so neither the script nor the commands of the \
                 check list run on it. Do the steps (--show steps) in Failover Cluster Management or with \
                 cluster.exe.",
                release_name(*version)
            ),
        ),
    }
}

fn describe_objection(objection: &Objection) -> GateReasonV1 {
    match objection {
        Objection::CannotBeOnline { role, node, resource } => reason(
            "cannot-be-online",
            &[role, node, resource],
            format!(
                "The desired estate has the role {role} on {node}, where {resource} cannot be online. \
                 Look at `owner-node`, possible owners, networks and services."
            ),
        ),
        Objection::LeftOffline(names) => reason(
            "left-offline",
            &Vec::from_iter(names),
            format!(
                "The plan leaves {} offline, which the desired estate does not ask for.",
                join_all(names)
            ),
        ),
        Objection::PromiseBroken(promise) => {
            reason("promise-broken", &[], format!("A promise that holds today is broken: {promise}."))
        }
        Objection::Finding(finding) => {
            let kind = if finding.severity == Severity::Error { "error" } else { "warning" };
            let text = format!("The plan brings the {kind} {}: {}.", finding.code, finding.message);
            reason("finding", &[&finding.object], text)
        }
        Objection::Collision { step, finding } => step_reason(
            *step,
            "collision",
            &[&finding.object],
            format!(
                "After step {step}, {} ({}). If one is only a new name for the other, plan with --rename \
                 OLD=NEW.",
                finding.message, finding.code
            ),
        ),
        Objection::MaskDiffers { resource, mask, of_network } => reason(
            "mask-differs",
            &[resource],
            format!(
                "{resource} would have the mask {mask} in a network of {of_network}. Correct its \
                 `subnet-mask`."
            ),
        ),
        Objection::ServiceDisabled { node, service, start_type } => reason(
            "service-disabled",
            &[node, service],
            format!(
                "With the start type {start_type}, {service} on {node} does not start when the cluster \
                 needs it. To take a node out of service, change its `state` or remove it."
            ),
        ),
        Objection::FlawOnNode { role, node, resource, flaw } => {
            let (kind, words) = match flaw {
                NodeProblem::Offline => ("offline-on-node", "does not come online"),
                NodeProblem::WrongConfiguration => {
                    ("wrong-configuration", "is Online with a wrong configuration")
                }
            };
            reason(
                kind,
                &[role, node, resource],
                format!("When the role {role} is on {node}, {resource} {words}."),
            )
        }
        Objection::WrongConfiguration { step, resource, node } => step_reason(
            *step,
            "wrong-configuration",
            &[resource, node],
            format!("In step {step}, {resource} comes online on {node} with a wrong configuration."),
        ),
        Objection::QuorumLost { step } => {
            step_reason(*step, "quorum-lost", &[], format!("In step {step} the cluster loses quorum."))
        }
        Objection::NoRecovery { step, event, offline } => step_reason(
            *step,
            "no-recovery",
            &Vec::from_iter(offline),
            format!(
                "If {} in step {step}, no way on or back brings {} online.",
                describe_event(event),
                join_all(offline)
            ),
        ),
    }
}

fn describe_caution(caution: &Caution) -> GateReasonV1 {
    match caution {
        Caution::PromiseNotKept(promise) => {
            reason("promise-not-kept", &[], format!("A promise is not kept, before or after: {promise}."))
        }
        Caution::ClientRefused(refusal) => reason("client-refused", &[], format!("Afterwards {refusal}.")),
        Caution::Fragile { node, offline } => reason(
            "fragile",
            &[node],
            format!("Afterwards the loss of {node} leaves {} offline.", join_all(offline)),
        ),
        Caution::Overload { step, node, unit, load, capacity, lasts } => step_reason(
            *step,
            "overload",
            &[node],
            format!(
                "After step {step}, {node} is overloaded {}: its roles need {load} of {unit}, and it has \
                 {capacity}.",
                if *lasts { "for good" } else { "for a while" }
            ),
        ),
        Caution::DiskTakenAsNew { old, new } => reason(
            "disk-taken-as-new",
            &[old, new],
            format!(
                "{new} is taken as a new disk that replaces {old}. If it is only a new name, plan with \
                 --rename {}.",
                argument(&format!("{old}={new}"))
            ),
        ),
        Caution::MustNotFail { step, away, nodes, witness, stops_cluster, roles, can_lose_data } => {
            let when = match away.len() {
                0 => format!("From step {step} on"),
                count => format!("While {} {} paused or down", join_all(away), agree(count, "is", "are")),
            };
            let mut parts: Vec<&str> =
                nodes.iter().map(String::as_str).chain(witness.then_some("the witness")).collect();
            if parts.is_empty() {
                parts.push("the networks and resources");
            }
            let cost = if *stops_cluster {
                "the whole cluster could stop".to_owned()
            } else {
                format!("{} could stop working", join_all(roles))
            };
            let loss = if *can_lose_data { ", and going on could lose data" } else { "" };
            step_reason(
                *step,
                "must-not-fail",
                &Vec::from_iter(nodes),
                format!("{when}, {} must not fail: {cost}{loss}.", join_all(parts)),
            )
        }
        Caution::PossibleOverload { step, node } => step_reason(
            *step,
            "overload",
            &[node],
            format!("In step {step}, {node} is overloaded if Windows picks it for the roles that move."),
        ),
        Caution::FailedStart { step, resource, node } => step_reason(
            *step,
            "failed-start",
            &[resource, node],
            format!(
                "In step {step}, {resource} fails on {node} before its role comes online on another node."
            ),
        ),
        Caution::NewAddress(name) => reason(
            "new-address",
            &[name],
            format!(
                "{name} gets another address. Clients find it at once only with RegisterAllProvidersIP 1 \
                 and MultiSubnetFailover=True."
            ),
        ),
        Caution::Failback(role) => reason(
            "failback",
            &[role],
            format!("In the next failback window the cluster moves {role} back, with another outage."),
        ),
        Caution::AccessLost { step, client } => step_reason(
            *step,
            "client-refused",
            &[client],
            format!("After step {step}, {client} is refused what it can do today."),
        ),
        Caution::CatalogInGroup(group) => reason(
            "ssisdb-in-group",
            &[group],
            format!(
                "SSISDB is in {group}. For an update of SQL Server, take it out first and put it back \
                 when every node is updated: otherwise the instance may not start (error 912). Updates of \
                 Windows alone do not need that."
            ),
        ),
        Caution::NoAutomaticFailover { step, until, group } => step_reason(
            *step,
            "no-automatic-failover",
            &[group],
            format!("From step {step} to step {until}, {group} does not fail over by itself."),
        ),
        Caution::CheckpointCmdlets(version) => reason(
            "no-cmdlets",
            &[],
            format!(
                "Windows Server {} may lack Add-ClusterCheckpoint. Then set the checkpoint by hand, with \
                 cluster.exe.",
                release_name(*version)
            ),
        ),
    }
}

fn describe_uncertainty(doubt: &Uncertainty) -> GateReasonV1 {
    match doubt {
        Uncertainty::CoinToss { step } => step_reason(
            *step,
            "random-choice",
            &[],
            format!(
                "From step {step} on, a coin toss for a vote decides whether the whole cluster stops. \
                 Give it a witness first."
            ),
        ),
        Uncertainty::Placement { step, roles } => step_reason(
            *step,
            "random-choice",
            &Vec::from_iter(roles),
            format!(
                "In step {step} Windows picks a node at random, and {} may not work there. Move the roles \
                 yourself first, or correct their possible owners.",
                if roles.is_empty() { "a role".to_owned() } else { join_all(roles) }
            ),
        ),
        Uncertainty::Configuration(service) => reason(
            "missing-fact",
            &[service],
            format!("The estate does not show which configuration {service} reads on its next node."),
        ),
        Uncertainty::Resources(role) => reason(
            "missing-fact",
            &[role],
            format!(
                "The role {role} must start again. Its resources were not read, so its outage is unknown."
            ),
        ),
        Uncertainty::Registration(name) => reason(
            "dns-registration",
            &[name],
            format!("The new address of {name} is not registered in DNS, so clients may not find it."),
        ),
        Uncertainty::Suspect { role, node } => reason(
            "suspect",
            &[role, node],
            format!(
                "The role {role} may not work on {node}, although it comes Online there. `callboard \
                 validate` says why."
            ),
        ),
        Uncertainty::Replicas(group) => reason(
            "replicas-not-read",
            &[group],
            format!(
                "The estate does not show where {group} can fail over to. `callboard import --query` \
                 prints the query that tells."
            ),
        ),
        Uncertainty::Incomplete { step } => step_reason(
            *step,
            "not-simulated",
            &[],
            format!("Not every outcome of step {step} could be simulated."),
        ),
    }
}
