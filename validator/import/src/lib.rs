//! Converts the exports of a real cluster into an estate. The entry point is [`import()`].
//!
//! `read` parses each format into records, `merge` combines them into one inventory, `implied` adds what
//! follows from that, `estate` writes the files, and `folder` merges those with the user's earlier edits.
//!
//! `instances` merges what each SQL Server reports, by source, time and completeness. `chain` imports the facts
//! about a chain of calls. `outage` reads an export that was taken during one. The collector `collect.ps1` and the replica query `query.sql` are in this folder too.
//!
//! [`redact`] copies an estate without its names. This crate uses the simulator,
//! `callboard-check`, `callboard-logs` and `callboard-tsql`.

mod answers;
mod archive;
mod cells;
mod chain;
mod clusters;
mod collector_parts;
mod collector_text;
mod databases;
mod estate;
mod failovers;
mod folder;
mod group_kinds;
mod health;
mod hosts;
mod implied;
mod instances;
mod inventory;
mod kept;
mod keys;
mod leftovers;
mod listed_databases;
mod merge;
mod names;
mod notes;
mod numbers;
mod origin;
mod outage;
mod parts;
mod read;
mod recognize;
mod record;
pub mod redact;
mod replica_states;
mod replicas;
mod report;
mod results;
mod script_errors;
mod states;
mod times;
mod update;
mod views;
mod warnings;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use callboard_check::source::files::{FileNameOrigin, Files, MemoryFiles};
use callboard_check::source::text::decode;
use callboard_check::survey::trusts;
use callboard_check::words::names::same_name;
use callboard_sim::model::version::WindowsVersion;

pub use archive::has_zip_signature;
pub use archive::{ArchiveSource, stream_archived_files};
pub use chain::{ChainQuestion, CheckSite, UNNAMED_HOLDER, site_of_check, why_checks_prove_nothing};
pub use chain::{ChainSummary, CheckOutput, CheckResult, describe_check};
pub use collector_parts::{COLLECTOR_PARTS, CollectorPart, Relevance};
pub use estate::ESTATE_FILE_NAME;
pub use folder::{OutputFolderReader, STATE_FILE_NAME, files_as_imported};
pub use instances::{ClusterInstances, Denial, Right};
pub use notes::{Note, Notes};
pub use parts::{ClusterNames, ExportPart, PartCondition};
pub use read::formats::{
    FileCommand, ForeignFile, describe_binary_file, describe_foreign_file, identify, identify_foreign_file,
    is_log,
};
pub use report::notes_to_report;
pub use script_errors::{ErrorSource, ScriptError};

use folder::LastImport;
use inventory::{Fact, FactValue, Inventory, InventoryObject};
use record::{ObjectKind, ParsedExport};

/// The text of `collect.ps1`, the PowerShell script that exports the settings of a cluster.
pub const EXPORT_SCRIPT_TEXT: &str = collector_text::TEXT;

/// The name in [`Imported::formats`] of a file of `collect.ps1` that includes SQL Server.
pub const COLLECTED_ALL_FORMAT: &str = "collect.ps1 with SQL Server";

/// The T-SQL query that lists availability groups with their replicas, and the cluster as SQL Server sees it.
pub const REPLICA_QUERY: &str = include_str!("query.sql");

/// The largest numbers of objects that an import accepts, far above any real cluster. Some steps take time
/// proportional to nodes times other objects.
const OBJECT_COUNT_LIMITS: [(ObjectKind, &str, usize); 6] = [
    (ObjectKind::AvailabilityGroup, "availability groups", 1_000),
    (ObjectKind::ListenerAddress, "addresses of listeners", 2_000),
    (ObjectKind::Network, "networks", 4_000),
    (ObjectKind::Node, "nodes", 256),
    (ObjectKind::File, "configuration files and folders", 1_000),
    (ObjectKind::Resource, "resources", 60_000),
];

