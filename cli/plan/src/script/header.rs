//! Lays out the summary of a change as the comment at the top of its script.

use callboard_text::count_with_noun;
use callboard_text::powershell::escape_block_comment;

use super::{RELEASE, has_progress_file, progress_file_name};
use crate::model::{PlanDocument, PlanReason};
use crate::summary::{Action, ChangeSummary, StepSummary};

const WIDTH: usize = 130;
const LABEL_WIDTH: usize = 10;
/// One screen, for a plan of one step.
const MAX_SHORT_LINES: usize = 30;

/// How much a header says of each step. The plan below it has everything.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Detail {
    Commands,
    Values,
    Titles,
}

struct Header {
    lines: Vec<String>,
    /// Whether each section and each list of commands has one line, however long.
    is_dense: bool,
}

pub(super) fn render(plan: &PlanDocument, summary: &ChangeSummary<'_>, detail: Detail) -> String {
    let mut lines = Header::lay_out(plan, summary, detail, false);
    if plan.steps.len() == 1 && lines.len() > MAX_SHORT_LINES {
        lines = Header::lay_out(plan, summary, detail, true);
    }
    lines.join("\n")
}

impl Header {
    fn lay_out(
        plan: &PlanDocument,
        summary: &ChangeSummary<'_>,
        detail: Detail,
        is_dense: bool,
    ) -> Vec<String> {
        let title = match plan.lineage.cluster.as_str() {
            "" => plan.title.clone(),
            cluster => format!("Cluster {cluster}: {}", plan.title),
        };
        let lines =
            ["<#", ".SYNOPSIS", &escape_block_comment(&title), ".DESCRIPTION"].map(str::to_owned).into();
        let mut header = Header { lines, is_dense };
        header.prose("CAUTION", plan.origin.placeholder_notice());
        header.prose(
            "OVERRIDE",
            plan.safety_override_notice()
                .into_iter()
                .chain(plan.gate.objections.iter().map(PlanReason::text)),
        );
        header.prose("WHY", summary.purpose);
        header.prose("DOWNTIME", &summary.downtime);
        // A single step shows its own rollback, and takes as long as its command.
        let is_simple = matches!(&plan.steps[..], [only] if only.not_restored.is_empty() && !only.open_ended && !only.undo_interrupts);
        if !is_simple {
            header.prose("DURATION", [&summary.duration]);
            header.prose("ROLLBACK", &summary.rollback);
        }
        header.prose(
            "WARNINGS",
            plan.groups.fold(plan.warnings_by_weight().into_iter().map(|one| one.to_line())),
        );
        header.prose("PAUSING", &summary.unsafe_stops);
        header.prose("BEFORE", &plan.preparations);
        let rest = if detail == Detail::Commands { "" } else { "; the commands are in the plan below" };
        header.prose("CHANGES", [count_with_noun(plan.steps.len(), "step") + rest]);
        for step in &summary.steps {
            header.add_step(step, detail);
        }
        header.prose("AFTER", &summary.follow_ups);
        header.verbatim("RUN", describe_switches(plan));
        header.prose("NEEDS", &summary.rights);
        header.prose("WRITES", [describe_files(plan)]);
        let source = plan.read_on.as_ref().map_or_default(|day| format!(", from the export of {day}"));
        header.prose("PLAN", [format!("{}{source}, by callboard {RELEASE}", plan.hash)]);
        let review = "Read to END OF THE PLAN. The rest is callboard's standard code, which has never run on a \
                      real cluster.";
        header.prose("REVIEW", [review]);
        header.lines.push("#>".to_owned());
        header.lines
    }

    fn add_step(&mut self, step: &StepSummary<'_>, detail: Detail) {
        let shown = step.shown;
        let outage = step.interruption().map_or_default(|what| format!("; interrupts: {what}"));
        let title = format!("  {}. {} ({}{outage})", shown.number(), shown.title(), shown.execution());
        self.lines.push(escape_block_comment(&title));
        if detail == Detail::Titles {
            return;
        }
        let list = |actions: &[Action]| match detail {
            Detail::Commands if shown.series().is_none() => actions.iter().flat_map(instructions).collect(),
            Detail::Commands | Detail::Values | Detail::Titles => Vec::new(),
        };
        self.add_to_step("Change:", step.actions.iter().flat_map(|one| one.values.clone()));
        self.add_to_step("Command:", list(&step.actions));
        if detail == Detail::Commands && shown.series().is_some() {
            let first = shown.first().changes[0].sql.iter().filter_map(|one| one.statement.as_ref());
            self.add_to_step("Command:", first.map(|text| format!("for each group, as in {text};")));
        }
        let undo: Vec<String> = list(&step.rollback_actions);
        self.add_to_step("Rollback:", if undo.is_empty() { vec![step.rollback.clone()] } else { undo });
    }

