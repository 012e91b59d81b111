//! Proposes changes for the first cause of a call chain's failure. They are only candidates: the `repair`
//! module simulates each one.

mod delegation;
mod spns;
mod trusts;

use std::cmp::Ordering;

use super::change::{CallChange, ClientChange, RouteChange, ServiceChange};
use super::endpoint::ServiceEndpoint;
use super::fault::{ChainFault, FailureCause, UnknownOutcomeReason};
use super::outcome::CallChainOutcome;
use super::route::CallRoute;
use crate::delegation::account_state::AccountState;
use crate::delegation::change::AccountChange;
use crate::delegation::encryption::{CipherMismatch, EncTypes};
use crate::delegation::hop::ImpersonationLevel;
use crate::model::call::{Authentication, CallAccount, ProcessIdentity};
use crate::second_hop::placement::RolePlacement;

/// The strategy of a fix for a call chain. A safer one compares as less.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FixApproach {
    /// Fixes a call chain by correcting names and settings, or by allowing constrained delegation without
    /// protocol transition.
    CorrectSettings,
    /// Moves an SPN to the account that decrypts the tickets.
    MoveSpn,
    /// Allows resource-based constrained delegation.
    ResourceBasedDelegation,
    /// Runs the service under another account, which then needs all its permissions.
    ChangeServiceAccount,
    /// Gives the service a host name of its own.
    DedicatedHostName,
    /// Allows constrained delegation with protocol transition.
    ProtocolTransition,
    /// Connects with the service's own account, so the target does not see the user.
    ConnectAsServiceAccount,
    /// Connects with a stored login, so the target does not see the user.
    ConnectWithStoredLogin,
    /// Makes the client forward the user's ticket-granting ticket (TGT) to a service that is already trusted
    /// for unconstrained delegation.
    ForwardTgt,
    /// Allows the weak RC4 cipher for Kerberos tickets.
    AllowRc4,
    /// Removes a protection from an account, such as its membership in Protected Users.
    RemoveAccountProtection,
    /// Sends the password with CredSSP.
    CredSsp,
    /// Allows unconstrained delegation.
    UnconstrainedDelegation,
    /// Lets an Agent job start the package, so the target sees the job's proxy and not the user.
    AgentJob,
    /// Lets more accounts across a trust: by a new trust, a second direction or a wider kind.
    ExtendTrust,
    /// Lets a server act as any user at a domain controller.
    DelegateToDomainController,
    /// Lets the users' TGTs cross into another forest.
    TgtAcrossTrust,
}

impl Ord for FixApproach {
    fn cmp(&self, other: &Self) -> Ordering {
        let rank = |approach| Self::SAFEST_FIRST.iter().position(|known| known == approach);
        rank(self).cmp(&rank(other))
    }
}

impl PartialOrd for FixApproach {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl FixApproach {
    const SAFEST_FIRST: [FixApproach; 17] = [
        FixApproach::CorrectSettings,
        FixApproach::MoveSpn,
        FixApproach::ResourceBasedDelegation,
        FixApproach::ChangeServiceAccount,
        FixApproach::DedicatedHostName,
        FixApproach::ProtocolTransition,
        FixApproach::ConnectAsServiceAccount,
        FixApproach::AgentJob,
        FixApproach::ConnectWithStoredLogin,
        FixApproach::ForwardTgt,
        FixApproach::ExtendTrust,
        FixApproach::AllowRc4,
        FixApproach::RemoveAccountProtection,
        FixApproach::CredSsp,
        FixApproach::DelegateToDomainController,
        FixApproach::UnconstrainedDelegation,
        FixApproach::TgtAcrossTrust,
    ];

