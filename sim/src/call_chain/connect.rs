//! Simulates one call of a chain: chooses the account that connects, and its authentication protocol.

use std::collections::BTreeSet;

use super::across::SessionDoubts;
use super::assumption::ChainAssumption;
use super::doubts::{Behavior, Supposition};
use super::endpoint::ServiceEndpoint;
use super::fault::{ChainFault, FailureCause, MissingTicketReason, UnknownOutcomeReason};
use super::logon::{Logon, Principal, PrincipalAccount, SessionCredential};
use super::outcome::{ChainVerdict, HopOutcome, HopProtocol};
use super::route::CallRoute;
use crate::delegation::account::Account;
use crate::delegation::account_state::AccountState;
use crate::delegation::exchanges::ExchangeRecorder;
use crate::delegation::hop::FirstHop;
use crate::delegation::kdc::Kdc;
use crate::delegation::mode::KdcMode;
use crate::delegation::refusal::{KrbError, Refusal};
use crate::delegation::step::StepKind;
use crate::model::call::{Authentication, Call, CallAccount};
use crate::model::service_type::AcceptedProtocols;
use crate::second_hop::placement::RolePlacement;

/// The failure of a call in a chain: the resulting verdict, and its causes.
pub(super) struct CallFailure {
    pub(super) verdict: ChainVerdict,
    pub(super) causes: Vec<FailureCause>,
}

/// The state of one call of a chain while it is simulated.
pub(super) struct Connection<'a> {
    pub(super) route: &'a CallRoute,
    pub(super) hop_index: usize,
    pub(super) call: &'a Call,
    /// The calling service; `None` if the caller is the client.
    pub(super) caller: Option<ServiceEndpoint<'a>>,
    pub(super) target: ServiceEndpoint<'a>,
    pub(super) exchanges: ExchangeRecorder<'a>,
    pub(super) outcome: HopOutcome,
    pub(super) assumptions: Vec<ChainAssumption>,
    /// The doubts about the caller's session, and after the logon those about the target's.
    pub(super) doubts: SessionDoubts,
    supposed: &'a [Supposition],
}

impl<'a> Connection<'a> {
    pub(super) fn new(
        route: &'a CallRoute,
        placement: &RolePlacement,
        mode: KdcMode,
        index: usize,
        supposed: &'a [Supposition],
    ) -> Self {
        let from = index.checked_sub(1).map(|before| route.endpoint(before, placement));
        let (to, call) = (route.endpoint(index, placement), &route.legs[index].call);
        let from_computer = from.map_or(route.client_computer(placement), |from| from.computer);
        let outcome = HopOutcome {
            is_local: route
                .trusts
                .computer_account(from_computer)
                .eq_ignore_ascii_case(&to.computer_account()),
            from_computer: from_computer.to_owned(),
            to_computer: to.computer.to_owned(),
            spn: to.requested_spn(call),
            protocol: HopProtocol::None,
            delegation_mechanism: None,
            authenticated_account: None,
            rule_ids: Vec::new(),
            auth_steps: Vec::new(),
            ntlm_reason: None,
        };
        let exchanges = ExchangeRecorder::new(Kdc {
            directory: &route.directory,
            mode,
            policy: route.domain_policy,
            trusts: &route.trusts,
        });
        Connection {
            route,
            hop_index: index,
            call,
            caller: from,
            target: to,
            exchanges,
            outcome,
            assumptions: Vec::new(),
            doubts: SessionDoubts::default(),
            supposed,
        }
    }

    /// Makes the call on behalf of the logon session `incoming`, and returns the new session at the target.
    pub(super) fn open(&mut self, incoming: Logon) -> Result<Logon, CallFailure> {
        let logon = self.choose_outgoing_logon(incoming)?;
        let is_scoped =
            self.target.service.role.is_some() && self.target.type_info().is_scoped_to_network_name;
        if is_scoped
            && self.call.target_host.as_deref().is_some_and(|host| self.route.context.is_node_name(host))
        {
            return Err(self.refused(ChainFault::ShareCalledByNodeName));
        }
        self.doubts = logon.doubts;
        let arrived = self.authenticate(&logon)?;
        self.start_package(&logon)?;
        let local_name = logon.principal.local_name.filter(|_| self.outcome.is_local);
        self.outcome.authenticated_account = Some(local_name.unwrap_or(logon.principal.name));
        Ok(Logon { doubts: self.doubts, ..arrived })
    }

