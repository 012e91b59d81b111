//! The objects and property values of one cluster, merged from all exports. Each value is stored under its
//! estate key, with the line that it came from.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use callboard_check::syntax::to_toml_string;
use callboard_check::words::names::{folded, same_name};
use serde::{Deserialize, Serialize};

use super::record::ObjectKind;
use super::replicas::ONLY_ITSELF_PROPERTY;
use super::views::{ALL_LISTENERS_KNOWN_PROPERTY, MEMBER_STATE_PROPERTY};

/// The value of one imported property of a cluster object.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum FactValue {
    Number(i64),
    Text(String),
    List(Vec<String>),
    /// The shortest and the longest time that was measured, in milliseconds.
    Times(u64, u64),
    /// A value that is known to be the default, so that the estate omits its key.
    LeftOut,
    Flag(bool),
    /// A routing list, in which the replicas of one item share the load.
    Routes(Vec<Vec<String>>),
    /// A list of inline tables, each as TOML.
    Tables(Vec<String>),
}

impl FactValue {
    /// Whether this is a list of which the export shows only a part.
    pub(super) fn is_cut_list(&self) -> bool {
        matches!(self, FactValue::List(entries) if entries.iter().any(|entry| entry == MORE_ENTRIES))
    }

    pub(super) fn from_text(text: &str) -> FactValue {
        FactValue::Text(text.to_owned())
    }

    /// Compares two values ignoring case, as Windows does.
    pub(super) fn eq_ignore_case(&self, other: &FactValue) -> bool {
        same_name(&self.to_string(), &other.to_string())
    }
}

/// Formats the value as TOML on one line.
impl fmt::Display for FactValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FactValue::Number(number) => write!(f, "{number}"),
            FactValue::Text(text) => f.write_str(&to_toml_string(text)),
            FactValue::List(items) => {
                write!(
                    f,
                    "[{}]",
                    items.iter().map(|item| to_toml_string(item)).collect::<Vec<_>>().join(", ")
                )
            }
            FactValue::Times(shortest, longest) if shortest == longest => write!(f, "\"{shortest}ms\""),
            FactValue::Times(shortest, longest) => {
                write!(f, "{{ uniform = [\"{shortest}ms\", \"{longest}ms\"] }}")
            }
            FactValue::LeftOut => f.write_str("not set"),
            FactValue::Flag(flag) => write!(f, "{flag}"),
            FactValue::Tables(tables) => write!(f, "[{}]", tables.join(", ")),
            FactValue::Routes(list) => {
                let item = |balanced: &Vec<String>| match &balanced[..] {
                    [only] => to_toml_string(only),
                    _ => FactValue::List(balanced.clone()).to_string(),
                };
                write!(f, "[{}]", list.iter().map(item).collect::<Vec<_>>().join(", "))
            }
        }
    }
}

/// The value of one imported property, with the place that states it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Fact {
    pub(super) value: FactValue,
    /// The place in the exports that states this value, as `file:line`.
    pub(super) at: String,
}

/// A node, role, resource or other cluster object, with the property values ("facts") that the exports give
/// for it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct InventoryObject {
    pub(super) kind: ObjectKind,
    /// The path that identifies the object: its parent's name, if any, then its own. For example a node and a
    /// service.
    pub(super) names: Vec<String>,
    /// The place in the exports that first mentions the object, as `file:line`.
    pub(super) at: String,
    /// The object's property values by estate key. Values that only serve to derive estate keys are stored
    /// under their capitalized Windows property name.
    pub(super) facts: BTreeMap<String, Fact>,
}

impl InventoryObject {
    pub(super) fn name(&self) -> &str {
        self.names.last().map_or("", String::as_str)
    }

    /// Returns the name of the object's parent, such as the node of a service.
    pub(super) fn parent_name(&self) -> &str {
        self.names.first().map_or("", String::as_str)
    }

    pub(super) fn has_fact(&self, key: &str) -> bool {
        self.facts.contains_key(key)
    }

