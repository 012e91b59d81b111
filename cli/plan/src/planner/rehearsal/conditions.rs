//! Derives the preconditions and postconditions that the script checks for each step. What a role needs on the
//! target of a move is in `targets`, and `coverage` says which of the two reads each kind of flaw.

#![deny(clippy::wildcard_enum_match_arm, reason = "each setting needs a decision")]

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::server_object::Difference;
use callboard_sim::model::time::Millis;
use callboard_validator::change::{
    AVAILABLE_STORAGE, Key, Kind, LiveCluster, Repair, ReplicaOperation, Setting, Software, Value,
};
use callboard_validator::words::names::same_name;

use super::versions::{self, TargetVersion};
use crate::planner::addresses;
use crate::planner::health::{self, HealthyReplica, HealthyState};
use crate::planner::services::availability_group_name;
use crate::planner::step::{Lifecycle, PlanStep, SettingChange};
use crate::planner::workloads::WorkloadIndex;

/// The longest redo that a planned failover may add to its outage, unless the estate states a longer one.
pub(crate) const MAX_REDO_TIME: Millis = Millis::seconds(60);

/// A precondition or postcondition of a plan step, which the change script checks on the real cluster.
pub enum StepCondition {
    SettingHasValue(Setting, Value),
    /// The node owns no roles other than these, ignoring the core role and Available Storage.
    NodeOwnsOnlyRoles {
        node: String,
        roles: BTreeSet<String>,
    },
    NoPendingRestart(String),
    DiskHasDriveLetters {
        disk: String,
        letters: Value,
    },
    ReplicaHealthy(HealthyReplica),
    /// The target of a failover needs at most this time to redo its log.
    RedoQueueShort {
        group: String,
        replica: String,
        limit: Millis,
    },
    TargetHasVersion(TargetVersion),
    /// The groups of one primary can commit while the node restarts. Each has the most secondaries that it may require.
    CommitsWithout {
        node: String,
        primary: String,
        limits: Vec<(String, u8)>,
    },
    /// The node can take over an availability group whose replicas the estate does not list.
    UnlistedTargetReady {
        group: String,
        node: String,
    },
    /// An availability group whose replicas the estate does not list is healthy after work on the node.
    UnlistedReplicasHealthy {
        group: String,
        node: String,
    },
    /// Such a group has no replica on the node.
    NoReplicaOnNode {
        group: String,
        node: String,
    },
}

/// The conditions that the script checks before a step, before its undo, and after it.
#[derive(Default)]
pub struct StepConditions {
    pub preconditions: Vec<StepCondition>,
    pub(crate) undo_preconditions: Vec<StepCondition>,
    pub postconditions: Vec<StepCondition>,
}

pub(super) fn conditions_per_step(steps: &[PlanStep], workloads: &WorkloadIndex) -> Vec<StepConditions> {
    let mut history = EarlierStepEffects::default();
    let mut per_step: Vec<StepConditions> =
        steps.iter().map(|step| history.record_step(step, workloads)).collect();
    // Undoing a later drain does not move roles back, so the undo of a resume must tolerate any displaced
    // role.
    let is_resume = |change: &SettingChange| (&change.from, &change.to) == (&Value::PAUSED, &Value::UP);
    for (_, conditions) in
        steps.iter().zip(&mut per_step).filter(|(step, _)| step.changes.iter().any(is_resume))
    {
        for condition in &mut conditions.undo_preconditions {
            if let StepCondition::NodeOwnsOnlyRoles { roles, .. } = condition {
                roles.extend(history.drained_roles.iter().cloned());
            }
        }
    }
    per_step
}

/// The effects of earlier steps that matter for the conditions of later ones.
#[derive(Default)]
struct EarlierStepEffects {
    /// The roles that were moved off a drained or stopped node. Windows picks their new owner, so they may be
    /// on any node that is up.
    drained_roles: BTreeSet<String>,
    updated_nodes: Vec<String>,
}

