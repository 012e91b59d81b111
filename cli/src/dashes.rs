//! Repairs the options of a command line that came through a word processor or a mail program.

use std::ffi::OsString;

/// The characters that word processors put in place of `-`: hyphen, non-breaking hyphen, figure dash, en
/// dash, em dash, horizontal bar and minus sign.
const TYPOGRAPHIC_DASHES: [char; 7] =
    ['\u{2010}', '\u{2011}', '\u{2012}', '\u{2013}', '\u{2014}', '\u{2015}', '\u{2212}'];

/// Replaces typographic dashes with hyphens, if the argument is then an option of the program.
pub(crate) fn repair_dashes(argument: OsString, program: &clap::Command) -> OsString {
    let Some(text) = argument.to_str().filter(|text| text.contains(TYPOGRAPHIC_DASHES)) else {
        return argument;
    };
    let (written, value) = text.split_at(text.find('=').unwrap_or(text.len()));
    let written = written.replace(TYPOGRAPHIC_DASHES, "-");
    let name = written.trim_start_matches('-');
    if name.len() == written.len() || name != "help" && !defines_option(program, name) {
        return argument;
    }
    format!("{}{name}{value}", if name.len() == 1 { "-" } else { "--" }).into()
}

fn defines_option(command: &clap::Command, name: &str) -> bool {
    let is_named = |option: &clap::Arg| {
        option.get_long() == Some(name) || option.get_short().is_some_and(|short| name.chars().eq([short]))
    };
    command.get_arguments().any(is_named)
        || command.get_subcommands().any(|inner| defines_option(inner, name))
}
