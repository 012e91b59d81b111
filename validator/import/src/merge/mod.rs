//! Combines the records of all export files into one list of cluster objects. The newest file to state a value
//! wins, and a conflict is reported. If neither file is known to be newer, the value is unknown.

mod identify;
mod properties;

use std::collections::{BTreeMap, BTreeSet};

use super::inventory::{ExportCoverage, Inventory, SHARED_VOLUME_MARKER_PROPERTY};
use super::names::ObjectNameIndex;
use super::notes::{Note, Notes};
use super::record::{ExportRecord, ObjectKind, ParsedExport, is_guid};
use super::{replicas, views};

const TRUNCATION_ADVICE: &str =
    "is cut; export with `| Format-Table -AutoSize | Out-String -Width 999`, or as CSV";

/// Combines the records of all exports into one list of cluster objects. `node` is the node that a per-node
/// export, such as a registry export, belongs to if its file name contains none.
pub(super) fn merge_exports(
    exports: &[ParsedExport],
    names: &ObjectNameIndex,
    node: Option<&str>,
    notes: &mut Notes,
) -> Inventory {
    let mut inventory = Inventory::default();
    let mut disputed = BTreeSet::new();
    let export_times =
        exports.iter().rev().map(|export| (export.name.as_str(), export.export_time)).collect();
    for export in exports {
        for (line, unread) in &export.unread_parts {
            let note = Note::new(&format!("{}:{line}", export.name), unread.to_string());
            notes.findings.push(Note { unread_part: Some(unread.clone()), ..note });
        }
        export
            .findings
            .iter()
            .for_each(|(line, text)| notes.push_finding(&format!("{}:{line}", export.name), text.clone()));
        export.skipped_items.iter().for_each(|(line, text)| {
            notes.push_skipped_input(&format!("{}:{line}", export.name), text.clone());
        });
        if export.lacks_utc_offset {
            notes.push_assumption(format!("a `Time` without an offset in {} is UTC", export.name));
        }
        if export.skipped_overflow_count > 0 {
            notes.push_skipped_input(
                &export.name,
                format!("further lines: {}", export.skipped_overflow_count),
            );
        }
        // The exports are sorted newest first, so the inventory holds only newer facts at this point.
        let newer = export.export_time.map(|_| inventory.export_coverage());
        inventory.fully_listed_kinds.extend(&export.fully_listed_kinds);
        inventory.listed_object_kinds.extend(&export.fully_listed_kinds);
        let node = names.node_of_file(&export.name).or(node);
        let owner_kinds = export
            .records
            .iter()
            .filter(|record| record.infer_kind() == Some(ObjectKind::Owners))
            .filter_map(|record| {
                Some((record.line, names.role_or_resource_kind(record.get_text("object")?)?))
            })
            .collect();
        let mut merger = FileMerger {
            parsed_export: export,
            export_times: &export_times,
            disputed: &mut disputed,
            name_index: names,
            fallback_node_name: node,
            object_kind_by_owner_line: owner_kinds,
            newer_export_coverage: newer,
            inventory: &mut inventory,
            notes,
            reported_messages: BTreeSet::new(),
            listed_object_kinds: BTreeSet::new(),
            partly_listed_kinds: export.truncated_listing.iter().map(|(_, kind)| *kind).collect(),
            is_console_transcript: false,
        };
        export.records.iter().for_each(|record| merger.merge_record(record));
        export.unreadable_row_lines.iter().for_each(|line| merger.mark_table_incomplete(*line));
        let whole = &merger.listed_object_kinds - &merger.partly_listed_kinds;
        inventory.listed_object_kinds.extend(whole);
    }
    for (kind, names, key) in disputed {
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        inventory.get_or_insert(kind, &names, "").facts.remove(&key);
    }
    inventory.has_query_result = exports.iter().any(|export| export.has_failed_query);
    replicas::add_availability_groups(exports, &mut inventory, notes);
    views::add_views(exports, &mut inventory, notes);
    inventory
}

/// The state of merging one export file into the list of imported cluster objects.
struct FileMerger<'a> {
    parsed_export: &'a ParsedExport,
    name_index: &'a ObjectNameIndex,
    fallback_node_name: Option<&'a str>,
    /// For each line of `Get-ClusterOwnerNode` output whose object is unambiguous, whether that is a role or
    /// a resource.
    object_kind_by_owner_line: BTreeMap<usize, ObjectKind>,
    /// The parts of the cluster that newer exports list completely.
    newer_export_coverage: Option<ExportCoverage>,
    inventory: &'a mut Inventory,
    notes: &'a mut Notes,
    /// The messages already reported for this file.
    reported_messages: BTreeSet<String>,
    listed_object_kinds: BTreeSet<ObjectKind>,
    /// The kinds of cluster object whose list in this export may be incomplete, because a name is truncated
    /// or a row is unreadable.
    partly_listed_kinds: BTreeSet<ObjectKind>,
    /// Whether the current record is console output, where a later value replaces an earlier one.
    is_console_transcript: bool,
    /// The time that each file states.
    export_times: &'a BTreeMap<&'a str, Option<jiff::Timestamp>>,
    /// The objects and keys on which files of unknown order disagree.
    disputed: &'a mut BTreeSet<(ObjectKind, Vec<String>, String)>,
}

