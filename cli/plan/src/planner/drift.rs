//! Finds the settings that no step changes, but that differ between a state of the plan and an export.
//!
//! The rule: a setting is compared only if both sides can show it. For example, the query cannot show that N2 is
//! paused, so "N2 is up" in its results is no drift from a plan that expects N2 to be paused.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::Checkup;
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::version::ssis_versions_of_service;
use callboard_validator::change::ssis::stores::is_made_by_setup;
use callboard_validator::change::{Key, LiveCluster, Setting, SqlOption, Value, Witness};
use callboard_validator::words::names::same_name;

use super::Plan;
use super::differences::releases::{sql_instances, sql_release};
use super::differences::replicas::{self, availability_group_name, availability_groups, matching_replica};
use super::differences::{is_specified_in_estate, resource_types, union_of_settings};
use super::other_source::{agree_on_nodes_of_instance, cannot_show, is_from_query};
use super::position::{find_setting_mismatch, is_hidden_state};
use super::recheck::setup_progress::is_hidden_service;
use super::repaired::SettingMismatch;
use super::step::owning_object;

/// Finds the settings that no step changes, but whose value in the export differs from the planned state.
pub(super) fn find_drift(
    plan: &Plan,
    planned_state: &LiveCluster,
    export: &LiveCluster,
) -> Vec<SettingMismatch> {
    let planned: BTreeSet<String> = plan.changed_settings.iter().map(Setting::identity).collect();
    let changes = plan.steps.iter().flat_map(|step| &step.step.changes);
    let sides = Sides {
        plan,
        planned_state,
        export,
        touched_roles: changes.filter_map(|change| change.role()).map(str::to_lowercase).collect(),
    };

    union_of_settings(planned_state, export)
        .iter()
        .filter(|setting| !planned.contains(&setting.identity()) && sides.both_show(setting))
        .filter(|setting| sides.is_comparable(setting))
        .filter_map(|setting| find_setting_mismatch(planned_state, setting, export.read(setting)))
        .collect()
}

/// The two clusters that are compared, with what the plan knows about them.
struct Sides<'a> {
    plan: &'a Plan,
    planned_state: &'a LiveCluster,
    export: &'a LiveCluster,
    /// The roles that some step changes, in lower case. Only their owner nodes are compared.
    touched_roles: BTreeSet<String>,
}

