//! The reasons why a node is not ready for a role, and the one table of what each means to every command.

use super::Gap;
use super::cause::CauseId;
use crate::decisions::availability::fitness::Unfitness;
use crate::decisions::served::UnservedStore;
use crate::model::flaw::{Flaw, FlawKind, TakeoverCondition};
use crate::model::ids::{ReplicaId, ResourceId};
use crate::model::replica_health::ReplicaCheck;
use crate::model::time::Millis;

/// The state of one condition, from the best to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConditionState {
    NotApplicable,
    Passed,
    /// The input never covered it.
    NotChecked,
    /// It holds only with a limit that is part of the design, such as a manual failover.
    Limited,
    /// It has failed in a way that changes no verdict.
    Warning,
    Unknown,
    Failed,
}

/// The reason why a condition has not passed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Objection {
    NodeDown,
    NodePaused,
    NotPossibleOwner,
    NoAddress,
    /// The estate lists this key, which decides the condition, as unknown.
    Unread(TakeoverCondition, &'static str),
    Unfit(ReplicaId, Unfitness),
    ManualFailover,
    Flaw(ResourceId, Flaw),
    /// The instance of a replica runs, and this flaw would keep it from coming back after a restart.
    NoRestart(Flaw),
    /// The service of this Generic Service resource is missing or disabled.
    NoService(ResourceId),
    NotSynchronized,
    Asynchronous,
    /// The redo of a synchronous replica takes longer than the assumption `tolerable-redo`.
    LongRedo(Millis),
    Gaps(Vec<Gap>),
    JobsDisabled(Vec<Gap>),
    OtherDifferences(Vec<Gap>),
    OutOfReach,
    NoListener,
    DirectClients,
    OtherListenerAccount,
    /// The databases are upgraded there, and cannot fail back.
    NewerVersion,
    // Only a simulated failover shows the rest.
    NoQuorum,
    StaysOffline,
    WrongConfiguration(ResourceId),
    ClientsRefused,
    /// The SSIS service of the node, which is no cluster resource, lacks a store that clients use today.
    PackagesUnserved(UnservedStore),
}

/// The effect of an objection on an answer, from the mildest to the worst.
///
/// | | `what-if` | `plan` | `gate`, if it is new | `report` | `diff` |
/// |---|---|---|---|---|---|
/// | `Harm` | not yes | blocked | no go | problem | worse |
/// | `Doubt` | unknown | unknown | no go | unknown | unknown |
/// | `Caution` | yes | ready | go | warning | named |
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Gravity {
    /// The answer does not mention it.
    Irrelevant,
    Caution,
    Doubt,
    Harm,
}

/// The event in which a role meets an objection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Occasion {
    /// Somebody moves the role to the node, or drains or restarts its owner node.
    PlannedMove,
    /// A fault takes the role to the node.
    Failure,
    /// Somebody restarts the node, on which the role has a replica.
    Restart,
}

/// The place of an objection in `report`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Listing {
    /// A problem of its own: the node cannot take the role over.
    UnfitTarget,
    /// One of the things that are broken now, or may be.
    Defect,
    /// A problem that a rule reports.
    Problem,
    /// A warning or a note that a rule reports.
    Warning,
    /// It decides the verdict where a single failure leads to the node. Any other node gets the role only from a
    /// person, whose move `what-if` and `plan` judge.
    WhereFailureLeads,
}

/// One row of the table.
///
/// If `is_simulated` is set, the simulation decides a move, so `planned_move`, `failure`, `restart` and `needs_approval`
/// only describe its result. `report` decides for flaws and unfit targets, and describes the rest. The suite
/// `objection_laws` holds all of these to the answers.
#[derive(Debug, Clone, Copy)]
pub struct Meaning {
    /// The `kind` in the JSON of a plan.
    pub keyword: &'static str,
    /// The column of the takeover grid, and the state of its cell.
    pub condition: TakeoverCondition,
    pub state: ConditionState,
    /// For `what-if`, `plan` and `gate`, by [`Occasion`].
    pub planned_move: Gravity,
    pub(crate) failure: Gravity,
    pub restart: Gravity,
    /// Whether `gate` refuses a move for which it is new, although it is only a caution.
    pub needs_approval: bool,
    /// Whether a simulated move shows it by itself, as a refusal, a side effect or missing evidence. Every other
    /// objection is added to the run from this table.
    pub(crate) is_simulated: bool,
    pub report: Listing,
    /// For `diff`, if only the later estate has it.
    pub diff: Gravity,
}

