//! Enumerates all outcomes of the random choices instead of drawing them.
//!
//! The simulation is repeated. Each time, the last choice that has an untried option takes it, like the
//! wheels of an odometer, until none is left.

use std::collections::{BTreeMap, VecDeque};
use std::ops::RangeInclusive;

use crate::model::ids::GroupId;
use crate::model::time::Millis;
use crate::world::choices::{ChoicePoint, Choices, Decision};

/// A [`Choices`] that enumerates the outcomes of random choices depth first: it takes a given list of
/// options, and then the default option of every further choice.
#[derive(Debug, Clone, Default)]
pub struct Exhaustive {
    /// Whether only the default outcome of each random choice is tried: its first option, or its nominal
    /// duration.
    pub(crate) textbook: bool,
    /// A filter for the kinds of random choice whose options are enumerated; `None` enumerates all.
    choice_point_filter: Option<fn(ChoicePoint) -> bool>,
    forced_options: Vec<u32>,
    /// The option indexes that the next random choices must take, queued per role. They are kept per role
    /// because roles may make their choices in another order than in the previous run.
    forced_options_by_role: BTreeMap<Option<GroupId>, VecDeque<u32>>,
    /// The role that the next random choice concerns.
    role_of_next_choice: Option<GroupId>,
    taken_options: Vec<MadeChoice>,
    choice_count: usize,
    non_default_decisions: Vec<(usize, Decision)>,
}

/// A random choice that had several options, with the one that was taken.
#[derive(Debug, Clone, Copy)]
pub(super) struct MadeChoice {
    /// The role that the random choice concerns; `None` for the whole cluster.
    pub(super) role: Option<GroupId>,
    option_index: u32,
    option_count: u32,
}

/// Advances a list of taken options like an odometer, to the options that the next run must take first. After
/// the last combination, it empties the list and returns `false`.
pub(super) fn advance_combination(decisions: &mut Vec<MadeChoice>) -> bool {
    while let Some(last) = decisions.pop() {
        if last.option_index + 1 < last.option_count {
            decisions.push(MadeChoice { option_index: last.option_index + 1, ..last });
            return true;
        }
    }
    false
}

impl Exhaustive {
    /// Creates an enumerator that first takes these options, one for each choice that has several.
    pub fn with_prefix(typical_only: bool, options: &[u32]) -> Self {
        Exhaustive { textbook: typical_only, forced_options: options.to_vec(), ..Exhaustive::default() }
    }

    /// Creates an enumerator that varies only some kinds of random choice, and takes the default outcome of
    /// all others.
    pub(super) fn for_choice_points(sites: fn(ChoicePoint) -> bool) -> Self {
        Exhaustive { choice_point_filter: Some(sites), ..Exhaustive::default() }
    }

    /// Creates the source of random choices for another run, in which each role first repeats its options
    /// from `decisions` and then takes the defaults.
    pub(super) fn restart_with_options(&self, decisions: impl IntoIterator<Item = MadeChoice>) -> Self {
        let mut again = Exhaustive {
            textbook: self.textbook,
            choice_point_filter: self.choice_point_filter,
            ..Exhaustive::default()
        };
        for decision in decisions {
            again.forced_options_by_role.entry(decision.role).or_default().push_back(decision.option_index);
        }
        again
    }

    /// Returns the random choices of the run so far, each with the option it took. Choices with only one
    /// option are left out.
    pub(super) fn taken_options(&self) -> &[MadeChoice] {
        &self.taken_options
    }

    /// Continues after the choices of `common`, none of which had several options.
    pub(super) fn skip(&mut self, common: &Exhaustive) {
        debug_assert!(common.taken_options.is_empty());
        (self.choice_count, self.role_of_next_choice) = (common.choice_count, common.role_of_next_choice);
        self.non_default_decisions.clone_from(&common.non_default_decisions);
    }

    /// Replaces the options that the enumerator takes first. They must begin with those already taken.
    pub(crate) fn extend_prefix(&mut self, options: &[u32]) {
        self.forced_options.clear();
        self.forced_options.extend_from_slice(options);
    }

