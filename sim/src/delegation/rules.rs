//! The rules of Kerberos delegation, each with a summary, the kind of evidence for it, and how far it is
//! simulated.

/// The kind of evidence for a rule of Kerberos delegation: documented, observed or inferred.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum RuleEvidence {
    /// The rule is stated in a published document.
    Documented,
    /// The behavior was observed on a real KDC.
    Observed,
    /// The rule is inferred, and no source confirms it.
    Inferred,
}

/// The extent to which the simulation implements a rule of Kerberos delegation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum DelegationRuleCoverage {
    /// The simulation applies the rule to Kerberos or NTLM exchanges, and their results cite its id.
    Decides,
    /// The delegation rule needs no code of its own: the simulator's default values, naming or data types
    /// already satisfy it.
    Holds,
    /// The delegation rule is only explained to users, and not simulated.
    Carried,
}

/// A rule of Kerberos delegation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DelegationRule {
    /// The rule's id with its prefix, such as `delegation:D-20`.
    pub id: &'static str,
    /// Whether the delegation rule is documented, observed or inferred.
    pub mark: RuleEvidence,
    /// The extent to which the simulation implements the delegation rule.
    pub standing: DelegationRuleCoverage,
    /// A one-sentence summary of the delegation rule.
    pub says: &'static str,
}

/// Looks up a delegation rule by its id.
pub fn by_id(id: &str) -> Option<&'static DelegationRule> {
    RULES
        .iter()
        .chain(ACTIVE_DIRECTORY_RULES)
        .chain(CALL_CHAIN_RULES)
        .chain(TRUST_RULES)
        .find(|rule| rule.id == id)
}

const fn new_delegation_rule(
    id: &'static str,
    mark: RuleEvidence,
    standing: DelegationRuleCoverage,
    says: &'static str,
) -> DelegationRule {
    DelegationRule { id, mark, standing, says }
}

use DelegationRuleCoverage::{Carried, Decides, Holds};
use RuleEvidence::{Documented, Inferred, Observed};

