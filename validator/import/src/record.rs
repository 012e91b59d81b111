//! The common output of the parsers for all export formats: objects with properties, each with its line
//! number.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::instances::fact::InstanceFact;
use super::states::is_state_name;
use super::times::StatedTime;

/// The limit on the unreadable lines and values that are listed for each export file; further ones are only
/// counted.
const MAX_SKIPPED_ITEMS: usize = 50_000;

/// The kind of cluster object that a record of an export describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum ObjectKind {
    Cluster,
    Node,
    Network,
    Interface,
    Group,
    Resource,
    ResourceType,
    GroupSet,
    AffinityRule,
    FaultDomain,
    Dependency,
    /// The owner nodes of either a role or a resource; `Get-ClusterOwnerNode` prints both alike.
    Owners,
    PreferredOwners,
    PossibleOwners,
    Parameter,
    Checkpoint,
    Volume,
    /// An availability group, as SQL Server describes it.
    AvailabilityGroup,
    Replica,
    /// The computer (cluster node) on which the export script ran.
    Computer,
    Service,
    RegistryValue,
    File,
    Account,
    /// An object of a kind that an estate can't represent, such as a virtual machine.
    Other,
    /// A Cluster Shared Volume, which the import treats as a resource.
    SharedVolume,
    /// A row of one of SQL Server's views, other than one about a replica.
    SqlRow,
    /// An instance of SQL Server, by its server name.
    Instance,
    /// A listener, as SQL Server describes it.
    Listener,
    ListenerAddress,
    /// The comparison of one kind of server object between the replicas of a group.
    Comparison,
    ServerObject,
    DirectClient,
}

impl ObjectKind {
    /// Derives the kind of object from the name of a cmdlet, .NET type, WMI class, or section of the
    /// `collect.ps1` output or of `cluster.log`.
    pub(super) fn from_name(name: &str) -> Option<ObjectKind> {
        let name = lowercase_alphanumerics(name.rsplit('.').next().unwrap_or(name));
        let noun = name.trim_start_matches("get").trim_start_matches("ms").trim_start_matches("dbawsfc");
        Some(
            match noun
                .strip_prefix("cluster")
                .filter(|rest| rest.len() > 1)
                .unwrap_or(noun)
                .trim_end_matches('s')
            {
                "cluster" | "quorum" | "quorumsetting" => ObjectKind::Cluster,
                "node" => ObjectKind::Node,
                "network" => ObjectKind::Network,
                "networkinterface" => ObjectKind::Interface,
                "group" | "resourcegroup" | "role" => ObjectKind::Group,
                "resource" => ObjectKind::Resource,
                "resourcetype" => ObjectKind::ResourceType,
                "groupset" => ObjectKind::GroupSet,
                "affinityrule" => ObjectKind::AffinityRule,
                "faultdomain" => ObjectKind::FaultDomain,
                "dependencie" | "resourcedependency" => ObjectKind::Dependency,
                "ownernodelist" => ObjectKind::Owners,
                "preferredowner" => ObjectKind::PreferredOwners,
                "possibleowner" | "sharedvolumeowner" => ObjectKind::PossibleOwners,
                "parameter" => ObjectKind::Parameter,
                "checkpoint" | "registrycheckpoint" => ObjectKind::Checkpoint,
                "volume" => ObjectKind::Volume,
                "computer" => ObjectKind::Computer,
                "service" => ObjectKind::Service,
                "ssisfile" => ObjectKind::File,
                "account" => ObjectKind::Account,
                "sharedvolume" => ObjectKind::SharedVolume,
                "cryptocheckpoint" | "vm" => ObjectKind::Other,
                _ => return None,
            },
        )
    }
}

/// The unparsed value of a property in an export.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum PropertyValue {
    Text(String),
    List(Vec<String>),
    /// A value that the export has truncated, or replaced by its .NET type name.
    Unreadable,
}

impl PropertyValue {
    /// Parses a value as PowerShell prints it.
    pub(super) fn from_printed_text(text: &str) -> PropertyValue {
        let text = text.trim();
        let is_cut = ["...", "\u{2026}"]
            .iter()
            .any(|dots| text.trim_end_matches('}').ends_with(dots) || text.starts_with(dots));
        let is_type = ["System.", "Microsoft."].iter().any(|namespace| {
            text.strip_prefix(namespace).is_some_and(|rest| {
                let is_qualified =
                    rest.starts_with(char::is_uppercase) && rest.contains('.') && !rest.contains([' ', '\\']);
                is_qualified || rest.starts_with("Collections.") || rest.ends_with("[]") || rest == "Object"
            })
        });
        if is_cut || is_type || text.starts_with('{') && !text.ends_with('}') {
            PropertyValue::Unreadable
        } else {
            PropertyValue::Text(text.to_owned())
        }
    }

