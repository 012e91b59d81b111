//! Parses dates and times in the formats of logs and their exports.

use jiff::civil::{Date, DateTime, Time, date};

const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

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
    pub(crate) fn parse(text: &str) -> Option<(Timestamp, &str)> {
        let mut rest = TimestampParser(text);
        let (day, format) = rest.parse_date().unwrap_or_else(|| {
            rest = TimestampParser(text);
            (PLACEHOLDER_DATE, DateFormat::NoDate)
        });
        let time = rest.parse_time()?;
        Some((Timestamp { date_time: day.to_datetime(time), date_format: format }, rest.0))
    }

    /// Whether the timestamp has a year, a month and a day.
    pub fn has_full_date(self) -> bool {
        !matches!(self.date_format, DateFormat::NoYear | DateFormat::NoDate)
    }

    /// Returns the milliseconds since an arbitrary fixed date, for sorting and subtracting timestamps.
    pub(super) fn to_millis(self) -> i64 {
        self.date_time.duration_since(PLACEHOLDER_DATE.at(0, 0, 0, 0)).as_millis() as i64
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
        let date = match self.0.get(..3).and_then(|name| (1..).zip(MONTHS).find(|(_, month)| *month == name))
        {
            Some((month, _)) => {
                self.0 = self.0[3..].trim_start();
                (
                    Date::new(PLACEHOLDER_DATE.year(), month, self.take_two_digit_number()?).ok()?,
                    DateFormat::NoYear,
                )
            }
            None => self.parse_numeric_date()?,
        };
        self.take_one_of_chars("-T ,\t\u{a0}\u{2013}")?;
        self.0 = self.0.trim_start();
        Some(date)
    }

    fn parse_numeric_date(&mut self) -> Option<(Date, DateFormat)> {
        let first = self.take_digits(4)?;
        let separator = self.take_one_of_chars("/-.")?;
        let second = self.take_two_digit_number()?;
        self.take_one_of_chars("/-.")?;
        let third = self.take_digits(4)?;
        if first.len() == 4 {
            let date = Date::new(first.parse().ok()?, second, third.parse().ok()?).ok()?;
            return Some((date, DateFormat::YearFirst));
        }
        let year = third.parse::<i16>().ok()? + if third.len() == 2 { 2000 } else { 0 };
        let first: i8 = first.parse().ok()?;
        let (month, day, format) = match (first, second) {
            // Only countries that put the day first write dots.
            _ if first > 12 || separator == '.' => (second, first, DateFormat::DayFirst),
            (_, 13..) => (first, second, DateFormat::MonthFirst),
            _ => (first, second, DateFormat::Ambiguous),
        };
        Some((Date::new(year, month, day).ok()?, format))
    }

    fn parse_time(&mut self) -> Option<Time> {
        let mut hour = self.take_two_digit_number()?;
        self.take_one_of_chars(":")?;
        let minute = self.take_two_digit_number()?;
        let second = if self.take_one_of_chars(":").is_some() { self.take_two_digit_number()? } else { 0 };
        let fraction = self.take_one_of_chars(".").and_then(|_| self.take_digits(9)).unwrap_or_default();
        let millis =
            fraction.bytes().chain(*b"000").take(3).fold(0, |sum, digit| sum * 10 + i32::from(digit - b'0'));
        self.take_one_of_chars("Z");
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

#[cfg(test)]
mod tests {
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
