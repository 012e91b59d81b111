//! Describes each configuration change that fixes a chain of calls, as a sentence and as PowerShell commands.

use callboard_sim::call_chain::{
    AccountChange, CallChange, ClientChange, RouteChange, ServiceChange, ServiceEndpoint,
};
use callboard_sim::delegation::account::AccountKind;
use callboard_sim::delegation::encryption::Cipher;
use callboard_sim::delegation::forwarded_tgt::TgtForwarding;
use callboard_sim::delegation::s4u2self::AUTHORIZATION_ACCESS_GROUP;
use callboard_sim::model::call::{Authentication, CallAccount, ProcessIdentity};
use callboard_sim::model::service_type::ServiceType;

use super::fixes::CallChainWithFix;
use super::wording::{display_caller, format_account, truncate_identifier};
use crate::json::chains::{FixStepV1, edits};
use crate::text::phrases::{display_host, join_list, quoted_name};
use crate::text::powershell::{escape_comment, string_literal_for_console as literal};

/// The well-known SID of Windows Authorization Access Group, whose name depends on the language of the
/// domain.
const AUTHORIZATION_ACCESS_GROUP_SID: &str = "S-1-5-32-560";

impl<'a> CallChainWithFix<'a> {
    /// Describes one step of a fix, with its commands. All changes must be of one kind and to one object.
    pub(super) fn describe_step(self, changes: &[RouteChange]) -> FixStepV1 {
        match &changes[0] {
            RouteChange::Account(name, change) => {
                let spns = changes.iter().filter_map(|change| match change {
                    RouteChange::Account(_, change) => change.spn(),
                    _ => None,
                });
                self.describe_account_change(name, change, &spns.collect::<Vec<_>>())
            }
            RouteChange::Service(name, change) => {
                let hop = self.call_route.legs.iter().position(|leg| leg.service.name == *name);
                self.describe_service_change(
                    self.hop_endpoint(hop.expect("a fix changes its own chain")),
                    change,
                )
            }
            RouteChange::Call(position, change) => {
                let hop = self.call_route.legs.iter().position(|leg| leg.call.index_in_file == *position);
                self.describe_call_change(hop.expect("a fix changes its own chain"), change)
            }
            RouteChange::Client(client, change) => {
                new_fix_step(describe_client_change(&display_host(client), change), [])
            }
        }
    }

