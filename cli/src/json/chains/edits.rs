//! A fix as edits of the estate, so that it can be tried in the file before it is made in the domain.

use callboard_sim::call_chain::{AccountChange, CallChange, Change, ClientChange, Route, ServiceChange};
use callboard_sim::delegation::account::{Account, UserAccountControl};
use callboard_sim::delegation::hop::ImpersonationLevel;
use callboard_sim::model::call::{ActsAs, Identity};
use callboard_validator::document::keys::Key;
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::{Value, json};

/// A new value for one key of the estate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct EditV1 {
    /// `directory.account`, `service`, `call` or `client`.
    pub table: &'static str,
    /// The `name` of the table. An account that the estate does not list is to be added. Null for a call.
    pub name: Option<String>,
    /// The number of the call in the file, from 1. Null for other tables.
    pub number: Option<usize>,
    /// The key.
    pub key: &'static str,
    /// Its whole new value; null removes the key.
    pub value: Value,
}

/// The edits that lead to `route`, in which `changes` have been made.
pub(super) fn of(route: &Route, changes: &[Change]) -> Vec<EditV1> {
    let mut edits: Vec<EditV1> = Vec::new();
    for change in changes {
        let (table, name, number, values) = match change {
            Change::Account(name, change) => {
                let account = route.directory.account(name).expect("a change adds the account that it names");
                ("directory.account", Some(name), None, vec![of_account(account, change)])
            }
            Change::Service(name, change) => ("service", Some(name), None, vec![of_service(route, change)]),
            Change::Call(position, change) => ("call", None, Some(position + 1), of_call(route, change)),
            Change::Client(name, change) => ("client", Some(name), None, vec![of_client(change)]),
        };
        for (key, value) in values {
            let edit = EditV1 { table, name: name.cloned(), number, key: key.name(), value };
            edits.retain(|known| {
                (known.table, &known.name, known.number, known.key) != (table, &edit.name, number, edit.key)
            });
            edits.push(edit);
        }
        if matches!(change, Change::Account(_, AccountChange::LeaveProtectedUsers))
            && route.client.is_protected
        {
            let (name, key) = (Some(route.client.name.clone()), Key::UserGroups.name());
            edits.push(EditV1 { table: "client", name, number: None, key, value: Value::Null });
        }
    }
    edits
}

fn of_account(account: &Account, change: &AccountChange) -> (Key, Value) {
    let default = Account::new("", account.kind);
    match change {
        AccountChange::AddSpn(_) | AccountChange::RemoveSpn(_) => {
            (Key::ServicePrincipalName, json!(account.spns))
        }
        AccountChange::AllowDelegationTo(_) => {
            (Key::AllowedToDelegateTo, json!(account.allowed_to_delegate_to))
        }
        AccountChange::AcceptDelegationFrom(_) => (Key::AllowedToAct, json!(account.allowed_to_act)),
        AccountChange::AllowAnyProtocol
        | AccountChange::TrustForDelegation
        | AccountChange::ClearUnconstrained
        | AccountChange::ClearSensitive
        | AccountChange::Enable => {
            let flags = UserAccountControl::NAMED.into_iter();
            let stated = flags.filter(|(_, flag)| account.flags.has(*flag) && !default.flags.has(*flag));
            (Key::UserAccountControl, stated.map(|(name, _)| name).collect())
        }
        AccountChange::JoinAuthorizationAccessGroup | AccountChange::LeaveProtectedUsers => {
            let groups =
                account.groups.iter().filter(|group| !default.groups.contains(group)).map(String::as_str);
            (Key::MemberOf, groups.chain(account.protected.then_some("Protected Users")).collect())
        }
        AccountChange::ResetPassword => (Key::HasAesKeys, json!(true)),
        AccountChange::SetEncryptionTypes(types) => (Key::EncryptionTypes, json!(types.bits())),
    }
}

fn of_service(route: &Route, change: &ServiceChange) -> (Key, Value) {
    match change {
        ServiceChange::AcceptNegotiate => (Key::AcceptedAuthentication, json!("negotiate")),
        ServiceChange::UseAppPoolCredentials => (Key::UseAppPoolCredentials, json!(true)),
        ServiceChange::RunAs(identity) => (Key::CalledServiceAccount, json!(written(route, identity))),
    }
}

fn of_call(route: &Route, change: &CallChange) -> Vec<(Key, Value)> {
    let acts_as = |word: &str, login: Value| vec![(Key::CallAs, json!(word)), (Key::CallLogin, login)];
    match change {
        CallChange::UseHost(host) => vec![(Key::CallHost, json!(host)), (Key::CnameOf, Value::Null)],
        CallChange::UseARecord => vec![(Key::CnameOf, Value::Null)],
        CallChange::IncludePort => vec![(Key::IncludePortInSpn, json!(true))],
        CallChange::Authenticate(protocol) => vec![(Key::OfferedAuthentication, json!(protocol.name()))],
        CallChange::ActAs(ActsAs::Caller) => acts_as("caller", Value::Null),
        CallChange::ActAs(ActsAs::Service) => acts_as("service", Value::Null),
        CallChange::ActAs(ActsAs::SqlLogin(login)) => acts_as("stored-login", json!(login)),
        CallChange::ActAs(ActsAs::WindowsLogin(identity)) => {
            acts_as("stored-login", json!(written(route, identity)))
        }
    }
}

fn of_client(change: &ClientChange) -> (Key, Value) {
    match change {
        ClientChange::RequestForwardable => (Key::Forwardable, json!(true)),
        ClientChange::Forward(forwarding) => (Key::ForwardsTicket, json!(forwarding.name())),
        ClientChange::Allow(level) => (Key::ImpersonationLevel, json!(level_name(*level))),
    }
}

pub(super) fn level_name(level: ImpersonationLevel) -> &'static str {
    match level {
        ImpersonationLevel::Anonymous => "anonymous",
        ImpersonationLevel::Identify => "identify",
        ImpersonationLevel::Impersonate => "impersonate",
        ImpersonationLevel::Delegate => "delegate",
    }
}

/// An account that a fix proposes: one of the domain, or the computer's.
fn written(route: &Route, identity: &Identity) -> String {
    match identity {
        Identity::Domain { name, domain: Some(domain) } => format!(r"{domain}\{name}"),
        Identity::Domain { name, domain: None } => route.qualified(name),
        _ => "NetworkService".to_owned(),
    }
}
