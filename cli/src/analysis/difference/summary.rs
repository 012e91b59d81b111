//! Summarizes a comparison as table rows: one for each object and kind of change.

use std::collections::BTreeMap;

use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::time::Millis;

use super::compare::Difference;
use super::comparison::{Comparison, Item};
use super::estates::NO_FAULT;

/// A kind of change. The variants are sorted by importance, highest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ChangeKind {
    RisksData,
    Stops,
    LosesAccess,
    ProtectsData,
    Starts,
    GainsAccess,
    Longer,
    Shorter,
    Other,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Direction {
    Worse,
    Better,
    Neither,
}

/// The result for an object in one of the two compared inputs.
#[derive(Debug, Clone)]
pub(crate) enum ObjectResult {
    /// A state with its node: `Online@N1`.
    State(String),
    WrongConfiguration,
    /// The total outage time; `None` if the resource stays offline.
    Outage(Option<Millis>),
    /// The verdict on a client's request.
    Access(String),
    /// The data that is lost or at risk.
    Data(DataLoss),
}

/// An object that differs, shown with the most significant of the cases in which it does.
#[derive(Debug, Clone)]
pub(crate) struct ChangeRow {
    kind: ChangeKind,
    pub(crate) object: String,
    pub(crate) conditions: [ObjectResult; 2],
    pub(crate) when: String,
    pub(crate) cases: usize,
    /// The difference between the two outage times, in milliseconds.
    outage_delta_ms: u64,
}

impl ChangeRow {
    pub(crate) fn direction(&self) -> Direction {
        match self.kind {
            ChangeKind::RisksData | ChangeKind::Stops | ChangeKind::LosesAccess | ChangeKind::Longer => {
                Direction::Worse
            }
            ChangeKind::ProtectsData | ChangeKind::Starts | ChangeKind::GainsAccess | ChangeKind::Shorter => {
                Direction::Better
            }
            ChangeKind::Other => Direction::Neither,
        }
    }
}

/// The improvements and regressions that a comparison found.
#[derive(Debug, Default)]
pub(crate) struct Summary {
    /// The number of cases in which something is better.
    pub(crate) better: usize,
    /// The number of cases in which something is worse.
    pub(crate) worse: usize,
    pub(crate) rows: Vec<ChangeRow>,
    /// The items that only the first input has, and those that only the second has.
    pub(crate) unmatched: [Vec<(Item, String)>; 2],
}

impl Summary {
    /// Builds the summary. `is_service` selects the resources that users care about, as opposed to supporting
    /// disks and addresses.
    pub(crate) fn of(comparison: &Comparison, is_service: &dyn Fn(&str) -> bool) -> Summary {
        // The case without a fault is the most significant, followed by the loss of a node.
        let weight = |when: &str| (when == NO_FAULT, comparison.losses.contains(when));
        let mut summary = Summary { unmatched: comparison.unmatched.clone(), ..Summary::default() };
        let mut rows: BTreeMap<(ChangeKind, String), ChangeRow> = BTreeMap::new();
        for (cases, difference) in &comparison.differences {
            let when = cases.iter().max_by_key(|when| weight(when)).map_or("", String::as_str);
            let changes = change_rows(difference, is_service, when, cases.len());
            let count =
                |direction| cases.len() * usize::from(changes.iter().any(|row| row.direction() == direction));
            summary.better += count(Direction::Better);
            summary.worse += count(Direction::Worse);
            for row in changes {
                let key = (row.kind, row.object.clone());
                let merged = match rows.remove(&key) {
                    None => row,
                    Some(known)
                        if (known.outage_delta_ms, weight(&known.when))
                            >= (row.outage_delta_ms, weight(when)) =>
                    {
                        ChangeRow { cases: known.cases + row.cases, ..known }
                    }
                    Some(known) => ChangeRow { cases: known.cases + row.cases, ..row },
                };
                rows.insert(key, merged);
            }
        }
        Summary { rows: rows.into_values().collect(), ..summary }
    }
}

fn change_rows(
    difference: &Difference,
    is_service: &dyn Fn(&str) -> bool,
    when: &str,
    cases: usize,
) -> Vec<ChangeRow> {
    let row = |kind, object: &String, conditions, outage_delta_ms| ChangeRow {
        kind,
        object: object.clone(),
        conditions,
        when: when.to_owned(),
        cases,
        outage_delta_ms,
    };
    let state = |text: &String, is_wrong| {
        if is_wrong { ObjectResult::WrongConfiguration } else { ObjectResult::State(text.clone()) }
    };
    let mut all = Vec::new();
    for (kind, list) in [
        (ChangeKind::Stops, &difference.stops),
        (ChangeKind::Starts, &difference.starts),
        (ChangeKind::Other, &difference.changes),
    ] {
        all.extend(list.iter().map(|one| {
            row(kind, &one.object, [state(&one.a, one.is_wrong[0]), state(&one.b, one.is_wrong[1])], 0)
        }));
    }
    for outage in &difference.outages {
        if difference.stops.iter().chain(&difference.starts).all(|change| change.object != outage.object) {
            let lengths = [outage.a_ms, outage.b_ms];
            let [a, b] = lengths.map(|ms| ms.unwrap_or(u64::MAX));
            let kind = if a < b { ChangeKind::Longer } else { ChangeKind::Shorter };
            all.push(row(
                kind,
                &outage.object,
                lengths.map(|ms| ObjectResult::Outage(ms.map(Millis))),
                a.abs_diff(b),
            ));
        }
    }
    let of_services: Vec<ChangeKind> =
        all.iter().filter(|row| is_service(&row.object)).map(|row| row.kind).collect();
    all.retain(|row| {
        is_service(&row.object)
            || of_services.is_empty()
            || row.kind == ChangeKind::Stops && !of_services.contains(&ChangeKind::Stops)
    });
    all.extend(
        difference
            .data_loss
            .iter()
            .map(|(role, losses)| row(data_loss_kind(losses), role, losses.map(ObjectResult::Data), 0)),
    );
    all.extend(difference.clients.iter().map(|client| {
        let verdicts = [&client.a, &client.b];
        let kind = match verdicts.map(|verdict| verdict == RequestVerdict::Allowed.name()) {
            [true, _] => ChangeKind::LosesAccess,
            [_, true] => ChangeKind::GainsAccess,
            _ => ChangeKind::Other,
        };
        row(kind, &client.object, verdicts.map(|verdict| ObjectResult::Access(verdict.clone())), 0)
    }));
    all
}

/// Classifies a change in data loss. An unknown loss or estimate is neither better nor worse.
fn data_loss_kind(losses: &[DataLoss; 2]) -> ChangeKind {
    let is_comparable = match losses {
        [DataLoss::Possible { estimate: a }, DataLoss::Possible { estimate: b }] => {
            a.is_some() && b.is_some()
        }
        _ => !losses.contains(&DataLoss::Unknown),
    };
    match (is_comparable, losses[0] < losses[1]) {
        (false, _) => ChangeKind::Other,
        (true, true) => ChangeKind::RisksData,
        (true, false) => ChangeKind::ProtectsData,
    }
}
