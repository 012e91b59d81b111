//! The table in the answer of `report`: each single failure with its recovery, RTO and RPO.

use callboard_diagnosis::checkup::Exam;
use callboard_diagnosis::fault_recoveries::KeyStep;
use callboard_diagnosis::headroom::Outlook;
use callboard_diagnosis::single_failures::{DataRisk, FailureRow, RecoveryMode};
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::diagnosis::lost_nodes;
use callboard_text::count_with_noun;
use callboard_text::headroom::name_absent;
use callboard_text::phrases::{join_list, name_few, quoted_name, rough_duration, whole_duration};

use super::design_limits::describe_condition;
use super::replay::FailureTimelineV1;
use crate::answer::checkup::name_loss;
use crate::answer::phrases::actions::describe_action;
use crate::answer::phrases::wording::format_node;
use crate::json::answer::TableV1;

type Row<'a> = FailureRow<'a, FailureTimelineV1>;

/// `estate` is the model of the sweep.
pub(super) fn draw(exam: &Exam, estate: &Estate, rows: &[Row<'_>], outlook: &Outlook) -> TableV1 {
    let cells = |row: &Row<'_>| {
        vec![
            describe_failures(exam, estate, row),
            describe_recovery(estate, row.recovery) + &describe_left_offline(estate, row),
            describe_downtime(row) + &describe_short_log(&exam.estate, row, outlook).unwrap_or_default(),
            describe_data(row.data),
        ]
    };
    let columns = ["FAILURE", "RECOVERY", "DOWNTIME (RTO)", "DATA LOSS (RPO)"];
    let harmless_rows = (0..rows.len()).filter(|at| is_harmless(exam, estate, &rows[*at], outlook)).collect();
    TableV1 { harmless_rows, ..TableV1::of(&columns, rows.iter().map(cells).collect(), usize::MAX) }
}

/// Whether a failure heals by itself, fills no log, and costs no data.
fn is_harmless(exam: &Exam, estate: &Estate, row: &Row<'_>, outlook: &Outlook) -> bool {
    row.recovery == RecoveryMode::Automatic
        && row.left_offline.iter().all(|role| estate.groups[*role].is_available_storage)
        && describe_short_log(&exam.estate, row, outlook).is_none()
        && matches!(row.data, DataRisk::OfFailover(DataLoss::None))
}

fn describe_failures(exam: &Exam, estate: &Estate, row: &Row<'_>) -> String {
    let Some(first) = row.components.first() else {
        let is_server = |fault: &Action| matches!(fault, Action::NodePowerOff(_));
        let servers = row.losses.iter().filter(|fault| is_server(fault)).count();
        let has_all = servers > 1 && servers == exam.estate.cluster.nodes.len();
        let named = row.losses.iter().filter(|fault| !(has_all && is_server(fault)));
        let all = has_all.then(|| "any one server".to_owned());
        let names = all.into_iter().chain(named.map(|fault| name_loss(&exam.estate, fault)));
        return format!("{} is lost", join_list(names, "or"));
    };
    let count: usize = row.components.iter().map(|part| part.names.len()).sum();
    let is_one_kind = row.components.iter().all(|part| part.kind == first.kind);
    if count == 1 || is_one_kind && row.recovery != RecoveryMode::Automatic {
        describe_condition(estate, &row.components)
    } else if count == 2 || row.recovery != RecoveryMode::Automatic {
        let first = describe_action(estate, first.cases[0].fault);
        match row.components[..] {
            [_, second] if count == 2 => {
                format!("{first}, or {}", describe_action(estate, second.cases[0].fault))
            }
            _ => format!("{first}, or {}", count_with_noun(count - 1, "similar failure")),
        }
    } else {
        "any other component fails".to_owned()
    }
}

fn describe_recovery(estate: &Estate, recovery: RecoveryMode) -> String {
    match recovery {
        RecoveryMode::Automatic => "automatic".to_owned(),
        RecoveryMode::AtRetry => "automatic, on retry".to_owned(),
        RecoveryMode::Unknown => "unknown".to_owned(),
        RecoveryMode::ManualByChance => "may be manual".to_owned(),
        RecoveryMode::Manual(step) => match step {
            KeyStep::Other => "manual".to_owned(),
            KeyStep::Failover(node) => format!("manual failover to {}", format_node(estate, node)),
            KeyStep::Fix => "manual, after a fix".to_owned(),
            KeyStep::ForcedQuorum(node) => format!("forced quorum on {}", format_node(estate, node)),
            KeyStep::ForcedFailover(node) => format!("forced failover to {}", format_node(estate, node)),
            KeyStep::BringBack => "manual: bring it back".to_owned(),
        },
        RecoveryMode::NotWorking => "Online, but not working".to_owned(),
    }
}

fn describe_left_offline(estate: &Estate, row: &Row<'_>) -> String {
    let roles =
        row.left_offline.iter().map(|role| &estate.groups[*role]).filter(|role| !role.is_available_storage);
    let names = Vec::from_iter(roles.map(|role| quoted_name(&role.name)));
    match names.len() {
        0 => String::new(),
        1 => format!("; {} stays offline", names[0]),
        _ => format!("; {} stay offline", name_few(names, "and")),
    }
}

fn describe_downtime(row: &Row<'_>) -> String {
    match row.recovery {
        RecoveryMode::Automatic if row.downtime == Millis::ZERO => "none".to_owned(),
        // A row of several components has the longest of their times.
        RecoveryMode::Automatic if row.components.len() > 1 => {
            format!("up to {}", rough_duration(row.downtime))
        }
        RecoveryMode::Automatic | RecoveryMode::AtRetry => rough_duration(row.downtime),
        RecoveryMode::Unknown => "unknown".to_owned(),
        _ => "until you act".to_owned(),
    }
}

/// A failure that heals by itself still stops the writes later, when the log is full.
fn describe_short_log(estate: &Estate, row: &Row<'_>, outlook: &Outlook) -> Option<String> {
    let lost = row.losses.iter().fold(NodeSet::EMPTY, |all, fault| all.union(lost_nodes(estate, fault)));
    let held = outlook.short_without(estate, lost).filter(|_| row.recovery == RecoveryMode::Automatic)?;
    let headroom = held.headroom.as_ref()?;
    let whose = if row.losses.len() > 1 { format!(" without {}", name_absent(held)) } else { String::new() };
    Some(format!("; log full in {}{whose}", headroom.describe_time(headroom.time()?)))
}

fn describe_data(risk: DataRisk) -> String {
    match risk {
        DataRisk::OfFailover(DataLoss::None) => "none".to_owned(),
        DataRisk::OfFailover(DataLoss::Unknown) => "unknown".to_owned(),
        DataRisk::OfFailover(DataLoss::Possible { estimate: Some(lag) }) if lag > Millis::ZERO => {
            format!("about {}", whole_duration(lag))
        }
        DataRisk::OfFailover(DataLoss::Possible { .. }) => "possible".to_owned(),
        DataRisk::Databases(count) => count_with_noun(count, "whole database"),
        DataRisk::SinceBackup => "since last backup".to_owned(),
    }
}
