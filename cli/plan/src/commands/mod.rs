//! Maps each kind of setting to the script commands that read it and change it.

pub(super) mod by_hand;
mod call;
mod cloud;
mod directory;
pub(super) mod file_paths;
pub(super) mod fixes;
mod groups;
pub(super) mod guide;
mod manual;
pub(super) mod packages;
mod reads;
mod releases;
pub(super) mod repairs;
mod replicas;
pub(super) mod rights;
pub(super) mod server_objects;
pub(super) mod sql;
mod statements;
mod subnets;
mod system_login;
pub(super) mod targets;
mod work;

use std::mem::discriminant;

use callboard_sim::model::resource::ResourceKind;
use callboard_text::powershell::string_literal_for_console;
use callboard_text::sha256;
use callboard_validator::change::{Key, Kind, LiveCluster, Property, Setting, Value, Volume, Witness};
use callboard_validator::words::names::same_name;
use callboard_validator::words::resource_types::{ResourceType, ResourceTypeInfo};

use self::repairs::Commands;
use crate::file::{PlanInputsV1, PowerShellArgument, PowerShellCall};
use crate::planner::rehearsal::conditions::roles_owned_by;
use crate::planner::step::Lifecycle;
use crate::planner::{Plan, addresses};

/// Returns the call that looks up an object by exact name. The cmdlets' own `-Name` would interpret
/// wildcards.
fn object_lookup_call(kind: Kind, name: &str) -> PowerShellCall {
    PowerShellCall::new(match kind {
        Kind::Estate | Kind::Cluster | Kind::Quorum => return PowerShellCall::new("Get-Cluster"),
        Kind::Network => "Find-Network",
        Kind::Node => "Find-Node",
        Kind::Role => "Find-Role",
        Kind::Resource => "Find-Resource",
    })
    .with_text("Name", name)
}

fn windows_service_call(command: &'static str, node: &str, service: &str) -> PowerShellCall {
    PowerShellCall::new(command).with_text("Node", node).with_text("Service", service)
}

fn registry_call(command: &'static str, node: &str, key: &str, name: &str) -> PowerShellCall {
    PowerShellCall::new(command).with_text("Node", node).with_text("Key", key).with_text("Name", name)
}

fn file_system_call(command: &'static str, volume: &Volume, path: &str) -> PowerShellCall {
    PowerShellCall::new(command)
        .with_argument(
            "Node",
            match volume {
                Volume::Local(node) => PowerShellArgument::Text(node.clone()),
                Volume::Disk(disk) => {
                    PowerShellArgument::Call(PowerShellCall::new("Find-Host").with_text("Name", disk))
                }
            },
        )
        .with_text("Path", path)
}

pub(super) fn manual_task_call(task: &str) -> PowerShellCall {
    PowerShellCall::new("Request-Person").with_text("Task", task)
}

pub(super) fn operator_confirmation_call(command: &'static str, setting: &Setting) -> PowerShellCall {
    PowerShellCall::new(command).with_text("Id", &sha256(setting.identity().as_bytes())[..8])
}

pub(super) fn has_availability_group(cluster: &LiveCluster, role: &str) -> bool {
    let estate = cluster.estate();
    cluster.role(role).is_ok_and(|role| {
        estate.groups[role]
            .resources
            .iter()
            .any(|resource_id| estate.resources[*resource_id].is_availability_group())
    })
}

/// Returns true if the cluster has an availability group whose replicas the estate does not list.
pub(super) fn has_unlisted_replicas(cluster: &LiveCluster) -> bool {
    let estate = cluster.estate();
    estate
        .resources
        .pairs()
        .any(|(id, one)| one.is_availability_group() && estate.availability_group(id).is_none())
}

/// Returns true if a node hosts a primary replica, or if the estate lacks the replicas to rule that out.
fn may_host_primary(cluster: &LiveCluster, node: &str) -> bool {
    has_unlisted_replicas(cluster)
        || roles_owned_by(cluster, node).iter().any(|role| has_availability_group(cluster, role))
}

