//! CLU053: computer names should differ within their first 15 characters.

use callboard_sim::impact::cause::{CauseId, CauseKind};

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::computer_names::{NETBIOS_LENGTH, NameBearer};

pub(super) static RULE: Rule = rule! {
    code: "CLU053",
    name: "duplicate-netbios-name",
    severity: Severity::Warning,
    subject: Resource,
    summary: "computer names should differ within their first 15 characters",
    grade: Grade::Documented,
    sources: &["ag:AG-89"],
    page: include_str!("duplicate_netbios_name.md"),
    harm: HarmDemonstration::None("NetBIOS and the computer objects of network names are not simulated"),
    checks: &[Check::Estate(check_names)],
    effect: None,
    implies: [Unworkable, UnsimulatedFailure],
};

fn check_names(survey: &Survey, findings: &mut Findings<'_>) {
    for (netbios_name, all) in survey.computer_names_by_netbios_name().iter().filter(|(_, all)| all.len() > 1)
    {
        // The file does not say which name came first, so each one that a role has is in doubt.
        for (at, one) in all.iter().enumerate() {
            let object = match one.bearer {
                NameBearer::Resource(resource) => &survey.resources[resource].name.value,
                NameBearer::Cluster | NameBearer::Node if at > 0 => one.name,
                NameBearer::Cluster | NameBearer::Node => continue,
            };
            let other = all[usize::from(at == 0)].name;
            let message = format!(
                "`{}` and `{other}` are both {netbios_name} to NetBIOS, which knows only the first {NETBIOS_LENGTH} characters",
                one.name
            );
            findings
                .report_about(one.bearer.subject(), object, one.place, message)
                .caused_by([CauseId::new(CauseKind::Rule(RULE.code)).about(netbios_name)])
                .help("choose names that differ earlier");
        }
    }
}
