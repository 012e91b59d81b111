//! The answer of `compare`: the advantages of each placement of SSIS.

pub(crate) mod own_cluster;
mod rows;
pub(crate) mod table;

use std::collections::BTreeSet;

use callboard_sim::clients::Caveat;
use callboard_sim::model::ssis::SqlTarget;
use callboard_sim::second_hop::target::StoreTarget;
use callboard_text::phrases::{join_list, quoted_name};

use self::rows::Row;
use self::table::Column;
use super::phrases::wording::simulation_disclaimer;
use super::{Answer, FinishedAnswer, Headline, Prominence, Statement, Table};
use crate::json::comparison::{ComparisonV1, EstateV1, ValuePerEstateV1};
use crate::json::parts::{LabelV1, ToneV1};

const MAX_NOTES: usize = 1;
/// The table shows the others.
const MAX_ADVANTAGES: usize = 2;

/// Builds the answer. `problems` are those that the estates have even without a fault, and its table
/// has the first rows.
pub(crate) fn comparison_answer(
    columns: &ValuePerEstateV1<Column>,
    result: &ComparisonV1,
    problems: Answer,
) -> FinishedAnswer {
    let rows = rows::all(columns, result);
    let mut answer = problems;
    answer.head(Headline::new(ToneV1::Neutral, "TRADE-OFF").saying("each SSIS layout has its advantages"));
    let mut lines = std::mem::take(&mut answer.table.shown.rows);
    lines.extend(rows.iter().map(Row::texts));
    let count = lines.len();
    answer.table = Table::of(&[""], lines, count);
    for (at, ((_, estate), (_, column))) in result.estates.named().zip(columns.named()).enumerate() {
        let (heading, place) = match estate.placement {
            "same-group" => ("SAME ROLE", "in the SQL Server role"),
            "different-group" => ("OWN ROLE", "in its own role"),
            _ => ("NOT CLUSTERED", "outside the cluster"),
        };
        let won = rows.iter().filter(|row| row.is_won_by(at));
        let stays = column.measured.moves.is_none().then_some("SSIS needs no failover");
        let strengths =
            Vec::from_iter(stays.into_iter().chain(won.map(|row| row.advantage)).take(MAX_ADVANTAGES))
                .join(", and ");
        let strengths = if strengths.is_empty() { "nothing in this table is better" } else { &strengths };
        let label = label_of(estate, result).map_or_default(|label| format!(" ({})", quoted_name(label)));
        answer.state(LabelV1::Result, [format!("with SSIS {place}{label}, {strengths}")]);
        answer.table.shown.columns.push(heading.to_owned());
    }
    // Faults and missing facts need the room, and must be dealt with before any choice.
    let is_crowded = answer.has_label(LabelV1::Warning) && !answer.unknown.is_empty();
    let weight = if is_crowded { Prominence::Verbose } else { Prominence::Normal };
    if is_crowded {
        answer.add_all(result.notes.iter().map(|note| Statement::new(LabelV1::Note, note).weighing(weight)));
    } else {
        answer.state_first(MAX_NOTES, LabelV1::Note, result.notes.iter().cloned());
    }
    answer.state(LabelV1::NotChecked, describe_other_stores(columns));
    let mut accesses = columns.named().flat_map(|(_, column)| &column.measured.access[0]);
    if accesses.any(|one| one.answer.caveat == Some(Caveat::MayWorkOnActiveNode)) {
        let note = "Microsoft says that unclustered SSIS cannot open msdb for remote users; it may work on the active node";
        answer.add(Statement::new(LabelV1::Note, note).weighing(weight));
    }
    let choice = "choose a layout; Microsoft recommends SSIS on each node, outside the cluster";
    answer.add(Statement::to_do(choice).weighing(weight));
    for row in &result.rows {
        for ((_, cell), (_, column)) in row.cells.named().zip(columns.named()) {
            if column.in_words(row).is_none() {
                let inputs = cell.inputs.iter().filter(|input| input.assumed);
                answer.assumed.extend(inputs.map(|input| format!("{} = {}", input.name, input.value)));
            }
        }
    }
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

/// Names the stores on other servers that SSIS lists beside the measured instance.
fn describe_other_stores(columns: &ValuePerEstateV1<Column>) -> Option<String> {
    let mut names = BTreeSet::new();
    for (_, Column { measured, .. }) in columns.named() {
        let is_other = |store: &StoreTarget| match store {
            StoreTarget::Msdb(SqlTarget::Clustered { resource, .. }) => *resource != measured.subject.sql,
            StoreTarget::Msdb(_) | StoreTarget::Share(_) => store.store().is_some(),
            StoreTarget::Folder(_) | StoreTarget::Broken(_) => false,
        };
        let others = StoreTarget::all(measured.estate()).into_iter().filter(is_other);
        names.extend(others.map(|store| store.name(measured.estate())));
    }
    (!names.is_empty()).then(|| format!("access to {}; `callboard hop` shows it", join_list(names, "and")))
}
