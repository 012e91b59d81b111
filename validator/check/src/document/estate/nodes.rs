//! The estate keys for nodes and their Windows services.

use schemars::JsonSchema;
use serde::Deserialize;

use super::{FileDocument, FolderDocument};
use crate::document::values::{Flag, Quantity};
use crate::source::Located;
use crate::syntax::field::Field;

/// Default settings for all nodes of the cluster.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct NodesDocument {
    /// The default capacity of a node. CLU008 compares it with the load of the resources that are online
    /// there. Default: not checked.
    pub capacity: CpuAndMemoryDocument,
}

/// The capacity of a node, or the load of an online resource, in units of your choice, such as cores and GB.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
#[schemars(rename = "UnitsDocument")]
pub struct CpuAndMemoryDocument {
    /// Processing power, as a whole number such as the number of cores.
    pub cpu: Field<u32>,
    /// Memory, as a whole number such as GB.
    pub memory: Field<u32>,
}

/// A server that is a member of the cluster.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct NodeDocument {
    /// The computer name of the node. Required.
    pub name: Field<String>,
    /// NodeID, 0 to 65535 and unique, given in join order. It sets the order of nodes, for example in a
    /// failover. Default: the position in the file, from 1.
    pub node_id: Field<u16>,
    /// NodeWeight: 1 when the node has a vote. Default 1.
    pub node_weight: Field<Flag>,
    /// DynamicWeight: 0 if dynamic quorum has taken the vote of this node, to make the total odd. It settles
    /// only that choice, and only at the start. `import` writes it, and `diff` ignores it. Default: chance.
    pub dynamic_weight: Field<Flag>,
    /// The subnet of the node's cluster network address. In the form `192.0.2.0/24`, it limits the IP
    /// addresses that can be online on the node. Nodes of different subnets use the CrossSubnet
    /// heartbeat settings.
    pub subnet: Field<String>,
    /// The site of the node, 2016 and later. Nodes of different sites use the CrossSite settings, and roles
    /// stay in their site where they can. Default: none.
    pub site: Field<String>,
    /// The initial state of the node: "Up", "Paused" or "Down". A node that is down has no power and cannot
    /// own a role; the votes are those after it left. A paused node keeps its vote and its roles, accepts no
    /// others, and stays paused after a reboot. Default "Up".
    pub state: Field<String>,
    /// A registry export of the node
    /// (`reg export "HKLM\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS" n2.reg`), relative to this file.
    /// Default: its registry is unknown.
    pub registry: Field<String>,
    /// Registry keys, relative to HKEY_LOCAL_MACHINE, that a process on the node keeps open. The cluster
    /// cannot restore a checkpoint over them, so the resource comes online with the node's own values (event
    /// 1024).
    pub open_keys: Vec<Located<String>>,
    /// Users and groups that have remote DCOM access to SSIS. On Windows this needs both membership in
    /// Distributed COM Users and launch, activation and access permissions in dcomcnfg. `Everyone` and
    /// `Authenticated Users` match all users. Default: not checked.
    pub dcom_access: Field<Vec<Located<String>>>,
    /// The node's CPU and memory capacity. Default: the capacity in `nodes`; without either, the load is not
    /// checked.
    pub capacity: CpuAndMemoryDocument,
    /// The time at which the collector ran on this node, such as `2026-03-14T20:00:00Z`. `import` writes it,
    /// pages show it, and `diff` ignores it. Default: none.
    pub read_at: Field<String>,
    /// The release of Windows Server on this node during a rolling upgrade, such as "2019". Default: that of
    /// the estate.
    pub windows_server: Field<String>,
    /// The release of the SQL Server instances on this node during an upgrade, such as "2022". A failover
    /// cluster instance runs only on nodes with the release of its owner node. Default: that of the estate.
    pub sql_server: Field<String>,
    /// Services installed on the node.
    pub service: Vec<Located<ServiceDocument>>,
    /// Files on the node's own disks.
    pub file: Vec<Located<FileDocument>>,
    /// Folders on the node's own disks.
    pub folder: Vec<Located<FolderDocument>>,
    /// The keys of this table whose values were not read from the real cluster. A result that depends on one
    /// of them says so.
    pub unknown: Vec<Located<String>>,
    /// 1 if Windows waits for a restart. Default 0.
    pub restart_pending: Field<Flag>,
    /// The IP addresses of the node's own adapters. Default: not read.
    pub addresses: Vec<Located<String>>,
    /// 1 if SSIS has no DCOM permissions of its own here. `import` states it only if another node has `dcom-access`.
    /// Default 0.
    pub default_dcom_access: Field<Flag>,
    /// The files and folders that the collector looked for on the node's own disks. Those that are not listed do not exist, and all
    /// other paths are unknown. `import` writes it, and `diff` ignores it. Default: not stated.
    pub looked_for: Field<Vec<Located<String>>>,
    /// The names of the registry values that the collector looked for: "ServiceConfigFile". Any other value that
    /// `registry` lacks is unknown. `import` writes it, and `diff` ignores it. Default: that one if the node has
    /// `read-at`, else all.
    pub looked_for_values: Field<Vec<Located<String>>>,
}

/// A Windows service on a node.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ServiceDocument {
    /// The short name of the service, as `sc.exe query state= all` shows it: `MsDtsServer130`, `MSSQLSERVER`,
    /// `MSSQL$INSTANCE`. The last two are instances of SQL Server, stand-alone or clustered. Required.
    pub name: Field<String>,
    /// The startup type: "Automatic", "Manual" or "Disabled". An Automatic service starts at boot, before the
    /// cluster brings its disks online. Default "Automatic", as setup leaves it.
    pub start_type: Field<String>,
    /// The account that the service runs under, in any spelling: `NetworkService`, `NT AUTHORITY\SYSTEM`,
    /// `DOMAIN\user` or `user@domain.example`. From SQL Server 2012 on, setup uses an account such as
    /// `NT SERVICE\MsDtsServer130`. Default `NT AUTHORITY\NETWORK SERVICE`.
    pub account: Field<String>,
    /// The delay of the recovery action "Restart the Service", in ms. It is simulated only if the assumption
    /// `scm-recovery` is `on`. Default: no such action.
    pub restart_service_after: Field<Quantity>,
    /// SQL Server: the build that is installed on this node, such as `16.0.4135.4`. Default: not checked.
    pub product_version: Field<String>,
    /// SQL Server: the local tempdb folders that this node lacks. With any, the instance does not start here.
    /// An empty list means none. Default: not checked.
    pub missing_folders: Field<Vec<Located<String>>>,
    /// SQL Server: the state of the instance's TLS certificate on this node: "self-signed" if none is
    /// configured, "present", "expired", "not-found" (it may be in the service account's store),
    /// "no-private-key" or "missing". With the last two, the instance does
    /// not start here. Default: not checked.
    pub certificate: Field<String>,
    /// 1 if the instance of a replica is stopped, or its Agent although that starts automatically, or the Cluster
    /// service of a node that is Down. Default 0.
    pub stopped: Field<Flag>,
}
