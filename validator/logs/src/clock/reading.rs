//! Chooses how the times of a source are read: by what the logs state, and else by where they meet.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::frame::Frame;
use super::landmark::{Agreement, Landmark};
use super::seasons::SUMMER_MINUTES;
use super::source::{Offset, Source};
use super::{ClockDoubt, DAY_MS, LogTimeZone, Period};
use crate::incident::MAX_RECORD_GAP_MS;

/// The offsets of time zones that are no whole hours, in minutes.
const ODD_OFFSETS: [i64; 9] = [-210, -150, 210, 270, 330, 345, 390, 570, 630];
/// The distance within which two logs count as being about the same days.
const MAX_DISTANCE_MS: i64 = 7 * DAY_MS;
/// The limit on the landmarks by which a source is tried.
const MAX_TRIED_LANDMARKS: usize = 1_000;

/// One way to read the times of a source.
#[derive(Debug, Clone, Copy)]
pub(super) struct Reading {
    /// The position among the datings of the source.
    pub(super) dating: usize,
    /// The minutes by which the source is ahead of the frame.
    pub(super) shift: i64,
    pub(super) basis: Basis,
}

/// The reason to consider a shift, the best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Basis {
    /// Both offsets are known.
    Stated,
    /// The source has UTC, or the local time of another log.
    Usual,
    /// Daylight saving time may have begun or ended, or nothing is known at all.
    Possible,
    /// The source would have a time zone that no other log has.
    Unusual,
}

pub(super) enum Choice {
    /// The source meets the frame best in this reading.
    Met(Reading),
    /// This reading is the likeliest, and nothing counts twice in it.
    Assumed(Reading, Vec<ClockDoubt>),
    /// The source meets the frame equally well in two readings.
    Tied(ClockDoubt),
}

/// The landmarks of a source, by what the frame has at their moments.
#[derive(Default)]
struct Fit {
    same_changes: usize,
    same_nodes: usize,
    late_reports: usize,
    /// All that meet something.
    met: usize,
    /// The incidents among those that meet.
    moments: usize,
    /// Those at which the frame's logs were running, and have nothing.
    missed: usize,
    /// Those among the missed that are changes of a role that the frame knows.
    missed_changes: usize,
}

impl Fit {
    fn of(landmarks: &[&Landmark], shift: i64, frame: &Frame) -> Fit {
        let mut fit = Fit::default();
        let mut last_met: Option<i64> = None;
        for landmark in landmarks {
            match frame.agreement(landmark, shift) {
                Some(agreement) => {
                    fit.met += 1;
                    if agreement != Agreement::LateReport {
                        let previous = last_met.replace(landmark.time);
                        fit.moments += usize::from(
                            previous.is_none_or(|time| (time - landmark.time).abs() > MAX_RECORD_GAP_MS),
                        );
                    }
                    fit.same_changes += usize::from(agreement == Agreement::Change);
                    fit.same_nodes += usize::from(agreement == Agreement::Node);
                    fit.late_reports += usize::from(agreement == Agreement::LateReport);
                }
                None if !landmark.may_be_alone && frame.covers(landmark, shift) => {
                    fit.missed += 1;
                    fit.missed_changes += usize::from(landmark.is_change() && frame.knows_role_of(landmark));
                }
                None => {}
            }
        }
        fit
    }

    /// Whether the meetings are more than chance. The less speaks for a shift, the more that takes.
    fn is_convincing(&self, basis: Basis) -> bool {
        let shares_changes = self.same_changes > 0 && self.met > self.missed_changes;
        let mostly_meets = self.met > self.missed;
        match basis {
            Basis::Stated | Basis::Usual => self.met > 0,
            Basis::Possible => shares_changes || mostly_meets,
            Basis::Unusual => shares_changes || (mostly_meets && self.moments > 1),
        }
    }

    /// Events can be whole hours apart by chance, so an expected shift yields only to a much better fit.
    fn score(&self, basis: Basis) -> usize {
        let weight = match basis {
            Basis::Stated => 6,
            Basis::Usual if self.missed_changes == 0 => 3,
            Basis::Usual | Basis::Possible | Basis::Unusual => 2,
        };
        let support = self.met + self.same_nodes + 3 * self.late_reports + 4 * self.same_changes;
        weight * support.saturating_sub(2 * self.missed_changes)
    }
}

