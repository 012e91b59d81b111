//! CLU045: the replicas of an availability group with a listener should run under one account.

use callboard_sim::model::service::NetworkIdentity;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey, same_name};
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
    implies: [OtherListenerAccount],
};

const USE_ONE_ACCOUNT: &str =
    "run every replica under one domain account, and register the SPN of the listener on it";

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
        if report_replica_without_spn(survey, resource, findings).is_some() {
            continue;
        }

        let facts = &survey.resources[resource];
        let message = format!(
            "replica `{first}` of `{}` runs under `{}`, and `{other}` under `{}`: the SPN of a listener can be on only one of them, so Kerberos fails after a failover",
            facts.name.value, account.value, other_account.value
        );
        findings
            .report(&facts.name.value, other_account.place, message)
            .severity(if survey.has_listener(resource) { Severity::Warning } else { Severity::Info })
            .add_related(account.place, "the other account")
            .help(USE_ONE_ACCOUNT);
    }
}

/// Reports a replica that is known to lack the listener's SPN. Returns `None` if the holder of the SPN is not known,
/// or if the logons are simulated, which reports the same problem.
fn report_replica_without_spn(survey: &Survey, group: usize, findings: &mut Findings<'_>) -> Option<()> {
    let entry = survey.listener_spn(group).filter(|entry| !entry.has_common_name)?;
    if survey.is_called_group(group) {
        return None;
    }

    let holder = &entry.owner_account;
    let replicas = survey.replicas_of(group).filter_map(|replica| {
        Some((&replica.name.value, replica.service_account.as_ref()?, survey.replica_account(replica)?))
    });
    let (with_spn, without): (Vec<_>, Vec<_>) = replicas.partition(|(.., key)| same_name(key, holder));
    let (replica, account, _) = without.first()?;

    let name = &survey.resources[group].name.value;
    let message = format!(
        "replica `{replica}` of `{name}` runs under `{}`, but `{holder}` holds the listener's SPN, so Kerberos logons to the listener fail while `{replica}` is the primary",
        account.value
    );
    let shared = with_spn.first().map(|(_, account, _)| &account.value);
    let help = match shared.filter(|shared| NetworkIdentity::of(shared) != NetworkIdentity::Machine) {
        Some(shared) => format!(
            "run every replica under the account `{shared}`, which holds the listener's SPN, and move the SPNs of the instances with them"
        ),
        None => USE_ONE_ACCOUNT.to_owned(),
    };
    findings
        .report(name, account.place, message)
        .add_related(entry.spn.place, "the SPN of the listener")
        .help(help)
        .breaks_failover = true;
    Some(())
}
