//! Gives each outage its first sign and its end. `join` makes one incident of all that lies between them.

mod join;

use super::cause::Cause;
use super::history::{Change, Downtime, Outcome, Step, may_concern};
use super::incident::{Incident, MAX_RECORD_GAP_MS};
use super::observation::{Observation, between};
pub(super) use join::join_incidents;

/// The longest downtime that passes for an automatic failover, or for a restart of a service. It is assumed.
pub(super) const MAX_UNATTENDED_MS: i64 = 300_000;
/// The same for a restart of Windows, which may install updates.
const MAX_REBOOT_MS: i64 = 900_000;

/// The time for which the roles of an incident were down.
#[doc(hidden)]
#[derive(Debug, Clone)]
pub struct Outage {
    /// The first record of any log that shows the failure.
    pub first_sign: Observation,
    /// The record in which the last role is back.
    pub end: Option<Observation>,
    pub recovery: Recovery,
}

/// The way in which an outage ended.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Recovery {
    /// The cluster completed a move, a failover or a restart by itself.
    Automatic,
    /// A person or a tool moved the role or brought it online, after it had gone down.
    Manual,
    /// SQL Server was started again where it ran before.
    Restart,
    /// The role came back too late for an automatic failover, and no log has an order.
    Delayed,
    /// The logs end while a secondary waits for a primary.
    Pending,
    Unknown,
}

impl Outage {
    fn since(first_sign: &Observation) -> Outage {
        Outage { first_sign: first_sign.clone(), end: None, recovery: Recovery::Unknown }
    }

    pub fn length_ms(&self) -> Option<u64> {
        u64::try_from(self.end.as_ref()?.millis() - self.first_sign.millis()).ok()
    }

    fn is_longer_than(&self, limit_ms: i64) -> bool {
        self.length_ms().is_some_and(|length| length > limit_ms.unsigned_abs())
    }
}

impl Incident {
    /// Whether a role stayed down until somebody acted.
    pub fn has_waited(&self) -> bool {
        self.outage.as_ref().is_some_and(|outage| match outage.recovery {
            Recovery::Manual | Recovery::Delayed | Recovery::Pending => true,
            Recovery::Restart if self.cause == Cause::NodeStopped => outage.is_longer_than(MAX_REBOOT_MS),
            Recovery::Restart => outage.is_longer_than(MAX_UNATTENDED_MS),
            Recovery::Automatic | Recovery::Unknown => false,
        })
    }

    /// Like [`Incident::has_waited`], for one role. Others may have failed over by themselves.
    pub fn has_waited_for(&self, change: &Change) -> bool {
        let Some(outage) = self.outage.as_ref().filter(|_| self.has_waited()) else { return false };
        change.arrival().is_none_or(|arrival| {
            arrival.millis() - outage.first_sign.millis() > MAX_UNATTENDED_MS
                || self.timeline.iter().any(|one| one.is_recovery() && one.millis() <= arrival.millis())
        })
    }

    /// Returns the order that ended the outage. That in an error log names the replica.
    pub fn recovery_order(&self) -> Option<&Observation> {
        self.timeline.iter().filter(|one| one.is_recovery()).max_by_key(|one| one.step.is_some())
    }

    /// Whether the roles were up until their own logs say otherwise, because they left on request.
    fn has_orderly_start(&self) -> bool {
        self.cause.is_planned() || self.is_requested_stop()
    }

    fn extend_outage(&mut self, first_sign: &Observation, end: Option<&Observation>) -> &mut Outage {
        let outage = self.outage.get_or_insert_with(|| Box::new(Outage::since(first_sign)));
        if first_sign.millis() < outage.first_sign.millis() {
            outage.first_sign = first_sign.clone();
        }
        if end.map(Observation::millis) > outage.end.as_ref().map(Observation::millis) {
            outage.end = end.cloned();
        }
        outage
    }
}

impl Change {
    /// Returns the record in which the role is online again.
    fn arrival(&self) -> Option<&Observation> {
        let is_own = matches!(self.observation.step, Some(Step::TakesOver | Step::Starts { .. }));
        let arrival = if is_own { Some(&self.observation) } else { self.online.as_deref() };
        arrival.filter(|_| matches!(self.outcome, Outcome::Moved | Outcome::Restarted))
    }

    /// Counts the downtime from a sign of the failure, unless an earlier one is known.
    fn count_from(&mut self, sign: &Observation) {
        let elapsed = self.arrival().and_then(|end| u64::try_from(end.millis() - sign.millis()).ok());
        // The start after a crash is the end of an outage, however early it is among the signs.
        let is_start = matches!(sign.step, Some(Step::Starts { .. }));
        let Some(elapsed) = elapsed.filter(|ms| *ms > 0 && !is_start) else { return };
        self.downtime = Some(match self.downtime {
            Some(Downtime::Exactly(known)) => Downtime::Exactly(known.max(elapsed)),
            Some(Downtime::AtLeast(known)) => Downtime::AtLeast(known.max(elapsed)),
            Some(Downtime::AtMost(_)) | None => Downtime::AtLeast(elapsed),
        });
    }
}

