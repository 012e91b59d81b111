//! CLU052: in Azure, the probe port of an address that several nodes share should be known.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU052",
    name: "probe-port-not-read",
    severity: Severity::Warning,
    subject: Resource,
    summary: "in Azure, the probe port of an address that several nodes share should be known",
    grade: Grade::Documented,
    sources: &["cloud:SC-60"],
    page: include_str!("probe_port_not_read.md"),
    harm: HarmDemonstration::None("the estate lacks the fact that decides"),
    checks: &[Check::Estate(check_addresses)],
    effect: None,
    implies: [UnsimulatedFailure, UnreadFact],
};

fn check_addresses(survey: &Survey, findings: &mut Findings<'_>) {
    for unrouted in survey.unrouted_names().iter().filter(|one| one.may_be_probed) {
        let (name, address) =
            (&survey.resources[unrouted.name].name.value, &survey.resources[unrouted.address].name);
        let message =
            format!("`{name}` needs a load balancer, and the probe port of `{}` was not read", address.value);
        findings
            .report(name, address.place, message)
            .help("state its `probe-port`, which Get-ClusterParameter shows");
    }
}
