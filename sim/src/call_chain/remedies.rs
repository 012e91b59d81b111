//! Proposes changes for the first cause of a failure. They are only candidates: `repair` simulates each one.

use super::accounts::host_of;
use super::change::{AccountChange, CallChange, Change, ClientChange, ServiceChange};
use super::endpoint::Endpoint;
use super::fault::{Cause, Fault, NoKerberos, Uncertainty};
use super::outcome::ChainOutcome;
use super::route::Route;
use crate::delegation::encryption::{EncTypes, Mismatch};
use crate::delegation::forwarded_tgt::{Forwarding, Withheld};
use crate::delegation::hop::ImpersonationLevel;
use crate::delegation::spn;
use crate::model::call::{ActsAs, Authentication, Identity, computer_account, short_name};
use crate::model::service_type::{SpnHost, SpnSuffix, TicketKey};
use crate::second_hop::names::full_name;
use crate::second_hop::placement::Placement;

/// The names of the logins that a fix proposes to create.
const SQL_LOGIN: &str = "app_login";
const WINDOWS_LOGIN: &str = "svc-app-login";

/// The principle of a fix. The safest comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Approach {
    /// Corrects names and settings, and allows constrained delegation with Kerberos only.
    Repair,
    /// Moves an SPN to the account that decrypts the tickets.
    MoveSpn,
    /// Resource-based constrained delegation.
    ResourceBased,
    /// Gives the service a host name of its own.
    OwnHostName,
    /// Constrained delegation with protocol transition.
    AnyProtocol,
    /// Connects with the service's account, so the user does not arrive.
    ServiceAccount,
    /// Connects with a stored login, so the user does not arrive.
    StoredLogin,
    /// Makes the client send its TGT to a service that already accepts it.
    ForwardTgt,
    /// Allows RC4.
    Rc4,
    /// Takes a protection from an account.
    RemoveProtection,
    /// Sends the password with CredSSP.
    CredSsp,
    /// Allows unconstrained delegation.
    Unconstrained,
}

impl Approach {
    /// Whether a fix of this kind exposes credentials or removes a protection.
    pub fn weakens_security(self) -> bool {
        self >= Approach::ForwardTgt
    }
}

/// Changes that belong together.
#[derive(Debug, Clone)]
pub(super) struct Remedy {
    pub(super) approach: Approach,
    pub(super) changes: Vec<Change>,
}

/// The candidates for an outcome, the preferred one first.
pub(super) fn remedies(route: &Route, placement: &Placement, outcome: &ChainOutcome) -> Vec<Remedy> {
    let Some(Cause { hop, fault }) = outcome.causes.first() else { return Vec::new() };
    let at = |hop| Site { route, placement, outcome, hop };
    let mut all = at(*hop).for_fault(fault);
    if let Some(end) = outcome.ends_at.filter(|end| *end > 0) {
        all.extend(at(end).workarounds(*hop < end && matches!(fault, Fault::NoKerberos(_))));
    }
    all.retain(|remedy| !remedy.changes.is_empty());
    all.sort_by_key(|remedy| remedy.approach);
    all
}

fn remedy(approach: Approach, changes: impl IntoIterator<Item = Change>) -> Remedy {
    Remedy { approach, changes: changes.into_iter().collect() }
}

fn on_account(account: &str, change: AccountChange) -> Change {
    Change::Account(account.to_owned(), change)
}

/// One hop of a chain that does not work.
#[derive(Clone, Copy)]
struct Site<'a> {
    route: &'a Route,
    placement: &'a Placement,
    outcome: &'a ChainOutcome,
    hop: usize,
}

