//! Formats trace records for people and programs, replacing ids by names.

use crate::decisions::clients::Answer;
use crate::history::record::{Object, Record, RecordKind};
use crate::model::assumptions::Assumption;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::{RequestAction, StoreName};
use crate::model::ssis::{Configuration, FolderStore};
use crate::model::time::Millis;
use crate::second_hop::follow::CredentialPath;
use crate::second_hop::words;
use crate::world::reason::Reason;
use crate::world::{LoadedSsisConfig, MoveCause, SsisConfigOrigin, Votes};

/// A trace record as text fields: its kind, its object, and the old and new value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordText {
    /// The kind of record in kebab case, such as `group-moved`.
    pub kind: &'static str,
    /// The object that the record concerns.
    pub about: Object,
    /// The name of the object that the record concerns.
    pub object: String,
    /// The value before the recorded change, if the trace record has one.
    pub from: Option<String>,
    /// The value after the recorded change, if the trace record has one.
    pub to: Option<String>,
}

/// The display name of an object.
pub fn object_name(estate: &Estate, object: Object) -> String {
    match object {
        Object::Cluster => estate.cluster.name.clone(),
        Object::Node(node) => node_name(estate, node),
        Object::Between(these, those) => {
            let names = |nodes: NodeSet| -> String {
                nodes.iter().map(|node| node_name(estate, node)).collect::<Vec<_>>().join(", ")
            };
            format!("{} | {}", names(these), names(those))
        }
        Object::Network(network) => estate.cluster.networks[network].name.clone(),
        Object::Group(group) => estate.groups[group].name.clone(),
        Object::Resource(resource) => estate.resources[resource].name.clone(),
        Object::Service(service) => estate.services[service].name.clone(),
        Object::Checkpoint(checkpoint) => estate.checkpoints[checkpoint].key.clone(),
        Object::File(file) => estate.files[file].path.clone(),
        Object::Entry(entry) => registry_value_name(estate, entry),
        Object::Client(client) => estate.clients[client].name.clone(),
        Object::Package(package) => estate.packages[package].clone(),
    }
}

fn node_name(estate: &Estate, node: NodeId) -> String {
    estate.cluster.nodes[node].name.clone()
}

fn registry_value_name(estate: &Estate, entry: EntryId) -> String {
    let entry = &estate.entries[entry];
    match entry.value.is_empty() {
        true => entry.key.clone(),
        false => format!(r"{}\{}", entry.key, entry.value),
    }
}

fn registry_data_text(estate: &Estate, data: Option<DataId>) -> String {
    data.map_or("(no value)".to_owned(), |data| estate.data[data].clone())
}

/// Formats the votes and their holders: `3 votes (N1, N2, witness)`.
pub fn votes_text(estate: &Estate, votes: Votes) -> String {
    let mut voters: Vec<&str> =
        votes.nodes.iter().map(|node| estate.cluster.nodes[node].name.as_str()).collect();
    if votes.witness {
        voters.push("witness");
    }
    let count = votes.total();
    format!("{count} vote{} ({})", if count == 1 { "" } else { "s" }, voters.join(", "))
}

/// Formats the server names and package store paths of an SSIS configuration, as they are written in its
/// file.
pub fn ssis_configuration_text(configuration: &Configuration) -> String {
    if configuration.folders.is_empty() {
        return "no known folder".to_owned();
    }
    let values = configuration.folders.iter().map(|folder| match &folder.store {
        FolderStore::SqlServer { server_name, .. } => format!("ServerName {server_name}"),
        FolderStore::FileSystem { store_path, .. } => format!("StorePath {store_path}"),
    });
    values.collect::<Vec<_>>().join(", ")
}

/// Describes the source of an SSIS configuration: a file path, or the built-in defaults.
pub fn source_text(estate: &Estate, loaded: LoadedSsisConfig) -> String {
    match loaded.source {
        SsisConfigOrigin::Configured(file) => estate.files[file].path.clone(),
        SsisConfigOrigin::DefaultFile(file) => format!("default file {}", estate.files[file].path),
        SsisConfigOrigin::BuiltIn { .. } => "built-in defaults".to_owned(),
    }
}

