//! The keys of an estate file, which describes a cluster. The doc comments become the descriptions in the
//! JSON Schema, and `redact` leaves words unchanged that they have in double quotes.

mod cluster;
mod directory;
mod nodes;
mod rates;
mod resources;
mod roles;
mod ssis;

use schemars::JsonSchema;
use serde::Deserialize;

pub use self::cluster::{ClusterDocument, NetworkDocument, QuorumDocument};
pub use self::directory::{AccountDocument, ClientDocument, DirectoryDocument, TrustDocument};
pub use self::nodes::{CpuAndMemoryDocument, NodeDocument, NodesDocument, ServiceDocument};
pub use self::rates::{FailureDocument, PackageRunDocument, RatesDocument, TimingsDocument};
pub use self::resources::{CheckpointDocument, ResourceDocument, ResourceTypeDocument};
pub use self::roles::{AffinityRuleDocument, GroupDocument, GroupSetDocument};
pub use self::ssis::{
    FileDocument, FolderDocument, GrantDocument, IntendedSsisConfigDocument, ShareDocument, SsisDocument,
    TransferDocument,
};
use super::call::{CallDocument, CalledServiceDocument, LogonCheckDocument};
use super::replica::{DirectClientDocument, ReplicaDocument, ServerObjectDocument};
use super::values::Quantity;
use crate::source::Located;
use crate::syntax::field::{Entries, Field};

/// A Windows failover cluster with its nodes, roles and resources, and the files on its nodes and disks.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct EstateDocument {
    /// A name for the estate, shown in output. Default: `estate`.
    pub name: Field<String>,
    /// The release of Windows Server on every node: "2008", "2008 R2", "2012", "2012 R2", "2016", "2019",
    /// "2022" or "2025". Failure detection, quorum, draining and defaults follow it. If nodes state the next
    /// release, this is the functional level of the cluster. Required.
    pub windows_server: Field<String>,
    /// The release of SQL Server: "2005" to "2025". Nodes and replicas may state another. For SSIS it decides
    /// the service name, registry key and paths. A resource may run the SSIS service of another release only
    /// if both are installed. Default: unknown.
    pub sql_server: Field<String>,
    /// The SSIS service name and registry key that validation expects: "sql2005" to "sql2025", or
    /// "seed-strict". The latter expects `MsDtsServer` and the number 100, as in Microsoft's original
    /// procedure, whatever is installed. Default: the profile of `sql-server`.
    pub profile: Field<String>,
    /// 1 if the estate was read from SQL Server, which shows no roles but availability groups. Answers then
    /// say that they know no others. Default 0.
    pub only_availability_groups: Field<super::values::Flag>,
    /// Cluster-wide properties.
    pub cluster: ClusterDocument,
    /// The quorum configuration and the witness.
    pub quorum: QuorumDocument,
    /// Default settings for all nodes of the cluster.
    pub nodes: NodesDocument,
    /// The nodes (servers) of the cluster.
    pub node: Vec<Located<NodeDocument>>,
    /// The cluster networks. Default: one network that connects all nodes.
    pub network: Vec<Located<NetworkDocument>>,
    /// The roles (resource groups).
    pub group: Vec<Located<GroupDocument>>,
    /// Health check intervals and timeouts per resource type.
    pub resource_type: Vec<Located<ResourceTypeDocument>>,
    /// Group sets, 2016 and later: which roles start before which.
    pub group_set: Vec<Located<GroupSetDocument>>,
    /// Affinity rules, 2022 and later: which roles run together or apart.
    pub affinity_rule: Vec<Located<AffinityRuleDocument>>,
    /// The cluster resources, such as disks, addresses and services.
    #[serde(deserialize_with = "crate::syntax::exact_list::deserialize")]
    pub resource: Vec<Located<ResourceDocument>>,
    /// Registry checkpoints: keys that the cluster restores on the next owner node.
    pub checkpoint: Vec<Located<CheckpointDocument>>,
    /// Shared folders outside the cluster.
    pub share: Vec<Located<ShareDocument>>,
    /// The intended placement and configuration of the SSIS (Integration Services) service.
    pub ssis: SsisDocument,
    /// The Active Directory accounts that matter for Kerberos delegation.
    pub directory: DirectoryDocument,
    /// The users and their computers: those who call services, and those who manage SSIS packages in
    /// Management Studio.
    pub client: Vec<Located<ClientDocument>>,
    /// The times that resources need to start and stop, and nodes to boot.
    pub timings: TimingsDocument,
    /// Failure rates and repair times, from which `callboard sample` estimates downtime.
    pub rates: RatesDocument,
    /// The cost of sending a package between the SSIS service and msdb.
    pub transfer: TransferDocument,
    /// Overrides for the values that callboard assumes because Microsoft does not document them, by
    /// assumption name.
    pub assumptions: Entries<Quantity>,
    /// Validation warnings that you know and accept.
    pub acknowledge: Vec<Located<AcknowledgeDocument>>,
    /// Promises that must hold after faults.
    pub promise: Vec<Located<PromiseDocument>>,
    /// The keys of this table whose values were not read from the real cluster. A result that depends on one
    /// of them says so.
    pub unknown: Vec<Located<String>>,
    /// The replicas of availability groups.
    pub replica: Vec<Located<ReplicaDocument>>,
    /// The services that clients reach through calls: web sites, SQL Servers, shares and others.
    pub service: Vec<Located<CalledServiceDocument>>,
    /// The calls from clients to services, and between services.
    pub call: Vec<Located<CallDocument>>,
    /// Where the nodes run: "on-premises", "azure" or "aws". In a cloud, clients follow a role to another node
    /// only with a load balancer, a distributed network name, or a subnet for each node. Default
    /// "on-premises".
    pub platform: Field<String>,
    /// The logins, jobs and other objects that are not the same on all replicas of an availability group.
    pub server_object: Vec<Located<ServerObjectDocument>>,
    /// The computers that use the databases of an availability group without its listener.
    pub direct_client: Vec<Located<DirectClientDocument>>,
    /// 1 if the estate rests on the answers and defaults of `callboard new`. Results then say so, and an
    /// import replaces them. Default 0.
    pub from_answers: Field<super::values::Flag>,
    /// The warnings of `callboard import`. While one could decide, `report` does not say that nothing needs fixing.
    pub import_warning: Vec<Located<ImportWarningDocument>>,
    /// The results of checks on the computers of the calls, such as their clocks.
    pub logon_check: Vec<Located<LogonCheckDocument>>,
}

