//! Describes each change to a service, a call or a client that fixes a chain of calls, for the system that it is
//! made on.

use callboard_sim::call_chain::{
    CallChange, ClientChange, PROPOSED_FARM_ACCOUNT, ServiceChange, ServiceEndpoint,
};
use callboard_sim::delegation::forwarded_tgt::TgtForwarding;
use callboard_sim::model::call::{Authentication, CallAccount, ProcessIdentity};
use callboard_sim::model::service_type::ServiceType;

use super::fixes::CallChainWithFix;
use super::wording::{display_caller, format_account, truncate_identifier};
use crate::json::chains::{FixStepV1, edits};
use crate::text::phrases::{display_host, quoted_name};
use crate::text::powershell::{escape_comment, string_literal_for_console as literal};

impl<'a> CallChainWithFix<'a> {
    pub(super) fn describe_service_change(
        self,
        endpoint: ServiceEndpoint<'_>,
        change: &ServiceChange,
    ) -> FixStepV1 {
        let service = quoted_name(&endpoint.service.name);
        let sentence = match change {
            ServiceChange::AcceptNegotiate if endpoint.service.service_type == ServiceType::ReportServer => {
                format!(
                    "Let {service} accept Kerberos: add <RSWindowsNegotiate/> first in rsreportserver.config."
                )
            }
            ServiceChange::AcceptNegotiate => {
                format!("Let {service} accept Kerberos: enable Negotiate before NTLM.")
            }
            ServiceChange::UseAppPoolCredentials
                if endpoint.service.service_type == ServiceType::AspNetCore =>
            {
                format!(
                    "If IIS hosts {service}, set useAppPoolCredentials to True (IIS Manager, Configuration Editor, windowsAuthentication). HTTP.sys alone has no such setting; for Kestrel, state `use-kernel-mode = false`."
                )
            }
            ServiceChange::UseAppPoolCredentials => format!(
                "Set useAppPoolCredentials to True for {service} (IIS Manager, Configuration Editor, windowsAuthentication)."
            ),
            ServiceChange::RunAs(ProcessIdentity::DomainAccount { name, .. })
                if endpoint.service.role.is_none() =>
            {
                let is_new = name.ends_with(PROPOSED_FARM_ACCOUNT) && !self.call_route.lists_account(name);
                let which = if is_new { "a new account that you create for" } else { "the one account of" };
                format!("Run {service} as {}, {which} the whole farm.", format_account(self.call_route, name))
            }
            ServiceChange::RunAs(ProcessIdentity::DomainAccount { name, .. }) => {
                format!("Run {service} as {} on every node.", format_account(self.call_route, name))
            }
            ServiceChange::RunAs(_) => format!("Run {service} as NETWORK SERVICE or a virtual account."),
        };
        FixStepV1 { change: sentence, commands: Vec::new(), who: administrator_of(&service) }
    }

    pub(super) fn describe_call_change(self, hop: usize, change: &CallChange) -> FixStepV1 {
        let (from, to) = (display_caller(self.call_route, hop), self.hop_endpoint(hop));
        let (service, host) =
            (quoted_name(&to.service.name), to.called_host(&self.call_route.legs[hop].call));
        let (computer, is_linux) =
            (self.calling_computer(hop), hop == 0 && self.call_route.client.runs_linux());
        let caller =
            if hop == 0 { format!("whoever sets up the program of {from}") } else { administrator_of(&from) };
        let (sentence, commands, who) = match change {
            CallChange::UseHost(new) => (
                format!("Let {from} call {service} as {} (an A record in DNS).", truncate_identifier(new)),
                vec![],
                caller,
            ),
            CallChange::UseDnsARecord => {
                let flush = if is_linux {
                    String::new()
                } else {
                    format!(" Run ipconfig /flushdns on {}.", display_host(computer))
                };
                let alias = truncate_identifier(&host);
                let sentence = format!(
                    "Replace the CNAME {alias} with an A record in DNS, so that {from} asks for the SPN of that name.{flush}"
                );
                (sentence, vec![], "an administrator of DNS".to_owned())
            }
            CallChange::IncludePortInSpn => {
                let commands = [
                    format!("# To connect from {}:", escape_comment(computer)),
                    format!(
                        "Enter-PSSession -ComputerName {} -SessionOption (New-PSSessionOption -IncludePortInSPN)",
                        literal(&host)
                    ),
                ];
                let commands = commands.into_iter().filter(|_| !is_linux).collect();
                (format!("Let {from} include the port in the SPN of {service}."), commands, caller)
            }
            CallChange::SetAuthentication(Authentication::CredSsp) => {
                return self.describe_credssp(hop, &host, is_linux);
            }
            CallChange::SetAuthentication(_) => {
                (format!("Let {from} use Negotiate for {service}."), vec![], caller)
            }
            CallChange::AllowAutomaticLogon => {
                let site = truncate_identifier(&host);
                let zone =
                    if is_linux { "" } else { "the zone Local intranet or, if that policy is set, to " };
                let sentence = format!(
                    "Add {site} to {zone}AuthServerAllowlist of Edge and Chrome; in Firefox, to network.negotiate-auth.trusted-uris."
                );
                (sentence, vec![], format!("whoever sets the browser policy of {}", display_host(computer)))
            }
            CallChange::AvoidExecuteAs => {
                let sentence = "Start the package under a Windows login without EXECUTE AS. In a job, use an SSIS step, not a T-SQL step.";
                (sentence.to_owned(), vec![], administrator_of(&service))
            }
            CallChange::ConnectAsAccount(account) => {
                let who = if *account == CallAccount::OriginalCaller {
                    caller
                } else {
                    format!("{caller}, with {}", administrator_of(&service))
                };
                (self.describe_new_identity(hop, account), vec![], who)
            }
        };
        FixStepV1 { change: sentence, commands, who }
    }

