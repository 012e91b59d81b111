//! Finds the fixes that pass the gate together. It splits them only if they fail as a whole.

use super::Refutation;

/// The most fixes of which each is left out in turn.
const MAX_LEFT_OUT: usize = 8;
/// The most sets of fixes that are tried.
const MAX_TRIALS: usize = 40;

/// What the gate says of one fix.
#[derive(Debug, Clone)]
pub(super) enum Outcome {
    Proved,
    Refuted(Refutation),
    Untried,
}

/// Returns the outcome of each of `count` fixes. `prove` tries those at some positions together.
pub(super) fn select(count: usize, mut prove: impl FnMut(&[usize]) -> Outcome) -> Vec<Outcome> {
    let all = Vec::from_iter(0..count);
    let whole = prove(&all);
    if count == 1 || matches!(whole, Outcome::Proved) {
        return vec![whole; count];
    }

    // Some fixes work only together, such as those of SSIS, so most of them should stay together.
    if count <= MAX_LEFT_OUT {
        for culprit in (0..count).rev() {
            let others = Vec::from_iter((0..count).filter(|at| *at != culprit));
            if matches!(prove(&others), Outcome::Proved) {
                return Vec::from_iter(
                    (0..count).map(|at| if at == culprit { whole.clone() } else { Outcome::Proved }),
                );
            }
        }
    }

    let mut outcomes = vec![Outcome::Untried; count];
    let mut kept = Vec::new();
    let (first, second) = all.split_at(count / 2);
    let mut parts = vec![second, first];
    for _ in 0..MAX_TRIALS {
        let Some(part) = parts.pop() else { break };
        match (prove(&[&kept[..], part].concat()), part) {
            (Outcome::Proved, _) => kept.extend(part),
            (outcome, [only]) => outcomes[*only] = outcome,
            _ => {
                let (first, second) = part.split_at(part.len() / 2);
                parts.extend([second, first]);
            }
        }
    }
    kept.into_iter().for_each(|at| outcomes[at] = Outcome::Proved);
    outcomes
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn proved(count: usize, works: impl Fn(&[usize]) -> bool) -> Vec<usize> {
        let prove = |fixes: &[usize]| {
            if works(fixes) { Outcome::Proved } else { Outcome::Refuted(Refutation::CauseRemains) }
        };
        let outcomes = select(count, prove);
        (0..count).filter(|at| matches!(outcomes[*at], Outcome::Proved)).collect()
    }

    #[test]
    fn a_bad_fix_does_not_cost_those_that_need_each_other() {
        assert_eq!(
            proved(3, |fixes| !fixes.contains(&1) && fixes.contains(&0) == fixes.contains(&2)),
            [0, 2]
        );
    }

    #[test]
    fn several_bad_fixes_are_found_among_many() {
        let good = Vec::from_iter((0..30).filter(|at| ![4, 17].contains(at)));
        assert_eq!(proved(30, |fixes| fixes.iter().all(|at| good.contains(at))), good);
    }

    #[test]
    fn of_two_fixes_that_exclude_each_other_one_is_proved() {
        assert_eq!(proved(2, |fixes| fixes.len() < 2), [0]);
    }
}
