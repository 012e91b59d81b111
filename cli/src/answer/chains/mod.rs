//! The answer of `hop` about chains of service calls: the worst chain in full, and the others in a table.

mod causes;
pub(crate) mod checks;
mod cmdlets;
pub(super) mod error;
pub(crate) mod error_answer;
mod facts;
mod fixes;
mod lines;
mod program_steps;
pub(crate) mod result;
mod steps;
mod suspects;
pub(crate) mod wording;

use std::collections::BTreeSet;

use callboard_sim::call_chain::{ChainVerdict, HopProtocol, MAX_FIX_SEARCHES};

use self::fixes::WEAKENS_SECURITY;
use self::wording::{format_chain_path, truncate_identifier};
use super::{Answer, Headline, OldWeight};
use crate::json::answer::TableV1;
use crate::json::chains::{ChainFixV1, ChainHopV1, ChainV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1, ToneV1};
use crate::text::phrases::{display_host, join_list, quote_argument, quoted_name, singular_or_plural};

const MAX_TABLE_ROWS: usize = 10;
const MAX_LISTED_FAILURE_CAUSES: usize = 3;
const MAX_ALTERNATIVE_FIXES: usize = 2;

/// Returns the chains of service calls, sorted with the worst result first. If a change to the domain is
/// simulated, only the chains that it alters are returned.
pub(crate) fn rank_worst_first(chains: &[ChainV1]) -> Vec<&ChainV1> {
    let mut ranked: Vec<&ChainV1> =
        chains.iter().filter(|chain| chain.before.as_ref().is_none_or(|before| before.changes)).collect();
    ranked.sort_by_key(|chain| {
        let was_broken = chain.before.as_ref().is_some_and(|before| before.arrival.is_broken());
        (
            was_broken,
            !chain.arrival.is_broken(),
            chain.arrival.is_success(),
            chain.causes.is_empty(),
            chain.after_failover,
        )
    });
    ranked
}

/// Builds the answer of `hop` for chains of service calls. `change` names the simulated change to the domain,
/// if any, such as "With NTLM blocked". `lists_fixes` says that all fixes are printed below the answer.
pub(crate) fn chains_answer(
    file: &str,
    chains: &[ChainV1],
    change: Option<&str>,
    lists_fixes: bool,
) -> Answer {
    let ranked = rank_worst_first(chains);
    let lead = change
        .map_or_else(|| overview_sentence(chains), |change| Some(describe_domain_change(change, chains)));
    let mut answer = Answer::default();
    answer.say(OldWeight::Headline, lead);
    answer.basis = format!("Simulated from {file}; nothing was changed.");
    if let Some(short) = lines::example_name(file) {
        answer.basis = format!(
            "This is an example. To put in your own names: callboard example {} -o my.toml",
            quote_argument(short)
        );
    }
    let doubts: BTreeSet<&String> = chains.iter().flat_map(|chain| &chain.doubts).collect();
    answer.unknown.extend(doubts.into_iter().cloned().map(Into::into));
    let Some(worst) = ranked.first() else {
        let is_any_broken = chains.iter().any(|chain| !chain.arrival.is_success());
        answer.head(Headline::new(if is_any_broken { ToneV1::Caution } else { ToneV1::Good }, "NO CHANGE"));
        return answer;
    };
    answer.head(lines::headline(worst));
    if !worst.causes.is_empty() || ranked.len() == 1 {
        let label = if worst.arrival.is_broken() { LabelV1::Problem } else { LabelV1::Result };
        answer.say_as(label, OldWeight::Headline, [chain_summary(worst)]);
        answer.say_as(
            LabelV1::Cause,
            OldWeight::Note,
            worst.causes.iter().take(MAX_LISTED_FAILURE_CAUSES).cloned(),
        );
        lines::show_path(&mut answer, worst);
    }
    lines::show_question(&mut answer, worst);
    match worst.fixes.first() {
        Some(best) => {
            lines::show_fix(&mut answer, worst, best, "");
            fix_advice(worst, lists_fixes).into_iter().for_each(|line| answer.advise_in_detail(line));
        }
        None if worst.question.is_some() => {}
        None => answer.advise_all(fix_advice(worst, lists_fixes)),
    }
    if change.is_none() && worst.arrival.is_success() {
        explain_ntlm(&mut answer, &ranked);
        if let Some(advice) = suspect_advice(worst) {
            answer.advise_in_detail(advice);
            let command = CommandV1::callboard(format!("hop {} --error \"MESSAGE\"", quote_argument(file)));
            answer.show(
                LineV1::new(LabelV1::ToDo, "if it fails all the same, give callboard the message")
                    .with_commands([command]),
            );
        }
    }
    lines::show_defaults(&mut answer, file, worst);
    answer.table = if ranked.len() == 1 { hop_table(worst) } else { chain_table(&ranked) };
    if ranked.len() == 1 {
        answer.tables = Some(Vec::new());
    }
    let mut seen = BTreeSet::new();
    answer.assumed =
        ranked.iter().flat_map(|chain| &chain.assumed).filter(|one| seen.insert(*one)).cloned().collect();
    answer
}

