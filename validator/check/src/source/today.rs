//! The day with which the end of an acknowledgment or an acceptance is compared.

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;

/// The present day, and where it is known from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Today {
    /// The user has named the day.
    Stated(Date),
    /// A clock shows it. An export with a later date proves that the clock is behind.
    OfClock(Date),
}

impl Today {
    /// Returns the day for an estate with these values of `read-at`.
    pub fn for_estate<'a>(self, read_at: impl Iterator<Item = &'a str>) -> Date {
        match self {
            Today::Stated(day) => day,
            Today::OfClock(day) => {
                let times = read_at.filter_map(|time| time.parse::<Timestamp>().ok());
                times.map(|time| time.to_zoned_datetime(TimeZone::UTC).date()).fold(day, Date::max)
            }
        }
    }
}
