//! The table of input formats: how each is recognized, which commands take it, and what reads it.

use std::cell::OnceCell;
use std::io::{self, BufRead};

use callboard_check::reader::recognition::looks_like_ssis_configuration;
use callboard_check::source::SourceId;
use callboard_check::source::files::{FileNameOrigin, Files};
use callboard_check::source::input::FileFormat::{self, Json, Registry, Toml as PlainText, Xml};
use callboard_logs::{LogSet, LogSummary};

use super::log::{self, LoggedTimesAndMoves};
use super::{clixml, console, directory, json, objects, registry, script};
use crate::archive::has_zip_signature;
use crate::chain::read as chain;
use crate::record::{ExportRecord, LineIndex, ObjectKind, ParsedExport};
use FileCommand::{Explain, Import, Validate};

/// A command that reads files of its own formats.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileCommand {
    /// `validate`, and every command that takes an estate.
    Validate,
    /// `import`.
    Import,
    /// `explain`.
    Explain,
}

/// One row of [`FORMATS`].
pub(super) struct InputFormat {
    name: &'static str,
    extensions: &'static [&'static str],
    commands: &'static [FileCommand],
    detect: fn(&FileStart<'_>) -> bool,
    /// Whether a file of this format has the settings of a cluster, and so can stand in for an estate.
    is_export: fn(&FileStart<'_>) -> bool,
    pub(super) reader: Reader,
}

/// The way in which a format becomes the records of an import.
pub(super) enum Reader {
    /// Line by line, because the file may not fit in memory.
    Log(fn(&mut dyn BufRead, &mut ParsedExport, &mut LoggedTimesAndMoves) -> io::Result<()>),
    /// Undecoded, because the file is copied.
    Bytes(fn(&[u8], &mut ParsedExport)),
    Text(fn(SourceId, &str, &mut ParsedExport) -> Result<(), String>),
    /// The file is no text. The advice says how to get logs out of it.
    Binary {
        advice: &'static str,
    },
    /// No command reads the format. The advice says what to bring instead.
    Refused {
        advice: &'static str,
    },
    /// `import` has no reader for the format.
    None,
}

/// The formats, from general to specific: the last one that detects a file is its format.
#[rustfmt::skip]
static FORMATS: &[InputFormat] = &[
    InputFormat { name: "JSON file", extensions: &["json"], commands: &[Import],
        detect: |file| file.syntax == Json, is_export: has_cluster_objects, reader: Reader::Text(read_pasted) },
    InputFormat { name: "console output", extensions: &["txt", "csv", "tsv", "rpt", "out"], commands: &[Import],
        detect: |file| matches!(file.syntax, PlainText | Xml),
        is_export: |file| file.syntax == PlainText && file.has_cluster_listing(),
        reader: Reader::Text(read_pasted) },
    InputFormat { name: "result of a query that failed", extensions: &[], commands: &[Import],
        detect: |file| file.syntax == PlainText && file.is_failed_query(), is_export: |_| false,
        reader: Reader::Text(read_pasted) },
    InputFormat { name: "T-SQL script that creates no availability group", extensions: &[], commands: &[],
        detect: |file| file.syntax == PlainText && file.begins_with_one_of(TSQL_STATEMENTS), is_export: |_| false,
        reader: Reader::Refused { advice: "run the query of `callboard import --query`, and import its result" } },
    InputFormat { name: "copy of the query itself", extensions: &[], commands: &[],
        detect: |file| file.text.starts_with("-- For callboard import."), is_export: |_| false,
        reader: Reader::Refused { advice: "run it, and import its result" } },
    InputFormat { name: "PowerShell script", extensions: &[], commands: &[],
        detect: |file| file.begins_with_one_of(POWERSHELL_STATEMENTS), is_export: |_| false,
        reader: Reader::Refused { advice: "callboard reads what a script prints: save that, and give it to `callboard import`" } },
    InputFormat { name: "T-SQL script", extensions: &["sql"], commands: &[Import],
        detect: |file| script::is_script(file.text) && !file.has_cluster_listing(), is_export: |_| false,
        reader: Reader::Text(|_, text, export| script::read_script(text, export)) },
    InputFormat { name: "XML file", extensions: &[], commands: &[],
        detect: |file| file.syntax == Xml && !file.has_cluster_listing(), is_export: |_| false,
        reader: Reader::Text(skip) },
    InputFormat { name: "web page", extensions: &[], commands: &[],
        detect: |file| file.is_web_page(), is_export: |_| false,
        reader: Reader::Refused { advice: "bring the file that it was made from, or the output of `callboard import --collector`" } },
    InputFormat { name: "validation report", extensions: &[], commands: &[],
        detect: |file| file.is_web_page() && file.text.contains("Validation Report"), is_export: |_| false,
        reader: Reader::Refused { advice: "it has no roles and no votes, so run the script of `callboard import --collector` on a node" } },
    InputFormat { name: "CLIXML file", extensions: &["xml", "clixml"], commands: &[Import],
        detect: |file| file.syntax == Xml && file.text.contains("<Objs"), is_export: |_| true,
        reader: Reader::Text(read_clixml) },
    InputFormat { name: "SSIS configuration", extensions: &["xml"], commands: &[Validate, Import],
        detect: |file| file.syntax == Xml && looks_like_ssis_configuration(file.text), is_export: |_| false,
        reader: Reader::Bytes(copy_ssis_configuration) },
    InputFormat { name: "registry export", extensions: &["reg"], commands: &[Validate, Import],
        detect: |file| file.syntax == Registry,
        is_export: |file| file.text.to_lowercase().contains("\"clustername\"="),
        reader: Reader::Text(|source, text, export| {
            registry::read_registry_export(source, text, export);
            Ok(())
        }) },
    InputFormat { name: "error log or event log", extensions: &["log", "txt", "csv", "tsv", "rpt", "xml"], commands: &[Explain],
        detect: |file| is_log(file.text), is_export: |_| false, reader: Reader::None },
    InputFormat { name: "cluster.log", extensions: &["log"], commands: &[Import, Explain],
        detect: |file| file.syntax == PlainText && log::is_cluster_log(file.text), is_export: |_| true,
        reader: Reader::Log(log::read_cluster_log) },
    InputFormat { name: "LDIF file", extensions: &["ldf", "ldif"], commands: &[Import],
        detect: |file| file.syntax == PlainText && directory::is_ldif(file.text), is_export: |_| false,
        reader: Reader::Text(|_, text, export| {
            directory::read_ldif(text, export);
            Ok(())
        }) },
    InputFormat { name: "estate", extensions: &["toml"], commands: &[Validate],
        detect: is_estate, is_export: |_| false, reader: Reader::None },
    InputFormat { name: "chain file", extensions: &[], commands: &[Validate, Import],
        detect: |file| file.syntax == PlainText && chain::has_calls(file.text), is_export: |_| false,
        reader: Reader::Text(chain::read_description) },
    InputFormat { name: "result of the auth_scheme query", extensions: &["txt", "csv"], commands: &[Import, Explain],
        detect: |file| file.is_lone_check(chain::is_auth_scheme), is_export: |_| false,
        reader: Reader::Text(chain::read_checks) },
    InputFormat { name: "listing of klist", extensions: &["txt"], commands: &[Import, Explain],
        detect: |file| file.is_lone_check(chain::is_klist), is_export: |_| false,
        reader: Reader::Text(chain::read_checks) },
    InputFormat { name: "result of a directory check", extensions: &["txt"], commands: &[Import],
        detect: |file| chain::is_lookup(file.text), is_export: |_| false,
        reader: Reader::Text(chain::read_lookups) },
    InputFormat { name: "answer to a question of hop", extensions: &["txt"], commands: &[Import],
        detect: |file| chain::is_answer(file.text), is_export: |_| false,
        reader: Reader::Text(chain::read_answer) },
    InputFormat { name: "report of SQLCHECK", extensions: &["txt"], commands: &[Import],
        detect: |file| chain::is_sqlcheck(file.text), is_export: |_| false,
        reader: Reader::Text(chain::read_sqlcheck) },
    InputFormat { name: "file of collect-chain.ps1", extensions: &["json"], commands: &[Import],
        detect: |file| chain::is_collected(file.text), is_export: |_| false,
        reader: Reader::Text(chain::read_collected) },
    // `archive` unpacks it, and each file in it comes here again.
    InputFormat { name: "ZIP archive", extensions: &["zip"], commands: &[Import],
        detect: |file| has_zip_signature(file.text.as_bytes()), is_export: |_| false,
        reader: Reader::Binary { advice: "unpack it and name the logs" } },
    InputFormat { name: "binary event log", extensions: &["evtx"], commands: &[Explain],
        detect: |file| file.text.starts_with("ElfFile"), is_export: |_| false,
        reader: Reader::Binary { advice: "make text of it with `wevtutil qe FILE.evtx /lf:true /f:RenderedXml > events.xml`" } },
    // Its first bytes are 5A 37 AB EF. The last two are no UTF-8.
    InputFormat { name: "Extended Events file", extensions: &["xel"], commands: &[Explain],
        detect: |file| file.text.starts_with("Z7\u{fffd}\u{fffd}"), is_export: |_| false,
        reader: Reader::Binary { advice: "give it to `callboard explain`" } },
    InputFormat { name: "memory dump", extensions: &[], commands: &[],
        detect: |file| ["MDMP\u{fffd}", "PAGEDU"].iter().any(|start| file.text.starts_with(start)), is_export: |_| false,
        reader: Reader::Binary { advice: "give the error log or the event log of that time to `callboard explain`" } },
    InputFormat { name: "registry hive", extensions: &[], commands: &[],
        detect: |file| file.text.starts_with("regf") && file.text.contains('\0'), is_export: |_| false,
        reader: Reader::Binary { advice: "save the key with `reg export`, and give that file to `callboard import`" } },
];

/// The formats that any text of their syntax has. They say what a file is only if it is an export.
const GENERAL_FORMATS: [&str; 3] = ["JSON file", "console output", "XML file"];

/// The beginnings of lines, in lower case, that show the language of a script.
const TSQL_STATEMENTS: &[&str] = &[
    "select ",
    "use ",
    "alter ",
    "create ",
    "exec ",
    "declare @",
    "backup ",
    "restore ",
    ":connect ",
    "set nocount ",
];
const POWERSHELL_STATEMENTS: &[&str] = &[
    "param(",
    "param (",
    "#requires ",
    "<#",
    "[cmdletbinding",
    "import-module ",
    "function ",
    "foreach ",
    "$",
];

impl InputFormat {
    /// Says what a file of this format is, and what to do with it.
    fn describe(&self) -> ForeignFile {
        let is_spelled_with_vowel = ["SSIS", "XML", "LDIF"].iter().any(|start| self.name.starts_with(start));
        let has_vowel = self.name.starts_with(['a', 'e', 'i', 'o', 'u', 'E']) || is_spelled_with_vowel;
        let advice = match self.reader {
            Reader::Binary { advice } | Reader::Refused { advice } => advice.to_owned(),
            _ => {
                let commands = self.commands.iter().map(|command| format!("`callboard {}`", command.name()));
                format!("give it to {}", Vec::from_iter(commands).join(" or "))
            }
        };
        ForeignFile { message: format!("it is {} {}", if has_vowel { "an" } else { "a" }, self.name), advice }
    }
}

impl FileCommand {
    fn name(self) -> &'static str {
        match self {
            Validate => "validate",
            Import => "import",
            Explain => "explain",
        }
    }

    /// Lists the extensions of the formats that the command takes.
    pub fn extensions(self) -> Vec<&'static str> {
        let taken = FORMATS.iter().filter(|format| format.commands.contains(&self));
        let mut extensions: Vec<_> = taken.flat_map(|format| format.extensions).copied().collect();
        let mut seen = std::collections::BTreeSet::new();
        extensions.retain(|extension| seen.insert(*extension));
        extensions
    }
}

