//! An interactive simulation: it takes one command at a time instead of a script, and continues when the
//! estate changes.
//!
//! It drives [`crate::engine::step::step`]. Clones are cheap, so a command can be tried on a clone first.

mod availability;
mod migration;
mod surroundings;

use std::sync::Arc;

use crate::decisions::quiescence::{self, Quiescence};
use crate::decisions::start_failures;
use crate::engine::context::StepContext;
use crate::engine::membership::network::cut_failed_adapters;
use crate::engine::membership::votes;
use crate::engine::operator::{script, settings};
use crate::engine::resources::loops;
use crate::engine::resources::replicas::sessions;
use crate::engine::resources::{health, services};
use crate::engine::step::{apply_immediate_consequences, step_into};
use crate::history::record::{RecordKind, StepOutput, WindowsEvent};
use crate::history::record_text::sentence;
use crate::model::dependency::DependencyExpression;
use crate::model::effect::SettingSideEffects;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId, ServiceId};
use crate::model::scenario::{Action, Scenario, SettingTarget};
use crate::model::time::{Millis, SimTime};
use crate::run::step_limit;
use crate::world::World;
use crate::world::choices::Nominal;
use crate::world::event::Event;
use crate::world::idle_groups::IdleGroups;
use crate::world::queue::MAX_EVENT_TIME;
use crate::world::reason::Reason;
use crate::world::replicas::ReplicaSessionState;

pub use availability::{Workload, WorkloadAvailability};
pub use surroundings::{CatchUp, Surroundings};

/// The time after which a cluster that has not settled is taken to never settle.
pub const SETTLE_TIMEOUT: Millis = Millis::hours(1);

/// An entry in the event log of a node.
#[derive(Debug, Clone)]
pub struct LoggedEvent {
    /// The simulated time of the entry.
    pub at: SimTime,
    /// The name of the node that logged the event.
    pub node: String,
    /// The source of the Windows event, as the event log shows it.
    pub source: &'static str,
    /// The id of the Windows event.
    pub id: u16,
    /// callboard's description of the event, not Windows' message text.
    pub text: String,
}

/// An interactive simulation of an estate. Nothing is left to chance: every random duration or choice takes
/// its typical value.
#[derive(Debug, Clone)]
pub struct Simulation {
    scenario: Arc<Scenario>,
    world: World,
    availability: WorkloadAvailability,
    event_log: Option<Vec<LoggedEvent>>,
    transitions: u64,
    quorum_loss_count: u32,
    surroundings: surroundings::Applied,
    /// The availability groups that the next step must look at; `None` for all.
    awake_groups: Option<Vec<usize>>,
}

fn scenario_without_time_limit(estate: Estate) -> Arc<Scenario> {
    Arc::new(Scenario { horizon: MAX_EVENT_TIME, ..Scenario::without_script(estate) })
}

impl Simulation {
    /// Starts a simulation in the state that the estate describes, with the initial votes assigned.
    pub fn new(estate: Estate) -> Simulation {
        let scenario = scenario_without_time_limit(estate);
        let mut world = World::unscripted(&scenario);
        // A role that starts away from its preferred owner stays there, because no node has just joined.
        world.queue.cancel_all(|event| event == Event::ScenarioStarted);
        let mut availability = WorkloadAvailability::default();
        availability.track_estate(&scenario.estate, &world);
        let mut simulation = Simulation {
            scenario,
            world,
            availability,
            event_log: None,
            transitions: 0,
            quorum_loss_count: 0,
            surroundings: surroundings::Applied::default(),
            awake_groups: None,
        };
        simulation.run_engine_command(&votes::on_scenario_started);
        if simulation.estate().cluster.networks.iter().any(|network| !network.failed_adapters.is_empty()) {
            simulation.run_engine_command(&cut_failed_adapters);
        }
        simulation
    }

    /// The current estate.
    pub fn estate(&self) -> &Estate {
        &self.scenario.estate
    }

    /// The current simulation state.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The downtime of each workload so far.
    pub fn availability(&self) -> &WorkloadAvailability {
        &self.availability
    }

    /// Returns a counter that increases whenever anything in the simulation changes, apart from the time.
    pub fn transitions(&self) -> u64 {
        self.transitions
    }

    /// How often the whole cluster has stopped.
    pub fn quorum_losses(&self) -> u32 {
        self.quorum_loss_count
    }

