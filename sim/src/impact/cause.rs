//! The identity of one wrong fact, by which rules, the takeover grid and stored reports agree that they mean the same.

use super::Gap;
use super::objection::{Objection, Scope, meaning_of_flaw};
use crate::decisions::availability::fitness::Unfitness;
use crate::model::estate::Estate;
use crate::model::flaw::{FlawKind, TakeoverCondition};
use crate::model::ids::{GroupId, NodeId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::server_object::ServerObjectKind;

/// Defines [`CauseKind`] from rows of the form `Name keyword`.
macro_rules! cause_kinds {
    ($($name:ident $keyword:literal,)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum CauseKind {
            Flaw(FlawKind),
            Gap(ServerObjectKind),
            /// A fact that only the rule with this code knows.
            Rule(&'static str),
            /// An objection to a takeover that states no wrong fact. No report stores it.
            Objection(TakeoverCondition),
            $($name,)*
        }

        impl CauseKind {
            /// Returns the word that reports store, which must not change.
            pub fn keyword(self) -> &'static str {
                match self {
                    CauseKind::Flaw(kind) => kind.info().keyword,
                    CauseKind::Gap(kind) => kind.info().name,
                    CauseKind::Rule(code) => code,
                    CauseKind::Objection(_) => "objection",
                    $(CauseKind::$name => $keyword,)*
                }
            }

            /// Looks up any stored kind but a rule by its keyword.
            pub fn named(keyword: &str) -> Option<CauseKind> {
                let flaws = FlawKind::ALL.iter().copied().map(CauseKind::Flaw);
                let gaps = ServerObjectKind::all().map(CauseKind::Gap);
                flaws.chain(gaps).chain([$(CauseKind::$name),*]).find(|kind| kind.keyword() == keyword)
            }
        }
    };
}

cause_kinds! {
    // Settings.
    NoService "no-service",
    PackagesUnserved "packages-unserved",
    NoPermissions "system-permissions",
    NoAddress "no-address",
    NotPossibleOwner "not-possible-owner",
    ManualFailover "manual-failover",
    Asynchronous "asynchronous",
    RequiredSecondaries "required-secondaries",
    NoAutoStart "no-auto-start",
    AntiAffinity "anti-affinity",
    NoWitness "no-witness",
    WitnessOnNode "witness-on-node",
    DiskOnly "disk-only",
    NoVote "no-vote",
    Unsupported "unsupported",
    // States.
    NodeDown "node-down",
    NodePaused "node-paused",
    WitnessOffline "witness-offline",
    ForcedQuorum "forced-quorum",
    Offline "offline",
    NotSynchronizing "not-synchronizing",
    Lag "lag",
    Redo "redo",
    LogFull "log-full",
    LogNearlyFull "log-nearly-full",
    BrokenLink "distributed-link",
    // Effects, which stand for their cause where no fact explains them.
    Outage "outage",
    Takeover "takeover",
    Configuration "configuration",
    Authentication "authentication",
    Refusal "refusal",
    DataLoss "data-loss",
    Quorum "quorum",
    Promise "promise",
}

/// One wrong fact. It has names in lower case, because ids differ between estates, and nothing that changes by itself,
/// such as the primary, a build number or an error text. A part that does not apply is empty.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct CauseId {
    pub kind: CauseKind,
    /// The role or resource. What belongs to a server has none, however many roles it hits.
    pub object: String,
    /// The node or instance.
    pub server: String,
    /// The database, login, folder or other thing.
    pub item: String,
}

fn fold(name: &str) -> String {
    name.trim().to_lowercase()
}

pub(super) fn same_name(one: &str, other: &str) -> bool {
    one.eq_ignore_ascii_case(other) || !one.is_ascii() && fold(one) == fold(other)
}

impl CauseId {
    pub fn new(kind: CauseKind) -> CauseId {
        CauseId { kind, object: String::new(), server: String::new(), item: String::new() }
    }

    #[must_use]
    pub fn of(self, object: &str) -> CauseId {
        CauseId { object: fold(object), ..self }
    }

