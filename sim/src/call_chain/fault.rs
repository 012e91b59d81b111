//! The reasons why a user's identity does not reach the last service of a call chain.

use crate::delegation::account_state::AccountState;
use crate::delegation::encryption::CipherMismatch;
use crate::delegation::forwarded_tgt::TgtWithheldReason;
use crate::delegation::referral::TrustDoubt;
use crate::delegation::refusal::Refusal;
use crate::model::call::Authentication;
use crate::model::fact::ChainFact;
use crate::model::logon_check::{CallEnd, CheckKind};

/// A fault in a call chain, with the hop at which it must be repaired.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FailureCause {
    /// The index of the call in the chain at which the fault must be repaired, from 0.
    pub hop_index: usize,
    /// The problem at this call of the chain that keeps the user's identity from being passed on.
    pub fault: ChainFault,
}

impl FailureCause {
    /// Whether this is an undocumented behavior or a missing fact, and no known fault.
    pub fn is_doubt(&self) -> bool {
        matches!(self.fault, ChainFault::OutcomeUnknown(_))
    }

    /// Whether the call crosses into a domain with which the estate lists no trust.
    pub fn is_unstated_trust(&self) -> bool {
        matches!(self.fault, ChainFault::OutcomeUnknown(UnknownOutcomeReason::TrustNotStated(_)))
    }
}

/// One reason why a call does not pass on the user's identity. Accounts are given by `sAMAccountName`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the comment of each variant names its fields")]
pub enum ChainFault {
    /// The call cannot use Kerberos.
    NoKerberos(NoKerberosReason),
    /// The call needs NTLM, which is not allowed.
    NtlmBarred(NtlmBlocker),
    /// The ticket is encrypted for the account `owner`, which has the SPN, but the service decrypts it as the
    /// account `key`.
    WrongDecryptionKey { owner: String, key: String },
    /// The domain controller has no encryption type in common with `account`.
    NoCommonEncryptionType { account: String, mismatch: CipherMismatch },
    /// Neither `msDS-AllowedToDelegateTo` of `account` nor the target allows the delegation. `has_list` says
    /// whether that attribute has other SPNs.
    NotAllowedToDelegate { account: String, has_list: bool },
    /// `account` is trusted for unconstrained delegation, but gets no TGT from its caller.
    TgtWithheld { account: String, reason: Option<TgtWithheldReason> },
    /// `account` has no ticket of the user, and is not allowed to get one by protocol transition.
    NoProtocolTransition { account: String, reason: MissingTicketReason },
    /// The service runs as `account`, but Windows' SMB client requests the tickets for a file share as
    /// `computer`.
    SmbUsesComputerAccount { account: String, computer: String },
    /// The client does not ask for a forwardable ticket.
    TicketNotForwardable,
    /// The client allows the service to identify the user, but not to impersonate the user.
    ClientForbidsImpersonation,
    /// `account` is sensitive and cannot be delegated.
    SensitiveAccount { account: String },
    /// `account` is in Protected Users.
    InProtectedUsers { account: String },
    /// `account` is disabled.
    AccountDisabled { account: String },
    /// `account` may not read the group memberships of `user` in Active Directory, as protocol transition
    /// requires.
    UserGroupsUnreadable { account: String, user: String },
    /// `account` has no SPN, so it cannot delegate.
    AccountWithoutSpn { account: String },
    /// The calling service runs as LocalService or a local user.
    NoDomainIdentity,
    /// Kerberos delegation does not work between these two types of service.
    DelegationUnsupported,
    /// CredSSP needs the user's password, and the calling service did not receive it.
    NoPasswordForCredSsp,
    /// The calling service does not impersonate by default, so the target sees the service's account instead
    /// of the user.
    ServiceDoesNotImpersonate,
    /// A clustered share is called by the name of a node, under which it does not exist.
    ShareCalledByNodeName,
    /// The result of the call cannot be determined.
    OutcomeUnknown(UnknownOutcomeReason),
    /// The domain controller refuses the ticket for a reason that no other variant covers.
    OtherKdcRefusal(Refusal),
    /// The domain of the account `server` does not trust that of `user`.
    DomainNotTrusted { user: String, server: String },
    /// The trust has selective authentication, and none of `accounts` admits `user`.
    NotAllowedToAuthenticate { user: String, accounts: Vec<String> },
    /// `target` is in another domain than `account`, and does not accept delegation from it. `is_listed` says
    /// whether `account` has the SPN on its list, where it has no effect.
    TargetInOtherDomain { account: String, target: String, is_listed: bool },
    /// `account` has no ticket of `user`, whose domain does not trust its own.
    TransitionNeedsTwoWayTrust { account: String, user: String },
    /// The target is in the user's forest, and `account` is not.
    ReturnsToUsersForest { account: String },
    /// A package passes its caller on only with a forwarded TGT, and `account` gets none.
    PackageNeedsTgt { account: String },
    /// A SQL login cannot start a package.
    PackageNeedsWindowsLogin,
    /// The browser does not log on to the site by itself.
    NoAutomaticLogon,
    /// The SPN of SQL Server Browser belongs on `computer` alone. `holders` are the other accounts that have it; if
    /// there are none, it is missing.
    BrowserSpnMisplaced { spn: String, computer: String, holders: Vec<String> },
    /// `account` may delegate to a named instance, but not to the SPN of SQL Server Browser. `uses_list` says whether
    /// its own list allows the instance, rather than resource-based delegation.
    BrowserNotAllowed { account: String, spn: String, uses_list: bool },
    /// `account` is locked out, or it or its password has expired.
    AccountBlocked { account: String, state: AccountState },
    /// A check of this `kind` has failed at one `end` of the call.
    CheckFailed { kind: CheckKind, end: CallEnd },
}

