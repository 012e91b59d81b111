//! Changes the services, registry and registry checkpoints of a node.

use callboard_check::document::keys::Key;
use callboard_check::survey::paths::canonical;
use callboard_check::words::names::{folded, same_name};
use callboard_sim::model::ids::{CheckpointId, NodeId};
use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::SimTime;
use callboard_sim::model::version::ssis_versions_of_service;
use callboard_sim::world::Machine;
use callboard_sim::world::reason::Reason;
use serde_json::Value as Json;

use super::cluster::{LiveCluster, Refusal};
use super::description::{CheckpointDescription, ClusterDescription, Kind};
use super::object::{find_or_insert_table, list_items, list_items_mut, text_or_empty};
use super::registry::RegistryData;
use super::setting::{Setting, TextFile, Value, Volume};
use super::ssis::configuration;
use super::storage::path_of_entry;
use super::write::value_to_json;

impl LiveCluster {
    /// Finds the id of a node by name, and fails if the node is not powered on.
    pub fn require_powered_on(&self, name: &str) -> Result<NodeId, Refusal> {
        let node = self.node(name)?;
        if self.simulation.world().nodes[node].machine == Machine::On {
            Ok(node)
        } else {
            Err(Refusal(format!("{name} does not answer")))
        }
    }

    /// Sets the start type or account of a service. Setting a start type installs the service, and
    /// `Value::None` uninstalls it.
    pub(super) fn configure_service(
        &mut self,
        node: &str,
        service: &str,
        key: Key,
        to: &Value,
    ) -> Result<(), Refusal> {
        self.require_powered_on(node)?;
        let mut next = self.snapshot();
        let services = &mut next.table_mut(Kind::Node, node)[Key::Services];
        find_or_insert_table(services, Key::InstalledService, service)[key] = value_to_json(to);
        if key == Key::StartType && *to == Value::None {
            list_items_mut(services)
                .retain(|installed| !same_name(text_or_empty(&installed[Key::InstalledService]), service));
        }
        match (key, self.service(node, service), to) {
            (Key::StartType, Ok(_), Value::None) => self.apply_ssis_setup(&mut next, node, service, false),
            (Key::StartType, Err(_), _) => self.apply_ssis_setup(&mut next, node, service, true),
            _ => {}
        }
        self.commit_description(next)
    }

    /// Adds or removes the default configuration file and its registry entry when SSIS is installed or
    /// uninstalled, as Setup does.
    fn apply_ssis_setup(&self, next: &mut ClusterDescription, node: &str, service: &str, installs: bool) {
        let Some(release) = ssis_versions_of_service(service).last() else { return };
        let (key, path) = (release.ssis_names().configuration_key, release.default_configuration_file());
        let is_default_file = |file: &Json| canonical(path_of_entry(file)) == canonical(&path);
        if installs && next.registry_mut(node).get(key, "").is_none() {
            next.registry_mut(node).set_value(
                key,
                "",
                Some(RegistryData { kind: RegistryData::STRING, text: path.clone() }),
            );
            let files = list_items_mut(&mut next.table_mut(Kind::Node, node)[Key::NodeFiles]);
            if !files.iter().any(is_default_file) {
                files.extend(
                    list_items(&self.spare.get(Kind::Node, node)[Key::NodeFiles])
                        .iter()
                        .find(|file| is_default_file(file))
                        .cloned(),
                );
                // The desired estate may have an edited file there, and the edit needs a step.
                let volume = Volume::Local(node.to_owned());
                let found = next.file_or_folder_value(&Setting::File(volume.clone(), path.clone()));
                if !matches!(found, Some(Value::File(file)) if configuration::is_unedited(&file.text)) {
                    next.put_file(
                        &volume,
                        &path,
                        TextFile { text: configuration::of_setup(), is_utf16: false },
                    );
                }
            }
            next.metadata_mut(Kind::Node, node).has_setup_configuration_file = true;
        } else if !installs && next.metadata(Kind::Node, node).has_setup_configuration_file {
            next.registry_mut(node).set_value(key, "", None);
            list_items_mut(&mut next.table_mut(Kind::Node, node)[Key::NodeFiles])
                .retain(|file| !is_default_file(file));
        }
    }

