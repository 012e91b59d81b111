//! Evaluates the permissions of an SSIS package folder and of a configuration file.

use super::files::FolderFacts;
use crate::words::accounts::{self, ADMINISTRATORS, Account, built_in_sid, same_account};
use crate::words::keywords::{READ_AND_EXECUTE, RIGHTS, canonical_keyword};
use crate::words::names::same_name;

/// The folder rights that matter for SSIS packages (`seed:085`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Rights {
    /// Whether the folder right List Folders is granted.
    pub(crate) list: bool,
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
    pub(crate) fn can_list_and_write(self) -> bool {
        self.list && self.write
    }

    /// Describes which of List Folders and Write are missing, for a message.
    pub(crate) fn describe_missing(self) -> &'static str {
        match (self.list, self.write) {
            (false, false) => "has neither List Folders nor Write",
            (false, true) => "does not have List Folders",
            (true, false) => "has List Folders but not Write",
            (true, true) => "has List Folders and Write",
        }
    }

    /// Whether a permission entry applies to an account, directly or through a group such as `Everyone`.
    pub(crate) fn entry_applies_to(name: &str, account: &str) -> bool {
        accounts::acl_entry_covers_account(name, account)
    }
}

impl FolderFacts {
    /// Iterates over the accounts that have a permission entry on the folder.
    pub(crate) fn grantees(&self) -> impl Iterator<Item = &str> {
        self.grants.iter().flatten().map(|(who, _)| who.as_str())
    }

    /// Combines the rights of all permission entries whose account satisfies `is_meant`.
    pub(crate) fn rights_of(&self, is_meant: impl Fn(&str) -> bool) -> Rights {
        let matching = self.grants.iter().flatten().filter(|(who, _)| is_meant(who));
        matching.flat_map(|(_, words)| words).fold(Rights::default(), |sum, word| sum.union(Rights::of(word)))
    }
}

/// Whether a service may read a file that only some accounts may read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[doc(hidden)]
pub enum ReadAccess {
    Granted,
    /// It depends on the members of a group, which no export shows.
    OnlyThroughGroup,
    Denied,
}

impl ReadAccess {
    /// `account` is `None` if the estate does not state it.
    pub fn of(readers: &[String], node: &str, service: &str, account: Option<&str>) -> ReadAccess {
        // A service has its own SID under any account.
        let own = format!(r"NT SERVICE\{service}");
        let mut identities = vec![own.as_str(), r"NT SERVICE\ALL SERVICES", r"NT AUTHORITY\SERVICE"];
        identities
            .extend(account.filter(|account| same_account(account, "LocalSystem")).map(|_| ADMINISTRATORS));
        let applies = |entry: &String| {
            accounts::is_all_users(entry)
                || identities.iter().any(|one| same_account(entry, one))
                || account.is_some_and(|account| Rights::entry_applies_to(entry, account))
        };
        let is_built_in =
            account.is_some_and(|account| same_account(account, &own) || built_in_sid(account).is_some());
        let is_local_group = |entry: &String| same_name(Account::of(entry).domain, node);
        if readers.iter().any(applies) {
            ReadAccess::Granted
        } else if is_built_in && !readers.iter().any(is_local_group) {
            ReadAccess::Denied
        } else {
            ReadAccess::OnlyThroughGroup
        }
    }
}

impl super::Survey {
    /// Decides for the service with this index on a node.
    pub(crate) fn read_access(
        &self,
        file: &super::files::FileFacts,
        node: usize,
        service: usize,
    ) -> ReadAccess {
        let Some(readers) = &file.readers else { return ReadAccess::Granted };
        let host = &self.nodes[node];
        let account = self.document.node[node].value.service[service].value.account.text();
        ReadAccess::of(readers, &host.name.value, &host.services[service].name.value, account)
    }
}
