//! Row 4 of the comparison: the time in which SSIS is online while SQL Server is offline.

use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::resource::RestartAction;
use callboard_sim::model::time::Millis;
use callboard_sim::trade_off::overlap::FailureImpact;
use callboard_sim::trade_off::subject::Ssis;
use callboard_sim::trade_off::{RUN_LENGTH, TradeOffMeasurements};

use super::{assumptions_to_cell_inputs, node_name};
use crate::json::comparison::{CellV1, MeasurementDetailV1, MeasurementInputV1, ValueV1};

/// Builds the table cell for how long SSIS runs without SQL Server after one SQL Server failure, and why.
pub(super) fn ssis_without_sql_cell(measured: &TradeOffMeasurements) -> CellV1 {
    let overlap = &measured.overlap;
    let value = match overlap.both_worked {
        true => ValueV1::Number(overlap.ssis_alone.0),
        false => ValueV1::Word("not measured".to_owned()),
    };
    let detail = match overlap.both_worked {
        true => format!("{}; {}", describe_ssis_dependency(measured), describe_sql_recovery(measured)),
        false => "SSIS or SQL Server is offline even without a fault".to_owned(),
    };
    let estate = measured.estate();
    let sets = std::iter::once(overlap).chain(&measured.reverse).map(|overlap| &overlap.knobs);
    let mut inputs = start_stop_time_inputs(measured);
    let assumed = inputs.iter().any(|input| input.assumed);
    inputs.extend(assumptions_to_cell_inputs(estate, sets));
    CellV1 {
        value,
        unit: "ms",
        assumed,
        detail,
        conditions: ssis_sql_dependency_conditions(measured),
        inputs,
        parts: single_failure_measurements(measured),
    }
}

/// Formats the dependency path from SSIS to SQL Server; `None` if there is none.
fn ssis_to_sql_dependency_path(measured: &TradeOffMeasurements) -> Option<String> {
    let Ssis::Clustered(ssis) = measured.subject.ssis else { return None };
    let estate = measured.estate();
    let between = estate.dependency_path(ssis, measured.subject.sql);
    let all = std::iter::once(ssis).chain(between.iter().copied());
    let names: Vec<&str> = all.map(|id| estate.resources[id].name.as_str()).collect();
    (!between.is_empty()).then(|| names.join(" -> "))
}

fn describe_ssis_dependency(measured: &TradeOffMeasurements) -> String {
    let together = measured.subject.share_a_group(measured.estate());
    match (&measured.subject.ssis, ssis_to_sql_dependency_path(measured)) {
        (Ssis::StandAlone(_), _) => "SSIS keeps running because the cluster does not manage it".to_owned(),
        (_, Some(chain)) => format!("SSIS goes offline with SQL Server because it depends on it ({chain})"),
        (_, None) if together => {
            "SSIS stays online because it does not depend on SQL Server, although both are in one role"
                .to_owned()
        }
        (_, None) => "SSIS stays online because it cannot depend on SQL Server in another role".to_owned(),
    }
}

fn describe_sql_recovery(measured: &TradeOffMeasurements) -> String {
    let overlap = &measured.overlap;
    let down = overlap.ssis_alone + overlap.neither;
    let back = match (overlap.both_came_back, overlap.sql_went_to) {
        (false, _) => format!("SSIS or SQL Server is still offline after {}", RUN_LENGTH.human_readable()),
        (true, None) => "SQL Server restarts on the same node".to_owned(),
        (true, Some(node)) => format!("SQL Server fails over to {}", node_name(measured.estate(), node)),
    };
    let meanwhile = overlap.meanwhile.as_ref().map_or(String::new(), |[msdb, folder]| {
        format!(
            "; meanwhile, requests to msdb get \"{}\" and requests to the package folder get \"{}\"",
            msdb.verdict.human_readable(),
            folder.verdict.human_readable()
        )
    });
    format!("{back} (SQL Server downtime {}){meanwhile}", down.human_readable())
}

fn single_failure_measurements(measured: &TradeOffMeasurements) -> Vec<MeasurementDetailV1> {
    let mut parts = duration_measurements("SQL Server fails once", &measured.overlap);
    if let Some(reverse) = &measured.reverse {
        parts.extend(duration_measurements("SSIS fails once", reverse));
    }
    parts
}

fn duration_measurements(when: &str, overlap: &FailureImpact) -> Vec<MeasurementDetailV1> {
    let part = |what: &str, time: Millis| MeasurementDetailV1 {
        when: when.to_owned(),
        what: what.to_owned(),
        value: ValueV1::Number(time.0),
        unit: "ms",
        of: None,
        detail: String::new(),
    };
    vec![
        part("SSIS without SQL Server", overlap.ssis_alone),
        part("SQL Server without SSIS", overlap.sql_alone),
        part("neither", overlap.neither),
    ]
}

/// Lists the conditions for SSIS and SQL Server to go offline and online together, each marked as met or
/// missing.
fn ssis_sql_dependency_conditions(measured: &TradeOffMeasurements) -> Vec<String> {
    let Ssis::Clustered(ssis) = measured.subject.ssis else {
        return vec!["missing: SSIS is not a cluster resource, so it cannot depend on SQL Server".to_owned()];
    };
    let estate = measured.estate();
    let resource = &estate.resources[ssis];
    let mut conditions = vec![match ssis_to_sql_dependency_path(measured) {
        Some(chain) => format!("met: SSIS depends on SQL Server ({chain})"),
        None => "missing: SSIS does not depend on SQL Server".to_owned(),
    }];
    conditions.push(match resource.restart_action {
        RestartAction::RestartNotify => {
            "missing: a failure of SSIS can make the whole role fail over (RestartAction 2)".to_owned()
        }
        RestartAction::RestartNoNotify | RestartAction::DontRestart => {
            "met: a failure of SSIS does not make the role fail over".to_owned()
        }
    });
    if let Some(reverse) = measured.reverse.as_ref().filter(|reverse| reverse.sql_alone > Millis::ZERO) {
        let time = reverse.sql_alone;
        conditions.push(format!(
            "does not apply in reverse: when SSIS fails once, SQL Server runs for {} without it",
            time.human_readable()
        ));
    }
    if let Some(node) = measured.overlap.sql_went_to {
        let node = node_name(estate, node);
        conditions.push(format!(
            "applies when SQL Server fails over to {node}, not when it restarts on the same node"
        ));
    } else {
        conditions.push("applies when a restart on the same node fixes the failure".to_owned());
    }
    conditions
}

/// Lists the start and stop times of SQL Server and SSIS, as the inputs that a cell of the comparison table
/// depends on.
pub(super) fn start_stop_time_inputs(measured: &TradeOffMeasurements) -> Vec<MeasurementInputV1> {
    let estate = measured.estate();
    let input = |id: ResourceId| {
        let resource = &estate.resources[id];
        let (online, offline) = (resource.online_time.nominal(), resource.offline_time.nominal());
        MeasurementInputV1 {
            name: format!("times of {}", resource.name),
            value: format!("online {}, offline {}", online.human_readable(), offline.human_readable()),
            assumed: resource.times_are_assumed,
        }
    };
    let ssis = match measured.subject.ssis {
        Ssis::Clustered(ssis) => Some(ssis),
        Ssis::StandAlone(_) => None,
    };
    std::iter::once(measured.subject.sql).chain(ssis).map(input).collect()
}
