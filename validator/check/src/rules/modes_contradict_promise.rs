//! CLU046: the availability and failover modes of replicas should allow the outcomes that the estate requires
//! in `[[promise]]`.

use callboard_sim::model::promise::CoveredFaults;

use crate::document::estate::PromiseDocument;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::replicas::InstanceRef;
use crate::words::names::strip_prefix_ignore_case;

pub(super) static RULE: Rule = rule! {
    code: "CLU046",
    name: "modes-contradict-promise",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the modes of the replicas should allow what the estate promises",
    grade: Grade::Derived,
    sources: &["ag:AG-09", "ag:AG-10"],
    page: include_str!("modes_contradict_promise.md"),
    harm: HarmDemonstration::None("`sweep` shows the faults that break the promise"),
    checks: &[Check::Estate(check_replica_modes)],
    effect: None,
};

fn check_replica_modes(survey: &Survey, findings: &mut Findings<'_>) {
    for promise in &survey.document.promise {
        let Some(resource) = availability_group_in_promise(survey, &promise.value) else { continue };
        let Some(faults) = promise.value.after.text().and_then(CoveredFaults::named) else { continue };
        let losses = faults.most.unwrap_or(1);
        let Some((fact, help)) = explain_mode_conflict(survey, resource, losses) else { continue };
        let name = &survey.resources[resource].name.value;
        let message =
            format!("`{name}` is promised to be online after {}, but {fact}", faults.word.replace('-', " "));
        findings.report(name, promise.value.after.place(), message).help(help);
    }
}

/// Returns the availability group that a `[[promise]]` (a required outcome) expects to be online, if the
/// estate lists its replicas.
fn availability_group_in_promise(survey: &Survey, promise: &PromiseDocument) -> Option<usize> {
    let state = promise.is.text()?.trim();
    let of_resource = || survey.resources[survey.resource(promise.resource.text()?)?].group;
    let role = promise.group.text().and_then(|name| survey.group(name)).or_else(of_resource)?;
    survey.availability_group_in_role(role).filter(|_| {
        ["Online", "as-intended"].iter().any(|word| strip_prefix_ignore_case(state, word).is_some())
    })
}

fn explain_mode_conflict(survey: &Survey, resource: usize, losses: usize) -> Option<(String, &'static str)> {
    if survey.is_primary_unknown(resource) {
        return None;
    }
    let primary =
        survey.initial_primary(resource).filter(|one| matches!(one.instance, InstanceRef::StandAlone(..)))?;
    let partners = survey.automatic_failover_partners(resource).len();
    if partners < losses {
        let fact = match partners {
            0 => "the modes of its replicas allow no automatic failover",
            _ => "only one secondary can take over automatically",
        };
        let help =
            "in SQL Server, give enough replicas SYNCHRONOUS_COMMIT and AUTOMATIC, or change the promise";
        return Some((fact.to_owned(), help));
    }
    let required =
        *survey.document.resource[resource].value.required_synchronized_secondaries_to_commit.value()?;
    let synchronous = survey.replicas_of(resource).filter(|one| {
        one.availability_and_failover_modes.is_synchronous() && one.document_index != primary.document_index
    });
    let left = synchronous.count().saturating_sub(losses);
    (left < required as usize).then(|| {
        (
            format!("nothing can be committed then: REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT is {required}, and the number of synchronous secondaries falls to {left}"),
            "add a synchronous replica, lower that setting, or change the promise",
        )
    })
}
