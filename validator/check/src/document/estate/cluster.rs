//! The estate keys for the cluster, its quorum and its networks.

use schemars::JsonSchema;
use serde::Deserialize;

use crate::document::values::{Flag, Quantity};
use crate::source::Located;
use crate::syntax::field::Field;

/// Cluster-wide properties, with Microsoft's names and units.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ClusterDocument {
    /// The name of the cluster. Default: empty.
    pub name: Field<String>,
    /// SameSubnetDelay, 250 to 2000 ms: the time between heartbeats within a subnet. Default 1000.
    pub same_subnet_delay: Field<Quantity>,
    /// SameSubnetThreshold, 3 to 120 (at most 10 on 2008 and 2008 R2): the missed heartbeats after which a
    /// node in the same subnet is unreachable. Default by release: 5, 10 (2016, and 2012 R2 with the
    /// assumption `kb3153887`) or 20 (2019 and later).
    pub same_subnet_threshold: Field<u32>,
    /// CrossSubnetDelay, 250 to 4000 ms: the time between heartbeats across subnets. Default 1000.
    pub cross_subnet_delay: Field<Quantity>,
    /// CrossSubnetThreshold, 3 to 120 (at most 10 on 2008, and 20 on 2008 R2): the missed heartbeats after
    /// which a node in another subnet is unreachable. Default by release: 5 or 20 (updated 2012 R2 and
    /// later).
    pub cross_subnet_threshold: Field<u32>,
    /// CrossSiteDelay, 250 to 4000 ms, 2016 and later: the time between heartbeats across sites. Default
    /// 1000.
    pub cross_site_delay: Field<Quantity>,
    /// CrossSiteThreshold, 3 to 120, 2016 and later: the missed heartbeats after which a node in another site
    /// is unreachable. Default 20.
    pub cross_site_threshold: Field<u32>,
    /// ClusSvcRegroupTickInMilliseconds, 50 to 1000: the time unit of a regroup, in which the nodes agree on
    /// cluster membership. A regroup in which every node answers takes two ticks, and a join three. Default
    /// 300.
    pub clus_svc_regroup_tick_in_milliseconds: Field<Quantity>,
    /// ClusSvcRegroupOpeningTimeout, 1 to 20 s: a regroup waits this long, plus
    /// `clus-svc-regroup-stage-timeout`, for a node that does not answer. Default 5.
    pub clus_svc_regroup_opening_timeout: Field<Quantity>,
    /// Another spelling of `clus-svc-regroup-opening-timeout`.
    pub clus_svc_regroup_opening_timeout_in_seconds: Field<Quantity>,
    /// ClusSvcRegroupStageTimeout, 2 to 30 s: a regroup waits this long, plus
    /// `clus-svc-regroup-opening-timeout`, for a node that does not answer. Default 5; 2022: 15.
    pub clus_svc_regroup_stage_timeout: Field<Quantity>,
    /// Another spelling of `clus-svc-regroup-stage-timeout`.
    pub clus_svc_regroup_stage_timeout_in_seconds: Field<Quantity>,
    /// ClusSvcRegroupPruningTimeout, 1 to 30 s: the extra time for a regroup when some nodes cannot reach
    /// each other. Default 5.
    pub clus_svc_regroup_pruning_timeout: Field<Quantity>,
    /// Another spelling of `clus-svc-regroup-pruning-timeout`.
    pub clus_svc_regroup_pruning_timeout_in_seconds: Field<Quantity>,
    /// WitnessRestartInterval, 5 to 1440 min: the time between retries of a failed file share witness. For a
    /// disk or cloud witness see the assumption `witness-retry`. Default 15.
    pub witness_restart_interval: Field<Quantity>,
    /// ClusSvcHangTimeout in s, 6 or more: how long the Cluster service may be unresponsive. Default 60;
    /// 2022: 135.
    pub clus_svc_hang_timeout: Field<Quantity>,
    /// HangRecoveryAction, taken when the Cluster service hangs: 0 (nothing), 1 (log), 2 (end the process), 3
    /// and 4 (stop the machine), 5 (break into a debugger, simulated as 1), 6 (dump and end the process). 4
    /// and 5 need 2012, and 6 needs 2019. Default 3; 2019 and later 6.
    pub hang_recovery_action: Field<u32>,
    /// RequestReplyTimeout, 5 to 1440 min: a node that does not answer cluster database updates for this
    /// long is removed. Default 60.
    pub request_reply_timeout: Field<Quantity>,
    /// ResiliencyLevel, 2016 and later: 1 isolates only a node that still runs but is disconnected, 2 every
    /// node that loses membership. Only virtual machines stay on an isolated node. Default 2.
    pub resiliency_level: Field<u32>,
    /// ResiliencyDefaultPeriod in s, 2016 and later: how long virtual machines stay on an isolated node.
    /// Default 240.
    pub resiliency_default_period: Field<Quantity>,
    /// QuarantineThreshold, from 1, 2016 and later: a node that loses membership this often within an hour is
    /// quarantined. Default 3.
    pub quarantine_threshold: Field<u32>,
    /// QuarantineDuration in s, 2016 and later: how long a quarantined node cannot rejoin. Default 7200.
    pub quarantine_duration: Field<Quantity>,
    /// QuorumArbitrationTimeMax, 1 to 3600 s: arbitration for the witness fails if it takes longer. Default
    /// 20 (2008: 60).
    pub quorum_arbitration_time_max: Field<Quantity>,
    /// DiskArbInterval in s, from 1: how often the owner node renews the reservation of a disk. The
    /// assumption `disk-challenge-wait` defaults to twice this value. Default 3.
    pub disk_arb_interval: Field<Quantity>,
    /// DynamicQuorum, 2012 and later: whether the cluster adjusts the votes as nodes leave and join. Default
    /// 1; always 0 on earlier releases.
    pub dynamic_quorum: Field<Flag>,
    /// DrainOnShutdown, 2012 R2 and later: whether a node that is stopped moves its roles away first. Default
    /// 1; always 0 on earlier releases.
    pub drain_on_shutdown: Field<Flag>,
    /// ShutdownTimeoutInMinutes, 0 to 1440: after this a stopping node leaves the cluster, even if resources
    /// are still online. Default 20. With the Hyper-V role the default of Windows grows with the memory, so
    /// state it.
    pub shutdown_timeout_in_minutes: Field<Quantity>,
    /// DisableGroupPreferredOwnerRandomization, 2008 and 2008 R2 only: a role without preferred owners goes
    /// to the next node in order, not to a random one. Default 0.
    pub disable_group_preferred_owner_randomization: Field<Flag>,
    /// LowerQuorumPriorityNodeID: the node that loses its vote when the number of votes must be odd. One
    /// source calls it deprecated from 2016 on, in favor of `preferred-site`. Default: none.
    pub lower_quorum_priority_node_id: Field<u16>,
    /// ClusterEnforcedAntiAffinity: roles that share an anti-affinity class, or that a rule keeps apart,
    /// never come online on one node. Roles that are already online together stay until they restart. Default
    /// 0.
    pub cluster_enforced_anti_affinity: Field<Flag>,
    /// PreferredSite, 2016 and later: the site in which roles without a preferred site of their own start
    /// with the cluster. Default: none.
    pub preferred_site: Field<String>,
    /// IgnorePersistentStateOnStartup: no role but the core group starts with the cluster. Default 0.
    pub ignore_persistent_state_on_startup: Field<Flag>,
    /// ClusterGroupWaitDelay, 2012 and later, 0 to 3600 s: how long a role waits at cluster start for its
    /// default or preferred owner. Default 120.
    pub cluster_group_wait_delay: Field<Quantity>,
    /// GroupDependencyTimeout in s, 2016 and later: how long a role waits for the sets that its group set
    /// depends on. Default 600.
    pub group_dependency_timeout: Field<Quantity>,
    /// The keys of this table whose values were not read from the real cluster. A result that depends on one
    /// of them says so.
    pub unknown: Vec<Located<String>>,
    /// The Id of the cluster, which distinguishes it from another cluster of the same name. Default: unknown.
    pub id: Field<String>,
    /// FixQuorum: the cluster runs with forced quorum, until a majority of its votes is back. Default 0.
    pub fix_quorum: Field<Flag>,
}

