//! What is broken in a cluster and its mistakes, as `report/1` and `plan/1` hold them.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The things to fix in a cluster.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct ProblemsV1 {
    /// The things that are wrong before any further failure, the worst first.
    pub(crate) broken_now: Vec<ProblemV1>,
    /// The failures that the cluster is built to survive and does not, broken promises, and errors.
    pub(crate) mistakes: Vec<ProblemV1>,
    /// Sentences on what can't be judged, and why.
    pub(crate) undecided: Vec<String>,
}

impl ProblemsV1 {
    /// Returns whether it is known that there is nothing to fix.
    pub(crate) fn is_empty(&self) -> bool {
        self.broken_now.is_empty() && self.mistakes.is_empty() && self.undecided.is_empty()
    }
}

/// One thing to fix, with its remedy.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct ProblemV1 {
    /// The problem and its cause, as a clause.
    pub(crate) text: String,
    /// The remedy, with its simulated result and its price.
    pub(crate) advice: String,
    pub(crate) remedy: RemedyV1,
    /// The first fault that shows the problem, as a clause that can follow "if"; null if it takes none.
    pub(crate) fault: Option<String>,
}

/// The kind of a remedy.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum RemedyV1 {
    /// A simulated change, which `plan --change fix` plans.
    Change,
    /// A simulated change that needs a name, a share, hardware or a decision.
    Decision,
    /// Advice that was not simulated, such as to look for a cause.
    Other,
}