    /// Whether a fix of this kind exposes credentials or removes a protection.
    pub fn weakens_security(self) -> bool {
        self >= FixApproach::ForwardTgt
    }
}

/// A set of changes that together address one cause of a failure.
#[derive(Debug, Clone)]
pub(super) struct CandidateRemedy {
    pub(super) approach: FixApproach,
    pub(super) changes: Vec<RouteChange>,
}

/// Proposes remedies for the first cause of a failed call chain, safest first.
pub(super) fn propose_remedies(
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
) -> Vec<CandidateRemedy> {
    let Some(FailureCause { hop_index: hop, fault }) = outcome.failure_causes.first() else {
        return Vec::new();
    };
    let at = |hop| FailingHop { route, role_placement: placement, chain_outcome: outcome, hop_index: hop };
    let mut all = at(*hop).remedies_for_fault(fault);
    let is_account_missing =
        matches!(fault, ChainFault::OutcomeUnknown(UnknownOutcomeReason::AccountNotFound(_)));
    if let Some(end) = outcome.stopped_at_hop.filter(|end| *end > 0)
        && !is_account_missing
        && fault.blocked_account().is_none()
    {
        all.extend(at(end).workarounds(*hop < end && matches!(fault, ChainFault::NoKerberos(_))));
    }
    let is_impossible = |change: &RouteChange| matches!(change, RouteChange::Account(name, _) if route.context.is_missing(name));
    all.retain(|remedy| !remedy.changes.is_empty() && !remedy.changes.iter().any(is_impossible));
    all.sort_by_key(|remedy| remedy.approach);
    all
}

/// Proposes the remedies for any one cause of an outcome, without the workarounds.
pub(super) fn remedies_for_cause(
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
    cause: &FailureCause,
) -> Vec<CandidateRemedy> {
    FailingHop { route, role_placement: placement, chain_outcome: outcome, hop_index: cause.hop_index }
        .remedies_for_fault(&cause.fault)
}

fn candidate_remedy(
    approach: FixApproach,
    changes: impl IntoIterator<Item = RouteChange>,
) -> CandidateRemedy {
    CandidateRemedy { approach, changes: changes.into_iter().collect() }
}

fn account_change(account: &str, change: AccountChange) -> RouteChange {
    RouteChange::Account(account.to_owned(), change)
}

/// One call of a failing call chain, for which remedies are proposed.
#[derive(Clone, Copy)]
struct FailingHop<'a> {
    route: &'a CallRoute,
    role_placement: &'a RolePlacement,
    chain_outcome: &'a CallChainOutcome,
    hop_index: usize,
}

