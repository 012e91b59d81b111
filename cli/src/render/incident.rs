//! Renders the incidents found in cluster logs as text: the cause, a timeline, the open questions and the
//! next step.

use std::io;

use callboard_validator::logs::Cause;
use clap::builder::styling::Style;

use super::layout::LayoutWriter;
use crate::json::answer::TableV1;
use crate::json::incident::{ChangeV1, IncidentV1, LogAnalysisV1, LogPositionV1, LogRecordV1};
use crate::text::count_with_noun;

/// Maximum incidents that are printed in full without `-v`. More are shown as a list.
const MAX_DETAILED_INCIDENTS: usize = 3;
/// Maximum rows of a timeline or a list of incidents without `-v`.
const MAX_TIMELINE_OR_LIST_ROWS: usize = 10;
/// Maximum rows of the history without `-v`.
const MAX_HISTORY_ROWS: usize = 50;

/// Prints the incidents found in logs, with the options that control the level of detail.
#[derive(Clone, Copy)]
pub(crate) struct IncidentPrinter {
    pub(crate) is_verbose: bool,
    pub(crate) has_several_log_files: bool,
    /// The length of the folder that all file names begin with. Rows leave it out.
    pub(crate) common_folder_len: usize,
}

impl IncidentPrinter {
    /// Prints the incidents found in the logs, or a sentence that there are none.
    pub(crate) fn print_log_analysis(
        self,
        logs: &LogAnalysisV1,
        layout: &mut LayoutWriter<'_>,
    ) -> io::Result<()> {
        let is_list = logs.incidents.len() > MAX_DETAILED_INCIDENTS && !self.is_verbose;
        let shown = incidents_in_full(logs, is_list);
        for (position, incident) in shown.iter().enumerate() {
            if position > 0 {
                writeln!(layout.out)?;
            }
            self.print_incident(incident, layout)?;
            // One change needs no table, if its incident is shown.
            if position == 0 && logs.history.len() > usize::from(!is_list) {
                self.print_history(&logs.history, layout)?;
            }
        }
        if is_list {
            self.print_incident_list(logs, layout)?;
        }
        if shown.is_empty() {
            let nothing = "Nothing in these lines shows a failover or a failed role. That says nothing about other times or nodes.";
            layout.print_paragraph("", Style::new().bold(), nothing)?;
        }
        if !logs.warnings.is_empty() && (shown.is_empty() || self.is_verbose) {
            writeln!(layout.out, "Warnings outside any incident, the first of each kind:")?;
            self.print_timeline(&logs.warnings, format_date_and_time, layout)?;
        }
        for note in &logs.notes {
            layout.print_paragraph("Note: ", Style::new(), note)?;
        }
        let basis = format!("Read {}; your cluster was not touched.", count_with_noun(logs.lines, "line"));
        layout.print_paragraph("", Style::new().dimmed(), &basis)
    }

    fn print_incident(self, incident: &IncidentV1, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
        layout.print_paragraph(
            "",
            Style::new().bold(),
            &format!("{}: {}", incident.cause, incident.summary),
        )?;
        layout.print_paragraph("", Style::new(), &incident.date)?;
        let is_one_day = incident.timeline.iter().all(|record| date(&record.place) == date(&incident.first));
        let time =
            if is_one_day { |place: &LogPositionV1| place.time_of_day.clone() } else { format_date_and_time };
        self.print_timeline(&incident.timeline, time, layout)?;
        let subject = if self.has_several_log_files { "These logs" } else { "This log" };
        for question in &incident.cannot_tell {
            layout.print_paragraph("", Style::new(), &format!("{subject} can't tell {question}."))?;
        }
        layout.print_paragraph("To do: ", Style::new().bold(), &incident.to_do)?;
        if let Some(command) = &incident.rehearse {
            writeln!(layout.out, "To rehearse it (then with your own estate and names):\n    {command}")?;
            if let Some(caveat) = incident.rehearsal_caveat {
                layout.print_paragraph("", Style::new(), caveat)?;
            }
        }
        Ok(())
    }

