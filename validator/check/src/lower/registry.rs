//! Assigns ids in the simulator's model to the registry values that affect a simulation: SSIS configuration
//! paths, checkpointed values, and values that a script edits.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use callboard_sim::model::ids::*;
use callboard_sim::model::registry::{Checkpoint, Entry, Values as Interned, is_at_or_below};
use callboard_sim::model::service::{Service, ServiceKind};
use callboard_sim::model::storage::FilePath;

use super::{Lowering, MAX_LOOKUP_TABLE_SIZE, indexes_in_id_order, push_within_id_limit};
use crate::survey::registry::{RegistryValue, RegistryValues};
use crate::survey::script::{Script, Step};
use crate::survey::{Survey, keys};

/// The registry value names, value data and checkpoints of an estate, each stored once under an id.
#[derive(Default)]
pub(super) struct InternedRegistry {
    pub(super) key_and_value_names: IdVec<EntryId, Entry>,
    pub(super) value_data: IdVec<DataId, String>,
    pub(super) checkpoints: IdVec<CheckpointId, Checkpoint>,
    /// The registry checkpoints that exist before the first script step.
    pub(super) initial_checkpoints: BTreeSet<CheckpointId>,
    /// Whether the registry values or checkpoints exceed a size limit, so that the estate is rejected.
    pub(super) exceeds_size_limit: bool,
    /// The total number of values in all checkpoints, for the size limit.
    checkpoint_value_count: usize,
    /// The registry values of each node, by the node's position in the estate file.
    pub(super) values_by_node: Vec<Interned>,
    pub(super) config_path_entries_by_service: IdVec<ServiceId, Vec<EntryId>>,
    entry_ids_by_name: BTreeMap<(String, String), EntryId>,
    value_data_ids: BTreeMap<String, DataId>,
}

impl InternedRegistry {
    fn intern_key_and_value_name(&mut self, key: &str, value: &str) -> EntryId {
        let (entries, is_over_limit) = (&mut self.key_and_value_names, &mut self.exceeds_size_limit);
        let new = || {
            push_within_id_limit(
                entries,
                Entry { key: key.to_owned(), value: value.to_owned() },
                is_over_limit,
            )
        };
        *self.entry_ids_by_name.entry((key.to_lowercase(), value.to_lowercase())).or_insert_with(new)
    }

    pub(super) fn find_entry(&self, key: &str, value: &str) -> Option<EntryId> {
        self.entry_ids_by_name.get(&(key.to_lowercase(), value.to_lowercase())).copied()
    }

    fn intern_value_data(&mut self, text: &str) -> DataId {
        let (data, is_over_limit) = (&mut self.value_data, &mut self.exceeds_size_limit);
        *self
            .value_data_ids
            .entry(text.to_owned())
            .or_insert_with(|| push_within_id_limit(data, text.to_owned(), is_over_limit))
    }

    fn intern_values(&mut self, stated: &[RegistryValue]) -> Interned {
        let mut values: Interned = self.key_and_value_names.iter().map(|_| None).collect();
        for value in stated {
            if let Some(entry) = self.find_entry(&value.key, &value.name) {
                values[entry] = Some(self.intern_value_data(&value.data));
            }
        }
        values
    }
}

impl Lowering<'_, '_> {
    pub(super) fn intern_registry(
        &mut self,
        script: &Script,
        services: &IdVec<ServiceId, Service>,
    ) -> InternedRegistry {
        let mut registry = InternedRegistry::default();
        registry.config_path_entries_by_service = services
            .iter()
            .map(|service| match service.kind {
                ServiceKind::Ssis(version) => {
                    let entries = Survey::configuration_path_entries(version);
                    entries.iter().map(|(key, name)| registry.intern_key_and_value_name(key, name)).collect()
                }
                _ => Vec::new(),
            })
            .collect();
        let checkpointed = self.checkpointed_keys(script);
        self.intern_registry_entries(&mut registry, script, &checkpointed);
        self.intern_checkpoints(&mut registry, &checkpointed);
        let mut values = vec![Interned::new(); self.survey.nodes.len()];
        for node in indexes_in_id_order(&self.ids.nodes) {
            values[node] = registry.intern_values(&self.survey.nodes[node].registry);
        }
        registry.values_by_node = values;
        for line in &script.lines {
            if let Step::RegistryEdit { data: Some(data), .. } = &line.step {
                registry.intern_value_data(&data.value);
            }
        }
        registry
    }

