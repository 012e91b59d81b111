//! Evaluates the permissions of an SSIS package folder.

use super::files::FolderFacts;
use crate::words::accounts;
use crate::words::keywords::{READ_AND_EXECUTE, RIGHTS, canonical_keyword};

/// The folder rights that matter for SSIS packages (`seed:085`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Rights {
    /// Whether the folder right List Folders is granted.
    pub list: bool,
    /// Whether the folder right Read is granted.
    pub read: bool,
    /// Whether the folder right Write is granted.
    pub write: bool,
}

impl Rights {
    /// Parses the name of a Windows folder right. Modify and Full Control include listing, reading and
    /// writing.
    pub fn of(word: &str) -> Rights {
        let (list, read, write) = match canonical_keyword(word, RIGHTS) {
            Some("Modify" | "Full Control") => (true, true, true),
            Some(READ_AND_EXECUTE) => (true, true, false),
            right => (right == Some("List Folders"), right == Some("Read"), right == Some("Write")),
        };
        Rights { list, read, write }
    }

    fn union(self, other: Rights) -> Rights {
        Rights {
            list: self.list || other.list,
            read: self.read || other.read,
            write: self.write || other.write,
        }
    }

    /// Whether both folder rights List Folders and Write are granted, as Microsoft's procedure for clustering
    /// SSIS requires.
    pub fn can_list_and_write(self) -> bool {
        self.list && self.write
    }

    /// Describes which of List Folders and Write are missing, for a message.
    pub fn describe_missing(self) -> &'static str {
        match (self.list, self.write) {
            (false, false) => "has neither List Folders nor Write",
            (false, true) => "does not have List Folders",
            (true, false) => "has List Folders but not Write",
            (true, true) => "has List Folders and Write",
        }
    }

    /// Whether a permission entry applies to an account, directly or through a group such as `Everyone`.
    pub fn entry_applies_to(name: &str, account: &str) -> bool {
        accounts::acl_entry_covers_account(name, account)
    }
}

impl FolderFacts {
    /// Iterates over the accounts that have a permission entry on the folder.
    pub fn grantees(&self) -> impl Iterator<Item = &str> {
        self.grants.iter().flatten().map(|(who, _)| who.as_str())
    }

    /// Combines the rights of all permission entries whose account satisfies `is_meant`.
    pub fn rights_of(&self, is_meant: impl Fn(&str) -> bool) -> Rights {
        let matching = self.grants.iter().flatten().filter(|(who, _)| is_meant(who));
        matching.flat_map(|(_, words)| words).fold(Rights::default(), |sum, word| sum.union(Rights::of(word)))
    }
}
