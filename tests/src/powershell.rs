//! A real PowerShell: the one on `PATH`, or else a packed one in `CALLBOARD_EXTRAS`.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use crate::tools::Tool;
use crate::workspace;

/// Returns a command that starts it. Where there is none, the test is ignored.
pub fn command() -> Command {
    static PROGRAM: LazyLock<Option<PathBuf>> = LazyLock::new(find);
    quiet(PROGRAM.as_ref().unwrap_or_else(|| Tool::PowerShell.abandon_test()))
}

/// Like [`command`], for a test that also needs Pester.
pub fn with_pester() -> Command {
    let import =
        command().args(["-Command", "Import-Module Pester -MinimumVersion 5.0 -ErrorAction Stop"]).output();
    if !import.is_ok_and(|output| output.status.success()) {
        Tool::Pester.abandon_test();
    }
    command()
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

fn find() -> Option<PathBuf> {
    let succeeds = |command: &mut Command| command.output().is_ok_and(|output| output.status.success());
    let starts = |program: &PathBuf| succeeds(quiet(program).args(["-Command", "exit 0"]));
    // The packed one is a program for Linux.
    if !cfg!(target_os = "linux") {
        return Some("pwsh".into()).filter(starts);
    }
    let folder = workspace().join("target/tmp");
    let unpacked = folder.join("pwsh/pwsh");
    if let Some(program) = ["pwsh".into(), unpacked.clone()].into_iter().find(starts) {
        return Some(program);
    }
    let packed = crate::extra("pwsh/pwsh-linux-x64.tar.xz")?;
    if std::fs::create_dir_all(&folder).is_err()
        || !succeeds(Command::new("tar").arg("-xJf").arg(packed).current_dir(&folder))
    {
        return None;
    }
    Some(unpacked).filter(starts)
}
