//! Maps trace records to the event ids that Windows, SSIS and SQL Server would log.

use crate::history::record::{RecordKind, WindowsEvent};
use crate::model::cluster::{HangRecoveryAction, WitnessKind};
use crate::model::estate::Estate;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::service::ServiceKind;
use crate::model::states::NodeStatus;
use crate::world::links::NetworkState;
use crate::world::reason::{EventTrigger, Reason};
use crate::world::{GroupState, MoveCause, NodeState, ResourceState, SsisConfigOrigin, StartStage};

/// The event ids that a Cluster service can log before it is a member.
pub(crate) const EVENTS_BEFORE_JOINING: &[u16] = &[1061, 1553, 1554, 1561, 1573, 5398];

pub(crate) const CLUSTER_EVENT_SOURCE: &str = "FailoverClustering";
const SCM_EVENT_SOURCE: &str = "Service Control Manager";

/// The Windows events for a trace record. `node` is where it happened, and `members` is the cluster
/// membership afterwards.
pub(crate) fn events_for_record(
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
    let ssis = |ids: &[u16]| here(ssis_event_source(estate, what), ids);
    let everywhere =
        |id| members.iter().map(|node| WindowsEvent { source: CLUSTER_EVENT_SOURCE, id, node }).collect();
    let reason_events = |trigger| reason.events_for_trigger(trigger);
    use EventTrigger::*;
    match what {
        RecordKind::NodeStateChanged { to: NodeState::Up | NodeState::Paused, .. } => {
            here(CLUSTER_EVENT_SOURCE, reason_events(NodeJoined))
        }
        RecordKind::NodeStateChanged { .. } => {
            reason_events(NodeRemoved).iter().flat_map(|id| everywhere(*id)).collect()
        }
        RecordKind::ClusterServiceStopped { .. } if *reason == Reason::ClusterServiceEnded => {
            here(SCM_EVENT_SOURCE, &[7031])
        }
        RecordKind::ClusterServiceStopped { .. } => here(CLUSTER_EVENT_SOURCE, &[1063]),
        RecordKind::NetworkStateChanged { to, .. } => match to {
            NetworkState::Up => here(CLUSTER_EVENT_SOURCE, &[1128]),
            NetworkState::Partitioned => here(CLUSTER_EVENT_SOURCE, &[1129]),
            NetworkState::Down => here(CLUSTER_EVENT_SOURCE, &[1130]),
        },
        RecordKind::NoNetwork { at_start, .. } => {
            here(CLUSTER_EVENT_SOURCE, &[if *at_start { 1553 } else { 1554 }])
        }
        RecordKind::PeersDropped { nodes, by } => nodes
            .iter()
            .flat_map(|_| by.iter())
            .map(|node| WindowsEvent { source: CLUSTER_EVENT_SOURCE, id: 1135, node })
            .collect(),
        RecordKind::NodePruned { .. } => here(CLUSTER_EVENT_SOURCE, &[1006]),
        RecordKind::AddressLeftOffline { .. } => here(CLUSTER_EVENT_SOURCE, &[1045]),
        RecordKind::ClusterServiceHung { action: HangRecoveryAction::Nothing, .. } => Vec::new(),
        RecordKind::ClusterServiceHung { action: HangRecoveryAction::Log, .. } => {
            here(CLUSTER_EVENT_SOURCE, &[4869])
        }
        RecordKind::ClusterServiceHung { .. } => here(CLUSTER_EVENT_SOURCE, &[4869, 4870]),
        RecordKind::NodeStatusChanged { to: NodeStatus::Isolated, .. } => everywhere(1673),
        RecordKind::NodeStatusChanged { from: NodeStatus::Isolated, .. } => everywhere(1680),
        RecordKind::Unmonitored { .. } => everywhere(1681),
        RecordKind::MonitoredAgain { .. } => here(CLUSTER_EVENT_SOURCE, &[1682]),
        RecordKind::HeartbeatsLate { .. } => here(CLUSTER_EVENT_SOURCE, &[1650]),
        RecordKind::FormingFailed { .. } => here(CLUSTER_EVENT_SOURCE, &[1092]),
        RecordKind::CheckpointNotRestored { .. } => here(CLUSTER_EVENT_SOURCE, &[1024]),
        RecordKind::NodeQuarantined { .. } => everywhere(1672),
        RecordKind::JoinRefused { .. } => here(CLUSTER_EVENT_SOURCE, &[1676, 1675]),
        RecordKind::FormingRefused { .. } => here(CLUSTER_EVENT_SOURCE, reason_events(ClusterNotFormed)),
        RecordKind::ForcedPartitionMet { .. } => here(CLUSTER_EVENT_SOURCE, &[5396]),
        RecordKind::StaleDatabase { .. } => here(CLUSTER_EVENT_SOURCE, &[1561]),
        RecordKind::ClusterFormed => here(CLUSTER_EVENT_SOURCE, &[1061]),
        RecordKind::QuorumLost { .. } if has_share_witness(estate) => {
            here(CLUSTER_EVENT_SOURCE, &[reason_events(WitnessArbitrationLost), &[1177]].concat())
        }
        RecordKind::QuorumLost { .. } => here(CLUSTER_EVENT_SOURCE, &[1177]),
        RecordKind::WitnessReachable { reachable: false } => {
            match estate.cluster.witness.map(|witness| witness.kind) {
                Some(WitnessKind::FileShare) => here(CLUSTER_EVENT_SOURCE, &[1562]),
                Some(WitnessKind::Cloud) => here(CLUSTER_EVENT_SOURCE, &[1658]),
                _ => Vec::new(),
            }
        }
        RecordKind::ResourceStateChanged { from, to: ResourceState::Failed, .. } => {
            let witness = estate.cluster.witness.filter(|_| *from == ResourceState::OnlinePending);
            let not_started =
                witness.map_or(&[][..], |witness| reason_events(WitnessNotStarted(witness.kind)));
            here(CLUSTER_EVENT_SOURCE, &[not_started, reason_events(ResourceFailed), &[1069, 1637]].concat())
        }
        RecordKind::ResourceStateChanged { .. } => here(CLUSTER_EVENT_SOURCE, &[1637]),
        RecordKind::GroupStateChanged { from, to, .. } => match to {
            GroupState::Online => here(CLUSTER_EVENT_SOURCE, &[1674, 1201]),
            GroupState::Offline if matches!(from, GroupState::Pending | GroupState::Failed) => {
                here(CLUSTER_EVENT_SOURCE, &[1674, 1204])
            }
            // The group failed while coming online. A failure while Online logs only 1069.
            GroupState::Failed if *from != GroupState::Online => here(CLUSTER_EVENT_SOURCE, &[1674, 1205]),
            _ => here(CLUSTER_EVENT_SOURCE, &[1674]),
        },
        RecordKind::MoveStarted { cause: MoveCause::Operator | MoveCause::Drain, .. } => {
            here(CLUSTER_EVENT_SOURCE, &[1641])
        }
        RecordKind::MoveStarted { cause: MoveCause::Failback, .. } => {
            here(CLUSTER_EVENT_SOURCE, &[1154, 1641])
        }
        RecordKind::MoveStarted { cause: MoveCause::WitnessFailure, .. } => {
            here(CLUSTER_EVENT_SOURCE, &[1558])
        }
        RecordKind::MoveStarted { .. } => here(CLUSTER_EVENT_SOURCE, &[1153, 1641]),
        RecordKind::MoveNotCompleted { .. } => here(CLUSTER_EVENT_SOURCE, &[1155]),
        RecordKind::OnlineAttempted { .. } => here(CLUSTER_EVENT_SOURCE, &[1200]),
        RecordKind::OfflineAttempted { .. } => here(CLUSTER_EVENT_SOURCE, &[1203]),
        RecordKind::StartWaits { stage: StartStage::Core, .. } => here(CLUSTER_EVENT_SOURCE, &[1648]),
        RecordKind::LowerPrioritiesWait => here(CLUSTER_EVENT_SOURCE, &[1640]),
        RecordKind::OnlineBlocked { .. } => here(CLUSTER_EVENT_SOURCE, &[1639]),
        RecordKind::DrainMoveFailed { .. } => here(CLUSTER_EVENT_SOURCE, &[1137]),
        RecordKind::NodeStatusChanged { to: NodeStatus::DrainFailed, .. } => {
            here(CLUSTER_EVENT_SOURCE, &[1677])
        }
        RecordKind::GroupMoved { cause: MoveCause::NodeDown, .. } if *reason != Reason::OwnedOffline => {
            here(CLUSTER_EVENT_SOURCE, &[1153])
        }
        RecordKind::CallDeadlocked { .. } => here(CLUSTER_EVENT_SOURCE, &[1230]),
        RecordKind::MonitorRestarted { .. } => here(CLUSTER_EVENT_SOURCE, &[1146]),
        RecordKind::NameNotRegistered { .. } => here(CLUSTER_EVENT_SOURCE, &[1196]),
        RecordKind::MaintenanceChanged { on, .. } => {
            here(CLUSTER_EVENT_SOURCE, &[if *on { 1237 } else { 1238 }])
        }
        RecordKind::Refused { .. } => here(CLUSTER_EVENT_SOURCE, reason_events(CommandRefused)),
        RecordKind::FailoverRefused { .. } => here(CLUSTER_EVENT_SOURCE, &[1254, 1205]),
        RecordKind::RestartsExhausted { .. } if reason.is_due_to_restart_policy() => {
            here(CLUSTER_EVENT_SOURCE, &[1638])
        }
        RecordKind::ServiceStarted { .. } if *reason == Reason::AdoptedRunning => Vec::new(),
        RecordKind::ServiceStarted { service } if estate.is_ssis(*service) => {
            [ssis(&[256, 257]), here(SCM_EVENT_SOURCE, &[7036])].concat()
        }
        RecordKind::ServiceStarted { .. } => here(SCM_EVENT_SOURCE, &[7036]),
        RecordKind::ServiceStopped { .. } if *reason == Reason::MachineStopped => Vec::new(),
        RecordKind::ServiceStopped { service } => match reason_events(ServiceStopped) {
            [] if estate.is_ssis(*service) => [ssis(&[258, 259]), here(SCM_EVENT_SOURCE, &[7036])].concat(),
            [] => here(SCM_EVENT_SOURCE, &[7036]),
            // The Service Control Manager logs 7031 instead of 7034 when it has a recovery action to take.
            _ if estate.services[*service].recovery.is_some() => here(SCM_EVENT_SOURCE, &[7031]),
            events => here(SCM_EVENT_SOURCE, events),
        },
        RecordKind::ConfigurationRead { loaded, .. } => match loaded.source {
            SsisConfigOrigin::Configured(_) => Vec::new(),
            SsisConfigOrigin::DefaultFile(_) => ssis(&[274]),
            SsisConfigOrigin::BuiltIn { event, .. } => {
                ssis(&[reason_events(DefaultConfigUsed), &[event]].concat())
            }
        },
        RecordKind::PackageLost { .. } => ssis(reason_events(PackageLost)),
        _ => Vec::new(),
    }
}

/// The event that SQL Server writes to the Application log for a trace record, if any. The `*` in the source
/// matches any instance.
pub(crate) fn sql_server_event(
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

/// Returns the event source of the SSIS service, which includes its release number. For an unknown release it
/// ends in `*`, as in `Get-WinEvent`.
fn ssis_event_source(estate: &Estate, what: &RecordKind) -> &'static str {
    let release = match what {
        RecordKind::ServiceStarted { service }
        | RecordKind::ServiceStopped { service }
        | RecordKind::ConfigurationRead { service, .. } => match estate.services[*service].kind {
            ServiceKind::Ssis(release) => Some(release),
            _ => None,
        },
        _ => estate.sql_server,
    };
    release.map_or("SQLISService*", |release| release.ssis_names().event_source)
}

fn has_share_witness(estate: &Estate) -> bool {
    estate.cluster.witness.is_some_and(|witness| witness.kind == WitnessKind::FileShare)
}
