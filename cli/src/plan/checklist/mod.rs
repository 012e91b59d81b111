//! Generates `checklist.md`: the steps of a plan for people, each with its menu path and its command.

mod safeguards;

use std::collections::BTreeSet;

use super::document::folds::ShownStep;
use crate::json::plan::{
    ManualInstructionsV1, PlanChangeV1, PlanV1, PlanWarningV1, ScriptConditionV1, SqlActionV1, SqlFactV1,
};
use crate::text::like_groups::MIN_FOLDED_GROUPS;
use crate::text::line::Line;
use crate::text::phrases::{sort_naturally, to_sentence};
use crate::text::printable;
use crate::text::tsql::health_query_of_all_groups;

/// The instructions of Microsoft's SSIS procedure, by step number. They are for Cluster Administrator, the
/// predecessor of Failover Cluster Manager.
const MICROSOFT_SSIS_STEPS: [(&str, &str); 6] = [
    (
        "B1",
        "in **Cluster Administrator**, **Groups**, the role, then **File**, **New**, **Resource**. In \
         **New Resource** type the name, choose Generic Service as **Service Type**, leave **Group** as it \
         is, **Next**. Choose the **Possible Owners**. In **Dependencies** pick from **Available \
         resources**, **Add**. In **Generic Service Parameters** type the name of the service.",
    ),
    ("B9", "**Registry Replication**, **Add**, type the key as **Registry Key**, **OK**, **Finish**."),
    ("C1", "copy MsDtsSrvr.ini.xml to the shared disk, and set its ServerName and StorePath."),
    ("C2", "create the package folder on the shared disk, and grant List Folders and Write."),
    ("C5", "set the registry value to the full path of the shared file."),
    ("D1", "right-click the resource, **Bring Online**."),
];

/// The parts of that procedure that the script leaves to a person.
const MANUAL_SSIS_STEPS: [&str; 3] = [
    "Copy the packages from the old package folder of each node to the one on the shared disk. Packages in msdb \
     stay where they are.",
    "On every node, grant DCOM permissions to the users who are not local administrators: in dcomcnfg, open \
     Component Services, Computers, My Computer, DCOM Config, Microsoft SQL Server Integration Services, \
     Properties, Security, and allow launch, activation and access. Add them to the local group Distributed COM \
     Users, and restart SSIS.",
    "Connect with Management Studio from a workstation, and open the stored packages. Repeat this after the \
     first failover.",
];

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
pub(crate) fn render_checklist(plan: &PlanV1) -> String {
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
            "Blocked: do not make this change",
            bullet_list("", plan.groups.fold(plan.gate.reasons.iter().map(|reason| reason.to_line()))),
        );
        section("Scenarios", bullet_list("", plan.scenario_lines()));
        return blocks.join("\n\n") + "\n";
    }
    section("Outage", bullet_list("", plan.interruption_lines()));
    section("Time", bullet_list("", vec![to_sentence(&plan.describe_total_time())]));
    section("Risks", bullet_list("", risk_lines(plan)));
    section("Scenarios", bullet_list("", plan.scenario_lines()));
    let way_back = plan
        .way_back_lines()
        .into_iter()
        .chain(safeguards::rollback_lines(plan))
        .chain(["The commands are at the end of this checklist.".to_owned()]);
    section("Rollback", bullet_list("", way_back.collect()));
    section(
        "Approval",
        format!(
            "{cluster}Hash to approve: `{}`\n\nThese are the steps of `apply.ps1`. {}",
            plan.hash,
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
                .chain([place])
                .chain(fact_lines(plan, &plan.needs, " is"))
                .chain(safeguards::way_home_lines(plan))
                .collect(),
        ),
    );
    section("Not checked before a move", bullet_list("", plan.blind_spot_lines()));
    section(safeguards::SHARED_SECTION, bullet_list("", safeguards::shared_lines(plan)));
    section("Replica health", health_queries(plan).join("\n\n"));
    let steps = plan.shown_steps();
    section(
        "Steps",
        steps.iter().copied().flat_map(|step| step_section(plan, step)).collect::<Vec<_>>().join("\n\n"),
    );
    if plan.sets_up_ssis {
        section("Finish SSIS by hand", bullet_list("[ ] ", MANUAL_SSIS_STEPS.map(str::to_owned).into()));
    }
    section("Verification", bullet_list("[ ] ", fact_lines(plan, &plan.proofs, ":")));
    section("Test record", test_record(plan));
    section("Not included", bullet_list("[ ] ", plan.not_included.clone()));
    section(
        "Rollback steps",
        steps
            .into_iter()
            .rev()
            .filter(|step| !step.first().is_on_way_back)
            .flat_map(|step| undo_section(plan, step))
            .collect::<Vec<_>>()
            .join("\n\n"),
    );
    blocks.join("\n\n") + "\n"
}

