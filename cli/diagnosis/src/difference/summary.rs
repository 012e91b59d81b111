//! Summarizes a comparison as table rows: one for each object and kind of change.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::time::Millis;

use super::NO_COPY_LEFT;
use super::compare::Difference;
use super::comparison::{Comparison, UnmatchedItemKind};
use super::estates::NO_FAULT;

/// The change of a lag that is always noise. For a long lag it is a tenth of it.
const LAG_TOLERANCE: Millis = Millis(60_000);

/// The way in which an object's result differs between two compared inputs. The variants are sorted by
/// importance, highest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum DifferenceKind {
    RisksData,
    StopsWorking,
    LosesAccess,
    ProtectsData,
    StartsWorking,
    GainsAccess,
    LongerOutage,
    ShorterOutage,
    OtherChange,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChangeDirection {
    Worse,
    Better,
    Neither,
}

/// The result of a resource, role or client in one of two compared estates or runs.
#[derive(Debug, Clone)]
pub enum ComparedValue {
    /// A resource's final state with its owner node, such as `Online@N1`.
    ResourceState(String),
    WrongConfiguration,
    /// The total outage time; `None` if the resource stays offline.
    OutageTime(Option<Millis>),
    /// The verdict on a client's request.
    ClientVerdict(String),
    /// The committed data of an availability group that is lost or at risk.
    DataLoss(DataLoss),
}

/// A table row for a resource, role or client whose result differs between two inputs, with the most
/// significant fault or run in which it does.
#[derive(Debug, Clone)]
pub struct ChangeRow {
    kind: DifferenceKind,
    pub object_name: String,
    pub compared_values: [ComparedValue; 2],
    pub most_significant_case: String,
    pub case_count: usize,
    /// The difference between a resource's outage times in the two compared inputs, in milliseconds.
    outage_delta_ms: u64,
}

impl ChangeRow {
    pub fn direction(&self) -> ChangeDirection {
        match self.kind {
            DifferenceKind::RisksData
            | DifferenceKind::StopsWorking
            | DifferenceKind::LosesAccess
            | DifferenceKind::LongerOutage => ChangeDirection::Worse,
            DifferenceKind::ProtectsData
            | DifferenceKind::StartsWorking
            | DifferenceKind::GainsAccess
            | DifferenceKind::ShorterOutage => ChangeDirection::Better,
            DifferenceKind::OtherChange => ChangeDirection::Neither,
        }
    }
}

/// The improvements and regressions that a comparison found.
#[derive(Debug, Default)]
pub struct ComparisonSummary {
    /// The number of compared faults or runs in which the second input has a better result for some object.
    pub better_case_count: usize,
    /// The number of compared faults or runs in which the second input has a worse result for some object.
    pub worse_case_count: usize,
    /// The number of those that count as both.
    pub mixed_case_count: usize,
    pub rows: Vec<ChangeRow>,
    /// Whether some worse result was not counted, because a repair has only uncovered it.
    pub has_uncovered_effects: bool,
    /// The roles that have only moved to an equal partner, each with its new node. The rows leave that out.
    pub failovers: Vec<(String, String)>,
    /// The faults, runs, resources and clients that exist in only one of two compared inputs: one list for
    /// each input.
    pub unmatched_items: [Vec<(UnmatchedItemKind, String)>; 2],
}

impl ComparisonSummary {
    pub(super) fn has(&self, direction: ChangeDirection) -> bool {
        self.rows.iter().any(|row| row.direction() == direction)
    }

    /// Makes all rows of one direction mere differences.
    pub(super) fn discount(&mut self, direction: ChangeDirection) {
        for row in self.rows.iter_mut().filter(|row| row.direction() == direction) {
            row.kind = DifferenceKind::OtherChange;
        }
        self.rows.sort_by_key(|row| row.kind);
        match direction {
            ChangeDirection::Worse => self.worse_case_count = 0,
            ChangeDirection::Better => self.better_case_count = 0,
            ChangeDirection::Neither => return,
        }
        self.mixed_case_count = 0;
    }

