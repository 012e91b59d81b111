//! The other values of the facts about clients, services and calls.

use std::collections::BTreeSet;

use super::Odds::{self, Common, Expected, Occasional, Rare, Remote, Usual};
use super::Trials;
use super::accounts::{OTHER_ACCOUNT, delegating_accounts, list_spn, serving_accounts};
use crate::call_chain::accounts::default_account;
use crate::call_chain::change::account_mut;
use crate::call_chain::checks::CheckedCall;
use crate::call_chain::route::CallRoute;
use crate::delegation::account::Account;
use crate::delegation::forwarded_tgt::TgtForwarding;
use crate::delegation::hop::{ClientSettings, FirstHop, ImpersonationLevel};
use crate::delegation::spn::{self, SpnParts};
use crate::delegation::trust::logon_name;
use crate::model::call::{
    Authentication, Call, CallAccount, CalledService, ProcessIdentity, SqlDriver, short_host_name,
};
use crate::model::fact::{ChainFact as Fact, FactOwner};
use crate::model::service_type::{AcceptedProtocols, ServiceType, SpnSuffix, TicketDecryptionAccount};
use crate::second_hop::names::full_name;

/// An address, a host name and a port that no estate has.
const OTHER_ADDRESS: &str = "192.0.2.255";
const OTHER_HOST: &str = "<other>";
const OTHER_PORT: u16 = 65_535;
/// The maximum number of SPNs whose host and port are tried for a call, and of domains for an account.
const MAX_CANDIDATES: usize = 6;

fn identity_of(account: &Account) -> ProcessIdentity {
    ProcessIdentity::DomainAccount { name: account.name.clone(), domain: None }
}

fn add_account(route: &mut CallRoute, account: &Account) {
    if route.directory.account(&account.name).is_none() {
        route.directory.accounts.push(account.clone());
    }
}

