//! The views of files, volumes and log counters. They show the figures that the estate states, which never change.

use callboard_sim::model::space::{DatabaseLog, DiskSpace, LogFile, MAX_LOG_FILE_SIZE};
use callboard_validator::tsql::{Table, Value};
use callboard_validator::words::names::same_name;

use super::{Member, Viewer, needs};

const PAGES_PER_MB: i64 = 128;
const BYTES_PER_MB: i64 = 1 << 20;
/// The uptime of every instance, and the length of its backup history.
const DAYS: i64 = 7;
/// An estate does not state the sizes of data files, so they have those of a new database.
const DATA_FILE: LogFile = LogFile { size: 8, max_size: None, growth: 64, file_set: 0 };

struct File<'a> {
    database_id: i64,
    id: i64,
    is_log: bool,
    sizes: LogFile,
    folder: String,
    volume: Option<&'a DiskSpace>,
}

fn log_of<'a>(local: Member<'a>, database: &str) -> Option<&'a DatabaseLog> {
    local.view.group.logs.read.iter().find(|log| same_name(&log.database, database))
}

/// Lists the stated logs, each with the id of its database.
fn logs(viewer: Viewer<'_>) -> Vec<(i64, Member<'_>, &DatabaseLog)> {
    let databases = (1..).zip(viewer.databases());
    databases.filter_map(|(id, one)| Some((id, one.replica?, log_of(one.replica?, &one.name)?))).collect()
}

fn all_files(viewer: Viewer<'_>) -> Vec<File<'_>> {
    const FIRST_ID_WITHOUT_VOLUME: i64 = 1000;
    let mut all = Vec::new();
    for (id, (database_id, folder)) in (FIRST_ID_WITHOUT_VOLUME..).zip(needs::folders(viewer)) {
        all.push(File {
            database_id,
            id,
            is_log: false,
            sizes: LogFile { growth: 0, ..DATA_FILE },
            folder,
            volume: None,
        });
    }
    for (database_id, local, log) in logs(viewer) {
        let disks = &local.view.estate.replicas[local.id].health.disk_space;
        let log_files = || local.view.group.logs.read.iter().flat_map(|one| &one.files);
        let mut add = |id, is_log, sizes: LogFile| {
            let volume = disks.iter().find(|disk| disk.file_set == sizes.file_set);
            let folder = volume.map_or_default(|disk| disk.mount_point.clone());
            all.push(File { database_id, id, is_log, sizes, folder, volume });
        };
        (2..).zip(&log.files).for_each(|(id, file)| add(id, true, *file));
        // A file has the same id on every replica.
        for disk in disks.iter().filter(|disk| log_files().all(|file| file.file_set != disk.file_set)) {
            let id = 2 + log.files.len() as i64 + i64::from(disk.file_set);
            add(id, false, LogFile { file_set: disk.file_set, ..DATA_FILE });
        }
    }
    all
}

pub(super) fn files(viewer: Viewer<'_>) -> Table {
    let pages = |megabytes: u64| megabytes.cast_signed() * PAGES_PER_MB;
    table!(all_files(viewer), |it| {
        database_id: it.database_id,
        file_id: it.id,
        r#type: i64::from(it.is_log),
        state: 0_i64,
        physical_name: format!(
            r"{}\file{}.{}",
            it.folder.trim_end_matches('\\'),
            it.database_id,
            if it.is_log { "ldf" } else { "mdf" }
        ),
        size: pages(it.sizes.size),
        max_size: if it.is_log { pages(it.sizes.max_size.unwrap_or(MAX_LOG_FILE_SIZE)) } else { -1 },
        growth: pages(it.sizes.growth),
        is_percent_growth: false,
    })
}

pub(super) fn volumes(viewer: Viewer<'_>) -> Table {
    table!(all_files(viewer).into_iter().filter_map(|file| Some((file.volume?, file))), |(volume, file)| {
        database_id: file.database_id,
        file_id: file.id,
        volume_mount_point: &*volume.mount_point,
        total_bytes: volume.total.cast_signed() * BYTES_PER_MB,
        available_bytes: volume.free.cast_signed() * BYTES_PER_MB,
    })
}

/// The names are padded, as in SQL Server's columns of the type nchar(128).
pub(super) fn counters(viewer: Viewer<'_>) -> Table {
    let service =
        viewer.instance.instance_name().map_or("SQLServer".to_owned(), |name| format!("MSSQL${name}"));
    let object = format!("{service}:Databases");
    let rows = logs(viewer).into_iter().flat_map(|(_, _, log)| {
        let flushed = log.rate.map_or(0, |rate| rate.per_day.cast_signed() * DAYS * BYTES_PER_MB);
        let used = (log.used.cast_signed() * 1024).max(1);
        [(log, "Log File(s) Used Size (KB)", used), (log, "Log Bytes Flushed/sec", flushed)]
    });
    table!(rows, |(log, counter, value)| {
        object_name: format!("{object:128}"),
        counter_name: format!("{counter:128}"),
        instance_name: format!("{:128}", log.database),
        cntr_value: value,
    })
}

pub(super) fn start_time(viewer: Viewer<'_>) -> Table {
    table!([viewer.now() - DAYS * 86_400_000], |time| { sqlserver_start_time: Value::Time(time) })
}

/// Returns log backups that add up to the stated rate, each as its age in hours and its bytes. They are hourly only
/// if a peak is stated.
pub(super) fn backup_history(local: Member<'_>, database: &str) -> Option<Vec<(i64, i64)>> {
    const OLDEST: i64 = DAYS * 24 - 1;
    let rate = log_of(local, database)?.rate.filter(|rate| !rate.is_incomplete)?;
    let total = rate.per_day.cast_signed() * DAYS * BYTES_PER_MB;
    let Some(peak) = rate.busiest_hour else { return Some(vec![(0, total / 2), (OLDEST, total / 2)]) };
    let peak = (peak.cast_signed() * BYTES_PER_MB).min(total - OLDEST);
    Some((0..OLDEST).map(|age| (age, (total - peak) / OLDEST)).chain([(OLDEST, peak)]).collect())
}
