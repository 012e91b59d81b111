//! Finds the steps within a series whose states need no validation of their own.

use std::ops::Range;

use super::like_steps;
use crate::planner::series;
use crate::planner::step::PlanStep;

/// Consecutive steps, of which the inner ones are validated only if the others differ in their problems.
pub(super) struct Stretch {
    pub(super) steps: Range<usize>,
    pub(super) inner: Vec<usize>,
}

impl Stretch {
    pub(super) fn around(inner: Range<usize>) -> Stretch {
        Stretch { steps: inner.start - 1..inner.end + 1, inner: inner.collect() }
    }

    pub(super) fn of_series(steps: &[PlanStep]) -> Vec<Stretch> {
        let mut stretches = Vec::new();
        for turns in series::find(steps).iter().filter(|turns| turns.len() > 1) {
            stretches.push(Stretch::around(turns[0].steps.end..turns[turns.len() - 1].steps.end - 1));
        }
        stretches.extend(Stretch::of_migrations(steps));
        stretches
    }

    /// The inner steps are those of all groups but the first and the last of each class.
    pub(super) fn of_migrations(steps: &[PlanStep]) -> Vec<Stretch> {
        let mut stretches = Vec::new();
        for turns in series::find_migrations(steps) {
            let mut inner = Vec::new();
            for class in like_steps::classify(steps, &turns) {
                let [_, middle @ .., _] = &class[..] else { continue };
                inner.extend(middle.iter().flat_map(|turn| turns[*turn].steps.clone()));
            }
            stretches.push(Stretch { steps: turns[0].steps.start..turns[turns.len() - 1].steps.end, inner });
        }
        stretches
    }
}
