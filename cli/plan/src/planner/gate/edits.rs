//! Checks that a plan takes nothing away that is in use, and that its manual steps can work.

use callboard_sim::model::network::NetworkRole;
use callboard_sim::model::server_object::Difference;
use callboard_validator::change::directory::{DirectoryDifferences, DirectoryOperation};
use callboard_validator::change::{
    Adapter, ClusterDescription, Key, Kind, LiveCluster, ReplicaOperation, ReplicaTask, Setting,
};
use callboard_validator::words::names::same_name;

use super::SafetyGate;
use super::reasons::{OverridableBlocker, PlanUncertainty, PlanWarning};
use crate::planner::differences::Differences;
use crate::planner::differences::replicas::is_more_than_suspended;
use crate::planner::services::availability_groups;
use crate::planner::step::{PlanStep, SettingChange};

#[derive(PartialEq)]
pub(crate) enum EditBlocker {
    /// The desired estate deletes an account that is in use afterwards.
    AccountStillUsed { account: String, users: Vec<String> },
    /// A step deletes an account that is in use at that time.
    AccountRemoved { account: String, users: Vec<String> },
    /// A replica leaves with the only copy of what its group needs.
    LastCopyLeaves { replica: String, objects: Vec<String> },
    /// This network gets both another subnet and other nodes.
    SubnetWithOtherNodes(String),
}

#[derive(PartialEq)]
pub enum EditWarning {
    /// SSIS stops serving this store, and nothing copies its packages.
    StoreLost(String),
    ProtectedServiceAccount {
        account: String,
        users: Vec<String>,
    },
    /// A node that runs a workload gets a new address in a network that may carry its storage.
    StorageAdapter {
        node: String,
        network: String,
    },
    /// SPNs leave this account while services still run under it.
    SpnsMovedEarly(String),
    /// These servers lose their last SPN for SQL Server.
    LastSpnsRemoved(Vec<String>),
    /// A step resumes or suspends this replica, although the edit is about more than that.
    NotASuspension(String),
}

impl SafetyGate {
    pub(super) fn check_edits(&mut self, differences: &Differences, steps: &[PlanStep], end: &LiveCluster) {
        let [before, after] = [&differences.current, end].map(LiveCluster::description);
        let deleted = differences
            .directory
            .tasks
            .iter()
            .filter(|task| task.deletes_account())
            .map(|task| &task.account);
        for account in differences.directory.retired.iter().chain(deleted) {
            let users = after.users_of_account(account);
            if !users.is_empty() {
                self.block_edit(EditBlocker::AccountStillUsed { account: account.clone(), users });
            }
        }
        for account in after.protected_accounts() {
            let users = after.users_of_account(account);
            let is_old = before.protected_accounts().any(|old| same_name(old, account))
                && before.users_of_account(account) == users;
            if !users.is_empty() && !is_old {
                self.warn_of_edit(EditWarning::ProtectedServiceAccount {
                    account: account.to_owned(),
                    users,
                });
            }
        }
        if !differences.directory.tasks.is_empty() {
            self.check_removed_spns(before, end);
        }

        for change in steps.iter().flat_map(|step| &step.changes) {
            if let Setting::Adapter(adapter) = &change.setting {
                self.check_storage_adapter(adapter, &change.cluster_before);
            } else if let Setting::ReplicaTaskDone(task) = &change.setting {
                self.check_replica_task(task, &change.cluster_before, differences);
            } else if change.setting.key() == Some(Key::Directory) {
                self.check_whole_directory(change, end);
            }
        }
    }

    /// Drops the doubt about a listener's new account if a step moves its SPNs.
    pub(super) fn settle_listener_accounts(&mut self, steps: &[PlanStep]) {
        for change in steps.iter().flat_map(|step| &step.changes) {
            let Setting::DirectoryTaskDone(task) = &change.setting else { continue };
            let Some(host) = task.host_of_spns() else { continue };
            for (moved, _) in
                change.cluster_after.description().dns_names().filter(|(_, name)| same_name(name, host))
            {
                self.uncertainties.retain(|one| !matches!(one, PlanUncertainty::ListenerAccountChanges { role, .. } if same_name(role, moved)));
            }
        }
    }

    /// Only a network that keeps all its nodes can move to another subnet. One that keeps none is simply a new network,
    /// unless a step is refused.
    pub(super) fn check_subnets_with_other_nodes(
        &mut self,
        differences: &Differences,
        has_refused_step: bool,
    ) {
        let Differences { current, desired, subnet_moves, .. } = differences;
        for name in current.description().names(Kind::Network) {
            let is_changed =
                current.subnet_of(&name).zip(desired.subnet_of(&name)).is_some_and(|(old, new)| old != new);
            let [old, new] = [current, desired].map(|cluster| cluster.nodes_of_network(&name));
            let keeps_node = old.iter().any(|node| new.iter().any(|other| same_name(node, other)));
            if is_changed
                && (keeps_node || has_refused_step)
                && subnet_moves.iter().all(|one| !same_name(&one.new_network, &name))
            {
                self.block_edit(EditBlocker::SubnetWithOtherNodes(name));
            }
        }
    }

