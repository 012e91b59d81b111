//! Advice to make fixes that no search has tried.

use callboard_sim::impact::fix::Fix;
use callboard_sim::model::estate::Estate;

use crate::answer::Statement;
use crate::answer::model::SIDE_EFFECT;
use crate::json::parts::{CommandV1, LabelV1};
use crate::plan::only_command;
use crate::text::fixes::{describe_with_precautions, side_effects};

/// Returns the fixes with their command and their side effects. `ending` follows their words.
pub(super) fn advise(estate: &Estate, label: LabelV1, fixes: &[Fix], ending: &str) -> Statement {
    let steps = describe_with_precautions(estate, fixes);
    Statement::new(label, steps.join("; then ") + ending)
        .advising(steps)
        .with_commands(only_command(estate, fixes).map(CommandV1::on_server))
        .with_remarks(side_effects(estate, fixes).iter().map(|effect| format!("{SIDE_EFFECT}{effect}")))
}
