//! The subcommands. Each reads its input, calls the library, renders the result, and returns an exit code.
//!
//! Each command has one file or folder, which also defines its options. `change` has `plan`, `apply` and `gate`,
//! and `options` has the options that commands share. `menu` tells the browser page in `cli/page` what to offer, so
//! that the page needs no wording of its own about clusters.

mod accepted;
pub(crate) mod change;
pub(crate) mod compare;
pub(crate) mod diff;
pub(crate) mod example;
pub(crate) mod explain;
pub(crate) mod guess;
pub(crate) mod hints;
pub(crate) mod hop;
pub(crate) mod import;
pub(crate) mod lesson;
pub(crate) mod manual;
pub(crate) mod menu;
pub(crate) mod merge;
pub(crate) mod new;
pub(crate) mod options;
pub(crate) mod overview;
pub(crate) mod redact;
pub(crate) mod report;
pub(crate) mod rules;
pub(crate) mod run;
pub(crate) mod sample;
pub mod schema;
pub(crate) mod serve;
pub(crate) mod sweep;
pub(crate) mod validate;
mod weekly_script;
pub(crate) mod what_if;

use std::collections::BTreeSet;
use std::path::Path;

use callboard_diagnosis::shortcuts;
use callboard_sim::model::estate::Estate;
use callboard_validator::change::ClusterDescription;
use callboard_validator::check;
use callboard_validator::finding::{Report, Severity};
use callboard_validator::rule::Implication;
use callboard_validator::survey::ResourceType;

use crate::disk::portable_file_name;
use crate::disk::write::{self, PendingWrite};
use crate::error::Error;
use crate::inputs;
use crate::io::Io;
use crate::notices::NoticeKind;
use crate::render;

pub(crate) use options::FailOn;
pub(crate) use options::Format;

/// Reads and validates an estate for simulation. Returns it with the validation report.
fn read_estate(name: &str, io: &mut Io<'_>) -> Result<(Estate, Report), Error> {
    take_estate_from_report(check::estate(io.files.as_ref(), name), name, io)
}

/// Reads an estate in order to simulate the calls between its clients and services. The estate may have no
/// cluster, and must then not be given to the cluster simulator.
fn read_estate_cluster_optional(name: &str, io: &mut Io<'_>) -> Result<(Estate, Report), Error> {
    read_estate_as_of(name, None, io)
}

/// Like [`read_estate_cluster_optional`], without the acknowledgments that expired before `today`.
fn read_estate_as_of(
    name: &str,
    today: Option<jiff::civil::Date>,
    io: &mut Io<'_>,
) -> Result<(Estate, Report), Error> {
    let mut report = check::estate_as_of(io.files.as_ref(), name, today);
    report.estate = report.estate.or(report.model_without_cluster.take());
    take_estate_from_report(report, name, io)
}

fn take_estate_from_report(
    mut report: Report,
    name: &str,
    io: &mut Io<'_>,
) -> Result<(Estate, Report), Error> {
    match report.estate.take() {
        Some(mut estate) if Error::unreadable(&report, name).is_none() => {
            estate.allows_shortcuts = shortcuts::are_allowed();
            warn_about_unrecognized_input(&report, &estate, io)?;
            Ok((*estate, report))
        }
        _ => Err(report_cannot_simulate(&report, name, io)),
    }
}

/// Prints the errors that prevent an estate or scenario from being simulated, and returns the command's
/// error.
fn report_cannot_simulate(report: &Report, name: &str, io: &mut Io<'_>) -> Error {
    if let Some(error) = Error::unreadable(report, name) {
        return error;
    }
    if inputs::has_extension(name, &["json"]) && report::is_plan_file(Path::new(name), io) {
        let why = "it is a plan, which `report`, `apply` and `gate` take; to test the cluster that it leads to, use \
                   `plan --scenarios`, or run its script on `serve`";
        return Error::Unreadable { name: name.to_owned(), why: why.to_owned() };
    }
    if report.model_without_cluster.is_some() {
        return Error::NoCluster { name: name.to_owned() };
    }
    match render::findings::diagnostics(report, Severity::Error, io.colour, io.err) {
        Ok(()) => Error::NothingToPlay { name: name.to_owned() },
        Err(error) => error.into(),
    }
}

