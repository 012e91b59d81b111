//! Determines from an export how far a real cluster has progressed through a plan.
//!
//! The rule: the position is the point of the plan whose settings differ least from the export, and what still
//! differs there is a mismatch. For example, step 1 sets N2 to manual failover, and step 2 pauses N2. If N2 is manual
//! and up, one step is done. `drift.rs` compares the settings that no step changes.

use std::collections::BTreeSet;

use callboard_validator::change::{Key, LiveCluster, ReplicaOperation, Setting, Value};
use callboard_validator::words::names::same_name;

use super::differences::is_specified_in_estate;
use super::drift::{find_drift, find_replica_drift};
use super::other_source::{cannot_show, is_from_query};
use super::recheck::setup_progress::is_hidden_release;
use super::rehearsal::conditions::{StepCondition, roles_owned_by};
use super::repaired::{RepairJudge, SettingMismatch};
use super::step::owning_object;
use super::unseen_work::leaves_no_trace;
use super::{Plan, open_work};

/// The point of a plan that is closest to an export.
pub struct Position<'a> {
    /// The number of steps that are done at this point.
    pub done: usize,
    /// The cluster that the plan expects there, which can be in the middle of a step.
    pub cluster: &'a LiveCluster,
    /// The settings in which the export differs from this point.
    pub mismatches: Vec<SettingMismatch>,
}

/// Finds the point of a plan at which an export stands.
pub fn locate<'a>(plan: &'a Plan, export: &LiveCluster) -> Position<'a> {
    let mut position =
        locate_by_settings(plan, with_primaries_as_planned(plan, export).as_ref().unwrap_or(export));
    if plan.is_fix && position.mismatches.is_empty() {
        match open_work::count_done(plan, export, position.done) {
            Ok(done) => position.done = done,
            Err(mismatches) => position.mismatches = mismatches,
        }
    }
    position
}

/// Gives the groups with a stopped primary their stated states, if the plan has counted on running primaries. Such
/// a group has an outage, which must not pass for a step that has taken it offline. `None` if nothing changes.
pub(super) fn with_primaries_as_planned(plan: &Plan, export: &LiveCluster) -> Option<LiveCluster> {
    let [is_planned, is_stopped] = [&plan.initial_cluster, export]
        .map(|cluster| cluster.estate().availability_groups.iter().any(|group| group.is_primary_stopped()));
    if is_planned || !is_stopped {
        return None;
    }
    LiveCluster::new(
        export.description().clone().ignoring_stopped_primaries(),
        export.addable_objects().clone(),
    )
    .ok()
}

/// Finds the closest point by the cluster settings alone, without the repairs and copies of a fix plan.
fn locate_by_settings<'a>(plan: &'a Plan, export: &LiveCluster) -> Position<'a> {
    let judge = RepairJudge::new(plan, export);
    let points = plan.steps.iter().enumerate().flat_map(|(done, rehearsed)| {
        rehearsed.step.changes.iter().map(move |change| (done, &change.cluster_before))
    });
    let planned =
        Vec::from_iter(plan.changed_settings.iter().filter(|setting| shows_setting(export, setting)));
    let found: Vec<Value> =
        planned.iter().map(|setting| read_planned_setting(plan, export, &judge, setting)).collect();

    let compared = points.chain([(plan.steps.len(), &plan.final_cluster)]).map(|(done, point)| {
        let all = planned
            .iter()
            .zip(&found)
            .filter_map(|(setting, found)| find_setting_mismatch(point, setting, found.clone()))
            .filter(|mismatch| !is_hidden_state(point, export, &mismatch.setting))
            .filter(|mismatch| {
                !matches!(&mismatch.setting, Setting::Node(node)
                    if point.node(node).is_ok() && is_lost_leaving_node(plan, export, node))
            });
        let mut differences = Vec::from_iter(all.chain(find_replica_drift(point, export)));
        let repairs = judge.drop_repairs(point, &mut differences);
        ((differences.len(), repairs), done, point, differences)
    });
    let compared: Vec<_> = compared.collect();
    let fewest = compared.iter().map(|(distance, ..)| *distance).min();

    // Some states have the same planned settings, such as the start and end of a patch plan. The other
    // settings tell them apart.
    let mut nearest = compared.into_iter().filter(|(distance, ..)| Some(*distance) == fewest).map(
        |(_, done, point, mut differences)| {
            let mut drift = find_drift(plan, point, export);
            judge.drop_repairs(point, &mut drift);
            differences.extend(drift);
            for misplaced in find_misplaced_roles(plan, done, point, export) {
                if differences.iter().all(|known| known.setting.identity() != misplaced.setting.identity()) {
                    differences.push(misplaced);
                }
            }
            Position { done, cluster: point, mismatches: differences }
        },
    );

    let mut best = nearest.next().expect("a plan has an end");
    // Prefer a point with the same possible owners. They show how far an upgrade by Setup has come, and a
    // refusal must not ask to make an upgraded node a possible owner again.
    let has_other_owners = |position: &Position<'_>| {
        position.mismatches.iter().any(|one| matches!(one.setting, Setting::PossibleOwners(_)))
    };
    while matches!(fewest, Some((0, _)))
        && !best.mismatches.is_empty()
        && let Some(next) = nearest.next()
    {
        if next.mismatches.is_empty() || has_other_owners(&best) && !has_other_owners(&next) {
            best = next;
        }
    }
    best
}