impl<'a> Site<'a> {
    fn for_fault(self, fault: &Fault) -> Vec<Remedy> {
        use AccountChange::{ClearSensitive, Enable, JoinAuthorizationAccessGroup, LeaveProtectedUsers};
        let one = |approach, change| vec![remedy(approach, [change])];
        match fault {
            Fault::NoKerberos(reason) => self.for_no_kerberos(reason),
            Fault::WrongKey { owner, key } => self.for_wrong_key(owner, key),
            Fault::NoEncryptionType { account, mismatch } => for_encryption(account, *mismatch),
            Fault::NotAllowedToDelegate { account, .. } => self.permissions(account),
            Fault::TgtWithheld { reason, .. } => self.for_withheld_tgt(*reason),
            Fault::KerberosOnly { account, .. } => {
                one(Approach::AnyProtocol, on_account(account, AccountChange::AllowAnyProtocol))
            }
            Fault::SystemAsksAsComputer { computer, .. } => self.for_share(computer),
            Fault::NotForwardable => self.for_unforwardable_ticket(),
            Fault::NoImpersonation => {
                one(Approach::Repair, self.on_client(ClientChange::Allow(ImpersonationLevel::Impersonate)))
            }
            Fault::Sensitive { account } => {
                one(Approach::RemoveProtection, on_account(account, ClearSensitive))
            }
            Fault::Protected { account } => {
                one(Approach::RemoveProtection, on_account(account, LeaveProtectedUsers))
            }
            Fault::Disabled { account } => one(Approach::RemoveProtection, on_account(account, Enable)),
            Fault::GroupsUnreadable { account, .. } => {
                one(Approach::Repair, on_account(account, JoinAuthorizationAccessGroup))
            }
            Fault::AccountWithoutSpn { account } => vec![remedy(Approach::Repair, self.any_spn(account))],
            Fault::NoDomainIdentity => vec![remedy(Approach::Repair, self.caller().map(run_as_computer))],
            Fault::NoPasswordForCredSsp => {
                one(Approach::Repair, self.on_call(CallChange::Authenticate(Authentication::Negotiate)))
            }
            Fault::CalledByNodeName => {
                one(Approach::Repair, self.on_call(CallChange::UseHost(self.target().full_name())))
            }
            Fault::NotImpersonating => one(Approach::Repair, self.on_call(CallChange::ActAs(ActsAs::Caller))),
            Fault::Uncertain(Uncertainty::KernelModeWithDomainAccount) => {
                let change = |from: Endpoint<'_>| on_service(from, ServiceChange::UseAppPoolCredentials);
                vec![remedy(Approach::Repair, self.caller().map(change))]
            }
            Fault::Uncertain(Uncertainty::SourcesDifferOnShare) => {
                self.for_share(&computer_account(&self.outcome.hops[self.hop].from_computer))
            }
            Fault::NtlmBarred(_) | Fault::DelegationUnsupported | Fault::Uncertain(_) | Fault::Other(_) => {
                Vec::new()
            }
        }
    }

    fn for_no_kerberos(self, reason: &NoKerberos) -> Vec<Remedy> {
        let to = self.target();
        let changes = match reason {
            NoKerberos::SpnNotRegistered => self.register(&self.spn()),
            NoKerberos::SpnDuplicate(owners) => {
                let (spn, key) = (self.route.owners_of(&self.spn()).0, to.key_account().unwrap_or_default());
                let others = owners.iter().filter(|owner| !owner.eq_ignore_ascii_case(&key));
                others.map(|owner| on_account(owner, AccountChange::RemoveSpn(spn.clone()))).collect()
            }
            NoKerberos::ByAddress => vec![self.on_call(CallChange::UseHost(to.full_name()))],
            NoKerberos::CallerOffersNtlm => {
                vec![self.on_call(CallChange::Authenticate(Authentication::Negotiate))]
            }
            NoKerberos::ServiceAcceptsNtlm => vec![on_service(to, ServiceChange::AcceptNegotiate)],
            NoKerberos::ServiceHasNoKey => vec![run_as_computer(to)],
        };
        vec![remedy(Approach::Repair, changes)]
    }

