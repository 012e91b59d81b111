//! Renders the incidents found in cluster logs as text: the cause, a timeline, the open questions and the
//! next step.

use std::io;

use callboard_validator::logs::Cause;
use clap::builder::styling::Style;

use super::layout::LayoutWriter;
use crate::json::answer::TableV1;
use crate::json::incident::{IncidentV1, LogAnalysisV1, LogPositionV1, LogRecordV1};
use crate::text::count_with_noun;

/// Maximum incidents that are printed in full without `-v`. More are shown as a list.
const MAX_DETAILED_INCIDENTS: usize = 3;
/// Maximum rows of a timeline or a list of incidents without `-v`.
const MAX_TIMELINE_OR_LIST_ROWS: usize = 10;

/// Prints the incidents found in logs, with the options that control the level of detail.
#[derive(Clone, Copy)]
pub(crate) struct IncidentPrinter {
    pub(crate) is_verbose: bool,
    pub(crate) has_several_log_files: bool,
}

impl IncidentPrinter {
    /// Prints the incidents found in the logs, or a sentence that there are none.
    pub(crate) fn print_log_analysis(
        self,
        logs: &LogAnalysisV1,
        layout: &mut LayoutWriter<'_>,
    ) -> io::Result<()> {
        let mut shown: Vec<&IncidentV1> = logs.incidents.iter().collect();
        // The first line must name a cause if any log shows one.
        shown.sort_by_key(|incident| incident.cause == Cause::Unknown.name());
        let is_list = shown.len() > MAX_DETAILED_INCIDENTS && !self.is_verbose;
        if is_list {
            let latest = shown.iter().rfind(|incident| incident.is_fault).copied().or(logs.incidents.last());
            shown = latest.into_iter().collect();
        }
        for (position, incident) in shown.iter().enumerate() {
            if position > 0 {
                writeln!(layout.out)?;
            }
            self.print_incident(incident, layout)?;
        }
        if is_list {
            self.print_incident_list(&logs.incidents, layout)?;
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
        self.print_timeline(&incident.timeline, |place| place.time_of_day.clone(), layout)?;
        let subject = if self.has_several_log_files { "These logs" } else { "This log" };
        for question in &incident.cannot_tell {
            layout.print_paragraph("", Style::new(), &format!("{subject} can't tell {question}."))?;
        }
        layout.print_paragraph("To do: ", Style::new().bold(), &incident.to_do)?;
        if let Some(command) = &incident.rehearse {
            writeln!(layout.out, "To rehearse it (then with your own estate and names):\n    {command}")?;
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

    fn print_incident_list(self, incidents: &[IncidentV1], layout: &mut LayoutWriter<'_>) -> io::Result<()> {
        let latest = &incidents[incidents.len().saturating_sub(MAX_TIMELINE_OR_LIST_ROWS)..];
        let which = if latest.len() < incidents.len() { "the latest" } else { "oldest first" };
        writeln!(
            layout.out,
            "\n{}, {which} (-v shows each in full):",
            count_with_noun(incidents.len(), "incident")
        )?;
        let row = |incident: &IncidentV1| {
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
            Some(file) if self.has_several_log_files => format!("{file} line {}", place.line),
            _ => format!("line {}", place.line),
        }
    }
}

fn format_date_and_time(place: &LogPositionV1) -> String {
    let date = place.time.as_deref().and_then(|time| time.split_once('T'));
    date.map_or_else(|| place.time_of_day.clone(), |(date, _)| format!("{date} {}", place.time_of_day))
}