/// A warning of `callboard import`. Delete it to accept it: the next import does not bring it back.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ImportWarningDocument {
    /// The file and line that the warning is about. Default: none.
    pub source: Field<String>,
    /// The text of the warning. Default: none.
    pub text: Field<String>,
    /// 0 if no verdict on this cluster needs what was not read. It is then listed as not checked. Default 1.
    pub could_decide: Field<super::values::Flag>,
    /// The state that it reports: "down", "quarantined", "isolated", "no-quorum" or "unseen" for a node, "disconnected",
    /// "suspended", "stalled", "stopped" or "no-connect-grant" for a replica, "unasked" for a clustered instance.
    /// Default: none.
    pub kind: Field<String>,
    /// The node or instance that is in this state, or was not read. Default: none.
    pub object: Field<String>,
    /// The availability group of that replica. Default: none.
    pub availability_group: Field<String>,
}

/// A validation warning that you know and accept.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct AcknowledgeDocument {
    /// The code of the validation rule, such as `SSIS001`. All its warnings are acknowledged.
    pub rule: Field<String>,
    /// Why you accept the warning, printed with the finding. A missing reason gets a warning (SYN012).
    pub reason: Field<String>,
    /// The expiry date as `YYYY-MM-DD`, printed with the reason.
    /// An expired acknowledgment no longer applies, and gets a warning (SYN012).
    pub until: Field<String>,
}

impl AcknowledgeDocument {
    /// Returns the date of `until`, if it is one.
    pub(crate) fn last_day(&self) -> Option<jiff::civil::Date> {
        self.until.text()?.trim().parse().ok()
    }
}

/// A promise: what a client can do, or the state of a role or resource, or both. `sweep` looks for faults
/// that break it, and `run` checks it if the scenario has `promises` in `[expect]`.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct PromiseDocument {
    /// The client whose request for SSIS packages must succeed for the promise to hold.
    pub client: Field<String>,
    /// The request of the client that must be allowed: "list-msdb", "load-msdb", "save-msdb",
    /// "list-file-system", "load-file-system" or "save-file-system".
    pub can: Field<String>,
    /// The SSIS package that the client must be able to load, save or find in a list.
    pub package: Field<String>,
    /// The resource that must be in the state that the key `is` gives. Use this or `group`.
    pub resource: Field<String>,
    /// The role that must be in the state that the key `is` gives. Use this or `resource`.
    pub group: Field<String>,
    /// The state that the role or resource must be in, spelled as in a scenario's `[expect]`, or
    /// "as-intended": SSIS is Online with the intended configuration.
    pub is: Field<String>,
    /// How soon after the last fault the promise must hold. Default: once the cluster is stable.
    pub within: Field<Quantity>,
    /// The faults after which the promise must hold: "any-one-loss", "any-two-losses" or "any-losses" of
    /// nodes, or "any-one-fault", "any-two-faults" or "any-faults" of any kind. The words without a number
    /// mean as many as `sweep` simulates. Only "site-loss" covers the loss of a site, and it covers nothing
    /// else. Required.
    pub after: Field<String>,
}
