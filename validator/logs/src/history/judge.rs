//! Finds the cause of a handover in the error log of the old holder.

use super::handover::{Handover, MAX_LAG_MS};
use super::records::{RecordId, Records};
use super::tenure::{MAX_STALL_MS, Tenure};
use super::{Doubt, Outcome, Reason, RoleKind, Step, may_concern};
use crate::cause::Cause::{self, *};
use crate::incident::{MAX_CAUSE_DELAY_MS, MAX_RECORD_GAP_MS};
use crate::observation::Observation;
use crate::signs::CauseEvidence::{EarlyWarning, PossibleCause, ProvenCause};

/// The time within which the Cluster service stops after it has handed its roles over.
const MAX_SERVICE_STOP_MS: i64 = 10_000;
/// The time within which a stop that follows a move counts as the purpose of that move.
const MAX_MAINTENANCE_MS: i64 = 900_000;
/// The default RestartPeriod: a second failure within it moves the role.
const RESTART_PERIOD_MS: i64 = 900_000;

/// The cause of a handover, as far as error logs show it.
#[derive(Debug, Clone)]
pub(super) struct Finding {
    pub(super) cause: Cause,
    pub(super) is_certain: bool,
    /// The record that shows the cause.
    pub(super) sign: RecordId,
    /// The records of other causes that came with it or after it.
    pub(super) consequences: Vec<RecordId>,
    pub(super) doubt: Option<Doubt>,
}

impl Finding {
    fn certain(cause: Cause, sign: RecordId) -> Finding {
        Finding { cause, is_certain: true, sign, consequences: Vec::new(), doubt: None }
    }

    fn probable(cause: Cause, sign: RecordId) -> Finding {
        Finding { is_certain: false, ..Finding::certain(cause, sign) }
    }

    fn followed_by(mut self, record: Option<RecordId>) -> Finding {
        self.consequences.extend(record);
        self
    }
}

/// Finds the cause of a handover. `last_failure` is the time at which the role last restarted for no known
/// reason.
pub(super) fn find_cause(handover: &Handover, records: &Records, last_failure: Option<i64>) -> Finding {
    let unknown = |doubt| Finding {
        doubt: Some(doubt),
        ..Finding::probable(Unknown, handover.notice().unwrap_or(handover.pivot))
    };
    let ending = handover.old.as_ref().map(|old| Ending::new(handover, old, records));
    let mut finding = match &ending {
        Some(ending) => ending.cause(last_failure).unwrap_or_else(|| unknown(Doubt::OldLogSilent)),
        None => unknown(Doubt::OldLogMissing),
    };
    if let Some(order) = handover.notice()
        && is_ordered_by(order, handover, &finding, records)
    {
        finding = Finding::certain(AdminMove, order);
    }
    let is_occasion = finding.cause.is_planned() || records[finding.sign].is_stop_request();
    if is_occasion && let Some(failed) = failed_starts(handover, records) {
        return failed;
    }
    match ending {
        Some(ending) if finding.cause == AdminMove => finding.followed_by(ending.stop_after_move()),
        _ => finding,
    }
}

/// Finds the failed start that kept a clustered instance down after its stop, with the retries that ended alike.
fn failed_starts(handover: &Handover, records: &Records) -> Option<Finding> {
    let old = handover.old.as_ref().filter(|old| old.kind == RoleKind::Instance)?;
    let end = old.end?;
    let next_start = handover.new.as_ref().and_then(|new| new.start);
    let mut failures =
        records.between(records.time(end), records.time(end) + MAX_MAINTENANCE_MS).filter(|(id, one)| {
            one.is_failed_start()
                && one.server == Some(old.server)
                && next_start.is_none_or(|start| *id < start)
        });
    let (sign, first) = failures.next()?;
    let retries = failures.filter(|(_, one)| one.text == first.text).map(|(id, _)| id);
    Some(Finding { consequences: retries.collect(), ..Finding::certain(StartFailed, sign) })
}

/// Whether a record is a user's order that began the handover. A user who fails a group over after its primary
/// has failed did not cause the failure.
fn is_ordered_by(order: RecordId, handover: &Handover, finding: &Finding, records: &Records) -> bool {
    if records[order].cause() != Some(AdminMove) {
        return false;
    }
    let precedes_other_cause = records.elapsed(order, finding.sign) > MAX_CAUSE_DELAY_MS;
    let has_other_cause = !matches!(finding.cause, AdminMove | Unknown);
    let had_primary = handover.end_ms(records).is_none_or(|end| records.time(order) - end <= MAX_LAG_MS);
    precedes_other_cause || (had_primary && !has_other_cause)
}

