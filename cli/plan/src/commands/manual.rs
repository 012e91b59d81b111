//! Instructions for the changes that only a person can make, and the commands with which the script verifies
//! them.

use callboard_text::edits::{describe_edit, edits_of_section};
use callboard_text::phrases::to_sentence;
use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value, Volume};
use callboard_validator::words::resource_types::ResourceType;

use super::{SettingTransition, windows_service_call, with_planned_values};
use super::{directory, file_paths};
use crate::file::PowerShellCall;
use crate::planner::Plan;
use crate::planner::services::{engine_service_name, sql_instance_name};

/// Returns the command that verifies a manual change. If there is none, the person confirms the step.
pub(super) fn verification_call(setting: &Setting, plan: &Plan) -> Option<PowerShellCall> {
    match setting {
        Setting::InstanceSetupOnNode { node, resource } => Some(
            PowerShellCall::new("Read-Instance")
                .with_text("Node", node)
                .with_text("Instance", &sql_instance_name(&plan.final_cluster, resource)?),
        ),
        Setting::Other { name, .. } if setting.key() == Some(Key::SqlServiceAccount) => {
            let owners = plan.final_cluster.read(&Setting::PossibleOwners(name.clone())).names();
            let is_up = |node: &&String| {
                [&plan.initial_cluster, &plan.final_cluster]
                    .iter()
                    .all(|one| one.read(&Setting::Node((*node).clone())) == Value::UP)
            };
            let node = owners
                .iter()
                .find(is_up)
                .filter(|_| !plan.initial_cluster.read(setting).is_equivalent_to(&Value::None))?;
            let service = engine_service_name(&sql_instance_name(&plan.final_cluster, name)?);
            Some(with_planned_values(windows_service_call("Read-Account", node, &service), setting, plan))
        }
        _ => None,
    }
}

/// Returns the instruction for a change that only a person can make; `None` if no specific text exists for
/// it.
pub(super) fn manual_instruction(transition: &SettingTransition<'_>, plan: &Plan) -> Option<String> {
    let SettingTransition { setting, to, cluster_after: after, is_undo, .. } = *transition;
    Some(match setting {
        Setting::InstanceSetupOnNode { node, resource } if *to == Value::PRESENT => format!(
            "On {node}, run SQL Server Setup: Installation, Add node to a SQL Server failover cluster \
             (setup.exe /ACTION=AddNode), for {resource}. Then install the SQL Server updates that the \
             other nodes have."
        ),
        Setting::InstanceSetupOnNode { node, resource } => format!(
            "On {node}, run SQL Server Setup: Maintenance, Remove node from a SQL Server failover cluster \
             (setup.exe /ACTION=RemoveNode), for {resource}."
        ),
        Setting::SqlFilePathsUpdated(sql) => file_paths::instruction(sql, plan, is_undo),
        Setting::DirectoryTaskDone(task) => directory::instruction(task, transition),
        Setting::Other { kind: Kind::Network, name, .. } if setting.is_existence() => {
            network_instruction(name, after)
        }
        Setting::Other { kind: Kind::Estate, .. } => {
            let edits = edits_of_section(setting.key()?, transition.cluster_before, after);
            to_sentence(&edits.iter().map(describe_edit).reduce(|all, next| format!("{all}; {next}"))?)
        }
        Setting::DiskFilesMoved { from, to: targets, packages } => {
            let old = describe_disk(after, from);
            let new: Vec<String> = targets.iter().map(|disk| describe_disk(after, disk)).collect();
            let new = if new.is_empty() { "another place".to_owned() } else { new.join(" and ") };
            let (source, target) = if is_undo { (new, old) } else { (old, new) };
            let what = if is_undo { "the files that came from there" } else { "all files" };
            let mut sentences = vec![format!(
                "Move {what} from {source} to {target}, with their rights: copy them (robocopy /E \
                 /COPYALL), compare, and rename the originals."
            )];
            sentences.extend(packages.iter().filter(|[old, new]| old != new).map(|[old, new]| {
                let [source, target] = if is_undo { [new, old] } else { [old, new] };
                format!("The packages in {source} belong in {target}.")
            }));
            let written = files_written_to(targets, plan);
            if !is_undo && !written.is_empty() {
                sentences.push(format!("Do not overwrite {}, which the plan writes.", written.join(" or ")));
            }
            let [old_node, new_node] =
                [Some(from), targets.first()].map(|disk| after.owner(after.description().role_of(disk?)));
            if let Some((old_node, new_node)) = old_node.zip(new_node).filter(|(one, other)| one != other) {
                sentences.push(format!(
                    "{from} is online on {old_node}, and the other disk on {new_node}, so copy over the network."
                ));
            }
            sentences.push(
                "A disk without a drive letter gets a free one meanwhile. Change the shares, mount points and \
                 settings that name a path which goes away."
                    .to_owned(),
            );
            sentences.join(" ")
        }
        Setting::Other { kind: Kind::Resource, name, .. } => match setting.key()? {
            Key::Volumes if to.is_equivalent_to(&Value::None) => {
                format!(
                    "In Failover Cluster Manager, take the drive letter of {name} away, or give it a free \
                     one."
                )
            }
            Key::Volumes => format!(
                "In Failover Cluster Manager (Storage, Disks, Change Drive Letter), give {name} {to}.{}",
                if is_undo { file_paths::after_old_letter(name, plan) } else { String::new() }
            ),
            Key::TcpPort => {
                let port = if to.is_equivalent_to(&Value::None) {
                    "the port that Setup gave it".to_owned()
                } else {
                    format!("TCP port {to}")
                };
                format!(
                    "Bring {name} online, because the cluster reverts settings that change while it is offline. In \
                     SQL Server Configuration Manager on its node, give it {port}. Then take it offline again."
                )
            }
            Key::SqlServiceAccount => format!(
                "With all nodes up, open SQL Server Configuration Manager on the node that owns {name}, \
                 and let its service log on as {to}. Do not use services.msc. Move its SPNs to that \
                 account, unless the next step does. If {name} has come online by that, take it offline again."
            ),
            _ => return None,
        },
        _ => return None,
    })
}

