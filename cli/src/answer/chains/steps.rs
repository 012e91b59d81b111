//! Describes each change to the directory that fixes a chain of calls: as a clause, as PowerShell commands, and by
//! who may make it.

use callboard_diagnosis::chains::guesses::AccountUse;
use callboard_sim::call_chain::{AccountChange, RouteChange, TrustChange};
use callboard_sim::delegation::account::Account;
use callboard_sim::delegation::encryption::Cipher;
use callboard_sim::delegation::s4u2self::AUTHORIZATION_ACCESS_GROUP;
use callboard_sim::delegation::trust::{TrustDirection, TrustKind, logon_name};
use callboard_sim::model::call::NameDoubt;
use callboard_text::phrases::join_list;
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_validator::import::UNNAMED_HOLDER;

use super::arguments::AccountArguments;
use super::cmdlets::{dsacls, server_option};
use super::fixes::CallChainWithFix;
use super::wording::{domain_of, format_account, truncate_identifier};
use crate::json::chains::FixStepV1;

/// The well-known SID of Windows Authorization Access Group, whose name depends on the language of the
/// domain.
const AUTHORIZATION_ACCESS_GROUP_SID: &str = "S-1-5-32-560";

impl CallChainWithFix<'_> {
    /// Describes one step of a fix, with its commands. All changes must be of one kind and to one object.
    pub(super) fn describe_step(self, changes: &[RouteChange]) -> FixStepV1 {
        match &changes[0] {
            RouteChange::Account(name, change) => {
                let spns = changes.iter().filter_map(|change| match change {
                    RouteChange::Account(_, change) => change.spn(),
                    _ => None,
                });
                let (clause, commands) =
                    self.describe_account_change(name, change, &spns.collect::<Vec<_>>());
                FixStepV1 {
                    change: format!("in AD, {clause}"),
                    commands,
                    who: self.who_may_change(name, change),
                }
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
            RouteChange::Client(_, change) => self.describe_client_change(change),
            RouteChange::Trust(direction, change) => describe_trust_change(direction, change),
        }
    }

    fn describe_account_change(
        self,
        name: &str,
        change: &AccountChange,
        spns: &[&str],
    ) -> (String, Vec<String>) {
        let route = self.call_route;
        let (who, names) = (
            format_account(self.call_route, name),
            join_list(spns.iter().map(|spn| truncate_identifier(spn)), "and"),
        );
        let AccountArguments { identity, qualified, get, set, .. } =
            self.account_arguments(name, AccountUse::of(change));
        let setspn = |option: &str| -> Vec<String> {
            spns.iter().map(|spn| format!("setspn {option} {} {qualified}", self.spn_argument(spn))).collect()
        };
        let control = |setting: &str| [format!("Set-ADAccountControl -Identity {identity} {setting}")];
        match change {
            AccountChange::AddSpn(_) => step(format!("register {names} for {who}"), setspn("-S")),
            AccountChange::RemoveSpn(_) if logon_name(name) == UNNAMED_HOLDER => step(
                format!("find the other account that has {names}, and remove it there"),
                spns.iter().map(|spn| literal(spn)).flat_map(|spn| {
                    [
                        format!("setspn -F -Q {spn}"),
                        format!("setspn -D {spn} (Read-Host -Prompt 'Other account')"),
                    ]
                }),
            ),
            AccountChange::RemoveSpn(_) if self.call_route.doubts_name(name, NameDoubt::CommonName) => {
                let prompt = literal(&format!("Logon name of {}", logon_name(name)));
                step(
                    format!(
                        "look up the logon name of {who}, which is a common name (CN); unless that account runs the service, remove {names} from it"
                    ),
                    spns.iter().map(|spn| format!("setspn -D {} (Read-Host -Prompt {prompt})", literal(spn))),
                )
            }
            AccountChange::RemoveSpn(_) => step(format!("remove {names} from {who}"), setspn("-D")),
            AccountChange::AllowDelegationTo(_) => step(
                format!("allow {who} to delegate to {names} (constrained delegation)"),
                spns.iter().map(|spn| {
                    format!("{set} -Add @{{ 'msDS-AllowedToDelegateTo' = {} }}", self.spn_argument(spn))
                }),
            ),
            AccountChange::RemoveDelegationTo(_) => step(
                format!("remove {names} from the delegation list of {who}, where it has no effect"),
                spns.iter()
                    .map(|spn| format!("{set} -Remove @{{ 'msDS-AllowedToDelegateTo' = {} }}", literal(spn))),
            ),
            AccountChange::AllowToAuthenticate(user) => {
                let grant = self.account_arguments(user, AccountUse::Caller).grant;
                step(
                    format!(
                        "grant {} the right \"Allowed to authenticate\" on {who}",
                        format_account(route, user)
                    ),
                    [format!("{} /G {grant}", dsacls(route, name, &get))],
                )
            }
            AccountChange::AcceptDelegationFrom(other) => {
                const RBCD_PROPERTY: &str = "PrincipalsAllowedToDelegateToAccount";
                let from = format_account(self.call_route, other);
                let get_front = self.account_arguments(other, AccountUse::Caller).get;
                // A distinguished name is looked up in the domain of the changed account only.
                let front = match route.trusts.share_domain(name, other) {
                    true => format!("({get_front}).DistinguishedName"),
                    false => format!("({get_front})"),
                };
                let commands = [
                    format!("$allowed = @(({get} -Properties {RBCD_PROPERTY}).{RBCD_PROPERTY})"),
                    format!("{set} -{RBCD_PROPERTY} ($allowed + {front})"),
                ];
                step(format!("let {who} accept delegation from {from} (resource-based)"), commands)
            }
            AccountChange::AllowProtocolTransition => step(
                format!("allow {who} to use any protocol (protocol transition)"),
                control("-TrustedToAuthForDelegation $true"),
            ),
            AccountChange::TrustForDelegation => step(
                format!("trust {who} for unconstrained delegation"),
                control("-TrustedForDelegation $true"),
            ),
            AccountChange::DisableUnconstrainedDelegation => step(
                format!(
                    "turn off unconstrained delegation for {who}; every other server that it delegates to \
                     then needs an entry on its list"
                ),
                control("-TrustedForDelegation $false"),
            ),
            AccountChange::JoinAuthorizationAccessGroup => step(
                format!("add {who} to {AUTHORIZATION_ACCESS_GROUP}"),
                [format!(
                    "Add-ADGroupMember -Identity '{AUTHORIZATION_ACCESS_GROUP_SID}' -Members {identity}"
                )],
            ),
            AccountChange::JoinAuthorizationAccessGroupOf(user) => step(
                format!(
                    "add {who} to {AUTHORIZATION_ACCESS_GROUP} of {}, the user's domain",
                    domain_of(route, user)
                ),
                [format!(
                    "Add-ADGroupMember -Identity '{AUTHORIZATION_ACCESS_GROUP_SID}' -Members ({get}){}",
                    server_option(route, user)
                )],
            ),
            AccountChange::ClearSensitiveFlag => step(
                format!("clear \"Account is sensitive and cannot be delegated\" for {who}"),
                control("-AccountNotDelegated $false"),
            ),
            AccountChange::LeaveProtectedUsers => step(
                format!("remove {who} from Protected Users"),
                [format!(
                    "Remove-ADGroupMember -Identity 'Protected Users' -Members {identity} -Confirm:$false"
                )],
            ),
            AccountChange::Enable => {
                step(format!("enable {who}"), [format!("Enable-ADAccount -Identity {identity}")])
            }
            AccountChange::Unlock => step(
                format!("unlock {who} (event 4740 names the computer that sends an old password)"),
                [format!("Unlock-ADAccount -Identity {identity}")],
            ),
            AccountChange::Extend => step(
                format!("give {who} a later expiration date"),
                [format!(
                    "Set-ADAccountExpiration -Identity {identity} -DateTime (Read-Host -Prompt 'Date')"
                )],
            ),
            AccountChange::RenewPassword => step(
                format!("set a new password for {who}, and use it wherever the account signs in"),
                [format!(
                    "Set-ADAccountPassword -Identity {identity} -Reset -NewPassword (Read-Host \
                     -AsSecureString -Prompt 'Password')"
                )],
            ),
            AccountChange::ResetPassword => step(
                format!("reset the password of {who} to create its AES keys, and update it in its services"),
                // A computer must change its password itself, or it loses its trust relationship.
                (!name.ends_with('$')).then(|| {
                    format!(
                        "Set-ADAccountPassword -Identity {identity} -Reset -NewPassword (Read-Host \
                         -AsSecureString -Prompt 'Password')"
                    )
                }),
            ),
            AccountChange::SetEncryptionTypes(types) => step(
                format!(
                    "let {who} use {}",
                    if types.has(Cipher::Rc4) { "RC4 as well as AES" } else { "AES" }
                ),
                [format!("{set} -Replace @{{ 'msDS-SupportedEncryptionTypes' = {} }}", types.bits())],
            ),
        }
    }

    /// Names the administrator of the domain that an account is in.
    pub(super) fn domain_administrator(self, account: &str) -> String {
        let domain = self.call_route.trusts.domain_of_account(account);
        format!(
            "a domain administrator{}",
            domain.map_or_default(|name| format!(" of {}", truncate_identifier(name)))
        )
    }

    /// Names the people who may change an account (`chains:T-20` to `T-23`).
    fn who_may_change(self, name: &str, change: &AccountChange) -> String {
        use AccountChange::*;
        let account = format_account(self.call_route, name);
        let admin = self.domain_administrator(name);
        match change {
            AllowDelegationTo(_)
            | RemoveDelegationTo(_)
            | AllowProtocolTransition
            | TrustForDelegation
            | DisableUnconstrainedDelegation
            | JoinAuthorizationAccessGroup
            | LeaveProtectedUsers => admin,
            JoinAuthorizationAccessGroupOf(user) => {
                format!("a domain administrator of {}", domain_of(self.call_route, user))
            }
            _ if self.call_route.directory.account(name).is_some_and(Account::is_domain_controller) => admin,
            AddSpn(_) | RemoveSpn(_) => format!("{admin}, or anyone who can write the account's SPNs"),
            AllowToAuthenticate(_) => format!("anyone who can change the permissions of {account}"),
            ResetPassword | RenewPassword => format!("anyone who can reset the password of {account}"),
            AcceptDelegationFrom(_)
            | ClearSensitiveFlag
            | Enable
            | Unlock
            | Extend
            | SetEncryptionTypes(_) => {
                format!("anyone with write access to {account}")
            }
        }
    }
}

