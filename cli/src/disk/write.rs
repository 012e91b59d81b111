//! Writes files, for every command: each is there whole, as it was or as it should be, whenever the program ends.
//!
//! Every new text is written beside its file first, so that nothing is changed when one of several can't be. What an
//! interrupted run leaves there is found by its name, and known to be nobody's because nobody holds it.

use std::ffi::{OsStr, OsString};
use std::fs::{self, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use tempfile::{Builder, NamedTempFile};

use super::{name_of, reason};
use crate::error::Error;

/// A file that is to be written.
#[derive(Debug, Clone)]
pub(crate) struct NewContent {
    /// The file, or a link to it.
    pub(crate) path: PathBuf,
    /// What it will have.
    pub(crate) bytes: Vec<u8>,
    /// What it had when it was read; nothing when it must not be there yet.
    pub(crate) replaces: Option<Vec<u8>>,
    /// Whether the user named it, rather than a file that was read.
    pub(crate) is_asked_for: bool,
}

/// Which file could not be written, and why.
#[derive(Debug)]
pub(crate) struct NotWritten {
    /// The path that was given.
    pub(crate) path: PathBuf,
    /// Why.
    pub(crate) why: String,
}

impl From<NotWritten> for Error {
    fn from(NotWritten { path, why }: NotWritten) -> Self {
        Error::Unwritable { name: name_of(&path), why }
    }
}

/// How the names end of what lies beside a file: its new content, and the one it had.
const NEW: &str = ".callboard-new";
const OLD: &str = ".callboard-old";

/// How many letters chance adds to such a name.
const RANDOM: usize = 8;

/// Why a file is not created.
pub(crate) const THERE_ALREADY: &str = "it is there already; --force overwrites it";

/// Writes all of them, or none.
pub(crate) fn write(files: &[NewContent]) -> Result<(), NotWritten> {
    let about = |file: &NewContent, why| NotWritten { path: file.path.clone(), why };
    let mut prepared = Vec::new();
    for file in files {
        prepared.push(Prepared::of(file, files.len() > 1).map_err(|why| about(file, why))?);
    }
    let mut done: Vec<(&NewContent, Written)> = Vec::new();
    for (file, prepared) in files.iter().zip(prepared) {
        match prepared.put_in_place(file) {
            Ok(written) => done.push((file, written)),
            Err(mut why) => {
                for (file, written) in done.into_iter().rev() {
                    if let Err(stays) = written.take_back(file) {
                        why += &format!("; `{}` stays changed: {stays}", file.path.display());
                    }
                }
                return Err(about(file, why));
            }
        }
    }
    Ok(())
}

/// The same with one more new file, which on Unix only its owner can read. On Windows it has the rights of its folder.
pub(crate) fn write_with_private(files: &[NewContent], path: &Path, bytes: &[u8]) -> Result<(), NotWritten> {
    let about = |why| NotWritten { path: path.to_owned(), why };
    let mut private = beside(path, NEW, true).map_err(about)?;
    let filled = private.write_all(bytes).and_then(|()| private.as_file().sync_all());
    filled
        .and_then(|()| Ok(private.persist_noclobber(path)?))
        .map_err(|error| about(reason(path, &error)))?;
    // The error that is told is the first one.
    write(files).inspect_err(|_| drop(fs::remove_file(path)))
}

/// Whether a file could be written now, with `force` also over one that is there. Asked before work that takes long.
pub(crate) fn can_write(path: &Path, force: bool) -> Result<(), String> {
    let target = match fs::symlink_metadata(path) {
        Ok(_) if force => replaceable(path, true)?,
        Ok(_) => return Err(THERE_ALREADY.to_owned()),
        Err(_) => path.to_owned(),
    };
    beside(&target, NEW, false).map(drop)
}

/// What a file has that may be replaced; nothing when it is not there.
pub(crate) fn present(path: &Path, is_asked_for: bool) -> Result<Option<Vec<u8>>, String> {
    match fs::symlink_metadata(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        _ => content(&replaceable(path, is_asked_for)?).map(Some),
    }
}

/// A new content that lies beside its file.
struct Prepared {
    /// The file itself, where a link was given.
    target: PathBuf,
    new: NamedTempFile,
    /// What the file had, where it may have to be put back.
    old: Option<NamedTempFile>,
}

/// A file in its place.
struct Written {
    target: PathBuf,
    old: Option<NamedTempFile>,
}

impl Prepared {
    fn of(file: &NewContent, may_be_taken_back: bool) -> Result<Prepared, String> {
        let Some(before) = &file.replaces else {
            let new = filled(&file.path, NEW, &file.bytes, None)?;
            return Ok(Prepared { target: file.path.clone(), new, old: None });
        };
        let target = replaceable(&file.path, file.is_asked_for)?;
        let new = filled(&target, NEW, &file.bytes, Some(&target))?;
        let old = may_be_taken_back.then(|| filled(&target, OLD, before, Some(&target))).transpose()?;
        Ok(Prepared { target, new, old })
    }

    fn put_in_place(self, file: &NewContent) -> Result<Written, String> {
        let Prepared { target, new, old } = self;
        match &file.replaces {
            None => new.persist_noclobber(&target).map(drop).map_err(|failed| match failed.error.kind() {
                io::ErrorKind::AlreadyExists => THERE_ALREADY.to_owned(),
                _ => reason(&target, &failed.error),
            })?,
            Some(before) if content(&target)? != *before => return Err(CHANGED.to_owned()),
            Some(_) => replace(new, &target).map_err(|error| reason(&target, &error))?,
        }
        Ok(Written { target, old })
    }
}

/// Why a file is not replaced.
pub(crate) const CHANGED: &str = "it changed since it was read; run the command again";

impl Written {
    /// Puts back what was there, unless somebody has changed the file again.
    fn take_back(self, file: &NewContent) -> Result<(), String> {
        if content(&self.target)? != file.bytes {
            return Err("somebody else changed it too".to_owned());
        }
        let done = match self.old {
            Some(old) => replace(old, &self.target),
            None => fs::remove_file(&self.target),
        };
        done.map_err(|error| reason(&self.target, &error))
    }
}

/// The file behind a path, when it may be changed.
fn replaceable(path: &Path, is_asked_for: bool) -> Result<PathBuf, String> {
    let failed = |error: io::Error| reason(path, &error);
    let target = fs::canonicalize(path).map_err(|error| match fs::symlink_metadata(path) {
        Ok(_) if error.kind() == io::ErrorKind::NotFound => "it links to a file that is not there".to_owned(),
        _ => failed(error),
    })?;
    let about = fs::metadata(&target).map_err(failed)?;
    if !about.is_file() {
        return Err(super::not_a_file(&about).to_owned());
    }
    // An administrator can write to any file. For one that the user named that is enough, as for an editor; what only an
    // estate names stays protected.
    if about.permissions().readonly() && !is_asked_for {
        return Err("it is read-only".to_owned());
    }
    OpenOptions::new().write(true).open(&target).map_err(failed)?;
    #[cfg(unix)]
    if std::os::unix::fs::MetadataExt::nlink(&about) > 1 {
        return Err(
            "it has more than one name (hard links), and only one of them would be changed".to_owned()
        );
    }
    Ok(target)
}

fn content(path: &Path) -> Result<Vec<u8>, String> {
    fs::read(path).map_err(|error| reason(path, &error))
}

/// A file beside another one that has these bytes, and the owner and rights of `like`.
fn filled(path: &Path, ending: &str, bytes: &[u8], like: Option<&Path>) -> Result<NamedTempFile, String> {
    let mut file = beside(path, ending, like.is_some())?;
    let write = |file: &mut NamedTempFile| {
        file.write_all(bytes)?;
        // Otherwise a power failure can leave the new name with none of the bytes.
        file.as_file().sync_all()
    };
    write(&mut file).map_err(|error| error.to_string())?;
    if let Some(like) = like {
        rights::keep(like, file.as_file())?;
    }
    Ok(file)
}

/// An empty file of our own in the folder of another one.
#[cfg_attr(not(unix), expect(unused_variables, reason = "only Unix has a mask"))]
fn beside(path: &Path, ending: &str, is_private: bool) -> Result<NamedTempFile, String> {
    let failed = |error: io::Error| match error.kind() {
        io::ErrorKind::NotFound => "there is no such folder".to_owned(),
        _ => format!("no file can be created in its folder: {error}"),
    };
    let start = start_of_names(path);
    let mut builder = Builder::new();
    builder.prefix(&start).rand_bytes(RANDOM).suffix(ending);
    // A new file is for whom the user's mask lets read it. What replaces another one is its owner's alone until it has
    // the rights of that one.
    #[cfg(unix)]
    if !is_private {
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o666));
    }
    loop {
        let file = builder.tempfile_in(folder_of(path)).map_err(failed)?;
        // Another run may have taken it for a leftover before it was held.
        holding::hold(file.as_file());
        if file.path().exists() {
            return Ok(file);
        }
    }
}

fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// How the names begin of what lies beside a file. A long name is cut, so that there is room for the rest.
fn start_of_names(path: &Path) -> OsString {
    const MOST: usize = 60;
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let start: String = name.chars().take(MOST).collect();
    format!(".{start}.").into()
}

/// How an interrupted run left a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Interrupted {
    /// As it was.
    Before,
    /// With its new content.
    After,
}

/// Removes what interrupted runs left beside a file, and tells how they left the file. What a run at work has there stays.
pub(crate) fn clean(path: &Path) -> Option<Interrupted> {
    let target = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    let start = start_of_names(&target);
    let entries = fs::read_dir(folder_of(&target)).ok()?;
    let ours = entries.flatten().filter_map(|entry| {
        let left = left_behind(&entry.file_name(), &start)?;
        // A link or a pipe is not of our making.
        let is_file = entry.file_type().is_ok_and(|kind| kind.is_file());
        (is_file && holding::remove_unless_held(&entry.path())).then_some(left)
    });
    ours.min()
}

fn left_behind(name: &OsStr, start: &OsStr) -> Option<Interrupted> {
    let rest = name.to_str()?.strip_prefix(start.to_str()?)?;
    let (random, left) = match (rest.strip_suffix(NEW), rest.strip_suffix(OLD)) {
        (Some(random), _) => (random, Interrupted::Before),
        (_, Some(random)) => (random, Interrupted::After),
        _ => return None,
    };
    (random.len() == RANDOM && random.bytes().all(|byte| byte.is_ascii_alphanumeric())).then_some(left)
}

