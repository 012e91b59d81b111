//! Generates `checklist.md`: the steps of a plan for people, each with its menu path and its command.

mod safeguards;
mod steps;
pub mod stored;

use callboard_text::like_groups::MIN_FOLDED_GROUPS;
use callboard_text::phrases::sort_naturally;
use callboard_text::printable;
use callboard_text::sha256;
use callboard_text::tsql::health_query_of_all_groups;

use super::script::{RELEASE, render_script};
use super::summary::ChangeSummary;
use crate::model::{PlanDocument, ScriptCondition, WeightedWarning};

const DCOM_INSTRUCTIONS: &str = "To set DCOM permissions, open Component Services, Computers, My Computer, DCOM Config, \
    Microsoft SQL Server Integration Services, Properties, Security, and allow launch, activation and access. Add \
    the users to the local group Distributed COM Users, and restart SSIS.";

/// Escapes Markdown, so that no viewer renders the text as a link, a tag or emphasis.
fn escape_markdown(text: &str) -> String {
    let (text, mut plain) = (printable(text), String::new());
    for (at, character) in text.char_indices() {
        let escapes_next = character == '\\' && !text[at + 1..].starts_with(char::is_alphanumeric);
        // Within a word, as in SYNCHRONOUS_COMMIT, an underscore is no emphasis.
        let is_within_word = character == '_'
            && text[..at].ends_with(char::is_alphanumeric)
            && text[at + 1..].starts_with(char::is_alphanumeric);
        if escapes_next || "`*_[]<#|&~".contains(character) && !is_within_word {
            plain.push('\\');
        }
        plain.push(character);
    }
    plain
}

fn bullet_list(prefix: &str, texts: Vec<String>) -> String {
    texts
        .into_iter()
        .map(|text| format!("- {prefix}{}", escape_markdown(&text)))
        .collect::<Vec<_>>()
        .join("\n")
}

/// Renders a plan as the Markdown text of `checklist.md`.
pub fn render_checklist(plan: &PlanDocument) -> String {
    render(plan, plan.gate.open.then(|| render_script(plan)).as_deref())
}

/// Keeps the steps of a stored plan that is now blocked, because its run has begun and needs them.
pub fn render_checklist_for_script(plan: &PlanDocument, script: &str) -> String {
    render(plan, Some(script))
}

