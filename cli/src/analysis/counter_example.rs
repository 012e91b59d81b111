//! Saves a sweep's counter-example as a scenario file, which breaks the same promise when it is run.

use std::path::{Component, Path, PathBuf};

use callboard_sim::sweep::counter_example::CounterExample;
use callboard_validator::check;
use callboard_validator::files::{Files, SHIPPED};
use callboard_validator::finding::Severity;
use callboard_validator::written;

use crate::disk::name_of;
use crate::disk::write::{PendingWrite, WriteError, read_existing, write};
use crate::error::Error;

/// Returns the text of the scenario file that will be stored at `path` and refers to the estate file
/// `estate`.
pub fn text(files: &dyn Files, example: &CounterExample, estate: &str, path: &Path) -> String {
    let from = match estate.starts_with(SHIPPED) {
        true => estate.to_owned(),
        false => relative_path(path.parent().unwrap_or(Path::new("")), Path::new(estate)),
    };
    let about = vec![
        "A counter-example that `callboard sweep` found: `callboard run` breaks the same promise.".to_owned(),
        format!("Broken at {}: {}", example.broken_at, example.instead),
    ];
    let of = |expected: &[String]| written::scenario(&example.scenario, &from, &about, expected);
    let name = name_of(path);
    let text = of(&[]);
    let with_example = WithMemoryFile { files, name: &name, text: &text };
    let (report, _) = check::stage(&with_example, &name);
    let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
    let mut codes: Vec<String> = errors.map(|finding| format!("{}:error", finding.code)).collect();
    codes.sort();
    codes.dedup();
    of(&codes)
}

/// A file reader that also serves one in-memory file, which is not on disk.
pub(crate) struct WithMemoryFile<'a> {
    /// The reader for all other files.
    pub(crate) files: &'a dyn Files,
    /// The name of the in-memory file.
    pub(crate) name: &'a str,
    /// The content of the in-memory file.
    pub(crate) text: &'a str,
}

impl Files for WithMemoryFile<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        if name == self.name { Ok(self.text.as_bytes().to_vec()) } else { self.files.read(name) }
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        if name == self.name { self.read(name) } else { self.files.read_named(name) }
    }
}

/// Returns the path of `file` relative to `folder`, or an absolute path if that is not possible.
fn relative_path(folder: &Path, file: &Path) -> String {
    let is_step = |part: &Component<'_>| !matches!(part, Component::CurDir);
    let here: Vec<_> = folder.components().filter(is_step).collect();
    let there: Vec<_> = file.components().filter(is_step).collect();
    let climbs = here.iter().any(|part| matches!(part, Component::ParentDir));
    if folder.is_absolute() != file.is_absolute() || climbs {
        let whole = std::path::absolute(file).unwrap_or_else(|_| file.to_owned());
        return name_of(&whole);
    }
    let shared = here.iter().zip(&there).take_while(|(one, other)| one == other).count();
    let up = here[shared..].iter().map(|_| Component::ParentDir);
    let path: PathBuf = up.chain(there[shared..].iter().copied()).collect();
    name_of(&path)
}

/// Returns the path for the counter-example with this index: `path` for the first, then `NAME-2.toml` and so
/// on.
pub fn numbered(path: &Path, number: usize) -> PathBuf {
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

/// Writes a new file. An existing file is overwritten only with `force`.
pub fn save(path: &Path, text: &str, force: bool) -> Result<(), Error> {
    save_all(&[path.to_owned()], &[text.to_owned()], force)
}

/// Writes all files or none. Existing files are overwritten only with `force`.
pub(crate) fn save_all(paths: &[PathBuf], texts: &[String], force: bool) -> Result<(), Error> {
    let mut files = Vec::new();
    for (path, text) in paths.iter().zip(texts) {
        let there = if force { read_existing(path, true) } else { Ok(None) };
        let replaces = there.map_err(|why| WriteError { path: path.clone(), why })?;
        files.push(PendingWrite {
            path: path.clone(),
            bytes: text.clone().into_bytes(),
            replaces,
            is_user_named: true,
        });
    }
    Ok(write(&files)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn estate_path_is_relative_to_the_scenario_folder() {
        let from = |folder: &str, file: &str| relative_path(Path::new(folder), Path::new(file));
        assert_eq!(from("", "scenarios/estates/k2.toml"), "scenarios/estates/k2.toml");
        assert_eq!(from("scenarios", "scenarios/estates/k2.toml"), "estates/k2.toml");
        assert_eq!(from("out/found", "./scenarios/k2.toml"), "../../scenarios/k2.toml");
        assert_eq!(from("/tmp/found", "/srv/k2.toml"), "../../srv/k2.toml");
        assert!(from("/tmp", "k2.toml").starts_with('/'), "{}", from("/tmp", "k2.toml"));
    }

    #[test]
    fn further_counter_examples_are_numbered() {
        let name = |number| numbered(Path::new("out/found.toml"), number);
        assert_eq!(name(0), Path::new("out/found.toml"));
        assert_eq!(name(2), Path::new("out/found-3.toml"));
    }
}
