//! The individual changes that make up a fix, and their effect on a call chain.

use std::sync::Arc;

use super::accounts::{default_account, spn_short_host};
use super::route::CallRoute;
use crate::delegation::account::Account;
use crate::delegation::change::AccountChange;
use crate::delegation::forwarded_tgt::TgtForwarding;
use crate::delegation::hop::ImpersonationLevel;
use crate::delegation::spn;
use crate::delegation::trust::{TrustDirection, TrustKind, Trusts};
use crate::model::call::{
    Authentication, Call, CallAccount, CalledService, ClientSystem, ProcessIdentity, short_host_name,
};
use crate::model::fact::{ChainFact, FactOwner};
use crate::model::service_type::AcceptedProtocols;
use crate::second_hop::placement::RolePlacement;

/// One change to an account, a service, a call or a client. It has no effect on a route (a client's chain of
/// service calls) that lacks the changed object, so it can be tried on every route of an estate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RouteChange {
    /// A change to the account with this `sAMAccountName`.
    Account(String, AccountChange),
    /// A change to the service with this name.
    Service(String, ServiceChange),
    /// A change to the call with this [`Call::index_in_file`].
    Call(usize, CallChange),
    /// A change to the client with this name.
    Client(String, ClientChange),
    /// A change to one direction of a trust.
    Trust(TrustDirection, TrustChange),
}

/// A change to one direction of a trust.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TrustChange {
    /// Takes for granted a two-way trust that the estate does not state.
    Declare(TrustKind),
    /// Creates a two-way forest trust, in place of an external trust if there is one.
    CreateForestTrust,
    /// Adds the other direction.
    MakeTwoWay,
    /// Lets the users' TGTs cross (`chains:T-11`).
    EnableTgtDelegation,
    /// Routes this DNS suffix to the trusting forest (`chains:T-18`).
    RouteSuffix(String),
}

/// A change in the configuration of a service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ServiceChange {
    /// Makes the service accept Kerberos as well as NTLM.
    AcceptNegotiate,
    /// Sets `useAppPoolCredentials`, so that IIS decrypts tickets with the key of the application pool's
    /// account.
    UseAppPoolCredentials,
    /// Runs the service under this account, on every node.
    RunAs(ProcessIdentity),
}

/// A change in how a call is made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CallChange {
    /// Makes the caller connect to this host name, which has a DNS A record.
    UseHost(String),
    /// Includes the port in the SPN.
    IncludePortInSpn,
    /// Makes the caller offer this authentication protocol.
    SetAuthentication(Authentication),
    /// Makes the caller connect under this account.
    ConnectAsAccount(CallAccount),
    /// Replaces the CNAME of the host name with an A record (`chains:C-11`).
    UseDnsARecord,
    /// Lets the browser log on to the site by itself (`chains:T-36`).
    AllowAutomaticLogon,
    /// Starts the package under a real Windows login, not by a T-SQL job step or EXECUTE AS (`chains:T-34`).
    AvoidExecuteAs,
}

/// A change in the client program.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClientChange {
    /// Makes the client request forwardable tickets.
    RequestForwardableTickets,
    /// Changes the client's setting for which services it forwards the user's ticket-granting ticket (TGT)
    /// to.
    SetTgtForwarding(TgtForwarding),
    /// Makes the client grant this impersonation level to the service.
    AllowImpersonationLevel(ImpersonationLevel),
}

