//! For each kind of setting, the command of the script that reads it and the one that changes it.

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

/// The types whose resources are complete with the properties that an estate has. Others need a disk, a setup or a wizard.
const SCRIPTED_TYPES: [&str; 4] = ["Generic Service", "Generic Application", "IP Address", "Network Name"];

/// `-Name` of the cmdlets takes wildcards, so the script looks through the whole list.
fn find(kind: Kind, name: &str) -> Call {
    Call::of(match kind {
        Kind::Estate | Kind::Cluster | Kind::Quorum => return Call::of("Get-Cluster"),
        Kind::Network => "Find-Network",
        Kind::Node => "Find-Node",
        Kind::Role => "Find-Role",
        Kind::Resource => "Find-Resource",
    })
    .text("Name", name)
}

fn of_service(command: &'static str, node: &str, service: &str) -> Call {
    Call::of(command).text("Node", node).text("Service", service)
}

fn of_registry(command: &'static str, node: &str, key: &str, name: &str) -> Call {
    Call::of(command).text("Node", node).text("Key", key).text("Name", name)
}

fn of_path(command: &'static str, volume: &Volume, path: &str) -> Call {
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

pub(super) fn by_person(task: &str) -> Call {
    Call::of("Request-Person").text("Task", task)
}

fn of_confirmation(command: &'static str, setting: &Setting) -> Call {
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

/// Whether a node has a primary replica, or may have one for all that the estate tells.
fn may_have_primary(cluster: &LiveCluster, node: &str) -> bool {
    lacks_replicas(cluster)
        || roles_on(cluster, node).iter().any(|role| has_availability_group(cluster, role))
}

pub(super) fn reading(setting: &Setting, plan: &Plan, origin: &OriginV1) -> Call {
    let named = |command, name: &str| Call::of(command).text("Name", name);
    match setting {
        Setting::Node(name) => named("Read-Node", name),
        Setting::Role(name) => named("Read-Role", name),
        Setting::Resource(name) => named("Read-Resource", name),
        Setting::State(name) => named("Read-State", name),
        Setting::Owner(role) => named("Read-Owner", role),
        Setting::Property(name, property) => find(property.of, name)
            .pipe(if property.is_private() { "Read-Parameter" } else { "Read-Property" })
            .text("Name", property.name),
        Setting::PreferredOwners(role) => named("Read-PreferredOwner", role),
        Setting::PossibleOwners(name) => named("Read-PossibleOwner", name),
        Setting::Dependencies(name) => named("Read-Dependency", name),
        Setting::Witness => Call::of("Read-Witness"),
        Setting::Checkpoint { resource, key } => named("Read-Checkpoint", resource).text("Key", key),
        Setting::StartType { node, service } => of_service("Read-StartType", node, service),
        Setting::ServiceAccount { node, service } => of_service("Read-Account", node, service),
        Setting::Service { node, service } => {
            let all = plan.start.estate().resources.iter().chain(plan.end.estate().resources.iter());
            let running = all.filter(|one| matches!(&one.kind, ResourceKind::GenericService { service_name, .. } if same_name(service_name, service)));
            of_service("Read-Service", node, service)
                .with("Resources", Argument::list(running.map(|one| one.name.clone()).collect()))
        }
        Setting::RegistryValue { node, key, name } => of_registry("Read-Registry", node, key, name),
        Setting::Folder(volume, path) => of_path("Read-Folder", volume, path),
        Setting::File(volume, path) => of_path("Read-TextFile", volume, path),
        Setting::Rights { volume, path, account } => {
            of_path("Read-Right", volume, path).text("Account", account)
        }
        Setting::Update(node) => match &origin.update {
            Some(update) => Call::of("Read-Update").text("Node", node).text("Id", update),
            None => Call::of("Read-Restart")
                .text("Node", node)
                .text("Since", origin.since.as_deref().unwrap_or_default()),
        },
        Setting::Replica(_) => of_confirmation("Read-Confirmation", setting),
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
            manual::reading(setting, plan).unwrap_or_else(|| of_confirmation("Read-Confirmation", setting))
        }
    }
}

/// Whether the script has to take a person's word for a setting.
pub(super) fn needs_confirmation(setting: &Setting, plan: &Plan) -> bool {
    matches!(
        setting,
        Setting::Other { .. }
            | Setting::Instance { .. }
            | Setting::Files { .. }
            | Setting::FilePaths(_)
            | Setting::Replica(_)
    ) && manual::reading(setting, plan).is_none()
}

/// A change or its undo.
pub(super) struct Transition<'a> {
    pub(super) setting: &'a Setting,
    pub(super) from: &'a Value,
    pub(super) to: &'a Value,
    pub(super) before: &'a LiveCluster,
    /// The cluster when it is done.
    pub(super) then: &'a LiveCluster,
    pub(super) is_undo: bool,
}