/// Says what the script makes of a step that a person has done from the checklist.
fn describe_manual_steps(plan: &PlanV1) -> &'static str {
    if plan.origin.problems.is_some() {
        "It can continue after any step that was done manually. `-Undo` reverses only what the script did or asked \
         for, and prints the commands for the rest."
    } else {
        "It can continue after a step that was done manually, and roll it back within the limits under Rollback."
    }
}

/// The script alone does not rehearse the plan on the cluster as it is on the day of the change.
fn gate_lines(plan: &PlanV1) -> [String; 2] {
    [
        r"Right before the change, make a fresh export on a node: .\collect.ps1 -All. The command callboard import --collector -o collect.ps1 writes that script.".to_owned(),
        format!(
            "Start apply.ps1 or the first step only if this says GO, with the names of your plan file and of that \
             export: callboard gate plan.json --approved {} --current EXPORT",
            plan.hash
        ),
    ]
}

/// With many groups, the resources that must be online get one line together.
fn fact_lines(plan: &PlanV1, facts: &[ScriptConditionV1], verb: &str) -> Vec<String> {
    let (mut online, mut lines) = (Vec::new(), Vec::new());
    for fact in facts {
        match fact.lines.online_resource.as_deref() {
            Some(name) if !plan.folds.is_empty() => online.push(name),
            _ if fact.is == "none" => lines.push(fact.lines.what.between("", ": none.")),
            _ => lines.push(fact.lines.what.between("", &format!("{verb} {}.", fact.is))),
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

fn health_queries(plan: &PlanV1) -> Vec<String> {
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
fn test_record(plan: &PlanV1) -> String {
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

fn risk_lines(plan: &PlanV1) -> Vec<String> {
    let accepted = plan
        .safety_override_notice()
        .into_iter()
        .chain(plan.groups.fold(plan.gate.reasons.iter().map(|reason| reason.to_line())));
    let older = plan.older_errors.iter().map(|error| error.to_line().between("Existing error ", ""));
    let warnings = plan.warnings_by_weight().into_iter().map(PlanWarningV1::to_line).chain(older);
    let warnings = plan.groups.fold(warnings).into_iter().map(|line| line.replace('`', "\""));
    let step_checks =
        plan.steps.iter().flat_map(|step| step.checks.iter().map(move |check| (step.id, check)));
    let mut seen = BTreeSet::new();
    let step_checks = step_checks.filter(|(_, check)| seen.insert(*check));
    let step_checks = step_checks.map(|(id, check)| format!("After step {id}: {}", check.replace('`', "\"")));
    let mut lines: Vec<String> = accepted.chain(warnings).chain(step_checks).collect();
    if lines.is_empty() && plan.steps.iter().all(|step| step.simulated) {
        lines.push("The rehearsal raised no warnings.".to_owned());
    }
    lines.extend(plan.unsimulated_steps_sentence());
    lines.push("Each step below says what happens if its command or its node fails.".to_owned());
    lines
}

fn condition_lines(label: &str, facts: &[ScriptConditionV1]) -> Vec<Line> {
    let line = |fact: &ScriptConditionV1| match &fact.lines.ask {
        Some(instruction) => instruction.between(label, ""),
        None => fact.lines.what.between(label, &format!(": {}", fact.is)),
    };
    facts.iter().map(line).collect()
}

fn step_section(plan: &PlanV1, shown: ShownStep<'_>) -> Vec<String> {
    let step = shown.last();
    let to_line = |change: &PlanChangeV1| {
        if shown.series().is_some() { change.to_line_of_series() } else { change.to_line().into() }
    };
    let changes = shown
        .sentences(|step| step.changes.iter().filter(|change| change.to.is_some()).map(to_line).collect());
    let mut blocks = vec![
        format!("### {}. {}", shown.number(), escape_markdown(shown.title())),
        bullet_list(
            "[ ] ",
            [
                shown.sentences(|step| condition_lines("Check first. ", &step.requires)),
                shown.sentences(|step| safeguards::check_lines(plan, &step.safeguards.forward, false)),
                changes,
                shown.sentences(|step| condition_lines("Check afterwards. ", &step.results)),
            ]
            .concat(),
        ),
    ];
    let on_the_page = MICROSOFT_SSIS_STEPS.iter().filter(|(number, _)| step.documented.contains(number));
    blocks.extend(
        on_the_page.map(|(_, words)| format!("Microsoft's page ({}): {words}", step.documented.join(", "))),
    );
    blocks.extend(instructions(shown, false));
    let links: Vec<String> =
        step.sources.iter().map(|page| format!("[{}]({})", page.title, page.url)).collect();
    blocks.extend((!links.is_empty()).then(|| format!("Microsoft's procedure: {}.", links.join(", "))));
    let notes = [format!("Afterwards: {}", step.now), format!("Usual cause of a failure: {}", step.risk)];
    blocks.push(bullet_list(
        "",
        notes
            .into_iter()
            .chain(shown.failures())
            .chain(step.no_way_back.iter().map(|why| format!("There is no rollback: {why}.")))
            .collect(),
    ));
    blocks
}

fn undo_section(plan: &PlanV1, shown: ShownStep<'_>) -> Vec<String> {
    let step = shown.first();
    let noun = if shown.fold.is_some() { "steps" } else { "step" };
    let undo = if shown.fold.is_some() { shown.undo_summary() } else { &step.undo };
    let mut blocks = vec![format!("### Roll back {noun} {}: {}", shown.number(), escape_markdown(undo))];
    let mut checks = shown.sentences(|step| condition_lines("Check first. ", &step.undo_requires));
    checks.extend(shown.sentences(|step| safeguards::check_lines(plan, &step.safeguards.undo, true)));
    blocks.extend((!checks.is_empty()).then(|| bullet_list("[ ] ", checks)));
    if step.no_way_back.is_none() {
        blocks.extend(instructions(shown, true));
    }
    blocks
}

fn instructions(shown: ShownStep<'_>, is_undo: bool) -> Vec<String> {
    let changes = shown.first().changes.iter();
    if shown.series().is_none() {
        return if is_undo {
            manual_instructions(
                changes.rev().filter_map(|one| Some((one.undo_by_hand.as_ref()?, &one.undo_sql[..]))),
            )
        } else {
            manual_instructions(changes.filter_map(|one| Some((one.by_hand.as_ref()?, &one.sql[..]))))
        };
    }
    let mut paragraphs = shown.sentences(|step| {
        let by_hand =
            step.changes.iter().flat_map(|one| if is_undo { &one.undo_by_hand } else { &one.by_hand });
        by_hand.filter_map(|one| one.notes.clone()).map(Line::from).collect()
    });
    paragraphs.push(
        "A block checks each group first, and stops at the first error. apply.ps1 can continue from there."
            .to_owned(),
    );
    let mut paragraphs = Vec::from_iter(paragraphs.iter().map(|text| escape_markdown(text.trim())));
    for block in shown.blocks(is_undo) {
        paragraphs.push(format!("On {}, in master:", escape_markdown(&block.server)));
        paragraphs.extend(block.statement.as_deref().map(sql_block));
    }
    paragraphs
}

fn sql_block(statement: &str) -> String {
    format!("```sql\n{statement};\n```")
}

/// Returns the paragraphs for the changes of a step, each given with its work in SQL Server.
fn manual_instructions<'a>(
    changes: impl Iterator<Item = (&'a ManualInstructionsV1, &'a [SqlActionV1])>,
) -> Vec<String> {
    let (mut paragraphs, mut commands) = (Vec::new(), Vec::new());
    for (by_hand, actions) in changes {
        // The task has the statements in a sentence, from which they could not be pasted.
        let task = if by_hand.statements.is_empty() { &by_hand.task } else { &by_hand.notes };
        let prose = task.iter().chain(&by_hand.menu).filter(|text| !text.trim().is_empty());
        paragraphs.extend(prose.map(|text| escape_markdown(text.trim())));
        paragraphs.dedup();
        for on_server in by_hand.statements.chunk_by(SqlActionV1::is_run_with) {
            if let Some(fact) = &on_server[0].awaits {
                let wait = format!("Wait until this query on {} returns {}:", on_server[0].server, fact.is);
                paragraphs.extend([escape_markdown(&wait), sql_block(&fact.query)]);
            }
            paragraphs.push(format!("On {}, in master:", escape_markdown(&on_server[0].server)));
            paragraphs.extend(on_server.iter().flat_map(|one| &one.statement).map(|one| sql_block(one)));
        }
        for fact in actions.iter().filter(|one| one.statement.is_some()).flat_map(|one| &one.effect) {
            let result = if fact.is == SqlFactV1::NONE { "no row" } else { &fact.is };
            let server = fact.servers.first().map_or("the primary", String::as_str);
            paragraphs
                .push(escape_markdown(&format!("It is done when this query on {server} returns {result}:")));
            paragraphs.push(sql_block(&fact.query));
        }
        commands.extend(by_hand.command.as_deref());
    }
    paragraphs.extend((!commands.is_empty()).then(|| format!("```powershell\n{}\n```", commands.join("\n"))));
    paragraphs
}
