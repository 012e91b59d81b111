//! The harm that a fix can do to what the estate leaves out: to other services, and where a default is wrong.

use super::change::{CallChange, RouteChange};
use super::endpoint::ServiceEndpoint;
use super::route::CallRoute;
use crate::delegation::change::AccountChange;
use crate::delegation::spn::SpnParts;
use crate::model::call::{Call, CallAccount, CalledService, ProcessIdentity, short_host_name};
use crate::model::fact::{ChainFact, FactOwner};
use crate::model::service_type::TicketDecryptionAccount;
use crate::second_hop::placement::RolePlacement;

/// One way in which a fix can do harm. Services are given by name, accounts by `sAMAccountName`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the comment of each variant names its fields")]
pub enum FixHazard {
    /// The fix removes an SPN that is in the wrong place only by the default of this fact. It is not offered.
    RemovesOnGuess(FactOwner, ChainFact),
    /// An account loses an SPN. It needs that SPN if the estate is wrong about a service, or leaves one out.
    TakesSpn(Box<SpnRemoval>),
    /// An SPN of `service` goes to `account`, which decrypts its tickets only if `fact` has its default.
    AddsOnGuess { service: String, account: String, fact: ChainFact },
    /// This account loses unconstrained delegation, by which it may reach other servers.
    EndsUnconstrained(String),
    /// This account gets its first list, so its resource-based delegation no longer works for a user without a ticket.
    NarrowsResourceBased(String),
    /// This service is called by the account of a service today, and afterwards by each user.
    ChangesWhoArrives(String),
    /// The fix changes an SPN of this named instance, whose port is not known. It is not offered.
    LacksPort(String),
}

/// The removal of an account's SPNs for one host, with what must be true on the server for it to be harmless.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SpnRemoval {
    /// The account that loses the SPNs.
    pub holder: String,
    /// The service class in the SPNs, such as `HTTP`.
    pub class: String,
    /// The short host name in the SPNs.
    pub host: String,
    /// The computer that answers to `host`.
    pub computer: String,
    /// The service that the SPNs are for, as it is before the fix; `None` if the chain has none.
    pub service: Option<CalledService>,
    /// The account of that service on `computer`; `None` if it has no account of its own, or none is stated.
    pub identity: Option<ProcessIdentity>,
}

impl SpnRemoval {
    fn new(route: &CallRoute, placement: &RolePlacement, holder: &str, spn: &str) -> Option<SpnRemoval> {
        let parts = SpnParts::parse(spn)?;
        let host = parts.short_host();
        let hops = (0..route.legs.len())
            .filter(|hop| route.legs[*hop].service.service_class.eq_ignore_ascii_case(parts.class));
        let mut on_nodes = hops.clone().flat_map(|hop| route.endpoints_on_nodes(hop));
        let to = Called::by(spn, route, route, placement)
            .map(|called| called.to)
            .or_else(|| on_nodes.find(|to| short_host_name(to.computer).eq_ignore_ascii_case(host)))
            .or_else(|| hops.map(|hop| route.endpoint(hop, placement)).next());

        let with_account = to.filter(|to| {
            to.type_info().ticket_decryption_account != TicketDecryptionAccount::Computer
                && !matches!(to.identity, ProcessIdentity::UnknownSqlAccount(_))
        });
        Some(SpnRemoval {
            holder: holder.to_owned(),
            class: parts.class.to_owned(),
            host: host.to_owned(),
            computer: short_host_name(to.map_or(host, |to| to.computer)).to_owned(),
            service: to.map(|to| to.service.clone()),
            identity: with_account.map(|to| to.identity.clone()),
        })
    }
}

impl FixHazard {
    /// Returns the fact that the estate must state before the fix is offered.
    pub(super) fn needed_fact(&self) -> Option<(FactOwner, ChainFact)> {
        match self {
            FixHazard::RemovesOnGuess(owner, fact) => Some((owner.clone(), *fact)),
            FixHazard::LacksPort(service) => Some((FactOwner::Service(service.clone()), ChainFact::Port)),
            _ => None,
        }
    }
}

/// Lists the hazards of the changes that lead from `before` to `after`.
pub(super) fn find(
    before: &CallRoute,
    after: &CallRoute,
    placement: &RolePlacement,
    changes: &[RouteChange],
) -> Vec<FixHazard> {
    let mut hazards = Vec::new();
    for change in changes {
        if let RouteChange::Call(index, CallChange::ConnectAsAccount(CallAccount::OriginalCaller)) = change {
            let legs = after.legs.iter().skip(1).filter(|leg| leg.call.index_in_file == *index);
            hazards.extend(legs.map(|leg| FixHazard::ChangesWhoArrives(leg.service.name.clone())));
        }
        let RouteChange::Account(name, change) = change else { continue };
        let called = change.spn().and_then(|spn| Called::by(spn, before, after, placement));
        if let Some(called) = called.as_ref().filter(|called| called.to.lacks_port(called.call)) {
            hazards.push(FixHazard::LacksPort(called.to.service.name.clone()));
            continue;
        }
        let account = name.clone();
        let hazard = match change {
            AccountChange::RemoveSpn(spn) => {
                match doubt_about_holder(before, placement, name, spn).or_else(|| called?.doubtful_fact()) {
                    Some((owner, fact)) => Some(FixHazard::RemovesOnGuess(owner, fact)),
                    None => {
                        SpnRemoval::new(before, placement, name, spn).map(Box::new).map(FixHazard::TakesSpn)
                    }
                }
            }
            AccountChange::AddSpn(_) => called.and_then(|called| {
                let fact =
                    called.doubtful_fact().map(|(_, fact)| fact).or_else(|| called.assumed_setting())?;
                Some(FixHazard::AddsOnGuess { service: called.to.service.name.clone(), account, fact })
            }),
            AccountChange::DisableUnconstrainedDelegation => Some(FixHazard::EndsUnconstrained(account)),
            AccountChange::AllowDelegationTo(_) if narrows_resource_based(before, after, name) => {
                Some(FixHazard::NarrowsResourceBased(account))
            }
            _ => None,
        };
        hazards.extend(hazard.filter(|hazard| !hazards.contains(hazard)));
    }
    hazards
}

