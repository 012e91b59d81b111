//! The defaults that can decide the result of a chain.

/// A fact that the estate does not state. Clients and services are given by name, accounts by
/// `sAMAccountName`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the comment of each variant names its fields")]
pub enum ChainAssumption {
    /// The service makes its calls as its caller.
    Impersonates(String),
    /// The service makes its calls under its own account.
    DoesNotImpersonate(String),
    /// The service runs under the identity of its computer.
    RunsAsComputer(String),
    /// The service accepts only NTLM, as setup leaves it.
    AcceptsOnlyNtlm(String),
    /// The service uses kernel mode without `useAppPoolCredentials`.
    KernelMode(String),
    /// `account` has the SPNs of `service`.
    HasSpns { account: String, service: String },
    /// The account is not listed, so it has no SPNs beyond the default ones.
    NoFurtherSpns(String),
    /// The account is not listed, so it may not delegate.
    NoDelegationSettings(String),
    /// Credential Guard is off on the client, and its program forwards the TGT.
    ForwardsTgt(String),
    /// CredSSP is enabled at both ends of the call to the service.
    CredSspEnabled(String),
    /// The client trusts this address, or connects with HTTPS (`chains:C-40`).
    TrustedHost(String),
    /// The loopback check allows this alias (`delegation:D-61`).
    LoopbackAllowed(String),
    /// The browser service of a named instance can be reached under this SPN (`chains:C-62`).
    BrowserService(String),
    /// The domain controllers have the newest update that callboard knows.
    NewestKdcUpdate,
    /// Accounts that are written with different domain names are in one domain (`chains:C-06`).
    OneDomain,
    /// The estate has no DNS domain, so SPNs have short host names.
    ShortNames,
}
