//! Simulates a call that a service makes on behalf of its caller, without the caller's password.

use super::assumption::ChainAssumption;
use super::connect::{CallFailure, Connection};
use super::doubts::Behavior;
use super::endpoint::ServiceEndpoint;
use super::fault::{ChainFault, FailureCause, MissingTicketReason, UnknownOutcomeReason};
use super::logon::SessionCredential;
use super::outcome::{ChainVerdict, HopProtocol};
use crate::delegation::account::Account;
use crate::delegation::exchanges::ExchangeRecorder;
use crate::delegation::hop::{self, Mechanism};
use crate::delegation::ntlm::ANONYMOUS_LOGON;
use crate::delegation::referral::TrustDoubt;
use crate::delegation::refusal::{KrbError, Refusal};
use crate::delegation::s4u2proxy::S4u2Proxy;
use crate::delegation::step::StepKind;
use crate::delegation::ticket::{Ticket, TicketTarget};
use crate::model::call::ProcessIdentity;
use crate::model::service_type::DelegationLimit;

/// An attempt at constrained delegation.
pub(super) struct DelegationAttempt<'a> {
    pub(super) caller: ServiceEndpoint<'a>,
    /// The account that requests the ticket.
    pub(super) requester: String,
    pub(super) user: &'a str,
    pub(super) credential: &'a SessionCredential,
    /// The service ticket that the user presented to the delegating account, or the reason why there is none.
    pub(super) user_ticket: Result<&'a Ticket, MissingTicketReason>,
}

