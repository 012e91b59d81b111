//! Row 2 of the comparison: load above a node's capacity.

use callboard_sim::model::capacity::Units;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::trade_off::TradeOffMeasurements;
use callboard_sim::trade_off::contention::{
    ASSUMED_CAPACITY, ASSUMED_SQL_LOAD, ASSUMED_SSIS_LOAD, Contention, NodeLoad, uses_default_loads,
};
use callboard_sim::trade_off::subject::Ssis;

use super::{
    CellInWords, assumptions_used_by_runs, node_loss_label, node_loss_label_with_time, node_name, node_names,
};
use crate::json::comparison::{CellV1, MeasurementDetailV1, MeasurementInputV1, ValueV1};

/// Words the placement of the loads if they are only assumed.
pub(super) fn overload_in_words(measured: &TradeOffMeasurements) -> Option<CellInWords> {
    uses_default_loads(measured.estate()).then(|| {
        let placement = describe_placement(measured, &measured.contention[0], 0);
        CellInWords {
            detail: format!("{placement}; for figures, state `capacity` and `load`"),
            conditions: node_losses_affecting_load(measured, false),
        }
    })
}

/// Builds the table cell for load above capacity. Its value is the worst overload without a fault; its
/// individual measurements cover every node in every simulated run.
pub(super) fn overload_cell(measured: &TradeOffMeasurements) -> CellV1 {
    let estate = measured.estate();
    let parts = measured.courses.iter().zip(&measured.contention).flat_map(|(run, contention)| {
        let when = node_loss_label(estate, run);
        contention.wanted.iter().map(move |wanted| node_load_measurement(estate, when.clone(), wanted))
    });
    let figures =
        if uses_default_loads(estate) { assumed_load_inputs() } else { configured_load_inputs(measured) };
    CellV1 {
        value: match lacks_capacity(&measured.contention[0]) {
            true => ValueV1::Word("unknown".into()),
            false => ValueV1::Number(measured.contention[0].worst()),
        },
        unit: "% beyond capacity",
        assumed: figures.iter().any(|figure| figure.assumed),
        detail: describe_overload(measured),
        conditions: node_losses_affecting_load(measured, true),
        inputs: append_run_assumptions(measured, figures),
        parts: parts.collect(),
    }
}

fn node_load_measurement(estate: &Estate, when: String, load: &NodeLoad) -> MeasurementDetailV1 {
    MeasurementDetailV1 {
        when,
        what: node_name(estate, load.node).to_owned(),
        value: ValueV1::Number(load.wanted),
        unit: load.unit,
        of: load.capacity,
        detail: describe_load_sources(estate, load),
    }
}

fn describe_load_sources(estate: &Estate, load: &NodeLoad) -> String {
    let mut names: Vec<&str> = load.who.iter().map(|id| estate.resources[*id].name.as_str()).collect();
    if load.ssis_service {
        names.push("the SSIS service");
    }
    names.join(" and ")
}

fn describe_overload(measured: &TradeOffMeasurements) -> String {
    let (estate, contention) = (measured.estate(), &measured.contention[0]);
    let over = contention.wanted.iter().filter(|wanted| wanted.excess() > 0).map(|wanted| {
        format!(
            "the load of {} is {} {} on {}, which has {}",
            describe_load_sources(estate, wanted),
            wanted.wanted,
            wanted.unit,
            node_name(estate, wanted.node),
            wanted.capacity.unwrap_or(0)
        )
    });
    let over: Vec<String> = over.collect();
    let room = match (over.is_empty(), lacks_capacity(contention)) {
        (true, true) => "the estate states no capacity for this load".to_owned(),
        (true, false) => "no node is overloaded".to_owned(),
        (false, _) => over.join("; "),
    };
    format!("{}: {room}", describe_placement(measured, contention, 0))
}

/// Returns true if there is load but no node states a capacity, so that an overload cannot be detected.
fn lacks_capacity(contention: &Contention) -> bool {
    !contention.wanted.is_empty() && contention.wanted.iter().all(|wanted| wanted.capacity.is_none())
}

