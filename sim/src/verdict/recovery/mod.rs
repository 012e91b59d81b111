//! Finds what a person can do to bring back the roles that a run leaves offline.
//!
//! The search is greedy. It repairs and starts whatever is down, tries the commands for each role from the
//! mildest to the harshest, and then drops every action without which the result is the same. Each step is
//! simulated, so a [`Way`] is its own proof.

mod candidates;
mod fixed_targets;
pub mod fixes;
mod reunion;
mod search;
mod stated;
mod way_back;

use std::collections::BTreeSet;

use self::search::Search;
use super::trial::Costs;
use crate::decisions::quiescence::{self, Quiescence};
use crate::impact::fix::Fix;
use crate::model::estate::Estate;
use crate::model::ids::{EstateId, GroupId, Id, ReplicaId, ResourceId};
use crate::model::scenario::Scenario;
use crate::model::verb::{Action, StartKind};
use crate::run::Run;
use crate::working::Condition;
use crate::world::{Machine, Split, World};

/// The ways to bring back the roles that a run leaves offline.
#[derive(Debug, Clone)]
pub struct Recovery {
    /// The alternatives, in the order in which a person should consider them. One that loses nothing is first.
    pub ways: Vec<Way>,
    /// The roles that none of the ways brings back.
    pub unrestored: Vec<GroupId>,
    /// Whether it ends an outage that the estate states, and so is meant to be followed now.
    #[doc(hidden)]
    pub is_for_stated_outage: bool,
}

/// A simulated sequence of steps that brings roles back.
#[derive(Debug, Clone)]
pub struct Way {
    /// The steps, and the state that they lead to.
    pub path: Path,
    /// The roles that are online at the end, and were not at the start. After two clusters, also those
    /// that their reunion takes offline.
    pub restores: Vec<GroupId>,
    /// Whether committed data can be lost.
    pub loses_data: bool,
    /// Those of the restored roles that are not known to work at the end.
    pub shortcomings: Vec<(GroupId, Condition)>,
    /// What follows a forced recovery, once the lost components can return.
    pub way_back: Option<WayBack>,
    /// The services that work at the start, and go offline on the way.
    pub interrupts: Vec<ResourceId>,
    /// The roles that are still offline at the end.
    pub left_offline: BTreeSet<GroupId>,
    /// The way in which two clusters become one, if there are two.
    pub reunion: Option<Reunion>,
}

/// The end of a split brain.
#[doc(hidden)]
#[derive(Debug, Clone, Copy)]
pub struct Reunion {
    pub sides: Split,
    /// Whether the forced side is stopped in time, so that the other need not give way.
    pub stops_forced_side: bool,
}

/// The return to the state before the failure.
#[derive(Debug, Clone)]
pub struct WayBack {
    /// The steps, which begin where the recovery ends.
    pub path: Path,
    /// The availability groups that could not be returned to their former primary.
    pub displaced: Vec<ResourceId>,
}

/// Steps that follow each other, each once the cluster has settled.
#[derive(Debug, Clone)]
pub struct Path {
    /// The steps in order.
    pub steps: Vec<Step>,
    /// The state after the last step.
    pub end: World,
}

/// One command, which can have several targets.
#[derive(Debug, Clone)]
pub struct Step {
    /// The actions, at least one. They differ only in their targets, and happen at the same moment.
    pub actions: Vec<Action>,
    /// The state in which the step begins.
    pub before: World,
    /// The fix of a failover target that the step makes, if it is one.
    pub fix: Option<Fix>,
    costs: Costs,
}

impl Recovery {
    /// Searches for the ways to bring back `roles`, which `run` leaves offline, and to make one cluster of two.
    /// Returns `None` if neither is needed, or if the cluster is still changing.
    pub fn find(scenario: &Scenario, run: &Run, roles: &[GroupId]) -> Option<Recovery> {
        Recovery::find_with(scenario, run, roles, &[])
    }

