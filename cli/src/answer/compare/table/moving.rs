//! Row 5 of the comparison: the time to move SSIS to another node.

use callboard_sim::model::time::Millis;
use callboard_sim::trade_off::moving::Move;
use callboard_sim::trade_off::subject::Ssis;
use callboard_sim::trade_off::{RUN_LENGTH, TradeOffMeasurements};

use super::overlap::start_stop_time_inputs;
use super::{assumptions_to_cell_inputs, node_name, service_node_names};
use crate::json::comparison::{CellV1, MeasurementDetailV1, ValueV1};

/// Builds the table cell for the time to move SSIS. Its value is the time of the first successful move; its
/// individual measurements cover every target node.
pub(super) fn move_time_cell(measured: &TradeOffMeasurements) -> CellV1 {
    let (value, detail, conditions, parts) = match (&measured.moves, &measured.subject.ssis) {
        (Some(moves), _) => cell_content_from_moves(measured, moves),
        (None, Ssis::StandAlone(services)) => {
            let nodes = service_node_names(measured.estate(), services);
            let several = services.len() > 1;
            let value =
                if several { ValueV1::Number(0) } else { ValueV1::Word("cannot be moved".to_owned()) };
            let detail = format!("the service is not a cluster resource, so it stays on {nodes}");
            (
                value,
                detail,
                vec![format!("applies while the service runs on {nodes} with the same configuration")],
                Vec::new(),
            )
        }
        (None, Ssis::Clustered(_)) => unreachable!("a clustered service is moved"),
    };
    let mut inputs = start_stop_time_inputs(measured);
    let assumed = measured.moves.is_some() && inputs.iter().any(|input| input.assumed);
    inputs.extend(assumptions_to_cell_inputs(
        measured.estate(),
        measured.moves.iter().flatten().map(|one| &one.knobs),
    ));
    CellV1 { value, unit: "ms", assumed, detail, conditions, inputs, parts }
}

type CellContent = (ValueV1, String, Vec<String>, Vec<MeasurementDetailV1>);

fn cell_content_from_moves(measured: &TradeOffMeasurements, moves: &[Move]) -> CellContent {
    let estate = measured.estate();
    let parts = moves.iter().map(|attempt| MeasurementDetailV1 {
        when: "an administrator moves the role of SSIS".to_owned(),
        what: format!("to {}", node_name(estate, attempt.to)),
        value: move_time_value(attempt),
        unit: "ms",
        of: None,
        detail: describe_move(measured, attempt),
    });
    let parts: Vec<MeasurementDetailV1> = parts.collect();
    let Some(first) = moves.iter().find(|attempt| attempt.took.is_some()) else {
        let why = moves
            .first()
            .map_or("no other node is up".to_owned(), |attempt| describe_move(measured, attempt));
        return (ValueV1::Word("cannot be moved".to_owned()), why, Vec::new(), parts);
    };
    let detail_of_first = format!("to {}: {}", node_name(estate, first.to), describe_move(measured, first));
    let differing = moves.iter().filter(|attempt| attempt.took != first.took).map(|attempt| {
        format!("differs for {}: {}", node_name(estate, attempt.to), describe_move(measured, attempt))
    });
    let mut conditions: Vec<String> = differing.collect();
    conditions.push(match measured.subject.share_a_group(estate) {
        true => "applies while both are in one role, because a role always moves as a whole".to_owned(),
        false => "applies while SSIS has its own role".to_owned(),
    });
    (move_time_value(first), detail_of_first, conditions, parts)
}

fn move_time_value(attempt: &Move) -> ValueV1 {
    match attempt.took {
        Some(took) => ValueV1::Number(took.0),
        None => ValueV1::Word("cannot be moved".to_owned()),
    }
}

fn describe_move(measured: &TradeOffMeasurements, attempt: &Move) -> String {
    let took = match (attempt.took, &attempt.refused) {
        (Some(took), _) => format!("SSIS is back online after {}", took.human_readable()),
        (None, Some(reason)) => format!("refused: {reason}"),
        (None, None) => format!("SSIS does not come online there within {}", RUN_LENGTH.human_readable()),
    };
    let sql = match (attempt.sql_moved, attempt.sql_down) {
        (true, down) => format!("SQL Server moves too and is offline for {}", down.human_readable()),
        (false, Millis::ZERO) => "SQL Server is not affected".to_owned(),
        (false, down) => format!("SQL Server does not move but is offline for {}", down.human_readable()),
    };
    let same_group = measured.subject.share_a_group(measured.estate());
    let whole = if same_group && attempt.took.is_some() { ", with the whole role" } else { "" };
    format!("{took}{whole}; {sql}")
}