    fn for_wrong_key(self, owner: &str, key: &str) -> Vec<Remedy> {
        let (to, spn) = (self.target(), self.spn());
        let is_owner = |identity: &&Identity| matches!(identity, Identity::Domain { name, .. } if name.eq_ignore_ascii_case(owner));
        match to.service.identities.iter().find(is_owner) {
            Some(_) if to.decrypts_in_kernel() => {
                return vec![remedy(
                    Approach::Repair,
                    [on_service(to, ServiceChange::UseAppPoolCredentials)],
                )];
            }
            Some(identity) if to.service.identities.len() > 1 => {
                return vec![remedy(Approach::Repair, self.share_one_account(identity, owner, key))];
            }
            _ => {}
        }
        let removals = spellings(&spn, to)
            .into_iter()
            .filter(|spn| self.is_registered_for(spn, owner))
            .map(|spn| on_account(owner, AccountChange::RemoveSpn(spn)));
        let mut moved: Vec<Change> = removals.collect();
        let is_covered_by_host = spn::host_form(&spn).is_some_and(|host| self.is_registered_for(&host, key));
        if !is_covered_by_host {
            let is_free = |spn: &String| self.is_registered_for(spn, owner) || !self.is_registered(spn);
            let spns = spellings(&spn, to).into_iter().filter(is_free);
            moved.extend(spns.map(|spn| on_account(key, AccountChange::AddSpn(spn))));
        }
        let mut all = vec![remedy(Approach::MoveSpn, moved)];
        if matches!(to.row().spn_suffix, SpnSuffix::PortOnRequest(_)) {
            all.push(if to.row().key == TicketKey::Computer {
                self.with_port()
            } else {
                self.own_host_name()
            });
        }
        all
    }

    /// Runs every replica under the account that has the listener's SPN (`chains:C-34`). The SPNs of the node move along.
    fn share_one_account(self, identity: &Identity, owner: &str, key: &str) -> Vec<Change> {
        let to = self.target();
        let class = format!("{}/", to.service.service_class.to_lowercase());
        let is_of_node = |spn: &&String| {
            spn.to_lowercase().starts_with(&class)
                && host_of(spn) == Some(short_name(to.computer).to_lowercase())
        };
        let spns = self.route.directory.account(key).into_iter().flat_map(|old| &old.spns).filter(is_of_node);
        let run_as = on_service(to, ServiceChange::RunAs(identity.clone()));
        [run_as].into_iter().chain(move_spns(spns.cloned(), key, owner)).collect()
    }

    /// Asks for the SPN with the port, which the computer can have while another account has the plain one
    /// (`chains:C-41`).
    fn with_port(self) -> Remedy {
        let mut call = self.route.legs[self.hop].call.clone();
        call.include_port_in_spn = true;
        let registered = self.target().spn(&call).map(|spn| self.register(&spn)).unwrap_or_default();
        remedy(Approach::Repair, [self.on_call(CallChange::IncludePort)].into_iter().chain(registered))
    }

    /// Proposes an alias as the host name, which leaves the computer's `HTTP` SPN to remoting (`chains:C-41`).
    fn own_host_name(self) -> Remedy {
        let to = self.target();
        let host = full_name(&format!("alias{}", self.hop + 1), to.dns_name);
        let registered = self.register(&format!("{}/{host}", to.service.service_class));
        remedy(Approach::OwnHostName, [self.on_call(CallChange::UseHost(host))].into_iter().chain(registered))
    }

    /// The kinds of delegation that let `account` reach the target.
    fn permissions(self, account: &str) -> Vec<Remedy> {
        let to = self.target();
        let mut listed = vec![on_account(account, AccountChange::AllowDelegationTo(self.spn()))];
        if let Some(browser) = to.browser_spn(&self.route.legs[self.hop].call) {
            let register =
                on_account(&computer_account(&to.service.host), AccountChange::AddSpn(browser.clone()));
            listed.extend((!self.is_registered(&browser)).then_some(register));
            listed.push(on_account(account, AccountChange::AllowDelegationTo(browser)));
        }
        let accept =
            |target: String| on_account(&target, AccountChange::AcceptDelegationFrom(account.to_owned()));
        vec![
            remedy(Approach::Repair, listed),
            remedy(Approach::ResourceBased, self.stated_key_account().map(accept)),
        ]
    }

    fn for_withheld_tgt(self, reason: Option<Withheld>) -> Vec<Remedy> {
        let next =
            self.outcome.causes.get(1).map(|cause| Site { hop: cause.hop, ..self }.for_fault(&cause.fault));
        let consent = match reason {
            Some(Withheld::NeverForwards) => Some(ClientChange::Forward(Forwarding::IfTrusted)),
            Some(Withheld::LevelBelowDelegate) => Some(ClientChange::Allow(ImpersonationLevel::Delegate)),
            _ => None,
        };
        let mut all = next.unwrap_or_default();
        all.push(remedy(Approach::ForwardTgt, consent.map(|change| self.on_client(change))));
        all
    }