/// The records of the old holder around the end of its tenure.
struct Ending<'a> {
    handover: &'a Handover,
    old: &'a Tenure,
    records: &'a Records,
    /// The record that ends the tenure, unless it came too late to have a part in the handover.
    end: Option<RecordId>,
    /// The time of that record, or else of the takeover.
    time: i64,
    near: Vec<RecordId>,
}

impl<'a> Ending<'a> {
    fn new(handover: &'a Handover, old: &'a Tenure, records: &'a Records) -> Ending<'a> {
        let (first, last) = handover.span(records);
        let delay = handover
            .end_ms(records)
            .zip(handover.takeover_ms(records))
            .map_or(0, |(end, takeover)| end - takeover);
        let end = old.end.filter(|end| match records[*end].step {
            Some(Step::Leaves(_)) => delay <= MAX_STALL_MS,
            Some(Step::Stops | Step::Starts { .. }) => delay <= MAX_LAG_MS,
            _ => false,
        });
        let time = end.and(handover.end_ms(records)).unwrap_or(last);
        let mut ending = Ending { handover, old, records, end, time, near: Vec::new() };
        ending.near =
            ending.own_records(first.min(time) - MAX_RECORD_GAP_MS, time + MAX_RECORD_GAP_MS).collect();
        ending
    }

    /// Returns the records of the old holder between two times, as far as they are of this tenure and process.
    fn own_records(&self, start: i64, end: i64) -> impl Iterator<Item = RecordId> {
        let is_own = |(id, record): &(RecordId, &Observation)| {
            record.server == Some(self.old.server)
                && self.old.start.is_none_or(|start| *id > start)
                && may_concern(record, &self.old.role)
        };
        let is_over = |id: RecordId, record: &Observation| {
            self.old.end.is_some_and(|end| id >= end)
                && matches!(record.step, Some(Step::TakesOver | Step::Starts { .. }))
        };
        let own = self.records.between(start, end).filter(is_own);
        own.take_while(move |(id, record)| !is_over(*id, record)).map(|(id, _)| id)
    }

    /// Returns the time from the end of the tenure to a record.
    fn offset(&self, id: RecordId) -> i64 {
        self.records.time(id) - self.time
    }

    /// Finds the first record that fits, up to some time after the end.
    fn first(&self, max_offset: i64, fits: impl Fn(&Observation) -> bool) -> Option<RecordId> {
        self.near.iter().copied().find(|id| self.offset(*id) <= max_offset && fits(&self.records[*id]))
    }

    fn may_be_move(&self) -> bool {
        self.handover.outcome == Outcome::Moved && !self.handover.is_recovery(self.records)
    }

    fn reason(&self) -> Option<Reason> {
        match self.records[self.end?].step {
            Some(Step::Leaves(reason)) => Some(reason),
            _ => None,
        }
    }

    /// Whether the old holder wrote a record long after another server had taken over.
    fn is_late(&self, id: RecordId) -> bool {
        self.handover
            .takeover_ms(self.records)
            .is_some_and(|takeover| self.records.time(id) - takeover > MAX_LAG_MS)
    }

    fn cause(&self, last_failure: Option<i64>) -> Option<Finding> {
        let lease = self.first(MAX_CAUSE_DELAY_MS, |one| one.cause() == Some(LeaseExpired));
        let quorum = self.first(MAX_LAG_MS, |one| one.cause() == Some(QuorumLost));
        if let Some(planned) = self.windows_shutdown(lease.into_iter().chain(quorum).min()) {
            return Some(planned);
        }
        let finding = self
            .lost_contact(lease, quorum)
            .or_else(|| self.stop())
            .or_else(|| self.taken_offline(last_failure));
        let disk_error = self.first(0, |one| one.evidence == PossibleCause(StorageLost));
        let stands_alone = |one: &Finding| matches!(one.cause, QuorumLost | SqlStopped | NodeStopped);
        match disk_error {
            Some(error) if !finding.as_ref().is_some_and(stands_alone) => {
                let later =
                    finding.filter(|one| !matches!(one.cause, AdminMove | Unknown)).map(|one| one.sign);
                Some(Finding::probable(StorageLost, error).followed_by(later))
            }
            _ => finding,
        }
    }

    /// At a shutdown the role leaves, the node loses quorum, and only then SQL Server says why it stops.
    fn windows_shutdown(&self, first_trouble: Option<RecordId>) -> Option<Finding> {
        let shutdown = self.first(MAX_RECORD_GAP_MS, Observation::shows_windows_shutdown)?;
        let is_prompt =
            first_trouble.is_none_or(|trouble| self.offset(shutdown) - self.offset(trouble) <= MAX_LAG_MS);
        let has_stalled = self.end.is_none_or(|end| self.is_late(end));
        // A drain at a shutdown takes seconds. A server that went on as a secondary was left by a move.
        let began = first_trouble.map_or(shutdown, |trouble| trouble.min(shutdown));
        let went_on =
            self.old.rejoin.is_some_and(|rejoin| self.offset(began) - self.offset(rejoin) > MAX_LAG_MS);
        (is_prompt && !has_stalled && !went_on).then(|| Finding::certain(NodeStopped, shutdown))
    }

    /// Decides between a stall and a loss of quorum. Either lets the lease expire.
    fn lost_contact(&self, lease: Option<RecordId>, quorum: Option<RecordId>) -> Option<Finding> {
        let stop = self.first(0, |one| one.cause() == Some(SqlStopped));
        let before_stop = |id: &RecordId| stop.is_none_or(|stop| *id < stop);
        match (lease.filter(before_stop), quorum.filter(before_stop)) {
            // A node that stood still finds on waking that the others have removed it.
            (Some(lease), Some(quorum)) if self.is_late(lease.min(quorum)) && lease < quorum => {
                Some(Finding::certain(LeaseExpired, lease).followed_by(Some(quorum)))
            }
            (Some(lease), None) => Some(Finding::certain(LeaseExpired, lease)),
            (None, Some(quorum)) if self.reason() == Some(Reason::Offline) && self.offset(quorum) >= 0 => {
                (self.offset(quorum) <= MAX_SERVICE_STOP_MS).then(|| Finding::probable(NodeStopped, quorum))
            }
            (lease, Some(quorum)) => Some(Finding::probable(QuorumLost, quorum).followed_by(lease)),
            (None, None) => None,
        }
    }

    fn stop(&self) -> Option<Finding> {
        let end = self.end?;
        let stop = self.first(MAX_LAG_MS, |one| one.step == Some(Step::Stops));
        let has_begun = self.first(0, |one| one.evidence == EarlyWarning(SqlStopped)).is_some();
        let by_stop = |stop: RecordId| Some(Finding::certain(self.records[stop].cause()?, stop));
        match self.records[end].step? {
            Step::Starts { after_crash, .. } => after_crash.then(|| Finding::certain(Crashed, end)),
            // The cluster moves an instance by stopping its service.
            Step::Stops if self.old.kind == RoleKind::Instance && self.may_be_move() => {
                by_stop(end).filter(|finding| finding.cause != SqlStopped)
            }
            Step::Stops => by_stop(end),
            Step::Leaves(Reason::Shutdown) => {
                stop.and_then(by_stop).or(Some(Finding::probable(QuorumLost, end)))
            }
            _ if has_begun => stop.and_then(by_stop),
            _ => None,
        }
    }

    /// The cluster takes a role offline in the same way for a move and after a failed health check. It is a
    /// move if nothing speaks for a failure.
    fn taken_offline(&self, last_failure: Option<i64>) -> Option<Finding> {
        if let Some(error) = self.first(MAX_CAUSE_DELAY_MS, |one| one.evidence == ProvenCause(SqlUnhealthy)) {
            return Some(Finding::certain(SqlUnhealthy, error));
        }
        let end = self.end.filter(|end| !matches!(self.records[*end].step, Some(Step::Starts { .. })))?;
        // A timeout of a connection is about the other replica.
        let is_trouble = |one: &Observation| {
            matches!(one.evidence, EarlyWarning(_)) && one.mentioned_names.target_node_or_address.is_none()
        };
        let is_orderly = matches!(self.reason(), Some(Reason::Offline) | None) && !self.is_late(end);
        let had_trouble = self.first(0, is_trouble).is_some();
        let failed_before = last_failure.is_some_and(|failure| self.time - failure <= RESTART_PERIOD_MS);
        let is_move = self.may_be_move() && is_orderly && !had_trouble && !failed_before;
        Some(Finding::probable(if is_move { AdminMove } else { Unknown }, end))
    }

    /// Finds the stop for which a move made way, as on a patch night.
    fn stop_after_move(&self) -> Option<RecordId> {
        let mut later = self.own_records(self.time, self.time + MAX_MAINTENANCE_MS);
        let stop = later.find(|id| self.records[*id].step == Some(Step::Stops))?;
        (self.old.kind == RoleKind::AvailabilityGroup && self.records[stop].cause() != Some(Crashed))
            .then_some(stop)
    }
}
