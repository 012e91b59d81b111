//! Reads a file with the reader of its format. `formats` is the table of them.

mod clixml;
mod cluster_exe;
mod collected;
mod columns;
mod command;
mod console;
mod cut;
mod delimited;
pub(super) mod directory;
mod fact_rows;
pub(super) mod formats;
mod grid;
mod installations;
mod json;
mod known;
mod list;
pub(super) mod log;
mod margin;
mod missing_result;
mod objects;
mod padded;
mod paste;
mod prose;
mod query;
mod registry;
mod rows;
mod schema;
mod script;
mod security;
mod table;
mod words;
mod wrap;

use std::io::{BufReader, Read};

use callboard_check::source::files::{FileNameOrigin, Files};
use callboard_check::source::input::{self, FileFormat, ReadError};
use callboard_check::source::{Sources, text};
use encoding_rs_io::DecodeReaderBytesBuilder;
use serde_json::Value as Json;

use super::chain::read::printed::PrintedChecks;
use super::record::ParsedExport;

use formats::{FileCommand, FileStart, InputFormat, Reader};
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
    Ok(with_line_feeds(&String::from_utf8_lossy(&start)))
}

fn read_whole_file(
    files: &dyn Files,
    name: &str,
    origin: FileNameOrigin,
    start: &str,
) -> Result<Vec<u8>, ReadError> {
    match input::read_whole_file(files, name, origin) {
        Err(error @ ReadError::TooLarge(FileFormat::Toml))
            if query::looks_like_row(start) || start.contains("HAS_") =>
        {
            // Invalid bytes pass, so that the file is refused like a smaller one.
            let file = files.open(name, origin).map_err(ReadError::Unreadable)?;
            let text = DecodeReaderBytesBuilder::new().utf8_passthru(true).strip_bom(true).build(file.bytes);
            padded::read_without_padding(BufReader::new(text))?.ok_or(error)
        }
        result => result,
    }
}

/// Converts a text whose lines end in CR alone. An editor may have added a line feed at its end.
fn with_line_feeds(text: &str) -> String {
    if text.trim_end().contains('\n') {
        text.to_owned()
    } else {
        text.replace("\r\n", "\n").replace('\r', "\n")
    }
}

/// Returns whether a file in a folder stands in the place of an export, whatever it holds.
pub(super) fn is_meant_as_export(name: &str, origin: FileNameOrigin, start: &str) -> bool {
    origin == FileNameOrigin::Named && has_name_of_collector(name)
        || describe_failed_copy(name, origin, start).is_some()
}

/// The collector names its file `callboard-NODE-2027-01-08T190000.json`.
fn has_name_of_collector(name: &str) -> bool {
    const TIME: &str = "-0000-00-00t000000.json";
    let name = name.rsplit('/').next().unwrap_or(name).to_lowercase();
    let shape = name.replace(|letter: char| letter.is_ascii_digit(), "0");
    name.starts_with("callboard-") && !name.starts_with("callboard-chain-") && shape.ends_with(TIME)
}

/// Says what a JSON file in a folder holds if it was not written or copied, as on a full disk or after a failed download. A
/// shell also empties the file to which it redirects an answer, and only its name tells that one apart.
fn describe_failed_copy(name: &str, origin: FileNameOrigin, start: &str) -> Option<&'static str> {
    const OUTPUTS: [&str; 8] = ["answer", "findings", "out", "output", "plan", "report", "result", "results"];
    let name = name.rsplit('/').next().unwrap_or(name).to_lowercase();
    let mut words = name.split(|letter: char| !letter.is_alphabetic());
    if origin != FileNameOrigin::Named
        || !name.ends_with(".json")
        || words.any(|word| OUTPUTS.contains(&word))
    {
        return None;
    }

    let begins_with = |words: &str| {
        start.trim_start().get(..words.len()).is_some_and(|own| own.eq_ignore_ascii_case(words))
    };
    if start.trim().is_empty() {
        Some("it is empty")
    } else if begins_with("<html") || begins_with("<!doctype html") {
        Some("it is a web page")
    } else if begins_with("version https://git-lfs") {
        Some("it is only a pointer of Git LFS")
    } else {
        is_error_response(start.trim()).then_some("it is only an error message")
    }
}