/// The options of an import: information that the user supplies because the exports may lack it.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// The release of Windows Server to assume if the exports don't name it.
    pub windows: Option<WindowsVersion>,
    /// The cluster to import from files that describe several, by its name or by one of its nodes.
    pub cluster: Option<String>,
    /// The node that a per-node export belongs to if its file is not named after one.
    pub node: Option<String>,
}

/// The result of an import.
#[derive(Debug)]
pub struct Imported {
    /// The generated estate file ([`ESTATE_FILE_NAME`]) and the files it refers to. Empty if the exports
    /// describe no cluster.
    pub files: MemoryFiles,
    /// The names of the generated scenario files, one for each role move in the cluster logs.
    pub scenarios: BTreeSet<String>,
    /// The name of the cluster.
    pub cluster: Option<String>,
    /// The names of the imported cluster's nodes.
    pub node_names: Vec<String>,
    /// The numbers of nodes, roles, resources and accounts, in this order.
    pub counts: [usize; 4],
    /// The number of those roles that every cluster has: the core group and Available Storage.
    pub built_in_groups: usize,
    /// The name and format of each file that was read.
    pub formats: Vec<(String, &'static str)>,
    /// The keys that the generated estate marks as unknown, because no export has their values.
    pub unknown: BTreeSet<String>,
    /// The import's messages to the user: problems found, decisions made, and lines that were not understood.
    pub notes: Notes,
    /// Whether at least one input file is in a known export format.
    pub is_recognized: bool,
    /// Whether the exports have directory accounts but no cluster, so that only `[directory]` was written.
    pub has_only_accounts: bool,
    /// What the files say about a chain of calls, if any is about one.
    pub chain: Option<ChainSummary>,
}

/// The reason why nothing was imported.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ImportError {
    /// A file that the user named can't be read: its name, and the reason.
    Unreadable(String, String),
    /// The exports contradict each other or the output folder, or exceed a size limit. Holds the message.
    Refused(String),
}

/// Reads the first lines of a file, by which its format is detected.
pub fn read_file_start(files: &dyn Files, name: &str, origin: FileNameOrigin) -> Result<String, String> {
    read::read_file_start(files, name, origin)
}

/// Whether a file is the export of a cluster, judging by its first lines, or a ZIP archive that contains one.
pub fn is_export(files: &dyn Files, name: &str, origin: FileNameOrigin) -> bool {
    if !archive::is_archive(files, name, origin) {
        return read::read_file_start(files, name, origin).is_ok_and(|start| {
            read::formats::looks_like_export(&start) || read::is_meant_as_export(name, origin, &start)
        });
    }
    let mut found = false;
    let visited = archive::visit_entries(files, name, origin, &mut |name, entry| {
        found = found || entry.is_ok_and(|entry| is_export(entry, name, FileNameOrigin::Named));
    });
    // A damaged archive counts as an export, so that the import reports what is wrong with it.
    found || visited.is_err() && origin == FileNameOrigin::Typed
}

/// Whether a file has accounts of the directory, and no object of a cluster.
pub fn has_only_accounts(files: &dyn Files, name: &str) -> bool {
    read::read_export(files, name, FileNameOrigin::Typed, &mut Default::default()).is_ok_and(|export| {
        let kinds = export.records.iter().filter_map(|record| record.infer_kind());
        let mut kinds = kinds.filter(|kind| *kind != ObjectKind::Other).peekable();
        kinds.peek().is_some() && kinds.all(|kind| kind == ObjectKind::Account)
    })
}

/// Whether a file is an estate that rests on the answers of `callboard new cluster`.
pub fn is_from_answers(files: &dyn Files, name: &str) -> bool {
    read_file_start(files, name, FileNameOrigin::Typed).is_ok_and(|text| answers::extract(&text).is_some())
}

