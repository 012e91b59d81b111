//! Finds the edits of a desired estate that no step makes.
//!
//! The rule: whatever differs between the two estates, and is the same after the last step as before the first, is
//! left over. A new key is therefore reported without any code for it. The exceptions are all in this file.

use std::collections::BTreeSet;

use callboard_sim::model::availability_group::SynchronizationState;
use callboard_validator::change::ssis::stores::is_made_by_setup;
use callboard_validator::change::{Key, Kind, LiveCluster, ReplicaOperation, Setting};
use callboard_validator::keys::KeyKind;
use callboard_validator::settings::edits::Edit;
use callboard_validator::words::names::{folded, same_name};
use callboard_validator::words::resource_types::ResourceType;

use super::differences::folders::moves_folders;
use super::differences::releases::sql_instances;
use super::differences::replicas::is_derived_from_replicas;
use super::differences::{Differences, is_specified_in_estate};
use super::order::Order;
use super::services::{WindowsServiceKind, resources_of_service};
use super::step::PlanStep;

/// The keys whose value follows from others if they are omitted. The planner compares that value, so it has a step
/// if stating one changes anything.
const DERIVED_KEYS: [Key; 12] = [
    Key::Network,
    Key::SubnetMask,
    Key::NetworkNodes,
    Key::NodeId,
    Key::QuorumType,
    Key::SqlServerRelease,
    Key::NodeWindowsServer,
    Key::NodeSqlServer,
    Key::ReplicaSqlServer,
    Key::ReplicaAccount,
    Key::GrantedToSystem,
    Key::ResourceState,
];

#[derive(Default)]
pub(crate) struct Leftovers {
    pub(crate) settings: Vec<Edit>,
    /// The settings that stay as they are, because the desired estate does not state them.
    pub(crate) omitted: Vec<Edit>,
    pub(crate) states: Vec<Edit>,
    pub(crate) inputs: Vec<Edit>,
}

fn identity(edit: &Edit) -> (String, Option<String>) {
    (folded(&edit.setting.object), edit.setting.key.clone())
}

impl Leftovers {
    pub(super) fn find(differences: &Differences, order: &Order) -> Leftovers {
        let mut leftovers = Leftovers::default();
        let [current, desired] = [&differences.current, &differences.desired].map(LiveCluster::description);
        if order.blocked.is_some() || current.has_same_files(desired) {
            return leftovers;
        }

        let end = order.steps.last().map_or(&differences.current, PlanStep::cluster_after);
        let start = current.stated_settings();
        let made =
            BTreeSet::from_iter(start.edits_to(&end.description().stated_settings()).iter().map(identity));
        let plan = Coverage { differences, end, changed: &order.changed_settings };

        for edit in start.edits_to(&desired.stated_settings()) {
            if !made.contains(&identity(&edit))
                && (is_misplaced(&edit, &differences.desired) || !asks_nothing(&edit) && !plan.covers(&edit))
            {
                leftovers.add(edit);
            }
        }
        leftovers
    }

    fn add(&mut self, edit: Edit) {
        let values = [&edit.setting.a, &edit.setting.b];
        let [had_value, has_value] = [0, 1].map(|side| values[side].is_some() && !edit.is_unread[side]);
        // A person suspends and resumes data movement, although SQL Server reports its other states.
        let is_data_movement = edit.key == Some(Key::SynchronizationState)
            && values
                .into_iter()
                .flatten()
                .any(|state| same_name(state, SynchronizationState::NotSynchronizing.name()));

        match edit.kind {
            KeyKind::Reading => {}
            KeyKind::Input => self.inputs.push(edit),
            KeyKind::State if is_data_movement && !edit.is_unread[1] => self.settings.push(edit),
            KeyKind::State => self.states.push(edit),
            KeyKind::Setting | KeyKind::Fault if !had_value && !has_value => self.states.push(edit),
            KeyKind::Fault if !edit.is_unread[1] => self.settings.push(edit),
            KeyKind::Setting if has_value => self.settings.push(edit),
            KeyKind::Setting | KeyKind::Fault => self.omitted.push(edit),
        }
    }
}

/// Returns whether an edit gives a resource the key of another type. Even a default was then meant for another object.
pub(crate) fn is_misplaced(edit: &Edit, cluster: &LiveCluster) -> bool {
    let resource_type = ResourceType::named(cluster.description().type_of(&edit.name));
    edit.key.is_some_and(|key| key.is_misplaced_on(resource_type))
}

/// Returns whether an edit only states or omits what holds anyway.
fn asks_nothing(edit: &Edit) -> bool {
    let (from, to) = (edit.setting.a.as_deref(), edit.setting.b.as_deref());
    match edit.key {
        Some(Key::RolePersistentState | Key::ResourcePersistentState) => {
            to.is_none() || from.is_none() && matches!(to, Some("1" | "true"))
        }
        Some(Key::OwnerNode | Key::DefaultOwner) if to.is_none() => true,
        Some(key) if DERIVED_KEYS.contains(&key) => from.is_none() || to.is_none(),
        _ => edit.is_default,
    }
}

