//! The table of failures: one row for each part, one cell for each role that it interrupts.

use std::cmp::Reverse;

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::time::Millis;
use callboard_validator::written;
use schemars::JsonSchema;
use serde::Serialize;

use super::failures::{Case, Damage, Hit, Hits, Part, PartKind, is_lasting, worst};
use super::replay::ReplayV1;
use super::roles;
use super::survival::{Doubts, Survival};
use crate::analysis::sweep::SweepResult;
use crate::answer::{self, actions};
use crate::text::phrases::sentence;

/// Up to this many roles each get a column. Otherwise a row lists this many of its roles.
const MAX_COLUMNS: usize = 6;
/// Rows of one kind beyond this number are shown only on request.
const MAX_OPEN_ROWS: usize = 8;
/// Rows of one kind beyond this number are left out. No cluster has more nodes.
const MAX_ROWS: usize = 64;
const MAX_NAMES: usize = 5;
const MAX_CASES: usize = 3;

/// The effects of all single faults, as `sweep` finds them.
#[derive(Serialize, JsonSchema)]
pub(super) struct FailuresV1 {
    /// The number of single faults.
    faults: usize,
    /// The number of those that interrupt a role.
    interrupting: usize,
    /// The number of those that interrupt none.
    harmless: usize,
    /// The number of interrupting faults that are in no row.
    left_out: usize,
    /// Whether missing facts or an incomplete search make every figure uncertain.
    is_uncertain: bool,
    /// The roles that head the columns; empty if there are too many.
    columns: Vec<String>,
    rows: Vec<RowV1>,
}

/// One part, or several that do the same at worst.
#[derive(Serialize, JsonSchema)]
struct RowV1 {
    kind: PartKind,
    /// The names of the first few parts.
    names: Vec<String>,
    more_names: usize,
    /// Their faults that interrupt a role, as `sweep/1` writes them.
    faults: Vec<String>,
    /// The number of those, with the interchangeable faults that they stand for.
    fault_count: usize,
    survives: Survival,
    /// Whether the page shows it only on request, because other rows matter more.
    is_minor: bool,
    /// The worst effect on each role that is interrupted, the worst first.
    cells: Vec<CellV1>,
    /// The number of interrupted roles that are not listed.
    more_cells: usize,
    /// The first thing that a person does, where the cluster does not get through by itself.
    to_do: Option<String>,
    /// The faults of the first part that differ in their effect, the worst first.
    cases: Vec<CaseV1>,
}

/// The effect on one role, in the worst random outcome.
#[derive(Serialize, JsonSchema)]
pub(super) struct CellV1 {
    role: String,
    damage: Damage,
    /// The longest interruption of one of its services; null if it stays offline.
    offline_ms: Option<u64>,
    /// The resources with that damage, if other services of the role are better off.
    only: Vec<String>,
    /// Whether the replay ends with the role shown as Online, although it does not answer.
    is_shown_online: bool,
}

#[derive(Serialize, JsonSchema)]
struct CaseV1 {
    /// The fault, as `sweep/1` writes it.
    fault: String,
    /// The fault in words.
    title: String,
    /// The command that simulates it.
    command: String,
    /// The number by which other parts of the report refer to the replay.
    number: Option<usize>,
    /// Its run with typical times and choices; null if it was left out.
    replay: Option<ReplayV1>,
}

