//! Puts `weekly.ps1` together. It talks to SQL Server with the collector's own code.

use callboard_validator::import::EXPORT_SCRIPT_TEXT;

const TEMPLATE: &str = include_str!("../../powershell/weekly.ps1");

/// The definitions that it takes from the collector: the start of the first line, and the last line.
const SHARED: [(&str, &str); 4] = [
    ("filter Select-Text(", "}"),
    ("function Read-Result(", "}"),
    ("function Read-Instance(", "}"),
    ("$Query = @'", "'@"),
];

pub(super) fn render() -> String {
    let mut lines = Vec::new();
    for (first, last) in SHARED {
        let rest = EXPORT_SCRIPT_TEXT.lines().skip_while(|line| !line.starts_with(first));
        lines.extend(rest.take_while(|line| *line != last).chain([last]));
    }
    TEMPLATE
        .replace("#RELEASE#", env!("CARGO_PKG_VERSION"))
        .replace("#SHARED#", &lines.join("\n").replace("collect.ps1", "weekly.ps1"))
}
