//! The other values of the facts in the directory: of accounts, SPNs, trusts and domain controllers.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::Odds::{self, Common, Occasional, Rare, Remote, Usual};
use super::Trials;
use crate::call_chain::change::account_mut;
use crate::call_chain::checks::CheckedCall;
use crate::call_chain::route::CallRoute;
use crate::delegation::account::{Account, UserAccountControl as Flag};
use crate::delegation::account_state::AccountState;
use crate::delegation::encryption::EncTypes;
use crate::delegation::policy::{KdcUpdate, NtlmPolicy};
use crate::delegation::s4u2self::AUTHORIZATION_ACCESS_GROUP;
use crate::delegation::spn::{self, SpnParts};
use crate::delegation::trust::{Trust, TrustDirection, TrustKind, in_domain_of};
use crate::model::call::CallAccount;
use crate::model::fact::{ChainFact as Fact, FactOwner};
use crate::model::logon_check::{CallEnd, CheckKind};
use crate::second_hop::placement::RolePlacement;

/// The name that stands for any account which the estate does not have.
pub const OTHER_ACCOUNT: &str = "<other>";
/// An SPN that no estate has.
const OTHER_SPN: &str = "other/<other>";
/// The maximum number of groups in which an account is tried.
const MAX_GROUPS: usize = 8;

/// Lists the accounts whose keys or rights the target of a call may use.
pub(super) fn serving_accounts(route: &CallRoute, placement: &RolePlacement, hop: usize) -> BTreeSet<String> {
    let to = route.endpoint(hop, placement);
    to.decrypting_account().into_iter().chain(to.network_account()).chain([to.computer_account()]).collect()
}

/// Lists the accounts that may request the ticket for a call of a service.
pub(super) fn delegating_accounts(
    route: &CallRoute,
    placement: &RolePlacement,
    hop: usize,
) -> BTreeSet<String> {
    let Some(from) = hop.checked_sub(1).map(|before| route.endpoint(before, placement)) else {
        return BTreeSet::new();
    };
    let is_share = route.endpoint(hop, placement).type_info().computer_account_requests_tickets;
    let may_be_computer = is_share || from.decrypts_in_kernel() && from.has_domain_account();
    from.network_account().into_iter().chain(may_be_computer.then(|| from.computer_account())).collect()
}

/// Registers an SPN for an account, which takes it from those that have it only by default.
pub(super) fn list_spn(route: &mut CallRoute, name: &str, wanted: &str) {
    for account in route.directory.accounts.iter_mut().filter(|one| !route.context.has_stated_spns(&one.name))
    {
        account.spns.retain(|known| !spn::same(known, wanted));
    }
    account_mut(route, name).add_spns([wanted.to_owned()]);
}

