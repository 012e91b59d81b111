//! The merged facts about one cluster, under the key names of an estate, each with its source line.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::{Deserialize, Serialize};

use super::record::Kind;
use crate::syntax::quoted;
use crate::words::names::{folded, same_name};

/// The value of a fact.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Setting {
    Number(i64),
    Text(String),
    List(Vec<String>),
    /// The shortest and the longest time that was measured, in milliseconds.
    Times(u64, u64),
    /// The value is known, and equals the meaning of an omitted key.
    LeftOut,
}

impl Setting {
    pub(super) fn text(text: &str) -> Setting {
        Setting::Text(text.to_owned())
    }

    /// Compares two values ignoring case, as Windows does.
    pub(super) fn agrees_with(&self, other: &Setting) -> bool {
        same_name(&self.to_string(), &other.to_string())
    }
}

/// Formats the value as TOML on one line.
impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Setting::Number(number) => write!(f, "{number}"),
            Setting::Text(text) => f.write_str(&quoted(text)),
            Setting::List(items) => {
                write!(f, "[{}]", items.iter().map(|item| quoted(item)).collect::<Vec<_>>().join(", "))
            }
            Setting::Times(shortest, longest) if shortest == longest => write!(f, "\"{shortest}ms\""),
            Setting::Times(shortest, longest) => {
                write!(f, "{{ uniform = [\"{shortest}ms\", \"{longest}ms\"] }}")
            }
            Setting::LeftOut => f.write_str("not set"),
        }
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Fact {
    pub(super) value: Setting,
    /// The source of the fact, as `file:line`.
    pub(super) at: String,
}

/// A node, a role or any other object, with its facts.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Thing {
    pub(super) kind: Kind,
    /// The names of its parent and of itself, such as a node and a service, or a resource and a registry key.
    pub(super) names: Vec<String>,
    pub(super) at: String,
    /// The facts by estate key. Facts that are only used to derive keys have their Windows property name, which is capitalized.
    pub(super) facts: BTreeMap<String, Fact>,
}

impl Thing {
    pub(super) fn name(&self) -> &str {
        self.names.last().map_or("", String::as_str)
    }

    /// Returns the name of its parent object.
    pub(super) fn owner(&self) -> &str {
        self.names.first().map_or("", String::as_str)
    }

    pub(super) fn has(&self, key: &str) -> bool {
        self.facts.contains_key(key)
    }

    pub(super) fn is_shared_volume(&self) -> bool {
        self.number(IS_SHARED_VOLUME) == Some(1)
    }

    pub(super) fn text(&self, key: &str) -> Option<&str> {
        match &self.facts.get(key)?.value {
            Setting::Text(text) => Some(text),
            _ => None,
        }
    }

    pub(super) fn number(&self, key: &str) -> Option<i64> {
        match self.facts.get(key)?.value {
            Setting::Number(number) => Some(number),
            _ => None,
        }
    }

    pub(super) fn list(&self, key: &str) -> Option<&[String]> {
        match &self.facts.get(key)?.value {
            Setting::List(items) => Some(items),
            _ => None,
        }
    }
}

/// All objects, sorted by name so that the order of files and rows can't affect the result.
#[derive(Debug, Default)]
pub(super) struct Inventory {
    things: BTreeMap<(Kind, Vec<String>), Thing>,
    /// The kinds that some file lists, as opposed to only referring to them.
    pub(super) listed: BTreeSet<Kind>,
    /// The kinds for which some file is known to list every object.
    pub(super) complete: BTreeSet<Kind>,
}

fn id(kind: Kind, names: &[&str]) -> (Kind, Vec<String>) {
    (kind, names.iter().map(|name| folded(name)).collect())
}

impl Inventory {
    pub(super) fn entry(&mut self, kind: Kind, names: &[&str], at: &str) -> &mut Thing {
        self.things.entry(id(kind, names)).or_insert_with(|| Thing {
            kind,
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            at: at.to_owned(),
            facts: BTreeMap::new(),
        })
    }

    pub(super) fn get(&self, kind: Kind, names: &[&str]) -> Option<&Thing> {
        self.things.get(&id(kind, names))
    }

    pub(super) fn cluster(&self) -> Option<&Thing> {
        self.get(Kind::Cluster, &[])
    }

    pub(super) fn cluster_name(&self) -> Option<&str> {
        self.cluster()?.text("name")
    }

    pub(super) fn all(&self, kind: Kind) -> Vec<&Thing> {
        self.below(kind, &[])
    }

    /// Returns the objects of a kind that belong to the given parent.
    pub(super) fn below(&self, kind: Kind, names: &[&str]) -> Vec<&Thing> {
        let first = id(kind, names);
        self.things
            .range(&first..)
            .take_while(|((of, names), _)| *of == kind && names.starts_with(&first.1))
            .map(|(_, thing)| thing)
            .collect()
    }

