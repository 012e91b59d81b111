//! Turns a simulated recovery into advice: its sentence, its commands, and the words that replay it.

mod commands;
pub(crate) mod fixes;
mod phrases;
mod present;
mod words;

use std::collections::BTreeSet;

use callboard_plan::advice::Proved;
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact::Gap;
use callboard_sim::impact::fix::Fix;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::model::server_object::Cost;
use callboard_sim::model::verb::{Action, Fault, StartKind};
use callboard_sim::verdict::recovery::{Path, Recovery, Step, Way};
use callboard_sim::working::{Condition, Defect};
use callboard_sim::world::Split;
use callboard_text::count_with_noun;
use callboard_text::fixes::describe;
use callboard_text::like_groups::Groups;
use callboard_text::line::{GROUP, Line};
use callboard_text::phrases::{display_host, join_list, quoted_name, singular_or_plural};
use callboard_text::side_effects::describe_gaps_with_harm;

use self::commands::Instruction;
use super::failure_causes::availability_group_of_role;
use super::wording::{format_nodes, format_resources, format_roles};
use crate::answer::phrases::packages::describe_unserved;
use crate::answer::{FixId, Priority, Prominence, Statement};
use crate::json::advice::{AdviceKindV1, AdviceV1, WayBackV1};
use crate::json::parts::{LabelV1, StepV1};

/// The most steps that the sentence of a recovery names. Its commands have all.
const MAX_NAMED_STEPS: usize = 5;

/// Returns a statement for each way of a recovery, and one about the roles that none brings back.
pub(crate) fn statements(estate: &Estate, recovery: &Recovery) -> Vec<Statement> {
    statements_with_pointer(estate, recovery, "add --show recovery")
}

/// `pointer` tells the reader how to see the steps that come later.
pub(crate) fn statements_with_pointer(estate: &Estate, recovery: &Recovery, pointer: &str) -> Vec<Statement> {
    if estate.is_known_only_without_quorum() && recovery.ways.is_empty() {
        return present::without_configuration(estate)
            .into_iter()
            .map(|one| one.claiming_next(Priority::Objection))
            .collect();
    }

    let ways = (0..recovery.ways.len()).flat_map(|at| {
        let lossless = fixes::before_loss(estate, &recovery.ways[at], label_of_way(at));
        lossless.into_iter().chain([describe_way(estate, recovery, at, pointer)])
    });
    let dead_end = dead_end(estate, &recovery.unrestored)
        .map(|clause| Statement::to_do(clause).claiming_next(Priority::Recover));
    // The cure for an outage comes before the cure for next time.
    let claim = if recovery.is_for_stated_outage { Priority::Objection } else { Priority::Recover };
    ways.map(|statement| statement.claiming_next(claim)).chain(dead_end).collect()
}

pub(crate) fn advice(estate: &Estate, recovery: &Recovery) -> Vec<AdviceV1> {
    statements(estate, recovery).iter().filter_map(Statement::to_advice).collect()
}

