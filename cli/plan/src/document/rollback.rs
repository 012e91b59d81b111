//! Declares the rollback of each kind of change, and what that does not restore. The matches have no default, so
//! a new kind of change does not compile without its rollback.
//!
//! Whether a rollback works in the state that a step leaves is decided by the rehearsal.

use callboard_sim::impact::Gap;
use callboard_sim::model::server_object::{Difference, ServerObjectKind};
use callboard_text::repairs::RepairWords;
use callboard_validator::change::{
    GroupOperation, GroupTask, Key, LiveCluster, ReplicaOperation, ReplicaTask, Setting, SqlOption, Value,
};
use callboard_validator::words::resource_types::{ResourceType, ResourceTypeInfo};
use serde_json::Value as Json;

use super::{join_with_and, setting_changes};
use crate::commands::sql::replica_servers;
use crate::planner::Plan;
use crate::planner::step::{Lifecycle, SettingChange};

const SCRIPT_GROUP: &str = "In Management Studio, Script Availability Group as CREATE shows most of it.";
const SCRIPT_OBJECT: &str = "Script the object in Management Studio, or export it with dbatools.";
const BACK_UP_SYSTEM_DATABASES: &str = "Back up master and msdb.";
const LIST_PARAMETERS: &str = "Get-ClusterParameter lists the private properties of a resource.";
const SAVE_CHECKPOINT: &str = "No cmdlet shows them, so note the entry that each node has.";
const NOTE_SERVICE: &str = "Note the account and the settings of the service.";

/// How a change is taken back.
pub(super) struct Rollback {
    /// The action, in a few words.
    pub(super) summary: String,
    pub(super) loss: Option<Loss>,
}

/// What a change destroys. Its rollback can write only what the estate has.
pub(super) struct Loss {
    /// The lost things, as noun phrases.
    pub(super) things: Vec<String>,
    /// How to save them beforehand, as a sentence.
    how_to_save: &'static str,
}

fn complete(summary: impl Into<String>) -> Rollback {
    Rollback { summary: summary.into(), loss: None }
}

fn partial(summary: &str, things: Vec<String>, how_to_save: &'static str) -> Rollback {
    Rollback {
        summary: summary.to_owned(),
        loss: (!things.is_empty()).then_some(Loss { things, how_to_save }),
    }
}

impl Rollback {
    pub(super) fn of(change: &SettingChange, plan: &Plan) -> Rollback {
        let SettingChange { setting, from, to, .. } = change;
        let (is_added, is_removed) = (*from == Value::None, *to == Value::None);
        let back_to_old = || complete(format!("back to {from}"));
        let unless_added_or_removed = |changed: Rollback| match (is_added, is_removed) {
            (true, _) => complete("remove it"),
            (false, true) => complete("add it again"),
            (false, false) => changed,
        };
        match setting {
            Setting::ReplicaTaskDone(task) => of_replica_task(task, change),
            Setting::GroupTaskDone(task) => of_group_task(task, change, plan),
            Setting::Resource(name) if is_removed => of_removed_resource(name, &change.cluster_before),
            Setting::Resource(_) => unless_added_or_removed(complete("move it back")),
            Setting::StartType { node, service } if is_removed => partial(
                "install it again",
                vec![format!("the settings of {service} on {node}")],
                NOTE_SERVICE,
            ),
            Setting::Checkpoint { resource, key }
                if is_removed && plan.initial_cluster.has_unread_checkpoint(resource, key) =>
            {
                partial(
                    "add it again",
                    vec![format!("the unread values in the checkpoint of {resource}")],
                    SAVE_CHECKPOINT,
                )
            }
            Setting::Node(_) if is_added => complete("evict it"),
            Setting::Node(_) if (from, to) == (&Value::UP, &Value::PAUSED) => complete("resume it"),
            Setting::Node(_) if (from, to) == (&Value::PAUSED, &Value::UP) => complete("drain it again"),
            Setting::Folder(..) if is_added => complete("delete it if it is empty"),
            Setting::Property(_, property) if property.may_hold_password() => complete("the old value"),
            Setting::State(_) | Setting::Service { .. } => {
                let is_started = [Value::ONLINE, Value::RUNNING].contains(to);
                unless_added_or_removed(complete(if is_started { "stop it" } else { "start it" }))
            }
            Setting::InstanceSetupOnNode { .. } => complete("Setup again"),
            Setting::PackagesCopied(moved) if moved.is_scripted => complete("delete the unchanged copies"),
            Setting::PackagesCopied(_) => complete("copy them back"),
            Setting::DiskFilesMoved { .. } => complete("move them back"),
            Setting::SqlFilePathsUpdated(_) => complete("the old paths"),
            Setting::Repair(repair) => complete(RepairWords::of(repair).rollback),
            Setting::ApplicationTest => complete("none needed"),
            Setting::DirectoryTaskDone(_) | Setting::CloudTaskDone(_) => complete("change it back"),
            Setting::File(..) => unless_added_or_removed(complete("the old content")),
            Setting::RegistryValue { .. } | Setting::Other { .. } => {
                unless_added_or_removed(complete("the old value"))
            }
            Setting::Node(_)
            | Setting::Role(_)
            | Setting::Owner(_)
            | Setting::Property(..)
            | Setting::PreferredOwners(_)
            | Setting::PossibleOwners(_)
            | Setting::Dependencies(_)
            | Setting::Witness
            | Setting::Checkpoint { .. }
            | Setting::StartType { .. }
            | Setting::ServiceAccount { .. }
            | Setting::Folder(..)
            | Setting::Rights { .. }
            | Setting::Update(_)
            | Setting::ObjectName { .. }
            | Setting::Release(_)
            | Setting::Adapter(_) => unless_added_or_removed(back_to_old()),
        }
    }
}