impl EarlierStepEffects {
    fn record_step(&mut self, step: &PlanStep, workloads: &WorkloadIndex) -> StepConditions {
        let mut conditions = StepConditions::default();
        for change in &step.changes {
            self.add_conditions(change, &mut conditions);
        }
        add_replica_conditions(step, &mut conditions);
        let restored = workloads
            .reported_outage_times(step.cluster_before(), step.cluster_after())
            .into_keys()
            .map(Setting::State);
        conditions.postconditions.extend(
            restored
                .filter(|state| step.cluster_after().read(state) == Value::ONLINE)
                .filter(|state| step.changes.iter().all(|own| own.setting.identity() != state.identity()))
                .map(|state| StepCondition::SettingHasValue(state, Value::ONLINE)),
        );
        conditions
    }

    fn add_conditions(&mut self, change: &SettingChange, conditions: &mut StepConditions) {
        let SettingChange { setting, from, to, cluster_before: before, cluster_after: after, .. } = change;
        match setting {
            Setting::Node(node) => {
                if moves_roles_away(from, to) {
                    conditions.preconditions.push(self.owned_roles_condition(before, node));
                    conditions.preconditions.extend(quorum_conditions(before, Some(node)));
                    conditions
                        .preconditions
                        .extend(self.updated_nodes.iter().cloned().map(StepCondition::NoPendingRestart));
                    self.drained_roles.extend(roles_owned_by(before, node));
                }
                if *to == Value::PAUSED {
                    conditions.postconditions.push(self.owned_roles_condition(after, node));
                }
                if moves_roles_away(to, from) {
                    conditions.undo_preconditions.push(self.owned_roles_condition(after, node));
                    // A pause costs no vote, unless the rollback goes on to restart the node.
                    if *from != Value::PAUSED || self.updated_nodes.contains(node) {
                        conditions.undo_preconditions.extend(quorum_conditions(after, Some(node)));
                    }
                }
                if *to == Value::UP && self.updated_nodes.contains(node) {
                    conditions.preconditions.push(StepCondition::NoPendingRestart(node.clone()));
                }
            }
            Setting::Update(node) | Setting::Release(Software::Windows { node }) => {
                conditions.preconditions.push(self.owned_roles_condition(before, node));
                conditions.preconditions.extend(quorum_conditions(before, Some(node)));
                conditions.undo_preconditions.push(self.owned_roles_condition(after, node));
                conditions.undo_preconditions.extend(quorum_conditions(after, Some(node)));
                self.updated_nodes.push(node.clone());
            }
            Setting::Owner(_) if change.lifecycle == Lifecycle::Kept => {
                let target = Setting::Node(to.to_string());
                conditions
                    .preconditions
                    .push(StepCondition::SettingHasValue(target.clone(), before.read(&target)));
                conditions.preconditions.push(StepCondition::NoPendingRestart(to.to_string()));
            }
            Setting::Repair(repair) => {
                if let Repair::ResumeNode { node } = &**repair {
                    conditions.preconditions.push(StepCondition::NoPendingRestart(node.clone()));
                }
            }
            Setting::Witness => {
                conditions.preconditions.extend(node_state_conditions(before, None));
                if let Value::Witness(_, witness) = to {
                    conditions
                        .postconditions
                        .push(StepCondition::SettingHasValue(Setting::State(witness.clone()), Value::ONLINE));
                }
            }
            Setting::Property(_, property) if property.of == Kind::Node => {
                conditions.preconditions.extend(quorum_conditions(before, None));
            }
            Setting::Property(name, _) if setting.key() == Some(Key::Address) => {
                let companions = addresses::subnet_changes(before, after, name).into_iter();
                conditions.postconditions.extend(companions.map(|(key, to)| {
                    StepCondition::SettingHasValue(addresses::property_setting(name, key), Value::Text(to))
                }));
            }
            Setting::Adapter(adapter) if before.is_client_network(&adapter.subnets[0].network) => {
                conditions.preconditions.push(self.owned_roles_condition(before, &adapter.node));
                conditions.preconditions.extend(quorum_conditions(before, None));
                conditions.undo_preconditions.push(self.owned_roles_condition(after, &adapter.node));
                conditions.undo_preconditions.extend(quorum_conditions(after, None));
            }
            Setting::Release(software) => {
                conditions.undo_preconditions.extend(node_state_conditions(after, None));
                conditions.preconditions.extend(node_state_conditions(before, None));
                conditions
                    .preconditions
                    .extend(software.node().map(|node| StepCondition::NoPendingRestart(node.to_owned())));
            }
            // SQL Server Setup refuses to run while a restart is pending.
            Setting::InstanceSetupOnNode { node, .. } => {
                conditions.preconditions.extend(node_state_conditions(before, None));
                conditions.preconditions.push(StepCondition::NoPendingRestart(node.clone()));
                let (removal, cluster) = if *to == Value::None {
                    (&mut conditions.preconditions, before)
                } else {
                    (&mut conditions.undo_preconditions, after)
                };
                removal.push(self.owned_roles_condition(cluster, node));
            }
            // A node that is down would keep the old account.
            Setting::Other { .. } if setting.key() == Some(Key::SqlServiceAccount) => {
                conditions.preconditions.extend(node_state_conditions(before, None));
            }
            Setting::Other { name, .. } if setting.key() == Some(Key::Volumes) => {
                let letters = after.description().mount_points(name);
                if !letters.is_empty() && letters.iter().all(|root| root.len() == "L:".len()) {
                    let letters = Value::Set(letters.iter().map(|letter| letter.to_uppercase()).collect());
                    conditions
                        .postconditions
                        .push(StepCondition::DiskHasDriveLetters { disk: name.clone(), letters });
                }
            }
            // The script reads these back. `placement` finds out whether they depend on where the roles run.
            Setting::Role(_)
            | Setting::Resource(_)
            | Setting::Owner(_)
            | Setting::State(_)
            | Setting::Property(..)
            | Setting::PreferredOwners(_)
            | Setting::PossibleOwners(_)
            | Setting::Dependencies(_)
            | Setting::Checkpoint { .. }
            | Setting::StartType { .. }
            | Setting::ServiceAccount { .. }
            | Setting::Service { .. }
            | Setting::RegistryValue { .. }
            | Setting::Folder(..)
            | Setting::File(..)
            | Setting::Rights { .. }
            | Setting::ObjectName { .. }
            | Setting::Adapter(_) => {}
            // A person does these, and confirms them.
            Setting::Other { .. }
            | Setting::DiskFilesMoved { .. }
            | Setting::DirectoryTaskDone(_)
            | Setting::SqlFilePathsUpdated(_)
            | Setting::CloudTaskDone(_)
            | Setting::ApplicationTest
            | Setting::PackagesCopied(_) => {}
            // `add_replica_conditions` has theirs.
            Setting::ReplicaTaskDone(_) | Setting::GroupTaskDone(_) => {}
        }
    }

