//! Sentences for the result of a chain, its causes and its assumptions.

use callboard_sim::call_chain::{
    Cause, ChainAssumption, ChainOutcome, ChainVerdict, Fault, HopProtocol, MissingTicket, NoKerberos,
    NtlmBar, Route, Uncertainty,
};
use callboard_sim::delegation::account::AccountKind;
use callboard_sim::delegation::encryption::Mismatch;
use callboard_sim::delegation::forwarded_tgt::Withheld;
use callboard_sim::delegation::policy::KdcUpdate;
use callboard_sim::second_hop::placement::Placement;

use crate::text::phrases::{cut, host, list, name};

/// Longer accounts and SPNs are cut in a sentence. JSON fields and commands have them whole.
const LONGEST_IDENTIFIER: usize = 120;

/// An account or an SPN in a sentence.
pub(crate) fn identifier(text: &str) -> String {
    cut(text, LONGEST_IDENTIFIER)
}

/// The names on a chain: `Anna > Shop > Orders`.
pub(crate) fn path<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    names.into_iter().map(host).collect::<Vec<_>>().join(" > ")
}

/// An account of a route as people write it: `WEB1$`, or `CONTOSO\svc-sql`.
pub(super) fn account(route: &Route, account: &str) -> String {
    identifier(&if is_computer(route, account) { account.to_owned() } else { route.qualified(account) })
}

pub(super) fn is_computer(route: &Route, account: &str) -> bool {
    let kind = route.directory.account(account).map(|account| account.kind);
    matches!(kind, Some(AccountKind::Computer | AccountKind::VirtualComputerObject))
}

/// The client or the service that makes a call.
pub(super) fn origin(route: &Route, hop: usize) -> String {
    if hop == 0 { host(&route.client.name) } else { name(route.origin_name(hop)) }
}

/// One result of one chain.
#[derive(Clone, Copy)]
pub(super) struct Wording<'a> {
    pub(super) route: &'a Route,
    pub(super) placement: &'a Placement,
    pub(super) outcome: &'a ChainOutcome,
}

