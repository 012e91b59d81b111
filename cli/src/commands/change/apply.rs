//! `apply`.

use std::path::{Path, PathBuf};

use clap::ValueEnum;

use super::powershell;
use super::stored::Stored;
use crate::commands::{Format, write_folder};
use crate::disk::{name_of, write};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::apply::ApplyV1;
use crate::json::write_json;
use crate::plan::checklist::checklist;
use crate::plan::script::{ansible, script};
use crate::text::phrases::argument;
use crate::text::{plural, printable, printable_lines};

const SCRIPT: &str = "apply.ps1";

/// Rehearse a plan again, write its script, or run that script
///
/// Only `--backend powershell` touches a cluster. `-o FOLDER` says where apply.ps1, checklist.md and ansible.yml go (default:
/// beside the plan).
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard apply plan.json --current exports
  callboard apply plan.json --backend script -o change-4711")]
pub(crate) struct Args {
    /// The file that `callboard plan` wrote
    plan: PathBuf,
    /// What to do with it
    #[arg(long, value_enum, default_value_t)]
    backend: Backend,
    /// First compare the plan with a fresh export of the cluster
    #[arg(long, value_name = "EXPORT")]
    current: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: Format,
    #[arg(from_global)]
    output: Option<PathBuf>,
    #[command(flatten)]
    switches: powershell::Switches,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, ValueEnum)]
enum Backend {
    /// Simulate it again, and touch nothing
    #[default]
    Rehearse,
    /// Write the script, the check list and the Ansible task
    Script,
    /// Write them, and start the script in Windows PowerShell on this node
    Powershell,
}

impl Args {
    pub(crate) fn writes_folder(&self) -> bool {
        self.backend != Backend::Rehearse
    }
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if args.backend != Backend::Powershell && args.switches.of_script().next().is_some() {
        return Err(Error::Usage {
            what: "--backend",
            help: "--what-if, --step, --undo and --done are for --backend powershell".to_owned(),
        });
    }
    let stored = Stored::read(&args.plan, io)?;
    let result = match stored.may_run(args.current.as_deref(), io)? {
        Ok(done) => hand_over(args, &stored, done, io)?,
        Err(refusal) => refusal,
    };
    match args.format {
        Format::Json => write_json(&result, io.out)?,
        Format::Text => {
            let mut lines = vec![result.message.clone()];
            for (step, applied) in
                stored.made.steps.iter().zip(&result.steps).filter(|(_, applied)| !applied.after.is_empty())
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

fn hand_over(args: &Args, stored: &Stored, done: usize, io: &mut Io<'_>) -> Result<ApplyV1, Error> {
    let plan = &stored.made;
    let folder = args.output.as_deref().or(args.plan.parent()).unwrap_or(Path::new(""));
    let mut lines = if plan.steps.is_empty() {
        vec!["Nothing to do: the plan has no steps.".to_owned()]
    } else if args.backend == Backend::Rehearse {
        let first = format!(
            "Rehearsed again, and the gate is open: {}. {}.",
            plural(plan.steps.len(), "step"),
            plan.title
        );
        let next = format!(
            "Your cluster was not touched. To write the script: callboard apply {} --backend script",
            argument(&stored.name)
        );
        [vec![first], plan.interruption_lines(), vec![next]].concat()
    } else {
        let files =
            [(SCRIPT, script(plan)), ("checklist.md", checklist(plan)), ("ansible.yml", ansible(plan))];
        let mut kept = Vec::new();
        if stored.is_of_another_version() {
            for (name, text) in &files {
                kept.extend(set_aside(folder, name, text, &plan.hash, io)?);
            }
        }
        write_folder(
            folder,
            files.map(|(name, text)| (name.to_owned(), text.into_bytes())).into(),
            is_never_replaced,
            io,
        )?;
        if args.backend == Backend::Powershell {
            return powershell::run(&folder.join(SCRIPT), plan, &args.switches, io);
        }
        vec![
            format!("Wrote {}, with checklist.md and ansible.yml beside it.", name_of(&folder.join(SCRIPT))),
            r"Copy it to a node, and start in Windows PowerShell with: .\apply.ps1 -WhatIf".to_owned(),
        ]
        .into_iter()
        .chain(kept)
        .collect()
    };
    lines.extend(stored.news());
    if args.current.is_some() {
        lines.insert(1, stored.progress(done));
    }
    Ok(ApplyV1::untouched(plan, done, 0, &lines))
}

/// Renames a file that another version wrote for the same plan, and says so. It may have been signed or ticked.
fn set_aside(
    folder: &Path,
    name: &str,
    new: &str,
    hash: &str,
    io: &mut Io<'_>,
) -> Result<Option<String>, Error> {
    let (path, copy) =
        (inputs::within(folder, name, io)?, inputs::within(folder, &format!("{name}.old"), io)?);
    let old = write::present(&path, false).ok().flatten().unwrap_or_default();
    let is_outdated =
        String::from_utf8_lossy(&old).contains(hash) && is_never_replaced(&old, new.as_bytes()).is_err();
    if !is_outdated || copy.symlink_metadata().is_ok() {
        return Ok(None);
    }
    std::fs::rename(&path, &copy)
        .map_err(|why| Error::Unwritable { name: name_of(&copy), why: why.to_string() })?;
    Ok(Some(format!("The {name} of the earlier version is kept as {name}.old.")))
}

/// The script of another plan is that plan's way back. This plan's own may have been signed, and its check list ticked.
fn is_never_replaced(old: &[u8], new: &[u8]) -> Result<bool, &'static str> {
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
