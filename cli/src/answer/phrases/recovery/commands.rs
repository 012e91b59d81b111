//! The commands of a recovery, each with the server to run it on. The steps that Microsoft's procedure for a
//! forced recovery adds, and that the simulation does not need, stand between them and are marked.
//!
//! Sources: Microsoft, "WSFC disaster recovery through forced quorum", and "Perform a forced manual failover of
//! an Always On availability group".

use std::collections::BTreeMap;

use callboard_plan::fix_call;
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact::fix::Fix;
use callboard_sim::model::availability_group::{Replica, ReplicaInstance, ReplicaRole};
use callboard_sim::model::down_state::DownState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::{Service, StartType, instance_of_engine_service};
use callboard_sim::model::stall::Stall;
use callboard_sim::model::verb::{Action, ServiceTarget, SettingTarget, StartKind, StopKind};
use callboard_sim::verdict::recovery::{Path, Reunion, Way, WayBack};
use callboard_sim::working::Condition;
use callboard_sim::world::{Machine, World};
use callboard_text::like_groups::MIN_FOLDED_GROUPS;
use callboard_text::phrases::{natural_key, singular_or_plural, to_sentence};
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_text::{fixes, printable, tsql};
use callboard_validator::words::names::same_name;

use super::phrases;
use crate::answer::phrases::failure_causes::availability_group_of_role;
use crate::answer::phrases::wording::{format_node, format_nodes, format_resource, format_resources};
use crate::json::advice::AdviceCommandV1;
use crate::json::parts::{CommandV1, StepV1};

/// A server, and the command to run there.
pub(super) type Call = (String, String);

/// One step of a recovery.
pub(super) struct Instruction {
    clause: String,
    call: Option<Call>,
    is_simulated: bool,
    /// The clause for all groups that get the same command on the same server, if they are many.
    series: Option<String>,
}

impl Instruction {
    pub(super) fn to_json(&self) -> AdviceCommandV1 {
        let (server, command) = self.call.clone().unzip();
        AdviceCommandV1 { text: to_sentence(&self.clause), server, command, simulated: self.is_simulated }
    }

    /// Says so, if only a person can do it.
    pub(super) fn marked_if_manual(self) -> Instruction {
        let lead = if self.call.is_none() { "manual step: " } else { "" };
        Instruction { clause: format!("{lead}{}", self.clause), ..self }
    }

    /// Leaves it to the line above the steps to say that none was simulated.
    pub(super) fn without_mark(self) -> Instruction {
        Instruction { is_simulated: true, ..self }
    }

    fn to_step(&self) -> StepV1 {
        let mark = if self.is_simulated { "" } else { " (not simulated)" };
        match &self.call {
            Some((server, command)) => StepV1::new(
                format!("{}{mark}; run on {}", self.clause, printable(server)),
                [CommandV1::on_server(command)],
            ),
            None => StepV1::new(format!("{}{mark}", self.clause), []),
        }
    }
}

/// Returns the steps that an answer shows. A series is one step, and a long one shows only its first command.
pub(super) fn to_steps(instructions: &[Instruction]) -> Vec<StepV1> {
    const MAX_SHOWN_COMMANDS: usize = 6;
    let to_step = |alike: &[Instruction]| {
        let Instruction { series: Some(clause), call: Some((server, _)), .. } = &alike[0] else {
            return alike[0].to_step();
        };
        let clause = format!("{clause}; run on {}", printable(server));
        let commands =
            alike.iter().flat_map(|one| &one.call).map(|(_, command)| CommandV1::on_server(command));
        match alike.len() {
            ..=MAX_SHOWN_COMMANDS => StepV1::new(clause, commands),
            count => StepV1::new(format!("{clause}, for each of them"), commands.take(1))
                .with_option(&format!("--show recovery has all {count}")),
        }
    };
    instructions
        .chunk_by(|one, next| one.series.is_some() && one.series == next.series)
        .map(to_step)
        .collect()
}

