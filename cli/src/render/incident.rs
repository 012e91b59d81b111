//! Renders the incidents found in cluster logs in sentences: the cause, a timeline, the open questions and the
//! next step.

use std::io;

use clap::builder::styling::Style;

use super::layout::LayoutWriter;
use crate::analysis::log_errors::OpenFault;
use crate::answer::incident::described::{DescribedIncident, DescribedLogs};
use crate::answer::incident::errors::describe_fault;
use crate::answer::incident::tables::{LogTables, MAX_LISTED_ROWS};
use crate::json::answer::{AnswerV1, TableV1};
use crate::text::count_with_noun;
use crate::text::phrases::to_sentence;

/// Maximum incidents that are printed in full without `-v`. More are shown as a list.
const MAX_DETAILED_INCIDENTS: usize = 3;
/// Maximum rows of the history without `-v`.
const MAX_HISTORY_ROWS: usize = 50;

/// Prints the incidents found in logs, with the options that control the level of detail.
#[derive(Clone, Copy)]
pub(crate) struct IncidentPrinter<'a> {
    pub(crate) is_verbose: bool,
    pub(crate) tables: LogTables<'a>,
}

impl IncidentPrinter<'_> {
    /// Prints the incidents found in the logs, or a sentence that there are none.
    pub(crate) fn print_log_analysis(
        self,
        logs: &DescribedLogs,
        open_faults: &[OpenFault],
        answer: &AnswerV1,
        layout: &mut LayoutWriter<'_>,
    ) -> io::Result<()> {
        if logs.incidents.is_empty() {
            return super::answer::print_answer(answer, &[], layout);
        }
        for fault in open_faults {
            layout.print_paragraph(
                "Unresolved: ",
                Style::new().bold(),
                &to_sentence(&describe_fault(fault)),
            )?;
        }
        let is_list = logs.incidents.len() > MAX_DETAILED_INCIDENTS && !self.is_verbose;
        let mut shown = Vec::from_iter(&logs.incidents);
        shown[..=logs.lead].rotate_right(1);
        shown.truncate(if is_list { 1 } else { shown.len() });
        for (position, incident) in shown.iter().enumerate() {
            if position > 0 {
                writeln!(layout.out)?;
            }
            self.print_incident(incident, layout)?;
            // One change needs no table, if its incident is shown.
            if position == 0 && logs.history().len() > usize::from(!is_list) {
                self.print_history(logs, layout)?;
            }
        }
        if is_list {
            self.print_incident_list(logs, layout)?;
        }
        if self.is_verbose {
            self.print_warnings(logs, layout)?;
        }
        let highlights = Vec::from_iter(logs.highlights().iter().map(|clause| to_sentence(clause)));
        for note in highlights.iter().chain(&logs.notes()) {
            layout.print_paragraph("Note: ", Style::new(), note)?;
        }
        layout.print_paragraph("", Style::new().dimmed(), &answer.basis)
    }

    /// Prints what the answer leaves out. `shown` is the position of the incident that it has in full.
    pub(crate) fn print_details(
        self,
        logs: &DescribedLogs,
        shown: Option<usize>,
        layout: &mut LayoutWriter<'_>,
    ) -> io::Result<()> {
        if logs.incidents.is_empty() {
            return Ok(());
        }

        for (position, incident) in logs.incidents.iter().enumerate() {
            writeln!(layout.out)?;
            if Some(position) == shown {
                writeln!(
                    layout.out,
                    "{}: the incident that is described above",
                    incident.found.cause.name()
                )?;
            } else {
                self.print_incident(incident, layout)?;
            }
        }
        self.print_warnings(logs, layout)
    }

    fn print_warnings(self, logs: &DescribedLogs, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
        if logs.warnings.is_empty() {
            return Ok(());
        }

        writeln!(layout.out, "Warnings outside any incident, the first of each kind:")?;
        layout.print_counted_table(&self.tables.warnings(&logs.warnings, usize::MAX))
    }

    fn print_incident(self, incident: &DescribedIncident, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
        layout.print_paragraph(
            "",
            Style::new().bold(),
            &format!("{}: {}", incident.found.cause.name(), incident.summary()),
        )?;
        layout.print_paragraph("", Style::new(), &incident.date)?;
        let timeline = self.tables.incident_timeline(incident, self.row_limit(MAX_LISTED_ROWS));
        layout.print_counted_table(&timeline)?;
        let calm = incident.calm();
        let findings = incident
            .reasons
            .iter()
            .map(|reason| &reason.text)
            .chain(&calm)
            .chain(&incident.limit)
            .chain(&incident.late_report);
        let simulated = incident.changes.iter().flat_map(|change| &change.simulated).map(|one| &one.text);
        for clause in findings.chain(simulated).chain(incident.problem.iter().map(|problem| &problem.text)) {
            layout.print_paragraph("", Style::new(), &to_sentence(clause))?;
        }
        let subject = if self.tables.files.len() > 1 { "These logs" } else { "This log" };
        for question in &incident.cannot_tell {
            layout.print_paragraph("", Style::new(), &format!("{subject} can't tell {question}."))?;
        }
        layout.print_paragraph("To do: ", Style::new().bold(), &incident.to_do)?;
        if let Some(command) = &incident.rehearse {
            let cluster = if incident.is_rehearsed_on_own_cluster() { "your estate" } else { "an example" };
            writeln!(layout.out, "To rehearse it on {cluster}:\n    {command}")?;
            if let Some(caveat) = incident.rehearsal_caveat {
                layout.print_paragraph("", Style::new(), &to_sentence(caveat))?;
            }
        }
        Ok(())
    }

    fn row_limit(self, short: usize) -> usize {
        if self.is_verbose { usize::MAX } else { short }
    }

    fn print_history(self, logs: &DescribedLogs, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
        let table = self.tables.history(logs, self.row_limit(MAX_HISTORY_ROWS));
        let which = if table.more > 0 { "the latest (-v shows all)" } else { "oldest first" };
        let count = count_with_noun(logs.history().len(), "change");
        writeln!(layout.out, "\n{count} of a primary or an owner, {which}:")?;
        layout.print_table(&table)
    }

    /// Lists the incidents that the history does not have.
    fn print_incident_list(self, logs: &DescribedLogs, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
        let incidents: Vec<&DescribedIncident> =
            logs.incidents.iter().filter(|one| one.changes.is_empty()).collect();
        if incidents.is_empty() {
            return writeln!(layout.out, "-v shows each in full.");
        }
        let table = TableV1 { columns: Vec::new(), ..self.tables.incident_list(&incidents, MAX_LISTED_ROWS) };
        let which = if table.more > 0 { "the latest" } else { "oldest first" };
        let other = if logs.history().is_empty() { "" } else { " without such a change" };
        let count = count_with_noun(incidents.len(), "incident");
        writeln!(layout.out, "\n{count}{other}, {which} (-v shows each in full):")?;
        layout.print_table(&table)
    }
}
