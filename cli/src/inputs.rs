//! Resolves command-line paths to files and folders, on disk or in the built-in scenario library.

use std::path::{Path, PathBuf};

use callboard_text::phrases::quote_argument;
use callboard_text::{count_with_noun, printable};
use callboard_validator::check;
use callboard_validator::files::{BUILT_IN_FILE_PREFIX, FileNameOrigin, Files, OpenFile};
use callboard_validator::import::{self, ESTATE_FILE_NAME, FileCommand};
use callboard_validator::source::input::FileFormat;
use callboard_validator::source::text::decode;
use callboard_validator::source::today::Today;

use crate::cluster_exports;
use crate::disk::write::{self, InterruptedWrite};
use crate::disk::{
    STANDARD_INPUT, files_below, files_below_where, is_accepted_file, path_from_portable_name,
    portable_file_name, read_to_end, wildcards,
};
use crate::error::Error;
use crate::io::Io;
use crate::library::{self, BuiltInFileOrFolder};
use crate::notices::NoticeKind;

/// A resolved command-line path. The file names can be passed to [`Io::files`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ResolvedPath {
    /// The name of one file, or `-` for standard input.
    File(String),
    /// The names of the input files below a folder.
    Folder(Vec<String>),
}

impl ResolvedPath {
    /// Resolves a path, and fails with what a file is if it is a log, a script or the like.
    pub(crate) fn from_path(path: &Path, io: &mut Io<'_>) -> Result<ResolvedPath, Error> {
        let resolved = ResolvedPath::of_any_format(path, io)?;
        if let ResolvedPath::File(name) = &resolved
            && let Some(file) = identify_foreign_file(name, io.files.as_ref())
        {
            return Err(Error::Unreadable { name: name.clone(), why: file.to_string() });
        }
        Ok(resolved)
    }

    /// Resolves a path. A missing file is not an error here; it is reported when it is read.
    pub(crate) fn of_any_format(path: &Path, io: &mut Io<'_>) -> Result<ResolvedPath, Error> {
        let name = portable_file_name(path);
        if let Some(wanted) = name.strip_prefix(BUILT_IN_FILE_PREFIX) {
            let unknown =
                |help| Error::UnknownName { kind: "shipped file or folder", name: name.clone(), help };
            return library::find_built_in_entry(wanted)
                .map(|found| ResolvedPath::from_library_entry(found, ""))
                .map_err(unknown);
        }
        let path = &path_from_portable_name(&name);
        if is_accepted_file(path) {
            let why =
                "it lists accepted causes, and is read with the exports in or below its folder; name those";
            return Err(Error::Unreadable { name, why: why.to_owned() });
        }
        if path.is_dir() {
            std::fs::read_dir(path)
                .map_err(|error| Error::Unreadable { name: name.clone(), why: error.to_string() })?;
            let files = files_below(path, &FileCommand::Validate.extensions());
            if files.is_empty() {
                point_to_logs(path, io)?;
            }
            return Ok(ResolvedPath::Folder(files.iter().map(|path| portable_file_name(path)).collect()));
        }
        if name == STANDARD_INPUT {
            io.cache_standard_input();
        }
        if name == STANDARD_INPUT || path.exists() {
            return Ok(ResolvedPath::File(name));
        }
        match ResolvedPath::find_in_library(path) {
            None => Ok(ResolvedPath::File(name)),
            Some(found) => {
                let instead = match &found {
                    ResolvedPath::File(name) => format!("`{name}`"),
                    ResolvedPath::Folder(files) => count_with_noun(files.len(), "shipped file"),
                };
                io.notify(NoticeKind::Note, format!("`{name}` is not there; reading {instead} instead"))?;
                Ok(found)
            }
        }
    }

    /// Looks up a missing path below `scenarios/` in the built-in library, for files that have moved or are
    /// not checked out.
    fn find_in_library(path: &Path) -> Option<ResolvedPath> {
        let typed = portable_file_name(path);
        let absolute = std::path::absolute(path).map_or_default(|path| portable_file_name(&path));
        let (folder, path) = library::split_at_library_folder(&typed)
            .or_else(|| library::split_at_library_folder(&absolute))?;
        Some(ResolvedPath::from_library_entry(library::find_by_exact_path(path)?, folder))
    }

    /// Converts a built-in file or folder to a resolved path, preferring the copies on disk below `folder`.
    fn from_library_entry(found: BuiltInFileOrFolder, folder: &str) -> ResolvedPath {
        let name = |path: String| {
            let on_disk = format!("{folder}/{path}");
            if !folder.is_empty() && Path::new(&on_disk).is_file() {
                on_disk
            } else {
                format!("{BUILT_IN_FILE_PREFIX}{path}")
            }
        };
        match found {
            BuiltInFileOrFolder::File(path) => ResolvedPath::File(name(path)),
            BuiltInFileOrFolder::Folder(paths) => {
                let read =
                    paths.into_iter().filter(|path| has_extension(path, &FileCommand::Validate.extensions()));
                ResolvedPath::Folder(read.map(name).collect())
            }
        }
    }
}