impl<'a> FailingHop<'a> {
    fn remedies_for_fault(self, fault: &ChainFault) -> Vec<CandidateRemedy> {
        use AccountChange::{ClearSensitiveFlag, JoinAuthorizationAccessGroup, LeaveProtectedUsers};
        let one = |approach, change| vec![candidate_remedy(approach, [change])];
        match fault {
            ChainFault::NoKerberos(reason) => self.remedies_for_no_kerberos(reason),
            ChainFault::WrongDecryptionKey { owner, key } => self.remedies_for_wrong_key(owner, key),
            ChainFault::NoCommonEncryptionType { account, mismatch } => {
                remedies_for_encryption(account, *mismatch)
            }
            ChainFault::NotAllowedToDelegate { account, .. } => self.remedies_for_missing_permission(account),
            ChainFault::TgtWithheld { reason, .. } => self.remedies_for_withheld_tgt(*reason),
            ChainFault::NoProtocolTransition { account, .. } => one(
                FixApproach::ProtocolTransition,
                account_change(account, AccountChange::AllowProtocolTransition),
            ),
            ChainFault::SmbUsesComputerAccount { computer, .. } => self.remedies_for_file_share(computer),
            ChainFault::TicketNotForwardable => self.remedies_for_unforwardable_ticket(),
            ChainFault::ClientForbidsImpersonation => one(
                FixApproach::CorrectSettings,
                self.client_change(ClientChange::AllowImpersonationLevel(ImpersonationLevel::Impersonate)),
            ),
            ChainFault::SensitiveAccount { account } => {
                one(FixApproach::RemoveAccountProtection, account_change(account, ClearSensitiveFlag))
            }
            ChainFault::InProtectedUsers { account } => {
                one(FixApproach::RemoveAccountProtection, account_change(account, LeaveProtectedUsers))
            }
            ChainFault::AccountDisabled { account } => {
                vec![remedy_for_state(account, AccountState::Disabled)]
            }
            ChainFault::AccountBlocked { account, state } => vec![remedy_for_state(account, *state)],
            ChainFault::UserGroupsUnreadable { account, user } => {
                let join = match self.route.trusts.share_domain(account, user) {
                    true => JoinAuthorizationAccessGroup,
                    false => AccountChange::JoinAuthorizationAccessGroupOf(user.clone()),
                };
                one(FixApproach::CorrectSettings, account_change(account, join))
            }
            ChainFault::AccountWithoutSpn { account } => {
                vec![candidate_remedy(FixApproach::CorrectSettings, self.register_caller_spn(account))]
            }
            ChainFault::NoDomainIdentity => {
                vec![candidate_remedy(FixApproach::CorrectSettings, self.caller().map(run_as_computer))]
            }
            ChainFault::NoPasswordForCredSsp => one(
                FixApproach::CorrectSettings,
                self.call_change(CallChange::SetAuthentication(Authentication::Negotiate)),
            ),
            ChainFault::ShareCalledByNodeName => one(
                FixApproach::CorrectSettings,
                self.call_change(CallChange::UseHost(self.target().full_name())),
            ),
            ChainFault::ServiceDoesNotImpersonate => one(
                FixApproach::CorrectSettings,
                self.call_change(CallChange::ConnectAsAccount(CallAccount::OriginalCaller)),
            ),
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::KernelModeWithDomainAccount) => {
                let change =
                    |from: ServiceEndpoint<'_>| service_change(from, ServiceChange::UseAppPoolCredentials);
                vec![candidate_remedy(FixApproach::CorrectSettings, self.caller().map(change))]
            }
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::ConflictingFileShareDocs) => self
                .caller()
                .map_or_else(Vec::new, |from| self.remedies_for_file_share(&from.computer_account())),
            ChainFault::DomainNotTrusted { user, server } => self.remedies_for_missing_trust(user, server),
            ChainFault::TransitionNeedsTwoWayTrust { account, user } => {
                vec![self.extend_trust(account, user)]
            }
            ChainFault::TargetInOtherDomain { account, target, is_listed } => {
                vec![self.accept_across_domains(account, target, *is_listed)]
            }
            ChainFault::NotAllowedToAuthenticate { user, accounts }
            | ChainFault::OutcomeUnknown(UnknownOutcomeReason::RightToAuthenticate { user, accounts }) => {
                let grant =
                    |name: &String| account_change(name, AccountChange::AllowToAuthenticate(user.clone()));
                vec![candidate_remedy(FixApproach::CorrectSettings, accounts.iter().map(grant))]
            }
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::TrustNotStated(domain)) => {
                vec![self.declare_trust(domain)]
            }
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::AcrossTrust(doubt)) => {
                self.remedies_for_doubt(*doubt)
            }
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::PackageUnderExecuteAs) => {
                one(FixApproach::CorrectSettings, self.call_change(CallChange::AvoidExecuteAs))
            }
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::AccountNotFound(account)) => {
                self.remedies_for_missing_account(account)
            }
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::PortNotStated) => {
                let requester = self.caller().and_then(|from| from.network_account());
                requester.map_or_else(Vec::new, |account| self.remedies_for_missing_permission(&account))
            }
            ChainFault::PackageNeedsWindowsLogin => {
                let calls = self.route.legs[..=self.hop_index].iter().map(|leg| &leg.call);
                let with_login =
                    calls.filter(|call| matches!(call.calling_account, Some(CallAccount::SqlLogin(_))));
                let change = CallChange::ConnectAsAccount(CallAccount::OriginalCaller);
                let changes = with_login.map(|call| RouteChange::Call(call.index_in_file, change.clone()));
                vec![candidate_remedy(FixApproach::CorrectSettings, changes)]
            }
            ChainFault::NoAutomaticLogon => {
                one(FixApproach::CorrectSettings, self.call_change(CallChange::AllowAutomaticLogon))
            }
            ChainFault::BrowserSpnMisplaced { spn, holders, .. } => {
                let removals = holders
                    .iter()
                    .map(|holder| account_change(holder, AccountChange::RemoveSpn(spn.clone())));
                vec![candidate_remedy(
                    FixApproach::CorrectSettings,
                    removals.chain(self.register_browser_spn()),
                )]
            }
            ChainFault::BrowserNotAllowed { account, spn, uses_list: true } => one(
                FixApproach::CorrectSettings,
                account_change(account, AccountChange::AllowDelegationTo(spn.clone())),
            ),
            ChainFault::BrowserNotAllowed { account, .. } => one(
                FixApproach::ResourceBasedDelegation,
                account_change(
                    &self.target().host_account(),
                    AccountChange::AcceptDelegationFrom(account.clone()),
                ),
            ),
            ChainFault::NtlmBarred(_)
            | ChainFault::CheckFailed { .. }
            | ChainFault::DelegationUnsupported
            | ChainFault::ReturnsToUsersForest { .. }
            | ChainFault::PackageNeedsTgt { .. }
            | ChainFault::OutcomeUnknown(_)
            | ChainFault::OtherKdcRefusal(_) => Vec::new(),
        }
    }

    /// Proposes the remedies for the second cause, which can make the first one irrelevant.
    fn remedies_for_next_cause(self) -> Vec<CandidateRemedy> {
        let is_repairable = |cause: &&FailureCause| !matches!(cause.fault, ChainFault::TgtWithheld { .. });
        let next = self.chain_outcome.failure_causes.iter().skip(1).find(is_repairable);
        next.map_or_else(Vec::new, |cause| {
            FailingHop { hop_index: cause.hop_index, ..self }.remedies_for_fault(&cause.fault)
        })
    }

    fn known_decrypting_account(self) -> Option<String> {
        let to = self.target();
        to.decrypting_account().filter(|_| !matches!(to.identity, ProcessIdentity::UnknownSqlAccount(_)))
    }

    fn requested_spn(self) -> String {
        self.chain_outcome.hops[self.hop_index].spn.clone().unwrap_or_else(|| self.target().canonical_spn())
    }

    fn target(self) -> ServiceEndpoint<'a> {
        self.route.endpoint(self.hop_index, self.role_placement)
    }

    fn caller(self) -> Option<ServiceEndpoint<'a>> {
        self.hop_index.checked_sub(1).map(|before| self.route.endpoint(before, self.role_placement))
    }

    fn call_change(self, change: CallChange) -> RouteChange {
        RouteChange::Call(self.route.legs[self.hop_index].call.index_in_file, change)
    }

    fn client_change(self, change: ClientChange) -> RouteChange {
        RouteChange::Client(self.route.client.name.clone(), change)
    }
}

