//! Finds what holds for many availability groups, and names them.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::ModeChange;
use callboard_sim::model::estate::Estate;

use super::phrases::{join_list, natural_key, quoted_name, sort_naturally};
use super::printable;

/// Two sentences are no longer than one about both groups.
pub const MIN_FOLDED_GROUPS: usize = 3;
const MAX_EXCEPTIONS: usize = 4;

pub fn describe_mode(mode: ModeChange) -> String {
    let name = mode.key_and_value().1.to_lowercase().replace('_', " ");
    if matches!(mode, ModeChange::Failover(_)) { name + " failover" } else { name }
}

/// The availability groups of a cluster. A line can name one by its resource or by its role.
#[derive(Clone, Default)]
pub struct Groups {
    resources: Vec<String>,
    roles: Vec<String>,
}

/// Items of a list that are shown as one.
pub struct Class<'a> {
    /// Their positions in the list, in the natural order of their groups.
    pub members: Vec<usize>,
    /// `None` for an item that stays by itself.
    pub groups: Option<SomeGroups<'a>>,
}

/// Several of the groups of a cluster.
pub struct SomeGroups<'a> {
    /// In natural order.
    names: Vec<&'a str>,
    all: &'a [String],
}

impl Groups {
    pub fn of(estate: &Estate) -> Groups {
        let resources =
            estate.availability_groups.iter().map(|group| estate.resources[group.resource].name.clone());
        Groups { resources: resources.collect(), roles: names(estate) }
    }

    /// Keeps the groups with these resources.
    pub fn only(&self, kept: &[String]) -> Groups {
        let pairs = self.resources.iter().cloned().zip(self.roles.iter().cloned());
        let (resources, roles) = pairs.filter(|(resource, _)| kept.contains(resource)).unzip();
        Groups { resources, roles }
    }

    /// Joins the items that have the same key, if they are about `min_groups` or more. Each item comes as the name
    /// of its object and its key, or as `None`. A class takes the place of its first item.
    pub fn classify<'a, K: Ord>(
        &'a self,
        min_groups: usize,
        items: impl IntoIterator<Item = Option<(&'a str, K)>>,
    ) -> Vec<Class<'a>> {
        let lists = [&self.resources, &self.roles]
            .map(|all| (all, BTreeSet::from_iter(all.iter().map(String::as_str))));
        let single = |at: usize| Class { members: vec![at], groups: None };
        let mut by_place = BTreeMap::new();
        let mut alike: BTreeMap<K, Vec<(usize, &str)>> = BTreeMap::new();
        for (at, item) in items.into_iter().enumerate() {
            match item.filter(|(name, _)| lists.iter().any(|(_, known)| known.contains(name))) {
                Some((name, key)) => alike.entry(key).or_default().push((at, name)),
                None => by_place.extend([(at, single(at))]),
            }
        }
        for mut items in alike.into_values() {
            let places = Vec::from_iter(items.iter().map(|(at, _)| *at));
            items.sort_by_cached_key(|(_, name)| natural_key(name));
            let (members, mut names): (Vec<usize>, Vec<&str>) = items.into_iter().unzip();
            names.dedup();
            let list = lists.iter().find(|(_, known)| names.iter().all(|name| known.contains(name)));
            match list.filter(|_| names.len() >= min_groups) {
                Some(&(all, _)) => {
                    by_place
                        .extend([(places[0], Class { members, groups: Some(SomeGroups { names, all }) })]);
                }
                None => by_place.extend(places.into_iter().zip(members.into_iter().map(single))),
            }
        }
        by_place.into_values().collect()
    }
}

impl SomeGroups<'_> {
    /// Names them as a subject in the singular. No name is left out that the reader cannot infer.
    pub fn each(&self) -> String {
        let mut others =
            Vec::from_iter(self.all.iter().map(String::as_str).filter(|name| !self.names.contains(name)));
        sort_naturally(&mut others);
        let subject = match others.len() {
            0 => format!("each of the {} groups", self.all.len()),
            count if count <= MAX_EXCEPTIONS && count < self.names.len() => {
                format!("each group (except {})", others.join(", "))
            }
            _ => format!("each of {} groups ({})", self.names.len(), self.names.join(", ")),
        };
        printable(&subject).into_owned()
    }

    pub fn plural(&self) -> String {
        name_all(&self.names, self.all)
    }

    /// Returns the words that extend what was said of the first group to the others.
    pub fn likewise(&self) -> String {
        let rest = &self.names[1..];
        if rest.len() > MAX_EXCEPTIONS && self.names.len() == self.all.len() {
            format!("; likewise for the other {} groups", rest.len())
        } else {
            format!("; likewise for {}", name_all(rest, self.all))
        }
    }
}

/// Names some of the groups in the plural, with quotes. A few groups are always named.
pub fn name_all(some: &[&str], all: &[String]) -> String {
    let quoted = |names: &[&str]| {
        let mut names = Vec::from_iter(names.iter().copied().map(quoted_name));
        sort_naturally(&mut names);
        names
    };
    let others = Vec::from_iter(all.iter().map(String::as_str).filter(|name| !some.contains(name)));
    match (some.len(), others.len()) {
        (..=MAX_EXCEPTIONS, _) => join_list(quoted(some), "and"),
        (count, 0) => format!("the {count} groups"),
        (count, ..=MAX_EXCEPTIONS) => {
            format!("{count} groups (all but {})", join_list(quoted(&others), "and"))
        }
        (count, _) => format!("{count} groups ({})", quoted(some).join(", ")),
    }
}

/// Lists the roles of the availability groups.
pub fn names(estate: &Estate) -> Vec<String> {
    let roles = estate.availability_groups.iter().map(|group| estate.resources[group.resource].group);
    roles.map(|role| estate.groups[role].name.clone()).collect()
}
