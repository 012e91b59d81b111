//! Changes one setting of a simulated cluster, or rejects the change as Windows would.

use callboard_check::document::keys::Key;
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::dependency::{DependencyExpression, DependencyPart};
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::scenario::{Action, SettingTarget};
use callboard_sim::world::reason::Reason;
use serde_json::{Value as Json, json};

use super::ReplicaOperation;
use super::cluster::{LiveCluster, Refusal};
use super::description::Kind;
use super::properties::Property;
use super::setting::{Setting, Value};

impl LiveCluster {
    /// Starts changing a setting. Slow changes, such as a move, finish only as the simulation advances.
    pub fn write(&mut self, setting: &Setting, to: &Value) -> Result<(), Refusal> {
        if let Some(node) = self.node_of_work(setting) {
            self.require_powered_on(&node)?;
        }
        match setting {
            Setting::StartType { node, service } => self.configure_service(node, service, Key::StartType, to),
            Setting::ServiceAccount { node, service } => {
                self.configure_service(node, service, Key::ServiceAccount, to)
            }
            Setting::Service { node, service } => {
                self.set_service_running(node, service, *to == Value::RUNNING)
            }
            Setting::RegistryValue { node, key, name } => self.set_registry_value(node, key, name, to),
            Setting::Folder(volume, path) => self.set_folder(volume, path, *to != Value::None),
            Setting::File(volume, path) => self.set_file(volume, path, to),
            Setting::Rights { volume, path, account } => self.set_rights(volume, path, account, to),
            Setting::Adapter(adapter) => self.move_adapter(adapter, to),
            Setting::Release(software) => self.set_release(software, to),
            Setting::Update(node) => {
                self.start_action(&Action::NodeReboot(self.node(node)?))?;
                self.metadata_mut(Kind::Node, node).has_installed_updates = *to == Value::DONE;
                Ok(())
            }
            _ if self.simulation.world().working_members().is_empty() => Err(Reason::ClusterIsDown.into()),
            Setting::Node(node) => self.set_node_state(node, to),
            Setting::Role(role) => self.set_role_exists(role, *to != Value::None),
            Setting::Resource(resource) => self.add_move_or_remove_resource(resource, to),
            Setting::ObjectName { kind, .. } => {
                self.rename(*kind, &self.read(setting).to_string(), &to.to_string())
            }
            Setting::InstanceSetupOnNode { .. }
            | Setting::DiskFilesMoved { .. }
            | Setting::PackagesCopied(_)
            | Setting::SqlFilePathsUpdated(_)
            | Setting::ApplicationTest => {
                self.manual_work.set_task_status(setting, to);
                Ok(())
            }
            Setting::CloudTaskDone(task) => {
                self.perform_cloud_task(task, *to == Value::None);
                self.manual_work.set_task_status(setting, to);
                Ok(())
            }
            Setting::ReplicaTaskDone(work) => self
                .perform_replica_task(work, *to == Value::None)
                .map(|()| self.manual_work.set_task_status(setting, to)),
            Setting::GroupTaskDone(work) => self
                .change_group(&work.availability_group, &work.directed(*to == Value::None))
                .map(|()| self.manual_work.set_task_status(setting, to)),
            Setting::Repair(repair) => self
                .set_repaired(repair, *to == Value::around(repair)[1])
                .map(|()| self.manual_work.set_task_status(setting, to)),
            Setting::DirectoryTaskDone(work) => self
                .perform_directory_task(work, *to == Value::None)
                .map(|()| self.manual_work.set_task_status(setting, to)),
            Setting::Witness => self.set_witness(to),
            Setting::Owner(role) => self.start_action(&Action::Move {
                group: self.role(role)?,
                to: Some(self.node(&to.to_string())?),
            }),
            Setting::State(resource) if *to == Value::ONLINE => {
                self.start_action(&Action::OnlineResource(self.resource(resource)?))
            }
            Setting::State(resource) => self.start_action(&Action::OfflineResource(self.resource(resource)?)),
            Setting::Property(name, property) => self.set_property(name, property, to),
            Setting::PreferredOwners(role) => self.set_key(role, Key::PreferredOwners, value_to_json(to)),
            Setting::PossibleOwners(resource) => self.set_possible_owners(resource, to),
            Setting::Dependencies(resource) => self.set_dependencies(resource, to),
            Setting::Checkpoint { resource, key } => self.set_checkpoint(resource, key, *to != Value::None),
            Setting::Other { kind, name, .. } if setting.is_existence() => {
                self.set_object_exists(*kind, name, *to != Value::None)
            }
            Setting::Other { kind, name, key } => match setting.key() {
                Some(key) => self.set_key(name, key, value_to_json(to)),
                None => Err(Refusal(format!("a {} has no key `{key}`", kind.display_name()))),
            },
        }
    }

