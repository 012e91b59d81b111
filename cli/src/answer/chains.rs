//! The answer of `hop` about chains of calls: the worst chain in full, and the others in a table.

use std::collections::BTreeSet;

use callboard_sim::call_chain::{ChainVerdict, MAX_REPAIRED};
use callboard_validator::files::SHIPPED;

use crate::json::answer::{AnswerV1, TableV1};
use crate::json::chains::wording::{identifier, path};
use crate::json::chains::{ChainHopV1, ChainV1, FixV1};
use crate::text::phrases::{agree, argument, host, list, name};

const MAX_ROWS: usize = 10;
const MAX_CAUSES: usize = 3;
const MAX_ALTERNATIVES: usize = 2;

/// The chains that a question is about, the worst first. For a change to the domain, those that it alters.
pub(crate) fn worst_first(chains: &[ChainV1]) -> Vec<&ChainV1> {
    let mut ranked: Vec<&ChainV1> =
        chains.iter().filter(|chain| chain.before.as_ref().is_none_or(|before| before.changes)).collect();
    ranked.sort_by_key(|chain| {
        let was_broken = chain.before.as_ref().is_some_and(|before| before.arrival.is_broken());
        (
            was_broken,
            !chain.arrival.is_broken(),
            chain.arrival.works(),
            chain.causes.is_empty(),
            chain.after_failover,
        )
    });
    ranked
}

/// `change` names the change to the domain that was asked about, such as "With NTLM blocked".
pub(crate) fn of(file: &str, chains: &[ChainV1], change: Option<&str>) -> AnswerV1 {
    let ranked = worst_first(chains);
    let lead = change.map_or_else(|| overview(chains), |change| Some(effect_of_change(change, chains)));
    let mut answer = AnswerV1 { sentences: Vec::from_iter(lead), ..AnswerV1::new(String::new()) };
    answer.basis = format!("Simulated from {file}; nothing was changed.");
    if let Some(name) = file.strip_prefix(SHIPPED) {
        let short = name.rsplit('/').next().unwrap_or(name).trim_end_matches(".toml");
        answer.basis = format!(
            "This is an example. To put in your own names: callboard explain {} --output my.toml",
            argument(&format!("{SHIPPED}{short}"))
        );
    }
    let Some(worst) = ranked.first() else { return answer };
    if !worst.causes.is_empty() || ranked.len() == 1 {
        answer.sentences.push(summary(worst));
        answer.sentences.extend(worst.causes.iter().take(MAX_CAUSES).cloned());
    }
    answer.sentences.extend(remark_on_ntlm(&ranked).filter(|_| change.is_none()));
    answer.to_do = to_do(worst);
    answer.table = if ranked.len() == 1 { hop_table(worst) } else { chain_table(&ranked) };
    let assumed: BTreeSet<&String> = ranked.iter().flat_map(|chain| &chain.assumed).collect();
    answer.assumed = assumed.into_iter().cloned().collect();
    answer
}

/// The number of distinct chains, whatever their placements, for which `holds` is true in some placement.
fn count(chains: &[ChainV1], holds: impl Fn(&ChainV1) -> bool) -> usize {
    chains.chunk_by(|_, next| next.after_failover).filter(|results| results.iter().any(&holds)).count()
}

