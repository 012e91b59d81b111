//! Sorts the arguments of `explain` into a text, logs, and an estate or export. They may come in any order.

use std::cell::Cell;
use std::path::Path;

use callboard_diagnosis::reference::complaints::Complaint;
use callboard_validator::files::{BUILT_IN_FILE_PREFIX, FileNameOrigin};
use callboard_validator::import::{self, ESTATE_FILE_NAME, FileCommand};

use super::input;
use crate::disk::{STANDARD_INPUT, files_below, path_from_portable_name, portable_file_name};
use crate::inputs;
use crate::io::Io;

/// The arguments of `explain`.
pub(super) struct Arguments<'a> {
    /// What is to be explained.
    pub(super) subject: Vec<String>,
    /// The text beside a subject of logs.
    pub(super) question: Option<String>,
    pub(super) cluster: Option<&'a str>,
}

pub(super) fn split<'a>(words: &'a [String], io: &Io<'_>) -> Arguments<'a> {
    let whole = Arguments { subject: words.to_vec(), question: None, cluster: None };
    if words.len() < 2 {
        return whole;
    }
    let (mut paths, text) = separate(words);
    let mut cluster = None;
    if let Some(position) = paths.iter().rposition(|path| !exists(path) || describes_cluster(path, io)) {
        let path = paths[position];
        cluster = Some(path);
        // A folder of exports can have a cluster.log too.
        if !path_from_portable_name(path).is_dir() || !has_logs(path, io) {
            paths.remove(position);
        }
    }
    let owned = |words: &[&str]| Vec::from_iter(words.iter().map(|word| (*word).to_owned()));
    if text.is_empty() {
        return Arguments { subject: owned(&paths), question: None, cluster };
    }
    let question = text.join(" ");
    let is_quoted = text.len() == 1 && is_question(&question);
    // A dash at the end of a pasted message is punctuation.
    paths.retain(|path| is_quoted || *path != STANDARD_INPUT);
    if is_question(&question)
        && input::missing_file_error(&owned(&text)).is_none()
        && paths.iter().any(|path| has_logs(path, io))
    {
        // People keep all that they have collected in one folder.
        let cluster = cluster.or_else(|| paths.iter().copied().find(|path| has_export(path, io)));
        return Arguments { subject: owned(&paths), question: Some(question), cluster };
    }
    match paths[..] {
        // Beside a quoted text, a path is meant as facts even if it has none. The user must hear of that.
        [path] if is_quoted && cluster.is_none() => {
            Arguments { subject: vec![question], question: None, cluster: Some(path) }
        }
        _ => {
            let rest = words.iter().filter(|word| Some(word.as_str()) != cluster);
            Arguments { subject: rest.cloned().collect(), question: None, cluster }
        }
    }
}

/// Returns the paths and the words of the text. Inside a text without quotes, a word only happens to name a file.
fn separate(words: &[String]) -> (Vec<&str>, Vec<&str>) {
    let all = Vec::from_iter(words.iter().map(String::as_str));
    let is_quoted = |word: &str| word.contains(' ') && !exists(word);
    let has_quoted_text = all.iter().any(|word| is_quoted(word));
    let has_path = all.iter().any(|word| *word != STANDARD_INPUT && exists(word));
    let is_path = |word: &str| {
        let is_mistyped = inputs::has_extension(word, &["toml"])
            || has_quoted_text && (has_path || all.len() == 2 && word.contains('/'));
        exists(word) || !word.contains(' ') && is_mistyped
    };
    let start = all.iter().position(|word| !is_path(word)).unwrap_or(all.len());
    let end = all.iter().rposition(|word| !is_path(word)).map_or(start, |last| last + 1);
    ([&all[..start], &all[end..]].concat(), all[start..end].to_vec())
}

fn exists(word: &str) -> bool {
    word.starts_with(BUILT_IN_FILE_PREFIX) || input::existing_files(&[word.to_owned()]).is_some()
}

/// Any other single word is more likely a mistyped path.
fn is_question(text: &str) -> bool {
    text.contains([' ', '?'])
        || text.parse::<i64>().is_ok()
        || text.starts_with("0x")
        || Complaint::named(text).is_some()
}

fn describes_cluster(word: &str, io: &Io<'_>) -> bool {
    let path = path_from_portable_name(word);
    if word.starts_with(BUILT_IN_FILE_PREFIX) {
        input::shipped_logs(word).is_none()
    } else if path.is_dir() {
        let is_log_folder = inputs::list_possible_logs(&path).iter().any(|name| is_of_log_folder(name));
        path.join(ESTATE_FILE_NAME).is_file() || !is_log_folder && has_export(word, io)
    } else {
        // A pipe can be read only once.
        path.is_file()
            && (inputs::has_extension(word, &["toml"]) || is_export(word, FileNameOrigin::Typed, io))
    }
}

fn has_export(folder: &str, io: &Io<'_>) -> bool {
    let path = path_from_portable_name(folder);
    path.is_dir()
        && files_below(&path, &FileCommand::Import.extensions())
            .iter()
            .any(|file| is_export(&portable_file_name(file), FileNameOrigin::Named, io))
}

fn is_of_log_folder(name: &str) -> bool {
    inputs::is_named_like_error_log(Path::new(name)) || inputs::has_extension(name, &["xel"])
}

fn is_log(name: &str, origin: FileNameOrigin, io: &Io<'_>) -> bool {
    import::read_file_start(io.files.as_ref(), name, origin).is_ok_and(|start| import::is_log(&start))
}

fn has_logs(word: &str, io: &Io<'_>) -> bool {
    let is_or_holds_log = |name: &String, origin| {
        if inputs::has_extension(name, &["zip"]) {
            may_archive_logs(name, origin, io)
        } else {
            is_of_log_folder(name) || is_log(name, origin, io)
        }
    };
    let names = input::existing_files(&[word.to_owned()]).unwrap_or_default();
    input::shipped_logs(word).is_some()
        || names.iter().any(|name| {
            let path = path_from_portable_name(name);
            if path.is_dir() {
                inputs::list_possible_logs(&path)
                    .iter()
                    .any(|file| is_or_holds_log(file, FileNameOrigin::Named))
            } else {
                // A pipe can be read only once.
                name == STANDARD_INPUT || !path.is_file() || is_or_holds_log(name, FileNameOrigin::Typed)
            }
        })
}

/// A cluster.log is an export too, and an archive of SQL LogScout has one. Here both count as logs.
fn is_export(name: &str, origin: FileNameOrigin, io: &Io<'_>) -> bool {
    let is_log = if inputs::has_extension(name, &["zip"]) {
        may_archive_logs(name, origin, io)
    } else {
        is_log(name, origin, io)
    };
    !is_log && import::is_export(io.files.as_ref(), name, origin)
}

fn may_archive_logs(name: &str, origin: FileNameOrigin, io: &Io<'_>) -> bool {
    let has_log = Cell::new(false);
    let is_nested_archive = |path: &str| {
        has_log.set(has_log.get() || is_of_log_folder(path) || inputs::has_extension(path, &["log"]));
        inputs::has_extension(path, &["zip"])
    };
    let listed = io.files.open(name, origin).and_then(|file| {
        import::stream_archived_files(
            input::archive_source(name, file),
            name,
            &is_nested_archive,
            &mut |_, _| {},
        )
    });
    listed.is_err() || has_log.get()
}
