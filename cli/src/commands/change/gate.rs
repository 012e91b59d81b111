//! The `gate` command: checks in a pipeline that an approved plan still matches the cluster.

use std::path::PathBuf;

use super::stored::{LoadedPlan, Progress};
use crate::answer::apply::{Applied, ApplyAnswer};
use crate::answer::progress::describe_position;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::render;
use crate::render::layout::LayoutWriter;
use crate::render::parts::Detail;
use crate::text::{printable, printable_lines};

/// Tell a pipeline whether an approved plan may run
///
/// The remaining steps are rehearsed from the export, and the plan's scenarios run again. A new problem that affects
/// them stops the plan, and any other is a warning. The exit code is 0 for go. Anything else is 2, with the reason on
/// standard error.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard gate plan.json --approved HASH --current exports    # HASH: the line Approve of `plan`")]
pub(crate) struct Args {
    /// The file that `callboard plan` wrote
    plan: PathBuf,
    /// The approved hash, as `plan` and its checklist print it
    #[arg(long, value_name = "HASH")]
    approved: String,
    /// A fresh export of the cluster, taken before, during or after the change
    #[arg(long, value_name = "EXPORT")]
    current: PathBuf,
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let stored = LoadedPlan::load(&args.plan, io)?;
    // The error does not reveal the right hash, which must come from the approver.
    let verdict = match args.approved.trim().eq_ignore_ascii_case(&stored.regenerated_json.hash) {
        true => stored
            .check_runnable(Some(&args.current), io)?
            .map_err(|refusal| refusal.to_json(&stored.regenerated_json).message),
        false => Err("The approved hash does not match this plan. Have the plan reviewed.".to_owned()),
    };
    match verdict {
        Ok(Progress { done, unseen, remarks }) => {
            let has_steps_left = done < stored.regenerated_json.steps.len();
            let applied = if has_steps_left { Applied::Allowed } else { Applied::Completed };
            let answer =
                ApplyAnswer::new(applied, describe_position(&stored.regenerated_json, done, &unseen))
                    .with(remarks)
                    .with(stored.describe_new_risks());
            let parts = answer.to_parts(&stored.regenerated_json);
            let mut lines = answer.sentences();
            lines.extend(stored.regenerated_json.safety_override_notice());
            let sentences = |layout: &mut LayoutWriter<'_>| {
                write!(layout.out, "Go. ")?;
                lines.iter().try_for_each(|line| writeln!(layout.out, "{}", printable(line)))
            };
            render::parts::print_answer(&parts, &sentences, Detail::Only, io)?;
            Ok(Exit::Ok)
        }
        Err(why) => {
            writeln!(io.err, "No go. {}", printable_lines(&why))?;
            Ok(Exit::CouldNot)
        }
    }
}
