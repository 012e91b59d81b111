//! The answer of `explain` about logs: every change in a table, and then one incident.

use super::tables::{LogTables, MAX_LISTED_ROWS, incidents_in_full};
use crate::answer::line::restyle;
use crate::answer::message::format_title;
use crate::answer::{Answer, Headline, Priority};
use crate::json::incident::{IncidentV1, LogAnalysisV1, LogPositionV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1, PartsV1, ToneV1};
use crate::reference::messages::Entry;
use crate::text::count_with_noun;

const MAX_TIMELINE_ROWS: usize = 8;

/// Lays out what logs show. `known` is the best known message in the text `log`, if no cause was found.
pub(crate) fn log_parts(logs: &LogAnalysisV1, tables: LogTables, known: Option<(&Entry, &str)>) -> PartsV1 {
    let mut answer = Answer::default();
    let is_several = logs.incidents.len() > 1;
    match incidents_in_full(logs, is_several).first() {
        Some(incident) => {
            answer.head(headline(logs, incident));
            show_incident(&mut answer, incident, is_several);
            let mut timeline = tables.incident_timeline(incident, MAX_TIMELINE_ROWS);
            timeline.columns = ["TIME", "PROOF", "WHAT THE LOG SHOWS"].map(str::to_owned).into();
            // A log without times has no such column.
            timeline.columns.drain(..3 - timeline.rows.first().map_or(3, Vec::len));
            let others: Vec<&IncidentV1> =
                logs.incidents.iter().filter(|one| one.changes.is_empty()).collect();
            let list = is_several.then(|| tables.incident_list(&others));
            answer.layout.tables = Some([timeline].into_iter().chain(list).collect());
            if logs.history.len() > usize::from(!is_several) {
                answer.layout.overview = Some(tables.history(&logs.history, MAX_LISTED_ROWS));
            }
        }
        None => {
            let clause = "these lines show no failover and no failed role";
            answer.head(Headline::new(ToneV1::Neutral, "NO INCIDENT").saying(clause));
            answer.show(LineV1::new(LabelV1::Caution, "that says nothing about other times or nodes"));
            if !logs.warnings.is_empty() {
                answer.show(LineV1::new(
                    LabelV1::Warning,
                    "the lines report other trouble; the table has the first of each kind",
                ));
                answer.table = tables.warnings(&logs.warnings, MAX_LISTED_ROWS);
            }
            let next =
                LineV1::next("give `callboard explain` the logs of all nodes, for the time of the trouble");
            answer.layout.propose(Priority::Look, next);
        }
    }
    if let Some((entry, log)) = known {
        let title = LineV1::verbatim(LabelV1::Message, format_title(entry, log));
        let causes = entry.cause.lines().map(|line| LineV1::new(LabelV1::Cause, line));
        let fixes = entry.fix.lines().map(|line| LineV1::new(LabelV1::Fix, line));
        answer.layout.show_together([title].into_iter().chain(causes).chain(fixes));
    }
    answer.layout.show_together(logs.notes.iter().map(|note| LineV1::new(LabelV1::Note, note)));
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
    headline.saying(format!("{count} among them; at {}: {cause}", position(shown).date_and_time()))
}

/// Returns the time by which the tables know an incident. A server that stood still logs its cause later.
fn position(incident: &IncidentV1) -> &LogPositionV1 {
    incident.changes.first().map_or(&incident.first, |change| &change.place)
}

fn show_incident(answer: &mut Answer, incident: &IncidentV1, is_one_of_several: bool) {
    let when =
        if is_one_of_several { format!("at {}, ", position(incident).time_of_day) } else { String::new() };
    let effects = incident.effects.iter().map(|effect| format!("{when}{}", restyle(effect)));
    answer.layout.show_together(effects.map(|effect| LineV1::verbatim(LabelV1::Effect, effect)));
    answer
        .layout
        .show_together(incident.cannot_tell.iter().map(|question| LineV1::new(LabelV1::Unknown, question)));
    answer.show(LineV1::new(LabelV1::Time, &incident.date));
    answer.layout.propose(Priority::Proceed, LineV1::next(&incident.to_do));
    if let Some(command) = &incident.rehearse {
        let rehearsal = LineV1::new(LabelV1::Note, "to rehearse it on an example")
            .with_commands([CommandV1::whole(command)]);
        let caveat = incident.rehearsal_caveat.map(|caveat| LineV1::new(LabelV1::Note, caveat));
        answer.layout.show_together([rehearsal].into_iter().chain(caveat));
    }
}
