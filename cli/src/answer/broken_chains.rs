//! Statements of `what-if`, `sweep` and `diff` about chains of service calls that stop working.

use callboard_diagnosis::checkup::causes::calls::FailingCall;
use callboard_sim::call_chain::ChainRegression;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::CallChainSweep;
use callboard_text::count_with_noun;
use callboard_text::phrases::{display_host, join_list, quote_argument, quoted_name, singular_or_plural};

use super::chains::wording::format_chain_path;
use super::chains::{cause_statements, describe_owner_nodes, result};
use super::phrases::actions::describe_action;
use super::{Answer, Priority, Prominence, Statement};
use crate::json::diff::{CallChainDifferenceV1, DiffV1};
use crate::json::keyword::Keyword;
use crate::json::parts::{CommandV1, LabelV1};

const MAX_LISTED_CHAINS: usize = 2;

/// Describes a chain's result after a failover as a clause, such as `with "Sales" on N2, Anna cannot log on
/// to "Orders"`.
pub(crate) fn describe_chain_change(estate: &Estate, change: &ChainRegression) -> String {
    let chain = result::from_regression(estate, change);
    let owners = describe_owner_nodes(&chain).unwrap_or_default();
    format!("with {owners}, {}", chain.clauses.summary)
}

pub(crate) fn describe_call(estate: &Estate, call: FailingCall<'_>) -> String {
    let when = call
        .node
        .map(|node| format!(" after a failover to {}", display_host(&estate.cluster.nodes[node].name)));
    format!(
        "authentication fails at the hop from {} to {}{}",
        display_host(call.caller),
        display_host(call.service),
        when.unwrap_or_default()
    )
}

fn describe_break(estate: &Estate, change: &ChainRegression) -> String {
    format!("{}: {}", broken_chain_clause(change), describe_chain_change(estate, change))
}

/// Returns clauses for a chain that breaks, and for its cause.
pub(super) fn describe_with_cause(estate: &Estate, change: &ChainRegression) -> Vec<String> {
    let causes = result::from_regression(estate, change).clauses.causes.into_iter().map(|cause| cause.text);
    [describe_break(estate, change)].into_iter().chain(causes.take(1)).collect()
}

fn broken_chain_clause(change: &ChainRegression) -> &'static str {
    if change.outcome_after_failover.verdict.is_broken() {
        "an authentication path breaks"
    } else {
        "an authentication path may break"
    }
}

fn hop_command(file: &str) -> CommandV1 {
    CommandV1::callboard(format!("hop {}", quote_argument(file)))
}

fn advise_fixing_chain(answer: &mut Answer, file: &str) {
    let advice = Statement::to_do("fix the authentication path before a failover happens");
    answer.add(advice.with_commands([hop_command(file)]).claiming_next(Priority::Fix));
}

/// Adds how a run affects chains of service calls, with the advice.
pub(super) fn report_chain_changes(
    answer: &mut Answer,
    file: &str,
    estate: &Estate,
    changes: &[ChainRegression],
) {
    let Some(first) = changes.first() else { return };
    let mut group = vec![Statement::new(LabelV1::Problem, describe_break(estate, first))];
    group.extend(cause_statements(&result::from_regression(estate, first)).take(1));
    if let others @ [_, ..] = &changes[1..] {
        let paths = others.iter().map(|change| format_chain_path(change.route.client_and_service_names()));
        group.push(Statement::new(
            LabelV1::Problem,
            format!("the failover also affects {}", join_list(paths, "and")),
        ));
    }
    advise_fixing_chain(answer, file);
    answer.add_group(group);
}

/// Adds to a sweep's answer the chains of service calls that work now but may break after a failover.
pub(super) fn add_chains_to_sweep(answer: &mut Answer, file: &str, estate: &Estate, sweep: &CallChainSweep) {
    let problems = sweep.broken_chains.iter().map(|found| {
        let condition = match found.causing_faults.as_slice() {
            [] if sweep.has_untried_faults => "after a failover".to_owned(),
            [] => "after a move or several faults".to_owned(),
            [only] => format!("if {}", describe_action(estate, only)),
            [first, others @ ..] => format!(
                "if {} (or after {})",
                describe_action(estate, first),
                count_with_noun(others.len(), "other fault")
            ),
        };
        format!(
            "{condition}, {}: {}",
            broken_chain_clause(&found.regression),
            describe_chain_change(estate, &found.regression)
        )
    });
    answer.state_first(MAX_LISTED_CHAINS, LabelV1::Problem, problems);
    if !sweep.broken_chains.is_empty() {
        advise_fixing_chain(answer, file);
    }
    if sweep.has_untried_placements {
        answer.lacks(
            "whether each authentication path works on every node; there are too many placements to try",
        );
    }
}

/// Adds to the answer of `diff` the chains of service calls whose result differs.
pub(super) fn add_chains_to_diff(answer: &mut Answer, diff: &DiffV1) {
    const MAX_LISTED_DIFFERING_CHAINS: usize = 5;
    if diff.chains.is_empty() {
        return;
    }
    let worse = diff.chains.iter().filter(|chain| chain.is_worse()).count();
    let count = diff.chains.len();
    let lead = format!(
        "authentication paths differ between {} and {} in {}, and {worse} {} worse",
        diff.a,
        diff.b,
        count_with_noun(count, "case"),
        singular_or_plural(worse, "is", "are")
    );
    answer.add(Statement::new(LabelV1::Change, lead).weighing(Prominence::First));
    answer.state_first(
        MAX_LISTED_DIFFERING_CHAINS,
        LabelV1::Change,
        diff.chains.iter().map(describe_chain_difference),
    );
    if worse > 0 {
        let advice = Statement::to_do("find out why before you make this change");
        answer.add(advice.with_commands([hop_command(&diff.b)]).claiming_next(Priority::Objection));
    }
}

fn describe_chain_difference(chain: &CallChainDifferenceV1) -> String {
    let owners =
        chain.placement.iter().flatten().map(|(role, node)| format!("{} on {node}", quoted_name(role)));
    let place = chain.placement.as_ref().map_or_default(|_| format!(", with {}", join_list(owners, "and")));
    let [a, b] = [chain.a, chain.b].map(|verdict| verdict.unwrap_or("no such chain").replace('-', " "));
    format!("{}: {}{place}: {a} -> {b}", chain.direction.keyword(), format_chain_path(&chain.path))
}
