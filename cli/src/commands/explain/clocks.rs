//! The options that state how the times in logs are meant.

use callboard_validator::logs::{ClockSetting, DateFormat, parse_utc_offset};

use super::input::ExplainInput;
use crate::error::Error;

#[derive(Debug, clap::Args)]
pub(super) struct ClockOptions {
    /// The offset from UTC of the times in a log or folder, such as `cluster.log=+00:00`; without a name, that of
    /// local time
    #[arg(long, value_name = "[LOG=]OFFSET", allow_hyphen_values = true, value_parser = parse_offset)]
    utc_offset: Vec<Statement<i64>>,
    /// How to read a date such as 10/03/2026: `day-first` or `month-first`
    #[arg(long, value_name = "[LOG=]ORDER", value_parser = parse_order)]
    date_order: Vec<Statement<DateFormat>>,
}

/// A value for the logs with some name in their path, or for all.
#[derive(Debug, Clone)]
struct Statement<T> {
    log: Option<String>,
    value: T,
}

fn parse_offset(text: &str) -> Result<Statement<i64>, &'static str> {
    Statement::parse(text, |value| parse_utc_offset(value).map(i64::from))
        .ok_or("write an offset such as +01:00, -7 or 0")
}

fn parse_order(text: &str) -> Result<Statement<DateFormat>, &'static str> {
    let order = |value: &str| match value.to_lowercase().as_str() {
        "day-first" | "dmy" => Some(DateFormat::DayFirst),
        "month-first" | "mdy" => Some(DateFormat::MonthFirst),
        _ => None,
    };
    Statement::parse(text, order).ok_or("write day-first or month-first")
}

/// Spells a path so that it contains another only by whole names.
fn comparable(path: &str) -> String {
    format!("/{}/", path.replace('\\', "/").trim_start_matches("./").trim_matches('/').to_lowercase())
}

impl<T: Copy> Statement<T> {
    fn parse(text: &str, parse_value: impl Fn(&str) -> Option<T>) -> Option<Statement<T>> {
        Some(match text.rsplit_once('=') {
            Some((log, value)) => Statement { log: Some(log.to_owned()), value: parse_value(value)? },
            None => Statement { log: None, value: parse_value(text)? },
        })
    }

    fn names(&self, path: &str) -> bool {
        self.log.as_ref().is_some_and(|log| comparable(path).contains(&comparable(log)))
    }
}

fn value_for_log<T: Copy>(statements: &[Statement<T>], path: &str) -> Option<T> {
    statements.iter().rfind(|one| one.names(path)).map(|one| one.value)
}

fn value_for_all<T: Copy>(statements: &[Statement<T>]) -> Option<T> {
    statements.iter().rfind(|one| one.log.is_none()).map(|one| one.value)
}

fn ensure_logs_exist<T: Copy>(
    what: &'static str,
    statements: &[Statement<T>],
    input: &ExplainInput,
) -> Result<(), Error> {
    let unused =
        statements.iter().filter(|one| !input.file_summaries.iter().any(|(path, _)| one.names(path)));
    match unused.flat_map(|one| &one.log).next() {
        Some(log) => Err(Error::Usage { what, help: format!("no log or folder named `{log}` was read") }),
        None => Ok(()),
    }
}

impl ClockOptions {
    pub(super) fn apply(&self, input: &mut ExplainInput) -> Result<(), Error> {
        ensure_logs_exist("--utc-offset", &self.utc_offset, input)?;
        ensure_logs_exist("--date-order", &self.date_order, input)?;
        for (index, (path, _)) in input.file_summaries.iter().enumerate() {
            let setting = ClockSetting {
                utc_offset_minutes: value_for_log(&self.utc_offset, path),
                local_offset_minutes: value_for_all(&self.utc_offset),
                date_format: value_for_log(&self.date_order, path).or(value_for_all(&self.date_order)),
            };
            input.logs.set_clock(index, setting);
        }
        Ok(())
    }
}