/// A run that has added a node goes on without one that is down and that it would evict anyway, as the script does.
pub(super) fn is_lost_leaving_node(plan: &Plan, export: &LiveCluster, node: &str) -> bool {
    let mut nodes = export.estate().cluster.nodes.iter();
    export.read(&Setting::Node(node.to_owned())) == Value::DOWN
        && plan.final_cluster.node(node).is_err()
        && nodes.any(|other| plan.initial_cluster.node(&other.name).is_err())
}

/// Reads a setting that the plan changes from the export, in the form in which the plan has it.
fn read_planned_setting(
    plan: &Plan,
    export: &LiveCluster,
    judge: &RepairJudge<'_>,
    setting: &Setting,
) -> Value {
    match setting {
        Setting::Property(_, property)
            if !property.has_default()
                && !export
                    .description()
                    .is_marked_unknown(owning_object(setting).1, property.estate_key()) =>
        {
            export.read(setting)
        }
        // A new folder inherits rights from its drive, usually all of them for the administrators.
        Setting::Rights { volume, path, .. }
            if export.read(setting).to_string() == "F"
                && plan.initial_cluster.read(&Setting::Folder(volume.clone(), path.clone()))
                    == Value::None =>
        {
            plan.final_cluster.read(setting)
        }
        Setting::Folder(..) | Setting::File(..) | Setting::Rights { .. } => export.read(setting),
        _ if export.is_known(setting) => judge.as_planned(setting, export.read(setting)),
        _ => Value::Unknown,
    }
}

/// Returns whether the export has the same replicas as a state of the plan, with the same modes.
pub(super) fn has_modes_of(planned_state: &LiveCluster, export: &LiveCluster) -> bool {
    find_replica_drift(planned_state, export).is_empty()
}

/// A step that has added a replica, which does not have all its databases yet.
pub struct Unfinished<'a> {
    pub step: usize,
    pub replica: &'a str,
    pub databases: &'a [String],
}

/// An export counts such a step as done once the replica exists.
pub fn find_unfinished_seeding<'a>(
    plan: &Plan,
    done: usize,
    export: &'a LiveCluster,
) -> Option<Unfinished<'a>> {
    let last = plan.steps[..done].last()?;
    last.step.changes.iter().find_map(|change| {
        let Setting::ReplicaTaskDone(task) = &change.setting else { return None };
        let (view, id) = export.find_replica(&task.availability_group, &task.replica).ok()?;
        let replica = &view.estate.replicas[id];
        (matches!(task.operation, ReplicaOperation::Add(_)) && !replica.missing_databases.is_empty()).then(
            || Unfinished {
                step: done,
                replica: &replica.server_name,
                databases: &replica.missing_databases,
            },
        )
    })
}

