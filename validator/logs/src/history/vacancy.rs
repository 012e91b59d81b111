//! Finds the periods in which nobody had a role, by all logs together.
//!
//! An order in such a period ends an outage, and must not pass for its cause. So it is marked as a recovery here,
//! before any cause is looked for.

use std::collections::{BTreeMap, BTreeSet};

use super::handover::{MAX_DRIFT_MS, MAX_LAG_MS};
use super::records::{RecordId, Records};
use super::starts::last_sign_of_life;
use super::{Host, Reason, Step};
use crate::cause::Cause;
use crate::incident::{MAX_CAUSE_DELAY_MS, MAX_RECORD_GAP_MS};
use crate::observation::{Observation, between};
use crate::read::LogKind;
use crate::servers::{Server, ServerId};
use crate::signs::CauseEvidence::{ProvenCause, TimelineContext, UnexplainedFailure};
use crate::signs::Mark;

/// The longest time by which a frozen primary reports its lease after the other logs show the failure.
const MAX_FREEZE_MS: i64 = 600_000;
/// The time within which the cluster carries out an order.
const MAX_MOVE_MS: i64 = 600_000;
/// By default, the cluster tries a failed role again after an hour. The System log shows only if that fails.
const MAX_RETRY_MS: i64 = 3_900_000;
/// The time for which a role counts as failed while a log that would show its return is silent.
const MAX_SILENCE_MS: i64 = 86_400_000;

/// A period in which nobody had a role.
pub(crate) struct Vacancy {
    pub(crate) role: String,
    pub(crate) first_sign: Observation,
    /// The last time at which the logs tell of it.
    pub(crate) until_ms: i64,
    /// The last order to end it.
    pub(crate) order: Option<Box<Observation>>,
    pub(crate) end: VacancyEnd,
    /// Whether a log shows more than a secondary that has lost its primary.
    pub(crate) is_proven: bool,
}

pub(crate) enum VacancyEnd {
    Arrival(Box<Observation>),
    /// The logs end while a secondary waits. They may not show that the primary has left.
    Awaited {
        silent_primary: Option<Host>,
    },
    NotLogged,
}

/// A failure of a role that is not over.
#[derive(Clone, Copy)]
struct Failure {
    first: RecordId,
    latest: RecordId,
    /// The time after which an order is a reaction to it; `None` while the cluster may be recovering by itself.
    overdue_ms: Option<i64>,
    is_proven: bool,
    order: Option<RecordId>,
}

impl Failure {
    fn at(id: RecordId) -> Failure {
        Failure { first: id, latest: id, overdue_ms: None, is_proven: false, order: None }
    }
}

#[derive(Default)]
struct RoleState {
    name: String,
    primary: Option<ServerId>,
    /// The records in which replicas stopped being secondaries unasked.
    waiting: Vec<RecordId>,
    failure: Option<Failure>,
    /// The time of an order that was given while the role was online.
    requested_ms: Option<i64>,
    recovered_ms: Option<i64>,
}

struct Reader<'a> {
    records: &'a Records,
    /// The time at which each server last stopped or lost quorum.
    troubles: BTreeMap<ServerId, i64>,
    /// The latest order that names no role, such as a drain.
    general_order_ms: Option<i64>,
    recoveries: Vec<RecordId>,
    vacancies: Vec<Vacancy>,
}

/// Lists the vacancies of all roles, and marks the orders that were given during them.
pub(super) fn find(records: &mut Records, servers: &[Server]) -> Vec<Vacancy> {
    let last_seen = BTreeMap::from_iter(records.iter().map(|(_, record)| (record.server, record.millis())));
    let mut reader = Reader {
        records,
        troubles: BTreeMap::new(),
        general_order_ms: None,
        recoveries: Vec::new(),
        vacancies: Vec::new(),
    };
    for mut role in reader.read_all().into_values() {
        let end = match reader.waiting_secondary(&role) {
            Some(wait) => {
                let wait = &reader.records[wait];
                // A translated log does not show whether the secondary itself was stopped or cut off.
                let is_reliable = wait.server.is_some_and(|id| !servers[id].is_translated);
                let is_silent =
                    |id: &ServerId| is_reliable && last_seen[&Some(*id)] <= wait.millis() + MAX_LAG_MS;
                VacancyEnd::Awaited {
                    silent_primary: role.primary.filter(is_silent).map(|id| servers[id].host()),
                }
            }
            None => VacancyEnd::NotLogged,
        };
        reader.close(&mut role, end);
    }
    let Reader { recoveries, vacancies, .. } = reader;
    mark_recoveries(records, &recoveries);
    vacancies
}

fn mark_recoveries(records: &mut Records, recoveries: &[RecordId]) {
    // cluster.log has several lines for one order, and not all of them name the role.
    let is_echo = |record: &Observation| {
        let near = record.millis() - MAX_LAG_MS..=record.millis() + MAX_LAG_MS;
        is_move_order(record)
            && subject(record).is_none()
            && !between(recoveries, near, |id| records.time(*id)).is_empty()
    };
    let echoes = Vec::from_iter(records.iter().filter(|(_, record)| is_echo(record)).map(|(id, _)| id));
    for id in recoveries.iter().copied().chain(echoes) {
        records[id] = as_recovery(&records[id]);
    }
}

