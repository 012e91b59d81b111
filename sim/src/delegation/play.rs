//! Simulates a hop through one middle service: chooses the exchanges as Windows would. Each exchange is
//! decided in its own module, and carried out by `exchanges`.

use super::directory::Directory;
use super::exchanges::Exchanges;
use super::forwarded_tgt::Withheld;
use super::hop::{FirstHop, Hop, Mechanism};
use super::kdc::Kdc;
use super::local::{Local, local};
use super::mode::Mode;
use super::ntlm::{Impersonation, impersonation};
use super::played::{Arrival, Played};
use super::policy::NtlmPolicy;
use super::refusal::{ErrorCode, KrbError, Refusal};
use super::s4u2proxy::S4u2Proxy;
use super::step::StepKind;
use super::ticket::Ticket;

/// Simulates `hop` with what `directory` holds, by the rules of `mode`.
pub fn play(directory: &Directory, mode: Mode, hop: &Hop) -> Played {
    let mut progress = HopInProgress::new(directory, mode, hop);
    let result = progress.both_hops();
    progress.finish(result)
}

/// Simulates a connection that stays on the user's own machine.
pub fn play_local(directory: &Directory, mode: Mode, hop: &Hop) -> Played {
    let mut progress = HopInProgress::new(directory, mode, hop);
    let user = &hop.client.user;
    let result = progress.stays_on_the_machine(user);
    progress.finish(result.map(|is_local| if is_local { Arrival::As(user.clone()) } else { Arrival::Never }))
}

/// Simulates a single hop: the user's own credentials go from the user's computer to the service that `hop`
/// has in front.
pub fn play_single(directory: &Directory, mode: Mode, hop: &Hop) -> Played {
    let mut progress = HopInProgress::new(directory, mode, hop);
    let result = progress.first_hop();
    progress.finish(result.map(|_| Arrival::As(hop.client.user.clone())))
}

/// The client's logon at the middle service.
enum ClientLogon {
    WithTicket { tgt: Ticket, ticket: Ticket },
    ByNtlm,
}

/// An `Err` of any method is the refusal of the last recorded step.
struct HopInProgress<'a> {
    hop: &'a Hop,
    exchanges: Exchanges<'a>,
    mechanism: Option<Mechanism>,
    withheld: Option<Withheld>,
}

impl<'a> HopInProgress<'a> {
    fn new(directory: &'a Directory, mode: Mode, hop: &'a Hop) -> Self {
        let exchanges = Exchanges::new(Kdc { directory, mode, policy: hop.policy });
        HopInProgress { hop, exchanges, mechanism: None, withheld: None }
    }

    fn finish(mut self, result: Result<Arrival, Refusal>) -> Played {
        let ended_at = result.is_err().then(|| self.exchanges.steps.len() - 1);
        let arrival = result.unwrap_or_else(|_| self.fall_back_to_anonymous());
        let HopInProgress { exchanges, mechanism, withheld, .. } = self;
        Played { mechanism, withheld, steps: exchanges.steps, arrival, ended_at }
    }

    fn both_hops(&mut self) -> Result<Arrival, Refusal> {
        let Hop { client, front, .. } = self.hop;
        self.check_dcom_access()?;
        let logon = self.first_hop()?;
        let acting_as = match impersonation(client, front) {
            Impersonation::AsClient => &client.user,
            Impersonation::AsItself => &front.account,
            Impersonation::LevelTooLow => return Err(self.level_too_low()),
        };
        if self.stays_on_the_machine(acting_as)? {
            return Ok(Arrival::As(acting_as.clone()));
        }
        if !front.impersonates {
            return self.as_itself();
        }
        let mechanism = self.hop.method.unwrap_or_else(|| self.mechanism_of(&logon));
        self.mechanism = Some(mechanism);
        match mechanism {
            Mechanism::ForwardedTgt => self.with_forwarded_tgt(&logon),
            _ => self.with_s4u(mechanism, logon),
        }
    }

