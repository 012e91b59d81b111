//! Maps each kind of setting to the script commands that read it and change it.

pub(super) mod by_hand;
mod call;
mod manual;
mod replicas;

use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::{
    ESTATE_FILE, Key, Kind, LiveCluster, Property, Setting, Value, Volume, Witness,
};
use callboard_validator::files::Files;
use callboard_validator::settings;
use callboard_validator::words::names::same_name;

use crate::json::plan::{Argument, Call, OriginV1};
use crate::plan::planner::conditions::roles_on;
use crate::plan::planner::{Plan, addresses};
use crate::text::sha256;

/// The resource types that the script can create from the estate's properties. Others need a disk, a setup
/// program or a wizard.
const SCRIPTED_TYPES: [&str; 4] = ["Generic Service", "Generic Application", "IP Address", "Network Name"];

/// Returns the call that looks up an object by exact name. The cmdlets' own `-Name` would interpret
/// wildcards.
fn find_object(kind: Kind, name: &str) -> Call {
    Call::of(match kind {
        Kind::Estate | Kind::Cluster | Kind::Quorum => return Call::of("Get-Cluster"),
        Kind::Network => "Find-Network",
        Kind::Node => "Find-Node",
        Kind::Role => "Find-Role",
        Kind::Resource => "Find-Resource",
    })
    .text("Name", name)
}

fn service_call(command: &'static str, node: &str, service: &str) -> Call {
    Call::of(command).text("Node", node).text("Service", service)
}

fn registry_call(command: &'static str, node: &str, key: &str, name: &str) -> Call {
    Call::of(command).text("Node", node).text("Key", key).text("Name", name)
}

fn path_call(command: &'static str, volume: &Volume, path: &str) -> Call {
    Call::of(command)
        .with(
            "Node",
            match volume {
                Volume::Local(node) => Argument::Text(node.clone()),
                Volume::Disk(disk) => Argument::Call(Call::of("Find-Host").text("Name", disk)),
            },
        )
        .text("Path", path)
}

pub(super) fn manual_task(task: &str) -> Call {
    Call::of("Request-Person").text("Task", task)
}

fn confirmation_call(command: &'static str, setting: &Setting) -> Call {
    Call::of(command).text("Id", &sha256(setting.identity().as_bytes())[..8])
}

pub(super) fn has_availability_group(cluster: &LiveCluster, role: &str) -> bool {
    let estate = cluster.estate();
    cluster.role(role).is_ok_and(|role| {
        estate.groups[role].resources.iter().any(|one| estate.resources[*one].is_availability_group())
    })
}

/// Whether the cluster has an availability group whose replicas the estate does not list.
pub(super) fn lacks_replicas(cluster: &LiveCluster) -> bool {
    let estate = cluster.estate();
    estate
        .resources
        .pairs()
        .any(|(id, one)| one.is_availability_group() && estate.availability_group(id).is_none())
}

/// Returns true if a node hosts a primary replica, or if the estate lacks the replicas to rule that out.
fn may_have_primary(cluster: &LiveCluster, node: &str) -> bool {
    lacks_replicas(cluster)
        || roles_on(cluster, node).iter().any(|role| has_availability_group(cluster, role))
}

