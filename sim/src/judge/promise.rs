//! Whether what an estate promises holds, at one moment or after the faults of a run.
//!
//! A promise is kept when its conditions hold at its limit, counted from the last fault, and at every later moment
//! until everything is at rest; one without a limit when they hold once everything has come to rest. What completes
//! at the very moment of the limit is in time.

use crate::decisions::clients;
use crate::decisions::quiescence::{self, Quiescence};
use crate::decisions::ssis;
use crate::judge::{Judgement, matches, state_text};
use crate::model::estate::Estate;
use crate::model::expectation::{ConfigurationPattern, StateExpectation, Subject};
use crate::model::fault_class::FaultClass;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::promise::{Condition, Promise};
use crate::model::scenario::Scenario;
use crate::model::states::GroupState;
use crate::model::time::SimTime;
use crate::world::World;
use crate::world::event::Event;

/// Whether everything that is promised holds at this moment.
pub fn holds(estate: &Estate, world: &World, promise: &Promise) -> bool {
    promise.conditions.iter().all(|condition| is_met(estate, world, condition))
}

fn is_met(estate: &Estate, world: &World, condition: &Condition) -> bool {
    match condition {
        Condition::Can { client, request } => {
            !clients::ask(estate, world, *client, *request).verdict.is_refusal()
        }
        Condition::Is(expected) => match promised_role(estate, expected) {
            Some(role) => {
                expected.pattern.node.is_none_or(|node| node == world.groups[role].owner)
                    && lacking(estate, world, role).is_none()
            }
            None => matches(estate, world, expected),
        },
    }
}

/// The role that is promised to be Online. That is about its clients: its own state is PartialOnline with an address in each
/// subnet, and Online with a service that hangs.
fn promised_role(estate: &Estate, expected: &StateExpectation) -> Option<GroupId> {
    let Subject::Group(role) = expected.subject else { return None };
    (expected.pattern.state == GroupState::Online.name() && !estate.groups[role].resources.is_empty())
        .then_some(role)
}

fn lacking(estate: &Estate, world: &World, role: GroupId) -> Option<ResourceId> {
    estate.needed_in(role).find(|one| !world.serving(estate, *one))
}

/// Whether a promise is about a configuration of SSIS that the estate doesn't show. It can be found broken, but not kept.
pub fn rests_on_unknown(estate: &Estate, world: &World, promise: &Promise) -> bool {
    let has_gap = |resource| ssis::gap_on_any_owner(estate, world, resource).is_some();
    promise.conditions.iter().any(|condition| match condition {
        Condition::Can { client, request } => {
            clients::ask(estate, world, *client, *request).verdict == clients::Verdict::Unknown
                || estate.intended.iter().any(|intended| has_gap(intended.resource))
        }
        Condition::Is(StateExpectation { subject: Subject::Resource(resource), pattern, .. }) => {
            pattern.configuration == ConfigurationPattern::AsIntended && has_gap(*resource)
        }
        Condition::Is(_) => false,
    })
}

/// What keeps a promise from holding at this moment, for people.
pub fn what_instead(estate: &Estate, world: &World, promise: &Promise) -> String {
    let unmet = promise.conditions.iter().filter(|condition| !is_met(estate, world, condition));
    let told = unmet.map(|condition| match condition {
        Condition::Can { client, request } => {
            let answer = clients::ask(estate, world, *client, *request);
            let name = &estate.clients[*client].name;
            format!("request of {name}: {}", answer.spoken())
        }
        Condition::Is(expected) => {
            let name = expected.subject.name(estate);
            let looks_well = |role: &GroupId| world.group_state(estate, *role) == GroupState::Online;
            let but = promised_role(estate, expected)
                .filter(looks_well)
                .and_then(|role| lacking(estate, world, role))
                .map_or(String::new(), |one| format!(", but {} does not answer", estate.resources[one].name));
            format!("{name} is {}{but}", state_text(estate, world, expected.subject))
        }
    });
    told.collect::<Vec<_>>().join("; ")
}

/// The faults of a script that a promise can be about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Faults {
    /// How many.
    pub count: usize,
    /// Whether all of them are losses of nodes.
    pub only_losses: bool,
    /// When the last one happens.
    pub last: SimTime,
    /// Whether one of them is the loss of a site.
    pub site_loss: bool,
}

impl Faults {
    /// Those of a scenario's script.
    pub fn of(scenario: &Scenario) -> Faults {
        let classes =
            scenario.script.iter().filter_map(|step| Some((step.at, FaultClass::of(&step.action)?)));
        let mut faults = Faults { count: 0, only_losses: true, last: SimTime::START, site_loss: false };
        for (at, class) in classes {
            faults.count += 1;
            faults.only_losses &= class == FaultClass::Nodes;
            faults.site_loss |= class == FaultClass::Sites;
            faults.last = faults.last.max(at);
        }
        faults
    }

