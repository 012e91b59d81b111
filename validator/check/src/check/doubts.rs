//! The findings that put the result of a simulation in doubt, for `what-if` and scenarios alike.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;

use crate::finding::{Finding, Severity, Subject};
use crate::rules::rule::Implication;

/// Returns the findings about a role that fails over successfully in the simulation but may not work on a
/// real cluster.
pub fn unsimulated_problems(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings.iter().filter(|finding| {
        finding.severity > Severity::Info && finding.implies(Implication::UnsimulatedFailure)
    })
}

/// Returns true if a change that causes this finding must be refused.
pub fn is_blocking_finding(finding: &Finding) -> bool {
    (finding.severity == Severity::Error || finding.implies(Implication::SystemDatabasesLost))
        && finding.acknowledged.is_none()
}

/// Returns the roles that a validation finding says may fail on a real cluster, although they work in the
/// simulation.
pub fn roles_with_unsimulated_problems(estate: &Estate, findings: &[Finding]) -> Vec<GroupId> {
    let mut roles: Vec<GroupId> =
        unsimulated_problems(findings).filter_map(|one| role_of_finding(estate, one)).collect();
    roles.sort_unstable();
    roles.dedup();
    roles
}

pub fn role_of_finding(estate: &Estate, finding: &Finding) -> Option<GroupId> {
    match finding.subject {
        Subject::Role => estate.groups.find(|one| one.name == finding.object),
        Subject::Resource => {
            estate.resources.iter().find(|one| one.name == finding.object).map(|one| one.group)
        }
        Subject::Cluster
        | Subject::Node
        | Subject::Client
        | Subject::ServerObject
        | Subject::File
        | Subject::Other => None,
    }
}
