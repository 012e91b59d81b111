//! The `apply` command: rehearses a stored plan again, writes its script, or runs that script.

use std::path::{Path, PathBuf};

use clap::ValueEnum;

use super::powershell;
use super::stored::{LoadedPlan, Progress};
use crate::answer::Statement;
use crate::answer::apply::{Applied, ApplyAnswer};
use crate::commands::{Format, write_files_to_folder};
use crate::disk::{portable_file_name, write};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::apply::ApplyResultV1;
use crate::json::parts::LabelV1;
use crate::json::plan::PlanV1;
use crate::json::write_json;
use crate::plan::checklist::render_checklist;
use crate::plan::script::{self, render_ansible_task, render_script};
use crate::render;
use crate::render::layout::LayoutWriter;
use crate::render::parts::Detail;
use crate::text::{printable, printable_lines};

const CHANGE_SCRIPT_FILE: &str = "apply.ps1";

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
    /// First rehearse the remaining steps from a fresh export of the cluster
    #[arg(long, value_name = "EXPORT")]
    current: Option<PathBuf>,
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
    /// Write the same files as `script`, and start the script in Windows PowerShell on this node
    Powershell,
}

impl Args {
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
    let stored = LoadedPlan::load(&args.plan, io)?;
    let (result, answer) = match stored.check_runnable(args.current.as_deref(), io)? {
        Ok(progress) => run_backend(args, &stored, progress, io)?,
        Err(refusal) => (refusal.to_json(&stored.regenerated_json), Some(refusal.answer)),
    };
    match (args.format, answer) {
        (Format::Json, _) => write_json(&result, io.out)?,
        (Format::Text, Some(answer)) => {
            let parts = answer.to_parts(&stored.regenerated_json);
            render::parts::announce_verdict(&parts, io)?;
            let sentences =
                |layout: &mut LayoutWriter<'_>| writeln!(layout.out, "{}", printable_lines(&result.message));
            render::parts::print_answer(&parts, &sentences, Detail::Only, io)?;
        }
        (Format::Text, None) => {
            let mut lines = vec![result.message.clone()];
            for (step, applied) in stored
                .regenerated_json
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
                lines.extend(applied.after.iter().map(|change| format!("  {}", printable(change))));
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

/// Returns the result, and its answer unless the script has run and reports by itself.
fn run_backend(
    args: &Args,
    stored: &LoadedPlan,
    Progress { done, remarks }: Progress,
    io: &mut Io<'_>,
) -> Result<(ApplyResultV1, Option<ApplyAnswer>), Error> {
    let plan = &stored.regenerated_json;
    let folder = args.output.as_deref().or(args.plan.parent()).unwrap_or(Path::new(""));
    let answer = if plan.steps.is_empty() {
        ApplyAnswer::new(Applied::Empty, "nothing to do: the plan has no steps")
    } else if args.backend == ApplyBackend::Rehearse {
        ApplyAnswer::rehearsed(plan, &stored.file_name)
    } else {
        let files = [
            (CHANGE_SCRIPT_FILE, render_script(plan)),
            ("checklist.md", render_checklist(plan)),
            ("ansible.yml", render_ansible_task(plan)),
        ];
        let names = files.each_ref().map(|(name, _)| *name);
        let mut kept = Vec::from_iter(archive_finished_test(args, plan, folder, &names, io)?);
        if stored.is_from_other_version() {
            for (name, text) in &files {
                kept.extend(back_up_outdated_file(folder, name, text, &plan.hash, io)?);
            }
        }
        write_files_to_folder(
            folder,
            files.map(|(name, text)| (name.to_owned(), text.into_bytes())).into(),
            check_existing_file_matches,
            io,
        )?;
        let script = folder.join(CHANGE_SCRIPT_FILE);
        if args.backend == ApplyBackend::Powershell {
            return Ok((powershell::run_change_script(&script, plan, &args.switches, io)?, None));
        }
        ApplyAnswer::written(&portable_file_name(&script), plan).with(kept)
    };
    let progress =
        args.current.is_some().then(|| Statement::new(LabelV1::Note, stored.describe_progress(done)));
    let answer = answer.with(progress).with(remarks).with(stored.describe_new_risks());
    Ok((ApplyResultV1::without_changes(plan, done, 0, &answer.sentences()), Some(answer)))
}

/// Renames the files of a DR test that has finished in the folder, so that a new plan starts a new test.
fn archive_finished_test(
    args: &Args,
    plan: &PlanV1,
    folder: &Path,
    names: &[&str],
    io: &mut Io<'_>,
) -> Result<Option<Statement>, Error> {
    if plan.origin.dr_test.is_none() {
        return Ok(None);
    }
    let read = |path: &Path| {
        let bytes = write::read_file_to_replace(path, false).ok().flatten().unwrap_or_default();
        String::from_utf8_lossy(&bytes).into_owned()
    };
    let old_script = read(&inputs::confined_output_path(folder, CHANGE_SCRIPT_FILE, io)?);
    let Some(old_hash) = script::plan_hash_in(&old_script) else { return Ok(None) };
    let progress_name = script::progress_file_name(old_hash);
    let progress_path = inputs::confined_output_path(folder, &progress_name, io)?;
    let progress = read(&progress_path);
    let Some(end) = script::test_end_in(&progress) else { return Ok(None) };
    // An unchanged cluster gives the same plan again, so only the age of the file shows that it is new. A copy
    // is as young, which is why that is not enough to start a failover with `--backend powershell`.
    let written = |path: &Path| path.metadata().and_then(|file| file.modified()).ok();
    let is_planned_again =
        args.backend == ApplyBackend::Script && written(&args.plan) > written(&progress_path);
    if old_hash == plan.hash && !is_planned_again {
        return Ok(None);
    }
    let suffix: String = end.chars().filter(char::is_ascii_digit).collect();
    for name in names.iter().copied().chain([progress_name.as_str()]) {
        let path = inputs::confined_output_path(folder, name, io)?;
        let copy = inputs::confined_output_path(folder, &format!("{name}.{suffix}.old"), io)?;
        if path.exists() {
            std::fs::rename(&path, &copy)
                .map_err(|why| Error::Unwritable { name: portable_file_name(&copy), why: why.to_string() })?;
        }
    }
    let note =
        format!("this script starts a new DR test; the files of the last one are kept as *.{suffix}.old");
    Ok(Some(Statement::new(LabelV1::Note, note)))
}

/// Renames a script or checklist that another callboard version wrote for the same plan to `NAME.old`, and
/// returns a note about it. The user may have signed the script or ticked the list's boxes.
fn back_up_outdated_file(
    folder: &Path,
    name: &str,
    new: &str,
    hash: &str,
    io: &mut Io<'_>,
) -> Result<Option<Statement>, Error> {
    let (path, copy) = (
        inputs::confined_output_path(folder, name, io)?,
        inputs::confined_output_path(folder, &format!("{name}.old"), io)?,
    );
    let old = write::read_file_to_replace(&path, false).ok().flatten().unwrap_or_default();
    let is_outdated = String::from_utf8_lossy(&old).contains(hash)
        && check_existing_file_matches(&old, new.as_bytes()).is_err();
    if !is_outdated || copy.symlink_metadata().is_ok() {
        return Ok(None);
    }
    std::fs::rename(&path, &copy)
        .map_err(|why| Error::Unwritable { name: portable_file_name(&copy), why: why.to_string() })?;
    Ok(Some(Statement::new(
        LabelV1::Note,
        format!("the {name} of the earlier version is kept as {name}.old"),
    )))
}

/// Checks that an existing script or checklist equals the new one, apart from a signature or ticked boxes.
/// The file is never replaced, because the script of another plan is needed to undo that plan.
fn check_existing_file_matches(old: &[u8], new: &[u8]) -> Result<bool, &'static str> {
    let old = String::from_utf8_lossy(old).replace("\n- [x] ", "\n- [ ] ").replace("\n- [X] ", "\n- [ ] ");
    match old.strip_prefix(&*String::from_utf8_lossy(new)) {
        Some(signature)
            if signature.split(['\r', '\n']).all(|line| line.is_empty() || line.starts_with('#')) =>
        {
            Ok(false)
        }
        _ => Err("it belongs to another plan, or was edited: choose another folder with -o"),
    }
}