    /// Ends a call to the SSIS catalog that cannot start a package, or not as a known account.
    fn start_package(&self, logon: &Logon) -> Result<(), CallFailure> {
        if !self.target.type_info().runs_packages {
            Ok(())
        } else if logon.principal.account == PrincipalAccount::SqlLogin {
            Err(self.refused(ChainFault::PackageNeedsWindowsLogin))
        } else if self.call.execute_as {
            self.pass_doubt(UnknownOutcomeReason::PackageUnderExecuteAs)
        } else {
            Ok(())
        }
    }

    pub(super) fn into_hop_outcome(mut self, assumptions: &mut BTreeSet<ChainAssumption>) -> HopOutcome {
        assumptions.extend(self.assumptions);
        let rules = &mut self.outcome.rule_ids;
        rules.extend(self.exchanges.steps.iter().flat_map(|step| &step.rules));
        rules.sort_unstable();
        rules.dedup();
        HopOutcome { auth_steps: self.exchanges.steps, ..self.outcome }
    }

    /// Chooses the logon session under which a service makes its call: its caller's, its own, or that of a
    /// stored login.
    fn choose_outgoing_logon(&mut self, incoming: Logon) -> Result<Logon, CallFailure> {
        let (from, call) = (self.caller, self.call);
        let from = match (&call.calling_account, from) {
            (Some(CallAccount::SqlLogin(name)), _) => {
                return Ok(Logon::with_password(Principal::sql_login(name)));
            }
            (Some(CallAccount::WindowsLogin(identity)), _) => {
                let computer = &self.outcome.from_computer;
                let principal =
                    Principal::from_identity(self.route, identity, computer, ChainVerdict::AsStoredLogin);
                // On a client, the program and the computer decide what is forwarded, whichever account is
                // typed in.
                let logon = Logon::with_password(principal);
                return Ok(if from.is_none() {
                    Logon { principal: logon.principal, ..incoming }
                } else {
                    logon
                });
            }
            (_, None) => return Ok(incoming),
            (_, Some(from)) => from,
        };
        let impersonates = call
            .calling_account
            .as_ref()
            .map_or(from.type_info().impersonates_caller, |acts| *acts == CallAccount::OriginalCaller);
        if call.calling_account.is_none() {
            let default = if impersonates {
                ChainAssumption::ServiceImpersonates
            } else {
                ChainAssumption::DoesNotImpersonate
            };
            self.assumptions.push(default(from.service.name.clone()));
        }
        // A linked server passes a SQL login on. Anything else is opened with the service's account
        // (`chains:C-30`).
        let cannot_pass_login = incoming.principal.account == PrincipalAccount::SqlLogin
            && !self.target.type_info().has_sql_logins;
        if !impersonates || cannot_pass_login {
            self.note_identity_assumption(from);
            self.outcome.rule_ids.extend(if cannot_pass_login {
                ["chains:C-30"]
            } else {
                ["delegation:D-42"]
            });
            self.outcome.rule_ids.push("chains:C-02");
            let principal = Principal::from_identity(
                self.route,
                from.identity,
                from.computer,
                ChainVerdict::AsServiceAccount,
            );
            return Ok(Logon::with_password(principal));
        }
        if !incoming.may_impersonate {
            // The thread may open nothing as the user, not even an anonymous connection (`delegation:D-52`).
            let cause =
                FailureCause { hop_index: self.hop_index - 1, fault: ChainFault::ClientForbidsImpersonation };
            return Err(CallFailure { verdict: ChainVerdict::Refused, causes: vec![cause] });
        }
        Ok(incoming)
    }

