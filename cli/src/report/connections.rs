//! The answer to "Who can connect from where?".

use std::collections::BTreeSet;

use callboard_sim::call_chain::{self, Query};
use callboard_sim::delegation::mode::Mode;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::seats::with_client_on_each_node;
use callboard_sim::second_hop::table::{Selection, table};
use schemars::JsonSchema;
use serde::Serialize;

use super::paths::PathV1;
use crate::answer::{chains, hops};
use crate::json::answer::TableV1;
use crate::json::chains::ChainV1;
use crate::json::hops::{HopV1, HopsV1};

const MAX_PATHS: usize = 12;
const MAX_ASSUMED: usize = 40;
/// In a larger cluster, users who log on to a node are left out.
const MAX_NODES_AS_CLIENTS: usize = 8;

const TOO_MANY: &str = "there are too many combinations, so ask `callboard hop --client NAME`";

/// The result of `hop`.
#[derive(Default, Serialize, JsonSchema)]
pub(super) struct ConnectionsV1 {
    /// The paths that fail come first.
    pub(super) paths: Vec<PathV1>,
    /// The number of paths that are not listed.
    more_paths: usize,
    /// The table of `hop` for package stores: one row for each client and node.
    stores: TableV1,
    /// Missing facts, and parts of the question that were too large to try.
    pub(super) unknown: Vec<String>,
    /// The defaults that decide a result.
    assumed: Vec<String>,
}

impl ConnectionsV1 {
    pub(super) fn of(path: &str, estate: &Estate) -> ConnectionsV1 {
        let mut connections = ConnectionsV1::default();
        connections.add_chains(estate);
        connections.add_package_stores(path, estate);
        connections.paths.sort_by_key(PathV1::rank);
        connections.more_paths = connections.paths.split_off(connections.paths.len().min(MAX_PATHS)).len();
        connections.assumed.truncate(MAX_ASSUMED);
        connections
    }

    fn add_chains(&mut self, estate: &Estate) {
        let ask = |as_stated| {
            call_chain::answers(
                estate,
                Query { mode: Mode::Windows, as_stated, filter: None, baseline: None },
            )
        };
        let answers = ask(false).or_else(|| {
            self.unknown.push(format!("whether every chain of calls works; {TOO_MANY}"));
            ask(true)
        });
        let all: Vec<ChainV1> = answers.iter().flatten().map(|answer| ChainV1::of(estate, answer)).collect();
        self.paths.extend(chains::worst_first(&all).into_iter().map(PathV1::of_chain));
        let assumed: BTreeSet<&String> = all.iter().flat_map(|chain| &chain.assumed).collect();
        self.assumed.extend(assumed.into_iter().cloned());
    }

    fn add_package_stores(&mut self, path: &str, stated: &Estate) {
        if !stated.services.ids().any(|service| stated.is_ssis(service)) {
            return;
        }
        let is_small = stated.cluster.nodes.len() <= MAX_NODES_AS_CLIENTS;
        let estate = if is_small { with_client_on_each_node(stated.clone()) } else { stated.clone() };
        let rows =
            |as_stated| table(&estate, Mode::Windows, &Selection { as_stated, ..Selection::default() });
        let rows = rows(false).filter(|_| is_small || !estate.clients.is_empty()).or_else(|| {
            self.unknown
                .push(format!("who can manage packages after a failover, and from a node; {TOO_MANY}"));
            rows(true)
        });
        let Some(rows) = rows.filter(|rows| !rows.is_empty()) else { return };
        let result = HopsV1::of(&estate, Mode::Windows, &rows);
        let answer = hops::of(path, &estate, &result);
        self.stores = answer.table;
        self.unknown.extend(answer.unknown);
        self.assumed.extend(answer.assumed);
        let pairs = result.hops.chunk_by(|a, b| (&a.client, &a.target) == (&b.client, &b.target));
        let is_stated = |pair: &&[HopV1]| stated.clients.iter().any(|client| client.name == pair[0].client);
        self.paths.extend(pairs.filter(is_stated).map(PathV1::of_store));
    }
}