    /// Parses the value of a property. The name of a job can look like a truncated value or a .NET type.
    pub(super) fn of_property(name: &str, text: &str) -> PropertyValue {
        if name == "fact_name" {
            PropertyValue::Text(text.trim().to_owned())
        } else {
            PropertyValue::from_printed_text(text)
        }
    }

    /// Splits a list written as `{a, b}`, as `a;b`, or with one item on each line.
    pub(super) fn to_list(&self) -> Option<Vec<String>> {
        match self {
            PropertyValue::Text(text) => {
                let items = text
                    .trim_start_matches('{')
                    .trim_end_matches('}')
                    .split(['\n', ';'])
                    .flat_map(|part| part.split(", "));
                Some(items.map(str::trim).filter(|item| !item.is_empty()).map(str::to_owned).collect())
            }
            PropertyValue::List(items) => Some(items.clone()),
            PropertyValue::Unreadable => None,
        }
    }
}

#[derive(Debug, Clone)]
pub(super) struct RecordProperty {
    /// The property's name as spelled in the export.
    pub(super) name: String,
    /// The property's name after [`normalize_property_name`], for comparison across export formats.
    pub(super) normalized_name: String,
    pub(super) value: PropertyValue,
    pub(super) line: usize,
}

/// One object in an export, such as a table row or a JSON object, with its properties.
#[derive(Debug, Clone, Default)]
pub(super) struct ExportRecord {
    /// The kind of object, if the export states it explicitly.
    pub(super) kind: Option<ObjectKind>,
    /// The kind of cluster object that is printed by the console command whose output contains this record.
    pub(super) command_output_kind: Option<ObjectKind>,
    /// The `-Cluster` argument of the command that printed the record, or the cluster of the server
    /// that returned it.
    pub(super) cluster_argument: Option<String>,
    /// The server that Management Studio puts before a row when it merges the results of several.
    pub(super) registered_server: Option<String>,
    /// Whether the record comes from filtered output or is nested in another object, so that others of its
    /// kind may be missing.
    pub(super) is_from_partial_listing: bool,
    /// The line number at which the console table or list that contains the record begins. 0 if the export is
    /// not console text.
    pub(super) listing_start_line: usize,
    pub(super) line: usize,
    pub(super) properties: Vec<RecordProperty>,
    /// The last commit in a row about a replica, on the clock of the primary.
    pub(super) last_commit: Option<StatedTime>,
    /// The time at which the query returned such a row.
    pub(super) read_at: Option<jiff::Timestamp>,
}

impl ExportRecord {
    pub(super) fn new(kind: ObjectKind, line: usize) -> ExportRecord {
        ExportRecord { kind: Some(kind), line, ..ExportRecord::default() }
    }

    pub(super) fn push_property(&mut self, name: &str, value: PropertyValue, line: usize) {
        self.properties.push(RecordProperty {
            name: name.to_owned(),
            normalized_name: normalize_property_name(name),
            value,
            line,
        });
    }

    pub(super) fn with_text_property(mut self, name: &str, text: &str) -> ExportRecord {
        self.push_property(name, PropertyValue::Text(text.to_owned()), self.line);
        self
    }

    pub(super) fn with_list_property(mut self, name: &str, items: Vec<String>) -> ExportRecord {
        self.push_property(name, PropertyValue::List(items), self.line);
        self
    }

    pub(super) fn get(&self, column: &str) -> Option<&PropertyValue> {
        self.properties
            .iter()
            .find(|property| property.normalized_name == column)
            .map(|property| &property.value)
    }

    /// Returns the column that names the availability group in a row about a replica. `node_name` is normalized
    /// to `name` too, and never names the group.
    pub(super) fn group_column(&self) -> &'static str {
        const ALIASES: [&str; 5] =
            ["groupname", "agname", "availabilitygroupname", "availabilitygroup", "ag"];
        let name = self.properties.iter().find(|property| property.normalized_name == "name");
        if name.is_some_and(|property| lowercase_alphanumerics(&property.name) != "nodename") {
            return "name";
        }
        ALIASES.into_iter().find(|alias| self.get(alias).is_some()).unwrap_or(ALIASES[0])
    }

    /// Returns the value of a property if it is non-empty text.
    pub(super) fn get_text(&self, column: &str) -> Option<&str> {
        match self.get(column)? {
            PropertyValue::Text(text) if !text.trim().is_empty() => Some(text),
            _ => None,
        }
    }

    /// Returns the value of the first of these columns that the record has, unless it is NULL.
    pub(super) fn sql_value(&self, columns: &[&str]) -> Option<&str> {
        columns.iter().find_map(|column| self.get_text(column)).map(str::trim).filter(|text| *text != "NULL")
    }
}

