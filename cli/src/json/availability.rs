//! Availability groups in an answer: data loss, and what clients of a listener notice.

use callboard_sim::decisions::availability::listener::{ClientDelay, OFFLINE_ADDRESS_TIMEOUT};
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::run::{Failover, ListenerChange};
use callboard_sim::verdict::availability::{Downtime, FaultSequence};
use callboard_validator::written;
use schemars::JsonSchema;
use serde::Serialize;

use super::reasons::cause_name;

/// An availability group that fails over, or waits for a failover. Of several failovers, the one with the worst loss.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct DataLossV1 {
    /// Its role.
    pub role: String,
    /// The node of the new primary.
    pub to: String,
    /// `automatic`, `planned` or `forced`.
    pub failover: &'static str,
    /// Whether it has happened; if not, it waits for a person.
    pub done: bool,
    /// The loss of committed transactions: `none`, `possible` or `unknown`.
    pub loss: &'static str,
    /// About how far the new primary is behind, if a loss is possible. It is no limit; null if it is unknown.
    pub estimate_ms: Option<u64>,
    /// The databases of the group; null if they are unknown.
    pub databases: Option<Vec<String>>,
}

impl DataLossV1 {
    pub(crate) fn of(estate: &Estate, failover: &Failover) -> DataLossV1 {
        DataLossV1 {
            role: role_name(estate, failover.availability_group),
            to: estate.cluster.nodes[failover.to].name.clone(),
            failover: failover.kind.name(),
            done: failover.at.is_some(),
            loss: failover.loss.name(),
            estimate_ms: match failover.loss {
                DataLoss::Possible { estimate } => estimate.map(|time| time.0),
                DataLoss::None | DataLoss::Unknown => None,
            },
            databases: estate
                .availability_group(failover.availability_group)
                .and_then(|group| group.databases.clone()),
        }
    }
}

/// A listener that ends with another address, or with other addresses in DNS.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct ListenerV1 {
    /// Its network name resource.
    pub listener: String,
    /// Its role.
    pub role: String,
    /// What a client with `MultiSubnetFailover=True` notices.
    pub with_multi_subnet_failover: ClientDelayV1,
    /// What any other client notices.
    pub without_multi_subnet_failover: ClientDelayV1,
}

/// What keeps a client from a listener that is online.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct ClientDelayV1 {
    /// `none`, `tries-offline-address` (at about every second connection) or `keeps-old-address`.
    pub delay: &'static str,
    /// For how long. The time that DNS servers need among themselves comes on top of an old address.
    pub up_to_ms: u64,
}

impl ListenerV1 {
    pub(crate) fn of(estate: &Estate, change: &ListenerChange) -> ListenerV1 {
        let delay = |multi_subnet_failover| match change.delay(multi_subnet_failover) {
            ClientDelay::None => ClientDelayV1 { delay: "none", up_to_ms: 0 },
            ClientDelay::TriesOfflineAddress => {
                ClientDelayV1 { delay: "tries-offline-address", up_to_ms: OFFLINE_ADDRESS_TIMEOUT.0 }
            }
            ClientDelay::KeepsOldAddress { up_to } => {
                ClientDelayV1 { delay: "keeps-old-address", up_to_ms: up_to.0 }
            }
        };
        let resource = change.last.listener.resource;
        ListenerV1 {
            listener: estate.resources[resource].name.clone(),
            role: role_name(estate, resource),
            with_multi_subnet_failover: delay(true),
            without_multi_subnet_failover: delay(false),
        }
    }
}

/// One way in which an availability group stays down in a sweep.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct DowntimeV1 {
    /// Its role.
    pub role: String,
    /// The faults that lead to it. A pair is listed only if it is worse than each of its faults alone.
    pub after: Vec<FaultSequenceV1>,
    /// Whether another random choice ends better.
    pub by_chance: bool,
    /// The longest time until the cluster's own retry brings it back; null if a person must act.
    pub offline_ms: Option<u64>,
    /// The reason, as in the `detail` of a `role-offline` reason.
    pub cause: &'static str,
    /// The loss of going on without what has failed: `none`, `possible` or `unknown`.
    pub loss: &'static str,
    /// The failover that it waits for; null if it needs none, or no replica is left.
    pub failover: Option<DataLossV1>,
    /// What a person must do.
    pub to_do: String,
}

/// One or two faults.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct FaultSequenceV1 {
    /// The faults, as lines of a script.
    pub faults: Vec<String>,
    /// Whether two happen at the same moment, and not one after the cluster has become stable.
    pub at_once: bool,
}

impl DowntimeV1 {
    /// Without `to_do`, which is a sentence of the answer.
    pub(crate) fn of(estate: &Estate, downtime: &Downtime) -> DowntimeV1 {
        let sequence = |one: &FaultSequence| FaultSequenceV1 {
            faults: one.faults.iter().map(|fault| written::line(estate, fault)).collect(),
            at_once: one.at_once,
        };
        DowntimeV1 {
            role: role_name(estate, downtime.availability_group),
            after: downtime.sequences.iter().map(sequence).collect(),
            by_chance: downtime.by_chance,
            offline_ms: downtime.back_after.map(|time| time.0),
            cause: cause_name(&downtime.cause),
            loss: downtime.loss.name(),
            failover: downtime.failover.as_ref().map(|failover| DataLossV1::of(estate, failover)),
            to_do: String::new(),
        }
    }
}

fn role_name(estate: &Estate, resource: ResourceId) -> String {
    estate.groups[estate.resources[resource].group].name.clone()
}
