//! Line 1, the path, the fix and the assumptions of the worst chain of calls.

use std::collections::BTreeSet;

use callboard_diagnosis::chains::without_repeats;
use callboard_plan::advice::Proved;
use callboard_sim::call_chain::{ChainVerdict, HopProtocol, Odds};
use callboard_text::count_with_noun;
use callboard_text::phrases::{display_host, quote_argument};
use callboard_validator::document::keys::Key;
use callboard_validator::files::BUILT_IN_FILE_PREFIX;

use crate::answer::chains::checks::place;
use crate::answer::chains::described::{DescribedChain, FixClauses};
use crate::answer::{Answer, Headline, Priority, Prominence, Statement};
use crate::json::chains::ChainDefaultV1;
use crate::json::parts::{CommandV1, LabelV1, ToneV1};

/// The number of deciding defaults that are shown for a chain that works.
const LIKELIEST_DEFAULTS: usize = 3;
const STEPS_THAT_FILL_A_SCREEN: usize = 5;
const MAX_NAMED_ADMINISTRATORS: usize = 2;
const MAX_WARNINGS: usize = 3;
const MAX_ALTERNATIVE_FIXES: usize = 2;

/// Returns the verdict word and its tone, to which the caller adds the clause.
pub(crate) fn verdict(worst: &DescribedChain) -> Headline {
    match (worst.json.verdict, worst.json.failing_hop) {
        (ChainVerdict::Refused, _) if worst.json.question.is_some() => {
            Headline::new(ToneV1::Unknown, "MAY FAIL")
        }
        (ChainVerdict::Unknown, _) => Headline::new(ToneV1::Unknown, "UNKNOWN"),
        (arrival, _)
            if arrival.is_success()
                && worst.json.causes.is_empty()
                && worst.doubts.is_empty()
                && !worst.is_at_risk =>
        {
            Headline::new(ToneV1::Good, "WORKS")
        }
        (arrival, _) if arrival.is_success() => Headline::new(ToneV1::Caution, "WORKS, BUT"),
        _ if worst.json.after_failover => Headline::new(ToneV1::Bad, "FAILS AFTER A FAILOVER"),
        (_, Some(hop)) => Headline::new(ToneV1::Bad, format!("FAILS AT HOP {hop}")),
        (_, None) => Headline::new(ToneV1::Bad, "FAILS"),
    }
}

/// Adds the path of a chain, and the message that its user would see.
pub(super) fn add_path(answer: &mut Answer, chain: &DescribedChain) {
    let Some(first) = chain.json.hops.first() else { return };
    let station = |name: &str, computer: &str| format!("{} ({})", display_host(name), display_host(computer));
    let mut path = station(&first.from, &first.from_computer);
    for (number, hop) in (1..).zip(&chain.json.hops) {
        let protocol = match hop.protocol {
            HopProtocol::Ntlm if hop.local => Some("local"),
            HopProtocol::Kerberos => Some("Kerberos"),
            HopProtocol::Ntlm => Some("NTLM"),
            HopProtocol::CredSsp => Some("CredSSP"),
            HopProtocol::Unknown if chain.json.failing_hop.is_some_and(|at| at <= number) => None,
            HopProtocol::Unknown => Some("unknown"),
            HopProtocol::None => None,
        };
        let failure = match chain.json.failing_hop {
            Some(at) if at < number => Some("not reached"),
            Some(at) if at > number => None,
            Some(_) if chain.opens_no_session => Some("no session"),
            Some(_) if chain.json.verdict == ChainVerdict::Anonymous => Some("anonymous"),
            Some(_) => Some("refused"),
            None => None,
        };
        let arrow = Vec::from_iter(protocol.into_iter().chain(failure)).join(", ");
        path += &format!(" --{arrow}--> {}", station(&hop.to, &hop.to_computer));
    }
    answer.add(Statement::verbatim(LabelV1::Path, path));
    if chain.json.error.is_none() {
        answer.add_all(message(chain));
    }
}

/// Adds the faults that were read, and that are no causes.
pub(crate) fn add_warnings(answer: &mut Answer, chains: &[&DescribedChain]) {
    let mut seen = BTreeSet::new();
    let warnings =
        chains.iter().flat_map(|chain| &chain.json.warnings).filter(|warning| seen.insert(*warning));
    answer.state_first(MAX_WARNINGS, LabelV1::Warning, warnings.cloned());
}