/// Formats a time of day such as `22:30:00`, with milliseconds if there are any.
fn time_of_day_text(time: Millis) -> String {
    let (seconds, rest) = (time.0 / 1000, time.0 % 1000);
    let clock = format!("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
    if rest == 0 { clock } else { format!("{clock}.{rest:03}") }
}

/// Returns the verb that describes a group's move with the given cause, such as "failed over".
pub(crate) fn cause_text(cause: MoveCause) -> &'static str {
    match cause {
        MoveCause::NodeDown | MoveCause::ResourceFailure | MoveCause::WitnessFailure => "failed over",
        MoveCause::Operator | MoveCause::Drain => "moved",
        MoveCause::Failback => "failed back",
        MoveCause::ColdStart => "placed",
    }
}

/// Converts a trace record to text fields.
pub fn describe(estate: &Estate, record: &Record) -> RecordText {
    record_template(estate, record).text
}

/// Formats a trace record as one sentence, without its time, node and rules.
pub fn sentence(estate: &Estate, record: &Record) -> String {
    record_template(estate, record).render_sentence(record.reason)
}

/// Formats records that differ only in their objects as one sentence, which lists those objects.
#[doc(hidden)]
pub fn joint_sentence(estate: &Estate, records: &[Record]) -> String {
    let mut template = record_template(estate, &records[0]);
    for other in &records[1..] {
        template.text.object = format!("{}, {}", template.text.object, describe(estate, other).object);
    }
    template.render_sentence(records[0].reason)
}

/// The text fields of a record, and a sentence template with the placeholders `{object}`, `{from}`, `{to}`,
/// `{reason}` and `{more}`.
struct RecordTemplate {
    text: RecordText,
    sentence: &'static str,
    extra_text: String,
}

impl RecordTemplate {
    fn with_new_value(mut self, to: impl Into<String>) -> RecordTemplate {
        self.text.to = Some(to.into());
        self
    }

    fn with_old_value(mut self, from: impl Into<String>) -> RecordTemplate {
        self.text.from = Some(from.into());
        self
    }

    fn with_extra_text(mut self, more: impl Into<String>) -> RecordTemplate {
        self.extra_text = more.into();
        self
    }

    /// Fills in the template. Inserted values are not scanned for placeholders, so names may contain braces.
    fn render_sentence(&self, reason: Reason) -> String {
        let mut sentence = String::new();
        let mut rest = self.sentence;
        while let Some((before, after)) = rest.split_once('{') {
            let (name, after) = after.split_once('}').expect("every brace of a sentence is closed");
            sentence.push_str(before);
            match name {
                "object" => sentence.push_str(&self.text.object),
                "from" => sentence.push_str(self.text.from.as_deref().unwrap_or_default()),
                "to" => sentence.push_str(self.text.to.as_deref().unwrap_or_default()),
                "more" => sentence.push_str(&self.extra_text),
                "reason" => sentence.push_str(&reason.to_string()),
                other => unreachable!("no fact has `{other}`"),
            }
            rest = after;
        }
        sentence + rest
    }
}

