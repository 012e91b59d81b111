//! Turns a simulated recovery into advice: its sentence, its commands, and the words that replay it.

mod commands;
mod phrases;
mod words;

use std::collections::BTreeSet;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::verb::{Action, Fault};
use callboard_sim::verdict::recovery::{Path, Recovery, Step, Way};

use super::failure_causes::availability_group_of_role;
use super::impact::AssessedRun;
use super::wording::{format_resources, format_roles};
use super::{Answer, Priority, Urgency};
use crate::analysis::recovery::Workaround;
use crate::json::advice::{AdviceKindV1, AdviceV1, WayBackV1};
use crate::json::parts::{LabelV1, LineV1, StepV1};
use crate::text::phrases::{singular_or_plural, to_sentence};
use crate::text::{count_with_noun, printable};

/// The most steps that the sentence of a recovery names. Its commands have all.
const MAX_NAMED_STEPS: usize = 5;

impl AssessedRun<'_> {
    /// Adds the ways to bring back the roles that stay offline.
    pub(super) fn add_recovery(&self, answer: &mut Answer) {
        if let Some(recovery) = &self.ways_out.recovery {
            let advice = advice(self.estate(), recovery);
            show(answer, self.estate(), recovery, &advice);
            answer.offer_in_detail(Urgency::Recovery, advice);
        }
    }

    /// Adds the advice for failed commands, each with the workaround that it describes. It counts as simulated
    /// only if it leaves out none of the workarounds that were simulated together.
    pub(super) fn add_remedies(&self, answer: &mut Answer, remedies: Vec<(String, Option<Workaround>)>) {
        let proven = &self.ways_out.proven_workarounds;
        let is_complete = proven.iter().all(|one| remedies.iter().any(|(_, shown)| *shown == Some(*one)));
        let to_advice = |(text, workaround): (String, Option<Workaround>)| {
            if is_complete && workaround.is_some_and(|one| proven.contains(&one)) {
                AdviceV1 { simulated: true, ..AdviceV1::other(text) }
            } else {
                AdviceV1::untried(AdviceKindV1::Other, &text)
            }
        };
        answer.offer(Urgency::Step, remedies.into_iter().map(to_advice));
    }
}

/// Returns the advice for each way of a recovery, and a sentence about the roles that none brings back.
pub(super) fn advice(estate: &Estate, recovery: &Recovery) -> Vec<AdviceV1> {
    let ways = recovery.ways.iter().enumerate().map(|(at, way)| {
        let sentences = [
            Some(instruction(estate, recovery, at)),
            Some(describe_result(estate, way)),
            describe_rest(estate, recovery, way),
            only_failover(estate, way),
        ];
        AdviceV1 {
            text: sentences.into_iter().flatten().collect::<Vec<_>>().join(" "),
            kind: AdviceKindV1::Recovery,
            simulated: true,
            actions: words::of_path(estate, &way.path),
            restores: way.restores.iter().map(|role| estate.groups[*role].name.clone()).collect(),
            loses_data: way.loses_data,
            commands: commands::of_recovery(estate, way),
            way_back: way.way_back.as_ref().map(|back| WayBackV1 {
                actions: words::of_path(estate, &back.path),
                commands: commands::of_way_back(estate, way, back),
            }),
        }
    });
    ways.chain(dead_end(estate, &recovery.unrestored).map(AdviceV1::other)).collect()
}

/// Shows each way with its numbered steps, and proposes the first.
fn show(answer: &mut Answer, estate: &Estate, recovery: &Recovery, advice: &[AdviceV1]) {
    const MAX_SHOWN_STEPS: usize = 6;
    let mut lines = Vec::new();
    for (at, (way, advice)) in recovery.ways.iter().zip(advice).enumerate() {
        let mut steps: Vec<StepV1> = advice.commands.iter().map(StepV1::of_advice).collect();
        let has_commands = steps.iter().any(|step| !step.commands.is_empty());
        let rest = describe_rest(estate, recovery, way).map(|rest| format!(" {rest}")).unwrap_or_default();
        let result = format!("{}{rest}", describe_outcome(estate, way));
        let order = describe_steps(estate, &way.path);
        let label = if at == 0 { LabelV1::Recover } else { LabelV1::Or };
        if steps.len() > MAX_SHOWN_STEPS {
            let more = steps.split_off(MAX_SHOWN_STEPS - 1).len();
            steps.push(StepV1::new(format!("{more} more steps (--show recovery)"), []));
        }
        let lead = if is_last_resort(recovery, at) { "if you can't, " } else { "" };
        lines.push(if has_commands {
            LineV1::new(label, format!("{lead}after these steps {result}")).with_steps(steps)
        } else {
            LineV1::new(label, format!("{lead}{order}; then {result}"))
        });
        let more = if advice.way_back.is_some() { "; --show recovery has the way back" } else { "" };
        answer.layout.propose(Priority::Recover, LineV1::next(format!("if it happens, {order}{more}")));
    }
    if let Some(text) = dead_end(estate, &recovery.unrestored) {
        answer.layout.propose(Priority::Recover, LineV1::next(&text));
        answer.show(LineV1::new(LabelV1::ToDo, text));
    }
    answer.layout.show_ranked(0, lines);
}

