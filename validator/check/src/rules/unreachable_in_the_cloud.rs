//! CLU050: in Azure and AWS, clients should reach a network name on every node that may own it.

use callboard_sim::model::platform::Platform;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU050",
    name: "unreachable-in-the-cloud",
    severity: Severity::Warning,
    subject: Resource,
    summary: "in Azure and AWS, clients should reach a network name on every node that may own it",
    grade: Grade::Documented,
    sources: &["cloud:SC-60", "cloud:SC-63"],
    page: include_str!("unreachable_in_the_cloud.md"),
    harm: HarmDemonstration::Scenario("scenarios/failures-and-recovery/ordinary-clusters/unreachable-in-the-cloud.toml"),
    checks: &[Check::Estate(check_names)],
    effect: OutOfReach,
    implies: [Unworkable, NoFailoverTarget],
};

fn check_names(survey: &Survey, findings: &mut Findings<'_>) {
    for unrouted in survey.unrouted_names().iter().filter(|one| !one.may_be_probed) {
        let (name, address) =
            (&survey.resources[unrouted.name].name.value, &survey.resources[unrouted.address].name);
        let nodes: Vec<&str> =
            unrouted.nodes.iter().map(|node| survey.nodes[*node].name.value.as_str()).collect();
        let nodes = nodes.join(" or ");
        let ways = survey.platform.ways_to_reach_a_role();
        let (why, way) = match (unrouted.taken_probe_port, survey.platform) {
            (Some(port), _) => (
                format!("has the probe port {port}, on which SQL Server listens itself"),
                "a free port, such as 59999, here and in the probe of the load balancer",
            ),
            (None, Platform::Azure) => ("has no probe port, so no load balancer follows it".to_owned(), ways),
            (None, _) => ("belongs to one machine, and AWS does not move it".to_owned(), ways),
        };
        let place =
            survey.document.resource[unrouted.address].value.probe_port.place().unwrap_or(address.place);
        let message =
            format!("clients cannot reach `{name}` after a failover to {nodes}: `{}` {why}", address.value);
        findings.report(name, place, message).help(format!("use {way}"));
    }
}
