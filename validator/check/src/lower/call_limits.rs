//! Rejects calls between services that form a cycle, or too many or too long chains. The chains are counted,
//! not listed.

use callboard_sim::model::call::{CallGraph, CallOrigin, MAX_CHAIN_LENGTH, MAX_CHAINS};

use crate::document::call::CallDocument;
use crate::reader::Reader;
use crate::source::Located;

/// How many chains of service-to-service calls begin at one service, and the length of the longest.
#[derive(Clone, Copy)]
struct CallChainStats {
    chain_count: usize,
    max_chain_length: usize,
}

pub(super) fn check_call_limits(
    graph: &CallGraph,
    documents: &[Located<CallDocument>],
    reader: &mut Reader<'_>,
) {
    let paths = chain_stats_by_service(graph);
    if let Some(start) = paths.iter().position(Option::is_none) {
        let (names, position) = find_call_cycle(graph, &paths, start);
        let message = format!("the calls form a circle: {}", names.join(" > "));
        let help = "remove one of these calls; for a call back, add the service again under another name";
        reader.report("SYN003", "call", documents[position].place, message).help(help);
        return;
    }
    let mut total: usize = 0;
    for call in graph.calls.iter().filter(|call| matches!(call.origin, CallOrigin::Client(_))) {
        let Some(onward) = paths[call.target_service_index] else { continue };
        total = total.saturating_add(onward.chain_count);
        let message = if onward.max_chain_length >= MAX_CHAIN_LENGTH {
            format!("a chain has {} calls; the limit is {MAX_CHAIN_LENGTH}", onward.max_chain_length + 1)
        } else if total > MAX_CHAINS {
            format!("the calls form more than {MAX_CHAINS} chains")
        } else {
            continue;
        };
        let help = "describe each application in an estate of its own";
        reader.report("SYN008", "call", documents[call.index_in_file].place, message).help(help);
        return;
    }
}

/// Counts the call chains that begin at each service, with Kahn's algorithm from the ends of the chains. A
/// service that leads into a cycle gets `None`.
fn chain_stats_by_service(graph: &CallGraph) -> Vec<Option<CallChainStats>> {
    let services = 0..graph.services.len();
    let mut callers = vec![Vec::new(); services.len()];
    for call in &graph.calls {
        if let CallOrigin::Service(from) = call.origin {
            callers[call.target_service_index].push(from);
        }
    }
    let mut pending_calls: Vec<usize> =
        services.clone().map(|service| graph.calls_from(CallOrigin::Service(service)).len()).collect();
    let mut ready: Vec<usize> = services.filter(|service| pending_calls[*service] == 0).collect();
    let mut paths: Vec<Option<CallChainStats>> = vec![None; pending_calls.len()];
    while let Some(service) = ready.pop() {
        let onward = graph
            .calls_from(CallOrigin::Service(service))
            .iter()
            .filter_map(|call| paths[call.target_service_index]);
        let sum =
            onward.fold(CallChainStats { chain_count: 0, max_chain_length: 0 }, |sum, next| CallChainStats {
                chain_count: sum.chain_count.saturating_add(next.chain_count),
                max_chain_length: sum.max_chain_length.max(next.max_chain_length + 1),
            });
        paths[service] = Some(CallChainStats { chain_count: sum.chain_count.max(1), ..sum });
        for &caller in &callers[service] {
            pending_calls[caller] -= 1;
            ready.extend((pending_calls[caller] == 0).then_some(caller));
        }
    }
    paths
}

/// Follows the calls from the service `start` into a cycle. Returns the names of the first few services in
/// the cycle, and the index of the call that closes it.
fn find_call_cycle<'g>(
    graph: &'g CallGraph,
    paths: &[Option<CallChainStats>],
    start: usize,
) -> (Vec<&'g str>, usize) {
    const MAX_CYCLE_NAMES_SHOWN: usize = 8;
    let mut visited_at = vec![None; paths.len()];
    let (mut walk, mut service) = (Vec::new(), start);
    loop {
        visited_at[service] = Some(walk.len());
        walk.push(graph.services[service].name.as_str());
        let mut onward = graph.calls_from(CallOrigin::Service(service)).iter();
        let call =
            onward.find(|call| paths[call.target_service_index].is_none()).expect("it leads into a circle");
        service = call.target_service_index;
        if let Some(first) = visited_at[service] {
            let mut names = walk.split_off(first);
            if names.len() > MAX_CYCLE_NAMES_SHOWN {
                names.truncate(MAX_CYCLE_NAMES_SHOWN);
                names.push("...");
            }
            names.push(names[0]);
            return (names, call.index_in_file);
        }
    }
}
