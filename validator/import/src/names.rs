//! An index of the names and ids of cluster objects in all export files, which resolves references from one
//! file to another.

use std::collections::BTreeMap;

use callboard_check::words::names::{folded, same_name, short_computer_name};
use callboard_sim::delegation::trust::logon_name;

use super::inventory::Inventory;
use super::read::directory::{common_name, dns_domain, has_dollar_suffix, is_account};
use super::record::{ExportRecord, ObjectKind, ParsedExport, is_guid};

/// The name of each cluster object, by its kind and its lowercase name or id.
#[derive(Default)]
pub(super) struct ObjectNameIndex {
    names: BTreeMap<(ObjectKind, String), String>,
    /// The estate's own domain, if it has several. The accounts of the others are named `dns.domain\name`.
    own_domain: Option<String>,
}

/// An entry of [`ObjectNameIndex`]: an object's kind and lowercase name or id, and its resolved name.
pub(super) type NameIndexEntry = ((ObjectKind, String), String);

impl ObjectNameIndex {
    pub(super) fn new(
        exports: &[ParsedExport],
        earlier: &[NameIndexEntry],
        own_domain: Option<&str>,
    ) -> ObjectNameIndex {
        let mut names =
            ObjectNameIndex { own_domain: own_domain.map(str::to_owned), ..ObjectNameIndex::default() };
        for record in exports.iter().flat_map(|export| &export.records) {
            let (kind, name) = match record.infer_kind() {
                Some(ObjectKind::Account) => (ObjectKind::Account, record.get_text("samaccountname")),
                Some(ObjectKind::Node | ObjectKind::Computer) => {
                    (ObjectKind::Node, record.get_text("name").map(short_computer_name))
                }
                Some(ObjectKind::SharedVolume) => (ObjectKind::Resource, record.get_text("name")),
                Some(ObjectKind::Dependency) => (ObjectKind::Resource, record.get_text("resource")),
                Some(
                    kind @ (ObjectKind::Group
                    | ObjectKind::Resource
                    | ObjectKind::Network
                    | ObjectKind::FaultDomain),
                ) => (kind, record.get_text("name")),
                _ => continue,
            };
            let name = name.map(|name| names.with_domain(name, record.get_text("distinguishedname")));
            names.insert_object(
                kind,
                name.as_deref(),
                &["id", "sid", "distinguishedname"].map(|column| record.get_text(column)),
            );
        }
        for (id, name) in earlier {
            names.names.entry(id.clone()).or_insert_with(|| name.clone());
        }
        // An account that is exported without its logon name is found by its distinguished name, and then by
        // its SID.
        for column in ["distinguishedname", "sid"] {
            for record in exports.iter().flat_map(|export| &export.records) {
                if record.infer_kind() == Some(ObjectKind::Account)
                    && record.get_text("samaccountname").is_none()
                {
                    names.insert_object(
                        ObjectKind::Account,
                        names.account_name(record).as_deref(),
                        &[record.get_text(column)],
                    );
                }
            }
        }
        let is_owned =
            |record: &&ExportRecord| record.infer_kind().is_some_and(|kind| kind != ObjectKind::Other);
        for record in exports.iter().flat_map(|export| &export.records).filter(is_owned) {
            names.insert_object(ObjectKind::Group, record.get_text("ownergroup"), &[]);
            names.insert_object(ObjectKind::Node, record.get_text("ownernode").map(short_computer_name), &[]);
        }
        names
    }

    /// Returns the id-to-name entries to save for the next import: those whose objects are in the inventory.
    pub(super) fn into_entries_in_inventory(self, inventory: &Inventory) -> Vec<NameIndexEntry> {
        self.names.into_iter().filter(|((kind, _), name)| inventory.get(*kind, &[name]).is_some()).collect()
    }

    fn insert_object(&mut self, kind: ObjectKind, name: Option<&str>, ids: &[Option<&str>]) {
        let Some(name) = name else { return };
        for id in ids.iter().flatten().chain([&name]) {
            self.names.entry((kind, folded(id))).or_insert_with(|| name.to_owned());
        }
    }

    fn lookup(&self, kind: ObjectKind, text: &str) -> Option<&str> {
        self.names.get(&(kind, folded(text))).map(String::as_str)
    }

    /// Resolves a name or id from an export to the cluster object's name. An unknown node is reduced to its
    /// computer name, and an unknown account to the `CN` of its distinguished name.
    pub(super) fn resolve_name(&self, kind: ObjectKind, text: &str) -> String {
        match (self.lookup(kind, text), kind) {
            (known, ObjectKind::Account) => {
                let name = known.map(str::to_owned).or_else(|| common_name(text));
                name.map_or_else(|| text.to_owned(), |name| self.with_domain(&name, Some(text)))
            }
            (Some(known), _) => known.to_owned(),
            (None, ObjectKind::Node) => short_computer_name(text).to_owned(),
            (None, _) => text.to_owned(),
        }
    }

    /// Whether a text is the id of a node or a network that no file lists, as in a registry export that is
    /// cut off.
    pub(super) fn is_unresolved_id(&self, kind: ObjectKind, text: &str) -> bool {
        let is_id = match kind {
            ObjectKind::Node => text.parse::<u8>().is_ok(),
            ObjectKind::Network => is_guid(text),
            _ => false,
        };
        is_id && self.lookup(kind, text).is_none()
    }

    /// Returns whether a name belongs to a role or to a resource. `None` if it belongs to both or neither.
    pub(super) fn role_or_resource_kind(&self, name: &str) -> Option<ObjectKind> {
        match [ObjectKind::Group, ObjectKind::Resource].map(|kind| self.lookup(kind, name)) {
            [Some(_), None] => Some(ObjectKind::Group),
            [None, Some(_)] => Some(ObjectKind::Resource),
            _ => None,
        }
    }

    /// Returns the name of an account as the estate writes it.
    pub(super) fn account_name(&self, record: &ExportRecord) -> Option<String> {
        let name = record
            .get_text("samaccountname")
            .map(str::to_owned)
            .or_else(|| self.derive_logon_name(record))?;
        Some(self.with_domain(&name, record.get_text("distinguishedname")))
    }

    /// Puts the domain of a distinguished name before the name of an account, unless it is the estate's own.
    pub(super) fn with_domain(&self, name: &str, distinguished_name: Option<&str>) -> String {
        match self.own_domain.as_deref().zip(distinguished_name.and_then(dns_domain)) {
            Some((own, domain)) if !same_name(own, &domain) => {
                format!(r"{}\{}", folded(&domain), logon_name(name))
            }
            _ => name.to_owned(),
        }
    }

    /// Derives the logon name of an account from its distinguished name.
    fn derive_logon_name(&self, record: &ExportRecord) -> Option<String> {
        let written = record.get_text("distinguishedname")?;
        let name = common_name(written)?;
        let dollar = if has_dollar_suffix(record, &name) { "$" } else { "" };
        self.lookup(ObjectKind::Account, written)
            .map(str::to_owned)
            .or_else(|| is_account(record).then(|| name + dollar))
    }

    /// Returns the node that a file or its folder is named after: `N1.reg`, `N1_ssis.reg`, `N1/ssis.reg`.
    pub(super) fn node_of_file(&self, path: &str) -> Option<&str> {
        path.rsplit(['/', '\\'])
            .take(2)
            .flat_map(|part| part.split(['.', '_', ' ']))
            .find_map(|word| self.lookup(ObjectKind::Node, word).filter(|node| same_name(node, word)))
    }
}
