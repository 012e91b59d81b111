//! One call of a chain: chooses the account that connects, and the way in which it logs on.

use std::collections::BTreeSet;

use super::assumption::ChainAssumption;
use super::endpoint::Endpoint;
use super::fault::{Cause, Fault, MissingTicket, Uncertainty};
use super::logon::{Credential, Logon, Principal, PrincipalAccount};
use super::outcome::{ChainVerdict, HopOutcome, HopProtocol};
use super::route::Route;
use crate::delegation::account::Account;
use crate::delegation::exchanges::Exchanges;
use crate::delegation::hop::FirstHop;
use crate::delegation::kdc::Kdc;
use crate::delegation::mode::Mode;
use crate::delegation::refusal::{KrbError, Refusal};
use crate::delegation::step::StepKind;
use crate::model::call::{ActsAs, Authentication, Call, short_name};
use crate::model::service_type::{Accepts, TicketKey};
use crate::second_hop::placement::Placement;

/// The end of a chain before its last service has accepted a logon.
pub(super) struct Failure {
    pub(super) verdict: ChainVerdict,
    pub(super) causes: Vec<Cause>,
}

/// A call in progress.
pub(super) struct Connection<'a> {
    pub(super) route: &'a Route,
    pub(super) index: usize,
    pub(super) call: &'a Call,
    /// The service that calls; `None` for the client.
    pub(super) from: Option<Endpoint<'a>>,
    pub(super) to: Endpoint<'a>,
    pub(super) exchanges: Exchanges<'a>,
    pub(super) outcome: HopOutcome,
    pub(super) assumptions: Vec<ChainAssumption>,
}

impl<'a> Connection<'a> {
    pub(super) fn new(route: &'a Route, placement: &Placement, mode: Mode, index: usize) -> Self {
        let from = index.checked_sub(1).map(|before| route.endpoint(before, placement));
        let (to, call) = (route.endpoint(index, placement), &route.legs[index].call);
        let from_computer = from.map_or(route.client.computer.as_str(), |from| from.computer);
        let outcome = HopOutcome {
            is_local: short_name(from_computer).eq_ignore_ascii_case(short_name(to.computer)),
            from_computer: from_computer.to_owned(),
            to_computer: to.computer.to_owned(),
            spn: to.spn(call),
            protocol: HopProtocol::None,
            mechanism: None,
            arrives_as: None,
            rules: Vec::new(),
            steps: Vec::new(),
        };
        let exchanges = Exchanges::new(Kdc { directory: &route.directory, mode, policy: route.policy });
        Connection { route, index, call, from, to, exchanges, outcome, assumptions: Vec::new() }
    }

    /// Makes the call for the session `incoming`, and returns the session at the target.
    pub(super) fn open(&mut self, incoming: Logon) -> Result<Logon, Failure> {
        let logon = self.acting_logon(incoming)?;
        let is_scoped = self.to.service.role.is_some() && self.to.row().is_scoped_to_network_name;
        if is_scoped && self.call.host.as_deref().is_some_and(|host| self.route.context.is_node(host)) {
            return Err(self.refused(Fault::CalledByNodeName));
        }
        let arrived = self.authenticate(&logon)?;
        let local_name = logon.principal.local_name.filter(|_| self.outcome.is_local);
        self.outcome.arrives_as = Some(local_name.unwrap_or(logon.principal.name));
        Ok(arrived)
    }

    pub(super) fn finish(mut self, assumptions: &mut BTreeSet<ChainAssumption>) -> HopOutcome {
        assumptions.extend(self.assumptions);
        let rules = &mut self.outcome.rules;
        rules.extend(self.exchanges.steps.iter().flat_map(|step| &step.rules));
        rules.sort_unstable();
        rules.dedup();
        HopOutcome { steps: self.exchanges.steps, ..self.outcome }
    }

