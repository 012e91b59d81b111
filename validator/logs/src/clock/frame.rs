//! A clock, and the records that have been put on it.

use std::collections::BTreeSet;

use super::landmark::{Agreement, Landmark, Name};
use super::reading::{Basis, Reading};
use super::seasons::{Shifts, may_change_season};
use super::source::{Offset, Source};
use super::{Clock, ClockShift, LogTimeZone, MINUTE_MS, Period};
use crate::observation::Observation;

/// The longest delay of a report that still helps to compare clocks. Time zones can be 15 minutes apart.
const MAX_DELAY_MS: i64 = 840_000;
/// The limit on the landmarks that are compared on each side of a moment. It bounds the work for any input.
const MAX_NEARBY_LANDMARKS: usize = 32;
/// The limit on the time zones that are remembered.
const MAX_ZONES: usize = 8;

/// A shift is the number of minutes by which some times are ahead of the frame's clock.
pub(super) struct Frame {
    clock: Clock,
    pub(super) has_dates: bool,
    /// The offset of the frame's own clock.
    pub(super) offset: Option<Offset>,
    /// The offset of local time that the user or cluster.log states.
    pub(super) local_offset: Option<i64>,
    /// The time zone and the shift of the sources so far.
    shifts: Vec<(LogTimeZone, i64)>,
    pub(super) period: Period,
    landmarks: BTreeSet<Landmark>,
    roles: BTreeSet<Name>,
    pub(super) has_nameless_changes: bool,
    /// The records of each source. They are joined once, because a growing list would take twice the memory.
    records: Vec<Vec<Observation>>,
}

impl Frame {
    /// Creates a frame with the clock of a source.
    pub(super) fn new(source: Source, local_offset: Option<i64>) -> Frame {
        let mut frame = Frame {
            clock: Clock {
                zone: source.zone,
                file_index: source.file_index,
                host: source.host.clone(),
                utc_offset_minutes: None,
            },
            has_dates: source.has_dates,
            offset: source.offset,
            local_offset,
            shifts: Vec::new(),
            period: source.datings[0].period,
            landmarks: BTreeSet::new(),
            roles: BTreeSet::new(),
            has_nameless_changes: false,
            records: Vec::new(),
        };
        frame.add(source, Reading { dating: 0, shift: 0, basis: Basis::Stated });
        frame
    }

    pub(super) fn clock(&self) -> Clock {
        let offset = self.offset.filter(|offset| offset.is_constant);
        Clock { utc_offset_minutes: offset.map(|offset| offset.minutes), ..self.clock.clone() }
    }

    pub(super) fn shifts_of(&self, zone: LogTimeZone) -> impl Iterator<Item = i64> {
        self.shifts.iter().filter(move |(known, _)| *known == zone).map(|(_, shift)| *shift)
    }

    /// Returns how well a landmark of another source agrees with those at its moment, if there are any.
    pub(super) fn agreement(&self, landmark: &Landmark, shift: i64) -> Option<Agreement> {
        let mut shifted = *landmark;
        shifted.time -= shift * MINUTE_MS;
        let [start, now, end] =
            [-MAX_DELAY_MS, 0, MAX_DELAY_MS].map(|delay| Landmark::first_at(shifted.time + delay));
        let earlier = self.landmarks.range(start..now).rev().take(MAX_NEARBY_LANDMARKS);
        let later = self.landmarks.range(now..end).take(MAX_NEARBY_LANDMARKS);
        let near = earlier.chain(later);
        let is_contradicted =
            near.clone().filter_map(|other| shifted.has_direction_of(other)).max() == Some(false);
        if is_contradicted { None } else { near.filter_map(|other| shifted.agreement(other)).max() }
    }

    /// Whether the logs so far reach over the moment of a landmark.
    pub(super) fn covers(&self, landmark: &Landmark, shift: i64) -> bool {
        self.period.distance(Period::at(landmark.time - shift * MINUTE_MS)) == 0
    }

    pub(super) fn knows_role_of(&self, landmark: &Landmark) -> bool {
        landmark.role.is_some_and(|role| self.roles.contains(&role))
    }

    /// Puts a source on the clock, and returns by how much its times had to be changed.
    pub(super) fn add(&mut self, mut source: Source, reading: Reading) -> Option<ClockShift> {
        let dating = source.datings.swap_remove(reading.dating);
        let are_constant =
            [source.offset, self.offset].iter().all(|offset| offset.is_some_and(|one| one.is_constant));
        let shifts = if are_constant {
            Shifts::constant(reading.shift)
        } else {
            Shifts::find(&dating.landmarks, reading.shift, self)
        };
        for mut landmark in dating.landmarks {
            landmark.time = shifts.convert(landmark.time);
            self.roles.extend(landmark.role);
            self.has_nameless_changes |= landmark.is_nameless_change();
            self.landmarks.insert(landmark);
        }
        self.period = self.period.join(Period {
            start: shifts.convert(dating.period.start),
            end: shifts.convert(dating.period.end),
        });
        if let (None, Some(own)) = (self.offset, source.offset) {
            let is_constant = own.is_constant && !may_change_season(self.period);
            self.offset = Some(Offset { minutes: own.minutes - reading.shift, is_constant });
        }
        let known = (source.zone, reading.shift);
        if !self.shifts.contains(&known) && self.shifts_of(source.zone).count() < MAX_ZONES {
            self.shifts.push(known);
        }
        let shift = ClockShift {
            file_index: source.file_index,
            reference_file_index: self.clock.file_index,
            minutes: reading.shift,
            is_inferred: reading.basis != Basis::Stated,
        };
        self.records.push(source.into_records(dating.format, |time| shifts.convert(time)));
        (shift.minutes != 0).then_some(shift)
    }

    pub(super) fn into_records(self) -> Vec<Observation> {
        let mut all = Vec::with_capacity(self.records.iter().map(Vec::len).sum());
        all.extend(
            self.records.into_iter().flatten().map(|record| Observation { clock: self.clock.zone, ..record }),
        );
        all.sort_by_cached_key(|record| (record.millis(), record.file_index));
        all
    }
}