/// The first lines of a file, by which its format is detected.
pub(super) struct FileStart<'a> {
    text: &'a str,
    pub(super) syntax: FileFormat,
    /// Several formats ask what the text holds as console output, so it is read once.
    console_text: OnceCell<ParsedExport>,
}

impl FileStart<'_> {
    pub(super) fn new(text: &str) -> FileStart<'_> {
        FileStart { text, syntax: FileFormat::of("", text), console_text: OnceCell::new() }
    }

    /// Detects the format among the `wanted` ones. The others are not tried, because some parse the text.
    pub(super) fn format(&self, wanted: impl Fn(&InputFormat) -> bool) -> Option<&'static InputFormat> {
        FORMATS.iter().rfind(|format| wanted(format) && (format.detect)(self))
    }

    /// Whether a text has the output of a check, and no objects or accounts, which count for more.
    fn is_lone_check(&self, has_check: fn(&str) -> bool) -> bool {
        self.syntax == PlainText
            && has_check(self.text)
            && !is_estate(self)
            && !chain::has_calls(self.text)
            && !FileStart::new(&chain::without_connections(self.text)).has_cluster_listing()
    }

    /// Whether the first line that is no comment begins in one of these ways, in any letter case.
    fn begins_with_one_of(&self, starts: &[&str]) -> bool {
        let is_comment =
            |line: &str| line.starts_with("--") || line.starts_with("/*") || line.starts_with("# ");
        let first = self.text.lines().map(str::trim).find(|line| !line.is_empty() && !is_comment(line));
        first.map(str::to_lowercase).is_some_and(|line| starts.iter().any(|start| line.starts_with(start)))
            && !self.has_cluster_listing()
    }

    fn is_web_page(&self) -> bool {
        let start = self.text.trim_start().chars().take(256).collect::<String>().to_lowercase();
        start.starts_with("mime-version:")
            || start.starts_with('<') && (start.contains("<html") || start.contains("<!doctype html"))
    }

    fn read_as_console_text(&self) -> &ParsedExport {
        self.console_text.get_or_init(|| {
            let mut export = ParsedExport::default();
            console::read_console_text(self.text, &mut export);
            export
        })
    }

    pub(super) fn has_cluster_listing(&self) -> bool {
        // A result of the query shows in its first rows, and each file is asked several times.
        const FIRST_ROWS: usize = 5;
        let head: String = self.text.split_inclusive('\n').take(FIRST_ROWS).collect();
        head.contains("replica_server_name") && has_objects(FileStart::new(&head).read_as_console_text())
            || has_objects(self.read_as_console_text())
    }

    /// Whether an error message, or a result without rows, is all that a query has left.
    fn is_failed_query(&self) -> bool {
        !self.has_cluster_listing() && self.read_as_console_text().has_failed_query
    }
}

