//! The page of `hop`: its answer, and each chain in the drawing of the lab.

use callboard_sim::call_chain::ChainAnswer;
use serde::Serialize;

use super::html::PageTemplate;
use super::paths::ConnectionPathV1;
use crate::analysis::lessons::narration::{AuthExchange, narrate_chain};
use crate::answer::chains::rank_worst_first;
use crate::answer::chains::wording::format_chain_path;
use crate::answer::hop::error::rank_by_error;
use crate::json::chains::{ChainV1, ErrorCauseV1};
use crate::json::hops::HopsV1;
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

/// Renders the page. `simulated` has the results behind the chains of `hops`, in their order.
pub(crate) fn render_page(parts: &PartsV1, hops: &HopsV1, simulated: &[ChainAnswer]) -> String {
    let mut ranked: Vec<&ChainV1> = rank_by_error(&hops.chains).into_iter().map(|(chain, _)| chain).collect();
    ranked.extend(rank_worst_first(&hops.chains).into_iter().filter(|chain| chain.error.is_none()));
    let drawings = ranked.iter().take(MAX_CHAINS).filter_map(|chain| {
        let (_, answer) = hops.chains.iter().zip(simulated).find(|(one, _)| std::ptr::eq(*one, *chain))?;
        Some(Drawing {
            name: format_chain_path(&chain.path),
            path: ConnectionPathV1::from_call_chain(chain),
            exchanges: if chain.hops.len() <= MAX_CALLS { list_exchanges(answer) } else { Vec::new() },
            causes: chain.error.as_ref().map_or(&[], |error| &error.causes),
        })
    });
    PAGE.render(&Page { parts, chains: drawings.collect(), more: ranked.len().saturating_sub(MAX_CHAINS) })
}

fn list_exchanges(answer: &ChainAnswer) -> Vec<AuthExchange> {
    let Some(trace) = answer.error_trace.as_ref().filter(|trace| trace.simulated_at.is_none()) else {
        return narrate_chain(&answer.route, &answer.outcome);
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