pub(super) fn of_recovery(estate: &Estate, way: &Way) -> Vec<Instruction> {
    let mut commands = Vec::new();
    let absent = estate.cluster.all_nodes().difference(way.path.end.working_members());
    if let Some(reunion) = way.reunion {
        commands.extend(backups_before(estate, way, reunion));
    } else if (way.loses_data || way.path.forces_quorum() || way.path.forces_failover()) && !absent.is_empty()
    {
        let are = singular_or_plural(
            absent.len() as usize,
            "is down and clients cannot reach it",
            "are down and clients cannot reach them",
        );
        commands.push(unsimulated(
            &format!("prevent split brain: make sure {} {are}", format_nodes(estate, absent)),
            None,
        ));
    }

    // A repair takes long, so only the roles that others need come before the rest.
    let (first, mut last): (Vec<_>, Vec<_>) =
        failed_resources(way).partition(|(role, _)| is_provider(estate, *role));
    commands.extend(first.iter().map(|(_, failed)| repair(estate, failed)));
    // Without its replicas, a group may need any instance, also a clustered one.
    let unlisted = groups_down_without_replicas(estate, way);
    for role in unlisted.iter().filter(|_| !way.path.forces_quorum()) {
        if last.iter().all(|(other, _)| other != role) {
            last.push((*role, &[]));
        }
    }

    let mut path = way.path.clone();
    for step in &mut path.steps {
        step.actions.retain(|action| last.iter().all(|(role, _)| !starts(estate, action, *role)));
    }
    commands.extend(of_path(estate, &path, |world, action| {
        snapshot_before(estate, world, action)
            .or_else(|| cause_before(estate, world, action))
            .or_else(|| start_before(estate, world, action))
    }));
    if !unlisted.is_empty() {
        commands.extend(starts_of_silent_instances(estate));
    }
    for (role, failed) in last {
        commands.extend((!failed.is_empty()).then(|| repair(estate, failed)));
        let start = Action::OnlineGroup(role);
        let text = phrases::describe(estate, &way.path.end, std::slice::from_ref(&start));
        commands.push(simulated(&text, for_action(estate, &way.path.end, &start)));
    }
    if way.path.forces_quorum() {
        commands.extend(forced_failovers_of_unlisted_groups(estate, way));
        commands.extend(vote_changes(estate, way, false));
    }
    commands
}

/// Iterates over the roles of a way with resources that had failed for a reason which the estate does not show.
fn failed_resources(way: &Way) -> impl Iterator<Item = (GroupId, &[ResourceId])> {
    way.shortcomings.iter().filter_map(|(role, condition)| {
        if let Condition::Unknown(failed) = condition { Some((*role, &failed[..])) } else { None }
    })
}

/// Returns whether a role has a shared volume, or the instance of a replica.
fn is_provider(estate: &Estate, role: GroupId) -> bool {
    let has_instance = |replica: &Replica| matches!(replica.instance, ReplicaInstance::Clustered(one) if estate.resources[one].group == role);
    estate.shared_volume_of_role(role).is_some() || estate.replicas.iter().any(has_instance)
}

fn starts(estate: &Estate, action: &Action, role: GroupId) -> bool {
    *action == Action::OnlineGroup(role)
        || matches!(*action, Action::OnlineResource(one) if estate.resources[one].group == role)
}

pub(super) fn groups_down_without_replicas(estate: &Estate, way: &Way) -> Vec<GroupId> {
    way.restores.iter().copied().filter(|role| super::is_down_without_replicas(estate, *role)).collect()
}

/// Returns the starts of the instances that should run, and have not answered.
fn starts_of_silent_instances(estate: &Estate) -> Vec<Instruction> {
    let is_silent = |service: &Service| {
        let node = &estate.cluster.nodes[service.node];
        let Some(instance) = instance_of_engine_service(&service.name).filter(|_| node.starts_up) else {
            return false;
        };
        let server = if same_name(instance, &service.name) {
            node.name.clone()
        } else {
            format!("{}\\{instance}", node.name)
        };
        estate
            .import_warnings
            .iter()
            .filter_map(|warning| warning.server.as_ref())
            .any(|own| same_name(own, &server))
    };
    let stopped = estate
        .services
        .iter()
        .filter(|service| is_silent(service) && service.start_type == StartType::Automatic);
    stopped.map(|service| start_unless_running(estate, service, "that may be enough")).collect()
}