/// Says what a file is, if it is a log, a script or the like. Parsing it would only list errors.
pub(crate) fn identify_foreign_file(name: &str, files: &dyn Files) -> Option<import::ForeignFile> {
    // A pipe can be read only once, and an estate may quote a log in a comment.
    if name != STANDARD_INPUT && (!path_from_portable_name(name).is_file() || has_extension(name, &["toml"]))
    {
        return None;
    }
    let start = import::read_file_start(files, name, FileNameOrigin::Typed).ok()?;
    // Results, plans and scenarios have no format in the table of `import`.
    let may_be_own = FileFormat::of("", &start) == FileFormat::Json || check::is_toml_text(&start);
    if may_be_own { None } else { import::identify_foreign_file(&start, FileCommand::Validate) }
}

/// Lists the files below a folder that may be logs, such as those of SQL Server's LOG folder.
pub(crate) fn list_possible_logs(folder: &Path) -> Vec<String> {
    files_below_where(folder, &may_be_log).iter().map(|path| portable_file_name(path)).collect()
}

/// Whether a file in a folder or an archive is worth opening for its logs.
pub(crate) fn may_be_log(path: &Path) -> bool {
    let name = path.to_string_lossy();
    let has_log_extension =
        has_extension(&name, &FileCommand::Explain.extensions()) || has_extension(&name, &["zip"]);
    (is_named_like_error_log(path) || has_log_extension) && !is_foreign_to_logs(path)
}

/// Whether a file is known to lie beside logs, and to say nothing about a failover. Those beside a memory dump
/// repeat the end of the error log, without saying whose it is.
pub(crate) fn is_foreign_to_logs(path: &Path) -> bool {
    const STARTS: [&str; 8] =
        ["sqldump", "sqldmpr", "exception.log", "fdlaunch", "sqlft", "extlaunch", "sqlagent.", "##"];
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    // SQL LogScout puts the server and the time before each name.
    name.split('_').any(|part| STARTS.iter().any(|start| part.starts_with(start)))
        || name.starts_with("._")
        || has_extension(&name, &["mdmp", "dmp", "trc", "blg", "etl"])
}

pub(crate) fn is_named_like_error_log(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.to_string_lossy().to_lowercase().contains("errorlog"))
}

/// Names the command for a folder of logs, which another command is about to refuse.
pub(crate) fn point_to_logs(folder: &Path, io: &mut Io<'_>) -> Result<(), Error> {
    let is_log = |name: &String| {
        import::read_file_start(io.files.as_ref(), name, FileNameOrigin::Named)
            .is_ok_and(|start| import::is_log(&start))
    };
    if folder.is_dir() && list_possible_logs(folder).iter().any(is_log) {
        let name = portable_file_name(folder);
        let command = format!("callboard explain {}", quote_argument(&name));
        writeln!(
            io.err,
            "note: `{}` has logs; to read them, run: {}",
            printable(&name),
            printable(&command)
        )?;
    }
    Ok(())
}

/// A file reader for files found by scanning a folder. It opens each as [`FileNameOrigin::Named`], so that devices,
/// pipes and files outside `--confine-to` are refused.
pub(crate) struct FolderScanReader<'a>(pub(crate) &'a dyn Files);

impl Files for FolderScanReader<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        self.0.read_named(name)
    }

    fn open(&self, name: &str, _: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        self.0.open(name, FileNameOrigin::Named)
    }

    fn today(&self) -> Option<Today> {
        self.0.today()
    }
}

/// Expands the wildcards and comma-separated lists in command-line paths.
pub(crate) fn expand_path_arguments(paths: &[PathBuf]) -> Vec<PathBuf> {
    let mut all = Vec::from_iter(paths.iter().flat_map(|path| wildcards::expand_argument(path)));
    // A wildcard also lists the file of accepted causes, which commands find by themselves.
    if !all.iter().all(|path| is_accepted_file(path)) {
        all.retain(|path| !is_accepted_file(path));
    }
    all
}

/// Resolves a path to the name of an estate. An export or a folder of exports is imported in memory first.
pub(crate) fn resolve_estate(path: &Path, io: &mut Io<'_>) -> Result<String, Error> {
    let imported = match wildcards::expand_argument(path).as_slice() {
        [one] => cluster_exports::import_as_virtual_estate(one, io)?,
        _ => None,
    };
    imported.map_or_else(|| resolve_file(path, io), Ok)
}