impl Meaning {
    /// Returns a row in which every command follows the state of the cell.
    fn new(keyword: &'static str, condition: TakeoverCondition, state: ConditionState) -> Meaning {
        use ConditionState::{Failed, Limited, NotApplicable, NotChecked, Passed, Unknown, Warning};
        let (gravity, report) = match state {
            Failed => (Gravity::Harm, Listing::UnfitTarget),
            Unknown => (Gravity::Doubt, Listing::WhereFailureLeads),
            Warning => (Gravity::Caution, Listing::Warning),
            Limited | NotChecked | Passed | NotApplicable => {
                (Gravity::Irrelevant, Listing::WhereFailureLeads)
            }
        };
        Meaning {
            keyword,
            condition,
            state,
            planned_move: gravity,
            failure: gravity,
            restart: Gravity::Irrelevant,
            needs_approval: false,
            is_simulated: false,
            report,
            diff: gravity,
        }
    }

    fn simulated(keyword: &'static str, condition: TakeoverCondition, state: ConditionState) -> Meaning {
        Meaning { is_simulated: true, ..Meaning::new(keyword, condition, state) }
    }

    fn listed_as(self, report: Listing) -> Meaning {
        Meaning { report, ..self }
    }

    pub fn on(self, occasion: Occasion) -> Gravity {
        match occasion {
            Occasion::PlannedMove => self.planned_move,
            Occasion::Failure => self.failure,
            Occasion::Restart => self.restart,
        }
    }
}

impl Objection {
    /// The table. A row that sets a column itself is a deliberate difference between commands, and says why.
    #[deny(clippy::wildcard_enum_match_arm, reason = "each kind must have its row")]
    pub fn meaning(&self) -> Meaning {
        use ConditionState::{Failed, Limited, Unknown, Warning};
        use Gravity::{Caution, Harm, Irrelevant};
        use Listing::{Defect, Problem, WhereFailureLeads};
        use TakeoverCondition::{ClientsConnect, HasData, MayRun, Starts, StaysProtected, Works};
        match self {
            Objection::NodeDown => Meaning::simulated("node-down", MayRun, Failed).listed_as(Defect),
            Objection::NodePaused => Meaning::simulated("node-paused", MayRun, Failed).listed_as(Defect),
            Objection::NotSynchronized => {
                Meaning::simulated("not-synchronized", HasData, Failed).listed_as(Defect)
            }
            Objection::Unfit(..) => Meaning::simulated("cannot-take-over", MayRun, Failed),
            Objection::WrongConfiguration(_) => Meaning::simulated("wrong-configuration", Works, Failed),
            Objection::ClientsRefused => Meaning::simulated("client-refused", ClientsConnect, Failed),
            Objection::PackagesUnserved(_) => Meaning::simulated("client-refused", Works, Failed),
            Objection::OutOfReach => {
                Meaning::simulated("out-of-reach", ClientsConnect, Failed).listed_as(Problem)
            }
            Objection::OtherListenerAccount => Meaning::simulated("suspect", ClientsConnect, Unknown),
            Objection::JobsDisabled(_) => Meaning::simulated("jobs-disabled", Works, Warning),
            Objection::OtherDifferences(_) => Meaning::simulated("other-differences", Works, Warning),
            Objection::NoListener => Meaning::simulated("no-listener", ClientsConnect, Warning),
            Objection::DirectClients => Meaning::simulated("clients-left-behind", ClientsConnect, Warning),
            Objection::Unread(HasData, _) => {
                Meaning::simulated("missing-fact", HasData, Unknown).listed_as(Defect)
            }
            Objection::Unread(condition, _) => Meaning::simulated("missing-fact", *condition, Unknown),
            Objection::Flaw(_, flaw) => meaning_of_flaw(flaw.kind).meaning,
            Objection::NoService(_) => failed_start(Meaning::new("service-missing", Starts, Failed)),
            Objection::NoAddress => {
                failed_start(Meaning::new("no-address-in-subnet", MayRun, Failed)).listed_as(Problem)
            }
            // Few roles are meant to run on every node.
            Objection::NotPossibleOwner => {
                Meaning::simulated("no-possible-owner", MayRun, Failed).listed_as(WhereFailureLeads)
            }
            // Whoever fails over to a manual replica at the main site can copy the login first.
            Objection::Gaps(_) => {
                Meaning::simulated("not-working", Works, Failed).listed_as(WhereFailureLeads)
            }
            // The instance runs, so it can take the role. A patch restarts it.
            Objection::NoRestart(flaw) => Meaning {
                planned_move: Caution,
                failure: Caution,
                restart: Harm,
                ..meaning_of_flaw(flaw.kind).meaning.listed_as(Problem)
            },
            // A failure is survived, and its downtime includes the redo. A planned move can wait.
            Objection::LongRedo(_) => {
                Meaning { failure: Irrelevant, ..Meaning::new("redo", HasData, Failed).listed_as(Defect) }
            }
            // The modes are a choice. The single faults show whether another one is worse.
            Objection::ManualFailover => {
                Meaning { diff: Caution, ..Meaning::simulated("manual-failover", MayRun, Limited) }
            }
            // SQL Server refuses the bare failover, so a plan makes the replica synchronous first.
            Objection::Asynchronous => {
                Meaning { diff: Caution, ..Meaning::simulated("asynchronous", HasData, Limited) }
            }
            // A rolling upgrade needs this move. But it cannot be reversed, so it must not come as a surprise.
            Objection::NewerVersion => Meaning {
                diff: Harm,
                needs_approval: true,
                ..Meaning::simulated("no-failback", StaysProtected, Warning).listed_as(Problem)
            },
            // These two follow from the loss of the owner node, which a planned move leaves running.
            Objection::NoQuorum => Meaning {
                planned_move: Irrelevant,
                ..Meaning::simulated("quorum-lost", MayRun, Failed).listed_as(WhereFailureLeads)
            },
            Objection::StaysOffline => Meaning {
                planned_move: Irrelevant,
                ..Meaning::simulated("left-offline", MayRun, Failed).listed_as(WhereFailureLeads)
            },
        }
    }