    fn authenticate(&mut self, logon: &Logon) -> Result<Logon, CallFailure> {
        let is_sql_login = logon.principal.account == PrincipalAccount::SqlLogin;
        if is_sql_login || self.target.accepted_protocols() == AcceptedProtocols::None {
            self.outcome.spn = None;
            self.outcome.rule_ids.push(if is_sql_login { "chains:C-31" } else { "chains:C-70" });
            return Ok(
                logon.at_next_service(SessionCredential::Unusable(MissingTicketReason::NoWindowsLogon))
            );
        }
        if self.call.automatic_logon == Some(false)
            && logon.principal.verdict_at_last_service == ChainVerdict::AsUser
        {
            return Err(self.refused(ChainFault::NoAutomaticLogon));
        }
        if self.outcome.is_local && self.offered_protocol() != Authentication::CredSsp {
            return Ok(self.log_on_locally(logon));
        }
        self.outcome.rule_ids.extend(self.target.type_info().rule_ids);
        let account = match &logon.principal.account {
            PrincipalAccount::Domain(account) => account,
            PrincipalAccount::LocalService => {
                return Err(self.anonymous(ChainFault::NoDomainIdentity));
            }
            PrincipalAccount::LocalUser | PrincipalAccount::SqlLogin => {
                return self.log_on_as_local_user(logon);
            }
        };
        self.outcome.protocol = HopProtocol::Kerberos;
        let causes =
            self.blocking_causes(account, matches!(logon.credential, SessionCredential::Password(_)));
        if !causes.is_empty() {
            return Err(CallFailure { verdict: ChainVerdict::Refused, causes });
        }
        for named in [account.clone()].into_iter().chain(self.target.network_account()) {
            self.require_existing_account(named)?;
        }
        self.require_imported_account(self.target.decrypting_account())?;
        self.check_trust(account, matches!(logon.credential, SessionCredential::Password(_)))?;
        let credential = match (&logon.credential, self.caller) {
            _ if self.offered_protocol() == Authentication::CredSsp => {
                self.log_on_with_credssp(account, &logon.credential)?
            }
            (SessionCredential::Password(client), _) => self.log_on_with_password(account, client)?,
            (credential, Some(from)) => self
                .delegate_to_target(from, account, credential)
                .map_err(|failure| self.reconsider_with_tgt(failure))?,
            (_, None) => unreachable!("a client has its password"),
        };
        self.require_right_to_authenticate(account)?;
        Ok(logon.at_next_service(credential))
    }

    pub(super) fn offered_protocol(&self) -> Authentication {
        let of_program = match (self.caller, self.route.client.credentials.first_hop) {
            (None, FirstHop::Kerberos) => Authentication::Kerberos,
            (None, FirstHop::Ntlm) => Authentication::Ntlm,
            _ => Authentication::Negotiate,
        };
        match self.call.authentication.unwrap_or(of_program) {
            Authentication::Negotiate if !self.call.driver.falls_back_to_ntlm() => Authentication::Kerberos,
            offered => offered,
        }
    }

    /// Lists the states that keep an account from logging on.
    pub(super) fn blocking_causes(&self, account: &str, uses_password: bool) -> Vec<FailureCause> {
        let states = self.find_account(account).into_iter().flat_map(Account::blocking_states);
        states
            .filter(|state| uses_password || *state != AccountState::PasswordExpired)
            .map(|state| self.cause(ChainFault::of_state(account, state)))
            .collect()
    }

    fn require_existing_account(&self, account: String) -> Result<(), CallFailure> {
        if self.route.context.is_missing(&account) {
            return self.pass_doubt(UnknownOutcomeReason::AccountNotFound(account));
        }
        Ok(())
    }

