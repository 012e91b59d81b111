//! CLU039: every node should be Up.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::unknown::EstateTableRef;

pub(super) static RULE: Rule = rule! {
    code: "CLU039",
    name: "node-not-up",
    severity: Severity::Warning,
    subject: Node,
    summary: "every node should be Up",
    grade: Grade::Derived,
    sources: &["wsfc:W-NODE-01"],
    page: include_str!("node_not_up.md"),
    harm: HarmDemonstration::None(
        "it is a state of the cluster; `what-if` shows what one more failure would cost",
    ),
    checks: &[Check::State(check_node_states)],
    effect: None,
};

fn check_node_states(survey: &Survey, findings: &mut Findings<'_>) {
    for (node, facts) in survey.nodes.iter().enumerate() {
        let name = &facts.name.value;
        let (message, help) = if survey.is_node_in_state(node, "Down") {
            (
                format!("node `{name}` is Down"),
                "start the node and its Cluster service, or evict it if it is gone for good",
            )
        } else if survey.is_node_in_state(node, "Paused") {
            (
                format!("node `{name}` is Paused, so no role can fail over to it"),
                "resume the node when its maintenance is over",
            )
        } else {
            continue;
        };
        findings.report(name, survey.document.node[node].value.state.place(), message).help(help);
    }
    let running: Vec<usize> =
        (0..survey.nodes.len()).filter(|node| !survey.is_node_in_state(*node, "Down")).collect();
    if let [last] = running[..]
        && survey.nodes.len() > 1
        && !survey.is_unknown(EstateTableRef::TopLevel, "node")
    {
        let name = &survey.nodes[last].name;
        let message =
            format!("`{}` is the last node that runs: if it fails, the whole cluster stops", name.value);
        findings
            .report(&name.value, name.place, message)
            .help("bring another node back before any change or restart");
    }
}
