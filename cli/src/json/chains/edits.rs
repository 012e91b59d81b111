//! The fix for a chain of calls as edits of the estate file, so that it can be simulated before it is made in
//! the domain.

use callboard_sim::call_chain::{
    AccountChange, CallChainFix, CallChange, CallRoute, ClientChange, HopProtocol, RouteChange,
    ServiceChange, TrustChange,
};
use callboard_sim::delegation::account::{Account, UserAccountControl};
use callboard_sim::delegation::hop::ImpersonationLevel;
use callboard_sim::delegation::trust::Trust;
use callboard_sim::model::call::{Authentication, CallAccount, ProcessIdentity};
use callboard_sim::model::logon_check::LogonCheck;
use callboard_validator::document::keys::Key;
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::{Value, json};

/// A new value for one key of the estate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "EditV1")]
pub(crate) struct EstateEditV1 {
    /// The estate table to edit: `directory.account`, `directory.trust`, `service`, `call`, `client` or `logon-check`.
    pub table: &'static str,
    /// The `name` key that identifies the estate table to edit; null for a call, a trust or a check. If it names an
    /// account that the estate does not list, that account must be added.
    pub name: Option<String>,
    /// The position, from 1, of the edited `[[call]]`, `[[logon-check]]` or `[[directory.trust]]` among those in the estate file;
    /// a trust beyond the last must be added. Null if another kind of table is edited.
    pub number: Option<usize>,
    /// The estate key whose value changes.
    pub key: &'static str,
    /// The key's complete new value; null removes the key.
    pub value: Value,
}

/// Converts the changes of a fix and of its repairs to edits of the estate.
pub(crate) fn estate_edits(fix: &CallChainFix) -> Vec<EstateEditV1> {
    let mut edits = Vec::new();
    add_edits(&mut edits, &fix.fixed_route, &fix.changes);
    fix.repairs.iter().for_each(|repair| add_edits(&mut edits, &repair.route, &repair.changes));
    // An observation of NTLM would contradict the repaired call.
    for (leg, hop) in fix.fixed_route.legs.iter().zip(&fix.outcome_after_fix.hops) {
        if leg.call.observed_authentication == Some(Authentication::Ntlm)
            && hop.protocol == HopProtocol::Kerberos
        {
            let (number, key) = (Some(leg.call.index_in_file + 1), Key::ObservedAuthentication.name());
            edits.push(EstateEditV1 { table: "call", name: None, number, key, value: Value::Null });
        }
    }
    edits
}

/// Marks the checks that a fix cures as passed. Their details were measured before it.
pub(crate) fn check_edits(all: &[LogonCheck], cured: &[&LogonCheck]) -> Vec<EstateEditV1> {
    let mut edits = Vec::new();
    for (number, check) in (1..).zip(all).filter(|(_, check)| !check.passed && cured.contains(check)) {
        let edit = |key: Key, value| EstateEditV1 {
            table: Key::LogonChecks.name(),
            name: None,
            number: Some(number),
            key: key.name(),
            value,
        };
        edits.push(edit(Key::CheckPassed, json!(true)));
        edits.extend(check.detail.as_ref().map(|_| edit(Key::CheckDetail, Value::Null)));
    }
    edits
}

