//! A finished run, as every other part of the verdict reads it.

use crate::chain::WhatIfSequenceOutcome;
use crate::decisions::quiescence::{self, Quiescence};
use crate::history::record::{Record, RecordKind};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeSet};
use crate::model::scenario::{Scenario, ScriptStep};
use crate::run::Outage;
use crate::world::World;

/// A finished simulation run, with the scenario that it simulated.
pub(super) struct CompletedRun<'a> {
    /// The scenario, with the actual time of each step in its script.
    pub(super) scenario: &'a Scenario,
    pub(super) simulation_result: &'a WhatIfSequenceOutcome,
}

impl CompletedRun<'_> {
    pub(super) fn estate(&self) -> &Estate {
        self.scenario.estate_version(self.final_world().estate)
    }

    pub(super) fn steps(&self) -> &[ScriptStep] {
        &self.scenario.script
    }

    pub(super) fn initial_world(&self) -> &World {
        &self.simulation_result.before
    }

    pub(super) fn final_world(&self) -> &World {
        &self.simulation_result.run.last
    }

    pub(super) fn trace(&self) -> &[Record] {
        &self.simulation_result.run.trace
    }

    pub(super) fn outages(&self) -> &[Outage] {
        &self.simulation_result.run.outages
    }

    /// Returns the nodes that are cluster members before the run, and not after it.
    pub(super) fn lost_nodes(&self) -> NodeSet {
        self.initial_world().working_members().difference(self.final_world().working_members())
    }

    pub(super) fn is_unfinished(&self) -> bool {
        self.simulation_result.run.given_up
            || quiescence::remaining_activity(self.final_world()) == Quiescence::UnderWay
    }
}

/// Returns whether a role leaves its owner node, or loses it.
pub(super) fn leaves_owner_node(run: &CompletedRun<'_>, role: GroupId) -> bool {
    let owner = run.initial_world().groups[role].owner;
    let moves =
        |record: &Record| matches!(record.what, RecordKind::GroupMoved { group, .. } if group == role);
    run.initial_world().is_alive(owner) && !run.final_world().is_alive(owner) || run.trace().iter().any(moves)
}