    /// Returns the option taken at each random choice that had several.
    pub(crate) fn options(&self) -> Vec<u32> {
        self.taken_options.iter().map(|taken| taken.option_index).collect()
    }

    /// Returns how many random choices the run has made so far, not counting those with only one option.
    pub(crate) fn branching_count(&self) -> usize {
        self.taken_options.len()
    }

    /// Returns the number of random choices whose option was fixed before the run began.
    pub(crate) fn prefix_len(&self) -> usize {
        self.forced_options.len()
    }

    /// Returns the number of random choices made so far, including those with only one option.
    pub(crate) fn choice_count(&self) -> usize {
        self.choice_count
    }

    /// Returns each random choice of the run that did not take its first option or nominal duration, with its
    /// index in the sequence of the run's random choices.
    pub(crate) fn deviations(&self) -> &[(usize, Decision)] {
        &self.non_default_decisions
    }

    /// Returns the enumerator for the next combination of random outcomes; `None` after the last.
    pub(crate) fn next(&self) -> Option<Exhaustive> {
        let mut decisions = self.taken_options.clone();
        advance_combination(&mut decisions).then(|| Exhaustive {
            forced_options: decisions.iter().map(|taken| taken.option_index).collect(),
            ..self.restart_with_options([])
        })
    }

    fn take_option(&mut self, site: ChoicePoint, options: usize) -> usize {
        self.choice_count += 1;
        let role = self.role_of_next_choice.take();
        if self.textbook
            || options <= 1
            || self.choice_point_filter.is_some_and(|is_enumerated| !is_enumerated(site))
        {
            return 0;
        }
        let options = u32::try_from(options).expect("there are fewer nodes than that");
        let given = self.forced_options.get(self.taken_options.len()).copied();
        let given = given.or_else(|| self.forced_options_by_role.get_mut(&role)?.pop_front());
        let option = given.map_or(0, |given| given.min(options - 1));
        self.taken_options.push(MadeChoice { role, option_index: option, option_count: options });
        option as usize
    }

    fn record_non_default_choice(&mut self, is_typical: bool, decision: Decision) {
        if !is_typical {
            self.non_default_decisions.push((self.choice_count - 1, decision));
        }
    }
}

impl Choices for Exhaustive {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        let mut possible = (0..weights.len()).filter(|option| weights[*option] > 0);
        let taken = self.take_option(site, possible.clone().count());
        let option = possible.nth(taken).expect("one of the possible options is taken");
        self.record_non_default_choice(option == 0, Decision::Picked(site, option));
        option
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        let durations = durations(site, nominal, &range);
        let taken = self.take_option(site, durations.len());
        let lasted = durations[taken];
        self.record_non_default_choice(lasted == nominal, Decision::Lasted(site, lasted));
        lasted
    }

    fn limit_next_choice_to_role(&mut self, role: GroupId) {
        self.role_of_next_choice = Some(role);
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
mod thorough_tests {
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
        let mut choices = Exhaustive::with_prefix(false, &[1, 0, 2]);
        make_choices(&mut choices);
        let picked = Decision::Picked(ChoicePoint::Placement, 1);
        assert_eq!(
            choices.deviations(),
            [(0, picked), (2, Decision::Lasted(ChoicePoint::OnlineTime, Millis(30)))]
        );
        assert_eq!(choices.choice_count(), 3);
    }

    #[test]
    fn heartbeat_phases_and_typical_only_runs_are_not_enumerated() {
        let range = Millis(4001)..=Millis(5000);
        let mut choices = Exhaustive::default();
        assert_eq!(choices.duration(ChoicePoint::HeartbeatPhase, Millis(5000), range), Millis(5000));
        assert!(choices.next().is_none());
        let mut typical_only = Exhaustive::with_prefix(true, &[]);
        assert_eq!(make_choices(&mut typical_only), [0, 20]);
        assert!(typical_only.next().is_none());
    }
}
