//! Writes files atomically: whenever the program ends, each file has either its old or its new content.
//!
//! All new contents go to temporary files first, so that nothing changes if one of several writes fails. A
//! temporary file left by an interrupted run is recognized by its name, and is stale if it is not locked.

use std::ffi::{OsStr, OsString};
use std::fs::{self, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use tempfile::{Builder, NamedTempFile};

use super::{describe_io_error, portable_file_name};
use crate::error::Error;

/// A pending write of one file.
#[derive(Debug, Clone)]
pub(crate) struct PendingWrite {
    /// The path of the file, or of a link to it.
    pub(crate) path: PathBuf,
    /// The content to write to the file.
    pub(crate) bytes: Vec<u8>,
    /// The content that the file must have before it is replaced; `None` if the file must not exist yet.
    pub(crate) expected_old_content: Option<Vec<u8>>,
    /// Whether the user named the file directly, as opposed to an estate referring to it.
    pub(crate) is_named_by_user: bool,
    /// Whether the content may hold a password. On Unix only the owner can then read the file.
    pub(crate) is_private: bool,
}

/// The error for a file that could not be written.
#[derive(Debug)]
pub(crate) struct WriteError {
    /// The path of the file that could not be written, as the caller gave it.
    pub(crate) path: PathBuf,
    /// The reason why the write failed, as a clause for an error message.
    pub(crate) reason: String,
}

impl From<WriteError> for Error {
    fn from(WriteError { path, reason: why }: WriteError) -> Self {
        Error::Unwritable { name: portable_file_name(&path), why }
    }
}

/// The suffix of a temporary file that holds a file's new content.
const NEW_CONTENT_FILE_SUFFIX: &str = ".callboard-new";
/// The suffix of a temporary file that holds a backup of a file's old content.
const BACKUP_SUFFIX: &str = ".callboard-old";

/// The number of random characters in the name of a temporary file.
const TEMP_NAME_RANDOM_CHARS: usize = 8;

/// The error text for a file that already exists.
pub(crate) const FILE_EXISTS_ERROR: &str = "it is there already; --force overwrites it";

/// Writes all files, or none if any write fails.
pub(crate) fn write_atomically(files: &[PendingWrite]) -> Result<(), WriteError> {
    let write_error = |file: &PendingWrite, why| WriteError { path: file.path.clone(), reason: why };
    let mut prepared = Vec::new();
    for file in files {
        prepared.push(StagedWrite::stage(file, files.len() > 1).map_err(|why| write_error(file, why))?);
    }
    let mut done: Vec<(&PendingWrite, CommittedWrite)> = Vec::new();
    for (file, prepared) in files.iter().zip(prepared) {
        match prepared.commit(file) {
            Ok(written) => done.push((file, written)),
            Err(mut why) => {
                for (file, written) in done.into_iter().rev() {
                    if let Err(rollback_error) = written.roll_back(file) {
                        why += &format!(
                            "; `{}` stays changed: {rollback_error}",
                            portable_file_name(&file.path)
                        );
                    }
                }
                return Err(write_error(file, why));
            }
        }
    }
    Ok(())
}

/// Writes all files like [`write_atomically`], plus one new private file. On Unix only its owner can read
/// that; on Windows it inherits the folder's permissions.
pub(crate) fn write_with_private_file(
    files: &[PendingWrite],
    path: &Path,
    bytes: &[u8],
) -> Result<(), WriteError> {
    let write_error = |why| WriteError { path: path.to_owned(), reason: why };
    let mut private = create_temp_file(path, NEW_CONTENT_FILE_SUFFIX, true).map_err(write_error)?;
    let filled = private.write_all(bytes).and_then(|()| private.as_file().sync_all());
    filled
        .and_then(|()| create_file(private, path))
        .map_err(|error| write_error(describe_io_error(path, &error)))?;
    // A failure to clean up is ignored, so that the original error is reported.
    write_atomically(files).inspect_err(|_| drop(fs::remove_file(path)))
}

/// Creates a file with the owner and permissions of another.
pub(super) fn create_like(path: &Path, bytes: &[u8], like: &Path) -> Result<(), WriteError> {
    let write_error = |why| WriteError { path: path.to_owned(), reason: why };
    let new =
        write_temp_file(path, NEW_CONTENT_FILE_SUFFIX, bytes, Access::Like(like)).map_err(write_error)?;
    create_file(new, path).map_err(|error| write_error(describe_io_error(path, &error)))
}

/// Checks that a file could be written, before expensive work starts. With `force`, the file may already
/// exist.
pub(crate) fn check_writable(path: &Path, force: bool) -> Result<(), String> {
    let target = match fs::symlink_metadata(path) {
        Ok(_) if force => check_replaceable(path, true)?,
        Ok(_) => return Err(FILE_EXISTS_ERROR.to_owned()),
        Err(_) => path.to_owned(),
    };
    create_temp_file(&target, NEW_CONTENT_FILE_SUFFIX, false).map(drop)
}

/// Reads a file that is about to be replaced; `None` if it does not exist. Fails if it may not be replaced.
pub(crate) fn read_file_to_replace(path: &Path, is_user_named: bool) -> Result<Option<Vec<u8>>, String> {
    match fs::symlink_metadata(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        _ => read_bytes(&check_replaceable(path, is_user_named)?).map(Some),
    }
}

/// A write whose new content is staged in a temporary file next to the target.
struct StagedWrite {
    /// The path of the file to write, with links resolved.
    target: PathBuf,
    new_content: NamedTempFile,
    /// A backup of the old content, if the write may have to be rolled back.
    backup: Option<NamedTempFile>,
}

/// A completed write that can still be rolled back.
struct CommittedWrite {
    target: PathBuf,
    backup: Option<NamedTempFile>,
}

impl StagedWrite {
    fn stage(file: &PendingWrite, needs_backup: bool) -> Result<StagedWrite, String> {
        let Some(before) = &file.expected_old_content else {
            let access = if file.is_private { Access::Private } else { Access::ByUmask };
            let new = write_temp_file(&file.path, NEW_CONTENT_FILE_SUFFIX, &file.bytes, access)?;
            return Ok(StagedWrite { target: file.path.clone(), new_content: new, backup: None });
        };
        let target = check_replaceable(&file.path, file.is_named_by_user)?;
        let access = if file.is_private { Access::Private } else { Access::Like(&target) };
        let new = write_temp_file(&target, NEW_CONTENT_FILE_SUFFIX, &file.bytes, access)?;
        let old = needs_backup
            .then(|| write_temp_file(&target, BACKUP_SUFFIX, before, Access::Like(&target)))
            .transpose()?;
        Ok(StagedWrite { target, new_content: new, backup: old })
    }

    fn commit(self, file: &PendingWrite) -> Result<CommittedWrite, String> {
        let StagedWrite { target, new_content: new, backup: old } = self;
        match &file.expected_old_content {
            None => create_file(new, &target).map_err(|error| match error.kind() {
                io::ErrorKind::AlreadyExists => FILE_EXISTS_ERROR.to_owned(),
                _ => describe_io_error(&target, &error),
            })?,
            Some(before) if read_bytes(&target)? != *before => {
                return Err(CHANGED_SINCE_READ_ERROR.to_owned());
            }
            Some(_) => replace_file(new, &target).map_err(|error| describe_io_error(&target, &error))?,
        }
        Ok(CommittedWrite { target, backup: old })
    }
}

/// The error text for a file that was modified after it was read.
pub(crate) const CHANGED_SINCE_READ_ERROR: &str = "it changed since it was read; run the command again";

impl CommittedWrite {
    /// Restores the old content, unless another program has changed the file since.
    fn roll_back(self, file: &PendingWrite) -> Result<(), String> {
        if read_bytes(&self.target)? != file.bytes {
            return Err("somebody else changed it too".to_owned());
        }
        let done = match self.backup {
            Some(old) => replace_file(old, &self.target),
            None => fs::remove_file(&self.target),
        };
        done.map_err(|error| describe_io_error(&self.target, &error))
    }
}

/// Resolves links, and checks that the file may be replaced.
fn check_replaceable(path: &Path, is_user_named: bool) -> Result<PathBuf, String> {
    let failed = |error: io::Error| describe_io_error(path, &error);
    let target = fs::canonicalize(path).map_err(|error| match fs::symlink_metadata(path) {
        Ok(_) if error.kind() == io::ErrorKind::NotFound => "it links to a file that is not there".to_owned(),
        _ => failed(error),
    })?;
    let metadata = fs::metadata(&target).map_err(failed)?;
    if !metadata.is_file() {
        return Err(super::describe_non_regular_file(&metadata).to_owned());
    }
    // An administrator can write to read-only files. As in an editor, that is allowed for a file that the
    // user named, but not for one that only an estate refers to. WASI has no permissions, and calls every
    // file read-only.
    if metadata.permissions().readonly() && !is_user_named && !cfg!(target_family = "wasm") {
        return Err("it is read-only".to_owned());
    }
    OpenOptions::new().write(true).open(&target).map_err(failed)?;
    #[cfg(any(unix, windows))]
    if hard_link_count(&target).is_some_and(|count| count > 1) {
        return Err(
            "it has more than one name (hard links), and only one of them would be changed".to_owned()
        );
    }
    Ok(target)
}

#[cfg(unix)]
fn hard_link_count(path: &Path) -> Option<u64> {
    Some(std::os::unix::fs::MetadataExt::nlink(&fs::metadata(path).ok()?))
}

#[cfg(windows)]
fn hard_link_count(path: &Path) -> Option<u32> {
    let file = winsafe::File::open(path.to_str()?, winsafe::FileAccess::ExistingReadOnly).ok()?;
    Some(file.hfile().GetFileInformationByHandle().ok()?.nNumberOfLinks)
}

fn read_bytes(path: &Path) -> Result<Vec<u8>, String> {
    fs::read(path).map_err(|error| describe_io_error(path, &error))
}

/// Who may use a new file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Access<'a> {
    ByUmask,
    Private,
    /// It gets the owner and permissions of this file.
    Like(&'a Path),
}

/// Creates a temporary file next to `path` with these bytes.
fn write_temp_file(
    path: &Path,
    suffix: &str,
    bytes: &[u8],
    access: Access<'_>,
) -> Result<NamedTempFile, String> {
    let mut file = create_temp_file(path, suffix, access != Access::ByUmask)?;
    let write = |file: &mut NamedTempFile| {
        file.write_all(bytes)?;
        // Without the sync, a power failure after the rename can leave an empty file.
        file.as_file().sync_all()
    };
    write(&mut file).map_err(|error| error.to_string())?;
    if let Access::Like(like) = access {
        ownership::copy_owner_and_mode(like, file.as_file())?;
    }
    Ok(file)
}

/// Creates an empty, locked temporary file next to `path`.
#[cfg_attr(not(unix), expect(unused_variables, reason = "only Unix has a mask"))]
fn create_temp_file(path: &Path, suffix: &str, is_private: bool) -> Result<NamedTempFile, String> {
    let failed = |error: io::Error| match error.kind() {
        io::ErrorKind::NotFound => "there is no such folder".to_owned(),
        _ => format!("no file can be created in its folder: {error}"),
    };
    let start = temp_name_prefix(path);
    let mut builder = Builder::new();
    builder.prefix(&start).rand_bytes(TEMP_NAME_RANDOM_CHARS).suffix(suffix);
    // A new file gets the permissions of the user's umask. A replacement stays private until it gets the
    // permissions of the old file.
    #[cfg(unix)]
    if !is_private {
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o666));
    }
    loop {
        let file = builder.tempfile_in(parent_folder(path)).map_err(failed)?;
        // Another process may delete the file as stale before it is locked, so check and retry.
        locks::lock(file.as_file());
        if file.path().exists() {
            return Ok(file);
        }
    }
}

