//! The context of event handlers. Every state change goes through one of its methods, so every change is in
//! the trace.

mod notifications;

use std::collections::VecDeque;

use crate::decisions::properties;
use crate::decisions::transitions;
use crate::history::record::WindowsEvent;
use crate::history::record::{Record, RecordKind, StepOutput, TraceDetailLevel};
use crate::history::windows_events;
use crate::model::assumptions::{AssumedValue, Assumption};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::object::Object;
use crate::model::rates::Chance;
use crate::model::scenario::Scenario;
use crate::model::states::NodeStatus;
use crate::model::time::{Millis, Timing};
use crate::world::choices::{ChoicePoint, Choices};
use crate::world::event::Event;
use crate::world::idle_groups::IdleGroups;
use crate::world::queue::Timer;
use crate::world::reason::Reason;
use crate::world::{ClusterService, GroupState, Machine, ResourceState, ResourceWorld, World};

pub(crate) use notifications::LayerNotification;

/// The state that event handlers work with during one simulation step. Its methods record each change in the
/// trace.
pub(crate) struct StepContext<'a> {
    pub(crate) scenario: &'a Scenario,
    pub(crate) estate: &'a Estate,
    pub(crate) world: &'a mut World,
    random_choices: &'a mut dyn Choices,
    step_output: &'a mut StepOutput,
    notifications: VecDeque<LayerNotification>,
}

impl<'a> StepContext<'a> {
    pub(crate) fn new(
        scenario: &'a Scenario,
        world: &'a mut World,
        choices: &'a mut dyn Choices,
        step: &'a mut StepOutput,
    ) -> Self {
        let estate = scenario.estate_version(world.estate);
        StepContext {
            scenario,
            estate,
            world,
            random_choices: choices,
            step_output: step,
            notifications: VecDeque::new(),
        }
    }

    /// Returns the node that an object is currently on, if it is on one.
    pub(crate) fn current_node_of_object(&self, object: Object) -> Option<NodeId> {
        match object {
            Object::Node(node) => Some(node),
            Object::Group(group) => Some(self.world.groups[group].owner),
            Object::Resource(resource) => Some(self.world.owner_of(self.estate, resource)),
            Object::Service(service) => Some(self.estate.services[service].node),
            Object::Cluster
            | Object::Network(_)
            | Object::Between(..)
            | Object::Checkpoint(_)
            | Object::File(_)
            | Object::Entry(_)
            | Object::Client(_)
            | Object::Package(_) => None,
        }
    }

    /// Queues a notification for the higher layers of the engine, which handle it after the current handler
    /// returns.
    pub(crate) fn notify_upper_layers(&mut self, notification: LayerNotification) {
        if notification != LayerNotification::HeartbeatsStopped || !self.notifications.contains(&notification)
        {
            self.notifications.push_back(notification);
        }
    }

    #[inline]
    pub(crate) fn idle_groups(&mut self) -> &mut IdleGroups {
        &mut self.step_output.idle_groups
    }

    pub(crate) fn has_notifications(&self) -> bool {
        !self.notifications.is_empty()
    }

    pub(crate) fn next_notification(&mut self) -> Option<LayerNotification> {
        self.notifications.pop_front()
    }

    /// Sets a node's `StatusInformation`, and records a change (`wsfc:W-NODE-02`).
    pub(crate) fn set_node_status(&mut self, node: NodeId, to: NodeStatus, reason: Reason) {
        let from = std::mem::replace(&mut self.world.nodes[node].status, to);
        if from != to {
            self.record(Some(node), RecordKind::NodeStatusChanged { node, from, to }, reason);
        }
    }

    /// Records the new state of each group whose resources have finished changing in this step.
    #[inline]
    pub(crate) fn record_settled_groups(&mut self) {
        if self.step_output.changed_groups.is_empty() {
            return;
        }
        let mut touched = std::mem::take(&mut self.step_output.changed_groups);
        for (group, from) in touched.drain(..) {
            self.record_group_state_change(group, from);
        }
        self.step_output.changed_groups = touched;
    }

    /// Records a group's new state in the trace right away if the group is no longer pending, before
    /// something else changes that state.
    pub(crate) fn record_group_if_settled(&mut self, group: GroupId) {
        if let Some(position) =
            self.step_output.changed_groups.iter().position(|(touched, _)| *touched == group)
        {
            let (_, from) = self.step_output.changed_groups.remove(position);
            self.record_group_state_change(group, from);
        }
    }