    pub(super) fn set_service_running(
        &mut self,
        node: &str,
        service: &str,
        runs: bool,
    ) -> Result<(), Refusal> {
        self.require_powered_on(node)?;
        let service = self.service(node, service)?;
        if runs {
            self.simulate(|simulation| simulation.start_service(service))?;
        } else {
            self.simulate(|simulation| simulation.stop_service(service));
        }
        Ok(())
    }

    /// Adds or removes a registry checkpoint. A new one starts with the values on the owner node
    /// (`wsfc:W-CHK-06`).
    pub(super) fn set_checkpoint(
        &mut self,
        resource: &str,
        key: &str,
        is_saved: bool,
    ) -> Result<(), Refusal> {
        let resource = self.estate().resources[self.resource(resource)?].name.clone();
        let mut next = self.snapshot();
        match (
            next.checkpoints
                .iter()
                .position(|checkpoint| checkpoint.resource == resource && same_name(&checkpoint.key, key)),
            is_saved,
        ) {
            (Some(_), true) => return Err(Reason::KeyAlreadyRegistered.into()),
            (None, true) if key.starts_with('\\') => return Err(Reason::KeyBeginsWithBackslash.into()),
            (None, true) => next.checkpoints.push(CheckpointDescription {
                resource,
                key: key.to_owned(),
                saved_values: None,
                is_stated: false,
            }),
            (Some(at), false) => drop(next.checkpoints.remove(at)),
            (None, false) => return Err(Reason::KeyNotRegistered.into()),
        }
        self.commit_description(next)?;
        self.stalled_checkpoints.retain(|(unwatched, _)| !same_name(unwatched, key));
        Ok(())
    }

    pub(super) fn set_registry_value(
        &mut self,
        node: &str,
        key: &str,
        name: &str,
        to: &Value,
    ) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        next.registry_mut(node).set_value(
            key,
            name,
            if let Value::Data(data) = to { Some(data.clone()) } else { None },
        );
        self.commit_registry(next, node, key)
    }

    /// Creates a registry key, if it is missing.
    pub fn create_key(&mut self, node: &str, key: &str) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        next.registry_mut(node).create_key(key);
        self.commit_registry(next, node, key)
    }

    /// Deletes a registry key with all below it. A checkpoint of such a key saves nothing until its resource
    /// next comes online, even if the key is created again (github.com/knandu/control-plane-experiment,
    /// docs/day-05.6.md).
    pub fn delete_key(&mut self, node: &str, key: &str) -> Result<(), Refusal> {
        let (id, estate) = (self.require_powered_on(node)?, self.estate());
        let ended = estate.checkpoints.pairs().filter(|(_, candidate)| {
            is_at_or_below(&candidate.key, key)
                && self.simulation.world().owner_of(estate, candidate.resource) == id
        });
        let ended: Vec<_> =
            ended.map(|(checkpoint, _)| self.checkpoint_key_and_online_time(checkpoint)).collect();
        let mut next = self.snapshot();
        next.registry_mut(node).retain_keys(&|other| !is_at_or_below(other, key));
        if let Some((parent, _)) = key.rsplit_once('\\') {
            next.registry_mut(node).create_key(parent);
        }
        self.change_atomically(|cluster| {
            cluster.stalled_checkpoints.extend(ended);
            cluster.commit_registry(next, node, key)
        })
    }

    fn checkpoint_key_and_online_time(&self, checkpoint: CheckpointId) -> (String, SimTime) {
        let checkpoint = &self.estate().checkpoints[checkpoint];
        (folded(&checkpoint.key), self.simulation.world().resources[checkpoint.resource].since)
    }

    /// Commits a registry edit, then notifies the simulation, which decides whether a checkpoint saves it.
    fn commit_registry(&mut self, next: ClusterDescription, node: &str, key: &str) -> Result<(), Refusal> {
        let node = self.require_powered_on(node)?;
        self.commit_description(next)?;
        let estate = self.estate();
        let watching = estate.checkpoints.pairs().filter(|(id, checkpoint)| {
            is_at_or_below(key, &checkpoint.key)
                && !self.stalled_checkpoints.contains(&self.checkpoint_key_and_online_time(*id))
        });
        let edited = watching
            .flat_map(|(_, checkpoint)| checkpoint.covers.iter().copied())
            .find(|entry| is_at_or_below(&estate.entries[*entry].key, key));
        edited.map_or(Ok(()), |entry| {
            self.start_action(&Action::RegistryEdit {
                node,
                entry,
                data: self.simulation.world().nodes[node].registry[entry],
            })
        })
    }
}
