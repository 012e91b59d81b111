//! Releases of Windows Server and SQL Server, with their features and defaults.

use std::fmt;

use super::time::Millis;

/// A release of Windows Server, ordered from oldest to newest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the variants are the release names")]
pub enum WindowsVersion {
    Ws2008,
    Ws2008R2,
    Ws2012,
    Ws2012R2,
    Ws2016,
    Ws2019,
    Ws2022,
    Ws2025,
}

impl WindowsVersion {
    /// Every Windows Server release, oldest first, with its name in estate files.
    pub const ALL: [(WindowsVersion, &'static str); 8] = [
        (WindowsVersion::Ws2008, "2008"),
        (WindowsVersion::Ws2008R2, "2008 R2"),
        (WindowsVersion::Ws2012, "2012"),
        (WindowsVersion::Ws2012R2, "2012 R2"),
        (WindowsVersion::Ws2016, "2016"),
        (WindowsVersion::Ws2019, "2019"),
        (WindowsVersion::Ws2022, "2022"),
        (WindowsVersion::Ws2025, "2025"),
    ];

    /// Looks up a Windows Server release by name, ignoring case.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL
            .into_iter()
            .find(|(_, known)| known.eq_ignore_ascii_case(name.trim()))
            .map(|(version, _)| version)
    }

    /// Returns the name of the Windows Server release in estate files.
    pub fn name(self) -> &'static str {
        Self::ALL[self as usize].1
    }

    /// Returns whether the release has a dynamic witness, which votes only when the node votes are even, and
    /// a tie breaker for the last two voters (`wsfc:W-Q-09`, `W-Q-11`, `W-Q-12`).
    pub(crate) fn has_dynamic_witness(self) -> bool {
        self >= WindowsVersion::Ws2012R2
    }

    /// Returns whether a partition started with forced quorum makes the other partition stop when they
    /// reconnect (`wsfc:W-Q-23`).
    pub fn resolves_forced_partitions(self) -> bool {
        self >= WindowsVersion::Ws2012R2
    }

    /// Returns whether this Windows release has group priorities and can drain nodes (`wsfc:W-START-01`,
    /// `W-DRAIN-01`).
    pub fn has_priorities(self) -> bool {
        self >= WindowsVersion::Ws2012
    }

    /// Returns whether the release has sites, group sets, `ColdStartSetting`, node isolation and quarantine.
    pub fn has_sites(self) -> bool {
        self >= WindowsVersion::Ws2016
    }

    /// Whether, by default, Windows terminates a hung Cluster service instead of stopping the machine
    /// (`wsfc:W-NODE-12`).
    pub fn ends_hung_service(self) -> bool {
        self >= WindowsVersion::Ws2019
    }

    /// Returns whether this Windows release supports affinity rules (`wsfc:W-PLC-11`).
    pub fn has_affinity_rules(self) -> bool {
        self >= WindowsVersion::Ws2022
    }

    /// Returns the maximum values of `SameSubnetThreshold` and `CrossSubnetThreshold` (`wsfc:W-HB-01`).
    pub fn most_missed_heartbeats(self) -> (u32, u32) {
        match self {
            WindowsVersion::Ws2008 => (10, 10),
            WindowsVersion::Ws2008R2 => (10, 20),
            _ => (120, 120),
        }
    }

    /// Returns this Windows release's default for `SameSubnetThreshold` (`wsfc:W-HB-01`).
    pub fn same_subnet_threshold(self) -> u64 {
        match self {
            v if v >= WindowsVersion::Ws2019 => 20,
            WindowsVersion::Ws2016 => 10,
            _ => 5,
        }
    }

    /// Returns this Windows release's default for `CrossSubnetThreshold` (`wsfc:W-HB-01`).
    pub fn cross_subnet_threshold(self) -> u64 {
        if self >= WindowsVersion::Ws2016 { 20 } else { 5 }
    }

    /// Whether the release has the defaults that the project windows_exporter captured from a 2022 cluster, in
    /// its folder `internal/headers/clusapi/testdata`. No such capture is known of 2019.
    fn has_defaults_of_2022(self) -> bool {
        self >= WindowsVersion::Ws2022
    }

    /// Returns this Windows release's default for `RestartPeriod` (`observed:O-025`, `O-027`).
    pub fn restart_period(self) -> Millis {
        Millis::minutes(if self.has_defaults_of_2022() { 10 } else { 15 })
    }

    /// Returns this Windows release's default for `RetryPeriodOnFailure`.
    pub fn retry_period_on_failure(self) -> Millis {
        Millis::minutes(if self.has_defaults_of_2022() { 10 } else { 60 })
    }

    /// Returns this Windows release's default for `ClusSvcHangTimeout`. Only 2022 is known to differ from the
    /// documentation.
    pub fn hang_timeout(self) -> Millis {
        Millis::seconds(if self == WindowsVersion::Ws2022 { 135 } else { 60 })
    }

    /// Returns this Windows release's default for `ClusSvcRegroupStageTimeout`.
    pub fn regroup_stage_timeout(self) -> Millis {
        Millis::seconds(if self == WindowsVersion::Ws2022 { 15 } else { 5 })
    }

    /// Returns this Windows release's default for `QuorumArbitrationTimeMax` (`wsfc:W-RG-07`).
    pub fn quorum_arbitration_time_max(self) -> Millis {
        Millis::seconds(if self == WindowsVersion::Ws2008 { 60 } else { 20 })
    }
}

impl fmt::Display for WindowsVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A release of SQL Server, ordered from oldest to newest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the variants are the release names")]
pub enum SqlVersion {
    Sql2005,
    Sql2008,
    Sql2008R2,
    Sql2012,
    Sql2014,
    Sql2016,
    Sql2017,
    Sql2019,
    Sql2022,
    Sql2025,
}

