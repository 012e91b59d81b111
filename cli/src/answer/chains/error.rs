//! Words the causes of a message on one chain: those that the simulation gives, and the rows of the table.

use callboard_diagnosis::chains::causes::{Evidence, RankedCause, common_rows};
use callboard_diagnosis::reference::messages::Entry;
use callboard_diagnosis::reference::symptoms::commands::READ_CLOCK;
use callboard_diagnosis::reference::symptoms::{Finding, LogonCause, Place, Restart, Situation};
use callboard_sim::call_chain::{ChainAnswer, ReportedError, Symptom};
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::call::short_host_name;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_text::phrases::to_sentence;
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_validator::document::keys::Key;

use super::causes::READ_TRUSTS;
use super::checks::{Check, confirming_output, output_of_default};
use super::cmdlets::{account_cmdlet, spn_to_search, sql_address};
use super::described::{CauseKind, DescribedCause, DescribedChain};
use super::fixes::describe_fix;
use super::wording::{CallChainDescriber, format_account, truncate_identifier};
use crate::json::chains::{ChainErrorV1, ErrorCauseV1};

pub(super) fn describe_ranked_cause(answer: &ChainAnswer, ranked: &RankedCause<'_>) -> DescribedCause {
    let (mut json, caution_clauses) = describe_evidence(answer, ranked);
    json.cautions = caution_clauses.iter().map(|caution| to_sentence(caution)).collect();
    json.is_stated = ranked.is_proved();
    let kind = match &ranked.evidence {
        Evidence::Simulated { .. } => CauseKind::Simulated,
        Evidence::OtherValue { .. } | Evidence::OtherAccount { .. } | Evidence::OtherAddress { .. } => {
            CauseKind::Key
        }
        Evidence::Row { row, .. } => CauseKind::Check(row.kind()),
        Evidence::Message { .. } => CauseKind::Message,
    };

    DescribedCause {
        json: with_condition(json, answer, ranked),
        kind,
        odds: ranked.odds,
        is_read: ranked.is_read(),
        caution_clauses,
    }
}

/// Adds the condition of a cause. Once the fault itself was read, the check is that of the condition.
fn with_condition(mut cause: ErrorCauseV1, answer: &ChainAnswer, ranked: &RankedCause<'_>) -> ErrorCauseV1 {
    let Some(condition) = ranked.condition() else { return cause };
    let chain = CallChainDescriber::of(answer);

    match &ranked.evidence {
        Evidence::Simulated { chain: simulated, cause: fault, .. } if simulated.rests_on_default(fault) => {
            cause
                .text
                .extend(condition.is_about_service_account().then(|| chain.describe_condition(&condition)));
            return cause;
        }
        Evidence::OtherAccount { .. } => {
            cause.text.insert_str(0, "if the service uses its computer's account: ");
        }
        _ => cause.text += &chain.describe_condition(&condition),
    }

    let (check, confirmed_by) = match condition.fact() {
        Some((owner, fact)) => (chain.describe_fact(&owner, fact).check, output_of_default(fact)),
        None => (Check { command: READ_TRUSTS.to_owned(), run_on: None }, "no trust with that domain"),
    };
    ErrorCauseV1 { command: check.command, run_on: check.run_on, confirmed_by, ..cause }
}

