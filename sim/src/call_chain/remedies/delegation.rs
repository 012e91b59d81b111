//! Remedies for a service that cannot delegate, and workarounds that avoid delegation.

use super::spns::move_spns;
use super::{CandidateRemedy, FailingHop, FixApproach, account_change, candidate_remedy, run_as_computer};
use crate::call_chain::change::{CallChange, ClientChange, RouteChange};
use crate::delegation::account::UserAccountControl;
use crate::delegation::change::AccountChange;
use crate::delegation::forwarded_tgt::{TgtForwarding, TgtWithheldReason};
use crate::delegation::hop::ImpersonationLevel;
use crate::delegation::spn;
use crate::delegation::trust::{TrustPath, in_domain_of};
use crate::model::call::{Authentication, CallAccount, ProcessIdentity};
use crate::model::service_type::ServiceType;

/// The name of the SQL login that a fix proposes to create.
const PROPOSED_SQL_LOGIN: &str = "app_login";
/// The name of the Windows account that a fix proposes to create.
const PROPOSED_WINDOWS_LOGIN: &str = "svc-app-login";
/// The name of the Windows account that a fix proposes as the proxy of an Agent job.
const PROPOSED_PROXY: &str = "svc-ssis-proxy";

impl FailingHop<'_> {
    /// Proposes classic and resource-based constrained delegation from `account` to the target.
    pub(super) fn remedies_for_missing_permission(self, account: &str) -> Vec<CandidateRemedy> {
        let to = self.target();
        let mut listed =
            vec![account_change(account, AccountChange::AllowDelegationTo(self.requested_spn()))];
        let accept =
            |target: String| account_change(&target, AccountChange::AcceptDelegationFrom(account.to_owned()));
        let mut accepted = Vec::from_iter(self.known_decrypting_account().map(accept));
        if let Some(browser) = self.browser_spn() {
            listed.extend(self.register_unclaimed_browser_spn());
            listed.push(account_change(account, AccountChange::AllowDelegationTo(browser)));
            accepted.extend(self.register_unclaimed_browser_spn());
            accepted.push(accept(to.host_account()));
        }
        listed.extend(self.clear_unconstrained_delegation(account));
        if to.lacks_port(&self.route.legs[self.hop_index].call) {
            // A list needs the port.
            listed.clear();
        }
        vec![
            candidate_remedy(FixApproach::CorrectSettings, listed),
            candidate_remedy(FixApproach::ResourceBasedDelegation, accepted),
        ]
    }

    /// Proposes a SQL login for a server that is not in the domain. Any other missing account is a mistake in the
    /// estate.
    pub(super) fn remedies_for_missing_account(self, account: &str) -> Vec<CandidateRemedy> {
        let to = self.target();
        if !to.type_info().has_sql_logins || to.host_account() != account {
            return Vec::new();
        }
        let login = CallChange::ConnectAsAccount(CallAccount::SqlLogin(PROPOSED_SQL_LOGIN.to_owned()));
        vec![candidate_remedy(FixApproach::ConnectWithStoredLogin, [self.call_change(login)])]
    }

    /// Returns the change that turns unconstrained delegation off, if `account` has it. A domain controller
    /// keeps it, because it needs it.
    fn clear_unconstrained_delegation(self, account: &str) -> Option<RouteChange> {
        let one = self.route.directory.account(account)?;
        (one.is_trusted_for_delegation() && !one.flags.has(UserAccountControl::SERVER_TRUST_ACCOUNT))
            .then(|| account_change(account, AccountChange::DisableUnconstrainedDelegation))
    }

    pub(super) fn remedies_for_withheld_tgt(self, reason: Option<TgtWithheldReason>) -> Vec<CandidateRemedy> {
        let consent = match reason {
            Some(TgtWithheldReason::NeverForwards) => {
                Some(ClientChange::SetTgtForwarding(TgtForwarding::IfTrusted))
            }
            Some(TgtWithheldReason::LevelBelowDelegate) => {
                Some(ClientChange::AllowImpersonationLevel(ImpersonationLevel::Delegate))
            }
            _ => None,
        };
        let mut all = self.remedies_for_next_cause();
        all.extend((reason == Some(TgtWithheldReason::StopsAtTrust)).then(|| self.let_tgts_cross()));
        all.push(candidate_remedy(FixApproach::ForwardTgt, consent.map(|change| self.client_change(change))));
        all
    }

    /// Proposes changes that let a service under a domain account reach a file share (`chains:C-21`, `C-22`).
    pub(super) fn remedies_for_file_share(self, computer: &str) -> Vec<CandidateRemedy> {
        let mut all = self.remedies_for_missing_permission(computer);
        // Constrained delegation with "Kerberos only" does not help while the service keeps its own account.
        all.retain(|remedy| remedy.approach != FixApproach::CorrectSettings);
        let any_protocol = account_change(computer, AccountChange::AllowProtocolTransition);
        let listed = self.route.directory.account(computer).is_some_and(|account| {
            account.allowed_to_delegate_to.iter().any(|listed| spn::same(listed, &self.requested_spn()))
        });
        let list = (!listed)
            .then(|| account_change(computer, AccountChange::AllowDelegationTo(self.requested_spn())));
        let changes =
            list.into_iter().chain([any_protocol]).chain(self.clear_unconstrained_delegation(computer));
        all.push(candidate_remedy(FixApproach::ProtocolTransition, changes));
        if let Some(from) = self.caller().filter(|from| from.service.role.is_none()) {
            // The SPNs must move with the service, or the previous hop breaks.
            let old = from.network_account().unwrap_or_default();
            let spns = from.default_spns().into_iter().filter(|spn| self.is_spn_registered_for(spn, &old));
            let changes = [run_as_computer(from)].into_iter().chain(move_spns(spns, &old, computer));
            all.push(candidate_remedy(FixApproach::ChangeServiceAccount, changes));
        }
        all
    }

    pub(super) fn remedies_for_unforwardable_ticket(self) -> Vec<CandidateRemedy> {
        let forwardable = self.client_change(ClientChange::RequestForwardableTickets);
        let is_trusted = |key: String| {
            self.route.directory.account(&key).is_some_and(|one| one.is_trusted_for_delegation())
        };
        let would_forward = match self.route.client.credentials.tgt_forwarding {
            TgtForwarding::Always => true,
            TgtForwarding::IfTrusted => self.target().decrypting_account().is_some_and(is_trusted),
            TgtForwarding::Never => false,
        };
        if !would_forward {
            return vec![candidate_remedy(FixApproach::CorrectSettings, [forwardable])];
        }
        let follows_trust = self.route.client.credentials.tgt_forwarding == TgtForwarding::IfTrusted;
        let end_trust = self
            .target()
            .decrypting_account()
            .filter(|_| follows_trust)
            .and_then(|key| self.clear_unconstrained_delegation(&key));
        let keep_tgt = end_trust
            .unwrap_or_else(|| self.client_change(ClientChange::SetTgtForwarding(TgtForwarding::Never)));
        vec![
            candidate_remedy(FixApproach::CorrectSettings, [forwardable.clone(), keep_tgt]),
            candidate_remedy(FixApproach::ForwardTgt, [forwardable]),
        ]
    }

    /// Returns the change that makes the call with a new Windows account of the target's domain. A package gets
    /// one only as a proxy.
    pub(super) fn connect_as_new_account(self) -> Option<RouteChange> {
        let name = in_domain_of(&self.target().computer_account(), PROPOSED_WINDOWS_LOGIN);
        self.caller().is_none_or(|from| !from.type_info().runs_packages).then(|| self.connect_as(name))
    }

    /// Returns the change that runs a package as the proxy of an Agent job. The proxy logs on to the computer
    /// `catalog` too, so both ends must trust its domain (`chains:T-10`).
    fn connect_as_proxy(self, catalog: &str) -> RouteChange {
        let (trusts, target) = (&self.route.trusts, self.target().computer_account());
        let is_trusted = |proxy: &String| {
            [catalog, target.as_str()].iter().all(|server| trusts.path(proxy, server) != TrustPath::Untrusted)
        };
        let [there, here] = [target.as_str(), catalog].map(|end| in_domain_of(end, PROPOSED_PROXY));
        let elsewhere = trusts.domain_names().map(|domain| trusts.account_in(domain, PROPOSED_PROXY));
        let elsewhere =
            elsewhere.filter(|proxy| !matches!(trusts.path(proxy, catalog), TrustPath::Unstated(_)));
        self.connect_as([there, here.clone()].into_iter().chain(elsewhere).find(is_trusted).unwrap_or(here))
    }

    fn connect_as(self, name: String) -> RouteChange {
        let login = CallAccount::WindowsLogin(ProcessIdentity::DomainAccount { name, domain: None });
        self.call_change(CallChange::ConnectAsAccount(login))
    }

    /// Returns the changes with which a Linux client forwards its TGT to any server (`chains:C-51`, `C-52`).
    fn switch_on_delegation(self) -> Vec<RouteChange> {
        let client = &self.route.client;
        if !client.runs_linux() || client.credentials.tgt_forwarding == TgtForwarding::Always {
            return Vec::new();
        }
        let forwardable =
            (!client.credentials.asks_forwardable).then_some(ClientChange::RequestForwardableTickets);
        let changes = forwardable.into_iter().chain([ClientChange::SetTgtForwarding(TgtForwarding::Always)]);
        changes.map(|change| self.client_change(change)).collect()
    }

    /// Proposes fallback fixes for a service's failing call: protocol transition, the service's own account,
    /// a stored login, CredSSP, or unconstrained delegation. `came_by_ntlm` says whether the failure's first
    /// cause is that an earlier call used NTLM.
    pub(super) fn workarounds(self, came_by_ntlm: bool) -> Vec<CandidateRemedy> {
        let (Some(from), to) = (self.caller(), self.target()) else { return Vec::new() };
        let before = FailingHop { hop_index: self.hop_index - 1, ..self };
        if self.route.legs[self.hop_index]
            .call
            .calling_account
            .as_ref()
            .is_some_and(|acts_as| *acts_as != CallAccount::OriginalCaller)
        {
            return Vec::new();
        }
        let act_as = |at: FailingHop<'_>, acts_as| at.call_change(CallChange::ConnectAsAccount(acts_as));
        let sql_login = || CallAccount::SqlLogin(PROPOSED_SQL_LOGIN.to_owned());
        let (runs_packages, is_share) =
            (from.type_info().runs_packages, to.type_info().computer_account_requests_tickets);
        let stored = if to.type_info().has_sql_logins && !to.type_info().runs_packages {
            Some(act_as(self, sql_login()))
        } else if from.type_info().has_sql_logins && is_share {
            // SQL Server stores no credentials for files, but opens them itself for a SQL login
            // (`chains:C-30`).
            (!runs_packages).then(|| act_as(before, sql_login()))
        } else {
            self.connect_as_new_account()
        };
        // Whatever can read a directory can bind to it with an account of its own.
        let can_store_login =
            from.type_info().can_store_login || to.service.service_type == ServiceType::Ldap;
        let credssp = before.call_change(CallChange::SetAuthentication(Authentication::CredSsp));
        let requester = match to.type_info().computer_account_requests_tickets {
            true => Some(from.computer_account()),
            false => from.network_account(),
        };
        let any_protocol =
            requester.map(|account| account_change(&account, AccountChange::AllowProtocolTransition));
        let trust = before
            .known_decrypting_account()
            .map(|key| account_change(&key, AccountChange::TrustForDelegation));
        vec![
            candidate_remedy(
                FixApproach::ProtocolTransition,
                any_protocol.filter(|_| came_by_ntlm && !runs_packages),
            ),
            candidate_remedy(
                FixApproach::AgentJob,
                runs_packages.then(|| self.connect_as_proxy(&from.computer_account())),
            ),
            candidate_remedy(FixApproach::ForwardTgt, self.switch_on_delegation()),
            candidate_remedy(
                FixApproach::ConnectAsServiceAccount,
                from.type_info()
                    .can_call_with_own_account
                    .then(|| act_as(self, CallAccount::OwnServiceAccount)),
            ),
            candidate_remedy(FixApproach::ConnectWithStoredLogin, stored.filter(|_| can_store_login)),
            candidate_remedy(FixApproach::CredSsp, from.type_info().credssp_spn_class.map(|_| credssp)),
            candidate_remedy(FixApproach::UnconstrainedDelegation, trust.filter(|_| !came_by_ntlm)),
        ]
    }
}
