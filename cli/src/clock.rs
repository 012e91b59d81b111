//! The one clock of the program. `CALLBOARD_NOW` replaces it, so that a test or an audit gets the same answer on any day.

use callboard_validator::source::today::Today;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use crate::error::Error;

pub(crate) const NOW_VARIABLE: &str = "CALLBOARD_NOW";

/// The source of the present time.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Clock {
    /// The computer's clock.
    #[default]
    System,
    /// The time that `CALLBOARD_NOW` states.
    Fixed(Timestamp),
}

impl Clock {
    /// Replaces the computer's clock by `CALLBOARD_NOW`, if that is set.
    pub(crate) fn or_from_environment(self) -> Result<Clock, Error> {
        let stated = std::env::var_os(NOW_VARIABLE).filter(|value| !value.is_empty());
        let Some(stated) = stated.filter(|_| self == Clock::System) else { return Ok(self) };

        stated.to_string_lossy().trim().parse().map(Clock::Fixed).map_err(|_| Error::Usage {
            what: NOW_VARIABLE,
            help: "write a time with its zone, such as 2027-01-05T12:00Z".to_owned(),
        })
    }

    pub(crate) fn now(self) -> Timestamp {
        match self {
            Clock::System => Timestamp::now(),
            Clock::Fixed(time) => time,
        }
    }

    /// Returns the `stated` day, or else the date in UTC, like that of an export.
    pub(crate) fn today(self, stated: Option<Date>) -> Today {
        stated
            .map_or_else(|| Today::OfClock(self.now().to_zoned_datetime(TimeZone::UTC).date()), Today::Stated)
    }
}
