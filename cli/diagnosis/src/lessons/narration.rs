//! Describes the authentication messages of each call to a service, for readers who are new to Kerberos.

use callboard_sim::call_chain::{CallChainOutcome, CallRoute, HopProtocol};
use callboard_sim::clients::Answer;
use callboard_sim::delegation::forwarded_tgt::TgtWithheldReason;
use callboard_sim::delegation::hop::ClientSettings;
use callboard_sim::delegation::step::{HopStep, StepKind};
use callboard_sim::delegation::ticket::TicketTarget;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::follow::CredentialPath;
use callboard_sim::second_hop::table::Row;
use callboard_sim::second_hop::target::StoreTarget;
use serde::Serialize;

/// The index of the domain controller among the participants of a chain. The client is 1, and the services
/// follow.
const DOMAIN_CONTROLLER_INDEX: usize = 0;
pub const SSIS_SERVICE_LABEL: &str = "SSIS";
pub const SQL_SERVER_NAME: &str = "SQL Server";

/// One Kerberos request or logon in a chain of service calls, described for readers.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct AuthExchange {
    /// The number of the hop (one call in the chain), from 1. It is also the index of the sending
    /// participant.
    pub hop: usize,
    /// The index of the participant that receives the request: the domain controller or the called service.
    /// For a credential that is not sent, it is the sender's own index.
    to: usize,
    /// The kind of credential that is issued or shown.
    credential: Credential,
    /// A short label that says whose credential is used and for which service.
    label: String,
    pub is_refused: bool,
    pub(crate) text: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
enum Credential {
    #[serde(rename = "TGT")]
    Tgt,
    Ticket,
    #[serde(rename = "NTLM")]
    Ntlm,
    #[serde(rename = "Local logon")]
    LocalLogon,
    Password,
    Logon,
}

impl AuthExchange {
    /// Creates the exchange of a logon of which only the error is known.
    pub fn reported_refusal(hop: usize) -> AuthExchange {
        let text = "This logon gives your message. The steps above are what the file expects; the cause can \
                    break one of them.";
        AuthExchange::refusal(hop, "your message", text.to_owned())
    }

    /// Creates the exchange of a call that fails for another reason than its tickets.
    pub fn refusal(hop: usize, label: &str, text: String) -> AuthExchange {
        AuthExchange {
            hop,
            to: hop + 1,
            credential: Credential::Logon,
            label: label.to_owned(),
            is_refused: true,
            text,
        }
    }
}

/// The names that are needed to describe one hop (one call in a chain of service calls).
pub(crate) struct AuthHopDescriber<'a> {
    /// The position of the call in its chain of service calls, from 1.
    pub(crate) hop_number: usize,
    pub(crate) caller: &'a str,
    pub(crate) callee: &'a str,
    /// The name of the client that starts the chain.
    pub(crate) client_name: &'a str,
    /// The `sAMAccountName` of the user who starts the chain.
    pub(crate) user_account: &'a str,
}

/// Describes every Kerberos request and logon in a simulated chain of service calls.
pub fn narrate_chain(route: &CallRoute, outcome: &CallChainOutcome) -> Vec<AuthExchange> {
    let (user, mut exchanges) = (&route.client.name, Vec::new());
    let account = route.client.user.directory_account_on(&route.client.computer).unwrap_or_default();
    for (index, (hop, leg)) in outcome.hops.iter().zip(&route.legs).enumerate() {
        let (caller, callee) = (route.caller_name(index), leg.service.name.as_str());
        let narrator = AuthHopDescriber {
            hop_number: index + 1,
            caller,
            callee,
            client_name: user,
            user_account: &account,
        };
        exchanges.extend(hop.auth_steps.iter().filter_map(|step| narrator.describe_step(step)));
        // The simulation has no step for sending a password.
        let Some(login) = &hop.authenticated_account else { continue };
        if hop.protocol == HopProtocol::CredSsp {
            let text = format!("With CredSSP, {caller} now sends the password itself to {callee}.");
            exchanges.push(narrator.logon_exchange(Credential::Password, user, text));
        } else if hop.auth_steps.is_empty() {
            let text = format!(
                "{caller} logs on as `{login}` with a stored password. {callee} never hears of {user}."
            );
            exchanges.push(narrator.logon_exchange(Credential::Password, login, text));
        } else if index == 0 && route.legs.len() > 1 {
            exchanges.extend(narrator.describe_withheld_tgt(&hop.auth_steps, &route.client.credentials));
        }
    }
    exchanges
}

/// Describes the authentication exchanges from a client through SSIS to a store. The simulation returns
/// the exchanges of both hops in one list, and none for the first hop if that stays within one computer.
pub fn narrate_ssis(estate: &Estate, row: &Row, path: &CredentialPath) -> Vec<AuthExchange> {
    let store = if matches!(row.target, StoreTarget::Msdb(_)) { SQL_SERVER_NAME } else { "File System" };
    narrate_request(estate, &row.followed.answer, store, path)
}

