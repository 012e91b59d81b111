//! Remedies for a call that gets no Kerberos ticket, or one for the wrong account.

use super::{
    CandidateRemedy, FailingHop, FixApproach, account_change, candidate_remedy, run_as_computer,
    service_change,
};
use crate::call_chain::accounts::spn_short_host;
use crate::call_chain::change::{CallChange, RouteChange, ServiceChange};
use crate::call_chain::endpoint::ServiceEndpoint;
use crate::call_chain::fault::NoKerberosReason;
use crate::delegation::change::AccountChange;
use crate::delegation::spn;
use crate::delegation::trust::logon_name;
use crate::model::call::{Authentication, Call, CallAccount, ProcessIdentity, short_host_name};
use crate::model::service_type::{SpnHost, SpnSuffix, TicketDecryptionAccount};
use crate::second_hop::names::full_name;

impl FailingHop<'_> {
    pub(super) fn remedies_for_no_kerberos(self, reason: &NoKerberosReason) -> Vec<CandidateRemedy> {
        let to = self.target();
        let changes = match reason {
            NoKerberosReason::SpnNotRegistered if to.decrypting_account().is_none() => {
                vec![run_as_computer(to)]
            }
            NoKerberosReason::SpnNotRegistered => {
                self.join_farm().unwrap_or_else(|| self.register_target_spn(&self.requested_spn()))
            }
            NoKerberosReason::SpnDuplicate(owners) => {
                let (spn, key) = (
                    self.route.spn_owners(&self.requested_spn()).0,
                    self.intended_spn_owner().unwrap_or_default(),
                );
                let others = owners.iter().filter(|owner| !owner.eq_ignore_ascii_case(&key));
                let second =
                    self.spn_without_port().filter(|second| self.is_spn_registered_for(second, &key));
                let mut removals = Vec::new();
                for owner in others {
                    let held = [&spn]
                        .into_iter()
                        .chain(&second)
                        .filter(|spn| self.is_spn_registered_for(spn, owner));
                    removals
                        .extend(held.map(|spn| account_change(owner, AccountChange::RemoveSpn(spn.clone()))));
                }
                removals
            }
            NoKerberosReason::CalledByIpAddress => {
                vec![self.call_change(CallChange::UseHost(to.full_name()))]
            }
            NoKerberosReason::CallerOffersOnlyNtlm => {
                vec![self.call_change(CallChange::SetAuthentication(Authentication::Negotiate))]
            }
            NoKerberosReason::ServiceAcceptsOnlyNtlm => {
                vec![service_change(to, ServiceChange::AcceptNegotiate)]
            }
            NoKerberosReason::ServiceHasNoKey => vec![run_as_computer(to)],
            NoKerberosReason::LocalAccount => return Vec::new(),
            NoKerberosReason::OwnerDoesNotTrust { user, server } => {
                return vec![self.extend_trust(user, server)];
            }
            NoKerberosReason::SuffixNotRouted { user, server } => {
                // The SPN may only be left on an account of the other forest.
                let key =
                    self.intended_spn_owner().filter(|key| !self.route.trusts.share_forest(key, server));
                return Vec::from_iter(match key {
                    Some(key) => {
                        Some(candidate_remedy(FixApproach::MoveSpn, self.move_requested_spn(server, &key)))
                    }
                    None => self.remedy_for_unrouted_name(user, server),
                });
            }
            NoKerberosReason::NtlmSeenAcrossTrust(doubt) => return self.remedies_for_doubt(*doubt),
        };
        let is_about_spn = matches!(reason, NoKerberosReason::SpnNotRegistered);
        let a_record = self
            .propose_dns_a_record()
            .filter(|remedy| is_about_spn && remedy.approach == FixApproach::CorrectSettings);
        a_record.into_iter().chain([candidate_remedy(FixApproach::CorrectSettings, changes)]).collect()
    }

    fn spn_without_port(self) -> Option<String> {
        self.target().spn_without_port(&self.route.legs[self.hop_index].call)
    }

    /// Returns the changes with which a member of a farm uses the key of the farm's account; `None` if it does, or
    /// is no member.
    fn join_farm(self) -> Option<Vec<RouteChange>> {
        let to = self.target();
        let account = self.route.context.farms.account(&self.route.legs[self.hop_index].call, to.service)?;
        let mut changes = Vec::new();
        if !to.network_account().is_some_and(|own| own.eq_ignore_ascii_case(account)) {
            let identity = ProcessIdentity::DomainAccount { name: account.clone(), domain: None };
            changes.push(service_change(to, ServiceChange::RunAs(identity)));
        }
        if to.decrypts_in_kernel() {
            changes.push(service_change(to, ServiceChange::UseAppPoolCredentials));
        }
        if changes.is_empty() { None } else { Some(changes) }
    }

    /// Returns the account that should have the target's SPNs. An IIS application pool that delegates under a
    /// domain account needs `useAppPoolCredentials`, so they belong on that account even while the kernel
    /// still decrypts as the computer (`chains:C-12`).
    fn intended_spn_owner(self) -> Option<String> {
        let to = self.target();
        let calls_on = self.route.legs.get(self.hop_index + 1).is_some_and(|next| {
            next.call.calling_account.as_ref().is_none_or(|acts_as| *acts_as == CallAccount::OriginalCaller)
        });
        match to.identity {
            ProcessIdentity::DomainAccount { name, .. } if calls_on && to.decrypts_in_kernel() => {
                Some(name.clone())
            }
            _ => to.decrypting_account(),
        }
    }

    /// Proposes replacing a DNS CNAME with an A record, so that the caller requests the SPN of the alias
    /// (`chains:C-11`). The fix is classed as [`FixApproach::CorrectSettings`] if the alias already has its
    /// SPN.
    fn propose_dns_a_record(self) -> Option<CandidateRemedy> {
        let (to, call) = (self.target(), &self.route.legs[self.hop_index].call);
        let spn = to.requested_spn(&Call { cname_target: None, ..call.clone() })?;
        if call.cname_target.is_none() || spn::same(&spn, &self.requested_spn()) {
            return None;
        }
        let change = self.call_change(CallChange::UseDnsARecord);
        Some(if self.is_spn_registered_for(&spn, &self.intended_spn_owner()?) {
            candidate_remedy(FixApproach::CorrectSettings, [change])
        } else {
            candidate_remedy(
                FixApproach::DedicatedHostName,
                [change].into_iter().chain(self.register_target_spn(&spn)),
            )
        })
    }

    pub(super) fn remedies_for_wrong_key(self, owner: &str, key: &str) -> Vec<CandidateRemedy> {
        let to = self.target();
        if let Some(changes) = self.join_farm() {
            return vec![candidate_remedy(FixApproach::CorrectSettings, changes)];
        }
        let is_owner = |identity: &&ProcessIdentity| matches!(identity, ProcessIdentity::DomainAccount { name, .. } if name.eq_ignore_ascii_case(owner));
        match to.service.identity_per_node.iter().find(is_owner) {
            Some(_) if to.decrypts_in_kernel() => {
                // Without IIS, HTTP.sys has no such setting, and only the computer's key.
                let setting = service_change(to, ServiceChange::UseAppPoolCredentials);
                return vec![
                    candidate_remedy(FixApproach::CorrectSettings, [setting]),
                    candidate_remedy(FixApproach::MoveSpn, self.move_requested_spn(owner, key)),
                ];
            }
            Some(identity) if to.service.identity_per_node.len() > 1 => {
                return vec![candidate_remedy(
                    FixApproach::CorrectSettings,
                    self.run_replicas_as_one_account(identity, owner),
                )];
            }
            _ => {}
        }
        let account = self.intended_spn_owner();
        let key = account.as_deref().unwrap_or(key);
        let moved = self.move_requested_spn(owner, key);
        let mut all = vec![candidate_remedy(FixApproach::MoveSpn, moved)];
        let is_http = matches!(to.type_info().spn_suffix, SpnSuffix::PortOnRequest(_));
        all.extend(match self.propose_dns_a_record() {
            Some(a_record) => Some(a_record),
            None if is_http
                && to.type_info().ticket_decryption_account == TicketDecryptionAccount::Computer =>
            {
                Some(self.propose_port_in_spn())
            }
            None => is_http.then(|| self.propose_host_alias()),
        });
        all
    }

    /// Returns the changes that move the SPN of the call from the account `owner` to the account `key`.
    fn move_requested_spn(self, owner: &str, key: &str) -> Vec<RouteChange> {
        let (to, spn) = (self.target(), self.requested_spn());
        let mut forms = short_and_full_spns(&spn, to);
        forms.extend(self.spn_without_port().filter(|second| self.is_spn_registered_for(second, owner)));
        let removals = forms
            .iter()
            .filter(|spn| self.is_spn_registered_for(spn, owner))
            .cloned()
            .map(|spn| account_change(owner, AccountChange::RemoveSpn(spn)));
        let mut moved: Vec<RouteChange> = removals.collect();
        let is_covered_by_host =
            spn::covering_host_spn(&spn).is_some_and(|host| self.is_spn_registered_for(&host, key));
        if !is_covered_by_host {
            let is_free = |spn: &String| {
                !self.is_spn_registered_for(spn, key)
                    && (self.is_spn_registered_for(spn, owner) || !self.is_spn_registered(spn))
            };
            let spns = forms.into_iter().filter(is_free);
            moved.extend(spns.map(|spn| account_change(key, AccountChange::AddSpn(spn))));
        }
        moved
    }

    /// Returns the changes that run every replica under the account with the listener's SPN, and move the
    /// SPNs of their nodes to it (`chains:C-34`).
    fn run_replicas_as_one_account(self, identity: &ProcessIdentity, owner: &str) -> Vec<RouteChange> {
        let to = self.target();
        let class = format!("{}/", to.service.service_class.to_lowercase());
        let mut changes = vec![service_change(to, ServiceChange::RunAs(identity.clone()))];

        for replica in self.route.endpoints_on_nodes(self.hop_index) {
            let old = replica.network_account().filter(|old| !old.eq_ignore_ascii_case(owner));
            let Some(old) = old.and_then(|old| self.route.directory.account(&old)) else { continue };
            let node = short_host_name(replica.computer).to_lowercase();
            let spns = old.spns.iter().filter(|spn| {
                spn.to_lowercase().starts_with(&class) && spn_short_host(spn).as_ref() == Some(&node)
            });
            changes.extend(move_spns(spns.cloned(), &old.name, owner));
        }
        changes
    }

    /// Proposes an SPN that includes the port. The computer account can own it while another account owns the
    /// SPN without a port (`chains:C-41`).
    fn propose_port_in_spn(self) -> CandidateRemedy {
        let mut call = self.route.legs[self.hop_index].call.clone();
        call.include_port_in_spn = true;
        let registered =
            self.target().requested_spn(&call).map_or_default(|spn| self.register_target_spn(&spn));
        candidate_remedy(
            FixApproach::CorrectSettings,
            [self.call_change(CallChange::IncludePortInSpn)].into_iter().chain(registered),
        )
    }

    /// Proposes calling the service by a DNS alias, so that the computer account keeps its own `HTTP` SPN for
    /// PowerShell remoting (`chains:C-41`).
    fn propose_host_alias(self) -> CandidateRemedy {
        let to = self.target();
        let host = full_name(&super::proposed_alias(self.hop_index), to.dns_name);
        let registered = self.register_target_spn(&format!("{}/{host}", to.service.service_class));
        candidate_remedy(
            FixApproach::DedicatedHostName,
            [self.call_change(CallChange::UseHost(host))].into_iter().chain(registered),
        )
    }

    /// Returns the changes that register an SPN for the called service, in each form of its host name (short
    /// and full) that no account has yet.
    fn register_target_spn(self, spn: &str) -> Vec<RouteChange> {
        let Some(key) = self.known_decrypting_account().and(self.intended_spn_owner()) else {
            return Vec::new();
        };
        let free =
            short_and_full_spns(spn, self.target()).into_iter().filter(|spn| !self.is_spn_registered(spn));
        let browser = self.register_unclaimed_browser_spn();
        free.map(|spn| account_change(&key, AccountChange::AddSpn(spn))).chain(browser).collect()
    }

    /// Returns the change that gives the target's computer the SPN of SQL Server Browser, if a service's call needs
    /// it (`chains:C-62`).
    pub(super) fn register_browser_spn(self) -> Option<RouteChange> {
        let computer = self.target().host_account();
        let spn = self.browser_spn().filter(|spn| !self.is_spn_registered_for(spn, &computer))?;
        Some(account_change(&computer, AccountChange::AddSpn(spn)))
    }

    /// Like [`Self::register_browser_spn`], but leaves an SPN that another account must give up first.
    pub(super) fn register_unclaimed_browser_spn(self) -> Option<RouteChange> {
        self.browser_spn().filter(|spn| !self.is_spn_registered(spn)).and(self.register_browser_spn())
    }

    /// A client reaches the browser service with NTLM too, so only the call of a service needs its SPN.
    pub(super) fn browser_spn(self) -> Option<String> {
        self.caller().and(self.target().browser_spn(&self.route.legs[self.hop_index].call))
    }

    /// Returns the changes that register an SPN for the calling service, because an account needs one to
    /// delegate (`chains:C-07`). The computer's name is avoided if another service may rely on it.
    pub(super) fn register_caller_spn(self, account: &str) -> Vec<RouteChange> {
        let Some(from) = self.caller() else { return Vec::new() };
        let own = FailingHop { hop_index: self.hop_index - 1, ..self }.requested_spn();
        let is_free = |spn: &String| self.route.spn_owners(spn).1.is_empty();
        let spns = if is_free(&own) {
            short_and_full_spns(&own, from).into_iter().filter(is_free).collect()
        } else {
            vec![format!("{}/{}", from.service.service_class, logon_name(account).trim_end_matches('$'))]
        };
        spns.into_iter().map(|spn| account_change(account, AccountChange::AddSpn(spn))).collect()
    }

    pub(super) fn is_spn_registered(self, spn: &str) -> bool {
        self.route.directory.accounts.iter().any(|account| self.is_spn_registered_for(spn, &account.name))
    }

    pub(super) fn is_spn_registered_for(self, spn: &str, account: &str) -> bool {
        self.route
            .directory
            .account(account)
            .is_some_and(|one| one.spns.iter().any(|known| spn::same(known, spn)))
    }
}

