//! The kinds of evidence for the reason behind a failure, and which failures each can explain.

use crate::cause::Cause;

/// A kind of evidence. What explains most comes first: a dump freezes the process, whatever else goes on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Clue {
    Dump,
    OrphanedSpinlock,
    TooManyDumps,
    AccessViolation,
    OutOfMemory,
    UnresolvedDeadlock,
    DeadlockedSchedulers,
    SystemError,
    ResourceError,
    QueryProcessingError,
    StuckScheduler,
    NoFreeWorker,
    BusyCpu,
    LittleMemory,
    PagedOut,
    FailedAllocation,
    SlowDisks,
    LongIo,
    StorageReset,
    Snapshot,
    /// The counters stopped for a while.
    Gap,
}

/// A component of sp_server_diagnostics whose error can fail a role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Component {
    System,
    Resource,
    QueryProcessing,
}

impl Component {
    pub fn name(self) -> &'static str {
        match self {
            Component::System => "system",
            Component::Resource => "resource",
            Component::QueryProcessing => "query_processing",
        }
    }

    pub(crate) fn named(name: &str) -> Option<Component> {
        let all = [Component::System, Component::Resource, Component::QueryProcessing];
        all.into_iter().find(|one| one.name().eq_ignore_ascii_case(name))
    }
}

/// The part of a server that a clue is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    Machine,
    Storage,
    Process,
    Component(Component),
}

impl Clue {
    fn row(self) -> (&'static str, Scope) {
        use Component::*;
        match self {
            Clue::Dump => ("memory-dump", Scope::Process),
            Clue::OrphanedSpinlock => ("orphaned-spinlock", Scope::Component(System)),
            Clue::TooManyDumps => ("too-many-dumps", Scope::Component(System)),
            Clue::AccessViolation => ("access-violation", Scope::Component(System)),
            Clue::OutOfMemory => ("out-of-memory", Scope::Component(Resource)),
            Clue::UnresolvedDeadlock => ("unresolved-deadlock", Scope::Component(QueryProcessing)),
            Clue::DeadlockedSchedulers => ("stuck-scheduler", Scope::Component(QueryProcessing)),
            Clue::SystemError => ("component-error", Scope::Component(System)),
            Clue::ResourceError => ("component-error", Scope::Component(Resource)),
            Clue::QueryProcessingError => ("component-error", Scope::Component(QueryProcessing)),
            Clue::StuckScheduler | Clue::NoFreeWorker => ("stuck-scheduler", Scope::Process),
            Clue::BusyCpu => ("high-cpu", Scope::Machine),
            Clue::LittleMemory | Clue::PagedOut => ("low-memory", Scope::Machine),
            Clue::FailedAllocation => ("low-memory", Scope::Process),
            Clue::SlowDisks | Clue::LongIo | Clue::StorageReset => ("slow-storage", Scope::Storage),
            Clue::Snapshot | Clue::Gap => ("paused", Scope::Machine),
        }
    }

    /// Returns the keyword of the reason that it shows.
    pub fn kind(self) -> &'static str {
        self.row().0
    }

    pub(super) fn scope(self) -> Scope {
        self.row().1
    }

    pub fn component(self) -> Option<Component> {
        if let Scope::Component(component) = self.scope() { Some(component) } else { None }
    }

    /// Whether it names a component, but not what is wrong with it.
    pub fn is_bare_error(self) -> bool {
        matches!(self, Clue::SystemError | Clue::ResourceError | Clue::QueryProcessingError)
    }

    /// Whether healthy servers show it so often that it only suggests its reason.
    pub fn is_weak(self) -> bool {
        self == Clue::Gap
    }

    /// Whether it can be the reason for a cause. A busy server is common, and explains no stop, crash or move.
    pub(super) fn can_explain(self, cause: Cause) -> bool {
        let is_timeout = matches!(cause, Cause::LeaseExpired | Cause::HealthCheckTimeout);
        match self.scope() {
            Scope::Machine => is_timeout || cause == Cause::HeartbeatsLost,
            Scope::Storage | Scope::Process => is_timeout,
            Scope::Component(_) => is_timeout || matches!(cause, Cause::SqlUnhealthy | Cause::Unknown),
        }
    }
}
