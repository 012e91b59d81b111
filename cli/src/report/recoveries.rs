//! The page's table of failures: the rows that `report` prints, with their roles, recovery steps and replays.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::Exam;
use callboard_diagnosis::single_failures::{FailureRow, RecoveryMode, faults_of, is_same_loss};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::Action;
use callboard_text::phrases::{join_list, name_few};
use schemars::JsonSchema;
use serde::Serialize;

use super::design_limits::recovery_lines;
use super::replay::FailureTimelineV1;
use super::survival::{Case, Component};
use crate::answer::unquote;
use crate::json::answer::TableV1;
use crate::json::parts::LineV1;

/// Every single failure with its recovery, RTO and RPO.
#[derive(Default, Serialize, JsonSchema)]
pub(super) struct RecoveriesV1 {
    rows: Vec<RecoveryRowV1>,
    /// The replays of components that have no row, because no client needs them.
    other_replays: Vec<ReplayLinkV1>,
}

/// Failures that end alike.
#[derive(Serialize, JsonSchema)]
struct RecoveryRowV1 {
    /// The failure, its recovery, its downtime and its data loss, as `report` prints them.
    cells: Vec<String>,
    /// The state in which the failure leaves a role: `online`, `offline`, `wrong` or `unknown`.
    state: &'static str,
    /// The first few roles that are interrupted, in words.
    roles: String,
    /// The ways to recover from the first of `replays`.
    recovery_lines: Vec<LineV1>,
    replays: Vec<ReplayLinkV1>,
}

/// The replays of one component, by their numbers.
#[derive(Serialize, JsonSchema)]
struct ReplayLinkV1 {
    name: String,
    numbers: Vec<usize>,
}

impl RecoveriesV1 {
    /// `table` has the words for `failures`, and `estate` is the model of `parts`.
    pub(super) fn new(
        exam: &Exam,
        estate: &Estate,
        parts: &[Component<'_>],
        failures: &[FailureRow<'_, FailureTimelineV1>],
        table: &TableV1,
    ) -> RecoveriesV1 {
        let mut rows = Vec::new();
        for (row, cells) in failures.iter().zip(&table.rows) {
            let is_loss = |fault: &Action| {
                row.losses.iter().any(|loss| is_same_loss((estate, fault), (&exam.estate, loss)))
            };
            let mut own: Vec<&Component<'_>> = row.components.clone();
            own.extend(parts.iter().filter(|part| faults_of(part).any(is_loss)));
            let roles = BTreeSet::from_iter(own.iter().flat_map(|part| part.damage.keys()));
            let roles =
                roles.into_iter().map(|role| &estate.groups[*role]).filter(|role| !role.is_available_storage);
            let replayed = own.iter().find(|part| part.worst_replay().is_some());
            let needs_person = row.recovery > RecoveryMode::Unknown;
            rows.push(RecoveryRowV1 {
                cells: cells.iter().map(|cell| unquote(cell)).collect(),
                state: state_after(row.recovery),
                roles: join_list(roles.map(|role| role.name.clone()), "and"),
                recovery_lines: replayed.filter(|_| needs_person).map_or_default(|part| recovery_lines(part)),
                replays: own.iter().filter_map(|part| ReplayLinkV1::of(part, &is_loss)).collect(),
            });
        }
        let linked =
            BTreeSet::from_iter(rows.iter().flat_map(|row| &row.replays).flat_map(|link| &link.numbers));
        let all = parts.iter().filter_map(|part| ReplayLinkV1::of(part, &|_| false));
        let other_replays = all.filter(|link| !linked.contains(&link.numbers[0])).collect();
        RecoveriesV1 { rows, other_replays }
    }
}

fn state_after(recovery: RecoveryMode) -> &'static str {
    match recovery {
        RecoveryMode::Automatic => "online",
        RecoveryMode::Unknown => "unknown",
        RecoveryMode::NotWorking => "wrong",
        RecoveryMode::AtRetry | RecoveryMode::ManualByChance | RecoveryMode::Manual(_) => "offline",
    }
}

impl ReplayLinkV1 {
    /// The fault that a row names comes first; `None` if the component has no replay.
    fn of(part: &Component<'_>, is_named: &dyn Fn(&Action) -> bool) -> Option<ReplayLinkV1> {
        let mut cases: Vec<&Case<'_>> = part.cases.iter().collect();
        cases.sort_by_key(|case| !is_named(case.fault));
        let numbers = Vec::from_iter(cases.iter().filter_map(|case| Some(case.replay.as_ref()?.number)));
        (!numbers.is_empty()).then(|| ReplayLinkV1 { name: name_few(part.names.clone(), "or"), numbers })
    }
}
