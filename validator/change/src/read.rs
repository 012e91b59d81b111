//! Lists the settings of a simulated cluster, and reads their values.

use std::sync::LazyLock;

use callboard_check::document::keys::{ChangedBy, DefaultValue, Key, ValueType};
use callboard_check::survey::keys;
use callboard_check::words::names::same_name;
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::cluster::WitnessKind;

use callboard_sim::model::states::{NodeState, NodeStatus, ResourceState};
use serde_json::Value as Json;

use super::cluster::LiveCluster;
use super::description::{AVAILABLE_STORAGE, CORE_ROLE, Kind};
use super::object::{list_as_strings, list_items, text_or_empty};
use super::properties::{PROPERTIES, Property};
use super::setting::{Setting, Value, Volume, Witness};

impl LiveCluster {
    /// Lists the settings of all objects in the cluster.
    pub fn settings(&self) -> Vec<Setting> {
        let kinds = [Kind::Estate, Kind::Cluster, Kind::Quorum].into_iter().chain(Kind::NAMED);
        kinds
            .flat_map(|kind| {
                self.description.names(kind).into_iter().flat_map(move |name| self.settings_of(kind, &name))
            })
            .collect()
    }

    /// Lists the settings of one object.
    pub fn settings_of(&self, kind: Kind, name: &str) -> Vec<Setting> {
        let of_kind: &[fn(String) -> Setting] = match kind {
            Kind::Estate | Kind::Cluster => &[],
            Kind::Quorum => &[|_| Setting::Witness],
            Kind::Network => &[|name| Setting::existence(Kind::Network, name)],
            Kind::Node => &[Setting::Node],
            Kind::Role => &[Setting::Role, Setting::Owner, Setting::PreferredOwners],
            Kind::Resource => {
                &[Setting::Resource, Setting::State, Setting::PossibleOwners, Setting::Dependencies]
            }
        };
        let own = || name.to_owned();
        let mut all: Vec<Setting> = of_kind.iter().map(|setting| setting(own())).collect();
        all.extend(self.properties_of(kind, name).map(|property| Setting::Property(own(), property)));
        let object = self.description.get(kind, name);
        all.extend(
            kind.keys_changed_by(ChangedBy::Administrator)
                .filter(|key| !object[*key].is_null())
                .map(|key| Setting::Other { kind, name: own(), key: key.name() }),
        );
        if kind == Kind::Resource {
            all.extend(
                self.description
                    .checkpoints()
                    .filter(|(resource, ..)| same_name(resource, name))
                    .map(|(_, key, _)| Setting::Checkpoint { resource: own(), key: key.to_owned() }),
            );
            all.extend(self.description.file_and_folder_settings(&Volume::Disk(own())));
        } else if kind == Kind::Node {
            for service in list_items(&object[Key::Services]) {
                let service = || text_or_empty(&service[Key::InstalledService]).to_owned();
                all.extend([
                    Setting::StartType { node: own(), service: service() },
                    Setting::ServiceAccount { node: own(), service: service() },
                    Setting::Service { node: own(), service: service() },
                ]);
            }
            let values = self.description.registry(name).into_iter().flat_map(|registry| registry.values());
            all.extend(values.map(|(key, name, _)| Setting::RegistryValue {
                node: own(),
                key: key.to_owned(),
                name: name.to_owned(),
            }));
            all.extend(self.description.file_and_folder_settings(&Volume::Local(own())));
        }
        all
    }

