//! What the name of a result file promises, and the note that the file was written.

use std::path::{Path, PathBuf};

use callboard_text::count_with_noun;
use callboard_text::phrases::join_list;

use super::overwrite::Overwrite;
use crate::disk::write::{self, PendingWrite};
use crate::disk::{copies, portable_file_name};
use crate::error::Error;
use crate::inputs::has_extension;
use crate::io::Io;
use crate::notices::NoticeKind;

/// A kind of file that other programs open by its extension.
struct FileType {
    name: &'static str,
    extensions: &'static [&'static str],
    /// The value of `--format` that the extension chooses. Only `html` and `json` are chosen: any other would
    /// change what released command lines write.
    chooses: Option<&'static str>,
    /// Whether a result with this first line is of the type.
    starts: fn(&str) -> bool,
    advice: &'static str,
}

const SEE_FORMATS: &str = "--help lists the formats of the command";

#[rustfmt::skip]
const FILE_TYPES: [FileType; 6] = [
    FileType { name: "HTML", extensions: &["html", "htm"], chooses: Some("html"),
        starts: |line| line.starts_with("<!doctype"), advice: SEE_FORMATS },
    FileType { name: "JSON", extensions: &["json", "sarif"], chooses: Some("json"),
        starts: |line| line.starts_with(['{', '[']), advice: SEE_FORMATS },
    FileType { name: "XML", extensions: &["xml"], chooses: None,
        starts: |line| line.starts_with('<') && !line.starts_with("<!doctype"), advice: SEE_FORMATS },
    FileType { name: "CSV", extensions: &["csv"], chooses: None,
        starts: |line| line.contains(',') && !line.contains(' '), advice: SEE_FORMATS },
    FileType { name: "PDF", extensions: &["pdf"], chooses: None,
        starts: |_| false, advice: "write a page with -o NAME.html, and print it from a browser" },
    FileType { name: "what its name says", chooses: None,
        extensions: &["doc", "docx", "xls", "xlsx", "pptx", "png", "jpg", "svg", "zip"],
        starts: |_| false, advice: SEE_FORMATS },
];

fn file_type(path: &Path) -> Option<&'static FileType> {
    FILE_TYPES.iter().find(|kind| has_extension(&portable_file_name(path), kind.extensions))
}

/// Returns the value of `--format` that a file's name asks for.
pub(crate) fn format_named_by(path: &Path) -> Option<&'static str> {
    let is_sarif = has_extension(&portable_file_name(path), &["sarif"]);
    file_type(path)?.chooses.filter(|_| !is_sarif)
}

/// Writes a result and says so, with a warning if its name promises another format.
pub(crate) fn save_result(file: &PendingWrite, io: &mut Io<'_>) -> Result<(), Error> {
    save_scanned_result(file, false, io)
}

/// Like [`save_result`]. `was_read` tells whether the command has opened the old file, in a folder of inputs.
pub(super) fn save_scanned_result(file: &PendingWrite, was_read: bool, io: &mut Io<'_>) -> Result<(), Error> {
    const LONG_ENOUGH: usize = 200;
    make_room(file, was_read, io)?;
    write::write_atomically(std::slice::from_ref(file))?;
    let name = portable_file_name(&file.path);
    let start = String::from_utf8_lossy(&file.bytes[..file.bytes.len().min(LONG_ENOUGH)]);
    let line = start.trim_start_matches('\u{feff}').trim_start().lines().next().unwrap_or_default();
    let promised = file_type(&file.path);
    let is_page = promised.is_some_and(|kind| kind.chooses == Some("html") && (kind.starts)(line));
    let advice = if is_page { "; open it in a browser" } else { "" };
    io.notify(NoticeKind::Status, format!("Wrote {name}{advice}."))?;
    if let Some(kind) = promised.filter(|kind| !line.is_empty() && !(kind.starts)(line)) {
        io.notify(NoticeKind::Warning, format!("`{name}` is not {}; {}", kind.name, kind.advice))?;
    }
    Ok(())
}

/// Keeps a copy of the file that a result is about to replace, or refuses, unless nothing would be lost.
pub(crate) fn make_room(file: &PendingWrite, was_read: bool, io: &mut Io<'_>) -> Result<(), Error> {
    let name = portable_file_name(&file.path);
    let old = file.expected_old_content.as_deref().unwrap_or_default();
    match Overwrite::decide(&file.path, old, &file.bytes, was_read, io.is_forced) {
        Overwrite::Replace => Ok(()),
        Overwrite::Refuse(kind) => Err(Error::Unwritable { name, why: kind.describe() }),
        Overwrite::KeepCopy => {
            let copy = portable_file_name(&copies::keep(&file.path, old)?);
            Ok(io.notify(NoticeKind::Status, format!("Kept the earlier {name} as {copy}."))?)
        }
    }
}

/// Says which files were written: a few by name, the most important first.
pub(crate) fn note_written(paths: &[PathBuf], io: &mut Io<'_>) -> Result<(), Error> {
    const MAX_NAMED: usize = 3;
    let named = if paths.len() > MAX_NAMED { 1 } else { paths.len() };
    let names = paths[..named].iter().map(|path| portable_file_name(path));
    let more = (named < paths.len()).then(|| count_with_noun(paths.len() - named, "more file"));
    if !paths.is_empty() {
        io.notify(NoticeKind::Status, format!("Wrote {}.", join_list(names.chain(more), "and")))?;
    }
    Ok(())
}