fn start_unless_running(estate: &Estate, service: &Service, remark: &str) -> Instruction {
    let text = format!("start SQL Server on {}, unless it runs; {remark}", format_node(estate, service.node));
    let command = format!("Start-Service -Name {}", literal(&service.name));
    unsimulated(&text, Some((estate.cluster.nodes[service.node].name.clone(), command)))
}

fn repair(estate: &Estate, failed: &[ResourceId]) -> Instruction {
    let rest = singular_or_plural(failed.len(), "has failed, and repair it", "have failed, and repair them");
    let text = format!(
        "find out why {} {rest}; `callboard explain` reads the cluster log",
        format_resources(estate, failed)
    );
    unsimulated(&text, None)
}

pub(super) fn of_way_back(estate: &Estate, way: &Way, back: &WayBack) -> Vec<Instruction> {
    let mut commands = of_path(estate, &back.path, |world, action| {
        snapshot_before(estate, world, action).or_else(|| wait_before(estate, world, action))
    });
    if !back.displaced.is_empty() {
        let text = format!(
            "find out why {} can't fail back: SQL Server refused it in the simulation",
            format_resources(estate, &back.displaced)
        );
        commands.push(unsimulated(&text, None));
    }
    if way.path.forces_quorum() {
        commands.extend(vote_changes(estate, way, true));
    }
    commands
}

pub(super) fn unsimulated(clause: &str, call: Option<Call>) -> Instruction {
    Instruction { clause: clause.to_owned(), call, is_simulated: false, series: None }
}

pub(super) fn simulated(text: &str, call: Option<Call>) -> Instruction {
    Instruction { is_simulated: true, ..unsimulated(text, call) }
}

/// Returns the commands of a path, each after the one that `precaution` has for it.
fn of_path(
    estate: &Estate,
    path: &Path,
    precaution: impl Fn(&World, &Action) -> Option<Instruction>,
) -> Vec<Instruction> {
    let mut commands = Vec::new();
    for step in &path.steps {
        if let Some(fix) = &step.fix {
            commands.push(simulated(&fixes::describe(estate, fix), fix_call(estate, fix)));
            continue;
        }
        let server = |action: &Action| for_action(estate, &step.before, action).map(|(server, _)| server);
        let mut actions = step.actions.clone();
        // The groups of one step do not wait for each other.
        let is_for_groups =
            actions.len() >= MIN_FOLDED_GROUPS && actions.iter().all(|one| group_of(estate, one).is_some());
        if is_for_groups {
            actions.sort_by_cached_key(|one| (server(one), group_of(estate, one).map(natural_key)));
        }
        for alike in actions
            .chunk_by(|one, next| is_for_groups && server(one).is_some() && server(one) == server(next))
        {
            let series =
                (alike.len() >= MIN_FOLDED_GROUPS).then(|| phrases::describe(estate, &step.before, alike));
            for action in alike {
                let text = phrases::describe(estate, &step.before, std::slice::from_ref(action));
                commands.extend(precaution(&step.before, action));
                commands.push(Instruction {
                    series: series.clone(),
                    ..simulated(&text, for_action(estate, &step.before, action))
                });
            }
        }
    }
    commands
}

/// Returns the name of the role that an action is done to, if that is an availability group.
fn group_of<'a>(estate: &'a Estate, action: &Action) -> Option<&'a str> {
    let role = match action.target().0 {
        Object::Group(role) => role,
        Object::Resource(resource) => estate.resources[resource].group,
        _ => return None,
    };
    estate.availability_group_in_role(role).map(|_| estate.groups[role].name.as_str())
}

