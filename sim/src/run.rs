//! One history of a scenario: the driver of [`crate::engine::step::step`], and what it observes between steps.

use std::collections::BTreeSet;

use crate::containers::shared::Shared;
use crate::engine::step::step_into;
use crate::history::failovers::FailoverLog;
pub use crate::history::failovers::{Failover, ListenerChange, MissingFact};
pub use crate::history::overlaps::Overlap;
use crate::history::overlaps::OverlapLog;
use crate::history::record::{Record, RecordKind, Step};
use crate::judge::{Judge, Judgement};
use crate::model::assumptions::{Assumption, AssumptionSet};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::Scenario;
use crate::model::time::SimTime;
use crate::world::choices::{Choices, Stated};
use crate::world::{GroupWorld, NetworkWorld, NodeWorld, ResourceWorld, RunningService, World};

/// The most steps of any run.
const STEP_LIMIT: usize = 250_000;
/// The most looks at a resource of any run: each step looks at every one.
const LOOK_LIMIT: usize = 1_000_000_000;

/// Steps after which a run of an estate of so many resources is given up: far beyond any scenario that settles.
pub fn step_limit(resources: usize) -> usize {
    (LOOK_LIMIT / resources.max(1)).min(STEP_LIMIT)
}

/// What a run produced.
#[derive(Debug, Clone)]
pub struct Run {
    /// Every fact, in order.
    pub trace: Vec<Record>,
    /// Every expectation, judged.
    pub judgements: Vec<Judgement>,
    /// Interruptions of resources, by start.
    pub outages: Vec<Outage>,
    /// The assumptions that decided something.
    pub assumptions: BTreeSet<Assumption>,
    /// The state at the end.
    pub last: World,
    /// Whether the run was given up at [`step_limit`]; its verdict is then unknown.
    pub given_up: bool,
    /// When both sides of a split had a role, by start.
    pub overlaps: Vec<Overlap>,
    /// The failovers of availability groups in order, and then those that groups wait for at the end.
    pub failovers: Vec<Failover>,
    /// The listeners of availability groups.
    pub listeners: Vec<ListenerChange>,
}

/// An interruption of a resource that had been serving.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Outage {
    /// When it began.
    pub from: SimTime,
    /// Of what.
    pub resource: ResourceId,
    /// When it ended; `None` when it had not at the end of the run.
    pub to: Option<SimTime>,
}

/// The verdict of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// Every expectation held.
    Pass,
    /// Some did not.
    Fail,
    /// The run was given up.
    Unknown,
}

impl Run {
    /// The verdict: that of `callboard run`, when the scenario was read by the validator.
    pub fn verdict(&self) -> Verdict {
        match self.given_up {
            true => Verdict::Unknown,
            false if self.judgements.iter().all(|judgement| judgement.held) => Verdict::Pass,
            false => Verdict::Fail,
        }
    }

    /// Packages that were lost while they ran, with the moment they had started.
    pub fn lost_work(&self) -> impl Iterator<Item = (&Record, PackageId, SimTime)> {
        self.trace.iter().filter_map(|record| match record.what {
            RecordKind::PackageLost { package, since } => Some((record, package, since)),
            _ => None,
        })
    }
}

/// Simulates a scenario to its horizon, and judges everything it expects. With [`Nominal`](crate::choices::Nominal) the
/// scenario's own `[[choice]]` entries are followed; other choices decide alone.
pub fn run(scenario: &Scenario, choices: &mut impl Choices) -> Run {
    observe(scenario, choices, |_| {})
}

/// Simulates a scenario and shows every state to `look`, the first one included.
pub fn observe(scenario: &Scenario, choices: &mut impl Choices, look: impl FnMut(&World)) -> Run {
    let world = World::new(scenario);
    match choices.is_textbook() {
        true => observe_from(world, scenario, &mut Stated::new(&scenario.choices), look),
        false => observe_from(world, scenario, choices, look),
    }
}

/// Simulates a scenario to its horizon, from its start and by these choices alone.
pub fn run_from(start: World, scenario: &Scenario, choices: &mut impl Choices) -> Run {
    observe_from(start, scenario, choices, |_| {})
}

/// Simulates every health check, those that find nothing too: the same history at the price of simulated time. For
/// tests; [`run`] must give the same.
pub fn run_every_poll(scenario: &Scenario, choices: &mut impl Choices) -> Run {
    observe_from(World::with_every_poll(scenario), scenario, choices, |_| {})
}

fn observe_from(
    world: World,
    scenario: &Scenario,
    choices: &mut impl Choices,
    mut look: impl FnMut(&World),
) -> Run {
    let mut playing = Playing::new(world, scenario);
    look(&playing.world);
    while playing.play(choices) {
        look(&playing.world);
    }
    playing.conclude()
}

/// A run while it is simulated, for drivers that have something to say between two steps.
pub(crate) struct Playing<'a> {
    scenario: &'a Scenario,
    pub(crate) world: World,
    judge: Judge<'a>,
    service: ServiceLog,
    overlaps: OverlapLog,
    failovers: FailoverLog,
    trace: Vec<Record>,
    told: Step,
    assumptions: AssumptionSet,
    steps_left: usize,
}

impl<'a> Playing<'a> {
    pub(crate) fn new(world: World, scenario: &'a Scenario) -> Self {
        Playing {
            scenario,
            judge: Judge::new(scenario, &world),
            service: ServiceLog::new(scenario, &world),
            trace: Vec::new(),
            overlaps: OverlapLog::default(),
            failovers: FailoverLog::new(scenario.in_force(world.estate), &world),
            told: Step::default(),
            assumptions: AssumptionSet::default(),
            steps_left: step_limit(world.resources.len()),
            world,
        }
    }

