//! Cluster resource types and their display names.

use super::keywords::{Synonyms, canonical_keyword, find_keyword};

/// The type of a cluster resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are display names")]
pub enum ResourceType {
    PhysicalDisk,
    IpAddress,
    NetworkName,
    SqlServer,
    SqlServerAgent,
    GenericService,
    FileShareWitness,
    CloudWitness,
    GenericApplication,
    FileServer,
    DistributedTransactionCoordinator,
    AvailabilityGroup,
    DistributedNetworkName,
    Other,
}

impl ResourceType {
    /// The resource types that callboard knows, with their display names.
    pub const NAMED: [(ResourceType, &'static str); 18] = [
        (ResourceType::PhysicalDisk, "Physical Disk"),
        (ResourceType::IpAddress, "IP Address"),
        (ResourceType::IpAddress, "IPv6 Address"),
        (ResourceType::IpAddress, "IPv6 Tunnel Address"),
        (ResourceType::IpAddress, "Disjoint IPv4 Address"),
        (ResourceType::IpAddress, "Disjoint IPv6 Address"),
        (ResourceType::NetworkName, "Network Name"),
        (ResourceType::SqlServer, "SQL Server"),
        (ResourceType::SqlServerAgent, "SQL Server Agent"),
        (ResourceType::GenericService, "Generic Service"),
        (ResourceType::FileShareWitness, "File Share Witness"),
        (ResourceType::CloudWitness, "Cloud Witness"),
        (ResourceType::GenericApplication, "Generic Application"),
        (ResourceType::FileServer, "File Server"),
        (ResourceType::FileServer, "File Share"),
        (ResourceType::DistributedTransactionCoordinator, "Distributed Transaction Coordinator"),
        (ResourceType::AvailabilityGroup, "SQL Server Availability Group"),
        (ResourceType::DistributedNetworkName, "Distributed Network Name"),
    ];

    /// Whether the simulator has specific behavior for this resource type. Other types only come online and
    /// go offline.
    pub fn is_modelled(self) -> bool {
        !matches!(
            self,
            ResourceType::GenericApplication
                | ResourceType::FileServer
                | ResourceType::DistributedTransactionCoordinator
                | ResourceType::AvailabilityGroup
                | ResourceType::DistributedNetworkName
                | ResourceType::Other
        )
    }

    /// Parses the name of a resource type in any known spelling. Unknown types become `Other`.
    pub fn named(name: &str) -> ResourceType {
        let name = display_name(name);
        ResourceType::NAMED
            .iter()
            .find(|(_, known)| Some(*known) == name)
            .map_or(ResourceType::Other, |(kind, _)| *kind)
    }
}

/// Localized and alternative names of resource types.
pub(crate) const TYPE_NAME_SYNONYMS: Synonyms = &[
    &["Physical Disk", "Physischer Datenträger", "Disque physique", "Disco físico"],
    &["IP Address", "IPv4 Address", "IP-Adresse", "Adresse IP", "Dirección IP"],
    &["Network Name", "SQL Network Name", "Netzwerkname", "Nom réseau", "Nombre de red"],
    &["Generic Service", "Allgemeiner Dienst", "Service générique", "Servicio genérico"],
    &["File Share Witness", "File Share Quorum Witness", "Dateifreigabenzeuge"],
    &["SQL Server Agent", "SQL Agent"],
    &["SQL Server Availability Group", "Availability Group"],
    &["Distributed Transaction Coordinator", "MSDTC", "DTC"],
    &["Virtual Machine"],
];

/// Returns the standard display name for a spelling such as `PhysicalDisk` or `SQL Server (DWH)`, if the type
/// is known.
pub fn display_name(written: &str) -> Option<&'static str> {
    if let Some((_, name)) = ResourceType::NAMED.iter().find(|(_, name)| *name == written) {
        return Some(name);
    }
    let kind = written.split('(').next().unwrap_or(written);
    find_keyword(kind, &ResourceType::NAMED.map(|(_, name)| name))
        .or_else(|| canonical_keyword(kind, TYPE_NAME_SYNONYMS))
}
