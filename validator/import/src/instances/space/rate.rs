//! The rate at which a database writes log, from what all its replicas have measured.

use callboard_sim::model::space::LogRate;

use super::reading::{BYTES_PER_MB, Backups, Database, Written};

const MINUTES_PER_DAY: u64 = 24 * 60;

/// Returns MB a day; `None` for less than a day, which can miss the night's work.
fn average(Written { bytes, minutes }: Written) -> Option<u64> {
    (minutes >= MINUTES_PER_DAY && bytes > 0)
        .then(|| (bytes.div_ceil(BYTES_PER_MB) * MINUTES_PER_DAY).div_ceil(minutes))
}

/// Each instance knows only the backups that it took itself.
fn add_up(one: Backups, other: Backups) -> Backups {
    Backups {
        written: Written {
            bytes: one.written.bytes.saturating_add(other.written.bytes),
            minutes: one.written.minutes.max(other.written.minutes),
        },
        hours_with_backup: one.hours_with_backup + other.hours_with_backup,
        bytes_of_busiest_hour: one.bytes_of_busiest_hour.max(other.bytes_of_busiest_hour),
    }
}

/// Backups and counters can both miss log, so the highest average counts.
pub(super) fn of(copies: &[Option<&Database>], has_all_histories: bool) -> Option<LogRate> {
    let copies = || copies.iter().flatten();
    let backups = copies().filter_map(|copy| copy.backups).reduce(add_up);
    let by_backups = backups.and_then(|all| average(all.written));
    let by_counter = copies().filter_map(|copy| average(copy.counter?)).max();
    // After a gap, one backup has the log of several hours.
    let is_hourly =
        |all: &Backups| by_backups.is_some() && all.hours_with_backup * 60 * 10 >= all.written.minutes * 9;
    let rate = LogRate {
        per_day: by_backups.max(by_counter)?,
        busiest_hour: backups.filter(is_hourly).map(|all| all.bytes_of_busiest_hour.div_ceil(BYTES_PER_MB)),
        is_from_counter: by_counter > by_backups,
        is_incomplete: by_backups.is_none()
            || !has_all_histories
            || copies().any(|copy| copy.has_unread_rate),
    };
    rate.is_plausible().then_some(rate)
}
