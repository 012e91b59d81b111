//! The names that a text shows beyond doubt. They decide where cells end in rows that have lost their layout.

use std::cell::Cell;
use std::collections::BTreeSet;

use super::prose::is_plain_word;
use crate::import::record::{Kind, Record};
use crate::words::names::folded;
use crate::words::resource_types::ResourceType;

/// Names that Windows gives to the objects of every cluster.
const BUILT_IN: [(Kind, &[&str]); 3] = [
    (
        Kind::Group,
        &["Cluster Group", "Available Storage", "Clustergruppe", "Verfügbarer Speicher", "Groupe du cluster"],
    ),
    (Kind::Resource, &CORE_RESOURCES),
    (Kind::ResourceType, &OTHER_TYPES),
];

const CORE_RESOURCES: [&str; 4] =
    ["Cluster Name", "Cluster IP Address", "File Share Witness", "Cloud Witness"];

/// Resource types beyond [`ResourceType::NAMED`], from `clusapi.h` and from SQL Server.
const OTHER_TYPES: [&str; 32] = [
    "ClusterAwareUpdatingResource",
    "DFS Replicated Folder",
    "DHCP Service",
    "Distributed File System",
    "File Share Quorum Witness",
    "Generic Script",
    "Health Service",
    "iSCSI Target Server",
    "Majority Node Set",
    "Microsoft iSNS",
    "MSMQ",
    "MSMQTriggers",
    "Network File System",
    "NFS Share",
    "Print Spooler",
    "Scale Out File Server",
    "SDDC Management",
    "SQL Server FILESTREAM Share",
    "SQL Server Fulltext",
    "Storage Policies",
    "Storage Pool",
    "Storage QoS Policy Manager",
    "Storage Replica",
    "Task Scheduler",
    "User Manager",
    "Virtual Machine",
    "Virtual Machine Cluster WMI",
    "Virtual Machine Configuration",
    "Virtual Machine Replication Broker",
    "Virtual Machine Replication Coordinator",
    "Volume Shadow Copy Service Task",
    "WINS Service",
];

/// Whether Windows or SQL Server Setup gives this name to a resource, and never to a role.
pub(super) fn is_default_resource_name(name: &str) -> bool {
    let starts = ["Cluster Disk ", "Cluster Virtual Disk (", "SQL Network Name (", "SQL IP Address "];
    CORE_RESOURCES.contains(&name) || starts.iter().any(|start| name.starts_with(start))
}

/// Folded names by kind.
pub(super) struct KnownNames {
    names: BTreeSet<(Kind, String)>,
    was_consulted: Cell<bool>,
}

impl KnownNames {
    /// Collects the built-in names and those in the records.
    pub(super) fn new(records: &[Record]) -> KnownNames {
        let built_in = BUILT_IN.iter().flat_map(|(kind, names)| names.iter().map(|name| (*kind, *name)));
        let types = ResourceType::NAMED.iter().map(|(_, name)| (Kind::ResourceType, *name));
        let mut names: BTreeSet<_> = built_in.chain(types).map(|(kind, name)| (kind, folded(name))).collect();
        for record in records {
            let Some(kind) = record.recognized() else { continue };
            // An owner that is an ordinary word may come from a sentence, and must not confirm itself.
            let owner = record.text("ownernode").filter(|owner| !is_plain_word(owner));
            let found =
                [(kind, record.text("name")), (Kind::Group, record.text("ownergroup")), (Kind::Node, owner)];
            names.extend(found.into_iter().filter_map(|(kind, name)| Some((kind, folded(name?)))));
        }
        KnownNames { names, was_consulted: Cell::new(false) }
    }

    /// Whether any reader has asked, so that reading again with more names could give another result.
    pub(super) fn was_consulted(&self) -> bool {
        self.was_consulted.get()
    }

    pub(super) fn contains(&self, kind: Kind, name: &str) -> bool {
        self.was_consulted.set(true);
        // SQL Server Setup and Windows number their objects in this way.
        let inside = |start: &str, end: &str| name.strip_prefix(start)?.strip_suffix(end);
        let follows_pattern = match kind {
            Kind::Group => {
                inside("SQL Server (", ")").is_some_and(|instance| !instance.contains([' ', '(', ')']))
            }
            Kind::Network => {
                inside("Cluster Network ", "").is_some_and(|number| number.parse::<u8>().is_ok())
            }
            _ => false,
        };
        follows_pattern || self.names.contains(&(kind, folded(name)))
    }

    /// Whether a known name of this kind begins with the text.
    pub(super) fn has_prefix(&self, kind: Kind, start: &str) -> bool {
        self.was_consulted.set(true);
        let start = (kind, folded(start));
        self.names.range(&start..).next().is_some_and(|(of, name)| *of == kind && name.starts_with(&start.1))
    }
}
