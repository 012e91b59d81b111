//! Names the clock of an answer about logs, and says how other clocks were read.

use callboard_sim::model::time::Millis;
use callboard_text::phrases::{display_duration, display_host, quote_argument};
use callboard_validator::logs::{Clock, ClockDoubt, ClockShift, DateFormat, Host, LogTimeZone, Observation};

use super::LogFiles;
use super::caveats::name_files;
use crate::json::incident::ClockV1;

pub(super) fn zone_word(zone: LogTimeZone) -> Option<&'static str> {
    match zone {
        LogTimeZone::Unknown => None,
        LogTimeZone::Utc => Some("utc"),
        LogTimeZone::Local => Some("local"),
    }
}

fn zone_name(zone: LogTimeZone) -> &'static str {
    match zone {
        LogTimeZone::Unknown => "UTC, unless the log was made with local times",
        LogTimeZone::Utc => "UTC",
        LogTimeZone::Local => "local time",
    }
}

pub(super) fn describe(clock: &Clock, files: &LogFiles) -> ClockV1 {
    let mut name = zone_name(clock.zone).to_owned();
    if clock.zone == LogTimeZone::Local {
        match &clock.host {
            Some(Host::Named(server)) => name += &format!(" of {}", display_host(server)),
            _ if files.len() > 1 => name += &format!(" of {}", name_files(&[clock.file_index], files)),
            _ => {}
        }
        if let Some(minutes) = clock.utc_offset_minutes {
            let sign = if minutes < 0 { '-' } else { '+' };
            name += &format!(", UTC{sign}{:02}:{:02}", minutes.abs() / 60, minutes.abs() % 60);
        }
    }
    ClockV1 { name, zone: zone_word(clock.zone), utc_offset_minutes: clock.utc_offset_minutes }
}

/// Returns the heading of an incident's timeline: the date and the clock of its first record.
pub(super) fn timeline_heading(first: &Observation, clock: Option<&ClockV1>) -> String {
    let Some(time) = first.time_on_clock() else {
        return "the lines have no times, so their order is not certain".to_owned();
    };
    let day = match time.date_format {
        DateFormat::NoDate => "no date".to_owned(),
        DateFormat::NoYear => time.date_time.strftime("%B %-d").to_string(),
        _ => time.date_time.date().to_string(),
    };
    match clock {
        Some(clock) if clock.zone == zone_word(first.clock) => format!("{day}, in {}", clock.name),
        _ => format!("{day}, in {}", zone_name(first.clock)),
    }
}

/// Says that the times of some logs, which all have this shift, were converted.
pub(super) fn describe_shift(shift: &ClockShift, indexes: &[usize], files: &LogFiles) -> String {
    format!(
        "the times in {} are {} {} this clock, and were converted{}",
        name_files(indexes, files),
        display_duration(Millis(shift.minutes.unsigned_abs() * 60_000)),
        if shift.minutes > 0 { "ahead of" } else { "behind" },
        if shift.is_inferred { "; that is inferred from events in both logs" } else { "" },
    )
}

/// Says what is open about the times of some logs, and which option settles it.
pub(super) fn describe_doubt(doubt: ClockDoubt, indexes: &[usize], files: &LogFiles) -> String {
    let names = name_files(indexes, files);
    let file = &files[indexes[0]].0;
    let offset = format!("`--utc-offset {}`", quote_argument(&format!("{file}=+HH:MM")));
    match doubt {
        ClockDoubt::DateOrder(DateFormat::DayFirst) => format!(
            "the dates in {names} were read with the day first; if that is wrong, add `--date-order month-first`"
        ),
        ClockDoubt::DateOrder(_) => format!(
            "the dates in {names} were read with the month first; if that is wrong, add `--date-order day-first`"
        ),
        ClockDoubt::Zone(zone) => {
            format!("the times in {names} were read as {}; if that is wrong, add {offset}", zone_name(zone))
        }
        ClockDoubt::OneSharedEvent => format!(
            "the offset of {names} is based on one event that another log has too; if those are two events, add {offset}"
        ),
        ClockDoubt::Apart => format!(
            "the offset of {names} from the other logs is unknown, so those times were not converted; add `--utc-offset +HH:MM` for local time, or {offset}"
        ),
        ClockDoubt::FitsTwoDates => format!(
            "the events in {names} fit the other logs on two dates, so they were left out; add `--date-order day-first` or `month-first`"
        ),
        ClockDoubt::FitsTwoOffsets => format!(
            "the events in {names} fit the other logs at two times, so they were left out; add {offset}"
        ),
    }
}
