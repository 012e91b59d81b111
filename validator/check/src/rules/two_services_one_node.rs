//! SSIS023: two resources for the same SSIS service must not share a possible owner.

use std::collections::BTreeSet;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "SSIS023",
    name: "two-services-one-node",
    severity: Severity::Error,
    subject: Resource,
    summary: "two resources for the same SSIS service must not share a possible owner",
    grade: Grade::Documented,
    sources: &["tension:T11", "ssis:D-03"],
    page: include_str!("two_services_one_node.md"),
    harm: HarmDemonstration::Scenario("scenarios/failures-and-recovery/two-services-one-node.toml"),
    checks: &[Check::Estate(check_shared_ssis_service)],
    effect: NoStart,
    implies: [SharedService],
    needs: [("possible-owners", SameRole)],
};

fn check_shared_ssis_service(survey: &Survey, findings: &mut Findings<'_>) {
    for leftover in &survey.ssis_leftovers {
        let [name, other] =
            [leftover.resource, leftover.replaced_by].map(|ssis| &survey.resources[ssis].name);
        let message =
            format!("`{}` is a second SSIS resource beside `{}`, and is not online", name.value, other.value);
        let finding = findings.report(&name.value, name.place, message);
        finding.has_no_effect = !leftover.has_failed;
        finding
            .help(format!("remove the resource `{}`, and do not bring it online", name.value))
            .add_related(other.place, "the one to keep");
    }

    let ssis = survey.ssis_resources();
    for (position, second) in ssis.iter().enumerate() {
        for first in &ssis[..position] {
            report_shared_service(survey, *first, *second, findings);
        }
    }
}

fn report_shared_service(survey: &Survey, first: usize, second: usize, findings: &mut Findings<'_>) {
    let same_service = match (survey.service_name(first), survey.service_name(second)) {
        (Some(a), Some(b)) => same_name(a.value, b.value),
        _ => false,
    };
    let (a, b) = (&survey.resources[first], &survey.resources[second]);
    let shared: Vec<&str> = a
        .owners
        .iter()
        .filter(|node| b.owners.contains(node))
        .map(|node| survey.nodes[*node].name.value.as_str())
        .collect();
    if !same_service || shared.is_empty() {
        return;
    }
    let message = format!(
        "`{}` and `{}` use the same service and can both run on {}, where the second one would fail",
        a.name.value,
        b.name.value,
        shared.join(", ")
    );
    let never_fails_over =
        [first, second].iter().all(|resource| restarts_without_failover(survey, *resource));
    let finding = findings.report(&b.name.value, b.name.place, message);
    finding
        .help(if can_be_separated(survey, [first, second]) {
            "keep one SSIS resource, or give each two possible owners of its own"
        } else {
            "keep one SSIS resource, and list the folders of both in its configuration file"
        })
        .add_related(a.name.place, "the other one");
    if never_fails_over {
        finding.severity(Severity::Warning);
    }
}

/// Returns whether the roles of two resources can each keep two nodes without sharing one, and so still fail over.
fn can_be_separated(survey: &Survey, resources: [usize; 2]) -> bool {
    let [Some(one), Some(other)] = resources.map(|resource| survey.resources[resource].group) else {
        return false;
    };
    let owners = [one, other].map(|role| survey.possible_owners_of_role(role));
    let all = BTreeSet::from_iter(owners.iter().flat_map(|own| own.iter()));

    one != other && owners.iter().all(|own| own.len() >= 2) && all.len() >= 4
}

/// Returns whether a resource has RestartAction 1, so that its failures never move the role.
fn restarts_without_failover(survey: &Survey, resource: usize) -> bool {
    let action = survey.document.resource[resource].value.restart_action.value().map(ToString::to_string);
    action.is_some_and(|action| action == "1" || action.eq_ignore_ascii_case("RestartNoNotify"))
}