/// Adds edits for changes, which `route` must already have. They replace earlier edits of the same keys.
fn add_edits(edits: &mut Vec<EstateEditV1>, route: &CallRoute, changes: &[RouteChange]) {
    for change in changes {
        let (table, name, number, values) = match change {
            RouteChange::Account(name, change) => {
                let account = route.directory.account(name).expect("a change adds the account that it names");
                ("directory.account", Some(name), None, vec![account_change_to_edit(account, change)])
            }
            RouteChange::Service(name, change) => {
                let mut values = vec![service_change_to_edit(route, change)];
                if matches!(change, ServiceChange::RunAs(_)) {
                    values.extend(cover_all_replicas(route, name).into_iter().flatten());
                }
                ("service", Some(name), None, values)
            }
            RouteChange::Call(position, change) => {
                ("call", None, Some(position + 1), call_change_to_edits(route, change))
            }
            RouteChange::Client(name, change) => {
                ("client", Some(name), None, vec![client_change_to_edit(change)])
            }
            RouteChange::Trust(direction, change) => {
                let index = route.trusts.index_of(direction).expect("a change adds the trust that it names");
                (
                    "directory.trust",
                    None,
                    Some(index + 1),
                    trust_change_to_edits(&route.trusts.all()[index], change),
                )
            }
        };
        for (key, value) in values {
            let edit = EstateEditV1 { table, name: name.cloned(), number, key: key.name(), value };
            edits.retain(|known| {
                (known.table, &known.name, known.number, known.key) != (table, &edit.name, number, edit.key)
            });
            edits.push(edit);
        }
        if let RouteChange::Trust(direction, TrustChange::CreateForestTrust) = change
            && let Some(back) = route.trusts.index_of(&direction.reversed())
        {
            let (key, value) = (Key::TrustKind.name(), json!(route.trusts.all()[back].kind.name()));
            edits.push(EstateEditV1 { table, name: None, number: Some(back + 1), key, value });
        }
        if matches!(change, RouteChange::Account(_, AccountChange::LeaveProtectedUsers))
            && route.client.is_protected_user
        {
            let (name, key) = (Some(route.client.name.clone()), Key::UserGroups.name());
            edits.push(EstateEditV1 { table: "client", name, number: None, key, value: Value::Null });
        }
    }
}

/// Returns the keys that identify a trust, because it may be new, and the key that changes.
fn trust_change_to_edits(trust: &Trust, change: &TrustChange) -> Vec<(Key, Value)> {
    let mut edits = vec![
        (Key::Trusted, json!(trust.direction.trusted)),
        (Key::Trusting, json!(trust.direction.trusting)),
        (Key::TrustKind, json!(trust.kind.name())),
    ];
    edits.push(match change {
        TrustChange::Declare(_) | TrustChange::CreateForestTrust | TrustChange::MakeTwoWay => {
            (Key::OneWay, json!(false))
        }
        TrustChange::EnableTgtDelegation => (Key::EnableTgtDelegation, json!(true)),
        TrustChange::RouteSuffix(_) => (Key::NameSuffixes, json!(trust.name_suffixes)),
    });
    edits
}

fn account_change_to_edit(account: &Account, change: &AccountChange) -> (Key, Value) {
    let default = Account::new(account.name.as_str(), account.kind);
    match change {
        AccountChange::AddSpn(_) | AccountChange::RemoveSpn(_) => {
            (Key::ServicePrincipalName, json!(account.spns))
        }
        AccountChange::AllowToAuthenticate(_) => {
            (Key::AllowedToAuthenticate, json!(account.allowed_to_authenticate))
        }
        AccountChange::AllowDelegationTo(_) | AccountChange::RemoveDelegationTo(_) => {
            (Key::AllowedToDelegateTo, json!(account.allowed_to_delegate_to))
        }
        AccountChange::AcceptDelegationFrom(_) => (Key::AllowedToAct, json!(account.allowed_to_act)),
        AccountChange::AllowProtocolTransition
        | AccountChange::TrustForDelegation
        | AccountChange::DisableUnconstrainedDelegation
        | AccountChange::ClearSensitiveFlag
        | AccountChange::Enable => {
            let flags = UserAccountControl::NAMED.into_iter();
            let stated = flags.filter(|(_, flag)| account.flags.has(*flag) && !default.flags.has(*flag));
            (Key::UserAccountControl, stated.map(|(name, _)| name).collect())
        }
        AccountChange::JoinAuthorizationAccessGroup
        | AccountChange::JoinAuthorizationAccessGroupOf(_)
        | AccountChange::LeaveProtectedUsers => {
            let groups =
                account.groups.iter().filter(|group| !default.groups.contains(group)).map(String::as_str);
            (Key::MemberOf, groups.chain(account.protected.then_some("Protected Users")).collect())
        }
        AccountChange::Unlock => (Key::LockedOut, json!(false)),
        AccountChange::Extend => (Key::AccountExpired, json!(false)),
        AccountChange::RenewPassword => (Key::PasswordExpired, json!(false)),
        AccountChange::ResetPassword => (Key::HasAesKeys, json!(true)),
        AccountChange::SetEncryptionTypes(types) => (Key::EncryptionTypes, json!(types.bits())),
    }
}

