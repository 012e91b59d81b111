//! Finds the takeovers that failed. The cluster logs a move before the role starts on its target.
//!
//! A takeover has failed only if a log says so. One whose log merely ends stays a move.

use std::collections::BTreeSet;

use super::cause::Cause;
use super::history::{Change, Doubt, Host, Outcome, RoleKind, Step};
use super::incident::{Incident, MAX_RECORD_GAP_MS};
use super::observation::{Observation, between};
use super::read::LogKind;
use super::signs::Mark;
use super::writers::Writers;

/// The time for which a start can go on: the default PendingTimeout, twice.
const MAX_START_MS: i64 = 360_000;

/// An attempt to bring a role online on another node.
#[doc(hidden)]
#[derive(Debug, Clone)]
pub struct FailedTakeover {
    pub role: String,
    pub target: String,
    /// The first error with which the cluster failed to connect to SQL Server there.
    pub error: Option<Observation>,
    pub failure: Observation,
    start: Observation,
}

/// Lists the failed takeovers of a timeline, oldest first.
pub(super) fn find(records: &[Observation], writers: &Writers) -> Vec<FailedTakeover> {
    let failures = Vec::from_iter(records.iter().filter(|one| is_failure(one)).map(Observation::millis));
    let mut found: Vec<FailedTakeover> = Vec::new();
    let mut seen = BTreeSet::new();
    for (position, start) in records.iter().enumerate() {
        let period = start.millis()..=start.millis() + MAX_START_MS;
        if between(&failures, period.clone(), |time| *time).is_empty() {
            continue;
        }
        let later = between(&records[position + 1..], period, Observation::millis);
        let failed = Attempt::of(start, writers).and_then(|attempt| attempt.follow(later));
        found.extend(
            failed.filter(|one| seen.insert((one.failure.place(), one.start.step == Some(Step::Moves)))),
        );
    }
    found
}

fn is_failure(record: &Observation) -> bool {
    record.mark == Some(Mark::OnlineFailure) || record.cause() == Some(Cause::SystemPermissionsMissing)
}

struct Attempt<'a> {
    start: &'a Observation,
    role: &'a str,
    target: &'a str,
    writers: &'a Writers,
}

impl<'a> Attempt<'a> {
    fn of(start: &'a Observation, writers: &'a Writers) -> Option<Attempt<'a>> {
        let target = match start.step? {
            Step::Moves => start.mentioned_names.target_node_or_address.as_ref()?,
            Step::Waits => start.logging_node.as_ref()?,
            _ => return None,
        };
        Some(Attempt { start, role: start.mentioned_names.role.as_ref()?, target, writers })
    }

    fn follow(&self, later: &[Observation]) -> Option<FailedTakeover> {
        let own = &later[..later.iter().position(|one| self.is_ended_by(one)).unwrap_or(later.len())];
        if own.iter().any(|one| self.is_arrival(one)) {
            return None;
        }
        // cluster.log does not say which role a resource is in. While one role starts, it is taken to be that one.
        let is_alone = self.start.step == Some(Step::Moves)
            && !own.iter().any(|one| self.is_about_other_role(one) || is_sql_server_online(one));
        let is_own = |one: &&Observation| {
            self.is_of_target(one) && (self.is_about_role(one) || is_alone || is_nameless(one))
        };
        let failure = own.iter().filter(|one| is_failure(one)).find(is_own)?;
        let before = own.iter().take_while(|one| one.millis() <= failure.millis());
        let first = |mark| before.clone().filter(|one| one.mark == Some(mark)).find(is_own);
        Some(FailedTakeover {
            role: self.role.to_owned(),
            target: self.target.to_owned(),
            error: first(Mark::ConnectionError).or_else(|| first(Mark::LoginTimeout)).cloned(),
            failure: failure.clone(),
            start: self.start.clone(),
        })
    }

    /// Setup names the resource of a group or of a named instance like its role.
    fn is_about_role(&self, record: &Observation) -> bool {
        let names = &record.mentioned_names;
        names.role.as_ref().or(names.resource.as_ref()).is_some_and(|name| {
            name.eq_ignore_ascii_case(self.role)
                || name == "SQL Server" && self.role == "SQL Server (MSSQLSERVER)"
        })
    }

    fn is_about_other_role(&self, record: &Observation) -> bool {
        let names = &record.mentioned_names;
        let is_other_group = record.text.contains("[hadrag]")
            && names.resource.as_ref().is_some_and(|group| !group.starts_with(self.role));
        (names.role.is_some() || is_other_group) && !self.is_about_role(record)
    }

    fn is_of_target(&self, record: &Observation) -> bool {
        let is_move = self.start.step == Some(Step::Moves);
        let is_trace = record.log_kind == LogKind::ClusterLog;
        // Every node logs the states of a role.
        if is_move && is_trace && record.text.starts_with("[RCM]") {
            return true;
        }
        // Events of the same second are in no order, and the old owner logs its own failure in the same words.
        let follows_move = is_move && (is_trace || record.millis() > self.start.millis());
        self.writers.of_record(record).is_on(self.target).unwrap_or(follows_move)
    }

    fn is_arrival(&self, record: &Observation) -> bool {
        matches!(record.step, Some(Step::Settles | Step::Online | Step::TakesOver))
            && self.is_about_role(record)
    }

    /// Whether the role goes to another node, so that later records are not about this attempt.
    fn is_ended_by(&self, record: &Observation) -> bool {
        let holder = match record.step {
            Some(Step::Moves) => &record.mentioned_names.target_node_or_address,
            Some(Step::Online | Step::TakesOver) => &record.logging_node,
            Some(Step::Follows) if self.start.step == Some(Step::Waits) => {
                return record.server == self.start.server && self.is_about_role(record);
            }
            _ => return false,
        };
        self.is_about_role(record)
            && holder.as_ref().is_some_and(|node| !node.eq_ignore_ascii_case(self.target))
    }
}

