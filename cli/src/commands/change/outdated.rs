//! The answer for a stored plan whose commands differ from those that are planned today.

use callboard_plan::script::RELEASE;
use callboard_plan::stored::{PlanCommand, PlanCommandMismatch};
use callboard_text::phrases::quote_argument;

use super::retest::RunState;
use super::stored::{LoadedPlan, PASSWORD_PLACEHOLDER, Refusal};
use crate::answer::apply::{Applied, ApplyAnswer};
use crate::answer::{Priority, Statement};
use crate::json::apply::SettingMismatchV1;
use crate::json::parts::{CommandV1, LabelV1};

impl LoadedPlan {
    pub(super) fn has_other_commands(&self) -> bool {
        self.stored_plan.first_mismatch(&self.document).is_some()
    }

    pub(super) fn refuse_changed_commands(&self, mismatch: &PlanCommandMismatch<'_>) -> Refusal {
        let clause = format!(
            "this plan is from version {}, and callboard {} would run other commands",
            self.stored_plan.writer(),
            RELEASE
        );
        let answer = ApplyAnswer::new(Applied::Stale, clause)
            .with([
                state_command("at the first difference, the plan has", mismatch.stored_command.as_ref()),
                state_command("this version has", mismatch.replanned_command.as_ref()),
            ])
            .with(self.gate_reasons())
            .with(self.advise_next_step())
            .with((!self.run_files.has_script).then(|| self.advise_on_lost_script()));

        let [expected, found] =
            [&mismatch.stored_command, &mismatch.replanned_command].map(|one| describe_command(one.as_ref()));
        Refusal {
            answer,
            differences: vec![SettingMismatchV1 { setting: "Commands".to_owned(), expected, found }],
        }
    }

    /// A new plan would start from the cluster before the change, so a begun run is sent to its own script.
    fn advise_next_step(&self) -> Vec<Statement> {
        if self.run_state == RunState::Unrecorded && !self.run_files.record.is_halfway() {
            let note = "if the change has begun, continue or roll back with its own apply.ps1, which callboard never replaces";
            return vec![self.replan_advice(), Statement::new(LabelV1::Note, note)];
        }

        let finish = "the change has begun, so finish it with its own script, which callboard never replaces";
        let caution = "the plan's own commands were not rehearsed again; read the difference first, because it may correct a mistake";
        vec![
            Statement::new(LabelV1::Caution, caution),
            Statement::next(Priority::Proceed, finish).with_commands([CommandV1::on_server(r".\apply.ps1")]),
            Statement::new(LabelV1::Note, "that script can also roll the change back")
                .with_commands([CommandV1::on_server(r".\apply.ps1 -Undo")]),
        ]
    }

    fn advise_on_lost_script(&self) -> Statement {
        let note = format!(
            "if that script is lost, callboard {} can write it again, and this version prints its commands as a checklist",
            self.stored_plan.writer()
        );
        let command = format!("apply {} --backend script", quote_argument(&self.file_name));
        Statement::new(LabelV1::Note, note).with_commands([CommandV1::callboard(command)])
    }
}

fn state_command(lead: &str, command: Option<&PlanCommand<'_>>) -> Statement {
    match command {
        Some(one) if !one.may_contain_password => {
            Statement::new(LabelV1::Problem, format!("{lead} {}", name_step(one)))
                .with_commands([CommandV1::on_server(to_one_line(one))])
        }
        _ => Statement::new(LabelV1::Problem, format!("{lead} {}", describe_command(command))),
    }
}

fn describe_command(command: Option<&PlanCommand<'_>>) -> String {
    match command {
        None => "no further command".to_owned(),
        Some(one) if one.may_contain_password => format!("{}: {PASSWORD_PLACEHOLDER}", name_step(one)),
        Some(one) => format!("{}: {}", name_step(one), to_one_line(one)),
    }
}

/// The script wraps a long list of arguments, and an answer does not.
fn to_one_line(command: &PlanCommand<'_>) -> String {
    Vec::from_iter(command.call.to_string().lines().map(str::trim_start)).join(" ")
}

fn name_step(command: &PlanCommand<'_>) -> String {
    let part = if command.is_undo { "the rollback of " } else { "" };
    format!("{part}step {} ({})", command.step_number, command.step_title)
}