    /// Refuses a user without DCOM access (`delegation:D-54`).
    fn check_dcom_access(&mut self) -> Result<(), Refusal> {
        let Hop { client, front, .. } = self.hop;
        if front.lets_in {
            return Ok(());
        }
        let refusal = Refusal {
            error: ErrorCode::Hresult(0x8007_0005, "E_ACCESSDENIED"),
            ntstatus: None,
            why: "the user has no DCOM access to the service",
            rules: &["delegation:D-54"],
        };
        Err(self.exchanges.refused(StepKind::ClientDcom, [&client.user, &front.spn, &client.user], refusal))
    }

    fn first_hop(&mut self) -> Result<ClientLogon, Refusal> {
        const FALLBACK: &[&str] = &["delegation:D-40"];
        let Hop { client, front, .. } = self.hop;
        let user = client.user.as_str();
        match (client.first_hop, self.hop.negotiates) {
            (FirstHop::Ntlm, false) => return Ok(ClientLogon::ByNtlm),
            (FirstHop::Ntlm, true) => return self.by_ntlm(&["delegation:D-40", "delegation:D-41"]),
            (FirstHop::Negotiate, _) if !front.in_domain => return self.by_ntlm(FALLBACK),
            (FirstHop::Kerberos | FirstHop::Negotiate, _) => {}
        }
        let tgt = self.exchanges.tgt(StepKind::ClientAs, user, client.asks_forwardable)?;
        let forwardable = client.asks_forwardable_ticket.unwrap_or(tgt.flags.forwardable);
        let reply = self.exchanges.kdc.tgs_exchange(&tgt, &front.spn, forwardable);
        let ticket = match self.exchanges.record(StepKind::ClientTgs, [user, &front.spn, user], reply) {
            Err(refusal)
                if refusal.krb_error() == Some(KrbError::KDC_ERR_S_PRINCIPAL_UNKNOWN)
                    && client.first_hop == FirstHop::Negotiate =>
            {
                return self.by_ntlm(FALLBACK);
            }
            reply => reply?,
        };
        let keys = if front.in_domain { front.keys.as_slice() } else { &[] };
        self.exchanges.present(StepKind::FrontAccept, user, &ticket, keys)?;
        Ok(ClientLogon::WithTicket { tgt, ticket })
    }

