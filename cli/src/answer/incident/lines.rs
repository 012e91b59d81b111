//! The answer of `explain` about logs: the important incident, and every change in a table.

use callboard_diagnosis::reference::messages::find::LoggedMessage;
use callboard_text::count_with_noun;
use callboard_validator::logs::{Cause, MentionedNames};

use super::advice::IncidentAdvice;
use super::described::{DescribedIncident, DescribedLogs};
use super::focus::{Focus, Opening};
use super::tables::{LogTables, MAX_LISTED_ROWS};
use super::{errors, headline};
use crate::answer::phrases::known_message::{self, title_of_match};
use crate::answer::{Answer, FinishedAnswer, Headline, Priority, Prominence, Statement};
use crate::json::parts::{CommandV1, LabelV1, StepV1, ToneV1};
use crate::saved_answer::{NOT_TOUCHED, NOTHING_READ};

const NO_FAILOVER: &str = "these lines show no failover and no failed role";
const NOT_UNDERSTOOD: &str = "whether a role failed over: not all of these logs were understood";

/// A longer history follows the important incident, so that it does not push that off the screen.
const MAX_OVERVIEW_ROWS: usize = 3;

/// The most rows that each table of an answer may have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct RowLimits {
    history: usize,
    timeline: usize,
    others: usize,
}

impl RowLimits {
    pub(crate) const FULL: RowLimits =
        RowLimits { history: MAX_LISTED_ROWS, timeline: 8, others: MAX_LISTED_ROWS };

    pub(crate) const NONE: RowLimits =
        RowLimits { history: usize::MAX, timeline: usize::MAX, others: usize::MAX };

    /// Returns the limits with one row less, taken from the table that matters least; `None` if none can go.
    pub(crate) fn shortened(mut self) -> Option<RowLimits> {
        match self {
            RowLimits { others: 3.., .. } => self.others -= 1,
            RowLimits { timeline: 5.., .. } => self.timeline -= 1,
            RowLimits { others: 1.., .. } => self.others -= 1,
            RowLimits { history: 4.., .. } => self.history -= 1,
            RowLimits { timeline: 3.., .. } => self.timeline -= 1,
            _ => return None,
        }
        Some(self)
    }
}

/// Explains the keyword of a cause, which the answers about logs print.
pub(crate) fn describe_cause(cause: Cause) -> FinishedAnswer {
    let advice = IncidentAdvice::for_cause(cause);
    let meaning = super::fill_placeholders(advice.description, &MentionedNames::default(), None);
    let mut answer =
        Answer::new(Headline::new(ToneV1::Neutral, "KNOWN").quoting(format!("{} · {meaning}", cause.name())));
    answer.add(Statement::new(LabelV1::Unknown, advice.open_question));
    answer.add_all(advice.simulation_arguments.map(|words| rehearsal(CommandV1::callboard(words))));
    answer.add(next(&super::next_step::after_cause(cause, &[])));
    answer.basis = format!("From callboard's list of causes in logs; {NOTHING_READ}.");
    answer.finish()
}

fn rehearsal(command: CommandV1) -> Statement {
    Statement::new(LabelV1::Note, "to simulate it on a sample cluster").with_commands([command])
}

fn next(step: &StepV1) -> Statement {
    Statement::next(Priority::Proceed, &step.text).with_commands(step.commands.clone())
}

/// Describes what logs show.
pub(crate) fn describe_logs(
    logs: &DescribedLogs,
    tables: LogTables<'_>,
    focus: &Focus<'_>,
    limits: RowLimits,
) -> Answer {
    let mut answer = errors::describe_open(focus.errors, focus.opening == Opening::OpenFault);
    if let Some(known) = &focus.known {
        add_known_error(&mut answer, logs, known, focus);
    }
    match logs.lead_incident() {
        Some(incident) if focus.opening == Opening::Incidents => {
            answer.head(headline::describe(logs, incident));
            answer.state(LabelV1::Note, logs.highlights());
            add_incident(&mut answer, incident, logs.incidents.len() > 1);
            add_tables(&mut answer, logs, incident, tables, limits);
        }
        Some(incident) => add_incidents_in_brief(&mut answer, logs, incident, tables, limits),
        None => add_absence_of_incidents(&mut answer, logs, focus, tables, limits),
    }
    let shown = answer.tables.get_or_insert_with(|| vec![answer.table.clone()]);
    let place = if focus.opening == Opening::Incidents { shown.len() } else { 0 };
    if limits == RowLimits::NONE {
        shown.insert(place, errors::table(focus.errors.known.iter(), tables));
    } else {
        shown.insert(place, errors::short_table(focus, tables));
        answer.state(LabelV1::Note, errors::routine_clause(logs, focus.errors));
    }
    answer.state(LabelV1::Unknown, logs.open_questions.clone());
    answer.state(LabelV1::Note, logs.remarks.clone());
    answer.basis = format!("Read {}; {NOT_TOUCHED}.", count_with_noun(logs.line_count, "line"));
    answer
}

fn add_known_error(answer: &mut Answer, logs: &DescribedLogs, known: &LoggedMessage, focus: &Focus<'_>) {
    let title = title_of_match(&known.found, &known.text);
    let mut advice = known_message::cause_and_fix(&known.found);
    if focus.opening == Opening::KnownError {
        answer.head(Headline::new(ToneV1::Caution, "KNOWN ERROR").quoting(title));
        // It must not be read as the cause of an open fault below it.
        let weight = if focus.errors.open.is_empty() { Prominence::Normal } else { Prominence::Alarm };
        answer.add_all(advice.into_iter().map(|one| one.weighing(weight)));
        answer.add_all(known_message::next_step(&known.found));
        return;
    }
    if !focus.has_general_advice(logs) {
        advice = vec![Statement::new(
            LabelV1::Note,
            "for its usual cause and fix, repeat this command without the logs",
        )];
    }
    let label = if focus.is_apart { LabelV1::Warning } else { LabelV1::Message };
    answer.add_group([vec![Statement::verbatim(label, title)], advice].concat());
}

