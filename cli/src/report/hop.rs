//! The page of `hop`: its answer, and each chain and SSIS request in the drawing of the lab.

use callboard_diagnosis::lessons::narration::{
    AuthExchange, SSIS_SERVICE_LABEL, narrate_chain, narrate_ssis,
};
use callboard_sim::call_chain::ChainAnswer;
use callboard_sim::clients::{ConnectOutcome, RequestVerdict};
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::table::Row;
use callboard_text::phrases::to_sentence;
use serde::Serialize;

use super::html::PageTemplate;
use super::paths::ConnectionPathV1;
use crate::answer::chains::described::DescribedChain;
use crate::answer::chains::error::rank_by_error;
use crate::answer::chains::rank_worst_first;
use crate::answer::chains::wording::format_chain_path;
use crate::answer::hop::store_request::StoreRequest;
use crate::json::chains::ErrorCauseV1;
use crate::json::parts::PartsV1;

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

/// The chains and the requests that `hop` has simulated.
#[derive(Clone, Copy)]
pub(crate) struct Simulated<'a> {
    pub(crate) estate: &'a Estate,
    pub(crate) chains: &'a [ChainAnswer],
    /// The words for each of `chains`.
    pub(crate) described: &'a [DescribedChain],
    pub(crate) requests: &'a [StoreRequest<'a>],
}

pub(crate) fn render_page(parts: &PartsV1, simulated: Simulated<'_>) -> String {
    let mut ranked: Vec<&DescribedChain> =
        rank_by_error(simulated.described).into_iter().map(|(chain, _)| chain).collect();
    ranked
        .extend(rank_worst_first(simulated.described).into_iter().filter(|chain| chain.json.error.is_none()));
    let drawings = ranked.iter().take(MAX_CHAINS).filter_map(|chain| {
        let (_, answer) =
            simulated.described.iter().zip(simulated.chains).find(|(one, _)| std::ptr::eq(*one, *chain))?;
        Some(Drawing {
            name: format_chain_path(&chain.json.path),
            path: ConnectionPathV1::from_call_chain(chain),
            exchanges: if chain.json.hops.len() <= MAX_CALLS {
                list_exchanges(answer, chain)
            } else {
                Vec::new()
            },
            causes: chain.json.error.as_ref().map_or(&[], |error| &error.causes),
        })
    });
    let requests = draw_requests(simulated);
    let more = (ranked.len() + requests.len()).saturating_sub(MAX_CHAINS);
    let mut chains = Vec::from_iter(drawings.chain(requests));
    chains.sort_by_key(|drawing| (drawing.causes.is_empty(), drawing.path.sort_key()));
    chains.truncate(MAX_CHAINS);
    PAGE.render(&Page { parts, chains, more })
}

/// Draws each client's way to each store, with the first owners under which it fails. The users on the nodes are
/// drawn only if there are no others.
fn draw_requests(Simulated { estate, requests, .. }: Simulated<'_>) -> Vec<Drawing<'static>> {
    if !estate.services.ids().any(|service| estate.is_ssis(service)) {
        return Vec::new();
    }
    let is_node = |client: &str| estate.cluster.nodes.iter().any(|node| node.name == client);
    let has_only_nodes = requests.iter().all(|request| is_node(&request.json.client));
    let mut drawings = Vec::new();
    for placements in requests.chunk_by(StoreRequest::has_same_ends) {
        let shown = placements.iter().position(|hop| !hop.is_allowed()).unwrap_or(0);
        let StoreRequest { row, json: hop } = placements[shown];
        if has_only_nodes || !is_node(&hop.client) {
            drawings.push(Drawing {
                name: format!(
                    "{} > {}",
                    format_chain_path([hop.client.as_str(), SSIS_SERVICE_LABEL]),
                    hop.target
                ),
                path: ConnectionPathV1::from_package_store_access(placements).with_short_names(estate, row),
                exchanges: list_ssis_exchanges(estate, row),
                causes: &[],
            });
        }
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

fn list_exchanges(answer: &ChainAnswer, chain: &DescribedChain) -> Vec<AuthExchange> {
    let Some(trace) = answer.error_trace.as_ref().filter(|trace| trace.simulated_at.is_none()) else {
        let mut exchanges = narrate_chain(&answer.route, &answer.outcome);
        let silent =
            chain.json.failing_hop.filter(|hop| exchanges.iter().all(|exchange| exchange.hop < *hop));
        exchanges.extend(
            silent
                .zip(chain.json.causes.first())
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
