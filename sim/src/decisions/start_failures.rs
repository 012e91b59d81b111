//! Configuration errors that make the Online call of a resource fail. A resource that is already online keeps running.

use crate::model::estate::Estate;
use crate::model::ids::ResourceId;
use crate::model::resource::{Defect, IdentifierKind, SharedIdentifier};
use crate::world::reason::Reason;
use crate::world::{ResourceState, World};

/// Returns the reason why a resource cannot come online on any node, whatever else runs.
pub(crate) fn defect(estate: &Estate, resource: ResourceId) -> Option<Reason> {
    Some(match estate.resources[resource].defect? {
        Defect::MissingDependency(kind) => Reason::DependencyMissing { kind },
        Defect::InvalidAddress => Reason::AddressInvalid,
        Defect::InvalidSubnetMask => Reason::SubnetMaskInvalid,
        Defect::AddressOutsideNetwork => Reason::AddressOutsideNetwork,
        Defect::NameOfNode => Reason::NameOfNode,
        Defect::NameOfCluster => Reason::NameInUse,
    })
}

/// Finds another resource that holds the address, DNS name or volume of this one now, with the reason to fail.
pub(crate) fn conflict(estate: &Estate, world: &World, resource: ResourceId) -> Option<(ResourceId, Reason)> {
    let holds = |kind: IdentifierKind, other: ResourceId| match kind {
        IdentifierKind::Address | IdentifierKind::DnsName => world.serving(estate, other),
        IdentifierKind::Volume => {
            world.resources[other].state == ResourceState::Online
                && world.owner_of(estate, other) == world.owner_of(estate, resource)
        }
    };
    estate.resources[resource].shared_identifiers.iter().find_map(|SharedIdentifier { kind, users }| {
        let holder = users.iter().copied().find(|other| *other != resource && holds(*kind, *other))?;
        let reason = match kind {
            IdentifierKind::Address => Reason::AddressOfAnotherResource,
            IdentifierKind::DnsName => Reason::NameInUse,
            IdentifierKind::Volume => Reason::VolumeInUse,
        };
        Some((holder, reason))
    })
}
