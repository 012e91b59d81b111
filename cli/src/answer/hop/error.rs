//! The answer of `hop --error`: the causes of a message on the chain that it fits best.

use callboard_diagnosis::reference::messages::Entry;
use callboard_diagnosis::reference::messages::logon::explanation;
use callboard_plan::advice::Proved;
use callboard_sim::call_chain::{Odds, ReportedError, Symptom};
use callboard_text::count_with_noun;
use callboard_text::phrases::{join_list, quote_argument};
use callboard_validator::import::site_of_check;

use super::LeadChain;
use super::statements;
use crate::answer::chains::checks::place;
use crate::answer::chains::describe_owner_nodes;
use crate::answer::chains::described::{CauseKind, DescribedCause, DescribedChain, FaultClause, FixClauses};
use crate::answer::chains::error::{describe_other_meaning, rank_by_error};
use crate::answer::chains::questions::RUN_COLLECTOR;
use crate::answer::chains::wording::{display_server, service_on_server};
use crate::answer::{Answer, Headline, Priority, Prominence, Statement};
use crate::json::advice::AdviceV1;
use crate::json::chains::{ChainErrorV1, NextQuestionV1};
use crate::json::parts::{CommandV1, LabelV1, StepV1, ToneV1};

const MAX_CAUSES: usize = 3;
const MAX_LAST_CHECKS: usize = 3;

/// The way to hand the output of a question or a check back.
pub(crate) struct FollowUp {
    /// The file in which to save it.
    pub(crate) file: String,
    /// The arguments of the call that reads it, with the message and the earlier answers.
    pub(crate) arguments: String,
}

pub(crate) fn error_answer(
    file: &str,
    chains: &[DescribedChain],
    message: &str,
    reported: &ReportedError,
    follow_up: &FollowUp,
) -> Answer {
    let meant = rank_by_error(chains);
    let mut answer = match meant.first() {
        _ if reported.symptom == Symptom::Unknown => explanation(message)
            .map_or_else(unknown_message, |entry| unexplained_message(chains, Some(&entry))),
        None => unexplained_message(chains, explanation(message).as_ref()),
        Some((chain, error)) => {
            let mut answer = causes_answer(file, chain, error, reported.symptom, follow_up);
            answer.add_all(step_for_product(chain, message));
            if !chain.error_causes.first().is_some_and(|first| first.json.is_stated) {
                answer.state(LabelV1::Note, describe_other_meaning(reported));
            }
            let others = meant
                .iter()
                .filter(|(other, _)| other.json.path != chain.json.path && !other.json.after_failover)
                .count();
            if others > 0 {
                let others = count_with_noun(others, "other chain");
                let note = format!("the message also fits {others}; select one with --client and --target");
                answer.state(LabelV1::Note, [note]);
            }
            answer
        }
    };
    answer.basis = format!("Simulated from {file} and your message; nothing was changed.");
    answer
}

/// Returns the chain that [`error_answer`] is about.
pub(crate) fn find_lead(chains: &[DescribedChain]) -> Option<LeadChain<'_>> {
    let (chain, _) = *rank_by_error(chains).first()?;
    Some(LeadChain { chain, has_causes: false, fix: fix_of_first_cause(chain) })
}

fn fix_of_first_cause(chain: &DescribedChain) -> Option<&FixClauses> {
    let first = chain.error_causes.first()?;
    statements::recommended_fix(chain)
        .or(chain.clauses.kerberos_fix.as_ref())
        .filter(|_| first.kind == CauseKind::Simulated || first.is_read)
}

/// Returns the step that Power BI Report Server needs beyond a simulated fix. A chain has one kind for both report
/// servers, so only the message tells them apart (`chains:C-63`).
fn step_for_product(chain: &DescribedChain, message: &str) -> Option<Statement> {
    const OF_POWER_BI: &str = "report server: Analysis Services";
    let is_included = statements::recommended_fix(chain).is_some_and(|fix| fix.allows_protocol_transition);
    let step = "this message is from Power BI Report Server, whose reports also need protocol transition: on the \
                Delegation tab of its service account, choose \"Use any authentication protocol\"";
    (!is_included && explanation(message)?.id == OF_POWER_BI).then(|| Statement::new(LabelV1::Caution, step))
}