fn back_to_option(key: Key, old: &Json) -> Rollback {
    let value = SqlOption::of(key).and_then(|option| option.value(old));
    complete(value.map_or_else(|| "the old value".to_owned(), |value| format!("back to {value}")))
}

fn of_replica_task(task: &ReplicaTask, change: &SettingChange) -> Rollback {
    let ReplicaTask { availability_group: group, replica, operation } = task;
    let before = &change.cluster_before;
    match operation {
        ReplicaOperation::SetMode { from, .. } => complete(format!("back to {}", from.key_and_value().1)),
        ReplicaOperation::Synchronize(_) => complete("only a confirmation"),
        ReplicaOperation::SetEstateKey { key: Key::SynchronizationState, .. } => {
            let state = change.cluster_after.find_replica(group, replica);
            let is_suspended = state.is_ok_and(|(view, id)| view.world.replica(id).is_suspended);
            complete(if is_suspended { "resume it" } else { "suspend it" })
        }
        ReplicaOperation::SetEstateKey { key: Key::RoutingUrl, from, .. }
            if from.as_str().is_none_or(str::is_empty) && !before.can_clear_routing_url(group) =>
        {
            complete("it stays, unused")
        }
        ReplicaOperation::SetEstateKey { key, from, .. } => back_to_option(*key, from),
        ReplicaOperation::Add(_) => complete("remove it"),
        ReplicaOperation::Remove(_) => {
            partial("add it again", of_replicas(before, group, std::slice::from_ref(replica)), SCRIPT_GROUP)
        }
        ReplicaOperation::Supply(gap) => match gap.difference {
            Difference::Missing => complete("it stays"),
            Difference::Disabled => complete("disable it"),
            Difference::Differs => {
                partial("only from what you saved", vec![of_replaced_object(gap)], SCRIPT_OBJECT)
            }
        },
    }
}

fn of_group_task(task: &GroupTask, change: &SettingChange, plan: &Plan) -> Rollback {
    let (group, before) = (&task.availability_group, &change.cluster_before);
    match &task.operation {
        GroupOperation::Create(_) => complete("drop it"),
        GroupOperation::Drop(_) => partial("create it again", of_group(before, group), SCRIPT_GROUP),
        GroupOperation::SetOption { key, from, .. } => back_to_option(*key, from),
        GroupOperation::SetPort { from: Some(port), .. } => complete(format!("back to {port}")),
        GroupOperation::SetPort { from: None, .. } => complete("only a confirmation"),
        GroupOperation::AddDatabase(_)
        | GroupOperation::AddListener(_)
        | GroupOperation::AddAddress { .. } => complete("remove it"),
        GroupOperation::RemoveListener(spec) => {
            partial("add it again", of_listener(plan, before, group, &spec.name), SCRIPT_GROUP)
        }
        GroupOperation::RemoveDatabase(_) | GroupOperation::RemoveAddress { .. } => complete("add it again"),
    }
}

fn of_removed_resource(name: &str, cluster: &LiveCluster) -> Rollback {
    let kind = ResourceTypeInfo::named(cluster.description().type_of(name));
    match ResourceType::named(kind.name) {
        ResourceType::SqlServer => {
            let lost = format!("the logins, jobs and settings of the instance {name}");
            partial("install it again", vec![lost], BACK_UP_SYSTEM_DATABASES)
        }
        // A disk keeps its files, and Setup installs the Agent with its instance.
        ResourceType::PhysicalDisk | ResourceType::SqlServerAgent => complete("add it again"),
        _ if kind.is_scriptable => complete("add it again"),
        _ => partial("add it again", vec![format!("the private properties of {name}")], LIST_PARAMETERS),
    }
}

