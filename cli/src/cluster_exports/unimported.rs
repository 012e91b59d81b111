//! Finds exports that lie beside the estate of an import folder, and say something that it does not.

use std::path::Path;

use callboard_text::phrases::{join_list, quote_argument};
use callboard_validator::import::{self, ESTATE_FILE_NAME, Options};
use callboard_validator::source::text::decode;

use super::list_possible_export_files;
use crate::disk::{journal, portable_file_name};
use crate::error::Error;
use crate::io::Io;
use crate::notices::NoticeKind;

/// Lists the exports in an import folder, unless importing them would leave its estate as it is.
pub(crate) fn list(folder: &Path, io: &Io<'_>) -> Vec<String> {
    let files = io.files.as_ref();
    let read = |name: &str| files.read_named(&portable_file_name(&folder.join(name))).ok();
    let Some(estate) = folder.is_dir().then(|| read(ESTATE_FILE_NAME)).flatten() else { return Vec::new() };
    let mut exports = list_possible_export_files(folder);
    exports.retain(|(name, origin)| import::is_export(files, name, *origin));
    if exports.is_empty() {
        return Vec::new();
    }
    let options = Options { windows: io.windows, ..Options::default() };
    let parse = |bytes: &[u8]| decode(bytes.to_vec()).ok()?.text.parse::<toml::Table>().ok();
    let is_imported = import::import(files, &exports, &options, &|name| Ok(read(name))).is_ok_and(|merged| {
        merged.files.0.get(ESTATE_FILE_NAME).is_none_or(|merged| parse(merged) == parse(&estate))
    });
    if is_imported { Vec::new() } else { exports.into_iter().map(|(name, _)| name).collect() }
}

pub(super) fn warn(folder: &Path, io: &mut Io<'_>) -> Result<(), Error> {
    if let Some(text) = describe(folder, io) {
        io.notify(NoticeKind::Warning, text)?;
    }
    Ok(())
}

/// Keeps a check from passing on an estate that an export beside it has outdated. A question only gets the warning.
pub(crate) fn refuse(folder: &Path, io: &Io<'_>) -> Result<(), Error> {
    describe(folder, io).map_or(Ok(()), |why| Err(Error::Refused { why }))
}

fn describe(folder: &Path, io: &Io<'_>) -> Option<String> {
    if journal::is_unfinished(folder) {
        let name = portable_file_name(folder);
        return Some(format!(
            "an import into {name} was interrupted, so its files may not fit together; run it again"
        ));
    }

    let exports = Some(list(folder, io)).filter(|exports| !exports.is_empty())?;
    Some(format!(
        "only {ESTATE_FILE_NAME} is used, and it differs from {}; to update it: callboard import {1} -o {1}",
        join_list(exports, "and"),
        quote_argument(&portable_file_name(folder))
    ))
}
