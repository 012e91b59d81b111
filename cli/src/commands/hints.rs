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
const SYNONYMS: [(&str, &[&str]); 9] = [
    ("validate", &["check", "lint", "verify"]),
    ("run", &["test", "tests", "scenario", "scenarios"]),
    ("what-if", &["simulate", "failover", "patch", "lose", "fail"]),
    ("new", &["init", "create", "describe"]),
    ("example", &["list", "demo", "template"]),
    ("import", &["collect", "export", "scan"]),
    ("report", &["status", "show", "analyze"]),
    ("explain", &["why", "log", "logs"]),
    ("plan", &["fix", "change"]),
];

/// Options of other programs, with the commands that the advice is for; none stands for all. The first match wins.
const FOREIGN_OPTIONS: [(&[&str], &[&str], &str); 9] = [
    (&["fix"], &["validate"], "'--suggest' shows the corrections, and '--suggest --write' makes them"),
    (&["fix"], &[], "'callboard plan ESTATE --change fix' plans the fixes"),
    (
        &["dry-run", "whatif", "what-if"],
        &["apply"],
        "without '--backend', apply only rehearses; '--backend powershell --what-if' checks the real cluster",
    ),
    (&["dry-run", "whatif", "what-if"], &["validate"], "without '--write', validate changes nothing"),
    (&["dry-run", "whatif", "what-if"], &[], "leave it out: this command never changes your cluster"),
    (&["json"], &[], "use '--format json'"),
    (&["html"], &[], "use '-o NAME.html'"),
    (&["csv"], &["validate"], "use '--format csv'"),
    (&["debug", "details"], &[], "use '-v'"),
];

/// Replaces clap's advice for an unknown long option, which is to pass it as a value.
pub(crate) fn suggest_option(usage: &mut clap::Error, arguments: &[OsString]) {
    let (ErrorKind::UnknownArgument, Some(ContextValue::String(typed))) =
        (usage.kind(), usage.get(ContextKind::InvalidArg))
    else {
        return;
    };
    let Some(typed) = typed.strip_prefix("--").filter(|name| !name.contains(' ')) else { return };
    let is_command = |name: &&str| arguments.get(1).is_some_and(|word| word == name);
    let known = FOREIGN_OPTIONS.iter().find(|(names, commands, _)| {
        find_keyword(typed, names).is_some() && (commands.is_empty() || commands.iter().any(is_command))
    });
    usage.remove(ContextKind::Suggested);
    if let Some((_, _, advice)) = known {
        usage.remove(ContextKind::SuggestedArg);
        usage.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![(*advice).into()]));
    }
}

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