/// Tells a reader the values that its setting goes through. Windows has several spellings for some, and the
/// reader answers with the plan's.
fn with_planned_values(call: PowerShellCall, setting: &Setting, plan: &Plan) -> PowerShellCall {
    let identity = setting.identity();
    let is_same =
        |other: &Setting| discriminant(other) == discriminant(setting) && other.identity() == identity;
    let mut values = Vec::new();
    for change in plan.steps.iter().flat_map(|one| &one.step.changes) {
        if is_same(&change.setting) {
            if change.lifecycle != Lifecycle::Created {
                values.push(change.from.to_string());
            }
            if change.lifecycle != Lifecycle::Removed {
                values.push(change.to.to_string());
            }
        }
        for (_, from, to) in change.side_effects.iter().filter(|(other, ..)| is_same(other)) {
            values.extend([from.to_string(), to.to_string()]);
        }
    }
    values.dedup();
    call.with_argument("Planned", PowerShellArgument::from_texts(values))
}

/// Returns the call with which the change script reads a setting's current value.
pub(super) fn read_setting_call(setting: &Setting, plan: &Plan, origin: &PlanInputsV1) -> PowerShellCall {
    let named = |command, name: &str| PowerShellCall::new(command).with_text("Name", name);
    let with_planned = |call| with_planned_values(call, setting, plan);
    match setting {
        Setting::Node(name) => named("Read-Node", name),
        Setting::Role(name) => named("Read-Role", name),
        Setting::Resource(name) => with_planned(named("Read-Resource", name)),
        Setting::State(name) => named("Read-State", name),
        Setting::Owner(role) => named("Read-Owner", role),
        Setting::Property(name, property) => object_lookup_call(property.of, name)
            .pipe_to(if property.is_private() { "Read-Parameter" } else { "Read-Property" })
            .with_text("Name", property.name),
        Setting::PreferredOwners(role) => named("Read-PreferredOwner", role),
        Setting::PossibleOwners(name) => named("Read-PossibleOwner", name),
        Setting::Dependencies(name) => named("Read-Dependency", name),
        Setting::Witness => PowerShellCall::new("Read-Witness"),
        Setting::Checkpoint { resource, key } => named("Read-Checkpoint", resource).with_text("Key", key),
        Setting::StartType { node, service } => windows_service_call("Read-StartType", node, service),
        Setting::ServiceAccount { node, service } => {
            with_planned(windows_service_call("Read-Account", node, service))
        }
        Setting::Service { node, service } => {
            let all = plan
                .initial_cluster
                .estate()
                .resources
                .iter()
                .chain(plan.final_cluster.estate().resources.iter());
            let running = all.filter(|one| {
                matches!(
                    &one.kind,
                    ResourceKind::GenericService { service_name, .. }
                        if same_name(service_name, service)
                )
            });
            windows_service_call("Read-Service", node, service).with_argument(
                "Resources",
                PowerShellArgument::from_texts(running.map(|one| one.name.clone()).collect()),
            )
        }
        Setting::RegistryValue { node, key, name } => {
            with_planned(registry_call("Read-Registry", node, key, name))
        }
        Setting::Folder(volume, path) => file_system_call("Read-Folder", volume, path),
        Setting::File(volume, path) => file_system_call("Read-TextFile", volume, path),
        Setting::Rights { volume, path, account } => {
            with_planned(file_system_call("Read-Right", volume, path).with_text("Account", account))
        }
        Setting::Repair(repair) => match Commands::of(repair, false) {
            Commands::Windows { read, .. } => read,
            Commands::Sql(_) => operator_confirmation_call("Read-Confirmation", setting),
        },
        Setting::Adapter(adapter) => subnets::read_call(adapter),
        Setting::Release(software) => releases::read_call(software, &plan.initial_cluster),
        Setting::Update(node) => match &origin.update {
            Some(update) => {
                PowerShellCall::new("Read-Update").with_text("Node", node).with_text("Id", update)
            }
            None => PowerShellCall::new("Read-Restart")
                .with_text("Node", node)
                .with_text("Since", origin.since.as_deref().unwrap_or_default()),
        },
        Setting::ReplicaTaskDone(_)
        | Setting::GroupTaskDone(_)
        | Setting::CloudTaskDone(_)
        | Setting::ApplicationTest => operator_confirmation_call("Read-Confirmation", setting),
        Setting::ObjectName { kind, old, new } => {
            let kind = match kind {
                Kind::Role => "Role",
                Kind::Network => "Network",
                _ => "Resource",
            };
            PowerShellCall::new("Read-Name")
                .with_text("Kind", kind)
                .with_argument("Names", PowerShellArgument::from_texts(vec![old.clone(), new.clone()]))
        }
        Setting::Other { .. }
        | Setting::InstanceSetupOnNode { .. }
        | Setting::DiskFilesMoved { .. }
        | Setting::PackagesCopied(_)
        | Setting::DirectoryTaskDone(_)
        | Setting::SqlFilePathsUpdated(_) => manual::verification_call(setting, plan)
            .unwrap_or_else(|| operator_confirmation_call("Read-Confirmation", setting)),
    }
}

