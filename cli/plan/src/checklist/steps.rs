//! The steps of a checklist: their table, and for each one its checks before, its commands and its checks after.

use std::collections::{BTreeMap, BTreeSet};

use callboard_text::line::Line;

use super::{escape_markdown, safeguards, sql_block};
use crate::document::folds::ShownStep;
use crate::file::{SqlActionV1, SqlFactV1};
use crate::model::safeguards::WarningConditions;
use crate::model::{PlanDocument, ScriptCondition};
use crate::summary::{Action, ChangeSummary, StepSummary};

pub(super) fn table(summary: &ChangeSummary<'_>) -> String {
    let mut lines = vec!["| Step | Change | How | Interrupts | Rollback |\n|---|---|---|---|---|".to_owned()];
    for step in &summary.steps {
        let shown = step.shown;
        let outage = step.interruption().unwrap_or_else(|| "nothing".to_owned());
        let cells =
            [shown.number(), shown.title().to_owned(), shown.execution(), outage, step.rollback.clone()];
        lines.push(format!("| {} |", cells.map(|cell| escape_markdown(&cell)).join(" | ")));
    }
    lines.join("\n")
}

pub(super) fn forward(plan: &PlanDocument, summary: &ChangeSummary<'_>) -> String {
    let usual = usual_outcomes(&summary.steps);
    let introduction = Vec::from_iter(usual.iter().map(|(text, exceptions)| {
        let but =
            if exceptions.is_empty() { String::new() } else { format!(" except {}", exceptions.join(", ")) };
        format!("- {} (Every step{but}.)", escape_markdown(text))
    }));
    let mut blocks = Vec::from_iter((!usual.is_empty()).then(|| introduction.join("\n")));
    let mut linked = BTreeSet::new();
    for StepSummary { shown, actions, .. } in &summary.steps {
        let mut lines = vec![format!("### {}. {}", shown.number(), escape_markdown(shown.title()))];
        let no_way_back = shown.last().no_way_back.iter();
        lines.extend(no_way_back.map(|why| format!("- **There is no rollback:** {}.", escape_markdown(why))));
        lines.extend(boxes(shown.sentences(|step| {
            conditions("Before: ", &step.requires, &plan.safeguards.of(step).forward.warning_preconditions)
        })));
        lines.extend(boxes(
            shown.sentences(|step| safeguards::check_lines(plan, &plan.safeguards.of(step).forward, false)),
        ));
        lines.extend(actions.iter().flat_map(instructions));
        lines.extend(boxes(shown.sentences(|step| {
            conditions("After: ", &step.results, &plan.safeguards.of(step).warning_results)
        })));

        let own = outcomes(*shown).into_iter().filter(|text| !usual.contains_key(text));
        let links = shown.last().sources.iter().filter(|page| linked.insert(page.url.clone()));
        let links = links.map(|page| format!("See [{}]({}).", page.title, page.url));
        let notes = Vec::from_iter(own.map(|text| escape_markdown(&text)).chain(links));
        lines.extend((!notes.is_empty()).then(|| format!("- {}", notes.join(" "))));
        blocks.push(lines.join("\n"));
    }
    blocks.join("\n\n")
}

pub(super) fn backward(plan: &PlanDocument, summary: &ChangeSummary<'_>) -> String {
    let section = |StepSummary { shown, rollback, rollback_actions, .. }: &StepSummary<'_>| {
        let noun = if shown.fold.is_some() { "steps" } else { "step" };
        let mut lines =
            vec![format!("### Roll back {noun} {}: {}", shown.number(), escape_markdown(rollback))];
        lines.extend(boxes(shown.sentences(|step| {
            conditions("Before: ", &step.undo_requires, &plan.safeguards.of(step).undo.warning_preconditions)
        })));
        lines.extend(boxes(
            shown.sentences(|step| safeguards::check_lines(plan, &plan.safeguards.of(step).undo, true)),
        ));
        lines.extend(rollback_actions.iter().flat_map(instructions));
        lines.join("\n")
    };
    let steps = summary.steps.iter().rev().filter(|step| !step.shown.first().is_on_way_back);
    Vec::from_iter(steps.map(section)).join("\n\n")
}