    /// Returns the node on which a change must be made. Any member can change a setting of the cluster, and the primary
    /// one of a replica.
    fn node_of_work(&self, setting: &Setting) -> Option<String> {
        match setting {
            Setting::StartType { node, .. }
            | Setting::ServiceAccount { node, .. }
            | Setting::Service { node, .. }
            | Setting::RegistryValue { node, .. }
            | Setting::InstanceSetupOnNode { node, .. } => Some(node.clone()),
            Setting::ReplicaTaskDone(task) => {
                let is_on_instance = matches!(
                    task.operation,
                    ReplicaOperation::SetEstateKey { key: Key::ReplicaAccount, .. }
                        | ReplicaOperation::Supply(_)
                );
                let (view, replica) = self
                    .find_replica(&task.availability_group, &task.replica)
                    .ok()
                    .filter(|_| is_on_instance)?;
                Some(view.estate.cluster.nodes[view.replica_node(replica)].name.clone())
            }
            _ => setting.serviced_node().map(str::to_owned),
        }
    }

    /// Starts an action in the simulation: an administrator's command, or a fault.
    pub fn start_action(&mut self, action: &Action) -> Result<(), Refusal> {
        Ok(self.simulate(|simulation| simulation.start_action(action))?)
    }

    /// Sets an estate key on the named object, with the same checks and side effects as the `set` action in a
    /// scenario's script.
    pub(super) fn set_key(&mut self, name: &str, key: Key, value: Json) -> Result<(), Refusal> {
        let kind = Kind::from_key(key);
        self.require_object(kind, name)?;
        if let Some(why) = value.as_str().and_then(|text| key.row().value_type.address_syntax_error(text)) {
            return Err(Refusal(why));
        }
        let mut next = self.snapshot();
        next.set_and_mark_known(name, key, value);
        if key == Key::Volumes {
            next.move_contents_with_letter(name, &self.description.mount_points(name));
        }
        self.commit_description(next)?;
        let (target, resource_type) = match kind {
            Kind::Resource => (SettingTarget::Resource(self.resource(name)?), self.description.type_of(name)),
            Kind::Role => (SettingTarget::Group(self.role(name)?), ""),
            Kind::Node => (SettingTarget::Node(self.node(name)?), ""),
            _ => (SettingTarget::Cluster, ""),
        };
        let consequence = key.side_effects_of_change(ResourceType::named(resource_type));
        self.simulate(|simulation| simulation.apply_setting_side_effects(target, consequence));
        Ok(())
    }

    fn set_property(&mut self, name: &str, property: &'static Property, to: &Value) -> Result<(), Refusal> {
        // A key that the estate omitted is omitted again when it gets its old value back.
        let key = property.estate_key();
        let default = match self.description.has_explicit_value(name, key) {
            true => self
                .description
                .metadata(property.of, name)
                .default_values
                .get(&key)
                .cloned()
                .unwrap_or_default(),
            false => value_to_json(&self.read(&Setting::Property(name.to_owned(), property))),
        };
        let value = value_to_json(to);
        let is_omitted =
            value == default && !self.will_get_other_default(&Setting::Property(name.to_owned(), property));
        self.set_key(name, key, if is_omitted { Json::Null } else { value })?;
        self.metadata_mut(property.of, name).default_values.insert(key, default);
        Ok(())
    }

    fn set_possible_owners(&mut self, name: &str, to: &Value) -> Result<(), Refusal> {
        let resource = self.resource(name)?;
        let owners: NodeSet = to.names().iter().map(|node| self.node(node)).collect::<Result<_, _>>()?;
        self.simulation.check_resource_change(
            resource,
            &self.estate().resources[resource].depends_on,
            owners,
        )?;
        let value = if owners == self.estate().cluster.all_nodes() { Json::Null } else { value_to_json(to) };
        self.set_key(name, Key::PossibleOwners, value)
    }

    fn set_dependencies(&mut self, name: &str, to: &Value) -> Result<(), Refusal> {
        let resource = self.resource(name)?;
        let mut expression = DependencyExpression::default();
        for alternatives in if let Value::Dependencies(parts) = to { &parts[..] } else { &[] } {
            expression.parts.push(DependencyPart {
                any_of: alternatives
                    .iter()
                    .map(|provider| self.resource(provider))
                    .collect::<Result<_, _>>()?,
            });
        }
        self.simulation.check_resource_change(
            resource,
            &expression,
            self.estate().resources[resource].possible_owners,
        )?;
        self.set_key(name, Key::DependsOn, value_to_json(to))
    }
}

/// Converts a value to its form in an estate. Null means that the key is omitted.
pub(super) fn value_to_json(value: &Value) -> Json {
    let json = match value {
        Value::None | Value::Unknown => Json::Null,
        Value::Number(number) => json!(number),
        Value::Text(text) => json!(text),
        Value::Sequence(names) | Value::Set(names) => json!(names),
        Value::Dependencies(parts) => json!(parts),
        Value::Other(json) => return json.clone(),
        Value::Word(_) | Value::Resource { .. } | Value::Witness(..) | Value::File(_) | Value::Data(_) => {
            json!(value.to_string())
        }
    };
    if json == json!([]) || json == "" { Json::Null } else { json }
}