/// Returns true if the script cannot read a setting, so that a person must confirm the change.
pub(super) fn needs_confirmation(setting: &Setting, plan: &Plan) -> bool {
    if let Setting::Repair(repair) = setting {
        return repair.is_in_sql_server();
    }
    matches!(
        setting,
        Setting::Other { .. }
            | Setting::InstanceSetupOnNode { .. }
            | Setting::DiskFilesMoved { .. }
            | Setting::PackagesCopied(_)
            | Setting::DirectoryTaskDone(_)
            | Setting::SqlFilePathsUpdated(_)
            | Setting::ReplicaTaskDone(_)
            | Setting::GroupTaskDone(_)
            | Setting::CloudTaskDone(_)
            | Setting::ApplicationTest
    ) && manual::verification_call(setting, plan).is_none()
}

/// A change of one setting in one direction: forward, or as its undo.
pub(super) struct SettingTransition<'a> {
    pub(super) setting: &'a Setting,
    pub(super) from: &'a Value,
    pub(super) to: &'a Value,
    pub(super) cluster_before: &'a LiveCluster,
    /// The simulated cluster after the setting has changed.
    pub(super) cluster_after: &'a LiveCluster,
    pub(super) is_undo: bool,
}

/// Returns the call with which the change script changes a setting, or asks a person to change it.
pub(super) fn write_setting_call(
    transition: &SettingTransition<'_>,
    plan: &Plan,
    origin: &PlanInputsV1,
) -> PowerShellCall {
    let SettingTransition { setting, from, to, cluster_before: before, cluster_after: after, is_undo } =
        *transition;
    let (text, is_removed) = (to.to_string(), *to == Value::None);
    let resource = |name: &str, command| object_lookup_call(Kind::Resource, name).pipe_to(command);
    match setting {
        // A drain would move a primary replica without asking whether the other one has caught up.
        Setting::Node(name)
            if (from, to) == (&Value::UP, &Value::PAUSED) && may_host_primary(before, name) =>
        {
            manual_task_call(&format!(
                "Check that all replicas are synchronized. Fail each availability group whose primary is \
                 {name} over in SQL Server. Then drain {name}: Suspend-ClusterNode with -Drain."
            ))
        }
        Setting::Node(name)
            if *from == Value::None && is_first_newer_node(transition.cluster_after, name) =>
        {
            let cluster = &transition.cluster_after.estate().cluster;
            let member = cluster.nodes.iter().find(|node| node.starts_up && !same_name(&node.name, name));
            manual_task_call(&format!(
                "On {name}, whose tools know its newer Windows, run: Add-ClusterNode -Cluster {} -Name {} -NoStorage",
                string_literal_for_console(member.map_or(&cluster.name, |node| &node.name)),
                string_literal_for_console(name)
            ))
        }
        Setting::Node(name) => change_node_call(name, from, to),
        Setting::Role(name) if is_removed => {
            object_lookup_call(Kind::Role, name).pipe_to("Remove-ClusterGroup").with_switch("Force")
        }
        Setting::Role(name) => PowerShellCall::new("Add-ClusterGroup").with_text("Name", name),
        Setting::Resource(name) => change_resource_call(name, transition),
        Setting::State(name) => resource(
            name,
            if *to == Value::ONLINE { "Start-ClusterResource" } else { "Stop-ClusterResource" },
        )
        .with_argument("Wait", PowerShellArgument::Number(180)),
        Setting::Owner(role) if has_availability_group(after, role) => {
            let without_replicas = || {
                format!(
                    "Fail the availability group of the role {role} over to {to}: \
                     ALTER AVAILABILITY GROUP ... FAILOVER, on that node."
                )
            };
            manual_task_call(&sql::work_of(transition).map_or_else(without_replicas, |work| work.task()))
        }
        Setting::ReplicaTaskDone(_) | Setting::GroupTaskDone(_) => {
            match groups::address_for_cmdlet(transition) {
                Some(address) => resource(&address, "Remove-ClusterResource").with_switch("Force"),
                None => operator_confirmation_call("Request-Confirmation", setting)
                    .with_text("Task", &sql::work_of(transition).unwrap_or_default().task()),
            }
        }
        Setting::CloudTaskDone(task) => operator_confirmation_call("Request-Confirmation", setting)
            .with_text("Task", &cloud::instruction(task, is_undo)),
        Setting::ApplicationTest => operator_confirmation_call("Request-Confirmation", setting).with_text(
            "Task",
            "Test the applications: connect as their users do, read and write, and record the result in \
             checklist.md. The next step begins the failback, whether the test passed or not.",
        ),
        Setting::Owner(role) => {
            object_lookup_call(Kind::Role, role).pipe_to("Move-ClusterGroup").with_text("Node", &text)
        }
        Setting::ObjectName { kind, .. } => object_lookup_call(*kind, &from.to_string())
            .pipe_to("Set-Property")
            .with_text("Name", "Name")
            .with_text("Value", &text),
        Setting::Property(name, of) if of.estate_key() == Key::Address => addresses::subnet_changes(
            before, after, name,
        )
        .iter()
        .fold(set_property_call(name, of, to), |call, (key, value)| {
            call.with_text(if *key == Key::Network { "Network" } else { "Mask" }, value)
        }),
        Setting::Property(name, of) => set_property_call(name, of, to),
        Setting::PreferredOwners(role) => {
            object_lookup_call(Kind::Role, role).pipe_to("Set-ClusterOwnerNode").with_argument(
                "Owners",
                if to.names().is_empty() {
                    PowerShellArgument::Text(String::new())
                } else {
                    PowerShellArgument::from_texts(to.names())
                },
            )
        }
        Setting::PossibleOwners(name) => resource(name, "Set-ClusterOwnerNode")
            .with_argument("Owners", PowerShellArgument::from_texts(to.names())),
        Setting::Dependencies(name) => resource(name, "Set-ClusterResourceDependency")
            .with_argument("Dependency", dependency_expression(to)),
        Setting::Witness => set_witness_call(to),
        Setting::Checkpoint { resource: name, key } if is_removed => PowerShellCall::new("Find-Checkpoint")
            .with_text("Name", name)
            .with_text("Key", key)
            .pipe_to("Remove-ClusterCheckpoint")
            .with_switch("Force"),
        Setting::Checkpoint { resource: name, key } => {
            resource(name, "Add-ClusterCheckpoint").with_text("RegistryCheckpoint", key)
        }
        Setting::StartType { node, service } if is_removed => {
            manual_task_call(&format!("Uninstall the service {service} on {node}."))
        }
        Setting::StartType { node, service } if *from == Value::None => manual_task_call(&format!(
            "Install the service {service} on {node}, and give it the start type {to}."
        )),
        Setting::StartType { node, service } => {
            windows_service_call("Set-StartType", node, service).with_text("To", &text)
        }
        Setting::ServiceAccount { node, service } => {
            manual_task_call(&format!("Let the service {service} on {node} log on as {to}."))
        }
        Setting::Service { node, service } => {
            windows_service_call("Set-ServiceState", node, service).with_text("To", &text)
        }
        Setting::RegistryValue { node, key, name } => match to {
            Value::Data(data) => registry_call("Set-Registry", node, key, name)
                .with_text("Type", data.type_name())
                .with_text("To", &data.text),
            _ => registry_call("Remove-Registry", node, key, name),
        },
        Setting::Folder(volume, path) => {
            file_system_call(if is_removed { "Remove-EmptyFolder" } else { "New-Folder" }, volume, path)
        }
        Setting::File(volume, path) => match to {
            Value::File(file) => file_system_call("Set-TextFile", volume, path)
                .with_text("Encoding", if file.is_utf16 { "Unicode" } else { "UTF8" })
                .with_argument(
                    "Lines",
                    PowerShellArgument::from_texts(file.text.lines().map(str::to_owned).collect()),
                ),
            _ => file_system_call("Remove-TextFile", volume, path),
        },
        Setting::Rights { volume, path, account } => file_system_call("Set-Right", volume, path)
            .with_text("Account", account)
            .with_text("Letters", if is_removed { "" } else { &text }),
        Setting::Repair(repair) => match Commands::of(repair, is_undo) {
            Commands::Windows { write, .. } => write,
            Commands::Sql(work) => {
                operator_confirmation_call("Request-Confirmation", setting).with_text("Task", &work.task())
            }
        },
        Setting::Adapter(adapter) => subnets::write_call(adapter, transition),
        Setting::Release(software) => releases::write_call(software, transition),
        Setting::Update(node) => manual_task_call(&format!(
            "{} {} on {node}, restart it, and wait until the cluster shows it as Paused.",
            if is_removed { "Remove" } else { "Install" },
            origin.update.as_deref().unwrap_or("the updates")
        )),
        Setting::PackagesCopied(moved) => packages::copy_call(transition, moved, plan),
        Setting::Other { .. }
        | Setting::InstanceSetupOnNode { .. }
        | Setting::DiskFilesMoved { .. }
        | Setting::DirectoryTaskDone(_)
        | Setting::SqlFilePathsUpdated(_) => {
            let task = manual::manual_instruction(transition, plan)
                .unwrap_or_else(|| format!("{setting}: change {from} to {to}."));
            match needs_confirmation(setting, plan) {
                true => operator_confirmation_call("Request-Confirmation", setting).with_text("Task", &task),
                false => manual_task_call(&task),
            }
        }
    }
}

