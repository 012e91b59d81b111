//! Detects and reads the formats that are about a chain of calls. Each has a row in the table of formats.

pub(super) mod answer;
mod auth_scheme;
pub(super) mod checks;
mod console;
pub(super) mod klist;
mod lookup;
mod pasted;
pub(crate) mod printed;
mod sqlcheck;
mod sqlcheck_findings;
mod table;

pub(crate) use auth_scheme::without_connections;

use callboard_check::source::SourceId;

use super::ChainPart;
use super::facts::Facts;
use super::measurement::CheckSite;
use crate::record::ParsedExport;

const SCHEMA: &str = "chain-facts/1";

/// The most objects in one file. A chain has a few dozen, and the merge compares each with the whole estate.
const MAX_OBJECTS: usize = 2_000;

pub(crate) fn has_calls(start: &str) -> bool {
    let is_list = |line: &str| {
        line.strip_prefix("call")
            .and_then(|rest| rest.trim_start().strip_prefix('='))
            .is_some_and(|rest| rest.trim_start().starts_with('['))
    };
    start.lines().any(|line| line.trim_start().starts_with("[[call]]") || is_list(line))
}

pub(crate) fn is_collected(start: &str) -> bool {
    // The script itself has the name too, behind a backtick.
    start.contains("\"chain-facts/") && !start.contains("`\"chain-facts/")
}

pub(crate) fn is_sqlcheck(start: &str) -> bool {
    start.contains("SQL Server Connectivity Check v")
}

pub(crate) fn is_klist(start: &str) -> bool {
    klist::has_marks(start) && klist::parse(start.split(['\r', '\n'])).is_some()
}

pub(crate) fn is_auth_scheme(start: &str) -> bool {
    let lines = if start.contains('\n') { start } else { &start.replace('\r', "\n") };
    !auth_scheme::parse(lines).is_empty()
}

pub(crate) fn read_description(_: SourceId, text: &str, export: &mut ParsedExport) -> Result<(), String> {
    export.format = "chain file";
    export.chain = Some(ChainPart::Description(text.to_owned()));
    Ok(())
}

pub(crate) fn read_collected(_: SourceId, text: &str, export: &mut ParsedExport) -> Result<(), String> {
    if !text.contains(&format!("\"{SCHEMA}\"")) {
        return Err(format!("it is not `{SCHEMA}`, so a later version of callboard must read it"));
    }
    // A mail or a chat puts text around it.
    let object = text.find('{').zip(text.rfind('}')).and_then(|(start, end)| text.get(start..=end));
    let facts: Facts = serde_json::from_str(object.unwrap_or(text)).map_err(|error| {
        let what = if error.is_eof() { "is cut off" } else { "is damaged" };
        format!("the file of collect-chain.ps1 {what} at line {}; copy it again", error.line())
    })?;
    keep(facts, "collect-chain.ps1", export)
}

pub(crate) fn read_sqlcheck(_: SourceId, text: &str, export: &mut ParsedExport) -> Result<(), String> {
    if text.matches("SQL Server Connectivity Check v").count() > 1 {
        return Err("it has several reports of SQLCHECK; save each as a file of its own".to_owned());
    }
    if !text.contains("End of Report") {
        export.findings.push((1, "the report is cut off, so its last table was not read".to_owned()));
    }
    keep(sqlcheck::parse(text)?, "SQLCHECK", export)
}

/// Reads the output of `klist`, of the `auth_scheme` query, or of both.
pub(crate) fn read_checks(_: SourceId, text: &str, export: &mut ParsedExport) -> Result<(), String> {
    let tickets = if is_klist(text) { text.lines().map(str::to_owned).collect() } else { Vec::new() };
    let format = if tickets.is_empty() { "auth_scheme query" } else { "klist" };
    keep(Facts { tickets, connections: auth_scheme::parse(text), ..Facts::default() }, format, export)
}

pub(crate) fn is_answer(start: &str) -> bool {
    !answer::find_outputs(start).is_empty()
}

pub(crate) fn read_answer(_: SourceId, text: &str, export: &mut ParsedExport) -> Result<(), String> {
    answer::parse(text)?.into_iter().try_for_each(|facts| keep(facts, "answer to a question of hop", export))
}

pub(crate) fn is_lookup(start: &str) -> bool {
    lookup::parse(start).is_some()
}

pub(crate) fn read_lookups(_: SourceId, text: &str, export: &mut ParsedExport) -> Result<(), String> {
    let lookups =
        lookup::parse(text).ok_or("it has the output of other commands too; save each as its own file")?;
    keep(Facts { lookups, ..Facts::default() }, "directory check", export)
}

fn keep(mut facts: Facts, format: &'static str, export: &mut ParsedExport) -> Result<(), String> {
    let health =
        facts.health.iter().filter_map(|line| printed::domain::health(pasted::split_field(line)?)).flatten();
    facts.measurements.extend(health.map(|reading| reading.at(CheckSite::Server, &facts.computer.name)));
    let counts = [
        facts.accounts.len(),
        facts.domains.len(),
        facts.trusts.len(),
        facts.services.as_ref().map_or(0, Vec::len),
        facts.sql_ports.len(),
        facts.calls.len(),
        facts.lookups.len(),
        facts.measurements.len(),
    ];
    if counts.iter().any(|count| *count > MAX_OBJECTS) {
        return Err(format!("it has more than {MAX_OBJECTS} accounts, domains, trusts or services"));
    }
    for gap in &facts.not_read {
        let what = if gap.subject.is_empty() { &gap.part } else { &gap.subject };
        export
            .findings
            .push((1, format!("`{what}` could not be read: {}", gap.reason.trim_end_matches('.'))));
    }
    export.format = format;
    match &mut export.chain {
        Some(ChainPart::Facts(earlier)) => earlier.push(facts),
        part => *part = Some(ChainPart::Facts(vec![facts])),
    }
    Ok(())
}
