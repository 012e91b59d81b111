//! What one export shows of the state of nodes and availability groups.

use std::collections::BTreeSet;

use crate::hosts::host_of_server_name;
use crate::record::{ExportRecord, ObjectKind, ParsedExport};
use crate::results::{self, QueryResult};
use crate::states::normalize_state;
use crate::views::{View, member_node};
use callboard_check::words::names::{folded, same_name};
use callboard_check::words::releases::parse_windows_release;
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::service::CLUSTER_SERVICE;

/// The seconds that can lie between the results of one round over all servers.
const SAME_ROUND: i64 = 15 * 60;

/// Words with which Windows says that a Cluster service is in no cluster, in English and in German. A missing right
/// gives the same type of error.
const NOT_IN_A_CLUSTER: [&str; 6] = [
    "cluster service is not running",
    "endpoint mapper",
    "has been paused or is in the process of being started",
    "clusterdienst wird nicht ausgeführt",
    "endpunktzuordnung",
    "wurde angehalten oder wird gerade gestartet",
];

/// A node or an availability group, by its folded name.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Subject {
    Node(String),
    Group(String),
}

#[derive(Clone)]
pub(super) struct NodeWithoutQuorum {
    pub(super) name: String,
    pub(super) at: String,
    pub(super) windows_build: Option<String>,
}

#[derive(Default)]
pub(crate) struct Sighting {
    /// In Unix seconds.
    time: Option<i64>,
    /// Whether it lists the members of the cluster, which only a node with quorum can.
    pub(super) has_quorum: bool,
    pub(super) without_quorum: Vec<NodeWithoutQuorum>,
    /// The nodes that are members, and the groups that have a primary.
    pub(super) well: BTreeSet<Subject>,
    pub(super) broken: BTreeSet<Subject>,
}

impl Sighting {
    pub(crate) fn of(export: &ParsedExport) -> Sighting {
        let results = results::split(export);
        let mut sighting = Sighting {
            time: results
                .iter()
                .filter_map(|one| one.origin.time)
                .chain(export.export_time.map(|time| time.as_second()))
                .max(),
            ..Sighting::default()
        };
        export.records.iter().for_each(|record| sighting.add_record(record));

        let (lonely, others): (Vec<_>, Vec<_>) =
            results.iter().partition(|one| lists_only_itself(one, export));
        for result in others {
            sighting.broken.extend(groups_without_primary(result, export));
        }
        if !sighting.has_quorum {
            sighting.without_quorum.extend(lonely.into_iter().filter_map(|result| node_of(result, export)));
            sighting.without_quorum.extend(node_of_collector(export));
            sighting
                .broken
                .extend(sighting.without_quorum.iter().map(|node| Subject::Node(folded(&node.name))));
        }
        // The servers of one file are asked one after the other, and a failover can lie between them.
        sighting.broken.retain(|subject| !sighting.well.contains(subject));
        sighting
    }

    /// Iterates over the folded names of the nodes on which the export was taken without quorum.
    pub(crate) fn nodes_without_quorum(&self) -> impl Iterator<Item = String> {
        self.without_quorum.iter().map(|node| folded(&node.name))
    }

    pub(crate) fn shows_outage(&self) -> bool {
        !self.without_quorum.is_empty() || self.broken.iter().any(|one| matches!(one, Subject::Group(_)))
    }

    fn add_record(&mut self, record: &ExportRecord) {
        if let Some(node) = member_node(record) {
            let state = record.sql_value(&["memberstatedesc", "memberstate"]);
            self.has_quorum = true;
            return self.note(Subject::Node(folded(node)), state.map(|state| ["UP", "1"].contains(&state)));
        }

        let state = record.get_text("state").map(normalize_state);
        let is_group = || {
            record.get_text("resourcetype").map(ResourceType::named) == Some(ResourceType::AvailabilityGroup)
        };
        match (record.infer_kind(), record.get_text("name")) {
            (Some(ObjectKind::Node), Some(name)) if state.is_some() => {
                self.has_quorum = true;
                self.note(Subject::Node(folded(name)), is_well(state, &["up", "paused"], &["down"]));
            }
            (Some(ObjectKind::Resource), Some(name)) if is_group() => {
                self.note(Subject::Group(folded(name)), is_well(state, &["online"], &["offline", "failed"]));
            }
            (Some(ObjectKind::Replica), _)
                if matches!(record.sql_value(&["roledesc"]), Some("PRIMARY" | "SECONDARY")) =>
            {
                self.well.extend(
                    record.sql_value(&[record.group_column()]).map(|name| Subject::Group(folded(name))),
                );
            }
            _ => {}
        }
    }

    fn note(&mut self, subject: Subject, is_well: Option<bool>) {
        match is_well {
            Some(true) => self.well.insert(subject),
            Some(false) => self.broken.insert(subject),
            None => false,
        };
    }

    pub(super) fn add(&mut self, other: &Sighting) {
        self.has_quorum |= other.has_quorum;
        self.without_quorum.extend(other.without_quorum.iter().cloned());
        self.well.extend(other.well.iter().cloned());
        self.broken.extend(other.broken.iter().cloned());
    }

