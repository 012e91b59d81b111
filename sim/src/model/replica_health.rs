//! What was measured on the instance of a replica, beyond its synchronization state.

use super::availability_group::{Replica, SynchronizationState, SystemPermission};
use super::spelling::same_name;
use super::time::Millis;

/// The `suspend_reason_desc` of every secondary after a forced failover.
pub const SUSPENDED_BY_FORCED_FAILOVER: &str = "SUSPEND_FROM_PARTNER";
/// The only `suspend_reason_desc` that a resume alone puts right.
pub const SUSPENDED_BY_USER: &str = "SUSPEND_FROM_USER";

/// Why data movement to a replica is suspended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub enum SuspendCause {
    Unread,
    User,
    ForcedFailover,
    /// SQL Server could not capture, apply or redo the log.
    Error,
}

#[doc(hidden)]
impl ReplicaHealth {
    pub fn suspend_cause(&self) -> SuspendCause {
        match self.suspend_reason.as_deref() {
            None | Some("") => SuspendCause::Unread,
            Some(reason) if same_name(reason, SUSPENDED_BY_USER) => SuspendCause::User,
            Some(reason) if same_name(reason, SUSPENDED_BY_FORCED_FAILOVER) => SuspendCause::ForcedFailover,
            Some(_) => SuspendCause::Error,
        }
    }
}

/// A kind of fact that an estate states only if it is bad, so that its absence alone proves nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReplicaCheck {
    Settings,
    Redo,
    Permissions,
    Endpoint,
    Connect,
    DatabaseStates,
    Transactions,
    Space,
}

impl ReplicaCheck {
    /// The words of the key `checked`.
    pub const NAMED: &[(&str, ReplicaCheck)] = &[
        ("setting", Self::Settings),
        ("redo", Self::Redo),
        ("permission", Self::Permissions),
        ("endpoint", Self::Endpoint),
        ("connect", Self::Connect),
        ("health", Self::DatabaseStates),
        ("transaction", Self::Transactions),
        ("space", Self::Space),
    ];

    pub fn name(self) -> &'static str {
        Self::NAMED[self as usize].0
    }

    pub fn noun(self) -> &'static str {
        match self {
            Self::Settings => "database settings",
            Self::Redo => "redo queues",
            Self::Permissions => "SYSTEM's permissions",
            Self::Endpoint => "endpoints",
            Self::Connect => "CONNECT permissions",
            Self::DatabaseStates => "database states",
            Self::Transactions => "open transactions",
            Self::Space => "free space",
        }
    }

    /// Returns whether it serves only an estimate, so that no verdict or comparison waits for it.
    pub fn is_optional(self) -> bool {
        self == Self::Space
    }
}

/// A state from which a database does not start, even after a forced failover.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnusableState {
    Suspect,
    Reverting,
    Initializing,
}

impl UnusableState {
    pub const ALL: [Self; 3] = [Self::Suspect, Self::Reverting, Self::Initializing];

    /// Reads a value of `synchronization_state_desc` or of `database_state_desc`.
    pub fn named(word: &str) -> Option<Self> {
        match word.to_uppercase().as_str() {
            "RECOVERY_PENDING" | "EMERGENCY" => Some(Self::Suspect),
            word => Self::ALL.into_iter().find(|state| state.name() == word),
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Suspect => "SUSPECT",
            Self::Reverting => "REVERTING",
            Self::Initializing => "INITIALIZING",
        }
    }

    /// Returns the estate key that lists the databases in this state.
    pub fn key(self) -> &'static str {
        match self {
            Self::Suspect => "suspect-databases",
            Self::Reverting => "reverting-databases",
            Self::Initializing => "initializing-databases",
        }
    }
}

/// The reason why a GRANT alone does not let the cluster in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LoginFault {
    Missing,
    Disabled,
}

impl LoginFault {
    pub const NAMED: &[(&str, LoginFault)] = &[("missing", Self::Missing), ("disabled", Self::Disabled)];
}