fn describe_placement(measured: &TradeOffMeasurements, contention: &Contention, run: usize) -> String {
    let (estate, world) = (measured.estate(), &measured.courses[run].last);
    let ssis = node_names(estate, measured.subject.ssis_nodes(estate, world));
    let sql = measured.subject.sql_node(estate, world).map_or("", |node| node_name(estate, node));
    match contention.share_a_node {
        Some(true) => format!("SSIS and SQL Server share {sql}"),
        Some(false) => format!("SSIS is on {ssis}, SQL Server on {sql}"),
        None => "SSIS or SQL Server is not running".to_owned(),
    }
}

/// Lists the node losses that change the load above the nodes' capacity, or change whether SSIS and SQL
/// Server share a node.
fn node_losses_affecting_load(measured: &TradeOffMeasurements, has_figures: bool) -> Vec<String> {
    let (estate, before) = (measured.estate(), &measured.contention[0]);
    let mut conditions = Vec::new();
    for (index, after) in measured.contention.iter().enumerate().skip(1) {
        if (after.share_a_node, after.worst()) != (before.share_a_node, before.worst()) {
            let when = node_loss_label_with_time(estate, &measured.courses[index]);
            let mut condition = format!("changes {when}: {}", describe_placement(measured, after, index));
            if has_figures {
                condition += &format!(", {} % above capacity", after.worst());
            }
            conditions.push(condition);
        }
    }
    if conditions.is_empty() {
        conditions.push("stays the same after the loss of any one node".to_owned());
    }
    conditions
}

fn append_run_assumptions(
    measured: &TradeOffMeasurements,
    mut inputs: Vec<MeasurementInputV1>,
) -> Vec<MeasurementInputV1> {
    inputs.extend(assumptions_used_by_runs(measured));
    inputs
}

fn assumed_load_inputs() -> Vec<MeasurementInputV1> {
    let figure = |name: &str, amount: u32| MeasurementInputV1 {
        name: name.to_owned(),
        value: format!("{amount} cpu, {amount} memory"),
        assumed: true,
    };
    vec![
        figure("capacity of each node", ASSUMED_CAPACITY),
        figure("load of SQL Server", ASSUMED_SQL_LOAD),
        figure("load of SSIS", ASSUMED_SSIS_LOAD),
    ]
}

fn configured_load_inputs(measured: &TradeOffMeasurements) -> Vec<MeasurementInputV1> {
    let (estate, subject) = (measured.estate(), &measured.subject);
    let amounts = |units: &Units| {
        let amount = |(unit, of): (&'static str, _)| {
            let of: fn(&Units) -> Option<u32> = of;
            of(units).map(|amount| format!("{amount} {unit}"))
        };
        let known: Vec<String> = Units::NAMED.into_iter().filter_map(amount).collect();
        if known.is_empty() { None } else { Some(known.join(", ")) }
    };
    let mut inputs = Vec::new();
    for node in estate.cluster.nodes.iter() {
        let value = amounts(&node.capacity);
        inputs.push(MeasurementInputV1 {
            name: format!("capacity of {}", node.name),
            assumed: value.is_none(),
            value: value.unwrap_or("not stated, so unlimited".to_owned()),
        });
    }
    let mut load = |name: &str, value: Option<String>| {
        let assumed = value.is_none();
        let value = value.unwrap_or("not stated, so 0".to_owned());
        inputs.push(MeasurementInputV1 { name: format!("load of {name}"), value, assumed });
    };
    let of = |resource: ResourceId| amounts(&estate.resources[resource].load);
    load(&estate.resources[subject.sql].name, of(subject.sql));
    match subject.ssis {
        Ssis::Clustered(ssis) => load(&estate.resources[ssis].name, of(ssis)),
        Ssis::StandAlone(_) => load("the SSIS service", None),
    }
    inputs
}
