//! Options that several commands share.

pub(crate) mod files;
pub(crate) mod output_name;
mod overwrite;
pub(crate) mod selection;
pub(crate) mod ssis;
pub(crate) mod verbs;
pub(crate) mod view;

use callboard_validator::finding::Severity;
use clap::ValueEnum;

/// The output format of a command that has only text and JSON.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum Format {
    /// Text for people.
    #[default]
    Text,
    /// JSON for programs.
    Json,
}

/// The lowest severity of a finding that fails the command.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum FailOn {
    /// Fail only on errors.
    #[default]
    Error,
    /// Fail on errors and warnings.
    Warning,
    /// Fail on every finding.
    Info,
}

impl From<FailOn> for Severity {
    fn from(fail_on: FailOn) -> Self {
        match fail_on {
            FailOn::Error => Severity::Error,
            FailOn::Warning => Severity::Warning,
            FailOn::Info => Severity::Info,
        }
    }
}
