//! The `example` command: lists the shipped estates, or copies one.

use std::path::{Path, PathBuf};

use callboard_validator::files::BUILT_IN_FILE_PREFIX;

use super::options::output_name::save_result;
use crate::disk::write::{self, PendingWrite};
use crate::disk::{STANDARD_INPUT, portable_file_name};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::answer::TableV1;
use crate::library::{self, Topic};
use crate::notices::NoticeKind;
use crate::render::layout::LayoutWriter;

/// List the estates that ship with callboard, or copy one to start your own from
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard example
  callboard example contoso                     # writes contoso.toml
  callboard example linked-server -o my.toml")]
pub(crate) struct Args {
    /// The example to copy (default: list them)
    name: Option<String>,
    /// Also list the small clusters on which the shipped scenarios are based
    #[arg(long, conflicts_with = "name")]
    all: bool,
    #[arg(from_global)]
    output: Option<PathBuf>,
}

impl Args {
    /// Returns true if `--output` names the copy, and not a file for the list.
    pub(crate) fn makes_copy(&self) -> bool {
        self.name.is_some()
    }
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    match &args.name {
        Some(name) => copy(name.trim().trim_start_matches(BUILT_IN_FILE_PREFIX), args.output.as_deref(), io)?,
        None => list(args.all, io)?,
    }
    Ok(Exit::Ok)
}

fn list(lists_all: bool, io: &mut Io<'_>) -> Result<(), Error> {
    let (examples, others): (Vec<_>, Vec<_>) =
        library::examples().iter().partition(|example| lists_all || example.is_featured());
    for topic in Topic::ALL {
        let rows = examples.iter().filter(|example| example.topic == topic);
        let rows = rows.map(|example| vec![example.name.to_owned(), example.summary.clone()]).collect();
        let table = TableV1::of(&[&topic.heading().to_uppercase(), ""], rows, usize::MAX);
        LayoutWriter::for_standard_output(io).print_table(&table)?;
        writeln!(io.out)?;
    }
    let exports = library::EXPORTS.map(|(name, _, summary)| vec![name.to_owned(), summary.to_owned()]);
    LayoutWriter::for_standard_output(io).print_table(&TableV1::of(
        &["EXPORTS", ""],
        exports.into(),
        usize::MAX,
    ))?;
    if lists_all {
        writeln!(io.out, "\nThe SSIS examples also go by their earlier names:")?;
        for (earlier, listed) in library::earlier_names() {
            writeln!(io.out, "  {earlier} is {listed}")?;
        }
    }
    writeln!(io.out, "\nTry one: callboard report shipped:NAME\nCopy one: callboard example NAME")?;
    if !others.is_empty() {
        writeln!(io.out, "List {} more: callboard example --all", others.len())?;
    }
    Ok(writeln!(io.out, "Describe your own: callboard new cluster, or callboard new chain")?)
}

fn copy(name: &str, output: Option<&Path>, io: &mut Io<'_>) -> Result<(), Error> {
    let unknown = |_| Error::UnknownName {
        kind: "example",
        name: name.to_owned(),
        help: match library::similar_example(name) {
            _ if name.eq_ignore_ascii_case("ssis") => {
                let layouts = library::examples().iter().filter(|example| example.topic == Topic::Ssis);
                format!(
                    "choose a layout: {}",
                    layouts.map(|example| example.name).collect::<Vec<_>>().join(", ")
                )
            }
            Some(near) => format!("did you mean `{near}`?"),
            None => "`callboard example --all` lists them".to_owned(),
        },
    };
    let bytes = library::relocatable_built_in_copy(name).map_err(unknown)?;
    let mut path = PathBuf::from(Path::new(name).file_name().unwrap_or_default());
    if path.extension().is_none() {
        path.set_extension("toml");
    }
    let path = output.map_or(path, Path::to_owned);
    let has_shipped_configuration = path != Path::new(STANDARD_INPUT) && library::is_ssis_layout(name);
    write_new_file(path, bytes, io)?;
    if has_shipped_configuration {
        io.notify(
            NoticeKind::Note,
            "the copy reads shipped XML and registry files. Copy one with `callboard example shipped:PATH`, or let \
             `callboard new cluster` write all of them with your own names.",
        )?;
    }
    Ok(())
}

/// Writes a file for the user to work on, or prints it for `-`. It replaces no other content.
pub(super) fn write_new_file(path: PathBuf, bytes: Vec<u8>, io: &mut Io<'_>) -> Result<(), Error> {
    if path == Path::new(STANDARD_INPUT) {
        return Ok(io.out.write_all(&bytes)?);
    }
    save_result(&prepare_new_file(path, bytes)?, io)
}

/// Checks that a file can be written without replacing other content.
pub(super) fn prepare_new_file(path: PathBuf, bytes: Vec<u8>) -> Result<PendingWrite, Error> {
    let refused = |why: String| Error::Unwritable { name: portable_file_name(&path), why };
    inputs::ensure_not_built_in(&portable_file_name(&path))?;
    let old = write::read_file_to_replace(&path, false).map_err(refused)?;
    // The earlier copy may hold somebody's work by now.
    if old.as_ref().is_some_and(|old| !old.is_empty() && *old != bytes) {
        return Err(refused("it is there already; name another file with -o".to_owned()));
    }
    write::check_writable(&path, true).map_err(refused)?;
    Ok(PendingWrite { path, bytes, expected_old_content: old, is_named_by_user: true, is_private: false })
}
