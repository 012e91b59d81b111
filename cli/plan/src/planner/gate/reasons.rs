//! The typed reasons why a plan's safety checks block it or warn about it. `document/reasons` turns them
//! into sentences.

use std::collections::BTreeSet;

use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::impact::Gap;
use callboard_sim::impact::LostCoordinator;
use callboard_sim::impact::readiness::MetObjection;
use callboard_sim::model::flaw::{Flaw, FlawKind};
use callboard_sim::model::time::Millis;
use callboard_sim::model::version::{SqlVersion, WindowsVersion};
use callboard_sim::verdict::{HarmKind, RunEffects};
use callboard_validator::change::{CloudNeed, LiveCluster, Property, Refusal, Setting, Value};
use callboard_validator::finding::Finding;
use callboard_validator::words::names::same_name;

use super::releases::ReleaseWarning;
use crate::planner::cloud::PortUse;
use crate::planner::differences::releases::ReleaseObstacle;
use crate::planner::rehearsal::checks::RefusedListing;
use crate::planner::rehearsal::end_state::BadOwner;
use crate::planner::rehearsal::failures::FailureEvent;
use crate::planner::rehearsal::side_effects::StepSideEffect;
use crate::planner::rehearsal::violations::Violation;

/// A reason why the change script would not reach the desired estate. It blocks the plan, even with
/// `--override`.
pub(crate) enum HardPlanBlocker {
    StepRefused {
        title: String,
        why: Refusal,
    },
    /// A refused step that `what-if` can explain, because it moves roles.
    MoveRefused {
        title: String,
        harm: Box<MoveHarm>,
    },
    WitnessPathMissing,
    WitnessPathNotUnc(String),
    /// The witness would depend on another resource, or that on the witness.
    WitnessDependency {
        witness: String,
        other: String,
    },
    /// The desired estate lacks this resource, which holds the cluster's name.
    ClusterNameRemoved(String),
    ResourcePropertyMissing {
        resource: String,
        property: &'static Property,
    },
    DesiredValueNotReached {
        setting: Setting,
        found: Value,
        wanted: Value,
    },
    /// The cluster's state after this step equals an earlier one, so the script could not tell its progress.
    StepProgressUndetectable {
        step: usize,
    },
    NoClusterCmdlets(WindowsVersion),
    ReleaseCannotFollow(ReleaseObstacle),
    /// No statement of SQL Server can make a change, as this sentence says.
    NoStatement(String),
    /// The script would wait for this replica, which worked when the plan was made.
    ReplicaLost {
        group: String,
        replica: String,
    },
    /// A step that is not meant as an upgrade would upgrade the databases of a role on this node.
    NoFailback {
        role: String,
        node: String,
    },
}

impl HardPlanBlocker {
    /// Returns whether it follows from the state of the cluster, rather than from the steps and the desired estate.
    pub(crate) fn depends_on_state(&self) -> bool {
        use HardPlanBlocker::*;
        match self {
            StepRefused { .. } | MoveRefused { .. } | NoFailback { .. } | ReplicaLost { .. } => true,
            WitnessPathMissing
            | WitnessPathNotUnc(_)
            | WitnessDependency { .. }
            | ClusterNameRemoved(_)
            | ResourcePropertyMissing { .. }
            | DesiredValueNotReached { .. }
            | StepProgressUndetectable { .. }
            | NoClusterCmdlets(_)
            | ReleaseCannotFollow(_)
            | NoStatement(_) => false,
        }
    }
}

