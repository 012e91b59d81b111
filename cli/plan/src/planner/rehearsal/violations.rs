//! Checks each step against the state that the earlier steps leave, whatever kind of change has made it.
//!
//! It leaves out what the cluster has today or the desired estate has itself, because the checks of those two states
//! report that. A move to an older version needs no check, because the simulation refuses it.

use std::collections::BTreeSet;

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::version::SqlVersion;
use callboard_validator::change::{GroupOperation, GroupTask, LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;

use crate::planner::databases::{newer_automatic_partners, older_secondary};
use crate::planner::differences::Differences;
use crate::planner::services::{availability_group_name, availability_groups, host_of, primary_of};
use crate::planner::step::{PlanStep, SettingChange};

#[derive(Clone, PartialEq)]
pub struct Violation {
    pub(crate) step: usize,
    pub(crate) kind: ViolationKind,
}

#[derive(Clone, PartialEq)]
pub(crate) enum ViolationKind {
    /// From the step on, a crash can upgrade the databases before the point of no return.
    AutomaticUpgrade { group: String, replica: String, release: SqlVersion },
    /// From the step on, a name answers under `account`, and the next step leaves its SPNs on `holder`.
    MisplacedSpns { host: String, holder: String, account: String },
    /// The step puts a database into a group on `server`, although it is writable elsewhere.
    DatabaseElsewhere { group: String, server: String, copy: WritableCopy, is_restoring: bool },
    /// The step copies a database to a secondary whose version an earlier step has left behind.
    OlderSecondary { database: String, replica: String },
    /// The step evicts the node with the last writable copy of these databases.
    LastCopyEvicted { server: String, databases: Vec<String>, origin: CopyOrigin },
}

/// A database that is in no group.
#[derive(Clone, PartialEq)]
pub(crate) struct WritableCopy {
    pub(crate) database: String,
    pub(crate) server: String,
    pub(crate) origin: CopyOrigin,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum CopyOrigin {
    /// The export lists it under `other-databases`.
    Export,
    /// The export lacks it, so it is taken to be on today's primary.
    Assumed,
    RemovedFromGroup,
    GroupDropped,
}

pub(super) fn find(differences: &Differences, steps: &[PlanStep]) -> Vec<Violation> {
    let mut all = find_automatic_upgrades(differences, steps);
    all.extend(find_misplaced_spns(&differences.current, steps));
    all.extend((1..).zip(steps).filter_map(|(number, step)| {
        Some(Violation { step: number, kind: find_older_secondary(differences, step)? })
    }));
    all.extend(CopyTracker::follow(&differences.current, steps));
    all
}

fn find_automatic_upgrades(differences: &Differences, steps: &[PlanStep]) -> Vec<Violation> {
    let mut known = BTreeSet::new();
    let mut releases = BTreeSet::new();
    for group in [&differences.current, &differences.desired].into_iter().flat_map(availability_groups) {
        known.extend(newer_automatic_partners(group).map(|id| name_partner(group, id)));
        releases.extend(group.group.replicas.iter().map(|id| group.release(*id)));
    }
    if releases.len() < 2 {
        return Vec::new();
    }

    let mut found = Vec::new();
    let reversible = (1..).zip(steps).take_while(|(_, step)| step.point_of_no_return.is_none());
    for (number, step) in reversible {
        for group in availability_groups(step.cluster_after()) {
            let Some(current) = group.release(group.primary()) else { continue };
            for id in group.secondaries().filter(|id| group.is_automatic_failover_partner(*id)) {
                let Some(release) = group.release(id).filter(|release| *release > current) else {
                    continue;
                };
                if known.insert(name_partner(group, id)) {
                    let [group, replica] = name_partner(group, id);
                    found.push(Violation {
                        step: number,
                        kind: ViolationKind::AutomaticUpgrade { group, replica, release },
                    });
                }
            }
        }
    }
    found
}

fn name_partner(group: AvailabilityGroupView<'_>, id: ReplicaId) -> [String; 2] {
    [availability_group_name(group).to_owned(), group.estate.replicas[id].server_name.clone()]
}

fn find_older_secondary(differences: &Differences, step: &PlanStep) -> Option<ViolationKind> {
    let Setting::GroupTaskDone(task) = &step.last_change().setting else { return None };
    let GroupOperation::AddDatabase(database) = &task.operation else { return None };
    let replica = older_secondary(step.cluster_before(), &task.availability_group)?;

    let is_temporary = [&differences.current, &differences.desired]
        .iter()
        .all(|cluster| older_secondary(cluster, &task.availability_group).is_none());
    is_temporary
        .then(|| ViolationKind::OlderSecondary { database: database.clone(), replica: replica.to_owned() })
}

fn find_misplaced_spns(start: &LiveCluster, steps: &[PlanStep]) -> Vec<Violation> {
    let Some(end) = steps.last().map(PlanStep::cluster_after) else { return Vec::new() };
    if !steps.iter().any(is_in_directory) && replica_accounts(start) == replica_accounts(end) {
        return Vec::new();
    }

    let mut found: Vec<Violation> = Vec::new();
    let mut cause = 1;
    for (number, pair) in (1..).zip(steps.windows(2)) {
        if !is_in_directory(&pair[0]) {
            cause = number;
        }
        if is_in_directory(&pair[1]) {
            continue;
        }

        let cluster = pair[0].cluster_after();
        for (spn, holder) in cluster.description().sql_spns() {
            let Some(server) = cluster.server_of_spn(spn).filter(|server| server.refuses_tickets_of(holder))
            else {
                continue;
            };
            let kind = ViolationKind::MisplacedSpns {
                host: SpnParts::parse(spn).map_or(spn, SpnParts::short_host).to_uppercase(),
                holder: holder.to_owned(),
                account: server.accounts[0].clone(),
            };
            if can_always_decrypt(start, spn)
                && can_always_decrypt(end, spn)
                && found.iter().all(|known| known.kind != kind)
            {
                found.push(Violation { step: cause, kind });
            }
        }
    }
    found
}

fn is_in_directory(step: &PlanStep) -> bool {
    matches!(step.last_change().setting, Setting::DirectoryTaskDone(_))
}

fn replica_accounts(cluster: &LiveCluster) -> BTreeSet<&String> {
    cluster.estate().replicas.iter().filter_map(|replica| replica.account.as_ref()).collect()
}

/// Returns whether an SPN is on the right account, whichever replica is the primary.
fn can_always_decrypt(cluster: &LiveCluster, spn: &str) -> bool {
    let Some(server) = cluster.server_of_spn(spn) else { return true };
    let mut holders = cluster.description().sql_spns().filter(|(own, _)| same_name(own, spn));

    holders.all(|(_, holder)| !server.refuses_tickets_of(holder))
        && server.replica_accounts.iter().all(|account| server.count_running_as(account) > 0)
}

/// Follows the databases that are in no group through the steps.
struct CopyTracker<'a> {
    start: &'a LiveCluster,
    copies: Vec<WritableCopy>,
}

impl CopyTracker<'_> {
    fn follow(start: &LiveCluster, steps: &[PlanStep]) -> Vec<Violation> {
        let mut tracker = CopyTracker { start, copies: Vec::new() };
        let mut servers = BTreeSet::new();
        for replica in
            start.estate().replicas.iter().filter(|replica| !replica.health.other_databases.is_empty())
        {
            if servers.insert(&replica.server_name) {
                tracker.add(&replica.health.other_databases, &replica.server_name, CopyOrigin::Export);
            }
        }

        let mut found = Vec::new();
        for (number, step) in (1..).zip(steps) {
            for change in &step.changes {
                let mut kinds = Vec::new();
                if let Setting::GroupTaskDone(task) = &change.setting {
                    kinds = tracker.run(task, change);
                } else if let (Setting::Node(node), Value::None) = (&change.setting, &change.to) {
                    kinds = tracker.evict(node);
                }
                found.extend(kinds.into_iter().map(|kind| Violation { step: number, kind }));
            }
        }
        found
    }

    fn add(&mut self, databases: &[String], server: &str, origin: CopyOrigin) {
        self.copies.extend(databases.iter().map(|name| WritableCopy {
            database: name.clone(),
            server: server.to_owned(),
            origin,
        }));
    }

    fn run(&mut self, task: &GroupTask, change: &SettingChange) -> Vec<ViolationKind> {
        use GroupOperation::*;
        let group = &task.availability_group;
        let primary = primary_of(&change.cluster_before, group).unwrap_or_default();

        match &task.operation {
            AddDatabase(name) => return Vec::from_iter(self.join(name, group, change)),
            Create(spec) => {
                return spec
                    .databases
                    .iter()
                    .flatten()
                    .filter_map(|name| self.join(name, group, change))
                    .collect();
            }
            RemoveDatabase(name) => {
                self.add(std::slice::from_ref(name), primary, CopyOrigin::RemovedFromGroup);
            }
            Drop(spec) => {
                self.add(spec.databases.as_deref().unwrap_or_default(), primary, CopyOrigin::GroupDropped);
            }
            SetOption { .. }
            | AddListener(_)
            | RemoveListener(_)
            | AddAddress { .. }
            | RemoveAddress { .. }
            | SetPort { .. } => {}
        }
        Vec::new()
    }

    fn join(&mut self, database: &str, group: &str, change: &SettingChange) -> Option<ViolationKind> {
        let server = primary_of(&change.cluster_after, group)?;
        if !self.copies.iter().any(|copy| same_name(&copy.database, database)) {
            self.add(&[database.to_owned()], primary_of(self.start, group)?, CopyOrigin::Assumed);
        }

        let is_own =
            |copy: &WritableCopy| same_name(&copy.database, database) && same_name(&copy.server, server);
        if self.copies.iter().any(is_own) {
            self.copies.retain(|copy| !is_own(copy));
            return None;
        }
        Some(ViolationKind::DatabaseElsewhere {
            group: group.to_owned(),
            server: server.to_owned(),
            copy: self.copies.iter().rfind(|copy| same_name(&copy.database, database))?.clone(),
            is_restoring: change.cluster_before.has_old_copy(server, database),
        })
    }

    fn evict(&mut self, node: &str) -> Vec<ViolationKind> {
        let (mut leaving, staying): (Vec<_>, Vec<_>) =
            self.copies.iter().cloned().partition(|copy| same_name(host_of(&copy.server), node));
        // Each server has its own database for the administrators' tools, under the same name.
        leaving.retain(|copy| {
            copy.origin != CopyOrigin::Export
                || !staying.iter().any(|other| same_name(&other.database, &copy.database))
        });
        self.copies.retain(|copy| staying.contains(copy) || leaving.contains(copy));

        let alike = leaving.chunk_by(|copy, next| copy.server == next.server && copy.origin == next.origin);
        alike
            .map(|copies| ViolationKind::LastCopyEvicted {
                server: copies[0].server.clone(),
                databases: copies.iter().map(|copy| copy.database.clone()).collect(),
                origin: copies[0].origin,
            })
            .collect()
    }
}
