//! The program's exit codes. Scripts depend on them, so they must not change.

use std::process::ExitCode;

/// The exit status of the program.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    /// Exit code 0: the command succeeded.
    Ok,
    /// Exit code 1: there are findings at or above `--fail-on`, or an expectation failed.
    Failed,
    /// Exit code 2: the command could not run, because of wrong usage, an unknown name or unreadable input.
    CouldNot,
    /// Exit code 4: a search or filter matched nothing.
    NothingMatched,
    /// Exit code 3: a change plan no longer matches the cluster, or is for another cluster.
    Stale,
    /// Exit code 3010 on Windows and 194 (its low byte) elsewhere: the script that applies a change plan
    /// waits for a manual step.
    YourTurn,
}

impl Exit {
    /// Returns the numeric exit code, truncated to one byte.
    pub fn code(self) -> u8 {
        match self {
            Exit::Ok => 0,
            Exit::Failed => 1,
            Exit::CouldNot => 2,
            Exit::Stale => 3,
            Exit::NothingMatched => 4,
            Exit::YourTurn => 194,
        }
    }
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        ExitCode::from(exit.code())
    }
}