/// The reason why a call cannot use Kerberos.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the comment of each variant names its fields")]
pub enum NoKerberosReason {
    /// No account has the SPN.
    SpnNotRegistered,
    /// The SPN is registered for all of these accounts, so it is ambiguous.
    SpnDuplicate(Vec<String>),
    /// The caller connects to an IP address.
    CalledByIpAddress,
    /// The caller offers only NTLM.
    CallerOffersOnlyNtlm,
    /// The service accepts only NTLM.
    ServiceAcceptsOnlyNtlm,
    /// The service runs as LocalService or a local user, so it has no Kerberos key in the domain.
    ServiceHasNoKey,
    /// The account `server` has the SPN, and its domain does not trust that of `user`, who asks for it.
    OwnerDoesNotTrust { user: String, server: String },
    /// The forest of `user` does not route the SPN's DNS suffix to that of the account `server`.
    SuffixNotRouted { user: String, server: String },
    /// No source says whether Kerberos crosses the trust, and the call was seen or is supposed to use NTLM.
    NtlmSeenAcrossTrust(TrustDoubt),
    /// The caller is a local account, for which no domain controller issues tickets.
    LocalAccount,
}

/// The party whose settings forbid NTLM for a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NtlmBlocker {
    /// The caller offers only Kerberos.
    KerberosOnlyCaller,
    /// The service accepts only Kerberos.
    KerberosOnlyService,
    /// The domain blocks NTLM.
    DomainPolicy,
    /// The user is in Protected Users.
    ProtectedUser,
}

/// The reason why a service has no Kerberos ticket of its caller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MissingTicketReason {
    /// The caller logged on with NTLM.
    CallerUsedNtlm(NoKerberosReason),
    /// The service has no Kerberos ticket of its caller, because the call came from the same computer.
    LocalCall,
    /// The caller logged on with a form, a certificate or a token.
    NoWindowsLogon,
    /// The caller's Kerberos ticket was issued for the service's account. But the computer account is the one
    /// that must delegate, and it cannot use that ticket.
    IssuedForOtherAccount,
}

/// The reason why the result of a call chain cannot be determined.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the comment of each variant names its fields")]
pub enum UnknownOutcomeReason {
    /// No known documentation says whether constrained delegation works between the calling and the called
    /// type of service.
    UndocumentedDelegation,
    /// IIS kernel-mode authentication decrypts tickets with the computer's key, while the application pool
    /// runs as a domain account.
    KernelModeWithDomainAccount,
    /// Microsoft's pages disagree on whether protocol transition on the service's account is enough to reach
    /// a file share.
    ConflictingFileShareDocs,
    /// This local account works only if the target has one with the same name and password.
    NeedsMatchingLocalAccount(String),
    /// The estate does not state the account of this clustered service.
    AccountNotStated(String),
    /// The import did not read this account from the directory.
    AccountNotImported(String),
    /// The estate shows this second domain, and states no trust with it.
    TrustNotStated(String),
    /// No source settles what happens across a trust.
    AcrossTrust(TrustDoubt),
    /// The trust has selective authentication, and `accounts` do not admit `user`, or are not known to.
    RightToAuthenticate { user: String, accounts: Vec<String> },
    /// A package is started by a T-SQL job step, or under EXECUTE AS.
    PackageUnderExecuteAs,
    /// The list `fact` of `account` was not read in full, and a further entry would change the result.
    ListNotRead { account: String, fact: ChainFact },
    /// The call was seen to use this protocol, which the facts of the estate do not explain.
    OtherProtocolObserved(Authentication),
    /// The ticket of the call was seen to come from this domain, in which the estate has no account for its SPN.
    OtherRealmObserved(String),
    /// A search of the directory did not find this account.
    AccountNotFound(String),
    /// A list has only the name of an instance, and a driver asks for its port, which the estate does not show.
    PortNotStated,
    /// Somebody got an error message that the facts of the estate do not explain.
    ErrorReported,
}

impl ChainFault {
    pub(super) fn of_state(account: &str, state: AccountState) -> ChainFault {
        let account = account.to_owned();
        if state == AccountState::Disabled {
            ChainFault::AccountDisabled { account }
        } else {
            ChainFault::AccountBlocked { account, state }
        }
    }

