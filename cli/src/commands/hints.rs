//! Finds what somebody meant by a command line that is not quite right.

use std::ffi::OsString;

use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use callboard_validator::syntax::nearest::nearest;
use callboard_validator::words::keywords::find_keyword;
use clap::Command;
use clap::error::{ContextKind, ContextValue, ErrorKind};

use super::overview::command_names;
use crate::disk::path_from_portable_name;
use crate::error::Error;
use crate::library::{self, BuiltInFileOrFolder};

/// Each command with the words that other programs have for its job.
const SYNONYMS: [(&str, &[&str]); 14] = [
    ("validate", &["check", "lint", "verify"]),
    ("run", &["test", "tests", "scenario", "scenarios"]),
    ("what-if", &["simulate", "rehearse", "failover", "lose", "fail", "move", "reboot", "crash", "drain"]),
    ("new", &["init", "create", "describe"]),
    ("example", &["list", "demo", "template"]),
    ("import", &["collect", "export", "scan"]),
    ("report", &["status", "show", "analyze", "health", "audit", "doctor"]),
    ("explain", &["why", "log", "logs", "error", "event", "diagnose", "troubleshoot"]),
    ("plan", &["change"]),
    ("apply", &["deploy", "execute", "script"]),
    ("gate", &["approve"]),
    ("hop", &["double-hop", "kerberos", "delegation", "spn"]),
    ("lesson", &["learn", "teach", "tutorial", "lab"]),
    ("serve", &["mock"]),
];

const HOW_TO_ROLL_BACK: &str =
    r"'.\apply.ps1 -Undo' rolls a plan back, and so does 'callboard apply PLAN --backend powershell --undo'";
const HOW_TO_SAVE_SCENARIO: &str =
    "'callboard what-if ESTATE lose NODE --save-scenario FILE.toml' writes a scenario";

/// Jobs that take more than the name of a command, each after the command that people look for it under, if any.
const TASKS: [(Option<&str>, &[&str], &str); 7] = [
    (None, &["rollback", "undo", "revert"], HOW_TO_ROLL_BACK),
    (None, &["fix", "repair"], "'callboard plan ESTATE --change fix' plans the fixes"),
    (
        None,
        &["patch"],
        "'callboard what-if ESTATE patch' simulates it, and 'callboard plan ESTATE --change patch' plans it",
    ),
    (None, &["dr-test"], "'callboard plan ESTATE --change dr-test' plans it"),
    (None, &["ssis", "layout"], "'callboard compare ESTATE' compares the SSIS layouts"),
    (Some("new"), &["scenario", "test"], HOW_TO_SAVE_SCENARIO),
    (Some("new"), &["estate", "ag", "fci", "ssis"], "use 'callboard new cluster'"),
];

/// Options of other programs, with the commands that the advice is for; none stands for all. The first match wins.
const FOREIGN_OPTIONS: [(&[&str], &[&str], &str); 13] = [
    (&["strict"], &["validate", "run"], "use '--fail-on warning'"),
    (&["strict"], &["what-if"], "use '--fail-on at-risk,unknown'"),
    (&["strict"], &["report"], "use '--fail-on problem,unknown'"),
    (&["strict"], &["hop"], "use '--fail-on broken,unknown'"),
    (&["rollback", "undo", "revert"], &["plan", "apply"], HOW_TO_ROLL_BACK),
    (&["save", "scenario"], &["what-if"], HOW_TO_SAVE_SCENARIO),
    (&["fix"], &["validate"], "'--suggest' shows the corrections, and '--suggest --write' makes them"),
    (&["fix"], &[], "'callboard plan ESTATE --change fix' plans the fixes"),
    (
        &["dry-run", "whatif", "what-if"],
        &["apply"],
        "without '--backend', apply only rehearses; '--backend powershell --what-if' checks the real cluster",
    ),
    (&["dry-run", "whatif", "what-if"], &["validate"], "without '--write', validate changes nothing"),
    (&["dry-run", "whatif", "what-if"], &[], "leave it out: this command never changes your cluster"),
    (&["html"], &[], "use '-o NAME.html'"),
    (&["debug", "details"], &[], "use '-v'"),
];

/// Replaces clap's advice for an unknown long option, which is to pass it as a value.
pub(crate) fn suggest_option(usage: &mut clap::Error, program: &Command, arguments: &[OsString]) {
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
    let advice = known
        .map(|(.., advice)| (*advice).to_owned())
        .or_else(|| suggest_as_value(typed, named_command(program, arguments)?));
    usage.remove(ContextKind::Suggested);
    if let Some(advice) = advice {
        usage.remove(ContextKind::SuggestedArg);
        usage.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![advice.into()]));
    }
}

/// Finds the option that has a word among its values, as `--show` has `timeline`.
fn suggest_as_value(typed: &str, command: &Command) -> Option<String> {
    command.get_arguments().find_map(|option| {
        let value = option.get_possible_values().into_iter().find(|value| value.matches(typed, true))?;
        Some(format!("use '--{} {}'", option.get_long()?, value.get_name()))
    })
}

fn named_command<'a>(program: &'a Command, arguments: &[OsString]) -> Option<&'a Command> {
    program.find_subcommand(arguments.get(1)?)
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
pub(crate) fn suggest_command(usage: &mut clap::Error, program: &Command, arguments: &[OsString]) {
    let (ErrorKind::InvalidSubcommand, Some(ContextValue::String(typed))) =
        (usage.kind(), usage.get(ContextKind::InvalidSubcommand))
    else {
        return;
    };
    let parent = named_command(program, arguments);
    let task = TASKS.iter().find(|(under, words, _)| {
        *under == parent.map(Command::get_name) && find_keyword(typed, words).is_some()
    });
    if let Some((.., advice)) = task {
        usage.remove(ContextKind::SuggestedSubcommand);
        usage.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![(*advice).into()]));
        return;
    }
    let commands = command_names(parent.unwrap_or(program));
    let synonym = SYNONYMS.iter().find(|(_, words)| parent.is_none() && find_keyword(typed, words).is_some());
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
