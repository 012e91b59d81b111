//! The page of `explain` about logs: who was the primary, each outage with its cause, and the lines that prove it.

mod chart;
mod cpu;

use callboard_text::phrases::to_sentence;
use callboard_validator::logs::{Cause, Intent};
use serde::Serialize;

use super::html::PageTemplate;
use crate::answer::incident::described::{DescribedIncident, DescribedLogs};
use crate::answer::incident::ranking::keep_latest;
use crate::answer::incident::rows::{ChangeRow, RecordRow, fold_changes, most_telling, name_roles};
use crate::answer::incident::tables::LogTables;
use crate::json::parts::PartsV1;
use chart::Chart;

const TEMPLATE: PageTemplate = PageTemplate {
    template: include_str!("../templates/history.html"),
    styles: &[include_str!("../assets/history.css")],
    scripts: &[],
};

/// The limits of a page. The latest incidents are shown, and the first rows of each list.
const MAX_INCIDENTS: usize = 100;
const MAX_ROWS: usize = 25;
const MAX_FILES: usize = 100;

#[derive(Serialize)]
struct Page<'a> {
    parts: &'a PartsV1,
    clock: Option<&'a str>,
    first_day: Option<String>,
    last_day: Option<String>,
    charts: Vec<Chart<'a>>,
    incidents: Vec<Entry<'a>>,
    older_count: usize,
    /// The number of the incident that comes first.
    lead: usize,
    highlights: Vec<String>,
    warnings: Vec<Proof<'a>>,
    unsettled: Vec<String>,
    remarks: Vec<String>,
    /// The name of each, with its size and the unit of that.
    files: Vec<(&'a str, usize, &'static str)>,
    file_count: usize,
}

/// One incident.
#[derive(Serialize)]
struct Entry<'a> {
    number: usize,
    intent: Intent,
    day: Option<String>,
    time: String,
    /// The date and the clock of the proof.
    heading: &'a str,
    cause: String,
    node: Option<&'a str>,
    reasons: Vec<String>,
    assumption: Option<String>,
    cpu: Option<cpu::CpuChart>,
    simulated: Option<String>,
    is_own_cluster: bool,
    is_timeout: bool,
    effects: Vec<String>,
    outage: Option<String>,
    moves: Vec<Move<'a>>,
    more_moves: usize,
    late_report: Option<String>,
    cannot_tell: &'a [String],
    to_do: &'a str,
    rehearse: Option<&'a str>,
    proof: Vec<Proof<'a>>,
    more_proof: usize,
}

#[derive(Serialize)]
struct Move<'a> {
    role: String,
    from: &'a str,
    to: &'a str,
    outcome: &'a str,
    away: &'a str,
    simulated: Option<&'a str>,
}

/// One line of a log.
#[derive(Serialize)]
struct Proof<'a> {
    day: Option<String>,
    time: String,
    logged_time: Option<String>,
    place: String,
    text: String,
    quote: &'a str,
}

pub(crate) fn render_page(logs: &DescribedLogs, parts: &PartsV1, tables: LogTables<'_>) -> String {
    let files = tables.files;
    let pinned = logs.pinned();
    let mut shown = Vec::from_iter((1_usize..).zip(&logs.incidents));
    let older_count = keep_latest(&mut shown, MAX_INCIDENTS, |(number, _)| pinned.contains(&(number - 1)));
    let days = || shown.iter().filter_map(|(_, incident)| incident.position().date());
    TEMPLATE.render(&Page {
        parts,
        clock: logs.clock.as_ref().map(|clock| clock.name.as_str()),
        first_day: days().min(),
        last_day: days().max(),
        charts: chart::draw(&shown),
        incidents: shown.iter().map(|(number, incident)| Entry::new(*number, incident, tables)).collect(),
        older_count,
        lead: logs.lead + 1,
        highlights: logs.highlights().iter().map(|clause| to_sentence(clause)).collect(),
        warnings: logs
            .warnings
            .iter()
            .map(|record| Proof::new(&RecordRow { record, count: 1 }, tables))
            .collect(),
        unsettled: logs.open_questions.iter().map(|clause| to_sentence(clause)).collect(),
        remarks: logs.remarks.iter().map(|clause| to_sentence(clause)).collect(),
        files: files
            .iter()
            .take(MAX_FILES)
            .map(|(name, file)| {
                (
                    &name[tables.common_folder_len..],
                    file.line_count,
                    if file.xel.is_some() { "event" } else { "line" },
                )
            })
            .collect(),
        file_count: files.len(),
    })
}

impl<'a> Entry<'a> {
    fn new(number: usize, incident: &'a DescribedIncident, tables: LogTables<'_>) -> Entry<'a> {
        let moves = fold_changes(&incident.changes);
        let (proof, more_proof) = most_telling(&incident.timeline, MAX_ROWS);
        let problem = incident.problem.iter().map(|problem| &problem.text).chain(&incident.limit);
        let reasons =
            problem.chain(&incident.occasion).chain(incident.reasons.iter().map(|reason| &reason.text));
        Entry {
            number,
            node: incident.found.node.as_deref(),
            reasons: reasons.chain(&incident.calm()).map(|clause| to_sentence(clause)).collect(),
            assumption: incident.assumption().as_deref().map(to_sentence),
            cpu: cpu::draw(&incident.found.health.trend),
            simulated: incident.simulated().map(|one| to_sentence(&one.text)),
            is_timeout: matches!(incident.found.cause, Cause::LeaseExpired | Cause::HealthCheckTimeout),
            is_own_cluster: incident.is_rehearsed_on_own_cluster(),
            intent: incident.found.intent(),
            day: incident.position().date(),
            time: incident.position().time_of_day(),
            heading: &incident.date,
            cause: to_sentence(&incident.cause_text),
            effects: incident.effects.iter().map(|clause| to_sentence(clause)).collect(),
            outage: incident.outage_text.as_deref().map(to_sentence),
            moves: moves.iter().take(MAX_ROWS).map(Move::new).collect(),
            more_moves: moves.iter().skip(MAX_ROWS).map(|row| row.roles.len()).sum(),
            late_report: incident.late_report.as_deref().map(to_sentence),
            cannot_tell: &incident.cannot_tell,
            to_do: &incident.to_do,
            rehearse: incident.rehearse.as_deref(),
            more_proof,
            proof: proof.iter().map(|row| Proof::new(row, tables)).collect(),
        }
    }
}

impl<'a> Move<'a> {
    fn new(row: &ChangeRow<'a>) -> Move<'a> {
        let change = row.change;
        Move {
            role: name_roles(&row.roles),
            from: &change.cells.from,
            to: &change.cells.to,
            outcome: change.outcome_keyword(),
            away: &change.cells.downtime,
            simulated: change.simulated_cell.as_deref(),
        }
    }
}

impl<'a> Proof<'a> {
    fn new(row: &RecordRow<'a>, tables: LogTables<'_>) -> Proof<'a> {
        let record = row.record;
        Proof {
            day: record.position.date(),
            time: record.position.time_of_day(),
            logged_time: record.position.logged_timestamp(),
            place: tables.format_position(record.position),
            text: row.text(),
            quote: &record.quote,
        }
    }
}