    /// Like [`Recovery::find`], but also brings back some resources that were down before the run.
    fn find_with(
        scenario: &Scenario,
        run: &Run,
        roles: &[GroupId],
        older: &[ResourceId],
    ) -> Option<Recovery> {
        let split = run.last.split();
        if roles.is_empty() && older.is_empty() && split.is_none() || !is_at_rest(run) {
            return None;
        }

        let mut search = Search::after(scenario, run, roles);
        search.add_stated_outage(older);
        let ways = match split {
            Some(sides) => search.find_reunions(sides),
            None => search.find_ways(),
        };

        let mut unrestored = roles.to_vec();
        let of_older = BTreeSet::from_iter(older.iter().map(|one| scenario.estate.resources[*one].group));
        unrestored.extend(of_older.into_iter().filter(|role| !roles.contains(role)));
        unrestored.retain(|role| ways.iter().all(|way| !way.restores.contains(role)));
        Some(Recovery { ways, unrestored, is_for_stated_outage: !older.is_empty() })
    }

    /// Returns whether a way brings a role back with all its data, even if no failed component returns.
    pub fn keeps_data_of(&self, role: GroupId) -> bool {
        self.ways
            .iter()
            .any(|way| way.restores.contains(&role) && !way.loses_data && !way.path.needs_repair())
    }
}

fn is_at_rest(run: &Run) -> bool {
    !run.given_up && quiescence::remaining_activity(&run.last) != Quiescence::UnderWay
}

/// Returns those of `roles` for which [`Recovery::keeps_data_of`] would hold, without working out the shortest ways.
pub(super) fn roles_that_keep_data(estate: &Estate, run: &Run, roles: &[GroupId]) -> BTreeSet<GroupId> {
    // The other versions of an estate belong to the script of the run, which is not at hand.
    if roles.is_empty() || !is_at_rest(run) || run.last.estate != EstateId::from_index(0) {
        return BTreeSet::new();
    }
    let scenario = Scenario::without_script(estate.clone());
    Search::after(&scenario, run, roles).restore_without_loss()
}

/// Returns whether commands, given one after the other in the state `from`, are all carried out and leave
/// nothing offline.
pub fn commands_succeed(scenario: &Scenario, from: &World, commands: &[Action]) -> bool {
    Search::new(scenario, from).carries_out(commands)
}

impl Path {
    fn at(end: World) -> Path {
        Path { steps: Vec::new(), end }
    }

    /// Returns the actions of all steps.
    pub fn actions(&self) -> impl Iterator<Item = &Action> {
        self.steps.iter().flat_map(|step| &step.actions)
    }

    /// Returns whether a step needs a failed component back, which may not be possible soon.
    pub fn needs_repair(&self) -> bool {
        self.steps.iter().any(|step| {
            step.actions.iter().any(|action| match action {
                Action::NodeStart { node, .. } => step.before.nodes[*node].machine == Machine::Off,
                _ => matches!(action, Action::NetworkHeal(_) | Action::WitnessReturn | Action::FaultEnds(_)),
            })
        })
    }

    /// Returns whether a step starts the cluster without a majority.
    pub fn forces_quorum(&self) -> bool {
        self.actions().any(|action| matches!(action, Action::NodeStart { how: StartKind::ForceQuorum, .. }))
    }

    /// Returns whether a step overrides a protection of the cluster or of SQL Server.
    pub fn uses_force(&self) -> bool {
        self.forces_quorum() || self.gives_up_secondaries() || self.forces_failover()
    }

    /// Returns whether a step is a failover that allows a loss of data.
    #[doc(hidden)]
    pub fn forces_failover(&self) -> bool {
        self.actions().any(|action| matches!(action, Action::Failover { allow_data_loss: true, .. }))
    }

    /// Returns whether a step lets a group commit without its secondaries.
    pub fn gives_up_secondaries(&self) -> bool {
        self.steps.iter().any(|step| step.fix.is_none() && matches!(step.actions[0], Action::Set(_)))
    }

    /// Returns the replicas that become primary although they can lack committed data.
    pub fn incomplete_primaries(&self) -> impl Iterator<Item = ReplicaId> {
        self.steps.iter().flat_map(|step| &step.costs.incomplete_primaries).copied()
    }

    fn loses_data(&self) -> bool {
        self.incomplete_primaries().next().is_some()
    }

    /// Returns the roles that a step starts where they fail, so that the cluster has to fail them over.
    fn provoked_failovers(&self) -> BTreeSet<GroupId> {
        let starts = self.steps.iter().filter(|step| {
            matches!(
                step.actions[0],
                Action::OnlineGroup(_) | Action::OnlineResource(_) | Action::Move { .. }
            )
        });
        starts.flat_map(|step| &step.costs.failed_over).copied().collect()
    }
}
