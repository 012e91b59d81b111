//! The transaction logs of an availability group, and the disk space that its replicas have. Sizes are in MB.

/// The size beyond which no log file grows: 2 TB.
pub const MAX_LOG_FILE_SIZE: u64 = 2 << 20;

/// The highest rate that is believed, per hour: 2 GB a second (assumed).
pub const MAX_HOURLY_RATE: u64 = 2048 * 3600;

/// The logs of one group. They have the same size on every replica.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct GroupLogs {
    pub read: Vec<DatabaseLog>,
    /// The databases whose log is not known.
    pub unread: Vec<String>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DatabaseLog {
    pub database: String,
    pub files: Vec<LogFile>,
    pub used: u64,
    pub rate: Option<LogRate>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogFile {
    pub size: u64,
    pub max_size: Option<u64>,
    /// The next step of autogrowth; 0 if that is off.
    pub growth: u64,
    /// The files of one set share a volume on each replica.
    pub file_set: u32,
}

/// How much log a database writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogRate {
    pub per_day: u64,
    pub busiest_hour: Option<u64>,
    /// Whether the average comes from the counter since the start of an instance, and not from log backups.
    pub is_from_counter: bool,
    /// Whether the true average may be higher.
    pub is_incomplete: bool,
}

/// The volume on which one replica keeps a set of files. A set without a log file has data files that can grow.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiskSpace {
    pub file_set: u32,
    pub mount_point: String,
    pub total: u64,
    pub free: u64,
}

impl DatabaseLog {
    pub fn size(&self) -> u64 {
        self.files.iter().map(|file| file.size).sum()
    }

    /// Returns the highest use that is believed. Use includes the space that is reserved for rollbacks, so a full log
    /// can show up to 105% (assumed).
    pub fn max_use(&self) -> u64 {
        self.size() + self.size().div_ceil(20)
    }

    /// Returns whether SQL Server can have such a log.
    pub fn is_plausible(&self) -> bool {
        let is_sound =
            |file: &LogFile| (1..=file.size_limit()).contains(&file.size) && file.growth <= MAX_LOG_FILE_SIZE;
        !self.files.is_empty() && self.files.iter().all(is_sound) && self.used <= self.max_use()
    }
}

impl LogFile {
    fn size_limit(&self) -> u64 {
        self.max_size.map_or(MAX_LOG_FILE_SIZE, |stated| stated.min(MAX_LOG_FILE_SIZE))
    }

    /// Returns how much its settings let it grow.
    pub fn allowed_growth(&self) -> u64 {
        if self.growth == 0 { 0 } else { self.size_limit().saturating_sub(self.size) }
    }
}

impl LogRate {
    pub fn is_plausible(&self) -> bool {
        (1..=24 * MAX_HOURLY_RATE).contains(&self.per_day)
            && self.busiest_hour.is_none_or(|peak| peak <= 24 * MAX_HOURLY_RATE)
    }
}

impl DiskSpace {
    pub fn is_plausible(&self) -> bool {
        (1..=u32::MAX.into()).contains(&self.total) && self.free <= self.total
    }

    /// Returns whether under a tenth is free, and under half of what the primary has (both assumed).
    pub fn is_much_less_than(&self, primary: &DiskSpace) -> bool {
        self.free * 10 < self.total && self.free * 2 < primary.free
    }
}
