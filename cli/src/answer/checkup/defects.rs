//! Words what is broken now.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::time::Millis;
use callboard_sim::verdict::diagnosis::Defect;

use crate::answer::wording::{
    describe_wrong_configuration, format_node, format_resource, format_resources, format_role,
};
use crate::json::checkup::{ProblemV1, RemedyV1};
use crate::text::phrases::{display_duration, display_host, join_list, singular_or_plural};

pub(super) fn describe(estate: &Estate, defect: &Defect) -> ProblemV1 {
    let (text, advice) = match defect {
        Defect::NoQuorum => (
            "the cluster is down, because the nodes that run have no quorum".to_owned(),
            "Start nodes, or repair the witness, until more than half of the votes are back".to_owned(),
        ),
        Defect::Offline(role, resources) => {
            let (names, verb) =
                (format_resources(estate, resources), singular_or_plural(resources.len(), "is", "are"));
            (
                format!("{names} of role {} {verb} offline", format_role(estate, *role)),
                format!(
                    "Find out why {names} {verb} offline: Get-ClusterLog -TimeSpan 60, then `callboard explain` on the log"
                ),
            )
        }
        Defect::WrongConfiguration(service, effective) => {
            let (name, why) = (format_resource(estate, *service), describe_wrong_configuration(*effective));
            (
                format!("{name} runs with the wrong configuration: {why}"),
                format!("Correct the configuration of {name}, and restart it"),
            )
        }
        Defect::BrokenChains(count) => (
            format!("{count} {}", singular_or_plural(*count, "chain of calls fails", "chains of calls fail")),
            "Choose one of the fixes that `callboard hop` simulates".to_owned(),
        ),
        Defect::NodeDown(node) => {
            let name = format_node(estate, *node);
            (format!("server {name} is down"), format!("Find out why {name} is down, and start it"))
        }
        Defect::NodePaused(node) => {
            let name = format_node(estate, *node);
            (
                format!("server {name} is paused, so it takes over no role"),
                format!("Resume {name} when the work on it is done: Resume-ClusterNode"),
            )
        }
        Defect::WitnessOffline(witness) => (
            format!("the witness {} is not online, so it has no vote", format_resource(estate, *witness)),
            "Check that every node reaches the witness, and bring it online".to_owned(),
        ),
        Defect::ReplicaWithoutData(replica) if !estate.replicas[*replica].missing_databases.is_empty() => {
            let info = &estate.replicas[*replica];
            let names = join_list(info.missing_databases.iter().map(|name| display_host(name)), "and");
            (
                format!("{} has not joined {names}", name_replica(estate, *replica)),
                format!(
                    "Seed or restore {names} on {}, and join the group there",
                    display_host(&info.server_name)
                ),
            )
        }
        Defect::ReplicaWithoutData(replica) => (
            format!("{} gets no data{}", name_replica(estate, *replica), describe_lag(estate, *replica)),
            format!(
                "Find out why {} gets no data: read connected_state_desc in sys.dm_hadr_availability_replica_states \
                 and suspend_reason_desc in sys.dm_hadr_database_replica_states",
                display_host(&estate.replicas[*replica].server_name)
            ),
        ),
        Defect::ReplicaBehind(replica) => (
            format!("{} has not caught up{}", name_replica(estate, *replica), describe_lag(estate, *replica)),
            format!(
                "Find out why {} lags: read log_send_queue_size in sys.dm_hadr_database_replica_states",
                display_host(&estate.replicas[*replica].server_name)
            ),
        ),
    };
    ProblemV1 { text, advice: format!("{advice}. Not simulated."), remedy: RemedyV1::Other, fault: None }
}

pub(super) fn name_replica(estate: &Estate, replica: ReplicaId) -> String {
    let replica = &estate.replicas[replica];
    let role = estate.resources[replica.availability_group].group;
    format!("replica {} of {}", display_host(&replica.server_name), format_role(estate, role))
}

/// The lag has grown since it was measured, so it is only a lower bound.
fn describe_lag(estate: &Estate, replica: ReplicaId) -> String {
    let lag = estate.replicas[replica].estimated_data_loss.filter(|lag| *lag > Millis::ZERO);
    lag.map(|lag| format!(", is at least {} behind, and falls further behind", display_duration(lag)))
        .unwrap_or_default()
}
