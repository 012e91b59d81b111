//! The membership layer of the engine: which nodes are in the cluster, and which have quorum.

pub(crate) mod arbitration;
pub(crate) mod cluster_service;
pub(crate) mod forced;
pub(crate) mod forming;
pub(crate) mod freeze;
pub(crate) mod hangs;
pub(crate) mod heartbeats;
pub(crate) mod isolation;
pub(crate) mod joining;
pub(crate) mod network;
pub(crate) mod nodes;
pub(crate) mod quarantine;
pub(crate) mod regroup;
pub(crate) mod votes;
pub(crate) mod witness;