/// Returns the command for an action in the state `world`; `None` for work that no command does.
fn for_action(estate: &Estate, world: &World, action: &Action) -> Option<Call> {
    let name = |node: NodeId| estate.cluster.nodes[node].name.clone();
    // A role that is offline can belong to a node that is down.
    let on_owner = |role, command| {
        let (owner, members) = (world.groups[role].owner, world.working_members());
        Some((name(members.iter().min_by_key(|node| *node != owner).unwrap_or(owner)), command))
    };
    let group_name = |group: ResourceId| &estate.resources[group].name;
    let instance = |replica: ReplicaId| estate.replicas[replica].server_name.clone();
    match *action {
        Action::NodeStart { node, how } => {
            let start = format!("Start-ClusterNode -Name {}", literal(&name(node)));
            let command = match how {
                StartKind::Normal if world.nodes[node].machine == Machine::Off => {
                    match DownState::of(estate, node) {
                        DownState::Quarantined => format!("{start} -ClearQuarantine"),
                        DownState::ClusterServiceStopped => start,
                        _ => return None,
                    }
                }
                StartKind::Normal => start,
                // The service may be waiting for quorum, and takes a switch only when it starts.
                StartKind::ForceQuorum => force_quorum(&name(node)),
                StartKind::PreventQuorum => format!("Stop-Service ClusSvc; {start} -PreventQuorum"),
                StartKind::ClearQuarantine => format!("{start} -ClearQuarantine"),
            };
            Some((name(node), command))
        }
        Action::NodeStop { node, how: StopKind::ClusterService } => {
            Some((name(node), "Stop-Service ClusSvc".to_owned()))
        }
        Action::Resume { node, .. } => fix_call(estate, &Fix::resume_node(estate, node)),
        Action::ServiceKill(target) => {
            let (node, service) = windows_service(estate, world, target)?;
            let process = format!(
                "(Get-CimInstance Win32_Service | Where-Object Name -eq {}).ProcessId",
                literal(&service)
            );
            Some((name(node), format!("Stop-Process -Force -Id {process}")))
        }
        Action::ServiceStart(target) => {
            let (node, service) = windows_service(estate, world, target)?;
            Some((name(node), format!("Start-Service -Name {}", literal(&service))))
        }
        Action::OnlineGroup(role) => {
            let usual = format!("Start-ClusterGroup -Name {}", literal(&estate.groups[role].name));
            on_owner(role, for_shared_volume(estate, role, "Start-ClusterResource").unwrap_or(usual))
        }
        Action::OnlineResource(one) => {
            let role = estate.resources[one].group;
            let usual = format!("Start-ClusterResource -Name {}", literal(&estate.resources[one].name));
            on_owner(role, for_shared_volume(estate, role, "Start-ClusterResource").unwrap_or(usual))
        }
        Action::Move { group: role, to } => match availability_group_of_role(estate, role).zip(to) {
            Some((group, to)) => Some((name(to), tsql::failover_statement(group_name(group)))),
            None => {
                let to = to.map_or_default(|to| format!(" -Node {}", literal(&name(to))));
                let usual = format!("Move-ClusterGroup -Name {}", literal(&estate.groups[role].name));
                on_owner(
                    role,
                    for_shared_volume(estate, role, "Move-ClusterSharedVolume").unwrap_or(usual) + &to,
                )
            }
        },
        Action::Failover { availability_group: group, to, allow_data_loss } => {
            let statement =
                if allow_data_loss { tsql::forced_failover_statement } else { tsql::failover_statement };
            Some((instance(replica_on(estate, world, group, to?)?), statement(group_name(group))))
        }
        Action::ResumeReplica { availability_group: group, node } => Some((
            instance(replica_on(estate, world, group, node)?),
            for_each_database(estate, group, tsql::resume_data_movement_statement),
        )),
        Action::ModifyReplica { availability_group: group, node, change } => {
            let (replica, (key, value)) =
                (instance(replica_on(estate, world, group, node)?), change.key_and_value());
            let statement = tsql::modify_replica_statement(group_name(group), &replica, key, value);
            Some((instance(world.availability_group(group).primary), statement))
        }
        Action::Set(ref setting) => {
            let SettingTarget::Resource(group) = setting.of else { return None };
            let statement = tsql::required_secondaries_statement(group_name(group), &setting.value);
            Some((instance(world.availability_group(group).primary), statement))
        }
        _ => None,
    }
}

pub(super) fn force_quorum(node: &str) -> String {
    format!("Stop-Service ClusSvc; Start-ClusterNode -Name {} -FixQuorum", literal(node))
}

