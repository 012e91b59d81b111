//! The metadata of all keys of an estate file, one row per key. Cluster properties are listed in an order in
//! which they can be set on a real cluster.

use callboard_sim::model::version::WindowsVersion::{Ws2012, Ws2012R2, Ws2016, Ws2022};

use self::TableKind as T;
use super::DefaultValue::{DerivedFromOtherKeys, Empty, FromClusterModel, FromResourceModel, Required};
use super::SettingEffect::{AppliesAtNextStart, AppliesImmediately, StopsResource};
use super::StringKind::{self as M, Account, Node, Path, Role};
use super::ValueType::{self, *};
use super::row::{
    changed_with_table, common_property, non_windows_key, private_property, set_by_cluster, set_by_cmdlet,
    set_manually,
};
use super::{DefaultValue, EnumCodes, ExportSource as L, KeyInfo, KeyKind, NOT_SET_SENTINEL};
use crate::document::values::Unit::{Hours, Milliseconds, Minutes, Seconds};
use crate::words::keywords::{FAILBACK_TYPES, NETWORK_ROLES, QUORUM_TYPES, RESTART_ACTIONS, START_TYPES};
use crate::words::resource_types::ResourceType::{self, *};

/// Generates the enums `TableKind` and `Key`, and each key's metadata, from a list of the estate's TOML
/// tables and their keys. The tables marked `@` and the keys marked `+` come last in `ALL`.
macro_rules! keys {
    (
        $($table:ident [$($header:literal)|+] $(in $listing:path)? { $($key:ident $($name:literal)|+ as $kind:ident => $row:expr,)* })*
        $(@ $new_table:ident [$new_header:literal],)*
        $(+ $of:ident: $new:ident $new_name:literal as $new_kind:ident => $new_row:expr,)*
    ) => {
        /// A kind of TOML table in an estate file, such as `[cluster]` or `[[node]]`.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs, reason = "the variants are named after their headers")]
        pub enum TableKind { $($table,)* $($new_table,)* }

        /// A key of an estate file. Keys of the same name in different tables are different variants.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs, reason = "docs/keys.md describes them")]
        pub enum Key { $($($key,)*)* $($new,)* }

        static KEY_INFOS: &[KeyInfo] = &[
            $($($row.in_table(TableKind::$table, TableKind::$table.export_source(), &[$($name),+]),)*)*
            $($new_row.in_table(TableKind::$of, TableKind::$of.export_source(), &[$new_name]),)*
        ];

        impl Key {
            /// Every key of an estate file, in the order of the key table.
            pub const ALL: &[Key] = &[$($(Key::$key,)*)* $(Key::$new,)*];

            /// Returns what the key describes.
            #[doc(hidden)]
            pub const fn kind(self) -> KeyKind {
                const KINDS: &[KeyKind] = &[$($(KeyKind::$kind,)*)* $(KeyKind::$new_kind,)*];
                KINDS[self as usize]
            }

            /// Returns the metadata of this estate key, such as its type and default.
            pub const fn row(self) -> &'static KeyInfo {
                &KEY_INFOS[self as usize]
            }
        }

        impl TableKind {
            /// Every kind of TOML table in an estate file.
            pub const ALL: &[TableKind] = &[$(TableKind::$table,)* $(TableKind::$new_table,)*];

            /// Finds a kind of estate table by the last part of its TOML header, such as `service` for
            /// `[[node.service]]`. An empty header means the top level of the file.
            pub fn from_header(header: &str) -> Option<TableKind> {
                match header {
                    $($($header)|+ => Some(TableKind::$table),)*
                    $($new_header => Some(TableKind::$new_table),)*
                    _ => None,
                }
            }

            /// Finds an estate key of this TOML table by name.
            pub fn key(self, name: &str) -> Option<Key> {
                match (self, name) {
                    $($((TableKind::$table, $($name)|+) => Some(Key::$key),)*)*
                    $((TableKind::$of, $new_name) => Some(Key::$new),)*
                    _ => None,
                }
            }

            /// Returns the export (such as the output of `Get-ClusterNode`) that lists the objects of this
            /// TOML table with their common properties.
            pub const fn export_source(self) -> Option<L> {
                match self {
                    $($(TableKind::$table => Some($listing),)?)*
                    _ => None,
                }
            }
        }
    };
}

const MAX_DWORD: u32 = u32::MAX;
/// The largest `int` of SQL Server.
const MAX_SQL_INT: u32 = i32::MAX.cast_unsigned();
const DWORD_COUNT_VALUE_TYPE: ValueType = Number(0, MAX_DWORD);
const PORT_NUMBER_TYPE: ValueType = Number(0, 65_535);
const DWORD_MILLISECONDS_VALUE_TYPE: ValueType = Time(Milliseconds, 0, MAX_DWORD);
const DWORD_SECONDS_VALUE_TYPE: ValueType = Time(Seconds, 0, MAX_DWORD);
const PLAIN_TEXT_VALUE_TYPE: ValueType = Text(M::Other);
const DIAGNOSTICS_STATE_NAMES: &[&str] = &["clean", "warning", "error"];
const SQL_DIAGNOSTICS_STATE_ENUM: ValueType = NamedEnum(&[&["clean"], &["warning"], &["error"]]);

/// The core group starts before all others, and may show this priority, which no role can be given.
const CORE_GROUP_PRIORITY: u32 = 13_000;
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
const TYPES_WITH_SQL_DIAGNOSTICS: &[ResourceType] = &[SqlServer, AvailabilityGroup];

const CANNOT_RENAME_HELP: &str = "names cannot change during a simulation";
const CANNOT_UPGRADE_HELP: &str = "state the release in the estate; `callboard plan` rehearses an upgrade";
const CANNOT_CHANGE_FOLDERS_HELP: &str = "folders cannot change during a simulation";
const CANNOT_SET_INITIAL_STATE_HELP: &str =
    "it sets only the initial state; use `online`, `offline`, `node-start` or `node-stop`";
const MAY_HOLD_PASSWORD_REASON: &str = "it may hold a password";
const NOT_IN_RECENT_WINDOWS_REASON: &str =
    "the objects of the module are those of a recent release, and do not have it";
const NO_GROUP_SET_CMDLETS_REASON: &str = "the module has no cmdlets for group sets and affinity rules";
const FIXED_AT_CREATION_HELP: &str = "only CREATE AVAILABILITY GROUP sets it";
const NO_AD_CMDLETS_REASON: &str = "the module has no cmdlets for Active Directory";

const fn default_keyword(default: &'static str) -> DefaultValue {
    DefaultValue::Keyword(default)
}