/// The quorum configuration, which decides who votes.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct QuorumDocument {
    /// QuorumType: "NodeMajority", "NodeAndDiskMajority", "NodeAndFileShareMajority", "NodeAndCloudMajority",
    /// "Majority" or "DiskOnly" (only the disk votes). Every type but "NodeMajority" and "Majority" needs a
    /// `quorum-resource`. Default: derived from the witness.
    pub quorum_type: Field<String>,
    /// QuorumResource: the witness, which is a `Physical Disk`, `File Share Witness` or `Cloud Witness`
    /// resource of `Cluster Group`. Default: no witness.
    pub quorum_resource: Field<String>,
    /// ArbitrationDelay of a file share or cloud witness, 0 to 60 s: how long a node that does not hold the
    /// witness waits before it may take it. A disk witness uses the assumption `disk-challenge-wait`. Default
    /// 6.
    pub arbitration_delay: Field<Quantity>,
    /// The keys of this table whose values were not read from the real cluster. A result that depends on one
    /// of them says so.
    pub unknown: Vec<Located<String>>,
}

/// A cluster network, over which its nodes reach each other.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct NetworkDocument {
    /// The name of the network. Required.
    pub name: Field<String>,
    /// Role: 0 (not used by the cluster), 1 (heartbeats only) or 3 (heartbeats and clients). Default 3.
    pub role: Field<Quantity>,
    /// The nodes that have an adapter in this network. Default: every node.
    pub nodes: Field<Vec<Located<String>>>,
    /// The keys of this table whose values were not read from the real cluster. A result that depends on one
    /// of them says so.
    pub unknown: Vec<Located<String>>,
    /// Address: the address of the subnet. Rules and `serve` use it; routing is not simulated.
    pub address: Field<String>,
    /// AddressMask: the mask of the subnet. Rules and `serve` use it; routing is not simulated.
    pub address_mask: Field<String>,
    /// The nodes whose adapter in this network has failed. A simulation begins with `network-cut` for each.
    /// Default: none.
    pub failed_adapters: Vec<Located<String>>,
}
