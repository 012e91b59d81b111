//! The numbers that one instance gave about its files, volumes and log rates. One that is missing, cut short or
//! impossible counts as not read.

use std::collections::BTreeMap;

use callboard_check::words::names::folded;
use callboard_sim::model::space::{DiskSpace, MAX_HOURLY_RATE};

use crate::instances::fact::{InstanceFact, NO_VALUE, Subject, strip_ellipsis};
use crate::instances::listing::Listing;
use crate::instances::merge::Instance;
use crate::instances::part::Part;
use crate::origin::Ages;

pub(super) const BYTES_PER_MB: u64 = 1 << 20;
/// A `max_size` of -1.
const UNLIMITED: u64 = u64::MAX;
/// The columns of `sys.master_files` are of the type int.
const MAX_PAGES: u64 = i32::MAX as u64;
/// A week, and the hours that rounding and a change of the clocks can add.
const MAX_BACKUP_HOURS: u64 = 7 * 24 + 2;
const MAX_UPTIME_MINUTES: u64 = 30 * 365 * 24 * 60;

#[derive(Default)]
pub(in crate::instances) struct Reading {
    pub(super) place: String,
    /// By their folded names.
    pub(super) databases: BTreeMap<String, Database>,
    /// Each volume once, with its lowest reading.
    pub(super) volumes: Vec<DiskSpace>,
    /// The position in `volumes` for the number of each folder.
    folders: BTreeMap<u64, usize>,
    pub(super) has_backup_history: bool,
}

#[derive(Default)]
pub(super) struct Database {
    pub(super) files: Vec<File>,
    pub(super) has_unread_file: bool,
    pub(super) used_kb: Option<u64>,
    pub(super) counter: Option<Written>,
    pub(super) backups: Option<Backups>,
    pub(super) has_unread_rate: bool,
}

/// Sizes are in pages of 8 KB.
#[derive(PartialEq)]
pub(super) struct File {
    pub(super) id: u64,
    pub(super) is_log: bool,
    pub(super) size: u64,
    pub(super) max_size: u64,
    /// The next step; 0 if it may not grow.
    pub(super) growth: u64,
    folder: Option<u64>,
}

/// The log of some time.
#[derive(Clone, Copy)]
pub(super) struct Written {
    pub(super) bytes: u64,
    pub(super) minutes: u64,
}

#[derive(Clone, Copy)]
pub(super) struct Backups {
    pub(super) written: Written,
    pub(super) hours_with_backup: u64,
    pub(super) bytes_of_busiest_hour: u64,
}

/// Reads a cell of exactly `N` numbers, each of which ends with a colon.
fn numbers<const N: usize>(cell: &str) -> Option<[u64; N]> {
    let mut all = [0; N];
    let mut rest = cell.as_bytes();
    for number in &mut all {
        if let [b'-', b'1', b':', after @ ..] = rest {
            *number = UNLIMITED;
            rest = after;
            continue;
        }
        let mut digits = 0;
        // No true value has more digits, and so many cannot overflow.
        while let ([digit @ b'0'..=b'9', after @ ..], ..18) = (rest, digits) {
            *number = *number * 10 + u64::from(*digit - b'0');
            digits += 1;
            rest = after;
        }
        let ([b':', after @ ..], 1..) = (rest, digits) else { return None };
        rest = after;
    }
    rest.is_empty().then_some(all)
}

impl File {
    fn parse(row: &InstanceFact) -> Option<File> {
        let [
            id,
            kind @ ..=1,
            size @ 1..=MAX_PAGES,
            max_size @ (..=MAX_PAGES | UNLIMITED),
            growth @ ..=MAX_PAGES,
            is_percent @ ..=1,
        ] = numbers(&row.state)?
        else {
            return None;
        };
        let step = if is_percent == 1 { (size * growth).div_ceil(100) } else { growth };
        let growth = if max_size == 0 { 0 } else { step };
        let folder = numbers(&row.detail).map(|[folder]| folder);
        Some(File { id, is_log: kind == 1, size, max_size, growth, folder })
    }
}