fn has_objects(export: &ParsedExport) -> bool {
    export.records.iter().any(|record| record.infer_kind().is_some_and(|kind| kind != ObjectKind::Other))
}

/// Whether the first lines of a file look like an export of cluster settings, rather than an estate, saved
/// callboard output, or a node's registry export or configuration file.
pub(crate) fn looks_like_export(start: &str) -> bool {
    // An export in UTF-16 without its mark counts too, so that the import refuses it and no command passes it over.
    let start = start.replace('\0', "");
    let file = FileStart::new(&start);
    !is_estate(&file) && file.format(|format| (format.is_export)(&file)).is_some()
}

/// Whether a text has the listings of a console or of a query, and is no log.
pub(crate) fn is_listing(start: &str) -> bool {
    !log::is_cluster_log(start) && FileStart::new(start).has_cluster_listing()
}

/// Returns the name of a file's format, with the commands that take it.
pub fn identify(files: &dyn Files, name: &str) -> Option<(&'static str, &'static [FileCommand])> {
    let start = super::read_file_start(files, name, FileNameOrigin::Typed).ok()?;
    FileStart::new(&start).format(|_| true).map(|format| (format.name, format.commands))
}

/// Whether a text has records of a log that `explain` knows.
pub fn is_log(start: &str) -> bool {
    LogSet::default().read(&mut start.as_bytes()).is_ok_and(LogSummary::is_log)
}

