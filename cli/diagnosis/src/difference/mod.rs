//! Finds what starts and what stops working between two estates or two runs.
//!
//! The unit of comparison is an `EndState`, which comes from a simulation or from a stored JSON result.

pub mod causes;
pub mod chains;
pub mod compare;
pub mod comparison;
pub mod estates;
pub mod knowledge;
mod lasting_changes;
mod outcomes;
pub mod partners;
pub mod runs;
pub mod states;
pub mod summary;
pub mod verdict;

pub use lasting_changes::lasting_changes;

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::time::Millis;

/// The data at risk when every replica of a group is lost: all of it.
pub const NO_COPY_LEFT: DataLoss = DataLoss::Possible { estimate: Some(Millis(u64::MAX)) };

/// The state at the end of a run, keyed by name so that different estates can be compared.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct EndState {
    /// The final state of each resource.
    pub resources: BTreeMap<String, FinalResourceState>,
    /// The verdict on each client's access to each package store.
    pub clients: BTreeMap<String, String>,
    /// The total outage time of each resource in milliseconds; `None` if it is still offline at the end.
    pub outages: BTreeMap<String, Option<u64>>,
    /// The data that is lost or at risk, for each availability group role that has any.
    pub data_loss: BTreeMap<String, DataLoss>,
    /// The name of the scenario's file, without its folders.
    pub file: Option<String>,
    /// Resources that can be offline without harm because another replaces them, such as one IP address per
    /// subnet.
    pub alternatives: BTreeSet<String>,
}

/// The state of a resource at the end of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FinalResourceState {
    /// The name of the resource's final state, such as `Online`.
    pub(crate) state: String,
    /// The node that owns the resource.
    pub(crate) node: String,
    /// For an SSIS service, the configuration that it has loaded: `as-intended`, `wrong-file`, ...
    pub(crate) effective: Option<String>,
}

impl FinalResourceState {
    /// Returns true if the resource is online and does not have a wrong configuration.
    pub(crate) fn works(&self) -> bool {
        self.state == "Online" && !self.is_wrong()
    }

    /// Returns true if the resource is known to run with a configuration other than the intended one.
    fn is_wrong(&self) -> bool {
        self.effective.as_deref().is_some_and(|found| !matches!(found, "as-intended" | "unknown"))
    }

    /// Formats a resource's state and owner node for a report, such as `Online@N1`.
    pub(crate) fn text(&self) -> String {
        match self.effective.as_deref() {
            None | Some("as-intended") => format!("{}@{}", self.state, self.node),
            Some("unknown") => format!("{}@{} (configuration unknown)", self.state, self.node),
            Some(wrong) => format!("{}@{} (wrong configuration: {wrong})", self.state, self.node),
        }
    }
}

impl EndState {
    /// Adds an outage to the resource's total outage time.
    fn add_outage(&mut self, resource: &str, length_ms: Option<u64>) {
        let known = self.outages.entry(resource.to_owned()).or_insert(Some(0));
        *known = known.zip(length_ms).map(|(known, more)| known.saturating_add(more));
    }
}
