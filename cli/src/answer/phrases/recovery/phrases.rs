//! The steps of a recovery as orders, such as "bring N1 and N2 back".

use callboard_sim::model::availability_group::{AvailabilityMode, ModeChange};
use callboard_sim::model::down_state::DownState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::object::Object;
use callboard_sim::model::service::ServiceKind;
use callboard_sim::model::verb::{Action, Fault, ServiceTarget, StartKind, StopKind};
use callboard_sim::world::{Machine, World};
use callboard_text::phrases::{join_list, singular_or_plural};

use crate::answer::phrases::actions::{describe_connection, service_name};
use crate::answer::phrases::failure_causes::availability_group_of_role;
use crate::answer::phrases::wording::{format_node, format_nodes, format_resource, format_role};

/// Describes actions that differ only in their targets, and begin in the state `world`.
pub(super) fn describe(estate: &Estate, world: &World, actions: &[Action]) -> String {
    let node = |node| format_node(estate, node);
    let name = |action: &Action| match (action, action.target().0) {
        (Action::Failover { availability_group, .. }, _) => {
            format_role(estate, estate.resources[*availability_group].group)
        }
        (_, Object::Node(one)) => node(one),
        (_, Object::Group(one)) => format_role(estate, one),
        (_, Object::Resource(one)) => format_resource(estate, one),
        _ => String::new(),
    };
    let targets = join_list(actions.iter().map(name), "and");
    let to = |to: Option<_>| to.map_or("another node".to_owned(), node);
    match &actions[0] {
        Action::NetworkHeal(cut) => format!("repair {}", describe_connection(estate, cut)),
        Action::WitnessReturn => "bring the witness back".to_owned(),
        Action::FaultEnds(fault) => describe_repair(estate, *fault, &targets),
        Action::NodeStop { how: StopKind::ClusterService, .. } => {
            format!("stop the Cluster service on {targets}")
        }
        Action::NodeStop { .. } => format!("shut down {targets}"),
        Action::NodeStart { node, how } => match how {
            StartKind::ForceQuorum => format!("force quorum on {targets}"),
            StartKind::PreventQuorum => format!("bring {targets} back, to join the running cluster only"),
            StartKind::ClearQuarantine => format!("end the quarantine of {targets}"),
            StartKind::Normal if world.nodes[*node].machine == Machine::Off => {
                match DownState::of(estate, *node) {
                    _ if actions.len() > 1 => format!("bring {targets} back"),
                    DownState::ServerDown | DownState::WithoutQuorum => format!("bring {targets} back"),
                    DownState::Quarantined => format!("end the quarantine of {targets}"),
                    DownState::ClusterServiceStopped => format!("start the Cluster service on {targets}"),
                    DownState::Isolated | DownState::OutOfCluster | DownState::Unseen => {
                        format!(
                            "bring {targets} back, so that its Cluster service runs and reaches the other nodes"
                        )
                    }
                }
            }
            StartKind::Normal => format!("start the Cluster service on {targets}"),
        },
        Action::Resume { .. } => {
            format!("resume {} {targets}", singular_or_plural(actions.len(), "node", "nodes"))
        }
        Action::ServiceKill(service) => {
            format!("kill the hung process of {}", describe_service(estate, *service))
        }
        Action::ServiceStart(service) => match *service {
            ServiceTarget::Service(_) => format!("start {}", describe_service(estate, *service)),
            ServiceTarget::Resource(group) => {
                let stopped = world.replication.stopped_instances.get(group).copied().unwrap_or_default();
                format!("start SQL Server on {}", format_nodes(estate, stopped))
            }
        },
        Action::Move { group, to: target } if availability_group_of_role(estate, *group).is_some() => {
            format!("fail over {targets} to {}", to(*target))
        }
        Action::Move { to: target, .. } => format!("move {targets} to {}", to(*target)),
        Action::Failover { to: target, allow_data_loss: false, .. } => {
            format!("fail over {targets} to {}", to(*target))
        }
        Action::Failover { to: target, .. } => format!("force a failover of {targets} to {}", to(*target)),
        Action::ResumeReplica { node: on, .. } => {
            format!("resume data movement of {targets} to {}", node(*on))
        }
        Action::ModifyReplica { node: on, change, .. } => {
            let mode = match change {
                ModeChange::Availability(AvailabilityMode::SynchronousCommit) => "synchronous",
                _ => "asynchronous again",
            };
            format!("make the replica of {targets} on {} {mode}", node(*on))
        }
        Action::Set(setting) => {
            format!("set REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT of {targets} to {}", setting.value)
        }
        _ => format!("bring {targets} online"),
    }
}

fn describe_repair(estate: &Estate, fault: Fault, target: &str) -> String {
    match fault {
        Fault::DiskPathLoss { node: Some(node), .. } => {
            format!("repair the path from {} to {target}", format_node(estate, node))
        }
        Fault::DiskPathLoss { node: None, .. } => format!("reconnect disk {target}"),
        Fault::DiskCorrupt(_) => format!("repair or restore disk {target}"),
        Fault::IpConflict(_) => format!("resolve the address conflict on {target}"),
        Fault::DnsLoss => "repair DNS".to_owned(),
        Fault::AdLoss => "bring a domain controller back".to_owned(),
        Fault::NodeHang(_) => format!("get {target} running again"),
        Fault::DllHang(_) => format!("end the hang of the resource DLL of {target}"),
        Fault::ClusterServiceHang(_) => format!("end the hang of the Cluster service on {target}"),
        Fault::ServiceHang(service) => format!("end the hang of {}", describe_service(estate, service)),
    }
}

fn describe_service(estate: &Estate, service: ServiceTarget) -> String {
    match service {
        ServiceTarget::Service(one) if matches!(estate.services[one].kind, ServiceKind::SqlServer { .. }) => {
            format!("SQL Server on {}", format_node(estate, estate.services[one].node))
        }
        _ => service_name(estate, service),
    }
}
