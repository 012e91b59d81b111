//! The errors of the query and of the collector, kept as they were given. The program looks them up among its
//! known messages.

/// The errors with which SQL Server refuses an account that lacks a right.
const REFUSALS: [u32; 7] = [229, 230, 262, 297, 300, 371, 916];

/// What a script has reported in place of facts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScriptError {
    /// Where it arose.
    pub source: ErrorSource,
    /// The line in the statement or the script.
    pub line: Option<u32>,
    /// Its text, which may have names.
    pub message: String,
}

/// Where an error arose.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ErrorSource {
    /// In the program that was to run the query.
    Client,
    /// In SQL Server.
    Query {
        /// The name of the statement; `None` for the whole batch.
        statement: Option<String>,
        /// The number of the error.
        number: u32,
    },
    /// In PowerShell.
    Collector {
        /// The name of the part.
        part: String,
        /// The type of the exception.
        exception: String,
    },
}

impl ErrorSource {
    /// Whether SQL Server has refused a statement for a missing right.
    pub fn is_refusal(&self) -> bool {
        matches!(self, ErrorSource::Query { number, .. } if REFUSALS.contains(number))
    }
}