    /// Whether it has accounts, and nothing of a cluster but perhaps its release.
    pub(super) fn has_only_accounts(&self) -> bool {
        let is_release =
            |thing: &Thing| thing.kind == Kind::Cluster && thing.facts.keys().all(|key| key == "Release");
        let is_account = |thing: &Thing| thing.kind == Kind::Account;
        self.things.values().any(is_account)
            && self.things.values().all(|thing| is_account(thing) || is_release(thing))
    }

    pub(super) fn things(&self) -> Vec<Thing> {
        self.things.values().cloned().collect()
    }

    /// Returns the parts of the cluster for which the inventory is complete.
    pub(super) fn coverage(&self) -> Coverage {
        let nodes_with = |key| -> BTreeSet<String> {
            self.all(Kind::Node)
                .into_iter()
                .filter(|node| node.has(key))
                .map(|node| folded(node.name()))
                .collect()
        };
        Coverage {
            complete: self.complete.clone(),
            services: nodes_with(ALL_SERVICES),
            registries: nodes_with(ALL_ENTRIES),
            files: (self
                .all(Kind::File)
                .iter()
                .filter(|file| file.has("Exists"))
                .map(|file| folded(file.owner())))
            .collect(),
            availability_groups: self
                .all(Kind::Replica)
                .iter()
                .map(|replica| folded(replica.owner()))
                .collect(),
            disks: self.all(Kind::Volume).iter().map(|volume| folded(volume.owner())).collect(),
        }
    }

    /// Adds the facts of the previous import, except those that the new files replace or show to be removed.
    pub(super) fn fill_in(&mut self, earlier: &[Thing]) {
        let coverage = self.coverage();
        for old in earlier {
            let names: Vec<&str> = old.names.iter().map(String::as_str).collect();
            let is_given_copy = old.kind == Kind::File && !old.has("Exists");
            // Get-ClusterResource does not list Cluster Shared Volumes.
            let listed_as = if old.is_shared_volume() { Kind::SharedVolume } else { old.kind };
            if is_given_copy || !coverage.includes(listed_as, &names) || self.get(old.kind, &names).is_some()
            {
                let facts = &mut self.entry(old.kind, &names, &old.at).facts;
                for (key, fact) in &old.facts {
                    facts.entry(key.clone()).or_insert_with(|| fact.clone());
                }
            }
        }
    }
}

/// The parts of a cluster that are listed completely, so that a missing object there has been removed.
pub(super) struct Coverage {
    complete: BTreeSet<Kind>,
    /// The folded names of the nodes whose services, registry entries and files, respectively, are all known.
    services: BTreeSet<String>,
    registries: BTreeSet<String>,
    files: BTreeSet<String>,
    /// Folded names of the disks whose volumes a node has seen.
    disks: BTreeSet<String>,
    /// Folded names of the groups whose replicas a file lists.
    availability_groups: BTreeSet<String>,
}

impl Coverage {
    pub(super) fn includes(&self, kind: Kind, names: &[&str]) -> bool {
        let is_of =
            |owners: &BTreeSet<String>| names.first().is_some_and(|owner| owners.contains(&folded(owner)));
        match kind {
            Kind::Service => is_of(&self.services),
            Kind::RegistryValue => {
                is_of(&self.registries) && names.iter().any(|name| name.ends_with("ServiceConfigFile"))
            }
            Kind::File => self.complete.contains(&kind) && (is_of(&self.registries) || is_of(&self.files)),
            Kind::Volume => self.complete.contains(&kind) && is_of(&self.disks),
            Kind::Replica => is_of(&self.availability_groups),
            // A node's file has only the accounts that its own services use.
            Kind::Account => false,
            _ => self.complete.contains(&kind),
        }
    }
}

/// A node's fact: the time at which `collect.ps1` last ran on it, in Unix seconds.
pub(super) const COLLECTED: &str = "Collected";
/// A node's fact: all of its services are known.
pub(super) const ALL_SERVICES: &str = "AllServices";
/// A node's fact: all of its registry entries for SSIS are known.
pub(super) const ALL_ENTRIES: &str = "AllEntries";
/// The fact of an account that lists the SPNs which `setspn -X` found on another account too.
pub(super) const DUPLICATE_SPNS: &str = "DuplicateSpns";
/// The fact that marks a resource as a Cluster Shared Volume.
pub(super) const IS_SHARED_VOLUME: &str = "IsClusterSharedVolume";
/// A fact of any object: properties that no file states have their default values.
pub(super) const DEFAULTS: &str = "Defaults";