/// Says how to repair what a check has shown, and how to get rid of its old result.
pub(crate) fn repairs(chain: &DescribedChain) -> Vec<Statement> {
    let checks = &chain.clauses.failed_checks;
    // A simulated fix has them among its steps.
    let cures = checks
        .iter()
        .filter(|_| recommended_fix(chain).is_none())
        .filter_map(|check| check.cure.as_ref())
        .map(|cure| Statement::new(LabelV1::Try, cure).not_simulated());
    let repeat = checks.first().map(|check| {
        let clause = format!(
            "after the repair, repeat the check{}, and import its command line and output",
            place(check.run_on.as_deref())
        );
        Statement::to_do(clause)
            .with_commands([CommandV1::on_server(&check.command)])
            .claiming_next(Priority::Objection)
    });
    cures.chain(repeat).collect()
}

fn message(chain: &DescribedChain) -> Option<Statement> {
    let condition =
        if chain.json.verdict == ChainVerdict::AsServiceAccount { "if it has no access: " } else { "" };
    Some(Statement::verbatim(LabelV1::Message, format!("{condition}{}", chain.json.message.as_ref()?)))
}

/// Returns a fix as numbered steps, followed by its side effects.
pub(crate) fn fix_with_warnings(chain: &DescribedChain, fix: &FixClauses, lead: &str) -> Vec<Statement> {
    let result = if chain.json.fixes.is_empty() { "every hop uses Kerberos" } else { &fix.result };
    let steps = Statement::proved(
        Proved::by_hop(),
        LabelV1::Fix,
        format!("{lead}after these steps, {result} (simulated)"),
    );
    let mut group = vec![steps.with_steps(fix.steps.clone())];
    group.extend(fix.cautions.iter().map(|caution| Statement::new(LabelV1::Warning, caution)));
    group
}

/// A fix that drops the user's identity is not recommended only because the better one waits for a port.
pub(super) fn recommended_fix(chain: &DescribedChain) -> Option<&FixClauses> {
    chain.clauses.fixes.first().filter(|_| !chain.clauses.awaits_port)
}

/// Names the unread facts with which a fix would fail, down to some odds.
pub(super) fn premises(fix: &FixClauses, least: Odds) -> Option<Statement> {
    let premises = fix.premises.iter().filter(|one| one.odds >= least);
    let nouns = without_repeats(premises.clone().map(|one| one.noun));
    let statement =
        Statement::new(LabelV1::Unknown, format!("the fix rests on unread facts: {}", nouns.join(", ")));
    let assumed = Vec::from_iter(premises.map(|one| one.assumed.as_str())).join("; ");
    (!nouns.is_empty()).then(|| statement.with_detail(format!("it assumes that {assumed}")))
}

pub(crate) fn handover(fix: &FixClauses) -> Statement {
    if fix.who.len() > MAX_NAMED_ADMINISTRATORS {
        return Statement::next(
            Priority::Proceed,
            "hand the fix to your administrators; --show fixes says who can do each step",
        )
        .on_page("hand the fix to your administrators");
    }
    Statement::next(Priority::Proceed, format!("hand the fix to {}", fix.who.join("; and to ")))
}

/// Adds the safest fix, and counts the others.
pub(super) fn add_fix(answer: &mut Answer, chain: &DescribedChain, best: &FixClauses, condition: &str) {
    let mut group = fix_with_warnings(chain, best, condition);
    if let others @ 1.. = chain.json.fixes.len().saturating_sub(1) {
        let has_transition = !best.allows_protocol_transition
            && chain.clauses.fixes.iter().any(|fix| fix.allows_protocol_transition);
        let example = if has_transition { ", including protocol transition" } else { "" };
        let count = format!("{}{example}", count_with_noun(others, "more option"));
        group.push(
            Statement::new(LabelV1::Or, count)
                .with_option("--show fixes")
                .weighing(Prominence::Count)
                .without_advice(),
        );
    }
    for (rank, (fix, clauses)) in chain.json.fixes.iter().zip(&chain.clauses.fixes).enumerate().skip(1) {
        // A switch in the client is often the quickest fix, so it is offered wherever it ranks.
        if rank <= MAX_ALTERNATIVE_FIXES || fix.edits.iter().all(|edit| edit.table == "client") {
            let other = Statement::new(LabelV1::Or, &clauses.change)
                .with_detail(format!("then {}", clauses.result))
                .with_details(clauses.cautions.clone());
            group.push(other.with_proof(Some(Proved::by_hop())).weighing(Prominence::SentenceOnly));
        }
    }
    answer.add_group(group);
    answer.add(handover(best));
}

