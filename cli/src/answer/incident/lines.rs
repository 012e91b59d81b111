//! The answer of `explain` about logs: every change in a table, and then one incident.

use callboard_validator::logs::{Cause, MentionedNames};

use super::advice::IncidentAdvice;
use super::tables::{LogTables, MAX_LISTED_ROWS, incidents_in_full};
use crate::answer::message::format_title;
use crate::answer::{Answer, Headline, Priority, restyle};
use crate::json::incident::{IncidentV1, LogAnalysisV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1, PartsV1, ToneV1};
use crate::reference::messages::Entry;
use crate::text::count_with_noun;

/// The most rows that each table of an answer may have.
#[derive(Clone, Copy)]
pub(crate) struct RowLimits {
    history: usize,
    timeline: usize,
    others: usize,
}

impl RowLimits {
    pub(crate) const FULL: RowLimits =
        RowLimits { history: MAX_LISTED_ROWS, timeline: 8, others: MAX_LISTED_ROWS };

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
pub(crate) fn cause_parts(cause: Cause) -> PartsV1 {
    let advice = IncidentAdvice::for_cause(cause);
    let meaning = super::fill_placeholders(advice.description, &MentionedNames::default(), None);
    let mut answer = Answer::default();
    answer.head(Headline::new(ToneV1::Neutral, "KNOWN").saying(format!("{} · {meaning}", cause.name())));
    answer.show(LineV1::new(LabelV1::Unknown, advice.open_question));
    answer.show_together(
        advice.simulation_arguments.map(|words| rehearsal_line(&format!("callboard {words}"))),
    );
    answer.propose(Priority::Proceed, LineV1::next(advice.recommended_action));
    answer.basis = "From callboard's list of causes in logs; nothing was read from your cluster.".to_owned();
    answer.finish().parts
}

fn rehearsal_line(command: &str) -> LineV1 {
    LineV1::new(LabelV1::Note, "to rehearse it on an example").with_commands([CommandV1::whole(command)])
}

/// Lays out what logs show. `known` is the best known message in the text `log`, if no cause was found.
pub(crate) fn log_parts(
    logs: &LogAnalysisV1,
    tables: LogTables,
    known: Option<(&Entry, &str)>,
    limits: RowLimits,
) -> PartsV1 {
    let mut answer = Answer::default();
    let is_several = logs.incidents.len() > 1;
    match incidents_in_full(logs, is_several).first() {
        Some(incident) => {
            answer.head(headline(logs, incident));
            show_incident(&mut answer, incident, is_several);
            let mut timeline = tables.incident_timeline(incident, limits.timeline);
            timeline.columns = ["TIME", "PROOF", "WHAT THE LOG SHOWS"].map(str::to_owned).into();
            // A log without times has no such column.
            timeline.columns.drain(..3 - timeline.rows.first().map_or(3, Vec::len));
            let others: Vec<&IncidentV1> =
                logs.incidents.iter().filter(|one| one.changes.is_empty()).collect();
            // Without any change, this list is the overview.
            let limit = if logs.history.is_empty() { limits.history } else { limits.others };
            if is_several && limit == 0 && !others.is_empty() {
                let count = count_with_noun(others.len(), "incident");
                answer.show(LineV1::new(LabelV1::Note, format!("-v also shows {count} without a move")));
            }
            let list = is_several.then(|| tables.incident_list(&others, limit));
            answer.tables = Some([timeline].into_iter().chain(list).collect());
            if logs.history.len() > usize::from(!is_several) {
                answer.overview = Some(tables.history(&logs.history, limits.history));
            }
        }
        None => {
            if logs.understood {
                let clause = "these lines show no failover and no failed role";
                answer.head(Headline::new(ToneV1::Neutral, "NO INCIDENT").saying(clause));
                answer.show(LineV1::new(LabelV1::Caution, "that says nothing about other times or nodes"));
            } else {
                let clause = "whether a role failed over: not all of these logs were understood";
                answer.head(Headline::new(ToneV1::Unknown, "UNKNOWN").saying(clause));
            }
            if !logs.warnings.is_empty() {
                answer.show(LineV1::new(
                    LabelV1::Warning,
                    "the lines report other trouble; the table has the first of each kind",
                ));
                answer.table = tables.warnings(&logs.warnings, limits.history);
                answer.show_together(logs.clock.iter().map(|clock| LineV1::new(LabelV1::Time, &clock.name)));
            }
            let next =
                LineV1::next("give `callboard explain` the logs of all nodes, for the time of the trouble");
            answer.propose(Priority::Look, next);
        }
    }
    if let Some((entry, log)) = known {
        let title = LineV1::verbatim(LabelV1::Message, format_title(entry, log));
        let causes = entry.cause.lines().map(|line| LineV1::new(LabelV1::Cause, line));
        let fixes = entry.fix.lines().map(|line| LineV1::new(LabelV1::Fix, line));
        answer.show_together([title].into_iter().chain(causes).chain(fixes));
    }
    for note in logs.notes.iter().filter(|note| !logs.conversions.contains(note)) {
        let label = if logs.unsettled.contains(note) { LabelV1::Unknown } else { LabelV1::Note };
        answer.show(LineV1::new(label, note));
    }
    answer.basis = format!("Read {}; your cluster was not touched.", count_with_noun(logs.lines, "line"));
    answer.finish().parts
}

fn headline(logs: &LogAnalysisV1, shown: &IncidentV1) -> Headline {
    let moves = logs.history.iter().filter(|change| change.outcome == "moved").count();
    let is_only_moves =
        moves == logs.history.len() && logs.incidents.iter().all(|one| !one.changes.is_empty());
    let word = if is_only_moves {
        count_with_noun(moves, "failover")
    } else {
        count_with_noun(logs.incidents.len(), "incident")
    };
    let faults = logs.incidents.iter().filter(|one| one.is_fault).count();
    let tone = if faults > 0 {
        ToneV1::Bad
    } else if logs.incidents.iter().all(|one| one.certain && one.is_planned) {
        ToneV1::Neutral
    } else {
        ToneV1::Caution
    };
    let headline = Headline::new(tone, word.to_uppercase());
    if logs.incidents.len() == 1 {
        return headline.saying(&shown.cause_text);
    }
    let cause = restyle(&shown.cause_text);
    let count = if faults == 0 { "no known fault".to_owned() } else { count_with_noun(faults, "fault") };
    headline.saying(format!("{count} among them; at {}: {cause}", shown.position().date_and_time()))
}

fn show_incident(answer: &mut Answer, incident: &IncidentV1, is_one_of_several: bool) {
    let when =
        if is_one_of_several { format!("at {}, ", incident.position().time_of_day) } else { String::new() };
    let effects = incident.effects.iter().map(|effect| format!("{when}{}", restyle(effect)));
    answer.show_together(effects.map(|effect| LineV1::verbatim(LabelV1::Effect, effect)));
    answer.show_together(incident.cannot_tell.iter().map(|question| LineV1::new(LabelV1::Unknown, question)));
    answer.show_together(incident.late_report.iter().map(|late| LineV1::new(LabelV1::Note, late)));
    answer.show(LineV1::new(LabelV1::Time, &incident.date));
    answer.propose(Priority::Proceed, LineV1::next(&incident.to_do));
    if let Some(command) = &incident.rehearse {
        let rehearsal = rehearsal_line(command);
        let caveat = incident.rehearsal_caveat.map(|caveat| LineV1::new(LabelV1::Note, caveat));
        answer.show_together([rehearsal].into_iter().chain(caveat));
    }
}