    /// Lists every checkpoint as (resource, key, exists initially), including those that only the script
    /// mentions.
    fn checkpointed_keys(&self, script: &Script) -> Vec<(usize, String, bool)> {
        let stated = self.survey.checkpoints.iter();
        let mut keys: Vec<(usize, String, bool)> = stated
            .filter_map(|checkpoint| Some((checkpoint.resource?, checkpoint.key.value.clone(), true)))
            .collect();
        let mut known: HashSet<(usize, String)> =
            keys.iter().map(|(resource, key, _)| (*resource, key.to_ascii_lowercase())).collect();
        for line in &script.lines {
            if let Step::CheckpointAdd { resource, key } | Step::CheckpointRemove { resource, key } =
                &line.step
                && known.insert((*resource, key.to_ascii_lowercase()))
            {
                keys.push((*resource, key.clone(), false));
            }
        }
        keys.sort_by_cached_key(|(resource, key, _)| (self.ids.resources[*resource], key.to_lowercase()));
        keys.dedup_by(|later, first| later.0 == first.0 && later.1.eq_ignore_ascii_case(&first.1));
        keys
    }

    fn intern_registry_entries(
        &self,
        registry: &mut InternedRegistry,
        script: &Script,
        checkpointed: &[(usize, String, bool)],
    ) {
        let copies =
            self.survey.checkpoints.iter().filter_map(|checkpoint| checkpoint.copy.as_ref()).flatten();
        let roots: HashSet<String> =
            checkpointed.iter().map(|(_, key, _)| keys::normalize_checkpoint_key(key)).collect();
        let covered = |value: &&RegistryValue| is_below_any_key(&value.key, &roots);
        for value in self.survey.nodes.iter().flat_map(|node| &node.registry).chain(copies).filter(covered) {
            registry.intern_key_and_value_name(&value.key, &value.name);
        }
        for line in &script.lines {
            if let Step::RegistryEdit { key, value_name, .. } = &line.step {
                registry.intern_key_and_value_name(key, value_name);
            }
        }
    }

    fn intern_checkpoints(&self, registry: &mut InternedRegistry, checkpointed: &[(usize, String, bool)]) {
        let mut by_key: Vec<(String, EntryId)> = registry
            .key_and_value_names
            .pairs()
            .map(|(id, entry)| (entry.key.to_ascii_lowercase(), id))
            .collect();
        by_key.sort();
        let mut copies: HashMap<(usize, &str), &RegistryValues> = HashMap::new();
        for checkpoint in self.survey.checkpoints.iter().rev() {
            if let Some(resource) = checkpoint.resource {
                let at = (resource, checkpoint.key.value.as_str());
                match &checkpoint.copy {
                    Some(copy) => copies.insert(at, copy),
                    None => copies.remove(&at),
                };
            }
        }
        for (resource, key, stated) in checkpointed {
            let covers = entries_below_key(key, &by_key);
            let copy = copies.get(&(*resource, key.as_str())).filter(|_| *stated).map(|copy| {
                let values = registry.intern_values(copy);
                covers.iter().map(|entry| values[*entry]).collect()
            });
            registry.checkpoint_value_count +=
                covers.len() + copy.as_ref().map_or(0, |_| registry.key_and_value_names.len());
            if registry.exceeds_size_limit || registry.checkpoint_value_count > MAX_LOOKUP_TABLE_SIZE {
                registry.exceeds_size_limit = true;
                return;
            }
            let resource = self.ids.resources[*resource];
            let checkpoint = Checkpoint { resource, key: key.clone(), covers, copy };
            let id =
                push_within_id_limit(&mut registry.checkpoints, checkpoint, &mut registry.exceeds_size_limit);
            if *stated {
                registry.initial_checkpoints.insert(id);
            }
        }
    }

    /// Interprets the data of a registry value as the path of an SSIS configuration file. `None` if it is
    /// blank.
    pub(super) fn resolve_configuration_path(&mut self, data: &str) -> Option<FilePath> {
        (!data.trim().is_empty()).then(|| self.resolve_file_path(data))
    }
}

/// Whether a registry key equals or lies below one of the lowercase keys in `roots`.
fn is_below_any_key(key: &str, roots: &HashSet<String>) -> bool {
    let folded = key.to_ascii_lowercase();
    let ends = folded.match_indices('\\').map(|(end, _)| end);
    ends.chain([folded.len()]).any(|end| roots.contains(&folded[..end]))
}

/// Returns the registry entries at or below `key`. `by_key` lists all entries, sorted by lowercase key.
fn entries_below_key(key: &str, by_key: &[(String, EntryId)]) -> Vec<EntryId> {
    let key = keys::normalize_checkpoint_key(key);
    let from = by_key.partition_point(|(other, _)| *other < key);
    let with_prefix = by_key[from..].iter().take_while(|(other, _)| other.starts_with(&key));
    let mut covers: Vec<EntryId> =
        with_prefix.filter(|(other, _)| is_at_or_below(other, &key)).map(|(_, id)| *id).collect();
    covers.sort();
    covers
}