/// Puts a file in the place of another one, in one step.
#[cfg(not(windows))]
fn replace(new: NamedTempFile, target: &Path) -> io::Result<()> {
    new.persist(target).map(drop).map_err(|failed| failed.error)
}

/// Puts a file in the place of another one, in one step. A plain rename would lose the other one's permissions.
#[cfg(windows)]
fn replace(new: NamedTempFile, target: &Path) -> io::Result<()> {
    use winsafe::{ReplaceFile, co};

    let not_text = || io::Error::new(io::ErrorKind::InvalidFilename, "its path is not Unicode");
    let target = target.to_str().ok_or_else(not_text)?;
    // Windows replaces only by a file that nobody has open.
    let new = new.into_temp_path().keep().map_err(|failed| failed.error)?;
    let done = match new.to_str() {
        Some(name) => ReplaceFile(target, name, None, co::REPLACEFILE::default())
            .map_err(|error| io::Error::from_raw_os_error(error.raw().cast_signed())),
        None => Err(not_text()),
    };
    // `ReplaceFile` can fail after it has removed the old file. The new one is then all there is.
    if done.is_err() && matches!(fs::exists(target), Ok(false)) {
        return fs::rename(&new, target);
    }
    if done.is_err() {
        // The error that is told is the first one.
        let _ = fs::remove_file(&new);
    }
    done
}

#[cfg(unix)]
mod rights {
    use std::fs::{self, File};
    use std::io;
    use std::os::unix::fs::{MetadataExt, fchown};
    use std::path::Path;

    /// Gives a new file the owner and the rights of the one that it will replace.
    pub(super) fn keep(like: &Path, new: &File) -> Result<(), String> {
        let about = |error: io::Error| format!("its permissions can't be kept: {error}");
        let old = fs::metadata(like).map_err(about)?;
        let own = new.metadata().map_err(about)?;
        if (own.uid(), own.gid()) != (old.uid(), old.gid()) {
            fchown(new, Some(old.uid()), Some(old.gid())).map_err(|_| {
                "it belongs to another user or group, which only its owner can keep: run the command as that user"
                    .to_owned()
            })?;
        }
        #[cfg(any(target_os = "linux", target_os = "macos"))]
        super::attributes::copy(&File::open(like).map_err(about)?, new).map_err(about)?;
        // Last: a change of owner takes some of them away.
        new.set_permissions(old.permissions()).map_err(about)
    }
}

