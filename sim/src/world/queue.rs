//! The event queue, ordered by time. At equal times, health checks come first in resource order, and the
//! other events are first in, first out.

use std::hash::{Hash, Hasher};

use crate::model::ids::Id;
use crate::model::time::SimTime;
use crate::world::event::Event;

/// A handle for canceling a scheduled event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Timer {
    due: SimTime,
    event: Event,
}

/// A priority queue of scheduled events: a 4-ary min-heap with 64-bit keys. A pop leaves the root vacant, so
/// that the next scheduled event can reuse it.
#[derive(Debug, Default)]
pub struct Queue {
    heap: Vec<HeapEntry>,
    /// Whether the heap's first slot is empty, because its event was popped and not replaced yet.
    is_root_vacant: bool,
    next_sequence_number: u64,
}

#[derive(Debug, Clone, Copy)]
struct HeapEntry {
    sort_key: u64,
    event: Event,
}

/// The number of low bits in an event's sort key that order events scheduled for the same time.
const TIEBREAK_BITS: u32 = 22;
/// The bit of an event's sort key that puts all other events after the health checks of the same time,
/// whenever those were scheduled. So a health check does not see a fault that happens at the same instant.
const AFTER_HEALTH_CHECKS_BIT: u64 = 1 << (TIEBREAK_BITS - 1);
/// The sort key that marks the heap's first slot as empty after a pop. It sorts before every event.
const EMPTY_HEAP_ROOT_KEY: u64 = 0;
const HEAP_ARITY: usize = 4;

/// The latest time that the queue can represent, which is more than a century.
pub(crate) const MAX_EVENT_TIME: SimTime = SimTime((1 << (u64::BITS - TIEBREAK_BITS)) - 1);

fn due_time_from_sort_key(key: u64) -> SimTime {
    SimTime(key >> TIEBREAK_BITS)
}

impl Queue {
    /// Schedules an event. Times after `MAX_EVENT_TIME` are clamped to it.
    pub fn schedule(&mut self, due: SimTime, event: Event) -> Timer {
        let due = due.min(MAX_EVENT_TIME);
        let key = due.0 << TIEBREAK_BITS | self.next_tiebreak_key(event);
        if std::mem::take(&mut self.is_root_vacant) {
            self.sift_down(0, HeapEntry { sort_key: key, event });
        } else {
            self.heap.push(HeapEntry { sort_key: key, event });
            self.sift_up(self.heap.len() - 1, HeapEntry { sort_key: key, event });
        }
        Timer { due, event }
    }

    fn next_tiebreak_key(&mut self, event: Event) -> u64 {
        if let Event::HealthCheckDue(resource) = event {
            return resource.index() as u64;
        }
        // The end of a temporary fault sorts like a script step that ends the fault.
        if let Event::InterruptionEnded(line) = event {
            return AFTER_HEALTH_CHECKS_BIT - (1 << u16::BITS) + u64::from(line);
        }
        if self.next_sequence_number == AFTER_HEALTH_CHECKS_BIT {
            self.reset_sequence_numbers();
        }
        let number = self.next_sequence_number;
        self.next_sequence_number += 1;
        AFTER_HEALTH_CHECKS_BIT | number
    }

    /// Renumbers the scheduled events from zero, keeping their order, when the sequence counter is about to
    /// overflow.
    fn reset_sequence_numbers(&mut self) {
        let mut due = self.sorted_entries();
        self.next_sequence_number = 0;
        for HeapEntry { sort_key: key, .. } in &mut due {
            if *key & AFTER_HEALTH_CHECKS_BIT != 0 {
                *key = due_time_from_sort_key(*key).0 << TIEBREAK_BITS
                    | AFTER_HEALTH_CHECKS_BIT
                    | self.next_sequence_number;
                self.next_sequence_number += 1;
            }
        }
        assert!(self.next_sequence_number < AFTER_HEALTH_CHECKS_BIT, "more than two million events are due");
        // A sorted vector is a valid heap.
        self.heap = due;
        self.is_root_vacant = false;
    }

    /// Cancels an event. It does nothing if the event has already fired.
    pub(crate) fn cancel(&mut self, timer: Timer) {
        let is_it =
            |due: &HeapEntry| due_time_from_sort_key(due.sort_key) == timer.due && due.event == timer.event;
        let first = usize::from(self.is_root_vacant);
        if let Some(index) = self.occupied_entries().iter().position(is_it) {
            self.remove_at(first + index);
        }
    }

