//! Reads the input of `explain`: the words of the command line, standard input, or files.

use std::io::{BufReader, Cursor, Read};
use std::path::{Path, PathBuf};

use callboard_validator::files::{BUILT_IN_FILE_PREFIX, FileNameOrigin, OpenFile};
use callboard_validator::import::{self, ArchiveSource, FileCommand};
use callboard_validator::logs::{LogSet, LogSummary};
use callboard_validator::source::input;
use callboard_validator::source::xel;

use crate::answer::incident::caveats::SkippedFile;
use crate::disk::{STANDARD_INPUT, path_from_portable_name, portable_file_name};
use crate::error::Error;
use crate::inputs;
use crate::io::Io;
use crate::library::{self, BuiltInFileOrFolder};
use crate::saved_answer::is_saved_answer;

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
    /// The files in folders that could not be read, each with the reason.
    pub(super) skipped: Vec<SkippedFile>,
    /// Whether a folder has a file that only looks like a log.
    has_unread_notes: bool,
    /// The text files in folders that have nothing like a log record.
    blank_files: Vec<String>,
    has_archive: bool,
}

impl ExplainInput {
    /// Creates the input from the text of the command line, which may be an excerpt of a log.
    pub(super) fn from_text(text: String) -> Result<ExplainInput, Error> {
        let mut logs = LogSet::default();
        let summary = logs.read(&mut text.as_bytes())?;
        Ok(ExplainInput {
            query_text: text,
            logs,
            file_summaries: vec![(String::new(), summary)],
            ..ExplainInput::default()
        })
    }

    /// Creates the input from files and folders. Each file is read once, as a stream.
    pub(super) fn from_files(names: &[String], io: &Io<'_>) -> Result<ExplainInput, Error> {
        let mut input = ExplainInput::default();
        // A wildcard names the dumps and traces of a LOG folder too.
        let is_foreign = |name: &String| inputs::is_foreign_to_logs(Path::new(name)) && !is_folder(name);
        let are_all_foreign = names.iter().all(is_foreign);
        for name in names.iter().filter(|name| are_all_foreign || !is_foreign(name)) {
            if is_folder(name) {
                input.append_folder(name, io);
            } else {
                input
                    .append_file(name, FileNameOrigin::Typed, io.files.open(name, FileNameOrigin::Typed))
                    .map_err(|why| Error::Unreadable { name: name.clone(), why: why.to_string() })?;
            }
        }
        // Without any log beside them, such files are what the user means.
        let can_read_again = !input.has_archive && !names.iter().any(|name| name == STANDARD_INPUT);
        if input.has_unread_notes && !input.is_log() && can_read_again {
            let files = Vec::from_iter(input.file_summaries.into_iter().map(|(name, _)| name));
            return Ok(ExplainInput { skipped: input.skipped, ..ExplainInput::from_files(&files, io)? });
        }
        if input.is_log() {
            for name in std::mem::take(&mut input.blank_files) {
                let is_expected = !is_named_like_log(&name);
                let why = if is_expected {
                    "it has no log records"
                } else {
                    "it is empty, or in a format that callboard does not know"
                };
                input.skipped.push(SkippedFile { name, why: why.to_owned(), is_expected });
            }
        }
        match input.skipped.first() {
            Some(SkippedFile { name, why, .. }) if input.file_summaries.is_empty() => {
                Err(Error::Unreadable { name: name.clone(), why: why.clone() })
            }
            _ => Ok(input),
        }
    }

    fn append_folder(&mut self, folder: &str, io: &Io<'_>) {
        for name in inputs::list_possible_logs(&path_from_portable_name(folder)) {
            self.append_member(&name, io.files.open(&name, FileNameOrigin::Named));
        }
    }

    /// Reads a file of a folder or an archive. One that can't be read does not hold up the others.
    fn append_member(&mut self, name: &str, file: Result<OpenFile<'_>, String>) {
        if let Err(why) = self.append_file(name, FileNameOrigin::Named, file) {
            let why = why.to_string();
            self.skipped.push(SkippedFile { name: name.to_owned(), why, is_expected: false });
        }
    }

