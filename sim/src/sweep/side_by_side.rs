//! Tries every random outcome of every role, without multiplying the outcomes of roles that are not
//! [coupled](super::coupling).
//!
//! The choices of the cluster as a whole, such as which node loses its vote, are enumerated one combination
//! after the other; each is a *round*. Within a round, every set of coupled roles enumerates its own choices,
//! and all sets advance in each run. Ten independent roles with three possible nodes take 3 runs instead of
//! 3^10.

use std::collections::{BTreeMap, BTreeSet};

use super::coupling::RoleCoupling;
use super::exhaustive::{Exhaustive, MadeChoice, advance_combination};
use crate::model::decision::ChoicePoint;
use crate::model::ids::GroupId;

/// Error: the limit on runs was reached before every random outcome was tried.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunLimitReached {
    /// The roles that affect each other and had too many combinations of outcomes; empty if that was not the
    /// cause.
    pub(crate) coupled_roles: Vec<GroupId>,
}

/// Calls `run` repeatedly with different random choices, until each set of roles that affect each other has
/// had each of its outcomes, with each outcome of the cluster-wide choices. The first run takes the default
/// choices. Only the kinds of random choice that `sites` selects are varied.
///
/// Every result that a role can have in any combination occurs in one of these runs. Its times may be those
/// of a shorter wait for other roles; [`explore`](super::explore()) accounts for that too.
pub fn for_each_outcome(
    coupling: &RoleCoupling,
    sites: fn(ChoicePoint) -> bool,
    max_runs: usize,
    mut run: impl FnMut(&mut Exhaustive),
) -> Result<(), RunLimitReached> {
    let mut sets = IndependentRolesEnumerator::new(coupling);
    let mut choices = Exhaustive::for_choice_points(sites);
    for runs in 1.. {
        run(&mut choices);
        match sets.next_role_choices(&choices).or_else(|| sets.next_cluster_wide_choices(&choices)) {
            None => break,
            Some(_) if runs >= max_runs => {
                return Err(RunLimitReached { coupled_roles: sets.coupled_roles(&choices) });
            }
            Some(next) => choices = next,
        }
    }
    Ok(())
}

/// Enumerates random outcomes with few runs, by varying the choices of independent roles in the same run
/// instead of in every combination. A set of roles that affect each other is identified by its first role.
pub(super) struct IndependentRolesEnumerator<'a> {
    role_coupling: &'a RoleCoupling,
    /// The sets of roles whose random choices count as the whole cluster's, because other sets depend on
    /// them.
    cluster_wide_role_sets: BTreeSet<GroupId>,
    /// The sets of roles whose random outcomes have all been tried under the current cluster-wide random
    /// choices.
    fully_enumerated_role_sets: BTreeSet<GroupId>,
}

impl<'a> IndependentRolesEnumerator<'a> {
    pub(super) fn new(coupling: &'a RoleCoupling) -> Self {
        IndependentRolesEnumerator {
            role_coupling: coupling,
            cluster_wide_role_sets: BTreeSet::new(),
            fully_enumerated_role_sets: BTreeSet::new(),
        }
    }

    /// Stops treating a role as independent: its random choices are then tried in combination with those of
    /// every other role. The enumeration must restart afterwards.
    pub(super) fn mark_role_cluster_wide(&mut self, role: GroupId) {
        self.cluster_wide_role_sets.extend(self.role_coupling.coupled_set_representative(role));
        self.fully_enumerated_role_sets.clear();
    }

    /// Returns the first of the roles that can affect this role's outcome, itself included, which identifies
    /// their set; `None` if the random choices of that set count as the whole cluster's.
    pub(super) fn coupled_set_representative(&self, role: GroupId) -> Option<GroupId> {
        self.role_coupling
            .coupled_set_representative(role)
            .filter(|set| !self.cluster_wide_role_sets.contains(set))
    }

    /// Returns whether more than one independent set of roles has made a random choice in a run.
    pub(super) fn involves_several_role_sets(&self, run: &Exhaustive) -> bool {
        let mut sets =
            run.taken_options().iter().filter_map(|taken| self.coupled_set_representative(taken.role?));
        sets.next().is_some_and(|first| sets.any(|set| set != first))
    }

    /// Returns the random choices for the next run, keeping the cluster-wide choices and varying only those
    /// of roles; `None` once every set of roles has had all its outcomes.
    pub(super) fn next_role_choices(&mut self, run: &Exhaustive) -> Option<Exhaustive> {
        let mut by_set = self.choices_by_role_set(run);
        let of_the_cluster = by_set.remove(&None).unwrap_or_default();
        let mut next = Vec::new();
        for (set, mut decisions) in by_set.into_iter().filter_map(|(set, decisions)| Some((set?, decisions)))
        {
            if !self.fully_enumerated_role_sets.contains(&set) && advance_combination(&mut decisions) {
                next.append(&mut decisions);
            } else {
                self.fully_enumerated_role_sets.insert(set);
            }
        }
        (!next.is_empty()).then(|| run.restart_with_options(of_the_cluster.into_iter().chain(next)))
    }

    /// Returns the random choices for the first run with the next combination of cluster-wide choices; `None`
    /// after the last.
    pub(super) fn next_cluster_wide_choices(&mut self, run: &Exhaustive) -> Option<Exhaustive> {
        self.fully_enumerated_role_sets.clear();
        let mut of_the_cluster = self.choices_by_role_set(run).remove(&None)?;
        advance_combination(&mut of_the_cluster).then(|| run.restart_with_options(of_the_cluster))
    }

    /// Returns the roles that made a random choice in a run and affect another role that made one, so that
    /// every combination of their outcomes must be tried.
    pub(super) fn coupled_roles(&self, run: &Exhaustive) -> Vec<GroupId> {
        let mut coupled = BTreeSet::new();
        for (set, decisions) in self.choices_by_role_set(run) {
            let roles: BTreeSet<GroupId> = decisions.iter().filter_map(|taken| taken.role).collect();
            if roles.len() > 1 && set.is_none_or(|set| !self.fully_enumerated_role_sets.contains(&set)) {
                coupled.extend(roles);
            }
        }
        coupled.into_iter().collect()
    }

    fn choices_by_role_set(&self, run: &Exhaustive) -> BTreeMap<Option<GroupId>, Vec<MadeChoice>> {
        let mut by_set: BTreeMap<_, Vec<MadeChoice>> = BTreeMap::new();
        for taken in run.taken_options() {
            by_set
                .entry(taken.role.and_then(|role| self.coupled_set_representative(role)))
                .or_default()
                .push(*taken);
        }
        by_set
    }
}
