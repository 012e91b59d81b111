//! SSIS031: users who connect from a client computer should have domain accounts.

use crate::finding::{ACCEPT_IT, Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "SSIS031",
    name: "local-account",
    severity: Severity::Warning,
    subject: Client,
    summary: "users who connect from a client computer should have domain accounts",
    grade: Grade::Documented,
    sources: &["ssis:D-12"],
    page: include_str!("local_account.md"),
    harm: HarmDemonstration::None("callboard does not simulate local accounts on other computers"),
    checks: &[Check::Estate(check_local_accounts)],
    effect: None,
    implies: [ConcernsSsis],
};

fn check_local_accounts(survey: &Survey, findings: &mut Findings<'_>) {
    if survey.ssis_nodes().is_empty() {
        return;
    }
    for (client, document) in survey.clients.iter().zip(&survey.document.client) {
        let Some(user) = document.value.user.located() else { continue };
        let Some((machine, _)) = user.value.split_once('\\') else { continue };
        let is_local =
            machine.trim() == "." || same_name(machine, &client.computer) || survey.node(machine).is_some();
        if !is_local {
            continue;
        }
        let message = format!(
            "`{}` is a local account, and works only on nodes that have the same name and password",
            user.value
        );
        findings.report(&client.name.value, user.place, message).help(format!(
            "use a domain account; if every node has this one with the same password, {ACCEPT_IT}"
        ));
    }
}