    fn append_file(
        &mut self,
        name: &str,
        origin: FileNameOrigin,
        file: Result<OpenFile<'_>, String>,
    ) -> Result<(), Box<dyn std::error::Error>> {
        let OpenFile { mut bytes, size } = file?;
        let mut signature = Vec::new();
        bytes.by_ref().take(xel::SIGNATURE.len() as u64).read_to_end(&mut signature)?;
        let mut whole = signature.as_slice().chain(bytes);
        if signature == xel::SIGNATURE {
            let summary = self.logs.read_xel(name, &mut BufReader::new(whole))?;
            self.file_summaries.push((name.to_owned(), summary));
        } else if import::has_zip_signature(&signature) {
            self.has_archive = true;
            let known_count = self.file_summaries.len() + self.skipped.len();
            let archive = archive_source(name, OpenFile { bytes: Box::new(whole), size });
            let is_wanted = |path: &str| inputs::may_be_log(Path::new(path));
            import::stream_archived_files(archive, name, &is_wanted, &mut |name, file| {
                self.append_member(name, file);
            })?;
            if origin == FileNameOrigin::Typed
                && self.file_summaries.len() + self.skipped.len() == known_count
            {
                return Err("it is a ZIP archive without logs".into());
            }
        } else {
            self.append_text(name, origin, &mut whole)?;
        }
        Ok(())
    }

    fn append_text(
        &mut self,
        name: &str,
        origin: FileNameOrigin,
        bytes: &mut dyn Read,
    ) -> Result<(), Box<dyn std::error::Error>> {
        let mut rest = input::decode_stream(bytes)?;
        let mut start = Vec::new();
        rest.by_ref().take(MAX_MESSAGE_BYTES as u64).read_to_end(&mut start)?;
        let text = String::from_utf8_lossy(&start);
        let is_in_folder = origin == FileNameOrigin::Named;
        if let Some(why) = import::describe_binary_file(&text) {
            if !is_in_folder {
                return Err(why.into());
            }
            self.skipped.push(SkippedFile { name: name.to_owned(), why, is_expected: true });
            return Ok(());
        }
        if is_saved_answer(&text) {
            let why = "it is an answer of callboard, not a log".to_owned();
            self.skipped.push(SkippedFile { name: name.to_owned(), why, is_expected: true });
            return Ok(());
        }
        let is_long = start.len() == MAX_MESSAGE_BYTES;

        let preview = if is_long || is_in_folder {
            LogSet::default().read(&mut text.as_bytes())?
        } else {
            LogSummary::default()
        };
        // A file that only looks like a log is read too, so that the answer can say that it was not understood.
        let looks_like_log = preview.has_unknown_format() || preview.first_unread_line.is_some();
        let is_log = preview.is_log() || looks_like_log && !is_listing_of_logscout(name);
        if is_in_folder && !is_log && !inputs::is_named_like_error_log(Path::new(name)) {
            let is_known = is_listing_of_logscout(name)
                || import::describe_foreign_file(&text, FileCommand::Explain).is_some();
            self.blank_files.extend((!is_known).then(|| name.to_owned()));
            return Ok(());
        }
        // Notes beside the logs quote their phrases. Such a file is reported as not understood, and proves nothing.
        if is_in_folder && !preview.is_log() && !inputs::is_named_like_error_log(Path::new(name)) {
            self.logs.read_named(name, &mut std::io::empty())?;
            self.file_summaries.push((name.to_owned(), preview));
            self.has_unread_notes = true;
            return Ok(());
        }
        if self.query_text.len() < MAX_MESSAGE_BYTES {
            self.query_text.extend((!self.query_text.is_empty()).then_some('\n'));
            self.query_text.push_str(&text);
        }
        let summary = match is_long && is_log {
            true => self.logs.read_named(name, &mut BufReader::new(Cursor::new(start).chain(rest)))?,
            false => self.logs.read_named(name, &mut start.as_slice())?,
        };
        self.file_summaries.push((name.to_owned(), summary));
        Ok(())
    }

    /// Returns an error that says what the only file is, if another command takes it.
    pub(super) fn foreign_file_error(&self) -> Option<Error> {
        let [(name, _)] = self.file_summaries.as_slice() else { return None };
        let what = import::describe_foreign_file(&self.query_text, FileCommand::Explain)
            .filter(|_| !name.is_empty())?;
        Some(Error::NotExplained { name: name.clone(), what })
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

/// Opens an archive again if it is a file on disk, where its directory can be read without loading all of it.
pub(super) fn archive_source<'a>(name: &str, opened: OpenFile<'a>) -> ArchiveSource<'a> {
    let path = path_from_portable_name(name);
    let is_on_disk = path.metadata().is_ok_and(|file| file.is_file() && Some(file.len()) == opened.size);
    let file = is_on_disk.then(|| std::fs::File::open(path).ok()).flatten();
    file.map_or(ArchiveSource::Stream(opened), ArchiveSource::Disk)
}

