//! Words each default that decides the result of a chain, with a command that reads the real value.

use callboard_sim::call_chain::{CallRoute, DecidingDefault, ServiceEndpoint};
use callboard_sim::delegation::policy::KdcUpdate;
use callboard_sim::delegation::trust::TrustDirection;
use callboard_sim::model::call::{CalledService, ProcessIdentity, short_host_name};
use callboard_sim::model::fact::{ChainFact as Fact, FactOwner};
use callboard_sim::model::service_type::{AcceptedProtocols, ServiceType, SpnSuffix};
use callboard_validator::document::keys::Key;

use super::cmdlets::{account_argument, account_cmdlet, dsacls};
use super::wording::{CallChainDescriber, display_caller, truncate_identifier};
use crate::json::chains::ChainDefaultV1;
use crate::text::phrases::{display_host, quoted_name};
use crate::text::powershell::string_literal_for_console as literal;

/// Shows the latest logons at a server, each with its account, protocol and impersonation level.
const READ_LOGONS: &str =
    "Get-WinEvent -FilterHashtable @{ LogName = 'Security'; Id = 4624 } -MaxEvents 5 | Format-List Message";
const READ_IIS_AUTHENTICATION: &str = r"Select-String -Path $env:windir\system32\inetsrv\config\applicationHost.config -Pattern '<windowsAuthentication' -Context 0, 4";
const READ_SQL_PORTS: &str = r"Get-ItemProperty 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\*\MSSQLServer\SuperSocketNetLib\Tcp\IPAll' | Format-List PSPath, Tcp*";

/// The sentence about a default, the command that reads the fact, and the computer on which it runs.
type Reading = (String, String, Option<String>);

/// Returns the key by which an estate states a fact.
pub(super) fn key_of(fact: Fact) -> Key {
    match fact {
        Fact::KdcUpdate => Key::KdcUpdate,
        Fact::DefaultEncTypes => Key::DefaultEncTypes,
        Fact::KdcEncTypes => Key::KdcEncTypes,
        Fact::Ntlm => Key::Ntlm,
        Fact::SpnHolders => Key::SearchedSpns,
        Fact::OneWay => Key::OneWay,
        Fact::TgtDelegation => Key::EnableTgtDelegation,
        Fact::SelectiveAuthentication => Key::SelectiveAuthentication,
        Fact::NameSuffixes => Key::NameSuffixes,
        Fact::AccountControl => Key::UserAccountControl,
        Fact::Spns => Key::ServicePrincipalName,
        Fact::AllowedToDelegateTo => Key::AllowedToDelegateTo,
        Fact::AllowedToAct => Key::AllowedToAct,
        Fact::AllowedToAuthenticate => Key::AllowedToAuthenticate,
        Fact::MemberOf => Key::MemberOf,
        Fact::EncTypes => Key::EncryptionTypes,
        Fact::HasAesKeys => Key::HasAesKeys,
        Fact::TokenGroupsReadable => Key::TokenGroupsReadable,
        Fact::User => Key::User,
        Fact::Computer => Key::Computer,
        Fact::Forwardable => Key::Forwardable,
        Fact::CredentialGuard => Key::CredentialGuard,
        Fact::ImpersonationLevel => Key::ImpersonationLevel,
        Fact::ForwardsTicket => Key::ForwardsTicket,
        Fact::ServiceAccount => Key::CalledServiceAccount,
        Fact::AcceptedProtocols => Key::AcceptedAuthentication,
        Fact::Port => Key::CalledServicePort,
        Fact::Instance => Key::CalledServiceInstance,
        Fact::KernelMode => Key::UseKernelMode,
        Fact::AppPoolCredentials => Key::UseAppPoolCredentials,
        Fact::Host => Key::CallHost,
        Fact::CnameOf => Key::CnameOf,
        Fact::CallAs => Key::CallAs,
        Fact::OfferedProtocol => Key::OfferedAuthentication,
        Fact::IncludePortInSpn => Key::IncludePortInSpn,
        Fact::AutomaticLogon => Key::AutomaticLogon,
        Fact::ExecuteAs => Key::ExecuteAs,
    }
}