/// Returns true for a way without a repair that follows one with a repair.
fn is_last_resort(recovery: &Recovery, at: usize) -> bool {
    recovery.ways[0].path.needs_repair() && !recovery.ways[at].path.needs_repair()
}

/// Returns what to do in a few words, without results and commands.
pub(super) fn summary(estate: &Estate, recovery: &Recovery) -> String {
    let ways = (0..recovery.ways.len()).map(|at| instruction(estate, recovery, at));
    ways.chain(dead_end(estate, &recovery.unrestored)).collect::<Vec<_>>().join(" ")
}

fn instruction(estate: &Estate, recovery: &Recovery, at: usize) -> String {
    let lead = match at {
        0 => "",
        _ if is_last_resort(recovery, at) => "if you can't, ",
        _ => "or ",
    };
    to_sentence(&format!("{lead}{}", describe_steps(estate, &recovery.ways[at].path)))
}

fn describe_steps(estate: &Estate, path: &Path) -> String {
    let mut steps: Vec<String> =
        path.steps.iter().map(|step| phrases::describe(estate, &step.before, &step.actions)).collect();
    if steps.len() > MAX_NAMED_STEPS {
        let more = steps.split_off(MAX_NAMED_STEPS - 1).len();
        steps.push(format!("take {}", count_with_noun(more, "more step")));
    }
    steps.join(", then ")
}

fn describe_result(estate: &Estate, way: &Way) -> String {
    let roles = format_roles(estate, &way.restores);
    let data = describe_data(estate, way);
    format!(
        "Simulated: {roles} {} then online{data}.{}",
        restored_verb(way),
        describe_misconfigured(estate, way)
    )
}

/// Says what a way leads to, for its line.
fn describe_outcome(estate: &Estate, way: &Way) -> String {
    let roles = format_roles(estate, &way.restores);
    let data = describe_data(estate, way);
    format!("{roles} {} online{data} (simulated).{}", restored_verb(way), describe_misconfigured(estate, way))
}

fn restored_verb(way: &Way) -> &'static str {
    singular_or_plural(way.restores.len(), "is", "are")
}

/// Returns the words about data that follow "online".
fn describe_data(estate: &Estate, way: &Way) -> &'static str {
    let does = |wanted: fn(&Action) -> bool| way.path.actions().any(wanted);
    if way.loses_data {
        ", but committed data can be lost"
    } else if does(|action| matches!(action, Action::Set(_))) {
        ", but a commit no longer waits for a second copy"
    } else if does(|action| matches!(action, Action::FaultEnds(Fault::DiskCorrupt(_)))) {
        "; what the damage has destroyed is unknown"
    } else if way.path.steps.iter().any(|step| fails_over_to_unread_replica(estate, step)) {
        ", if that replica is synchronized"
    } else if way.restores.iter().any(|role| estate.availability_group_in_role(*role).is_some()) {
        ", and no committed data is lost"
    } else if does(|action| matches!(action, Action::Move { .. }))
        && way.restores.iter().any(|role| availability_group_of_role(estate, *role).is_some())
    {
        ", if that replica is synchronized"
    } else {
        ""
    }
}

fn describe_misconfigured(estate: &Estate, way: &Way) -> String {
    match &way.misconfigured[..] {
        [] => String::new(),
        services => format!(" {} would have a wrong configuration.", format_resources(estate, services)),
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
    let rest: BTreeSet<&GroupId> = restorable.filter(|role| !way.restores.contains(role)).collect();
    let stay = singular_or_plural(rest.len(), "stays", "stay");
    (!rest.is_empty()).then(|| format!("{} {stay} offline.", format_roles(estate, rest)))
}

/// Returns the statement of a way's failover, if it has just one. It is the command that a reader looks for.
fn only_failover(estate: &Estate, way: &Way) -> Option<String> {
    let mut steps = way.path.steps.iter().filter(|step| matches!(step.actions[0], Action::Failover { .. }));
    let (step, None) = (steps.next()?, steps.next()) else { return None };
    let [failover] = &step.actions[..] else { return None };
    let (server, statement) = commands::for_action(estate, &step.before, failover)?;
    Some(format!("To fail over, run on {}: {statement}", printable(&server)))
}

fn dead_end(estate: &Estate, roles: &[GroupId]) -> Option<String> {
    (!roles.is_empty()).then(|| {
        format!(
            "Remove the cause first: callboard found no repair or start that brings {} back.",
            format_roles(estate, roles)
        )
    })
}