    fn owned_roles_condition(&self, cluster: &LiveCluster, node: &str) -> StepCondition {
        let mut roles = roles_owned_by(cluster, node);
        if cluster.read(&Setting::Node(node.to_owned())) == Value::UP {
            roles.extend(self.drained_roles.iter().cloned());
        }
        // Nobody uses a role without resources, wherever it is.
        let empty = cluster.estate().groups.iter().filter(|role| !role.core && role.resources.is_empty());
        roles.extend(empty.map(|role| role.name.clone()).filter(|role| !same_name(role, AVAILABLE_STORAGE)));
        StepCondition::NodeOwnsOnlyRoles { node: node.to_owned(), roles }
    }
}

/// Adds the waits for replicas, and what a statement or an eviction relies on.
fn add_replica_conditions(step: &PlanStep, conditions: &mut StepConditions) {
    let (before, after) = (step.cluster_before(), step.cluster_after());
    let changes = || step.changes.iter().filter(|change| change.lifecycle == Lifecycle::Kept);
    let add = |list: &mut Vec<StepCondition>, find: &dyn Fn(&SettingChange) -> Vec<HealthyReplica>| {
        let mut replicas = Vec::new();
        for one in changes().flat_map(find) {
            replicas.extend((!replicas.contains(&one)).then_some(one));
        }
        list.extend(replicas.into_iter().map(StepCondition::ReplicaHealthy));
    };
    add(&mut conditions.preconditions, &|change| health::needed_before(before, &change.setting, &change.to));
    add(&mut conditions.undo_preconditions, &|change| {
        health::needed_before(after, &change.setting, &change.from)
    });
    add(&mut conditions.postconditions, &|change| {
        health::disturbed_by(
            &change.setting,
            &change.to,
            &health::healthy_replicas_around(before, &change.setting),
            after,
        )
    });
    for change in changes() {
        conditions.preconditions.extend(redo_condition(before, &change.setting, &change.to));
        conditions.undo_preconditions.extend(redo_condition(after, &change.setting, &change.from));
        conditions.preconditions.extend(commit_conditions(before, &change.setting, &change.to));
        conditions.undo_preconditions.extend(commit_conditions(after, &change.setting, &change.from));
        conditions.preconditions.extend(versions::before_change(change).map(StepCondition::TargetHasVersion));
        conditions
            .undo_preconditions
            .extend(versions::before_undo(change).map(StepCondition::TargetHasVersion));
    }
    if let Some(group) = changes().find_map(|change| group_changed_in_sql_server(&change.setting)) {
        conditions.preconditions.extend(primary_condition(before, group));
        conditions.undo_preconditions.extend(primary_condition(after, group));
    }
    changes().for_each(|change| add_unlisted_replica_conditions(change, conditions));
}

