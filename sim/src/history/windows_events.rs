//! Maps trace records to the event ids that Windows, SSIS and SQL Server would log.

use crate::history::record::{RecordKind, WindowsEvent};
use crate::model::cluster::{HangRecoveryAction, WitnessKind};
use crate::model::estate::Estate;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::service::ServiceKind;
use crate::model::states::NodeStatus;
use crate::world::links::NetworkState;
use crate::world::reason::{EventTrigger, Reason};
use crate::world::{GroupState, LoadedFrom, MoveCause, NodeState, ResourceState, StartStage};

/// The event ids that a Cluster service can log before it is a member.
pub(crate) const WHILE_WAITING: &[u16] = &[1061, 1553, 1554, 1561, 1573, 5398];

pub(crate) const CLUSTER: &str = "FailoverClustering";
const SCM: &str = "Service Control Manager";

/// The Windows events for a trace record. `node` is where it happened, and `members` is the cluster
/// membership afterwards.
pub(crate) fn of(
    estate: &Estate,
    what: &RecordKind,
    reason: &Reason,
    node: Option<NodeId>,
    members: NodeSet,
) -> Vec<WindowsEvent> {
    let here = |source, ids: &[u16]| -> Vec<WindowsEvent> {
        node.into_iter()
            .flat_map(|node| ids.iter().map(move |id| WindowsEvent { source, id: *id, node }))
            .collect()
    };
    let ssis = |ids: &[u16]| here(ssis_source(estate, what), ids);
    let everywhere = |id| members.iter().map(|node| WindowsEvent { source: CLUSTER, id, node }).collect();
    let because = |trigger| reason.events_when(trigger);
    use EventTrigger::*;
    match what {
        RecordKind::NodeStateChanged { to: NodeState::Up | NodeState::Paused, .. } => {
            here(CLUSTER, because(Joined))
        }
        RecordKind::NodeStateChanged { .. } => {
            because(Removed).iter().flat_map(|id| everywhere(*id)).collect()
        }
        RecordKind::ClusterServiceStopped { .. } if *reason == Reason::ClusterServiceEnded => {
            here(SCM, &[7031])
        }
        RecordKind::ClusterServiceStopped { .. } => here(CLUSTER, &[1063]),
        RecordKind::NetworkStateChanged { to, .. } => match to {
            NetworkState::Up => here(CLUSTER, &[1128]),
            NetworkState::Partitioned => here(CLUSTER, &[1129]),
            NetworkState::Down => here(CLUSTER, &[1130]),
        },
        RecordKind::NoNetwork { at_start, .. } => here(CLUSTER, &[if *at_start { 1553 } else { 1554 }]),
        RecordKind::PeersDropped { nodes, by } => nodes
            .iter()
            .flat_map(|_| by.iter())
            .map(|node| WindowsEvent { source: CLUSTER, id: 1135, node })
            .collect(),
        RecordKind::NodePruned { .. } => here(CLUSTER, &[1006]),
        RecordKind::AddressLeftOffline { .. } => here(CLUSTER, &[1045]),
        RecordKind::ClusterServiceHung { action: HangRecoveryAction::Nothing, .. } => Vec::new(),
        RecordKind::ClusterServiceHung { action: HangRecoveryAction::Log, .. } => here(CLUSTER, &[4869]),
        RecordKind::ClusterServiceHung { .. } => here(CLUSTER, &[4869, 4870]),
        RecordKind::NodeStatusChanged { to: NodeStatus::Isolated, .. } => everywhere(1673),
        RecordKind::NodeStatusChanged { from: NodeStatus::Isolated, .. } => everywhere(1680),
        RecordKind::Unmonitored { .. } => everywhere(1681),
        RecordKind::MonitoredAgain { .. } => here(CLUSTER, &[1682]),
        RecordKind::HeartbeatsLate { .. } => here(CLUSTER, &[1650]),
        RecordKind::FormingFailed { .. } => here(CLUSTER, &[1092]),
        RecordKind::CheckpointNotRestored { .. } => here(CLUSTER, &[1024]),
        RecordKind::NodeQuarantined { .. } => everywhere(1672),
        RecordKind::JoinRefused { .. } => here(CLUSTER, &[1676, 1675]),
        RecordKind::FormingRefused { .. } => here(CLUSTER, because(NotFormed)),
        RecordKind::ForcedPartitionMet { .. } => here(CLUSTER, &[5396]),
        RecordKind::StaleDatabase { .. } => here(CLUSTER, &[1561]),
        RecordKind::ClusterFormed => here(CLUSTER, &[1061]),
        RecordKind::QuorumLost { .. } if has_share_witness(estate) => {
            here(CLUSTER, &[because(ShareNotWon), &[1177]].concat())
        }
        RecordKind::QuorumLost { .. } => here(CLUSTER, &[1177]),
        RecordKind::WitnessReachable { reachable: false } => {
            match estate.cluster.witness.map(|witness| witness.kind) {
                Some(WitnessKind::FileShare) => here(CLUSTER, &[1562]),
                Some(WitnessKind::Cloud) => here(CLUSTER, &[1658]),
                _ => Vec::new(),
            }
        }
        RecordKind::ResourceStateChanged { from, to: ResourceState::Failed, .. } => {
            let witness = estate.cluster.witness.filter(|_| *from == ResourceState::OnlinePending);
            let not_started = witness.map_or(&[][..], |witness| because(WitnessNotStarted(witness.kind)));
            here(CLUSTER, &[not_started, because(Failed), &[1069, 1637]].concat())
        }
        RecordKind::ResourceStateChanged { .. } => here(CLUSTER, &[1637]),
        RecordKind::GroupStateChanged { from, to, .. } => match to {
            GroupState::Online => here(CLUSTER, &[1674, 1201]),
            GroupState::Offline if matches!(from, GroupState::Pending | GroupState::Failed) => {
                here(CLUSTER, &[1674, 1204])
            }
            // The group failed while coming online. A failure while Online logs only 1069.
            GroupState::Failed if *from != GroupState::Online => here(CLUSTER, &[1674, 1205]),
            _ => here(CLUSTER, &[1674]),
        },
        RecordKind::MoveStarted { cause: MoveCause::Operator | MoveCause::Drain, .. } => {
            here(CLUSTER, &[1641])
        }
        RecordKind::MoveStarted { cause: MoveCause::Failback, .. } => here(CLUSTER, &[1154, 1641]),
        RecordKind::MoveStarted { cause: MoveCause::WitnessFailure, .. } => here(CLUSTER, &[1558]),
        RecordKind::MoveStarted { .. } => here(CLUSTER, &[1153, 1641]),
        RecordKind::MoveNotCompleted { .. } => here(CLUSTER, &[1155]),
        RecordKind::OnlineAttempted { .. } => here(CLUSTER, &[1200]),
        RecordKind::OfflineAttempted { .. } => here(CLUSTER, &[1203]),
        RecordKind::StartWaits { stage: StartStage::Core, .. } => here(CLUSTER, &[1648]),
        RecordKind::LowerPrioritiesWait => here(CLUSTER, &[1640]),
        RecordKind::OnlineBlocked { .. } => here(CLUSTER, &[1639]),
        RecordKind::DrainMoveFailed { .. } => here(CLUSTER, &[1137]),
        RecordKind::NodeStatusChanged { to: NodeStatus::DrainFailed, .. } => here(CLUSTER, &[1677]),
        RecordKind::GroupMoved { cause: MoveCause::NodeDown, .. } if *reason != Reason::OwnedOffline => {
            here(CLUSTER, &[1153])
        }
        RecordKind::CallDeadlocked { .. } => here(CLUSTER, &[1230]),
        RecordKind::MonitorRestarted { .. } => here(CLUSTER, &[1146]),
        RecordKind::NameNotRegistered { .. } => here(CLUSTER, &[1196]),
        RecordKind::MaintenanceChanged { on, .. } => here(CLUSTER, &[if *on { 1237 } else { 1238 }]),
        RecordKind::Refused { .. } => here(CLUSTER, because(Refused)),
        RecordKind::FailoverRefused { .. } => here(CLUSTER, &[1254, 1205]),
        RecordKind::RestartsExhausted { .. } if reason.is_policy() => here(CLUSTER, &[1638]),
        RecordKind::ServiceStarted { .. } if *reason == Reason::AdoptedRunning => Vec::new(),
        RecordKind::ServiceStarted { service } if estate.is_ssis(*service) => {
            [ssis(&[256, 257]), here(SCM, &[7036])].concat()
        }
        RecordKind::ServiceStarted { .. } => here(SCM, &[7036]),
        RecordKind::ServiceStopped { .. } if *reason == Reason::MachineStopped => Vec::new(),
        RecordKind::ServiceStopped { service } => match because(ServiceStopped) {
            [] if estate.is_ssis(*service) => [ssis(&[258, 259]), here(SCM, &[7036])].concat(),
            [] => here(SCM, &[7036]),
            // The Service Control Manager logs 7031 instead of 7034 when it has a recovery action to take.
            _ if estate.services[*service].recovery.is_some() => here(SCM, &[7031]),
            events => here(SCM, events),
        },
        RecordKind::ConfigurationRead { loaded, .. } => match loaded.source {
            LoadedFrom::Configured(_) => Vec::new(),
            LoadedFrom::DefaultFile(_) => ssis(&[274]),
            LoadedFrom::BuiltIn { event, .. } => ssis(&[because(DefaultsRead), &[event]].concat()),
        },
        RecordKind::PackageLost { .. } => ssis(because(PackageLost)),
        _ => Vec::new(),
    }
}