    fn describe_credssp(self, hop: usize, host: &str, is_linux: bool) -> FixStepV1 {
        let (from, to) = (display_caller(self.call_route, hop), self.hop_endpoint(hop));
        let on = |computer: &str| format!("# As administrator on {}:", escape_comment(computer));
        let mut commands = vec![on(to.computer), "Enable-WSManCredSSP -Role Server -Force".to_owned()];
        let mut who = administrator_of(&display_host(to.computer));
        if !is_linux {
            let computer = self.calling_computer(hop);
            commands.extend([
                on(computer),
                format!("Enable-WSManCredSSP -Role Client -DelegateComputer {} -Force", literal(host)),
            ]);
            who += &format!(" and of {}", display_host(computer));
        }
        let how = if is_linux {
            "in Ansible, ansible_winrm_transport: credssp"
        } else {
            "-Authentication Credssp, and -Credential"
        };
        let change = format!("Let {from} connect to {} with CredSSP ({how}).", quoted_name(&to.service.name));
        FixStepV1 { change, commands, who }
    }

    fn describe_new_identity(self, hop: usize, account: &CallAccount) -> String {
        let (from, service) =
            (display_caller(self.call_route, hop), quoted_name(&self.call_route.legs[hop].service.name));
        let caller = hop.checked_sub(1).map(|before| self.hop_endpoint(before).service.service_type);
        match (account, caller) {
            (CallAccount::OriginalCaller, None) => {
                format!("Let {from} connect to {service} with Windows authentication.")
            }
            (CallAccount::OriginalCaller, Some(ServiceType::AspNetCore)) => format!(
                "Let {from} impersonate its caller when it calls {service}: wrap the call in WindowsIdentity.RunImpersonated."
            ),
            (CallAccount::OriginalCaller, _) => {
                format!("Let {from} impersonate its caller when it calls {service}.")
            }
            (CallAccount::OwnServiceAccount, _) => {
                format!("Let {from} call {service} with its own account, and give that account access.")
            }
            (CallAccount::SqlLogin(_), Some(ServiceType::SsisCatalog)) => {
                format!(
                    "Create a SQL login on {service}, and store it in the connection manager of the package."
                )
            }
            (CallAccount::SqlLogin(_), _) => {
                format!("Create a SQL login on {service}, and let {from} use it.")
            }
            (CallAccount::WindowsLogin(proxy), Some(ServiceType::SsisCatalog)) => {
                let (trusts, computer) = (&self.call_route.trusts, self.calling_computer(hop));
                let domain =
                    trusts.account_of(proxy, computer).and_then(|name| trusts.domain_of_account(&name));
                format!(
                    "Run the package from the SSIS step of an Agent job on {}, with a proxy{} that has access to {service}. The user only starts the job.",
                    display_host(computer),
                    domain
                        .map(|name| format!(" of the domain {}", truncate_identifier(name)))
                        .unwrap_or_default()
                )
            }
            (CallAccount::WindowsLogin(_), None) => {
                format!("Let {from} log on to {service} with an account of a domain that its server trusts.")
            }
            (CallAccount::WindowsLogin(_), _) => {
                let become_user =
                    hop == 1 && caller == Some(ServiceType::WinRm) && self.call_route.client.runs_linux();
                let how = if become_user {
                    "in Ansible, become with its password"
                } else {
                    "in PowerShell, -Credential"
                };
                format!("Give {from} the credentials of an account that has access to {service} ({how}).")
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
        let sentence = match change {
            ClientChange::RequestForwardableTickets => {
                format!("Let {client} ask for a forwardable ticket (kinit -f).")
            }
            ClientChange::SetTgtForwarding(TgtForwarding::Never) => {
                format!("Turn off the delegation switch of {client}, so that the TGT stays on the client.")
            }
            ClientChange::SetTgtForwarding(TgtForwarding::IfTrusted) if is_linux => format!(
                "Let {client} send the TGT ({switch}), only to trusted servers (enforce_ok_as_delegate = true in krb5.conf)."
            ),
            ClientChange::SetTgtForwarding(_) => format!("Let {client} send the TGT ({switch})."),
            ClientChange::AllowImpersonationLevel(level) => {
                format!(
                    "Set the impersonation level of {client} to {}.",
                    edits::impersonation_level_name(*level)
                )
            }
        };
        FixStepV1 {
            change: sentence,
            commands: Vec::new(),
            who: format!("whoever sets up the program of {client}"),
        }
    }

    fn calling_computer(self, hop: usize) -> &'a str {
        hop.checked_sub(1).map_or(self.call_route.client_computer(self.role_placement), |before| {
            self.hop_endpoint(before).computer
        })
    }
}

fn administrator_of(name: &str) -> String {
    format!("an administrator of {name}")
}
