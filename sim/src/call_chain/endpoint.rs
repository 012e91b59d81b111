//! A service on one computer: the SPN that callers ask for, and the key that decrypts their tickets.

use std::net::IpAddr;

use crate::delegation::trust::Trusts;
use crate::model::call::{Call, CalledService, ProcessIdentity, SqlDriver, short_host_name};
use crate::model::service_type::{
    AcceptedProtocols, ServiceType, ServiceTypeProperties, SpnHost, SpnSuffix, TicketDecryptionAccount,
};
use crate::second_hop::names::full_name;

/// A service of a call chain, with the computer that it runs on and its account there.
#[derive(Debug, Clone, Copy)]
pub struct ServiceEndpoint<'a> {
    /// The service that is called.
    pub service: &'a CalledService,
    /// The computer that runs the service; for a clustered service, the owner node of its role.
    pub computer: &'a str,
    /// The account that the service runs as on this computer.
    pub identity: &'a ProcessIdentity,
    /// The DNS name of the computer's domain.
    pub dns_name: Option<&'a str>,
    /// The domains of the estate.
    pub(crate) trusts: &'a Trusts,
}

impl<'a> ServiceEndpoint<'a> {
    /// Creates the endpoint of a service on its own host. `own_domain` is the DNS name of the estate's domain.
    pub fn new(
        service: &'a CalledService,
        identity: &'a ProcessIdentity,
        own_domain: Option<&'a str>,
        trusts: &'a Trusts,
    ) -> Self {
        let dns_name = trusts.domain_of_host(&service.host).or(own_domain);
        ServiceEndpoint { service, computer: &service.host, identity, dns_name, trusts }
    }
}

