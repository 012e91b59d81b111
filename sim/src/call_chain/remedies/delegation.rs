//! Remedies for a service that cannot act as its caller, and the ways to do without that.

use super::spns::move_spns;
use super::{Approach, FailingHop, Remedy, on_account, remedy, run_as_computer};
use crate::call_chain::change::{AccountChange, CallChange, Change, ClientChange};
use crate::delegation::account::UserAccountControl;
use crate::delegation::forwarded_tgt::{Forwarding, Withheld};
use crate::delegation::hop::ImpersonationLevel;
use crate::delegation::spn;
use crate::model::call::{ActsAs, Authentication, Identity, computer_account};

/// The names of the logins that a fix proposes to create.
const SQL_LOGIN: &str = "app_login";
const WINDOWS_LOGIN: &str = "svc-app-login";

impl FailingHop<'_> {
    /// The kinds of delegation that let `account` reach the target.
    pub(super) fn permissions(self, account: &str) -> Vec<Remedy> {
        let to = self.target();
        let mut listed = vec![on_account(account, AccountChange::AllowDelegationTo(self.spn()))];
        if let Some(browser) = to.browser_spn(&self.route.legs[self.hop].call) {
            let register =
                on_account(&computer_account(&to.service.host), AccountChange::AddSpn(browser.clone()));
            listed.extend((!self.is_registered(&browser)).then_some(register));
            listed.push(on_account(account, AccountChange::AllowDelegationTo(browser)));
        }
        listed.extend(self.end_unconstrained(account));
        let accept =
            |target: String| on_account(&target, AccountChange::AcceptDelegationFrom(account.to_owned()));
        vec![
            remedy(Approach::Repair, listed),
            remedy(Approach::ResourceBased, self.stated_key_account().map(accept)),
        ]
    }

    /// Turns unconstrained delegation off, if `account` has it. A domain controller needs it.
    fn end_unconstrained(self, account: &str) -> Option<Change> {
        let one = self.route.directory.account(account)?;
        (one.is_trusted_for_delegation() && !one.flags.has(UserAccountControl::SERVER_TRUST_ACCOUNT))
            .then(|| on_account(account, AccountChange::ClearUnconstrained))
    }

    pub(super) fn for_withheld_tgt(self, reason: Option<Withheld>) -> Vec<Remedy> {
        let next = self
            .outcome
            .causes
            .get(1)
            .map(|cause| FailingHop { hop: cause.hop, ..self }.for_fault(&cause.fault));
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
    pub(super) fn for_share(self, computer: &str) -> Vec<Remedy> {
        let mut all = self.permissions(computer);
        // A list with "Kerberos only" does not help while the service keeps its own account.
        all.retain(|remedy| remedy.approach != Approach::Repair);
        let any_protocol = on_account(computer, AccountChange::AllowAnyProtocol);
        let listed = self.route.directory.account(computer).is_some_and(|account| {
            account.allowed_to_delegate_to.iter().any(|listed| spn::same(listed, &self.spn()))
        });
        let list = (!listed).then(|| on_account(computer, AccountChange::AllowDelegationTo(self.spn())));
        let changes = list.into_iter().chain([any_protocol]).chain(self.end_unconstrained(computer));
        all.push(remedy(Approach::AnyProtocol, changes));
        if let Some(from) = self.caller().filter(|from| from.service.role.is_none()) {
            // The SPNs must move with the service, or the previous hop breaks.
            let old = from.network_account().unwrap_or_default();
            let spns = from.default_spns().into_iter().filter(|spn| self.is_registered_for(spn, &old));
            let changes = [run_as_computer(from)].into_iter().chain(move_spns(spns, &old, computer));
            all.push(remedy(Approach::ChangeAccount, changes));
        }
        all
    }

    pub(super) fn for_unforwardable_ticket(self) -> Vec<Remedy> {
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
        let follows_trust = self.route.client.credentials.forwarding == Forwarding::IfTrusted;
        let end_trust = self
            .target()
            .key_account()
            .filter(|_| follows_trust)
            .and_then(|key| self.end_unconstrained(&key));
        let keep_tgt = end_trust.unwrap_or_else(|| self.on_client(ClientChange::Forward(Forwarding::Never)));
        vec![
            remedy(Approach::Repair, [forwardable.clone(), keep_tgt]),
            remedy(Approach::ForwardTgt, [forwardable]),
        ]
    }

    /// The ways around a failing call of a service. `came_by_ntlm`: the first cause is NTLM on the call
    /// before.
    pub(super) fn workarounds(self, came_by_ntlm: bool) -> Vec<Remedy> {
        let (Some(from), to) = (self.caller(), self.target()) else { return Vec::new() };
        let before = FailingHop { hop: self.hop - 1, ..self };
        if self.route.legs[self.hop].call.acts_as.as_ref().is_some_and(|acts_as| *acts_as != ActsAs::Caller) {
            return Vec::new();
        }
        let act_as = |at: FailingHop<'_>, acts_as| at.on_call(CallChange::ActAs(acts_as));
        let sql_login = || ActsAs::SqlLogin(SQL_LOGIN.to_owned());
        let stored = match (from.row().has_sql_logins, to.row().has_sql_logins) {
            (_, true) => act_as(self, sql_login()),
            // SQL Server stores no credentials for files, but opens them itself for a SQL login
            // (`chains:C-30`).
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
}