fn service_change_to_edit(route: &CallRoute, change: &ServiceChange) -> (Key, Value) {
    match change {
        ServiceChange::AcceptNegotiate => (Key::AcceptedAuthentication, json!("negotiate")),
        ServiceChange::UseAppPoolCredentials => (Key::UseAppPoolCredentials, json!(true)),
        ServiceChange::RunAs(identity) => {
            (Key::CalledServiceAccount, json!(format_identity(route, identity)))
        }
    }
}

/// Returns the edits with which the `account` of a service counts for every replica, and not only for its `computer`.
fn cover_all_replicas(route: &CallRoute, service: &str) -> Option<[(Key, Value); 2]> {
    let leg = route.legs.iter().find(|leg| leg.service.name == service)?;
    let resource = leg.service.inferred_resource.as_ref()?;
    Some([(Key::CalledServiceResource, json!(resource)), (Key::CalledServiceComputer, Value::Null)])
}

fn call_change_to_edits(route: &CallRoute, change: &CallChange) -> Vec<(Key, Value)> {
    let acts_as = |word: &str, login: Value| vec![(Key::CallAs, json!(word)), (Key::CallLogin, login)];
    match change {
        CallChange::UseHost(host) => vec![(Key::CallHost, json!(host)), (Key::CnameOf, Value::Null)],
        CallChange::UseDnsARecord => vec![(Key::CnameOf, Value::Null)],
        CallChange::AllowAutomaticLogon => vec![(Key::AutomaticLogon, json!(true))],
        CallChange::AvoidExecuteAs => vec![(Key::ExecuteAs, json!(false))],
        CallChange::IncludePortInSpn => vec![(Key::IncludePortInSpn, json!(true))],
        CallChange::SetAuthentication(protocol) => vec![(Key::OfferedAuthentication, json!(protocol.name()))],
        CallChange::ConnectAsAccount(CallAccount::OriginalCaller) => acts_as("caller", Value::Null),
        CallChange::ConnectAsAccount(CallAccount::OwnServiceAccount) => acts_as("service", Value::Null),
        CallChange::ConnectAsAccount(CallAccount::SqlLogin(login)) => acts_as("stored-login", json!(login)),
        CallChange::ConnectAsAccount(CallAccount::WindowsLogin(identity)) => {
            acts_as("stored-login", json!(format_identity(route, identity)))
        }
    }
}

fn client_change_to_edit(change: &ClientChange) -> (Key, Value) {
    match change {
        ClientChange::RequestForwardableTickets => (Key::Forwardable, json!(true)),
        ClientChange::SetTgtForwarding(forwarding) => (Key::ForwardsTicket, json!(forwarding.name())),
        ClientChange::AllowImpersonationLevel(level) => {
            (Key::ImpersonationLevel, json!(impersonation_level_name(*level)))
        }
    }
}

pub(crate) fn impersonation_level_name(level: ImpersonationLevel) -> &'static str {
    match level {
        ImpersonationLevel::Anonymous => "anonymous",
        ImpersonationLevel::Identify => "identify",
        ImpersonationLevel::Impersonate => "impersonate",
        ImpersonationLevel::Delegate => "delegate",
    }
}

/// Formats the service account that a fix proposes in the notation of the estate file: a domain account, or
/// else `NetworkService`.
fn format_identity(route: &CallRoute, identity: &ProcessIdentity) -> String {
    match identity {
        ProcessIdentity::DomainAccount { name, domain: Some(domain) } => format!(r"{domain}\{name}"),
        ProcessIdentity::DomainAccount { name, domain: None } => route.qualified_account_name(name),
        _ => "NetworkService".to_owned(),
    }
}
