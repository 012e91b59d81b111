//! Finds the changes that make a denied SSIS request succeed in a way that Microsoft supports, by simulating
//! each.

use std::collections::BTreeSet;

use super::cited::Cited;
use super::domain;
use super::follow::{CredentialPathKind, StoreAccess, simulate_store_access};
use super::placement::RolePlacement;
use super::regroup::with_ssis_in_sql_role;
use super::target::StoreTarget;
use crate::decisions::clients::{self, RequestVerdict};
use crate::decisions::served::listed_stores;
use crate::delegation::hop::Hop;
use crate::delegation::mode::KdcMode;
use crate::delegation::play::simulate_single_hop;
use crate::model::client::{Access, Rights};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::ssis::SqlTarget;
use crate::model::storage::StoreKind;
use crate::world::World;

/// A proposed change that makes a denied request succeed, as text for users.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Remedy {
    /// The description of the change to make.
    pub change: String,
    /// The simulated result of the change, and its side effects.
    pub effect: Cited,
}

/// A client's denied request to a package store, with the state in which it was made.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DeniedRequest<'a> {
    /// The estate in which the request was made.
    pub estate: &'a Estate,
    /// The owner nodes of the roles at the time of the request.
    pub placement: &'a RolePlacement,
    /// The simulation state with each role on the owner node that `placement` gives.
    pub world: &'a World,
    /// The KDC implementation to simulate.
    pub mode: KdcMode,
    /// The client that made the request.
    pub client: ClientId,
    /// The package store that the client requested.
    pub target: StoreTarget,
    /// The result of the request.
    pub followed: &'a StoreAccess,
}

/// Lists the changes with which a denied request succeeds in the simulation.
pub(crate) fn remedies(denied: DeniedRequest<'_>) -> Vec<Remedy> {
    match denied.followed.answer.verdict {
        RequestVerdict::DeniedDoubleHop => {
            let mut all = Vec::from_iter(
                [try_client_on_ssis_node(denied), try_ssis_on_client(denied)].into_iter().flatten(),
            );
            match try_ssis_in_sql_role(denied) {
                Some((remedy, broken)) if broken.is_empty() => all.insert(0, remedy),
                Some((remedy, broken)) => all.push(as_decision(denied.estate, remedy, &broken)),
                None => {}
            }
            all
        }
        RequestVerdict::DeniedDcom => [try_granting_dcom_access(denied), try_client_on_ssis_node(denied)]
            .into_iter()
            .flatten()
            .collect(),
        RequestVerdict::DeniedPermission => Vec::from_iter(try_granting_folder_rights(denied)),
        _ => Vec::new(),
    }
}

/// Tries granting the user all three rights on the package folder.
fn try_granting_folder_rights(denied: DeniedRequest<'_>) -> Option<Remedy> {
    let mut changed = denied.estate.clone();
    let StoreKind::Folder { rights, path, .. } = &mut changed.stores[denied.followed.answer.store?].kind
    else {
        return None;
    };
    rights[denied.client.index()] = Some(Rights { list_folders: true, read: true, write: true });
    let change = format!("grant the user's group List Folders, Read and Write on `{path}`");
    let followed = simulate_store_access(&changed, denied.world, denied.mode, denied.client, denied.target);
    remedy_if_allowed(
        &changed,
        &followed,
        change,
        "use a domain group, because a node's own groups do not fail over",
    )
}

/// Tries granting the user DCOM access to the SSIS service on its node.
fn try_granting_dcom_access(denied: DeniedRequest<'_>) -> Option<Remedy> {
    let node = denied.followed.answer.node?;
    let mut changed = denied.estate.clone();
    changed.cluster.nodes[node].dcom[denied.client.index()] = Access::Granted;
    let followed = simulate_store_access(&changed, denied.world, denied.mode, denied.client, denied.target);
    let change = format!(
        "on `{}`, add the user to Distributed COM Users, grant launch, activation and access permissions on the SSIS application in dcomcnfg, then restart SSIS",
        changed.cluster.nodes[node].name
    );
    remedy_if_allowed(
        &changed,
        &followed,
        change,
        Cited::new(
            "repeat this on every node, because the cluster does not copy these permissions",
            &["ssis:S-20"],
        ),
    )
}

