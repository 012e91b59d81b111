//! Describes each change to a service, a call or a client that fixes a chain of calls, for the system that it is
//! made on.

use callboard_sim::call_chain::{
    CallChange, ClientChange, PROPOSED_FARM_ACCOUNT, RouteChange, ServiceChange, ServiceEndpoint,
};
use callboard_sim::delegation::forwarded_tgt::TgtForwarding;
use callboard_sim::model::call::{Authentication, CallAccount, ProcessIdentity};
use callboard_sim::model::service_type::ServiceType;
use callboard_text::phrases::{display_host, quoted_name};

use super::fixes::CallChainWithFix;
use super::wording::{display_caller, display_server, format_account, truncate_identifier};
use crate::json::chains::{FixStepV1, edits};

/// A command that must run on a certain computer.
#[derive(Clone)]
pub(super) struct LocalCommand<'a> {
    /// The words before the computer's name, such as "as administrator on".
    pub(super) lead: &'static str,
    pub(super) computer: &'a str,
    pub(super) command: String,
}

impl<'a> CallChainWithFix<'a> {
    pub(super) fn describe_service_change(
        self,
        endpoint: ServiceEndpoint<'_>,
        change: &ServiceChange,
    ) -> FixStepV1 {
        let service = quoted_name(&endpoint.service.name);
        let clause = match change {
            ServiceChange::AcceptNegotiate if endpoint.service.service_type == ServiceType::ReportServer => {
                format!(
                    "configure {service} to accept Kerberos: add <RSWindowsNegotiate/> first in rsreportserver.config"
                )
            }
            ServiceChange::AcceptNegotiate => {
                format!("configure {service} to accept Kerberos: enable Negotiate before NTLM")
            }
            ServiceChange::UseAppPoolCredentials if endpoint.may_lack_iis() => {
                format!(
                    "if IIS hosts {service}, set useAppPoolCredentials to True (IIS Manager, Configuration Editor, windowsAuthentication); on HTTP.sys alone, the SPN belongs on the computer account instead; for Kestrel, state `use-kernel-mode = false`"
                )
            }
            ServiceChange::UseAppPoolCredentials => format!(
                "set useAppPoolCredentials to True for {service} (IIS Manager, Configuration Editor, windowsAuthentication)"
            ),
            ServiceChange::RunAs(ProcessIdentity::DomainAccount { name, .. })
                if endpoint.service.role.is_none() =>
            {
                let is_new = name.ends_with(PROPOSED_FARM_ACCOUNT) && !self.call_route.lists_account(name);
                let which = if is_new { "a new account that you create for" } else { "the one account of" };
                format!("run {service} as {}, {which} the whole farm", format_account(self.call_route, name))
            }
            ServiceChange::RunAs(ProcessIdentity::DomainAccount { name, .. }) => {
                format!("run {service} as {}", format_account(self.call_route, name))
            }
            ServiceChange::RunAs(_) => format!("run {service} as NETWORK SERVICE or a virtual account"),
        };
        let change = format!("on {}, {clause}", servers_of(endpoint));
        FixStepV1 { change, commands: Vec::new(), who: administrator_of(&service) }
    }

