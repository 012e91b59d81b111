//! The options of an availability group and its replicas, with their keywords, values and first releases.

use callboard_sim::model::version::SqlVersion;

/// The list of options in which an option stands.
#[derive(Debug, Clone, Copy, PartialEq)]
#[doc(hidden)]
pub enum Scope {
    Group,
    Replica,
    PrimaryRole,
    SecondaryRole,
}

/// The values that an option takes.
#[derive(Debug, Clone, Copy)]
#[doc(hidden)]
pub enum Form {
    Flag,
    Words(&'static [&'static str]),
    Number(i64, i64),
    Text,
    Routes,
}

const MAX_INT: i64 = i32::MAX as i64;

/// Defines the options: `Variant scope "KEYWORD" form, first release;`.
macro_rules! options {
    ($($variant:ident $scope:ident $keyword:literal $form:expr, $since:ident;)*) => {
        /// An option of a group or a replica.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum OptionName {
            $(#[doc = concat!("`", $keyword, "`.")] $variant,)*
        }

        #[doc(hidden)]
        pub const OPTIONS: &[(OptionName, Scope, &str, Form, SqlVersion)] = {
            use Form::{Flag, Number, Routes, Text, Words};
            &[$((OptionName::$variant, Scope::$scope, $keyword, $form, SqlVersion::$since)),*]
        };
    };
}

options! {
    AutomatedBackupPreference Group "AUTOMATED_BACKUP_PREFERENCE"
        Words(&["PRIMARY", "SECONDARY_ONLY", "SECONDARY", "NONE"]), Sql2012;
    FailureConditionLevel Group "FAILURE_CONDITION_LEVEL" Number(1, 5), Sql2012;
    HealthCheckTimeout Group "HEALTH_CHECK_TIMEOUT" Number(15_000, u32::MAX as i64), Sql2012;
    DbFailover Group "DB_FAILOVER" Words(&["OFF", "ON"]), Sql2016;
    DtcSupport Group "DTC_SUPPORT" Words(&["NONE", "PER_DB"]), Sql2016;
    RequiredSynchronizedSecondaries Group "REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT" Number(0, 8), Sql2017;
    ClusterType Group "CLUSTER_TYPE" Words(&["WSFC", "NONE", "EXTERNAL"]), Sql2017;
    Basic Group "BASIC" Flag, Sql2016;
    Distributed Group "DISTRIBUTED" Flag, Sql2016;
    Contained Group "CONTAINED" Flag, Sql2022;
    ReuseSystemDatabases Group "REUSE_SYSTEM_DATABASES" Flag, Sql2022;
    AutoseedingSystemDatabases Group "AUTOSEEDING_SYSTEM_DATABASES" Flag, Sql2022;
    ClusterConnectionOptions Group "CLUSTER_CONNECTION_OPTIONS" Text, Sql2025;
    EndpointUrl Replica "ENDPOINT_URL" Text, Sql2012;
    ListenerUrl Replica "LISTENER_URL" Text, Sql2016;
    AvailabilityMode Replica "AVAILABILITY_MODE"
        Words(&["ASYNCHRONOUS_COMMIT", "SYNCHRONOUS_COMMIT", "CONFIGURATION_ONLY"]), Sql2012;
    FailoverMode Replica "FAILOVER_MODE" Words(&["AUTOMATIC", "MANUAL", "EXTERNAL"]), Sql2012;
    SeedingMode Replica "SEEDING_MODE" Words(&["AUTOMATIC", "MANUAL"]), Sql2016;
    BackupPriority Replica "BACKUP_PRIORITY" Number(0, 100), Sql2012;
    SessionTimeout Replica "SESSION_TIMEOUT" Number(5, MAX_INT), Sql2012;
    SecondaryConnections SecondaryRole "ALLOW_CONNECTIONS" Words(&["NO", "READ_ONLY", "ALL"]), Sql2012;
    ReadOnlyRoutingUrl SecondaryRole "READ_ONLY_ROUTING_URL" Text, Sql2012;
    PrimaryConnections PrimaryRole "ALLOW_CONNECTIONS" Words(&["ALL", "READ_WRITE"]), Sql2012;
    ReadOnlyRoutingList PrimaryRole "READ_ONLY_ROUTING_LIST" Routes, Sql2012;
    ReadWriteRoutingUrl PrimaryRole "READ_WRITE_ROUTING_URL" Text, Sql2019;
}

impl OptionName {
    /// Returns the keyword of the option in T-SQL.
    pub fn keyword(self) -> &'static str {
        OPTIONS[self as usize].2
    }

    /// Returns the first release of SQL Server that has the option.
    pub fn since(self) -> SqlVersion {
        OPTIONS[self as usize].4
    }
}