/// Older tools often cannot manage a newer node. Source: Microsoft, "Cluster operating system rolling upgrade".
fn is_first_newer_node(cluster: &LiveCluster, name: &str) -> bool {
    let nodes = &cluster.estate().cluster.nodes;
    cluster
        .node(name)
        .is_ok_and(|new| nodes.pairs().all(|(id, node)| id == new || node.windows < nodes[new].windows))
}

fn change_node_call(name: &str, from: &Value, to: &Value) -> PowerShellCall {
    let piped = |command| object_lookup_call(Kind::Node, name).pipe_to(command);
    match (from, to) {
        (Value::None, _) => {
            PowerShellCall::new("Add-ClusterNode").with_text("Name", name).with_switch("NoStorage")
        }
        (_, Value::None) => piped("Remove-ClusterNode").with_switch("Force"),
        _ if *from == Value::DOWN => piped("Start-ClusterNode"),
        _ if *to == Value::DOWN => piped("Stop-ClusterNode"),
        _ if *to == Value::PAUSED => piped("Suspend-ClusterNode").with_switch("Drain").with_switch("Wait"),
        _ => piped("Resume-ClusterNode").with_text("Failback", "NoFailback"),
    }
}

fn change_resource_call(name: &str, transition: &SettingTransition<'_>) -> PowerShellCall {
    match (transition.from, transition.to) {
        (Value::Resource { .. }, Value::Resource { role, .. }) => {
            PowerShellCall::new("Move-Resource").with_text("Name", name).with_text("Role", role)
        }
        (_, Value::Resource { kind, role }) if ResourceTypeInfo::named(kind).is_scriptable => {
            object_lookup_call(Kind::Role, role)
                .pipe_to("Add-ClusterResource")
                .with_text("Name", name)
                .with_text("ResourceType", kind)
        }
        (_, Value::Resource { kind, role }) => {
            let volumes: String = transition
                .cluster_after
                .description()
                .mount_points(name)
                .iter()
                .flat_map(|volume| [" ".to_owned(), volume.to_uppercase()])
                .collect();
            manual_task_call(&format!(
                "Add the {kind}{volumes} to the role {role}, name its resource {name}, and leave it offline."
            ))
        }
        (Value::Resource { kind, .. }, _)
            if [ResourceType::SqlServer, ResourceType::SqlServerAgent]
                .contains(&ResourceType::named(kind)) =>
        {
            manual_task_call(&manual::instance_removal(name, transition.cluster_before))
        }
        (Value::Resource { kind, .. }, _) if kind.starts_with(ResourceType::SqlServer.name()) => {
            manual_task_call(&format!("Remove {name} with the tools of SQL Server."))
        }
        _ => object_lookup_call(Kind::Resource, name).pipe_to("Remove-ClusterResource").with_switch("Force"),
    }
}