/// Whether the name of a file promises a log of Windows or of the cluster.
fn is_named_like_log(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path).to_lowercase();
    let stem = name.rsplit_once('.').map_or(name.as_str(), |(stem, _)| stem);
    name.ends_with("cluster.log")
        || ["system", "application", "events", "eventlog"].iter().any(|end| stem.ends_with(end))
}

/// Whether a file is one of the lists, such as those of drivers and hotfixes, that SQL LogScout writes beside the
/// logs. It names them `SERVER_20260512T0930001234_WHAT`.
fn is_listing_of_logscout(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path).to_lowercase();
    let is_number = |text: &str| text.len() >= 6 && text.bytes().all(|byte| byte.is_ascii_digit());
    let has_time = name
        .split('_')
        .filter_map(|part| part.split_once('t'))
        .any(|(day, time)| is_number(day) && is_number(time));
    has_time && !["eventlog", "errorlog", "cluster.log"].iter().any(|word| name.contains(word))
}

/// Returns the files of `shipped:logs`, or of a folder in it; `None` for any other word.
pub(super) fn shipped_logs(word: &str) -> Option<Vec<String>> {
    let name = word.trim().strip_prefix(BUILT_IN_FILE_PREFIX)?;
    let Ok(BuiltInFileOrFolder::Folder(paths)) = library::find_built_in_entry(name) else { return None };
    let are_logs = paths.iter().all(|path| path.starts_with(library::LOGS_FOLDER) || path.ends_with(".log"));
    are_logs.then(|| paths.iter().map(|path| format!("{BUILT_IN_FILE_PREFIX}{path}")).collect())
}

/// Returns the files and folders that the arguments name; `None` unless all of them exist.
pub(super) fn existing_files(words: &[String]) -> Option<Vec<String>> {
    let mut names: Vec<String> = Vec::new();
    for word in words {
        if word.len() > MAX_PATH_BYTES || word.parse::<i64>().is_ok() || word.starts_with("0x") {
            return None;
        }
        for name in
            inputs::expand_path_arguments(&[PathBuf::from(word)]).iter().map(|path| portable_file_name(path))
        {
            if !is_existing_file(&name) && !is_folder(&name) {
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

fn is_folder(name: &str) -> bool {
    name != STANDARD_INPUT && path_from_portable_name(name).is_dir()
}

/// Returns an error if all arguments look like file names, and one of them is missing.
pub(super) fn missing_file_error(words: &[String]) -> Option<Error> {
    let is_log_name = |word: &String| {
        let stem = Path::new(word).file_stem().unwrap_or_default();
        let is_one_word = !word.trim().contains(char::is_whitespace) || word.chars().nth(1) == Some(':');
        is_one_word && (inputs::has_extension(word, &FileCommand::Explain.extensions()) || stem == "ERRORLOG")
    };
    let exists = |word: &String| is_existing_file(word) || is_folder(word);
    let name = words.iter().find(|word| !exists(word))?;
    let are_files = words.iter().all(|word| exists(word) || is_log_name(word));
    are_files.then(|| Error::NoSuchLog { name: name.clone(), why: "there is no such file" })
}

/// Returns an error if a word that is no known message is a folder, or seems to be meant as one.
pub(super) fn folder_error(words: &[String]) -> Option<Error> {
    if words.iter().all(|word| is_folder(word)) {
        return Some(no_logs_error(words.first()?));
    }
    let [word] = words else { return None };
    let is_path = word.ends_with(['/', '\\']) || word.to_lowercase().ends_with("logs");
    let is_missing = is_path && !word.contains(char::is_whitespace) && !is_existing_file(word);
    is_missing.then(|| Error::NoSuchLog { name: word.clone(), why: "there is no such file or folder" })
}

pub(super) fn no_logs_error(folder: &str) -> Error {
    let why = "it is a folder without logs; put ERRORLOG, cluster.log or an export of the event log into it";
    Error::NoSuchLog { name: folder.to_owned(), why }
}
