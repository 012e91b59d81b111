//! Finds the expectations of `final`, `by` and `never` that are met and read as good news, although they show
//! none. They compare the state that the cluster reports, which lags behind what users notice.

use super::downtime::{Ending, needed_resources};
use crate::chain::{InitialState, WhatIfSequence};
use crate::model::estate::Estate;
use crate::model::expectation::{ConfigurationPattern, StateExpectation, Subject, TimeConstraint, Workload};
use crate::model::fault_class::FaultClass;
use crate::model::ids::{NodeId, NodeSet, ResourceId};
use crate::model::scenario::Scenario;
use crate::model::time::SimTime;
use crate::model::verb::Action;
use crate::run;
use crate::verdict::evaluated::EvaluatedOutcome;
use crate::world::ResourceState;
use crate::world::choices::{FixedChoices, Nominal};

pub struct MisleadingExpectation<'a> {
    /// The position among the expectations of the file.
    pub number: usize,
    pub expected: &'a StateExpectation,
    pub blindness: Blindness,
}

/// The reason why a state proves nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Blindness {
    /// It is checked before the first fault, which comes at this time.
    BeforeFault(SimTime),
    /// It is checked before the object's first outage, which begins at this time.
    BeforeOutage(SimTime),
    NotWorking {
        from: SimTime,
        to: Option<SimTime>,
    },
}

/// A period in which something does not work; without an end if it lasts.
type Period = (SimTime, Option<SimTime>);

pub fn find_misleading(scenario: &Scenario) -> Vec<MisleadingExpectation<'_>> {
    let expect = &scenario.expect;
    let last = expect.last.iter().map(|one| (one, Claim::Final));
    let by = expect.by.iter().map(|one| (&one.what, Claim::By(one.when)));
    let never = expect.never.iter().map(|one| (one, Claim::Never));
    let mut claims = Vec::from_iter((expect.impact.len()..).zip(last.chain(by).chain(never)));
    claims.retain(|(_, (expected, claim))| claim.is_good_news(expected));
    if claims.is_empty() {
        return Vec::new();
    }
    let history = History::of(scenario);
    let examine = |(number, (expected, claim))| {
        let run = &history.ending.simulated.run;
        let position: usize = expect.findings.len() + number;
        let judgement = Some(&run.judgements[position]).filter(|one| one.held && !run.given_up)?;
        let blindness = history.examine(expected, claim, judgement.at)?;
        Some(MisleadingExpectation { number, expected, blindness })
    };
    claims.into_iter().filter_map(examine).collect()
}

#[derive(Clone, Copy)]
enum Claim {
    Final,
    By(TimeConstraint),
    Never,
}

impl Claim {
    fn is_good_news(self, StateExpectation { pattern, .. }: &StateExpectation) -> bool {
        let is_plain = matches!(
            pattern.configuration,
            ConfigurationPattern::AsIntended | ConfigurationPattern::Exactly("as-intended")
        );
        match self {
            Claim::Final | Claim::By(_) => is_plain && matches!(pattern.state.as_str(), "Online" | "Up"),
            // With a node or a status, it is about where or how something stops.
            Claim::Never => {
                pattern.node.is_none()
                    && pattern.status.is_none()
                    && matches!(pattern.state.as_str(), "Offline" | "Failed" | "Down")
            }
        }
    }
}

/// The typical run of a scenario, as users would experience it.
struct History<'a> {
    estate: &'a Estate,
    ending: Ending,
    /// The working nodes, from each time at which they change.
    members: Vec<(SimTime, NodeSet)>,
    first_fault: Option<SimTime>,
}

