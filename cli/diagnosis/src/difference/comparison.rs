//! Collects the differences over many pairs of end states, and groups the cases that differ in the same way.

use std::collections::{BTreeMap, BTreeSet};

use super::EndState;
use super::compare::{Difference, unmatched_keys};

/// The result of comparing two estates, or two sets of runs.
#[derive(Debug, Default)]
pub struct Comparison {
    /// The kind of input that was compared: `estates` or `runs`.
    pub kind: &'static str,
    /// The number of pairs of end states that were compared.
    pub compared: usize,
    /// The number of compared pairs of end states that are equal.
    pub same: usize,
    /// Each distinct difference between the two compared inputs, with the names of the faults or runs in
    /// which it occurs.
    pub differences: Vec<(Vec<String>, Difference)>,
    /// The faults, runs, resources and clients that only the first input has, as display text.
    pub only_in_a: Vec<String>,
    /// The faults, runs, resources and clients that only the second input has, as display text.
    pub only_in_b: Vec<String>,
    /// The faults, runs, resources and clients that exist in only one of two compared inputs, by kind and
    /// name: one list for each input.
    pub unmatched_items: [Vec<(UnmatchedItemKind, String)>; 2],
    /// The names of the faults that are the loss of a node or a site.
    pub node_and_site_faults: BTreeSet<String>,
    /// The faults that have more possible random outcomes (such as new owner nodes) than were simulated.
    pub partly_simulated_faults: Vec<String>,
}

/// The kind of an item (fault, run, resource or client) that only one of two compared inputs may have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variant names need no explanation")]
pub enum UnmatchedItemKind {
    Fault,
    Run,
    Resource,
    Client,
}

impl UnmatchedItemKind {
    /// Returns the prefix that labels an item's name in a `diff` report, such as `"resource "`; empty for a
    /// fault.
    pub fn label_prefix(self) -> &'static str {
        match self {
            UnmatchedItemKind::Fault => "",
            UnmatchedItemKind::Run => "run ",
            UnmatchedItemKind::Resource => "resource ",
            UnmatchedItemKind::Client => "client ",
        }
    }
}

impl Comparison {
    pub(super) fn new(kind: &'static str) -> Comparison {
        Comparison { kind, ..Comparison::default() }
    }

    pub(super) fn compare_end_states(&mut self, case: &str, a: &EndState, b: &EndState) {
        let difference = Difference::between(a, b);
        self.compared += 1;
        if difference.is_none() {
            self.same += 1;
        } else if let Some((known, _)) = self.differences.iter_mut().find(|(_, known)| *known == difference) {
            known.push(case.to_owned());
        } else {
            self.differences.push((vec![case.to_owned()], difference));
        }
    }

    /// Records the names of faults, runs, resources or clients that only one of the two compared inputs has.
    pub(super) fn add_unmatched<V>(
        &mut self,
        item: UnmatchedItemKind,
        a: &BTreeMap<String, V>,
        b: &BTreeMap<String, V>,
    ) {
        let (only_a, only_b) = unmatched_keys(a, b);
        let [of_a, of_b] = &mut self.unmatched_items;
        for (names, texts, items) in
            [(only_a, &mut self.only_in_a, of_a), (only_b, &mut self.only_in_b, of_b)]
        {
            texts.extend(names.iter().map(|name| format!("{}{name}", item.label_prefix())));
            items.extend(names.iter().map(|name| (item, (*name).to_owned())));
        }
    }
}