    /// Returns the Windows events logged since the last call. Logging starts with the first call.
    pub fn take_events(&mut self) -> Vec<LoggedEvent> {
        self.event_log.replace(Vec::new()).unwrap_or_default()
    }

    /// Starts a command or fault, or returns why it is refused. The action must not be a `Set` (a changed
    /// setting) or an `Interruption` (a temporary fault), because those work only in a scenario's script.
    pub fn start_action(&mut self, action: &Action) -> Result<(), Reason> {
        let step = if IdleGroups::can_follow(action) { self.resumed_output() } else { StepOutput::default() };
        let step = self.run_engine_command_into(step, &|cx| script::perform_script_action(cx, action));
        let refused = step
            .records
            .iter()
            .find(|record| matches!(record.what, RecordKind::Refused { verb, .. } if verb == action.verb()));
        refused
            .map(|record| record.reason)
            .filter(|reason| *reason != Reason::AlreadyInThatState)
            .map_or(Ok(()), Err)
    }

    /// Starts a Windows service, like `Start-Service`.
    pub fn start_service(&mut self, service: ServiceId) -> Result<(), Reason> {
        if self.world.services[service].is_none() {
            start_failures::check_service_start(&self.estate().services[service])?;
            self.run_engine_command(&|cx| {
                services::start_service_outside_cluster(cx, service, Reason::Script);
            });
        }
        Ok(())
    }

    /// Stops a Windows service, like `Stop-Service`. A resource that controls the service treats this as a
    /// failure.
    pub fn stop_service(&mut self, service: ServiceId) {
        let resource = self.world.services[service].and_then(|running| running.by);
        self.run_engine_command(&|cx| {
            services::end_service_process(cx, service, Reason::Script);
            if let Some(resource) = resource {
                health::mark_crashed(cx, resource);
            }
        });
    }

    /// Suspends data movement to a secondary, like `SET HADR SUSPEND` for each of its databases.
    pub fn suspend_replica(&mut self, replica: ReplicaId) {
        self.run_engine_command(&|cx| sessions::suspend(cx, replica));
    }

    /// Lets a secondary on `node` get data again, after the caller has ended what kept it from that.
    #[doc(hidden)]
    pub fn end_stall(&mut self, replica: ReplicaId, node: NodeId) {
        self.run_engine_command(&|cx| sessions::resume(cx, replica, node));
    }

    /// Makes a secondary catch up anew, as after it was added or has got a new database (`ag:AG-07`).
    pub fn resynchronize_replica(&mut self, replica: ReplicaId) {
        self.run_engine_command(&|cx| sessions::disconnect_session(cx, replica));
    }

    /// Sets whether a secondary cannot become ready for a failover, as while a database is copied to it.
    pub fn hold_replica_back(&mut self, replica: ReplicaId, is_held: bool) {
        self.run_engine_command(&|cx| cx.world.replica_mut(replica).never_synchronizes = is_held);
    }

    /// Lets clients reach a role on a node, to which a person has given its address in the cloud network.
    #[doc(hidden)]
    pub fn route_role_to(&mut self, role: GroupId, node: NodeId) {
        Arc::make_mut(&mut self.scenario).estate.route_role_to(role, node);
    }

    /// Checks whether a resource may get these dependencies and possible owners now, and returns the reason
    /// if not.
    pub fn check_resource_change(
        &self,
        resource: ResourceId,
        depends_on: &DependencyExpression,
        owners: NodeSet,
    ) -> Result<(), Reason> {
        settings::resource_change_refusal_reason(self.estate(), &self.world, resource, depends_on, owners)
            .map_or(Ok(()), Err)
    }

    /// Renames objects in the current estate, so that [`Simulation::reconfigure`] can match them by name.
    /// `rename` must change nothing else.
    pub fn rename(&mut self, rename: impl FnOnce(&mut Estate)) {
        rename(&mut Arc::make_mut(&mut self.scenario).estate);
    }

    /// Continues the simulation with another estate. Objects with the same name keep their state, history and
    /// scheduled events; new ones start in the state that the new estate gives. Registries, checkpoints and
    /// files come from the new estate.
    pub fn reconfigure(&mut self, estate: Estate) {
        let votes_change =
            settings::vote_settings(&self.estate().cluster) != settings::vote_settings(&estate.cluster);
        let mut scenario = scenario_without_time_limit(estate);
        self.world = migration::migrate_world(self.estate(), &self.world, Arc::make_mut(&mut scenario));
        self.scenario = scenario;
        self.carry_surroundings_over();
        self.availability.track_estate(&self.scenario.estate, &self.world);
        self.run_engine_command(&|cx| {
            if votes_change && !cx.world.view.is_empty() {
                votes::reassign_votes(cx, cx.world.view, Reason::SettingChanged);
                votes::recount_votes(cx, Reason::SettingChanged);
            }
            cx.world.resources.ids().for_each(|resource| health::reschedule_health_check(cx, resource));
        });
    }

