//! CLU074: no node should wait for a restart.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU074",
    name: "restart-pending",
    severity: Severity::Warning,
    subject: Node,
    summary: "no node should wait for a restart",
    grade: Grade::Derived,
    sources: &["start:T-50"],
    page: include_str!("restart_pending.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    let info = FlawKind::RestartPending.info();
    for (node, table) in survey.nodes.iter().zip(&survey.document.node) {
        if let Some(pending) = table.value.restart_pending.located().filter(|flag| flag.value.0) {
            let name = format!("`{}`", node.name.value);
            findings
                .report(&node.name.value, pending.place, (info.problem)(&name, &name))
                .add_flaw(FlawKind::RestartPending, &node.name.value, &node.name.value)
                .help((info.fix)(&name, &name));
        }
    }
}
