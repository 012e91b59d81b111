//! The answer of `explain` about a known message: its cause, its fix and the commands for it.

use callboard_sim::call_chain::Symptom;
use callboard_sim::model::service_type::ServiceType;

use super::chains::error::common_causes;
use super::{Answer, Headline, Priority};
use crate::json::answer::TableV1;
use crate::json::parts::{CommandV1, LabelV1, LineV1, PartsV1, StepV1, ToneV1};
use crate::reference::citations;
use crate::reference::messages::Entry;
use crate::reference::messages::find::MessageSearchResult;
use crate::reference::messages::heading::choose_heading;
use crate::reference::symptoms::recognize;

const MAX_OTHER_MATCHES: usize = 8;
const MAX_LOGON_CAUSES: usize = 4;

/// Explains the likeliest match, and lists the others; `None` if nothing matches.
pub(crate) fn message_parts(query: &str, found: &MessageSearchResult) -> Option<PartsV1> {
    let (best, others) = found.matches.split_first()?;
    let mut answer = Answer::default();
    let word =
        if others.is_empty() { "KNOWN".to_owned() } else { format!("{} MATCHES", found.matches.len()) };
    let lead = if others.is_empty() { "" } else { "the likeliest is " };
    answer.head(Headline::new(ToneV1::Neutral, word).saying(format!("{lead}{}", format_title(best, query))));
    show_cause_and_fix(&mut answer, best);
    show_logon_causes(&mut answer, query);
    let row = |entry: &&Entry| vec![entry.id.to_owned(), entry.title.to_owned()];
    answer.table =
        TableV1::of(&["OR EXPLAIN", "IF IT MEANS"], others.iter().map(row).collect(), MAX_OTHER_MATCHES);
    answer.basis = format!(
        "From callboard's list of messages ({}); nothing was read from your cluster.",
        best.grade.name()
    );
    Some(answer.finish().parts)
}

/// Formats the title of a known message, preceded by its error code or symbolic name. An id that only cites a
/// source, such as `ssis:D-01`, is left out.
pub(crate) fn format_title(entry: &Entry, query: &str) -> String {
    let heading = choose_heading(entry, query);
    if citations::pages_for_source_id(&heading).is_some() {
        entry.title.to_owned()
    } else {
        format!("{heading} · {}", entry.title)
    }
}

fn show_cause_and_fix(answer: &mut Answer, entry: &Entry) {
    let lines = |label, text: &'static str| text.lines().map(move |line| LineV1::new(label, line));
    answer.show_together(lines(LabelV1::Cause, entry.cause));
    answer.show_together(lines(LabelV1::Fix, entry.fix));
    for block in entry.powershell {
        let mut block = block.lines();
        let caption = block.next().unwrap_or_default().trim_start_matches("# ").trim_end_matches(':');
        answer.show(LineV1::new(LabelV1::Fix, caption).with_commands(block.map(CommandV1::on_server)));
    }
    if !entry.powershell.is_empty() {
        answer.show(LineV1::new(
            LabelV1::Note,
            "the commands have example names; put your own in single quotes",
        ));
    }
    if !entry.check.is_empty() {
        answer.advise_command(Priority::Proceed, "Check the cause", CommandV1::whole(entry.check));
    }
    if !entry.rehearse.is_empty() {
        answer.advise_command(
            Priority::Look,
            "See it happen in an example",
            CommandV1::whole(entry.rehearse),
        );
    }
    answer.propose(Priority::Look, LineV1::next(entry.fix.lines().next().map_or("", first_sentence)));
}

/// Adds the other usual causes of a logon error, and leads to `hop`, which knows those that fit a chain.
fn show_logon_causes(answer: &mut Answer, query: &str) {
    let error = recognize(query);
    // These have entries for each of their reasons, or are not always about a logon.
    let is_settled = matches!(
        error.symptom,
        Symptom::Unknown
            | Symptom::AccessDenied
            | Symptom::LoginFailed
            | Symptom::Forbidden
            | Symptom::Certificate
            | Symptom::ShareNotFound
    );
    if is_settled || error.targets == [ServiceType::AnalysisServices] {
        return;
    }
    let causes = common_causes(&error).into_iter().take(MAX_LOGON_CAUSES).map(|cause| StepV1::new(cause, []));
    let line = LineV1::new(LabelV1::Cause, "it can also be that").with_steps(causes);
    if line.steps.len() > 1 {
        answer.show(line);
    }
    let commands = ["new chain", "hop chain.toml --error \"MESSAGE\""].map(CommandV1::callboard);
    answer.show(
        LineV1::new(LabelV1::ToDo, "name your servers, to get the causes that fit them")
            .with_commands(commands),
    );
}

fn first_sentence(text: &str) -> &str {
    text.split_once(". ").map_or(text, |(first, _)| first)
}
