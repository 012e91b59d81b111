//! What a recovery adds when it is meant to be followed now: a look at the cluster before and after its steps, the data
//! at risk, and the steps for a node without quorum of whose cluster nothing else is known.

use callboard_plan::export_age::readings;
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet, ReplicaId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::verdict::recovery::Way;
use callboard_text::phrases::{display_host, name_few, quoted_name, singular_or_plural};
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_text::tsql;

use super::commands::{self, Instruction, simulated, unsimulated};
use crate::answer::phrases::wording::{format_node, format_nodes, format_resource, format_roles};
use crate::answer::{Prominence, Statement};
use crate::json::advice::{AdviceCommandV1, AdviceKindV1, AdviceV1};
use crate::json::parts::LabelV1;

const MAX_REMARKS: usize = 3;
const READ_STATE: &str =
    "Get-ClusterNode | Format-Table Name, State; Get-ClusterGroup | Format-Table Name, State, OwnerNode";
const READ_ADAPTERS: &str = "Get-ClusterNetworkInterface | Format-Table Node, Network, State";

/// Puts the steps of a way between a look at the present state and one at the result.
pub(super) fn frame(estate: &Estate, way: &Way, steps: Vec<Instruction>, is_first: bool) -> Vec<Instruction> {
    let start = way.path.steps.first().map_or(&way.path.end, |step| &step.before);
    let mut all = if is_first { read_state(estate, start.working_members()) } else { Vec::new() };
    all.extend(steps);

    let are = singular_or_plural(way.restores.len(), "is", "are");
    // Only a member shows that it is paused.
    let (unpaused, command) = match start.working_members() == way.path.end.working_members() {
        true => ("", "Get-ClusterGroup"),
        false => (" and no node is Paused", READ_STATE),
    };
    let roles = format_roles(estate, &way.restores);
    let mut check = format!("check that {roles} {are} Online{unpaused}; if not, run the collector again");
    // Once the majority is back, no export shows that quorum was forced.
    if groups_of(estate, way).next().is_some() && !way.path.forces_failover() {
        check += " (after error 41125, which follows forced quorum, only a forced failover helps)";
    }
    let member = way.path.end.working_members().iter().next();
    all.extend(member.map(|node| simulated(&check, Some(call(estate, node, command)))));
    all.into_iter().map(Instruction::marked_if_manual).collect()
}

fn call(estate: &Estate, node: NodeId, command: &str) -> commands::Call {
    (estate.cluster.nodes[node].name.clone(), command.to_owned())
}

/// A node without quorum can't tell whether the others run, so they are asked too.
fn read_state(estate: &Estate, members: NodeSet) -> Vec<Instruction> {
    let source = readings(estate).map(|one| one.time).max().map_or("your files".to_owned(), |time| {
        format!("the export of {}", time.strftime("%Y-%m-%d %H:%M UTC"))
    });
    if let Some(node) = members.iter().next() {
        // The query does not show adapters, and no role comes online behind a failed one.
        let has_failed = estate.cluster.networks.iter().any(|network| !network.failed_adapters.is_empty());
        let adapter = if has_failed { "" } else { " or an adapter has failed" };
        let text = format!(
            "read the present state; in {source}, {}; if that differs{adapter}, run the collector again",
            describe_nodes(estate)
        );
        return vec![simulated(&text, Some(call(estate, node, &format!("{READ_STATE}; {READ_ADAPTERS}"))))];
    }

    let server = if estate.is_known_only_without_quorum() {
        "every other node that answers"
    } else {
        "every node that answers"
    };
    let text = format!(
        "read the present state, which may differ from {source}; if a node lists the roles, the cluster runs there: stop here, and collect on that node"
    );
    vec![simulated(&text, Some((server.to_owned(), READ_STATE.to_owned())))]
}