/// Returns the command that shows a fact about an account in full.
pub(super) fn read_account(route: &CallRoute, account: &str, fact: Fact) -> String {
    let get = account_cmdlet(route, "Get", account);
    let attribute = match fact {
        Fact::Spns => return format!("setspn -L {}", literal(&account_argument(route, account))),
        Fact::AllowedToAuthenticate | Fact::TokenGroupsReadable => return dsacls(route, account),
        Fact::AccountControl => {
            return format!(
                "{get} -Properties TrustedForDelegation, TrustedToAuthForDelegation, AccountNotDelegated"
            );
        }
        Fact::HasAesKeys => "PasswordLastSet",
        Fact::AllowedToAct => "PrincipalsAllowedToDelegateToAccount",
        _ => key_of(fact).row().windows_name.unwrap_or_default(),
    };
    format!("({get} -Properties {attribute}).'{attribute}'")
}

impl CallChainDescriber<'_> {
    pub(super) fn describe_default(self, default: &DecidingDefault) -> ChainDefaultV1 {
        let (route, fact) = (self.call_route, default.fact);
        let hop =
            |is_it: &dyn Fn(usize) -> bool| (0..route.legs.len()).find(|hop| is_it(*hop)).unwrap_or_default();
        let (table, name, number, (sentence, command, run_on)) = match &default.owner {
            FactOwner::Directory => ("directory", None, None, describe_policy(fact)),
            FactOwner::Spn(spn) => ("directory", Some(spn), None, self.describe_holders(spn)),
            FactOwner::Trust(direction) => {
                ("directory.trust", None, route.trusts.index_of(direction), describe_trust(direction, fact))
            }
            FactOwner::Account(name) => {
                let reading = (self.describe_account(name, default), read_account(route, name, fact), None);
                ("directory.account", Some(name), None, reading)
            }
            FactOwner::Client(name) => ("client", Some(name), None, self.describe_client(fact)),
            FactOwner::Service(name) => {
                let hop = hop(&|hop| route.legs[hop].service.name == *name);
                (
                    "service",
                    Some(name),
                    None,
                    describe_service(route.endpoint(hop, self.role_placement), fact),
                )
            }
            FactOwner::Call(index) => (
                "call",
                None,
                Some(*index),
                self.describe_call(hop(&|hop| route.legs[hop].call.index_in_file == *index), fact),
            ),
        };
        let key = key_of(fact).name();
        ChainDefaultV1 {
            table,
            name: name.cloned(),
            number: number.map(|index| index + 1),
            key,
            assumed: format!("{sentence} (`{key}`)"),
            otherwise: default.otherwise.name(),
            changes_verdict: default.changes_verdict,
            command,
            run_on,
        }
    }

    fn describe_holders(self, spn: &str) -> Reading {
        let (route, shown) = (self.call_route, truncate_identifier(spn));
        let (registered, owners) = route.spn_owners(spn);
        let sentence = match owners.is_empty() || registered != spn {
            true => format!("no other account has the SPN {shown}"),
            false => format!("no other account has a duplicate of the SPN {shown}"),
        };
        let forest = owners.first().and_then(|owner| route.trusts.domain_of_account(owner));
        let scope = forest.map(|domain| format!(" -T {}", literal(domain))).unwrap_or_default();
        (sentence, format!("setspn{scope} -F -Q {}", literal(spn)), None)
    }

    fn describe_account(self, name: &str, default: &DecidingDefault) -> String {
        let (route, who) = (self.call_route, self.display_account(name));
        let endpoints = || (0..route.legs.len()).map(|hop| route.endpoint(hop, self.role_placement));
        let is_it =
            |account: Option<String>| account.is_some_and(|account| account.eq_ignore_ascii_case(name));
        let serves =
            |one: &ServiceEndpoint<'_>| is_it(one.network_account()) || is_it(Some(one.computer_account()));
        let registers = |one: &ServiceEndpoint<'_>| {
            one.type_info().self_registered_spn_class.is_some()
                && !one.service.is_listener
                && is_it(one.decrypting_account())
        };
        match default.fact {
            _ if default.is_partly_read => {
                format!("the part of a list of {who} that was not read changes nothing")
            }
            Fact::AccountControl
                if endpoints().any(|one| serves(&one) || is_it(one.decrypting_account())) =>
            {
                format!(
                    "{who} is enabled, and trusted neither for unconstrained delegation nor for any protocol"
                )
            }
            Fact::AccountControl => format!("{who} is enabled, and not marked as sensitive"),
            Fact::Spns => match endpoints().find(registers) {
                Some(one) => format!("{who} has the SPNs of {}", quoted_name(&one.service.name)),
                None if endpoints().any(|one| is_it(Some(one.host_account()))) => {
                    format!("{who} has its HOST/ SPNs, and nobody has added an SPN to it")
                }
                None => format!("nobody has added an SPN to {who}"),
            },
            Fact::AllowedToDelegateTo => format!("{who} has no list for constrained delegation"),
            Fact::AllowedToAct => format!("{who} accepts no resource-based delegation"),
            Fact::MemberOf => format!("{who} is not in Protected Users, or in another group that matters"),
            Fact::EncTypes => format!("{who} has the default encryption types"),
            Fact::HasAesKeys => format!("{who} has AES keys, which a very old password lacks"),
            _ => format!("every service may read the groups of {who}"),
        }
    }

    fn describe_client(self, fact: Fact) -> Reading {
        let (client, first) = (&self.call_route.client, self.call_route.endpoint(0, self.role_placement));
        let (name, on_client) = (display_host(&client.name), Some(client.computer.clone()));
        let (sentence, command) = match fact {
            Fact::User => (format!("the user's account is {name}"), "whoami"),
            Fact::Computer => {
                return (format!("{name} works on a computer of its own"), "hostname".to_owned(), on_client);
            }
            Fact::Forwardable => (
                format!("{name} asks for forwardable tickets"),
                if client.runs_linux() { "klist -f" } else { "klist" },
            ),
            Fact::CredentialGuard if client.runs_linux() => {
                (format!("{name} has no Credential Guard"), "uname")
            }
            Fact::CredentialGuard => (
                format!("Credential Guard is off for {name}, although it is the default in Windows 11"),
                r"(Get-CimInstance Win32_DeviceGuard -Namespace root\Microsoft\Windows\DeviceGuard).SecurityServicesRunning -contains 1",
            ),
            Fact::ForwardsTicket if first.service.service_type.is_web_site() && !client.runs_linux() => (
                format!(
                    "{name} forwards the TGT to trusted servers, which Edge and Chrome do only with a policy"
                ),
                r"Get-ItemProperty HKLM:\SOFTWARE\Policies\Microsoft\Edge, HKLM:\SOFTWARE\Policies\Google\Chrome -Name AuthNegotiateDelegateAllowlist",
            ),
            Fact::ForwardsTicket => {
                let sentence = format!("{name} forwards the TGT to trusted servers, and to no others");
                return (sentence, READ_LOGONS.to_owned(), Some(first.computer.to_owned()));
            }
            _ => {
                let sentence = format!("{name} allows the impersonation level delegate");
                return (sentence, READ_LOGONS.to_owned(), Some(first.computer.to_owned()));
            }
        };
        (sentence, command.to_owned(), on_client)
    }

    fn describe_call(self, hop: usize, fact: Fact) -> Reading {
        let (route, to) = (self.call_route, self.call_route.endpoint(hop, self.role_placement));
        let (from, service, host) =
            (display_caller(route, hop), self.display_callee(hop), to.called_host(&route.legs[hop].call));
        let caller = hop.checked_sub(1).map(|before| route.endpoint(before, self.role_placement));
        let at_caller =
            |command: &str| (command.to_owned(), Some(self.outcome.hops[hop].from_computer.clone()));
        let at_target = |command: &str| (command.to_owned(), Some(to.computer.to_owned()));
        let (is_linux, shown) = (hop == 0 && route.client.runs_linux(), truncate_identifier(&host));
        let linked_server = caller.filter(|one| {
            one.service.service_type == ServiceType::SqlServer && to.type_info().has_sql_logins
        });
        let (sentence, (command, run_on)) = match (fact, caller) {
            (Fact::AutomaticLogon, _) if is_linux => {
                (format!("{from} logs on to {shown} by itself"), at_caller("klist"))
            }
            (Fact::AutomaticLogon, _) => (
                format!(
                    "the browser logs on to {shown} by itself, which needs the site in the zone Local intranet or in AuthServerAllowlist"
                ),
                at_caller(&format!(
                    "[Security.Policy.Zone]::CreateFromUrl({}).SecurityZone",
                    literal(&format!("http://{host}"))
                )),
            ),
            (Fact::CallAs, None) => (
                format!("{from} logs on to {service} with the user's Windows account"),
                at_target(READ_LOGONS),
            ),
            (Fact::CallAs, Some(caller)) => (
                match caller.type_info().impersonates_caller {
                    true => format!("{from} impersonates its callers"),
                    false => format!("{from} does not impersonate its callers"),
                },
                match caller.service.service_type {
                    ServiceType::Iis => at_caller(
                        r"Get-ChildItem C:\inetpub -Recurse -Filter web.config | Select-String impersonate",
                    ),
                    _ if linked_server.is_some() => at_caller(&sqlcmd(
                        caller,
                        "SELECT server_id, uses_self_credential, remote_name FROM sys.linked_logins",
                    )),
                    _ => at_target(READ_LOGONS),
                },
            ),
            (Fact::Host, _) => (
                format!("{from} calls {service} as {shown}, not by an alias, a short name or an address"),
                match linked_server {
                    Some(caller) => at_caller(&sqlcmd(caller, "SELECT name, data_source FROM sys.servers")),
                    None => at_caller(if hop == 0 { "klist" } else { "Get-DnsClientCache" }),
                },
            ),
            (Fact::CnameOf, _) => (
                format!("{shown} is an A record in DNS, not a CNAME"),
                at_caller(&if is_linux {
                    format!("getent hosts {}", literal(&host))
                } else {
                    format!("Resolve-DnsName {}", literal(&host))
                }),
            ),
            (Fact::IncludePortInSpn, _) => {
                (format!("{from} leaves the port out of the SPN of {service}"), at_caller("klist"))
            }
            (Fact::ExecuteAs, _) => (
                format!("no T-SQL job step and no EXECUTE AS starts the package of {service}"),
                at_target(&sqlcmd(to, "SELECT step_name, subsystem FROM msdb.dbo.sysjobsteps")),
            ),
            _ => (
                format!("{from} offers {service} its usual protocol, such as Negotiate, and not NTLM alone"),
                at_target(READ_LOGONS),
            ),
        };
        (sentence, command, run_on)
    }
}

