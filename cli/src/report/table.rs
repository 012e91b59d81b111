//! The failures in `report/1`: one row for each component, and one cell for each role that its failure
//! interrupts.

use std::cmp::Reverse;

use callboard_diagnosis::single_failures::redo_of;
use callboard_diagnosis::sweep::SweepResult;
use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::time::Millis;
use callboard_sim::verdict::survival::{
    ComponentKind, DamageByRole, RoleDamage, Survives, has_lasting_damage, worst_damage_and_outage,
};
use callboard_sim::verdict::trial::Harm;
use callboard_text::phrases::to_sentence;
use callboard_validator::written;
use schemars::JsonSchema;
use serde::Serialize;

use super::replay::FailureTimelineV1;
use super::roles;
use super::survival::{Case, Component, ComponentKindV1, HarmV1, SurvivesV1, first_recovery_advice};
use crate::answer;
use crate::answer::phrases::actions;

/// Maximum number of roles for which the failure table has one column per role. With more roles, each row
/// lists at most this many affected roles instead.
const MAX_ROLE_COLUMNS: usize = 6;
/// Maximum rows per kind of component that the failure table shows at first. Further rows are shown on
/// request.
const MAX_INITIALLY_VISIBLE_ROWS: usize = 8;
/// Maximum rows per kind of component in the failure table. No cluster has more nodes than this.
const MAX_ROWS_PER_COMPONENT_KIND: usize = 64;
const MAX_LISTED_NAMES: usize = 5;
const MAX_FAULT_GROUPS_PER_ROW: usize = 3;

/// The effects of all single faults, as `sweep` finds them.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "FailuresV1")]
pub(super) struct FailureTableV1 {
    /// The total number of faults that `sweep` simulated one at a time.
    faults: usize,
    /// The number of single faults that interrupt a role.
    interrupting: usize,
    /// The number of single faults that interrupt no role.
    harmless: usize,
    /// The number of faults that interrupt a role but appear in no row of the table.
    left_out: usize,
    /// Whether facts are missing or the search is incomplete. Each row says whether that decides for it.
    is_uncertain: bool,
    /// The names of the roles that head the table's columns; empty if there are too many roles.
    columns: Vec<String>,
    /// Whether any time rests on a start time that is built in, not stated or measured.
    times_are_assumed: bool,
    rows: Vec<FailureRowV1>,
}

/// A row of the failure table: one component, or several whose failures have the same worst effect.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "RowV1")]
struct FailureRowV1 {
    #[serde(with = "ComponentKindV1")]
    kind: ComponentKind,
    /// The names of the first few components in the row.
    names: Vec<String>,
    more_names: usize,
    /// The components' faults that interrupt a role, as in the JSON output of `callboard sweep` (`sweep/1`).
    faults: Vec<String>,
    /// The number of the components' faults that interrupt a role, including interchangeable faults.
    fault_count: usize,
    #[serde(with = "SurvivesV1")]
    survives: Survives,
    /// Whether other rows matter more.
    is_minor: bool,
    /// The worst effect on each role that is interrupted, the worst first.
    cells: Vec<FailureCellV1>,
    /// The number of interrupted roles that the row does not list.
    more_cells: usize,
    /// The first thing that a person must do, if the cluster does not recover by itself.
    to_do: Option<String>,
    /// The faults of the row's first component that differ in their effect, the worst first.
    cases: Vec<RepresentativeFaultV1>,
}

/// The effect of a failure on one role, in the worst case over the simulation's random choices.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "CellV1")]
pub(super) struct FailureCellV1 {
    role: String,
    damage: HarmV1,
    /// The longest time for which any of the role's services is down, in milliseconds; null if the role stays offline.
    offline_ms: Option<u64>,
    /// The time until the role can be used: `offline_ms` plus the redo, where that is known.
    #[schemars(default)]
    downtime_ms: Option<u64>,
    /// The resources that the failure affects worst, if the role's other services are less affected.
    only: Vec<String>,
    /// Whether the simulated failure ends with the role shown as Online, although it does not answer.
    is_shown_online: bool,
    /// The failure that has this effect; null if it is the first of the row.
    fault: Option<String>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "CaseV1")]
struct RepresentativeFaultV1 {
    /// The fault as in the JSON output of `callboard sweep` (`sweep/1`).
    fault: String,
    /// A description of the fault in words.
    title: String,
    /// The `callboard what-if` command that simulates the fault.
    command: String,
    /// The number by which other sections of the report refer to the fault's simulated timeline.
    number: Option<usize>,
    /// The timeline of the fault, simulated without randomness; null if the fault was not simulated with
    /// `what-if`.
    replay: Option<FailureTimelineV1>,
}

impl FailureTableV1 {
    /// Drops the list of all the cluster's problems, which the answer for each fault repeats.
    pub(super) fn drop_repeated_problems(&mut self) {
        let cases = self.rows.iter_mut().flat_map(|row| &mut row.cases);
        for replay in cases.filter_map(|case| case.replay.as_mut()) {
            replay.answer.json.problems = None;
        }
    }

