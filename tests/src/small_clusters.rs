//! Clusters of two to five nodes with every kind of witness, and what-ifs on them.

use std::fmt::Write;

use callboard_sim::chain::{self, WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::choices::Choices;
use callboard_validator::survey::script::asked::RequestedAction;
use callboard_validator::what_if::read_and_validate;

use crate::Overlay;

/// The keys of a witness resource: none, each kind, and a share on a node and on a role.
pub const WITNESSES: &[&str] = &[
    "",
    "type = 'Physical Disk'",
    "type = 'Cloud Witness'",
    r"type = 'File Share Witness', share-path = '\\FS1\witness'",
    r"type = 'File Share Witness', share-path = '\\N2\witness'",
    r"type = 'File Share Witness', share-path = '\\Files\witness'",
];

/// The releases whose quorum rules differ.
pub const RELEASES: &[&str] = &["2008 R2", "2012", "2012 R2", "2022"];

/// A cluster with the nodes `N1`, `N2` and so on, and the role `Role`: the address `IP`, the name `Files`, and `App`.
#[derive(Debug, Clone)]
pub struct SmallCluster {
    /// One of [`RELEASES`].
    pub release: &'static str,
    /// `DynamicQuorum`.
    pub dynamic_quorum: bool,
    /// One of [`WITNESSES`].
    pub witness: &'static str,
    /// The state of each node.
    pub nodes: Vec<&'static str>,
    /// The owner nodes of the core group and of the role, counted from 0.
    pub owners: [usize; 2],
    /// Further keys of the witness, each after a comma.
    pub witness_keys: String,
    /// Further keys of `App`, each after a comma.
    pub app_keys: String,
}

impl SmallCluster {
    /// A healthy cluster in which `N1` owns everything.
    pub fn new(release: &'static str, dynamic_quorum: bool, witness: &'static str, nodes: usize) -> Self {
        let (witness_keys, app_keys) = Default::default();
        SmallCluster {
            release,
            dynamic_quorum,
            witness,
            nodes: vec!["Up"; nodes],
            owners: [0; 2],
            witness_keys,
            app_keys,
        }
    }

    /// The text of its estate.
    pub fn estate(&self) -> String {
        let mut text = format!("windows-server = '{}'\n", self.release);
        if !self.dynamic_quorum && self.release != "2008 R2" {
            text.push_str("cluster = { dynamic-quorum = 0 }\n");
        }
        let nodes =
            (1..).zip(&self.nodes).map(|(node, state)| format!("{{ name = 'N{node}', state = '{state}' }}"));
        let [core, role] = self.owners.map(|node| node + 1);
        let _ = write!(
            text,
            "node = [{}]
group = [{{ name = 'Cluster Group', owner-node = 'N{core}' }}, {{ name = 'Role', owner-node = 'N{role}', preferred-owners = ['N1', 'N2'] }}]
resource = [
    {{ name = 'IP', type = 'IP Address', group = 'Role' }},
    {{ name = 'Files', type = 'Network Name', group = 'Role', depends-on = ['IP'] }},
    {{ name = 'App', type = 'Generic Application', group = 'Role', depends-on = ['Files']{} }},
",
            nodes.collect::<Vec<_>>().join(", "),
            self.app_keys
        );
        if self.witness.is_empty() {
            return text + "]\n";
        }
        text + &format!(
            "    {{ name = 'Witness', group = 'Cluster Group', {}{} }},\n]\nquorum = {{ quorum-resource = 'Witness' }}\n",
            self.witness, self.witness_keys
        )
    }
}

/// The files of a test that has one estate, `estate.toml`.
pub fn files_with(estate: &str) -> Overlay {
    Overlay([("estate.toml".to_owned(), estate.as_bytes().to_vec())].into())
}

/// Simulates steps, each written as on the command line, on the text of an estate.
pub fn what_if(
    estate: &str,
    steps: &[impl AsRef<str>],
    choices: &mut impl Choices,
) -> (WhatIfSequence, WhatIfSequenceOutcome) {
    let words = |step: &str| step.split(' ').map(|word| word.replace('_', " ")).collect();
    let asked: Vec<_> =
        steps.iter().map(|step| RequestedAction { words: words(step.as_ref()), at: None }).collect();
    let question = read_and_validate(&files_with(estate), "estate.toml", &asked, None);
    let chain = question.unwrap_or_else(|error| panic!("{error:?}\n{estate}")).chain;
    let outcome = chain::simulate(&chain, choices).expect("the steps are in the order of time");
    (chain, outcome)
}
