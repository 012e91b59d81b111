//! Sorts the records of the logs by the way in which their times are written.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::landmark::Landmark;
use super::seasons::{SUMMER_MINUTES, may_change_season};
use super::{ClockDoubt, DAY_MS, LogTimeZone, MINUTE_MS, Period};
use crate::file::LogFile;
use crate::head::StatedOffset;
use crate::history::{Host, Step};
use crate::observation::Observation;
use crate::read::LogKind;
use crate::servers::{Server, ServerId};
use crate::timestamp::{DateFormat, Timestamp};

/// The records of one file in one time zone, or those of all error logs of one server. It is never empty.
pub(super) struct Source {
    pub(super) file_index: usize,
    pub(super) host: Option<Host>,
    pub(super) zone: LogTimeZone,
    pub(super) has_dates: bool,
    pub(super) offset: Option<Offset>,
    /// The possible formats of its dates, the likelier first.
    pub(super) datings: Vec<Dating>,
    records: Vec<Observation>,
}

/// The minutes by which the times of a source are ahead of UTC.
#[derive(Debug, Clone, Copy)]
pub(super) struct Offset {
    pub(super) minutes: i64,
    /// Whether daylight saving time can't have changed it during the log.
    pub(super) is_constant: bool,
}

/// A source with its dates read in one format.
pub(super) struct Dating {
    pub(super) format: DateFormat,
    pub(super) period: Period,
    /// Oldest first.
    pub(super) landmarks: Vec<Landmark>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    /// `None` for error logs that go with the others of their server.
    file_index: Option<usize>,
    server: Option<ServerId>,
    zone: LogTimeZone,
    has_dates: bool,
}

/// Returns the offset of local time, if the user states it or the headings of cluster.log agree on it.
pub(super) fn common_local_offset(files: &[LogFile]) -> Option<i64> {
    let mut headings = files.iter().filter_map(|file| file.time_zone_hints.utc_offset_minutes);
    let unanimous = headings.next().filter(|first| headings.all(|other| other == *first));
    files.iter().find_map(|file| file.setting.local_offset_minutes).or(unanimous)
}

/// Returns the sources of some files, the best known first.
pub(super) fn split(mut files: Vec<LogFile>, servers: &[Server], local_offset: Option<i64>) -> Vec<Source> {
    let mut groups: BTreeMap<Key, Vec<Observation>> = BTreeMap::new();
    for (file_index, file) in files.iter_mut().enumerate() {
        let mut records = std::mem::take(&mut file.observations);
        if let Some(format) = file.setting.date_format {
            records
                .iter_mut()
                .flat_map(|one| &mut one.time)
                .for_each(|time| time.resolve_ambiguous_date(format));
        }
        let has_dates = records.iter().flat_map(|one| one.time).any(Timestamp::has_full_date);
        let is_ambiguous = has_two_readings(&records);
        // A record without a time goes with its neighbor. A paste without any has no clock that could differ.
        let own_zone = |one: &Observation| usable_time(one, has_dates).map(|_| one.time_zone);
        let mut zone = records.iter().find_map(own_zone).unwrap_or(LogTimeZone::Unknown);
        let is_all_timed = records.iter().all(|one| one.server.is_some() || own_zone(one).is_some());
        let key_of = |record: &Observation| {
            zone = own_zone(record).unwrap_or(zone);
            let server =
                if record.log_kind == LogKind::SqlErrorLog && is_all_timed { record.server } else { None };
            let is_shared = server.is_some() && !is_ambiguous;
            Key { file_index: if is_shared { None } else { Some(file_index) }, server, zone, has_dates }
        };
        let keys = Vec::from_iter(records.iter().map(key_of));
        match keys.first() {
            // Most files are one source, and need not be copied.
            Some(key) if !groups.contains_key(key) && keys.iter().all(|other| other == key) => {
                groups.insert(*key, records);
            }
            _ => keys
                .into_iter()
                .zip(records)
                .for_each(|(key, record)| groups.entry(key).or_default().push(record)),
        }
    }
    let mut sources = Vec::from_iter(
        groups.into_iter().map(|(key, records)| Source::new(&key, records, &files, servers, local_offset)),
    );
    sources.sort_by_key(|one| {
        (
            !one.has_dates,
            one.datings.len(),
            one.host.is_none(),
            one.offset.is_none(),
            one.zone != LogTimeZone::Local,
        )
    });
    if let [first, others @ ..] = sources.as_mut_slice() {
        // Pieces come last, because they may share events only with the whole logs.
        others.sort_by_key(|one| (one.host.is_none(), Reverse(one.datings[0].landmarks.len())));
        // Even if all dates can be read in two ways, the logs are about the same days.
        first.datings.sort_by_key(|own| others.iter().filter(|other| !other.may_be_near(own.period)).count());
    }
    sources
}

fn has_two_readings(records: &[Observation]) -> bool {
    records.iter().flat_map(|one| one.time).any(Timestamp::has_two_readings)
}

fn usable_time(record: &Observation, has_dates: bool) -> Option<Timestamp> {
    record.time.filter(|time| time.has_full_date() == has_dates)
}

