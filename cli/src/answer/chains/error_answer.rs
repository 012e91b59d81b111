//! The answer of `hop --error`: the causes of a message on the chain that it fits best.

use callboard_sim::call_chain::{Odds, ReportedError, Symptom};

use super::checks::place;
use super::wording::format_chain_path;
use super::{describe_owner_nodes, lines};
use crate::answer::{Answer, Headline, OldWeight, Priority};
use crate::json::chains::{ChainErrorV1, ChainV1, ErrorCauseV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1, StepV1, ToneV1};
use crate::text::count_with_noun;
use crate::text::phrases::{display_host, join_list, quoted_name};

/// The most causes that fit a screen, alone and beside the steps of a fix.
const MAX_CAUSES: usize = 7;
const MAX_CAUSES_BESIDE_FIX: usize = 4;

/// Lists the chains that the message can be about, beginning with the one that explains it best.
pub(crate) fn rank_by_error(chains: &[ChainV1]) -> Vec<(&ChainV1, &ChainErrorV1)> {
    let mut meant: Vec<_> = chains.iter().filter_map(|chain| Some((chain, chain.error.as_ref()?))).collect();
    meant.sort_by_key(|(chain, error)| (!error.simulated, error.causes.is_empty(), chain.after_failover));
    meant
}

pub(crate) fn error_answer(file: &str, chains: &[ChainV1], reported: &ReportedError) -> Answer {
    let meant = rank_by_error(chains);
    let mut answer = match meant.first() {
        _ if reported.symptom == Symptom::Unknown => unknown_message(),
        None => no_such_call(reported),
        Some((chain, error)) => {
            let mut answer = show_causes(file, chain, error, reported.symptom);
            let others =
                meant.iter().filter(|(other, _)| other.path != chain.path && !other.after_failover).count();
            if others > 0 {
                let others = count_with_noun(others, "other chain");
                answer.note(format!(
                    "The message can also be about {others}; choose with --client and --target."
                ));
            }
            answer
        }
    };
    answer.basis = format!("Simulated from {file} and your message; nothing was changed.");
    answer
}

fn unknown_message() -> Answer {
    let mut answer = Answer::of_sentence("callboard does not know this message as a logon error.");
    answer.head(Headline::new(ToneV1::Unknown, "UNKNOWN MESSAGE"));
    answer.note("It may only wrap the real error; look for an inner one, or for one in the server's log.");
    answer.advise_command(
        Priority::Fetch,
        "Look it up among all messages",
        CommandV1::callboard("explain \"MESSAGE\""),
    );
    answer
}

fn no_such_call(reported: &ReportedError) -> Answer {
    let mut answer = Answer::of_sentence("No call in the file can give this message.");
    answer.head(Headline::new(ToneV1::Unknown, "UNKNOWN"));
    if !reported.targets.is_empty() {
        let kinds = join_list(reported.targets.iter().map(|kind| kind.properties().name.to_owned()), "or");
        answer.say_as(
            LabelV1::Cause,
            OldWeight::Note,
            [format!("It comes from a Windows logon at a service of the kind {kinds}.")],
        );
    }
    answer.advise("Add the service that refuses the logon to the file, with the call to it.");
    answer
}

