//! Reads the message of `hop --error`: the text itself, a file, or standard input.

use callboard_validator::files::FileNameOrigin;

use crate::disk::{STANDARD_INPUT, path_from_portable_name};
use crate::error::Error;
use crate::inputs;
use crate::io::Io;

pub(super) fn read(argument: &str, estate: &str, io: &Io<'_>) -> Result<String, Error> {
    let usage = |help: &str| Error::Usage { what: "--error", help: help.to_owned() };
    if argument == STANDARD_INPUT && estate == STANDARD_INPUT {
        return Err(usage("standard input can have the estate or the message, not both"));
    }
    // A misspelled file name must not be taken for an unknown message.
    let looks_like_file =
        !argument.contains(char::is_whitespace) && inputs::has_extension(argument, &["txt", "log"]);
    let text = if argument == STANDARD_INPUT || looks_like_file || path_from_portable_name(argument).is_file()
    {
        inputs::read_text(argument, FileNameOrigin::Typed, io)?
    } else {
        argument.to_owned()
    };
    if text.trim().is_empty() {
        return Err(usage("the message is empty; give its text in quotes, or a file that has it"));
    }
    Ok(text)
}