fn describe_service(to: ServiceEndpoint<'_>, fact: Fact) -> Reading {
    let (service, kind) = (quoted_name(&to.service.name), to.service.service_type);
    let is_iis = matches!(kind, ServiceType::Iis | ServiceType::AspNetCore);
    let sentence = match (fact, to.type_info().spn_suffix) {
        (Fact::ServiceAccount, _) => describe_assumed_account(to.service),
        (Fact::KernelMode, _) if kind == ServiceType::AspNetCore => {
            format!("{service} uses kernel mode, as IIS and HTTP.sys do and Kestrel does not")
        }
        (Fact::KernelMode, _) => format!("{service} uses kernel mode"),
        (Fact::AppPoolCredentials, _) => format!("{service} uses kernel mode without useAppPoolCredentials"),
        (Fact::Instance, _) => format!("{service} is the default instance"),
        (Fact::Port, SpnSuffix::PortOrInstance(_)) if to.service.instance_name.is_some() => {
            format!("the SPN of {service} ends with its instance, not with a port")
        }
        (Fact::Port, SpnSuffix::PortOrInstance(Some(port)) | SpnSuffix::PortOnRequest(port)) => {
            format!("{service} listens on port {port}")
        }
        (Fact::Port, _) => format!("the SPN of {service} has no port"),
        _ => match to.accepted_protocols() {
            AcceptedProtocols::Ntlm => {
                format!("{service} accepts only NTLM, as setup leaves it under a domain account")
            }
            AcceptedProtocols::None => format!("{service} uses no Windows authentication"),
            _ => format!("{service} accepts Kerberos and NTLM"),
        },
    };
    let command = match fact {
        Fact::ServiceAccount if is_iis => r"& $env:windir\system32\inetsrv\appcmd list apppool /text:processModel.userName".to_owned(),
        Fact::ServiceAccount => "Get-CimInstance Win32_Service | Format-Table Name, StartName".to_owned(),
        Fact::Port | Fact::Instance if to.type_info().has_sql_logins => READ_SQL_PORTS.to_owned(),
        Fact::Port => "Get-NetTCPConnection -State Listen".to_owned(),
        Fact::Instance => "Get-Service".to_owned(),
        _ if is_iis => READ_IIS_AUTHENTICATION.to_owned(),
        _ if kind == ServiceType::ReportServer => {
            r"Get-ChildItem $env:ProgramFiles -Recurse -Filter rsreportserver.config | Select-String RSWindows".to_owned()
        }
        _ => READ_LOGONS.to_owned(),
    };
    (sentence, command, Some(short_host_name(to.computer).to_owned()))
}

