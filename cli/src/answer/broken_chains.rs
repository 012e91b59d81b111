//! Sentences of `what-if`, `sweep` and `diff` about chains of service calls that stop working.

use callboard_sim::call_chain::ChainRegression;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::CallChainSweep;

use super::chains::wording::format_chain_path;
use super::chains::{describe_owner_nodes, result};
use super::phrases::actions::describe_action;
use super::{Answer, OldWeight, Priority, Urgency};
use crate::json::diff::{CallChainDifferenceV1, DiffV1};
use crate::json::parts::{CommandV1, LabelV1};
use crate::text::count_with_noun;
use crate::text::phrases::{join_list, quote_argument, quoted_name, singular_or_plural};

const MAX_LISTED_CHAINS: usize = 2;

/// Describes a chain's result after a failover as a clause, such as `with "Sales" on N2, Anna cannot log on
/// to "Orders"`.
pub(crate) fn describe_chain_change(estate: &Estate, change: &ChainRegression) -> String {
    let chain = result::from_regression(estate, change);
    let owners = describe_owner_nodes(&chain).unwrap_or_default();
    format!("with {owners}, {}", chain.summary.trim_end_matches('.'))
}

fn broken_chain_clause(change: &ChainRegression) -> &'static str {
    if change.outcome_after_failover.verdict.is_broken() {
        "a chain of calls breaks"
    } else {
        "a chain of calls may break"
    }
}

fn hop_command(file: &str) -> CommandV1 {
    CommandV1::callboard(format!("hop {}", quote_argument(file)))
}

fn advise_fixing_chain(answer: &mut Answer, file: &str) {
    answer.advise_command(Priority::Fix, "Fix the chain before a failover happens", hop_command(file));
}

/// Adds how a run affects chains of service calls, with the advice.
pub(super) fn report_chain_changes(
    answer: &mut Answer,
    file: &str,
    estate: &Estate,
    changes: &[ChainRegression],
) {
    let Some(first) = changes.first() else { return };
    let mut clauses =
        vec![format!("{}: {}", broken_chain_clause(first), describe_chain_change(estate, first))];
    clauses.extend(result::from_regression(estate, first).causes.into_iter().take(1));
    if let others @ [_, ..] = &changes[1..] {
        let paths = others.iter().map(|change| format_chain_path(change.route.client_and_service_names()));
        clauses.push(format!("the failover also affects {}", join_list(paths, "and")));
    }
    advise_fixing_chain(answer, file);
    answer.state(LabelV1::Problem, clauses);
}

/// Adds to a sweep's answer the chains of service calls that work now but may break after a failover.
pub(super) fn add_chains_to_sweep(answer: &mut Answer, file: &str, estate: &Estate, sweep: &CallChainSweep) {
    for found in sweep.broken_chains.iter().take(MAX_LISTED_CHAINS) {
        let condition = match found.causing_faults.as_slice() {
            [] if sweep.has_untried_faults => "After a failover".to_owned(),
            [] => "After a move or several faults".to_owned(),
            [only] => format!("If {}", describe_action(estate, only)),
            [first, others @ ..] => format!(
                "If {} (or after {})",
                describe_action(estate, first),
                count_with_noun(others.len(), "other fault")
            ),
        };
        answer.say_as(
            LabelV1::Problem,
            OldWeight::Note,
            [format!(
                "{condition}, {}: {}.",
                broken_chain_clause(&found.regression),
                describe_chain_change(estate, &found.regression)
            )],
        );
    }
    if let more @ 1.. = sweep.broken_chains.len().saturating_sub(MAX_LISTED_CHAINS) {
        answer.note(format!("`callboard hop` shows {}.", count_with_noun(more, "more such case")));
    }
    if !sweep.broken_chains.is_empty() {
        advise_fixing_chain(answer, file);
    }
    if sweep.has_untried_placements {
        answer.lacks("whether each chain of calls works on every node; there are too many placements to try");
    }
}

/// Adds to the answer of `diff` the chains of service calls whose result differs.
pub(super) fn add_chains_to_diff(answer: &mut Answer, diff: &DiffV1) {
    const MAX_LISTED_DIFFERING_CHAINS: usize = 5;
    if diff.chains.is_empty() {
        return;
    }
    let worse = diff.chains.iter().filter(|chain| chain.is_worse).count();
    let count = diff.chains.len();
    let lead = format!(
        "Chains of calls differ between {} and {} in {}, and {worse} {} worse.",
        diff.a,
        diff.b,
        count_with_noun(count, "case"),
        singular_or_plural(worse, "is", "are")
    );
    let lines = diff
        .chains
        .iter()
        .take(MAX_LISTED_DIFFERING_CHAINS)
        .map(|chain| format!("- {}", describe_chain_difference(chain)));
    answer.say_as(LabelV1::Change, OldWeight::Lead, std::iter::once(lead).chain(lines));
    let command = hop_command(&diff.b);
    let advice = format!("See why before you make this change: {}", command.text);
    answer.expect_commands([command]);
    answer.urge(Urgency::Objection, (worse > 0).then_some(advice));
}

fn describe_chain_difference(chain: &CallChainDifferenceV1) -> String {
    let owners =
        chain.placement.iter().flatten().map(|(role, node)| format!("{} on {node}", quoted_name(role)));
    let place =
        chain.placement.as_ref().map(|_| format!(", with {}", join_list(owners, "and"))).unwrap_or_default();
    let [a, b] = [chain.a, chain.b].map(|verdict| verdict.unwrap_or("no such chain").replace('-', " "));
    format!("{}: {}{place}: {a} -> {b}", chain.direction, format_chain_path(&chain.path))
}
