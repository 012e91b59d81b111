//! What the script of a plan with new servers must know: where it runs, and which steps depend on no primary or on only one node.

use std::collections::BTreeSet;

use callboard_sim::decisions::availability::catalog;
use callboard_sim::model::availability_group::BackupPreference;
use callboard_validator::change::directory::DirectoryOperation;
use callboard_validator::change::{
    GroupOperation, Key, Kind, LiveCluster, ReplicaOperation, Setting, SqlOption, Value,
};
use callboard_validator::words::names::same_name;

use super::groups::added_replicas;
use super::setting_changes;
use crate::model::safeguards::{Handover, PrimaryWork};
use crate::planner::Plan;
use crate::planner::databases::{DatabaseUpgrade, is_newer_than_primary};
use crate::planner::rehearsal::conditions::roles_owned_by;
use crate::planner::services::{availability_group_name, primary_of};
use crate::planner::step::{Lifecycle, PlanStep, SettingChange, owning_object};

/// Returns the node that a change evicts or stops.
pub(super) fn leaving_node(change: &SettingChange) -> Option<&String> {
    let Setting::Node(node) = &change.setting else { return None };
    [Value::None, Value::DOWN].contains(&change.to).then_some(node)
}

/// Returns `None` if one node can run the whole script.
pub(super) fn find_handover(plan: &Plan) -> Option<Handover> {
    let leaving = Vec::from_iter(setting_changes(plan).filter_map(leaving_node));
    let [old, new] = [&plan.initial_cluster, &plan.final_cluster].map(|cluster| {
        let nodes = cluster.description().names(Kind::Node).into_iter();
        Vec::from_iter(nodes.filter(|node| cluster.read(&Setting::Node(node.clone())) != Value::DOWN))
    });
    if !old.iter().all(|node| leaving.contains(&node)) {
        return None;
    }

    let second = new.into_iter().next()?;
    let windows_of = |cluster: &LiveCluster, node: &str| {
        Some(cluster.estate().cluster.nodes[cluster.node(node).ok()?].windows)
    };
    let is_newer = old
        .iter()
        .all(|node| windows_of(&plan.initial_cluster, node) < windows_of(&plan.final_cluster, &second));
    let mut steps = plan.steps.iter().map(|rehearsed| &rehearsed.step);
    let done = if is_newer {
        // A cluster in mixed mode is managed from a node with the newer Windows.
        steps.position(|step| step.cluster_before().node(&second).is_ok())
    } else {
        steps.position(|step| step.changes.iter().any(|change| leaving_node(change).is_some()))
    };

    Some(Handover {
        // The progress file should survive the loss of the primary.
        first: old.into_iter().min_by_key(|node| roles_owned_by(&plan.initial_cluster, node).len())?,
        second,
        step: done? + 1,
    })
}

pub(super) fn describe_handover(Handover { first, second, step }: Handover) -> String {
    format!(
        "Start the script on {first}. That node leaves the cluster, so the script stops before step {step}: copy its \
         whole folder to {second}, and continue there. You may switch as soon as {second} has joined. At the end, a weekly \
         job needs `retire {first}` in servers.txt, because it knows a cluster by its nodes."
    )
}

/// Names what must be ready at the failover to a new server: what its databases lack, a last backup, and somebody to move the SPNs.
pub(super) fn preparations(plan: &Plan) -> Vec<String> {
    if !setting_changes(plan).any(adds_replica) {
        return Vec::new();
    }

    let mut all = Vec::from_iter(setting_changes(plan).filter_map(keep_backups_on_primary));
    for group in groups_with_new_replicas(plan) {
        all.extend(
            needs_of_new_primary(plan, group)
                .into_iter()
                .map(|need| format!("Before a new replica of {group} may take over, {need}")),
        );
    }
    all.dedup();
    for (number, rehearsed) in (1..).zip(&plan.steps) {
        all.extend(ask_for_backups(&rehearsed.step, &format!("Right before step {number}")));
        all.extend(ask_for_helper(&rehearsed.step, number));
    }
    all
}

/// Returns what the script has confirmed before a failover to a new replica, which would otherwise begin whenever the
/// seeding happens to end.
pub(super) fn final_check(plan: &Plan, number: usize) -> Option<String> {
    let step = &plan.steps[number - 1].step;
    let Setting::Owner(role) = &step.last_change().setting else { return None };
    let group = availability_group_name(step.cluster_after().availability_group_in_role(role)?);
    let primary = primary_of(step.cluster_after(), group)?;
    if !plan.changes_settings() || plan.initial_cluster.find_replica(group, primary).is_ok() {
        return None;
    }

    let mut all = Vec::from_iter(
        needs_of_new_primary(plan, group).into_iter().map(|need| format!("Before this failover, {need}")),
    );
    all.extend(ask_for_backups(step, "Right before this failover"));
    all.extend(plan.steps.get(number).into_iter().flat_map(|next| ask_for_helper(&next.step, number + 1)));
    (!all.is_empty()).then(|| all.join(" "))
}

/// Lists the groups that exist at the start, and get a replica.
fn groups_with_new_replicas(plan: &Plan) -> BTreeSet<&str> {
    let added = setting_changes(plan).filter(|change| adds_replica(change)).flat_map(added_replicas);
    added
        .map(|(group, _)| group)
        .filter(|group| plan.initial_cluster.availability_group(group).is_some())
        .collect()
}