/// The event that SQL Server writes to the Application log for a trace record, if any. The `*` in the source
/// matches any instance.
pub(crate) fn of_sql_server(
    estate: &Estate,
    what: &RecordKind,
    reason: &Reason,
    node: Option<NodeId>,
) -> Option<WindowsEvent> {
    let id = match *what {
        RecordKind::PrimaryChanged { .. } => Some(19406),
        RecordKind::ResourceStateChanged { resource, .. }
            if estate.availability_group(resource).is_none() =>
        {
            None
        }
        _ => reason.sql_error(),
    };
    Some(WindowsEvent { source: "MSSQL*", id: id?, node: node? })
}

/// The event source of the SSIS service has the number of its release. The star matches any, as in `Get-WinEvent`.
fn ssis_source(estate: &Estate, what: &RecordKind) -> &'static str {
    let release = match what {
        RecordKind::ServiceStarted { service }
        | RecordKind::ServiceStopped { service }
        | RecordKind::ConfigurationRead { service, .. } => match estate.services[*service].kind {
            ServiceKind::Ssis(release) => Some(release),
            _ => None,
        },
        _ => estate.sql_server,
    };
    release.map_or("SQLISService*", |release| release.literals().event_source)
}

fn has_share_witness(estate: &Estate) -> bool {
    estate.cluster.witness.is_some_and(|witness| witness.kind == WitnessKind::FileShare)
}