fn parent_folder(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Returns the name prefix of a file's temporary files. A long name is truncated to leave room for the
/// suffix.
fn temp_name_prefix(path: &Path) -> OsString {
    const MAX_FILE_NAME_CHARS: usize = 60;
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let start: String = name.chars().take(MAX_FILE_NAME_CHARS).collect();
    format!(".{start}.").into()
}

/// The point at which an earlier run was interrupted while writing a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum InterruptedWrite {
    /// The write was interrupted while the file still had its old content.
    BeforeReplace,
    /// The write was interrupted after the file got its new content.
    AfterReplace,
}

/// Removes the temporary files that an interrupted process left for `path`, and returns whether that process
/// stopped before or after it replaced the file. Temporary files of a running process are kept.
pub(crate) fn remove_stale_temp_files(path: &Path) -> Option<InterruptedWrite> {
    let target = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    let start = temp_name_prefix(&target);
    let entries = fs::read_dir(parent_folder(&target)).ok()?;
    let removed = entries.flatten().filter_map(|entry| {
        let interrupted = parse_temp_name(&entry.file_name(), &start)?;
        // This program never creates links or pipes.
        let is_file = entry.file_type().is_ok_and(|kind| kind.is_file());
        (is_file && locks::remove_unless_locked(&entry.path())).then_some(interrupted)
    });
    removed.min()
}

