//! Options that several commands share.

pub(crate) mod files;
pub mod selection;
pub mod verbs;
pub(crate) mod view;

use callboard_validator::finding::Severity;
use clap::ValueEnum;

/// Output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub enum Format {
    /// For people.
    #[default]
    Text,
    /// For programs.
    Json,
}

/// The severity from which on findings fail the command.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub enum FailOn {
    /// Only errors.
    #[value(alias = "errors")]
    #[default]
    Error,
    /// Warnings too.
    #[value(aliases = ["warn", "warnings"])]
    Warning,
    /// Anything.
    #[value(aliases = ["information", "note"])]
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
