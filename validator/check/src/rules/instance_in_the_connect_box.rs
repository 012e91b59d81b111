//! SSIS030: clients must connect to SSIS by a server name without an instance.

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "SSIS030",
    name: "instance-in-the-connect-box",
    severity: Severity::Error,
    subject: Client,
    summary: "clients must connect to SSIS by a server name without an instance",
    grade: Grade::Documented,
    sources: &["ssis:D-09"],
    page: include_str!("instance_in_the_connect_box.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/instance-in-the-connect-box.toml"),
    checks: &[Check::Estate(check_client_server_names)],
    effect: None,
    implies: [ConcernsSsis],
};

fn check_client_server_names(survey: &Survey, findings: &mut Findings<'_>) {
    for client in &survey.clients {
        let Some(typed) = &client.connects_to else { continue };
        let Some((server, _)) = typed.value.split_once('\\').filter(|(server, _)| !server.trim().is_empty())
        else {
            continue;
        };
        let message = format!(
            "client `{}` cannot connect to SSIS as `{}`, because SSIS has no instances (0xC00060AB)",
            client.name.value, typed.value
        );
        findings
            .report(&client.name.value, typed.place, message)
            .help(format!("connect to `{}`, without the instance name", server.trim()))
            .suggest(Edit::set(EstateTable::Listed("client", client.position), "connects-to", server.trim()));
    }
}
