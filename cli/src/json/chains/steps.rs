//! The sentence and the commands for each change of a fix.

use callboard_sim::call_chain::{AccountChange, CallChange, Change, ClientChange, Endpoint, ServiceChange};
use callboard_sim::delegation::account::AccountKind;
use callboard_sim::delegation::encryption::Cipher;
use callboard_sim::delegation::forwarded_tgt::Forwarding;
use callboard_sim::delegation::s4u2self::AUTHORIZATION_ACCESS_GROUP;
use callboard_sim::model::call::{ActsAs, Authentication, Identity};
use callboard_sim::model::service_type::ServiceType;

use super::edits;
use super::fixes::{FixStepV1, FixedChain};
use super::wording::{account, identifier, origin};
use crate::text::phrases::{host, list, name};
use crate::text::powershell::{comment, pasted_literal as literal};

/// The well-known SID of Windows Authorization Access Group, whose name depends on the language of the
/// domain.
const AUTHORIZATION_ACCESS_GROUP_SID: &str = "S-1-5-32-560";

impl<'a> FixedChain<'a> {
    /// Words changes of one kind to one object.
    pub(super) fn step(self, changes: &[Change]) -> FixStepV1 {
        match &changes[0] {
            Change::Account(name, change) => {
                let spns = changes.iter().filter_map(|change| match change {
                    Change::Account(_, change) => change.spn(),
                    _ => None,
                });
                self.account_step(name, change, &spns.collect::<Vec<_>>())
            }
            Change::Service(name, change) => {
                let hop = self.route.legs.iter().position(|leg| leg.service.name == *name);
                self.service_step(self.endpoint(hop.expect("a fix changes its own chain")), change)
            }
            Change::Call(position, change) => {
                let hop = self.route.legs.iter().position(|leg| leg.call.position == *position);
                self.call_step(hop.expect("a fix changes its own chain"), change)
            }
            Change::Client(client, change) => step(client_step(&host(client), change), []),
        }
    }

    fn account_step(self, name: &str, change: &AccountChange, spns: &[&str]) -> FixStepV1 {
        let (who, names) = (account(self.route, name), list(spns.iter().map(|spn| identifier(spn)), "and"));
        let (identity, qualified) = (literal(name), literal(&self.route.qualified(name)));
        let (get, set) = (self.cmdlet("Get", name), self.cmdlet("Set", name));
        let setspn = |option: &str| -> Vec<String> {
            spns.iter().map(|spn| format!("setspn {option} {} {qualified}", literal(spn))).collect()
        };
        let control = |setting: &str| [format!("Set-ADAccountControl -Identity {identity} {setting}")];
        match change {
            AccountChange::AddSpn(_) => step(format!("Register {names} for {who}."), setspn("-S")),
            AccountChange::RemoveSpn(_) => step(format!("Remove {names} from {who}."), setspn("-D")),
            AccountChange::AllowDelegationTo(_) => step(
                format!("Allow {who} to delegate to {names} (constrained delegation)."),
                spns.iter().map(|spn| format!("{set} -Add @{{ 'msDS-AllowedToDelegateTo' = {} }}", literal(spn))),
            ),
            AccountChange::AcceptDelegationFrom(other) => {
                const LIST: &str = "PrincipalsAllowedToDelegateToAccount";
                let from = account(self.route, other);
                let commands = [
                    format!("$allowed = @(({get} -Properties {LIST}).{LIST})"),
                    format!("{set} -{LIST} ($allowed + ({}).DistinguishedName)", self.cmdlet("Get", other)),
                ];
                step(format!("Let {who} accept delegation from {from} (resource-based)."), commands)
            }
            AccountChange::AllowAnyProtocol => step(
                format!("Allow {who} to use any protocol (protocol transition)."),
                control("-TrustedToAuthForDelegation $true"),
            ),
            AccountChange::TrustForDelegation => {
                step(format!("Trust {who} for unconstrained delegation."), control("-TrustedForDelegation $true"))
            }
            AccountChange::ClearUnconstrained => step(
                format!("Turn off unconstrained delegation for {who}. Every other server that it delegates to then needs an entry on its list."),
                control("-TrustedForDelegation $false"),
            ),
            AccountChange::JoinAuthorizationAccessGroup => step(
                format!("Add {who} to {AUTHORIZATION_ACCESS_GROUP}."),
                [format!("Add-ADGroupMember -Identity '{AUTHORIZATION_ACCESS_GROUP_SID}' -Members {identity}")],
            ),
            AccountChange::ClearSensitive => step(
                format!("Clear \"Account is sensitive and cannot be delegated\" for {who}."),
                control("-AccountNotDelegated $false"),
            ),
            AccountChange::LeaveProtectedUsers => step(
                format!("Remove {who} from Protected Users."),
                [format!("Remove-ADGroupMember -Identity 'Protected Users' -Members {identity} -Confirm:$false")],
            ),
            AccountChange::Enable => step(format!("Enable {who}."), [format!("Enable-ADAccount -Identity {identity}")]),
            AccountChange::ResetPassword => step(
                format!("Set the password of {who} again, which creates its AES keys. Its services need the password too."),
                // A computer must change its password itself, or it loses its trust relationship.
                (!name.ends_with('$')).then(|| {
                    format!("Set-ADAccountPassword -Identity {identity} -Reset -NewPassword (Read-Host -AsSecureString -Prompt 'Password')")
                }),
            ),
            AccountChange::SetEncryptionTypes(types) => step(
                format!("Let {who} use {}.", if types.has(Cipher::Rc4) { "RC4 as well as AES" } else { "AES" }),
                [format!("{set} -Replace @{{ 'msDS-SupportedEncryptionTypes' = {} }}", types.bits())],
            ),
        }
    }