/// Windows takes them over when it replaces a file.
#[cfg(not(unix))]
mod rights {
    use std::fs::File;
    use std::path::Path;

    pub(super) fn keep(_like: &Path, _new: &File) -> Result<(), String> {
        Ok(())
    }
}

/// Attributes beside the rights, and access control lists, which are stored as one of them.
#[cfg(any(target_os = "linux", target_os = "macos"))]
mod attributes {
    use std::fs::File;
    use std::io;

    use rustix::fs::{XattrFlags, fgetxattr, flistxattr, fremovexattr, fsetxattr};

    const ACCESS_LIST: &str = "system.posix_acl_access";

    /// The most that Linux stores, for the list of names and for each value.
    const MOST: usize = 64 * 1024;

    pub(super) fn copy(from: &File, to: &File) -> io::Result<()> {
        // The folder may have given the new file a list that the old one has not.
        let _ = fremovexattr(to, ACCESS_LIST);
        let mut names = vec![0; MOST];
        // Where the file system has no attributes, there are none to keep.
        let length = flistxattr(from, &mut names[..]).unwrap_or_default();
        let mut value = vec![0; MOST];
        for name in names[..length].split(|byte| *byte == 0).filter(|name| !name.is_empty()) {
            let set = fgetxattr(from, name, &mut value[..])
                .and_then(|length| fsetxattr(to, name, &value[..length], XattrFlags::empty()));
            // Some belong to the system, which gives the new file its own.
            if name == ACCESS_LIST.as_bytes() {
                set?;
            }
        }
        Ok(())
    }
}

/// Who is at work holds what lies beside a file: the system lets go of it when a run ends, however it ends.
#[cfg(unix)]
mod holding {
    use std::fs::{self, File, OpenOptions};
    use std::path::Path;

    use rustix::fs::{FlockOperation, flock};

    /// Holds a file. Where the file system can't, nobody else can either, and nothing is ever taken for a leftover.
    pub(super) fn hold(file: &File) {
        let _ = flock(file, FlockOperation::LockExclusive);
    }

    pub(super) fn remove_unless_held(path: &Path) -> bool {
        let Ok(file) = OpenOptions::new().read(true).write(true).open(path) else { return false };
        flock(&file, FlockOperation::NonBlockingLockExclusive).is_ok() && fs::remove_file(path).is_ok()
    }
}

/// Who is at work holds what lies beside a file: while it is open, nobody else can have it alone.
#[cfg(windows)]
mod holding {
    use std::fs::{self, File, OpenOptions};
    use std::os::windows::fs::OpenOptionsExt;
    use std::path::Path;

    pub(super) fn hold(_file: &File) {}

    pub(super) fn remove_unless_held(path: &Path) -> bool {
        let is_free = OpenOptions::new().read(true).share_mode(0).open(path).is_ok();
        is_free && fs::remove_file(path).is_ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn when_one_file_cannot_be_replaced_the_others_are_put_back() {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        fs::write(path("a"), "old a").unwrap();
        fs::write(path("c"), "somebody's").unwrap();
        let new = |name: &str, replaces: Option<&str>| NewContent {
            path: path(name),
            bytes: format!("new {name}").into_bytes(),
            replaces: replaces.map(|text| text.as_bytes().to_vec()),
            is_asked_for: true,
        };
        let failed = write(&[new("a", Some("old a")), new("b", None), new("c", Some("old c"))]).unwrap_err();
        assert_eq!((failed.path, failed.why.as_str()), (path("c"), CHANGED));
        assert_eq!(fs::read_to_string(path("a")).unwrap(), "old a");
        assert_eq!(fs::read_to_string(path("c")).unwrap(), "somebody's");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 2);
    }

    #[test]
    fn only_what_nobody_holds_is_removed() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("a");
        let at_work = beside(&file, NEW, false).unwrap();
        assert_eq!(clean(&file), None);
        assert!(at_work.path().exists());
        // What stays when the program is killed: the file, and nobody who has it open.
        let (open, left) = at_work.keep().unwrap();
        drop(open);
        assert_eq!(clean(&file), Some(Interrupted::Before));
        assert!(!left.exists());
    }
}
