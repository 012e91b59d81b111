//! The time until one of the logs on an instance is full. Sizes are in MB.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::replica_health::ReplicaHealth;
use crate::model::space::{DatabaseLog, DiskSpace, GroupLogs, LogRate};
use crate::model::time::Millis;

/// The logs of one group that cannot be truncated, with the volumes that one replica has for them.
pub struct GrowingLogs<'a> {
    pub logs: &'a GroupLogs,
    pub disks: &'a [DiskSpace],
    /// The only databases that count, in lower case; `None` for all.
    pub only: Option<BTreeSet<String>>,
}

/// What ends the growth of a log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Limit {
    /// These volumes are full. There is at least one.
    Volumes(Vec<String>),
    /// The next step of autogrowth is larger than the free space.
    Step {
        database: String,
        volume: String,
    },
    MaxSize {
        database: String,
        size: u64,
    },
    NoGrowth {
        database: String,
        size: u64,
    },
    /// Each file that can grow has reached 2 TB.
    FileSize {
        database: String,
    },
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Deadline {
    pub time: Millis,
    pub limit: Limit,
}

/// An estimate for one instance.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Headroom {
    /// The limits that are reached at the average rates, the earliest first. Empty if no rate is known.
    pub(crate) deadlines: Vec<Deadline>,
    /// The earliest time if every database writes as in its busiest hour.
    pub at_peak: Option<Millis>,
    /// The least that any one log can still take, and what ends it.
    pub room: u64,
    pub(crate) room_limit: Limit,
    /// Whether the true time may be shorter even at an even rate.
    pub is_upper_bound: bool,
    pub(crate) uses_backups: bool,
    pub(crate) uses_counters: bool,
    /// The databases that the result leaves out, for lack of a size, a volume or a rate.
    pub left_out: Vec<String>,
}

impl Limit {
    /// Returns the volume, or the database that is at a limit of its own. No measured number is part of it.
    pub fn subject(&self) -> &str {
        match self {
            Limit::Volumes(volumes) => &volumes[0],
            Limit::Step { volume, .. } => volume,
            Limit::MaxSize { database, .. }
            | Limit::NoGrowth { database, .. }
            | Limit::FileSize { database } => database,
        }
    }
}

impl Headroom {
    /// Returns `None` if nothing is known about any of the logs.
    pub fn estimate(groups: &[GrowingLogs<'_>]) -> Option<Headroom> {
        let (volumes, positions) = distinct_volumes(groups);
        let mut rooms = Vec::new();
        let mut left_out = Vec::new();
        for (group, positions) in groups.iter().zip(&positions) {
            let counts =
                |name: &String| group.only.as_ref().is_none_or(|only| only.contains(&name.to_lowercase()));
            left_out.extend(group.logs.unread.iter().filter(|name| counts(name)).cloned());
            for log in group.logs.read.iter().filter(|log| counts(&log.database)) {
                match Room::of(log, positions, &volumes) {
                    Some(room) => rooms.push(room),
                    None => left_out.push(log.database.clone()),
                }
            }
        }
        let tightest = rooms.iter().min_by_key(|room| room.total)?;
        let rated = Vec::from_iter(rooms.iter().filter_map(|room| Some((room, room.log.rate?))));
        if !rated.is_empty() {
            let unrated = rooms.iter().filter(|room| room.log.rate.is_none());
            left_out.extend(unrated.map(|room| room.log.database.clone()));
        }
        let peak = |rate: &LogRate| Some((24 * rate.busiest_hour?).max(rate.per_day));
        let peaks: Option<Vec<_>> = rated.iter().map(|(room, rate)| Some((*room, peak(rate)?))).collect();
        let mut on_average =
            deadlines(rated.iter().map(|(room, rate)| (*room, rate.per_day)).collect(), &volumes);
        // A log that was not read may fill within hours, so a long time for the others says nothing.
        on_average.retain(|one| left_out.is_empty() || one.time <= Self::HORIZON);
        let peaks = peaks.filter(|_| !on_average.is_empty());

        Some(Headroom {
            deadlines: on_average,
            at_peak: peaks.and_then(|peaks| Some(deadlines(peaks, &volumes).first()?.time)),
            room: tightest.total,
            room_limit: tightest.limit(&volumes),
            is_upper_bound: !left_out.is_empty()
                || rated.iter().any(|(room, rate)| rate.is_incomplete || room.growth.len() > 1),
            uses_backups: rated.iter().any(|(_, rate)| !rate.is_from_counter),
            uses_counters: rated.iter().any(|(_, rate)| rate.is_from_counter),
            left_out,
        })
    }

    pub fn time(&self) -> Option<Millis> {
        self.deadlines.first().map(|first| first.time)
    }

    /// Returns the limit that is reached first.
    pub fn limit(&self) -> &Limit {
        self.deadlines.first().map_or(&self.room_limit, |first| &first.limit)
    }

    /// Iterates over the deadlines that earn a warning.
    pub fn shorter_than(&self, tolerable: Millis) -> impl Iterator<Item = &Deadline> {
        self.deadlines.iter().take_while(move |one| one.time < tolerable)
    }
}

/// A log that was measured as full and cannot grow, so that writes fail with error 9002.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FullLog {
    pub database: String,
    pub limit: Limit,
}

