//! The types of cluster resources. All that differs between them, apart from simulated behavior, is in one
//! table.

use callboard_sim::model::time::Millis;

use self::ResourceType::*;
use super::keywords::same_word;

/// The type of a cluster resource, as far as rules and the simulator tell types apart.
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

/// One row of [`RESOURCE_TYPES`].
#[derive(Debug, Clone, Copy)]
pub struct ResourceTypeInfo {
    /// The variant by which code knows the type; `Other` if none needs to.
    pub kind: ResourceType,
    /// The display name.
    pub name: &'static str,
    /// Translations and other spellings of the name.
    pub synonyms: &'static [&'static str],
    /// Whether the name is also recognized in another case or with other punctuation.
    ignores_case: bool,
    is_modelled: bool,
    /// The assumed time to come online.
    pub(crate) online_time: Millis,
    /// The assumed time to go offline.
    pub(crate) offline_time: Millis,
    /// Whether it was observed to report a failure without a health check (`observed:O-023`, `O-042`).
    pub(crate) reports_at_once: bool,
    /// The types that it must depend on (`wsfc:W-DEP-08`).
    pub(crate) requires: &'static [ResourceType],
    /// The word in the pseudonyms of such resources.
    pub noun: &'static str,
    /// Whether a script can create it from the estate. Others need a disk, a setup program or a wizard.
    pub is_scriptable: bool,
    /// The usual reason why it does not come online, unless that is the start of a service.
    pub start_failure: Option<&'static str>,
    /// The `GroupType` that the wizard gives a role with such a resource, after its rank. The lowest wins.
    pub group_type: Option<(u8, &'static str)>,
    /// Private properties that cmdlets list, but that no key of an estate holds.
    pub blank_properties: &'static [&'static str],
}

#[doc(hidden)]
pub const IPV6_ADDRESS_TYPE: &str = "IPv6 Address";

/// A type that only comes online and goes offline.
const PLAIN: ResourceTypeInfo = ResourceTypeInfo {
    kind: Other,
    name: "",
    synonyms: &[],
    ignores_case: true,
    is_modelled: false,
    online_time: Millis::seconds(1),
    offline_time: Millis::seconds(1),
    reports_at_once: false,
    requires: &[],
    noun: "resource",
    is_scriptable: false,
    start_failure: None,
    group_type: None,
    blank_properties: &[],
};
const MODELLED: ResourceTypeInfo = ResourceTypeInfo { is_modelled: true, ..PLAIN };
const ADDRESS: ResourceTypeInfo =
    ResourceTypeInfo { kind: IpAddress, reports_at_once: true, noun: "address", ..MODELLED };
pub(crate) const VIRTUAL_MACHINE: ResourceTypeInfo =
    ResourceTypeInfo { name: "Virtual Machine", group_type: Some((1, "VirtualMachine")), ..PLAIN };

/// The resource types that callboard knows. The first row of a [`ResourceType`] has its usual name.
#[rustfmt::skip]
pub const RESOURCE_TYPES: &[ResourceTypeInfo] = { use ResourceTypeInfo as Row; &[
    Row { name: "Physical Disk", kind: PhysicalDisk, online_time: Millis::seconds(3), noun: "disk",
        synonyms: &["Physischer Datenträger", "Disque physique", "Disco físico"],
        start_failure: Some("the node has no path to the disk."), ..MODELLED },
    Row { name: "IP Address", is_scriptable: true,
        synonyms: &["IPv4 Address", "IP-Adresse", "Adresse IP", "Dirección IP"],
        start_failure: Some("another computer has the address, or the node is not in its network."),
        ..ADDRESS },
    Row { name: IPV6_ADDRESS_TYPE, ..ADDRESS },
    Row { name: "IPv6 Tunnel Address", ..ADDRESS },
    Row { name: "Disjoint IPv4 Address", ..ADDRESS },
    Row { name: "Disjoint IPv6 Address", ..ADDRESS },
    Row { name: "Network Name", kind: NetworkName, online_time: Millis::seconds(5), noun: "host",
        synonyms: &["SQL Network Name", "Netzwerkname", "Nom réseau", "Nombre de red"],
        requires: &[IpAddress], is_scriptable: true,
        start_failure: Some("the cluster may not create the computer object (event 1194)."), ..MODELLED },
    Row { name: "SQL Server", kind: SqlServer, online_time: Millis::seconds(15),
        group_type: Some((0, "Unknown")), ..MODELLED },
    Row { name: "SQL Server Agent", kind: SqlServerAgent, online_time: Millis::seconds(3),
        synonyms: &["SQL Agent"], ..MODELLED },
    Row { name: "Generic Service", kind: GenericService, noun: "service",
        online_time: Millis::seconds(3), offline_time: Millis::seconds(2),
        synonyms: &["Allgemeiner Dienst", "Service générique", "Servicio genérico"],
        is_scriptable: true, group_type: Some((4, "GenericService")), ..MODELLED },
    Row { name: "File Share Witness", kind: FileShareWitness, noun: "witness",
        synonyms: &["File Share Quorum Witness", "Dateifreigabenzeuge"], ..MODELLED },
    Row { name: "Cloud Witness", kind: CloudWitness, noun: "witness",
        blank_properties: &["AccountName", "EndpointInfo"], ..MODELLED },
    Row { name: "Generic Application", kind: GenericApplication, reports_at_once: true, is_scriptable: true,
        group_type: Some((5, "GenericApplication")), blank_properties: &["CurrentDirectory"], ..PLAIN },
    Row { name: "File Server", kind: FileServer, group_type: Some((2, "FileServer")), ..PLAIN },
    Row { name: "File Share", kind: FileServer, ..PLAIN },
    Row { name: "Distributed Transaction Coordinator", kind: DistributedTransactionCoordinator,
        synonyms: &["MSDTC", "DTC"], requires: &[NetworkName, PhysicalDisk], group_type: Some((3, "Dtc")),
        ..PLAIN },
    Row { name: "SQL Server Availability Group", kind: AvailabilityGroup, synonyms: &["Availability Group"],
        ..PLAIN },
    Row { name: "Distributed Network Name", kind: DistributedNetworkName, noun: "host", ..MODELLED },
    Row { name: "Generic Script", ignores_case: false, blank_properties: &["ScriptFilepath"], ..PLAIN },
    VIRTUAL_MACHINE,
]};

