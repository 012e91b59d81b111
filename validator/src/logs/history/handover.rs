//! Pairs each holder of a role with the next one, and measures the time between them.

use super::judge::{self, Finding};
use super::presence::Presence;
use super::starts::last_sign_of_life;
use super::tenure::{MAX_STALL_MS, RoleHistory, Tenure};
use super::{Change, Downtime, Host, Outcome, RoleKind, Step, between};
use crate::logs::cause::Cause;
use crate::logs::incident::MAX_RECORD_GAP_MS;
use crate::logs::observation::Observation;
use crate::logs::servers::Server;

/// The time by which one server may log a change later than another, without having stood still.
pub(super) const MAX_LAG_MS: i64 = 60_000;
/// The longest time between the last activity of a server and a takeover that its crash explains.
pub(super) const MAX_CRASH_TO_TAKEOVER_MS: i64 = 600_000;

/// One change of a role's holder. At least one side is in the logs.
pub(super) struct Handover {
    pub(super) old: Option<Tenure>,
    pub(super) new: Option<Tenure>,
    pub(super) outcome: Outcome,
    /// The server on the side that is not in the logs, if the other side knows only one partner and
    /// that partner's log does not rule it out.
    partner: Option<Host>,
    /// The record in which the role arrives, or else the one in which it leaves.
    pub(super) pivot: usize,
    pub(super) role: String,
    pub(super) kind: RoleKind,
}

/// Returns the handovers of all roles in order of time, each with its cause.
pub(super) fn pair(
    roles: Vec<RoleHistory>,
    records: &[Observation],
    servers: &[Server],
    presence: &Presence<'_>,
) -> Vec<(Handover, Finding)> {
    let mut all = Vec::new();
    for role in roles {
        let role = &role;
        let sides = || role.tenures.iter().map(Some);
        let pairs = [None].into_iter().chain(sides()).zip(sides().chain([None]));
        let mut last_failure = None;
        for mut handover in pairs.flat_map(|(old, new)| handovers_between(old, new, role, records, servers)) {
            if let (Some(known), None) | (None, Some(known)) = (&handover.old, &handover.new) {
                handover.partner = presence.partner(known, handover.pivot, records);
            }
            if let Some(suspect) = find_unannounced_primary(&handover, role, records, servers) {
                handover.old = Some(suspect);
            }
            let finding = judge::find_cause(&handover, records, last_failure);
            let has_failed = handover.outcome == Outcome::Restarted && finding.cause == Cause::Unknown;
            last_failure = has_failed.then(|| records[handover.pivot].millis());
            all.push((handover, finding));
        }
    }
    all.sort_by_cached_key(|(handover, _)| handover.pivot);
    all
}

/// Returns what happened between two tenures that follow each other in the logs.
fn handovers_between(
    old: Option<&Tenure>,
    new: Option<&Tenure>,
    role: &RoleHistory,
    records: &[Observation],
    servers: &[Server],
) -> Vec<Handover> {
    let departure = || {
        let outcome = |old: &Tenure| {
            if old.rejoin.is_some() || new.is_some_and(|new| new.host != old.host) {
                Outcome::Moved
            } else {
                Outcome::NotBack
            }
        };
        old.and_then(|old| Handover::new(Some(old), None, outcome(old)))
    };
    // A server that was no secondary before has only started, or the group is new.
    let arrival = || {
        new.filter(|new| new.notice.is_some()).and_then(|new| Handover::new(None, Some(new), Outcome::Moved))
    };
    let is_direct = |old: &Tenure, new: &Tenure| {
        let mut partners = servers[old.server].partners(&old.role);
        let is_pair = partners.next().is_some_and(|partner| servers[new.server].has_name(partner))
            && partners.next().is_none();
        is_pair || !has_holder_between(old, new, role, records)
    };
    match (old, new) {
        (Some(old), Some(new)) if new.start.is_some() && is_direct(old, new) => {
            let outcome = if old.host == new.host { Outcome::Restarted } else { Outcome::Moved };
            let is_known = outcome == Outcome::Moved || old.end.is_some();
            Vec::from_iter(if is_known { Handover::new(Some(old), Some(new), outcome) } else { arrival() })
        }
        _ => departure().into_iter().chain(arrival()).collect(),
    }
}

/// Whether a server whose log was not read was the primary between two tenures. A replica is a secondary only
/// while there is a primary.
fn has_holder_between(old: &Tenure, new: &Tenure, role: &RoleHistory, records: &[Observation]) -> bool {
    let Some((end, notice)) = old.end.zip(new.notice).filter(|(end, notice)| end < notice) else {
        return false;
    };
    let steps = &role.steps
        [role.steps.partition_point(|step| *step < end)..role.steps.partition_point(|step| *step < notice)];
    let mut steps = steps.iter().map(|step| &records[*step]);
    let is_alone = old.server == new.server && steps.clone().all(|step| step.server == Some(old.server));
    let is_long_before = |step: &Observation| records[notice].millis() - step.millis() > MAX_LAG_MS;
    steps.any(|step| step.step == Some(Step::Follows) && (is_alone || is_long_before(step)))
}