fn of_replaced_object(gap: &Gap) -> String {
    let parts = match gap.kind {
        ServerObjectKind::Login => {
            "its SID, password and permissions, and the databases and jobs that it owns"
        }
        ServerObjectKind::Job => "its steps, schedules and history",
        ServerObjectKind::LinkedServer => "its target and passwords",
        ServerObjectKind::Credential => "its identity and secret",
        ServerObjectKind::Database => "its data",
    };
    format!("the old {} {} on {}, with {parts}", gap.kind.info().noun, gap.name, gap.replica)
}

/// Returns what a change loses. The settings of an object that is created or removed go with that object.
pub(super) fn loss(change: &SettingChange, plan: &Plan) -> Option<Loss> {
    (change.lifecycle == Lifecycle::Kept).then(|| Rollback::of(change, plan).loss).flatten()
}

/// Returns the advice to save what the steps lose, with one sentence for each way to save it.
pub(super) fn preparations(plan: &Plan) -> Vec<String> {
    let mut all: Vec<Loss> = Vec::new();
    for loss in setting_changes(plan).filter_map(|change| loss(change, plan)) {
        match all.iter_mut().find(|known| known.how_to_save == loss.how_to_save) {
            Some(known) => known.things.extend(loss.things),
            None => all.push(loss),
        }
    }
    let describe = |Loss { things, how_to_save }| {
        let things = things.join("; ");
        format!("Before you start, save what a rollback cannot restore: {things}. {how_to_save}")
    };
    all.into_iter().map(describe).collect()
}

fn of_replicas(cluster: &LiveCluster, group: &str, replicas: &[String]) -> Vec<String> {
    let mut lost = Vec::new();
    let mut name = |what: &str, is_lost: &dyn Fn(&Json) -> bool| {
        let concerned: Vec<&String> =
            replicas.iter().filter(|one| is_lost(cluster.description().replica_table(group, one))).collect();
        if !concerned.is_empty() {
            lost.push(format!("{what} of {} in {group}", join_with_and(concerned)));
        }
    };
    // An estate without these keys does not say that SQL Server has none of them.
    name("any read-only routing", &|table| {
        table[Key::RoutingUrl].is_null() && table[Key::RoutingList].is_null()
    });
    name("any limit on connections to the primary", &|table| table[Key::PrimaryAllowConnections].is_null());
    name("the GRANT CREATE ANY DATABASE", &|table| {
        table[Key::SeedingMode].as_str().is_some_and(|mode| mode.eq_ignore_ascii_case("AUTOMATIC"))
    });
    lost
}

fn of_group(cluster: &LiveCluster, group: &str) -> Vec<String> {
    let described = cluster.description();
    let is_unread = |key: Key| {
        described.is_marked_unknown(group, key)
            || key == Key::DtcSupport && !described.has_explicit_value(group, key)
    };
    let unread = SqlOption::of_group().filter(|one| is_unread(one.key));
    let mut parts: Vec<&str> = unread.map(|one| one.name.keyword()).collect();
    parts.extend(["the owner", "the permissions"]);
    let mut lost = vec![format!("{} of {group}", join_with_and(parts))];
    lost.extend(of_replicas(cluster, group, &replica_servers(cluster, group)));
    lost
}

fn of_listener(plan: &Plan, cluster: &LiveCluster, group: &str, name: &str) -> Vec<String> {
    let Some(listener) = cluster.listeners(group).into_iter().find(|one| one.spec.name == name) else {
        return Vec::new();
    };
    let described = plan.initial_cluster.description();
    // SQL Server shows none of these, so an estate from its query has only their defaults.
    let is_unread = |key: &Key| {
        described.is_marked_unknown(&listener.resource, *key)
            || described.is_from_sql_server() && !described.has_explicit_value(&listener.resource, *key)
    };
    let mut unread: Vec<Key> =
        [Key::HostRecordTtl, Key::RegisterAllProvidersIp].into_iter().filter(is_unread).collect();
    if described.is_marked_unknown(&listener.resource, Key::ListenerPort) {
        unread.push(Key::ListenerPort);
    }
    let mut parts: Vec<String> = unread.iter().map(|key| format!("`{key}`")).collect();
    parts.push("any use of DHCP".to_owned());
    vec![format!("{} of the listener {name}", join_with_and(parts))]
}