fn parse_temp_name(name: &OsStr, start: &OsStr) -> Option<InterruptedWrite> {
    let rest = name.to_str()?.strip_prefix(start.to_str()?)?;
    let (random, interrupted) =
        match (rest.strip_suffix(NEW_CONTENT_FILE_SUFFIX), rest.strip_suffix(BACKUP_SUFFIX)) {
            (Some(random), _) => (random, InterruptedWrite::BeforeReplace),
            (_, Some(random)) => (random, InterruptedWrite::AfterReplace),
            _ => return None,
        };
    (random.len() == TEMP_NAME_RANDOM_CHARS && random.bytes().all(|byte| byte.is_ascii_alphanumeric()))
        .then_some(interrupted)
}

/// Gives the temporary file the name `target`, unless a file has that name.
fn create_file(new: NamedTempFile, target: &Path) -> io::Result<()> {
    // `linkat` of WASI's C library mixes up its two paths. In a browser, no other process can come between
    // a check and a rename.
    if cfg!(target_family = "wasm") && !target.exists() {
        return replace_file(new, target);
    }
    new.persist_noclobber(target).map(drop).map_err(|failed| failed.error)
}

/// Atomically replaces `target` with the temporary file.
#[cfg(not(windows))]
fn replace_file(new: NamedTempFile, target: &Path) -> io::Result<()> {
    new.persist(target).map(drop).map_err(|failed| failed.error)
}

