//! What the output of a check says, before it is known which call of the chain it is about.

use callboard_check::document::keys::Key;
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};
use toml_edit::Value;

use super::facts::Facts;

/// The computer on which a check is taken to have run, unless its command line names one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CheckSite {
    /// The result does not depend on it.
    Anywhere,
    /// The first computer that makes a fitting call.
    Caller,
    /// A server that calls on.
    Middle,
    /// The computer that is called.
    Server,
}

#[derive(Debug, Clone)]
pub(super) struct Measurement {
    pub(super) site: CheckSite,
    pub(super) computer: Option<String>,
    pub(super) reading: Reading,
}

#[derive(Debug, Clone)]
pub(super) enum Reading {
    /// A result that needs no knowledge of the chain.
    Result(LogonCheck),
    /// The patterns of host names for which a check passes.
    AllowedHosts(CheckKind, Vec<String>),
    /// Names, each with the address or server to which a hosts file or a SQL alias leads it.
    Redirections(CheckKind, Vec<(String, String)>),
    /// Domains, each with whether the trust with it passes.
    Trusts(CheckKind, Vec<(String, bool)>),
    /// The encryption types that the computer's policy allows, or 0 without a policy.
    Ciphers(u32),
    Resolved {
        host: String,
        cname_of: Option<String>,
    },
    /// The host in the SPN that the caller has asked for.
    RequestedHost(String),
    Realm {
        spn: String,
        realm: String,
    },
    /// The output does not show that it saw the right object. It holds the reason.
    Undecided(&'static str),
    /// A server has found one of its addresses for this name, perhaps without asking DNS.
    LocallyResolved(String),
    Logins(LoginList),
    Mappings(Vec<Mapping>),
    /// The data sources of the linked servers.
    LinkedServers(Vec<String>),
    /// The refused logons from the network, the newest first.
    RefusedLogons(Vec<RefusedLogon>),
    /// The account that runs the client.
    User(String),
    /// The hosts to which browsers forward a TGT.
    DelegationAllowlist(Vec<String>),
    /// A key of the directory, or of the client, the call or the called web site.
    Setting(Key, Value),
    State {
        account: String,
        state: AccountState,
        is_set: bool,
    },
    AesKeys {
        account: String,
        are_present: bool,
    },
    /// The services and ports of a server.
    Services(Box<Facts>),
}

impl Reading {
    pub(super) fn of(kind: CheckKind, passed: bool) -> Reading {
        Reading::Result(LogonCheck::new(kind, passed))
    }

    /// A check that fails if something was found, and then shows it.
    pub(super) fn unless_found(kind: CheckKind, found: Option<&str>) -> Reading {
        Reading::Result(LogonCheck::new(kind, found.is_none()).showing(found.unwrap_or_default()))
    }

    /// Places the reading on a computer, whose name is empty if it is not known.
    pub(super) fn at(self, site: CheckSite, computer: &str) -> Measurement {
        Measurement { site, computer: (!computer.is_empty()).then(|| computer.to_owned()), reading: self }
    }
}

/// A login mapping of a linked server.
#[derive(Debug, Clone)]
pub(super) struct Mapping {
    pub(super) server: String,
    /// `None` stands for all logins.
    pub(super) login: Option<String>,
    pub(super) has_security_context: bool,
}

#[derive(Debug, Clone)]
pub(super) struct LoginList {
    pub(super) enabled: Vec<String>,
    pub(super) disabled: Vec<String>,
    /// Whether its reader may see the logins of others.
    pub(super) is_complete: bool,
}

/// An event 4625.
#[derive(Debug, Clone)]
pub(super) struct RefusedLogon {
    /// In lower case, from the refused account on.
    pub(super) words: Vec<String>,
    pub(super) domain: Option<String>,
}