/// Returns the machine-readable name, the object and the sentence template of a trace record.
fn record_template(estate: &Estate, record: &Record) -> RecordTemplate {
    let plain = |kind, about: Object, sentence| RecordTemplate {
        text: RecordText { kind, about, object: object_name(estate, about), from: None, to: None },
        sentence,
        extra_text: String::new(),
    };
    let change = |kind, about, from: &str, to: &str, sentence| {
        plain(kind, about, sentence).with_old_value(from).with_new_value(to)
    };
    let votes_held = |held: u32, votes: Votes| {
        format!("{held} of {}, {} needed", votes_text(estate, votes), votes.needed())
    };
    let server = |replica: ReplicaId| estate.replicas[replica].server_name.as_str();
    let of_replica = |kind, replica: ReplicaId, sentence| {
        plain(kind, Object::Resource(estate.replicas[replica].availability_group), sentence)
            .with_new_value(server(replica))
    };
    match &record.what {
        RecordKind::PrimaryChanged { from, to, .. } => {
            of_replica("primary-changed", *to, "{to} is the primary of {object}: {reason}")
                .with_old_value(server(*from))
        }
        RecordKind::ReplicaConnected { replica, connected: true } => {
            of_replica("replica-connected", *replica, "replica {to} of {object} is connected: {reason}")
        }
        RecordKind::ReplicaConnected { replica, connected: false } => {
            of_replica("replica-disconnected", *replica, "replica {to} of {object} is disconnected: {reason}")
        }
        RecordKind::ReadinessChanged { replica, ready: true } => {
            of_replica("replica-synchronized", *replica, "replica {to} of {object} is synchronized: {reason}")
        }
        RecordKind::ReadinessChanged { replica, ready: false } => of_replica(
            "replica-not-synchronized",
            *replica,
            "replica {to} of {object} is not synchronized: {reason}",
        ),
        RecordKind::DataMovementSuspended { replica, suspended: true } => {
            of_replica("replica-suspended", *replica, "replica {to} of {object} is suspended: {reason}")
        }
        RecordKind::DataMovementSuspended { replica, suspended: false } => {
            of_replica("replica-resumed", *replica, "replica {to} of {object} is resumed: {reason}")
        }
        RecordKind::CommitsBlocked { resource, blocked: true } => plain(
            "commits-blocked",
            Object::Resource(*resource),
            "{object} is online, but cannot commit (988): {reason}",
        ),
        RecordKind::CommitsBlocked { resource, blocked: false } => {
            plain("commits-possible", Object::Resource(*resource), "{object} can commit again: {reason}")
        }
        RecordKind::Injected { verb, object } => {
            plain("injected", *object, "{to} {object}").with_new_value(verb.info().name)
        }
        RecordKind::Refused { verb, object } => {
            plain("refused", *object, "{to} {object} refused: {reason}").with_new_value(verb.info().name)
        }
        RecordKind::FaultEnded { verb, object } => {
            plain("fault-ended", *object, "{to} {object} ends").with_new_value(verb.info().name)
        }
        RecordKind::VotesCounted { votes, held } => {
            plain("votes-counted", Object::Cluster, "quorum votes: {to}")
                .with_new_value(votes_held(*held, *votes))
        }
        RecordKind::NodeStateChanged { node, from, to } => change(
            "node-state-changed",
            Object::Node(*node),
            from.name(),
            to.name(),
            "{object} {from} -> {to}: {reason}",
        ),
        RecordKind::HeartbeatsLate { node } => {
            plain("heartbeats-late", Object::Node(*node), "no heartbeat from {object}: {reason}")
        }
        RecordKind::FormingFailed { node } => {
            plain("forming-failed", Object::Node(*node), "{object} does not form the cluster: {reason}")
        }
        RecordKind::CheckpointNotRestored { checkpoint } => plain(
            "checkpoint-not-restored",
            Object::Checkpoint(*checkpoint),
            "registry checkpoint {object} is not restored: {reason}",
        ),
        RecordKind::NodeUnreachable { node } => {
            plain("node-unreachable", Object::Node(*node), "{object} unreachable: {reason}")
        }
        RecordKind::NetworkStateChanged { network, from, to } => change(
            "network-state-changed",
            Object::Network(*network),
            from.name(),
            to.name(),
            "network {object} {from} -> {to}: {reason}",
        ),
        RecordKind::NoNetwork { node, .. } => {
            plain("no-network", Object::Node(*node), "{object} cannot be a cluster member: {reason}")
        }
        RecordKind::PeersDropped { nodes, by } => {
            plain("peers-dropped", Object::Between(*by, *nodes), "membership splits into {object}: {reason}")
        }
        RecordKind::NodePruned { node } => {
            plain("node-pruned", Object::Node(*node), "{object} is removed from the cluster: {reason}")
        }
        RecordKind::AddressLeftOffline { resource } => {
            plain("address-left-offline", Object::Resource(*resource), "{object} stays offline: {reason}")
        }
        RecordKind::ClusterServiceHung { node, action } => plain(
            "cluster-service-hung",
            Object::Node(*node),
            "the Cluster service on {object} hangs, and {to}: {reason}",
        )
        .with_new_value(action.text()),
        RecordKind::Unmonitored { group } => {
            plain("unmonitored", Object::Group(*group), "{object} keeps running unmonitored: {reason}")
        }
        RecordKind::MonitoredAgain { group } => {
            plain("monitored-again", Object::Group(*group), "{object} is monitored again: {reason}")
        }
        RecordKind::NodeQuarantined { node, until } => {
            plain("node-quarantined", Object::Node(*node), "{object} is quarantined until {more}: {reason}")
                .with_new_value(format!("until {until}"))
                .with_extra_text(until.human_readable())
        }
        RecordKind::JoinRefused { node, until } => {
            plain("join-refused", Object::Node(*node), "{object} cannot join until {more}: {reason}")
                .with_new_value(format!("until {until}"))
                .with_extra_text(until.human_readable())
        }
        RecordKind::QuarantineEnded { node } => {
            plain("quarantine-ended", Object::Node(*node), "{object} can join again: {reason}")
        }
        RecordKind::FormingRefused { node, held, votes } if record.reason == Reason::MayOnlyJoin => {
            plain("forming-refused", Object::Node(*node), "{object} does not form the cluster: {reason}")
                .with_new_value(votes_held(*held, *votes))
        }
        RecordKind::FormingRefused { node, held, votes } => plain(
            "forming-refused",
            Object::Node(*node),
            "{object} cannot form the cluster with {to}: {reason}",
        )
        .with_new_value(votes_held(*held, *votes)),
        RecordKind::ForcedQuorumEnded => {
            plain("forced-quorum-ended", Object::Cluster, "forced quorum ends: {reason}")
        }
        RecordKind::ForcedPartitionMet { node } => plain(
            "forced-partition-met",
            Object::Node(*node),
            "{object} stops its Cluster service although it had quorum: {reason}",
        ),
        RecordKind::ArbitrationStarted { wait } => {
            plain("arbitration-started", Object::Cluster, "arbitration for the witness: {reason}")
                .with_new_value(format!("challenge, {wait}"))
        }
        RecordKind::WitnessTaken => {
            plain("witness-taken", Object::Cluster, "arbitration for the witness won: {reason}")
        }
        RecordKind::QuorumLost { held, votes, .. } => {
            plain("quorum-lost", Object::Cluster, "quorum lost, the Cluster service stops: {to}")
                .with_new_value(votes_held(*held, *votes))
        }
        RecordKind::ClusterServiceStopped { node } => {
            plain("cluster-service-stopped", Object::Node(*node), "{object} leaves the cluster: {reason}")
        }
        RecordKind::ClusterServiceNotStarted { node } => {
            plain("cluster-service-not-started", Object::Node(*node), "{object} stays Down: {reason}")
        }
        RecordKind::StaleDatabase { node } => {
            plain("stale-database", Object::Node(*node), "{object} cannot form the cluster: {reason}")
        }
        RecordKind::ClusterFormed => plain("cluster-formed", Object::Cluster, "cluster formed: {reason}"),
        RecordKind::ResourceStateChanged { resource, from, to } => change(
            "resource-state-changed",
            Object::Resource(*resource),
            from.name(),
            to.name(),
            "{object} {from} -> {to}: {reason}",
        ),
        RecordKind::GroupStateChanged { group, from, to } => change(
            "group-state-changed",
            Object::Group(*group),
            from.name(),
            to.name(),
            "{object} {from} -> {to}: {reason}",
        ),
        RecordKind::MoveStarted { group, to, .. } => {
            plain("move-started", Object::Group(*group), "{object} starts to move to {to}: {reason}")
                .with_new_value(node_name(estate, *to))
        }
        RecordKind::GroupMoved { group, from, to, cause } => change(
            "group-moved",
            Object::Group(*group),
            &node_name(estate, *from),
            &node_name(estate, *to),
            "{object} {more} {from} -> {to}: {reason}",
        )
        .with_extra_text(cause_text(*cause)),
        RecordKind::NowhereToGo { group } => {
            plain("nowhere-to-go", Object::Group(*group), "{object} cannot fail over: {reason}")
        }
        RecordKind::FailoverRefused { group, count, limit } => {
            plain("failover-refused", Object::Group(*group), "{object} does not fail over: {reason}")
                .with_new_value(format!("failover {count} refused, {limit} allowed"))
        }
        RecordKind::RestartsExhausted { resource, retry_at } => plain(
            "restarts-exhausted",
            Object::Resource(*resource),
            "{object} is not restarted{more}: {reason}",
        )
        .with_extra_text(retry_at.map_or_default(|at| format!(" (next try at {})", at.human_readable())))
        .with_new_value(retry_at.map_or("left as it is".to_owned(), |at| format!("next try at {at}"))),
        RecordKind::LoopCutOff { resource } => {
            plain("keeps-failing", Object::Resource(*resource), "{object} keeps failing: {reason}")
        }
        RecordKind::CallDeadlocked { resource } => plain(
            "call-deadlocked",
            Object::Resource(*resource),
            "the resource DLL of {object} is deadlocked: {reason}",
        ),
        RecordKind::MonitorRestarted { node } => plain(
            "monitor-restarted",
            Object::Node(*node),
            "the Resource Hosting Subsystem (RHS) on {object} restarts: {reason}",
        ),
        RecordKind::NameNotRegistered { resource } => plain(
            "name-not-registered",
            Object::Resource(*resource),
            "{object} is not registered in DNS: {reason}",
        ),
        RecordKind::MaintenanceChanged { resource, on } => {
            let to = if *on { "on" } else { "off" };
            plain(
                "maintenance-changed",
                Object::Resource(*resource),
                "maintenance mode of {object} is {to}: {reason}",
            )
            .with_new_value(to)
        }
        RecordKind::CheckpointRestored { entry, from, to, .. } => change(
            "checkpoint-restored",
            Object::Entry(*entry),
            &registry_data_text(estate, *from),
            &registry_data_text(estate, *to),
            "registry value {from} -> {to}: {reason}",
        ),
        RecordKind::CheckpointSaved { checkpoint } => {
            plain("checkpoint-saved", Object::Checkpoint(*checkpoint), "registry checkpoint saved: {reason}")
        }
        RecordKind::CheckpointChanged { checkpoint, added: true } => plain(
            "checkpoint-added",
            Object::Checkpoint(*checkpoint),
            "registry checkpoint added: {object} ({reason})",
        ),
        RecordKind::CheckpointChanged { checkpoint, added: false } => plain(
            "checkpoint-removed",
            Object::Checkpoint(*checkpoint),
            "registry checkpoint removed: {object} ({reason})",
        ),
        RecordKind::RegistryEdited { entry, from, to } => change(
            "registry-edited",
            Object::Entry(*entry),
            &registry_data_text(estate, *from),
            &registry_data_text(estate, *to),
            "registry edited {from} -> {to}: {reason}",
        ),
        RecordKind::FileEdited { file } => plain("file-edited", Object::File(*file), "file edited: {object}"),
        RecordKind::ServiceStarted { service } if record.reason == Reason::AdoptedRunning => plain(
            "service-started",
            Object::Service(*service),
            "the cluster takes over service {object}: {reason}",
        ),
        RecordKind::ServiceStarted { service } => {
            plain("service-started", Object::Service(*service), "service {object} started: {reason}")
        }
        RecordKind::ServiceStopped { service } => {
            plain("service-stopped", Object::Service(*service), "service {object} stopped: {reason}")
        }
        RecordKind::ConfigurationRead { service, loaded } => {
            let values = ssis_configuration_text(estate.configuration(loaded.content));
            plain("configuration-read", Object::Service(*service), "{object} reads {to} ({reason})")
                .with_new_value(format!("{}: {values}", source_text(estate, *loaded)))
        }
        RecordKind::PackageStarted { package, .. } => {
            plain("package-started", Object::Package(*package), "package {object} started")
        }
        RecordKind::PackageFinished { package } => {
            plain("package-finished", Object::Package(*package), "package {object} finished")
        }
        RecordKind::PackageLost { package, .. } => {
            plain("package-lost", Object::Package(*package), "package {object} interrupted: {reason}")
        }
        RecordKind::WitnessReachable { reachable: false } if record.reason == Reason::ShareHostDown => {
            plain("witness-reachable", Object::Cluster, "the witness is {to}: {reason}")
                .with_new_value("unreachable")
        }
        RecordKind::WitnessReachable { reachable } => {
            let to = if *reachable { "reachable" } else { "unreachable" };
            plain("witness-reachable", Object::Cluster, "the witness is {to}").with_new_value(to)
        }
        RecordKind::PropertySet { object, property, value } => {
            plain("property-set", *object, "{object}: {to} ({reason})")
                .with_new_value(format!("{property} = {value}"))
        }
        RecordKind::OnlineAttempted { group } => {
            plain("online-attempted", Object::Group(*group), "{object} starts to come online")
        }
        RecordKind::OfflineAttempted { group } => {
            plain("offline-attempted", Object::Group(*group), "{object} starts to go offline")
        }
        RecordKind::StartWaits { group, .. } => {
            plain("start-waits", Object::Group(*group), "{object} waits: {reason}")
        }
        RecordKind::LowerPrioritiesWait => {
            plain("lower-priorities-wait", Object::Cluster, "roles with a lower priority wait: {reason}")
        }
        RecordKind::GroupHeld { group } => {
            plain("group-held", Object::Group(*group), "{object} stays offline: {reason}")
        }
        RecordKind::OnlineBlocked { group } => {
            plain("online-blocked", Object::Group(*group), "{object} stays offline: {reason}")
        }
        RecordKind::MoveNotCompleted { group, to } => plain(
            "move-not-completed",
            Object::Group(*group),
            "{object} does not finish its move to {to}: {reason}",
        )
        .with_new_value(node_name(estate, *to)),
        RecordKind::DrainMoveFailed { group } => {
            plain("drain-move-failed", Object::Group(*group), "{object} cannot move off the node: {reason}")
        }
        RecordKind::NodeStatusChanged { node, from, to } => change(
            "node-status-changed",
            Object::Node(*node),
            from.name(),
            to.name(),
            "{object} {from} -> {to}: {reason}",
        ),
        RecordKind::ClockSet { time_of_day } => {
            plain("clock-set", Object::Cluster, "the local time of day is {to}")
                .with_new_value(time_of_day_text(*time_of_day))
        }
        RecordKind::ClientAnswered { answer, way } => {
            plain("client-answered", Object::Client(answer.client), "{object} {more}")
                .with_new_value(answer.verdict.name())
                .with_extra_text(request_result_text(answer, way.as_deref()))
        }
    }
}

/// Describes a client's request and its result, adding the KDC's answer after an anonymous logon.
fn request_result_text(answer: &Answer, path: Option<&CredentialPath>) -> String {
    let action = match answer.request.action {
        RequestAction::List => "lists",
        RequestAction::Load => "loads from",
        RequestAction::Save => "saves to",
    };
    let kdc = match path {
        Some(path) if answer.anonymous => format!("; {}", words::summarize_kdc_result(path)),
        _ => String::new(),
    };
    format!("{action} {}: {}{kdc}", target_text(answer), answer.human_readable())
}

/// Formats the target of an SSIS client's request: the kind of package store, and its location if the request
/// got that far.
pub fn target_text(answer: &Answer) -> String {
    let kind = match answer.request.store {
        StoreName::Msdb => "msdb",
        StoreName::FileSystem => "file-system",
    };
    answer.location.as_ref().map_or(kind.to_owned(), |location| format!("{kind} ({location})"))
}

/// The name and the current value of an assumption, for reports.
pub fn assumption_text(estate: &Estate, assumption: Assumption) -> (&'static str, String) {
    (assumption.name(), estate.assumptions.text(assumption))
}
