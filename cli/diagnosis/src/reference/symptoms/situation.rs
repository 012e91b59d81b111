//! The circumstances of a call that decide whether a cause can apply to it.

use callboard_sim::call_chain::{
    CallRoute, CheckedCall, HopOutcome, HopProtocol, ReportedError, ServiceEndpoint, Symptom,
};
use callboard_sim::delegation::trust::TrustPath;
use callboard_sim::model::call::{Call, CallAccount, SqlDriver, short_host_name};
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::service_type::ServiceType;

/// One call that a message can be about, as it is simulated if all that the estate leaves out is in order.
#[derive(Clone, Copy)]
pub struct Situation<'a> {
    pub error: &'a ReportedError,
    pub route: &'a CallRoute,
    pub hop: usize,
    pub outcome: &'a HopOutcome,
    pub to: ServiceEndpoint<'a>,
}

static NO_MESSAGE: ReportedError = ReportedError {
    symptom: Symptom::Unknown,
    targets: &[],
    account: None,
    is_over_tcp: false,
    reason: None,
    database: None,
    other_symptom: None,
};

impl<'a> Situation<'a> {
    pub(crate) fn without_message(CheckedCall { route, hop, outcome, to }: CheckedCall<'a>) -> Self {
        Situation { error: &NO_MESSAGE, route, hop, outcome, to }
    }