/// Asks for the fact that a fix waits for.
pub(super) fn add_question(answer: &mut Answer, chain: &DescribedChain) {
    let Some(question) = &chain.json.question else { return };
    answer.add(Statement::new(LabelV1::Unknown, &question.text));
    // Only the output itself links a logon name to its common name.
    let clause = if question.key == Key::ServicePrincipalName.name() {
        "run this, save its command line and output, and add that file with --answer".to_owned()
    } else {
        format!(
            "look it up{}, and add it to the file as `{}`",
            place(question.run_on.as_deref()),
            question.key
        )
    };
    answer.add(
        Statement::to_do(clause)
            .with_commands([CommandV1::on_server(&question.command)])
            .claiming_next(Priority::Objection),
    );
}

/// Suggests the script that collects the facts about the chains of a file.
pub(super) fn suggest_collector(answer: &mut Answer, file: &str, purpose: &str) {
    let arguments = format!("hop {} --collector -o collect-chain.ps1", quote_argument(file));
    answer.suggest(
        Priority::Fetch,
        &format!("{purpose}; this writes a read-only script that collects the settings"),
        arguments,
    );
}

/// Adds the defaults that decide the result and are often wrong, each with its check. The closing line counts all.
pub(super) fn add_defaults(answer: &mut Answer, file: &str, chain: &DescribedChain) {
    let is_asked = |key: &str| chain.json.question.as_ref().is_some_and(|question| question.key == key);
    let defaults: Vec<_> = chain.doubtful_defaults.iter().filter(|default| !is_asked(default.key)).collect();
    let shown = match chain.clauses.fixes.first() {
        Some(fix) if fix.steps.len() >= STEPS_THAT_FILL_A_SCREEN => 0,
        _ if chain.json.verdict.is_success() && chain.json.kerberos_fix.is_none() => LIKELIEST_DEFAULTS,
        _ => 1,
    };
    for (rank, default) in defaults.iter().enumerate().take(LIKELIEST_DEFAULTS) {
        answer.add(default_with_check(default).weighing(if rank < shown {
            Prominence::Normal
        } else {
            Prominence::SentenceOnly
        }));
    }
    answer.add_all(other_assumptions(chain).map(|assumption| assumption.weighing(Prominence::Verbose)));
    if let Some(name) = example_name(file) {
        let copy = format!("example {} -o my.toml", quote_argument(name));
        answer.suggest(Priority::Fix, "this is an example; copy it, and put in your own names", copy);
        return;
    }
    let unread = recommended_fix(chain).and_then(|fix| premises(fix, Odds::Common));
    if !defaults.is_empty() || unread.is_some() || chain.clauses.needs_collector {
        suggest_collector(answer, file, "verify the assumptions first");
    }
    answer.add_all(unread);
}

fn default_with_check(default: &ChainDefaultV1) -> Statement {
    let clause = format!("{}; check{}", default.assumed, place(default.run_on.as_deref()));
    Statement::new(LabelV1::Assumed, clause).with_commands([CommandV1::on_server(&default.command)])
}

/// Returns the assumptions that no command checks. They follow the defaults in `assumed`.
fn other_assumptions(chain: &DescribedChain) -> impl Iterator<Item = Statement> {
    let others = chain.json.assumed.iter().skip(chain.json.defaults.as_ref().map_or(0, Vec::len));
    others.map(|clause| Statement::new(LabelV1::Assumed, clause))
}

/// Returns each default that decides the result, with its check.
pub(crate) fn defaults(chain: &DescribedChain) -> Vec<Statement> {
    chain.json.defaults.iter().flatten().map(default_with_check).collect()
}

/// Returns the message that users see, and everything that is assumed.
pub(crate) fn message_and_assumptions(chain: &DescribedChain) -> Vec<Statement> {
    message(chain).into_iter().chain(defaults(chain)).chain(other_assumptions(chain)).collect()
}

/// Returns the name by which `callboard example` knows a shipped file.
fn example_name(file: &str) -> Option<&str> {
    let path = file.strip_prefix(BUILT_IN_FILE_PREFIX)?;
    Some(path.rsplit('/').next().unwrap_or(path).trim_end_matches(".toml"))
}
