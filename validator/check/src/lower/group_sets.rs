//! Converts the estate's group sets and affinity rules to the simulator's model.

use std::collections::{HashMap, HashSet};

use callboard_sim::model::group_set::{AffinityKind, AffinityRule, GroupSet, StartupSetting};
use callboard_sim::model::ids::*;
use petgraph::algo::kosaraju_scc;
use petgraph::graph::{DiGraph, NodeIndex};

use super::{Lowering, assign_ids_by_sort_key, indexes_in_id_order};
use crate::document::estate::GroupSetDocument;
use crate::document::keys::Key;
use crate::reader::names::report_unknown_name;
use crate::source::{Located, Place};
use crate::survey::folded;
use crate::syntax::field::Field;

/// The `StartupCount` value that means all roles of the set.
const STARTUP_COUNT_ALL: u32 = u32::MAX;
/// The `StartupCount` value that means a majority of the set's roles.
const STARTUP_COUNT_MAJORITY: u32 = 0;

const AFFINITY_KINDS: [(&str, AffinityKind); 4] = [
    ("SameNode", AffinityKind::SameNode),
    ("DifferentNode", AffinityKind::DifferentNode),
    ("SameFaultDomain", AffinityKind::SameFaultDomain),
    ("DifferentFaultDomain", AffinityKind::DifferentFaultDomain),
];

/// Maps each case-insensitive name to its first index and its number of uses.
struct NameCounts(HashMap<String, (usize, usize)>);

impl NameCounts {
    fn from_names<'n>(names: impl Iterator<Item = &'n Field<String>>) -> Self {
        let mut counts = HashMap::new();
        for (position, name) in
            names.enumerate().filter_map(|(position, name)| Some((position, name.text()?)))
        {
            counts.entry(folded(name)).or_insert((position, 0)).1 += 1;
        }
        NameCounts(counts)
    }

    fn first_index(&self, name: &str) -> Option<usize> {
        self.0.get(&folded(name)).map(|(first, _)| *first)
    }

    fn count(&self, name: &str) -> usize {
        self.0.get(&folded(name)).map_or(0, |(_, count)| *count)
    }
}

impl Lowering<'_, '_> {
    pub(super) fn lower_group_sets(&mut self) -> IdVec<GroupSetId, GroupSet> {
        let documents = self.survey.document.group_set.clone();
        let mut known = true;
        let names = NameCounts::from_names(documents.iter().map(|set| &set.value.name));
        for set in &documents {
            known = self.check_key_supported(Key::GroupSets, Some(set.place));
            self.check_unique_name("group set", &set.value.name, set.place, &names);
        }
        let name = |index: usize| documents[index].value.name.text().unwrap_or("").trim().to_lowercase();
        let ids: Vec<GroupSetId> = assign_ids_by_sort_key(documents.len(), name);
        let order = indexes_in_id_order(&ids);
        let sets: IdVec<GroupSetId, GroupSet> = order
            .into_iter()
            .map(|index| self.lower_group_set(&documents[index], &documents, &names, &ids))
            .collect();
        self.check_one_set_per_role(&documents);
        self.check_group_set_cycles(&documents, &ids, &sets);
        if known { sets } else { IdVec::new() }
    }

    fn lower_group_set(
        &mut self,
        set: &Located<GroupSetDocument>,
        all: &[Located<GroupSetDocument>],
        positions: &NameCounts,
        ids: &[GroupSetId],
    ) -> GroupSet {
        let document = &set.value;
        let groups = self.resolve_roles(&document.groups);
        let settings = [("Delay", StartupSetting::Delay), ("Online", StartupSetting::Online)];
        let delay = self.duration_or_default(Key::StartupDelay, &document.startup_delay);
        let startup_count = match document.startup_count.value().copied().unwrap_or(STARTUP_COUNT_ALL) {
            STARTUP_COUNT_ALL => groups.len(),
            STARTUP_COUNT_MAJORITY => groups.len() / 2 + 1,
            count => usize::try_from(count).unwrap_or(usize::MAX),
        };
        let mut providers: Vec<GroupSetId> = Vec::new();
        for name in &document.depends_on {
            match positions.first_index(&name.value) {
                Some(provider) => providers.push(ids[provider]),
                None => {
                    let names = all.iter().filter_map(|set| set.value.name.text());
                    report_unknown_name(self.reader, "group set", name.as_ref(), names);
                }
            }
        }
        providers.sort();
        providers.dedup();
        GroupSet {
            name: document.name.text().unwrap_or("").to_owned(),
            startup_count: startup_count.min(groups.len()),
            groups,
            providers,
            startup_setting: self.keyword_or_default(
                &document.startup_setting,
                &settings,
                StartupSetting::Delay,
            ),
            startup_delay: delay,
        }
    }