/// Returns the changes that move SPNs between accounts. The removals come first, because an SPN must be
/// unique.
pub(super) fn move_spns(spns: impl Iterator<Item = String>, from: &str, to: &str) -> Vec<RouteChange> {
    let spns: Vec<String> = spns.collect();
    let removals = spns.iter().map(|spn| account_change(from, AccountChange::RemoveSpn(spn.clone())));
    removals.chain(spns.iter().map(|spn| account_change(to, AccountChange::AddSpn(spn.clone())))).collect()
}

/// Returns an SPN and, if callers can request either form, its variant with the short or the full host name.
fn short_and_full_spns(spn: &str, target: ServiceEndpoint<'_>) -> Vec<String> {
    let mut all = vec![spn.to_owned()];
    if let Some((class, rest)) =
        spn.split_once('/').filter(|_| target.type_info().spn_host != SpnHost::FullyQualified)
    {
        let (host, suffix) = rest.split_at(rest.find(':').unwrap_or(rest.len()));
        let (short, full) = (short_host_name(host), full_name(short_host_name(host), target.dns_name));
        if full.eq_ignore_ascii_case(host) && short != host {
            all.push(format!("{class}/{short}{suffix}"));
        } else if short == host && full != host {
            all.push(format!("{class}/{full}{suffix}"));
        }
    }
    all
}
