//! Sentences of `what-if`, `sweep` and `diff` about chains of calls that stop working.

use callboard_sim::call_chain::ChainChange;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::ChainSweep;

use super::actions::describe_action;
use super::chains::placement;
use super::wording::simulated_from;
use crate::json::answer::AnswerV1;
use crate::json::chains::ChainV1;
use crate::json::chains::wording::path;
use crate::json::diff::{ChainDifferenceV1, DiffV1};
use crate::text::phrases::{agree, argument, list, name};
use crate::text::plural;

const MAX_LISTED: usize = 2;

fn worded(estate: &Estate, change: &ChainChange) -> ChainV1 {
    ChainV1::without_fixes(estate, &change.route, &change.placement, &change.outcome)
}

/// A clause: `with "Sales" on N2, Anna cannot log on to "Orders"`.
pub(crate) fn clause(estate: &Estate, change: &ChainChange) -> String {
    let chain = worded(estate, change);
    format!("with {}, {}", placement(&chain).unwrap_or_default(), chain.summary.trim_end_matches('.'))
}

fn effect(change: &ChainChange) -> &'static str {
    if change.outcome.verdict.is_broken() { "a chain of calls breaks" } else { "a chain of calls may break" }
}

fn advice(file: &str) -> String {
    format!("Fix the chain before a failover happens: callboard hop {}", argument(file))
}

/// The effects of a run on chains, as clauses. Adds what to do.
pub(super) fn effects(
    answer: &mut AnswerV1,
    file: &str,
    estate: &Estate,
    changes: &[ChainChange],
) -> Vec<String> {
    let Some(first) = changes.first() else { return Vec::new() };
    let mut clauses = vec![format!("{}: {}", effect(first), clause(estate, first))];
    clauses.extend(worded(estate, first).causes.into_iter().take(1));
    if let others @ [_, ..] = &changes[1..] {
        let paths = list(others.iter().map(|change| path(change.route.path())), "and");
        clauses.push(format!("the failover also affects {paths}"));
    }
    answer.to_do.push(advice(file));
    clauses
}

/// Adds the chains that work today and not after a failover.
pub(super) fn add_to_sweep(answer: &mut AnswerV1, file: &str, estate: &Estate, sweep: &ChainSweep) {
    for found in sweep.breaks.iter().take(MAX_LISTED) {
        let condition = match found.faults.as_slice() {
            [] if sweep.has_untried_faults => "After a failover".to_owned(),
            [] => "After a move or several faults".to_owned(),
            [only] => format!("If {}", describe_action(estate, only)),
            [first, others @ ..] => format!(
                "If {} (or after {})",
                describe_action(estate, first),
                plural(others.len(), "other fault")
            ),
        };
        answer.sentences.push(format!(
            "{condition}, {}: {}.",
            effect(&found.change),
            clause(estate, &found.change)
        ));
    }
    if let more @ 1.. = sweep.breaks.len().saturating_sub(MAX_LISTED) {
        answer.sentences.push(format!("`callboard hop` shows {}.", plural(more, "more such case")));
    }
    answer.to_do.extend((!sweep.breaks.is_empty()).then(|| advice(file)));
    answer.unknown.extend(sweep.has_untried_placements.then(|| {
        "whether each chain of calls works on every node; there are too many placements to try".to_owned()
    }));
}

/// The answer of `diff` for estates of which at least one has no cluster.
pub(crate) fn diff_without_cluster(diff: &DiffV1) -> AnswerV1 {
    let (a, b) = (&diff.a, &diff.b);
    let mut answer = AnswerV1::new(match diff.settings.is_empty() {
        true => format!("No difference between {a} and {b}."),
        false => format!(
            "{b} has other settings than {a}, and the same results in {}.",
            plural(diff.compared, "chain")
        ),
    });
    answer.sentences.extend(super::diff::describe_settings(&diff.settings));
    answer.basis = simulated_from("both files");
    answer
}

/// Puts the chains whose result differs in front of the answer of `diff`.
pub(crate) fn add_to_diff(answer: &mut AnswerV1, diff: &DiffV1) {
    const MAX_CHAINS: usize = 5;
    if diff.chains.is_empty() {
        return;
    }
    let worse = diff.chains.iter().filter(|chain| chain.direction == "worse").count();
    let count = diff.chains.len();
    let lead = format!(
        "Chains of calls differ between {} and {} in {}, and {worse} {} worse.",
        diff.a,
        diff.b,
        plural(count, "case"),
        agree(worse, "is", "are")
    );
    let lines = diff.chains.iter().take(MAX_CHAINS).map(|chain| format!("- {}", difference(chain)));
    // The first sentence would otherwise say that all results are the same.
    let replaced = usize::from(diff.differences.is_empty());
    answer.sentences.splice(..replaced, std::iter::once(lead).chain(lines));
    if worse > 0 {
        answer
            .to_do
            .insert(0, format!("See why before you make this change: callboard hop {}", argument(&diff.b)));
    }
}

fn difference(chain: &ChainDifferenceV1) -> String {
    let owners = chain.placement.iter().flatten().map(|(role, node)| format!("{} on {node}", name(role)));
    let place =
        chain.placement.as_ref().map(|_| format!(", with {}", list(owners, "and"))).unwrap_or_default();
    let [a, b] = [chain.a, chain.b].map(|verdict| verdict.unwrap_or("no such chain").replace('-', " "));
    format!("{}: {}{place}: {a} -> {b}", chain.direction, path(chain.path.iter().map(String::as_str)))
}
