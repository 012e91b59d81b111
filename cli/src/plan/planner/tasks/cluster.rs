//! Tasks for nodes, networks, roles and the witness.

use callboard_validator::change::{Kind, Setting, Value, Witness};

use super::Milestone::*;
use super::regrouping::visits;
use super::{Task, is_plain, setting_task};
use crate::plan::planner::differences::Differences;
use crate::plan::planner::step::Tie;

pub(super) fn additions(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
        let is_new = all.current.read(setting) == Value::None;
        tasks.push(match setting {
            Setting::Node(node) if is_new => Task::new(format!("Add the node {node}"))
                .set(setting.clone(), Value::UP)
                .set_all(all.wanted_of(Kind::Node, node, &is_plain), Tie::Creation)
                .gives(NodesAdded, ""),
            Setting::Node(node) if *to == Value::UP => {
                Task::new(format!("Bring {node} back")).set(setting.clone(), Value::UP).gives(NodesAdded, "")
            }
            Setting::Role(role) if is_new => {
                // Windows chooses the first owner, so the plan sets it at once.
                let node = visits(all, role).first().copied().or(all.desired.owner(role)).unwrap_or_default();
                Task::new(format!("Create the role {role} on {node}"))
                    .set(setting.clone(), to.clone())
                    .set_all(
                        vec![(Setting::Owner(role.clone()), Value::Text(node.to_owned()))],
                        Tie::Creation,
                    )
                    .set_all(all.wanted_of(Kind::Role, role, &is_plain), Tie::Creation)
                    .after(NodesAdded, "")
                    .gives(RoleCreated, role)
            }
            Setting::Other { kind, name, key: "" } => Task::new(format!(
                "{} the {} {name}",
                if is_new { "Connect" } else { "Disconnect" },
                kind.word()
            ))
            .set(setting.clone(), to.clone()),
            Setting::Other { .. } => Task::new(setting.to_string().replacen("The", "Change the", 1))
                .set(setting.clone(), to.clone()),
            Setting::Witness => witness(all, to),
            _ => continue,
        });
    }
    tasks
}

/// The resource of a share or a cloud witness comes and goes with the setting.
fn witness(all: &Differences<'_>, to: &Value) -> Task {
    let title =
        if *to == Value::None { "Remove the witness".to_owned() } else { format!("Make {to} the witness") };
    let mut task = Task::new(title).after(NodesAdded, "").gives(WitnessSet, "");
    if let Value::Witness(Witness::Share(_) | Witness::Cloud, old) = all.current.read(&Setting::Witness)
        && !all.stays(Kind::Resource, &old)
    {
        task = task.set_all(all.lost_with(Kind::Resource, &old), Tie::Removal).gives(Removed, &old);
    }
    task = task.set(Setting::Witness, to.clone());
    match to {
        Value::Witness(Witness::Disk | Witness::DiskOnly, disk) => task.after(Started, disk),
        Value::Witness(_, new) if !all.stays(Kind::Resource, new) => {
            task.set_all(all.wanted_of(Kind::Resource, new, &is_plain), Tie::Creation)
        }
        _ => task,
    }
}

pub(super) fn settings(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for kind in [Kind::Cluster, Kind::Network, Kind::Node, Kind::Role] {
        for name in all.desired.description().names(kind).iter().filter(|name| all.stays(kind, name)) {
            tasks.push(
                setting_task(name, all.wanted_of(kind, name, &is_plain))
                    .after(NodesAdded, "")
                    .gives(NodesFree, ""),
            );
        }
    }
    // One node gets its vote before another loses it.
    tasks.sort_by_key(|task| matches!(task.writes[..], [(Setting::Property(_, property), Value::Number(0), _)] if property.of == Kind::Node));
    tasks
}

/// Each role to where it is wanted, or back to where it was before it met another.
pub(super) fn moves(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for role in all.desired.description().names(Kind::Role) {
        let owner = Setting::Owner(role.clone());
        let back = || {
            visits(all, &role).first().and(all.current.owner(&role)).map(|node| Value::Text(node.to_owned()))
        };
        if let Some(node) = all.target(&owner).cloned().or_else(back) {
            tasks.push(
                Task::new(format!("Move the role {role} to {node}"))
                    .set(owner, node)
                    .after(RoleCreated, &role)
                    .after(RoleRegrouped, &role)
                    .gives(RolePlaced, &role)
                    .gives(NodesFree, ""),
            );
        }
    }
    tasks
}

pub(super) fn removals(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
        let task = match (setting, to) {
            (Setting::Role(role), Value::None) => Task::new(format!("Remove the role {role}"))
                .set_all(all.lost_with(Kind::Role, role), Tie::Removal)
                .after(RoleEmptied, role)
                .gives(NodesFree, ""),
            (Setting::Node(node), _) if *to != Value::UP => match to {
                Value::None => Task::new(format!("Evict the node {node}"))
                    .set_all(all.lost_with(Kind::Node, node), Tie::Removal),
                _ if *to == Value::PAUSED => Task::new(format!("Drain {node}")),
                _ => Task::new(format!("Stop the Cluster service on {node}")),
            }
            .after(NodesAdded, "")
            .after(NodesFree, "")
            .after(WitnessSet, ""),
            _ => continue,
        };
        tasks.push(task.set(setting.clone(), to.clone()));
    }
    tasks
}
