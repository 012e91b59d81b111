//! Samples of faults, and the weekly reports of clusters that have them.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::collections::BTreeSet;

use callboard_tests::changes::Change;
use callboard_tests::drawn;
use serde_json::Value as Json;

/// Draws up to `count` items.
pub(crate) fn sample<T>(seed: u64, all: Vec<T>, count: usize) -> Vec<T> {
    let lots = drawn::bytes(seed, 2 * all.len());
    let mut all = Vec::from_iter(lots.chunks(2).zip(all));
    all.sort_by_key(|(lot, _)| *lot);
    all.into_iter().take(count).map(|(_, item)| item).collect()
}

/// The result of `report --since --fail-on new`.
#[derive(Debug, Clone)]
pub(crate) struct Week {
    pub(crate) code: u8,
    pub(crate) causes: Vec<Json>,
    /// The lines of the short answer about the cluster.
    pub(crate) lines: String,
}

impl Week {
    /// Reports on an input, and stores the result for a later week.
    pub(crate) fn first(files: &Change, input: &str) -> Option<Week> {
        Week::run(files, input, "")
    }

    pub(crate) fn since(files: &Change, earlier: &str, input: &str) -> Week {
        Week::run(files, input, &format!("--since @{earlier}.json"))
            .unwrap_or_else(|| panic!("{}", files.run(&format!("validate @{input}")).out))
    }

    fn run(files: &Change, input: &str, options: &str) -> Option<Week> {
        let said = files.run(&format!("report @{input} {options} --fail-on new --format json"));
        let report: Json = said.out.parse().ok()?;
        if options.is_empty() {
            files.write(&format!("{input}.json"), &said.out);
        }
        let row = &report["clusters"][0];
        let lines = row["lines"].as_array().into_iter().flatten().filter_map(|line| line["text"].as_str());
        Some(Week {
            code: said.code,
            causes: row["causes"].as_array()?.clone(),
            lines: Vec::from_iter(lines).join("\n"),
        })
    }

    pub(crate) fn texts(&self, state: &str) -> Vec<&str> {
        self.causes
            .iter()
            .filter(|cause| cause["state"] == state)
            .map(|cause| cause["text"].as_str().unwrap())
            .collect()
    }

    /// Returns the identity of each cause, with whether it does harm already.
    pub(crate) fn facts(&self) -> BTreeSet<(String, bool)> {
        self.causes.iter().map(|cause| (cause["fact"].to_string(), cause["broken_now"] == true)).collect()
    }

    /// Returns the numbers of new and of fixed causes.
    pub(crate) fn changes(&self) -> [usize; 2] {
        ["new", "fixed"].map(|state| self.texts(state).len())
    }
}
