//! Reads every date, number and keyword of a setting in the results of the query, once for the whole file.
//!
//! A cell that has no meaning, or two, becomes a finding that names its column. Later stages can then treat a missing
//! value as NULL, because the estate says what was not read. Columns that decide nothing are left alone.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use jiff::Timestamp;

use super::instances::fact::{InstanceFact, NO_VALUE, Subject};
use super::numbers::{find_decimal_mark, parse_number, parse_whole, strip_zero_decimals};
use super::record::{ExportRecord, ObjectKind, ParsedExport, PropertyValue, RecordProperty};
use super::replicas::is_unknown_keyword;
use super::results;
use super::times::{DateOrders, StatedTime, TimeError};
use super::views::{SCRIPT_MARKER, View};

const LAST_COMMIT: &str = "last_commit";
const READ_AT: &str = "read_at";
const WINDOWS_BUILD: &str = "windows_build";

const NUMBER_COLUMNS: [&str; 19] = [
    "session_timeout",
    "is_failover_ready",
    "backup_priority",
    "is_suspended",
    "is_database_joined",
    "failure_condition_level",
    "health_check_timeout",
    "basic_features",
    "dtc_support",
    "db_failover",
    "is_distributed",
    "required_synchronized_secondaries_to_commit",
    "is_contained",
    "number_of_quorum_votes",
    "number_of_current_votes",
    "network_subnet_prefix_length",
    "is_public",
    "port",
    WINDOWS_BUILD,
];

/// The reason why a cell was not read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CellError {
    Number,
    Keyword,
    Time(TimeError),
}

/// A column in which a value was not read. It never quotes the value, which could be a secret.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct UnreadColumn {
    name: String,
    /// The keyword of the rows, in the results that share their five columns.
    keyword: Option<&'static str>,
    error: CellError,
}

impl UnreadColumn {
    pub(super) fn new(name: &str, error: CellError) -> UnreadColumn {
        UnreadColumn { name: name.to_owned(), keyword: None, error }
    }
}

impl fmt::Display for UnreadColumn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rows = self.keyword.map_or_default(|keyword| format!(" of {keyword}"));
        let reason = match self.error {
            CellError::Number => "a number in it is damaged",
            CellError::Keyword => "a value in it is not one of its keywords",
            CellError::Time(TimeError::Unreadable) => "a value in it is no whole date and time",
            CellError::Time(TimeError::Ambiguous) => "its day and month could be swapped",
        };
        write!(
            f,
            "`{}`{rows} was not read, because {reason}; import the file as it was first written, with whole columns",
            self.name
        )
    }
}

/// The cells that were not read, each with its line.
type Unread = Vec<(usize, UnreadColumn)>;

/// Stores the times of each row, and rewrites its numbers as plain digits.
pub(super) fn read(export: &mut ParsedExport) {
    let spelling = Spelling::of(export);
    let mut unread = Unread::new();
    for row in export.records.iter_mut().filter(|record| is_query_row(record)) {
        spelling.read_row(row, &mut unread);
    }
    for fact in &mut export.instance_facts {
        spelling.read_fact(fact, &mut unread);
    }
    report(unread, export);
}

/// Adds one finding for each column of each result, because a file can hold the results of several clusters.
fn report(unread: Unread, export: &mut ParsedExport) {
    if unread.is_empty() {
        return;
    }

    let mut result_by_line = BTreeMap::new();
    for (number, result) in results::split(export).iter().enumerate() {
        result_by_line.extend(result.rows(export).map(|row| (row.line, number)));
        result_by_line.extend(result.facts.iter().map(|at| (export.instance_facts[*at].line, number)));
    }

    let mut reported = BTreeSet::new();
    for (line, column) in unread {
        if reported.insert((result_by_line.get(&line), column.clone())) {
            export.findings.push((line, column.to_string()));
        }
    }
}

fn is_query_row(record: &ExportRecord) -> bool {
    let is_of_dbatools =
        record.get("availabilitygroup").is_some() && record.get("replicaservername").is_none();
    let is_of_sql_server = View::of(record).is_some() || record.infer_kind() == Some(ObjectKind::Replica);
    is_of_sql_server && !is_of_dbatools && record.get(SCRIPT_MARKER).is_none()
}

fn is_named(cell: &RecordProperty, column: &str) -> bool {
    // Each cell is compared with many columns, and most differ at one end.
    let (name, column) = (cell.normalized_name.as_bytes(), column.as_bytes());
    name.first() == column.first()
        && name.last() == column.last()
        && name.iter().eq(column.iter().filter(|byte| **byte != b'_'))
}

fn is_null(text: &str) -> bool {
    ["", "NULL", NO_VALUE].contains(&text.trim())
}

/// Returns the text of a cell, which is empty if the export has lost it; `None` for NULL.
fn text_of(cell: &RecordProperty) -> Option<&str> {
    match &cell.value {
        PropertyValue::Text(text) => Some(text.trim()).filter(|text| !["", "NULL"].contains(text)),
        PropertyValue::List(items) if items.is_empty() => None,
        PropertyValue::List(_) | PropertyValue::Unreadable => Some(""),
    }
}

/// The way in which one file writes dates and numbers.
struct Spelling {
    orders: DateOrders,
    decimal_mark: Option<char>,
}