    /// The ways to reach a share from a service under a domain account (`chains:C-21`, `C-22`).
    fn for_share(self, computer: &str) -> Vec<Remedy> {
        let mut all = self.permissions(computer);
        // A list with "Kerberos only" does not help while the service keeps its own account.
        all.retain(|remedy| remedy.approach != Approach::Repair);
        let any_protocol = on_account(computer, AccountChange::AllowAnyProtocol);
        let listed = self.route.directory.account(computer).is_some_and(|account| {
            account.allowed_to_delegate_to.iter().any(|listed| spn::same(listed, &self.spn()))
        });
        let list = (!listed).then(|| on_account(computer, AccountChange::AllowDelegationTo(self.spn())));
        all.push(remedy(Approach::AnyProtocol, list.into_iter().chain([any_protocol])));
        if let Some(from) = self.caller().filter(|from| from.service.role.is_none()) {
            // The SPNs must move with the service, or the previous hop breaks.
            let old = from.network_account().unwrap_or_default();
            let spns = from.default_spns().into_iter().filter(|spn| self.is_registered_for(spn, &old));
            let changes = [run_as_computer(from)].into_iter().chain(move_spns(spns, &old, computer));
            all.push(remedy(Approach::Repair, changes));
        }
        all
    }

    fn for_unforwardable_ticket(self) -> Vec<Remedy> {
        let forwardable = self.on_client(ClientChange::RequestForwardable);
        let is_trusted = |key: String| {
            self.route.directory.account(&key).is_some_and(|one| one.is_trusted_for_delegation())
        };
        let would_forward = match self.route.client.credentials.forwarding {
            Forwarding::Always => true,
            Forwarding::IfTrusted => self.target().key_account().is_some_and(is_trusted),
            Forwarding::Never => false,
        };
        if !would_forward {
            return vec![remedy(Approach::Repair, [forwardable])];
        }
        let keep_tgt = self.on_client(ClientChange::Forward(Forwarding::Never));
        vec![
            remedy(Approach::Repair, [forwardable.clone(), keep_tgt]),
            remedy(Approach::ForwardTgt, [forwardable]),
        ]
    }

    /// The ways around a failing call of a service. `came_by_ntlm`: the first cause is NTLM on the call before.
    fn workarounds(self, came_by_ntlm: bool) -> Vec<Remedy> {
        let (Some(from), to) = (self.caller(), self.target()) else { return Vec::new() };
        let before = Site { hop: self.hop - 1, ..self };
        if self.route.legs[self.hop].call.acts_as.as_ref().is_some_and(|acts_as| *acts_as != ActsAs::Caller) {
            return Vec::new();
        }
        let act_as = |site: Site<'_>, acts_as| site.on_call(CallChange::ActAs(acts_as));
        let sql_login = || ActsAs::SqlLogin(SQL_LOGIN.to_owned());
        let stored = match (from.row().has_sql_logins, to.row().has_sql_logins) {
            (_, true) => act_as(self, sql_login()),
            // SQL Server stores no credentials for files, but opens them itself for a SQL login (`chains:C-30`).
            (true, false) if to.row().is_called_by_system => act_as(before, sql_login()),
            _ => act_as(
                self,
                ActsAs::WindowsLogin(Identity::Domain { name: WINDOWS_LOGIN.to_owned(), domain: None }),
            ),
        };
        let credssp = before.on_call(CallChange::Authenticate(Authentication::CredSsp));
        let requester = match to.row().is_called_by_system {
            true => Some(computer_account(from.computer)),
            false => from.network_account(),
        };
        let any_protocol = requester.map(|account| on_account(&account, AccountChange::AllowAnyProtocol));
        let trust =
            before.stated_key_account().map(|key| on_account(&key, AccountChange::TrustForDelegation));
        vec![
            remedy(Approach::AnyProtocol, any_protocol.filter(|_| came_by_ntlm)),
            remedy(
                Approach::ServiceAccount,
                from.row().can_call_as_itself.then(|| act_as(self, ActsAs::Service)),
            ),
            remedy(Approach::StoredLogin, from.row().can_store_login.then_some(stored)),
            remedy(Approach::CredSsp, from.row().credssp_class.map(|_| credssp)),
            remedy(Approach::Unconstrained, trust.filter(|_| !came_by_ntlm)),
        ]
    }

