//! The fixes that every command advises and that a fix plan makes.
//!
//! The validator applies a fix to a description, a recovery applies it to the model, and the program has its words and
//! its command.

mod repair;
mod safety;
mod upgrades;

pub use self::repair::{Repair, has_running_node};
pub use self::safety::{Concern, Safety, are_near, is_primary};
pub use self::upgrades::UpgradingFailover;
use super::cause::CauseId;
use super::objection::Objection;
use crate::decisions::availability::fitness::Unfitness;
use crate::decisions::served::{UnservedCause, UnservedStore};
use crate::model::estate::Estate;
use crate::model::flaw::{Flaw, FlawKind};
use crate::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::service::StartType;
use crate::model::stall::Stall;

/// One change of a cluster. None that is simulated adds or removes a node, role or resource, so ids stay valid.
#[derive(Debug, Clone, PartialEq)]
pub enum Fix {
    Suggestion(Box<Suggestion>),
    AllowOwner(ResourceId, NodeId),
    /// Leaves the possible owners of an availability group to SQL Server.
    ResetOwners(ResourceId),
    Synchronous(ReplicaId),
    Automatic(ReplicaId),
    RequiredSecondaries(ResourceId, u8),
    /// Gives a service on a node a start type.
    StartType(NodeId, String, StartType),
    Install(NodeId, String),
    FailoverThreshold(GroupId, u32),
    RestartAndFailOver(ResourceId),
    AutoStart(GroupId),
    RelaxAntiAffinity,
    Vote(NodeId),
    DynamicQuorum,
    /// Lets the nodes vote beside the witness disk.
    NodeAndDiskMajority,
    /// Gives the instance of a replica the objects that its group needs, and that harm no other group.
    Supply(ReplicaId),
    /// Replaces those that another group may use as they are. A person must then adapt that group.
    Replace(ReplicaId),
    /// Does what the row of a flaw says, for which there is no other variant.
    RemoveFlaw(ResourceId, Flaw),
    BringOnline(ResourceId),
    /// A change of a state or a permission, which no setting shows.
    Repair(Repair),
    /// Something that a person must choose first, so that it cannot be simulated.
    Provide(Need),
    /// Points every possible owner of SSIS, and its checkpoint, to the shared configuration file.
    SsisEntries(ResourceId),
}

/// The automatic fix of a finding, which edits a file.
#[derive(Debug, Clone, PartialEq)]
pub struct Suggestion {
    pub code: &'static str,
    pub is_error: bool,
    /// `None` for a file, whose name changes when it is edited.
    pub object: Option<String>,
    pub causes: Vec<CauseId>,
    pub is_for_client: bool,
    pub is_for_one_role: bool,
    /// The role that the edit lets fail over after a failure of one of its resources.
    pub lets_fail_over: Option<GroupId>,
    /// The advice of the rule.
    pub advice: String,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Need {
    /// An address for a role in the subnet of a node.
    Address(GroupId, NodeId),
    /// A way for a cloud network to reach the addresses of roles.
    Routing,
    SecondOwner(GroupId),
    AutomaticPartner(GroupId),
    /// The version of the primary.
    Upgrade(ReplicaId),
    /// A restart threshold that failures can reach.
    RestartLimit(ResourceId),
}

impl Fix {
    /// Returns the fix of an objection to a role on a node. An effect, a doubt or a passing state has none.
    #[deny(clippy::wildcard_enum_match_arm, reason = "a new objection must say what removes it")]
    pub fn of_objection(estate: &Estate, role: GroupId, node: NodeId, objection: &Objection) -> Option<Fix> {
        use Objection::*;
        match objection {
            Flaw(resource, flaw) => Some(Fix::of_flaw(estate, *resource, flaw)),
            NoRestart(flaw) => {
                let (resource, _) = estate.flaws_of(role).find(|(_, own)| *own == flaw)?;
                Some(Fix::of_flaw(estate, resource, flaw))
            }
            NoService(resource) => Fix::of_service(estate, *resource, node),
            Unfit(replica, why) => Fix::of_unfitness(estate, *replica, node, why),
            NodePaused => Some(Fix::resume_node(estate, node)),
            NoAddress => Some(Fix::Provide(Need::Address(role, node))),
            OutOfReach => Some(Fix::Provide(Need::Routing)),
            // These take several fixes, which the search for a cure puts together.
            NotPossibleOwner | ManualFailover | Asynchronous | Gaps(_) | NotSynchronized => None,
            NodeDown
            | Unread(..)
            | LongRedo(_)
            | JobsDisabled(_)
            | OtherDifferences(_)
            | NoListener
            | DirectClients
            | OtherListenerAccount
            | NewerVersion
            | NoQuorum
            | StaysOffline
            | WrongConfiguration(_)
            | PackagesUnserved(_)
            | ClientsRefused => None,
        }
    }

