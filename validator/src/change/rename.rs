//! Renames a role, resource or network without changing its state.

use std::sync::Arc;

use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::Kind;
use crate::document::keys::{Form, Key, Meaning};
use crate::words::names::same_name;

impl LiveCluster {
    /// Renames an object and updates every reference to it.
    pub fn rename(&mut self, kind: Kind, old: &str, new: &str) -> Result<(), Refusal> {
        let meaning = match kind {
            Kind::Role => Meaning::Role,
            Kind::Resource => Meaning::Resource,
            Kind::Network => Meaning::Network,
            _ => return Err(Refusal(format!("the {} cannot be renamed here", kind.word()))),
        };
        self.require(kind, old)?;
        if self.description.has(kind, new) && !same_name(old, new) {
            return Err(Refusal(format!("the {} {new} already exists", kind.word())));
        }
        let rename = |name: &mut String| {
            if same_name(name, old) {
                new.clone_into(name);
            }
        };
        let mut next = self.snapshot();
        let mut object = next.remove(kind, old);
        object.keys[kind.name_key()] = json!(new);
        // The DNS name defaults to the resource's name, so it is made explicit to keep it unchanged.
        if object.keys[Key::DnsName].is_null()
            && let Some(dns_name) = object.notes.defaults.remove(&Key::DnsName)
        {
            object.keys[Key::DnsName] = dns_name;
        }
        next.insert(kind, object);
        for ((of, _), object) in &mut next.objects {
            each_reference(&mut Arc::make_mut(object).keys, &mut of.keys(), meaning, &rename);
        }
        let mut renamed = self.clone();
        renamed.simulation.rename(|estate| match kind {
            Kind::Role => estate.groups.iter_mut().for_each(|one| rename(&mut one.name)),
            Kind::Resource => {
                estate.resources.iter_mut().for_each(|one| rename(&mut one.name));
                next.checkpoints.iter_mut().for_each(|one| rename(&mut one.resource));
            }
            _ => estate.cluster.networks.iter_mut().for_each(|one| rename(&mut one.name)),
        });
        renamed.commit(next)?;
        *self = renamed;
        Ok(())
    }
}

/// Calls `edit` on each string of the kind `meaning` under these keys, including in nested tables.
fn each_reference(
    table: &mut Json,
    keys: &mut dyn Iterator<Item = Key>,
    meaning: Meaning,
    edit: &dyn Fn(&mut String),
) {
    for key in keys {
        let Some(value) = table.get_mut(key.name()) else { continue };
        each_item(value, &mut |item| match (key.row().form, item) {
            (Form::Table(inner), item) => each_reference(item, &mut inner.keys(), meaning, edit),
            (form, Json::String(name)) if form.meaning() == Some(meaning) => edit(name),
            _ => {}
        });
    }
}

fn each_item(value: &mut Json, visit: &mut dyn FnMut(&mut Json)) {
    match value {
        Json::Array(items) => items.iter_mut().for_each(|item| each_item(item, visit)),
        single => visit(single),
    }
}