/// The rules about delegation, in the order of their ids.
#[rustfmt::skip]
pub const RULES: [DelegationRule; 56] = [
    new_delegation_rule("delegation:D-01", Documented, Decides, "a connection within one computer needs no delegation"),
    new_delegation_rule("delegation:D-02", Inferred, Holds, "Microsoft's rule asks for one role; technically, both services must run on the same node"),
    new_delegation_rule("delegation:D-03", Inferred, Decides, "a local connection through a network name can still need delegation"),
    new_delegation_rule("delegation:D-04", Documented, Decides, "TRUSTED_FOR_DELEGATION marks tickets ok-as-delegate and allows delegation to any service"),
    new_delegation_rule("delegation:D-05", Documented, Decides, "a TGT is forwardable if the client requests that and the user is neither sensitive nor in Protected Users"),
    new_delegation_rule("delegation:D-06", Observed, Decides, "the KDC refuses to forward a TGT that is not forwardable"),
    new_delegation_rule("delegation:D-07", Observed, Decides, "forwarding a TGT does not need a forwardable service ticket"),
    new_delegation_rule("delegation:D-08", Observed, Decides, "TRUSTED_FOR_DELEGATION must be set on the account that owns the requested SPN"),
    new_delegation_rule("delegation:D-09", Documented, Holds, "by default, TGTs do not cross forest trusts"),
    new_delegation_rule("delegation:D-13", Documented, Decides, "a service can use S4U2Self only for itself, and needs an SPN"),
    new_delegation_rule("delegation:D-14", Observed, Decides, "the user of S4U2Self must exist and be enabled"),
    new_delegation_rule("delegation:D-15", Documented, Decides, "the service account's delegation settings and the user's account decide whether an S4U2Self ticket is forwardable"),
    new_delegation_rule("delegation:D-16", Documented, Decides, "in S4U2Self, Windows treats Protected Users as sensitive accounts; Samba does not"),
    new_delegation_rule("delegation:D-20", Documented, Decides, "S4U2Proxy is allowed to the SPNs in msDS-AllowedToDelegateTo of the service account"),
    new_delegation_rule("delegation:D-21", Documented, Decides, "without the resource-based bit, sources disagree on the status code for a ticket that is not forwardable"),
    new_delegation_rule("delegation:D-22", Documented, Decides, "S4U2Proxy is also allowed if the target account lists the service account (resource-based delegation)"),
    new_delegation_rule("delegation:D-23", Documented, Decides, "both kinds of constrained delegation need a forwardable service ticket"),
    new_delegation_rule("delegation:D-24", Documented, Holds, "Windows Server 2012 and later set the resource-based bit, which does not affect msDS-AllowedToDelegateTo"),
    new_delegation_rule("delegation:D-25", Observed, Decides, "delegation with any protocol needs TRUSTED_TO_AUTH_FOR_DELEGATION as well as msDS-AllowedToDelegateTo"),
    new_delegation_rule("delegation:D-26", Observed, Decides, "the user's service ticket must be issued for the account that delegates"),
    new_delegation_rule("delegation:D-27", Observed, Decides, "msDS-AllowedToDelegateTo must list the exact SPN, in upper or lower case"),
    new_delegation_rule("delegation:D-28", Observed, Holds, "a forwarded TGT takes precedence, and msDS-AllowedToDelegateTo does not restrict it"),
    new_delegation_rule("delegation:D-29", Documented, Carried, "the KDC verifies the signatures of the service ticket; callboard does not simulate forged tickets"),
    new_delegation_rule("delegation:D-30", Observed, Decides, "an SPN that is not registered causes KDC_ERR_S_PRINCIPAL_UNKNOWN"),
    new_delegation_rule("delegation:D-31", Observed, Decides, "an SPN must be both registered and listed for delegation"),
    new_delegation_rule("delegation:D-32", Documented, Decides, "an SPN on the wrong account causes KRB_AP_ERR_MODIFIED at the service, with no fallback to NTLM"),
    new_delegation_rule("delegation:D-33", Documented, Decides, "the KDC treats a duplicate SPN as unknown"),
    new_delegation_rule("delegation:D-34", Observed, Decides, "a computer's HOST/ SPN also covers the service classes in sPNMappings"),
    new_delegation_rule("delegation:D-35", Documented, Holds, "the SPNs of a SQL Server failover cluster instance use its network name"),
    new_delegation_rule("delegation:D-36", Documented, Holds, "a network name with Kerberos has a computer object, and the owner node has its key"),
    new_delegation_rule("delegation:D-37", Documented, Holds, "LocalSystem and NETWORK SERVICE use the computer account of the current node"),
    new_delegation_rule("delegation:D-38", Documented, Holds, "clients request the RPCSS/ or HOST/ SPN of the server name that the user typed, so the account of SSIS needs no SPN"),
    new_delegation_rule("delegation:D-40", Documented, Decides, "a client that gets no service ticket falls back to NTLM"),
    new_delegation_rule("delegation:D-41", Documented, Decides, "NTLM gives the service no credentials to pass on, so the next server sees ANONYMOUS LOGON"),
    new_delegation_rule("delegation:D-42", Inferred, Decides, "a service that does not impersonate the user connects with its own account"),
    new_delegation_rule("delegation:D-43", Inferred, Carried, "error 18456 with a user's name is about permissions, not delegation"),
    new_delegation_rule("delegation:D-50", Documented, Decides, "the client's impersonation level limits what the server may do as the user"),
    new_delegation_rule("delegation:D-51", Documented, Decides, "the client forwards its TGT only at impersonation level delegate"),
    new_delegation_rule("delegation:D-52", Inferred, Decides, "constrained delegation needs only impersonation level impersonate"),
    new_delegation_rule("delegation:D-53", Documented, Decides, "the service must impersonate the user when it connects to the next server"),
    new_delegation_rule("delegation:D-54", Documented, Decides, "the user needs DCOM access before any delegation starts"),
    new_delegation_rule("delegation:D-60", Documented, Decides, "flags in userAccountControl control delegation"),
    new_delegation_rule("delegation:D-61", Documented, Decides, "the loopback check blocks NTLM to the same computer under another name"),
    new_delegation_rule("delegation:D-62", Documented, Decides, "Credential Guard prevents forwarding the TGT"),
    new_delegation_rule("delegation:D-63", Documented, Carried, "CredSSP sends the password instead of delegating, and DCOM does not offer it"),
    new_delegation_rule("delegation:D-64", Documented, Decides, "members of Protected Users cannot use NTLM or get forwardable tickets"),
    new_delegation_rule("delegation:D-65", Observed, Decides, "Samba issues no forwardable tickets for a sensitive service account; for Windows this is unknown"),
    new_delegation_rule("delegation:D-66", Inferred, Carried, "changes take effect after tickets and caches expire; callboard does not simulate this delay"),
    new_delegation_rule("delegation:D-70", Documented, Carried, "Microsoft's procedure says that a remote client cannot manage packages in msdb on another server"),
    new_delegation_rule("delegation:D-71", Documented, Carried, "the SQL Server 2012 documentation also says that delegation is not supported"),
    new_delegation_rule("delegation:D-72", Documented, Carried, "until 2020, Microsoft's page on the service described delegation that applies only to SSISDB"),
    new_delegation_rule("delegation:D-73", Documented, Carried, "SSISDB, which does not use this service, works only with unconstrained delegation"),
    new_delegation_rule("delegation:D-74", Observed, Holds, "the KDC treats the SSIS service account like any other"),
    new_delegation_rule("delegation:D-75", Inferred, Holds, "the limit comes from the SSIS service and its defaults, not from Kerberos"),
    new_delegation_rule("delegation:D-76", Documented, Carried, "constrained delegation to a remote msdb might work, but is unconfirmed and unsupported"),
    new_delegation_rule("delegation:D-77", Inferred, Holds, "the KDC can allow what Microsoft does not support"),
];

