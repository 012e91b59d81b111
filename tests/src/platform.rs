//! What tests need from the system, in a form that compiles on every system.
//!
//! A test that cannot run somewhere has `#[cfg_attr(..., ignore = "why")]`, so that the test runner reports it.

#[cfg(unix)]
pub use std::os::unix::fs::symlink;
#[cfg(windows)]
pub use std::os::windows::fs::symlink_file as symlink;
use std::process::Command;
use std::sync::LazyLock;

use crate::skips::skip_test;

/// A command that starts Python 3.11 or later. Where there is none, it prints that the test is skipped.
pub fn python_or_skip() -> Option<Command> {
    // The installer for Windows provides no `python3`.
    static PROGRAM: LazyLock<Option<&str>> = LazyLock::new(|| {
        ["python3", "python"].into_iter().find(|name| {
            Command::new(name).args(["-c", "import tomllib"]).output().is_ok_and(|done| done.status.success())
        })
    });
    if PROGRAM.is_none() {
        skip_test("it needs Python 3.11 or later");
    }
    PROGRAM.map(Command::new)
}