impl Trials<'_> {
    pub(super) fn try_call(&mut self, hop: usize) {
        let route = self.route;
        let (call, to) = (&route.legs[hop].call, route.endpoint(hop, self.placement));
        let mut attempt = |fact, odds, set: &dyn Fn(&mut Call)| {
            self.try_value(&FactOwner::Call(call.index_in_file), fact, odds, |route| {
                set(&mut route.legs[hop].call);
            });
        };
        let is_web_site = to.service.service_type.is_web_site();
        if hop == 0 && is_web_site {
            let is_in_zone = route.client.runs_linux() || !to.called_host(call).contains('.');
            attempt(Fact::AutomaticLogon, if is_in_zone { Remote } else { Usual }, &|call| {
                call.automatic_logon = Some(false);
            });
        }
        if hop > 0 {
            let is_program = route.legs[hop - 1].service.service_type.properties().can_call_with_own_account;
            for account in [CallAccount::OriginalCaller, CallAccount::OwnServiceAccount] {
                let odds = if is_program { Usual } else { Remote };
                attempt(Fact::CallAs, odds, &|call| call.calling_account = Some(account.clone()));
            }
        }
        let login = CallAccount::SqlLogin(OTHER_ACCOUNT.to_owned());
        let odds = if hop > 0 && to.type_info().has_sql_logins { Rare } else { Remote };
        attempt(Fact::CallAs, odds, &|call| call.calling_account = Some(login.clone()));
        let is_stated_by_client = hop == 0 && route.client.credentials.first_hop != FirstHop::Negotiate;
        for (_, protocol) in Authentication::NAMED {
            let is_offered =
                protocol != Authentication::CredSsp || to.type_info().credssp_spn_class.is_some();
            let odds = if is_offered && !is_stated_by_client { Rare } else { Remote };
            attempt(Fact::OfferedProtocol, odds, &|call| call.authentication = Some(protocol));
        }
        if matches!(to.type_info().spn_suffix, SpnSuffix::PortOnRequest(_)) {
            attempt(Fact::IncludePortInSpn, Remote, &|call| call.include_port_in_spn = true);
        }
        if to.type_info().runs_packages {
            attempt(Fact::ExecuteAs, Occasional, &|call| call.execute_as = true);
        }
        if to.type_info().has_sql_logins {
            let is_on_windows = call.driver == SqlDriver::Windows;
            for (_, driver) in SqlDriver::NAMED {
                let odds =
                    if driver == SqlDriver::SqlClientOnLinux && !is_on_windows { Usual } else { Remote };
                attempt(Fact::Driver, odds, &|call| call.driver = driver);
            }
        }
        self.try_host_names(hop);
    }

    fn try_host_names(&mut self, hop: usize) {
        let (call, to) = (&self.route.legs[hop].call, self.route.endpoint(hop, self.placement));
        let owner = FactOwner::Call(call.index_in_file);
        let spns = self.related_spns(hop);
        let listed = spns.iter().filter_map(|spn| Some(SpnParts::parse(spn)?.host.to_owned()));
        let own = [to.full_name(), short_host_name(&to.service.host).to_owned()];
        let other = [full_name(OTHER_HOST, to.dns_name), OTHER_ADDRESS.to_owned()];
        let hosts: BTreeSet<String> = listed.chain(own).chain(other).collect();
        let may_be_cname =
            CheckedCall::new(self.route, self.placement, self.outcome, hop).has_unresolved_alias();
        for host in hosts {
            self.try_value(&owner, Fact::Host, Common, |route| {
                route.legs[hop].call.target_host = Some(host.clone());
            });
            if may_be_cname {
                self.try_value(&owner, Fact::CnameOf, Usual, |route| {
                    route.legs[hop].call.cname_target = Some(host);
                });
            }
        }
    }

    /// Lists SPNs of the target's class that the accounts of a call have or may delegate to. They show what else
    /// the caller may ask for.
    fn related_spns(&self, hop: usize) -> Vec<String> {
        let (route, class) = (self.route, &self.route.legs[hop].service.service_class);
        let (servers, fronts) =
            (serving_accounts(route, self.placement, hop), delegating_accounts(route, self.placement, hop));
        let held = servers.iter().filter_map(|name| route.directory.account(name)).flat_map(|one| &one.spns);
        let listed = fronts
            .iter()
            .filter_map(|name| route.directory.account(name))
            .flat_map(|one| &one.allowed_to_delegate_to);
        let is_of_class =
            |spn: &&String| SpnParts::parse(spn).is_some_and(|parts| parts.class.eq_ignore_ascii_case(class));
        listed.chain(held).filter(is_of_class).take(MAX_CANDIDATES).cloned().collect()
    }

    pub(super) fn try_service(&mut self, hop: usize) {
        let service = &self.route.legs[hop].service;
        let row = service.service_type.properties();
        if service.identity_is_assumed {
            let is_fixed = row.ticket_decryption_account == TicketDecryptionAccount::Computer;
            for account in self.other_accounts(OTHER_ACCOUNT) {
                self.try_setting(hop, Fact::ServiceAccount, if is_fixed { Remote } else { Usual }, |route| {
                    add_account(route, &account);
                    route.legs[hop].service.identity_per_node = vec![identity_of(&account)];
                });
                if !is_fixed && self.judge.tries_faults_of_other_accounts() {
                    self.try_faults_of_account(hop, &account);
                }
            }
        }
        let spns = self.related_spns(hop);
        let lacks_port = self.route.endpoint(hop, self.placement).lacks_port(&self.route.legs[hop].call);
        let mut attempt = |fact, odds, set: &dyn Fn(&mut CalledService)| {
            self.try_setting(hop, fact, odds, |route| set(&mut route.legs[hop].service));
        };
        if service.identity_is_assumed {
            attempt(Fact::ServiceAccount, Remote, &|one| {
                one.identity_per_node = vec![ProcessIdentity::LocalService];
            });
        }
        for (_, accepted) in AcceptedProtocols::NAMED {
            let odds = match (service.service_type, accepted) {
                (ServiceType::ReportServer, AcceptedProtocols::Negotiate | AcceptedProtocols::Ntlm) => Usual,
                (kind, AcceptedProtocols::Ntlm) if kind.is_web_site() => Common,
                _ => Remote,
            };
            attempt(Fact::AcceptedProtocols, odds, &|one| one.accepted_protocols = Some(accepted));
        }
        if row.ticket_decryption_account == TicketDecryptionAccount::KernelMode {
            attempt(Fact::AppPoolCredentials, Usual, &|one| one.use_app_pool_credentials = Some(true));
            attempt(Fact::KernelMode, Common, &|one| one.use_kernel_mode = Some(false));
        }
        let listed = spns.iter().filter_map(|spn| SpnParts::parse(spn)?.port_or_instance.map(str::to_owned));
        let suffixes: BTreeSet<String> =
            listed.chain([OTHER_PORT.to_string(), OTHER_HOST.to_owned()]).collect();
        for suffix in suffixes.into_iter().filter(|_| row.spn_suffix != SpnSuffix::NoSuffix) {
            match suffix.parse() {
                Ok(port) => attempt(Fact::Port, if lacks_port { Expected } else { Common }, &|one| {
                    one.port = Some(port);
                }),
                Err(_) => {
                    attempt(Fact::Instance, Occasional, &|one| one.instance_name = Some(suffix.clone()));
                }
            }
        }
    }

    /// Tries a service that uses the key of an account which the estate does not give for it, with and without AES.
    fn try_faults_of_account(&mut self, hop: usize, account: &Account) {
        let use_key = |route: &mut CallRoute| {
            add_account(route, account);
            let service = &mut route.legs[hop].service;
            service.identity_per_node = vec![identity_of(account)];
            service.use_app_pool_credentials.get_or_insert(true);
            service.accepted_protocols.get_or_insert(service.service_type.properties().accepted_protocols);
        };
        if self.route.legs[hop].service.service_type.is_web_site() {
            self.try_setting(hop, Fact::ServiceAccount, Common, use_key);
        }

        let spn = self.outcome.hops[hop]
            .spn
            .clone()
            .filter(|spn| !self.route.states(&FactOwner::Spn(spn.clone()), Fact::SpnHolders));
        if !self.route.states(&FactOwner::Account(account.name.clone()), Fact::HasAesKeys) {
            self.try_setting(hop, Fact::ServiceAccount, Occasional, |route| {
                use_key(route);
                spn.iter().for_each(|spn| list_spn(route, &account.name, spn));
                account_mut(route, &account.name).has_aes_keys = false;
            });
        }
    }

    /// Tries a setting of a service. The SPNs that it registers by default follow its account and its port.
    fn try_setting(&mut self, hop: usize, fact: Fact, odds: Odds, set: impl FnOnce(&mut CallRoute)) {
        let placement = self.placement;
        let defaults = |route: &CallRoute| {
            let to = route.endpoint(hop, placement);
            let account = to.decrypting_account().filter(|key| !route.context.has_stated_spns(key));
            account.map(|account| (account, to.default_spns()))
        };
        let owner = FactOwner::Service(self.route.legs[hop].service.name.clone());
        self.try_value(&owner, fact, odds, |route| {
            if let Some((account, spns)) = defaults(route) {
                account_mut(route, &account)
                    .spns
                    .retain(|known| !spns.iter().any(|old| spn::same(old, known)));
            }
            set(route);
            if let Some((account, mut spns)) = defaults(route) {
                let is_searched = |spn: &String| route.states(&FactOwner::Spn(spn.clone()), Fact::SpnHolders);
                spns.retain(|spn| route.spn_owners(spn).1.is_empty() && !is_searched(spn));
                account_mut(route, &account).add_spns(spns);
            }
        });
    }

    /// Lists the accounts that a user or a service could have: one named `name` in each domain, and listed ones.
    fn other_accounts(&self, name: &str) -> Vec<Account> {
        let trusts = &self.route.trusts;
        let abroad =
            trusts.domain_names().skip(1).take(MAX_CANDIDATES).map(|domain| trusts.account_in(domain, name));
        let fresh = [name.to_owned()].into_iter().chain(abroad).map(|name| default_account(&name));
        fresh.chain(self.route.context.spare_accounts.iter().cloned()).collect()
    }

    pub(super) fn try_client(&mut self) {
        let (client, is_linux) = (&self.route.client, self.route.client.runs_linux());
        let owner = FactOwner::Client(client.name.clone());
        let is_browser = self.route.legs[0].service.service_type.is_web_site();
        let first_computer = self.route.endpoint(0, self.placement).computer.to_owned();
        self.try_value(&owner, Fact::Computer, Rare, |route| route.client.computer = first_computer);
        for account in self.other_accounts(logon_name(&client.credentials.user)) {
            self.try_value(&owner, Fact::User, Rare, |route| {
                add_account(route, &account);
                route.client.user = identity_of(&account);
            });
        }
        let mut attempt = |fact, odds, set: &dyn Fn(&mut ClientSettings)| {
            self.try_value(&owner, fact, odds, |route| set(&mut route.client.credentials));
        };
        // Windows 11 and Edge keep the TGT as they are installed, so these two defaults are wrong more often than not.
        let (on_linux, on_windows) = if is_linux { (Usual, Remote) } else { (Remote, Expected) };
        attempt(Fact::CredentialGuard, on_windows, &|one| one.credential_guard = true);
        attempt(Fact::ForwardsTicket, if is_linux || is_browser { Expected } else { Rare }, &|one| {
            one.tgt_forwarding = TgtForwarding::Never;
        });
        attempt(Fact::ForwardsTicket, on_linux, &|one| one.tgt_forwarding = TgtForwarding::Always);
        attempt(Fact::Forwardable, on_linux, &|one| one.asks_forwardable = false);
        for level in [ImpersonationLevel::Impersonate, ImpersonationLevel::Identify] {
            attempt(Fact::ImpersonationLevel, Remote, &|one| one.level = level);
        }
    }
}