/// Words a cause, and returns the risks of its cure beside it.
fn describe_evidence(answer: &ChainAnswer, ranked: &RankedCause<'_>) -> (ErrorCauseV1, Vec<String>) {
    let chain = CallChainDescriber::of(answer);
    let mut cautions = Vec::new();
    let described = match &ranked.evidence {
        Evidence::Simulated { chain, cause, owner, fact, .. } => {
            let chain = CallChainDescriber::of_chain(*chain);
            let mut described = chain.cause_from_fact(owner, *fact, ranked, chain.describe_fault(cause));
            if cause.is_unstated_trust() {
                READ_TRUSTS.clone_into(&mut described.command);
                described.run_on = None;
                described.confirmed_by = "IntraForest : False, or no such trust";
            }
            described
        }
        Evidence::OtherValue { variant, earlier_ntlm_hop, fix, uncovers } => {
            let tried = CallChainDescriber { call_route: &variant.route, outcome: &variant.outcome, ..chain };
            let mut text = tried.describe_fact(&variant.owner, variant.fact).otherwise;
            if let Some(fault) = uncovers {
                text = format!("{}; this assumes that {text}", tried.describe_fault(fault));
            } else if let Some(hop) = earlier_ntlm_hop {
                text += &format!("; hop {} then uses NTLM", hop + 1);
            }
            let mut cause = chain.cause_from_fact(&variant.owner, variant.fact, ranked, text);
            if uncovers.is_some() {
                cause.confirmed_by = "Negotiate";
            }
            cause.message.clone_from(&variant.outcome.error_message);
            if let Some((_, fix)) = fix.map(|fix| describe_fix(answer, fix, &[], &[])) {
                cause.cure = Some(fix.change);
                cautions = fix.cautions;
            }
            cause
        }
        Evidence::OtherAccount { chain, cause, owner, fact, .. } => {
            let tried = CallChainDescriber::of_chain(*chain);
            tried.cause_from_fact(owner, *fact, ranked, tried.describe_fault(cause))
        }
        Evidence::OtherAddress { owner, fact } => {
            let text = format!(
                "the SPNs in the directory suggest another port or name, but callboard assumes that {}",
                chain.describe_fact(owner, *fact).assumed
            );
            chain.cause_from_fact(owner, *fact, ranked, text)
        }
        Evidence::Row { row, call, .. } => describe_row(row, call),
        Evidence::Message { entry, .. } => describe_reason(entry, ranked),
    };
    (described, cautions)
}

impl CallChainDescriber<'_> {
    fn cause_from_fact(
        self,
        owner: &FactOwner,
        fact: ChainFact,
        ranked: &RankedCause<'_>,
        text: String,
    ) -> ErrorCauseV1 {
        let check = self.describe_fact(owner, fact).check;
        let (table, name, number) = self.locate_table(owner);
        ErrorCauseV1 {
            id: Key::of_fact(fact).name(),
            table: Some(table),
            name,
            number,
            hop: ranked.hop + 1,
            text,
            command: check.command,
            run_on: check.run_on,
            message: self.outcome.error_message.clone(),
            cure: None,
            confirmed_by: confirming_output(fact),
            cautions: Vec::new(),
            is_stated: false,
        }
    }
}

/// The message is its own proof, so this cause has no check.
fn describe_reason(entry: &Entry, ranked: &RankedCause<'_>) -> ErrorCauseV1 {
    ErrorCauseV1 {
        id: ranked.id(),
        table: None,
        name: None,
        number: None,
        hop: ranked.hop + 1,
        text: format!("{}. {}", entry.title, entry.cause.trim_end_matches('.')),
        command: String::new(),
        run_on: None,
        message: None,
        cure: Some(entry.fix.trim_end_matches('.').to_owned()),
        confirmed_by: "",
        cautions: Vec::new(),
        is_stated: false,
    }
}

pub(super) fn describe_row(row: &LogonCause, call: &Situation<'_>) -> ErrorCauseV1 {
    let in_text = |placeholder: &str| truncate_identifier(&name_of(placeholder, call));
    let in_command = |placeholder: &str| {
        command_of(placeholder, call).unwrap_or_else(|| literal(&name_of(placeholder, call)))
    };
    let (place, command) = row.check;
    let run_on = match place {
        Place::Caller => Some(name_of("caller", call)),
        Place::Server => Some(name_of("server", call)),
        Place::Anywhere => None,
    };
    let check = Check { command: fill(command, &in_command), run_on }.traceable(call.route);
    let restart = match row.restart() {
        Some(Restart::Service) => "; then restart the service",
        Some(Restart::Server) => "; then restart {server}",
        None => "",
    };
    let mut text = fill(row.text, &in_text);
    if let Finding::Proved(Some(detail)) = row.finding(call) {
        text += &format!(" ({})", truncate_identifier(&detail));
    }
    ErrorCauseV1 {
        id: row.id,
        table: None,
        name: None,
        number: None,
        hop: call.hop + 1,
        text,
        command: check.command,
        run_on: check.run_on,
        message: None,
        cure: Some(describe_cure(row, call) + &fill(restart, &in_text)),
        confirmed_by: row.sign,
        cautions: Vec::new(),
        is_stated: false,
    }
}

/// Words the cure of a row without its restart.
pub(super) fn describe_cure(row: &LogonCause, call: &Situation<'_>) -> String {
    fill(row.cure, &|placeholder| truncate_identifier(&name_of(placeholder, call)))
}

