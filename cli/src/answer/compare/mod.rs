//! The answer of `compare`: the advantages of each placement of SSIS.

pub(crate) mod own_cluster;
pub mod table;

use std::collections::BTreeSet;

use callboard_sim::clients::{Caveat, RequestVerdict};
use callboard_sim::model::time::Millis;
use callboard_sim::trade_off::TradeOffMeasurements;
use callboard_sim::trade_off::subject::Ssis;

use self::table::Column;
use super::phrases::wording::{format_access_verdict, simulation_disclaimer};
use super::{Answer, Headline, Statement, Weight};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::comparison::{CellV1, ComparisonV1, EstateV1, ValuePerEstateV1, ValueV1};
use crate::json::parts::{LabelV1, ToneV1};
use crate::text::phrases::{display_duration, join_list, quoted_name};

const MAX_NOTES: usize = 1;
/// The position of "SSIS is offline when it moves".
const MOVE_ROW: usize = 4;
/// The position of "Network traffic per package".
const TRAFFIC_ROW: usize = 2;
const DOES_NOT_MOVE: &str = "does not move";

/// The labels for each row of the `compare` table: its heading, and a phrase that states the advantage of the
/// best way of hosting SSIS in that row. The last two rows are not in the JSON result.
const COMPARISON_ROW_LABELS: [(&str, &str); 7] = [
    ("Clients can manage packages in msdb", "clients can manage packages in msdb"),
    ("Node overload in normal operation", "nodes are less overloaded"),
    ("Network traffic per package", "there is less network traffic"),
    ("SSIS can't reach msdb during a SQL Server restart", "SSIS reconnects to msdb sooner after a restart"),
    ("SSIS is offline when it moves", "SSIS fails over faster"),
    ("SQL Server is offline when SSIS moves", "SQL Server has less downtime when SSIS moves"),
    ("Cluster resources that SSIS needs", "fewer cluster resources can stop SSIS"),
];

/// What follows from the cluster itself comes before times and amounts.
const ROW_ORDER: [usize; 7] = [0, 6, 5, MOVE_ROW, 3, 1, TRAFFIC_ROW];

/// The text of a table cell, and its score if it can be ranked. A lower score is better.
type TableCellWithScore = (String, Option<u64>);

/// Builds the answer. `problems` are those that the estates have even without a fault, and its table
/// has the first rows.
pub(crate) fn comparison_answer(
    columns: &ValuePerEstateV1<Column>,
    result: &ComparisonV1,
    problems: Answer,
) -> AnswerV1 {
    let mut rows: Vec<Vec<TableCellWithScore>> = result
        .rows
        .iter()
        .map(|row| row.cells.named().map(|(_, one)| table_cell_with_score(one)).collect())
        .collect();
    for (cell, (_, column)) in rows[MOVE_ROW].iter_mut().zip(columns.named()) {
        if column.measured.moves.is_none() {
            *cell = (DOES_NOT_MOVE.to_owned(), None);
        }
    }
    for (cell, (_, column)) in rows[TRAFFIC_ROW].iter_mut().zip(columns.named()) {
        let has_local_transfer = column.measured.traffic[0].iter().any(|one| one.sql == Some(one.ssis));
        if column.measured.moves.is_none() && has_local_transfer {
            *cell = ("none on the active node".to_owned(), Some(0));
        }
    }
    rows.push(columns.named().map(|(_, column)| sql_outage_cell(&column.measured)).collect());
    rows.push(columns.named().map(|(_, column)| needed_resources_cell(&column.measured)).collect());
    let mut answer = problems;
    answer.head(Headline::new(ToneV1::Neutral, "TRADE-OFF").saying("each SSIS layout has its advantages"));
    let line = |at: usize| {
        [COMPARISON_ROW_LABELS[at].0.to_owned()]
            .into_iter()
            .chain(rows[at].iter().map(|(text, _)| text.clone()))
            .collect()
    };
    let mut order = ROW_ORDER;
    order.sort_by_key(|at| {
        result.rows.get(*at).is_some_and(|row| row.cells.named().any(|(_, cell)| is_only_assumed(cell)))
    });
    let mut lines = std::mem::take(&mut answer.table.rows);
    lines.extend(order.map(line));
    let count = lines.len();
    answer.table = TableV1::of(&[""], lines, count);
    for (at, ((_, estate), (_, column))) in result.estates.named().zip(columns.named()).enumerate() {
        let (heading, place) = match estate.placement {
            "same-group" => ("SAME ROLE", "in the SQL Server role"),
            "different-group" => ("OWN ROLE", "in its own role"),
            _ => ("NOT CLUSTERED", "outside the cluster"),
        };
        let is_best = |cells: &[TableCellWithScore]| {
            let ranks = || cells.iter().filter_map(|(_, rank)| *rank);
            cells[at].1 == ranks().min() && ranks().min() != ranks().max()
        };
        let won = rows.iter().zip(COMPARISON_ROW_LABELS).filter(|(cells, _)| is_best(cells));
        let stays = column.measured.moves.is_none().then_some("SSIS needs no failover");
        let strengths = join_list(
            stays.into_iter().chain(won.map(|(_, (_, strength))| strength)).map(str::to_owned),
            "and",
        );
        let strengths = if strengths.is_empty() { "nothing in this table is better" } else { &strengths };
        let label =
            label_of(estate, result).map(|label| format!(" ({})", quoted_name(label))).unwrap_or_default();
        answer.state(LabelV1::Result, [format!("with SSIS {place}{label}, {strengths}")]);
        answer.table.columns.push(heading.to_owned());
    }
    // Faults and missing facts need the room, and must be dealt with before any choice.
    let is_crowded = answer.has_label(LabelV1::Warning) && !answer.unknown.is_empty();
    let weight = if is_crowded { Weight::Verbose } else { Weight::Normal };
    if is_crowded {
        answer.add_all(result.notes.iter().map(|note| Statement::new(LabelV1::Note, note).weighing(weight)));
    } else {
        answer.state_first(MAX_NOTES, LabelV1::Note, result.notes.iter().cloned());
    }
    let mut accesses = columns.named().flat_map(|(_, column)| &column.measured.access[0]);
    if accesses.any(|one| one.answer.caveat == Some(Caveat::MayWorkOnActiveNode)) {
        let note =
            "outside the cluster, the double hop is Microsoft's rule; msdb may work through the active node";
        answer.add(Statement::new(LabelV1::Note, note).weighing(weight));
    }
    let choice = "pick what matters more to you; Microsoft recommends SSIS on each node, outside the cluster";
    answer.add(Statement::to_do(choice).weighing(weight));
    let inputs = result.rows.iter().flat_map(|row| row.cells.named()).flat_map(|(_, cell)| &cell.inputs);
    answer.assumed.extend(
        inputs.filter(|input| input.assumed).map(|input| format!("{} = {}", input.name, input.value)),
    );
    if columns
        .named()
        .any(|(_, column)| column.measured.estate().clients.iter().any(|client| client.is_assumed))
    {
        answer.add(
            Statement::new(LabelV1::Assumed, "an administrator manages SSIS from a workstation")
                .weighing(weight),
        );
    }
    answer.assumed.sort();
    answer.assumed.dedup();
    let mut paths = Vec::from_iter(result.estates.named().map(|(_, estate)| estate.path.clone()));
    paths.dedup();
    answer.basis = simulation_disclaimer(&join_list(paths, "and"));
    answer.finish()
}

