//! The work in Active Directory that a plan asks of a person, one account at a time.

mod differences;
mod spns;
mod users;

use std::fmt;

use callboard_check::document::keys::Key;
use callboard_check::words::accounts::acl_entry_names_account;
use serde_json::Value as Json;

pub use self::differences::DirectoryDifferences;
pub use self::spns::SpnServer;
use super::cluster::{LiveCluster, Refusal};
use super::object::{find_or_insert_table, list_items, list_items_mut, set_listed, text_or_empty};

/// One piece of work in Active Directory.
#[derive(Debug, Clone)]
pub struct DirectoryTask {
    /// The account; empty for the domain itself.
    pub account: String,
    pub operation: DirectoryOperation,
    /// Whether the work waits for the changes of the cluster. Otherwise it precedes them.
    pub is_late: bool,
}

#[derive(Debug, Clone)]
pub enum DirectoryOperation {
    /// Creates the account with this table.
    Create(Json),
    /// Checks an account that the current estate does not list, although it exists or Windows creates it.
    Check(Json),
    /// Changes keys, each from its first value to its second.
    Set(Vec<(Key, [Json; 2])>),
    /// Adds items to lists, such as SPNs.
    Add(Vec<(Key, Vec<String>)>),
    Remove(Vec<(Key, Vec<String>)>),
    /// Takes the SPNs of one host from another account.
    MoveSpns {
        from: String,
        host: String,
        spns: Vec<String>,
    },
    /// Registers the SPNs of one host, once it answers under this account.
    AddSpns {
        host: String,
        spns: Vec<String>,
    },
    /// Deletes the SPNs of one host, once it answers under another account.
    RemoveSpns {
        host: String,
        spns: Vec<String>,
    },
}

fn name_of(account: &Json) -> &str {
    text_or_empty(&account[Key::AccountName])
}

fn find_account<'a>(directory: &'a Json, name: &str) -> Option<&'a Json> {
    list_items(&directory[Key::Accounts]).iter().find(|one| acl_entry_names_account(name_of(one), name))
}

fn table_mut<'a>(directory: &'a mut Json, account: &str) -> &'a mut Json {
    if account.is_empty() {
        directory
    } else {
        find_or_insert_table(&mut directory[Key::Accounts], Key::AccountName, account)
    }
}

fn set_items(table: &mut Json, key: Key, items: &[String], are_listed: bool) {
    items.iter().for_each(|item| set_listed(&mut table[key], item, are_listed));
}

fn name_keys<T>(entries: &[(Key, T)]) -> String {
    match entries {
        [(Key::ServicePrincipalName, _)] => "SPNs".to_owned(),
        [(Key::MemberOf, _)] => "group memberships".to_owned(),
        [(Key::AllowedToDelegateTo, _)] => "delegation targets".to_owned(),
        [(Key::Trusts, _)] => "the trusts".to_owned(),
        _ => Vec::from_iter(entries.iter().map(|(key, _)| key.row().windows_name.unwrap_or(key.name())))
            .join(" and "),
    }
}

impl DirectoryTask {
    /// Returns the title of its step.
    pub fn title(&self) -> String {
        let account = &self.account;
        match &self.operation {
            DirectoryOperation::Create(_) => format!("Create the account {account} in Active Directory"),
            DirectoryOperation::Check(_) => format!("Check the account {account} in Active Directory"),
            DirectoryOperation::Set(_) if self.deletes_account() => format!("Delete the account {account}"),
            DirectoryOperation::Set(keys) if account.is_empty() => {
                format!("Set {} in Active Directory", name_keys(keys))
            }
            DirectoryOperation::Set(keys) => format!("Set {} of the account {account}", name_keys(keys)),
            DirectoryOperation::Add(lists) => format!("Add {} to the account {account}", name_keys(lists)),
            DirectoryOperation::Remove(lists) => {
                format!("Remove old {} from the account {account}", name_keys(lists))
            }
            DirectoryOperation::MoveSpns { from, host, .. } => {
                format!("Move the SPNs of {host} from {from} to {account}")
            }
            DirectoryOperation::AddSpns { host, .. } => format!("Register the SPNs of {host} on {account}"),
            DirectoryOperation::RemoveSpns { host, .. } => {
                format!("Remove the SPNs of {host} from {account}")
            }
        }
    }