impl ServiceEndpoint<'_> {
    /// Returns the properties that all services of this type share.
    pub fn type_info(&self) -> &'static ServiceTypeProperties {
        self.service.service_type.properties()
    }

    /// Returns the fully qualified name of the service's computer or network name.
    pub fn full_name(&self) -> String {
        full_name(&self.service.host, self.dns_name)
    }

    /// Returns the account of the computer that runs the service.
    pub fn computer_account(&self) -> String {
        self.trusts.computer_account(self.computer)
    }

    /// Returns the account of the service's computer or, in a cluster, of its network name.
    pub fn host_account(&self) -> String {
        self.trusts.computer_account(&self.service.host)
    }

    /// Whether the service runs under a domain account rather than a built-in account of its computer.
    pub fn has_domain_account(&self) -> bool {
        self.type_info().ticket_decryption_account != TicketDecryptionAccount::Computer
            && matches!(
                self.identity,
                ProcessIdentity::DomainAccount { .. } | ProcessIdentity::UnknownSqlAccount(_)
            )
    }

    /// Whether the service can have an account of its own, and the estate does not say which it has.
    pub fn has_assumed_account(&self) -> bool {
        self.service.identity_is_assumed
            && self.type_info().ticket_decryption_account != TicketDecryptionAccount::Computer
    }

    /// Whether a site under a domain account uses its computer's key only by the default of `useAppPoolCredentials`.
    pub fn may_use_pool_key(&self) -> bool {
        self.decrypts_in_kernel()
            && self.has_domain_account()
            && self.service.use_app_pool_credentials.is_none()
    }

    /// Whether the service can also run without IIS: on HTTP.sys, which has only the computer's key, or on Kestrel,
    /// which has only that of its account.
    pub fn may_lack_iis(&self) -> bool {
        self.service.service_type == ServiceType::AspNetCore
    }

    /// Whether the service is taken to use kernel mode only because the estate does not rule out Kestrel.
    pub fn may_be_kestrel(&self) -> bool {
        self.may_lack_iis() && self.may_use_pool_key() && self.service.use_kernel_mode.is_none()
    }

    /// Returns the authentication protocols that the service accepts.
    pub fn accepted_protocols(&self) -> AcceptedProtocols {
        let by_account =
            self.type_info().protocols_under_domain_account.filter(|_| self.has_domain_account());
        self.service.accepted_protocols.or(by_account).unwrap_or(self.type_info().accepted_protocols)
    }

    /// Whether IIS kernel mode decrypts the service's tickets with the computer's key (`chains:C-12`).
    pub fn decrypts_in_kernel(&self) -> bool {
        self.type_info().ticket_decryption_account == TicketDecryptionAccount::KernelMode
            && self.service.use_kernel_mode.unwrap_or(true)
            && !self.service.use_app_pool_credentials.unwrap_or(false)
    }

    /// Returns the account whose key decrypts the service's tickets, and which must therefore have its SPNs;
    /// `None` if there is none. In a cluster, the network name's account replaces the computer's
    /// (`delegation:D-36`).
    pub fn decrypting_account(&self) -> Option<String> {
        if self.type_info().ticket_decryption_account == TicketDecryptionAccount::Computer
            || self.decrypts_in_kernel()
        {
            return Some(self.host_account());
        }
        self.trusts.account_of(self.identity, &self.service.host)
    }

    /// Lists the accounts whose tickets the service can decrypt, [`Self::decrypting_account`] first.
    pub(super) fn decrypting_accounts(&self) -> Vec<String> {
        let mut keys = Vec::from_iter(self.decrypting_account());
        if self.service.role.is_some() && keys.contains(&self.host_account()) {
            keys.push(self.computer_account());
        }
        keys
    }

    /// Returns the account that the service uses toward the domain controller; `None` if it has none
    /// (`chains:C-02`).
    pub fn network_account(&self) -> Option<String> {
        match self.type_info().ticket_decryption_account {
            TicketDecryptionAccount::Computer => Some(self.computer_account()),
            _ => self.trusts.account_of(self.identity, self.computer),
        }
    }

    /// Returns the host name or IP address to which a call connects.
    pub fn called_host(&self, call: &Call) -> String {
        call.target_host.clone().unwrap_or_else(|| self.full_name())
    }

    /// Returns the SPN that a call requests; `None` for a call to an IP address.
    pub fn requested_spn(&self, call: &Call) -> Option<String> {
        let asks_for_instance = call.driver == SqlDriver::SqlClientOnLinux
            && !call.include_port_in_spn
            && self.service.instance_name.is_some();
        if asks_for_instance {
            return self.spn_without_port(call);
        }
        Some(self.format_spn(&self.spn_host(call)?, call.include_port_in_spn))
    }

    /// Returns the second SPN of a SQL Server, which has the name of its instance or no suffix. Returns `None` for
    /// other services, and where only the port tells the instance from others.
    pub fn spn_without_port(&self, call: &Call) -> Option<String> {
        let SpnSuffix::PortOrInstance(Some(default_port)) = self.type_info().spn_suffix else { return None };
        let start = format!("{}/{}", self.service.service_class, self.spn_host(call)?);
        match &self.service.instance_name {
            Some(instance) => Some(format!("{start}:{instance}")),
            None if self.service.port.is_none_or(|port| port == default_port) => Some(start),
            None => None,
        }
    }

    /// Whether the driver asks for the port of a named instance, and the estate does not show it (`chains:Y-30`).
    /// The name of the instance then stands in for it.
    pub fn lacks_port(&self, call: &Call) -> bool {
        self.type_info().has_sql_logins
            && self.service.instance_name.is_some()
            && self.service.port.is_none()
            && call.driver != SqlDriver::SqlClientOnLinux
    }

    /// Returns the service's SPN for its fully qualified host name.
    pub fn canonical_spn(&self) -> String {
        self.format_spn(&self.full_name(), false)
    }

    /// Returns the SPN that a caller requests for this service when it uses CredSSP (`chains:C-46`).
    pub(super) fn credssp_spn(&self, call: &Call) -> Option<String> {
        match self.type_info().credssp_spn_class {
            Some(class) => Some(format!("{class}/{}", self.spn_host(call)?)),
            None => self.requested_spn(call),
        }
    }

    /// Returns the SPN of the SQL Server Browser service, which a call to a named instance without a port
    /// needs first (`chains:C-62`).
    pub(super) fn browser_spn(&self, call: &Call) -> Option<String> {
        let is_needed = self.service.instance_name.is_some() && self.service.port.is_none();
        Some(format!(
            "{}/{}",
            self.type_info().sql_browser_spn_class.filter(|_| is_needed)?,
            self.spn_host(call)?
        ))
    }

    /// The SPNs that the service registers by itself.
    pub(super) fn default_spns(&self) -> Vec<String> {
        let Some(class) = self.type_info().self_registered_spn_class.filter(|_| !self.service.is_listener)
        else {
            return Vec::new();
        };
        let full = self.full_name();
        let mut spns = match self.type_info().spn_host {
            SpnHost::FullyQualified => {
                let instance = self.service.instance_name.as_ref().map(|name| format!(":{name}"));
                vec![self.canonical_spn(), format!("{class}/{full}{}", instance.unwrap_or_default())]
            }
            _ => vec![format!("{class}/{}", short_host_name(&full)), format!("{class}/{full}")],
        };
        spns.dedup();
        spns
    }

    fn spn_host(&self, call: &Call) -> Option<String> {
        let typed = self.called_host(call);
        let resolved = if call.driver == SqlDriver::Jdbc { &None } else { &call.cname_target };
        // Only SQL drivers look up the name of an address (`chains:Y-38`).
        let has_reverse_name = self.type_info().has_sql_logins && resolved.is_some();
        if typed.parse::<IpAddr>().is_ok() && !has_reverse_name {
            return None;
        }
        Some(match (self.type_info().spn_host, resolved) {
            (SpnHost::CnameTarget | SpnHost::FullyQualified, Some(canonical)) => {
                full_name(canonical, self.dns_name)
            }
            (SpnHost::FullyQualified, None) => full_name(&typed, self.dns_name),
            (SpnHost::AsTyped, _) | (SpnHost::CnameTarget, None) => typed,
        })
    }

    fn format_spn(&self, host: &str, includes_port: bool) -> String {
        let CalledService { port, instance_name: instance, service_class, .. } = self.service;
        let text = |port: u16| port.to_string();
        let suffix = match self.type_info().spn_suffix {
            SpnSuffix::NoSuffix => None,
            SpnSuffix::PortOnRequest(default) => includes_port.then(|| text(port.unwrap_or(default))),
            SpnSuffix::PortOrInstance(default) => {
                port.map(text).or_else(|| instance.clone()).or_else(|| default.map(text))
            }
            SpnSuffix::InstanceName => instance.clone(),
        };
        match suffix {
            Some(suffix) => format!("{service_class}/{host}:{suffix}"),
            None => format!("{service_class}/{host}"),
        }
    }
}
