//! The clauses about a full log that rules and answers share. Times and sizes are rounded down.

use crate::model::time::Millis;
use crate::working::log_space::{Headroom, Limit, NearlyFullLog};

pub fn describe_size(megabytes: u64) -> String {
    if megabytes < 10 * 1024 && !megabytes.is_multiple_of(1024) {
        format!("{megabytes} MB")
    } else {
        format!("{} GB", megabytes / 1024)
    }
}

fn round_down(time: Millis) -> String {
    let minutes = time.0 / 60_000;
    match minutes / 60 {
        0..2 => format!("{minutes} min"),
        hours @ 2..48 => format!("{hours} h"),
        hours if hours % 24 == 0 => format!("{} days", hours / 24),
        hours => format!("{} days {} h", hours / 24, hours % 24),
    }
}

impl Headroom {
    /// A week of measurements says little about a longer time.
    pub const HORIZON: Millis = Millis::hours(7 * 24);

    /// Words one of its times, with how far to trust it.
    pub fn describe_time(&self, time: Millis) -> String {
        match (time > Self::HORIZON, self.is_upper_bound) {
            _ if time < Millis::minutes(1) => "less than a minute".to_owned(),
            (false, false) => format!("about {}", round_down(time)),
            (false, true) => format!("at most about {}", round_down(time)),
            (true, false) => "more than a week".to_owned(),
            (true, true) => "perhaps more than a week".to_owned(),
        }
    }

    /// Words the time at the peak rate, if that says something new.
    pub fn describe_peak(&self) -> Option<String> {
        let peak = round_down(self.at_peak.filter(|time| *time <= Self::HORIZON)?);
        (peak != round_down(self.time()?)).then_some(peak)
    }

    /// Names the source of the rates.
    pub fn describe_basis(&self) -> &'static str {
        match (self.uses_backups, self.uses_counters) {
            (true, true) => "last week's log backups and the log written since SQL Server started",
            (true, false) => "last week's log backups",
            (false, _) => "the log written since SQL Server started",
        }
    }
}

impl NearlyFullLog {
    pub fn describe_time_left(&self) -> Option<String> {
        let time = self.time_left?;
        Some(if time < Millis::minutes(1) {
            "less than a minute".to_owned()
        } else if time > Headroom::HORIZON {
            "more than a week".to_owned()
        } else {
            format!("about {}", round_down(time))
        })
    }
}

impl Limit {
    /// Returns a clause that can follow "when" or "until".
    pub fn describe(&self, quote: fn(&str) -> String) -> String {
        match self {
            Limit::Volumes(volumes) => {
                format!(
                    "the logs fill {}",
                    Vec::from_iter(volumes.iter().map(|name| quote(name))).join(" and ")
                )
            }
            Limit::Step { database, volume } => {
                format!(
                    "the log of {} is full and its next growth does not fit on {}",
                    quote(database),
                    quote(volume)
                )
            }
            Limit::MaxSize { database, size } => {
                format!("the log of {} reaches its MAXSIZE of {}", quote(database), describe_size(*size))
            }
            Limit::NoGrowth { database, size } => {
                format!(
                    "the log of {} is full at its fixed size of {}",
                    quote(database),
                    describe_size(*size)
                )
            }
            Limit::FileSize { database } => {
                format!("the log of {} reaches the 2 TB limit of a log file", quote(database))
            }
        }
    }

    /// Returns the imperative clause for what moves the limit.
    pub fn describe_fix(&self, quote: fn(&str) -> String) -> String {
        let subject = quote(self.subject());
        match self {
            Limit::Volumes(_) | Limit::Step { .. } => format!("add space to {subject}"),
            Limit::MaxSize { .. } => format!("raise the MAXSIZE of the log of {subject}"),
            Limit::NoGrowth { .. } => format!("enlarge the log of {subject}"),
            Limit::FileSize { .. } => format!("add a log file to {subject}"),
        }
    }
}
