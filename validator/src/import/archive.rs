//! Reads a ZIP archive like a folder. Nothing is written to disk, so the paths inside it are only labels.

use std::io::{Cursor, Read};

use zip::ZipArchive;

use crate::source::files::{Files, OpenFile, Origin};

/// The extensions of the files that are read from a folder or an archive.
pub const EXTENSIONS: [&str; 11] =
    ["json", "txt", "csv", "tsv", "xml", "clixml", "reg", "log", "ldf", "ldif", "zip"];

const MIB: u64 = 1 << 20;
const MAX_ARCHIVE_SIZE: u64 = 1024 * MIB;
const MAX_ENTRY_SIZE: u64 = 512 * MIB;
/// This limit and the next count nested archives too.
const MAX_UNPACKED_SIZE: u64 = 4096 * MIB;
const MAX_ENTRIES: usize = 20_000;
const MAX_DEPTH: usize = 3;
const UNPACK: &str = "unpack the files that you need, and name their folder";

/// Receives the name of each file, with the means to read it or the reason why it can't be read.
pub(super) type Visitor<'a> = &'a mut dyn FnMut(&str, Result<&dyn Files, String>);

fn has_signature(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06")
}

/// Whether a file begins like a ZIP archive, whatever its name.
pub(super) fn is_archive(files: &dyn Files, name: &str, origin: Origin) -> bool {
    let mut start = [0; 4];
    files.open(name, origin).is_ok_and(|mut file| file.bytes.read_exact(&mut start).is_ok())
        && has_signature(&start)
}

/// Visits the files of an archive that could be exports, one at a time and in the order of their names.
pub(super) fn visit(
    files: &dyn Files,
    name: &str,
    origin: Origin,
    visitor: Visitor<'_>,
) -> Result<(), String> {
    let (file, mut bytes) = (files.open(name, origin)?, Vec::new());
    let size = file.size.unwrap_or_default();
    if size <= MAX_ARCHIVE_SIZE {
        file.bytes.take(MAX_ARCHIVE_SIZE + 1).read_to_end(&mut bytes).map_err(|why| why.to_string())?;
    }
    if size.max(bytes.len() as u64) > MAX_ARCHIVE_SIZE {
        return Err(format!("the ZIP archive is larger than {} MiB; {UNPACK}", MAX_ARCHIVE_SIZE / MIB));
    }
    let mut walk = Walk { visitor, entries: 0, size: 0, visited: 0 };
    walk.archive(name, &bytes, 1).map_err(|(Failure::Unreadable(why) | Failure::OverLimit(why))| why)?;
    if walk.visited == 0 {
        return Err(format!("the ZIP archive has no file of these types: {}", EXTENSIONS.join(", ")));
    }
    Ok(())
}

enum Failure {
    /// Only this archive or entry is skipped.
    Unreadable(String),
    /// Reading stops, also in the enclosing archives.
    OverLimit(String),
}

/// The progress through an archive and those nested in it.
struct Walk<'a> {
    visitor: Visitor<'a>,
    entries: usize,
    size: u64,
    visited: usize,
}

impl Walk<'_> {
    fn archive(&mut self, name: &str, bytes: &[u8], depth: usize) -> Result<(), Failure> {
        if depth > MAX_DEPTH {
            return Err(Failure::Unreadable(format!(
                "ZIP archives are nested more than {MAX_DEPTH} deep; {UNPACK}"
            )));
        }
        let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| {
            Failure::Unreadable("the ZIP archive is damaged or cut off; copy it again".to_owned())
        })?;
        for (path, index) in self.candidates(&archive)? {
            let name = format!("{name}/{path}");
            let result = unpack(&mut archive, index).map_err(Failure::Unreadable).and_then(|bytes| {
                if has_signature(&bytes) {
                    return self.archive(&name, &bytes, depth + 1);
                }
                self.visited += 1;
                (self.visitor)(&name, Ok(&Entry(&bytes)));
                Ok(())
            });
            match result {
                Err(Failure::Unreadable(why)) => {
                    self.visited += 1;
                    (self.visitor)(&name, Err(why));
                }
                other => other?,
            }
        }
        Ok(())
    }

    /// Lists the entries to read, with their indexes. The limits are checked before anything is unpacked.
    fn candidates(&mut self, archive: &ZipArchive<Cursor<&[u8]>>) -> Result<Vec<(String, usize)>, Failure> {
        self.entries += archive.len();
        if self.entries > MAX_ENTRIES {
            return Err(Failure::OverLimit(format!(
                "the ZIP archive has more than {MAX_ENTRIES} files; {UNPACK}"
            )));
        }
        let mut candidates = Vec::new();
        for index in 0..archive.len() {
            let Ok(entry) = archive.by_index_data(index) else { continue };
            let path =
                entry.name().unwrap_or_else(|_| String::from_utf8_lossy(entry.name_raw())).replace('\\', "/");
            if ["xl/workbook.xml", "word/document.xml"].contains(&path.as_str()) {
                return Err(Failure::Unreadable(
                    "it is an Office document; save it as CSV or text".to_owned(),
                ));
            }
            if could_be_export(&path) {
                self.size += if entry.size() > MAX_ENTRY_SIZE { 0 } else { entry.size() };
                candidates.push((path, index));
            }
        }
        if self.size > MAX_UNPACKED_SIZE {
            let limit = MAX_UNPACKED_SIZE / MIB;
            return Err(Failure::OverLimit(format!(
                "the ZIP archive unpacks to more than {limit} MiB; {UNPACK}"
            )));
        }
        candidates.sort();
        Ok(candidates)
    }
}

/// macOS adds a hidden file `._NAME` for each file.
fn could_be_export(path: &str) -> bool {
    let file = path.rsplit('/').next().unwrap_or(path);
    let extension = file.rsplit_once('.').map_or("", |(_, extension)| extension);
    !file.starts_with('.') && EXTENSIONS.iter().any(|known| known.eq_ignore_ascii_case(extension))
}

/// Decompresses an entry, and never more than its declared size.
fn unpack(archive: &mut ZipArchive<Cursor<&[u8]>>, index: usize) -> Result<Vec<u8>, String> {
    let damaged = || "it is damaged in the ZIP archive; copy the archive again".to_owned();
    let entry = archive.by_index_data(index).map_err(|_| damaged())?;
    let size = entry.size();
    if entry.encrypted() {
        return Err(format!("it has a password; {UNPACK}"));
    }
    if size > MAX_ENTRY_SIZE {
        return Err(format!("it unpacks to more than {} MiB; {UNPACK}", MAX_ENTRY_SIZE / MIB));
    }
    let file = archive.by_index(index).map_err(|why| format!("it can't be unpacked ({why}); {UNPACK}"))?;
    let mut bytes = Vec::new();
    // Reading past the end makes the library verify the checksum.
    file.take(size + 1).read_to_end(&mut bytes).map_err(|_| damaged())?;
    if bytes.len() as u64 == size { Ok(bytes) } else { Err(damaged()) }
}

/// One unpacked file, which answers to any name.
struct Entry<'a>(&'a [u8]);

impl Files for Entry<'_> {
    fn read(&self, _: &str) -> Result<Vec<u8>, String> {
        Ok(self.0.to_vec())
    }

    fn open(&self, _: &str, _: Origin) -> Result<OpenFile<'_>, String> {
        Ok(OpenFile { bytes: Box::new(self.0), size: Some(self.0.len() as u64) })
    }
}