    /// The session under which the call is made.
    fn acting_logon(&mut self, incoming: Logon) -> Result<Logon, Failure> {
        let (from, call) = (self.from, self.call);
        let from = match (&call.acts_as, from) {
            (Some(ActsAs::SqlLogin(name)), _) => return Ok(Logon::with_password(Principal::sql_login(name))),
            (Some(ActsAs::WindowsLogin(identity)), _) => {
                let computer = &self.outcome.from_computer;
                let principal = Principal::of(self.route, identity, computer, ChainVerdict::AsStoredLogin);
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
        let impersonates =
            call.acts_as.as_ref().map_or(from.row().impersonates, |acts| *acts == ActsAs::Caller);
        if call.acts_as.is_none() {
            let default = if impersonates {
                ChainAssumption::Impersonates
            } else {
                ChainAssumption::DoesNotImpersonate
            };
            self.assumptions.push(default(from.service.name.clone()));
        }
        // A linked server passes a SQL login on. Anything else is opened with the service's account
        // (`chains:C-30`).
        let is_stuck =
            incoming.principal.account == PrincipalAccount::SqlLogin && !self.to.row().has_sql_logins;
        if !impersonates || is_stuck {
            self.assume_identity(from);
            self.outcome.rules.extend(if is_stuck { ["chains:C-30"] } else { ["delegation:D-42"] });
            self.outcome.rules.push("chains:C-02");
            let principal = Principal::of(self.route, from.identity, from.computer, ChainVerdict::AsService);
            return Ok(Logon::with_password(principal));
        }
        if !incoming.may_impersonate {
            return Err(self.fall_back(vec![Cause { hop: self.index - 1, fault: Fault::NoImpersonation }]));
        }
        Ok(incoming)
    }

    fn authenticate(&mut self, logon: &Logon) -> Result<Logon, Failure> {
        let is_sql_login = logon.principal.account == PrincipalAccount::SqlLogin;
        if is_sql_login || self.to.accepts() == Accepts::None {
            self.outcome.spn = None;
            self.outcome.rules.push(if is_sql_login { "chains:C-31" } else { "chains:C-70" });
            return Ok(logon.holding(Credential::Nothing(MissingTicket::NoWindowsLogon)));
        }
        if self.outcome.is_local && self.offered() != Authentication::CredSsp {
            return Ok(self.within_computer(logon));
        }
        self.outcome.rules.extend(self.to.row().rules);
        let account = match &logon.principal.account {
            PrincipalAccount::Domain(account) => account,
            PrincipalAccount::LocalService => {
                return Err(self.fall_back(vec![self.here(Fault::NoDomainIdentity)]));
            }
            PrincipalAccount::LocalUser | PrincipalAccount::SqlLogin => {
                self.outcome.protocol = HopProtocol::Ntlm;
                return Err(self.uncertain(Uncertainty::LocalAccount(logon.principal.name.clone())));
            }
        };
        self.outcome.protocol = HopProtocol::Kerberos;
        if self.account(account).is_some_and(Account::is_disabled) {
            return Err(self.refused(Fault::Disabled { account: account.clone() }));
        }
        self.require_read(self.to.key_account())?;
        let credential = match (&logon.credential, self.from) {
            _ if self.offered() == Authentication::CredSsp => {
                self.with_credssp(account, &logon.credential)?
            }
            (Credential::Password(client), _) => self.with_password(account, client)?,
            (credential, Some(from)) => self.delegate(from, account, credential)?,
            (_, None) => unreachable!("a client has its password"),
        };
        Ok(logon.holding(credential))
    }

    pub(super) fn offered(&self) -> Authentication {
        self.call.authentication.unwrap_or(match (self.from, self.route.client.credentials.first_hop) {
            (None, FirstHop::Kerberos) => Authentication::Kerberos,
            (None, FirstHop::Ntlm) => Authentication::Ntlm,
            _ => Authentication::Negotiate,
        })
    }

    pub(super) fn account(&self, name: &str) -> Option<&'a Account> {
        self.route.directory.account(name)
    }

    /// Stops at an account whose settings an import could not read.
    pub(super) fn require_read(&self, account: Option<String>) -> Result<(), Failure> {
        let context = &self.route.context;
        match account.filter(|account| context.directory_is_partial && !context.lists(account)) {
            Some(account) => Err(self.uncertain(Uncertainty::AccountNotRead(account))),
            None => Ok(()),
        }
    }

    pub(super) fn assume_identity(&mut self, endpoint: Endpoint<'_>) {
        if endpoint.service.identity_is_assumed && endpoint.row().key != TicketKey::Computer {
            self.assumptions.push(ChainAssumption::RunsAsComputer(endpoint.service.name.clone()));
        }
    }

    pub(super) fn assume_if_unlisted(&mut self, account: &str, assumption: fn(String) -> ChainAssumption) {
        if !self.route.context.lists(account) {
            self.assumptions.push(assumption(account.to_owned()));
        }
    }

    pub(super) fn here(&self, fault: Fault) -> Cause {
        Cause { hop: self.index, fault }
    }

    pub(super) fn refused(&self, fault: Fault) -> Failure {
        Failure { verdict: ChainVerdict::Refused, causes: vec![self.here(fault)] }
    }

    pub(super) fn uncertain(&self, uncertainty: Uncertainty) -> Failure {
        Failure { verdict: ChainVerdict::Unknown, causes: vec![self.here(Fault::Uncertain(uncertainty))] }
    }

    /// A refusal that NTLM does not follow. `requesters` are the accounts that took part besides the target.
    pub(super) fn refused_by_kdc(&mut self, refusal: Refusal, requesters: &[&str]) -> Failure {
        if refusal.krb_error() != Some(KrbError::KDC_ERR_ETYPE_NOSUPP) {
            return self.refused(Fault::Other(refusal));
        }
        self.assumptions
            .extend(self.route.policy.kdc_update.is_none().then_some(ChainAssumption::NewestKdcUpdate));
        let kdc = self.exchanges.kdc;
        let last = self.exchanges.steps.last().map(|step| step.kind);
        let is_for_target =
            !matches!(last, Some(StepKind::ClientAs | StepKind::FrontAs | StepKind::S4u2Self));
        let target =
            self.outcome.spn.as_ref().filter(|_| is_for_target).and_then(|spn| kdc.service(spn).ok());
        let mut accounts = target.into_iter().chain(requesters.iter().filter_map(|name| self.account(name)));
        let fault = accounts.find_map(|account| {
            let mismatch = kdc.ticket_cipher(account).err()?;
            Some(Fault::NoEncryptionType { account: account.name.clone(), mismatch })
        });
        self.refused(fault.unwrap_or(Fault::Other(refusal)))
    }
}
