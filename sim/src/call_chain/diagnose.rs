//! Finds every reason why constrained delegation fails. The domain controller reports only the first one, and
//! gives most of them the same error code.

use super::connect::Connection;
use super::delegate::Attempt;
use super::fault::{Cause, Fault, MissingTicket, NoKerberos};
use super::logon::Credential;
use crate::delegation::account::Account;
use crate::delegation::forwarded_tgt::Withheld;
use crate::delegation::refusal::Refusal;
use crate::delegation::s4u2proxy::{Policy, policy};
use crate::delegation::s4u2self::{self, AUTHORIZATION_ACCESS_GROUP, Forwardable};

impl Connection<'_> {
    /// The causes in the order in which to repair them. Never empty if one of the last two arguments is
    /// given.
    pub(super) fn diagnose(
        &self,
        attempt: &Attempt<'_>,
        no_kerberos: Option<NoKerberos>,
        refusal: Option<Refusal>,
    ) -> Vec<Cause> {
        let mut causes = Vec::new();
        let no_kerberos = no_kerberos.map(|reason| self.here(Fault::NoKerberos(reason)));
        if let (Some(requester), Some(user)) = (self.account(&attempt.requester), self.account(attempt.user))
        {
            causes.extend(self.protection_of(user));
            causes.extend(self.earlier_hop(attempt, requester, causes.is_empty()));
            causes.extend(no_kerberos);
            causes.extend(self.missing_permission(attempt, requester, causes.is_empty()));
            causes.extend(self.protocol_transition(attempt, requester, user));
        } else {
            causes.extend(no_kerberos);
        }
        if causes.is_empty() {
            causes.extend(refusal.map(|refusal| self.here(Fault::Other(refusal))));
        }
        causes
    }

    fn protection_of(&self, user: &Account) -> Option<Cause> {
        let account = user.name.clone();
        match (user.protected, user.is_sensitive()) {
            (true, _) => Some(self.here(Fault::Protected { account })),
            (false, true) => Some(self.here(Fault::Sensitive { account })),
            (false, false) => None,
        }
    }

    /// A fault of the call that reached the service, which shows only at this one (`chains:C-04`).
    fn earlier_hop(
        &self,
        attempt: &Attempt<'_>,
        requester: &Account,
        user_is_delegable: bool,
    ) -> Option<Cause> {
        let hop = self.index - 1;
        match attempt.credential {
            Credential::Nothing(MissingTicket::Ntlm(reason)) => {
                let makes_up_for_it = requester.is_trusted_to_auth()
                    || requester.allowed_to_delegate_to.is_empty() && self.is_allowed(requester);
                (!makes_up_for_it).then(|| Cause { hop, fault: Fault::NoKerberos(reason.clone()) })
            }
            Credential::ServiceTicket(_, withheld) if user_is_delegable => {
                let is_useless = attempt.evidence.as_ref().is_ok_and(|ticket| !ticket.flags.forwardable);
                (!self.route.client.credentials.asks_forwardable
                    && (is_useless || *withheld == Some(Withheld::NotForwardable)))
                .then_some(Cause { hop: 0, fault: Fault::NotForwardable })
            }
            _ => None,
        }
    }

    /// The requester's list and the target's account both lack the permission.
    fn missing_permission(&self, attempt: &Attempt<'_>, requester: &Account, is_first: bool) -> Vec<Cause> {
        let own = attempt.from.network_account().and_then(|own| self.account(&own)).unwrap_or(requester);
        let is_allowed = self.is_allowed(requester);
        let mut causes = Vec::new();
        if own.is_trusted_for_delegation() && !is_allowed {
            match attempt.credential {
                Credential::ServiceTicket(_, reason) if *reason != Some(Withheld::NotForwardable) => {
                    let is_callers_choice =
                        matches!(reason, Some(Withheld::NeverForwards | Withheld::LevelBelowDelegate));
                    let fault = Fault::TgtWithheld { account: own.name.clone(), reason: *reason };
                    causes.push(Cause { hop: self.index - usize::from(is_callers_choice), fault });
                }
                // With the earlier causes repaired, the TGT arrives and no list is needed.
                _ if !is_first => return causes,
                _ => {}
            }
        }
        if own.name != requester.name && !(is_allowed && requester.allowed_to_delegate_to.is_empty()) {
            let (account, computer) = (own.name.clone(), requester.name.clone());
            if !requester.is_trusted_to_auth() {
                causes.push(self.here(Fault::SystemAsksAsComputer { account, computer }));
            }
        }
        if !is_allowed {
            let has_list = !requester.allowed_to_delegate_to.is_empty();
            causes.push(self.here(Fault::NotAllowedToDelegate { account: requester.name.clone(), has_list }));
        }
        causes
    }

    /// The reason why S4U2Self gives the requester no forwardable ticket.
    fn protocol_transition(
        &self,
        attempt: &Attempt<'_>,
        requester: &Account,
        user: &Account,
    ) -> Option<Cause> {
        let reason = attempt.evidence.as_ref().err()?.clone();
        let (account, mode) = (requester.name.clone(), self.exchanges.kdc.mode);
        let is_kerberos_only = matches!(
            s4u2self::forwardable(mode, requester, user),
            Forwardable::KerberosOnly | Forwardable::NotTrusted
        );
        let fault = if is_kerberos_only {
            Fault::KerberosOnly { account, reason }
        } else if matches!(reason, MissingTicket::Ntlm(_))
            && !requester.is_trusted_to_auth()
            && !self.is_allowed(requester)
        {
            // Nobody has set up protocol transition here: the earlier hop is the thing to repair.
            return None;
        } else if !requester.is_service(mode) {
            Fault::AccountWithoutSpn { account }
        } else if !user.token_groups_readable && !requester.answers_to(AUTHORIZATION_ACCESS_GROUP) {
            Fault::GroupsUnreadable { account, user: user.name.clone() }
        } else {
            return None;
        };
        Some(self.here(fault))
    }

    /// Whether the list of the requester or the account of the target allows this delegation.
    fn is_allowed(&self, requester: &Account) -> bool {
        let kdc = self.exchanges.kdc;
        let spn = self.outcome.spn.clone().unwrap_or_else(|| self.to.spn_by_name());
        let intended = || self.account(&self.to.key_account()?);
        let Some(target) = kdc.service(&spn).ok().or_else(intended) else { return false };
        matches!(policy(kdc.mode, requester, target, &spn, true), Policy::Listed | Policy::ResourceBased)
    }
}
