//! The answers of `apply` and `gate`.

use callboard_plan::export_age::{ExportAge, Reading, Untimely};
use callboard_plan::model::PlanDocument;
use callboard_plan::script::RELEASE;
use callboard_plan::script::verify::Mismatch;
use callboard_text::count_with_noun;
use callboard_text::phrases::display_host;
use callboard_text::phrases::{quote_argument, to_sentence};
use jiff::Timestamp;

use super::phrases::plan_reasons::{describe_outages, script_command};
use super::{Answer, Headline, Priority, Statement};
use crate::clock::NOW_VARIABLE;
use crate::json::parts::{CommandV1, LabelV1, PartsV1, StepV1, ToneV1};

const MAX_BLOCKERS: usize = 6;

/// What became of a stored plan. A run of the script reports by itself.
#[derive(Clone, Copy)]
pub(crate) enum Applied {
    /// The plan has no steps.
    Empty,
    Rehearsed,
    ScriptWritten,
    /// `gate` lets it run.
    Allowed,
    /// `gate` finds that every step has been made.
    Completed,
    GateClosed,
    /// The facts that the plan needs could not be read.
    Unchecked,
    /// The cluster or callboard has changed since the plan was made.
    Stale,
}

/// The result of `apply` or `gate`. Its lines and its `message` in JSON are both drawn from it.
pub(crate) struct ApplyAnswer {
    pub(crate) applied: Applied,
    clause: String,
    statements: Vec<Statement>,
}

impl ApplyAnswer {
    pub(crate) fn new(applied: Applied, clause: impl Into<String>) -> ApplyAnswer {
        ApplyAnswer { applied, clause: clause.into(), statements: Vec::new() }
    }

    /// Creates the answer for the plan in `file`, which has passed another rehearsal.
    pub(crate) fn rehearsed(plan: &PlanDocument, file: &str, free_folder: Option<&str>) -> ApplyAnswer {
        let steps = count_with_noun(plan.steps.len(), "step");
        let write = script_command(file, free_folder);
        let sentences = if plan.interruptions.is_empty() {
            plan.interruption_lines()
        } else {
            plan.untimed_interruptions().collect()
        };
        ApplyAnswer::new(Applied::Rehearsed, format!("rehearsed again, and nothing blocks the plan: {steps}"))
            .with([Statement::verbatim(LabelV1::Change, &plan.title)])
            .with(describe_outages(plan).into_iter().map(|clause| Statement::new(LabelV1::Outage, clause)))
            .with(sentences.into_iter().map(|sentence| Statement::verbatim(LabelV1::Outage, sentence)))
            .with([Statement::next(Priority::Proceed, "write the script and the checklist")
                .with_commands([write])])
    }

    pub(crate) fn written(script: &str, plan: &PlanDocument, file: &str) -> ApplyAnswer {
        let clause = format!("the script is {script}, with checklist.md and ansible.yml beside it");
        if let Some(notice) = plan.origin.placeholder_notice() {
            let collect =
                Statement::next(Priority::Fetch, "collect the real names with this read-only script")
                    .with_commands([CommandV1::callboard("import --collector -o collect.ps1")]);
            return ApplyAnswer::new(Applied::ScriptWritten, clause)
                .with([Statement::verbatim(LabelV1::Caution, notice), collect]);
        }
        let gate = format!(
            "gate {} --approved HASH --current EXPORT --script {}",
            quote_argument(file),
            quote_argument(script)
        );
        let page =
            Statement::new(LabelV1::Note, "the page for the change board has the SHA-256 of this script")
                .with_commands([CommandV1::callboard(format!("report {}", quote_argument(file)))]);
        let steps = [
            StepV1::new(
                "write the collector, and copy it to a node with apply.ps1",
                [CommandV1::callboard("import --collector -o collect.ps1")],
            ),
            StepV1::new(
                "take a fresh export there, in Windows PowerShell",
                [CommandV1::on_server(r".\collect.ps1")],
            ),
            StepV1::new("test that export, with the approved hash", [CommandV1::callboard(gate)]),
            StepV1::new(
                "after a GO, preview the script on the node",
                [CommandV1::on_server(r".\apply.ps1 -WhatIf")],
            ),
        ];
        let next =
            Statement::next(Priority::Proceed, "right before the change, test the cluster as it is then")
                .with_steps(steps);
        ApplyAnswer::new(Applied::ScriptWritten, clause).with([page, next])
    }