/// Returns the condition on the redo queue of the target, if a change is a planned failover.
fn redo_condition(cluster: &LiveCluster, setting: &Setting, to: &Value) -> Option<StepCondition> {
    let Setting::Owner(role) = setting else { return None };
    let group = cluster.availability_group_in_role(role)?;
    let target = group.estate.replica_able_to_run_on(group.group, cluster.node(&to.to_string()).ok()?)?;
    let replica = &group.estate.replicas[target];
    Some(StepCondition::RedoQueueShort {
        group: availability_group_name(group).to_owned(),
        replica: replica.server_name.clone(),
        limit: MAX_REDO_TIME,
    })
}

/// Returns the conditions that a restart of a node leaves each group the secondaries that it needs for a commit.
fn commit_conditions(cluster: &LiveCluster, setting: &Setting, to: &Value) -> Vec<StepCondition> {
    let Some(node) = setting.serviced_node() else { return Vec::new() };
    let mut by_primary: BTreeMap<String, Vec<(String, u8)>> = BTreeMap::new();
    for staying in health::by_group(&health::needed_before(cluster, setting, to)) {
        let Some(primary) = staying.iter().find(|one| one.state == HealthyState::Primary) else { continue };
        let synchronized: u8 =
            staying.iter().map(|one| u8::from(one.state == HealthyState::Synchronized)).sum();
        let view = cluster.availability_group(&primary.group);
        let approved = view.map_or(0, |view| view.group.required_synchronized_secondaries);
        by_primary
            .entry(primary.name.clone())
            .or_default()
            .push((primary.group.clone(), synchronized.max(approved)));
    }
    let condition =
        |(primary, limits)| StepCondition::CommitsWithout { node: node.to_owned(), primary, limits };
    by_primary.into_iter().map(condition).collect()
}

