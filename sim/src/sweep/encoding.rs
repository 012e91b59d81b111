//! Encodes the canonical form of a world as bytes, so that equal bytes mean equivalent states.
//!
//! The bytes are split into parts, and parts that many worlds share are stored once. The canonical world is
//! never built; it is encoded on the fly. Timestamps go into separate parts, so that worlds that differ only
//! in timing share the rest.

use std::hash::{Hash, Hasher};

use crate::containers::sparse::SparseIdMap;
use crate::decisions::polls;
use crate::engine::canonical::{self, NOW};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::time::{Millis, SimTime};
use crate::world::faults::Faults;
use crate::world::{GroupSetWorld, StartWait};
use crate::world::{NodeWorld, ResourceState, ResourceWorld, RunningPackage, World};

/// The number of roles or resources that are serialized into one chunk of bytes. Chunks that many simulation
/// states share are stored once.
const ITEMS_PER_CHUNK: usize = 8;

/// An encoder that turns the simulation states of one estate into bytes, for deduplication.
#[derive(Debug, Clone)]
pub struct StateEncoder<'a> {
    estate: &'a Estate,
    /// For each resource, the period after which its pattern of LooksAlive and IsAlive checks repeats.
    health_check_periods: IdVec<ResourceId, Option<Millis>>,
    depends_on_time_of_day: bool,
}

/// Whether an encoding includes the times of past events.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum HistoryInclusion {
    Included,
    Omitted,
}

/// A simulation state serialized as a sequence of byte strings (chunks, or parts), so that states can share
/// equal chunks. All states of an estate have the same number of chunks.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Encoded {
    bytes: Vec<u8>,
    chunk_end_offsets: Vec<u32>,
}