    /// Resolves role names to sorted, distinct ids, and reports unknown names.
    fn resolve_roles(&mut self, names: &[Located<String>]) -> Vec<GroupId> {
        let mut groups = Vec::new();
        for name in names {
            match self.survey.group(&name.value) {
                Some(group) => groups.push(self.ids.groups[group]),
                None => {
                    let names = self.survey.groups.iter().map(|group| group.name.value.as_str());
                    report_unknown_name(self.reader, "role", name.as_ref(), names);
                }
            }
        }
        groups.sort();
        groups.dedup();
        groups
    }

    /// Reports a group set or affinity rule whose name is missing or not unique.
    fn check_unique_name(
        &mut self,
        kind: &str,
        name: &Field<String>,
        table_place: Place,
        names: &NameCounts,
    ) {
        let Some(written) = name.located() else {
            let message = format!("this {kind} has no `name`");
            self.reader.report_missing(&["name"], kind, table_place, message, "add `name = \"...\"`");
            return;
        };
        if names.count(written.value) > 1 {
            let message = format!("more than one {kind} is named `{}`", written.value);
            self.reader
                .report("SYN003", written.value, written.place, message)
                .help("give each a different name");
        }
    }

    /// Reports a role that is in more than one group set.
    fn check_one_set_per_role(&mut self, sets: &[Located<GroupSetDocument>]) {
        let mut listed = HashSet::new();
        for group in sets.iter().flat_map(|set| &set.value.groups) {
            if !listed.insert(folded(&group.value)) {
                let message =
                    format!("`{}` is listed twice, but a role can be in only one group set", group.value);
                self.reader
                    .report("SYN003", &group.value, group.place, message)
                    .help("remove one of the entries");
            }
        }
    }

    /// Reports group sets that depend on themselves, directly or transitively.
    fn check_group_set_cycles(
        &mut self,
        documents: &[Located<GroupSetDocument>],
        ids: &[GroupSetId],
        sets: &IdVec<GroupSetId, GroupSet>,
    ) {
        let mut graph = DiGraph::<(), ()>::new();
        let nodes: Vec<_> = sets.iter().map(|_| graph.add_node(())).collect();
        for (id, set) in sets.pairs() {
            for provider in &set.providers {
                graph.add_edge(nodes[id.index()], nodes[provider.index()], ());
            }
        }
        let is_cycle = |component: &Vec<NodeIndex>| {
            component.len() > 1 || graph.contains_edge(component[0], component[0])
        };
        let in_cycle: HashSet<usize> =
            kosaraju_scc(&graph).into_iter().filter(is_cycle).flatten().map(NodeIndex::index).collect();
        for (document, id) in documents.iter().zip(ids).filter(|(_, id)| in_cycle.contains(&id.index())) {
            let name = &sets[*id].name;
            let message = format!("`{name}` depends on itself");
            self.reader
                .report("SYN003", name, document.place, message)
                .help("remove one `depends-on` to break the cycle");
        }
    }

    pub(super) fn lower_affinity_rules(&mut self) -> Vec<AffinityRule> {
        let documents = self.survey.document.affinity_rule.clone();
        let mut rules = Vec::new();
        let names = NameCounts::from_names(documents.iter().map(|rule| &rule.value.name));
        for rule in &documents {
            let known = self.check_key_supported(Key::AffinityRules, Some(rule.place));
            self.check_unique_name("affinity rule", &rule.value.name, rule.place, &names);
            if rule.value.kind.0.is_none() {
                let message = "an affinity rule has no `type`";
                self.reader.report_missing(
                    &["type"],
                    "type",
                    rule.place,
                    message,
                    "one of: SameNode, DifferentNode, SameFaultDomain, DifferentFaultDomain",
                );
            }
            let kind = self.keyword_or_default(&rule.value.kind, &AFFINITY_KINDS, AffinityKind::SameNode);
            let groups = self.resolve_roles(&rule.value.groups);
            if known && self.is_flag_key_enabled(Key::AffinityRuleEnabled, &rule.value.enabled) {
                rules.push(AffinityRule { kind, groups });
            }
        }
        rules
    }
}
