//! The tables of `explain` about logs: the history, the timeline of an incident, and a list of incidents.

use callboard_validator::logs::{Cause, Intent};

use crate::json::answer::TableV1;
use crate::json::incident::{ChangeV1, IncidentV1, LogAnalysisV1, LogPositionV1, LogRecordV1};

/// Maximum rows of a timeline or a list without `-v`.
pub(crate) const MAX_LISTED_ROWS: usize = 10;

/// Makes tables whose rows name places in logs.
#[derive(Clone, Copy)]
pub(crate) struct LogTables {
    pub(crate) has_several_log_files: bool,
    /// The length of the folder that all file names begin with. Rows leave it out.
    pub(crate) common_folder_len: usize,
}

impl LogTables {
    pub(crate) fn incident_timeline(self, incident: &IncidentV1, limit: usize) -> TableV1 {
        let is_one_day = incident.timeline.iter().all(|record| record.place.date() == incident.first.date());
        let time = if is_one_day {
            |place: &LogPositionV1| place.time_of_day.clone()
        } else {
            LogPositionV1::date_and_time
        };
        self.timeline(&incident.timeline, time, limit)
    }

    pub(crate) fn warnings(self, records: &[LogRecordV1], limit: usize) -> TableV1 {
        self.timeline(records, LogPositionV1::date_and_time, limit)
    }

    fn timeline(self, records: &[LogRecordV1], time: fn(&LogPositionV1) -> String, limit: usize) -> TableV1 {
        let kept = most_telling(records, limit);
        let has_times = records.iter().any(|record| !time(&record.place).is_empty());
        let row = |record: &&LogRecordV1| {
            let time = has_times.then(|| time(&record.place));
            time.into_iter().chain([self.format_position(&record.place), record.text.clone()]).collect()
        };
        TableV1 {
            columns: Vec::new(),
            rows: kept.iter().map(row).collect(),
            more: records.len() - kept.len(),
        }
    }

    /// Lists the latest changes of a primary or an owner, oldest first.
    pub(crate) fn history(self, history: &[ChangeV1], limit: usize) -> TableV1 {
        let more = history.len().saturating_sub(limit);
        let row = |change: &ChangeV1| {
            let [from, to, downtime, cause] = change.cells.clone();
            let logged = [change.place.date_and_time(), change.role.clone(), from, to, downtime];
            let simulated = change.simulated.as_ref().map(|one| one.cell.clone());
            logged.into_iter().chain(simulated).chain([cause]).collect()
        };
        let mut columns = vec!["WHEN", "ROLE", "FROM", "TO", "DOWNTIME"];
        columns.extend(history.iter().any(|change| change.simulated.is_some()).then_some("SIMULATED"));
        columns.push("CAUSE");
        TableV1 { more, ..TableV1::of(&columns, history[more..].iter().map(row).collect(), limit) }
    }

    /// Lists the latest incidents, oldest first.
    pub(crate) fn incident_list(self, incidents: &[&IncidentV1], limit: usize) -> TableV1 {
        let more = incidents.len().saturating_sub(limit);
        let row = |incident: &&IncidentV1| {
            vec![
                incident.first.date_and_time(),
                self.format_position(&incident.first),
                incident.cause.to_owned(),
                incident.summary.clone(),
            ]
        };
        let columns = ["WHEN", "LOG", "CAUSE", "INCIDENT WITHOUT A FAILOVER"];
        TableV1 { more, ..TableV1::of(&columns, incidents[more..].iter().map(row).collect(), limit) }
    }

    pub(crate) fn format_position(self, place: &LogPositionV1) -> String {
        let unit = if place.is_event { "event" } else { "line" };
        match &place.file {
            Some(file) if self.has_several_log_files => {
                format!("{} {unit} {}", &file[self.common_folder_len..], place.line)
            }
            _ => format!("{unit} {}", place.line),
        }
    }
}

/// Returns some records in their order. If they are too many, those that are only background are dropped first.
pub(crate) fn most_telling(records: &[LogRecordV1], limit: usize) -> Vec<&LogRecordV1> {
    let mut kept: Vec<usize> = (0..records.len()).collect();
    kept.sort_by_key(|position| {
        (!records[*position].is_decisive, !records[*position].is_sign && *position > 0)
    });
    kept.truncate(limit);
    kept.sort_unstable();
    kept.into_iter().map(|position| &records[position]).collect()
}

/// Chooses the incidents to print in full. The first is the answer: the latest that touched a primary.
pub(crate) fn incidents_in_full(logs: &LogAnalysisV1, only_first: bool) -> Vec<&IncidentV1> {
    let mut shown: Vec<&IncidentV1> = logs.incidents.iter().collect();
    let touches_primary = |one: &&IncidentV1| {
        !one.changes.is_empty()
            || one.has_failed_start
            || one.intent == Intent::Fault && !one.is_in_error_logs_only
    };
    let first = if !logs.history.is_empty() {
        // Whoever moves a role back after a failed takeover still wants to know why that failed.
        let latest_fault = shown.iter().rposition(|one| touches_primary(one) && one.intent == Intent::Fault);
        let failed = latest_fault.filter(|at| shown[*at].changes.iter().any(ChangeV1::has_failed));
        failed.or_else(|| shown.iter().rposition(touches_primary))
    } else if only_first {
        shown.iter().rposition(|one| one.intent == Intent::Fault).or(shown.len().checked_sub(1))
    } else {
        // The first line must name a cause if any log shows one.
        shown.sort_by_key(|incident| incident.cause == Cause::Unknown.name());
        None
    };
    if let Some(first) = first {
        shown[..=first].rotate_right(1);
    }
    shown.truncate(if only_first { 1 } else { shown.len() });
    shown
}
