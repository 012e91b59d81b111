//! Parses dates and times in the formats of logs and their exports.

use jiff::SignedDuration;
use jiff::civil::{Date, DateTime, Time, date};

const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];

/// The marks of a 12-hour clock, each with the hours that it adds. East Asian languages put them first.
#[rustfmt::skip]
const HALF_DAYS: [(&str, i8); 14] = [
    ("AM", 0), ("a.m.", 0), ("a. m.", 0), ("a.\u{a0}m.", 0), ("午前", 0), ("上午", 0), ("오전", 0),
    ("PM", 12), ("p.m.", 12), ("p. m.", 12), ("p.\u{a0}m.", 12), ("午後", 12), ("下午", 12), ("오후", 12),
];

/// The date that stands in for a missing year or date. It is in a leap year, so that February 29 is valid.
const PLACEHOLDER_DATE: Date = date(2000, 1, 1);

/// The date and time of a log record, without a time zone.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Timestamp {
    /// The date and time of the record. A year or date that the log omits is filled in from January 1, 2000.
    pub date_time: DateTime,
    /// The format in which the log wrote the date.
    pub date_format: DateFormat,
}

/// The order of year, month and day in a logged date, and which of them it has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DateFormat {
    /// A date such as `2026-03-14` or `2026/03/14`.
    YearFirst,
    /// A date such as `14.03.2026` or `14/03/2026`.
    DayFirst,
    /// A date such as `3/14/2026`.
    MonthFirst,
    /// A date such as `3/4/2026`, where day and month could be swapped. It is read as March 4.
    Ambiguous,
    /// A date without a year, such as `Mar 14` in the table of `Get-EventLog`.
    NoYear,
    /// A time of day without any date.
    NoDate,
}

impl Timestamp {
    /// Parses the timestamp at the start of a text, and returns it with the rest of the text.
    pub fn parse(text: &str) -> Option<(Timestamp, &str)> {
        let mut rest = TimestampParser(text);
        let (day, format) = rest.parse_date().unwrap_or_else(|| {
            rest = TimestampParser(text);
            (PLACEHOLDER_DATE, DateFormat::NoDate)
        });
        let time = rest.parse_time(format)?;
        Some((Timestamp { date_time: day.to_datetime(time), date_format: format }, rest.0))
    }

    /// Returns the timestamp for which [`Timestamp::to_millis`] gives this number.
    pub(super) fn at(millis: i64) -> Timestamp {
        Timestamp { date_time: from_millis(millis), date_format: DateFormat::YearFirst }
    }

    /// Whether the timestamp has a year, a month and a day.
    pub fn has_full_date(self) -> bool {
        !matches!(self.date_format, DateFormat::NoYear | DateFormat::NoDate)
    }

    /// Returns the milliseconds since an arbitrary fixed date, for sorting and subtracting timestamps.
    pub(super) fn to_millis(self) -> i64 {
        self.date_time.duration_since(PLACEHOLDER_DATE.at(0, 0, 0, 0)).as_millis() as i64
    }

    /// Whether the other order of day and month would give another date.
    pub(super) fn has_two_readings(self) -> bool {
        self.date_format == DateFormat::Ambiguous && self.date_time.day() != self.date_time.month()
    }

    /// Resolves an ambiguous date by the format that other dates of the same file have.
    pub(super) fn resolve_ambiguous_date(&mut self, format: DateFormat) {
        if self.date_format != DateFormat::Ambiguous {
            return;
        }
        self.date_format = format;
        if format == DateFormat::DayFirst
            && let Ok(swapped) =
                Date::new(self.date_time.year(), self.date_time.day(), self.date_time.month())
        {
            self.date_time = swapped.to_datetime(self.date_time.time());
        }
    }
}

/// Reverses [`Timestamp::to_millis`].
pub(super) fn from_millis(millis: i64) -> DateTime {
    PLACEHOLDER_DATE.at(0, 0, 0, 0).saturating_add(SignedDuration::from_millis(millis))
}