    pub(crate) fn with(mut self, statements: impl IntoIterator<Item = Statement>) -> ApplyAnswer {
        self.statements.extend(statements);
        self
    }

    /// Appends some words to the clause of line 1.
    pub(crate) fn with_reservation(mut self, words: &str) -> ApplyAnswer {
        self.clause += words;
        self
    }

    /// Returns the sentences without the advice.
    pub(crate) fn facts(&self) -> Vec<String> {
        let facts = self.statements.iter().filter(|one| one.to_advice().is_none());
        [to_sentence(&self.clause)].into_iter().chain(facts.map(Statement::to_sentence)).collect()
    }

    pub(crate) fn sentences(&self) -> Vec<String> {
        [to_sentence(&self.clause)]
            .into_iter()
            .chain(self.statements.iter().map(Statement::to_sentence))
            .collect()
    }

    pub(crate) fn to_parts(&self, plan: &PlanDocument) -> PartsV1 {
        self.draw(plan, MAX_BLOCKERS)
    }

    /// Like [`Self::to_parts`], for a reader who has only this output, such as the log of a pipeline.
    pub(crate) fn in_full(&self, plan: &PlanDocument) -> PartsV1 {
        self.draw(plan, usize::MAX)
    }

    fn draw(&self, plan: &PlanDocument, max_blockers: usize) -> PartsV1 {
        let headline = match self.applied {
            Applied::Empty => Headline::new(ToneV1::Good, "NO STEPS"),
            Applied::Rehearsed => Headline::new(ToneV1::Good, "READY"),
            Applied::ScriptWritten => Headline::new(ToneV1::Good, "WRITTEN"),
            Applied::Allowed | Applied::Completed => Headline::new(ToneV1::Good, "GO"),
            Applied::GateClosed | Applied::Unchecked => Headline::new(ToneV1::Bad, "REFUSED"),
            Applied::Stale => Headline::new(ToneV1::Bad, "STALE"),
        };
        let usual_next_step = match self.applied {
            Applied::Empty
            | Applied::Rehearsed
            | Applied::ScriptWritten
            | Applied::Completed
            | Applied::Unchecked => None,
            Applied::Allowed => Some("run the plan's script"),
            Applied::GateClosed => Some("fix the problem, and make a new plan"),
            Applied::Stale => Some("do not run it; review the differences, and make a new plan"),
        };
        let mut answer = Answer::new(headline.saying(&self.clause));
        let (mut facts, advice): (Vec<_>, Vec<_>) =
            self.statements.iter().cloned().partition(|one| one.to_advice().is_none());
        if matches!(self.applied, Applied::GateClosed) && facts.len() > max_blockers {
            let more = facts.split_off(max_blockers).len();
            facts.push(Statement::new(
                LabelV1::Problem,
                format!("{more} more; `callboard report` on the plan lists all"),
            ));
        }
        answer.add_all(facts.into_iter().chain(advice));
        answer.add_all(plan.safety_override_notice().map(|text| Statement::verbatim(LabelV1::Caution, text)));
        answer.add_all(usual_next_step.map(|clause| Statement::next(Priority::Advice, clause)));
        "The plan was simulated again; your cluster was not touched.".clone_into(&mut answer.basis);
        answer.finish().json.parts
    }
}