/// Gives the states of the nodes as `Get-ClusterNode` would. The query does not show that a node is paused.
fn describe_nodes(estate: &Estate) -> String {
    let nodes = &estate.cluster.nodes;
    let down: NodeSet = nodes.ids().filter(|node| !nodes[*node].starts_up).collect();
    let paused: NodeSet =
        nodes.ids().filter(|node| nodes[*node].starts_up && nodes[*node].starts_paused).collect();
    let states = [(down, "Down"), (paused, "Paused")].into_iter().filter(|(set, _)| !set.is_empty());
    let mut parts = Vec::from_iter(states.map(|(set, state)| {
        format!(
            "{} {} {state}",
            format_nodes(estate, set),
            singular_or_plural(set.len() as usize, "is", "are")
        )
    }));
    if paused.is_empty() {
        parts.push(if down.is_empty() { "every node is Up" } else { "no node is Paused" }.to_owned());
    }
    parts.join(" and ")
}

/// Says which data a way can lose, and on which data it counts.
pub(super) fn describe_data(estate: &Estate, way: &Way) -> Vec<String> {
    let at_risk = way.path.incomplete_primaries().map(|replica| describe_risk(estate, replica));
    let mut clauses = Vec::from_iter(at_risk.take(MAX_REMARKS));
    let more = way.path.incomplete_primaries().count() - clauses.len();
    clauses.extend((more > 0).then(|| format!("the same holds for {more} more")));

    let unseen = groups_of(estate, way).filter(|view| is_primary_unseen(*view));
    let unseen: NodeSet = unseen.map(|view| view.replica_node(view.primary())).collect();
    clauses.extend(
        (!unseen.is_empty()).then(|| {
            format!("this assumes that the databases on {} are intact", format_nodes(estate, unseen))
        }),
    );

    let mut members = way.restores.iter().flat_map(|role| &estate.groups[*role].resources);
    if !estate.nodes_without_quorum().is_empty()
        && members.any(|one| estate.resources[*one].kind == ResourceKind::PhysicalDisk)
    {
        clauses.push(
            "no node without quorum shows the cluster's disks, so check first that the storage works"
                .to_owned(),
        );
    }

    let unlisted = commands::groups_down_without_replicas(estate, way);
    if !unlisted.is_empty() && way.path.needs_repair() {
        clauses.push(format!(
            "the replicas of {} were not collected, so these steps wait for every server that may be the primary; for a failover, add the result of `callboard import --query` from an instance that runs",
            format_roles(estate, &unlisted)
        ));
    }
    clauses
}

/// Returns whether the export could not show the databases of a primary, because its node was down or its instance stopped.
fn is_primary_unseen(view: AvailabilityGroupView<'_>) -> bool {
    let (estate, node) = (view.estate, view.replica_node(view.primary()));
    let has_answered = estate.cluster.nodes[node].starts_up || estate.nodes_without_quorum().contains(node);
    !has_answered || view.group.stopped_instances.contains(&view.primary())
}

/// Iterates over the availability groups that a way brings back, in the state at its end.
fn groups_of<'a>(estate: &'a Estate, way: &'a Way) -> impl Iterator<Item = AvailabilityGroupView<'a>> {
    let groups = way.restores.iter().filter_map(|role| estate.availability_group_in_role(*role));
    groups.map(|group| AvailabilityGroupView { estate, world: &way.path.end, group })
}

fn describe_risk(estate: &Estate, replica: ReplicaId) -> String {
    let group = estate.replicas[replica].availability_group;
    let databases =
        estate.availability_group(group).and_then(|group| group.databases.as_deref()).unwrap_or_default();
    let names = match databases {
        [] => format_resource(estate, group),
        _ => name_few(databases.iter().map(|name| quoted_name(name)).collect(), "and"),
    };
    let suspended = &estate.replicas[replica].suspended_databases;
    let age = match suspended.len() {
        0 => String::new(),
        count => format!(
            ", where {} {} suspended and may be far behind",
            name_few(suspended.iter().map(|name| quoted_name(name)).collect(), "and"),
            singular_or_plural(count, "is", "are")
        ),
    };
    format!(
        "at risk: the commits in {names} that had not reached {}{age}; only the old primary can tell how many",
        display_host(&estate.replicas[replica].server_name)
    )
}

