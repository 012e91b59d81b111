//! The statements about a known message, whether it was pasted or found in a log.

use callboard_diagnosis::reference::citations;
use callboard_diagnosis::reference::messages::explanation::Explanation;
use callboard_diagnosis::reference::messages::find::{MatchQuality, MessageSearchResult};
use callboard_diagnosis::reference::messages::heading::choose_heading;
use callboard_diagnosis::reference::messages::inner::InnerError;
use callboard_diagnosis::reference::messages::{Code, Entry};
use callboard_text::powershell::module_remark;

use crate::answer::model::{Priority, Statement};
use crate::json::parts::{CommandV1, LabelV1, StepV1};

pub(crate) const GET_CLUSTER_LOGS: &str = "Get-ClusterLog -UseLocalTime -Destination .";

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

/// Formats the title of the best match. The outer message gives the subject, and its inner error the reason.
pub(crate) fn title_of_match(found: &MessageSearchResult, query: &str) -> String {
    let best = found.matches[0];
    match found.outer {
        Some(outer) => format!("{}: {}", format_title(outer, query), best.title),
        None => format_title(best, query),
    }
}

/// States the cause and the fix of the best match, and how far they can be trusted.
pub(crate) fn cause_and_fix(found: &MessageSearchResult) -> Vec<Statement> {
    let best = found.matches.iter().take(1).filter(|entry| found.advice_applies(entry));
    let causes =
        best.flat_map(|entry| entry.cause.lines()).map(|line| Statement::verbatim(LabelV1::Cause, line));
    causes.chain(fix(found)).collect()
}

pub(crate) fn fix(found: &MessageSearchResult) -> Vec<Statement> {
    let Some(Explanation { entry, destructive }) = found.explanations().first().copied() else {
        return Vec::new();
    };
    let mut statements = Vec::new();
    if found.advice_applies(&entry) {
        statements.extend(entry.fix.lines().map(|line| Statement::verbatim(LabelV1::Try, line)));
    }
    for block in entry.powershell {
        let mut block = block.lines();
        let caption = block.next().unwrap_or_default().trim_start_matches("# ").trim_end_matches(':');
        statements
            .push(Statement::verbatim(LabelV1::Try, caption).with_commands(block.map(CommandV1::on_server)));
    }
    statements.extend(last_resort(found, LabelV1::Try));

    // The commands have every name in single quotes.
    let has_name = |line: &str| [" '", "('", "='"].iter().any(|start| line.contains(start));
    if entry.powershell.iter().copied().chain(destructive.map(|advice| advice.command)).any(has_name) {
        let note = "replace the example names in the commands with your own, in single quotes";
        statements.push(Statement::new(LabelV1::Note, note));
    }
    statements.extend(doubts(found));
    statements
}

/// States the advice that destroys something, with its check and its risk.
pub(crate) fn last_resort(found: &MessageSearchResult, label: LabelV1) -> Vec<Statement> {
    let Some(Explanation { entry, destructive: Some(advice) }) = found.explanations().first().copied() else {
        return Vec::new();
    };
    let steps = [
        StepV1::new(
            format!("Confirm the cause{}", module_remark(entry.check)),
            [CommandV1::whole(entry.check)],
        ),
        StepV1::new(advice.action, advice.command.lines().map(CommandV1::on_server)),
    ];
    vec![
        Statement::verbatim(label, "If that is not enough").with_steps(steps),
        Statement::verbatim(LabelV1::Risk, advice.loss),
    ]
}

/// States what was not recognized.
pub(crate) fn doubts(found: &MessageSearchResult) -> Vec<Statement> {
    let caution = |clause| Statement::new(LabelV1::Caution, clause);
    let about_match = match found.quality {
        MatchQuality::Close => Some(
            caution(
                "your text is shortened, translated or worded differently; compare it with the known text",
            )
            .pointing_to_details(true),
        ),
        MatchQuality::InnerOnly => Some(caution(
            "only this Windows error was recognized, not the message around it, so the advice is general",
        )),
        _ => None,
    };
    let mut doubts = Vec::from_iter(about_match);
    if let Some(inner) = found.unknown_inner() {
        let clause = format!(
            "the inner error, which has the cause, is not in callboard's list: {}",
            describe_inner(inner)
        );
        doubts.push(Statement::new(LabelV1::Unknown, clause));
    } else if found.quality == MatchQuality::OuterOnly {
        let clause = "the earlier error, which has the cause, is not in your text or not in callboard's list";
        doubts.push(Statement::new(LabelV1::Unknown, clause));
    }
    doubts
}

fn describe_inner(inner: &InnerError) -> String {
    let code = inner.code.map(|code| match code {
        Code::Sql(number) => format!("SQL Server error {number}"),
        Code::Win32(number) => format!("Windows error {number} (0x{number:X})"),
        _ => code.value(),
    });
    let text = (!inner.text.is_empty()).then(|| format!("\"{}\"", inner.text));
    Vec::from_iter(code.into_iter().chain(text)).join(", ")
}

/// Returns the step that follows a known message.
pub(crate) fn next_step(found: &MessageSearchResult) -> Option<Statement> {
    let Explanation { entry, destructive } = *found.explanations().first()?;
    let next = |clause: &str| Statement::next(Priority::Proceed, clause);
    let lookup = found.unknown_inner().filter(|inner| inner.text.is_empty()).and_then(|inner| inner.code);
    Some(match lookup {
        Some(Code::Sql(number)) => {
            next("look up the inner error on any instance").with_commands([CommandV1::on_server(format!(
                "SELECT text FROM sys.messages WHERE message_id = {number} AND language_id = 1033"
            ))])
        }
        Some(code) => next("look up the inner error on any Windows computer")
            .with_commands([CommandV1::on_server(format!("certutil -error {}", code.value()))]),
        None if found.quality == MatchQuality::OuterOnly => return None,
        None if destructive.is_some() => next("run the check in step 1 before you change anything"),
        None if entry.check.is_empty() => {
            next("if the error persists, run `callboard explain` on the logs from that time")
        }
        None => next(&format!("confirm the cause{}", module_remark(entry.check)))
            .with_commands([CommandV1::whole(entry.check)]),
    })
}
