//! Imports the facts about a chain of calls, and merges them into the user's chain file.
//!
//! `read` turns each format into [`facts::Facts`], and `write` sets the estate keys that they decide. Unlike
//! the import of a cluster, a fact replaces what the user wrote: that was a belief about the same thing.

mod facts;
mod measurement;
pub(super) mod read;
mod write;

use std::collections::BTreeSet;

use callboard_check::source::files::MemoryFiles;
use callboard_check::source::text::{decode, encode};
use toml_edit::DocumentMut;

pub use measurement::CheckSite;
pub use read::answer::ChainQuestion;
pub use read::checks::{CheckOutput, CheckResult, describe_check};
pub use read::printed::{site_of_check, why_checks_prove_nothing};
pub use write::OTHER_ACCOUNT as UNNAMED_HOLDER;

use super::folder::OutputFolderReader;
use super::notes::Notes;
use super::record::ParsedExport;
use super::{ESTATE_FILE_NAME, ImportError, Imported, update};
use facts::Facts;

/// The copy of the chain file that was imported last, by which the next import sees what changed in it.
const CHAIN_STATE_FILE_NAME: &str = "last-chain.state";

/// The content of an input file that is about a chain of calls.
#[derive(Debug, Clone)]
pub(super) enum ChainPart {
    /// The text of the user's estate with clients, services and calls.
    Description(String),
    /// One item for each output in the file.
    Facts(Vec<Facts>),
}

