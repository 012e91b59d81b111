//! Describes in words the worst simulated effect that the failure of given components has on the cluster's
//! roles.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, ResourceId};
use callboard_sim::verdict::survival::worst_damage_and_outage;
use callboard_sim::verdict::trial::Harm;
use callboard_text::phrases::{display_duration, join_list, quoted_name, singular_or_plural};

use super::roles;
use super::survival::Component;

/// Describes the worst effect of the components' failures as a clause, such as `"Sales" stays offline until
/// you act`.
pub(super) fn describe_worst_effect(estate: &Estate, parts: &[&Component<'_>]) -> String {
    let Some(damage) = parts.iter().filter_map(|part| worst_damage_and_outage(&part.damage).0).max() else {
        return "no role is interrupted".to_owned();
    };
    let longest = display_duration(
        parts.iter().map(|part| worst_damage_and_outage(&part.damage).1).max().unwrap_or_default(),
    );
    let (victims, count) = describe_affected_roles(estate, parts, damage);
    let [stay, run, are] = [("stays", "stay"), ("runs", "run"), ("is", "are")]
        .map(|(one, several)| singular_or_plural(count, one, several));
    let mut resources = parts.iter().flat_map(|part| part.damage.values()).flat_map(|hit| &hit.resources);
    match damage {
        Harm::Outage
            if resources.any(|one| estate.resources[*one].is_sql_instance_or_availability_group()) =>
        {
            format!("everything runs again within {longest}; databases may need longer to recover")
        }
        Harm::Outage => format!("everything runs again within {longest}"),
        Harm::UntilRetry => {
            format!("{victims} {stay} offline for up to {longest}, until the cluster tries again")
        }
        Harm::WrongConfiguration => format!(
            "everything looks fine again within {longest}, but {victims} {run} with the wrong configuration"
        ),
        Harm::Offline | Harm::DataLoss if parts.iter().all(|part| leaves_role_unresponsive(estate, part)) => {
            format!("{victims} {are} unusable until you act, yet shown as Online")
        }
        Harm::Offline | Harm::DataLoss => format!("{victims} {stay} offline until you act"),
    }
}

fn leaves_role_unresponsive(estate: &Estate, part: &Component<'_>) -> bool {
    part.worst_replay().is_some_and(|one| {
        part.damage.keys().any(|role| one.kept.role_ends_unresponsive(&estate.groups[*role].name))
    })
}

/// Returns a sentence subject that names the roles which suffer `damage`, or a role's service if only that is
/// affected. Also returns a count, to choose a singular or plural verb.
fn describe_affected_roles(estate: &Estate, parts: &[&Component<'_>], damage: Harm) -> (String, usize) {
    let mut by_role: BTreeMap<GroupId, BTreeSet<ResourceId>> = BTreeMap::new();
    let mut counts = Vec::new();
    for part in parts {
        let hits = part.damage.iter().filter(|(_, hit)| hit.harm == damage);
        counts.push(hits.clone().count());
        hits.for_each(|(role, hit)| by_role.entry(*role).or_default().extend(&hit.resources));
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