/// Says what a binary file is, and how to get logs out of it. Returns `None` for any other file.
pub fn describe_binary_file(start: &str) -> Option<String> {
    FileStart::new(start)
        .format(|format| matches!(format.reader, Reader::Binary { .. }))
        .map(|format| format.describe().to_string())
}

/// A file that a command does not take.
#[derive(Debug, Clone)]
pub struct ForeignFile {
    /// The clause that says what the file is.
    pub message: String,
    /// The clause that says what to do with it.
    pub advice: String,
}

impl std::fmt::Display for ForeignFile {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}; {}", self.message, self.advice)
    }
}

/// Returns the result of [`identify_foreign_file`] as one text.
pub fn describe_foreign_file(start: &str, command: FileCommand) -> Option<String> {
    identify_foreign_file(start, command).map(|file| file.to_string())
}

/// Says what a file is and which command takes it, judging by its first lines. Returns `None` if `command`
/// takes it, or if its format is unknown.
pub fn identify_foreign_file(start: &str, command: FileCommand) -> Option<ForeignFile> {
    let file = FileStart::new(start);
    let format =
        file.format(|format| !GENERAL_FORMATS.contains(&format.name) || (format.is_export)(&file))?;
    let is_taken = format.commands.contains(&command) && !matches!(format.reader, Reader::Binary { .. });
    (!is_taken).then(|| format.describe())
}

fn is_estate(file: &FileStart<'_>) -> bool {
    file.syntax == PlainText
        && file.text.lines().any(|line| line.starts_with("[[") || line.starts_with("windows-server"))
}

