//! Simulates one scenario by driving [`crate::engine::step::step`]. Between steps, it records outages and
//! checks the scenario's expectations.

use std::collections::BTreeSet;

use crate::containers::shared::CowIdVec;
use crate::engine::step::step_into;
use crate::history::failovers::FailoverLog;
pub use crate::history::failovers::{Failover, ListenerChange, MissingFailoverInput};
use crate::history::membership::MembershipLog;
pub use crate::history::membership::{SplitPeriod, StopPeriod};
use crate::history::overlaps::SplitBrainLog;
pub use crate::history::overlaps::SplitBrainPeriod;
use crate::history::record::{Record, RecordKind, StepOutput};
use crate::judge::{ExpectationChecker, Judgement};
use crate::model::assumptions::{Assumption, AssumptionSet};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::Scenario;
use crate::model::time::SimTime;
use crate::world::choices::{Choices, FixedChoices};
use crate::world::{GroupWorld, NetworkWorld, NodeWorld, ResourceWorld, RunningService, World};

/// The maximum number of engine steps in one run.
const STEP_LIMIT: usize = 250_000;
/// The maximum product of steps and resources in one run. It bounds the work, because each step visits every
/// resource.
const MAX_STEPS_TIMES_RESOURCES: usize = 1_000_000_000;

/// The number of steps after which a run with this many resources is aborted. It is far above what any
/// scenario needs to settle.
pub fn step_limit(resources: usize) -> usize {
    (MAX_STEPS_TIMES_RESOURCES / resources.max(1)).min(STEP_LIMIT)
}

/// The result of simulating a scenario.
#[derive(Debug, Clone)]
pub struct Run {
    /// The records of everything that happened in the run, in order.
    pub trace: Vec<Record>,
    /// The result of each expectation of the scenario.
    pub judgements: Vec<Judgement>,
    /// The outages of resources, sorted by start time.
    pub outages: Vec<Outage>,
    /// The assumptions that affected the run.
    pub assumptions: BTreeSet<Assumption>,
    /// The simulation state at the end of the run.
    pub last: World,
    /// Whether the run was aborted at [`step_limit`]. Its verdict is then unknown.
    pub given_up: bool,
    /// The periods in which both sides of a network split ran the same role, sorted by start time.
    pub overlaps: Vec<SplitBrainPeriod>,
    /// The failovers of availability groups in order, followed by those still needed at the end.
    pub failovers: Vec<Failover>,
    /// The DNS registration of each availability group listener at the start and at the end.
    pub listener_changes: Vec<ListenerChange>,
    /// The periods in which no side had quorum, in order.
    #[doc(hidden)]
    pub stops: Vec<StopPeriod>,
    /// The periods with two clusters, in order.
    #[doc(hidden)]
    pub splits: Vec<SplitPeriod>,
}

/// A period in which a resource that had been working was unavailable.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Outage {
    /// The start of the outage.
    pub from: SimTime,
    /// The unavailable resource.
    pub resource: ResourceId,
    /// The end of the outage; `None` if it lasts to the end of the run.
    pub to: Option<SimTime>,
}

/// Whether a run met the expectations of its scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RunVerdict {
    /// Every expectation was met.
    Pass,
    /// At least one expectation was not met.
    Fail,
    /// The run was aborted at the step limit.
    Unknown,
}

impl Run {
    /// Whether the run met its expectations. For a scenario read by the validator, this is the result of
    /// `callboard run`.
    pub fn verdict(&self) -> RunVerdict {
        match self.given_up {
            true => RunVerdict::Unknown,
            false if self.judgements.iter().all(|judgement| judgement.held) => RunVerdict::Pass,
            false => RunVerdict::Fail,
        }
    }

    /// Returns the start of a resource's outage that lasts to the end of the run.
    #[doc(hidden)]
    pub fn offline_since(&self, resource: ResourceId) -> Option<SimTime> {
        let mut outages = self.outages.iter();
        outages.find(|outage| outage.resource == resource && outage.to.is_none()).map(|outage| outage.from)
    }

    /// The SSIS packages that were interrupted, each with its trace record and start time.
    pub fn interrupted_packages(&self) -> impl Iterator<Item = (&Record, PackageId, SimTime)> {
        self.trace.iter().filter_map(|record| match record.what {
            RecordKind::PackageLost { package, since } => Some((record, package, since)),
            _ => None,
        })
    }
}

/// Simulates a scenario up to its time limit and checks its expectations. With
/// [`Nominal`](crate::choices::Nominal), the random outcomes that the scenario fixes in its
/// `[[choice]]` entries apply; any other `choices` overrides them.
pub fn run(scenario: &Scenario, choices: &mut impl Choices) -> Run {
    observe(scenario, choices, |_| {})
}

