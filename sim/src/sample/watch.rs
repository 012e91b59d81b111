//! Definitions of availability for sampling.

use crate::decisions::ssis::{self, EffectiveConfig};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::world::{Machine, World};

/// The condition under which a sampled cluster counts as available.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Availability {
    /// All of these resources are working, and each SSIS service among them has its intended configuration.
    Every(Vec<ResourceId>),
    /// In at least one of these lists, all resources are working with their intended configuration.
    Any(Vec<Vec<ResourceId>>),
    /// The cluster counts as available while it has quorum.
    Quorum,
    /// Availability is the fraction of nodes whose machine is running.
    Nodes,
}

/// The availability of the cluster in one state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct AvailabilityLevel {
    /// The number of unavailable parts of the service: nodes that are down if availability is measured per
    /// node, otherwise 0 or 1; see [`Availability::parts`].
    pub lacking: u16,
    /// Whether the outage is hidden: everything is Online, but an SSIS service has a wrong configuration.
    pub looks_well: bool,
}

impl Availability {
    /// Returns the number of equal parts of the service that can be unavailable separately: the number of
    /// nodes for [`Availability::Nodes`], otherwise one.
    pub fn parts(&self, estate: &Estate) -> u16 {
        match self {
            Availability::Nodes => u16::try_from(estate.cluster.nodes.len()).expect("at most 64 nodes"),
            Availability::Every(_) | Availability::Any(_) | Availability::Quorum => 1,
        }
    }

    /// Returns how much of the service is unavailable in one simulation state, by this definition of
    /// availability.
    pub(crate) fn level(&self, estate: &Estate, world: &World) -> AvailabilityLevel {
        let available = AvailabilityLevel { lacking: 0, looks_well: false };
        match self {
            Availability::Every(resources) => availability_of_resources(estate, world, resources),
            Availability::Any(parts) => {
                let levels = || parts.iter().map(|part| availability_of_resources(estate, world, part));
                let worst =
                    AvailabilityLevel { lacking: 1, looks_well: levels().any(|level| level.looks_well) };
                levels().find(|level| level.lacking == 0).unwrap_or(worst)
            }
            Availability::Quorum if world.working_members().is_empty() => {
                AvailabilityLevel { lacking: 1, ..available }
            }
            Availability::Quorum => available,
            Availability::Nodes => {
                let is_off = |node: &NodeId| world.nodes[*node].machine != Machine::On;
                let off = world.nodes.ids().filter(is_off).count();
                AvailabilityLevel { lacking: u16::try_from(off).expect("at most 64 nodes"), ..available }
            }
        }
    }
}

fn availability_of_resources(estate: &Estate, world: &World, resources: &[ResourceId]) -> AvailabilityLevel {
    if !resources.iter().all(|resource| world.serving(estate, *resource)) {
        return AvailabilityLevel { lacking: 1, looks_well: false };
    }
    let wrong = |resource: &ResourceId| {
        ssis::effective_config(estate, world, *resource).is_some_and(EffectiveConfig::is_wrong)
    };
    let looks_well = resources.iter().any(wrong);
    AvailabilityLevel { lacking: u16::from(looks_well), looks_well }
}
