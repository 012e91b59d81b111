//! What every reader makes of its format: objects with properties, each with its line.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::states::is_state;

/// The most things of one file that are listed as not understood; the rest is counted.
const MOST_SKIPPED: usize = 50_000;

/// What a record is about.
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
    /// Of a role or of a resource: the cmdlet prints both alike.
    Owners,
    PreferredOwners,
    PossibleOwners,
    Parameter,
    Checkpoint,
    Volume,
    /// The facts that SQL Server has about an availability group.
    AvailabilityGroup,
    Replica,
    /// The node that a collected file is from.
    Computer,
    Service,
    RegistryValue,
    File,
    Account,
    /// Something for which an estate has no place.
    Other,
    /// A Cluster Shared Volume. The inventory has it as a resource.
    SharedVolume,
}

impl Kind {
    /// From a cmdlet, a .NET type, a WMI class, a part of the collected file or a section of the log.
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
    /// The export has cut it, or has written the name of its type instead.
    Lost,
}

impl Value {
    /// From what PowerShell prints.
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

    /// The items of `{a, b}`, of `a;b`, or of one on each line.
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
    /// As the export writes it.
    pub(super) name: String,
    /// Its [`column`].
    pub(super) column: String,
    pub(super) value: Value,
    pub(super) line: usize,
}

/// One object of an export.
#[derive(Debug, Clone, Default)]
pub(super) struct Record {
    /// What the export says that it is.
    pub(super) kind: Option<Kind>,
    /// What the command above it suggests.
    pub(super) hint: Option<Kind>,
    /// The `-Cluster` of that command.
    pub(super) asked_of: Option<String>,
    /// Whether it was picked out or stands inside another object, and so says nothing about others of its kind.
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

    /// A text that is not empty.
    pub(super) fn text(&self, column: &str) -> Option<&str> {
        match self.get(column)? {
            Value::Text(text) if !text.trim().is_empty() => Some(text),
            _ => None,
        }
    }
}

/// Letters and digits, in lower case.
pub(super) fn plain(text: &str) -> String {
    text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

pub(super) fn is_guid(text: &str) -> bool {
    text.trim_matches(['{', '}']).split('-').map(str::len).eq([8, 4, 4, 4, 12])
}

/// One spelling for a property that exports name in several ways.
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

/// What one file holds.
#[derive(Debug, Default)]
pub(super) struct Export {
    pub(super) name: String,
    /// What people call its format.
    pub(super) format: &'static str,
    pub(super) is_recognized: bool,
    pub(super) records: Vec<Record>,
    /// The kinds of which it holds every one that the cluster has.
    pub(super) complete: BTreeSet<Kind>,
    /// Whether a property that it lacks has its default.
    pub(super) omits_defaults: bool,
    /// When it was made, where it says so.
    pub(super) time: Option<jiff::Timestamp>,
    /// What it reports, by line.
    pub(super) reports: Vec<(usize, String)>,
    /// What was not understood, by line. It never quotes a value, which could be a secret.
    pub(super) skipped: Vec<(usize, String)>,
    /// How many more there are.
    pub(super) more_skipped: usize,
    /// The lines of rows that were not read, whose listings are not whole.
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
        if self.skipped.len() < MOST_SKIPPED {
            self.skipped.push((line, what.into()));
        } else {
            self.more_skipped += 1;
        }
    }

    /// A line of a listing that can't be read: a row, or a remark below the rows.
    pub(super) fn skip_row(&mut self, line: usize, is_row: bool, what: &str) {
        self.lost_rows.extend(is_row.then_some(line));
        self.skip(line, what);
    }
}

/// Finds the line of a byte.
pub(super) struct Lines {
    first: usize,
    ends: Vec<usize>,
}

impl Lines {
    pub(super) fn of(text: &str) -> Lines {
        Lines::of_part(text, 1)
    }

    /// Of a part of a file that begins in this line.
    pub(super) fn of_part(text: &str, first: usize) -> Lines {
        Lines { first, ends: memchr::memchr_iter(b'\n', text.as_bytes()).collect() }
    }

    pub(super) fn at(&self, byte: usize) -> usize {
        self.first + self.ends.partition_point(|end| *end < byte)
    }
}