impl Connection<'_> {
    /// Gets a ticket for the target in the name of `user`, and presents it.
    pub(super) fn delegate_to_target(
        &mut self,
        from: ServiceEndpoint<'_>,
        user: &str,
        credential: &SessionCredential,
    ) -> Result<SessionCredential, CallFailure> {
        let target = self.target.service.service_type;
        let limit =
            from.type_info().delegation_limits.iter().find(|(to, _)| *to == target).map(|(_, limit)| *limit);
        if limit == Some(DelegationLimit::Unsupported) {
            return Err(self.anonymous(ChainFault::DelegationUnsupported));
        }

        let came_by_kerberos = !matches!(credential, SessionCredential::Unusable(_));
        if !(came_by_kerberos && from.decrypts_in_kernel() && from.has_domain_account()) {
            return self.delegate_as(from, user, credential, limit);
        }
        if self.behavior(UnknownOutcomeReason::KernelModeWithDomainAccount)? == Behavior::ComputerDelegates {
            let identity = ProcessIdentity::COMPUTER_ACCOUNT;
            self.delegate_as(ServiceEndpoint { identity: &identity, ..from }, user, credential, limit)
        } else {
            self.delegate_as(from, user, &self.hand_to_pool(from, credential), limit)
        }
    }

    /// Returns the credential that the kernel has accepted, as the account of the application pool could use it.
    fn hand_to_pool(&self, site: ServiceEndpoint<'_>, credential: &SessionCredential) -> SessionCredential {
        let pool = site.network_account().unwrap_or_default();
        let may_hold_tgt = self.find_account(&pool).is_some_and(Account::is_trusted_for_delegation);
        let for_pool =
            |ticket: &Ticket| Ticket { target: TicketTarget::Account(pool.clone()), ..ticket.clone() };
        match credential {
            SessionCredential::ServiceTicket(ticket, withheld) => {
                SessionCredential::ServiceTicket(for_pool(ticket), *withheld)
            }
            SessionCredential::ForwardedTgt(tgt) if !may_hold_tgt => {
                SessionCredential::ServiceTicket(for_pool(tgt), None)
            }
            SessionCredential::ForwardedTgt(_)
            | SessionCredential::Password(_)
            | SessionCredential::Unusable(_) => credential.clone(),
        }
    }

    /// Delegates with the rights of the account that `from` runs as.
    fn delegate_as(
        &mut self,
        from: ServiceEndpoint<'_>,
        user: &str,
        credential: &SessionCredential,
        limit: Option<DelegationLimit>,
    ) -> Result<SessionCredential, CallFailure> {
        let passed_on = match credential {
            SessionCredential::ForwardedTgt(tgt) => self.delegate_with_forwarded_tgt(from, tgt)?,
            _ if from.type_info().runs_packages => {
                return Err(self.fall_back_to_anonymous(self.diagnose_package(from, user, credential)));
            }
            _ => {
                let mut result = self.delegate_constrained(from, user, credential);
                if limit == Some(DelegationLimit::ConstrainedUndocumented) {
                    let doubt = UnknownOutcomeReason::UndocumentedDelegation;
                    match &mut result {
                        Ok(_) => self.pass_doubt(doubt)?,
                        Err(failure) if failure.verdict == ChainVerdict::Anonymous => {
                            failure.causes.push(self.cause(ChainFault::OutcomeUnknown(doubt)));
                        }
                        Err(_) => {}
                    }
                }
                SessionCredential::ServiceTicket(result?, None)
            }
        };
        self.reach_browser(from)?;
        Ok(passed_on)
    }

    fn delegate_with_forwarded_tgt(
        &mut self,
        from: ServiceEndpoint<'_>,
        tgt: &Ticket,
    ) -> Result<SessionCredential, CallFailure> {
        self.outcome.delegation_mechanism = Some(Mechanism::ForwardedTgt);
        let holder = from.network_account().unwrap_or_else(|| from.service.name.clone());
        let spn = self.kerberos_spn();
        let spn = spn.map_err(|reason| self.anonymous(ChainFault::NoKerberos(reason)))?;
        let reply = self.exchanges.request_service_ticket(StepKind::ForwardedTgs, &holder, tgt, &spn);
        let ticket = reply.map_err(|refusal| match self.spn_problem(&tgt.client, &spn) {
            Some(reason) => self.anonymous(ChainFault::NoKerberos(reason)),
            None => match self.require_right_to_authenticate(&tgt.client) {
                Err(unknown) if refusal.krb_error() == Some(KrbError::KDC_ERR_POLICY) => unknown,
                _ => self.kdc_refusal_failure(refusal, &[]),
            },
        })?;
        self.present_ticket(&holder, &ticket)?;
        if let Some(doubt) =
            self.doubts.may_lack_ticket.or_else(|| self.doubt_about_referral(&tgt.client, &spn))
        {
            self.pass_doubt(UnknownOutcomeReason::AcrossTrust(doubt))?;
        }
        Ok(self.forward_tgt_if_allowed(tgt, ticket, &hop::ClientSettings::new(&tgt.client)))
    }

    fn delegate_constrained(
        &mut self,
        from: ServiceEndpoint<'_>,
        user: &str,
        credential: &SessionCredential,
    ) -> Result<Ticket, CallFailure> {
        let attempt = self.prepare_delegation(from, user, credential)?;
        let mechanism =
            if attempt.user_ticket.is_ok() { Mechanism::S4u2Proxy } else { Mechanism::S4u2SelfS4u2Proxy };
        self.outcome.delegation_mechanism = Some(mechanism);
        let spn = self.kerberos_spn().map_err(|reason| {
            self.fall_back_to_anonymous(self.diagnose_delegation(&attempt, Some(reason), None))
        })?;
        let evidence = attempt.user_ticket.as_ref().ok().copied();
        match request_delegated_ticket(&mut self.exchanges, &attempt.requester, user, evidence, &spn) {
            Ok(ticket) => {
                self.present_ticket(&attempt.requester, &ticket)?;
                if self.target.lacks_port(self.call) && !self.target_accepts(&attempt.requester) {
                    self.pass_doubt(UnknownOutcomeReason::PortNotStated)?;
                }
                if let Some(doubt) = self.doubt_about_delegated_ticket(&attempt, &ticket) {
                    self.pass_doubt(UnknownOutcomeReason::AcrossTrust(doubt))?;
                }
                self.doubts.may_lack_ticket = None;
                Ok(ticket)
            }
            Err(refusal) if refusal.krb_error() == Some(KrbError::KDC_ERR_ETYPE_NOSUPP) => {
                Err(self.kdc_refusal_failure(refusal, &[&attempt.requester]))
            }
            Err(refusal) => {
                if let Some(ticket) = self.share_ticket_of_own_account(&attempt, &spn)
                    && self.behavior(UnknownOutcomeReason::ConflictingFileShareDocs)? == Behavior::Works
                {
                    self.present_ticket(&attempt.requester, &ticket)?;
                    return Ok(ticket);
                }
                self.assume_for_unlisted_account(&attempt.requester, ChainAssumption::NoDelegationSettings);
                let causes = self.diagnose_delegation(
                    &attempt,
                    self.spn_problem(&attempt.requester, &spn),
                    Some(refusal),
                );
                Err(self.fall_back_to_anonymous(causes))
            }
        }
    }

    /// Whether the target allows resource-based delegation from an account, which holds for each of its SPNs.
    fn target_accepts(&self, requester: &str) -> bool {
        let target = self.target.decrypting_account().and_then(|key| self.find_account(&key));
        target.zip(self.find_account(requester)).is_some_and(|(target, requester)| {
            target.allowed_to_act.iter().any(|trustee| requester.matches_trustee(trustee))
        })
    }

    /// Returns the reason why the trusts may not allow a delegated ticket that the simulation has issued.
    fn doubt_about_delegated_ticket(
        &self,
        attempt: &DelegationAttempt<'_>,
        ticket: &Ticket,
    ) -> Option<TrustDoubt> {
        let (DelegationAttempt { requester, user, .. }, kdc) = (attempt, self.exchanges.kdc);
        let TicketTarget::Account(target) = &ticket.target else { return None };
        let needs_ticket = || {
            request_delegated_ticket(&mut ExchangeRecorder::new(kdc), requester, user, None, &ticket.service)
                .is_err()
        };
        let has_ticket = attempt.user_ticket.is_ok() && self.doubts.may_lack_ticket.is_none();
        kdc.doubt_about_delegation([user, requester, target], has_ticket)
            .or_else(|| self.doubt_about_referral(requester, &ticket.service))
            .or_else(|| self.doubts.may_lack_ticket.filter(|_| needs_ticket()))
    }

    /// Determines which account requests the delegated ticket, and whether it holds a ticket of the user.
    fn prepare_delegation<'a>(
        &mut self,
        from: ServiceEndpoint<'a>,
        user: &'a str,
        credential: &'a SessionCredential,
    ) -> Result<DelegationAttempt<'a>, CallFailure> {
        self.note_identity_assumption(from);
        let by_system = self.target.type_info().computer_account_requests_tickets;
        self.outcome.rule_ids.extend(by_system.then_some("chains:C-20"));
        if matches!(from.identity, ProcessIdentity::UnknownSqlAccount(_)) && !by_system {
            self.pass_doubt(UnknownOutcomeReason::AccountNotStated(from.service.name.clone()))?;
        }
        let requester = if by_system { Some(from.computer_account()) } else { from.network_account() };
        let Some(requester) = requester else {
            return Err(self.anonymous(ChainFault::NoDomainIdentity));
        };
        self.require_imported_account(Some(requester.clone()))?;
        let evidence = match credential {
            SessionCredential::ServiceTicket(ticket, _) if ticket.is_issued_for(&requester) || !by_system => {
                Ok(ticket)
            }
            SessionCredential::Unusable(reason) => Err(reason.clone()),
            _ => Err(MissingTicketReason::IssuedForOtherAccount),
        };
        Ok(DelegationAttempt { caller: from, requester, user, credential, user_ticket: evidence })
    }

    /// Returns the ticket for a file share that the service's account gets by protocol transition, if the
    /// computer account may not delegate. Microsoft's page on SQL Server says that this is enough, and
    /// KB2602377 says that it is not.
    fn share_ticket_of_own_account(&self, attempt: &DelegationAttempt<'_>, spn: &str) -> Option<Ticket> {
        let own = attempt.caller.network_account().filter(|own| *own != attempt.requester)?;
        let own = self.find_account(&own).filter(|own| own.is_trusted_to_auth())?;
        if self.find_account(&attempt.requester).is_some_and(|one| !one.allowed_to_delegate_to.is_empty()) {
            return None;
        }
        let mut trial = ExchangeRecorder::new(self.exchanges.kdc);
        request_delegated_ticket(&mut trial, &own.name, attempt.user, None, spn).ok()
    }

    /// Falls back to an anonymous logon because of one fault of this call.
    pub(super) fn anonymous(&mut self, fault: ChainFault) -> CallFailure {
        self.fall_back_to_anonymous(vec![self.cause(fault)])
    }

    /// Ends a call for which the service has no credentials, with an anonymous logon or a refusal
    /// (`delegation:D-41`).
    pub(super) fn fall_back_to_anonymous(&mut self, mut causes: Vec<FailureCause>) -> CallFailure {
        self.outcome.protocol = HopProtocol::Kerberos;
        if self.caller.is_some_and(|from| !from.type_info().falls_back_to_ntlm) {
            self.outcome.rule_ids.push("chains:C-73");
            return CallFailure { verdict: ChainVerdict::Refused, causes };
        }
        if let Some(bar) = self.ntlm_blocker().filter(|_| !self.outcome.is_local) {
            causes.push(self.cause(ChainFault::NtlmBarred(bar)));
            return CallFailure { verdict: ChainVerdict::Refused, causes };
        }
        let (origin, host) = (self.route.caller_name(self.hop_index), self.target.called_host(self.call));
        self.exchanges.record_anonymous_logon(origin, &host, self.target.type_info().has_sql_logins);
        self.outcome.protocol = HopProtocol::Ntlm;
        self.outcome.authenticated_account = Some(ANONYMOUS_LOGON.to_owned());
        CallFailure { verdict: ChainVerdict::Anonymous, causes }
    }
}

/// Requests a ticket in the user's name by S4U2Proxy, preceded by S4U2Self if the requester has no ticket of
/// the user.
fn request_delegated_ticket(
    exchanges: &mut ExchangeRecorder<'_>,
    requester: &str,
    user: &str,
    evidence: Option<&Ticket>,
    spn: &str,
) -> Result<Ticket, Refusal> {
    let own = exchanges.request_tgt(StepKind::FrontAs, requester, true)?;
    let evidence = match evidence {
        Some(ticket) => ticket.clone(),
        None => exchanges.request_s4u2self(&own, requester, user)?,
    };
    exchanges.request_s4u2proxy(S4u2Proxy { own: &own, evidence: &evidence, spn, resource_based: true })
}