/// The delegation rules about Kerberos encryption types, Windows security updates, and read access to user
/// accounts.
#[rustfmt::skip]
pub(crate) const ACTIVE_DIRECTORY_RULES: &[DelegationRule] = &[
    new_delegation_rule("chains:C-72", Documented, Decides, "S4U2Self needs read access to the user's tokenGroupsGlobalAndUniversal"),
    new_delegation_rule("chains:C-80", Documented, Decides, "msDS-SupportedEncryptionTypes of the account that owns the SPN limits the encryption type of its tickets"),
    new_delegation_rule("chains:C-81", Documented, Decides, "the KDC uses the account's encryption types, else DefaultDomainSupportedEncTypes, else RC4 before April 2026 and AES since; its policy then removes types, and replaces a default of which nothing is left"),
    new_delegation_rule("chains:C-82", Documented, Decides, "an account has no AES keys if its password was last set before the domain supported AES"),
    new_delegation_rule("chains:C-83", Documented, Decides, "without an allowed encryption type for which the account has a key, the KDC answers KDC_ERR_ETYPE_NOSUPP"),
    new_delegation_rule("chains:C-84", Documented, Holds, "DefaultDomainSupportedEncTypes with RC4 keeps RC4 tickets after the update of April 2026, as Microsoft says; one measurement found the opposite"),
    new_delegation_rule("chains:C-85", Documented, Holds, "the update of April 2026 changes service tickets, not logons"),
    new_delegation_rule("chains:C-86", Documented, Carried, "after KDC_ERR_ETYPE_NOSUPP, some clients continue with NTLM and the next server sees ANONYMOUS LOGON"),
    new_delegation_rule("chains:C-87", Documented, Carried, "each domain controller decides by its own update level, so a connection can work and fail by turns"),
    new_delegation_rule("chains:C-90", Inferred, Decides, "if the domain blocks NTLM, a connection without a Kerberos ticket fails instead of falling back"),
];

