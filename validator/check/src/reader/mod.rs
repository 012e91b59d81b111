//! Loads input files by name: decodes and parses them, and reports their errors as findings.

mod document;
mod misplaced;
pub(crate) mod names;
pub mod recognition;
pub mod size;

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;

use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::registry_export::{self, RegistryExport};
use crate::artefact::registry_values::{RegistryValues, values};
use crate::artefact::{Problem, ProblemClass, text};
use crate::document::estate::EstateDocument;
use crate::finding::ledger::FindingCollector;
use crate::finding::{Finding, NotChecked, Severity, codes};
use crate::source::files::{FileNameOrigin, Files, MAX_FILE_SIZE};
use crate::source::input::{self, FileFormat, ReadError};
use crate::source::today::Today;
use crate::source::{Located, Place, SourceId, Sources};
use crate::syntax::Complaint;
use crate::syntax::decode::decode;
use crate::syntax::misspelled::Misread;
use crate::syntax::tree::{self, Tree};

/// The maximum total input of one validation, in bytes. Formats with a higher size limit count proportionally
/// less.
const MAX_TOTAL_BYTES: usize = 4 * MAX_FILE_SIZE;

/// Loads and caches the files of one validation, and collects its findings.
pub struct Reader<'a> {
    files: &'a dyn Files,
    /// The files that were loaded so far.
    pub sources: Sources,
    /// The findings that were reported so far.
    pub(crate) findings: FindingCollector,
    /// The validation rules that were skipped so far.
    pub(crate) not_checked: Vec<NotChecked>,
    /// The day that the user has named, in place of that of the files. It decides whether an acknowledgment has expired.
    pub today: Option<Date>,
    loaded_files: BTreeMap<String, Option<SourceId>>,
    registry_cache: BTreeMap<String, Option<RegistryValues>>,
    remaining_input_bytes: usize,
    keys_with_invalid_values: BTreeSet<&'static str>,
    pub(crate) misread: Misread,
    /// The source locations of the TOML tables that have a `file` or `folder` key. They are recorded because
    /// an empty list looks like a missing one after deserialization.
    pub(crate) tables_with_file_lists: BTreeSet<Place>,
    ssis_configuration_cache: BTreeMap<String, Option<ConfigurationFile>>,
}

impl<'a> Reader<'a> {
    /// Creates a reader that loads from `files`.
    pub fn new(files: &'a dyn Files) -> Self {
        Reader {
            files,
            sources: Sources::default(),
            findings: FindingCollector::default(),
            not_checked: Vec::new(),
            today: None,
            loaded_files: BTreeMap::new(),
            registry_cache: BTreeMap::new(),
            remaining_input_bytes: MAX_TOTAL_BYTES,
            keys_with_invalid_values: BTreeSet::new(),
            misread: Misread::default(),
            tables_with_file_lists: BTreeSet::new(),
            ssis_configuration_cache: BTreeMap::new(),
        }
    }

    pub(crate) fn present_day(&self) -> Option<Today> {
        self.today.map(Today::Stated).or(self.files.today())
    }

