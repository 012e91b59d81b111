//! The way back from a forced recovery: the lost nodes join, their replicas are resumed, and each availability
//! group returns to its former primary (`ag:AG-63` to `AG-65`, `wsfc:W-Q-22`).

use super::search::Search;
use super::{Path, WayBack};
use crate::decisions::availability::AvailabilityGroupView;
use crate::model::availability_group::{AvailabilityMode, ModeChange};
use crate::model::ids::{ReplicaId, ResourceId};
use crate::model::verb::{Action, SettingTarget, StartKind};

impl Search<'_> {
    /// Simulates the way back; `None` if there is nothing to do, or if it would take a role offline for good.
    pub(super) fn way_back(&mut self, recovery: &Path) -> Option<WayBack> {
        let mut path = Path::at(recovery.end.clone());
        // A majority that can't see the forced node would form a second cluster, with a second primary.
        let how = if recovery.forces_quorum() { StartKind::PreventQuorum } else { StartKind::Normal };
        self.repair(&mut path, how);
        self.prepare(&mut path);
        self.resume_all(&mut path);

        let moved = self.displaced_groups(&path);
        let mut returned = self.fail_back(&path, &moved);
        let displaced = self.displaced_groups(&returned);
        if !displaced.is_empty() {
            // A group that stays keeps its modes.
            let others: Vec<_> = moved.into_iter().filter(|group| !displaced.contains(group)).collect();
            returned = self.fail_back(&path, &others);
        }
        self.protect_again(&mut returned, recovery);
        let is_harmless = self.offline_roles(&returned.end).is_subset(&self.offline_roles(&recovery.end));
        (is_harmless && !returned.steps.is_empty()).then_some(WayBack { path: returned, displaced })
    }

    fn former_primary(&self, group: ResourceId) -> ReplicaId {
        self.start.availability_group(group).primary
    }

    fn displaced_groups(&self, path: &Path) -> Vec<ResourceId> {
        let groups = self.estate.availability_groups.iter().map(|group| group.resource);
        groups
            .filter(|group| path.end.availability_group(*group).primary != self.former_primary(*group))
            .collect()
    }

    /// Continues a path with planned failovers to the former primaries, for which both replicas are synchronous
    /// for a while.
    fn fail_back(&mut self, path: &Path, groups: &[ResourceId]) -> Path {
        let (mut asynchronous, mut failovers) = (Vec::new(), Vec::new());
        let views = AvailabilityGroupView::all(self.estate, &path.end);
        for view in views.filter(|view| groups.contains(&view.group.resource)) {
            let (availability_group, former) =
                (view.group.resource, self.former_primary(view.group.resource));
            let pair = [view.primary(), former].into_iter();
            asynchronous.extend(
                pair.filter(|one| !path.end.replica(*one).modes.is_synchronous())
                    .map(|one| (availability_group, view.replica_node(one))),
            );
            let to = Some(view.replica_node(former));
            failovers.push(Action::Failover { availability_group, to, allow_data_loss: false });
        }
        let set_modes = |mode| -> Vec<Action> {
            let change = ModeChange::Availability(mode);
            let modify =
                |&(availability_group, node)| Action::ModifyReplica { availability_group, node, change };
            asynchronous.iter().map(modify).collect()
        };
        let mut path = path.clone();
        self.take(&mut path, set_modes(AvailabilityMode::SynchronousCommit));
        self.take(&mut path, failovers);
        self.take(&mut path, set_modes(AvailabilityMode::AsynchronousCommit));
        path
    }

    /// Restores the numbers of secondaries that must confirm a commit, where the recovery has lowered them and
    /// the secondaries are there again.
    fn protect_again(&mut self, path: &mut Path, recovery: &Path) {
        for action in recovery.steps.iter().filter(|step| step.fix.is_none()).flat_map(|step| &step.actions) {
            let Action::Set(setting) = action else { continue };
            let SettingTarget::Resource(resource) = setting.of else { continue };
            let Some(group) = self.estate.availability_group(resource) else { continue };
            let mut protected = path.clone();
            self.require_secondaries(&mut protected, &[resource], group.required_synchronized_secondaries);
            if self.offline_roles(&protected.end).is_subset(&self.offline_roles(&path.end)) {
                *path = protected;
            }
        }
    }
}