fn overview(chains: &[ChainV1]) -> Option<String> {
    let total = count(chains, |_| true);
    let now = count(chains, |chain| chain.arrival.is_broken() && !chain.after_failover);
    let later = count(chains, |chain| chain.arrival.is_broken()) - now;
    let unknown = count(chains, |chain| chain.arrival == ChainVerdict::Unknown);
    if total == 1 {
        let worsens = chains[0].arrival.works() && later + unknown > 0;
        let lead = chains[0].summary.trim_end_matches('.');
        return match (worsens, chains.len() > 1 && now + later + unknown == 0) {
            (true, _) => Some(format!("{lead} today, but not on every node.")),
            (_, true) => Some(format!("{lead}, and the chain works on every node.")),
            _ => None,
        };
    }
    let parts = [
        (now, agree(now, "is broken", "are broken")),
        (later, agree(later, "breaks after a failover", "break after a failover")),
        (unknown, agree(unknown, "has an unknown result", "have an unknown result")),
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
    Some(format!("{}.", list([format!("{first} of {total} chains {state}")].into_iter().chain(parts), "and")))
}

fn effect_of_change(change: &str, chains: &[ChainV1]) -> String {
    let worked = |chain: &ChainV1| chain.before.as_ref().is_some_and(|before| !before.arrival.is_broken());
    let stops = count(chains, |chain| worked(chain) && chain.arrival.is_broken());
    let already = count(chains, |chain| !worked(chain) && chain.arrival.is_broken());
    let effect = match (stops, count(chains, |_| true)) {
        (0, _) => format!("{change}, no chain stops working."),
        (_, 1) => format!("{change}, the chain stops working."),
        (_, total) => {
            format!("{change}, {stops} of {total} chains {} working.", agree(stops, "stops", "stop"))
        }
    };
    match already {
        0 => effect,
        _ => format!("{effect} {already} {} broken already.", agree(already, "is", "are")),
    }
}

/// The result of a chain, with the placement if it takes a failover.
pub(crate) fn summary(chain: &ChainV1) -> String {
    match placement(chain).filter(|_| chain.after_failover) {
        Some(placement) => format!("With {placement}, {}", chain.summary),
        None => chain.summary.clone(),
    }
}

/// `"Sales" on N2`.
pub(crate) fn placement(chain: &ChainV1) -> Option<String> {
    let owners = chain.placement.as_ref()?.iter();
    Some(list(owners.map(|(role, node)| format!("{} on {}", name(role), host(node))), "and"))
}

/// NTLM is silent where it works, so it is pointed out (`chains:C-04`).
fn remark_on_ntlm(ranked: &[&ChainV1]) -> Option<String> {
    let hops = ranked.iter().filter(|_| ranked[0].arrival.works()).flat_map(|chain| &chain.hops);
    let hop = hops.into_iter().find(|hop| hop.protocol == "ntlm" && !hop.local)?;
    Some(format!(
        "The call to {} uses NTLM, not Kerberos. `--ntlm blocked` shows why, and how to change that.",
        name(&hop.to)
    ))
}

fn to_do(chain: &ChainV1) -> Vec<String> {
    if chain.fixes_omitted {
        return vec![format!(
            "Fixes are searched for {MAX_REPAIRED} chains at most. Choose with --client and --target."
        )];
    }
    let Some((first, others)) = chain.fixes.split_first() else { return Vec::new() };
    let mut lines = fix_in_full(chain, first);
    lines.extend(others.iter().take(MAX_ALTERNATIVES).map(|fix| alternative(chain, first, fix)));
    lines
}

/// The advice for an answer below which all fixes are printed; `None` if the worst chain has none.
pub(crate) fn reference_to_fixes(chains: &[ChainV1]) -> Option<String> {
    let worst = *worst_first(chains).first().filter(|worst| !worst.fixes.is_empty())?;
    Some(format!("Apply Fix 1 for {}, below.", path(worst.path.iter().map(String::as_str))))
}

/// A further fix in one line, without the steps at its start that it shares with the first.
fn alternative(chain: &ChainV1, first: &FixV1, fix: &FixV1) -> String {
    let shared =
        first.steps.iter().zip(&fix.steps).take_while(|(one, other)| one.change == other.change).count();
    let replaces_last = shared > 0 && shared + 1 == first.steps.len() && shared < fix.steps.len();
    let mut line = format!(
        "Or{}{}:",
        if replaces_last { ", as the last step" } else { "" },
        if fix.weakens_security { " (weakens security)" } else { "" }
    );
    let steps = fix.steps[if replaces_last { shared } else { 0 }..].iter().map(|step| step.change.clone());
    let arrival = (fix.arrives_as != first.arrives_as).then(|| arrival(chain, fix));
    let breaks = fix.cautions.last().filter(|_| !fix.breaks.is_empty()).cloned();
    for sentence in steps.chain(arrival).chain(breaks) {
        line.extend([" ", &sentence]);
    }
    line
}

/// Each step with its commands, then the simulated result and what to mind.
pub(crate) fn fix_in_full(chain: &ChainV1, fix: &FixV1) -> Vec<String> {
    let steps = fix.steps.iter().flat_map(|step| std::iter::once(&step.change).chain(&step.commands));
    let closing = fix.afterwards.iter().cloned().chain([arrival(chain, fix)]).collect::<Vec<_>>().join(" ");
    steps.cloned().chain([closing]).chain(fix.cautions.iter().cloned()).collect()
}

fn arrival(chain: &ChainV1, fix: &FixV1) -> String {
    let account = match fix.verdict == ChainVerdict::AsStoredLogin.name() {
        true => "the stored login".to_owned(),
        false => identifier(fix.arrives_as.as_deref().unwrap_or_default()),
    };
    format!("Simulated: {} then arrives as {account}.", host(&chain.path[0]))
}

pub(crate) fn hop_table(chain: &ChainV1) -> TableV1 {
    let row = |(index, hop): (usize, &ChainHopV1)| {
        let is_reached = index == 0
            || chain.hops[index - 1].arrives_as.is_some() && chain.failing_hop.is_none_or(|at| index < at);
        let has_no_session = chain.opens_no_session && chain.failing_hop == Some(index + 1);
        let arrives_as = match (&hop.arrives_as, chain.arrival) {
            _ if has_no_session => "no session".to_owned(),
            (Some(account), _) => short_arrival(account),
            (None, ChainVerdict::Unknown) => "unknown".to_owned(),
            (None, _) if is_reached => "refused".to_owned(),
            (None, _) => "not reached".to_owned(),
        };
        let protocol = match hop.protocol {
            _ if has_no_session => "-",
            "ntlm" if hop.local => "local",
            "kerberos" => "Kerberos",
            "ntlm" => "NTLM",
            "credssp" => "CredSSP",
            _ => "-",
        };
        vec![
            (index + 1).to_string(),
            format!("{} on {}", host(&hop.from), host(&hop.from_computer)),
            format!("{} on {}", host(&hop.to), host(&hop.to_computer)),
            hop.spn.as_deref().map_or_else(|| "-".to_owned(), identifier),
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
                .map_or_else(|| "unknown".to_owned(), short_arrival),
        };
        let roles = has_roles.then(|| placement(chain).unwrap_or_else(|| "-".to_owned()));
        [path(chain.path.iter().map(String::as_str))].into_iter().chain(roles).chain([result]).collect()
    };
    let columns: &[&str] =
        if has_roles { &["CHAIN", "WITH", "ARRIVES AS"] } else { &["CHAIN", "ARRIVES AS"] };
    TableV1::of(columns, ranked.iter().map(row).collect(), MAX_ROWS)
}

fn short_arrival(account: &str) -> String {
    identifier(account.strip_prefix(r"NT AUTHORITY\").unwrap_or(account))
}
