//! The common output of all readers: objects with properties, each with its line number.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::states::is_state;

/// The number of unread items listed for each file; further ones are only counted.
const MAX_SKIPPED: usize = 50_000;

/// The kind of object that a record describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Kind {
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
    /// The facts that SQL Server has about an availability group.
    AvailabilityGroup,
    Replica,
    /// The node on which a file was collected.
    Computer,
    Service,
    RegistryValue,
    File,
    Account,
    /// An object that an estate can't represent.
    Other,
    /// A Cluster Shared Volume. The inventory has it as a resource.
    SharedVolume,
}

impl Kind {
    /// Derives the kind from the name of a cmdlet, .NET type, WMI class, part of the collected file or section of the log.
    pub(super) fn named(name: &str) -> Option<Kind> {
        let name = plain(name.rsplit('.').next().unwrap_or(name));
        let noun = name.trim_start_matches("get").trim_start_matches("ms");
        Some(
            match noun
                .strip_prefix("cluster")
                .filter(|rest| rest.len() > 1)
                .unwrap_or(noun)
                .trim_end_matches('s')
            {
                "cluster" | "quorum" | "quorumsetting" => Kind::Cluster,
                "node" => Kind::Node,
                "network" => Kind::Network,
                "networkinterface" => Kind::Interface,
                "group" | "resourcegroup" | "role" => Kind::Group,
                "resource" => Kind::Resource,
                "resourcetype" => Kind::ResourceType,
                "groupset" => Kind::GroupSet,
                "affinityrule" => Kind::AffinityRule,
                "faultdomain" => Kind::FaultDomain,
                "dependencie" | "resourcedependency" => Kind::Dependency,
                "ownernodelist" => Kind::Owners,
                "preferredowner" => Kind::PreferredOwners,
                "possibleowner" | "sharedvolumeowner" => Kind::PossibleOwners,
                "parameter" => Kind::Parameter,
                "checkpoint" | "registrycheckpoint" => Kind::Checkpoint,
                "volume" => Kind::Volume,
                "computer" => Kind::Computer,
                "service" => Kind::Service,
                "ssisfile" => Kind::File,
                "account" => Kind::Account,
                "sharedvolume" => Kind::SharedVolume,
                "cryptocheckpoint" | "vm" => Kind::Other,
                _ => return None,
            },
        )
    }
}

/// The value of a property.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Value {
    Text(String),
    List(Vec<String>),
    /// The export has truncated the value, or has printed its .NET type name instead.
    Lost,
}

impl Value {
    /// Parses a value as PowerShell prints it.
    pub(super) fn printed(text: &str) -> Value {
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
            Value::Lost
        } else {
            Value::Text(text.to_owned())
        }
    }

    /// Splits a list written as `{a, b}`, as `a;b`, or with one item on each line.
    pub(super) fn items(&self) -> Option<Vec<String>> {
        match self {
            Value::Text(text) => {
                let items = text
                    .trim_start_matches('{')
                    .trim_end_matches('}')
                    .split(['\n', ';'])
                    .flat_map(|part| part.split(", "));
                Some(items.map(str::trim).filter(|item| !item.is_empty()).map(str::to_owned).collect())
            }
            Value::List(items) => Some(items.clone()),
            Value::Lost => None,
        }
    }
}

#[derive(Debug, Clone)]
pub(super) struct Property {
    /// The name as spelled in the export.
    pub(super) name: String,
    /// The name normalized by [`column`].
    pub(super) column: String,
    pub(super) value: Value,
    pub(super) line: usize,
}

/// One object of an export.
#[derive(Debug, Clone, Default)]
pub(super) struct Record {
    /// The kind, if the export states it.
    pub(super) kind: Option<Kind>,
    /// The kind that the command above the record prints.
    pub(super) hint: Option<Kind>,
    /// The `-Cluster` argument of that command.
    pub(super) asked_of: Option<String>,
    /// Whether it comes from a filtered listing or is nested in another object, so that others of its kind may be missing.
    pub(super) is_partial: bool,
    /// The first line of its table or list in console output, and 0 in any other format.
    pub(super) listing: usize,
    pub(super) line: usize,
    pub(super) properties: Vec<Property>,
}

impl Record {
    pub(super) fn new(kind: Kind, line: usize) -> Record {
        Record { kind: Some(kind), line, ..Record::default() }
    }

    pub(super) fn put(&mut self, name: &str, value: Value, line: usize) {
        self.properties.push(Property { name: name.to_owned(), column: column(name), value, line });
    }

    pub(super) fn with(mut self, name: &str, text: &str) -> Record {
        self.put(name, Value::Text(text.to_owned()), self.line);
        self
    }

