//! Which names and ids the files have, so that one file can speak of what another one lists.

use std::collections::{BTreeMap, BTreeSet};

use super::inventory::Inventory;
use super::read::directory::{common_name, has_dollar, is_account};
use super::record::{Export, Kind, Record};
use crate::words::names::{computer, folded, same_name};

/// The name of each thing, by its folded name or id.
#[derive(Default)]
pub(super) struct Names(BTreeMap<(Kind, String), String>);

/// One entry of [`Names`].
pub(super) type Alias = ((Kind, String), String);

impl Names {
    pub(super) fn new(exports: &[Export], earlier: &[Alias]) -> Names {
        let mut names = Names::default();
        for record in exports.iter().flat_map(|export| &export.records) {
            let (kind, name) = match record.recognized() {
                Some(Kind::Account) => (Kind::Account, record.text("samaccountname")),
                Some(Kind::Node | Kind::Computer) => (Kind::Node, record.text("name").map(computer)),
                Some(Kind::Dependency) => (Kind::Resource, record.text("resource")),
                Some(kind @ (Kind::Group | Kind::Resource | Kind::Network | Kind::FaultDomain)) => {
                    (kind, record.text("name"))
                }
                _ => continue,
            };
            names.add(kind, name, &["id", "sid", "distinguishedname"].map(|column| record.text(column)));
        }
        for (id, name) in earlier {
            names.0.entry(id.clone()).or_insert_with(|| name.clone());
        }
        // An account that is exported without its logon name is found by its distinguished name, and then by its SID.
        for column in ["distinguishedname", "sid"] {
            for record in exports.iter().flat_map(|export| &export.records) {
                if record.recognized() == Some(Kind::Account) && record.text("samaccountname").is_none() {
                    names.add(Kind::Account, names.account(record).as_deref(), &[record.text(column)]);
                }
            }
        }
        for record in exports.iter().flat_map(|export| &export.records) {
            names.add(Kind::Group, record.text("ownergroup"), &[]);
            names.add(Kind::Node, record.text("ownernode").map(computer), &[]);
        }
        names
    }

    /// For the next import. It must read the same files in the same way, so it learns no name that this one lacked.
    pub(super) fn still_in(self, inventory: &Inventory) -> Vec<Alias> {
        self.0.into_iter().filter(|((kind, _), name)| inventory.get(*kind, &[name]).is_some()).collect()
    }

    fn add(&mut self, kind: Kind, name: Option<&str>, ids: &[Option<&str>]) {
        let Some(name) = name else { return };
        for id in ids.iter().flatten().chain([&name]) {
            self.0.entry((kind, folded(id))).or_insert_with(|| name.to_owned());
        }
    }

    fn known(&self, kind: Kind, text: &str) -> Option<&str> {
        self.0.get(&(kind, folded(text))).map(String::as_str)
    }

    /// The name that a text stands for.
    pub(super) fn of(&self, kind: Kind, text: &str) -> String {
        match (self.known(kind, text), kind) {
            (Some(known), _) => known.to_owned(),
            (None, Kind::Node) => computer(text).to_owned(),
            (None, Kind::Account) => common_name(text).unwrap_or_else(|| text.to_owned()),
            (None, _) => text.to_owned(),
        }
    }

    /// Whether a name is only that of a role, or only that of a resource.
    pub(super) fn only_kind(&self, name: &str) -> Option<Kind> {
        match [Kind::Group, Kind::Resource].map(|kind| self.known(kind, name)) {
            [Some(_), None] => Some(Kind::Group),
            [None, Some(_)] => Some(Kind::Resource),
            _ => None,
        }
    }

    /// The account of a record that has only its distinguished name.
    pub(super) fn account(&self, record: &Record) -> Option<String> {
        let written = record.text("distinguishedname")?;
        let name = common_name(written)?;
        let dollar = if has_dollar(record, &name) { "$" } else { "" };
        self.known(Kind::Account, written)
            .map(str::to_owned)
            .or_else(|| is_account(record).then(|| name + dollar))
    }

    /// The node that a file or its folder is named after: `N1.reg`, `N1_ssis.reg`, `N1/ssis.reg`.
    pub(super) fn node_of_file(&self, path: &str) -> Option<&str> {
        path.rsplit(['/', '\\'])
            .take(2)
            .flat_map(|part| part.split(['.', '_', ' ']))
            .find_map(|word| self.known(Kind::Node, word).filter(|node| same_name(node, word)))
    }
}

/// Leaves the records of one cluster. The error has the names of all, where there are several or not the wanted one.
pub(super) fn keep_one_cluster(exports: &mut Vec<Export>, wanted: Option<&str>) -> Result<(), Vec<String>> {
    // `-Cluster` takes the name of a node too.
    let nodes: BTreeSet<String> = exports
        .iter()
        .flat_map(|export| &export.records)
        .filter(|record| record.recognized() == Some(Kind::Node))
        .filter_map(|record| record.text("name").map(folded))
        .collect();
    for record in exports.iter_mut().flat_map(|export| &mut export.records) {
        record.asked_of.take_if(|name| nodes.contains(&folded(computer(name))));
    }
    let all: BTreeMap<String, &str> = exports
        .iter()
        .flat_map(|export| &export.records)
        .filter_map(Record::cluster)
        .map(|name| (folded(name), name))
        .collect();
    let wanted = match wanted.map(|name| folded(computer(name))) {
        Some(wanted) if all.contains_key(&wanted) => wanted,
        wanted if all.len() <= usize::from(wanted.is_none()) => return Ok(()),
        _ => return Err(all.into_values().map(str::to_owned).collect()),
    };
    exports.retain_mut(|export| {
        let Some(mut current) = export.records.iter().find_map(Record::cluster).map(folded) else {
            return true;
        };
        export.records.retain(|record| {
            if let Some(name) = record.cluster() {
                current = folded(name);
            }
            current == wanted
        });
        !export.records.is_empty()
    });
    Ok(())
}