    /// Returns whether the task has nothing to do.
    pub fn is_empty(&self) -> bool {
        use DirectoryOperation::*;
        match &self.operation {
            Set(keys) => keys.is_empty(),
            Add(lists) | Remove(lists) => lists.is_empty(),
            MoveSpns { spns, .. } | AddSpns { spns, .. } | RemoveSpns { spns, .. } => spns.is_empty(),
            Create(_) | Check(_) => false,
        }
    }

    /// Returns whether the task states `exists = false`.
    pub fn deletes_account(&self) -> bool {
        let DirectoryOperation::Set(keys) = &self.operation else { return false };
        keys.iter().any(|(key, [_, to])| *key == Key::AccountExists && key.to_windows_number(to) == Some(0))
    }

    fn apply(&self, directory: &mut Json, is_undo: bool) {
        match &self.operation {
            DirectoryOperation::Create(table) | DirectoryOperation::Check(table) => {
                let accounts = list_items_mut(&mut directory[Key::Accounts]);
                accounts.retain(|one| name_of(one) != self.account);
                accounts.extend((!is_undo).then(|| table.clone()));
            }
            DirectoryOperation::Set(keys) => {
                for (key, [from, to]) in keys {
                    table_mut(directory, &self.account)[*key] = if is_undo { from } else { to }.clone();
                }
            }
            DirectoryOperation::Add(lists) | DirectoryOperation::Remove(lists) => {
                let adds = matches!(self.operation, DirectoryOperation::Add(_)) != is_undo;
                for (key, items) in lists {
                    set_items(table_mut(directory, &self.account), *key, items, adds);
                }
            }
            DirectoryOperation::MoveSpns { from, spns, .. } => {
                set_items(table_mut(directory, from), Key::ServicePrincipalName, spns, is_undo);
                set_items(table_mut(directory, &self.account), Key::ServicePrincipalName, spns, !is_undo);
            }
            DirectoryOperation::AddSpns { spns, .. } | DirectoryOperation::RemoveSpns { spns, .. } => {
                let adds = matches!(self.operation, DirectoryOperation::AddSpns { .. }) != is_undo;
                set_items(table_mut(directory, &self.account), Key::ServicePrincipalName, spns, adds);
            }
        }
    }
}

impl fmt::Display for DirectoryTask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let account = if self.account.is_empty() { "the domain" } else { &self.account };
        match &self.operation {
            DirectoryOperation::Create(_) => write!(f, "Creation of the account {account}"),
            DirectoryOperation::Check(_) => write!(f, "Check of the account {account}"),
            DirectoryOperation::Set(keys) => write!(f, "Change of {} of {account}", name_keys(keys)),
            DirectoryOperation::Add(lists) => write!(f, "Addition to the {} of {account}", name_keys(lists)),
            DirectoryOperation::Remove(lists) => {
                write!(f, "Removal from the {} of {account}", name_keys(lists))
            }
            DirectoryOperation::MoveSpns { from, host, .. } => {
                write!(f, "Move of the SPNs of {host} from {from} to {account}")
            }
            DirectoryOperation::AddSpns { host, .. } => {
                write!(f, "Registration of the SPNs of {host} on {account}")
            }
            DirectoryOperation::RemoveSpns { host, .. } => {
                write!(f, "Removal of the SPNs of {host} from {account}")
            }
        }
    }
}

impl LiveCluster {
    pub(super) fn perform_directory_task(
        &mut self,
        task: &DirectoryTask,
        is_undo: bool,
    ) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        let mut directory = next.value("", Key::Directory).clone();
        task.apply(&mut directory, is_undo);

        next.set_value("", Key::Directory, directory);
        self.commit_description(next)
    }
}
