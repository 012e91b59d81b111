//! Lists a command's short answer in whole sentences, for `CALLBOARD_SENTENCES`.

use crate::answer::FinishedAnswer;

/// Returns the verdict and the other facts, the advice, the steps of a plan, and the basis. Each gets one line.
pub(crate) fn list_sentences(answer: &FinishedAnswer) -> Vec<String> {
    let mut lines = [&answer.sentences[..], &answer.to_do].concat();
    lines.extend(answer.unknown.iter().map(|fact| format!("Unknown: {fact}")));
    lines.extend((1..).zip(&answer.step_titles).map(|(number, title)| format!("Step {number}: {title}")));
    lines.push(answer.basis.clone());
    lines
}