    pub fn checked(&self) -> CheckedCall<'a> {
        CheckedCall { route: self.route, hop: self.hop, outcome: self.outcome, to: self.to }
    }

    /// Returns the account that the message names as having arrived, or else the one that logs on.
    pub(super) fn refused_account(&self) -> String {
        let has_arrived = matches!(self.error.symptom, Symptom::LoginFailed | Symptom::Forbidden);
        self.error.account.clone().filter(|_| has_arrived).unwrap_or_else(|| self.checked().calling_account())
    }

    pub(super) fn refused_sql_login(&self) -> String {
        match (&self.error.account, &self.call().calling_account) {
            (None, Some(CallAccount::SqlLogin(login))) => login.clone(),
            _ => self.refused_account(),
        }
    }

    /// Whether a Windows account has arrived, although the call has a SQL login.
    pub(crate) fn is_sql_login_overridden(&self) -> bool {
        let is_other = matches!(&self.call().calling_account, Some(CallAccount::SqlLogin(login)) if self.error.account.as_ref() != Some(login));
        self.error.symptom == Symptom::LoginFailed && is_other && !self.names_sql_login()
    }

    pub fn call(&self) -> &Call {
        &self.route.legs[self.hop].call
    }

    pub(super) fn goes_to(&self, kind: ServiceType) -> bool {
        self.to.service.service_type == kind
    }

    pub(super) fn goes_to_sql(&self) -> bool {
        self.to.type_info().has_sql_logins
    }

    /// Whether the call goes through a linked server whose login mapping is in doubt.
    pub(super) fn may_lack_login_mapping(&self) -> bool {
        let is_linked = self.goes_to_sql()
            && self.hop > 0
            && self.route.legs[self.hop - 1].service.service_type == ServiceType::SqlServer;
        is_linked && (self.error.symptom == Symptom::NoLoginMapping || self.call().calling_account.is_none())
    }

    pub(super) fn is_on_linux(&self) -> bool {
        self.route.is_called_from_linux(self.hop)
    }

    pub(super) fn has_sql_login(&self) -> bool {
        matches!(self.call().calling_account, Some(CallAccount::SqlLogin(_)))
    }

    /// Whether Windows checks the caller. A local call over TCP also resolves a name and asks a domain controller.
    pub(super) fn is_windows_logon(&self) -> bool {
        !self.has_sql_login()
    }

    /// Whether a SQL Server makes the call for a program on its own computer.
    pub(super) fn follows_local_sql_client(&self) -> bool {
        let client = short_host_name(&self.route.client.computer);
        self.hop == 1
            && self.is_remote()
            && matches!(self.call().calling_account, None | Some(CallAccount::OriginalCaller))
            && self.route.legs[0].service.service_type.properties().has_sql_logins
            && client.eq_ignore_ascii_case(short_host_name(&self.outcome.from_computer))
    }

    /// Whether a search has found no account with the SPN, and no HOST SPN of the service stands in for it.
    pub(super) fn is_spn_proved_missing(&self) -> bool {
        let Some((spn, key)) = self.outcome.spn.as_ref().zip(self.to.decrypting_account()) else {
            return false;
        };
        let (found, holders) = self.route.spn_owners(spn);
        self.route.states(&FactOwner::Spn(spn.clone()), ChainFact::SpnHolders)
            && !self.may_be_outside_domain()
            && (holders.is_empty() || found != *spn && !holders.contains(&key))
    }

    /// Whether it is a Windows logon at another computer.
    pub(super) fn is_remote(&self) -> bool {
        !self.outcome.is_local && !self.has_sql_login()
    }

    pub(super) fn is_remote_from_windows(&self) -> bool {
        self.is_remote() && !self.is_on_linux()
    }

    pub(super) fn is_delegated(&self) -> bool {
        self.outcome.delegation_mechanism.is_some()
    }

    /// Whether the caller logs on with a password of its own.
    pub(super) fn has_password(&self) -> bool {
        !self.is_delegated() && !self.has_sql_login()
    }

    pub(super) fn has_ticket(&self) -> bool {
        let has_holder = |spn: &String| !self.route.spn_owners(spn).1.is_empty();
        self.outcome.protocol == HopProtocol::Kerberos && self.outcome.spn.as_ref().is_some_and(has_holder)
    }

    /// Whether a server calls itself by another name than its own.
    pub(super) fn is_loopback(&self) -> bool {
        let host = self.to.called_host(self.call());
        let is_own = |name: &str| short_host_name(name).eq_ignore_ascii_case(short_host_name(&host));
        let may_be_alias =
            self.call().target_host.is_none() || !is_own(self.to.computer) && !is_own("localhost");
        self.outcome.is_local && may_be_alias
    }

    pub(super) fn may_be_outside_domain(&self) -> bool {
        !self.to.has_domain_account()
            && (self.route.has_foreign_suffix(&self.to.service.host)
                || self.route.lacks_account(&self.to.host_account()))
    }

    /// Whether the caller crosses a trust of which the estate says nothing. The simulation tries those that it lists.
    pub(super) fn may_cross_selective_trust(&self) -> bool {
        let call = self.checked();
        matches!(self.route.trusts.path(&call.calling_account(), &call.key_account()), TrustPath::Unstated(_))
    }

    /// Whether the service has an account whose password a person sets.
    pub(super) fn has_service_password(&self) -> bool {
        self.to.decrypting_account().is_some_and(|key| !key.ends_with('$') && !self.route.lacks_account(&key))
    }

    /// Whether the driver may ask for the SPN without the port, and the estate does not show that one in place.
    pub(crate) fn may_lack_spn_without_port(&self) -> bool {
        let call = self.call();
        let is_driver_stated = self.route.states(&FactOwner::Call(call.index_in_file), ChainFact::Driver);
        let may_be_sql_client =
            call.driver == SqlDriver::SqlClientOnLinux || self.is_on_linux() && !is_driver_stated;
        let Some((spn, key)) = self.to.spn_without_port(call).zip(self.to.decrypting_account()) else {
            return false;
        };
        let is_in_place = self.route.spn_owners(&spn).1 == [key.as_str()]
            && self.route.states(&FactOwner::Account(key), ChainFact::Spns);
        may_be_sql_client && self.is_remote() && !call.include_port_in_spn && !is_in_place
    }

    /// Whether event 4 names another computer than the one that was called.
    pub(super) fn was_answered_by_stranger(&self) -> bool {
        let mut own =
            [self.to.computer_account(), self.to.host_account()].into_iter().chain(self.to.network_account());
        self.error.account.as_ref().is_some_and(|named| named.ends_with('$'))
            && !own.any(|one| self.error.names(&one))
    }

    pub(super) fn names_sql_login(&self) -> bool {
        self.error.account.as_ref().map_or(self.has_sql_login(), |named| !named.contains(['\\', '@', '$']))
    }

    /// Whether the estate leaves out a fact about the account of the user.
    pub(super) fn lacks_fact_of_user(&self, fact: ChainFact) -> bool {
        let user = self.route.trusts.account_of(&self.route.client.user, &self.route.client.computer);
        user.is_none_or(|user| !self.route.states(&FactOwner::Account(user), fact))
    }
}
