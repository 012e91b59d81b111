//! What starts and what stops working between two estates or two runs. [`EndState`] is what is compared: how a run ended,
//! whether it was simulated now or is read from a file.

pub mod compare;
pub mod comparison;
pub mod estates;
mod lasting;
mod outcomes;
pub mod runs;
pub(crate) mod summary;

pub(crate) use lasting::lasting_changes;

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::DataLoss;

// Earlier name.
#[deprecated(note = "renamed to `EndState`")]
pub use EndState as Course;

/// How a run ended, by name.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct EndState {
    /// Each resource when the cluster is stable.
    pub resources: BTreeMap<String, Resource>,
    /// The verdict for each client and store.
    pub clients: BTreeMap<String, String>,
    /// For how long each resource was not there, in milliseconds; `None` when it was not back at the end.
    pub outages: BTreeMap<String, Option<u64>>,
    /// For the role of each availability group, the data that is lost or at risk; a role without an entry has none.
    pub data_loss: BTreeMap<String, DataLoss>,
    /// The name of the scenario's file, without its folders.
    pub file: Option<String>,
    /// The resources that clients don't miss, because others stand in for them: the address of each subnet.
    pub alternatives: BTreeSet<String>,
}

/// A resource when the cluster is stable.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resource {
    /// Its state.
    pub state: String,
    /// Its node.
    pub node: String,
    /// What an SSIS service works with: `as-intended`, `wrong-file`, ...
    pub effective: Option<String>,
}

impl Resource {
    /// Online, and not with a wrong configuration: green is not always right.
    pub fn works(&self) -> bool {
        self.state == "Online" && !self.is_wrong()
    }

    /// Whether it has another configuration than the intended one.
    fn is_wrong(&self) -> bool {
        self.effective.as_deref().is_some_and(|found| !matches!(found, "as-intended" | "unknown"))
    }

    /// As a report says it.
    pub fn text(&self) -> String {
        match self.effective.as_deref() {
            None | Some("as-intended") => format!("{}@{}", self.state, self.node),
            Some("unknown") => format!("{}@{} (configuration unknown)", self.state, self.node),
            Some(wrong) => format!("{}@{} (wrong configuration: {wrong})", self.state, self.node),
        }
    }
}

impl EndState {
    /// Notes an interruption; several of one resource add up.
    fn add_outage(&mut self, resource: &str, length_ms: Option<u64>) {
        let known = self.outages.entry(resource.to_owned()).or_insert(Some(0));
        *known = known.zip(length_ms).map(|(known, more)| known + more);
    }
}
