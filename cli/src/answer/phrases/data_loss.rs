//! Clauses about the committed data that a failover can lose.

use std::collections::BTreeSet;

use callboard_diagnosis::single_failures::unjoined_databases;
use callboard_sim::model::availability_group::{DataLoss, FailoverKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::run::{Failover, MissingFailoverInput};
use callboard_sim::verdict::RunEffects;
use callboard_sim::verdict::availability::{AvailabilityGroupDowntime, worst_per_group};
use callboard_sim::world::World;
use callboard_text::count_with_noun;
use callboard_text::like_groups;
use callboard_text::phrases::{display_host, join_list, singular_or_plural, whole_duration};

use super::actions::describe_action;
use super::wording::{format_node, format_nodes, quoted_group_name};
use crate::answer::model::fetch::Source;
use crate::answer::model::{Topic, Unknown};

/// Returns a clause for each completed failover that may have lost data.
pub(crate) fn describe_data_losses(estate: &Estate, world: &World, effects: &RunEffects) -> Vec<String> {
    let clause = |failover: &Failover, data: &str| {
        let to = format_node(estate, failover.new_primary_node);
        format!("committed data in {data} can be lost: {to} {}", describe_lag(estate, world, failover))
    };
    let all = effects.availability_group_effects.all_failovers.iter();
    merge_like_clauses(estate, all.filter(|failover| failover.has_lost_data()), clause)
}

/// Returns a clause on data loss for each availability group that is waiting for a manual failover.
pub(crate) fn describe_pending_failovers(
    estate: &Estate,
    world: &World,
    effects: &RunEffects,
    failovers: &[Failover],
) -> Vec<String> {
    let is_lost = |one: &Failover| {
        effects.roles_left_offline.iter().any(|lost| lost.impact.resources.contains(&one.availability_group))
    };
    let mut waiting: Vec<&Failover> = failovers
        .iter()
        .filter(|failover| failover.at.is_none() && (is_lost(failover) || effects.lasting_split().is_some()))
        .collect();
    waiting.sort_by_key(|failover| std::cmp::Reverse(failover.data_loss));
    let clause = |failover: &Failover, data: &str| {
        let to = format_node(estate, failover.new_primary_node);
        match failover.data_loss {
            DataLoss::Possible { .. } => {
                format!(
                    "a failover to {to} can lose data in {data}: it {}",
                    describe_lag(estate, world, failover)
                )
            }
            _ if failover.missing_fact.is_some() => {
                format!(
                    "a failover to {to} loses no data in {data} if it is synchronized, which was not collected"
                )
            }
            _ if failovers.iter().any(|done| {
                done.availability_group == failover.availability_group && done.has_lost_data()
            }) =>
            {
                format!("a failover to {to} loses no further data in {data}")
            }
            _ => format!("a failover to {to} loses no committed data in {data}"),
        }
    };
    merge_like_clauses(estate, waiting, clause)
}

/// Returns the clause on no data loss, if every failover has completed without loss, or would if its target
/// is synchronized.
pub(crate) fn describe_no_loss(
    estate: &Estate,
    effects: &RunEffects,
    failovers: &[Failover],
) -> Option<String> {
    let failovers = worst_per_group(failovers.iter().copied());
    let is_unread = |failover: &&Failover| {
        failover.data_loss == DataLoss::Unknown
            && failover.missing_fact == Some(MissingFailoverInput::SynchronizationState)
    };
    let loses_nothing = |failover| is_unread(&failover) || failover.data_loss == DataLoss::None;
    if failovers.is_empty()
        || !failovers.iter().all(|failover| failover.at.is_some() && loses_nothing(failover))
    {
        return None;
    }
    let unread: NodeSet =
        failovers.iter().filter(is_unread).map(|failover| failover.new_primary_node).collect();
    if !unread.is_empty() {
        let is = singular_or_plural(unread.len() as usize, "is", "are");
        let nodes = format_nodes(estate, unread);
        return Some(format!(
            "no data is lost, but only if {nodes} {is} synchronized, which was not collected"
        ));
    }
    if effects.availability_group_effects.rolling_upgrade.is_some() {
        return Some("no committed data is lost".to_owned());
    }
    let targets: NodeSet = failovers.iter().map(|failover| failover.new_primary_node).collect();
    let why = match failovers.iter().any(|failover| failover.kind == FailoverKind::Forced) {
        true => "had every committed transaction",
        false => singular_or_plural(targets.len() as usize, "was synchronized", "were synchronized"),
    };
    Some(format!("no committed data is lost: {} {why}", format_nodes(estate, targets)))
}

/// Lists the facts about data loss that the estate does not state.
pub(crate) fn describe_missing_facts(
    estate: &Estate,
    effects: &RunEffects,
    failovers: &[Failover],
) -> Vec<Unknown> {
    let effects = &effects.availability_group_effects;
    let about = |topic, wanted: &dyn Fn(&Failover) -> bool, [before, after]: [&str; 2]| {
        let failovers = failovers.iter().filter(|failover| wanted(failover));
        let names: BTreeSet<String> =
            failovers.map(|failover| quoted_group_name(estate, failover.availability_group)).collect();
        let subject = format!("{before} {} {after}", join_list(names.clone(), "and"));

        (!names.is_empty()).then(|| Unknown::new(subject, Source::Query).about(topic, names))
    };
    let (topic, words) = match effects.groups_moved_without_known_replicas.is_empty() {
        true => {
            (Topic::DataLoss, ["whether the failover of", "loses data (its replicas were not collected)"])
        }
        false => (Topic::FailoverTargets, ["where", "can fail over to, and whether that loses data"]),
    };
    // No query measures the lag of a database that is not there.
    let is_unmeasured = |one: &Failover| {
        one.data_loss == DataLoss::Possible { estimate: None }
            && missing_databases(estate, one).is_empty()
            && one.rival.is_none_or(|rival| !rival.goes_on)
            && one.replica.is_none_or(|replica| estate.replicas[replica].estimated_data_loss.is_none())
    };
    let unmeasured = about(
        Topic::DataAtRisk,
        &is_unmeasured,
        ["how much data in", "is at risk (the last commit time of the secondary is missing)"],
    );
    about(topic, &|one| one.replica.is_none(), words).into_iter().chain(unmeasured).collect()
}

/// Describes a data loss in a few words, for a table cell.
pub(crate) fn data_loss_label(loss: DataLoss) -> String {
    match loss {
        DataLoss::None => "no data at risk".to_owned(),
        DataLoss::Unknown => "data loss unknown".to_owned(),
        DataLoss::Possible { estimate: Some(lag) } if lag.0 > 0 => {
            format!("about {} of data at risk", whole_duration(lag))
        }
        DataLoss::Possible { .. } => "data at risk".to_owned(),
    }
}

/// Words each failover, and those that differ only in their data as one. `clause` gets the name of that data.
fn merge_like_clauses<'a>(
    estate: &Estate,
    failovers: impl IntoIterator<Item = &'a Failover>,
    clause: impl Fn(&Failover, &str) -> String,
) -> Vec<String> {
    let patterns = Vec::from_iter(failovers.into_iter().map(|one| (clause(one, ""), one)));
    let role = |one: &Failover| estate.groups[estate.resources[one.availability_group].group].name.as_str();
    let mut merged = BTreeSet::new();
    let mut clauses = Vec::new();
    for (pattern, failover) in &patterns {
        let alike = patterns.iter().filter(|(other, _)| other == pattern);
        let alike = Vec::from_iter(alike.map(|(_, one)| *one));
        let roles = BTreeSet::from_iter(alike.iter().map(|one| role(one)));
        if !merged.insert(pattern) {
            continue;
        }

        let data = match alike[..] {
            [only] => database_names(estate, only),
            _ => like_groups::name_all(&Vec::from_iter(roles), &like_groups::names(estate)),
        };
        clauses.push(clause(failover, &data));
    }
    clauses
}