/// Finds the old primary among the servers whose logs have not mentioned the group so far: the one that
/// stopped or crashed when the role moved.
fn find_unannounced_primary(
    handover: &Handover,
    role: &RoleHistory,
    records: &[Observation],
    servers: &[Server],
) -> Option<Tenure> {
    let new = handover.new.as_ref().filter(|_| handover.old.is_none())?;
    let (noticed, arrived) = (records[new.notice?].millis(), records[handover.pivot].millis());
    let fits = |index: usize| match records[index].step {
        Some(Step::Stops) => (records[index].millis() - noticed).abs() <= MAX_LAG_MS,
        Some(Step::Starts { after_crash: true, .. }) => crash_time(records, index)
            .is_none_or(|time| (arrived - MAX_CRASH_TO_TAKEOVER_MS..=arrived + MAX_LAG_MS).contains(&time)),
        _ => false,
    };
    let is_unannounced = |end: usize, server: usize| {
        let earlier = &role.steps[..role.steps.partition_point(|step| *step < end)];
        server != new.server && earlier.iter().all(|step| records[*step].server != Some(server))
    };
    let near = between(records, noticed - MAX_LAG_MS, arrived + MAX_STALL_MS);
    let mut ends = near.filter_map(|(index, record)| Some((index, record.server?)));
    let (end, server) = ends.find(|(index, server)| fits(*index) && is_unannounced(*index, *server))?;
    let host = servers[server].host();
    Some(Tenure { server, host, notice: None, start: None, end: Some(end), rejoin: None, ..new.clone() })
}

fn crash_time(records: &[Observation], start: usize) -> Option<i64> {
    last_sign_of_life(records, start).map(|record| record.millis())
}

impl Handover {
    fn new(old: Option<&Tenure>, new: Option<&Tenure>, outcome: Outcome) -> Option<Handover> {
        let pivot = new.and_then(|new| new.start).or(old.and_then(|old| old.end))?;
        let Tenure { role, kind, .. } = old.or(new)?;
        Some(Handover {
            old: old.cloned(),
            new: new.cloned(),
            outcome,
            partner: None,
            pivot,
            role: role.clone(),
            kind: *kind,
        })
    }

    pub(super) fn end(&self) -> Option<usize> {
        self.old.as_ref()?.end
    }

    pub(super) fn notice(&self) -> Option<usize> {
        self.new.as_ref()?.notice
    }

    /// Returns the time at which another server had the role.
    pub(super) fn takeover_ms(&self, records: &[Observation]) -> Option<i64> {
        self.new.as_ref().filter(|_| self.outcome == Outcome::Moved).map(|_| records[self.pivot].millis())
    }

    /// Returns the time at which the old holder ended by its own account. A crash without one is dated at the
    /// takeover.
    pub(super) fn end_ms(&self, records: &[Observation]) -> Option<i64> {
        let end = self.end()?;
        let latest = records[end].millis();
        Some(match records[end].step {
            Some(Step::Starts { .. }) => {
                crash_time(records, end).unwrap_or(latest.min(records[self.pivot].millis()))
            }
            _ => latest,
        })
    }

    /// Returns the first and the last moment of the change itself, without a late report of the old holder.
    pub(super) fn span(&self, records: &[Observation]) -> (i64, i64) {
        let last = records[self.pivot].millis();
        let end = self.end_ms(records).filter(|end| *end <= last);
        // A secondary may have been cut off long before the primary ended.
        let notice = self.notice().map(|notice| records[notice].millis());
        let notice = notice.filter(|notice| end.is_none_or(|end| end - notice <= MAX_RECORD_GAP_MS));
        (end.into_iter().chain(notice).fold(last, i64::min), last)
    }

    fn downtime(&self, records: &[Observation], cause: Cause) -> Option<Downtime> {
        self.new.as_ref()?;
        let (first, last) = self.span(records);
        let since = |start: i64| u64::try_from(last - start).ok().filter(|ms| *ms > 0);
        let notice = self.notice().map(|notice| records[notice].millis());
        match self.end().map(|end| (end, records[end].step)) {
            Some((end, Some(Step::Starts { .. }))) => {
                let alive = crash_time(records, end);
                match notice.filter(|notice| alive.is_none_or(|alive| *notice >= alive - MAX_LAG_MS)) {
                    Some(notice) => since(notice).map(Downtime::AtLeast),
                    None => since(alive?).map(Downtime::AtMost),
                }
            }
            Some((end, _))
                if records[end].millis() <= last && (cause.is_planned() || cause == Cause::SqlStopped) =>
            {
                // An instance is not usable yet when its log begins.
                since(first).map(if self.kind == RoleKind::Instance {
                    Downtime::AtLeast
                } else {
                    Downtime::Exactly
                })
            }
            _ => since(first).map(Downtime::AtLeast),
        }
    }

    pub(super) fn to_change(&self, records: &[Observation], cause: Cause) -> Change {
        let partner = || self.partner.clone().filter(|_| self.outcome == Outcome::Moved);
        let host = |side: &Option<Tenure>| side.as_ref().map(|tenure| tenure.host.clone()).or_else(partner);
        let crash = self.new.is_none().then(|| last_sign_of_life(records, self.pivot)).flatten();
        Change {
            role: self.role.clone(),
            kind: self.kind,
            from: host(&self.old),
            to: host(&self.new),
            outcome: self.outcome,
            downtime: self.downtime(records, cause),
            observation: crash.unwrap_or_else(|| records[self.pivot].clone()),
        }
    }
}