/// Recognizes what a web server, an API or a storage service answers instead of a file.
fn is_error_response(text: &str) -> bool {
    const MAX_LENGTH: usize = 2_000;
    if text.len() > MAX_LENGTH || formats::looks_like_export(text) {
        return false;
    }
    match serde_json::from_str(text) {
        Ok(Json::Object(fields)) if !fields.contains_key("schema") => {
            let has = |keys: &[&str]| fields.keys().any(|key| keys.contains(&key.to_lowercase().as_str()));
            has(&["error", "errors", "errormessage", "message", "detail"])
                || has(&["title"]) && has(&["status"])
        }
        Ok(_) => false,
        Err(_) => text.contains("<Error>") || !text.contains(['\n', '{', '[', '<']),
    }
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
    if let Some(what) = formats::describe_binary_file(&start) {
        return Err(what);
    }
    if let Some(what) = describe_failed_copy(name, origin, &start) {
        return Err(what.to_owned());
    }

    let whole_file = || read_whole_file(files, name, origin, &start).map_err(|why| why.to_string());
    let mut file = FileStart::new(&start);
    match file.format(|format| matches!(format.reader, Reader::Log(_) | Reader::Bytes(_))) {
        Some(InputFormat { reader: Reader::Log(read), .. }) => {
            let mut text = input::stream_utf8(files, name, origin).map_err(|why| why.to_string())?;
            read(&mut text, &mut export, history).map_err(|why| why.to_string())?;
            // A post can quote a piece of the log between its tables.
            if start.contains("[=== ") || !file.has_cluster_listing() {
                return Ok(export);
            }
            export.skipped_items.clear();
        }
        Some(InputFormat { reader: Reader::Bytes(read), .. }) => {
            read(&whole_file()?, &mut export);
            return Ok(export);
        }
        _ => {}
    }
    let ConsoleText { text, refusal } = ConsoleText::decode(name, whole_file()?)?;
    // Color codes, and the line that PowerShell prints before CLIXML, hide the syntax of the raw text.
    file.syntax = FileFormat::of("", text.trim_start_matches("#< CLIXML"));
    if let Some(InputFormat { reader: Reader::Text(read), .. }) =
        file.format(|format| matches!(format.reader, Reader::Text(_)))
    {
        read(Sources::default().add("", ""), &text, &mut export)?;
    }
    directory::normalize_accounts(&mut export);
    super::instances::take_facts(&mut export);
    super::cells::read(&mut export);
    export.checks = PrintedChecks::read(&text, &export);
    if export.chain.is_some() {
        return refusal.map_or(Ok(export), Err);
    }
    if export.records.is_empty() && !export.instance_facts.is_empty() {
        export.format = "listings of logins and jobs";
    }
    let has_facts = !export.instance_facts.is_empty();
    if export.findings.is_empty()
        && export.unread_parts.is_empty()
        && !has_facts
        && !export.records.iter().any(|record| record.infer_kind().is_some())
    {
        export.has_known_format = false;
        let other = NON_EXPORT_MARKERS.iter().find(|(words, _)| start.contains(words)).map(|(_, what)| *what);
        export.format =
            other.unwrap_or(if text.trim().is_empty() { "an empty file" } else { "no known export" });
        if is_meant_as_export(name, origin, &start) {
            return Err(
                "it has the name of the collector's file, but nothing that the collector writes".to_owned()
            );
        }
        if origin == FileNameOrigin::Typed {
            let what = formats::describe_foreign_file(&start, FileCommand::Import);
            let what = what.unwrap_or_else(|| format!("it is {}", export.format));
            export.findings.push((1, format!("nothing was taken from it: {what}")));
        }
    } else if export.has_failed_query && export.records.is_empty() && !has_facts {
        export.has_known_format = false;
    }

    // A note that lies beside the exports, or the error of a failed query, gives no name that could be garbled.
    refusal.filter(|_| export.has_known_format || export.checks.is_some()).map_or(Ok(export), Err)
}

/// The text of an export, without color codes.
struct ConsoleText {
    text: String,
    /// The reason why no fact may be taken from the file. Its text then serves only to tell what it is.
    refusal: Option<String>,
}

impl ConsoleText {
    fn decode(name: &str, mut bytes: Vec<u8>) -> Result<ConsoleText, String> {
        // A file that is cut off can end inside a character.
        if let Err(error) = str::from_utf8(&bytes)
            && error.error_len().is_none()
            && !bytes[..error.valid_up_to()].is_ascii()
        {
            bytes.truncate(error.valid_up_to());
        }

        let (text, refusal) = match text::decode_as_stated(&bytes) {
            Ok(decoded) => (decoded.text, None),
            Err(error) if error.is_code_page() => {
                (String::from_utf8_lossy(&bytes).into_owned(), Some(error.describe(name)))
            }
            Err(error) => return Err(error.describe(name)),
        };
        Ok(ConsoleText { text: with_line_feeds(without_colors(&text).trim_end_matches('\u{1a}')), refusal })
    }
}

/// Removes the colors that PowerShell 7 gives its headings, also in a transcript.
fn without_colors(text: &str) -> String {
    text.split("\u{1b}[")
        .enumerate()
        .map(|(at, part)| {
            part.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';')
                .strip_prefix('m')
                .filter(|_| at > 0)
                .unwrap_or(part)
        })
        .collect()
}
