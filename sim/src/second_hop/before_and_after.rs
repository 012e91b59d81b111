//! Lets a client open every top-level folder of SSIS before and after a run.

use std::collections::BTreeSet;

use super::follow::decide_request_to;
use crate::decisions::clients::{Answer, RequestedStore, node_at, ssis_service_for_client};
use crate::decisions::served::store_of;
use crate::decisions::ssis::is_loaded_config_unknown;
use crate::model::estate::Estate;
use crate::model::ids::{ClientId, StoreId};
use crate::model::ssis::TopLevelFolder;
use crate::model::verb::{Request, RequestAction, StoreName};
use crate::world::World;

type State<'a> = (&'a Estate, &'a World);

/// The results of one request for a folder.
pub struct FolderListing {
    /// `None` if only the SSIS service that answers afterwards has the folder.
    pub before: Option<Answer>,
    pub after: Answer,
}

/// A top-level folder as a client sees it in one state.
struct ShownFolder<'a> {
    position: usize,
    folder: &'a TopLevelFolder,
    store: Option<StoreId>,
}

/// Uses each folder of one kind, in both states. A result is that of the operation which the client has lost, else of
/// one that the client never had, else of the listing.
pub fn list_each_folder(
    before: State<'_>,
    after: State<'_>,
    client: ClientId,
    kind: StoreName,
) -> Vec<FolderListing> {
    let mut worst = try_each_folder(before, after, client, kind, RequestAction::List);
    for action in [RequestAction::Load, RequestAction::Save] {
        let mut reached = worst.iter().filter_map(|listing| listing.after.store);
        let nodes = &after.0.cluster.nodes;
        if reached.all(|store| nodes.ids().all(|node| after.0.stores[store].permits(client, node, action))) {
            continue;
        }

        for (known, next) in worst.iter_mut().zip(try_each_folder(before, after, client, kind, action)) {
            if next.gravity() > known.gravity() {
                *known = next;
            }
        }
    }
    worst
}

impl FolderListing {
    /// Orders results: a new refusal is worse than an old one, and that is worse than none.
    fn gravity(&self) -> (bool, bool) {
        let is_refused = self.after.verdict.is_refusal();
        (is_refused, is_refused && self.before.as_ref().is_some_and(|answer| !answer.verdict.is_refusal()))
    }
}

fn try_each_folder(
    before: State<'_>,
    after: State<'_>,
    client: ClientId,
    kind: StoreName,
    action: RequestAction,
) -> Vec<FolderListing> {
    let list = |(estate, world): State<'_>, shown: Option<&ShownFolder<'_>>| {
        let request = Request { store: kind, action, package: None };
        let store = shown.map_or(RequestedStore::AsConfigured, |one| RequestedStore::Listed(one.position));
        Answer {
            is_one_of_several: shown.is_some(),
            ..decide_request_to(estate, world, client, request, store).answer
        }
    };

    let (earlier, later) = match [before, after].map(|state| shown_folders(state, client, kind)) {
        [Some(earlier), Some(later)] if earlier.is_empty() && later.is_empty() => return Vec::new(),
        [Some(earlier), Some(later)] if earlier.len() > 1 || later.len() > 1 => (earlier, later),
        [Some(earlier), None] if earlier.len() > 1 => (earlier, Vec::new()),
        [None, Some(later)] if later.len() > 1 => (Vec::new(), later),
        _ => return vec![FolderListing { before: Some(list(before, None)), after: list(after, None) }],
    };

    let mut listings = Vec::new();
    let mut paired = BTreeSet::new();
    for (at, old) in earlier.iter().enumerate() {
        let unchanged =
            later.get(at).filter(|new| new.folder.store.location() == old.folder.store.location());
        let heir = unchanged
            .or_else(|| later.iter().find(|new| new.store.is_some() && new.store == old.store))
            .or_else(|| later.iter().find(|new| new.folder.name == old.folder.name));
        paired.extend(heir.map(|new| new.position));

        let first = list(before, Some(old));
        let second = match heir {
            None if !later.is_empty() => list(after, None).for_unlisted_folder(old.folder.store.location()),
            _ => list(after, heir),
        };
        listings.push(FolderListing { before: Some(first), after: second });
    }

    let added = later.iter().filter(|new| !paired.contains(&new.position));
    listings.extend(added.map(|new| FolderListing { before: None, after: list(after, Some(new)) }));
    listings
}

/// Returns the folders that a client sees; `None` if no SSIS service answers, or its configuration is unknown.
fn shown_folders(
    (estate, world): State<'_>,
    client: ClientId,
    kind: StoreName,
) -> Option<Vec<ShownFolder<'_>>> {
    let node = node_at(estate, world, estate.clients[client].connects_to.as_ref()?.target)?;
    let (_, running) = ssis_service_for_client(estate, world, client, node, None)?;
    let loaded = running.loaded.filter(|_| !is_loaded_config_unknown(estate, world, running))?;

    let folders = estate.configuration(loaded.content).folders.iter().enumerate();
    let shown = folders.filter(|(_, folder)| folder.store.kind() == kind).map(|(position, folder)| {
        ShownFolder { position, folder, store: store_of(estate, world, &folder.store, running.by, node) }
    });
    Some(shown.collect())
}
