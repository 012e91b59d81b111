//! Checks the estate's promises, in one state or over a run.
//!
//! A promise is kept if its conditions hold at its time limit, counted from the last fault, and from then on
//! until the cluster has settled. A promise without a limit must hold once the cluster has settled. Recovery
//! exactly at the limit is in time.

use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::quiescence::{self, Quiescence};
use crate::decisions::{clients, ssis};
use crate::judge::{Judgement, describe_state, is_in_expected_state};
use crate::model::estate::Estate;
use crate::model::expectation::{ConfigurationPattern, StateExpectation, Subject};
use crate::model::fault_class::FaultClass;
use crate::model::ids::GroupId;
use crate::model::promise::{Condition, Promise};
use crate::model::scenario::Scenario;
use crate::model::states::GroupState;
use crate::model::time::SimTime;
use crate::working::defects_while_online;
use crate::world::World;
use crate::world::event::Event;

/// Whether all conditions of a promise, such as a role being online, hold in this simulation state.
pub fn holds(estate: &Estate, world: &World, promise: &Promise) -> bool {
    promise.conditions.iter().all(|condition| is_condition_met(estate, world, condition))
}

fn is_condition_met(estate: &Estate, world: &World, condition: &Condition) -> bool {
    match condition {
        Condition::Can { client, request } => {
            !clients::evaluate_client_request(estate, world, *client, *request).verdict.is_refusal()
        }
        Condition::Is(expected) => match role_promised_online(estate, expected) {
            Some(role) => {
                expected.pattern.node.is_none_or(|node| node == world.groups[role].owner)
                    && estate.required_resources(role).all(|one| world.serving(estate, one))
                    && defects_while_online(estate, world, role).is_empty()
            }
            None => is_in_expected_state(estate, world, expected),
        },
    }
}

/// Returns the role that a condition of a promise expects to be Online, which there means usable by clients.
/// The state that Windows reports can differ: a role with a stopped helper service is PartialOnline, and
/// one with a hung service is Online.
fn role_promised_online(estate: &Estate, expected: &StateExpectation) -> Option<GroupId> {
    let Subject::Group(role) = expected.subject else { return None };
    (expected.pattern.state == GroupState::Online.name() && !estate.groups[role].resources.is_empty())
        .then_some(role)
}

/// Describes how a promise is violated in this state, if it is. A group that is Online by the `deadline` still
/// misses it while its new primary redoes its queue (`ag:AG-135`).
pub(crate) fn find_violation(
    estate: &Estate,
    world: &World,
    promise: &Promise,
    deadline: Option<SimTime>,
) -> Option<String> {
    if !holds(estate, world, promise) {
        return Some(describe_violation(estate, world, promise));
    }
    let deadline = deadline?;
    promise.conditions.iter().find_map(|condition| {
        let Condition::Is(expected) = condition else { return None };
        let group = match expected.subject {
            Subject::Group(role) => estate.availability_group_in_role(role)?,
            Subject::Resource(resource) => estate.availability_group(resource)?,
            Subject::Node(_) => return None,
        };
        let primary = AvailabilityGroupView { estate, world, group }.primary();
        let redo = estate.replicas[primary].redo_time.filter(|_| primary != group.initial_primary)?;
        let is_late =
            world.serving(estate, group.resource) && world.resources[group.resource].since + redo > deadline;
        is_late.then(|| {
            format!(
                "{} is Online, but its databases need {} of redo",
                expected.subject.name(estate),
                redo.human_readable()
            )
        })
    })
}

