//! Pairs each holder of a role with the next one, and measures the time between them.

use super::judge::{self, Finding};
use super::presence::Presence;
use super::records::{RecordId, Records};
use super::starts::last_sign_of_life;
use super::tenure::{MAX_STALL_MS, RoleHistory, Tenure};
use super::{Change, Doubt, Downtime, Host, Outcome, RoleKind, Step, may_concern};
use crate::cause::Cause;
use crate::incident::MAX_RECORD_GAP_MS;
use crate::observation::{MAX_NEARBY_RECORDS, Observation};
use crate::outage::MAX_UNATTENDED_MS;
use crate::servers::{Server, ServerId};

/// The time by which one server may log a change later than another, without having stood still.
pub(super) const MAX_LAG_MS: i64 = 60_000;
/// The time by which the clocks of two nodes may differ.
pub(crate) const MAX_DRIFT_MS: i64 = 15_000;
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
    pub(super) pivot: RecordId,
    /// The record in which the cluster tells of the same change.
    pub(super) cluster_move: Option<RecordId>,
    pub(super) role: String,
    pub(super) kind: RoleKind,
}

/// Returns the handovers of all roles in order of time, each with its cause.
pub(super) fn pair(
    roles: Vec<RoleHistory>,
    records: &Records,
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
            handover.add_cluster_move(role, records);
            let mut finding = judge::find_cause(&handover, records, last_failure);
            let is_translated = handover.old.as_ref().is_some_and(|old| servers[old.server].is_translated);
            if is_translated && finding.cause == Cause::Unknown {
                finding.doubt = Some(Doubt::OldLogTranslated);
            }
            let has_failed = handover.outcome == Outcome::Restarted && finding.cause == Cause::Unknown;
            last_failure = has_failed.then(|| records.time(handover.pivot));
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
    records: &Records,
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
fn has_holder_between(old: &Tenure, new: &Tenure, role: &RoleHistory, records: &Records) -> bool {
    let Some((end, notice)) = old.end.zip(new.notice).filter(|(end, notice)| end < notice) else {
        return false;
    };
    let steps = &role.steps
        [role.steps.partition_point(|step| *step < end)..role.steps.partition_point(|step| *step < notice)];
    let mut steps = steps.iter().map(|step| &records[*step]);
    let is_alone = old.server == new.server && steps.clone().all(|step| step.server == Some(old.server));
    let is_long_before = |step: &Observation| records.time(notice) - step.millis() > MAX_LAG_MS;
    steps.any(|step| step.step == Some(Step::Follows) && (is_alone || is_long_before(step)))
}

/// Finds the old primary among the servers whose logs have not mentioned the group so far: the one that
/// stopped or crashed when the role moved.
fn find_unannounced_primary(
    handover: &Handover,
    role: &RoleHistory,
    records: &Records,
    servers: &[Server],
) -> Option<Tenure> {
    let (None, Some(new)) = (&handover.old, &handover.new) else { return None };
    let noticed = records.time(new.notice?);
    let arrived = records.time(handover.pivot);
    let fits = |id: RecordId| match records[id].step {
        Some(Step::Stops) => (records.time(id) - noticed).abs() <= MAX_LAG_MS,
        Some(Step::Starts { after_crash: true, .. }) => crash_time(records, id)
            .is_none_or(|time| (arrived - MAX_CRASH_TO_TAKEOVER_MS..=arrived + MAX_LAG_MS).contains(&time)),
        _ => false,
    };
    let is_unannounced = |end: RecordId, server: ServerId| {
        let earlier = &role.steps[..role.steps.partition_point(|step| *step < end)];
        server != new.server && earlier.iter().all(|step| records[*step].server != Some(server))
    };
    let near = records.between(noticed - MAX_LAG_MS, arrived + MAX_STALL_MS);
    let mut ends = near.filter_map(|(id, record)| Some((id, record.server?)));
    let (end, server) = ends.find(|(id, server)| fits(*id) && is_unannounced(*id, *server))?;
    let host = servers[server].host();
    Some(Tenure { server, host, notice: None, start: None, end: Some(end), rejoin: None, ..new.clone() })
}

/// Returns the moves of a role between two times.
fn moves_between<'a>(role: &'a RoleHistory, records: &Records, start: i64, end: i64) -> &'a [RecordId] {
    let later = &role.moves[role.moves.partition_point(|id| records.time(*id) < start)..];
    &later[..later.partition_point(|id| records.time(*id) <= end).min(MAX_NEARBY_RECORDS)]
}

/// Finds the move with which a tenure began.
fn find_move_to(new: &Tenure, role: &RoleHistory, records: &Records) -> Option<RecordId> {
    let arrived = records.time(new.start?);
    let noticed = new.notice.map_or(arrived, |notice| records.time(notice));
    moves_between(role, records, noticed - MAX_DRIFT_MS, arrived + MAX_DRIFT_MS).last().copied()
}