    /// Removes and returns the next event, with its time.
    pub fn pop(&mut self) -> Option<(SimTime, Event)> {
        if self.is_root_vacant {
            self.is_root_vacant = false;
            self.remove_at(0);
        }
        let top = self.heap.first_mut()?;
        let HeapEntry { sort_key: key, event } = *top;
        top.sort_key = EMPTY_HEAP_ROOT_KEY;
        self.is_root_vacant = true;
        Some((due_time_from_sort_key(key), event))
    }

    /// Returns the time of the next scheduled event.
    pub fn next_due(&self) -> Option<SimTime> {
        let top = if self.is_root_vacant {
            1..self.heap.len().min(HEAP_ARITY + 1)
        } else {
            0..self.heap.len().min(1)
        };
        self.heap[top].iter().map(|due| due.sort_key).min().map(due_time_from_sort_key)
    }

    /// Returns the next scheduled event and its time, without removing it.
    pub(crate) fn peek(&self) -> Option<(SimTime, Event)> {
        self.occupied_entries()
            .iter()
            .take(HEAP_ARITY)
            .min_by_key(|due| due.sort_key)
            .map(|due| (due_time_from_sort_key(due.sort_key), due.event))
    }

    /// Cancels every event that satisfies the predicate.
    pub fn cancel_all(&mut self, should_cancel: impl Fn(Event) -> bool) {
        let Some(last) = self.occupied_entries().iter().rposition(|due| should_cancel(due.event)) else {
            return;
        };
        // Usually only one event matches, and the heap need not be rebuilt.
        if !self.occupied_entries()[..last].iter().any(|due| should_cancel(due.event)) {
            return self.remove_at(usize::from(self.is_root_vacant) + last);
        }
        if std::mem::take(&mut self.is_root_vacant) {
            self.heap.swap_remove(0);
        }
        self.heap.retain(|due| !should_cancel(due.event));
        for parent in (0..self.heap.len().div_ceil(HEAP_ARITY)).rev() {
            self.sift_down(parent, self.heap[parent]);
        }
    }

    /// The scheduled events that satisfy `wanted`, with their times, soonest first.
    pub fn find(&self, wanted: impl Fn(Event) -> bool) -> Vec<(SimTime, Event)> {
        let mut selected: Vec<&HeapEntry> =
            self.occupied_entries().iter().filter(|due| wanted(due.event)).collect();
        selected.sort_unstable_by_key(|due| due.sort_key);
        selected.into_iter().map(|due| (due_time_from_sort_key(due.sort_key), due.event)).collect()
    }

    /// The number of scheduled events.
    pub fn len(&self) -> usize {
        self.occupied_entries().len()
    }

    /// Whether no event is scheduled.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Iterates over the scheduled events, in no particular order.
    pub fn events(&self) -> impl Iterator<Item = Event> + '_ {
        self.occupied_entries().iter().map(|due| due.event)
    }

    /// Whether any scheduled event satisfies `wanted`.
    pub(crate) fn has(&self, wanted: impl Fn(Event) -> bool) -> bool {
        self.events().any(wanted)
    }

    fn occupied_entries(&self) -> &[HeapEntry] {
        &self.heap[usize::from(self.is_root_vacant)..]
    }

    fn sorted_entries(&self) -> Vec<HeapEntry> {
        let mut due = self.occupied_entries().to_vec();
        due.sort_unstable_by_key(|due| due.sort_key);
        due
    }

    fn remove_at(&mut self, index: usize) {
        self.heap.swap_remove(index);
        if let Some(moved) = self.heap.get(index).copied() {
            self.sift_down(index, moved);
            self.sift_up(index, self.heap[index]);
        }
    }

    /// Stores an entry at a heap index, moving it up while it is earlier than its parent.
    fn sift_up(&mut self, mut index: usize, due: HeapEntry) {
        while index > 0 {
            let parent = (index - 1) / HEAP_ARITY;
            if self.heap[parent].sort_key <= due.sort_key {
                break;
            }
            self.heap[index] = self.heap[parent];
            index = parent;
        }
        self.heap[index] = due;
    }

    /// Stores an entry at a heap index, moving it down while a child is earlier.
    fn sift_down(&mut self, mut index: usize, due: HeapEntry) {
        while let Some((child, soonest)) = self.soonest_child(index)
            && soonest.sort_key < due.sort_key
        {
            self.heap[index] = soonest;
            index = child;
        }
        self.heap[index] = due;
    }

    fn soonest_child(&self, index: usize) -> Option<(usize, HeapEntry)> {
        let first = index * HEAP_ARITY + 1;
        let at = match self.heap.get(first..first + HEAP_ARITY) {
            Some([a, b, c, d]) => {
                let (left, right) =
                    (usize::from(b.sort_key < a.sort_key), 2 + usize::from(d.sort_key < c.sort_key));
                first + if c.sort_key.min(d.sort_key) < a.sort_key.min(b.sort_key) { right } else { left }
            }
            _ => (first..self.heap.len()).min_by_key(|child| self.heap[*child].sort_key)?,
        };
        Some((at, self.heap[at]))
    }
}

