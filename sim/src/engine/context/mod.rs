//! The context of event handlers. Every state change goes through one of its methods, so every change is in
//! the trace.

mod notifications;

use std::collections::VecDeque;

use crate::decisions::properties;
use crate::decisions::transitions;
use crate::history::record::WindowsEvent;
use crate::history::record::{Detail, Record, RecordKind, Step};
use crate::history::windows_events;
use crate::model::assumptions::Assumption;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::object::Object;
use crate::model::rates::Chance;
use crate::model::scenario::Scenario;
use crate::model::states::NodeStatus;
use crate::model::time::{Millis, Timing};
use crate::world::choices::{ChoicePoint, Choices};
use crate::world::event::Event;
use crate::world::queue::Timer;
use crate::world::reason::Reason;
use crate::world::{ClusterService, GroupState, Machine, ResourceState, ResourceWorld, World};

pub(crate) use notifications::Notification;

pub(crate) struct StepContext<'a> {
    pub(crate) scenario: &'a Scenario,
    pub(crate) estate: &'a Estate,
    pub(crate) world: &'a mut World,
    choices: &'a mut dyn Choices,
    step: &'a mut Step,
    notifications: VecDeque<Notification>,
}

impl<'a> StepContext<'a> {
    pub(crate) fn new(
        scenario: &'a Scenario,
        world: &'a mut World,
        choices: &'a mut dyn Choices,
        step: &'a mut Step,
    ) -> Self {
        let estate = scenario.in_force(world.estate);
        StepContext { scenario, estate, world, choices, step, notifications: VecDeque::new() }
    }

