//! CLU009: a cluster should have at least two nodes.

use crate::finding::{ACCEPT_IT, Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU009",
    name: "one-node-cluster",
    severity: Severity::Warning,
    subject: Node,
    summary: "a cluster should have at least two nodes",
    grade: Grade::Documented,
    sources: &["seed:045", "ssis:S-03"],
    page: include_str!("one_node_cluster.md"),
    harm: HarmDemonstration::None("with one node, an outage lasts until the node is repaired"),
    checks: &[Check::Estate(check_node_count)],
    effect: None,
    implies: [QuorumLoss],
    needs: [("node", WholeEstate)],
};

fn check_node_count(survey: &Survey, findings: &mut Findings<'_>) {
    if let [node] = &survey.nodes[..] {
        let message = format!("`{}` is the only node, so nothing can fail over", node.name.value);
        findings
            .report(&node.name.value, node.name.place, message)
            .help(format!("add a second node, or {ACCEPT_IT}"));
    }
}
