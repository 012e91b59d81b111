//! The faults of `fixtures/faults.toml`, and the weekly reports of clusters that have them.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::collections::BTreeSet;

use callboard_sim::impact::readiness::meaning_of_flaw;
use callboard_sim::model::flaw::FlawKind;
use callboard_tests::changes::Change;
use callboard_tests::three_nodes::Layout;
use callboard_tests::{drawn, fresh};
use serde_json::Value as Json;
use toml::{Table, Value};

/// One fault. In the file, NODE stands for the faulty node, which is N2.
pub(crate) struct Fault {
    /// For a flaw, its keyword.
    pub(crate) name: String,
    pub(crate) layout: Layout,
    /// Patches that leave the cluster sound.
    pub(crate) setup: [String; 2],
    pub(crate) patch: String,
    /// A further patch with a second fault of the kind. By default it is the same on N3.
    pub(crate) twice: Option<String>,
    /// A patch for the sound cluster that takes the facts away which would show the fault.
    pub(crate) unread: Option<String>,
    /// What `report -v` says of it, without quotes. After `|` follows how it reads as the cause of an outage.
    pub(crate) words: String,
    /// Whether it changes a setting that a plan was made for. Each flaw states it.
    pub(crate) makes_plan_stale: Option<bool>,
    /// Whether it takes part in the law on collected clusters.
    pub(crate) is_collected: bool,
}

impl Fault {
    pub(crate) fn all() -> Vec<Fault> {
        let file: Table = fresh::read("tests/tests/fixtures/faults.toml").parse().unwrap();
        let read = |row: &Value| {
            let text = |key: &str| Some(row.get(key)?.as_str()?.replace("NODE", "N2"));
            let layout = text("layout").unwrap();
            let on_third = row["patch"]
                .as_str()
                .filter(|patch| patch.contains("NODE"))
                .map(|patch| patch.replace("NODE", "N3"));
            Fault {
                name: text("name").unwrap(),
                layout: if layout == "group" { Layout::Group } else { Layout::Instance },
                setup: [
                    file["setup"][&layout].as_str().unwrap().to_owned(),
                    text("setup").unwrap_or_default(),
                ],
                patch: text("patch").unwrap(),
                twice: text("twice").or(on_third),
                unread: text("unread"),
                words: text("words").unwrap(),
                makes_plan_stale: row.get("makes-plan-stale").and_then(Value::as_bool),
                is_collected: row.get("collected").is_some(),
            }
        };
        file["fault"].as_array().unwrap().iter().map(read).collect()
    }

    pub(crate) fn flaw(&self) -> Option<FlawKind> {
        FlawKind::ALL.iter().copied().find(|kind| kind.info().keyword == self.name)
    }

    pub(crate) fn is_problem(&self) -> bool {
        self.flaw().is_none_or(|kind| meaning_of_flaw(kind).is_problem())
    }

    pub(crate) fn is_named_in(&self, report: &str) -> bool {
        let report = report.replace('"', "");
        self.words.split('|').any(|words| report.contains(words))
    }
}

/// Returns the cluster that is set up for some faults, with some patches.
pub(crate) fn cluster(faults: &[&Fault], patches: &[&str]) -> String {
    let setups = [&faults[0].setup[0]].into_iter().chain(faults.iter().map(|fault| &fault.setup[1]));
    faults[0].layout.with(&Vec::from_iter(setups.map(String::as_str).chain(patches.iter().copied())))
}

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
