//! A real PowerShell: that of `PATH`, or else the packed one of the reference material.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use crate::workspace;

/// A command that starts it, or why there is none.
pub fn command() -> Result<Command, &'static str> {
    static PROGRAM: LazyLock<Result<PathBuf, &str>> = LazyLock::new(find);
    PROGRAM.clone().map(|program| quiet(&program))
}

/// The same where a test can do nothing without it, and needs these files of the reference material. A skip is said aloud.
pub fn or_skip(test: &str, needs: &[&str]) -> Option<Command> {
    use std::io::Write;
    let found = if needs.iter().all(|file| shared().join(file).exists()) {
        command()
    } else {
        Err("the reference material is not at hand")
    };
    // The test runner hides what `eprintln!` prints.
    found.inspect_err(|why| drop(writeln!(std::io::stderr(), "skipped: {test}: {why}"))).ok()
}

/// Where the reference material lies.
pub fn shared() -> PathBuf {
    workspace().join("../shared")
}

fn quiet(program: &Path) -> Command {
    let mut command = Command::new(program);
    command.args(["-NoProfile", "-NonInteractive"]);
    command.env("POWERSHELL_TELEMETRY_OPTOUT", "1").env("POWERSHELL_UPDATECHECK", "Off");
    // A short-lived PowerShell spends its time compiling itself, and does so faster without these two.
    command.env("DOTNET_EnableWriteXorExecute", "0").env("DOTNET_TieredPGO", "0");
    command
}

fn find() -> Result<PathBuf, &'static str> {
    let succeeds = |command: &mut Command| command.output().is_ok_and(|output| output.status.success());
    let starts = |program: &PathBuf| succeeds(quiet(program).args(["-Command", "exit 0"]));
    let folder = workspace().join("target/tmp");
    let unpacked = folder.join("pwsh/pwsh");
    if let Some(program) = ["pwsh".into(), unpacked.clone()].into_iter().find(starts) {
        return Ok(program);
    }
    if std::fs::create_dir_all(&folder).is_err()
        || !succeeds(
            Command::new("tar")
                .arg("-xJf")
                .arg(shared().join("pwsh/pwsh-linux-x64.tar.xz"))
                .current_dir(&folder),
        )
    {
        return Err("pwsh is not on PATH, and no packed one can be unpacked");
    }
    Some(unpacked)
        .filter(starts)
        .ok_or("the packed pwsh does not start; .ci/run names the libraries that it needs")
}
