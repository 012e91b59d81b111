//! Gives the simulated steps of a change plan their words and commands.

use std::collections::BTreeMap;

use callboard_sim::model::time::Millis;
use callboard_text::phrases::{display_duration, singular_or_plural};
use callboard_validator::change::{Kind, Setting, Value};
use callboard_validator::rule::RuleEffect;

use super::folds::name_setting;
use super::rollback::{self, Rollback};
use super::{Objectives, facts, join_with_and, procedure, reasons, seconds_rounded_up, sources, values};
use crate::commands::guide::Guide;
use crate::commands::{self, SettingTransition, by_hand, sql};
use crate::file::{
    ManualInstructionsV1, PlanChangeV1, PlanInputsV1, PowerShellCall, SideEffectV1, StepOutlineV1,
};
use crate::model::{ScriptChange, ScriptStep, StepProblem};
use crate::planner::rehearsal::checks::StateProblem;
use crate::planner::rehearsal::conditions::StepCondition;
use crate::planner::rehearsal::failures::{FailureResult, Recovery};
use crate::planner::step::{Lifecycle, PlanStep, SettingChange, owning_object, time_between};
use crate::planner::{Plan, SimulatedStep};

pub(super) fn script_steps(plan: &Plan, origin: &PlanInputsV1, objectives: &Objectives) -> Vec<ScriptStep> {
    let lasting = Vec::from_iter(plan.steps.last().into_iter().flat_map(|last| last.checks.problems()));
    let mut earlier = Vec::new();
    let mut steps = Vec::new();
    for (id, rehearsed) in (1..).zip(&plan.steps) {
        let new = Vec::from_iter(rehearsed.checks.problems().filter(|problem| !earlier.contains(problem)));
        let problems = rehearsed.checks.problems().map(|problem| StepProblem {
            sentence: describe_problem(problem, objectives),
            is_new: new.contains(&problem),
            lasts: lasting.contains(&problem),
        });
        steps.push(script_step(id, rehearsed, problems.collect(), plan, origin));
        earlier.extend(new);
    }
    steps
}

fn to_setting_transition(change: &SettingChange) -> SettingTransition<'_> {
    SettingTransition {
        setting: &change.setting,
        from: &change.from,
        to: &change.to,
        cluster_before: &change.cluster_before,
        cluster_after: &change.cluster_after,
        is_undo: false,
    }
}

