//! Describes the result and the assumptions of a chain of calls in clauses, and formats the names in them.

use callboard_diagnosis::chains::{SimulatedChain, is_computer_account};
use callboard_sim::call_chain::{
    CallChainOutcome, CallRoute, ChainAnswer, ChainAssumption, ChainFault, ChainVerdict, FailureCause,
    OTHER_ACCOUNT,
};
use callboard_sim::delegation::policy::KdcUpdate;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::call::{ProcessIdentity, short_host_name};
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_text::phrases::{display_host, join_list, quoted_name, truncate_chars};

/// The maximum length of an account or SPN in a sentence. JSON fields and commands are never truncated.
const MAX_IDENTIFIER_CHARS: usize = 120;

/// Truncates an account name or an SPN for use in a sentence.
pub(crate) fn truncate_identifier(text: &str) -> String {
    truncate_chars(text, MAX_IDENTIFIER_CHARS)
}

/// Joins the names of a chain's client and services, as in `Anna > Shop > Orders`.
pub(crate) fn format_chain_path(names: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    names.into_iter().map(|name| display_host(name.as_ref())).collect::<Vec<_>>().join(" > ")
}

/// Formats an account as administrators write it: `WEB1$`, or `CONTOSO\svc-sql`.
pub(super) fn format_account(route: &CallRoute, account: &str) -> String {
    if logon_name(account) == OTHER_ACCOUNT {
        return "that account".to_owned();
    }
    truncate_identifier(&if is_computer_account(route, account) {
        account.to_owned()
    } else {
        route.qualified_account_name(account)
    })
}

/// Formats the DNS name of an account's domain, or "the domain" if the estate has only one.
pub(super) fn domain_of(route: &CallRoute, account: &str) -> String {
    route.trusts.domain_of_account(account).map_or_else(|| "the domain".to_owned(), truncate_identifier)
}

/// Formats a computer by its short name.
pub(crate) fn display_server(computer: &str) -> String {
    display_host(if computer.parse::<std::net::IpAddr>().is_ok() {
        computer
    } else {
        short_host_name(computer)
    })
}

/// Formats a service with its server, unless it is named after that.
pub(crate) fn service_on_server(service: &str, computer: &str) -> String {
    if service.eq_ignore_ascii_case(short_host_name(computer)) {
        return quoted_name(service);
    }
    format!("{} on {}", quoted_name(service), display_server(computer))
}

/// Formats the name of the client or service that makes a call, for use in a sentence.
pub(super) fn display_caller(route: &CallRoute, hop: usize) -> String {
    if hop == 0 { display_host(&route.client.name) } else { quoted_name(route.caller_name(hop)) }
}

/// Builds the clauses that describe one simulated outcome of a chain of calls.
#[derive(Clone, Copy)]
pub(super) struct CallChainDescriber<'a> {
    pub(super) call_route: &'a CallRoute,
    pub(super) role_placement: &'a RolePlacement,
    pub(super) outcome: &'a CallChainOutcome,
    /// The default on which it rests that an SPN is in the wrong place.
    pub(super) needed_fact: Option<&'a (FactOwner, ChainFact)>,
}

impl<'a> CallChainDescriber<'a> {
    pub(super) fn of(answer: &'a ChainAnswer) -> Self {
        CallChainDescriber {
            call_route: &answer.route,
            role_placement: &answer.role_placement,
            outcome: &answer.outcome,
            needed_fact: answer.needed_fact.as_ref(),
        }
    }

    pub(super) fn of_chain(chain: SimulatedChain<'a>) -> Self {
        let SimulatedChain { call_route, role_placement, outcome, needed_fact } = chain;
        CallChainDescriber { call_route, role_placement, outcome, needed_fact }
    }