/// Resolves a path to exactly one file name. A folder that `import` made stands for its estate. Fails for
/// another folder, or a wildcard with several matches.
pub(crate) fn resolve_file(path: &Path, io: &mut Io<'_>) -> Result<String, Error> {
    let paths = wildcards::expand_argument(path);
    let [path] = paths.as_slice() else {
        return Err(Error::Unreadable {
            name: portable_file_name(path),
            why: format!("it stands for {} files; name one", paths.len()),
        });
    };
    match ResolvedPath::from_path(path, io)? {
        ResolvedPath::File(name) => Ok(name),
        ResolvedPath::Folder(files) => {
            let imported = portable_file_name(&path.join(ESTATE_FILE_NAME));
            if let Some(estate) = files.iter().find(|file| **file == imported) {
                return Ok(estate.clone());
            }
            let example = files
                .first()
                .map_or(String::new(), |file| format!("; name one of its files, such as `{file}`"));
            Err(Error::Unreadable { name: portable_file_name(path), why: format!("it is a folder{example}") })
        }
    }
}

/// Reads the bytes of a file through [`Io::files`].
pub(crate) fn read_file_bytes(name: &str, io: &Io<'_>) -> Result<Vec<u8>, Error> {
    io.files.read(name).map_err(|why| Error::Unreadable { name: name.to_owned(), why })
}

/// Reads a file as text.
pub(crate) fn read_text(name: &str, origin: FileNameOrigin, io: &Io<'_>) -> Result<String, Error> {
    let unreadable = |why| Error::Unreadable { name: name.to_owned(), why };
    let bytes = read_to_end(io.files.as_ref(), name, origin).map_err(unreadable)?;
    decode(bytes).map(|decoded| decoded.text).map_err(|why| unreadable(why.describe(name)))
}

/// Keeps the files that callboard can read. Prints how many others, such as a `Cargo.toml`, were skipped.
pub(crate) fn keep_supported_files(files: Vec<String>, io: &mut Io<'_>) -> Result<Vec<String>, Error> {
    let is_supported = |name: &String| {
        name.starts_with(BUILT_IN_FILE_PREFIX)
            || io.files.read_named(name).map_or(true, |bytes| check::is_input_file(name, bytes))
    };
    let (supported, mut others): (Vec<String>, Vec<String>) = files.into_iter().partition(is_supported);
    // A registry export without SSIS values is read too, if an estate names it.
    for estate in supported.iter().filter(|name| has_extension(name, &["toml"])) {
        if others.iter().any(|name| has_extension(name, &["reg"])) {
            let named = callboard_validator::settings::named_files(io.files.as_ref(), estate);
            others.retain(|name| !named.contains(&callboard_validator::files::resolve("", name)));
        }
    }
    if let Some(first) = others.first() {
        let count = count_with_noun(others.len(), "file");
        io.notify(NoticeKind::Note, format!("skipped {count} of other programs, such as `{first}`"))?;
    }
    Ok(supported)
}

/// Returns true if the name has one of these extensions, ignoring case.
pub(crate) fn has_extension(name: &str, extensions: &[&str]) -> bool {
    let extension = Path::new(name).extension().unwrap_or_default();
    extensions.iter().any(|wanted| extension.eq_ignore_ascii_case(wanted))
}

/// Returns true if the file's extension is that of an HTML page.
pub(crate) fn is_html_file(path: &Path) -> bool {
    has_extension(&portable_file_name(path), &["html", "htm"])
}

/// Removes the temporary files that interrupted runs left next to these paths, and prints a note for each.
pub(crate) fn remove_stale_temp_files<'a>(
    paths: impl Iterator<Item = &'a Path>,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    for path in paths {
        let name = printable(&portable_file_name(path)).into_owned();
        match write::remove_stale_temp_files(path) {
            None => {}
            Some(InterruptedWrite::BeforeReplace) => {
                writeln!(io.err, "note: an earlier run was interrupted before it changed `{name}`")?;
            }
            Some(InterruptedWrite::AfterReplace) => {
                writeln!(io.err, "note: an earlier run was interrupted after it changed `{name}`")?;
            }
        }
    }
    Ok(())
}

/// Joins an output folder and a file name. Fails if a link inside the folder leads out of `--confine-to`.
pub(crate) fn confined_output_path(folder: &Path, name: &str, io: &Io<'_>) -> Result<PathBuf, Error> {
    let path = folder.join(name);
    let leads_out = |bounds: &PathBuf| {
        path.ancestors()
            .take_while(|part| *part != folder)
            .any(|part| part.is_symlink() && !part.canonicalize().is_ok_and(|real| real.starts_with(bounds)))
    };
    if io.confined_to.as_ref().is_some_and(leads_out) {
        let why = "a link leads out of the folder of `--confine-to`".to_owned();
        return Err(Error::Unwritable { name: portable_file_name(&path), why });
    }
    Ok(path)
}

/// Fails if an output path names a built-in `shipped:` file, which is read-only.
pub(crate) fn ensure_not_built_in(name: &str) -> Result<(), Error> {
    if !name.starts_with(BUILT_IN_FILE_PREFIX) {
        return Ok(());
    }
    let why = "files that ship with callboard are never changed; name a file of your own".to_owned();
    Err(Error::Unwritable { name: name.to_owned(), why })
}
