//! Links to Microsoft's documentation for each kind of change.

use callboard_sim::model::availability_group::ModeChange;
use callboard_validator::change::{CloudNeed, Key, Kind, ReplicaOperation, Setting, Software, Value};

use crate::file::DocumentationLinkV1;
use crate::planner::step::SettingChange;

const SQL_SETUP_PAGE: (&str, &str) = (
    "Add or remove nodes in a failover cluster instance (Setup)",
    "sql/sql-server/failover-clusters/install/add-or-remove-nodes-in-a-sql-server-failover-cluster-setup",
);
const ADD_NODE_PAGE: (&str, &str) = ("Add-ClusterNode", "powershell/module/failoverclusters/add-clusternode");
const EVICT_NODE_PAGE: (&str, &str) =
    ("Remove-ClusterNode", "powershell/module/failoverclusters/remove-clusternode");
const DRAIN_NODE_PAGE: (&str, &str) =
    ("Suspend-ClusterNode", "powershell/module/failoverclusters/suspend-clusternode");
const CLUSTER_AWARE_UPDATING_PAGE: (&str, &str) =
    ("Cluster-Aware Updating overview", "windows-server/failover-clustering/cluster-aware-updating");
const DEPENDENCIES_PAGE: (&str, &str) = (
    "Add dependencies to a SQL Server resource",
    "sql/sql-server/failover-clusters/windows/add-dependencies-to-a-sql-server-resource",
);
const USER_DATABASES_PAGE: (&str, &str) =
    ("Move user databases", "sql/relational-databases/databases/move-user-databases");
const SYSTEM_DATABASES_PAGE: (&str, &str) =
    ("Move system databases", "sql/relational-databases/databases/move-system-databases");
const ROBOCOPY_PAGE: (&str, &str) = ("robocopy", "windows-server/administration/windows-commands/robocopy");
const DRIVE_LETTER_PAGE: (&str, &str) =
    ("Change a drive letter", "windows-server/storage/disk-management/change-a-drive-letter");
const SET_CLUSTER_PARAMETER_PAGE: (&str, &str) =
    ("Set-ClusterParameter", "powershell/module/failoverclusters/set-clusterparameter");
const SERVICE_ACCOUNT_PAGE: (&str, &str) = (
    "Change the service startup account",
    "sql/database-engine/configure-windows/scm-services-change-the-service-startup-account",
);
const WITNESS_PAGE: (&str, &str) =
    ("Deploy a quorum witness", "windows-server/failover-clustering/deploy-quorum-witness");
const ROLE_NAME_PAGE: (&str, &str) =
    ("Name, a common property of groups", "previous-versions/windows/desktop/mscs/groups-name");
const NETWORK_NAME_PAGE: (&str, &str) =
    ("Name, a common property of networks", "previous-versions/windows/desktop/mscs/networks-name");
const RESOURCE_NAME_PAGE: (&str, &str) =
    ("Name, a common property of resources", "previous-versions/windows/desktop/mscs/resources-name");
const AVAILABILITY_MODE_PAGE: (&str, &str) = (
    "Change the availability mode of a replica",
    "sql/database-engine/availability-groups/windows/change-the-availability-mode-of-an-availability-replica-sql-server",
);
const FAILOVER_MODE_PAGE: (&str, &str) = (
    "Change the failover mode of a replica",
    "sql/database-engine/availability-groups/windows/change-the-failover-mode-of-an-availability-replica-sql-server",
);
const PLANNED_FAILOVER_PAGE: (&str, &str) = (
    "Perform a planned manual failover",
    "sql/database-engine/availability-groups/windows/perform-a-planned-manual-failover-of-an-availability-group-sql-server",
);
const LOGINS_AND_JOBS_PAGE: (&str, &str) = (
    "Manage logins and jobs for availability group databases",
    "sql/database-engine/availability-groups/windows/logins-and-jobs-for-availability-group-databases",
);
const ROLLING_UPGRADE_PAGE: (&str, &str) = (
    "Upgrade availability group replicas",
    "sql/database-engine/availability-groups/windows/upgrading-always-on-availability-group-replica-instances",
);
const WINDOWS_UPGRADE_PAGE: (&str, &str) = (
    "Cluster operating system rolling upgrade",
    "windows-server/failover-clustering/cluster-operating-system-rolling-upgrade",
);
const SUBNET_PAGE: (&str, &str) = (
    "Change the IP address of network adapters in a cluster node",
    "troubleshoot/windows-server/high-availability/change-network-adapters-ip-address-cluster-node",
);
const INSTANCE_UPGRADE_PAGE: (&str, &str) = (
    "Upgrade a failover cluster instance",
    "sql/sql-server/failover-clusters/windows/upgrade-a-sql-server-failover-cluster-instance",
);
const ALTER_AVAILABILITY_GROUP_PAGE: (&str, &str) =
    ("ALTER AVAILABILITY GROUP", "sql/t-sql/statements/alter-availability-group-transact-sql");
