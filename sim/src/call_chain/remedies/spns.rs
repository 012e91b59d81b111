//! Remedies for a call that gets no Kerberos ticket, or one for the wrong account.

use super::{Approach, FailingHop, Remedy, on_account, on_service, remedy, run_as_computer};
use crate::call_chain::accounts::host_of;
use crate::call_chain::change::{AccountChange, CallChange, Change, ServiceChange};
use crate::call_chain::endpoint::Endpoint;
use crate::call_chain::fault::NoKerberos;
use crate::delegation::spn;
use crate::model::call::{ActsAs, Authentication, Call, Identity, short_name};
use crate::model::service_type::{SpnHost, SpnSuffix, TicketKey};
use crate::second_hop::names::full_name;

impl FailingHop<'_> {
    pub(super) fn for_no_kerberos(self, reason: &NoKerberos) -> Vec<Remedy> {
        let to = self.target();
        let changes = match reason {
            NoKerberos::SpnNotRegistered => self.register(&self.spn()),
            NoKerberos::SpnDuplicate(owners) => {
                let (spn, key) =
                    (self.route.owners_of(&self.spn()).0, self.spn_account().unwrap_or_default());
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
        let is_about_spn = matches!(reason, NoKerberos::SpnNotRegistered);
        let a_record = self.a_record().filter(|remedy| is_about_spn && remedy.approach == Approach::Repair);
        a_record.into_iter().chain([remedy(Approach::Repair, changes)]).collect()
    }

    /// The account that should have the target's SPNs. An application pool under a domain account that calls
    /// on needs `useAppPoolCredentials`, so they belong on that account even while the kernel still decrypts
    /// as the computer (`chains:C-12`).
    fn spn_account(self) -> Option<String> {
        let to = self.target();
        let calls_on =
            self.route.legs.get(self.hop + 1).is_some_and(|next| {
                next.call.acts_as.as_ref().is_none_or(|acts_as| *acts_as == ActsAs::Caller)
            });
        match to.identity {
            Identity::Domain { name, .. } if calls_on && to.decrypts_in_kernel() => Some(name.clone()),
            _ => to.key_account(),
        }
    }

    /// Makes the caller ask for the alias that it types instead of the name behind the CNAME (`chains:C-11`).
    /// That is a plain repair if the alias has its SPN already.
    fn a_record(self) -> Option<Remedy> {
        let (to, call) = (self.target(), &self.route.legs[self.hop].call);
        let spn = to.spn(&Call { cname_of: None, ..call.clone() })?;
        if call.cname_of.is_none() || spn::same(&spn, &self.spn()) {
            return None;
        }
        let change = self.on_call(CallChange::UseARecord);
        Some(if self.is_registered_for(&spn, &self.spn_account()?) {
            remedy(Approach::Repair, [change])
        } else {
            remedy(Approach::OwnHostName, [change].into_iter().chain(self.register(&spn)))
        })
    }

    pub(super) fn for_wrong_key(self, owner: &str, key: &str) -> Vec<Remedy> {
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
        let account = self.spn_account();
        let key = account.as_deref().unwrap_or(key);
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
        let is_http = matches!(to.row().spn_suffix, SpnSuffix::PortOnRequest(_));
        all.extend(match self.a_record() {
            Some(a_record) => Some(a_record),
            None if is_http && to.row().key == TicketKey::Computer => Some(self.with_port()),
            None => is_http.then(|| self.own_host_name()),
        });
        all
    }

    /// Runs every replica under the account that has the listener's SPN (`chains:C-34`). The SPNs of the node
    /// move along.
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

    /// Proposes an alias as the host name, which leaves the computer's `HTTP` SPN to remoting
    /// (`chains:C-41`).
    fn own_host_name(self) -> Remedy {
        let to = self.target();
        let host = full_name(&format!("alias{}", self.hop + 1), to.dns_name);
        let registered = self.register(&format!("{}/{host}", to.service.service_class));
        remedy(Approach::OwnHostName, [self.on_call(CallChange::UseHost(host))].into_iter().chain(registered))
    }

    /// Registers an SPN for the target, in each spelling that nobody has yet.
    fn register(self, spn: &str) -> Vec<Change> {
        let Some(key) = self.stated_key_account().and(self.spn_account()) else { return Vec::new() };
        let free = spellings(spn, self.target()).into_iter().filter(|spn| !self.is_registered(spn));
        free.map(|spn| on_account(&key, AccountChange::AddSpn(spn))).collect()
    }

    /// Registers the SPN of the calling service, because an account needs one to delegate (`chains:C-07`).
    /// The name of the computer is avoided where another service may rely on it.
    pub(super) fn any_spn(self, account: &str) -> Vec<Change> {
        let Some(from) = self.caller() else { return Vec::new() };
        let own = FailingHop { hop: self.hop - 1, ..self }.spn();
        let is_free = |spn: &String| self.route.owners_of(spn).1.is_empty();
        let spns = if is_free(&own) {
            spellings(&own, from).into_iter().filter(is_free).collect()
        } else {
            vec![format!("{}/{}", from.service.service_class, account.trim_end_matches('$'))]
        };
        spns.into_iter().map(|spn| on_account(account, AccountChange::AddSpn(spn))).collect()
    }

    pub(super) fn is_registered(self, spn: &str) -> bool {
        self.route.directory.accounts.iter().any(|account| self.is_registered_for(spn, &account.name))
    }

    pub(super) fn is_registered_for(self, spn: &str, account: &str) -> bool {
        self.route
            .directory
            .account(account)
            .is_some_and(|one| one.spns.iter().any(|known| spn::same(known, spn)))
    }
}

/// An SPN must be removed before another account can get it.
pub(super) fn move_spns(spns: impl Iterator<Item = String>, from: &str, to: &str) -> Vec<Change> {
    let spns: Vec<String> = spns.collect();
    let removals = spns.iter().map(|spn| on_account(from, AccountChange::RemoveSpn(spn.clone())));
    removals.chain(spns.iter().map(|spn| on_account(to, AccountChange::AddSpn(spn.clone())))).collect()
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