fn script_step(
    id: usize,
    SimulatedStep { step, failures, conditions, .. }: &SimulatedStep,
    problems: Vec<StepProblem>,
    plan: &Plan,
    origin: &PlanInputsV1,
) -> ScriptStep {
    let changes: Vec<ScriptChange> =
        step.changes.iter().map(|change| script_change(change, step, plan, origin)).collect();
    let needs_person = |call: fn(&ScriptChange) -> &Option<PowerShellCall>| {
        changes.iter().flat_map(call).any(|call| call.manual_instruction().is_some())
    };
    let main =
        step.changes.iter().rfind(|change| change.lifecycle == Lifecycle::Kept).unwrap_or(step.last_change());
    let step_outages =
        || plan.noticed_outages().filter_map(|outage| Some((outage, *outage.time_per_step.get(&id)?)));
    let interrupted: BTreeMap<String, Millis> =
        step_outages().map(|(outage, time)| (outage.name.clone(), time)).collect();
    // No outage is timed for a service outside the cluster, but its clients lose their connection.
    let [stopped_before, stopped_after] =
        [step.cluster_before(), step.cluster_after()].map(|cluster| procedure::stopped_ssis(plan, cluster));
    let stopped_ssis =
        stopped_after.iter().find(|one| interrupted.is_empty() && !stopped_before.contains(one)).cloned();
    let readers = reasons::readers::interrupted_by(&plan.safety_gate, id).filter(|_| interrupted.is_empty());
    let disconnected = stopped_ssis.or(readers);
    let is_restarting = !stopped_before.is_empty() || !stopped_after.is_empty();
    let nothing = if is_restarting { "nothing but SSIS" } else { "nothing" };
    let mut sources: Vec<_> = step
        .changes
        .iter()
        .filter(|change| change.lifecycle == Lifecycle::Kept)
        .flat_map(sources::documentation_links)
        .collect();
    sources.dedup();
    let no_way_back = match step.changes.iter().any(|change| is_old_value_unknown(change, plan)) {
        _ if step.point_of_no_return.is_some() => step.point_of_no_return.clone(),
        true => Some("the old value was not collected".to_owned()),
        false => failures.undo_outage_times.as_ref().err().map(ToString::to_string),
    };
    let closes_port = step_outages().any(|(outage, _)| outage.closed_port.is_some());
    let is_timed = !step.is_open_ended() && !step.copies_packages() && !closes_port;
    let describe = |interrupted: &BTreeMap<String, Millis>| match !is_timed && !interrupted.is_empty() {
        true => format!("{} (no fixed time)", join_with_and(interrupted.keys())),
        false => describe_outages(interrupted),
    };
    // Unless the step itself stops the cluster's own name, that name only moves.
    let noticed = |times: &BTreeMap<String, Millis>| {
        let mut times = times.clone();
        times.retain(|name, _| !plan.workloads.is_cluster_name(name) || interrupted.contains_key(name));
        times
    };
    let undo_interrupts = failures.undo_outage_times.as_ref().is_ok_and(|times| !noticed(times).is_empty());
    let undone = failures
        .undo_outage_times
        .iter()
        .filter(|_| no_way_back.is_none() && !plan.is_on_way_back(id))
        .map(noticed)
        .map(|interrupted| if interrupted.is_empty() { nothing.to_owned() } else { describe(&interrupted) })
        .map(|what| format!("Rollback simulated: it interrupts {what}."));
    let results =
        failures.results.iter().map(|one| describe_failure(one, &noticed(&one.outage_times), nothing));
    let results = Vec::from_iter(results.chain(undone));
    let facts = |all: &[StepCondition]| {
        Vec::from_iter(all.iter().map(|one| facts::script_condition(one, plan, origin)))
    };
    let (undo_summary, is_undo_manual) = if no_way_back.is_some() {
        ("no rollback".to_owned(), false)
    } else if plan.is_on_way_back(id) {
        ("finish the plan".to_owned(), false)
    } else {
        (undo_summary(main, step, plan, origin), needs_person(|change| &change.undo))
    };
    let downtime = interrupted.values().copied().max().filter(|_| is_timed);
    let stored = StepOutlineV1 {
        id,
        title: match (&main.setting, &origin.update) {
            (Setting::Update(node), Some(update)) => format!("Install {update} on {node} and restart"),
            _ => step.title.clone(),
        },
        phase: None,
        documented: Vec::new(),
        who: if needs_person(|change| &change.make) { "person" } else { "script" },
        simulated: step.is_simulated,
        sources,
        run_on: execution_location(main),
        seconds: seconds_rounded_up(time_between(step.cluster_before(), step.cluster_after())),
        interruption: match (step.is_simulated, interrupted.is_empty()) {
            (true, _) => disconnected.clone().unwrap_or_else(|| describe(&interrupted)),
            (false, true) => "not simulated".to_owned(),
            (false, false) => format!("{}; the rest is not simulated", describe(&interrupted)),
        },
        interrupts: interrupted.into_keys().chain(disconnected).collect(),
        undo: format!("{undo_summary}{}", if is_undo_manual { ", by hand" } else { "" }),
        now: describe_state_after_step(id, plan),
        risk: Guide::of_change(&to_setting_transition(
            step.changes
                .iter()
                .rfind(|change| matches!(change.setting, Setting::Rights { .. }))
                .unwrap_or(main),
        ))
        .risk,
        checks: problems.iter().map(|problem| problem.sentence.clone()).collect(),
        failures: match step.is_simulated {
            true => results,
            false => vec!["The step, its failures and its rollback are not simulated.".to_owned()],
        },
        no_way_back,
        not_restored: step
            .changes
            .iter()
            .filter_map(|change| rollback::loss(change, plan))
            .flat_map(|loss| loss.things)
            .collect(),
        stays_done: failures.is_undo_useless || plan.is_on_way_back(id),
        point_of_no_return: step.point_of_no_return.is_some(),
        open_ended: step.is_open_ended(),
    };

    ScriptStep {
        stored,
        problems,
        downtime,
        undo_summary,
        undo_interrupts,
        is_on_way_back: plan.is_on_way_back(id),
        copies_packages: step.copies_packages(),
        requires: facts(&conditions.preconditions),
        undo_requires: facts(&conditions.undo_preconditions),
        results: facts::update_confirmation(step, origin)
            .into_iter()
            .chain(conditions.postconditions.iter().map(|one| facts::script_result(one, plan, origin)))
            .collect(),
        changes,
    }
}

