//! The instructions for installing a release, and the commands that read which one is installed.

use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::{LiveCluster, Software};

use super::{SettingTransition, manual_task_call};
use crate::file::{PowerShellArgument, PowerShellCall};
use crate::planner::services::engine_service_name;

/// Returns the names of the instances that Setup must upgrade.
fn instance_names(cluster: &LiveCluster, node: &str, instance: Option<&String>) -> Vec<String> {
    if let Some(name) = instance {
        return vec![name.clone()];
    }
    let (estate, roles) = (cluster.estate(), cluster.node(node).map(|id| cluster.clustered_instances_on(id)));
    let resources = roles.into_iter().flatten().flat_map(|role| &estate.groups[role].resources);
    resources
        .filter_map(|id| match &estate.resources[*id].kind {
            ResourceKind::SqlServer { instance_name, .. } => Some(instance_name.to_uppercase()),
            _ => None,
        })
        .collect()
}

pub(super) fn read_call(software: &Software, cluster: &LiveCluster) -> PowerShellCall {
    match software {
        Software::FunctionalLevel => PowerShellCall::new("Read-FunctionalLevel"),
        Software::Windows { node } => PowerShellCall::new("Read-WindowsRelease").with_text("Node", node),
        Software::SqlServer { node, instance } => {
            let names = instance_names(cluster, node, instance.as_ref());
            let services = names.iter().map(|name| engine_service_name(name)).collect();
            PowerShellCall::new("Read-SqlRelease")
                .with_text("Node", node)
                .with_argument("Services", PowerShellArgument::from_texts(services))
        }
    }
}

pub(super) fn write_call(software: &Software, transition: &SettingTransition<'_>) -> PowerShellCall {
    let SettingTransition { from, to, cluster_before: before, .. } = *transition;
    // Every name of a release begins with its year.
    let goes_back = to.to_string() < from.to_string();
    manual_task_call(&match software {
        Software::FunctionalLevel if goes_back => {
            "Restore the cluster from a backup of the System State.".to_owned()
        }
        Software::FunctionalLevel => {
            return PowerShellCall::new("Update-ClusterFunctionalLevel").with_switch("Force");
        }
        Software::Windows { node } if goes_back => format!(
            "Put Windows Server {to} back on {node}: restore the server from its backup, or install it afresh. \
             Wait until the cluster shows it as Paused."
        ),
        Software::Windows { node } => format!(
            "Upgrade {node} in place to Windows Server {to}, install its updates, and wait until the cluster \
             shows it as Paused. To install afresh instead: {}",
            fresh_installation(before, node)
        ),
        Software::SqlServer { node, instance } => {
            let names = instance_names(before, node, instance.as_ref()).join(" and ");
            match (goes_back, instance) {
                (true, None) => format!(
                    "Put SQL Server {to} back on {node}. Setup has no downgrade: remove the node from {names} \
                     (/ACTION=RemoveNode), and add it with the old Setup (/ACTION=AddNode)."
                ),
                (true, Some(_)) => format!(
                    "Put SQL Server {to} back on {node}. Setup has no downgrade: restore the server from its \
                     backup, or remove the replicas of {names}, install {to}, and add them again."
                ),
                (false, _) => format!(
                    "On {node}, run the Setup of SQL Server {to}: Installation, Upgrade from a previous version \
                     (setup.exe /ACTION=Upgrade), for the instance {names}.{}",
                    after_setup(software, transition)
                ),
            }
        }
    })
}

fn fresh_installation(cluster: &LiveCluster, node: &str) -> String {
    let software = cluster.software_on(node);
    let has = |is_clustered: bool| {
        software.iter().any(
            |one| matches!(one, Software::SqlServer { instance, .. } if instance.is_none() == is_clustered),
        )
    };
    let (mut first, mut then) = (String::new(), String::new());
    if has(false) {
        first += "remove its replicas from their groups, ";
        then += ", install SQL Server and add the replicas again";
    }
    if has(true) {
        first += "run Remove node in SQL Server Setup, ";
        then += ", run Add node in SQL Server Setup at the same build";
    }
    format!(
        "{first}evict it, install Windows, add it to the cluster from the newest node{then}, and pause it."
    )
}

/// Says which failover cluster instances Setup moves by itself, or what a replica may need afterwards.
fn after_setup(
    software: &Software,
    &SettingTransition { to, cluster_before: before, .. }: &SettingTransition<'_>,
) -> String {
    let Software::SqlServer { node, instance: None } = software else {
        return " If its databases are suspended afterwards, resume each there with SET HADR RESUME."
            .to_owned();
    };
    let (estate, roles) = (before.estate(), before.node(node).map(|id| before.clustered_instances_on(id)));
    let describe = |role| {
        let target = before.setup_moves_instance_to(role, SqlVersion::named(&to.to_string())?)?;
        Some(format!(
            " Setup moves the role {} to an upgraded node. If that is not {}, move it there afterwards.",
            estate.groups[role].name, estate.cluster.nodes[target].name
        ))
    };
    roles.into_iter().flatten().filter_map(describe).collect()
}

/// Returns the command that shows a release in a console.
pub(super) fn console_read_command(software: &Software) -> &'static str {
    match software {
        Software::FunctionalLevel => "Get-Cluster | Format-List ClusterFunctionalLevel",
        Software::Windows { .. } => "Get-ClusterNode | Format-Table Name, BuildNumber",
        Software::SqlServer { .. } => super::guide::REPLICA_QUERY,
    }
}

pub(super) fn usual_failure_cause(software: &Software) -> &'static str {
    match software {
        Software::FunctionalLevel => "a node is paused or down, or still has the old release.",
        Software::Windows { .. } => {
            "a driver or program blocks the upgrade, or the system drive is too small."
        }
        Software::SqlServer { .. } => {
            "the node waits for a restart, or an upgrade script fails. See Summary.txt of Setup."
        }
    }
}