/// A resource that fails after this, such as the Agent, does not undo the takeover.
fn is_sql_server_online(record: &Observation) -> bool {
    record.online_role().is_some_and(|name| name == "SQL Server" || name.starts_with("SQL Server ("))
}

fn is_nameless(record: &Observation) -> bool {
    record.mentioned_names.role.is_none() && record.mentioned_names.resource.is_none()
}

/// Corrects the incidents in which a takeover failed. They are sorted by time.
pub(super) fn add_to_incidents(takeovers: Vec<FailedTakeover>, incidents: &mut Vec<Incident>) {
    for takeover in takeovers {
        let Some(position) = takeover.find_incident(incidents) else { continue };
        if incidents.get(position + 1).is_some_and(|next| takeover.is_aftermath(next)) {
            let aftermath = incidents.remove(position + 1);
            incidents[position].absorb(aftermath);
        }
        let incident = &mut incidents[position];
        takeover.correct(&mut incident.changes);
        takeover.error.iter().chain([&takeover.failure]).for_each(|one| incident.add_to_timeline(one));
        incident.doubts.retain(|doubt| *doubt != Doubt::NewLogMissing);
        if incident
            .failed_takeover
            .as_ref()
            .is_none_or(|known| known.error.is_none() && takeover.error.is_some())
        {
            incident.failed_takeover = Some(Box::new(takeover));
        }
    }
}

impl FailedTakeover {
    /// Whether a record was written between the start of the attempt and its failure.
    pub fn spans(&self, record: &Observation) -> bool {
        (self.start.millis()..=self.failure.millis()).contains(&record.millis())
    }

    fn find_incident(&self, incidents: &[Incident]) -> Option<usize> {
        /// Incidents overlap, so the one with the attempt need not be the last that began before it.
        const MAX_OVERLAPPING: usize = 16;
        let end =
            incidents.partition_point(|one| one.sort_time_ms() <= self.start.millis() + MAX_RECORD_GAP_MS);
        let near = || end.saturating_sub(MAX_OVERLAPPING)..end;
        let is_start = |record: &Observation| record.place() == self.start.place();
        near()
            .find(|at| incidents[*at].changes.iter().any(|change| is_start(&change.observation)))
            .or_else(|| near().find(|at| incidents[*at].timeline.iter().any(is_start)))
    }

    /// Whether an incident is only this failure, or the move with which the cluster reacts to it.
    fn is_aftermath(&self, incident: &Incident) -> bool {
        let period = self.start.millis()..=self.failure.millis() + MAX_RECORD_GAP_MS;
        (incident.cause == Cause::Unknown || incident.cause.prevents_failover())
            && period.contains(&incident.sort_time_ms())
            && incident.role.as_ref().is_none_or(|role| role.eq_ignore_ascii_case(&self.role))
    }

    fn correct(&self, changes: &mut Vec<Change>) {
        let is_of_role = |change: &Change| change.role.eq_ignore_ascii_case(&self.role);
        let is_attempt = |change: &&mut Change| {
            let has_arrived = matches!(change.observation.step, Some(Step::TakesOver | Step::Starts { .. }));
            let has_target = change.to.as_ref().is_some_and(|host| host.is_on(&self.target));
            is_of_role(change) && !has_arrived && (has_target || change.outcome == Outcome::NotBack)
        };
        let target = Host::Named(self.target.clone());
        if let Some(change) = changes.iter_mut().find(is_attempt) {
            change.outcome = Outcome::Failed;
            change.downtime = None;
            change.to.get_or_insert(target);
            return;
        }
        // The error logs show only where the role ended up.
        let position = changes.iter().position(is_of_role).unwrap_or(changes.len());
        let known = changes.get(position);
        let named = self.start.mentioned_names.node.clone().map(Host::Named);
        let attempt = Change {
            role: self.role.clone(),
            kind: known.map_or(RoleKind::Other, |change| change.kind),
            from: named.or_else(|| known?.from.clone()),
            to: Some(target),
            outcome: Outcome::Failed,
            downtime: None,
            observation: self.start.clone(),
            online: None,
        };
        changes.insert(position, attempt);
        changes[position..].sort_by_key(|change| change.observation.millis());
    }
}
