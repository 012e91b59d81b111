//! CLU010: a resource of a type that callboard does not simulate should have an `online-time`.

use callboard_sim::model::resource::is_part_of_windows;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "CLU010",
    name: "not-modelled",
    severity: Severity::Info,
    subject: Resource,
    summary: "a resource of a type that callboard does not simulate should have an `online-time`",
    grade: Grade::Assumed,
    sources: &["wsfc:W-DEP-08"],
    page: include_str!("not_modelled.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/not-modelled.toml"),
    checks: &[Check::Estate(check_unsimulated_types)],
    effect: None,
    implies: [SimulationLimit],
};

fn check_unsimulated_types(survey: &Survey, findings: &mut Findings<'_>) {
    for (resource, facts) in survey.resources.iter().enumerate() {
        let document = &survey.document.resource[resource].value;
        // SSIS004 reports an SSIS resource of the wrong type.
        let is_simulated = facts.kind.is_modelled()
            || survey.is_ssis(resource)
            || survey.replicas_of(resource).next().is_some();
        let Some(kind) = document.kind.located().filter(|_| !is_simulated) else { continue };
        // No client waits for these.
        if is_part_of_windows(&facts.name.value, kind.value) {
            continue;
        }
        let timings = &survey.document.timings.online.0;
        let is_timed = document.online_time.0.is_some()
            || timings.iter().any(|(of, _)| same_name(&of.value, kind.value));
        let message = match is_timed {
            true => format!(
                "callboard only simulates how long `{}` (type `{}`) takes to start and stop",
                facts.name.value, kind.value
            ),
            false => format!(
                "callboard only simulates how long `{}` (type `{}`) takes to start and stop, and assumes that it starts in {} s",
                facts.name.value,
                kind.value,
                survey.type_info(resource).online_time.0 as f64 / 1_000.0
            ),
        };
        findings
            .report(&facts.name.value, kind.place, message)
            .help("set `online-time` and `offline-time` of the resource to measured values");
    }
}
