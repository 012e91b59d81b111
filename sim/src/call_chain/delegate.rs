//! A call that a service makes as its caller, without the caller's password.

use super::assumption::ChainAssumption;
use super::connect::{Connection, Failure};
use super::endpoint::Endpoint;
use super::fault::{Cause, Fault, MissingTicket, Uncertainty};
use super::logon::Credential;
use super::outcome::{ChainVerdict, HopProtocol};
use crate::delegation::exchanges::Exchanges;
use crate::delegation::hop::{self, Mechanism};
use crate::delegation::ntlm::ANONYMOUS_LOGON;
use crate::delegation::refusal::{KrbError, Refusal};
use crate::delegation::s4u2proxy::S4u2Proxy;
use crate::delegation::step::StepKind;
use crate::delegation::ticket::Ticket;
use crate::model::call::{Identity, computer_account};
use crate::model::service_type::DelegationLimit;

/// An attempt at constrained delegation.
pub(super) struct Attempt<'a> {
    pub(super) from: Endpoint<'a>,
    /// The account that requests the ticket.
    pub(super) requester: String,
    pub(super) user: &'a str,
    pub(super) credential: &'a Credential,
    /// The user's ticket for the requester, or the reason why it has none.
    pub(super) evidence: Result<&'a Ticket, MissingTicket>,
}

