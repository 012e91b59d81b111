//! Simulates a double hop, choosing the Kerberos and NTLM exchanges that Windows would use.

use super::directory::Directory;
use super::exchanges::ExchangeRecorder;
use super::forwarded_tgt::TgtWithheldReason;
use super::hop::{FirstHop, Hop, Mechanism};
use super::kdc::Kdc;
use super::local::{LocalConnectionResult, check_local_connection};
use super::mode::KdcMode;
use super::ntlm::{Impersonation, impersonation};
use super::played::{HopTrace, IdentityAtTarget};
use super::policy::NtlmPolicy;
use super::refusal::{ErrorCode, KrbError, Refusal};
use super::s4u2proxy::S4u2Proxy;
use super::step::StepKind;
use super::ticket::Ticket;
use super::trust::logon_name;

/// Simulates a double hop against the accounts in `directory`, with the KDC implementation `mode`.
pub fn simulate_hop(directory: &Directory, mode: KdcMode, hop: &Hop) -> HopTrace {
    let mut progress = HopInProgress::new(directory, mode, hop);
    let result = progress.simulate_both_hops();
    progress.finish(result)
}

/// Simulates a connection that stays on the user's own machine.
pub(crate) fn simulate_local_connection(directory: &Directory, mode: KdcMode, hop: &Hop) -> HopTrace {
    let mut progress = HopInProgress::new(directory, mode, hop);
    let user = &hop.client.user;
    let result = progress.try_local_connection(user);
    progress.finish(
        result.map(
            |is_local| if is_local { IdentityAtTarget::As(user.clone()) } else { IdentityAtTarget::Never },
        ),
    )
}

/// Simulates only the client's logon to the first service of `hop`, with the user's own credentials.
pub(crate) fn simulate_single_hop(directory: &Directory, mode: KdcMode, hop: &Hop) -> HopTrace {
    let mut progress = HopInProgress::new(directory, mode, hop);
    let result = progress.simulate_first_hop();
    progress.finish(result.map(|_| IdentityAtTarget::As(hop.client.user.clone())))
}

/// The client's logon at the middle service.
enum ClientLogon {
    WithTicket { tgt: Ticket, ticket: Ticket },
    ByNtlm,
}

/// The state of a double hop while it is simulated. An `Err` from any method is the refusal of the last
/// recorded step.
struct HopInProgress<'a> {
    hop: &'a Hop,
    exchanges: ExchangeRecorder<'a>,
    mechanism: Option<Mechanism>,
    withheld: Option<TgtWithheldReason>,
}

impl<'a> HopInProgress<'a> {
    fn new(directory: &'a Directory, mode: KdcMode, hop: &'a Hop) -> Self {
        let exchanges =
            ExchangeRecorder::new(Kdc { directory, mode, policy: hop.domain_policy, trusts: &hop.trusts });
        HopInProgress { hop, exchanges, mechanism: None, withheld: None }
    }

    fn finish(mut self, result: Result<IdentityAtTarget, Refusal>) -> HopTrace {
        let ended_at = result.is_err().then(|| self.exchanges.steps.len() - 1);
        let arrival = result.unwrap_or_else(|refusal| self.fall_back_to_anonymous(&refusal));
        let HopInProgress { exchanges, mechanism, withheld, .. } = self;
        HopTrace { mechanism, withheld, steps: exchanges.steps, arrival, failed_step_index: ended_at }
    }