/// Lists the common causes of a message for a reader without a chain, those without a condition first.
pub(crate) fn common_causes(error: &ReportedError) -> Vec<String> {
    let general = |placeholder: &str| {
        match placeholder {
            "caller" => "the client",
            "server" => "the server",
            "host" => "the server's name",
            "user" | "arrived" => "the user",
            "key" => "the service account",
            _ => "the SPN",
        }
        .to_owned()
    };
    let describe = |row: &LogonCause| match row.only {
        "" => fill(row.text, &general),
        only => format!("{only}: {}", fill(row.text, &general)),
    };
    common_rows(error.symptom).into_iter().map(describe).collect()
}

/// Words the second meaning of a message, for `hop` and `explain` alike.
pub(crate) fn describe_other_meaning(error: &ReportedError) -> Option<String> {
    const MEANINGS: [(Symptom, &str); 2] = [
        (Symptom::Anonymous, "a server in the middle cannot pass on the user's credentials (double hop)"),
        (Symptom::WrongKey, "the SPN is on the wrong account, so the service cannot decrypt the ticket"),
    ];
    let (_, meaning) = MEANINGS.iter().find(|(symptom, _)| Some(*symptom) == error.other_symptom)?;
    Some(format!("this message can also mean that {meaning}"))
}

/// Replaces each `{placeholder}` in one pass, so that a name which looks like one stays as it is.
fn fill(template: &str, value: &dyn Fn(&str) -> String) -> String {
    let mut pieces = template.split('{');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once('}') {
            Some((placeholder, rest)) if !placeholder.contains(' ') => {
                text.extend([&value(placeholder), rest]);
            }
            _ => text.extend(["{", piece]),
        }
    }
    text
}

fn name_of(placeholder: &str, call: &Situation<'_>) -> String {
    match placeholder {
        "caller" => call.outcome.from_computer.clone(),
        "server" => short_host_name(call.to.computer).to_owned(),
        "host" => call.to.called_host(call.call()),
        "instance" => sql_address(call.to),
        "calling-instance" => {
            sql_address(call.route.endpoint(call.hop.saturating_sub(1), &RolePlacement::default()))
        }
        "host-spn" => format!("HOST/{}", call.to.full_name()),
        "spn" => call.outcome.spn.clone().unwrap_or_else(|| call.to.canonical_spn()),
        "spn-to-search" => spn_to_search(&name_of("spn", call), call.to, call.call()),
        "spn-without-port" => call.to.spn_without_port(call.call()).unwrap_or_default(),
        "key" => format_account(call.route, &call.checked().key_account()),
        "key-pattern" => format!(r"*\{}", logon_name(&call.checked().key_account())),
        "user" => format_account(call.route, &call.checked().calling_account()),
        "arrived" => call.error.account.clone().unwrap_or_else(|| name_of("user", call)),
        _ => unreachable!("the table of causes has no placeholder `{placeholder}`"),
    }
}

/// Returns the start of a command that depends on the kind of account, or on the caller's system.
fn command_of(placeholder: &str, call: &Situation<'_>) -> Option<String> {
    let by_system = |windows: &str, linux: &str| {
        if call.route.is_called_from_linux(call.hop) { linux } else { windows }.to_owned()
    };
    match placeholder {
        "get-user" => Some(account_cmdlet(call.route, "Get", &call.checked().calling_account())),
        "get-key" => Some(account_cmdlet(call.route, "Get", &call.checked().key_account())),
        "get-ticket" => Some(by_system("klist get", "kvno")),
        "read-clock" => Some(by_system(READ_CLOCK, "date -u")),
        "read-hosts" => {
            Some(by_system(r"Get-Content $env:windir\System32\drivers\etc\hosts", "cat /etc/hosts"))
        }
        "resolve" => Some(by_system("Resolve-DnsName", "getent hosts")),
        _ => None,
    }
}

/// Lists the chains that the message can be about, beginning with the one that explains it best.
pub(crate) fn rank_by_error(chains: &[DescribedChain]) -> Vec<(&DescribedChain, &ChainErrorV1)> {
    let mut meant: Vec<_> =
        chains.iter().filter_map(|chain| Some((chain, chain.json.error.as_ref()?))).collect();
    meant.sort_by_key(|(chain, error)| {
        let is_in_file = chain.error_causes.first().is_some_and(|first| first.kind == CauseKind::Simulated);
        (!error.simulated, !is_in_file, error.causes.is_empty(), chain.json.after_failover)
    });
    meant
}