/// Atomically replaces `target` with the temporary file. A plain rename would lose the target's permissions.
#[cfg(windows)]
fn replace_file(new: NamedTempFile, target: &Path) -> io::Result<()> {
    use winsafe::{ReplaceFile, co};

    let not_text = || io::Error::new(io::ErrorKind::InvalidFilename, "its path is not Unicode");
    let target = target.to_str().ok_or_else(not_text)?;
    // `ReplaceFile` requires that the new file is closed.
    let new = new.into_temp_path().keep().map_err(|failed| failed.error)?;
    let done = match new.to_str() {
        Some(name) => ReplaceFile(target, name, None, co::REPLACEFILE::default())
            .map_err(|error| io::Error::from_raw_os_error(error.raw().cast_signed())),
        None => Err(not_text()),
    };
    // `ReplaceFile` can fail after it has removed the old file. The new file is then the only copy.
    if done.is_err() && matches!(fs::exists(target), Ok(false)) {
        return fs::rename(&new, target);
    }
    if done.is_err() {
        // A failure to clean up is ignored, so that the original error is reported.
        let _ = fs::remove_file(&new);
    }
    done
}

#[cfg(unix)]
mod ownership {
    use std::fs::{self, File};
    use std::io;
    use std::os::unix::fs::{MetadataExt, fchown};
    use std::path::Path;

    /// Copies the owner and permissions of `like` to the file that will replace it.
    pub(super) fn copy_owner_and_mode(like: &Path, new: &File) -> Result<(), String> {
        let about = |error: io::Error| format!("its permissions can't be kept: {error}");
        let old = fs::metadata(like).map_err(about)?;
        let own = new.metadata().map_err(about)?;
        if (own.uid(), own.gid()) != (old.uid(), old.gid()) {
            fchown(new, Some(old.uid()), Some(old.gid())).map_err(|_| {
                "it belongs to another user or group, which only its owner can keep: run the command as \
                 that user"
                    .to_owned()
            })?;
        }
        #[cfg(any(target_os = "linux", target_os = "macos"))]
        super::attributes::copy_extended_attributes(&File::open(like).map_err(about)?, new).map_err(about)?;
        // The mode is set last, because changing the owner clears some of its bits.
        new.set_permissions(old.permissions()).map_err(about)
    }
}

/// A no-op, because Windows preserves the permissions when it replaces a file.
#[cfg(not(unix))]
mod ownership {
    use std::fs::File;
    use std::path::Path;

    pub(super) fn copy_owner_and_mode(_like: &Path, _new: &File) -> Result<(), String> {
        Ok(())
    }
}

/// Copies extended attributes, which include the POSIX access control list.
#[cfg(any(target_os = "linux", target_os = "macos"))]
mod attributes {
    use std::fs::File;
    use std::io;

    use rustix::fs::{XattrFlags, fgetxattr, flistxattr, fremovexattr, fsetxattr};

