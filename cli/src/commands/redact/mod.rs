//! The `redact` command: copies an estate with all names replaced.

mod destination;
mod restore;

use std::path::{Path, PathBuf};

use callboard_validator::redact::redact;

use super::options::view::{AnswerFormat, VerbosityOptions};
use super::report_cannot_simulate;
use crate::answer;
use crate::commands::accepted::lookup;
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::redact::RedactionSummaryV1;
use crate::render;
use crate::render::parts::Detail;
use destination::RedactionPaths;

/// Copy an estate without your names, to show it to others
///
/// Names, addresses, accounts, paths and comments are replaced, in the estate and in each file that it points
/// at. Findings and results stay the same. `-o FOLDER` says where the copy goes (default: redacted). A
/// private list translates an answer back.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard redact estate.toml -o redacted
  callboard redact --restore redacted.private.json answer.txt")]
pub(crate) struct Args {
    /// The estate; with --restore, callboard's output about the redacted copy
    file: PathBuf,
    /// Where to write the private list of original and replacement names (default: FOLDER.private.json)
    #[arg(long, value_name = "FILE")]
    private_list: Option<PathBuf>,
    /// Print output about a redacted copy with your own names, taken from this private list
    #[arg(long, value_name = "LIST", conflicts_with_all = ["private_list", "format"])]
    restore: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[arg(from_global)]
    output: Option<PathBuf>,
}

impl Args {
    /// Returns true if `--output` names the folder for the redacted copy, and not a file for the printed
    /// result.
    pub(crate) fn has_output_folder(&self) -> bool {
        self.restore.is_none()
    }
}

/// Runs `callboard redact`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.cache_standard_input();

    if let Some(list) = &args.restore {
        return restore::print_with_original_names(
            &portable_file_name(&args.file),
            &portable_file_name(list),
            io,
        );
    }
    let name = inputs::resolve_estate(&args.file, io)?;
    let folder = args.output.as_deref().unwrap_or(Path::new("redacted"));
    let destination = RedactionPaths::new(folder, args.private_list.as_deref())?;
    let redaction =
        redact(io.files.as_ref(), &name).map_err(|report| report_cannot_simulate(&report, &name, io))?;
    let result = RedactionSummaryV1::from_redaction(
        &redaction,
        portable_file_name(&destination.copy_folder),
        portable_file_name(&destination.name_mapping_file),
    );
    destination.write_redaction(redaction)?;
    super::options::output_name::note_written(&[destination.copy_folder, destination.name_mapping_file], io)?;
    let answer = answer::redact::redaction_answer(&result, lookup::find(&name, io).as_deref());
    if args.format == AnswerFormat::Text {
        let sentences = render::answer::list_sentences(&answer);
        render::parts::print_answer(&answer.parts, &sentences, Detail::Only, io)?;
    } else {
        VerbosityOptions::default().write_answer(
            args.format,
            &answer,
            || &result,
            (&[], &|_, _| Ok(())),
            io,
        )?;
    }
    Ok(Exit::Ok)
}
