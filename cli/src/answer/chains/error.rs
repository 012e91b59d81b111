//! Lists the causes of a message on one chain: those that the simulation gives, and the rows of the table.

use std::cmp::Reverse;

use callboard_sim::call_chain::{
    ChainAnswer, ChainFault, ErrorTrace, FailureCause, Odds, ReportedError, TracedCause,
};
use callboard_sim::model::call::{CalledService, short_host_name};
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::service_type::TicketDecryptionAccount;
use callboard_validator::document::keys::Key;

use super::cmdlets::{account_cmdlet, sql_address};
use super::facts::describe_assumed_account;
use super::fixes::fix_to_json;
use super::wording::{CallChainDescriber, format_account, truncate_identifier};
use crate::answer::restyle;
use crate::json::chains::{ChainErrorV1, ErrorCauseV1};
use crate::reference::symptoms::{CAUSES, Cause, Place, Situation};
use crate::text::powershell::string_literal_for_console as literal;

pub(super) fn describe_error(
    error: &ReportedError,
    answer: &ChainAnswer,
    trace: &ErrorTrace,
) -> ChainErrorV1 {
    let chain = CallChainDescriber::of(answer);
    let mut found = trace.simulated_at.map_or_else(Vec::new, |hop| chain.list_simulated_causes(hop));
    // If the message stays whatever the estate leaves out, its stated facts are the cause.
    let is_certain = trace.simulated_at.is_some()
        && trace.best_outcome == answer.outcome
        && found.iter().all(|cause| cause.is_stated);
    if !is_certain {
        found.extend(list_rows(error, answer, trace));
        found.extend(trace.causes.iter().map(|cause| chain.describe_traced_cause(answer, cause)));
    }
    found.sort_by_key(|cause| Reverse(cause.odds));
    let mut causes: Vec<ErrorCauseV1> = Vec::new();
    for cause in found {
        if causes.iter().all(|known| known.text != cause.text) {
            causes.push(cause);
        }
    }
    let is_other_failure = trace.simulated_at.is_none() && trace.best_outcome.stopped_at_hop.is_some();
    let others = answer.outcome.failure_causes.iter().map(|cause| chain.describe_cause(cause));
    ChainErrorV1 {
        hops: trace.hops.iter().map(|hop| hop + 1).collect(),
        simulated: trace.simulated_at.is_some(),
        causes,
        other_faults: if is_other_failure { others.collect() } else { Vec::new() },
    }
}

impl CallChainDescriber<'_> {
    /// Lists the faults for which the chain gives the message as it is.
    fn list_simulated_causes(self, hop: usize) -> Vec<ErrorCauseV1> {
        let faults = match &self.outcome.hops[hop].ntlm_reason {
            Some(reason) if self.outcome.stopped_at_hop != Some(hop) && !self.drops_user() => {
                vec![FailureCause { hop_index: hop, fault: ChainFault::NoKerberos(reason.clone()) }]
            }
            _ => self.outcome.failure_causes.clone(),
        };
        let describe = |cause: &FailureCause| {
            let (owner, fact) = self.fact_behind(cause)?;
            let mut text = restyle(&self.describe_cause(cause));
            if let Some(service) = self.assumed_user_of(&owner) {
                text += &format!("; assumed: {}", describe_assumed_account(service));
            }
            Some(ErrorCauseV1 {
                is_stated: !self.rests_on_default(cause),
                ..self.cause_from_fact(&owner, fact, hop, text)
            })
        };
        faults.iter().filter_map(describe).collect()
    }

    /// Returns the service that has this account only by default. If that guess is wrong, so is the check.
    fn assumed_user_of(&self, owner: &FactOwner) -> Option<&CalledService> {
        let FactOwner::Account(account) = owner else { return None };
        let has_account = |hop| {
            let to = self.call_route.endpoint(hop, self.role_placement);
            to.service.service_type.properties().ticket_decryption_account
                != TicketDecryptionAccount::Computer
                && to.network_account().is_some_and(|own| own.eq_ignore_ascii_case(account))
        };
        let mut services = self.call_route.legs.iter().map(|leg| &leg.service).enumerate();
        services
            .find(|(hop, service)| service.identity_is_assumed && has_account(*hop))
            .map(|(_, service)| service)
    }

    fn drops_user(self) -> bool {
        self.outcome.failure_causes.iter().any(|cause| cause.fault == ChainFault::ServiceDoesNotImpersonate)
    }

    fn describe_traced_cause(
        self,
        answer: &ChainAnswer,
        TracedCause { variant, hop, fix }: &TracedCause,
    ) -> ErrorCauseV1 {
        let tried = CallChainDescriber { call_route: &variant.route, outcome: &variant.outcome, ..self };
        let mut text = tried.describe_fact(&variant.owner, variant.fact).otherwise;
        let uses_ntlm_earlier = |cause: &&FailureCause| {
            cause.hop_index < *hop && matches!(cause.fault, ChainFault::NoKerberos(_))
        };
        if let Some(earlier) = variant.outcome.failure_causes.iter().find(uses_ntlm_earlier) {
            text += &format!("; hop {} then uses NTLM", earlier.hop_index + 1);
        }
        // The value that was tried for these is made up, and a fix would name it.
        let is_made_up = matches!(
            variant.fact,
            ChainFact::Host | ChainFact::CnameOf | ChainFact::Port | ChainFact::Instance
        );
        let cure = match fix {
            Some(fix) if !is_made_up => Some(fix_to_json(answer, fix)),
            _ => None,
        };
        ErrorCauseV1 {
            odds: variant.odds,
            message: variant.outcome.error_message.clone(),
            cure: cure.as_ref().map(|fix| restyle(&fix.change)),
            cautions: cure.map(|fix| fix.cautions).unwrap_or_default(),
            ..self.cause_from_fact(&variant.owner, variant.fact, *hop, text)
        }
    }

    fn cause_from_fact(self, owner: &FactOwner, fact: ChainFact, hop: usize, text: String) -> ErrorCauseV1 {
        let check = self.describe_fact(owner, fact).check;
        let (table, name, number) = self.locate_table(owner);
        ErrorCauseV1 {
            id: Key::of_fact(fact).name(),
            table: Some(table),
            name,
            number,
            hop: hop + 1,
            text,
            command: check.command,
            run_on: check.run_on,
            message: self.outcome.error_message.clone(),
            cure: None,
            cautions: Vec::new(),
            is_stated: false,
            odds: Odds::Expected,
        }
    }
}

