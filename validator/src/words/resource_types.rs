//! Types of resources by their names.

use super::keywords::{Synonyms, one_of, plain};

/// A resource type.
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
    /// The types that mean something here, with their display names.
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

    /// Whether it is simulated with a behavior of its own, rather than as something that comes online and goes offline.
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

    /// The type of that name, however it is spelled.
    pub fn named(name: &str) -> ResourceType {
        let name = display_name(name);
        ResourceType::NAMED
            .iter()
            .find(|(_, known)| Some(*known) == name)
            .map_or(ResourceType::Other, |(kind, _)| *kind)
    }
}

/// Other names under which Windows and its documentation show a type.
pub(crate) const OTHER_NAMES: Synonyms = &[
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

/// The display name of a known type: of `PhysicalDisk`, or of `SQL Server (DWH)`, as Setup names the resource.
pub fn display_name(written: &str) -> Option<&'static str> {
    if let Some((_, name)) = ResourceType::NAMED.iter().find(|(_, name)| *name == written) {
        return Some(name);
    }
    let kind = written.split('(').next().unwrap_or(written);
    one_of(kind, &ResourceType::NAMED.map(|(_, name)| name)).or_else(|| plain(kind, OTHER_NAMES))
}
