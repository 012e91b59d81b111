//! One call of a chain: chooses the account and the protocol, and logs on at the target.

use std::collections::BTreeSet;

use super::assumption::ChainAssumption;
use super::endpoint::Endpoint;
use super::fault::{Cause, Fault, MissingTicket, NoKerberos, NtlmBar, Uncertainty};
use super::logon::{Credential, Logon, Principal, PrincipalAccount};
use super::outcome::{ChainVerdict, HopOutcome, HopProtocol};
use super::route::Route;
use crate::delegation::account::Account;
use crate::delegation::directory::Owner;
use crate::delegation::exchanges::Exchanges;
use crate::delegation::forwarded_tgt::{Forwarding, Withheld};
use crate::delegation::hop::{self, FirstHop};
use crate::delegation::kdc::Kdc;
use crate::delegation::mode::Mode;
use crate::delegation::policy::NtlmPolicy;
use crate::delegation::refusal::{KrbError, Refusal};
use crate::delegation::step::StepKind;
use crate::delegation::ticket::{Target, Ticket};
use crate::model::call::{ActsAs, Authentication, Call, Identity, short_name};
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
                // On a client, the program and the computer decide what is forwarded, whichever account is typed in.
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
        // A linked server passes a SQL login on. Anything else is opened with the service's account (`chains:C-30`).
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

    /// A password or a forwarded TGT stays with the session. The caller's service ticket does not (KB2005838).
    fn within_computer(&mut self, logon: &Logon) -> Logon {
        let host = self.to.typed_host(self.call);
        let is_alias = self.call.host.is_some()
            && self.outcome.spn.is_some()
            && ![self.to.computer, &self.to.service.host, "localhost"]
                .iter()
                .any(|own| short_name(own).eq_ignore_ascii_case(short_name(&host)));
        self.assumptions.extend(is_alias.then(|| ChainAssumption::LoopbackAllowed(host.clone())));
        let name = logon.principal.name.as_str();
        self.exchanges.accepted(
            StepKind::BackLocal,
            [name, &host, name],
            &["chains:C-13", "delegation:D-01"],
        );
        (self.outcome.spn, self.outcome.protocol) = (None, HopProtocol::Ntlm);
        logon.holding(match &logon.credential {
            // From here on the service's own libraries decide about forwarding, not the client program.
            Credential::Password(client) => Credential::Password(hop::Client {
                forwarding: Forwarding::IfTrusted,
                level: hop::ImpersonationLevel::Delegate,
                ..client.clone()
            }),
            Credential::ForwardedTgt(tgt) => Credential::ForwardedTgt(tgt.clone()),
            Credential::ServiceTicket(..) | Credential::Nothing(_) => {
                Credential::Nothing(MissingTicket::LocalCall)
            }
        })
    }

    fn with_password(&mut self, account: &str, client: &hop::Client) -> Result<Credential, Failure> {
        let spn = match self.kerberos_spn() {
            Ok(spn) => spn,
            Err(reason) => return self.with_ntlm(account, reason),
        };
        let [sign_in, request] = match self.from {
            None => [StepKind::ClientAs, StepKind::ClientTgs],
            Some(_) => [StepKind::FrontAs, StepKind::FrontTgs],
        };
        let tgt = self.exchanges.tgt(sign_in, account, client.asks_forwardable);
        let tgt = tgt.map_err(|refusal| self.refused_by_kdc(refusal, &[account]))?;
        let ticket =
            match (self.exchanges.service_ticket(request, account, &tgt, &spn), self.spn_problem(&spn)) {
                (Ok(ticket), _) => ticket,
                (Err(_), Some(reason)) => return self.with_ntlm(account, reason),
                (Err(refusal), None) => return Err(self.refused_by_kdc(refusal, &[account])),
            };
        self.present(account, &ticket)?;
        Ok(self.send_tgt(&tgt, ticket, client))
    }

    fn with_ntlm(&mut self, account: &str, reason: NoKerberos) -> Result<Credential, Failure> {
        let is_protected = self.account(account).is_some_and(|account| account.protected);
        let bar = self.ntlm_bar().or(is_protected.then_some(NtlmBar::ProtectedUser));
        let host = self.to.typed_host(self.call);
        if !matches!(bar, Some(NtlmBar::Caller | NtlmBar::Service)) {
            self.outcome.protocol = HopProtocol::Ntlm;
            // `bar` already tells whether it succeeds; the exchange is recorded for the trace.
            self.exchanges.ntlm(account, &host, &["delegation:D-40"]).ok();
        }
        if let Some(bar) = bar {
            let causes = vec![self.here(Fault::NoKerberos(reason)), self.here(Fault::NtlmBarred(bar))];
            return Err(Failure { verdict: ChainVerdict::Refused, causes });
        }
        if reason == NoKerberos::ByAddress && self.to.row().credssp_class.is_some() {
            self.assumptions.push(ChainAssumption::TrustedHost(host));
        }
        self.outcome.rules.extend(Fault::NoKerberos(reason.clone()).rules());
        Ok(Credential::Nothing(MissingTicket::Ntlm(reason)))
    }

    /// CredSSP authenticates the server, and then sends it the password (`chains:C-45`, `C-46`).
    fn with_credssp(&mut self, account: &str, credential: &Credential) -> Result<Credential, Failure> {
        self.outcome.protocol = HopProtocol::CredSsp;
        self.outcome.spn = self.to.credssp_spn(self.call);
        self.outcome.rules.extend(["chains:C-45", "chains:C-46"]);
        self.assumptions.push(ChainAssumption::CredSspEnabled(self.to.service.name.clone()));
        let Credential::Password(client) = credential else {
            return Err(self.refused(Fault::NoPasswordForCredSsp));
        };
        if self.account(account).is_some_and(|account| account.protected) {
            return Err(self.refused(Fault::Protected { account: account.to_owned() }));
        }
        let server_only = hop::Client { forwarding: Forwarding::Never, ..client.clone() };
        // Policy lets the password go only to a server that Kerberos has identified, unless it is called by address.
        let problem = self.outcome.spn.as_ref().and_then(|spn| self.spn_problem(spn));
        if let Some(reason) = problem {
            return Err(self.refused(Fault::NoKerberos(reason)));
        }
        let authenticated = self.with_password(account, &server_only);
        self.outcome.protocol = HopProtocol::CredSsp;
        authenticated.map(|_| Credential::Password(hop::Client::new(account)))
    }

    /// Hands a ticket to the target.
    pub(super) fn present(&mut self, holder: &str, ticket: &Ticket) -> Result<(), Failure> {
        let Target::Account(owner) = &ticket.target else {
            unreachable!("a service ticket is for an account")
        };
        let (keys, to) = (self.to.keys(), self.to);
        let kind = if self.from.is_none() { StepKind::FrontAccept } else { StepKind::BackAccept };
        let accepted = self.exchanges.present(kind, holder, ticket, &keys);
        self.assume_spns(owner, &ticket.service);
        if to.decrypts_in_kernel() && to.has_domain_account() && to.service.use_app_pool_credentials.is_none()
        {
            self.assumptions.push(ChainAssumption::KernelMode(to.service.name.clone()));
        }
        accepted.map_err(|_| match to.identity {
            Identity::NotStated(_) => self.uncertain(Uncertainty::AccountNotStated(to.service.name.clone())),
            _ => {
                self.assume_identity(to);
                self.refused(Fault::WrongKey { owner: owner.clone(), key: keys[0].clone() })
            }
        })
    }

    /// Sends a TGT along with the ticket, if the caller is able and willing to.
    pub(super) fn send_tgt(&mut self, tgt: &Ticket, ticket: Ticket, client: &hop::Client) -> Credential {
        if let Some(reason) = Withheld::of(client, tgt, &ticket) {
            return Credential::ServiceTicket(ticket, Some(reason));
        }
        if self.from.is_none() && client.forwarding == Forwarding::IfTrusted {
            self.assumptions.push(ChainAssumption::ForwardsTgt(self.route.client.name.clone()));
        }
        self.outcome.rules.extend((client.forwarding == Forwarding::Always).then_some("chains:C-52"));
        match self.exchanges.forwarded_tgt(tgt) {
            Ok(forwarded) => Credential::ForwardedTgt(forwarded),
            Err(_) => Credential::ServiceTicket(ticket, Some(Withheld::NotForwardable)),
        }
    }

    /// The SPN to request a ticket for, or the reason why the caller does not try Kerberos.
    pub(super) fn kerberos_spn(&mut self) -> Result<String, NoKerberos> {
        if self.to.accepts() == Accepts::Ntlm {
            if self.to.service.accepts.is_none() {
                self.assumptions.push(ChainAssumption::AcceptsOnlyNtlm(self.to.service.name.clone()));
                self.outcome.rules.push("chains:C-60");
            }
            return Err(NoKerberos::ServiceAcceptsNtlm);
        }
        if self.offered() == Authentication::Ntlm {
            return Err(NoKerberos::CallerOffersNtlm);
        }
        let spn = self.outcome.spn.clone().ok_or(NoKerberos::ByAddress)?;
        let key = self.to.key_account().ok_or(NoKerberos::ServiceHasNoKey)?;
        self.outcome.rules.extend(self.call.cname_of.as_ref().map(|_| "chains:C-11"));
        if self.spn_problem(&spn).is_some() {
            self.assume_if_unlisted(&key, ChainAssumption::NoFurtherSpns);
        }
        Ok(spn)
    }

    /// The reason why the domain controller issues no ticket for an SPN.
    pub(super) fn spn_problem(&self, spn: &str) -> Option<NoKerberos> {
        let Kdc { directory, mode, .. } = self.exchanges.kdc;
        match directory.owner(spn, mode) {
            Owner::Nobody => Some(NoKerberos::SpnNotRegistered),
            Owner::Several => Some(NoKerberos::SpnDuplicate(self.route.owners_of(spn).1)),
            Owner::One(_) | Owner::ByHost(_) => None,
        }
    }

    pub(super) fn ntlm_bar(&self) -> Option<NtlmBar> {
        if self.offered() == Authentication::Kerberos {
            Some(NtlmBar::Caller)
        } else if self.to.accepts() == Accepts::Kerberos {
            Some(NtlmBar::Service)
        } else {
            (self.route.policy.ntlm == NtlmPolicy::Blocked).then_some(NtlmBar::Domain)
        }
    }

    fn offered(&self) -> Authentication {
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

    /// A computer's `HOST/` SPNs go without saying; those that a service registers are named.
    fn assume_spns(&mut self, owner: &str, spn: &str) {
        let is_default = self.to.default_spns().iter().any(|default| default.eq_ignore_ascii_case(spn));
        if is_default && !self.route.context.states_spns_of(owner) {
            let (account, service) = (owner.to_owned(), self.to.service.name.clone());
            self.assumptions.push(ChainAssumption::HasSpns { account, service });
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