/// Counts the distinct chains for which `predicate` is true in at least one placement of their roles.
fn count_chains(chains: &[ChainV1], predicate: impl Fn(&ChainV1) -> bool) -> usize {
    chains.chunk_by(|_, next| next.after_failover).filter(|results| results.iter().any(&predicate)).count()
}

fn overview_sentence(chains: &[ChainV1]) -> Option<String> {
    let total = count_chains(chains, |_| true);
    let now = count_chains(chains, |chain| chain.arrival.is_broken() && !chain.after_failover);
    let later = count_chains(chains, |chain| chain.arrival.is_broken()) - now;
    let unknown = count_chains(chains, |chain| chain.arrival == ChainVerdict::Unknown);
    if total == 1 {
        let worsens = chains[0].arrival.is_success() && later + unknown > 0;
        let lead = chains[0].summary.trim_end_matches('.');
        return match (worsens, chains.len() > 1 && now + later + unknown == 0) {
            (true, _) => Some(format!("{lead} today, but not on every node.")),
            (_, true) => Some(format!("{lead}, and the chain works on every node.")),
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
            "Both chains work.".to_owned()
        } else {
            format!("All {total} chains work.")
        });
    };
    let parts = parts.map(|(count, state)| format!("{count} {state}"));
    Some(format!(
        "{}.",
        join_list([format!("{first} of {total} chains {state}")].into_iter().chain(parts), "and")
    ))
}

fn describe_domain_change(change: &str, chains: &[ChainV1]) -> String {
    let worked = |chain: &ChainV1| chain.before.as_ref().is_some_and(|before| !before.arrival.is_broken());
    let stops = count_chains(chains, |chain| worked(chain) && chain.arrival.is_broken());
    let already = count_chains(chains, |chain| !worked(chain) && chain.arrival.is_broken());
    let effect = match (stops, count_chains(chains, |_| true)) {
        (0, _) => format!("{change}, no chain stops working."),
        (_, 1) => format!("{change}, the chain stops working."),
        (_, total) => {
            format!(
                "{change}, {stops} of {total} chains {} working.",
                singular_or_plural(stops, "stops", "stop")
            )
        }
    };
    match already {
        0 => effect,
        _ => format!("{effect} {already} {} broken already.", singular_or_plural(already, "is", "are")),
    }
}

/// Returns the sentence with a chain's result, preceded by the owner nodes if the result occurs only after a
/// failover.
pub(crate) fn chain_summary(chain: &ChainV1) -> String {
    match describe_owner_nodes(chain).filter(|_| chain.after_failover) {
        Some(placement) => format!("With {placement}, {}", chain.summary),
        None => chain.summary.clone(),
    }
}

/// Describes the owner nodes of the roles in a chain of service calls, such as `"Sales" on N2`; `None` if the
/// chain's result names no owner nodes.
pub(crate) fn describe_owner_nodes(chain: &ChainV1) -> Option<String> {
    let owners = chain.placement.as_ref()?.iter();
    Some(join_list(
        owners.map(|(role, node)| format!("{} on {}", quoted_name(role), display_host(node))),
        "and",
    ))
}

