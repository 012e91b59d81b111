//! Splits broken authentication paths into the calls that must be repaired. Several paths can share one.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::call_chain::{CallRoute, MAX_SIMULATIONS_PER_QUERY, all_routes, simulate_chain};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeId;
use callboard_sim::second_hop::placement::RolePlacement;

#[derive(Clone, Copy)]
pub struct FailingCall<'a> {
    pub caller: &'a str,
    pub service: &'a str,
    /// The target of the failover after which it fails; `None` if it fails now.
    pub node: Option<NodeId>,
}

#[derive(Default)]
pub struct FailingCalls<'a> {
    pub all: BTreeMap<CauseId, FailingCall<'a>>,
    /// Every call of a path that is not known to work, because one that fails leaves the others untried.
    pub masked: BTreeSet<CauseId>,
}

impl<'a> FailingCalls<'a> {
    pub fn find(estate: &'a Estate) -> FailingCalls<'a> {
        let mut found = FailingCalls::default();
        let routes = all_routes(estate);
        for route in &routes {
            let stated = RolePlacement::from_stated_owners(estate, &route.roles());
            let works = found.try_route(estate, route, &stated, None);
            let failovers = single_failovers(estate, &stated).into_iter();
            for (node, placement) in failovers.take(MAX_SIMULATIONS_PER_QUERY / routes.len()) {
                if !works {
                    found.mask(estate, route, Some(node));
                } else if !found.try_route(estate, route, &placement, Some(node)) {
                    // A failback ends the failure, and repairs nothing.
                    found.mask(estate, route, None);
                }
            }
        }
        found
    }

    /// Returns whether the path works.
    fn try_route(
        &mut self,
        estate: &'a Estate,
        route: &CallRoute,
        placement: &RolePlacement,
        node: Option<NodeId>,
    ) -> bool {
        let outcome = simulate_chain(route, placement, KdcMode::Windows);
        if outcome.verdict.is_success() {
            return true;
        }
        self.mask(estate, route, node);
        if let Some(first) = outcome.first_hop_to_repair().or(outcome.failing_hop()) {
            let hops = outcome.faults().map(|cause| cause.hop_index).chain([first]);
            self.all.extend(hops.map(|hop| identify(estate, route, hop, node)));
        }
        false
    }

    fn mask(&mut self, estate: &Estate, route: &CallRoute, node: Option<NodeId>) {
        self.masked.extend((0..route.legs.len()).map(|hop| identify(estate, route, hop, node).0));
    }
}

fn single_failovers(estate: &Estate, stated: &RolePlacement) -> Vec<(NodeId, RolePlacement)> {
    let mut all = Vec::new();
    for (at, &(role, owner)) in stated.0.iter().enumerate() {
        let targets = RolePlacement::all_for_roles(estate, &[role], usize::MAX).unwrap_or_default();
        for node in targets.iter().filter_map(|one| one.owner(role)).filter(|node| *node != owner) {
            let mut moved = stated.clone();
            moved.0[at] = (role, node);
            all.push((node, moved));
        }
    }
    all
}

fn identify<'a>(
    estate: &'a Estate,
    route: &CallRoute,
    hop: usize,
    node: Option<NodeId>,
) -> (CauseId, FailingCall<'a>) {
    let graph = &estate.call_graph;
    let called = |hop: usize| graph.services[route.legs[hop].call.target_service_index].name.as_str();
    let client = || graph.clients.iter().map(|one| one.name.as_str()).find(|name| *name == route.client.name);
    let caller = hop.checked_sub(1).map(called).or_else(client).unwrap_or_default();
    let service = called(hop);
    let server = node.map_or("", |node| estate.cluster.nodes[node].name.as_str());
    let id = CauseId::new(CauseKind::Authentication).of(service).on(server).about(caller);
    (id, FailingCall { caller, service, node })
}