    /// Returns the cell of the takeover grid.
    pub fn judge(&self) -> (TakeoverCondition, ConditionState) {
        let Meaning { condition, state, .. } = self.meaning();
        (condition, state)
    }

    pub fn flaw(&self) -> Option<&Flaw> {
        if let Objection::Flaw(_, flaw) | Objection::NoRestart(flaw) = self { Some(flaw) } else { None }
    }

    /// Returns whether an objection to the same target, perhaps in another estate, says nothing beyond this one.
    /// Ids and measured times are not compared.
    pub fn covers(&self, other: &Objection) -> bool {
        use Objection::{Gaps, JobsDisabled, NoRestart, OtherDifferences, Unfit, Unread};
        use std::mem::discriminant;
        match (self, other) {
            (Objection::Flaw(_, own), Objection::Flaw(_, other)) | (NoRestart(own), NoRestart(other)) => {
                let id = |flaw: &Flaw| CauseId::from_flaw(flaw.kind, "", "", &flaw.subject);
                let is_problem = |flaw: &Flaw| meaning_of_flaw(flaw.kind).is_problem();
                id(own) == id(other) && (is_problem(own) || !is_problem(other))
            }
            (Gaps(own), Gaps(other))
            | (JobsDisabled(own), JobsDisabled(other))
            | (OtherDifferences(own), OtherDifferences(other)) => Gap::not_among(other, own).is_empty(),
            (Unfit(_, Unfitness::NotPossibleOwner(own)), Unfit(_, Unfitness::NotPossibleOwner(other))) => {
                own.to_lowercase() == other.to_lowercase()
            }
            (Unfit(_, own), Unfit(_, other)) => discriminant(own) == discriminant(other),
            (Unread(..), Unread(..)) => self == other,
            (own, other) => discriminant(own) == discriminant(other),
        }
    }
}