/// Whether an import would take anything from a file.
pub fn has_facts(files: &dyn Files, name: &str) -> bool {
    is_export(files, name, FileNameOrigin::Typed)
        || read::read_export(files, name, FileNameOrigin::Typed, &mut Default::default())
            .is_ok_and(|export| export.has_known_format)
}

/// Reads every file, and the files in every ZIP archive. An unreadable file is an error only if the user
/// named it directly.
fn read_exports(
    files: &dyn Files,
    names: &[(String, FileNameOrigin)],
    history: &mut read::log::LoggedTimesAndMoves,
    notes: &mut Notes,
) -> Result<Vec<ParsedExport>, ImportError> {
    let mut exports = Vec::new();
    for (name, origin) in names {
        let count = exports.len();
        let result = if archive::is_archive(files, name, *origin) {
            archive::visit_entries(files, name, *origin, &mut |name, entry| match entry
                .and_then(|entry| read::read_export(entry, name, FileNameOrigin::Named, history))
            {
                Ok(export) => exports.push(export),
                Err(why) => notes.push_unread_file(name, why),
            })
        } else {
            read::read_export(files, name, *origin, history).map(|export| exports.push(export))
        };
        match result {
            Ok(()) => {}
            Err(why) if *origin == FileNameOrigin::Typed => {
                return Err(ImportError::Unreadable(name.clone(), why));
            }
            Err(why) => {
                exports.truncate(count);
                notes.push_unread_file(name, why);
            }
        }
    }
    Ok(exports)
}

/// Reads any mix of exports and merges them with the contents of the output folder. The caller writes the
/// files.
pub fn import(
    files: &dyn Files,
    names: &[(String, FileNameOrigin)],
    options: &Options,
    read_output_file: OutputFolderReader<'_>,
) -> Result<Imported, ImportError> {
    let (mut notes, mut history) = (Notes::default(), read::log::LoggedTimesAndMoves::default());
    let mut exports = read_exports(files, names, &mut history, &mut notes)?;
    adopt_named_estate(files, names, &mut exports);
    chain::import(exports, notes, read_output_file, |exports, notes, read_output_file| {
        import_cluster(exports, &history, notes, options, read_output_file)
    })
}

/// Treats an estate that is named beside exports as a chain file is treated: their facts are added to it.
fn adopt_named_estate(files: &dyn Files, names: &[(String, FileNameOrigin)], exports: &mut [ParsedExport]) {
    if !exports.iter().any(|export| export.has_known_format && export.chain.is_none()) {
        return;
    }
    for export in exports.iter_mut().filter(|export| !export.has_known_format) {
        if names.iter().any(|(name, origin)| *name == export.name && *origin == FileNameOrigin::Typed)
            && let Some((format, [FileCommand::Validate])) = identify(files, &export.name)
            && let Ok(Ok(file)) = files.read(&export.name).map(decode)
        {
            export.format = format;
            export.findings.clear();
            export.chain = Some(chain::ChainPart::Description(file.text));
        }
    }
}