pub(super) fn unknown_message() -> Answer {
    let headline = Headline::new(ToneV1::Unknown, "UNKNOWN MESSAGE");
    let mut answer =
        Answer::new(headline.saying("callboard does not recognize this message as a logon error"));
    answer.add(Statement::new(
        LabelV1::Note,
        "it may only wrap the real error; look for an inner exception, or check the server's log",
    ));
    answer.suggest(Priority::Fetch, "search all known messages", "explain \"MESSAGE\"");
    answer
}

/// Lists what the file shows, for a known message that fits none of its calls.
fn unexplained_message(chains: &[DescribedChain], entry: Option<&Entry>) -> Answer {
    let headline = Headline::new(ToneV1::Unknown, "UNKNOWN");
    let mut answer =
        Answer::new(headline.saying("the message is unexplained: no call in the file is known to give it"));
    answer.state(LabelV1::Note, entry.map(|entry| format!("in general, it means that {}", entry.title)));
    if let Some(chain) = chains.iter().min_by_key(|chain| chain.json.causes.is_empty()) {
        statements::add_path(&mut answer, chain);
        let faults = chain.json.causes.iter().map(|cause| {
            vec![Statement::verbatim(LabelV1::Warning, format!("The file shows another problem. {cause}"))]
        });
        answer.add_first(MAX_CAUSES, faults.collect());
        statements::add_warnings(&mut answer, &[chain]);
    }
    answer.suggest(Priority::Fetch, "see the usual causes of the message", "explain \"MESSAGE\"");
    answer
}

