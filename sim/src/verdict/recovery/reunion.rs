//! The ways to make one cluster of two (`wsfc:W-Q-22`, `W-Q-23`).

use super::search::Search;
use super::{Path, Reunion, Way};
use crate::model::ids::NodeSet;
use crate::model::verb::{Action, StartKind, StopKind};
use crate::world::{Split, World};

impl Search<'_> {
    /// Returns the way that takes the forced start back, if that gives nothing up, and the way in which the forced side wins.
    pub(super) fn find_reunions(&mut self, sides: Split) -> Vec<Way> {
        let mut roles =
            self.estate.availability_groups.iter().map(|group| self.estate.resources[group.resource].group);
        let is_forced_side_idle = sides.yielding == self.start.working_members()
            && roles.all(|role| self.start.second_owner(role).is_none());

        let mut ways = Vec::new();
        if is_forced_side_idle {
            ways.extend(self.reunite(Reunion { sides, stops_forced_side: true }));
        }
        ways.extend(self.reunite(Reunion { sides, stops_forced_side: false }));
        ways
    }

    /// Returns whether the two clusters of the start, if there were two, are one in a later state.
    pub(super) fn is_reunited(&self, world: &World) -> bool {
        self.start.split().is_none()
            || self.start.members_of_any_cluster().difference(world.working_members()).is_empty()
    }

    fn reunite(&mut self, reunion: Reunion) -> Option<Way> {
        let Split { forced, yielding } = reunion.sides;
        let how = StartKind::PreventQuorum;
        let mut path = Path::at(self.start.clone());
        if reunion.stops_forced_side {
            self.take(&mut path, stops(forced, StopKind::ClusterService));
            self.repair(&mut path, how);
            self.take(&mut path, forced.iter().map(|node| Action::NodeStart { node, how }).collect());
        } else {
            if !self.estate.cluster.windows.resolves_forced_partitions() {
                self.take(&mut path, stops(yielding, StopKind::Shutdown));
            }
            self.repair(&mut path, how);
        }

        self.prepare(&mut path);
        self.start_roles(&mut path);
        let path = self.force(&path, true);

        let mut offline = self.offline_roles(self.start);
        if !self.is_reunited(&path.end) || !self.offline_roles(&path.end).is_subset(&offline) {
            return None;
        }

        let path = self.shorten(path);
        offline.extend(
            self.interrupted_services(&path).iter().map(|service| self.estate.resources[*service].group),
        );
        Some(Way { reunion: Some(reunion), ..self.complete(path, &offline) })
    }
}

fn stops(nodes: NodeSet, how: StopKind) -> Vec<Action> {
    nodes.iter().map(|node| Action::NodeStop { node, how }).collect()
}