    /// Whether two values come from one line of an export.
    pub(super) fn has_same_source(&self, key: &str, other: &str) -> bool {
        self.facts.get(key).zip(self.facts.get(other)).is_some_and(|(one, other)| one.at == other.at)
    }

    pub(super) fn is_shared_volume(&self) -> bool {
        self.number_fact(SHARED_VOLUME_MARKER_PROPERTY) == Some(1)
    }

    pub(super) fn text_fact(&self, key: &str) -> Option<&str> {
        match &self.facts.get(key)?.value {
            FactValue::Text(text) => Some(text),
            _ => None,
        }
    }

    pub(super) fn number_fact(&self, key: &str) -> Option<i64> {
        match self.facts.get(key)?.value {
            FactValue::Number(number) => Some(number),
            _ => None,
        }
    }

    pub(super) fn list_fact(&self, key: &str) -> Option<&[String]> {
        match &self.facts.get(key)?.value {
            FactValue::List(items) => Some(items),
            _ => None,
        }
    }
}

/// All cluster objects from the exports, sorted by name so that the order of files and rows can't affect the
/// result.
#[derive(Debug, Clone, Default)]
pub(super) struct Inventory {
    objects: BTreeMap<(ObjectKind, Vec<String>), InventoryObject>,
    /// The kinds of object that some export lists, as opposed to only referring to them.
    pub(super) listed_object_kinds: BTreeSet<ObjectKind>,
    /// The kinds of object for which some export is known to list every one.
    pub(super) fully_listed_kinds: BTreeSet<ObjectKind>,
    /// Whether one of the files comes from the query for replicas, even if that has failed.
    pub(super) has_query_result: bool,
}

fn object_key(kind: ObjectKind, names: &[&str]) -> (ObjectKind, Vec<String>) {
    (kind, names.iter().map(|name| folded(name)).collect())
}

impl Inventory {
    pub(super) fn get_or_insert(
        &mut self,
        kind: ObjectKind,
        names: &[&str],
        at: &str,
    ) -> &mut InventoryObject {
        self.objects.entry(object_key(kind, names)).or_insert_with(|| InventoryObject {
            kind,
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            at: at.to_owned(),
            facts: BTreeMap::new(),
        })
    }

    /// Stores a value of an object, unless it has one.
    pub(super) fn fill(&mut self, kind: ObjectKind, names: &[&str], key: &str, fact: Fact) {
        self.get_or_insert(kind, names, &fact.at).facts.entry(key.to_owned()).or_insert(fact);
    }

    /// Stores a value in place of any that an export or an earlier import has stated.
    pub(super) fn set(&mut self, kind: ObjectKind, names: &[&str], key: &str, fact: Fact) {
        self.get_or_insert(kind, names, &fact.at).facts.insert(key.to_owned(), fact);
    }

    /// Removes and returns the objects whose names begin with these.
    pub(super) fn take_children(&mut self, kind: ObjectKind, names: &[&str]) -> Vec<InventoryObject> {
        let first = object_key(kind, names);
        let keys = self.objects.range(first.clone()..).map(|(key, _)| key);
        let keys: Vec<_> =
            keys.take_while(|key| key.0 == kind && key.1.starts_with(&first.1)).cloned().collect();
        keys.iter().filter_map(|key| self.objects.remove(key)).collect()
    }

    pub(super) fn get(&self, kind: ObjectKind, names: &[&str]) -> Option<&InventoryObject> {
        self.objects.get(&object_key(kind, names))
    }

    pub(super) fn cluster(&self) -> Option<&InventoryObject> {
        self.get(ObjectKind::Cluster, &[])
    }

    pub(super) fn cluster_name(&self) -> Option<&str> {
        self.cluster()?.text_fact("name")
    }

    pub(super) fn objects_of_kind(&self, kind: ObjectKind) -> Vec<&InventoryObject> {
        self.children_of(kind, &[])
    }

