//! Names, clauses and advice that the answers of several commands share.

pub(crate) mod actions;
pub(crate) mod data_loss;
pub(crate) mod failure_causes;
pub(crate) mod fixes;
pub(crate) mod headroom;
pub(crate) mod known_message;
pub(crate) mod links;
pub(crate) mod origin;
pub(crate) mod packages;
pub(crate) mod plan_reasons;
pub(crate) mod recovery;
pub(crate) mod replicas;
pub(crate) mod risks;
pub(crate) mod shared_volumes;
pub(crate) mod stalls;
pub(crate) mod takeover;
pub(crate) mod unknown;
pub(crate) mod validation;
pub(crate) mod wording;