    /// Returns the account and its state, if the fault is that it cannot log on.
    pub fn blocked_account(&self) -> Option<(&str, AccountState)> {
        match self {
            ChainFault::AccountDisabled { account } => Some((account, AccountState::Disabled)),
            ChainFault::AccountBlocked { account, state } => Some((account, *state)),
            _ => None,
        }
    }

    /// Returns the ids of the documented Windows behaviors behind the fault, such as `chains:C-04`.
    pub(crate) fn rules(&self) -> &'static [&'static str] {
        match self {
            ChainFault::NoKerberos(NoKerberosReason::SpnNotRegistered) => &["chains:C-01", "delegation:D-30"],
            ChainFault::NoKerberos(NoKerberosReason::SpnDuplicate(_)) => &["delegation:D-33"],
            ChainFault::NoKerberos(NoKerberosReason::CalledByIpAddress) => {
                &["chains:C-10", "delegation:D-30"]
            }
            ChainFault::NoKerberos(NoKerberosReason::ServiceHasNoKey) | ChainFault::NoDomainIdentity => {
                &["chains:C-02"]
            }
            ChainFault::NoKerberos(NoKerberosReason::SuffixNotRouted { .. }) => &["chains:T-18"],
            ChainFault::NoKerberos(NoKerberosReason::OwnerDoesNotTrust { .. })
            | ChainFault::DomainNotTrusted { .. }
            | ChainFault::OutcomeUnknown(UnknownOutcomeReason::TrustNotStated(_)) => &["chains:T-10"],
            ChainFault::NoKerberos(NoKerberosReason::NtlmSeenAcrossTrust(doubt)) => doubt.rules(),
            ChainFault::NoKerberos(_) => &["chains:C-04"],
            ChainFault::NtlmBarred(NtlmBlocker::ProtectedUser) => &["delegation:D-64"],
            ChainFault::NtlmBarred(_) => &["delegation:D-40"],
            ChainFault::WrongDecryptionKey { .. } => &["delegation:D-32"],
            ChainFault::NoCommonEncryptionType { .. } => &["chains:C-83", "chains:C-86"],
            ChainFault::NotAllowedToDelegate { .. } => &["delegation:D-20", "delegation:D-22"],
            ChainFault::TgtWithheld { reason, .. } => {
                reason.map_or(&["chains:C-35"], TgtWithheldReason::rules)
            }
            ChainFault::NoProtocolTransition { .. } => &["chains:C-04", "delegation:D-25"],
            ChainFault::SmbUsesComputerAccount { .. } => &["chains:C-20", "chains:C-21", "chains:C-22"],
            ChainFault::TicketNotForwardable => &["chains:C-51", "delegation:D-05"],
            ChainFault::ClientForbidsImpersonation => &["delegation:D-52"],
            ChainFault::SensitiveAccount { .. } | ChainFault::InProtectedUsers { .. } => &["chains:C-05"],
            ChainFault::AccountDisabled { .. } => &["delegation:D-60"],
            ChainFault::AccountBlocked { state, .. } => state.rules(),
            ChainFault::CheckFailed { .. } => &["chains:Y-40"],
            ChainFault::UserGroupsUnreadable { .. } => &["chains:C-72"],
            ChainFault::AccountWithoutSpn { .. } => &["chains:C-07", "delegation:D-13"],
            ChainFault::DelegationUnsupported => &["chains:C-43"],
            ChainFault::NoPasswordForCredSsp => &["chains:C-45"],
            ChainFault::ShareCalledByNodeName => &["chains:C-23"],
            ChainFault::ServiceDoesNotImpersonate => &["chains:C-03", "chains:C-16"],
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::UndocumentedDelegation) => &["chains:C-44"],
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::KernelModeWithDomainAccount) => &["chains:C-12"],
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::ConflictingFileShareDocs) => &["chains:C-21"],
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::AcrossTrust(doubt)) => doubt.rules(),
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::PackageUnderExecuteAs) => &["chains:T-34"],
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::RightToAuthenticate { .. })
            | ChainFault::NotAllowedToAuthenticate { .. } => &["chains:T-17"],
            ChainFault::TargetInOtherDomain { .. } => &["chains:T-12", "chains:T-13"],
            ChainFault::TransitionNeedsTwoWayTrust { .. } => &["chains:T-14"],
            ChainFault::ReturnsToUsersForest { .. } => &["chains:T-15"],
            ChainFault::PackageNeedsTgt { .. } => &["chains:T-30", "delegation:D-73"],
            ChainFault::PackageNeedsWindowsLogin => &["chains:T-35"],
            ChainFault::NoAutomaticLogon => &["chains:T-36"],
            ChainFault::BrowserSpnMisplaced { .. } | ChainFault::BrowserNotAllowed { .. } => &["chains:C-62"],
            ChainFault::OutcomeUnknown(UnknownOutcomeReason::PortNotStated) => &["chains:Y-30"],
            ChainFault::OutcomeUnknown(_) => &["chains:C-02"],
            ChainFault::OtherKdcRefusal(refusal) => refusal.rules,
        }
    }
}