impl Spelling {
    fn of(export: &ParsedExport) -> Spelling {
        let rows = Vec::from_iter(export.records.iter().filter(|record| is_query_row(record)));
        let texts = |columns: &[&str]| -> BTreeSet<&str> {
            let cells = rows.iter().flat_map(|row| &row.properties);
            cells.filter(|cell| columns.iter().any(|name| is_named(cell, name))).filter_map(text_of).collect()
        };

        let mut readings = texts(&[READ_AT]);
        let ends = export.instance_facts.iter().filter(|fact| fact.subject.ends_part());
        readings.extend(ends.map(|fact| fact.detail.as_str()));
        let sure = readings.iter().filter_map(|text| DateOrders::default().read(text).ok());
        let read_at: Option<Timestamp> = sure.map(|stated| stated.time).max().or(export.export_time);

        Spelling {
            orders: DateOrders::of(texts(&[LAST_COMMIT]).into_iter().chain(readings), read_at),
            decimal_mark: texts(&NUMBER_COLUMNS).into_iter().find_map(find_decimal_mark),
        }
    }

    fn without_decimals<'a>(&self, text: &'a str) -> &'a str {
        self.decimal_mark.and_then(|mark| strip_zero_decimals(text, mark)).unwrap_or(text)
    }

    fn read_time(&self, text: &str) -> Result<StatedTime, CellError> {
        self.orders.read(text).map_err(CellError::Time)
    }

    fn read_row(&self, row: &mut ExportRecord, unread: &mut Unread) {
        for cell in &mut row.properties {
            let Some(text) = text_of(cell) else { continue };
            let result = if is_named(cell, LAST_COMMIT) {
                self.read_time(text).map(|stated| row.last_commit = Some(stated))
            } else if is_named(cell, READ_AT) {
                self.read_time(text).map(|stated| row.read_at = Some(stated.time))
            } else if NUMBER_COLUMNS.iter().any(|column| is_named(cell, column)) {
                self.rewrite_number(cell)
            } else if is_unknown_keyword(&cell.normalized_name, text) {
                Err(CellError::Keyword)
            } else {
                continue;
            };
            unread.extend(result.err().map(|error| (row.line, UnreadColumn::new(&cell.name, error))));
        }
    }

    fn rewrite_number(&self, cell: &mut RecordProperty) -> Result<(), CellError> {
        let mut text = text_of(cell).unwrap_or_default();
        if is_named(cell, WINDOWS_BUILD) {
            // The query cuts five characters out of a sentence. Older builds have four digits, and Linux has none.
            if text == "oft S" {
                return Ok(());
            }
            text = text.trim_end_matches([':', ')']);
        }

        let number = parse_number(self.without_decimals(text));
        cell.value =
            number.map_or(PropertyValue::Unreadable, |number| PropertyValue::Text(number.to_string()));
        number.map(drop).ok_or(CellError::Number)
    }

    fn read_fact(&self, fact: &mut InstanceFact, unread: &mut Unread) {
        // The listing of a row that is cut says so itself.
        if fact.is_damaged {
            return;
        }

        let subject = fact.subject;
        let forms = cell_forms(subject);
        let cells = [
            ("fact_state", &mut fact.state),
            ("fact_detail", &mut fact.detail),
            ("fact_name", &mut fact.name),
        ];
        for ((name, cell), form) in cells.into_iter().zip(forms) {
            let Some(form) = form.filter(|_| !is_null(cell)) else { continue };
            match self.plain_text(cell, form) {
                Ok(text) => *cell = text,
                Err(error) => {
                    let column =
                        UnreadColumn { keyword: subject.keyword(), ..UnreadColumn::new(name, error) };
                    unread.push((fact.line, column));
                    // Without its age, a backup would count as none at all.
                    fact.is_damaged |= matches!(subject, Subject::LogBackup | Subject::Route);
                }
            }
        }
    }

    /// Rewrites a cell as the query returns it.
    fn plain_text(&self, cell: &str, form: CellForm) -> Result<String, CellError> {
        let digits = |text: &str| {
            parse_whole(self.without_decimals(text)).map(|number| number.to_string()).ok_or(CellError::Number)
        };
        match form {
            CellForm::Time => Ok(self.read_time(cell)?.time.to_string()),
            CellForm::Number => digits(cell),
            CellForm::NumberAndName => {
                let (number, name) = cell.split_once(':').ok_or(CellError::Number)?;
                Ok(format!("{}:{name}", digits(number)?))
            }
            CellForm::List(count) if cell.ends_with(':') && cell.matches(':').count() == count => {
                // The query writes nothing before the colon for NULL.
                let item = |text: &str| if text.is_empty() { Ok(String::new()) } else { digits(text) };
                Ok(cell.split(':').map(item).collect::<Result<Vec<_>, _>>()?.join(":"))
            }
            CellForm::List(_) => Err(CellError::Number),
        }
    }
}

/// The content of a cell in a row about an instance.
#[derive(Clone, Copy)]
enum CellForm {
    Time,
    Number,
    /// `PRIORITY:TARGET`.
    NumberAndName,
    /// So many numbers, each of which ends with a colon.
    List(usize),
}

/// Returns the forms of the state, the detail and the name of a row; `None` for text.
fn cell_forms(subject: Subject) -> [Option<CellForm>; 3] {
    let lists = |state, detail| [Some(CellForm::List(state)), Some(CellForm::List(detail)), None];
    match subject {
        Subject::WasRead | Subject::NotRead => [None, Some(CellForm::Time), None],
        Subject::Redo | Subject::LogBackup | Subject::Certificate | Subject::Transaction => {
            [None, Some(CellForm::Number), None]
        }
        Subject::SendQueue => [None, None, Some(CellForm::Number)],
        Subject::Route => [None, Some(CellForm::NumberAndName), None],
        Subject::File => lists(6, 1),
        Subject::Volume | Subject::LogUse => lists(1, 2),
        Subject::LogRate => lists(2, 2),
        _ => [None; 3],
    }
}
