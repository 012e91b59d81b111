//! Selects the evidence that is about the failed node, and about the time before its failure.

use super::clue::Scope;
use super::duration::{self, Edge};
use super::{Clue, Load, MAX_LEAD_MS, Measure, Measurement, Measurements, Reason, Sample};
use crate::cause::Cause;
use crate::clock::UtcOffsets;
use crate::history::{MAX_STALL_MS, Step};
use crate::incident::{Incident, SIMULTANEITY_WINDOW_MS};
use crate::observation::{Observation, between};
use crate::signs::Mark;
use crate::timestamp::{DateFormat, Timestamp};
use crate::writers::{Writer, Writers};

/// The time before a failure for which samples are shown.
const TREND_MS: i64 = 600_000;
/// The time within which a server that is not frozen logs the end of its lease.
const PROMPT_REPORT_MS: i64 = 15_000;
/// The time within which a dump states its reason.
const DUMP_HEADING_MS: i64 = 5_000;

/// All that can give a reason to the incidents of one timeline.
pub(crate) struct Evidence<'a> {
    /// The records that have a [`Mark`], oldest first.
    pub(crate) records: &'a [Observation],
    pub(crate) measurements: &'a Measurements,
    pub(crate) offsets: &'a UtcOffsets,
    pub(crate) writers: &'a Writers,
}

/// The place and the time of a failure.
pub(super) struct Failure<'a> {
    evidence: &'a Evidence<'a>,
    /// The records in which the failed node tells of it.
    reports: Vec<Observation>,
    pub(super) victim: Writer,
    first_sign: Observation,
    onset_ms: i64,
    utc_offset_ms: Option<i64>,
}

/// Whether only the node that fails writes such a record.
fn is_own_report(record: &Observation) -> bool {
    matches!(record.cause(), Some(Cause::LeaseExpired | Cause::HealthCheckTimeout | Cause::SqlUnhealthy))
        || matches!(record.step, Some(Step::Leaves(_)))
}

impl Evidence<'_> {
    pub(super) fn failure_of(&self, incident: &Incident) -> Option<Failure<'_>> {
        // A secondary may have been cut off long before its primary failed.
        let earliest = incident.sort_time_ms() - TREND_MS;
        let first_sign = incident.timeline.iter().skip_while(|one| one.millis() < earliest).find(|one| {
            one.evidence.begins_incident() || matches!(one.step, Some(Step::TakesOver | Step::Moves))
        })?;
        let mut victim = Writer { node: incident.node.clone(), server: None };
        // A node that loses its partner, and so its quorum, reports an expired lease too.
        let must_be_named = incident.cause == Cause::HeartbeatsLost;
        let mut reports = Vec::new();
        for record in incident.timeline.iter().filter(|one| is_own_report(one)) {
            let writer = self.writers.of_record(record);
            if writer.is_on_node_of(&victim).unwrap_or(!must_be_named) {
                victim =
                    Writer { node: victim.node.or(writer.node), server: victim.server.or(writer.server) };
                reports.push(record.clone());
            }
        }
        let mut failure = Failure {
            evidence: self,
            reports,
            victim,
            first_sign: first_sign.clone(),
            onset_ms: first_sign.millis(),
            utc_offset_ms: self.offsets.at(first_sign.millis()),
        };
        if let Some(end) = failure.end_of_lease().filter(|end| failure.onset_ms - end > PROMPT_REPORT_MS) {
            failure.onset_ms = end;
        }
        Some(failure)
    }
}

