//! Runs the change script in PowerShell. The result is taken only from the `apply/1` JSON that the script
//! prints.

use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use callboard_plan::model::PlanDocument;
use callboard_text::phrases::truncate_chars;
use callboard_text::printable;

use crate::disk::portable_file_name;
use crate::error::Error;
use crate::io::Io;
use crate::json::apply::ApplyResultV1;

const MODULE_PATH: &str = "PSModulePath";
/// The error id and the words with which `-File` refuses a trusted script under AppLocker or WDAC.
const LANGUAGE_MODE_ERRORS: [&str; 2] = ["DotSourceNotSupported", "different language mode"];

#[derive(Debug, Clone, clap::Args)]
#[command(next_help_heading = "With --backend powershell")]
pub(super) struct ScriptOptions {
    /// Show every change that the script would make, and make none
    #[arg(long)]
    pub(super) what_if: bool,
    /// Run only the next step of the plan
    #[arg(long)]
    step: bool,
    /// Roll back the completed steps
    #[arg(long)]
    pub(super) undo: bool,
    /// Confirm that you have done what the last run asked for and cannot check
    #[arg(long)]
    done: bool,
    /// Let the script run the T-SQL statements of the plan too
    #[arg(long)]
    run_sql: bool,
    /// Do not ask for confirmation
    #[arg(long, short)]
    yes: bool,
    /// The PowerShell program to start
    #[arg(long, value_name = "PROGRAM", default_value = "powershell.exe")]
    powershell: PathBuf,
    /// How long to wait for the collector before giving up
    #[arg(long, value_name = "SECONDS", default_value_t = 600, value_parser = clap::value_parser!(u64).range(1..))]
    pub(super) collect_timeout: u64,
}

impl ScriptOptions {
    pub(super) fn command_for(&self, script: &Path) -> std::io::Result<Command> {
        let mut command = Command::new(&self.powershell);
        command
            .args(["-NoProfile", "-NonInteractive", "-File"])
            .arg(std::path::absolute(script)?)
            .envs(module_path_for(&self.powershell).map(|folders| (MODULE_PATH, folders)))
            .stdin(Stdio::null());
        Ok(command)
    }

    /// Returns the options of a run that only finds the next step.
    pub(super) fn to_preview(&self) -> ScriptOptions {
        ScriptOptions { what_if: true, step: true, ..self.clone() }
    }

    pub(super) fn script_switches(&self) -> impl Iterator<Item = &'static str> {
        [
            (self.what_if, "-WhatIf"),
            (self.step, "-Step"),
            (self.undo, "-Undo"),
            (self.done, "-Done"),
            (self.run_sql, "-RunSql"),
        ]
        .into_iter()
        .filter(|(is_set, _)| *is_set)
        .map(|(_, switch)| switch)
    }
}

/// Runs the change script in PowerShell, and returns the result that it prints. It starts no `held` step.
pub(super) fn run_change_script(
    script: &Path,
    plan: &PlanDocument,
    switches: &ScriptOptions,
    held: &[usize],
    is_unchecked: bool,
) -> Result<ApplyResultV1, Error> {
    let mut command = switches.command_for(script)?;
    command.arg("-Json").args(switches.script_switches()).args(is_unchecked.then_some("-Unchecked"));
    if !held.is_empty() {
        command.arg("-StopBefore").arg(Vec::from_iter(held.iter().map(usize::to_string)).join(","));
    }
    let output = command.output().map_err(|why| Error::Refused {
        why: format!(
            "`{}` does not start ({why}); nothing was changed. Run `{}` on a node of the cluster",
            portable_file_name(&switches.powershell),
            portable_file_name(script)
        ),
    })?;
    let printed = String::from_utf8_lossy(&output.stdout);
    let result = printed
        .lines()
        .rev()
        .find_map(|line| serde_json::from_str::<ApplyResultV1>(line).ok())
        .or_else(|| serde_json::from_str(&printed).ok());
    let own = result.filter(|result| result.schema == "apply/1" && result.plan == plan.hash);
    Ok(own.unwrap_or_else(|| explain_missing_result(script, plan, switches, &output)))
}

/// Builds the result of a run in which the script printed none.
fn explain_missing_result(
    script: &Path,
    plan: &PlanDocument,
    switches: &ScriptOptions,
    output: &Output,
) -> ApplyResultV1 {
    let errors = String::from_utf8_lossy(&output.stderr);
    let advice = if LANGUAGE_MODE_ERRORS.iter().any(|sign| errors.contains(sign)) {
        let call = Vec::from_iter([r".\apply.ps1"].into_iter().chain(switches.script_switches()));
        format!(
            "Under AppLocker or WDAC, callboard cannot start `{}`. Run it directly in Windows PowerShell: {}",
            portable_file_name(script),
            call.join(" ")
        )
    } else {
        "Run the same command with --what-if: it shows how far the plan has come.".to_owned()
    };

    let status = output.status;
    let mut lines = vec![
        format!(
            "PowerShell ended ({status}) without a result for this plan, so it is unknown what was changed."
        ),
        advice,
    ];
    lines.extend(truncate_chars(errors.trim(), 1_000).lines().map(str::to_owned));

    let mut unknown = ApplyResultV1::without_changes(plan, &[], 1, &lines);
    unknown.changed = !switches.what_if;
    unknown
}

/// Returns the module path for Windows PowerShell, without the folders of PowerShell 7. From those it would
/// take modules that it cannot load, such as the one with `Get-Acl`. The other folders stay: one of them may
/// have the simulated cluster, in whose place the real one would be changed.
fn module_path_for(program: &Path) -> Option<String> {
    let is_of_powershell_7 = |folder: &str| {
        let lower = folder.to_lowercase();
        let parts: Vec<&str> = lower.split(['\\', '/']).filter(|part| !part.is_empty()).collect();
        matches!(parts[..], [.., "program files" | "documents", "powershell", "modules"])
            || matches!(parts[..], [.., "powershell", version, "modules"] if version.starts_with('7'))
            || Path::new(folder).parent().is_some_and(|home| home.join("pwsh.exe").is_file())
    };
    program.file_stem().filter(|name| name.eq_ignore_ascii_case("powershell"))?;
    let inherited = std::env::var(MODULE_PATH).ok()?;
    Some(inherited.split(';').filter(|folder| !is_of_powershell_7(folder)).collect::<Vec<_>>().join(";"))
}

/// Asks, unless `--yes` or `--what-if` is given.
pub(super) fn ask_for_confirmation(
    plan: &PlanDocument,
    switches: &ScriptOptions,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    if switches.yes || switches.what_if {
        return Ok(());
    }
    let refused = |why: &str| Error::Refused { why: format!("nothing was changed: {why}") };
    let input = io
        .asked
        .as_mut()
        .ok_or_else(|| refused("nobody is here to agree; add --yes, or preview with --what-if"))?;
    for line in
        [plan.title.clone()].into_iter().chain(plan.interruption_lines()).chain(plan.safety_override_notice())
    {
        writeln!(io.err, "{}", printable(&line))?;
    }
    write!(
        io.err,
        "{} on the real cluster? Type yes: ",
        if switches.undo { "Roll this back" } else { "Do this" }
    )?;
    let mut answer = String::new();
    input.read_line(&mut answer)?;
    if answer.trim().eq_ignore_ascii_case("yes") { Ok(()) } else { Err(refused("the answer was not yes")) }
}
