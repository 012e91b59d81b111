//! Reads the progress file that the script of a plan keeps in its folder.

use std::path::Path;

use callboard_plan::model::PlanDocument;
use callboard_plan::script::{progress_file_name, test_end_in};

use super::script_folder::read;
use crate::answer::{Priority, Statement};
use crate::json::parts::{CommandV1, LabelV1};

/// What the script has recorded about its run. A folder without a progress file records nothing.
#[derive(Clone, Default)]
pub(super) struct RunRecord {
    /// Whether the script has made a change that the cluster's settings do not show, or has asked for one.
    pub(super) has_work: bool,
    /// The number of the plan's changes that are made.
    made: usize,
    has_ended: bool,
    /// The time at which a DR test finished.
    test_end: Option<String>,
}

impl RunRecord {
    pub(super) fn read(folder: &Path, hash: &str) -> RunRecord {
        let text = read(&folder.join(progress_file_name(hash)));
        let value = |key: &str| text.lines().find_map(|line| line.strip_prefix(key));
        RunRecord {
            has_work: ["change ", "own ", "began ", "asked=signoff"].iter().any(|mark| value(mark).is_some()),
            made: value("made=").and_then(|number| number.parse().ok()).unwrap_or(0),
            has_ended: value("ended=").is_some(),
            test_end: test_end_in(&text).map(str::to_owned),
        }
    }

    pub(super) fn has_begun(&self) -> bool {
        self.has_work || self.made > 0
    }

    pub(super) fn is_halfway(&self) -> bool {
        self.has_begun() && !self.has_ended && self.test_end.is_none()
    }

    /// Says that the script has come further than an export that shows `done` steps.
    pub(super) fn compare_with_export(&self, plan: &PlanDocument, done: usize) -> Option<Statement> {
        let file = progress_file_name(&plan.hash);
        if let Some(end) = &self.test_end {
            let note = format!(
                "{file} records that this DR test finished at {end}; for another test, plan it again"
            );
            return Some(Statement::new(LabelV1::Note, note));
        }

        let ends = plan.steps.iter().scan(0, |changes, step| {
            *changes += step.changes.len();
            Some(*changes)
        });
        let recorded = ends.take_while(|changes| *changes <= self.made).count();
        (self.made > 0 && recorded > done).then(|| {
            let warning = format!(
                "{file} records step {recorded} as done, which the export does not show; if the export is older than that run, export again"
            );
            Statement::new(LabelV1::Warning, warning)
        })
    }

    /// Sends a run that is halfway to its script, because a new plan would not restore what this one has changed.
    pub(super) fn advise_after_drift(&self) -> Statement {
        let advice = "its script lists what is changed, and how to continue or roll back";
        let advice = if self.is_halfway() {
            format!("the change has begun; {advice}")
        } else {
            format!("make a new plan, unless the change has begun; then {advice}")
        };
        Statement::next(Priority::Proceed, advice)
            .with_commands([CommandV1::on_server(r".\apply.ps1 -WhatIf")])
    }
}
