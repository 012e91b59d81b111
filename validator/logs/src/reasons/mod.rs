//! Finds the reason behind a timeout or a failed health check, such as a busy CPU.
//!
//! A false reason is worse than none. So `evidence` has only what the failed node showed shortly before the
//! earliest sign of its failure, and each `clue` explains only some causes. `load` judges the samples, and
//! `duration` the messages.

mod clue;
mod duration;
mod evidence;
mod load;
mod measurements;

use super::cause::Cause;
use super::incident::Incident;
use super::observation::Observation;
pub use clue::{Clue, Component};
pub(super) use evidence::Evidence;
pub use load::{BUSY_CPU_PERCENT, Load, MAX_GAP_MS, SLOW_DISK_SECONDS};
pub(crate) use load::{Meter, Sample};
pub(super) use measurements::{Measure, Measurement, Measurements};

/// The time before a failure from which evidence without a known end counts. It is assumed.
pub const MAX_LEAD_MS: i64 = 120_000;

/// Returns the time before a failure into which evidence with a known end must last: the default timeout, and
/// one interval of its check.
pub fn reach_ms(cause: Cause) -> i64 {
    if cause == Cause::HealthCheckTimeout { 40_000 } else { 30_000 }
}

/// A probable reason for an incident, or one that its logs rule out.
#[derive(Debug, Clone)]
pub struct Reason {
    pub clue: Clue,
    /// Its first record.
    pub observation: Observation,
    /// The time from that record to the failure.
    pub lead_ms: i64,
    /// The time from its end or its last sample to the failure; negative if it ended afterwards.
    pub end_lead_ms: Option<i64>,
    /// Whether its record follows the failure, and tells of the time before it.
    pub is_logged_late: bool,
    /// The sample that follows a peak of the CPU.
    pub later_cpu_percent: Option<f32>,
    /// The samples that it rests on.
    pub loads: Vec<Load>,
    /// SQL Server's part of a busy CPU.
    pub sql_cpu_percent: Option<f32>,
    pub gap_ms: Option<i64>,
    /// The reason that a dump states.
    pub dump_title: Option<String>,
}

/// The state of a node before it failed.
#[derive(Debug, Clone, Default)]
pub struct Health {
    /// The one that explains most comes first.
    pub reasons: Vec<Reason>,
    pub ruled_out: Vec<Reason>,
    /// The samples of the last minutes, oldest first, each with the milliseconds until the failure.
    pub trend: Vec<(i64, Load)>,
    pub has_counters: bool,
}

impl Reason {
    fn new(clue: Clue, observation: Observation, lead_ms: i64) -> Reason {
        Reason {
            clue,
            observation,
            lead_ms,
            end_lead_ms: None,
            is_logged_late: false,
            later_cpu_percent: None,
            loads: Vec::new(),
            sql_cpu_percent: None,
            gap_ms: None,
            dump_title: None,
        }
    }

    /// Whether it says nothing beyond a reason that ranks higher.
    fn repeats(&self, better: &Reason) -> bool {
        self.clue.kind() == better.clue.kind()
            || self.clue.is_bare_error() && self.clue.component() == better.clue.component()
    }
}

/// Gives an incident its reasons, and adds their records to its timeline.
pub(super) fn explain(incident: &mut Incident, evidence: &Evidence<'_>) {
    let cause = match incident.cause {
        // A node that stood still finds on waking that the others have missed its heartbeats.
        Cause::QuorumLost if incident.report_delay_ms.is_some() => Cause::HeartbeatsLost,
        cause => cause,
    };
    let may_be_load = Clue::BusyCpu.can_explain(cause);
    if !may_be_load && !Clue::SystemError.can_explain(cause) {
        return;
    }
    let Some(failure) = evidence.failure_of(incident) else { return };
    let mut samples = if may_be_load { failure.samples() } else { Vec::new() };
    let mut health = Health {
        trend: samples.iter().map(|one| (one.lead_ms, one.load)).collect(),
        has_counters: samples.iter().any(|one| one.load.meter == Meter::Counters),
        ..Health::default()
    };
    health.trend.sort_by_key(|(lead_ms, _)| -lead_ms);
    samples.retain(|one| one.lead_ms <= MAX_LEAD_MS);

    let mut found = failure.logged_reasons(reach_ms(cause));
    found.extend(load::find_reasons(&samples, reach_ms(cause)));
    found.sort_by_key(|one| one.clue);
    let is_undisputed =
        |calm: &Reason| calm.clue.can_explain(cause) && !found.iter().any(|one| calm.repeats(one));
    health.ruled_out = load::rule_out(&samples).filter(is_undisputed).collect();
    for reason in found.into_iter().filter(|one| one.clue.can_explain(cause)) {
        if !health.reasons.iter().any(|better| reason.repeats(better)) {
            incident.add_to_timeline(&reason.observation);
            health.reasons.push(reason);
        }
    }
    if let Some(calm) = health.ruled_out.first().filter(|_| health.reasons.is_empty()) {
        incident.add_to_timeline(&calm.observation);
    }
    if cause == Cause::Unknown && !health.reasons.is_empty() {
        incident.cause = Cause::SqlUnhealthy;
        incident.consequences.retain(|later| *later != Cause::SqlUnhealthy);
    }
    incident.node = incident.node.take().or(failure.victim.node.filter(|_| !health.reasons.is_empty()));
    incident.health = health;
}