    /// The start of a command of the Active Directory module, such as `Set-ADComputer -Identity 'WEB1'`.
    fn cmdlet(self, verb: &str, name: &str) -> String {
        let (noun, identity) = match self.route.directory.account(name).map(|account| account.kind) {
            Some(AccountKind::Computer | AccountKind::VirtualComputerObject) => {
                ("Computer", name.trim_end_matches('$'))
            }
            Some(AccountKind::ManagedServiceAccount) => ("ServiceAccount", name),
            Some(AccountKind::User) | None => ("User", name),
        };
        format!("{verb}-AD{noun} -Identity {}", literal(identity))
    }

    fn service_step(self, endpoint: Endpoint<'_>, change: &ServiceChange) -> FixStepV1 {
        let service = name(&endpoint.service.name);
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
            ServiceChange::RunAs(Identity::Domain { name, .. }) => {
                format!("Run {service} as {} on every node.", account(self.route, name))
            }
            ServiceChange::RunAs(_) => format!("Run {service} as NETWORK SERVICE or a virtual account."),
        };
        step(sentence, [])
    }

    fn call_step(self, hop: usize, change: &CallChange) -> FixStepV1 {
        let (from, to) = (origin(self.route, hop), self.endpoint(hop));
        let (service, typed) = (name(&to.service.name), literal(&to.typed_host(&self.route.legs[hop].call)));
        let on = |computer: &str| format!("# As administrator on {}:", comment(computer));
        let sentence = match change {
            CallChange::UseHost(new) => {
                format!("Let {from} call {service} as {} (an A record in DNS).", identifier(new))
            }
            CallChange::UseARecord => format!(
                "Replace the CNAME {} with an A record in DNS, so that {from} asks for the SPN of that name. Run ipconfig /flushdns on {}.",
                identifier(&to.typed_host(&self.route.legs[hop].call)),
                host(self.computer_before(hop))
            ),
            CallChange::IncludePort => {
                let command = format!(
                    "Enter-PSSession -ComputerName {typed} -SessionOption (New-PSSessionOption -IncludePortInSPN)"
                );
                let place = format!("# To connect from {}:", comment(self.computer_before(hop)));
                return step(
                    format!("Let {from} include the port in the SPN of {service}."),
                    [place, command],
                );
            }
            CallChange::Authenticate(Authentication::CredSsp) => {
                let commands = [
                    on(to.computer),
                    "Enable-WSManCredSSP -Role Server -Force".to_owned(),
                    on(self.computer_before(hop)),
                    format!("Enable-WSManCredSSP -Role Client -DelegateComputer {typed} -Force"),
                ];
                return step(
                    format!(
                        "Let {from} connect to {service} with CredSSP (-Authentication Credssp, and -Credential)."
                    ),
                    commands,
                );
            }
            CallChange::Authenticate(_) => format!("Let {from} use Negotiate for {service}."),
            CallChange::ActAs(ActsAs::Caller) => {
                let caller = hop.checked_sub(1).map(|before| self.endpoint(before).service.service_type);
                let how = match caller {
                    Some(ServiceType::AspNetCore) => ": wrap the call in WindowsIdentity.RunImpersonated",
                    _ => "",
                };
                format!("Let {from} impersonate its caller when it calls {service}{how}.")
            }
            CallChange::ActAs(ActsAs::Service) => {
                format!("Let {from} call {service} with its own account, and give that account access.")
            }
            CallChange::ActAs(ActsAs::SqlLogin(_)) => {
                format!("Create a SQL login on {service}, and let {from} use it.")
            }
            CallChange::ActAs(ActsAs::WindowsLogin(_)) => {
                format!(
                    "Give {from} the credentials of an account that has access to {service} (in PowerShell, -Credential)."
                )
            }
        };
        step(sentence, [])
    }

    fn computer_before(self, hop: usize) -> &'a str {
        hop.checked_sub(1).map_or(&self.route.client.computer, |before| self.endpoint(before).computer)
    }
}

fn step(change: String, commands: impl IntoIterator<Item = String>) -> FixStepV1 {
    FixStepV1 { change, commands: commands.into_iter().collect() }
}

fn client_step(client: &str, change: &ClientChange) -> String {
    match change {
        ClientChange::RequestForwardable => format!("Let {client} ask for a forwardable ticket (kinit -f)."),
        ClientChange::Forward(Forwarding::Never) => {
            format!("Turn off the delegation switch of {client}, so that the TGT stays on the client.")
        }
        ClientChange::Forward(_) => format!(
            "Let {client} send the TGT (in Edge, the policy AuthNegotiateDelegateAllowlist; else a client library that can)."
        ),
        ClientChange::Allow(level) => {
            format!("Set the impersonation level of {client} to {}.", edits::level_name(*level))
        }
    }
}