/// Returns the unread fact by which an account that would lose an SPN may be the one whose key a service uses.
/// Kernel mode is no such fact for a service that may lack IIS, because the move is then its only fix.
fn doubt_about_holder(
    route: &CallRoute,
    placement: &RolePlacement,
    holder: &str,
    spn: &str,
) -> Option<(FactOwner, ChainFact)> {
    let class = SpnParts::parse(spn)?.class;
    let endpoints = (0..route.legs.len()).map(|hop| route.endpoint(hop, placement));
    let meant = Called::by(spn, route, route, placement).map(|called| &called.to.service.name);

    for to in endpoints.filter(|to| to.service.service_class.eq_ignore_ascii_case(class)) {
        let service = FactOwner::Service(to.service.name.clone());
        let Some(account) =
            to.network_account().filter(|_| meant.is_none_or(|name| *name == to.service.name))
        else {
            continue;
        };
        if to.has_assumed_account() {
            return Some((service, ChainFact::ServiceAccount));
        } else if to.may_use_pool_key() && !to.may_lack_iis() && account.eq_ignore_ascii_case(holder) {
            return Some((service, ChainFact::AppPoolCredentials));
        } else if route.may_be_same_account(holder, &account) {
            return Some((FactOwner::Account(account), ChainFact::Spns));
        }
    }
    None
}

fn narrows_resource_based(before: &CallRoute, after: &CallRoute, name: &str) -> bool {
    before.context.accepted_fronts.contains(&name.to_lowercase())
        && before.directory.account(name).is_some_and(|one| one.allowed_to_delegate_to.is_empty())
        && after.directory.account(name).is_some_and(|one| !one.is_trusted_to_auth())
}

/// The service that an SPN is meant for.
struct Called<'a> {
    /// The chain without the fix, whose directory is the evidence.
    route: &'a CallRoute,
    call: &'a Call,
    to: ServiceEndpoint<'a>,
    spn: SpnParts<'a>,
}

impl<'a> Called<'a> {
    fn by(
        spn: &'a str,
        before: &'a CallRoute,
        after: &'a CallRoute,
        placement: &RolePlacement,
    ) -> Option<Self> {
        let spn = SpnParts::parse(spn)?;
        let fitting = after.legs.iter().enumerate().filter_map(|(hop, leg)| {
            let to = after.endpoint(hop, placement);
            let asked = to.requested_spn(&leg.call)?;
            let asked = SpnParts::parse(&asked)?;
            let is_meant = asked.class.eq_ignore_ascii_case(spn.class) && has_same_host(asked, spn);
            // One computer can have several instances.
            let is_other_instance =
                to.lacks_port(&leg.call) && asked.port_or_instance != spn.port_or_instance;
            (is_meant && !is_other_instance).then_some(Called { route: before, call: &leg.call, to, spn })
        });
        fitting.min_by_key(|called| !called.to.lacks_port(called.call))
    }

    /// Returns a default on which the place of the SPN rests, and which is as likely wrong as right: the account
    /// of the service, or a port or a name against which the other SPNs of that account speak.
    fn doubtful_fact(&self) -> Option<(FactOwner, ChainFact)> {
        let service = self.to.service;
        let owner = FactOwner::Service(service.name.clone());
        if self.to.type_info().ticket_decryption_account == TicketDecryptionAccount::Computer {
            return None;
        }
        if service.identity_is_assumed {
            return Some((owner, ChainFact::ServiceAccount));
        }
        let account = self.route.directory.account(&self.to.network_account()?)?;
        let held = account.spns.iter().filter_map(|spn| SpnParts::parse(spn));
        let (of_host, of_others): (Vec<_>, Vec<_>) = held
            .filter(|one| one.class.eq_ignore_ascii_case(self.spn.class))
            .partition(|one| has_same_host(*one, self.spn));
        if service.service_type.is_web_site() {
            let shows_alias = self.call.target_host.is_none() && of_host.is_empty() && !of_others.is_empty();
            return shows_alias.then_some((FactOwner::Call(self.call.index_in_file), ChainFact::Host));
        }
        let canonical = self.to.canonical_spn();
        let assumed = SpnParts::parse(&canonical)?.port_or_instance;
        let shows_port =
            of_host.iter().any(|one| one.port_or_instance.is_some_and(|own| Some(own) != assumed));
        let is_unsettled = !self.route.states(&owner, ChainFact::Port) && service.instance_name.is_none();
        (shows_port && is_unsettled).then_some((owner, ChainFact::Port))
    }

    /// Returns a setting that is left out, and that decides which SPN the service needs, or on which account.
    fn assumed_setting(&self) -> Option<ChainFact> {
        let service = self.to.service;
        if self.to.type_info().has_sql_logins && service.port.is_none() {
            return Some(ChainFact::Port);
        }
        let is_key_assumed = self.to.decrypts_in_kernel()
            && self.to.has_domain_account()
            && (service.use_app_pool_credentials.is_none() || service.use_kernel_mode.is_none());
        is_key_assumed.then_some(ChainFact::KernelMode)
    }
}

fn has_same_host(one: SpnParts<'_>, other: SpnParts<'_>) -> bool {
    one.short_host().eq_ignore_ascii_case(other.short_host())
}
