//! The error of a statement of the query, as its NOT_READ row has it.

use std::fmt;

use super::fact::{InstanceFact, Subject};
use super::part::Part;
use crate::record::ParsedExport;
use crate::script_errors::{ErrorSource, ScriptError};

pub(super) struct Failure<'a> {
    statement: &'a str,
    number: &'a str,
    line: &'a str,
    message: &'a str,
}

impl<'a> Failure<'a> {
    pub(super) fn of(row: &'a InstanceFact) -> Option<Failure<'a>> {
        if row.subject != Subject::NotRead {
            return None;
        }
        let (statement, message) = row.name.split_once(':')?;
        let (number, line) = row.state.split_once(':').unwrap_or((&row.state, "?"));
        Some(Failure { statement, number, line, message: message.trim().trim_end_matches('.') })
    }

    pub(super) fn is_about_rights(&self) -> bool {
        self.source().is_refusal()
    }

    /// Whether a dynamic management view has refused the account.
    pub(super) fn is_about_server_state(&self) -> bool {
        ["297", "300", "371"].contains(&self.number)
    }

    fn source(&self) -> ErrorSource {
        ErrorSource::Query {
            statement: Some(self.statement.to_owned()),
            number: self.number.parse().unwrap_or(0),
        }
    }
}

impl fmt::Display for Failure<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Failure { statement, number, line, message } = self;
        write!(f, "error {number} in line {line} of the statement `{statement}`: {message}")
    }
}

/// Turns the failures of the statements about groups and the cluster into findings. They belong to no listing.
pub(super) fn report_failed_tables(export: &mut ParsedExport) {
    export.errors.extend(export.instance_facts.iter().filter_map(Failure::of).map(|failure| ScriptError {
        source: failure.source(),
        line: failure.line.parse().ok(),
        message: failure.message.to_owned(),
    }));
    let is_failed_table =
        |row: &mut InstanceFact| Failure::of(row).is_some() && Part::named(&row.name).is_none();
    for row in export.instance_facts.extract_if(.., is_failed_table) {
        let Some(failure) = Failure::of(&row) else { continue };
        let cause = if failure.is_about_rights() {
            "the login lacks a permission; it needs VIEW SERVER STATE and VIEW ANY DEFINITION".to_owned()
        } else {
            failure.to_string()
        };
        let text = format!("the query failed on `{}`: {cause}", row.server);
        if export.findings.last().is_none_or(|(_, last)| *last != text) {
            export.findings.push((row.line, text));
        }
        export.has_failed_query = true;
    }
}
