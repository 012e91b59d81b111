//! The `import` command: makes an estate from the exports of a real cluster.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use callboard_text::phrases::quote_argument;
use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::{
    ESTATE_FILE_NAME, EXPORT_SCRIPT_TEXT, Options, REPLICA_QUERY, STATE_FILE_NAME, import,
};

use super::options::output_name::note_written;
use super::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::disk::write::{self, PendingWrite};
use crate::disk::{journal, path_from_portable_name, portable_file_name};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::import::ImportV1;
use crate::progress::ProgressLine;
use crate::{answer, cluster_exports, inputs, render};

/// Turn the exports of a real cluster into an estate: a TOML file that describes it
///
/// It reads any mix of: the file of collect.ps1; the output of Get-Cluster* as text, CSV, JSON or CLIXML;
/// cluster.exe listings; registry exports; SSIS configuration files; LDIF, setspn, Get-AD* and SharpHound;
/// cluster.log; the result of --query; CREATE AVAILABILITY GROUP scripts; listings of dbatools. Importing
/// into the same folder again adds to the estate, and keeps your changes.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", set_show_values(render::import::SECTION_NAMES)))]
#[command(after_help = "Examples:
  callboard import --collector -o collect.ps1
  callboard import callboard-N1.json N1_cluster.log -o prod
  callboard import --query -o replicas.sql")]
pub(crate) struct Args {
    /// Files, folders or ZIP archives
    #[arg(required_unless_present_any = ["collector", "query", "weekly"], value_name = "FILE")]
    paths: Vec<PathBuf>,
    /// Print collect.ps1, a read-only script that exports a cluster into one file
    #[arg(long, conflicts_with = "paths")]
    collector: bool,
    /// Print a read-only query for SQL Server, whose result alone gives an estate
    #[arg(long, conflicts_with_all = ["paths", "collector", "cluster", "node"])]
    query: bool,
    /// Print weekly.ps1, which queries every replica of your clusters and writes their report
    #[arg(long, conflicts_with_all = ["paths", "collector", "query", "cluster", "node"])]
    weekly: bool,
    /// The cluster to import, where the files hold several
    #[arg(long, value_name = "NAME")]
    cluster: Option<String>,
    /// The node of the registry exports and configuration files that are not named after one
    #[arg(long, value_name = "NAME")]
    node: Option<String>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: VerbosityOptions,
    /// The folder for the estate (default: imported); for a script or the query, the file to write
    #[arg(long, short, value_name = "FOLDER")]
    output: Option<PathBuf>,
}

impl Args {
    /// Returns true if `--output` names the folder for the estate, and not a file for the printed result.
    pub(crate) fn has_output_folder(&self) -> bool {
        !self.collector && !self.query && !self.weekly
    }

    /// Says what to do with the script or the query. A pipeline gets only the text itself.
    pub(crate) fn say_how_to_collect(&self, io: &mut Io<'_>) -> Result<(), Error> {
        if self.has_output_folder() || self.output.is_none() && !io.watched {
            return Ok(());
        }
        let step = if self.collector {
            "run it on one node, as administrator. Then: callboard report FILE, with the file that it writes"
        } else if self.weekly {
            "run it with -Server NAME, or list one instance of each cluster in servers.txt beside it"
        } else {
            "run it on each replica, and save the results in one folder. Then: callboard report FOLDER"
        };
        Ok(writeln!(io.err, "Next: {step}")?)
    }
}