pub(super) fn command_to_read(setting: &Setting, plan: &Plan, origin: &OriginV1) -> Call {
    let named = |command, name: &str| Call::of(command).text("Name", name);
    match setting {
        Setting::Node(name) => named("Read-Node", name),
        Setting::Role(name) => named("Read-Role", name),
        Setting::Resource(name) => named("Read-Resource", name),
        Setting::State(name) => named("Read-State", name),
        Setting::Owner(role) => named("Read-Owner", role),
        Setting::Property(name, property) => find_object(property.of, name)
            .pipe(if property.is_private() { "Read-Parameter" } else { "Read-Property" })
            .text("Name", property.name),
        Setting::PreferredOwners(role) => named("Read-PreferredOwner", role),
        Setting::PossibleOwners(name) => named("Read-PossibleOwner", name),
        Setting::Dependencies(name) => named("Read-Dependency", name),
        Setting::Witness => Call::of("Read-Witness"),
        Setting::Checkpoint { resource, key } => named("Read-Checkpoint", resource).text("Key", key),
        Setting::StartType { node, service } => service_call("Read-StartType", node, service),
        Setting::ServiceAccount { node, service } => service_call("Read-Account", node, service),
        Setting::Service { node, service } => {
            let all = plan.start.estate().resources.iter().chain(plan.end.estate().resources.iter());
            let running = all.filter(|one| {
                matches!(
                    &one.kind,
                    ResourceKind::GenericService { service_name, .. }
                        if same_name(service_name, service)
                )
            });
            service_call("Read-Service", node, service)
                .with("Resources", Argument::list(running.map(|one| one.name.clone()).collect()))
        }
        Setting::RegistryValue { node, key, name } => registry_call("Read-Registry", node, key, name),
        Setting::Folder(volume, path) => path_call("Read-Folder", volume, path),
        Setting::File(volume, path) => path_call("Read-TextFile", volume, path),
        Setting::Rights { volume, path, account } => {
            path_call("Read-Right", volume, path).text("Account", account)
        }
        Setting::Update(node) => match &origin.update {
            Some(update) => Call::of("Read-Update").text("Node", node).text("Id", update),
            None => Call::of("Read-Restart")
                .text("Node", node)
                .text("Since", origin.since.as_deref().unwrap_or_default()),
        },
        Setting::Replica(_) => confirmation_call("Read-Confirmation", setting),
        Setting::Name { kind, old, new } => {
            let kind = match kind {
                Kind::Role => "Role",
                Kind::Network => "Network",
                _ => "Resource",
            };
            Call::of("Read-Name")
                .text("Kind", kind)
                .with("Names", Argument::list(vec![old.clone(), new.clone()]))
        }
        Setting::Other { .. } | Setting::Instance { .. } | Setting::Files { .. } | Setting::FilePaths(_) => {
            manual::command_to_read(setting, plan)
                .unwrap_or_else(|| confirmation_call("Read-Confirmation", setting))
        }
    }
}

/// Returns true if the script cannot read a setting, so that a person must confirm the change.
pub(super) fn needs_confirmation(setting: &Setting, plan: &Plan) -> bool {
    matches!(
        setting,
        Setting::Other { .. }
            | Setting::Instance { .. }
            | Setting::Files { .. }
            | Setting::FilePaths(_)
            | Setting::Replica(_)
    ) && manual::command_to_read(setting, plan).is_none()
}

/// A change of one setting in one direction: forward, or as its undo.
pub(super) struct Transition<'a> {
    pub(super) setting: &'a Setting,
    pub(super) from: &'a Value,
    pub(super) to: &'a Value,
    pub(super) before: &'a LiveCluster,
    /// The simulated cluster after the transition.
    pub(super) then: &'a LiveCluster,
    pub(super) is_undo: bool,
}