    fn simulate_both_hops(&mut self) -> Result<IdentityAtTarget, Refusal> {
        let Hop { client, front, .. } = self.hop;
        self.check_dcom_access()?;
        let logon = self.simulate_first_hop()?;
        let acting_as = match impersonation(client, front) {
            Impersonation::AsClient => &client.user,
            Impersonation::AsItself => &front.account,
            Impersonation::LevelTooLow => return Err(self.refuse_impersonation()),
        };
        if self.try_local_connection(acting_as)? {
            return Ok(IdentityAtTarget::As(acting_as.clone()));
        }
        if !front.impersonates {
            return self.connect_as_service();
        }
        let mechanism = self.hop.method.unwrap_or_else(|| self.choose_delegation_mechanism(&logon));
        self.mechanism = Some(mechanism);
        match mechanism {
            Mechanism::ForwardedTgt => self.delegate_with_forwarded_tgt(&logon),
            _ => self.delegate_with_s4u(mechanism, logon),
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
        Err(self.exchanges.record_refusal(
            StepKind::ClientDcom,
            [&client.user, &front.spn, &client.user],
            refusal,
        ))
    }

    fn simulate_first_hop(&mut self) -> Result<ClientLogon, Refusal> {
        const NTLM_FALLBACK_RULES: &[&str] = &["delegation:D-40"];
        let Hop { client, front, .. } = self.hop;
        let user = client.user.as_str();
        match (client.first_hop, self.hop.negotiates) {
            (FirstHop::Ntlm, false) => return Ok(ClientLogon::ByNtlm),
            (FirstHop::Ntlm, true) => return self.log_on_with_ntlm(&["delegation:D-40", "delegation:D-41"]),
            (FirstHop::Negotiate, _) if !front.in_domain => {
                return self.log_on_with_ntlm(NTLM_FALLBACK_RULES);
            }
            (FirstHop::Kerberos | FirstHop::Negotiate, _) => {}
        }
        let tgt = self.exchanges.request_tgt(StepKind::ClientAs, user, client.asks_forwardable)?;
        let forwardable = client.asks_forwardable_ticket.unwrap_or(tgt.flags.forwardable);
        let reply = self.exchanges.kdc.tgs_exchange(&tgt, &front.spn, forwardable);
        let ticket =
            match self.exchanges.record_kdc_reply(StepKind::ClientTgs, [user, &front.spn, user], reply) {
                Err(refusal)
                    if refusal.krb_error() == Some(KrbError::KDC_ERR_S_PRINCIPAL_UNKNOWN)
                        && client.first_hop == FirstHop::Negotiate =>
                {
                    return self.log_on_with_ntlm(NTLM_FALLBACK_RULES);
                }
                reply => reply?,
            };
        let keys = if front.in_domain { front.keys.as_slice() } else { &[] };
        self.exchanges.present_ticket(StepKind::FrontAccept, user, &ticket, keys)?;
        Ok(ClientLogon::WithTicket { tgt, ticket })
    }

    fn log_on_with_ntlm(&mut self, rules: &[&'static str]) -> Result<ClientLogon, Refusal> {
        let (user, front, kdc) = (self.hop.client.user.as_str(), &self.hop.front, self.exchanges.kdc);
        // The SSIS service runs on a node, and nodes are in the estate's own domain.
        if let Err(refusal) = kdc.check_trusted(user, logon_name(&front.account)) {
            return Err(self.exchanges.record_refusal(
                StepKind::ClientNtlm,
                [user, &front.spn, user],
                refusal,
            ));
        }
        self.exchanges.log_on_with_ntlm(user, &front.spn, rules)?;
        Ok(ClientLogon::ByNtlm)
    }

    fn refuse_impersonation(&mut self) -> Refusal {
        let refusal = Refusal {
            error: ErrorCode::Hresult(0x8007_0542, "ERROR_BAD_IMPERSONATION_LEVEL"),
            ntstatus: None,
            why: "the client allows the service to identify the user, but not to impersonate the user",
            rules: &["delegation:D-50", "delegation:D-52"],
        };
        let user = &self.hop.client.user;
        self.exchanges.record_refusal(
            StepKind::FrontImpersonate,
            [&self.hop.front.account, user, user],
            refusal,
        )
    }

    /// Connects within one computer if possible, and returns whether that reached the target.
    fn try_local_connection(&mut self, acting_as: &str) -> Result<bool, Refusal> {
        let Hop { front, back, .. } = self.hop;
        let Some(how) = back.same_machine else { return Ok(false) };
        let parties = [front.account.as_str(), back.spn.as_str(), acting_as];
        match check_local_connection(self.exchanges.kdc.directory, self.exchanges.kdc.mode, back, how) {
            LocalConnectionResult::NoSecondHop(rules) => {
                self.exchanges.record_success(StepKind::BackLocal, parties, rules);
                Ok(true)
            }
            LocalConnectionResult::Refused(refusal) => {
                Err(self.exchanges.record_refusal(StepKind::BackLocal, parties, refusal))
            }
            LocalConnectionResult::DelegationAgain => Ok(false),
        }
    }

    /// Connects to the target with the middle service's own account (`delegation:D-42`).
    fn connect_as_service(&mut self) -> Result<IdentityAtTarget, Refusal> {
        let own = self.request_service_tgt()?;
        let spn = &self.hop.back.spn;
        match self.exchanges.request_service_ticket(StepKind::FrontTgs, &own.client, &own, spn) {
            // The service has its own password, so NTLM works for it (`delegation:D-40`).
            Err(refusal)
                if self.hop.negotiates
                    && refusal.krb_error() == Some(KrbError::KDC_ERR_S_PRINCIPAL_UNKNOWN) =>
            {
                self.exchanges.log_on_with_ntlm(&own.client, spn, &["delegation:D-40"])?;
                Ok(IdentityAtTarget::As(own.client))
            }
            ticket => self.present_ticket_to_target(&ticket?),
        }
    }

    /// Chooses the delegation mechanism. Windows prefers a forwarded TGT (`delegation:D-28`).
    fn choose_delegation_mechanism(&mut self, logon: &ClientLogon) -> Mechanism {
        let ClientLogon::WithTicket { tgt, ticket } = logon else { return Mechanism::S4u2SelfS4u2Proxy };
        self.withheld = TgtWithheldReason::for_request(&self.hop.client, tgt, ticket);
        if self.withheld.is_none() { Mechanism::ForwardedTgt } else { Mechanism::S4u2Proxy }
    }

    /// Connects to the target by unconstrained delegation (`delegation:D-04`).
    fn delegate_with_forwarded_tgt(&mut self, logon: &ClientLogon) -> Result<IdentityAtTarget, Refusal> {
        let Hop { client, front, back, .. } = self.hop;
        let ClientLogon::WithTicket { tgt, .. } = logon else {
            let refusal = Refusal::of_unknown_code(
                "a client that logged on with NTLM has no TGT to forward",
                &["delegation:D-04", "delegation:D-41"],
            );
            let parties = [client.user.as_str(), "krbtgt", &client.user];
            return Err(self.exchanges.record_refusal(StepKind::ClientForward, parties, refusal));
        };
        let forwarded = self.exchanges.request_forwarded_tgt(tgt)?;
        let ticket = self.exchanges.request_service_ticket(
            StepKind::ForwardedTgs,
            &front.account,
            &forwarded,
            &back.spn,
        )?;
        self.present_ticket_to_target(&ticket)
    }

    fn delegate_with_s4u(
        &mut self,
        mechanism: Mechanism,
        logon: ClientLogon,
    ) -> Result<IdentityAtTarget, Refusal> {
        let Hop { client, front, back, .. } = self.hop;
        let own = self.request_service_tgt()?;
        let evidence = match logon {
            ClientLogon::WithTicket { ticket, .. } if mechanism == Mechanism::S4u2Proxy => Some(ticket),
            ClientLogon::ByNtlm if mechanism == Mechanism::S4u2Proxy => None,
            _ => {
                let own_spn = front.s4u2self_spn.as_ref().unwrap_or(&front.acts_as);
                Some(self.exchanges.request_s4u2self(&own, own_spn, &client.user)?)
            }
        };
        if mechanism == Mechanism::S4u2Self {
            return Ok(IdentityAtTarget::TicketToItself);
        }
        let (spn, resource_based) = (&back.spn, front.resource_based);
        let ticket = match &evidence {
            Some(evidence) => {
                self.exchanges.request_s4u2proxy(S4u2Proxy { own: &own, evidence, spn, resource_based })?
            }
            // Without the user's ticket the request is an ordinary one, in the service's own name
            // (`delegation:D-42`).
            None => self.exchanges.request_service_ticket(StepKind::S4u2Proxy, &own.client, &own, spn)?,
        };
        self.present_ticket_to_target(&ticket)
    }

    fn request_service_tgt(&mut self) -> Result<Ticket, Refusal> {
        let account = &self.hop.front.acts_as;
        if self.hop.front.in_domain {
            return self.exchanges.request_tgt(StepKind::FrontAs, account, true);
        }
        let refusal = Refusal::of_unknown_code(
            "the service runs as LocalService or a local user, which have no identity in the domain",
            &["delegation:D-37"],
        );
        Err(self.exchanges.record_refusal(StepKind::FrontAs, [account, "krbtgt", account], refusal))
    }

    fn present_ticket_to_target(&mut self, ticket: &Ticket) -> Result<IdentityAtTarget, Refusal> {
        let keys = std::slice::from_ref(&self.hop.back.account);
        self.exchanges.present_ticket(StepKind::BackAccept, &self.hop.front.account, ticket, keys)?;
        Ok(IdentityAtTarget::As(ticket.client.clone()))
    }

    /// Records the anonymous logon that follows failed delegation, if the service falls back to NTLM
    /// (`delegation:D-41`). There is no fallback after a ticket that the target cannot decrypt
    /// (`delegation:D-32`), or for lack of a common encryption type (`chains:C-86`).
    fn fall_back_to_anonymous(&mut self, refusal: &Refusal) -> IdentityAtTarget {
        let Hop { front, back, negotiates, domain_policy: policy, .. } = self.hop;
        let is_second_hop = |kind| kind > StepKind::BackLocal && kind < StepKind::BackAccept;
        let has_no_password = front.impersonates || !front.in_domain;
        let tries_ntlm = *negotiates
            && has_no_password
            && policy.ntlm == NtlmPolicy::Allowed
            && refusal.krb_error() != Some(KrbError::KDC_ERR_ETYPE_NOSUPP);
        if !tries_ntlm || !self.exchanges.steps.last().is_some_and(|step| is_second_hop(step.kind)) {
            return IdentityAtTarget::Never;
        }
        self.exchanges.record_anonymous_logon(&front.account, &back.spn, back.is_sql_server);
        IdentityAtTarget::Anonymous
    }
}
