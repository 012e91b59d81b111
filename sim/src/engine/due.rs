//! Describes the scheduled events for users: what the cluster is waiting for, and until when.

use crate::history::record::Object;
use crate::history::record_text::object_name;
use crate::model::estate::Estate;
use crate::model::time::SimTime;
use crate::world::World;
use crate::world::event::Event;

/// A scheduled event, with its time and the object that it concerns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UpcomingEvent {
    /// The time at which the event fires.
    pub at: SimTime,
    /// The simulation event that is scheduled.
    pub event: Event,
    /// The node, group, resource or other object that the scheduled event concerns.
    pub object: Object,
}

/// Returns all scheduled events except script steps, soonest first.
pub fn all(estate: &Estate, world: &World) -> Vec<UpcomingEvent> {
    let due = world.queue.find(|event| !matches!(event, Event::ScriptStepDue(_) | Event::ScenarioStarted));
    due.into_iter()
        .map(|(at, event)| UpcomingEvent {
            at,
            event,
            object: object_affected_by_event(estate, world, event),
        })
        .collect()
}

fn object_affected_by_event(estate: &Estate, world: &World, event: Event) -> Object {
    match event {
        Event::ScenarioStarted
        | Event::ScriptStepDue(_)
        | Event::VotesDue
        | Event::InterruptionEnded(_)
        | Event::WitnessRetryDue
        | Event::WitnessArbitrated(_)
        | Event::RegroupSettled(_)
        | Event::GroupSetReady(_) => Object::Cluster,
        Event::HeartbeatsMissed(_, node)
        | Event::HeartbeatsMissedOneWay(_, node)
        | Event::ClusterServiceRestartDue(node)
        | Event::HeartbeatsLate(_, node)
        | Event::ClusterServiceHangSeen(node)
        | Event::RepliesTimedOut(node)
        | Event::QuarantineEnded(node)
        | Event::NodeLeft(node)
        | Event::ShutdownTimeoutExpired(node)
        | Event::NodeBooted(node)
        | Event::JoinSettled(node) => Object::Node(node),
        Event::NetworkNoticed(network) => Object::Network(network),
        Event::ResiliencyPeriodEnded(group)
        | Event::HelpArrived(group)
        | Event::GroupArrived(group)
        | Event::GroupWaitOver(group)
        | Event::FailbackWindowOpened(group) => Object::Group(group),
        Event::OnlineCompleted(resource)
        | Event::OfflineCompleted(resource)
        | Event::PendingExpired(resource)
        | Event::CallDeadlocked(resource)
        | Event::HealthCheckDue(resource)
        | Event::LeaseExpired(resource)
        | Event::TerminateEnded(resource)
        | Event::RestartDue(resource)
        | Event::RetryDue(resource) => Object::Resource(resource),
        Event::ReplicaSessionTimedOut(replica) | Event::ReplicaCaughtUp(replica) => {
            Object::Resource(estate.replicas[replica].availability_group)
        }
        Event::ServiceRecoveryDue(service) => Object::Service(service),
        Event::CheckpointSaveDue(checkpoint) => Object::Resource(estate.checkpoints[checkpoint].resource),
        Event::PackageFinished(number) => {
            let running = world.running.get(usize::from(number)).copied().flatten();
            running.map_or(Object::Cluster, |running| Object::Package(running.package))
        }
    }
}