fn describe_way(estate: &Estate, recovery: &Recovery, at: usize, pointer: &str) -> Statement {
    const MAX_SHOWN_STEPS: usize = 6;
    let way = &recovery.ways[at];
    let is_present = recovery.is_for_stated_outage;
    let mut instructions = commands::of_recovery(estate, way);
    if is_present {
        instructions = present::frame(estate, way, instructions, at == 0);
    }
    let mut steps = commands::to_steps(&instructions);
    let has_commands = steps.iter().any(|step| !step.commands.is_empty());
    let mut fixes = fixes_in(estate, &way.path);
    if steps.len() > MAX_SHOWN_STEPS && !is_present {
        fixes.clear();
        let more = steps.split_off(MAX_SHOWN_STEPS - 1).len();
        steps.push(StepV1::new(format!("{more} more steps"), []).with_option("--show recovery"));
    }
    let label = label_of_way(at);
    let lead = introduce_way(estate, recovery, at);
    let outcome = describe_outcome(estate, recovery, way);
    let is_listed = has_commands || way.reunion.is_some();
    let action = if is_listed { "follow these steps".to_owned() } else { describe_steps(estate, &way.path) };

    let mut statement =
        Statement::proved(Proved::by_recovery(way), label, format!("{lead}{action}; {outcome}"));
    if is_listed {
        statement = statement.with_steps(steps).advising(fixes);
    }
    let mut remarks = if is_present { present::describe_data(estate, way) } else { Vec::new() };
    remarks.extend(describe_damage(estate, way));
    statement = statement.with_remarks(remarks);
    if let Some(back) = &way.way_back {
        statement = if is_present {
            let afterwards = format!("afterwards, {}", describe_afterwards(estate, &back.path));
            statement.with_terminal_remark(format!("{afterwards}; for these steps, {pointer}"), afterwards)
        } else {
            statement.with_terminal_remark(format!("for the failback steps, {pointer}"), String::new())
        };
    }
    statement.weighing(Prominence::First).with_advice(AdviceV1 {
        text: String::new(),
        kind: AdviceKindV1::Recovery,
        simulated: true,
        actions: words::of_path(estate, &way.path),
        restores: way.restores.iter().map(|role| estate.groups[*role].name.clone()).collect(),
        loses_data: way.loses_data,
        commands: instructions.iter().map(Instruction::to_json).collect(),
        way_back: way.way_back.as_ref().map(|back| WayBackV1 {
            actions: words::of_path(estate, &back.path),
            commands: commands::of_way_back(estate, way, back).iter().map(Instruction::to_json).collect(),
        }),
    })
}

/// Says what the copies with a lost database need. A restore there can save what a forced failover would lose.
fn describe_damage(estate: &Estate, way: &Way) -> Option<String> {
    let servers = BTreeSet::from_iter(
        present::damaged_copies(estate, way)
            .into_iter()
            .map(|one| display_host(&estate.replicas[one].server_name)),
    );
    let names = join_list(servers, "and");
    (!names.is_empty()).then(|| match way.loses_data {
        true => format!("a database on {names} is damaged: a restore there, with all log backups, can lose less; otherwise reseed it afterwards"),
        false => format!("a database on {names} is damaged, so restore or reseed it afterwards"),
    })
}

/// Sums up the return to the state before the failure.
fn describe_afterwards(estate: &Estate, path: &Path) -> String {
    let (mut joining, mut diverged) = (NodeSet::EMPTY, NodeSet::EMPTY);
    for step in &path.steps {
        for action in &step.actions {
            match *action {
                Action::NodeStart { node, how: StartKind::PreventQuorum } => {
                    joining = joining.union(NodeSet::of(node));
                }
                Action::ResumeReplica { node, .. }
                    if commands::rolled_back_replica(estate, &step.before, action).is_some() =>
                {
                    diverged = diverged.union(NodeSet::of(node));
                }
                _ => {}
            }
        }
    }
    let does = |wanted: fn(&Action) -> bool| path.actions().any(wanted);
    let parts = [
        (!joining.is_empty()).then(|| format!("start {} with -PreventQuorum", format_nodes(estate, joining))),
        (!diverged.is_empty()).then(|| format!("save the commits on {}", format_nodes(estate, diverged))),
        does(|action| matches!(action, Action::ResumeReplica { .. }))
            .then(|| "resume data movement".to_owned()),
        does(|action| matches!(action, Action::Failover { .. })).then(|| "fail back".to_owned()),
    ];
    let parts = Vec::from_iter(parts.into_iter().flatten());
    if parts.is_empty() { describe_steps(estate, path) } else { parts.join(", then ") }
}

fn introduce_way(estate: &Estate, recovery: &Recovery, at: usize) -> String {
    match recovery.ways[at].reunion {
        Some(reunion) if reunion.stops_forced_side => {
            format!("{}; to prevent that, ", describe_giving_way(estate, reunion.sides))
        }
        Some(reunion) if at == 0 => format!("{}, so ", describe_giving_way(estate, reunion.sides)),
        Some(reunion) => format!("to let {} give way, ", format_nodes(estate, reunion.sides.yielding)),
        None if is_last_resort(recovery, at) => "as a last resort, ".to_owned(),
        None => String::new(),
    }
}