/// Whether a promise depends on an SSIS configuration that the estate doesn't include. A simulation can show
/// that such a promise is broken, but never that it is kept.
pub(crate) fn depends_on_unknown_config(estate: &Estate, world: &World, promise: &Promise) -> bool {
    let has_gap = |resource| ssis::missing_information_on_any_owner(estate, world, resource).is_some();
    promise.conditions.iter().any(|condition| match condition {
        Condition::Can { client, request } => {
            clients::evaluate_client_request(estate, world, *client, *request).verdict
                == clients::RequestVerdict::Unknown
                || estate.intended.iter().any(|intended| has_gap(intended.resource))
        }
        Condition::Is(StateExpectation { subject: Subject::Resource(resource), pattern, .. }) => {
            pattern.configuration == ConfigurationPattern::AsIntended && has_gap(*resource)
        }
        Condition::Is(_) => false,
    })
}

/// Describes the conditions of a promise that do not hold in this simulation state.
pub(crate) fn describe_violation(estate: &Estate, world: &World, promise: &Promise) -> String {
    let unmet = promise.conditions.iter().filter(|condition| !is_condition_met(estate, world, condition));
    let descriptions = unmet.map(|condition| match condition {
        Condition::Can { client, request } => {
            let answer = clients::evaluate_client_request(estate, world, *client, *request);
            let name = &estate.clients[*client].name;
            format!("request of {name}: {}", answer.human_readable())
        }
        Condition::Is(expected) => {
            let name = expected.subject.name(estate);
            let is_online = |role: &GroupId| world.group_state(estate, *role) == GroupState::Online;
            let but = role_promised_online(estate, expected).filter(is_online).and_then(|role| {
                let silent = estate.required_resources(role).find(|one| !world.serving(estate, *one));
                let silent =
                    silent.map(|one| format!(", but {} does not answer", estate.resources[one].name));
                let has_defect = !defects_while_online(estate, world, role).is_empty();
                silent.or_else(|| has_defect.then(|| ", but not working".to_owned()))
            });
            let but = but.unwrap_or_default();
            format!("{name} is {}{but}", describe_state(estate, world, expected.subject))
        }
    });
    descriptions.collect::<Vec<_>>().join("; ")
}

/// A summary of the faults in a script, for deciding which promises apply to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ScriptFaults {
    /// The number of faults in the scenario's script.
    pub(crate) count: usize,
    /// Whether every fault in the script is the loss of a node.
    pub(crate) only_losses: bool,
    /// The time of the last fault.
    pub(crate) last: SimTime,
    /// Whether any fault in the script is the loss of a site.
    pub(crate) has_site_loss: bool,
}

impl ScriptFaults {
    /// Summarizes the faults in a scenario's script.
    pub(crate) fn of(scenario: &Scenario) -> ScriptFaults {
        let classes =
            scenario.script.iter().filter_map(|step| Some((step.at, FaultClass::of(&step.action)?)));
        let mut faults =
            ScriptFaults { count: 0, only_losses: true, last: SimTime::START, has_site_loss: false };
        for (at, class) in classes {
            faults.count += 1;
            faults.only_losses &= class == FaultClass::Nodes;
            faults.has_site_loss |= class == FaultClass::Sites;
            faults.last = faults.last.max(at);
        }
        faults
    }

    /// Whether a promise applies after this number and kind of faults.
    pub(crate) fn are_covered_by_promise(self, promise: &Promise) -> bool {
        match self.has_site_loss {
            true => promise.after.is_site_loss && self.count == 1,
            false => promise.after.covers(self.count, self.only_losses),
        }
    }
}

/// Checks one promise of the estate during a run.
#[derive(Debug, Clone)]
pub(crate) struct ScenarioPromiseChecker<'a> {
    promise: &'a Promise,
    /// The index of the promise in the estate's list.
    pub(crate) promise_index: usize,
    scenario: &'a Scenario,
    deadline: Option<SimTime>,
    /// Whether the cluster has settled after the last fault.
    has_cluster_settled: bool,
    /// The start time and description of the current violation; `None` while the promise holds.
    current_violation: Option<(SimTime, String)>,
    /// The first violation at or after the promise's time limit, with its description.
    first_breach: Option<(SimTime, String)>,
}

