//! Converts the exports of a real cluster into an estate. The entry point is [`import`].
//!
//! `read` parses each format into records, `merge` combines them into one inventory, `estate` writes the files, and `folder`
//! merges those with the user's earlier edits.

mod archive;
mod clusters;
mod estate;
mod failovers;
mod folder;
mod health;
mod inventory;
mod keys;
mod leftovers;
mod merge;
mod names;
mod notes;
mod read;
mod recognize;
mod record;
mod replicas;
mod report;
mod states;
mod update;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use callboard_sim::model::version::WindowsVersion;

pub use archive::EXTENSIONS;
pub use estate::ESTATE;
pub use folder::{LAST_IMPORT, Present};
pub use notes::{Note, Notes};
pub use report::as_report;

use crate::source::files::{Files, MemoryFiles, Origin};
use crate::source::text::decode;
use folder::LastImport;
use inventory::{Fact, Inventory, Setting, Thing};
use record::{Export, Kind};

/// The script that collects the settings of a cluster.
pub const COLLECTOR: &str = include_str!("collect.ps1");

/// The query that lists the replicas of availability groups.
pub const QUERY: &str = include_str!("query.sql");

/// Size limits, far above any real cluster. Some steps take time proportional to nodes times other objects.
const SIZE_LIMITS: [(Kind, &str, usize); 3] = [
    (Kind::Node, "nodes", 256),
    (Kind::File, "configuration files and folders", 1_000),
    (Kind::Resource, "resources", 60_000),
];

/// Facts that the user supplies because the files may lack them.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// The release of Windows Server, for files that don't name it.
    pub windows: Option<WindowsVersion>,
    /// The cluster to import from files that describe several, by its name or by one of its nodes.
    pub cluster: Option<String>,
    /// The node to which files belong that are not named after a node.
    pub node: Option<String>,
}

/// The result of an import.
#[derive(Debug)]
pub struct Imported {
    /// The contents of [`ESTATE`] and the files it refers to; empty if the exports describe no cluster.
    pub files: MemoryFiles,
    /// The names of those generated files that are scenarios.
    pub scenarios: BTreeSet<String>,
    /// The name of the cluster.
    pub cluster: Option<String>,
    /// The names of its nodes.
    pub nodes: Vec<String>,
    /// The numbers of nodes, roles, resources and accounts, in this order.
    pub counts: [usize; 4],
    /// The name and format of each file that was read.
    pub formats: Vec<(String, &'static str)>,
    /// The keys that are unknown anywhere in the estate.
    pub unknown: BTreeSet<String>,
    /// Findings, remarks and the lines that were not understood.
    pub notes: Notes,
    /// Whether any file is of a known format.
    pub is_recognized: bool,
    /// Whether the files have accounts and no cluster, so that only `[directory]` was written.
    pub has_only_accounts: bool,
}

/// The reason why nothing was imported.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ImportError {
    /// A file that the user named can't be read: its name, and the reason.
    Unreadable(String, String),
    /// The files contradict each other or the output folder, for the given reason.
    Refused(String),
}

/// Whether a file is the export of a cluster, judging by its first lines, or a ZIP archive that contains one.
pub fn is_export(files: &dyn Files, name: &str, origin: Origin) -> bool {
    if !archive::is_archive(files, name, origin) {
        return read::start(files, name, origin).is_ok_and(|start| read::is_export(&start));
    }
    let mut found = false;
    let visited = archive::visit(files, name, origin, &mut |name, entry| {
        found = found || entry.is_ok_and(|entry| is_export(entry, name, Origin::Named));
    });
    // A damaged archive counts as an export, so that the import reports what is wrong with it.
    found || visited.is_err() && origin == Origin::Typed
}

/// Reads every file, and the files in every ZIP archive. A file that can't be read is an error only if it was asked for.
fn read_all(
    files: &dyn Files,
    names: &[(String, Origin)],
    history: &mut read::log::History,
    notes: &mut Notes,
) -> Result<Vec<Export>, ImportError> {
    let mut exports = Vec::new();
    for (name, origin) in names {
        let count = exports.len();
        let result = if archive::is_archive(files, name, *origin) {
            archive::visit(files, name, *origin, &mut |name, entry| match entry
                .and_then(|entry| read::file(entry, name, Origin::Named, history))
            {
                Ok(export) => exports.push(export),
                Err(why) => notes.doubt(name, format!("it was not read: {why}")),
            })
        } else {
            read::file(files, name, *origin, history).map(|export| exports.push(export))
        };
        match result {
            Ok(()) => {}
            Err(why) if *origin == Origin::Typed => return Err(ImportError::Unreadable(name.clone(), why)),
            Err(why) => {
                exports.truncate(count);
                notes.doubt(name, format!("it was not read: {why}"));
            }
        }
    }
    Ok(exports)
}

