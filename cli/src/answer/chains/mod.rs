//! Words the result, the causes and the fixes of a chain of service calls, for every command that shows one.

mod arguments;
mod causes;
pub(crate) mod checks;
mod cmdlets;
pub(crate) mod described;
pub(crate) mod error;
mod facts;
mod fixes;
mod premises;
mod program_steps;
pub(super) mod questions;
mod refresh;
mod removals;
pub(crate) mod result;
mod steps;
mod suspects;
mod warnings;
pub(crate) mod wording;

use callboard_text::phrases::{display_host, join_list, quoted_name, to_sentence};

use self::described::{DescribedChain, FaultClause};
use super::Statement;
use crate::json::parts::LabelV1;

/// Returns the chains of service calls, sorted with the worst result first. If a change to the domain is
/// simulated, only the chains that it alters are returned.
pub(crate) fn rank_worst_first(chains: &[DescribedChain]) -> Vec<&DescribedChain> {
    let mut ranked: Vec<&DescribedChain> = chains
        .iter()
        .filter(|chain| chain.json.before.as_ref().is_none_or(|before| before.changes))
        .collect();
    ranked.sort_by_key(|chain| {
        let was_broken = chain.json.before.as_ref().is_some_and(|before| before.verdict.is_broken());
        (
            was_broken,
            !chain.json.verdict.is_broken(),
            chain.json.verdict.is_success(),
            chain.json.causes.is_empty(),
            !chain.is_at_risk,
            chain.json.after_failover,
        )
    });
    ranked
}

/// Describes a chain's result, after the owner nodes if it occurs only after a failover.
pub(crate) fn describe_result(chain: &DescribedChain) -> String {
    match describe_owner_nodes(chain).filter(|_| chain.json.after_failover) {
        Some(placement) => format!("with {placement}, {}", chain.clauses.summary),
        None => chain.clauses.summary.clone(),
    }
}

/// Returns [`describe_result`] as a sentence. A name at its start keeps its letter case.
pub(crate) fn chain_summary(chain: &DescribedChain) -> String {
    if chain.json.after_failover { to_sentence(&describe_result(chain)) } else { chain.json.summary.clone() }
}

/// Returns the causes of a chain's result, in the order in which to fix them.
pub(crate) fn cause_statements(chain: &DescribedChain) -> impl Iterator<Item = Statement> {
    let state = |cause: &FaultClause| {
        Statement::new(LabelV1::Cause, &cause.text).with_commands(cause.command.clone())
    };
    chain.clauses.causes.iter().map(state)
}

/// Describes the owner nodes of the roles in a chain of service calls, such as `"Sales" on N2`; `None` if the
/// chain's result names no owner nodes.
pub(crate) fn describe_owner_nodes(chain: &DescribedChain) -> Option<String> {
    let owners = chain.json.placement.as_ref()?.iter();
    Some(join_list(
        owners.map(|(role, node)| format!("{} on {}", quoted_name(role), display_host(node))),
        "and",
    ))
}
