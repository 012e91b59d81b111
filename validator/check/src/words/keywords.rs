//! Parses keywords, booleans and integers, ignoring case and punctuation.

use callboard_sim::model::spelling;

use super::names::strip_prefix_ignore_case;

/// Whether two keywords are equal apart from case and punctuation, like `FullControl` and `FULL_CONTROL`.
/// Numbers must match exactly.
pub fn same_word(a: &str, b: &str) -> bool {
    spelling::same_word(a, b)
}

/// Finds the keyword in `words` that matches `written`, ignoring case and punctuation.
pub fn find_keyword<'a>(written: &str, words: &[&'a str]) -> Option<&'a str> {
    spelling::find_keyword(written, words)
}

/// Groups of equivalent keywords. The first of each group is the canonical one.
pub type Synonyms = &'static [&'static [&'static str]];

/// Returns the canonical keyword for any of its synonyms.
pub fn canonical_keyword(written: &str, synonyms: Synonyms) -> Option<&'static str> {
    spelling::canonical_keyword(written, synonyms)
}

/// Parses a boolean such as `true`, `1`, `yes`, `off` or `disabled`.
pub fn parse_bool(written: &str) -> Option<bool> {
    const BOOLEAN_WORDS: Synonyms =
        &[&["true", "1", "yes", "y", "on", "enabled"], &["false", "0", "no", "n", "off", "disabled"]];
    canonical_keyword(written, BOOLEAN_WORDS).map(|word| word == "true")
}

/// Parses an integer, also as the registry editor and `cluster.exe` show it: `0x00000005 (5)`, `5 (0x5)`.
pub fn number(written: &str) -> Option<i64> {
    let parse = |text: &str| match strip_prefix_ignore_case(text.trim(), "0x") {
        Some(digits) => i64::from_str_radix(digits, 16).ok(),
        None => text.trim().parse().ok(),
    };
    match written.trim().strip_suffix(')').and_then(|both| both.split_once('(')) {
        Some((first, again)) => parse(first).filter(|first| parse(again) == Some(*first)),
        None => parse(written),
    }
}

/// Converts a Windows property name to an estate key: `FailoverThreshold` becomes `failover-threshold`.
pub fn property_to_key(property: &str) -> String {
    let mut key = String::new();
    let mut follows_small_letter = false;
    for character in property.trim().chars() {
        if character.is_ascii_uppercase() && follows_small_letter {
            key.push('-');
        }
        follows_small_letter = character.is_ascii_lowercase();
        key.push(if matches!(character, '_' | ' ') { '-' } else { character.to_ascii_lowercase() });
    }
    key
}

/// The names of service start types in `services.msc`, `sc qc`, `sc config`, WMI and the registry.
pub(crate) const START_TYPES: Synonyms = &[
    &[
        "Automatic",
        "Auto",
        "AUTO_START",
        "2",
        "2 AUTO_START",
        "SERVICE_AUTO_START",
        "Automatic (Delayed Start)",
        "Automatic (Delayed)",
        "Automatic (Trigger Start)",
        "AUTO_START (DELAYED)",
        "2 AUTO_START (DELAYED)",
        "delayed-auto",
    ],
    &[
        "Manual",
        "demand",
        "DEMAND_START",
        "3",
        "3 DEMAND_START",
        "SERVICE_DEMAND_START",
        "Manual (Trigger Start)",
    ],
    &["Disabled", "4", "4 DISABLED", "SERVICE_DISABLED"],
];

/// The names of cluster network roles in `Get-ClusterNetwork` and Failover Cluster Manager.
pub(crate) const NETWORK_ROLES: Synonyms = &[
    &["0", "None", "Disabled"],
    &["1", "Cluster", "Cluster Only", "Internal", "InternalUse"],
    &["3", "ClusterAndClient", "InternalAndClient", "Enabled"],
];

/// The names of folder rights in Explorer, `Get-Acl` and `icacls`.
pub const RIGHTS: Synonyms = &[
    &["Full Control", "Full", "F"],
    &["Modify", "Change", "M"],
    &[READ_AND_EXECUTE, "ReadAndExecute", "RX"],
    &["List Folders", "List Folder", "List Folder Contents", "ListDirectory"],
    &["Read", "R"],
    &["Write", "W"],
];

/// The folder right that includes Read and List Folders.
pub const READ_AND_EXECUTE: &str = "Read & Execute";

/// The names for the values 0, 1 and 2 of the resource property RestartAction.
pub(crate) const RESTART_ACTIONS: Synonyms = &[
    &["DontRestart", "DoNotRestart", "ClusterResourceDontRestart"],
    &["RestartNoNotify", "ClusterResourceRestartNoNotify"],
    &["RestartNotify", "ClusterResourceRestartNotify"],
];

/// The names for the values 0 and 1 of the role property AutoFailbackType.
pub(crate) const FAILBACK_TYPES: Synonyms = &[
    &["Prevent", "Prevent failback", "ClusterGroupPreventFailback", "false", "no"],
    &["Allow", "Allow failback", "ClusterGroupAllowFailback", "true", "yes"],
];

/// The names of quorum types in `Get-ClusterQuorum`, `Set-ClusterQuorum` and the quorum wizard.
pub(crate) const QUORUM_TYPES: Synonyms = &[
    &["NodeMajority", "NoWitness"],
    &["NodeAndDiskMajority", "DiskWitness"],
    &["NodeAndFileShareMajority", "FileShareWitness"],
    &["NodeAndCloudMajority", "CloudWitness"],
    &["Majority"],
    &["DiskOnly", "No Majority: Disk Only"],
];
