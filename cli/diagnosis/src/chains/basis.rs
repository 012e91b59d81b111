//! Finds the fact on which a cause of a failed logon rests.

use callboard_sim::call_chain::{
    ChainFault, FailureCause, NoKerberosReason, NtlmBlocker, UnknownOutcomeReason,
};
use callboard_sim::delegation::encryption::CipherMismatch;
use callboard_sim::delegation::forwarded_tgt::TgtWithheldReason;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::logon_check::{CallEnd, CheckKind};

use super::SimulatedChain;

impl SimulatedChain<'_> {
    pub fn rests_on_default(self, cause: &FailureCause) -> bool {
        self.basis_of_cause(cause).is_some_and(|(owner, fact)| !self.call_route.states(&owner, fact))
    }

    /// Returns the fact whose check confirms a cause; `None` for a cause that only follows from another.
    pub(super) fn fact_behind(self, cause: &FailureCause) -> Option<(FactOwner, ChainFact)> {
        use ChainFault::*;

        let route = self.call_route;
        let of = |account: &str, fact| (FactOwner::Account(account.to_owned()), fact);
        let of_client = |fact| (FactOwner::Client(route.client.name.clone()), fact);
        let of_call = |fact| (FactOwner::Call(route.legs[cause.hop_index].call.index_in_file), fact);
        let of_service = |hop: usize| {
            (FactOwner::Service(route.legs[hop].service.name.clone()), ChainFact::ServiceAccount)
        };
        self.basis_of_cause(cause).or_else(|| {
            Some(match &cause.fault {
                NtlmBarred(NtlmBlocker::KerberosOnlyCaller) | OutcomeUnknown(_) | CheckFailed { .. } => {
                    return None;
                }
                NtlmBarred(NtlmBlocker::DomainPolicy) => (FactOwner::Directory, ChainFact::Ntlm),
                NoKerberos(NoKerberosReason::SpnDuplicate(_)) | WrongDecryptionKey { .. } => {
                    (FactOwner::Spn(self.outcome.hops[cause.hop_index].spn.clone()?), ChainFact::SpnHolders)
                }
                NoKerberos(NoKerberosReason::CalledByIpAddress) | ShareCalledByNodeName => {
                    of_call(ChainFact::Host)
                }
                NoKerberos(NoKerberosReason::ServiceHasNoKey) => of_service(cause.hop_index),
                NoDomainIdentity => {
                    cause.hop_index.checked_sub(1).map_or_else(|| of_client(ChainFact::User), of_service)
                }
                NoCommonEncryptionType { account, mismatch: CipherMismatch::NoAesKeys } => {
                    of(account, ChainFact::HasAesKeys)
                }
                NoCommonEncryptionType { account, .. } => of(account, ChainFact::EncTypes),
                TgtWithheld { reason: Some(TgtWithheldReason::CredentialGuard), .. } => {
                    of_client(ChainFact::CredentialGuard)
                }
                TgtWithheld { .. } => of_client(ChainFact::ForwardsTicket),
                TicketNotForwardable => of_client(ChainFact::Forwardable),
                SensitiveAccount { account }
                | AccountDisabled { account }
                | PackageNeedsTgt { account }
                | SmbUsesComputerAccount { computer: account, .. } => of(account, ChainFact::AccountControl),
                AccountBlocked { account, state } => of(account, ChainFact::of_state(*state)),
                InProtectedUsers { account } | UserGroupsUnreadable { account, .. } => {
                    of(account, ChainFact::MemberOf)
                }
                NotAllowedToAuthenticate { accounts, .. } => {
                    of(accounts.first()?, ChainFact::AllowedToAuthenticate)
                }
                BrowserSpnMisplaced { spn, .. } => (FactOwner::Spn(spn.clone()), ChainFact::SpnHolders),
                BrowserNotAllowed { account, uses_list: true, .. } => {
                    of(account, ChainFact::AllowedToDelegateTo)
                }
                BrowserNotAllowed { .. } => {
                    let computer = route.endpoint(cause.hop_index, self.role_placement).host_account();
                    of(&computer, ChainFact::AllowedToAct)
                }
                NoAutomaticLogon => of_call(ChainFact::AutomaticLogon),
                // The logons at the server show who arrives, and with which protocol.
                _ => of_call(ChainFact::OfferedProtocol),
            })
        })
    }

    /// Returns the fact whose check shows whether a doubt applies, and whether the estate shows that already.
    pub(super) fn fact_behind_doubt(self, doubt: &FailureCause) -> Option<((FactOwner, ChainFact), bool)> {
        use UnknownOutcomeReason::*;

        let ChainFault::OutcomeUnknown(reason) = &doubt.fault else { return None };
        let route = self.call_route;
        let leg = &route.legs[doubt.hop_index];
        let caller = route.endpoint(doubt.hop_index.saturating_sub(1), self.role_placement);
        let of_account = |account: &str, fact| (FactOwner::Account(account.to_owned()), fact);
        let of_service = |service: &str, fact| (FactOwner::Service(service.to_owned()), fact);
        let of_call = |fact| (FactOwner::Call(leg.call.index_in_file), fact);

        Some(match reason {
            KernelModeWithDomainAccount => {
                let (owner, fact) = of_service(&caller.service.name, ChainFact::AppPoolCredentials);
                let is_stated = route.states(&owner, fact);
                ((owner, fact), is_stated)
            }
            UndocumentedDelegation | ConflictingFileShareDocs => {
                (of_account(&caller.computer_account(), ChainFact::AllowedToDelegateTo), true)
            }
            TrustNotStated(_) => (of_call(ChainFact::OfferedProtocol), false),
            AcrossTrust(_) | NeedsMatchingLocalAccount(_) => (of_call(ChainFact::OfferedProtocol), true),
            PackageUnderExecuteAs => (of_call(ChainFact::ExecuteAs), true),
            AccountNotFound(account) => (of_account(account, ChainFact::AccountControl), true),
            AccountNotImported(account) => (of_account(account, ChainFact::Spns), false),
            AccountNotStated(service) => (of_service(service, ChainFact::ServiceAccount), false),
            RightToAuthenticate { accounts, .. } => {
                (of_account(accounts.first()?, ChainFact::AllowedToAuthenticate), false)
            }
            ListNotRead { account, fact } => (of_account(account, *fact), false),
            PortNotStated => (of_service(&leg.service.name, ChainFact::Port), false),
            OtherProtocolObserved(_) | OtherRealmObserved(_) | ErrorReported => return None,
        })
    }

    /// Returns the fact that a cause rests on, if the cause also arises from the default of that fact.
    fn basis_of_cause(
        self,
        FailureCause { hop_index: hop, fault }: &FailureCause,
    ) -> Option<(FactOwner, ChainFact)> {
        let (route, to) = (self.call_route, self.call_route.endpoint(*hop, self.role_placement));
        let of = |account: &str, fact| Some((FactOwner::Account(account.to_owned()), fact));
        let spn = FactOwner::Spn(self.outcome.hops[*hop].spn.clone().unwrap_or_default());
        let is_of_this_call = |(owner, fact): &(FactOwner, ChainFact)| {
            *owner == FactOwner::Service(to.service.name.clone()) && *fact != ChainFact::AppPoolCredentials
                || *owner == FactOwner::Call(route.legs[*hop].call.index_in_file)
        };

        match fault {
            ChainFault::NotAllowedToDelegate { account, .. } => of(account, ChainFact::AllowedToDelegateTo),
            ChainFault::TargetInOtherDomain { target, .. } => of(target, ChainFact::AllowedToAct),
            ChainFault::NoProtocolTransition { account, .. } => of(account, ChainFact::AccountControl),
            ChainFault::AccountWithoutSpn { account } => of(account, ChainFact::Spns),
            ChainFault::NoKerberos(NoKerberosReason::SpnNotRegistered) => Some((spn, ChainFact::SpnHolders)),
            ChainFault::NoKerberos(NoKerberosReason::CalledByIpAddress) if to.type_info().has_sql_logins => {
                let looked_up =
                    self.situation(*hop).checked().check(CheckKind::NameResolution, CallEnd::Caller, "");
                looked_up
                    .is_none()
                    .then(|| (FactOwner::Call(route.legs[*hop].call.index_in_file), ChainFact::CnameOf))
            }
            ChainFault::WrongDecryptionKey { owner, .. }
                if to.decrypts_in_kernel() && to.network_account().as_ref() == Some(owner) =>
            {
                Some((FactOwner::Service(to.service.name.clone()), ChainFact::AppPoolCredentials))
            }
            ChainFault::WrongDecryptionKey { .. } if self.needed_fact.is_some_and(is_of_this_call) => {
                self.needed_fact.cloned()
            }
            ChainFault::WrongDecryptionKey { owner, key } if !route.states(&spn, ChainFact::SpnHolders) => {
                let is_listed = route.states(&FactOwner::Account(owner.clone()), ChainFact::Spns)
                    && self.outcome.hops[*hop]
                        .spn
                        .as_ref()
                        .is_some_and(|spn| route.spn_owners(spn).0 == *spn);
                of(key, ChainFact::Spns).filter(|_| !is_listed)
            }
            ChainFault::NoKerberos(NoKerberosReason::ServiceAcceptsOnlyNtlm) => {
                Some((FactOwner::Service(to.service.name.clone()), ChainFact::AcceptedProtocols))
            }
            ChainFault::ServiceDoesNotImpersonate => {
                Some((FactOwner::Call(route.legs[*hop].call.index_in_file), ChainFact::CallAs))
            }
            _ => None,
        }
    }
}