    /// The node that an object is currently on, if it is on one.
    pub(crate) fn node_of(&self, object: Object) -> Option<NodeId> {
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

    /// Queues a notification for the higher layers, which handle it after the current handler returns.
    pub(crate) fn report(&mut self, notifications: Notification) {
        if notifications != Notification::PeersFellSilent || !self.notifications.contains(&notifications) {
            self.notifications.push_back(notifications);
        }
    }

    pub(crate) fn has_notifications(&self) -> bool {
        !self.notifications.is_empty()
    }

    pub(crate) fn next_notification(&mut self) -> Option<Notification> {
        self.notifications.pop_front()
    }

    /// Sets a node's `StatusInformation`, and records a change (`wsfc:W-NODE-02`).
    pub(crate) fn set_node_status(&mut self, node: NodeId, to: NodeStatus, reason: Reason) {
        let from = std::mem::replace(&mut self.world.nodes[node].status, to);
        if from != to {
            self.record(Some(node), RecordKind::NodeStatusChanged { node, from, to }, reason);
        }
    }

    /// Records the new state of each group that has settled in this step.
    #[inline]
    pub(crate) fn note_settled(&mut self) {
        if self.step.touched.is_empty() {
            return;
        }
        let mut touched = std::mem::take(&mut self.step.touched);
        for (group, from) in touched.drain(..) {
            self.note(group, from);
        }
        self.step.touched = touched;
    }

    /// Records the new state of one group now if it has settled, before something else changes it.
    pub(crate) fn note_settled_group(&mut self, group: GroupId) {
        if let Some(position) = self.step.touched.iter().position(|(touched, _)| *touched == group) {
            let (_, from) = self.step.touched.remove(position);
            self.note(group, from);
        }
    }

    fn note(&mut self, group: GroupId, from: GroupState) {
        let to = self.world.group_state(self.estate, group);
        let settled = to != GroupState::Pending && !self.world.groups[group].arriving;
        if from != to && settled {
            let owner = self.world.groups[group].owner;
            self.record(Some(owner), RecordKind::GroupStateChanged { group, from, to }, Reason::Settled);
        }
    }

    /// Switches to another version of the scenario's estate.
    pub(crate) fn switch_estate(&mut self, estate: EstateId) {
        self.world.estate = estate;
        self.estate = self.scenario.in_force(estate);
    }

    pub(crate) fn after(&mut self, wait: Millis, event: Event) -> Timer {
        self.world.queue.schedule(self.world.now + wait, event)
    }

    #[inline]
    pub(crate) fn note_ended(&mut self, service: ServiceId, reason: Reason) {
        self.step.services_ended.push((service, reason));
    }

    pub(crate) fn record(&mut self, node: Option<NodeId>, what: RecordKind, reason: Reason) {
        if self.step.detail != Detail::Nothing {
            self.push_record(node, what, reason);
        }
    }

    fn push_record(&mut self, node: Option<NodeId>, what: RecordKind, reason: Reason) {
        let events = match self.step.detail {
            Detail::Nothing | Detail::Facts => Vec::new(),
            Detail::Everything => self.windows_events_of(node, &what, &reason),
        };
        self.step.records.push(Record { at: self.world.now, node, what, reason, events });
    }

    fn windows_events_of(
        &self,
        node: Option<NodeId>,
        what: &RecordKind,
        reason: &Reason,
    ) -> Vec<WindowsEvent> {
        let members = self.world.view.intersection(self.world.alive());
        let mut events = windows_events::of(self.estate, what, reason, node, members);
        events.extend(windows_events::of_sql_server(self.estate, what, reason, node));
        events.retain(|event| self.can_log(event));
        events
    }

    /// Whether a node can log an event. A machine without power logs nothing, nor does a Cluster service that
    /// awaits its restart. One that waits for quorum logs only the events about that.
    fn can_log(&self, event: &WindowsEvent) -> bool {
        let node = &self.world.nodes[event.node];
        let is_silent = || match node.cluster {
            ClusterService::Waiting => !windows_events::WHILE_WAITING.contains(&event.id),
            ClusterService::Stopped => {
                self.world.queue.has(|due| due == Event::ClusterServiceRestartDue(event.node))
            }
            _ => false,
        };
        node.machine == Machine::On && (event.source != windows_events::CLUSTER || !is_silent())
    }

    /// Notes that this step depends on past failovers or membership losses, and whether there were any.
    pub(crate) fn note_history_used(&mut self, found_any: bool) {
        self.step.used_history = true;
        self.step.found_history |= found_any;
    }

    /// Notes that an assumption affects this step: another value would give another result.
    pub(crate) fn assume(&mut self, assumption: Assumption) {
        self.step.assumptions.insert(assumption);
    }

    /// Returns whether an assumption is set to `word`, and notes that it affects this step.
    pub(crate) fn assumed(&mut self, assumption: Assumption, word: &str) -> bool {
        self.assume(assumption);
        self.estate.assumptions.is(assumption, word)
    }

    /// Returns the duration of an assumption, and notes that it affects this step.
    pub(crate) fn assumed_time(&mut self, assumption: Assumption) -> Millis {
        self.assume(assumption);
        self.estate.assumptions.time(assumption)
    }

    pub(crate) fn pick(&mut self, site: ChoicePoint, options: usize) -> usize {
        if options <= 1 { 0 } else { self.choices.pick(site, &vec![1; options]) }
    }

    /// Makes a random pick that affects only one role. A sweep varies the picks of independent roles in the
    /// same runs.
    pub(crate) fn pick_for(&mut self, role: GroupId, site: ChoicePoint, options: usize) -> usize {
        if options > 1 {
            self.choices.next_concerns(role);
        }
        self.pick(site, options)
    }

    /// Draws whether something succeeds for a role. Success is the typical outcome.
    pub(crate) fn draw_likely_outcome(&mut self, role: GroupId, site: ChoicePoint, chance: Chance) -> bool {
        chance == Chance::CERTAIN || {
            self.choices.next_concerns(role);
            self.choices.pick(site, &chance.weights()) == 0
        }
    }

    /// Draws a duration that affects only one role.
    pub(crate) fn timing_for(&mut self, role: GroupId, site: ChoicePoint, timing: Timing) -> Millis {
        match timing {
            Timing::Fixed(value) => value,
            Timing::Uniform(low, high) if low >= high => low,
            Timing::Uniform(..) | Timing::Exponential(_) => {
                self.choices.next_concerns(role);
                self.timing(site, timing)
            }
        }
    }

    pub(crate) fn duration(&mut self, site: ChoicePoint, nominal: Millis, low: Millis) -> Millis {
        if low >= nominal { nominal } else { self.choices.duration(site, nominal, low..=nominal) }
    }

    /// Draws a duration from the distribution that the estate gives.
    pub(crate) fn timing(&mut self, site: ChoicePoint, timing: Timing) -> Millis {
        match timing {
            Timing::Fixed(value) => value,
            Timing::Uniform(low, high) if low < high => {
                self.choices.duration(site, timing.nominal(), low..=high)
            }
            Timing::Uniform(value, _) => value,
            Timing::Exponential(mean) => self.choices.exponential(site, mean),
        }
    }

    /// Cancels the scheduled event of a resource, if any.
    pub(crate) fn cancel_timer(&mut self, resource: ResourceId) {
        if let Some(timer) = self.world.resources[resource].timer {
            self.world.queue.cancel(timer);
            self.world.resources[resource].timer = None;
        }
    }

    /// Schedules `event` as the timer of a resource, replacing the previous one.
    pub(crate) fn set_timer(&mut self, resource: ResourceId, wait: Millis, event: Event) {
        self.cancel_timer(resource);
        let timer = self.after(wait, event);
        self.world.resources[resource].timer = Some(timer);
    }

    pub(crate) fn set_resource_state(&mut self, resource: ResourceId, to: ResourceState, reason: Reason) {
        self.change_resource(resource, to, reason, |_| ());
    }

    /// Moves a resource to a new state, applies `change` to its other fields, and records the transition.
    pub(crate) fn change_resource(
        &mut self,
        resource: ResourceId,
        to: ResourceState,
        reason: Reason,
        change: impl FnOnce(&mut ResourceWorld),
    ) {
        let group = self.estate.resources[resource].group;
        if self.step.touched.iter().all(|(touched, _)| *touched != group) {
            self.step.touched.push((group, self.world.group_state(self.estate, group)));
        }
        let from = self.world.resources[resource].state;
        if from == to {
            return change(&mut self.world.resources[resource]);
        }
        let name = &self.estate.resources[resource].name;
        assert!(transitions::may_go(from, to, reason), "`{name}` went from {from:?} to {to:?}: {reason}");
        let now = self.world.now;
        let state = &mut self.world.resources[resource];
        (state.state, state.since) = (to, now);
        change(state);
        if matches!(to, ResourceState::OnlinePending | ResourceState::Online) {
            properties::assert_may_run(self.estate, self.world, resource);
        }
        let node = self.world.groups[group].owner;
        self.record(Some(node), RecordKind::ResourceStateChanged { resource, from, to }, reason);
    }
}
