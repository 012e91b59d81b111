//! Decides which restarts and purges a fix needs, because tickets and refusals are cached (`chains:C-08`).

use callboard_sim::call_chain::{
    AccountChange, CallChainFix, CallChange, CallRoute, RouteChange, ServiceEndpoint, simulate_chain,
};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::call::{Caller, ProcessIdentity};
use callboard_sim::model::service_type::ServiceType;
use callboard_sim::second_hop::placement::RolePlacement;

use super::cures::Cure;
use super::{is_computer_account, without_repeats};
use crate::reference::symptoms::Restart;

/// An action on one computer that makes a change take effect.
#[derive(Debug, PartialEq)]
pub struct Refresh {
    pub computer: String,
    pub action: RefreshAction,
}

#[derive(Debug, PartialEq)]
pub enum RefreshAction {
    Purge(TicketCache),
    FlushDns,
    Restart {
        service: String,
        kind: ServiceType,
        hosting: Hosting,
    },
    RestartServer,
    /// A service that is not restarted remembers a refused ticket for a while.
    Wait,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum TicketCache {
    System,
    SystemAndNetworkService,
    WindowsUser,
    LinuxUser { is_forwardable: bool },
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Hosting {
    Standalone,
    Role,
    AvailabilityGroup,
}

/// Lists the actions that follow a fix and its repairs of other chains, in order.
pub fn refreshes_after(fix: &CallChainFix, cures: &[Cure<'_>], placement: &RolePlacement) -> Vec<Refresh> {
    let mut refreshes = along_route(&fix.fixed_route, placement, &fix.changes);
    refreshes.extend(cures.iter().filter_map(after_cure));
    for repair in fix.repairs.iter().filter(|repair| repair.is_for_chain) {
        refreshes.extend(along_route(&repair.route, &repair.role_placement, &repair.changes));
    }
    if fix.changes.iter().any(|change| matches!(change, RouteChange::Account(..) | RouteChange::Trust(..))) {
        refreshes.push(purge_on_client(&fix.fixed_route.client));
    }
    let mut needed: Vec<Refresh> = Vec::new();
    for refresh in without_repeats(refreshes) {
        if !needed.iter().any(|known| known.includes(&refresh)) {
            needed.retain(|known| !refresh.includes(known));
            needed.push(refresh);
        }
    }
    needed
}

fn after_cure((row, call): &Cure<'_>) -> Option<Refresh> {
    let action = match row.restart()? {
        Restart::Service => restart(call.to),
        Restart::Server => RefreshAction::RestartServer,
    };
    Some(Refresh { computer: call.to.computer.to_owned(), action })
}

impl Refresh {
    /// Whether it makes another one needless. A clustered service is one service on all of its nodes.
    fn includes(&self, other: &Refresh) -> bool {
        match self.action {
            RefreshAction::RestartServer => {
                self.computer == other.computer
                    && !matches!(
                        other.action,
                        RefreshAction::Restart { hosting: Hosting::AvailabilityGroup, .. }
                    )
            }
            RefreshAction::Restart { .. } => self.action == other.action,
            RefreshAction::Purge(_) | RefreshAction::FlushDns | RefreshAction::Wait => false,
        }
    }
}

pub(super) fn purge_on_client(client: &Caller) -> Refresh {
    let cache = if client.runs_linux() {
        TicketCache::LinuxUser { is_forwardable: client.credentials.asks_forwardable }
    } else {
        TicketCache::WindowsUser
    };
    Refresh { computer: client.computer.clone(), action: RefreshAction::Purge(cache) }
}

pub(super) fn along_route(
    route: &CallRoute,
    placement: &RolePlacement,
    changes: &[RouteChange],
) -> Vec<Refresh> {
    let outcome = simulate_chain(route, placement, KdcMode::Windows);
    let mut refreshes = Vec::new();
    for (hop, leg) in route.legs.iter().enumerate() {
        let changes_dns =
            changes.contains(&RouteChange::Call(leg.call.index_in_file, CallChange::UseDnsARecord));
        if changes_dns && !route.is_called_from_linux(hop) {
            refreshes.push(Refresh {
                computer: outcome.hops[hop].from_computer.clone(),
                action: RefreshAction::FlushDns,
            });
        }
        let endpoint = route.endpoint(hop, placement);
        let mut add = |action| refreshes.push(Refresh { computer: endpoint.computer.to_owned(), action });
        let calls_on = hop + 1 < route.legs.len();
        let has_new_rights =
            |account: &str| calls_on && changes.iter().any(|change| changes_rights_of(change, account));
        let computer = endpoint.computer_account();
        let is_purged = has_new_rights(&computer) && is_computer_account(route, &computer);
        if is_purged {
            add(RefreshAction::Purge(if may_run_as_network_service(endpoint) {
                TicketCache::SystemAndNetworkService
            } else {
                TicketCache::System
            }));
        }
        let is_reconfigured = changes.iter().any(|change| match change {
            RouteChange::Service(name, _) => *name == leg.service.name,
            RouteChange::Account(name, AccountChange::ResetPassword | AccountChange::RenewPassword) => {
                endpoint.decrypting_account().as_ref() == Some(name)
            }
            _ => false,
        });
        let delegates = calls_on && outcome.hops[hop + 1].delegation_mechanism.is_some();
        if is_reconfigured || delegates && endpoint.network_account().is_some_and(|own| has_new_rights(&own))
        {
            add(restart(endpoint));
        } else if calls_on
            && !is_purged
            && changes.iter().any(|change| changes_ticket_for(route, placement, change, hop + 1))
        {
            add(RefreshAction::Wait);
        }
    }
    refreshes
}

fn restart(endpoint: ServiceEndpoint<'_>) -> RefreshAction {
    let service = endpoint.service;
    let hosting = if service.is_listener {
        Hosting::AvailabilityGroup
    } else if service.role.is_some() {
        Hosting::Role
    } else {
        Hosting::Standalone
    };
    RefreshAction::Restart { service: service.name.clone(), kind: service.service_type, hosting }
}

/// Whether a change can alter the answer that the domain controller gives to the caller of a hop.
fn changes_ticket_for(
    route: &CallRoute,
    placement: &RolePlacement,
    change: &RouteChange,
    hop: usize,
) -> bool {
    let to = route.endpoint(hop, placement);
    match change {
        RouteChange::Account(_, AccountChange::AddSpn(spn) | AccountChange::RemoveSpn(spn)) => {
            to.requested_spn(&route.legs[hop].call).is_some_and(|asked| asked.eq_ignore_ascii_case(spn))
        }
        RouteChange::Account(name, _) => {
            to.decrypting_account().as_ref() == Some(name) && !changes_rights_of(change, name)
        }
        RouteChange::Trust(..) => true,
        RouteChange::Service(..) | RouteChange::Call(..) | RouteChange::Client(..) => false,
    }
}

/// Whether a service may keep its tickets in the logon session of NETWORK SERVICE, and not in that of the system.
fn may_run_as_network_service(endpoint: ServiceEndpoint<'_>) -> bool {
    let is_stated = match endpoint.identity {
        ProcessIdentity::ComputerAccount { local_name: Some(name) } => {
            name.to_lowercase().contains("network")
        }
        ProcessIdentity::ComputerAccount { local_name: None } => !endpoint.service.identity_is_assumed,
        _ => false,
    };
    is_stated || endpoint.service.service_type == ServiceType::WinRm
}

/// Whether a change alters what an account may do in the name of a user.
fn changes_rights_of(change: &RouteChange, account: &str) -> bool {
    use AccountChange::*;

    match change {
        RouteChange::Account(_, AcceptDelegationFrom(name))
        | RouteChange::Account(
            name,
            AllowDelegationTo(_)
            | AllowProtocolTransition
            | TrustForDelegation
            | DisableUnconstrainedDelegation
            | JoinAuthorizationAccessGroup
            | JoinAuthorizationAccessGroupOf(_),
        ) => name.eq_ignore_ascii_case(account),
        _ => false,
    }
}
