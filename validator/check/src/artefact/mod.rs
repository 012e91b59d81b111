//! Parsers for the files that are collected from nodes ("artefacts"): registry exports and SSIS configuration
//! files.
//!
//! Each parser takes decoded text, and returns what it could parse plus a list of [`Problem`]s. The rules
//! decide what the contents mean for a cluster.

pub mod configuration_file;
mod declared_encoding;
mod problems;
pub mod registry_export;
pub mod registry_values;
pub mod service_configuration;
mod xml;

use crate::source::Place;

pub use crate::source::text;

/// An error or warning in a registry export or SSIS configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Problem {
    /// How Windows or the SSIS service would react to the problem.
    pub class: ProblemClass,
    /// The source location of the offending text.
    pub place: Place,
    /// The message that describes the problem.
    pub message: String,
    /// Advice on how to fix the problem.
    pub help: Option<String>,
    /// Whether the offending text is the backslash of a Markdown escape.
    pub(crate) is_escaped_bracket: bool,
}

impl Problem {
    fn new(class: ProblemClass, place: Place, message: String, help: Option<String>) -> Problem {
        Problem { class, place, message, help, is_escaped_bracket: false }
    }
}

impl ProblemClass {
    /// Whether a problem of this class makes Windows or the SSIS service reject the whole file.
    pub(crate) fn is_refused(self) -> bool {
        matches!(self, ProblemClass::Malformed | ProblemClass::Invalid)
    }
}

/// How Windows or the SSIS service would react to a [`Problem`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ProblemClass {
    /// The syntax is wrong: the service, or `reg.exe`, cannot read the file.
    Malformed,
    /// Well-formed, but the .NET `XmlSerializer` would reject it, so the service logs event 273 and uses its
    /// built-in defaults. Inferred from the serializer, not documented for SSIS.
    Invalid,
    /// The file is accepted, but lacks something that the service needs. Inferred like
    /// [`ProblemClass::Invalid`].
    Incomplete,
    /// The SSIS service or Windows accepts the file, but it almost certainly has a mistake. Inferred like
    /// [`ProblemClass::Invalid`].
    Suspicious,
}
