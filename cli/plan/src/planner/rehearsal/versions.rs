//! Finds the version of SQL Server that the target of each failover must run. A newer one upgrades the
//! databases for good, and a node may have been upgraded since the plan was approved.

use callboard_sim::impact::release_of_databases;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::{LiveCluster, Setting};
use callboard_validator::words::names::same_name;

use crate::planner::changed;
use crate::planner::services::engine_service_name;
use crate::planner::step::SettingChange;

/// The condition that a failover leaves the version of its databases as it is, or changes it as planned.
#[derive(Clone, PartialEq)]
pub struct TargetVersion {
    pub target: FailoverTarget,
    /// The version of the target, if the rehearsal has another one than on the source.
    pub planned: Option<SqlVersion>,
}

#[derive(Clone, PartialEq)]
pub enum FailoverTarget {
    Replica {
        name: String,
        primary: String,
    },
    /// A node that takes over a failover cluster instance.
    Node {
        name: String,
        resource: String,
        service: String,
    },
}

/// Returns the conditions for what a failover, a move or a drain takes to another place.
pub(super) fn before_change(change: &SettingChange) -> impl Iterator<Item = TargetVersion> {
    let moves_roles = matches!(change.setting, Setting::Owner(_) | Setting::Node(_));
    moves_roles.then(|| targets(&change.cluster_before, &change.cluster_after)).into_iter().flatten()
}

/// Returns the same for the rollback, which moves nothing back after a drain.
pub(super) fn before_undo(change: &SettingChange) -> impl Iterator<Item = TargetVersion> {
    let moves_back = matches!(change.setting, Setting::Owner(_));
    moves_back.then(|| targets(&change.cluster_after, &change.cluster_before)).into_iter().flatten()
}

fn targets(from: &LiveCluster, to: &LiveCluster) -> Vec<TargetVersion> {
    let release = |cluster: &LiveCluster, name: &str| {
        release_of_databases(cluster.estate(), cluster.simulation().world(), cluster.resource(name).ok()?)
    };
    let condition = |id: ResourceId| {
        let target = target_of(id, from, to)?;
        let name = &from.estate().resources[id].name;
        let planned = release(to, name).filter(|new| release(from, name).is_some_and(|old| old != *new));
        Some(TargetVersion { target, planned })
    };
    changed::database_hosts(from, to).into_iter().filter_map(condition).collect()
}

fn target_of(id: ResourceId, from: &LiveCluster, to: &LiveCluster) -> Option<FailoverTarget> {
    let resource = &from.estate().resources[id];
    if let ResourceKind::SqlServer { instance_name, .. } = &resource.kind {
        let role = from.description().role_of(&resource.name);
        let (source, target) = (from.owner(role)?, to.owner(role)?);
        return (!same_name(source, target)).then(|| FailoverTarget::Node {
            name: target.to_owned(),
            resource: resource.name.clone(),
            service: engine_service_name(&instance_name.to_uppercase()),
        });
    }
    let primary = |cluster: &LiveCluster| {
        let group = cluster.availability_group(&resource.name)?;
        Some(group.estate.replicas[group.primary()].server_name.clone())
    };
    let (source, target) = (primary(from)?, primary(to)?);
    (!same_name(&source, &target)).then_some(FailoverTarget::Replica { name: target, primary: source })
}
