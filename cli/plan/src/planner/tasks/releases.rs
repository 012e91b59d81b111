//! Plan tasks that give one node after the other a new release of Windows or SQL Server.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::availability::upgrade::{UpgradeStep, rolling_upgrade};
use callboard_sim::model::availability_group::{ReplicaInstance, SSISDB};
use callboard_sim::model::ids::{NodeId, ReplicaId};
use callboard_sim::model::version::{SqlVersion, WindowsVersion};
use callboard_validator::change::{GroupOperation, Kind, Setting, Software, Value, Witness};
use callboard_validator::words::names::same_name;

use super::Milestone::PhaseDone;
use super::Task;
use super::groups::group_task;
use super::phases::{Sequence, has_fixed_owner};
use super::replicas::{failover_task, set_mode_task};
use crate::planner::differences::Differences;
use crate::planner::differences::releases::{is_clustered_sql, sql_release};
use crate::planner::differences::replicas::{availability_group_name, availability_groups, group_role_name};

/// The software that gets a new release in one pass over the nodes, with that release.
type Round<'a> = [(&'a Software, &'a Value)];

/// Appends a round for Windows and one for SQL Server. Windows goes first, unless its new release does not
/// support the old SQL Server.
pub(super) fn upgrade_nodes(sequence: &mut Sequence, differences: &Differences) {
    let leaving = upgrades_of_leaving_nodes(differences);
    let (windows, sql): (Vec<_>, Vec<_>) = differences
        .upgrades()
        .chain(leaving.iter().map(|(software, to)| (software, *to)))
        .filter(|(software, _)| software.node().is_some())
        .partition(|(software, _)| matches!(software, Software::Windows { .. }));
    let outlives_windows = |(software, _): &(&Software, &Value)| {
        let node = differences.desired.node(software.node()?).ok()?;
        let windows = differences.desired.estate().cluster.nodes[node].windows;
        Some(windows.supports(sql_release(&differences.current, software)?))
    };
    let rounds = if sql.iter().filter_map(outlives_windows).all(|fits| fits) {
        [windows, sql]
    } else {
        [sql, windows]
    };
    for round in rounds.iter().filter(|round| !round.is_empty()) {
        add_round(sequence, differences, round);
    }
}

/// Lists the upgrades of clustered instances on nodes that the plan replaces. Only Setup on the last old nodes moves
/// such an instance to the new version, and a new node can join only after that.
fn upgrades_of_leaving_nodes(differences: &Differences) -> Vec<(Software, &Value)> {
    let Differences { current, desired, .. } = differences;
    let upgrade = differences.upgrades().find(|(software, _)| is_clustered_sql(software));
    let Some((_, to)) = upgrade else { return Vec::new() };

    let mut nodes = current.description().names(Kind::Node);
    nodes.retain(|node| desired.node(node).is_err() && current.require_powered_on(node).is_ok());
    let clustered = nodes.iter().flat_map(|node| current.software_on(node)).filter(is_clustered_sql);
    clustered.map(|software| (software, to)).collect()
}

/// Follows Microsoft's order for availability groups (`ag:AG-100`) up to the last node.
fn add_round(sequence: &mut Sequence, differences: &Differences, round: &Round<'_>) {
    let start = sequence.cluster.clone();
    let is_due = |node: &String| round.iter().any(|(software, _)| software.node() == Some(node));
    let nodes: Vec<NodeId> =
        sequence.nodes_in_order().into_iter().filter(is_due).flat_map(|node| start.node(&node)).collect();
    let estate = start.estate();
    let mut steps = rolling_upgrade(estate, start.simulation().world(), &nodes);
    steps.truncate(
        steps.iter().rposition(|step| matches!(step, UpgradeStep::PatchNode(_))).map_or(0, |last| last + 1),
    );
    let group_of = |replica: ReplicaId| {
        availability_groups(&start)
            .find(|group| group.group.replicas.contains(&replica))
            .filter(|group| is_interrupted_by(*group, round))
    };
    // Setup upgrades the catalog of SSIS only while it is in no group. The last phase adds it again.
    let is_sql = round.iter().all(|(software, _)| matches!(software, Software::SqlServer { .. }));
    let with_catalog: Vec<_> = availability_groups(&start)
        .filter(|group| is_sql && is_interrupted_by(*group, round))
        .filter_map(|group| {
            Some((group, group.group.databases.iter().flatten().find(|name| same_name(name, SSISDB))?))
        })
        .collect();
    for (group, catalog) in &with_catalog {
        sequence.push(group_task(
            availability_group_name(*group),
            GroupOperation::RemoveDatabase((*catalog).clone()),
        ));
    }
    for step in steps {
        match step {
            UpgradeStep::SetReplicaMode(replica, to) => {
                group_of(replica)
                    .into_iter()
                    .for_each(|group| sequence.push(set_mode_task(group, replica, to)));
            }
            UpgradeStep::FailOver(replica) => {
                let Some(group) = group_of(replica) else { continue };
                sequence.push(failover_task(group, &estate.cluster.nodes[group.replica_node(replica)].name));
            }
            // The tasks of the node move the instance, or leave that to Setup.
            UpgradeStep::MoveClusteredInstance(..) => {}
            UpgradeStep::PatchNode(node) => {
                let name = &estate.cluster.nodes[node].name;
                for (software, to) in round.iter().filter(|(software, _)| software.node() == Some(name)) {
                    match software {
                        Software::Windows { .. } => upgrade_windows(sequence, differences, name, to),
                        _ => upgrade_sql_server(sequence, software, node, to),
                    }
                }
            }
        }
    }
    // The catalog has stayed on the old primary, and can join only from there.
    for (group, _) in with_catalog {
        let node = &estate.cluster.nodes[group.owner_node()].name;
        sequence.reach(&sequence.cluster.snapshot(), group_role_name(group), node);
    }
}

