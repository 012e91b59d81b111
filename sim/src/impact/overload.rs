//! Finds nodes whose CPU or memory load exceeds their capacity. The cluster knows neither figure, so the
//! resources of an overloaded node stay Online.

use crate::engine::step::step_into;
use crate::history::record::{StepOutput, TraceDetailLevel};
use crate::model::capacity::Units;
use crate::model::estate::Estate;
use crate::model::ids::{IdVec, NodeId, ResourceId};
use crate::model::scenario::Scenario;
use crate::model::time::SimTime;
use crate::run::step_limit;
use crate::world::World;
use crate::world::choices::FixedChoices;

/// A node whose load exceeds its capacity.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Overload {
    /// The overloaded node.
    pub node: NodeId,
    /// The kind of capacity that is exceeded: `cpu` or `memory`.
    pub unit: &'static str,
    /// The total load of the node's resources.
    pub load: u64,
    /// The capacity of the node.
    pub capacity: u64,
    /// The resources that contribute to the load.
    pub resources: Vec<ResourceId>,
}

/// Lists the nodes whose load currently exceeds their capacity.
pub fn overloads(estate: &Estate, world: &World) -> Vec<Overload> {
    let nodes = &estate.cluster.nodes;
    if !has_capacities(estate) {
        return Vec::new();
    }
    let mut running: IdVec<NodeId, Vec<ResourceId>> = nodes.iter().map(|_| Vec::new()).collect();
    for resource in estate.groups.iter().flat_map(|group| &group.resources) {
        if estate.resources[*resource].load != Units::default() && world.serving(estate, *resource) {
            running[world.owner_of(estate, *resource)].push(*resource);
        }
    }
    let of_node = |(node, running): (NodeId, &Vec<ResourceId>)| {
        Units::NAMED.map(|(unit, of)| {
            let needs = |one: &ResourceId| u64::from(of(&estate.resources[*one].load).unwrap_or(0));
            let (load, capacity) = (running.iter().map(needs).sum(), u64::from(of(&nodes[node].capacity)?));
            let resources = running.iter().copied().filter(|one| needs(one) > 0);
            (load > capacity).then(|| Overload { node, unit, load, capacity, resources: resources.collect() })
        })
    };
    running.pairs().flat_map(of_node).flatten().collect()
}

/// Simulates a scenario and returns the highest overload of each node in CPU and in memory, with its time.
pub fn overloads_during(scenario: &Scenario) -> Vec<(SimTime, Overload)> {
    let (mut world, mut output) = (World::new(scenario), StepOutput::with_detail(TraceDetailLevel::Nothing));
    let (mut choices, mut peaks) = (FixedChoices::new(&scenario.choices), Vec::new());
    for _ in 0..step_limit(world.resources.len()) {
        if !step_into(scenario, &mut world, &mut choices, &mut output) {
            break;
        }
        update_peak_overloads(&mut peaks, scenario.estate_version(world.estate), &world);
    }
    peaks
}

pub(super) fn has_capacities(estate: &Estate) -> bool {
    estate.cluster.nodes.iter().any(|node| node.capacity != Units::default())
}

pub(super) fn update_peak_overloads(peaks: &mut Vec<(SimTime, Overload)>, estate: &Estate, world: &World) {
    for found in overloads(estate, world) {
        match peaks.iter_mut().find(|(_, peak)| (peak.node, peak.unit) == (found.node, found.unit)) {
            Some(peak) if peak.1.load < found.load => *peak = (world.now, found),
            Some(_) => {}
            None => peaks.push((world.now, found)),
        }
    }
}
