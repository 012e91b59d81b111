//! CLU007: the cluster should keep quorum in the scenario, and after losing any one node, subnet or witness.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::promise::CoveredFaults;
use callboard_sim::quorum::{VoteResult, WitnessState};
use callboard_sim::record::RecordKind;
use callboard_sim::verdict::diagnosis::is_built_to_survive;
use callboard_sim::world::{Partition, Votes};

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule, ScenarioWithRun, VotesAtStart};
use crate::source::Place;
use crate::survey::same_name;

pub(super) static RULE: Rule = rule! {
    code: "CLU007",
    name: "quorum-lost-by-planned-fault",
    severity: Severity::Warning,
    subject: Cluster,
    summary: "the cluster should keep quorum in the scenario, and after losing any one node, subnet or witness",
    grade: Grade::Documented,
    sources: &["wsfc:W-Q-01", "wsfc:W-Q-09", "wsfc:W-Q-13"],
    page: include_str!("quorum_lost_by_planned_fault.md"),
    harm: HarmDemonstration::Scenario(
        "scenarios/ssis/keeping-quorum/s22-static-votes-lose-the-exercise.toml",
    ),
    checks: &[Check::Rehearsal(check_quorum_loss)],
    effect: None,
    implies: [QuorumLoss],
    needs: [
        ("quorum", WholeEstate),
        ("quorum-type", WholeEstate),
        ("quorum-resource", WholeEstate),
        ("node-weight", WholeEstate),
        ("node", WholeEstate),
    ],
};

fn check_quorum_loss(rehearsed: &ScenarioWithRun<'_>, findings: &mut Findings<'_>) {
    let estate = rehearsed.scenario.estate_version(rehearsed.run.last.estate);
    let lost = rehearsed.run.trace.iter().find_map(|record| match record.what {
        RecordKind::QuorumLost { held, votes, cluster_stops: true } => Some((record.at, held, votes)),
        _ => None,
    });
    let Some((at, held, votes)) = lost else { return check_single_failures(rehearsed, estate, findings) };
    let message = format!(
        "at {} the cluster stops: the remaining nodes have {held} of {} votes and need {}",
        at.human_readable(),
        votes.total(),
        votes.needed()
    );
    findings
        .report(
            &estate.cluster.name,
            rehearsed.cause(at).unwrap_or(quorum_setting_location(rehearsed)),
            message,
        )
        .severity(Severity::Error)
        .help(format!(
            "{}, reorder the steps, or leave more time between them",
            if estate.cluster.witness.is_some() { "keep the witness online" } else { "add a witness" }
        ));
}

/// Reports single failures that would stop the cluster in its initial state.
fn check_single_failures<'a>(
    rehearsed: &ScenarioWithRun<'a>,
    estate: &'a Estate,
    findings: &mut Findings<'_>,
) {
    let quorum = InitialQuorum::new(rehearsed, estate);
    let cluster = &estate.cluster;
    if quorum.members.len() < 2 {
        return;
    }
    let voters = cluster.weighted_nodes().len();
    let nodes: Vec<&str> = quorum
        .members
        .iter()
        .filter(|node| quorum.can_lose_quorum(NodeSet::from_iter([*node]), false))
        .map(|node| cluster.nodes[node].name.as_str())
        .collect();
    let even = cluster.witness.is_none() && voters.is_multiple_of(2);
    let mut facts = Vec::new();
    if even {
        facts.push(format!("there are {voters} voting nodes and no witness"));
    }
    if !nodes.is_empty() {
        facts.push(format!("the cluster can stop if {} fails", nodes.join(" or ")));
    }
    if !facts.is_empty() {
        let help = if even {
            "add a witness"
        } else if cluster.witness.is_some_and(|witness| !estate.resources[witness.resource].starts_online) {
            "bring the witness online"
        } else {
            "add a witness or give more nodes a vote, so that a majority remains without any one node"
        };
        report_quorum_risk(rehearsed, &facts.join(": "), help, 1, findings);
    }
    if quorum.can_lose_quorum(NodeSet::EMPTY, true) {
        report_quorum_risk(
            rehearsed,
            "the cluster stops if the witness fails",
            "give the nodes votes: use a node majority with a witness",
            1,
            findings,
        );
    }
    for part in quorum.fault_domains(rehearsed) {
        if part.members.len() > 1 && quorum.can_lose_quorum(part.members, part.has_witness) {
            let with = if part.has_witness { " with the witness in it" } else { "" };
            let lost = match part.name.as_str() {
                "" => format!("the nodes that have no `{}`", part.kind),
                name => format!("{} `{name}`", part.kind),
            };
            let fact = format!("the cluster can stop if it loses {lost}{with}");
            let losses = part.members.len() as usize;
            // Microsoft advises against votes in a site that is only for recovery.
            if !is_built_to_survive(estate, part.members) && !is_promised(rehearsed, losses) {
                let help = "practice forcing quorum; recovery from that loss is manual by design";
                let place = quorum_setting_location(rehearsed);
                findings.report(&cluster.name, place, fact).severity(Severity::Info).help(help);
                continue;
            }
            let help = if part.has_witness {
                "move the witness to a separate site"
            } else {
                "spread the votes so that the other sites or subnets keep a majority"
            };
            report_quorum_risk(rehearsed, &fact, help, losses, findings);
        }
    }
}

