//! Enumerates all outcomes of the random choices instead of drawing them.
//!
//! The simulation is repeated. Each time, the last choice that has an untried option takes it, like the
//! wheels of an odometer, until none is left.

use std::collections::{BTreeMap, VecDeque};
use std::ops::RangeInclusive;

use crate::model::ids::GroupId;
use crate::model::time::Millis;
use crate::world::choices::{ChoicePoint, Choices, Decision};

/// A [`Choices`] for depth-first enumeration: it follows a given prefix of options, and then takes the
/// typical outcomes.
#[derive(Debug, Clone, Default)]
pub struct Exhaustive {
    /// Whether only the typical outcome of each random choice is tried.
    pub textbook: bool,
    /// Selects the choice points to enumerate; `None` selects all.
    choice_point_filter: Option<fn(ChoicePoint) -> bool>,
    prefix: Vec<u32>,
    /// The options to take first, by the role that they concern. Used when roles may make their random
    /// choices in another order than in the previous run.
    prefix_by_role: BTreeMap<Option<GroupId>, VecDeque<u32>>,
    /// The role that the next random choice concerns.
    next_role: Option<GroupId>,
    taken_options: Vec<TakenOption>,
    choice_count: usize,
    deviations: Vec<(usize, Decision)>,
}

/// A random choice that had several options, with the one that was taken.
#[derive(Debug, Clone, Copy)]
pub(super) struct TakenOption {
    /// The role that the random choice concerns; `None` for the whole cluster.
    pub(super) role: Option<GroupId>,
    index: u32,
    option_count: u32,
}

/// Advances a list of choices to the prefix of the next combination. After the last one, it empties the list
/// and returns `false`.
pub(super) fn advance_combination(decisions: &mut Vec<TakenOption>) -> bool {
    while let Some(last) = decisions.pop() {
        if last.index + 1 < last.option_count {
            decisions.push(TakenOption { index: last.index + 1, ..last });
            return true;
        }
    }
    false
}

impl Exhaustive {
    /// Creates an enumerator that first takes these options, one for each choice that has several.
    pub fn given(typical_only: bool, options: &[u32]) -> Self {
        Exhaustive { textbook: typical_only, prefix: options.to_vec(), ..Exhaustive::default() }
    }

    /// Creates an enumerator that varies only some choice points, and takes the typical outcome at all
    /// others.
    pub(super) fn for_choice_points(sites: fn(ChoicePoint) -> bool) -> Self {
        Exhaustive { choice_point_filter: Some(sites), ..Exhaustive::default() }
    }

    /// Creates the enumerator for another run, in which each role first takes its options from `decisions`.
    pub(super) fn restart_with(&self, decisions: impl IntoIterator<Item = TakenOption>) -> Self {
        let mut again = Exhaustive {
            textbook: self.textbook,
            choice_point_filter: self.choice_point_filter,
            ..Exhaustive::default()
        };
        for decision in decisions {
            again.prefix_by_role.entry(decision.role).or_default().push_back(decision.index);
        }
        again
    }

    /// Returns the random choices so far that had several options.
    pub(super) fn taken_options(&self) -> &[TakenOption] {
        &self.taken_options
    }

    /// Replaces the options that the enumerator takes first. They must begin with those already taken.
    pub fn extend_prefix(&mut self, options: &[u32]) {
        self.prefix.clear();
        self.prefix.extend_from_slice(options);
    }

    /// Former name of [`Self::extend_prefix`].
    #[deprecated(note = "renamed: `extend_prefix`")]
    #[doc(hidden)]
    pub fn go_on_with(&mut self, options: &[u32]) {
        self.extend_prefix(options)
    }

    /// Returns the option taken at each random choice that had several.
    pub fn options(&self) -> Vec<u32> {
        self.taken_options.iter().map(|taken| taken.index).collect()
    }

    /// Returns the number of random choices so far that had several options.
    pub fn branching_count(&self) -> usize {
        self.taken_options.len()
    }

    /// Former name of [`Self::branching_count`].
    #[deprecated(note = "renamed: `branching_count`")]
    #[doc(hidden)]
    pub fn several(&self) -> usize {
        self.branching_count()
    }

    /// Returns the number of options that were fixed in advance for this run.
    pub fn given_count(&self) -> usize {
        self.prefix.len()
    }

    /// Returns the number of random choices made so far, including those with only one option.
    pub fn calls(&self) -> usize {
        self.choice_count
    }

    /// Returns the random outcomes that were not typical, each with its position among all choices.
    pub fn deviations(&self) -> &[(usize, Decision)] {
        &self.deviations
    }

