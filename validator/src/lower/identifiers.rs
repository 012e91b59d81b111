//! Invalid and duplicate addresses, DNS names and volumes, which make resources fail when they start.

use std::sync::Arc;

use callboard_sim::model::ids::*;
use callboard_sim::model::resource::{Defect, IdentifierKind, Resource, SharedIdentifier};

use super::Lowering;
use crate::survey::identifiers::{AddressFlaw, Identifier, ReservedBy};

impl Lowering<'_, '_> {
    /// Marks the resources that have invalid or duplicate addresses, DNS names or volumes.
    pub(super) fn add_identifier_problems(&self, resources: &mut IdVec<ResourceId, Resource>) {
        let problems = self.survey.identifier_problems();
        for (address, flaw) in &problems.invalid_addresses {
            resources[self.ids.resources[*address]].defect = Some(match flaw {
                AddressFlaw::Malformed | AddressFlaw::Reserved => Defect::InvalidAddress,
                AddressFlaw::MalformedMask => Defect::InvalidSubnetMask,
                AddressFlaw::NotAHostOf { .. } | AddressFlaw::InNoNetwork => Defect::AddressOutsideNetwork,
            });
        }
        for clash in &problems.clashes {
            let mut users: Vec<ResourceId> =
                clash.resources.iter().map(|user| self.ids.resources[*user]).collect();
            users.sort_unstable();
            let users: Arc<[ResourceId]> = users.into();
            let kind = match clash.kind {
                Identifier::Address => IdentifierKind::Address,
                Identifier::DnsName => IdentifierKind::DnsName,
                Identifier::Volume => IdentifierKind::Volume,
            };
            for user in users.iter() {
                let resource = &mut resources[*user];
                match clash.reserved_by {
                    Some(ReservedBy::Node(_)) => resource.defect = Some(Defect::NameOfNode),
                    Some(ReservedBy::Cluster) => resource.defect = Some(Defect::NameOfCluster),
                    None => {
                        resource
                            .shared_identifiers
                            .push(SharedIdentifier { kind, users: Arc::clone(&users) });
                    }
                }
            }
        }
    }
}
