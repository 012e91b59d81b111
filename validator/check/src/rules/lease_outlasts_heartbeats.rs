//! CLU024: half of an availability group's lease timeout should be shorter than the heartbeat timeout.

use callboard_sim::model::version::WindowsVersion;

use crate::document::values::Unit;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::format_exact_duration;
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU024",
    name: "lease-outlasts-heartbeats",
    severity: Severity::Warning,
    subject: Resource,
    summary: "half of an availability group's lease timeout should be shorter than the heartbeat timeout",
    grade: Grade::Documented,
    sources: &["wsfc:W-SQL-07", "ag:AG-26"],
    page: include_str!("lease_outlasts_heartbeats.md"),
    harm: HarmDemonstration::None("callboard does not simulate the moment with two primary replicas"),
    checks: &[Check::Estate(check_lease_timeout)],
    effect: None,
    needs: [
        ("same-subnet-delay", WholeEstate),
        ("same-subnet-threshold", WholeEstate),
        ("lease-timeout", WholeEstate),
    ],
};

const DEFAULT_HEARTBEAT_DELAY_MS: u64 = 1_000;

fn check_lease_timeout(survey: &Survey, findings: &mut Findings<'_>) {
    let Some(windows) = survey.windows else { return };
    let heartbeat_timeout = heartbeat_timeout(survey, windows);
    for resource in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let written = &survey.document.resource[resource].value.lease_timeout;
        let lease = survey.lease_timeout(resource).0;
        if lease / 2 < heartbeat_timeout {
            continue;
        }
        let name = &survey.resources[resource].name;
        let message = format!(
            "`{}` can have two primaries: its lease can last {} (half of LeaseTimeout), and a failover can begin after {}",
            name.value,
            format_exact_duration(lease / 2),
            format_exact_duration(heartbeat_timeout)
        );
        findings
            .report(&name.value, written.place().unwrap_or(name.place), message)
            .help("raise SameSubnetThreshold (and CrossSubnetThreshold to match), or lower LeaseTimeout");
    }
}

/// Returns SameSubnetDelay times SameSubnetThreshold, in milliseconds.
fn heartbeat_timeout(survey: &Survey, windows: WindowsVersion) -> u64 {
    let cluster = &survey.document.cluster;
    let delay = cluster.same_subnet_delay.value().and_then(|delay| delay.time(Unit::Milliseconds));
    let threshold = cluster.same_subnet_threshold.value().copied().map(u64::from);
    threshold
        .unwrap_or(survey.release_for_heartbeat_defaults(windows).same_subnet_threshold())
        .saturating_mul(delay.map_or(DEFAULT_HEARTBEAT_DELAY_MS, |delay| delay.0))
}
