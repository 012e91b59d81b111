//! Applies a script's configuration changes to a name-resolved estate, so that rules can check the final
//! configuration.

use super::Survey;
use super::files::{ConfigurationFile, FileFacts, FileLocation};
use super::paths::canonical;
use super::registry::{CheckpointFacts, RegistryValue};
use crate::source::Located;
use crate::survey::script::{Script, Step};

impl Survey {
    /// Returns a copy of this name-resolved estate with all configuration changes of a script applied.
    pub(crate) fn with_script_applied(&self, script: &Script) -> Survey {
        let mut survey = self.clone();
        for line in &script.lines {
            survey.apply(&line.step);
        }
        survey
    }

    /// Applies a script step's changes to the registry values, files, checkpoints or replica modes of this
    /// estate. Other steps are ignored.
    pub(crate) fn apply(&mut self, step: &Step) {
        self.ssis_configurations.take();
        match step {
            Step::RegistryEdit { node, key, value_name, data } => {
                let registry = &mut self.nodes[*node].registry;
                registry.retain(|value| !value.has_key_and_name(key, value_name));
                if let Some(data) = data {
                    registry.push(RegistryValue {
                        key: key.as_str().into(),
                        name: value_name.clone(),
                        data: data.value.clone(),
                        is_text: true,
                        place: data.place,
                    });
                    self.nodes[*node].registry_known = true;
                }
            }
            Step::FileEdit { at, path, content } => self.replace_file(*at, path, content.as_ref()),
            Step::CheckpointAdd { resource, key } => {
                let place = self.resources[*resource].name.place;
                self.checkpoints.push(CheckpointFacts {
                    position: None,
                    resource: Some(*resource),
                    key: Located::new(key.clone(), place),
                    copy: None,
                });
            }
            Step::CheckpointRemove { resource, key } => {
                let removed = |checkpoint: &CheckpointFacts| {
                    checkpoint.resource == Some(*resource) && checkpoint.key.value.eq_ignore_ascii_case(key)
                };
                self.checkpoints.retain(|checkpoint| !removed(checkpoint));
            }
            Step::ModifyReplica { availability_group, node, change } => {
                let position =
                    self.replica_on_node(*availability_group, *node).map(|replica| replica.document_index);
                if let Some(replica) =
                    self.replicas.iter_mut().find(|replica| Some(replica.document_index) == position)
                {
                    replica.availability_and_failover_modes =
                        Some(change.apply_to(replica.availability_and_failover_modes))
                            .filter(|modes| modes.is_valid())
                            .unwrap_or(replica.availability_and_failover_modes);
                }
            }
            _ => {}
        }
    }

    fn replace_file(&mut self, at: FileLocation, path: &str, content: Option<&ConfigurationFile>) {
        let wanted = canonical(path);
        let same = |file: &FileFacts| file.at == at && file.canonical_path == wanted;
        self.files.retain(|file| !(same(file) && content.is_none()));
        if let Some(content) = content {
            match self.files.iter_mut().find(|file| same(file)) {
                Some(file) => file.content = Some(content.clone()),
                None => {
                    let path = Located::new(path.to_owned(), content.place());
                    self.files.push(FileFacts::new(at, path, Some(content.clone())));
                }
            }
        }
    }
}
