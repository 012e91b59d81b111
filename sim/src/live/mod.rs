//! A simulation without a script: it takes one order after the other, and goes on when the estate changes under it.
//!
//! One more driver of [`crate::engine::step::step`]. A clone is cheap, so whatever may be tried can be tried on one.

mod availability;
mod carry;

use std::sync::Arc;

use crate::decisions::quiescence::{self, Quiescence};
use crate::engine::context::StepContext;
use crate::engine::membership::votes;
use crate::engine::operator::{script, settings};
use crate::engine::resources::{health, services};
use crate::engine::step::{conclude, step_into};
use crate::history::record::{RecordKind, Step, WindowsEvent};
use crate::history::telling::sentence;
use crate::model::dependency::DependencyExpression;
use crate::model::effect::Consequence;
use crate::model::estate::Estate;
use crate::model::ids::{NodeSet, ResourceId, ServiceId};
use crate::model::scenario::{Action, Scenario, Settable};
use crate::model::service::StartType;
use crate::model::time::{Millis, SimTime};
use crate::run::step_limit;
use crate::world::World;
use crate::world::choices::Nominal;
use crate::world::event::Event;
use crate::world::queue::LAST;
use crate::world::reason::Reason;

pub use availability::{Availability, Workload};

/// A cluster that has not come to rest after so long never will.
pub const PATIENCE: Millis = Millis::hours(1);

/// An entry in the event log of a node.
#[derive(Debug, Clone)]
pub struct LoggedEvent {
    /// When.
    pub at: SimTime,
    /// The name of the node.
    pub node: String,
    /// The event source.
    pub source: &'static str,
    /// The event id.
    pub id: u16,
    /// What happened, in our words.
    pub text: String,
}

/// An estate and its world, with typical values for every choice.
#[derive(Debug, Clone)]
pub struct Simulation {
    scenario: Arc<Scenario>,
    world: World,
    availability: Availability,
    log: Option<Vec<LoggedEvent>>,
    transitions: u64,
    quorum_losses: u32,
}

fn endless(estate: Estate) -> Arc<Scenario> {
    Arc::new(Scenario { horizon: LAST, ..Scenario::of_nothing(estate) })
}

impl Simulation {
    /// The cluster as the estate states it, with its votes counted.
    pub fn new(estate: Estate) -> Simulation {
        let scenario = endless(estate);
        let mut world = World::unscripted(&scenario);
        // A role that is found away from its preferred owner stays there: no node has just joined.
        world.queue.cancel_all(|event| event == Event::ScenarioStarted);
        let mut availability = Availability::default();
        availability.watch(&scenario.estate, &world);
        let mut simulation =
            Simulation { scenario, world, availability, log: None, transitions: 0, quorum_losses: 0 };
        simulation.intervene(&votes::on_scenario_started);
        simulation
    }

    /// The estate in force.
    pub fn estate(&self) -> &Estate {
        &self.scenario.estate
    }

    /// Its state.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// What clients could use, and when.
    pub fn availability(&self) -> &Availability {
        &self.availability
    }

    /// A number that grows whenever anything but the time changes.
    pub fn transitions(&self) -> u64 {
        self.transitions
    }

    /// How often the whole cluster has stopped.
    pub fn quorum_losses(&self) -> u32 {
        self.quorum_losses
    }

    /// What Windows has logged since the last call. Nothing is kept before the first.
    pub fn take_events(&mut self) -> Vec<LoggedEvent> {
        self.log.replace(Vec::new()).unwrap_or_default()
    }

    /// Begins an order or a fault. It must not be a `Set` or an `Interruption`, which belong to a script.
    pub fn order(&mut self, action: &Action) -> Result<(), Reason> {
        let told = self.intervene(&|cx| script::perform(cx, action));
        let refused = told
            .records
            .iter()
            .find(|record| matches!(record.what, RecordKind::Refused { verb, .. } if verb == action.verb()));
        refused
            .map(|record| record.reason)
            .filter(|reason| *reason != Reason::AlreadyInThatState)
            .map_or(Ok(()), Err)
    }

    /// `Start-Service`.
    pub fn start_service(&mut self, service: ServiceId) -> Result<(), Reason> {
        if self.world.services[service].is_none() {
            if self.estate().services[service].start_type == StartType::Disabled {
                return Err(Reason::ServiceDisabled);
            }
            self.intervene(&|cx| services::start_outside_cluster(cx, service, Reason::Script));
        }
        Ok(())
    }