    /// Returns the enumerator for the next combination of random outcomes; `None` after the last.
    pub fn next(&self) -> Option<Exhaustive> {
        let mut decisions = self.taken_options.clone();
        advance_combination(&mut decisions).then(|| Exhaustive {
            prefix: decisions.iter().map(|taken| taken.index).collect(),
            ..self.restart_with([])
        })
    }

    fn take_option(&mut self, site: ChoicePoint, options: usize) -> usize {
        self.choice_count += 1;
        let role = self.next_role.take();
        if self.textbook
            || options <= 1
            || self.choice_point_filter.is_some_and(|is_enumerated| !is_enumerated(site))
        {
            return 0;
        }
        let options = u32::try_from(options).expect("there are fewer nodes than that");
        let given = self.prefix.get(self.taken_options.len()).copied();
        let given = given.or_else(|| self.prefix_by_role.get_mut(&role)?.pop_front());
        let option = given.map_or(0, |given| given.min(options - 1));
        self.taken_options.push(TakenOption { role, index: option, option_count: options });
        option as usize
    }

    fn record_deviation(&mut self, is_typical: bool, decision: Decision) {
        if !is_typical {
            self.deviations.push((self.choice_count - 1, decision));
        }
    }
}

impl Choices for Exhaustive {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        let possible: Vec<usize> = (0..weights.len()).filter(|option| weights[*option] > 0).collect();
        let taken = self.take_option(site, possible.len());
        let option = possible[taken];
        self.record_deviation(option == 0, Decision::Picked(site, option));
        option
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        let durations = durations(site, nominal, &range);
        let taken = self.take_option(site, durations.len());
        let lasted = durations[taken];
        self.record_deviation(lasted == nominal, Decision::Lasted(site, lasted));
        lasted
    }

    fn next_concerns(&mut self, role: GroupId) {
        self.next_role = Some(role);
    }
}

/// Returns the durations to enumerate: the typical one first, then both ends of the range that the estate
/// states.
pub fn durations(site: ChoicePoint, nominal: Millis, range: &RangeInclusive<Millis>) -> Vec<Millis> {
    let mut durations = vec![nominal];
    match site {
        // An estate does not state the phase of heartbeats; the nominal one gives the longest detection time.
        ChoicePoint::HeartbeatPhase => {}
        _ => {
            durations.extend([*range.start(), *range.end()]);
            durations.dedup();
        }
    }
    durations
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Makes three choices, of which the second exists only after one outcome of the first.
    fn make_choices(choices: &mut Exhaustive) -> Vec<u64> {
        let first = choices.pick(ChoicePoint::Placement, &[1, 1]) as u64;
        let mut seen = vec![first];
        if first == 1 {
            seen.push(choices.pick(ChoicePoint::Placement, &[1, 0, 1]) as u64);
        }
        let spread = Millis(10)..=Millis(30);
        seen.push(choices.duration(ChoicePoint::OnlineTime, Millis(20), spread).0);
        seen
    }

    #[test]
    fn every_combination_is_taken_once_and_the_typical_one_first() {
        let mut all = Vec::new();
        let mut choices = Some(Exhaustive::default());
        while let Some(mut now) = choices {
            all.push(make_choices(&mut now));
            choices = now.next();
        }
        let expected = [[0].as_slice(), &[1, 0], &[1, 2]];
        let expected: Vec<Vec<u64>> =
            expected.iter().flat_map(|head| [20, 10, 30].map(|time| [*head, &[time]].concat())).collect();
        assert_eq!(all, expected);
    }

    #[test]
    fn deviations_say_which_decision_they_were() {
        let mut choices = Exhaustive::given(false, &[1, 0, 2]);
        make_choices(&mut choices);
        let picked = Decision::Picked(ChoicePoint::Placement, 1);
        assert_eq!(
            choices.deviations(),
            [(0, picked), (2, Decision::Lasted(ChoicePoint::OnlineTime, Millis(30)))]
        );
        assert_eq!(choices.calls(), 3);
    }

    #[test]
    fn heartbeat_phases_and_typical_only_runs_are_not_enumerated() {
        let range = Millis(4001)..=Millis(5000);
        let mut choices = Exhaustive::default();
        assert_eq!(choices.duration(ChoicePoint::HeartbeatPhase, Millis(5000), range), Millis(5000));
        assert!(choices.next().is_none());
        let mut typical_only = Exhaustive::given(true, &[]);
        assert_eq!(make_choices(&mut typical_only), [0, 20]);
        assert!(typical_only.next().is_none());
    }
}
