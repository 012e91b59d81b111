//! Dates and times as logs and their exports write them.

use jiff::civil::{Date, DateTime, Time, date};

const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// Stands in for a missing year or date. It is a leap year, so that February 29 is valid.
const PLACEHOLDER: Date = date(2000, 1, 1);

/// The time of a record, without a time zone.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Timestamp {
    /// The date and time. Parts that `format` lacks are placeholders.
    pub at: DateTime,
    /// How the date was written.
    pub format: DateFormat,
}

/// The order and completeness of a written date.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DateFormat {
    /// `2026-03-14` or `2026/03/14`.
    YearFirst,
    /// `14.03.2026` or `14/03/2026`.
    DayFirst,
    /// `3/14/2026`.
    MonthFirst,
    /// `3/4/2026`, read as March 4.
    Ambiguous,
    /// `Mar 14`, as the table of `Get-EventLog` has it.
    NoYear,
    /// Only a time of day.
    NoDate,
}

impl Timestamp {
    /// Parses the timestamp at the start of a text, and returns it with the rest of the text.
    pub(crate) fn parse(text: &str) -> Option<(Timestamp, &str)> {
        let mut rest = Cursor(text);
        let (day, format) = rest.date().unwrap_or_else(|| {
            rest = Cursor(text);
            (PLACEHOLDER, DateFormat::NoDate)
        });
        let time = rest.time()?;
        Some((Timestamp { at: day.to_datetime(time), format }, rest.0))
    }

    /// Whether the log gives year, month and day.
    pub fn has_full_date(self) -> bool {
        !matches!(self.format, DateFormat::NoYear | DateFormat::NoDate)
    }

    /// Milliseconds since an arbitrary fixed date.
    pub(super) fn millis(self) -> i64 {
        self.at.duration_since(PLACEHOLDER.at(0, 0, 0, 0)).as_millis() as i64
    }

    /// Resolves an ambiguous date by the format that other dates of the same file have.
    pub(super) fn resolve(&mut self, format: DateFormat) {
        if self.format != DateFormat::Ambiguous {
            return;
        }
        self.format = format;
        if format == DateFormat::DayFirst
            && let Ok(swapped) = Date::new(self.at.year(), self.at.day(), self.at.month())
        {
            self.at = swapped.to_datetime(self.at.time());
        }
    }
}

/// The text that is not parsed yet.
struct Cursor<'a>(&'a str);

impl<'a> Cursor<'a> {
    fn digits(&mut self, max: usize) -> Option<&'a str> {
        let count = self.0.bytes().take(max + 1).take_while(u8::is_ascii_digit).count();
        let (digits, rest) = self.0.split_at(count);
        self.0 = rest;
        (1..=max).contains(&count).then_some(digits)
    }

    fn two_digits(&mut self) -> Option<i8> {
        self.digits(2)?.parse().ok()
    }

    fn one_of(&mut self, characters: &str) -> Option<char> {
        let next = self.0.chars().next().filter(|next| characters.contains(*next))?;
        self.0 = &self.0[next.len_utf8()..];
        Some(next)
    }

    /// Parses a date and the separator between it and the time.
    fn date(&mut self) -> Option<(Date, DateFormat)> {
        let date = match self.0.get(..3).and_then(|name| (1..).zip(MONTHS).find(|(_, month)| *month == name))
        {
            Some((month, _)) => {
                self.0 = self.0[3..].trim_start();
                (Date::new(PLACEHOLDER.year(), month, self.two_digits()?).ok()?, DateFormat::NoYear)
            }
            None => self.numeric_date()?,
        };
        self.one_of("-T ,\t\u{a0}\u{2013}")?;
        self.0 = self.0.trim_start();
        Some(date)
    }

    fn numeric_date(&mut self) -> Option<(Date, DateFormat)> {
        let first = self.digits(4)?;
        let separator = self.one_of("/-.")?;
        let second = self.two_digits()?;
        self.one_of("/-.")?;
        let third = self.digits(4)?;
        if first.len() == 4 {
            let date = Date::new(first.parse().ok()?, second, third.parse().ok()?).ok()?;
            return Some((date, DateFormat::YearFirst));
        }
        let year = third.parse::<i16>().ok()? + if third.len() == 2 { 2000 } else { 0 };
        let first: i8 = first.parse().ok()?;
        let (month, day, format) = match (first, second) {
            _ if first > 12 || separator == '.' => (second, first, DateFormat::DayFirst),
            (_, 13..) => (first, second, DateFormat::MonthFirst),
            _ => (first, second, DateFormat::Ambiguous),
        };
        Some((Date::new(year, month, day).ok()?, format))
    }

    fn time(&mut self) -> Option<Time> {
        let mut hour = self.two_digits()?;
        self.one_of(":")?;
        let minute = self.two_digits()?;
        let second = if self.one_of(":").is_some() { self.two_digits()? } else { 0 };
        let fraction = self.one_of(".").and_then(|_| self.digits(9)).unwrap_or_default();
        let millis =
            fraction.bytes().chain(*b"000").take(3).fold(0, |sum, digit| sum * 10 + i32::from(digit - b'0'));
        self.one_of("Z");
        let suffix = self.0.trim_start();
        for (name, offset) in [("AM", 0), ("PM", 12)] {
            if suffix.get(..2).is_some_and(|start| start.eq_ignore_ascii_case(name))
                && !suffix[2..].starts_with(char::is_alphanumeric)
            {
                (hour, self.0) = (hour % 12 + offset, &suffix[2..]);
            }
        }
        Time::new(hour, minute, second, millis * 1_000_000).ok()
    }
}