    pub(super) fn objects_of_kind_mut(
        &mut self,
        kind: ObjectKind,
    ) -> impl Iterator<Item = &mut InventoryObject> {
        self.objects.values_mut().filter(move |object| object.kind == kind)
    }

    /// Returns the objects of a kind that belong to the given parent.
    pub(super) fn children_of(&self, kind: ObjectKind, names: &[&str]) -> Vec<&InventoryObject> {
        let first = object_key(kind, names);
        self.objects
            .range(&first..)
            .take_while(|((object_kind, names), _)| *object_kind == kind && names.starts_with(&first.1))
            .map(|(_, object)| object)
            .collect()
    }

    /// Whether the import found Active Directory accounts, and nothing about a cluster except perhaps its
    /// Windows version.
    pub(super) fn has_only_accounts(&self) -> bool {
        let is_release = |object: &InventoryObject| {
            object.kind == ObjectKind::Cluster && object.facts.keys().all(|key| key == "Release")
        };
        let is_account = |object: &InventoryObject| object.kind == ObjectKind::Account;
        self.objects.values().any(is_account)
            && self.objects.values().all(|object| is_account(object) || is_release(object))
    }

    pub(super) fn to_objects(&self) -> Vec<InventoryObject> {
        self.objects.values().cloned().collect()
    }

    /// Returns the parts of the cluster, such as all roles or one node's services, that the exports list
    /// completely.
    pub(super) fn export_coverage(&self) -> ExportCoverage {
        let nodes_with = |key| -> BTreeSet<String> {
            self.objects_of_kind(ObjectKind::Node)
                .into_iter()
                .filter(|node| node.has_fact(key))
                .map(|node| folded(node.name()))
                .collect()
        };
        ExportCoverage {
            fully_listed_kinds: self.fully_listed_kinds.clone(),
            nodes_with_all_services: nodes_with(ALL_SERVICES_KNOWN_PROPERTY),
            nodes_with_all_registry_entries: nodes_with(REGISTRY_FULLY_KNOWN_PROPERTY),
            nodes_with_all_files: (self
                .objects_of_kind(ObjectKind::File)
                .iter()
                .filter(|file| file.has_fact("Exists"))
                .map(|file| folded(file.parent_name())))
            .collect(),
            groups_with_all_replicas: self
                .objects_of_kind(ObjectKind::Replica)
                .iter()
                .filter(|replica| {
                    let group = self.get(ObjectKind::AvailabilityGroup, &[replica.parent_name()]);
                    group.is_none_or(|group| group.number_fact(ONLY_ITSELF_PROPERTY).is_none())
                })
                .map(|replica| folded(replica.parent_name()))
                .collect(),
            groups_with_all_listeners: (self.objects_of_kind(ObjectKind::AvailabilityGroup).iter())
                .filter(|group| group.has_fact(ALL_LISTENERS_KNOWN_PROPERTY))
                .map(|group| folded(group.name()))
                .collect(),
            disks_with_all_volumes: self
                .objects_of_kind(ObjectKind::Volume)
                .iter()
                .map(|volume| folded(volume.parent_name()))
                .collect(),
        }
    }

    /// Adds the objects and property values of the previous import, except those that the new files replace
    /// or show to be removed.
    pub(super) fn merge_previous_objects(&mut self, earlier: &[InventoryObject]) {
        let coverage = self.export_coverage();
        for old in earlier {
            let names: Vec<&str> = old.names.iter().map(String::as_str).collect();
            let is_given_copy = old.kind == ObjectKind::File && !old.has_fact("Exists");
            // Get-ClusterResource does not list Cluster Shared Volumes.
            let listed_as = if old.is_shared_volume() { ObjectKind::SharedVolume } else { old.kind };
            if is_given_copy
                || !coverage.is_fully_listed(listed_as, &names)
                || self.get(old.kind, &names).is_some()
            {
                let object = self.get_or_insert(old.kind, &names, &old.at);
                // SQL Server shows a paused node as UP.
                if old.text_fact("State") == Some("Paused")
                    && object.text_fact("State") == Some("Up")
                    && object.has_same_source("State", MEMBER_STATE_PROPERTY)
                {
                    object.facts.remove("State");
                }
                for (key, fact) in &old.facts {
                    object.facts.entry(key.clone()).or_insert_with(|| fact.clone());
                }
            }
        }
    }
}

