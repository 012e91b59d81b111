//! Converts between operating system paths and the portable file names that the validator and all outputs
//! use.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

/// The start of a range of private-use code points. A path byte that is not valid UTF-8 is stored in a file
/// name as this code point plus the byte's value.
const NON_UTF8_BYTE_CODE_POINT_BASE: u32 = 0x10_fe00;

/// Converts an operating system path to the portable file name that callboard uses in all output. Backslashes
/// become slashes, unless they are part of a Unix file name.
pub fn portable_file_name(path: &Path) -> String {
    let mut name = String::new();
    for chunk in path.as_os_str().as_encoded_bytes().utf8_chunks() {
        name.push_str(chunk.valid());
        name.extend(
            chunk
                .invalid()
                .iter()
                .filter_map(|byte| char::from_u32(NON_UTF8_BYTE_CODE_POINT_BASE + u32::from(*byte))),
        );
    }
    let is_literal = !name.contains('\\') || cfg!(unix) && fs::symlink_metadata(path).is_ok();
    if is_literal { name } else { name.replace('\\', "/") }
}

/// Converts a file name as an estate or an output spells it to an operating system path. Case is ignored
/// unless several files match, because estates are written on Windows.
pub(crate) fn path_from_portable_name(name: &str) -> PathBuf {
    let path = restore_non_utf8_bytes(name);
    let exists = |path: &Path| fs::symlink_metadata(path).is_ok();
    if exists(&path) {
        return path;
    }
    let found = path.iter().try_fold(PathBuf::new(), |folder, part| {
        Some(folder.join(part))
            .filter(|exact| exists(exact))
            .or_else(|| find_file_ignoring_case(&folder, part))
    });
    found.unwrap_or(path)
}

/// Returns the canonical path, which is equal for all names of one file.
pub(crate) fn canonical_path(name: &str) -> PathBuf {
    path_from_portable_name(name).canonicalize().unwrap_or_else(|_| name.into())
}

fn find_file_ignoring_case(folder: &Path, name: &OsStr) -> Option<PathBuf> {
    let folded = |name: &OsStr| name.to_string_lossy().to_lowercase();
    let names = fs::read_dir(Path::new(".").join(folder)).ok()?.flatten().map(|entry| entry.file_name());
    let wanted = folded(name);
    let mut alike = names.filter(|other| folded(other) == wanted);
    alike.next().filter(|_| alike.next().is_none()).map(|name| folder.join(name))
}

#[cfg(unix)]
fn restore_non_utf8_bytes(name: &str) -> PathBuf {
    use std::os::unix::ffi::OsStrExt;

    let mut bytes = Vec::with_capacity(name.len());
    for character in name.chars() {
        match u32::from(character)
            .checked_sub(NON_UTF8_BYTE_CODE_POINT_BASE)
            .and_then(|byte| u8::try_from(byte).ok())
        {
            Some(byte) if !byte.is_ascii() => bytes.push(byte),
            _ => bytes.extend(character.encode_utf8(&mut [0; 4]).bytes()),
        }
    }
    OsStr::from_bytes(&bytes).into()
}

#[cfg(not(unix))]
fn restore_non_utf8_bytes(name: &str) -> PathBuf {
    name.into()
}