impl FileMerger<'_> {
    fn format_file_and_line(&self, line: usize) -> String {
        format!("{}:{line}", self.parsed_export.name)
    }

    fn report_skipped_line(&mut self, line: usize, text: String) {
        self.notes.push_skipped_input(&self.format_file_and_line(line), text);
    }

    fn report_once(&mut self, line: usize, text: String) {
        if self.reported_messages.insert(text.clone()) {
            self.notes.push_finding(&self.format_file_and_line(line), text);
        }
    }

    /// Whether a newer export lists all objects of this kind but not this one, which means that it was
    /// removed from the cluster.
    fn is_missing_from_newer_export(&self, kind: ObjectKind, names: &[&str]) -> bool {
        self.newer_export_coverage.as_ref().is_some_and(|newer| newer.is_fully_listed(kind, names))
            && self.inventory.get(kind, names).is_none()
    }

    /// Adds an object that is known only because another record refers to it.
    fn add_referenced_object(&mut self, kind: ObjectKind, name: &str, line: usize) {
        if !self.is_missing_from_newer_export(kind, &[name]) && !self.name_index.is_unresolved_id(kind, name)
        {
            self.inventory.get_or_insert(kind, &[name], &self.format_file_and_line(line));
        }
    }

    /// Marks the table around an unreadable row as incomplete. The row is assumed to describe the same kind
    /// of object as the nearest record.
    fn mark_table_incomplete(&mut self, line: usize) {
        let records = &self.parsed_export.records;
        let next = records.partition_point(|record| record.line < line);
        let neighbors = records.iter().skip(next.saturating_sub(1)).take(2);
        let kind =
            neighbors.min_by_key(|record| record.line.abs_diff(line)).and_then(ExportRecord::infer_kind);
        if self.partly_listed_kinds.insert(kind.unwrap_or(ObjectKind::Other)) {
            let text = "a row was not read, so the estate may lack what it names; export this list as CSV";
            self.notes.push_unreliable_data_finding(&self.format_file_and_line(line), text.to_owned());
        }
    }

    fn merge_record(&mut self, record: &ExportRecord) {
        self.is_console_transcript = record.listing_start_line > 0;
        let Some(record_kind) = record.infer_kind().filter(|kind| *kind != ObjectKind::Other) else {
            return self.report_skipped_line(
                record.line,
                match record.command_output_kind {
                    None => {
                        "an object of no kind that an estate has; if it is one, keep its command above it"
                    }
                    Some(ObjectKind::Other) => "an object of no kind that an estate has",
                    Some(_) => "an object without its name; export it with `| Format-List *`",
                }
                .to_owned(),
            );
        };
        // The rows of SQL Server are read together, after all that the cluster says itself.
        if matches!(record_kind, ObjectKind::Replica | ObjectKind::SqlRow) {
            return;
        }
        let Some((kind, names)) = self.identify_object(record_kind, record) else {
            return self.report_unidentified_object(record_kind, record);
        };
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        if record_kind == ObjectKind::SharedVolume && !self.is_missing_from_newer_export(record_kind, &names)
        {
            self.inventory.get_or_insert(kind, &names, &self.format_file_and_line(record.line));
        }
        if self.is_missing_from_newer_export(kind, &names) {
            let text = format!("`{}` is left out, because a newer file does not have it", names.join("`, `"));
            if self.reported_messages.insert(text.clone()) {
                self.notes.push_unreliable_data_finding(&self.format_file_and_line(record.line), text);
            }
            return;
        }
        if names.iter().any(|name| name.contains('?') && !name.contains('\\')) {
            self.report_once(
                record.line,
                "a name has `?`: the export may have lost a letter; export with -Encoding UTF8".to_owned(),
            );
        }
        self.inventory.get_or_insert(kind, &names, &self.format_file_and_line(record.line));
        if record_kind == kind && !record.is_from_partial_listing {
            self.listed_object_kinds.insert(kind);
        }
        if record_kind == ObjectKind::Parameter {
            return self.merge_private_property(kind, &names, record);
        }
        self.merge_properties(record_kind, kind, &names, record);
        // A transcript can show a disk before and after it becomes a shared volume, or the reverse.
        if record_kind == ObjectKind::SharedVolume {
            self.remove_superseded_fact(&names, "group");
            self.merge_shared_volume(&names, record);
        } else if record_kind == ObjectKind::Resource
            && record.get_text("ownergroup").is_some_and(|role| !is_guid(role))
        {
            self.remove_superseded_fact(&names, SHARED_VOLUME_MARKER_PROPERTY);
        }
        self.add_implied_facts(record_kind, kind, &names, record);
    }
}