/// Lists what neither a restore nor seeding brings to a new replica, as orders.
///
/// Sources: Microsoft, "Prepare a secondary database", "Use automatic seeding to initialize a secondary replica", and
/// step 3 of Always On in "SSIS Catalog".
fn needs_of_new_primary(plan: &Plan, group: &str) -> Vec<String> {
    let has_catalog = (plan.final_cluster.availability_group(group))
        .is_some_and(|view| catalog::task_before_sql_update(view.group).is_some());
    let catalog = "install Integration Services there, and run Enable Always On Support for SSISDB. That needs the \
                   password of its master key.";
    let settings = "note which databases are TRUSTWORTHY, their owners and the passwords of their master keys, and \
                    enable CLR there if they use it. A new copy lacks these settings, so set them right after its failover.";
    [settings].into_iter().chain(has_catalog.then_some(catalog)).map(str::to_owned).collect()
}

/// A secondary with a newer release stays in recovery, so a backup job that prefers it backs up nothing.
///
/// Source: Microsoft, "Upgrade availability group replicas".
fn keep_backups_on_primary(change: &SettingChange) -> Option<String> {
    let (group, replica) = added_replicas(change).into_iter().next().filter(|_| adds_replica(change))?;
    let (view, id) = change.cluster_after.find_replica(group, &replica).ok()?;
    (is_newer_than_primary(view, id) && view.group.backup_preference != BackupPreference::Primary).then(|| {
        format!(
            "Before you start, set AUTOMATED_BACKUP_PREFERENCE = PRIMARY for {group}, and set it back after the failover: \
             a newer secondary cannot take backups."
        )
    })
}

fn ask_for_backups(step: &PlanStep, time: &str) -> Vec<String> {
    let describe = |DatabaseUpgrade { resource, from, .. }| {
        format!(
            "{time}, back up the databases of {resource}. Afterwards only these backups lead back to SQL Server {from}, \
             without the later commits."
        )
    };
    step.database_upgrades().into_iter().map(describe).collect()
}

fn ask_for_helper(step: &PlanStep, number: usize) -> impl Iterator<Item = String> {
    hosts_awaiting_spns(step).into_iter().map(move |host| {
        format!("Have somebody ready to do step {number} at once: Windows logons to {host} fail until its SPNs have moved.")
    })
}

/// Lists the names that refuse Windows logons until a step has moved their SPNs.
pub(super) fn hosts_awaiting_spns(step: &PlanStep) -> Vec<String> {
    step.changes.iter().filter_map(host_awaiting_spns).cloned().collect()
}

fn host_awaiting_spns(change: &SettingChange) -> Option<&String> {
    let Setting::DirectoryTaskDone(task) = &change.setting else { return None };
    let DirectoryOperation::MoveSpns { from, host, spns } = &task.operation else { return None };
    let mut servers = spns.iter().filter_map(|spn| change.cluster_before.server_of_spn(spn));
    servers.any(|server| server.refuses_tickets_of(from)).then_some(host)
}

fn adds_replica(change: &SettingChange) -> bool {
    matches!(&change.setting, Setting::ReplicaTaskDone(task) if matches!(task.operation, ReplicaOperation::Add(_)))
}

/// Returns the node that is all that a step works on, if the plan adds or evicts that node.
pub(super) fn passing_node(step: &PlanStep, plan: &Plan) -> Option<String> {
    let (Kind::Node, node) = owning_object(&step.last_change().setting) else { return None };
    let is_own_work = |change: &SettingChange| {
        owning_object(&change.setting) == (Kind::Node, node) && !matches!(change.setting, Setting::Node(_))
    };
    let is_passing =
        [&plan.initial_cluster, &plan.final_cluster].iter().any(|cluster| cluster.node(node).is_err());

    let is_upgrade = step.changes.iter().any(|change| change.setting.serviced_node().is_some());
    (is_passing && !is_upgrade && step.changes.iter().all(is_own_work)).then(|| node.to_owned())
}

/// Describes a step that is right on another primary too. It leaves out a step that needs the writable copy of a
/// database, restarts an instance, or works on the instance of the primary itself.
pub(super) fn primary_work(step: &PlanStep) -> Option<PrimaryWork> {
    let change = step.changes.iter().find(|change| change.lifecycle == Lifecycle::Kept)?;
    let (Kind::Resource, group) = owning_object(&change.setting) else { return None };
    let primary = primary_of(&change.cluster_after, group)?;
    if change.cluster_after.availability_group(group)?.clustered_primary().is_some() {
        return None;
    }

    let work = PrimaryWork {
        role: change.role()?.to_owned(),
        group: group.to_owned(),
        primary: primary.to_owned(),
        secondary: None,
        is_new: adds_replica(change),
        is_option: false,
        database: None,
    };
    if let Setting::GroupTaskDone(task) = &change.setting {
        use GroupOperation::*;
        return match &task.operation {
            Create(_) | Drop(_) | RemoveDatabase(_) => None,
            AddDatabase(name) => Some(PrimaryWork { database: Some(name.clone()), ..work }),
            SetOption { .. }
            | AddListener(_)
            | RemoveListener(_)
            | AddAddress { .. }
            | RemoveAddress { .. }
            | SetPort { .. } => Some(work),
        };
    }

    use ReplicaOperation::*;
    let Setting::ReplicaTaskDone(task) = &change.setting else { return None };
    match task.operation {
        SetMode { .. } => Some(work),
        SetEstateKey { key, .. } if SqlOption::of(key).is_some() => {
            Some(PrimaryWork { is_option: true, ..work })
        }
        SetEstateKey { key: Key::ReplicaAccount, .. } | Synchronize(_) => None,
        Add(_) | Remove(_) | SetEstateKey { .. } | Supply(_) => (!same_name(&task.replica, primary))
            .then(|| PrimaryWork { secondary: Some(task.replica.clone()), ..work }),
    }
}
