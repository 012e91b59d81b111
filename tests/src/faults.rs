//! The catalogue of faults in `fixtures/faults.toml`. A row says itself what its fault means, so that a wrong table in
//! the program fails a test.

use callboard_sim::model::flaw::FlawKind;
use serde::{Deserialize, Serialize};
use toml::{Table, Value};

use crate::fresh;
use crate::layouts::Layout;

/// What a fault makes of the report on a sound cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Weight {
    /// On this node it is no fault.
    None,
    /// NOTHING TO FIX, with a warning.
    Warning,
    /// UNKNOWN.
    Doubt,
    /// FIX NEEDED.
    Problem,
    /// BROKEN NOW.
    Broken,
}

/// Who repairs a fault in a fix plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum LeftTo {
    /// A step of the script.
    Script,
    /// A manual step.
    Person,
    /// No step.
    Decision,
}

/// One fault on one node of one cluster.
///
/// Its row lists `layouts`. NODE in any text stands for the faulty node, which is N2 unless the row has a `usual-node`.
/// The table `on.N1` has the keys that differ on the owner, and `on.N3` those on the third node.
#[derive(Debug, Clone, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub struct Fault {
    /// For a flaw, its keyword.
    pub name: String,
    /// Its cluster.
    pub layout: Layout,
    /// The value of NODE.
    pub node: String,
    /// A patch that leaves the cluster sound.
    #[serde(default)]
    pub setup: String,
    /// The patch that brings it.
    pub patch: String,
    /// A [pattern](has_words) for what an answer says of it.
    pub words: String,
    /// Its weight.
    pub weight: Weight,
    /// A [pattern](has_words) for the advice on it.
    pub fix: String,
    /// A pattern for the step of a recovery, if an outage calls for less than the fix.
    pub in_outage: Option<String>,
    /// The number of objects that each need that fix, if they are several.
    pub objects: Option<usize>,
    /// A further patch with a second fault of the kind. By default it is the same on N3.
    pub twice: Option<String>,
    /// A patch for the sound cluster that takes the facts away which would show the fault.
    pub unread: Option<String>,
    /// Whether it changes a setting that a plan was made for. Each flaw states it.
    pub makes_plan_stale: Option<bool>,
    /// The layouts in which some step of a rolling patch leaves the same state, so that it is no news there.
    #[serde(default)]
    pub matches_patch_in: Vec<Layout>,
    /// Whether its `setup` rules a rolling patch out.
    #[serde(default)]
    pub has_no_patch: bool,
    /// Whether it takes part in the law on repairs of collected clusters.
    #[serde(default, rename = "collected")]
    pub is_collected: bool,
    /// Each fault of a collectable layout states it.
    pub left_to: Option<LeftTo>,
    /// The PowerShell that repairs it.
    pub by_hand: Option<String>,
    /// Two faults of one part exclude each other.
    pub part: Option<String>,
}

impl Fault {
    /// Lists the faults of some layouts, each on its usual node.
    pub fn of(layouts: &[Layout]) -> Vec<Fault> {
        rows(layouts).iter().map(|row| place(row, usual_node(row))).collect()
    }

    /// Lists the faults of a layout of three nodes on the owner, the target and the third node. A fault that belongs
    /// to no node is listed once.
    pub fn on_each_node(layout: Layout) -> Vec<Fault> {
        let mut all = Vec::new();
        for row in rows(&[layout]) {
            let nodes =
                if movable_patch(&row).is_some() { vec!["N1", "N2", "N3"] } else { vec![usual_node(&row)] };
            all.extend(nodes.into_iter().map(|node| place(&row, node)));
        }
        all
    }

    /// Returns the kind of flaw that it is named for.
    pub fn flaw(&self) -> Option<FlawKind> {
        FlawKind::ALL.iter().copied().find(|kind| kind.info().keyword == self.name)
    }

    /// Returns whether a report must ask for its repair.
    pub fn is_problem(&self) -> bool {
        self.weight >= Weight::Problem
    }

    /// Returns whether an answer has its words.
    pub fn is_named_in(&self, answer: &str) -> bool {
        has_words(answer, &self.words)
    }
}

/// Returns whether a line of an answer, without its quotes, matches a pattern. Only `|` and `.*` are special.
pub fn has_words(answer: &str, pattern: &str) -> bool {
    let has_in_order = |line: &str, words: &str| {
        words.split(".*").try_fold(line, |rest, word| Some(rest.split_once(word)?.1)).is_some()
    };
    answer
        .replace(['"', '`'], "")
        .lines()
        .any(|line| pattern.split('|').any(|words| has_in_order(line, words)))
}

/// Returns the cluster that is set up for some faults, with some patches.
pub fn cluster(faults: &[&Fault], patches: &[&str]) -> String {
    let layout = faults[0].layout;
    let common = layout.setup();
    let setups = [&common].into_iter().chain(faults.iter().map(|fault| &fault.setup));
    layout.with(&Vec::from_iter(setups.map(String::as_str).chain(patches.iter().copied())))
}

/// Reads each row once for each of its layouts that is wanted.
fn rows(wanted: &[Layout]) -> Vec<Table> {
    let file: Table = fresh::read("tests/fixtures/faults.toml").parse().expect("it is TOML");
    let mut all = Vec::new();
    for row in file["fault"].as_array().expect("it has rows") {
        for layout in row["layouts"].as_array().expect("a row lists its layouts") {
            if wanted.contains(&layout.clone().try_into().expect("it is a layout")) {
                let mut row = row.as_table().expect("a row is a table").clone();
                row.remove("layouts");
                row.insert("layout".to_owned(), layout.clone());
                all.push(row);
            }
        }
    }
    all
}

fn usual_node(row: &Table) -> &str {
    row.get("usual-node").and_then(Value::as_str).unwrap_or("N2")
}

fn movable_patch(row: &Table) -> Option<&str> {
    row["patch"].as_str().filter(|patch| patch.contains("NODE"))
}

fn place(row: &Table, node: &str) -> Fault {
    let mut own = row.clone();
    own.remove("usual-node");
    own.insert("node".to_owned(), node.into());
    if let Some(patch) = movable_patch(row) {
        own.entry("twice").or_insert(patch.replace("NODE", "N3").into());
    }
    let places = own.remove("on");
    for (key, value) in places.iter().filter_map(|all| all.get(node)?.as_table()).flatten() {
        let usual = own.insert(key.clone(), value.clone());
        assert_ne!(usual.as_ref(), Some(value), "{} needs no `{key}` of its own on {node}", row["name"]);
    }
    toml::from_str(&own.to_string().replace("NODE", node))
        .unwrap_or_else(|error| panic!("{}: {error}", row["name"]))
}
