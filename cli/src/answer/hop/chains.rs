//! The answer of `hop` about chains of service calls: the worst chain in full, and the others in a table.

use std::collections::BTreeSet;

use callboard_sim::call_chain::{ChainVerdict, MAX_FIX_SEARCHES};
use callboard_text::phrases::{join_list, quote_argument, singular_or_plural};

use super::LeadChain;
use super::statements;
use super::tables::{chain_table, hop_table};
use crate::answer::chains::described::DescribedChain;
use crate::answer::chains::wording::service_on_server;
use crate::answer::chains::{cause_statements, describe_result, rank_worst_first};
use crate::answer::{Answer, Headline, Statement};
use crate::json::parts::{CommandV1, LabelV1, ToneV1};

const MAX_LISTED_CAUSES: usize = 3;

/// Builds the answer. `change` names the simulated change to the domain, such as "with NTLM blocked".
pub(crate) fn chains_answer(file: &str, chains: &[DescribedChain], change: Option<&str>) -> Answer {
    let ranked = rank_worst_first(chains);
    let mut answer = open_answer(chains, &ranked, change);
    answer.basis = format!("Simulated from {file}; nothing was changed.");
    let doubts: BTreeSet<&String> = chains.iter().flat_map(|chain| &chain.doubts).collect();
    doubts.into_iter().for_each(|doubt| answer.lacks(doubt));
    let Some(worst) = ranked.first() else { return answer };
    if is_shown_in_full(&ranked) {
        let stated = worst.clauses.causes.iter().rposition(|cause| cause.is_read).map_or(0, |last| last + 1);
        answer.add_first(
            MAX_LISTED_CAUSES.max(stated),
            cause_statements(worst).map(|cause| vec![cause]).collect(),
        );
        statements::add_path(&mut answer, worst);
    }
    statements::add_warnings(&mut answer, &ranked);
    statements::add_question(&mut answer, worst);
    answer.add_all(statements::repairs(worst));
    match statements::recommended_fix(worst) {
        Some(best) => statements::add_fix(&mut answer, worst, best, ""),
        None if worst.json.question.is_some() || !worst.clauses.failed_checks.is_empty() => {}
        None => answer.add_all(advice_without_fix(worst)),
    }
    if change.is_none() && worst.json.verdict.is_success() {
        explain_ntlm(&mut answer, &ranked);
        answer.add_all(suspect_advice(file, worst));
    }
    statements::add_defaults(&mut answer, file, worst);
    if ranked.len() == 1 {
        answer.table = hop_table(worst);
        // The path shows the same.
        answer.tables = Some(Vec::new());
    } else {
        answer.table = chain_table(&ranked);
    }
    let mut seen = BTreeSet::new();
    answer.assumed = ranked
        .iter()
        .flat_map(|chain| &chain.json.assumed)
        .filter(|one| seen.insert(*one))
        .cloned()
        .collect();
    answer
}

/// Returns the chain that [`chains_answer`] is about.
pub(crate) fn find_lead(chains: &[DescribedChain]) -> Option<LeadChain<'_>> {
    let ranked = rank_worst_first(chains);
    let chain = *ranked.first()?;
    Some(LeadChain { chain, has_causes: is_shown_in_full(&ranked), fix: statements::recommended_fix(chain) })
}

fn is_shown_in_full(ranked: &[&DescribedChain]) -> bool {
    ranked.len() == 1 || !ranked[0].json.causes.is_empty()
}

/// Begins the answer with the effect of a change to the domain, or else with the worst result.
fn open_answer(chains: &[DescribedChain], ranked: &[&DescribedChain], change: Option<&str>) -> Answer {
    let effect = change.map(|change| describe_domain_change(change, chains));
    let Some(worst) = ranked.first() else {
        let all_work = chains.iter().all(|chain| chain.json.verdict.is_success());
        let tone = if all_work { ToneV1::Good } else { ToneV1::Caution };
        return Answer::new(Headline::new(tone, "NO CHANGE").saying(effect.unwrap_or_default()));
    };
    let verdict = statements::verdict(worst);
    if let Some(effect) = effect {
        let mut answer = Answer::new(verdict.saying(effect));
        let label = if worst.json.verdict.is_broken() { LabelV1::Problem } else { LabelV1::Result };
        answer.state(label, is_shown_in_full(ranked).then(|| describe_result(worst)));
        return answer;
    }
    match describe_all(chains) {
        Some(overview) if worst.json.causes.is_empty() => Answer::new(verdict.saying(overview)),
        overview => {
            let mut answer = Answer::new(verdict.saying(describe_result(worst)));
            answer.state(LabelV1::Result, overview);
            answer
        }
    }
}

/// Counts the distinct chains for which `predicate` is true in at least one placement of their roles.
fn count_chains(chains: &[DescribedChain], predicate: impl Fn(&DescribedChain) -> bool) -> usize {
    chains
        .chunk_by(|_, next| next.json.after_failover)
        .filter(|results| results.iter().any(&predicate))
        .count()
}