/// Without a script, the checklist has no steps.
fn render(plan: &PlanDocument, script: Option<&str>) -> String {
    let cluster = if plan.lineage.cluster.is_empty() {
        String::new()
    } else {
        format!("Cluster {}. ", escape_markdown(&plan.lineage.cluster))
    };
    let mut blocks = vec![format!("# {}", escape_markdown(&plan.title))];
    let mut section = |heading: &str, body: String| {
        if !body.is_empty() {
            blocks.extend([format!("## {heading}"), body]);
        }
    };
    section("Placeholder names", escape_markdown(&plan.origin.placeholder_notice().unwrap_or_default()));
    if !plan.gate.open {
        section(
            if script.is_some() {
                "Blocked: only finish or roll back a run that has begun"
            } else {
                "Blocked: do not make this change"
            },
            bullet_list("", plan.groups.fold(plan.gate.reasons().map(|reason| reason.line.clone()))),
        );
    }
    let Some(script) = script else {
        section("Scenarios", bullet_list("", plan.scenario_lines()));
        return blocks.join("\n\n") + "\n";
    };
    let summary = ChangeSummary::of(plan);
    let duration = format!("Duration: {}", summary.duration);
    let facts = bullet_list("", [summary.purpose, &summary.downtime[..], &[duration]].concat());
    section("The change", format!("{}\n\n{facts}", steps::table(&summary)));
    section("Risks", bullet_list("", risk_lines(plan, &summary)));
    section("Scenarios", bullet_list("", plan.scenario_lines()));
    let way_back = summary
        .rollback
        .iter()
        .cloned()
        .chain(safeguards::rollback_lines(plan))
        .chain(["The commands are at the end of this checklist.".to_owned()]);
    section("Rollback", bullet_list("", way_back.collect()));
    section(
        "Approval",
        format!(
            "{cluster}Hash to approve: `{}`\n\nSHA-256 of the unsigned `apply.ps1` of callboard {RELEASE}: `{}`\n\n\
             That script runs the steps below. It has been tested only on a mock cluster, so try it on a \
             test cluster first. {}",
            plan.hash,
            sha256(script.as_bytes()),
            describe_manual_steps(plan)
        ),
    );
    section(
        "Order of the steps",
        bullet_list(
            "",
            plan.phases
                .iter()
                .map(|phase| format!("{}: {}.", phase.name, phase.state))
                .chain(plan.other_orders.iter().cloned())
                .collect(),
        ),
    );
    let place =
        "You are logged on to a node, and Windows PowerShell (not PowerShell 7) runs as administrator."
            .to_owned();
    section(
        "Before you start",
        bullet_list(
            "[ ] ",
            plan.preparations
                .iter()
                .cloned()
                .chain(gate_lines(plan))
                .chain([place, summary.rights.join(" ")])
                .chain(fact_lines(plan, &plan.needs, " is"))
                .chain(safeguards::way_home_lines(plan))
                .collect(),
        ),
    );
    section("Not checked before a move", bullet_list("", plan.blind_spot_lines()));
    section(safeguards::SHARED_SECTION, bullet_list("", safeguards::shared_lines(plan)));
    section("Replica health", health_queries(plan).join("\n\n"));
    section("Steps", steps::forward(plan, &summary));
    let proofs = [fact_lines(plan, &plan.proofs, ":"), safeguards::restarted_lines(plan)].concat();
    section("Verification", bullet_list("[ ] ", proofs));
    section("Test record", test_record(plan));
    let dcom = if plan.sets_up_ssis { format!("\n\n{DCOM_INSTRUCTIONS}") } else { String::new() };
    section("Afterwards", bullet_list("[ ] ", summary.follow_ups.clone()) + &dcom);
    section("Rollback steps", steps::backward(plan, &summary));
    section("After a rollback", bullet_list("[ ] ", plan.after_rollback.clone()));
    blocks.join("\n\n") + "\n"
}

/// Says what the script makes of a step that a person has done from the checklist.
fn describe_manual_steps(plan: &PlanDocument) -> &'static str {
    if plan.origin.problems.is_some() {
        "It can continue after any step that was done manually. `-Undo` reverses only what the script did or asked \
         for, and prints the commands for the rest."
    } else {
        "It can continue after a step that was done manually, and roll it back within the limits under Rollback."
    }
}

/// The script alone does not rehearse the plan on the cluster as it is on the day of the change.
fn gate_lines(plan: &PlanDocument) -> [String; 2] {
    [
        r"Right before the change, make a fresh export on a node: .\collect.ps1. The command callboard import --collector -o collect.ps1 writes that script.".to_owned(),
        format!(
            "Start apply.ps1 or the first step only if this says GO, with the names of your plan file and of that \
             export: callboard gate plan.json --approved {} --current EXPORT --script apply.ps1",
            plan.hash
        ),
    ]
}

/// With many groups, the resources that must be online get one line together.
fn fact_lines(plan: &PlanDocument, facts: &[ScriptCondition], verb: &str) -> Vec<String> {
    let (mut online, mut lines) = (Vec::new(), Vec::new());
    for fact in facts {
        match fact.online_resource.as_deref() {
            Some(name) if !plan.folds.is_empty() => online.push(name),
            _ if fact.task.is_some() => lines.extend(fact.task.clone()),
            _ if fact.is == "none" => lines.push(fact.what.between("", ": none.")),
            _ => lines.push(fact.what.between("", &format!("{verb} {}.", fact.is))),
        }
    }
    sort_naturally(&mut online);
    let mut lines = plan.groups.fold(lines);
    lines.extend(
        (!online.is_empty())
            .then(|| format!("Get-ClusterResource shows these as Online: {}.", online.join(", "))),
    );
    lines
}

