//! CLU045: the replicas of an availability group with a listener should run under one account.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};
use crate::words::accounts::same_account;

pub(super) static RULE: Rule = rule! {
    code: "CLU045",
    name: "replica-accounts-differ",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the replicas of an availability group with a listener should run under one account",
    grade: Grade::Documented,
    sources: &["ag:AG-80"],
    page: include_str!("replica_accounts_differ.md"),
    harm: HarmDemonstration::None("logons through a listener are not simulated"),
    checks: &[Check::Estate(check_replica_accounts)],
    effect: None,
};

fn check_replica_accounts(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let mut accounts = survey
            .replicas_of(resource)
            .filter_map(|one| Some((&one.name.value, one.service_account.as_ref()?)));
        let Some((first, account)) = accounts.next() else { continue };
        let Some((other, other_account)) =
            accounts.find(|(_, other)| !same_account(&other.value, &account.value))
        else {
            continue;
        };
        let facts = &survey.resources[resource];
        let message = format!(
            "replica `{first}` of `{}` runs under `{}`, and `{other}` under `{}`: the SPN of a listener can be on only one of them, so Kerberos fails after a failover",
            facts.name.value, account.value, other_account.value
        );
        findings
            .report(&facts.name.value, other_account.place, message)
            .severity(if survey.has_listener(resource) { Severity::Warning } else { Severity::Info })
            .add_related(account.place, "the other account")
            .help("run every replica under one domain account, and register the SPN of the listener on it");
    }
}