/// Simulates a scenario like [`run`], and calls `on_state` with every state, including the initial one.
pub fn observe(scenario: &Scenario, choices: &mut impl Choices, on_state: impl FnMut(&World)) -> Run {
    let world = World::new(scenario);
    match choices.is_textbook() {
        true => run_observed_from_state(world, scenario, &mut FixedChoices::new(&scenario.choices), on_state),
        false => run_observed_from_state(world, scenario, choices, on_state),
    }
}

/// Simulates a scenario from the given state, ignoring the random outcomes that its `[[choice]]` entries fix.
pub fn run_from(start: World, scenario: &Scenario, choices: &mut impl Choices) -> Run {
    run_observed_from_state(start, scenario, choices, |_| {})
}

/// Simulates a scenario including the health checks that find nothing. Tests use it to check that skipping
/// them changes no result.
pub fn run_every_poll(scenario: &Scenario, choices: &mut impl Choices) -> Run {
    run_observed_from_state(World::with_every_health_check(scenario), scenario, choices, |_| {})
}

fn run_observed_from_state(
    world: World,
    scenario: &Scenario,
    choices: &mut impl Choices,
    mut on_state: impl FnMut(&World),
) -> Run {
    let mut simulation = RunInProgress::new(world, scenario);
    on_state(&simulation.world);
    while simulation.step(choices) {
        on_state(&simulation.world);
    }
    simulation.into_run()
}

/// A run in progress, for callers that act between steps.
pub(crate) struct RunInProgress<'a> {
    scenario: &'a Scenario,
    pub(crate) world: World,
    expectations: ExpectationChecker<'a>,
    outages: OutageTracker,
    split_brain_log: SplitBrainLog,
    membership: MembershipLog,
    failovers: FailoverLog,
    trace: Vec<Record>,
    output: StepOutput,
    assumptions: AssumptionSet,
    steps_left: usize,
}

impl<'a> RunInProgress<'a> {
    pub(crate) fn new(world: World, scenario: &'a Scenario) -> Self {
        RunInProgress {
            scenario,
            expectations: ExpectationChecker::new(scenario, &world),
            outages: OutageTracker::new(scenario, &world),
            trace: Vec::new(),
            split_brain_log: SplitBrainLog::default(),
            membership: MembershipLog::new(&world),
            failovers: FailoverLog::new(scenario.estate_version(world.estate), &world),
            output: StepOutput::default(),
            assumptions: AssumptionSet::default(),
            steps_left: step_limit(world.resources.len()),
            world,
        }
    }

    /// Simulates the next event. Returns `false` if none is due before the time limit, or if the step limit
    /// is reached.
    pub(crate) fn step(&mut self, choices: &mut impl Choices) -> bool {
        let output = &mut self.output;
        if self.steps_left == 0 || !step_into(self.scenario, &mut self.world, choices, output) {
            return false;
        }
        self.steps_left -= 1;
        self.assumptions.extend(output.assumptions);
        self.expectations.observe(&self.world, &output.records);
        self.outages.observe(self.scenario, &self.world);
        self.split_brain_log.observe(&self.scenario.estate, &self.world);
        self.membership.observe(&self.world);
        self.failovers.observe(self.scenario.estate_version(self.world.estate), &self.world, output);
        self.trace.append(&mut output.records);
        true
    }

    pub(crate) fn into_run(self) -> Run {
        let failovers = self
            .failovers
            .completed_and_pending_failovers(self.scenario.estate_version(self.world.estate), &self.world);
        Run {
            judgements: self.expectations.into_judgements(&self.world, &failovers),
            failovers,
            listener_changes: self.failovers.into_listener_changes(),
            outages: self.outages.into_outages(),
            trace: self.trace,
            overlaps: self.split_brain_log.into_periods(),
            stops: self.membership.stops,
            splits: self.membership.splits,
            assumptions: self.assumptions.iter().collect(),
            last: self.world,
            given_up: self.steps_left == 0,
        }
    }
}

/// A snapshot of the state that decides whether clients can use each resource. It shares memory with the
/// simulation state, so it is cheap to take.
#[derive(Debug, Clone)]
pub(crate) struct AvailabilitySnapshot {
    estate: EstateId,
    links_are_intact: bool,
    nodes: CowIdVec<NodeId, NodeWorld>,
    networks: CowIdVec<NetworkId, NetworkWorld>,
    groups: CowIdVec<GroupId, GroupWorld>,
    services: CowIdVec<ServiceId, Option<RunningService>>,
    resources: CowIdVec<ResourceId, ResourceWorld>,
}

impl AvailabilitySnapshot {
    pub(crate) fn new(world: &World) -> AvailabilitySnapshot {
        AvailabilitySnapshot {
            estate: world.estate,
            links_are_intact: world.links.is_intact(),
            nodes: world.nodes.clone(),
            networks: world.networks.clone(),
            groups: world.groups.clone(),
            services: world.services.clone(),
            resources: world.resources.clone(),
        }
    }

