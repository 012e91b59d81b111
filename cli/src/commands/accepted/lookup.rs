//! Finds the nearest `callboard-accepted.toml` in or above the folder of an input.

use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

use callboard_diagnosis::checkup::accepted::AcceptedFile;
use callboard_validator::files::{BUILT_IN_FILE_PREFIX, FileNameOrigin};
use callboard_validator::source::text::decode;

use crate::disk::{
    ACCEPTED_FILE_NAMES, STANDARD_INPUT, path_from_portable_name, portable_file_name, read_to_end,
};
use crate::io::Io;

/// Returns whether an input lies in a folder. Standard input and shipped examples do not.
pub(crate) fn has_folder(input: &str) -> bool {
    !input.starts_with(BUILT_IN_FILE_PREFIX) && input.split('/').next() != Some(STANDARD_INPUT)
}

/// Reads the file that applies to an estate or export. A file that cannot be read accepts nothing.
pub(crate) fn read(input: &str, io: &Io<'_>) -> Option<Arc<AcceptedFile>> {
    let name = find(input, io)?;
    let bytes = read_to_end(io.files.as_ref(), &name, FileNameOrigin::Named);
    let decoded = bytes.and_then(|bytes| decode(bytes).map_err(|why| why.describe(&name)));
    Some(Arc::new(match decoded {
        Ok(decoded) => AcceptedFile::parse(name, decoded.text),
        Err(why) => AcceptedFile::unreadable(name, &why),
    }))
}

/// Returns the name of the file that applies to an input, relative if the input's name is.
pub(crate) fn find(input: &str, io: &Io<'_>) -> Option<String> {
    let mut files = searched_folders(input, io)
        .into_iter()
        .flat_map(|folder| ACCEPTED_FILE_NAMES.map(|name| folder.join(name)));
    files.find(|file| file.exists()).map(|file| portable_file_name(&file))
}

/// Lists the folders in which the file for an input may lie, the nearest first.
pub(super) fn searched_folders(input: &str, io: &Io<'_>) -> Vec<PathBuf> {
    if !has_folder(input) {
        return Vec::new();
    }

    // The name of an estate that was imported in memory continues the path of its export.
    let path = path_from_portable_name(input);
    let start = path.ancestors().find(|folder| folder.is_dir()).unwrap_or(Path::new(""));
    let depth = std::path::absolute(start.join(".")).as_deref().unwrap_or(start).ancestors().count();
    let is_allowed = |folder: &PathBuf| {
        let is_within = |bounds| folder.join(".").canonicalize().is_ok_and(|real| real.starts_with(bounds));
        io.confined_to.as_ref().is_none_or(is_within)
    };

    std::iter::successors(Some(start.to_owned()), |folder| parent_of(folder))
        .take(depth)
        .take_while(is_allowed)
        .collect()
}

/// Returns the folder above, also where a relative path has no name for it.
fn parent_of(folder: &Path) -> Option<PathBuf> {
    match folder.components().next_back() {
        Some(Component::Normal(_)) => folder.parent().map(Path::to_owned),
        Some(Component::ParentDir) => Some(folder.join("..")),
        Some(Component::CurDir) | None => Some(PathBuf::from("..")),
        Some(Component::RootDir | Component::Prefix(_)) => None,
    }
}
