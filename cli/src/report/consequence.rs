//! Words the worst that a sweep found for some parts.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, ResourceId};

use super::failures::{Damage, Part, worst};
use super::roles;
use crate::text::phrases::{agree, duration, list, name};

/// The consequence as a clause, such as `"Sales" stays offline until somebody acts`.
pub(super) fn consequence(estate: &Estate, parts: &[&Part<'_>]) -> String {
    let Some(damage) = parts.iter().filter_map(|part| worst(&part.hits).0).max() else {
        return "no role is interrupted".to_owned();
    };
    let longest = duration(parts.iter().map(|part| worst(&part.hits).1).max().unwrap_or_default());
    let (victims, count) = victims(estate, parts, damage);
    let [stay, run, are] =
        [("stays", "stay"), ("runs", "run"), ("is", "are")].map(|(one, several)| agree(count, one, several));
    let mut resources = parts.iter().flat_map(|part| part.hits.values()).flat_map(|hit| &hit.resources);
    match damage {
        Damage::Outage if resources.any(|one| estate.resources[*one].is_database()) => {
            format!("everything runs again within {longest}; databases may need longer to recover")
        }
        Damage::Outage => format!("everything runs again within {longest}"),
        Damage::UntilRetry => {
            format!("{victims} {stay} offline for up to {longest}, until the cluster tries again")
        }
        Damage::Wrong => format!(
            "everything looks fine again within {longest}, but {victims} {run} with the wrong configuration"
        ),
        Damage::Offline if parts.iter().all(|part| is_shown_online(estate, part)) => {
            format!("{victims} {are} unusable until somebody acts, yet shown as Online")
        }
        Damage::Offline => format!("{victims} {stay} offline until somebody acts"),
    }
}

fn is_shown_online(estate: &Estate, part: &Part<'_>) -> bool {
    part.worst_replay().is_some_and(|one| {
        part.hits.keys().any(|role| one.replay.ends_unresponsive(&estate.groups[*role].name))
    })
}

/// Names the roles with some damage, or the one service of a role that has it. Also gives the grammatical number of the phrase.
fn victims(estate: &Estate, parts: &[&Part<'_>], damage: Damage) -> (String, usize) {
    let mut by_role: BTreeMap<GroupId, BTreeSet<ResourceId>> = BTreeMap::new();
    let mut counts = Vec::new();
    for part in parts {
        let hits = part.hits.iter().filter(|(_, hit)| hit.damage == damage);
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
        Some(service) => name(&estate.resources[service].name),
        None => name(&estate.groups[*role].name),
    };
    let count = by_role.len();
    let is_everything = count > 2
        && count == roles::listed(estate).len()
        && by_role.iter().all(|(role, hit)| only_service(*role, hit).is_none());
    match counts.iter().all(|of_part| [0, count].contains(of_part)) {
        true if is_everything => (format!("all {count} roles"), count),
        true => (list(by_role.iter().map(label), "and"), count),
        false if counts.contains(&count) => (format!("up to {count} roles"), count),
        false => (list(by_role.iter().map(label), "or"), 1),
    }
}