fn describe_problem(problem: StateProblem<'_>, objectives: &Objectives) -> String {
    match problem {
        // The message of such a rule speaks of the end of a script, and a later step may start the resource.
        StateProblem::Error(finding) if finding.effect() == RuleEffect::Offline => {
            format!("Error {}: `{}` is not online.", finding.code, finding.object)
        }
        StateProblem::Error(finding) => format!("Error {}: {}.", finding.code, finding.message),
        StateProblem::BrokenPromise(promise) => {
            format!("A recovery objective is missed: {}.", objectives.describe(promise))
        }
        StateProblem::Refusal(refusal) => format!("{refusal}."),
    }
}

/// Returns where a step must be run, judged by its main change: `any-node`, `node:NAME` or `owner-of:ROLE`.
fn execution_location(main: &SettingChange) -> String {
    match (&main.setting, owning_object(&main.setting), main.role()) {
        (Setting::Node(_) | Setting::Property(..) | Setting::ObjectName { .. }, ..) => "any-node".to_owned(),
        (_, (Kind::Node, node), _) => format!("node:{node}"),
        (
            Setting::Folder(..) | Setting::File(..) | Setting::Rights { .. } | Setting::DiskFilesMoved { .. },
            _,
            Some(role),
        ) => {
            format!("owner-of:{role}")
        }
        _ => "any-node".to_owned(),
    }
}

/// Describes the cluster after step `id`: offline resources and services, paused nodes and quorum votes.
fn describe_state_after_step(id: usize, plan: &Plan) -> String {
    let SimulatedStep { step, checks, .. } = &plan.steps[id - 1];
    let mut offline = plan.workloads.offline(step.cluster_after());
    if offline.is_empty() {
        offline = plan.workloads.offline_with_auxiliary(step.cluster_after());
    }
    offline.extend(procedure::stopped_ssis(plan, step.cluster_after()));
    let is_all_simulated = plan.steps[..id].iter().all(|earlier| earlier.step.is_simulated);
    let cut_off = super::side_effects::describe_clients_cut_off(plan, id);
    let [held, votes, needed] = checks.quorum_votes;
    format!(
        "{}{}{cut_off} The cluster has {held} of {votes} votes, and needs {needed}.",
        if offline.is_empty() && !is_all_simulated {
            "What is interrupted was not simulated.".to_owned()
        } else if offline.is_empty() {
            "Nothing is offline.".to_owned()
        } else {
            format!(
                "{} {} offline.",
                join_with_and(offline.iter().cloned()),
                singular_or_plural(offline.len(), "is", "are")
            )
        },
        step.cluster_after()
            .description()
            .names(Kind::Node)
            .into_iter()
            .filter(|node| step.cluster_after().read(&Setting::Node(node.clone())) == Value::PAUSED)
            .flat_map(|node| [" ".to_owned(), node, " is paused.".to_owned()])
            .collect::<String>()
    )
}

fn is_old_value_unknown(change: &SettingChange, plan: &Plan) -> bool {
    plan.safety_gate
        .settings_with_unknown_value
        .iter()
        .any(|unread| unread.identity() == change.setting.identity())
}

fn describe_outages(interrupted: &BTreeMap<String, Millis>) -> String {
    if interrupted.is_empty() {
        return "nothing".to_owned();
    }
    join_with_and(interrupted.iter().map(|(name, time)| format!("{name} ({})", display_duration(*time))))
}

/// `nothing` is the subject for a failure that interrupts no role.
fn describe_failure(failure: &FailureResult, outages: &BTreeMap<String, Millis>, nothing: &str) -> String {
    let mut results = Vec::new();
    if !outages.is_empty() {
        results.push(format!("it interrupts {}", describe_outages(outages)));
    }
    if !failure.offline_regardless.is_empty() {
        results.push(format!(
            "it leaves {} offline, as it would today",
            join_with_and(failure.offline_regardless.iter().cloned())
        ));
    }
    if !failure.offline_due_to_plan.is_empty() {
        results.push(format!(
            "it leaves {} offline{}",
            join_with_and(failure.offline_due_to_plan.iter().cloned()),
            match failure.recovery {
                Some(Recovery::BringOnline) => " until you bring it online, if need be on another node",
                Some(Recovery::ContinuePlan) => " until you do the remaining steps that can be done",
                Some(Recovery::UndoSteps) => " until you roll back as far as possible, and bring it online",
                Some(Recovery::Failover) => " until you fail it over in SQL Server",
                Some(Recovery::ForcedFailover) => " until the node is back; a forced failover can lose data",
                None => ", whether you continue or roll back",
            }
        ));
    }
    format!(
        "If {}, {}.",
        reasons::describe_failure_event(&failure.failure),
        if results.is_empty() { format!("{nothing} is interrupted") } else { results.join("; ") }
    )
}

