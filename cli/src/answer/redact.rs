//! The answer of `redact`: which files are safe to share, and which must stay private.

use super::{Answer, Headline, Priority};
use crate::json::answer::AnswerV1;
use crate::json::parts::{CommandV1, ToneV1};
use crate::json::redact::RedactionSummaryV1;
use crate::text::count_with_noun;
use crate::text::phrases::{join_list, quote_argument};

pub(crate) fn redaction_answer(result: &RedactionSummaryV1) -> AnswerV1 {
    let RedactionSummaryV1 { folder, private_list, .. } = result;
    let mut answer = Answer::of_sentence(format!(
        "The folder {folder} has the copy to hand on: {} with {} replaced.",
        count_with_noun(result.files.len(), "file"),
        count_with_noun(result.replaced, "name")
    ));
    answer.head(Headline::new(ToneV1::Neutral, "REDACTED"));
    answer.note(match (&result.rules_that_differ[..], result.findings) {
        ([], 0) => "Like the original, it has no findings.".to_owned(),
        ([], count) => format!("It has the same {} as the original.", count_with_noun(count, "finding")),
        (rules, _) => format!(
            "Its findings differ from the original's in {}: run `callboard validate` on both.",
            join_list(rules.iter().map(|&code| code.to_owned()), "and")
        ),
    });
    if !result.same_order {
        answer.note("Its names sort differently, so a run can break a tie the other way.");
    }
    answer.advise_all([
        format!("Keep {private_list} to yourself: it has the real names."),
        "Read the copy before you send it. Releases, layout, settings and times are still in it.".to_owned(),
    ]);
    let restore = CommandV1::callboard(format!("redact --restore {} ANSWER", quote_argument(private_list)));
    answer.advise_command(Priority::Look, "Translate an answer back", restore);
    "Your own files were not changed.".clone_into(&mut answer.basis);
    answer.finish()
}