pub(super) fn command_to_write(transition: &Transition<'_>, plan: &Plan, origin: &OriginV1) -> Call {
    let Transition { setting, from, to, before, then, is_undo } = *transition;
    let (text, is_removed) = (to.to_string(), *to == Value::None);
    let resource = |name: &str, command| find_object(Kind::Resource, name).pipe(command);
    match setting {
        // A drain would move a primary replica without asking whether the other one has caught up.
        Setting::Node(name)
            if (from, to) == (&Value::UP, &Value::PAUSED) && may_have_primary(before, name) =>
        {
            manual_task(&format!(
                "Check that all replicas are synchronized. Fail each availability group whose primary is \
                 {name} over in SQL Server. Then drain {name}: Suspend-ClusterNode with -Drain."
            ))
        }
        Setting::Node(name) => node_call(name, from, to),
        Setting::Role(name) if is_removed => {
            find_object(Kind::Role, name).pipe("Remove-ClusterGroup").switch("Force")
        }
        Setting::Role(name) => Call::of("Add-ClusterGroup").text("Name", name),
        Setting::Resource(name) => resource_call(name, transition),
        Setting::State(name) => resource(
            name,
            if *to == Value::ONLINE { "Start-ClusterResource" } else { "Stop-ClusterResource" },
        )
        .with("Wait", Argument::Number(180)),
        Setting::Owner(role) if has_availability_group(then, role) => {
            let without_replicas = || {
                format!(
                    "Fail the availability group of the role {role} over to {to}: \
                     ALTER AVAILABILITY GROUP ... FAILOVER, on that node."
                )
            };
            manual_task(&replicas::failover(role, transition).unwrap_or_else(without_replicas))
        }
        Setting::Replica(work) => {
            confirmation_call("Request-Confirmation", setting).text("Task", &replicas::task(work, transition))
        }
        Setting::Owner(role) => find_object(Kind::Role, role).pipe("Move-ClusterGroup").text("Node", &text),
        Setting::Name { kind, .. } => find_object(*kind, &from.to_string())
            .pipe("Set-Property")
            .text("Name", "Name")
            .text("Value", &text),
        Setting::Property(name, of) if of.id() == Key::Address => {
            addresses::subnet_changes(before, then, name)
                .iter()
                .fold(property_call(name, of, to), |call, (key, value)| {
                    call.text(if *key == Key::Network { "Network" } else { "Mask" }, value)
                })
        }
        Setting::Property(name, of) => property_call(name, of, to),
        Setting::PreferredOwners(role) => find_object(Kind::Role, role).pipe("Set-ClusterOwnerNode").with(
            "Owners",
            if to.names().is_empty() { Argument::Text(String::new()) } else { Argument::list(to.names()) },
        ),
        Setting::PossibleOwners(name) => {
            resource(name, "Set-ClusterOwnerNode").with("Owners", Argument::list(to.names()))
        }
        Setting::Dependencies(name) => {
            resource(name, "Set-ClusterResourceDependency").with("Dependency", dependency_expression(to))
        }
        Setting::Witness => witness_call(to),
        Setting::Checkpoint { resource: name, key } if is_removed => Call::of("Find-Checkpoint")
            .text("Name", name)
            .text("Key", key)
            .pipe("Remove-ClusterCheckpoint")
            .switch("Force"),
        Setting::Checkpoint { resource: name, key } => {
            resource(name, "Add-ClusterCheckpoint").text("RegistryCheckpoint", key)
        }
        Setting::StartType { node, service } if is_removed => {
            manual_task(&format!("Uninstall the service {service} on {node}."))
        }
        Setting::StartType { node, service } if *from == Value::None => {
            manual_task(&format!("Install the service {service} on {node}, and give it the start type {to}."))
        }
        Setting::StartType { node, service } => {
            service_call("Set-StartType", node, service).text("To", &text)
        }
        Setting::ServiceAccount { node, service } => {
            manual_task(&format!("Let the service {service} on {node} log on as {to}."))
        }
        Setting::Service { node, service } => {
            service_call("Set-ServiceState", node, service).text("To", &text)
        }
        Setting::RegistryValue { node, key, name } => match to {
            Value::Data(data) => registry_call("Set-Registry", node, key, name)
                .text("Type", data.type_name())
                .text("To", &data.text),
            _ => registry_call("Remove-Registry", node, key, name),
        },
        Setting::Folder(volume, path) => {
            path_call(if is_removed { "Remove-EmptyFolder" } else { "New-Folder" }, volume, path)
        }
        Setting::File(volume, path) => match to {
            Value::File(file) => path_call("Set-TextFile", volume, path)
                .text("Encoding", if file.is_utf16 { "Unicode" } else { "UTF8" })
                .with("Lines", Argument::list(file.text.lines().map(str::to_owned).collect())),
            _ => path_call("Remove-TextFile", volume, path),
        },
        Setting::Rights { volume, path, account } => path_call("Set-Right", volume, path)
            .text("Account", account)
            .text("Letters", if is_removed { "" } else { &text }),
        Setting::Update(node) => manual_task(&format!(
            "{} {} on {node}, restart it, and wait until the cluster shows it as Paused.",
            if is_removed { "Remove" } else { "Install" },
            origin.update.as_deref().unwrap_or("the updates")
        )),
        Setting::Other { .. } | Setting::Instance { .. } | Setting::Files { .. } | Setting::FilePaths(_) => {
            let task = manual::task(transition).unwrap_or_else(|| {
                let what = describe_section_changes(setting, origin, is_undo)
                    .unwrap_or_else(|| format!("{from} to {to}"));
                format!("{setting}: change {what}.")
            });
            match needs_confirmation(setting, plan) {
                true => confirmation_call("Request-Confirmation", setting).text("Task", &task),
                false => manual_task(&task),
            }
        }
    }
}

/// Describes only the differences within a section of the estate, because the whole section is too long to
/// print.
fn describe_section_changes(setting: &Setting, origin: &OriginV1, is_undo: bool) -> Option<String> {
    let Setting::Other { kind: Kind::Estate, key, .. } = setting else { return None };
    let (current, desired) = (origin.current.files(), origin.desired.as_ref()?.files());
    let files = |name: &str| {
        name.strip_prefix("desired/").map_or_else(|| current.read(name), |name| desired.read(name))
    };
    let all = settings::differences(&files, ESTATE_FILE, &format!("desired/{ESTATE_FILE}"));
    let own: Vec<String> = all
        .into_iter()
        .filter(|one| one.object.starts_with(key))
        .map(|one| {
            let [from, to] = if is_undo { [one.b, one.a] } else { [one.a, one.b] }
                .map(|value| value.unwrap_or_else(|| "none".to_owned()));
            format!(
                "{} from {from} to {to}",
                [one.object].into_iter().chain(one.key).collect::<Vec<_>>().join(", ")
            )
        })
        .collect();
    (!own.is_empty()).then(|| own.join("; "))
}

