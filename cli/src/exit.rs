//! The program's exit codes. Scripts depend on them, so they must not change.

use std::process::ExitCode;

/// The exit status of the program.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    /// 0: success.
    Ok,
    /// 1: findings at or above `--fail-on`, or a failed expectation.
    Failed,
    /// 2: the command could not run, because of wrong usage, an unknown name or unreadable input.
    CouldNot,
    /// 4: a search or filter matched nothing.
    NothingMatched,
    /// 3: a plan is stale, or for another cluster.
    Stale,
    /// 3010 on Windows and 194 (its low byte) elsewhere: the change script waits for a manual step.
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
