//! Continues a finished run with further actions, as `--then` does, without repeating the run.

use std::collections::BTreeSet;

use crate::chain::{self, BatchStartTime, SETTLE_TIMEOUT, ScriptStepBatch, WhatIfSequence};
use crate::engine::step::step_into;
use crate::history::record::{RecordKind, StepOutput, TraceDetailLevel};
use crate::model::availability_group::FailoverKind;
use crate::model::estate::Estate;
use crate::model::ids::{EstateId, GroupId, Id, ReplicaId, ResourceId};
use crate::model::object::Object;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::SimTime;
use crate::model::verb::Action;
use crate::world::choices::Nominal;
use crate::world::event::Event;
use crate::world::{MoveCause, ResourceState, World};

/// The engine steps after which a cluster counts as never settling: a base, and more for each resource.
const MAX_STEPS: (usize, usize) = (5_000, 100);

/// A simulator of what follows a run, with typical random choices.
pub(in crate::verdict) struct Sequel {
    what_if: WhatIfSequence,
    /// The number of engine steps so far.
    pub(in crate::verdict) work: usize,
}

/// The cluster at rest after some actions.
pub(in crate::verdict) struct Settled {
    pub(in crate::verdict) world: World,
    pub(in crate::verdict) costs: Costs,
}

/// The harm on the way to a settled state.
#[derive(Debug, Clone, Default)]
pub(in crate::verdict) struct Costs {
    /// The new primaries that can lack committed data.
    pub(in crate::verdict) incomplete_primaries: Vec<ReplicaId>,
    /// The resources that were Online, and stopped.
    pub(in crate::verdict) stopped: BTreeSet<ResourceId>,
    /// The roles that the cluster moved because they failed.
    pub(in crate::verdict) failed_over: BTreeSet<GroupId>,
}

impl Sequel {
    pub(in crate::verdict) fn new(scenario: &Scenario) -> Sequel {
        let mut what_if = WhatIfSequence::idle(scenario.estate.clone());
        what_if.scenario.later.clone_from(&scenario.later);
        Sequel { what_if, work: 0 }
    }

    /// Adds an edited copy of a version of the estate, for a `set` to switch to.
    pub(in crate::verdict) fn add_version(
        &mut self,
        of: EstateId,
        edit: impl FnOnce(&mut Estate),
    ) -> EstateId {
        let scenario = &mut self.what_if.scenario;
        let mut estate = scenario.estate_version(of).clone();
        edit(&mut estate);
        scenario.later.push(estate);
        EstateId::from_index(scenario.later.len())
    }

    pub(in crate::verdict) fn estate_version(&self, id: EstateId) -> &Estate {
        self.what_if.scenario.estate_version(id)
    }

    /// Performs actions at one moment, and waits until the cluster has settled. Fails with the objects of the
    /// commands that were refused, or with none if the cluster does not settle.
    pub(in crate::verdict) fn perform(
        &mut self,
        from: &World,
        actions: &[Action],
    ) -> Result<Settled, Vec<Object>> {
        let scenario = &mut self.what_if.scenario;
        scenario.script =
            actions.iter().cloned().map(|action| ScriptStep { at: SimTime::START, action }).collect();
        scenario.horizon = from.now + SETTLE_TIMEOUT;
        let mut world = from.clone();
        world.queue.cancel_all(|event| matches!(event, Event::ScriptStepDue(_)));
        let lines = (0..=u16::MAX).take(actions.len()).collect();
        chain::schedule_batch(
            &self.what_if,
            &ScriptStepBatch { start: BatchStartTime::Settled, lines },
            &mut world,
        );

        let limit = self.work + MAX_STEPS.0 + MAX_STEPS.1 * world.resources.len();
        let mut output = StepOutput::with_detail(TraceDetailLevel::Facts);
        let mut refused = Vec::new();
        let mut costs = Costs::default();
        while !chain::is_settled(&world) {
            self.work += 1;
            if self.work > limit || !step_into(&self.what_if.scenario, &mut world, &mut Nominal, &mut output)
            {
                return Err(refused);
            }
            for record in output.records.drain(..) {
                match record.what {
                    RecordKind::Refused { object, .. } => refused.push(object),
                    RecordKind::DrainMoveFailed { group } | RecordKind::MoveNotCompleted { group, .. } => {
                        refused.push(Object::Group(group));
                    }
                    RecordKind::PrimaryChanged { to, kind, can_lose_data, state_is_unknown, .. }
                        if can_lose_data || state_is_unknown && kind == FailoverKind::Forced =>
                    {
                        costs.incomplete_primaries.push(to);
                    }
                    RecordKind::ResourceStateChanged { resource, from: ResourceState::Online, .. } => {
                        costs.stopped.insert(resource);
                    }
                    RecordKind::GroupMoved { group, cause: MoveCause::ResourceFailure, .. } => {
                        costs.failed_over.insert(group);
                    }
                    _ => {}
                }
            }
        }
        if refused.is_empty() { Ok(Settled { world, costs }) } else { Err(refused) }
    }
}
