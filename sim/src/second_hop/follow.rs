//! Simulates one client's access to one SSIS package store.

use std::sync::Arc;

use super::domain;
use super::names;
use super::target::StoreTarget;
use crate::decisions::clients::{self, Answer, Caveat, ConnectOutcome, RequestVerdict, RequestedStore};
use crate::decisions::served::{ServedStores, Serving, node_of_host};
use crate::decisions::ssis::follow_listener;
use crate::delegation::hop::{Hop, MiddleService, SameMachine, TargetService};
use crate::delegation::mode::KdcMode;
use crate::delegation::play::{simulate_hop, simulate_local_connection, simulate_single_hop};
use crate::delegation::played::HopTrace;
use crate::delegation::spn;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Request, RequestAction};
use crate::model::service::{NetworkIdentity, ServiceKind};
use crate::model::ssis::SqlTarget;
use crate::model::storage::StoreKind;
use crate::model::version::WindowsVersion;
use crate::world::World;

/// The result of a client's attempt to reach a package store through the SSIS service.
#[derive(Debug, Clone)]
pub struct StoreAccess {
    /// The result of the request. Microsoft's rule decides a second hop, and the simulation every other logon.
    pub answer: Answer,
    /// The simulated Kerberos and NTLM exchanges; `None` if the request failed before authentication.
    pub way: Option<CredentialPath>,
}

/// The simulated path of a user's credentials from the client to a package store.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CredentialPath {
    /// The participants of the simulated authentication: the client, the SSIS service in the middle, and the
    /// server of the package store.
    pub hop: Hop,
    /// Whether the path is a single hop, a local connection or a double hop.
    pub kind: CredentialPathKind,
    /// The simulated Kerberos and NTLM messages, and whether the authentication succeeded.
    pub played: HopTrace,
    /// The result of the authentication if the SSIS service connected through the network name instead of a
    /// local protocol. It is set only if SSIS and the package store are on one computer (`delegation:D-03`).
    pub over_the_name: Option<HopTrace>,
}

/// How far a user's credentials must travel to reach a package store.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CredentialPathKind {
    /// The user is on the SSIS node: the user's own credentials go to the store.
    FromTheHost,
    /// The package store is on the same computer as the SSIS service.
    OneMachine,
    /// The package store is on another computer, so the SSIS service would have to delegate.
    SecondHop,
}

impl CredentialPath {
    /// Whether the simulated connection reaches the package store.
    pub fn reaches_package_store(&self) -> bool {
        self.played.is_ok()
    }
}

/// Simulates whether a client can manage the packages in a store: SSIS must serve it, and the user must be able to
/// list, save and open them.
pub(crate) fn simulate_store_access(
    estate: &Estate,
    world: &World,
    mode: KdcMode,
    client: ClientId,
    target: StoreTarget,
) -> StoreAccess {
    let answer = try_to_manage(estate, world, client, target);
    let way = match answer.connect {
        ConnectOutcome::Ok => {
            answer.store.and_then(|_| credential_path_to(estate, world, mode, &answer, target))
        }
        // The steps after DCOM show whether granting access would be enough.
        ConnectOutcome::DeniedDcom => credential_path_to(estate, world, mode, &answer, target),
        ConnectOutcome::Unavailable => None,
    };
    judge_logon(answer, way)
}

/// Decides a client's request to the store that SSIS has configured.
pub fn decide_request(estate: &Estate, world: &World, client: ClientId, request: Request) -> StoreAccess {
    decide_request_to(estate, world, client, request, RequestedStore::AsConfigured)
}

/// Decides a client's request to one of the stores of SSIS.
pub(crate) fn decide_request_to(
    estate: &Estate,
    world: &World,
    client: ClientId,
    request: Request,
    store: RequestedStore,
) -> StoreAccess {
    let answer = clients::evaluate_request_to_store(estate, world, client, request, store);
    let way = credential_path(estate, world, KdcMode::Windows, &answer);
    judge_logon(answer, way)
}

/// The one place that joins Microsoft's rules for SSIS with the simulated logon.
fn judge_logon(mut answer: Answer, way: Option<CredentialPath>) -> StoreAccess {
    if let Some(refused) = way.as_ref().filter(|way| !way.reaches_package_store()) {
        answer.caveat = None;
        match refused.kind {
            _ if answer.verdict != RequestVerdict::Allowed => {}
            CredentialPathKind::SecondHop => answer.caveat = Some(Caveat::NeedsDelegation),
            CredentialPathKind::FromTheHost | CredentialPathKind::OneMachine => {
                answer.verdict = RequestVerdict::DeniedLogon;
                answer.detail = "Windows refuses the user's logon";
                answer.rules = &[];
                answer.saved = None;
            }
        }
    }
    StoreAccess { answer, way }
}

