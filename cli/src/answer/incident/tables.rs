//! The tables of `explain` about logs: the history, the timeline of an incident, and a list of incidents.

use super::ranking::keep_latest;
use super::rows::{ChangeRow, RecordRow, fold_changes, most_telling, name_roles};
use crate::json::answer::TableV1;
use crate::json::incident::{IncidentV1, LogAnalysisV1, LogPositionV1, LogRecordV1};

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
        let (kept, more) = most_telling(records, limit);
        let has_times = records.iter().any(|record| !time(&record.place).is_empty());
        let row = |row: &RecordRow<'_>| {
            let record = row.record;
            let time = has_times.then(|| time(&record.place));
            time.into_iter().chain([self.format_position(&record.place), row.text()]).collect()
        };
        TableV1 { rows: kept.iter().map(row).collect(), more, ..TableV1::default() }
    }

    /// Lists the latest changes of a primary or an owner and the pinned ones, oldest first.
    pub(crate) fn history(self, logs: &LogAnalysisV1, limit: usize) -> TableV1 {
        let history = &logs.history;
        let pinned = logs.pinned();
        let mut rows = fold_changes(history);
        let more = keep_latest(&mut rows, limit, |row| pinned.contains(&row.change.incident));
        let row = |ChangeRow { change, roles }: &ChangeRow<'_>| {
            let [from, to, downtime, cause] = change.cells.clone();
            let logged = [change.place.date_and_time(), name_roles(roles), from, to, downtime];
            let simulated = change.simulated.as_ref().map(|one| one.cell.clone());
            logged.into_iter().chain(simulated).chain([cause]).collect()
        };
        let mut columns = vec!["WHEN", "ROLE", "FROM", "TO", "DOWNTIME"];
        columns.extend(history.iter().any(|change| change.simulated.is_some()).then_some("SIMULATED"));
        columns.push("CAUSE");
        TableV1 { more, ..TableV1::of(&columns, rows.iter().map(row).collect(), limit) }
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