/// Keeps only the letters and digits of a text, in lower case.
pub(super) fn lowercase_alphanumerics(text: &str) -> String {
    if text.is_ascii() {
        let mut kept = text.to_ascii_lowercase();
        kept.retain(|c| c.is_ascii_alphanumeric());
        return kept;
    }
    text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

pub(super) fn is_guid(text: &str) -> bool {
    text.trim_matches(['{', '}']).split('-').map(str::len).eq([8, 4, 4, 4, 12])
}

/// Normalizes a property name, so that its spellings in different exports compare equal.
pub(super) fn normalize_property_name(name: &str) -> String {
    let name = lowercase_alphanumerics(name);
    match name.as_str() {
        "objectname" | "nodename" | "faultdomainname" => "name",
        "objectid" | "nodeid" | "clusterinstanceid" => "id",
        "status" | "état" | "estado" | "zustand" => "state",
        "nom" | "nombre" => "name",
        "besitzerknoten" | "currentowner" => "ownernode",
        "group" => "ownergroup",
        "clusterobject" => "object",
        "owners" => "ownernodes",
        "clustername" => "cluster",
        "quorumresourcename" => "quorumresource",
        "faultdomaintype" => "type",
        "faultdomainparent" => "parentname",
        "starttype" => "startmode",
        "systemname" | "machinename" => "node",
        "serviceprincipalnames" => "serviceprincipalname",
        "allowedtodelegate" => "msdsallowedtodelegateto",
        "objectsid" => "sid",
        "principalsallowedtodelegatetoaccount" | "allowedtoact" => "msdsallowedtoactonbehalfofotheridentity",
        _ => return name,
    }
    .to_owned()
}

/// Whether cells are the heading of a table that a cmdlet prints.
pub(super) fn is_table_heading(cells: &[&str]) -> bool {
    const KNOWN_COLUMN_HEADINGS: [&str; 35] = [
        "name",
        "id",
        "state",
        "type",
        "cluster",
        "domain",
        "ownernode",
        "ownernodes",
        "ownergroup",
        "resourcetype",
        "resource",
        "dependencyexpression",
        "object",
        "value",
        "node",
        "network",
        "role",
        "nodeweight",
        "quorumresource",
        "path",
        "startmode",
        "samaccountname",
        "serviceprincipalname",
        "distinguishedname",
        "replicaservername",
        "availabilitymodedesc",
        "availabilitymode",
        "samesubnetdelay",
        "samesubnetthreshold",
        "loginname",
        "jobname",
        "credentialname",
        "objecttype",
        "logintype",
        "ownerloginname",
    ];
    let known: BTreeSet<String> = cells
        .iter()
        .map(|cell| normalize_property_name(cell))
        .filter(|cell| KNOWN_COLUMN_HEADINGS.contains(&cell.as_str()))
        .collect();
    let is_data = |cell: &&str| {
        cell.trim_matches(['"', ' ']).starts_with(|first: char| first.is_ascii_digit())
            || is_state_name(cell)
            || lowercase_alphanumerics(cell) == "string"
    };
    let is_name = matches!(cells, ["Cluster", "Group" | "Name" | "Network"] | ["Network", "Name"]);
    known.len() >= 2 && !is_name && !cells.iter().any(is_data)
}

/// The records and problems that were found in one export file.
#[derive(Debug, Default)]
pub(super) struct ParsedExport {
    pub(super) name: String,
    /// The name of the file's format, for display.
    pub(super) format: &'static str,
    pub(super) has_known_format: bool,
    pub(super) records: Vec<ExportRecord>,
    /// The rows about single instances of SQL Server, which are too many to be kept as records.
    pub(super) instance_facts: Vec<InstanceFact>,
    /// What the weekly script has noted beside the result.
    pub(super) visit: Option<super::instances::Visit>,
    /// The content of a file about a chain of calls, which has no records.
    pub(super) chain: Option<super::chain::ChainPart>,
    pub(super) checks: Option<Box<super::chain::read::printed::PrintedChecks>>,
    /// The kinds of object for which the file lists every one in the cluster.
    pub(super) fully_listed_kinds: BTreeSet<ObjectKind>,
    /// Whether a property that is missing from the file has its default value.
    pub(super) omits_default_values: bool,
    /// The time of the export, if the file states it.
    pub(super) export_time: Option<jiff::Timestamp>,
    /// Whether the file states that time without its offset, so that it is taken as UTC.
    pub(super) lacks_utc_offset: bool,
    /// The findings about the export file, each with its line number.
    pub(super) findings: Vec<(usize, String)>,
    /// The lines and values of the export that could not be parsed, each as a line number and a message. The
    /// messages never quote a value, which could be a secret.
    pub(super) skipped_items: Vec<(usize, String)>,
    /// The number of unreadable lines and values that were only counted, because `skipped_items` was full.
    pub(super) skipped_overflow_count: usize,
    /// The line numbers of table rows that could not be read, which make their tables incomplete.
    pub(super) unreadable_row_lines: Vec<usize>,
    /// The line and the object kind of the table or list in which the file ends too early, if any.
    pub(super) truncated_listing: Option<(usize, ObjectKind)>,
    /// Whether the file has an error or an empty result in place of a result of the query.
    pub(super) has_failed_query: bool,
    pub(super) errors: Vec<super::script_errors::ScriptError>,
    /// The settings that `collect.ps1` has read from other nodes, each as if it were a file of its own.
    pub(super) other_nodes: Vec<ParsedExport>,
    /// The parts of the collector that failed. Each has a finding too.
    pub(super) unread_parts: Vec<(usize, super::collector_parts::UnreadPart)>,
    /// The parts of the collector that did not run; `None` for any other file.
    pub(super) skipped_parts: Option<Vec<&'static str>>,
}

impl ParsedExport {
    /// Whether rows were unreadable or cut off, so that what the file lacks may still exist.
    pub(super) fn has_lost_rows(&self) -> bool {
        !self.unreadable_row_lines.is_empty() || self.truncated_listing.is_some()
    }

    /// Adds the records and problems that another reader found in the same file.
    pub(super) fn append(&mut self, other: ParsedExport) {
        let is_mixed = !self.records.is_empty() && !other.records.is_empty();
        self.records.extend(other.records);
        self.instance_facts.extend(other.instance_facts);
        if is_mixed {
            self.records.sort_by_key(|record| record.line);
        }
        if !other.format.is_empty() {
            self.format = other.format;
        }
        self.fully_listed_kinds.extend(other.fully_listed_kinds);
        self.findings.extend(other.findings);
        other.skipped_items.into_iter().for_each(|(line, what)| self.push_skipped_item(line, what));
        self.skipped_overflow_count += other.skipped_overflow_count;
        self.unreadable_row_lines.extend(other.unreadable_row_lines);
        self.truncated_listing = other.truncated_listing;
        self.errors.extend(other.errors);
        self.unread_parts.extend(other.unread_parts);
        self.has_failed_query |= other.has_failed_query;
    }

    pub(super) fn push_skipped_item(&mut self, line: usize, what: impl Into<String>) {
        if self.skipped_items.len() < MAX_SKIPPED_ITEMS {
            self.skipped_items.push((line, what.into()));
        } else {
            self.skipped_overflow_count += 1;
        }
    }

    /// Records a line in a table that could not be read. `is_row` is true for a damaged row, and false for a
    /// remark.
    pub(super) fn push_skipped_row(&mut self, line: usize, is_row: bool, what: &str) {
        self.unreadable_row_lines.extend(is_row.then_some(line));
        self.push_skipped_item(line, what);
    }
}

/// An index from byte offsets to line numbers.
pub(super) struct LineIndex {
    first_line: usize,
    line_ends: Vec<usize>,
}

impl LineIndex {
    pub(super) fn new(text: &str) -> LineIndex {
        LineIndex::with_first_line(text, 1)
    }

    /// Builds the index from byte offsets to line numbers for an excerpt that starts at line `first` of its
    /// file.
    pub(super) fn with_first_line(text: &str, first: usize) -> LineIndex {
        LineIndex { first_line: first, line_ends: memchr::memchr_iter(b'\n', text.as_bytes()).collect() }
    }

    pub(super) fn line_at_offset(&self, byte: usize) -> usize {
        self.first_line + self.line_ends.partition_point(|end| *end < byte)
    }
}
