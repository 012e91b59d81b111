//! Collects the object names that a text shows unambiguously. They decide where cells end in rows that have
//! lost their alignment.

use std::cell::Cell;
use std::collections::BTreeSet;

use callboard_check::words::names::folded;
use callboard_check::words::resource_types::{OTHER_TYPE_NAMES, RESOURCE_TYPES};

use super::prose::is_lowercase_word;
use crate::record::{ExportRecord, ObjectKind};

/// Names that Windows gives to the objects of every cluster.
const BUILT_IN_NAMES: [(ObjectKind, &[&str]); 3] = [
    (
        ObjectKind::Group,
        &["Cluster Group", "Available Storage", "Clustergruppe", "Verfügbarer Speicher", "Groupe du cluster"],
    ),
    (ObjectKind::Resource, &CORE_RESOURCES),
    (ObjectKind::ResourceType, OTHER_TYPE_NAMES),
];

const CORE_RESOURCES: [&str; 4] =
    ["Cluster Name", "Cluster IP Address", "File Share Witness", "Cloud Witness"];

/// Whether Windows or SQL Server Setup gives this name to a resource, and never to a role.
pub(super) fn is_default_resource_name(name: &str) -> bool {
    let starts = ["Cluster Disk ", "Cluster Virtual Disk (", "SQL Network Name (", "SQL IP Address "];
    CORE_RESOURCES.contains(&name) || starts.iter().any(|start| name.starts_with(start))
}

/// The lowercase names of the nodes, roles and other objects that are known to exist, by kind.
pub(super) struct KnownNames {
    names: BTreeSet<(ObjectKind, String)>,
    was_any_name_looked_up: Cell<bool>,
}

impl KnownNames {
    /// Collects the names that every cluster has, and the object names in the records.
    pub(super) fn new(records: &[ExportRecord]) -> KnownNames {
        let built_in =
            BUILT_IN_NAMES.iter().flat_map(|(kind, names)| names.iter().map(|name| (*kind, *name)));
        let types = RESOURCE_TYPES.iter().map(|row| (ObjectKind::ResourceType, row.name));
        let mut names: BTreeSet<_> = built_in.chain(types).map(|(kind, name)| (kind, folded(name))).collect();
        for record in records {
            let Some(kind) = record.infer_kind() else { continue };
            // An owner that is an ordinary word may come from a sentence, and must not confirm itself.
            let owner = record.get_text("ownernode").filter(|owner| !is_lowercase_word(owner));
            let found = [
                (kind, record.get_text("name")),
                (ObjectKind::Group, record.get_text("ownergroup")),
                (ObjectKind::Node, owner),
            ];
            names.extend(found.into_iter().filter_map(|(kind, name)| Some((kind, folded(name?)))));
        }
        KnownNames { names, was_any_name_looked_up: Cell::new(false) }
    }

    /// Whether the parser looked up any object name here, so that parsing the file again with more known
    /// names could give another result.
    pub(super) fn was_any_name_looked_up(&self) -> bool {
        self.was_any_name_looked_up.get()
    }

    pub(super) fn contains(&self, kind: ObjectKind, name: &str) -> bool {
        self.was_any_name_looked_up.set(true);
        // SQL Server Setup and Windows number their objects in this way.
        let inside = |start: &str, end: &str| name.strip_prefix(start)?.strip_suffix(end);
        let follows_pattern = match kind {
            ObjectKind::Group => {
                inside("SQL Server (", ")").is_some_and(|instance| !instance.contains([' ', '(', ')']))
            }
            ObjectKind::Network => {
                inside("Cluster Network ", "").is_some_and(|number| number.parse::<u8>().is_ok())
            }
            _ => false,
        };
        follows_pattern || self.names.contains(&(kind, folded(name)))
    }

    /// Whether the name of any known object of this kind begins with `start`.
    pub(super) fn has_name_with_prefix(&self, kind: ObjectKind, start: &str) -> bool {
        self.was_any_name_looked_up.set(true);
        let start = (kind, folded(start));
        self.names
            .range(&start..)
            .next()
            .is_some_and(|(name_kind, name)| *name_kind == kind && name.starts_with(&start.1))
    }
}