/// The delegation rules for particular kinds of service, in a chain of services that call each other.
#[rustfmt::skip]
pub const CALL_CHAIN_RULES: &[DelegationRule] = &[
    new_delegation_rule("chains:C-01", Documented, Holds, "each kind of service has its own SPN class, and a computer's HOST/ SPNs cover only some of them"),
    new_delegation_rule("chains:C-02", Documented, Decides, "built-in and virtual accounts use the computer account on the network; LocalService is anonymous"),
    new_delegation_rule("chains:C-03", Documented, Decides, "if a computer account arrives, the program did not try to delegate"),
    new_delegation_rule("chains:C-04", Documented, Decides, "both hops need Kerberos, unless protocol transition makes up for the first"),
    new_delegation_rule("chains:C-05", Documented, Decides, "sensitive accounts and Protected Users cannot be delegated in any way"),
    new_delegation_rule("chains:C-06", Documented, Holds, "only resource-based delegation crosses domains and forests"),
    new_delegation_rule("chains:C-07", Documented, Decides, "an account needs an SPN to delegate"),
    new_delegation_rule("chains:C-08", Documented, Carried, "a change takes effect after a restart of the service and a purge of the tickets"),
    new_delegation_rule("chains:C-10", Documented, Decides, "a browser asks for HTTP/ and the host of the URL, without the port; an IP address gives NTLM"),
    new_delegation_rule("chains:C-11", Documented, Decides, "for a CNAME, a browser asks for the name that it points to"),
    new_delegation_rule("chains:C-12", Documented, Decides, "in kernel mode, IIS decrypts tickets with the computer's key unless useAppPoolCredentials is set"),
    new_delegation_rule("chains:C-13", Documented, Decides, "a call within one computer does not use Kerberos"),
    new_delegation_rule("chains:C-14", Documented, Decides, "Edge forwards no TGT unless a policy names the site"),
    new_delegation_rule("chains:C-16", Documented, Decides, "ASP.NET Core does not impersonate by default"),
    new_delegation_rule("chains:C-20", Inferred, Decides, "the file client requests delegated tickets as the computer"),
    new_delegation_rule("chains:C-21", Documented, Decides, "a list on a service's domain account does not reach a share; the computer account needs one"),
    new_delegation_rule("chains:C-22", Documented, Decides, "for resource-based delegation, a file server lists the calling computer, not the service's account"),
    new_delegation_rule("chains:C-23", Inferred, Decides, "a clustered share exists only under the network name of its role"),
    new_delegation_rule("chains:C-30", Documented, Decides, "BULK INSERT opens a file as the user for a Windows login, and as the service for a SQL login"),
    new_delegation_rule("chains:C-31", Documented, Decides, "a linked server needs delegation for the current security context, and none for a SQL login"),
    new_delegation_rule("chains:C-32", Documented, Decides, "a SQL Server client asks for the full DNS name and the port"),
    new_delegation_rule("chains:C-34", Documented, Holds, "all replicas need the one account that has the SPN of the listener"),
    new_delegation_rule("chains:C-35", Documented, Decides, "behind constrained delegation no TGT arrives, so every later hop must be constrained too"),
    new_delegation_rule("chains:C-40", Documented, Decides, "a remoting client asks for HTTP/ and the name as typed, and the computer's key decrypts the ticket"),
    new_delegation_rule("chains:C-41", Documented, Holds, "if a service account has the HTTP SPN of a computer, remoting to it fails with 0x80090322"),
    new_delegation_rule("chains:C-43", Documented, Decides, "no kind of Kerberos delegation reaches WinRM from a remote session"),
    new_delegation_rule("chains:C-44", Inferred, Decides, "no source says that constrained delegation works from a remote session to SQL Server"),
    new_delegation_rule("chains:C-45", Documented, Decides, "CredSSP sends the password to the server, and does not work for Protected Users"),
    new_delegation_rule("chains:C-46", Documented, Decides, "CredSSP needs the WSMAN SPN of the server, which HOST/ does not cover"),
    new_delegation_rule("chains:C-51", Documented, Decides, "a Linux client needs a forwardable ticket before it can be delegated"),
    new_delegation_rule("chains:C-52", Documented, Decides, "MIT clients forward the TGT to any server if they are told to, trusted for delegation or not"),
    new_delegation_rule("chains:C-54", Documented, Decides, "some client libraries never forward a TGT"),
    new_delegation_rule("chains:C-56", Documented, Carried, "MIT clients may ask for the name that a reverse lookup gives; state that name as the host"),
    new_delegation_rule("chains:C-60", Documented, Decides, "under a domain account, setup lets a report server accept only NTLM"),
    new_delegation_rule("chains:C-61", Documented, Decides, "the account of a report server needs the HTTP SPN of its host, without the port"),
    new_delegation_rule("chains:C-62", Documented, Decides, "Analysis Services needs MSOLAPSvc.3, and a named instance also MSOLAPDisco.3 on the computer account"),
    new_delegation_rule("chains:C-70", Documented, Decides, "a reverse proxy has no ticket of the user, so it needs protocol transition"),
    new_delegation_rule("chains:C-73", Documented, Decides, "a reverse proxy that gets no ticket refuses the user instead of connecting anonymously"),
];

