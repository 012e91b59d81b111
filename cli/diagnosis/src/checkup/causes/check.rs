//! The table of what an export must read to show each kind of cause.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::{FlawCheck, meaning_of_flaw};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{FlawKind, TakeoverCondition};
use callboard_sim::model::object::Object;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::unknown::UnknownFact;
use callboard_validator::rules::{RULES, by_code};

const STATE: Check = Check::Key("state");

/// One kind of facts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Check {
    Flaw(FlawCheck),
    /// The replicas of each availability group.
    Replicas,
    Synchronization,
    Lag,
    Link,
    Objects(ServerObjectKind),
    /// Whether a group needs a server object.
    Need,
    /// The packages in the folder that Setup makes for SSIS.
    SetupFolder,
    /// A key that an estate can list as unknown.
    Key(&'static str),
    /// One cell of the takeover grid.
    Cell(TakeoverCondition),
}

impl Check {
    /// All that Windows knows of a cluster and SQL Server does not.
    pub(super) const CLUSTER: Check = Check::Flaw(FlawCheck::Cluster);

    /// Returns the word that reports store, which must not change.
    pub fn keyword(self) -> &'static str {
        match self {
            Check::Flaw(FlawCheck::Replica(check)) => check.name(),
            Check::Flaw(FlawCheck::LogBackups) => "log-backups",
            Check::Flaw(FlawCheck::Services) => "services",
            Check::Flaw(FlawCheck::Agent) => "agent",
            Check::Flaw(FlawCheck::Folders) => "folders",
            Check::Flaw(FlawCheck::Certificate) => "certificate",
            Check::Flaw(FlawCheck::Directory) => "accounts",
            Check::Flaw(FlawCheck::Cluster) => "cluster",
            Check::Flaw(FlawCheck::Nothing) => "nothing",
            Check::Replicas => "replicas",
            Check::Synchronization => "synchronization",
            Check::Lag => "lag",
            Check::Link => "link",
            Check::Objects(kind) => kind.info().name,
            Check::Need => "need",
            Check::SetupFolder => "setup-folder",
            Check::Key(key) => key,
            Check::Cell(_) => "takeover",
        }
    }

    /// Looks up a check on which some problem can depend.
    pub fn named(keyword: &str) -> Option<Check> {
        let of_replicas = ReplicaCheck::NAMED.iter().map(|(_, check)| FlawCheck::Replica(*check));
        let of_flaws = of_replicas.chain(FlawKind::ALL.iter().map(|kind| meaning_of_flaw(*kind).check));
        [
            Check::Replicas,
            Check::Synchronization,
            Check::Lag,
            Check::Link,
            Check::Need,
            Check::SetupFolder,
            STATE,
        ]
        .into_iter()
        .chain(of_flaws.map(Check::Flaw))
        .chain(ServerObjectKind::all().map(Check::Objects))
        .chain(RULES.iter().flat_map(|rule| rule.needs).map(|(key, _)| Check::Key(key)))
        .find(|check| check.keyword() == keyword)
    }

    pub(crate) fn of_unknown(estate: &Estate, fact: UnknownFact) -> PlacedCheck {
        Check::Key(fact.key).at(match fact.of {
            Object::Node(node) => &estate.cluster.nodes[node].name,
            Object::Group(role) => &estate.groups[role].name,
            Object::Resource(resource) => &estate.resources[resource].name,
            _ => "",
        })
    }

    pub fn at(self, place: &str) -> PlacedCheck {
        PlacedCheck { check: self, place: place.trim().to_lowercase() }
    }

    pub(super) fn anywhere(self) -> PlacedCheck {
        self.at("")
    }

    /// Places it at the object and the server of a cause.
    pub(super) fn at_both(self, id: &CauseId) -> PlacedCheck {
        self.at(&format!("{}/{}", id.object, id.server))
    }
}

/// A check of one server or object, or with an empty `place` of any.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlacedCheck {
    pub check: Check,
    pub place: String,
}

impl PlacedCheck {
    /// Returns whether [`checks_of`] can ask for it, so that a report must store it.
    pub(super) fn can_decide(&self) -> bool {
        let is_needless_detail =
            matches!(self.check, Check::Key(_)) && self.check != STATE && !self.place.is_empty();
        !is_needless_detail && Check::named(self.check.keyword()) == Some(self.check)
    }
}

pub(super) fn place_of(id: &CauseId) -> &str {
    if id.server.is_empty() { &id.object } else { &id.server }
}

/// Lists the checks without which a cause may not show.
#[deny(clippy::wildcard_enum_match_arm, reason = "a kind without a check would be new by being read")]
pub(super) fn checks_of(id: &CauseId, source: Option<&str>) -> Vec<PlacedCheck> {
    use CauseKind::*;
    let cluster = Check::CLUSTER.anywhere();
    let replicas = Check::Replicas.anywhere();
    let of_instance = |check| Check::Flaw(FlawCheck::Replica(check)).at(&id.server);
    match id.kind {
        Flaw(kind) => match meaning_of_flaw(kind).check {
            FlawCheck::Nothing => Vec::new(),
            FlawCheck::Cluster => vec![cluster],
            check @ (FlawCheck::Replica(_) | FlawCheck::LogBackups) => {
                vec![Check::Flaw(check).at(place_of(id)), replicas]
            }
            check @ (FlawCheck::Services
            | FlawCheck::Agent
            | FlawCheck::Folders
            | FlawCheck::Certificate
            | FlawCheck::Directory) => vec![Check::Flaw(check).at(place_of(id))],
        },
        Gap(kind) => {
            let lists =
                source.into_iter().chain([id.server.as_str()]).map(|server| Check::Objects(kind).at(server));
            lists.chain([Check::Need.at(&id.item), replicas]).collect()
        }
        Rule(code) => {
            let keys = by_code(code).into_iter().flat_map(|rule| rule.needs);
            keys.map(|(key, _)| Check::Key(key).anywhere()).chain([cluster]).collect()
        }
        Objection(condition) => vec![Check::Cell(condition).at_both(id), replicas],
        NoPermissions => vec![of_instance(ReplicaCheck::Permissions), replicas],
        LogFull | LogNearlyFull => {
            vec![Check::Flaw(FlawCheck::Replica(ReplicaCheck::Space)).at(&id.object), replicas]
        }
        Redo => vec![of_instance(ReplicaCheck::Redo), replicas],
        NoService => vec![Check::Flaw(FlawCheck::Services).at(&id.server)],
        NotSynchronizing => vec![Check::Synchronization.at_both(id), replicas],
        Lag => vec![Check::Lag.at_both(id), Check::Synchronization.at_both(id), replicas],
        BrokenLink => vec![Check::Link.at_both(id), replicas],
        ManualFailover | Asynchronous | RequiredSecondaries | DataLoss => vec![replicas],
        NodeDown => vec![STATE.at(&id.server)],
        NodePaused | Offline => vec![STATE.at(place_of(id)), cluster],
        PackagesUnserved => vec![Check::SetupFolder.anywhere(), cluster],
        NotPossibleOwner => vec![Check::Key("possible-owners").anywhere(), cluster],
        NoAutoStart | AntiAffinity | WitnessOnNode | Configuration | Authentication | Refusal => {
            vec![cluster]
        }
        NoAddress | NoWitness | DiskOnly | NoVote | Unsupported | WitnessOffline | ForcedQuorum | Outage
        | Takeover | Quorum | Promise => Vec::new(),
    }
}
