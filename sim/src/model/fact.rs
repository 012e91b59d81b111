//! The facts about a chain of calls that an estate may state, or leave to their defaults.

use std::collections::BTreeSet;

use crate::delegation::account_state::AccountState;
use crate::delegation::trust::TrustDirection;

/// The object that a fact is about.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum FactOwner {
    /// The domain controllers.
    Directory,
    /// One direction of a trust.
    Trust(TrustDirection),
    /// The account with this name.
    Account(String),
    /// This SPN.
    Spn(String),
    /// The client with this name.
    Client(String),
    /// The service with this name.
    Service(String),
    /// The call with this index in the file.
    Call(usize),
}

/// A fact about a chain of calls. Each is one key of the estate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the variants are named after their keys")]
pub enum ChainFact {
    KdcUpdate,
    DefaultEncTypes,
    KdcEncTypes,
    Ntlm,
    /// Every account that has an SPN.
    SpnHolders,
    OneWay,
    TgtDelegation,
    SelectiveAuthentication,
    NameSuffixes,
    AccountControl,
    Spns,
    AllowedToDelegateTo,
    AllowedToAct,
    AllowedToAuthenticate,
    MemberOf,
    EncTypes,
    HasAesKeys,
    TokenGroupsReadable,
    User,
    Computer,
    Forwardable,
    CredentialGuard,
    ImpersonationLevel,
    ForwardsTicket,
    ServiceAccount,
    AcceptedProtocols,
    Port,
    Instance,
    KernelMode,
    AppPoolCredentials,
    Host,
    CnameOf,
    CallAs,
    OfferedProtocol,
    IncludePortInSpn,
    AutomaticLogon,
    ExecuteAs,
    Driver,
    LockedOut,
    AccountExpired,
    PasswordExpired,
}

impl ChainFact {
    /// Returns the fact that says whether an account is in a state.
    pub fn of_state(state: AccountState) -> ChainFact {
        match state {
            AccountState::Disabled => ChainFact::AccountControl,
            AccountState::LockedOut => ChainFact::LockedOut,
            AccountState::Expired => ChainFact::AccountExpired,
            AccountState::PasswordExpired => ChainFact::PasswordExpired,
        }
    }
}

/// A set of facts, in which accounts and SPNs are compared without regard to case.
#[derive(Debug, Clone, Default)]
pub struct FactSet(BTreeSet<(FactOwner, ChainFact)>);

impl FactSet {
    /// Adds a fact.
    pub fn insert(&mut self, owner: &FactOwner, fact: ChainFact) {
        self.0.insert((folded(owner), fact));
    }

    /// Whether the set has a fact.
    pub fn contains(&self, owner: &FactOwner, fact: ChainFact) -> bool {
        !self.0.is_empty() && self.0.contains(&(folded(owner), fact))
    }

    /// Whether the set has no fact.
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

fn folded(owner: &FactOwner) -> FactOwner {
    match owner {
        FactOwner::Account(name) => FactOwner::Account(name.to_lowercase()),
        FactOwner::Spn(spn) => FactOwner::Spn(spn.to_lowercase()),
        other => other.clone(),
    }
}