/// A harmful effect that blocks a change plan, unless `--override` accepts it.
#[derive(PartialEq)]
pub(crate) enum OverridableBlocker {
    ResourceCannotComeOnline {
        role: String,
        node: String,
        resource: String,
    },
    WorkloadsLeftOffline(BTreeSet<String>),
    PromiseBroken(String),
    /// The plan introduces a validation finding that is serious enough to block it.
    NewValidationFinding(Finding),
    /// Two resources share an address, name or drive letter between two steps.
    DuplicateIdentifier {
        step: usize,
        finding: Finding,
    },
    SubnetMaskDiffers {
        resource: String,
        mask: String,
        network_mask: String,
    },
    /// The Cluster service, or a service of a clustered instance, could not start again.
    ServiceDisabled {
        node: String,
        service: String,
        start_type: Value,
    },
    /// The plan leaves a group on a primary that lacks what it needs.
    NotWorking(StepSideEffect),
    BadOwner(BadOwner),
    UnsupportedRelease {
        windows: WindowsVersion,
        sql: SqlVersion,
    },
    /// After the plan, a group requires more synchronized secondaries than it has (`ag:AG-09`).
    TooFewSecondaries {
        group: String,
        required: usize,
        synchronized: usize,
    },
    /// After the plan, not even a forced failover brings a group to this replica.
    ReplicaCannotTakeOver {
        group: String,
        replica: String,
        why: Unfitness,
    },
    /// A group that is not basic gets a replica on an instance with a basic one, which has Standard Edition.
    StandardEdition {
        group: String,
        replica: String,
        basic_group: String,
    },
    /// Afterwards two things need the same TCP port.
    PortInUse {
        port: u16,
        uses: [PortUse; 2],
    },
    /// A step replaces a login or another object that this group uses as it is.
    ObjectInUse {
        gap: Gap,
        group: String,
    },
    /// The URL of a replica gets another port, and no step moves the endpoint there.
    EndpointNotMoved {
        replica: String,
        port: u16,
    },
    WrongConfiguration {
        step: usize,
        resource: String,
        node: String,
        /// Whether it loads the intended file, which names another folder or server.
        has_other_store: bool,
    },
    QuorumLost {
        step: usize,
    },
    UnrecoverableStepFailure {
        step: usize,
        event: FailureEvent,
        offline: BTreeSet<String>,
        /// Whether all of those are basic groups that have given up their secondary to get another.
        is_basic_replacement: bool,
    },
    /// The node that keeps the last vote is drawn at random, and a step stops one of the two.
    QuorumLeftToChance {
        step: usize,
    },
    Unready(Box<UnreadyTarget>),
    HarmfulMove(Box<MoveHarm>),
    Edit(super::edits::EditBlocker),
    Violation(Violation),
}

/// A risk that is reported, but does not block the change plan.
#[derive(PartialEq)]
pub enum PlanWarning {
    PromiseNotKept(String),
    ClientRequestRefused(RefusedListing),
    /// After the plan, the loss of this node takes resources or services down that survive it today.
    NewSinglePointOfFailure {
        node: String,
        offline: Vec<String>,
    },
    /// The same for the loss of this site.
    NewWeakSite {
        site: String,
        offline: Vec<String>,
    },
    NodeOverload {
        step: usize,
        node: String,
        unit: &'static str,
        load: u64,
        capacity: u64,
        is_permanent: bool,
    },
    /// The plan treats a disk as a replacement, but the new disk may be the old one under another name.
    PossiblyRenamedDisk {
        old: String,
        new: String,
    },
    CoordinatorLost(LostCoordinator),
    Release(ReleaseWarning),
    SideEffect(StepSideEffect),
    Group {
        group: String,
        warning: GroupWarning,
    },
    /// While these steps restart a secondary, too few are left to confirm a commit.
    CommitsWait {
        steps: Vec<usize>,
        group: String,
    },
    /// A group fails over to an asynchronous or remote replica, because a better one is not ready.
    FailoverDetour {
        step: usize,
        group: String,
        target: String,
        passed_over: String,
        why: WhyNotReady,
    },
    NoCheckpointCmdlets(WindowsVersion),
    /// SSISDB is in this availability group while nodes are updated.
    SsisdbInAvailabilityGroup(String),
    /// An availability group has no automatic failover partner from `step` to `until`.
    NoAutomaticFailover {
        step: usize,
        until: usize,
        group: String,
    },
    /// Some nodes or the witness must not fail during the plan, although the cluster would survive such a
    /// failure before the plan.
    ReducedRedundancy {
        step: usize,
        unavailable_nodes: Vec<String>,
        nodes: Vec<String>,
        needs_witness: bool,
        sites: Vec<String>,
        /// Whether a link between sites or subnets must not fail.
        needs_link: bool,
        stops_cluster: bool,
        roles: Vec<String>,
        /// Whether an availability group could fail over only with a possible loss of data.
        can_lose_data: bool,
    },
    /// A node may get more load than its capacity, depending on which owner node Windows picks for a role.
    PossibleNodeOverload {
        step: usize,
        node: String,
    },
    ResourceStartFails {
        step: usize,
        resource: String,
        node: String,
    },
    /// These network names get an address in another subnet.
    AddressInNewSubnet {
        names: Vec<String>,
        wait: DnsWait,
    },
    /// From `step` to `until`, the commits of these groups wait for a replica at another site.
    RemoteCommitsMeanwhile {
        step: usize,
        until: usize,
        groups: Vec<String>,
    },
    /// From this step until a later one removes one of them, two resources share what should be their own.
    TemporaryDuplicate {
        step: usize,
        finding: Box<Finding>,
    },
    /// From this step outside the cluster until the cluster has followed, no client reaches an address.
    AddressUnreachable {
        step: usize,
        address: String,
    },
    /// A network name changes, such as that of a failover cluster instance.
    InstanceRenamed {
        old: String,
        new: String,
    },
    /// A group gets a listener with a distributed network name. Microsoft's script for that ends with a restart.
    NewDistributedName(String),
    /// A name with several addresses will have only the one that is online in DNS.
    OneAddressInDns(String),
    /// A name will have several addresses in DNS, of which only one answers.
    SeveralAddressesInDns(String),
    /// A failover cluster instance gets another TCP port; `None` is a dynamic one.
    InstancePort {
        instance: String,
        port: Option<u16>,
    },
    /// A role moves again in its next failback window.
    PendingFailback(String),
    Edit(super::edits::EditWarning),
    Violation(Violation),
    ShortLog(Box<super::held_logs::ShortLog>),
    Unready(Box<UnreadyTarget>),
}

