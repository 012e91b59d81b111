//! CLU076: some replica should back up the log of each database.

use std::collections::BTreeMap;

use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::quoted_list;
use crate::source::Place;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU076",
    name: "log-not-backed-up",
    severity: Severity::Warning,
    subject: Resource,
    summary: "some replica should back up the log of each database",
    grade: Grade::Derived,
    sources: &["start:T-38"],
    page: include_str!("log_not_backed_up.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode, BreaksFailover],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    let mut by_group: BTreeMap<usize, BTreeMap<&String, Place>> = BTreeMap::new();
    for flaw in survey.flaws().found.iter().filter(|flaw| flaw.kind == FlawKind::NoLogBackup) {
        by_group.entry(flaw.at.resource).or_default().insert(&flaw.subject.value, flaw.subject.place);
    }
    let info = FlawKind::NoLogBackup.info();
    for (group, databases) in by_group {
        let name = &survey.resources[group].name.value;
        let list = quoted_list(databases.keys().copied());
        let mut message = format!("in `{name}`, {}", (info.problem)(&list, ""));
        let primary = survey
            .initial_primary(group)
            .map(|primary| &survey.document.replica[primary.document_index].value);
        if let Some(waits) = primary.map(|primary| &primary.log_reuse_waits).filter(|waits| !waits.is_empty())
        {
            message +=
                &format!("; log truncation waits for {}", quoted_list(waits.iter().map(|wait| &wait.value)));
        }
        let finding =
            findings.report(name, databases.values().next().copied(), message).help((info.fix)(&list, ""));
        finding.flaw = Some(FlawKind::NoLogBackup);
        finding.caused_by(
            databases.keys().map(|database| CauseId::from_flaw(FlawKind::NoLogBackup, name, "", database)),
        );
    }
}
