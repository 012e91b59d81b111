//! Reads a ZIP archive like a folder. Nothing is written to disk, so the paths inside it are only labels.

use std::io::{self, Cursor, Read, Seek};

use callboard_check::source::files::{FileNameOrigin, Files, OpenFile};
use zip::ZipArchive;

use super::FileCommand;

const MIB: u64 = 1 << 20;
const MAX_ARCHIVE_SIZE: u64 = 1024 * MIB;
const MAX_ENTRY_SIZE: u64 = 512 * MIB;
/// The limit on the total unpacked size of a ZIP archive, including the archives nested in it.
const MAX_UNPACKED_SIZE: u64 = 4096 * MIB;
/// The limit on the number of files in a ZIP archive, including the archives nested in it.
const MAX_ENTRIES: usize = 20_000;
const MAX_NESTING_DEPTH: usize = 3;
const UNPACK_ADVICE: &str = "unpack the files that you need, and name their folder";

const DAMAGED_ENTRY: &str = "it is damaged in the ZIP archive; copy the archive again";

/// Like [`EntryVisitor`], for contents that are unpacked while they are read.
type StreamVisitor<'a> = &'a mut dyn FnMut(&str, Result<OpenFile<'_>, String>);

/// The bytes of a ZIP archive, whose directory is at its end.
#[doc(hidden)]
pub enum ArchiveSource<'a> {
    /// It is read into memory first.
    Stream(OpenFile<'a>),
    Disk(std::fs::File),
}

trait Seekable: Read + Seek {}

impl<T: Read + Seek> Seekable for T {}

/// A callback that receives the name of each archived file, with either its contents or the reason why it
/// can't be read.
pub(super) type EntryVisitor<'a> = &'a mut dyn FnMut(&str, Result<&dyn Files, String>);

/// Whether some bytes begin like a ZIP archive.
pub fn has_zip_signature(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06")
}

/// Whether a file begins like a ZIP archive, whatever its name.
pub(super) fn is_archive(files: &dyn Files, name: &str, origin: FileNameOrigin) -> bool {
    let mut start = [0; 4];
    files.open(name, origin).is_ok_and(|mut file| file.bytes.read_exact(&mut start).is_ok())
        && has_zip_signature(&start)
}

/// Calls `visitor` for each file in a ZIP archive that could be a cluster export, in the order of their
/// names.
pub(super) fn visit_entries(
    files: &dyn Files,
    name: &str,
    origin: FileNameOrigin,
    visitor: EntryVisitor<'_>,
) -> Result<(), String> {
    if visit_archived_files(files.open(name, origin)?, name, &could_be_export, visitor)? == 0 {
        let types = FileCommand::Import.extensions().join(", ");
        return Err(format!("the ZIP archive has no file of these types: {types}"));
    }
    Ok(())
}

/// Calls `visitor` for each file in a ZIP archive whose path is wanted, and returns their number.
pub(crate) fn visit_archived_files(
    file: OpenFile<'_>,
    name: &str,
    is_wanted: &dyn Fn(&str) -> bool,
    visitor: EntryVisitor<'_>,
) -> Result<usize, String> {
    stream_archived_files(ArchiveSource::Stream(file), name, is_wanted, &mut |name, entry| match entry
        .and_then(|mut entry| read_all(&mut entry.bytes))
    {
        Ok(bytes) => visitor(name, Ok(&UnpackedFile(&bytes))),
        Err(why) => visitor(name, Err(why)),
    })
}

/// Like `visit_archived_files`, without holding any unpacked file in memory.
pub fn stream_archived_files(
    source: ArchiveSource<'_>,
    name: &str,
    is_wanted: &dyn Fn(&str) -> bool,
    visitor: StreamVisitor<'_>,
) -> Result<usize, String> {
    let mut walk =
        ArchiveWalker { visitor, is_wanted, entry_count: 0, unpacked_size: 0, visited_file_count: 0 };
    let visited = match source {
        ArchiveSource::Stream(file) => walk.visit_archive(name, &mut Cursor::new(read_archive(file)?), 1),
        ArchiveSource::Disk(file) => walk.visit_archive(name, &mut io::BufReader::new(file), 1),
    };
    visited.map_err(|(ArchiveError::Unreadable(why) | ArchiveError::OverLimit(why))| why)?;
    Ok(walk.visited_file_count)
}

fn read_all(reader: &mut dyn Read) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    reader.read_to_end(&mut bytes).map_err(|why| why.to_string())?;
    Ok(bytes)
}

fn read_archive(file: OpenFile<'_>) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let size = file.size.unwrap_or_default();
    if size <= MAX_ARCHIVE_SIZE {
        file.bytes.take(MAX_ARCHIVE_SIZE + 1).read_to_end(&mut bytes).map_err(|why| why.to_string())?;
    }
    if size.max(bytes.len() as u64) > MAX_ARCHIVE_SIZE {
        return Err(format!(
            "the ZIP archive is larger than {} MiB; {UNPACK_ADVICE}",
            MAX_ARCHIVE_SIZE / MIB
        ));
    }
    Ok(bytes)
}