impl PlanWarning {
    pub(super) fn flaw(&self) -> Option<&Flaw> {
        if let PlanWarning::Unready(target) = self { target.met.objection.flaw() } else { None }
    }

    /// Returns whether the warning makes the verdict conditional. Readers, backups and the like do not.
    pub(crate) fn is_condition(&self) -> bool {
        let is_about_space =
            |flaw: &Flaw| matches!(flaw.kind, FlawKind::LogRoomShort | FlawKind::VolumeSmaller);
        !self.flaw().is_some_and(is_about_space)
            && !matches!(
                self,
                PlanWarning::SideEffect(_)
                    | PlanWarning::ShortLog(_)
                    | PlanWarning::OneAddressInDns(_)
                    | PlanWarning::SeveralAddressesInDns(_)
                    | PlanWarning::Group { warning: GroupWarning::BasicBackupPriority(_), .. }
            )
    }
}

/// How long clients need to find a name that has moved to another subnet.
#[derive(Clone, Copy, PartialEq)]
pub enum DnsWait {
    /// DNS has all addresses, and a client may try the offline one first (`ag:AG-84`).
    AllRegistered,
    /// DNS had only the old address, which clients keep for this time (`ag:AG-85`).
    Cached(Millis),
    Unknown,
}

/// What a plan costs an availability group or its clients.
#[derive(PartialEq)]
pub enum GroupWarning {
    /// No secondary is left that has every committed transaction.
    NoLosslessFailover,
    /// No secondary is left outside the site of this primary.
    NoRemoteReplica(String),
    /// None of these secondaries outside the primary's site has every committed transaction any more.
    RemoteDataLoss(Vec<String>),
    /// Commits wait for these secondaries outside the primary's site, and did not before.
    RemoteCommits(Vec<String>),
    /// Data movement to this secondary stays suspended.
    Suspended(String),
    /// The databases are in no group afterwards. The list is empty if the estate does not name them.
    DatabasesLeave {
        databases: Vec<String>,
        server: String,
    },
    ListenerGone(String),
    /// The group gets the database of a replication distributor.
    Distributor,
    ListenerMadeAnew(String),
    OtherPort {
        listener: String,
        from: u16,
        to: u16,
    },
    /// The group has only its primary from `step` to `until`.
    NoSecondary {
        step: usize,
        until: usize,
    },
    /// No secondary is ready for a failover until it has this new database.
    Seeding {
        step: usize,
        database: String,
        /// Whether the group requires a synchronized secondary for each commit (`ag:AG-09`).
        blocks_commits: bool,
    },
    /// This replica of a basic group gets a backup priority, although only the primary takes backups.
    BasicBackupPriority(String),
    /// A database comes from another group, whose listener no longer leads to it.
    DatabaseMoves {
        database: String,
        from: String,
    },
    /// These databases join a contained group, which has logins and jobs of its own.
    ContainedLogins(Vec<String>),
    /// This replica is meant to be read, and has a newer release than the primary.
    NewerIsUnreadable(String),
    /// As secondaries, these replicas come to admit only read intent.
    NeedsReadIntent(Vec<String>),
    /// As primaries, these replicas come to refuse read intent.
    RefusesReadIntent(Vec<String>),
}

