//! What a command line names: files and folders of the disk, and those of the shipped library.

use std::path::{Path, PathBuf};

use callboard_validator::check;
use callboard_validator::files::{Files, OpenFile, Origin, SHIPPED};
use callboard_validator::source::text::decode;

use crate::cluster_exports;
use crate::disk::write::{self, Interrupted};
use crate::disk::{STANDARD_INPUT, files_below, name_of, path_of, whole, wildcards};
use crate::error::Error;
use crate::io::Io;
use crate::library::{self, Named};
use crate::text::{plural, printable};

/// What files that are read end with.
const ENDINGS: [&str; 3] = ["toml", "reg", "xml"];

/// What a path of a command line stands for. Files are named as [`Io::files`] knows them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Input {
    /// One file, or standard input.
    File(String),
    /// The files of a folder.
    Folder(Vec<String>),
}

impl Input {
    /// Finds what is meant. Nothing is said of a file that is not there: whoever reads it does.
    pub(crate) fn of(path: &Path, io: &mut Io<'_>) -> Result<Input, Error> {
        let name = name_of(path);
        if let Some(wanted) = name.strip_prefix(SHIPPED) {
            let unknown =
                |help| Error::UnknownName { kind: "shipped file or folder", name: name.clone(), help };
            return library::find(wanted).map(|found| Input::shipped(found, "")).map_err(unknown);
        }
        let path = &path_of(&name);
        if path.is_dir() {
            std::fs::read_dir(path)
                .map_err(|error| Error::Unreadable { name: name.clone(), why: error.to_string() })?;
            return Ok(Input::Folder(files_below(path, &ENDINGS).iter().map(|path| name_of(path)).collect()));
        }
        if name == STANDARD_INPUT || path.exists() {
            return Ok(Input::File(name));
        }
        match Input::of_the_project(path) {
            None => Ok(Input::File(name)),
            Some(found) => {
                let instead = match &found {
                    Input::File(name) => format!("`{}`", printable(name)),
                    Input::Folder(files) => plural(files.len(), "shipped file"),
                };
                writeln!(
                    io.err,
                    "callboard: `{}` is not there; reading {instead} instead",
                    printable(&name)
                )?;
                Ok(found)
            }
        }
    }

    /// What a path in the project's folder of scenarios means where that folder has it no more, or is not at hand.
    fn of_the_project(path: &Path) -> Option<Input> {
        let typed = name_of(path);
        let whole = std::path::absolute(path).map(|path| name_of(&path)).unwrap_or_default();
        let (folder, path) = library::in_project(&typed).or_else(|| library::in_project(&whole))?;
        Some(Input::shipped(library::at(path)?, folder))
    }

    /// Files of the library; those of the disk where `folder` has them.
    fn shipped(found: Named, folder: &str) -> Input {
        let name = |path: String| {
            let on_disk = format!("{folder}/{path}");
            if !folder.is_empty() && Path::new(&on_disk).is_file() {
                on_disk
            } else {
                format!("{SHIPPED}{path}")
            }
        };
        match found {
            Named::File(path) => Input::File(name(path)),
            Named::Folder(paths) => {
                let read = paths.into_iter().filter(|path| ends_with(path, &ENDINGS));
                Input::Folder(read.map(name).collect())
            }
        }
    }
}

/// The files that a folder holds: nobody typed their names.
pub(crate) struct InFolder<'a>(pub(crate) &'a dyn Files);

impl Files for InFolder<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        self.0.read_named(name)
    }

    fn open(&self, name: &str, _: Origin) -> Result<OpenFile<'_>, String> {
        self.0.open(name, Origin::Named)
    }
}

/// The paths of a command line, with their wildcards and lists worked off.
pub(crate) fn expanded(paths: &[PathBuf]) -> Vec<PathBuf> {
    paths.iter().flat_map(|path| wildcards::expand(path)).collect()
}

/// The name of the estate that a path stands for: a file, an export, or a folder of exports.
pub(crate) fn estate(path: &Path, io: &mut Io<'_>) -> Result<String, Error> {
    let imported = match wildcards::expand(path).as_slice() {
        [one] => cluster_exports::as_estate(one, io)?,
        _ => None,
    };
    imported.map_or_else(|| file(path, io), Ok)
}

