//! Words what the steps of a plan do to the readers of secondaries.

use callboard_diagnosis::readers::{LostReaders, ReaderLoss};
use callboard_text::phrases::{join_list, singular_or_plural};

use super::safety_problem_at_step;
use crate::model::{WarningWeight, WeightedWarning};
use crate::planner::gate::SafetyGate;

/// Returns one warning for all steps that do the same to the same readers.
pub(super) fn warnings(gate: &SafetyGate) -> Vec<WeightedWarning> {
    let mut all: Vec<(&LostReaders, Vec<usize>)> = Vec::new();
    for (number, of_step) in (1..).zip(&gate.lost_readers) {
        for lost in of_step {
            match all.iter_mut().find(|(known, _)| *known == lost) {
                Some((_, steps)) => steps.push(number),
                None => all.push((lost, vec![number])),
            }
        }
    }

    all.iter().map(|(lost, steps)| to_warning(lost, steps)).collect()
}

fn to_warning(lost: &LostReaders, steps: &[usize]) -> WeightedWarning {
    let (when, lasts) = match lost.loss {
        ReaderLoss::Disconnected => ("In", false),
        ReaderLoss::NoData => ("After", false),
        ReaderLoss::LockedOut | ReaderLoss::NeedsIntent => ("After", true),
    };
    let text = format!(
        "{when} {} {}, {}.",
        singular_or_plural(steps.len(), "step", "steps"),
        join_list(steps.iter().map(usize::to_string), "and"),
        lost.describe()
    );

    let reason = safety_problem_at_step(steps[0], "readers-interrupted", &[&lost.server], text);
    WeightedWarning { rule: None, weight: WarningWeight::Harm, lasts, reason }
}

/// Names the readers that a step certainly interrupts.
pub(in crate::document) fn interrupted_by(gate: &SafetyGate, step: usize) -> Option<String> {
    let lost = gate.lost_readers.get(step - 1)?.iter().filter(|one| one.loss != ReaderLoss::NeedsIntent);
    let names = Vec::from_iter(lost.map(LostReaders::name));
    (!names.is_empty()).then(|| join_list(names, "and"))
}
