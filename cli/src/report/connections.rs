//! The answer to "Who can connect from where?": each path from a client to a server, as boxes and arrows.

use callboard_sim::delegation::mode::Mode;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::seats::with_client_on_each_node;
use callboard_sim::second_hop::table::{Selection, table};
use schemars::JsonSchema;
use serde::Serialize;

use crate::answer::hops;
use crate::json::answer::TableV1;
use crate::json::hops::{HopV1, HopsV1};
use crate::text::phrases::{host, sentence};

const MAX_PATHS: usize = 12;
/// In a larger cluster, users who log on to a node are left out.
const MAX_NODES_AS_CLIENTS: usize = 8;

/// The result of `hop`.
#[derive(Default, Serialize, JsonSchema)]
pub(super) struct ConnectionsV1 {
    /// The paths that fail come first.
    paths: Vec<PathV1>,
    /// The number of paths that are not listed.
    more_paths: usize,
    /// The table of `hop` for package stores: one row for each client and node.
    stores: TableV1,
    /// Missing facts, and parts of the question that were too large to try.
    unknown: Vec<String>,
}

/// Whether credentials get through, from the worst to the best.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Passage {
    Refused,
    Unknown,
    /// An earlier hop has failed.
    NotReached,
    Works,
}

/// One path, as the macro `path` of `parts.html` draws it.
#[derive(Serialize, JsonSchema)]
pub(crate) struct PathV1 {
    outcome: Passage,
    /// The result as a sentence.
    title: String,
    start: EndpointV1,
    hops: Vec<ArrowV1>,
    /// The reason for a refusal.
    reason: Option<String>,
    /// The message that the user sees.
    message: Option<String>,
    /// Changes that make it work, each simulated.
    fixes: Vec<PathFixV1>,
}

#[derive(Serialize, JsonSchema)]
struct EndpointV1 {
    name: String,
    note: String,
}

#[derive(Serialize, JsonSchema)]
struct ArrowV1 {
    outcome: Passage,
    /// The identity that arrives, such as `as CONTOSO\dba`.
    label: String,
    to: EndpointV1,
}

#[derive(Serialize, JsonSchema)]
struct PathFixV1 {
    change: String,
    /// The result of the change.
    effect: String,
    powershell: Option<String>,
}

impl ConnectionsV1 {
    pub(super) fn of(path: &str, estate: &Estate) -> ConnectionsV1 {
        let mut connections = ConnectionsV1::default();
        connections.add_package_stores(path, estate);
        connections.paths.sort_by_key(|one| one.outcome);
        connections.more_paths = connections.paths.split_off(connections.paths.len().min(MAX_PATHS)).len();
        connections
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
            self.unknown.push(
                "who can manage packages after a failover, and from a node; there are too many combinations, so ask `callboard hop --client NAME`"
                    .to_owned(),
            );
            rows(true)
        });
        let Some(rows) = rows.filter(|rows| !rows.is_empty()) else { return };
        let result = HopsV1::of(&estate, Mode::Windows, &rows);
        let answer = hops::of(path, &estate, &result);
        self.stores = answer.table;
        self.unknown.extend(answer.unknown);
        let pairs = result.hops.chunk_by(|a, b| (&a.client, &a.target) == (&b.client, &b.target));
        let is_stated = |pair: &&[HopV1]| stated.clients.iter().any(|client| client.name == pair[0].client);
        self.paths.extend(pairs.filter(is_stated).map(PathV1::to_store));
    }
}

impl PathV1 {
    /// Draws the first placement of the roles in which a client can't use a store, or else the stated one.
    fn to_store(placements: &[HopV1]) -> PathV1 {
        let hop = placements.iter().find(|hop| !hops::works(hop)).unwrap_or(&placements[0]);
        let (client, store) = (host(&hop.client), &hop.target);
        let (outcome, title) = match (hops::works(hop), hops::works(&placements[0])) {
            (true, _) => (Passage::Works, format!("{client} can manage packages in {store}")),
            _ if hop.verdict == "unknown" => {
                (Passage::Unknown, format!("It is unknown whether {client} can manage packages in {store}"))
            }
            (_, true) => (
                Passage::Refused,
                format!(
                    "{client} can manage packages in {store} today, but not with {} ({})",
                    hop.placement,
                    hops::reason(hop)
                ),
            ),
            _ => (
                Passage::Refused,
                format!("{client} can't manage packages in {store} ({})", hops::reason(hop)),
            ),
        };
        let service = hop.steps.first().filter(|step| step.step == "dcom-permission");
        let reaches_service = service.is_some_and(|step| step.allowed);
        let identity = hop.steps.last().map_or(&hop.user, |step| &step.acting_as);
        let first = ArrowV1 {
            outcome: if reaches_service { Passage::Works } else { outcome },
            label: format!("as {}", hop.user),
            to: EndpointV1 {
                name: service.map_or("SSIS service", |step| &step.to).to_owned(),
                note: String::new(),
            },
        };
        let second = ArrowV1 {
            outcome: if reaches_service { outcome } else { Passage::NotReached },
            label: if reaches_service { format!("as {identity}") } else { String::new() },
            to: EndpointV1 { name: store.clone(), note: String::new() },
        };
        let fixes = hop.remedies.iter().map(|one| PathFixV1 {
            change: sentence(&one.change),
            effect: sentence(&one.effect),
            powershell: None,
        });
        let fails = outcome != Passage::Works;
        PathV1 {
            outcome,
            title,
            start: EndpointV1 { name: hop.client.clone(), note: format!("on {}", hop.computer) },
            hops: vec![first, second],
            reason: (fails && hop.verdict != "allowed").then(|| sentence(hop.detail)),
            message: hop.seen.first().filter(|_| fails).map(|seen| seen.text.clone()),
            fixes: fixes.collect(),
        }
    }
}