/// The SSIS service name, registry key and other strings of one SQL Server release.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SsisReleaseNames {
    /// The SQL Server release that this table row describes.
    pub version: SqlVersion,
    /// The name of the SQL Server release in estate files.
    pub name: &'static str,
    /// The release's version number in folder names and registry keys, such as `130`.
    pub number: &'static str,
    /// The short name of the SSIS service, such as `MsDtsServer130`.
    pub service_name: &'static str,
    /// The registry key that holds the path of the SSIS configuration file, relative to HKLM.
    pub configuration_key: &'static str,
    /// Whether this SQL Server release's SSIS registry key is only extrapolated from earlier releases. Its
    /// service name and other strings are confirmed.
    pub(crate) by_pattern: bool,
    /// The source of the SSIS service's events in the Application log, such as `SQLISService130`.
    pub(crate) event_source: &'static str,
}

macro_rules! literals {
    ($version:ident, $name:literal, $number:literal, $by_pattern:literal) => {
        SsisReleaseNames {
            version: SqlVersion::$version,
            name: $name,
            number: $number,
            service_name: concat!("MsDtsServer", $number),
            configuration_key: concat!(
                r"SOFTWARE\Microsoft\Microsoft SQL Server\",
                $number,
                r"\SSIS\ServiceConfigFile"
            ),
            by_pattern: $by_pattern,
            event_source: concat!("SQLISService", $number),
        }
    };
}

/// The SSIS names of every SQL Server release, oldest first.
pub const SSIS_RELEASE_NAMES: [SsisReleaseNames; 10] = [
    SsisReleaseNames {
        version: SqlVersion::Sql2005,
        name: "2005",
        number: "90",
        service_name: "MsDtsServer",
        configuration_key: r"SOFTWARE\Microsoft\MSDTS\ServiceConfigFile",
        by_pattern: false,
        event_source: "SQLISService",
    },
    literals!(Sql2008, "2008", "100", false),
    literals!(Sql2008R2, "2008 R2", "100", false),
    literals!(Sql2012, "2012", "110", false),
    literals!(Sql2014, "2014", "120", false),
    literals!(Sql2016, "2016", "130", false),
    literals!(Sql2017, "2017", "140", false),
    literals!(Sql2019, "2019", "150", false),
    literals!(Sql2022, "2022", "160", false),
    literals!(Sql2025, "2025", "170", true),
];

impl SqlVersion {
    /// Looks up a SQL Server release by name, ignoring case.
    pub fn named(name: &str) -> Option<Self> {
        SSIS_RELEASE_NAMES
            .iter()
            .find(|row| row.name.eq_ignore_ascii_case(name.trim()))
            .map(|row| row.version)
    }

    /// Returns the year in the name of the SQL Server release.
    pub fn year(self) -> u16 {
        self.ssis_names().name[..4].parse().expect("every name begins with a year")
    }

    /// Returns the SSIS service name, registry key and other strings of this release, from
    /// [`SSIS_RELEASE_NAMES`].
    pub fn ssis_names(self) -> &'static SsisReleaseNames {
        SSIS_RELEASE_NAMES.iter().find(|row| row.version == self).expect("every release has a row")
    }

    /// Returns the path of the SSIS configuration file that setup installs, with `%ProgramFiles%` expanded.
    pub fn default_configuration_file(self) -> String {
        format!(
            r"{PROGRAM_FILES}\Microsoft SQL Server\{}\DTS\Binn\MsDtsSrvr.ini.xml",
            self.ssis_names().number
        )
    }

    /// Returns the folder that the default store path `..\Packages` resolves to.
    pub fn default_packages_folder(self) -> String {
        format!(r"{PROGRAM_FILES}\Microsoft SQL Server\{}\DTS\Packages", self.ssis_names().number)
    }
}

/// The expansion of `%ProgramFiles%` on a node.
pub const PROGRAM_FILES: &str = r"C:\Program Files";

/// Returns the SQL Server releases whose SSIS service has this short name, ignoring case; 2008 and 2008 R2
/// share one.
pub fn ssis_versions_of_service(service_name: &str) -> impl Iterator<Item = SqlVersion> {
    let name = service_name.trim();
    let rows = SSIS_RELEASE_NAMES.iter().filter(|row| row.service_name.eq_ignore_ascii_case(name));
    Vec::from_iter(rows.map(|row| row.version)).into_iter()
}

impl fmt::Display for SqlVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.ssis_names().name)
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn literals_follow_the_number_of_the_release() {
        let row = SqlVersion::Sql2016.ssis_names();
        assert_eq!(row.service_name, "MsDtsServer130");
        assert_eq!(row.event_source, "SQLISService130");
        assert_eq!(SqlVersion::Sql2005.ssis_names().event_source, "SQLISService");
        assert_eq!(
            row.configuration_key,
            r"SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile"
        );
        assert_eq!(
            SqlVersion::Sql2005.ssis_names().configuration_key,
            r"SOFTWARE\Microsoft\MSDTS\ServiceConfigFile"
        );
    }

    #[test]
    fn the_unversioned_service_name_belongs_to_2005_alone() {
        assert_eq!(ssis_versions_of_service("msdtsserver").collect::<Vec<_>>(), [SqlVersion::Sql2005]);
        assert_eq!(ssis_versions_of_service("MsDtsServer100").count(), 2);
        assert_eq!(ssis_versions_of_service("MSSQLSERVER").count(), 0);
    }

    #[test]
    fn detection_follows_the_windows_release() {
        let thresholds: Vec<_> = WindowsVersion::ALL.iter().map(|(v, _)| v.same_subnet_threshold()).collect();
        assert_eq!(thresholds, [5, 5, 5, 5, 10, 20, 20, 20]);
    }
}
