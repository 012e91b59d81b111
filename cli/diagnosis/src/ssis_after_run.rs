//! Finds what has become of SSIS in a run: where it runs, what it has loaded, and who reaches its packages.

use std::collections::BTreeSet;

use callboard_sim::clients::{RequestVerdict, ssis_service_on_node};
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::served::{are_of_partner_replicas, listed_stores};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{ClientId, NodeId, ResourceId, StoreId};
use callboard_sim::model::storage::StoreKind;
use callboard_sim::model::verb::{RequestAction, StoreName};
use callboard_sim::second_hop::before_and_after::{FolderListing, list_each_folder};
use callboard_sim::second_hop::listed::listed_folders;
use callboard_sim::ssis::{EffectiveConfig, effective_config, running_service_and_config};
use callboard_sim::world::{LoadedSsisConfig, World};

pub struct SsisAfterRun {
    pub node: NodeId,
    pub loaded: LoadedSsisConfig,
    /// `None` outside the cluster, where no configuration is the intended one.
    pub config: Option<EffectiveConfig>,
    pub requests: Vec<PackageRequest>,
}

pub struct PackageRequest {
    pub client: ClientId,
    pub store: StoreName,
    pub action: RequestAction,
    /// `None` if the earlier service did not have the folder.
    pub before: Option<RequestVerdict>,
    pub after: RequestVerdict,
    pub assumes_dcom_access: bool,
    /// The `ServerName` or `StorePath`, unless the kind of store says enough.
    pub location: Option<String>,
    pub substitute: Option<Substitute>,
    /// Whether the estate leaves it open that the store exists.
    pub is_unverified: bool,
    /// The nodes that answer before and after the run.
    nodes: [Option<NodeId>; 2],
}

/// The other store that a folder shows after the run, although its name or path is the same.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Substitute {
    /// The local folder that Setup makes on each node, in which no packages are known.
    SetupFolder,
    MsdbOfOtherReplica,
    Other,
}

/// Lists the services that have taken over from one on another node.
pub fn taken_over(estate: &Estate, before: &World, after: &World) -> Vec<SsisAfterRun> {
    if !estate.services.ids().any(|service| estate.is_ssis(service)) {
        return Vec::new();
    }
    let mut services = Vec::new();
    for resource in estate.resources.ids().filter(|resource| after.serving(estate, *resource)) {
        let node = after.owner_of(estate, resource);
        if let Some((_, loaded)) = running_service_and_config(estate, after, resource)
            && node != before.owner_of(estate, resource)
        {
            let config = effective_config(estate, after, resource);
            services.push(SsisAfterRun { node, loaded, config, requests: Vec::new() });
        }
    }
    for request in package_requests(estate, before, after) {
        let [earlier, later] = request.nodes;
        let Some(node) = later.filter(|_| later != earlier) else { continue };
        if let Some(service) = services.iter_mut().find(|service| service.node == node) {
            service.requests.push(request);
        } else if let Some((_, running)) = ssis_service_on_node(estate, after, node)
            && let (None, Some(loaded)) = (running.by, running.loaded)
        {
            services.push(SsisAfterRun { node, loaded, config: None, requests: vec![request] });
        }
    }
    services
}

/// Tries every folder for each client. One on a node goes down with that node, so only its permissions count.
fn package_requests(estate: &Estate, before: &World, after: &World) -> Vec<PackageRequest> {
    let mut requests = Vec::new();
    for client in estate.clients.ids() {
        let kinds = [StoreName::Msdb, StoreName::FileSystem].into_iter();
        let listings = Vec::from_iter(
            kinds.flat_map(|kind| list_each_folder((estate, before), (estate, after), client, kind)),
        );
        let first_node = listings.iter().find_map(|listing| listing.before.as_ref()?.node);

        for FolderListing { before: earlier, after: later } in listings {
            if estate.clients[client].node.is_some() && later.verdict != RequestVerdict::DeniedPermission {
                continue;
            }
            let stores = earlier.as_ref().and_then(|answer| answer.store).zip(later.store);
            let substitute =
                stores.and_then(|(old, new)| find_substitute(estate, old, new, later.request.store));
            let is_unverified = later.store.is_some_and(|store| estate.stores[store].is_unverified);
            let shows_other_packages = substitute.is_some() && later.verdict == RequestVerdict::Allowed;
            requests.push(PackageRequest {
                client,
                store: later.request.store,
                action: later.request.action,
                before: earlier.map(|answer| answer.verdict),
                after: if shows_other_packages { RequestVerdict::WrongStore } else { later.verdict },
                assumes_dcom_access: later.dcom_not_stated,
                location: later.location.filter(|_| later.is_one_of_several || is_unverified),
                substitute,
                is_unverified,
                nodes: [first_node, later.node],
            });
        }
    }
    requests
}

fn find_substitute(estate: &Estate, old: StoreId, new: StoreId, kind: StoreName) -> Option<Substitute> {
    Some(match kind {
        _ if old == new => return None,
        StoreName::Msdb if are_of_partner_replicas(estate, old, new) => Substitute::MsdbOfOtherReplica,
        StoreName::FileSystem if estate.stores[old].is_unused_default => Substitute::SetupFolder,
        StoreName::Msdb | StoreName::FileSystem => Substitute::Other,
    })
}

/// Returns each clustered SSIS service that is online after a run, with the instance that has its msdb and is no longer.
pub fn services_without_msdb(
    estate: &Estate,
    before: &World,
    after: &World,
) -> BTreeSet<(ResourceId, ResourceId)> {
    let mut pairs = BTreeSet::new();
    for ssis in estate.intended.iter().map(|one| one.resource).filter(|one| after.serving(estate, *one)) {
        let Some((_, loaded)) = running_service_and_config(estate, after, ssis) else { continue };
        for store in listed_stores(estate, loaded.content, Some(ssis), after.owner_of(estate, ssis)).flatten()
        {
            if let StoreKind::ClusteredMsdb(instance) = estate.stores[store].kind
                && before.serving(estate, instance)
                && !after.serving(estate, instance)
            {
                pairs.insert((ssis, instance));
            }
        }
    }
    pairs
}

/// Returns the msdb databases that SSIS lists and whose replica has stopped being the primary.
pub fn msdbs_left_behind(estate: &Estate, before: &World, after: &World) -> BTreeSet<StoreId> {
    let former_primaries = Vec::from_iter(
        AvailabilityGroupView::all(estate, before)
            .zip(AvailabilityGroupView::all(estate, after))
            .filter(|(old, new)| old.primary() != new.primary())
            .map(|(old, _)| estate.replicas[old.primary()].instance),
    );
    if former_primaries.is_empty() {
        return BTreeSet::new();
    }

    let listed = listed_folders(estate).into_iter().filter_map(|folder| folder.store);
    listed
        .filter(|store| estate.stores[*store].instance().is_some_and(|one| former_primaries.contains(&one)))
        .collect()
}
