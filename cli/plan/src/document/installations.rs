//! Lists the workloads that a script watches, and the instances whose versions it compares.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::release_of_databases;
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::engine_service_name;
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::{LiveCluster, Repair, Setting, Value};
use callboard_validator::words::names::same_name;

use super::setting_changes;
use crate::model::installations::{RepairedPartner, SqlInstallation, WatchedWorkload, WorkloadKind};
use crate::planner::Plan;
use crate::planner::recheck::partners::automatic_nodes;
use crate::planner::step::{PlanStep, SettingChange};

pub(super) fn watched_workloads(plan: &Plan) -> Vec<WatchedWorkload> {
    let new_groups = &plan.workloads.new_groups;
    let interrupted = BTreeSet::from_iter(
        setting_changes(plan).flat_map(|change| plan.workloads.offline(&change.cluster_after)),
    );

    let watch = |name: &String| {
        let cluster = if new_groups.contains(name) { &plan.final_cluster } else { &plan.initial_cluster };
        let estate = cluster.estate();
        let resource = &estate.resources[cluster.resource(name).ok()?];
        let role = &estate.groups[resource.group];
        let kind = if resource.is_availability_group() {
            WorkloadKind::AvailabilityGroup
        } else if matches!(resource.kind, ResourceKind::SqlServer { .. }) {
            WorkloadKind::Instance
        } else {
            WorkloadKind::Other
        };
        let stays = plan.final_cluster.read(&Setting::State(name.clone())) == Value::ONLINE;
        (stays && !role.core).then(|| WatchedWorkload {
            role: role.name.clone(),
            resource: name.clone(),
            kind,
            is_interrupted: interrupted.contains(name),
        })
    };
    plan.workloads.names_except_auxiliary().into_iter().chain(new_groups).filter_map(watch).collect()
}

/// Lists the installations before the plan, and those that it adds.
pub(super) fn of_plan(plan: &Plan) -> Vec<SqlInstallation> {
    let mut seen = BTreeSet::new();
    let all = [&plan.initial_cluster, &plan.final_cluster].into_iter().flat_map(of_cluster);
    all.filter(|one| seen.insert([&one.role, &one.node, &one.service].map(String::clone))).collect()
}

fn of_cluster(cluster: &LiveCluster) -> Vec<SqlInstallation> {
    let estate = cluster.estate();
    let world = cluster.simulation().world();
    let describe = |id: ResourceId, node: NodeId, instance: &str| {
        let resource = &estate.resources[id];
        let release = estate.instance_release(node, instance);
        SqlInstallation {
            role: estate.groups[resource.group].name.clone(),
            resource: resource.name.clone(),
            node: estate.cluster.nodes[node].name.clone(),
            service: engine_service_name(&instance.to_uppercase()),
            server: None,
            host_role: None,
            version: release.and_then(major_version),
            was_newer: release_of_databases(estate, world, id).is_some_and(|current| release > Some(current)),
        }
    };

    let mut all = Vec::new();
    for id in estate.resources.ids() {
        all.extend(places_of_instance(cluster, id).into_iter().map(|(node, name)| describe(id, node, name)));
    }
    for (id, replica) in estate.replicas.pairs() {
        let (places, host) = match replica.instance {
            ReplicaInstance::StandAlone(_) => (Vec::from_iter(estate.stand_alone_instance(id)), None),
            ReplicaInstance::Clustered(host) => {
                (places_of_instance(cluster, host), Some(&estate.resources[host]))
            }
        };
        all.extend(places.into_iter().map(|(node, name)| SqlInstallation {
            server: Some(replica.server_name.clone()),
            host_role: host.map(|instance| estate.groups[instance.group].name.clone()),
            ..describe(replica.availability_group, node, name)
        }));
    }
    all
}

/// Lists the nodes of a clustered instance, each with the instance's name. Other resources have none.
fn places_of_instance(cluster: &LiveCluster, id: ResourceId) -> Vec<(NodeId, &str)> {
    let resource = &cluster.estate().resources[id];
    let ResourceKind::SqlServer { instance_name, .. } = &resource.kind else { return Vec::new() };
    let nodes = cluster.estate().cluster.nodes.ids();
    let hosts = nodes.filter(|node| cluster.clustered_instances_on(*node).contains(&resource.group));
    hosts.map(|node| (node, instance_name.as_str())).collect()
}

fn major_version(release: SqlVersion) -> Option<u32> {
    release.ssis_names().number.parse::<u32>().ok().map(|number| number / 10)
}

/// Lists the instances to which a step may open automatic failover, by resuming a node or the flow of data.
pub(super) fn repaired_partners(step: &PlanStep) -> Vec<RepairedPartner> {
    let mut all = BTreeMap::new();
    for installation in step.changes.iter().flat_map(opened_by) {
        let resource = installation.resource.clone();
        let key = [installation.node.clone(), installation.service.clone()];
        all.entry(key)
            .or_insert(RepairedPartner { installation, resources: Vec::new() })
            .resources
            .push(resource);
    }
    all.into_values().collect()
}

fn opened_by(change: &SettingChange) -> Vec<SqlInstallation> {
    let Setting::Repair(repair) = &change.setting else { return Vec::new() };
    let cluster = &change.cluster_before;
    // A repair on the primary lets the data flow to every secondary.
    let gets_data_through = |one: &SqlInstallation, server: &str| {
        let group = cluster.availability_group(&one.resource);
        let primary = group.map(|view| &view.estate.replicas[view.primary()].server_name);
        one.server.iter().chain(primary).any(|own| same_name(own, server))
    };

    let is_opened: &dyn Fn(&SqlInstallation) -> bool = match &**repair {
        Repair::ResumeNode { node } => &move |one| same_name(&one.node, node),
        Repair::ResumeDatabases { group, server, .. } => {
            &move |one| same_name(&one.resource, group) && gets_data_through(one, server)
        }
        Repair::StartEndpoint { server } | Repair::GrantConnect { server, .. } => {
            &move |one| gets_data_through(one, server)
        }
        Repair::GrantSystem { server, .. } => {
            &move |one| one.server.as_ref().is_some_and(|own| same_name(own, server))
        }
        Repair::CreateFolder { .. }
        | Repair::StartService { .. }
        | Repair::GrantFolder { .. }
        | Repair::EnableLogin { .. } => return Vec::new(),
    };

    let is_partner = |one: &SqlInstallation| {
        let (Ok(role), Ok(node)) = (cluster.role(&one.role), cluster.node(&one.node)) else { return false };
        automatic_nodes(cluster, role).contains(node) && cluster.owner(&one.role) != Some(&one.node)
    };
    let mut all = of_cluster(cluster);
    all.retain(|one| is_opened(one) && is_partner(one));
    all
}