impl FailuresV1 {
    pub(super) fn of(swept: &SweepResult, parts: Vec<Part<'_>>, doubts: &Doubts) -> FailuresV1 {
        let estate = &swept.vocabulary.estate;
        let servers = parts.iter().filter(|part| part.kind == PartKind::Server);
        let server_outage = servers.map(|part| worst(&part.hits).1).max().unwrap_or(Millis::ZERO);
        let faults = swept.vocabulary.script.len() + swept.idle_paths;
        let interrupting = parts.iter().map(Part::fault_count).sum();
        let mut rows: Vec<RowV1> = Vec::new();
        let mut left_out = 0;
        for part in parts {
            let rank = rows.iter().rev().take_while(|row| row.kind == part.kind).count();
            let is_small =
                !part.kind.has_nodes() && !is_lasting(&part.hits) && worst(&part.hits).1 <= server_outage;
            match rank {
                MAX_ROWS.. => left_out += part.fault_count(),
                _ => rows.push(RowV1::of(swept, part, doubts, is_small || rank >= MAX_OPEN_ROWS)),
            }
        }
        let roles = roles::listed(estate);
        let columns =
            roles.iter().filter(|_| roles.len() <= MAX_COLUMNS).map(|role| estate.groups[*role].name.clone());
        FailuresV1 {
            faults,
            interrupting,
            harmless: faults.saturating_sub(interrupting),
            left_out,
            is_uncertain: doubts.is_general,
            columns: columns.collect(),
            rows,
        }
    }
}

impl RowV1 {
    fn of(swept: &SweepResult, part: Part<'_>, doubts: &Doubts, is_minor: bool) -> RowV1 {
        let survives = doubts.survival(&part);
        let (to_do, cells) =
            (part.to_do().filter(|_| survives != Survival::Yes), cells(&swept.vocabulary.estate, &part));
        let fault_count = part.fault_count();
        let Part { kind, mut names, faults, hits, cases } = part;
        let shown =
            cases.into_iter().enumerate().filter(|(rank, case)| *rank < MAX_CASES || case.replay.is_some());
        RowV1 {
            kind,
            more_names: names.split_off(names.len().min(MAX_NAMES)).len(),
            names,
            faults: faults.iter().map(|(fault, _)| written::line(&swept.vocabulary.estate, fault)).collect(),
            fault_count,
            survives,
            is_minor,
            more_cells: hits.len() - cells.len(),
            cells,
            to_do,
            cases: shown.map(|(_, case)| CaseV1::of(swept, case)).collect(),
        }
    }
}

fn cells(estate: &Estate, part: &Part<'_>) -> Vec<CellV1> {
    let mut hits: Vec<(&GroupId, &Hit)> = part.hits.iter().collect();
    hits.sort_by_key(|(_, hit)| Reverse((hit.damage, hit.longest)));
    let cell = |(role, _): (&GroupId, &Hit)| CellV1::of(estate, *role, &part.hits, &part.cases[0]);
    hits.into_iter().take(MAX_COLUMNS).filter_map(cell).collect()
}

impl CellV1 {
    /// The cell of a role; `None` if it is not interrupted.
    pub(super) fn of(estate: &Estate, role: GroupId, hits: &Hits, case: &Case<'_>) -> Option<CellV1> {
        let (hit, name) = (hits.get(&role)?, &estate.groups[role].name);
        let is_whole = impact::services(estate, role).iter().all(|one| hit.resources.contains(one));
        let only = hit.resources.iter().filter(|_| !is_whole).take(MAX_NAMES);
        let stays_offline = hit.damage == Damage::Offline;
        Some(CellV1 {
            role: name.clone(),
            damage: hit.damage,
            offline_ms: (!stays_offline).then_some(hit.longest.0),
            only: only.map(|one| estate.resources[*one].name.clone()).collect(),
            is_shown_online: stays_offline
                && case.replay.as_ref().is_some_and(|one| one.replay.ends_unresponsive(name)),
        })
    }
}

impl CaseV1 {
    fn of(swept: &SweepResult, case: Case<'_>) -> CaseV1 {
        let estate = &swept.vocabulary.estate;
        CaseV1 {
            fault: written::line(estate, case.fault),
            title: sentence(&actions::describe_action(estate, case.fault)).trim_end_matches('.').to_owned(),
            command: answer::sweep::what_if_command(swept, case.fault),
            number: case.replay.as_ref().map(|one| one.number),
            replay: case.replay.map(|one| one.replay),
        }
    }
}