fn describe_all(chains: &[DescribedChain]) -> Option<String> {
    let total = count_chains(chains, |_| true);
    let now = count_chains(chains, |chain| chain.json.verdict.is_broken() && !chain.json.after_failover);
    let later = count_chains(chains, |chain| chain.json.verdict.is_broken()) - now;
    let unknown = count_chains(chains, |chain| chain.json.verdict == ChainVerdict::Unknown);
    if total == 1 {
        let worsens = chains[0].json.verdict.is_success() && later + unknown > 0;
        let lead = &chains[0].clauses.summary;
        return match (worsens, chains.len() > 1 && now + later + unknown == 0) {
            (true, _) => Some(format!("with the current owner nodes, {lead}")),
            (_, true) => Some(format!("{lead}, and the chain works on every node")),
            _ => None,
        };
    }
    let parts = [
        (now, singular_or_plural(now, "is broken", "are broken")),
        (later, singular_or_plural(later, "breaks after a failover", "break after a failover")),
        (unknown, singular_or_plural(unknown, "has an unknown result", "have an unknown result")),
    ];
    let mut parts = parts.into_iter().filter(|(count, _)| *count > 0);
    let Some((first, state)) = parts.next() else {
        return Some(if total == 2 {
            "both chains work".to_owned()
        } else {
            format!("all {total} chains work")
        });
    };
    let parts = parts.map(|(count, state)| format!("{count} {state}"));
    Some(join_list([format!("{first} of {total} chains {state}")].into_iter().chain(parts), "and"))
}

fn describe_domain_change(change: &str, chains: &[DescribedChain]) -> String {
    let worked =
        |chain: &DescribedChain| chain.json.before.as_ref().is_some_and(|before| !before.verdict.is_broken());
    let stops = count_chains(chains, |chain| worked(chain) && chain.json.verdict.is_broken());
    let already = count_chains(chains, |chain| !worked(chain) && chain.json.verdict.is_broken());
    let effect = match (stops, count_chains(chains, |_| true)) {
        (0, _) => format!("{change}, no chain stops working"),
        (_, 1) => format!("{change}, the chain stops working"),
        (_, total) => {
            format!(
                "{change}, {stops} of {total} chains {} working",
                singular_or_plural(stops, "stops", "stop")
            )
        }
    };
    match already {
        0 => effect,
        _ => format!("{effect}; {already} {} already broken", singular_or_plural(already, "is", "are")),
    }
}

/// Says why a call of a chain that works uses NTLM, which would otherwise go unnoticed (`chains:C-04`), and how to
/// change that.
fn explain_ntlm(answer: &mut Answer, ranked: &[&DescribedChain]) {
    let mut calls = ranked.iter().flat_map(|chain| chain.json.hops.iter().map(move |hop| (chain, hop)));
    let Some((chain, hop, reason)) =
        calls.find_map(|(chain, hop)| Some((chain, hop, hop.ntlm_reason.as_ref()?)))
    else {
        return;
    };
    let service = service_on_server(&hop.to, &hop.to_computer);
    answer.state(
        LabelV1::Result,
        [format!("the connection to {service} uses NTLM, not Kerberos, because {reason}")],
    );
    if let Some(fix) = &chain.clauses.kerberos_fix
        && ranked[0].json.fixes.is_empty()
    {
        statements::add_fix(answer, chain, fix, "");
    }
}

/// Says where to look if a chain works as stated, because people ask when it does not.
fn suspect_advice(file: &str, chain: &DescribedChain) -> Option<Statement> {
    if chain.json.suspects.is_empty() {
        return None;
    }
    let has_defaults = chain.json.defaults.as_ref().is_some_and(|defaults| !defaults.is_empty());
    let first = if has_defaults { "check the assumptions in order, then " } else { "" };
    let command = CommandV1::callboard(format!("hop {} --error \"MESSAGE\"", quote_argument(file)));
    let advice = Statement::to_do("if the logon still fails, give callboard the error message");
    Some(
        advice
            .with_detail(format!("{first}look for {}", chain.json.suspects.join("; ")))
            .with_commands([command]),
    )
}

fn advice_without_fix(chain: &DescribedChain) -> Option<Statement> {
    if chain.json.fixes_omitted {
        return Some(Statement::to_do(format!(
            "select a chain with --client and --target: callboard looks for fixes for at most {MAX_FIX_SEARCHES} chains"
        )));
    }
    let advice = if chain.clauses.has_doubt {
        "settle the open point among the causes, update the file, and run this again: callboard found no \
         change that is certain to fix this chain"
    } else {
        "try another layout in the file, such as both servers in one domain: callboard found no \
         change to accounts, names or trusts that fixes this chain"
    };
    chain.json.verdict.is_broken().then(|| Statement::to_do(advice))
}
