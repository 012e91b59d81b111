//! The one summary of a change. The script's header and preview, the checklist and the page only lay it out.

use callboard_text::line::Line;
use callboard_text::phrases::{join_list, to_sentence};

use super::document::folds::ShownStep;
use crate::file::{SettingChangeV1, SqlActionV1, SqlFactV1};
use crate::model::{PlanDocument, ScriptChange, ScriptStep};

/// The end of Microsoft's SSIS procedure, which a plan of `--change ssis` states with its own names.
const SSIS_FOLLOW_UPS: [&str; 2] = [
    "Grant users who are not administrators DCOM access to SSIS on every node, in dcomcnfg.",
    "Test a failover, and open a package from a workstation before and after it.",
];

/// Each text is a sentence.
pub struct ChangeSummary<'a> {
    pub purpose: &'a [String],
    pub downtime: Vec<String>,
    pub duration: String,
    pub rollback: Vec<String>,
    /// The warning not to stop after the steps that leave errors which a later step clears.
    pub unsafe_stops: Option<String>,
    pub rights: Vec<String>,
    /// The work that no step does, for a list with the heading "Afterwards".
    pub follow_ups: Vec<String>,
    pub steps: Vec<StepSummary<'a>>,
}

pub struct StepSummary<'a> {
    pub shown: ShownStep<'a>,
    pub actions: Vec<Action>,
    /// The rollback in a few words, or why there is none.
    pub rollback: String,
    pub rollback_actions: Vec<Action>,
}

/// One change of a step, or of its rollback, and the way to make it.
#[derive(Default)]
pub struct Action {
    /// Each setting with its old and its new value.
    pub values: Vec<String>,
    /// What a person does, or must know about the statements.
    pub task: Option<String>,
    /// The PowerShell, as a person would type it.
    pub command: Option<String>,
    pub statements: Vec<SqlActionV1>,
    /// Whether `command` is left out, because it may hold a password.
    pub(crate) has_secret_command: bool,
    pub(crate) menu: Option<String>,
    /// The queries that show the effect of the statements.
    pub(crate) proofs: Vec<SqlFactV1>,
}