impl Connection<'_> {
    /// Gets a ticket for the target in the name of `user`, and presents it.
    pub(super) fn delegate(
        &mut self,
        from: Endpoint<'_>,
        user: &str,
        credential: &Credential,
    ) -> Result<Credential, Failure> {
        let target = self.to.service.service_type;
        let limit = from.row().limits.iter().find(|(to, _)| *to == target).map(|(_, limit)| *limit);
        if limit == Some(DelegationLimit::Unsupported) {
            return Err(self.fall_back(vec![self.here(Fault::DelegationUnsupported)]));
        }
        let came_by_kerberos = !matches!(credential, Credential::Nothing(_));
        if came_by_kerberos && from.decrypts_in_kernel() && from.has_domain_account() {
            return Err(self.uncertain(Uncertainty::KernelModeWithDomainAccount));
        }
        let passed_on = match credential {
            Credential::ForwardedTgt(tgt) => self.with_forwarded_tgt(from, tgt)?,
            _ => {
                let result = self.with_constrained_delegation(from, user, credential);
                match (result, limit == Some(DelegationLimit::ConstrainedUndocumented)) {
                    (Ok(_), true) => return Err(self.uncertain(Uncertainty::UndocumentedDelegation)),
                    (Err(mut failure), true) if failure.verdict == ChainVerdict::Anonymous => {
                        failure.causes.push(self.here(Fault::Uncertain(Uncertainty::UndocumentedDelegation)));
                        return Err(failure);
                    }
                    (result, _) => Credential::ServiceTicket(result?, None),
                }
            }
        };
        self.assumptions.extend(self.to.browser_spn(self.call).map(ChainAssumption::BrowserService));
        Ok(passed_on)
    }

    fn with_forwarded_tgt(&mut self, from: Endpoint<'_>, tgt: &Ticket) -> Result<Credential, Failure> {
        self.outcome.mechanism = Some(Mechanism::ForwardedTgt);
        let holder = from.network_account().unwrap_or_else(|| from.service.name.clone());
        let spn = self.kerberos_spn();
        let spn = spn.map_err(|reason| self.fall_back(vec![self.here(Fault::NoKerberos(reason))]))?;
        let reply = self.exchanges.service_ticket(StepKind::ForwardedTgs, &holder, tgt, &spn);
        let ticket = reply.map_err(|refusal| match self.spn_problem(&spn) {
            Some(reason) => self.fall_back(vec![self.here(Fault::NoKerberos(reason))]),
            None => self.refused_by_kdc(refusal, &[]),
        })?;
        self.present(&holder, &ticket)?;
        Ok(self.send_tgt(tgt, ticket, &hop::Client::new(&tgt.client)))
    }

    fn with_constrained_delegation(
        &mut self,
        from: Endpoint<'_>,
        user: &str,
        credential: &Credential,
    ) -> Result<Ticket, Failure> {
        let attempt = self.attempt(from, user, credential)?;
        let mechanism =
            if attempt.evidence.is_ok() { Mechanism::S4u2Proxy } else { Mechanism::S4u2SelfS4u2Proxy };
        self.outcome.mechanism = Some(mechanism);
        let spn = match self.kerberos_spn() {
            Ok(spn) => spn,
            Err(reason) => return Err(self.fall_back(self.diagnose(&attempt, Some(reason), None))),
        };
        let evidence = attempt.evidence.as_ref().ok().copied();
        match request_ticket(&mut self.exchanges, &attempt.requester, user, evidence, &spn) {
            Ok(ticket) => self.present(&attempt.requester, &ticket).map(|()| ticket),
            Err(refusal) if refusal.krb_error() == Some(KrbError::KDC_ERR_ETYPE_NOSUPP) => {
                Err(self.refused_by_kdc(refusal, &[&attempt.requester]))
            }
            Err(_) if self.sources_differ(&attempt, &spn) => {
                Err(self.uncertain(Uncertainty::SourcesDifferOnShare))
            }
            Err(refusal) => {
                self.assume_if_unlisted(&attempt.requester, ChainAssumption::NoDelegationSettings);
                Err(self.fall_back(self.diagnose(&attempt, self.spn_problem(&spn), Some(refusal))))
            }
        }
    }

    /// Determines the account that requests the ticket, and the proof of the user's logon that it has.
    fn attempt<'a>(
        &mut self,
        from: Endpoint<'a>,
        user: &'a str,
        credential: &'a Credential,
    ) -> Result<Attempt<'a>, Failure> {
        self.assume_identity(from);
        let by_system = self.to.row().is_called_by_system;
        self.outcome.rules.extend(by_system.then_some("chains:C-20"));
        if matches!(from.identity, Identity::NotStated(_)) && !by_system {
            return Err(self.uncertain(Uncertainty::AccountNotStated(from.service.name.clone())));
        }
        let requester =
            if by_system { Some(computer_account(from.computer)) } else { from.network_account() };
        let Some(requester) = requester else {
            return Err(self.fall_back(vec![self.here(Fault::NoDomainIdentity)]));
        };
        self.require_read(Some(requester.clone()))?;
        let evidence = match credential {
            Credential::ServiceTicket(ticket, _) if ticket.is_made_out_to(&requester) || !by_system => {
                Ok(ticket)
            }
            Credential::Nothing(reason) => Err(reason.clone()),
            _ => Err(MissingTicket::OtherAccount),
        };
        Ok(Attempt { from, requester, user, credential, evidence })
    }

    /// Whether only the service's own account may delegate to a share, with any protocol. Microsoft's page on
    /// SQL Server says that this is enough, and KB2602377 says that it is not.
    fn sources_differ(&self, attempt: &Attempt<'_>, spn: &str) -> bool {
        let own = attempt.from.network_account().filter(|own| *own != attempt.requester);
        let Some(own) = own.and_then(|own| self.account(&own)) else { return false };
        let mut trial = Exchanges::new(self.exchanges.kdc);
        own.is_trusted_to_auth()
            && self.account(&attempt.requester).is_none_or(|one| one.allowed_to_delegate_to.is_empty())
            && request_ticket(&mut trial, &own.name, attempt.user, None, spn).is_ok()
    }

    /// Ends a call for which the service has no credentials (`delegation:D-41`).
    pub(super) fn fall_back(&mut self, mut causes: Vec<Cause>) -> Failure {
        self.outcome.protocol = HopProtocol::Kerberos;
        if self.from.is_some_and(|from| !from.row().falls_back_to_ntlm) {
            self.outcome.rules.push("chains:C-73");
            return Failure { verdict: ChainVerdict::Refused, causes };
        }
        if let Some(bar) = self.ntlm_bar().filter(|_| !self.outcome.is_local) {
            causes.push(self.here(Fault::NtlmBarred(bar)));
            return Failure { verdict: ChainVerdict::Refused, causes };
        }
        let (origin, host) = (self.route.origin_name(self.index), self.to.typed_host(self.call));
        self.exchanges.anonymous_logon(origin, &host, self.to.row().has_sql_logins);
        self.outcome.protocol = HopProtocol::Ntlm;
        self.outcome.arrives_as = Some(ANONYMOUS_LOGON.to_owned());
        Failure { verdict: ChainVerdict::Anonymous, causes }
    }
}

/// S4U2Proxy, after S4U2Self if the requester has no ticket of the user.
fn request_ticket(
    exchanges: &mut Exchanges<'_>,
    requester: &str,
    user: &str,
    evidence: Option<&Ticket>,
    spn: &str,
) -> Result<Ticket, Refusal> {
    let own = exchanges.tgt(StepKind::FrontAs, requester, true)?;
    let evidence = match evidence {
        Some(ticket) => ticket.clone(),
        None => exchanges.s4u2self(&own, requester, user)?,
    };
    exchanges.s4u2proxy(S4u2Proxy { own: &own, evidence: &evidence, spn, resource_based: true })
}