/// Returns the answer to the first request that is refused, or else to that for the list.
fn try_to_manage(estate: &Estate, world: &World, client: ClientId, target: StoreTarget) -> Answer {
    let listing = target.request(estate, world, client, RequestAction::List);
    let store = target.requested_store().1.store().filter(|_| listing.node.is_some());
    // The rights of an assumed user must not hide a fault that every user has.
    let is_turned_away = listing.connect == ConnectOutcome::DeniedDcom && !estate.clients[client].is_assumed;
    match store.map(|store| ServedStores::new(estate, world).serving(client, store)) {
        Some(Serving::Unserved(unserved)) if !is_turned_away => listing.for_unserved_store(unserved),
        _ if listing.verdict != RequestVerdict::Allowed => listing,
        Some(Serving::Unknown(_)) => listing.for_unknown_configuration(),
        _ => [RequestAction::Save, RequestAction::Load]
            .into_iter()
            .map(|action| target.request(estate, world, client, action))
            .find(|answer| answer.verdict.is_refusal())
            .unwrap_or(listing),
    }
}

/// Simulates the Kerberos and NTLM authentication for a client's request to SSIS, given its result `answer`.
/// Returns `None` if the request reached no SSIS service or no package store.
pub(crate) fn credential_path(
    estate: &Estate,
    world: &World,
    mode: KdcMode,
    answer: &Answer,
) -> Option<CredentialPath> {
    credential_path_to(estate, world, mode, answer, StoreTarget::of_store(estate, answer.store?))
}

fn credential_path_to(
    estate: &Estate,
    world: &World,
    mode: KdcMode,
    answer: &Answer,
    target: StoreTarget,
) -> Option<CredentialPath> {
    let node = answer.node?;
    let back = store_target_service(estate, world, target, node)?;
    let client = &estate.clients[answer.client];
    let directory = domain::directory(estate);
    let (policy, trusts) = (estate.domain.controller_policy, Arc::clone(&estate.domain.trusts));
    if client.node == Some(node) {
        let hop = Hop { domain_policy: policy, trusts, ..Hop::single(client.credentials.clone(), back) };
        let (kind, played) = match hop.back.same_machine {
            Some(_) => (CredentialPathKind::OneMachine, simulate_local_connection(directory, mode, &hop)),
            None => (CredentialPathKind::FromTheHost, simulate_single_hop(directory, mode, &hop)),
        };
        return Some(CredentialPath { hop, kind, played, over_the_name: None });
    }
    let server = target.requested_store().1.server_name(estate, answer.client);
    let typed = server.as_ref().map_or("", |name| name.name.as_str());
    let (service, _) = clients::ssis_service_for_client(estate, world, answer.client, node, target.store())?;
    let front = ssis_middle_service(estate, world, service, typed);
    let hop = Hop { domain_policy: policy, trusts, ..Hop::new(client.credentials.clone(), front, back) };
    let played = simulate_hop(directory, mode, &hop);
    let kind = if hop.back.same_machine.is_some() {
        CredentialPathKind::OneMachine
    } else {
        CredentialPathKind::SecondHop
    };
    let over_the_name = hop.back.same_machine.filter(|how| !how.own_name).map(|how| {
        let over = SameMachine { local_protocol: false, ..how };
        let back = TargetService { same_machine: Some(over), ..hop.back.clone() };
        simulate_hop(directory, mode, &Hop { back, ..hop.clone() })
    });
    Some(CredentialPath { hop, kind, played, over_the_name })
}