/// Returns a node that is waiting for a restart although a remaining plan step relies on that node. Nodes
/// that an earlier step restarts are ignored.
pub fn find_blocking_pending_restart<'a>(
    plan: &'a Plan,
    done: usize,
    pending: &[String],
) -> Option<&'a String> {
    let mut restarted = BTreeSet::new();
    for one in &plan.steps[done..] {
        for condition in &one.conditions.preconditions {
            if let StepCondition::NoPendingRestart(node) = condition
                && !restarted.contains(node)
                && pending.iter().any(|pending_task| same_name(pending_task, node))
            {
                return Some(node);
            }
        }
        if let Setting::Update(node) = &one.step.last_change().setting {
            restarted.insert(node);
        }
    }
    None
}

/// Finds roles that have moved to a node that a remaining step drains or stops. The script would refuse that
/// step.
fn find_misplaced_roles(
    plan: &Plan,
    done: usize,
    planned_state: &LiveCluster,
    export: &LiveCluster,
) -> Vec<SettingMismatch> {
    let (mut seen, mut mismatches) = (BTreeSet::new(), Vec::new());
    for condition in plan.steps[done..].iter().flat_map(|step| &step.conditions.preconditions) {
        let StepCondition::NodeOwnsOnlyRoles { node, roles } = condition else { continue };
        if seen.insert(node) {
            let unexpected = roles_owned_by(export, node).into_iter();
            let unexpected = unexpected.filter(|role| !roles.iter().any(|known| same_name(known, role)));
            let owners = unexpected.map(Setting::Owner).filter(|owner| is_specified_in_estate(export, owner));
            mismatches.extend(
                owners.filter_map(|owner| find_setting_mismatch(planned_state, &owner, export.read(&owner))),
            );
        }
    }
    mismatches
}

/// Returns true if an export of the real cluster is reliable for this setting. It lists only the files that
/// SSIS uses, so a missing file may still exist.
pub(super) fn shows_setting(export: &LiveCluster, setting: &Setting) -> bool {
    match setting {
        Setting::Folder(..) => export.read(setting) != Value::None,
        Setting::File(..) | Setting::Rights { .. } => is_specified_in_estate(export, setting),
        Setting::Release(_) | Setting::Adapter(_) => {
            export.is_known(setting) && !is_hidden_release(export, setting)
        }
        // An export contains only some of the manually changed keys.
        Setting::Other { .. } => is_specified_in_estate(export, setting) || !export.is_known(setting),
        // No setting of an export holds these. The script checks them itself.
        Setting::Service { .. }
        | Setting::ReplicaTaskDone(_)
        | Setting::GroupTaskDone(_)
        | Setting::Repair(_) => false,
        _ => !leaves_no_trace(setting),
    }
}

/// Returns whether a setting is a state that this kind of export cannot show, such as a paused node in the results of
/// the replica query. The script reads such a state itself.
pub(super) fn is_hidden_state(planned_state: &LiveCluster, export: &LiveCluster, setting: &Setting) -> bool {
    let (kind, name) = owning_object(setting);
    match setting {
        Setting::Node(_) => {
            is_from_query(export)
                && [planned_state, export].map(|one| one.read(setting)) == [Value::PAUSED, Value::UP]
        }
        Setting::Owner(_) | Setting::State(_) => {
            cannot_show(export, planned_state, kind, name)
                || is_from_query(export) && !export.is_known(setting)
        }
        _ => false,
    }
}

/// Returns a mismatch if the value that was `found` is not the one in the planned state.
pub(super) fn find_setting_mismatch(
    planned_state: &LiveCluster,
    setting: &Setting,
    found: Value,
) -> Option<SettingMismatch> {
    let expected = planned_state.read(setting);
    // A new disk may have any free letter while files are copied to it.
    let allows_any = setting.key() == Some(Key::Volumes) && expected.is_equivalent_to(&Value::None);
    (!allows_any && !expected.is_equivalent_to(&found))
        .then(|| SettingMismatch::new(setting.clone(), expected, found))
}