fn causes_answer(
    file: &str,
    chain: &DescribedChain,
    error: &ChainErrorV1,
    symptom: Symptom,
    follow_up: &FollowUp,
) -> Answer {
    let verdict = match chain.json.failing_hop {
        _ if symptom == Symptom::UsesNtlm => Headline::new(ToneV1::Caution, "USES NTLM"),
        Some(hop) => Headline::new(ToneV1::Bad, format!("FAILS AT HOP {hop}")),
        None => Headline::new(ToneV1::Bad, "FAILS"),
    };
    let owners = describe_owner_nodes(chain).map_or_default(|owners| format!(", with {owners}"));
    let mut answer = Answer::new(verdict.saying(summarize(chain, error, symptom) + &owners));
    statements::add_path(&mut answer, chain);
    add_other_faults(&mut answer, chain);
    statements::add_warnings(&mut answer, &[chain]);
    let Some(first) = chain.error_causes.first() else {
        answer.add(Statement::new(
            LabelV1::Cause,
            "the file rules out every cause that callboard knows, so it may be out of date",
        ));
        statements::suggest_collector(&mut answer, file, "update the file");
        return answer;
    };
    let fix = fix_of_first_cause(chain);
    let question = chain.json.next_question.as_ref();
    let is_cause_open = chain.is_cause_open;
    add_causes(&mut answer, &chain.error_causes, question.is_none(), is_cause_open);
    let shows_fix = question.is_none() || first.json.is_stated && !is_cause_open;
    // The unread facts stand beside the steps, which an assumed cause has only with `-v`.
    let prominence = if first.json.is_stated { Prominence::Normal } else { Prominence::Verbose };
    let premises = fix.filter(|_| shows_fix).and_then(|fix| statements::premises(fix, Odds::Rare));
    answer.add_all(premises.map(|one| one.weighing(prominence)));

    let condition = if first.json.is_stated { "" } else { "for cause 1: " };
    match fix {
        // No change is proposed on a guess while a question can settle it.
        Some(fix) if is_cause_open || !first.json.is_stated => {
            let group = statements::fix_with_warnings(chain, fix, condition);
            answer.add_group(group.into_iter().map(|one| one.weighing(Prominence::Verbose)).collect());
            let brief = Statement::proved(
                Proved::by_hop(),
                LabelV1::Fix,
                format!("{condition}{}; -v shows the steps and their risks", fix.change),
            )
            .on_page(format!("{condition}{}", fix.change));
            answer.add_all(question.is_none().then(|| brief.weighing(Prominence::Count).without_advice()));
        }
        Some(fix) if question.is_some() => {
            answer.add(Statement::new(
                LabelV1::Caution,
                "answer the question below before you change or restart anything",
            ));
            statements::add_fix(&mut answer, chain, fix, "unless the answer shows another fault, ");
        }
        Some(fix) if chain.error_causes.iter().any(is_unconfirmed_fault) => {
            answer.add(Statement::new(
                LabelV1::Caution,
                "check each possible cause above first, because the fix may change",
            ));
            statements::add_fix(&mut answer, chain, fix, condition);
        }
        Some(fix) => statements::add_fix(&mut answer, chain, fix, condition),
        None => {}
    }
    for (number, cause) in (1..).zip(&chain.error_causes) {
        let weight = if (number == 1 || cause.json.is_stated) && fix.is_none() && !is_cause_open {
            Prominence::Normal
        } else {
            Prominence::Verbose
        };
        answer.add_group(fix_for_cause(number, cause).into_iter().map(|one| one.weighing(weight)).collect());
    }
    if chain.clauses.needs_collector && !question.is_some_and(|question| question.needs_collector) {
        let clause = "only the collector reads other domains and resource-based delegation; add its output with --answer";
        let commands = [write_collector(file), CommandV1::on_server(RUN_COLLECTOR)];
        let request = Statement::to_do(clause).with_commands(commands);
        answer.add(if question.is_none() { request.claiming_next(Priority::Fetch) } else { request });
    }
    if let Some(question) = question {
        let port = chain.json.question.iter().filter(|_| chain.clauses.awaits_port && !is_cause_open);
        answer.state(LabelV1::Unknown, port.map(|port| port.text.clone()));
        ask(&mut answer, file, question, follow_up);
        return answer;
    }
    statements::add_question(&mut answer, chain);
    if !first.json.is_stated || fix.is_none() {
        add_next_step(&mut answer, first, follow_up);
    } else {
        answer.add_all(fix.and_then(|fix| last_checks(fix, follow_up)));
    }
    answer
}

/// Warns of every stated fault that is no cause of the message, and of one that is only assumed.
fn add_other_faults(answer: &mut Answer, chain: &DescribedChain) {
    let warn = |fault: &FaultClause| {
        let lead = if fault.is_fact { "the file shows" } else { "there may be" };
        let command = fault.command.clone().filter(|_| chain.json.next_question.is_none());
        vec![
            Statement::new(LabelV1::Warning, format!("{lead} another problem: {}", fault.text))
                .with_commands(command),
        ]
    };
    let (read, assumed): (Vec<_>, Vec<_>) =
        chain.clauses.other_faults.iter().partition(|fault| fault.is_read);
    answer.add_first(read.len().max(1), read.into_iter().chain(assumed).map(warn).collect());
}

/// Whether the simulated chain has a cause, and its fix covers it, although it is no fact.
fn is_unconfirmed_fault(cause: &DescribedCause) -> bool {
    !cause.json.is_stated && (cause.kind == CauseKind::Simulated || cause.is_read)
}

fn write_collector(file: &str) -> CommandV1 {
    CommandV1::callboard(format!("hop {} --collector -o collect-chain.ps1", quote_argument(file)))
}

/// Offers the checks of the unread facts that no question has settled, as far as `--answer` can judge them.
fn last_checks(fix: &FixClauses, follow_up: &FollowUp) -> Option<Statement> {
    let readable = fix.premises.iter().filter(|one| site_of_check(&one.command).is_some());
    let steps = Vec::from_iter(readable.take(MAX_LAST_CHECKS).map(|one| {
        let output = one.good_output.map_or_default(|good| format!(" ({good} is good)"));
        StepV1::new(
            format!("check{} that {}{output}", place(one.run_on.as_deref()), one.assumed),
            [CommandV1::on_server(&one.command)],
        )
    }));
    if steps.is_empty() {
        return None;
    }
    let clause = format!(
        "before you change or restart anything, run these checks; to have them judged, save them with their output and add --answer {}",
        follow_up.file
    );
    Some(Statement::to_do(clause).with_steps(steps))
}

