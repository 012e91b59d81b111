//! Advice to make fixes that no search has tried.

use callboard_plan::advice::Refutation;
use callboard_plan::only_command;
use callboard_sim::impact::fix::Fix;
use callboard_sim::model::estate::Estate;
use callboard_text::fixes::{describe_with_precautions, side_effects};
use callboard_text::phrases::{display_host, quoted_name};

use crate::answer::Statement;
use crate::answer::model::{FixId, SIDE_EFFECT};
use crate::json::parts::{CommandV1, LabelV1};

/// Returns the fixes with their command and their side effects. `ending` follows their words.
pub(super) fn advise(estate: &Estate, label: LabelV1, fixes: &[Fix], ending: &str) -> Statement {
    Statement::new(label, describe_with_precautions(estate, fixes).join("; then ") + ending)
        .advising(FixId::of_all(estate, fixes))
        .with_commands(only_command(estate, fixes).map(CommandV1::on_server))
        .with_remarks(side_effects(estate, fixes).iter().map(|effect| format!("{SIDE_EFFECT}{effect}")))
}

/// Says that no fix is known, which steps were tried, and why they failed.
pub(crate) fn describe_refutation(steps: &[String], why: &Refutation) -> String {
    let reason = match why {
        Refutation::CauseRemains => "the cause remains".to_owned(),
        Refutation::NewHarm(Some(finding)) => {
            format!("then {} ({})", finding.message.replace('`', "\""), finding.code)
        }
        Refutation::NewHarm(None) => "then something else fails".to_owned(),
        Refutation::Blocked(reason) => format!("its plan is blocked. {}", reason.trim_end_matches('.')),
        Refutation::NotWorking { role, node } => {
            format!("{} then does not work on {}", quoted_name(role), display_host(node))
        }
    };
    format!(
        "no proved fix is known. In a simulation, callboard tried to {}, but {reason}",
        steps.join(", then ")
    )
}