impl Written {
    fn new(bytes: u64, minutes: u64) -> Option<Written> {
        let is_possible =
            minutes <= MAX_UPTIME_MINUTES && bytes / BYTES_PER_MB <= MAX_HOURLY_RATE * (minutes / 60 + 1);
        is_possible.then_some(Written { bytes, minutes })
    }
}

impl Backups {
    fn parse(row: &InstanceFact) -> Option<Backups> {
        let [hours @ 1..=MAX_BACKUP_HOURS, hours_with_backup] = numbers(&row.state)? else { return None };
        let [bytes, bytes_of_busiest_hour] = numbers(&row.detail)?;
        let is_possible = (1..=hours + 1).contains(&hours_with_backup)
            && (bytes / MAX_BACKUP_HOURS / 2..=bytes).contains(&bytes_of_busiest_hour)
            && bytes > 0;
        let written = Written::new(bytes, hours * 60).filter(|_| is_possible)?;
        Some(Backups { written, hours_with_backup, bytes_of_busiest_hour })
    }
}

impl Database {
    fn add(&mut self, row: &InstanceFact) {
        if row.subject == Subject::File {
            match File::parse(row) {
                Some(file) if self.file(file.id).is_none() => self.files.push(file),
                Some(file) if self.files.contains(&file) => {}
                Some(_) | None => self.has_unread_file = true,
            }
        } else if row.subject == Subject::LogUse {
            // No log is ever empty: the query gives 0 if the counter is missing.
            self.used_kb = numbers(&row.state).map(|[used]| used).filter(|used| *used > 0);
            self.counter = numbers(&row.detail).and_then(|[bytes, minutes]| Written::new(bytes, minutes));
            self.has_unread_rate |= self.counter.is_none();
        } else {
            self.backups = Backups::parse(row);
            self.has_unread_rate |= self.backups.is_none();
        }
    }

    fn file(&self, id: u64) -> Option<&File> {
        self.files.iter().find(|file| file.id == id)
    }
}

/// Free space is soon out of date, so an older result does not fill the gap in a newer one.
fn latest<'a>(instance: &'a Instance, part: Part, ages: &Ages) -> Option<&'a Listing> {
    let own = instance.complete(part)?;
    let is_superseded = instance.listings(part).iter().any(|other| other.origin.is_newer_than(&own.origin))
        || instance.listings(Part::Sessions).iter().any(|other| ages.outdates(&other.origin, &own.origin));
    (!is_superseded).then_some(own)
}

impl Reading {
    pub(super) fn of(instance: &Instance, ages: &Ages) -> Reading {
        let [space, rates] = [Part::Space, Part::LogRates].map(|part| latest(instance, part, ages));
        let mut reading = Reading {
            place: space.map_or_default(Listing::place),
            has_backup_history: rates.is_some(),
            ..Reading::default()
        };
        let mut positions = BTreeMap::new();
        for listing in space.into_iter().chain(rates) {
            for row in &listing.rows {
                if row.subject == Subject::Volume {
                    reading.add_volume(row, &mut positions);
                } else {
                    reading.databases.entry(folded(&row.name)).or_default().add(row);
                }
            }
        }
        reading
    }

    fn add_volume(&mut self, row: &InstanceFact, positions: &mut BTreeMap<String, usize>) {
        let Some(([folder], [total, free])) = numbers(&row.state).zip(numbers(&row.detail)) else { return };
        let volume = DiskSpace { file_set: 0, mount_point: row.name.clone(), total, free };
        if !volume.is_plausible()
            || [NO_VALUE, "NULL"].contains(&&*row.name)
            || strip_ellipsis(&row.name).is_some()
        {
            return;
        }
        let at = *positions.entry(folded(&row.name)).or_insert(self.volumes.len());
        match self.volumes.get_mut(at) {
            Some(known) => known.free = known.free.min(free),
            None => self.volumes.push(volume),
        }
        self.folders.insert(folder, at);
    }

    /// Returns the position of the volume that has a file of one of its databases.
    pub(super) fn volume_of(&self, database: &Database, file: u64) -> Option<usize> {
        self.folders.get(&database.file(file)?.folder?).copied()
    }
}
