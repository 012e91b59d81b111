//! Says for each objection to a node how the script sees it right before a move, or why it cannot.

#![deny(clippy::wildcard_enum_match_arm, reason = "each kind needs a read, or a reason")]

use std::collections::BTreeSet;

use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::flaw::FlawKind;

/// Something that the script reads on the target of a move.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Topic {
    Service,
    Agent,
    Folder,
    Certificate,
    Disks,
    Adapter,
    PossibleOwners,
    SsisConfiguration,
    SystemLogin,
    Endpoint,
    Connect,
    ServerObjects,
}

/// The reason why the script does not read a fault. A fresh export shows it to `gate`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Unreadable {
    NeedsDirectory,
    NeedsLoginToInstance,
    NeedsWholeExport,
    ShowsOnlyToClients,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Coverage {
    Read(Topic),
    /// A [`super::conditions::StepCondition`] reads it, because the script may have to wait for it.
    Condition,
    Unreadable(Unreadable),
    /// It is a gap in the export or a matter of design, which no restart brings about.
    NoState,
}

impl Coverage {
    pub(crate) fn of_flaw(kind: FlawKind) -> Coverage {
        use FlawKind::*;
        match kind {
            ServiceMissing | ServiceDisabled => Coverage::Read(Topic::Service),
            AgentDisabled | AgentNotStarted | AgentStopped => Coverage::Read(Topic::Agent),
            TempdbFolderMissing => Coverage::Read(Topic::Folder),
            CertificateMissing | PrivateKeyMissing | CertificateNotFound => {
                Coverage::Read(Topic::Certificate)
            }
            SystemDiskStaysBehind | SystemDiskNotRequired | DataDiskStaysBehind | DataDiskNotRequired => {
                Coverage::Read(Topic::Disks)
            }
            AdapterFailed => Coverage::Read(Topic::Adapter),
            EndpointStopped | EndpointCertificateExpired => Coverage::Read(Topic::Endpoint),
            ConnectMissing | PartnerLacksConnect => Coverage::Read(Topic::Connect),
            OlderVersion | NewerVersion | RestartPending | DatabaseSuspect | LongTransaction => {
                Coverage::Condition
            }
            NameCannotStart
            | AccountDeleted
            | AccountDisabled
            | AccountLockedOut
            | AccountExpired
            | PasswordExpired
            | ComputerObjectDeleted
            | ComputerObjectDisabled
            | SpnWithOtherPort
            | AgentCannotLogOn
            | ListenerWithoutSpn => Coverage::Unreadable(Unreadable::NeedsDirectory),
            DataOnLocalDrive => Coverage::Unreadable(Unreadable::NeedsLoginToInstance),
            NotTrustworthy
            | OtherOwner
            | MasterKeyClosed
            | ClrDisabled
            | OtherCollation
            | LoginDenied
            | LoginLacksRights
            | OtherDataFolder
            | NoBackupJob
            | NoLogBackup
            | LogRoomShort
            | VolumeSmaller
            | OlderBuild
            | NewerBuild
            | EndpointCertificateExpiring => Coverage::Unreadable(Unreadable::NeedsWholeExport),
            OtherAccount
            | CertificateExpired
            | DnsFailed
            | KerberosFailed
            | SelfSignedCertificate
            | BrowserNotStarted
            | DefaultDcomAccess => Coverage::Unreadable(Unreadable::ShowsOnlyToClients),
            NodeNotRead | NeedUnknown | VirtualServerNameStale | VirtualServerNameEmpty => Coverage::NoState,
        }
    }

    pub(crate) fn of(objection: &Objection) -> Coverage {
        use Objection::*;
        match objection {
            Flaw(_, flaw) | NoRestart(flaw) => Coverage::of_flaw(flaw.kind),
            NoService(_) => Coverage::Read(Topic::Service),
            NotPossibleOwner | Unfit(_, Unfitness::NotPossibleOwner(_)) => {
                Coverage::Read(Topic::PossibleOwners)
            }
            Unfit(_, Unfitness::NoPermissions) => Coverage::Read(Topic::SystemLogin),
            Gaps(_) | JobsDisabled(_) | OtherDifferences(_) => Coverage::Read(Topic::ServerObjects),
            WrongConfiguration(_) => Coverage::Read(Topic::SsisConfiguration),
            NodeDown | NodePaused | NotSynchronized | Asynchronous | LongRedo(_) | NewerVersion
            | NoQuorum => Coverage::Condition,
            OutOfReach | DirectClients | OtherListenerAccount | ClientsRefused | PackagesUnserved(_) => {
                Coverage::Unreadable(Unreadable::ShowsOnlyToClients)
            }
            NoAddress
            | Unfit(_, Unfitness::NoListenerAddress)
            | Unread(..)
            | ManualFailover
            | NoListener
            | StaysOffline => Coverage::NoState,
        }
    }
}

/// Returns every reason for which some flaw goes unread.
pub(crate) fn blind_spots() -> BTreeSet<Unreadable> {
    let reason = |kind: &FlawKind| match Coverage::of_flaw(*kind) {
        Coverage::Unreadable(why) => Some(why),
        Coverage::Read(_) | Coverage::Condition | Coverage::NoState => None,
    };
    FlawKind::ALL.iter().filter_map(reason).collect()
}
