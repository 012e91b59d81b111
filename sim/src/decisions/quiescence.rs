//! Whether anything is still under way.

use crate::world::World;
use crate::world::event::Event;

/// How far a world is from rest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Quiescence {
    /// Nothing is due: without another fault or order nothing will ever change.
    Settled,
    /// Only what waits for a time of its own is due: a retry, a failback window, the end of a quarantine, the next
    /// try of the witness, the end of a package.
    Waiting,
    /// Something recovers, stops, starts or moves.
    UnderWay,
}

/// How far a world is from rest; lines of the script that are still to come do not count.
pub fn of(world: &World) -> Quiescence {
    let mut due = world.queue.events().map(of_event);
    // Thousands of events may be due, and the first that is under way decides.
    due.try_fold(Quiescence::Settled, |most, one| (one < Quiescence::UnderWay).then(|| most.max(one)))
        .unwrap_or(Quiescence::UnderWay)
}

/// How far a world is from rest while this event is due.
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
