//! The rows of the short table of `compare`.

use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::time::Millis;
use callboard_sim::trade_off::TradeOffMeasurements;
use callboard_sim::trade_off::contention::uses_default_loads;
use callboard_sim::trade_off::subject::Ssis;
use callboard_text::phrases::display_duration;

use super::table::Column;
use crate::answer::phrases::wording::format_access_verdict;
use crate::json::comparison::{CellV1, ComparisonV1, RowV1, ValuePerEstateV1, ValueV1};

const DOES_NOT_MOVE: &str = "does not move";

/// One aspect in which the layouts differ.
pub(super) struct Row {
    heading: &'static str,
    /// The clause that states the advantage of the best layout.
    pub(super) advantage: &'static str,
    cells: Vec<Cell>,
}

struct Cell {
    text: String,
    /// A lower score is better. `None` if the cell cannot be ranked.
    score: Option<u64>,
}

impl Cell {
    fn ranked(text: impl Into<String>, score: u64) -> Cell {
        Cell { text: text.into(), score: Some(score) }
    }

    fn unranked(text: impl Into<String>) -> Cell {
        Cell { text: text.into(), score: None }
    }
}

impl Row {
    pub(super) fn texts(&self) -> Vec<String> {
        let cells = self.cells.iter().map(|cell| cell.text.clone());
        std::iter::once(self.heading.to_owned()).chain(cells).collect()
    }

    /// Whether a column has the best score, and another column a worse one.
    pub(super) fn is_won_by(&self, column: usize) -> bool {
        let scores = || self.cells.iter().filter_map(|cell| cell.score);
        self.cells[column].score == scores().min() && scores().min() != scores().max()
    }
}

/// Builds the rows. Those that follow from the cluster itself come before times and amounts.
pub(super) fn all(columns: &ValuePerEstateV1<Column>, result: &ComparisonV1) -> Vec<Row> {
    let [access, load, traffic, overlap, moves] = &result.rows[..] else {
        unreachable!("a comparison has the five rows of Microsoft's table");
    };
    let measurements = || columns.named().map(|(_, column)| &column.measured);
    let with_figures = |row: &RowV1, cell: fn(&TradeOffMeasurements, &CellV1) -> Cell| {
        Vec::from_iter(measurements().zip(row.cells.named()).map(|(measured, (_, one))| cell(measured, one)))
    };

    let [heading, advantage] = if super::describe_other_stores(columns).is_some() {
        ["Clients can use the measured msdb", "clients can manage packages in the measured msdb"]
    } else {
        ["Clients can manage packages in msdb", "clients can manage packages in msdb"]
    };

    vec![
        Row { heading, advantage, cells: with_figures(access, |_, cell| figure(cell)) },
        Row {
            heading: "Cluster resources that SSIS needs",
            advantage: "SSIS needs fewer cluster resources",
            cells: measurements().map(needed_resources).collect(),
        },
        Row {
            heading: "SQL Server downtime when SSIS moves",
            advantage: "SQL Server has less downtime when SSIS moves",
            cells: measurements().map(sql_outage).collect(),
        },
        Row {
            heading: "SSIS downtime when it moves",
            advantage: "SSIS fails over faster",
            cells: with_figures(moves, move_time),
        },
        if measurements().any(|measured| !uses_default_loads(measured.estate())) {
            Row {
                heading: "Node overload in normal operation",
                advantage: "nodes are less overloaded",
                cells: with_figures(load, overload),
            }
        } else {
            Row {
                heading: "SSIS shares CPU with SQL Server",
                advantage: "SSIS need not compete with SQL Server for CPU",
                cells: measurements().map(competition).collect(),
            }
        },
        Row {
            heading: "Network traffic per package",
            advantage: "there is less network traffic",
            cells: with_figures(traffic, network_traffic),
        },
        Row {
            heading: "SSIS is up while SQL Server restarts",
            advantage: "SSIS spends less time without its SQL Server",
            cells: with_figures(overlap, time_without_sql),
        },
    ]
}

fn figure(cell: &CellV1) -> Cell {
    match (&cell.value, cell.unit) {
        (ValueV1::Word(verdict), "verdict") => {
            Cell::ranked(format_access_verdict(verdict), u64::from(verdict != RequestVerdict::Allowed.name()))
        }
        (ValueV1::Word(word), _) => Cell::unranked(word.replace('-', " ")),
        (ValueV1::Number(number), unit) => {
            let text = match (*number, unit) {
                (ms, "ms") => display_duration(Millis(ms)),
                (0, _) => "none".to_owned(),
                (bytes @ ..1_048_576, "bytes") => format!("{} KB", bytes.div_ceil(1024)),
                (bytes, "bytes") => format!("{:.1} MB", bytes as f64 / 1_048_576.0),
                (percent, _) => format!("{percent} %"),
            };
            Cell::ranked(text, *number)
        }
    }
}

fn time_without_sql(_: &TradeOffMeasurements, cell: &CellV1) -> Cell {
    match cell.value {
        ValueV1::Number(0) => Cell::ranked("no", 0),
        ValueV1::Number(_) => Cell::ranked("yes", 1),
        ValueV1::Word(_) => figure(cell),
    }
}

fn needed_resources(measured: &TradeOffMeasurements) -> Cell {
    match measured.count_needed_resources() {
        0 => Cell::ranked("none", 0),
        count => Cell::ranked(count.to_string(), count as u64),
    }
}

fn sql_outage(measured: &TradeOffMeasurements) -> Cell {
    let moves = measured.moves.iter().flatten().filter(|one| one.refused.is_none());
    match moves.map(|one| one.sql_down).max() {
        Some(time) => Cell::ranked(display_duration(time), time.0),
        None => Cell::unranked(DOES_NOT_MOVE),
    }
}

fn move_time(measured: &TradeOffMeasurements, cell: &CellV1) -> Cell {
    if measured.moves.is_some() { figure(cell) } else { Cell::unranked(DOES_NOT_MOVE) }
}

/// Shows the overload. A figure for which a load or a capacity is missing is not ranked.
fn overload(measured: &TradeOffMeasurements, cell: &CellV1) -> Cell {
    if uses_default_loads(measured.estate()) {
        Cell::unranked("no load stated")
    } else if cell.assumed {
        Cell::unranked(figure(cell).text + " (assumed)")
    } else {
        figure(cell)
    }
}

fn competition(measured: &TradeOffMeasurements) -> Cell {
    match measured.subject.ssis {
        Ssis::Clustered(_) if measured.subject.share_a_group(measured.estate()) => Cell::ranked("always", 1),
        Ssis::Clustered(_) => Cell::ranked("if on the same node", 0),
        Ssis::StandAlone(_) => Cell::ranked("on the active node", 1),
    }
}

fn network_traffic(measured: &TradeOffMeasurements, cell: &CellV1) -> Cell {
    let has_local_transfer = measured.traffic[0].iter().any(|one| one.sql == Some(one.ssis));
    let lacks_size =
        measured.estate().transfer.package_size.assumed && matches!(cell.value, ValueV1::Number(_));

    if measured.moves.is_none() && has_local_transfer {
        Cell::ranked("none on the active node", 0)
    } else if lacks_size && !measured.subject.share_a_group(measured.estate()) {
        Cell::ranked("if on different nodes", u64::MAX)
    } else {
        figure(cell)
    }
}
