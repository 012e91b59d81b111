//! The key table, with one row for each key of an estate file. Properties are listed in an order in which
//! they can be set.

use callboard_sim::model::version::WindowsVersion::{Ws2012, Ws2012R2, Ws2016, Ws2022};

use self::TableKind as T;
use super::DefaultValue::{Derived, Empty, FromCluster, FromResource, Required};
use super::SettingEffect::{AtOnce, NextStart, StopsResource};
use super::StringKind::{self as M, Account, Node, Path, Role};
use super::ValueType::{self, *};
use super::row::{
    annotation, common_property, private_property, set_by_cluster, set_by_cmdlet, set_manually, table_member,
};
use super::{DefaultValue, EnumCodes, ExportSource as L, KeyInfo, NOT_SET};
use crate::document::values::Unit::{Hours, Milliseconds, Minutes, Seconds};
use crate::words::keywords::{FAILBACK_TYPES, NETWORK_ROLES, QUORUM_TYPES, RESTART_ACTIONS, START_TYPES};
use crate::words::resource_types::ResourceType::{self, *};

/// Generates `TableKind`, `Key` and the rows from a list of tables and their keys.
macro_rules! keys {
    ($($table:ident [$($header:literal)|+] $(in $listing:path)? { $($key:ident $($name:literal)|+ => $row:expr,)* })*) => {
        /// A kind of TOML table in an estate file, such as `[cluster]` or `[[node]]`.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs, reason = "the variants are named after their headers")]
        pub enum TableKind { $($table),* }

        /// A key of an estate file. Keys of the same name in different tables are different variants.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs, reason = "docs/keys.md describes them")]
        pub enum Key { $($($key,)*)* }

        static ROWS: &[KeyInfo] = &[$($($row.in_table(TableKind::$table, TableKind::$table.listing(), &[$($name),+]),)*)*];

        impl Key {
            /// Every key of an estate file, in the order of the key table.
            pub const ALL: &[Key] = &[$($(Key::$key,)*)*];

            /// Returns the metadata of this estate key, such as its type and default.
            pub const fn row(self) -> &'static KeyInfo {
                &ROWS[self as usize]
            }
        }

        impl TableKind {
            /// Every kind of TOML table in an estate file.
            pub const ALL: &[TableKind] = &[$(TableKind::$table),*];

            /// Finds a table by the last part of its header. An empty header means the top level of the file.
            pub(crate) fn from_header(header: &str) -> Option<TableKind> {
                match header {
                    $($($header)|+ => Some(TableKind::$table),)*
                    _ => None,
                }
            }

            /// Finds an estate key of this TOML table by name.
            pub fn key(self, name: &str) -> Option<Key> {
                match self {
                    $(TableKind::$table => match name {
                        $($($name)|+ => Some(Key::$key),)*
                        _ => None,
                    },)*
                }
            }

            /// Returns the command that lists the objects of this table with their common properties.
            pub const fn listing(self) -> Option<L> {
                match self {
                    $($(TableKind::$table => Some($listing),)?)*
                    _ => None,
                }
            }
        }
    };
}

const MAX: u32 = u32::MAX;
/// The largest `int` of SQL Server.
const MAX_INT: u32 = i32::MAX.cast_unsigned();
const ANY_COUNT: ValueType = Number(0, MAX);
const PORT: ValueType = Number(0, 65_535);
const ANY_MS: ValueType = Time(Milliseconds, 0, MAX);
const ANY_SECONDS: ValueType = Time(Seconds, 0, MAX);
const KEYWORD_TEXT: ValueType = Text(M::Other);
const SQL_STATES: &[&str] = &["clean", "warning", "error"];
const SQL_STATE: ValueType = NamedEnum(&[&["clean"], &["warning"], &["error"]]);

const PRIORITY_CODES: EnumCodes =
    &[(0, &["NoAutoStart"]), (1000, &["Low"]), (2000, &["Medium"]), (3000, &["High"])];
const COLD_START_CODES: EnumCodes = &[(0, &["Always"]), (1, &["DoNotStart"]), (2, &["Allowed"])];
const RESILIENCY_LEVELS: EnumCodes =
    &[(1, &["1", "IsolateOnSpecialHeartbeat"]), (2, &["2", "AlwaysIsolate"])];
const NETWORK_ROLE_CODES: EnumCodes = &[(0, NETWORK_ROLES[0]), (1, NETWORK_ROLES[1]), (3, NETWORK_ROLES[2])];
const FAILBACK_CODES: EnumCodes = &[(0, FAILBACK_TYPES[0]), (1, FAILBACK_TYPES[1])];
const RESTART_ACTION_CODES: EnumCodes =
    &[(0, RESTART_ACTIONS[0]), (1, RESTART_ACTIONS[1]), (2, RESTART_ACTIONS[2])];

const DISK_TYPES: &[ResourceType] = &[PhysicalDisk];
const SQL_SERVER_TYPES: &[ResourceType] = &[SqlServer];
const AVAILABILITY_GROUP_TYPES: &[ResourceType] = &[AvailabilityGroup];
const SQL_HEALTH_TYPES: &[ResourceType] = &[SqlServer, AvailabilityGroup];

const CANNOT_RENAME: &str = "names cannot change during a simulation";
const CANNOT_CHANGE_FOLDERS: &str = "folders cannot change during a simulation";
const ONLY_INITIAL_STATE: &str =
    "it sets only the initial state; use `online`, `offline`, `node-start` or `node-stop`";
const MAY_HOLD_PASSWORD: &str = "it may hold a password";
const NOT_IN_POWERSHELL_MODULE: &str =
    "the objects of the module are those of a recent release, and do not have it";
const NO_GROUP_SET_CMDLETS: &str = "the module has no cmdlets for group sets and affinity rules";
const NO_DIRECTORY_CMDLETS: &str = "the module has no cmdlets for Active Directory";