/// A reading in which the source meets the frame.
struct Candidate {
    reading: Reading,
    fit: Fit,
}

impl Candidate {
    fn score(&self) -> usize {
        self.fit.score(self.reading.basis)
    }

    fn is_convincing(&self) -> bool {
        self.fit.is_convincing(self.reading.basis)
    }

    fn shared_changes(&self) -> usize {
        self.fit.same_changes + self.fit.late_reports
    }

    /// Whether a shift that nothing else suggests rests on a single event.
    fn may_be_chance(&self) -> bool {
        self.reading.basis > Basis::Usual && self.fit.moments <= 1
    }

    /// Whether this reading leaves no reasonable doubt in favor of a worse one.
    fn rules_out(&self, other: &Candidate) -> bool {
        if other.reading.basis < self.reading.basis
            && other.shared_changes() > 0
            && other.fit.missed_changes == 0
        {
            // The other is what one expects, and nothing speaks against it.
            return self.shared_changes() > 2 * other.shared_changes();
        }
        // One late report proves little, because it fits any takeover of some minutes before.
        let margin = usize::from(self.fit.same_changes <= other.fit.same_changes);
        let explains_more = self.shared_changes() > other.shared_changes() + margin
            || self.fit.missed_changes < other.fit.missed_changes;
        let is_stated = self.reading.basis == Basis::Stated && other.reading.basis != Basis::Stated;
        let is_as_good = self.shared_changes() >= other.shared_changes()
            && self.fit.same_changes >= other.fit.same_changes;
        let has_only_late_reports = self.fit.same_changes == 0 && other.fit.late_reports > 0;
        let is_likelier = self.reading.basis < other.reading.basis && is_as_good && !has_only_late_reports;
        is_stated || is_likelier || explains_more || self.score() > 2 * other.score()
    }
}

/// Chooses the reading of a source; `None` if nothing relates its times to the frame.
pub(super) fn choose(source: &Source, frame: &Frame) -> Option<Choice> {
    if source.has_dates != frame.has_dates {
        return None;
    }
    let shifts = possible_shifts(source, frame);
    let mut candidates = Vec::new();
    for (dating, dated) in source.datings.iter().enumerate() {
        let is_near = |one: &&Landmark| frame.period.distance(Period::at(one.time)) <= 2 * DAY_MS;
        let landmarks =
            Vec::from_iter(dated.landmarks.iter().rev().filter(is_near).take(MAX_TRIED_LANDMARKS));
        for &(shift, basis) in &shifts {
            let fit = Fit::of(&landmarks, shift, frame);
            if fit.met > 0 {
                candidates.push(Candidate { reading: Reading { dating, shift, basis }, fit });
            }
        }
    }
    candidates.sort_by_key(|one| (Reverse(one.score()), one.reading.basis));

    let Some(best) = candidates.iter().position(Candidate::is_convincing) else {
        if candidates.iter().any(|one| one.shared_changes() > 0 && one.score() > 0) {
            return Some(Choice::Tied(ClockDoubt::FitsTwoOffsets));
        }
        return assume(source, frame, &shifts, candidates.iter().any(|one| one.fit.same_nodes > 0));
    };
    let best = candidates.remove(best);
    // A change without the name of its server fits a move in either direction.
    let is_nameless =
        frame.has_nameless_changes || source.datings[0].landmarks.iter().any(Landmark::is_nameless_change);
    let has_equal = candidates.iter().any(|one| one.shared_changes() >= best.shared_changes().max(1));
    let is_shaky = is_nameless && has_equal && best.reading.basis != Basis::Stated && best.fit.moments <= 1;
    let mut rivals = candidates.iter().filter(|one| one.is_convincing() || one.shared_changes() > 0);
    Some(match rivals.find(|rival| !best.rules_out(rival)) {
        Some(rival) if rival.reading.dating == best.reading.dating => {
            Choice::Tied(ClockDoubt::FitsTwoOffsets)
        }
        Some(_) => Choice::Tied(ClockDoubt::FitsTwoDates),
        None if best.may_be_chance() || is_shaky => {
            Choice::Assumed(best.reading, vec![ClockDoubt::OneSharedEvent])
        }
        None => Choice::Met(best.reading),
    })
}

