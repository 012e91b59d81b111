//! The PowerShell commands that show the values of estate keys on a real cluster.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::object::Object;
use callboard_sim::model::unknown::UnknownFact;

use super::{Key, TableKind};

/// A source of imported data: the output of one command, or one section of the file that `collect.ps1`
/// writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the variants are named after what they list")]
pub enum Listing {
    Cluster,
    Quorum,
    Nodes,
    Networks,
    Interfaces,
    FaultDomains,
    Roles,
    PreferredOwners,
    Resources,
    PossibleOwners,
    Dependencies,
    /// The private properties of resources.
    Parameters,
    Checkpoints,
    ResourceTypes,
    GroupSets,
    AffinityRules,
    Volumes,
    Replicas,
    Services,
    /// The registry entry, files and permissions of SSIS.
    Ssis,
    Accounts,
}

impl Listing {
    /// Returns the command that produces this output, for advice to the user.
    pub fn command(self) -> &'static str {
        match self {
            Listing::Cluster => "Get-Cluster | Format-List *",
            Listing::Quorum => "Get-ClusterQuorum | Format-List *",
            Listing::Nodes => "Get-ClusterNode | Format-List *",
            Listing::Networks => "Get-ClusterNetwork | Format-List *",
            Listing::Interfaces => "Get-ClusterNetworkInterface | Format-List *",
            Listing::FaultDomains => "Get-ClusterFaultDomain | Format-List *",
            Listing::Roles => "Get-ClusterGroup | Format-List *",
            Listing::PreferredOwners => "Get-ClusterGroup | Get-ClusterOwnerNode | Format-List *",
            Listing::Resources => "Get-ClusterResource | Format-List *",
            Listing::PossibleOwners => "Get-ClusterResource | Get-ClusterOwnerNode | Format-List *",
            Listing::Dependencies => "Get-ClusterResource | Get-ClusterResourceDependency | Format-List *",
            Listing::ResourceTypes => "Get-ClusterResourceType | Format-List *",
            Listing::GroupSets => "Get-ClusterGroupSet | Format-List *",
            Listing::AffinityRules => "Get-ClusterAffinityRule | Format-List *",
            Listing::Replicas => "the query for replicas, run on the primary (callboard import --query)",
            // No cmdlet is suggested, because a list of all parameters would expose the access key of a cloud
            // witness.
            Listing::Parameters
            | Listing::Checkpoints
            | Listing::Volumes
            | Listing::Services
            | Listing::Ssis
            | Listing::Accounts => "collect.ps1, run on each node (callboard import --collector)",
        }
    }
}

/// Returns the command that shows a value missing from the estate. `None` if the user must enter it by hand.
pub fn reading_command(estate: &Estate, fact: &UnknownFact) -> Option<&'static str> {
    let tables: &[TableKind] = match fact.of {
        Object::Network(_) => &[TableKind::Network],
        Object::Node(_) => &[TableKind::Node],
        Object::Group(_) => &[TableKind::Role],
        Object::Resource(_) => &[TableKind::Resource],
        _ => &[TableKind::Estate, TableKind::Cluster, TableKind::Quorum],
    };
    let listing = match (tables.iter().find_map(|table| table.key(fact.key))?, fact.of) {
        // SQL Server sets the possible owners of an availability group from its replicas.
        (Key::PossibleOwners, Object::Resource(id)) if estate.resources[id].is_availability_group() => {
            Listing::Replicas
        }
        (key, _) => key.row().read_by?,
    };
    Some(listing.command())
}
