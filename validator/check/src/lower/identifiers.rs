//! Marks resources with invalid or duplicate IP addresses, DNS names or volumes, so that they fail when they
//! start.

use std::sync::Arc;

use callboard_sim::model::ids::*;
use callboard_sim::model::resource::{ConfigurationDefect, IdentifierKind, Resource, SharedIdentifier};

use super::Lowering;
use crate::survey::identifiers::{AddressError, ComputerNameOwner, UniqueIdentifierKind};

impl Lowering<'_, '_> {
    /// Marks the resources that have invalid or duplicate addresses, DNS names or volumes.
    pub(super) fn add_identifier_problems(&self, resources: &mut IdVec<ResourceId, Resource>) {
        let problems = self.survey.identifier_problems();
        for (address, flaw) in &problems.invalid_addresses {
            resources[self.ids.resources[*address]].configuration_defect = Some(match flaw {
                AddressError::Malformed | AddressError::ReservedAddress => {
                    ConfigurationDefect::InvalidAddress
                }
                AddressError::MalformedMask => ConfigurationDefect::InvalidSubnetMask,
                AddressError::NotAHostInSubnet { .. } | AddressError::OutsideClientNetworks => {
                    ConfigurationDefect::AddressOutsideNetwork
                }
            });
        }
        for clash in &problems.duplicate_identifiers {
            let mut users: Vec<ResourceId> =
                clash.resources.iter().map(|user| self.ids.resources[*user]).collect();
            users.sort_unstable();
            let users: Arc<[ResourceId]> = users.into();
            let kind = match clash.kind {
                UniqueIdentifierKind::Address => IdentifierKind::Address,
                UniqueIdentifierKind::DnsName => IdentifierKind::DnsName,
                UniqueIdentifierKind::Volume => IdentifierKind::Volume,
            };
            for user in users.iter() {
                let resource = &mut resources[*user];
                match clash.existing_name_owner {
                    Some(ComputerNameOwner::Node(_)) if clash.kind == UniqueIdentifierKind::Address => {
                        resource.configuration_defect = Some(ConfigurationDefect::AddressOfNode);
                    }
                    Some(ComputerNameOwner::Node(_)) => {
                        resource.configuration_defect = Some(ConfigurationDefect::NameOfNode);
                    }
                    Some(ComputerNameOwner::Cluster) => {
                        resource.configuration_defect = Some(ConfigurationDefect::NameOfCluster);
                    }
                    None => {
                        resource
                            .shared_identifiers
                            .push(SharedIdentifier { kind, resources: Arc::clone(&users) });
                    }
                }
            }
        }
    }
}
