//! Tries every random outcome of every role, without multiplying the outcomes of roles that are not
//! [coupled](super::coupling).
//!
//! The choices of the cluster as a whole, such as which node loses its vote, are enumerated one combination
//! after the other; each is a *round*. Within a round, every set of coupled roles enumerates its own choices,
//! and all sets advance in each run. Ten independent roles with three possible nodes take 3 runs instead of
//! 3^10.

use std::collections::{BTreeMap, BTreeSet};

use super::coupling::Coupling;
use super::exhaustive::{Exhaustive, TakenOption, advance};
use crate::model::decision::ChoicePoint;
use crate::model::ids::GroupId;

/// Error: the limit of runs was reached before every outcome was tried.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unfinished {
    /// The coupled roles whose combinations were too many; empty if that was not the cause.
    pub coupled: Vec<GroupId>,
}

/// Calls `run` until each set of coupled roles has had each of its outcomes, with each outcome of the
/// cluster's own choices. The first run is the typical one. Only the choice points that `sites` selects are
/// varied.
///
/// Every result that a role can have in any combination occurs in one of these runs. Its times may be those
/// of a shorter wait for other roles; [`explore`](super::explore()) accounts for that too.
pub fn each_outcome(
    coupling: &Coupling,
    sites: fn(ChoicePoint) -> bool,
    most_runs: usize,
    mut run: impl FnMut(&mut Exhaustive),
) -> Result<(), Unfinished> {
    let mut sets = SideBySide::new(coupling);
    let mut choices = Exhaustive::at_sites(sites);
    for runs in 1.. {
        run(&mut choices);
        match sets.next_in_round(&choices).or_else(|| sets.next_round(&choices)) {
            None => break,
            Some(_) if runs >= most_runs => return Err(Unfinished { coupled: sets.coupled_roles(&choices) }),
            Some(next) => choices = next,
        }
    }
    Ok(())
}

/// The state of a side-by-side enumeration. A set of coupled roles is identified by its first role.
pub(super) struct SideBySide<'a> {
    coupling: &'a Coupling,
    /// The sets whose choices count as the cluster's, because other sets depend on them.
    shared: BTreeSet<GroupId>,
    /// The sets that have had each outcome in this round.
    finished: BTreeSet<GroupId>,
}

impl<'a> SideBySide<'a> {
    pub(super) fn new(coupling: &'a Coupling) -> Self {
        SideBySide { coupling, shared: BTreeSet::new(), finished: BTreeSet::new() }
    }

    /// Makes every role depend on this one. The enumeration must then restart.
    pub(super) fn share(&mut self, role: GroupId) {
        self.shared.extend(self.coupling.set_of(role));
        self.finished.clear();
    }

    /// The set of a role; `None` if its choices count as the cluster's.
    pub(super) fn set_of(&self, role: GroupId) -> Option<GroupId> {
        self.coupling.set_of(role).filter(|set| !self.shared.contains(set))
    }

    /// Whether more than one set has made a random choice in a run.
    pub(super) fn has_several_sets(&self, run: &Exhaustive) -> bool {
        let mut sets = run.taken().iter().filter_map(|taken| self.set_of(taken.role?));
        sets.next().is_some_and(|first| sets.any(|set| set != first))
    }

    /// The choices of the run after this one; `None` at the end of the round.
    pub(super) fn next_in_round(&mut self, run: &Exhaustive) -> Option<Exhaustive> {
        let mut by_set = self.by_set(run);
        let of_the_cluster = by_set.remove(&None).unwrap_or_default();
        let mut next = Vec::new();
        for (set, mut decisions) in by_set.into_iter().filter_map(|(set, decisions)| Some((set?, decisions)))
        {
            if !self.finished.contains(&set) && advance(&mut decisions) {
                next.append(&mut decisions);
            } else {
                self.finished.insert(set);
            }
        }
        (!next.is_empty()).then(|| run.again_with(of_the_cluster.into_iter().chain(next)))
    }

    /// The choices of the first run of the next round; `None` after the last round.
    pub(super) fn next_round(&mut self, run: &Exhaustive) -> Option<Exhaustive> {
        self.finished.clear();
        let mut of_the_cluster = self.by_set(run).remove(&None)?;
        advance(&mut of_the_cluster).then(|| run.again_with(of_the_cluster))
    }

    /// The roles that made a random choice in a run, and whose outcomes multiply with those of another role.
    pub(super) fn coupled_roles(&self, run: &Exhaustive) -> Vec<GroupId> {
        let mut coupled = BTreeSet::new();
        for (set, decisions) in self.by_set(run) {
            let roles: BTreeSet<GroupId> = decisions.iter().filter_map(|taken| taken.role).collect();
            if roles.len() > 1 && set.is_none_or(|set| !self.finished.contains(&set)) {
                coupled.extend(roles);
            }
        }
        coupled.into_iter().collect()
    }

    fn by_set(&self, run: &Exhaustive) -> BTreeMap<Option<GroupId>, Vec<TakenOption>> {
        let mut by_set: BTreeMap<_, Vec<TakenOption>> = BTreeMap::new();
        for taken in run.taken() {
            by_set.entry(taken.role.and_then(|role| self.set_of(role))).or_default().push(*taken);
        }
        by_set
    }
}
