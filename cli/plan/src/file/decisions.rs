//! The owner's decisions that a plan was made with. Its hash covers them, and no later decision counts.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::file::accepted::AcceptancesV1;

/// The decisions about a cluster that no export shows.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
pub struct DecisionsV1 {
    /// What `callboard-accepted.toml` accepted; null if it said nothing about the cluster.
    pub acceptances: Option<AcceptancesV1>,
    /// The server objects whose `needed` is the owner's word, and not the result of an import.
    pub needs: Vec<StatedNeedV1>,
}

/// The owner's decision on whether an availability group uses a login, job or other server object.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub struct StatedNeedV1 {
    /// The availability group, in lower case.
    pub group: String,
    /// The kind of object, as in `[[server-object]]`.
    pub kind: String,
    /// The name of the object, in lower case.
    pub name: String,
    pub needed: bool,
}

impl DecisionsV1 {
    pub(crate) fn is_empty(&self) -> bool {
        self.acceptances.is_none() && self.needs.is_empty()
    }
}