    pub(super) fn with_list(mut self, name: &str, items: Vec<String>) -> Record {
        self.put(name, Value::List(items), self.line);
        self
    }

    pub(super) fn get(&self, column: &str) -> Option<&Value> {
        self.properties.iter().find(|one| one.column == column).map(|one| &one.value)
    }

    /// Returns the value of a property if it is non-empty text.
    pub(super) fn text(&self, column: &str) -> Option<&str> {
        match self.get(column)? {
            Value::Text(text) if !text.trim().is_empty() => Some(text),
            _ => None,
        }
    }
}

/// Keeps only the letters and digits of a text, in lower case.
pub(super) fn plain(text: &str) -> String {
    text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

pub(super) fn is_guid(text: &str) -> bool {
    text.trim_matches(['{', '}']).split('-').map(str::len).eq([8, 4, 4, 4, 12])
}

/// Normalizes a property name, so that its spellings in different exports compare equal.
pub(super) fn column(name: &str) -> String {
    let name = plain(name);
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
pub(super) fn is_heading(cells: &[&str]) -> bool {
    const COLUMNS: [&str; 29] = [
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
    ];
    let known: BTreeSet<String> =
        cells.iter().map(|cell| column(cell)).filter(|cell| COLUMNS.contains(&cell.as_str())).collect();
    let is_data = |cell: &&str| {
        cell.trim_matches(['"', ' ']).starts_with(|first: char| first.is_ascii_digit())
            || is_state(cell)
            || plain(cell) == "string"
    };
    let is_name = matches!(cells, ["Cluster", "Group" | "Name" | "Network"] | ["Network", "Name"]);
    known.len() >= 2 && !is_name && !cells.iter().any(is_data)
}

/// The parsed contents of one file.
#[derive(Debug, Default)]
pub(super) struct Export {
    pub(super) name: String,
    /// The name of the file's format, for display.
    pub(super) format: &'static str,
    pub(super) is_recognized: bool,
    pub(super) records: Vec<Record>,
    /// The kinds for which the file lists every object of the cluster.
    pub(super) complete: BTreeSet<Kind>,
    /// Whether a missing property means that it has its default value.
    pub(super) omits_defaults: bool,
    /// The time of the export, if the file states it.
    pub(super) time: Option<jiff::Timestamp>,
    /// Findings about the file, each with its line.
    pub(super) reports: Vec<(usize, String)>,
    /// The items that were not understood, each with its line. The texts never quote a value, which could be a secret.
    pub(super) skipped: Vec<(usize, String)>,
    /// The number of further items, beyond the limit of `skipped`.
    pub(super) more_skipped: usize,
    /// The lines of rows that could not be read, which make their listings incomplete.
    pub(super) lost_rows: Vec<usize>,
    /// The line and the kind of a listing in which the file ends too early.
    pub(super) cut_off: Option<(usize, Kind)>,
}

impl Export {
    /// Adds what another reader found in the same file.
    pub(super) fn append(&mut self, other: Export) {
        let is_mixed = !self.records.is_empty() && !other.records.is_empty();
        self.records.extend(other.records);
        if is_mixed {
            self.records.sort_by_key(|record| record.line);
        }
        if !other.format.is_empty() {
            self.format = other.format;
        }
        self.complete.extend(other.complete);
        self.reports.extend(other.reports);
        other.skipped.into_iter().for_each(|(line, what)| self.skip(line, what));
        self.more_skipped += other.more_skipped;
        self.lost_rows.extend(other.lost_rows);
        self.cut_off = other.cut_off;
    }

    pub(super) fn skip(&mut self, line: usize, what: impl Into<String>) {
        if self.skipped.len() < MAX_SKIPPED {
            self.skipped.push((line, what.into()));
        } else {
            self.more_skipped += 1;
        }
    }

    /// Notes an unread line of a listing. `is_row` tells a damaged row from a remark.
    pub(super) fn skip_row(&mut self, line: usize, is_row: bool, what: &str) {
        self.lost_rows.extend(is_row.then_some(line));
        self.skip(line, what);
    }
}

/// An index from byte offsets to line numbers.
pub(super) struct Lines {
    first: usize,
    ends: Vec<usize>,
}

impl Lines {
    pub(super) fn of(text: &str) -> Lines {
        Lines::of_part(text, 1)
    }

    /// Indexes a part of a file that starts at the line `first`.
    pub(super) fn of_part(text: &str, first: usize) -> Lines {
        Lines { first, ends: memchr::memchr_iter(b'\n', text.as_bytes()).collect() }
    }

    pub(super) fn at(&self, byte: usize) -> usize {
        self.first + self.ends.partition_point(|end| *end < byte)
    }
}
