//! Performs and records the Kerberos and NTLM exchanges of one connection. Both the SSIS double hop and call
//! chains use them.

use super::ap_exchange::{ApReply, ap_exchange};
use super::kdc::{Kdc, Reply};
use super::ntlm::{self, ANONYMOUS_LOGON, NtlmReply};
use super::refusal::Refusal;
use super::s4u2proxy::S4u2Proxy;
use super::step::{HopStep, StepKind, StepResult};
use super::ticket::Ticket;

const KRBTGT: &str = "krbtgt";

/// The accounts in one authentication exchange: the sender, the recipient, and the account in whose name the
/// message is sent.
pub(crate) type ExchangeAccounts<'a> = [&'a str; 3];

/// Performs Kerberos and NTLM exchanges against a KDC, and records each as a step.
pub(crate) struct ExchangeRecorder<'a> {
    pub(crate) kdc: Kdc<'a>,
    pub(crate) steps: Vec<HopStep>,
}

impl<'a> ExchangeRecorder<'a> {
    pub(crate) fn new(kdc: Kdc<'a>) -> Self {
        ExchangeRecorder { kdc, steps: Vec::new() }
    }

    /// Requests the ticket-granting ticket (TGT) of an account.
    pub(crate) fn request_tgt(
        &mut self,
        kind: StepKind,
        account: &str,
        forwardable: bool,
    ) -> Result<Ticket, Refusal> {
        self.record_kdc_reply(kind, [account, KRBTGT, account], self.kdc.as_exchange(account, forwardable))
    }

    /// Requests a service ticket with a TGT that `holder` has, which is its own or a forwarded one.
    pub(crate) fn request_service_ticket(
        &mut self,
        kind: StepKind,
        holder: &str,
        tgt: &Ticket,
        spn: &str,
    ) -> Result<Ticket, Refusal> {
        let reply = self.kdc.tgs_exchange(tgt, spn, tgt.flags.forwardable);
        self.record_kdc_reply(kind, [holder, spn, &tgt.client], reply)
    }

    /// Requests a copy of a TGT to send to a service (`delegation:D-04`).
    pub(crate) fn request_forwarded_tgt(&mut self, tgt: &Ticket) -> Result<Ticket, Refusal> {
        self.record_kdc_reply(
            StepKind::ClientForward,
            [&tgt.client, KRBTGT, &tgt.client],
            self.kdc.forwarded_tgt(tgt),
        )
    }

    /// Requests a ticket to the service itself in the name of a user.
    pub(crate) fn request_s4u2self(
        &mut self,
        own: &Ticket,
        spn: &str,
        user: &str,
    ) -> Result<Ticket, Refusal> {
        self.record_kdc_reply(StepKind::S4u2Self, [&own.client, spn, user], self.kdc.s4u2self(own, spn, user))
    }

    /// Requests a ticket to another service in the name of a user.
    pub(crate) fn request_s4u2proxy(&mut self, request: S4u2Proxy<'_>) -> Result<Ticket, Refusal> {
        let parties = [request.own.client.as_str(), request.spn, &request.evidence.client];
        self.record_kdc_reply(StepKind::S4u2Proxy, parties, self.kdc.s4u2proxy(request))
    }

    /// Presents a ticket to a service that holds the keys of the accounts in `keys`.
    pub(crate) fn present_ticket(
        &mut self,
        kind: StepKind,
        holder: &str,
        ticket: &Ticket,
        keys: &[String],
    ) -> Result<(), Refusal> {
        let parties = [holder, ticket.service.as_str(), ticket.client.as_str()];
        match ap_exchange(ticket, keys) {
            ApReply::OpenedWith(_) => {
                self.record_success(kind, parties, &["delegation:D-32"]);
                Ok(())
            }
            ApReply::Refused(refusal) => Err(self.record_refusal(kind, parties, refusal)),
        }
    }

    /// Logs a user on with NTLM. `rules` are the ids of the rules that explain why NTLM is used.
    pub(crate) fn log_on_with_ntlm(
        &mut self,
        user: &str,
        target: &str,
        rules: &[&'static str],
    ) -> Result<(), Refusal> {
        let parties = [user, target, user];
        match self.kdc.check_ntlm_logon(user) {
            NtlmReply::Accepted => {
                self.record_success(StepKind::ClientNtlm, parties, rules);
                Ok(())
            }
            NtlmReply::Refused(refusal) => Err(self.record_refusal(StepKind::ClientNtlm, parties, refusal)),
        }
    }

    /// Records an NTLM logon without credentials, which the server refuses (`delegation:D-41`).
    pub(crate) fn record_anonymous_logon(&mut self, from: &str, target: &str, is_sql_server: bool) {
        self.record_refusal(
            StepKind::BackNtlm,
            [from, target, ANONYMOUS_LOGON],
            ntlm::anonymous_refused(is_sql_server),
        );
    }

    /// Records a reply of the KDC.
    pub(crate) fn record_kdc_reply(
        &mut self,
        kind: StepKind,
        parties: ExchangeAccounts<'_>,
        reply: Reply,
    ) -> Result<Ticket, Refusal> {
        match reply {
            Reply::Ticket { ticket, rules } => {
                self.push_step(kind, parties, StepResult::Ticket(ticket.clone()), rules);
                Ok(ticket)
            }
            Reply::Refused(refusal) => Err(self.record_refusal(kind, parties, refusal)),
        }
    }

    /// Records an authentication exchange that succeeds without issuing a Kerberos ticket.
    pub(crate) fn record_success(
        &mut self,
        kind: StepKind,
        parties: ExchangeAccounts<'_>,
        rules: &[&'static str],
    ) {
        self.push_step(kind, parties, StepResult::Accepted, rules.to_vec());
    }

    /// Records a Kerberos or NTLM exchange that was refused, and returns the refusal.
    pub(crate) fn record_refusal(
        &mut self,
        kind: StepKind,
        parties: ExchangeAccounts<'_>,
        refusal: Refusal,
    ) -> Refusal {
        self.push_step(kind, parties, StepResult::Refused(refusal.clone()), refusal.rules.to_vec());
        refusal
    }

    fn push_step(
        &mut self,
        kind: StepKind,
        parties: ExchangeAccounts<'_>,
        result: StepResult,
        rules: Vec<&'static str>,
    ) {
        let [from, to, acting_as] = parties.map(str::to_owned);
        self.steps.push(HopStep { kind, from, to, acting_as, result, rules });
    }
}