fn add_incidents_in_brief(
    answer: &mut Answer,
    logs: &DescribedLogs,
    lead: &DescribedIncident,
    tables: LogTables<'_>,
    limits: RowLimits,
) {
    let count = count_with_noun(logs.incidents.len(), "incident");
    answer.add(Statement::new(
        LabelV1::Note,
        format!("the logs also have {count}, which -v shows in full: {}", lead.cause_text),
    ));
    answer.state(LabelV1::Risk, lead.risk.clone());
    let others = Vec::from_iter(logs.incidents.iter().filter(|one| one.changes.is_empty()));
    answer.tables =
        Some(vec![tables.history(logs, limits.history), tables.incident_list(&others, limits.history)]);
}

fn add_absence_of_incidents(
    answer: &mut Answer,
    logs: &DescribedLogs,
    focus: &Focus<'_>,
    tables: LogTables<'_>,
    limits: RowLimits,
) {
    match (focus.opening == Opening::Incidents, logs.is_understood) {
        (true, true) => {
            answer.head(Headline::new(ToneV1::Neutral, "NO INCIDENT").saying(NO_FAILOVER));
            answer.add(Statement::new(LabelV1::Caution, "that says nothing about other times or nodes"));
        }
        (true, false) => answer.head(Headline::new(ToneV1::Unknown, "UNKNOWN").continued(NOT_UNDERSTOOD)),
        (false, true) => answer.add(Statement::new(LabelV1::Note, NO_FAILOVER)),
        (false, false) => answer.add(Statement::new(LabelV1::Unknown, NOT_UNDERSTOOD)),
    }
    answer.add(Statement::next(
        Priority::Look,
        "if the trouble was at another time or on another node, give those logs to `callboard explain`",
    ));
    if !logs.warnings.is_empty() {
        answer.add(Statement::new(
            LabelV1::Warning,
            "the lines report other trouble; the table shows the first of each kind",
        ));
        answer.table = tables.warnings(&logs.warnings, limits.history);
        answer.state(LabelV1::Time, logs.clock.iter().map(|clock| clock.name.clone()));
    }
}

fn add_incident(answer: &mut Answer, incident: &DescribedIncident, is_one_of_several: bool) {
    if is_one_of_several {
        answer.add(Statement::new(LabelV1::Cause, &incident.cause_text));
    }
    answer.add_all(incident.error.iter().flat_map(|error| known_message::cause_and_fix(&error.found)));
    if let Some(problem) = &incident.problem {
        answer.add(Statement::new(LabelV1::Problem, &problem.text));
        answer.add(crate::answer::checkup::stored_advice(problem));
    }
    answer.state(LabelV1::Cause, incident.occasion.clone());
    answer.state(LabelV1::Cause, incident.reasons.iter().map(|reason| reason.text.clone()));
    answer.state(if incident.reasons.is_empty() { LabelV1::Note } else { LabelV1::Cause }, incident.calm());
    answer.state(LabelV1::Cause, incident.limit.clone());
    answer.state(LabelV1::Outage, incident.outage_text.clone());
    answer.state(LabelV1::Risk, incident.risk.clone());
    answer.state(LabelV1::Effect, incident.effects.clone());
    answer.state(LabelV1::Assumed, incident.assumption());
    answer.state(LabelV1::Unknown, incident.cannot_tell.clone());
    answer.state(LabelV1::Note, incident.late_report.clone());
    answer.add(Statement::new(LabelV1::Time, &incident.date));
    answer.add(next(&incident.next));
    if let Some(simulated) = incident.simulated() {
        let label = if simulated.differs { LabelV1::Warning } else { LabelV1::Note };
        answer.add(
            Statement::new(label, &simulated.text)
                .with_commands(simulated.command.as_deref().map(CommandV1::whole)),
        );
    } else if let Some(command) = &incident.rehearse {
        answer.add(
            rehearsal(CommandV1::whole(command)).with_remarks(incident.rehearsal_caveat.map(str::to_owned)),
        );
    }
}

fn add_tables(
    answer: &mut Answer,
    logs: &DescribedLogs,
    shown: &DescribedIncident,
    tables: LogTables<'_>,
    limits: RowLimits,
) {
    let is_several = logs.incidents.len() > 1;
    let mut timeline = tables.incident_timeline(shown, limits.timeline);
    timeline.shown.columns = ["TIME", "EVIDENCE", "WHAT THE LOG SHOWS"].map(str::to_owned).into();
    // A log without times has no such column.
    timeline.shown.columns.drain(..3 - timeline.shown.rows.first().map_or(3, Vec::len));
    let others: Vec<&DescribedIncident> =
        logs.incidents.iter().filter(|one| one.changes.is_empty()).collect();
    let change_count = logs.history().len();
    // Without any change, this list is the overview.
    let limit = if change_count == 0 { limits.history } else { limits.others };
    if is_several && limit == 0 && !others.is_empty() {
        let count = count_with_noun(others.len(), "incident");
        answer.add(Statement::new(LabelV1::Note, format!("-v also shows {count} without a failover")));
    }
    let list = is_several.then(|| tables.incident_list(&others, limit));
    let has_history = change_count > usize::from(!is_several) || shown.simulated().is_some();
    let mut history = has_history.then(|| tables.history(logs, limits.history));
    answer.overview = history.take_if(|table| table.shown.rows.len() + table.shown.more <= MAX_OVERVIEW_ROWS);
    answer.tables = Some([timeline].into_iter().chain(history).chain(list).collect());
}
