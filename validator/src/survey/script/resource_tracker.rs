//! Tracks, without a simulation, whether and where a resource is online after each script step.

use super::Step;
use crate::survey::{Survey, same_name};

pub(crate) struct ResourceTracker {
    resource: usize,
    pub(crate) is_online: bool,
    /// The owner node. `None` if the estate and script do not determine it.
    pub(crate) owner: Option<usize>,
    /// The dependency that took the resource offline. The resource comes back online with it.
    waits_for: Option<usize>,
}

impl ResourceTracker {
    /// Returns the state of a resource before the first step.
    pub(crate) fn of(survey: &Survey, resource: usize) -> ResourceTracker {
        let state = survey.document.resource[resource].value.state.text();
        ResourceTracker {
            resource,
            is_online: !state.is_some_and(|state| same_name(state, "Offline") || same_name(state, "Failed")),
            owner: survey.resources[resource].group.and_then(|group| survey.groups[group].owner),
            waits_for: None,
        }
    }

    /// Applies a step, and returns whether it starts the resource.
    pub(crate) fn follow(&mut self, survey: &Survey, step: &Step) -> bool {
        let group = survey.resources[self.resource].group;
        let is_online = match *step {
            Step::OnlineResource(one) | Step::Restart(one) if one == self.resource => true,
            Step::OnlineResource(one) if Some(one) == self.waits_for => true,
            Step::OnlineGroup(of) if Some(of) == group => true,
            Step::OfflineResource(one) if one == self.resource => false,
            Step::OfflineGroup(of) if Some(of) == group => false,
            Step::OfflineResource(one) if self.is_online && survey.requires(self.resource, one) => {
                (self.is_online, self.waits_for) = (false, Some(one));
                return false;
            }
            Step::Move { group: of, to } if Some(of) == group => {
                let mut others = survey.hosts_of(of).iter().copied().filter(|node| Some(*node) != self.owner);
                self.owner = to.or_else(|| others.next().filter(|_| others.next().is_none()));
                return false;
            }
            _ => return false,
        };
        (self.is_online, self.waits_for) = (is_online, None);
        is_online
    }
}
