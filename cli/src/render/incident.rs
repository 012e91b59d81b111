//! The incidents of logs as text: the cause, a timeline, the open questions and the next step.

use std::io;

use callboard_validator::logs::Cause;
use clap::builder::styling::Style;

use super::layout::Layout;
use crate::json::answer::TableV1;
use crate::json::incident::{IncidentV1, LogsV1, PlaceV1, RecordV1};
use crate::text::plural;

/// Without `-v`, more incidents than this are shown as a list.
const MAX_FULL_INCIDENTS: usize = 3;
/// Without `-v`, a timeline or list has at most this many rows.
const MAX_ROWS: usize = 10;

/// Options for the text about logs.
#[derive(Clone, Copy)]
pub(crate) struct LogView {
    pub(crate) is_verbose: bool,
    pub(crate) has_several_files: bool,
}

impl LogView {
    /// Prints the incidents, or that there are none.
    pub(crate) fn render(self, logs: &LogsV1, layout: &mut Layout<'_>) -> io::Result<()> {
        let mut shown: Vec<&IncidentV1> = logs.incidents.iter().collect();
        // The first line must name a cause if any log shows one.
        shown.sort_by_key(|incident| incident.cause == Cause::Unknown.name());
        let is_list = shown.len() > MAX_FULL_INCIDENTS && !self.is_verbose;
        if is_list {
            let latest = shown.iter().rfind(|incident| incident.is_fault).copied().or(logs.incidents.last());
            shown = latest.into_iter().collect();
        }
        for (position, incident) in shown.iter().enumerate() {
            if position > 0 {
                writeln!(layout.out)?;
            }
            self.incident(incident, layout)?;
        }
        if is_list {
            self.list(&logs.incidents, layout)?;
        }
        if shown.is_empty() {
            let nothing = "Nothing in these lines shows a failover or a failed role. That says nothing about other times or nodes.";
            layout.paragraph("", Style::new().bold(), nothing)?;
        }
        if !logs.warnings.is_empty() && (shown.is_empty() || self.is_verbose) {
            writeln!(layout.out, "Warnings outside any incident, the first of each kind:")?;
            self.records(&logs.warnings, date_and_time, layout)?;
        }
        for note in &logs.notes {
            layout.paragraph("Note: ", Style::new(), note)?;
        }
        let basis = format!("Read {}; your cluster was not touched.", plural(logs.lines, "line"));
        layout.paragraph("", Style::new().dimmed(), &basis)
    }

    fn incident(self, incident: &IncidentV1, layout: &mut Layout<'_>) -> io::Result<()> {
        layout.paragraph("", Style::new().bold(), &format!("{}: {}", incident.cause, incident.summary))?;
        layout.paragraph("", Style::new(), &incident.date)?;
        self.records(&incident.timeline, |place| place.time_of_day.clone(), layout)?;
        let subject = if self.has_several_files { "These logs" } else { "This log" };
        for question in &incident.cannot_tell {
            layout.paragraph("", Style::new(), &format!("{subject} can't tell {question}."))?;
        }
        layout.paragraph("To do: ", Style::new().bold(), &incident.to_do)?;
        if let Some(command) = &incident.rehearse {
            writeln!(layout.out, "To rehearse it (then with your own estate and names):\n    {command}")?;
        }
        Ok(())
    }

    /// Prints a timeline. If it is too long, the records that only give the circumstances are dropped first.
    fn records(
        self,
        records: &[RecordV1],
        time: fn(&PlaceV1) -> String,
        layout: &mut Layout<'_>,
    ) -> io::Result<()> {
        let limit = if self.is_verbose { records.len() } else { MAX_ROWS };
        let mut kept: Vec<(usize, &RecordV1)> = records.iter().enumerate().collect();
        kept.sort_by_key(|(position, record)| !record.is_sign && *position > 0);
        kept.truncate(limit);
        kept.sort_by_key(|(position, _)| *position);
        let has_times = records.iter().any(|record| !time(&record.place).is_empty());
        let row = |(_, record): &(usize, &RecordV1)| {
            let time = has_times.then(|| time(&record.place));
            time.into_iter().chain([self.place(&record.place), record.text.clone()]).collect()
        };
        layout.table(&TableV1::of(&[], kept.iter().map(row).collect(), limit))?;
        match records.len() - kept.len() {
            0 => Ok(()),
            more => writeln!(layout.out, "... and {} (-v)", plural(more, "more row")),
        }
    }

    fn list(self, incidents: &[IncidentV1], layout: &mut Layout<'_>) -> io::Result<()> {
        let latest = &incidents[incidents.len().saturating_sub(MAX_ROWS)..];
        let which = if latest.len() < incidents.len() { "the latest" } else { "oldest first" };
        writeln!(layout.out, "\n{}, {which} (-v shows each in full):", plural(incidents.len(), "incident"))?;
        let row = |one: &IncidentV1| {
            vec![date_and_time(&one.first), self.place(&one.first), one.cause.to_owned(), one.summary.clone()]
        };
        layout.table(&TableV1::of(&[], latest.iter().map(row).collect(), MAX_ROWS))
    }

    fn place(self, place: &PlaceV1) -> String {
        match &place.file {
            Some(file) if self.has_several_files => format!("{file} line {}", place.line),
            _ => format!("line {}", place.line),
        }
    }
}

fn date_and_time(place: &PlaceV1) -> String {
    let date = place.time.as_deref().and_then(|time| time.split_once('T'));
    date.map_or_else(|| place.time_of_day.clone(), |(date, _)| format!("{date} {}", place.time_of_day))
}