const LOAD_BALANCER_PAGE: (&str, &str) = (
    "Configure an Azure load balancer for a listener",
    "azure/azure-sql/virtual-machines/windows/availability-group-vnn-azure-load-balancer-configure",
);

/// Returns the pages of Microsoft's documentation that describe how to make a change.
pub(super) fn documentation_links(change: &SettingChange) -> Vec<DocumentationLinkV1> {
    let pages: &[(&str, &str)] = match (&change.setting, change.setting.key()) {
        (Setting::InstanceSetupOnNode { .. }, _) => &[SQL_SETUP_PAGE],
        (Setting::Node(_), _) if change.from == Value::None => &[ADD_NODE_PAGE],
        (Setting::Node(_), _) if change.to == Value::None => &[EVICT_NODE_PAGE],
        (Setting::Node(_), _) if change.to == Value::PAUSED => &[DRAIN_NODE_PAGE],
        (Setting::CloudTaskDone(task), _) if task.added.iter().any(CloudNeed::is_of_load_balancer) => {
            &[LOAD_BALANCER_PAGE]
        }
        (Setting::GroupTaskDone(_), _) => &[ALTER_AVAILABILITY_GROUP_PAGE],
        (Setting::ReplicaTaskDone(work), _) => match work.operation {
            ReplicaOperation::SetMode { to: ModeChange::Availability(_), .. } => &[AVAILABILITY_MODE_PAGE],
            ReplicaOperation::SetMode { .. } => &[FAILOVER_MODE_PAGE],
            ReplicaOperation::Synchronize(_) => &[PLANNED_FAILOVER_PAGE],
            ReplicaOperation::Supply(_) => &[LOGINS_AND_JOBS_PAGE],
            _ => &[ALTER_AVAILABILITY_GROUP_PAGE],
        },
        (Setting::Owner(role), _) if change.cluster_before.availability_group_in_role(role).is_some() => {
            &[PLANNED_FAILOVER_PAGE]
        }
        (Setting::Update(_), _) if !change.cluster_before.estate().availability_groups.is_empty() => {
            &[ROLLING_UPGRADE_PAGE]
        }
        (Setting::Release(Software::SqlServer { instance: Some(_), .. }), _) => &[ROLLING_UPGRADE_PAGE],
        (Setting::Release(Software::SqlServer { .. }), _) => &[INSTANCE_UPGRADE_PAGE],
        (Setting::Adapter(_), _) => &[SUBNET_PAGE],
        (Setting::Release(_), _) => &[WINDOWS_UPGRADE_PAGE],
        (Setting::Update(_), _) => &[CLUSTER_AWARE_UPDATING_PAGE],
        (Setting::SqlFilePathsUpdated(_), _) => {
            &[DEPENDENCIES_PAGE, USER_DATABASES_PAGE, SYSTEM_DATABASES_PAGE]
        }
        (Setting::DiskFilesMoved { .. } | Setting::PackagesCopied(_), _) => &[ROBOCOPY_PAGE],
        (Setting::ObjectName { kind: Kind::Role, .. }, _) => &[ROLE_NAME_PAGE],
        (Setting::ObjectName { kind: Kind::Network, .. }, _) => &[NETWORK_NAME_PAGE],
        (Setting::ObjectName { .. }, _) => &[RESOURCE_NAME_PAGE],
        (Setting::Witness, _) => &[WITNESS_PAGE],
        (_, Some(Key::Volumes)) => &[DRIVE_LETTER_PAGE],
        (_, Some(Key::Address)) => &[SET_CLUSTER_PARAMETER_PAGE],
        (_, Some(Key::SqlServiceAccount | Key::ServiceAccount)) => &[SERVICE_ACCOUNT_PAGE],
        _ => &[],
    };
    pages
        .iter()
        .map(|(title, path)| DocumentationLinkV1 {
            title,
            url: format!("https://learn.microsoft.com/{path}"),
        })
        .collect()
}
