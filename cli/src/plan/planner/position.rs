//! Determines from an export how far a real cluster has progressed through a plan.

use std::collections::BTreeSet;

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::version::ssis_versions_of_service;
use callboard_validator::change::ssis::stores::is_made_by_setup;
use callboard_validator::change::{Key, LiveCluster, Setting, SqlOption, Value, Witness};
use callboard_validator::words::names::same_name;

use super::differences::replicas::{self, availability_group_name, availability_groups, matching_replica};
use super::differences::{is_specified_in_estate, resource_types, union_of_settings};
use super::other_source::{agree_on_nodes_of_instance, cannot_show, is_from_query};
use super::recheck::setup_progress::{is_hidden_release, is_hidden_service};
use super::rehearsal::conditions::{StepCondition, roles_owned_by};
use super::repaired::{RepairJudge, SettingMismatch};
use super::step::owning_object;
use super::unseen_work::leaves_no_trace;
use super::{Plan, open_work};
use crate::analysis::checkup::Checkup;

/// The point of a plan that is closest to an export.
pub(crate) struct Position<'a> {
    /// The number of steps before it.
    pub(crate) done: usize,
    /// The cluster that the plan expects there, which can be in the middle of a step.
    pub(super) cluster: &'a LiveCluster,
    /// Empty if the export matches it.
    pub(crate) mismatches: Vec<SettingMismatch>,
}

pub(crate) fn locate<'a>(plan: &'a Plan, export: &LiveCluster) -> Position<'a> {
    let mut position = locate_by_settings(plan, export);
    if plan.is_fix && position.mismatches.is_empty() {
        match open_work::count_done(plan, export, position.done) {
            Ok(done) => position.done = done,
            Err(mismatches) => position.mismatches = mismatches,
        }
    }
    position
}