/// Adds what a person must check, because the estate does not say where a group has its replicas.
fn add_unlisted_replica_conditions(change: &SettingChange, conditions: &mut StepConditions) {
    let estate = change.cluster_before.estate();
    let unlisted = (estate.resources.pairs())
        .filter(|(id, one)| one.is_availability_group() && estate.availability_group(*id).is_none());
    for group in unlisted.map(|(_, one)| one.name.clone()) {
        if let (Setting::Node(node), Value::None) = (&change.setting, &change.to) {
            conditions.preconditions.push(StepCondition::NoReplicaOnNode { group, node: node.clone() });
        } else if let Setting::Owner(role) = &change.setting {
            if same_name(change.cluster_before.description().role_of(&group), role) {
                let ready = |node: &Value| StepCondition::UnlistedTargetReady {
                    group: group.clone(),
                    node: node.to_string(),
                };
                conditions.preconditions.push(ready(&change.to));
                conditions.undo_preconditions.push(ready(&change.from));
            }
        } else if let Some(node) = change.setting.serviced_node() {
            conditions
                .postconditions
                .push(StepCondition::UnlistedReplicasHealthy { group, node: node.to_owned() });
        }
    }
}

fn group_changed_in_sql_server(setting: &Setting) -> Option<&str> {
    if let Setting::GroupTaskDone(work) = setting {
        return Some(&work.availability_group);
    }
    let Setting::ReplicaTaskDone(work) = setting else { return None };
    // The copy of a missing object replaces nothing, and is the same on a primary.
    let is_copy = matches!(
        &work.operation,
        ReplicaOperation::Supply(gap) if gap.difference == Difference::Missing && gap.cdc_job().is_none()
    );
    (!is_copy).then_some(&work.availability_group)
}

/// Returns the condition that the primary is where it was rehearsed. Some statements succeed on the wrong
/// replica, and do something else there. A failover cluster instance has its name on every node.
fn primary_condition(cluster: &LiveCluster, group: &str) -> Option<StepCondition> {
    let owner = Setting::Owner(cluster.description().role_of(group).to_owned());
    let is_stand_alone = cluster.availability_group(group)?.clustered_primary().is_none();
    is_stand_alone.then(|| StepCondition::SettingHasValue(owner.clone(), cluster.read(&owner)))
}

/// Returns true if this change of a node's state moves its roles away.
pub(super) fn moves_roles_away(from: &Value, to: &Value) -> bool {
    [Value::UP, Value::PAUSED].contains(from) && *to != Value::UP
}

/// Returns the roles that a node owns, except the core role and Available Storage.
pub(crate) fn roles_owned_by(cluster: &LiveCluster, node: &str) -> BTreeSet<String> {
    let Ok(node) = cluster.node(node) else { return BTreeSet::new() };
    let owned = cluster.simulation().world().groups_of(NodeSet::of(node));
    let roles = owned.into_iter().map(|id| &cluster.estate().groups[id]);
    roles
        .filter(|role| !role.core && !same_name(&role.name, AVAILABLE_STORAGE))
        .map(|role| role.name.clone())
        .collect()
}

fn node_state_conditions(cluster: &LiveCluster, except: Option<&str>) -> Vec<StepCondition> {
    let names = cluster.description().names(Kind::Node).into_iter();
    names
        .filter(|node| except.is_none_or(|except| !same_name(node, except)))
        .map(Setting::Node)
        .map(|node| (cluster.read(&node), node))
        .filter(|(state, _)| *state != Value::DOWN)
        .map(|(state, node)| StepCondition::SettingHasValue(node, state))
        .collect()
}

/// Returns the conditions that the other nodes and the witness are still up, so that quorum holds during a
/// step.
fn quorum_conditions(cluster: &LiveCluster, except: Option<&str>) -> Vec<StepCondition> {
    let mut conditions = node_state_conditions(cluster, except);
    if let Value::Witness(_, witness) = cluster.read(&Setting::Witness)
        && cluster.read(&Setting::State(witness.clone())) == Value::ONLINE
    {
        conditions.push(StepCondition::SettingHasValue(Setting::State(witness), Value::ONLINE));
    }
    conditions
}
