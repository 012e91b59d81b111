//! Renders the incidents found in cluster logs for `-v`: the cause, a timeline, the open questions and the next step.

use std::io;

use callboard_text::phrases::to_sentence;
use clap::builder::styling::Style;

use super::layout::LayoutWriter;
use crate::answer::incident::described::{DescribedIncident, DescribedLogs};
use crate::answer::incident::tables::LogTables;

/// Prints what the answer leaves out. `shown` is the position of the incident that it has in full.
pub(crate) fn print_details(
    logs: &DescribedLogs,
    tables: LogTables,
    shown: Option<usize>,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    if logs.incidents.is_empty() {
        return Ok(());
    }

    for (position, incident) in logs.incidents.iter().enumerate() {
        writeln!(layout.out)?;
        if Some(position) == shown {
            writeln!(layout.out, "{}: the incident that is described above", incident.found.cause.name())?;
        } else {
            print_incident(incident, tables, layout)?;
        }
    }
    print_warnings(logs, tables, layout)
}

fn print_warnings(logs: &DescribedLogs, tables: LogTables, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    if logs.warnings.is_empty() {
        return Ok(());
    }

    writeln!(layout.out, "Warnings outside any incident, the first of each kind:")?;
    layout.print_counted_table(&tables.warnings(&logs.warnings, usize::MAX).shown)
}

fn print_incident(
    incident: &DescribedIncident,
    tables: LogTables,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    layout.print_paragraph(
        "",
        Style::new().bold(),
        &format!("{}: {}", incident.found.cause.name(), incident.summary()),
    )?;
    layout.print_paragraph("", Style::new(), &incident.date)?;
    let timeline = tables.incident_timeline(incident, usize::MAX);
    layout.print_counted_table(&timeline.shown)?;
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
    let subject = if tables.files.len() > 1 { "These logs" } else { "This log" };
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
