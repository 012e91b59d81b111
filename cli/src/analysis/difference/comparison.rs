//! What a whole comparison finds: differences, with everything after which they are the same.

use std::collections::{BTreeMap, BTreeSet};

use super::EndState;
use super::compare::{Difference, alone};

/// Differences as they are found.
#[derive(Debug, Default)]
pub struct Comparison {
    /// What is compared: `estates` or `runs`.
    pub kind: &'static str,
    /// How many pairs of end states were compared.
    pub compared: usize,
    /// How many of them are the same.
    pub same: usize,
    /// Each difference, with the faults or runs that have it.
    pub differences: Vec<(Vec<String>, Difference)>,
    /// What only the first has: faults, runs, resources, clients.
    pub only_in_a: Vec<String>,
    /// What only the second has.
    pub only_in_b: Vec<String>,
    /// The same by kind and name, of the first and of the second.
    pub unmatched: [Vec<(Item, String)>; 2],
    /// The faults that are losses of a node or a site.
    pub losses: BTreeSet<String>,
    /// The faults of which not every random outcome was tried.
    pub incomplete: Vec<String>,
}

/// A kind of thing that both sides can have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are kinds of things")]
pub enum Item {
    Fault,
    Run,
    Resource,
    Client,
}

impl Item {
    /// The word that stands before the name of one, with its space.
    pub(crate) fn prefix(self) -> &'static str {
        match self {
            Item::Fault => "",
            Item::Run => "run ",
            Item::Resource => "resource ",
            Item::Client => "client ",
        }
    }
}

impl Comparison {
    pub(super) fn of(kind: &'static str) -> Comparison {
        Comparison { kind, ..Comparison::default() }
    }

    pub(super) fn compare(&mut self, when: &str, a: &EndState, b: &EndState) {
        let difference = Difference::between(a, b);
        self.compared += 1;
        if difference.is_none() {
            self.same += 1;
        } else if let Some((known, _)) = self.differences.iter_mut().find(|(_, known)| *known == difference) {
            known.push(when.to_owned());
        } else {
            self.differences.push((vec![when.to_owned()], difference));
        }
    }

    /// Adds the names that only one side has.
    pub(super) fn add_unmatched<V>(&mut self, item: Item, a: &BTreeMap<String, V>, b: &BTreeMap<String, V>) {
        let (only_a, only_b) = alone(a, b);
        let [of_a, of_b] = &mut self.unmatched;
        for (names, texts, items) in
            [(only_a, &mut self.only_in_a, of_a), (only_b, &mut self.only_in_b, of_b)]
        {
            texts.extend(names.iter().map(|name| format!("{}{name}", item.prefix())));
            items.extend(names.iter().map(|name| (item, (*name).to_owned())));
        }
    }
}