/// A role that a replica reports against the one that it has in the estate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReportedRole {
    Resolving,
    Primary,
}

impl ReportedRole {
    pub const NAMED: &[(&str, ReportedRole)] = &[("RESOLVING", Self::Resolving), ("PRIMARY", Self::Primary)];
}

/// A fault of an endpoint with which no connection can be open.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EndpointFault {
    Missing,
    /// It has no kind of authentication in common with that of the primary.
    Authentication,
}

impl EndpointFault {
    pub const NAMED: &[(&str, EndpointFault)] =
        &[("missing", Self::Missing), ("authentication", Self::Authentication)];
}

/// The keys of the same names in `[[replica]]`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ReplicaHealth {
    pub checked: Vec<ReplicaCheck>,
    pub unusable_databases: Vec<(String, UnusableState)>,
    pub other_databases: Vec<String>,
    pub system_login: Option<LoginFault>,
    pub is_endpoint_stopped: bool,
    pub suspend_reason: Option<String>,
    pub connect_error: Option<String>,
    /// In KB.
    pub send_queue: Option<u32>,
    pub log_reuse_waits: Vec<String>,
    /// The databases that have those waits, other than the one for a log backup; empty if that is not known.
    pub held_logs: Vec<String>,
    pub disk_space: Vec<super::space::DiskSpace>,
    pub reported_role: Option<ReportedRole>,
    pub endpoint_fault: Option<EndpointFault>,
    /// `stopped` of its service.
    pub is_instance_stopped: bool,
    pub suspect_states: Vec<String>,
    pub redo_lag: Option<Millis>,
    pub stalled_databases: Vec<String>,
    pub moving_state: Option<SynchronizationState>,
    pub moving_lag: Option<Millis>,
    pub lacks_disabled_jobs: Vec<String>,
}

impl Replica {
    /// Returns whether the replica comes from an export that lacks a kind of fact. A typed estate means what it says.
    pub fn is_unchecked(&self, check: ReplicaCheck) -> bool {
        let is_collected = self.read_at.is_some() || !self.health.checked.is_empty();
        is_collected && !self.health.checked.contains(&check)
    }

    /// Returns a state of its databases in the words of SQL Server, which has several for a suspect one.
    pub fn name_of_state(&self, state: UnusableState) -> String {
        if state == UnusableState::Suspect && !self.health.suspect_states.is_empty() {
            self.health.suspect_states.join(" or ")
        } else {
            state.name().to_owned()
        }
    }

    /// Returns whether the estate shows how far a secondary is behind.
    pub fn has_measured_lag(&self) -> bool {
        self.estimated_data_loss.is_some() || self.synchronization_state == SynchronizationState::Synchronized
    }

    /// Returns whether the estate shows how far the databases that get data are behind.
    pub fn has_measured_moving_lag(&self) -> bool {
        if self.synchronization_state != SynchronizationState::NotSynchronizing {
            return self.has_measured_lag();
        }
        self.health.moving_lag.is_some()
            || self.health.moving_state == Some(SynchronizationState::Synchronized)
    }

    /// Returns the lag of the databases that get data. `estimated_data_loss` includes the stopped ones.
    pub fn moving_lag(&self) -> Option<Millis> {
        if self.synchronization_state == SynchronizationState::NotSynchronizing {
            self.health.moving_lag
        } else {
            self.estimated_data_loss
        }
    }

    /// Iterates over the databases that are not joined, suspended or unusable here.
    pub fn stopped_databases(&self) -> impl Iterator<Item = &String> {
        let unusable = self.health.unusable_databases.iter().map(|(name, _)| name);
        self.missing_databases.iter().chain(&self.suspended_databases).chain(unusable)
    }

    /// Returns what is wrong with the login of SYSTEM. Once it has CONNECT SQL, that has been put right.
    pub fn system_login_fault(&self) -> Option<LoginFault> {
        let missing = self.missing_permissions.as_ref()?;
        self.health.system_login.filter(|_| missing.contains(&SystemPermission::ConnectSql))
    }
}