    pub(super) fn find_account(&self, name: &str) -> Option<&'a Account> {
        self.route.directory.account(name)
    }

    /// Fails with an unknown result if the import could not read the settings of this account.
    pub(super) fn require_imported_account(&self, account: Option<String>) -> Result<(), CallFailure> {
        let context = &self.route.context;
        let Some(account) = account else { return Ok(()) };
        if context.directory_is_partial && !context.is_account_listed(&account) {
            return self.pass_doubt(UnknownOutcomeReason::AccountNotImported(account));
        }
        self.require_existing_account(account)
    }

    pub(super) fn note_identity_assumption(&mut self, endpoint: ServiceEndpoint<'_>) {
        if endpoint.has_assumed_account() {
            self.assumptions.push(ChainAssumption::RunsAsComputer(endpoint.service.name.clone()));
        }
    }

    pub(super) fn assume_for_unlisted_account(
        &mut self,
        account: &str,
        assumption: fn(String) -> ChainAssumption,
    ) {
        if !self.route.context.is_account_listed(account) {
            self.assumptions.push(assumption(account.to_owned()));
        }
    }

    /// Blames a fault on this call.
    pub(super) fn cause(&self, fault: ChainFault) -> FailureCause {
        FailureCause { hop_index: self.hop_index, fault }
    }

    pub(super) fn refused(&self, fault: ChainFault) -> CallFailure {
        CallFailure { verdict: ChainVerdict::Refused, causes: vec![self.cause(fault)] }
    }

    /// Returns the behavior that this branch supposes for a doubt. Without one, the call ends as unknown.
    pub(super) fn behavior(&self, doubt: UnknownOutcomeReason) -> Result<Behavior, CallFailure> {
        let supposed = self.supposed.iter().find(|(known, _)| *known == doubt);
        supposed.map(|(_, behavior)| *behavior).ok_or_else(|| self.unknown(doubt))
    }

    /// Ends the call as unknown, unless this branch goes on past the doubt.
    pub(super) fn pass_doubt(&self, doubt: UnknownOutcomeReason) -> Result<(), CallFailure> {
        self.behavior(doubt).map(drop)
    }

    pub(super) fn unknown(&self, uncertainty: UnknownOutcomeReason) -> CallFailure {
        CallFailure {
            verdict: ChainVerdict::Unknown,
            causes: vec![self.cause(ChainFault::OutcomeUnknown(uncertainty))],
        }
    }

    /// Converts a KDC's refusal of a ticket to the failure of the call, for cases without a fallback to NTLM.
    /// `requesters` are the accounts involved besides the called service's.
    pub(super) fn kdc_refusal_failure(&mut self, refusal: Refusal, requesters: &[&str]) -> CallFailure {
        let fault = self.fault_of_refusal(refusal, requesters);
        // The domain controller has judged the holder of the SPN, which a repair must not take for the service.
        let causes = self.diagnose_misplaced_spn().into_iter().chain([self.cause(fault)]).collect();
        CallFailure { verdict: ChainVerdict::Refused, causes }
    }

    fn fault_of_refusal(&mut self, refusal: Refusal, requesters: &[&str]) -> ChainFault {
        if refusal.krb_error() != Some(KrbError::KDC_ERR_ETYPE_NOSUPP) {
            return ChainFault::OtherKdcRefusal(refusal);
        }
        self.assumptions.extend(
            self.route.domain_policy.kdc_update.is_none().then_some(ChainAssumption::NewestKdcUpdate),
        );
        let kdc = self.exchanges.kdc;
        let last = self.exchanges.steps.last().map(|step| step.kind);
        let is_for_target =
            !matches!(last, Some(StepKind::ClientAs | StepKind::FrontAs | StepKind::S4u2Self));
        let target =
            self.outcome.spn.as_ref().filter(|_| is_for_target).and_then(|spn| kdc.service(spn).ok());
        let mut accounts =
            target.into_iter().chain(requesters.iter().filter_map(|name| self.find_account(name)));
        let fault = accounts.find_map(|account| {
            let mismatch = kdc.ticket_cipher(account).err()?;
            Some(ChainFault::NoCommonEncryptionType { account: account.name.clone(), mismatch })
        });
        fault.unwrap_or(ChainFault::OtherKdcRefusal(refusal))
    }
}
