//! Fills a suggested command with the user's names where they are clear, and with placeholders elsewhere.

use std::net::IpAddr;

use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_sim::model::scenario::Scenario;
use callboard_sim::world::World;
use callboard_text::phrases::{join_list, quote_argument};
use callboard_validator::keys::{Key, SettingEffect, TableKind, ValueType};
use callboard_validator::words::names::same_name;

use super::words::Guess;

/// The roles that run no workload.
const CORE_ROLES: [&str; 2] = ["Cluster Group", "Available Storage"];

/// The words of suggested steps.
#[derive(Default)]
pub(super) struct Steps {
    pub(super) words: Vec<String>,
    /// A clause for each name or time that the user must choose.
    pub(super) choices: Vec<String>,
}

pub(super) fn has_placeholder(word: &str) -> bool {
    let value = word.rsplit(['=', ':']).next().unwrap_or(word);
    value.starts_with('<')
        && value.ends_with('>')
        && word.chars().all(|c| c.is_ascii_lowercase() || "<>=:-".contains(c))
}

/// Fills a template of the table of changes; `None` if the cluster has nothing for one of its slots.
pub(super) fn fill(template: &str, guess: &Guess<'_>) -> Option<Steps> {
    let mut filler = Filler { guess, choices: Vec::new() };
    let mut words = Vec::new();
    for word in template.split(' ') {
        match word.strip_suffix('}').and_then(|word| word.split_once('{')) {
            Some((prefix, slot)) => {
                words.extend(filler.words_for(slot)?.iter().map(|value| format!("{prefix}{value}")));
            }
            None => words.push(word.to_owned()),
        }
    }
    Some(Steps { words, choices: filler.choices })
}

/// Builds the `set` step for a key; `None` if `set` has no target for it.
pub(super) fn set(key: Key, guess: &Guess<'_>) -> Option<Steps> {
    let mut filler = Filler { guess, choices: Vec::new() };
    let types = key.row().resource_types;
    let target = match key.row().table {
        TableKind::Cluster | TableKind::Quorum => "cluster".to_owned(),
        TableKind::Node => filler.word_for("node")?,
        TableKind::Role => filler.word_for("role")?,
        TableKind::Resource => filler
            .resource(|one| types.is_empty() || types.iter().any(|kind| kind.name() == one.type_name))?,
        _ => return None,
    };

    let value = filler.value_of(key).unwrap_or_else(|| "<value>".to_owned());
    let mut words = vec!["set".to_owned(), target.clone(), format!("{key}={value}")];

    // The restart that applies the value leaves the dependent resources offline.
    if key.row().takes_effect == SettingEffect::AppliesAtNextStart {
        let resource = guess.estate.resources.iter().find(|one| one.name == target);
        let role = match resource {
            Some(one) => guess.estate.groups[one.group].name.clone(),
            None => filler.word_for("role")?,
        };
        words.extend(["then", "restart", &target, "then", "start", &role].map(str::to_owned));
    }
    Some(Steps { words, choices: filler.choices })
}

struct Filler<'a> {
    guess: &'a Guess<'a>,
    choices: Vec<String>,
}

impl<'a> Filler<'a> {
    /// Fills a slot that can take any number of words.
    fn words_for(&mut self, slot: &str) -> Option<Vec<String>> {
        let owned = |names: &[&str]| Vec::from_iter(names.iter().map(|name| (*name).to_owned()));
        let nodes = self.meant_nodes();
        Some(match slot {
            // A list of all nodes says nothing about their order, and `patch all` chooses the best one.
            "named-nodes" if nodes.len() == self.nodes().len() => vec!["all".to_owned()],
            "nodes" | "named-nodes" if !nodes.is_empty() => owned(&nodes),
            "nodes" if self.guess.matches("all|site") => owned(&self.nodes()),
            "named-nodes" if !self.guess.matches("node !nodes !servers !all !sql !windows") => Vec::new(),
            "nodes" | "named-nodes" => vec![self.word_for("node")?],
            "others" if nodes.is_empty() => vec!["<other-nodes>".to_owned()],
            "others" => owned(&Vec::from_iter(self.nodes().into_iter().filter(|node| !nodes.contains(node)))),
            "second-node" => Vec::from_iter(nodes.get(1).map(|node| format!("to={node}"))),
            "to" => match self.guess.named(&self.nodes())[..] {
                [_] if self.guess.matches("from|off") => Vec::new(),
                [.., node] => vec![format!("to={node}")],
                [] if self.guess.matches("to|node") => {
                    vec![format!("to={}", self.choose("node", &self.nodes())?)]
                }
                [] => Vec::new(),
            },
            "lasts" => Vec::from_iter(self.guess.duration().map(|time| format!("lasts={time}"))),
            "links" => self.links()?,
            "disks" => {
                let all =
                    self.guess.estate.resources.iter().filter(|one| one.kind == ResourceKind::PhysicalDisk);
                let all = Vec::from_iter(all.map(|disk| disk.name.as_str()));
                let mut words = match &self.guess.named(&all)[..] {
                    [] if self.guess.matches("storage|san|iscsi|all") => owned(&all),
                    [] => vec![self.choose("disk", &all)?],
                    named => owned(named),
                };
                words.extend(nodes.first().map(|node| format!("node={node}")));
                words
            }
            "power-cycle" => {
                let mut order = self.nodes();
                let active = self.active_nodes();
                order.sort_by_key(|node| active.contains(node));
                let stops = order.iter().map(|node| vec!["shutdown", *node]);
                let mut starts = Vec::from_iter(order.iter().rev().map(|node| vec!["start", *node]));
                let time = format!("at={}", self.duration_or("1h"));
                starts.first_mut()?.push(&time);
                owned(&Vec::from_iter(stops.chain(starts)).join(&"then"))
            }
            single => vec![self.word_for(single)?],
        })
    }