/// Names the databases of an availability group, or the group itself if they are unknown.
fn database_names(estate: &Estate, failover: &Failover) -> String {
    match estate.availability_group(failover.availability_group).and_then(|group| group.databases.as_ref()) {
        Some(names) if !names.is_empty() => join_list(names.iter().map(|name| display_host(name)), "and"),
        _ => quoted_group_name(estate, failover.availability_group),
    }
}

fn missing_databases<'a>(estate: &'a Estate, failover: &Failover) -> &'a [String] {
    failover.replica.map_or(&[], |one| &estate.replicas[one].missing_databases)
}

/// Describes why and how far the new primary lags behind, such as "is asynchronous".
fn describe_lag(estate: &Estate, world: &World, failover: &Failover) -> String {
    if let missing @ [_, ..] = missing_databases(estate, failover) {
        let names = join_list(missing.iter().map(|name| display_host(name)), "and");
        return format!(
            "has not joined {names}, so all of {} would be missing",
            singular_or_plural(missing.len(), "it", "them")
        );
    }
    if let Some(rival) = failover.rival {
        let old = format_node(estate, rival.node);
        return match failover.data_loss {
            _ if rival.goes_on => format!("lacks all that {old} goes on committing, until you stop one side"),
            DataLoss::Possible { estimate: Some(lag) } => format!(
                "and {old} differ by about {} of commits, because {old} went on as a primary",
                whole_duration(lag)
            ),
            DataLoss::Possible { estimate: None } | DataLoss::None | DataLoss::Unknown => format!(
                "and {old} differ by at least {} of commits, because {old} went on as a primary",
                whole_duration(rival.time)
            ),
        };
    }

    let is_asynchronous = failover.replica.is_some_and(|one| !world.replica(one).modes.is_synchronous());
    let state = match (is_asynchronous, failover.at) {
        (true, _) => "is asynchronous",
        (false, None) => "is not synchronized",
        (false, Some(_)) => "was not synchronized",
    };
    let measured = failover.replica.and_then(|one| estate.replicas[one].estimated_data_loss);
    match failover.data_loss {
        DataLoss::Possible { estimate: Some(lag) } if Some(lag) == measured => {
            format!("{state}, and was about {} behind when measured", whole_duration(lag))
        }
        DataLoss::Possible { estimate: Some(lag) } if lag.0 > 0 => {
            format!(
                "{state}, and is about {} behind, including the time the primary ran without it",
                whole_duration(lag)
            )
        }
        _ => state.to_owned(),
    }
}