fn millis(record: &Observation, has_dates: bool, format: DateFormat) -> Option<i64> {
    let mut time = usable_time(record, has_dates)?;
    time.resolve_ambiguous_date(format);
    Some(time.to_millis() - i64::from(record.utc_offset_minutes) * MINUTE_MS)
}

impl Dating {
    fn new(records: &[Observation], has_dates: bool, format: DateFormat) -> Dating {
        let timed = || records.iter().filter_map(|one| Some((one, millis(one, has_dates, format)?)));
        let period = timed().map(|(_, time)| Period::at(time)).reduce(Period::join).unwrap_or(Period::at(0));
        let mut landmarks = Vec::new();
        let mut last_steps = BTreeMap::new();
        for (record, time) in timed() {
            let replica = (record.server, &record.mentioned_names.role);
            let previous = record.step.and_then(|step| last_steps.insert(replica, step));
            landmarks.extend(Landmark::of(record, time, previous == Some(Step::Loads)));
        }
        landmarks.sort_unstable();
        Dating { format, period, landmarks }
    }
}

impl Source {
    fn new(
        key: &Key,
        mut records: Vec<Observation>,
        files: &[LogFile],
        servers: &[Server],
        local_offset: Option<i64>,
    ) -> Source {
        records.shrink_to_fit();
        let file_index = records[0].file_index;
        let file = &files[file_index];
        let formats: &[DateFormat] =
            match (has_two_readings(&records), file.has_translated_events || file.summary.is_translated) {
                (false, _) => &[DateFormat::MonthFirst],
                (true, false) => &[DateFormat::MonthFirst, DateFormat::DayFirst],
                (true, true) => &[DateFormat::DayFirst, DateFormat::MonthFirst],
            };
        let mut datings =
            Vec::from_iter(formats.iter().map(|format| Dating::new(&records, key.has_dates, *format)));
        // Days that follow each other are likelier than the same day of several months.
        datings.sort_by_key(|dating| dating.period.length());
        let period = datings[0].period;
        let server = key.server.map(|server| &servers[server]);
        let given = records.iter().find_map(|one| files[one.file_index].setting.utc_offset_minutes);
        let of_file = file.setting.local_offset_minutes.or(file.time_zone_hints.utc_offset_minutes);
        let throughout = |minutes| Offset { minutes, is_constant: !may_change_season(period) };
        let offset = match (key.zone, given, server.and_then(|server| server.utc_offsets.last())) {
            (LogTimeZone::Utc, ..) => Some(Offset { minutes: 0, is_constant: true }),
            (_, Some(minutes), _) => Some(throughout(minutes)),
            (LogTimeZone::Local, None, Some(stated)) => Some(Offset::since(*stated, period, local_offset)),
            (LogTimeZone::Local, None, None) => of_file.map(throughout),
            (LogTimeZone::Unknown, None, _) => None,
        };
        let zone = match (key.zone, given) {
            (LogTimeZone::Unknown, Some(0)) => LogTimeZone::Utc,
            (LogTimeZone::Unknown, Some(_)) => LogTimeZone::Local,
            (zone, _) => zone,
        };
        Source {
            file_index,
            host: server.map(Server::host),
            zone,
            has_dates: key.has_dates,
            offset,
            datings,
            records,
        }
    }

    /// Whether its days are near a period, in a format that does not spread them over months.
    fn may_be_near(&self, period: Period) -> bool {
        let shortest = self.datings[0].period.length();
        self.datings
            .iter()
            .any(|one| one.period.length() == shortest && one.period.distance(period) <= DAY_MS)
    }

    /// Returns the doubt that remains if nothing else tells the format of its dates.
    pub(super) fn date_doubt(&self) -> Option<ClockDoubt> {
        (self.datings.len() > 1).then(|| ClockDoubt::DateOrder(self.datings[0].format))
    }

    /// Returns the records, with the times for sorting that `convert` makes of their own.
    pub(super) fn into_records(
        mut self,
        format: DateFormat,
        convert: impl Fn(i64) -> i64,
    ) -> Vec<Observation> {
        for file in self.records.chunk_by_mut(|one, other| one.file_index == other.file_index) {
            // A record without a time stays beside the one before it.
            let first = file.iter().find_map(|one| millis(one, self.has_dates, format));
            let mut previous = first;
            for record in file.iter_mut() {
                previous = millis(record, self.has_dates, format).or(previous);
                record.sort_time_ms = previous.map(&convert);
                record.time.iter_mut().for_each(|time| time.resolve_ambiguous_date(format));
            }
            // Exports run newest first, also within one second.
            if previous < first && file.iter().all(|one| one.log_kind != LogKind::ClusterLog) {
                file.reverse();
            }
        }
        self.records
    }
}

impl Offset {
    /// An error log states its offset only at its start. `current`, from a heading of cluster.log, is newer.
    fn since(stated: StatedOffset, period: Period, current: Option<i64>) -> Offset {
        let since = Period { start: stated.time_ms.unwrap_or(period.start), ..period };
        let may_be_stale = since.length() > DAY_MS && may_change_season(since);
        let minutes = match current {
            Some(current) if may_be_stale && (current - stated.minutes).abs() == SUMMER_MINUTES => current,
            _ => stated.minutes,
        };
        Offset { minutes, is_constant: !may_change_season(period) }
    }
}
