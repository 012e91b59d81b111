//! Generates `apply.ps1`, by inserting a plan into the script template, and the Ansible task that runs it.

use super::commands::SET_SHARE_WITNESS_COMMAND;
use crate::json::plan::{PlanChangeV1, PlanV1, ScriptConditionV1, SimulatedPlanStepV1};
use crate::text::powershell::{escape_comment, string_literal_for_script};

const APPLY_SCRIPT_TEMPLATE: &str = include_str!("../../powershell/apply/runner.ps1");
const POWERSHELL_SETTING_FUNCTIONS: &str = include_str!("../../powershell/apply/settings.ps1");
const POWERSHELL_RELEASE_FUNCTIONS: &str = include_str!("../../powershell/apply/releases.ps1");
const ANSIBLE_TASK: &str = include_str!("../../powershell/apply/ansible.yml");

pub(crate) fn render_script(plan: &PlanV1) -> String {
    let mut lines = script_help_header(plan);
    for line in APPLY_SCRIPT_TEMPLATE.lines() {
        match line {
            "#PLAN#" => lines.extend(plan_to_powershell(plan)),
            "#SETTINGS#" => {
                lines.extend([POWERSHELL_SETTING_FUNCTIONS, POWERSHELL_RELEASE_FUNCTIONS].map(str::to_owned))
            }
            _ => lines.push(line.to_owned()),
        }
    }
    // Notepad on Windows Server 2016 needs CRLF line endings.
    lines.join("\n").lines().flat_map(|line| [line, "\r\n"]).collect()
}

pub(crate) fn render_ansible_task(plan: &PlanV1) -> String {
    let comments =
        [plan.title.clone(), format!("Plan {}", plan.hash)].into_iter().chain(plan.safety_override_notice());
    comments.map(|line| format!("# {}\n", escape_comment(&line))).chain([ANSIBLE_TASK.to_owned()]).collect()
}

fn script_help_header(plan: &PlanV1) -> Vec<String> {
    let mut lines = vec![
        "<#".to_owned(),
        ".SYNOPSIS".to_owned(),
        escape_comment(&plan.title),
        String::new(),
        ".DESCRIPTION".to_owned(),
    ];
    let mut section = |heading: &str, texts: Vec<String>| {
        if !texts.is_empty() {
            lines.push(heading.to_owned());
        }
        lines.extend(texts.iter().map(|text| format!("  {}", escape_comment(text))));
    };
    section(
        "OVERRIDE",
        plan.safety_override_notice().into_iter().chain(plan.gate.objections.iter().cloned()).collect(),
    );
    section("WHAT CHANGES", plan.steps.iter().map(|step| format!("{}. {}", step.id, step.title)).collect());
    section("WHAT IS INTERRUPTED", plan.interruption_lines());
    section(
        "HOW TO RUN IT",
        [
            "On a node of the cluster, in Windows PowerShell, as administrator:",
            r"  .\apply.ps1 -WhatIf    shows every change and makes none. Start with this.",
            r"  .\apply.ps1            makes all changes. -Step: one step. -Confirm: asks each time.",
            r"  .\apply.ps1 -Undo      takes everything back, from any point.",
            "If a step fails, the script stops and says where the cluster stands. Run it again to go on.",
        ]
        .map(str::to_owned)
        .into(),
    );
    section(
        "NO WAY BACK",
        plan.steps
            .iter()
            .filter_map(|step| Some(format!("Step {}: {}.", step.id, step.no_way_back.as_ref()?)))
            .collect(),
    );
    section("NOT INCLUDED", plan.not_included.clone());
    section("WARNINGS", plan.warnings.iter().map(|warning| warning.to_line()).collect());
    lines.extend(["#>", "", "#Requires -Version 4.0"].map(str::to_owned));
    lines
}

