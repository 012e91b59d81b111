//! Validates the registry key of a checkpoint, and compares it with the key that locates the SSIS
//! configuration file.

use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::version::{SSIS_RELEASE_NAMES, SqlVersion};

use super::registry::relative_to_hklm;
pub(crate) use crate::words::registry::key_relative_to_hklm as relative;

/// The name of the registry entry with the path of the SSIS configuration file, the only one that the collector reads.
pub const CONFIGURATION_VALUE: &str = "ServiceConfigFile";

/// How a checkpoint's registry key relates to the expected SSIS configuration key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum CheckpointKeyMatch {
    /// The checkpoint's registry key is the SSIS configuration key, or a parent of it.
    CoversSsisKey,
    /// The checkpoint's registry key is the SSIS configuration key except for doubled backslashes, as when it
    /// is copied from Markdown source.
    DoubledBackslashes,
    /// The registry key is the SSIS configuration key of another SQL Server release.
    OtherSqlRelease(SqlVersion),
    /// The registry key has nothing to do with SSIS.
    UnrelatedToSsis,
    /// The checkpoint's registry key looks like an SSIS key, but does not include the value with the path of
    /// the configuration file.
    MissesConfigurationPath,
    /// Windows would reject the registry key as a checkpoint, for the given reason.
    Invalid(&'static str),
}

/// Whether a checkpoint of `key` includes the registry key `expected`.
pub(crate) fn checkpoint_covers_key(key: &str, expected: &str) -> bool {
    matches!(
        classify_checkpoint_key(key, expected),
        CheckpointKeyMatch::CoversSsisKey | CheckpointKeyMatch::DoubledBackslashes
    )
}

/// Whether a registry value is the one that holds the path of a release's SSIS configuration file.
pub(crate) fn is_configuration_path_value(version: SqlVersion, key: &str, value_name: &str) -> bool {
    let entries = super::Survey::configuration_path_entries(version);
    entries
        .iter()
        .any(|(entry, name)| entry.eq_ignore_ascii_case(key) && name.eq_ignore_ascii_case(value_name))
}

/// Whether a registry key looks like an SSIS configuration key, even a misspelled one.
pub fn looks_like_ssis_key(key: &str) -> bool {
    key.to_lowercase()
        .split('\\')
        .any(|part| part == "ssis" || part == "msdts" || part.starts_with("serviceconfig"))
}

/// The registry key of SQL Server's Extensible Key Management. It is created by hand, and matters even
/// without values.
pub(crate) const CRYPTO_PROVIDER_KEY: &str = r"SOFTWARE\Microsoft\SQL Server Cryptographic Provider";
pub(crate) const SERVICES_KEY: &str = r"SYSTEM\CurrentControlSet\Services\";

/// Lists the keys below which rules look for the settings of SQL Server, of SSIS and of `services`, and those that
/// `checkpoints` save, as they are written or once they are corrected.
pub fn keys_with_settings<'a>(
    services: impl Iterator<Item = &'a str>,
    checkpoints: impl Iterator<Item = &'a str>,
) -> Vec<String> {
    let mut keys = vec![CRYPTO_PROVIDER_KEY.to_owned()];
    for software in ["SOFTWARE", r"SOFTWARE\Wow6432Node"] {
        keys.extend(
            ["Microsoft SQL Server", "MSSQLSERVER"].map(|key| format!(r"{software}\Microsoft\{key}")),
        );
    }

    let to_key = |service: &str| format!(r"{SERVICES_KEY}{}\Parameters", service.trim());
    keys.extend(services.map(to_key));
    keys.extend(SSIS_RELEASE_NAMES.iter().map(|release| to_key(release.service_name)));
    keys.extend(checkpoints.flat_map(|key| [normalize_checkpoint_key(key), relative(key)]));
    keys
}

/// Returns the reason why Windows would reject a key as a checkpoint, if it would (`wsfc:W-CHK-01`).
pub(crate) fn checkpoint_rejection_reason(key: &str) -> Option<&'static str> {
    let trimmed = key.trim();
    const NON_HKLM_HIVES: [&str; 8] =
        ["hkcu", "hkcr", "hku", "hkcc", "hkey_current_user", "hkey_users", "hkey_classes_root", "computer"];
    if trimmed.is_empty() {
        return Some("is empty");
    }
    if relative_to_hklm(trimmed.trim_start_matches('\\')).is_some()
        || trimmed.to_lowercase().starts_with("hklm:")
    {
        return Some("begins with the hive, but must be relative to HKEY_LOCAL_MACHINE");
    }
    let first = trimmed.split(['\\', ':']).next().unwrap_or_default().to_lowercase();
    if NON_HKLM_HIVES.contains(&first.as_str()) || first == "registry" && trimmed.contains("::") {
        return Some("begins with a hive, but must be below HKEY_LOCAL_MACHINE and relative to it");
    }
    trimmed.starts_with('\\').then_some("begins with a backslash, which Windows rejects")
}

