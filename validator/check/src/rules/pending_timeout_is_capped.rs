//! CLU013: PendingTimeout should not be longer than DeadlockTimeout.

use crate::document::values::{Quantity, Unit};
use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::format_exact_duration;
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::{Survey, same_name};
use crate::syntax::field::Field;

pub(super) static RULE: Rule = rule! {
    code: "CLU013",
    name: "pending-timeout-is-capped",
    severity: Severity::Warning,
    subject: Resource,
    summary: "PendingTimeout should not be longer than DeadlockTimeout",
    grade: Grade::Documented,
    sources: &["wsfc:W-RES-05", "wsfc:W-RES-04"],
    page: include_str!("pending_timeout_is_capped.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/pending-timeout-is-capped.toml"),
    checks: &[Check::Estate(check_pending_timeout)],
    effect: None,
    needs: [("deadlock-timeout", SameResource)],
};

const DEFAULT_PENDING_TIMEOUT_MS: u64 = 180_000;
const DEFAULT_DEADLOCK_TIMEOUT_MS: u64 = 300_000;

fn check_pending_timeout(survey: &Survey, findings: &mut Findings<'_>) {
    for (resource, document) in survey.document.resource.iter().enumerate() {
        let document = &document.value;
        let type_place = document.kind.text().and_then(|kind| deadlock_timeout_location(survey, kind));
        let place = document.pending_timeout.place().or(document.deadlock_timeout.place()).or(type_place);
        let Some(place) = place else { continue };
        let pending = field_milliseconds(&document.pending_timeout).unwrap_or(DEFAULT_PENDING_TIMEOUT_MS);
        let of_type = document.kind.text().and_then(|kind| deadlock_timeout_of_type(survey, kind));
        let deadlock =
            field_milliseconds(&document.deadlock_timeout).or(of_type).unwrap_or(DEFAULT_DEADLOCK_TIMEOUT_MS);
        if pending <= deadlock {
            continue;
        }
        let name = &survey.resources[resource].name.value;
        let message = format!(
            "PendingTimeout of `{name}` is {}, but DeadlockTimeout limits it to {}",
            format_exact_duration(pending),
            format_exact_duration(deadlock)
        );
        findings
            .report(name, place, message)
            .help("raise DeadlockTimeout to the same value, or lower PendingTimeout")
            .suggest(i64::try_from(pending).ok().map(|pending| {
                Edit::number(EstateTable::Listed("resource", resource), "deadlock-timeout", pending)
            }));
    }
}

fn field_milliseconds(field: &Field<Quantity>) -> Option<u64> {
    Some(field.value()?.time(Unit::Milliseconds)?.0)
}

fn deadlock_timeout_of_type(survey: &Survey, kind: &str) -> Option<u64> {
    let types = survey.document.resource_type.iter().map(|of_type| &of_type.value);
    let own = types.filter(|of_type| of_type.name.text().is_some_and(|name| same_name(name, kind)));
    own.filter_map(|of_type| field_milliseconds(&of_type.deadlock_timeout)).next()
}

/// Returns the source location of a resource type's `deadlock-timeout`.
fn deadlock_timeout_location(survey: &Survey, kind: &str) -> Option<Place> {
    let types = survey.document.resource_type.iter().map(|of_type| &of_type.value);
    let mut own = types.filter(|of_type| of_type.name.text().is_some_and(|name| same_name(name, kind)));
    own.find_map(|of_type| of_type.deadlock_timeout.place())
}