fn health_queries(plan: &PlanDocument) -> Vec<String> {
    let introduce = |group: &str| {
        escape_markdown(&format!(
            "On the primary of {group}, this query has a row for each replica and database. NULL is not healthy, \
             except in the last four columns, which only some rows have. On the primary, database_state_desc \
             must be ONLINE."
        ))
    };
    let groups = plan.sql.as_ref().map_or(&[][..], |sql| &sql.groups);
    let is_one_query = groups.len() >= MIN_FOLDED_GROUPS;
    let mut paragraphs = if is_one_query {
        vec![introduce("each group"), sql_block(&health_query_of_all_groups())]
    } else {
        Vec::new()
    };
    for group in groups {
        if !is_one_query {
            paragraphs.extend([introduce(&group.name), sql_block(&group.query)]);
        }
        if let Some(query) = &group.seeding_query {
            paragraphs
                .push("If a copy does not arrive, this query shows seeding that has failed:".to_owned());
            paragraphs.push(sql_block(query));
        }
    }
    paragraphs
}

/// Returns the tables in which a DR test is recorded; empty for any other plan.
fn test_record(plan: &PlanDocument) -> String {
    if plan.origin.dr_test.is_none() {
        return String::new();
    }
    let mut lines = vec![
        "Date: ____________ Tested by: ____________ Approved by: ____________\n".to_owned(),
        "| Step | Expected downtime | Started | Finished | Measured downtime | Notes |".to_owned(),
        "|---|---|---|---|---|---|".to_owned(),
    ];
    for step in &plan.steps {
        let expected = if step.interrupts.is_empty() { "none" } else { &step.interruption };
        lines.push(format!(
            "| {}. {} | {} | | | | |",
            step.id,
            escape_markdown(&step.title),
            escape_markdown(expected)
        ));
    }
    lines.push("\n| Role | Application | First connection at | Reads and writes work | Notes |".to_owned());
    lines.push("|---|---|---|---|---|".to_owned());
    lines.extend(plan.interruptions.iter().map(|one| format!("| {} | | | | |", escape_markdown(&one.of))));
    lines.push("\nResult (passed or failed), and follow-up work: ____________".to_owned());
    lines.join("\n")
}

fn risk_lines(plan: &PlanDocument, summary: &ChangeSummary<'_>) -> Vec<String> {
    let accepted = plan
        .safety_override_notice()
        .into_iter()
        .chain(plan.groups.fold(plan.gate.reasons().map(|reason| reason.line.clone())));
    let older = plan.older_errors.iter().map(|error| error.to_line().between("Existing error ", ""));
    let warnings = plan.warnings_by_weight().into_iter().map(WeightedWarning::to_line).chain(older);
    let warnings = plan.groups.fold(warnings).into_iter().map(|line| line.replace('`', "\""));
    let step_checks = plan.steps.iter().flat_map(|step| {
        let problems = step.problems.iter().filter(|problem| problem.is_new && problem.lasts);
        problems.map(|problem| format!("After step {}: {}", step.id, problem.sentence.replace('`', "\"")))
    });
    let mut lines: Vec<String> =
        accepted.chain(warnings).chain(plan.held_log.clone()).chain(step_checks).collect();
    lines.extend(plan.canceled_packages.clone());
    lines.extend(summary.unsafe_stops.clone());
    if lines.is_empty() && plan.steps.iter().all(|step| step.simulated) {
        lines.push("The rehearsal raised no warnings.".to_owned());
    }
    lines.extend(plan.unsimulated_steps_sentence());
    lines
}

fn sql_block(statement: &str) -> String {
    format!("```sql\n{statement};\n```")
}
