//! A real PowerShell: the one on `PATH`, or else a packed one in `CALLBOARD_EXTRAS`.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use crate::skips::skip;
use crate::workspace;

/// A command that starts it, or why there is none.
pub fn command() -> Result<Command, &'static str> {
    static PROGRAM: LazyLock<Result<PathBuf, &str>> = LazyLock::new(find);
    PROGRAM.clone().map(|program| quiet(&program))
}

/// Like [`command`], but prints that the test is skipped where there is no PowerShell.
pub fn or_skip(test: &str) -> Option<Command> {
    command().inspect_err(|why| skip(test, why)).ok()
}

/// Like [`or_skip`], for a test that also needs Pester.
pub fn with_pester_or_skip(test: &str) -> Option<Command> {
    let import = or_skip(test)?
        .args(["-Command", "Import-Module Pester -MinimumVersion 5.0 -ErrorAction Stop"])
        .output();
    if !import.is_ok_and(|output| output.status.success()) {
        skip(test, "it needs Pester 5: pwsh -Command 'Install-Module Pester -Scope CurrentUser -Force'");
        return None;
    }
    or_skip(test)
}

/// The path of a file below `tests/powershell`.
pub fn file(name: &str) -> PathBuf {
    workspace().join("tests/powershell").join(name)
}

fn quiet(program: &Path) -> Command {
    let mut command = Command::new(program);
    command.args(["-NoProfile", "-NonInteractive"]);
    command.env("POWERSHELL_TELEMETRY_OPTOUT", "1").env("POWERSHELL_UPDATECHECK", "Off");
    // A short-lived PowerShell spends its time compiling itself, and does so faster without these two.
    command.env("DOTNET_EnableWriteXorExecute", "0").env("DOTNET_TieredPGO", "0");
    // Optimizing each method after 30 calls takes almost half of the CPU time of a script. The number is hexadecimal.
    command.env("DOTNET_TC_CallCountThreshold", "3000");
    command
}

fn find() -> Result<PathBuf, &'static str> {
    let succeeds = |command: &mut Command| command.output().is_ok_and(|output| output.status.success());
    let starts = |program: &PathBuf| succeeds(quiet(program).args(["-Command", "exit 0"]));
    // The packed one is a program for Linux.
    if !cfg!(target_os = "linux") {
        return Some("pwsh".into()).filter(starts).ok_or("pwsh is not on PATH");
    }
    let folder = workspace().join("target/tmp");
    let unpacked = folder.join("pwsh/pwsh");
    if let Some(program) = ["pwsh".into(), unpacked.clone()].into_iter().find(starts) {
        return Ok(program);
    }
    let packed = crate::extra("pwsh/pwsh-linux-x64.tar.xz").ok_or("pwsh is not on PATH")?;
    if std::fs::create_dir_all(&folder).is_err()
        || !succeeds(Command::new("tar").arg("-xJf").arg(packed).current_dir(&folder))
    {
        return Err("pwsh is not on PATH, and no packed one can be unpacked");
    }
    Some(unpacked)
        .filter(starts)
        .ok_or("the packed pwsh does not start; .ci/run names the libraries that it needs")
}
