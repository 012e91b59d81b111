//! The default values that are assumed for facts missing from the estate, and that can decide the result of a
//! call chain.

/// A default that is assumed for a call chain, because the estate does not state the fact. Clients and
/// services are given by name, accounts by `sAMAccountName`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the comment of each variant names its fields")]
pub enum ChainAssumption {
    /// The service impersonates its caller when it makes calls.
    ServiceImpersonates(String),
    /// The service makes its calls under its own account.
    DoesNotImpersonate(String),
    /// The service runs under the identity of its computer.
    RunsAsComputer(String),
    /// The service accepts only NTLM, which is its default after setup.
    AcceptsOnlyNtlm(String),
    /// The IIS service uses kernel-mode authentication without `useAppPoolCredentials`.
    IisKernelModeAuth(String),
    /// `account` is assumed to have the service principal names (SPNs) of `service`.
    AccountHasServiceSpns { account: String, service: String },
    /// The estate does not list the account, so it has only its default SPNs.
    OnlyDefaultSpns(String),
    /// The estate does not list the account, so it has no delegation rights.
    NoDelegationSettings(String),
    /// It is assumed that Credential Guard is off on the client, and that the client program forwards the
    /// user's ticket-granting ticket (TGT).
    ForwardsTgt(String),
    /// CredSSP is enabled at both ends of the call to the service.
    CredSspEnabled(String),
    /// The client has this address in its WinRM `TrustedHosts` list, or connects with HTTPS (`chains:C-40`).
    InWinRmTrustedHosts(String),
    /// Windows' NTLM loopback check allows this host alias (`delegation:D-61`).
    LoopbackAllowed(String),
    /// The SQL Server Browser service of a named instance is assumed to be reachable under this SPN
    /// (`chains:C-62`).
    SqlBrowserReachable(String),
    /// The domain controllers are assumed to have the newest Windows update whose Kerberos changes are
    /// simulated.
    NewestKdcUpdate,
    /// Accounts that the estate writes with different domain prefixes are assumed to be in one domain
    /// (`chains:C-06`).
    AccountsInOneDomain,
    /// The estate has no DNS domain, so SPNs have short host names.
    ShortHostNamesInSpns,
    /// This host alias is an A record in DNS. With a CNAME, the client would request another SPN
    /// (`chains:C-11`).
    AliasIsNoCname(String),
    /// It is assumed that the NetBIOS domain name in the account names, such as `CONTOSO`, and the estate's
    /// DNS domain are the same domain, although the DNS name begins differently.
    SameDomain {
        /// The NetBIOS domain name in the account names, such as `CONTOSO`.
        netbios_name: String,
        /// The estate's DNS domain.
        dns_name: String,
    },
    /// `DefaultDomainSupportedEncTypes` keeps RC4 for this account after the update of April 2026, on which
    /// the sources differ (`chains:C-84`).
    DefaultKeepsRc4(String),
    /// A domain name that no trust explains stands for the domain of the computer on which its account is used.
    DomainOfComputer {
        /// The NetBIOS name or UPN suffix in the name of the account.
        alias: String,
        /// The DNS name of the computer's domain.
        dns_name: String,
    },
    /// The policy on encryption types does not refuse this account, although it has none of its own.
    PolicyAdmitsAccount(String),
    /// This computer is in the estate's domain, although its name has another DNS suffix.
    HostInOwnDomain(String),
}