impl FullLog {
    /// Lists the full logs of one group on the volumes of its primary.
    pub(crate) fn find(logs: &GroupLogs, disks: &[DiskSpace]) -> Vec<FullLog> {
        let (volumes, positions) = distinct_volumes(&[GrowingLogs { logs, disks, only: None }]);
        let rooms = logs.read.iter().filter_map(|log| Room::of(log, &positions[0], &volumes));
        let full = rooms.filter(Room::is_full);
        full.map(|room| FullLog { database: room.log.database.clone(), limit: room.limit(&volumes) })
            .collect()
    }

    /// Returns the values of `log_reuse_wait_desc` that can be this log's. `health` is that of the primary.
    pub fn waits<'a>(&self, health: &'a ReplicaHealth) -> Vec<&'a String> {
        let (backup, others): (Vec<_>, Vec<_>) =
            health.log_reuse_waits.iter().partition(|wait| wait.eq_ignore_ascii_case("LOG_BACKUP"));
        let may_be_held = health.held_logs.is_empty()
            || health.held_logs.iter().any(|name| name.eq_ignore_ascii_case(&self.database));
        if may_be_held && !others.is_empty() { others } else { backup }
    }
}

/// A log that has used at least 95% of all the space that it can get, and still takes writes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NearlyFullLog {
    pub log: FullLog,
    /// The space that is left.
    pub room: u64,
    /// The time until the log is full at its average rate, if that is known.
    pub time_left: Option<Millis>,
}

impl NearlyFullLog {
    /// Lists such logs of one group on the volumes of its primary, whether or not anything holds them.
    pub(crate) fn find(logs: &GroupLogs, disks: &[DiskSpace]) -> Vec<NearlyFullLog> {
        let (volumes, positions) = distinct_volumes(&[GrowingLogs { logs, disks, only: None }]);
        let rooms = logs.read.iter().filter_map(|log| Room::of(log, &positions[0], &volumes));
        let found = rooms.filter(Room::is_nearly_full).map(|room| NearlyFullLog {
            log: FullLog { database: room.log.database.clone(), limit: room.limit(&volumes) },
            room: room.total,
            time_left: room.log.rate.map(|rate| time_to_write(room.total, rate.per_day)),
        });
        found.collect()
    }
}

/// Lists each volume once, with its lowest reading, and for each group the position of the volume of each file set.
fn distinct_volumes<'a>(groups: &[GrowingLogs<'a>]) -> (Vec<&'a DiskSpace>, Vec<BTreeMap<u32, usize>>) {
    let mut volumes: Vec<&DiskSpace> = Vec::new();
    let mut by_name = BTreeMap::new();
    let mut positions = vec![BTreeMap::new(); groups.len()];
    for (group, own) in groups.iter().zip(&mut positions) {
        for disk in group.disks {
            let at = *by_name
                .entry(disk.mount_point.trim_end_matches('\\').to_lowercase())
                .or_insert(volumes.len());
            if at == volumes.len() {
                volumes.push(disk);
            } else if disk.free < volumes[at].free {
                volumes[at] = disk;
            }
            // If two volumes claim one file set, the fuller one counts.
            let known = own.entry(disk.file_set).or_insert(at);
            if volumes[at].free < volumes[*known].free {
                *known = at;
            }
        }
    }
    (volumes, positions)
}

/// What one log can take if no other grows.
struct Room<'a> {
    log: &'a DatabaseLog,
    /// The unused part of its files.
    spare: u64,
    /// The growth that its settings allow, by volume.
    growth: BTreeMap<usize, u64>,
    /// A volume that has no room for the next step of a file.
    blocked_on: Option<usize>,
    total: u64,
}