pub(super) fn writing(transition: &Transition<'_>, plan: &Plan, origin: &OriginV1) -> Call {
    let Transition { setting, from, to, before, then, is_undo } = *transition;
    let (text, goes) = (to.to_string(), *to == Value::None);
    let resource = |name: &str, command| find(Kind::Resource, name).pipe(command);
    match setting {
        // A drain would move a primary replica without asking whether the other one has caught up.
        Setting::Node(name)
            if (from, to) == (&Value::UP, &Value::PAUSED)
                && may_have_primary(before, name) =>
        {
            by_person(&format!(
                "Check that all replicas are synchronized. Fail each availability group whose primary is {name} over in SQL Server. Then drain {name}: Suspend-ClusterNode with -Drain."
            ))
        }
        Setting::Node(name) => node(name, from, to),
        Setting::Role(name) if goes => find(Kind::Role, name).pipe("Remove-ClusterGroup").switch("Force"),
        Setting::Role(name) => Call::of("Add-ClusterGroup").text("Name", name),
        Setting::Resource(name) => existence(name, transition),
        Setting::State(name) => resource(
            name,
            if *to == Value::ONLINE { "Start-ClusterResource" } else { "Stop-ClusterResource" },
        )
        .with("Wait", Argument::Number(180)),
        Setting::Owner(role) if has_availability_group(then, role) => by_person(&replicas::failover(role, transition).unwrap_or_else(|| format!(
            "Fail the availability group of the role {role} over to {to}: ALTER AVAILABILITY GROUP ... FAILOVER, on that node."
        ))),
        Setting::Replica(work) => {
            of_confirmation("Request-Confirmation", setting).text("Task", &replicas::task(work, transition))
        }
        Setting::Owner(role) => find(Kind::Role, role).pipe("Move-ClusterGroup").text("Node", &text),
        Setting::Name { kind, .. } => {
            find(*kind, &from.to_string()).pipe("Set-Property").text("Name", "Name").text("Value", &text)
        }
        Setting::Property(name, of) if of.id() == Key::Address => addresses::companions(before, then, name)
            .iter()
            .fold(property(name, of, to), |call, (key, value)| {
                call.text(if *key == Key::Network { "Network" } else { "Mask" }, value)
            }),
        Setting::Property(name, of) => property(name, of, to),
        Setting::PreferredOwners(role) => find(Kind::Role, role).pipe("Set-ClusterOwnerNode").with(
            "Owners",
            if to.names().is_empty() { Argument::Text(String::new()) } else { Argument::list(to.names()) },
        ),
        Setting::PossibleOwners(name) => {
            resource(name, "Set-ClusterOwnerNode").with("Owners", Argument::list(to.names()))
        }
        Setting::Dependencies(name) => {
            let parts = if let Value::Dependencies(parts) = to { parts.clone() } else { Vec::new() };
            let parts = parts.into_iter().map(|mut any| {
                if any.len() == 1 { Argument::Text(any.remove(0)) } else { Argument::list(any) }
            });
            resource(name, "Set-ClusterResourceDependency").with(
                "Dependency",
                Argument::Call(Call::of("Join-Resource").with("All", Argument::List(parts.collect()))),
            )
        }
        Setting::Witness => witness(to),
        Setting::Checkpoint { resource: name, key } if goes => Call::of("Find-Checkpoint")
            .text("Name", name)
            .text("Key", key)
            .pipe("Remove-ClusterCheckpoint")
            .switch("Force"),
        Setting::Checkpoint { resource: name, key } => {
            resource(name, "Add-ClusterCheckpoint").text("RegistryCheckpoint", key)
        }
        Setting::StartType { node, service } if goes => {
            by_person(&format!("Uninstall the service {service} on {node}."))
        }
        Setting::StartType { node, service } if *from == Value::None => {
            by_person(&format!("Install the service {service} on {node}, and give it the start type {to}."))
        }
        Setting::StartType { node, service } => of_service("Set-StartType", node, service).text("To", &text),
        Setting::ServiceAccount { node, service } => {
            by_person(&format!("Let the service {service} on {node} log on as {to}."))
        }
        Setting::Service { node, service } => of_service("Set-ServiceState", node, service).text("To", &text),
        Setting::RegistryValue { node, key, name } => match to {
            Value::Data(data) => of_registry("Set-Registry", node, key, name)
                .text("Type", data.type_name())
                .text("To", &data.text),
            _ => of_registry("Remove-Registry", node, key, name),
        },
        Setting::Folder(volume, path) => {
            of_path(if goes { "Remove-EmptyFolder" } else { "New-Folder" }, volume, path)
        }
        Setting::File(volume, path) => match to {
            Value::File(file) => of_path("Set-TextFile", volume, path)
                .text("Encoding", if file.is_utf16 { "Unicode" } else { "UTF8" })
                .with("Lines", Argument::list(file.text.lines().map(str::to_owned).collect())),
            _ => of_path("Remove-TextFile", volume, path),
        },
        Setting::Rights { volume, path, account } => of_path("Set-Right", volume, path)
            .text("Account", account)
            .text("Letters", if goes { "" } else { &text }),
        Setting::Update(node) => by_person(&format!(
            "{} {} on {node}, restart it, and wait until the cluster shows it as Paused.",
            if goes { "Remove" } else { "Install" },
            origin.update.as_deref().unwrap_or("the updates")
        )),
        Setting::Other { .. } | Setting::Instance { .. } | Setting::Files { .. } | Setting::FilePaths(_) => {
            let task = manual::task(transition).unwrap_or_else(|| {
                let what =
                    what_differs(setting, origin, is_undo).unwrap_or_else(|| format!("{from} to {to}"));
                format!("{setting}: change {what}.")
            });
            match needs_confirmation(setting, plan) {
                true => of_confirmation("Request-Confirmation", setting).text("Task", &task),
                false => by_person(&task),
            }
        }
    }
}