    /// Simulates what is due next; false when nothing is, up to the horizon, or when the run is given up.
    pub(crate) fn play(&mut self, choices: &mut impl Choices) -> bool {
        let told = &mut self.told;
        if self.steps_left == 0 || !step_into(self.scenario, &mut self.world, choices, told) {
            return false;
        }
        self.steps_left -= 1;
        self.assumptions.extend(told.assumptions);
        self.judge.observe(&self.world, &told.records);
        self.service.observe(self.scenario, &self.world);
        self.overlaps.observe(&self.scenario.estate, &self.world);
        self.failovers.observe(self.scenario.in_force(self.world.estate), &self.world, &told.records);
        self.trace.append(&mut told.records);
        true
    }

    pub(crate) fn conclude(self) -> Run {
        let failovers = self.failovers.failovers(self.scenario.in_force(self.world.estate), &self.world);
        Run {
            judgements: self.judge.conclude(&self.world, &failovers),
            failovers,
            listeners: self.failovers.into_listeners(),
            outages: self.service.conclude(),
            trace: self.trace,
            overlaps: self.overlaps.conclude(),
            assumptions: self.assumptions.iter().collect(),
            last: self.world,
            given_up: self.steps_left == 0,
        }
    }
}

/// What decides whether resources serve, as it was: copies share it with the world.
#[derive(Debug, Clone)]
pub(crate) struct Seen {
    estate: EstateId,
    links_are_whole: bool,
    nodes: Shared<NodeId, NodeWorld>,
    networks: Shared<NetworkId, NetworkWorld>,
    groups: Shared<GroupId, GroupWorld>,
    services: Shared<ServiceId, Option<RunningService>>,
    resources: Shared<ResourceId, ResourceWorld>,
}

impl Seen {
    pub(crate) fn of(world: &World) -> Seen {
        Seen {
            estate: world.estate,
            links_are_whole: world.links.whole(),
            nodes: world.nodes.clone(),
            networks: world.networks.clone(),
            groups: world.groups.clone(),
            services: world.services.clone(),
            resources: world.resources.clone(),
        }
    }

    /// The same as [`Seen::of`], at the cost of what has changed.
    pub(crate) fn update(&mut self, world: &World) {
        (self.estate, self.links_are_whole) = (world.estate, world.links.whole());
        self.nodes.clone_from(&world.nodes);
        self.networks.clone_from(&world.networks);
        self.groups.clone_from(&world.groups);
        self.services.clone_from(&world.services);
        self.resources.clone_from(&world.resources);
    }
}

/// The resources that may serve in one world and not in the other, ascending.
pub(crate) fn may_differ(estate: &Estate, world: &World, before: &Seen) -> Vec<ResourceId> {
    let around = world.estate == before.estate
        && world.links.whole() == before.links_are_whole
        && world.networks == before.networks;
    if !around {
        return world.resources.ids().collect();
    }
    let condition = |node: &NodeWorld| (node.machine, node.cluster, node.cut_off);
    let nodes = world.nodes.changed_since(&before.nodes);
    let nodes: NodeSet =
        nodes.filter(|node| condition(&world.nodes[*node]) != condition(&before.nodes[*node])).collect();
    let on_nodes = if nodes.is_empty() { Vec::new() } else { world.groups_of(nodes) };
    let groups = world
        .groups
        .changed_since(&before.groups)
        .filter(|group| world.groups[*group] != before.groups[*group]);
    let groups = groups.chain(on_nodes);
    let services = world.services.changed_since(&before.services);
    let by = services.filter_map(|service| world.services[service].or(before.services[service])?.by);
    let mut resources: Vec<ResourceId> = world.resources.changed_since(&before.resources).collect();
    resources.extend(groups.flat_map(|group| &estate.groups[group].resources));
    resources.extend(by);
    resources.sort_unstable();
    resources.dedup();
    resources
}

/// Since when each resource is not serving.
struct ServiceLog {
    interrupted: IdVec<ResourceId, Option<SimTime>>,
    serving: IdVec<ResourceId, bool>,
    outages: Vec<Outage>,
    /// What was last looked at.
    seen: Seen,
}

impl ServiceLog {
    fn new(scenario: &Scenario, world: &World) -> Self {
        let estate = scenario.in_force(world.estate);
        let serving = world.resources.ids().map(|resource| world.serving(estate, resource)).collect();
        let interrupted = world.resources.iter().map(|_| None).collect();
        ServiceLog { interrupted, serving, outages: Vec::new(), seen: Seen::of(world) }
    }

    fn observe(&mut self, scenario: &Scenario, world: &World) {
        let estate = scenario.in_force(world.estate);
        for resource in may_differ(estate, world, &self.seen) {
            let serves = world.serving(estate, resource);
            match (self.serving[resource], serves) {
                (true, false) => self.interrupted[resource] = Some(world.now),
                (false, true) => self.close(resource, Some(world.now)),
                _ => {}
            }
            self.serving[resource] = serves;
        }
        self.seen.update(world);
    }

    fn close(&mut self, resource: ResourceId, to: Option<SimTime>) {
        if let Some(from) = self.interrupted[resource].take()
            && to != Some(from)
        {
            self.outages.push(Outage { from, resource, to });
        }
    }

    fn conclude(mut self) -> Vec<Outage> {
        for resource in self.interrupted.ids() {
            self.close(resource, None);
        }
        self.outages.sort();
        self.outages
    }
}