impl<'a> History<'a> {
    fn of(scenario: &'a Scenario) -> History<'a> {
        let mut members: Vec<(SimTime, NodeSet)> = Vec::new();
        let run = run::observe(scenario, &mut Nominal, |world| {
            if members.last().is_none_or(|(_, known)| *known != world.working_members()) {
                members.push((world.now, world.working_members()));
            }
        });
        let (mut what_if, simulated) = WhatIfSequence::of_run(scenario, &run);
        let initial = InitialState::new(scenario);
        let choices = &mut FixedChoices::new(&scenario.choices);
        let effects =
            EvaluatedOutcome::from_run(&initial, &mut what_if, &simulated, choices, &[], false).effects;
        let is_fault = |action: &Action| {
            FaultClass::of(action).is_some() || matches!(action, Action::DatabaseLoss { .. })
        };
        History {
            estate: scenario.estate_version(run.last.estate),
            ending: Ending::new(scenario, simulated, effects),
            members,
            first_fault: scenario.script.iter().find(|step| is_fault(&step.action)).map(|step| step.at),
        }
    }

    /// `since` is the time at which the state of a `by` began.
    fn examine(
        &self,
        expected: &StateExpectation,
        claim: Claim,
        since: Option<SimTime>,
    ) -> Option<Blindness> {
        let periods = self.periods_down(expected.subject);
        let not_working = |is_meant: &dyn Fn(Period) -> bool| {
            let mut meant = periods.iter().copied().filter(|period| is_meant(*period));
            meant.next().map(|(from, to)| Blindness::NotWorking { from, to })
        };
        let not_working_at =
            |at: SimTime| not_working(&|(from, to)| from <= at && to.is_none_or(|to| at < to));
        match claim {
            Claim::Final => not_working(&|(_, to)| to.is_none()),
            Claim::By(TimeConstraint::At(_) | TimeConstraint::Between(..)) => not_working_at(since?),
            Claim::By(TimeConstraint::Within(at)) => not_working_at(at).or_else(|| {
                // A state that has begun during the run is the result of an earlier step.
                since.filter(|since| *since == SimTime::START)?;
                let first_outage = periods.first().map(|(from, _)| *from).filter(|from| at < *from);
                let first_fault = self.first_fault.filter(|fault| at < *fault);
                first_fault.map(Blindness::BeforeFault).or(first_outage.map(Blindness::BeforeOutage))
            }),
            // That a planned move makes nothing fail is no claim about downtime.
            Claim::Never if expected.pattern.state == "Failed" => {
                not_working(&|(from, _)| self.first_fault.is_some_and(|fault| fault <= from))
            }
            Claim::Never => not_working(&|_| true),
        }
    }

    fn periods_down(&self, subject: Subject) -> Vec<Period> {
        let workload = match subject {
            Subject::Node(node) => return self.periods_of_node(node),
            Subject::Group(role) => Workload::Role(role),
            Subject::Resource(resource) => Workload::Resource(resource),
        };
        let needed = needed_resources(self.estate, workload).into_iter();
        let mut periods = Vec::from_iter(needed.flat_map(|one| self.periods_of_resource(one)));
        periods.sort_unstable();
        periods
    }

    fn periods_of_node(&self, node: NodeId) -> Vec<Period> {
        let mut changes = Vec::from_iter(self.members.iter().map(|(at, all)| (*at, all.contains(node))));
        changes.dedup_by_key(|(_, works)| *works);
        let ends = changes.iter().skip(1).map(|(at, _)| Some(*at)).chain([None]);
        changes.iter().zip(ends).filter(|((_, works), _)| !works).map(|((from, _), to)| (*from, to)).collect()
    }

    fn periods_of_resource(&self, resource: ResourceId) -> Vec<Period> {
        let redo = self.ending.redo(self.estate, resource);
        let outages = self.ending.outages_of(resource).iter();
        let mut periods = Vec::from_iter(outages.map(|one| (one.from, one.to.map(|to| to + redo))));
        let last = &self.ending.simulated.run.last;
        let only_looks_well =
            last.resources[resource].state == ResourceState::Online && !last.serving(self.estate, resource);
        let is_still_harmed = self.ending.is_unusable(resource) && !self.is_reconfigured(resource);
        if only_looks_well || is_still_harmed {
            let from = periods.pop().map(|(from, _)| from).or(self.first_fault);
            periods.push((from.unwrap_or(SimTime::START), None));
        }
        periods
    }

    /// Whether a service had a wrong configuration that a later step has corrected.
    fn is_reconfigured(&self, resource: ResourceId) -> bool {
        let wrong = crate::impact::wrong_configurations(self.estate, &self.ending.simulated.run.last);
        self.ending.effects.lasting_consequences.wrong_starts.contains_key(&resource)
            && wrong.iter().all(|(one, _)| *one != resource)
    }
}
