//! CLU061: clients should reach the databases of a group through its listener.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU061",
    name: "client-bypasses-listener",
    severity: Severity::Warning,
    subject: Client,
    summary: "clients should reach the databases of a group through its listener",
    grade: Grade::Documented,
    sources: &["ag:AG-131"],
    page: include_str!("client_bypasses_listener.md"),
    harm: HarmDemonstration::None("connection strings are not simulated; `what-if` names the clients"),
    checks: &[Check::Estate(check_clients)],
    effect: None,
    implies: [LeftBehind],
};

fn check_clients(survey: &Survey, findings: &mut Findings<'_>) {
    for client in &survey.direct_clients {
        let group = client.availability_group;
        let message = format!(
            "`{}` connects to `{}` by the server name `{}`, so it does not reconnect after a failover",
            client.host.value,
            survey.resources[group].name.value,
            survey.replica_at(group, client.connects_to).name.value
        );
        let help = if survey.lacks_listener(group) {
            "give the group a listener, and put its name into the connection string"
        } else {
            "put the name of the listener into its connection string"
        };
        findings
            .report(&client.host.value, client.host.place, message)
            .only_for("", &survey.resources[group].name.value)
            .help(help);
    }
}