fn list_rows(error: &ReportedError, answer: &ChainAnswer, trace: &ErrorTrace) -> Vec<ErrorCauseV1> {
    let route = &answer.route;
    let mut causes = Vec::new();
    let is_reached = |hop: &usize| {
        *hop == trace.hops[0] || trace.best_outcome.stopped_at_hop.is_none_or(|stop| *hop <= stop)
    };
    for hop in trace.hops.iter().copied().filter(is_reached) {
        let to = route.endpoint(hop, &answer.role_placement);
        let call = Situation { error, route, hop, outcome: &trace.best_outcome.hops[hop], to };
        let rows = CAUSES.iter().filter(|row| (row.applies)(&call));
        causes.extend(rows.filter_map(|row| Some(describe_row(row, row.odds(error.symptom)?, &call))));
    }
    causes
}

fn describe_row(row: &Cause, odds: Odds, call: &Situation<'_>) -> ErrorCauseV1 {
    let in_text = |placeholder: &str| truncate_identifier(&name_of(placeholder, call));
    let in_command = |placeholder: &str| {
        command_of(placeholder, call).unwrap_or_else(|| literal(&name_of(placeholder, call)))
    };
    let (place, command) = row.check;
    ErrorCauseV1 {
        id: row.id,
        table: None,
        name: None,
        number: None,
        hop: call.hop + 1,
        text: fill(row.text, &in_text),
        command: fill(command, &in_command),
        run_on: match place {
            Place::Caller => Some(name_of("caller", call)),
            Place::Server => Some(name_of("server", call)),
            Place::Anywhere => None,
        },
        message: None,
        cure: Some(fill(row.cure, &in_text)),
        cautions: Vec::new(),
        is_stated: false,
        odds,
    }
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
    let mut rows: Vec<&Cause> =
        CAUSES.iter().filter(|row| row.odds(error.symptom) >= Some(Odds::Common)).collect();
    rows.sort_by_key(|row| (!row.only.is_empty(), Reverse(row.odds(error.symptom))));
    let describe = |row: &Cause| match row.only {
        "" => fill(row.text, &general),
        only => format!("{only}: {}", fill(row.text, &general)),
    };
    rows.into_iter().map(describe).collect()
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
        "host-spn" => format!("HOST/{}", call.to.full_name()),
        "spn" => call.outcome.spn.clone().unwrap_or_else(|| call.to.canonical_spn()),
        "spn-without-port" => call.to.spn_without_port(call.call()).unwrap_or_default(),
        "key" => format_account(call.route, &key_account(call)),
        "user" => format_account(call.route, &calling_account(call)),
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
        "get-user" => Some(account_cmdlet(call.route, "Get", &calling_account(call))),
        "get-key" => Some(account_cmdlet(call.route, "Get", &key_account(call))),
        "get-ticket" => Some(by_system("klist get", "kvno")),
        "resolve" => Some(by_system("Resolve-DnsName", "getent hosts")),
        _ => None,
    }
}

fn key_account(call: &Situation<'_>) -> String {
    call.to.decrypting_account().unwrap_or_else(|| call.to.computer_account())
}

/// Returns the account that logs on, by its name in the directory.
fn calling_account(call: &Situation<'_>) -> String {
    let route = call.route;
    let arrived = call.outcome.authenticated_account.as_deref().and_then(|name| name.split_once('\\'));
    let arrived = arrived.map(|(domain, name)| route.trusts.account_in(domain, name));
    let user = || route.trusts.account_of(&route.client.user, &route.client.computer);
    arrived
        .filter(|name| route.directory.account(name).is_some())
        .or_else(user)
        .unwrap_or_else(|| route.client.name.clone())
}