fn add_next_step(answer: &mut Answer, first: &DescribedCause, follow_up: &FollowUp) {
    let clause = match first.kind {
        CauseKind::Message => {
            return answer.suggest(
                Priority::Proceed,
                "see the commands and the sources",
                "explain \"MESSAGE\"",
            );
        }
        CauseKind::Check(_) if first.json.is_stated => "apply the fix, and try the logon again".to_owned(),
        _ if first.json.is_stated => "confirm the cause first, with its command above".to_owned(),
        _ if site_of_check(&first.json.command).is_some() => {
            let clause =
                format!("run check 1, save its command line and output as {}, then run", follow_up.file);
            return answer.suggest(Priority::Fetch, &clause, &follow_up.arguments);
        }
        _ if first.is_read => "run check 1, and add what it shows to the file".to_owned(),
        CauseKind::Check(Some(kind)) => format!(
            "run check 1 and judge it yourself; if it is good, add a [[logon-check]] with `kind = \"{}\"` and `passed = true` to the file",
            kind.name()
        ),
        CauseKind::Check(None) | CauseKind::Simulated | CauseKind::Key => {
            format!("run check 1, and add what it shows to the file as `{}`", first.json.id)
        }
    };
    answer.add(Statement::next(Priority::Fetch, clause));
}

fn ask(answer: &mut Answer, file: &str, question: &NextQuestionV1, follow_up: &FollowUp) {
    let preparation = question.needs_collector.then(|| write_collector(file));
    let commands = preparation.into_iter().chain(question.command.lines().map(CommandV1::on_server));
    answer.add(Statement::to_do(format!("{} (read-only)", question.text)).with_commands(commands));
    let clause =
        format!("save the output as {} (an empty file skips the question), then run", follow_up.file);
    answer.suggest(Priority::Fetch, &clause, &follow_up.arguments);
}

fn summarize(chain: &DescribedChain, error: &ChainErrorV1, symptom: Symptom) -> String {
    let hop = match (chain.json.failing_hop, &error.hops[..]) {
        (Some(hop), _) | (None, &[hop]) => &chain.json.hops[hop - 1],
        (None, hops) => {
            let describe = |number: &usize| {
                let hop = &chain.json.hops[number - 1];
                format!(
                    "hop {number} ({} to {})",
                    display_server(&hop.from_computer),
                    display_server(&hop.to_computer)
                )
            };
            return format!("the message comes from {}", join_list(hops.iter().map(describe), "or"));
        }
    };
    let from = display_server(&hop.from_computer);
    let to = service_on_server(&hop.to, &hop.to_computer);
    match symptom {
        Symptom::UsesNtlm => format!("the logon from {from} to {to} works, but not with Kerberos"),
        Symptom::Anonymous => {
            format!("{from} cannot pass the user's credentials to {}", display_server(&hop.to_computer))
        }
        Symptom::NoLoginMapping => format!("{from} has no credentials to use for {to}"),
        Symptom::LoginFailed | Symptom::Forbidden
            if chain.error_causes.first().is_none_or(|first| first.kind != CauseKind::Message) =>
        {
            format!("{to} authenticates the caller from {from}, but denies that account access")
        }
        _ => format!("the logon from {from} to {to} fails"),
    }
}