fn assume(
    source: &Source,
    frame: &Frame,
    shifts: &[(i64, Basis)],
    may_fit_elsewhere: bool,
) -> Option<Choice> {
    let mut expected = shifts.iter().filter(|(_, basis)| *basis <= Basis::Usual);
    let &(shift, basis) = expected.next()?;
    let mut doubts = Vec::new();
    let may_be_local =
        source.zone == LogTimeZone::Unknown && frame.shifts_of(LogTimeZone::Local).next().is_none();
    let has_own_changes =
        basis != Basis::Stated && source.datings[0].landmarks.iter().any(Landmark::is_change);
    if expected.next().is_some() || may_fit_elsewhere || may_be_local || has_own_changes {
        let is_local = source.zone == LogTimeZone::Local
            || frame.shifts_of(LogTimeZone::Local).any(|local| local == shift);
        doubts.push(ClockDoubt::Zone(if is_local { LogTimeZone::Local } else { LogTimeZone::Utc }));
    }
    let is_near = |dating: &usize| source.datings[*dating].period.distance(frame.period) <= MAX_DISTANCE_MS;
    let dating = match Vec::from_iter((0..source.datings.len()).filter(is_near))[..] {
        [only] => only,
        _ => {
            doubts.extend(source.date_doubt());
            0
        }
    };
    Some(Choice::Assumed(Reading { dating, shift, basis }, doubts))
}

/// Lists the shifts that a source may have, each once and with its best basis.
fn possible_shifts(source: &Source, frame: &Frame) -> Vec<(i64, Basis)> {
    if let (Some(own), Some(clock)) = (source.offset, frame.offset) {
        let shift = own.minutes - clock.minutes;
        let mut shifts = vec![(shift, Basis::Stated)];
        if !(own.is_constant && clock.is_constant) {
            shifts.extend(other_seasons(shift));
        }
        return shifts;
    }
    let usual = usual_shifts(source, frame);
    let otherwise = if usual.is_empty() { Basis::Possible } else { Basis::Unusual };
    let mut shifts = Vec::from_iter(usual.iter().map(|shift| (*shift, Basis::Usual)));
    if let Some(clock) = frame.offset
        && !clock.is_constant
        && source.zone == LogTimeZone::Unknown
    {
        shifts.extend(other_seasons(-clock.minutes));
    }
    if source.has_dates {
        let differences = offsets(source.offset)
            .into_iter()
            .flat_map(|own| offsets(frame.offset).into_iter().map(move |clock| own - clock));
        shifts.extend(differences.map(|shift| (shift, otherwise)));
    }
    let mut seen = BTreeSet::new();
    shifts.retain(|(shift, _)| seen.insert(*shift));
    shifts
}

fn other_seasons(shift: i64) -> [(i64, Basis); 2] {
    [(shift - SUMMER_MINUTES, Basis::Possible), (shift + SUMMER_MINUTES, Basis::Possible)]
}

/// Returns a known offset, or else those of all time zones.
fn offsets(known: Option<Offset>) -> Vec<i64> {
    match known {
        Some(offset) => vec![offset.minutes],
        None => (-12..=14).map(|hours| hours * 60).chain(ODD_OFFSETS).collect(),
    }
}

/// Lists the shifts that a source has if all servers are in the time zones seen so far, the likeliest first.
fn usual_shifts(source: &Source, frame: &Frame) -> Vec<i64> {
    let mut local = Vec::from_iter(frame.shifts_of(LogTimeZone::Local));
    let utc = match frame.offset {
        Some(offset) => Some(-offset.minutes),
        None => local.first().zip(frame.local_offset).map(|(shift, offset)| shift - offset),
    };
    if local.is_empty() {
        local.extend(utc.zip(frame.local_offset).map(|(shift, offset)| shift + offset));
    }
    let alike = frame.shifts_of(LogTimeZone::Unknown);
    match (source.zone, utc) {
        (LogTimeZone::Local, _) => local,
        (LogTimeZone::Utc, _) => Vec::from_iter(utc),
        (LogTimeZone::Unknown, Some(utc)) => alike.chain([utc]).chain(local).collect(),
        (LogTimeZone::Unknown, None) => alike.collect(),
    }
}