    pub(super) fn describe_call_change(self, hop: usize, change: &CallChange) -> FixStepV1 {
        let (from, to) = (display_caller(self.call_route, hop), self.hop_endpoint(hop));
        let (service, host) =
            (quoted_name(&to.service.name), to.called_host(&self.call_route.legs[hop].call));
        let (computer, is_linux) =
            (self.calling_computer(hop), hop == 0 && self.call_route.client.runs_linux());
        let caller = if hop == 0 {
            format!("whoever configures the client program of {from}")
        } else {
            administrator_of(&from)
        };
        let (clause, who) = match change {
            CallChange::UseHost(new) => (
                format!(
                    "configure {from} to call {service} as {} (an A record in DNS)",
                    truncate_identifier(new)
                ),
                caller,
            ),
            CallChange::UseDnsARecord => {
                let alias = truncate_identifier(&host);
                let clause = format!(
                    "replace the CNAME {alias} with an A record in DNS, so that {from} asks for the SPN of that name"
                );
                (clause, "an administrator of DNS".to_owned())
            }
            CallChange::IncludePortInSpn => {
                (format!("configure {from} to include the port in the SPN of {service}"), caller)
            }
            CallChange::SetAuthentication(Authentication::CredSsp) => {
                return self.describe_credssp(hop, is_linux);
            }
            CallChange::SetAuthentication(_) => {
                (format!("configure {from} to use Negotiate for {service}"), caller)
            }
            CallChange::AllowAutomaticLogon => {
                let site = truncate_identifier(&host);
                let zone =
                    if is_linux { "" } else { "the Local intranet zone or, if that policy is set, to " };
                let clause = format!(
                    "add {site} to {zone}AuthServerAllowlist of Edge and Chrome; in Firefox, to network.negotiate-auth.trusted-uris"
                );
                (clause, format!("whoever sets the browser policy of {}", display_host(computer)))
            }
            CallChange::AvoidExecuteAs => {
                let clause = "start the package under a Windows login without EXECUTE AS; in a job, use an SSIS step, not a T-SQL step";
                (clause.to_owned(), administrator_of(&service))
            }
            CallChange::ConnectAsAccount(account) => {
                let who = if *account == CallAccount::OriginalCaller {
                    caller
                } else {
                    format!("{caller}, with {}", administrator_of(&service))
                };
                (self.describe_new_identity(hop, account), who)
            }
        };
        let change = match change {
            // These are made elsewhere, or on both sides, and say so themselves.
            CallChange::UseDnsARecord | CallChange::ConnectAsAccount(CallAccount::SqlLogin(_)) => clause,
            _ => format!("on {}, {clause}", self.calling_servers(hop)),
        };
        FixStepV1 { change, commands: Vec::new(), who }
    }

    fn describe_credssp(self, hop: usize, is_linux: bool) -> FixStepV1 {
        let (from, to) = (display_caller(self.call_route, hop), self.hop_endpoint(hop));
        let mut who = administrator_of(&display_host(to.computer));
        if !is_linux {
            who += &format!(" and of {}", display_host(self.calling_computer(hop)));
        }
        let how = if is_linux {
            "in Ansible, ansible_winrm_transport: credssp"
        } else {
            "-Authentication Credssp, and -Credential"
        };
        let change = format!(
            "on {}, configure {from} to connect to {} with CredSSP ({how})",
            self.calling_servers(hop),
            quoted_name(&to.service.name)
        );
        FixStepV1 { change, commands: Vec::new(), who }
    }

    fn describe_new_identity(self, hop: usize, account: &CallAccount) -> String {
        let (from, service) =
            (display_caller(self.call_route, hop), quoted_name(&self.call_route.legs[hop].service.name));
        let caller = hop.checked_sub(1).map(|before| self.hop_endpoint(before).service.service_type);
        match (account, caller) {
            (CallAccount::OriginalCaller, None) => {
                format!("configure {from} to connect to {service} with Windows authentication")
            }
            (CallAccount::OriginalCaller, Some(ServiceType::AspNetCore)) => format!(
                "configure {from} to impersonate its caller when it calls {service}: wrap the call in WindowsIdentity.RunImpersonated"
            ),
            (CallAccount::OriginalCaller, _) => {
                format!("configure {from} to impersonate its caller when it calls {service}")
            }
            (CallAccount::OwnServiceAccount, _) => {
                format!(
                    "configure {from} to call {service} with its own account, and give that account access"
                )
            }
            (CallAccount::SqlLogin(_), Some(ServiceType::SsisCatalog)) => {
                format!(
                    "on {}, create a SQL login for {service}; on {}, store it in the package's connection manager",
                    servers_of(self.hop_endpoint(hop)),
                    self.calling_servers(hop)
                )
            }
            (CallAccount::SqlLogin(_), _) => {
                format!(
                    "on {}, create a SQL login for {service}; on {}, configure {from} to use it",
                    servers_of(self.hop_endpoint(hop)),
                    self.calling_servers(hop)
                )
            }
            (CallAccount::WindowsLogin(proxy), Some(ServiceType::SsisCatalog)) => {
                let (trusts, computer) = (&self.call_route.trusts, self.calling_computer(hop));
                let domain =
                    trusts.account_of(proxy, computer).and_then(|name| trusts.domain_of_account(&name));
                format!(
                    "run the package from the SSIS step of an Agent job, with a proxy{} that has access to {service}; the user only starts the job",
                    domain.map_or_default(|name| format!(" of the domain {}", truncate_identifier(name)))
                )
            }
            (CallAccount::WindowsLogin(_), None) => {
                format!(
                    "configure {from} to log on to {service} with an account of a domain that its server trusts"
                )
            }
            (CallAccount::WindowsLogin(_), _) => {
                let become_user =
                    hop == 1 && caller == Some(ServiceType::WinRm) && self.call_route.client.runs_linux();
                let how = if become_user {
                    "in Ansible, become with its password"
                } else {
                    "in PowerShell, -Credential"
                };
                format!("give {from} the credentials of an account that has access to {service} ({how})")
            }
        }
    }