fn service_change(endpoint: ServiceEndpoint<'_>, change: ServiceChange) -> RouteChange {
    RouteChange::Service(endpoint.service.name.clone(), change)
}

fn run_as_computer(endpoint: ServiceEndpoint<'_>) -> RouteChange {
    service_change(endpoint, ServiceChange::RunAs(ProcessIdentity::COMPUTER_ACCOUNT))
}

/// Somebody has disabled an account, or let it expire, on purpose. The other states arise by themselves.
fn remedy_for_state(account: &str, state: AccountState) -> CandidateRemedy {
    let (approach, change) = match state {
        AccountState::Disabled => (FixApproach::RemoveAccountProtection, AccountChange::Enable),
        AccountState::Expired => (FixApproach::RemoveAccountProtection, AccountChange::Extend),
        AccountState::LockedOut => (FixApproach::CorrectSettings, AccountChange::Unlock),
        AccountState::PasswordExpired => (FixApproach::CorrectSettings, AccountChange::RenewPassword),
    };
    candidate_remedy(approach, [account_change(account, change)])
}

fn remedies_for_encryption(account: &str, mismatch: CipherMismatch) -> Vec<CandidateRemedy> {
    let set = |types| account_change(account, AccountChange::SetEncryptionTypes(types));
    let safe = match mismatch {
        CipherMismatch::NoAesKeys => account_change(account, AccountChange::ResetPassword),
        CipherMismatch::NoAllowedType => set(EncTypes::AES),
    };
    vec![
        candidate_remedy(FixApproach::CorrectSettings, [safe]),
        candidate_remedy(FixApproach::AllowRc4, [set(EncTypes::AES_AND_RC4)]),
    ]
}

/// Returns the short host name that stands for a new DNS alias of the service of a call.
pub fn proposed_alias(hop_index: usize) -> String {
    format!("alias{}", hop_index + 1)
}
