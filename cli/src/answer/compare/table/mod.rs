//! Builds the trade-off table of `compare` from the simulator's measurements.

mod access;
mod contention;
mod moving;
mod overlap;
mod timings;
mod traffic;

use std::collections::BTreeSet;

use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::record_text;
use callboard_sim::trade_off::TradeOffMeasurements;
use callboard_sim::trade_off::measured_run::MeasuredRun;
use callboard_sim::trade_off::subject::Ssis;

use crate::json::comparison::*;

/// The measurements of one estate, which make one column of the table that compares where SSIS runs.
#[derive(Debug)]
pub(crate) struct Column {
    /// The path of the estate file.
    pub path: String,
    /// The results of simulating the estate.
    pub measured: TradeOffMeasurements,
}

/// The texts of a cell without its assumed figures.
pub(crate) struct CellInWords {
    pub(crate) detail: String,
    pub(crate) conditions: Vec<String>,
}

impl Column {
    /// Returns the words that replace its cell in a row, if the figures rest on an assumed load or package size.
    pub(crate) fn in_words(&self, row: &RowV1) -> Option<CellInWords> {
        match row.row {
            LOAD_ROW => contention::overload_in_words(&self.measured),
            TRAFFIC_ROW => traffic::traffic_in_words(&self.measured),
            _ => None,
        }
    }
}

/// The topics that the comparison does not cover.
const UNMODELED_TOPICS: [&str; 4] = [
    "network traffic between the client and SSIS",
    "the time that SQL Server and SSIS need to process a package",
    "how much an overloaded node slows down",
    "Kerberos exchanges (double hops follow Microsoft's documented rule here; see `callboard hop`)",
];

type RowDefinition = (&'static str, fn(&TradeOffMeasurements) -> CellV1);

const LOAD_ROW: u8 = 2;
const TRAFFIC_ROW: u8 = 3;

const TRADE_OFF_ROWS: [RowDefinition; 5] = [
    ("msdb packages from a client computer", access::msdb_access_cell),
    ("load above node capacity", contention::overload_cell),
    ("network traffic per package", traffic::traffic_cell),
    ("SSIS online while SQL Server is offline", overlap::ssis_without_sql_cell),
    ("time to move SSIS", moving::move_time_cell),
];

/// Builds the trade-off table from the measurements of all estates.
pub(crate) fn table(columns: &ValuePerEstateV1<Column>) -> ComparisonV1 {
    let timings = timings::describe_timing_differences(columns);
    let row = |(number, (title, cell)): (u8, RowDefinition)| {
        let cells = columns.map(|column| cell(&column.measured));
        let cell_conditions = cells.named().flat_map(|(name, cell)| {
            cell.conditions.iter().map(move |condition| format!("{name}: {condition}"))
        });
        let timing_conditions = timings.iter().filter(|_| number >= 4).cloned();
        let conditions = cell_conditions.chain(timing_conditions).collect();
        RowV1 { row: number, title, cells, conditions }
    };
    ComparisonV1 {
        schema: "comparison/1",
        estates: columns.map(estate_to_json),
        notes: comparison_notes(columns).into_iter().chain(timings.iter().cloned()).collect(),
        rows: (1..).zip(TRADE_OFF_ROWS).map(row).collect(),
        not_modelled: UNMODELED_TOPICS.to_vec(),
    }
}

fn estate_to_json(column: &Column) -> EstateV1 {
    let Column { path, measured } = column;
    let estate = measured.estate();
    let group = |resource: ResourceId| &estate.groups[estate.resources[resource].group].name;
    let sql =
        format!("{} in role {}", estate.resources[measured.subject.sql].name, group(measured.subject.sql));
    let ssis = match &measured.subject.ssis {
        Ssis::Clustered(resource) => {
            format!("{} in role {}", estate.resources[*resource].name, group(*resource))
        }
        Ssis::StandAlone(services) => {
            let service = services.first().map_or("", |service| estate.services[*service].name.as_str());
            format!("service {service} outside the cluster on {}", service_node_names(estate, services))
        }
    };
    EstateV1 {
        path: path.clone(),
        name: crate::library::listed_name(path).map_or_else(|| estate.name.clone(), str::to_owned),
        placement: ssis_placement_name(measured),
        measured: format!("{ssis}; {sql}"),
    }
}

fn ssis_placement_name(measured: &TradeOffMeasurements) -> &'static str {
    match (&measured.subject.ssis, measured.subject.share_a_group(measured.estate())) {
        (Ssis::StandAlone(_), _) => "stand-alone",
        (Ssis::Clustered(_), true) => "same-group",
        (Ssis::Clustered(_), false) => "different-group",
    }
}

