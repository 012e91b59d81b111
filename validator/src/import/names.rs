//! An index of the names and ids in all files, which resolves references from one file to another.

use std::collections::BTreeMap;

use super::inventory::Inventory;
use super::read::directory::{common_name, has_dollar, is_account};
use super::record::{Export, Kind, Record, is_guid};
use crate::words::names::{computer, folded, same_name};

/// The name of each object, by kind and by folded name or id.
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
                Some(Kind::SharedVolume) => (Kind::Resource, record.text("name")),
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
        let is_owned = |record: &&Record| record.recognized().is_some_and(|kind| kind != Kind::Other);
        for record in exports.iter().flat_map(|export| &export.records).filter(is_owned) {
            names.add(Kind::Group, record.text("ownergroup"), &[]);
            names.add(Kind::Node, record.text("ownernode").map(computer), &[]);
        }
        names
    }

    /// Returns the entries to save for the next import: those whose objects are in the inventory.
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

    /// Resolves a name or id to the object's name. An unknown one is only normalized.
    pub(super) fn of(&self, kind: Kind, text: &str) -> String {
        match (self.known(kind, text), kind) {
            (Some(known), _) => known.to_owned(),
            (None, Kind::Node) => computer(text).to_owned(),
            (None, Kind::Account) => common_name(text).unwrap_or_else(|| text.to_owned()),
            (None, _) => text.to_owned(),
        }
    }

    /// Whether a text is the id of a node or a network that no file lists, as in a registry export that is cut off.
    pub(super) fn is_unresolved_id(&self, kind: Kind, text: &str) -> bool {
        let is_id = match kind {
            Kind::Node => text.parse::<u8>().is_ok(),
            Kind::Network => is_guid(text),
            _ => false,
        };
        is_id && self.known(kind, text).is_none()
    }

    /// Returns the kind of a name that belongs to either a role or a resource, but not to both.
    pub(super) fn only_kind(&self, name: &str) -> Option<Kind> {
        match [Kind::Group, Kind::Resource].map(|kind| self.known(kind, name)) {
            [Some(_), None] => Some(Kind::Group),
            [None, Some(_)] => Some(Kind::Resource),
            _ => None,
        }
    }

    /// Derives the logon name of an account from its distinguished name.
    pub(super) fn account(&self, record: &Record) -> Option<String> {
        let written = record.text("distinguishedname")?;
        let name = common_name(written)?;
        let dollar = if has_dollar(record, &name) { "$" } else { "" };
        self.known(Kind::Account, written)
            .map(str::to_owned)
            .or_else(|| is_account(record).then(|| name + dollar))
    }

    /// Returns the node that a file or its folder is named after: `N1.reg`, `N1_ssis.reg`, `N1/ssis.reg`.
    pub(super) fn node_of_file(&self, path: &str) -> Option<&str> {
        path.rsplit(['/', '\\'])
            .take(2)
            .flat_map(|part| part.split(['.', '_', ' ']))
            .find_map(|word| self.known(Kind::Node, word).filter(|node| same_name(node, word)))
    }
}
