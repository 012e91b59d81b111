//! Tracks the periods of a run with no cluster at all, and those with two (`wsfc:W-Q-21`, `W-Q-23`).

use crate::model::ids::NodeSet;
use crate::model::time::{Millis, SimTime};
use crate::world::{Split, World};

/// A period in which no side has quorum.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StopPeriod {
    pub(crate) from: SimTime,
    /// `None` if it lasts to the end of the run.
    pub(crate) to: Option<SimTime>,
}

/// A period with two clusters.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SplitPeriod {
    /// The members at the end of the period.
    pub sides: Split,
    pub from: SimTime,
    /// `None` if it lasts to the end of the run.
    pub to: Option<SimTime>,
}

impl StopPeriod {
    pub fn length(self) -> Option<Millis> {
        Some(self.to?.since(self.from))
    }
}

/// Collects both kinds of period from the states of a run.
pub(crate) struct MembershipLog {
    members: NodeSet,
    pub(crate) stops: Vec<StopPeriod>,
    pub(crate) splits: Vec<SplitPeriod>,
}

impl MembershipLog {
    pub(crate) fn new(world: &World) -> MembershipLog {
        MembershipLog { members: world.members_of_any_cluster(), stops: Vec::new(), splits: Vec::new() }
    }

    #[inline]
    pub(crate) fn observe(&mut self, world: &World) {
        let earlier = std::mem::replace(&mut self.members, world.members_of_any_cluster());
        if earlier.is_empty() != self.members.is_empty() {
            self.observe_stop(world.now);
        }

        let ongoing = self.splits.last_mut().filter(|period| period.to.is_none());
        match (ongoing, world.split()) {
            (Some(period), Some(sides)) => period.sides = sides,
            (Some(period), None) => period.to = Some(world.now),
            (None, Some(sides)) => self.splits.push(SplitPeriod { sides, from: world.now, to: None }),
            (None, None) => {}
        }
    }

    /// The first start of a cluster that was down before the run ends no stop.
    fn observe_stop(&mut self, now: SimTime) {
        if self.members.is_empty() {
            self.stops.push(StopPeriod { from: now, to: None });
        } else if let Some(stop) = self.stops.last_mut() {
            stop.to = Some(now);
        }
    }
}
