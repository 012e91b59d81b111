//! Finds every reason why constrained delegation fails. The domain controller reports only the first one, and
//! gives most of them the same error code.

use super::connect::Connection;
use super::delegate::DelegationAttempt;
use super::endpoint::ServiceEndpoint;
use super::fault::{ChainFault, FailureCause, MissingTicketReason, NoKerberosReason};
use super::logon::SessionCredential;
use crate::delegation::account::Account;
use crate::delegation::forwarded_tgt::TgtWithheldReason;
use crate::delegation::refusal::Refusal;
use crate::delegation::s4u2proxy::DelegationPermission;
use crate::delegation::s4u2self::{self, S4u2SelfForwardability};
use crate::delegation::spn;
use crate::model::call::ProcessIdentity;

impl Connection<'_> {
    /// Lists the causes of failed constrained delegation, in the order in which to repair them. The list is
    /// not empty if `no_kerberos` or `refusal` is given.
    pub(super) fn diagnose_delegation(
        &self,
        attempt: &DelegationAttempt<'_>,
        no_kerberos: Option<NoKerberosReason>,
        refusal: Option<Refusal>,
    ) -> Vec<FailureCause> {
        let mut causes = Vec::new();
        let no_kerberos = no_kerberos.map(|reason| self.cause(ChainFault::NoKerberos(reason)));
        if let (Some(requester), Some(user)) =
            (self.find_account(&attempt.requester), self.find_account(attempt.user))
        {
            causes.extend(self.diagnose_user_protection(user));
            causes.extend(self.diagnose_earlier_hop(attempt, requester, causes.is_empty()));
            causes.extend(no_kerberos);
            causes.extend(self.diagnose_missing_permission(attempt, requester, causes.is_empty()));
            causes.extend(self.diagnose_protocol_transition(attempt, requester, user));
            causes.extend(self.diagnose_misplaced_spn());
        } else {
            causes.extend(no_kerberos);
        }
        causes.splice(..0, self.blocking_causes(&attempt.requester, true));
        if causes.is_empty() {
            causes.extend(refusal.map(|refusal| self.cause(ChainFault::OtherKdcRefusal(refusal))));
        }
        causes
    }

    /// Lists the reasons why a package has no forwarded TGT of its caller (`chains:T-30`, `T-31`).
    pub(super) fn diagnose_package(
        &self,
        catalog: ServiceEndpoint<'_>,
        user: &str,
        credential: &SessionCredential,
    ) -> Vec<FailureCause> {
        let Some(account) = catalog.decrypting_account() else {
            return vec![self.cause(ChainFault::NoDomainIdentity)];
        };
        let is_trusted = self.find_account(&account).is_some_and(Account::is_trusted_for_delegation);
        let before = |fault| FailureCause { hop_index: self.hop_index - 1, fault };
        let protection = self.find_account(user).and_then(|user| self.diagnose_user_protection(user));
        let earlier = protection.or_else(|| match credential {
            SessionCredential::Unusable(MissingTicketReason::CallerUsedNtlm(reason)) => {
                Some(before(ChainFault::NoKerberos(reason.clone())))
            }
            SessionCredential::ServiceTicket(_, Some(TgtWithheldReason::NotForwardable)) => {
                Some(FailureCause { hop_index: 0, fault: ChainFault::TicketNotForwardable })
            }
            SessionCredential::ServiceTicket(_, reason) if is_trusted => {
                Some(self.cause(ChainFault::TgtWithheld { account: account.clone(), reason: *reason }))
            }
            _ => None,
        });
        earlier.into_iter().chain([self.cause(ChainFault::PackageNeedsTgt { account })]).collect()
    }

    /// Returns the cause if the estate lists the SPN of the call for an account that the service does not have.
    pub(super) fn diagnose_misplaced_spn(&self) -> Option<FailureCause> {
        let spn = self.outcome.spn.as_ref()?;
        let (registered, holders) = self.route.spn_owners(spn);
        let [owner] = <[String; 1]>::try_from(holders).ok()?;
        let key = self.target.decrypting_account()?;

        let mut own = self.target.decrypting_accounts().into_iter().chain(self.target.network_account());
        let is_misplaced = registered == *spn
            && self.route.context.has_stated_spns(&owner)
            && !matches!(self.target.identity, ProcessIdentity::UnknownSqlAccount(_))
            && !own.any(|account| account.eq_ignore_ascii_case(&owner));
        is_misplaced.then(|| self.cause(ChainFault::WrongDecryptionKey { owner, key }))
    }

    fn diagnose_user_protection(&self, user: &Account) -> Option<FailureCause> {
        let account = user.name.clone();
        match (user.protected, user.is_sensitive()) {
            (true, _) => Some(self.cause(ChainFault::InProtectedUsers { account })),
            (false, true) => Some(self.cause(ChainFault::SensitiveAccount { account })),
            (false, false) => None,
        }
    }

    /// Finds a misconfiguration of an earlier call in the chain that makes delegation fail only at the
    /// current call (`chains:C-04`).
    fn diagnose_earlier_hop(
        &self,
        attempt: &DelegationAttempt<'_>,
        requester: &Account,
        user_is_delegable: bool,
    ) -> Option<FailureCause> {
        let hop = self.hop_index - 1;
        match attempt.credential {
            SessionCredential::Unusable(MissingTicketReason::CallerUsedNtlm(reason)) => {
                let makes_up_for_it = requester.is_trusted_to_auth()
                    || requester.allowed_to_delegate_to.is_empty() && self.is_delegation_allowed(requester);
                (!makes_up_for_it)
                    .then(|| FailureCause { hop_index: hop, fault: ChainFault::NoKerberos(reason.clone()) })
            }
            SessionCredential::ServiceTicket(_, withheld) if user_is_delegable => {
                let is_useless = attempt.user_ticket.as_ref().is_ok_and(|ticket| !ticket.flags.forwardable);
                (!self.route.client.credentials.asks_forwardable
                    && (is_useless || *withheld == Some(TgtWithheldReason::NotForwardable)))
                .then_some(FailureCause { hop_index: 0, fault: ChainFault::TicketNotForwardable })
            }
            _ => None,
        }
    }

    /// Lists the causes if neither the requesting account nor the target's account permits the delegation.
    fn diagnose_missing_permission(
        &self,
        attempt: &DelegationAttempt<'_>,
        requester: &Account,
        is_first: bool,
    ) -> Vec<FailureCause> {
        let own =
            attempt.caller.network_account().and_then(|own| self.find_account(&own)).unwrap_or(requester);
        let (kdc, target) = (self.exchanges.kdc, self.delegation_target(requester));
        let leads_back = target
            .is_some_and(|target| kdc.returns_to_users_forest(attempt.user, &requester.name, &target.name));
        let is_allowed = !leads_back && self.is_delegation_allowed(requester);
        let mut causes = Vec::new();
        if own.is_trusted_for_delegation() && !is_allowed {
            match attempt.credential {
                SessionCredential::ServiceTicket(_, reason)
                    if *reason != Some(TgtWithheldReason::NotForwardable) =>
                {
                    let is_callers_choice = matches!(
                        reason,
                        Some(TgtWithheldReason::NeverForwards | TgtWithheldReason::LevelBelowDelegate)
                    );
                    let fault = ChainFault::TgtWithheld { account: own.name.clone(), reason: *reason };
                    causes.push(FailureCause {
                        hop_index: self.hop_index - usize::from(is_callers_choice),
                        fault,
                    });
                }
                // Once the earlier causes are repaired, the TGT arrives, so constrained delegation is not
                // needed.
                _ if !is_first => return causes,
                _ => {}
            }
        }
        let account = requester.name.clone();
        if leads_back {
            causes.push(self.cause(ChainFault::ReturnsToUsersForest { account }));
            return causes;
        }
        if let Some(target) = target.filter(|to| !is_allowed && !kdc.trusts.share_domain(&account, &to.name))
        {
            let is_listed =
                requester.allowed_to_delegate_to.iter().any(|one| spn::same(one, &self.delegated_spn()));
            let target = target.name.clone();
            causes.push(self.cause(ChainFault::TargetInOtherDomain { account, target, is_listed }));
            return causes;
        }
        if own.name != requester.name && !(is_allowed && requester.allowed_to_delegate_to.is_empty()) {
            let (account, computer) = (own.name.clone(), requester.name.clone());
            if !requester.is_trusted_to_auth() {
                causes.push(self.cause(ChainFault::SmbUsesComputerAccount { account, computer }));
            }
        }
        if !is_allowed {
            let has_list = !requester.allowed_to_delegate_to.is_empty();
            causes.push(self.cause(ChainFault::NotAllowedToDelegate { account, has_list }));
        }
        causes
    }

    /// Finds the reason why S4U2Self gives the requesting account no forwardable ticket.
    fn diagnose_protocol_transition(
        &self,
        attempt: &DelegationAttempt<'_>,
        requester: &Account,
        user: &Account,
    ) -> Option<FailureCause> {
        let reason = attempt.user_ticket.as_ref().err()?.clone();
        let (account, mode) = (requester.name.clone(), self.exchanges.kdc.mode);
        let is_kerberos_only = matches!(
            s4u2self::forwardable(mode, requester, user),
            S4u2SelfForwardability::KerberosOnly | S4u2SelfForwardability::NotTrusted
        );
        let fault = if !self.exchanges.kdc.trust_each_other(&user.name, &account) {
            ChainFault::TransitionNeedsTwoWayTrust { account, user: user.name.clone() }
        } else if is_kerberos_only {
            ChainFault::NoProtocolTransition { account, reason }
        } else if matches!(reason, MissingTicketReason::CallerUsedNtlm(_))
            && !requester.is_trusted_to_auth()
            && !self.is_delegation_allowed(requester)
        {
            // Protocol transition was never set up here, so the earlier hop is the one to repair.
            return None;
        } else if !requester.is_service(mode) {
            ChainFault::AccountWithoutSpn { account }
        } else if !s4u2self::may_read_groups(requester, user) {
            ChainFault::UserGroupsUnreadable { account, user: user.name.clone() }
        } else {
            return None;
        };
        Some(self.cause(fault))
    }

    /// Whether the requester's `msDS-AllowedToDelegateTo` or the target's account allows this delegation. A misplaced
    /// SPN is a cause of its own, so the account that should have it counts too.
    fn is_delegation_allowed(&self, requester: &Account) -> bool {
        let rightful =
            self.diagnose_misplaced_spn().and_then(|_| self.find_account(&self.target.decrypting_account()?));
        self.delegation_target(requester).into_iter().chain(rightful).any(|target| {
            matches!(
                self.exchanges.kdc.permission(requester, target, &self.delegated_spn(), true),
                DelegationPermission::Listed | DelegationPermission::ResourceBased
            )
        })
    }

    /// Returns the account that has the SPN of the call, or else the one that should have it.
    fn delegation_target(&self, requester: &Account) -> Option<&Account> {
        let owner = self.exchanges.kdc.owner_for(&requester.name, &self.delegated_spn()).account();
        owner.or_else(|| self.find_account(&self.target.decrypting_account()?))
    }

    fn delegated_spn(&self) -> String {
        self.outcome.spn.clone().unwrap_or_else(|| self.target.canonical_spn())
    }
}
