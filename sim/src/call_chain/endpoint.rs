//! A service on one computer: the SPN that callers ask for, and the key that decrypts their tickets.

use std::net::IpAddr;

use crate::model::call::{Call, CalledService, Identity, computer_account, short_name};
use crate::model::service_type::{Accepts, ServiceTypeRow, SpnHost, SpnSuffix, TicketKey};
use crate::second_hop::names::full_name;

/// A service at the place where it runs.
#[derive(Debug, Clone, Copy)]
pub struct Endpoint<'a> {
    /// The service.
    pub service: &'a CalledService,
    /// Its computer, or the owner node of its role.
    pub computer: &'a str,
    /// Its account there.
    pub identity: &'a Identity,
    /// The DNS name of the domain.
    pub dns_name: Option<&'a str>,
}

impl Endpoint<'_> {
    /// The facts about its type.
    pub fn row(&self) -> &'static ServiceTypeRow {
        self.service.service_type.row()
    }

    /// The full name of its computer or network name.
    pub fn full_name(&self) -> String {
        full_name(&self.service.host, self.dns_name)
    }

    /// Whether its process runs under a domain account rather than under an identity of the computer.
    pub fn has_domain_account(&self) -> bool {
        self.row().key != TicketKey::Computer
            && matches!(self.identity, Identity::Domain { .. } | Identity::NotStated(_))
    }

    /// The protocols that it accepts.
    pub fn accepts(&self) -> Accepts {
        let by_account = self.row().accepts_under_domain_account.filter(|_| self.has_domain_account());
        self.service.accepts.or(by_account).unwrap_or(self.row().accepts)
    }

    /// Whether the kernel decrypts its tickets with the computer's key (`chains:C-12`).
    pub fn decrypts_in_kernel(&self) -> bool {
        self.row().key == TicketKey::KernelMode
            && self.service.use_kernel_mode.unwrap_or(true)
            && !self.service.use_app_pool_credentials.unwrap_or(false)
    }

    /// The account that must have its SPNs; `None` if it has no key. In a cluster, the computer object of the
    /// network name takes the place of the computer (`delegation:D-36`).
    pub fn key_account(&self) -> Option<String> {
        if self.row().key == TicketKey::Computer || self.decrypts_in_kernel() {
            return Some(computer_account(&self.service.host));
        }
        self.identity.account_on(&self.service.host)
    }

    /// The accounts whose tickets it can decrypt, [`Self::key_account`] first.
    pub(super) fn keys(&self) -> Vec<String> {
        let mut keys = Vec::from_iter(self.key_account());
        if self.service.role.is_some() && keys.contains(&computer_account(&self.service.host)) {
            keys.push(computer_account(self.computer));
        }
        keys
    }

    /// The account under which it talks to the domain controller; `None` if it has none (`chains:C-02`).
    pub fn network_account(&self) -> Option<String> {
        match self.row().key {
            TicketKey::Computer => Some(computer_account(self.computer)),
            _ => self.identity.account_on(self.computer),
        }
    }

    /// The name or address that a call uses.
    pub fn typed_host(&self, call: &Call) -> String {
        call.host.clone().unwrap_or_else(|| self.full_name())
    }

    /// The SPN that a call asks for; `None` for a call to an IP address.
    pub fn spn(&self, call: &Call) -> Option<String> {
        Some(self.spn_of_host(&self.spn_host(call)?, call.include_port_in_spn))
    }

    /// The SPN for the full name of its host.
    pub fn spn_by_name(&self) -> String {
        self.spn_of_host(&self.full_name(), false)
    }

    /// The SPN that a call with CredSSP asks for (`chains:C-46`).
    pub(super) fn credssp_spn(&self, call: &Call) -> Option<String> {
        match self.row().credssp_class {
            Some(class) => Some(format!("{class}/{}", self.spn_host(call)?)),
            None => self.spn(call),
        }
    }

    /// The SPN of the browser service, which a call to a named instance without a port needs first
    /// (`chains:C-62`).
    pub(super) fn browser_spn(&self, call: &Call) -> Option<String> {
        let is_needed = self.service.instance.is_some() && self.service.port.is_none();
        Some(format!("{}/{}", self.row().browser_class.filter(|_| is_needed)?, self.spn_host(call)?))
    }

    /// The SPNs that the service registers by itself.
    pub(super) fn default_spns(&self) -> Vec<String> {
        let Some(class) = self.row().registers.filter(|_| !self.service.is_listener) else {
            return Vec::new();
        };
        let full = self.full_name();
        let mut spns = match self.row().spn_host {
            SpnHost::FullName => {
                let instance = self.service.instance.as_ref().map(|name| format!(":{name}"));
                vec![self.spn_by_name(), format!("{class}/{full}{}", instance.unwrap_or_default())]
            }
            _ => vec![format!("{class}/{}", short_name(&full)), format!("{class}/{full}")],
        };
        spns.dedup();
        spns
    }

    fn spn_host(&self, call: &Call) -> Option<String> {
        let typed = self.typed_host(call);
        if typed.parse::<IpAddr>().is_ok() {
            return None;
        }
        Some(match (self.row().spn_host, &call.cname_of) {
            (SpnHost::Canonical | SpnHost::FullName, Some(canonical)) => full_name(canonical, self.dns_name),
            (SpnHost::FullName, None) => full_name(&typed, self.dns_name),
            (SpnHost::AsTyped, _) | (SpnHost::Canonical, None) => typed,
        })
    }

    fn spn_of_host(&self, host: &str, includes_port: bool) -> String {
        let CalledService { port, instance, service_class, .. } = self.service;
        let text = |port: u16| port.to_string();
        let suffix = match self.row().spn_suffix {
            SpnSuffix::Never => None,
            SpnSuffix::PortOnRequest(default) => includes_port.then(|| text(port.unwrap_or(default))),
            SpnSuffix::PortOrInstance(default) => {
                port.map(text).or_else(|| instance.clone()).or_else(|| default.map(text))
            }
            SpnSuffix::Instance => instance.clone(),
        };
        match suffix {
            Some(suffix) => format!("{service_class}/{host}:{suffix}"),
            None => format!("{service_class}/{host}"),
        }
    }
}