fn locate_by_settings<'a>(plan: &'a Plan, export: &LiveCluster) -> Position<'a> {
    let judge = RepairJudge::new(plan, export);
    let points = plan.steps.iter().enumerate().flat_map(|(done, rehearsed)| {
        rehearsed.step.changes.iter().map(move |change| (done, &change.cluster_before))
    });
    let planned =
        Vec::from_iter(plan.changed_settings.iter().filter(|setting| shows_setting(export, setting)));
    let found: Vec<Value> = planned
        .iter()
        .map(|setting| match setting {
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
            _ if export.may_default_to(setting, &plan.initial_cluster.read(setting))
                && plan.initial_cluster.may_default_to(setting, &export.read(setting)) =>
            {
                plan.initial_cluster.read(setting)
            }
            _ if export.is_known(setting) => judge.as_planned(setting, export.read(setting)),
            _ => Value::Unknown,
        })
        .collect();
    let compared = points.chain([(plan.steps.len(), &plan.final_cluster)]).map(|(done, point)| {
        let all = planned
            .iter()
            .zip(&found)
            .filter_map(|(setting, found)| find_setting_mismatch(point, setting, found.clone()))
            .filter(|mismatch| !is_hidden_state(point, export, &mismatch.setting));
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
    // The possible owners show how far Setup has come, and no refusal may ask to put an upgraded node back on them.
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

pub(super) fn has_modes_of(planned_state: &LiveCluster, export: &LiveCluster) -> bool {
    find_replica_drift(planned_state, export).is_empty()
}

/// Returns a node that is waiting for a restart although a remaining plan step relies on that node. Nodes
/// that an earlier step restarts are ignored.
pub(crate) fn find_blocking_pending_restart<'a>(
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

/// Whether a setting is a state that the query cannot show. The script reads it before it acts.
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

fn find_setting_mismatch(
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

/// Whether an option of a group has left the default with which it was rehearsed, in a cluster that is too large
/// for the examination that would show its harm.
fn is_unexamined_option(planned_state: &LiveCluster, export: &LiveCluster, setting: &Setting) -> bool {
    let Some(option) = setting.key().and_then(SqlOption::of) else { return false };
    let default = option.value(&serde_json::Value::Null);
    default.is_some()
        && !Checkup::is_affordable(export.estate())
        && planned_state.is_known(setting)
        && matches!(export.read(setting), Value::Other(found) if option.value(&found) != default)
}

/// Finds the settings that no step changes, but whose value on the real cluster differs from the planned
/// state. Only settings that both estates specify are compared.
fn find_drift(plan: &Plan, planned_state: &LiveCluster, export: &LiveCluster) -> Vec<SettingMismatch> {
    let planned: BTreeSet<String> = plan.changed_settings.iter().map(Setting::identity).collect();
    let touched: BTreeSet<String> = plan
        .steps
        .iter()
        .flat_map(|step| &step.step.changes)
        .filter_map(|change| change.role())
        .map(str::to_lowercase)
        .collect();
    let as_read = plan.initial_cluster.description().clone().with_unread_as_absent(false);
    let is_compared = |setting: &Setting| {
        let (kind, name) = owning_object(setting);
        !planned.contains(&setting.identity())
            && !replicas::is_derived_from_replicas(setting, [planned_state, export])
            && (is_specified_in_estate(planned_state, setting)
                || is_unexamined_option(planned_state, export, setting))
            && is_specified_in_estate(export, setting)
            && !is_hidden_state(planned_state, export, setting)
            && !is_hidden_service(planned_state, export, setting)
            && !cannot_show(export, planned_state, kind, name)
            && !cannot_show(planned_state, export, kind, name)
            && match setting {
                Setting::PossibleOwners(_) if agree_on_nodes_of_instance([planned_state, export], name) => {
                    false
                }
                // A typed estate need not list what Setup installs, and no earlier export has.
                Setting::File(_, path)
                    if is_made_by_setup(path)
                        && [planned_state, export].iter().any(|one| one.read(setting) == Value::None) =>
                {
                    false
                }
                Setting::File(..) | Setting::RegistryValue { .. } if as_read.is_unseen(setting) => false,
                // Only the rights that a step grants are known of a folder that the plan's estate does not have.
                Setting::Rights { volume, path, .. }
                    if plan.initial_cluster.read(&Setting::Folder(volume.clone(), path.clone()))
                        == Value::None =>
                {
                    false
                }
                // The collector has only the SID of a domain account.
                Setting::Other { .. } if setting.key() == Some(Key::DcomAccess) => {
                    let [planned, found] = [planned_state, export]
                        .map(|one| one.read(setting).to_string().contains("S-1-5-21-"));
                    planned == found
                        || plan.initial_cluster.description().is_collected()
                            && export.description().is_collected()
                }
                // Each source has its own labels for subnets. The nodes of each network are compared.
                Setting::Other { .. } if setting.key() == Some(Key::Subnet) => {
                    let [planned, found] = [planned_state, export]
                        .map(|one| (is_from_query(one), one.description().is_collected()));
                    planned == found && plan.initial_cluster.description().has(kind, name)
                }
                Setting::Node(_) | Setting::Role(_) | Setting::Resource(_) => true,
                // Objects that the plan adds have Windows defaults, which the estate does not predict.
                _ if [&plan.initial_cluster, planned_state, export]
                    .iter()
                    .any(|cluster| !cluster.description().has(kind, name)) =>
                {
                    false
                }
                // A network on "all nodes" cannot be compared unless all nodes are listed.
                Setting::Other { .. } if setting.key() == Some(Key::NetworkNodes) => {
                    let is_listed = |cluster: &&LiveCluster| {
                        [Key::Nodes, Key::Networks]
                            .iter()
                            .all(|all| !cluster.description().is_marked_unknown("", *all))
                    };
                    let [planned, found] =
                        [planned_state, export].map(|cluster| Value::Set(cluster.nodes_of_network(name)));
                    [planned_state, export].iter().all(is_listed) && !planned.is_equivalent_to(&found)
                }
                // An import lists a resource type only if a resource of that type exists.
                Setting::Other { .. } if setting.key() == Some(Key::ResourceTypes) => {
                    let [planned, found] = [planned_state, export].map(resource_types);
                    let is_used = |name: &&String| {
                        [&plan.initial_cluster, export].iter().all(|one| {
                            one.estate().resources.iter().any(|its| same_name(&its.type_name, name))
                        })
                    };
                    planned
                        .keys()
                        .chain(found.keys())
                        .filter(is_used)
                        .any(|name| planned.get(name) != found.get(name))
                }
                // A share whose path is unknown matches any share.
                Setting::Witness => match [planned_state, export].map(|cluster| cluster.read(setting)) {
                    [Value::Witness(Witness::Share(one), _), Value::Witness(Witness::Share(other), _)] => {
                        one.is_some() && other.is_some()
                    }
                    _ => true,
                },
                // Few exports include this property, and it affects only virtual machine roles.
                Setting::Property(_, property) if property.estate_key() == Key::ResiliencyPeriod => {
                    planned_state.role(name).is_ok_and(|id| planned_state.estate().groups[id].virtual_machine)
                }
                // People do not type the services that come with Windows and SQL Server.
                Setting::StartType { service, .. } | Setting::ServiceAccount { service, .. }
                    if export.read(setting) == Value::None
                        && as_read.is_collected()
                        && !export.description().is_collected() =>
                {
                    ssis_versions_of_service(service).next().is_some()
                }
                // A service that the plan's estate did not list is unknown, not absent.
                Setting::StartType { .. } | Setting::ServiceAccount { .. }
                    if planned_state.read(setting) == Value::None =>
                {
                    is_disabled_service(export, setting)
                }
                Setting::RegistryValue { node, .. } => planned_state.description().registry(node).is_some(),
                Setting::Owner(role) => touched.contains(&role.to_lowercase()),
                Setting::State(_) => {
                    planned_state.resource(name).is_ok_and(|id| !planned_state.estate().is_alternative(id))
                }
                Setting::Service { .. } | Setting::Folder(..) => false,
                Setting::Other { .. } => !matches!(setting.key(), Some(Key::Shares | Key::Directory)),
                _ => true,
            }
    };
    union_of_settings(planned_state, export)
        .iter()
        .filter(|setting| is_compared(setting))
        .filter(|setting| !planned_state.may_default_to(setting, &export.read(setting)))
        .filter(|setting| !export.may_default_to(setting, &planned_state.read(setting)))
        .filter_map(|setting| find_setting_mismatch(planned_state, setting, export.read(setting)))
        .collect()
}

fn is_disabled_service(cluster: &LiveCluster, setting: &Setting) -> bool {
    matches!(setting, Setting::StartType { .. }) && same_name(&cluster.read(setting).to_string(), "Disabled")
}

/// Finds the replicas that were added, removed or given other modes, in the groups whose replicas both
/// clusters list.
fn find_replica_drift(planned_state: &LiveCluster, export: &LiveCluster) -> Vec<SettingMismatch> {
    let describe = |group: AvailabilityGroupView<'_>, replica: Option<ReplicaId>| {
        replica.map_or(Value::None, |replica| {
            let (name, modes) =
                (&group.estate.replicas[replica].server_name, group.world.replica(replica).modes);
            let (availability, failover) = (modes.availability_mode.name(), modes.failover_mode.name());
            Value::Text(format!(
                "{name} of {} with {availability} and {failover}",
                availability_group_name(group)
            ))
        })
    };
    let mut mismatches = Vec::new();
    for planned in availability_groups(planned_state) {
        let Some(exported) = export.availability_group(availability_group_name(planned)) else { continue };
        let known =
            planned.group.replicas.iter().map(|id| (Some(*id), matching_replica(planned, *id, export)));
        let added = exported
            .group
            .replicas
            .iter()
            .filter(|id| matching_replica(exported, **id, planned_state).is_none());
        for (one, other) in known.chain(added.map(|id| (None, Some(*id)))) {
            let modes = one
                .zip(other)
                .map(|(one, other)| [planned.world.replica(one).modes, exported.world.replica(other).modes]);
            if modes.is_none_or(|[expected, found]| expected != found) {
                let (expected, found) = (describe(planned, one), describe(exported, other));
                let names = |id: ReplicaId| {
                    [
                        availability_group_name(planned).to_owned(),
                        planned.estate.replicas[id].server_name.clone(),
                    ]
                };
                let mismatch = SettingMismatch::new(Setting::from_key("", Key::Replicas), expected, found);
                mismatches.push(SettingMismatch { replica: one.map(names), modes, ..mismatch });
            }
        }
    }
    mismatches
}
