//! The estate keys for roles, group sets and affinity rules.

use schemars::JsonSchema;
use serde::Deserialize;

use crate::document::values::{Flag, Quantity};
use crate::source::Located;
use crate::syntax::field::Field;

/// A role (resource group): resources that always move together.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct GroupDocument {
    /// The name of the role. `Cluster Group` is the core group. Required.
    pub name: Field<String>,
    /// OwnerNode: the node that runs the role when a scenario starts. It must be up. Default: the first node
    /// that is up.
    pub owner_node: Field<String>,
    /// PreferredOwners: the nodes on which the role should run, best first. Default: none.
    pub preferred_owners: Field<Vec<Located<String>>>,
    /// FailoverThreshold: how often the role may fail over after resource failures within FailoverPeriod.
    /// Default 4294967295, which means nodes - 1.
    pub failover_threshold: Field<u32>,
    /// FailoverPeriod, 0 to 1193 h: the time within which failovers count toward FailoverThreshold. Default
    /// 6.
    pub failover_period: Field<Quantity>,
    /// Priority, 2012 and later: 3000 ("High"), 2000 ("Medium"), 1000 ("Low") or 0 ("NoAutoStart"). After a
    /// cluster start, after a node loss and in a drain, lower priorities wait until no role of a higher one
    /// is pending. With 0 the cluster moves the role, and an administrator must bring it online. Default
    /// 2000.
    pub priority: Field<Quantity>,
    /// PersistentState: whether the role starts with the cluster. An administrator sets it by bringing the
    /// role or one of its resources online, and clears it by taking the role offline. Default: whether it has
    /// a resource that is "Online", or an availability group that should be.
    pub persistent_state: Field<Flag>,
    /// ColdStartSetting, 2016 and later: 0 ("Always"), 1 ("DoNotStart") or 2 ("Allowed"). With 1 the role
    /// does not start with the cluster. Default 0.
    pub cold_start_setting: Field<Quantity>,
    /// DefaultOwner, 2012 and later: the node on which an administrator last placed the role, by NodeID or
    /// name. When the cluster starts the role goes there, else to its first preferred owner, else to the
    /// first node. Moving it or bringing it online by hand changes the value. Default: none.
    pub default_owner: Field<Quantity>,
    /// GroupStartDelay, 2012 R2 and later, 0 to 1800000 ms: an extra wait before the role comes online after
    /// a cluster start or a node loss. A move, or a failover after a failed resource, is not delayed. Default
    /// 0.
    pub group_start_delay: Field<Quantity>,
    /// AutoFailbackType: 0 (`Prevent`) or 1 (`Allow`). With 1 and preferred owners, the role fails back as
    /// soon as a more preferred owner is up. Default 0.
    pub auto_failback_type: Field<Quantity>,
    /// FailbackWindowStart: the hour from which the role may fail back, 0 to 23, or -1 for no window. A
    /// window needs both hours, and runs past midnight if the start is later than the end. Default -1.
    pub failback_window_start: Field<i64>,
    /// FailbackWindowEnd: the hour until which the role may fail back, 0 to 23, or -1 for no window. A window
    /// needs both hours. Default -1.
    pub failback_window_end: Field<i64>,
    /// AntiAffinityClassNames: roles that share a class are kept on different nodes where that is possible.
    /// Default: none.
    pub anti_affinity_class_names: Field<Vec<Located<String>>>,
    /// ResiliencyPeriod in s, 2016 and later: how long the role's virtual machines (resources of the type
    /// `Virtual Machine`) stay on an isolated node before they fail over. Default: that of the cluster, as
    /// with 0.
    pub resiliency_period: Field<Quantity>,
    /// PreferredSite, 2016 and later: the site in which the role starts with the cluster. Default: that of
    /// the cluster.
    pub preferred_site: Field<String>,
    /// The keys of this table whose values were not read from the real cluster. A result that depends on one
    /// of them says so.
    pub unknown: Vec<Located<String>>,
    /// The localized name of the core cluster group on a non-English server, such as Clustergruppe. An estate
    /// always calls that group `Cluster Group`. Default: its `name`.
    pub real_name: Field<String>,
}

/// A group set: its roles start after the sets it depends on.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct GroupSetDocument {
    /// The name of the group set. Required.
    pub name: Field<String>,
    /// The roles in this group set. A role is in one set at most.
    pub groups: Vec<Located<String>>,
    /// The group sets that must be ready before this one starts.
    pub depends_on: Vec<Located<String>>,
    /// StartupSetting: whether a role counts as started once it begins to come online ("Delay") or once it is
    /// "Online". Default "Delay".
    pub startup_setting: Field<String>,
    /// StartupCount: how many of the set's roles must have started: 4294967295 (all), 0 (a majority) or a
    /// number. Default all.
    pub startup_count: Field<u32>,
    /// StartupDelay in s: the delay from the start of a group set's roles until the set counts as ready.
    /// Default 20.
    pub startup_delay: Field<Quantity>,
}

/// An affinity rule, which keeps roles together or apart.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct AffinityRuleDocument {
    /// The name of the affinity rule. Required.
    pub name: Field<String>,
    /// RuleType: "SameNode", "DifferentNode", "SameFaultDomain" or "DifferentFaultDomain". A fault domain is
    /// a site, and a node without a site is one by itself. Required.
    #[serde(rename = "type")]
    pub kind: Field<String>,
    /// The roles that the affinity rule keeps together or apart.
    pub groups: Vec<Located<String>>,
    /// Whether the affinity rule is enabled. Default 1.
    pub enabled: Field<Flag>,
}
