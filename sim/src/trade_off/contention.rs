//! Measures the load on each node against its capacity: row 2 of Microsoft's table that compares SSIS inside
//! and outside SQL Server's role.

use super::measured_run::MeasuredRun;
use super::subject::{MeasuredPair, Ssis};
use crate::model::capacity::{CpuOrMemoryGetter, Units};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::world::{ResourceState, World};

/// The assumed CPU capacity and memory capacity of a node, if the estate states no capacity and no load at
/// all.
pub const ASSUMED_CAPACITY: u32 = 16;
/// The assumed load of SQL Server, if the estate states no capacity and no load.
pub const ASSUMED_SQL_LOAD: u32 = 12;
/// The assumed load of SSIS, if the estate states no capacity and no load.
pub const ASSUMED_SSIS_LOAD: u32 = 6;

/// The CPU load or the memory load on one node, with the node's capacity.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeLoad {
    /// The node that carries the load.
    pub node: NodeId,
    /// The kind of capacity: `cpu` or `memory`.
    pub unit: &'static str,
    /// The total load of everything online on the node.
    pub wanted: u64,
    /// The node's capacity; `None` if the estate does not state it.
    pub capacity: Option<u64>,
    /// The resources that contribute to the load.
    pub who: Vec<ResourceId>,
    /// Whether an SSIS service outside the cluster adds to the load.
    pub ssis_service: bool,
}

impl NodeLoad {
    /// The load above the capacity, or zero.
    pub fn excess(&self) -> u64 {
        self.capacity.map_or(0, |capacity| self.wanted.saturating_sub(capacity))
    }

    /// The load above the capacity, in percent of the capacity, rounded up.
    pub(crate) fn excess_percent(&self) -> u64 {
        let capacity = self.capacity.unwrap_or(0).max(1);
        self.excess().saturating_mul(100).div_ceil(capacity)
    }
}

/// The load on the nodes at the end of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contention {
    /// The load of each node in CPU and in memory, leaving out loads of zero.
    pub wanted: Vec<NodeLoad>,
    /// Whether SSIS and SQL Server run on the same node; `None` if one of them is down.
    pub share_a_node: Option<bool>,
}

impl Contention {
    /// Sums the load of the online resources at the end of a run.
    pub(crate) fn of(estate: &Estate, subject: &MeasuredPair, run: &MeasuredRun) -> Contention {
        let model = LoadModel { estate, subject, uses_assumed_loads: uses_default_loads(estate) };
        let world = &run.last;
        let of_node = |node| Units::NAMED.map(|unit| model.node_load(world, node, unit));
        let wanted = world.view.iter().flat_map(of_node).filter(|wanted| wanted.wanted > 0).collect();
        Contention { wanted, share_a_node: subject.share_a_node(estate, world) }
    }

    /// The highest overload of any node, in percent of its capacity.
    pub fn worst(&self) -> u64 {
        self.wanted.iter().map(NodeLoad::excess_percent).max().unwrap_or(0)
    }
}

/// Whether the estate states no node capacity and no resource load, so that default values are assumed.
pub fn uses_default_loads(estate: &Estate) -> bool {
    let nothing = Units::default();
    estate.cluster.nodes.iter().all(|node| node.capacity == nothing)
        && estate.resources.iter().all(|resource| resource.load == nothing)
}

struct LoadModel<'a> {
    estate: &'a Estate,
    subject: &'a MeasuredPair,
    uses_assumed_loads: bool,
}

impl LoadModel<'_> {
    fn resource_load(&self, resource: ResourceId, of: CpuOrMemoryGetter) -> u32 {
        match self.uses_assumed_loads {
            true if resource == self.subject.sql => ASSUMED_SQL_LOAD,
            true if self.subject.ssis == Ssis::Clustered(resource) => ASSUMED_SSIS_LOAD,
            true => 0,
            false => of(&self.estate.resources[resource].load).unwrap_or(0),
        }
    }

    fn node_load(
        &self,
        world: &World,
        node: NodeId,
        (unit, of): (&'static str, CpuOrMemoryGetter),
    ) -> NodeLoad {
        let online = |resource: &ResourceId| world.resources[*resource].state == ResourceState::Online;
        let here = world.resources_on(self.estate, node).into_iter().filter(online);
        let who: Vec<ResourceId> = here.filter(|resource| self.resource_load(*resource, of) > 0).collect();
        let alone = matches!(self.subject.ssis, Ssis::StandAlone(_));
        let ssis_service =
            self.uses_assumed_loads && alone && self.subject.ssis_nodes(self.estate, world).contains(node);
        let resources: u64 = who.iter().map(|resource| u64::from(self.resource_load(*resource, of))).sum();
        let capacity = of(&self.estate.cluster.nodes[node].capacity);
        NodeLoad {
            node,
            unit,
            wanted: resources + if ssis_service { u64::from(ASSUMED_SSIS_LOAD) } else { 0 },
            capacity: if self.uses_assumed_loads { Some(ASSUMED_CAPACITY) } else { capacity }.map(u64::from),
            who,
            ssis_service,
        }
    }
}
