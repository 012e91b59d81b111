//! Tracks, without a simulation, whether and where a resource is online after each script step.

use super::Step;
use crate::survey::{Survey, same_name};

pub(crate) struct ResourceStateTracker {
    resource: usize,
    pub(crate) is_online: bool,
    /// The resource's owner node. `None` if the estate and script do not determine it.
    pub(crate) owner_node: Option<usize>,
    /// The dependency of the tracked resource that took it offline by going offline itself. The resource
    /// comes back online with that dependency.
    offline_dependency: Option<usize>,
}

impl ResourceStateTracker {
    /// Creates a tracker with the state of a resource before the first script step.
    pub(crate) fn new(survey: &Survey, resource: usize) -> ResourceStateTracker {
        let state = survey.document.resource[resource].value.state.text();
        ResourceStateTracker {
            resource,
            is_online: !state.is_some_and(|state| same_name(state, "Offline") || same_name(state, "Failed")),
            owner_node: survey.resources[resource].group.and_then(|group| survey.groups[group].owner),
            offline_dependency: None,
        }
    }

    /// Applies a script step to the tracked state, and returns whether the step brings the resource online.
    pub(crate) fn apply_step(&mut self, survey: &Survey, step: &Step) -> bool {
        let group = survey.resources[self.resource].group;
        let is_online = match *step {
            Step::OnlineResource(target) | Step::Restart(target) if target == self.resource => true,
            Step::OnlineResource(target) if Some(target) == self.offline_dependency => true,
            Step::OnlineGroup(role) if Some(role) == group => true,
            Step::OfflineResource(target) if target == self.resource => false,
            Step::OfflineGroup(role) if Some(role) == group => false,
            Step::OfflineResource(target) if self.is_online && survey.requires(self.resource, target) => {
                (self.is_online, self.offline_dependency) = (false, Some(target));
                return false;
            }
            Step::Move { group: role, to } if Some(role) == group => {
                let mut others = survey
                    .possible_owners_of_role(role)
                    .iter()
                    .copied()
                    .filter(|node| Some(*node) != self.owner_node);
                self.owner_node = to.or_else(|| others.next().filter(|_| others.next().is_none()));
                return false;
            }
            _ => return false,
        };
        (self.is_online, self.offline_dependency) = (is_online, None);
        is_online
    }
}
