//! Expectations about availability groups: the states of replicas, and data loss.

use super::Judgement;
use crate::decisions::availability::AvailabilityGroupView;
use crate::history::failovers::Failover;
use crate::model::availability_group::{DataLoss, ReplicaRole, SynchronizationState};
use crate::model::estate::Estate;
use crate::model::expectation::{DataLossExpectation, ReplicaExpectation};
use crate::world::World;

/// Tracks the state of a replica up to the time of an expectation.
pub(super) struct ReplicaStateChecker<'a> {
    expectation: &'a ReplicaExpectation,
    role: Option<ReplicaRole>,
    synchronization_state: SynchronizationState,
}

impl<'a> ReplicaStateChecker<'a> {
    pub(super) fn new(expected: &'a ReplicaExpectation) -> Self {
        ReplicaStateChecker {
            expectation: expected,
            role: None,
            synchronization_state: SynchronizationState::NotSynchronizing,
        }
    }

    pub(super) fn observe(&mut self, estate: &Estate, world: &World) {
        let replica = self.expectation.replica;
        let group = estate.availability_group(estate.replicas[replica].availability_group);
        if let Some(group) = group.filter(|_| self.expectation.at.is_none_or(|at| world.now <= at)) {
            let view = AvailabilityGroupView { estate, world, group };
            (self.role, self.synchronization_state) =
                (view.replica_role(replica), view.synchronization_state(replica));
        }
    }

    pub(super) fn judgement(&self) -> Judgement {
        let ReplicaExpectation { role, synchronization_state, at, text, .. } = self.expectation;
        Judgement {
            text: text.clone(),
            held: role.is_none_or(|role| self.role == Some(role))
                && synchronization_state.is_none_or(|state| state == self.synchronization_state),
            at: *at,
            detail: format!(
                "{}, {}",
                self.role.map_or("not running", ReplicaRole::name),
                self.synchronization_state.name()
            ),
        }
    }
}

/// Checks the expected data loss against the worst of the completed and the still needed failovers.
pub(super) fn judge_data_loss(expected: &DataLossExpectation, failovers: &[Failover]) -> Judgement {
    let worst = failovers.iter().max_by_key(|failover| failover.data_loss);
    let loss = worst.map_or(DataLoss::None, |failover| failover.data_loss);
    let estimate = match loss {
        DataLoss::Possible { estimate } => estimate,
        DataLoss::None | DataLoss::Unknown => None,
    };
    let about = estimate.map_or_default(|time| format!(", about {}", time.human_readable()));
    Judgement {
        text: expected.text.clone(),
        held: loss.name() == expected.loss_category
            && expected.estimated_loss.is_none_or(|time| estimate == Some(time)),
        at: worst.and_then(|failover| failover.at),
        detail: format!("{}{about}", loss.name()),
    }
}
