//! Finds the names in a fix that the estate does not give: assumed accounts, and proposed accounts and aliases.

use callboard_sim::call_chain::{
    AccountChange, CallChainFix, CallChange, CallRoute, PROPOSED_FARM_ACCOUNT, RouteChange, ServiceChange,
    ServiceEndpoint, proposed_alias,
};
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::call::{CallAccount, ProcessIdentity, short_host_name};
use callboard_sim::second_hop::placement::RolePlacement;

use super::is_computer_account;

pub struct Guess {
    pub kind: GuessKind,
    /// The account, or the short host name, with which the fix was simulated.
    pub name: String,
    pub service: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum GuessKind {
    AssumedAccount,
    NewAccount,
    NewAlias,
}

/// Why a change names an account. In kernel mode, a site has its computer's key whatever its own account is.
#[derive(Clone, Copy)]
pub enum AccountUse<'a> {
    Caller,
    /// It decrypts tickets: those for this SPN, if one is given.
    Key(Option<&'a str>),
    /// The directory has shown a fault of this very account.
    Read,
}

impl<'a> AccountUse<'a> {
    pub fn of(change: &'a AccountChange) -> AccountUse<'a> {
        use AccountChange::*;
        match change {
            AddSpn(spn) => AccountUse::Key(Some(spn)),
            AcceptDelegationFrom(_) | AllowToAuthenticate(_) | TrustForDelegation | SetEncryptionTypes(_) => {
                AccountUse::Key(None)
            }
            AllowDelegationTo(_)
            | AllowProtocolTransition
            | JoinAuthorizationAccessGroup
            | JoinAuthorizationAccessGroupOf(_)
            | DisableUnconstrainedDelegation => AccountUse::Caller,
            RemoveSpn(_)
            | RemoveDelegationTo(_)
            | ClearSensitiveFlag
            | LeaveProtectedUsers
            | Enable
            | Unlock
            | Extend
            | RenewPassword
            | ResetPassword => AccountUse::Read,
        }
    }
}

/// Lists each guess once, in the order of the changes that need it.
pub fn find_guesses(fix: &CallChainFix, placement: &RolePlacement) -> Vec<Guess> {
    let repairs = fix.repairs.iter().map(|one| (&one.route, &one.role_placement, &one.changes));
    let mut all: Vec<Guess> = Vec::new();
    for (route, placement, changes) in
        [(&fix.fixed_route, placement, &fix.changes)].into_iter().chain(repairs)
    {
        let proposed = changes.iter().filter_map(|change| proposal(route, change, changes));
        let assumed = changes.iter().flat_map(named_accounts).filter_map(|(name, usage)| {
            let service = service_assumed_to_use(route, placement, name, usage)?;
            Some(Guess {
                kind: GuessKind::AssumedAccount,
                name: name.to_owned(),
                service: service.to_owned(),
            })
        });
        for guess in proposed.chain(assumed) {
            if !all.iter().any(|known| known.name.eq_ignore_ascii_case(&guess.name)) {
                all.push(guess);
            }
        }
    }
    all
}

fn named_accounts(change: &RouteChange) -> Vec<(&str, AccountUse<'_>)> {
    let RouteChange::Account(name, change) = change else { return Vec::new() };
    let mut all = vec![(name.as_str(), AccountUse::of(change))];
    if let AccountChange::AcceptDelegationFrom(other) | AccountChange::AllowToAuthenticate(other) = change {
        all.push((other, AccountUse::Caller));
    }
    all
}

/// A new account counts only if one of `changes` names it in the directory.
fn proposal(route: &CallRoute, change: &RouteChange, changes: &[RouteChange]) -> Option<Guess> {
    let new_account = |name: &String, service: &String| {
        let is_named = changes.iter().flat_map(named_accounts).any(|(named, _)| named == name);
        (is_named && !route.lists_account(name)).then(|| Guess {
            kind: GuessKind::NewAccount,
            name: name.clone(),
            service: service.clone(),
        })
    };
    if let RouteChange::Service(service, ServiceChange::RunAs(ProcessIdentity::DomainAccount { name, .. })) =
        change
    {
        return new_account(name, service).filter(|_| logon_name(name) == PROPOSED_FARM_ACCOUNT);
    }
    let RouteChange::Call(index, change) = change else { return None };
    let hop = route.legs.iter().position(|leg| leg.call.index_in_file == *index)?;
    let service = &route.legs[hop].service.name;
    if let CallChange::ConnectAsAccount(CallAccount::WindowsLogin(ProcessIdentity::DomainAccount {
        name,
        ..
    })) = change
    {
        return new_account(name, service);
    }
    let name = proposed_alias(hop);
    matches!(change, CallChange::UseHost(host) if short_host_name(host) == name).then(|| Guess {
        kind: GuessKind::NewAlias,
        name,
        service: service.clone(),
    })
}

/// Returns the service for which an account stands only because the estate states none.
pub fn service_assumed_to_use<'a>(
    route: &'a CallRoute,
    placement: &'a RolePlacement,
    account: &str,
    usage: AccountUse<'_>,
) -> Option<&'a str> {
    let is_it = |own: Option<String>| own.is_some_and(|own| own.eq_ignore_ascii_case(account));
    let all = (0..route.legs.len()).map(|hop| route.endpoint(hop, placement));
    let found = match usage {
        AccountUse::Caller => {
            let is_of_other_node =
                is_computer_account(route, account) && !all.clone().any(|one| is_it(one.network_account()));
            let callers = all.take(route.legs.len() - 1);
            callers
                .filter(ServiceEndpoint::has_assumed_account)
                .find(|one| is_it(one.network_account()) || is_of_other_node && one.service.role.is_some())
        }
        AccountUse::Key(spn) => all.filter(ServiceEndpoint::has_assumed_account).find(|one| {
            let class = &one.service.service_class;
            let is_meant =
                spn.and_then(SpnParts::parse).is_none_or(|spn| spn.class.eq_ignore_ascii_case(class));
            is_meant && !one.decrypts_in_kernel() && is_it(one.decrypting_account())
        }),
        AccountUse::Read => None,
    };
    found.map(|one| one.service.name.as_str())
}
