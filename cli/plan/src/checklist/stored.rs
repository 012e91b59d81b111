//! The checklist for a begun run whose script is lost, and cannot be written again. All of it comes from the plan file.

use super::{bullet_list, escape_markdown};
use crate::stored::{StoredChange, StoredCondition, StoredInstructions, StoredPlan, StoredStep};

/// Renders the approved commands of a stored plan and their rollback as Markdown.
pub fn render_stored_checklist(plan: &StoredPlan) -> String {
    let introduction = format!(
        "Use this list only to finish or roll back a run of the plan `{}`, if its apply.ps1 is lost. \
         The commands were not rehearsed again, \
         and nothing checks the cluster for you. Callboard {} writes the script again with `apply --backend \
         script`; keep any progress file beside it.",
        plan.hash,
        escape_markdown(plan.writer())
    );
    let mut blocks = vec![format!("# {}", escape_markdown(&plan.title)), introduction];
    let mut section = |heading: &str, body: String| {
        if !body.is_empty() {
            blocks.extend([format!("## {heading}"), body]);
        }
    };

    let steps = Vec::from_iter((1..).zip(&plan.steps));
    let forward = steps.iter().map(|(number, step)| describe_step(*number, step));
    let backward = steps.iter().rev().map(|(number, step)| describe_rollback(*number, step));
    section("Before the first step", bullet_list("[ ] ", plan.preparations.clone()));
    section("To finish: skip what is done", Vec::from_iter(forward).join("\n\n"));
    section("After the last step", bullet_list("[ ] ", plan.not_included.clone()));
    section("To roll back: reverse only what the run has changed", Vec::from_iter(backward).join("\n\n"));
    blocks.join("\n\n") + "\n"
}

fn describe_step(number: usize, step: &StoredStep) -> String {
    let mut lines = vec![format!("### Step {number}: {}", escape_markdown(&step.title))];
    lines.extend(step.interruption.as_deref().map(|text| format!("Interrupts: {}", escape_markdown(text))));
    lines.extend(step.point_of_no_return.then(|| "This is the point of no return.".to_owned()));
    lines.extend(step.requires.iter().map(describe_condition));
    for change in &step.changes {
        lines.extend(change.by_hand.as_ref().map(|how| describe_change(change, change.to.as_deref(), how)));
    }
    lines.join("\n")
}

fn describe_rollback(number: usize, step: &StoredStep) -> String {
    let mut lines = vec![format!("### Roll back step {number}: {}", escape_markdown(&step.title))];
    lines.extend(
        step.no_way_back.as_ref().map(|why| format!("Not fully reversible: {}", escape_markdown(why))),
    );
    if step.point_of_no_return {
        lines.push("If this step is done, roll back nothing, and finish the change.".to_owned());
    } else if step.stays_done {
        lines.push("Leave this step as it is.".to_owned());
    } else {
        lines.extend(step.undo_requires.iter().map(describe_condition));
        for change in step.changes.iter().rev() {
            let how = change.undo_by_hand.as_ref();
            lines.extend(how.map(|how| describe_change(change, change.from.as_deref(), how)));
        }
    }
    lines.join("\n")
}

fn describe_condition(condition: &StoredCondition) -> String {
    format!("- [ ] Before: {}: {}", escape_markdown(&condition.what), escape_markdown(&condition.is))
}

/// Returns the box of one change, which gives the setting `value`.
fn describe_change(change: &StoredChange, value: Option<&str>, how: &StoredInstructions) -> String {
    let what = escape_markdown(&change.what);
    if change.is_secret() {
        return format!(
            "- [ ] {what}: the value may hold a password, so only the plan file has the command."
        );
    }

    let instruction = how.task.as_ref().or(how.menu.as_ref()).map(|text| escape_markdown(text));
    match (&how.command, &how.task, value) {
        (Some(command), None, _) => format!("- [ ] {what}:\n```powershell\n{command}\n```"),
        (Some(command), Some(task), _) => {
            format!("- [ ] {}\n```powershell\n{command}\n```", escape_markdown(task))
        }
        (None, None, Some(value)) => {
            format!("- [ ] {what}: {}. {}", escape_markdown(value), instruction.unwrap_or_default())
        }
        (None, ..) => format!("- [ ] {}", instruction.unwrap_or(what)),
    }
}
