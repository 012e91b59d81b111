//! The estates, scenarios and lessons that ship with callboard, embedded so that they are wherever the program is.
//!
//! This is a package of its own because cargo packs only what lies in a package's own folder.

use std::path::Path;

use include_dir::{Dir, include_dir};

static PACKAGE: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR");

/// Folders of the package that hold no scenarios.
const CODE: [&str; 2] = ["src", "target"];

/// A file of the library.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct File {
    /// Its path in the library, with slashes: `estates/ssis-same-role.toml`.
    pub path: String,
    /// What it holds.
    pub bytes: &'static [u8],
}

/// Every file of the library, in the order of the paths.
pub fn files() -> Vec<File> {
    let mut found = Vec::new();
    // What lies beside the folders belongs to cargo.
    let folders = PACKAGE.dirs().filter(|folder| CODE.iter().all(|code| !folder.path().ends_with(code)));
    folders.for_each(|folder| collect(folder, &mut found));
    found.sort();
    found
}

/// What the file at a path holds.
pub fn bytes(path: &str) -> Option<&'static [u8]> {
    let (folder, _) = path.split_once('/')?;
    find(&PACKAGE, Path::new(path)).filter(|_| !CODE.contains(&folder))
}

/// Unlike `Dir::get_file`, it looks only into the folders on the way to the file.
fn find(folder: &'static Dir<'_>, path: &Path) -> Option<&'static [u8]> {
    if path.parent() == Some(folder.path()) {
        return folder.files().find(|file| file.path() == path).map(|file| file.contents());
    }
    find(folder.dirs().find(|inner| path.starts_with(inner.path()))?, path)
}

fn collect(folder: &'static Dir<'_>, found: &mut Vec<File>) {
    folder.dirs().for_each(|folder| collect(folder, found));
    found.extend(
        folder.files().map(|file| File {
            path: file.path().to_string_lossy().replace('\\', "/"),
            bytes: file.contents(),
        }),
    );
}

#[cfg(test)]
mod tests {
    use super::{bytes, files};

    #[test]
    fn the_library_is_there_and_the_package_around_it_is_not() {
        let paths: Vec<String> = files().into_iter().map(|file| file.path).collect();
        assert!(paths.contains(&"estates/ssis-same-role.toml".to_owned()));
        assert!(paths.contains(&"estates/k2/n1.reg".to_owned()));
        let is_code = |path: &&String| !path.contains('/') || path.starts_with("src/");
        assert_eq!(paths.iter().find(is_code), None);
        assert_eq!((bytes("src/lib.rs"), bytes("Cargo.toml")), (None, None));
        assert!(bytes("estates/ssis-same-role.toml").is_some_and(|bytes| !bytes.is_empty()));
        assert!(files().iter().all(|file| bytes(&file.path) == Some(file.bytes)));
        assert_eq!((bytes("estates/k2"), bytes("estates/k2/n9.reg")), (None, None));
    }
}
