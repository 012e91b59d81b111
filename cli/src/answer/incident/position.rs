//! The place of a log record, with the time that an answer shows for it.

use callboard_validator::logs::{LogPlace, Observation, Timestamp};

#[derive(Clone, Copy)]
pub(crate) struct Position {
    pub(super) place: LogPlace,
    shown_time: Option<Timestamp>,
}

impl Position {
    /// Returns the position of a record, with its time on the clock of the answer.
    pub(super) fn of(record: &Observation) -> Position {
        let place = LogPlace { file_index: record.file_index, line: record.line, time: record.time };
        Position { place, shown_time: record.time_on_clock() }
    }

    /// Returns a position with the time as its log has it.
    pub(super) fn as_logged(place: LogPlace) -> Position {
        Position { place, shown_time: place.time }
    }

    pub(crate) fn timestamp(self) -> Option<String> {
        format_timestamp(self.shown_time)
    }

    /// Returns the time as the log has it, if that differs from the one that is shown.
    pub(crate) fn logged_timestamp(self) -> Option<String> {
        if self.shown_time == self.place.time { None } else { format_timestamp(self.place.time) }
    }

    pub(crate) fn date(self) -> Option<String> {
        self.shown_time.filter(|time| time.has_full_date()).map(|time| time.date_time.date().to_string())
    }

    /// Returns the time of day, which is known even if the log gives no date.
    pub(crate) fn time_of_day(self) -> String {
        self.shown_time.map_or_default(|time| format!("{:.0}", time.date_time.time()))
    }

    pub(super) fn date_and_time(self) -> String {
        match self.date() {
            Some(date) => format!("{date} {}", self.time_of_day()),
            None => self.time_of_day(),
        }
    }
}

fn format_timestamp(time: Option<Timestamp>) -> Option<String> {
    time.filter(|time| time.has_full_date()).map(|time| format!("{:.3}", time.date_time))
}