    pub(super) fn simulated(self) -> SimulatedChain<'a> {
        let CallChainDescriber { call_route, role_placement, outcome, needed_fact } = self;
        SimulatedChain { call_route, role_placement, outcome, needed_fact }
    }

    pub(super) fn summarize_outcome(self) -> String {
        let hops = &self.outcome.hops;
        let last = hops.len() - 1;
        let at = self.outcome.stopped_at_hop.unwrap_or(last);
        let located =
            |hop: usize| service_on_server(&self.call_route.legs[hop].service.name, &hops[hop].to_computer);
        let client = display_caller(self.call_route, 0);
        let end = located(last);
        let from = display_server(&hops[at].from_computer);
        let to = display_server(&hops[at].to_computer);
        let arrival =
            truncate_identifier(self.outcome.hops[at].authenticated_account.as_deref().unwrap_or_default());
        let is_service_anonymous = matches!(
            self.outcome.failure_causes[..],
            [FailureCause { fault: ChainFault::NoDomainIdentity, .. }]
        );
        match self.outcome.verdict {
            ChainVerdict::AsUser => format!("{client} reaches {end} as {arrival}"),
            ChainVerdict::AsServiceAccount => {
                format!("{client} reaches {end} as {arrival}, a service account, not as the user")
            }
            ChainVerdict::AsStoredLogin => format!("{client} reaches {end} as {arrival}, a stored login"),
            ChainVerdict::Anonymous => {
                let reason = if is_service_anonymous {
                    format!("{from} has no network credentials to send to {to}")
                } else {
                    format!("{from} cannot pass the user's credentials to {to} (double hop)")
                };
                let service = self.display_callee(at);
                if self.rejects_anonymous_session() {
                    format!("{reason}, so {client} gets no session on {service}")
                } else {
                    format!("{reason}, so {client} reaches {service} as {arrival}")
                }
            }
            ChainVerdict::Refused if last == 0 => format!("{client} cannot log on to {end}"),
            ChainVerdict::Refused => format!(
                "{client} does not reach {}: the logon from {from} to {to} fails",
                self.display_callee(last)
            ),
            ChainVerdict::Unknown => format!(
                "callboard cannot tell whether {client} reaches {}: the logon from {from} to {to} is uncertain",
                self.display_callee(last)
            ),
        }
    }

    /// Returns whether a call without credentials ends at a service that rejects it outright, instead of
    /// reporting a login by ANONYMOUS LOGON as SQL Server does.
    pub(super) fn rejects_anonymous_session(self) -> bool {
        let sees_it =
            |hop: usize| self.call_route.legs[hop].service.service_type.properties().sees_anonymous_logon;
        self.outcome.verdict == ChainVerdict::Anonymous && !self.outcome.stopped_at_hop.is_some_and(sees_it)
    }

    pub(super) fn describe_assumption(self, assumption: &ChainAssumption) -> String {
        match assumption {
            ChainAssumption::ServiceImpersonates(service) => {
                format!("{} impersonates its callers", quoted_name(service))
            }
            ChainAssumption::DoesNotImpersonate(service) => {
                format!("{} does not impersonate its callers", quoted_name(service))
            }
            ChainAssumption::RunsAsComputer(service) => {
                let mut services = self.call_route.legs.iter().map(|leg| &leg.service);
                services
                    .find(|one| one.name == *service)
                    .map_or_default(super::facts::describe_assumed_account)
            }
            ChainAssumption::AcceptsOnlyNtlm(service) => {
                format!(
                    "{} accepts only NTLM, as setup leaves it under a domain account",
                    quoted_name(service)
                )
            }
            ChainAssumption::IisKernelModeAuth(service) => {
                format!("{} uses kernel mode without useAppPoolCredentials", quoted_name(service))
            }
            ChainAssumption::AccountHasServiceSpns { account, service } => {
                format!("{} has the SPNs of {}", self.display_account(account), quoted_name(service))
            }
            ChainAssumption::OnlyDefaultSpns(account) => {
                format!("nobody has added an SPN to {}", self.display_account(account))
            }
            ChainAssumption::NoDelegationSettings(account) => {
                format!("{} has no delegation settings", self.display_account(account))
            }
            ChainAssumption::ForwardsTgt(client) => format!(
                "{} forwards the TGT, which Edge without a policy and Credential Guard (default in Windows 11) prevent",
                display_host(client)
            ),
            ChainAssumption::CredSspEnabled(service) => {
                format!(
                    "CredSSP is enabled at both ends of the call to {}, and the password is typed in",
                    quoted_name(service)
                )
            }
            ChainAssumption::InWinRmTrustedHosts(address) => {
                format!("{} is in TrustedHosts, or HTTPS is used", display_host(address))
            }
            ChainAssumption::LoopbackAllowed(alias) => {
                format!("{} is in BackConnectionHostNames", display_host(alias))
            }
            ChainAssumption::SqlBrowserReachable(spn) => {
                format!("{} of the browser service is registered and allowed too", truncate_identifier(spn))
            }
            ChainAssumption::NewestKdcUpdate => {
                format!("the domain controllers have the update of {}", KdcUpdate::NEWEST)
            }
            ChainAssumption::AccountsInOneDomain => {
                let advice = if self.call_route.trusts.all().is_empty() {
                    "add a [[directory.trust]]"
                } else {
                    "write each account with the DNS name of its domain"
                };
                format!("the prefixes {} stand for one domain (if not, {advice})", self.list_prefixes())
            }
            ChainAssumption::HostInOwnDomain(host) => format!(
                "{} is in the same domain as the others, despite its name (if not, add a [[directory.trust]])",
                display_host(host)
            ),
            ChainAssumption::PolicyAdmitsAccount(account) => format!(
                "the policy on encryption types admits {}, which has none set",
                self.display_account(account)
            ),
            ChainAssumption::ShortHostNamesInSpns => {
                "SPNs have short host names, because `directory.domain` is not set".to_owned()
            }
            ChainAssumption::AliasIsNoCname(alias) => {
                format!("{} is an A record in DNS (for a CNAME, set `cname-of`)", display_host(alias))
            }
            ChainAssumption::DefaultKeepsRc4(account) => format!(
                "DefaultDomainSupportedEncTypes keeps RC4 for {} after the update of {}",
                self.display_account(account),
                KdcUpdate::AES_BY_DEFAULT
            ),
            ChainAssumption::DomainOfComputer { alias, dns_name } => format!(
                "the domain {} is {}, like the computer of its account (if not, write the account with the DNS name of its domain)",
                display_host(alias),
                display_host(dns_name)
            ),
            ChainAssumption::SameDomain { netbios_name, dns_name } => format!(
                "the domain {} is {} (if not, correct `directory.domain`)",
                display_host(netbios_name),
                display_host(dns_name)
            ),
        }
    }

    /// Words an assumption as an open question, if the estate or a source speaks against it.
    pub(super) fn describe_doubt(self, assumption: &ChainAssumption) -> Option<String> {
        let evidence = match assumption {
            ChainAssumption::DefaultKeepsRc4(_) => {
                "; Microsoft says so, and one published measurement found the opposite"
            }
            ChainAssumption::PolicyAdmitsAccount(_) => {
                "; older updates refuse it, unless msDS-SupportedEncryptionTypes is 24"
            }
            ChainAssumption::AccountsInOneDomain | ChainAssumption::HostInOwnDomain(_) => "",
            _ => return None,
        };
        Some(format!("whether {}{evidence}", self.describe_assumption(assumption)))
    }

    fn list_prefixes(self) -> String {
        let route = self.call_route;
        let mut prefixes = Vec::new();
        for identity in [&route.client.user]
            .into_iter()
            .chain(route.legs.iter().flat_map(|leg| &leg.service.identity_per_node))
        {
            if let ProcessIdentity::DomainAccount { domain: Some(domain), .. } = identity
                && !prefixes.contains(&domain)
            {
                prefixes.push(domain);
            }
        }
        join_list(prefixes.into_iter().map(|prefix| display_host(prefix)), "and")
    }

    pub(super) fn display_callee(self, hop: usize) -> String {
        quoted_name(&self.call_route.legs[hop].service.name)
    }

    pub(super) fn display_account(self, name: &str) -> String {
        format_account(self.call_route, name)
    }
}
