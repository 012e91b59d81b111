//! The keys `log-file` of a group and `disk-space` of its replicas. Sizes come from the primary, and volumes from each
//! replica.

mod rate;
mod reading;

use std::collections::BTreeMap;

use callboard_check::document::keys::Key;
use callboard_check::document::space::DEFAULT_FILE_SET;
use callboard_check::syntax::to_toml_string;
use callboard_check::words::names::folded;
use callboard_sim::model::space::{DatabaseLog, DiskSpace, LogFile, MAX_LOG_FILE_SIZE};

use self::reading::{Database, File, Reading};
use super::merge::Instances;
use super::{Group, settings};
use crate::inventory::{Fact, FactValue, Inventory};
use crate::origin::Ages;
use crate::record::ObjectKind;

const PAGES_PER_MB: u64 = 128;

/// By the folded names of the instances.
type Readings = BTreeMap<String, Reading>;

pub(super) fn read(instances: &Instances, ages: &Ages) -> Readings {
    instances.iter().map(|(name, instance)| (name.clone(), Reading::of(instance, ages))).collect()
}

/// Adds the keys, and names the replicas on which every value was read.
pub(super) fn add<'a>(
    group: &'a Group<'_>,
    readings: &Readings,
    inventory: &mut Inventory,
) -> Vec<&'a String> {
    let nothing = Reading::default();
    let has_primary = group.replicas.first().is_some_and(|first| first.is_primary);
    let mut files = GroupFiles {
        readings: group
            .replicas
            .iter()
            .map(|one| readings.get(&folded(&one.name)).unwrap_or(&nothing))
            .collect(),
        is_whole: vec![has_primary; group.replicas.len()],
        sets: BTreeMap::new(),
        tables: Vec::new(),
    };
    if has_primary {
        group.databases.iter().for_each(|name| files.add_database(name));
    }
    for (at, (replica, reading)) in group.replicas.iter().zip(&files.readings).enumerate() {
        let own =
            files.sets.iter().filter_map(|(set, number)| Some((*number, &reading.volumes[set.volumes[at]?])));
        let tables =
            BTreeMap::from_iter(own).into_iter().map(|(number, volume)| write_volume(number, volume));
        settings::set(group, replica, Key::DiskSpace.name(), to_fact(tables.collect(), reading), inventory);
    }
    let logs = to_fact(files.tables, files.readings.first().unwrap_or(&&nothing));
    inventory.set(ObjectKind::AvailabilityGroup, &[&group.name], Key::LogFiles.name(), logs);
    group
        .replicas
        .iter()
        .zip(files.is_whole)
        .filter_map(|(one, is_whole)| is_whole.then_some(&one.name))
        .collect()
}

/// The files that share a volume on each replica.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct FileSet {
    is_log: bool,
    volumes: Vec<Option<usize>>,
}

/// Its lists by replica begin with the primary.
struct GroupFiles<'a> {
    readings: Vec<&'a Reading>,
    is_whole: Vec<bool>,
    sets: BTreeMap<FileSet, u32>,
    tables: Vec<String>,
}

impl GroupFiles<'_> {
    fn add_database(&mut self, name: &str) {
        let key = folded(name);
        let copies = Vec::from_iter(self.readings.iter().copied().map(|one| one.databases.get(&key)));
        for (is_whole, copy) in self.is_whole.iter_mut().zip(&copies) {
            *is_whole &= copy.is_some_and(|copy| !copy.has_unread_rate);
        }
        let Some((primary, mut log)) = copies[0].and_then(|primary| Some((primary, log_of(name, primary)?)))
        else {
            return self.is_whole.fill(false);
        };
        log.rate = rate::of(&copies, self.readings.iter().all(|one| one.has_backup_history));
        for (own, file) in log.files.iter_mut().zip(primary.files.iter().filter(|file| file.is_log)) {
            own.file_set = self.add_to_set(file, &copies);
        }
        for file in
            primary.files.iter().filter(|file| !file.is_log && file.growth > 0 && file.size < file.max_size)
        {
            self.add_to_set(file, &copies);
        }
        write_log(&log, &mut self.tables);
    }

    fn add_to_set(&mut self, file: &File, copies: &[Option<&Database>]) -> u32 {
        let mut volumes = Vec::new();
        for (at, copy) in copies.iter().enumerate() {
            let volume = copy.and_then(|copy| self.readings[at].volume_of(copy, file.id));
            self.is_whole[at] &= volume.is_some();
            volumes.push(volume);
        }
        let next = DEFAULT_FILE_SET + self.sets.len() as u32;
        *self.sets.entry(FileSet { is_log: file.is_log, volumes }).or_insert(next)
    }
}

