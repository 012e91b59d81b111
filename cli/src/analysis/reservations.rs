//! Finds what a yes must not hide: a role that was already broken when the run interrupted it, and jobs that stop.

use callboard_sim::impact::headroom::FullLog;
use callboard_sim::impact::services;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::{Action, Fault, ServiceTarget};
use callboard_sim::model::service::{agent_service_name, is_agent_service};
use callboard_sim::world::World;

/// A fault that a role had before the run.
pub(crate) enum EarlierFault {
    FullLog(FullLog),
    /// They are offline both before and after the run.
    OfflineServices(Vec<ResourceId>),
}

impl EarlierFault {
    /// Returns the gravest such fault of some roles.
    pub(crate) fn find(
        estate: &Estate,
        roles: &[GroupId],
        before: &World,
        after: &World,
    ) -> Option<EarlierFault> {
        let mut groups = roles.iter().filter_map(|role| estate.availability_group_in_role(*role));
        let full_log = groups.find_map(|group| {
            FullLog::find(&group.logs, &estate.replicas[group.initial_primary].health.disk_space).pop()
        });
        if let Some(log) = full_log {
            return Some(EarlierFault::FullLog(log));
        }

        let all = roles.iter().flat_map(|role| services(estate, *role));
        let offline =
            Vec::from_iter(all.filter(|one| !before.serving(estate, *one) && !after.serving(estate, *one)));
        (!offline.is_empty()).then_some(EarlierFault::OfflineServices(offline))
    }
}

/// Returns the node on which an action breaks a SQL Server Agent that is no cluster resource.
pub(crate) fn node_of_failed_agent(estate: &Estate, action: &Action) -> Option<NodeId> {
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
