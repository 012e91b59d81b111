//! What every reader makes of its format: objects with properties, each with its line.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::words::names::computer;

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
                "possibleowner" => Kind::PossibleOwners,
                "parameter" => Kind::Parameter,
                "checkpoint" | "registrycheckpoint" => Kind::Checkpoint,
                "volume" => Kind::Volume,
                "computer" => Kind::Computer,
                "service" => Kind::Service,
                "ssisfile" => Kind::File,
                "account" => Kind::Account,
                "sharedvolume" | "cryptocheckpoint" | "vm" => Kind::Other,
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
        let is_type = [
            "System.Collections.",
            "System.Object",
            "System.String[",
            "System.Byte[",
            "Microsoft.FailoverClusters.",
            "Microsoft.ActiveDirectory.",
        ]
        .iter()
        .any(|start| text.starts_with(start));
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
    /// Whether it only stands inside another object, and so says nothing about others of its kind.
    pub(super) is_nested: bool,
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

    /// The cluster that it is, or says that it is of.
    pub(super) fn cluster(&self) -> Option<&str> {
        self.text("cluster")
            .or_else(|| self.text("name").filter(|_| self.recognized() == Some(Kind::Cluster)))
            .or(self.asked_of.as_deref())
            .map(computer)
    }

    /// What it is: by the export's word, else by its properties, else by the command above it.
    pub(super) fn recognized(&self) -> Option<Kind> {
        let any = |columns: &[&str]| columns.iter().any(|column| self.get(column).is_some());
        let all = |columns: &[&str]| columns.iter().all(|column| self.get(column).is_some());
        let hinted = |kinds: &[Kind]| self.hint.filter(|hint| kinds.contains(hint));
        let is_numbered = self.text("id").is_some_and(|id| id.parse::<u8>().is_ok());
        let is_up_or_down =
            self.text("state").is_some_and(|state| ["up", "down", "paused"].contains(&plain(state).as_str()));
        Some(match () {
            () if self.kind.is_some() => return self.kind,
            () if any(&["sharedvolumeinfo"]) => Kind::Other,
            () if any(&["samaccountname", "distinguishedname"]) => Kind::Account,
            () if any(&["replicaservername"]) || all(&["availabilitymode", "failovermode"]) => Kind::Replica,
            () if all(&["object", "ownernodes"]) => {
                hinted(&[Kind::PreferredOwners, Kind::PossibleOwners]).unwrap_or(Kind::Owners)
            }
            () if all(&["resource", "dependencyexpression"]) => Kind::Dependency,
            () if all(&["name", "value"]) => Kind::Parameter,
            () if any(&[
                "quorumresource",
                "quorumtype",
                "samesubnetdelay",
                "samesubnetthreshold",
                "crosssubnetthreshold",
                "dynamicquorum",
                "clusterfunctionallevel",
            ]) =>
            {
                Kind::Cluster
            }
            () if all(&["node", "network"]) => Kind::Interface,
            () if all(&["resource", "path"]) => Kind::Volume,
            () if !any(&["name"]) => return hinted(&[Kind::Cluster]),
            () if any(&["resourcetype", "ownergroup", "restartaction", "iscoreresource"]) => Kind::Resource,
            () if any(&["grouptype", "iscoregroup", "failoverthreshold", "autofailbacktype"]) => Kind::Group,
            () if any(&["ownernode"]) => hinted(&[Kind::Resource, Kind::Other]).unwrap_or(Kind::Group),
            () if any(&["parentname"]) => Kind::FaultDomain,
            () if any(&["nodeweight", "dynamicweight", "drainstatus"])
                || is_up_or_down && (is_numbered || self.text("type") == Some("Node")) =>
            {
                Kind::Node
            }
            () if any(&["addressmask", "autometric"]) || all(&["metric", "role"]) => Kind::Network,
            () if any(&["startmode"]) => Kind::Service,
            () if any(&["groupnames"]) => Kind::GroupSet,
            () if any(&["ruletype"]) => Kind::AffinityRule,
            () if any(&["resource"]) => Kind::Checkpoint,
            () => return self.hint,
        })
    }
}

/// Letters and digits, in lower case.
pub(super) fn plain(text: &str) -> String {
    text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// One spelling for a property that exports name in several ways.
pub(super) fn column(name: &str) -> String {
    let name = plain(name);
    match name.as_str() {
        "objectname" | "nodename" | "faultdomainname" => "name",
        "objectid" | "nodeid" | "clusterinstanceid" => "id",
        "status" => "state",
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
    known.len() >= 2 && !cells.iter().any(is_data)
}

/// Whether a word is the state of a node, a network, a role or a resource.
pub(super) fn is_state(word: &str) -> bool {
    ["up", "down", "paused", "online", "offline", "failed", "partialonline"].contains(&plain(word).as_str())
}

/// Whether a line has one, as rows do, and headings and remarks don't.
pub(super) fn has_state(line: &str) -> bool {
    line.split([' ', '\t', ',', ';', '|']).any(is_state)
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
}

impl Export {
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
