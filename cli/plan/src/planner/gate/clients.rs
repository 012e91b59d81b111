//! Checks which clients of an availability group can connect today, or are meant to, and cannot afterwards.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::{PrimaryConnections, Replica, SecondaryConnections};
use callboard_sim::model::ids::ReplicaId;
use callboard_validator::change::LiveCluster;
use callboard_validator::words::names::same_name;

use super::SafetyGate;
use super::reasons::GroupWarning;
use crate::planner::differences::Differences;
use crate::planner::differences::replicas::{availability_group_name, availability_groups};

/// The default name of the database of a replication distributor.
const DISTRIBUTION: &str = "distribution";

fn replicas(view: AvailabilityGroupView<'_>) -> impl Iterator<Item = &Replica> {
    view.group.replicas.iter().map(move |id| &view.estate.replicas[*id])
}

fn has_database(view: AvailabilityGroupView<'_>, name: &str) -> bool {
    view.group.databases.iter().flatten().any(|one| same_name(one, name))
}

impl SafetyGate {
    pub(super) fn check_clients(&mut self, Differences { current, desired, .. }: &Differences) {
        for group in availability_groups(desired) {
            let before = current.availability_group(availability_group_name(group));
            self.check_new_databases(current, desired, before, group);
            self.check_connections(before, group);
        }
    }

    fn check_new_databases(
        &mut self,
        current: &LiveCluster,
        desired: &LiveCluster,
        before: Option<AvailabilityGroupView<'_>>,
        group: AvailabilityGroupView<'_>,
    ) {
        let name = availability_group_name(group);
        let databases = group.group.databases.iter().flatten();
        let added: Vec<String> =
            databases.filter(|one| !before.is_some_and(|old| has_database(old, one))).cloned().collect();
        for database in &added {
            let owners = availability_groups(current).filter(|old| has_database(*old, database));
            let loses_it = |old: &&str| {
                desired.availability_group(old).is_some_and(|then| !has_database(then, database))
            };
            if let Some(from) = owners.map(availability_group_name).find(loses_it) {
                self.warn_of(
                    name,
                    GroupWarning::DatabaseMoves { database: database.clone(), from: from.to_owned() },
                );
            }
        }
        if added.iter().any(|one| same_name(one, DISTRIBUTION)) {
            self.warn_of(name, GroupWarning::Distributor);
        }
        if group.group.is_contained && !added.is_empty() {
            self.warn_of(name, GroupWarning::ContainedLogins(added));
        }
    }

    fn check_connections(
        &mut self,
        before: Option<AvailabilityGroupView<'_>>,
        group: AvailabilityGroupView<'_>,
    ) {
        let name = availability_group_name(group);
        let estate = group.estate;
        let release = |id: ReplicaId| {
            let of_nodes = || estate.replica_nodes(id).iter().find_map(|node| estate.sql_release_on(node));
            estate.replicas[id].release.or_else(of_nodes)
        };
        let primary_release = release(group.primary());
        let mut need_intent = Vec::new();
        let mut refuse_intent = Vec::new();
        for id in &group.group.replicas {
            let replica = &estate.replicas[*id];
            let server = replica.server_name.clone();
            let old = before.into_iter().flat_map(replicas).find(|old| same_name(&old.server_name, &server));
            let was_readable = old.is_some_and(|old| old.secondary_connections != SecondaryConnections::No);
            let is_newer = primary_release.is_some() && release(*id) > primary_release;
            if is_newer && !was_readable && replica.secondary_connections != SecondaryConnections::No {
                self.warn_of(name, GroupWarning::NewerIsUnreadable(server.clone()));
            }
            let Some(old) = old else { continue };
            if old.secondary_connections == SecondaryConnections::All
                && replica.secondary_connections == SecondaryConnections::ReadOnly
            {
                need_intent.push(server.clone());
            }
            if old.primary_connections == PrimaryConnections::All
                && replica.primary_connections == PrimaryConnections::ReadWrite
            {
                refuse_intent.push(server);
            }
        }
        if !need_intent.is_empty() {
            self.warn_of(name, GroupWarning::NeedsReadIntent(need_intent));
        }
        if !refuse_intent.is_empty() {
            self.warn_of(name, GroupWarning::RefusesReadIntent(refuse_intent));
        }
    }
}