    fn record_group_state_change(&mut self, group: GroupId, from: GroupState) {
        let to = self.world.group_state(self.estate, group);
        let settled = to != GroupState::Pending && !self.world.groups[group].arriving;
        if from != to && settled {
            let owner = self.world.groups[group].owner;
            self.record(Some(owner), RecordKind::GroupStateChanged { group, from, to }, Reason::Settled);
        }
    }

    /// Switches to another version of the scenario's estate, as after a property change.
    pub(crate) fn switch_estate_version(&mut self, estate: EstateId) {
        self.world.estate = estate;
        self.estate = self.scenario.estate_version(estate);
    }

    pub(crate) fn schedule_after(&mut self, wait: Millis, event: Event) -> Timer {
        self.world.queue.schedule(self.world.now + wait, event)
    }

    #[inline]
    pub(crate) fn note_service_ended(&mut self, service: ServiceId, reason: Reason) {
        self.step_output.stopped_services.push((service, reason));
    }

    pub(crate) fn record(&mut self, node: Option<NodeId>, what: RecordKind, reason: Reason) {
        if self.step_output.trace_detail != TraceDetailLevel::Nothing {
            self.push_trace_record(node, what, reason);
        }
    }

    fn push_trace_record(&mut self, node: Option<NodeId>, what: RecordKind, reason: Reason) {
        let events = match self.step_output.trace_detail {
            TraceDetailLevel::Nothing | TraceDetailLevel::Facts => Vec::new(),
            TraceDetailLevel::Everything => self.windows_events_for_record(node, &what, &reason),
        };
        self.step_output.records.push(Record { at: self.world.now, node, what, reason, events });
    }

    fn windows_events_for_record(
        &self,
        node: Option<NodeId>,
        what: &RecordKind,
        reason: &Reason,
    ) -> Vec<WindowsEvent> {
        let members = self.world.view.intersection(self.world.alive());
        let mut events = windows_events::events_for_record(self.estate, what, reason, node, members);
        events.extend(windows_events::sql_server_event(self.estate, what, reason, node));
        events.retain(|event| self.can_log_event(event));
        events
    }

    /// Returns whether a node can log an event. A machine without power logs nothing, nor does a Cluster
    /// service that awaits its restart. One that waits for quorum logs only the events about that.
    fn can_log_event(&self, event: &WindowsEvent) -> bool {
        let node = &self.world.nodes[event.node];
        let is_silent = || match node.cluster {
            ClusterService::Waiting => !windows_events::EVENTS_BEFORE_JOINING.contains(&event.id),
            ClusterService::Stopped => {
                self.world.queue.has(|due| due == Event::ClusterServiceRestartDue(event.node))
            }
            _ => false,
        };
        node.machine == Machine::On && (event.source != windows_events::CLUSTER_EVENT_SOURCE || !is_silent())
    }

    /// Notes that the current simulation step depends on past failovers or membership losses, and whether
    /// there were any.
    pub(crate) fn note_dependence_on_past_failures(&mut self, found_any: bool) {
        self.step_output.depends_on_failure_history = true;
        self.step_output.found_past_failures |= found_any;
    }

    /// Notes that an assumption about undocumented behavior affects the current simulation step: another
    /// value would give another result.
    pub(crate) fn note_assumption(&mut self, assumption: Assumption) {
        self.step_output.assumptions.insert(assumption);
    }

    /// Returns whether an assumption has this value, and notes that it affects the current simulation step.
    pub(crate) fn assumes(&mut self, value: impl Into<AssumedValue>) -> bool {
        let value = value.into();
        self.note_assumption(value.assumption);
        self.estate.assumptions.has(value)
    }

    /// Returns the value of an assumption that is a duration, and notes that it affects the current
    /// simulation step.
    pub(crate) fn assumed_duration(&mut self, assumption: Assumption) -> Millis {
        self.note_assumption(assumption);
        self.estate.assumptions.time(assumption)
    }

    pub(crate) fn pick_random_index(&mut self, point: ChoicePoint, options: usize) -> usize {
        if options <= 1 { 0 } else { self.random_choices.pick(point, &vec![1; options]) }
    }