/// The name of the group for spare disks, in the languages of Windows Server.
pub const AVAILABLE_STORAGE_NAMES: [&str; 16] = [
    "Available Storage",
    "Verfügbarer Speicher",
    "Stockage disponible",
    "Almacenamiento disponible",
    "Archiviazione disponibile",
    "Spazio di archiviazione disponibile",
    "Armazenamento Disponível",
    "Beschikbare opslag",
    "Dostępny magazyn",
    "Tillgängligt lagringsutrymme",
    "Kullanılabilir Depolama",
    "Доступное хранилище",
    "使用可能記憶域",
    "可用存储",
    "可用存放裝置",
    "사용 가능한 저장소",
];

/// Further type names in exports, from `clusapi.h` and from SQL Server. Nothing else is known about them.
#[rustfmt::skip]
pub const OTHER_TYPE_NAMES: &[&str] = &[
    "ClusterAwareUpdatingResource", "DFS Replicated Folder", "DHCP Service", "Distributed File System",
    "File Share Quorum Witness", "Health Service", "iSCSI Target Server", "Majority Node Set",
    "Microsoft iSNS", "MSMQ", "MSMQTriggers", "Network File System", "NFS Share", "Print Spooler",
    "Scale Out File Server", "SDDC Management", "SQL Server FILESTREAM Share", "SQL Server Fulltext",
    "Storage Policies", "Storage Pool", "Storage QoS Policy Manager", "Storage Replica", "Task Scheduler",
    "User Manager", "Virtual Machine Cluster WMI", "Virtual Machine Configuration",
    "Virtual Machine Replication Broker", "Virtual Machine Replication Coordinator",
    "Volume Shadow Copy Service Task", "WINS Service",
];

impl ResourceTypeInfo {
    /// Returns the row with exactly this display name, or that of a type about which nothing is known.
    pub fn named(name: &str) -> &'static ResourceTypeInfo {
        RESOURCE_TYPES.iter().find(|row| row.name == name).unwrap_or(&PLAIN)
    }

    /// Returns the row for a name in any known spelling.
    pub fn parse(written: &str) -> &'static ResourceTypeInfo {
        Self::named(display_name(written).unwrap_or(written))
    }
}

impl ResourceType {
    /// The resource types that have a variant, with their display names.
    pub const NAMED: [(ResourceType, &'static str); 18] = {
        let (mut named, mut at) = ([(Other, ""); 18], 0);
        while at < named.len() {
            named[at] = (RESOURCE_TYPES[at].kind, RESOURCE_TYPES[at].name);
            at += 1;
        }
        named
    };

    /// Returns the usual display name; empty for `Other`.
    pub fn name(self) -> &'static str {
        self.info().name
    }

    /// Whether the simulator has specific behavior for this resource type. Other types only come online and
    /// go offline.
    pub(crate) fn is_modelled(self) -> bool {
        self.info().is_modelled
    }

    /// Parses the name of a resource type in any known spelling. Unknown types become `Other`.
    pub fn named(name: &str) -> ResourceType {
        ResourceTypeInfo::parse(name).kind
    }

    fn info(self) -> &'static ResourceTypeInfo {
        RESOURCE_TYPES.iter().find(|row| row.kind == self && self != Other).unwrap_or(&PLAIN)
    }
}

/// Returns the standard display name for a spelling such as `PhysicalDisk` or `SQL Server (DWH)`, if the type
/// is known.
pub fn display_name(written: &str) -> Option<&'static str> {
    let rows = || RESOURCE_TYPES.iter().filter(|row| row.ignores_case);
    let kind = written.split('(').next().unwrap_or(written);
    let is_spelling = |row: &&ResourceTypeInfo| {
        same_word(row.name, kind) || row.synonyms.iter().any(|synonym| same_word(synonym, kind))
    };
    // Most input is already standard, so the cheap exact comparison comes first.
    rows().find(|row| row.name == written).or_else(|| rows().find(is_spelling)).map(|row| row.name)
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn named_lists_exactly_the_rows_with_a_variant() {
        let rows = RESOURCE_TYPES.iter().filter(|row| row.kind != Other);
        assert_eq!(rows.map(|row| (row.kind, row.name)).collect::<Vec<_>>(), ResourceType::NAMED);
    }

    #[test]
    fn each_spelling_finds_its_own_row() {
        for row in RESOURCE_TYPES {
            for spelling in row.synonyms.iter().chain([&row.name]) {
                assert_eq!(ResourceTypeInfo::parse(spelling).name, row.name);
            }
        }
    }
}