    /// Summarizes a comparison as table rows. `is_service` selects the resources that users care about, as
    /// opposed to supporting disks and addresses. `is_uncovered` selects those whose worse results are those of an old fault.
    pub fn from_comparison(
        comparison: &Comparison,
        is_service: &dyn Fn(&str) -> bool,
        is_uncovered: &dyn Fn(&str) -> bool,
        is_spare_disk: &dyn Fn(&str) -> bool,
    ) -> ComparisonSummary {
        // The case without a fault is the most significant, followed by the loss of a node.
        let weight = |when: &str| (when == NO_FAULT, comparison.node_and_site_faults.contains(when));
        let mut summary = ComparisonSummary {
            unmatched_items: comparison.unmatched_items.clone(),
            ..ComparisonSummary::default()
        };
        let mut rows: BTreeMap<(DifferenceKind, String), ChangeRow> = BTreeMap::new();
        let normal =
            comparison.differences.iter().filter(|(cases, _)| cases.iter().any(|when| when == NO_FAULT));
        let broken = normal.flat_map(|(_, difference)| difference.stops.iter().chain(&difference.starts));
        let offline =
            BTreeSet::from_iter(broken.filter(|one| !one.is_wrong.contains(&true)).map(|one| &one.object));
        for (cases, difference) in &comparison.differences {
            let when = cases.iter().max_by_key(|when| weight(when)).map_or("", String::as_str);
            let mut changes = change_rows(difference, is_service, when, cases.len());
            // No fault interrupts what is offline before it, which must not read as "no outage".
            changes.retain(|row| {
                !offline.contains(&row.object_name)
                    || !row
                        .compared_values
                        .iter()
                        .any(|one| matches!(one, ComparedValue::OutageTime(Some(Millis::ZERO))))
            });
            // Nobody waits for a disk in Available Storage.
            changes.retain(|row| {
                !is_spare_disk(&row.object_name)
                    || !matches!(row.kind, DifferenceKind::LongerOutage | DifferenceKind::ShorterOutage)
            });
            for row in &mut changes {
                if row.direction() == ChangeDirection::Worse && is_uncovered(&row.object_name) {
                    row.kind = DifferenceKind::OtherChange;
                    summary.has_uncovered_effects = true;
                }
            }
            let count =
                |direction| cases.len() * usize::from(changes.iter().any(|row| row.direction() == direction));
            summary.better_case_count += count(ChangeDirection::Better);
            summary.worse_case_count += count(ChangeDirection::Worse);
            summary.mixed_case_count += count(ChangeDirection::Better).min(count(ChangeDirection::Worse));
            for row in changes {
                let key = (row.kind, row.object_name.clone());
                let merged = match rows.remove(&key) {
                    None => row,
                    Some(known)
                        if (known.outage_delta_ms, weight(&known.most_significant_case))
                            >= (row.outage_delta_ms, weight(when)) =>
                    {
                        ChangeRow { case_count: known.case_count + row.case_count, ..known }
                    }
                    Some(known) => ChangeRow { case_count: known.case_count + row.case_count, ..row },
                };
                rows.insert(key, merged);
            }
        }
        ComparisonSummary { rows: rows.into_values().collect(), ..summary }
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
        object_name: object.clone(),
        compared_values: conditions,
        most_significant_case: when.to_owned(),
        case_count: cases,
        outage_delta_ms,
    };
    let state = |text: &String, is_wrong| {
        if is_wrong { ComparedValue::WrongConfiguration } else { ComparedValue::ResourceState(text.clone()) }
    };
    let mut rows = Vec::new();
    for (kind, list) in [
        (DifferenceKind::StopsWorking, &difference.stops),
        (DifferenceKind::StartsWorking, &difference.starts),
        (DifferenceKind::OtherChange, &difference.changes),
    ] {
        rows.extend(list.iter().map(|one| {
            row(kind, &one.object, [state(&one.a, one.is_wrong[0]), state(&one.b, one.is_wrong[1])], 0)
        }));
    }
    for outage in &difference.outages {
        if difference.stops.iter().chain(&difference.starts).all(|change| change.object != outage.object) {
            let lengths = [outage.a_ms, outage.b_ms];
            let [a, b] = lengths.map(|ms| ms.unwrap_or(u64::MAX));
            let kind = if a < b { DifferenceKind::LongerOutage } else { DifferenceKind::ShorterOutage };
            rows.push(row(
                kind,
                &outage.object,
                lengths.map(|ms| ComparedValue::OutageTime(ms.map(Millis))),
                a.abs_diff(b),
            ));
        }
    }
    let service_kinds: Vec<DifferenceKind> =
        rows.iter().filter(|row| is_service(&row.object_name)).map(|row| row.kind).collect();
    rows.retain(|row| {
        is_service(&row.object_name)
            || service_kinds.is_empty()
            || row.kind == DifferenceKind::StopsWorking
                && !service_kinds.contains(&DifferenceKind::StopsWorking)
    });
    rows.extend(
        difference
            .data_loss
            .iter()
            .map(|(role, losses)| row(data_loss_kind(losses), role, losses.map(ComparedValue::DataLoss), 0)),
    );
    rows.extend(difference.clients.iter().map(|client| {
        let verdicts = [&client.a, &client.b];
        let kind = match verdicts.map(|verdict| verdict == RequestVerdict::Allowed.name()) {
            [true, _] => DifferenceKind::LosesAccess,
            [_, true] => DifferenceKind::GainsAccess,
            _ => DifferenceKind::OtherChange,
        };
        row(kind, &client.object, verdicts.map(|verdict| ComparedValue::ClientVerdict(verdict.clone())), 0)
    }));
    rows
}

/// Classifies a change in data loss. An unknown loss or estimate is neither better nor worse, and nor is a lag
/// that differs only as two measurements do.
fn data_loss_kind(losses: &[DataLoss; 2]) -> DifferenceKind {
    let is_comparable = match losses {
        _ if losses.contains(&NO_COPY_LEFT) => true,
        [DataLoss::Possible { estimate: a }, DataLoss::Possible { estimate: b }] => {
            a.zip(*b).is_some_and(|(a, b)| a.0.abs_diff(b.0) > LAG_TOLERANCE.0.max(a.0.min(b.0) / 10))
        }
        _ => !losses.contains(&DataLoss::Unknown),
    };
    match (is_comparable, losses[0] < losses[1]) {
        (false, _) => DifferenceKind::OtherChange,
        (true, true) => DifferenceKind::RisksData,
        (true, false) => DifferenceKind::ProtectsData,
    }
}