fn step(change: String, commands: impl IntoIterator<Item = String>) -> (String, Vec<String>) {
    (change, commands.into_iter().collect())
}

fn describe_trust_change(direction: &TrustDirection, change: &TrustChange) -> FixStepV1 {
    let (users, servers) =
        (truncate_identifier(&direction.trusted), truncate_identifier(&direction.trusting));
    let (trusted, trusting) = (literal(&direction.trusted), literal(&direction.trusting));
    let both = format!("administrators of both {users} and {servers}");
    let ((change, commands), who) = match change {
        TrustChange::Declare(kind) => {
            let trust = if *kind == TrustKind::WithinForest {
                "are in one forest"
            } else {
                "have a two-way forest trust"
            };
            let clause = format!(
                "check that {users} and {servers} {trust}, which this fix assumes, and add that to the file"
            );
            (
                step(clause, [format!("Get-ADTrust -Filter * -Server {trusting}")]),
                "any user, for the check".to_owned(),
            )
        }
        TrustChange::CreateForestTrust => (
            step(
                format!(
                    "create a two-way forest trust between the forests of {users} and {servers}, in place \
                     of any external trust (Active Directory Domains and Trusts)"
                ),
                [],
            ),
            both,
        ),
        TrustChange::MakeTwoWay => (
            step(
                format!(
                    "make the trust between {users} and {servers} two-way (Active Directory Domains and \
                     Trusts)"
                ),
                [],
            ),
            both,
        ),
        TrustChange::EnableTgtDelegation => (
            step(
                format!("enable TGT delegation from {users} to {servers}"),
                [format!(
                    "netdom trust {trusted} {} /EnableTGTDelegation:Yes",
                    literal(&format!("/domain:{}", direction.trusting))
                )],
            ),
            format!("an administrator of the forest {users}"),
        ),
        TrustChange::RouteSuffix(suffix) => (
            step(
                format!(
                    "add {} as a UPN suffix in {servers}; then enable its routing in {users} (Active \
                     Directory Domains and Trusts, Name Suffix Routing)",
                    truncate_identifier(suffix)
                ),
                [format!(
                    "Set-ADForest -Identity {trusting} -Server {trusting} -UPNSuffixes @{{ Add = {} }}",
                    literal(suffix)
                )],
            ),
            both,
        ),
    };
    FixStepV1 { change, commands, who }
}
