//! Simulated time, in integer milliseconds. It never uses floats or the system clock.

use std::fmt;
use std::ops::{Add, Sub};

/// A length of time in milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Millis(pub u64);

impl Millis {
    /// A duration of zero.
    pub const ZERO: Millis = Millis(0);

    /// Creates a duration from seconds.
    pub const fn seconds(seconds: u64) -> Millis {
        Millis(seconds * 1000)
    }

    /// Creates a duration from minutes.
    pub const fn minutes(minutes: u64) -> Millis {
        Millis(minutes * 60_000)
    }

    /// Creates a duration from hours.
    pub const fn hours(hours: u64) -> Millis {
        Millis(hours * 3_600_000)
    }

    /// Multiplies the duration, saturating on overflow.
    pub const fn times(self, times: u64) -> Millis {
        Millis(self.0.saturating_mul(times))
    }

    /// Formats the duration for people, without rounding: `32.6 s`, `60 s`, `15 min`, `1 h 5 s`. Programs
    /// read the `Display` form.
    pub fn human_readable(self) -> String {
        let seconds = |time: Millis| time.to_string().replace('s', " s");
        if self <= Millis::minutes(1) {
            return seconds(self);
        }
        let (hours, minutes, rest) = (self.0 / 3_600_000, self.0 / 60_000 % 60, self.0 % 60_000);
        let parts = [
            (hours > 0).then(|| format!("{hours} h")),
            (minutes > 0).then(|| format!("{minutes} min")),
            (rest > 0).then(|| seconds(Millis(rest))),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}

impl Add for Millis {
    type Output = Millis;
    fn add(self, other: Millis) -> Millis {
        Millis(self.0.saturating_add(other.0))
    }
}

/// Formats a duration as `41.6s`, `5s` or `0s`, and from one hour on with hours and minutes, as in
/// `1h 0m 5s`.
impl fmt::Display for Millis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (seconds, rest) = (self.0 / 1000, self.0 % 1000);
        if seconds >= 3600 {
            write!(f, "{}h ", seconds / 3600)?;
        }
        let shown = if seconds >= 3600 {
            write!(f, "{}m ", seconds / 60 % 60)?;
            seconds % 60
        } else {
            seconds
        };
        match rest {
            0 => write!(f, "{shown}s"),
            _ => {
                let fraction = format!("{rest:03}");
                write!(f, "{shown}.{}s", fraction.trim_end_matches('0'))
            }
        }
    }
}

/// A point in simulated time, in milliseconds since the start of the scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub struct SimTime(pub u64);

/// Hashes a time as an `i64`, which no other part of the simulation state does, so that the code that
/// serializes states through `Hash` can recognize timestamps.
impl std::hash::Hash for SimTime {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        state.write_i64(self.0.cast_signed());
    }
}

impl SimTime {
    /// The simulated time at which every scenario starts.
    pub const START: SimTime = SimTime(0);

    /// Returns the time since `earlier`, or zero if `earlier` is later.
    pub fn since(self, earlier: SimTime) -> Millis {
        Millis(self.0.saturating_sub(earlier.0))
    }

    /// Formats the time since the start of the scenario for people, like [`Millis::human_readable`].
    pub fn human_readable(self) -> String {
        Millis(self.0).human_readable()
    }
}

impl Add<Millis> for SimTime {
    type Output = SimTime;
    fn add(self, wait: Millis) -> SimTime {
        SimTime(self.0.saturating_add(wait.0))
    }
}

impl Sub<Millis> for SimTime {
    type Output = SimTime;
    fn sub(self, back: Millis) -> SimTime {
        SimTime(self.0.saturating_sub(back.0))
    }
}

impl fmt::Display for SimTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Millis(self.0).fmt(f)
    }
}

/// A fixed or random duration, as given in an estate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Timing {
    /// A duration that is the same every time.
    Fixed(Millis),
    /// A random duration that is uniformly distributed between two bounds, inclusive. Its typical value is
    /// the midpoint.
    Uniform(Millis, Millis),
    /// A random duration that is exponentially distributed with this mean, which is also its typical value.
    Exponential(Millis),
}

impl Timing {
    /// Returns the typical value of the duration: the fixed value, the midpoint or the mean.
    pub fn nominal(self) -> Millis {
        match self {
            Timing::Fixed(value) | Timing::Exponential(value) => value,
            Timing::Uniform(low, high) => Millis(low.0.midpoint(high.0)),
        }
    }

    /// Returns the typical value of the duration and whether it is random, for messages that do not know the
    /// drawn value.
    pub(crate) fn typical_duration(self) -> TypicalDuration {
        TypicalDuration { time: self.nominal(), varies: !matches!(self, Timing::Fixed(_)) }
    }
}

/// The typical value of a duration, and whether the duration is random.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TypicalDuration {
    /// The typical value of the duration.
    pub time: Millis,
    /// Whether the duration is drawn at random each time.
    pub varies: bool,
}

impl fmt::Display for TypicalDuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let on_average = if self.varies { " on average" } else { "" };
        write!(f, "{}{on_average}", self.time.human_readable())
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn display_uses_seconds_below_one_hour() {
        let shown = |ms| Millis(ms).to_string();
        assert_eq!(shown(41_600), "41.6s");
        assert_eq!(shown(0), "0s");
        assert_eq!(shown(500), "0.5s");
        assert_eq!(shown(1_005), "1.005s");
        assert_eq!(shown(3_660_000), "1h 1m 0s");
        assert_eq!(shown(120_000), "120s");
    }

    #[test]
    fn readable_times_have_a_space_before_each_unit_and_no_empty_parts() {
        assert_eq!(
            [0, 32_600, 60_000, 60_001, 900_000, 3_605_000, 33_780_000]
                .map(|ms| SimTime(ms).human_readable()),
            ["0 s", "32.6 s", "60 s", "1 min 0.001 s", "15 min", "1 h 5 s", "9 h 23 min"]
        );
    }

    #[test]
    fn arithmetic_saturates_instead_of_wrapping() {
        assert_eq!(SimTime(u64::MAX) + Millis(1), SimTime(u64::MAX));
        assert_eq!(SimTime(1) - Millis(2), SimTime::START);
        assert_eq!(SimTime(1).since(SimTime(2)), Millis::ZERO);
    }
}