    fn word_for(&mut self, slot: &str) -> Option<String> {
        let estate = self.guess.estate;
        match slot {
            "first-node" if !self.meant_nodes().is_empty() => Some(self.meant_nodes()[0].to_owned()),
            "node" | "first-node" => match self.meant_nodes()[..] {
                [only] => Some(only.to_owned()),
                _ => self.choose("node", &self.nodes()),
            },
            "role" => match self.named_roles()[..] {
                [only] => Some(only.to_owned()),
                _ => {
                    let roles = estate.groups.iter().map(|role| role.name.as_str());
                    self.choose("role", &Vec::from_iter(roles.filter(|role| !CORE_ROLES.contains(role))))
                }
            },
            "ag" => self.resource(|one| one.kind == ResourceKind::AvailabilityGroup),
            "fci" => self.resource(|one| matches!(one.kind, ResourceKind::SqlServer { .. })),
            "ip" => self.resource(|one| matches!(one.kind, ResourceKind::IpAddress { .. })),
            "resource" if self.guess.matches("listener") => {
                self.resource(|one| matches!(one.kind, ResourceKind::NetworkName { .. }))
            }
            "resource" if self.guess.matches("agent") => {
                self.resource(|one| one.kind == ResourceKind::SqlServerAgent)
            }
            "resource" => self.resource(|_| true),
            "engine" => {
                let services = estate.replicas.iter().filter_map(|replica| match replica.instance {
                    ReplicaInstance::StandAlone(service) => Some(estate.services[service].name.as_str()),
                    ReplicaInstance::Clustered(_) => None,
                });
                self.choose("service", &Vec::from_iter(services))
            }
            "site" => self.choose(
                "site",
                &Vec::from_iter(estate.cluster.nodes.iter().filter_map(|node| node.site.as_deref())),
            ),
            "database" => {
                let all =
                    estate.availability_groups.iter().flat_map(|group| group.databases.iter().flatten());
                self.choose("database", &Vec::from_iter(all.map(String::as_str)))
            }
            "seconds" => Some(self.duration_or("5s")),
            "minutes" => Some(self.duration_or("5min")),
            _ => unreachable!("the table of changes has no slot `{slot}`"),
        }
    }

    fn duration_or(&mut self, example: &str) -> String {
        self.guess.duration().unwrap_or_else(|| {
            self.choices.push(format!("{example} is an example, so put in the longest time that you expect"));
            example.to_owned()
        })
    }

