//! The logs and volumes that an estate states. A missing or impossible value counts as not read.

use std::collections::BTreeMap;

use callboard_sim::model::space::{DatabaseLog, DiskSpace, GroupLogs, LogFile, LogRate};

use super::folded;
use crate::document::estate::ResourceDocument;
use crate::document::replica::ReplicaDocument;
use crate::document::space::{DEFAULT_FILE_SET, DiskSpaceDocument, LogFileDocument};
use crate::source::{Located, Place};
use crate::syntax::field::Field;

fn number(field: &Field<u32>) -> Option<u64> {
    Some((*field.value()?).into())
}

pub(super) fn file_set(field: &Field<u32>) -> u32 {
    field.value().copied().unwrap_or(DEFAULT_FILE_SET)
}

/// An entry that cannot be used or is ambiguous, with a message that names its key.
pub(crate) type EntryFault = (Place, String);

fn required(field: &Field<u32>, key: &str) -> Result<u64, String> {
    number(field).ok_or_else(|| format!("`{key}` is missing"))
}

pub(super) fn logs_of(group: &ResourceDocument) -> GroupLogs {
    read_logs(group, &mut Vec::new())
}

pub(crate) fn read_logs(group: &ResourceDocument, faults: &mut Vec<EntryFault>) -> GroupLogs {
    let mut by_database: BTreeMap<String, Vec<&Located<LogFileDocument>>> = BTreeMap::new();
    for file in &group.log_file {
        by_database
            .entry(folded(file.value.database_name.text().unwrap_or_default()))
            .or_default()
            .push(file);
    }
    let names: Vec<&str> = match group.databases.value() {
        Some(listed) => listed.iter().map(|name| name.value.as_str()).collect(),
        None => by_database.values().filter_map(|files| files[0].value.database_name.text()).collect(),
    };

    let mut logs = GroupLogs::default();
    for name in names {
        let log = by_database.remove(&folded(name)).and_then(|files| {
            let log = to_log(name, &files, faults);
            log.map_err(|why| {
                faults.push((files[0].place, format!("the log of `{name}` is not checked: {why}")));
            })
            .ok()
        });
        match log {
            Some(log) => logs.read.push(log),
            None => logs.unread.push(name.to_owned()),
        }
    }

    for file in by_database.values().map(|files| files[0]) {
        let why = file
            .value
            .database_name
            .text()
            .map_or("is missing".to_owned(), |name| format!("`{name}` is not in `databases`"));
        faults.push((file.place, format!("a log file is not checked: its `database-name` {why}")));
    }
    logs
}

fn to_log(
    database: &str,
    tables: &[&Located<LogFileDocument>],
    faults: &mut Vec<EntryFault>,
) -> Result<DatabaseLog, String> {
    let mut log = DatabaseLog { database: database.to_owned(), ..DatabaseLog::default() };
    let mut used = None;
    for Located { value: table, place } in tables {
        log.files.push(LogFile {
            size: required(&table.size_mb, "size-mb")?,
            max_size: number(&table.max_size_mb),
            growth: required(&table.growth_mb, "growth-mb")?,
            file_set: file_set(&table.file_set),
        });
        let rate = to_rate(table);
        if rate.is_none() && number(&table.mb_per_day).or(number(&table.peak_mb_per_hour)).is_some() {
            faults.push((
                *place,
                format!("the rate of `{database}` is not used: check `mb-per-day` and `peak-mb-per-hour`"),
            ));
        }
        if used.and(number(&table.used_mb)).is_some() || log.rate.and(rate).is_some() {
            faults.push((
                *place,
                format!("only the first `used-mb` and `mb-per-day` of `{database}` count, for its whole log"),
            ));
        }
        used = used.or(number(&table.used_mb));
        log.rate = log.rate.or(rate);
    }

    log.used = used.ok_or("`used-mb` is missing")?;
    if log.is_plausible() {
        Ok(log)
    } else if log.used > log.max_use() {
        Err("`used-mb` exceeds `size-mb`".to_owned())
    } else {
        Err("`size-mb` is 0 or above `max-size-mb`, or it or `growth-mb` exceeds 2 TB".to_owned())
    }
}

fn to_rate(table: &LogFileDocument) -> Option<LogRate> {
    let rate = LogRate {
        per_day: number(&table.mb_per_day)?,
        busiest_hour: number(&table.peak_mb_per_hour),
        is_from_counter: table.rate_from_counter.value().is_some_and(|flag| flag.0),
        is_incomplete: table.rate_incomplete.value().is_some_and(|flag| flag.0),
    };
    rate.is_plausible().then_some(rate)
}

pub(crate) fn disks_of(replica: &ReplicaDocument) -> Vec<DiskSpace> {
    replica.disk_space.iter().filter_map(|table| to_disk(&table.value).ok()).collect()
}

pub(super) fn to_disk(table: &DiskSpaceDocument) -> Result<DiskSpace, String> {
    let disk = DiskSpace {
        file_set: file_set(&table.file_set),
        mount_point: table.volume_mount_point.text().ok_or("`volume-mount-point` is missing")?.to_owned(),
        total: required(&table.total_mb, "total-mb")?,
        free: required(&table.free_mb, "free-mb")?,
    };
    if disk.is_plausible() { Ok(disk) } else { Err("`total-mb` is 0 or less than `free-mb`".to_owned()) }
}

pub(crate) fn check_disks(replica: &ReplicaDocument, faults: &mut Vec<EntryFault>) {
    let mut by_set = BTreeMap::new();
    for table in &replica.disk_space {
        let fault = match to_disk(&table.value) {
            Ok(DiskSpace { file_set, mount_point, .. }) => {
                by_set.insert(file_set, mount_point.clone()).map(|other| {
                    format!(
                        "`{other}` and `{mount_point}` both have `file-set` {file_set}, so the fuller one \
                         counts"
                    )
                })
            }
            Err(why) => Some(format!("a volume is not checked: {why}")),
        };
        faults.extend(fault.map(|text| (table.place, text)));
    }
}
