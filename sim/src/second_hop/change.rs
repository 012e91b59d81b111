//! Changes to Active Directory or to a client's settings that can make a KDC allow a double hop.

use std::fmt;
use std::slice::from_ref;

use super::cited::Cited;
use crate::delegation::account::Account;
use crate::delegation::change::AccountChange;
use crate::delegation::directory::Directory;
use crate::delegation::hop::{FirstHop, Hop, ImpersonationLevel};
use crate::delegation::spn;

/// A change to Active Directory or to a client's settings that can make a double hop work.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Change {
    /// Registers an SPN for one account, and removes it from all others.
    Register {
        /// The SPN to register.
        spn: String,
        /// The account that gets the SPN.
        account: String,
    },
    /// Adds an SPN to `msDS-AllowedToDelegateTo` of some accounts.
    List {
        /// The accounts that the SSIS service uses on its possible owner nodes.
        accounts: Vec<String>,
        /// The SPN to which the SSIS service's accounts may then delegate.
        spn: String,
    },
    /// Adds accounts to `msDS-AllowedToActOnBehalfOfOtherIdentity` of the package store's account.
    AllowToAct {
        /// The account of the server that holds the package store.
        account: String,
        /// The accounts that the SSIS service uses on the network.
        accounts: Vec<String>,
    },
    /// Allows protocol transition, by setting `TRUSTED_TO_AUTH_FOR_DELEGATION`.
    TrustToAuth {
        /// The accounts that the SSIS service uses on the network.
        accounts: Vec<String>,
    },
    /// Allows unconstrained delegation, by setting `TRUSTED_FOR_DELEGATION`.
    TrustForDelegation {
        /// The account that owns the SPN the client asks for.
        account: String,
    },
    /// Clears `NOT_DELEGATED` ("sensitive and cannot be delegated") on the user's account.
    NotSensitive {
        /// The name of the user's account.
        user: String,
    },
    /// Removes the user from the Protected Users group.
    NotProtected {
        /// The name of the user's account.
        user: String,
    },
    /// Makes the user connect to the name of the node that runs the service.
    TypeTheNode {
        /// The name of the node that runs the SSIS service.
        node: String,
    },
    /// Makes the client log on with Kerberos.
    ComeByKerberos,
    /// Makes the client request forwardable tickets.
    AskForwardable,
    /// Turns off Credential Guard on the client.
    NoCredentialGuard,
    /// Makes the client grant the impersonation level Impersonate.
    AllowImpersonate,
    /// Makes the client grant the impersonation level Delegate.
    AllowDelegate,
}

impl Change {
    /// Applies the change to the simulated Active Directory, or to the client and service settings in `hop`.
    pub(crate) fn apply(&self, directory: &mut Directory, hop: &mut Hop) {
        use AccountChange::*;
        let mut edit = |names: &[String], change: AccountChange| {
            let is_named =
                |account: &&mut Account| names.iter().any(|name| name.eq_ignore_ascii_case(&account.name));
            directory.accounts.iter_mut().filter(is_named).for_each(|account| change.apply(account));
        };
        match self {
            Change::Register { spn, account } => {
                for other in &mut directory.accounts {
                    RemoveSpn(spn.clone()).apply(other);
                    if other.name.eq_ignore_ascii_case(account) {
                        AddSpn(spn.clone()).apply(other);
                    }
                }
            }
            Change::List { accounts, spn } => edit(accounts, AllowDelegationTo(spn.clone())),
            Change::AllowToAct { account, accounts } => {
                accounts.iter().for_each(|from| edit(from_ref(account), AcceptDelegationFrom(from.clone())));
            }
            Change::TrustToAuth { accounts } => edit(accounts, AllowProtocolTransition),
            Change::TrustForDelegation { account } => edit(from_ref(account), TrustForDelegation),
            Change::NotSensitive { user } => edit(from_ref(user), ClearSensitiveFlag),
            Change::NotProtected { user } => edit(from_ref(user), LeaveProtectedUsers),
            Change::TypeTheNode { node } => hop.front.spn = spn::dcom_spn(node),
            Change::ComeByKerberos => hop.client.first_hop = FirstHop::Kerberos,
            Change::AskForwardable => {
                (hop.client.asks_forwardable, hop.client.asks_forwardable_ticket) = (true, None);
            }
            Change::NoCredentialGuard => hop.client.credential_guard = false,
            Change::AllowImpersonate => hop.client.level = ImpersonationLevel::Impersonate,
            Change::AllowDelegate => hop.client.level = ImpersonationLevel::Delegate,
        }
    }

