//! CLU054: the name of a cluster or of a failover cluster instance should have at most 15 characters.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::computer_names::{NETBIOS_LENGTH, NameBearer};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU054",
    name: "long-computer-name",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the name of a cluster or of a failover cluster instance should have at most 15 characters",
    grade: Grade::Derived,
    sources: &["ag:AG-89"],
    page: include_str!("long_computer_name.md"),
    harm: HarmDemonstration::None("NetBIOS and the computer objects of network names are not simulated"),
    checks: &[Check::Estate(check_names)],
    effect: None,
};

fn check_names(survey: &Survey, findings: &mut Findings<'_>) {
    for namesakes in survey.computer_names_by_netbios_name().values() {
        // CLU053 reports the names that collide.
        let [one] = &namesakes[..] else { continue };
        if one.name.chars().count() <= NETBIOS_LENGTH {
            continue;
        }
        let (object, severity) = match one.bearer {
            NameBearer::Node => continue,
            NameBearer::Cluster => (one.name, Severity::Warning),
            NameBearer::Resource(name) => {
                (survey.resources[name].name.value.as_str(), severity_for(survey, name))
            }
        };
        let message = format!(
            "`{}` has more than {NETBIOS_LENGTH} characters, so NetBIOS knows it as {}",
            one.name,
            one.netbios_name()
        );
        let help = match severity {
            Severity::Info => "make sure that no other computer of the domain begins alike",
            Severity::Warning | Severity::Error => "choose a shorter name",
        };
        findings.report_about(one.bearer.subject(), object, one.place, message).severity(severity).help(help);
    }
}

/// SQL Server allows a listener 63 characters.
fn severity_for(survey: &Survey, name: usize) -> Severity {
    let names_cluster_or_instance = survey.resources[name].group.is_some_and(|role| {
        survey.groups[role].is_core()
            || survey.resources_in(role).any(|one| survey.resources[one].kind == ResourceType::SqlServer)
    });
    if names_cluster_or_instance { Severity::Warning } else { Severity::Info }
}