const fn default_keyword(default: &'static str) -> DefaultValue {
    DefaultValue::Keyword(default)
}

keys! {
    Estate [""] {
        EstateName "name" => table_member(Text(M::FreeText)),
        WindowsServer "windows-server" => set_manually(Text(M::WindowsRelease)).read_by(L::Nodes),
        SqlServerRelease "sql-server" => set_manually(Text(M::SqlRelease)),
        Profile "profile" => annotation(KEYWORD_TEXT).default_is(Derived("that of `sql-server`")),
        Cluster "cluster" => table_member(Table(T::Cluster)).read_by(L::Cluster),
        Quorum "quorum" => table_member(Table(T::Quorum)).read_by(L::Quorum),
        NodeDefaults "nodes" => annotation(Table(T::NodeDefaults)),
        Nodes "node" => set_by_cmdlet(Table(T::Node)).read_by(L::Nodes),
        Networks "network" => table_member(Table(T::Network)).read_by(L::Networks),
        Roles "group" => set_by_cmdlet(Table(T::Role)).read_by(L::Roles),
        Resources "resource" => set_by_cmdlet(Table(T::Resource)).read_by(L::Resources),
        Checkpoints "checkpoint" => set_by_cmdlet(Table(T::Checkpoint)).read_by(L::Checkpoints)
            .not_settable("use `checkpoint-add` or `checkpoint-remove`"),
        ResourceTypes "resource-type" => set_manually(Table(T::ResourceType)).effect(AtOnce).read_by(L::ResourceTypes),
        GroupSets "group-set" => set_manually(Table(T::GroupSet)).effect(AtOnce).since(Ws2016).read_by(L::GroupSets),
        AffinityRules "affinity-rule" => set_manually(Table(T::AffinityRule)).effect(AtOnce).since(Ws2022).read_by(L::AffinityRules),
        Shares "share" => set_manually(Table(T::Share)).read_by(L::Ssis),
        Directory "directory" => set_manually(Table(T::Directory)).effect(AtOnce).read_by(L::Accounts),
        Replicas "replica" => set_manually(Table(T::Replica)).read_by(L::Replicas),
        Ssis "ssis" => annotation(Table(T::Ssis)),
        Clients "client" => annotation(Table(T::Client)),
        Timings "timings" => annotation(Table(T::Timings)),
        Rates "rates" => annotation(Table(T::Rates)),
        Transfer "transfer" => annotation(Table(T::Transfer)),
        Assumptions "assumptions" => annotation(Entries),
        Acknowledgements "acknowledge" => annotation(Table(T::Acknowledgement)),
        Promises "promise" => annotation(Table(T::Promise)),
        CalledServices "service" => annotation(Table(T::CalledService)),
        Calls "call" => annotation(Table(T::Call)),
    }

    Cluster ["cluster"] in L::Cluster {
        ClusterName "name" => set_by_cluster(Text(M::Host)).read_by(L::Cluster).not_settable(CANNOT_RENAME),
        ClusterId "id" => set_by_cluster(KEYWORD_TEXT).windows_name("Id").not_settable("the Id of a cluster cannot change"),
        SameSubnetDelay "same-subnet-delay" => common_property("SameSubnetDelay", Time(Milliseconds, 250, 2000)).default(1000),
        SameSubnetThreshold "same-subnet-threshold" => common_property("SameSubnetThreshold", Number(3, 120)).represents_listing()
            .default_is(FromCluster("5; 10 from an updated 2012 R2 on; 20 from 2019 on", |it| it.same_subnet.threshold)),
        CrossSubnetDelay "cross-subnet-delay" => common_property("CrossSubnetDelay", Time(Milliseconds, 250, 4000)).default(1000),
        CrossSubnetThreshold "cross-subnet-threshold" => common_property("CrossSubnetThreshold", Number(3, 120))
            .default_is(FromCluster("5; 20 from an updated 2012 R2 on", |it| it.cross_subnet.threshold)),
        CrossSiteDelay "cross-site-delay" => common_property("CrossSiteDelay", Time(Milliseconds, 250, 4000)).default(1000).since(Ws2016),
        CrossSiteThreshold "cross-site-threshold" => common_property("CrossSiteThreshold", Number(3, 120)).default(20).since(Ws2016),
        RegroupTick "clus-svc-regroup-tick-in-milliseconds" => common_property("ClusSvcRegroupTickInMilliseconds", Time(Milliseconds, 50, 1000)).default(300),
        WitnessRestartInterval "witness-restart-interval" => common_property("WitnessRestartInterval", Time(Minutes, 5, 1440)).default(15),
        ClusSvcHangTimeout "clus-svc-hang-timeout" => common_property("ClusSvcHangTimeout", Time(Seconds, 6, MAX)).default(60),
        RequestReplyTimeout "request-reply-timeout" => common_property("RequestReplyTimeout", Time(Minutes, 5, 1440)).default(60),
        ResiliencyDefaultPeriod "resiliency-default-period" => common_property("ResiliencyDefaultPeriod", ANY_SECONDS).default(240).since(Ws2016),
        QuarantineThreshold "quarantine-threshold" => common_property("QuarantineThreshold", Number(1, MAX)).default(3).since(Ws2016),
        QuarantineDuration "quarantine-duration" => common_property("QuarantineDuration", ANY_SECONDS).default(7200).since(Ws2016),
        QuorumArbitrationTimeMax "quorum-arbitration-time-max" => common_property("QuorumArbitrationTimeMax", Time(Seconds, 1, 3600))
            .default_is(FromCluster("20; 60 in 2008", |it| it.quorum_arbitration_time_max.0 / 1000)),
        DynamicQuorum "dynamic-quorum" => common_property("DynamicQuorum", Flag).windows_alias("DynamicQuorumEnabled").default(1).since(Ws2012),
        DrainOnShutdown "drain-on-shutdown" => common_property("DrainOnShutdown", Flag).default(1).since(Ws2012R2),
        ShutdownTimeout "shutdown-timeout-in-minutes" => common_property("ShutdownTimeoutInMinutes", Time(Minutes, 0, 1440)).default(20),
        ClusterGroupWaitDelay "cluster-group-wait-delay" => common_property("ClusterGroupWaitDelay", Time(Seconds, 0, 3600)).default(120).since(Ws2012),
        GroupDependencyTimeout "group-dependency-timeout" => common_property("GroupDependencyTimeout", ANY_SECONDS).default(600).since(Ws2016),
        HangRecoveryAction "hang-recovery-action" => common_property("HangRecoveryAction", Number(0, 6))
            .default_is(FromCluster("3; 6 from 2019 on", |it| if it.windows.ends_hung_service() { 6 } else { 3 })),
        ResiliencyLevel "resiliency-level" => common_property("ResiliencyLevel", NumericEnum(RESILIENCY_LEVELS)).kept_as_written(&["1", "2"]).default(2).since(Ws2016),
        LowerQuorumPriorityNodeId "lower-quorum-priority-node-id" => common_property("LowerQuorumPriorityNodeId", NodeId).omitted_default(0).since(Ws2012R2),
        EnforcedAntiAffinity "cluster-enforced-anti-affinity" => common_property("ClusterEnforcedAntiAffinity", Flag).default(0),
        IgnorePersistentStateOnStartup "ignore-persistent-state-on-startup" => common_property("IgnorePersistentStateOnStartup", Flag).default(0),
        ClusterPreferredSite "preferred-site" => common_property("PreferredSite", Text(M::Site)).default_is(Empty).since(Ws2016),
        DiskArbInterval "disk-arb-interval" => set_manually(Time(Seconds, 1, MAX)).effect(AtOnce).default(3),
        DisablePreferredOwnerRandomization "disable-group-preferred-owner-randomization" => set_manually(Flag).effect(AtOnce).default(0)
            .windows_name("DisableGroupPreferredOwnerRandomization").not_served(NOT_IN_POWERSHELL_MODULE),
        RegroupOpeningTimeout "clus-svc-regroup-opening-timeout" | "clus-svc-regroup-opening-timeout-in-seconds" =>
            set_manually(Time(Seconds, 1, 20)).windows_name("ClusSvcRegroupOpeningTimeout").not_served(NOT_IN_POWERSHELL_MODULE).effect(AtOnce).default(5),
        RegroupStageTimeout "clus-svc-regroup-stage-timeout" | "clus-svc-regroup-stage-timeout-in-seconds" =>
            set_manually(Time(Seconds, 2, 30)).windows_name("ClusSvcRegroupStageTimeout").effect(AtOnce).default(5),
        RegroupPruningTimeout "clus-svc-regroup-pruning-timeout" | "clus-svc-regroup-pruning-timeout-in-seconds" =>
            set_manually(Time(Seconds, 1, 30)).windows_name("ClusSvcRegroupPruningTimeout").not_served(NOT_IN_POWERSHELL_MODULE).effect(AtOnce).default(5),
    }

    Quorum ["quorum"] in L::Quorum {
        QuorumType "quorum-type" => set_by_cmdlet(NamedEnum(QUORUM_TYPES)).windows_name("QuorumType").default_is(Derived("that of the witness")),
        QuorumResource "quorum-resource" => set_by_cmdlet(Text(M::Resource)).windows_name("QuorumResource").default_is(Empty),
        ArbitrationDelay "arbitration-delay" => set_manually(Time(Seconds, 0, 60)).windows_name("ArbitrationDelay").read_by(L::Parameters)
            .effect(AtOnce).default(6).since(Ws2012),
    }

    Network ["network"] in L::Networks {
        NetworkName "name" => set_by_cmdlet(Text(M::Network)).read_by(L::Networks),
        NetworkRole "role" => common_property("Role", NumericEnum(NETWORK_ROLE_CODES)).default(3),
        NetworkNodes "nodes" => set_manually(Set(Node)).read_by(L::Interfaces).default_is(Derived("every node")),
        NetworkAddress "address" => set_manually(Text(M::IpAddress)).windows_name("Address"),
        NetworkMask "address-mask" => set_manually(Text(M::SubnetMask)).windows_name("AddressMask"),
    }

    Node ["node"] in L::Nodes {
        NodeName "name" => set_by_cmdlet(Text(Node)).read_by(L::Nodes).not_settable(CANNOT_RENAME),
        NodeId "node-id" => set_by_cluster(PORT).windows_name("Id").default_is(Derived("its position in the file"))
            .not_settable("a NodeID cannot change during a simulation"),
        NodeState "state" => set_by_cmdlet(NamedEnum(&[&["Up"], &["Paused"], &["Down"]])).kept_as_written(&["Up", "Paused", "Down"]).windows_name("State").default_is(default_keyword("Up"))
            .not_settable(ONLY_INITIAL_STATE),
        NodeWeight "node-weight" => common_property("NodeWeight", Flag).default(1),
        Subnet "subnet" => set_manually(Text(M::Host)).read_by(L::Interfaces),
        NodeSite "site" => set_manually(Text(M::Site)).effect(AtOnce).since(Ws2016).read_by(L::FaultDomains),
        DcomAccess "dcom-access" => set_manually(Set(Account)).windows_alias("DcomAccess").effect(AtOnce).read_by(L::Ssis),
        Registry "registry" => set_by_cmdlet(Text(M::RegistryFile)).read_by(L::Ssis).not_settable("use `registry-edit`"),
        Services "service" => set_by_cmdlet(Table(T::Service)).read_by(L::Services)
            .not_settable("services cannot be installed or removed during a simulation"),
        NodeFiles "file" => set_by_cmdlet(Table(T::File)).read_by(L::Ssis).not_settable("use `file-edit`"),
        NodeFolders "folder" => set_by_cmdlet(Table(T::Folder)).read_by(L::Ssis).not_settable(CANNOT_CHANGE_FOLDERS),
        NodeCapacity "capacity" => annotation(Table(T::Units)),
        OpenKeys "open-keys" => annotation(Set(M::RegistryKey)),
    }

    Role ["group"] in L::Roles {
        RoleName "name" => set_by_cmdlet(Text(Role)).read_by(L::Roles).not_settable(CANNOT_RENAME),
        RealName "real-name" => set_by_cluster(KEYWORD_TEXT).read_by(L::Roles).not_settable(CANNOT_RENAME),
        OwnerNode "owner-node" => set_by_cmdlet(Text(Node)).windows_name("OwnerNode").default_is(Derived("the first node that is up"))
            .not_settable("it sets only the initial owner; use `move`"),
        PreferredOwners "preferred-owners" => set_by_cmdlet(Sequence(Node)).windows_name("OwnerNodes").windows_alias("PreferredOwners")
            .read_by(L::PreferredOwners).default_is(Empty),
        RolePersistentState "persistent-state" => set_by_cluster(Flag).windows_name("PersistentState")
            .default_is(Derived("whether one of its resources is online")),
        DefaultOwner "default-owner" => set_by_cluster(NodeId).windows_name("DefaultOwner").not_set_means("none").omitted_default(NOT_SET).since(Ws2012),
        FailoverThreshold "failover-threshold" => common_property("FailoverThreshold", ANY_COUNT).not_set_means("nodes - 1").omitted_default(NOT_SET),
        FailoverPeriod "failover-period" => common_property("FailoverPeriod", Time(Hours, 0, 1193)).default(6),
        Priority "priority" => common_property("Priority", NumericEnum(PRIORITY_CODES)).kept_as_written(&["NoAutoStart", "Low", "Medium", "High"]).default(2000).since(Ws2012),
        ColdStartSetting "cold-start-setting" => common_property("ColdStartSetting", NumericEnum(COLD_START_CODES)).kept_as_written(&["Always", "DoNotStart", "Allowed"]).omitted_default(0).since(Ws2016),
        FailbackWindowStart "failback-window-start" => common_property("FailbackWindowStart", HourOfDay).not_set_means("no window").omitted_default(NOT_SET),
        FailbackWindowEnd "failback-window-end" => common_property("FailbackWindowEnd", HourOfDay).not_set_means("no window").omitted_default(NOT_SET),
        AutoFailbackType "auto-failback-type" => common_property("AutoFailbackType", NumericEnum(FAILBACK_CODES)).default(0),
        ResiliencyPeriod "resiliency-period" => common_property("ResiliencyPeriod", ANY_SECONDS).not_set_means("the cluster's").omitted_default(NOT_SET).since(Ws2016),
        AntiAffinityClassNames "anti-affinity-class-names" => common_property("AntiAffinityClassNames", Set(M::ObjectName)).default_is(Empty).represents_listing(),
        RolePreferredSite "preferred-site" => common_property("PreferredSite", Text(M::Site)).default_is(Empty).since(Ws2016),
        GroupStartDelay "group-start-delay" => set_manually(Time(Milliseconds, 0, 1_800_000)).windows_name("GroupStartDelay").not_served(NOT_IN_POWERSHELL_MODULE).effect(AtOnce)
            .omitted_default(0).since(Ws2012R2),
    }

    Resource ["resource"] in L::Resources {
        ResourceName "name" => set_by_cmdlet(Text(M::Resource)).read_by(L::Resources).not_settable(CANNOT_RENAME),
        Type "type" => set_by_cmdlet(Text(M::ResourceType)).windows_name("ResourceType").windows_alias("Type")
            .not_settable("the type of a resource cannot change"),
        OwnerGroup "group" => set_by_cmdlet(Text(Role)).windows_name("OwnerGroup").not_settable("a resource cannot change its role during a simulation"),
        ResourceState "state" => set_by_cmdlet(NamedEnum(&[&["Online", "Running"], &["Offline", "Stopped"], &["Failed"]])).windows_name("State")
            .default_is(default_keyword("Online")).not_settable(ONLY_INITIAL_STATE),
        PossibleOwners "possible-owners" => set_by_cmdlet(Set(Node)).windows_name("OwnerNodes").windows_alias("PossibleOwners")
            .read_by(L::PossibleOwners).default_is(Derived("every node")),
        DependsOn "depends-on" => set_by_cmdlet(Dependencies).windows_name("DependencyExpression").read_by(L::Dependencies).default_is(Empty),
        ResourcePersistentState "persistent-state" => set_by_cluster(Flag).windows_name("PersistentState").omitted_value(NOT_SET)
            .default_is(Derived("0 if it is offline, else 1")),
        RestartAction "restart-action" => common_property("RestartAction", NumericEnum(RESTART_ACTION_CODES)).represents_listing()
            .default_is(FromResource("2; assumed for SQL Server Agent", |it| it.restart_action as u64)),
        RestartThreshold "restart-threshold" => common_property("RestartThreshold", ANY_COUNT).default(1),
        RestartPeriod "restart-period" => common_property("RestartPeriod", ANY_MS)
            .default_is(FromResource("900000; 600000 from 2025 on", |it| it.restart_period.0)),
        RestartDelay "restart-delay" => common_property("RestartDelay", ANY_MS).default(500),
        RetryPeriodOnFailure "retry-period-on-failure" => common_property("RetryPeriodOnFailure", ANY_MS).not_set_means("never").default(3_600_000),
        PendingTimeout "pending-timeout" => common_property("PendingTimeout", Time(Milliseconds, 10, MAX)).default(180_000),
        DeadlockTimeout "deadlock-timeout" => common_property("DeadlockTimeout", Time(Milliseconds, 1000, MAX))
            .default_is(FromResource("its type's", |it| it.deadlock_timeout.0)),
        EmbeddedFailureAction "embedded-failure-action" => common_property("EmbeddedFailureAction", Number(0, 2)).default(2),
        LooksAlivePollInterval "looks-alive-poll-interval" => common_property("LooksAlivePollInterval", Time(Milliseconds, 10, MAX))
            .not_set_means("its type's").omitted_default(NOT_SET),
        IsAlivePollInterval "is-alive-poll-interval" => common_property("IsAlivePollInterval", Time(Milliseconds, 10, MAX))
            .not_set_means("its type's").omitted_default(NOT_SET),
        SeparateMonitor "separate-monitor" => common_property("SeparateMonitor", Flag).omitted_default(0).effect(NextStart),
        ServiceName "service-name" => private_property(&[GenericService], "ServiceName", Text(M::Service)).default_is(Required).represents_listing()
            .not_settable("the service of a resource cannot change during a simulation"),
        StartupParameters "startup-parameters" => private_property(&[GenericService], "StartupParameters", Text(M::Secret)).not_collected(MAY_HOLD_PASSWORD),
        UseNetworkName "use-network-name" => private_property(&[GenericService, GenericApplication], "UseNetworkName", Flag).default(0),
        CommandLine "command-line" => private_property(&[GenericApplication], "CommandLine", Text(M::Secret)).default_is(Required).not_collected(MAY_HOLD_PASSWORD),
        Network "network" => private_property(&[IpAddress], "Network", Text(M::Network)).default_is(Derived("the only network for clients")).represents_listing(),
        Address "address" => private_property(&[IpAddress], "Address", Text(M::IpAddress)).default_is(Required),
        SubnetMask "subnet-mask" => private_property(&[IpAddress], "SubnetMask", Text(M::SubnetMask)).default_is(Derived("that of its network")),
        ProbePort "probe-port" => private_property(&[IpAddress], "ProbePort", PORT).omitted_default(0),
        DnsName "dns-name" => private_property(&[NetworkName, DistributedNetworkName], "DnsName", Text(M::NetworkName)).default_is(Required)
            .represents_listing().not_settable(CANNOT_RENAME),
        HostRecordTtl "host-record-ttl" => private_property(&[NetworkName], "HostRecordTTL", ANY_COUNT).default(1200),
        RegisterAllProvidersIp "register-all-providers-ip" => private_property(&[NetworkName], "RegisterAllProvidersIP", Flag).default(0),
        HealthCheckTimeout "health-check-timeout" => private_property(SQL_HEALTH_TYPES, "HealthCheckTimeout", Time(Milliseconds, 15_000, MAX)).effect(AtOnce)
            .default_is(FromResource("30000; 60000 up to SQL Server 2014", |it| it.sql_health().map_or(30_000, |sql| sql.health_check_timeout.0))),
        FailureConditionLevel "failure-condition-level" => private_property(SQL_HEALTH_TYPES, "FailureConditionLevel", Number(0, 5)).default(3).effect(AtOnce),
        LeaseTimeout "lease-timeout" => private_property(AVAILABILITY_GROUP_TYPES, "LeaseTimeout", ANY_MS).default(20_000).represents_listing(),
        SharePath "share-path" => set_by_cmdlet(Text(Path)).for_types(&[FileShareWitness]).windows_name("SharePath").read_by(L::Parameters),
        MaintenanceMode "maintenance-mode" => set_manually(Number(0, 3)).windows_name("MaintenanceMode").effect(AtOnce).omitted_default(0),
        Locked "locked" => set_manually(Flag).effect(AtOnce).default(0),
        VirtualServerName "virtual-server-name" => set_manually(Text(M::NetworkName)).for_types(SQL_SERVER_TYPES).windows_name("VirtualServerName").read_by(L::Parameters)
            .effect(NextStart).default_is(Derived("that of the network name it depends on")).not_settable(CANNOT_RENAME),
        InstanceName "instance-name" => set_manually(Text(M::Instance)).for_types(SQL_SERVER_TYPES).windows_name("InstanceName").read_by(L::Parameters)
            .default_is(default_keyword("MSSQLSERVER")).represents_listing().not_settable(CANNOT_RENAME),
        // SQL Server's tools stop a clustered instance for a new account or password, on whichever node they
        // run, and do not start it again (github.com/dataplat/dbatools/issues/7885).
        SqlServiceAccount "service-account" => set_manually(Text(Account)).for_types(SQL_SERVER_TYPES).read_by(L::Services).effect(StopsResource)
            .default_is(Derived("that of its service on a node")),
        TcpPort "tcp-port" => set_manually(PORT).for_types(SQL_SERVER_TYPES).effect(NextStart).default_is(Derived("1433 for the default instance")),
        TotalSize "total-size" => set_manually(ANY_COUNT).for_types(DISK_TYPES).windows_name("TotalSize").read_by(L::Volumes),
        FileSystem "file-system" => set_manually(KEYWORD_TEXT).for_types(DISK_TYPES).windows_name("FileSystem").read_by(L::Volumes),
        Volumes "volumes" => set_manually(Set(M::Volume)).for_types(DISK_TYPES).read_by(L::Volumes).not_settable("the volumes of a disk cannot change during a simulation"),
        DbFailover "db-failover" => set_manually(Flag).read_by(L::Replicas).for_types(AVAILABILITY_GROUP_TYPES).effect(AtOnce).default(0),
        RequiredSynchronizedSecondaries "required-synchronized-secondaries-to-commit" => set_manually(Number(0, 8)).read_by(L::Replicas).for_types(AVAILABILITY_GROUP_TYPES).default(0),
        Databases "databases" => set_manually(Set(M::ObjectName)).read_by(L::Replicas).for_types(AVAILABILITY_GROUP_TYPES),
        DiskFiles "file" => set_by_cmdlet(Table(T::File)).for_types(DISK_TYPES).read_by(L::Ssis).not_settable("use `file-edit`"),
        DiskFolders "folder" => set_by_cmdlet(Table(T::Folder)).for_types(DISK_TYPES).read_by(L::Ssis).not_settable(CANNOT_CHANGE_FOLDERS),
        Load "load" => annotation(Table(T::Units)),
        OnlineTime "online-time" => annotation(TimeDistribution(Milliseconds)).default_is(Derived("its type's")),
        OfflineTime "offline-time" => annotation(TimeDistribution(Milliseconds)).default_is(Derived("its type's")),
        ReportsProgressEvery "reports-progress-every" => annotation(Time(Milliseconds, 1, MAX)),
        AsynchronousFailureDetection "asynchronous-failure-detection" => annotation(Flag)
            .default_is(Derived("1 for Generic Application and IP Address, else 0")),
        VetoesMoves "vetoes-moves" => annotation(Flag).default(0),
        MsdbPackages "packages" => annotation(Set(M::Package)).for_types(SQL_SERVER_TYPES).not_settable("use `client-save`"),
        SqlSystemState "system-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).for_types(SQL_SERVER_TYPES).default_is(default_keyword("clean")),
        SqlResourceState "resource-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).for_types(SQL_SERVER_TYPES).default_is(default_keyword("clean")),
        SqlQueryProcessingState "query-processing-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).for_types(SQL_SERVER_TYPES).default_is(default_keyword("clean")),
        SqlIoSubsystemState "io-subsystem-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).for_types(SQL_SERVER_TYPES).default_is(default_keyword("clean")),
        SqlEventsState "events-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).for_types(SQL_SERVER_TYPES).default_is(default_keyword("clean")),
    }

    Service ["service"] in L::Services {
        InstalledService "name" => set_by_cmdlet(Text(M::Service)).read_by(L::Services),
        StartType "start-type" => set_by_cmdlet(NamedEnum(START_TYPES)).windows_name("StartMode").default_is(default_keyword("Automatic")),
        ServiceAccount "account" => set_by_cmdlet(Text(Account)).windows_name("StartName").effect(NextStart),
        RestartServiceAfter "restart-service-after" => annotation(ANY_MS),
    }

    File ["file"] {
        FilePath "path" => table_member(Text(Path)),
        FileFrom "from" => table_member(Text(M::ConfigurationFile)),
    }

    Folder ["folder"] {
        FolderPath "path" => table_member(Text(Path)),
        FolderPackages "packages" => annotation(Set(M::Package)),
        Grants "grant" => table_member(Table(T::Grant)),
    }

    Grant ["grant"] {
        GrantTo "to" => table_member(Text(M::AccountList)),
        Rights "rights" => table_member(Set(M::FolderRight)),
    }

    Checkpoint ["checkpoint"] {
        CheckpointResource "resource" => table_member(Text(M::Resource)),
        CheckpointKey "key" => table_member(Text(M::RegistryKey)),
        CheckpointCopy "copy" => set_by_cluster(Text(M::RegistryFile)).default_is(Derived("the values on the owner node")),
    }

    ResourceType ["resource-type"] in L::ResourceTypes {
        TypeName "name" => table_member(Text(M::ResourceType)),
        TypeLooksAlivePollInterval "looks-alive-poll-interval" => table_member(Time(Milliseconds, 1, MAX)).windows_name("LooksAlivePollInterval")
            .not_set_means("never").omitted_default(5000),
        TypeIsAlivePollInterval "is-alive-poll-interval" => table_member(Time(Milliseconds, 1, MAX)).windows_name("IsAlivePollInterval")
            .not_set_means("never").omitted_default(60_000),
        TypeDeadlockTimeout "deadlock-timeout" => table_member(Time(Milliseconds, 30_000, MAX)).windows_name("DeadlockTimeout").omitted_default(300_000),
    }

    GroupSet ["group-set"] in L::GroupSets {
        GroupSetName "name" => table_member(Text(M::ObjectName)),
        GroupSetRoles "groups" => table_member(Set(Role)).windows_name("GroupNames").not_served(NO_GROUP_SET_CMDLETS),
        GroupSetProviders "depends-on" => table_member(Set(M::ObjectName)).windows_name("ProviderNames").not_served(NO_GROUP_SET_CMDLETS),
        StartupSetting "startup-setting" => table_member(NamedEnum(&[&["Delay", "1"], &["Online", "2"]])).kept_as_written(&["Delay", "Online"]).windows_name("StartupDelayTrigger").not_served(NO_GROUP_SET_CMDLETS).default_is(default_keyword("Delay")),
        StartupCount "startup-count" => table_member(ANY_COUNT).windows_name("StartupCount").not_served(NO_GROUP_SET_CMDLETS).not_set_means("all").omitted_default(NOT_SET),
        StartupDelay "startup-delay" => table_member(ANY_SECONDS).windows_name("StartupDelay").not_served(NO_GROUP_SET_CMDLETS).default(20).omitted_value(NOT_SET),
    }

    AffinityRule ["affinity-rule"] in L::AffinityRules {
        AffinityRuleName "name" => table_member(Text(M::ObjectName)),
        AffinityRuleType "type" => table_member(NamedEnum(&[&["SameFaultDomain", "1"], &["SameNode", "2"], &["DifferentFaultDomain", "3"], &["DifferentNode", "4"]]))
            .windows_name("RuleType").not_served(NO_GROUP_SET_CMDLETS),
        AffinityRuleRoles "groups" => table_member(Set(Role)).windows_name("Groups").not_served(NO_GROUP_SET_CMDLETS),
        AffinityRuleEnabled "enabled" => table_member(Flag).windows_name("Enabled").not_served(NO_GROUP_SET_CMDLETS).default(1),
    }

    Replica ["replica"] {
        ReplicaGroup "availability-group" => table_member(Text(M::Resource)).read_by(L::Replicas),
        ReplicaServerName "replica-server-name" => table_member(Text(M::Endpoint)).read_by(L::Replicas),
        AvailabilityMode "availability-mode" => table_member(NamedEnum(&[&["SYNCHRONOUS_COMMIT"], &["ASYNCHRONOUS_COMMIT"]])).read_by(L::Replicas),
        FailoverMode "failover-mode" => table_member(NamedEnum(&[&["AUTOMATIC"], &["MANUAL"]])).read_by(L::Replicas),
        SessionTimeout "session-timeout" => table_member(Time(Seconds, 5, MAX_INT)).read_by(L::Replicas).default(10),
        SynchronizationState "synchronization-state" => set_by_cluster(NamedEnum(&[&["SYNCHRONIZED"], &["SYNCHRONIZING"], &["NOT SYNCHRONIZING"]])).read_by(L::Replicas)
            .default_is(Derived("that of its availability mode")),
        CatchUpTime "catch-up-time" => annotation(Time(Seconds, 0, MAX_INT)).default(0),
        EstimatedDataLoss "estimated-data-loss" => set_by_cluster(Time(Seconds, 0, MAX_INT)).read_by(L::Replicas),
        ReplicaAccount "account" => table_member(Text(Account)).default_is(Derived("that of its instance")),
        GrantedToSystem "granted-to-system" => table_member(Set(M::Other)).default_is(Derived("all that it needs")),
    }

    Share ["share"] {
        UncPath "path" => table_member(Text(Path)),
        ShareSite "site" => table_member(Text(M::Site)),
        ShareFiles "file" => table_member(Table(T::File)),
        ShareFolders "folder" => table_member(Table(T::Folder)),
    }

    Directory ["directory"] {
        Domain "domain" => table_member(Text(M::Domain)),
        KdcUpdate "kdc-update" => table_member(KEYWORD_TEXT).default_is(Derived("the newest that callboard knows")),
        DefaultEncTypes "default-domain-supported-enc-types" => table_member(ANY_COUNT),
        KdcEncTypes "kdc-supported-enc-types" => table_member(ANY_COUNT),
        Ntlm "ntlm" => table_member(NamedEnum(&[&["allowed"], &["blocked"]])),
        Accounts "account" => table_member(Table(T::Account)),
    }

    Account ["account"] in L::Accounts {
        AccountName "name" => table_member(Text(Account)),
        AccountKind "kind" => table_member(KEYWORD_TEXT).default_is(Derived("from its name")),
        UserAccountControl "user-account-control" => table_member(Set(M::AccountFlag)).windows_name("userAccountControl").not_served(NO_DIRECTORY_CMDLETS),
        ServicePrincipalName "service-principal-name" => table_member(Set(M::Endpoint)).windows_name("servicePrincipalName").not_served(NO_DIRECTORY_CMDLETS),
        AllowedToDelegateTo "ms-ds-allowed-to-delegate-to" => table_member(Set(M::Endpoint)).windows_name("msDS-AllowedToDelegateTo").not_served(NO_DIRECTORY_CMDLETS),
        AllowedToAct "ms-ds-allowed-to-act-on-behalf-of-other-identity" => table_member(Set(Account))
            .windows_name("msDS-AllowedToActOnBehalfOfOtherIdentity").not_served(NO_DIRECTORY_CMDLETS),
        MemberOf "member-of" => table_member(Set(Account)).windows_name("memberOf").not_served(NO_DIRECTORY_CMDLETS)
            .not_collected("it matters for users, and the collector reads only the accounts of services and nodes"),
        EncryptionTypes "ms-ds-supported-encryption-types" => table_member(ANY_COUNT).windows_name("msDS-SupportedEncryptionTypes").not_served(NO_DIRECTORY_CMDLETS)
            .default_is(Derived("28 for computers and managed service accounts")),
        HasAesKeys "has-aes-keys" => table_member(Flag).default(1),
        TokenGroupsReadable "token-groups-readable" => table_member(Flag).default(1),
    }

    Ssis ["ssis"] {
        SsisResource "resource" => table_member(Text(M::Resource)),
        SsisPlacement "placement" => table_member(NamedEnum(&[&["same-group", "same-role"], &["different-group", "different-role"]])),
        SsisRole "group" => table_member(Text(Role)),
        Intended "intended" => table_member(Table(T::Intended)),
    }

    Intended ["intended"] {
        ConfigurationFile "configuration-file" => table_member(Text(Path)),
        ServerName "server-name" => table_member(Text(M::Endpoint)),
        StorePath "store-path" => table_member(Text(Path)),
    }

    Client ["client"] {
        ClientName "name" => table_member(Text(M::ObjectName)),
        Computer "computer" => table_member(Text(M::Host)).default_is(Derived("its name")),
        User "user" => table_member(Text(Account)),
        UserGroups "groups" => table_member(Set(Account)),
        ConnectsTo "connects-to" => table_member(Text(M::Endpoint)).default_is(Derived("the network name in the role of SSIS")),
        Authentication "authentication" => table_member(KEYWORD_TEXT).default_is(default_keyword("negotiate")),
        Forwardable "forwardable" => table_member(Flag).default(1),
        CredentialGuard "credential-guard" => table_member(Flag).default(0),
        ImpersonationLevel "impersonation-level" =>
            table_member(NamedEnum(&[&["anonymous"], &["identify", "Identification"], &["impersonate", "Impersonation"], &["delegate", "Delegation"]])).kept_as_written(&["anonymous"])
                .default_is(default_keyword("delegate")),
        ForwardsTicket "forwards-ticket" => table_member(KEYWORD_TEXT).default_is(default_keyword("if-trusted")),
    }

    NodeDefaults ["nodes"] {
        DefaultCapacity "capacity" => table_member(Table(T::Units)),
    }

    Units ["capacity" | "load"] {
        Cpu "cpu" => table_member(ANY_COUNT),
        Memory "memory" => table_member(ANY_COUNT),
    }

    Timings ["timings"] {
        OnlineTimes "online" => table_member(Entries),
        OfflineTimes "offline" => table_member(Entries),
        NodeBoot "node-boot" => table_member(TimeDistribution(Milliseconds)).default_is(default_keyword("60s")),
    }

    Rates ["rates"] {
        NodeMttf "mttf" => table_member(TimeDistribution(Hours)),
        NodeMttr "mttr" => table_member(TimeDistribution(Hours)),
        Crews "crews" => table_member(Number(1, MAX)),
        Coverage "coverage" => table_member(Amount),
        ManualRestart "manual-restart" => table_member(TimeDistribution(Hours)),
        RestartSuccess "restart-success" => table_member(Amount),
        Failures "failure" => table_member(Table(T::Failure)),
        PackageRuns "package-run" => table_member(Table(T::PackageRun)),
    }

    Failure ["failure"] {
        FailureName "name" => table_member(Text(M::FreeText)),
        FailureVerb "do" => table_member(Text(M::Verb)),
        FailureTarget "target" => table_member(Text(M::ObjectName)),
        FailureTargets "targets" => table_member(Set(M::ObjectName)),
        FailureNode "node" => table_member(Text(Node)),
        FailureSides "between" => table_member(Set(M::ObjectName)),
        FailureNetwork "on" => table_member(Text(M::Network)),
        FailureMttf "mttf" => table_member(TimeDistribution(Hours)),
        FailureMttr "mttr" => table_member(TimeDistribution(Hours)),
        Repair "repair" => table_member(NamedEnum(&[&["together"], &["each"]])).default_is(default_keyword("together")),
    }

    PackageRun ["package-run"] {
        RunTarget "target" => table_member(Text(M::ObjectName)),
        RunNode "node" => table_member(Text(Node)),
        RunPackage "package" => table_member(Text(M::Package)),
        RunEvery "every" => table_member(TimeDistribution(Hours)),
        RunLasts "lasts" => table_member(TimeDistribution(Hours)),
    }

    Transfer ["transfer"] {
        PackageSize "package-size" => table_member(Amount),
        LinkSpeed "link-speed" => table_member(Amount),
        RoundTrips "round-trips" => table_member(Number(0, 1_000_000)),
        RoundTripTime "round-trip-time" => table_member(Time(Milliseconds, 0, 3_600_000)),
    }

    Acknowledgement ["acknowledge"] {
        AcknowledgedRule "rule" => table_member(KEYWORD_TEXT),
        Reason "reason" => table_member(Text(M::FreeText)),
        Until "until" => table_member(KEYWORD_TEXT),
    }

    Promise ["promise"] {
        PromiseClient "client" => table_member(Text(M::ObjectName)),
        PromiseCan "can" => table_member(KEYWORD_TEXT),
        PromisePackage "package" => table_member(Text(M::Package)),
        PromiseResource "resource" => table_member(Text(M::Resource)),
        PromiseRole "group" => table_member(Text(Role)),
        PromiseState "is" => table_member(KEYWORD_TEXT),
        PromiseWithin "within" => table_member(TimeDistribution(Milliseconds)),
        PromiseAfter "after" => table_member(KEYWORD_TEXT),
    }

    CalledService ["called-service"] {
        CalledServiceName "name" => table_member(Text(M::ObjectName)),
        CalledServiceKind "kind" => table_member(KEYWORD_TEXT),
        CalledServiceComputer "computer" => table_member(Text(M::Host)),
        CalledServiceResource "resource" => table_member(Text(M::Resource)),
        CalledServiceAccount "account" => table_member(Text(Account)).default_is(Derived("the computer's identity, or the account of the resource")),
        AcceptedAuthentication "authentication" => table_member(KEYWORD_TEXT).default_is(Derived("that of its kind")),
        CalledServicePort "port" => table_member(PORT).default_is(Derived("that of its kind")),
        CalledServiceInstance "instance" => table_member(Text(M::Instance)),
        ServiceClass "service-class" => table_member(Text(M::ServiceClass)).default_is(Derived("that of its kind")),
        UseKernelMode "use-kernel-mode" => table_member(Flag).default(1),
        UseAppPoolCredentials "use-app-pool-credentials" => table_member(Flag).default(0),
    }

    Call ["call"] {
        CallFrom "from" => table_member(Text(M::ObjectName)),
        CallTo "to" => table_member(Text(M::ObjectName)),
        CallHost "host" => table_member(Text(M::Host)).default_is(Derived("the full name of the service's host")),
        CnameOf "cname-of" => table_member(Text(M::Host)),
        CallAs "as" => table_member(KEYWORD_TEXT).default_is(Derived("`caller`; `service` from `aspnet-core`")),
        CallLogin "login" => table_member(Text(Account)),
        OfferedAuthentication "authentication" => table_member(KEYWORD_TEXT).default_is(Derived("that of the client; `negotiate` from a service")),
        IncludePortInSpn "include-port-in-spn" => table_member(Flag).default(0),
    }
}
