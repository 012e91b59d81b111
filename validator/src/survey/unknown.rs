//! Tracks missing information: the keys listed under `unknown`, and the disks whose files are not listed.

use std::collections::{BTreeMap, BTreeSet};

use super::files::FileLocation;
use super::{Survey, folded};
use crate::document::estate::*;
use crate::document::keys;
use crate::reader::Reader;
use crate::reader::names::unknown_name;
use crate::source::Located;
use crate::syntax::field::Field;
use crate::words::keywords::one_of;
use crate::words::names::after;

/// The maximum number of services on all nodes together, so that each can have an id.
const MAX_SERVICES: usize = 60_000;

/// Identifies one TOML table of an estate. The numbers are indexes into the survey.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Table {
    Top,
    Cluster,
    Quorum,
    Network(usize),
    Node(usize),
    Group(usize),
    Resource(usize),
}

impl Table {
    pub(crate) fn keys(self) -> &'static [&'static str] {
        match self {
            Table::Top => keys::of::<EstateDocument>(),
            Table::Cluster => keys::of::<ClusterDocument>(),
            Table::Quorum => keys::of::<QuorumDocument>(),
            Table::Network(_) => keys::of::<NetworkDocument>(),
            Table::Node(_) => keys::of::<NodeDocument>(),
            Table::Group(_) => keys::of::<GroupDocument>(),
            Table::Resource(_) => keys::of::<ResourceDocument>(),
        }
    }
}

impl Survey {
    /// Whether a table lists `key` under `unknown`, meaning that it was not read from the real cluster.
    pub(crate) fn is_unknown(&self, table: Table, key: &'static str) -> bool {
        self.unknown.contains(&(table, key))
    }

    /// Whether the estate has a complete list of the files on a node, disk or share.
    pub(crate) fn lists_files(&self, at: FileLocation) -> bool {
        self.listed.contains(&at)
            && !match at {
                FileLocation::Disk(disk) => self.is_unknown(Table::Resource(disk), "file"),
                FileLocation::Local(node) => self.is_unknown(Table::Node(node), "file"),
                FileLocation::Share => self.is_unknown(Table::Top, "share"),
            }
    }

    /// Whether a file could exist although the estate does not list it.
    pub(crate) fn may_exist(&self, at: FileLocation, path: &str) -> bool {
        let FileLocation::Local(node) = at else { return !self.lists_files(at) };
        let may_be_clustered =
            after(path, "C:").is_none() && self.unknown.iter().any(|(_, key)| *key == "volumes");
        may_be_clustered || self.is_unknown(Table::Node(node), "file")
    }

    pub(super) fn resolve_unknown_keys(&mut self, document: &mut EstateDocument, reader: &mut Reader<'_>) {
        let mut take = |table: Table, listed: &[Located<String>]| {
            for written in listed {
                match one_of(&written.value, table.keys()) {
                    Some(key) => {
                        self.unknown.insert((table, key));
                    }
                    None => unknown_name(
                        reader,
                        "key of this table",
                        written.as_ref(),
                        table.keys().iter().copied(),
                    ),
                }
            }
        };
        take(Table::Top, &document.unknown);
        take(Table::Cluster, &document.cluster.unknown);
        take(Table::Quorum, &document.quorum.unknown);
        document.network.iter().zip(0..).for_each(|(one, at)| take(Table::Network(at), &one.value.unknown));
        document.node.iter().zip(0..).for_each(|(one, at)| take(Table::Node(at), &one.value.unknown));
        document.group.iter().zip(0..).for_each(|(one, at)| take(Table::Group(at), &one.value.unknown));
        document.resource.iter().zip(0..).for_each(|(one, at)| take(Table::Resource(at), &one.value.unknown));
        self.assume_installed(document, reader);
    }

    /// Assumes that a node whose services were not read has every service that a resource runs.
    fn assume_installed(&mut self, document: &mut EstateDocument, reader: &mut Reader<'_>) {
        let unread: Vec<usize> =
            (0..document.node.len()).filter(|node| self.is_unknown(Table::Node(*node), "service")).collect();
        if unread.is_empty() {
            return;
        }
        let names = document.resource.iter().map(|resource| &resource.value.service_name);
        let wanted: BTreeMap<String, &Field<String>> =
            names.filter_map(|name| Some((folded(name.text()?), name))).collect();
        let stated: usize = document.node.iter().map(|node| node.value.service.len()).sum();
        if stated + unread.len() * wanted.len() > MAX_SERVICES {
            let message = format!("the nodes would have more than {MAX_SERVICES} services together");
            reader.report("SYN008", "service", self.place, message).help("list the services of each node");
            return;
        }
        for index in unread {
            let Located { value: node, place } = &mut document.node[index];
            let stated: BTreeSet<String> =
                node.service.iter().filter_map(|one| one.value.name.text().map(folded)).collect();
            for (_, name) in wanted.iter().filter(|(name, _)| !stated.contains(*name)) {
                self.assumed_services.extend(name.text().map(|name| (index, name.to_owned())));
                let start_type = Field::of(Located::new("Manual".to_owned(), *place));
                node.service.push(Located::new(
                    ServiceDocument { name: Field::clone(name), start_type, ..ServiceDocument::default() },
                    *place,
                ));
            }
        }
    }
}