    pub(super) fn describe_client_change(self, change: &ClientChange) -> FixStepV1 {
        let (client, is_linux) =
            (display_host(&self.call_route.client.name), self.call_route.client.runs_linux());
        let first = self.call_route.legs[0].service.service_type;
        let switch = match first {
            ServiceType::WinRm if is_linux => {
                "in Ansible, ansible_winrm_kerberos_delegation: true or ansible_psrp_negotiate_delegate: true"
            }
            _ if is_linux => {
                "the delegation switch of its program: GSS_C_DELEG_FLAG, or curl --delegation always"
            }
            _ if first.is_web_site() => {
                "in Edge and Chrome, the policy AuthNegotiateDelegateAllowlist; in Firefox, network.negotiate-auth.delegation-uris"
            }
            _ => "use a client library that can",
        };
        let clause = match change {
            ClientChange::RequestForwardableTickets => {
                format!("configure {client} to ask for a forwardable ticket (kinit -f)")
            }
            ClientChange::SetTgtForwarding(TgtForwarding::Never) => {
                format!("turn off the delegation switch of {client}, so that the TGT stays on the client")
            }
            ClientChange::SetTgtForwarding(TgtForwarding::IfTrusted) if is_linux => format!(
                "configure {client} to send the TGT ({switch}), only to trusted servers (enforce_ok_as_delegate = true in krb5.conf)"
            ),
            ClientChange::SetTgtForwarding(_) => format!("configure {client} to send the TGT ({switch})"),
            ClientChange::AllowImpersonationLevel(level) => {
                format!(
                    "set the impersonation level of {client} to {}",
                    edits::impersonation_level_name(*level)
                )
            }
        };
        FixStepV1 {
            change: format!("on {}, {clause}", self.calling_servers(0)),
            commands: Vec::new(),
            who: format!("whoever configures the client program of {client}"),
        }
    }

    /// Lists the commands of a change that run at the two ends of a call.
    pub(super) fn local_commands(self, change: &RouteChange) -> Vec<LocalCommand<'a>> {
        let RouteChange::Call(position, change) = change else { return Vec::new() };
        let hop = self.call_route.legs.iter().position(|leg| leg.call.index_in_file == *position);
        let hop = hop.expect("a fix changes its own chain");
        let to = self.hop_endpoint(hop);
        let host = self.host_argument(&to.called_host(&self.call_route.legs[hop].call));
        let is_windows = hop > 0 || !self.call_route.client.runs_linux();
        let on_caller = |lead, command| {
            is_windows.then(|| LocalCommand { lead, computer: self.calling_computer(hop), command })
        };
        match change {
            CallChange::IncludePortInSpn => {
                let option = "-SessionOption (New-PSSessionOption -IncludePortInSPN)";
                Vec::from_iter(on_caller(
                    "to connect from",
                    format!("Enter-PSSession -ComputerName {host} {option}"),
                ))
            }
            CallChange::SetAuthentication(Authentication::CredSsp) => {
                let lead = "as administrator on";
                let command = "Enable-WSManCredSSP -Role Server -Force".to_owned();
                let mut commands = vec![LocalCommand { lead, computer: to.computer, command }];
                commands.extend(on_caller(
                    lead,
                    format!("Enable-WSManCredSSP -Role Client -DelegateComputer {host} -Force"),
                ));
                commands
            }
            _ => Vec::new(),
        }
    }

    fn calling_servers(self, hop: usize) -> String {
        match hop.checked_sub(1) {
            Some(before) => servers_of(self.hop_endpoint(before)),
            None => display_server(self.calling_computer(0)),
        }
    }

    fn calling_computer(self, hop: usize) -> &'a str {
        hop.checked_sub(1).map_or(self.call_route.client_computer(self.role_placement), |before| {
            self.hop_endpoint(before).computer
        })
    }
}

/// Names the servers on which a service must be configured.
fn servers_of(endpoint: ServiceEndpoint<'_>) -> String {
    let server = display_server(endpoint.computer);
    if endpoint.service.is_listener {
        format!("{server} and every other replica")
    } else if endpoint.service.role.is_some() {
        format!("{server} and every other node")
    } else {
        server
    }
}

fn administrator_of(name: &str) -> String {
    format!("an administrator of {name}")
}