    pub(super) fn from_components(
        swept: &SweepResult,
        parts: Vec<Component<'_>>,
        is_uncertain: bool,
    ) -> FailureTableV1 {
        let estate = &swept.vocabulary.estate;
        let servers = parts.iter().filter(|part| part.kind == ComponentKind::Server);
        let server_outage =
            servers.map(|part| worst_damage_and_outage(&part.damage).1).max().unwrap_or(Millis::ZERO);
        let faults = swept.vocabulary.script.len() + swept.skipped_path_faults;
        let interrupting = parts.iter().map(Component::fault_count).sum();
        let mut rows: Vec<FailureRowV1> = Vec::new();
        let mut left_out = 0;
        for part in parts {
            let rank = rows.iter().rev().take_while(|row| row.kind == part.kind).count();
            let is_small = !part.kind.is_server_or_site()
                && !has_lasting_damage(&part.damage)
                && worst_damage_and_outage(&part.damage).1 <= server_outage;
            let is_helper = part.is_helper(estate);
            match rank {
                MAX_ROWS_PER_COMPONENT_KIND.. => left_out += part.fault_count(),
                _ => rows.push(FailureRowV1::from_component(
                    swept,
                    part,
                    is_small || is_helper || rank >= MAX_INITIALLY_VISIBLE_ROWS,
                )),
            }
        }
        let roles = roles::reported_roles(estate);
        let columns = roles
            .iter()
            .filter(|_| roles.len() <= MAX_ROLE_COLUMNS)
            .map(|role| estate.groups[*role].name.clone());
        FailureTableV1 {
            faults,
            interrupting,
            harmless: faults.saturating_sub(interrupting),
            left_out,
            is_uncertain,
            columns: columns.collect(),
            times_are_assumed: estate.resources.iter().any(|one| one.times_are_assumed),
            rows,
        }
    }
}

impl FailureRowV1 {
    fn from_component(swept: &SweepResult, part: Component<'_>, is_minor: bool) -> FailureRowV1 {
        let (to_do, cells) = (
            first_recovery_advice(&part).filter(|_| part.survives != Survives::Yes),
            build_role_cells(&swept.vocabulary.estate, &part),
        );
        let fault_count = part.fault_count();
        let Component { kind, mut names, survives, interrupting_faults: faults, damage: hits, cases } = part;
        let shown = cases
            .into_iter()
            .enumerate()
            .filter(|(rank, case)| *rank < MAX_FAULT_GROUPS_PER_ROW || case.replay.is_some());
        FailureRowV1 {
            kind,
            more_names: names.split_off(names.len().min(MAX_LISTED_NAMES)).len(),
            names,
            faults: faults
                .iter()
                .map(|(fault, _)| written::describe_fault(&swept.vocabulary.estate, fault))
                .collect(),
            fault_count,
            survives,
            is_minor,
            more_cells: hits.len() - cells.len(),
            cells,
            to_do,
            cases: shown.map(|(_, case)| RepresentativeFaultV1::from_fault_group(swept, case)).collect(),
        }
    }
}

fn build_role_cells(estate: &Estate, part: &Component<'_>) -> Vec<FailureCellV1> {
    let mut hits: Vec<(&GroupId, &RoleDamage)> = part.damage.iter().collect();
    hits.sort_by_key(|(_, hit)| Reverse((hit.harm, hit.longest_outage)));
    let cell = |(role, worst): (&GroupId, &RoleDamage)| {
        let is_source = |case: &Case<'_>| {
            case.damage
                .get(role)
                .is_some_and(|hit| (hit.harm, hit.longest_outage) == (worst.harm, worst.longest_outage))
        };
        let source = part.cases.iter().position(is_source).unwrap_or(0);
        let case = &part.cases[source];
        let fault = (source > 0).then(|| actions::describe_action(estate, case.fault));
        Some(FailureCellV1 { fault, ..FailureCellV1::for_role(estate, *role, &part.damage, case)? })
    };
    hits.into_iter().take(MAX_ROLE_COLUMNS).filter_map(cell).collect()
}

impl FailureCellV1 {
    /// Builds the table cell for one role; `None` if the failure does not interrupt it.
    pub(super) fn for_role(
        estate: &Estate,
        role: GroupId,
        hits: &DamageByRole,
        case: &Case<'_>,
    ) -> Option<FailureCellV1> {
        let (hit, name) = (hits.get(&role)?, &estate.groups[role].name);
        let is_whole = impact::services(estate, role).iter().all(|one| hit.resources.contains(one));
        let only = hit.resources.iter().filter(|_| !is_whole).take(MAX_LISTED_NAMES);
        let stays_offline = hit.harm == Harm::Offline;
        Some(FailureCellV1 {
            role: name.clone(),
            fault: None,
            damage: hit.harm.into(),
            offline_ms: (!stays_offline).then_some(hit.longest_outage.0),
            downtime_ms: (!stays_offline).then(|| (hit.longest_outage + redo_of(case, role)).0),
            only: only.map(|one| estate.resources[*one].name.clone()).collect(),
            is_shown_online: stays_offline
                && case.replay.as_ref().is_some_and(|one| one.kept.role_ends_unresponsive(name)),
        })
    }
}

impl RepresentativeFaultV1 {
    fn from_fault_group(swept: &SweepResult, case: Case<'_>) -> RepresentativeFaultV1 {
        let estate = &swept.vocabulary.estate;
        RepresentativeFaultV1 {
            fault: written::describe_fault(estate, case.fault),
            title: to_sentence(&actions::describe_action(estate, case.fault))
                .trim_end_matches('.')
                .to_owned(),
            command: answer::sweep::what_if_command(swept, case.fault),
            number: case.replay.as_ref().map(|one| one.number),
            replay: case.replay.map(|one| one.kept),
        }
    }
}