/// Parses an offset from UTC, such as `+01:00`, `-7`, `+0530` or `UTC+2`, and returns it in minutes.
pub fn parse_utc_offset(text: &str) -> Option<i16> {
    const MAX_HOURS: u8 = 14;
    let text = text.trim().to_ascii_uppercase();
    if text == "UTC" {
        return Some(0);
    }
    let signed = text.strip_prefix("UTC").unwrap_or(&text);
    let digits = signed.strip_prefix(['+', '-']).unwrap_or(signed);
    let (hours, minutes) = match digits.split_once(':') {
        Some(parts) => parts,
        None if digits.len() == 4 => digits.split_at_checked(2)?,
        None => (digits, "0"),
    };
    let hours = hours.parse::<u8>().ok().filter(|hours| *hours <= MAX_HOURS)?;
    let minutes = minutes.parse::<u8>().ok().filter(|minutes| *minutes < 60)?;
    let size = i16::from(hours) * 60 + i16::from(minutes);
    Some(if signed.starts_with('-') { -size } else { size })
}

/// A parser for dates and times, which holds the text that is not consumed yet.
struct TimestampParser<'a>(&'a str);

impl<'a> TimestampParser<'a> {
    fn take_digits(&mut self, max: usize) -> Option<&'a str> {
        let count = self.0.bytes().take(max + 1).take_while(u8::is_ascii_digit).count();
        let (digits, rest) = self.0.split_at(count);
        self.0 = rest;
        (1..=max).contains(&count).then_some(digits)
    }

    fn take_two_digit_number(&mut self) -> Option<i8> {
        self.take_digits(2)?.parse().ok()
    }

    fn take_one_of_chars(&mut self, characters: &str) -> Option<char> {
        let next = self.0.chars().next().filter(|next| characters.contains(*next))?;
        self.0 = &self.0[next.len_utf8()..];
        Some(next)
    }

    /// Parses a date and the separator between it and the time.
    fn parse_date(&mut self) -> Option<(Date, DateFormat)> {
        let date = match self.take_month_name() {
            Some(month) => self.parse_after_month_name(month)?,
            None => self.parse_numeric_date()?,
        };
        self.take_one_of_chars(".");
        self.take_one_of_chars("-T ,\t\u{a0}\u{2013}")?;
        self.0 = self.0.trim_start();
        Some(date)
    }

    fn take_month_name(&mut self) -> Option<i8> {
        let (name, rest) =
            self.0.split_at_checked(3).filter(|(name, _)| name.starts_with(char::is_uppercase))?;
        let (month, whole) = (1..).zip(MONTHS).find(|(_, known)| known.starts_with(name))?;
        self.0 = self.0.strip_prefix(whole).unwrap_or(rest);
        Some(month)
    }

    /// Parses the rest of `Mar 14` or of `Mar 14 2026`.
    fn parse_after_month_name(&mut self, month: i8) -> Option<(Date, DateFormat)> {
        self.0 = self.0.trim_start();
        let day = self.take_two_digit_number()?;
        let mut ahead = TimestampParser(self.0.trim_start_matches([',', ' ']));
        match ahead.take_digits(4).filter(|year| year.len() == 4) {
            Some(year) => {
                self.0 = ahead.0;
                Some((Date::new(year.parse().ok()?, month, day).ok()?, DateFormat::MonthFirst))
            }
            None => Some((Date::new(PLACEHOLDER_DATE.year(), month, day).ok()?, DateFormat::NoYear)),
        }
    }

    fn take_date_separator(&mut self) -> Option<char> {
        let separator = self.take_one_of_chars("/-. ")?;
        if separator == '.' {
            self.take_one_of_chars(" ");
        }
        Some(separator)
    }

    fn parse_numeric_date(&mut self) -> Option<(Date, DateFormat)> {
        let first = self.take_digits(4)?;
        let separator = self.take_date_separator()?;
        let named_month = self.take_month_name();
        let second = named_month.or_else(|| self.take_two_digit_number())?;
        let has_blank = self.take_date_separator()? == ' ' || separator == ' ';
        let third = self.take_digits(4)?;
        // Blanks part the cells of tables too, so they count only in `14 March 2026`.
        if has_blank && (named_month.is_none() || third.len() != 4) {
            return None;
        }
        if first.len() == 4 {
            let date = Date::new(first.parse().ok()?, second, third.parse().ok()?).ok()?;
            return Some((date, DateFormat::YearFirst));
        }
        let year = third.parse::<i16>().ok()? + if third.len() == 2 { 2000 } else { 0 };
        let first: i8 = first.parse().ok()?;
        let (month, day, format) = match (first, second) {
            // Only countries that put the day first write dots.
            _ if first > 12 || separator == '.' || named_month.is_some() => {
                (second, first, DateFormat::DayFirst)
            }
            (_, 13..) => (first, second, DateFormat::MonthFirst),
            _ => (first, second, DateFormat::Ambiguous),
        };
        Some((Date::new(year, month, day).ok()?, format))
    }

    /// Takes `AM` or `PM`, and returns the hours that it adds.
    fn take_half_day(&mut self) -> Option<i8> {
        let text = self.0.trim_start();
        let (hours, rest) = HALF_DAYS.iter().find_map(|(name, hours)| {
            let (start, rest) = text.split_at_checked(name.len())?;
            let is_whole = !name.is_ascii() || !rest.starts_with(char::is_alphanumeric);
            (start.eq_ignore_ascii_case(name) && is_whole).then_some((*hours, rest))
        })?;
        self.0 = rest;
        Some(hours)
    }

    fn parse_time(&mut self, date_format: DateFormat) -> Option<Time> {
        let has_date = date_format != DateFormat::NoDate;
        let leading_half_day = if has_date { self.take_half_day() } else { None };
        if leading_half_day.is_some() {
            self.0 = self.0.trim_start();
        }
        // Finnish and Danish times have dots. Without a date, that would be an address or a version.
        let separators = if has_date { ":." } else { ":" };
        let mut hour = self.take_two_digit_number()?;
        self.take_one_of_chars(separators)?;
        let minute = self.take_two_digit_number()?;
        let second =
            if self.take_one_of_chars(separators).is_some() { self.take_two_digit_number()? } else { 0 };
        let fraction = self.take_one_of_chars(".").and_then(|_| self.take_digits(9)).unwrap_or_default();
        let millis =
            fraction.bytes().chain(*b"000").take(3).fold(0, |sum, digit| sum * 10 + i32::from(digit - b'0'));
        self.take_one_of_chars("Z");
        if let Some(hours) = leading_half_day.or_else(|| self.take_half_day()) {
            hour = hour % 12 + hours;
        }
        Time::new(hour, minute, second, millis * 1_000_000).ok()
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn each_form_of_a_time_is_read() {
        use DateFormat::*;
        for (text, time, format) in [
            ("2026/03/14-02:05:09.12 INFO", "2026-03-14T02:05:09.12", YearFirst),
            ("2026-03-14T02:05:09.1234567Z", "2026-03-14T02:05:09.123", YearFirst),
            ("04.03.26 14:05", "2026-03-04T14:05:00", DayFirst),
            ("14/03/2026 14:05", "2026-03-14T14:05:00", DayFirst),
            ("3/14/2026 12:05:09 AM", "2026-03-14T00:05:09", MonthFirst),
            ("3/4/2026 12:05:09 PM", "2026-03-04T12:05:09", Ambiguous),
            ("14/03/2026 02:05:09 p. m.", "2026-03-14T14:05:09", DayFirst),
            ("2026-03-04 오후 2:05:09", "2026-03-04T14:05:09", YearFirst),
            ("2026. 03. 04. 14:05:09", "2026-03-04T14:05:09", YearFirst),
            ("4.3.2026 14.05.09", "2026-03-04T14:05:09", DayFirst),
            ("04-Mar-26 2:05:09 PM", "2026-03-04T14:05:09", DayFirst),
            ("Mar  4 2026  2:05PM", "2026-03-04T14:05:00", MonthFirst),
            ("4 March 2026 14:05", "2026-03-04T14:05:00", DayFirst),
            ("Feb 29 02:05", "2000-02-29T02:05:00", NoYear),
            ("2:05 PMSERVER", "2000-01-01T02:05:00", NoDate),
        ] {
            let (parsed, _) = Timestamp::parse(text).expect(text);
            assert_eq!((parsed.date_time.to_string().as_str(), parsed.date_format), (time, format));
        }
        assert_eq!(["2026-02-30 02:05", "25:00", "192.0.2.1:3343"].map(Timestamp::parse), [None; 3]);
    }

    #[test]
    fn another_date_of_the_file_settles_day_and_month() {
        let (mut time, _) = Timestamp::parse("3/4/2026 02:05").expect("it is a time");
        time.resolve_ambiguous_date(DateFormat::DayFirst);
        assert_eq!(time.date_time.date(), date(2026, 4, 3));
    }
}