/// Lists the likeliest causes. While a question is open, their checks are left to `-v`.
fn add_causes(answer: &mut Answer, causes: &[DescribedCause], shows_checks: bool, is_open: bool) {
    let instruction = |cause: &DescribedCause| {
        format!("check{} for {}", place(cause.json.run_on.as_deref()), cause.json.confirmed_by)
    };
    let check = |cause: &DescribedCause| {
        // What a check or the message has shown is not asked for again.
        if cause.kind == CauseKind::Message || cause.json.is_stated && cause.kind != CauseKind::Simulated {
            return StepV1::new(&cause.json.text, []);
        }
        let clause = if cause.json.is_stated {
            format!("{}; to confirm{}", cause.json.text, place(cause.json.run_on.as_deref()))
        } else {
            format!("{}; {}", cause.json.text, instruction(cause))
        };
        StepV1::new(clause, [CommandV1::on_server(&cause.json.command)])
    };
    let is_settled = !is_open && (causes[0].json.is_stated || causes[0].kind == CauseKind::Message);
    let is_shown = |cause: &&DescribedCause| {
        cause.odds > Odds::Remote && (cause.json.is_stated || cause.kind == CauseKind::Message || !is_settled)
    };
    let read = causes.iter().rposition(|cause| cause.is_read).map_or(0, |last| last + 1);
    let shown = causes.iter().take(MAX_CAUSES.max(read)).take_while(is_shown).count().max(1);
    // A count would take as much room as the one line that it hides.
    let shown = if is_open && causes.len() == shown + 1 { causes.len() } else { shown };
    let lead = match causes {
        [first, ..] if first.kind == CauseKind::Message => "according to the message",
        _ if is_settled => "according to the facts that you gave",
        [_] => "the only one that fits",
        _ => "most likely first",
    };
    let has_rest = shown < causes.len() && !is_settled;
    let rest = if has_rest { format!("; {} more", causes.len() - shown) } else { String::new() };
    let steps = causes[..shown]
        .iter()
        .map(|cause| if shows_checks { check(cause) } else { StepV1::new(&cause.json.text, []) });
    let mut group = vec![
        Statement::new(LabelV1::Cause, format!("{lead}{rest}"))
            .with_steps(steps)
            .pointing_to_details(has_rest),
    ];
    for (number, cause) in
        (1..).zip(&causes[..shown]).filter(|(_, cause)| !shows_checks && !cause.json.command.is_empty())
    {
        let statement = Statement::new(LabelV1::Cause, format!("for cause {number}, {}", instruction(cause)));
        group.push(
            statement
                .with_commands([CommandV1::on_server(&cause.json.command)])
                .weighing(Prominence::Verbose),
        );
    }

    let mut hidden = 0;
    for (number, cause) in (1..).zip(causes).skip(shown) {
        let StepV1 { text, commands, .. } = check(cause);
        let label = if is_settled && !cause.json.is_stated { "possible: " } else { "" };
        let statement =
            Statement::new(LabelV1::Cause, format!("({number}) {label}{text}")).with_commands(commands);
        let has_line = cause.is_read || causes[0].json.is_stated && is_settled && is_unconfirmed_fault(cause);
        hidden += usize::from(!has_line);
        group.push(if has_line { statement } else { statement.weighing(Prominence::Verbose) });
    }

    // The checks are work for the reader, so scripts find them in `to_do`.
    let count =
        Statement::new(LabelV1::Cause, count_with_noun(hidden, "other possible cause")).with_option("-v");
    let count = (is_settled && hidden > 0).then(|| count.weighing(Prominence::Count).without_advice());
    answer.add_group(
        group.into_iter().map(|cause| cause.with_advice(AdviceV1::default())).chain(count).collect(),
    );
}

fn fix_for_cause(number: usize, cause: &DescribedCause) -> Vec<Statement> {
    let Some(change) = &cause.json.cure else { return Vec::new() };
    let clause = format!("for cause {number}: {change}");
    let fix = if cause.json.table.is_some() {
        Statement::proved(Proved::by_hop(), LabelV1::Fix, format!("{clause} (simulated)"))
    } else {
        Statement::new(LabelV1::Try, clause).not_simulated()
    };
    let warnings = cause.caution_clauses.iter().map(|caution| Statement::new(LabelV1::Warning, caution));
    [fix].into_iter().chain(warnings).collect()
}
