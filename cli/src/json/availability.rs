//! The JSON types for availability groups: data loss, downtime, and delays for listener clients.

use callboard_sim::decisions::availability::listener::{ListenerConnectionDelay, OFFLINE_ADDRESS_TIMEOUT};
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::run::{Failover, ListenerChange};
use callboard_sim::verdict::availability::{AvailabilityGroupDowntime, FaultSequence};
use callboard_validator::written;
use schemars::JsonSchema;
use serde::Serialize;

use super::reasons::offline_cause_keyword;

/// The possible data loss of an availability group that fails over, or waits for a failover. Of several
/// failovers, the one with the worst loss is shown. One that has lost data comes first, and then has the
/// greatest estimate of all.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct DataLossV1 {
    /// The role of the availability group.
    pub(crate) role: String,
    /// The node of the new primary.
    pub(crate) to: String,
    /// The kind of failover: `automatic`, `planned` or `forced`.
    pub(crate) failover: &'static str,
    /// Whether the failover has happened. If not, somebody must start it.
    pub(crate) done: bool,
    /// The loss of committed transactions: `none`, `possible` or `unknown`.
    pub(crate) loss: &'static str,
    /// The estimated lag of the new primary, if a loss is possible. It is not an upper bound; null if
    /// unknown.
    pub(crate) estimate_ms: Option<u64>,
    /// The databases of the group; null if they are unknown.
    pub(crate) databases: Option<Vec<String>>,
}

impl DataLossV1 {
    pub(crate) fn from_failover(estate: &Estate, failover: &Failover) -> DataLossV1 {
        DataLossV1 {
            role: role_name(estate, failover.availability_group),
            to: estate.cluster.nodes[failover.new_primary_node].name.clone(),
            failover: failover.kind.name(),
            done: failover.at.is_some(),
            loss: failover.data_loss.name(),
            estimate_ms: match failover.data_loss {
                DataLoss::Possible { estimate } => estimate.map(|time| time.0),
                DataLoss::None | DataLoss::Unknown => None,
            },
            databases: estate
                .availability_group(failover.availability_group)
                .and_then(|group| group.databases.clone()),
        }
    }
}

/// An availability group listener whose active address, or whose addresses in DNS, have changed by the end of
/// the simulation.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct ListenerV1 {
    /// The listener's network name resource.
    pub listener: String,
    /// The role that contains the listener.
    pub role: String,
    /// The connection delay for clients with `MultiSubnetFailover=True`.
    pub with_multi_subnet_failover: ClientDelayV1,
    /// The connection delay for clients without `MultiSubnetFailover=True`.
    pub without_multi_subnet_failover: ClientDelayV1,
}

/// The delay before a client can connect to a listener that is online.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct ClientDelayV1 {
    /// The cause: `none`, `tries-offline-address` (about every second connection) or `keeps-old-address`.
    pub delay: &'static str,
    /// The longest connection delay. If the client keeps an old address, the replication time between DNS
    /// servers must be added.
    pub up_to_ms: u64,
}

impl ListenerV1 {
    pub(crate) fn from_change(estate: &Estate, change: &ListenerChange) -> ListenerV1 {
        let delay = |multi_subnet_failover| match change.reconnect_delay(multi_subnet_failover) {
            ListenerConnectionDelay::None => ClientDelayV1 { delay: "none", up_to_ms: 0 },
            ListenerConnectionDelay::TriesOfflineAddress => {
                ClientDelayV1 { delay: "tries-offline-address", up_to_ms: OFFLINE_ADDRESS_TIMEOUT.0 }
            }
            ListenerConnectionDelay::CachesOldAddress { max_cache_time: up_to } => {
                ClientDelayV1 { delay: "keeps-old-address", up_to_ms: up_to.0 }
            }
        };
        let resource = change.latest_registration.listener.resource;
        ListenerV1 {
            listener: estate.resources[resource].name.clone(),
            role: role_name(estate, resource),
            with_multi_subnet_failover: delay(true),
            without_multi_subnet_failover: delay(false),
        }
    }
}

/// A case in which an availability group stays down, found by trying fault sequences (`sweep`).
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "DowntimeV1")]
pub(crate) struct AvailabilityGroupDowntimeV1 {
    /// The role of the availability group.
    pub role: String,
    /// The fault sequences that cause the downtime. A pair is listed only if it is worse than each of its
    /// faults alone.
    pub after: Vec<FaultSequenceV1>,
    /// Whether the downtime happens only for some outcomes of a random choice.
    pub by_chance: bool,
    /// The longest time until the cluster's own retry restores the group; null if somebody must act.
    pub offline_ms: Option<u64>,
    /// The keyword for why the availability group stays down, such as `no-quorum`. A verdict's `role-offline`
    /// reason has the same keywords in its `detail`.
    pub cause: &'static str,
    /// The data loss of a failover away from the failed components: `none`, `possible` or `unknown`.
    pub loss: &'static str,
    /// The failover that would restore the group; null if none is needed, or no replica is left.
    pub failover: Option<DataLossV1>,
    /// The advice for restoring the group.
    pub to_do: String,
    /// The same advice as data. Its recoveries follow the first sequence of `after`.
    #[serde(default)]
    pub advice: Vec<super::advice::AdviceV1>,
}

/// A sequence of one or two faults.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct FaultSequenceV1 {
    /// The faults, written as lines of a scenario script.
    pub faults: Vec<String>,
    /// Whether two faults happen simultaneously. Otherwise the second follows when the cluster is stable.
    pub at_once: bool,
}

impl AvailabilityGroupDowntimeV1 {
    /// Converts an availability group's downtime to JSON. The advice is left empty for the
    /// `answer` module to fill in.
    pub(crate) fn from_downtime(
        estate: &Estate,
        downtime: &AvailabilityGroupDowntime,
    ) -> AvailabilityGroupDowntimeV1 {
        let sequence = |one: &FaultSequence| FaultSequenceV1 {
            faults: one.faults.iter().map(|fault| written::describe_fault(estate, fault)).collect(),
            at_once: one.is_simultaneous,
        };
        AvailabilityGroupDowntimeV1 {
            role: role_name(estate, downtime.availability_group),
            after: downtime.fault_sequences.iter().map(sequence).collect(),
            by_chance: downtime.depends_on_chance,
            offline_ms: downtime.recovers_after.map(|time| time.0),
            cause: offline_cause_keyword(&downtime.cause),
            loss: downtime.data_loss.name(),
            failover: downtime
                .required_failover
                .as_ref()
                .map(|failover| DataLossV1::from_failover(estate, failover)),
            to_do: String::new(),
            advice: Vec::new(),
        }
    }
}

fn role_name(estate: &Estate, resource: ResourceId) -> String {
    estate.groups[estate.resources[resource].group].name.clone()
}
