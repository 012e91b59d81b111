//! Recognizes the format of a file by its content, and reads it.

mod clixml;
mod cluster_exe;
mod collected;
mod command;
mod console;
mod cut;
mod delimited;
pub(super) mod directory;
mod grid;
mod json;
mod known;
mod list;
pub(super) mod log;
mod margin;
mod objects;
mod paste;
mod prose;
mod query;
mod registry;
mod rows;
mod schema;
mod security;
mod table;
mod words;
mod wrap;

use std::io::{BufRead, Read};

use super::record::{ExportRecord, LineIndex, ObjectKind, ParsedExport};
use crate::reader::recognition::looks_like_ssis_configuration;
use crate::source::files::{FileNameOrigin, Files};
use crate::source::input::{self, FileFormat};
use crate::source::{Sources, text};

use log::LoggedTimesAndMoves;

/// Marker texts and descriptions of files that people mistake for exports. None of them holds cluster
/// settings.
const NON_EXPORT_MARKERS: [(&str, &str); 7] = [
    ("Validation Report", "a validation report"),
    ("<html", "a web page or a report"),
    ("MIME-Version:", "a web page or a report"),
    ("<Event xmlns", "a list of events"),
    ("TimeCreated", "a list of events"),
    ("# HELP ", "monitoring data"),
    ("<<<", "monitoring data"),
];

/// Marker texts and descriptions of formats that can't be read when other text precedes them.
const EMBEDDED_FILE_MARKERS: [(&str, &str); 3] = [
    ("<DtsServiceConfiguration", "an SSIS configuration (MsDtsSrvr.ini.xml)"),
    ("Windows Registry Editor Version", "a registry export"),
    ("<Objs Version", "the output of Export-Clixml"),
];

/// Reads the first 64 KiB of a file as text.
pub(super) fn read_file_start(
    files: &dyn Files,
    name: &str,
    origin: FileNameOrigin,
) -> Result<String, String> {
    let mut start = Vec::new();
    input::stream_utf8(files, name, origin)
        .map_err(|why| why.to_string())?
        .take(1 << 16)
        .read_to_end(&mut start)
        .map_err(|why| why.to_string())?;
    Ok(String::from_utf8_lossy(&start).into_owned())
}

/// Whether the first lines of a file look like an export of cluster settings, rather than an estate, saved
/// callboard output, or a node's registry export or configuration file.
pub(super) fn looks_like_export(start: &str) -> bool {
    match FileFormat::of("", start) {
        FileFormat::Registry => start.to_lowercase().contains("\"clustername\"="),
        FileFormat::Xml => start.contains("<Objs"),
        FileFormat::Json => {
            start.contains("\"collected/")
                || !start.contains("\"schema\"")
                    && [
                        "\"OwnerNode\"",
                        "\"OwnerGroup\"",
                        "\"NodeWeight\"",
                        "\"SameSubnetDelay\"",
                        "\"replica_server_name\"",
                    ]
                    .iter()
                    .any(|key| start.contains(key))
        }
        FileFormat::Toml
            if start.lines().any(|line| line.starts_with("[[") || line.starts_with("windows-server")) =>
        {
            false
        }
        FileFormat::Toml => log::is_cluster_log(start) || has_cluster_listing(start),
    }
}

fn has_cluster_listing(text: &str) -> bool {
    let mut export = ParsedExport::default();
    console::read_console_text(text, &mut export);
    export.records.iter().any(|record| record.infer_kind().is_some_and(|kind| kind != ObjectKind::Other))
}

