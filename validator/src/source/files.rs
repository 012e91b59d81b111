//! How the validator gets at files without touching a disk: it asks by name.

use std::collections::BTreeMap;
use std::io::{Cursor, Read};

/// The largest estate, scenario or configuration file that is read, in bytes.
pub const LARGEST_FILE: usize = 32 * 1024 * 1024;

/// How the names of files begin that ship with the program. What such a file names lies in the library too.
pub const SHIPPED: &str = "shipped:";

/// Gives the bytes behind a name.
pub trait Files {
    /// The bytes, or why there are none.
    fn read(&self, name: &str) -> Result<Vec<u8>, String>;

    /// The same for a name that nobody typed: another file says it, or a folder holds it. Where files can be something else
    /// than files, such as pipes, this refuses what could keep the program waiting.
    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        self.read(name)
    }

    /// Opens a file, to be read in pieces. Whoever has files of any size overrides this.
    fn open(&self, name: &str, origin: Origin) -> Result<OpenFile<'_>, String> {
        match origin {
            Origin::Typed => self.read(name),
            Origin::Named => self.read_named(name),
        }
        .map(OpenFile::from)
    }
}

/// Where the name of a file comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// The user typed it: it may be a pipe.
    Typed,
    /// Another file says it, or a folder holds it.
    Named,
}

/// A file of which nothing has been read yet.
pub struct OpenFile<'a> {
    /// Its content.
    pub bytes: Box<dyn Read + 'a>,
    /// Its size, where that is known in advance.
    pub size: Option<u64>,
}

impl From<Vec<u8>> for OpenFile<'_> {
    fn from(bytes: Vec<u8>) -> Self {
        OpenFile { size: Some(bytes.len() as u64), bytes: Box::new(Cursor::new(bytes)) }
    }
}

/// A function from a name to its bytes will do: `|name: &str| std::fs::read(name).map_err(|why| why.to_string())`.
impl<F: Fn(&str) -> Result<Vec<u8>, String>> Files for F {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        self(name)
    }
}

/// Files held in memory.
#[derive(Debug, Clone, Default)]
pub struct MemoryFiles(pub BTreeMap<String, Vec<u8>>);

impl Files for MemoryFiles {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        self.0.get(name).cloned().ok_or_else(|| "no such file".to_owned())
    }
}

/// The name of `relative` as a file in the folder of `base` means it; `..` and `.` are worked off.
pub fn resolve(base: &str, relative: &str) -> String {
    let relative = relative.replace('\\', "/");
    if relative.starts_with('/') || relative.get(1..2) == Some(":") || relative.starts_with(SHIPPED) {
        return relative;
    }
    // Elsewhere a backslash can be part of the name of the file that was read.
    let base = if cfg!(windows) { base.replace('\\', "/") } else { base.to_owned() };
    let (library, base) = match base.strip_prefix(SHIPPED) {
        Some(path) => (SHIPPED, path),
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

#[cfg(test)]
mod tests {
    use super::resolve;

    #[test]
    fn names_are_relative_to_the_file_that_says_them() {
        assert_eq!(resolve("scenarios/s01.toml", "../estates/k2.toml"), "estates/k2.toml");
        assert_eq!(resolve("//files/share/e.toml", "n1.reg"), "//files/share/n1.reg");
        assert_eq!(resolve("s01.toml", "k2/n1.reg"), "k2/n1.reg");
        assert_eq!(resolve("/a/b/c.toml", "../x.reg"), "/a/x.reg");
        assert_eq!(resolve("a/c.toml", "/abs/x.reg"), "/abs/x.reg");
        assert_eq!(resolve("../a/c.toml", "../../x"), "../../x");
        assert_eq!(resolve("a/c.toml", r"k2\n1.reg"), "a/k2/n1.reg");
    }

    #[test]
    fn what_a_shipped_file_names_is_shipped() {
        let scenario = "shipped:ssis/failover/s01.toml";
        assert_eq!(resolve(scenario, "../../estates/k2.toml"), "shipped:estates/k2.toml");
        assert_eq!(resolve("shipped:k2.toml", "k2/n1.reg"), "shipped:k2/n1.reg");
        assert_eq!(resolve("mine/s.toml", "shipped:k2d"), "shipped:k2d");
        assert_eq!(resolve(scenario, "/mine/k2.toml"), "/mine/k2.toml");
    }
}