/// Describes the SSIS service on a node as the middle service of a double hop. `typed` is the server name
/// that the user entered.
fn ssis_middle_service(estate: &Estate, world: &World, service: ServiceId, typed: &str) -> MiddleService {
    let node = estate.services[service].node;
    let machine = format!("{}$", estate.cluster.nodes[node].name);
    let names: Vec<String> = network_name_accounts_on(estate, world, node).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let spn = spn::dcom_spn(typed);
    let mut front = MiddleService::on_node(&machine, &names, spn);
    // That ticket is for the computer's object resolver, so an account of the service needs no SPN (`delegation:D-38`).
    if let NetworkIdentity::Account(account) =
        estate.domain.trusts.identity_of(&estate.services[service].account)
    {
        front.keys.insert(0, account.clone());
        front.acts_as.clone_from(&account);
        front.account = account;
    }
    // Clients and services announce resource-based delegation from 2012 on (`delegation:D-22`, `D-24`).
    let resource_based = estate.cluster.windows >= WindowsVersion::Ws2012;
    let in_domain = !NetworkIdentity::is_outside_domain(&estate.services[service].account);
    MiddleService { resource_based, in_domain, ..front }
}

/// The accounts of the network names that are online on a node.
fn network_name_accounts_on<'a>(
    estate: &'a Estate,
    world: &'a World,
    node: NodeId,
) -> impl Iterator<Item = String> + 'a {
    estate.resources.pairs().filter_map(move |(id, resource)| match &resource.kind {
        ResourceKind::NetworkName { dns_name }
            if world.serving(estate, id) && world.owner_of(estate, id) == node =>
        {
            Some(format!("{dns_name}$"))
        }
        _ => None,
    })
}

/// Describes the server that holds a package store, as seen from the SSIS service on `node`.
fn store_target_service(
    estate: &Estate,
    world: &World,
    target: StoreTarget,
    node: NodeId,
) -> Option<TargetService> {
    let domain = estate.domain.dns_name.as_deref();
    let node_name = |node: NodeId| estate.cluster.nodes[node].name.as_str();
    let if_on_this_node = |store: StoreId| {
        let local = SameMachine { local_protocol: true, own_name: true, loopback_check: false };
        (node_of_host(estate, world, estate.stores[store].host?) == Some(node)).then_some(local)
    };

    match target {
        StoreTarget::Msdb(SqlTarget::Clustered { resource, .. }) => {
            let ResourceKind::SqlServer { virtual_server_name, instance_name, identity, tcp_port, .. } =
                &estate.resources[resource].kind
            else {
                return None;
            };
            let sql_node = world.owner_of(estate, resource);
            let spn = names::requested_sql_spn(virtual_server_name, instance_name, *tcp_port, domain);
            let local = SameMachine { local_protocol: true, own_name: false, loopback_check: true };
            let back = TargetService::sql_server(identity.on(node_name(sql_node)), spn);
            Some(TargetService { same_machine: (sql_node == node).then_some(local), ..back })
        }
        StoreTarget::Msdb(SqlTarget::Local { service, .. }) => {
            let service = &estate.services[service];
            let ServiceKind::SqlServer { instance } = &service.kind else { return None };
            let sql_node = node_name(service.node);
            let spn = names::requested_sql_spn(sql_node, instance, None, domain);
            let local = SameMachine { local_protocol: true, own_name: true, loopback_check: true };
            let back = TargetService::sql_server(
                estate.domain.trusts.identity_of(&service.account).on(sql_node),
                spn,
            );
            Some(TargetService { same_machine: (service.node == node).then_some(local), ..back })
        }
        StoreTarget::Msdb(listener @ SqlTarget::Listener { .. }) => store_target_service(
            estate,
            world,
            StoreTarget::Msdb(follow_listener(estate, world, listener)),
            node,
        ),
        StoreTarget::Msdb(SqlTarget::Unlisted { store }) => {
            let StoreKind::UnlistedMsdb(server) = &estate.stores[store].kind else { return None };
            let spn = names::requested_sql_spn(&server.computer, &server.instance, server.port, domain);
            let back = TargetService::sql_server(names::computer_account(&server.computer), spn);
            Some(TargetService { same_machine: if_on_this_node(store), ..back })
        }
        StoreTarget::Share(store) => {
            let host = target.file_server(estate)?;
            let back =
                TargetService::file_server(names::computer_account(&host), spn::file_server_spn(&host));
            Some(TargetService { same_machine: if_on_this_node(store), ..back })
        }
        StoreTarget::Folder(store) => {
            let StoreKind::Folder { path, .. } = &estate.stores[store].kind else { return None };
            let local = SameMachine { local_protocol: true, own_name: true, loopback_check: false };
            let back = TargetService::file_server(format!("{}$", node_name(node)), path.clone());
            Some(TargetService { same_machine: Some(local), ..back })
        }
        StoreTarget::Msdb(SqlTarget::Nothing) | StoreTarget::Broken(_) => None,
    }
}