    fn describe_account_change(self, name: &str, change: &AccountChange, spns: &[&str]) -> FixStepV1 {
        let (who, names) = (
            format_account(self.call_route, name),
            join_list(spns.iter().map(|spn| truncate_identifier(spn)), "and"),
        );
        let (identity, qualified) = (literal(name), literal(&self.call_route.qualified_account_name(name)));
        let (get, set) = (
            self.active_directory_cmdlet_prefix("Get", name),
            self.active_directory_cmdlet_prefix("Set", name),
        );
        let setspn = |option: &str| -> Vec<String> {
            spns.iter().map(|spn| format!("setspn {option} {} {qualified}", literal(spn))).collect()
        };
        let control = |setting: &str| [format!("Set-ADAccountControl -Identity {identity} {setting}")];
        match change {
            AccountChange::AddSpn(_) => new_fix_step(format!("Register {names} for {who}."), setspn("-S")),
            AccountChange::RemoveSpn(_) => new_fix_step(format!("Remove {names} from {who}."), setspn("-D")),
            AccountChange::AllowDelegationTo(_) => new_fix_step(
                format!("Allow {who} to delegate to {names} (constrained delegation)."),
                spns.iter().map(|spn| format!("{set} -Add @{{ 'msDS-AllowedToDelegateTo' = {} }}", literal(spn))),
            ),
            AccountChange::AcceptDelegationFrom(other) => {
                const RBCD_PROPERTY: &str = "PrincipalsAllowedToDelegateToAccount";
                let from = format_account(self.call_route, other);
                let commands = [
                    format!("$allowed = @(({get} -Properties {RBCD_PROPERTY}).{RBCD_PROPERTY})"),
                    format!("{set} -{RBCD_PROPERTY} ($allowed + ({}).DistinguishedName)", self.active_directory_cmdlet_prefix("Get", other)),
                ];
                new_fix_step(format!("Let {who} accept delegation from {from} (resource-based)."), commands)
            }
            AccountChange::AllowProtocolTransition => new_fix_step(
                format!("Allow {who} to use any protocol (protocol transition)."),
                control("-TrustedToAuthForDelegation $true"),
            ),
            AccountChange::TrustForDelegation => {
                new_fix_step(format!("Trust {who} for unconstrained delegation."), control("-TrustedForDelegation $true"))
            }
            AccountChange::DisableUnconstrainedDelegation => new_fix_step(
                format!("Turn off unconstrained delegation for {who}. Every other server that it delegates to then needs an entry on its list."),
                control("-TrustedForDelegation $false"),
            ),
            AccountChange::JoinAuthorizationAccessGroup => new_fix_step(
                format!("Add {who} to {AUTHORIZATION_ACCESS_GROUP}."),
                [format!("Add-ADGroupMember -Identity '{AUTHORIZATION_ACCESS_GROUP_SID}' -Members {identity}")],
            ),
            AccountChange::ClearSensitiveFlag => new_fix_step(
                format!("Clear \"Account is sensitive and cannot be delegated\" for {who}."),
                control("-AccountNotDelegated $false"),
            ),
            AccountChange::LeaveProtectedUsers => new_fix_step(
                format!("Remove {who} from Protected Users."),
                [format!("Remove-ADGroupMember -Identity 'Protected Users' -Members {identity} -Confirm:$false")],
            ),
            AccountChange::Enable => new_fix_step(format!("Enable {who}."), [format!("Enable-ADAccount -Identity {identity}")]),
            AccountChange::ResetPassword => new_fix_step(
                format!("Set the password of {who} again, which creates its AES keys. Its services need the password too."),
                // A computer must change its password itself, or it loses its trust relationship.
                (!name.ends_with('$')).then(|| {
                    format!("Set-ADAccountPassword -Identity {identity} -Reset -NewPassword (Read-Host -AsSecureString -Prompt 'Password')")
                }),
            ),
            AccountChange::SetEncryptionTypes(types) => new_fix_step(
                format!("Let {who} use {}.", if types.has(Cipher::Rc4) { "RC4 as well as AES" } else { "AES" }),
                [format!("{set} -Replace @{{ 'msDS-SupportedEncryptionTypes' = {} }}", types.bits())],
            ),
        }
    }

    /// Returns the start of an Active Directory cmdlet call for an account, such as `Set-ADComputer -Identity
    /// 'WEB1'`.
    fn active_directory_cmdlet_prefix(self, verb: &str, name: &str) -> String {
        let (noun, identity) = match self.call_route.directory.account(name).map(|account| account.kind) {
            Some(AccountKind::Computer | AccountKind::VirtualComputerObject) => {
                ("Computer", name.trim_end_matches('$'))
            }
            Some(AccountKind::ManagedServiceAccount) => ("ServiceAccount", name),
            Some(AccountKind::User) | None => ("User", name),
        };
        format!("{verb}-AD{noun} -Identity {}", literal(identity))
    }