/// Reads any mix of exports and merges them with the contents of the output folder. The caller writes the files.
pub fn import(
    files: &dyn Files,
    names: &[(String, Origin)],
    options: &Options,
    present: Present<'_>,
) -> Result<Imported, ImportError> {
    let (mut notes, mut history) = (Notes::default(), read::log::History::default());
    let mut exports = read_all(files, names, &mut history, &mut notes)?;
    clusters::keep_one(&mut exports, options.cluster.as_deref()).map_err(ImportError::Refused)?;
    exports.sort_by_key(|export| Reverse(export.time));
    let last = LastImport::of(present).map_err(ImportError::Refused)?;
    let known = names::Names::new(&exports, &last.names);
    let mut inventory = merge::merge(&exports, &known, options.node.as_deref(), &mut notes);
    health::report(&inventory, &mut notes);
    if let Some(windows) = options.windows {
        let at = "--windows-server".to_owned();
        inventory
            .entry(Kind::Cluster, &[], &at)
            .facts
            .insert("Release".to_owned(), Fact { value: Setting::text(windows.name()), at });
    }
    last.require_same_cluster(&inventory, present).map_err(ImportError::Refused)?;
    last.add_to(&mut inventory, &mut notes);
    let cluster = inventory.cluster_name().map(str::to_owned);
    if let Some((_, what, most)) =
        SIZE_LIMITS.iter().find(|(kind, _, most)| inventory.all(*kind).len() > *most)
    {
        return Err(ImportError::Refused(format!("the files have more than {most} {what}")));
    }
    failovers::add_times(&history, &mut inventory, &mut notes);
    let counts = [Kind::Node, Kind::Group, Kind::Resource, Kind::Account].map(|kind| {
        let is_written = |one: &&&Thing| kind != Kind::Resource || one.has("group") || one.is_shared_volume();
        inventory.all(kind).iter().filter(is_written).count()
    });
    let has_only_accounts = inventory.has_only_accounts();
    let (mut files, unknown) = if has_only_accounts {
        let estate = present(ESTATE).map_err(ImportError::Refused)?.and_then(|bytes| decode(bytes).ok());
        let text = estate.map(|estate| estate.text).unwrap_or_default();
        (estate::write_directory(&inventory, &text, &mut notes), BTreeSet::new())
    } else {
        estate::write(&inventory, &mut notes)
    };
    let scenarios = failovers::add_scenarios(&history, &mut files, &mut notes);
    if describes_cluster(&inventory, &exports)
        || has_only_accounts
        || present(ESTATE).map_err(ImportError::Refused)?.is_some()
    {
        last.update(&mut files, &inventory, known, present, &mut notes).map_err(ImportError::Refused)?;
    } else {
        files.0.clear();
    }
    let is_recognized = exports.iter().any(|export| export.is_recognized);
    let formats = exports.into_iter().map(|export| (export.name, export.format)).collect();
    let nodes = inventory.all(Kind::Node).iter().map(|node| node.name().to_owned()).collect();
    Ok(Imported {
        files,
        scenarios,
        cluster,
        nodes,
        counts,
        formats,
        unknown,
        notes,
        is_recognized,
        has_only_accounts,
    })
}

/// Whether the files have enough for an estate. A log or a node's own files only add to one.
fn describes_cluster(inventory: &Inventory, exports: &[Export]) -> bool {
    let has_any = |kind| !inventory.all(kind).is_empty();
    let is_described = |kind| {
        exports.iter().flat_map(|export| &export.records).any(|record| record.recognized() == Some(kind))
    };
    has_any(Kind::Group)
        || has_any(Kind::Resource)
        || inventory
            .cluster()
            .is_some_and(|cluster| cluster.facts.keys().any(|key| key.starts_with(char::is_lowercase)))
        || [Kind::Node, Kind::Network, Kind::Interface]
            .into_iter()
            .any(|kind| inventory.listed.contains(&kind) || has_any(kind) && is_described(kind))
}
