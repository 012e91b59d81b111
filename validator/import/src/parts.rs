//! Reads a file once, and says which cluster each part of it is about, so that a folder with the files of
//! many clusters can be sorted before anything is imported.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::source::files::{FileNameOrigin, Files};
use callboard_check::words::names::folded;

use super::group_kinds::GroupKind;
use super::outage::Sighting;
use super::read::log::LoggedTimesAndMoves;
use super::record::{ExportRecord, ParsedExport};
use super::results::{self, QueryResult};
use super::views::{View, member_node};
use super::{ImportError, Imported, Notes, Options, archive, chain, clusters, read};

/// The most clusters in a file that is not a query result. Each costs a pass over the file.
const MAX_LISTED_CLUSTERS: usize = 100;

/// A file, or the rows of one server or cluster in a file that has those of several clusters.
#[derive(Debug)]
pub struct ExportPart {
    /// The name of the file. That of an archived one begins with the name of its archive.
    pub file: String,
    /// Whether it describes a cluster by itself. Other files, such as registry exports, only add to one.
    pub is_export: bool,
    /// Whether the file has other parts.
    pub is_split: bool,
    /// What its query results say about their cluster.
    pub names: ClusterNames,
    /// The servers that answered the query, each with the time that it states, in Unix seconds.
    pub results: Vec<(String, Option<i64>)>,
    /// The time that the whole file states.
    pub time: Option<i64>,
    /// Whether it shows a node without quorum or a group without a primary, and so may lack the configuration.
    pub shows_outage: bool,
    /// How much of it was read.
    pub condition: PartCondition,
    origin: FileNameOrigin,
    /// `None` for what is read with its cluster: a log, an archive, or a file about a chain of calls.
    parsed: Option<ParsedExport>,
}

/// The names by which a cluster is recognized.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ClusterNames {
    /// The name of the cluster.
    pub cluster: Option<String>,
    /// The folded names of its nodes.
    pub nodes: BTreeSet<String>,
    /// The folded names of its replicas.
    pub replicas: BTreeSet<String>,
    /// The folded names of all instances with a replica, also in groups that were not read.
    pub instances: BTreeSet<String>,
}

/// How much of a file was read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PartCondition {
    /// All of it.
    Read,
    /// Rows are damaged or cut off.
    Damaged,
    /// Nothing, for this reason.
    Unreadable(String),
    /// Nothing, because it is a text of some other kind.
    Foreign,
}

impl ClusterNames {
    fn of<'a>(rows: impl Iterator<Item = &'a ExportRecord>) -> ClusterNames {
        let mut names = ClusterNames::default();
        for row in rows {
            if let Some(replica) = results::replica_name(row) {
                // The replicas of a distributed group are groups.
                if GroupKind::of(row) != Some(GroupKind::Distributed) {
                    names.replicas.insert(folded(replica));
                }
                continue;
            }
            names.instances.extend(row.sql_value(&["instancename"]).map(folded));
            names.nodes.extend(member_node(row).map(folded));
            if names.cluster.is_none() {
                names.cluster = row.cluster_name().map(str::to_owned);
            }
        }
        names
    }
}

impl ExportPart {
    /// Reads a file. A saved answer of callboard has no parts.
    pub fn read(files: &dyn Files, name: &str, origin: FileNameOrigin) -> Vec<ExportPart> {
        let unparsed = |is_export, condition| ExportPart {
            file: name.to_owned(),
            is_export,
            is_split: false,
            names: ClusterNames::default(),
            results: Vec::new(),
            time: None,
            shows_outage: false,
            condition,
            origin,
            parsed: None,
        };
        let whole = || vec![unparsed(super::is_export(files, name, origin), PartCondition::Read)];
        if archive::is_archive(files, name, origin) {
            return Self::read_archived_results(files, name, origin).unwrap_or_else(|| {
                // It may hold a whole cluster, so it counts as an export.
                archive_failure(files, name, origin)
                    .map_or_else(whole, |why| vec![unparsed(true, PartCondition::Unreadable(why))])
            });
        }
        if name.to_lowercase().ends_with(".zip") && !super::is_export(files, name, origin) {
            return vec![unparsed(
                true,
                PartCondition::Unreadable("it is no ZIP archive; copy it again".to_owned()),
            )];
        }
        let start = read::read_file_start(files, name, origin).unwrap_or_default();
        if name.to_lowercase().ends_with(".log") && !read::formats::is_listing(&start) {
            return whole();
        }
        if is_saved_answer(&start) {
            return Vec::new();
        }
        let is_export =
            read::formats::looks_like_export(&start) || read::is_meant_as_export(name, origin, &start);
        let mut history = LoggedTimesAndMoves::default();
        let export = match read::read_export(files, name, origin, &mut history) {
            Ok(export) => export,
            Err(why) => return vec![unparsed(is_export, PartCondition::Unreadable(why))],
        };
        if export.chain.is_some() || !history.moves.is_empty() || !history.start_and_stop_durations.is_empty()
        {
            return vec![unparsed(is_export, PartCondition::Read)];
        }
        let exports = split(export);
        let is_split = exports.len() > 1;
        let to_part = |export: ParsedExport| {
            let results = results::split(&export);
            let mut part = unparsed(is_export, condition_of(&export, &start));
            part.is_split = is_split;
            part.names = ClusterNames::of(results.iter().flat_map(|result| result.rows(&export)));
            let sighting = Sighting::of(&export);
            part.shows_outage = sighting.shows_outage();
            part.names.nodes.extend(sighting.nodes_without_quorum());
            part.results =
                results.into_iter().filter_map(|one| Some((one.server?, one.origin.time))).collect();
            part.time = export.export_time.map(|time| time.as_second());
            part.parsed = Some(export);
            part
        };
        exports.into_iter().map(to_part).collect()
    }