impl<'a> StateEncoder<'a> {
    /// Creates an encoder for an estate.
    pub fn of(estate: &'a Estate) -> StateEncoder<'a> {
        let poll_periods =
            estate.resources.ids().map(|resource| polls::health_check_cycle_length(estate, resource));
        StateEncoder {
            estate,
            health_check_periods: poll_periods.collect(),
            depends_on_time_of_day: canonical::depends_on_time_of_day(estate),
        }
    }

    /// Encodes the canonical form of a simulation state, so that equivalent states give equal bytes.
    pub fn encode(&self, world: &World) -> Encoded {
        let (mut parts, ages) = self.encode_without_history(world);
        self.encode_history(world, HistoryInclusion::Included, &ages, &mut parts);
        parts.encoded_state
    }

    /// Encodes a simulation state twice: in full, and without its history. The second keeps only which roles
    /// had failovers and which nodes lost membership, and drops the timing of health checks that detect
    /// nothing.
    pub(crate) fn encode_with_and_without_history(&self, world: &World) -> (Encoded, Encoded) {
        let (mut parts, ages) = self.encode_without_history(world);
        let mut without =
            StateChunkWriter { encoded_state: parts.encoded_state.clone(), collected_times: None };
        self.encode_history(world, HistoryInclusion::Included, &ages, &mut parts);
        self.encode_history(world, HistoryInclusion::Omitted, &ages, &mut without);
        (parts.encoded_state, without.encoded_state)
    }

    /// Encodes a simulation state without its history, and returns when each resource entered its state.
    fn encode_without_history(&self, world: &World) -> (StateChunkWriter, Vec<StateEntryTime>) {
        let mut parts = StateChunkWriter::default();
        self.encode_nodes_and_groups(world, &mut parts);
        self.encode_remaining_world_fields(world, &mut parts);
        let ages = self.encode_resources(world, &mut parts);
        encode_queue(world, &mut parts);
        (parts, ages)
    }

    fn encode_nodes_and_groups(&self, world: &World, parts: &mut StateChunkWriter) {
        for node in world.nodes.iter() {
            if canonical::has_past_membership_losses(node) {
                NodeWorld { losses: Vec::new(), ..canonical::normalized_node(node, world.now) }.hash(parts);
            } else {
                node.hash(parts);
            }
            parts.end_chunk();
        }
        for (number, group) in world.groups.iter().enumerate() {
            group.hash(parts);
            parts.end_chunk_if_full(number + 1 == world.groups.len(), number);
        }
    }

    /// Encodes the fields of a simulation state other than nodes, groups, resources and the event queue.
    fn encode_remaining_world_fields(&self, world: &World, parts: &mut StateChunkWriter) {
        // Every field is named, so that a new one is not forgotten.
        let World {
            now,
            estate,
            nodes: _,
            groups: _,
            resources: _,
            services,
            alive: _,
            view,
            forced,
            forming,
            others,
            missed,
            drains,
            waiting,
            blocked,
            failbacks,
            failovers: _,
            restarts: _,
            links,
            networks,
            leaving,
            waited_for,
            database,
            votes,
            witness_lost_at: _,
            witness_reachable,
            dns_lost,
            ad_lost,
            files,
            checkpoints,
            packages,
            running,
            polls,
            group_sets,
            clock: _,
            queue: _,
            before_force,
            replication,
            // The next fault forgets the streaks.
            loops: _,
        } = world;
        (estate, view, forced, forming, others, missed, drains).hash(parts);
        (blocked, failbacks, leaving, waited_for, database, votes, before_force).hash(parts);
        (links, networks, witness_reachable, dns_lost, ad_lost, polls).hash(parts);
        (
            canonical::normalized_witness_loss_time(self.estate, world),
            self.depends_on_time_of_day.then(|| world.time_of_day()),
        )
            .hash(parts);
        waiting.ids().count().hash(parts);
        for (group, wait) in waiting.ids().zip(waiting.values()) {
            let StartWait { stage, told, timer, over } = wait;
            (group, stage, told, timer.is_some(), over).hash(parts);
        }
        for set in group_sets.iter() {
            let GroupSetWorld { reached, ready, timer } = set;
            (reached, ready, timer.is_some()).hash(parts);
        }
        let rebase_start =
            |run: RunningPackage| RunningPackage { since: canonical::rebase_time(*now, run.since), ..run };
        running.iter().map(|run| run.map(rebase_start)).collect::<Vec<_>>().hash(parts);
        if !replication.is_empty() {
            replication.hash(parts);
        }
        parts.end_chunk();
        (files, checkpoints, packages, services).hash(parts);
        parts.end_chunk();
    }

    /// Encodes the state of each resource, and returns when each entered it.
    fn encode_resources(&self, world: &World, parts: &mut StateChunkWriter) -> Vec<StateEntryTime> {
        let mut ages = Vec::with_capacity(world.resources.len());
        for (number, resource) in world.resources.ids().enumerate() {
            let state = canonical::normalized_resource(self.estate, world, resource, |resource| {
                self.health_check_periods[resource]
            });
            let is_online = state.state == ResourceState::Online;
            let is_only_poll_phase =
                is_online && canonical::are_health_checks_on_schedule(self.estate, world, resource);
            ages.push(StateEntryTime {
                entered_at: state.since,
                affects_only_health_checks: is_only_poll_phase,
            });
            parts.write_resource(&state);
            parts.end_chunk_if_full(number + 1 == world.resources.len(), number);
        }
        ages
    }

    /// Serializes the past events of a simulation state: membership losses, owner changes and restarts, then
    /// which resources entered their states at the same time, and those times.
    fn encode_history(
        &self,
        world: &World,
        past: HistoryInclusion,
        ages: &[StateEntryTime],
        parts: &mut StateChunkWriter,
    ) {
        let (mut failovers, mut restarts) = (world.failovers.clone(), world.restarts.clone());
        if past == HistoryInclusion::Omitted {
            failovers.ids().collect::<Vec<_>>().hash(parts);
            failovers = SparseIdMap::default();
        }
        canonical::normalize_failovers_and_restarts(self.estate, world.now, &mut failovers, &mut restarts);
        parts.write_with_separate_times(|parts| (failovers, restarts).hash(parts));
        for (node, state) in world.nodes.pairs().filter(|(_, node)| !node.losses.is_empty()) {
            let counting = canonical::normalized_node(state, world.now).losses;
            if past == HistoryInclusion::Omitted || !counting.is_empty() {
                (node, (past == HistoryInclusion::Included).then_some(counting)).hash(parts);
            }
        }
        parts.end_chunk();
        let mut times: Vec<SimTime> = Vec::new();
        let mut last = 0;
        for (number, age) in ages.iter().enumerate() {
            let since = if past == HistoryInclusion::Omitted && age.affects_only_health_checks {
                NOW
            } else {
                age.entered_at
            };
            if times.get(last) != Some(&since) {
                last = times.iter().position(|time| *time == since).unwrap_or_else(|| {
                    times.push(since);
                    times.len() - 1
                });
            }
            parts.write_varint(last as u64);
            parts.end_chunk_if_full(number + 1 == ages.len(), number);
        }
        times.hash(parts);
        parts.end_chunk();
    }
}

/// The time at which a resource entered its state.
#[derive(Debug, Clone, Copy)]
struct StateEntryTime {
    entered_at: SimTime,
    /// Whether the time at which the resource entered its state matters only because it sets the times of the
    /// resource's health checks.
    affects_only_health_checks: bool,
}

/// Serializes the scheduled events in order, and then their times as a separate chunk of bytes.
fn encode_queue(world: &World, parts: &mut StateChunkWriter) {
    let due = world.queue.find(|_| true);
    due.iter().for_each(|(_, event)| event.hash(parts));
    parts.end_chunk();
    due.iter().for_each(|(at, _)| canonical::rebase_time(world.now, *at).hash(parts));
    parts.end_chunk();
}

impl Encoded {
    /// Returns the memory used by the encoded state, in bytes.
    pub(super) fn memory_bytes(&self) -> usize {
        self.bytes.capacity() + self.chunk_end_offsets.capacity() * size_of::<u32>()
    }

