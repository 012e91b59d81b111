//! Splits the difference between two directories into tasks. What the cluster will need comes before its changes, and
//! what it needs today goes after them. No task deletes an account.

use std::collections::BTreeMap;

use callboard_check::document::keys::{Key, KeyKind, TableKind, UNREAD_KEYS_LIST_KEY};
use callboard_check::words::keywords::same_word;
use callboard_check::words::names::{folded, same_name};
use callboard_sim::delegation::spn::SpnParts;
use serde_json::Value as Json;

use super::{DirectoryOperation, DirectoryTask, find_account, name_of, set_items};
use crate::Value;
use crate::description::{ClusterDescription, Kind};
use crate::object::{list_as_strings, list_items, text_or_empty};

/// The lists whose items each allow something, so that old and new ones can stand side by side.
const GRANTING_LISTS: [Key; 5] = [
    Key::ServicePrincipalName,
    Key::AllowedToDelegateTo,
    Key::AllowedToAct,
    Key::AllowedToAuthenticate,
    Key::MemberOf,
];

#[derive(Debug, Default)]
pub struct DirectoryDifferences {
    pub tasks: Vec<DirectoryTask>,
    /// The accounts whose tables were deleted.
    pub retired: Vec<String>,
}

struct Comparison<'a> {
    current: &'a ClusterDescription,
    desired: &'a ClusterDescription,
    /// Whether the desired estate was typed for an imported cluster, and so lists only what its author cares about.
    keeps_omitted: bool,
    /// The old holder of each SPN that goes to another account, by the SPN in lower case.
    moved_spns: BTreeMap<String, &'a str>,
    tasks: Vec<DirectoryTask>,
}

fn items_only_in(one: &Json, other: &Json) -> Vec<String> {
    let mut items = list_as_strings(one);
    items.retain(|item| !list_items(other).iter().any(|known| same_name(text_or_empty(known), item)));
    items
}

fn is_same(key: Key, values: [&Json; 2]) -> bool {
    match values.map(|value| key.to_windows_number(value)) {
        [Some(one), Some(other)] if key.row().value_type.is_number() => one == other,
        _ => Value::Other(values[0].clone()).is_equivalent_to(&Value::Other(values[1].clone())),
    }
}

fn is_unread(table: &Json, key: Key) -> bool {
    list_items(&table[UNREAD_KEYS_LIST_KEY]).iter().any(|name| same_word(text_or_empty(name), key.name()))
}

impl DirectoryDifferences {
    pub fn between(current: &ClusterDescription, desired: &ClusterDescription) -> DirectoryDifferences {
        let [old, new] = [current, desired].map(|one| one.value("", Key::Directory));
        if new.is_null() || old == new {
            return DirectoryDifferences::default();
        }

        let keeps_omitted = current.is_collected() && !desired.is_collected();
        let mut comparison = Comparison {
            current,
            desired,
            keeps_omitted,
            moved_spns: find_moved_spns(old, new),
            tasks: Vec::new(),
        };
        comparison.compare_domain(old, new);
        for table in list_items(&new[Key::Accounts]) {
            match find_account(old, name_of(table)) {
                Some(known) => comparison.compare_account(known, table),
                None => comparison.add_account(table),
            }
        }

        let is_complete = !keeps_omitted
            && !desired.is_marked_unknown("", Key::Directory)
            && !is_unread(new, Key::Accounts);
        let retired = Vec::from_iter(
            current.account_names().filter(|name| is_complete && !desired.lists_account(name)),
        );
        retired.iter().for_each(|account| comparison.retire_account(account));

        // An account exists before another one names it.
        let mut tasks = comparison.tasks;
        tasks.sort_by_key(|task| {
            let is_new =
                matches!(task.operation, DirectoryOperation::Create(_) | DirectoryOperation::Check(_));
            (task.account.is_empty() == task.is_late, !is_new)
        });

        DirectoryDifferences { tasks, retired: retired.into_iter().map(str::to_owned).collect() }
    }
}

fn find_moved_spns<'a>(old: &'a Json, new: &Json) -> BTreeMap<String, &'a str> {
    let unique_spns = |table: &Json, other: &Json| {
        let counterpart = find_account(other, name_of(table)).unwrap_or(&Json::Null);
        items_only_in(&table[Key::ServicePrincipalName], &counterpart[Key::ServicePrincipalName])
    };

    let mut lost = BTreeMap::new();
    for table in list_items(&old[Key::Accounts]) {
        lost.extend(unique_spns(table, new).iter().map(|spn| (folded(spn), name_of(table))));
    }
    let gained = list_items(&new[Key::Accounts]).iter().flat_map(|table| unique_spns(table, old));
    gained.filter_map(|spn| lost.remove_entry(&folded(&spn))).collect()
}