fn quorum_setting_location(rehearsed: &ScenarioWithRun<'_>) -> Place {
    let document = &rehearsed.survey.document;
    let place = document.quorum.quorum_resource.place().or(document.cluster.name.place());
    place.unwrap_or(rehearsed.survey.place)
}

/// Returns whether a `[[promise]]` of the estate covers the loss of this many nodes.
fn is_promised(rehearsed: &ScenarioWithRun<'_>, losses: usize) -> bool {
    let promises = rehearsed.survey.document.promise.iter();
    let mut covered = promises.filter_map(|promise| CoveredFaults::named(promise.value.after.text()?));
    covered.any(|after| after.covers(losses, true))
}

/// Reports that the cluster can lose quorum. It is an error if a promise covers the loss of this many nodes.
fn report_quorum_risk(
    rehearsed: &ScenarioWithRun<'_>,
    fact: &str,
    help: &str,
    losses: usize,
    findings: &mut Findings<'_>,
) {
    let name = &rehearsed.scenario.estate.cluster.name;
    let finding = findings.report(name, quorum_setting_location(rehearsed), fact.to_owned());
    finding.help(help);
    if is_promised(rehearsed, losses) {
        finding.severity(Severity::Error);
    }
}

/// The initial quorum state of a cluster, with every vote assignment that dynamic quorum may choose.
struct InitialQuorum<'a> {
    estate: &'a Estate,
    members: NodeSet,
    witness: WitnessState,
    vote_assignments: Vec<Votes>,
}

impl<'a> InitialQuorum<'a> {
    fn new(rehearsed: &ScenarioWithRun<'a>, estate: &'a Estate) -> Self {
        let VotesAtStart { view, weighing, witness } = rehearsed.start;
        let without = |node| {
            let mut votes = weighing.votes;
            votes.nodes.remove(node);
            votes
        };
        let votes = match weighing.tie_breakers.is_empty() {
            true => vec![weighing.votes],
            false => weighing.tie_breakers.iter().map(|node| without(*node)).collect(),
        };
        InitialQuorum { estate, members: *view, witness: *witness, vote_assignments: votes }
    }

    /// Returns whether the cluster may stop when these nodes, or the witness, are lost at once.
    fn can_lose_quorum(&self, lost: NodeSet, witness: bool) -> bool {
        let left = self.members.difference(lost);
        let witness = if witness { WitnessState::LOST } else { self.witness };
        let lost_with = |votes: &Votes| {
            let partition =
                Partition { nodes: left, view: self.members, votes: *votes, forced: false, unaware: false };
            witness.decide_quorum(partition, left) == VoteResult::Lost
        };
        !left.is_empty() && self.vote_assignments.iter().any(lost_with)
    }

    /// Groups the nodes by site, or by subnet if they have no site.
    fn fault_domains(&self, rehearsed: &ScenarioWithRun<'_>) -> Vec<FaultDomain> {
        let survey = rehearsed.survey;
        let witness_site = survey.witness_site();
        let mut parts: Vec<FaultDomain> = Vec::new();
        for node in self.members.iter() {
            let Some(index) = survey.node(&self.estate.cluster.nodes[node].name) else { continue };
            let stated = &survey.document.node[index].value;
            let (what, name) = match (stated.site.text(), stated.subnet.text()) {
                (Some(site), _) => ("site", site.trim()),
                (None, subnet) => ("subnet", subnet.unwrap_or_default().trim()),
            };
            match parts.iter_mut().find(|part| part.kind == what && same_name(&part.name, name)) {
                Some(part) => part.members.insert(node),
                None => parts.push(FaultDomain {
                    kind: what,
                    name: name.to_owned(),
                    members: NodeSet::from_iter([node]),
                    has_witness: witness_site.is_some_and(|site| same_name(site, name)),
                }),
            }
        }
        parts
    }
}

/// A site or subnet whose nodes can fail together.
struct FaultDomain {
    kind: &'static str,
    name: String,
    members: NodeSet,
    /// Whether the file share witness is in this site too.
    has_witness: bool,
}
