//! Reads the input of `explain`: the words of the command line, standard input, or files.

use std::io::{BufReader, Cursor, Read};
use std::path::{Path, PathBuf};

use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::{self, FileCommand};
use callboard_validator::logs::{LogSet, LogSummary};
use callboard_validator::source::input;

use crate::disk::{STANDARD_INPUT, path_from_portable_name, portable_file_name};
use crate::error::Error;
use crate::inputs;
use crate::io::Io;

/// The maximum size of a pasted message. A longer file is read to its end only if a log record starts within
/// this many bytes.
const MAX_MESSAGE_BYTES: usize = 1 << 20;

/// The maximum length of an argument that may be a file name. Longer ones are not searched for on disk.
const MAX_PATH_BYTES: usize = 1_024;

/// The input of `explain`: the text to look up, and the log records found in it.
#[derive(Default)]
pub(super) struct ExplainInput {
    /// The text to look up: the words of the command line, or the first megabyte of the files.
    pub(super) query_text: String,
    pub(super) logs: LogSet,
    /// The name and size of each file. Text on the command line has an empty name.
    pub(super) file_summaries: Vec<(String, LogSummary)>,
}

impl ExplainInput {
    /// Creates the input from the text of the command line, which may be an excerpt of a log.
    pub(super) fn from_text(text: String) -> Result<ExplainInput, Error> {
        let mut logs = LogSet::default();
        let summary = logs.read(&mut text.as_bytes())?;
        Ok(ExplainInput { query_text: text, logs, file_summaries: vec![(String::new(), summary)] })
    }

    /// Creates the input from files, each of which is read once, as a stream.
    pub(super) fn from_files(names: &[String], io: &Io<'_>) -> Result<ExplainInput, Error> {
        let mut input = ExplainInput::default();
        for name in names {
            input
                .append_file(name, io)
                .map_err(|why| Error::Unreadable { name: name.clone(), why: why.to_string() })?;
        }
        Ok(input)
    }

    fn append_file(&mut self, name: &str, io: &Io<'_>) -> Result<(), Box<dyn std::error::Error>> {
        let mut rest = input::stream_utf8(io.files.as_ref(), name, FileNameOrigin::Typed)?;
        let mut start = Vec::new();
        rest.by_ref().take(MAX_MESSAGE_BYTES as u64).read_to_end(&mut start)?;
        let text = String::from_utf8_lossy(&start);
        if let Some(why) = import::describe_binary_file(&text).filter(|_| name != STANDARD_INPUT) {
            return Err(why.into());
        }
        if self.query_text.len() < MAX_MESSAGE_BYTES {
            self.query_text.extend((!self.query_text.is_empty()).then_some('\n'));
            self.query_text.push_str(&text);
        }
        let summary = match start.len() == MAX_MESSAGE_BYTES && import::is_log(&text) {
            true => self.logs.read(&mut BufReader::new(Cursor::new(start).chain(rest)))?,
            false => self.logs.read(&mut start.as_slice())?,
        };
        self.file_summaries.push((name.to_owned(), summary));
        Ok(())
    }

    /// Returns true if the input is a log rather than one message. A file with a single record is a log;
    /// pasted text with a single record is not.
    pub(super) fn is_log(&self) -> bool {
        self.file_summaries.iter().any(|(name, summary)| match name.as_str() {
            "" | STANDARD_INPUT if self.file_summaries.len() == 1 => {
                summary.record_count > 1 || summary.has_section_headings
            }
            _ => summary.is_log(),
        })
    }
}

/// Returns the files that the arguments name; `None` unless all of them exist.
pub(super) fn existing_files(words: &[String]) -> Option<Vec<String>> {
    let mut names: Vec<String> = Vec::new();
    for word in words {
        if word.len() > MAX_PATH_BYTES || word.parse::<i64>().is_ok() || word.starts_with("0x") {
            return None;
        }
        for name in
            inputs::expand_path_arguments(&[PathBuf::from(word)]).iter().map(|path| portable_file_name(path))
        {
            if !is_existing_file(&name) {
                return None;
            }
            if !names.contains(&name) {
                names.push(name);
            }
        }
    }
    Some(names)
}

fn is_existing_file(name: &str) -> bool {
    name == STANDARD_INPUT || path_from_portable_name(name).metadata().is_ok_and(|file| !file.is_dir())
}

/// Returns an error if all arguments look like file names, and one of them is missing or a folder.
pub(super) fn missing_file_error(words: &[String]) -> Option<Error> {
    let is_log_name = |word: &String| {
        let stem = Path::new(word).file_stem().unwrap_or_default();
        let is_one_word = !word.trim().contains(char::is_whitespace) || word.chars().nth(1) == Some(':');
        is_one_word && (inputs::has_extension(word, &FileCommand::Explain.extensions()) || stem == "ERRORLOG")
    };
    let is_folder = |word: &String| word.contains(['/', '\\']) && path_from_portable_name(word).is_dir();
    let name = words.iter().find(|word| !is_existing_file(word))?;
    let why = if is_folder(name) { "it is a folder; name the logs in it" } else { "there is no such file" };
    let are_files = words.iter().all(|word| is_existing_file(word) || is_log_name(word) || is_folder(word));
    are_files.then(|| Error::NoSuchLog { name: name.clone(), why })
}