    /// Returns the errors that it has in place of results.
    pub fn errors(&self) -> &[super::ScriptError] {
        self.parsed.as_ref().map_or(&[], |export| &export.errors)
    }

    /// Returns what its servers have withheld from the query.
    pub fn denials(&self) -> Vec<super::Denial> {
        self.parsed.as_ref().map_or_default(super::instances::find_denials)
    }

    /// Whether it is empty or no text, so that only its name can tell whether it was meant as a result.
    pub fn is_blank(&self) -> bool {
        matches!(self.condition, PartCondition::Unreadable(_))
            && !self.is_export
            && self.parsed.as_ref().is_some_and(|export| !export.has_failed_query)
    }

    /// Reads an archive of query results like a merged file. Returns `None` for any other archive.
    fn read_archived_results(
        files: &dyn Files,
        name: &str,
        origin: FileNameOrigin,
    ) -> Option<Vec<ExportPart>> {
        let mut parts = Vec::new();
        let mut has_only_results = true;
        let mut read = |entry: &str, content: Result<&dyn Files, String>| match content {
            Ok(content) if has_only_results => {
                let found = Self::read(content, entry, FileNameOrigin::Named);
                has_only_results = found.iter().all(|part| {
                    part.condition != PartCondition::Read
                        || !part.results.is_empty()
                        || !part.names.replicas.is_empty()
                });
                parts.extend(found);
            }
            _ => has_only_results = false,
        };
        archive::visit_entries(files, name, origin, &mut read).ok()?;
        let is_split = parts.iter().filter(|part| part.is_export).count() > 1;
        parts.iter_mut().for_each(|part| part.is_split |= is_split);
        (has_only_results && parts.iter().any(|part| !part.results.is_empty())).then_some(parts)
    }

    /// Imports the parts of one cluster, as [`super::import`] does with their files.
    pub fn import(
        files: &dyn Files,
        parts: &[&ExportPart],
        options: &Options,
    ) -> Result<Imported, ImportError> {
        let mut notes = Notes::default();
        let mut history = LoggedTimesAndMoves::default();
        let mut exports = Vec::new();
        for part in parts {
            match &part.parsed {
                Some(export) => exports.push(copy(export)),
                None => {
                    let name = [(part.file.clone(), part.origin)];
                    exports.extend(super::read_exports(files, &name, &mut history, &mut notes)?);
                }
            }
        }
        chain::import(exports, notes, &|_| Ok(None), |exports, notes, read_output_file| {
            super::import_cluster(exports, &history, notes, options, read_output_file)
        })
    }
}

/// Returns the reason why an archive cannot be opened, or why none of its files can be read.
fn archive_failure(files: &dyn Files, name: &str, origin: FileNameOrigin) -> Option<String> {
    let (mut failure, mut has_readable) = (None, false);
    let visited = archive::visit_entries(files, name, origin, &mut |_, content| match content {
        Ok(_) => has_readable = true,
        Err(why) => failure = Some(why),
    });
    visited.err().or(failure.filter(|_| !has_readable))
}

