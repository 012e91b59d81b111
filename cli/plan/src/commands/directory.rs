//! The instructions for the work in Active Directory.

use callboard_text::edits::{describe_edit, edits_of_section};
use callboard_validator::change::Key;
use callboard_validator::change::directory::{DirectoryOperation, DirectoryTask};

use super::SettingTransition;

pub(super) fn instruction(task: &DirectoryTask, transition: &SettingTransition<'_>) -> String {
    let (account, is_undo) = (&task.account, transition.is_undo);
    let edits = || edits_of_section(Key::Directory, transition.cluster_before, transition.cluster_after);
    let values = || match &Vec::from_iter(edits().into_iter().flat_map(|edit| edit.values))[..] {
        [] => String::new(),
        all => format!(" Its values: {}.", all.join("; ")),
    };

    match &task.operation {
        DirectoryOperation::Create(_) if is_undo => {
            format!("If you created {account} for this change, and nothing uses it, disable it.")
        }
        DirectoryOperation::Create(_) => {
            format!("In Active Directory, create the account {account}, unless it exists.{}", values())
        }
        DirectoryOperation::Check(_) if is_undo => {
            format!("If you changed a value of {account}, change it back.")
        }
        DirectoryOperation::Check(_) => format!(
            "In Active Directory, check the account {account}, which should exist by now, and add what it lacks.{}",
            values()
        ),
        DirectoryOperation::Set(_) => {
            format!("In Active Directory, {}.", Vec::from_iter(edits().iter().map(describe_edit)).join("; "))
        }
        DirectoryOperation::Add(lists) | DirectoryOperation::Remove(lists) => {
            let adds = matches!(task.operation, DirectoryOperation::Add(_)) != is_undo;
            let [verb, preposition] = if adds { ["add", "to"] } else { ["remove", "from"] };
            let describe = |(key, items): &(Key, Vec<String>)| {
                format!(
                    "{verb} {} {preposition} {}",
                    items.join(", "),
                    key.row().windows_name.unwrap_or(key.name())
                )
            };
            format!("On the account {account}, {}.", Vec::from_iter(lists.iter().map(describe)).join("; "))
        }
        DirectoryOperation::AddSpns { spns, .. } | DirectoryOperation::RemoveSpns { spns, .. } => {
            if matches!(task.operation, DirectoryOperation::AddSpns { .. }) != is_undo {
                format!("Register these SPNs on {account} with setspn -S: {}.", spns.join(", "))
            } else {
                format!("Remove these SPNs from {account} with setspn -D: {}.", spns.join(", "))
            }
        }
        DirectoryOperation::MoveSpns { from, spns, .. } => {
            let [old, new] = if is_undo { [account, from] } else { [from, account] };
            format!(
                "Move these SPNs from {old} to {new}: {}. Take each from the first account with setspn -D, then \
                 register it with setspn -S. Clients keep their old tickets until klist purge, or for up to 10 hours.",
                spns.join(", ")
            )
        }
    }
}