impl Sides<'_> {
    /// Returns whether both clusters state a value for the setting.
    fn both_show(&self, setting: &Setting) -> bool {
        let Sides { planned_state, export, .. } = *self;
        let (kind, name) = owning_object(setting);

        !replicas::is_derived_from_replicas(setting, [planned_state, export])
            && (is_specified_in_estate(planned_state, setting)
                || is_unexamined_option(planned_state, export, setting))
            && (is_specified_in_estate(export, setting) || is_emptied_server_name(export, setting))
            && !is_hidden_state(planned_state, export, setting)
            && !is_hidden_service(planned_state, export, setting)
            && !cannot_show(export, planned_state, kind, name)
            && !cannot_show(planned_state, export, kind, name)
    }

    /// Returns whether two different values would mean a change, and not just two ways of collecting the cluster.
    fn is_comparable(&self, setting: &Setting) -> bool {
        let Sides { plan, planned_state, export, .. } = *self;
        let (kind, name) = owning_object(setting);

        match setting {
            Setting::PossibleOwners(_) if agree_on_nodes_of_instance([planned_state, export], name) => false,
            // A typed estate need not list what Setup installs, and no earlier export has.
            Setting::File(_, path)
                if is_made_by_setup(path)
                    && [planned_state, export].iter().any(|one| one.read(setting) == Value::None) =>
            {
                false
            }
            Setting::File(..) | Setting::RegistryValue { .. }
                if plan.initial_cluster.description().is_unseen(setting) =>
            {
                false
            }
            // Only the rights that a step grants are known of a folder that the plan's estate does not have.
            Setting::Rights { volume, path, .. }
                if plan.initial_cluster.read(&Setting::Folder(volume.clone(), path.clone()))
                    == Value::None =>
            {
                false
            }
            // The collector has only the SID of a domain account.
            Setting::Other { .. } if setting.key() == Some(Key::DcomAccess) => {
                let [planned, found] =
                    [planned_state, export].map(|one| one.read(setting).to_string().contains("S-1-5-21-"));
                planned == found
                    || plan.initial_cluster.description().is_collected()
                        && export.description().is_collected()
            }
            // Whoever moves or builds a node chooses its address.
            Setting::Other { .. } if setting.key() == Some(Key::NodeAddresses) => false,
            // Each source has its own labels for subnets. The nodes of each network are compared.
            Setting::Other { .. } if setting.key() == Some(Key::Subnet) => {
                let [planned, found] =
                    [planned_state, export].map(|one| (is_from_query(one), one.description().is_collected()));
                planned == found && plan.initial_cluster.description().has(kind, name)
            }
            Setting::Node(_) | Setting::Role(_) | Setting::Resource(_) => true,
            // Objects that the plan adds have Windows defaults, which the estate does not predict.
            _ => {
                [&plan.initial_cluster, planned_state, export]
                    .iter()
                    .all(|cluster| cluster.description().has(kind, name))
                    && self.is_comparable_on_existing_object(setting)
            }
        }
    }

    /// Continues [`Self::is_comparable`] for an object that existed before the plan and is on both sides.
    fn is_comparable_on_existing_object(&self, setting: &Setting) -> bool {
        let Sides { plan, planned_state, export, .. } = *self;
        let (_, name) = owning_object(setting);

        match setting {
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
                    [&plan.initial_cluster, export]
                        .iter()
                        .all(|one| one.estate().resources.iter().any(|its| same_name(&its.type_name, name)))
                };
                planned
                    .keys()
                    .chain(found.keys())
                    .filter(is_used)
                    .any(|name| planned.get(name) != found.get(name))
            }
            // The key is only the default of the instances, and a migration replaces those that had it.
            Setting::Other { .. } if setting.key() == Some(Key::SqlServerRelease) => {
                let instances = sql_instances(planned_state);
                instances.is_empty()
                    || instances
                        .iter()
                        .any(|instance| sql_release(planned_state, instance) != sql_release(export, instance))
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
                    && plan.initial_cluster.description().is_collected()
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
            Setting::Owner(role) => self.touched_roles.contains(&role.to_lowercase()),
            Setting::State(_) => {
                planned_state.resource(name).is_ok_and(|id| !planned_state.estate().is_alternative(id))
            }
            Setting::Service { .. } | Setting::Folder(..) => false,
            Setting::Other { .. } => !matches!(setting.key(), Some(Key::Shares | Key::Directory)),
            _ => true,
        }
    }
}

/// Returns whether an availability group's option was left at its default in the plan, but has another value today.
/// That counts as drift only in a cluster that is too large to examine for the option's harm.
fn is_unexamined_option(planned_state: &LiveCluster, export: &LiveCluster, setting: &Setting) -> bool {
    let Some(option) = setting.key().and_then(SqlOption::of) else { return false };
    let default = option.value(&serde_json::Value::Null);
    default.is_some()
        && !Checkup::is_affordable(export.estate())
        && planned_state.is_known(setting)
        && matches!(export.read(setting), Value::Other(found) if option.value(&found) != default)
}

/// Returns whether a `VirtualServerName` is stated as empty. Unlike other empty values, that is no omission.
fn is_emptied_server_name(export: &LiveCluster, setting: &Setting) -> bool {
    setting.key() == Some(Key::VirtualServerName)
        && export.description().has_explicit_value(owning_object(setting).1, Key::VirtualServerName)
}

fn is_disabled_service(cluster: &LiveCluster, setting: &Setting) -> bool {
    matches!(setting, Setting::StartType { .. }) && same_name(&cluster.read(setting).to_string(), "Disabled")
}

/// Finds the replicas that were added, removed or given other modes, in the groups whose replicas both
/// clusters list.
pub(super) fn find_replica_drift(planned_state: &LiveCluster, export: &LiveCluster) -> Vec<SettingMismatch> {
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