    const POSIX_ACL_ATTRIBUTE: &str = "system.posix_acl_access";

    /// The size limit of Linux for the list of a file's extended attribute names, and for each value.
    const MAX_ATTRIBUTE_BYTES: usize = 64 * 1024;

    pub(super) fn copy_extended_attributes(from: &File, to: &File) -> io::Result<()> {
        // The new file may have inherited an access control list that the old one lacks.
        let _ = fremovexattr(to, POSIX_ACL_ATTRIBUTE);
        let mut names = vec![0; MAX_ATTRIBUTE_BYTES];
        // An error means that the file system has no extended attributes to copy.
        let length = flistxattr(from, &mut names[..]).unwrap_or_default();
        let mut value = vec![0; MAX_ATTRIBUTE_BYTES];
        for name in names[..length].split(|byte| *byte == 0).filter(|name| !name.is_empty()) {
            let set = fgetxattr(from, name, &mut value[..])
                .and_then(|length| fsetxattr(to, name, &value[..length], XattrFlags::empty()));
            // Only the access control list is essential. Other attributes may be managed by the system.
            if name == POSIX_ACL_ATTRIBUTE.as_bytes() {
                set?;
            }
        }
        Ok(())
    }
}

/// Marks temporary files as in use with `flock`. The system releases the lock however the process ends.
#[cfg(unix)]
mod locks {
    use std::fs::{self, File, OpenOptions};
    use std::path::Path;

    use rustix::fs::{FlockOperation, flock};

    /// Locks a temporary file to mark it as in use. Failure is ignored: on a file system without locks,
    /// cleanup cannot lock the file either, and so leaves it alone.
    pub(super) fn lock(file: &File) {
        let _ = flock(file, FlockOperation::LockExclusive);
    }

    pub(super) fn remove_unless_locked(path: &Path) -> bool {
        let Ok(file) = OpenOptions::new().read(true).write(true).open(path) else { return false };
        flock(&file, FlockOperation::NonBlockingLockExclusive).is_ok() && fs::remove_file(path).is_ok()
    }
}

/// Detects temporary files that are in use: while one is open, no other process can open it exclusively.
#[cfg(windows)]
mod locks {
    use std::fs::{self, File, OpenOptions};
    use std::os::windows::fs::OpenOptionsExt;
    use std::path::Path;

    pub(super) fn lock(_file: &File) {}

    pub(super) fn remove_unless_locked(path: &Path) -> bool {
        let is_free = OpenOptions::new().read(true).share_mode(0).open(path).is_ok();
        is_free && fs::remove_file(path).is_ok()
    }
}

/// In a browser, no other process sees the files.
#[cfg(target_family = "wasm")]
mod locks {
    use std::fs::{self, File};
    use std::path::Path;

    pub(super) fn lock(_file: &File) {}

    pub(super) fn remove_unless_locked(path: &Path) -> bool {
        fs::remove_file(path).is_ok()
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_failed_write_rolls_back_the_others() {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        fs::write(path("a"), "old a").unwrap();
        fs::write(path("c"), "somebody's").unwrap();
        let new = |name: &str, replaces: Option<&str>| PendingWrite {
            path: path(name),
            bytes: format!("new {name}").into_bytes(),
            expected_old_content: replaces.map(|text| text.as_bytes().to_vec()),
            is_named_by_user: true,
            is_private: false,
        };
        let failed = write_atomically(&[new("a", Some("old a")), new("b", None), new("c", Some("old c"))])
            .unwrap_err();
        assert_eq!((failed.path, failed.reason.as_str()), (path("c"), CHANGED_SINCE_READ_ERROR));
        assert_eq!(fs::read_to_string(path("a")).unwrap(), "old a");
        assert_eq!(fs::read_to_string(path("c")).unwrap(), "somebody's");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 2);
    }

    #[test]
    fn only_unlocked_temp_files_are_removed() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("a");
        let at_work = create_temp_file(&file, NEW_CONTENT_FILE_SUFFIX, false).unwrap();
        assert_eq!(remove_stale_temp_files(&file), None);
        assert!(at_work.path().exists());
        // Imitate a killed process, which leaves the file behind but unlocked.
        let (open, left) = at_work.keep().unwrap();
        drop(open);
        assert_eq!(remove_stale_temp_files(&file), Some(InterruptedWrite::BeforeReplace));
        assert!(!left.exists());
    }
}
