//! Changes one setting of a simulated cluster, or rejects the change as Windows would.

use callboard_sim::model::dependency::{DependencyExpression, DependencyPart};
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::scenario::{Action, Settable};
use callboard_sim::world::reason::Reason;
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::Kind;
use super::properties::Property;
use super::setting::{Setting, Value};
use crate::document::keys::Key;
use crate::words::resource_types::ResourceType;

impl LiveCluster {
    /// Starts changing a setting. Slow changes, such as a move, finish only as the simulation advances.
    pub fn write(&mut self, setting: &Setting, to: &Value) -> Result<(), Refusal> {
        match setting {
            Setting::StartType { node, service } => self.configure_service(node, service, Key::StartType, to),
            Setting::ServiceAccount { node, service } => {
                self.configure_service(node, service, Key::ServiceAccount, to)
            }
            Setting::Service { node, service } => self.run_service(node, service, *to == Value::RUNNING),
            Setting::RegistryValue { node, key, name } => self.set_registry_value(node, key, name, to),
            Setting::Folder(volume, path) => self.set_folder(volume, path, *to != Value::None),
            Setting::File(volume, path) => self.set_file(volume, path, to),
            Setting::Rights { volume, path, account } => self.set_rights(volume, path, account, to),
            Setting::Update(node) => {
                self.order(&Action::NodeReboot(self.node(node)?))?;
                self.notes_mut(Kind::Node, node).is_updated = *to == Value::DONE;
                Ok(())
            }
            _ if self.simulation.world().working_members().is_empty() => Err(Reason::ClusterIsDown.into()),
            Setting::Node(node) => self.set_node(node, to),
            Setting::Role(role) => self.set_role(role, *to != Value::None),
            Setting::Resource(resource) => self.set_resource(resource, to),
            Setting::Name { kind, .. } => {
                self.rename(*kind, &self.read(setting).to_string(), &to.to_string())
            }
            Setting::Instance { node, .. } => self.reach(node).map(|_| self.manual.write(setting, to)),
            Setting::Files { .. } | Setting::FilePaths(_) => {
                self.manual.write(setting, to);
                Ok(())
            }
            Setting::Replica(work) => {
                self.work_on_replica(work, *to == Value::None).map(|()| self.manual.write(setting, to))
            }
            Setting::Witness => self.set_witness(to),
            Setting::Owner(role) => {
                self.order(&Action::Move { group: self.role(role)?, to: Some(self.node(&to.to_string())?) })
            }
            Setting::State(resource) if *to == Value::ONLINE => {
                self.order(&Action::OnlineResource(self.resource(resource)?))
            }
            Setting::State(resource) => self.order(&Action::OfflineResource(self.resource(resource)?)),
            Setting::Property(name, property) => self.set_property(name, property, to),
            Setting::PreferredOwners(role) => self.set_key(role, Key::PreferredOwners, json_of(to)),
            Setting::PossibleOwners(resource) => self.set_possible_owners(resource, to),
            Setting::Dependencies(resource) => self.set_dependencies(resource, to),
            Setting::Checkpoint { resource, key } => self.set_checkpoint(resource, key, *to != Value::None),
            Setting::Other { kind, name, key: "" } => self.set_presence(*kind, name, *to != Value::None),
            Setting::Other { kind, name, key } => match setting.key() {
                Some(key) => self.set_key(name, key, json_of(to)),
                None => Err(Refusal(format!("a {} has no key `{key}`", kind.word()))),
            },
        }
    }

    /// Starts an administrator's command or a fault in the simulation.
    pub fn order(&mut self, action: &Action) -> Result<(), Refusal> {
        Ok(self.simulate(|simulation| simulation.order(action))?)
    }

    /// Sets a key, with the same checks and side effects as the script verb `set`.
    fn set_key(&mut self, name: &str, key: Key, value: Json) -> Result<(), Refusal> {
        let kind = Kind::of(key);
        self.require(kind, name)?;
        if let Some(why) = value.as_str().and_then(|text| key.row().form.malformed(text)) {
            return Err(Refusal(why));
        }
        let mut next = self.snapshot();
        next.state(name, key, value);
        self.commit(next)?;
        let (of, resource_type) = match kind {
            Kind::Resource => (Settable::Resource(self.resource(name)?), self.description.type_of(name)),
            Kind::Role => (Settable::Group(self.role(name)?), ""),
            Kind::Node => (Settable::Node(self.node(name)?), ""),
            _ => (Settable::Cluster, ""),
        };
        let consequence = key.consequence(ResourceType::named(resource_type));
        self.simulate(|simulation| simulation.apply_consequence(of, consequence));
        Ok(())
    }

    fn set_property(&mut self, name: &str, property: &'static Property, to: &Value) -> Result<(), Refusal> {
        // A key that the estate omitted is omitted again when it gets its old value back.
        let key = property.id();
        let default = match self.description.states(name, key) {
            true => self.description.notes(property.of, name).defaults.get(&key).cloned().unwrap_or_default(),
            false => json_of(&self.read(&Setting::Property(name.to_owned(), property))),
        };
        let value = json_of(to);
        self.set_key(name, key, if value == default { Json::Null } else { value })?;
        self.notes_mut(property.of, name).defaults.insert(key, default);
        Ok(())
    }

    fn set_possible_owners(&mut self, name: &str, to: &Value) -> Result<(), Refusal> {
        let resource = self.resource(name)?;
        let owners: NodeSet = to.names().iter().map(|node| self.node(node)).collect::<Result<_, _>>()?;
        self.simulation.may_change(resource, &self.estate().resources[resource].depends_on, owners)?;
        let value = if owners == self.estate().cluster.all_nodes() { Json::Null } else { json_of(to) };
        self.set_key(name, Key::PossibleOwners, value)
    }

    fn set_dependencies(&mut self, name: &str, to: &Value) -> Result<(), Refusal> {
        let resource = self.resource(name)?;
        let mut expression = DependencyExpression::default();
        for any in if let Value::Dependencies(parts) = to { &parts[..] } else { &[] } {
            expression.parts.push(DependencyPart {
                any_of: any.iter().map(|provider| self.resource(provider)).collect::<Result<_, _>>()?,
            });
        }
        self.simulation.may_change(
            resource,
            &expression,
            self.estate().resources[resource].possible_owners,
        )?;
        self.set_key(name, Key::DependsOn, json_of(to))
    }
}

/// Converts a value to its form in an estate. Null means that the key is omitted.
pub(super) fn json_of(value: &Value) -> Json {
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
