//! Sentences about the committed data that a failover can lose.

use std::collections::BTreeSet;

use callboard_sim::model::availability_group::{DataLoss, FailoverKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::run::Failover;
use callboard_sim::verdict::Effects;
use callboard_sim::world::World;

use super::{READ_REPLICAS, group};
use crate::answer::wording::{node, nodes};
use crate::text::phrases::{agree, duration, host, list};

/// Maximum groups that get a sentence of their own.
const MAX_LISTED: usize = 2;

/// A clause for each failover that has happened and can have lost data.
pub(in crate::answer) fn losses(estate: &Estate, world: &World, effects: &Effects) -> Vec<String> {
    let clause = |failover: &Failover| {
        let to = node(estate, failover.to);
        format!(
            "committed data of {} can be lost: {to} {}",
            databases(estate, failover),
            lag(estate, world, failover)
        )
    };
    effects.availability.losses().take(MAX_LISTED).map(clause).collect()
}

/// The sentences about the failovers that groups wait for.
pub(in crate::answer) fn awaited(estate: &Estate, world: &World, effects: &Effects) -> Vec<String> {
    let is_lost = |one: &Failover| {
        effects.lost.iter().any(|lost| lost.impact.resources.contains(&one.availability_group))
    };
    let mut waiting: Vec<&Failover> =
        effects.availability.failovers.iter().filter(|one| one.at.is_none() && is_lost(one)).collect();
    waiting.sort_by_key(|failover| std::cmp::Reverse(failover.loss));
    let sentence = |failover: &Failover| {
        let (to, data) = (node(estate, failover.to), databases(estate, failover));
        match failover.loss {
            DataLoss::Possible { .. } => {
                format!("going on with {to} can lose data of {data}: it {}", lag(estate, world, failover))
            }
            _ if failover.rests_on.is_some() => {
                format!(
                    "going on with {to} loses no data of {data} if it is synchronized, which was not read"
                )
            }
            _ => format!("going on with {to} loses no committed data of {data}"),
        }
    };
    waiting.into_iter().take(MAX_LISTED).map(sentence).collect()
}

/// The sentence for a run all of whose failovers have happened and lose nothing.
pub(in crate::answer) fn none(estate: &Estate, effects: &Effects) -> Option<String> {
    let all = &effects.availability.failovers;
    if all.is_empty() || all.iter().any(|one| one.at.is_none() || one.loss != DataLoss::None) {
        return None;
    }
    if effects.availability.upgrade.is_some() {
        return Some("No committed data is lost".to_owned());
    }
    let targets: NodeSet = all.iter().map(|one| one.to).collect();
    let why = match all.iter().any(|one| one.kind == FailoverKind::Forced) {
        true => "had every committed transaction",
        false => agree(targets.len() as usize, "was synchronized", "were synchronized"),
    };
    Some(format!("No committed data is lost: {} {why}", nodes(estate, targets)))
}

/// What the estate does not tell about the data.
pub(in crate::answer) fn unknown(estate: &Estate, effects: &Effects) -> Vec<String> {
    let groups = |wanted: fn(&Failover) -> bool| {
        let failovers = effects.availability.failovers.iter().filter(|one| wanted(one));
        let names: BTreeSet<String> = failovers.map(|one| group(estate, one.availability_group)).collect();
        (!names.is_empty()).then(|| list(names, "and"))
    };
    let unstated =
        groups(|one| one.replica.is_none()).map(|names| match effects.availability.unplaced.is_empty() {
            true => format!(
                "whether the failover of {names} loses data, as no replicas are stated; {READ_REPLICAS}"
            ),
            false => format!("where {names} may fail over to, and whether that loses data; {READ_REPLICAS}"),
        });
    let unmeasured = groups(|one| one.loss == DataLoss::Possible { estimate: None })
        .map(|names| format!("how much data of {names} is at risk; {READ_REPLICAS}"));
    unstated.into_iter().chain(unmeasured).collect()
}

/// A loss, for a cell of a table.
pub(in crate::answer) fn in_short(loss: DataLoss) -> String {
    match loss {
        DataLoss::None => "no data at risk".to_owned(),
        DataLoss::Unknown => "data loss unknown".to_owned(),
        DataLoss::Possible { estimate: Some(lag) } if lag.0 > 0 => {
            format!("about {} of data at risk", duration(lag))
        }
        DataLoss::Possible { .. } => "data at risk".to_owned(),
    }
}

/// The databases of a group, or the group where they are not known.
fn databases(estate: &Estate, failover: &Failover) -> String {
    match estate.availability_group(failover.availability_group).and_then(|group| group.databases.as_ref()) {
        Some(names) if !names.is_empty() => list(names.iter().map(|name| host(name)), "and"),
        _ => group(estate, failover.availability_group),
    }
}

/// Why the new primary can lack data, and how much, as a predicate.
fn lag(estate: &Estate, world: &World, failover: &Failover) -> String {
    let is_asynchronous = failover.replica.is_some_and(|one| !world.replica(one).modes.is_synchronous());
    let state = match (is_asynchronous, failover.at) {
        (true, _) => "is asynchronous",
        (false, None) => "is not synchronized",
        (false, Some(_)) => "was not synchronized",
    };
    let measured = failover.replica.and_then(|one| estate.replicas[one].estimated_data_loss);
    match failover.loss {
        DataLoss::Possible { estimate: Some(lag) } if Some(lag) == measured => {
            format!("{state}, and was about {} behind when measured", duration(lag))
        }
        DataLoss::Possible { estimate: Some(lag) } if lag.0 > 0 => {
            format!(
                "{state}, and is about {} behind, with the time in which the primary worked without it",
                duration(lag)
            )
        }
        _ => state.to_owned(),
    }
}