fn has_cluster_objects(file: &FileStart<'_>) -> bool {
    let has_key = |key: &&str| file.text.contains(&format!("\"{key}\""));
    let keys =
        ["OwnerNode", "OwnerGroup", "NodeWeight", "SameSubnetDelay", "replica_server_name", "member_name"];
    // callboard's own results name owners too. Of the files with a schema, only the collector's is an export.
    file.text.contains("\"collected/") || !has_key(&"schema") && keys.iter().any(has_key)
}

/// Reads tables, lists and JSON values, in any mixture.
fn read_pasted(source: SourceId, text: &str, export: &mut ParsedExport) -> Result<(), String> {
    /// The formats that can't be read when other text precedes them.
    const EMBEDDED: [(&str, &str); 3] = [
        ("<DtsServiceConfiguration", "an SSIS configuration (MsDtsSrvr.ini.xml)"),
        ("Windows Registry Editor Version", "a registry export"),
        ("<Objs Version", "the output of Export-Clixml"),
    ];
    export.format = "console output";
    let rest = json::extract_json_values(source, text, export)?;
    console::read_console_text(&rest, export);
    for (at, what) in EMBEDDED.iter().filter_map(|(mark, what)| Some((rest.find(mark)?, what))) {
        let advice = format!(
            "it contains {what}, which was not read; save that as a file of its own, without the text around it"
        );
        export.findings.push((LineIndex::new(&rest).line_at_offset(at), advice));
    }
    Ok(())
}

fn read_clixml(source: SourceId, text: &str, export: &mut ParsedExport) -> Result<(), String> {
    export.format = "CLIXML";
    objects::read_object_tree(&clixml::parse_clixml(source, text)?, &LineIndex::new(text), export);
    Ok(())
}

fn copy_ssis_configuration(bytes: &[u8], export: &mut ParsedExport) {
    export.format = "SSIS configuration";
    let content: String = bytes.iter().copied().map(char::from).collect();
    export.records.push(ExportRecord::new(ObjectKind::File, 1).with_text_property("Content", &content));
}

fn skip(_: SourceId, _: &str, export: &mut ParsedExport) -> Result<(), String> {
    export.push_skipped_item(1, "the whole file");
    Ok(())
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_file_has_the_most_specific_format() {
        for (text, name, is_export) in [
            (r#"[{"Name": "N1", "NodeWeight": 1}]"#, "JSON file", true),
            (r#"{"schema": "runs/1", "OwnerNode": "N1"}"#, "JSON file", false),
            ("Name OwnerNode State\n---- --------- -----\nSQLG N1        Online\n", "console output", true),
            ("USE master\ncreate availability group G for replica on", "T-SQL script", false),
            ("Msg 300, Level 14, State 1, Line 4\nDenied.", "result of a query that failed", false),
            ("<project/>", "XML file", false),
            ("<Objs Version=\"1.1.0.1\">", "CLIXML file", true),
            ("<DtsServiceConfiguration>", "SSIS configuration", false),
            ("REGEDIT4\n[HKEY_LOCAL_MACHINE\\Cluster]\n\"ClusterName\"=\"C\"", "registry export", true),
            ("2026-03-14 02:00:00.12 spid7s      Recovery is complete.", "error log or event log", false),
            ("[=== Cluster ===]", "cluster.log", true),
            ("[[node]]\nname = 'N1'", "estate", false),
            ("[[call]]\nfrom = 'Anna'", "chain file", false),
            ("auth_scheme\nNTLM", "result of the auth_scheme query", false),
            ("Current LogonId is 0:0x3e7\nCached Tickets: (0)", "listing of klist", false),
            ("SQL Server Connectivity Check v1.0", "report of SQLCHECK", false),
            (r#"{"schema": "chain-facts/1"}"#, "file of collect-chain.ps1", false),
            ("PK\u{3}\u{4}", "ZIP archive", false),
            ("ElfFile\0", "binary event log", false),
            ("Z7\u{fffd}\u{fffd}\n\0", "Extended Events file", false),
            (
                "-- Sizes\nSELECT name FROM sys.databases",
                "T-SQL script that creates no availability group",
                false,
            ),
            ("# Patching\nparam($Node)", "PowerShell script", false),
            ("<!DOCTYPE html><title>Failover Cluster Validation Report", "validation report", false),
        ] {
            assert_eq!(FileStart::new(text).format(|_| true).map(|format| format.name), Some(name));
            assert_eq!(looks_like_export(text), is_export, "{text}");
        }
    }

    #[test]
    fn an_empty_archive_is_no_log() {
        let described = describe_binary_file("PK\u{5}\u{6}\0\0");
        assert_eq!(described.as_deref(), Some("it is a ZIP archive; unpack it and name the logs"));
    }
}