/// Tries moving SSIS into the role of SQL Server, so that both are one virtual server. Also returns the stores that
/// the client would lose.
fn try_ssis_in_sql_role(denied: DeniedRequest<'_>) -> Option<(Remedy, Vec<StoreTarget>)> {
    let StoreTarget::Msdb(SqlTarget::Clustered { resource: sql, .. }) = denied.target else { return None };
    let node = denied.followed.answer.node?;
    let (_, running) = clients::ssis_service_for_client(
        denied.estate,
        denied.world,
        denied.client,
        node,
        denied.target.store(),
    )?;
    let ssis = running.by?;
    let (changed, typed) = with_ssis_in_sql_role(denied.estate, ssis, sql)?;
    let group = changed.resources[ssis].group;
    let world = denied.placement.world(&changed);
    let followed = simulate_store_access(&changed, &world, denied.mode, denied.client, denied.target);
    let change = format!(
        "move `{}`, its disk and its configuration file into the role `{}`, and connect to `{}`",
        changed.resources[ssis].name, changed.groups[group].name, typed.name
    );
    let side_effects = "both then fail over together and compete for CPU and memory; with RestartAction 2, a failure of SSIS can also move SQL Server";
    let remedy = remedy_if_allowed(&changed, &followed, change, side_effects)?;

    let is_refused = |estate, world, target| {
        simulate_store_access(estate, world, denied.mode, denied.client, target).answer.verdict.is_refusal()
    };
    let listed = BTreeSet::from_iter(
        listed_stores(denied.estate, running.loaded?.content, running.by, node).flatten(),
    );
    let broken =
        listed.into_iter().map(|store| StoreTarget::of_store(denied.estate, store)).filter(|other| {
            is_refused(&changed, &world, *other) && !is_refused(denied.estate, denied.world, *other)
        });
    Some((remedy, broken.collect()))
}

/// Rewords a remedy that takes other stores away, so that nobody applies it without knowing that.
fn as_decision(estate: &Estate, remedy: Remedy, broken: &[StoreTarget]) -> Remedy {
    let names = Vec::from_iter(broken.iter().map(|store| store.name(estate))).join(" and ");
    Remedy { change: format!("decide whether to {}; this breaks access to {names}", remedy.change), ..remedy }
}

/// Tries running the client on the node that runs the SSIS service.
fn try_client_on_ssis_node(denied: DeniedRequest<'_>) -> Option<Remedy> {
    let node = denied.followed.answer.node?;
    let mut changed = denied.estate.clone();
    let name = changed.cluster.nodes[node].name.clone();
    let client = &mut changed.clients[denied.client];
    (client.node, client.computer) = (Some(node), name);
    let followed = simulate_store_access(&changed, denied.world, denied.mode, denied.client, denied.target);
    let mut services = denied.estate.services_on(node).filter(|service| denied.estate.is_ssis(*service));
    let is_clustered =
        services.any(|service| denied.world.services[service].is_some_and(|one| one.by.is_some()));
    let (place, side_effects) = if is_clustered {
        (
            "the node that owns SSIS",
            "the owner changes after a failover, and users must log on to a cluster node",
        )
    } else {
        ("the node whose SSIS service you connect to", "users must log on to a cluster node")
    };
    let change = format!("run Management Studio on {place}, for example through Remote Desktop");
    remedy_if_allowed(&changed, &followed, change, side_effects)
}

/// Tries running an SSIS service on the user's own computer, configured for the same SQL Server instance.
fn try_ssis_on_client(denied: DeniedRequest<'_>) -> Option<Remedy> {
    let StoreTarget::Msdb(_) = denied.target else { return None };
    let path = denied.followed.way.as_ref().filter(|path| path.kind != CredentialPathKind::FromTheHost)?;
    let hop = Hop {
        domain_policy: path.hop.domain_policy,
        ..Hop::single(path.hop.client.clone(), path.hop.back.clone())
    };
    let played = simulate_single_hop(domain::directory(denied.estate), denied.mode, &hop);
    let computer = &denied.estate.clients[denied.client].computer;
    let change =
        format!("run the SSIS service on `{computer}`, with the instance as ServerName in its configuration");
    played.is_ok().then(|| Remedy {
        change,
        effect: Cited::new(
            "allowed: the user's credentials go directly to SQL Server",
            &["delegation:D-77", "ssis:S-21"],
        )
        .then("; the service must be installed and configured on that computer"),
    })
}

fn remedy_if_allowed(
    estate: &Estate,
    followed: &StoreAccess,
    change: String,
    side_effects: impl Into<Cited>,
) -> Option<Remedy> {
    let answer = &followed.answer;
    if answer.verdict == RequestVerdict::Unknown
        && answer.store.is_some_and(|store| estate.stores[store].is_unverified)
    {
        return Some(Remedy {
            change,
            effect: Cited::from("allowed, if the store exists; ").then(side_effects),
        });
    }

    (answer.verdict == RequestVerdict::Allowed).then(|| Remedy {
        change,
        effect: Cited::new(format!("allowed: {}", answer.detail), answer.rules).then("; ").then(side_effects),
    })
}