fn node_call(name: &str, from: &Value, to: &Value) -> Call {
    let piped = |command| find_object(Kind::Node, name).pipe(command);
    match (from, to) {
        (Value::None, _) => Call::of("Add-ClusterNode").text("Name", name).switch("NoStorage"),
        (_, Value::None) => piped("Remove-ClusterNode").switch("Force"),
        _ if *from == Value::DOWN => piped("Start-ClusterNode"),
        _ if *to == Value::DOWN => piped("Stop-ClusterNode"),
        _ if *to == Value::PAUSED => piped("Suspend-ClusterNode").switch("Drain").switch("Wait"),
        _ => piped("Resume-ClusterNode").text("Failback", "NoFailback"),
    }
}

fn resource_call(name: &str, transition: &Transition<'_>) -> Call {
    match (transition.from, transition.to) {
        (Value::Resource { .. }, Value::Resource { role, .. }) => {
            Call::of("Move-Resource").text("Name", name).text("Role", role)
        }
        (_, Value::Resource { kind, role }) if SCRIPTED_TYPES.contains(&kind.as_str()) => {
            find_object(Kind::Role, role)
                .pipe("Add-ClusterResource")
                .text("Name", name)
                .text("ResourceType", kind)
        }
        (_, Value::Resource { kind, role }) => {
            let volumes: String = transition
                .then
                .description()
                .mount_points(name)
                .iter()
                .flat_map(|volume| [" ".to_owned(), volume.to_uppercase()])
                .collect();
            manual_task(&format!(
                "Add the {kind}{volumes} to the role {role}, name its resource {name}, and leave it offline."
            ))
        }
        (Value::Resource { kind, .. }, _) if kind.starts_with("SQL Server") => {
            manual_task(&format!("Remove {name} with the tools of SQL Server."))
        }
        _ => find_object(Kind::Resource, name).pipe("Remove-ClusterResource").switch("Force"),
    }
}

fn property_call(name: &str, property: &Property, to: &Value) -> Call {
    let value = match to {
        Value::Number(number) => Argument::Number(*number),
        Value::Text(text) => Argument::Text(text.clone()),
        _ if property.is_list() => Argument::list(to.names()),
        _ => Argument::Text(String::new()),
    };
    let piped = |command| find_object(property.of, name).pipe(command);
    match property.name {
        "Address" => piped("Set-Address"),
        "DnsName" => piped("Set-DnsName"),
        name if property.is_private() => piped("Set-ClusterParameter").text("Name", name),
        name => piped("Set-Property").text("Name", name),
    }
    .with("Value", value)
}

/// Returns the argument that builds a dependency expression from resource names when the script runs.
fn dependency_expression(to: &Value) -> Argument {
    let parts = if let Value::Dependencies(parts) = to { parts.clone() } else { Vec::new() };
    let parts = parts
        .into_iter()
        .map(|mut any| if any.len() == 1 { Argument::Text(any.remove(0)) } else { Argument::list(any) });
    Argument::Call(Call::of("Join-Resource").with("All", Argument::List(parts.collect())))
}

/// Returns the call that sets the witness, using the parameter names that every Windows release accepts.
fn witness_call(to: &Value) -> Call {
    let quorum = Call::of("Set-ClusterQuorum");
    match to {
        Value::Witness(Witness::Disk, disk) => quorum.text("NodeAndDiskMajority", disk),
        Value::Witness(Witness::DiskOnly, disk) => quorum.text("DiskOnly", disk),
        Value::Witness(Witness::Share(path), name) => {
            Call::of("Set-ShareWitness").text("Path", path.as_deref().unwrap_or_default()).text("Name", name)
        }
        // This step is manual, because a plan must not contain the access key.
        Value::Witness(Witness::Cloud, name) => manual_task(&format!(
            "Run Set-ClusterQuorum -CloudWitness with your -AccountName and -AccessKey, and name its \
             resource {name}."
        )),
        _ => quorum.switch("NodeMajority"),
    }
}
