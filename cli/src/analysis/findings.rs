//! The findings of an estate that bear on a simulation: its errors, and harm that no simulation shows.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_validator::finding::{Finding, Severity};

const DISKS_STAY_BEHIND: &str = "CLU027";
const SQL_SERVER_WITHOUT_DISK: &str = "CLU035";
const REGISTRY_DIFFERS: &str = "CLU029";

/// The findings about a role that comes Online on another node in the simulation, and may not work there.
pub(crate) fn unsimulated(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings.iter().filter(|one| {
        [DISKS_STAY_BEHIND, REGISTRY_DIFFERS].contains(&one.code) && one.severity > Severity::Info
    })
}

/// Whether a change that brings this finding is refused. An estate may have its databases on a share, but an instance that loses
/// its last disk loses its system databases.
pub(crate) fn forbids_change(finding: &Finding) -> bool {
    (finding.severity == Severity::Error || finding.code == SQL_SERVER_WITHOUT_DISK)
        && finding.acknowledged.is_none()
}

/// The roles of the findings that are not simulated.
pub(crate) fn suspect_roles(estate: &Estate, findings: &[Finding]) -> Vec<GroupId> {
    let mut roles: Vec<GroupId> = unsimulated(findings).filter_map(|one| role_of(estate, one)).collect();
    roles.sort_unstable();
    roles.dedup();
    roles
}

pub(crate) fn role_of(estate: &Estate, finding: &Finding) -> Option<GroupId> {
    let of_resource = estate.resources.iter().find(|one| one.name == finding.object).map(|one| one.group);
    of_resource.or_else(|| estate.groups.find(|one| one.name == finding.object))
}

/// Whether a finding concerns one of some roles. One about a file or a node is one of SSIS; one about the cluster
/// concerns every role.
pub(crate) fn concerns(estate: &Estate, finding: &Finding, is_about: &dyn Fn(GroupId) -> bool) -> bool {
    match role_of(estate, finding) {
        Some(role) => is_about(role),
        None => {
            finding.object == estate.cluster.name
                || estate.intended.iter().any(|ssis| is_about(estate.resources[ssis.resource].group))
        }
    }
}

/// The findings that only one of two estates has, and that a comparison of simulations would miss.
#[derive(Default)]
pub(crate) struct FindingChanges {
    /// The first such harm that the second estate no longer has.
    pub(crate) corrected: Option<Finding>,
    /// The first that it brings.
    pub(crate) brought: Option<Finding>,
    /// The errors that only the second estate has.
    pub(crate) new_errors: Vec<Finding>,
    /// The resources that can't be compared: without its disks, an instance would seem to survive their loss.
    pub(crate) left_out: Vec<String>,
}

impl FindingChanges {
    pub(crate) fn between(a: (&Estate, &[Finding]), b: (&Estate, &[Finding])) -> FindingChanges {
        let is_in = |one: &Finding, all: &[Finding]| {
            all.iter().any(|other| (other.code, &other.object) == (one.code, &one.object))
        };
        let mut changes = FindingChanges::default();
        for (first, (these, those)) in [(&mut changes.corrected, (a, b)), (&mut changes.brought, (b, a))] {
            for finding in unsimulated(these.1).filter(|one| !is_in(one, those.1)) {
                first.get_or_insert_with(|| finding.clone());
                if let Some(role) = role_of(those.0, finding).filter(|_| finding.code == DISKS_STAY_BEHIND) {
                    let resources = those.0.groups[role].resources.iter();
                    changes.left_out.extend(resources.map(|one| those.0.resources[*one].name.clone()));
                }
            }
        }
        let errors = b.1.iter().filter(|one| one.severity == Severity::Error && !is_in(one, a.1));
        changes.new_errors = errors
            .filter(|one| Some(one.code) != changes.brought.as_ref().map(|first| first.code))
            .cloned()
            .collect();
        changes
    }
}