/// Returns what tells an estate from the others: its name, or else its path.
fn label_of<'a>(estate: &'a EstateV1, result: &ComparisonV1) -> Option<&'a str> {
    let is_unique = |text: fn(&EstateV1) -> &String| {
        result.estates.named().filter(|(_, other)| text(other) == text(estate)).count() == 1
    };
    if is_unique(|one| &one.name) && estate.name != "estate" {
        Some(&estate.name)
    } else {
        is_unique(|one| &one.path).then_some(&estate.path)
    }
}

fn table_cell_with_score(cell: &CellV1) -> TableCellWithScore {
    let (text, rank) = match (&cell.value, cell.unit) {
        (ValueV1::Word(verdict), "verdict") => {
            (format_access_verdict(verdict), Some(u64::from(verdict != RequestVerdict::Allowed.name())))
        }
        (ValueV1::Word(word), _) => (word.replace('-', " "), None),
        (ValueV1::Number(number), unit) => (
            match (*number, unit) {
                (ms, "ms") => display_duration(Millis(ms)),
                (0, _) => "none".to_owned(),
                (bytes @ ..1_048_576, "bytes") => format!("{} KB", bytes.div_ceil(1024)),
                (bytes, "bytes") => format!("{:.1} MB", bytes as f64 / 1_048_576.0),
                (percent, _) => format!("{percent} %"),
            },
            Some(*number),
        ),
    };
    if is_only_assumed(cell) { (text + " (assumed)", None) } else { (text, rank) }
}

/// Such a figure is not ranked, because it says nothing about this cluster.
fn is_only_assumed(cell: &CellV1) -> bool {
    cell.assumed && !["ms", "verdict"].contains(&cell.unit)
}

fn sql_outage_cell(measured: &TradeOffMeasurements) -> TableCellWithScore {
    let moves = measured.moves.iter().flatten().filter(|one| one.refused.is_none());
    moves
        .map(|assessed_move| assessed_move.sql_down)
        .max()
        .map_or((DOES_NOT_MOVE.to_owned(), None), |time| (display_duration(time), Some(time.0)))
}

/// Counts the resource of SSIS and all that it depends on, directly or not.
fn needed_resources_cell(measured: &TradeOffMeasurements) -> TableCellWithScore {
    let Ssis::Clustered(ssis) = measured.subject.ssis else { return ("none".to_owned(), Some(0)) };
    let mut needed = BTreeSet::from([ssis]);
    let mut open = vec![ssis];
    while let Some(dependent) = open.pop() {
        let providers =
            measured.estate().resources.pairs().filter(|(_, one)| one.dependents.contains(&dependent));
        open.extend(providers.map(|(id, _)| id).filter(|id| needed.insert(*id)));
    }
    (needed.len().to_string(), Some(needed.len() as u64))
}