enum ArchiveError {
    /// One archive or entry can't be read. It is skipped, and reading continues.
    Unreadable(String),
    /// A limit on size or file count is exceeded. Reading stops, also in the enclosing archives.
    OverLimit(String),
}

/// Visits the files of a ZIP archive and of those nested in it, and keeps the totals for the limits.
struct ArchiveWalker<'a> {
    visitor: StreamVisitor<'a>,
    is_wanted: &'a dyn Fn(&str) -> bool,
    entry_count: usize,
    unpacked_size: u64,
    visited_file_count: usize,
}

impl ArchiveWalker<'_> {
    fn visit_archive(
        &mut self,
        name: &str,
        bytes: &mut dyn Seekable,
        depth: usize,
    ) -> Result<(), ArchiveError> {
        if depth > MAX_NESTING_DEPTH {
            return Err(ArchiveError::Unreadable(format!(
                "ZIP archives are nested more than {MAX_NESTING_DEPTH} deep; {UNPACK_ADVICE}"
            )));
        }
        let mut archive = ZipArchive::new(bytes).map_err(|_| {
            ArchiveError::Unreadable("the ZIP archive is damaged or cut off; copy it again".to_owned())
        })?;
        for (path, index) in self.list_wanted_entries(&archive)? {
            let name = format!("{name}/{path}");
            let result = self.visit_entry(&mut archive, index, &name, depth);
            match result {
                Err(ArchiveError::Unreadable(why)) => {
                    self.visited_file_count += 1;
                    (self.visitor)(&name, Err(why));
                }
                other => other?,
            }
        }
        Ok(())
    }

    fn visit_entry(
        &mut self,
        archive: &mut ZipArchive<impl Seekable>,
        index: usize,
        name: &str,
        depth: usize,
    ) -> Result<(), ArchiveError> {
        let OpenFile { mut bytes, size } = open_entry(archive, index).map_err(ArchiveError::Unreadable)?;
        let start = read_all(&mut bytes.by_ref().take(4)).map_err(ArchiveError::Unreadable)?;
        let mut whole = start.as_slice().chain(bytes);
        if has_zip_signature(&start) {
            let inner = read_all(&mut whole).map_err(ArchiveError::Unreadable)?;
            return self.visit_archive(name, &mut Cursor::new(inner), depth + 1);
        }
        self.visited_file_count += 1;
        (self.visitor)(name, Ok(OpenFile { bytes: Box::new(whole), size }));
        Ok(())
    }

    /// Lists the path and index of each archive entry that is wanted. Checks the size limits before
    /// anything is unpacked.
    fn list_wanted_entries(
        &mut self,
        archive: &ZipArchive<impl Seekable>,
    ) -> Result<Vec<(String, usize)>, ArchiveError> {
        self.entry_count += archive.len();
        if self.entry_count > MAX_ENTRIES {
            return Err(ArchiveError::OverLimit(format!(
                "the ZIP archive has more than {MAX_ENTRIES} files; {UNPACK_ADVICE}"
            )));
        }
        let mut candidates = Vec::new();
        for index in 0..archive.len() {
            let Ok(entry) = archive.by_index_data(index) else { continue };
            let path =
                entry.name().unwrap_or_else(|_| String::from_utf8_lossy(entry.name_raw())).replace('\\', "/");
            if ["xl/workbook.xml", "word/document.xml"].contains(&path.as_str()) {
                return Err(ArchiveError::Unreadable(
                    "it is an Office document; save it as CSV or text".to_owned(),
                ));
            }
            if (self.is_wanted)(&path) {
                self.unpacked_size += if entry.size() > MAX_ENTRY_SIZE { 0 } else { entry.size() };
                candidates.push((path, index));
            }
        }
        if self.unpacked_size > MAX_UNPACKED_SIZE {
            let limit = MAX_UNPACKED_SIZE / MIB;
            return Err(ArchiveError::OverLimit(format!(
                "the ZIP archive unpacks to more than {limit} MiB; {UNPACK_ADVICE}"
            )));
        }
        candidates.sort();
        Ok(candidates)
    }
}

/// Whether a path has the extension of an export and is not hidden, like the `._NAME` files that macOS adds.
fn could_be_export(path: &str) -> bool {
    let file = path.rsplit('/').next().unwrap_or(path);
    let extension = file.rsplit_once('.').map_or("", |(_, extension)| extension);
    !file.starts_with('.')
        && FileCommand::Import.extensions().iter().any(|known| known.eq_ignore_ascii_case(extension))
}