/// The rules about several domains, the SSIS catalog and browsers. None was observed on a domain controller.
#[rustfmt::skip]
pub const TRUST_RULES: &[DelegationRule] = &[
    new_delegation_rule("chains:T-04", Inferred, Decides, "no source settles constrained delegation across a one-way trust for a user who brings a ticket"),
    new_delegation_rule("chains:T-07", Inferred, Decides, "no source settles resource-based delegation through three forests"),
    new_delegation_rule("chains:T-10", Documented, Decides, "the domain of each server must trust that of the user; a forest trust covers two forests, an external trust two domains"),
    new_delegation_rule("chains:T-11", Documented, Decides, "between forests no TGT is forwarded, unless the user's forest enables TGT delegation on the trust"),
    new_delegation_rule("chains:T-12", Documented, Decides, "msDS-AllowedToDelegateTo counts only for accounts of the same domain"),
    new_delegation_rule("chains:T-13", Documented, Decides, "resource-based delegation crosses domains, and forests that trust each other"),
    new_delegation_rule("chains:T-14", Documented, Decides, "protocol transition for a user of another forest needs a two-way forest trust"),
    new_delegation_rule("chains:T-15", Documented, Decides, "resource-based delegation does not lead from another forest back into the user's"),
    new_delegation_rule("chains:T-16", Documented, Decides, "Kerberos over an external trust may work, fail, or do both by turns"),
    new_delegation_rule("chains:T-17", Documented, Decides, "with selective authentication, a user needs the right Allowed to authenticate on each server"),
    new_delegation_rule("chains:T-18", Documented, Decides, "a forest trust routes an SPN by the DNS suffix of its host"),
    new_delegation_rule("chains:T-30", Documented, Decides, "a package of the SSIS catalog that is started from another computer passes its caller on only with a forwarded TGT"),
    new_delegation_rule("chains:T-34", Inferred, Decides, "no source says as whom a package runs that a T-SQL job step or EXECUTE AS starts"),
    new_delegation_rule("chains:T-35", Documented, Decides, "a SQL login cannot start a package of the SSIS catalog"),
    new_delegation_rule("chains:T-36", Documented, Decides, "a browser logs on by itself only to sites in the zone Local intranet, or in its own list"),
];
