//! Carries out the exchanges of one connection and records them. The SSIS hop and chains of calls are both
//! made of these.

use super::ap_exchange::{ApReply, ap_exchange};
use super::kdc::{Kdc, Reply};
use super::ntlm::{self, ANONYMOUS_LOGON, NtlmReply};
use super::refusal::Refusal;
use super::s4u2proxy::S4u2Proxy;
use super::step::{HopStep, StepKind, StepResult};
use super::ticket::Ticket;

const KRBTGT: &str = "krbtgt";

/// The sender of a step, its recipient, and the account in whose name it is sent.
pub(crate) type Parties<'a> = [&'a str; 3];

/// The exchanges so far.
pub(crate) struct Exchanges<'a> {
    pub(crate) kdc: Kdc<'a>,
    pub(crate) steps: Vec<HopStep>,
}

impl<'a> Exchanges<'a> {
    pub(crate) fn new(kdc: Kdc<'a>) -> Self {
        Exchanges { kdc, steps: Vec::new() }
    }

    /// Requests the TGT of an account.
    pub(crate) fn tgt(
        &mut self,
        kind: StepKind,
        account: &str,
        forwardable: bool,
    ) -> Result<Ticket, Refusal> {
        self.record(kind, [account, KRBTGT, account], self.kdc.as_exchange(account, forwardable))
    }

    /// Requests a service ticket with a TGT that `holder` has, which is its own or a forwarded one.
    pub(crate) fn service_ticket(
        &mut self,
        kind: StepKind,
        holder: &str,
        tgt: &Ticket,
        spn: &str,
    ) -> Result<Ticket, Refusal> {
        let reply = self.kdc.tgs_exchange(tgt, spn, tgt.flags.forwardable);
        self.record(kind, [holder, spn, &tgt.client], reply)
    }

    /// Requests a copy of a TGT to send to a service (`delegation:D-04`).
    pub(crate) fn forwarded_tgt(&mut self, tgt: &Ticket) -> Result<Ticket, Refusal> {
        self.record(StepKind::ClientForward, [&tgt.client, KRBTGT, &tgt.client], self.kdc.forwarded_tgt(tgt))
    }

    /// Requests a ticket to the service itself in the name of a user.
    pub(crate) fn s4u2self(&mut self, own: &Ticket, spn: &str, user: &str) -> Result<Ticket, Refusal> {
        self.record(StepKind::S4u2Self, [&own.client, spn, user], self.kdc.s4u2self(own, spn, user))
    }

    /// Requests a ticket to another service in the name of a user.
    pub(crate) fn s4u2proxy(&mut self, request: S4u2Proxy<'_>) -> Result<Ticket, Refusal> {
        let parties = [request.own.client.as_str(), request.spn, &request.evidence.client];
        self.record(StepKind::S4u2Proxy, parties, self.kdc.s4u2proxy(request))
    }

    /// Hands a ticket to a service that has these keys.
    pub(crate) fn present(
        &mut self,
        kind: StepKind,
        holder: &str,
        ticket: &Ticket,
        keys: &[String],
    ) -> Result<(), Refusal> {
        let parties = [holder, ticket.service.as_str(), ticket.client.as_str()];
        match ap_exchange(ticket, keys) {
            ApReply::OpenedWith(_) => {
                self.accepted(kind, parties, &["delegation:D-32"]);
                Ok(())
            }
            ApReply::Refused(refusal) => Err(self.refused(kind, parties, refusal)),
        }
    }

    /// Logs a user on with NTLM, for the reason that `rules` give.
    pub(crate) fn ntlm(&mut self, user: &str, target: &str, rules: &[&'static str]) -> Result<(), Refusal> {
        let parties = [user, target, user];
        match self.kdc.ntlm(user) {
            NtlmReply::Accepted => {
                self.accepted(StepKind::ClientNtlm, parties, rules);
                Ok(())
            }
            NtlmReply::Refused(refusal) => Err(self.refused(StepKind::ClientNtlm, parties, refusal)),
        }
    }

    /// Connects with NTLM and no credentials (`delegation:D-41`).
    pub(crate) fn anonymous_logon(&mut self, from: &str, target: &str, is_sql_server: bool) {
        self.refused(
            StepKind::BackNtlm,
            [from, target, ANONYMOUS_LOGON],
            ntlm::anonymous_refused(is_sql_server),
        );
    }

    /// Records a reply of the KDC.
    pub(crate) fn record(
        &mut self,
        kind: StepKind,
        parties: Parties<'_>,
        reply: Reply,
    ) -> Result<Ticket, Refusal> {
        match reply {
            Reply::Ticket { ticket, rules } => {
                self.push(kind, parties, StepResult::Ticket(ticket.clone()), rules);
                Ok(ticket)
            }
            Reply::Refused(refusal) => Err(self.refused(kind, parties, refusal)),
        }
    }

    /// Records a step that succeeds without a ticket.
    pub(crate) fn accepted(&mut self, kind: StepKind, parties: Parties<'_>, rules: &[&'static str]) {
        self.push(kind, parties, StepResult::Accepted, rules.to_vec());
    }

    /// Records a refusal and hands it back.
    pub(crate) fn refused(&mut self, kind: StepKind, parties: Parties<'_>, refusal: Refusal) -> Refusal {
        self.push(kind, parties, StepResult::Refused(refusal.clone()), refusal.rules.to_vec());
        refusal
    }

    fn push(&mut self, kind: StepKind, parties: Parties<'_>, result: StepResult, rules: Vec<&'static str>) {
        let [from, to, acting_as] = parties.map(str::to_owned);
        self.steps.push(HopStep { kind, from, to, acting_as, result, rules });
    }
}