    /// Makes this snapshot equal to another, copying only what differs.
    pub(crate) fn reset_to(&mut self, other: &AvailabilitySnapshot) {
        (self.estate, self.links_are_intact) = (other.estate, other.links_are_intact);
        self.nodes.clone_from(&other.nodes);
        self.networks.clone_from(&other.networks);
        self.groups.clone_from(&other.groups);
        self.services.clone_from(&other.services);
        self.resources.clone_from(&other.resources);
    }

    /// Refreshes the snapshot, copying only what has changed.
    pub(crate) fn update(&mut self, world: &World) {
        (self.estate, self.links_are_intact) = (world.estate, world.links.is_intact());
        self.nodes.clone_from(&world.nodes);
        self.networks.clone_from(&world.networks);
        self.groups.clone_from(&world.groups);
        self.services.clone_from(&world.services);
        self.resources.clone_from(&world.resources);
    }
}

/// The resources whose availability to clients may have changed since the snapshot, in ascending order.
pub(crate) fn possibly_changed_resources(
    estate: &Estate,
    world: &World,
    before: &AvailabilitySnapshot,
) -> Vec<ResourceId> {
    if world.estate != before.estate {
        return world.resources.ids().collect();
    }
    let condition = |node: &NodeWorld| (node.machine, node.cluster, node.cut_off);
    let nodes = world.nodes.changed_since(&before.nodes);
    let mut nodes: NodeSet =
        nodes.filter(|node| condition(&world.nodes[*node]) != condition(&before.nodes[*node])).collect();
    // Networks matter to a resource only through the interfaces of its owner.
    for network in world.networks.changed_since(&before.networks) {
        let (now, then) = (world.networks[network].failed, before.networks[network].failed);
        nodes = nodes.union(now.difference(then)).union(then.difference(now));
    }
    if world.links.is_intact() != before.links_are_intact {
        nodes = nodes
            .union(world.nodes.ids().filter(|node| world.lacks_client_interface(estate, *node)).collect());
    }
    let on_nodes = if nodes.is_empty() { Vec::new() } else { world.groups_of(nodes) };
    let groups = world
        .groups
        .changed_since(&before.groups)
        .filter(|group| world.groups[*group] != before.groups[*group]);
    let groups = groups.chain(on_nodes);
    let services = world.services.changed_since(&before.services);
    let by = services.filter_map(|service| world.services[service].or(before.services[service])?.by);
    let mut resources: Vec<ResourceId> = (world.resources.changed_since(&before.resources))
        .filter(|resource| world.resources[*resource] != before.resources[*resource])
        .collect();
    resources.extend(groups.flat_map(|group| &estate.groups[group].resources));
    resources.extend(by);
    resources.sort_unstable();
    resources.dedup();
    resources
}

/// Tracks the outages of all resources during a run.
struct OutageTracker {
    offline_since: IdVec<ResourceId, Option<SimTime>>,
    is_available: IdVec<ResourceId, bool>,
    /// The availability groups that could not commit from the start. They still have a primary to lose.
    blocked: Vec<ResourceId>,
    outages: Vec<Outage>,
    /// The simulation state when outages were last checked.
    last_snapshot: AvailabilitySnapshot,
}

impl OutageTracker {
    fn new(scenario: &Scenario, world: &World) -> Self {
        let estate = scenario.estate_version(world.estate);
        let serving = world.resources.ids().map(|resource| world.serving(estate, resource)).collect();
        let interrupted = world.resources.iter().map(|_| None).collect();
        OutageTracker {
            offline_since: interrupted,
            is_available: serving,
            blocked: world.resources.ids().filter(|one| world.cannot_commit(estate, *one)).collect(),
            outages: Vec::new(),
            last_snapshot: AvailabilitySnapshot::new(world),
        }
    }

    fn observe(&mut self, scenario: &Scenario, world: &World) {
        let estate = scenario.estate_version(world.estate);
        for resource in self.blocked.extract_if(.., |one| !world.cannot_commit(estate, *one)) {
            self.offline_since[resource] = (!world.serving(estate, resource)).then_some(world.now);
        }
        for resource in possibly_changed_resources(estate, world, &self.last_snapshot) {
            let serves = world.serving(estate, resource);
            match (self.is_available[resource], serves) {
                (true, false) => self.offline_since[resource] = Some(world.now),
                (false, true) => self.end_outage(resource, Some(world.now)),
                _ => {}
            }
            self.is_available[resource] = serves;
        }
        self.last_snapshot.update(world);
    }

    fn end_outage(&mut self, resource: ResourceId, to: Option<SimTime>) {
        if let Some(from) = self.offline_since[resource].take()
            && to != Some(from)
        {
            self.outages.push(Outage { from, resource, to });
        }
    }

    fn into_outages(mut self) -> Vec<Outage> {
        for resource in self.offline_since.ids() {
            self.end_outage(resource, None);
        }
        self.outages.sort();
        self.outages
    }
}