    fn block_edit(&mut self, blocker: EditBlocker) {
        let blocker = OverridableBlocker::Edit(blocker);
        if !self.overridable_blockers.contains(&blocker) {
            self.overridable_blockers.push(blocker);
        }
    }

    fn warn_of_edit(&mut self, warning: EditWarning) {
        self.warnings.push(PlanWarning::Edit(warning));
    }

    /// Checks the nodes and the clustered instances. CLU068 reports a listener without an SPN.
    fn check_removed_spns(&mut self, before: &ClusterDescription, end: &LiveCluster) {
        let after = end.description();
        let instances = after.dns_names().filter(|(role, _)| end.availability_group_in_role(role).is_none());
        let mut hosts = after.names(Kind::Node);
        hosts.extend(instances.map(|(_, name)| name.to_owned()));

        hosts.retain(|host| before.has_sql_spn(host) && !after.has_sql_spn(host));
        if !hosts.is_empty() {
            self.warn_of_edit(EditWarning::LastSpnsRemoved(hosts));
        }
    }

    /// Checks the single step for all of Active Directory that a fix plan has.
    fn check_whole_directory(&mut self, change: &SettingChange, end: &LiveCluster) {
        let [before, after] = [&change.cluster_before, &change.cluster_after].map(LiveCluster::description);
        for account in before.account_names().filter(|name| !after.lists_account(name)) {
            let users = before.users_of_account(account);
            if !users.is_empty() {
                self.block_edit(EditBlocker::AccountRemoved { account: account.to_owned(), users });
            }
        }

        let early = DirectoryDifferences::between(before, after).tasks.into_iter().find_map(|task| {
            let DirectoryOperation::MoveSpns { from, .. } = task.operation else { return None };
            (before.users_of_account(&from) != end.description().users_of_account(&from)).then_some(from)
        });
        self.warnings.extend(early.map(EditWarning::SpnsMovedEarly).map(PlanWarning::Edit));
    }

    /// No export shows the path to a disk. A network that the cluster does not use is the usual one.
    fn check_storage_adapter(&mut self, Adapter { node, subnets }: &Adapter, cluster: &LiveCluster) {
        let (estate, world) = (cluster.estate(), cluster.simulation().world());
        let Ok(id) = cluster.node(node) else { return };
        let is_unused = estate
            .cluster
            .networks
            .iter()
            .any(|one| same_name(&one.name, &subnets[0].network) && one.role == NetworkRole::None);
        let has_disk =
            estate.resources.pairs().any(|(disk, one)| one.is_disk() && world.owner_of(estate, disk) == id);
        let has_replica = availability_groups(cluster).any(|group| group.replica_on_node(id).is_some());

        if is_unused && (has_disk || has_replica) {
            self.warn_of_edit(EditWarning::StorageAdapter {
                node: node.clone(),
                network: subnets[1].network.clone(),
            });
        }
    }

    fn check_replica_task(&mut self, task: &ReplicaTask, before: &LiveCluster, differences: &Differences) {
        let ReplicaTask { availability_group: name, replica, operation } = task;
        let Differences { current, desired, .. } = differences;

        match operation {
            ReplicaOperation::SetEstateKey { key: Key::SynchronizationState, .. } => {
                if [current, desired].iter().any(|cluster| is_more_than_suspended(cluster, name, replica)) {
                    self.warn_of_edit(EditWarning::NotASuspension(replica.clone()));
                }
            }
            ReplicaOperation::Remove(_) => {
                let objects = last_copies(task, before, desired);
                if !objects.is_empty() && current.description().has_user_edits() {
                    self.block_edit(EditBlocker::LastCopyLeaves { replica: replica.clone(), objects });
                }
            }
            ReplicaOperation::SetEstateKey { .. }
            | ReplicaOperation::SetMode { .. }
            | ReplicaOperation::Synchronize(_)
            | ReplicaOperation::Supply(_)
            | ReplicaOperation::Add(_) => {}
        }
    }
}

/// Names the objects that a group needs, and that only the replica of a task has.
fn last_copies(task: &ReplicaTask, cluster: &LiveCluster, desired: &LiveCluster) -> Vec<String> {
    let Ok((view, leaving)) = cluster.find_replica(&task.availability_group, &task.replica) else {
        return Vec::new();
    };
    let needed = view.group.server_objects.iter().filter(|object| object.is_needed || object.is_need_unknown);
    let tables = desired.description().value("", Key::ServerObjects).as_array().into_iter().flatten();
    let waived =
        Vec::from_iter(tables.filter(|one| Key::Needed.to_windows_number(&one[Key::Needed]) == Some(0)));
    let lost = needed.filter(|object| {
        let has_it = |id| object.difference_on(id).is_none_or(|one| one == Difference::Disabled);
        view.group.replicas.iter().all(|id| has_it(*id) == (*id == leaving))
            && !waived.iter().any(|one| one[Key::ServerObjectName] == object.name)
    });
    lost.map(|object| format!("the {} {}", object.kind.info().name, object.name)).collect()
}
