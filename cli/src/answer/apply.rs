//! The answers of `apply` and `gate`, as labelled lines.

use super::{Answer, Headline, OldWeight, Priority};
use crate::json::parts::{CommandV1, LabelV1, LineV1, PartsV1, ToneV1};
use crate::text::phrases::quote_argument;

/// What became of a stored plan. A run of the script reports by itself.
#[derive(Clone, Copy)]
pub(crate) enum Applied {
    /// The plan has no steps.
    Empty,
    Rehearsed,
    ScriptWritten,
    /// `gate` lets it run.
    Allowed,
    GateClosed,
    /// The cluster or callboard has changed since the plan was made.
    Stale,
}

/// Lays out the lines of a result, of which the first is the headline. `file` is the plan.
pub(crate) fn apply_parts<'a>(
    applied: Applied,
    file: &str,
    mut lines: impl Iterator<Item = &'a str>,
) -> PartsV1 {
    let file = quote_argument(file);
    let write = CommandV1::callboard(format!("apply {file} --backend script"));
    let preview = CommandV1::on_server(r".\apply.ps1 -WhatIf");
    let replan = CommandV1::callboard(format!("plan {file} -o new-plan.json"));
    let (headline, next) = match applied {
        Applied::Empty => (Headline::new(ToneV1::Good, "NO STEPS"), LineV1::next("nothing to do")),
        Applied::Rehearsed => (
            Headline::new(ToneV1::Good, "READY"),
            LineV1::next("write the script and the check list").with_commands([write]),
        ),
        Applied::ScriptWritten => (
            Headline::new(ToneV1::Good, "WRITTEN"),
            LineV1::next("copy it to a node, and start it in Windows PowerShell").with_commands([preview]),
        ),
        Applied::Allowed => (Headline::new(ToneV1::Good, "GO"), LineV1::next("run the script of the plan")),
        Applied::GateClosed => {
            (Headline::new(ToneV1::Bad, "REFUSED"), LineV1::next("remove the problem, and make a new plan"))
        }
        Applied::Stale => (
            Headline::new(ToneV1::Bad, "STALE"),
            LineV1::next("do not run it; look at the differences, and make a new plan"),
        ),
    };
    let label = if headline.tone == ToneV1::Bad { LabelV1::Problem } else { LabelV1::Note };
    let mut answer = Answer::of_sentence(lines.next().unwrap_or_default());
    answer.head(headline);
    for line in lines.map(str::trim) {
        // The next step has the command, so its sentence would repeat it.
        if !next.commands.iter().any(|command| line.ends_with(&command.text)) {
            answer.say_as(label, OldWeight::Note, [line.to_owned()]);
        }
    }
    answer.expect_commands([replan]);
    answer.propose(Priority::Proceed, next);
    "The plan was simulated again; your cluster was not touched.".clone_into(&mut answer.basis);
    answer.finish().parts
}