/// After a fault the cluster tries the next node, so the simulation decides what a failed start costs.
fn failed_start(row: Meaning) -> Meaning {
    Meaning { failure: Gravity::Irrelevant, ..row }
}

/// The facts that show whether a flaw is there. It is fixed only if they were read again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum FlawCheck {
    Replica(ReplicaCheck),
    LogBackups,
    Services,
    /// The state of an Agent that can run.
    Agent,
    Folders,
    Certificate,
    Directory,
    /// The resources and networks of the cluster.
    Cluster,
    /// The flaw only says that something was not read.
    Nothing,
}

/// What tells two flaws of one kind apart. The item is the subject of the flaw.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    ItemOnNode,
    /// An account is one thing to fix, wherever it is used.
    Item,
    /// The subject names the server at fault, whose partners can have the flaw too.
    Server,
    /// The node follows the primary, or the flaw is on all nodes.
    ItemOfResource,
    /// The subject is a version, which changes with each update.
    ResourceOnNode,
    /// The subject is an error text or a wrong value.
    Resource,
}

/// The row of a kind of flaw.
#[derive(Debug, Clone, Copy)]
pub struct FlawMeaning {
    pub(crate) meaning: Meaning,
    pub check: FlawCheck,
    pub scope: Scope,
    /// The kind that stands for all bad states of one thing, so that going from one to another fixes nothing.
    pub counts_as: FlawKind,
    /// Whether it is a difference from the node that the role came from, which a failback does not meet.
    pub ends_at_failback: bool,
}

impl FlawMeaning {
    /// Returns whether `report` calls the flaw a problem, whatever else is wrong.
    pub fn is_problem(&self) -> bool {
        match self.meaning.report {
            Listing::UnfitTarget | Listing::Defect | Listing::Problem => true,
            Listing::Warning | Listing::WhereFailureLeads => false,
        }
    }

    fn counting_as(self, counts_as: FlawKind) -> FlawMeaning {
        FlawMeaning { counts_as, ..self }
    }
}

