//! Finds what somebody meant by a command line that is not quite right.

use std::ffi::OsString;

use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use callboard_validator::syntax::nearest::nearest;
use callboard_validator::words::keywords::find_keyword;
use clap::error::{ContextKind, ContextValue, ErrorKind};

use crate::disk::path_from_portable_name;
use crate::error::Error;
use crate::library::{self, BuiltInFileOrFolder};

/// Each command with the words that other programs have for its job.
const SYNONYMS: [(&str, &[&str]); 7] = [
    ("validate", &["check", "lint", "verify", "test"]),
    ("what-if", &["simulate", "failover", "patch", "lose", "fail"]),
    ("example", &["init", "new", "list", "demo", "template"]),
    ("import", &["collect", "export", "scan"]),
    ("report", &["status", "show", "analyze"]),
    ("explain", &["why", "log", "logs"]),
    ("plan", &["fix", "change"]),
];

/// Replaces the ways in which Windows and other programs ask for help or the version.
pub(crate) fn translate_requests(arguments: &mut [OsString]) {
    for (position, argument) in arguments.iter_mut().enumerate().skip(1) {
        match (position, argument.to_str()) {
            (_, Some("/?" | "-?")) => *argument = "--help".into(),
            (1, Some("version")) => *argument = "--version".into(),
            _ => {}
        }
    }
}

/// Replaces clap's suggestion for an unknown command, which takes `check` for `schema`.
pub(crate) fn suggest_command(usage: &mut clap::Error, commands: &[&str]) {
    let (ErrorKind::InvalidSubcommand, Some(ContextValue::String(typed))) =
        (usage.kind(), usage.get(ContextKind::InvalidSubcommand))
    else {
        return;
    };
    let synonym = SYNONYMS.iter().find(|(_, words)| find_keyword(typed, words).is_some());
    match synonym.map(|(command, _)| *command).or_else(|| nearest(typed, commands.iter().copied())) {
        Some(meant) => usage.insert(ContextKind::SuggestedSubcommand, ContextValue::String(meant.to_owned())),
        None => usage.remove(ContextKind::SuggestedSubcommand),
    };
}

/// Adds to the error for a missing file that a shipped one has this name.
pub(crate) fn suggest_shipped_file(error: Error) -> Error {
    let is_shipped = |name: &str| {
        !path_from_portable_name(name).exists()
            && matches!(library::find_built_in_entry(name), Ok(BuiltInFileOrFolder::File(_)))
    };
    match error {
        Error::Unreadable { name, why } if is_shipped(&name) => {
            let why = format!("{why}; did you mean `{BUILT_IN_FILE_PREFIX}{name}`?");
            Error::Unreadable { name, why }
        }
        other => other,
    }
}