/// The reason why a replica cannot be the target of a planned failover.
#[derive(Clone, Copy, PartialEq)]
pub enum WhyNotReady {
    Stopped,
    Suspended,
    Behind,
}

/// A reason why the real result of a plan may be worse than the simulated one. It does not block the plan,
/// but makes the verdict unknown.
#[derive(PartialEq)]
pub(crate) enum PlanUncertainty {
    /// Windows picks a node at random for these roles, and they may not work on it.
    RandomPlacement {
        step: usize,
        roles: Vec<String>,
    },
    /// The estate does not show which configuration this SSIS service reads.
    UnknownSsisConfiguration(String),
    /// The resources of this role are missing from the estate.
    UnknownResources(String),
    /// This availability group moves to another node, and its replicas are missing from the estate.
    UnknownReplicas(String),
    /// The link of a distributed group is disconnected or unhealthy.
    BrokenLink {
        group: String,
        partner: String,
    },
    /// The group is a member of a distributed group, whose other member is in another cluster.
    DistributedGroup {
        group: String,
        distributed: String,
    },
    /// The new address of this network name is not registered in DNS.
    AddressNotInDns(String),
    /// The estates do not say whether this new release of Windows supports their SQL Server.
    UnknownSqlRelease(WindowsVersion),
    /// A validation rule says that the role may not work on the node, although it comes online in the
    /// simulation.
    RoleMayFailOnNode {
        role: String,
        node: String,
    },
    /// A patch takes the role to this node in place of its partner, and logins or jobs were not compared there.
    UncomparedSubstitute {
        role: String,
        node: String,
    },
    /// The listener of the role goes to an instance with another account, which may lack its SPNs.
    ListenerAccountChanges {
        role: String,
        node: String,
    },
    /// A person must provide these outside the cluster, and nothing checks that.
    CloudStep {
        step: usize,
        needs: Vec<CloudNeed>,
    },
    IncompleteSimulation {
        step: usize,
    },
    Unready(Box<UnreadyTarget>),
}

/// A node that is not ready for the role which a step takes there.
pub struct UnreadyTarget {
    pub(crate) step: usize,
    /// The cluster before the step, for the ids in `met`.
    pub(crate) cluster: LiveCluster,
    pub(crate) met: MetObjection,
}

impl UnreadyTarget {
    pub(crate) fn role(&self) -> &String {
        &self.cluster.estate().groups[self.met.role].name
    }

    pub(crate) fn node(&self) -> &String {
        &self.cluster.estate().cluster.nodes[self.met.node].name
    }
}

/// The same objection to the same target is one reason, whichever step meets it.
impl PartialEq for UnreadyTarget {
    fn eq(&self, other: &UnreadyTarget) -> bool {
        let [own, others] = [self, other].map(|one| &one.met.objection);
        let causes =
            |one: &UnreadyTarget| one.met.objection.causes(one.cluster.estate(), one.met.role, one.met.node);
        same_name(self.role(), other.role())
            && same_name(self.node(), other.node())
            && own.covers(others)
            && others.covers(own)
            && causes(self) == causes(other)
    }
}

/// A harm that `what-if` is certain of for the moves that begin with a step.
pub(crate) struct MoveHarm {
    pub(crate) step: usize,
    pub(crate) kind: HarmKind,
    /// The roles or clients that suffer.
    pub(crate) victims: BTreeSet<String>,
    /// The cluster before the step, for the ids in `effects`.
    pub(crate) cluster: LiveCluster,
    pub(crate) effects: RunEffects,
}

/// The same harm to the same victims is one reason, whichever step does it.
impl PartialEq for MoveHarm {
    fn eq(&self, other: &MoveHarm) -> bool {
        self.kind == other.kind && self.victims == other.victims
    }
}

/// A fact that was not read, and that decides how a move ends.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct DecidingFact {
    pub(crate) object: String,
    pub(crate) key: &'static str,
}