fn as_recovery(order: &Observation) -> Observation {
    Observation { evidence: TimelineContext, mark: Some(Mark::Recovery), ..order.clone() }
}

fn is_move_order(record: &Observation) -> bool {
    record.evidence == ProvenCause(Cause::AdminMove)
}

/// Returns the role that a record may be about. The resource of an availability group has the name of its role.
fn subject(record: &Observation) -> Option<&str> {
    let names = &record.mentioned_names;
    let name = names.role.as_deref().or(names.resource.as_deref())?;
    // The flags of the call follow the name.
    if record.mark == Some(Mark::OnlineRequest) { name.split(',').next() } else { Some(name) }
}

impl Reader<'_> {
    fn read_all(&mut self) -> BTreeMap<String, RoleState> {
        let records = self.records;
        let mut roles: BTreeMap<String, RoleState> = BTreeMap::new();
        let mut held: BTreeMap<ServerId, BTreeSet<String>> = BTreeMap::new();
        for (id, record) in records.iter().filter(|(_, record)| record.time.is_some()) {
            if let Some(name) = subject(record) {
                if let (Some(Step::TakesOver), Some(server)) = (record.step, record.server) {
                    held.entry(server).or_default().insert(name.to_lowercase());
                }
                let new = || RoleState { name: name.to_owned(), ..RoleState::default() };
                self.read(roles.entry(name.to_lowercase()).or_insert_with(new), id);
            } else if is_move_order(record) {
                self.general_order_ms = Some(record.millis());
            } else if let Some(server) = record.server {
                let has_ended = matches!(record.step, Some(Step::Stops | Step::Starts { .. }));
                if has_ended || matches!(record.cause(), Some(Cause::QuorumLost | Cause::SqlStopped)) {
                    self.troubles.insert(server, record.millis());
                }
                for key in has_ended.then(|| held.remove(&server)).flatten().unwrap_or_default() {
                    if let Some(role) = roles.get_mut(&key).filter(|role| role.primary == Some(server)) {
                        self.forget_stale_failure(role, id);
                        self.lose_primary(role, id);
                    }
                }
            }
        }
        roles
    }

    fn read(&mut self, role: &mut RoleState, id: RecordId) {
        let records = self.records;
        let record = &records[id];
        self.forget_stale_failure(role, id);
        if let Some(failure) = &mut role.failure {
            failure.latest = id;
        }
        let is_order = is_move_order(record) || record.mark == Some(Mark::OnlineRequest);
        if is_order {
            self.read_order(role, id);
        }
        match record.step {
            Some(step @ (Step::TakesOver | Step::Online | Step::Settles)) => {
                self.close(role, VacancyEnd::Arrival(Box::new(record.clone())));
                role.waiting.clear();
                role.requested_ms = None;
                if step == Step::TakesOver {
                    role.primary = record.server;
                }
            }
            // A replica is a secondary only while there is a primary.
            Some(Step::Follows) => {
                role.waiting.clear();
                role.primary.take_if(|primary| Some(*primary) == record.server);
                self.close(role, VacancyEnd::NotLogged);
            }
            Some(Step::Leaves(_)) if role.primary.is_none() || role.primary == record.server => {
                self.lose_primary(role, id);
            }
            Some(Step::Waits) if !is_order => {
                role.waiting.retain(|known| records[*known].server != record.server);
                role.waiting.push(id);
            }
            Some(Step::Moves) => role.failure.iter_mut().for_each(|failure| failure.overdue_ms = None),
            Some(_) => {}
            None => self.read_report(role, id),
        }
    }

    /// Not every log shows that a role is back, so a failure without any further sign is taken to be over.
    fn forget_stale_failure(&mut self, role: &mut RoleState, id: RecordId) {
        let Some(failure) = role.failure else { return };
        let record = &self.records[id];
        let limit = match failure.overdue_ms {
            _ if failure.is_proven && !role.waiting.is_empty() => return,
            Some(_) if record.server.is_some() && self.records[failure.latest].server.is_some() => return,
            Some(_) if self.records[failure.latest].log_kind == LogKind::ClusterLog => MAX_SILENCE_MS,
            Some(_) => MAX_RETRY_MS,
            None if failure.order.is_some() => MAX_MOVE_MS,
            None if record.server.is_some() && record.cause() == Some(Cause::LeaseExpired) => MAX_FREEZE_MS,
            None => MAX_RECORD_GAP_MS,
        };
        if self.records.elapsed(failure.latest, id) > limit {
            self.close(role, VacancyEnd::NotLogged);
        }
    }

    /// Finds the first secondary that lost its primary, and not its own quorum or service.
    fn waiting_secondary(&self, role: &RoleState) -> Option<RecordId> {
        role.waiting.iter().copied().find(|id| {
            let trouble = self.records[*id].server.and_then(|server| self.troubles.get(&server));
            trouble.is_none_or(|time| *time < self.records.time(*id) - MAX_LAG_MS)
        })
    }

    fn lose_primary(&self, role: &mut RoleState, id: RecordId) {
        let record = &self.records[id];
        let (max_delay_ms, grace_ms) = match record.step {
            Some(Step::Starts { .. }) => {
                let silence_ms =
                    last_sign_of_life(self.records, id).map(|alive| record.millis() - alive.millis());
                (silence_ms.unwrap_or(MAX_SILENCE_MS) + MAX_LAG_MS, MAX_DRIFT_MS)
            }
            Some(Step::Leaves(Reason::Lease)) => (MAX_FREEZE_MS, MAX_DRIFT_MS),
            // A requested move reads alike, and another log may have its order later.
            Some(Step::Leaves(Reason::Offline | Reason::Unstated)) => (MAX_RECORD_GAP_MS, MAX_LAG_MS),
            _ => (MAX_RECORD_GAP_MS, MAX_DRIFT_MS),
        };
        let noticed =
            self.waiting_secondary(role).filter(|wait| self.records.elapsed(*wait, id) <= max_delay_ms);
        let drain = self.general_order_ms.filter(|order| record.millis() - order <= MAX_LAG_MS);
        role.requested_ms = role.requested_ms.max(drain);
        role.primary = None;
        let failure = role.failure.get_or_insert(Failure::at(id));
        failure.first = failure.first.min(noticed.unwrap_or(id));
        failure.overdue_ms.get_or_insert(record.millis() + grace_ms);
        failure.is_proven = true;
    }

    /// Reads a record that changes no state, such as a failed health check.
    fn read_report(&self, role: &mut RoleState, id: RecordId) {
        let record = &self.records[id];
        let stays_down =
            record.mark == Some(Mark::OnlineFailure) || record.cause().is_some_and(Cause::prevents_failover);
        let has_failed = record.evidence == UnexplainedFailure
            || matches!(record.evidence, ProvenCause(cause) if cause.takes_role_down());
        let is_of_secondary = record.server.zip(role.primary).is_some_and(|(own, primary)| own != primary);
        let noticed = self.waiting_secondary(role);
        if !(stays_down || has_failed) || is_of_secondary && noticed.is_none() {
            return;
        }
        let failure = role.failure.get_or_insert(Failure::at(id));
        if stays_down && (role.primary.is_none() || noticed.is_some()) {
            if !failure.is_proven {
                failure.first = failure.first.min(noticed.unwrap_or(id));
            }
            failure.overdue_ms.get_or_insert(record.millis() + MAX_CAUSE_DELAY_MS);
            failure.is_proven = true;
            role.requested_ms = None;
        }
    }

    fn read_order(&mut self, role: &mut RoleState, id: RecordId) {
        let records = self.records;
        let record = &records[id];
        let now = record.millis();
        let own_wait = role.waiting.iter().copied().find(|wait| {
            records[*wait].server == record.server && records.elapsed(*wait, id) > MAX_CAUSE_DELAY_MS
        });
        let wait =
            own_wait.or(self.waiting_secondary(role).filter(|wait| records.elapsed(*wait, id) > MAX_LAG_MS));
        let is_overdue = role.failure.and_then(|failure| failure.overdue_ms).is_some_and(|time| now > time);
        let is_requested = role.requested_ms.is_some_and(|time| now - time <= MAX_MOVE_MS);
        if (is_overdue || wait.is_some()) && !is_requested {
            let failure = role.failure.get_or_insert(Failure::at(wait.unwrap_or(id)));
            *failure = Failure { latest: id, order: Some(id), is_proven: true, ..*failure };
            role.recovered_ms = Some(now);
            self.recoveries.push(id);
        } else if role.recovered_ms.is_some_and(|time| now - time <= MAX_DRIFT_MS) {
            self.recoveries.push(id);
        } else if is_move_order(record) {
            role.requested_ms = Some(now);
        }
    }

    fn close(&mut self, role: &mut RoleState, end: VacancyEnd) {
        let noticed = self.waiting_secondary(role);
        let Some(failure) = role.failure.take().or(noticed.map(Failure::at)) else { return };
        let latest_ms = self.records.time(failure.latest);
        let (is_telling, until_ms) = match &end {
            VacancyEnd::Arrival(arrival) => (failure.is_proven || noticed.is_some(), arrival.millis()),
            VacancyEnd::Awaited { .. } => (true, latest_ms),
            VacancyEnd::NotLogged => (failure.is_proven && failure.first != failure.latest, latest_ms),
        };
        if is_telling {
            self.vacancies.push(Vacancy {
                role: role.name.clone(),
                first_sign: self.records[failure.first].clone(),
                until_ms,
                order: failure.order.map(|id| Box::new(as_recovery(&self.records[id]))),
                end,
                is_proven: failure.is_proven,
            });
        }
    }
}