    /// Applies the side effects of changing one setting, as a `set` step in a script does. Call it after
    /// [`Simulation::reconfigure`].
    pub fn apply_setting_side_effects(&mut self, of: SettingTarget, consequence: SettingSideEffects) {
        self.run_engine_command(&|cx| settings::apply_side_effects(cx, of, consequence));
    }

    /// Advances the simulation by `time`.
    pub fn wait(&mut self, time: Millis) {
        self.advance_until(time, &|_| false);
    }

    /// Advances the simulation until the cluster has settled, but by no more than `timeout`.
    pub fn settle(&mut self, timeout: Millis) {
        if self.catches_up_in_background() {
            return self.settle_except_replicas(timeout);
        }
        self.advance_until(timeout, &|world| quiescence::remaining_activity(world) < Quiescence::UnderWay);
    }

    /// Like [`Self::settle`], but does not wait for replicas that are catching up.
    pub fn settle_except_replicas(&mut self, timeout: Millis) {
        let is_awaited = |event| {
            !matches!(event, Event::ReplicaCaughtUp(_))
                && quiescence::activity_level_of_event(event) == Quiescence::UnderWay
        };
        self.advance_until(timeout, &|world| !world.queue.events().any(is_awaited));
    }

    /// Advances the simulation while a replica is catching up, but by no more than `timeout`.
    pub fn wait_for_replica(&mut self, replica: ReplicaId, timeout: Millis) {
        self.advance_until(timeout, &|world| {
            world.replica(replica).session != ReplicaSessionState::CatchingUp
        });
    }

    fn advance_until(&mut self, timeout: Millis, is_done: &dyn Fn(&World) -> bool) {
        let end = SimTime(self.world.now.0.saturating_add(timeout.0)).min(MAX_EVENT_TIME);
        let mut output = None;
        for _ in 0..step_limit(self.world.resources.len()) {
            if is_done(&self.world) {
                break;
            }
            if self.world.queue.next_due().is_none_or(|due| due > end) {
                self.world.now = end;
                break;
            }
            let was_running = !self.world.view.is_empty();
            let step = output.get_or_insert_with(|| self.resumed_output());
            step_into(&self.scenario, &mut self.world, &mut Nominal, step);
            self.record_step(step, was_running);
            self.end_failing_services();
        }
        if let Some(mut step) = output {
            self.awake_groups = step.idle_groups.suspend(&self.scenario.estate, &mut self.world);
        }
    }

    /// Returns an empty output that knows which availability groups are idle.
    fn resumed_output(&mut self) -> StepOutput {
        let resume = |awake| IdleGroups::resume(awake, &self.scenario.estate, &mut self.world);
        StepOutput { idle_groups: self.awake_groups.take().map_or_default(resume), ..StepOutput::default() }
    }

    fn run_engine_command(&mut self, act: &dyn Fn(&mut StepContext<'_>)) {
        self.run_engine_command_into(StepOutput::default(), act);
    }

    fn run_engine_command_into(
        &mut self,
        mut step: StepOutput,
        act: &dyn Fn(&mut StepContext<'_>),
    ) -> StepOutput {
        let (mut choices, was_running) = (Nominal, !self.world.view.is_empty());
        let mut cx = StepContext::new(&self.scenario, &mut self.world, &mut choices, &mut step);
        loops::resume(&mut cx);
        act(&mut cx);
        apply_immediate_consequences(&mut cx);
        self.awake_groups = step.idle_groups.suspend(&self.scenario.estate, &mut self.world);
        self.record_step(&step, was_running);
        self.end_failing_services();
        step
    }

    fn record_step(&mut self, step: &StepOutput, was_running: bool) {
        let estate = &self.scenario.estate;
        self.transitions += 1;
        self.quorum_loss_count += u32::from(was_running && self.world.view.is_empty());
        self.availability.observe(estate, &self.world);
        let Some(log) = &mut self.event_log else { return };
        for record in &step.records {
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