impl<'a> ScenarioPromiseChecker<'a> {
    /// Creates a checker for each promise that applies to the faults of a scenario.
    pub(crate) fn all_for_scenario(scenario: &'a Scenario) -> Vec<ScenarioPromiseChecker<'a>> {
        let faults = ScriptFaults::of(scenario);
        let covers = |(_, promise): &(usize, &Promise)| faults.are_covered_by_promise(promise);
        let promises = scenario.estate.promises.iter().enumerate().filter(covers);
        promises
            .map(|(position, promise)| {
                let limit = promise.within.map(|within| faults.last + within);
                ScenarioPromiseChecker {
                    promise,
                    promise_index: position,
                    scenario,
                    deadline: limit,
                    has_cluster_settled: false,
                    current_violation: None,
                    first_breach: None,
                }
            })
            .collect()
    }

    /// Checks the promise after a simulation step. If the previous state violated it, that violation counts
    /// as lasting until now.
    pub(crate) fn observe(&mut self, estate: &Estate, world: &World) {
        self.check_deadline(world.now);
        let since = self.current_violation.take().map_or(world.now, |(since, _)| since);
        self.current_violation =
            find_violation(estate, world, self.promise, self.deadline).map(|violation| (since, violation));
        if self.deadline.is_none() && !self.has_cluster_settled && self.has_settled_after_faults(world) {
            self.has_cluster_settled = true;
            self.first_breach = self.current_violation.clone().map(|(_, violation)| (world.now, violation));
        }
    }

    /// Whether the last fault has happened and the cluster has settled since.
    fn has_settled_after_faults(&self, world: &World) -> bool {
        let is_fault = |line: u16| FaultClass::of(&self.scenario.script[usize::from(line)].action).is_some();
        let is_to_come = |event| matches!(event, Event::ScriptStepDue(line) if is_fault(line) || self.ends_temporary_fault(line));
        quiescence::remaining_activity(world) <= Quiescence::Waiting
            && world.queue.next_due() != Some(world.now)
            && !world.queue.has(is_to_come)
    }

    /// Whether a script step ends a temporary fault. The search over fault sequences (`sweep`) checks a
    /// promise only once such a fault has ended, so a scenario that replays a sequence from that search must
    /// wait too.
    fn ends_temporary_fault(&self, line: u16) -> bool {
        let (script, cluster) = (&self.scenario.script, &self.scenario.estate.cluster);
        let end = &script[usize::from(line)];
        script.iter().any(|step| {
            step.action.temporary_fault_duration(cluster).is_some_and(|lasts| step.at + lasts == end.at)
                && step.action.action_ending_fault().as_ref() == Some(&end.action)
        })
    }

    fn check_deadline(&mut self, until: SimTime) {
        if let (Some((since, violation)), Some(limit), None) =
            (&self.current_violation, self.deadline, &self.first_breach)
            && until > limit.max(*since)
        {
            self.first_breach = Some((limit.max(*since), violation.clone()));
        }
    }

    /// Returns whether the promise was kept, at the end of the run.
    pub(crate) fn into_judgement(mut self, end: SimTime) -> Judgement {
        self.check_deadline(SimTime(u64::MAX));
        let broken = match self.deadline {
            None if !self.has_cluster_settled => {
                self.current_violation.map(|(since, violation)| (since.max(end), violation))
            }
            _ => self.first_breach,
        };
        let is_unknown =
            depends_on_unknown_config(&self.scenario.estate, &World::new(self.scenario), self.promise);
        let unbroken = if is_unknown {
            "unknown, because the estate does not show the configuration of SSIS"
        } else {
            "kept"
        };
        Judgement {
            text: format!("promise: {}", self.promise.text),
            held: broken.is_none() && !is_unknown,
            at: broken.as_ref().map(|(at, _)| *at),
            detail: broken.map_or(unbroken.to_owned(), |(at, violation)| {
                format!("broken at {}: {violation}", at.human_readable())
            }),
        }
    }
}
