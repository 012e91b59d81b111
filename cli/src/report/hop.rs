//! The page of `hop`: its answer, and each chain and SSIS request in the drawing of the lab.

use callboard_sim::call_chain::ChainAnswer;
use callboard_sim::clients::{ConnectOutcome, RequestVerdict};
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::table::Row;
use serde::Serialize;

use super::html::PageTemplate;
use super::paths::ConnectionPathV1;
use crate::analysis::lessons::narration::{AuthExchange, SSIS_SERVICE_LABEL, narrate_chain, narrate_ssis};
use crate::answer::chains::error::rank_by_error;
use crate::answer::chains::rank_worst_first;
use crate::answer::chains::wording::format_chain_path;
use crate::answer::hop::package_stores::is_access_allowed;
use crate::json::chains::{ChainV1, ErrorCauseV1};
use crate::json::hops::HopsV1;
use crate::json::parts::PartsV1;
use crate::text::phrases::to_sentence;

const MAX_CHAINS: usize = 20;
/// The most calls that `hop.css` has lanes for. A longer chain is drawn without its tickets.
const MAX_CALLS: usize = 5;

const PAGE: PageTemplate = PageTemplate {
    template: include_str!("templates/hop.html"),
    styles: &[include_str!("assets/exchanges.css"), include_str!("assets/hop.css")],
    scripts: &[],
};

#[derive(Serialize)]
struct Page<'a> {
    parts: &'a PartsV1,
    chains: Vec<Drawing<'a>>,
    /// The number of chains that are not drawn.
    more: usize,
}

#[derive(Serialize)]
struct Drawing<'a> {
    name: String,
    path: ConnectionPathV1,
    exchanges: Vec<AuthExchange>,
    causes: &'a [ErrorCauseV1],
}

/// The results behind the chains and the requests of a [`HopsV1`], in their order.
#[derive(Clone, Copy)]
pub(crate) struct Simulated<'a> {
    pub(crate) estate: &'a Estate,
    pub(crate) chains: &'a [ChainAnswer],
    pub(crate) requests: &'a [Row],
}

pub(crate) fn render_page(parts: &PartsV1, hops: &HopsV1, simulated: Simulated<'_>) -> String {
    let mut ranked: Vec<&ChainV1> = rank_by_error(&hops.chains).into_iter().map(|(chain, _)| chain).collect();
    ranked.extend(rank_worst_first(&hops.chains).into_iter().filter(|chain| chain.error.is_none()));
    let drawings = ranked.iter().take(MAX_CHAINS).filter_map(|chain| {
        let (_, answer) =
            hops.chains.iter().zip(simulated.chains).find(|(one, _)| std::ptr::eq(*one, *chain))?;
        Some(Drawing {
            name: format_chain_path(&chain.path),
            path: ConnectionPathV1::from_call_chain(chain),
            exchanges: if chain.hops.len() <= MAX_CALLS { list_exchanges(answer, chain) } else { Vec::new() },
            causes: chain.error.as_ref().map_or(&[], |error| &error.causes),
        })
    });
    let requests = draw_requests(hops, simulated);
    let more = (ranked.len() + requests.len()).saturating_sub(MAX_CHAINS);
    let mut chains = Vec::from_iter(drawings.chain(requests));
    chains.sort_by_key(|drawing| (drawing.causes.is_empty(), drawing.path.sort_key()));
    chains.truncate(MAX_CHAINS);
    PAGE.render(&Page { parts, chains, more })
}

/// Draws each client's way to each store, with the first owners under which it fails. The users on the nodes are
/// drawn only if there are no others.
fn draw_requests(hops: &HopsV1, Simulated { estate, requests, .. }: Simulated<'_>) -> Vec<Drawing<'static>> {
    if !estate.services.ids().any(|service| estate.is_ssis(service)) {
        return Vec::new();
    }
    let is_node = |client: &str| estate.cluster.nodes.iter().any(|node| node.name == client);
    let has_only_nodes = hops.hops.iter().all(|hop| is_node(&hop.client));
    let mut drawings = Vec::new();
    let mut start = 0;
    for placements in hops.hops.chunk_by(|a, b| (&a.client, &a.target) == (&b.client, &b.target)) {
        let shown = placements.iter().position(|hop| !is_access_allowed(hop)).unwrap_or(0);
        let hop = &placements[shown];
        if has_only_nodes || !is_node(&hop.client) {
            drawings.push(Drawing {
                name: format!(
                    "{} > {}",
                    format_chain_path([hop.client.as_str(), SSIS_SERVICE_LABEL]),
                    hop.target
                ),
                path: ConnectionPathV1::from_package_store_access(placements)
                    .with_short_names(estate, &requests[start + shown]),
                exchanges: list_ssis_exchanges(estate, &requests[start + shown]),
                causes: &[],
            });
        }
        start += placements.len();
    }
    drawings
}

fn list_ssis_exchanges(estate: &Estate, row: &Row) -> Vec<AuthExchange> {
    let answer = &row.followed.answer;
    let is_connected = answer.connect == ConnectOutcome::Ok;
    let way = row.followed.way.as_ref().filter(|_| is_connected);
    let mut exchanges = way.map_or_else(Vec::new, |way| narrate_ssis(estate, row, way));
    let is_denied = !matches!(answer.verdict, RequestVerdict::Allowed | RequestVerdict::Unknown);
    if is_denied && exchanges.last().is_none_or(|last| !last.is_refused) {
        exchanges.push(if answer.verdict == RequestVerdict::DeniedDoubleHop {
            AuthExchange::refusal(
                2,
                "not supported",
                format!("The logon arrives in the simulation. But by Microsoft's rule, {}.", answer.detail),
            )
        } else {
            let label = if is_connected && way.is_none() { "not tried" } else { "no access" };
            AuthExchange::refusal(if is_connected { 2 } else { 1 }, label, to_sentence(answer.detail))
        });
    }
    exchanges
}

fn list_exchanges(answer: &ChainAnswer, chain: &ChainV1) -> Vec<AuthExchange> {
    let Some(trace) = answer.error_trace.as_ref().filter(|trace| trace.simulated_at.is_none()) else {
        let mut exchanges = narrate_chain(&answer.route, &answer.outcome);
        let silent = chain.failing_hop.filter(|hop| exchanges.iter().all(|exchange| exchange.hop < *hop));
        exchanges.extend(
            silent
                .zip(chain.causes.first())
                .map(|(hop, cause)| AuthExchange::refusal(hop, "refused", cause.clone())),
        );
        return exchanges;
    };
    // From the call with the message on, the exchanges depend on the cause.
    let hop = trace.hops[0] + 1;
    let mut exchanges = narrate_chain(&answer.route, &trace.outcome);
    exchanges.retain(|exchange| exchange.hop < hop);
    if trace.outcome.verdict.is_broken() {
        exchanges.push(AuthExchange::reported_refusal(hop));
    }
    exchanges
}