fn undo_summary(main: &SettingChange, step: &PlanStep, plan: &Plan, origin: &PlanInputsV1) -> String {
    match (&main.setting, &origin.update) {
        (Setting::Property(..), _) if step.changes.len() > 1 => "the old values".to_owned(),
        (Setting::Update(_), Some(update)) => format!("uninstall {update}"),
        _ => Rollback::of(main, plan).summary,
    }
}

fn script_change(
    change: &SettingChange,
    step: &PlanStep,
    plan: &Plan,
    origin: &PlanInputsV1,
) -> ScriptChange {
    let (setting, is_simulated) = (&change.setting, step.is_simulated);
    let is_readable = |setting: &Setting| !commands::needs_confirmation(setting, plan);
    let (from, to) = match is_readable(setting) {
        true if is_old_value_unknown(change, plan) => (&Value::Unknown, &change.to),
        true => (&change.from, &change.to),
        false => (&Value::None, &Value::DONE),
    };
    let commands = |transition: SettingTransition<'_>| {
        let mut call = commands::write_setting_call(&transition, plan, origin);
        let copy = match setting {
            Setting::PackagesCopied(moved) if moved.is_scripted => {
                Some(commands::packages::describe_scripted(moved, transition.is_undo, plan))
            }
            _ => None,
        };
        let command = (copy.is_none() && call.manual_instruction().is_none())
            .then(|| by_hand::console_write_command(&transition, &call));
        if !is_simulated && command.is_some() {
            let SettingTransition { from, to, .. } = transition;
            call = commands::manual_task_call(&format!(
                "Find out what this interrupts, then do it: {setting}, from {from} to {to}."
            ));
        }
        let task = call.manual_instruction().map(str::to_owned).or(copy);
        let work = sql::work_of(&transition).unwrap_or_default();
        let menu = Guide::of_change(&transition).menu;
        (call, ManualInstructionsV1 { menu, command, task, notes: work.notes(), statements: work.statements })
    };
    let undo_transition = SettingTransition {
        setting,
        from: &change.to,
        to: &change.from,
        // The step renames what a statement has created, and the undo removes it under that name.
        cluster_before: match setting {
            Setting::GroupTaskDone(_) => step.cluster_after(),
            _ => &change.cluster_after,
        },
        cluster_after: &change.cluster_before,
        is_undo: true,
    };
    let (sql, undo_sql) =
        (sql::sql_actions(&to_setting_transition(change)), sql::sql_actions(&undo_transition));
    let (make, by_hand) =
        (change.lifecycle != Lifecycle::Removed).then(|| commands(to_setting_transition(change))).unzip();
    let changes_nothing = matches!(setting, Setting::ApplicationTest);
    let (undo, undo_by_hand) =
        (change.lifecycle != Lifecycle::Created && *from != Value::Unknown && !changes_nothing)
            .then(|| commands(undo_transition))
            .unzip();
    let stored = PlanChangeV1 {
        what: setting.to_string(),
        from: (change.lifecycle != Lifecycle::Created).then(|| from.to_string()),
        to: (change.lifecycle != Lifecycle::Removed).then(|| to.to_string()),
        read: commands::read_setting_call(setting, plan, origin),
        also: change
            .side_effects
            .iter()
            .filter(|(other, ..)| is_readable(other))
            .map(|(other, from, to)| SideEffectV1 {
                what: other.to_string(),
                from: from.to_string(),
                to: to.to_string(),
            })
            .collect(),
        sensitive: matches!(setting, Setting::Property(_, property) if property.may_hold_password()),
        sql: if make.is_some() { sql } else { Vec::new() },
        undo_sql: if undo.is_some() { undo_sql } else { Vec::new() },
        make,
        undo,
        by_hand,
        undo_by_hand,
    };

    let values = values::describe(&stored, setting);
    ScriptChange {
        label: name_setting(setting),
        is_secret: values::is_secret(&stored, setting, &values),
        values,
        removal: commands::server_objects::removal_of_copy(setting),
        leeway: plan.leeway(change),
        pins_default: change.pins_default(),
        stored,
    }
}