keys! {
    Estate [""] {
        EstateName "name" as Reading => changed_with_table(Text(M::FreeText)),
        WindowsServer "windows-server" as Setting => set_manually(Text(M::WindowsRelease)).read_from_export(L::Nodes),
        SqlServerRelease "sql-server" as Setting => set_manually(Text(M::SqlRelease)),
        Profile "profile" as Input => non_windows_key(PLAIN_TEXT_VALUE_TYPE).with_default(DerivedFromOtherKeys("that of `sql-server`")),
        Cluster "cluster" as Setting => changed_with_table(Table(T::Cluster)).read_from_export(L::Cluster),
        Quorum "quorum" as Setting => changed_with_table(Table(T::Quorum)).read_from_export(L::Quorum),
        NodeDefaults "nodes" as Input => non_windows_key(Table(T::NodeDefaults)),
        Nodes "node" as Setting => set_by_cmdlet(Table(T::Node)).read_from_export(L::Nodes),
        Networks "network" as Setting => changed_with_table(Table(T::Network)).read_from_export(L::Networks),
        Roles "group" as Setting => set_by_cmdlet(Table(T::Role)).read_from_export(L::Roles),
        Resources "resource" as Setting => set_by_cmdlet(Table(T::Resource)).read_from_export(L::Resources),
        Checkpoints "checkpoint" as Setting => set_by_cmdlet(Table(T::Checkpoint)).read_from_export(L::Checkpoints)
            .not_settable("use `checkpoint-add` or `checkpoint-remove`"),
        ResourceTypes "resource-type" as Setting => set_manually(Table(T::ResourceType)).takes_effect(AppliesImmediately).read_from_export(L::ResourceTypes),
        GroupSets "group-set" as Setting => set_manually(Table(T::GroupSet)).takes_effect(AppliesImmediately).since_release(Ws2016).read_from_export(L::GroupSets),
        AffinityRules "affinity-rule" as Setting => set_manually(Table(T::AffinityRule)).takes_effect(AppliesImmediately).since_release(Ws2022).read_from_export(L::AffinityRules),
        Shares "share" as Setting => set_manually(Table(T::Share)).read_from_export(L::SsisSettings),
        Directory "directory" as Setting => set_manually(Table(T::Directory)).takes_effect(AppliesImmediately).read_from_export(L::Accounts),
        Replicas "replica" as Setting => set_manually(Table(T::Replica)).read_from_export(L::Replicas),
        Ssis "ssis" as Input => non_windows_key(Table(T::Ssis)),
        Clients "client" as Input => non_windows_key(Table(T::Client)),
        Timings "timings" as Input => non_windows_key(Table(T::Timings)),
        Rates "rates" as Input => non_windows_key(Table(T::Rates)),
        Transfer "transfer" as Input => non_windows_key(Table(T::Transfer)),
        Assumptions "assumptions" as Input => non_windows_key(UserKeyedTable),
        Acknowledgements "acknowledge" as Input => non_windows_key(Table(T::Acknowledgement)),
        Promises "promise" as Input => non_windows_key(Table(T::Promise)),
        CalledServices "service" as Input => non_windows_key(Table(T::CalledService)),
        Calls "call" as Input => non_windows_key(Table(T::Call)),
    }

    Cluster ["cluster"] in L::Cluster {
        ClusterName "name" as Setting => set_by_cluster(Text(M::Host)).read_from_export(L::Cluster).not_settable(CANNOT_RENAME_HELP),
        ClusterId "id" as State => set_by_cluster(PLAIN_TEXT_VALUE_TYPE).windows_name("Id").not_settable("the Id of a cluster cannot change"),
        SameSubnetDelay "same-subnet-delay" as Setting => common_property("SameSubnetDelay", Time(Milliseconds, 250, 2000)).default_to_number(1000),
        SameSubnetThreshold "same-subnet-threshold" as Setting => common_property("SameSubnetThreshold", Number(3, 120)).stands_for_whole_export()
            .with_default(FromClusterModel("5; 10 from an updated 2012 R2 on; 20 from 2019 on", |it| it.same_subnet.threshold)),
        CrossSubnetDelay "cross-subnet-delay" as Setting => common_property("CrossSubnetDelay", Time(Milliseconds, 250, 4000)).default_to_number(1000),
        CrossSubnetThreshold "cross-subnet-threshold" as Setting => common_property("CrossSubnetThreshold", Number(3, 120))
            .with_default(FromClusterModel("5; 20 from an updated 2012 R2 on", |it| it.cross_subnet.threshold)),
        CrossSiteDelay "cross-site-delay" as Setting => common_property("CrossSiteDelay", Time(Milliseconds, 250, 4000)).default_to_number(1000).since_release(Ws2016),
        CrossSiteThreshold "cross-site-threshold" as Setting => common_property("CrossSiteThreshold", Number(3, 120)).default_to_number(20).since_release(Ws2016),
        RegroupTick "clus-svc-regroup-tick-in-milliseconds" as Setting => common_property("ClusSvcRegroupTickInMilliseconds", Time(Milliseconds, 50, 1000)).default_to_number(300),
        WitnessRestartInterval "witness-restart-interval" as Setting => common_property("WitnessRestartInterval", Time(Minutes, 5, 1440)).default_to_number(15),
        ClusSvcHangTimeout "clus-svc-hang-timeout" as Setting => common_property("ClusSvcHangTimeout", Time(Seconds, 6, MAX_DWORD))
            .with_default(FromClusterModel("60; 135 in 2022", |it| it.windows.hang_timeout().0 / 1000)),
        RequestReplyTimeout "request-reply-timeout" as Setting => common_property("RequestReplyTimeout", Time(Minutes, 5, 1440)).default_to_number(60),
        ResiliencyDefaultPeriod "resiliency-default-period" as Setting => common_property("ResiliencyDefaultPeriod", DWORD_SECONDS_VALUE_TYPE).default_to_number(240).since_release(Ws2016),
        QuarantineThreshold "quarantine-threshold" as Setting => common_property("QuarantineThreshold", Number(1, MAX_DWORD)).default_to_number(3).since_release(Ws2016),
        QuarantineDuration "quarantine-duration" as Setting => common_property("QuarantineDuration", DWORD_SECONDS_VALUE_TYPE).default_to_number(7200).since_release(Ws2016),
        QuorumArbitrationTimeMax "quorum-arbitration-time-max" as Setting => common_property("QuorumArbitrationTimeMax", Time(Seconds, 1, 3600))
            .with_default(FromClusterModel("20; 60 in 2008", |it| it.quorum_arbitration_time_max.0 / 1000)),
        DynamicQuorum "dynamic-quorum" as Setting => common_property("DynamicQuorum", Flag).windows_alias("DynamicQuorumEnabled").default_to_number(1).since_release(Ws2012),
        DrainOnShutdown "drain-on-shutdown" as Setting => common_property("DrainOnShutdown", Flag).default_to_number(1).since_release(Ws2012R2),
        ShutdownTimeout "shutdown-timeout-in-minutes" as Setting => common_property("ShutdownTimeoutInMinutes", Time(Minutes, 0, 1440)).default_to_number(20),
        ClusterGroupWaitDelay "cluster-group-wait-delay" as Setting => common_property("ClusterGroupWaitDelay", Time(Seconds, 0, 3600)).default_to_number(120).since_release(Ws2012),
        GroupDependencyTimeout "group-dependency-timeout" as Setting => common_property("GroupDependencyTimeout", DWORD_SECONDS_VALUE_TYPE).default_to_number(600).since_release(Ws2016),
        HangRecoveryAction "hang-recovery-action" as Setting => common_property("HangRecoveryAction", Number(0, 6))
            .with_default(FromClusterModel("3; 6 from 2019 on", |it| if it.windows.ends_hung_service() { 6 } else { 3 })),
        ResiliencyLevel "resiliency-level" as Setting => common_property("ResiliencyLevel", NumericEnum(RESILIENCY_LEVELS)).with_unnormalized_keywords(&["1", "2"]).default_to_number(2).since_release(Ws2016),
        LowerQuorumPriorityNodeId "lower-quorum-priority-node-id" as Setting => common_property("LowerQuorumPriorityNodeId", NodeId).default_omitted_on_import(0).since_release(Ws2012R2),
        EnforcedAntiAffinity "cluster-enforced-anti-affinity" as Setting => common_property("ClusterEnforcedAntiAffinity", Flag).default_to_number(0),
        IgnorePersistentStateOnStartup "ignore-persistent-state-on-startup" as Setting => common_property("IgnorePersistentStateOnStartup", Flag).default_to_number(0),
        ClusterPreferredSite "preferred-site" as Setting => common_property("PreferredSite", Text(M::Site)).with_default(Empty).since_release(Ws2016),
        DiskArbInterval "disk-arb-interval" as Setting => set_manually(Time(Seconds, 1, MAX_DWORD)).takes_effect(AppliesImmediately).default_to_number(3),
        DisablePreferredOwnerRandomization "disable-group-preferred-owner-randomization" as Setting => set_manually(Flag).takes_effect(AppliesImmediately).default_to_number(0)
            .windows_name("DisableGroupPreferredOwnerRandomization").omitted_from_powershell(NOT_IN_RECENT_WINDOWS_REASON),
        RegroupOpeningTimeout "clus-svc-regroup-opening-timeout" | "clus-svc-regroup-opening-timeout-in-seconds" as Setting =>
            set_manually(Time(Seconds, 1, 20)).windows_name("ClusSvcRegroupOpeningTimeout").omitted_from_powershell(NOT_IN_RECENT_WINDOWS_REASON).takes_effect(AppliesImmediately).default_to_number(5),
        RegroupStageTimeout "clus-svc-regroup-stage-timeout" | "clus-svc-regroup-stage-timeout-in-seconds" as Setting =>
            set_manually(Time(Seconds, 2, 30)).windows_name("ClusSvcRegroupStageTimeout").takes_effect(AppliesImmediately)
                .with_default(FromClusterModel("5; 15 in 2022", |it| it.windows.regroup_stage_timeout().0 / 1000)),
        RegroupPruningTimeout "clus-svc-regroup-pruning-timeout" | "clus-svc-regroup-pruning-timeout-in-seconds" as Setting =>
            set_manually(Time(Seconds, 1, 30)).windows_name("ClusSvcRegroupPruningTimeout").omitted_from_powershell(NOT_IN_RECENT_WINDOWS_REASON).takes_effect(AppliesImmediately).default_to_number(5),
    }

    Quorum ["quorum"] in L::Quorum {
        QuorumType "quorum-type" as Setting => set_by_cmdlet(NamedEnum(QUORUM_TYPES)).windows_name("QuorumType").with_default(DerivedFromOtherKeys("that of the witness")),
        QuorumResource "quorum-resource" as Setting => set_by_cmdlet(Text(M::Resource)).windows_name("QuorumResource").with_default(Empty),
        ArbitrationDelay "arbitration-delay" as Setting => set_manually(Time(Seconds, 0, 60)).windows_name("ArbitrationDelay").read_from_export(L::ResourceParameters)
            .takes_effect(AppliesImmediately).default_to_number(6).since_release(Ws2012),
    }

    Network ["network"] in L::Networks {
        NetworkName "name" as Setting => set_by_cmdlet(Text(M::Network)).read_from_export(L::Networks),
        NetworkRole "role" as Setting => common_property("Role", NumericEnum(NETWORK_ROLE_CODES)).default_to_number(3),
        NetworkNodes "nodes" as Setting => set_manually(UnorderedList(Node)).read_from_export(L::NetworkInterfaces).with_default(DerivedFromOtherKeys("every node")),
        NetworkAddress "address" as Setting => set_manually(Text(M::IpAddress)).windows_name("Address"),
        NetworkMask "address-mask" as Setting => set_manually(Text(M::SubnetMask)).windows_name("AddressMask"),
    }

    Node ["node"] in L::Nodes {
        NodeName "name" as Setting => set_by_cmdlet(Text(Node)).read_from_export(L::Nodes).not_settable(CANNOT_RENAME_HELP),
        NodeId "node-id" as Setting => set_by_cluster(PORT_NUMBER_TYPE).windows_name("Id").with_default(DerivedFromOtherKeys("its position in the file"))
            .not_settable("a NodeID cannot change during a simulation"),
        NodeState "state" as Setting => set_by_cmdlet(NamedEnum(&[&["Up"], &["Paused"], &["Down"]])).with_unnormalized_keywords(&["Up", "Paused", "Down"]).windows_name("State").with_default(default_keyword("Up"))
            .not_settable(CANNOT_SET_INITIAL_STATE_HELP),
        NodeWeight "node-weight" as Setting => common_property("NodeWeight", Flag).default_to_number(1),
        Subnet "subnet" as Setting => set_manually(Text(M::Host)).read_from_export(L::NetworkInterfaces),
        NodeSite "site" as Setting => set_manually(Text(M::Site)).takes_effect(AppliesImmediately).since_release(Ws2016).read_from_export(L::FaultDomains),
        DcomAccess "dcom-access" as Setting => set_manually(UnorderedList(Account)).windows_alias("DcomAccess").takes_effect(AppliesImmediately).read_from_export(L::SsisSettings),
        Registry "registry" as Setting => set_by_cmdlet(Text(M::RegistryFile)).read_from_export(L::SsisSettings).not_settable("use `registry-edit`"),
        Services "service" as Setting => set_by_cmdlet(Table(T::Service)).read_from_export(L::Services)
            .not_settable("services cannot be installed or removed during a simulation"),
        NodeFiles "file" as Setting => set_by_cmdlet(Table(T::File)).read_from_export(L::SsisSettings).not_settable("use `file-edit`"),
        NodeFolders "folder" as Setting => set_by_cmdlet(Table(T::Folder)).read_from_export(L::SsisSettings).not_settable(CANNOT_CHANGE_FOLDERS_HELP),
        NodeCapacity "capacity" as Input => non_windows_key(Table(T::Units)),
        OpenKeys "open-keys" as Input => non_windows_key(UnorderedList(M::RegistryKey)),
    }

    Role ["group"] in L::Roles {
        RoleName "name" as Setting => set_by_cmdlet(Text(Role)).read_from_export(L::Roles).not_settable(CANNOT_RENAME_HELP),
        RealName "real-name" as State => set_by_cluster(PLAIN_TEXT_VALUE_TYPE).read_from_export(L::Roles).not_settable(CANNOT_RENAME_HELP),
        OwnerNode "owner-node" as Setting => set_by_cmdlet(Text(Node)).windows_name("OwnerNode").with_default(DerivedFromOtherKeys("the first node that is up"))
            .not_settable("it sets only the initial owner; use `move`"),
        PreferredOwners "preferred-owners" as Setting => set_by_cmdlet(OrderedList(Node)).windows_name("OwnerNodes").windows_alias("PreferredOwners")
            .read_from_export(L::PreferredOwners).with_default(Empty),
        RolePersistentState "persistent-state" as Setting => set_by_cluster(Flag).windows_name("PersistentState")
            .with_default(DerivedFromOtherKeys("whether one of its resources is online")),
        DefaultOwner "default-owner" as Setting => set_by_cluster(NodeId).windows_name("DefaultOwner").sentinel_means("none").default_omitted_on_import(NOT_SET_SENTINEL).since_release(Ws2012),
        FailoverThreshold "failover-threshold" as Setting => common_property("FailoverThreshold", DWORD_COUNT_VALUE_TYPE).sentinel_means("nodes - 1").default_omitted_on_import(NOT_SET_SENTINEL),
        FailoverPeriod "failover-period" as Setting => common_property("FailoverPeriod", Time(Hours, 0, 1193)).default_to_number(6),
        Priority "priority" as Setting => common_property("Priority", NumericEnum(PRIORITY_CODES)).with_unnormalized_keywords(&["NoAutoStart", "Low", "Medium", "High"]).default_to_number(2000)
            .omit_on_import(CORE_GROUP_PRIORITY).since_release(Ws2012),
        ColdStartSetting "cold-start-setting" as Setting => common_property("ColdStartSetting", NumericEnum(COLD_START_CODES)).with_unnormalized_keywords(&["Always", "DoNotStart", "Allowed"]).default_omitted_on_import(0).since_release(Ws2016),
        FailbackWindowStart "failback-window-start" as Setting => common_property("FailbackWindowStart", HourOfDay).sentinel_means("no window").default_omitted_on_import(NOT_SET_SENTINEL),
        FailbackWindowEnd "failback-window-end" as Setting => common_property("FailbackWindowEnd", HourOfDay).sentinel_means("no window").default_omitted_on_import(NOT_SET_SENTINEL),
        AutoFailbackType "auto-failback-type" as Setting => common_property("AutoFailbackType", NumericEnum(FAILBACK_CODES)).default_to_number(0),
        ResiliencyPeriod "resiliency-period" as Setting => common_property("ResiliencyPeriod", DWORD_SECONDS_VALUE_TYPE).sentinel_means("the cluster's").default_omitted_on_import(NOT_SET_SENTINEL).since_release(Ws2016),
        AntiAffinityClassNames "anti-affinity-class-names" as Setting => common_property("AntiAffinityClassNames", UnorderedList(M::OtherObjectName)).with_default(Empty).stands_for_whole_export(),
        RolePreferredSite "preferred-site" as Setting => common_property("PreferredSite", Text(M::Site)).with_default(Empty).since_release(Ws2016),
        GroupStartDelay "group-start-delay" as Setting => set_manually(Time(Milliseconds, 0, 1_800_000)).windows_name("GroupStartDelay").omitted_from_powershell(NOT_IN_RECENT_WINDOWS_REASON).takes_effect(AppliesImmediately)
            .default_omitted_on_import(0).since_release(Ws2012R2),
    }

    Resource ["resource"] in L::Resources {
        ResourceName "name" as Setting => set_by_cmdlet(Text(M::Resource)).read_from_export(L::Resources).not_settable(CANNOT_RENAME_HELP),
        Type "type" as Setting => set_by_cmdlet(Text(M::ResourceType)).windows_name("ResourceType").windows_alias("Type")
            .not_settable("the type of a resource cannot change"),
        OwnerGroup "group" as Setting => set_by_cmdlet(Text(Role)).windows_name("OwnerGroup").not_settable("a resource cannot change its role during a simulation"),
        ResourceState "state" as Setting => set_by_cmdlet(NamedEnum(&[&["Online", "Running"], &["Offline", "Stopped"], &["Failed"]])).windows_name("State")
            .with_default(default_keyword("Online")).not_settable(CANNOT_SET_INITIAL_STATE_HELP),
        PossibleOwners "possible-owners" as Setting => set_by_cmdlet(UnorderedList(Node)).windows_name("OwnerNodes").windows_alias("PossibleOwners")
            .read_from_export(L::PossibleOwners).with_default(DerivedFromOtherKeys("every node")),
        DependsOn "depends-on" as Setting => set_by_cmdlet(Dependencies).windows_name("DependencyExpression").read_from_export(L::Dependencies).with_default(Empty),
        ResourcePersistentState "persistent-state" as Setting => set_by_cluster(Flag).windows_name("PersistentState").omit_on_import(NOT_SET_SENTINEL)
            .with_default(DerivedFromOtherKeys("0 if it is offline, else 1")),
        RestartAction "restart-action" as Setting => common_property("RestartAction", NumericEnum(RESTART_ACTION_CODES)).stands_for_whole_export()
            .with_default(FromResourceModel("2; assumed for SQL Server Agent", |it| it.restart_action as u64)),
        RestartThreshold "restart-threshold" as Setting => common_property("RestartThreshold", DWORD_COUNT_VALUE_TYPE).default_to_number(1),
        RestartPeriod "restart-period" as Setting => common_property("RestartPeriod", DWORD_MILLISECONDS_VALUE_TYPE)
            .with_default(FromResourceModel("900000; 600000 from 2022 on", |it| it.restart_period.0)),
        RestartDelay "restart-delay" as Setting => common_property("RestartDelay", DWORD_MILLISECONDS_VALUE_TYPE).default_to_number(500),
        RetryPeriodOnFailure "retry-period-on-failure" as Setting => common_property("RetryPeriodOnFailure", DWORD_MILLISECONDS_VALUE_TYPE).sentinel_means("never").with_default(FromClusterModel("3600000; 600000 from 2022 on", |it| it.windows.retry_period_on_failure().0)),
        PendingTimeout "pending-timeout" as Setting => common_property("PendingTimeout", Time(Milliseconds, 10, MAX_DWORD)).default_to_number(180_000),
        DeadlockTimeout "deadlock-timeout" as Setting => common_property("DeadlockTimeout", Time(Milliseconds, 1000, MAX_DWORD))
            .with_default(FromResourceModel("its type's", |it| it.deadlock_timeout.0)),
        EmbeddedFailureAction "embedded-failure-action" as Setting => common_property("EmbeddedFailureAction", Number(0, 2)).default_to_number(2),
        LooksAlivePollInterval "looks-alive-poll-interval" as Setting => common_property("LooksAlivePollInterval", Time(Milliseconds, 10, MAX_DWORD))
            .sentinel_means("its type's").default_omitted_on_import(NOT_SET_SENTINEL),
        IsAlivePollInterval "is-alive-poll-interval" as Setting => common_property("IsAlivePollInterval", Time(Milliseconds, 10, MAX_DWORD))
            .sentinel_means("its type's").default_omitted_on_import(NOT_SET_SENTINEL),
        SeparateMonitor "separate-monitor" as Setting => common_property("SeparateMonitor", Flag).default_omitted_on_import(0).takes_effect(AppliesAtNextStart),
        ServiceName "service-name" as Setting => private_property(&[GenericService], "ServiceName", Text(M::Service)).with_default(Required).stands_for_whole_export()
            .not_settable("the service of a resource cannot change during a simulation"),
        StartupParameters "startup-parameters" as Setting => private_property(&[GenericService], "StartupParameters", Text(M::SecretCommandLine)).skipped_by_export_script(MAY_HOLD_PASSWORD_REASON),
        UseNetworkName "use-network-name" as Setting => private_property(&[GenericService, GenericApplication], "UseNetworkName", Flag).default_to_number(0),
        CommandLine "command-line" as Setting => private_property(&[GenericApplication], "CommandLine", Text(M::SecretCommandLine)).with_default(Required).skipped_by_export_script(MAY_HOLD_PASSWORD_REASON),
        Network "network" as Setting => private_property(&[IpAddress], "Network", Text(M::Network)).with_default(DerivedFromOtherKeys("the only network for clients")).stands_for_whole_export(),
        Address "address" as Setting => private_property(&[IpAddress], "Address", Text(M::IpAddress)).with_default(Required),
        SubnetMask "subnet-mask" as Setting => private_property(&[IpAddress], "SubnetMask", Text(M::SubnetMask)).with_default(DerivedFromOtherKeys("that of its network")),
        ProbePort "probe-port" as Setting => private_property(&[IpAddress], "ProbePort", PORT_NUMBER_TYPE).default_omitted_on_import(0),
        DnsName "dns-name" as Setting => private_property(&[NetworkName, DistributedNetworkName], "DnsName", Text(M::NetworkName)).with_default(Required)
            .stands_for_whole_export().not_settable(CANNOT_RENAME_HELP),
        HostRecordTtl "host-record-ttl" as Setting => private_property(&[NetworkName], "HostRecordTTL", DWORD_COUNT_VALUE_TYPE).default_to_number(1200),
        RegisterAllProvidersIp "register-all-providers-ip" as Setting => private_property(&[NetworkName], "RegisterAllProvidersIP", Flag).default_to_number(0),
        HealthCheckTimeout "health-check-timeout" as Setting => private_property(TYPES_WITH_SQL_DIAGNOSTICS, "HealthCheckTimeout", Time(Milliseconds, 15_000, MAX_DWORD)).takes_effect(AppliesImmediately)
            .with_default(FromResourceModel("30000; 60000 up to SQL Server 2014", |it| it.sql_health().map_or(30_000, |sql| sql.health_check_timeout.0))),
        FailureConditionLevel "failure-condition-level" as Setting => private_property(TYPES_WITH_SQL_DIAGNOSTICS, "FailureConditionLevel", Number(0, 5)).default_to_number(3).takes_effect(AppliesImmediately),
        LeaseTimeout "lease-timeout" as Setting => private_property(AVAILABILITY_GROUP_TYPES, "LeaseTimeout", DWORD_MILLISECONDS_VALUE_TYPE).default_to_number(20_000).stands_for_whole_export(),
        SharePath "share-path" as Setting => set_by_cmdlet(Text(Path)).for_resource_types(&[FileShareWitness]).windows_name("SharePath").read_from_export(L::ResourceParameters),
        MaintenanceMode "maintenance-mode" as Setting => set_manually(Number(0, 3)).windows_name("MaintenanceMode").takes_effect(AppliesImmediately).default_omitted_on_import(0),
        Locked "locked" as Setting => set_manually(Flag).takes_effect(AppliesImmediately).default_to_number(0),
        VirtualServerName "virtual-server-name" as Setting => set_manually(Text(M::NetworkName)).for_resource_types(SQL_SERVER_TYPES).windows_name("VirtualServerName").read_from_export(L::ResourceParameters)
            .takes_effect(AppliesAtNextStart).with_default(DerivedFromOtherKeys("that of the network name it depends on")).not_settable(CANNOT_RENAME_HELP),
        InstanceName "instance-name" as Setting => set_manually(Text(M::SqlInstance)).for_resource_types(SQL_SERVER_TYPES).windows_name("InstanceName").read_from_export(L::ResourceParameters)
            .with_default(default_keyword("MSSQLSERVER")).stands_for_whole_export().not_settable(CANNOT_RENAME_HELP),
        // SQL Server's tools stop a clustered instance for a new account or password, on whichever node they
        // run, and do not start it again (github.com/dataplat/dbatools/issues/7885).
        SqlServiceAccount "service-account" as Setting => set_manually(Text(Account)).for_resource_types(SQL_SERVER_TYPES).read_from_export(L::Services).takes_effect(StopsResource)
            .with_default(DerivedFromOtherKeys("that of its service on a node")),
        TcpPort "tcp-port" as Setting => set_manually(PORT_NUMBER_TYPE).for_resource_types(SQL_SERVER_TYPES).takes_effect(AppliesAtNextStart).with_default(DerivedFromOtherKeys("1433 for the default instance")),
        TotalSize "total-size" as Setting => set_manually(DWORD_COUNT_VALUE_TYPE).for_resource_types(DISK_TYPES).windows_name("TotalSize").read_from_export(L::Volumes),
        FileSystem "file-system" as Setting => set_manually(PLAIN_TEXT_VALUE_TYPE).for_resource_types(DISK_TYPES).windows_name("FileSystem").read_from_export(L::Volumes),
        Volumes "volumes" as Setting => set_manually(UnorderedList(M::Volume)).for_resource_types(DISK_TYPES).read_from_export(L::Volumes).not_settable("the volumes of a disk cannot change during a simulation"),
        DbFailover "db-failover" as Setting => set_manually(Flag).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).takes_effect(AppliesImmediately).default_to_number(0),
        RequiredSynchronizedSecondaries "required-synchronized-secondaries-to-commit" as Setting => set_manually(Number(0, 8)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).takes_effect(AppliesImmediately).default_to_number(0),
        Databases "databases" as Setting => set_manually(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES),
        DiskFiles "file" as Setting => set_by_cmdlet(Table(T::File)).for_resource_types(DISK_TYPES).read_from_export(L::SsisSettings).not_settable("use `file-edit`"),
        DiskFolders "folder" as Setting => set_by_cmdlet(Table(T::Folder)).for_resource_types(DISK_TYPES).read_from_export(L::SsisSettings).not_settable(CANNOT_CHANGE_FOLDERS_HELP),
        Load "load" as Input => non_windows_key(Table(T::Units)),
        OnlineTime "online-time" as Input => non_windows_key(TimeDistribution(Milliseconds)).with_default(DerivedFromOtherKeys("its type's")),
        OfflineTime "offline-time" as Input => non_windows_key(TimeDistribution(Milliseconds)).with_default(DerivedFromOtherKeys("its type's")),
        ReportsProgressEvery "reports-progress-every" as Input => non_windows_key(Time(Milliseconds, 1, MAX_DWORD)),
        AsynchronousFailureDetection "asynchronous-failure-detection" as Input => non_windows_key(Flag)
            .with_default(DerivedFromOtherKeys("1 for Generic Application and IP Address, else 0")),
        VetoesMoves "vetoes-moves" as Input => non_windows_key(Flag).default_to_number(0),
        MsdbPackages "packages" as Input => non_windows_key(UnorderedList(M::Package)).for_resource_types(SQL_SERVER_TYPES).not_settable("use `client-save`"),
        SqlSystemState "system-state" as Input => non_windows_key(SQL_DIAGNOSTICS_STATE_ENUM).with_unnormalized_keywords(DIAGNOSTICS_STATE_NAMES).for_resource_types(TYPES_WITH_SQL_DIAGNOSTICS).with_default(default_keyword("clean")),
        SqlResourceState "resource-state" as Input => non_windows_key(SQL_DIAGNOSTICS_STATE_ENUM).with_unnormalized_keywords(DIAGNOSTICS_STATE_NAMES).for_resource_types(TYPES_WITH_SQL_DIAGNOSTICS).with_default(default_keyword("clean")),
        SqlQueryProcessingState "query-processing-state" as Input => non_windows_key(SQL_DIAGNOSTICS_STATE_ENUM).with_unnormalized_keywords(DIAGNOSTICS_STATE_NAMES).for_resource_types(TYPES_WITH_SQL_DIAGNOSTICS).with_default(default_keyword("clean")),
        SqlIoSubsystemState "io-subsystem-state" as Input => non_windows_key(SQL_DIAGNOSTICS_STATE_ENUM).with_unnormalized_keywords(DIAGNOSTICS_STATE_NAMES).for_resource_types(TYPES_WITH_SQL_DIAGNOSTICS).with_default(default_keyword("clean")),
        SqlEventsState "events-state" as Input => non_windows_key(SQL_DIAGNOSTICS_STATE_ENUM).with_unnormalized_keywords(DIAGNOSTICS_STATE_NAMES).for_resource_types(TYPES_WITH_SQL_DIAGNOSTICS).with_default(default_keyword("clean")),
    }

    Service ["service"] in L::Services {
        InstalledService "name" as Setting => set_by_cmdlet(Text(M::Service)).read_from_export(L::Services),
        StartType "start-type" as Setting => set_by_cmdlet(NamedEnum(START_TYPES)).windows_name("StartMode").with_default(default_keyword("Automatic")),
        ServiceAccount "account" as Setting => set_by_cmdlet(Text(Account)).windows_name("StartName").takes_effect(AppliesAtNextStart),
        RestartServiceAfter "restart-service-after" as Setting => non_windows_key(DWORD_MILLISECONDS_VALUE_TYPE),
    }

    File ["file"] {
        FilePath "path" as Setting => changed_with_table(Text(Path)),
        FileFrom "from" as Setting => changed_with_table(Text(M::ConfigurationFile)),
    }

    Folder ["folder"] {
        FolderPath "path" as Setting => changed_with_table(Text(Path)),
        FolderPackages "packages" as Input => non_windows_key(UnorderedList(M::Package)),
        Grants "grant" as Setting => changed_with_table(Table(T::Grant)),
    }

    Grant ["grant"] {
        GrantTo "to" as Setting => changed_with_table(Text(M::AccountList)),
        Rights "rights" as Setting => changed_with_table(UnorderedList(M::FolderRight)),
    }

    Checkpoint ["checkpoint"] {
        CheckpointResource "resource" as Setting => changed_with_table(Text(M::Resource)),
        CheckpointKey "key" as Setting => changed_with_table(Text(M::RegistryKey)),
        CheckpointCopy "copy" as State => set_by_cluster(Text(M::RegistryFile)).with_default(DerivedFromOtherKeys("the values on the owner node")),
    }

    ResourceType ["resource-type"] in L::ResourceTypes {
        TypeName "name" as Setting => changed_with_table(Text(M::ResourceType)),
        TypeLooksAlivePollInterval "looks-alive-poll-interval" as Setting => changed_with_table(Time(Milliseconds, 1, MAX_DWORD)).windows_name("LooksAlivePollInterval")
            .sentinel_means("never").default_omitted_on_import(5000),
        TypeIsAlivePollInterval "is-alive-poll-interval" as Setting => changed_with_table(Time(Milliseconds, 1, MAX_DWORD)).windows_name("IsAlivePollInterval")
            .sentinel_means("never").default_omitted_on_import(60_000),
        TypeDeadlockTimeout "deadlock-timeout" as Setting => changed_with_table(Time(Milliseconds, 30_000, MAX_DWORD)).windows_name("DeadlockTimeout").default_omitted_on_import(300_000),
    }

    GroupSet ["group-set"] in L::GroupSets {
        GroupSetName "name" as Setting => changed_with_table(Text(M::OtherObjectName)),
        GroupSetRoles "groups" as Setting => changed_with_table(UnorderedList(Role)).windows_name("GroupNames").omitted_from_powershell(NO_GROUP_SET_CMDLETS_REASON),
        GroupSetProviders "depends-on" as Setting => changed_with_table(UnorderedList(M::OtherObjectName)).windows_name("ProviderNames").omitted_from_powershell(NO_GROUP_SET_CMDLETS_REASON),
        StartupSetting "startup-setting" as Setting => changed_with_table(NamedEnum(&[&["Delay", "1"], &["Online", "2"]])).with_unnormalized_keywords(&["Delay", "Online"]).windows_name("StartupDelayTrigger").omitted_from_powershell(NO_GROUP_SET_CMDLETS_REASON).with_default(default_keyword("Delay")),
        StartupCount "startup-count" as Setting => changed_with_table(DWORD_COUNT_VALUE_TYPE).windows_name("StartupCount").omitted_from_powershell(NO_GROUP_SET_CMDLETS_REASON).sentinel_means("all").default_omitted_on_import(NOT_SET_SENTINEL),
        StartupDelay "startup-delay" as Setting => changed_with_table(DWORD_SECONDS_VALUE_TYPE).windows_name("StartupDelay").omitted_from_powershell(NO_GROUP_SET_CMDLETS_REASON).default_to_number(20).omit_on_import(NOT_SET_SENTINEL),
    }

    AffinityRule ["affinity-rule"] in L::AffinityRules {
        AffinityRuleName "name" as Setting => changed_with_table(Text(M::OtherObjectName)),
        AffinityRuleType "type" as Setting => changed_with_table(NamedEnum(&[&["SameFaultDomain", "1"], &["SameNode", "2"], &["DifferentFaultDomain", "3"], &["DifferentNode", "4"]]))
            .windows_name("RuleType").omitted_from_powershell(NO_GROUP_SET_CMDLETS_REASON),
        AffinityRuleRoles "groups" as Setting => changed_with_table(UnorderedList(Role)).windows_name("Groups").omitted_from_powershell(NO_GROUP_SET_CMDLETS_REASON),
        AffinityRuleEnabled "enabled" as Setting => changed_with_table(Flag).windows_name("Enabled").omitted_from_powershell(NO_GROUP_SET_CMDLETS_REASON).default_to_number(1),
    }

    Replica ["replica"] {
        ReplicaGroup "availability-group" as Setting => changed_with_table(Text(M::Resource)).read_from_export(L::Replicas),
        ReplicaServerName "replica-server-name" as Setting => changed_with_table(Text(M::HostEndpoint)).read_from_export(L::Replicas),
        AvailabilityMode "availability-mode" as Setting => changed_with_table(NamedEnum(&[&["SYNCHRONOUS_COMMIT"], &["ASYNCHRONOUS_COMMIT"]])).read_from_export(L::Replicas),
        FailoverMode "failover-mode" as Setting => changed_with_table(NamedEnum(&[&["AUTOMATIC"], &["MANUAL"]])).read_from_export(L::Replicas),
        SessionTimeout "session-timeout" as Setting => changed_with_table(Time(Seconds, 5, MAX_SQL_INT)).read_from_export(L::Replicas).default_to_number(10),
        SynchronizationState "synchronization-state" as State => set_by_cluster(NamedEnum(&[&["SYNCHRONIZED"], &["SYNCHRONIZING"], &["NOT SYNCHRONIZING"]])).read_from_export(L::Replicas)
            .with_default(DerivedFromOtherKeys("that of its availability mode")),
        CatchUpTime "catch-up-time" as Input => non_windows_key(Time(Seconds, 0, MAX_SQL_INT)).default_to_number(0),
        EstimatedDataLoss "estimated-data-loss" as Reading => set_by_cluster(Time(Seconds, 0, MAX_SQL_INT)).read_from_export(L::Replicas),
        ReplicaAccount "account" as Setting => changed_with_table(Text(Account)).with_default(DerivedFromOtherKeys("that of its instance")),
        GrantedToSystem "granted-to-system" as Setting => changed_with_table(UnorderedList(M::Other)).read_from_export(L::Replicas).with_default(DerivedFromOtherKeys("all that it needs")),
    }

    Share ["share"] {
        UncPath "path" as Setting => changed_with_table(Text(Path)),
        ShareSite "site" as Setting => changed_with_table(Text(M::Site)),
        ShareFiles "file" as Setting => changed_with_table(Table(T::File)),
        ShareFolders "folder" as Setting => changed_with_table(Table(T::Folder)),
    }

    Directory ["directory"] {
        Domain "domain" as Setting => changed_with_table(Text(M::Domain)),
        KdcUpdate "kdc-update" as Setting => changed_with_table(PLAIN_TEXT_VALUE_TYPE).with_default(DerivedFromOtherKeys("the newest that callboard knows")),
        DefaultEncTypes "default-domain-supported-enc-types" as Setting => changed_with_table(DWORD_COUNT_VALUE_TYPE),
        KdcEncTypes "kdc-supported-enc-types" as Setting => changed_with_table(DWORD_COUNT_VALUE_TYPE),
        Ntlm "ntlm" as Setting => changed_with_table(NamedEnum(&[&["allowed"], &["blocked"]])),
        Accounts "account" as Setting => changed_with_table(Table(T::Account)),
    }

    Account ["account"] in L::Accounts {
        AccountName "name" as Setting => changed_with_table(Text(Account)),
        AccountKind "kind" as Setting => changed_with_table(PLAIN_TEXT_VALUE_TYPE).with_default(DerivedFromOtherKeys("from its name")),
        UserAccountControl "user-account-control" as Setting => changed_with_table(UnorderedList(M::AccountFlag)).windows_name("userAccountControl").omitted_from_powershell(NO_AD_CMDLETS_REASON),
        ServicePrincipalName "service-principal-name" as Setting => changed_with_table(UnorderedList(M::HostEndpoint)).windows_name("servicePrincipalName").omitted_from_powershell(NO_AD_CMDLETS_REASON),
        AllowedToDelegateTo "ms-ds-allowed-to-delegate-to" as Setting => changed_with_table(UnorderedList(M::HostEndpoint)).windows_name("msDS-AllowedToDelegateTo").omitted_from_powershell(NO_AD_CMDLETS_REASON),
        AllowedToAct "ms-ds-allowed-to-act-on-behalf-of-other-identity" as Setting => changed_with_table(UnorderedList(Account))
            .windows_name("msDS-AllowedToActOnBehalfOfOtherIdentity").omitted_from_powershell(NO_AD_CMDLETS_REASON),
        MemberOf "member-of" as Setting => changed_with_table(UnorderedList(Account)).windows_name("memberOf").omitted_from_powershell(NO_AD_CMDLETS_REASON)
            .skipped_by_export_script("it matters for users, and the collector reads only the accounts of services and nodes"),
        EncryptionTypes "ms-ds-supported-encryption-types" as Setting => changed_with_table(DWORD_COUNT_VALUE_TYPE).windows_name("msDS-SupportedEncryptionTypes").omitted_from_powershell(NO_AD_CMDLETS_REASON)
            .with_default(DerivedFromOtherKeys("28 for computers and managed service accounts")),
        HasAesKeys "has-aes-keys" as Setting => changed_with_table(Flag).default_to_number(1),
        TokenGroupsReadable "token-groups-readable" as Setting => changed_with_table(Flag).default_to_number(1),
    }

    Ssis ["ssis"] {
        SsisResource "resource" as Input => changed_with_table(Text(M::Resource)),
        SsisPlacement "placement" as Input => changed_with_table(NamedEnum(&[&["same-group", "same-role"], &["different-group", "different-role"]])),
        SsisRole "group" as Input => changed_with_table(Text(Role)),
        Intended "intended" as Input => changed_with_table(Table(T::Intended)),
    }

    Intended ["intended"] {
        ConfigurationFile "configuration-file" as Input => changed_with_table(Text(Path)),
        ServerName "server-name" as Input => changed_with_table(Text(M::HostEndpoint)),
        StorePath "store-path" as Input => changed_with_table(Text(Path)),
    }

    Client ["client"] {
        ClientName "name" as Input => changed_with_table(Text(M::OtherObjectName)),
        Computer "computer" as Input => changed_with_table(Text(M::Host)).with_default(DerivedFromOtherKeys("its name")),
        User "user" as Input => changed_with_table(Text(Account)),
        UserGroups "groups" as Input => changed_with_table(UnorderedList(Account)),
        ConnectsTo "connects-to" as Input => changed_with_table(Text(M::HostEndpoint)).with_default(DerivedFromOtherKeys("the network name in the role of SSIS")),
        Authentication "authentication" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE).with_default(default_keyword("negotiate")),
        Forwardable "forwardable" as Input => changed_with_table(Flag).default_to_number(1),
        CredentialGuard "credential-guard" as Input => changed_with_table(Flag).default_to_number(0),
        ImpersonationLevel "impersonation-level" as Input =>
            changed_with_table(NamedEnum(&[&["anonymous"], &["identify", "Identification"], &["impersonate", "Impersonation"], &["delegate", "Delegation"]])).with_unnormalized_keywords(&["anonymous"])
                .with_default(default_keyword("delegate")),
        ForwardsTicket "forwards-ticket" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE).with_default(default_keyword("if-trusted")),
    }

    NodeDefaults ["nodes"] {
        DefaultCapacity "capacity" as Input => changed_with_table(Table(T::Units)),
    }

    Units ["capacity" | "load"] {
        Cpu "cpu" as Input => changed_with_table(DWORD_COUNT_VALUE_TYPE),
        Memory "memory" as Input => changed_with_table(DWORD_COUNT_VALUE_TYPE),
    }

    Timings ["timings"] {
        OnlineTimes "online" as Input => changed_with_table(UserKeyedTable),
        OfflineTimes "offline" as Input => changed_with_table(UserKeyedTable),
        NodeBoot "node-boot" as Input => changed_with_table(TimeDistribution(Milliseconds)).with_default(default_keyword("60s")),
    }

    Rates ["rates"] {
        NodeMttf "mttf" as Input => changed_with_table(TimeDistribution(Hours)),
        NodeMttr "mttr" as Input => changed_with_table(TimeDistribution(Hours)),
        Crews "crews" as Input => changed_with_table(Number(1, MAX_DWORD)),
        Coverage "coverage" as Input => changed_with_table(SizeSpeedOrProbability),
        ManualRestart "manual-restart" as Input => changed_with_table(TimeDistribution(Hours)),
        RestartSuccess "restart-success" as Input => changed_with_table(SizeSpeedOrProbability),
        Failures "failure" as Input => changed_with_table(Table(T::Failure)),
        PackageRuns "package-run" as Input => changed_with_table(Table(T::PackageRun)),
    }

    Failure ["failure"] {
        FailureName "name" as Input => changed_with_table(Text(M::FreeText)),
        FailureVerb "do" as Input => changed_with_table(Text(M::ScriptVerb)),
        FailureTarget "target" as Input => changed_with_table(Text(M::OtherObjectName)),
        FailureTargets "targets" as Input => changed_with_table(UnorderedList(M::OtherObjectName)),
        FailureNode "node" as Input => changed_with_table(Text(Node)),
        FailureSides "between" as Input => changed_with_table(UnorderedList(M::OtherObjectName)),
        FailureNetwork "on" as Input => changed_with_table(Text(M::Network)),
        FailureMttf "mttf" as Input => changed_with_table(TimeDistribution(Hours)),
        FailureMttr "mttr" as Input => changed_with_table(TimeDistribution(Hours)),
        Repair "repair" as Input => changed_with_table(NamedEnum(&[&["together"], &["each"]])).with_default(default_keyword("together")),
    }

    PackageRun ["package-run"] {
        RunTarget "target" as Input => changed_with_table(Text(M::OtherObjectName)),
        RunNode "node" as Input => changed_with_table(Text(Node)),
        RunPackage "package" as Input => changed_with_table(Text(M::Package)),
        RunEvery "every" as Input => changed_with_table(TimeDistribution(Hours)),
        RunLasts "lasts" as Input => changed_with_table(TimeDistribution(Hours)),
    }

    Transfer ["transfer"] {
        PackageSize "package-size" as Input => changed_with_table(SizeSpeedOrProbability),
        LinkSpeed "link-speed" as Input => changed_with_table(SizeSpeedOrProbability),
        RoundTrips "round-trips" as Input => changed_with_table(Number(0, 1_000_000)),
        RoundTripTime "round-trip-time" as Input => changed_with_table(Time(Milliseconds, 0, 3_600_000)),
    }

    Acknowledgement ["acknowledge"] {
        AcknowledgedRule "rule" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
        Reason "reason" as Input => changed_with_table(Text(M::FreeText)),
        Until "until" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
    }

    Promise ["promise"] {
        PromiseClient "client" as Input => changed_with_table(Text(M::OtherObjectName)),
        PromiseCan "can" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
        PromisePackage "package" as Input => changed_with_table(Text(M::Package)),
        PromiseResource "resource" as Input => changed_with_table(Text(M::Resource)),
        PromiseRole "group" as Input => changed_with_table(Text(Role)),
        PromiseState "is" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
        PromiseWithin "within" as Input => changed_with_table(TimeDistribution(Milliseconds)),
        PromiseAfter "after" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
    }

    CalledService ["called-service"] {
        CalledServiceName "name" as Input => changed_with_table(Text(M::OtherObjectName)),
        CalledServiceKind "kind" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
        CalledServiceComputer "computer" as Setting => changed_with_table(Text(M::Host)),
        CalledServiceResource "resource" as Input => changed_with_table(Text(M::Resource)),
        CalledServiceAccount "account" as Setting => changed_with_table(Text(Account)).with_default(DerivedFromOtherKeys("the computer's identity, or the account of the resource")),
        AcceptedAuthentication "authentication" as Setting => changed_with_table(PLAIN_TEXT_VALUE_TYPE).with_default(DerivedFromOtherKeys("that of its kind")),
        CalledServicePort "port" as Setting => changed_with_table(PORT_NUMBER_TYPE).with_default(DerivedFromOtherKeys("that of its kind")),
        CalledServiceInstance "instance" as Input => changed_with_table(Text(M::SqlInstance)),
        ServiceClass "service-class" as Input => changed_with_table(Text(M::SpnServiceClass)).with_default(DerivedFromOtherKeys("that of its kind")),
        UseKernelMode "use-kernel-mode" as Setting => changed_with_table(Flag).default_to_number(1),
        UseAppPoolCredentials "use-app-pool-credentials" as Setting => changed_with_table(Flag).default_to_number(0),
    }

    Call ["call"] {
        CallFrom "from" as Input => changed_with_table(Text(M::OtherObjectName)),
        CallTo "to" as Input => changed_with_table(Text(M::OtherObjectName)),
        CallHost "host" as Input => changed_with_table(Text(M::Host)).with_default(DerivedFromOtherKeys("the full name of the service's host")),
        CnameOf "cname-of" as Input => changed_with_table(Text(M::Host)),
        CallAs "as" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE).with_default(DerivedFromOtherKeys("`caller`; `service` from `aspnet-core`")),
        CallLogin "login" as Input => changed_with_table(Text(Account)),
        OfferedAuthentication "authentication" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE).with_default(DerivedFromOtherKeys("that of the client; `negotiate` from a service")),
        IncludePortInSpn "include-port-in-spn" as Input => changed_with_table(Flag).default_to_number(0),
    }

    @ Trust ["trust"],
    @ ServerObject ["server-object"],
    @ DirectClient ["direct-client"],
    @ ImportWarning ["import-warning"],
    @ LogonCheck ["logon-check"],
    @ LogFile ["log-file"],
    @ DiskSpace ["disk-space"],

    + Node: ReadAt "read-at" as Reading => non_windows_key(PLAIN_TEXT_VALUE_TYPE),
    + Node: NodeWindowsServer "windows-server" as Setting => set_manually(Text(M::WindowsRelease)).read_from_export(L::Nodes)
        .with_default(DerivedFromOtherKeys("that of the estate")).not_settable(CANNOT_UPGRADE_HELP),
    + Node: NodeSqlServer "sql-server" as Setting => set_manually(Text(M::SqlRelease))
        .with_default(DerivedFromOtherKeys("that of the estate")).not_settable(CANNOT_UPGRADE_HELP),
    + Replica: ReplicaSqlServer "sql-server" as Setting => changed_with_table(Text(M::SqlRelease)).with_default(DerivedFromOtherKeys("that of its node")),
    + Resource: BackupPreference "automated-backup-preference" as Setting => set_manually(NamedEnum(&[&["PRIMARY"], &["SECONDARY_ONLY"], &["SECONDARY"], &["NONE"]])).read_from_export(L::Replicas)
        .for_resource_types(AVAILABILITY_GROUP_TYPES).takes_effect(AppliesImmediately).with_default(default_keyword("SECONDARY")),
    + Resource: BasicGroup "basic" as Setting => set_manually(Flag).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).default_to_number(0).not_settable(FIXED_AT_CREATION_HELP),
    + Resource: ContainedGroup "contained" as Setting => set_manually(Flag).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).default_to_number(0).not_settable(FIXED_AT_CREATION_HELP),
    + Resource: DistributedGroup "distributed-group" as Setting => set_manually(Text(M::OtherObjectName)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).with_default(Empty),
    + Resource: ListenerPort "port" as Setting => set_manually(Number(1, 65_535)).read_from_export(L::Replicas).for_resource_types(&[NetworkName]).default_to_number(1433),
    + Replica: EndpointUrl "endpoint-url" as Setting => changed_with_table(Text(M::HostEndpoint)).read_from_export(L::Replicas),
    + Replica: SeedingMode "seeding-mode" as Setting => changed_with_table(NamedEnum(&[&["AUTOMATIC"], &["MANUAL"]])).read_from_export(L::Replicas).with_default(default_keyword("MANUAL")),
    + Replica: BackupPriority "backup-priority" as Setting => changed_with_table(Number(0, 100)).read_from_export(L::Replicas).default_to_number(50),
    + Replica: AllowConnections "allow-connections" as Setting => changed_with_table(NamedEnum(&[&["NO"], &["READ_ONLY"], &["ALL"]])).read_from_export(L::Replicas).with_default(default_keyword("NO")),
    + Estate: Platform "platform" as Input => non_windows_key(NamedEnum(&[&["on-premises"], &["azure"], &["aws"]])).with_default(default_keyword("on-premises")),
    + Node: DynamicWeight "dynamic-weight" as Reading => set_by_cluster(Flag).read_from_export(L::Nodes).with_default(DerivedFromOtherKeys("the cluster decides"))
        .not_settable("it sets only the initial votes; change `node-weight`"),
    + Replica: MissingDatabases "missing-databases" as Fault => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Estate: OnlyAvailabilityGroups "only-availability-groups" as Input => non_windows_key(Flag).default_to_number(0),
    + Directory: Trusts "trust" as Setting => changed_with_table(Table(T::Trust)),
    + Directory: SearchedSpns "searched-spns" as State => changed_with_table(UnorderedList(M::HostEndpoint)).with_default(Empty),
    + Trust: Trusted "trusted" as Setting => changed_with_table(Text(M::Domain)),
    + Trust: Trusting "trusting" as Setting => changed_with_table(Text(M::Domain)).with_default(DerivedFromOtherKeys("`directory.domain`")),
    + Trust: TrustKind "kind" as Setting => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
    + Trust: OneWay "one-way" as Setting => changed_with_table(Flag).default_to_number(0),
    + Trust: EnableTgtDelegation "enable-tgt-delegation" as Setting => changed_with_table(Flag).default_to_number(0),
    + Trust: SelectiveAuthentication "selective-authentication" as Setting => changed_with_table(Flag).default_to_number(0),
    + Trust: NameSuffixes "name-suffixes" as Setting => changed_with_table(UnorderedList(M::Domain)).with_default(Empty),
    + Account: AllowedToAuthenticate "allowed-to-authenticate" as Setting => changed_with_table(UnorderedList(Account)),
    + Client: ClientSystem "system" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE).with_default(DerivedFromOtherKeys("`windows`, unless its other keys are those of MIT Kerberos")),
    + Call: AutomaticLogon "automatic-logon" as Input => changed_with_table(Flag).default_to_number(1),
    + Call: ExecuteAs "execute-as" as Input => changed_with_table(Flag).default_to_number(0),
    + Call: ObservedAuthentication "observed-authentication" as State => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
    + Call: ObservedRealm "observed-realm" as State => changed_with_table(Text(M::Domain)),
    + Resource: DtcSupport "dtc-support" as Setting => set_manually(NamedEnum(&[&["NONE", "0", "false"], &["PER_DB", "1", "true"]])).read_from_export(L::Replicas)
        .for_resource_types(AVAILABILITY_GROUP_TYPES).takes_effect(AppliesImmediately).with_default(default_keyword("NONE")),
    + Replica: PrimaryAllowConnections "primary-allow-connections" as Setting => changed_with_table(NamedEnum(&[&["ALL"], &["READ_WRITE"]])).read_from_export(L::Replicas).with_default(default_keyword("ALL")),
    + Replica: RoutingUrl "read-only-routing-url" as Setting => changed_with_table(Text(M::HostEndpoint)).read_from_export(L::Replicas),
    + Replica: RoutingList "read-only-routing-list" as Setting => changed_with_table(OrderedList(M::HostEndpoint)).read_from_export(L::Replicas),
    + Replica: RedoTime "redo-time" as Reading => set_by_cluster(Time(Seconds, 0, MAX_SQL_INT)).read_from_export(L::Replicas),
    + Replica: Compared "compared" as State => non_windows_key(UnorderedList(M::Other)).read_from_export(L::Replicas).with_default(Empty),
    + Estate: ServerObjects "server-object" as Setting => set_by_cluster(Table(T::ServerObject)).read_from_export(L::Replicas),
    + ServerObject: ServerObjectKind "kind" as Setting => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
    + ServerObject: ServerObjectName "name" as Setting => changed_with_table(Text(M::OtherObjectName)),
    + ServerObject: ServerObjectGroup "availability-group" as Setting => changed_with_table(Text(M::Resource)),
    + ServerObject: Needed "needed" as Input => changed_with_table(Flag).default_to_number(1),
    + ServerObject: MissingOn "missing-on" as Fault => changed_with_table(UnorderedList(M::HostEndpoint)).with_default(Empty),
    + ServerObject: DiffersOn "differs-on" as Fault => changed_with_table(UnorderedList(M::HostEndpoint)).with_default(Empty),
    + ServerObject: DisabledOn "disabled-on" as Fault => changed_with_table(UnorderedList(M::HostEndpoint)).with_default(Empty),
    + Estate: DirectClients "direct-client" as State => set_by_cluster(Table(T::DirectClient)).read_from_export(L::Replicas),
    + DirectClient: DirectClientGroup "availability-group" as State => changed_with_table(Text(M::Resource)),
    + DirectClient: DirectClientHost "host" as State => changed_with_table(Text(M::Host)),
    + DirectClient: DirectClientTarget "connects-to" as State => changed_with_table(Text(M::HostEndpoint)),
    + Cluster: FixQuorum "fix-quorum" as State => set_by_cluster(Flag).windows_name("FixQuorum").read_from_export(L::Cluster).default_omitted_on_import(0)
        .not_settable("force quorum with `node-start NODE how=force-quorum`"),
    + Call: CallDriver "driver" as Input => changed_with_table(PLAIN_TEXT_VALUE_TYPE).with_default(DerivedFromOtherKeys("`windows`; `odbc-linux` from a client on Linux")),
    + Account: AccountExists "exists" as Setting => changed_with_table(Flag).default_to_number(1),
    + Replica: ProductVersion "product-version" as Setting => set_by_cluster(PLAIN_TEXT_VALUE_TYPE).read_from_export(L::Replicas),
    + Replica: LogBackups "log-backups" as State => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas),
    + Replica: SuspendedDatabases "suspended-databases" as Fault => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas),
    + Replica: Readers "readers" as Reading => set_by_cluster(UnorderedList(M::Host)).read_from_export(L::Replicas),
    + Replica: ReplicaReadAt "read-at" as Reading => non_windows_key(PLAIN_TEXT_VALUE_TYPE),
    + Estate: FromAnswers "from-answers" as Input => non_windows_key(Flag).default_to_number(0),
    + Estate: ImportWarnings "import-warning" as Reading => set_by_cluster(Table(T::ImportWarning)),
    + ImportWarning: WarningSource "source" as Reading => changed_with_table(Text(M::FreeText)),
    + ImportWarning: WarningText "text" as Reading => changed_with_table(Text(M::FreeText)),
    + Service: ServiceBuild "product-version" as Setting => set_by_cluster(PLAIN_TEXT_VALUE_TYPE),
    + Service: MissingFolders "missing-folders" as Fault => set_by_cluster(UnorderedList(Path)),
    + Service: Certificate "certificate" as Setting => set_by_cluster(NamedEnum(&[&["self-signed"], &["present"], &["expired"], &["not-found"], &["no-private-key"], &["missing"]])).takes_effect(AppliesAtNextStart),
    + Resource: SystemFolders "system-folders" as Setting => non_windows_key(UnorderedList(Path)).for_resource_types(SQL_SERVER_TYPES).takes_effect(AppliesAtNextStart),
    + Resource: TempdbFolders "tempdb-folders" as Setting => non_windows_key(UnorderedList(Path)).for_resource_types(SQL_SERVER_TYPES).takes_effect(AppliesAtNextStart),
    + Resource: DataFolders "data-folders" as Setting => non_windows_key(UnorderedList(Path)).for_resource_types(SQL_SERVER_TYPES).takes_effect(AppliesAtNextStart),
    + Resource: ReplicatedDatabases "replicated-databases" as Setting => non_windows_key(UnorderedList(M::OtherObjectName)).for_resource_types(AVAILABILITY_GROUP_TYPES).with_default(Empty),
    + Account: LockedOut "locked-out" as Fault => changed_with_table(Flag).default_to_number(0),
    + Account: AccountExpired "expired" as Fault => changed_with_table(Flag).default_to_number(0),
    + Account: PasswordExpired "password-expired" as Fault => changed_with_table(Flag).default_to_number(0),
    + Replica: LogBackupJobs "log-backup-jobs" as Setting => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas),
    + Replica: LacksTrustworthy "lacks-trustworthy" as Fault => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: LacksOwner "lacks-owner" as Fault => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: LacksMasterKey "lacks-master-key" as Fault => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: LacksClr "lacks-clr" as Fault => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: Collation "collation" as Setting => set_by_cluster(PLAIN_TEXT_VALUE_TYPE).read_from_export(L::Replicas),
    + Replica: TraceFlag1448 "trace-flag-1448" as Setting => set_by_cluster(Flag).read_from_export(L::Replicas).default_to_number(0),
    + Replica: Checked "checked" as Reading => set_by_cluster(UnorderedList(M::Other)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: SystemLogin "system-login" as Fault => set_by_cluster(NamedEnum(&[&["missing"], &["disabled"]])).read_from_export(L::Replicas),
    + Replica: RevertingDatabases "reverting-databases" as State => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: InitializingDatabases "initializing-databases" as State => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: SuspectDatabases "suspect-databases" as State => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: OtherDatabases "other-databases" as Reading => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: SuspendReason "suspend-reason" as State => set_by_cluster(PLAIN_TEXT_VALUE_TYPE).read_from_export(L::Replicas),
    + Replica: ConnectError "connect-error" as Reading => set_by_cluster(Text(M::FreeText)).read_from_export(L::Replicas),
    + Replica: SendQueue "send-queue" as Reading => set_by_cluster(Number(0, u32::MAX)).read_from_export(L::Replicas),
    + Replica: LogReuseWaits "log-reuse-waits" as Reading => set_by_cluster(UnorderedList(M::Other)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: LongTransactions "long-transactions" as Reading => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: EndpointStopped "endpoint-stopped" as Fault => set_by_cluster(Flag).read_from_export(L::Replicas).default_to_number(0),
    + Replica: EndpointCertificate "endpoint-certificate" as State => set_by_cluster(NamedEnum(&[&["valid"], &["expiring"], &["expired"]])).read_from_export(L::Replicas),
    + Replica: LacksConnect "lacks-connect" as Fault => set_by_cluster(UnorderedList(M::HostEndpoint)).read_from_export(L::Replicas).with_default(Empty),
    + Network: FailedAdapters "failed-adapters" as State => set_by_cluster(UnorderedList(Node)).with_default(Empty)
        .not_settable("it is a state that Windows reports; state it in the estate"),
    + Node: RestartPending "restart-pending" as State => set_by_cluster(Flag).default_to_number(0)
        .not_settable("it is a state that Windows reports; state it in the estate"),
    + Service: Stopped "stopped" as Fault => set_by_cluster(Flag).default_to_number(0),
    + Resource: StatusDns "status-dns" as State => set_by_cluster(Number(0, u32::MAX)).windows_name("StatusDNS").for_resource_types(&[NetworkName, DistributedNetworkName])
        .read_from_export(L::ResourceParameters).default_omitted_on_import(0)
        .not_settable("it is a state that Windows reports; state it in the estate"),
    + Resource: StatusKerberos "status-kerberos" as State => set_by_cluster(Number(0, u32::MAX)).windows_name("StatusKerberos").for_resource_types(&[NetworkName, DistributedNetworkName])
        .read_from_export(L::ResourceParameters).default_omitted_on_import(0)
        .not_settable("it is a state that Windows reports; state it in the estate"),
    + ImportWarning: CouldDecide "could-decide" as Reading => changed_with_table(Flag).default_to_number(1),
    + Node: NodeLookedFor "looked-for" as Reading => non_windows_key(UnorderedList(Path)),
    + Node: LookedForValues "looked-for-values" as Reading => non_windows_key(UnorderedList(M::Other)),
    + Resource: DiskLookedFor "looked-for" as Reading => non_windows_key(UnorderedList(Path)).for_resource_types(DISK_TYPES),
    + Folder: PackageCount "package-count" as Reading => non_windows_key(Number(0, u32::MAX)),
    + Resource: HealthyLinks "healthy-links" as Reading => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).with_default(Empty)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + Resource: DisconnectedLinks "disconnected-links" as State => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).with_default(Empty)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + Resource: UnhealthyLinks "unhealthy-links" as State => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).with_default(Empty)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + Resource: UnreadLinks "unread-links" as Reading => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).with_default(Empty)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + Estate: LogonChecks "logon-check" as State => non_windows_key(Table(T::LogonCheck)),
    + LogonCheck: CheckKind "kind" as State => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
    + LogonCheck: CheckComputer "computer" as State => changed_with_table(Text(M::Host)),
    + LogonCheck: CheckTarget "target" as State => changed_with_table(Text(M::HostEndpoint)),
    + LogonCheck: CheckAccount "account" as State => changed_with_table(Text(Account)),
    + LogonCheck: CheckPassed "passed" as State => changed_with_table(Flag),
    + LogonCheck: CheckDetail "detail" as Reading => changed_with_table(Text(M::FreeText)),
    + ImportWarning: WarningKind "kind" as Reading => changed_with_table(PLAIN_TEXT_VALUE_TYPE),
    + ImportWarning: WarningObject "object" as Reading => changed_with_table(Text(M::HostEndpoint)),
    + ImportWarning: WarningGroup "availability-group" as Reading => changed_with_table(Text(M::Resource)),
    + Replica: HeldLogs "held-logs" as Reading => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Resource: LogFiles "log-file" as Reading => set_by_cluster(Table(T::LogFile)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + LogFile: LogDatabase "database-name" as Reading => changed_with_table(Text(M::OtherObjectName)),
    + LogFile: LogSizeMb "size-mb" as Reading => changed_with_table(Number(0, u32::MAX)),
    + LogFile: LogMaxSizeMb "max-size-mb" as Setting => changed_with_table(Number(0, u32::MAX)),
    + LogFile: LogGrowthMb "growth-mb" as Setting => changed_with_table(Number(0, u32::MAX)),
    + LogFile: LogFileSet "file-set" as Reading => changed_with_table(Number(0, u32::MAX)).default_to_number(1),
    + LogFile: LogUsedMb "used-mb" as Reading => changed_with_table(Number(0, u32::MAX)),
    + LogFile: LogMbPerDay "mb-per-day" as Reading => changed_with_table(Number(0, u32::MAX)),
    + LogFile: LogPeakMbPerHour "peak-mb-per-hour" as Reading => changed_with_table(Number(0, u32::MAX)),
    + LogFile: RateFromCounter "rate-from-counter" as Reading => changed_with_table(Flag).default_to_number(0),
    + LogFile: RateIncomplete "rate-incomplete" as Reading => changed_with_table(Flag).default_to_number(0),
    + Replica: DiskSpace "disk-space" as Reading => set_by_cluster(Table(T::DiskSpace)).read_from_export(L::Replicas),
    + DiskSpace: DiskMountPoint "volume-mount-point" as Setting => changed_with_table(Text(M::Volume)),
    + DiskSpace: TotalMb "total-mb" as Reading => changed_with_table(Number(0, u32::MAX)),
    + DiskSpace: FreeMb "free-mb" as Reading => changed_with_table(Number(0, u32::MAX)),
    + DiskSpace: DiskFileSet "file-set" as Reading => changed_with_table(Number(0, u32::MAX)).default_to_number(1),
    + File: FileReaders "readers" as Setting => non_windows_key(UnorderedList(Account)),
    + Replica: ReportedRole "reported-role" as State => set_by_cluster(NamedEnum(&[&["RESOLVING"], &["PRIMARY"]])).read_from_export(L::Replicas),
    + Replica: EndpointFault "endpoint-fault" as Fault => set_by_cluster(NamedEnum(&[&["missing"], &["authentication"]])).read_from_export(L::Replicas),
    + Replica: SuspectStates "suspect-states" as State => set_by_cluster(UnorderedList(M::Other)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: RedoLag "redo-lag" as Reading => set_by_cluster(Time(Seconds, 0, MAX_SQL_INT)).read_from_export(L::Replicas),
    + Replica: DeniedLogins "denied-logins" as Fault => set_by_cluster(UnorderedList(Account)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: LacksRights "lacks-rights" as Fault => set_by_cluster(UnorderedList(Account)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: LacksDataFolders "lacks-data-folders" as Fault => set_by_cluster(UnorderedList(Path)).with_default(Empty),
    + Resource: LaggingLinks "lagging-links" as State => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).with_default(Empty)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + Resource: LinkSendQueue "link-send-queue" as Reading => set_by_cluster(Number(0, u32::MAX)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + Resource: LinkRedoTime "link-redo-time" as Reading => set_by_cluster(Time(Seconds, 0, MAX_SQL_INT)).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + Resource: LacksDatabases "lacks-databases" as State => set_by_cluster(Flag).read_from_export(L::Replicas).for_resource_types(AVAILABILITY_GROUP_TYPES).default_to_number(0)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + Resource: LacksPort "lacks-port" as Fault => set_by_cluster(Flag).read_from_export(L::Replicas).for_resource_types(&[NetworkName]).default_to_number(0)
        .not_settable("it is a state that SQL Server reports; state it in the estate"),
    + Node: NodeAddresses "addresses" as Setting => set_by_cluster(UnorderedList(M::IpAddress)).with_default(Empty)
        .not_settable("it is a state that Windows reports; state it in the estate"),
    + Node: DefaultDcomAccess "default-dcom-access" as Fault => set_by_cluster(Flag).default_to_number(0)
        .not_settable("it is a state that Windows reports; state it in the estate"),
    + Replica: StalledDatabases "stalled-databases" as Reading => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
    + Replica: MovingState "moving-state" as Reading => set_by_cluster(NamedEnum(&[&["SYNCHRONIZED"], &["SYNCHRONIZING"]])).read_from_export(L::Replicas),
    + Replica: MovingLag "moving-lag" as Reading => set_by_cluster(Time(Seconds, 0, MAX_SQL_INT)).read_from_export(L::Replicas),
    + Replica: LacksDisabledJobs "lacks-disabled-jobs" as Reading => set_by_cluster(UnorderedList(M::OtherObjectName)).read_from_export(L::Replicas).with_default(Empty),
}
