//! CLU038: the Cluster service should have the startup type Automatic on every node.

use callboard_sim::model::service::CLUSTER_SERVICE;

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "CLU038",
    name: "cluster-service-not-automatic",
    severity: Severity::Warning,
    subject: Node,
    summary: "the Cluster service should have the startup type Automatic on every node",
    grade: Grade::Derived,
    sources: &["wsfc:W-NODE-03"],
    page: include_str!("cluster_service_not_automatic.md"),
    harm: HarmDemonstration::Scenario(
        "scenarios/failures-and-recovery/splits/a-disabled-cluster-service.toml",
    ),
    checks: &[Check::Estate(check_cluster_service_startup)],
    effect: None,
    implies: [BreaksFailover],
};

fn check_cluster_service_startup(survey: &Survey, findings: &mut Findings<'_>) {
    for &(node, service) in survey.installations_of(CLUSTER_SERVICE) {
        let Some(start_type) = survey.document.node[node].value.service[service].value.start_type.located()
        else {
            continue;
        };
        let consequence = match start_type.value {
            stated if same_name(stated, "Manual") => {
                "is set to Manual, so the node stays Down after a restart until somebody starts the service"
            }
            stated if same_name(stated, "Disabled") => {
                "is Disabled, so the node cannot join the cluster after a restart"
            }
            _ => continue,
        };
        let name = &survey.nodes[node].name.value;
        findings
            .report(name, start_type.place, format!("the Cluster service on `{name}` {consequence}"))
            .suggest(Edit::set(
                EstateTable::Nested("node", node, "service", service),
                "start-type",
                "Automatic",
            ))
            .help(format!("set the startup type of {CLUSTER_SERVICE} to Automatic"));
    }
}