/// Says why a call of a chain that works uses NTLM, which would otherwise go unnoticed (`chains:C-04`), and how to
/// change that.
fn explain_ntlm(answer: &mut Answer, ranked: &[&ChainV1]) {
    let mut calls = ranked.iter().flat_map(|chain| chain.hops.iter().map(move |hop| (chain, hop)));
    let Some((chain, hop, reason)) =
        calls.find_map(|(chain, hop)| Some((chain, hop, hop.ntlm_reason.as_ref()?)))
    else {
        return;
    };
    let sentence = format!("The call to {} uses NTLM, not Kerberos, because {reason}.", quoted_name(&hop.to));
    answer.say_as(LabelV1::Result, OldWeight::Note, [sentence]);
    if let Some(fix) = &chain.kerberos_fix
        && ranked[0].fixes.is_empty()
    {
        lines::show_fix(answer, chain, fix, "");
        describe_fix(chain, fix).into_iter().for_each(|line| answer.advise_in_detail(line));
    }
}

/// Says where to look if a chain works as stated, because people ask when it does not.
fn suspect_advice(chain: &ChainV1) -> Option<String> {
    let has_defaults = chain.defaults.as_ref().is_some_and(|defaults| !defaults.is_empty());
    let first = if has_defaults { "check what is assumed, in that order. Then suspect" } else { "suspect" };
    (!chain.suspects.is_empty())
        .then(|| format!("If it fails all the same, {first}: {}.", chain.suspects.join("; ")))
}

fn fix_advice(chain: &ChainV1, lists_fixes: bool) -> Vec<String> {
    if lists_fixes && !chain.fixes.is_empty() {
        return vec![format!("Apply Fix 1 for {}, below.", format_chain_path(&chain.path))];
    }
    if chain.fixes_omitted {
        return vec![format!(
            "Fixes are searched for {MAX_FIX_SEARCHES} chains at most. Choose with --client and --target."
        )];
    }
    let Some((first, others)) = chain.fixes.split_first() else {
        let advice = "callboard found no change of accounts, names or trusts that cures this chain. Try another \
                      layout in the file, such as a server in the domain of the next one.";
        return Vec::from_iter(chain.arrival.is_broken().then(|| advice.to_owned()));
    };
    let mut lines = describe_fix(chain, first);
    let is_offered =
        |(at, fix): &(usize, &ChainFixV1)| *at < MAX_ALTERNATIVE_FIXES || is_switch_in_client(fix);
    for (_, fix) in others.iter().enumerate().filter(is_offered) {
        let (remarks, text) = describe_alternative_fix(chain, first, fix);
        lines.push(format!("Or{remarks}: {text}"));
    }
    lines
}

/// A switch in the client is often the quickest cure, so it is offered wherever it ranks.
fn is_switch_in_client(fix: &ChainFixV1) -> bool {
    fix.edits.iter().all(|edit| edit.table == "client")
}

/// Describes another way to fix a broken chain of service calls: the remarks that follow "Or", and its
/// sentences. If it differs from the recommended fix only in the last step, the shared steps are omitted.
fn describe_alternative_fix(chain: &ChainV1, first: &ChainFixV1, fix: &ChainFixV1) -> (String, String) {
    let shared =
        first.steps.iter().zip(&fix.steps).take_while(|(one, other)| one.change == other.change).count();
    let replaces_last = shared > 0 && shared + 1 == first.steps.len() && shared < fix.steps.len();
    let remarks = format!(
        "{}{}",
        if replaces_last { ", as the last step" } else { "" },
        if fix.weakens_security { " (weakens security)" } else { "" }
    );
    let steps = fix.steps[if replaces_last { shared } else { 0 }..].iter().map(|step| step.change.clone());
    let arrival = (fix.arrives_as != first.arrives_as).then(|| describe_identity_after_fix(chain, fix));
    // The label already says that a fix weakens security.
    let cautions =
        fix.cautions.iter().filter(|one| !one.starts_with(WEAKENS_SECURITY) && !first.cautions.contains(one));
    (remarks, Vec::from_iter(steps.chain(arrival).chain(cautions.cloned())).join(" "))
}