/// Imports the exports of a cluster and of directory accounts.
fn import_cluster(
    mut exports: Vec<ParsedExport>,
    history: &read::log::LoggedTimesAndMoves,
    mut notes: Notes,
    options: &Options,
    read_output_file: OutputFolderReader<'_>,
) -> Result<Imported, ImportError> {
    results::correct_server_names(&mut exports);
    clusters::select_cluster(&mut exports, options.cluster.as_deref()).map_err(ImportError::Refused)?;
    exports.sort_by_key(|export| Reverse(export.export_time));
    let is_recognized = exports.iter().any(|export| export.has_known_format);
    let formats = exports.iter().map(|export| (export.name.clone(), export.format)).collect();
    let (state, mut earlier) = outage::Present::split_off(&mut exports);
    add_other_nodes(&mut exports);
    add_other_nodes(&mut earlier);
    let present_count = exports.len();
    exports.append(&mut earlier);
    for export in &exports {
        notes.script_errors.extend(export.errors.iter().map(|error| (export.name.clone(), error.clone())));
        notes.denials.extend(instances::find_denials(export));
    }
    let mut last = LastImport::load(read_output_file).map_err(ImportError::Refused)?;
    let present = read_output_file(ESTATE_FILE_NAME).map_err(ImportError::Refused)?;
    let present = present.and_then(|bytes| decode(bytes).ok()).map(|file| file.text.replace("\r\n", "\n"));
    let present = present.unwrap_or_default();
    let domains = trusts::of_text(&present);
    let own_domain = domains.domain_names().next();
    let name_index = names::ObjectNameIndex::new(&exports, &last.names, own_domain);
    last.add_domains_to_accounts(&name_index);
    if own_domain.is_none() {
        report_several_domains(&exports, &mut notes);
    }
    let new_listings = instances::read_listings(&exports, &last.listings, &mut notes);
    let rounds = results::Rounds::new(&exports, &last.listings);
    let (newest, earlier) = exports.split_at_mut(present_count);
    results::drop_superseded(newest, &last.listings, &mut notes);
    let mut inventory = merge::merge_exports(newest, &name_index, options.node.as_deref(), &mut notes);
    state.add_nodes(&mut inventory);
    if !earlier.is_empty() {
        results::drop_superseded(earlier, &last.listings, &mut notes);
        let objects = merge::merge_exports(earlier, &name_index, options.node.as_deref(), &mut notes);
        last.require_same_cluster(&objects, read_output_file).map_err(ImportError::Refused)?;
        last.add_earlier_exports(objects, &mut notes);
    }
    if let Some(windows) = options.windows {
        let at = "--windows-server".to_owned();
        inventory
            .get_or_insert(ObjectKind::Cluster, &[], &at)
            .facts
            .insert("Release".to_owned(), Fact { value: FactValue::from_text(windows.name()), at });
    }
    last.require_same_cluster(&inventory, read_output_file).map_err(ImportError::Refused)?;
    last.forget_outdated_states(&state);
    last.add_previous_facts(&mut inventory, &mut notes);
    state.update(&mut inventory);
    last.warnings = warnings::carry_over(std::mem::take(&mut last.warnings), &exports, &mut notes);
    collector_parts::weigh_unread(&inventory, &mut notes);
    collector_parts::note_skipped(&exports, &mut inventory, &mut notes);
    health::report_unhealthy_states(&inventory, &mut notes);
    replica_states::complete(&mut inventory, &rounds, &mut notes);
    last.listings.extend(new_listings);
    last.links.update(&exports);
    last.listings =
        instances::add_instances(std::mem::take(&mut last.listings), &last.links, &mut inventory, &mut notes);
    replica_states::report_unexplained_disconnections(&inventory, &mut notes);
    last.roster.update(&exports, &inventory);
    last.roster.report(&inventory, &last.listings, &mut notes);
    instances::report_stopped_partners(&inventory, &last.listings, &mut notes);
    let cluster = inventory.cluster_name().map(str::to_owned);
    check_counts(&inventory)?;
    failovers::add_measured_times(history, &mut inventory, &mut notes);
    let (stated, inventory) = (&inventory, implied::complete(&inventory, &mut notes));
    check_counts(&inventory)?;
    let mut counts =
        [ObjectKind::Node, ObjectKind::Group, ObjectKind::Resource, ObjectKind::Account].map(|kind| {
            let is_written = |object: &&&InventoryObject| {
                kind != ObjectKind::Resource || object.has_fact("group") || object.is_shared_volume()
            };
            inventory.objects_of_kind(kind).iter().filter(is_written).count()
        });
    let built_in_groups = inventory
        .objects_of_kind(ObjectKind::Group)
        .into_iter()
        .filter(|one| estate::is_built_in(one))
        .count();
    let has_only_accounts = inventory.has_only_accounts();
    let (mut files, mut unknown) = if has_only_accounts {
        (estate::generate_directory_estate(&inventory, &present, own_domain, &mut notes), BTreeSet::new())
    } else {
        estate::generate_estate(&inventory, &mut notes)
    };
    let scenarios = failovers::add_scenarios(history, &mut files, &mut notes);
    if !has_only_accounts {
        estate::append_warnings(&mut files, &notes);
    }
    if describes_cluster(&inventory, &exports)
        || state.lacks_quorum()
        || has_only_accounts
        || read_output_file(ESTATE_FILE_NAME).map_err(ImportError::Refused)?.is_some()
    {
        last.add_answers(&present, &mut files, &inventory);
        last.merge_user_edits(&mut files, stated, name_index, read_output_file, &mut notes)
            .map_err(ImportError::Refused)?;
    } else {
        files.0.clear();
    }
    // What the estate in the folder states is not missing.
    if !has_only_accounts && let Ok(stated) = present.parse::<toml::Table>() {
        unknown.retain(|key| key != "windows-server" || !stated.contains_key(key));
        if counts[0] == 0 {
            counts[0] = stated.get("node").and_then(toml::Value::as_array).map_or(0, Vec::len);
        }
    }
    let nodes =
        inventory.objects_of_kind(ObjectKind::Node).iter().map(|node| node.name().to_owned()).collect();
    Ok(Imported {
        files,
        scenarios,
        cluster,
        node_names: nodes,
        counts,
        built_in_groups,
        formats,
        unknown,
        notes,
        is_recognized,
        has_only_accounts,
        chain: None,
    })
}