/// Warns about input that may have been misread, such as unknown keys or resource types, because the answer
/// depends on it.
fn warn_about_unrecognized_input(report: &Report, estate: &Estate, io: &mut Io<'_>) -> Result<(), Error> {
    const MAX_WARNINGS: usize = 5;
    let types: BTreeSet<&str> = estate.resources.iter().map(|resource| resource.type_name.as_str()).collect();
    let unknown =
        types.into_iter().filter(|name| !name.is_empty() && ResourceType::named(name) == ResourceType::Other);
    let unknown = unknown
        .map(|name| format!("the resource type `{name}` is simulated only as a start time and a stop time"));
    let doubtful = report.findings.iter().filter(|finding| {
        finding.severity == Severity::Warning && finding.implies(Implication::DoubtfulInput)
    });
    let doubtful = doubtful.map(|finding| {
        let place = finding.place.map(|place| {
            format!("{}:{}: ", report.sources.get(place.source).name, report.sources.position(place).line)
        });
        let help = finding.help.as_ref().map(|help| format!("; {help}"));
        format!("{}{}{}", place.unwrap_or_default(), finding.message, help.unwrap_or_default())
    });
    let mut warnings = doubtful.chain(unknown);
    for warning in warnings.by_ref().take(MAX_WARNINGS) {
        io.notify(NoticeKind::Warning, warning)?;
    }
    if let more @ 1.. = warnings.count() {
        io.notify(NoticeKind::Warning, format!("{more} more; `callboard validate` shows them"))?;
    }
    Ok(())
}

/// Reads an estate, or the exports of a cluster, into the editable form that change plans work on.
fn read_editable_estate(path: &Path, io: &mut Io<'_>) -> Result<ClusterDescription, Error> {
    read_description(inputs::resolve_estate(path, io)?, io)
}

fn read_description(name: String, io: &mut Io<'_>) -> Result<ClusterDescription, Error> {
    read_estate(&name, io)?;
    ClusterDescription::read(io.files.as_ref(), &name).ok_or(Error::NothingToPlay { name })
}

/// Writes all files into a folder, or none. `is_private` names those that may hold a password. `replaces` decides
/// whether to overwrite an existing file that has different content.
fn write_files_to_folder(
    folder: &Path,
    files: Vec<(String, Vec<u8>)>,
    is_private: &dyn Fn(&str) -> bool,
    replaces: fn(&[u8], &[u8]) -> Result<bool, &'static str>,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    inputs::ensure_not_built_in(&portable_file_name(folder))?;
    let mut changed = Vec::new();
    for (name, bytes) in files {
        let path = inputs::confined_output_path(folder, &name, io)?;
        let unwritable = |why: String| Error::Unwritable { name: portable_file_name(&path), why };
        std::fs::create_dir_all(path.parent().unwrap_or(folder))
            .map_err(|why| unwritable(why.to_string()))?;
        inputs::remove_stale_temp_files([path.as_path()].into_iter(), io)?;
        let existing = write::read_file_to_replace(&path, false).map_err(unwritable)?;
        if existing
            .as_ref()
            .map_or(Ok(true), |old| if *old == bytes { Ok(false) } else { replaces(old, &bytes) })
            .map_err(|why| unwritable(why.to_owned()))?
        {
            changed.push(PendingWrite {
                path,
                bytes,
                expected_old_content: existing,
                is_named_by_user: false,
                is_private: is_private(&name),
            });
        }
    }
    save_files(&changed, io)
}

/// Writes all files or none, and says which.
fn save_files(files: &[PendingWrite], io: &mut Io<'_>) -> Result<(), Error> {
    write::write_atomically(files)?;
    options::output_name::note_written(&files.iter().map(|file| file.path.clone()).collect::<Vec<_>>(), io)
}