/// Counts the downtime of each role from the first sign of the failure, and finds out what ended it.
pub(super) fn measure(incident: &mut Incident) {
    let is_orderly = incident.has_orderly_start();
    for position in 0..incident.changes.len() {
        let Some(sign) = first_sign(incident, &incident.changes[position], is_orderly).cloned() else {
            continue;
        };
        if !is_orderly {
            incident.changes[position].count_from(&sign);
        }
        let end = incident.changes[position].arrival().cloned();
        incident.extend_outage(&sign, end.as_ref());
    }
    let Some(mut outage) = incident.outage.take() else { return };
    if outage.recovery == Recovery::Pending
        || incident.changes.iter().any(|one| one.outcome == Outcome::NotBack)
    {
        outage.end = None;
    }
    if incident.changes.is_empty() && !is_orderly {
        // cluster.log names the role only when it gives up, and the resource that failed before that.
        let known_ms = outage.first_sign.millis();
        let before =
            between(&incident.timeline, known_ms - MAX_RECORD_GAP_MS..=known_ms, Observation::millis);
        if let Some(sign) = before.iter().find(|one| one.evidence.begins_incident()) {
            outage.first_sign = sign.clone();
        }
    }
    outage.recovery = find_recovery(incident, &outage);
    incident.outage = Some(outage);
}

/// Finds the first record that shows the failure. It need not name the role, as when its node is lost.
fn first_sign<'a>(incident: &'a Incident, change: &Change, is_orderly: bool) -> Option<&'a Observation> {
    let end_ms = change.arrival().unwrap_or(&change.observation).millis();
    let start_ms = end_ms.saturating_sub_unsigned(change.downtime.map_or(0, Downtime::millis));
    let is_of_holder = |record: &Observation| {
        let is_about_other =
            record.cause().is_some_and(|cause| cause.is_of_membership() && cause != Cause::QuorumLost);
        let node = if is_about_other { &incident.node } else { &record.logging_node };
        node.as_ref().zip(change.from.as_ref()).is_none_or(|(node, host)| host.is_on(node))
    };
    let is_early_sign = |record: &Observation| match record.cause() {
        Some(cause) => {
            cause.takes_role_down() && (cause == incident.cause || cause.is_consequence_of(incident.cause))
        }
        None => record.server.is_none() && record.mentioned_names.resource.is_none(),
    };
    let near = between(&incident.timeline, start_ms - MAX_RECORD_GAP_MS..=end_ms, Observation::millis);
    let was_online = |record: &Observation| {
        matches!(record.step, Some(Step::TakesOver | Step::Online))
            && record.millis() < start_ms
            && may_concern(record, &change.role)
    };
    near.rsplit(was_online).next()?.iter().find(|record| {
        record.time.is_some()
            && record.evidence.begins_incident()
            && may_concern(record, &change.role)
            && (record.millis() >= start_ms || !is_orderly && is_early_sign(record) && is_of_holder(record))
    })
}

fn find_recovery(incident: &Incident, outage: &Outage) -> Recovery {
    let has_ended = matches!(
        incident.cause,
        Cause::SqlStopped | Cause::Crashed | Cause::NodeStopped | Cause::StartFailed
    );
    let is_restart =
        has_ended && incident.changes.last().is_some_and(|one| one.outcome == Outcome::Restarted);
    let is_requested = incident.cause == Cause::AdminMove && incident.failed_takeover.is_none();
    // A frozen primary gives up its role only when it wakes, and the cluster can do nothing there before that.
    let left = incident.timeline.iter().find(|one| matches!(one.step, Some(Step::Leaves(_))));
    let end_ms = outage.end.as_ref().map_or(0, Observation::millis);
    let idle_ms = end_ms - left.filter(|left| left.millis() <= end_ms).unwrap_or(&outage.first_sign).millis();
    match incident.recovery_order() {
        _ if outage.recovery == Recovery::Pending => Recovery::Pending,
        // SQL Server itself asks for its groups to be brought online when it starts.
        Some(order) if order.step.is_some() || !is_restart && outage.end.is_some() => Recovery::Manual,
        _ if outage.end.is_none() => Recovery::Unknown,
        _ if is_restart => Recovery::Restart,
        _ if idle_ms > MAX_UNATTENDED_MS && !is_requested => Recovery::Delayed,
        _ => Recovery::Automatic,
    }
}