/// Returns the lines that describe a fix: each step with its commands, then the simulated result and the
/// warnings.
pub(crate) fn describe_fix(chain: &ChainV1, fix: &ChainFixV1) -> Vec<String> {
    let steps = fix.steps.iter().flat_map(|step| std::iter::once(&step.change).chain(&step.commands));
    let closing = fix
        .afterwards
        .iter()
        .cloned()
        .chain([describe_identity_after_fix(chain, fix)])
        .collect::<Vec<_>>()
        .join(" ");
    let who = format!("Who may do this: {}.", fix.who.join("; "));
    steps.cloned().chain([closing, who]).chain(fix.cautions.iter().cloned()).collect()
}

fn describe_identity_after_fix(chain: &ChainV1, fix: &ChainFixV1) -> String {
    format!("Simulated: {}.", describe_arrival(chain, fix, "then "))
}

fn describe_arrival(chain: &ChainV1, fix: &ChainFixV1, adverb: &str) -> String {
    let account = match fix.verdict == ChainVerdict::AsStoredLogin.name() {
        true => "the stored login".to_owned(),
        false => truncate_identifier(fix.arrives_as.as_deref().unwrap_or_default()),
    };
    format!("{} {adverb}arrives as {account}", display_host(&chain.path[0]))
}

pub(crate) fn hop_table(chain: &ChainV1) -> TableV1 {
    let row = |(index, hop): (usize, &ChainHopV1)| {
        let is_reached = index == 0
            || chain.hops[index - 1].arrives_as.is_some() && chain.failing_hop.is_none_or(|at| index < at);
        let has_no_session = chain.opens_no_session && chain.failing_hop == Some(index + 1);
        let arrives_as = match (&hop.arrives_as, chain.arrival) {
            _ if has_no_session => "no session".to_owned(),
            (Some(account), _) => short_account_name(account),
            (None, ChainVerdict::Unknown) => "unknown".to_owned(),
            (None, _) if is_reached => "refused".to_owned(),
            (None, _) => "not reached".to_owned(),
        };
        let protocol = match hop.over {
            _ if has_no_session => "-",
            HopProtocol::Ntlm if hop.local => "local",
            HopProtocol::Kerberos => "Kerberos",
            HopProtocol::Ntlm => "NTLM",
            HopProtocol::CredSsp => "CredSSP",
            HopProtocol::Unknown => "unknown",
            HopProtocol::None => "-",
        };
        vec![
            (index + 1).to_string(),
            format!("{} on {}", display_host(&hop.from), display_host(&hop.from_computer)),
            format!("{} on {}", display_host(&hop.to), display_host(&hop.to_computer)),
            hop.spn.as_deref().map_or_else(|| "-".to_owned(), truncate_identifier),
            protocol.to_owned(),
            arrives_as,
        ]
    };
    let rows = chain.hops.iter().enumerate().map(row).collect();
    TableV1::of(&["HOP", "FROM", "TO", "ASKS FOR", "OVER", "ARRIVES AS"], rows, chain.hops.len())
}

fn chain_table(ranked: &[&ChainV1]) -> TableV1 {
    let has_roles = ranked.iter().any(|chain| chain.placement.is_some());
    let row = |chain: &&ChainV1| {
        let result = match (chain.arrival, chain.failing_hop) {
            (_, Some(hop)) if chain.opens_no_session => format!("no session at hop {hop}"),
            (ChainVerdict::Anonymous, Some(hop)) => format!("ANONYMOUS LOGON at hop {hop}"),
            (_, Some(hop)) => format!("refused at hop {hop}"),
            _ => chain
                .hops
                .last()
                .and_then(|hop| hop.arrives_as.as_deref())
                .map_or_else(|| "unknown".to_owned(), short_account_name),
        };
        let roles = has_roles.then(|| describe_owner_nodes(chain).unwrap_or_else(|| "-".to_owned()));
        [format_chain_path(&chain.path)].into_iter().chain(roles).chain([result]).collect()
    };
    let columns: &[&str] =
        if has_roles { &["CHAIN", "WITH", "ARRIVES AS"] } else { &["CHAIN", "ARRIVES AS"] };
    TableV1::of(columns, ranked.iter().map(row).collect(), MAX_TABLE_ROWS)
}

fn short_account_name(account: &str) -> String {
    truncate_identifier(account.strip_prefix(r"NT AUTHORITY\").unwrap_or(account))
}