fn is_saved_answer(start: &str) -> bool {
    let head: String = start.chars().filter(char::is_ascii_graphic).take(40).collect();
    head.starts_with(r#"{"answer":{"schema":"answer/"#)
}

fn condition_of(export: &ParsedExport, start: &str) -> PartCondition {
    // Any login may read the name and version of the server.
    let is_refused = export.has_failed_query
        && !export.errors.is_empty()
        && export.records.iter().all(|row| View::of(row) == Some(View::Server));
    if export.has_known_format && !is_refused {
        return if export.has_lost_rows() { PartCondition::Damaged } else { PartCondition::Read };
    }
    match export.findings.first() {
        Some((_, why)) if export.has_failed_query => PartCondition::Unreadable(why.clone()),
        _ if start.trim().is_empty() => PartCondition::Unreadable("it is empty".to_owned()),
        _ if start.contains(|c| c < '\t') => PartCondition::Unreadable("it is not text".to_owned()),
        _ => PartCondition::Foreign,
    }
}

/// Returns what holds for every part of a file.
fn without_rows(export: &ParsedExport) -> ParsedExport {
    ParsedExport {
        name: export.name.clone(),
        format: export.format,
        has_known_format: export.has_known_format,
        records: Vec::new(),
        instance_facts: Vec::new(),
        visit: None,
        chain: None,
        checks: None,
        fully_listed_kinds: export.fully_listed_kinds.clone(),
        omits_default_values: export.omits_default_values,
        export_time: export.export_time,
        lacks_utc_offset: export.lacks_utc_offset,
        findings: Vec::new(),
        skipped_items: Vec::new(),
        skipped_overflow_count: export.skipped_overflow_count,
        unreadable_row_lines: Vec::new(),
        truncated_listing: export.truncated_listing,
        has_failed_query: false,
        errors: Vec::new(),
        unread_parts: export.unread_parts.clone(),
        skipped_parts: export.skipped_parts.clone(),
        other_nodes: Vec::new(),
    }
}

fn copy(export: &ParsedExport) -> ParsedExport {
    ParsedExport {
        records: export.records.clone(),
        instance_facts: export.instance_facts.clone(),
        visit: export.visit.clone(),
        findings: export.findings.clone(),
        skipped_items: export.skipped_items.clone(),
        unreadable_row_lines: export.unreadable_row_lines.clone(),
        has_failed_query: export.has_failed_query,
        errors: export.errors.clone(),
        other_nodes: export.other_nodes.iter().map(copy).collect(),
        ..without_rows(export)
    }
}

/// Splits a file that describes several clusters.
fn split(mut export: ParsedExport) -> Vec<ParsedExport> {
    let results = results::split(&export);
    if results.is_empty() {
        return split_listings(export);
    }
    let names = results.iter().map(|result| ClusterNames::of(result.rows(&export)));
    let names: Vec<ClusterNames> = names.filter(|names| !names.nodes.is_empty()).collect();
    let is_one_cluster = names.windows(2).all(|pair| {
        let named = pair[0].cluster.as_ref().zip(pair[1].cluster.as_ref());
        !pair[0].nodes.is_disjoint(&pair[1].nodes) && named.is_none_or(|(a, b)| folded(a) == folded(b))
    });
    if is_one_cluster {
        return vec![export];
    }
    results::correct_server_names(std::slice::from_mut(&mut export));
    results::assign_clusters(std::slice::from_mut(&mut export));
    let results = results::split(&export);
    split_by_server(export, &results)
}

fn split_listings(export: ParsedExport) -> Vec<ParsedExport> {
    let names: BTreeSet<String> =
        export.records.iter().filter_map(ExportRecord::cluster_name).map(folded).collect();
    if !(2..=MAX_LISTED_CLUSTERS).contains(&names.len()) {
        return vec![export];
    }
    let select = |name: Option<&str>| {
        let mut exports = vec![copy(&export)];
        clusters::select_cluster(&mut exports, name).ok()?;
        exports.pop()
    };
    // One of the names may be that of a node.
    if select(None).is_some() {
        return vec![export];
    }
    let parts: Option<Vec<ParsedExport>> = names.iter().map(|name| select(Some(name))).collect();
    parts.unwrap_or_else(|| vec![export])
}

fn split_by_server(mut export: ParsedExport, results: &[QueryResult]) -> Vec<ParsedExport> {
    let mut facts: Vec<_> = std::mem::take(&mut export.instance_facts).into_iter().map(Some).collect();
    let mut parts = Vec::new();
    let mut part_by_line = BTreeMap::new();
    for (number, result) in results.iter().enumerate() {
        let mut part = without_rows(&export);
        part.records = result.records.iter().map(|at| std::mem::take(&mut export.records[*at])).collect();
        part.instance_facts = result.facts.iter().filter_map(|at| facts[*at].take()).collect();
        part_by_line.extend(part.records.iter().map(|row| (row.line, number)));
        part_by_line.extend(part.instance_facts.iter().map(|fact| (fact.line, number)));
        parts.push(part);
    }
    // The rows of a server stand together, so a damaged row belongs to one of its neighbors.
    let neighbors = |line: usize| -> BTreeSet<usize> {
        let above = part_by_line.range(..=line).next_back();
        above.into_iter().chain(part_by_line.range(line..).next()).map(|(_, part)| *part).collect()
    };
    let damaged: BTreeSet<usize> = export.unreadable_row_lines.iter().copied().collect();
    for line in &damaged {
        neighbors(*line).into_iter().for_each(|part| parts[part].unreadable_row_lines.push(*line));
    }
    for item in &export.skipped_items {
        neighbors(item.0).into_iter().for_each(|part| parts[part].skipped_items.push(item.clone()));
    }
    let mut errors = ParsedExport {
        has_known_format: false,
        has_failed_query: true,
        errors: export.errors.clone(),
        ..without_rows(&export)
    };
    for finding in export.findings {
        if part_by_line.contains_key(&finding.0) || damaged.contains(&finding.0) {
            neighbors(finding.0).into_iter().for_each(|part| parts[part].findings.push(finding.clone()));
        } else if export.has_failed_query {
            errors.findings.push(finding);
        } else {
            parts.iter_mut().for_each(|part| part.findings.push(finding.clone()));
        }
    }
    if !errors.findings.is_empty() {
        parts.push(errors);
    }
    parts
}
