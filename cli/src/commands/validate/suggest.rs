//! `validate --suggest` and `--write`: prints or applies automatic fixes.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use callboard_plan::advice::Suggestions;
use callboard_text::phrases::singular_or_plural;
use callboard_text::{count_with_noun, printable};
use callboard_validator::artefact::text::{decode, encode};
use callboard_validator::finding::Report;
use callboard_validator::suggestion::Corrected;

use crate::answer::findings::describe_refuted;
use crate::disk::write::{self, CHANGED_SINCE_READ_ERROR, PendingWrite};
use crate::disk::{STANDARD_INPUT, canonical_path, path_from_portable_name};
use crate::error::Error;
use crate::formats::patch::{self, PatchKind};
use crate::inputs;
use crate::io::Io;

/// Prints the proved fixes as a patch. With `write`, changes the files instead.
pub(crate) fn run(
    reports: &[Report],
    suggestions: &[Suggestions],
    write: bool,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    if write {
        let read: Vec<PathBuf> =
            reports.iter().flat_map(|report| report.sources.names()).map(path_from_portable_name).collect();
        inputs::remove_stale_temp_files(read.iter().map(PathBuf::as_path), io)?;
    }
    let mut files: Vec<Corrected> = Vec::new();
    // One file may have been read under several names.
    let mut known: BTreeMap<PathBuf, usize> = BTreeMap::new();
    for file in suggestions.iter().flat_map(|one| &one.patch).flat_map(|(_, files)| files.clone()) {
        let place = canonical_path(&file.name);
        match known.get(&place).map(|index| &files[*index]) {
            None => {
                known.insert(place, files.len());
                files.push(file);
            }
            Some(known) if known.after == file.after => {}
            Some(_) => writeln!(
                io.err,
                "note: two estates need different changes to {}; the first is used",
                printable(&file.name)
            )?,
        }
    }
    if write {
        let user_named: Vec<&str> =
            reports.iter().filter_map(|report| report.sources.names().next()).collect();
        let change = |file| prepare_corrected_write(file, user_named.contains(&file.name.as_str()));
        let changes: Vec<PendingWrite> = files.iter().map(change).collect::<Result<_, _>>()?;
        write::write_atomically(&changes)?;
    }
    for file in &files {
        if write {
            writeln!(io.out, "changed {}", printable(&file.name))?;
        } else {
            let before =
                io.files.read_named(&file.name).unwrap_or_else(|_| encode(&file.before, file.encoding));
            let name = printable(&file.name);
            match patch::write_patch(file, [&before, &encode_like_original(&before, file)?], io.out)? {
                PatchKind::Unified => {}
                PatchKind::Binary => writeln!(
                    io.err,
                    "`{name}` is not plain UTF-8: `git apply` and `--write` can change it, `patch` can't"
                )?,
                PatchKind::Masked => writeln!(
                    io.err,
                    "the patch masks a value of `{name}` that may hold a password, so only `--write` can apply it"
                )?,
            }
        }
    }
    let findings = || reports.iter().flat_map(|report| &report.findings);
    let with_suggestion = findings().filter(|finding| !finding.suggestion.is_empty()).count();
    writeln!(
        io.err,
        "{with_suggestion} of {} {} an automatic fix, {} to change",
        count_with_noun(findings().count(), "finding"),
        singular_or_plural(with_suggestion, "has", "have"),
        count_with_noun(files.len(), "file")
    )?;
    let refuted = suggestions.iter().flat_map(|one| &one.refuted);
    for line in BTreeSet::from_iter(
        refuted.map(|(finding, why)| format!("{}: {}", finding.code, describe_refuted(finding, why))),
    ) {
        writeln!(io.err, "{}", printable(&line))?;
    }
    for step in BTreeSet::from_iter(findings().filter_map(|finding| finding.manual_step.as_ref())) {
        writeln!(io.err, "before you use the corrected file, {}", printable(step))?;
    }
    if files.is_empty() && findings().any(|finding| finding.code.starts_with("SYN")) {
        writeln!(io.err, "fix the SYN findings by hand first")?;
    } else if !files.is_empty() {
        writeln!(
            io.err,
            "this changes only the files; `callboard explain CODE` shows how to change the cluster"
        )?;
    }
    Ok(())
}

/// Prepares the corrected file for writing. Fails if the file has changed since it was checked.
fn prepare_corrected_write(file: &Corrected, is_user_named: bool) -> Result<PendingWrite, Error> {
    let refused = |why: String| Error::Unwritable { name: file.name.clone(), why };
    if file.name == STANDARD_INPUT {
        return Err(refused("it came from standard input".to_owned()));
    }
    inputs::ensure_not_built_in(&file.name)?;
    let path = path_from_portable_name(&file.name);
    let before = write::read_file_to_replace(&path, is_user_named).map_err(refused)?;
    let before = before.ok_or_else(|| refused("there is no such file".to_owned()))?;
    let is_as_read = decode(before.clone()).is_ok_and(|now| now.text == file.before);
    if !is_as_read {
        return Err(refused(CHANGED_SINCE_READ_ERROR.to_owned()));
    }
    Ok(PendingWrite {
        path,
        bytes: encode_like_original(&before, file)?,
        expected_old_content: Some(before),
        is_named_by_user: is_user_named,
        is_private: false,
    })
}

/// Encodes the corrected text in the original file's encoding.
fn encode_like_original(before: &[u8], file: &Corrected) -> Result<Vec<u8>, Error> {
    let mut bytes = encode(&file.after, file.encoding);
    // The encoder always writes a UTF-16 byte order mark, but XML need not have one.
    const BYTE_ORDER_MARKS: [[u8; 2]; 2] = [[0xff, 0xfe], [0xfe, 0xff]];
    if BYTE_ORDER_MARKS.iter().any(|mark| bytes.starts_with(mark) && !before.starts_with(mark)) {
        bytes.drain(..2);
    }
    match decode(bytes.clone()).is_ok_and(|stored| stored.text == file.after) {
        true => Ok(bytes),
        false => Err(Error::Unwritable {
            name: file.name.clone(),
            why: "its code page lacks a character of the correction".to_owned(),
        }),
    }
}
