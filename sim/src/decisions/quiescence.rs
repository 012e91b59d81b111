//! Decides whether the cluster has settled.

use crate::world::World;
use crate::world::event::Event;

/// How active the cluster still is, from least to most.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Quiescence {
    /// No event is scheduled. Nothing changes without another fault or command.
    Settled,
    /// Only long timers are scheduled: a retry of a resource or the witness, a failback window, or the end of
    /// a quarantine or package.
    Waiting,
    /// Something recovers, stops, starts or moves.
    UnderWay,
}

/// How active the cluster still is. Future script steps do not count.
pub fn of(world: &World) -> Quiescence {
    let mut due = world.queue.events().map(of_event);
    // Thousands of events may be scheduled, so stop at the first that means `UnderWay`.
    due.try_fold(Quiescence::Settled, |most, one| (one < Quiescence::UnderWay).then(|| most.max(one)))
        .unwrap_or(Quiescence::UnderWay)
}

/// The activity level that one scheduled event implies.
pub(crate) fn of_event(event: Event) -> Quiescence {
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