/// Without one of its files, a log would seem to have less room than it has.
fn log_of(name: &str, database: &Database) -> Option<DatabaseLog> {
    let files = database.files.iter().filter(|file| file.is_log).map(|file| LogFile {
        size: file.size.div_ceil(PAGES_PER_MB),
        max_size: Some(file.max_size.div_ceil(PAGES_PER_MB))
            .filter(|size| file.growth > 0 && *size < MAX_LOG_FILE_SIZE),
        growth: file.growth.div_ceil(PAGES_PER_MB),
        file_set: DEFAULT_FILE_SET,
    });
    let mut log = DatabaseLog {
        database: name.to_owned(),
        files: files.collect(),
        used: database.used_kb? / 1024,
        rate: None,
    };

    // Rounding to MB would leave room in a small log that is 99.9% used. The first page of a file is its header.
    let pages: u64 =
        database.files.iter().filter(|file| file.is_log).map(|file| file.size.saturating_sub(1)).sum();
    if database.used_kb?.div_ceil(1024 / PAGES_PER_MB) >= pages - pages / 1000 {
        log.used = log.used.max(log.size());
    }
    (!database.has_unread_file && log.is_plausible()).then_some(log)
}

fn to_fact(tables: Vec<String>, reading: &Reading) -> Fact {
    let value = if tables.is_empty() { FactValue::LeftOut } else { FactValue::Tables(tables) };
    Fact { value, at: reading.place.clone() }
}

fn write_table(key: Key, name: &str, numbers: &[(Key, Option<u64>)]) -> String {
    let mut table = format!("{{ {key} = {}", to_toml_string(name));
    for (key, number) in numbers {
        if let Some(number) = number {
            table += &format!(", {key} = {number}");
        }
    }
    table + " }"
}

fn unless_default(file_set: u32) -> Option<u64> {
    (file_set != DEFAULT_FILE_SET).then_some(file_set.into())
}

fn write_volume(file_set: u32, volume: &DiskSpace) -> String {
    let numbers = [
        (Key::TotalMb, Some(volume.total)),
        (Key::FreeMb, Some(volume.free)),
        (Key::DiskFileSet, unless_default(file_set)),
    ];
    write_table(Key::DiskMountPoint, &volume.mount_point, &numbers)
}

fn write_log(log: &DatabaseLog, tables: &mut Vec<String>) {
    for (at, file) in log.files.iter().enumerate() {
        let rate = log.rate.filter(|_| at == 0);
        let numbers = [
            (Key::LogSizeMb, Some(file.size)),
            (Key::LogMaxSizeMb, file.max_size),
            (Key::LogGrowthMb, Some(file.growth)),
            (Key::LogFileSet, unless_default(file.file_set)),
            (Key::LogUsedMb, (at == 0).then_some(log.used)),
            (Key::LogMbPerDay, rate.map(|rate| rate.per_day)),
            (Key::LogPeakMbPerHour, rate.and_then(|rate| rate.busiest_hour)),
            (Key::RateFromCounter, rate.and_then(|rate| rate.is_from_counter.then_some(1))),
            (Key::RateIncomplete, rate.and_then(|rate| rate.is_incomplete.then_some(1))),
        ];
        tables.push(write_table(Key::LogDatabase, &log.database, &numbers));
    }
}
