//! The estate keys that are options of an availability group or a replica in T-SQL.

use callboard_check::document::keys::{DefaultValue, Key, TableKind};
use callboard_sim::model::version::SqlVersion;
use callboard_tsql::OptionName;
use serde_json::Value as Json;

use super::cluster::Refusal;
use super::routing::{NO_ROUTING, RoutingList};

/// An option of a group or a replica that `ALTER AVAILABILITY GROUP` sets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SqlOption {
    /// The estate key of the option.
    pub key: Key,
    /// The option in T-SQL.
    pub name: OptionName,
    /// The column of `sys.availability_groups` or `sys.availability_replicas` that shows it.
    pub column: &'static str,
}

const fn option(key: Key, name: OptionName, column: &'static str) -> SqlOption {
    SqlOption { key, name, column }
}

const OPTIONS: &[SqlOption] = &[
    option(Key::BackupPreference, OptionName::AutomatedBackupPreference, "automated_backup_preference_desc"),
    option(Key::FailureConditionLevel, OptionName::FailureConditionLevel, "failure_condition_level"),
    option(Key::HealthCheckTimeout, OptionName::HealthCheckTimeout, "health_check_timeout"),
    option(Key::DbFailover, OptionName::DbFailover, "db_failover"),
    option(
        Key::RequiredSynchronizedSecondaries,
        OptionName::RequiredSynchronizedSecondaries,
        "required_synchronized_secondaries_to_commit",
    ),
    option(Key::EndpointUrl, OptionName::EndpointUrl, "endpoint_url"),
    option(Key::AvailabilityMode, OptionName::AvailabilityMode, "availability_mode_desc"),
    option(Key::FailoverMode, OptionName::FailoverMode, "failover_mode_desc"),
    option(Key::SeedingMode, OptionName::SeedingMode, "seeding_mode_desc"),
    option(Key::SessionTimeout, OptionName::SessionTimeout, "session_timeout"),
    option(Key::BackupPriority, OptionName::BackupPriority, "backup_priority"),
    option(Key::AllowConnections, OptionName::SecondaryConnections, "secondary_role_allow_connections_desc"),
    option(Key::DtcSupport, OptionName::DtcSupport, "dtc_support"),
    option(Key::RoutingUrl, OptionName::ReadOnlyRoutingUrl, "read_only_routing_url"),
    option(
        Key::PrimaryAllowConnections,
        OptionName::PrimaryConnections,
        "primary_role_allow_connections_desc",
    ),
    // The list has a view of its own.
    option(Key::RoutingList, OptionName::ReadOnlyRoutingList, ""),
];

impl SqlOption {
    /// Returns the option that an estate key stands for.
    pub fn of(key: Key) -> Option<SqlOption> {
        OPTIONS.iter().copied().find(|option| option.key == key)
    }

    /// Iterates over the options of a group.
    pub fn of_group() -> impl Iterator<Item = SqlOption> {
        OPTIONS.iter().copied().filter(|option| option.key.row().table == TableKind::Resource)
    }

    /// Iterates over the options of a replica.
    pub fn of_replica() -> impl Iterator<Item = SqlOption> {
        OPTIONS.iter().copied().filter(|option| option.key.row().table == TableKind::Replica)
    }

    /// Returns whether a release has the option. An unknown release counts as the latest.
    pub fn exists_in(self, release: Option<SqlVersion>) -> bool {
        release.is_none_or(|release| release >= self.name.since())
    }

    /// Returns a value of the estate as SQL Server shows it. Null gives the default, if there is one.
    pub fn value(self, stated: &Json) -> Option<String> {
        match (stated, self.key.row().default) {
            // The key shares its row with the failover cluster instance, whose default depends on the release.
            (Json::Null, _) if self.key == Key::HealthCheckTimeout => Some("30000".to_owned()),
            (Json::Null, DefaultValue::Keyword(word)) => Some(word.to_owned()),
            _ if self.key == Key::RoutingList => Some(RoutingList::read(stated).to_string()),
            _ if self.key == Key::RoutingUrl => {
                Some(stated.as_str().filter(|url| !url.is_empty()).unwrap_or(NO_ROUTING).to_owned())
            }
            _ if self.key.row().value_type.is_number() => {
                self.key.to_windows_number(stated).map(|number| number.to_string())
            }
            _ => stated.as_str().map(str::to_owned),
        }
    }

    /// Returns whether a desired estate that leaves the key out asks for no change, rather than for a default.
    pub fn stays_if_left_out(self) -> bool {
        matches!(
            self.key,
            // A plan chooses the first two for a replica that does not state them.
            Key::EndpointUrl
                | Key::SeedingMode
                | Key::DtcSupport
                | Key::PrimaryAllowConnections
                | Key::RoutingUrl
                | Key::RoutingList
        )
    }

    /// Returns whether two values of the estate mean the same.
    pub fn is_same(self, one: &Json, other: &Json) -> bool {
        let [one, other] = [one, other].map(|stated| self.value(stated).map(|text| text.to_lowercase()));
        one == other
    }

    /// Refuses a value that the release lacks. Of an option that it lacks, only the default passes.
    pub(super) fn check(self, stated: &Json, release: Option<SqlVersion>) -> Result<(), Refusal> {
        match release {
            Some(release) if release < self.name.since() && !self.is_same(stated, &Json::Null) => {
                Err(Refusal(format!(
                    "SQL Server {release} has no {}, which came with {}",
                    self.name.keyword(),
                    self.name.since()
                )))
            }
            _ if self.key == Key::RoutingList => {
                RoutingList::read(stated).check_syntax(release).map_err(|error| Refusal(error.message))
            }
            _ => Ok(()),
        }
    }
}
