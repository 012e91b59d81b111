//! Decides whether a cause is a fact. It is none if another usual value of an unread setting would remove it.

use callboard_sim::call_chain::{
    ChainFault, FailureCause, MissingTicketReason, NoKerberosReason, ServiceEndpoint, UnknownOutcomeReason,
};
use callboard_sim::delegation::forwarded_tgt::TgtWithheldReason;
use callboard_sim::delegation::spn::{self, SpnParts};
use callboard_sim::delegation::trust::TrustPath;
use callboard_sim::model::call::{Call, NameDoubt, short_host_name};
use callboard_sim::model::fact::{ChainFact, FactOwner};

use super::SimulatedChain;
use crate::reference::symptoms::Situation;

/// An assumption that a cause needs beside the fact that it is about.
#[derive(Debug, Clone, PartialEq)]
pub enum Condition {
    /// A setting that was not read has its default.
    Default(FactOwner, ChainFact),
    /// This list of this account, which was not read in full, has no entry for the call.
    NotListed(String, ChainFact),
    /// The common name `holder` is not that of `account`.
    TwoAccounts { holder: String, account: String },
    /// This account is in the domain that was searched.
    OwnDomain(String),
}

impl Condition {
    pub(super) fn account_of(service: ServiceEndpoint<'_>) -> Option<Condition> {
        service.has_assumed_account().then(|| {
            Condition::Default(FactOwner::Service(service.service.name.clone()), ChainFact::ServiceAccount)
        })
    }

    pub(super) fn alias_of(call: &Situation<'_>) -> Option<Condition> {
        spn_behind_alias(call)
            .map(|_| Condition::Default(FactOwner::Call(call.call().index_in_file), ChainFact::CnameOf))
    }

    pub fn is_about_service_account(&self) -> bool {
        matches!(self, Condition::Default(_, ChainFact::ServiceAccount))
    }

    /// Returns the fact whose check settles it.
    pub fn fact(&self) -> Option<(FactOwner, ChainFact)> {
        match self {
            Condition::Default(owner, fact) => Some((owner.clone(), *fact)),
            Condition::NotListed(account, list) => Some((FactOwner::Account(account.clone()), *list)),
            Condition::TwoAccounts { account, .. } => {
                Some((FactOwner::Account(account.clone()), ChainFact::Spns))
            }
            Condition::OwnDomain(_) => None,
        }
    }
}

impl<'a> SimulatedChain<'a> {
    pub fn is_fact(self, cause: &FailureCause) -> bool {
        self.is_read(cause) && self.condition_of(cause).is_none()
    }

    /// Whether the estate states the wrong setting itself. "Kerberos only" is wrong only for a user without a ticket.
    pub fn is_read(self, cause: &FailureCause) -> bool {
        if cause.is_doubt() {
            return self.fact_behind_doubt(cause).is_some_and(|(_, is_read)| is_read);
        }
        let only_follows = matches!(
            cause.fault,
            ChainFault::NoProtocolTransition { .. } | ChainFault::AccountWithoutSpn { .. }
        );
        !self.rests_on_default(cause)
            && (!only_follows || self.origin_of(cause).is_none_or(|origin| self.is_read(&origin)))
    }

    /// Returns the assumption that is likeliest to be wrong, of those that a cause needs.
    pub fn condition_of(self, cause: &FailureCause) -> Option<Condition> {
        let Some(origin) = self.origin_of(cause) else { return self.own_condition(cause) };
        let inherited = if self.rests_on_default(&origin) {
            self.fact_behind(&origin).map(|(owner, fact)| Condition::Default(owner, fact))
        } else {
            self.condition_of(&origin)
        };
        inherited.or_else(|| self.own_condition(cause))
    }

    /// Whether only the collector can settle a cause: it reads other domains, and lists for resource-based delegation.
    pub(crate) fn needs_collector(self, cause: &FailureCause) -> bool {
        cause.is_unstated_trust()
            || matches!(
                cause.fault,
                ChainFault::OutcomeUnknown(UnknownOutcomeReason::ListNotRead {
                    fact: ChainFact::AllowedToAct,
                    ..
                })
            )
            || matches!(
                self.condition_of(cause),
                Some(Condition::NotListed(_, ChainFact::AllowedToAct) | Condition::OwnDomain(_))
            )
    }

    /// Returns the fault without which a cause would do no harm.
    fn origin_of(self, cause: &FailureCause) -> Option<FailureCause> {
        use ChainFault::*;

        if matches!(cause.fault, NtlmBarred(_)) {
            let others = self.outcome.faults().filter(|other| !matches!(other.fault, NtlmBarred(_)));
            return others.min_by_key(|other| (!self.is_fact(other), !self.is_read(other))).cloned();
        }
        let needs_ntlm = matches!(
            cause.fault,
            NoProtocolTransition { reason: MissingTicketReason::CallerUsedNtlm(_), .. }
                | AccountWithoutSpn { .. }
                | UserGroupsUnreadable { .. }
                | TransitionNeedsTwoWayTrust { .. }
        );
        self.outcome.ntlm_causes().find(|earlier| needs_ntlm && earlier.hop_index + 1 == cause.hop_index)
    }