    fn describe_service_change(self, endpoint: ServiceEndpoint<'_>, change: &ServiceChange) -> FixStepV1 {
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
            ServiceChange::UseAppPoolCredentials => format!(
                "Set useAppPoolCredentials to True for {service} (IIS Manager, Configuration Editor, windowsAuthentication)."
            ),
            ServiceChange::RunAs(ProcessIdentity::DomainAccount { name, .. }) => {
                format!("Run {service} as {} on every node.", format_account(self.call_route, name))
            }
            ServiceChange::RunAs(_) => format!("Run {service} as NETWORK SERVICE or a virtual account."),
        };
        new_fix_step(sentence, [])
    }

    fn describe_call_change(self, hop: usize, change: &CallChange) -> FixStepV1 {
        let (from, to) = (display_caller(self.call_route, hop), self.hop_endpoint(hop));
        let (service, typed) =
            (quoted_name(&to.service.name), literal(&to.called_host(&self.call_route.legs[hop].call)));
        let on = |computer: &str| format!("# As administrator on {}:", escape_comment(computer));
        let sentence = match change {
            CallChange::UseHost(new) => {
                format!("Let {from} call {service} as {} (an A record in DNS).", truncate_identifier(new))
            }
            CallChange::UseDnsARecord => format!(
                "Replace the CNAME {} with an A record in DNS, so that {from} asks for the SPN of that name. Run ipconfig /flushdns on {}.",
                truncate_identifier(&to.called_host(&self.call_route.legs[hop].call)),
                display_host(self.calling_computer(hop))
            ),
            CallChange::IncludePortInSpn => {
                let command = format!(
                    "Enter-PSSession -ComputerName {typed} -SessionOption (New-PSSessionOption -IncludePortInSPN)"
                );
                let place = format!("# To connect from {}:", escape_comment(self.calling_computer(hop)));
                return new_fix_step(
                    format!("Let {from} include the port in the SPN of {service}."),
                    [place, command],
                );
            }
            CallChange::SetAuthentication(Authentication::CredSsp) => {
                let commands = [
                    on(to.computer),
                    "Enable-WSManCredSSP -Role Server -Force".to_owned(),
                    on(self.calling_computer(hop)),
                    format!("Enable-WSManCredSSP -Role Client -DelegateComputer {typed} -Force"),
                ];
                return new_fix_step(
                    format!(
                        "Let {from} connect to {service} with CredSSP (-Authentication Credssp, and -Credential)."
                    ),
                    commands,
                );
            }
            CallChange::SetAuthentication(_) => format!("Let {from} use Negotiate for {service}."),
            CallChange::ConnectAsAccount(CallAccount::OriginalCaller) => {
                let caller = hop.checked_sub(1).map(|before| self.hop_endpoint(before).service.service_type);
                let how = match caller {
                    Some(ServiceType::AspNetCore) => ": wrap the call in WindowsIdentity.RunImpersonated",
                    _ => "",
                };
                format!("Let {from} impersonate its caller when it calls {service}{how}.")
            }
            CallChange::ConnectAsAccount(CallAccount::OwnServiceAccount) => {
                format!("Let {from} call {service} with its own account, and give that account access.")
            }
            CallChange::ConnectAsAccount(CallAccount::SqlLogin(_)) => {
                format!("Create a SQL login on {service}, and let {from} use it.")
            }
            CallChange::ConnectAsAccount(CallAccount::WindowsLogin(_)) => {
                format!(
                    "Give {from} the credentials of an account that has access to {service} (in PowerShell, -Credential)."
                )
            }
        };
        new_fix_step(sentence, [])
    }

    fn calling_computer(self, hop: usize) -> &'a str {
        hop.checked_sub(1)
            .map_or(&self.call_route.client.computer, |before| self.hop_endpoint(before).computer)
    }
}

fn new_fix_step(change: String, commands: impl IntoIterator<Item = String>) -> FixStepV1 {
    FixStepV1 { change, commands: commands.into_iter().collect() }
}

fn describe_client_change(client: &str, change: &ClientChange) -> String {
    match change {
        ClientChange::RequestForwardableTickets => {
            format!("Let {client} ask for a forwardable ticket (kinit -f).")
        }
        ClientChange::SetTgtForwarding(TgtForwarding::Never) => {
            format!("Turn off the delegation switch of {client}, so that the TGT stays on the client.")
        }
        ClientChange::SetTgtForwarding(_) => format!(
            "Let {client} send the TGT (in Edge, the policy AuthNegotiateDelegateAllowlist; else a client library that can)."
        ),
        ClientChange::AllowImpersonationLevel(level) => {
            format!("Set the impersonation level of {client} to {}.", edits::impersonation_level_name(*level))
        }
    }
}
