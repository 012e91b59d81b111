//! The PowerShell commands that show the values of estate keys on a real cluster.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::object::Object;
use callboard_sim::model::unknown::UnknownFact;

use super::{Key, TableKind};

/// A source of imported data: the output of one command, or one section of the file that `collect.ps1`
/// writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the variants are named after what they list")]
pub enum ExportSource {
    Cluster,
    Quorum,
    Nodes,
    Networks,
    NetworkInterfaces,
    FaultDomains,
    Roles,
    PreferredOwners,
    Resources,
    PossibleOwners,
    Dependencies,
    /// The private properties (parameters) of cluster resources.
    ResourceParameters,
    Checkpoints,
    ResourceTypes,
    GroupSets,
    AffinityRules,
    Volumes,
    Replicas,
    Services,
    /// The registry value, configuration files and permissions of the SSIS service.
    SsisSettings,
    Accounts,
}

impl ExportSource {
    /// Returns the command that shows this data on a real cluster, as advice for the user.
    pub fn command(self) -> &'static str {
        match self {
            ExportSource::Cluster => "Get-Cluster | Format-List *",
            ExportSource::Quorum => "Get-ClusterQuorum | Format-List *",
            ExportSource::Nodes => "Get-ClusterNode | Format-List *",
            ExportSource::Networks => "Get-ClusterNetwork | Format-List *",
            ExportSource::NetworkInterfaces => "Get-ClusterNetworkInterface | Format-List *",
            ExportSource::FaultDomains => "Get-ClusterFaultDomain | Format-List *",
            ExportSource::Roles => "Get-ClusterGroup | Format-List *",
            ExportSource::PreferredOwners => "Get-ClusterGroup | Get-ClusterOwnerNode | Format-List *",
            ExportSource::Resources => "Get-ClusterResource | Format-List *",
            ExportSource::PossibleOwners => "Get-ClusterResource | Get-ClusterOwnerNode | Format-List *",
            ExportSource::Dependencies => {
                "Get-ClusterResource | Get-ClusterResourceDependency | Format-List *"
            }
            ExportSource::ResourceTypes => "Get-ClusterResourceType | Format-List *",
            ExportSource::GroupSets => "Get-ClusterGroupSet | Format-List *",
            ExportSource::AffinityRules => "Get-ClusterAffinityRule | Format-List *",
            ExportSource::Replicas => "the query for replicas, run on the primary (callboard import --query)",
            // No cmdlet is suggested, because a list of all parameters would expose the access key of a cloud
            // witness.
            ExportSource::ResourceParameters
            | ExportSource::Checkpoints
            | ExportSource::Volumes
            | ExportSource::Services
            | ExportSource::SsisSettings
            | ExportSource::Accounts => "collect.ps1, run on each node (callboard import --collector)",
        }
    }
}

/// Returns the export that has a value missing from the estate. `None` if the user must enter it by hand.
pub fn source_of_unknown_fact(estate: &Estate, fact: &UnknownFact) -> Option<ExportSource> {
    let tables: &[TableKind] = match fact.of {
        Object::Network(_) => &[TableKind::Network],
        Object::Node(_) => &[TableKind::Node],
        Object::Group(_) => &[TableKind::Role],
        Object::Resource(_) => &[TableKind::Resource],
        _ => &[TableKind::Estate, TableKind::Cluster, TableKind::Quorum],
    };
    Some(match (tables.iter().find_map(|table| table.key(fact.key))?, fact.of) {
        // SQL Server sets the possible owners of an availability group from its replicas.
        (Key::PossibleOwners, Object::Resource(id)) if estate.resources[id].is_availability_group() => {
            ExportSource::Replicas
        }
        (key, _) => key.row().export_source?,
    })
}