/// Returns notes on estates in which SSIS does not run where their column of the comparison table says, and
/// on resources that were not measured.
fn comparison_notes(columns: &ValuePerEstateV1<Column>) -> Vec<String> {
    let wanted = ["same-group", "different-group", "stand-alone"];
    let of_each =
        Vec::from_iter(columns.named().map(|(_, column)| unmeasured_resource_notes(&column.measured)));
    let is_shared = |note: &String| of_each.iter().all(|own| own.contains(note));

    let mut notes = Vec::from_iter(of_each[0].iter().filter(|note| is_shared(note)).cloned());
    for ((name, column), wanted) in columns.named().zip(wanted) {
        let measured = &column.measured;
        let found = ssis_placement_name(measured);
        // Any two layouts can be compared, as long as they differ.
        let is_repeated =
            columns.named().filter(|(_, other)| ssis_placement_name(&other.measured) == found).count() > 1;
        if found != wanted && (is_repeated || found != "stand-alone") {
            notes.push(format!(
                "{name}: the layout of this estate is {found}, not {wanted}; the results are shown anyway"
            ));
        }
        notes.extend(
            unmeasured_resource_notes(measured)
                .into_iter()
                .filter(|note| !is_shared(note))
                .map(|note| format!("{name}: {note}")),
        );
    }
    notes
}

fn unmeasured_resource_notes(measured: &TradeOffMeasurements) -> Vec<String> {
    let (estate, subject) = (measured.estate(), &measured.subject);
    let names = |resources: &[ResourceId]| {
        let names: Vec<&str> = resources.iter().map(|id| estate.resources[*id].name.as_str()).collect();
        names.join(", ")
    };
    let sql = &estate.resources[subject.sql].name;
    let mut notes = Vec::new();
    if !subject.other_sql.is_empty() {
        notes.push(format!("compared for {sql} only, not for {}", names(&subject.other_sql)));
    } else if !subject.is_served {
        notes.push(format!(
            "callboard assumes that SSIS serves the msdb of {sql}, the only SQL Server instance"
        ));
    }
    if !subject.other_ssis.is_empty() {
        notes.push(format!("{} also run SSIS and were not measured", names(&subject.other_ssis)));
    }
    let given_up = measured.courses.iter().any(|run| run.given_up)
        || measured.overlap.given_up
        || measured.reverse.as_ref().is_some_and(|reverse| reverse.given_up);
    if given_up {
        notes.push(
            "a run was stopped because the cluster kept changing state, so its result is unknown".to_owned(),
        );
    }
    notes
}

fn service_node_names(estate: &Estate, services: &[ServiceId]) -> String {
    let nodes: NodeSet = services.iter().map(|service| estate.services[*service].node).collect();
    node_names(estate, nodes)
}

fn node_names(estate: &Estate, nodes: NodeSet) -> String {
    let names: Vec<&str> = nodes.iter().map(|node| node_name(estate, node)).collect();
    names.join(", ")
}

fn node_name(estate: &Estate, node: NodeId) -> &str {
    &estate.cluster.nodes[node].name
}

/// Labels a simulated run: `before` if it has no fault, or else "after the loss of NODE".
fn node_loss_label(estate: &Estate, run: &MeasuredRun) -> String {
    match run.lost {
        None => "before".to_owned(),
        Some(node) => format!("after the loss of {}", node_name(estate, node)),
    }
}

/// Labels a run like [`node_loss_label`], and adds the time at which SSIS and SQL Server started or stopped
/// sharing a node.
fn node_loss_label_with_time(estate: &Estate, run: &MeasuredRun) -> String {
    let turned = run.turned_at.map_or(String::new(), |at| format!(" (from {} on)", at.human_readable()));
    format!("{}{turned}", node_loss_label(estate, run))
}

/// Lists the values that callboard assumed, as the inputs that a cell of the comparison table depends on.
fn assumptions_to_cell_inputs<'a>(
    estate: &Estate,
    sets: impl IntoIterator<Item = &'a BTreeSet<Assumption>>,
) -> Vec<MeasurementInputV1> {
    let all: BTreeSet<Assumption> = sets.into_iter().flatten().copied().collect();
    let input = |assumption: &Assumption| {
        let (name, value) = record_text::assumption_text(estate, *assumption);
        MeasurementInputV1 { name: name.to_owned(), value, assumed: true }
    };
    all.iter().map(input).collect()
}

/// Lists the assumed values that influenced the run without a fault, or any run in which a node is lost.
fn assumptions_used_by_runs(measured: &TradeOffMeasurements) -> Vec<MeasurementInputV1> {
    assumptions_to_cell_inputs(measured.estate(), measured.courses.iter().map(|run| &run.knobs))
}
