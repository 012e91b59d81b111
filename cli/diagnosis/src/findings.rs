//! Selects the validation findings that affect a simulation's answer: errors, and problems that the
//! simulation cannot show.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::readiness::meaning_of_flaw;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{Flaw, FlawKind};
use callboard_sim::model::ids::{GroupId, ResourceId};
use callboard_sim::verdict::RunEffects;
pub use callboard_validator::check::doubts::{
    is_blocking_finding, role_of_finding, roles_with_unsimulated_problems, unsimulated_problems,
};

use callboard_validator::finding::{Finding, Severity, Subject};
use callboard_validator::rule::Implication;
use callboard_validator::rules::blocks_change_plan;

/// Returns whether a finding is something to fix by itself. The table of flaws decides for a warning about one. Of the
/// others, it is all that closes the gate of a plan, and each warning that a failover will fail.
pub fn is_problem(finding: &Finding) -> bool {
    match (finding.severity, finding.flaw) {
        (Severity::Error, _) => true,
        (Severity::Warning, Some(kind)) => meaning_of_flaw(kind).is_problem(),
        (Severity::Warning, None) => {
            blocks_change_plan(finding)
                || finding.implies(Implication::BreaksFailover)
                || finding.strands_client
        }
        (Severity::Info, _) => false,
    }
}

/// Returns a flaw of the model for each cause of a finding about flaws.
pub fn flaws_of_finding<'a>(
    estate: &'a Estate,
    finding: &Finding,
) -> BTreeMap<CauseId, (ResourceId, &'a Flaw)> {
    let Some(resource) = finding.flaw.and_then(|_| estate.resources.find(|one| one.name == finding.object))
    else {
        return BTreeMap::new();
    };
    let reported = BTreeSet::from_iter(&finding.stated_causes);
    let identify = |flaw: &Flaw| {
        CauseId::from_flaw(flaw.kind, &finding.object, &estate.cluster.nodes[flaw.node].name, &flaw.subject)
    };
    let own = estate.resources[resource].flaws.iter().filter(|flaw| Some(flaw.kind) == finding.flaw);
    own.map(|flaw| (identify(flaw), (resource, flaw))).filter(|(id, _)| reported.contains(id)).collect()
}

/// Returns true if a finding concerns a role that `is_about` accepts. A finding about a file or a node
/// concerns the SSIS roles, and one about the cluster concerns every role.
pub fn finding_concerns_roles(
    estate: &Estate,
    finding: &Finding,
    is_about: &dyn Fn(GroupId) -> bool,
) -> bool {
    match role_of_finding(estate, finding) {
        Some(role) => is_about(role),
        None => {
            finding.subject == Subject::Cluster
                || estate.intended.iter().any(|ssis| is_about(estate.resources[ssis.resource].group))
        }
    }
}

/// The object that a run shows to be harmed by the mistake in a finding.
pub enum Victim {
    Cluster,
    Role(GroupId),
    /// A service that comes online with a wrong configuration.
    Service(ResourceId),
}

/// Returns the harm among a run's `effects` that `finding` explains, if any.
pub fn victim_of_finding(estate: &Estate, finding: &Finding, effects: &RunEffects) -> Option<Victim> {
    // Without quorum every role is offline, whatever else is wrong with it.
    if effects.cluster_stop.is_some() {
        return finding.implies(Implication::QuorumLoss).then_some(Victim::Cluster);
    }
    // Most warnings have nothing to do with an outage of their role, and must not be blamed for it.
    let is_error = finding.severity == Severity::Error;
    let mut lost = effects.roles_left_offline.iter().map(|lost| lost.impact.role);
    let lost = lost.find(|role| {
        (is_error || finding.implies(Implication::NoFailoverTarget))
            && role_of_finding(estate, finding) == Some(*role)
    });
    let mut wrong = effects.lasting_consequences.wrong_starts.keys().copied();
    let wrong = wrong.find(|service| {
        is_error && finding_concerns_roles(estate, finding, &|role| role == estate.resources[*service].group)
    });
    lost.map(Victim::Role).or(wrong.map(Victim::Service))
}

/// Returns the databases of all availability groups, in lower case.
pub fn database_names(estate: &Estate) -> BTreeSet<String> {
    let databases = estate.availability_groups.iter().flat_map(|group| group.databases.iter().flatten());
    databases.map(|name| name.to_lowercase()).collect()
}

/// Drops the alarm about past log backups for the databases that a change adds, whose history was never read.
pub fn excuse_new_databases(findings: &mut Vec<Finding>, existing: &BTreeSet<String>) {
    findings.retain_mut(|finding| {
        if finding.flaw != Some(FlawKind::NoLogBackup) {
            return true;
        }
        finding.stated_causes.retain(|cause| existing.contains(&cause.item.to_lowercase()));
        !finding.stated_causes.is_empty()
    });
}
