//! Finds the estate or the export that the user names beside a text or logs, and examines it.

use std::cell::Cell;
use std::path::Path;

use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::change::ClusterDescription;
use callboard_validator::check;
use callboard_validator::files::{BUILT_IN_FILE_PREFIX, FileNameOrigin};
use callboard_validator::import::{self, ESTATE_FILE_NAME, FileCommand};

use super::input;
use crate::analysis::checkup::Checkup;
use crate::disk::{files_below, path_from_portable_name, portable_file_name};
use crate::error::Error;
use crate::inputs;
use crate::io::Io;

/// The arguments of `explain`.
pub(super) struct Arguments<'a> {
    /// What is to be explained.
    pub(super) subject: Vec<String>,
    pub(super) cluster: Option<&'a str>,
}

pub(super) fn split<'a>(words: &'a [String], io: &Io<'_>) -> Arguments<'a> {
    let is_path = |word: &String| {
        word.starts_with(BUILT_IN_FILE_PREFIX) || input::existing_files(std::slice::from_ref(word)).is_some()
    };
    let mut subject = words.to_vec();
    let [first, .., last] = words else { return Arguments { subject, cluster: None } };
    if !words.iter().all(is_path) {
        // After a quoted text, a path is meant as facts even if it has none. The user must hear of that.
        let follows_text = words.len() == 2 && first.contains(' ') && !is_path(first);
        let is_cluster = if is_path(last) {
            follows_text || describes_cluster(last, io)
        } else {
            !last.contains(' ')
                && (follows_text && last.contains('/') || inputs::has_extension(last, &["toml"]))
        };
        subject.truncate(words.len() - usize::from(is_cluster));
        return Arguments { subject, cluster: is_cluster.then_some(last.as_str()) };
    }
    let cluster = words.iter().rposition(|word| describes_cluster(word, io)).map(|position| {
        // A folder of exports can have a cluster.log too.
        if !has_logs(&words[position], io) {
            subject.remove(position);
        }
        words[position].as_str()
    });
    Arguments { subject, cluster }
}

/// Examines the cluster as `report` does.
pub(super) fn examine(path: &str, io: &mut Io<'_>) -> Result<Checkup, Error> {
    let name = inputs::resolve_estate(path.as_ref(), io)?;
    let files = io.files.as_ref();
    let report = check::estate(files, &name);
    let estate = report.estate.as_deref().ok_or_else(|| Error::Unreadable {
        name: path.to_owned(),
        why: "it is missing, has errors or describes no cluster; `callboard validate` says which".to_owned(),
    })?;
    let describe = || ClusterDescription::read(files, &name);
    Ok(Checkup::new(estate, &report.findings, Known::default(), describe, &io.stop))
}

fn describes_cluster(word: &str, io: &Io<'_>) -> bool {
    let path = path_from_portable_name(word);
    if word.starts_with(BUILT_IN_FILE_PREFIX) {
        input::shipped_logs(word).is_none()
    } else if path.is_dir() {
        let is_log_folder = inputs::list_possible_logs(&path).iter().any(|name| is_of_log_folder(name));
        let files = files_below(&path, &FileCommand::Import.extensions());
        let has_export =
            || files.iter().any(|file| is_export(&portable_file_name(file), FileNameOrigin::Named, io));
        path.join(ESTATE_FILE_NAME).is_file() || !is_log_folder && has_export()
    } else {
        // A pipe can be read only once.
        path.is_file()
            && (inputs::has_extension(word, &["toml"]) || is_export(word, FileNameOrigin::Typed, io))
    }
}

fn is_of_log_folder(name: &str) -> bool {
    inputs::is_named_like_error_log(Path::new(name)) || inputs::has_extension(name, &["xel"])
}

fn is_log(name: &str, origin: FileNameOrigin, io: &Io<'_>) -> bool {
    import::read_file_start(io.files.as_ref(), name, origin).is_ok_and(|start| import::is_log(&start))
}

fn has_logs(word: &str, io: &Io<'_>) -> bool {
    let path = path_from_portable_name(word);
    path.is_dir()
        && inputs::list_possible_logs(&path).iter().any(|name| is_log(name, FileNameOrigin::Named, io))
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
