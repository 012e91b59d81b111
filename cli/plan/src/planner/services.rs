//! Classifies Windows services by how the simulation models them.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_sim::model::service::agent_service_name;
pub(crate) use callboard_sim::model::service::engine_service_name;
use callboard_sim::model::version::ssis_versions_of_service;
use callboard_validator::change::{Key, Kind, LiveCluster, Setting};
use callboard_validator::words::names::same_name;

use super::addresses::non_empty_text;

pub(crate) fn availability_groups(cluster: &LiveCluster) -> impl Iterator<Item = AvailabilityGroupView<'_>> {
    AvailabilityGroupView::all(cluster.estate(), cluster.simulation().world())
}

pub(crate) fn availability_group_name(group: AvailabilityGroupView<'_>) -> &str {
    &group.estate.resources[group.group.resource].name
}

pub(super) const DEFAULT_SQL_INSTANCE: &str = "MSSQLSERVER";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WindowsServiceKind {
    /// The Cluster service (ClusSvc), whose state is that of the node.
    ClusterService,
    /// The engine or agent of a failover cluster instance, whose state is that of its resource.
    ClusteredSqlInstance,
    /// A service that the simulation models: SSIS, or the service of a Generic Service resource.
    Simulated,
    /// A Windows service that the simulation does not model, so that its dependents are unknown.
    NotSimulated,
}

impl WindowsServiceKind {
    /// Classifies a service by the resources that run it in either cluster.
    pub(super) fn of(service: &str, clusters: [&LiveCluster; 2]) -> WindowsServiceKind {
        let resources = clusters.into_iter().flat_map(|one| resources_running_service(one, service));
        match resources.map(|resource| matches!(resource.kind, ResourceKind::GenericService { .. })).min() {
            _ if same_name(service, "ClusSvc") => WindowsServiceKind::ClusterService,
            Some(false) => WindowsServiceKind::ClusteredSqlInstance,
            Some(true) => WindowsServiceKind::Simulated,
            None if ssis_versions_of_service(service).next().is_some() => WindowsServiceKind::Simulated,
            None => WindowsServiceKind::NotSimulated,
        }
    }
}

/// Returns the names of the cluster resources that run a Windows service.
pub(super) fn resources_of_service(cluster: &LiveCluster, service: &str) -> Vec<String> {
    resources_running_service(cluster, service).map(|one| one.name.clone()).collect()
}

fn resources_running_service<'a>(
    cluster: &'a LiveCluster,
    service: &'a str,
) -> impl Iterator<Item = &'a Resource> {
    let estate = cluster.estate();
    let instance = |one: &Resource| {
        sql_instance_name(cluster, &one.name).unwrap_or_else(|| DEFAULT_SQL_INSTANCE.to_owned())
    };
    estate.resources.iter().filter(move |one| match &one.kind {
        ResourceKind::GenericService { service_name, .. } => same_name(service_name, service),
        ResourceKind::SqlServer { .. } => same_name(&engine_service_name(&instance(one)), service),
        ResourceKind::SqlServerAgent => {
            let role = estate.groups[one.group].resources.iter().map(|id| &estate.resources[*id]);
            role.filter(|other| is_sql_instance(other))
                .any(|sql| same_name(&agent_service_name(&instance(sql)), service))
        }
        _ => false,
    })
}

/// Returns true if a resource is a failover cluster instance of SQL Server.
pub(super) fn is_sql_instance(resource: &Resource) -> bool {
    matches!(resource.kind, ResourceKind::SqlServer { .. })
}

/// Returns a SQL Server resource's instance name. For one that was not read, the script tries the name that
/// Setup has put into that of the resource.
pub(crate) fn sql_instance_name(cluster: &LiveCluster, resource: &str) -> Option<String> {
    if let Some(name) = cluster.instance_name(resource) {
        return Some(name.to_owned());
    }

    let stated =
        Setting::Other { kind: Kind::Resource, name: resource.to_owned(), key: Key::InstanceName.name() };
    non_empty_text(cluster.read(&stated)).or_else(|| match resource.strip_prefix("SQL Server")? {
        "" => Some(DEFAULT_SQL_INSTANCE.to_owned()),
        rest => Some(rest.strip_prefix(" (")?.strip_suffix(')')?.to_owned()),
    })
}

/// Returns the server name of a group's primary.
pub(crate) fn primary_of<'a>(cluster: &'a LiveCluster, group: &str) -> Option<&'a str> {
    cluster.availability_group(group).map(|view| view.estate.replicas[view.primary()].server_name.as_str())
}

pub(super) fn host_of(server: &str) -> &str {
    server.split('\\').next().unwrap_or(server)
}
