//! Finds out which assumptions about undocumented behavior decide whether a promise holds, by repeating the
//! fault search for every combination of their values.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::assumptions::{AllowedValues, Assumption, Assumptions};

/// The maximum number of combinations of assumption values to try.
pub(crate) const MAX_COMBINATIONS: usize = 256;

/// A value for each assumption (a behavior that Microsoft does not document) that is varied.
pub type Combination = BTreeMap<Assumption, String>;

/// The result of one fault search: the violated promises, and the assumptions that affected it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Verdicts {
    /// For each promise of the estate, whether a fault sequence violates it.
    pub broken: Vec<bool>,
    /// The assumptions that affected the sweep.
    pub knobs: BTreeSet<Assumption>,
}

/// The results of a sweep under all combinations of assumption values.
#[derive(Debug, Clone, Default)]
pub struct AssumptionSensitivity {
    /// Every simulated combination of assumption values, with whether each of the estate's promises is
    /// violated under it.
    pub played: BTreeMap<Combination, Vec<bool>>,
    /// The assumptions that were varied.
    pub(crate) knobs: BTreeSet<Assumption>,
    /// The assumptions for which a change of that one value can change whether a promise is violated.
    pub that_matter: BTreeSet<Assumption>,
    /// The number of combinations of assumption values that were skipped: beyond the limit, or invalid for
    /// the estate.
    pub left_out: usize,
}

/// Returns the values to try for an assumption, the estate's own first. A duration is also tried as zero and
/// doubled.
pub(crate) fn values(stated: &Assumptions, assumption: Assumption) -> Vec<String> {
    let own = stated.text(assumption);
    let others: Vec<String> = match assumption.info().domain {
        AllowedValues::Words(words) => words.iter().map(|word| (*word).to_owned()).collect(),
        AllowedValues::Time(_) => {
            let twice = stated.time(assumption).times(2).0;
            vec!["0".to_owned(), twice.to_string()]
        }
    };
    let mut all = vec![own.clone()];
    all.extend(others.into_iter().filter(|value| *value != own));
    all.dedup();
    all
}

/// Tries every combination of the assumptions that affected a sweep, including those that matter only under
/// other values. `simulate` runs the sweep with the changed values, and returns `None` if they are invalid.
pub fn vary(
    stated: &Assumptions,
    first: &Verdicts,
    mut simulate: impl FnMut(&Combination) -> Option<Verdicts>,
) -> AssumptionSensitivity {
    let mut varied = AssumptionSensitivity::default();
    let mut known: BTreeMap<Combination, Option<Vec<bool>>> = BTreeMap::new();
    let mut found = first.knobs.clone();
    while !found.is_subset(&varied.knobs) {
        varied.knobs.extend(&found);
        let (combinations, left_out) = list_combinations(stated, &varied.knobs);
        varied.left_out = left_out;
        for combination in &combinations {
            let changed = values_differing_from_estate(stated, combination);
            known.entry(changed).or_insert_with_key(|changed| {
                let verdicts = if changed.is_empty() { Some(first.clone()) } else { simulate(changed) };
                found.extend(verdicts.iter().flat_map(|verdicts| verdicts.knobs.iter().copied()));
                verdicts.map(|verdicts| verdicts.broken)
            });
        }
        varied.played.clear();
        for combination in combinations {
            match &known[&values_differing_from_estate(stated, &combination)] {
                Some(broken) => drop(varied.played.insert(combination, broken.clone())),
                None => varied.left_out += 1,
            }
        }
    }
    varied.knobs.retain(|assumption| values(stated, *assumption).len() > 1);
    varied.that_matter = varied
        .knobs
        .iter()
        .copied()
        .filter(|assumption| changes_verdict(&varied.played, *assumption))
        .collect();
    varied
}

/// Lists the combinations of assumption values up to the limit, the estate's own first, and counts the rest.
fn list_combinations(stated: &Assumptions, assumptions: &BTreeSet<Assumption>) -> (Vec<Combination>, usize) {
    let all: Vec<(Assumption, Vec<String>)> =
        assumptions.iter().map(|assumption| (*assumption, values(stated, *assumption))).collect();
    let count = all.iter().fold(1usize, |count, (_, values)| count.saturating_mul(values.len()));
    let combination = |number: usize| {
        let mut rest = number;
        let mut take = |(assumption, values): &(Assumption, Vec<String>)| {
            let value = values[rest % values.len()].clone();
            rest /= values.len();
            (*assumption, value)
        };
        all.iter().map(&mut take).collect()
    };
    let listed = count.min(MAX_COMBINATIONS);
    ((0..listed).map(combination).collect(), count - listed)
}

/// Returns the assumption values of a combination that differ from the estate's.
fn values_differing_from_estate(stated: &Assumptions, combination: &Combination) -> Combination {
    let differs = |(assumption, value): &(&Assumption, &String)| stated.text(**assumption) != **value;
    combination.iter().filter(differs).map(|(assumption, value)| (*assumption, value.clone())).collect()
}

/// Returns whether changing only this assumption's value ever changes which promises are violated.
fn changes_verdict(results: &BTreeMap<Combination, Vec<bool>>, assumption: Assumption) -> bool {
    let mut without: BTreeMap<Combination, &Vec<bool>> = BTreeMap::new();
    results.iter().any(|(combination, broken)| {
        let mut others = combination.clone();
        others.remove(&assumption);
        without.insert(others, broken).is_some_and(|before| before != broken)
    })
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn verdicts(broken: bool, assumptions: &[Assumption]) -> Verdicts {
        Verdicts { broken: vec![broken], knobs: assumptions.iter().copied().collect() }
    }

    #[test]
    fn vary_finds_deciding_assumptions_including_those_used_only_later() {
        let stated = Assumptions::default();
        let first = verdicts(false, &[Assumption::CountNodeDown, Assumption::OrWait]);
        let mut calls = 0;
        let varied = vary(&stated, &first, |changed| {
            calls += 1;
            // Counting lost nodes breaks the promise, but only with a sliding window.
            let counts = changed.contains_key(&Assumption::CountNodeDown);
            let sliding = !changed.contains_key(&Assumption::FailoverWindow);
            let more: &[Assumption] = if counts { &[Assumption::FailoverWindow] } else { &[] };
            Some(verdicts(counts && sliding, more))
        });
        assert_eq!(varied.knobs.len(), 3);
        assert_eq!((varied.played.len(), calls, varied.left_out), (8, 7, 0));
        let matter = [Assumption::CountNodeDown, Assumption::FailoverWindow];
        assert_eq!(varied.that_matter, matter.into_iter().collect());
    }

    #[test]
    fn a_time_is_tried_as_none_and_twice_and_what_is_stated_comes_first() {
        let stated = Assumptions::default();
        assert_eq!(values(&stated, Assumption::DiskChallengeWait), ["6000", "0", "12000"]);
        assert_eq!(values(&stated, Assumption::CheckpointSaveLagMs), ["0"]);
        assert_eq!(values(&stated, Assumption::PrunePolicy).len(), 1);
    }

    #[test]
    fn more_combinations_than_the_limit_are_counted() {
        let stated = Assumptions::default();
        let assumptions: BTreeSet<Assumption> =
            crate::model::assumptions::ASSUMPTIONS.iter().map(|info| info.knob).collect();
        let (listed, left_out) = list_combinations(&stated, &assumptions);
        assert_eq!(listed.len(), MAX_COMBINATIONS);
        assert!(left_out > 1000);
    }
}
