//! The checks of a call that crosses from one domain into another. Where no source settles a result, the
//! exchanges are simulated as if Kerberos worked: a failure is then certain, and a success is not.

use super::connect::{CallFailure, Connection};
use super::fault::{ChainFault, NoKerberosReason, UnknownOutcomeReason};
use super::outcome::HopProtocol;
use crate::delegation::referral::{Referral, TrustDoubt};
use crate::delegation::trust::TrustPath;
use crate::model::call::Authentication;

/// The open questions about the credentials of a logon session.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct SessionDoubts {
    /// The caller may have come with NTLM, although the session is simulated with a ticket.
    pub(super) may_lack_ticket: Option<TrustDoubt>,
    /// The caller's TGT may have come along, although the session is simulated without it.
    pub(super) may_have_tgt: Option<TrustDoubt>,
}

impl Connection<'_> {
    /// Ends a call that the trusts certainly do not admit, or whose trust is not stated (`chains:T-10`,
    /// `T-17`).
    pub(super) fn check_trust(&mut self, user: &str, has_password: bool) -> Result<(), CallFailure> {
        let (trusts, computer) = (&self.route.trusts, self.target.computer_account());
        if trusts.is_one_domain() {
            return Ok(());
        }
        for server in self.server_accounts() {
            if let TrustPath::Unstated(domain) = trusts.path(user, &server) {
                return Err(self.unknown(UnknownOutcomeReason::TrustNotStated(domain.to_owned())));
            }
            self.outcome.rule_ids.extend((!trusts.share_domain(user, &server)).then_some("chains:T-10"));
        }
        if trusts.path(user, &computer) == TrustPath::Untrusted {
            let fault = ChainFault::DomainNotTrusted { user: user.to_owned(), server: computer };
            self.outcome.protocol = HopProtocol::Ntlm;
            return Err(if has_password { self.refused(fault) } else { self.anonymous(fault) });
        }
        let accounts = self.server_accounts();
        let is_denied = |server: &String| {
            trusts.path(user, server).is_selective()
                && self.exchanges.kdc.may_authenticate(user, server) == Some(false)
        };
        if has_password && accounts.iter().all(is_denied) {
            return Err(
                self.refused(ChainFault::NotAllowedToAuthenticate { user: user.to_owned(), accounts })
            );
        }
        Ok(())
    }

    /// Ends a call that would work, if selective authentication may not admit it (`chains:T-17`).
    pub(super) fn require_right_to_authenticate(&mut self, user: &str) -> Result<(), CallFailure> {
        if self.route.trusts.is_one_domain() {
            return Ok(());
        }
        let mut accounts = self.server_accounts();
        accounts.retain(|server| self.route.trusts.path(user, server).is_selective());
        self.outcome.rule_ids.extend((!accounts.is_empty()).then_some("chains:T-17"));
        accounts.retain(|server| self.exchanges.kdc.may_authenticate(user, server) != Some(true));
        if accounts.is_empty() {
            return Ok(());
        }
        Err(self.unknown(UnknownOutcomeReason::RightToAuthenticate { user: user.to_owned(), accounts }))
    }

    /// Lists the accounts that admit a caller: one for Kerberos, and the computer's for NTLM.
    fn server_accounts(&self) -> Vec<String> {
        let mut accounts = Vec::from_iter(self.target.decrypting_account());
        accounts.push(self.target.computer_account());
        accounts.dedup_by(|one, other| one.eq_ignore_ascii_case(other));
        accounts
    }

    /// Returns the reason to doubt that a request for an SPN reaches its owner. A ticket that was seen settles
    /// that for a short name, but not for an external trust, which may work by turns (`chains:T-16`).
    pub(super) fn doubt_about_referral(&self, requester: &str, spn: &str) -> Option<TrustDoubt> {
        let kdc = self.exchanges.kdc;
        let owner = kdc.owner_for(requester, spn).account()?;
        match kdc.referral(requester, &owner.name, spn) {
            Referral::Doubtful(TrustDoubt::ShortHostName) if self.was_seen_with(Authentication::Kerberos) => {
                None
            }
            Referral::Doubtful(doubt) => Some(doubt),
            _ => None,
        }
    }

    pub(super) fn was_seen_with(&self, protocol: Authentication) -> bool {
        self.call.observed_authentication == Some(protocol)
    }

    /// Returns the reason why a request does not reach the account that has an SPN in another forest.
    pub(super) fn missing_referral(&self, requester: &str, spn: &str) -> Option<NoKerberosReason> {
        let kdc = self.exchanges.kdc;
        let (user, server) =
            (requester.to_owned(), kdc.directory.owner(spn, kdc.mode).account()?.name.clone());
        match kdc.referral(&user, &server, spn) {
            Referral::Untrusted => Some(NoKerberosReason::OwnerDoesNotTrust { user, server }),
            Referral::SuffixNotRouted => Some(NoKerberosReason::SuffixNotRouted { user, server }),
            Referral::Certain | Referral::Doubtful(_) => None,
        }
    }

    /// Turns failed delegation into an unknown result, if a TGT that may have come along could help.
    pub(super) fn reconsider_with_tgt(&mut self, failure: CallFailure) -> CallFailure {
        let Some(doubt) = self.doubts.may_have_tgt.filter(|_| failure.verdict.is_broken()) else {
            return failure;
        };
        let Err(mut unknown) = self.pass_doubt(UnknownOutcomeReason::AcrossTrust(doubt)) else {
            return failure;
        };

        self.outcome.authenticated_account = None;
        self.outcome.protocol = HopProtocol::Unknown;
        unknown.causes.extend(failure.causes);
        unknown
    }
}