impl RouteChange {
    /// Applies the change to a call chain.
    pub fn apply(&self, route: &mut CallRoute) {
        match self {
            RouteChange::Account(name, change) => change.apply(account_mut(route, name)),
            RouteChange::Service(name, change) => {
                if let ServiceChange::RunAs(ProcessIdentity::DomainAccount { name, .. }) = change {
                    account_mut(route, name);
                }
                let keyless = (0..route.legs.len()).find(|hop| {
                    let service = route.endpoint(*hop, &RolePlacement(Vec::new()));
                    service.service.name == *name && service.decrypting_account().is_none()
                });
                let legs = route.legs.iter_mut().filter(|leg| leg.service.name == *name);
                legs.for_each(|leg| change.apply(&mut leg.service));
                if let Some(hop) = keyless {
                    register_default_spns(route, hop);
                }
            }
            RouteChange::Call(position, change) => {
                if let CallChange::ConnectAsAccount(CallAccount::WindowsLogin(
                    ProcessIdentity::DomainAccount { name, .. },
                )) = change
                {
                    account_mut(route, name);
                }
                let legs = route.legs.iter_mut().filter(|leg| leg.call.index_in_file == *position);
                legs.for_each(|leg| change.apply(&mut leg.call));
            }
            RouteChange::Client(name, change) if *name == route.client.name => {
                // The settings show the system, so it must not change with them.
                let system =
                    if route.client.runs_linux() { ClientSystem::Linux } else { ClientSystem::Windows };
                route.client.system = Some(system);
                let client = &mut route.client.credentials;
                match change {
                    ClientChange::RequestForwardableTickets => client.asks_forwardable = true,
                    ClientChange::SetTgtForwarding(forwarding) => client.tgt_forwarding = *forwarding,
                    ClientChange::AllowImpersonationLevel(level) => client.level = *level,
                }
            }
            RouteChange::Client(..) => {}
            RouteChange::Trust(direction, change) => {
                change.apply(direction, Arc::make_mut(&mut route.trusts));
            }
        }
    }

    /// Whether the change may have been made already, because the estate does not state what it sets.
    pub(super) fn may_be_in_place(&self, route: &CallRoute) -> bool {
        let (owner, fact) = match self {
            RouteChange::Account(name, change) => {
                let fact = match change {
                    AccountChange::AddSpn(spn)
                        if route.states(&FactOwner::Spn(spn.clone()), ChainFact::SpnHolders) =>
                    {
                        return false;
                    }
                    AccountChange::AddSpn(_) => ChainFact::Spns,
                    AccountChange::AllowDelegationTo(_) => ChainFact::AllowedToDelegateTo,
                    AccountChange::AcceptDelegationFrom(_) => ChainFact::AllowedToAct,
                    AccountChange::AllowToAuthenticate(_) => ChainFact::AllowedToAuthenticate,
                    AccountChange::AllowProtocolTransition | AccountChange::TrustForDelegation => {
                        ChainFact::AccountControl
                    }
                    _ => return false,
                };
                (FactOwner::Account(name.clone()), fact)
            }
            RouteChange::Service(name, change) => {
                let fact = match change {
                    ServiceChange::AcceptNegotiate => ChainFact::AcceptedProtocols,
                    ServiceChange::UseAppPoolCredentials => ChainFact::AppPoolCredentials,
                    ServiceChange::RunAs(_) => return false,
                };
                (FactOwner::Service(name.clone()), fact)
            }
            RouteChange::Call(index, CallChange::ConnectAsAccount(CallAccount::OriginalCaller)) => {
                (FactOwner::Call(*index), ChainFact::CallAs)
            }
            RouteChange::Trust(_, change) => return matches!(change, TrustChange::Declare(_)),
            RouteChange::Call(..) | RouteChange::Client(..) => return false,
        };
        !route.states(&owner, fact)
    }

    /// Whether this change undoes an earlier one.
    pub(super) fn undoes_change(&self, earlier: &RouteChange) -> bool {
        use AccountChange::{AddSpn, DisableUnconstrainedDelegation, RemoveSpn, TrustForDelegation};
        match (self, earlier) {
            (
                RouteChange::Call(call, CallChange::ConnectAsAccount(new)),
                RouteChange::Call(other, CallChange::ConnectAsAccount(old)),
            ) => call == other && new != old,
            (RouteChange::Account(name, AddSpn(new)), RouteChange::Account(other, RemoveSpn(old)))
            | (RouteChange::Account(name, RemoveSpn(new)), RouteChange::Account(other, AddSpn(old))) => {
                name.eq_ignore_ascii_case(other) && spn::same(new, old)
            }
            (
                RouteChange::Account(name, DisableUnconstrainedDelegation),
                RouteChange::Account(other, TrustForDelegation),
            )
            | (
                RouteChange::Account(name, TrustForDelegation),
                RouteChange::Account(other, DisableUnconstrainedDelegation),
            ) => name.eq_ignore_ascii_case(other),
            _ => false,
        }
    }

