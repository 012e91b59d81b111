//! Makes records and measurements of the events in AlwaysOn_health, system_health and SQLDIAG.

use callboard_check::source::xel::{Event, Value};
use jiff::tz::Offset;

use super::fields::{Field, Fields};
use super::xml::attribute;
use super::{LogKind, LogRecord};
use crate::clock::LogTimeZone;
use crate::pattern::clean_name;
use crate::reasons::{Clue, Component, Load, Measure, Meter};
use crate::timestamp::{DateFormat, Timestamp};

/// The fields that a record takes from its event.
const FIELDS: [(&str, Field); 7] = [
    ("availability_group_name", Field::Group),
    ("availability_replica_name", Field::Replica),
    ("previous_state", Field::PreviousState),
    ("current_state", Field::CurrentState),
    ("target_state", Field::TargetState),
    ("error_number", Field::ErrorNumber),
    ("message", Field::Message),
];

/// The limits at which sp_server_diagnostics reports an error, as Microsoft's AGDiag has them.
const MAX_DUMPS: u32 = 100;
const MAX_OUT_OF_MEMORY_SECONDS: u32 = 120;

fn text(event: &Event<'_>, field: &str) -> String {
    match event.field(field) {
        Some(Value::Text(text)) => text,
        // Many events can share one long entry of a map.
        Some(Value::Name(name)) => super::first_bytes(name, super::MAX_RECORD_BYTES).to_owned(),
        Some(Value::Integer(number)) => number.to_string(),
        _ => String::new(),
    }
}

fn in_utc(time: jiff::Timestamp) -> Timestamp {
    Timestamp { date_time: Offset::UTC.to_datetime(time), date_format: DateFormat::YearFirst }
}

/// Returns the node that wrote an event of SQLDIAG.
pub(crate) fn node(event: &Event<'_>) -> Option<String> {
    let is_of_sqldiag = matches!(event.name(), "info_message" | "component_health_result");
    if is_of_sqldiag { clean_name(&text(event, "node_name")) } else { None }
}

/// Returns the record of an event that can have a part in the history of a role.
pub(crate) fn record(event: &Event<'_>) -> Option<LogRecord> {
    let mut record = LogRecord { line: event.number, ..LogRecord::default() };
    match event.name() {
        // The resource writes the same line to cluster.log.
        "info_message" => {
            record.kind = Some(LogKind::ClusterLog);
            record.append_text(text(event, "data").trim());
        }
        // A change of state has an event of its own.
        "error_reported" if text(event, "error_number") == "19406" => return None,
        name @ ("availability_replica_state_change"
        | "availability_group_lease_expired"
        | "availability_group_is_alive_failure"
        | "availability_group_state_change"
        | "error_reported") => {
            let mut fields = Fields::default();
            fields.set(Field::EventName, name);
            for (label, field) in FIELDS {
                fields.set(field, &text(event, label));
            }
            if event.field("reason").is_some() {
                fields.set(Field::Message, &format!("reason='{}'", text(event, "reason")));
            }
            record = fields.into_record(event.number);
        }
        _ => return None,
    }
    Some(LogRecord { time: Some(in_utc(event.time()?)), time_zone: Some(LogTimeZone::Utc), ..record })
}

/// Returns what an event says about the health of its server, with its time in UTC.
pub(crate) fn measure(event: &Event<'_>) -> Option<(i64, Measure)> {
    let measure = match event.name() {
        "scheduler_monitor_system_health_ring_buffer_recorded" => {
            let idle = percent(&text(event, "system_idle"))?;
            let of_sql_server = percent(&text(event, "process_utilization"));
            Measure::Load(Load::of_cpu(Meter::SchedulerMonitor, 100.0 - idle, of_sql_server))
        }
        "scheduler_monitor_non_yielding_ring_buffer_recorded"
        | "scheduler_monitor_non_yielding_iocp_ring_buffer_recorded"
        | "scheduler_monitor_non_yielding_rm_ring_buffer_recorded"
        | "scheduler_monitor_stalled_dispatcher_ring_buffer_recorded"
        | "scheduler_monitor_deadlock_ring_buffer_recorded" => {
            if text(event, "opcode").eq_ignore_ascii_case("end") {
                Measure::End(Clue::StuckScheduler)
            } else {
                Measure::Clue(Clue::StuckScheduler)
            }
        }
        "memory_node_oom_ring_buffer_recorded" => Measure::Clue(Clue::FailedAllocation),
        "component_health_result" => component_result(event, "state_desc")?,
        "sp_server_diagnostics_component_result" => component_result(event, "state")?,
        "availability_group_lease_expired" => {
            let uptime_ms: i64 = text(event, "new_timeout").parse().ok().filter(|ms| *ms > 0)?;
            let end = in_utc(event.clock_start()?).to_millis().checked_add(uptime_ms)?;
            Measure::LeaseEnded {
                ago_ms: in_utc(event.time()?).to_millis().checked_sub(end)?.try_into().ok()?,
            }
        }
        _ => return None,
    };
    Some((in_utc(event.time()?).to_millis(), measure))
}

fn percent(text: &str) -> Option<f32> {
    text.parse().ok().filter(|share| (0.0..=100.0).contains(share))
}

/// Healthy servers report warnings all day, so only an error is a clue.
fn component_result(event: &Event<'_>, state_field: &str) -> Option<Measure> {
    let component = Component::named(&text(event, "component"))?;
    if text(event, state_field).eq_ignore_ascii_case("error") {
        return Some(Measure::Clue(component_error(component, &text(event, "data"))));
    }
    let data = (component == Component::System).then(|| text(event, "data"))?;
    let total = percent(attribute(&data, "systemCpuUtilization="))?;
    Some(Measure::Load(Load::of_cpu(
        Meter::Diagnostics,
        total,
        percent(attribute(&data, "sqlCpuUtilization=")),
    )))
}

fn component_error(component: Component, data: &str) -> Clue {
    let count = |name| attribute(data, name).parse::<u32>().unwrap_or_default();
    let is_set = |name| !["", "0", "false", "none"].contains(&attribute(data, name));
    match component {
        Component::System if is_set("sickSpinlockTypeAfterAv=") => Clue::OrphanedSpinlock,
        Component::System if count("totalDumpRequests=") > MAX_DUMPS && is_set("intervalDumpRequests=") => {
            Clue::TooManyDumps
        }
        Component::System if is_set("writeAccessViolationCount=") => Clue::AccessViolation,
        Component::Resource if count("processOutOfMemoryPeriod=") > MAX_OUT_OF_MEMORY_SECONDS => {
            Clue::OutOfMemory
        }
        Component::QueryProcessing if is_set("hasUnresolvableDeadlockOccurred=") => Clue::UnresolvedDeadlock,
        Component::QueryProcessing if is_set("hasDeadlockedSchedulersOccurred=") => {
            Clue::DeadlockedSchedulers
        }
        Component::System => Clue::SystemError,
        Component::Resource => Clue::ResourceError,
        Component::QueryProcessing => Clue::QueryProcessingError,
    }
}