/// The parts of a cluster that the exports list completely, so that an object missing from them has been
/// removed.
pub(super) struct ExportCoverage {
    fully_listed_kinds: BTreeSet<ObjectKind>,
    /// The lowercase names of the nodes whose services are all known.
    nodes_with_all_services: BTreeSet<String>,
    nodes_with_all_registry_entries: BTreeSet<String>,
    nodes_with_all_files: BTreeSet<String>,
    /// The lowercase names of the disks whose volumes an export lists.
    disks_with_all_volumes: BTreeSet<String>,
    /// The lowercase names of the availability groups whose replicas an export lists.
    groups_with_all_replicas: BTreeSet<String>,
    groups_with_all_listeners: BTreeSet<String>,
}

impl ExportCoverage {
    pub(super) fn is_fully_listed(&self, kind: ObjectKind, names: &[&str]) -> bool {
        let has_parent_in =
            |owners: &BTreeSet<String>| names.first().is_some_and(|owner| owners.contains(&folded(owner)));
        match kind {
            ObjectKind::Service => has_parent_in(&self.nodes_with_all_services),
            ObjectKind::RegistryValue => {
                has_parent_in(&self.nodes_with_all_registry_entries)
                    && names.iter().any(|name| name.ends_with("ServiceConfigFile"))
            }
            ObjectKind::File => {
                self.fully_listed_kinds.contains(&kind)
                    && (has_parent_in(&self.nodes_with_all_registry_entries)
                        || has_parent_in(&self.nodes_with_all_files))
            }
            ObjectKind::Volume => {
                self.fully_listed_kinds.contains(&kind) && has_parent_in(&self.disks_with_all_volumes)
            }
            ObjectKind::Replica => has_parent_in(&self.groups_with_all_replicas),
            ObjectKind::Listener | ObjectKind::ListenerAddress => {
                has_parent_in(&self.groups_with_all_listeners)
            }
            // A node's file has only the accounts that its own services use.
            ObjectKind::Account => false,
            _ => self.fully_listed_kinds.contains(&kind),
        }
    }
}

/// The name of the imported node property that holds the time at which `collect.ps1` last ran there, in Unix
/// seconds.
pub(super) const COLLECTION_TIME_PROPERTY: &str = "Collected";
/// The name of the imported property that marks a node whose services are all known.
pub(super) const ALL_SERVICES_KNOWN_PROPERTY: &str = "AllServices";
/// The name of the imported property that marks a node whose SSIS registry entries are all known.
pub(super) const REGISTRY_FULLY_KNOWN_PROPERTY: &str = "AllEntries";
/// The name of the imported account property that lists the SPNs which `setspn -X` also found on another
/// account.
pub(super) const DUPLICATE_SPNS_PROPERTY: &str = "DuplicateSpns";
/// The entry that stands in a list of an account for those that the export does not show.
pub(super) const MORE_ENTRIES: &str = "...";
/// The lists of an account that are kept if they are incomplete, and marked as such.
pub(super) const DECIDING_LISTS: [&str; 4] = [
    "service-principal-name",
    "ms-ds-allowed-to-delegate-to",
    "ms-ds-allowed-to-act-on-behalf-of-other-identity",
    "member-of",
];
/// The name of the imported property that marks a resource as a Cluster Shared Volume.
pub(super) const SHARED_VOLUME_MARKER_PROPERTY: &str = "IsClusterSharedVolume";
/// The name of the imported property that marks an object whose unlisted properties have their default
/// values.
pub(super) const DEFAULTS_OMITTED_PROPERTY: &str = "Defaults";
