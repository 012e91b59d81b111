//! The [`Files`] trait, through which this crate reads files without touching a disk itself.

use super::today::Today;
use std::collections::BTreeMap;
use std::io::{Cursor, Read};

/// The maximum size of an estate, scenario or configuration file, in bytes.
pub const MAX_FILE_SIZE: usize = 32 * 1024 * 1024;

/// The prefix that marks a file name as that of a file built into the program. Paths in such a file also
/// resolve to built-in files.
pub const BUILT_IN_FILE_PREFIX: &str = "shipped:";

/// A source of file contents, such as a disk or a map in memory.
pub trait Files {
    /// Reads a whole file, or returns an error message.
    fn read(&self, name: &str) -> Result<Vec<u8>, String>;

    /// Reads a file that the user did not name directly: another file refers to it, or it was found in a
    /// folder. Implementations should reject pipes and other special files that could block.
    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        self.read(name)
    }

    /// Opens a file for streaming. The default reads it whole, so override this if files can be very large.
    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        match origin {
            FileNameOrigin::Typed => self.read(name),
            FileNameOrigin::Named => self.read_named(name),
        }
        .map(OpenFile::from)
    }

    /// The day on which the files are read; `None` lets no acknowledgment expire, as within a stored plan. A reader that
    /// wraps another passes its day on.
    #[doc(hidden)]
    fn today(&self) -> Option<Today> {
        None
    }
}

/// The origin of a file name, which decides whether special files such as pipes are allowed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileNameOrigin {
    /// The user typed the file name, so it may be a pipe.
    Typed,
    /// The user did not type the file name: another file refers to the file, or it was found in a folder.
    Named,
}

/// A file that is open for streaming, positioned at its start.
pub struct OpenFile<'a> {
    /// A reader over the file's content.
    pub bytes: Box<dyn Read + 'a>,
    /// The file's size in bytes, if it is known in advance.
    pub size: Option<u64>,
}

impl From<Vec<u8>> for OpenFile<'_> {
    fn from(bytes: Vec<u8>) -> Self {
        OpenFile { size: Some(bytes.len() as u64), bytes: Box::new(Cursor::new(bytes)) }
    }
}

/// Any function from a name to bytes is a file source, such as
/// `|name: &str| std::fs::read(name).map_err(|why| why.to_string())`.
impl<F: Fn(&str) -> Result<Vec<u8>, String>> Files for F {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        self(name)
    }
}

/// A file source that holds its files in memory, by name.
#[derive(Debug, Clone, Default)]
pub struct MemoryFiles(pub BTreeMap<String, Vec<u8>>);

impl Files for MemoryFiles {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        self.0.get(name).cloned().ok_or_else(|| "no such file".to_owned())
    }
}

/// Resolves the path `relative` against the folder of the file `base`, and removes `.` and `..` parts.
pub fn resolve(base: &str, relative: &str) -> String {
    let relative = relative.replace('\\', "/");
    if relative.starts_with('/')
        || relative.get(1..2) == Some(":")
        || relative.starts_with(BUILT_IN_FILE_PREFIX)
    {
        return relative;
    }
    // On other systems a backslash can be part of a file name.
    let base = if cfg!(windows) { base.replace('\\', "/") } else { base.to_owned() };
    let (library, base) = match base.strip_prefix(BUILT_IN_FILE_PREFIX) {
        Some(path) => (BUILT_IN_FILE_PREFIX, path),
        None => ("", base.as_str()),
    };
    let root = ["//", "/"].into_iter().find(|root| base.starts_with(root)).unwrap_or_default();
    let folder = base.rsplit_once('/').map_or("", |(folder, _)| folder);
    let mut parts: Vec<&str> = Vec::new();
    for part in folder.split('/').chain(relative.split('/')) {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => {
                parts.pop();
            }
            other => parts.push(other),
        }
    }
    format!("{library}{root}{}", parts.join("/"))
}

/// A file reader that also serves one in-memory file, which is not on disk.
pub struct FilesWithOverlay<'a> {
    /// The reader for every file other than the in-memory one.
    pub base_files: &'a dyn Files,
    /// The name of the in-memory file.
    pub overlay_name: &'a str,
    /// The content of the in-memory file.
    pub overlay_text: &'a str,
}

impl Files for FilesWithOverlay<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        if name == self.overlay_name {
            Ok(self.overlay_text.as_bytes().to_vec())
        } else {
            self.base_files.read(name)
        }
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        if name == self.overlay_name { self.read(name) } else { self.base_files.read_named(name) }
    }

    fn today(&self) -> Option<Today> {
        self.base_files.today()
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::resolve;

    #[test]
    fn paths_resolve_relative_to_the_referring_file() {
        assert_eq!(
            resolve("scenarios/s01.toml", "../estates/ssis-same-role.toml"),
            "estates/ssis-same-role.toml"
        );
        assert_eq!(resolve("//files/share/e.toml", "n1.reg"), "//files/share/n1.reg");
        assert_eq!(resolve("s01.toml", "k2/n1.reg"), "k2/n1.reg");
        assert_eq!(resolve("/a/b/c.toml", "../x.reg"), "/a/x.reg");
        assert_eq!(resolve("a/c.toml", "/abs/x.reg"), "/abs/x.reg");
        assert_eq!(resolve("../a/c.toml", "../../x"), "../../x");
        assert_eq!(resolve("a/c.toml", r"k2\n1.reg"), "a/k2/n1.reg");
    }

    #[test]
    fn paths_in_a_built_in_file_stay_built_in() {
        let scenario = "shipped:ssis/failover/s01.toml";
        assert_eq!(
            resolve(scenario, "../../estates/ssis-same-role.toml"),
            "shipped:estates/ssis-same-role.toml"
        );
        assert_eq!(resolve("shipped:ssis-same-role.toml", "k2/n1.reg"), "shipped:k2/n1.reg");
        assert_eq!(resolve("mine/s.toml", "shipped:k2d"), "shipped:k2d");
        assert_eq!(resolve(scenario, "/mine/ssis-same-role.toml"), "/mine/ssis-same-role.toml");
    }
}
