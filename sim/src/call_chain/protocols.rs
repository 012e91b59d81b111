//! The logon at the target of a call: within one computer, or with Kerberos, NTLM or CredSSP.

use super::assumption::ChainAssumption;
use super::connect::{Connection, Failure};
use super::fault::{Fault, MissingTicket, NoKerberos, NtlmBar, Uncertainty};
use super::logon::{Credential, Logon};
use super::outcome::{ChainVerdict, HopProtocol};
use crate::delegation::directory::Owner;
use crate::delegation::forwarded_tgt::{Forwarding, Withheld};
use crate::delegation::hop;
use crate::delegation::kdc::Kdc;
use crate::delegation::policy::NtlmPolicy;
use crate::delegation::step::StepKind;
use crate::delegation::ticket::{Target, Ticket};
use crate::model::call::{Authentication, Identity, short_name};
use crate::model::service_type::Accepts;

impl Connection<'_> {
    /// A password or a forwarded TGT stays with the session. The caller's service ticket does not
    /// (KB2005838).
    pub(super) fn within_computer(&mut self, logon: &Logon) -> Logon {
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

    pub(super) fn with_password(
        &mut self,
        account: &str,
        client: &hop::Client,
    ) -> Result<Credential, Failure> {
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
    pub(super) fn with_credssp(
        &mut self,
        account: &str,
        credential: &Credential,
    ) -> Result<Credential, Failure> {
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
        // Policy lets the password go only to a server that Kerberos has identified, unless it is called by
        // address.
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
        self.assume_kernel_mode();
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
            if let (Identity::Domain { name, .. }, true) = (self.to.identity, self.to.decrypts_in_kernel()) {
                self.assume_if_unlisted(name, ChainAssumption::NoFurtherSpns);
            }
            self.assume_kernel_mode();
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

    /// Under a domain account, this default decides which account must have the SPN (`chains:C-12`).
    fn assume_kernel_mode(&mut self) {
        let to = self.to;
        if to.decrypts_in_kernel() && to.has_domain_account() && to.service.use_app_pool_credentials.is_none()
        {
            self.assumptions.push(ChainAssumption::KernelMode(to.service.name.clone()));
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
}