/// Says which of two clusters stops when they reconnect (`wsfc:W-Q-23`).
pub(crate) fn describe_giving_way(estate: &Estate, sides: Split) -> String {
    let [forced, yielding] = [sides.forced, sides.yielding].map(|nodes| format_nodes(estate, nodes));
    if estate.cluster.windows.resolves_forced_partitions() {
        let give = singular_or_plural(sides.yielding.len() as usize, "gives", "give");
        format!("when the link returns, {yielding} {give} way to {forced} (event 5396)")
    } else {
        "when the link returns, neither side gives way on this version of Windows, and both clusters go on"
            .to_owned()
    }
}

fn fixes_in(estate: &Estate, path: &Path) -> BTreeSet<FixId> {
    let resumes = path.actions().filter_map(|action| {
        if let Action::Resume { node, .. } = action { Some(Fix::resume_node(estate, *node)) } else { None }
    });
    let fixes = path.steps.iter().filter_map(|step| step.fix.clone()).chain(resumes);
    FixId::of_all(estate, &Vec::from_iter(fixes))
}

fn label_of_way(at: usize) -> LabelV1 {
    if at == 0 { LabelV1::Recover } else { LabelV1::Or }
}

/// Returns true for a forced way without a repair that follows one with a repair, and for one that loses the data which
/// the first keeps.
fn is_last_resort(recovery: &Recovery, at: usize) -> bool {
    let path = &recovery.ways[at].path;
    recovery.ways[0].path.needs_repair() && !path.needs_repair() && path.uses_force()
        || recovery.ways[at].loses_data && !recovery.ways[0].loses_data
}

/// Returns what to do as one clause, without results and commands.
pub(crate) fn summary(estate: &Estate, recovery: &Recovery) -> String {
    let ways = recovery.ways.iter().enumerate().map(|(at, way)| {
        let lead = match at {
            0 => "",
            _ if is_last_resort(recovery, at) => "as a last resort, ",
            _ => "or ",
        };
        let price = describe_interruption(estate, way).map_or_default(|price| format!(" ({price})"));
        format!("{lead}{}{price}", describe_steps(estate, &way.path))
    });
    ways.chain(dead_end(estate, &recovery.unrestored)).collect::<Vec<_>>().join("; ")
}

fn describe_steps(estate: &Estate, path: &Path) -> String {
    let mut steps: Vec<String> = path
        .steps
        .iter()
        .map(|step| match &step.fix {
            Some(fix) => describe(estate, fix),
            None => phrases::describe(estate, &step.before, &step.actions),
        })
        .collect();
    if steps.len() > MAX_NAMED_STEPS {
        let more = steps.split_off(MAX_NAMED_STEPS - 1).len();
        steps.push(format!("take {}", count_with_noun(more, "more step")));
    }
    steps.join(", then ")
}

/// Says what a way leads to.
fn describe_outcome(estate: &Estate, recovery: &Recovery, way: &Way) -> String {
    let mut results = Vec::from_iter(way.reunion.map(|_| "there is then one cluster".to_owned()));
    if !way.restores.is_empty() {
        results.push(format!(
            "{} {}{} online{}",
            format_roles(estate, &way.restores),
            singular_or_plural(way.restores.len(), "is", "are"),
            if results.is_empty() { " then" } else { "" },
            describe_data(estate, way)
        ));
    }

    let mut clauses = vec![format!("{} (simulated)", results.join(", and "))];
    clauses.extend(describe_interruption(estate, way));
    for (role, condition) in &way.shortcomings {
        match condition {
            Condition::Unknown(failed) => {
                let is = singular_or_plural(failed.len(), "is", "are");
                clauses
                    .push(format!("this works only once {} {is} repaired", format_resources(estate, failed)));
            }
            Condition::Broken(defects) => {
                clauses.extend(defects.iter().filter_map(|one| describe_shortcoming(estate, *role, one)));
            }
            Condition::Works | Condition::Off => {}
        }
    }
    let mut unready = Vec::new();
    for group in way.restores.iter().filter_map(|role| estate.availability_group_in_role(*role)) {
        let primary = AvailabilityGroupView { estate, world: &way.path.end, group }.primary();
        let gaps = Gap::find(estate, primary, Cost::NotWorking);
        if !gaps.is_empty() {
            let template = format!("{GROUP} would not work yet, because {}", describe_gaps_with_harm(&gaps));
            unready.push(Line::clause(&estate.resources[group.resource].name, template));
        }
    }
    clauses.extend(Groups::of(estate).fold(unready));
    clauses.extend(describe_rest(estate, recovery, way));
    clauses.join("; ")
}

