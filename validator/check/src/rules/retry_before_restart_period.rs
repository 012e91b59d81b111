//! CLU014: RetryPeriodOnFailure should not be shorter than RestartPeriod.

use callboard_sim::model::version::WindowsVersion;

use crate::document::values::{Quantity, Unit};
use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::format_exact_duration;
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::syntax::field::Field;

pub(super) static RULE: Rule = rule! {
    code: "CLU014",
    name: "retry-before-restart-period",
    severity: Severity::Warning,
    subject: Resource,
    summary: "RetryPeriodOnFailure should not be shorter than RestartPeriod",
    grade: Grade::Documented,
    sources: &["wsfc:W-RST-13", "wsfc:W-RST-09"],
    page: include_str!("retry_before_restart_period.md"),
    harm: HarmDemonstration::None("the only effect is a retry without restarts"),
    checks: &[Check::Estate(check_retry_period)],
    effect: None,
};

/// The RetryPeriodOnFailure value that disables retries.
const NEVER_RETRY: u64 = u32::MAX as u64;

fn check_retry_period(survey: &Survey, findings: &mut Findings<'_>) {
    let windows = survey.windows.unwrap_or(WindowsVersion::Ws2019);
    for (resource, document) in survey.document.resource.iter().enumerate() {
        let (retry, restart) = (&document.value.retry_period_on_failure, &document.value.restart_period);
        let Some(place) = retry.place().or(restart.place()) else { continue };
        let (retry, restart) = (
            milliseconds_or_default(retry, windows.retry_period_on_failure().0),
            milliseconds_or_default(restart, windows.restart_period().0),
        );
        if retry > 0 && (retry >= restart || retry == NEVER_RETRY) {
            continue;
        }
        let name = &survey.resources[resource].name.value;
        let message = format!(
            "RetryPeriodOnFailure of `{name}` ({}) is too short for its RestartPeriod ({})",
            format_exact_duration(retry),
            format_exact_duration(restart)
        );
        let table = EstateTable::Listed("resource", resource);
        let longer = i64::try_from(restart).ok();
        findings
            .report(name, place, message)
            .help("set RetryPeriodOnFailure to at least RestartPeriod, in whole minutes")
            .suggest(longer.map(|longer| Edit::number(table, "retry-period-on-failure", longer)));
    }
}

fn milliseconds_or_default(field: &Field<Quantity>, default: u64) -> u64 {
    field.value().and_then(|value| value.time(Unit::Milliseconds)).map_or(default, |time| time.0)
}