/// What a plan does without a trace in the keys of its last state.
struct Coverage<'a> {
    differences: &'a Differences,
    end: &'a LiveCluster,
    changed: &'a [Setting],
}

impl Coverage<'_> {
    fn covers(&self, edit: &Edit) -> bool {
        let Differences { current, desired, directory, .. } = self.differences;
        let Some(key) = edit.key else { return false };
        let is_removed = edit.setting.b.is_none();
        let has_step = |is_wanted: &dyn Fn(&Setting) -> bool| self.changed.iter().any(is_wanted);

        match key {
            // `[ssis]` says what these steps are for, and the safety checks hold them to it.
            _ if edit.section == Some(Key::Ssis) => has_step(&|one| {
                matches!(one, Setting::Resource(_) | Setting::RegistryValue { .. } | Setting::File(..))
            }),

            // Each of these gets a to-do of its own, or a copy.
            Key::NodeFiles | Key::NodeFolders | Key::DiskFiles | Key::DiskFolders => {
                is_removed || is_made_by_setup(&edit.name)
            }
            Key::Accounts => directory.retired.contains(&edit.name),
            Key::ServerObjects => is_removed && has_step(&|one| matches!(one, Setting::ReplicaTaskDone(_))),

            // Setup installs and removes these with their instance.
            Key::Services => {
                self.differences.service_class(&edit.name) == WindowsServiceKind::ClusteredSqlInstance
                    && [current, desired].iter().any(|one| resources_of_service(one, &edit.name).is_empty())
            }
            Key::Roles => {
                self.end.read(&Setting::Role(edit.name.clone()))
                    == desired.read(&Setting::Role(edit.name.clone()))
            }
            Key::Resources => [current, desired].iter().any(|one| {
                one.resource(&edit.name).is_ok_and(|id| one.estate().resources[id].is_part_of_windows())
            }),
            // Each database has a step, except the system databases of a contained group.
            Key::Databases => {
                edit.setting.a.is_some() && !is_removed && current.availability_group(&edit.name).is_some()
            }
            // New servers bring their version along, and the old ones leave with theirs.
            Key::SqlServerRelease if !sql_instances(desired).is_empty() => sql_instances(desired)
                .into_iter()
                .all(|software| self.is_as_desired(&Setting::Release(software))),
            Key::QuorumResource => self.is_as_desired(&Setting::Witness),
            Key::SystemFolders | Key::TempdbFolders | Key::DataFolders => {
                moves_folders([current, desired], self.changed, &edit.name, key)
            }
            Key::NodeAddresses => {
                has_step(&|one| matches!(one, Setting::Adapter(moved) if same_name(&moved.node, &edit.name)))
            }
            Key::ProductVersion | Key::ServiceBuild => has_step(&|one| matches!(one, Setting::Release(_))),
            Key::SuspendedDatabases | Key::SuspendReason => {
                self.sets_key_of_replica(edit, Key::SynchronizationState)
            }
            Key::SystemLogin => is_removed && self.sets_key_of_replica(edit, Key::GrantedToSystem),
            _ => self.has_same_value(key, edit),
        }
    }

    fn sets_key_of_replica(&self, edit: &Edit, wanted: Key) -> bool {
        self.changed.iter().any(|setting| {
            let Setting::ReplicaTaskDone(task) = setting else { return false };
            matches!(task.operation, ReplicaOperation::SetEstateKey { key, .. } if key == wanted)
                && same_name(&format!("{} {}", task.availability_group, task.replica), &edit.name)
        })
    }

    /// Compares a key by the value that the simulated cluster has for it, which knows defaults and moved roles.
    fn has_same_value(&self, key: Key, edit: &Edit) -> bool {
        let Differences { current, desired, .. } = self.differences;
        let Some(kind) = Kind::from_table(key.row().table) else { return false };
        let is_of_key = |one: &Setting| {
            one.key() == Some(key) || key == Key::NodeState && matches!(one, Setting::Node(_))
        };
        let Some(setting) = desired.settings_of(kind, &edit.name).into_iter().find(is_of_key) else {
            return false;
        };

        if is_derived_from_replicas(&setting, [current, desired]) {
            return key != Key::Replicas && edit.setting.b.is_none();
        }
        self.is_as_desired(&setting)
    }

    fn is_as_desired(&self, setting: &Setting) -> bool {
        let desired = &self.differences.desired;
        is_specified_in_estate(desired, setting)
            && self.end.read(setting).is_equivalent_to(&desired.read(setting))
    }
}