impl<'a> ChangeSummary<'a> {
    pub fn of(plan: &'a PlanDocument) -> ChangeSummary<'a> {
        let mut follow_ups = plan.follow_ups.clone();
        let mut downtime = plan.interruption_lines();
        if plan.sets_up_ssis {
            downtime.push("Your failover test afterwards takes the whole role offline once more.".to_owned());
        }
        if plan.sets_up_ssis && plan.origin.ssis.is_none() {
            follow_ups.extend(SSIS_FOLLOW_UPS.map(str::to_owned));
        }
        ChangeSummary {
            purpose: &plan.purpose,
            downtime,
            duration: to_sentence(&plan.describe_total_time()),
            rollback: [plan.way_back_lines(), plan.after_rollback.clone()].concat(),
            unsafe_stops: describe_unsafe_stops(plan),
            rights: describe_rights(plan),
            follow_ups,
            steps: plan.shown_steps().into_iter().map(StepSummary::of).collect(),
        }
    }
}

/// Says between which steps the cluster has problems that a later step clears; `None` if it never has.
fn describe_unsafe_stops(plan: &PlanDocument) -> Option<String> {
    let is_unfinished = |step: &&ScriptStep| step.problems.iter().any(|problem| !problem.lasts);
    let unfinished = Vec::from_iter(plan.steps.iter().filter(is_unfinished).map(|step| step.id));
    if unfinished.is_empty() {
        return None;
    }

    let spans = unfinished
        .chunk_by(|step, next| step + 1 == *next)
        .map(|span| format!("between steps {} and {}", span[0], span[span.len() - 1] + 1));
    let state =
        if plan.sets_up_ssis { "SSIS is only half set up" } else { "the cluster is worse off than before" };
    let can_roll_back = plan.steps.iter().all(|step| step.undo_obstacle().is_none());
    if unfinished.len() + 1 == plan.steps.len() {
        let way_out = if can_roll_back { "finish or roll back" } else { "finish the plan" };
        return Some(format!("Once begun, {way_out}: until the last step, {state}."));
    }

    let way_out = if can_roll_back { ": finish or roll back" } else { "" };
    Some(format!("Do not stop {}, where {state}{way_out}.", join_list(spans, "or")))
}

fn describe_rights(plan: &PlanDocument) -> Vec<String> {
    let mut servers_by_rights: Vec<(Vec<&str>, Vec<&str>)> = Vec::new();
    for instance in plan.sql.iter().flat_map(|sql| &sql.instances) {
        let to_change = instance.rights.iter().map(|right| right.name.as_str());
        let rights = Vec::from_iter(to_change.chain(["VIEW SERVER STATE", "VIEW ANY DEFINITION"]));
        match servers_by_rights.iter_mut().find(|(known, _)| *known == rights) {
            Some((_, servers)) => servers.push(&instance.name),
            None => servers_by_rights.push((rights, vec![&instance.name])),
        }
    }
    let in_sql = servers_by_rights
        .iter()
        .map(|(rights, on)| format!("On {}, you have {}.", on.join(", "), rights.join(", ")));
    ["You are an administrator on the nodes.".to_owned()].into_iter().chain(in_sql).collect()
}

impl<'a> StepSummary<'a> {
    fn of(shown: ShownStep<'a>) -> StepSummary<'a> {
        let step = shown.first();
        let has_rollback = step.no_way_back.is_none() && !step.is_on_way_back;
        StepSummary {
            shown,
            actions: actions(shown, false),
            rollback: match &step.no_way_back {
                Some(why) if step.point_of_no_return => {
                    format!("none, and this is the point of no return: {why}")
                }
                Some(why) => format!("none: {why}"),
                None => shown.undo_summary().to_owned(),
            },
            rollback_actions: if has_rollback { actions(shown, true) } else { Vec::new() },
        }
    }

    /// Says what is offline during the step; `None` if the simulation shows that nothing is.
    pub(crate) fn interruption(&self) -> Option<String> {
        let step = self.shown.first();
        (!step.interrupts.is_empty() || !step.simulated).then(|| self.shown.interruption())
    }
}

/// Returns the settings that a step changes. What a series does to each group is said once.
pub fn changed_values(shown: ShownStep<'_>) -> Vec<SettingChangeV1> {
    if shown.series().is_none() {
        return shown.first().changes.iter().flat_map(|change| change.values.clone()).collect();
    }
    let changes = shown.steps.iter().map(|step| &step.changes[0]);
    let (labels, values): (Vec<_>, Vec<_>) =
        changes.filter_map(|change| Some((change.label.clone(), change.values.last()?))).unzip();
    // Groups that begin on different nodes must not share one old value.
    let tail = |value: &SettingChangeV1| SettingChangeV1 { what: String::new(), ..value.clone() }.to_string();
    let lines = Vec::from_iter(
        labels.iter().zip(&values).map(|(label, value)| label.as_part_of(&label.between("", &tail(value)))),
    );
    let to_value = |(at, what): (usize, String)| SettingChangeV1 { what, ..values[at].clone() };
    shown.groups().fold_with_positions(&lines).into_iter().map(to_value).collect()
}

fn actions(shown: ShownStep<'_>, is_undo: bool) -> Vec<Action> {
    if shown.series().is_some() {
        return vec![Action::of_series(shown, is_undo)];
    }
    let mut all =
        Vec::from_iter(shown.first().changes.iter().filter_map(|one| Action::of_change(one, is_undo)));
    if is_undo {
        all.reverse();
    }
    all
}

impl Action {
    fn of_change(change: &ScriptChange, is_undo: bool) -> Option<Action> {
        let (by_hand, sql) =
            if is_undo { (&change.undo_by_hand, &change.undo_sql) } else { (&change.by_hand, &change.sql) };
        let by_hand = by_hand.as_ref()?;
        // The task has the statements in a sentence, from which they could not be pasted.
        let task = if by_hand.statements.is_empty() { &by_hand.task } else { &by_hand.notes };
        // The task of a change that was not simulated quotes its values.
        let task = task.as_deref().filter(|_| !change.is_secret || by_hand.command.is_none());
        Some(Action {
            values: Vec::from_iter((!change.values.is_empty()).then(|| change.describe(is_undo))),
            task: task.map(str::trim).filter(|task| !task.is_empty()).map(str::to_owned),
            command: by_hand.command.clone().filter(|_| !change.is_secret),
            has_secret_command: by_hand.command.is_some() && change.is_secret,
            statements: by_hand.statements.clone(),
            menu: by_hand.menu.clone(),
            proofs: sql
                .iter()
                .filter(|one| one.statement.is_some())
                .filter_map(|one| one.effect.clone())
                .collect(),
        })
    }

    fn of_series(shown: ShownStep<'_>, is_undo: bool) -> Action {
        let mut notes = shown.sentences(|step| {
            let actions = step.changes.iter().filter_map(|one| Action::of_change(one, is_undo));
            actions.filter_map(|one| one.task).map(Line::from).collect()
        });
        notes.push(
            "A block checks each group first, and stops at the first error. apply.ps1 can continue from there."
                .to_owned(),
        );
        let values = changed_values(shown).into_iter().map(|one| if is_undo { one.reversed() } else { one });
        Action {
            values: values.map(|one| one.to_string()).collect(),
            task: Some(notes.join(" ")),
            statements: shown.blocks(is_undo),
            ..Action::default()
        }
    }
}
