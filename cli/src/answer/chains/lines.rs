//! Line 1, the path, the fix and the assumptions of the worst chain of calls.

use callboard_sim::call_chain::{ChainVerdict, HopProtocol};
use callboard_validator::files::BUILT_IN_FILE_PREFIX;

use super::{describe_alternative_fix, describe_arrival, is_switch_in_client};
use crate::answer::{Answer, Headline, Priority};
use crate::json::chains::{ChainFixV1, ChainV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1, StepV1, ToneV1};
use crate::text::phrases::{display_host, quote_argument};

/// The number of deciding defaults that are shown for a chain that works.
const LIKELIEST_DEFAULTS: usize = 3;

pub(super) fn headline(worst: &ChainV1) -> Headline {
    match (worst.arrival, worst.failing_hop) {
        (ChainVerdict::Unknown, _) => Headline::new(ToneV1::Unknown, "UNKNOWN"),
        (arrival, _) if arrival.is_success() && worst.causes.is_empty() => {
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
    if let Some(message) = &chain.message {
        let condition =
            if chain.arrival == ChainVerdict::AsServiceAccount { "if it has no access: " } else { "" };
        answer.show(LineV1::verbatim(LabelV1::Message, format!("{condition}{message}")));
    }
}

/// Shows the safest fix as numbered steps, and says that there are others.
pub(super) fn show_fix(answer: &mut Answer, chain: &ChainV1, best: &ChainFixV1) {
    let steps = best
        .steps
        .iter()
        .map(|step| StepV1::new(&step.change, step.commands.iter().map(CommandV1::on_server)));
    let afterwards = best.refresh_steps.iter().cloned();
    let result = format!("after these steps {} (simulated)", describe_arrival(chain, best, ""));
    let mut lines = vec![LineV1::new(LabelV1::Fix, result).with_steps(steps.chain(afterwards))];
    lines.extend(best.cautions.iter().map(|caution| LineV1::new(LabelV1::Warning, caution)));
    let others = &chain.fixes[1..];
    for switch in others.iter().filter(|fix| is_switch_in_client(fix)) {
        let (remarks, text) = describe_alternative_fix(chain, best, switch);
        let mut line = LineV1::new(LabelV1::Or, text);
        line.text += &remarks;
        lines.push(line);
    }
    if !others.is_empty() {
        let count = if others.len() == 1 {
            "another fix".to_owned()
        } else {
            format!("{} other fixes", others.len())
        };
        lines.push(LineV1::new(LabelV1::Or, format!("{count} (--show fixes)")));
    }
    answer.layout.show_together(lines);
    answer.layout.propose(
        Priority::Proceed,
        LineV1::next(format!("have the fix applied by {}", best.who.join("; and "))),
    );
}

/// Shows the defaults that decide the result. If the chain works, they are where a real one fails, so each has
/// its check.
pub(super) fn show_defaults(answer: &mut Answer, file: &str, chain: &ChainV1) {
    let defaults = chain.defaults.as_deref().unwrap_or_default();
    let shown = if chain.arrival.is_broken() { 1 } else { LIKELIEST_DEFAULTS };
    for default in defaults.iter().take(shown) {
        let assumed =
            default.assumed.strip_suffix(&format!(" (`{}`)", default.key)).unwrap_or(&default.assumed);
        let place = default.run_on.as_ref().map(|computer| format!(" on {}", display_host(computer)));
        let text = format!("{assumed}; check{}", place.unwrap_or_default());
        answer.show(
            LineV1::new(LabelV1::Assumed, text).with_commands([CommandV1::on_server(&default.command)]),
        );
    }
    if let Some(name) = example_name(file) {
        let copy = CommandV1::callboard(format!("example {} -o my.toml", quote_argument(name)));
        let next =
            LineV1::next("this is an example; copy it, and put in your own names").with_commands([copy]);
        answer.layout.propose(Priority::Fix, next);
    } else if !defaults.is_empty() {
        let collect =
            CommandV1::callboard(format!("hop {} --collector -o collect-chain.ps1", quote_argument(file)));
        let text = "check what is assumed first; this writes a script that reads the facts";
        answer.layout.propose(Priority::Fetch, LineV1::next(text).with_commands([collect]));
    }
}

/// Returns the name by which `callboard example` knows a shipped file.
pub(super) fn example_name(file: &str) -> Option<&str> {
    let path = file.strip_prefix(BUILT_IN_FILE_PREFIX)?;
    Some(path.rsplit('/').next().unwrap_or(path).trim_end_matches(".toml"))
}