    #[must_use]
    pub fn on(self, server: &str) -> CauseId {
        CauseId { server: fold(server), ..self }
    }

    #[must_use]
    pub fn about(self, item: &str) -> CauseId {
        CauseId { item: fold(item), ..self }
    }

    pub fn from_flaw(kind: FlawKind, resource: &str, node: &str, subject: &str) -> CauseId {
        let row = meaning_of_flaw(kind);
        let id = CauseId::new(CauseKind::Flaw(row.counts_as));
        match row.scope {
            Scope::ItemOnNode => id.on(node).about(subject),
            Scope::Item => id.about(subject),
            Scope::Server => id.on(subject),
            Scope::ItemOfResource => id.of(resource).about(subject),
            Scope::ResourceOnNode => id.of(resource).on(node),
            Scope::Resource => id.of(resource),
        }
    }

    pub fn from_gap(gap: &Gap) -> CauseId {
        CauseId::new(CauseKind::Gap(gap.kind)).on(&gap.replica).about(&gap.name)
    }

    /// The service of a Generic Service resource is missing or disabled on a node.
    pub fn no_service(node: &str, service: &str) -> CauseId {
        CauseId::new(CauseKind::NoService).on(node).about(service)
    }
}

impl Objection {
    /// Returns the wrong facts behind an objection to a role on a node. An effect, a doubt or a choice has none.
    #[deny(clippy::wildcard_enum_match_arm, reason = "a kind without an identity hides the next of its kind")]
    pub fn causes(&self, estate: &Estate, role: GroupId, node: NodeId) -> Vec<CauseId> {
        use Objection::*;
        let node = &estate.cluster.nodes[node].name;
        let name = |resource: ResourceId| estate.resources[resource].name.as_str();
        let group = || estate.availability_group_in_role(role).map_or("", |group| name(group.resource));
        let only = match self {
            Flaw(resource, flaw) => CauseId::from_flaw(flaw.kind, name(*resource), node, &flaw.subject),
            NoRestart(flaw) => CauseId::from_flaw(flaw.kind, group(), node, &flaw.subject),
            Gaps(gaps) | JobsDisabled(gaps) | OtherDifferences(gaps) => {
                return gaps.iter().map(CauseId::from_gap).collect();
            }
            NoService(resource) => {
                let ResourceKind::GenericService { service_name, .. } = &estate.resources[*resource].kind
                else {
                    return Vec::new();
                };
                CauseId::no_service(node, service_name)
            }
            NoAddress | Unfit(_, Unfitness::NoListenerAddress) => {
                CauseId::new(CauseKind::NoAddress).of(&estate.groups[role].name).on(node)
            }
            Unfit(replica, Unfitness::NoPermissions) => {
                CauseId::new(CauseKind::NoPermissions).on(&estate.replicas[*replica].server_name)
            }
            Unfit(_, Unfitness::NotPossibleOwner(resource)) => {
                CauseId::new(CauseKind::NotPossibleOwner).of(resource).on(node)
            }
            PackagesUnserved(_) => CauseId::new(CauseKind::PackagesUnserved).on(node),
            NodeDown => CauseId::new(CauseKind::NodeDown).on(node),
            NodePaused => CauseId::new(CauseKind::NodePaused).on(node),
            NotPossibleOwner
            | Unread(..)
            | ManualFailover
            | NotSynchronized
            | Asynchronous
            | LongRedo(_)
            | OutOfReach
            | NoListener
            | DirectClients
            | OtherListenerAccount
            | NewerVersion
            | NoQuorum
            | StaysOffline
            | WrongConfiguration(_)
            | ClientsRefused => return Vec::new(),
        };
        vec![only]
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_stored_keyword_leads_back_to_its_kind() {
        let flaws = FlawKind::ALL.iter().copied().map(CauseKind::Flaw);
        for kind in flaws.chain(ServerObjectKind::all().map(CauseKind::Gap)).chain([CauseKind::NoService]) {
            assert_eq!(CauseKind::named(kind.keyword()), Some(kind));
        }
    }
}
