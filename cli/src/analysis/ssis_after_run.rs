//! Finds what has become of SSIS in a run: where it runs, what it has loaded, and who reaches its packages.

use callboard_sim::clients::{RequestVerdict, ssis_service_on_node};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{ClientId, NodeId};
use callboard_sim::model::verb::{Request, RequestAction, StoreName};
use callboard_sim::second_hop::follow::decide_request;
use callboard_sim::ssis::{EffectiveConfig, effective_config, running_service_and_config};
use callboard_sim::world::{LoadedSsisConfig, World};

pub(crate) struct SsisAfterRun {
    pub(crate) node: NodeId,
    pub(crate) loaded: LoadedSsisConfig,
    /// `None` outside the cluster, where no configuration is the intended one.
    pub(crate) config: Option<EffectiveConfig>,
    pub(crate) requests: Vec<PackageRequest>,
}

pub(crate) struct PackageRequest {
    pub(crate) client: ClientId,
    pub(crate) store: StoreName,
    pub(crate) before: RequestVerdict,
    pub(crate) after: RequestVerdict,
    pub(crate) assumes_dcom_access: bool,
    /// Whether the store was Setup's own local folder, and no packages are known in it.
    pub(crate) is_unused_default: bool,
    /// The nodes that answer before and after the run.
    nodes: [Option<NodeId>; 2],
}

/// Lists the services that have taken over from one on another node.
pub(crate) fn taken_over(estate: &Estate, before: &World, after: &World) -> Vec<SsisAfterRun> {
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

/// Tries both stores for each client outside the cluster.
fn package_requests(estate: &Estate, before: &World, after: &World) -> Vec<PackageRequest> {
    let mut requests = Vec::new();
    for client in estate.clients.ids().filter(|client| estate.clients[*client].node.is_none()) {
        for store in [StoreName::Msdb, StoreName::FileSystem] {
            let request = Request { store, action: RequestAction::List, package: None };
            let [earlier, later] =
                [before, after].map(|world| decide_request(estate, world, client, request).answer);
            // The default folder has the same path on each node, but other packages.
            let is_other_store = later.verdict == RequestVerdict::Allowed
                && earlier.verdict == RequestVerdict::Allowed
                && earlier.store != later.store;
            requests.push(PackageRequest {
                client,
                store,
                before: earlier.verdict,
                after: if is_other_store { RequestVerdict::WrongStore } else { later.verdict },
                assumes_dcom_access: later.dcom_not_stated,
                is_unused_default: earlier.store.is_some_and(|store| estate.stores[store].is_unused_default),
                nodes: [earlier.node, later.node],
            });
        }
    }
    requests
}