/// Imports the files about a chain, and has `import_others` import all other files before them.
pub(super) fn import(
    mut exports: Vec<ParsedExport>,
    mut notes: Notes,
    read_output_file: OutputFolderReader<'_>,
    import_others: impl FnOnce(Vec<ParsedExport>, Notes, OutputFolderReader<'_>) -> Result<Imported, ImportError>,
) -> Result<Imported, ImportError> {
    let beside_accounts = adopt_checks(&mut exports, read_output_file)?;
    let (own, others): (Vec<_>, Vec<_>) = exports.into_iter().partition(|export| export.chain.is_some());
    if own.is_empty() && beside_accounts.is_empty() {
        return import_others(others, notes, read_output_file);
    }
    let formats: Vec<_> = own.iter().map(|export| (export.name.clone(), export.format)).collect();
    let (mut described, mut facts) = (MemoryFiles::default(), Vec::new());
    for export in own {
        for (_, text) in export.findings {
            notes.push_unreliable_data_finding(&export.name, text);
        }
        match export.chain {
            Some(ChainPart::Facts(read)) => {
                facts.extend(read.into_iter().map(|one| (export.name.clone(), one)));
            }
            Some(ChainPart::Description(_)) if !described.0.is_empty() => {
                return Err(ImportError::Refused(
                    "two estates or chain files are named; import one at a time".into(),
                ));
            }
            Some(ChainPart::Description(text)) => {
                described = merge_description(&export.name, &text, read_output_file, &mut notes)
                    .map_err(ImportError::Refused)?;
            }
            None => {}
        }
    }
    let read = |name: &str| {
        described.0.get(name).map_or_else(|| read_output_file(name), |new| Ok(Some(new.clone())))
    };
    let mut imported = if others.iter().any(|export| export.has_known_format) {
        import_others(others, notes, &read)?
    } else if facts.is_empty() {
        let name = formats.first().map_or(ESTATE_FILE_NAME, |(name, _)| name);
        let lack = others.first().map_or_else(
            || "no file has facts about it".to_owned(),
            |other| format!("`{}` is {}", other.name, other.format),
        );
        return Err(ImportError::Refused(format!(
            "`{name}` describes a chain, but {lack}; `callboard hop {name} --collector` prints a script that reads the facts"
        )));
    } else {
        without_exports(others, notes)
    };
    imported.formats.splice(0..0, formats);
    for (name, bytes) in &described.0 {
        imported.files.0.entry(name.clone()).or_insert_with(|| bytes.clone());
    }
    let is_about_chain = !facts.is_empty();
    facts.extend(beside_accounts);
    if !facts.is_empty() {
        facts.sort_by(|(_, one), (_, other)| one.computer.time.cmp(&other.computer.time));
        add_facts(&mut imported, &facts, &read).map_err(ImportError::Refused)?;
    }
    imported.chain.take_if(|summary| !is_about_chain && summary.failed_checks.is_empty());
    Ok(imported)
}

/// Makes the outputs of checks count, if there is a chain. Returns those that share their file with accounts.
fn adopt_checks(
    exports: &mut [ParsedExport],
    read_output_file: OutputFolderReader<'_>,
) -> Result<Vec<(String, Facts)>, ImportError> {
    let mut beside_accounts = Vec::new();
    let describes_calls = |export: &ParsedExport| matches!(&export.chain, Some(ChainPart::Description(text)) if read::has_calls(text));
    let folder_has_calls = || {
        let estate = read_output_file(ESTATE_FILE_NAME).ok().flatten().and_then(|bytes| decode(bytes).ok());
        estate.is_some_and(|file| read::has_calls(&file.text))
    };
    if exports.iter().all(|export| export.checks.is_none())
        || !exports.iter().any(describes_calls) && !folder_has_calls()
    {
        return Ok(beside_accounts);
    }
    let is_only_file = exports.iter().filter(|export| !describes_calls(export)).count() == 1;
    for export in exports {
        let Some(checks) = export.checks.take() else { continue };
        if checks.are_all {
            let name = export.name.clone();
            if !checks.has_facts() && is_only_file {
                return Err(ImportError::Unreadable(name, checks.failures[0].clone()));
            }
            let format =
                if checks.facts.measurements.is_empty() { "directory check" } else { "check of hop" };
            *export = ParsedExport {
                name,
                format,
                has_known_format: true,
                chain: Some(ChainPart::Facts(Vec::new())),
                ..ParsedExport::default()
            };
        }
        export.findings.extend(checks.failures.into_iter().map(|failure| (1, failure)));
        match &mut export.chain {
            Some(ChainPart::Facts(others)) => others.push(checks.facts),
            Some(ChainPart::Description(_)) => {}
            None => beside_accounts.push((export.name.clone(), checks.facts)),
        }
    }
    Ok(beside_accounts)
}

/// The result of an import whose other files, if any, are of no known format.
fn without_exports(others: Vec<ParsedExport>, mut notes: Notes) -> Imported {
    for export in &others {
        for (_, text) in &export.findings {
            notes.push_unreliable_data_finding(&export.name, text.clone());
        }
    }
    Imported {
        files: MemoryFiles::default(),
        scenarios: BTreeSet::new(),
        cluster: None,
        node_names: Vec::new(),
        counts: [0; 4],
        built_in_groups: 0,
        formats: others.into_iter().map(|export| (export.name, export.format)).collect(),
        unknown: BTreeSet::new(),
        notes,
        is_recognized: true,
        has_only_accounts: true,
        chain: None,
    }
}

/// Makes the chain file the folder's estate. If the folder has one, applies what has changed in the chain
/// file since the last import.
fn merge_description(
    name: &str,
    text: &str,
    read_output_file: OutputFolderReader<'_>,
    notes: &mut Notes,
) -> Result<MemoryFiles, String> {
    let text = text.replace("\r\n", "\n");
    parse(name, &text)?;
    let mut files = MemoryFiles::default();
    let estate = match read_output_file(ESTATE_FILE_NAME)? {
        None => text.clone().into_bytes(),
        Some(bytes) => {
            let last = read_output_file(CHAIN_STATE_FILE_NAME)?.unwrap_or_default();
            let last = String::from_utf8_lossy(&last).replace("\r\n", "\n");
            let merge = |present: &str| {
                let (merged, conflicts) = update::merge_three_way(&last, present, &text)
                    .ok_or_else(|| format!("`{ESTATE_FILE_NAME}` is not valid TOML; correct it first"))?;
                for conflict in conflicts {
                    let message = conflict.describe("this file");
                    notes.push_finding(name, format!("in {ESTATE_FILE_NAME}, {message}"));
                }
                Ok(merged)
            };
            if last == text { bytes } else { rewrite(bytes, merge)? }
        }
    };
    files.0.insert(ESTATE_FILE_NAME.to_owned(), estate);
    files.0.insert(CHAIN_STATE_FILE_NAME.to_owned(), text.into_bytes());
    Ok(files)
}

fn add_facts(
    imported: &mut Imported,
    facts: &[(String, Facts)],
    read_output_file: OutputFolderReader<'_>,
) -> Result<(), String> {
    let generated = &imported.files.0;
    let read =
        |name: &str| generated.get(name).map_or_else(|| read_output_file(name), |new| Ok(Some(new.clone())));
    let mut summary = ChainSummary::default();
    let estate = rewrite(read(ESTATE_FILE_NAME)?.unwrap_or_default(), |text| {
        let mut document = parse(ESTATE_FILE_NAME, text)?;
        summary = write::write_facts(&mut document, facts, &read, &mut imported.notes);
        Ok(document.to_string())
    })?;
    if estate.is_empty() {
        return Err(
            "the files say nothing without a chain; name the file with your client, services and calls too. `callboard explain FILE` says what klist or a query shows"
                .into(),
        );
    }
    imported.files.0.insert(ESTATE_FILE_NAME.to_owned(), estate);
    imported.chain = Some(summary);
    Ok(())
}

/// What an import has learned about a chain of calls.
#[derive(Debug, Clone, Default)]
pub struct ChainSummary {
    /// The number of accounts that were read.
    pub accounts: usize,
    /// The number of other estate keys that the files decide.
    pub settings: usize,
    /// Whether the estate has calls.
    pub has_calls: bool,
    /// The computers of the chain on which the collector would read what the estate still leaves out.
    pub unread_computers: Vec<String>,
    /// The checks that have failed, each as a clause.
    pub failed_checks: Vec<String>,
}

fn parse(name: &str, text: &str) -> Result<DocumentMut, String> {
    text.parse().map_err(|_| format!("`{name}` is not valid TOML; `callboard validate` shows where"))
}

/// Changes the text of the folder's estate, and keeps its encoding and line ends.
fn rewrite(bytes: Vec<u8>, change: impl FnOnce(&str) -> Result<String, String>) -> Result<Vec<u8>, String> {
    let file = decode(bytes).map_err(|why| format!("`{ESTATE_FILE_NAME}`: {why}"))?;
    let text = change(&file.text.replace("\r\n", "\n"))?;
    Ok(encode(&if file.text.contains("\r\n") { text.replace('\n', "\r\n") } else { text }, file.encoding))
}