impl Failure<'_> {
    fn has_written_file(&self, file_index: usize) -> bool {
        self.is_victim(self.evidence.writers.of_file(file_index), file_index, Scope::Process)
    }

    /// Returns the time at which the lease ended. A frozen server logs that minutes later.
    fn end_of_lease(&self) -> Option<i64> {
        let reported = self.reports.iter().find(|one| one.is_from_sql_server)?.millis();
        self.measurements(reported - PROMPT_REPORT_MS, reported + PROMPT_REPORT_MS).find_map(|(time, one)| {
            let Measure::LeaseEnded { ago_ms } = one.measure else { return None };
            (i64::from(ago_ms) <= MAX_STALL_MS).then_some(time - i64::from(ago_ms))
        })
    }

    /// Lists the measurements of the failed instance, each with its time on the clock of the incident.
    fn measurements(&self, start: i64, end: i64) -> impl Iterator<Item = (i64, &Measurement)> {
        self.utc_offset_ms.into_iter().flat_map(move |offset| {
            let near =
                between(&self.evidence.measurements.all, start - offset..=end - offset, |one| one.utc_ms);
            let own = near.iter().filter(|one| self.has_written_file(one.file_index));
            own.map(move |one| (one.utc_ms + offset, one))
        })
    }

    fn is_victim(&self, writer: &Writer, file_index: usize, scope: Scope) -> bool {
        let is_same_instance = writer.server.zip(self.victim.server).map(|(one, other)| one == other);
        if is_same_instance == Some(false) && !matches!(scope, Scope::Machine | Scope::Storage) {
            return false;
        }
        let has_reported = || self.reports.iter().any(|one| one.file_index == file_index);
        writer.is_on_node_of(&self.victim).or(is_same_instance).unwrap_or_else(has_reported)
    }

    fn has_written(&self, record: &Observation, scope: Scope) -> bool {
        self.is_victim(&self.evidence.writers.of_record(record), record.file_index, scope)
    }

    fn records(&self, start: i64, end: i64) -> &[Observation] {
        between(self.evidence.records, start..=end, Observation::millis)
    }

    fn lead(&self, time: i64) -> i64 {
        (self.onset_ms - time).max(0)
    }

    /// Lists the reasons that single messages and events show.
    pub(super) fn logged_reasons(&self, reach_ms: i64) -> Vec<Reason> {
        let recent_ms = self.onset_ms - MAX_LEAD_MS;
        // Each search is limited, and the hour before must not crowd out the last minutes.
        let mut edges = self.edges(self.onset_ms - MAX_STALL_MS, recent_ms - 1);
        edges.extend(self.edges(recent_ms, self.onset_ms + MAX_STALL_MS));
        let mut reasons = duration::find_reasons(edges, self.onset_ms, reach_ms);
        for dump in reasons.iter_mut().filter(|one| one.clue == Clue::Dump) {
            dump.dump_title = self.dump_title(&dump.observation);
        }
        reasons
    }

    fn edges(&self, start: i64, end: i64) -> Vec<Edge> {
        let mut edges = Vec::new();
        for record in self.records(start, end) {
            if let Some(mark @ (Mark::Clue(clue) | Mark::End(clue))) = record.mark
                && self.has_written(record, clue.scope())
            {
                edges.push(Edge { clue, is_end: mark == Mark::End(clue), record: record.clone() });
            }
        }
        for (time, measurement) in self.measurements(start, end) {
            if let Measure::Clue(clue) | Measure::End(clue) = measurement.measure {
                let is_end = measurement.measure == Measure::End(clue);
                edges.push(Edge { clue, is_end, record: self.observe(measurement, time) });
            }
        }
        edges
    }

    fn dump_title(&self, dump: &Observation) -> Option<String> {
        let near = self.records(dump.millis(), dump.millis() + DUMP_HEADING_MS).iter();
        let mut titles =
            near.filter(|one| one.mark == Some(Mark::DumpTitle) && one.file_index == dump.file_index);
        titles.find_map(|one| Some(one.text.strip_prefix('*')?.split('*').next()?.trim().to_owned()))
    }

    fn observe(&self, measurement: &Measurement, time: i64) -> Observation {
        Observation {
            sort_time_ms: Some(time),
            clock: self.first_sign.clock,
            logging_node: self.victim.node.clone(),
            ..Observation::of_measurement(measurement)
        }
    }

    /// Lists the samples of the last minutes by meter and time, each once.
    pub(super) fn samples(&self) -> Vec<Sample> {
        let period = self.onset_ms - TREND_MS..=self.onset_ms;
        let mut samples = Vec::new();
        for (time, measurement) in self.measurements(*period.start(), *period.end()) {
            if let Measure::Load(load) = measurement.measure {
                samples.push(Sample {
                    load,
                    lead_ms: self.lead(time),
                    observation: self.observe(measurement, time),
                });
            }
        }
        let last_report = self.reports.last().unwrap_or(&self.first_sign).millis();
        for row in self.records(self.onset_ms - SIMULTANEITY_WINDOW_MS, last_report + MAX_LEAD_MS) {
            let Some((stated, load)) = Load::parse_counters(&row.text) else { continue };
            let Some(time) = self.time_of_sample(stated, row) else { continue };
            if period.contains(&time) && self.has_written(row, Scope::Machine) {
                let observation = Observation { sort_time_ms: Some(time), ..row.clone() };
                samples.push(Sample { load, lead_ms: self.lead(time), observation });
            }
        }
        samples.sort_by_key(|one| (one.load.meter, -one.lead_ms));
        samples.dedup_by_key(|one| (one.load.meter, one.lead_ms));
        samples
    }

    /// Puts the time in a row of counters on the clock of the incident. It can be in UTC while its line has
    /// local time, or the reverse.
    fn time_of_sample(&self, stated: Timestamp, row: &Observation) -> Option<i64> {
        const ZONE_STEP_MS: i64 = 1_800_000;
        const MAX_ZONE_STEPS: i64 = 28;
        let mut shifts = vec![row.millis() - row.time?.to_millis(), 0];
        match self.utc_offset_ms {
            Some(offset) => shifts.push(offset),
            None => shifts.extend((-MAX_ZONE_STEPS..=MAX_ZONE_STEPS).map(|steps| steps * ZONE_STEP_MS)),
        }
        let readings = [DateFormat::MonthFirst, DateFormat::DayFirst].into_iter().flat_map(|format| {
            let mut time = stated;
            time.resolve_ambiguous_date(format);
            shifts.iter().map(move |shift| time.to_millis() + shift)
        });
        readings.min_by_key(|time| time.abs_diff(row.millis()))
    }
}