fn open_entry<R: Seekable>(archive: &mut ZipArchive<R>, index: usize) -> Result<OpenFile<'_>, String> {
    let entry = archive.by_index_data(index).map_err(|_| DAMAGED_ENTRY.to_owned())?;
    let size = entry.size();
    if entry.encrypted() {
        return Err(format!("it has a password; {UNPACK_ADVICE}"));
    }
    if size > MAX_ENTRY_SIZE {
        return Err(format!("it unpacks to more than {} MiB; {UNPACK_ADVICE}", MAX_ENTRY_SIZE / MIB));
    }
    let file =
        archive.by_index(index).map_err(|why| format!("it can't be unpacked ({why}); {UNPACK_ADVICE}"))?;
    Ok(OpenFile { bytes: Box::new(CheckedEntry { file, remaining: size }), size: Some(size) })
}

/// Fails if an entry does not have its declared size. The library verifies the checksum at its end.
struct CheckedEntry<R> {
    file: R,
    remaining: u64,
}

impl<R: Read> Read for CheckedEntry<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let damaged = || io::Error::other(DAMAGED_ENTRY);
        let count = self.file.read(buffer).map_err(|_| damaged())?;
        self.remaining = self.remaining.checked_sub(count as u64).ok_or_else(damaged)?;
        if count == 0 && self.remaining > 0 && !buffer.is_empty() { Err(damaged()) } else { Ok(count) }
    }
}

/// The contents of one file from a ZIP archive, as a file source ([`Files`]) that returns these bytes
/// whatever name is asked for.
struct UnpackedFile<'a>(&'a [u8]);

impl Files for UnpackedFile<'_> {
    fn read(&self, _: &str) -> Result<Vec<u8>, String> {
        Ok(self.0.to_vec())
    }

    fn open(&self, _: &str, _: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        Ok(OpenFile { bytes: Box::new(self.0), size: Some(self.0.len() as u64) })
    }
}

#[cfg(test)]
mod thorough_tests {
    use std::io::Write;

    use zip::write::SimpleFileOptions;
    use zip::{CompressionMethod, ZipWriter};

    use super::*;

    fn archive_of(entries: &[(String, Vec<u8>)]) -> Vec<u8> {
        let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
        let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
        for (name, bytes) in entries {
            writer.start_file(name.as_str(), options).unwrap();
            writer.write_all(bytes).unwrap();
        }
        writer.finish().unwrap().into_inner()
    }

    fn small_archive() -> Vec<u8> {
        archive_of(&[("a.txt".to_owned(), b"abc".to_vec())])
    }

    fn visit(files: &dyn Files) -> Result<(), String> {
        visit_entries(files, "a.zip", FileNameOrigin::Typed, &mut |_, _| {})
    }

    /// A small archive that claims to have the given size.
    struct ClaimedSize(u64);

    impl Files for ClaimedSize {
        fn read(&self, _: &str) -> Result<Vec<u8>, String> {
            Ok(small_archive())
        }

        fn open(&self, _: &str, _: FileNameOrigin) -> Result<OpenFile<'_>, String> {
            Ok(OpenFile { bytes: Box::new(Cursor::new(small_archive())), size: Some(self.0) })
        }
    }

    #[test]
    fn an_archive_may_have_one_gib() {
        assert_eq!(visit(&ClaimedSize(1 << 30)), Ok(()));
        let why = visit(&ClaimedSize((1 << 30) + 1)).unwrap_err();
        assert!(why.starts_with("the ZIP archive is larger than 1024 MiB;"), "{why}");
    }

    #[test]
    fn an_archive_may_have_20000_files_with_the_nested_ones() {
        let with_pictures = |count: usize| {
            let mut entries: Vec<_> =
                (0..count).map(|number| (format!("{number}.png"), Vec::new())).collect();
            entries.push(("inner.zip".to_owned(), small_archive()));
            visit(&UnpackedFile(&archive_of(&entries)))
        };
        // The inner archive and its file count as two more.
        assert_eq!(with_pictures(19_998), Ok(()));
        let why = with_pictures(19_999).unwrap_err();
        assert!(why.starts_with("the ZIP archive has more than 20000 files;"), "{why}");
    }

    #[test]
    fn an_archive_may_unpack_to_four_gib_with_the_enclosing_ones() {
        let after = |unpacked_size: u64| {
            let mut walker = ArchiveWalker {
                visitor: &mut |_, _| {},
                is_wanted: &could_be_export,
                entry_count: 0,
                unpacked_size,
                visited_file_count: 0,
            };
            let result = walker.visit_archive("a.zip", &mut Cursor::new(small_archive()), 2);
            (matches!(result, Err(ArchiveError::OverLimit(_))), walker.visited_file_count)
        };
        // The archive declares three bytes.
        assert_eq!(after((4 << 30) - 3), (false, 1));
        assert_eq!(after((4 << 30) - 2), (true, 0));
    }
}