impl Wording<'_> {
    pub(super) fn summary(self) -> String {
        let last = self.route.legs.len() - 1;
        let (client, end) = (origin(self.route, 0), self.target(last));
        let at = self.outcome.ends_at.unwrap_or(last);
        let (from, to) = (origin(self.route, at), self.target(at));
        let arrival = identifier(self.outcome.hops[at].arrives_as.as_deref().unwrap_or_default());
        let is_service_anonymous =
            matches!(self.outcome.causes[..], [Cause { fault: Fault::NoDomainIdentity, .. }]);
        match self.outcome.verdict {
            ChainVerdict::AsUser => format!("{client} reaches {end} as {arrival}."),
            ChainVerdict::AsService => {
                format!("{client} reaches {end} as {arrival}, the account of a service, not as the user.")
            }
            ChainVerdict::AsStoredLogin => format!("{client} reaches {end} as {arrival}, a stored login."),
            ChainVerdict::Anonymous if is_service_anonymous => {
                format!("{client} reaches {to} as {arrival}: {from} has no credentials for the network.")
            }
            ChainVerdict::Anonymous => format!(
                "{client} reaches {to} as {arrival}: {from} cannot pass the user's credentials on (double hop)."
            ),
            ChainVerdict::Refused if last == 0 => format!("{client} cannot log on to {end}."),
            ChainVerdict::Refused => format!("{client} does not reach {end}: {from} cannot log on to {to}."),
            ChainVerdict::Unknown => {
                format!(
                    "callboard cannot tell whether {client} reaches {end}: the call from {from} to {to} is uncertain."
                )
            }
        }
    }

    pub(super) fn cause(self, Cause { hop, fault }: &Cause) -> String {
        let (from, to, spn) = (origin(self.route, *hop), self.target(*hop), self.spn(*hop));
        match fault {
            Fault::NoKerberos(reason) if self.outcome.hops[*hop].protocol == HopProtocol::CredSsp => {
                format!(
                    "CredSSP cannot identify {to} with Kerberos, because {}.",
                    self.no_kerberos(*hop, reason)
                )
            }
            Fault::NoKerberos(reason) if Some(*hop) < self.outcome.ends_at => format!(
                "{from} logs on to {to} with NTLM, which cannot be passed on, because {}.",
                self.no_kerberos(*hop, reason)
            ),
            Fault::NoKerberos(reason) => {
                format!("{from} cannot use Kerberos for {to}, because {}.", self.no_kerberos(*hop, reason))
            }
            Fault::NtlmBarred(NtlmBar::Caller) => format!("{from} does not fall back to NTLM."),
            Fault::NtlmBarred(NtlmBar::Service) => format!("{to} does not accept NTLM."),
            Fault::NtlmBarred(NtlmBar::Domain) => "The domain blocks NTLM.".to_owned(),
            Fault::NtlmBarred(NtlmBar::ProtectedUser) => {
                "Members of Protected Users cannot use NTLM.".to_owned()
            }
            Fault::WrongKey { owner, key } => format!(
                "The ticket for {spn} is encrypted for {}, but {to} decrypts it with the key of {}{} (KRB_AP_ERR_MODIFIED).",
                self.account(owner),
                self.account(key),
                if self.route.endpoint(*hop, self.placement).decrypts_in_kernel() {
                    " in kernel mode"
                } else {
                    ""
                }
            ),
            Fault::NoEncryptionType { account, mismatch } => self.no_encryption_type(account, *mismatch),
            Fault::NotAllowedToDelegate { account, has_list: false } => {
                format!("{} is not allowed to delegate.", self.subject(account))
            }
            Fault::NotAllowedToDelegate { account, has_list: true } => {
                format!("{} is allowed to delegate, but {spn} is not on its list.", self.subject(account))
            }
            Fault::TgtWithheld { account, reason } => self.withheld_tgt(account, *reason),
            Fault::KerberosOnly { account, reason } => format!(
                "{} may delegate with \"Kerberos only\", and has no ticket of the user: {}.",
                self.subject(account),
                missing_ticket(reason)
            ),
            Fault::SystemAsksAsComputer { account, computer } => format!(
                "{from} runs as {}, but Windows requests the ticket for a share as the computer, {}.",
                self.account(account),
                self.account(computer)
            ),
            Fault::NotForwardable => {
                format!("The ticket of {from} is not forwardable (on Linux, `kinit` without -f).")
            }
            Fault::NoImpersonation => {
                format!("{from} lets {to} identify the user, but not impersonate the user.")
            }
            Fault::Sensitive { account } => {
                format!("{} is marked as sensitive and cannot be delegated.", self.subject(account))
            }
            Fault::Protected { account } => {
                format!(
                    "{} is in Protected Users, whose credentials are never passed on.",
                    self.subject(account)
                )
            }
            Fault::Disabled { account } => format!("{} is disabled.", self.subject(account)),
            Fault::GroupsUnreadable { account, user } => format!(
                "{} may not read the groups of {}, so it gets no ticket in that user's name.",
                self.subject(account),
                self.account(user)
            ),
            Fault::AccountWithoutSpn { account } => {
                format!("{} has no SPN, so it cannot delegate.", self.subject(account))
            }
            Fault::NoDomainIdentity => {
                format!("{from} runs as LocalService or a local user, which the domain does not know.")
            }
            Fault::DelegationUnsupported => {
                "Microsoft says that no kind of Kerberos delegation reaches WinRM from a remote session."
                    .to_owned()
            }
            Fault::NoPasswordForCredSsp => {
                format!("CredSSP sends a password, and {from} does not have the user's.")
            }
            Fault::NotImpersonating => {
                format!("{from} does not impersonate its callers, so it never tries to delegate.")
            }
            Fault::CalledByNodeName => {
                format!("{to} exists only under the network name of its role, not under that of a node.")
            }
            Fault::Uncertain(uncertainty) => self.uncertainty(*hop, uncertainty),
            Fault::Other(refusal) => format!("The domain controller refuses the ticket: {}.", refusal.why),
        }
    }

    fn no_kerberos(self, hop: usize, reason: &NoKerberos) -> String {
        let (to, spn) = (self.target(hop), self.spn(hop));
        match reason {
            NoKerberos::SpnNotRegistered => format!("no account has the SPN {spn}"),
            NoKerberos::SpnDuplicate(owners) => {
                format!(
                    "the SPN {spn} is a duplicate: {} have it",
                    list(owners.iter().map(|one| self.account(one)), "and")
                )
            }
            NoKerberos::ByAddress => format!("{to} is called by its IP address"),
            NoKerberos::CallerOffersNtlm => "the caller offers only NTLM".to_owned(),
            NoKerberos::ServiceAcceptsNtlm => format!("{to} accepts only NTLM"),
            NoKerberos::ServiceHasNoKey => {
                format!("{to} runs as LocalService or a local user, and has no key")
            }
        }
    }

    fn no_encryption_type(self, account: &str, mismatch: Mismatch) -> String {
        let reason = match mismatch {
            Mismatch::NoAesKeys => "has no AES keys, because its password is too old, and RC4 is not used",
            Mismatch::NoAllowedType => "has no encryption type that the domain controllers allow",
        };
        format!(
            "{} {reason} (KDC_ERR_ETYPE_NOSUPP). Some clients continue with NTLM, and the next server then sees ANONYMOUS LOGON.",
            self.subject(account)
        )
    }

    fn withheld_tgt(self, account: &str, reason: Option<Withheld>) -> String {
        let reason = match reason {
            Some(Withheld::CredentialGuard) => "Credential Guard keeps the user's TGT on the client",
            Some(Withheld::NeverForwards) => "the client program does not send the user's TGT",
            Some(Withheld::LevelBelowDelegate) => "the client program does not allow delegation",
            Some(Withheld::NotForwardable) => "the user's TGT is not forwardable",
            Some(Withheld::NotOkAsDelegate) => "the SPN that its caller asks for belongs to another account",
            None => "the service before it uses constrained delegation, which passes no TGT on",
        };
        format!("{} is trusted for unconstrained delegation, but {reason}.", self.subject(account))
    }

    fn uncertainty(self, hop: usize, uncertainty: &Uncertainty) -> String {
        let (from, to) = (origin(self.route, hop), self.target(hop));
        match uncertainty {
            Uncertainty::UndocumentedDelegation => {
                "No source says that constrained delegation works from a remote session to SQL Server, even if it is allowed.".to_owned()
            }
            Uncertainty::KernelModeWithDomainAccount => format!(
                "{from} runs as a domain account, and kernel mode decrypts tickets as the computer. Microsoft does not document which of the two delegates."
            ),
            Uncertainty::SourcesDifferOnShare => format!(
                "Only the account of {from} may delegate to the share, with any protocol. Microsoft's pages differ on whether the computer account must too."
            ),
            Uncertainty::LocalAccount(account) => format!(
                "{} is a local account. It works only if the computer of {to} has one with the same name and password.",
                identifier(account)
            ),
            Uncertainty::AccountNotStated(service) => {
                format!("The estate does not state the account of {}. Add its `account`.", name(service))
            }
            Uncertainty::AccountNotRead(account) => format!(
                "The import did not read the account {}. Add it as [[directory.account]].",
                self.account(account)
            ),
        }
    }

    pub(super) fn assumption(self, assumption: &ChainAssumption) -> String {
        match assumption {
            ChainAssumption::Impersonates(service) => format!("{} impersonates its callers", name(service)),
            ChainAssumption::DoesNotImpersonate(service) => {
                format!("{} does not impersonate its callers", name(service))
            }
            ChainAssumption::RunsAsComputer(service) => format!("{} runs as the computer", name(service)),
            ChainAssumption::AcceptsOnlyNtlm(service) => {
                format!("{} accepts only NTLM, as setup leaves it under a domain account", name(service))
            }
            ChainAssumption::KernelMode(service) => {
                format!("{} uses kernel mode without useAppPoolCredentials", name(service))
            }
            ChainAssumption::HasSpns { account, service } => {
                format!("{} has the SPNs of {}", self.account(account), name(service))
            }
            ChainAssumption::NoFurtherSpns(account) => {
                format!("nobody has added an SPN to {}", self.account(account))
            }
            ChainAssumption::NoDelegationSettings(account) => {
                format!("{} has no delegation settings", self.account(account))
            }
            ChainAssumption::ForwardsTgt(client) => format!(
                "{} forwards the TGT, which Edge without a policy and Credential Guard (default in Windows 11) prevent",
                host(client)
            ),
            ChainAssumption::CredSspEnabled(service) => {
                format!(
                    "CredSSP is enabled at both ends of the call to {}, and the password is typed in",
                    name(service)
                )
            }
            ChainAssumption::TrustedHost(address) => {
                format!("{} is in TrustedHosts, or HTTPS is used", host(address))
            }
            ChainAssumption::LoopbackAllowed(alias) => {
                format!("{} is in BackConnectionHostNames", host(alias))
            }
            ChainAssumption::BrowserService(spn) => {
                format!("{} of the browser service is registered and allowed too", identifier(spn))
            }
            ChainAssumption::NewestKdcUpdate => {
                format!("the domain controllers have the update of {}", KdcUpdate::NEWEST)
            }
            ChainAssumption::OneDomain => {
                "all accounts are in one domain, because trusts are not simulated".to_owned()
            }
            ChainAssumption::ShortNames => {
                "SPNs have short host names, because `directory.domain` is not set".to_owned()
            }
        }
    }

    fn target(self, hop: usize) -> String {
        name(&self.route.legs[hop].service.name)
    }

    fn spn(self, hop: usize) -> String {
        let by_name = || self.route.endpoint(hop, self.placement).spn_by_name();
        identifier(&self.outcome.hops[hop].spn.clone().unwrap_or_else(by_name))
    }

    fn account(self, name: &str) -> String {
        account(self.route, name)
    }

    /// An account at the start of a sentence.
    fn subject(self, name: &str) -> String {
        let kind = if is_computer(self.route, name) { "computer account" } else { "account" };
        format!("The {kind} {}", self.account(name))
    }
}

fn missing_ticket(reason: &MissingTicket) -> &'static str {
    match reason {
        MissingTicket::Ntlm(_) => "the user logged on with NTLM",
        MissingTicket::LocalCall => "a call within one computer carries none",
        MissingTicket::NoWindowsLogon => "the user logged on without Windows authentication",
        MissingTicket::OtherAccount => "that was issued for the account of the service",
    }
}