/// Finds the move with which a tenure ended. A server that stalled or crashed tells of that much later.
fn find_move_from(old: &Tenure, role: &RoleHistory, records: &Records) -> Option<RecordId> {
    let ended = records.time(old.end?);
    let earliest = old.start.map_or(ended - MAX_STALL_MS, |start| records.time(start) + MAX_DRIFT_MS);
    let latest = old.rejoin.map_or(ended + MAX_RECORD_GAP_MS, |rejoin| records.time(rejoin) + MAX_DRIFT_MS);
    let leads_away = |id: &RecordId| {
        let target = records[*id].mentioned_names.target_node_or_address.as_ref();
        !target.is_some_and(|node| old.host.is_on(node))
    };
    moves_between(role, records, earliest, latest).iter().copied().find(leads_away)
}

fn crash_time(records: &Records, start: RecordId) -> Option<i64> {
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
            cluster_move: None,
            pivot,
            role: role.clone(),
            kind: *kind,
        })
    }

    /// Finds this change among the moves that the cluster logged, and takes from it what no error log tells.
    fn add_cluster_move(&mut self, role: &RoleHistory, records: &Records) {
        self.cluster_move = match (&self.old, &self.new) {
            _ if self.outcome == Outcome::Restarted => None,
            (_, Some(new)) => find_move_to(new, role, records),
            (Some(old), None) => find_move_from(old, role, records),
            (None, None) => None,
        };
        let Some(id) = self.cluster_move else { return };
        let names = &records[id].mentioned_names;
        let node = if self.new.is_some() { &names.node } else { &names.target_node_or_address };
        // The name of a replica is better than that of its node, because it has the instance.
        if let Some(node) = node
            && !self.partner.as_ref().is_some_and(|partner| partner.is_on(node))
        {
            self.partner = Some(Host::Named(node.clone()));
        }
        if self.new.is_none() {
            self.pivot = id;
            self.outcome = Outcome::Moved;
        }
    }

    /// Whether a log shows the role with its next holder.
    pub(super) fn has_arrived(&self) -> bool {
        self.new.is_some() || self.cluster_move.is_some()
    }

    /// Returns the time by which the old holder logged the loss of its role after the takeover, if it stood still.
    pub(super) fn report_delay_ms(&self, records: &Records) -> Option<u64> {
        let end = self.end().filter(|end| matches!(records[*end].step, Some(Step::Leaves(_))))?;
        let delay = records.time(end) - self.takeover_ms(records)?;
        (MAX_LAG_MS..=MAX_STALL_MS).contains(&delay).then_some(delay.unsigned_abs())
    }

    pub(super) fn end(&self) -> Option<RecordId> {
        self.old.as_ref()?.end
    }

    pub(super) fn notice(&self) -> Option<RecordId> {
        self.new.as_ref()?.notice
    }

    /// Returns the time at which another server had the role.
    pub(super) fn takeover_ms(&self, records: &Records) -> Option<i64> {
        (self.has_arrived() && self.outcome == Outcome::Moved).then(|| records.time(self.pivot))
    }

    /// Returns the time at which the old holder ended by its own account. A crash without one is dated at the
    /// takeover.
    pub(super) fn end_ms(&self, records: &Records) -> Option<i64> {
        let end = self.end()?;
        let latest = records.time(end);
        Some(match records[end].step {
            Some(Step::Starts { .. }) => {
                crash_time(records, end).unwrap_or(latest.min(records.time(self.pivot)))
            }
            _ => latest,
        })
    }

    /// Returns the first and the last moment of the change itself, without a late report of the old holder.
    pub(super) fn span(&self, records: &Records) -> (i64, i64) {
        let last = records.time(self.pivot);
        let end = self.end_ms(records).filter(|end| *end <= last);
        // A secondary may have been cut off long before the primary ended.
        let notice = self.notice().map(|notice| records.time(notice));
        let notice = notice.filter(|notice| end.is_none_or(|end| end - notice <= MAX_RECORD_GAP_MS));
        (end.into_iter().chain(notice).fold(last, i64::min), last)
    }

    /// Whether the role arrived only by a later order, or too late for its departure to be part of a move.
    pub(super) fn is_recovery(&self, records: &Records) -> bool {
        let (first, last) = self.span(records);
        let is_order = |one: &Observation| {
            one.is_recovery() && (self.kind == RoleKind::Instance || may_concern(one, &self.role))
        };
        last - first > MAX_UNATTENDED_MS || records.between(first, last).any(|(_, one)| is_order(one))
    }

    fn downtime(&self, records: &Records, cause: Cause) -> Option<Downtime> {
        self.new.as_ref()?;
        let (first, last) = self.span(records);
        let since = |start: i64| u64::try_from(last - start).ok().filter(|ms| *ms > 0);
        let notice = self.notice().map(|notice| records.time(notice));
        match self.end().map(|end| (end, records[end].step)) {
            Some((end, Some(Step::Starts { .. }))) => {
                let alive = crash_time(records, end);
                match notice.filter(|notice| alive.is_none_or(|alive| *notice >= alive - MAX_LAG_MS)) {
                    Some(notice) => since(notice).map(Downtime::AtLeast),
                    None => since(alive?).map(Downtime::AtMost),
                }
            }
            Some((end, _))
                if records.time(end) <= last && (cause.is_planned() || cause == Cause::SqlStopped) =>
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

    pub(super) fn to_change(&self, records: &Records, cause: Cause) -> Change {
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
            online: None,
        }
    }
}
