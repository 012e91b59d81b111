//! Converts the health check settings of resources to the simulator's model: intervals, timeouts and
//! `sp_server_diagnostics` results.

use callboard_sim::model::resource::{DiagnosticsComponentErrors, SqlHealth};
use callboard_sim::model::time::Millis;
use callboard_sim::model::version::SqlVersion;

use super::Lowering;
use super::resources::INFINITE_DURATION;
use crate::document::estate::{ResourceDocument, ResourceTypeDocument};
use crate::document::keys::Key;
use crate::document::values::Quantity;
use crate::survey::{ResourceType, same_name};
use crate::syntax::field::Field;

/// The effective health check intervals and deadlock timeout of a resource.
pub(super) struct HealthCheckIntervals {
    pub(super) looks_alive: Option<Millis>,
    pub(super) is_alive: Millis,
    pub(super) deadlock_timeout: Millis,
}

impl<'a> Lowering<'a, '_> {
    /// Resolves the health check intervals from a resource, its type and the defaults. Zero is invalid
    /// (`wsfc:W-HP-02`).
    pub(super) fn lower_health_check_intervals(
        &mut self,
        reports_at_once: bool,
        document: &ResourceDocument,
    ) -> HealthCheckIntervals {
        let unstated = ResourceTypeDocument::default();
        let of_type = self.find_resource_type_table(document).unwrap_or(&unstated);
        let looks_alive =
            self.duration_or_default(Key::TypeLooksAlivePollInterval, &of_type.looks_alive_poll_interval);
        let is_alive =
            self.duration_or_default(Key::TypeIsAlivePollInterval, &of_type.is_alive_poll_interval);
        let deadlock_timeout = self.duration_or_default(Key::TypeDeadlockTimeout, &of_type.deadlock_timeout);
        let polled = !self.flag_or_default(&document.asynchronous_failure_detection, reports_at_once);
        let looks_alive = self.poll_interval_or_default(
            Key::LooksAlivePollInterval,
            &document.looks_alive_poll_interval,
            looks_alive,
        );
        HealthCheckIntervals {
            looks_alive: polled.then_some(looks_alive),
            is_alive: self.poll_interval_or_default(
                Key::IsAlivePollInterval,
                &document.is_alive_poll_interval,
                is_alive,
            ),
            deadlock_timeout: self
                .duration_if_set(Key::DeadlockTimeout, &document.deadlock_timeout)
                .unwrap_or(deadlock_timeout),
        }
    }

    fn find_resource_type_table(&self, document: &ResourceDocument) -> Option<&'a ResourceTypeDocument> {
        let kind = document.kind.text().unwrap_or_default();
        let types = &self.survey.document.resource_type;
        let own =
            types.iter().find(|of_type| of_type.value.name.text().is_some_and(|name| same_name(name, kind)));
        own.map(|of_type| &of_type.value)
    }

    fn poll_interval_or_default(&mut self, key: Key, field: &Field<Quantity>, of_type: Millis) -> Millis {
        match field.value() {
            Some(value) if *value != INFINITE_DURATION => self.duration_if_set(key, field).unwrap_or(of_type),
            _ => of_type,
        }
    }

    pub(super) fn lower_sql_health(&mut self, document: &ResourceDocument) -> SqlHealth {
        let old = self.survey.sql.is_some_and(|version| version <= SqlVersion::Sql2014);
        let default = if old { Millis(60_000) } else { Millis(30_000) };
        let highest_level = if self.has_server_diagnostics(document) { 5 } else { 1 };
        SqlHealth {
            health_check_timeout: self
                .duration_if_set(Key::HealthCheckTimeout, &document.health_check_timeout)
                .unwrap_or(default),
            failure_condition_level: self
                .u8_or_default(Key::FailureConditionLevel, &document.failure_condition_level)
                .min(highest_level),
            components: self.lower_diagnostics_errors(document),
        }
    }

    /// Returns the SQL Server components for which `sp_server_diagnostics` reports an error.
    pub(super) fn lower_diagnostics_errors(
        &mut self,
        document: &ResourceDocument,
    ) -> DiagnosticsComponentErrors {
        // These two components never cause a failure, so their values are only validated.
        for field in [&document.io_subsystem_state, &document.events_state] {
            self.is_diagnostics_error(field);
        }
        DiagnosticsComponentErrors {
            system: self.is_diagnostics_error(&document.system_state),
            resource: self.is_diagnostics_error(&document.resource_state),
            query_processing: self.is_diagnostics_error(&document.query_processing_state),
        }
    }

    /// Whether the SQL Server release has `sp_server_diagnostics` (2012 and later). On older releases only a
    /// stopped service is known to be detected.
    fn has_server_diagnostics(&mut self, document: &ResourceDocument) -> bool {
        let Some(release) = self.survey.sql.filter(|release| *release < SqlVersion::Sql2012) else {
            return true;
        };
        for (place, key) in [
            (document.health_check_timeout.place(), "health-check-timeout"),
            (document.failure_condition_level.place(), "failure-condition-level"),
        ] {
            if let Some(place) = place {
                self.reader
                    .report("SYN011", key, place, format!("`{key}` has no effect on SQL Server {release}"))
                    .help("it needs SQL Server 2012 or later; remove it, or correct `sql-server`");
            }
        }
        false
    }

    fn is_diagnostics_error(&mut self, field: &Field<String>) -> bool {
        self.keyword_or_default(field, &[("clean", false), ("warning", false), ("error", true)], false)
    }

    /// Reports names in `[timings]` and `[[resource-type]]` that are neither a known type nor used by a
    /// resource.
    pub(super) fn check_resource_type_names(&mut self) {
        let document = &self.survey.document;
        let used = document.resource.iter().filter_map(|resource| resource.value.kind.text());
        let known: Vec<&str> = ResourceType::NAMED.iter().map(|(_, name)| *name).chain(used).collect();
        let timed = document.timings.online.0.iter().chain(&document.timings.offline.0);
        let timed = timed.map(|(kind, _)| kind.as_ref());
        let stated = document.resource_type.iter().filter_map(|of_type| of_type.value.name.located());
        for kind in timed.chain(stated) {
            if !known.iter().any(|name| same_name(name, kind.value)) {
                let known = known.iter().copied();
                crate::reader::names::report_unknown_name(self.reader, "resource type", kind, known);
            }
        }
    }
}