    /// Appends `part` to the serialized simulation state as one more chunk, so that otherwise equal states
    /// can be told apart by it.
    pub(crate) fn add(&mut self, part: &impl Hash) {
        let mut parts = StateChunkWriter { encoded_state: std::mem::take(self), collected_times: None };
        part.hash(&mut parts);
        parts.end_chunk();
        *self = parts.encoded_state;
    }

    /// Iterates over the byte strings that make up the encoded state.
    pub(crate) fn parts(&self) -> impl Iterator<Item = &[u8]> {
        let starts = std::iter::once(0).chain(self.chunk_end_offsets.iter().copied());
        starts.zip(&self.chunk_end_offsets).map(|(start, end)| &self.bytes[start as usize..*end as usize])
    }
}

/// A `Hasher` that keeps all bytes instead of hashing them, so that `Hash` serves as a serializer.
#[derive(Default)]
struct StateChunkWriter {
    encoded_state: Encoded,
    /// The distinct timestamps serialized so far; `None` unless timestamps are being moved to a chunk of
    /// bytes of their own.
    collected_times: Option<Vec<i64>>,
}

impl StateChunkWriter {
    /// Serializes a value as two chunks of bytes: the value with its timestamps replaced by indexes, and then
    /// the timestamps.
    fn write_with_separate_times(&mut self, write: impl FnOnce(&mut StateChunkWriter)) {
        self.collected_times = Some(Vec::new());
        write(self);
        self.end_chunk();
        self.collected_times.take().hash(self);
        self.end_chunk();
    }

    /// Ends the chunk of bytes that is being written, so that further bytes of the serialized state begin a
    /// new one.
    fn end_chunk(&mut self) {
        self.encoded_state
            .chunk_end_offsets
            .push(u32::try_from(self.encoded_state.bytes.len()).expect("a world has less than 4 GB"));
    }

    /// Ends the current chunk of bytes after every [`ITEMS_PER_CHUNK`] roles or resources, and after the
    /// last.
    fn end_chunk_if_full(&mut self, is_last: bool, number: usize) {
        if is_last || number % ITEMS_PER_CHUNK == ITEMS_PER_CHUNK - 1 {
            self.end_chunk();
        }
    }

