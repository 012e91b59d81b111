//! The reasons why a user does not arrive at the end of a chain.

use crate::delegation::encryption::Mismatch;
use crate::delegation::forwarded_tgt::Withheld;
use crate::delegation::refusal::Refusal;

/// A fault, and the hop at which it is repaired.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cause {
    /// The index of the hop, from 0.
    pub hop: usize,
    /// The fault.
    pub fault: Fault,
}

/// One reason why a call does not carry the user. Accounts are given by `sAMAccountName`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the comment of each variant names its fields")]
pub enum Fault {
    /// The call cannot use Kerberos.
    NoKerberos(NoKerberos),
    /// The call needs NTLM, which is not allowed.
    NtlmBarred(NtlmBar),
    /// The ticket is encrypted for `owner`, and the service decrypts with the key of `key`.
    WrongKey { owner: String, key: String },
    /// The domain controller has no encryption type in common with `account`.
    NoEncryptionType { account: String, mismatch: Mismatch },
    /// Neither the list of `account` nor the target allows the delegation. `has_list`: the list has other
    /// SPNs.
    NotAllowedToDelegate { account: String, has_list: bool },
    /// `account` is trusted for unconstrained delegation, but gets no TGT from its caller.
    TgtWithheld { account: String, reason: Option<Withheld> },
    /// `account` has no ticket of the user, and is not allowed to get one by protocol transition.
    KerberosOnly { account: String, reason: MissingTicket },
    /// The service runs as `account`, but the file client requests tickets as `computer`.
    SystemAsksAsComputer { account: String, computer: String },
    /// The client does not ask for a forwardable ticket.
    NotForwardable,
    /// The client allows the service to identify the user, but not to impersonate the user.
    NoImpersonation,
    /// `account` is sensitive and cannot be delegated.
    Sensitive { account: String },
    /// `account` is in Protected Users.
    Protected { account: String },
    /// `account` is disabled.
    Disabled { account: String },
    /// `account` may not read the groups of `user`.
    GroupsUnreadable { account: String, user: String },
    /// `account` has no SPN, so it cannot delegate.
    AccountWithoutSpn { account: String },
    /// The calling service runs as LocalService or a local user.
    NoDomainIdentity,
    /// Kerberos delegation does not work between these two types of service.
    DelegationUnsupported,
    /// CredSSP needs a password, and the calling service has none of its caller.
    NoPasswordForCredSsp,
    /// The calling service does not impersonate by default, so its own account arrives.
    NotImpersonating,
    /// A clustered share is called by the name of a node, under which it does not exist.
    CalledByNodeName,
    /// The result cannot be determined.
    Uncertain(Uncertainty),
    /// The domain controller refuses for another reason.
    Other(Refusal),
}

/// The reason why a call cannot use Kerberos.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoKerberos {
    /// No account has the SPN.
    SpnNotRegistered,
    /// These accounts all have the SPN.
    SpnDuplicate(Vec<String>),
    /// The caller connects to an IP address.
    ByAddress,
    /// The caller offers only NTLM.
    CallerOffersNtlm,
    /// The service accepts only NTLM.
    ServiceAcceptsNtlm,
    /// The service runs as LocalService or a local user, and has no key.
    ServiceHasNoKey,
}

/// The party that rules NTLM out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NtlmBar {
    /// The caller offers only Kerberos.
    Caller,
    /// The service accepts only Kerberos.
    Service,
    /// The domain blocks NTLM.
    Domain,
    /// The user is in Protected Users.
    ProtectedUser,
}

/// The reason why a service has no Kerberos ticket of its caller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MissingTicket {
    /// The caller logged on with NTLM.
    Ntlm(NoKerberos),
    /// The call came from the same computer.
    LocalCall,
    /// The caller logged on with a form, a certificate or a token.
    NoWindowsLogon,
    /// The ticket was issued for the service's account, and the computer account delegates.
    OtherAccount,
}

/// The reason why a result cannot be determined.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Uncertainty {
    /// No source covers constrained delegation between these two types of service.
    UndocumentedDelegation,
    /// The kernel decrypts with the computer's key while the application pool runs as a domain account.
    KernelModeWithDomainAccount,
    /// Microsoft's pages differ on whether "any protocol" on the service's account is enough for a share.
    SourcesDifferOnShare,
    /// This local account works only if the target has one with the same name and password.
    LocalAccount(String),
    /// The estate does not state the account of this clustered service.
    AccountNotStated(String),
    /// The import did not read this account from the directory.
    AccountNotRead(String),
}

impl Fault {
    /// The rules that describe the fault.
    pub fn rules(&self) -> &'static [&'static str] {
        match self {
            Fault::NoKerberos(NoKerberos::SpnNotRegistered) => &["chains:C-01", "delegation:D-30"],
            Fault::NoKerberos(NoKerberos::SpnDuplicate(_)) => &["delegation:D-33"],
            Fault::NoKerberos(NoKerberos::ByAddress) => &["chains:C-10", "delegation:D-30"],
            Fault::NoKerberos(NoKerberos::ServiceHasNoKey) | Fault::NoDomainIdentity => &["chains:C-02"],
            Fault::NoKerberos(_) => &["chains:C-04"],
            Fault::NtlmBarred(NtlmBar::ProtectedUser) => &["delegation:D-64"],
            Fault::NtlmBarred(_) => &["delegation:D-40"],
            Fault::WrongKey { .. } => &["delegation:D-32"],
            Fault::NoEncryptionType { .. } => &["chains:C-83", "chains:C-86"],
            Fault::NotAllowedToDelegate { .. } => &["delegation:D-20", "delegation:D-22"],
            Fault::TgtWithheld { reason, .. } => reason.map_or(&["chains:C-35"], Withheld::rules),
            Fault::KerberosOnly { .. } => &["chains:C-04", "delegation:D-25"],
            Fault::SystemAsksAsComputer { .. } => &["chains:C-20", "chains:C-21", "chains:C-22"],
            Fault::NotForwardable => &["chains:C-51", "delegation:D-05"],
            Fault::NoImpersonation => &["delegation:D-52"],
            Fault::Sensitive { .. } | Fault::Protected { .. } => &["chains:C-05"],
            Fault::Disabled { .. } => &["delegation:D-60"],
            Fault::GroupsUnreadable { .. } => &["chains:C-72"],
            Fault::AccountWithoutSpn { .. } => &["chains:C-07", "delegation:D-13"],
            Fault::DelegationUnsupported => &["chains:C-43"],
            Fault::NoPasswordForCredSsp => &["chains:C-45"],
            Fault::CalledByNodeName => &["chains:C-23"],
            Fault::NotImpersonating => &["chains:C-03", "chains:C-16"],
            Fault::Uncertain(Uncertainty::UndocumentedDelegation) => &["chains:C-44"],
            Fault::Uncertain(Uncertainty::KernelModeWithDomainAccount) => &["chains:C-12"],
            Fault::Uncertain(Uncertainty::SourcesDifferOnShare) => &["chains:C-21"],
            Fault::Uncertain(_) => &["chains:C-02"],
            Fault::Other(refusal) => refusal.rules,
        }
    }
}
