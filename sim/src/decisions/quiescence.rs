//! Decides whether the simulated cluster has settled, or is still starting, stopping or moving something.

use crate::world::World;
use crate::world::event::Event;

/// The level of activity that remains in the simulated cluster, from least to most.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Quiescence {
    /// No event is scheduled. Nothing changes without another fault or command.
    Settled,
    /// Only long timers are scheduled: a retry of a resource or the witness, a failback window, or the end of
    /// a node's quarantine or of an SSIS package's run.
    Waiting,
    /// A node, group or resource is still recovering, stopping, starting or moving.
    UnderWay,
}

/// Returns the level of activity that remains in the simulated cluster. Future script steps do not count.
pub fn remaining_activity(world: &World) -> Quiescence {
    let mut due = world.queue.events().map(activity_level_of_event);
    // Thousands of events may be scheduled, so stop at the first that means `UnderWay`.
    due.try_fold(Quiescence::Settled, |highest, level| {
        (level < Quiescence::UnderWay).then(|| highest.max(level))
    })
    .unwrap_or(Quiescence::UnderWay)
}

/// Returns how active the cluster counts as while this event is scheduled: still changing, only waiting for a
/// long timer, or settled.
pub(crate) fn activity_level_of_event(event: Event) -> Quiescence {
    match event {
        Event::ScriptStepDue(_) => Quiescence::Settled,
        Event::RetryDue(_)
        | Event::FailbackWindowOpened(_)
        | Event::QuarantineEnded(_)
        | Event::WitnessRetryDue
        | Event::PackageFinished(_) => Quiescence::Waiting,
        _ => Quiescence::UnderWay,
    }
}
