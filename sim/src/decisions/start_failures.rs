//! Configuration errors that make the Online call of a resource fail. A resource that is already online keeps
//! running.

use crate::model::estate::Estate;
use crate::model::ids::ResourceId;
use crate::model::resource::{ConfigurationDefect, IdentifierKind, SharedIdentifier};
use crate::model::service::{Service, StartType};
use crate::world::reason::Reason;
use crate::world::{ResourceState, World};

/// Returns the configuration error, if any, that keeps a resource from coming online on its owner node.
pub(crate) fn misconfiguration_reason(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
) -> Option<Reason> {
    if let Some(flaw) = estate.resources[resource].start_blocker(world.owner_of(estate, resource)) {
        return Some(Reason::CannotStart { flaw: flaw.kind });
    }
    Some(match estate.resources[resource].configuration_defect? {
        ConfigurationDefect::MissingDependency(kind) => Reason::DependencyMissing { kind },
        ConfigurationDefect::InvalidAddress => Reason::AddressInvalid,
        ConfigurationDefect::InvalidSubnetMask => Reason::SubnetMaskInvalid,
        ConfigurationDefect::AddressOutsideNetwork => Reason::AddressOutsideNetwork,
        ConfigurationDefect::NameOfNode => Reason::NameOfNode,
        ConfigurationDefect::NameOfCluster => Reason::NameInUse,
        ConfigurationDefect::AddressOfNode => Reason::AddressInUse,
    })
}

/// Finds another resource that already holds this resource's IP address, DNS name or volume, and returns it
/// with the reason why this resource fails to start.
pub(crate) fn find_address_name_or_volume_conflict(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
) -> Option<(ResourceId, Reason)> {
    let holds = |kind: IdentifierKind, other: ResourceId| match kind {
        IdentifierKind::Address | IdentifierKind::DnsName => world.serving(estate, other),
        IdentifierKind::Volume => {
            world.resources[other].state == ResourceState::Online
                && world.owner_of(estate, other) == world.owner_of(estate, resource)
        }
    };
    estate.resources[resource].shared_identifiers.iter().find_map(
        |SharedIdentifier { kind, resources: users }| {
            let holder = users.iter().copied().find(|other| *other != resource && holds(*kind, *other))?;
            let reason = match kind {
                IdentifierKind::Address => Reason::AddressOfAnotherResource,
                IdentifierKind::DnsName => Reason::NameInUse,
                IdentifierKind::Volume => Reason::VolumeInUse,
            };
            Some((holder, reason))
        },
    )
}

/// Checks whether the Service Control Manager can start a service.
pub(crate) fn check_service_start(service: &Service) -> Result<(), Reason> {
    if service.start_type == StartType::Disabled {
        return Err(Reason::ServiceDisabled);
    }
    service.start_blocker.map_or(Ok(()), |flaw| Err(Reason::CannotStart { flaw }))
}