/// Describes the exchanges of one request to SSIS. `callee` is the name of the store's server.
pub(super) fn narrate_request(
    estate: &Estate,
    answer: &Answer,
    callee: &str,
    path: &CredentialPath,
) -> Vec<AuthExchange> {
    let client = &estate.clients[answer.client];
    // An assumed client is named after its computer.
    let name = if client.is_assumed { "User" } else { client.name.as_str() };
    let first = AuthHopDescriber {
        hop_number: 1,
        caller: name,
        callee: SSIS_SERVICE_LABEL,
        client_name: name,
        user_account: &path.hop.client.user,
    };
    let second = AuthHopDescriber { hop_number: 2, caller: SSIS_SERVICE_LABEL, callee, ..first };
    let is_local = client.node == answer.node;
    let is_first = |step: &HopStep| {
        !is_local && (step.kind <= StepKind::ClientNtlm || step.kind == StepKind::ClientForward)
    };
    let (to_ssis, onward): (Vec<HopStep>, Vec<HopStep>) =
        path.played.steps.iter().cloned().partition(is_first);
    let mut exchanges = Vec::from_iter(is_local.then(|| first.describe_local_logon()));
    exchanges.extend(to_ssis.iter().filter_map(|step| first.describe_step(step)));
    exchanges.extend(first.describe_withheld_tgt(&to_ssis, &path.hop.client));
    exchanges.extend(onward.iter().filter_map(|step| second.describe_step(step)));
    exchanges
}