    fn add_to_step(&mut self, label: &str, texts: impl IntoIterator<Item = String>) {
        let mut lines = Vec::new();
        for text in texts {
            lines.extend(text.lines().map(str::to_owned));
        }
        if self.is_dense && !lines.is_empty() {
            lines = vec![Vec::from_iter(lines.iter().map(|line| line.trim())).join("  ")];
        }
        let start = self.lines.len();
        self.verbatim(label, lines);
        self.lines[start..].iter_mut().for_each(|line| line.insert_str(0, "     "));
    }

    fn prose(&mut self, label: &str, texts: impl IntoIterator<Item = impl AsRef<str>>) {
        let texts = Vec::from_iter(texts.into_iter().map(|text| text.as_ref().replace('`', "\"")));
        if self.is_dense && !texts.is_empty() {
            self.verbatim(label, vec![texts.join(" ")]);
        } else {
            self.verbatim(label, texts.iter().flat_map(|text| wrap(text)).collect());
        }
    }

    fn verbatim(&mut self, mut label: &str, lines: Vec<String>) {
        for line in lines {
            self.lines.push(format!(
                "{:LABEL_WIDTH$}{}",
                std::mem::take(&mut label),
                escape_block_comment(&line)
            ));
        }
    }
}

fn wrap(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        match lines.last_mut() {
            Some(line) if LABEL_WIDTH + line.len() + word.len() < WIDTH => line.extend([" ", word]),
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

fn instructions(action: &Action) -> Vec<String> {
    let mut lines = Vec::from_iter(action.task.iter().flat_map(|task| wrap(task)));
    let statements = action.statements.iter();
    lines.extend(
        statements.filter_map(|one| Some(format!("On {}: {};", one.server, one.statement.as_ref()?))),
    );
    lines.extend(action.command.clone());
    lines.extend(action.has_secret_command.then(|| "not shown, because it may hold a password".to_owned()));
    lines
}

fn describe_switches(plan: &PlanDocument) -> Vec<String> {
    let changes = plan.steps.iter().flat_map(|step| &step.changes);
    let has_sql =
        changes.flat_map(|one| one.sql.iter().chain(&one.undo_sql)).any(|one| one.statement.is_some());
    let runs_sql = has_sql && !plan.has_unapproved_sql;
    let sql = if runs_sql { " -RunSql" } else { "" };
    let make = match (has_sql, runs_sql) {
        (_, true) => "make the change; without -RunSql, it prints the T-SQL for you to run",
        (true, false) => "make the change; you run the T-SQL, because -RunSql needs a new plan",
        (false, false) => "make the change",
    };
    let manual = plan.steps_where(|step| step.is_manual() && !(runs_sql && step.is_sql()));
    let mut uses = vec![(" -WhatIf".to_owned(), "preview".to_owned()), (sql.to_owned(), make.to_owned())];
    uses.extend(manual.map(|steps| (format!("{sql} -Done"), format!("continue after your work in {steps}"))));
    if plan.steps.iter().any(|step| step.undo_obstacle().is_none()) {
        uses.push((format!("{sql} -Undo"), "roll back".to_owned()));
    }
    if plan.origin.dr_test.is_some() {
        uses.push((format!("{sql} -TestRun 2"), "repeat a finished test".to_owned()));
    }
    let width = uses.iter().map(|(switches, _)| switches.len()).max().unwrap_or_default();
    let place = r"On a node, in Windows PowerShell. If Windows blocks this file: Unblock-File .\apply.ps1";
    let mut lines = vec![place.to_owned()];
    lines.extend(uses.iter().map(|(switches, effect)| format!(r".\apply.ps1{switches:width$}   {effect}")));
    lines.push(
        "The script checks the cluster before and after each step, and stops if it is not as planned."
            .to_owned(),
    );
    if plan.sql.as_ref().is_some_and(|sql| !sql.groups.is_empty()) {
        lines.push("It waits for the replicas to catch up, each time for at most -WaitMinutes.".to_owned());
    }
    if plan.steps.len() > 1 {
        lines.push(
            "-Step runs one step. After a stop, or a restart of this node, the same command continues."
                .to_owned(),
        );
    }
    lines
}

fn describe_files(plan: &PlanDocument) -> String {
    let log = format!("Beside this file: apply-{:.12}.log", plan.hash);
    if has_progress_file(plan) {
        format!("{log}, and {}, which later runs need.", progress_file_name(&plan.hash))
    } else {
        log
    }
}
