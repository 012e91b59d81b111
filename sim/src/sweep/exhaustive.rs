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
    /// Whether only the typical outcomes are tried.
    pub textbook: bool,
    /// Selects the choice points to enumerate; `None` selects all.
    sites: Option<fn(ChoicePoint) -> bool>,
    given: Vec<u32>,
    /// Options by the role that they concern, for runs in which roles decide in another order than before.
    given_by_role: BTreeMap<Option<GroupId>, VecDeque<u32>>,
    /// The role that the next decision concerns.
    role: Option<GroupId>,
    taken: Vec<TakenOption>,
    calls: usize,
    deviations: Vec<(usize, Decision)>,
}

/// A choice that had several options, with the one that was taken.
#[derive(Debug, Clone, Copy)]
pub(super) struct TakenOption {
    /// The role that it concerns; `None` is the whole cluster.
    pub(super) role: Option<GroupId>,
    option: u32,
    options: u32,
}

/// Advances a list of choices to the prefix of the next combination. After the last one, it empties the list
/// and returns `false`.
pub(super) fn advance(decisions: &mut Vec<TakenOption>) -> bool {
    while let Some(last) = decisions.pop() {
        if last.option + 1 < last.options {
            decisions.push(TakenOption { option: last.option + 1, ..last });
            return true;
        }
    }
    false
}

impl Exhaustive {
    /// Creates an enumerator that first takes these options, one for each choice that has several.
    pub fn given(textbook: bool, options: &[u32]) -> Self {
        Exhaustive { textbook, given: options.to_vec(), ..Exhaustive::default() }
    }

    /// Enumerates only some choice points, and takes the typical outcome at all others.
    pub(super) fn at_sites(sites: fn(ChoicePoint) -> bool) -> Self {
        Exhaustive { sites: Some(sites), ..Exhaustive::default() }
    }

    /// The enumerator for another run, in which each role first takes its options from `decisions`.
    pub(super) fn again_with(&self, decisions: impl IntoIterator<Item = TakenOption>) -> Self {
        let mut again = Exhaustive { textbook: self.textbook, sites: self.sites, ..Exhaustive::default() };
        for decision in decisions {
            again.given_by_role.entry(decision.role).or_default().push_back(decision.option);
        }
        again
    }

    /// The choices so far that had several options.
    pub(super) fn taken(&self) -> &[TakenOption] {
        &self.taken
    }

    /// Extends the prefix of options, which must begin with those already taken.
    pub fn go_on_with(&mut self, options: &[u32]) {
        self.given.clear();
        self.given.extend_from_slice(options);
    }

    /// The option taken at each choice that had several.
    pub fn options(&self) -> Vec<u32> {
        self.taken.iter().map(|taken| taken.option).collect()
    }

    /// The number of choices so far that had several options.
    pub fn several(&self) -> usize {
        self.taken.len()
    }

    /// The length of the given prefix of options.
    pub fn given_count(&self) -> usize {
        self.given.len()
    }

    /// The number of choices made so far.
    pub fn calls(&self) -> usize {
        self.calls
    }

    /// The outcomes that were not typical, each with its position among all choices.
    pub fn deviations(&self) -> &[(usize, Decision)] {
        &self.deviations
    }

    /// The enumerator for the next combination; `None` after the last.
    pub fn next(&self) -> Option<Exhaustive> {
        let mut decisions = self.taken.clone();
        advance(&mut decisions).then(|| Exhaustive {
            given: decisions.iter().map(|taken| taken.option).collect(),
            ..self.again_with([])
        })
    }

    fn take(&mut self, site: ChoicePoint, options: usize) -> usize {
        self.calls += 1;
        let role = self.role.take();
        if self.textbook || options <= 1 || self.sites.is_some_and(|is_enumerated| !is_enumerated(site)) {
            return 0;
        }
        let options = u32::try_from(options).expect("there are fewer nodes than that");
        let given = self.given.get(self.taken.len()).copied();
        let given = given.or_else(|| self.given_by_role.get_mut(&role)?.pop_front());
        let option = given.map_or(0, |given| given.min(options - 1));
        self.taken.push(TakenOption { role, option, options });
        option as usize
    }

    fn note(&mut self, is_textbook: bool, decision: Decision) {
        if !is_textbook {
            self.deviations.push((self.calls - 1, decision));
        }
    }
}

impl Choices for Exhaustive {
    fn pick(&mut self, site: ChoicePoint, weights: &[u32]) -> usize {
        let possible: Vec<usize> = (0..weights.len()).filter(|option| weights[*option] > 0).collect();
        let taken = self.take(site, possible.len());
        let option = possible[taken];
        self.note(option == 0, Decision::Picked(site, option));
        option
    }

    fn duration(&mut self, site: ChoicePoint, nominal: Millis, range: RangeInclusive<Millis>) -> Millis {
        let durations = durations(site, nominal, &range);
        let taken = self.take(site, durations.len());
        let lasted = durations[taken];
        self.note(lasted == nominal, Decision::Lasted(site, lasted));
        lasted
    }

    fn next_concerns(&mut self, role: GroupId) {
        self.role = Some(role);
    }
}

/// The durations to enumerate: the typical one first, then both ends of the range that the estate states.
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
        let mut textbook = Exhaustive::given(true, &[]);
        assert_eq!(make_choices(&mut textbook), [0, 20]);
        assert!(textbook.next().is_none());
    }
}
