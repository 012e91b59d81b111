//! A role, a resource or a network gets another name, and keeps its state.

use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::Kind;
use crate::words::names::same_name;

impl LiveCluster {
    /// Renames a thing and every reference to it.
    pub fn rename(&mut self, kind: Kind, old: &str, new: &str) -> Result<(), Refusal> {
        let references: &[&str] = match kind {
            Kind::Role => &["group", "groups"],
            Kind::Resource => &["resource", "depends-on", "quorum-resource"],
            Kind::Network => &["network"],
            _ => return Err(Refusal(format!("the {} cannot be renamed here", kind.word()))),
        };
        if self.description.has(kind, new) && !same_name(old, new) {
            return Err(Refusal(format!("the {} {new} already exists", kind.word())));
        }
        let rename = |name: &mut String| {
            if same_name(name, old) {
                new.clone_into(name);
            }
        };
        let mut next = self.snapshot();
        let mut thing = next.remove(kind, old);
        thing["name"] = json!(new);
        if thing["dns-name"].is_null() {
            thing["dns-name"] = thing["Default.dns-name"].take();
        }
        next.insert(kind, thing);
        next.things
            .values_mut()
            .for_each(|thing| each_reference(std::sync::Arc::make_mut(thing), references, false, &rename));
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

fn each_reference(json: &mut Json, keys: &[&str], is_reference: bool, edit: &dyn Fn(&mut String)) {
    match json {
        Json::String(name) if is_reference => edit(name),
        Json::Array(items) => {
            items.iter_mut().for_each(|item| each_reference(item, keys, is_reference, edit));
        }
        Json::Object(table) => table
            .iter_mut()
            .for_each(|(key, value)| each_reference(value, keys, keys.contains(&key.as_str()), edit)),
        _ => {}
    }
}