    fn own_condition(self, cause: &FailureCause) -> Option<Condition> {
        use ChainFault::*;

        let hop = cause.hop_index;
        match &cause.fault {
            NoKerberos(NoKerberosReason::SpnNotRegistered) => {
                let held = Vec::from_iter(
                    self.call_route.directory.accounts.iter().flat_map(|account| account.spns.clone()),
                );
                self.other_domain(&self.situation(hop).checked().key_account())
                    .or_else(|| self.unresolved_alias(hop))
                    .or_else(|| self.other_form_among(hop, &held))
            }
            NoKerberos(NoKerberosReason::SpnDuplicate(_)) => self.unresolved_alias(hop),
            NoKerberos(NoKerberosReason::SuffixNotRouted { user, server }) => {
                self.unread_trust(user, server, ChainFact::NameSuffixes)
            }
            WrongDecryptionKey { owner, .. } => self.condition_of_wrong_key(hop, owner),
            NotAllowedToDelegate { account, .. }
            | TargetInOtherDomain { account, .. }
            | SmbUsesComputerAccount { computer: account, .. } => {
                self.condition_of_missing_right(hop, account)
            }
            TgtWithheld { account, reason } => {
                let delegated = self.outcome.stopped_at_hop.unwrap_or(hop);
                let user = self.situation(0).checked().calling_account();
                self.unread_trust(&user, account, ChainFact::TgtDelegation)
                    .filter(|_| *reason == Some(TgtWithheldReason::StopsAtTrust))
                    .or_else(|| self.partly_read_list(delegated, account))
                    .or_else(|| self.assumed_account(account))
            }
            PackageNeedsTgt { account } => self
                .assumed_account(account)
                .or_else(|| self.unread(FactOwner::Account(account.clone()), ChainFact::AccountControl)),
            NoProtocolTransition { account, .. }
            | AccountWithoutSpn { account }
            | UserGroupsUnreadable { account, .. }
            | TransitionNeedsTwoWayTrust { account, .. }
            | ReturnsToUsersForest { account }
            | BrowserNotAllowed { account, .. }
            | NoCommonEncryptionType { account, .. }
            | AccountDisabled { account }
            | AccountBlocked { account, .. } => self.assumed_account(account),
            OutcomeUnknown(UnknownOutcomeReason::AccountNotFound(account)) => self.other_domain(account),
            NoKerberos(_)
            | NtlmBarred(_)
            | TicketNotForwardable
            | ClientForbidsImpersonation
            | SensitiveAccount { .. }
            | InProtectedUsers { .. }
            | NoDomainIdentity
            | DelegationUnsupported
            | NoPasswordForCredSsp
            | ServiceDoesNotImpersonate
            | ShareCalledByNodeName
            | OutcomeUnknown(_)
            | OtherKdcRefusal(_)
            | DomainNotTrusted { .. }
            | NotAllowedToAuthenticate { .. }
            | PackageNeedsWindowsLogin
            | NoAutomaticLogon
            | BrowserSpnMisplaced { .. }
            | CheckFailed { .. } => None,
        }
    }

    fn condition_of_wrong_key(self, hop: usize, holder: &str) -> Option<Condition> {
        let to = self.target(hop);
        let account =
            to.network_account().filter(|account| self.call_route.may_be_same_account(holder, account));
        Condition::account_of(to)
            .or_else(|| Some(Condition::TwoAccounts { holder: holder.to_owned(), account: account? }))
            .or_else(|| self.unresolved_alias(hop))
    }

    fn condition_of_missing_right(self, hop: usize, requester: &str) -> Option<Condition> {
        let from = self.target(hop.checked_sub(1)?);
        let to = self.target(hop);
        let key = to.decrypting_account()?;
        let account = self.call_route.directory.account(requester)?;
        let may_be_pool = from.may_use_pool_key()
            && from.computer_account().eq_ignore_ascii_case(requester)
            && !to.type_info().computer_account_requests_tickets;
        let of_any_kind = self
            .partly_read_list(hop, requester)
            .or_else(|| Condition::account_of(from))
            .or_else(|| {
                may_be_pool.then(|| {
                    Condition::Default(
                        FactOwner::Service(from.service.name.clone()),
                        ChainFact::AppPoolCredentials,
                    )
                })
            })
            .or_else(|| self.other_domain(&key).filter(|_| self.call_route.lacks_account(&key)))
            .or_else(|| self.other_form_among(hop, &account.allowed_to_delegate_to));

        // Beside one kind of delegation, a second is not usual.
        if of_any_kind.is_some()
            || !account.allowed_to_delegate_to.is_empty()
            || account.is_trusted_for_delegation()
        {
            return of_any_kind;
        }
        let shows_account = self.outcome.hops[hop]
            .spn
            .as_ref()
            .is_some_and(|spn| self.call_route.spn_owners(spn).1 == [key.as_str()]);
        self.unread(FactOwner::Account(from.network_account()?), ChainFact::AccountControl)
            .or_else(|| self.unread(FactOwner::Account(key), ChainFact::AllowedToAct))
            .or_else(|| Condition::account_of(to).filter(|_| !shows_account))
    }

