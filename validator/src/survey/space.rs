//! The logs and volumes that an estate states. A missing or impossible value counts as not read.

use std::collections::BTreeMap;

use callboard_sim::model::space::{DatabaseLog, DiskSpace, GroupLogs, LogFile, LogRate};

use super::folded;
use crate::document::estate::ResourceDocument;
use crate::document::replica::ReplicaDocument;
use crate::document::space::{DEFAULT_FILE_SET, DiskSpaceDocument, LogFileDocument};
use crate::syntax::field::Field;

fn number(field: &Field<u32>) -> Option<u64> {
    Some((*field.value()?).into())
}

pub(super) fn file_set(field: &Field<u32>) -> u32 {
    field.value().copied().unwrap_or(DEFAULT_FILE_SET)
}

pub(super) fn logs_of(group: &ResourceDocument) -> GroupLogs {
    let mut by_database: BTreeMap<String, Vec<&LogFileDocument>> = BTreeMap::new();
    for file in &group.log_file {
        by_database
            .entry(folded(file.value.database_name.text().unwrap_or_default()))
            .or_default()
            .push(&file.value);
    }
    let names: Vec<&str> = match group.databases.value() {
        Some(listed) => listed.iter().map(|name| name.value.as_str()).collect(),
        None => by_database.values().filter_map(|files| files[0].database_name.text()).collect(),
    };
    let mut logs = GroupLogs::default();
    for name in names {
        match by_database.get(&folded(name)).and_then(|files| to_log(name, files)) {
            Some(log) => logs.read.push(log),
            None => logs.unread.push(name.to_owned()),
        }
    }
    logs
}

fn to_log(database: &str, tables: &[&LogFileDocument]) -> Option<DatabaseLog> {
    let mut log = DatabaseLog { database: database.to_owned(), ..DatabaseLog::default() };
    let mut used = None;
    for table in tables {
        log.files.push(LogFile {
            size: number(&table.size_mb)?,
            max_size: number(&table.max_size_mb),
            growth: number(&table.growth_mb)?,
            file_set: file_set(&table.file_set),
        });
        used = used.or(number(&table.used_mb));
        log.rate = log.rate.or(to_rate(table));
    }
    log.used = used?;
    log.is_plausible().then_some(log)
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
    replica.disk_space.iter().filter_map(|table| to_disk(&table.value)).collect()
}

pub(super) fn to_disk(table: &DiskSpaceDocument) -> Option<DiskSpace> {
    let disk = DiskSpace {
        file_set: file_set(&table.file_set),
        mount_point: table.volume_mount_point.text()?.to_owned(),
        total: number(&table.total_mb)?,
        free: number(&table.free_mb)?,
    };
    disk.is_plausible().then_some(disk)
}