    /// Describes the side effects of the change for users.
    pub(crate) fn side_effect(&self) -> Cited {
        let (text, sources): (&str, &[&str]) = match self {
            Change::Register { spn, .. } if spn.starts_with("RPCSS/") => (
                "other RPC services at that name then get tickets that they cannot decrypt",
                &["delegation:D-32"],
            ),
            Change::Register { .. } => {
                ("the service must run as this account", &["delegation:D-31", "delegation:D-32"])
            }
            Change::List { .. } => {
                ("allows delegation to this SPN only", &["delegation:D-20", "delegation:D-27"])
            }
            Change::AllowToAct { .. } => {
                ("allows delegation to every SPN of that account", &["delegation:D-22"])
            }
            Change::TrustToAuth { .. } => (
                "the service can then act as users who never connected to it",
                &["delegation:D-15", "delegation:D-25"],
            ),
            Change::TrustForDelegation { .. } => {
                ("whoever controls the account can then act as its users on any server", &["delegation:D-04"])
            }
            Change::NotSensitive { .. } => {
                ("every service with delegation rights can then act as the user", &["delegation:D-05"])
            }
            Change::NotProtected { .. } => {
                ("the user loses the other protections of the group", &["delegation:D-64"])
            }
            Change::TypeTheNode { .. } => {
                ("stops working when the role moves to another node", &["delegation:D-26", "delegation:D-37"])
            }
            Change::ComeByKerberos => {
                ("the client then cannot connect without a ticket", &["delegation:D-40"])
            }
            Change::AskForwardable => ("Windows clients do this by default", &["delegation:D-05"]),
            Change::NoCredentialGuard => ("the computer loses that protection", &["delegation:D-62"]),
            Change::AllowImpersonate | Change::AllowDelegate => (
                "the level that Management Studio requests is not documented",
                &["delegation:D-50", "delegation:D-75"],
            ),
        };
        let effect = Cited::new(text, sources);
        match self {
            Change::List { accounts, .. }
            | Change::AllowToAct { accounts, .. }
            | Change::TrustToAuth { accounts }
                if accounts.len() > 1 =>
            {
                effect.then(Cited::new(
                    "; every possible owner of the service needs this",
                    &["delegation:D-37"],
                ))
            }
            _ => effect,
        }
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Register { spn, account } => {
                write!(f, "register `{spn}` for `{account}`, after removing it from any other account")
            }
            Change::List { accounts, spn } => {
                write!(f, "add `{spn}` to msDS-AllowedToDelegateTo of {}", quoted_list(accounts))
            }
            Change::AllowToAct { account, accounts } => write!(
                f,
                "add {} to msDS-AllowedToActOnBehalfOfOtherIdentity of `{account}`",
                quoted_list(accounts)
            ),
            Change::TrustToAuth { accounts } => {
                write!(f, "set TRUSTED_TO_AUTH_FOR_DELEGATION on {}", quoted_list(accounts))
            }
            Change::TrustForDelegation { account } => write!(f, "set TRUSTED_FOR_DELEGATION on `{account}`"),
            Change::NotSensitive { user } => write!(f, "clear NOT_DELEGATED on `{user}`"),
            Change::NotProtected { user } => write!(f, "remove `{user}` from Protected Users"),
            Change::TypeTheNode { .. } => {
                f.write_str("in Management Studio, connect to the name of the node that runs the service")
            }
            Change::ComeByKerberos => f.write_str("make the client use Kerberos"),
            Change::AskForwardable => f.write_str("make the client request forwardable tickets"),
            Change::NoCredentialGuard => f.write_str("turn off Credential Guard on the client"),
            Change::AllowImpersonate => {
                f.write_str("make the client request the impersonation level impersonate")
            }
            Change::AllowDelegate => f.write_str("make the client request the impersonation level delegate"),
        }
    }
}

fn quoted_list(accounts: &[String]) -> String {
    accounts.iter().map(|account| format!("`{account}`")).collect::<Vec<_>>().join(", ")
}
