//! Records in the estate what an import keeps although the export differs, so that every later answer says it.

use callboard_check::source::files::MemoryFiles;
use callboard_check::source::text::decode;

use super::estate::{ESTATE_FILE_NAME, append_warnings, to_stored_text};
use super::notes::{Note, Notes};
use super::update::{self, ConflictKind, IMPORT_WARNING};

/// Whether two files differ at most in their line ends, which git and editors change.
pub(super) fn is_same_text(one: &[u8], other: &[u8]) -> bool {
    // This holds also for UTF-16 that git has converted byte by byte, and that is no text any more.
    if one.iter().filter(|byte| **byte != b'\r').eq(other.iter().filter(|byte| **byte != b'\r')) {
        return true;
    }

    let read = |bytes: &[u8]| {
        let file = decode(bytes.to_vec()).ok()?;
        Some((
            file.text.replace("\r\n", "\n").replace('\r', "\n").trim_end_matches('\n').to_owned(),
            file.encoding,
        ))
    };
    read(one).is_some_and(|text| Some(text) == read(other))
}

/// Reports the files that were edited and stay. Those that the estate rests on also become import warnings.
pub(super) fn record_files<'a>(
    names: impl Iterator<Item = &'a String>,
    generated: &mut MemoryFiles,
    notes: &mut Notes,
) {
    let mut warnings = Notes::default();
    for name in names {
        if !name.starts_with("files/") {
            notes.push_finding(name, "it was changed by hand and stays, but the export differs".to_owned());
            continue;
        }

        // Deleting a warning accepts it for as long as its text stays, so the text changes with the export.
        let [a, b, c, d, ..] = hmac_sha256::Hash::hash(&generated.0[name]);
        let text = format!(
            "`{name}` was changed by hand and stays, but the export differs (checksum {:08x}); to use the export, \
             delete the file and import again",
            u32::from_be_bytes([a, b, c, d])
        );
        notes.push_finding(name, text.clone());
        warnings.push_finding(name, text);
    }
    append_warnings(generated, &warnings);
}

/// Adds an import warning for each edit of the estate that the export contradicts. It leaves a verdict open only if the
/// export has changed since the edit: otherwise the user has overruled the export on purpose.
pub(super) fn record_values(last: &str, edited: &[u8], generated: &mut MemoryFiles) {
    let Some((edited, new)) = decode(edited.to_vec()).ok().zip(generated.0.get(ESTATE_FILE_NAME)) else {
        return;
    };
    let merged =
        update::merge_three_way(last, &edited.text.replace("\r\n", "\n"), &String::from_utf8_lossy(new));
    let open = list_open_warnings(last);

    let mut warnings = Notes::default();
    for conflict in merged.into_iter().flat_map(|(_, conflicts)| conflicts) {
        let text = format!("in {ESTATE_FILE_NAME}, {}", conflict.describe("the export"));
        let note = Note::new(ESTATE_FILE_NAME, text);
        match conflict.kind {
            ConflictKind::Warning => {}
            // An estate file knows a warning only by its text.
            ConflictKind::Overruled if !open.contains(&to_stored_text(&note.text)) => {
                warnings.exclusions.push(note);
            }
            ConflictKind::Overruled | ConflictKind::ExportChanged => warnings.findings.push(note),
        }
    }
    append_warnings(generated, &warnings);
}

/// Lists the texts of the import warnings of an estate that leave a verdict open.
fn list_open_warnings(estate: &str) -> Vec<String> {
    let estate: toml::Table = estate.parse().unwrap_or_default();
    let warnings = estate.get(IMPORT_WARNING).and_then(toml::Value::as_array).into_iter().flatten();
    let open = warnings.filter(|warning| warning.get("could-decide").is_none());
    open.filter_map(|warning| Some(warning.get("text")?.as_str()?.to_owned())).collect()
}
