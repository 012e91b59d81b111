//! The SSIS packages that clients lose in a run.

use crate::decisions::clients::{Answer, ConnectOutcome, RequestVerdict};
use crate::decisions::served::{ServedStores, Serving, first_client_of_each_name};
use crate::model::client::Client;
use crate::model::estate::Estate;
use crate::model::ids::{ClientId, NodeSet};
use crate::model::verb::{RequestAction, StoreName};
use crate::second_hop::before_and_after::list_each_folder;
use crate::second_hop::target::StoreTarget;
use crate::world::{Machine, World};

type State<'a> = (&'a Estate, &'a World);

/// Returns the refused requests for the package stores that SSIS served in the state `before` and does not in
/// `after`, and those of the clients that could list a store and no longer can.
pub(crate) fn lost_access(before: (&Estate, &World), after: (&Estate, &World)) -> Vec<Answer> {
    let mut lost = new_refusals(before, after);
    for (client, serving) in serving_afterwards(before, after) {
        let Serving::Unserved(unserved) = serving else { continue };
        let answer = StoreTarget::of_store(after.0, unserved.store).request(
            after.0,
            after.1,
            client,
            RequestAction::List,
        );
        match lost.iter_mut().find(|known| known.client == client && known.request == answer.request) {
            Some(known) => known.unserved = known.unserved.or(Some(unserved)),
            None => lost.push(answer.for_unserved_store(unserved)),
        }
    }
    lost
}

/// Returns the nodes whose own SSIS service takes over a store, although it was not read.
pub(crate) fn nodes_with_unknown_stores(before: State<'_>, after: State<'_>) -> NodeSet {
    // A clustered service reports its own unknown configuration.
    if !after.0.intended.is_empty() {
        return NodeSet::EMPTY;
    }
    let unknown = |(_, serving)| if let Serving::Unknown(node) = serving { Some(node) } else { None };
    serving_afterwards(before, after).into_iter().filter_map(unknown).collect()
}

/// Follows each store that was served, for the first client of each server name.
fn serving_afterwards(before: State<'_>, after: State<'_>) -> Vec<(ClientId, Serving)> {
    let [mut earlier, mut later] = [before, after].map(|(estate, world)| ServedStores::new(estate, world));
    let mut all = Vec::new();
    for id in first_client_of_each_name(before.0) {
        for (store, _) in before.0.stores.pairs().filter(|(_, store)| store.matters()) {
            if earlier.serving(id, store) == Serving::Served {
                all.push((id, later.serving(id, store)));
            }
        }
    }
    all
}

/// The double hop and the rights of an assumed workstation are no harm, and neither is the loss of an assumed server.
/// A user whose own computer is off asks for nothing.
fn new_refusals(before: State<'_>, after: State<'_>) -> Vec<Answer> {
    let can_ask = |client: &Client| client.node.is_none_or(|node| after.1.nodes[node].machine == Machine::On);

    let mut refusals = Vec::new();
    for (id, client) in before.0.clients.pairs().filter(|(_, client)| !client.is_assumed && can_ask(client)) {
        let kinds = [StoreName::Msdb, StoreName::FileSystem];
        for listing in kinds.into_iter().flat_map(|kind| list_each_folder(before, after, id, kind)) {
            let Some(earlier) = listing.before.filter(|answer| answer.verdict == RequestVerdict::Allowed)
            else {
                continue;
            };
            let answer = listing.after;
            let loses_nothing = answer.connect == ConnectOutcome::Ok
                && answer.request.store == StoreName::FileSystem
                && matches!(answer.verdict, RequestVerdict::WrongStore | RequestVerdict::Unavailable)
                && earlier.store.is_some_and(|store| before.0.stores[store].is_unused_default);
            let tries_elsewhere = client.has_assumed_server && answer.verdict == RequestVerdict::Unavailable;
            if !loses_nothing
                && answer.verdict.is_refusal()
                && !tries_elsewhere
                && refusals.last() != Some(&answer)
            {
                refusals.push(answer);
            }
        }
    }
    refusals
}
