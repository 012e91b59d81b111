//! Finds the jobs that a run stops without the cluster noticing, which a yes must not hide.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeId;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::{Action, Fault, ServiceTarget};
use callboard_sim::model::service::{agent_service_name, is_agent_service};

/// Returns the node on which an action breaks a SQL Server Agent that is no cluster resource.
pub fn node_of_failed_agent(estate: &Estate, action: &Action) -> Option<NodeId> {
    let (Action::Fault(Fault::ServiceHang(ServiceTarget::Service(id)))
    | Action::ServiceKill(ServiceTarget::Service(id))) = action
    else {
        return None;
    };
    let service = &estate.services[*id];
    (is_agent_service(&service.name) && !is_clustered(estate, &service.name)).then_some(service.node)
}

fn is_clustered(estate: &Estate, agent: &str) -> bool {
    estate.resources.iter().any(|one| {
        let ResourceKind::SqlServer { instance_name, .. } = &one.kind else { return false };
        agent_service_name(instance_name).eq_ignore_ascii_case(agent)
    })
}
