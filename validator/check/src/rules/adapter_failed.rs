//! CLU073: every network adapter of a node should work.

use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU073",
    name: "adapter-failed",
    severity: Severity::Warning,
    subject: Node,
    summary: "every network adapter of a node should work",
    grade: Grade::Derived,
    sources: &["wsfc:W-IP-02"],
    page: include_str!("adapter_failed.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    for network in survey.document.network.iter().map(|network| &network.value) {
        let name = format!("`{}`", network.name.text().unwrap_or_default());
        for adapter in &network.failed_adapters {
            let node = format!("`{}`", adapter.value);
            // It is a flaw only for a role that needs this network, which the takeover grid decides.
            let cause = CauseId::from_flaw(
                FlawKind::AdapterFailed,
                "",
                &adapter.value,
                network.name.text().unwrap_or_default(),
            );
            findings
                .report(
                    &adapter.value,
                    adapter.place,
                    format!("the adapter of {node} in the network {name} has failed"),
                )
                .caused_by([cause])
                .help((FlawKind::AdapterFailed.info().fix)(&name, &node));
        }
    }
}