fn plan_to_powershell(plan: &PlanV1) -> Vec<String> {
    let mut lines = vec!["$Plan = @{".to_owned()];
    let texts = [
        ("Id", &plan.hash),
        ("Title", &plan.title),
        ("Cluster", &plan.lineage.cluster),
        ("ClusterId", &plan.lineage.id),
        ("Now", &plan.now),
    ];
    lines.extend(
        texts
            .into_iter()
            .chain(plan.gate.overridden.iter().map(|reason| ("Override", reason)))
            .map(|(key, text)| format!("    {key:9} = {}", string_literal_for_script(text))),
    );
    lines.push(format!(
        "    NotOn     = @({})",
        plan.not_on.iter().map(|node| string_literal_for_script(node)).collect::<Vec<_>>().join(", ")
    ));
    for (key, facts) in [("Needs", &plan.needs), ("Proofs", &plan.proofs)] {
        lines.push(format!("    {key:9} = @("));
        lines.extend(facts.iter().map(condition_to_powershell));
        lines.push("    )".to_owned());
    }
    lines.push("}\n\n$Steps = @(".to_owned());
    lines.extend(plan.steps.iter().flat_map(step_to_powershell));
    lines.push(")".to_owned());
    lines
}

fn condition_to_powershell(fact: &ScriptConditionV1) -> String {
    format!(
        "        @{{ What = {}; Is = {}; Read = {{ {} }}{} }}",
        string_literal_for_script(&fact.what),
        string_literal_for_script(&fact.is),
        fact.read,
        if fact.only_at_start { "; OnlyAtStart = $true" } else { "" }
    )
}

fn step_to_powershell(step: &SimulatedPlanStepV1) -> Vec<String> {
    let mut lines = vec![format!("    @{{  Id = {}; Seconds = {}", step.id, step.seconds)];
    let texts = [("Title", step.title.as_str()), ("Now", &step.now), ("Risk", step.risk)];
    lines.extend(
        texts
            .into_iter()
            .chain(step.no_way_back.as_deref().map(|why| ("NoWayBack", why)))
            .map(|(key, text)| format!("        {key} = {}", string_literal_for_script(text))),
    );
    for (key, facts) in
        [("Requires", &step.requires), ("UndoRequires", &step.undo_requires), ("Results", &step.results)]
    {
        if !facts.is_empty() {
            lines.push(format!("        {key} = @("));
            lines.extend(facts.iter().map(|fact| format!("    {}", condition_to_powershell(fact))));
            lines.push("        )".to_owned());
        }
    }
    lines.push("        Changes = @(".to_owned());
    lines.extend(step.changes.iter().map(change_to_powershell));
    lines.push("        )\n    }".to_owned());
    lines
}

fn change_to_powershell(change: &PlanChangeV1) -> String {
    let values = [("From", &change.from), ("To", &change.to)]
        .into_iter()
        .filter_map(|(key, text)| Some(format!("{key} = {}", string_literal_for_script(text.as_ref()?))));
    let mut lines = vec![
        format!("What = {}", string_literal_for_script(&change.what)),
        values.collect::<Vec<_>>().join("; "),
    ];
    let calls = [("Read", Some(&change.read)), ("Do", change.make.as_ref()), ("Undo", change.undo.as_ref())];
    lines.extend(calls.into_iter().filter_map(|(key, call)| Some(format!("{key:4} = {{ {} }}", call?))));
    if change.make.as_ref().is_some_and(|call| call.command == SET_SHARE_WITNESS_COMMAND) {
        lines.push("Resumable = $true".to_owned());
    }
    let also: Vec<String> = change
        .also
        .iter()
        .map(|effect| {
            format!(
                "@{{ What = {}; From = {}; To = {} }}",
                string_literal_for_script(&effect.what),
                string_literal_for_script(&effect.from),
                string_literal_for_script(&effect.to)
            )
        })
        .collect();
    lines.extend((!also.is_empty()).then(|| format!("Also = {}", also.join(",\n                       "))));
    format!("            @{{  {}\n            }}", lines.join("\n                "))
}
