//! Describes in words the worst simulated effect that the failure of given components has on the cluster's
//! roles.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, ResourceId};

use super::failures::{FailingComponent, RoleDamageKind, worst_damage_and_outage};
use super::roles;
use crate::text::phrases::{display_duration, join_list, quoted_name, singular_or_plural};

/// Describes the worst effect of the components' failures as a clause, such as `"Sales" stays offline until
/// somebody acts`.
pub(super) fn describe_worst_effect(estate: &Estate, parts: &[&FailingComponent<'_>]) -> String {
    let Some(damage) = parts.iter().filter_map(|part| worst_damage_and_outage(&part.role_damage).0).max()
    else {
        return "no role is interrupted".to_owned();
    };
    let longest = display_duration(
        parts.iter().map(|part| worst_damage_and_outage(&part.role_damage).1).max().unwrap_or_default(),
    );
    let (victims, count) = describe_affected_roles(estate, parts, damage);
    let [stay, run, are] = [("stays", "stay"), ("runs", "run"), ("is", "are")]
        .map(|(one, several)| singular_or_plural(count, one, several));
    let mut resources =
        parts.iter().flat_map(|part| part.role_damage.values()).flat_map(|hit| &hit.affected_resources);
    match damage {
        RoleDamageKind::Outage
            if resources.any(|one| estate.resources[*one].is_sql_instance_or_availability_group()) =>
        {
            format!("everything runs again within {longest}; databases may need longer to recover")
        }
        RoleDamageKind::Outage => format!("everything runs again within {longest}"),
        RoleDamageKind::UntilRetry => {
            format!("{victims} {stay} offline for up to {longest}, until the cluster tries again")
        }
        RoleDamageKind::Wrong => format!(
            "everything looks fine again within {longest}, but {victims} {run} with the wrong configuration"
        ),
        RoleDamageKind::Offline if parts.iter().all(|part| leaves_role_unresponsive(estate, part)) => {
            format!("{victims} {are} unusable until somebody acts, yet shown as Online")
        }
        RoleDamageKind::Offline => format!("{victims} {stay} offline until somebody acts"),
    }
}

fn leaves_role_unresponsive(estate: &Estate, part: &FailingComponent<'_>) -> bool {
    part.worst_what_if_result().is_some_and(|one| {
        part.role_damage.keys().any(|role| one.timeline.role_ends_unresponsive(&estate.groups[*role].name))
    })
}

/// Returns a sentence subject that names the roles which suffer `damage`, or a role's service if only that is
/// affected. Also returns a count, to choose a singular or plural verb.
fn describe_affected_roles(
    estate: &Estate,
    parts: &[&FailingComponent<'_>],
    damage: RoleDamageKind,
) -> (String, usize) {
    let mut by_role: BTreeMap<GroupId, BTreeSet<ResourceId>> = BTreeMap::new();
    let mut counts = Vec::new();
    for part in parts {
        let hits = part.role_damage.iter().filter(|(_, hit)| hit.kind == damage);
        counts.push(hits.clone().count());
        hits.for_each(|(role, hit)| by_role.entry(*role).or_default().extend(&hit.affected_resources));
    }
    let only_service = |role: GroupId, resources: &BTreeSet<ResourceId>| {
        resources
            .first()
            .copied()
            .filter(|_| resources.len() == 1 && impact::services(estate, role).len() > 1)
    };
    let label = |(role, resources): (&GroupId, &BTreeSet<ResourceId>)| match only_service(*role, resources) {
        Some(service) => quoted_name(&estate.resources[service].name),
        None => quoted_name(&estate.groups[*role].name),
    };
    let count = by_role.len();
    let is_everything = count > 2
        && count == roles::reported_roles(estate).len()
        && by_role.iter().all(|(role, hit)| only_service(*role, hit).is_none());
    match counts.iter().all(|role_count| [0, count].contains(role_count)) {
        true if is_everything => (format!("all {count} roles"), count),
        true => (join_list(by_role.iter().map(label), "and"), count),
        false if counts.contains(&count) => (format!("up to {count} roles"), count),
        false => (join_list(by_role.iter().map(label), "or"), 1),
    }
}