/// The table of flaws: the weight of each, the check that measures it, and its identity.
#[deny(clippy::wildcard_enum_match_arm, reason = "each kind must have its row")]
pub fn meaning_of_flaw(kind: FlawKind) -> FlawMeaning {
    use FlawCheck::{
        Agent, Certificate, Cluster, Directory, Folders, LogBackups, Nothing, Replica, Services,
    };
    use FlawKind::*;
    use Gravity::{Harm, Irrelevant};
    use ReplicaCheck::{Connect, DatabaseStates, Endpoint, Permissions, Settings, Transactions};
    use Scope::{Item, ItemOfResource, ItemOnNode, Resource, ResourceOnNode, Server};
    let cell = |state| Meaning::new(kind.info().keyword, kind.info().condition, state);
    let failure = failed_start(cell(ConditionState::Failed));
    let doubt = cell(ConditionState::Unknown);
    // No move depends on it. But unlike a mode it is nobody's choice, so a change that brings it is for the worse.
    let warning = Meaning { diff: Harm, ..cell(ConditionState::Warning) };
    // The role moves and runs all the same, but an approver must have seen it.
    let problem = Meaning { needs_approval: true, ..warning.listed_as(Listing::Problem) };
    // It passes by itself, and only a planned move can wait for that.
    let passing = Meaning { failure: Irrelevant, ..warning };
    let row = |meaning, check, scope| FlawMeaning {
        meaning,
        check,
        scope,
        counts_as: kind,
        ends_at_failback: false,
    };
    match kind {
        NameCannotStart | AccountDeleted | AccountDisabled | AccountLockedOut | AccountExpired
        | PasswordExpired => row(failure, Directory, Item),
        ComputerObjectDeleted | ComputerObjectDisabled | ListenerWithoutSpn => row(warning, Directory, Item),
        ServiceMissing | ServiceDisabled => row(failure, Services, ItemOnNode).counting_as(ServiceMissing),
        OtherAccount => row(warning, Services, ItemOnNode),
        TempdbFolderMissing => row(failure, Folders, ItemOnNode),
        CertificateMissing | PrivateKeyMissing => {
            row(failure, Certificate, ItemOnNode).counting_as(CertificateMissing)
        }
        CertificateNotFound => row(warning, Certificate, ItemOnNode).counting_as(CertificateMissing),
        CertificateExpired => row(warning, Certificate, ItemOnNode),
        OlderVersion => row(failure, Services, ResourceOnNode),
        NewerVersion => row(doubt, Services, ResourceOnNode),
        // Builds differ during every rolling patch.
        OlderBuild | NewerBuild => row(Meaning { diff: Irrelevant, ..warning }, Services, ResourceOnNode),
        NodeNotRead | NeedUnknown => row(doubt, Nothing, ItemOnNode),
        SystemDiskStaysBehind => row(failure, Cluster, ItemOfResource),
        // The result of a move is open, but the fault is certain.
        SystemDiskNotRequired | DataDiskStaysBehind | DataOnLocalDrive => {
            row(Meaning { diff: Harm, ..doubt.listed_as(Listing::Problem) }, Cluster, ItemOfResource)
        }
        DataDiskNotRequired => row(warning.listed_as(Listing::Problem), Cluster, ItemOfResource),
        AdapterFailed => row(failure, Cluster, ItemOnNode),
        DnsFailed | KerberosFailed | VirtualServerNameStale | VirtualServerNameEmpty => {
            row(warning, Cluster, Resource)
        }
        NotTrustworthy | OtherOwner | MasterKeyClosed | ClrDisabled => {
            row(warning, Replica(Settings), ItemOnNode)
        }
        OtherCollation => {
            FlawMeaning { ends_at_failback: true, ..row(warning, Replica(Settings), ItemOnNode) }
        }
        AgentStopped | AgentDisabled => row(problem, Agent, ItemOnNode).counting_as(AgentStopped),
        AgentNotStarted => row(warning, Agent, ItemOnNode).counting_as(AgentStopped),
        NoLogBackup => row(problem, LogBackups, ItemOfResource),
        // Backups follow the preferred replica, not the primary, so a run shows their end as a side effect.
        NoBackupJob => row(Meaning { is_simulated: true, ..warning }, LogBackups, ItemOnNode),
        DatabaseSuspect => row(problem, Replica(DatabaseStates), ItemOfResource),
        LongTransaction => {
            row(Meaning { diff: Irrelevant, ..passing }, Replica(Transactions), ItemOfResource)
        }
        // Free space and rates differ in every export. After a failure, the answer gives the time itself.
        LogRoomShort => row(
            Meaning { diff: Irrelevant, failure: Irrelevant, ..warning },
            Replica(ReplicaCheck::Space),
            ItemOnNode,
        ),
        VolumeSmaller => {
            row(Meaning { diff: Irrelevant, ..warning }, Replica(ReplicaCheck::Space), ItemOnNode)
        }
        RestartPending => row(passing, Services, Server),
        EndpointStopped | EndpointCertificateExpired => row(failure, Replica(Endpoint), Server),
        EndpointCertificateExpiring => row(warning, Replica(Endpoint), Server),
        ConnectMissing | PartnerLacksConnect => row(failure, Replica(Connect), ItemOnNode),
        SpnWithOtherPort => row(warning, Directory, Item).counting_as(ListenerWithoutSpn),
        AgentCannotLogOn => row(warning, Directory, Item),
        LoginDenied => row(problem, Replica(Permissions), ItemOnNode),
        LoginLacksRights => row(warning, Replica(Permissions), ItemOnNode),
        OtherDataFolder => FlawMeaning { ends_at_failback: true, ..row(warning, Folders, ItemOnNode) },
        SelfSignedCertificate => row(warning, Certificate, ItemOnNode),
        BrowserNotStarted | DefaultDcomAccess => row(warning, Services, ItemOnNode),
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::model::flaw::FlawEffect;

    #[test]
    fn the_cell_of_a_flaw_shows_what_the_engine_makes_of_it() {
        for kind in FlawKind::ALL {
            let state = match kind.info().effect {
                FlawEffect::StopsStart | FlawEffect::BarsNode => ConditionState::Failed,
                FlawEffect::Doubt => ConditionState::Unknown,
                FlawEffect::Warning => ConditionState::Warning,
            };
            assert_eq!(meaning_of_flaw(*kind).meaning.state, state, "{kind:?}");
        }
    }
}