    /// Encodes a resource compactly, without the time at which it entered its state. Most take only a few
    /// flag bits.
    fn write_resource(&mut self, resource: &ResourceWorld) {
        let ResourceWorld {
            state,
            wanted,
            since,
            broken,
            stalled,
            diagnostics,
            faults,
            maintenance,
            own_monitor,
            deadlocked,
            going_down,
            parked,
            held,
            seized,
            retried,
            timer,
            is_looping,
        } = *resource;
        let (has_uniform_times, has_no_faults) =
            (diagnostics.all_times_equal(since), faults == Faults::default());
        let has_results = diagnostics != diagnostics.without_results();
        let flags = [
            is_looping,
            wanted,
            broken,
            stalled,
            own_monitor,
            deadlocked,
            going_down,
            parked,
            held,
            seized,
            retried,
            timer.is_some(),
            diagnostics.hung,
            has_uniform_times,
            has_no_faults,
            has_results,
        ];
        let bits = flags.iter().fold(0_u64, |bits, flag| bits << 1 | u64::from(*flag));
        self.write_varint(bits << 6 | (maintenance as u64) << 3 | state as u64);
        if has_results {
            let mut results = diagnostics;
            if has_uniform_times {
                results.map_times(|_| NOW);
            }
            results.hash(self);
        }
        if !has_no_faults {
            faults.hash(self);
        }
    }

    /// Appends a number as a varint: seven bits per byte, with the highest bit clear in the last.
    fn write_varint(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.encoded_state.bytes.push(number as u8 | 0x80);
            number >>= 7;
        }
        self.encoded_state.bytes.push(number as u8);
    }
}

impl Hasher for StateChunkWriter {
    fn finish(&self) -> u64 {
        unreachable!("bytes are compared, never a hash")
    }

    fn write(&mut self, bytes: &[u8]) {
        self.encoded_state.bytes.extend_from_slice(bytes);
    }

    fn write_u8(&mut self, number: u8) {
        self.encoded_state.bytes.push(number);
    }

    fn write_u16(&mut self, number: u16) {
        self.write_varint(number.into());
    }

    fn write_u32(&mut self, number: u32) {
        self.write_varint(number.into());
    }

    fn write_u64(&mut self, number: u64) {
        self.write_varint(number);
    }

    /// Encodes a [`SimTime`] relative to [`NOW`], which most times are close to.
    fn write_i64(&mut self, moment: i64) {
        if let Some(times) = &mut self.collected_times {
            let known = times.iter().position(|time| *time == moment);
            let number = known.unwrap_or_else(|| {
                times.push(moment);
                times.len() - 1
            });
            return self.write_varint(number as u64);
        }
        let away = moment.wrapping_sub(NOW.0 as i64);
        self.write_varint((away << 1 ^ away >> 63) as u64);
    }

    fn write_usize(&mut self, number: usize) {
        self.write_varint(number as u64);
    }

    fn write_isize(&mut self, number: isize) {
        self.write_varint(number as u64);
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn hashed_bytes(number: &impl Hash) -> Vec<u8> {
        let mut parts = StateChunkWriter::default();
        number.hash(&mut parts);
        parts.encoded_state.bytes
    }

    #[test]
    fn moments_near_now_are_short_and_all_are_different() {
        let moments =
            [0, 1, NOW.0 - (1 << 39), NOW.0 - 1, NOW.0, NOW.0 + 1, u64::MAX - 1, u64::MAX].map(SimTime);
        let encoded: Vec<Vec<u8>> = moments.iter().map(hashed_bytes).collect();
        let mut distinct = encoded.clone();
        distinct.sort();
        distinct.dedup();
        assert_eq!(distinct.len(), moments.len(), "{encoded:?}");
        assert_eq!((encoded[3].len(), encoded[4].len(), encoded[5].len()), (1, 1, 1));
    }

    #[test]
    fn separating_times_leaves_equal_structure() {
        let of = |moments: [u64; 3]| {
            let mut parts = StateChunkWriter::default();
            parts.write_with_separate_times(|parts| moments.map(SimTime).hash(parts));
            parts.encoded_state.parts().map(<[u8]>::to_vec).collect::<Vec<_>>()
        };
        let (one, other, third) = (of([5, 7, 5]), of([1, 2, 1]), of([5, 7, 7]));
        assert_eq!(one[0], other[0]);
        assert_ne!(one[1], other[1]);
        assert_ne!(one[0], third[0]);
    }

    #[test]
    fn different_splits_encode_differently() {
        let of = |parts: &[&[u16]]| {
            let mut all = Encoded::default();
            parts.iter().for_each(|part| all.add(part));
            all
        };
        assert_ne!(of(&[&[1, 2], &[3]]), of(&[&[1], &[2, 3]]));
        assert_eq!(of(&[&[1], &[2]]).parts().count(), 2);
    }
}
