//! The `apply` command: rehearses a stored plan again, writes its script, or runs that script.

use std::path::{Path, PathBuf};

use callboard_plan::checklist::stored::render_stored_checklist;
use callboard_plan::model::{ScriptChange, ScriptStep};
use callboard_text::{printable, printable_lines};
use clap::ValueEnum;

use super::evidence::EvidenceOptions;
use super::powershell;
use super::real_run::RealRun;
use super::script_folder::{CHANGE_SCRIPT_FILE, RunFiles, suggest_free_folder, write_script};
use super::stored::{LoadedPlan, Progress, open_plan_file};
use crate::answer::Statement;
use crate::answer::apply::{Applied, ApplyAnswer};
use crate::answer::progress::describe_position;
use crate::commands::Format;
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::apply::ApplyResultV1;
use crate::json::parts::LabelV1;
use crate::json::write_json;
use crate::render;
use crate::render::parts::Detail;

/// Rehearse a plan again, write its script, or run that script
///
/// Only `--backend powershell` touches a cluster. `-o FOLDER` says where apply.ps1, checklist.md and
/// ansible.yml go (default: beside the plan).
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard apply plan.json --current exports
  callboard apply plan.json --backend script -o change-4711")]
pub(crate) struct Args {
    /// The file that `callboard plan` wrote
    plan: PathBuf,
    /// How to apply the plan
    #[arg(long, value_enum, default_value_t)]
    backend: ApplyBackend,
    /// First rehearse the remaining steps from this fresh export. Without it, `--backend powershell` collects one
    #[arg(long, value_name = "EXPORT")]
    current: Option<PathBuf>,
    #[command(flatten)]
    evidence: EvidenceOptions,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: Format,
    #[arg(from_global)]
    output: Option<PathBuf>,
    #[command(flatten)]
    switches: powershell::ScriptOptions,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, ValueEnum)]
enum ApplyBackend {
    /// Simulate the plan again, and touch nothing
    #[default]
    Rehearse,
    /// Write the script, the checklist and the Ansible task
    Script,
    /// Collect and test the cluster, write the same files as `script`, and start the script on this node
    Powershell,
}

impl Args {
    fn folder(&self) -> &Path {
        let output = self.output.as_deref().filter(|_| self.has_output_folder());
        output.or(self.plan.parent()).unwrap_or(Path::new(""))
    }

    pub(crate) fn starts_script(&self) -> bool {
        self.backend == ApplyBackend::Powershell
    }

    pub(crate) fn has_output_folder(&self) -> bool {
        self.backend != ApplyBackend::Rehearse
    }
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if args.backend != ApplyBackend::Powershell && args.switches.script_switches().next().is_some() {
        return Err(Error::Usage {
            what: "--backend",
            help: "--what-if, --step, --undo, --done and --run-sql are for --backend powershell".to_owned(),
        });
    }

    let (name, file) = open_plan_file(&args.plan, io)?;
    let run_files = RunFiles::find(&file.hash, &[args.folder(), args.plan.parent().unwrap_or(Path::new(""))]);
    let lacks_script = !run_files.has_script && (run_files.record.has_begun() || args.has_output_folder());
    let checklist = lacks_script.then(|| printable_lines(&render_stored_checklist(&file)));
    let mut stored = match LoadedPlan::rehearse(name, file, run_files, args.folder(), io) {
        Ok(stored) => stored,
        Err(error) => {
            write!(io.err, "{}", checklist.unwrap_or_default())?;
            return Err(error);
        }
    };
    let checklist = checklist.filter(|_| stored.has_other_commands());

    let (mut result, answer) = if args.starts_script() && !stored.document.steps.is_empty() {
        RealRun {
            stored: &mut stored,
            folder: args.folder(),
            current: args.current.as_deref(),
            evidence: args.evidence,
            options: &args.switches,
        }
        .run(io)?
    } else {
        run_offline(args, &stored, io)?
    };
    match (args.format, answer) {
        (Format::Json, _) => {
            result.message.extend(checklist.map(|checklist| format!("\n\n{checklist}")));
            write_json(&result, io.out)?;
        }
        (Format::Text, Some(answer)) => {
            let parts = answer.to_parts(&stored.document);
            render::parts::announce_verdict(&parts, io)?;
            let sentences = Vec::from_iter(result.message.lines().map(str::to_owned));
            render::parts::print_answer(&parts, &sentences, Detail::Only, io)?;
            if let Some(checklist) = checklist {
                writeln!(io.out, "\n{}", checklist.trim_end())?;
            }
        }
        (Format::Text, None) => {
            let mut lines = vec![result.message.clone()];
            for (step, applied) in stored
                .document
                .steps
                .iter()
                .zip(&result.steps)
                .filter(|(_, applied)| !applied.after.is_empty())
            {
                lines.push(format!(
                    "Step {}, {}: {}",
                    step.id,
                    applied.outcome.replace("not-reached", "preview"),
                    printable(&step.title)
                ));
                lines.extend(applied.after.iter().map(|after| {
                    format!("  {}", printable(&describe_applied(step, after, args.switches.undo)))
                }));
            }
            writeln!(io.out, "{}", printable_lines(&lines.join("\n")))?;
        }
    }
    Ok(match result.exit {
        0 => Exit::Ok,
        2 => Exit::CouldNot,
        3 => Exit::Stale,
        3010 => Exit::YourTurn,
        _ => Exit::Failed,
    })
}

/// Words an entry of the script's result as the summary of the change does.
fn describe_applied(step: &ScriptStep, after: &str, is_undo: bool) -> String {
    let is_meant = |change: &&ScriptChange| {
        let value = if is_undo { &change.from } else { &change.to };
        value.as_ref().is_some_and(|value| after == format!("{}: {value}", change.what))
    };
    step.changes.iter().find(is_meant).map_or_else(|| after.to_owned(), |change| change.describe(is_undo))
}

/// Rehearses the plan, or writes its script.
fn run_offline(
    args: &Args,
    stored: &LoadedPlan,
    io: &mut Io<'_>,
) -> Result<(ApplyResultV1, Option<ApplyAnswer>), Error> {
    let plan = &stored.document;
    let Progress { done, unseen, remarks, reservation, .. } = match stored
        .check_runnable(args.current.as_deref().map(|export| args.evidence.for_given(export)), io)?
    {
        Ok(progress) => progress,
        Err(refusal) => return Ok((refusal.to_json(plan), Some(refusal.answer))),
    };
    let answer = if plan.steps.is_empty() {
        ApplyAnswer::new(Applied::Empty, "nothing to do: the plan has no steps")
    } else if args.backend == ApplyBackend::Rehearse {
        ApplyAnswer::rehearsed(
            plan,
            &stored.file_name,
            suggest_free_folder(args.folder(), &plan.hash).as_deref(),
        )
    } else {
        let kept = write_script(stored, args.folder(), Some(&args.plan), io)?;
        let script = portable_file_name(&args.folder().join(CHANGE_SCRIPT_FILE));
        ApplyAnswer::written(&script, plan, &stored.file_name).with(kept)
    };
    let progress =
        args.current.is_some().then(|| Statement::new(LabelV1::Note, describe_position(plan, done, &unseen)));
    let answer =
        answer.with_reservation(&reservation).with(progress).with(remarks).with(stored.describe_cautions());
    Ok((
        ApplyResultV1::without_changes(plan, &unseen.confirmed_steps(done), 0, &answer.sentences()),
        Some(answer),
    ))
}
