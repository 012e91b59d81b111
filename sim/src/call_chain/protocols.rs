//! The logon at the target of a call: within one computer, or with Kerberos, NTLM or CredSSP.

use super::across::SessionDoubts;
use super::assumption::ChainAssumption;
use super::connect::{CallFailure, Connection};
use super::doubts::Behavior;
use super::fault::{
    ChainFault, FailureCause, MissingTicketReason, NoKerberosReason, NtlmBlocker, UnknownOutcomeReason,
};
use super::logon::{Logon, SessionCredential};
use super::outcome::{ChainVerdict, HopProtocol};
use crate::delegation::directory::SpnOwner;
use crate::delegation::forwarded_tgt::{TgtForwarding, TgtWithheldReason};
use crate::delegation::hop;
use crate::delegation::policy::NtlmPolicy;
use crate::delegation::referral::TrustDoubt;
use crate::delegation::refusal::KrbError;
use crate::delegation::step::StepKind;
use crate::delegation::ticket::{Ticket, TicketTarget};
use crate::model::call::{Authentication, ProcessIdentity, short_host_name};
use crate::model::service_type::{AcceptedProtocols, SpnHost};

impl Connection<'_> {
    /// Returns the host name of the call, if it is neither an IP address nor the target's own name.
    fn called_host_alias(&self) -> Option<String> {
        let is_own_name = |host: &str| {
            [self.target.computer, &self.target.service.host, "localhost"]
                .iter()
                .any(|own| short_host_name(own).eq_ignore_ascii_case(short_host_name(host)))
        };
        self.call.target_host.clone().filter(|host| self.outcome.spn.is_some() && !is_own_name(host))
    }

    /// Logs on to a service on the same computer. The session keeps a password or a forwarded TGT, but not
    /// the caller's service ticket (KB2005838).
    pub(super) fn log_on_locally(&mut self, logon: &Logon) -> Logon {
        let host = self.target.called_host(self.call);
        self.assumptions.extend(self.called_host_alias().map(ChainAssumption::LoopbackAllowed));
        let name = logon.principal.name.as_str();
        self.exchanges.record_success(
            StepKind::BackLocal,
            [name, &host, name],
            &["chains:C-13", "delegation:D-01"],
        );
        (self.outcome.spn, self.outcome.protocol) = (None, HopProtocol::Ntlm);
        logon.at_next_service(match &logon.credential {
            // From here on the service's own libraries decide about forwarding, not the client program.
            SessionCredential::Password(client) => SessionCredential::Password(hop::ClientSettings {
                tgt_forwarding: TgtForwarding::IfTrusted,
                level: hop::ImpersonationLevel::Delegate,
                ..client.clone()
            }),
            SessionCredential::ForwardedTgt(tgt) => SessionCredential::ForwardedTgt(tgt.clone()),
            SessionCredential::ServiceTicket(..) | SessionCredential::Unusable(_) => {
                SessionCredential::Unusable(MissingTicketReason::LocalCall)
            }
        })
    }

    /// Logs on to another computer with a local account, which needs NTLM and the password (`chains:C-02`).
    pub(super) fn log_on_as_local_user(&mut self, logon: &Logon) -> Result<Logon, CallFailure> {
        let fault = ChainFault::NoKerberos(NoKerberosReason::LocalAccount);
        if !matches!(logon.credential, SessionCredential::Password(_)) {
            return Err(
                self.fall_back_to_anonymous(vec![FailureCause { hop_index: self.hop_index - 1, fault }])
            );
        }

        self.outcome.protocol = HopProtocol::Ntlm;
        // No domain controller takes part, so the domain's policy need not stop the logon.
        if let Some(bar) = self.ntlm_blocker().filter(|bar| *bar != NtlmBlocker::DomainPolicy) {
            let causes = vec![self.cause(fault), self.cause(ChainFault::NtlmBarred(bar))];
            return Err(CallFailure { verdict: ChainVerdict::Refused, causes });
        }
        self.pass_doubt(UnknownOutcomeReason::NeedsMatchingLocalAccount(logon.principal.name.clone()))?;

        Ok(logon.at_next_service(if self.offered_protocol() == Authentication::CredSsp {
            logon.credential.clone()
        } else {
            SessionCredential::Unusable(MissingTicketReason::CallerUsedNtlm(NoKerberosReason::LocalAccount))
        }))
    }

    pub(super) fn log_on_with_password(
        &mut self,
        account: &str,
        client: &hop::ClientSettings,
    ) -> Result<SessionCredential, CallFailure> {
        self.doubts = SessionDoubts::default();
        let spn = match self.kerberos_spn() {
            Ok(spn) => spn,
            Err(reason) => return self.log_on_with_ntlm(account, reason),
        };
        let Some(doubt) = self.doubt_about_referral(account, &spn) else {
            return self.log_on_with_kerberos(account, client, &spn);
        };
        let behavior = self.behavior(UnknownOutcomeReason::AcrossTrust(doubt));
        if self.was_seen_with(Authentication::Ntlm) || matches!(behavior, Ok(Behavior::FallsBack)) {
            return self.log_on_with_ntlm(account, NoKerberosReason::NtlmSeenAcrossTrust(doubt));
        }
        let result = self.log_on_with_kerberos(account, client, &spn);
        self.outcome.rule_ids.extend(doubt.rules());
        self.doubts.may_lack_ticket = Some(doubt);
        if self.was_seen_with(Authentication::Kerberos) {
            return result;
        }
        // The caller arrives for certain only if it does with Kerberos and with NTLM.
        self.outcome.protocol = HopProtocol::Unknown;
        if result.is_ok() == self.ntlm_blocker_for(account).is_none() { result } else { behavior.and(result) }
    }

    fn log_on_with_kerberos(
        &mut self,
        account: &str,
        client: &hop::ClientSettings,
        spn: &str,
    ) -> Result<SessionCredential, CallFailure> {
        let [sign_in, request] = match self.caller {
            None => [StepKind::ClientAs, StepKind::ClientTgs],
            Some(_) => [StepKind::FrontAs, StepKind::FrontTgs],
        };
        let tgt = self.exchanges.request_tgt(sign_in, account, client.asks_forwardable);
        let tgt = tgt.map_err(|refusal| self.kdc_refusal_failure(refusal, &[account]))?;
        let ticket = match (
            self.exchanges.request_service_ticket(request, account, &tgt, spn),
            self.spn_problem(account, spn),
        ) {
            (Ok(ticket), _) => ticket,
            (Err(_), Some(reason)) => return self.log_on_with_ntlm(account, reason),
            // Selective authentication refuses the ticket, and the computer may still admit the user with NTLM.
            (Err(refusal), None) if refusal.krb_error() == Some(KrbError::KDC_ERR_POLICY) => {
                self.require_right_to_authenticate(account)?;
                return Err(self.kdc_refusal_failure(refusal, &[account]));
            }
            (Err(refusal), None) => return Err(self.kdc_refusal_failure(refusal, &[account])),
        };
        self.present_ticket(account, &ticket)?;
        Ok(self.forward_tgt_if_allowed(&tgt, ticket, client))
    }

    fn log_on_with_ntlm(
        &mut self,
        account: &str,
        reason: NoKerberosReason,
    ) -> Result<SessionCredential, CallFailure> {
        let bar = self.ntlm_blocker_for(account);
        let host = self.target.called_host(self.call);
        if !matches!(bar, Some(NtlmBlocker::KerberosOnlyCaller | NtlmBlocker::KerberosOnlyService)) {
            self.outcome.protocol = HopProtocol::Ntlm;
            // `bar` already tells whether it succeeds; the exchange is recorded for the trace.
            self.exchanges.log_on_with_ntlm(account, &host, &["delegation:D-40"]).ok();
        }
        if let Some(bar) = bar {
            let causes =
                vec![self.cause(ChainFault::NoKerberos(reason)), self.cause(ChainFault::NtlmBarred(bar))];
            return Err(CallFailure { verdict: ChainVerdict::Refused, causes });
        }
        if reason == NoKerberosReason::CalledByIpAddress
            && self.target.type_info().credssp_spn_class.is_some()
        {
            self.assumptions.push(ChainAssumption::InWinRmTrustedHosts(host));
        }
        self.outcome.rule_ids.extend(ChainFault::NoKerberos(reason.clone()).rules());
        self.outcome.ntlm_reason = Some(reason.clone());
        Ok(SessionCredential::Unusable(MissingTicketReason::CallerUsedNtlm(reason)))
    }

    /// Logs on with CredSSP, which authenticates the server and then sends it the password (`chains:C-45`,
    /// `C-46`).
    pub(super) fn log_on_with_credssp(
        &mut self,
        account: &str,
        credential: &SessionCredential,
    ) -> Result<SessionCredential, CallFailure> {
        self.outcome.protocol = HopProtocol::CredSsp;
        self.outcome.spn = self.target.credssp_spn(self.call);
        self.outcome.rule_ids.extend(["chains:C-45", "chains:C-46"]);
        self.assumptions.push(ChainAssumption::CredSspEnabled(self.target.service.name.clone()));
        let SessionCredential::Password(client) = credential else {
            return Err(self.refused(ChainFault::NoPasswordForCredSsp));
        };
        if self.find_account(account).is_some_and(|account| account.protected) {
            return Err(self.refused(ChainFault::InProtectedUsers { account: account.to_owned() }));
        }
        let server_only = hop::ClientSettings { tgt_forwarding: TgtForwarding::Never, ..client.clone() };
        // Policy lets the password go only to a server that Kerberos has identified, unless it is called by
        // address.
        let problem = self.outcome.spn.as_ref().and_then(|spn| self.spn_problem(account, spn));
        if let Some(reason) = problem {
            return Err(self.refused(ChainFault::NoKerberos(reason)));
        }
        let authenticated = self.log_on_with_password(account, &server_only);
        self.outcome.protocol = HopProtocol::CredSsp;
        authenticated.map(|_| SessionCredential::Password(hop::ClientSettings::new(account)))
    }

    /// Presents a service ticket to the target of the call.
    pub(super) fn present_ticket(&mut self, holder: &str, ticket: &Ticket) -> Result<(), CallFailure> {
        let TicketTarget::Account(owner) = &ticket.target else {
            unreachable!("a service ticket is for an account")
        };
        let (keys, to) = (self.target.decrypting_accounts(), self.target);
        let kind = if self.caller.is_none() { StepKind::FrontAccept } else { StepKind::BackAccept };
        let accepted = self.exchanges.present_ticket(kind, holder, ticket, &keys);
        self.assume_spns_registered(owner, &ticket.service);
        self.assume_iis_kernel_mode();
        if self.find_account(owner).is_some_and(|one| self.exchanges.kdc.relies_on_disputed_default(one)) {
            self.assumptions.push(ChainAssumption::DefaultKeepsRc4(owner.clone()));
        }
        if self.find_account(owner).is_some_and(|one| self.exchanges.kdc.may_refuse_by_policy(one)) {
            self.assumptions.push(ChainAssumption::PolicyAdmitsAccount(owner.clone()));
        }
        accepted.map_err(|_| match to.identity {
            ProcessIdentity::UnknownSqlAccount(_) => {
                self.unknown(UnknownOutcomeReason::AccountNotStated(to.service.name.clone()))
            }
            _ => {
                self.note_identity_assumption(to);
                self.refused(ChainFault::WrongDecryptionKey { owner: owner.clone(), key: keys[0].clone() })
            }
        })
    }

    /// Sends a TGT along with the service ticket, if the caller can and its settings allow it.
    pub(super) fn forward_tgt_if_allowed(
        &mut self,
        tgt: &Ticket,
        ticket: Ticket,
        client: &hop::ClientSettings,
    ) -> SessionCredential {
        let owner = self.target.decrypting_account().and_then(|key| self.find_account(&key));
        let stops_at_trust =
            owner.is_some_and(|owner| !self.route.trusts.path(&tgt.client, &owner.name).lets_tgts_cross());
        let withheld = match TgtWithheldReason::for_request(client, tgt, &ticket) {
            Some(TgtWithheldReason::NotOkAsDelegate) if stops_at_trust => {
                Some(TgtWithheldReason::StopsAtTrust)
            }
            None if stops_at_trust => {
                let doubt = TrustDoubt::ClientIgnoresTrust;
                self.doubts.may_have_tgt = Some(doubt);
                let behavior = self.behavior(UnknownOutcomeReason::AcrossTrust(doubt));
                if matches!(behavior, Ok(Behavior::Works)) {
                    None
                } else {
                    Some(TgtWithheldReason::StopsAtTrust)
                }
            }
            reason => reason,
        };
        if withheld.is_some() {
            return SessionCredential::ServiceTicket(ticket, withheld);
        }
        if self.caller.is_none() && client.tgt_forwarding == TgtForwarding::IfTrusted {
            self.assumptions.push(ChainAssumption::ForwardsTgt(self.route.client.name.clone()));
        }
        self.outcome
            .rule_ids
            .extend((client.tgt_forwarding == TgtForwarding::Always).then_some("chains:C-52"));
        match self.exchanges.request_forwarded_tgt(tgt) {
            Ok(forwarded) => SessionCredential::ForwardedTgt(forwarded),
            Err(_) => SessionCredential::ServiceTicket(ticket, Some(TgtWithheldReason::NotForwardable)),
        }
    }

    /// The SPN to request a ticket for, or the reason why the caller does not try Kerberos.
    pub(super) fn kerberos_spn(&mut self) -> Result<String, NoKerberosReason> {
        if self.target.accepted_protocols() == AcceptedProtocols::Ntlm {
            if self.target.service.accepted_protocols.is_none() {
                self.assumptions.push(ChainAssumption::AcceptsOnlyNtlm(self.target.service.name.clone()));
                self.outcome.rule_ids.push("chains:C-60");
            }
            return Err(NoKerberosReason::ServiceAcceptsOnlyNtlm);
        }
        if self.offered_protocol() == Authentication::Ntlm {
            return Err(NoKerberosReason::CallerOffersOnlyNtlm);
        }
        let spn = self.outcome.spn.clone().ok_or(NoKerberosReason::CalledByIpAddress)?;
        let key = self.target.decrypting_account().ok_or(NoKerberosReason::ServiceHasNoKey)?;
        self.outcome.rule_ids.extend(self.call.cname_target.as_ref().map(|_| "chains:C-11"));
        if self.call.cname_target.is_none() && self.target.type_info().spn_host != SpnHost::AsTyped {
            self.assumptions.extend(self.called_host_alias().map(ChainAssumption::AliasIsNoCname));
        }
        if self.spn_problem(&key, &spn).is_some() {
            self.assume_for_unlisted_account(&key, ChainAssumption::OnlyDefaultSpns);
            if let (ProcessIdentity::DomainAccount { name, .. }, true) =
                (self.target.identity, self.target.decrypts_in_kernel())
            {
                self.assume_for_unlisted_account(name, ChainAssumption::OnlyDefaultSpns);
            }
            self.assume_iis_kernel_mode();
        }
        Ok(spn)
    }

    /// The reason why the domain controller issues `requester` no ticket for an SPN.
    pub(super) fn spn_problem(&self, requester: &str, spn: &str) -> Option<NoKerberosReason> {
        match self.exchanges.kdc.owner_for(requester, spn) {
            SpnOwner::Nobody => {
                self.missing_referral(requester, spn).or(Some(NoKerberosReason::SpnNotRegistered))
            }
            SpnOwner::Several => Some(NoKerberosReason::SpnDuplicate(self.route.spn_owners(spn).1)),
            SpnOwner::One(_) | SpnOwner::ByHost(_) => None,
        }
    }

    fn ntlm_blocker_for(&self, account: &str) -> Option<NtlmBlocker> {
        let is_protected = self.find_account(account).is_some_and(|account| account.protected);
        self.ntlm_blocker().or(is_protected.then_some(NtlmBlocker::ProtectedUser))
    }

    pub(super) fn ntlm_blocker(&self) -> Option<NtlmBlocker> {
        if self.offered_protocol() == Authentication::Kerberos {
            Some(NtlmBlocker::KerberosOnlyCaller)
        } else if self.target.accepted_protocols() == AcceptedProtocols::Kerberos {
            Some(NtlmBlocker::KerberosOnlyService)
        } else {
            (self.route.domain_policy.ntlm == NtlmPolicy::Blocked).then_some(NtlmBlocker::DomainPolicy)
        }
    }

    /// Notes the assumption of IIS kernel mode. Under a domain account, it decides which account must have
    /// the SPN (`chains:C-12`).
    fn assume_iis_kernel_mode(&mut self) {
        let to = self.target;
        if to.may_use_pool_key() {
            self.assumptions.push(ChainAssumption::IisKernelModeAuth(to.service.name.clone()));
        }
    }

    /// Notes the assumption that a service has registered its own SPNs. A computer's `HOST/` SPNs are not
    /// reported as an assumption.
    fn assume_spns_registered(&mut self, owner: &str, spn: &str) {
        let is_default = self.target.default_spns().iter().any(|default| default.eq_ignore_ascii_case(spn));
        if is_default && !self.route.context.has_stated_spns(owner) {
            let (account, service) = (owner.to_owned(), self.target.service.name.clone());
            self.assumptions.push(ChainAssumption::AccountHasServiceSpns { account, service });
        }
    }
}