/// Pipes the Cluster Shared Volume of a role to a cmdlet; `None` for any other role.
fn for_shared_volume(estate: &Estate, role: GroupId, cmdlet: &str) -> Option<String> {
    let volume = &estate.resources[estate.shared_volume_of_role(role)?];
    Some(format!("Get-ClusterSharedVolume -Name {} | {cmdlet}", literal(&volume.name)))
}

fn replica_on(estate: &Estate, world: &World, group: ResourceId, node: NodeId) -> Option<ReplicaId> {
    AvailabilityGroupView { estate, world, group: estate.availability_group(group)? }.replica_on_node(node)
}

/// Returns the node and the name of the Windows service behind a target, if the estate tells them.
fn windows_service(estate: &Estate, world: &World, target: ServiceTarget) -> Option<(NodeId, String)> {
    let resource = match target {
        ServiceTarget::Service(one) => {
            return Some((estate.services[one].node, estate.services[one].name.clone()));
        }
        ServiceTarget::Resource(resource) => resource,
    };
    let service = match &estate.resources[resource].kind {
        ResourceKind::GenericService { service_name, .. } => service_name.clone(),
        ResourceKind::SqlServer { instance_name, .. }
            if instance_name.eq_ignore_ascii_case("MSSQLSERVER") =>
        {
            instance_name.clone()
        }
        ResourceKind::SqlServer { instance_name, .. } => format!("MSSQL${instance_name}"),
        _ => return None,
    };
    Some((world.owner_of(estate, resource), service))
}

/// Joins a statement for each database of a group. If they were not read, it has a placeholder.
fn for_each_database(estate: &Estate, group: ResourceId, statement: fn(&str) -> String) -> String {
    match estate.availability_group(group).and_then(|group| group.databases.as_deref()) {
        Some(databases @ [_, ..]) => {
            databases.iter().map(|one| statement(one)).collect::<Vec<_>>().join("; ")
        }
        _ => statement("EACH DATABASE"),
    }
}

/// SQL Server suspends a database again unless the reason is gone, which the simulation does not know.
fn cause_before(estate: &Estate, world: &World, action: &Action) -> Option<Instruction> {
    let Action::ResumeReplica { availability_group: group, node } = *action else { return None };
    let replica = replica_on(estate, world, group, node)?;
    let has_other_cause = estate.stalls(replica).contains(&Stall::Suspended)
        && Fix::of_stall(estate, replica, Stall::Suspended).is_none();
    let text = format!(
        "correct the cause of the suspension, which the error log of {} gives",
        format_node(estate, node)
    );
    has_other_cause.then(|| unsimulated(&text, None))
}

/// The primary shows a stopped instance only as DISCONNECTED, and a failover to it would fail.
fn start_before(estate: &Estate, world: &World, action: &Action) -> Option<Instruction> {
    let Action::Failover { availability_group: group, to: Some(node), .. } = *action else { return None };
    let replica =
        replica_on(estate, world, group, node).filter(|one| estate.is_disconnected_without_reason(*one))?;
    let ReplicaInstance::StandAlone(service) = estate.replicas[replica].instance else { return None };
    Some(start_unless_running(estate, &estate.services[service], "it is DISCONNECTED"))
}

/// Returns the steps that save the commits of the side that gives way, while its databases are still open.
fn backups_before(estate: &Estate, way: &Way, reunion: Reunion) -> Vec<Instruction> {
    let world = way.path.steps.first().map_or(&way.path.end, |step| &step.before);
    let side = if reunion.stops_forced_side { reunion.sides.forced } else { reunion.sides.yielding };

    let mut backups: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for view in AvailabilityGroupView::all(estate, world) {
        for &replica in &view.group.replicas {
            if side.contains(view.replica_node(replica))
                && view.replica_role(replica) == Some(ReplicaRole::Primary)
            {
                let statements =
                    for_each_database(estate, view.group.resource, tsql::copy_only_backup_statement);
                backups.entry(&estate.replicas[replica].server_name).or_default().push(statements);
            }
        }
    }

    let mut steps = Vec::new();
    for (server, statements) in backups {
        let text = format!(
            "save the commits of {} first: stop its applications, and back up each database; fill in the folder",
            printable(server)
        );
        steps.push(unsimulated(&text, Some((server.to_owned(), statements.join("; ")))));
    }
    if steps.is_empty() && !reunion.stops_forced_side {
        let text = format!(
            "first stop the applications on {}, and back up what they wrote there",
            format_nodes(estate, side)
        );
        steps.push(unsimulated(&text, None));
    }
    steps
}