    /// Returns a copy for a trial whose findings are not to be kept.
    pub(crate) fn fork(&self) -> Reader<'a> {
        self.continue_with(self.files)
    }

    /// Returns a copy of this reader that loads any further file from `files`.
    pub(crate) fn continue_with<'b>(&self, files: &'b dyn Files) -> Reader<'b> {
        Reader {
            files,
            sources: self.sources.clone(),
            findings: self.findings.clone(),
            not_checked: self.not_checked.clone(),
            today: self.today,
            loaded_files: self.loaded_files.clone(),
            registry_cache: self.registry_cache.clone(),
            remaining_input_bytes: self.remaining_input_bytes,
            keys_with_invalid_values: self.keys_with_invalid_values.clone(),
            misread: self.misread.clone(),
            tables_with_file_lists: self.tables_with_file_lists.clone(),
            ssis_configuration_cache: self.ssis_configuration_cache.clone(),
        }
    }

    /// Reports a problem in an input file under the syntax rule `code`, such as `SYN003`. Returns the
    /// finding, so that help can be added.
    pub(crate) fn report(
        &mut self,
        code: &str,
        object: impl Into<String>,
        place: impl Into<Option<Place>>,
        message: impl Into<String>,
    ) -> &mut Finding {
        self.findings.push(Finding::with_defaults(
            codes::syntax_rule_defaults(code),
            object.into(),
            place.into(),
            message.into(),
        ))
    }

    /// Reports syntax and type errors as findings.
    pub(crate) fn report_complaints(&mut self, complaints: Vec<Complaint>) {
        for complaint in complaints {
            let name = self.sources.get(complaint.place.source).name.clone();
            if complaint.times > 1 {
                let code = codes::syntax_rule_defaults(complaint.code);
                let like = Finding::with_defaults(code, name, Some(complaint.place), complaint.message);
                self.findings.record_dropped_findings(like, complaint.times);
                continue;
            }
            let finding = self.report(complaint.code, name, complaint.place, complaint.message);
            finding.help = complaint.help;
        }
    }

    /// Loads a file as text, or reports why that failed. `asked_at` is the location in another file that
    /// refers to it.
    pub fn load_text(&mut self, name: &str, asked_at: Option<Place>) -> Option<SourceId> {
        if let Some(known) = self.loaded_files.get(name) {
            return *known;
        }
        let source = self.load_and_decode(name, asked_at);
        self.loaded_files.insert(name.to_owned(), source);
        source
    }

    fn load_and_decode(&mut self, name: &str, asked_at: Option<Place>) -> Option<SourceId> {
        let origin = if asked_at.is_some() { FileNameOrigin::Named } else { FileNameOrigin::Typed };
        let bytes = match input::read_whole_file(self.files, name, origin) {
            Ok(bytes) => bytes,
            Err(why @ ReadError::TooLarge(_)) => {
                self.report("SYN008", name, asked_at, format!("`{name}` cannot be read: {why}"))
                    .help("check the file name")
                    .why_unreadable = Some(why.to_string());
                return None;
            }
            Err(why) => {
                let help = match asked_at {
                    Some(_) => "correct the path: it is relative to the file that names it",
                    None => "check that it is a file and that you have permission to read it",
                };
                self.report("SYN007", name, asked_at, format!("`{name}` cannot be read: {why}"))
                    .help(help)
                    .why_unreadable = Some(why.to_string());
                return None;
            }
        };
        let share = bytes.len() / (FileFormat::of("", &text::decode_header(&bytes)).limit() / MAX_FILE_SIZE);
        self.remaining_input_bytes = match self.remaining_input_bytes.checked_sub(share) {
            Some(left) => left,
            None => {
                let message = format!(
                    "with `{name}`, the files total more than four times the size limit for one file"
                );
                let finding = self.report("SYN008", name, asked_at, message);
                finding.why_unreadable = Some(finding.message.clone());
                finding.help("describe one cluster per estate");
                return None;
            }
        };
        match text::decode(bytes) {
            Ok(decoded) => Some(self.sources.add_decoded(name, decoded)),
            Err(undecodable) => {
                let state = format!("not text at byte {}: {}", undecodable.offset, undecodable.reason);
                let help = undecodable.advice(name);
                let finding = self.report("SYN004", name, asked_at, format!("`{name}` is {state}"));
                finding.why_unreadable = Some(format!("it is {state}; {help}"));
                finding.help(help);
                None
            }
        }
    }

    /// Loads and parses a TOML file. Reports its errors, and returns `None` if it is not valid TOML or, when
    /// another file refers to it, not an estate.
    pub fn load_toml(&mut self, name: &str, asked_at: Option<Place>) -> Option<Tree> {
        let source = self.load_text(name, asked_at)?;
        let text = &self.sources.get(source).text;
        let format = FileFormat::of("", text);
        if format != FileFormat::Toml {
            let help = match format {
                FileFormat::Json => {
                    "use `callboard import` for exports, `callboard diff` for stored runs, and `callboard merge` for shards"
                }
                _ => "use the estate that refers to this file, or check the file with `callboard validate`",
            };
            let message = format!("`{name}` is {}; estates and scenarios are TOML", format.name());
            // A registry export or JSON file may contain secrets, so the finding must not quote it.
            let place = asked_at.unwrap_or_else(|| Place::new(self.sources.add(name, ""), 0..0));
            self.report("SYN001", name, place, message).help(help);
            return None;
        }
        let (tree, complaints) = tree::parse(source, text);
        // A file with only valid estate keys is accepted, because a scenario may supply nearly all keys in
        // `[change]`.
        let has_foreign_parts =
            || !complaints.is_empty() || !decode::<EstateDocument>(tree.clone()).1.is_empty();
        if asked_at.is_some() && !recognition::looks_like_estate(&tree) && has_foreign_parts() {
            self.report("SYN001", name, asked_at, format!("`{name}` is not an estate"))
                .help("use a TOML file with `windows-server` and `[[node]]`");
            return None;
        }
        let readable = complaints.iter().all(|complaint| complaint.code != "SYN001");
        self.report_complaints(complaints);
        readable.then_some(tree)
    }

    /// Parses a registry export, and reports its errors as SYN010.
    pub fn load_registry_export(&mut self, name: &str, asked_at: Option<Place>) -> Option<RegistryExport> {
        let source = self.load_text(name, asked_at)?;
        let text = &self.sources.get(source).text;
        if !recognition::looks_like_registry_export(text) {
            let instead = match text.trim_start() {
                "" => ": it is empty",
                start if start.starts_with("HKEY_") => ": it looks like the output of `reg query`",
                _ => "",
            };
            let place = asked_at.unwrap_or(Place::new(source, 0..0));
            self.report("SYN010", name, place, format!("`{name}` is not a registry export{instead}"))
                .help("create one with `reg export \"KEY\" FILE.reg`");
            return None;
        }
        let (export, problems) = registry_export::read(source, text);
        for problem in problems {
            self.report_file_problem("SYN010", name, problem);
        }
        Some(export)
    }

    /// Parses a registry export and returns its values. The result is cached.
    pub fn load_registry_values(&mut self, name: &str, asked_at: Option<Place>) -> Option<RegistryValues> {
        if let Some(known) = self.registry_cache.get(name) {
            return known.clone();
        }
        let values = self.load_registry_export(name, asked_at).as_ref().map(values);
        self.registry_cache.insert(name.to_owned(), values.clone());
        values
    }

    /// Parses an SSIS configuration file. Its problems are stored in the result instead of being reported.
    /// `asked_at` is the place that refers to the file, with the name under which the user knows the file there.
    pub fn load_ssis_configuration(
        &mut self,
        name: &str,
        asked_at: Option<Located<&str>>,
    ) -> Option<ConfigurationFile> {
        if let Some(known) = self.ssis_configuration_cache.get(name) {
            return known.clone();
        }
        let file = self.load_text(name, asked_at.map(|asked| asked.place)).map(|id| {
            let source = self.sources.get(id);
            match asked_at {
                Some(asked)
                    if !source.text.trim().is_empty()
                        && !recognition::looks_like_ssis_configuration(&source.text) =>
                {
                    ConfigurationFile::not_a_configuration(name, id, asked)
                }
                _ => ConfigurationFile::from_source(id, source),
            }
        });
        self.ssis_configuration_cache.insert(name.to_owned(), file.clone());
        file
    }

    fn report_file_problem(&mut self, code: &str, name: &str, problem: Problem) {
        let severity =
            if problem.class == ProblemClass::Suspicious { Severity::Warning } else { Severity::Error };
        let finding = self.report(code, name, problem.place, problem.message);
        finding.severity(severity).help = problem.help;
    }
}
