//! The row that the weekly script adds to each file: whom it asked, as whom, and what it left out.

use super::access::Right;
use crate::record::ExportRecord;

#[derive(Debug, Clone, Default)]
pub(crate) struct Visit {
    pub(super) line: usize,
    /// The name, listener or address to which the script connected.
    pub(super) address: String,
    /// The account as the server saw it.
    pub(super) account: Option<String>,
    /// Whether the account got in only through a Windows group.
    pub(super) lacks_login: bool,
    /// Of the rights whose lack gives no error, those that the account lacks.
    pub(super) lacking: Vec<Right>,
    /// The number of the client's error.
    pub(super) error_number: Option<i32>,
    /// The error that ended the query after the states of the replicas.
    pub(super) interruption: Option<String>,
    /// The instances of its cluster that `servers.txt` excludes.
    pub(super) excluded: Vec<String>,
}

impl Visit {
    pub(super) fn from_record(record: &ExportRecord) -> Option<Visit> {
        let text = |column| record.sql_value(&[column]);
        let address = text("weeklyaddress")?.to_owned();
        let rights =
            [("seesdefinitions", Right::ViewAnyDefinition), ("opensdatabases", Right::OpenDatabases)];
        let lacking = rights.into_iter().filter(|(column, _)| text(column) == Some("0"));
        Some(Visit {
            line: record.line,
            address,
            account: text("loginname").map(str::to_owned),
            lacks_login: text("ownlogins") == Some("0"),
            lacking: lacking.map(|(_, right)| right).collect(),
            error_number: text("errornumber").and_then(|number| number.parse().ok()),
            interruption: text("interruption").map(str::to_owned),
            excluded: text("excluded").unwrap_or_default().split_whitespace().map(str::to_owned).collect(),
        })
    }
}