/// Makes an export of what the collector has read on each other node, and puts the newest first.
fn add_other_nodes(exports: &mut Vec<ParsedExport>) {
    let other_nodes =
        Vec::from_iter(exports.iter_mut().flat_map(|export| std::mem::take(&mut export.other_nodes)));
    exports.extend(other_nodes);
    exports.sort_by_key(|export| Reverse(export.export_time));
}

/// Reports that accounts, or those whose delegation they accept, are in several domains while the estate has one.
fn report_several_domains(exports: &[ParsedExport], notes: &mut Notes) {
    let mut first = None;
    for export in exports {
        for domain in export.records.iter().flat_map(read::directory::domains_of_account) {
            let first = first.get_or_insert_with(|| domain.clone());
            if !same_name(first, &domain) {
                let text = format!(
                    "the accounts of {first} and {domain} are taken for those of one domain, so namesakes count as one. Add a [[directory.trust]] to the estate, and import again"
                );
                return notes.push_unreliable_data_finding(&export.name, text);
            }
        }
    }
}

fn check_counts(inventory: &Inventory) -> Result<(), ImportError> {
    match OBJECT_COUNT_LIMITS.iter().find(|(kind, _, limit)| inventory.objects_of_kind(*kind).len() > *limit)
    {
        Some((_, noun, limit)) => {
            Err(ImportError::Refused(format!("the files have more than {limit} {noun}")))
        }
        None => Ok(()),
    }
}

/// Whether the exports say enough about a cluster to generate an estate. A log, or a node's registry export
/// or configuration file, can only add to an existing estate.
fn describes_cluster(inventory: &Inventory, exports: &[ParsedExport]) -> bool {
    let has_any = |kind| !inventory.objects_of_kind(kind).is_empty();
    let is_described = |kind| {
        exports.iter().flat_map(|export| &export.records).any(|record| record.infer_kind() == Some(kind))
    };
    has_any(ObjectKind::Group)
        || has_any(ObjectKind::Resource)
        || inventory
            .cluster()
            .is_some_and(|cluster| cluster.facts.keys().any(|key| key.starts_with(char::is_lowercase)))
        || [ObjectKind::Node, ObjectKind::Network, ObjectKind::Interface]
            .into_iter()
            .any(|kind| inventory.listed_object_kinds.contains(&kind) || has_any(kind) && is_described(kind))
}