/// Says what to expect after a step, and if it fails.
fn outcomes(shown: ShownStep<'_>) -> Vec<String> {
    let step = shown.last();
    let own = [format!("Afterwards: {}", step.now), format!("Usual cause of a failure: {}", step.risk)];
    own.into_iter().chain(shown.failures()).collect()
}

/// Returns the outcomes that most steps share, each with the numbers of the other steps.
fn usual_outcomes(steps: &[StepSummary<'_>]) -> BTreeMap<String, Vec<String>> {
    let mut holders: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
    for (at, step) in steps.iter().enumerate() {
        for text in outcomes(step.shown) {
            holders.entry(text).or_default().insert(at);
        }
    }
    holders.retain(|_, own| own.len() > 1 && 2 * own.len() > steps.len());
    let others = |own: &BTreeSet<usize>| {
        Vec::from_iter((0..steps.len()).filter(|at| !own.contains(at)).map(|at| steps[at].shown.number()))
    };
    holders.into_iter().map(|(text, own)| (text, others(&own))).collect()
}

fn conditions(label: &str, facts: &[ScriptCondition], warnings: &WarningConditions) -> Vec<Line> {
    let line = |fact: &ScriptCondition| match (&fact.ask, warnings.contains_key(&fact.what.to_string())) {
        (Some(instruction), false) => instruction.between(label, ""),
        (Some(instruction), true) => {
            instruction.between(label, " If it has failed, go on, unless commits need it.")
        }
        (None, _) => fact.what.between(label, &format!(": {}", fact.is)),
    };
    facts.iter().map(line).collect()
}

fn boxes(texts: Vec<String>) -> impl Iterator<Item = String> {
    texts.into_iter().map(|text| format!("- [ ] {}", escape_markdown(&text)))
}

/// Returns the box of one change with its commands, and then the boxes that verify it.
fn instructions(action: &Action) -> Vec<String> {
    let values = action.values.iter().map(|value| format!("{value}."));
    let mut text = "- [ ] **Do:**".to_owned();
    for sentence in values.chain(action.task.clone()).chain(action.menu.clone()) {
        text += &format!(" {}", escape_markdown(&sentence));
    }
    let mut separator = " ";
    for on_server in action.statements.chunk_by(SqlActionV1::is_run_with) {
        let server = escape_markdown(&on_server[0].server);
        text += std::mem::replace(&mut separator, "\n- [ ] ");
        if let Some(fact) = &on_server[0].awaits {
            text += &format!("Wait until this query on {server} {}{separator}", expect_result(fact));
        }
        text += &format!("On {server}, in master:");
        for statement in on_server.iter().flat_map(|one| &one.statement) {
            text += &format!("\n{}", sql_block(statement));
        }
    }
    if let Some(command) = &action.command {
        let lead = if action.menu.is_some() { "Or run" } else { "Run" };
        text += &format!("{separator}{lead}:\n```powershell\n{command}\n```");
    } else if action.has_secret_command {
        text += &format!(
            "{separator}The command may hold a password, so only apply.ps1 and the plan file have it."
        );
    }
    let proofs = action.proofs.iter().map(|fact| {
        let server = escape_markdown(fact.servers.first().map_or("the primary", String::as_str));
        format!("- [ ] After: This query on {server} {}", expect_result(fact))
    });
    [text].into_iter().chain(proofs).collect()
}

fn expect_result(fact: &SqlFactV1) -> String {
    let result = escape_markdown(if fact.is == SqlFactV1::NONE { "no row" } else { &fact.is });
    if fact.query.contains(['`', '\r', '\n']) {
        format!("returns {result}:\n{}", sql_block(&fact.query))
    } else {
        format!("returns {result}: `{};`", fact.query)
    }
}
