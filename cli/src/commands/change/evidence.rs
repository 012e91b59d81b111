//! Decides whether the evidence suffices for a plan to run: a recent export that shows what the moves need, and an
//! unedited script.
//!
//! A lack of evidence never holds up a rollback, or a begun run whose remaining steps only restore or finish.

use std::path::Path;

use callboard_plan::export_age::{Untimely, readings};
use callboard_plan::stops::{StopCause, held_steps};
use callboard_sim::model::estate::Estate;
use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use callboard_validator::words::times::parse_time;
use jiff::SignedDuration;

use super::retest::RunState;
use super::stored::{LoadedPlan, Refusal};
use crate::answer::apply::{Applied, ApplyAnswer, state_fixed_clock, state_untimely_export};
use crate::answer::phrases::origin::state_import_warning;
use crate::answer::{Priority, Statement};
use crate::clock::Clock;
use crate::disk::portable_file_name;
use crate::json::parts::{CommandV1, LabelV1};

#[derive(Debug, Clone, Copy, clap::Args)]
pub(super) struct EvidenceOptions {
    /// Refuse an export that is older than this, such as 90m or 7d
    #[arg(long, value_name = "TIME", default_value = "24h", value_parser = parse_max_age)]
    max_age: SignedDuration,
    /// Go on although the facts that a move needs could not be read, or the collector failed
    #[arg(long)]
    pub(super) unchecked: bool,
}

fn parse_max_age(written: &str) -> Result<SignedDuration, &'static str> {
    let has_unit = written.contains(char::is_alphabetic);
    let millis = parse_time(written).filter(|_| has_unit).and_then(|time| i64::try_from(time.0).ok());
    millis.map(SignedDuration::from_millis).ok_or("write a time with its unit, such as 90m, 36h or 7d")
}

/// The export against which a plan is checked.
#[derive(Clone, Copy)]
pub(super) struct Evidence<'a> {
    pub(super) export: &'a Path,
    /// `None` if the age does not matter.
    max_age: Option<SignedDuration>,
    pub(super) allows_unchecked: bool,
    /// Whether the user has brought it, so that it may be older than the last run of the script.
    pub(super) is_given: bool,
}

impl EvidenceOptions {
    /// For an export that the user brings. A shipped example has no age.
    pub(super) fn for_given(self, export: &Path) -> Evidence<'_> {
        let is_shipped = portable_file_name(export).starts_with(BUILT_IN_FILE_PREFIX);
        Evidence {
            max_age: (!is_shipped).then_some(self.max_age),
            is_given: true,
            ..self.for_collected(export)
        }
    }

    /// For an export that this call has collected, whatever the clocks of the servers say.
    pub(super) fn for_collected(self, export: &Path) -> Evidence<'_> {
        Evidence { export, max_age: None, allows_unchecked: self.unchecked, is_given: false }
    }
}

/// Something that the evidence does not show.
pub(super) struct Lack {
    pub(super) applied: Applied,
    pub(super) clause: &'static str,
    pub(super) problems: Vec<Statement>,
    pub(super) advice: Statement,
}

impl Evidence<'_> {
    /// Finds an export that is too old, or dated in the future.
    pub(super) fn check_age(&self, export: &Estate, clock: Clock) -> Option<Lack> {
        let untimely = Untimely::find(export, clock.now(), self.max_age?)?;
        let (clause, advice) = match untimely {
            Untimely::Old(..) => ("the export is too old", "export again, or allow its age with --max-age"),
            // A fixed clock may lie before the export on purpose.
            Untimely::Ahead(..) if clock != Clock::System => return None,
            Untimely::Ahead(..) => {
                ("the export is dated in the future", "correct the clock that is wrong, and export again")
            }
        };
        Some(Lack {
            applied: Applied::Stale,
            clause,
            problems: vec![state_untimely_export(&untimely)],
            advice: Statement::next(Priority::Proceed, advice),
        })
    }

    /// Finds an export that has lost its date, as a damaged or ambiguous time does with an import warning.
    pub(super) fn check_date(&self, export: &Estate, planned: &Estate) -> Option<Lack> {
        let is_dated = |estate| readings(estate).next().is_some();
        let needs_date =
            self.max_age.is_some() && !self.allows_unchecked && is_dated(planned) && !is_dated(export);
        let warning = export.import_warnings_since(planned).find(|one| needs_date && one.could_decide)?;
        let advice = "pass the export as it was first written; to go on without its age, add --unchecked";
        Some(Lack {
            applied: Applied::Unchecked,
            clause: "the export was not read completely, and its age is unknown",
            problems: vec![state_import_warning(export, warning).with_label(LabelV1::Problem)],
            advice: Statement::next(Priority::Proceed, advice),
        })
    }

    /// Says that the age was judged by `CALLBOARD_NOW`, if it was.
    pub(super) fn note_clock(&self, export: &Estate, clock: Clock) -> Option<Statement> {
        let Clock::Fixed(now) = clock else { return None };
        (self.max_age.is_some() && readings(export).next().is_some()).then(|| state_fixed_clock(now))
    }
}

impl LoadedPlan {
    /// Refuses the plan for a lack of evidence, or returns warnings if the lack cannot hold up the steps after `done`.
    pub(super) fn hold_for(&self, lack: Lack, done: usize) -> Result<Vec<Statement>, Refusal> {
        let Lack { applied, clause, problems, advice } = lack;
        let is_halfway = self.has_begun(done) && done < self.document.steps.len();
        let held = held_steps(&self.rehearsed_plan, &self.document, StopCause::Unproved);
        let first_held = held.iter().copied().find(|step| *step > done);

        if self.run_state == RunState::Unguarded || is_halfway && first_held.is_none() {
            let warnings = problems.into_iter().map(|problem| problem.with_label(LabelV1::Warning));
            return Ok(warnings.collect());
        }
        let harmless = first_held
            .filter(|step| is_halfway && *step > done + 1)
            .map(|step| advise_harmless_steps(step, &held));
        let answer = ApplyAnswer::new(applied, clause).with(problems).with(harmless).with([advice]);
        Err(Refusal { answer, differences: Vec::new() })
    }
}

/// Tells how to run the steps of a begun change up to the `first` one that is held.
pub(super) fn advise_harmless_steps(first: usize, held: &[usize]) -> Statement {
    Statement::to_do(format!("the steps before step {first} interrupt nothing, and may still run"))
        .with_commands([command_up_to(first, held)])
}

/// The command names the later steps too, because the run may have come further than the export shows.
pub(super) fn command_up_to(first: usize, held: &[usize]) -> CommandV1 {
    let steps = Vec::from_iter(held.iter().filter(|step| **step >= first).map(usize::to_string)).join(",");
    CommandV1::on_server(format!(r".\apply.ps1 -StopBefore {steps}"))
}
