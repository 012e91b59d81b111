//! CLU087: a secondary should not have much less free space than its primary.

use std::collections::BTreeSet;

use callboard_sim::impact::headroom::describe_size;
use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, folded};

pub(super) static RULE: Rule = rule! {
    code: "CLU087",
    name: "volume-smaller",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a secondary should not have much less free space than its primary",
    grade: Grade::Derived,
    sources: &["ag:AG-01"],
    page: include_str!("volume_smaller.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
};

/// A volume is reported once, however many groups use it.
fn check(survey: &Survey, findings: &mut Findings<'_>) {
    let mut seen = BTreeSet::new();
    for flaw in survey.flaws().found.iter().filter(|flaw| flaw.kind == FlawKind::VolumeSmaller) {
        let key = (flaw.at.node, folded(&flaw.subject.value));
        let [own, primary] = &survey.flaws().space.smaller_volumes[&key];
        if !seen.insert(key) {
            continue;
        }
        let info = flaw.kind.info();
        let node = &survey.nodes[flaw.at.node].name.value;
        let [volume, host] = [&flaw.subject.value, node].map(|name| format!("`{name}`"));
        let [free, total, other] = [own.free, own.total, primary.free].map(describe_size);
        let message = format!("{}: {free} of {total}, compared with {other}", (info.problem)(&volume, &host));
        findings
            .report(&survey.resources[flaw.at.resource].name.value, flaw.subject.place, message)
            .help((info.fix)(&volume, &host))
            .add_flaw(flaw.kind, node, &flaw.subject.value);
    }
}