impl Trials<'_> {
    fn try_account(&mut self, name: &str, fact: Fact, odds: Odds, set: impl FnOnce(&mut Account)) {
        self.try_value(&FactOwner::Account(name.to_owned()), fact, odds, |route| {
            set(account_mut(route, name));
        });
    }

    fn try_flag(&mut self, name: &str, odds: Odds, flag: Flag) {
        self.try_account(name, Fact::AccountControl, odds, |one| one.flags = one.flags.with(flag));
    }

    /// Tries the accounts on both ends of a call to a service.
    pub(super) fn try_accounts_of_service(&mut self, hop: usize) {
        let (route, placement) = (self.route, self.placement);
        let (fronts, mut servers) =
            (delegating_accounts(route, placement, hop), serving_accounts(route, placement, hop));
        let asked = self.outcome.hops[hop].spn.clone();
        let spn = asked.clone().unwrap_or_else(|| route.endpoint(hop, placement).canonical_spn());
        for front in &fronts {
            self.try_delegating_account(front, &spn);
        }
        if asked.is_none() {
            return;
        }
        servers.extend(route.spn_owners(&spn).1);
        for server in &servers {
            self.try_spns(server, &spn);
            self.try_keys(server);
            if !fronts.is_empty() {
                self.try_account(server, Fact::AllowedToAct, Occasional, |one| {
                    one.allowed_to_act.extend(fronts.clone());
                });
            }
            if hop + 1 < route.legs.len() {
                self.try_flag(server, Common, Flag::TRUSTED_FOR_DELEGATION);
            }
        }
        let key = route.endpoint(hop, placement).decrypting_account().unwrap_or_default();
        let (owner, other) = (FactOwner::Spn(spn.clone()), in_domain_of(&key, OTHER_ACCOUNT));
        let odds = if route.spn_owners(&spn).0 == spn { Common } else { Occasional };
        self.try_value(&owner, Fact::SpnHolders, odds, |route| {
            account_mut(route, &other).add_spns([spn.clone()]);
        });
        self.try_value(&owner, Fact::SpnHolders, odds, |route| list_spn(route, &other, &spn));
    }

    fn try_delegating_account(&mut self, name: &str, spn: &str) {
        let list = Fact::AllowedToDelegateTo;
        self.try_account(name, list, Usual, |one| one.allowed_to_delegate_to.push(spn.to_owned()));
        self.try_account(name, list, Occasional, |one| one.allowed_to_delegate_to.push(OTHER_SPN.to_owned()));
        self.try_flag(name, Common, Flag::TRUSTED_TO_AUTH_FOR_DELEGATION);
        self.try_account(name, Fact::Spns, Occasional, |one| one.spns.push(OTHER_SPN.to_owned()));
        if !self.route.context.has_stated_spns(name) {
            self.try_account(name, Fact::Spns, Remote, |one| one.spns.clear());
        }
        let users = self.route.directory.accounts.iter().filter(|user| !user.token_groups_readable);
        let groups: Vec<String> =
            users.map(|user| in_domain_of(&user.name, AUTHORIZATION_ACCESS_GROUP)).collect();
        self.try_account(name, Fact::MemberOf, Rare, |one| one.groups.extend(groups));
        self.try_logon(name, Remote);
    }

    fn try_spns(&mut self, name: &str, spn: &str) {
        let owner = FactOwner::Account(name.to_owned());
        let odds = if name.ends_with('$') { Rare } else { Usual };
        if !self.route.states(&FactOwner::Spn(spn.to_owned()), Fact::SpnHolders) {
            self.try_value(&owner, Fact::Spns, odds, |route| list_spn(route, name, spn));
        }
        if !self.route.context.has_stated_spns(name) {
            self.try_account(name, Fact::Spns, odds, |one| one.spns.clear());
        }
    }

    fn try_keys(&mut self, name: &str) {
        // Computers change their passwords by themselves.
        let odds = if name.ends_with('$') { Remote } else { Occasional };
        self.try_account(name, Fact::HasAesKeys, odds, |one| one.has_aes_keys = false);
        for types in [EncTypes::RC4, EncTypes::AES, EncTypes::AES_AND_RC4] {
            self.try_account(name, Fact::EncTypes, Rare, |one| one.enc_types = Some(types));
        }
    }

    /// Tries what matters for an account that logs on. `odds` are those of its being protected.
    fn try_logon(&mut self, name: &str, odds: Odds) {
        self.try_flag(name, odds, Flag::NOT_DELEGATED);
        self.try_states(name);
        self.try_account(name, Fact::MemberOf, odds, |one| one.protected = true);
        self.try_account(name, Fact::HasAesKeys, Rare, |one| one.has_aes_keys = false);
        self.try_account(name, Fact::TokenGroupsReadable, Rare, |one| one.token_groups_readable = false);
        let directory = &self.route.directory;
        let trustees = directory
            .accounts
            .iter()
            .flat_map(|one| one.allowed_to_act.iter().chain(one.allowed_to_authenticate.iter().flatten()));
        let is_group = |trustee: &&String| !trustee.ends_with('$') && directory.account(trustee).is_none();
        let groups: Vec<String> = trustees.filter(is_group).take(MAX_GROUPS).cloned().collect();
        if !groups.is_empty() {
            self.try_account(name, Fact::MemberOf, Usual, |one| one.groups.extend(groups));
        }
    }

    fn try_states(&mut self, name: &str) {
        let first_call = CheckedCall::new(self.route, self.placement, self.outcome, 0);
        if !first_call
            .check(CheckKind::AccountEnabled, CallEnd::Caller, name)
            .is_some_and(|check| check.passed)
        {
            self.try_flag(name, Remote, Flag::ACCOUNTDISABLE);
        }
        // Windows manages the passwords of computers and of managed service accounts.
        if !name.ends_with('$') {
            for (_, state) in AccountState::NAMED {
                self.try_account(name, Fact::of_state(state), Remote, |one| one.states.push(state));
            }
        }
    }

    /// Tries the account of the user, and those of stored logins.
    pub(super) fn try_users(&mut self) {
        let route = self.route;
        let stored = route.legs.iter().filter_map(|leg| match &leg.call.calling_account {
            Some(CallAccount::WindowsLogin(identity)) => Some(identity),
            _ => None,
        });
        for identity in [&route.client.user].into_iter().chain(stored) {
            if let Some(user) = route.trusts.account_of(identity, &route.client.computer) {
                self.try_logon(&user, Occasional);
            }
        }
    }

    /// Tries each direction of the trusts between the accounts of the chain.
    pub(super) fn try_trusts(&mut self) {
        let (trusts, accounts) = (&self.route.trusts, &self.route.directory.accounts);
        let domains: BTreeSet<String> =
            accounts.iter().map(|account| in_domain_of(&account.name, "")).collect();
        let paths = domains.iter().flat_map(|from| domains.iter().map(move |to| trusts.path(from, to)));
        let directions: BTreeSet<_> = paths.filter_map(|path| Some(path.crossing()?.direction())).collect();
        let spns = self.outcome.hops.iter().filter_map(|hop| SpnParts::parse(hop.spn.as_ref()?));
        let hosts: Vec<String> = spns.map(|parts| parts.host.to_lowercase()).collect();
        for direction in &directions {
            self.try_trust(direction, Fact::SelectiveAuthentication, Common, |trust| {
                trust.is_selective = true;
            });
            self.try_trust(direction, Fact::TgtDelegation, Occasional, |trust| {
                trust.enables_tgt_delegation = true;
            });
            self.try_trust(direction, Fact::NameSuffixes, Common, |trust| {
                trust.name_suffixes.clone_from(&hosts);
            });
            if trusts.index_of(direction).is_some() {
                self.try_trust(direction, Fact::OneWay, Common, |trust| trust.is_one_way = true);
            }
        }
    }

    fn try_trust(
        &mut self,
        direction: &TrustDirection,
        fact: Fact,
        odds: Odds,
        set: impl FnOnce(&mut Trust),
    ) {
        self.try_value(&FactOwner::Trust(direction.clone()), fact, odds, |route| {
            set(Arc::make_mut(&mut route.trusts).get_or_insert(direction, TrustKind::Forest));
        });
    }

    pub(super) fn try_domain_policy(&mut self) {
        let (owner, policy) = (&FactOwner::Directory, self.route.domain_policy);
        self.try_value(owner, Fact::Ntlm, Rare, |route| route.domain_policy.ntlm = NtlmPolicy::Blocked);
        // An option of the command can have set the update.
        if policy.kdc_update.is_none() {
            let older = Some(KdcUpdate::CONFIGURABLE_DEFAULT_ENC_TYPES);
            self.try_value(owner, Fact::KdcUpdate, Common, |route| route.domain_policy.kdc_update = older);
        }
        for types in [EncTypes::AES, EncTypes::RC4].map(Some) {
            self.try_value(owner, Fact::DefaultEncTypes, Rare, |route| {
                route.domain_policy.default_enc_types = types;
            });
            self.try_value(owner, Fact::KdcEncTypes, Rare, |route| {
                route.domain_policy.allowed_enc_types = types;
            });
        }
    }
}