    /// Whether a promise is about these faults.
    pub fn are_covered_by(self, promise: &Promise) -> bool {
        match self.site_loss {
            true => promise.after.site_loss && self.count == 1,
            false => promise.after.covers(self.count, self.only_losses),
        }
    }
}

/// Watches one promise after the faults of a run.
#[derive(Debug, Clone)]
pub(crate) struct PromiseWatch<'a> {
    promise: &'a Promise,
    /// The position of the promise in the estate.
    pub(crate) position: usize,
    scenario: &'a Scenario,
    limit: Option<SimTime>,
    /// Whether everything has come to rest after the last fault.
    rested: bool,
    /// Since when it does not hold, and what is there instead by now.
    missing: Option<(SimTime, String)>,
    /// The first moment from the limit on at which it did not hold.
    broken: Option<(SimTime, String)>,
}

impl<'a> PromiseWatch<'a> {
    /// Those of the estate's promises that cover the faults of a scenario.
    pub(crate) fn of(scenario: &'a Scenario) -> Vec<PromiseWatch<'a>> {
        let faults = Faults::of(scenario);
        let covers = |(_, promise): &(usize, &Promise)| faults.are_covered_by(promise);
        let promises = scenario.estate.promises.iter().enumerate().filter(covers);
        promises
            .map(|(position, promise)| {
                let limit = promise.within.map(|within| faults.last + within);
                PromiseWatch {
                    promise,
                    position,
                    scenario,
                    limit,
                    rested: false,
                    missing: None,
                    broken: None,
                }
            })
            .collect()
    }

    /// A step has been simulated: what was missing until now was so at least until this moment.
    pub(crate) fn observe(&mut self, estate: &Estate, world: &World) {
        self.settle(world.now);
        self.missing = match holds(estate, world, self.promise) {
            true => None,
            false => {
                let since = self.missing.take().map_or(world.now, |(since, _)| since);
                Some((since, what_instead(estate, world, self.promise)))
            }
        };
        if self.limit.is_none() && !self.rested && self.is_at_rest(world) {
            self.rested = true;
            self.broken = self.missing.clone().map(|(_, instead)| (world.now, instead));
        }
    }

    /// Whether the last fault has happened, and nothing that followed it is under way any more.
    fn is_at_rest(&self, world: &World) -> bool {
        let is_fault = |line: u16| FaultClass::of(&self.scenario.script[usize::from(line)].action).is_some();
        let is_to_come = |event| matches!(event, Event::ScriptStepDue(line) if is_fault(line) || self.ends_interruption(line));
        quiescence::of(world) <= Quiescence::Waiting
            && world.queue.next_due() != Some(world.now)
            && !world.queue.has(is_to_come)
    }

    /// A sweep waits for the end of an interruption, and so must the run of its counterexample.
    fn ends_interruption(&self, line: u16) -> bool {
        let (script, cluster) = (&self.scenario.script, &self.scenario.estate.cluster);
        let end = &script[usize::from(line)];
        script.iter().any(|step| {
            step.action.short_length(cluster).is_some_and(|lasts| step.at + lasts == end.at)
                && step.action.end().as_ref() == Some(&end.action)
        })
    }

    fn settle(&mut self, until: SimTime) {
        if let (Some((since, instead)), Some(limit), None) = (&self.missing, self.limit, &self.broken)
            && until > limit.max(*since)
        {
            self.broken = Some((limit.max(*since), instead.clone()));
        }
    }

    /// The run is over.
    pub(crate) fn conclude(mut self, end: SimTime) -> Judgement {
        self.settle(SimTime(u64::MAX));
        let broken = match self.limit {
            None if !self.rested => self.missing.map(|(since, instead)| (since.max(end), instead)),
            _ => self.broken,
        };
        let is_open = rests_on_unknown(&self.scenario.estate, &World::new(self.scenario), self.promise);
        let unbroken = if is_open {
            "unknown, because the estate does not show the configuration of SSIS"
        } else {
            "kept"
        };
        Judgement {
            text: format!("promise: {}", self.promise.text),
            held: broken.is_none() && !is_open,
            at: broken.as_ref().map(|(at, _)| *at),
            detail: broken
                .map_or(unbroken.to_owned(), |(at, instead)| format!("broken at {}: {instead}", at.spoken())),
        }
    }
}
