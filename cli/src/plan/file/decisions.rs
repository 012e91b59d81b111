//! The owner's decisions that a plan was made with. Its hash covers them, and no later decision counts.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::plan::file::accepted::AcceptancesV1;

/// The decisions about a cluster that no export shows.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) struct DecisionsV1 {
    /// What `callboard-accepted.toml` accepted; null if it said nothing about the cluster.
    pub(crate) acceptances: Option<AcceptancesV1>,
    /// The server objects whose `needed` is the owner's word, and not the result of an import.
    pub(crate) needs: Vec<StatedNeedV1>,
}

/// The owner's decision on whether an availability group uses a login, job or other server object.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct StatedNeedV1 {
    /// The availability group, in lower case.
    pub(crate) group: String,
    /// The kind of object, as in `[[server-object]]`.
    pub(crate) kind: String,
    /// The name of the object, in lower case.
    pub(crate) name: String,
    pub(crate) needed: bool,
}

impl DecisionsV1 {
    pub(crate) fn is_empty(&self) -> bool {
        self.acceptances.is_none() && self.needs.is_empty()
    }
}