/// Returns the replica that loses commits by an action.
pub(super) fn rolled_back_replica(estate: &Estate, world: &World, action: &Action) -> Option<ReplicaId> {
    let Action::ResumeReplica { availability_group: group, node } = *action else { return None };
    replica_on(estate, world, group, node).filter(|one| world.replica(*one).has_diverged)
}

/// Returns the snapshot that keeps what the new primary lacks, if `action` would roll that back.
fn snapshot_before(estate: &Estate, world: &World, action: &Action) -> Option<Instruction> {
    let Action::ResumeReplica { availability_group: group, node } = *action else { return None };
    let replica = rolled_back_replica(estate, world, action)?;
    let text = format!(
        "save the commits on {} that the new primary lacks, because resuming rolls them back; fill in a name and a path for each data file",
        format_node(estate, node)
    );
    let server = estate.replicas[replica].server_name.clone();
    Some(unsimulated(&text, Some((server, for_each_database(estate, group, tsql::snapshot_statement)))))
}

/// Returns the wait that a planned failover needs on the way back. In the simulation, each step waits by itself.
fn wait_before(estate: &Estate, world: &World, action: &Action) -> Option<Instruction> {
    let Action::Failover { availability_group: group, to: Some(to), allow_data_loss: false } = *action else {
        return None;
    };
    let instance = |replica: ReplicaId| &estate.replicas[replica].server_name;
    let query = tsql::replica_health_query(&estate.resources[group].name);
    let text = format!("wait until each database is SYNCHRONIZED on {}", format_node(estate, to));
    Some(simulated(&text, Some((instance(world.availability_group(group).primary).clone(), query))))
}

/// Returns the forced failovers that SQL Server demands after forced quorum. Without their replicas, the
/// simulation brings such groups online by itself.
fn forced_failovers_of_unlisted_groups(estate: &Estate, way: &Way) -> Vec<Instruction> {
    let groups = way.restores.iter().filter_map(|role| availability_group_of_role(estate, *role));
    let failover = |group: ResourceId| {
        let owner = estate.cluster.nodes[way.path.end.owner_of(estate, group)].name.clone();
        let call = (owner, tsql::forced_failover_statement(&estate.resources[group].name));
        unsimulated(&format!("force a failover of {}", format_resource(estate, group)), Some(call))
    };
    groups.filter(|group| estate.availability_group(*group).is_none()).map(failover).collect()
}

/// Returns the changes that give the votes to the nodes of a forced cluster, or that undo this.
fn vote_changes(estate: &Estate, way: &Way, undoes: bool) -> Vec<Instruction> {
    let (nodes, members) = (&estate.cluster.nodes, way.path.end.working_members());
    let Some(server) = members.iter().next() else { return Vec::new() };
    let voters: NodeSet = nodes.ids().filter(|node| nodes[*node].node_weight).collect();
    let (from, to) = if undoes { (members, voters) } else { (voters, members) };
    let change = |changed: NodeSet, weight: u8| {
        let set =
            |node| format!("(Get-ClusterNode -Name {}).NodeWeight = {weight}", literal(&nodes[node].name));
        let names = format_nodes(estate, changed);
        let text = if weight == 1 {
            format!("give {names} a vote")
        } else {
            format!("remove the vote from {names}")
        };
        let command = changed.iter().map(set).collect::<Vec<_>>().join("; ");
        (!changed.is_empty()).then(|| unsimulated(&text, Some((nodes[server].name.clone(), command))))
    };
    [change(to.difference(from), 1), change(from.difference(to), 0)].into_iter().flatten().collect()
}
