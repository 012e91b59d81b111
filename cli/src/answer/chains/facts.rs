//! The facts about a chain of calls in words. Each has one row: its default, its other value, and the command
//! that tells which is true.

use callboard_diagnosis::reference::symptoms::describe_state;
use callboard_sim::call_chain::{DecidingDefault, OTHER_ACCOUNT, ServiceEndpoint};
use callboard_sim::delegation::account::Account;
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::delegation::policy::KdcUpdate;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::call::{Authentication, CallAccount, CalledService, ProcessIdentity, SqlDriver};
use callboard_sim::model::fact::{ChainFact as Fact, FactOwner};
use callboard_sim::model::service_type::{AcceptedProtocols, ServiceType, SpnSuffix};
use callboard_text::phrases::{display_host, quoted_name};
use callboard_validator::document::keys::Key;

use super::checks::{Check, Subject};
use super::wording::{CallChainDescriber, display_caller, truncate_identifier};
use crate::json::chains::ChainDefaultV1;

/// One fact of one chain in words.
pub(super) struct Row {
    /// The default, for a chain that has it.
    pub(super) assumed: String,
    /// The other value, for a chain that was given one.
    pub(super) otherwise: String,
    pub(super) check: Check,
}

fn row(assumed: impl Into<String>, otherwise: impl Into<String>, check: Check) -> Row {
    Row { assumed: assumed.into(), otherwise: otherwise.into(), check }
}

impl CallChainDescriber<'_> {
    pub(super) fn describe_fact(self, owner: &FactOwner, fact: Fact) -> Row {
        let row = Subject::new(self, owner).row(fact);
        Row { check: row.check.traceable(self.call_route), ..row }
    }

    pub(super) fn describe_default(self, default: &DecidingDefault) -> ChainDefaultV1 {
        let plain = self.describe_default_without_key(default);
        ChainDefaultV1 { assumed: format!("{} (`{}`)", plain.assumed, plain.key), ..plain }
    }

    pub(super) fn describe_default_without_key(self, default: &DecidingDefault) -> ChainDefaultV1 {
        let Row { mut assumed, check, .. } = self.describe_fact(&default.owner, default.fact);
        let (table, name, number) = self.locate_table(&default.owner);
        if let Some(name) = &name
            && default.is_partly_read
        {
            assumed = format!(
                "the part of a list of {} that was not read changes nothing",
                self.display_account(name)
            );
        }
        let key = Key::of_fact(default.fact).name();
        ChainDefaultV1 {
            table,
            name,
            number,
            key,
            assumed,
            otherwise: default.otherwise.name(),
            changes_verdict: default.changes_verdict,
            command: check.command,
            run_on: check.run_on,
        }
    }

    /// Returns the kind of table that states the facts about an object, with its name or its number from 1.
    pub(super) fn locate_table(self, owner: &FactOwner) -> (&'static str, Option<String>, Option<usize>) {
        match owner {
            FactOwner::Directory => ("directory", None, None),
            FactOwner::Spn(spn) => ("directory", Some(spn.clone()), None),
            FactOwner::Trust(direction) => {
                ("directory.trust", None, self.call_route.trusts.index_of(direction).map(|index| index + 1))
            }
            FactOwner::Account(name) => ("directory.account", Some(name.clone()), None),
            FactOwner::Client(name) => ("client", Some(name.clone()), None),
            FactOwner::Service(name) => ("service", Some(name.clone()), None),
            FactOwner::Call(index) => ("call", None, Some(index + 1)),
        }
    }
}