/// The name of the one file that a path stands for.
pub(crate) fn file(path: &Path, io: &mut Io<'_>) -> Result<String, Error> {
    let paths = wildcards::expand(path);
    let [path] = paths.as_slice() else {
        return Err(Error::Unreadable {
            name: name_of(path),
            why: format!("it stands for {} files; name one", paths.len()),
        });
    };
    match Input::of(path, io)? {
        Input::File(name) => Ok(name),
        Input::Folder(files) => {
            let example = files
                .first()
                .map_or(String::new(), |file| format!("; name one of its files, such as `{file}`"));
            Err(Error::Unreadable { name: name_of(path), why: format!("it is a folder{example}") })
        }
    }
}

/// The bytes of a file, as [`Io::files`] knows it.
pub(crate) fn read(name: &str, io: &Io<'_>) -> Result<Vec<u8>, Error> {
    io.files.read(name).map_err(|why| Error::Unreadable { name: name.to_owned(), why })
}

/// The text of a file, in whichever encoding it is stored.
pub(crate) fn text(name: &str, origin: Origin, io: &Io<'_>) -> Result<String, Error> {
    let unreadable = |why| Error::Unreadable { name: name.to_owned(), why };
    let bytes = whole(io.files.as_ref(), name, origin).map_err(unreadable)?;
    decode(bytes).map(|decoded| decoded.text).map_err(|why| unreadable(format!("{why}; save it as UTF-8")))
}

/// The files of a folder that are read here. Of others, such as a `Cargo.toml`, the number is told.
pub(crate) fn ours(files: Vec<String>, io: &mut Io<'_>) -> Result<Vec<String>, Error> {
    let is_ours = |name: &String| {
        name.starts_with(SHIPPED)
            || io.files.read_named(name).map_or(true, |bytes| check::is_ours(name, bytes))
    };
    let (ours, others): (Vec<String>, Vec<String>) = files.into_iter().partition(is_ours);
    if let Some(first) = others.first() {
        let count = plural(others.len(), "file");
        writeln!(io.err, "callboard: skipped {count} of other programs, such as `{}`", printable(first))?;
    }
    Ok(ours)
}

/// Whether a file has one of these endings.
pub(crate) fn ends_with(name: &str, endings: &[&str]) -> bool {
    let ending = Path::new(name).extension().unwrap_or_default();
    endings.iter().any(|wanted| ending.eq_ignore_ascii_case(wanted))
}

/// Removes what interrupted runs left beside these files, and says what became of the files.
pub(crate) fn clean<'a>(paths: impl Iterator<Item = &'a Path>, io: &mut Io<'_>) -> Result<(), Error> {
    for path in paths {
        let name = printable(&name_of(path)).into_owned();
        match write::clean(path) {
            None => {}
            Some(Interrupted::Before) => {
                writeln!(io.err, "callboard: an earlier run was interrupted before it changed `{name}`")?;
            }
            Some(Interrupted::After) => {
                writeln!(io.err, "callboard: an earlier run was interrupted after it changed `{name}`")?;
            }
        }
    }
    Ok(())
}

/// The path of a file that is to be written into a folder. Only the folder was typed, so a link in it is bound by `--confine-to`.
pub(crate) fn within(folder: &Path, name: &str, io: &Io<'_>) -> Result<PathBuf, Error> {
    let path = folder.join(name);
    let leads_out = |bounds: &PathBuf| {
        path.ancestors()
            .take_while(|part| *part != folder)
            .any(|part| part.is_symlink() && !part.canonicalize().is_ok_and(|real| real.starts_with(bounds)))
    };
    if io.confined_to.as_ref().is_some_and(leads_out) {
        let why = "a link leads out of the folder of `--confine-to`".to_owned();
        return Err(Error::Unwritable { name: name_of(&path), why });
    }
    Ok(path)
}

/// What ships with the program is the same for everybody: nothing is written there.
pub(crate) fn refuse_shipped(name: &str) -> Result<(), Error> {
    if !name.starts_with(SHIPPED) {
        return Ok(());
    }
    let why = "files that ship with callboard are never changed; name a file of your own".to_owned();
    Err(Error::Unwritable { name: name.to_owned(), why })
}
