//! What got better and what got worse in a comparison: one row for each thing and kind of change.

use std::collections::BTreeMap;

use callboard_sim::clients::Verdict;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::time::Millis;

use super::compare::Difference;
use super::comparison::{Comparison, Item};
use super::estates::NOTHING;

/// A kind of change, the most important first.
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

/// How a thing is on one side.
#[derive(Debug, Clone)]
pub(crate) enum Condition {
    /// A state with its node: `Online@N1`.
    State(String),
    WrongConfiguration,
    /// `None` if it stays offline.
    Outage(Option<Millis>),
    /// The verdict for a client.
    Access(String),
    /// The data that is lost or at risk.
    Data(DataLoss),
}

/// One thing that differs, in the most telling of the cases in which it does.
#[derive(Debug, Clone)]
pub(crate) struct ChangeRow {
    kind: ChangeKind,
    pub(crate) object: String,
    pub(crate) conditions: [Condition; 2],
    pub(crate) when: String,
    pub(crate) cases: usize,
    /// By how many milliseconds an outage differs.
    by: u64,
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

#[derive(Debug, Default)]
pub(crate) struct Summary {
    /// The number of cases in which something is better.
    pub(crate) better: usize,
    /// The number of cases in which something is worse.
    pub(crate) worse: usize,
    pub(crate) rows: Vec<ChangeRow>,
    /// What only the first side has, and what only the second has.
    pub(crate) unmatched: [Vec<(Item, String)>; 2],
}

impl Summary {
    /// `is_service` tells the resources that people ask about from the disks and addresses that go with them.
    pub(crate) fn of(comparison: &Comparison, is_service: &dyn Fn(&str) -> bool) -> Summary {
        // A day without faults says most, then the loss of a node.
        let weight = |when: &str| (when == NOTHING, comparison.losses.contains(when));
        let mut summary = Summary { unmatched: comparison.unmatched.clone(), ..Summary::default() };
        let mut rows: BTreeMap<(ChangeKind, String), ChangeRow> = BTreeMap::new();
        for (cases, difference) in &comparison.differences {
            let when = cases.iter().max_by_key(|when| weight(when)).map_or("", String::as_str);
            let changes = changes(difference, is_service, when, cases.len());
            let count =
                |direction| cases.len() * usize::from(changes.iter().any(|row| row.direction() == direction));
            summary.better += count(Direction::Better);
            summary.worse += count(Direction::Worse);
            for row in changes {
                let key = (row.kind, row.object.clone());
                let merged = match rows.remove(&key) {
                    None => row,
                    Some(known) if (known.by, weight(&known.when)) >= (row.by, weight(when)) => {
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

fn changes(
    difference: &Difference,
    is_service: &dyn Fn(&str) -> bool,
    when: &str,
    cases: usize,
) -> Vec<ChangeRow> {
    let row = |kind, object: &String, conditions, by| ChangeRow {
        kind,
        object: object.clone(),
        conditions,
        when: when.to_owned(),
        cases,
        by,
    };
    let state = |text: &String, is_wrong| {
        if is_wrong { Condition::WrongConfiguration } else { Condition::State(text.clone()) }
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
                lengths.map(|ms| Condition::Outage(ms.map(Millis))),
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
    all.extend(difference.data_loss.iter().map(|(role, losses)| {
        let is_comparable = match losses {
            [DataLoss::Possible { estimate: a }, DataLoss::Possible { estimate: b }] => {
                a.is_some() && b.is_some()
            }
            _ => !losses.contains(&DataLoss::Unknown),
        };
        let kind = match (is_comparable, losses[0] < losses[1]) {
            (false, _) => ChangeKind::Other,
            (true, true) => ChangeKind::RisksData,
            (true, false) => ChangeKind::ProtectsData,
        };
        row(kind, role, losses.map(Condition::Data), 0)
    }));
    all.extend(difference.clients.iter().map(|client| {
        let verdicts = [&client.a, &client.b];
        let kind = match verdicts.map(|verdict| verdict == Verdict::Allowed.name()) {
            [true, _] => ChangeKind::LosesAccess,
            [_, true] => ChangeKind::GainsAccess,
            _ => ChangeKind::Other,
        };
        row(kind, &client.object, verdicts.map(|verdict| Condition::Access(verdict.clone())), 0)
    }));
    all
}
