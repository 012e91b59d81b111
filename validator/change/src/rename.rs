//! Renames a role, resource or network without changing its state.

use std::sync::Arc;

use callboard_check::document::keys::{Key, StringKind, ValueType};
use callboard_check::survey::instance_names::instance_in_resource_name;
use callboard_check::words::names::same_name;
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::Kind;

impl LiveCluster {
    /// Renames an object and updates every reference to it.
    pub fn rename(&mut self, kind: Kind, old: &str, new: &str) -> Result<(), Refusal> {
        let meaning = match kind {
            Kind::Role => StringKind::Role,
            Kind::Resource => StringKind::Resource,
            Kind::Network => StringKind::Network,
            _ => return Err(Refusal(format!("the {} cannot be renamed here", kind.display_name()))),
        };
        self.require_object(kind, old)?;
        if self.description.has(kind, new) && !same_name(old, new) {
            return Err(Refusal(format!("the {} {new} already exists", kind.display_name())));
        }
        let rename = |name: &mut String| {
            if same_name(name, old) {
                new.clone_into(name);
            }
        };
        let mut next = self.snapshot();
        let mut object = next.remove_object(kind, old);
        object.estate_table[kind.name_key()] = json!(new);
        // The DNS name defaults to the resource's name, so it is made explicit to keep it unchanged.
        if object.estate_table[Key::DnsName].is_null()
            && let Some(dns_name) = object.metadata.default_values.remove(&Key::DnsName)
        {
            object.estate_table[Key::DnsName] = dns_name;
        }
        // The same holds for the name of an instance.
        if kind == Kind::Resource
            && object.estate_table[Key::InstanceName].is_null()
            && instance_in_resource_name(old) != instance_in_resource_name(new)
            && let Some(instance) = self.instance_name(old)
        {
            object.estate_table[Key::InstanceName] = json!(instance);
        }
        next.insert_object(kind, object);
        for ((object_kind, _), object) in &mut next.objects {
            for_each_name_reference(
                &mut Arc::make_mut(object).estate_table,
                &mut object_kind.keys(),
                meaning,
                &rename,
            );
        }
        let mut renamed = self.clone();
        renamed.simulation.rename(|estate| match kind {
            Kind::Role => estate.groups.iter_mut().for_each(|item| rename(&mut item.name)),
            Kind::Resource => {
                estate.resources.iter_mut().for_each(|item| rename(&mut item.name));
                next.checkpoints.iter_mut().for_each(|item| rename(&mut item.resource));
            }
            _ => estate.cluster.networks.iter_mut().for_each(|item| rename(&mut item.name)),
        });
        renamed.commit_description(next)?;
        *self = renamed;
        Ok(())
    }
}

/// Calls `edit` on each string under these estate keys that is of the kind `meaning`, such as a role name,
/// including in nested tables.
fn for_each_name_reference(
    table: &mut Json,
    keys: &mut dyn Iterator<Item = Key>,
    meaning: StringKind,
    edit: &dyn Fn(&mut String),
) {
    for key in keys {
        let Some(value) = table.get_mut(key.name()) else { continue };
        for_each_array_item(value, &mut |item| match (key.row().value_type, item) {
            (ValueType::Table(inner), item) => {
                for_each_name_reference(item, &mut inner.keys(), meaning, edit);
            }
            (form, Json::String(name)) if form.string_kind() == Some(meaning) => edit(name),
            _ => {}
        });
    }
}

fn for_each_array_item(value: &mut Json, visit: &mut dyn FnMut(&mut Json)) {
    match value {
        Json::Array(items) => items.iter_mut().for_each(|item| for_each_array_item(item, visit)),
        single => visit(single),
    }
}