/// Returns true if the round stops an instance that has a replica of the group.
fn is_interrupted_by(group: AvailabilityGroupView<'_>, round: &Round<'_>) -> bool {
    let stops = |software: &Software, replica: ReplicaId| match (
        software,
        group.estate.stand_alone_instance(replica),
    ) {
        (Software::SqlServer { node, instance: Some(name) }, Some((host, instance))) => {
            same_name(node, &group.estate.cluster.nodes[host].name) && same_name(name, instance)
        }
        (Software::SqlServer { instance, .. }, _) => {
            instance.is_none()
                && matches!(group.estate.replicas[replica].instance, ReplicaInstance::Clustered(_))
        }
        _ => true,
    };
    round.iter().any(|(software, _)| group.group.replicas.iter().any(|replica| stops(software, *replica)))
}

fn upgrade_windows(sequence: &mut Sequence, differences: &Differences, node: &str, to: &Value) {
    // The script must know where a role is that a later step moves, so a drain may not choose its node.
    for role in sequence.cluster.description().names(Kind::Role) {
        let cluster = &sequence.cluster;
        let is_replica =
            |id| cluster.estate().replicas.iter().any(|one| one.instance == ReplicaInstance::Clustered(id));
        let hosts_replica = cluster
            .role(&role)
            .is_ok_and(|id| cluster.estate().groups[id].resources.iter().copied().any(is_replica));
        if cluster.owner(&role) == Some(node)
            && cluster.availability_group_in_role(&role).is_none()
            && (hosts_replica || has_fixed_owner(differences, &role))
        {
            sequence.move_role_off(&role, node);
        }
    }
    let (state, windows) = (Setting::Node(node.to_owned()), Software::Windows { node: node.to_owned() });
    let was = sequence.cluster.read(&state);
    if was == Value::UP {
        sequence.push(Task::new(format!("Drain {node}")).with_write(state.clone(), Value::PAUSED));
    }
    let title = format!("Install Windows Server {to} on {node}");
    sequence.push(Task::new(title).with_write(Setting::Release(windows), to.clone()));
    if was == Value::UP {
        sequence.push(Task::new(format!("Resume {node}")).with_write(state, was));
    }
}

fn upgrade_sql_server(sequence: &mut Sequence, software: &Software, node: NodeId, to: &Value) {
    let (cluster, Some(to)) = (sequence.cluster.clone(), SqlVersion::named(&to.to_string())) else {
        return;
    };
    let host = &cluster.estate().cluster.nodes[node].name;
    if is_clustered_sql(software) {
        for id in cluster.clustered_instances_on(node) {
            let role = &cluster.estate().groups[id].name;
            if cluster.owner(role) == Some(host) && cluster.setup_moves_instance_to(id, to).is_none() {
                sequence.move_role_off(role, host);
            }
        }
    }
    let what = match software {
        Software::SqlServer { instance: Some(name), .. } if !same_name(name, "MSSQLSERVER") => {
            format!(r"{host}\{name}")
        }
        _ => host.clone(),
    };
    let task = Task::new(format!("Install SQL Server {to} on {what}"));
    sequence.push(task.with_write(Setting::Release(software.clone()), Value::Text(to.to_string())));
}

/// Adds the task that raises the functional level. It has no way back, so it follows every task that does not
/// need the new level.
pub(super) fn with_functional_level(tasks: Vec<Task>, differences: &Differences) -> Vec<Task> {
    let setting = Setting::Release(Software::FunctionalLevel);
    let Some(to) = differences.desired_value(&setting) else { return tasks };
    let level = differences.current.estate().cluster.windows;
    let needs_level = |task: &Task| {
        task.writes.iter().any(|(setting, to, _)| match to {
            Value::Witness(Witness::Cloud, _) => level < WindowsVersion::Ws2016,
            _ => setting.key().is_some_and(|key| key.row().first_windows_release > Some(level)),
        })
    };
    let raise = Task::new(format!("Raise the functional level of the cluster to Windows Server {to}"))
        .with_write(setting, to.clone())
        .point_of_no_return(&format!("no node with Windows Server {level} can join the cluster again"))
        .requires(PhaseDone, "old level")
        .provides(PhaseDone, "new level");
    let ordered = tasks.into_iter().map(|task| match needs_level(&task) {
        true => task.requires(PhaseDone, "new level"),
        false => task.provides(PhaseDone, "old level"),
    });
    ordered.chain([raise]).collect()
}