impl AuthHopDescriber<'_> {
    /// Describes one authentication step; `None` for a step of no interest to learners, such as the logon of
    /// a service under its own account.
    pub(crate) fn describe_step(&self, step: &HopStep) -> Option<AuthExchange> {
        let exchange = match step.kind {
            StepKind::FrontAccept | StepKind::BackAccept | StepKind::ClientNtlm | StepKind::BackNtlm => {
                self.describe_service_logon(step)
            }
            StepKind::ClientForward if step.is_allowed() => {
                let AuthHopDescriber { caller, callee, client_name: user, .. } = self;
                let text = format!(
                    "{callee} is trusted for unconstrained delegation, so {caller} sends a copy of the TGT \
                     along."
                );
                self.logon_exchange(Credential::Tgt, user, text)
            }
            StepKind::BackLocal => self.describe_local_logon(),
            StepKind::ClientDcom | StepKind::FrontImpersonate => return None,
            StepKind::FrontAs
                if step.is_allowed() && !step.acting_as.eq_ignore_ascii_case(self.user_account) =>
            {
                return None;
            }
            _ => self.describe_ticket_request(step),
        };
        Some(AuthExchange { is_refused: !step.is_allowed(), ..exchange })
    }

    /// Says why the client's TGT does not go along with its logon at the first service; `None` if it does, or
    /// if there is no such logon.
    pub(crate) fn describe_withheld_tgt(
        &self,
        steps: &[HopStep],
        client: &ClientSettings,
    ) -> Option<AuthExchange> {
        let AuthHopDescriber { callee, client_name: user, .. } = self;
        let passed = |kind| steps.iter().find(|step| step.kind == kind && step.is_allowed());
        let why = if passed(StepKind::ClientNtlm).is_some() {
            format!("So does the password. {callee} has nothing to show to another server.")
        } else {
            passed(StepKind::FrontAccept)?;
            let (tgt, ticket) =
                (passed(StepKind::ClientAs)?.ticket()?, passed(StepKind::ClientTgs)?.ticket()?);
            let despite = |reason| format!("{callee} is trusted for unconstrained delegation, but {reason}.");
            match TgtWithheldReason::for_request(client, tgt, ticket)? {
                TgtWithheldReason::NotOkAsDelegate => {
                    format!("{callee} has only the ticket for {callee}, which no other service accepts.")
                }
                TgtWithheldReason::NotForwardable => despite("the TGT is not forwardable"),
                TgtWithheldReason::StopsAtTrust => despite("it is in another forest"),
                TgtWithheldReason::CredentialGuard => despite("Credential Guard lets no copy leave"),
                TgtWithheldReason::LevelBelowDelegate | TgtWithheldReason::NeverForwards => {
                    despite("the program sends no copy")
                }
            }
        };
        let text = format!("{user}'s TGT stays on the computer of the logon. {why}");
        Some(AuthExchange { to: self.hop_number, ..self.logon_exchange(Credential::Tgt, "stays here", text) })
    }

    /// Describes a connection that stays on one computer.
    pub(crate) fn describe_local_logon(&self) -> AuthExchange {
        let AuthHopDescriber { caller, callee, client_name: user, .. } = self;
        let text = format!(
            "{caller} and {callee} are on one computer, which knows {user} already. No ticket is needed."
        );
        self.logon_exchange(Credential::LocalLogon, user, text)
    }

    fn logon_exchange(&self, credential: Credential, label: &str, text: String) -> AuthExchange {
        let (hop, label) = (self.hop_number, label.to_owned());
        AuthExchange { hop, to: hop + 1, credential, label, is_refused: false, text }
    }

    fn describe_service_logon(&self, step: &HopStep) -> AuthExchange {
        let AuthHopDescriber { caller, callee, client_name: user, .. } = self;
        let ticket = |text| self.logon_exchange(Credential::Ticket, &format!("{user} for {callee}"), text);
        match (step.kind, step.refusal()) {
            (StepKind::BackNtlm, _) => {
                let text = format!(
                    "{caller} falls back to NTLM, but does not have {user}'s password. {callee} sees \
                     ANONYMOUS LOGON and refuses."
                );
                self.logon_exchange(Credential::Ntlm, "anonymous", text)
            }
            (StepKind::ClientNtlm, None) => {
                let text = format!(
                    "{caller} uses NTLM. It proves the user to {callee}, but leaves no ticket there."
                );
                self.logon_exchange(Credential::Ntlm, user, text)
            }
            (StepKind::ClientNtlm, Some(refusal)) => self.logon_exchange(
                Credential::Ntlm,
                user,
                format!("{caller} tries NTLM and is refused: {}.", refusal.why),
            ),
            (_, None) => {
                ticket(format!("{callee} decrypts the ticket with its key, and reads that this is {user}."))
            }
            (_, Some(refusal)) => ticket(format!(
                "{callee} cannot decrypt the ticket, because it runs under another account (`{}`).",
                refusal.error
            )),
        }
    }

    fn describe_ticket_request(&self, step: &HopStep) -> AuthExchange {
        let AuthHopDescriber { caller, callee, client_name: user, .. } = self;
        let (spn, for_callee) = (&step.to, format!("{user} for {callee}"));
        let (credential, label, request) = match step.kind {
            StepKind::ClientAs | StepKind::FrontAs if !step.is_allowed() => (
                Credential::Tgt,
                (*caller).to_owned(),
                format!("{caller} tries to log on as `{}`.", step.acting_as),
            ),
            StepKind::ClientAs if self.hop_number == 1 => (
                Credential::Tgt,
                (*user).to_owned(),
                format!(
                    "{user} logs on and gets a ticket-granting ticket (TGT), which is needed to request \
                     other tickets."
                ),
            ),
            StepKind::ClientAs | StepKind::FrontAs => (
                Credential::Tgt,
                (*user).to_owned(),
                format!("{user}'s credentials are on this computer, so {caller} can use the TGT."),
            ),
            StepKind::ClientForward => {
                (Credential::Tgt, for_callee, format!("{caller} requests a copy of the TGT for {callee}."))
            }
            StepKind::S4u2Self => {
                let request = format!(
                    "{caller} got no ticket from {user}, so it requests one for itself in that name \
                     (S4U2Self)."
                );
                (Credential::Ticket, format!("{user} for {caller}"), request)
            }
            StepKind::S4u2Proxy => (
                Credential::Ticket,
                for_callee,
                format!(
                    "{caller}, as `{}`, asks to exchange {user}'s ticket for one to `{spn}` (S4U2Proxy).",
                    step.from
                ),
            ),
            StepKind::ForwardedTgs => (
                Credential::Ticket,
                for_callee,
                format!("{caller} uses the copy of the TGT to request a ticket for `{spn}`."),
            ),
            _ => (Credential::Ticket, for_callee, format!("{caller} requests a ticket for `{spn}`.")),
        };
        let label = match step.ticket() {
            Some(ticket) if !ticket.flags.forwardable => format!("{label}, not forwardable"),
            _ => label,
        };
        AuthExchange {
            to: DOMAIN_CONTROLLER_INDEX,
            ..self.logon_exchange(credential, &label, request + &describe_kdc_reply(step))
        }
    }
}

/// Describes the domain controller's reply to a ticket request, as a sentence to append. It is empty if a
/// forwardable ticket-granting ticket is issued.
fn describe_kdc_reply(step: &HopStep) -> String {
    match (step.refusal(), step.ticket()) {
        (Some(refusal), _) => format!(" Refused: {}.", refusal.why),
        (_, Some(ticket)) => match &ticket.target {
            TicketTarget::Account(_) if step.kind == StepKind::S4u2Self && !ticket.flags.forwardable => {
                " It gets one, but not a forwardable one. That needs protocol transition, and a user who is \
                 not sensitive."
                    .to_owned()
            }
            TicketTarget::Account(account) => {
                format!(" It is issued, and encrypted for the account `{account}`.")
            }
            TicketTarget::Krbtgt if !ticket.flags.forwardable => {
                " It is not forwardable, and so none of the user's tickets will be.".to_owned()
            }
            TicketTarget::Krbtgt => String::new(),
        },
        (None, None) => String::new(),
    }
}