    fn target(self, hop: usize) -> ServiceEndpoint<'a> {
        self.call_route.endpoint(hop, self.role_placement)
    }

    fn targets(self) -> impl Iterator<Item = ServiceEndpoint<'a>> {
        (0..self.call_route.legs.len()).map(move |hop| self.target(hop))
    }

    fn unread(self, owner: FactOwner, fact: ChainFact) -> Option<Condition> {
        (!self.call_route.states(&owner, fact)).then_some(Condition::Default(owner, fact))
    }

    fn unread_trust(self, user: &str, server: &str, fact: ChainFact) -> Option<Condition> {
        self.unread(FactOwner::Trust(self.call_route.trusts.path(user, server).crossing()?.direction()), fact)
    }

    fn partly_read_list(self, hop: usize, requester: &str) -> Option<Condition> {
        let to = self.target(hop);
        let servers = to
            .decrypting_account()
            .into_iter()
            .chain(to.network_account())
            .chain(to.has_assumed_account().then(|| to.host_account()));
        let mut lists = servers
            .map(|server| (server, ChainFact::AllowedToAct))
            .chain([(requester.to_owned(), ChainFact::AllowedToDelegateTo)]);
        let (account, list) =
            lists.find(|(account, list)| self.call_route.has_unread_list(account, *list))?;
        Some(Condition::NotListed(account, list))
    }

    fn assumed_account(self, account: &str) -> Option<Condition> {
        self.targets().filter(|to| runs_as(*to, account)).find_map(Condition::account_of)
    }

    fn unresolved_alias(self, hop: usize) -> Option<Condition> {
        Condition::alias_of(&self.situation(hop))
    }

    /// Returns the unread setting with which a call would ask for one of `spns`: a CNAME, a port or a driver.
    fn other_form_among(self, hop: usize, spns: &[String]) -> Option<Condition> {
        let to = self.target(hop);
        let call = &self.call_route.legs[hop].call;
        let requested = self.outcome.hops[hop].spn.as_ref()?;
        let asked = SpnParts::parse(requested)?;
        let has = |wanted: String| spns.iter().any(|listed| spn::same(listed, &wanted));
        let has_other_port = |listed: SpnParts<'_>| {
            listed.class.eq_ignore_ascii_case(asked.class)
                && listed.host.eq_ignore_ascii_case(asked.host)
                && listed.port_or_instance.is_some_and(|port| port.parse::<u16>().is_ok())
        };

        if has(requested.clone()) {
            None
        } else if spn_behind_alias(&self.situation(hop)).is_some_and(has) {
            self.unresolved_alias(hop)
        } else if self.call_route.is_called_from_linux(hop)
            && to.service.instance_name.is_some()
            && to.spn_without_port(call).is_some_and(has)
        {
            self.unread(FactOwner::Call(call.index_in_file), ChainFact::Driver)
        } else if to.type_info().has_sql_logins
            && spns.iter().filter_map(|listed| SpnParts::parse(listed)).any(has_other_port)
        {
            self.unread(FactOwner::Service(to.service.name.clone()), ChainFact::Port)
        } else {
            None
        }
    }

    /// Doubts a search of the estate's domain for an account whose name, or whose computer's, points to another.
    fn other_domain(self, account: &str) -> Option<Condition> {
        let route = self.call_route;
        let is_user = route
            .trusts
            .account_of(&route.client.user, &route.client.computer)
            .is_some_and(|user| user.eq_ignore_ascii_case(account));
        let is_own = |to: &ServiceEndpoint<'_>| {
            runs_as(*to, account)
                || account.trim_end_matches('$').eq_ignore_ascii_case(short_host_name(to.computer))
        };
        let mut computers = self
            .targets()
            .filter(is_own)
            .map(|to| &to.service.host)
            .chain(is_user.then_some(&route.client.computer));

        let has_sign = route.doubts_name(account, NameDoubt::OtherDomain)
            || computers.any(|host| route.has_foreign_suffix(host));
        let lacks_trust = matches!(route.trusts.path("", account), TrustPath::Unstated(_));
        (has_sign && route.lacks_account(account) || lacks_trust && !route.lists_account(account))
            .then(|| Condition::OwnDomain(account.to_owned()))
    }
}

/// Returns the other SPN that a call asks for if its alias turns out to be a CNAME of the server.
fn spn_behind_alias(call: &Situation<'_>) -> Option<String> {
    let resolved = Call { cname_target: Some(call.to.full_name()), ..call.call().clone() };
    call.to.requested_spn(&resolved).filter(|spn| {
        call.checked().has_unresolved_alias() && call.to.requested_spn(call.call()).as_ref() != Some(spn)
    })
}

fn runs_as(service: ServiceEndpoint<'_>, account: &str) -> bool {
    service.network_account().is_some_and(|own| own.eq_ignore_ascii_case(account))
}
