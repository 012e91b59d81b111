//! Derives the failures of most steps of a series from those of a few.
//!
//! The loss of a node hits every group, so simulating it in each step costs the square of their number. But it
//! does to a group whose turn is over what it does in the last turn, and to one that still waits what it does in
//! the first. That rule is used only after it has predicted two simulated turns exactly.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::sweep::interchangeable::like_availability_groups;
use callboard_validator::change::LiveCluster;

use super::failures::{FailureResult, Recovery, StepFailures};
use crate::planner::series::{self, Turn};
use crate::planner::step::PlanStep;

/// Returns the failures of each step. `simulate` gives those of the step at a position.
pub(super) fn simulate_or_derive(
    steps: &[PlanStep],
    simulate: &dyn Fn(usize) -> StepFailures,
) -> Vec<StepFailures> {
    let mut known = BTreeMap::new();
    for turns in series::find(steps) {
        known.extend(derive_series(steps, &turns, simulate));
    }
    for turns in series::find_migrations(steps) {
        known.extend(derive_series(steps, &turns, simulate));
    }
    (0..steps.len()).map(|at| known.remove(&at).unwrap_or_else(|| simulate(at))).collect()
}

/// Returns the failures of steps of one series by their positions, as far as they were simulated or can be derived.
fn derive_series<W>(
    steps: &[PlanStep],
    turns: &[Turn<W>],
    simulate: &dyn Fn(usize) -> StepFailures,
) -> Vec<(usize, StepFailures)> {
    let mut known = Vec::new();
    if turns.len() <= 4 {
        return known;
    }

    let series = Series::new(steps[turns[0].steps.start].cluster_before(), turns);
    for class in classify(steps, turns) {
        for offset in 0..turns[0].work.len() {
            let position = |turn: usize| turns[turn].steps.start + offset;
            let found = series.derive(&class, &|turn| simulate(position(turn)));
            known.extend(found.into_iter().map(|(turn, failures)| (position(turn), failures)));
        }
    }
    known
}

/// Returns the numbers of the turns of a series, in one list for each class of like groups.
pub(super) fn classify<W>(steps: &[PlanStep], turns: &[Turn<W>]) -> Vec<Vec<usize>> {
    let cluster = steps[turns[0].steps.start].cluster_before();
    let like = like_availability_groups(cluster.estate(), cluster.simulation().world());
    let mut classes: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (number, turn) in turns.iter().enumerate() {
        classes.entry(cluster.role(&turn.role).ok().map(|role| like[role])).or_default().push(number);
    }
    classes.into_values().collect()
}

struct Series<'a> {
    /// For each turn, the names of the resources of its role.
    resources: Vec<Vec<&'a String>>,
    /// For each of those names, its turn and its position there.
    places: BTreeMap<&'a String, (usize, usize)>,
}

/// The simulated failures of a turn, after its number.
type Sample = (usize, StepFailures);

impl<'a> Series<'a> {
    fn new<W>(cluster: &'a LiveCluster, turns: &[Turn<W>]) -> Series<'a> {
        let estate = cluster.estate();
        let names = |turn: &Turn<W>| {
            let ids = cluster.role(&turn.role).into_iter().flat_map(|role| &estate.groups[role].resources);
            Vec::from_iter(ids.map(|id| &estate.resources[*id].name))
        };
        let resources = Vec::from_iter(turns.iter().map(names));
        let mut places = BTreeMap::new();
        for (turn, names) in resources.iter().enumerate() {
            places.extend(names.iter().enumerate().map(|(at, name)| (*name, (turn, at))));
        }
        Series { resources, places }
    }

    /// Returns the failures of the turns of like groups, as far as they were simulated or can be derived.
    fn derive(&self, class: &[usize], simulate: &dyn Fn(usize) -> StepFailures) -> Vec<Sample> {
        let [first, second, inner @ .., next_to_last, last] = class else { return Vec::new() };
        let samples = [first, second, next_to_last, last].map(|turn| (*turn, simulate(*turn)));
        let predict = |turn: usize| Some((turn, self.predict(turn, &samples[0], &samples[3].1)?));
        let holds = samples[1..].iter().all(|sample| predict(sample.0).as_ref() == Some(sample));
        let derived = Vec::from_iter(inner.iter().filter(|_| holds).filter_map(|turn| predict(*turn)));
        derived.into_iter().chain(samples).collect()
    }

    fn predict(&self, turn: usize, (model, first): &Sample, last: &StepFailures) -> Option<StepFailures> {
        let turns = [*model, turn];
        let names = |early: &BTreeSet<String>, late: &BTreeSet<String>| -> BTreeSet<String> {
            let [early, late] = [early, late].map(|set| set.iter().map(|name| (name, &())));
            self.merge(turns, early, late).into_keys().collect()
        };
        let results = first.results.iter().zip(&last.results).map(|(early, late)| {
            let offline_due_to_plan = names(&early.offline_due_to_plan, &late.offline_due_to_plan);
            FailureResult {
                failure: early.failure.clone(),
                outage_times: self.merge(turns, early.outage_times.iter(), late.outage_times.iter()),
                offline_regardless: names(&early.offline_regardless, &late.offline_regardless),
                // Any other recovery depends on which groups are offline, and so fails the comparison.
                recovery: (!offline_due_to_plan.is_empty()).then_some(Recovery::Failover),
                offline_due_to_plan,
            }
        });
        let undo_outage_times = match (&first.undo_outage_times, &last.undo_outage_times) {
            (Ok(early), Ok(late)) => Ok(self.merge(turns, early.iter(), late.iter())),
            (Err(why), Err(_)) => Err(why.clone()),
            (Ok(_), Err(_)) | (Err(_), Ok(_)) => return None,
        };
        Some(StepFailures { results: results.collect(), undo_outage_times, is_undo_useless: false })
    }

    /// Takes the groups before `turn` from `late`, and all else from `early`, whose own group stands for that of `turn`.
    fn merge<'b, T: Copy + 'b>(
        &self,
        [model, turn]: [usize; 2],
        early: impl Iterator<Item = (&'b String, &'b T)>,
        late: impl Iterator<Item = (&'b String, &'b T)>,
    ) -> BTreeMap<String, T> {
        let waiting = early.filter_map(|(name, value)| match self.places.get(name) {
            Some(&(own, at)) if own == model => Some((self.resources[turn][at].clone(), *value)),
            Some(&(own, _)) if own <= turn => None,
            _ => Some((name.clone(), *value)),
        });
        let done = late.filter(|(name, _)| self.places.get(name).is_some_and(|(own, _)| *own < turn));
        waiting.chain(done.map(|(name, value)| (name.clone(), *value))).collect()
    }
}