/// Returns the form in which all spellings of one registry key are equal.
pub(crate) fn normalize_key(key: &str) -> String {
    relative(key).to_lowercase()
}

pub(crate) fn classify_checkpoint_key(key: &str, expected: &str) -> CheckpointKeyMatch {
    if let Some(why) = checkpoint_rejection_reason(key) {
        return CheckpointKeyMatch::Invalid(why);
    }
    let trimmed = key.trim().trim_end_matches('\\');
    let single = collapse_backslashes(trimmed);
    if is_at_or_below(expected, &single) && !single.is_empty() {
        return if single == trimmed {
            CheckpointKeyMatch::CoversSsisKey
        } else {
            CheckpointKeyMatch::DoubledBackslashes
        };
    }
    if let Some(row) =
        SSIS_RELEASE_NAMES.iter().find(|row| row.configuration_key.eq_ignore_ascii_case(&single))
    {
        return CheckpointKeyMatch::OtherSqlRelease(row.version);
    }
    if looks_like_ssis_key(&single) {
        return CheckpointKeyMatch::MissesConfigurationPath;
    }
    CheckpointKeyMatch::UnrelatedToSsis
}

/// Normalizes a checkpoint key: lower case, single backslashes, and no trailing backslash.
pub(crate) fn normalize_checkpoint_key(key: &str) -> String {
    collapse_backslashes(key.trim().trim_end_matches('\\')).to_ascii_lowercase()
}

/// Collapses repeated backslashes in a registry key.
pub(crate) fn collapse_backslashes(key: &str) -> String {
    let mut single = key.to_owned();
    while single.contains(r"\\") {
        single = single.replace(r"\\", r"\");
    }
    single
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    const CONFIGURATION_KEY: &str = r"SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile";

    #[test]
    fn checkpoint_keys_are_classified() {
        assert_eq!(
            classify_checkpoint_key(CONFIGURATION_KEY, CONFIGURATION_KEY),
            CheckpointKeyMatch::CoversSsisKey
        );
        assert_eq!(
            classify_checkpoint_key(&CONFIGURATION_KEY.to_lowercase(), CONFIGURATION_KEY),
            CheckpointKeyMatch::CoversSsisKey
        );
        assert_eq!(
            classify_checkpoint_key(r"SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS", CONFIGURATION_KEY),
            CheckpointKeyMatch::CoversSsisKey,
            "a parent covers it"
        );
        assert_eq!(
            classify_checkpoint_key(&CONFIGURATION_KEY.replace('\\', r"\\"), CONFIGURATION_KEY),
            CheckpointKeyMatch::DoubledBackslashes
        );
        assert_eq!(
            classify_checkpoint_key(&CONFIGURATION_KEY.replace("130", "100"), CONFIGURATION_KEY),
            CheckpointKeyMatch::OtherSqlRelease(SqlVersion::Sql2008)
        );
        assert_eq!(
            classify_checkpoint_key(r"SOFTWARE\Contoso\Assistant", CONFIGURATION_KEY),
            CheckpointKeyMatch::UnrelatedToSsis
        );
        for wrong in [
            format!(r"HKEY_LOCAL_MACHINE\{CONFIGURATION_KEY}"),
            format!(r"hklm\{CONFIGURATION_KEY}"),
            format!(r"HKLM:\{CONFIGURATION_KEY}"),
            format!(r"\{CONFIGURATION_KEY}"),
            CONFIGURATION_KEY.replace("ServiceConfigFile", "ServiceConfig"),
        ] {
            assert!(
                matches!(
                    classify_checkpoint_key(&wrong, CONFIGURATION_KEY),
                    CheckpointKeyMatch::Invalid(_) | CheckpointKeyMatch::MissesConfigurationPath
                ),
                "{wrong}"
            );
            assert!(!checkpoint_covers_key(&wrong, CONFIGURATION_KEY));
        }
    }
}