impl Comparison<'_> {
    fn push(&mut self, account: &str, operation: DirectoryOperation, is_late: bool) {
        let task = DirectoryTask { account: account.to_owned(), operation, is_late };
        self.tasks.extend((!task.is_empty()).then_some(task));
    }

    /// Returns the settings of a table that the desired estate changes, with both values.
    fn changed_keys(&self, kind: TableKind, old: &Json, new: &Json) -> Vec<(Key, [Json; 2])> {
        let is_kept = |key: Key| new[key].is_null() && (self.keeps_omitted || is_unread(new, key));
        kind.keys()
            .filter(|key| matches!(key.kind(), KeyKind::Setting | KeyKind::Fault))
            .filter(|key| !matches!(key, Key::Accounts | Key::AccountName))
            .filter(|key| !is_kept(*key) && !is_same(*key, [&old[*key], &new[*key]]))
            .map(|key| (key, [old[key].clone(), new[key].clone()]))
            .collect()
    }

    /// A stricter policy or a removed trust can shut out the accounts of today, so those come last.
    fn compare_domain(&mut self, old: &Json, new: &Json) {
        let (early, late) =
            self.changed_keys(TableKind::Directory, old, new).into_iter().partition(|(key, [from, to])| {
                *key == Key::Domain || *key == Key::Trusts && list_items(to).len() >= list_items(from).len()
            });
        self.push("", DirectoryOperation::Set(early), false);
        self.push("", DirectoryOperation::Set(late), true);
    }

    fn add_account(&mut self, table: &Json) {
        let name = name_of(table);
        let mut table = table.clone();
        let moved = self.move_spns(name, list_as_strings(&table[Key::ServicePrincipalName]));
        set_items(&mut table, Key::ServicePrincipalName, &moved, false);

        // The cluster creates the account of a network name, and refuses the name if somebody else has done so.
        let exists = !self.current.users_of_account(name).is_empty();
        match self.desired.holder_of_computer_account(name) {
            Some((kind, _)) => {
                self.push(name, DirectoryOperation::Check(table), !exists && kind != Kind::Node);
            }
            None if exists => self.push(name, DirectoryOperation::Check(table), false),
            None => self.push(name, DirectoryOperation::Create(table), false),
        }
    }

    /// The account stays, but must not keep an SPN of a name under which SQL Server goes on answering.
    fn retire_account(&mut self, account: &str) {
        let own = self.current.sql_spns().filter(|(_, holder)| same_name(holder, account));
        let mut spns = Vec::from_iter(own.map(|(spn, _)| spn.to_owned()));
        spns.retain(|spn| !self.moved_spns.contains_key(&folded(spn)));
        spns.retain(|spn| {
            let host = SpnParts::parse(spn).map_or("", SpnParts::short_host);
            self.desired.has(Kind::Node, host)
                || self.desired.dns_names().any(|(_, name)| same_name(name, host))
        });

        // An account that is still in use blocks the plan, and keeps its SPNs if that is overridden.
        if !spns.is_empty() && self.desired.users_of_account(account).is_empty() {
            self.push(account, DirectoryOperation::Remove(vec![(Key::ServicePrincipalName, spns)]), true);
        }
    }

    fn compare_account(&mut self, old: &Json, new: &Json) {
        let name = name_of(old);
        let (lists, values): (Vec<_>, Vec<_>) = self
            .changed_keys(TableKind::Account, old, new)
            .into_iter()
            .partition(|(key, _)| GRANTING_LISTS.contains(key));
        if lists.is_empty() && values.is_empty() {
            return;
        }

        let (mut added, mut removed) = (Vec::new(), Vec::new());
        for (key, [from, to]) in lists {
            let (mut gained, mut lost) = (items_only_in(&to, &from), items_only_in(&from, &to));
            if key == Key::ServicePrincipalName {
                let moved = self.move_spns(name, gained.clone());
                gained.retain(|spn| !moved.contains(spn));
                lost.retain(|spn| self.moved_spns.get(&folded(spn)) != Some(&name));
            }
            added.extend((!gained.is_empty()).then_some((key, gained)));
            removed.extend((!lost.is_empty()).then_some((key, lost)));
        }

        let [is_used, will_be_used] =
            [self.current, self.desired].map(|one| !one.users_of_account(name).is_empty());
        let is_leaving = is_used && !will_be_used;
        let is_arriving = will_be_used && !is_used;
        self.push(name, DirectoryOperation::Set(values), is_leaving);
        self.push(name, DirectoryOperation::Add(added), is_leaving);
        self.push(name, DirectoryOperation::Remove(removed), !is_arriving);
    }

    /// Adds the tasks for those of an account's new SPNs that another account has today, and returns these SPNs.
    fn move_spns(&mut self, account: &str, mut spns: Vec<String>) -> Vec<String> {
        spns.retain(|spn| self.moved_spns.contains_key(&folded(spn)));

        let mut by_source: BTreeMap<(String, String), Vec<String>> = BTreeMap::new();
        for spn in &spns {
            let host = SpnParts::parse(spn).map_or(spn.as_str(), SpnParts::short_host).to_uppercase();
            by_source.entry((self.moved_spns[&folded(spn)].to_owned(), host)).or_default().push(spn.clone());
        }
        for ((from, host), spns) in by_source {
            self.push(account, DirectoryOperation::MoveSpns { from, host, spns }, true);
        }
        spns
    }
}