    fn by_ntlm(&mut self, rules: &[&'static str]) -> Result<ClientLogon, Refusal> {
        self.exchanges.ntlm(&self.hop.client.user, &self.hop.front.spn, rules)?;
        Ok(ClientLogon::ByNtlm)
    }

    fn level_too_low(&mut self) -> Refusal {
        let refusal = Refusal {
            error: ErrorCode::Hresult(0x8007_0542, "ERROR_BAD_IMPERSONATION_LEVEL"),
            ntstatus: None,
            why: "the client allows the service to identify the user, but not to impersonate the user",
            rules: &["delegation:D-50", "delegation:D-52"],
        };
        let user = &self.hop.client.user;
        self.exchanges.refused(StepKind::FrontImpersonate, [&self.hop.front.account, user, user], refusal)
    }

    fn stays_on_the_machine(&mut self, acting_as: &str) -> Result<bool, Refusal> {
        let Hop { front, back, .. } = self.hop;
        let Some(how) = back.same_machine else { return Ok(false) };
        let parties = [front.account.as_str(), back.spn.as_str(), acting_as];
        match local(self.exchanges.kdc.directory, self.exchanges.kdc.mode, back, how) {
            Local::NoSecondHop(rules) => {
                self.exchanges.accepted(StepKind::BackLocal, parties, rules);
                Ok(true)
            }
            Local::Refused(refusal) => Err(self.exchanges.refused(StepKind::BackLocal, parties, refusal)),
            Local::DelegationAgain => Ok(false),
        }
    }

    /// Connects with the service's own account (`delegation:D-42`).
    fn as_itself(&mut self) -> Result<Arrival, Refusal> {
        let own = self.own_tgt()?;
        let ticket =
            self.exchanges.service_ticket(StepKind::FrontTgs, &own.client, &own, &self.hop.back.spn)?;
        self.arrive(&ticket)
    }

    /// Windows prefers a forwarded TGT (`delegation:D-28`).
    fn mechanism_of(&mut self, logon: &ClientLogon) -> Mechanism {
        let ClientLogon::WithTicket { tgt, ticket } = logon else { return Mechanism::S4u2SelfS4u2Proxy };
        self.withheld = Withheld::of(&self.hop.client, tgt, ticket);
        if self.withheld.is_none() { Mechanism::ForwardedTgt } else { Mechanism::S4u2Proxy }
    }

    /// Unconstrained delegation (`delegation:D-04`).
    fn with_forwarded_tgt(&mut self, logon: &ClientLogon) -> Result<Arrival, Refusal> {
        let Hop { client, front, back, .. } = self.hop;
        let ClientLogon::WithTicket { tgt, .. } = logon else {
            let refusal = Refusal::of_unknown_code(
                "a client that logged on with NTLM has no TGT to forward",
                &["delegation:D-04", "delegation:D-41"],
            );
            let parties = [client.user.as_str(), "krbtgt", &client.user];
            return Err(self.exchanges.refused(StepKind::ClientForward, parties, refusal));
        };
        let forwarded = self.exchanges.forwarded_tgt(tgt)?;
        let ticket =
            self.exchanges.service_ticket(StepKind::ForwardedTgs, &front.account, &forwarded, &back.spn)?;
        self.arrive(&ticket)
    }

    fn with_s4u(&mut self, mechanism: Mechanism, logon: ClientLogon) -> Result<Arrival, Refusal> {
        let Hop { client, front, back, .. } = self.hop;
        let own = self.own_tgt()?;
        let evidence = match logon {
            ClientLogon::WithTicket { ticket, .. } if mechanism == Mechanism::S4u2Proxy => Some(ticket),
            ClientLogon::ByNtlm if mechanism == Mechanism::S4u2Proxy => None,
            _ => {
                let own_spn = front.s4u2self_spn.as_ref().unwrap_or(&front.acts_as);
                Some(self.exchanges.s4u2self(&own, own_spn, &client.user)?)
            }
        };
        if mechanism == Mechanism::S4u2Self {
            return Ok(Arrival::TicketToItself);
        }
        let (spn, resource_based) = (&back.spn, front.resource_based);
        let ticket = match &evidence {
            Some(evidence) => {
                self.exchanges.s4u2proxy(S4u2Proxy { own: &own, evidence, spn, resource_based })?
            }
            // Without the user's ticket the request is an ordinary one, in the service's own name
            // (`delegation:D-42`).
            None => self.exchanges.service_ticket(StepKind::S4u2Proxy, &own.client, &own, spn)?,
        };
        self.arrive(&ticket)
    }

    fn own_tgt(&mut self) -> Result<Ticket, Refusal> {
        let account = &self.hop.front.acts_as;
        if self.hop.front.in_domain {
            return self.exchanges.tgt(StepKind::FrontAs, account, true);
        }
        let refusal = Refusal::of_unknown_code(
            "the service runs as LocalService or a local user, which have no identity in the domain",
            &["delegation:D-37"],
        );
        Err(self.exchanges.refused(StepKind::FrontAs, [account, "krbtgt", account], refusal))
    }

    fn arrive(&mut self, ticket: &Ticket) -> Result<Arrival, Refusal> {
        let keys = std::slice::from_ref(&self.hop.back.account);
        self.exchanges.present(StepKind::BackAccept, &self.hop.front.account, ticket, keys)?;
        Ok(Arrival::As(ticket.client.clone()))
    }

    /// A service that cannot delegate for a user who logged on by negotiation connects without credentials
    /// (`delegation:D-41`). A ticket under the wrong key is not followed by NTLM (`delegation:D-32`).
    fn fall_back_to_anonymous(&mut self) -> Arrival {
        let Hop { front, back, negotiates, policy, .. } = self.hop;
        let is_second_hop = |kind| kind > StepKind::BackLocal && kind < StepKind::BackAccept;
        let tries_ntlm = *negotiates && front.impersonates && policy.ntlm == NtlmPolicy::Allowed;
        if !tries_ntlm || !self.exchanges.steps.last().is_some_and(|step| is_second_hop(step.kind)) {
            return Arrival::Never;
        }
        self.exchanges.anonymous_logon(&front.account, &back.spn, back.is_sql_server);
        Arrival::Anonymous
    }
}
