//! The tables of `explain` about logs: the history, the timeline of an incident, and a list of incidents.

use super::LogFiles;
use super::described::{ChangeCells, DescribedIncident, DescribedLogs, DescribedRecord};
use super::position::Position;
use super::ranking::keep_latest;
use super::rows::{ChangeRow, RecordRow, fold_changes, most_telling, name_roles};
use crate::answer::Table;

/// Maximum rows of a timeline or a list without `-v`.
pub(crate) const MAX_LISTED_ROWS: usize = 10;

/// Makes tables whose rows name places in logs.
#[derive(Clone, Copy)]
pub(crate) struct LogTables<'a> {
    pub(crate) files: &'a LogFiles,
    /// The length of the folder that all file names begin with. Rows leave it out.
    pub(crate) common_folder_len: usize,
}

impl<'a> LogTables<'a> {
    pub(crate) fn new(files: &'a LogFiles) -> LogTables<'a> {
        let first = files.first().map_or("", |(name, _)| name);
        let mut folders = first.rmatch_indices('/').map(|(at, _)| &first[..=at]);
        let common = folders.find(|folder| files.iter().all(|(name, _)| name.starts_with(folder)));
        LogTables { files, common_folder_len: common.map_or(0, str::len) }
    }

    pub(crate) fn incident_timeline(self, incident: &DescribedIncident, limit: usize) -> Table {
        let date = incident.first().date();
        let is_one_day = incident.timeline.iter().all(|record| record.position.date() == date);
        let time = if is_one_day { Position::time_of_day } else { Position::date_and_time };
        self.timeline(&incident.timeline, time, limit)
    }

    pub(crate) fn warnings(self, records: &[DescribedRecord], limit: usize) -> Table {
        self.timeline(records, Position::date_and_time, limit)
    }

    fn timeline(self, records: &[DescribedRecord], time: fn(Position) -> String, limit: usize) -> Table {
        let (kept, more) = most_telling(records, limit);
        let has_times = records.iter().any(|record| !time(record.position).is_empty());
        let row = |row: &RecordRow<'_>| {
            let record = row.record;
            let time = has_times.then(|| time(record.position));
            time.into_iter().chain([self.format_position(record.position), row.text()]).collect()
        };
        Table::of(&[], kept.iter().map(row).collect(), usize::MAX).with_more(more)
    }

    /// Lists the latest changes of a primary or an owner and the pinned ones, oldest first.
    pub(crate) fn history(self, logs: &DescribedLogs, limit: usize) -> Table {
        let history = logs.history();
        let pinned = logs.pinned();
        let mut rows = fold_changes(history.iter().copied());
        let more = keep_latest(&mut rows, limit, |row| pinned.contains(&row.change.incident));
        let row = |ChangeRow { change, roles }: &ChangeRow<'_>| {
            let ChangeCells { from, to, downtime, cause } = change.cells.clone();
            let logged = [change.position().date_and_time(), name_roles(roles), from, to, downtime];
            let simulated = change.simulated_cell.clone();
            logged.into_iter().chain(simulated).chain([cause]).collect()
        };
        let mut columns = vec!["WHEN", "ROLE", "FROM", "TO", "DOWNTIME"];
        columns.extend(history.iter().any(|change| change.simulated.is_some()).then_some("SIMULATED"));
        columns.push("CAUSE");
        Table::of(&columns, rows.iter().map(row).collect(), limit).with_more(more)
    }

    /// Lists the latest incidents, oldest first.
    pub(crate) fn incident_list(self, incidents: &[&DescribedIncident], limit: usize) -> Table {
        let more = incidents.len().saturating_sub(limit);
        let row = |incident: &&DescribedIncident| {
            vec![
                incident.first().date_and_time(),
                self.format_position(incident.first()),
                incident.found.cause.name().to_owned(),
                incident.summary(),
            ]
        };
        let columns = ["WHEN", "LOG", "CAUSE", "INCIDENT WITHOUT A FAILOVER"];
        Table::of(&columns, incidents[more..].iter().map(row).collect(), limit).with_more(more)
    }

    pub(crate) fn format_position(self, Position { place, .. }: Position) -> String {
        let (name, summary) = &self.files[place.file_index];
        let unit = if summary.xel.is_some() { "event" } else { "line" };
        if self.files.len() > 1 && !name.is_empty() {
            format!("{} {unit} {}", &name[self.common_folder_len..], place.line)
        } else {
            format!("{unit} {}", place.line)
        }
    }
}
