//! What an estate leaves open, but a script that runs against the simulation has to cope with.

use std::sync::Arc;

use super::Simulation;
use crate::model::assumptions::Assumption;
use crate::model::estate::Estate;
use crate::model::ids::{ReplicaId, ServiceId};
use crate::model::time::Millis;

/// Conditions of a simulation that are no part of its estate, and outlast changes of it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Surroundings {
    /// The time in which replicas catch up. With it, [`Simulation::settle`] does not wait for them, as no
    /// cmdlet does.
    pub catch_up: Option<CatchUp>,
    /// The services that end as soon as they start, each by the names of its node and of itself.
    pub failing_services: Vec<(String, String)>,
}

/// The time that replicas need to catch up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CatchUp {
    /// The time for the replicas of which the estate says nothing.
    Default(Millis),
    /// The time for every replica.
    Always(Millis),
}

impl Surroundings {
    /// Returns the time that a replica needs, if it is not that of the estate.
    fn catch_up_time(&self, estate: &Estate, replica: ReplicaId) -> Option<Millis> {
        let is_stated = estate.replicas[replica].catch_up_time.is_some()
            || estate.assumptions.time(Assumption::CatchUpTime) > Millis::ZERO;
        match self.catch_up? {
            CatchUp::Default(time) => (!is_stated).then_some(time),
            CatchUp::Always(time) => Some(time),
        }
    }
}

/// The surroundings of a simulation, and what they mean in its current estate.
#[derive(Debug, Clone, Default)]
pub(super) struct Applied {
    current: Surroundings,
    /// The catch-up times of the estate that were replaced.
    replaced: Vec<(ReplicaId, Option<Millis>)>,
    /// The failing services that do not run.
    stopped: Vec<ServiceId>,
}

impl Simulation {
    /// Changes the surroundings. Running services and replicas that are catching up are not affected.
    pub fn set_surroundings(&mut self, surroundings: Surroundings) {
        if self.surroundings.current != surroundings {
            let estate = &mut Arc::make_mut(&mut self.scenario).estate;
            for (replica, stated) in &self.surroundings.replaced {
                estate.replicas[*replica].catch_up_time = *stated;
            }
            self.surroundings.current = surroundings;
            self.carry_surroundings_over();
        }
    }

    /// Applies the surroundings to an estate that is as it was stated.
    pub(super) fn carry_surroundings_over(&mut self) {
        self.awake_groups = None;
        let (estate, applied) = (&mut Arc::make_mut(&mut self.scenario).estate, &mut self.surroundings);
        let times =
            estate.replicas.ids().filter_map(|id| Some((id, applied.current.catch_up_time(estate, id)?)));
        let times: Vec<_> = times.collect();
        let replace = |(id, time): (ReplicaId, Millis)| (id, estate.replicas[id].catch_up_time.replace(time));
        applied.replaced = times.into_iter().map(replace).collect();
        self.note_stopped_services();
    }

    pub(super) fn catches_up_in_background(&self) -> bool {
        self.surroundings.current.catch_up.is_some()
    }

    /// Ends the failing services that have just started.
    pub(super) fn end_failing_services(&mut self) {
        for service in std::mem::take(&mut self.surroundings.stopped) {
            if self.world.services[service].is_some() {
                self.stop_service(service);
            }
        }
        self.note_stopped_services();
    }

    fn note_stopped_services(&mut self) {
        let estate = self.estate();
        let find = |(node, name): &(String, String)| -> Option<ServiceId> {
            estate.services.find(|one| one.name == *name && estate.cluster.nodes[one.node].name == *node)
        };
        let failing = self.surroundings.current.failing_services.iter().filter_map(find);
        self.surroundings.stopped = failing.filter(|id| self.world.services[*id].is_none()).collect();
    }
}
