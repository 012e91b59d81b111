//! Line 1, the path, the fix and the assumptions of the worst chain of calls.

use callboard_sim::call_chain::{ChainVerdict, HopProtocol};
use callboard_validator::files::BUILT_IN_FILE_PREFIX;

use super::checks::place;
use super::describe_arrival;
use crate::answer::{Answer, Headline, OldWeight, Priority};
use crate::json::chains::{ChainFixV1, ChainV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1, StepV1, ToneV1};
use crate::text::phrases::{display_host, quote_argument};

/// The number of deciding defaults that are shown for a chain that works.
const LIKELIEST_DEFAULTS: usize = 3;

pub(super) fn headline(worst: &ChainV1) -> Headline {
    match (worst.arrival, worst.failing_hop) {
        (ChainVerdict::Refused, _) if worst.question.is_some() => Headline::new(ToneV1::Unknown, "MAY FAIL"),
        (ChainVerdict::Unknown, _) => Headline::new(ToneV1::Unknown, "UNKNOWN"),
        (arrival, _) if arrival.is_success() && worst.causes.is_empty() && worst.doubts.is_empty() => {
            Headline::new(ToneV1::Good, "WORKS")
        }
        (arrival, _) if arrival.is_success() => Headline::new(ToneV1::Caution, "WORKS, BUT"),
        _ if worst.after_failover => Headline::new(ToneV1::Bad, "FAILS AFTER A FAILOVER"),
        (_, Some(hop)) => Headline::new(ToneV1::Bad, format!("FAILS AT HOP {hop}")),
        (_, None) => Headline::new(ToneV1::Bad, "FAILS"),
    }
}

/// Shows the way of a chain, and the message that its user would see.
pub(super) fn show_path(answer: &mut Answer, chain: &ChainV1) {
    let Some(first) = chain.hops.first() else { return };
    let station = |name: &str, computer: &str| format!("{} ({})", display_host(name), display_host(computer));
    let mut path = station(&first.from, &first.from_computer);
    for (number, hop) in (1..).zip(&chain.hops) {
        let protocol = match hop.over {
            HopProtocol::Ntlm if hop.local => Some("local"),
            HopProtocol::Kerberos => Some("Kerberos"),
            HopProtocol::Ntlm => Some("NTLM"),
            HopProtocol::CredSsp => Some("CredSSP"),
            HopProtocol::Unknown if chain.failing_hop.is_some_and(|at| at <= number) => None,
            HopProtocol::Unknown => Some("unknown"),
            HopProtocol::None => None,
        };
        let failure = match chain.failing_hop {
            Some(at) if at < number => Some("not reached"),
            Some(at) if at > number => None,
            Some(_) if chain.opens_no_session => Some("no session"),
            Some(_) if chain.arrival == ChainVerdict::Anonymous => Some("anonymous"),
            Some(_) => Some("refused"),
            None => None,
        };
        let arrow = Vec::from_iter(protocol.into_iter().chain(failure)).join(", ");
        path += &format!(" --{arrow}--> {}", station(&hop.to, &hop.to_computer));
    }
    answer.show(LineV1::verbatim(LabelV1::Path, path));
    if let Some(message) = &chain.message
        && chain.error.is_none()
    {
        let condition =
            if chain.arrival == ChainVerdict::AsServiceAccount { "if it has no access: " } else { "" };
        answer.show(LineV1::verbatim(LabelV1::Message, format!("{condition}{message}")));
    }
}

/// Shows the safest fix as numbered steps, and says that there are others.
pub(super) fn show_fix(answer: &mut Answer, chain: &ChainV1, best: &ChainFixV1, condition: &str) {
    let steps = best
        .steps
        .iter()
        .map(|step| StepV1::new(&step.change, step.commands.iter().map(CommandV1::on_server)));
    let afterwards = best.refresh_steps.iter().cloned();
    let result = if chain.fixes.is_empty() {
        format!("{condition}after these steps every call uses Kerberos (simulated)")
    } else {
        format!("{condition}after these steps {} (simulated)", describe_arrival(chain, best, ""))
    };
    let mut lines = vec![LineV1::new(LabelV1::Fix, result).with_steps(steps.chain(afterwards))];
    lines.extend(best.cautions.iter().map(|caution| LineV1::new(LabelV1::Warning, caution)));
    let others = chain.fixes.get(1..).unwrap_or_default();
    if !others.is_empty() {
        let count = if others.len() == 1 {
            "another fix".to_owned()
        } else {
            format!("{} other fixes", others.len())
        };
        lines.push(LineV1::new(LabelV1::Or, format!("{count} (--show fixes)")));
    }
    answer.show_together(lines);
    answer.propose(
        Priority::Proceed,
        LineV1::next(format!("have the fix applied by {}", best.who.join("; and "))),
    );
}

/// Asks for the fact that a fix waits for.
pub(super) fn show_question(answer: &mut Answer, chain: &ChainV1) {
    let Some(question) = &chain.question else { return };
    answer.show(LineV1::new(LabelV1::Unknown, &question.text));
    answer.detail(OldWeight::Note, [format!("callboard needs to know {}.", question.text)]);
    let text = format!(
        "Read it{}, and write it into the file as `{}`",
        place(question.run_on.as_deref()),
        question.key
    );
    answer.advise_command(Priority::Objection, &text, CommandV1::on_server(&question.command));
}

/// Returns the step that collects the facts about the chains of a file.
pub(super) fn collect(file: &str, purpose: &str) -> LineV1 {
    let command =
        CommandV1::callboard(format!("hop {} --collector -o collect-chain.ps1", quote_argument(file)));
    LineV1::next(format!("{purpose}; this writes a script that reads the facts")).with_commands([command])
}

/// Shows the defaults that decide the result and are often wrong, each with its check.
pub(super) fn show_defaults(answer: &mut Answer, file: &str, chain: &ChainV1) {
    let is_asked = |key: &str| chain.question.as_ref().is_some_and(|question| question.key == key);
    let defaults: Vec<_> = chain.doubtful_defaults.iter().filter(|default| !is_asked(default.key)).collect();
    let shown =
        if chain.arrival.is_success() && chain.kerberos_fix.is_none() { LIKELIEST_DEFAULTS } else { 1 };
    for default in defaults.iter().take(shown) {
        let text = format!("{}; check{}", default.assumed, place(default.run_on.as_deref()));
        answer.show(
            LineV1::new(LabelV1::Assumed, text).with_commands([CommandV1::on_server(&default.command)]),
        );
    }
    if let Some(name) = example_name(file) {
        let copy = CommandV1::callboard(format!("example {} -o my.toml", quote_argument(name)));
        let next =
            LineV1::next("this is an example; copy it, and put in your own names").with_commands([copy]);
        answer.propose(Priority::Fix, next);
    } else if !defaults.is_empty() {
        answer.propose(Priority::Fetch, collect(file, "check what is assumed first"));
    }
}

/// Returns the name by which `callboard example` knows a shipped file.
pub(super) fn example_name(file: &str) -> Option<&str> {
    let path = file.strip_prefix(BUILT_IN_FILE_PREFIX)?;
    Some(path.rsplit('/').next().unwrap_or(path).trim_end_matches(".toml"))
}