impl Clone for Queue {
    fn clone(&self) -> Queue {
        Queue { heap: self.heap.clone(), ..*self }
    }

    /// Copies `other` into `self`, reusing the existing allocation.
    fn clone_from(&mut self, other: &Queue) {
        self.heap.clone_from(&other.heap);
        (self.is_root_vacant, self.next_sequence_number) = (other.is_root_vacant, other.next_sequence_number);
    }
}

/// Two queues are equal if they yield the same events at the same times, in the same order.
impl PartialEq for Queue {
    fn eq(&self, other: &Self) -> bool {
        let due = |queue: &Queue| queue.find(|_| true);
        self.occupied_entries().len() == other.occupied_entries().len() && due(self) == due(other)
    }
}

impl Eq for Queue {}

impl Hash for Queue {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.find(|_| true).hash(state);
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::model::ids::ResourceId;

    #[test]
    fn polls_come_first_at_their_moment_in_the_order_of_resources() {
        let mut queue = Queue::default();
        let poll = |index| Event::HealthCheckDue(ResourceId::from_index(index));
        queue.schedule(SimTime(5), Event::ScriptStepDue(0));
        queue.schedule(SimTime(5), poll(2));
        queue.schedule(SimTime(4), Event::ScriptStepDue(1));
        queue.schedule(SimTime(5), poll(1));
        let order: Vec<_> = std::iter::from_fn(|| queue.pop()).map(|(_, event)| event).collect();
        assert_eq!(order, [Event::ScriptStepDue(1), poll(1), poll(2), Event::ScriptStepDue(0)]);
    }

    #[test]
    fn equal_times_are_first_in_first_out_and_a_cancelled_timer_never_fires() {
        let mut queue = Queue::default();
        let at = SimTime(5);
        queue.schedule(at, Event::ScriptStepDue(0));
        let dropped = queue.schedule(at, Event::ScriptStepDue(1));
        queue.schedule(SimTime(4), Event::ScriptStepDue(2));
        queue.schedule(at, Event::ScriptStepDue(3));
        queue.cancel(dropped);
        let order: Vec<_> = std::iter::from_fn(|| queue.pop()).map(|(_, event)| event).collect();
        assert_eq!(order, [2, 0, 3].map(Event::ScriptStepDue));
    }

    /// Compares the queue with a sorted list under random operations.
    #[test]
    fn random_operations_match_a_sorted_list() {
        let (mut queue, mut list, mut seed) = (Queue::default(), Vec::new(), 7_u64);
        let mut random = |below: u64| {
            seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (seed >> 33) % below
        };
        for number in 0..20_000_u16 {
            let line = Event::ScriptStepDue(number);
            match random(8) {
                0..=3 => {
                    let due = SimTime(random(50));
                    list.push((due, number, queue.schedule(due, line)));
                }
                4 if !list.is_empty() => {
                    let (.., timer) = list.remove(random(list.len() as u64) as usize);
                    queue.cancel(timer);
                }
                5 if random(50) == 0 => {
                    let multiple = |number: u16| number.is_multiple_of(3);
                    list.retain(|(_, number, _)| !multiple(*number));
                    queue.cancel_all(|event| matches!(event, Event::ScriptStepDue(line) if multiple(line)));
                }
                6 if random(20) == 0 => queue.reset_sequence_numbers(),
                _ => {
                    list.sort_by_key(|(due, number, _)| (*due, *number));
                    assert_eq!(queue.next_due(), list.first().map(|(due, ..)| *due));
                    let first = (!list.is_empty()).then(|| list.remove(0));
                    let expected = first.map(|(due, number, _)| (due, Event::ScriptStepDue(number)));
                    assert_eq!(queue.pop(), expected);
                }
            }
            assert_eq!(queue.events().count(), list.len());
        }
    }

    #[test]
    fn queues_with_the_same_events_in_the_same_order_are_equal() {
        let lines = [4, 2, 9].map(|due| (SimTime(due), Event::ScriptStepDue(due as u16)));
        let (mut one, mut other) = (Queue::default(), Queue::default());
        for (due, event) in lines {
            one.schedule(due, event);
        }
        other.schedule(SimTime(1), Event::WitnessRetryDue);
        other.pop();
        for (due, event) in lines.into_iter().rev() {
            other.schedule(due, event);
        }
        assert_eq!(one, other);
        other.pop();
        assert_ne!(one, other);
    }
}