    /// Registers an SPN for the target, in each spelling that nobody has yet.
    fn register(self, spn: &str) -> Vec<Change> {
        let Some(key) = self.stated_key_account() else { return Vec::new() };
        let free = spellings(spn, self.target()).into_iter().filter(|spn| !self.is_registered(spn));
        free.map(|spn| on_account(&key, AccountChange::AddSpn(spn))).collect()
    }

    /// Registers the SPN of the calling service, because an account needs one to delegate (`chains:C-07`). The name
    /// of the computer is avoided where another service may rely on it.
    fn any_spn(self, account: &str) -> Option<Change> {
        let from = self.caller()?;
        let own = Site { hop: self.hop - 1, ..self }.spn();
        let is_free = self.route.owners_of(&own).1.is_empty();
        let spn = if is_free {
            own
        } else {
            format!("{}/{}", from.service.service_class, account.trim_end_matches('$'))
        };
        Some(on_account(account, AccountChange::AddSpn(spn)))
    }

    fn stated_key_account(self) -> Option<String> {
        let to = self.target();
        to.key_account().filter(|_| !matches!(to.identity, Identity::NotStated(_)))
    }

    fn is_registered(self, spn: &str) -> bool {
        self.route.directory.accounts.iter().any(|account| self.is_registered_for(spn, &account.name))
    }

    fn is_registered_for(self, spn: &str, account: &str) -> bool {
        self.route
            .directory
            .account(account)
            .is_some_and(|one| one.spns.iter().any(|known| spn::same(known, spn)))
    }

    fn spn(self) -> String {
        self.outcome.hops[self.hop].spn.clone().unwrap_or_else(|| self.target().spn_by_name())
    }

    fn target(self) -> Endpoint<'a> {
        self.route.endpoint(self.hop, self.placement)
    }

    fn caller(self) -> Option<Endpoint<'a>> {
        self.hop.checked_sub(1).map(|before| self.route.endpoint(before, self.placement))
    }

    fn on_call(self, change: CallChange) -> Change {
        Change::Call(self.route.legs[self.hop].call.position, change)
    }

    fn on_client(self, change: ClientChange) -> Change {
        Change::Client(self.route.client.name.clone(), change)
    }
}

fn on_service(endpoint: Endpoint<'_>, change: ServiceChange) -> Change {
    Change::Service(endpoint.service.name.clone(), change)
}

/// An SPN must be removed before another account can get it.
fn move_spns(spns: impl Iterator<Item = String>, from: &str, to: &str) -> Vec<Change> {
    let spns: Vec<String> = spns.collect();
    let removals = spns.iter().map(|spn| on_account(from, AccountChange::RemoveSpn(spn.clone())));
    removals.chain(spns.iter().map(|spn| on_account(to, AccountChange::AddSpn(spn.clone())))).collect()
}

fn run_as_computer(endpoint: Endpoint<'_>) -> Change {
    on_service(endpoint, ServiceChange::RunAs(Identity::COMPUTER))
}

fn for_encryption(account: &str, mismatch: Mismatch) -> Vec<Remedy> {
    let set = |types| on_account(account, AccountChange::SetEncryptionTypes(types));
    let safe = match mismatch {
        Mismatch::NoAesKeys => on_account(account, AccountChange::ResetPassword),
        Mismatch::NoAllowedType => set(EncTypes::AES),
    };
    vec![remedy(Approach::Repair, [safe]), remedy(Approach::Rc4, [set(EncTypes::AES_AND_RC4)])]
}

/// An SPN, and the same with the short or the full host name if callers can ask for either.
fn spellings(spn: &str, target: Endpoint<'_>) -> Vec<String> {
    let mut all = vec![spn.to_owned()];
    if let Some((class, rest)) = spn.split_once('/').filter(|_| target.row().spn_host != SpnHost::FullName) {
        let (host, suffix) = rest.split_at(rest.find(':').unwrap_or(rest.len()));
        let (short, full) = (short_name(host), full_name(short_name(host), target.dns_name));
        if full.eq_ignore_ascii_case(host) && short != host {
            all.push(format!("{class}/{short}{suffix}"));
        } else if short == host && full != host {
            all.push(format!("{class}/{full}{suffix}"));
        }
    }
    all
}