    /// Returns the candidate that the guess names, or the only one, or else a placeholder.
    fn choose(&mut self, kind: &str, candidates: &[&'a str]) -> Option<String> {
        let mut names = self.guess.named(candidates);
        if names.is_empty() {
            names = candidates.to_vec();
            names.sort_unstable();
            names.dedup();
        }
        if names.len() <= 1 {
            return names.pop().map(str::to_owned);
        }

        let choice = format!("<{kind}> is {}", join_list(names.into_iter().map(quote_argument), "or"));
        if !self.choices.contains(&choice) {
            self.choices.push(choice);
        }
        Some(format!("<{kind}>"))
    }

    /// Chooses among the resources that fit, and prefers those of the role that is meant.
    fn resource(&mut self, fits: impl Fn(&Resource) -> bool) -> Option<String> {
        let estate = self.guess.estate;
        let roles = self.named_roles();
        let means_core = self.guess.matches("cluster !foreign !listener");
        let rank = |one: &Resource| {
            let role = estate.groups[one.group].name.as_str();
            (roles.contains(&role), CORE_ROLES.contains(&role) == means_core)
        };

        let fitting = Vec::from_iter(estate.resources.iter().filter(|one| fits(one)));
        let best = fitting.iter().map(|one| rank(one)).max()?;
        let names = fitting.into_iter().filter(|one| rank(one) == best).map(|one| one.name.as_str());
        self.choose("resource", &Vec::from_iter(names))
    }

    /// Returns the roles that the guess names, directly or by one of their resources.
    fn named_roles(&self) -> Vec<&'a str> {
        let Guess { estate, words, .. } = self.guess;
        let is_named = |name: &str| words.iter().any(|word| same_name(word, name));
        let by_resource =
            Vec::from_iter(estate.resources.iter().filter(|one| is_named(&one.name)).map(|one| one.group));
        let roles =
            estate.groups.pairs().filter(|(id, role)| is_named(&role.name) || by_resource.contains(id));
        roles.map(|(_, role)| role.name.as_str()).collect()
    }

    fn nodes(&self) -> Vec<&'a str> {
        self.guess.estate.cluster.nodes.iter().map(|node| node.name.as_str()).collect()
    }

    /// Returns the nodes that own a workload.
    fn active_nodes(&self) -> Vec<&'a str> {
        let estate = self.guess.estate;
        let world = World::new(&Scenario::without_script(estate.clone()));
        let workloads = estate.groups.pairs().filter(|(_, role)| !CORE_ROLES.contains(&role.name.as_str()));
        workloads.map(|(id, _)| estate.cluster.nodes[world.groups[id].owner].name.as_str()).collect()
    }

    /// Returns the nodes that the guess names, or the only one that "primary" or "secondary" can mean.
    fn meant_nodes(&self) -> Vec<&'a str> {
        let mut nodes = self.nodes();
        let named = self.guess.named(&nodes);
        if !named.is_empty() || !self.guess.matches("primary|active|secondary|passive") {
            return named;
        }

        let active = self.active_nodes();
        nodes.retain(|node| active.contains(node) == self.guess.matches("primary|active"));
        if nodes.len() == 1 { nodes } else { Vec::new() }
    }

    /// Returns the target and arguments of a `network-cut`.
    fn links(&mut self) -> Option<Vec<String>> {
        let networks = Vec::from_iter(self.guess.estate.cluster.networks.iter().map(|one| one.name.as_str()));
        let target = match self.meant_nodes()[..] {
            [] if networks.is_empty() => self.word_for("node")?,
            [] => return Some(vec![self.choose("network", &networks)?]),
            [node] => node.to_owned(),
            [first, ref others @ ..] => format!("between={first},{}", others.join("+")),
        };
        let network = self.guess.named(&networks).pop().map(|name| format!("on={name}"));
        Some([target].into_iter().chain(network).collect())
    }

    fn value_of(&self, key: Key) -> Option<String> {
        if matches!(key, Key::Address | Key::SubnetMask) {
            return self.guess.words.iter().rfind(|word| word.parse::<IpAddr>().is_ok()).cloned();
        }
        if key == Key::SharePath {
            return self.guess.words.iter().rfind(|word| word.starts_with(r"\\")).cloned();
        }
        if matches!(key, Key::PreferredOwners | Key::PossibleOwners) {
            let nodes = self.guess.named(&self.nodes());
            return (!nodes.is_empty()).then(|| format!("{nodes:?}"));
        }
        if let Some(time) = self.guess.duration() {
            // A key that counts something cannot take the time as it was typed.
            return matches!(key.row().value_type, ValueType::Time(..)).then_some(time);
        }

        let after_key = &self.guess.words[self.guess.key.map_or(0, |(_, end)| end)..];
        let is_value = |word: &&String| key.to_windows_number(&word.as_str().into()).is_some();
        let number = after_key.iter().rfind(|word| word.parse::<u32>().is_ok());
        let switch =
            [("disable|off", "0"), ("enable", "1")].into_iter().find(|(terms, _)| self.guess.matches(terms));
        number.or(after_key.last().filter(is_value)).cloned().or(switch.map(|(_, value)| value.to_owned()))
    }
}
