//! Tracks missing information: the keys listed under `unknown`, and the disks whose files are not listed.

use std::collections::{BTreeMap, BTreeSet};

use super::files::FileLocation;
use super::paths::canonical;
use super::{Survey, folded};
use crate::document::estate::*;
use crate::document::keys;
use crate::reader::Reader;
use crate::reader::names::report_unknown_name;
use crate::source::Located;
use crate::syntax::field::Field;
use crate::words::keywords::find_keyword;
use crate::words::names::strip_prefix_ignore_case;

/// The maximum number of services on all nodes together, so that each can have an id.
const MAX_TOTAL_SERVICES: usize = 60_000;

/// Identifies one TOML table of an estate file. The numbers are positions in the file's lists of networks,
/// nodes, roles and resources.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum EstateTableRef {
    TopLevel,
    Cluster,
    Quorum,
    Network(usize),
    Node(usize),
    Group(usize),
    Resource(usize),
}

impl EstateTableRef {
    pub(crate) fn key_names(self) -> &'static [&'static str] {
        match self {
            EstateTableRef::TopLevel => keys::field_names::<EstateDocument>(),
            EstateTableRef::Cluster => keys::field_names::<ClusterDocument>(),
            EstateTableRef::Quorum => keys::field_names::<QuorumDocument>(),
            EstateTableRef::Network(_) => keys::field_names::<NetworkDocument>(),
            EstateTableRef::Node(_) => keys::field_names::<NodeDocument>(),
            EstateTableRef::Group(_) => keys::field_names::<GroupDocument>(),
            EstateTableRef::Resource(_) => keys::field_names::<ResourceDocument>(),
        }
    }
}

impl Survey {
    /// Whether a table lists `key` under `unknown`, meaning that it was not read from the real cluster.
    pub(crate) fn is_unknown(&self, table: EstateTableRef, key: &'static str) -> bool {
        self.keys_listed_as_unknown.contains(&(table, key))
    }

    /// Whether the estate has a complete list of the files on a node, disk or share.
    pub(crate) fn has_complete_file_list(&self, at: FileLocation) -> bool {
        self.locations_with_file_lists.contains(&at)
            && !match at {
                FileLocation::Disk(disk) => self.is_unknown(EstateTableRef::Resource(disk), "file"),
                FileLocation::Local(node) => self.is_unknown(EstateTableRef::Node(node), "file"),
                FileLocation::Share => self.is_unknown(EstateTableRef::TopLevel, "share"),
            }
    }

    /// Whether the collector has looked for a path; `None` if the estate does not say what it looked for.
    pub(crate) fn was_looked_for(&self, at: FileLocation, path: &str) -> Option<bool> {
        let stated = match at {
            FileLocation::Local(node) => &self.document.node[node].value.looked_for,
            FileLocation::Disk(disk) => &self.document.resource[disk].value.looked_for,
            FileLocation::Share => {
                &self.document.resource[super::paths::disk_of(path, &self.volumes)?].value.looked_for
            }
        };
        let paths = stated.value()?;
        let path = canonical(path);
        Some(paths.iter().any(|known| canonical(&known.value) == path))
    }

    /// Whether the collector has read a node without looking into a folder that Setup makes.
    pub(crate) fn is_setup_folder_unread(&self, node: usize, path: &str) -> bool {
        let stated = &self.document.node[node].value;
        let listed = self
            .folders
            .iter()
            .filter(|folder| folder.at == FileLocation::Local(node))
            .map(|folder| &folder.path);
        let mut known = stated.looked_for.value().into_iter().flatten().chain(listed);
        stated.read_at.0.is_some() && !known.any(|one| super::paths::is_same_setup_path(&one.value, path))
    }

    /// Whether the collector has read a node, so that the estate shows what is installed.
    pub(crate) fn is_collected(&self) -> bool {
        self.document.node.iter().any(|node| node.value.read_at.0.is_some())
    }

    /// Whether a file could exist although the estate does not list it.
    pub(crate) fn may_have_unlisted_file(&self, at: FileLocation, path: &str) -> bool {
        if let Some(was_looked_for) = self.was_looked_for(at, path) {
            return !was_looked_for;
        }
        let FileLocation::Local(node) = at else { return !self.has_complete_file_list(at) };
        let may_be_clustered = strip_prefix_ignore_case(path, "C:").is_none()
            && self.keys_listed_as_unknown.iter().any(|(_, key)| *key == "volumes");
        may_be_clustered || self.is_unknown(EstateTableRef::Node(node), "file")
    }

    pub(super) fn resolve_unknown_keys(&mut self, document: &mut EstateDocument, reader: &mut Reader<'_>) {
        let mut record = |table: EstateTableRef, listed: &[Located<String>]| {
            for written in listed {
                match find_keyword(&written.value, table.key_names()) {
                    Some(key) => {
                        self.keys_listed_as_unknown.insert((table, key));
                    }
                    None => report_unknown_name(
                        reader,
                        "key of this table",
                        written.as_ref(),
                        table.key_names().iter().copied(),
                    ),
                }
            }
        };
        record(EstateTableRef::TopLevel, &document.unknown);
        record(EstateTableRef::Cluster, &document.cluster.unknown);
        record(EstateTableRef::Quorum, &document.quorum.unknown);
        document
            .network
            .iter()
            .zip(0..)
            .for_each(|(table, at)| record(EstateTableRef::Network(at), &table.value.unknown));
        document
            .node
            .iter()
            .zip(0..)
            .for_each(|(table, at)| record(EstateTableRef::Node(at), &table.value.unknown));
        document
            .group
            .iter()
            .zip(0..)
            .for_each(|(table, at)| record(EstateTableRef::Group(at), &table.value.unknown));
        document
            .resource
            .iter()
            .zip(0..)
            .for_each(|(table, at)| record(EstateTableRef::Resource(at), &table.value.unknown));
        self.assume_services_installed(document, reader);
    }

    /// Assumes that a node whose list of services was not read from the real cluster has every Windows
    /// service that a cluster resource runs.
    fn assume_services_installed(&mut self, document: &mut EstateDocument, reader: &mut Reader<'_>) {
        let unread: Vec<usize> = (0..document.node.len())
            .filter(|node| self.is_unknown(EstateTableRef::Node(*node), "service"))
            .collect();
        if unread.is_empty() {
            return;
        }
        let names = document.resource.iter().map(|resource| &resource.value.service_name);
        let wanted: BTreeMap<String, &Field<String>> =
            names.filter_map(|name| Some((folded(name.text()?), name))).collect();
        let stated: usize = document.node.iter().map(|node| node.value.service.len()).sum();
        if stated + unread.len() * wanted.len() > MAX_TOTAL_SERVICES {
            let message = format!("the nodes would have more than {MAX_TOTAL_SERVICES} services together");
            reader.report("SYN008", "service", self.place, message).help("list the services of each node");
            return;
        }
        for index in unread {
            let Located { value: node, place } = &mut document.node[index];
            let stated: BTreeSet<String> =
                node.service.iter().filter_map(|table| table.value.name.text().map(folded)).collect();
            for (_, name) in wanted.iter().filter(|(name, _)| !stated.contains(*name)) {
                self.services_assumed_installed.extend(name.text().map(|name| (index, name.to_owned())));
                let start_type = Field::of(Located::new("Manual".to_owned(), *place));
                node.service.push(Located::new(
                    ServiceDocument { name: Field::clone(name), start_type, ..ServiceDocument::default() },
                    *place,
                ));
            }
        }
    }
}
