//! SSIS036: SSIS should run under the same account on every possible owner.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Located;
use crate::survey::Survey;
use crate::survey::services::same_account;

pub(super) static RULE: Rule = rule! {
    code: "SSIS036",
    name: "service-accounts-differ",
    severity: Severity::Warning,
    subject: Node,
    summary: "SSIS should run under the same account on every possible owner",
    grade: Grade::Observed,
    sources: &["ssis:F-03"],
    page: include_str!("service_accounts_differ.md"),
    harm: HarmDemonstration::None("callboard does not simulate the permissions of a service account"),
    checks: &[Check::Estate(check_ssis_accounts)],
    effect: None,
    implies: [ConcernsSsis],
};

fn check_ssis_accounts(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let stated: Vec<(usize, Located<&String>)> = survey
            .installations_on_owners(resource)
            .into_iter()
            .filter_map(|(node, service)| {
                let account = &survey.document.node[node].value.service[service].value.account;
                Some((node, account.located()?))
            })
            .collect();
        let Some(((first, expected), rest)) = stated.split_first() else { continue };
        for (node, account) in rest.iter().filter(|(_, account)| !same_account(account.value, expected.value))
        {
            let (here, there) = (&survey.nodes[*node].name.value, &survey.nodes[*first].name.value);
            let message = format!(
                "SSIS runs as `{}` on `{here}`, but as `{}` on `{there}`",
                account.value, expected.value
            );
            findings
                .report(here, account.place, message)
                .help("use the same account on every node, and grant its permissions on each")
                .add_related(expected.place, "the other node's account");
        }
    }
}
