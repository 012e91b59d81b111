//! The latest result of SQL Server's `sp_server_diagnostics` (`wsfc:W-SQL-01`).
//!
//! A result arrives when the instance comes online, and then at every third of HealthCheckTimeout. Results
//! are not queued as events: the latest one is computed from when the instance stopped responding. Like a
//! health check, a result comes before all other events at the same time.

use crate::model::ids::{IdVec, ResourceId};
use crate::model::resource::DiagnosticsComponentErrors;
use crate::model::time::{Millis, SimTime};

/// The `sp_server_diagnostics` state of one instance. For other resources, only `hung` is used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Diagnostics {
    /// Whether the process is running but not responding.
    pub hung: bool,
    /// The time of the last `sp_server_diagnostics` result before the latest hang.
    last_result_before_hang: SimTime,
    /// The time at which the latest hang ended.
    recovered_at: SimTime,
    /// The components for which `sp_server_diagnostics` reports an error since `errors_changed_at`.
    component_errors: DiagnosticsComponentErrors,
    previous_component_errors: DiagnosticsComponentErrors,
    errors_changed_at: SimTime,
}

/// One result of `sp_server_diagnostics`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct ServerDiagnosticsResult {
    /// The time at which SQL Server returned the result.
    pub at: SimTime,
    /// The component errors that SQL Server reported.
    pub components: DiagnosticsComponentErrors,
}

impl Diagnostics {
    /// Creates the diagnostics state of a SQL Server instance that has just come online.
    pub(crate) fn started(now: SimTime, components: DiagnosticsComponentErrors) -> Diagnostics {
        let at = now;
        Diagnostics {
            hung: false,
            last_result_before_hang: at,
            recovered_at: at,
            component_errors: components,
            previous_component_errors: components,
            errors_changed_at: at,
        }
    }

    /// Returns the latest `sp_server_diagnostics` result up to `at`, for an instance that came online at
    /// `phase`, assuming no further changes.
    pub fn last(&self, phase: SimTime, interval: Millis, at: SimTime) -> ServerDiagnosticsResult {
        let due = phase + interval.times(at.since(phase).0 / interval.0.max(1));
        let at = if self.hung || due <= self.recovered_at { self.last_result_before_hang } else { due };
        let components =
            if at > self.errors_changed_at { self.component_errors } else { self.previous_component_errors };
        ServerDiagnosticsResult { at, components }
    }

    /// Whether `sp_server_diagnostics` results arrive on schedule and the latest one is current, so that
    /// earlier hangs and errors no longer matter.
    pub(crate) fn are_results_current(&self, phase: SimTime, interval: Millis, now: SimTime) -> bool {
        let last = self.last(phase, interval, now);
        let is_reported =
            last.at > self.errors_changed_at || self.component_errors == self.previous_component_errors;
        !self.hung && now.since(last.at) < interval && is_reported
    }

    /// Replaces every stored timestamp with the result of calling `rebase_time` on it.
    pub(crate) fn map_times(&mut self, rebase_time: impl Fn(SimTime) -> SimTime) {
        for at in [&mut self.last_result_before_hang, &mut self.recovered_at, &mut self.errors_changed_at] {
            *at = rebase_time(*at);
        }
    }

    /// Whether every stored time equals `at`.
    pub(crate) fn all_times_equal(&self, at: SimTime) -> bool {
        [self.last_result_before_hang, self.recovered_at, self.errors_changed_at] == [at; 3]
    }

    /// Returns a copy that keeps only the `hung` flag. The results are reset anyway when the instance comes
    /// online.
    pub(crate) fn without_results(&self) -> Diagnostics {
        Diagnostics { hung: self.hung, ..Diagnostics::default() }
    }

    /// Marks the instance as not responding from `now` on.
    pub(crate) fn hang(&mut self, phase: SimTime, interval: Millis, now: SimTime) {
        self.last_result_before_hang = self.last(phase, interval, now).at;
        self.hung = true;
        // An earlier hang that missed no result has no effect, but would make equivalent states compare
        // unequal.
        if now.since(self.last_result_before_hang) < interval {
            self.recovered_at = self.last_result_before_hang;
        }
    }

    /// Marks the instance as responding again from `now` on.
    pub(crate) fn recover(&mut self, now: SimTime) {
        self.hung = false;
        self.recovered_at = now;
    }

    /// Changes the component errors that `sp_server_diagnostics` reports from `now` on.
    pub(crate) fn set_component_errors(
        &mut self,
        phase: SimTime,
        interval: Millis,
        now: SimTime,
        components: DiagnosticsComponentErrors,
    ) {
        if components != self.component_errors {
            self.previous_component_errors = self.last(phase, interval, now).components;
            self.component_errors = components;
            self.errors_changed_at = now;
        }
    }
}

/// How a run simulates health checks.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub enum HealthCheckMode {
    /// Simulates only the health checks that detect a problem.
    #[default]
    Skipped,
    /// Simulates every health check, for tests, and stores the latest result for each resource.
    Every(IdVec<ResourceId, HealthCheckResults>),
}

/// The latest health check results of a resource, when every check is simulated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct HealthCheckResults {
    /// The last result of `sp_server_diagnostics`.
    pub result: ServerDiagnosticsResult,
    /// The start time of a health check that has not returned.
    pub stuck_since: Option<SimTime>,
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    const INTERVAL: Millis = Millis::seconds(10);

    fn at(seconds: u64) -> SimTime {
        SimTime(seconds * 1000)
    }

    #[test]
    fn a_result_precedes_a_hang_or_recovery_at_the_same_time() {
        let mut diagnostics = Diagnostics::started(at(1), DiagnosticsComponentErrors::default());
        let last = |diagnostics: &Diagnostics, now| diagnostics.last(at(1), INTERVAL, now).at;
        assert_eq!(last(&diagnostics, at(20)), at(11));
        diagnostics.hang(at(1), INTERVAL, at(21));
        assert_eq!(last(&diagnostics, at(99)), at(21));
        diagnostics.recover(at(31));
        assert_eq!([last(&diagnostics, at(40)), last(&diagnostics, at(41))], [at(21), at(41)]);
        // A hang between two results goes unnoticed. A second hang before the next result prolongs the first.
        let mut again = diagnostics;
        again.hang(at(1), INTERVAL, at(35));
        assert_eq!(last(&again, at(99)), at(21));
        diagnostics.hang(at(1), INTERVAL, at(42));
        diagnostics.recover(at(50));
        assert_eq!(last(&diagnostics, at(51)), at(51));
    }

    #[test]
    fn a_component_error_appears_in_the_next_result() {
        let mut diagnostics = Diagnostics::started(at(0), DiagnosticsComponentErrors::default());
        let error = DiagnosticsComponentErrors { system: true, ..DiagnosticsComponentErrors::default() };
        diagnostics.set_component_errors(at(0), INTERVAL, at(10), error);
        let reported = |diagnostics: &Diagnostics, now| diagnostics.last(at(0), INTERVAL, now).components;
        assert_eq!(
            [reported(&diagnostics, at(10)), reported(&diagnostics, at(20))],
            [DiagnosticsComponentErrors::default(), error]
        );
        diagnostics.hang(at(0), INTERVAL, at(25));
        diagnostics.set_component_errors(at(0), INTERVAL, at(26), DiagnosticsComponentErrors::default());
        assert_eq!(reported(&diagnostics, at(99)), error);
        diagnostics.recover(at(31));
        assert_eq!(
            [reported(&diagnostics, at(39)), reported(&diagnostics, at(40))],
            [error, DiagnosticsComponentErrors::default()]
        );
    }
}
