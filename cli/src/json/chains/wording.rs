//! Sentences for the result of a chain and its assumptions, and the way in which they name things.

use callboard_sim::call_chain::{Cause, ChainAssumption, ChainOutcome, ChainVerdict, Fault, Route};
use callboard_sim::delegation::account::AccountKind;
use callboard_sim::delegation::policy::KdcUpdate;
use callboard_sim::second_hop::placement::Placement;

use crate::text::phrases::{cut, host, name};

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
            ChainVerdict::Anonymous if self.opens_no_session() => {
                let reason = match is_service_anonymous {
                    true => "has no credentials for the network",
                    false => "cannot pass the user's credentials on (double hop)",
                };
                format!("{client} gets no session on {to}: {from} {reason}.")
            }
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

    /// Whether the verdict is `anonymous`, but the target never sees ANONYMOUS LOGON.
    pub(super) fn opens_no_session(self) -> bool {
        let sees_it = |hop: usize| self.route.legs[hop].service.service_type.row().sees_anonymous_logon;
        self.outcome.verdict == ChainVerdict::Anonymous && !self.outcome.ends_at.is_some_and(sees_it)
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

    pub(super) fn target(self, hop: usize) -> String {
        name(&self.route.legs[hop].service.name)
    }

    pub(super) fn account(self, name: &str) -> String {
        account(self.route, name)
    }
}
