//! The answer of `what-if`.

use callboard_sim::chain::{Chain, ChainOutcome};
use callboard_sim::impact::Aftermath;

pub(crate) use super::impact::Harm;
use super::impact::Simulated;
use super::wording::nodes;
use crate::output::answer::{AnswerV1, Verdict};

pub(crate) fn of(
    path: &str,
    chain: &Chain,
    played: &ChainOutcome,
    aftermath: &Aftermath,
) -> (AnswerV1, Harm) {
    let scenario = &chain.scenario;
    let script = chain.script(&played.starts);
    let steps = script.iter().map(|step| (step.at, &step.action)).collect();
    let (mut answer, harm) =
        Simulated { path, scenario, steps, before: &played.before, run: &played.run, aftermath }.answer();
    let gone = played.before.working_members().difference(played.run.last.working_members());
    if answer.verdict == Some(Verdict::Yes) {
        answer.sentences.push(
            "One more failure of a node or the witness would cost no more roles than it does today."
                .to_owned(),
        );
    }
    if answer.to_do.is_empty() && !gone.is_empty() {
        answer.to_do.push(format!("Bring {} back. The roles need no help.", nodes(&scenario.estate, gone)));
    }
    (answer, harm)
}