impl Subject<'_> {
    fn row(&self, fact: Fact) -> Row {
        let who = self.chain.display_account(self.name);
        let client = display_host(&self.route.client.name);
        let from = display_caller(self.route, self.hop);
        let service = self.chain.display_callee(self.hop);
        let host = truncate_identifier(&self.host());
        let [users, servers] = self.trust.map(truncate_identifier);
        let in_state = |state| format!("{who} {}", describe_state(state));
        match fact {
            Fact::KdcUpdate => row(
                format!("the domain controllers have the update of {}", KdcUpdate::NEWEST),
                "the domain controllers have an older update",
                Check::newest_update(),
            ),
            Fact::DefaultEncTypes => row(
                "DefaultDomainSupportedEncTypes is not set",
                "DefaultDomainSupportedEncTypes has no encryption type that the account has a key for",
                Check::controller_value(
                    r"SYSTEM\CurrentControlSet\Services\Kdc",
                    "DefaultDomainSupportedEncTypes",
                ),
            ),
            Fact::KdcEncTypes => row(
                "the domain controllers allow all encryption types",
                "a policy of the domain controllers forbids the encryption types of the account",
                Check::controller_value(
                    r"SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System\Kerberos\Parameters",
                    "SupportedEncryptionTypes",
                ),
            ),
            Fact::Ntlm => row(
                "the domain allows NTLM",
                "the domain blocks NTLM, and the call gets no Kerberos ticket",
                Check::controller_value(
                    r"SYSTEM\CurrentControlSet\Services\Netlogon\Parameters",
                    "RestrictNTLMInDomain",
                ),
            ),
            Fact::SpnHolders => self.holders(),
            Fact::OneWay => row(
                format!("the trust between {users} and {servers} is two-way"),
                format!("the trust between {users} and {servers} is one-way"),
                self.read_trust("Direction"),
            ),
            Fact::TgtDelegation => row(
                format!("{users} does not enable TGT delegation to {servers}"),
                format!("{users} enables TGT delegation to {servers}"),
                self.read_tgt_delegation(),
            ),
            Fact::SelectiveAuthentication => row(
                format!("{servers} trusts {users} without selective authentication"),
                format!("{servers} trusts {users} with selective authentication"),
                self.read_trust("SelectiveAuthentication"),
            ),
            Fact::NameSuffixes => row(
                format!("{users} routes no further DNS suffix to {servers}"),
                format!("{users} routes the DNS suffix of the server to {servers}"),
                self.read_name_suffixes(),
            ),
            Fact::AccountControl => self.account_flags(&who),
            Fact::Spns => self.spns(&who),
            Fact::AllowedToDelegateTo => row(
                format!("{who} has no constrained delegation list"),
                format!("{who} has a constrained delegation list that does not cover this call"),
                self.read_attribute("msDS-AllowedToDelegateTo"),
            ),
            Fact::AllowedToAct => row(
                format!("{who} accepts no resource-based delegation"),
                format!("{who} accepts resource-based delegation"),
                self.read_attribute("PrincipalsAllowedToDelegateToAccount"),
            ),
            Fact::AllowedToAuthenticate => row(
                format!("{who} admits users across a selective trust"),
                format!("the user is not \"Allowed to authenticate\" on {who}"),
                self.read_permissions(),
            ),
            Fact::MemberOf => row(
                format!("{who} is not in Protected Users, or in another group that matters"),
                format!("{who} is in Protected Users"),
                self.read_attribute("memberOf"),
            ),
            Fact::EncTypes => row(
                format!("{who} has the default encryption types"),
                format!("{who} is set to encryption types that it cannot use"),
                self.read_attribute("msDS-SupportedEncryptionTypes"),
            ),
            Fact::HasAesKeys => row(
                format!("{who} has AES keys, which a very old password lacks"),
                format!("{who} has no AES keys, because its password is very old, and RC4 is no longer used"),
                self.read_password_age(),
            ),
            Fact::TokenGroupsReadable => row(
                format!("every service may read the groups of {who}"),
                format!("the service may not read the groups of {who}"),
                self.read_permissions(),
            ),
            Fact::User => row(
                format!("the user's account is {client}"),
                format!("{client} is logged on with another account"),
                self.on_caller("whoami"),
            ),
            Fact::Computer => row(
                format!("{client} connects from a separate computer"),
                format!("{client} works on the server itself"),
                self.on_caller("hostname"),
            ),
            Fact::Forwardable => row(
                format!("{client} asks for forwardable tickets"),
                format!("the ticket of {client} is not forwardable"),
                self.on_caller(if self.is_from_linux() { "klist -f" } else { "klist" }),
            ),
            Fact::CredentialGuard => row(
                if self.is_from_linux() {
                    format!("{client} has no Credential Guard")
                } else {
                    format!("Credential Guard is off for {client}, although it is the default in Windows 11")
                },
                format!(
                    "Credential Guard is on for {client} (the default in Windows 11), which blocks unconstrained delegation"
                ),
                self.read_credential_guard(),
            ),
            Fact::ImpersonationLevel => row(
                format!("{client} allows the impersonation level delegate"),
                format!("the program of {client} sets an impersonation level below delegate"),
                self.read_logons(),
            ),
            Fact::ForwardsTicket if self.to.service.service_type.is_web_site() && !self.is_from_linux() => {
                row(
                    format!(
                        "{client} forwards the TGT to trusted servers, which Edge and Chrome do only with a policy"
                    ),
                    format!(
                        "the program of {client} sends no TGT: Edge and Chrome need a policy, and HttpClient of .NET never does"
                    ),
                    self.read_browser_policy(),
                )
            }
            Fact::ForwardsTicket => row(
                format!("{client} forwards the TGT to trusted servers, and to no others"),
                format!(
                    "the program of {client} does not ask for delegation, so unconstrained delegation gets no TGT"
                ),
                self.read_logons(),
            ),
            Fact::ServiceAccount => row(
                describe_assumed_account(self.to.service),
                if *self.to.identity == ProcessIdentity::LocalService {
                    format!("{service} runs as LocalService, which is anonymous on the network")
                } else if self
                    .to
                    .network_account()
                    .and_then(|name| self.route.directory.account(&name))
                    .is_some_and(|account| !account.has_aes_keys)
                {
                    format!("{service} runs under a domain account that has no AES keys")
                } else {
                    format!("{service} runs under a different account from the one that was set up for it")
                },
                self.read_service_account(),
            ),
            Fact::AcceptedProtocols => self.accepted_protocols(&service),
            Fact::Port => row(
                self.assumed_port(&service),
                format!(
                    "{service} listens on a different port from the one in the SPN, as after a change of a dynamic port"
                ),
                self.read_port(),
            ),
            Fact::Instance => row(
                format!("{service} is the default instance"),
                format!("{service} is a named instance, and so has another SPN"),
                self.read_instance(),
            ),
            Fact::KernelMode => row(
                if self.to.service.service_type == ServiceType::AspNetCore {
                    format!("{service} uses kernel mode, as IIS and HTTP.sys do and Kestrel does not")
                } else {
                    format!("{service} uses kernel mode")
                },
                format!(
                    "kernel mode is off for {service}, and the account of its pool does not have the SPN"
                ),
                self.read_kernel_mode(),
            ),
            Fact::AppPoolCredentials => row(
                format!("{service} uses kernel mode without useAppPoolCredentials"),
                format!(
                    "{service} has useAppPoolCredentials, and the account of its pool does not have the SPN"
                ),
                self.read_authentication(),
            ),
            Fact::Host => row(
                format!(
                    "{from} connects to {service} as {host}, not with an alias, short name or IP address"
                ),
                format!(
                    "{from} connects to {service} with an alias, short name or IP address that has no matching SPN"
                ),
                self.read_called_name(),
            ),
            Fact::CnameOf if self.is_called_by_address() => row(
                format!("{host} has no name in reverse DNS, with which a SQL driver would get a ticket"),
                format!("reverse DNS gives another name for {host}, so {from} asks for the SPN of that"),
                self.read_dns(),
            ),
            Fact::CnameOf => row(
                format!("{host} is an A record in DNS, not a CNAME"),
                format!("{host} is a CNAME in DNS, so {from} asks for the SPN of the name behind it"),
                self.read_dns(),
            ),
            Fact::CallAs => self.calling_account(&from, &service),
            Fact::OfferedProtocol => row(
                format!("{from} offers {service} its usual protocol, such as Negotiate, and not NTLM alone"),
                format!("{from} offers {service} only {}", protocol_name(self.call.authentication)),
                self.read_logons(),
            ),
            Fact::IncludePortInSpn => row(
                format!("{from} leaves the port out of the SPN of {service}"),
                format!("{from} puts the port into the SPN of {service}"),
                self.on_caller("klist"),
            ),
            Fact::AutomaticLogon if self.is_from_linux() => row(
                format!("{from} logs on to {host} by itself"),
                format!("the program of {from} is not set to use Kerberos for {host}"),
                self.on_caller("klist"),
            ),
            Fact::AutomaticLogon => row(
                format!(
                    "the browser logs on to {host} by itself, which needs the site in the Local intranet zone or in AuthServerAllowlist"
                ),
                format!("{host} is not in the Local intranet zone; then a password that is typed in works"),
                self.read_zone(),
            ),
            Fact::ExecuteAs => row(
                format!("no T-SQL job step and no EXECUTE AS starts the package of {service}"),
                format!("a T-SQL job step or EXECUTE AS starts the package of {service}"),
                self.read_job_steps(),
            ),
            Fact::LockedOut => {
                row(format!("{who} is not locked out"), in_state(AccountState::LockedOut), self.read_states())
            }
            Fact::AccountExpired => {
                row(format!("{who} has not expired"), in_state(AccountState::Expired), self.read_expiry())
            }
            Fact::PasswordExpired => row(
                format!("the password of {who} has not expired"),
                in_state(AccountState::PasswordExpired),
                self.read_states(),
            ),
            Fact::Driver => self.driver(&from),
        }
    }

    fn holders(&self) -> Row {
        let spn = truncate_identifier(self.name);
        let (registered, owners) = self.route.spn_owners(self.name);
        let assumed = if owners.is_empty() || registered != self.name {
            format!("no other account has the SPN {spn}")
        } else {
            format!("no other account has a duplicate of the SPN {spn}")
        };
        let usual_holder = match self.to.service.service_type {
            ServiceType::WinRm => "that of a web site or report server",
            _ if self.to.decrypts_in_kernel() => "the pool's, while kernel mode uses the computer's key",
            _ if self.to.has_domain_account() => "the computer or a former service account",
            _ => "a former service account",
        };
        let otherwise = if owners.iter().any(|owner| logon_name(owner) != OTHER_ACCOUNT) {
            format!("the SPN {spn} is a duplicate: a second account has it")
        } else {
            format!("the SPN {spn} is on another account, such as {usual_holder}")
        };
        row(assumed, otherwise, self.read_holders())
    }

    fn endpoints(&self) -> impl Iterator<Item = ServiceEndpoint<'_>> {
        (0..self.route.legs.len()).map(|hop| self.route.endpoint(hop, self.chain.role_placement))
    }

    fn is(&self, account: Option<String>) -> bool {
        account.is_some_and(|account| account.eq_ignore_ascii_case(self.name))
    }

    fn account_flags(&self, who: &str) -> Row {
        let serves = |one: ServiceEndpoint<'_>| {
            self.is(one.network_account())
                || self.is(Some(one.computer_account()))
                || self.is(one.decrypting_account())
        };
        let assumed = if self.endpoints().any(serves) {
            "trusted neither for unconstrained delegation nor for any protocol"
        } else {
            "not marked as sensitive"
        };
        let account = self.route.directory.account(self.name);
        let otherwise = if account.is_some_and(Account::is_disabled) {
            "is disabled"
        } else if account.is_some_and(Account::is_sensitive) {
            "is marked as sensitive, and cannot be delegated"
        } else {
            "is trusted for another kind of delegation"
        };
        row(format!("{who} is enabled, and {assumed}"), format!("{who} {otherwise}"), self.read_flags())
    }

    fn spns(&self, who: &str) -> Row {
        let registers = |one: &ServiceEndpoint<'_>| {
            one.type_info().self_registered_spn_class.is_some()
                && !one.service.is_listener
                && self.is(one.decrypting_account())
        };
        let assumed = match self.endpoints().find(registers) {
            Some(one) => format!("{who} has the SPNs of {}", quoted_name(&one.service.name)),
            None if self.endpoints().any(|one| self.is(Some(one.host_account()))) => {
                format!("{who} has its HOST/ SPNs, and nobody has added an SPN to it")
            }
            None => format!("nobody has added an SPN to {who}"),
        };
        let mut calls = self.endpoints().zip(&self.chain.outcome.hops);
        let own =
            calls.find(|(one, _)| self.is(one.decrypting_account())).and_then(|(_, hop)| hop.spn.as_ref());
        let has_none = self.route.directory.account(self.name).is_some_and(|one| one.spns.is_empty());
        let otherwise = match own {
            Some(spn) if has_none => format!("the SPN {} is missing on {who}", truncate_identifier(spn)),
            _ if has_none => format!("{who} has no SPN"),
            _ => format!("{who} has an SPN that belongs on another account"),
        };
        row(assumed, otherwise, self.read_spns())
    }

    fn accepted_protocols(&self, service: &str) -> Row {
        let (accepts, reason) = match self.to.accepted_protocols() {
            AcceptedProtocols::Ntlm => ("accepts only NTLM", ", as setup leaves it under a domain account"),
            AcceptedProtocols::None => ("uses no Windows authentication", ""),
            AcceptedProtocols::Kerberos => ("accepts only Kerberos", ""),
            AcceptedProtocols::Negotiate => ("accepts Kerberos and NTLM", ""),
        };
        row(
            format!("{service} {accepts}{reason}"),
            format!("{service} {accepts}"),
            self.read_authentication(),
        )
    }

    fn assumed_port(&self, service: &str) -> String {
        match (self.to.service.port, self.to.type_info().spn_suffix) {
            (Some(port), _) => format!("{service} listens on port {port}, as the directory shows"),
            (None, SpnSuffix::PortOrInstance(_)) if self.to.service.instance_name.is_some() => {
                format!("the SPN with the port of {service} is registered like the one with its instance")
            }
            (None, SpnSuffix::PortOrInstance(Some(port)) | SpnSuffix::PortOnRequest(port)) => {
                format!("{service} listens on port {port}")
            }
            (None, SpnSuffix::PortOrInstance(None) | SpnSuffix::InstanceName | SpnSuffix::NoSuffix) => {
                format!("the SPN of {service} has no port")
            }
        }
    }

    fn calling_account(&self, from: &str, service: &str) -> Row {
        let assumed = match self.from {
            None => format!("{from} logs on to {service} with the user's Windows account"),
            Some(caller) if caller.type_info().impersonates_caller => {
                format!("{from} impersonates its callers")
            }
            Some(_) => format!("{from} does not impersonate its callers"),
        };
        let otherwise = match self.call.calling_account {
            Some(CallAccount::OwnServiceAccount) => {
                format!("{from} does not impersonate its callers, so it logs on as itself")
            }
            Some(CallAccount::OriginalCaller) | None => {
                format!("{from} impersonates its callers, and cannot pass them on")
            }
            Some(CallAccount::SqlLogin(_) | CallAccount::WindowsLogin(_)) => {
                format!("{from} logs on to {service} with a stored login")
            }
        };
        row(assumed, otherwise, self.read_impersonation())
    }

    fn driver(&self, from: &str) -> Row {
        let habit = match self.call.driver {
            SqlDriver::Windows => "leaves the logon to Windows, which falls back to NTLM",
            SqlDriver::OdbcOnLinux => {
                "asks for the SPN with the port and never uses NTLM, as ODBC on Linux does"
            }
            SqlDriver::SqlClientOnLinux => "asks for the SPN without the port, as SqlClient on Linux does",
            SqlDriver::Jdbc => "asks for the name as it is typed and never uses NTLM, as JDBC does",
        };
        let sentence = format!("the driver of {from} {habit}");
        row(sentence.clone(), sentence, self.read_requested_spn())
    }
}

fn protocol_name(protocol: Option<Authentication>) -> &'static str {
    match protocol {
        Some(Authentication::Negotiate) | None => "Negotiate",
        Some(Authentication::Kerberos) => "Kerberos",
        Some(Authentication::Ntlm) => "NTLM",
        Some(Authentication::CredSsp) => "CredSSP",
    }
}

/// Says which account a service runs as if the estate gives none.
pub(super) fn describe_assumed_account(service: &CalledService) -> String {
    let name = quoted_name(&service.name);
    match service.identity(None) {
        ProcessIdentity::DomainAccount { name: account, .. } => {
            format!("{name} runs as {}, which has its SPN", truncate_identifier(account))
        }
        _ => format!("{name} runs as the computer account"),
    }
}