fn network_instruction(name: &str, after: &LiveCluster) -> String {
    if !after.description().has(Kind::Network, name) {
        return format!(
            "On each node, disable the adapter in the network {name}. The cluster then drops the network."
        );
    }

    let subnet = after.subnet_of(name).unwrap_or_else(|| "the new subnet".to_owned());
    format!(
        "On {}, connect an adapter with an address in {subnet}. In Failover Cluster Manager, name the network that \
         appears {name}, and set its Role to {}.",
        after.nodes_of_network(name).join(", "),
        after.read(&Setting::from_key(name, Key::NetworkRole))
    )
}

/// Returns the instruction for removing the resource of a clustered instance, or of its Agent.
pub(super) fn instance_removal(name: &str, before: &LiveCluster) -> String {
    if ResourceType::named(before.description().type_of(name)) == ResourceType::SqlServerAgent {
        return format!(
            "In Failover Cluster Manager, remove the resource {name}. Only SQL Server Setup uninstalls its service."
        );
    }
    format!(
        "Remove {name} with SQL Server Setup: Maintenance, Remove node from a SQL Server failover cluster \
         (setup.exe /ACTION=RemoveNode). Run it on each passive node, and last on the owner."
    )
}

/// Returns the paths of the files that a plan writes to these disks.
fn files_written_to<'a>(disks: &[String], plan: &'a Plan) -> Vec<&'a str> {
    let files = plan.changed_settings.iter().filter_map(|setting| match setting {
        Setting::File(Volume::Disk(disk), path) if disks.contains(disk) => Some(path.as_str()),
        _ => None,
    });
    files.collect()
}

/// Formats a disk's name, followed by its drive letters and mount points in parentheses.
fn describe_disk(cluster: &LiveCluster, disk: &str) -> String {
    match &cluster.description().mount_points(disk)[..] {
        [] => disk.to_owned(),
        roots => format!("{disk} ({})", roots.join(", ").to_uppercase()),
    }
}
