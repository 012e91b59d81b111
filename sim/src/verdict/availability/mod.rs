//! The effects of a run on availability groups: data loss, the reasons why a group stays down, and how to
//! recover it.

mod data_loss;
mod effects;
mod lost_databases;
mod obstacles;
mod orders;
mod outage;
mod sweep;
mod upgrade;

pub use data_loss::worst_data_loss;
pub(super) use effects::groups_with_data_at_risk;
pub use effects::worst_per_group;
pub use effects::{AvailabilityGroupEffects, SuspendedReplicas, worst_failovers};
pub use lost_databases::LostDatabases;
pub use obstacles::{FailoverObstacle, IneligibleReplica};
pub use orders::ReplicaCommandFailure;
pub(super) use orders::{check_failover_target, explain_failed_command};
pub use outage::{AvailabilityGroupOutage, GroupOutageCause};
pub use sweep::{AvailabilityGroupDowntime, AvailabilityGroupSweep, FaultSequence};
pub use upgrade::{RollingUpgrade, UpgradeFailover};

/// The estate file key for a replica's synchronization state, which can be unknown.
pub const SYNCHRONIZATION_STATE_KEY: &str = "synchronization-state";
