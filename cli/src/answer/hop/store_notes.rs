//! The remarks of `hop` on package stores that its table alone would misrepresent.

use std::collections::BTreeSet;

use callboard_sim::decisions::served::{UnservedCause, groups_beside_msdb};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::StoreId;
use callboard_sim::model::ssis::FolderStore;
use callboard_sim::model::storage::{StoreKind, UnlistedInstance};
use callboard_sim::second_hop::listed::listed_folders;
use callboard_sim::second_hop::table::Row;
use callboard_sim::second_hop::target::StoreTarget;
use callboard_text::phrases::{join_list, singular_or_plural};

use crate::answer::Answer;
use crate::answer::phrases::packages::describe_folder;
use crate::answer::phrases::wording::format_node;
use crate::json::parts::LabelV1;

pub(super) fn add_store_notes(
    answer: &mut Answer,
    estate: &Estate,
    rows: &[Row],
    explained: Option<UnservedCause>,
) {
    let stores = BTreeSet::from_iter(rows.iter().filter_map(|row| row.target.store()));
    add_unverified_stores(answer, estate, &stores);

    let has_replica = stores.iter().any(|store| groups_beside_msdb(estate, *store).next().is_some());
    if has_replica && explained != Some(UnservedCause::OtherReplica) {
        let note =
            "each replica has its own msdb, whose packages do not fail over with an availability group";
        answer.state(LabelV1::Note, [note.to_owned()]);
    }
    answer.state(LabelV1::NotChecked, describe_other_folders(estate));
    answer.state(LabelV1::NotChecked, describe_assumed_ports(estate));
}

fn add_unverified_stores(answer: &mut Answer, estate: &Estate, stores: &BTreeSet<StoreId>) {
    let describe = |store: &StoreId| {
        let name = StoreTarget::of_store(estate, *store).name(estate);
        match &estate.stores[*store].kind {
            StoreKind::UnlistedMsdb(UnlistedInstance { similar: Some(own), .. }) => {
                format!("{name} (did you mean {own}?)")
            }
            _ => name,
        }
    };

    let names =
        Vec::from_iter(stores.iter().filter(|store| estate.stores[**store].is_unverified).map(describe));
    if !names.is_empty() {
        let exist = singular_or_plural(names.len(), "exists", "exist");
        let them = singular_or_plural(names.len(), "it", "them");
        answer.lacks(format!(
            "whether {} {exist}; the estate file does not describe {them}",
            join_list(names, "and")
        ));
    }
}

/// Names the folders that only the services of other nodes list, so that no request reaches them.
fn describe_other_folders(estate: &Estate) -> Option<String> {
    let (asked, others): (Vec<_>, Vec<_>) =
        listed_folders(estate).into_iter().partition(|one| one.is_asked_for);
    let covered = BTreeSet::from_iter(asked.iter().filter_map(|one| one.store));
    let mut locations = BTreeSet::from_iter(asked.iter().map(|one| one.folder.get(estate).store.location()));

    let mut names = Vec::new();
    for one in others.iter().filter(|one| one.store.is_none_or(|store| !covered.contains(&store))) {
        let location = one.folder.get(estate).store.location();
        if locations.insert(location) {
            let folder = describe_folder(one.folder.kind, Some(location));
            names.push(format!("{folder} on {}", format_node(estate, one.node)));
        }
    }
    (!names.is_empty()).then(|| format!("{}, where no client connects today", join_list(names, "and")))
}

fn describe_assumed_ports(estate: &Estate) -> BTreeSet<String> {
    let folders = listed_folders(estate).into_iter().filter(|one| one.is_asked_for);
    let clauses = folders.filter_map(|one| {
        let FolderStore::SqlServer { server_name, assumed_port: Some(port), .. } =
            &one.folder.get(estate).store
        else {
            return None;
        };
        Some(format!("whether the instance of {server_name} listens on port {port}; state its `tcp-port`"))
    });
    clauses.collect()
}
