//! What tests need from the system, in a form that compiles on every system.
//!
//! A test that cannot run somewhere has `#[cfg_attr(..., ignore = "why")]`, so that the test runner reports it.

#[cfg(unix)]
pub use std::os::unix::fs::symlink;
#[cfg(windows)]
pub use std::os::windows::fs::symlink_file as symlink;
use std::process::Command;
use std::sync::LazyLock;

use crate::tools::Tool;

/// A command that starts Python 3.11 or later. Where there is none, the test is ignored.
pub fn python() -> Command {
    // The installer for Windows provides no `python3`.
    static PROGRAM: LazyLock<Option<String>> =
        LazyLock::new(|| ["python3", "python"].into_iter().find_map(find_interpreter));
    Command::new(PROGRAM.as_ref().unwrap_or_else(|| Tool::Python.abandon_test()))
}

/// Returns the file of the interpreter that a command starts. The script of a version manager in front of it can take
/// longer than a test's own script.
fn find_interpreter(command: &str) -> Option<String> {
    let script = "import sys, tomllib; sys.stdout.buffer.write(sys.executable.encode())";
    let done = Command::new(command).args(["-c", script]).output().ok()?;
    String::from_utf8(done.stdout).ok().filter(|path| done.status.success() && !path.is_empty())
}
