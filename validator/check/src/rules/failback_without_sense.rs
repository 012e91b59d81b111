//! CLU006: a role that fails back should have a preferred owner and a valid failback window.

use crate::document::estate::GroupDocument;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::{GroupFacts, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU006",
    name: "failback-without-sense",
    severity: Severity::Warning,
    subject: Role,
    summary: "a role that fails back should have a preferred owner and a valid failback window",
    grade: Grade::Documented,
    sources: &["wsfc:W-FB-01", "wsfc:W-FB-03", "wsfc:W-FB-05", "wsfc:W-FB-06"],
    page: include_str!("failback_without_sense.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/failover/s21-failback-at-once.toml"),
    checks: &[Check::Estate(check_failback_settings)],
    effect: None,
    needs: [("preferred-owners", SameRole)],
};

fn check_failback_settings(survey: &Survey, findings: &mut Findings<'_>) {
    for (index, (group, document)) in survey.groups.iter().zip(&survey.document.group).enumerate() {
        let document = &document.value;
        let start = parse_failback_hour(document.failback_window_start.value());
        let end = parse_failback_hour(document.failback_window_end.value());
        let place = document.failback_window_start.place().or(document.failback_window_end.place());
        match (start, end) {
            (FailbackHour::OutOfRange(hour), _) | (_, FailbackHour::OutOfRange(hour)) => {
                report_failback_problem(
                    group,
                    place,
                    &format!("has the hour {hour} in its failback window, which is not from 0 to 23"),
                    FAILBACK_WINDOW_HELP,
                    findings,
                );
            }
            (FailbackHour::Valid(_), FailbackHour::NotSet)
            | (FailbackHour::NotSet, FailbackHour::Valid(_)) => {
                let message = "has only one of the two failback hours, so it has no failback window";
                report_failback_problem(group, place, message, FAILBACK_WINDOW_HELP, findings);
            }
            (FailbackHour::Valid(start), FailbackHour::Valid(end)) if start == end => {
                let message = format!("has an empty failback window, from {start}:00 to {end}:00");
                report_failback_problem(group, place, &message, FAILBACK_WINDOW_HELP, findings);
            }
            _ => check_failback_policy(
                group,
                survey.has_availability_group(index),
                document,
                matches!(start, FailbackHour::NotSet),
                findings,
            ),
        }
    }
}

const FAILBACK_WINDOW_HELP: &str =
    "set `failback-window-start` and `failback-window-end` to different hours from 0 to 23";

/// The start or end hour of a failback window: not set, valid, or out of range.
#[derive(Clone, Copy)]
enum FailbackHour {
    NotSet,
    Valid(i64),
    OutOfRange(i64),
}

fn parse_failback_hour(written: Option<&i64>) -> FailbackHour {
    match written.copied() {
        None | Some(-1 | 0xFFFF_FFFF) => FailbackHour::NotSet,
        Some(hour @ 0..=23) => FailbackHour::Valid(hour),
        Some(hour) => FailbackHour::OutOfRange(hour),
    }
}

/// Reports failback that has no preferred owner, or that can happen at any time of day.
fn check_failback_policy(
    group: &GroupFacts,
    is_availability_group: bool,
    document: &GroupDocument,
    no_window: bool,
    findings: &mut Findings<'_>,
) {
    let place = document.auto_failback_type.place();
    let allowed = document.auto_failback_type.value().map(ToString::to_string);
    if !allowed.is_some_and(|text| text == "1" || text == "true" || text.eq_ignore_ascii_case("Allow")) {
        return;
    }
    if group.preferred.is_empty() {
        let message = "allows failback, which has no effect because it has no preferred owners";
        let help = match is_availability_group {
            true => {
                "remove `auto-failback-type`: SQL Server sets the preferred owners of an availability group"
            }
            false => "add `preferred-owners`, or remove `auto-failback-type`",
        };
        report_failback_problem(group, place, message, help, findings);
    } else if no_window {
        let message = "fails back as soon as a preferred owner is up, at any time of day";
        report_failback_problem(
            group,
            place,
            message,
            "set a failback window in quiet hours, or prevent failback and move the role yourself",
            findings,
        );
    }
}

fn report_failback_problem(
    group: &GroupFacts,
    place: Option<Place>,
    message: &str,
    help: &str,
    findings: &mut Findings<'_>,
) {
    let name = &group.name.value;
    findings.report(name, place.unwrap_or(group.name.place), format!("role `{name}` {message}")).help(help);
}
