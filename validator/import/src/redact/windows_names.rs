//! The allowlist of standard Windows and SQL Server names. They identify nobody, and rules depend on them.

use std::collections::HashSet;
use std::sync::LazyLock;

use callboard_check::words::accounts::{
    ACCOUNTS_OF_WINDOWS_ITSELF, BUILT_IN_ACCOUNTS, BUILT_IN_DOMAINS, DOMAIN_USERS_NAMES,
};
use callboard_check::words::names::folded;
use callboard_check::words::resource_types::{
    AVAILABLE_STORAGE_NAMES, OTHER_TYPE_NAMES, RESOURCE_TYPES, ResourceType,
};
use callboard_sim::delegation::s4u2self::AUTHORIZATION_ACCESS_GROUP;
use callboard_sim::model::availability_group::SSISDB;
use callboard_sim::model::service::TELEMETRY_SERVICES;
use callboard_sim::model::version::SSIS_RELEASE_NAMES;

use super::pieces::NAME_SEPARATORS;

#[rustfmt::skip]
const STANDARD_CLUSTER_OBJECT_NAMES: &[&str] = &[
    "Cluster Group", "Clustergruppe", "Groupe du cluster", "Cluster Name", "Cluster IP Address", "Storage Qos Resource",
    "SQL Server CEIP", "Analysis Services", "ClusterPerformanceHistory",
];

#[rustfmt::skip]
const STANDARD_SERVICE_NAMES: &[&str] = &[
    "ClusSvc", "MSSQL", "MSSQLSERVER", "SQLAgent", "SQLSERVERAGENT", "SQLBrowser", "MSOLAP",
    "MSSQLServerOLAPService", "MSSQLSvc", "RestrictedKrbHost", "MSServerCluster", "MSClusterVirtualServer", "TERMSRV", "WSMAN",
    "MSServerClusterMgmtAPI", "Integration Services", "SQL Server Integration Services", "MSDB", "File System", "local", "localhost",
    "MSOLAPSvc", "MSOLAPDisco",
];

const STANDARD_ACCOUNT_NAMES: &[&str] = &[
    "NT SERVICE",
    "Protected Users",
    "Other Organization",
    "Domain Admins",
    "Domain Computers",
    "ANONYMOUS LOGON",
    "IIS APPPOOL",
    "ApplicationPoolIdentity",
    "APPLICATION PACKAGE AUTHORITY",
];

#[rustfmt::skip]
const STANDARD_PATH_COMPONENTS: &[&str] = &[
    "Program Files", "x86", "ProgramFiles", "ProgramW6432", "ProgramData", "SystemDrive", "SystemRoot", "Windows", "System32",
    "ClusterStorage", "DTS", "Binn", "Packages", "MsDtsSrvr", "ini", "xml", "exe", "txt", "dtsx", "?",
];

#[rustfmt::skip]
const STANDARD_REGISTRY_NAMES: &[&str] = &[
    "HKEY_LOCAL_MACHINE", "HKEY_CURRENT_USER", "HKEY_USERS", "HKEY_CLASSES_ROOT", "HKLM", "HKCU", "HKU", "HKCR", "HKCC",
    "Computer", "Registry", "Wow6432Node", "CurrentControlSet", "CurrentVersion", "Services", "Parameters", "Setup", "DTSPath",
    "Default", "ServiceConfig", "ServiceConfigurationFile", "MSSQL10_50", "Providers", "SuperSocketNetLib", "LoginMode",
    "TcpPort", "AllowInProcess", "uptime_pid", "uptime_time_utc", "SQL Server Cryptographic Provider",
    "Instance Names", "SQL", "Cluster", "ClusterName",
];

/// Prefixes of names that Windows numbers automatically, such as `Cluster Disk 3`.
const AUTO_NUMBERED_NAME_PREFIXES: [&str; 8] = [
    "ssistelemetry",
    "cluster disk ",
    "cluster network ",
    "cluster pool ",
    "sql ip address ",
    "volume",
    "msdtsserver",
    "sql server integration services ",
];

/// Names whose misspellings are kept, because rules report them.
const OFTEN_MISTYPED_NAMES: [&str; 3] = ["ServiceConfigFile", "Microsoft SQL Server", "MsDtsSrvr"];

static STANDARD_NAMES: LazyLock<HashSet<String>> = LazyLock::new(|| {
    let mut names = [
        STANDARD_CLUSTER_OBJECT_NAMES,
        STANDARD_SERVICE_NAMES,
        STANDARD_ACCOUNT_NAMES,
        STANDARD_PATH_COMPONENTS,
        STANDARD_REGISTRY_NAMES,
        OTHER_TYPE_NAMES,
        &AVAILABLE_STORAGE_NAMES,
        &TELEMETRY_SERVICES,
        &ACCOUNTS_OF_WINDOWS_ITSELF,
        &[SSISDB, AUTHORIZATION_ACCESS_GROUP],
    ]
    .concat();
    names.extend(RESOURCE_TYPES.iter().flat_map(|row| row.synonyms.iter().chain([&row.name])));
    names.extend(
        SSIS_RELEASE_NAMES.iter().flat_map(|row| [row.number, row.service_name, row.configuration_key]),
    );
    let accounts = [&BUILT_IN_ACCOUNTS.concat()[..], &BUILT_IN_DOMAINS, &DOMAIN_USERS_NAMES].concat();
    let pieces = names.iter().chain(&accounts).flat_map(|name| name.split(NAME_SEPARATORS)).map(folded);
    pieces.chain(accounts.iter().map(|name| folded(name).replace(' ', ""))).collect()
});

/// Whether a part of a text is a standard Windows or SQL Server name.
pub(super) fn is_standard_name_part(piece: &str) -> bool {
    let piece = folded(piece);
    let is_count = |digits: &str| digits.len() <= 3 && digits.parse::<u16>().is_ok();
    STANDARD_NAMES.contains(&piece)
        || AUTO_NUMBERED_NAME_PREFIXES.iter().any(|start| piece.strip_prefix(start).is_some_and(is_count))
        || ["s-1-5-32-", "s-1-5-", "s-1-3-"].iter().any(|sid| piece.strip_prefix(sid).is_some_and(is_count))
        || OFTEN_MISTYPED_NAMES.iter().any(|name| is_typo_of(&piece, name))
        || SSIS_RELEASE_NAMES.iter().any(|row| is_typo_of(&piece, row.service_name))
}

/// Whether a text is a known resource type with at most one typo.
pub(super) fn resembles_resource_type(piece: &str) -> bool {
    ResourceType::NAMED.iter().any(|(_, name)| is_typo_of(piece, name))
}

/// Whether `written` differs from `known` by at most one typo, which is too little to reveal a name.
pub(super) fn is_typo_of(written: &str, known: &str) -> bool {
    let is_same = |(a, b): &(&u8, &u8)| a.eq_ignore_ascii_case(b);
    let (written, known) = (written.as_bytes(), known.as_bytes());
    let start = written.iter().zip(known).take_while(is_same).count();
    let (written, known) = (&written[start..], &known[start..]);
    let end = written.iter().rev().zip(known.iter().rev()).take_while(is_same).count();
    match (&written[..written.len() - end], &known[..known.len() - end]) {
        ([] | [b' ' | b'-' | b'_' | b'0'..=b'9' | b'a'..=b'z' | b'A'..=b'Z'], [] | [_]) => true,
        ([first, second], known) => [*second, *first].eq_ignore_ascii_case(known),
        _ => false,
    }
}