    pub fn of_flaw(estate: &Estate, resource: ResourceId, flaw: &Flaw) -> Fix {
        if flaw.kind == FlawKind::ServiceDisabled {
            return Fix::StartType(flaw.node, flaw.subject.clone(), StartType::Manual);
        }
        if flaw.kind == FlawKind::AgentStopped && stops_again_at_boot(estate, flaw) {
            return Fix::RemoveFlaw(resource, Flaw { kind: FlawKind::AgentNotStarted, ..flaw.clone() });
        }
        Repair::of_flaw(estate, resource, flaw)
            .map_or_else(|| Fix::RemoveFlaw(resource, flaw.clone()), Fix::Repair)
    }

    pub fn of_unfitness(estate: &Estate, replica: ReplicaId, node: NodeId, why: &Unfitness) -> Option<Fix> {
        let role = estate.resources[estate.replicas[replica].availability_group].group;
        Some(match why {
            Unfitness::NoPermissions => Fix::grant_system(estate, replica),
            Unfitness::NotPossibleOwner(name) => {
                Fix::AllowOwner(estate.resources.find(|one| one.name == *name)?, node)
            }
            Unfitness::NoListenerAddress => Fix::Provide(Need::Address(role, node)),
        })
    }

    /// Returns what a node needs to run a Generic Service resource, if anything.
    pub fn of_service(estate: &Estate, resource: ResourceId, node: NodeId) -> Option<Fix> {
        let ResourceKind::GenericService { service_name, installed, .. } = &estate.resources[resource].kind
        else {
            return None;
        };
        match installed[node].map(|service| estate.services[service].start_type) {
            None => Some(Fix::Install(node, service_name.clone())),
            Some(StartType::Disabled) => Some(Fix::StartType(node, service_name.clone(), StartType::Manual)),
            Some(StartType::Automatic | StartType::Manual) => None,
        }
    }

    /// Returns the startup types that SSIS lacks. Outside the cluster, it must start by itself on every node.
    pub fn of_stopped_ssis(estate: &Estate, unserved: UnservedStore) -> Vec<Fix> {
        if unserved.cause != UnservedCause::NoService || !estate.intended.is_empty() {
            return Vec::new();
        }
        let installed =
            estate.services.pairs().filter(|(id, service)| estate.is_ssis(*id) && !service.is_idle);
        let stopped = installed
            .map(|(_, service)| service)
            .filter(|service| service.start_type != StartType::Automatic);
        stopped
            .map(|service| Fix::StartType(service.node, service.name.clone(), StartType::Automatic))
            .collect()
    }

    /// Returns the fix of a reason why a replica gets no data; `None` if somebody must find its cause first.
    pub fn of_stall(estate: &Estate, replica: ReplicaId, stall: Stall<'_>) -> Option<Fix> {
        match stall {
            Stall::Endpoint(flaw) => {
                Some(Fix::of_flaw(estate, estate.replicas[replica].availability_group, flaw))
            }
            Stall::SuspendedOnPrimary(primary) => Repair::of_suspension(estate, primary).map(Fix::Repair),
            Stall::Suspended => Repair::of_suspension(estate, replica).map(Fix::Repair),
            Stall::SecondPrimary
            | Stall::ServerDown
            | Stall::InstanceStopped
            | Stall::UnfitEndpoint(..)
            | Stall::NoPrimary
            | Stall::Resolving
            | Stall::UnusableOnPrimary(_)
            | Stall::Disconnected(_)
            | Stall::NotJoined(_)
            | Stall::Unexplained
            | Stall::Unusable(_) => None,
        }
    }

    pub fn grant_system(estate: &Estate, replica: ReplicaId) -> Fix {
        Fix::Repair(Repair::of_system(estate, replica))
    }

    pub fn resume_node(estate: &Estate, node: NodeId) -> Fix {
        Fix::Repair(Repair::ResumeNode { node: estate.cluster.nodes[node].name.clone() })
    }

    /// Raises the failover threshold of a role above `limit`, and at least to the default.
    pub fn raise_threshold(estate: &Estate, role: GroupId, limit: u32) -> Fix {
        Fix::FailoverThreshold(role, (limit + 1).max(estate.cluster.all_nodes().len() - 1))
    }
}

/// Returns whether a stopped service has the startup type Manual, so that starting it lasts only until the next boot.
fn stops_again_at_boot(estate: &Estate, flaw: &Flaw) -> bool {
    let mut services = estate.services_on(flaw.node).map(|id| &estate.services[id]);
    services.any(|service| service.name == flaw.subject && service.start_type == StartType::Manual)
}
