//! The keys of `[[resource.log-file]]` and `[[replica.disk-space]]`. The doc comments become the descriptions in the
//! JSON Schema.

use schemars::JsonSchema;
use serde::Deserialize;

use super::values::Flag;
use crate::syntax::field::Field;

#[doc(hidden)]
pub const DEFAULT_FILE_SET: u32 = 1;

/// A log file of a database in an availability group. The first file of a database states the use and the rate of
/// its whole log. A log with a missing or impossible size counts as not checked.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct LogFileDocument {
    /// The database. Default: not read.
    pub database_name: Field<String>,
    /// The size of the file, in MB. Default: not read.
    pub size_mb: Field<u32>,
    /// MAXSIZE, in MB. Default: 2 TB, the limit of every log file.
    pub max_size_mb: Field<u32>,
    /// The next step of autogrowth, in MB; 0 if that is off. Default: not read.
    pub growth_mb: Field<u32>,
    /// The file is on the volume with this number in the `disk-space` of each replica. Default 1.
    pub file_set: Field<u32>,
    /// The part of the log that is in use, in MB. Default: not read.
    pub used_mb: Field<u32>,
    /// The log that the database writes on an average day, in MB. Default: not read.
    pub mb_per_day: Field<u32>,
    /// The log of its busiest hour, in MB. Default: not read.
    pub peak_mb_per_hour: Field<u32>,
    /// 1 if the average is that since the start of an instance, and not that of the log backups. Default 0.
    pub rate_from_counter: Field<Flag>,
    /// 1 if the true average may be higher, so that a time is an upper bound. Default 0.
    pub rate_incomplete: Field<Flag>,
}

/// The volume on which a replica keeps some files of its group.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct DiskSpaceDocument {
    /// The mount point of the volume, such as `L:\`. Default: not read.
    pub volume_mount_point: Field<String>,
    /// The size of the volume, in MB. Default: not read.
    pub total_mb: Field<u32>,
    /// Its free space, in MB. Default: not read.
    pub free_mb: Field<u32>,
    /// A number that stands for the same files on all replicas. One that no `log-file` has stands for data files
    /// that can grow. Default 1.
    pub file_set: Field<u32>,
}
