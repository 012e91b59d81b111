//! Saves a counter-example (a fault sequence that violates a promise of the estate) as a scenario file that
//! reproduces it.

use std::path::{Component, Path, PathBuf};

use callboard_sim::sweep::counter_example::CounterExample;
use callboard_validator::check;
use callboard_validator::files::{BUILT_IN_FILE_PREFIX, Files, FilesWithOverlay};
use callboard_validator::finding::Severity;
use callboard_validator::written;

use crate::disk::portable_file_name;
use crate::disk::write::{PendingWrite, WriteError, read_file_to_replace, write_atomically};
use crate::error::Error;

/// Returns the TOML text of a scenario that reproduces a counter-example (a fault sequence that breaks a
/// promise). The scenario will be stored at `path`, and refers to the estate file `estate`.
pub(crate) fn text(files: &dyn Files, example: &CounterExample, estate: &str, path: &Path) -> String {
    let estate_path = reference_from(path, estate);
    let comments = vec![
        "A counter-example that `callboard sweep` found: `callboard run` breaks the same promise.".to_owned(),
        format!("Broken at {}: {}", example.broken_at, example.instead),
    ];
    let render =
        |expected: &[String]| written::render_scenario(&example.scenario, &estate_path, &comments, expected);
    let name = portable_file_name(path);
    let text = render(&[]);
    let with_example = FilesWithOverlay { base_files: files, overlay_name: &name, overlay_text: &text };
    let (report, _) = check::load_scenario_on(&with_example, &name, Some(estate));
    let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
    let mut codes: Vec<String> = errors.map(|finding| format!("{}:error", finding.code)).collect();
    codes.sort();
    codes.dedup();
    render(&codes)
}

/// Returns the name by which a scenario that is stored at `path` refers to a file.
pub(crate) fn reference_from(path: &Path, file: &str) -> String {
    let file = crate::cluster_exports::without_needless_suffix(file);
    if file.starts_with(BUILT_IN_FILE_PREFIX) {
        return file;
    }
    let relative = relative_path(path.parent().unwrap_or(Path::new("")), Path::new(&file));
    if relative.is_empty() { ".".to_owned() } else { relative }
}

/// Returns the path of `file` relative to `folder`, or an absolute path if that is not possible.
fn relative_path(folder: &Path, file: &Path) -> String {
    let is_step = |part: &Component<'_>| !matches!(part, Component::CurDir);
    let folder_parts: Vec<_> = folder.components().filter(is_step).collect();
    let file_parts: Vec<_> = file.components().filter(is_step).collect();
    let climbs = folder_parts.iter().any(|part| matches!(part, Component::ParentDir));
    if folder.is_absolute() != file.is_absolute() || climbs {
        let whole = std::path::absolute(file).unwrap_or_else(|_| file.to_owned());
        return portable_file_name(&whole);
    }
    let shared = folder_parts.iter().zip(&file_parts).take_while(|(one, other)| one == other).count();
    let up = folder_parts[shared..].iter().map(|_| Component::ParentDir);
    let path: PathBuf = up.chain(file_parts[shared..].iter().copied()).collect();
    portable_file_name(&path)
}

/// Returns the path of the scenario file with this index: `path` for the first, then `NAME-2.toml` and so on.
pub(crate) fn numbered_path(path: &Path, number: usize) -> PathBuf {
    if number == 0 {
        return path.to_owned();
    }
    let mut name = path.file_stem().unwrap_or_default().to_owned();
    name.push(format!("-{}", number + 1));
    if let Some(extension) = path.extension() {
        name.push(".");
        name.push(extension);
    }
    path.with_file_name(name)
}

/// Writes each text to its path, either all of them or none. Existing files are overwritten only with
/// `force`.
pub(crate) fn save_all_files(paths: &[PathBuf], texts: &[String], force: bool) -> Result<(), Error> {
    let mut files = Vec::new();
    for (path, text) in paths.iter().zip(texts) {
        let existing = if force { read_file_to_replace(path, true) } else { Ok(None) };
        let replaces = existing.map_err(|why| WriteError { path: path.clone(), reason: why })?;
        files.push(PendingWrite {
            path: path.clone(),
            bytes: text.clone().into_bytes(),
            expected_old_content: replaces,
            is_named_by_user: true,
            is_private: false,
        });
    }
    Ok(write_atomically(&files)?)
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn estate_path_is_relative_to_the_scenario_folder() {
        let from = |folder: &str, file: &str| relative_path(Path::new(folder), Path::new(file));
        assert_eq!(
            from("", "scenarios/estates/ssis-same-role.toml"),
            "scenarios/estates/ssis-same-role.toml"
        );
        assert_eq!(from("scenarios", "scenarios/estates/ssis-same-role.toml"), "estates/ssis-same-role.toml");
        assert_eq!(
            from("out/found", "./scenarios/ssis-same-role.toml"),
            "../../scenarios/ssis-same-role.toml"
        );
        // On Windows, a path is absolute only with its drive.
        let root = if cfg!(windows) { "C:/" } else { "/" };
        assert_eq!(
            from(&format!("{root}tmp/found"), &format!("{root}srv/ssis-same-role.toml")),
            "../../srv/ssis-same-role.toml"
        );
        let mixed = from(&format!("{root}tmp"), "ssis-same-role.toml");
        assert!(Path::new(&mixed).is_absolute(), "{mixed}");
    }

    #[test]
    fn further_counter_examples_are_numbered() {
        let name = |number| numbered_path(Path::new("out/found.toml"), number);
        assert_eq!(name(0), Path::new("out/found.toml"));
        assert_eq!(name(2), Path::new("out/found-3.toml"));
    }
}