/// Returns `None` for a lockout, which is worded with the other objects that the primary lacks.
fn describe_shortcoming(estate: &Estate, role: GroupId, defect: &Defect) -> Option<String> {
    let reason = match defect {
        Defect::WrongConfiguration(service, _) => {
            return Some(format!(
                "{} would have the wrong configuration",
                format_resources(estate, &[*service])
            ));
        }
        Defect::Offline(_, resources) => {
            format!(
                "{} {} offline",
                format_resources(estate, resources),
                singular_or_plural(resources.len(), "stays", "stay")
            )
        }
        Defect::LogFull(_, log) => format!("the log of {} is full", quoted_name(&log.database)),
        Defect::DatabaseUnusable(_, database) => format!("database {} is not online", quoted_name(database)),
        Defect::PackagesUnserved(store) => describe_unserved(estate, *store),
        _ => return None,
    };
    Some(format!("{} would not work yet, because {reason}", format_roles(estate, &[role])))
}

fn describe_interruption(estate: &Estate, way: &Way) -> Option<String> {
    (!way.interrupts.is_empty())
        .then(|| format!("this interrupts {}", format_resources(estate, &way.interrupts)))
}

/// Returns the words about data that follow "online".
fn describe_data(estate: &Estate, way: &Way) -> &'static str {
    let does = |wanted: fn(&Action) -> bool| way.path.actions().any(wanted);
    if way.loses_data {
        ", but committed data can be lost"
    } else if way.path.gives_up_secondaries() {
        ", but a commit no longer waits for a second copy"
    } else if does(|action| matches!(action, Action::FaultEnds(Fault::DiskCorrupt(_)))) {
        ", but the corruption may have destroyed data"
    } else if way.path.steps.iter().any(|step| fails_over_to_unread_replica(estate, step)) {
        ", if that replica is synchronized"
    } else if way.restores.iter().any(|role| estate.availability_group_in_role(*role).is_some()) {
        " with no data loss"
    } else if does(|action| matches!(action, Action::Move { .. }))
        && way.restores.iter().any(|role| availability_group_of_role(estate, *role).is_some())
    {
        ", if that replica is synchronized"
    } else {
        ""
    }
}

fn fails_over_to_unread_replica(estate: &Estate, step: &Step) -> bool {
    step.actions.iter().any(|action| {
        let Action::Failover { availability_group, to: Some(node), .. } = *action else { return false };
        let replica = estate
            .availability_group(availability_group)
            .and_then(|group| estate.replica_able_to_run_on(group, node));
        replica.is_some_and(|one| step.before.replica(one).sync_state_is_unknown)
    })
}

/// Names the roles that only another way brings back.
fn describe_rest(estate: &Estate, recovery: &Recovery, way: &Way) -> Option<String> {
    let restorable = recovery.ways.iter().flat_map(|other| &other.restores);
    let rest: BTreeSet<&GroupId> = restorable.filter(|role| way.left_offline.contains(role)).collect();
    let stay = singular_or_plural(rest.len(), "stays", "stay");
    (!rest.is_empty()).then(|| format!("{} {stay} offline", format_roles(estate, rest)))
}

fn dead_end(estate: &Estate, roles: &[GroupId]) -> Option<String> {
    let (unlisted, others): (Vec<GroupId>, Vec<GroupId>) =
        roles.iter().partition(|role| is_down_without_replicas(estate, **role));

    let mut clauses = Vec::new();
    if !others.is_empty() {
        let names = format_roles(estate, &others);
        clauses.push(format!("fix the cause first: no simulated repair or restart brings {names} back"));
    }
    if !unlisted.is_empty() {
        let names = format_roles(estate, &unlisted);
        clauses.push(format!(
            "start SQL Server on the replicas of {names}, and collect again: none has answered, so no recovery is known"
        ));
    }
    (!clauses.is_empty()).then(|| clauses.join("; "))
}

/// Returns whether the estate shows the availability group of a role as down, without listing its replicas.
pub(crate) fn is_down_without_replicas(estate: &Estate, role: GroupId) -> bool {
    let mut members = estate.groups[role].resources.iter();
    members.any(|one| estate.is_group_without_replicas(*one) && !estate.resources[*one].starts_online)
}
