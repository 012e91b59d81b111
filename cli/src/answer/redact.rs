//! The answer of `redact`: which files are safe to share, and which must stay private.

use callboard_text::count_with_noun;
use callboard_text::phrases::{join_list, quote_argument};

use super::{Answer, FinishedAnswer, Headline, Statement};
use crate::json::parts::{CommandV1, LabelV1, ToneV1};
use crate::json::redact::RedactionSummaryV1;

/// `accepted` is the file of accepted causes that applies to the original.
pub(crate) fn redaction_answer(result: &RedactionSummaryV1, accepted: Option<&str>) -> FinishedAnswer {
    let RedactionSummaryV1 { folder, private_list, .. } = result;
    let clause = format!(
        "the copy to share is in {folder}: {} with {} replaced",
        count_with_noun(result.files.len(), "file"),
        count_with_noun(result.replaced, "name")
    );
    let mut answer = Answer::new(Headline::new(ToneV1::Neutral, "REDACTED").saying(clause));
    let findings = match (&result.rules_that_differ[..], result.findings) {
        ([], 0) => "like the original, it has no findings".to_owned(),
        ([], count) => format!("it has the same {} as the original", count_with_noun(count, "finding")),
        (rules, _) => format!(
            "its findings differ from the original's in {}; validate both to compare them",
            join_list(rules.iter().map(|&code| code.to_owned()), "and")
        ),
    };
    answer.add(Statement::new(LabelV1::Note, findings));
    answer.state(
        LabelV1::Note,
        accepted.map(|file| format!("{file} is left out, so the copy also reports what you have accepted")),
    );
    if !result.same_order {
        answer.add(Statement::new(
            LabelV1::Note,
            "its names sort differently, so a simulation can break a tie the other way",
        ));
    }
    let restore = CommandV1::callboard(format!("redact --restore {} ANSWER", quote_argument(private_list)));
    answer.add_all([
        Statement::to_do(format!("keep {private_list} private: it contains the real names")),
        Statement::to_do(
            "review the copy before you send it: it still shows versions, topology, settings and times",
        ),
        Statement::to_do("restore the real names in a reply").with_commands([restore]),
    ]);
    "Your own files were not changed.".clone_into(&mut answer.basis);
    answer.finish()
}