/// Describes the first fault sequence that causes the downtime.
pub(crate) fn describe_first_faults(estate: &Estate, downtime: &AvailabilityGroupDowntime) -> String {
    let first = &downtime.fault_sequences[0];
    let phrases: Vec<String> = first.faults.iter().map(|fault| describe_action(estate, fault)).collect();
    match (phrases.as_slice(), first.is_simultaneous) {
        ([one, other], false) if one == other => format!("{one} twice"),
        (_, false) => phrases.join(" and then "),
        (_, true) => phrases.join(" and ") + " at once",
    }
}

/// Like [`describe_first_faults`], and counts the other sequences.
pub(crate) fn describe_faults(estate: &Estate, downtime: &AvailabilityGroupDowntime) -> String {
    let text = describe_first_faults(estate, downtime);
    match downtime.fault_sequences.len() - 1 {
        0 => text,
        more => format!("{text}, or in {}", count_with_noun(more, "similar case")),
    }
}

pub(crate) fn describe_data_loss(estate: &Estate, downtime: &AvailabilityGroupDowntime) -> String {
    let with = downtime
        .required_failover
        .map_or("another replica".to_owned(), |failover| format_node(estate, failover.new_primary_node));
    match downtime.data_loss {
        _ if downtime.is_stranded => {
            "no remaining replica can take over, so all data since the last backup is at risk".to_owned()
        }
        DataLoss::None => "no data is at risk".to_owned(),
        DataLoss::Unknown => format!("it is unknown whether {with} has all data"),
        DataLoss::Possible { .. } if !unjoined_databases(estate, downtime).is_empty() => {
            format!("a failover to {with} can lose recent commits and each unjoined database")
        }
        DataLoss::Possible { estimate: Some(lag) } if lag.0 > 0 => {
            format!("a failover to {with} can lose about {} of data", whole_duration(lag))
        }
        DataLoss::Possible { .. } => format!("a failover to {with} can lose data"),
    }
}