/// Says why the file `script` cannot pass for the script of the plan in `file`, and how to get that.
pub(crate) fn describe_script_mismatch(mismatch: &Mismatch, script: &str, file: &str) -> String {
    let fault = match mismatch {
        Mismatch::OtherPlan => "belongs to another plan".to_owned(),
        Mismatch::OtherRelease(Some(other)) => {
            format!("is from callboard {other}, so {RELEASE} cannot verify it")
        }
        Mismatch::OtherRelease(None) => "states no release of callboard, so it cannot be verified".to_owned(),
        Mismatch::Reencoded => {
            "was saved with other line endings or another encoding, so its SHA-256 differs".to_owned()
        }
        Mismatch::Edited { line } | Mismatch::Commented { line } => {
            format!("was edited: it differs from the plan's script from line {line} on")
        }
    };
    // `apply` replaces only the script of another release.
    let (first, folder) = match mismatch {
        Mismatch::OtherRelease(_) => ("", script.rsplit_once('/').map(|(folder, _)| folder)),
        Mismatch::OtherPlan => ("", Some("NEW-FOLDER")),
        Mismatch::Reencoded | Mismatch::Edited { .. } | Mismatch::Commented { .. } => {
            ("remove it, and ", script.rsplit_once('/').map(|(folder, _)| folder))
        }
    };
    let folder = folder.or(file.contains('/').then_some("."));
    format!("the script {script} {fault}; {first}write it again with `{}`", script_command(file, folder).text)
}

/// Says how old an export is beside the one that the plan was made from.
pub(crate) fn state_export_age(age: &ExportAge<'_>) -> Statement {
    let (label, clause) = match *age {
        ExportAge::Unknown => {
            (LabelV1::Note, "the age of the export is unknown: it records no time".to_owned())
        }
        ExportAge::NotComparable(reading) => (
            LabelV1::Note,
            format!(
                "{}; its age beside the plan is unknown, because the plan's estate records no time",
                describe_reading(reading)
            ),
        ),
        ExportAge::Compared(reading, 0) => (
            LabelV1::Warning,
            format!("{}, like the plan's own, so it cannot show a later change", describe_reading(reading)),
        ),
        ExportAge::Compared(reading, seconds) => {
            let (label, order) =
                if seconds < 0 { (LabelV1::Problem, "older") } else { (LabelV1::Note, "newer") };
            (
                label,
                format!(
                    "{}, {} {order} than the plan's own",
                    describe_reading(reading),
                    describe_span(seconds.unsigned_abs())
                ),
            )
        }
    };
    Statement::new(label, clause)
}

pub(crate) fn state_untimely_export(untimely: &Untimely<'_>) -> Statement {
    let (reading, span, direction) = match *untimely {
        Untimely::Old(reading, span) => (reading, span, "ago"),
        Untimely::Ahead(reading, span) => (reading, span, "ahead of this computer's clock"),
    };
    let span = describe_span(span.as_secs().unsigned_abs());
    Statement::new(LabelV1::Problem, format!("{}, {span} {direction}", describe_reading(reading)))
}

pub(crate) fn state_fixed_clock(now: Timestamp) -> Statement {
    let time = now.strftime("%Y-%m-%d %H:%M UTC");
    Statement::new(
        LabelV1::Note,
        format!("the export's age is counted up to {time}, which {NOW_VARIABLE} sets"),
    )
}

fn describe_reading(Reading { server, time }: Reading<'_>) -> String {
    format!("the export of {} is from {}", display_host(server), time.strftime("%Y-%m-%d %H:%M UTC"))
}

fn describe_span(seconds: u64) -> String {
    let units = [(86_400, "day"), (3_600, "hour"), (60, "minute")];
    let (length, noun) = units.into_iter().find(|(length, _)| seconds >= *length).unwrap_or((1, "second"));
    count_with_noun(usize::try_from((seconds + length / 2) / length).unwrap_or(usize::MAX), noun)
}
