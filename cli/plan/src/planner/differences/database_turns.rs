//! Decides when a database joins or leaves a group whose primary changes. Outside a group it is writable on one
//! instance only, so it can join only while that instance is the primary.

use std::collections::BTreeMap;

use callboard_sim::model::availability_group::SSISDB;
use callboard_validator::change::{GroupOperation, Key, Kind, LiveCluster};
use callboard_validator::words::names::{folded, same_name};

use super::Differences;
use crate::planner::databases::older_secondary;
use crate::planner::services::{availability_group_name, availability_groups, host_of, primary_of};

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Turn {
    /// On today's primary, before an upgrade or a new subnet moves the group.
    BeforeNodeWork,
    BeforeFailover,
    /// On the desired primary.
    AfterFailover,
}

/// The turn of each database, by its group and its name.
#[derive(Clone, Default)]
pub(crate) struct DatabaseTurns(BTreeMap<[String; 2], Turn>);

impl DatabaseTurns {
    pub(super) fn choose(differences: &Differences) -> DatabaseTurns {
        let mut turns = BTreeMap::new();
        for group in &differences.groups.changes {
            for operation in &group.operations {
                if let GroupOperation::AddDatabase(name) = operation {
                    turns.insert(
                        [folded(&group.name), folded(name)],
                        differences.turn_to_join(&group.name, name),
                    );
                } else if let GroupOperation::RemoveDatabase(name) = operation {
                    turns.insert(
                        [folded(&group.name), folded(name)],
                        differences.turn_to_leave(&group.name, name),
                    );
                }
            }
        }
        DatabaseTurns(turns)
    }

    /// Keeps the turns that were chosen before an upgrade moved the groups.
    pub(crate) fn adopt(&mut self, earlier: &DatabaseTurns) {
        self.0.extend(earlier.0.clone());
    }

    /// Returns `None` for an operation that is not about a database.
    pub(crate) fn of(&self, group: &str, operation: &GroupOperation) -> Option<Turn> {
        let (GroupOperation::AddDatabase(name) | GroupOperation::RemoveDatabase(name)) = operation else {
            return None;
        };
        Some(self.0.get(&[folded(group), folded(name)]).copied().unwrap_or(Turn::BeforeFailover))
    }
}

/// Returns the group that has a database in `cluster`, but not in `other`.
fn group_with<'a>(database: &str, cluster: &'a LiveCluster, other: &LiveCluster) -> Option<&'a str> {
    let mut groups = availability_groups(cluster).map(availability_group_name);
    groups.find(|group| has_database(cluster, group, database) && !has_database(other, group, database))
}

fn has_database(cluster: &LiveCluster, group: &str, database: &str) -> bool {
    cluster.description().text_values(group, Key::Databases).iter().any(|name| same_name(name, database))
}

fn is_primary(cluster: &LiveCluster, group: &str, server: Option<&str>) -> bool {
    primary_of(cluster, group).zip(server).is_some_and(|(primary, server)| same_name(primary, server))
}

impl Differences {
    /// Returns whether the plan takes the nodes one by one, for an upgrade or a new subnet.
    pub(crate) fn has_node_work(&self) -> bool {
        !self.subnet_moves.is_empty() || self.upgrades().any(|(software, _)| software.node().is_some())
    }

    fn first_turn(&self) -> Turn {
        if self.has_node_work() { Turn::BeforeNodeWork } else { Turn::BeforeFailover }
    }

    fn turn_to_leave(&self, group: &str, database: &str) -> Turn {
        let Differences { current, desired, .. } = self;
        let today = primary_of(current, group);

        let waits = match group_with(database, desired, current) {
            Some(next) if is_primary(current, next, today) => false,
            Some(next) if is_primary(desired, next, primary_of(desired, group)) => {
                !is_primary(desired, group, today) || self.has_node_work()
            }
            Some(_) => false,
            // It would leave the cluster together with today's primary.
            None => today.map(host_of).is_some_and(|host| {
                current.description().has(Kind::Node, host) && !desired.description().has(Kind::Node, host)
            }),
        };
        // A basic group must make room for its next database.
        let makes_room = current.is_basic_group(group)
            && !desired.description().text_values(group, Key::Databases).is_empty();
        if waits && !makes_room { Turn::AfterFailover } else { self.first_turn() }
    }

    fn turn_to_join(&self, group: &str, database: &str) -> Turn {
        let Differences { current, desired, .. } = self;
        let source = group_with(database, current, desired);
        let is_source_dropped = source.is_some_and(|source| desired.resource(source).is_err());
        if !is_source_dropped
            && source.is_some_and(|source| self.turn_to_leave(source, database) == Turn::AfterFailover)
        {
            return Turn::AfterFailover;
        }

        let mut holders = current.servers_with_own_copy(database);
        holders.extend(source.and_then(|source| primary_of(current, source)));
        let is_held_in = |cluster| holders.iter().any(|holder| is_primary(cluster, group, Some(holder)));
        // Setup upgrades the catalog of SSIS only while it is in no group.
        let awaits_setup = same_name(database, SSISDB) && self.has_node_work();
        let awaits_removal = older_secondary(current, group).is_some()
            && is_primary(desired, group, primary_of(current, group));

        if is_held_in(desired) && !is_held_in(current) || awaits_setup || awaits_removal {
            Turn::AfterFailover
        } else if is_source_dropped {
            Turn::BeforeFailover
        } else {
            self.first_turn()
        }
    }
}
