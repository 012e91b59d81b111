//! The table of keys against what is not generated from it: the collector and the PowerShell module.

use callboard_tests::collector_fields::part_of;
use callboard_tests::fresh::read;
use callboard_validator::keys::{ExportSource, Key, KeyInfo};

/// The text from a marker to the next one of its kind.
fn section<'a>(text: &'a str, marker: &str, name: &str) -> &'a str {
    text.split(marker).find(|part| part.starts_with(&format!("{name} "))).unwrap_or_default()
}

fn names(text: &str, name: &str) -> bool {
    text.split(|c: char| !c.is_alphanumeric() && c != '-').any(|word| word.eq_ignore_ascii_case(name))
}

/// The rows that a text lacks without a reason, or has in spite of one.
fn disagreements(has: &dyn Fn(&KeyInfo, &str) -> bool, reason: fn(&KeyInfo) -> Option<&str>) -> Vec<String> {
    let rows = Key::ALL.iter().filter_map(|key| Some((key.row(), key.row().windows_name?)));
    let wrong = rows.filter(|(row, name)| has(row, name) == reason(row).is_some());
    wrong.map(|(row, name)| format!("{name} of {:?}", row.table)).collect()
}

#[test]
fn the_collector_asks_for_each_row_or_the_row_says_why_not() {
    let script = read("validator/import/src/collect.ps1");
    let asks = |row: &KeyInfo, name: &str| {
        row.export_source
            .and_then(part_of)
            .is_some_and(|part| names(section(&script, "Read-Part ", part), name))
    };
    let wrong = disagreements(&asks, |row| row.export_script_skip_reason);
    assert!(
        wrong.is_empty(),
        "collect.ps1 must name each of these, or its row needs `skipped_by_export_script`, but not both: {wrong:?}"
    );
}

#[test]
fn the_module_shows_each_row_or_the_row_says_why_not() {
    let module = |file: &str| read(&format!("cli/mock/modules/FailoverClusters/{file}"));
    let (types, cim) = (module("Types.cs"), module("Cim.cs"));
    let shows = |row: &KeyInfo, name: &str| {
        let class = match row.export_source {
            // The server lists them, which `key_laws` checks.
            Some(ExportSource::ResourceParameters) => return row.powershell_omission_reason.is_none(),
            Some(ExportSource::Volumes | ExportSource::Services) => return names(&cim, name),
            Some(ExportSource::Cluster) => "Cluster",
            Some(ExportSource::Quorum) => "ClusterQuorumSettings",
            Some(ExportSource::Nodes) => "ClusterNode",
            Some(ExportSource::Networks) => "ClusterNetwork",
            Some(ExportSource::Roles) => "ClusterGroup",
            Some(ExportSource::Resources) => "ClusterResource",
            Some(ExportSource::PreferredOwners | ExportSource::PossibleOwners) => "ClusterOwnerNodeList",
            Some(ExportSource::Dependencies) => "ClusterResourceDependency",
            Some(ExportSource::ResourceTypes) => "ClusterResourceType",
            _ => return false,
        };
        names(section(&types, "public partial class ", class), name)
    };
    let wrong = disagreements(&shows, |row| row.powershell_omission_reason);
    assert!(
        wrong.is_empty(),
        "Types.cs must have each of these, or its row needs `omitted_from_powershell`, but not both: {wrong:?}"
    );
}