fn sqlcmd(server: ServiceEndpoint<'_>, query: &str) -> String {
    let suffix = match (server.service.port, &server.service.instance_name) {
        (Some(port), _) => format!(",{port}"),
        (None, Some(instance)) => format!(r"\{instance}"),
        (None, None) => String::new(),
    };
    format!("sqlcmd -S {} -E -C -Q '{query}'", literal(&(server.full_name() + &suffix)))
}

fn describe_trust(direction: &TrustDirection, fact: Fact) -> Reading {
    let (users, servers) =
        (truncate_identifier(&direction.trusted), truncate_identifier(&direction.trusting));
    let (trusted, trusting) = (literal(&direction.trusted), literal(&direction.trusting));
    let get = format!("Get-ADTrust -Identity {trusted} -Server {trusting}");
    let (sentence, command) = match fact {
        Fact::OneWay => {
            (format!("the trust between {users} and {servers} is two-way"), format!("({get}).Direction"))
        }
        Fact::SelectiveAuthentication => (
            format!("{servers} trusts {users} without selective authentication"),
            format!("({get}).SelectiveAuthentication"),
        ),
        Fact::TgtDelegation => (
            format!("{users} does not enable TGT delegation to {servers}"),
            format!(
                "[bool]((Get-ADTrust -Identity {trusting} -Server {trusted}).TrustAttributes -band 0x800)"
            ),
        ),
        _ => (
            format!("{users} routes no further DNS suffix to {servers}"),
            format!("netdom trust {trusted} {}", literal(&format!("/namesuffixes:{}", direction.trusting))),
        ),
    };
    (sentence, command, None)
}

