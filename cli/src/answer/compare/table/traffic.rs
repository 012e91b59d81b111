//! Row 3 of the comparison: network traffic per package.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::RequestAction;
use callboard_sim::model::transfer::{NumberOrDefault, Transfer};
use callboard_sim::trade_off::TradeOffMeasurements;
use callboard_sim::trade_off::traffic::PackageTransfer;

use super::{CellInWords, assumptions_used_by_runs, node_loss_label, node_loss_label_with_time, node_name};
use crate::json::comparison::{CellV1, MeasurementDetailV1, MeasurementInputV1, ValueV1};

/// Builds the table cell for network traffic. Its value is the bytes per package load or save without a
/// fault; its individual measurements cover every simulated run.
pub(super) fn traffic_cell(measured: &TradeOffMeasurements) -> CellV1 {
    let estate = measured.estate();
    let all = measured.courses.iter().zip(&measured.traffic).flat_map(|(run, carried)| {
        let when = node_loss_label(estate, run);
        carried.iter().flat_map(move |carried| transfer_measurements(estate, &when, carried))
    });
    CellV1 {
        value: traffic_cell_value(&measured.traffic[0]),
        unit: "bytes",
        assumed: is_traffic_assumed(measured),
        detail: describe_traffic(estate, &measured.traffic[0]),
        conditions: traffic_caveats(measured, describe_traffic),
        inputs: traffic_measurement_inputs(measured),
        parts: all.collect(),
    }
}

/// Words the traffic if the size of a package is only assumed.
pub(super) fn traffic_in_words(measured: &TradeOffMeasurements) -> Option<CellInWords> {
    let estate = measured.estate();
    estate.transfer.package_size.assumed.then(|| CellInWords {
        detail: describe_without_size(estate, &measured.traffic[0]),
        conditions: traffic_caveats(measured, describe_without_size),
    })
}

/// Returns the successful load or save of an SSIS package that causes the most network traffic.
fn largest_transfer(carried: &[PackageTransfer]) -> Option<&PackageTransfer> {
    let arrived = carried.iter().filter(|carried| carried.sql.is_some());
    arrived.max_by_key(|carried| carried.bytes)
}

fn traffic_cell_value(carried: &[PackageTransfer]) -> ValueV1 {
    match largest_transfer(carried) {
        Some(carried) => ValueV1::Number(carried.bytes),
        None => ValueV1::Word("unavailable".to_owned()),
    }
}

/// Returns true if there is network traffic and its size or speed is assumed.
fn is_traffic_assumed(measured: &TradeOffMeasurements) -> bool {
    let Transfer { package_size, link_speed, round_trips, round_trip_time } = measured.estate().transfer;
    let any = [package_size, link_speed, round_trips, round_trip_time].iter().any(|figure| figure.assumed);
    any && largest_transfer(&measured.traffic[0]).is_some_and(|carried| carried.bytes > 0)
}

/// Returns the size and duration of loading or saving an SSIS package, or the reason why that failed.
fn transfer_measurements(estate: &Estate, when: &str, carried: &PackageTransfer) -> Vec<MeasurementDetailV1> {
    let action = match carried.action {
        RequestAction::Save => "save",
        RequestAction::Load | RequestAction::List => "load",
    };
    let part = |value, unit, detail| MeasurementDetailV1 {
        when: when.to_owned(),
        what: format!("{action} by SSIS on {}", node_name(estate, carried.ssis)),
        value,
        unit,
        of: None,
        detail,
    };
    match carried.sql {
        Some(sql) => {
            let place = format!("msdb on {}", node_name(estate, sql));
            vec![
                part(ValueV1::Number(carried.bytes), "bytes", place.clone()),
                part(ValueV1::Number(carried.time.0), "ms", place),
            ]
        }
        None => {
            vec![part(ValueV1::Word("unavailable".to_owned()), "bytes", carried.answer.detail.to_owned())]
        }
    }
}

fn describe_without_size(estate: &Estate, carried: &[PackageTransfer]) -> String {
    match largest_transfer(carried) {
        Some(PackageTransfer { ssis, sql: Some(sql), .. }) if ssis != sql => {
            let ends =
                format!("SSIS on {} and msdb on {}", node_name(estate, *ssis), node_name(estate, *sql));
            format!("each package crosses the network between {ends}; for figures, state `package-size`")
        }
        _ => describe_traffic(estate, carried),
    }
}

fn describe_traffic(estate: &Estate, carried: &[PackageTransfer]) -> String {
    match (largest_transfer(carried), carried.first()) {
        (Some(PackageTransfer { ssis, sql: Some(sql), time, bytes, .. }), _) if ssis != sql => {
            let (from, to) = (node_name(estate, *ssis), node_name(estate, *sql));
            let size = format_size(*bytes);
            format!(
                "each load or save sends {size} in {} between SSIS on {from} and msdb on {to}",
                time.human_readable()
            )
        }
        (Some(PackageTransfer { ssis, .. }), _) => {
            let node = node_name(estate, *ssis);
            format!("no network traffic, because SSIS and msdb are both on {node}")
        }
        (None, Some(refused)) => refused.answer.detail.to_owned(),
        (None, None) => "no SSIS service is running".to_owned(),
    }
}

/// Formats a size in the largest unit that divides it evenly.
fn format_size(bytes: u64) -> String {
    let units = [(1 << 30, "GB"), (1 << 20, "MB"), (1 << 10, "KB")];
    let (unit, name) =
        units.into_iter().find(|(unit, _)| bytes.is_multiple_of(*unit)).unwrap_or((1, "bytes"));
    format!("{} {name}", bytes / unit)
}

fn traffic_caveats(
    measured: &TradeOffMeasurements,
    describe: fn(&Estate, &[PackageTransfer]) -> String,
) -> Vec<String> {
    let estate = measured.estate();
    let before = traffic_cell_value(&measured.traffic[0]);
    let mut conditions = Vec::new();
    for (run, carried) in measured.courses.iter().zip(&measured.traffic).skip(1) {
        let after = traffic_cell_value(carried);
        if after != before {
            let when = node_loss_label_with_time(estate, run);
            conditions.push(format!("changes {when}: {}", describe(estate, carried)));
        }
    }
    if conditions.is_empty() {
        conditions.push("stays the same after the loss of any one node".to_owned());
    }
    let nodes: Vec<&PackageTransfer> =
        measured.traffic[0].iter().filter(|carried| carried.sql.is_some()).collect();
    let local =
        nodes.iter().find(|carried| carried.bytes == 0).map(|carried| node_name(estate, carried.ssis));
    if let (Some(local), true) = (local, nodes.iter().any(|carried| carried.bytes > 0)) {
        conditions.push(format!(
            "does not apply to SSIS on {local}, which also runs SQL Server and causes no network traffic"
        ));
    }
    conditions
}

fn traffic_measurement_inputs(measured: &TradeOffMeasurements) -> Vec<MeasurementInputV1> {
    let estate = measured.estate();
    let transfer = &estate.transfer;
    let input = |name: &str, figure: NumberOrDefault, unit: &str| MeasurementInputV1 {
        name: name.to_owned(),
        value: format!("{}{unit}", figure.value),
        assumed: figure.assumed,
    };
    let mut inputs = vec![
        input("package-size", transfer.package_size, " bytes"),
        input("link-speed", transfer.link_speed, " bits/s"),
        input("round-trips", transfer.round_trips, ""),
        input("round-trip-time", transfer.round_trip_time, " ms"),
    ];
    inputs.extend(assumptions_used_by_runs(measured));
    inputs
}
