//! The flaws that Active Directory shows: service accounts that cannot log on, and lost computer objects.

use std::collections::HashMap;

use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::service::NetworkIdentity;
use callboard_sim::model::version::WindowsVersion;

use super::{FlawSearch, Placement};
use crate::document::estate::{AccountDocument, ServiceDocument};
use crate::document::values::Flag;
use crate::source::Located;
use crate::survey::directory::account_name;
use crate::survey::replicas::ReplicaFacts;
use crate::survey::{Survey, folded, same_name};
use crate::words::accounts::{Account, same_account};

/// The accounts of `[directory]`, by their lowercase `sAMAccountName`.
pub(super) struct Accounts<'a>(HashMap<String, &'a Located<AccountDocument>>);

impl<'a> Accounts<'a> {
    pub(super) fn new(survey: &'a Survey) -> Self {
        let stated = &survey.document.directory.account;
        if stated.is_empty() {
            return Accounts(HashMap::new());
        }
        let names = survey.account_names();
        let named = stated.iter().filter_map(|one| Some((folded(&names.resolve_account(&one.value)?), one)));
        Accounts(named.collect())
    }
}

fn logon_failures(account: &AccountDocument) -> impl Iterator<Item = FlawKind> {
    let mut flags = account.user_account_control.value().into_iter().flatten();
    let all = [
        (FlawKind::AccountDeleted, account.exists.value() == Some(&Flag(false))),
        (FlawKind::AccountDisabled, flags.any(|flag| same_name(&flag.value, "ACCOUNTDISABLE"))),
        (FlawKind::AccountLockedOut, account.locked_out.value() == Some(&Flag(true))),
        (FlawKind::AccountExpired, account.expired.value() == Some(&Flag(true))),
        (FlawKind::PasswordExpired, account.password_expired.value() == Some(&Flag(true))),
    ];
    all.into_iter().filter_map(|(kind, holds)| holds.then_some(kind))
}

impl FlawSearch<'_> {
    /// Checks the account of a service. Returns whether the estate shows its state.
    pub(super) fn check_account(&mut self, at: Placement, written: Option<&str>) -> bool {
        let Some(written) = written else { return false };
        // A local account can have the name of one in the domain.
        let is_local = self.survey.node(Account::of(written).domain).is_some();
        if is_local || NetworkIdentity::of(written) == NetworkIdentity::Machine {
            return !is_local;
        }
        let name = folded(&account_name(&self.survey.trusts, written));
        let Some(account) = self.accounts.0.get(&name).copied() else { return false };
        for kind in logon_failures(&account.value) {
            self.add(at, kind, account.value.name.text().unwrap_or(written), account.place);
        }
        true
    }

    /// The Agent of a replica is no cluster resource, so its account stops no failover.
    pub(super) fn check_agent_account(
        &mut self,
        at: Placement,
        agent: &ServiceDocument,
        replica: &ReplicaFacts,
    ) {
        let is_own = |account: &&str| {
            replica.service_account.as_ref().is_none_or(|engine| !same_account(&engine.value, account))
        };
        let first = self.flaws.found.len();
        self.check_account(at, agent.account.text().filter(is_own));
        self.flaws.found.truncate(first + 1);
        if let Some(flaw) = self.flaws.found.get_mut(first) {
            flaw.kind = FlawKind::AgentCannotLogOn;
        }
    }

    pub(super) fn check_generic_service(&mut self, resource: usize, role: usize) {
        if self.accounts.0.is_empty() {
            return;
        }
        let survey = self.survey;
        for (node, service) in survey.installations_on_owners(resource) {
            if survey.possible_owners_of_role(role).contains(&node) {
                let account = survey.document.node[node].value.service[service].value.account.text();
                self.check_account(Placement { resource, node }, account);
            }
        }
    }

    pub(super) fn check_computer_object(&mut self, resource: usize, role: usize) {
        let survey = self.survey;
        let name = survey.trusts.computer_account(&survey.dns_name(resource).unwrap_or_default());
        let Some(account) = self.accounts.0.get(&folded(&name)).copied() else { return };
        let needs_object = survey.windows.is_some_and(|windows| windows < WindowsVersion::Ws2012);
        let kind = match logon_failures(&account.value).next() {
            Some(FlawKind::AccountDeleted) if needs_object => FlawKind::NameCannotStart,
            Some(FlawKind::AccountDeleted) => FlawKind::ComputerObjectDeleted,
            Some(FlawKind::AccountDisabled) => FlawKind::ComputerObjectDisabled,
            _ => return,
        };
        for node in survey.failover_target_nodes(role) {
            self.add(
                Placement { resource, node },
                kind,
                account.value.name.text().unwrap_or(&name),
                account.place,
            );
        }
    }
}
