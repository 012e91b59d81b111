//! The fixes of a chain, as sentences and commands.

use callboard_sim::call_chain::{
    AccountChange, Approach, CallChange, ChainAnswer, Change, ClientChange, Endpoint, Fix, Route,
    ServiceChange,
};
use callboard_sim::delegation::account::AccountKind;
use callboard_sim::delegation::encryption::Cipher;
use callboard_sim::delegation::forwarded_tgt::Forwarding;
use callboard_sim::delegation::s4u2self::AUTHORIZATION_ACCESS_GROUP;
use callboard_sim::model::call::{ActsAs, Authentication, Identity, computer_account, short_name};
use callboard_sim::model::service_type::ServiceType;
use callboard_sim::second_hop::placement::Placement;
use schemars::JsonSchema;
use serde::Serialize;

use super::edits::{self, EditV1};
use super::wording::{account, identifier, is_computer, origin, path};
use crate::text::phrases::{host, list, name};
use crate::text::powershell::{comment, pasted_literal as literal};

/// The well-known SID of Windows Authorization Access Group, whose name depends on the language of the domain.
const AUTHORIZATION_ACCESS_GROUP_SID: &str = "S-1-5-32-560";

/// Changes that make a chain work.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct FixV1 {
    /// The changes, in sentences.
    pub change: String,
    /// The commands of all steps; null if there are none. Those without a comment run wherever the Active Directory module is.
    pub powershell: Option<String>,
    /// The simulated verdict afterwards.
    pub verdict: &'static str,
    /// The account or login that arrives afterwards.
    pub arrives_as: Option<String>,
    /// True for unconstrained delegation, CredSSP and RC4, and for taking a protection from an account.
    pub weakens_security: bool,
    /// The risks and side effects, in sentences.
    pub cautions: Vec<String>,
    /// The changes one by one.
    pub steps: Vec<FixStepV1>,
    /// The restarts and ticket purges that make the changes take effect.
    pub afterwards: Option<String>,
    /// The paths of other chains that work now, and would not afterwards.
    pub breaks: Vec<Vec<String>>,
    /// The same changes as edits of the estate.
    pub edits: Vec<EditV1>,
}

/// One change of a fix.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct FixStepV1 {
    /// The change, in a sentence.
    pub change: String,
    /// Its commands, one per line; empty where it is made in a program or a file.
    pub commands: Vec<String>,
}

impl FixV1 {
    pub(super) fn of(answer: &ChainAnswer, fix: &Fix) -> FixV1 {
        let target = FixedChain { route: &fix.route, placement: &answer.placement };
        let steps: Vec<FixStepV1> =
            fix.changes.chunk_by(is_one_step).map(|changes| target.step(changes)).collect();
        let commands: Vec<&str> = steps.iter().flat_map(|step| &step.commands).map(String::as_str).collect();
        FixV1 {
            change: steps.iter().map(|step| step.change.as_str()).collect::<Vec<_>>().join(" "),
            powershell: (!commands.is_empty()).then(|| commands.join("\n")),
            verdict: fix.outcome.verdict.name(),
            arrives_as: fix.outcome.arrives_as().map(str::to_owned),
            weakens_security: fix.approach.weakens_security(),
            cautions: target.effect_on_remoting(&fix.changes).into_iter().chain(cautions(fix)).collect(),
            afterwards: target.afterwards(&fix.changes),
            breaks: fix.breaks.clone(),
            edits: edits::of(&fix.route, &fix.changes),
            steps,
        }
    }
}

/// The spellings of an SPN are added or removed in one step.
fn is_one_step(first: &Change, second: &Change) -> bool {
    use AccountChange::{AddSpn, AllowDelegationTo, RemoveSpn};
    let (Change::Account(one, first), Change::Account(other, second)) = (first, second) else { return false };
    one == other
        && matches!(
            (first, second),
            (AddSpn(_), AddSpn(_))
                | (RemoveSpn(_), RemoveSpn(_))
                | (AllowDelegationTo(_), AllowDelegationTo(_))
        )
}

fn cautions(fix: &Fix) -> Vec<String> {
    let risk = match fix.approach {
        Approach::AnyProtocol => {
            Some("With any protocol, that account can act as any user there, without a logon.")
        }
        Approach::ForwardTgt | Approach::Unconstrained => {
            Some("This weakens security: the server gets each user's TGT, and can use it anywhere.")
        }
        Approach::CredSsp => Some("This weakens security: the server gets the user's password."),
        Approach::Rc4 => Some("This weakens security: the password can be cracked from an RC4 ticket."),
        Approach::RemoveProtection => Some("This weakens security: the account loses a protection."),
        _ if fix.outcome.uses_forwarded_tgt() => Some(
            "The chain then relies on the unconstrained delegation that is already set. A list is safer.",
        ),
        _ => None,
    };
    let broken = fix.breaks.iter().map(|names| path(names.iter().map(String::as_str)));
    let breaks = (!fix.breaks.is_empty()).then(|| format!("This breaks {}.", list(broken, "and")));
    risk.map(str::to_owned).into_iter().chain(breaks).collect()
}