fn show_causes(file: &str, chain: &ChainV1, error: &ChainErrorV1, symptom: Symptom) -> Answer {
    let mut answer = Answer::of_sentence(summarize(chain, error, symptom));
    answer.head(match chain.failing_hop {
        _ if symptom == Symptom::UsesNtlm => Headline::new(ToneV1::Caution, "USES NTLM"),
        Some(hop) => Headline::new(ToneV1::Bad, format!("FAILS AT HOP {hop}")),
        None => Headline::new(ToneV1::Bad, "FAILS"),
    });
    lines::show_path(&mut answer, chain);
    let other = error.other_faults.first().map(|fault| format!("The file shows a further problem. {fault}"));
    answer.say_as(LabelV1::Warning, OldWeight::Note, other);
    let Some(first) = error.causes.first() else {
        answer.say_as(
            LabelV1::Cause,
            OldWeight::Note,
            ["The file rules out each cause that callboard knows, so it may be out of date.".to_owned()],
        );
        answer.propose(Priority::Fetch, lines::collect(file, "bring the file up to date"));
        return answer;
    };
    let fix = chain.fixes.first().or(chain.kerberos_fix.as_ref());
    list_causes(&mut answer, &error.causes, if fix.is_some() { MAX_CAUSES_BESIDE_FIX } else { MAX_CAUSES });
    lines::show_question(&mut answer, chain);
    if let Some(fix) = fix {
        lines::show_fix(&mut answer, chain, fix, if first.is_stated { "" } else { "if it is cause 1, " });
    } else if let Some(cure) = &first.cure {
        let basis = if first.table.is_some() { "simulated" } else { "not simulated" };
        answer.show(LineV1::verbatim(LabelV1::Fix, format!("if it is cause 1, {cure} ({basis})")));
        answer.say_as(LabelV1::Warning, OldWeight::Note, first.cautions.iter().cloned());
    }
    if error.causes.iter().any(|cause| cause.table.is_some() && !cause.is_stated)
        && lines::example_name(file).is_none()
    {
        answer.propose(Priority::Fetch, lines::collect(file, "confirm the cause before you change anything"));
    } else if !first.is_stated || fix.is_none() {
        answer.propose(Priority::Fetch, LineV1::next("confirm the cause first, with its command"));
    }
    answer
}

fn summarize(chain: &ChainV1, error: &ChainErrorV1, symptom: Symptom) -> String {
    let owners = describe_owner_nodes(chain).map(|owners| format!(", with {owners}")).unwrap_or_default();
    let hop = match (chain.failing_hop, &error.hops[..]) {
        (Some(hop), _) | (None, &[hop]) => &chain.hops[hop - 1],
        (None, hops) => {
            let hops = join_list(hops.iter().map(usize::to_string), "or");
            return format!(
                "The message comes from hop {hops} of {}{owners}.",
                format_chain_path(&chain.path)
            );
        }
    };
    let from = display_host(&hop.from);
    let to = quoted_name(&hop.to);
    match symptom {
        Symptom::UsesNtlm => format!("{from} logs on to {to}, but not with Kerberos{owners}."),
        Symptom::Anonymous => format!("{from} reaches {to} without the user's credentials{owners}."),
        Symptom::LoginFailed | Symptom::Forbidden => {
            format!("{to} knows who calls, and does not let that account in{owners}.")
        }
        _ => format!("{from} cannot log on to {to}{owners}."),
    }
}

fn list_causes(answer: &mut Answer, causes: &[ErrorCauseV1], limit: usize) {
    let text = |cause: &ErrorCauseV1| match &cause.run_on {
        Some(computer) => format!("{};{}", cause.text, place(Some(computer))),
        None => cause.text.clone(),
    };
    let shown = causes.iter().take(limit).filter(|cause| cause.odds > Odds::Remote).count().max(1);
    let steps =
        causes[..shown].iter().map(|cause| StepV1::new(text(cause), [CommandV1::on_server(&cause.command)]));
    let lead = match causes {
        [first, ..] if first.is_stated => "as the file states it, with the command that confirms it",
        [_] => "the only one that fits, with the command that confirms it",
        _ => "the likeliest first, each with the command that confirms it",
    };
    let rest = if shown < causes.len() {
        format!(" ({} more with -v)", causes.len() - shown)
    } else {
        String::new()
    };
    answer.show(LineV1::new(LabelV1::Cause, format!("{lead}{rest}")).with_steps(steps));
    for (number, cause) in (1..).zip(causes) {
        let cure = cause.cure.as_ref().map(|cure| format!(" If so, {cure}.")).unwrap_or_default();
        let place = place(cause.run_on.as_deref());
        answer.advise_in_detail(format!(
            "Cause {number}: {}.{cure} Check{place}: {}",
            cause.text, cause.command
        ));
    }
}