    /// `Stop-Service`. To a resource that runs the service, this is a failure.
    pub fn stop_service(&mut self, service: ServiceId) {
        let resource = self.world.services[service].and_then(|running| running.by);
        self.intervene(&|cx| {
            services::end(cx, service, Reason::Script);
            if let Some(resource) = resource {
                health::break_resource(cx, resource);
            }
        });
    }

    /// Whether a resource may get these dependencies and possible owners at this moment.
    pub fn may_change(
        &self,
        resource: ResourceId,
        depends_on: &DependencyExpression,
        owners: NodeSet,
    ) -> Result<(), Reason> {
        settings::refusal_to_change(self.estate(), &self.world, resource, depends_on, owners)
            .map_or(Ok(()), Err)
    }

    /// Gives things other names, so that [`Simulation::reconfigure`] knows them again. `rename` must change nothing else.
    pub fn rename(&mut self, rename: impl FnOnce(&mut Estate)) {
        rename(&mut Arc::make_mut(&mut self.scenario).estate);
    }

    /// Goes on with another estate. What has the same name keeps its state, its past and what is due for it; what is new
    /// begins as stated. Registries, checkpoints and files are those of the new estate.
    pub fn reconfigure(&mut self, estate: Estate) {
        let votes_change = settings::voting(&self.estate().cluster) != settings::voting(&estate.cluster);
        let mut scenario = endless(estate);
        self.world = carry::over(self.estate(), &self.world, Arc::make_mut(&mut scenario));
        self.scenario = scenario;
        self.availability.watch(&self.scenario.estate, &self.world);
        self.intervene(&|cx| {
            if votes_change && !cx.world.view.is_empty() {
                votes::weigh(cx, cx.world.view, Reason::SettingChanged);
                votes::recount(cx, Reason::SettingChanged);
            }
            cx.world.resources.ids().for_each(|resource| health::recheck(cx, resource));
        });
    }

    /// Does what a change of one key does beside its new value, as the verb `set` does. Call it after [`Simulation::reconfigure`].
    pub fn apply_consequence(&mut self, of: Settable, consequence: Consequence) {
        self.intervene(&|cx| settings::apply_consequence(cx, of, consequence));
    }

    /// Lets time pass.
    pub fn wait(&mut self, time: Millis) {
        self.run(time, &|_| false);
    }

    /// Lets time pass until nothing is under way, at most so long.
    pub fn settle(&mut self, most: Millis) {
        self.run(most, &|world| quiescence::of(world) < Quiescence::UnderWay);
    }

    fn run(&mut self, most: Millis, is_done: &dyn Fn(&World) -> bool) {
        let end = SimTime(self.world.now.0.saturating_add(most.0)).min(LAST);
        let mut told = Step::default();
        for _ in 0..step_limit(self.world.resources.len()) {
            if is_done(&self.world) {
                return;
            }
            if self.world.queue.next_due().is_none_or(|due| due > end) {
                self.world.now = end;
                return;
            }
            let ran = !self.world.view.is_empty();
            step_into(&self.scenario, &mut self.world, &mut Nominal, &mut told);
            self.observe(&told, ran);
        }
    }

    fn intervene(&mut self, act: &dyn Fn(&mut StepContext<'_>)) -> Step {
        let (mut told, mut choices, ran) = (Step::default(), Nominal, !self.world.view.is_empty());
        let mut cx = StepContext::new(&self.scenario, &mut self.world, &mut choices, &mut told);
        act(&mut cx);
        conclude(&mut cx);
        self.observe(&told, ran);
        told
    }

    fn observe(&mut self, told: &Step, ran: bool) {
        let estate = &self.scenario.estate;
        self.transitions += 1;
        self.quorum_losses += u32::from(ran && self.world.view.is_empty());
        self.availability.observe(estate, &self.world);
        let Some(log) = &mut self.log else { return };
        for record in &told.records {
            log.extend(record.events.iter().map(|&WindowsEvent { source, id, node }| LoggedEvent {
                at: record.at,
                node: estate.cluster.nodes[node].name.clone(),
                source,
                id,
                text: sentence(estate, record),
            }));
        }
    }
}