    /// Picks one of several options at random, where the choice affects only one role. A sweep (the search
    /// over all faults) can then try the options of independent roles in the same runs.
    pub(crate) fn pick_random_index_for_role(
        &mut self,
        role: GroupId,
        point: ChoicePoint,
        options: usize,
    ) -> usize {
        if options > 1 {
            self.random_choices.limit_next_choice_to_role(role);
        }
        self.pick_random_index(point, options)
    }

    /// Draws whether an operation on a role succeeds, given its probability. A run without randomness takes
    /// success.
    pub(crate) fn draw_whether_succeeds(
        &mut self,
        role: GroupId,
        point: ChoicePoint,
        chance: Chance,
    ) -> bool {
        chance == Chance::CERTAIN || {
            self.random_choices.limit_next_choice_to_role(role);
            self.random_choices.pick(point, &chance.weights()) == 0
        }
    }

    /// Draws a random duration, such as a resource's time to come online, that affects only one clustered
    /// role.
    pub(crate) fn draw_duration_for_role(
        &mut self,
        role: GroupId,
        point: ChoicePoint,
        timing: Timing,
    ) -> Millis {
        match timing {
            Timing::Fixed(value) => value,
            Timing::Uniform(low, high) if low >= high => low,
            Timing::Uniform(..) | Timing::Exponential(_) => {
                self.random_choices.limit_next_choice_to_role(role);
                self.draw_duration(point, timing)
            }
        }
    }

    pub(crate) fn draw_duration_up_to(&mut self, point: ChoicePoint, nominal: Millis, low: Millis) -> Millis {
        if low >= nominal { nominal } else { self.random_choices.duration(point, nominal, low..=nominal) }
    }

    /// Draws a duration from the distribution that the estate gives.
    pub(crate) fn draw_duration(&mut self, point: ChoicePoint, timing: Timing) -> Millis {
        match timing {
            Timing::Fixed(value) => value,
            Timing::Uniform(low, high) if low < high => {
                self.random_choices.duration(point, timing.nominal(), low..=high)
            }
            Timing::Uniform(value, _) => value,
            Timing::Exponential(mean) => self.random_choices.exponential(point, mean),
        }
    }

    /// Cancels the scheduled event of a resource, if any.
    pub(crate) fn cancel_resource_timer(&mut self, resource: ResourceId) {
        if let Some(timer) = self.world.resources[resource].timer {
            self.world.queue.cancel(timer);
            self.world.resources[resource].timer = None;
        }
    }

    /// Schedules `event` as the timer of a resource, replacing the previous one.
    pub(crate) fn set_resource_timer(&mut self, resource: ResourceId, wait: Millis, event: Event) {
        self.cancel_resource_timer(resource);
        let timer = self.schedule_after(wait, event);
        self.world.resources[resource].timer = Some(timer);
    }

    pub(crate) fn set_resource_state(&mut self, resource: ResourceId, to: ResourceState, reason: Reason) {
        self.set_resource_state_and_fields(resource, to, reason, |_| ());
    }

    /// Moves a resource to a new state, applies `change` to its other fields, and records the transition.
    pub(crate) fn set_resource_state_and_fields(
        &mut self,
        resource: ResourceId,
        to: ResourceState,
        reason: Reason,
        change: impl FnOnce(&mut ResourceWorld),
    ) {
        let group = self.estate.resources[resource].group;
        let is_traced = self.step_output.trace_detail != TraceDetailLevel::Nothing;
        if is_traced && self.step_output.changed_groups.iter().all(|(touched, _)| *touched != group) {
            self.step_output.changed_groups.push((group, self.world.group_state(self.estate, group)));
        }
        let from = self.world.resources[resource].state;
        if from == to {
            return change(&mut self.world.resources[resource]);
        }
        let name = &self.estate.resources[resource].name;
        assert!(
            transitions::is_legal_transition(from, to, reason),
            "`{name}` went from {from:?} to {to:?}: {reason}"
        );
        let now = self.world.now;
        let state = &mut self.world.resources[resource];
        (state.state, state.since) = (to, now);
        change(state);
        if matches!(to, ResourceState::OnlinePending | ResourceState::Online) {
            properties::assert_resource_may_run(self.estate, self.world, resource);
        }
        let node = self.world.groups[group].owner;
        self.record(Some(node), RecordKind::ResourceStateChanged { resource, from, to }, reason);
    }
}
