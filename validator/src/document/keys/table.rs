//! The key table, with one row for each key of an estate file. Properties are listed in an order in which
//! they can be set.

use callboard_sim::model::version::WindowsVersion::{Ws2012, Ws2012R2, Ws2016, Ws2022};

use self::TableKind as T;
use super::DefaultValue::{Derived, Empty, Needed, OfCluster, OfResource};
use super::Effect::{AtOnce, NextStart, StopsResource};
use super::Form::{self, *};
use super::Meaning::{self as M, Account, Node, Path, Role};
use super::row::{annotation, command, common, maintained, manual, plain, private};
use super::{Codes, DefaultValue, Listing as L, NOT_SET, Row};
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

        static ROWS: &[Row] = &[$($($row.in_table(TableKind::$table, TableKind::$table.listing(), &[$($name),+]),)*)*];

        impl Key {
            /// Every key, in the order of the table.
            pub const ALL: &[Key] = &[$($(Key::$key,)*)*];

            /// Returns the metadata of this key.
            pub const fn row(self) -> &'static Row {
                &ROWS[self as usize]
            }
        }

        impl TableKind {
            /// Every kind of table.
            pub const ALL: &[TableKind] = &[$(TableKind::$table),*];

            /// Finds a table by the last part of its header. An empty header means the top level of the file.
            pub(crate) fn of_header(header: &str) -> Option<TableKind> {
                match header {
                    $($($header)|+ => Some(TableKind::$table),)*
                    _ => None,
                }
            }

            /// Finds a key of this table by name.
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
const COUNT: Form = Number(0, MAX);
const PORT: Form = Number(0, 65_535);
const ANY_MS: Form = Time(Milliseconds, 0, MAX);
const ANY_SECONDS: Form = Time(Seconds, 0, MAX);
const WORD: Form = Text(M::Other);
const SQL_STATES: &[&str] = &["clean", "warning", "error"];
const SQL_STATE: Form = Word(&[&["clean"], &["warning"], &["error"]]);

const PRIORITIES: Codes = &[(0, &["NoAutoStart"]), (1000, &["Low"]), (2000, &["Medium"]), (3000, &["High"])];
const COLD_START_CODES: Codes = &[(0, &["Always"]), (1, &["DoNotStart"]), (2, &["Allowed"])];
const RESILIENCY_LEVELS: Codes = &[(1, &["1", "IsolateOnSpecialHeartbeat"]), (2, &["2", "AlwaysIsolate"])];
const ROLES_OF_NETWORKS: Codes = &[(0, NETWORK_ROLES[0]), (1, NETWORK_ROLES[1]), (3, NETWORK_ROLES[2])];
const FAILBACK_CODES: Codes = &[(0, FAILBACK_TYPES[0]), (1, FAILBACK_TYPES[1])];
const RESTART_ACTION_CODES: Codes =
    &[(0, RESTART_ACTIONS[0]), (1, RESTART_ACTIONS[1]), (2, RESTART_ACTIONS[2])];

const DISK: &[ResourceType] = &[PhysicalDisk];
const SQL: &[ResourceType] = &[SqlServer];
const GROUP: &[ResourceType] = &[AvailabilityGroup];
const SQL_OR_GROUP: &[ResourceType] = &[SqlServer, AvailabilityGroup];

const CANNOT_RENAME: &str = "names cannot change during a simulation";
const CANNOT_CHANGE_FOLDERS: &str = "folders cannot change during a simulation";
const ONLY_INITIAL_STATE: &str =
    "it sets only the initial state; use `online`, `offline`, `node-start` or `node-stop`";
const MAY_HOLD_PASSWORD: &str = "it may hold a password";
const NOT_IN_MODULE: &str = "the objects of the module are those of a recent release, and do not have it";
const NO_CMDLETS: &str = "the module has no cmdlets for group sets and affinity rules";
const NO_DIRECTORY: &str = "the module has no cmdlets for Active Directory";

const fn word(default: &'static str) -> DefaultValue {
    DefaultValue::Word(default)
}

keys! {
    Estate [""] {
        EstateName "name" => plain(Text(M::Prose)),
        WindowsServer "windows-server" => manual(Text(M::WindowsRelease)).read_by(L::Nodes),
        SqlServerRelease "sql-server" => manual(Text(M::SqlRelease)),
        Profile "profile" => annotation(WORD).default_is(Derived("that of `sql-server`")),
        Cluster "cluster" => plain(Table(T::Cluster)).read_by(L::Cluster),
        Quorum "quorum" => plain(Table(T::Quorum)).read_by(L::Quorum),
        NodeDefaults "nodes" => annotation(Table(T::NodeDefaults)),
        Nodes "node" => command(Table(T::Node)).read_by(L::Nodes),
        Networks "network" => plain(Table(T::Network)).read_by(L::Networks),
        Roles "group" => command(Table(T::Role)).read_by(L::Roles),
        Resources "resource" => command(Table(T::Resource)).read_by(L::Resources),
        Checkpoints "checkpoint" => command(Table(T::Checkpoint)).read_by(L::Checkpoints)
            .not_for_set("use `checkpoint-add` or `checkpoint-remove`"),
        ResourceTypes "resource-type" => manual(Table(T::ResourceType)).effect(AtOnce).read_by(L::ResourceTypes),
        GroupSets "group-set" => manual(Table(T::GroupSet)).effect(AtOnce).since(Ws2016).read_by(L::GroupSets),
        AffinityRules "affinity-rule" => manual(Table(T::AffinityRule)).effect(AtOnce).since(Ws2022).read_by(L::AffinityRules),
        Shares "share" => manual(Table(T::Share)).read_by(L::Ssis),
        Directory "directory" => manual(Table(T::Directory)).effect(AtOnce).read_by(L::Accounts),
        Replicas "replica" => manual(Table(T::Replica)).read_by(L::Replicas),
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
        ClusterName "name" => maintained(Text(M::Host)).read_by(L::Cluster).not_for_set(CANNOT_RENAME),
        ClusterId "id" => maintained(WORD).windows("Id").not_for_set("the Id of a cluster cannot change"),
        SameSubnetDelay "same-subnet-delay" => common("SameSubnetDelay", Time(Milliseconds, 250, 2000)).default(1000),
        SameSubnetThreshold "same-subnet-threshold" => common("SameSubnetThreshold", Number(3, 120)).stands_for_listing()
            .default_is(OfCluster("5; 10 from an updated 2012 R2 on; 20 from 2019 on", |it| it.same_subnet.threshold)),
        CrossSubnetDelay "cross-subnet-delay" => common("CrossSubnetDelay", Time(Milliseconds, 250, 4000)).default(1000),
        CrossSubnetThreshold "cross-subnet-threshold" => common("CrossSubnetThreshold", Number(3, 120))
            .default_is(OfCluster("5; 20 from an updated 2012 R2 on", |it| it.cross_subnet.threshold)),
        CrossSiteDelay "cross-site-delay" => common("CrossSiteDelay", Time(Milliseconds, 250, 4000)).default(1000).since(Ws2016),
        CrossSiteThreshold "cross-site-threshold" => common("CrossSiteThreshold", Number(3, 120)).default(20).since(Ws2016),
        RegroupTick "clus-svc-regroup-tick-in-milliseconds" => common("ClusSvcRegroupTickInMilliseconds", Time(Milliseconds, 50, 1000)).default(300),
        WitnessRestartInterval "witness-restart-interval" => common("WitnessRestartInterval", Time(Minutes, 5, 1440)).default(15),
        ClusSvcHangTimeout "clus-svc-hang-timeout" => common("ClusSvcHangTimeout", Time(Seconds, 6, MAX)).default(60),
        RequestReplyTimeout "request-reply-timeout" => common("RequestReplyTimeout", Time(Minutes, 5, 1440)).default(60),
        ResiliencyDefaultPeriod "resiliency-default-period" => common("ResiliencyDefaultPeriod", ANY_SECONDS).default(240).since(Ws2016),
        QuarantineThreshold "quarantine-threshold" => common("QuarantineThreshold", Number(1, MAX)).default(3).since(Ws2016),
        QuarantineDuration "quarantine-duration" => common("QuarantineDuration", ANY_SECONDS).default(7200).since(Ws2016),
        QuorumArbitrationTimeMax "quorum-arbitration-time-max" => common("QuorumArbitrationTimeMax", Time(Seconds, 1, 3600))
            .default_is(OfCluster("20; 60 in 2008", |it| it.quorum_arbitration_time_max.0 / 1000)),
        DynamicQuorum "dynamic-quorum" => common("DynamicQuorum", Flag).windows_alias("DynamicQuorumEnabled").default(1).since(Ws2012),
        DrainOnShutdown "drain-on-shutdown" => common("DrainOnShutdown", Flag).default(1).since(Ws2012R2),
        ShutdownTimeout "shutdown-timeout-in-minutes" => common("ShutdownTimeoutInMinutes", Time(Minutes, 0, 1440)).default(20),
        ClusterGroupWaitDelay "cluster-group-wait-delay" => common("ClusterGroupWaitDelay", Time(Seconds, 0, 3600)).default(120).since(Ws2012),
        GroupDependencyTimeout "group-dependency-timeout" => common("GroupDependencyTimeout", ANY_SECONDS).default(600).since(Ws2016),
        HangRecoveryAction "hang-recovery-action" => common("HangRecoveryAction", Number(0, 6))
            .default_is(OfCluster("3; 6 from 2019 on", |it| if it.windows.ends_hung_service() { 6 } else { 3 })),
        ResiliencyLevel "resiliency-level" => common("ResiliencyLevel", Coded(RESILIENCY_LEVELS)).kept_as_written(&["1", "2"]).default(2).since(Ws2016),
        LowerQuorumPriorityNodeId "lower-quorum-priority-node-id" => common("LowerQuorumPriorityNodeId", NodeId).omitted_default(0).since(Ws2012R2),
        EnforcedAntiAffinity "cluster-enforced-anti-affinity" => common("ClusterEnforcedAntiAffinity", Flag).default(0),
        IgnorePersistentStateOnStartup "ignore-persistent-state-on-startup" => common("IgnorePersistentStateOnStartup", Flag).default(0),
        ClusterPreferredSite "preferred-site" => common("PreferredSite", Text(M::Site)).default_is(Empty).since(Ws2016),
        DiskArbInterval "disk-arb-interval" => manual(Time(Seconds, 1, MAX)).effect(AtOnce).default(3),
        DisablePreferredOwnerRandomization "disable-group-preferred-owner-randomization" => manual(Flag).effect(AtOnce).default(0)
            .windows("DisableGroupPreferredOwnerRandomization").not_served(NOT_IN_MODULE),
        RegroupOpeningTimeout "clus-svc-regroup-opening-timeout" | "clus-svc-regroup-opening-timeout-in-seconds" =>
            manual(Time(Seconds, 1, 20)).windows("ClusSvcRegroupOpeningTimeout").not_served(NOT_IN_MODULE).effect(AtOnce).default(5),
        RegroupStageTimeout "clus-svc-regroup-stage-timeout" | "clus-svc-regroup-stage-timeout-in-seconds" =>
            manual(Time(Seconds, 2, 30)).windows("ClusSvcRegroupStageTimeout").effect(AtOnce).default(5),
        RegroupPruningTimeout "clus-svc-regroup-pruning-timeout" | "clus-svc-regroup-pruning-timeout-in-seconds" =>
            manual(Time(Seconds, 1, 30)).windows("ClusSvcRegroupPruningTimeout").not_served(NOT_IN_MODULE).effect(AtOnce).default(5),
    }

    Quorum ["quorum"] in L::Quorum {
        QuorumType "quorum-type" => command(Word(QUORUM_TYPES)).windows("QuorumType").default_is(Derived("that of the witness")),
        QuorumResource "quorum-resource" => command(Text(M::Resource)).windows("QuorumResource").default_is(Empty),
        ArbitrationDelay "arbitration-delay" => manual(Time(Seconds, 0, 60)).windows("ArbitrationDelay").read_by(L::Parameters)
            .effect(AtOnce).default(6).since(Ws2012),
    }

    Network ["network"] in L::Networks {
        NetworkName "name" => command(Text(M::Network)).read_by(L::Networks),
        NetworkRole "role" => common("Role", Coded(ROLES_OF_NETWORKS)).default(3),
        NetworkNodes "nodes" => manual(Set(Node)).read_by(L::Interfaces).default_is(Derived("every node")),
        NetworkAddress "address" => manual(Text(M::IpAddress)).windows("Address"),
        NetworkMask "address-mask" => manual(Text(M::SubnetMask)).windows("AddressMask"),
    }

    Node ["node"] in L::Nodes {
        NodeName "name" => command(Text(Node)).read_by(L::Nodes).not_for_set(CANNOT_RENAME),
        NodeId "node-id" => maintained(PORT).windows("Id").default_is(Derived("its position in the file"))
            .not_for_set("a NodeID cannot change during a simulation"),
        NodeState "state" => command(Word(&[&["Up"], &["Paused"], &["Down"]])).kept_as_written(&["Up", "Paused", "Down"]).windows("State").default_is(word("Up"))
            .not_for_set(ONLY_INITIAL_STATE),
        NodeWeight "node-weight" => common("NodeWeight", Flag).default(1),
        Subnet "subnet" => manual(Text(M::Host)).read_by(L::Interfaces),
        NodeSite "site" => manual(Text(M::Site)).effect(AtOnce).since(Ws2016).read_by(L::FaultDomains),
        DcomAccess "dcom-access" => manual(Set(Account)).windows_alias("DcomAccess").effect(AtOnce).read_by(L::Ssis),
        Registry "registry" => command(Text(M::RegistryFile)).read_by(L::Ssis).not_for_set("use `registry-edit`"),
        Services "service" => command(Table(T::Service)).read_by(L::Services)
            .not_for_set("services cannot be installed or removed during a simulation"),
        NodeFiles "file" => command(Table(T::File)).read_by(L::Ssis).not_for_set("use `file-edit`"),
        NodeFolders "folder" => command(Table(T::Folder)).read_by(L::Ssis).not_for_set(CANNOT_CHANGE_FOLDERS),
        NodeCapacity "capacity" => annotation(Table(T::Units)),
        OpenKeys "open-keys" => annotation(Set(M::RegistryKey)),
    }

    Role ["group"] in L::Roles {
        RoleName "name" => command(Text(Role)).read_by(L::Roles).not_for_set(CANNOT_RENAME),
        RealName "real-name" => maintained(WORD).read_by(L::Roles).not_for_set(CANNOT_RENAME),
        OwnerNode "owner-node" => command(Text(Node)).windows("OwnerNode").default_is(Derived("the first node that is up"))
            .not_for_set("it sets only the initial owner; use `move`"),
        PreferredOwners "preferred-owners" => command(Sequence(Node)).windows("OwnerNodes").windows_alias("PreferredOwners")
            .read_by(L::PreferredOwners).default_is(Empty),
        RolePersistentState "persistent-state" => maintained(Flag).windows("PersistentState")
            .default_is(Derived("whether one of its resources is online")),
        DefaultOwner "default-owner" => maintained(NodeId).windows("DefaultOwner").not_set("none").omitted_default(NOT_SET).since(Ws2012),
        FailoverThreshold "failover-threshold" => common("FailoverThreshold", COUNT).not_set("nodes - 1").omitted_default(NOT_SET),
        FailoverPeriod "failover-period" => common("FailoverPeriod", Time(Hours, 0, 1193)).default(6),
        Priority "priority" => common("Priority", Coded(PRIORITIES)).kept_as_written(&["NoAutoStart", "Low", "Medium", "High"]).default(2000).since(Ws2012),
        ColdStartSetting "cold-start-setting" => common("ColdStartSetting", Coded(COLD_START_CODES)).kept_as_written(&["Always", "DoNotStart", "Allowed"]).omitted_default(0).since(Ws2016),
        FailbackWindowStart "failback-window-start" => common("FailbackWindowStart", Hour).not_set("no window").omitted_default(NOT_SET),
        FailbackWindowEnd "failback-window-end" => common("FailbackWindowEnd", Hour).not_set("no window").omitted_default(NOT_SET),
        AutoFailbackType "auto-failback-type" => common("AutoFailbackType", Coded(FAILBACK_CODES)).default(0),
        ResiliencyPeriod "resiliency-period" => common("ResiliencyPeriod", ANY_SECONDS).not_set("the cluster's").omitted_default(NOT_SET).since(Ws2016),
        AntiAffinityClassNames "anti-affinity-class-names" => common("AntiAffinityClassNames", Set(M::Name)).default_is(Empty).stands_for_listing(),
        RolePreferredSite "preferred-site" => common("PreferredSite", Text(M::Site)).default_is(Empty).since(Ws2016),
        GroupStartDelay "group-start-delay" => manual(Time(Milliseconds, 0, 1_800_000)).windows("GroupStartDelay").not_served(NOT_IN_MODULE).effect(AtOnce)
            .omitted_default(0).since(Ws2012R2),
    }

    Resource ["resource"] in L::Resources {
        ResourceName "name" => command(Text(M::Resource)).read_by(L::Resources).not_for_set(CANNOT_RENAME),
        Type "type" => command(Text(M::ResourceType)).windows("ResourceType").windows_alias("Type")
            .not_for_set("the type of a resource cannot change"),
        OwnerGroup "group" => command(Text(Role)).windows("OwnerGroup").not_for_set("a resource cannot change its role during a simulation"),
        ResourceState "state" => command(Word(&[&["Online", "Running"], &["Offline", "Stopped"], &["Failed"]])).windows("State")
            .default_is(word("Online")).not_for_set(ONLY_INITIAL_STATE),
        PossibleOwners "possible-owners" => command(Set(Node)).windows("OwnerNodes").windows_alias("PossibleOwners")
            .read_by(L::PossibleOwners).default_is(Derived("every node")),
        DependsOn "depends-on" => command(Dependencies).windows("DependencyExpression").read_by(L::Dependencies).default_is(Empty),
        ResourcePersistentState "persistent-state" => maintained(Flag).windows("PersistentState").omitted_at(NOT_SET)
            .default_is(Derived("0 if it is offline, else 1")),
        RestartAction "restart-action" => common("RestartAction", Coded(RESTART_ACTION_CODES)).stands_for_listing()
            .default_is(OfResource("2; assumed for SQL Server Agent", |it| it.restart_action as u64)),
        RestartThreshold "restart-threshold" => common("RestartThreshold", COUNT).default(1),
        RestartPeriod "restart-period" => common("RestartPeriod", ANY_MS)
            .default_is(OfResource("900000; 600000 from 2025 on", |it| it.restart_period.0)),
        RestartDelay "restart-delay" => common("RestartDelay", ANY_MS).default(500),
        RetryPeriodOnFailure "retry-period-on-failure" => common("RetryPeriodOnFailure", ANY_MS).not_set("never").default(3_600_000),
        PendingTimeout "pending-timeout" => common("PendingTimeout", Time(Milliseconds, 10, MAX)).default(180_000),
        DeadlockTimeout "deadlock-timeout" => common("DeadlockTimeout", Time(Milliseconds, 1000, MAX))
            .default_is(OfResource("its type's", |it| it.deadlock_timeout.0)),
        EmbeddedFailureAction "embedded-failure-action" => common("EmbeddedFailureAction", Number(0, 2)).default(2),
        LooksAlivePollInterval "looks-alive-poll-interval" => common("LooksAlivePollInterval", Time(Milliseconds, 10, MAX))
            .not_set("its type's").omitted_default(NOT_SET),
        IsAlivePollInterval "is-alive-poll-interval" => common("IsAlivePollInterval", Time(Milliseconds, 10, MAX))
            .not_set("its type's").omitted_default(NOT_SET),
        SeparateMonitor "separate-monitor" => common("SeparateMonitor", Flag).omitted_default(0).effect(NextStart),
        ServiceName "service-name" => private(&[GenericService], "ServiceName", Text(M::Service)).default_is(Needed).stands_for_listing()
            .not_for_set("the service of a resource cannot change during a simulation"),
        StartupParameters "startup-parameters" => private(&[GenericService], "StartupParameters", Text(M::Secret)).not_collected(MAY_HOLD_PASSWORD),
        UseNetworkName "use-network-name" => private(&[GenericService, GenericApplication], "UseNetworkName", Flag).default(0),
        CommandLine "command-line" => private(&[GenericApplication], "CommandLine", Text(M::Secret)).default_is(Needed).not_collected(MAY_HOLD_PASSWORD),
        Network "network" => private(&[IpAddress], "Network", Text(M::Network)).default_is(Derived("the only network for clients")).stands_for_listing(),
        Address "address" => private(&[IpAddress], "Address", Text(M::IpAddress)).default_is(Needed),
        SubnetMask "subnet-mask" => private(&[IpAddress], "SubnetMask", Text(M::SubnetMask)).default_is(Derived("that of its network")),
        ProbePort "probe-port" => private(&[IpAddress], "ProbePort", PORT).omitted_default(0),
        DnsName "dns-name" => private(&[NetworkName, DistributedNetworkName], "DnsName", Text(M::NetworkName)).default_is(Needed)
            .stands_for_listing().not_for_set(CANNOT_RENAME),
        HostRecordTtl "host-record-ttl" => private(&[NetworkName], "HostRecordTTL", COUNT).default(1200),
        RegisterAllProvidersIp "register-all-providers-ip" => private(&[NetworkName], "RegisterAllProvidersIP", Flag).default(0),
        HealthCheckTimeout "health-check-timeout" => private(SQL_OR_GROUP, "HealthCheckTimeout", Time(Milliseconds, 15_000, MAX)).effect(AtOnce)
            .default_is(OfResource("30000; 60000 up to SQL Server 2014", |it| it.sql_health().map_or(30_000, |sql| sql.health_check_timeout.0))),
        FailureConditionLevel "failure-condition-level" => private(SQL_OR_GROUP, "FailureConditionLevel", Number(0, 5)).default(3).effect(AtOnce),
        LeaseTimeout "lease-timeout" => private(GROUP, "LeaseTimeout", ANY_MS).default(20_000).stands_for_listing(),
        SharePath "share-path" => command(Text(Path)).of(&[FileShareWitness]).windows("SharePath").read_by(L::Parameters),
        MaintenanceMode "maintenance-mode" => manual(Number(0, 3)).windows("MaintenanceMode").effect(AtOnce).omitted_default(0),
        Locked "locked" => manual(Flag).effect(AtOnce).default(0),
        VirtualServerName "virtual-server-name" => manual(Text(M::NetworkName)).of(SQL).windows("VirtualServerName").read_by(L::Parameters)
            .effect(NextStart).default_is(Derived("that of the network name it depends on")).not_for_set(CANNOT_RENAME),
        InstanceName "instance-name" => manual(Text(M::Instance)).of(SQL).windows("InstanceName").read_by(L::Parameters)
            .default_is(word("MSSQLSERVER")).stands_for_listing().not_for_set(CANNOT_RENAME),
        // SQL Server's tools stop a clustered instance for a new account or password, on whichever node they run, and do not
        // start it again (github.com/dataplat/dbatools/issues/7885).
        SqlServiceAccount "service-account" => manual(Text(Account)).of(SQL).read_by(L::Services).effect(StopsResource)
            .default_is(Derived("that of its service on a node")),
        TcpPort "tcp-port" => manual(PORT).of(SQL).effect(NextStart).default_is(Derived("1433 for the default instance")),
        TotalSize "total-size" => manual(COUNT).of(DISK).windows("TotalSize").read_by(L::Volumes),
        FileSystem "file-system" => manual(WORD).of(DISK).windows("FileSystem").read_by(L::Volumes),
        Volumes "volumes" => manual(Set(M::Volume)).of(DISK).read_by(L::Volumes).not_for_set("the volumes of a disk cannot change during a simulation"),
        DbFailover "db-failover" => manual(Flag).read_by(L::Replicas).of(GROUP).effect(AtOnce).default(0),
        RequiredSynchronizedSecondaries "required-synchronized-secondaries-to-commit" => manual(Number(0, 8)).read_by(L::Replicas).of(GROUP).default(0),
        Databases "databases" => manual(Set(M::Name)).read_by(L::Replicas).of(GROUP),
        DiskFiles "file" => command(Table(T::File)).of(DISK).read_by(L::Ssis).not_for_set("use `file-edit`"),
        DiskFolders "folder" => command(Table(T::Folder)).of(DISK).read_by(L::Ssis).not_for_set(CANNOT_CHANGE_FOLDERS),
        Load "load" => annotation(Table(T::Units)),
        OnlineTime "online-time" => annotation(Spread(Milliseconds)).default_is(Derived("its type's")),
        OfflineTime "offline-time" => annotation(Spread(Milliseconds)).default_is(Derived("its type's")),
        ReportsProgressEvery "reports-progress-every" => annotation(Time(Milliseconds, 1, MAX)),
        AsynchronousFailureDetection "asynchronous-failure-detection" => annotation(Flag)
            .default_is(Derived("1 for Generic Application and IP Address, else 0")),
        VetoesMoves "vetoes-moves" => annotation(Flag).default(0),
        MsdbPackages "packages" => annotation(Set(M::Package)).of(SQL).not_for_set("use `client-save`"),
        SqlSystemState "system-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).of(SQL).default_is(word("clean")),
        SqlResourceState "resource-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).of(SQL).default_is(word("clean")),
        SqlQueryProcessingState "query-processing-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).of(SQL).default_is(word("clean")),
        SqlIoSubsystemState "io-subsystem-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).of(SQL).default_is(word("clean")),
        SqlEventsState "events-state" => annotation(SQL_STATE).kept_as_written(SQL_STATES).of(SQL).default_is(word("clean")),
    }

    Service ["service"] in L::Services {
        InstalledService "name" => command(Text(M::Service)).read_by(L::Services),
        StartType "start-type" => command(Word(START_TYPES)).windows("StartMode").default_is(word("Automatic")),
        ServiceAccount "account" => command(Text(Account)).windows("StartName").effect(NextStart),
        RestartServiceAfter "restart-service-after" => annotation(ANY_MS),
    }

    File ["file"] {
        FilePath "path" => plain(Text(Path)),
        FileFrom "from" => plain(Text(M::ConfigurationFile)),
    }

    Folder ["folder"] {
        FolderPath "path" => plain(Text(Path)),
        FolderPackages "packages" => annotation(Set(M::Package)),
        Grants "grant" => plain(Table(T::Grant)),
    }

    Grant ["grant"] {
        GrantTo "to" => plain(Text(M::Accounts)),
        Rights "rights" => plain(Set(M::Right)),
    }

    Checkpoint ["checkpoint"] {
        CheckpointResource "resource" => plain(Text(M::Resource)),
        CheckpointKey "key" => plain(Text(M::RegistryKey)),
        CheckpointCopy "copy" => maintained(Text(M::RegistryFile)).default_is(Derived("the values on the owner node")),
    }

    ResourceType ["resource-type"] in L::ResourceTypes {
        TypeName "name" => plain(Text(M::ResourceType)),
        TypeLooksAlivePollInterval "looks-alive-poll-interval" => plain(Time(Milliseconds, 1, MAX)).windows("LooksAlivePollInterval")
            .not_set("never").omitted_default(5000),
        TypeIsAlivePollInterval "is-alive-poll-interval" => plain(Time(Milliseconds, 1, MAX)).windows("IsAlivePollInterval")
            .not_set("never").omitted_default(60_000),
        TypeDeadlockTimeout "deadlock-timeout" => plain(Time(Milliseconds, 30_000, MAX)).windows("DeadlockTimeout").omitted_default(300_000),
    }

    GroupSet ["group-set"] in L::GroupSets {
        GroupSetName "name" => plain(Text(M::Name)),
        GroupSetRoles "groups" => plain(Set(Role)).windows("GroupNames").not_served(NO_CMDLETS),
        GroupSetProviders "depends-on" => plain(Set(M::Name)).windows("ProviderNames").not_served(NO_CMDLETS),
        StartupSetting "startup-setting" => plain(Word(&[&["Delay", "1"], &["Online", "2"]])).kept_as_written(&["Delay", "Online"]).windows("StartupDelayTrigger").not_served(NO_CMDLETS).default_is(word("Delay")),
        StartupCount "startup-count" => plain(COUNT).windows("StartupCount").not_served(NO_CMDLETS).not_set("all").omitted_default(NOT_SET),
        StartupDelay "startup-delay" => plain(ANY_SECONDS).windows("StartupDelay").not_served(NO_CMDLETS).default(20).omitted_at(NOT_SET),
    }

    AffinityRule ["affinity-rule"] in L::AffinityRules {
        AffinityRuleName "name" => plain(Text(M::Name)),
        AffinityRuleType "type" => plain(Word(&[&["SameFaultDomain", "1"], &["SameNode", "2"], &["DifferentFaultDomain", "3"], &["DifferentNode", "4"]]))
            .windows("RuleType").not_served(NO_CMDLETS),
        AffinityRuleRoles "groups" => plain(Set(Role)).windows("Groups").not_served(NO_CMDLETS),
        AffinityRuleEnabled "enabled" => plain(Flag).windows("Enabled").not_served(NO_CMDLETS).default(1),
    }

    Replica ["replica"] {
        ReplicaGroup "availability-group" => plain(Text(M::Resource)).read_by(L::Replicas),
        ReplicaServerName "replica-server-name" => plain(Text(M::Endpoint)).read_by(L::Replicas),
        AvailabilityMode "availability-mode" => plain(Word(&[&["SYNCHRONOUS_COMMIT"], &["ASYNCHRONOUS_COMMIT"]])).read_by(L::Replicas),
        FailoverMode "failover-mode" => plain(Word(&[&["AUTOMATIC"], &["MANUAL"]])).read_by(L::Replicas),
        SessionTimeout "session-timeout" => plain(Time(Seconds, 5, MAX_INT)).read_by(L::Replicas).default(10),
        SynchronizationState "synchronization-state" => maintained(Word(&[&["SYNCHRONIZED"], &["SYNCHRONIZING"], &["NOT SYNCHRONIZING"]])).read_by(L::Replicas)
            .default_is(Derived("that of its availability mode")),
        CatchUpTime "catch-up-time" => annotation(Time(Seconds, 0, MAX_INT)).default(0),
        EstimatedDataLoss "estimated-data-loss" => maintained(Time(Seconds, 0, MAX_INT)).read_by(L::Replicas),
        ReplicaAccount "account" => plain(Text(Account)).default_is(Derived("that of its instance")),
        GrantedToSystem "granted-to-system" => plain(Set(M::Other)).default_is(Derived("all that it needs")),
    }

    Share ["share"] {
        UncPath "path" => plain(Text(Path)),
        ShareSite "site" => plain(Text(M::Site)),
        ShareFiles "file" => plain(Table(T::File)),
        ShareFolders "folder" => plain(Table(T::Folder)),
    }

    Directory ["directory"] {
        Domain "domain" => plain(Text(M::Domain)),
        KdcUpdate "kdc-update" => plain(WORD).default_is(Derived("the newest that callboard knows")),
        DefaultEncTypes "default-domain-supported-enc-types" => plain(COUNT),
        KdcEncTypes "kdc-supported-enc-types" => plain(COUNT),
        Ntlm "ntlm" => plain(Word(&[&["allowed"], &["blocked"]])),
        Accounts "account" => plain(Table(T::Account)),
    }

    Account ["account"] in L::Accounts {
        AccountName "name" => plain(Text(Account)),
        AccountKind "kind" => plain(WORD).default_is(Derived("from its name")),
        UserAccountControl "user-account-control" => plain(Set(M::AccountFlag)).windows("userAccountControl").not_served(NO_DIRECTORY),
        ServicePrincipalName "service-principal-name" => plain(Set(M::Endpoint)).windows("servicePrincipalName").not_served(NO_DIRECTORY),
        AllowedToDelegateTo "ms-ds-allowed-to-delegate-to" => plain(Set(M::Endpoint)).windows("msDS-AllowedToDelegateTo").not_served(NO_DIRECTORY),
        AllowedToAct "ms-ds-allowed-to-act-on-behalf-of-other-identity" => plain(Set(Account))
            .windows("msDS-AllowedToActOnBehalfOfOtherIdentity").not_served(NO_DIRECTORY),
        MemberOf "member-of" => plain(Set(Account)).windows("memberOf").not_served(NO_DIRECTORY)
            .not_collected("it matters for users, and the collector reads only the accounts of services and nodes"),
        EncryptionTypes "ms-ds-supported-encryption-types" => plain(COUNT).windows("msDS-SupportedEncryptionTypes").not_served(NO_DIRECTORY)
            .default_is(Derived("28 for computers and managed service accounts")),
        HasAesKeys "has-aes-keys" => plain(Flag).default(1),
        TokenGroupsReadable "token-groups-readable" => plain(Flag).default(1),
    }

    Ssis ["ssis"] {
        SsisResource "resource" => plain(Text(M::Resource)),
        SsisPlacement "placement" => plain(Word(&[&["same-group", "same-role"], &["different-group", "different-role"]])),
        SsisRole "group" => plain(Text(Role)),
        Intended "intended" => plain(Table(T::Intended)),
    }

    Intended ["intended"] {
        ConfigurationFile "configuration-file" => plain(Text(Path)),
        ServerName "server-name" => plain(Text(M::Endpoint)),
        StorePath "store-path" => plain(Text(Path)),
    }

    Client ["client"] {
        ClientName "name" => plain(Text(M::Name)),
        Computer "computer" => plain(Text(M::Host)).default_is(Derived("its name")),
        User "user" => plain(Text(Account)),
        UserGroups "groups" => plain(Set(Account)),
        ConnectsTo "connects-to" => plain(Text(M::Endpoint)).default_is(Derived("the network name in the role of SSIS")),
        Authentication "authentication" => plain(WORD).default_is(word("negotiate")),
        Forwardable "forwardable" => plain(Flag).default(1),
        CredentialGuard "credential-guard" => plain(Flag).default(0),
        ImpersonationLevel "impersonation-level" =>
            plain(Word(&[&["anonymous"], &["identify", "Identification"], &["impersonate", "Impersonation"], &["delegate", "Delegation"]])).kept_as_written(&["anonymous"])
                .default_is(word("delegate")),
        ForwardsTicket "forwards-ticket" => plain(WORD).default_is(word("if-trusted")),
    }

    NodeDefaults ["nodes"] {
        DefaultCapacity "capacity" => plain(Table(T::Units)),
    }

    Units ["capacity" | "load"] {
        Cpu "cpu" => plain(COUNT),
        Memory "memory" => plain(COUNT),
    }

    Timings ["timings"] {
        OnlineTimes "online" => plain(Entries),
        OfflineTimes "offline" => plain(Entries),
        NodeBoot "node-boot" => plain(Spread(Milliseconds)).default_is(word("60s")),
    }

    Rates ["rates"] {
        NodeMttf "mttf" => plain(Spread(Hours)),
        NodeMttr "mttr" => plain(Spread(Hours)),
        Crews "crews" => plain(Number(1, MAX)),
        Coverage "coverage" => plain(Amount),
        ManualRestart "manual-restart" => plain(Spread(Hours)),
        RestartSuccess "restart-success" => plain(Amount),
        Failures "failure" => plain(Table(T::Failure)),
        PackageRuns "package-run" => plain(Table(T::PackageRun)),
    }

    Failure ["failure"] {
        FailureName "name" => plain(Text(M::Prose)),
        FailureVerb "do" => plain(Text(M::Verb)),
        FailureTarget "target" => plain(Text(M::Name)),
        FailureTargets "targets" => plain(Set(M::Name)),
        FailureNode "node" => plain(Text(Node)),
        FailureSides "between" => plain(Set(M::Name)),
        FailureNetwork "on" => plain(Text(M::Network)),
        FailureMttf "mttf" => plain(Spread(Hours)),
        FailureMttr "mttr" => plain(Spread(Hours)),
        Repair "repair" => plain(Word(&[&["together"], &["each"]])).default_is(word("together")),
    }

    PackageRun ["package-run"] {
        RunTarget "target" => plain(Text(M::Name)),
        RunNode "node" => plain(Text(Node)),
        RunPackage "package" => plain(Text(M::Package)),
        RunEvery "every" => plain(Spread(Hours)),
        RunLasts "lasts" => plain(Spread(Hours)),
    }

    Transfer ["transfer"] {
        PackageSize "package-size" => plain(Amount),
        LinkSpeed "link-speed" => plain(Amount),
        RoundTrips "round-trips" => plain(Number(0, 1_000_000)),
        RoundTripTime "round-trip-time" => plain(Time(Milliseconds, 0, 3_600_000)),
    }

    Acknowledgement ["acknowledge"] {
        AcknowledgedRule "rule" => plain(WORD),
        Reason "reason" => plain(Text(M::Prose)),
        Until "until" => plain(WORD),
    }

    Promise ["promise"] {
        PromiseClient "client" => plain(Text(M::Name)),
        PromiseCan "can" => plain(WORD),
        PromisePackage "package" => plain(Text(M::Package)),
        PromiseResource "resource" => plain(Text(M::Resource)),
        PromiseRole "group" => plain(Text(Role)),
        PromiseState "is" => plain(WORD),
        PromiseWithin "within" => plain(Spread(Milliseconds)),
        PromiseAfter "after" => plain(WORD),
    }

    CalledService ["called-service"] {
        CalledServiceName "name" => plain(Text(M::Name)),
        CalledServiceKind "kind" => plain(WORD),
        CalledServiceComputer "computer" => plain(Text(M::Host)),
        CalledServiceResource "resource" => plain(Text(M::Resource)),
        CalledServiceAccount "account" => plain(Text(Account)).default_is(Derived("the computer's identity, or the account of the resource")),
        AcceptedAuthentication "authentication" => plain(WORD).default_is(Derived("that of its kind")),
        CalledServicePort "port" => plain(PORT).default_is(Derived("that of its kind")),
        CalledServiceInstance "instance" => plain(Text(M::Instance)),
        ServiceClass "service-class" => plain(Text(M::ServiceClass)).default_is(Derived("that of its kind")),
        UseKernelMode "use-kernel-mode" => plain(Flag).default(1),
        UseAppPoolCredentials "use-app-pool-credentials" => plain(Flag).default(0),
    }

    Call ["call"] {
        CallFrom "from" => plain(Text(M::Name)),
        CallTo "to" => plain(Text(M::Name)),
        CallHost "host" => plain(Text(M::Host)).default_is(Derived("the full name of the service's host")),
        CnameOf "cname-of" => plain(Text(M::Host)),
        CallAs "as" => plain(WORD).default_is(Derived("`caller`; `service` from `aspnet-core`")),
        CallLogin "login" => plain(Text(Account)),
        OfferedAuthentication "authentication" => plain(WORD).default_is(Derived("that of the client; `negotiate` from a service")),
        IncludePortInSpn "include-port-in-spn" => plain(Flag).default(0),
    }
}