/// A whole section of an estate is too long to read, so only its differences are named.
fn what_differs(setting: &Setting, origin: &OriginV1, is_undo: bool) -> Option<String> {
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

fn node(name: &str, from: &Value, to: &Value) -> Call {
    let piped = |command| find(Kind::Node, name).pipe(command);
    match (from, to) {
        (Value::None, _) => Call::of("Add-ClusterNode").text("Name", name).switch("NoStorage"),
        (_, Value::None) => piped("Remove-ClusterNode").switch("Force"),
        _ if *from == Value::DOWN => piped("Start-ClusterNode"),
        _ if *to == Value::DOWN => piped("Stop-ClusterNode"),
        _ if *to == Value::PAUSED => piped("Suspend-ClusterNode").switch("Drain").switch("Wait"),
        _ => piped("Resume-ClusterNode").text("Failback", "NoFailback"),
    }
}

fn existence(name: &str, transition: &Transition<'_>) -> Call {
    match (transition.from, transition.to) {
        (Value::Resource { .. }, Value::Resource { role, .. }) => {
            Call::of("Move-Resource").text("Name", name).text("Role", role)
        }
        (_, Value::Resource { kind, role }) if SCRIPTED_TYPES.contains(&kind.as_str()) => {
            find(Kind::Role, role).pipe("Add-ClusterResource").text("Name", name).text("ResourceType", kind)
        }
        (_, Value::Resource { kind, role }) => {
            let volumes: String = transition
                .then
                .description()
                .mount_points(name)
                .iter()
                .flat_map(|volume| [" ".to_owned(), volume.to_uppercase()])
                .collect();
            by_person(&format!(
                "Add the {kind}{volumes} to the role {role}, name its resource {name}, and leave it offline."
            ))
        }
        (Value::Resource { kind, .. }, _) if kind.starts_with("SQL Server") => {
            by_person(&format!("Remove {name} with the tools of SQL Server."))
        }
        _ => find(Kind::Resource, name).pipe("Remove-ClusterResource").switch("Force"),
    }
}

fn property(name: &str, property: &Property, to: &Value) -> Call {
    let value = match to {
        Value::Number(number) => Argument::Number(*number),
        Value::Text(text) => Argument::Text(text.clone()),
        _ if property.is_list() => Argument::list(to.names()),
        _ => Argument::Text(String::new()),
    };
    let piped = |command| find(property.of, name).pipe(command);
    match property.name {
        "Address" => piped("Set-Address"),
        "DnsName" => piped("Set-DnsName"),
        name if property.is_private() => piped("Set-ClusterParameter").text("Name", name),
        name => piped("Set-Property").text("Name", name),
    }
    .with("Value", value)
}

/// With the names of parameters that every release knows.
fn witness(to: &Value) -> Call {
    let quorum = Call::of("Set-ClusterQuorum");
    match to {
        Value::Witness(Witness::Disk, disk) => quorum.text("NodeAndDiskMajority", disk),
        Value::Witness(Witness::DiskOnly, disk) => quorum.text("DiskOnly", disk),
        Value::Witness(Witness::Share(path), name) => {
            Call::of("Set-ShareWitness").text("Path", path.as_deref().unwrap_or_default()).text("Name", name)
        }
        // A plan holds no secret.
        Value::Witness(Witness::Cloud, name) => by_person(&format!(
            "Run Set-ClusterQuorum -CloudWitness with your -AccountName and -AccessKey, and name its resource {name}."
        )),
        _ => quorum.switch("NodeMajority"),
    }
}
