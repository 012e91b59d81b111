//! The phase of a recovery that fixes what keeps a running node from taking a role, and then brings the role there.

use super::Path;
use super::candidates::Candidates;
use super::search::Search;
use crate::impact::fix::Fix;
use crate::impact::readiness::{Objection, Readiness};
use crate::model::availability_group::ReplicaInstance;
use crate::model::ids::{GroupId, NodeId};

/// The most nodes that are tried for one role.
const MAX_TARGETS: usize = 3;
/// The most fixes for one role on one node: the `set` steps that a what-if may have.
const MAX_FIXES: usize = 8;

impl Search<'_> {
    /// Makes the fixes that bring roles back, and no others.
    pub(super) fn start_after_fixes(&mut self, path: &mut Path, allows_loss: bool) {
        // An availability group may need no more than its failover cluster instance.
        for has_replicas in [false, true].into_iter().filter(|has_replicas| *has_replicas || !allows_loss) {
            for choice in 0..MAX_TARGETS {
                let state = self.candidates(path);
                let mut roles = self.roles_without_primary(path);
                roles.retain(|role| state.group_in(*role).is_some() == has_replicas);
                let targets = roles
                    .into_iter()
                    .filter_map(|role| Some((role, *state.fixable_nodes(role, allows_loss).get(choice)?)));
                let targets = Vec::from_iter(targets);
                if targets.is_empty() {
                    break;
                }
                self.try_targets(path, targets, allows_loss);
            }
        }
    }

    fn try_targets(&mut self, path: &mut Path, mut targets: Vec<(GroupId, NodeId)>, allows_loss: bool) {
        while !targets.is_empty() {
            let mut fixed = path.clone();
            for &(role, node) in &targets {
                for _ in 0..MAX_FIXES {
                    let Some(fix) = self.candidates(&fixed).next_fix(role, node) else { break };
                    self.make_fix(&mut fixed, fix, node);
                }
            }
            self.fail_over(&mut fixed, false, false);
            self.fail_over(&mut fixed, true, allows_loss);
            self.start_roles(&mut fixed);
            let (count, left) = (targets.len(), self.roles_without_primary(&fixed));
            targets.retain(|(role, _)| !left.contains(role));
            if targets.len() == count {
                *path = fixed;
                return;
            }
        }
    }
}

impl Candidates<'_> {
    /// Lists the running nodes on which a fix may let a role start, the safest first.
    fn fixable_nodes(self, role: GroupId, allows_loss: bool) -> Vec<NodeId> {
        let members = self.world.working_members();
        let mut nodes = match self.group_in(role) {
            Some(view) => {
                let mut replicas = view.group.replicas.clone();
                replicas.retain(|&one| {
                    if allows_loss {
                        self.best_survivor(view) == Some(one) && !view.has_all_commits(one)
                    } else {
                        view.has_all_commits(one)
                    }
                });
                // A partner that has all the data is a better bet than the primary that has just failed.
                replicas.sort_by_key(|&one| (one == view.primary(), view.risk_of_going_on_with(one)));
                replicas.into_iter().map(|one| view.replica_node(one)).collect()
            }
            None => Vec::from_iter(members.iter()),
        };
        nodes.retain(|node| members.contains(*node) && self.next_fix(role, *node).is_some());
        nodes
    }

    fn next_fix(self, role: GroupId, node: NodeId) -> Option<Fix> {
        let Candidates { estate, world, .. } = self;
        let mut objections = Readiness::of(estate, world, role, node).objections;
        if objections.contains(&Objection::NotPossibleOwner) {
            return self.allow_installed_node(role, node);
        }
        let view = self.group_in(role);
        if view
            .is_some_and(|view| view.replica_on_node(node).is_some_and(|one| view.is_instance_running(one)))
        {
            objections.retain(|objection| !matches!(objection, Objection::NoRestart(_)));
        }
        let mut fixes =
            objections.iter().filter_map(|objection| Fix::of_objection(estate, role, node, objection));
        fixes.find(|fix| fix.assignment(estate).is_some())
    }

    /// Only SQL Server Setup proves that a node which is no possible owner has the storage of a role.
    fn allow_installed_node(self, role: GroupId, node: NodeId) -> Option<Fix> {
        let estate = self.estate;
        let members = &estate.groups[role].resources;
        let has_stand_alone_instance = estate.replicas.iter().any(|replica| {
            matches!(replica.instance, ReplicaInstance::StandAlone(service) if estate.services[service].node == node)
        });
        let is_installed = !has_stand_alone_instance
            && members.iter().any(|one| estate.resources[*one].checked_on.folders.contains(node));
        let barred = members.iter().find(|one| estate.bars_role(**one, node))?;
        is_installed.then_some(Fix::AllowOwner(*barred, node))
    }
}