/// Describes what will happen when a scheduled event fires.
pub fn text(estate: &Estate, due: &UpcomingEvent) -> String {
    let name = object_name(estate, due.object);
    match due.event {
        Event::ScenarioStarted | Event::ScriptStepDue(_) => "the next step of the script runs".to_owned(),
        Event::HeartbeatsMissed(..) | Event::HeartbeatsMissedOneWay(..) => {
            format!("{name} reaches the threshold of missed heartbeats")
        }
        Event::HeartbeatsLate(..) => format!("the cluster logs missed heartbeats from {name}"),
        Event::RegroupSettled(_) => "the nodes agree on the new cluster membership".to_owned(),
        Event::WitnessArbitrated(_) => "arbitration for the witness ends".to_owned(),
        Event::NetworkNoticed(_) => format!("the cluster detects the change in network {name}"),
        Event::ClusterServiceHangSeen(_) => {
            format!("Windows detects that the Cluster service on {name} hangs")
        }
        Event::RepliesTimedOut(_) => format!("{name} is removed for not answering cluster database updates"),
        Event::ResiliencyPeriodEnded(_) => format!("the ResiliencyPeriod of {name} ends"),
        Event::QuarantineEnded(_) => format!("the quarantine of {name} ends"),
        Event::NodeLeft(_) => format!("the other nodes remove {name} from cluster membership"),
        Event::ShutdownTimeoutExpired(_) => format!("the shutdown timeout of {name} ends"),
        Event::NodeBooted(_) => format!("Windows has started on {name}"),
        Event::JoinSettled(_) => format!("{name} finishes its attempt to join"),
        Event::WitnessRetryDue => "the cluster retries its failed witness".to_owned(),
        Event::HelpArrived(_) => format!("an administrator brings {name} online"),
        Event::GroupArrived(_) => format!("{name} starts to come online"),
        Event::GroupWaitOver(_) => format!("the start delay of {name} ends"),
        Event::GroupSetReady(_) => "a group set is ready".to_owned(),
        Event::FailbackWindowOpened(_) => format!("the failback window of {name} opens"),
        Event::OnlineCompleted(_) => format!("{name} is online"),
        Event::OfflineCompleted(_) => format!("{name} is offline"),
        Event::PendingExpired(_) => format!("the PendingTimeout of {name} ends"),
        Event::CallDeadlocked(_) => format!("the DeadlockTimeout of {name} ends"),
        Event::HealthCheckDue(_) => format!("a health check detects the failure of {name}"),
        Event::RestartDue(_) => format!("the cluster restarts {name}"),
        Event::RetryDue(_) => format!("the cluster tries again to bring {name} online"),
        Event::ServiceRecoveryDue(_) => format!("the Service Control Manager restarts {name}"),
        Event::CheckpointSaveDue(_) => format!("the cluster saves a registry checkpoint of {name}"),
        Event::ClusterServiceRestartDue(_) => format!("Windows restarts the Cluster service on {name}"),
        Event::VotesDue => "the nodes adjust their votes".to_owned(),
        Event::LeaseExpired(_) => format!("the lease of {name} expires"),
        Event::TerminateEnded(_) => format!("the cluster stops waiting for {name}"),
        Event::ReplicaSessionTimedOut(replica) => {
            format!("the session timeout of replica {} of {name} ends", estate.replicas[replica].server_name)
        }
        Event::ReplicaCaughtUp(replica) => {
            format!("replica {} of {name} has caught up", estate.replicas[replica].server_name)
        }
        Event::InterruptionEnded(_) => "the interruption ends".to_owned(),
        Event::PackageFinished(_) => format!("package {name} ends"),
    }
}

/// Returns the ids of the documented rules that determine when an event fires.
pub fn rules(event: Event) -> &'static [&'static str] {
    match event {
        Event::HeartbeatsMissed(..) | Event::HeartbeatsMissedOneWay(..) => &["wsfc:W-HB-01", "wsfc:W-HB-02"],
        Event::HeartbeatsLate(..) => &["wsfc:W-HB-04"],
        Event::WitnessArbitrated(_) => &["wsfc:W-RG-07"],
        Event::ClusterServiceHangSeen(_) => &["wsfc:W-NODE-12"],
        Event::RepliesTimedOut(_) => &["wsfc:W-NODE-13"],
        Event::ResiliencyPeriodEnded(_) => &["wsfc:W-NODE-09"],
        Event::QuarantineEnded(_) => &["wsfc:W-NODE-10"],
        Event::NodeLeft(_) | Event::ShutdownTimeoutExpired(_) => &["wsfc:W-NODE-07"],
        Event::JoinSettled(_) => &["wsfc:W-NODE-03"],
        Event::WitnessRetryDue => &["wsfc:W-Q-20"],
        Event::GroupSetReady(_) => &["wsfc:W-START-09"],
        Event::FailbackWindowOpened(_) => &["wsfc:W-FB-03"],
        Event::OnlineCompleted(_) | Event::OfflineCompleted(_) => &["wsfc:W-RES-02"],
        Event::PendingExpired(_) => &["wsfc:W-RES-04"],
        Event::CallDeadlocked(_) => &["wsfc:W-HP-06"],
        Event::HealthCheckDue(_) => &["wsfc:W-HP-01"],
        Event::RestartDue(_) => &["wsfc:W-RST-03"],
        Event::RetryDue(_) => &["wsfc:W-RST-09"],
        Event::ServiceRecoveryDue(_) => &["wsfc:W-GS-08"],
        Event::CheckpointSaveDue(_) => &["wsfc:W-CHK-02"],
        Event::ClusterServiceRestartDue(_) => &["observed:O-015"],
        Event::ReplicaSessionTimedOut(_) => &["ag:AG-06"],
        Event::ReplicaCaughtUp(_) => &["ag:AG-08"],
        Event::VotesDue => &["wsfc:W-Q-11"],
        Event::LeaseExpired(_) => &["observed:O-026"],
        Event::TerminateEnded(_) => &["observed:O-036"],
        Event::InterruptionEnded(_)
        | Event::ScenarioStarted
        | Event::ScriptStepDue(_)
        | Event::RegroupSettled(_)
        | Event::NetworkNoticed(_)
        | Event::NodeBooted(_)
        | Event::HelpArrived(_)
        | Event::GroupArrived(_)
        | Event::GroupWaitOver(_)
        | Event::PackageFinished(_) => &[],
    }
}