impl<'a> Room<'a> {
    /// Returns `None` if the volume of a file that can grow is not known.
    fn of(
        log: &'a DatabaseLog,
        positions: &BTreeMap<u32, usize>,
        volumes: &[&DiskSpace],
    ) -> Option<Room<'a>> {
        let mut growth = BTreeMap::new();
        let mut blocked_on = None;
        for file in log.files.iter().filter(|file| file.allowed_growth() > 0) {
            let at = *positions.get(&file.file_set)?;
            if file.growth.min(file.allowed_growth()) > volumes[at].free {
                blocked_on = Some(at);
            } else {
                *growth.entry(at).or_insert(0) += file.allowed_growth();
            }
        }
        let spare = log.size().saturating_sub(log.used);
        let total = spare + growth.iter().map(|(at, allowed)| volumes[*at].free.min(*allowed)).sum::<u64>();
        Some(Room { log, spare, growth, blocked_on, total })
    }

    /// Returns the size that the log can reach.
    fn capacity(&self) -> u64 {
        self.log.size() - self.spare + self.total
    }

    /// Sizes are rounded, and SQL Server keeps some room for rollbacks, so a log is full from 99.9% (assumed).
    fn is_full(&self) -> bool {
        self.total <= (self.log.size() + 900) / 1000
    }

    /// The use is rounded down, so the twentieth that may be left is rounded up.
    fn is_nearly_full(&self) -> bool {
        !self.is_full() && self.total <= self.capacity().div_ceil(20) && self.total < self.log.used
    }

    fn filled_volumes(&self, volumes: &[&DiskSpace]) -> impl Iterator<Item = usize> {
        self.growth.iter().filter(move |(at, allowed)| **allowed > volumes[**at].free).map(|(at, _)| *at)
    }

    fn limit(&self, volumes: &[&DiskSpace]) -> Limit {
        let database = self.log.database.clone();
        let size = self.capacity();
        let growing = || self.log.files.iter().filter(|file| file.growth > 0);
        if self.filled_volumes(volumes).next().is_some() {
            full(self.filled_volumes(volumes), volumes)
        } else if let Some(at) = self.blocked_on {
            Limit::Step { database, volume: volumes[at].mount_point.clone() }
        } else if growing().any(|file| file.max_size.is_some()) {
            Limit::MaxSize { database, size }
        } else if growing().next().is_some() {
            Limit::FileSize { database }
        } else {
            Limit::NoGrowth { database, size }
        }
    }
}

fn full(positions: impl Iterator<Item = usize>, volumes: &[&DiskSpace]) -> Limit {
    let mut names = Vec::from_iter(positions.map(|at| volumes[at].mount_point.clone()));
    names.sort();
    Limit::Volumes(names)
}

fn time_to_write(size: u64, per_day: u64) -> Millis {
    let time = u128::from(size) * u128::from(Millis::hours(24).0) / u128::from(per_day.max(1));
    Millis(time.try_into().unwrap_or(u64::MAX))
}

/// A log with what it takes in a day.
type Writer<'a> = (&'a Room<'a>, u64);

/// Lists the earliest deadline of each subject.
fn deadlines(mut writers: Vec<Writer<'_>>, volumes: &[&DiskSpace]) -> Vec<Deadline> {
    writers.sort_by_cached_key(|(room, rate)| time_to_write(room.spare, *rate));
    let pool_of = pool_volumes(&writers, volumes.len());
    let mut pools: BTreeMap<usize, Vec<Writer<'_>>> = BTreeMap::new();
    let mut all = Vec::new();
    for (room, rate) in writers {
        if let Some(first) = room.growth.keys().next() {
            pools.entry(pool_of[*first]).or_default().push((room, rate));
        }
        all.push(Deadline { time: time_to_write(room.total, rate), limit: room.limit(volumes) });
    }
    for members in pools.values() {
        let own = BTreeSet::from_iter(members.iter().flat_map(|(room, _)| room.growth.keys().copied()));
        let time = time_to_fill(own.iter().map(|at| volumes[*at].free).sum(), members);
        // A log that stops earlier does not take its share, so that the volume may never fill.
        if members.iter().all(|(room, rate)| time <= time_to_write(room.total, *rate)) {
            all.push(Deadline { time, limit: full(own.into_iter(), volumes) });
        }
    }
    all.sort_by_key(|one| one.time);
    let mut seen = BTreeSet::new();
    all.retain(|one| seen.insert(one.limit.subject().to_owned()));
    all
}

/// Gives the same number to all volumes over which the files of one log can grow.
fn pool_volumes(writers: &[Writer<'_>], count: usize) -> Vec<usize> {
    let mut pool_of = Vec::from_iter(0..count);
    for (room, _) in writers {
        for (one, next) in room.growth.keys().zip(room.growth.keys().skip(1)) {
            let [kept, joined] = [pool_of[*one], pool_of[*next]];
            pool_of.iter_mut().filter(|pool| **pool == joined).for_each(|pool| *pool = kept);
        }
    }
    pool_of
}

/// A log takes free space only once its own files are full. `writers` are in that order.
fn time_to_fill(free: u64, writers: &[Writer<'_>]) -> Millis {
    let mut space = free;
    let mut per_day = 0;
    let mut earliest = Millis(u64::MAX);
    for (room, rate) in writers {
        space += room.spare;
        per_day += rate;
        earliest = earliest.min(time_to_write(space, per_day));
    }
    earliest
}
