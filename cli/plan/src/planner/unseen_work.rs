//! Finds the steps that a cluster seems to have passed, although its export cannot show their work.

use callboard_validator::change::{LiveCluster, ReplicaOperation, Setting, Value};
use callboard_validator::words::names::same_name;

use super::Plan;
use super::open_work::WorkReader;
use super::position::{Position, has_modes_of, is_hidden_state, shows_setting};

#[derive(Default)]
pub struct UnseenWork {
    /// The numbers of those steps.
    pub steps: Vec<usize>,
    /// The nodes that they update.
    pub updated_nodes: Vec<String>,
    /// The roles whose new owners are the only sign that the plan has begun; empty if there is another sign.
    pub moved_roles: Vec<String>,
}

impl UnseenWork {
    pub fn find(plan: &Plan, position: &Position<'_>, export: &LiveCluster) -> UnseenWork {
        let reader = WorkReader::new(export);
        let mut unseen = UnseenWork::default();
        for (number, one) in (1..).zip(&plan.steps[..position.done]) {
            if one.step.changes.iter().any(|change| is_unseen(&change.setting, export, &reader)) {
                unseen.steps.push(number);
            }
            if let Setting::Update(node) = &one.step.last_change().setting {
                unseen.updated_nodes.push(node.clone());
            }
        }
        if !unseen.steps.is_empty() {
            unseen.moved_roles = find_mere_failovers(plan, position.cluster, export);
        }
        unseen
    }

    /// Lists the numbers of the steps that the export shows to be done.
    pub fn confirmed_steps(&self, done: usize) -> Vec<usize> {
        (1..=done).filter(|number| self.moved_roles.is_empty() && !self.steps.contains(number)).collect()
    }
}

/// Returns whether a setting is work by hand that leaves no trace in any export.
pub(super) fn leaves_no_trace(setting: &Setting) -> bool {
    matches!(
        setting,
        Setting::Update(_)
            | Setting::InstanceSetupOnNode { .. }
            | Setting::DiskFilesMoved { .. }
            | Setting::PackagesCopied(_)
            | Setting::DirectoryTaskDone(_)
            | Setting::SqlFilePathsUpdated(_)
            | Setting::CloudTaskDone(_)
            | Setting::ApplicationTest
    )
}

fn is_unseen(setting: &Setting, export: &LiveCluster, reader: &WorkReader<'_>) -> bool {
    match setting {
        Setting::Repair(_) => reader.read(setting).is_none(),
        Setting::ReplicaTaskDone(task) if matches!(task.operation, ReplicaOperation::Supply(_)) => {
            reader.read(setting) != Some(Value::DONE)
        }
        Setting::ReplicaTaskDone(task) => {
            !matches!(task.operation, ReplicaOperation::Synchronize(_)) && export.estate().replicas.is_empty()
        }
        Setting::Release(_) | Setting::Adapter(_) => !shows_setting(export, setting),
        _ => leaves_no_trace(setting),
    }
}

fn find_mere_failovers(plan: &Plan, planned: &LiveCluster, export: &LiveCluster) -> Vec<String> {
    let start = &plan.initial_cluster;
    let is_sign = |setting: &Setting| {
        !matches!(setting, Setting::Owner(_))
            && shows_setting(export, setting)
            && !is_hidden_state(planned, export, setting)
            && !start.read(setting).is_equivalent_to(&planned.read(setting))
    };
    if plan.changed_settings.iter().any(is_sign) || !has_modes_of(start, export) {
        return Vec::new();
    }
    let mut moved = Vec::from_iter(start.estate().groups.iter().filter(|role| {
        export.owner(&role.name).zip(start.owner(&role.name)).is_some_and(|(now, then)| !same_name(now, then))
    }));
    // Nobody watches the core group, so it is named only if nothing else has moved.
    if moved.iter().any(|role| !role.core) {
        moved.retain(|role| !role.core);
    }
    moved.into_iter().map(|role| role.name.clone()).collect()
}