fn describe_policy(fact: Fact) -> Reading {
    let (sentence, command) = match fact {
        Fact::KdcUpdate => (
            format!("the domain controllers have the update of {}", KdcUpdate::NEWEST),
            "Get-HotFix | Sort-Object InstalledOn | Select-Object -Last 1",
        ),
        Fact::DefaultEncTypes => (
            "DefaultDomainSupportedEncTypes is not set".to_owned(),
            r"(Get-ItemProperty HKLM:\SYSTEM\CurrentControlSet\Services\Kdc).DefaultDomainSupportedEncTypes",
        ),
        Fact::KdcEncTypes => (
            "the domain controllers allow all encryption types".to_owned(),
            r"(Get-ItemProperty HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System\Kerberos\Parameters).SupportedEncryptionTypes",
        ),
        _ => (
            "the domain allows NTLM".to_owned(),
            r"(Get-ItemProperty HKLM:\SYSTEM\CurrentControlSet\Services\Netlogon\Parameters).RestrictNTLMInDomain",
        ),
    };
    (sentence, command.to_owned(), Some("a domain controller".to_owned()))
}

/// Says which account a service runs as if the estate gives none.
pub(super) fn describe_assumed_account(service: &CalledService) -> String {
    let name = quoted_name(&service.name);
    match service.identity(None) {
        ProcessIdentity::DomainAccount { name: account, .. } => {
            format!("{name} runs as {}, which has its SPN", truncate_identifier(account))
        }
        _ => format!("{name} runs as the computer"),
    }
}