    /// Whether the configuration change can alter the result of the given call chain.
    pub(super) fn affects_route(&self, route: &CallRoute) -> bool {
        match self {
            RouteChange::Account(name, change) => {
                let is_for_called_host = |spn: &str| {
                    let host = spn_short_host(spn).unwrap_or_default();
                    let mut called = route.legs.iter().flat_map(|leg| {
                        leg.call.target_host.iter().chain(&leg.call.cname_target).chain([&leg.service.host])
                    });
                    called.any(|called| short_host_name(called).eq_ignore_ascii_case(&host))
                };
                route.directory.account(name).is_some()
                    || matches!(change, AccountChange::AddSpn(spn) if is_for_called_host(spn))
            }
            RouteChange::Service(name, _) => route.legs.iter().any(|leg| leg.service.name == *name),
            RouteChange::Call(position, _) => {
                route.legs.iter().any(|leg| leg.call.index_in_file == *position)
            }
            RouteChange::Client(name, _) => *name == route.client.name,
            RouteChange::Trust(..) => true,
        }
    }
}

impl TrustChange {
    fn apply(&self, direction: &TrustDirection, trusts: &mut Trusts) {
        let kind = if let TrustChange::Declare(kind) = self { *kind } else { TrustKind::Forest };
        let trust = trusts.get_or_insert(direction, kind);
        match self {
            TrustChange::Declare(_) => {}
            TrustChange::CreateForestTrust => (trust.kind, trust.is_one_way) = (TrustKind::Forest, false),
            TrustChange::MakeTwoWay => trust.is_one_way = false,
            TrustChange::EnableTgtDelegation => trust.enables_tgt_delegation = true,
            TrustChange::RouteSuffix(suffix) => trust.name_suffixes.push(suffix.clone()),
        }
        // Both directions are one trust, so they have one kind.
        let back = direction.reversed();
        if *self == TrustChange::CreateForestTrust && trusts.index_of(&back).is_some() {
            trusts.get_or_insert(&back, kind).kind = TrustKind::Forest;
        }
    }
}

impl ServiceChange {
    fn apply(&self, service: &mut CalledService) {
        match self {
            ServiceChange::AcceptNegotiate => service.accepted_protocols = Some(AcceptedProtocols::Negotiate),
            ServiceChange::UseAppPoolCredentials => service.use_app_pool_credentials = Some(true),
            ServiceChange::RunAs(identity) => {
                (service.identity_per_node, service.identity_is_assumed) = (vec![identity.clone()], false);
            }
        }
    }
}

impl CallChange {
    fn apply(&self, call: &mut Call) {
        match self {
            CallChange::UseHost(host) => (call.target_host, call.cname_target) = (Some(host.clone()), None),
            CallChange::UseDnsARecord => call.cname_target = None,
            CallChange::AllowAutomaticLogon => call.automatic_logon = Some(true),
            CallChange::AvoidExecuteAs => call.execute_as = false,
            CallChange::IncludePortInSpn => call.include_port_in_spn = true,
            CallChange::SetAuthentication(protocol) => call.authentication = Some(*protocol),
            CallChange::ConnectAsAccount(acts_as) => call.calling_account = Some(acts_as.clone()),
        }
    }
}

/// Registers the SPNs of a service that has just got an account of the domain, as it does itself when it starts.
fn register_default_spns(route: &mut CallRoute, hop: usize) {
    let service = route.endpoint(hop, &RolePlacement(Vec::new()));
    let account = service.decrypting_account().filter(|key| !route.context.has_stated_spns(key));
    let Some(account) = account.filter(|_| service.service.role.is_none()) else { return };
    let mut spns = service.default_spns();
    spns.retain(|spn| {
        route.spn_owners(spn).1.is_empty()
            && !route.states(&FactOwner::Spn(spn.clone()), ChainFact::SpnHolders)
    });
    account_mut(route, &account).add_spns(spns);
}

/// Returns the account with this name, adding it to the call chain's copy of the directory if it is missing.
pub(super) fn account_mut<'a>(route: &'a mut CallRoute, name: &str) -> &'a mut Account {
    let accounts = &mut route.directory.accounts;
    let at =
        accounts.iter().position(|account| account.name.eq_ignore_ascii_case(name)).unwrap_or_else(|| {
            accounts.push(default_account(name));
            accounts.len() - 1
        });
    &mut accounts[at]
}