/// Detects the format of one file and parses it into records. The error says why none of it could be read.
pub(super) fn read_export(
    files: &dyn Files,
    name: &str,
    origin: FileNameOrigin,
    history: &mut LoggedTimesAndMoves,
) -> Result<ParsedExport, String> {
    let mut export =
        ParsedExport { name: name.to_owned(), has_known_format: true, ..ParsedExport::default() };
    let start = read_file_start(files, name, origin)?;
    if FileFormat::of("", &start) == FileFormat::Toml && log::is_cluster_log(&start) {
        let text: &mut dyn BufRead =
            &mut input::stream_utf8(files, name, origin).map_err(|why| why.to_string())?;
        log::read_cluster_log(text, &mut export, history).map_err(|why| why.to_string())?;
        // A post can quote a piece of the log between its tables.
        if start.contains("[=== ") || !has_cluster_listing(&start) {
            return Ok(export);
        }
        export.skipped_items.clear();
    }
    let bytes = input::read_whole_file(files, name, origin).map_err(|why| why.to_string())?;
    if FileFormat::of("", &start) == FileFormat::Xml && looks_like_ssis_configuration(&start) {
        export.format = "SSIS configuration";
        export.records.push(
            ExportRecord::new(ObjectKind::File, 1)
                .with_text_property("Content", &bytes.into_iter().map(char::from).collect::<String>()),
        );
        return Ok(export);
    }
    let (text, is_unicode) = decode_console_text(bytes)?;
    let source = Sources::default().add("", "");
    match FileFormat::of("", text.trim_start_matches("#< CLIXML")) {
        FileFormat::Registry => registry::read_registry_export(source, &text, &mut export),
        FileFormat::Xml if start.contains("<Objs") => {
            export.format = "CLIXML";
            objects::read_object_tree(
                &clixml::parse_clixml(source, &text)?,
                &LineIndex::new(&text),
                &mut export,
            );
        }
        FileFormat::Xml if !has_cluster_listing(&start) => export.push_skipped_item(1, "the whole file"),
        FileFormat::Toml if directory::is_ldif(&start) => directory::read_ldif(&text, &mut export),
        FileFormat::Json | FileFormat::Toml | FileFormat::Xml => {
            export.format = "console output";
            let others = json::extract_json_values(source, &text, &mut export)?;
            console::read_console_text(&others, &mut export);
            report_embedded_files(&others, &mut export);
        }
    }
    directory::normalize_accounts(&mut export);
    if export.findings.is_empty() && !export.records.iter().any(|record| record.infer_kind().is_some()) {
        export.has_known_format = false;
        let other = NON_EXPORT_MARKERS.iter().find(|(words, _)| start.contains(words)).map(|(_, what)| *what);
        export.format =
            other.unwrap_or(if text.trim().is_empty() { "an empty file" } else { "no known export" });
        if origin == FileNameOrigin::Typed {
            export.findings.push((1, format!("nothing was taken from it: it is {}", export.format)));
        }
    } else if !is_unicode {
        let text = "it is not Unicode and was read as Windows-1252; check names with accents, or export with -Encoding UTF8";
        export.findings.insert(0, (1, text.to_owned()));
    }
    Ok(export)
}

fn report_embedded_files(text: &str, export: &mut ParsedExport) {
    for (mark, what) in EMBEDDED_FILE_MARKERS {
        if let Some(at) = text.find(mark) {
            let advice = format!(
                "it contains {what}, which was not read; save that as a file of its own, without the text around it"
            );
            export.findings.push((LineIndex::new(text).line_at_offset(at), advice));
        }
    }
}

/// Decodes a file and removes color codes. Also returns whether it was Unicode: otherwise Windows-1252 is
/// assumed, because consoles and spreadsheets don't name their code page.
fn decode_console_text(mut bytes: Vec<u8>) -> Result<(String, bool), String> {
    // A file that is cut off can end inside a character.
    if let Err(error) = str::from_utf8(&bytes)
        && error.error_len().is_none()
        && !bytes[..error.valid_up_to()].is_ascii()
    {
        bytes.truncate(error.valid_up_to());
    }
    let is_unicode = memchr::memchr(0, &bytes).is_some() || str::from_utf8(&bytes).is_ok();
    let text = if is_unicode {
        text::decode(bytes).map_err(|why| why.to_string())?.text
    } else {
        encoding_rs::WINDOWS_1252.decode(&bytes).0.into_owned()
    };
    // PowerShell 7 colors its headings, also in a transcript.
    let text: String = text
        .split("\u{1b}[")
        .enumerate()
        .map(|(at, part)| {
            part.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';')
                .strip_prefix('m')
                .filter(|_| at > 0)
                .unwrap_or(part)
        })
        .collect();
    let text = text.trim_end_matches(['\u{1a}', '\0']);
    Ok((if text.contains('\n') { text.to_owned() } else { text.replace('\r', "\n") }, is_unicode))
}