/// Runs `callboard import`: imports the files, writes the estate completely or not at all, and prints what is
/// missing.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if args.collector || args.weekly {
        let script = if args.weekly { super::weekly_script::render() } else { EXPORT_SCRIPT_TEXT.to_owned() };
        // Notepad of Windows Server 2016 needs these line ends.
        script.lines().try_for_each(|line| write!(io.out, "{line}\r\n"))?;
        return Ok(Exit::Ok);
    }
    if args.query {
        write!(io.out, "{REPLICA_QUERY}")?;
        return Ok(Exit::Ok);
    }
    io.cache_standard_input();
    let folder =
        path_from_portable_name(&portable_file_name(args.output.as_deref().unwrap_or(Path::new("imported"))));
    inputs::ensure_not_built_in(&portable_file_name(&folder))?;
    if folder.is_file() && inputs::has_extension(&portable_file_name(&folder), &["toml"]) {
        let name = portable_file_name(&folder);
        let why = format!(
            "-o names a folder; to add to this estate, run `callboard import {} FILE -o FOLDER`",
            quote_argument(&name)
        );
        return Err(Error::Unwritable { name, why });
    }
    for name in [ESTATE_FILE_NAME, STATE_FILE_NAME] {
        inputs::confined_output_path(&folder, name, io)?;
    }
    finish_interrupted_import(&folder, io)?;
    let names = list_input_files(&args.paths, &folder, io)?;
    // A file is replaced only if it is still as it was read.
    let read = RefCell::new(BTreeMap::new());
    let existing_content = |name: &str| {
        read.borrow_mut()
            .entry(name.to_owned())
            .or_insert_with(|| {
                write::read_file_to_replace(&folder.join(name), false)
                    .map_err(|why| format!("`{}`: {why}", portable_file_name(&folder.join(name))))
            })
            .clone()
    };
    let progress = ProgressLine::start("importing", &io.progress);
    let imported = import(
        io.files.as_ref(),
        &names,
        &Options { windows: io.windows, cluster: args.cluster.clone(), node: args.node.clone() },
        &existing_content,
    )
    .map(cluster_exports::failures::explain)?;
    drop(progress);
    cluster_exports::access::print_advice(&imported.notes.denials, io)?;
    if let ([file], []) = (&imported.notes.unread_files[..], &imported.formats[..]) {
        return Err(Error::Unreadable { name: file.place.clone(), why: file.text.clone() });
    }
    let unwritable = |why: String| Error::Unwritable { name: portable_file_name(&folder), why };
    let mut changed = Vec::new();
    for (name, bytes) in &imported.files.0 {
        let (path, replaces) =
            (inputs::confined_output_path(&folder, name, io)?, existing_content(name).map_err(unwritable)?);
        fs::create_dir_all(path.parent().unwrap_or(&folder)).map_err(|why| unwritable(why.to_string()))?;
        inputs::remove_stale_temp_files([path.as_path()].into_iter(), io)?;
        if replaces.as_ref() != Some(bytes) {
            changed.push(PendingWrite {
                path,
                bytes: bytes.clone(),
                expected_old_content: replaces,
                is_named_by_user: false,
                is_private: false,
            });
        }
    }
    changed.sort_by_key(|file| !file.path.ends_with(ESTATE_FILE_NAME));
    journal::write(&folder, &changed)?;
    // The labelled lines name the estate, and nothing may come before their verdict.
    if args.format != AnswerFormat::Text || io.prefers_sentences {
        note_written(&Vec::from_iter(changed.into_iter().map(|file| file.path)), io)?;
    }
    if let Some((first, _)) = names.first() {
        super::accepted::warn_if_left_behind(first, &portable_file_name(&folder), io)?;
    }
    let result = ImportV1::from_import(&imported, &|name| portable_file_name(&folder.join(name)));
    args.view.write_answer(
        args.format,
        &answer::import::import_answer(&imported, &result),
        || &result,
        (render::import::SECTION_NAMES, &|name, out| render::import::print_section(&result, name, out)),
        io,
    )?;
    Ok(if result.estate.is_some() && imported.is_recognized { Exit::Ok } else { Exit::CouldNot })
}

/// Makes the files of the folder fit together again, so that no value of a killed import passes for an edit.
fn finish_interrupted_import(folder: &Path, io: &mut Io<'_>) -> Result<(), Error> {
    let outcome = match journal::recover(folder, &|name| inputs::confined_output_path(folder, name, io))? {
        None => return Ok(()),
        Some(journal::Recovery::Finished) => "is now finished",
        Some(journal::Recovery::Dropped) => "had changed nothing",
    };
    Ok(writeln!(io.err, "note: an earlier import was interrupted, and {outcome}")?)
}

/// Lists the input files, without those that an earlier import wrote into the output folder.
fn list_input_files(
    paths: &[PathBuf],
    folder: &Path,
    io: &mut Io<'_>,
) -> Result<Vec<(String, FileNameOrigin)>, Error> {
    let written = folder.join("files").canonicalize().ok();
    let is_written = |name: &str| {
        written
            .as_ref()
            .zip(path_from_portable_name(name).canonicalize().ok())
            .is_some_and(|(written, file)| file.starts_with(written))
    };
    let mut all: Vec<(String, FileNameOrigin)> = inputs::expand_path_arguments(paths)
        .iter()
        .flat_map(|path| cluster_exports::list_possible_export_files(path))
        .collect();
    all.retain(|(name, origin)| *origin == FileNameOrigin::Typed || !is_written(name));
    if all.is_empty() {
        inputs::point_to_logs(&paths[0], io)?;
        Err(Error::NothingFound { name: portable_file_name(&paths[0]), what: "export" })
    } else {
        Ok(all)
    }
}