    /// Returns whether another export is from before the outage that this one shows, or from an outage that is over.
    pub(super) fn outdates(&self, other: &Sighting) -> bool {
        let age = self.time.zip(other.time).map(|(own, other)| own - other);
        let shows_outage = !self.broken.is_disjoint(&other.well);
        if self.without_quorum.is_empty() {
            let shows_return = !other.without_quorum.is_empty() && !self.well.is_disjoint(&other.broken);
            return age > Some(0) && (shows_outage || shows_return);
        }

        // An export without a time must not hide that quorum is lost.
        shows_outage && age.is_none_or(|age| age > 0) || other.has_quorum && age > Some(SAME_ROUND)
    }

    /// Removes what an export says only because its node had no quorum: that a group has no listener, and that the
    /// cluster could not be read.
    pub(super) fn drop_blind_rows(&self, export: &mut ParsedExport) {
        let lonely = results::split(export).into_iter().filter(|result| lists_only_itself(result, export));
        let positions = BTreeSet::from_iter(lonely.flat_map(|result| result.records));
        let mut next = 0..;
        export.records.retain(|row| {
            !next.next().is_some_and(|at| positions.contains(&at)) || View::of(row) != Some(View::Listener)
        });

        if self.without_quorum.is_empty() {
            return;
        }
        export.skipped_parts = None;
        for (_, unread) in export.unread_parts.extract_if(.., |(_, one)| one.part == "cluster") {
            export.errors.retain(|error| error.message != unread.reason);
        }
    }
}

fn is_well(state: Option<String>, well: &[&str], broken: &[&str]) -> Option<bool> {
    state
        .map(|state| (well.contains(&&*state), broken.contains(&&*state)))
        .filter(|(a, b)| a != b)
        .map(|(is_well, _)| is_well)
}

fn is_resolving(row: &ExportRecord) -> bool {
    row.sql_value(&["roledesc"]) == Some("RESOLVING")
}

/// Without quorum, an instance lists no member of the cluster and no replica but its own, which is RESOLVING.
fn lists_only_itself(result: &QueryResult, export: &ParsedExport) -> bool {
    let mut replicas = result.rows(export).filter(|row| results::replica_name(row).is_some()).peekable();
    replicas.peek().is_some()
        && replicas.all(is_resolving)
        && result.rows(export).all(|row| member_node(row).is_none())
}

/// A RESOLVING replica may only be cut off, but then the cluster still names the primary.
fn groups_without_primary(result: &QueryResult, export: &ParsedExport) -> BTreeSet<Subject> {
    let subject = |name: &str| Subject::Group(folded(name));
    let resolving = result.rows(export).filter(|row| is_resolving(row));
    let resolving =
        BTreeSet::from_iter(resolving.filter_map(|row| row.sql_value(&[row.group_column()])).map(subject));
    let unnamed = result
        .rows(export)
        .filter(|row| row.get("primaryreplica").is_some() && row.sql_value(&["primaryreplica"]).is_none());
    &resolving & &unnamed.filter_map(|row| row.sql_value(&["groupname"])).map(subject).collect()
}

fn node_of(result: &QueryResult, export: &ParsedExport) -> Option<NodeWithoutQuorum> {
    let server = result.rows(export).find(|row| View::of(row) == Some(View::Server));
    let cell = |column| server?.sql_value(&[column]);
    let name = cell("computername").or(result.server.as_deref().map(host_of_server_name))?;
    Some(NodeWithoutQuorum {
        name: name.to_owned(),
        at: format!("{}:{}", export.name, result.rows(export).next()?.line),
        windows_build: cell("windowsbuild")
            .filter(|build| parse_windows_release(build).is_some())
            .map(str::to_owned),
    })
}

/// Returns the node on which the collector has found no cluster, although the node belongs to one.
fn node_of_collector(export: &ParsedExport) -> Option<NodeWithoutQuorum> {
    let (_, unread) = export.unread_parts.iter().find(|(_, unread)| unread.part == "cluster")?;
    let reason = unread.reason.to_lowercase();
    let of_kind = |kind| export.records.iter().filter(move |record| record.kind == Some(kind));
    let service = of_kind(ObjectKind::Service)
        .find(|service| service.get_text("name").is_some_and(|name| same_name(name, CLUSTER_SERVICE)))?;
    let has = |column, value| service.get_text(column).is_some_and(|own| same_name(own, value));
    // The service is disabled on a server that has the feature, and is in no cluster.
    let is_evidence = !has("startmode", "Disabled")
        && (has("state", "Stopped") || NOT_IN_A_CLUSTER.iter().any(|words| reason.contains(words)));

    let computer = of_kind(ObjectKind::Computer).next().filter(|_| is_evidence)?;
    Some(NodeWithoutQuorum {
        name: computer.get_text("name")?.to_owned(),
        at: format!("{}:{}", export.name, computer.line),
        windows_build: None,
    })
}
