//! Read-only routing as an estate states it, and the values that SQL Server refuses (`ag:AG-134`).

use std::fmt;

use callboard_check::document::keys::Key;
use callboard_check::words::names::same_name;
use callboard_sim::model::version::SqlVersion;
use callboard_tsql::ServerError;
use serde_json::{Value as Json, json};

use super::cluster::LiveCluster;
use super::object::{list_as_strings, list_items, text_or_empty};
use super::replicas::{ReplicaOperation, ReplicaTask};

/// The keyword for an address or a list that is not set.
pub const NO_ROUTING: &str = "NONE";

/// The first release that can take a routing address away.
const CLEARS_ADDRESS_SINCE: SqlVersion = SqlVersion::Sql2025;

/// The first release in which several replicas can share the load of readers.
const BALANCES_LOAD_SINCE: SqlVersion = SqlVersion::Sql2016;

const SYNTAX_ERROR: i32 = 102;
const DUPLICATE_IN_LIST: i32 = 19402;
const STRANGER_IN_LIST: i32 = 19403;
const MEMBER_WITHOUT_ADDRESS: i32 = 19404;

/// A `READ_ONLY_ROUTING_LIST`. The replicas of one item share the load.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoutingList(pub Vec<Vec<String>>);

impl RoutingList {
    /// Reads the value of `read-only-routing-list`.
    pub fn read(stated: &Json) -> RoutingList {
        RoutingList(list_items(stated).iter().map(list_as_strings).filter(|item| !item.is_empty()).collect())
    }

    /// Returns the value of `read-only-routing-list`.
    pub fn to_json(&self) -> Json {
        let item = |names: &Vec<String>| match &names[..] {
            [only] => json!(only),
            _ => json!(names),
        };
        self.0.iter().map(item).collect()
    }

    /// Iterates over the replicas, in order.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().flatten().map(String::as_str)
    }

    /// Returns the list with only the replicas for which `keep` holds.
    #[must_use]
    pub fn filtered(mut self, keep: impl Fn(&str) -> bool) -> RoutingList {
        self.0.iter_mut().for_each(|item| item.retain(|name| keep(name)));
        self.0.retain(|item| !item.is_empty());
        self
    }

    /// Refuses nested parentheses in a release that lacks them. An unknown release counts as the latest.
    #[doc(hidden)]
    pub fn check_syntax(&self, release: Option<SqlVersion>) -> Result<(), ServerError> {
        match release {
            Some(release) if release < BALANCES_LOAD_SINCE && self.0.iter().any(|item| item.len() > 1) => {
                let why = format!(
                    "SQL Server {release} has no load-balanced routing lists, which came with \
                     {BALANCES_LOAD_SINCE}; list the replicas one by one"
                );
                Err(ServerError::new(SYNTAX_ERROR, why))
            }
            _ => Ok(()),
        }
    }

    /// Writes the items as T-SQL does, without the outer parentheses.
    pub fn format(&self, quote: impl Fn(&str) -> String) -> String {
        let item = |names: &Vec<String>| {
            let joined = names.iter().map(|name| quote(name)).collect::<Vec<_>>().join(", ");
            if names.len() > 1 { format!("({joined})") } else { joined }
        };
        self.0.iter().map(item).collect::<Vec<_>>().join(", ")
    }
}

impl fmt::Display for RoutingList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.is_empty() { f.write_str(NO_ROUTING) } else { f.write_str(&self.format(str::to_owned)) }
    }
}

impl LiveCluster {
    /// Returns whether a statement can take the routing address of a replica of this group away.
    pub fn can_clear_routing_url(&self, group: &str) -> bool {
        self.group_release(group).is_none_or(|release| release >= CLEARS_ADDRESS_SINCE)
    }

    /// Returns the operation that undoes a task. Its routing list lacks the replicas that an earlier task has removed:
    /// SQL Server would refuse those, and the undo of that task puts them back.
    #[doc(hidden)]
    pub fn inverse_of(&self, task: &ReplicaTask) -> Option<ReplicaOperation> {
        let mut inverse = task.operation.inverse()?;
        let stated = if let ReplicaOperation::Add(table) = &mut inverse {
            table.get_mut(Key::RoutingList.name())
        } else if let ReplicaOperation::SetEstateKey { key: Key::RoutingList, to, .. } = &mut inverse {
            Some(to)
        } else {
            None
        };

        if let Some(stated) = stated.filter(|list| !list.is_null()) {
            let is_present = |name: &str| {
                same_name(name, &task.replica) || self.find_replica(&task.availability_group, name).is_ok()
            };
            *stated = RoutingList::read(stated).filtered(is_present).to_json();
        }
        Some(inverse)
    }

    /// Refuses a new routing address or list as SQL Server would. Any other key passes.
    pub fn check_routing(&self, group: &str, key: Key, value: &Json) -> Result<(), ServerError> {
        if key == Key::RoutingUrl && text_or_empty(value).is_empty() && !self.can_clear_routing_url(group) {
            let why =
                format!("only SQL Server {CLEARS_ADDRESS_SINCE} and later can take a routing address away");
            return Err(ServerError::new(SYNTAX_ERROR, why));
        }
        if key != Key::RoutingList {
            return Ok(());
        }
        let list = RoutingList::read(value);
        for (position, name) in list.names().enumerate() {
            let table = self.description.replica_table(group, name);
            let (number, why) = if table.is_null() {
                (STRANGER_IN_LIST, format!("{group} has no replica {name}"))
            } else if list.names().take(position).any(|earlier| same_name(earlier, name)) {
                (DUPLICATE_IN_LIST, format!("the routing list names {name} twice"))
            } else if text_or_empty(&table[Key::RoutingUrl]).is_empty() {
                (
                    MEMBER_WITHOUT_ADDRESS,
                    format!("{name} has no READ_ONLY_ROUTING_URL, so no list can name it"),
                )
            } else {
                continue;
            };
            return Err(ServerError::new(number, why));
        }
        Ok(())
    }
}