    /// Iterates over the common and private properties that an object has.
    pub fn properties_of(&self, kind: Kind, name: &str) -> impl Iterator<Item = &'static Property> + use<> {
        let of_type =
            ResourceType::named(if kind == Kind::Resource { self.description.type_of(name) } else { "" });
        PROPERTIES.iter().filter(move |property| {
            property.of == kind && (!property.is_private() || property.types.contains(&of_type))
        })
    }

    /// Returns the current value of a setting. If the estate does not state it, this is the simulation's
    /// assumption: see [`LiveCluster::is_known`].
    pub fn read(&self, setting: &Setting) -> Value {
        self.try_read(setting).unwrap_or(Value::None)
    }

    fn try_read(&self, setting: &Setting) -> Option<Value> {
        let (description, estate, world) = (&self.description, self.estate(), self.simulation.world());
        Some(match setting {
            Setting::Node(name) => self.read_node_state(name)?,
            Setting::Role(name) => (description.has(Kind::Role, name)
                || same_name(name, AVAILABLE_STORAGE)
                || same_name(name, CORE_ROLE))
            .then_some(Value::PRESENT)?,
            Setting::Resource(name) => {
                let resource = &estate.resources[self.resource(name).ok()?];
                Value::Resource {
                    kind: resource.type_name.clone(),
                    role: estate.groups[resource.group].name.clone(),
                }
            }
            Setting::Owner(role) => Value::Text(self.owner(role)?.to_owned()),
            Setting::State(name) => match self.resource(name).map(|resource| world.resources[resource].state)
            {
                Ok(ResourceState::Failed) | Err(_) => Value::OFFLINE,
                Ok(state) => Value::Word(state.name()),
            },
            Setting::Property(name, property) => self.read_property(name, property)?,
            Setting::PreferredOwners(role) => {
                Value::Sequence(description.text_values(role, Key::PreferredOwners))
            }
            Setting::PossibleOwners(name) => Value::Set(
                estate.resources[self.resource(name).ok()?]
                    .possible_owners
                    .iter()
                    .map(|node| estate.cluster.nodes[node].name.clone())
                    .collect(),
            ),
            Setting::Dependencies(name) => Value::Dependencies(description.dependencies(name)),
            Setting::Witness => self.read_witness()?,
            Setting::Checkpoint { resource, key } => description
                .checkpoints()
                .any(|checkpoint| same_name(checkpoint.0, resource) && same_name(checkpoint.1, key))
                .then_some(Value::PRESENT)?,
            Setting::StartType { node, service } => {
                Value::Word(estate.services[self.service(node, service).ok()?].start_type.name())
            }
            Setting::ServiceAccount { node, service } => Value::Text(
                self.installed_service_table(node, service)[Key::ServiceAccount].as_str()?.to_owned(),
            ),
            Setting::Service { node, service } => {
                match self.service(node, service).ok().and_then(|service| world.services[service]) {
                    Some(running) if running.by.is_none() => Value::RUNNING,
                    _ => Value::STOPPED,
                }
            }
            Setting::RegistryValue { node, key, name } => {
                Value::Data(description.registry(node)?.get(key, name)?.clone())
            }
            Setting::Folder(volume, _) | Setting::File(volume, _) | Setting::Rights { volume, .. } => {
                self.mounted_on(volume).ok()?;
                description.file_or_folder_value(setting)?
            }
            Setting::ObjectName { kind, old, new } => {
                match [old, new].map(|name| description.has(*kind, name)) {
                    // Another object has taken the old name.
                    [true, true] if !same_name(old, new) => Value::Set(vec![old.clone(), new.clone()]),
                    [has_old, has_new] => {
                        Value::Text(has_old.then_some(old).or(has_new.then_some(new))?.clone())
                    }
                }
            }
            Setting::InstanceSetupOnNode { .. }
            | Setting::DiskFilesMoved { .. }
            | Setting::PackagesCopied(_)
            | Setting::DirectoryTaskDone(_)
            | Setting::SqlFilePathsUpdated(_)
            | Setting::CloudTaskDone(_)
            | Setting::ApplicationTest
            | Setting::GroupTaskDone(_)
            | Setting::Repair(_)
            | Setting::ReplicaTaskDone(_) => self.manual_work.task_status(setting),
            Setting::Adapter(adapter) => self.read_adapter(adapter)?,
            Setting::Release(software) => self.read_release(software)?,
            Setting::Update(node) => {
                description.metadata(Kind::Node, node).has_installed_updates.then_some(Value::DONE)?
            }
            Setting::Other { kind, name, .. } if setting.is_existence() => {
                description.has(*kind, name).then_some(Value::PRESENT)?
            }
            Setting::Other { name, .. } => Value::Other(description.value(name, setting.key()?).clone()),
        })
    }

    fn read_node_state(&self, name: &str) -> Option<Value> {
        let (node, world) = (self.node(name).ok()?, self.simulation.world());
        Some(Value::Word(match (world.node_state(node), world.nodes[node].status) {
            (NodeState::Paused, NodeStatus::DrainFailed) => "Paused, drain Failed",
            (NodeState::Paused, NodeStatus::DrainInProgress) => "Paused, drain InProgress",
            (state, _) => state.name(),
        }))
    }

    fn read_witness(&self) -> Option<Value> {
        let cluster = &self.estate().cluster;
        let name = self.estate().resources[cluster.witness?.resource].name.clone();
        let kind = match cluster.witness?.kind {
            WitnessKind::Disk if cluster.disk_only => Witness::DiskOnly,
            WitnessKind::Disk => Witness::Disk,
            WitnessKind::FileShare => {
                Witness::Share(self.description.text_value(&name, Key::SharePath).map(str::to_owned))
            }
            WitnessKind::Cloud => Witness::Cloud,
        };
        Some(Value::Witness(kind, name))
    }

    fn read_property(&self, name: &str, property: &Property) -> Option<Value> {
        let object = self.description.get(property.of, name);
        let (row, noted) = (
            property.key_definition(),
            self.description.metadata(property.of, name).default_values.get(&property.estate_key()),
        );
        let number = match (&object[property.estate_key()], row.default) {
            _ if object.is_null() && property.of != Kind::Cluster => return None,
            (stated, _) if property.is_list() => return Some(Value::Set(list_as_strings(stated))),
            (Json::Null, _)
                if row.value_type == ValueType::Flag
                    && !row.exists_in_release(self.estate().cluster.windows) =>
            {
                0
            }
            (Json::Null, DefaultValue::Number(number)) => {
                noted.and_then(Json::as_u64).unwrap_or(number.into())
            }
            (Json::Null, DefaultValue::FromClusterModel(_, read)) => read(&self.estate().cluster),
            (Json::Null, DefaultValue::FromResourceModel(_, read)) => {
                read(&self.estate().resources[self.resource(name).ok()?])
            }
            (Json::Null, _) => {
                return Some(Value::Text(noted?.as_str()?.to_owned()));
            }
            (stated, _) if property.is_number() => {
                return property.estate_key().to_windows_number(stated).map(Value::Number);
            }
            (stated, _) => {
                return Some(Value::Text(stated.as_str().map_or_else(|| stated.to_string(), str::to_owned)));
            }
        };
        number.try_into().ok().map(Value::Number)
    }

    pub(super) fn installed_service_table(&self, node: &str, service: &str) -> &Json {
        list_items(&self.description.get(Kind::Node, node)[Key::Services])
            .iter()
            .find(|installed| same_name(text_or_empty(&installed[Key::InstalledService]), service))
            .unwrap_or(&Json::Null)
    }

    /// Whether a property's value is unknown because the whole PowerShell output that lists it was not
    /// imported. `import` then marks only a few representative estate keys as `unknown`, not every property.
    fn is_property_export_missing(&self, name: &str, property: &Property) -> bool {
        static MARKER_KEYS: LazyLock<Vec<Key>> = LazyLock::new(|| {
            Key::ALL.iter().copied().filter(|key| key.row().unknown_means_export_missing).collect()
        });
        let mut marker_keys = MARKER_KEYS.iter().copied().filter(|key| {
            Kind::from_table(key.row().table) == Some(property.of)
                && key.row().export_source == property.key_definition().export_source
        });
        if !marker_keys.any(|key| self.description.is_marked_unknown(name, key)) {
            return false;
        }
        let object = self.description.get(property.of, name);
        // Some listings of roles have the failover policy, and lack only the lists.
        let has_policy = property.of == Kind::Role && !object[Key::FailoverPeriod].is_null();
        object[property.estate_key()].is_null() && !has_policy
    }

    /// Whether the estate determines the value of a setting, either explicitly or through a default.
    pub fn is_known(&self, setting: &Setting) -> bool {
        let description = &self.description;
        let was_read = |name: &str, key| !description.is_marked_unknown(name, key);
        let has = |name: &str, key| description.has_explicit_value(name, key) || was_read(name, key);
        let lists = |kind: Kind, name: &str| {
            description.has(kind, name) || kind.table_key().is_none_or(|all| was_read("", all))
        };
        let exists = || self.read(setting) != Value::None;
        match setting {
            Setting::Node(name) => lists(Kind::Node, name) && has(name, Key::NodeState),
            Setting::Role(name) => lists(Kind::Role, name),
            Setting::Resource(name) => lists(Kind::Resource, name) && has(name, Key::Type),
            Setting::Owner(role) => has(role, Key::OwnerNode),
            Setting::State(name) => has(name, Key::ResourceState),
            Setting::Property(name, property) => {
                has(name, property.estate_key())
                    && !self.is_property_export_missing(name, property)
                    && (property.has_default()
                        || exists()
                        || has(name, Key::Type)
                            && !self
                                .properties_of(property.of, name)
                                .any(|own| own.estate_key() == property.estate_key()))
            }
            Setting::PreferredOwners(role) => has(role, Key::PreferredOwners),
            Setting::PossibleOwners(name) => has(name, Key::PossibleOwners),
            Setting::Dependencies(name) => has(name, Key::DependsOn),
            Setting::Witness => exists() || was_read("", Key::Quorum) && was_read("", Key::QuorumResource),
            Setting::Checkpoint { resource, .. } => {
                exists() || was_read("", Key::Checkpoints) || !description.has(Kind::Resource, resource)
            }
            Setting::StartType { node, service } | Setting::Service { node, service } => {
                !self.installed_service_table(node, service).is_null() || was_read(node, Key::Services)
            }
            Setting::ServiceAccount { node, service } => {
                exists() || self.service(node, service).is_err() && was_read(node, Key::Services)
            }
            _ if description.is_unseen(setting) => false,
            Setting::RegistryValue { node, key, .. } => {
                description.registry(node).is_some()
                    || keys::looks_like_ssis_key(key) && self.lacks_ssis(node)
            }
            Setting::Folder(volume, path) | Setting::File(volume, path) => {
                exists()
                    || description.was_looked_for(volume, path) == Some(true)
                    || was_read(volume.name(), volume.estate_key_for_files())
                        && (volume.kind() == Kind::Node || has(volume.name(), Key::Volumes))
            }
            Setting::Rights { volume, path, .. } => description.are_folder_rights_known(volume, path),
            Setting::Update(_)
            | Setting::CloudTaskDone(_)
            | Setting::Repair(_)
            | Setting::ApplicationTest
            | Setting::GroupTaskDone(_)
            | Setting::ReplicaTaskDone(_)
            | Setting::InstanceSetupOnNode { .. }
            | Setting::DiskFilesMoved { .. }
            | Setting::PackagesCopied(_)
            | Setting::DirectoryTaskDone(_)
            | Setting::SqlFilePathsUpdated(_) => true,
            Setting::Release(_) | Setting::Adapter(_) => exists(),
            Setting::ObjectName { kind, old, new } => lists(*kind, old) || lists(*kind, new),
            Setting::Other { kind, name, .. } if setting.is_existence() => lists(*kind, name),
            Setting::Other { name, .. } => setting.key().is_some_and(|key| has(name, key)),
        }
    }
}