/// Lists the replicas of the roles of a way whose databases it does not repair.
pub(super) fn damaged_copies(estate: &Estate, way: &Way) -> Vec<ReplicaId> {
    let damaged = groups_of(estate, way).flat_map(|view| {
        view.group.replicas.iter().copied().filter(move |one| view.has_damaged_database(*one))
    });
    damaged.collect()
}

/// Returns the ways for a cluster of which only nodes without quorum are known. Nothing can be simulated then.
pub(super) fn without_configuration(estate: &Estate) -> Vec<Statement> {
    let seen = estate.nodes_without_quorum();
    let Some(first) = seen.iter().next() else { return Vec::new() };
    let names = format_nodes(estate, seen);
    let collect = |node| {
        unsimulated(
            "check that the roles are Online; if not, run the collector again",
            Some(call(estate, node, "Get-ClusterGroup")),
        )
    };

    let mut waiting = read_state(estate, NodeSet::EMPTY);
    waiting.push(unsimulated(
        &format!("bring the other nodes and the witness back, and repair their network to {names}"),
        None,
    ));
    waiting.extend(seen.iter().map(|node| {
        let start = format!("Start-ClusterNode -Name {}", literal(&estate.cluster.nodes[node].name));
        unsimulated(
            &format!("start the Cluster service on {}, unless it runs", format_node(estate, node)),
            Some(call(estate, node, &start)),
        )
    }));
    waiting.push(collect(first));

    let replicas_on =
        |node| estate.replicas.ids().filter(move |one| estate.replica_nodes(*one).contains(node));
    let best = seen.iter().max_by_key(|node| {
        replicas_on(*node).filter(|one| estate.replicas[*one].modes.is_synchronous()).count()
    });
    let best = best.unwrap_or(first);
    let name = &estate.cluster.nodes[best].name;
    let mut forced = vec![
        unsimulated(
            "prevent split brain: make sure every other node is down and clients cannot reach it; if one runs, collect there too, since it may have more data",
            None,
        ),
        unsimulated(
            &format!("force quorum on {}", format_node(estate, best)),
            Some((name.clone(), commands::force_quorum(name))),
        ),
    ];
    let usable = Vec::from_iter(
        replicas_on(best).filter(|one| estate.replicas[*one].health.unusable_databases.is_empty()),
    );
    forced.extend(usable.iter().map(|one| {
        let replica = &estate.replicas[*one];
        let statement = tsql::forced_failover_statement(&estate.resources[replica.availability_group].name);
        let text = format!("force a failover of {}", format_resource(estate, replica.availability_group));
        unsimulated(&text, Some((replica.server_name.clone(), statement)))
    }));
    forced.push(collect(best));

    let afterwards = "afterwards, start the other nodes with -PreventQuorum, and save the commits on each replica before you resume it";
    let risks = usable.iter().take(MAX_REMARKS).map(|one| describe_risk(estate, *one));
    vec![
        state_untried(LabelV1::Recover, "follow these steps, which lose no data", waiting, false)
            .with_remarks([
                "for simulated steps, put an export from before the outage into the same folder".to_owned()
            ]),
        state_untried(
            LabelV1::Or,
            "as a last resort, follow these steps; committed data can be lost",
            forced,
            true,
        )
        .with_remarks(risks.chain([afterwards.to_owned()])),
    ]
}

/// None of the steps was simulated, which the clause says once.
fn state_untried(label: LabelV1, clause: &str, steps: Vec<Instruction>, loses_data: bool) -> Statement {
    let steps = Vec::from_iter(steps.into_iter().map(Instruction::marked_if_manual));
    let commands = steps.iter().map(|step| AdviceCommandV1 { simulated: false, ..step.to_json() }).collect();
    let shown = Vec::from_iter(steps.into_iter().map(Instruction::without_mark));
    Statement::new(label, format!("{clause} (not simulated)"))
        .weighing(Prominence::First)
        .with_steps(commands::to_steps(&shown))
        .with_advice(AdviceV1 { kind: AdviceKindV1::Recovery, loses_data, commands, ..AdviceV1::default() })
}
