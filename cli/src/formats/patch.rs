//! Writes a corrected file as a patch that applies to the original bytes, whatever their encoding.

use std::io::{self, Write};
use std::path::Path;

use callboard_text::printable_lines;
use callboard_validator::document::secrets;
use callboard_validator::suggestion::Corrected;
use similar::{Algorithm, DiffTag, TextDiff};

use crate::disk::{path_from_portable_name, repository};

/// The number of context lines around a change.
const CONTEXT_LINES: usize = 3;

/// The kind of patch that was written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PatchKind {
    /// A unified diff, for `git apply` and `patch`.
    Unified,
    /// A git binary patch, preceded by a readable diff in comments. Used if the file's bytes are not
    /// printable UTF-8.
    Binary,
    /// A diff with `*` in place of a value that may hold a password, so that it does not apply.
    Masked,
}

/// Writes the patch for one corrected file, given the file's bytes before and after the correction.
pub(crate) fn write_patch(
    file: &Corrected,
    [before, after]: [&[u8]; 2],
    out: &mut dyn Write,
) -> io::Result<PatchKind> {
    let name = repository::path_relative_to(Path::new("."), &file.name).unwrap_or_else(|| file.name.clone());
    if let (Ok(before), Ok(after)) = (str::from_utf8(before), str::from_utf8(after)) {
        let (hunks, kind) = unified_hunks(before, after);
        if is_printable(&hunks.replace("\r\n", "\n").replace('\u{feff}', "")) {
            // The `./` prefix works with both `-p0` and `-p1`. A tab terminates a name that contains spaces.
            let start = if Path::new(&name).is_absolute() { "" } else { "./" };
            let end = if name.contains(' ') { "\t" } else { "" };
            let name = quote_git_path(&format!("{start}{name}"));
            write!(out, "--- {name}{end}\n+++ {name}{end}\n{hunks}")?;
            return Ok(kind);
        }
    }
    writeln!(out, "# {}", quote_git_path(&name))?;
    for line in unified_hunks(&file.before, &file.after).0.lines() {
        writeln!(out, "# {}", printable_lines(line))?;
    }
    // In a git patch, paths are relative to the repository root.
    let name = repository::path_in_repository(&file.name).unwrap_or(name);
    writeln!(
        out,
        "diff --git {} {}",
        quote_git_path(&format!("a/{name}")),
        quote_git_path(&format!("b/{name}"))
    )?;
    writeln!(out, "index {}..{}\nGIT binary patch", git_blob_id(before), git_blob_id(after))?;
    // The second delta is for `git apply --reverse`.
    for delta in [git_delta(before, after), git_delta(after, before)] {
        writeln!(out, "delta {}", delta.len())?;
        write_base85(&miniz_oxide::deflate::compress_to_vec_zlib(&delta, 6), out)?;
    }
    Ok(PatchKind::Binary)
}

/// Shows fewer lines of context if that keeps a password out, and masks it otherwise.
fn unified_hunks(before: &str, after: &str) -> (String, PatchKind) {
    let [masked_before, masked_after] = [before, after].map(secrets::mask);
    let diffs = [TextDiff::from_lines(before, after), TextDiff::from_lines(&*masked_before, &*masked_after)];
    let with_context =
        |lines| diffs.each_ref().map(|diff| diff.unified_diff().context_radius(lines).to_string());

    match (1..=CONTEXT_LINES).rev().map(with_context).find(|[plain, masked]| plain == masked) {
        Some([plain, _]) => (plain, PatchKind::Unified),
        None => (diffs[1].unified_diff().context_radius(CONTEXT_LINES).to_string(), PatchKind::Masked),
    }
}

fn is_printable(text: &str) -> bool {
    printable_lines(text) == text
}

/// Quotes a file name with C-style octal escapes if it has special characters, as git does.
fn quote_git_path(name: &str) -> String {
    let path = path_from_portable_name(name);
    if is_printable(name) && !name.contains(['"', '\\', '\n', '\t']) && path.to_str().is_some() {
        return name.to_owned();
    }
    let escaped = |byte: &u8| match byte.is_ascii_alphanumeric() || b"./-_".contains(byte) {
        true => char::from(*byte).to_string(),
        false => format!("\\{byte:03o}"),
    };
    format!("\"{}\"", path.as_os_str().as_encoded_bytes().iter().map(escaped).collect::<String>())
}

fn git_blob_id(bytes: &[u8]) -> sha1_smol::Digest {
    let mut hash = sha1_smol::Sha1::from(format!("blob {}\0", bytes.len()));
    hash.update(bytes);
    hash.digest()
}

/// Encodes a delta as in gitformat-pack(5): both sizes, then copy and insert instructions. Unchanged lines
/// are not included, so secrets in an export do not leak.
fn git_delta(before: &[u8], after: &[u8]) -> Vec<u8> {
    const DELTA_COPY_OPCODE: u8 = 0xff;
    const MAX_DELTA_COPY_BYTES: usize = 0xff_ffff;
    const MAX_DELTA_INSERT_BYTES: usize = 0x7f;
    let mut delta = Vec::new();
    for mut size in [before.len(), after.len()] {
        while size >= 0x80 {
            delta.push(size as u8 | 0x80);
            size >>= 7;
        }
        delta.push(size as u8);
    }
    let [old, new] =
        [before, after].map(|bytes| bytes.split_inclusive(|byte| *byte == b'\n').collect::<Vec<_>>());
    let mut start = 0;
    for change in similar::capture_diff_slices(Algorithm::Myers, &old, &new) {
        let end = start + old[change.old_range()].iter().map(|line| line.len()).sum::<usize>();
        if change.tag() == DiffTag::Equal {
            for offset in (start..end).step_by(MAX_DELTA_COPY_BYTES) {
                delta.push(DELTA_COPY_OPCODE);
                delta.extend(&offset.to_le_bytes()[..4]);
                delta.extend(&(end - offset).min(MAX_DELTA_COPY_BYTES).to_le_bytes()[..3]);
            }
        } else {
            for piece in new[change.new_range()].concat().chunks(MAX_DELTA_INSERT_BYTES) {
                delta.push(piece.len() as u8);
                delta.extend(piece);
            }
        }
        start = end;
    }
    delta
}

/// Writes git's base85 encoding: lines of up to 52 bytes, each prefixed by a length letter, then an empty
/// line.
fn write_base85(bytes: &[u8], out: &mut dyn Write) -> io::Result<()> {
    const BASE85_DIGITS: &[u8; 85] =
        b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz!#$%&()*+-;<=>?@^_`{|}~";
    let letters = &BASE85_DIGITS[10..62];
    for line in bytes.chunks(letters.len()) {
        out.write_all(&[letters[line.len() - 1]])?;
        for four in line.chunks(4) {
            let number =
                u32::from_be_bytes(std::array::from_fn(|at| four.get(at).copied().unwrap_or_default()));
            out.write_all(
                &[4, 3, 2, 1, 0].map(|power| BASE85_DIGITS[(number / 85_u32.pow(power) % 85) as usize]),
            )?;
        }
        writeln!(out)?;
    }
    writeln!(out)
}