fn step(change: String, commands: impl IntoIterator<Item = String>) -> FixStepV1 {
    FixStepV1 { change, commands: commands.into_iter().collect() }
}

/// A chain after a fix.
#[derive(Clone, Copy)]
struct FixedChain<'a> {
    route: &'a Route,
    placement: &'a Placement,
}

impl<'a> FixedChain<'a> {
    fn step(self, changes: &[Change]) -> FixStepV1 {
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
                format!("Set the password of {who} again, which creates its AES keys."),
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
        let connect = |options: &str| format!("Enter-PSSession -ComputerName {typed} {options}");
        let sentence = match change {
            CallChange::UseHost(new) => {
                format!("Let {from} call {service} as {} (an A record in DNS).", identifier(new))
            }
            CallChange::IncludePort => {
                let command = connect("-SessionOption (New-PSSessionOption -IncludePortInSPN)");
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
                    connect("-Authentication Credssp -Credential (Get-Credential)"),
                ];
                return step(format!("Let {from} connect to {service} with CredSSP."), commands);
            }
            CallChange::Authenticate(_) => format!("Let {from} use Negotiate for {service}."),
            CallChange::ActAs(ActsAs::Caller) => {
                format!("Let {from} impersonate its caller when it calls {service}.")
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

    /// Remoting asks for the same `HTTP` SPN as a web site under the computer's name, whether or not the estate
    /// lists it (`chains:C-41`).
    fn effect_on_remoting(self, changes: &[Change]) -> Option<String> {
        let taken = (0..self.route.legs.len()).map(|hop| self.endpoint(hop)).find(|endpoint| {
            let own = format!("HTTP/{}", endpoint.full_name());
            changes.iter().any(|change| match change {
                Change::Account(name, AccountChange::AddSpn(spn)) => {
                    spn.eq_ignore_ascii_case(&own) && !is_computer(self.route, name)
                }
                _ => false,
            })
        })?;
        Some(format!(
            "PowerShell remoting to {} then needs -IncludePortInSPN. A host name of its own for {} avoids that.",
            host(short_name(taken.computer)),
            name(&taken.service.name)
        ))
    }

    /// Tickets and refusals are cached, so a change shows only after this (`chains:C-08`).
    fn afterwards(self, changes: &[Change]) -> Option<String> {
        let in_directory = changes.iter().any(|change| matches!(change, Change::Account(..)));
        let is_changed = |account: &str| {
            changes.iter().any(|change| match change {
                Change::Account(_, AccountChange::AcceptDelegationFrom(name)) | Change::Account(name, _) => {
                    name.eq_ignore_ascii_case(account)
                }
                _ => false,
            })
        };
        let (mut purged, mut restarted) = (Vec::new(), Vec::new());
        for (hop, leg) in self.route.legs.iter().enumerate() {
            let (endpoint, is_last) = (self.endpoint(hop), hop + 1 == self.route.legs.len());
            let computer = computer_account(endpoint.computer);
            if !is_last && is_changed(&computer) && is_computer(self.route, &computer) {
                purged.push(host(short_name(endpoint.computer)));
            }
            let needs_restart = changes.iter().any(|change| match change {
                Change::Service(name, _) => *name == leg.service.name,
                Change::Account(name, AccountChange::ResetPassword) => {
                    endpoint.key_account().as_ref() == Some(name)
                }
                _ => false,
            });
            if needs_restart || in_directory && !is_last {
                let part = endpoint.row().restart.map(|part| format!("{part} of "));
                restarted.push(part.unwrap_or_default() + &name(&leg.service.name));
            }
        }
        purged.dedup();
        let mut actions = Vec::new();
        actions.extend(
            (!purged.is_empty()).then(|| format!("run klist purge -li 0x3e7 on {}", list(purged, "and"))),
        );
        actions.extend((!restarted.is_empty()).then(|| format!("restart {}", list(restarted, "and"))));
        actions.extend(
            in_directory.then(|| format!("run klist purge on {}", host(&self.route.client.computer))),
        );
        (!actions.is_empty()).then(|| format!("Then {}.", list(actions, "and")))
    }

    fn endpoint(self, hop: usize) -> Endpoint<'a> {
        self.route.endpoint(hop, self.placement)
    }

    fn computer_before(self, hop: usize) -> &'a str {
        hop.checked_sub(1).map_or(&self.route.client.computer, |before| self.endpoint(before).computer)
    }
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
