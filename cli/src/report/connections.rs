//! The report section that answers "Who can connect from where?".

use std::collections::BTreeSet;

use callboard_diagnosis::store_access;
use callboard_sim::call_chain::{self, ChainQuery};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::seats::with_client_on_each_node;
use callboard_sim::second_hop::table::Selection;
use schemars::JsonSchema;
use serde::Serialize;

use super::paths::ConnectionPathV1;
use crate::answer::chains;
use crate::answer::chains::described::DescribedChain;
use crate::answer::hop::package_stores::package_store_access_answer;
use crate::answer::hop::store_request::StoreRequest;
use crate::answer::phrases::packages::describe_assumed_users;
use crate::json::answer::TableV1;
use crate::json::hops::HopsV1;

const MAX_LISTED_CONNECTION_PATHS: usize = 12;
const MAX_LISTED_ASSUMPTIONS: usize = 40;
/// Maximum number of nodes up to which the report also checks connections that start on each cluster node.
const MAX_NODES_AS_CLIENTS: usize = 8;

const TOO_MANY_COMBINATIONS_HINT: &str =
    "there are too many combinations, so ask `callboard hop --client NAME`";

/// The clients' connections to servers and package stores, as `callboard hop` finds them.
#[derive(Default, Serialize, JsonSchema)]
pub(super) struct ConnectionsV1 {
    /// The connection paths from clients to servers. Paths that fail come first.
    pub(super) paths: Vec<ConnectionPathV1>,
    /// The number of connection paths that are not listed.
    more_paths: usize,
    /// The table of who can manage each SSIS package store, with one row for each client and node.
    stores: TableV1,
    /// The reasons why some connections have no verdict: the estate lacks facts, or there are too many
    /// combinations to simulate.
    pub(super) unknown: Vec<String>,
    /// The assumed default values that decide whether a connection works.
    assumed: Vec<String>,
    #[serde(skip)]
    pub(super) worst_chain: Option<DescribedChain>,
}

impl ConnectionsV1 {
    pub(super) fn from_estate(path: &str, estate: &Estate) -> ConnectionsV1 {
        let mut connections = ConnectionsV1::default();
        connections.add_call_chains(estate);
        connections.add_package_stores(path, estate);
        connections.paths.sort_by_key(ConnectionPathV1::sort_key);
        connections.more_paths =
            connections.paths.split_off(connections.paths.len().min(MAX_LISTED_CONNECTION_PATHS)).len();
        if connections.assumed.len() > MAX_LISTED_ASSUMPTIONS {
            let more = connections.assumed.split_off(MAX_LISTED_ASSUMPTIONS - 1).len();
            connections.assumed.push(format!("{more} more"));
        }
        connections
    }

    fn add_call_chains(&mut self, estate: &Estate) {
        let ask = |as_stated| {
            call_chain::evaluate_chains(
                estate,
                ChainQuery {
                    kdc_mode: KdcMode::Windows,
                    stated_owners_only: as_stated,
                    route_filter: None,
                    baseline_policy: None,
                    skips_defaults: true,
                    error: None,
                },
            )
        };
        let answers = ask(false).or_else(|| {
            self.unknown.push(format!("whether every chain of calls works; {TOO_MANY_COMBINATIONS_HINT}"));
            ask(true)
        });
        let all: Vec<DescribedChain> =
            answers.iter().flatten().map(|answer| chains::result::from_answer(estate, answer)).collect();
        let ranked = chains::rank_worst_first(&all);
        self.worst_chain = ranked.first().copied().cloned();
        self.paths.extend(ranked.into_iter().map(ConnectionPathV1::from_call_chain));
        let assumed: BTreeSet<&String> = all.iter().flat_map(|chain| &chain.json.assumed).collect();
        self.assumed.extend(assumed.into_iter().cloned());
    }

    fn add_package_stores(&mut self, path: &str, original: &Estate) {
        if !original.services.ids().any(|service| original.is_ssis(service)) {
            return;
        }
        let is_small = original.cluster.nodes.len() <= MAX_NODES_AS_CLIENTS;
        let estate = if is_small { with_client_on_each_node(original.clone()) } else { original.clone() };
        let rows = |as_stated| {
            store_access::simulate(
                &estate,
                KdcMode::Windows,
                &Selection { as_stated, ..Selection::default() },
            )
        };
        let rows = rows(false).or_else(|| {
            self.unknown.push(format!(
                "who can manage packages after a failover, and from a node; {TOO_MANY_COMBINATIONS_HINT}"
            ));
            rows(true)
        });
        let Some(rows) = rows.filter(|rows| !rows.is_empty()) else { return };
        let result = HopsV1::of(&estate, KdcMode::Windows, &rows);
        let answer = package_store_access_answer(path, &estate, (&rows, &result), None).finish().json;
        self.stores = answer.table;
        self.unknown.extend(answer.unknown);
        self.assumed.extend(answer.assumed);
        self.assumed.extend(describe_assumed_users(&estate));
        let requests = StoreRequest::list(&rows, &result);
        let pairs = requests.chunk_by(StoreRequest::has_same_ends);
        let is_stated = |pair: &&[StoreRequest<'_>]| {
            original.clients.iter().any(|client| client.name == pair[0].json.client)
        };
        self.paths.extend(pairs.filter(is_stated).map(ConnectionPathV1::from_package_store_access));
    }
}
