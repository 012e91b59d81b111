//! What the permissions of a package folder let somebody do, in the words of the documented steps.

use super::files::FolderFacts;
use crate::words::accounts;
use crate::words::keywords::{READ_AND_EXECUTE, RIGHTS, plain};

/// Rights on a folder (`seed:085`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Rights {
    /// List Folders.
    pub list: bool,
    /// Read.
    pub read: bool,
    /// Write.
    pub write: bool,
}

impl Rights {
    /// What one word of a grant stands for; Modify and Full Control contain the others.
    pub fn of(word: &str) -> Rights {
        let (list, read, write) = match plain(word, RIGHTS) {
            Some("Modify" | "Full Control") => (true, true, true),
            Some(READ_AND_EXECUTE) => (true, true, false),
            right => (right == Some("List Folders"), right == Some("Read"), right == Some("Write")),
        };
        Rights { list, read, write }
    }

    fn and(self, other: Rights) -> Rights {
        Rights {
            list: self.list || other.list,
            read: self.read || other.read,
            write: self.write || other.write,
        }
    }

    /// What the documented steps ask for.
    pub fn lists_and_writes(self) -> bool {
        self.list && self.write
    }

    /// What is missing of it, in words.
    pub fn lacking(self) -> &'static str {
        match (self.list, self.write) {
            (false, false) => "has neither List Folders nor Write",
            (false, true) => "does not have List Folders",
            (true, false) => "has List Folders but not Write",
            (true, true) => "has List Folders and Write",
        }
    }

    /// Whether a name in a list of permissions stands for an account, or for everybody.
    pub fn is_for(name: &str, account: &str) -> bool {
        accounts::includes(name, account)
    }
}

impl FolderFacts {
    /// Everybody who is granted something.
    pub fn grantees(&self) -> impl Iterator<Item = &str> {
        self.grants.iter().flatten().map(|(who, _)| who.as_str())
    }

    /// What is granted to the names that `is_meant` says yes to.
    pub fn rights_of(&self, is_meant: impl Fn(&str) -> bool) -> Rights {
        let mine = self.grants.iter().flatten().filter(|(who, _)| is_meant(who));
        mine.flat_map(|(_, words)| words).fold(Rights::default(), |sum, word| sum.and(Rights::of(word)))
    }
}
