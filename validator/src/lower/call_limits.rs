//! Refuses calls that form a circle, or more or longer chains than can be followed. The paths are counted,
//! not listed.

use callboard_sim::model::call::{CallGraph, MAX_CHAIN_LENGTH, MAX_CHAINS, Origin};

use crate::document::call::CallDocument;
use crate::reader::Reader;
use crate::source::Located;

/// The chains that begin at one service or client.
#[derive(Clone, Copy)]
struct Paths {
    count: usize,
    longest: usize,
}

pub(super) fn check(graph: &CallGraph, documents: &[Located<CallDocument>], reader: &mut Reader<'_>) {
    let paths = paths_from_services(graph);
    if let Some(start) = paths.iter().position(Option::is_none) {
        let (names, position) = circle(graph, &paths, start);
        let message = format!("the calls form a circle: {}", names.join(" > "));
        let help = "remove one of these calls; for a call back, add the service again under another name";
        reader.report("SYN003", "call", documents[position].place, message).help(help);
        return;
    }
    let mut total: usize = 0;
    for call in graph.calls.iter().filter(|call| matches!(call.from, Origin::Client(_))) {
        let Some(onward) = paths[call.to] else { continue };
        total = total.saturating_add(onward.count);
        let message = if onward.longest >= MAX_CHAIN_LENGTH {
            format!("a chain has {} calls; the limit is {MAX_CHAIN_LENGTH}", onward.longest + 1)
        } else if total > MAX_CHAINS {
            format!("the calls form more than {MAX_CHAINS} chains")
        } else {
            continue;
        };
        let help = "describe each application in an estate of its own";
        reader.report("SYN008", "call", documents[call.position].place, message).help(help);
        return;
    }
}

/// Kahn's algorithm from the ends of the chains. A service that leads into a circle stays `None`.
fn paths_from_services(graph: &CallGraph) -> Vec<Option<Paths>> {
    let services = 0..graph.services.len();
    let mut callers = vec![Vec::new(); services.len()];
    for call in &graph.calls {
        if let Origin::Service(from) = call.from {
            callers[call.to].push(from);
        }
    }
    let mut open: Vec<usize> =
        services.clone().map(|one| graph.calls_from(Origin::Service(one)).len()).collect();
    let mut ready: Vec<usize> = services.filter(|service| open[*service] == 0).collect();
    let mut paths: Vec<Option<Paths>> = vec![None; open.len()];
    while let Some(service) = ready.pop() {
        let onward = graph.calls_from(Origin::Service(service)).iter().filter_map(|call| paths[call.to]);
        let sum = onward.fold(Paths { count: 0, longest: 0 }, |sum, next| Paths {
            count: sum.count.saturating_add(next.count),
            longest: sum.longest.max(next.longest + 1),
        });
        paths[service] = Some(Paths { count: sum.count.max(1), ..sum });
        for &caller in &callers[service] {
            open[caller] -= 1;
            ready.extend((open[caller] == 0).then_some(caller));
        }
    }
    paths
}

/// The first names on a circle that `start` leads into, and the position of the call that closes it.
fn circle<'g>(graph: &'g CallGraph, paths: &[Option<Paths>], start: usize) -> (Vec<&'g str>, usize) {
    const MAX_NAMES: usize = 8;
    let mut visited_at = vec![None; paths.len()];
    let (mut walk, mut service) = (Vec::new(), start);
    loop {
        visited_at[service] = Some(walk.len());
        walk.push(graph.services[service].name.as_str());
        let mut onward = graph.calls_from(Origin::Service(service)).iter();
        let call = onward.find(|call| paths[call.to].is_none()).expect("it leads into a circle");
        service = call.to;
        if let Some(first) = visited_at[service] {
            let mut names = walk.split_off(first);
            if names.len() > MAX_NAMES {
                names.truncate(MAX_NAMES);
                names.push("...");
            }
            names.push(names[0]);
            return (names, call.position);
        }
    }
}
