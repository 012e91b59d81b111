//! The answer of `hop`: about chains of service calls, about an error message, and about SSIS package stores.

pub(crate) mod chains;
pub(crate) mod error;
pub(crate) mod package_stores;
pub(crate) mod ssis_error;
pub(crate) mod statements;
mod store_notes;
mod store_path;
pub(crate) mod store_request;
pub(crate) mod tables;

use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::lacks_quorum;

use super::chains::described::{DescribedChain, FixClauses};
use super::{Answer, Headline};
use crate::json::hops::HopsV1;
use crate::json::parts::ToneV1;

/// The chain that an answer is about, and the parts of it that the answer has with `-v`.
#[derive(Clone, Copy)]
pub(crate) struct LeadChain<'a> {
    pub(crate) chain: &'a DescribedChain,
    /// Whether the answer has its result, its causes and its message.
    pub(crate) has_causes: bool,
    pub(crate) fix: Option<&'a FixClauses>,
}

/// Keeps line 1 from being good news if the logons go to a cluster that is down.
pub(crate) fn qualify_if_cluster_is_down(answer: &mut Answer, estate: &Estate, result: &HopsV1) {
    let uses_cluster = !result.hops.is_empty() || result.chains.iter().any(|chain| chain.placement.is_some());
    if uses_cluster && answer.tone() == ToneV1::Good && lacks_quorum(estate) {
        let headline = Headline::new(ToneV1::Caution, "WORKS, BUT");
        answer.append(Answer::new(headline.continued("only after the cluster regains quorum")));
    }
}