fn set_property_call(name: &str, property: &Property, to: &Value) -> PowerShellCall {
    let value = match to {
        Value::Number(number) => PowerShellArgument::Number(*number),
        Value::Text(text) => PowerShellArgument::Text(text.clone()),
        _ if property.is_list() => PowerShellArgument::from_texts(to.names()),
        _ => PowerShellArgument::Text(String::new()),
    };
    let piped = |command| object_lookup_call(property.of, name).pipe_to(command);
    match property.name {
        "Address" => piped("Set-Address"),
        "DnsName" => piped("Set-DnsName"),
        name if property.is_private() => piped("Set-ClusterParameter").with_text("Name", name),
        name => piped("Set-Property").with_text("Name", name),
    }
    .with_argument("Value", value)
}

/// Returns the argument that builds a dependency expression from resource names when the script runs.
fn dependency_expression(to: &Value) -> PowerShellArgument {
    let parts = if let Value::Dependencies(parts) = to { parts.clone() } else { Vec::new() };
    let parts = parts.into_iter().map(|mut any| {
        if any.len() == 1 {
            PowerShellArgument::Text(any.remove(0))
        } else {
            PowerShellArgument::from_texts(any)
        }
    });
    PowerShellArgument::Call(
        PowerShellCall::new("Join-Resource").with_argument("All", PowerShellArgument::List(parts.collect())),
    )
}

/// The name of the change script's PowerShell function that sets a file share witness. Unlike the others, it
/// is not finished once its setting has the planned value: it must still rename the new witness resource.
pub(super) const SET_SHARE_WITNESS_COMMAND: &str = "Set-ShareWitness";

/// Returns the call that sets the witness, using the parameter names that every Windows release accepts.
fn set_witness_call(to: &Value) -> PowerShellCall {
    let quorum = PowerShellCall::new("Set-ClusterQuorum");
    match to {
        Value::Witness(Witness::Disk, disk) => quorum.with_text("NodeAndDiskMajority", disk),
        Value::Witness(Witness::DiskOnly, disk) => quorum.with_text("DiskOnly", disk),
        Value::Witness(Witness::Share(path), name) => PowerShellCall::new(SET_SHARE_WITNESS_COMMAND)
            .with_text("Path", path.as_deref().unwrap_or_default())
            .with_text("Name", name),
        // This step is manual, because a plan must not contain the access key.
        Value::Witness(Witness::Cloud, name) => manual_task_call(&format!(
            "Run Set-ClusterQuorum -CloudWitness with your -AccountName and -AccessKey, and name its \
             resource {name}."
        )),
        _ => quorum.with_switch("NodeMajority"),
    }
}