    /// Prints the cluster log records of an incident as a timeline. If it is too long, the records that are
    /// only background to the incident are dropped first.
    fn print_timeline(
        self,
        records: &[LogRecordV1],
        time: fn(&LogPositionV1) -> String,
        layout: &mut LayoutWriter<'_>,
    ) -> io::Result<()> {
        let limit = if self.is_verbose { records.len() } else { MAX_TIMELINE_OR_LIST_ROWS };
        let mut kept: Vec<(usize, &LogRecordV1)> = records.iter().enumerate().collect();
        kept.sort_by_key(|(position, record)| !record.is_sign && *position > 0);
        kept.truncate(limit);
        kept.sort_by_key(|(position, _)| *position);
        let has_times = records.iter().any(|record| !time(&record.place).is_empty());
        let row = |(_, record): &(usize, &LogRecordV1)| {
            let time = has_times.then(|| time(&record.place));
            time.into_iter().chain([self.format_log_position(&record.place), record.text.clone()]).collect()
        };
        layout.print_table(&TableV1::of(&[], kept.iter().map(row).collect(), limit))?;
        match records.len() - kept.len() {
            0 => Ok(()),
            more => writeln!(layout.out, "... and {} (-v)", count_with_noun(more, "more row")),
        }
    }

    fn print_history(self, history: &[ChangeV1], layout: &mut LayoutWriter<'_>) -> io::Result<()> {
        let limit = if self.is_verbose { history.len() } else { MAX_HISTORY_ROWS };
        let latest = &history[history.len().saturating_sub(limit)..];
        let which = if latest.len() < history.len() { "the latest (-v shows all)" } else { "oldest first" };
        writeln!(
            layout.out,
            "\n{} of a primary or an owner, {which}:",
            count_with_noun(history.len(), "change")
        )?;
        let row = |change: &ChangeV1| {
            let start = [format_date_and_time(&change.place), change.role.clone()];
            start.into_iter().chain(change.cells.clone()).collect()
        };
        let columns = ["WHEN", "ROLE", "FROM", "TO", "AWAY", "WHY"];
        layout.print_table(&TableV1::of(&columns, latest.iter().map(row).collect(), limit))
    }

    /// Lists the incidents that the history does not have.
    fn print_incident_list(self, logs: &LogAnalysisV1, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
        let incidents: Vec<&IncidentV1> =
            logs.incidents.iter().filter(|one| one.changes.is_empty()).collect();
        if incidents.is_empty() {
            return writeln!(layout.out, "-v shows each in full.");
        }
        let latest = &incidents[incidents.len().saturating_sub(MAX_TIMELINE_OR_LIST_ROWS)..];
        let which = if latest.len() < incidents.len() { "the latest" } else { "oldest first" };
        let other = if logs.history.is_empty() { "" } else { " without such a change" };
        let count = count_with_noun(incidents.len(), "incident");
        writeln!(layout.out, "\n{count}{other}, {which} (-v shows each in full):")?;
        let row = |incident: &&IncidentV1| {
            vec![
                format_date_and_time(&incident.first),
                self.format_log_position(&incident.first),
                incident.cause.to_owned(),
                incident.summary.clone(),
            ]
        };
        layout.print_table(&TableV1::of(&[], latest.iter().map(row).collect(), MAX_TIMELINE_OR_LIST_ROWS))
    }

    fn format_log_position(self, place: &LogPositionV1) -> String {
        match &place.file {
            Some(file) if self.has_several_log_files => {
                format!("{} line {}", &file[self.common_folder_len..], place.line)
            }
            _ => format!("line {}", place.line),
        }
    }
}

/// Chooses the incidents to print in full. The first is the answer: the latest that touched a primary.
fn incidents_in_full(logs: &LogAnalysisV1, only_first: bool) -> Vec<&IncidentV1> {
    let mut shown: Vec<&IncidentV1> = logs.incidents.iter().collect();
    let touches_primary =
        |one: &&IncidentV1| !one.changes.is_empty() || one.is_fault && !one.is_in_error_logs_only;
    let first = if !logs.history.is_empty() {
        shown.iter().rposition(touches_primary)
    } else if only_first {
        shown.iter().rposition(|one| one.is_fault).or(shown.len().checked_sub(1))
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

fn date(place: &LogPositionV1) -> Option<&str> {
    Some(place.time.as_deref()?.split_once('T')?.0)
}

fn format_date_and_time(place: &LogPositionV1) -> String {
    date(place).map_or_else(|| place.time_of_day.clone(), |date| format!("{date} {}", place.time_of_day))
}
