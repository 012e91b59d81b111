//! Asks the logs of a server where it was at a moment in which it logged nothing.

use super::handover::MAX_LAG_MS;
use super::records::{RecordId, Records};
use super::starts::{MAX_START_MS, last_sign_of_life};
use super::tenure::{RoleHistory, Tenure};
use super::{Host, Step, may_concern};
use crate::incident::Incident;
use crate::observation::MAX_NEARBY_RECORDS;
use crate::observation::Observation;
use crate::servers::{self, PerServer, Server, ServerId};
use crate::signs::CauseEvidence::{Bookkeeping, UnexplainedFailure};

/// The limit on the roles that one incident names as untouched.
const MAX_STEADY_ROLES: usize = 10;

/// The records of each server.
pub(super) struct Presence<'a> {
    servers: &'a [Server],
    own_records: PerServer<Vec<RecordId>>,
}

/// A period in which the log of a primary shows that it kept its role.
pub(crate) struct Reign {
    role: String,
    host: Host,
    /// The other servers that have a replica of the role.
    secondaries: Vec<ServerId>,
    start_ms: i64,
    end_ms: i64,
}

impl<'a> Presence<'a> {
    pub(super) fn new(records: &Records, servers: &'a [Server]) -> Presence<'a> {
        let mut own_records = PerServer::<Vec<RecordId>>::new(servers);
        for (id, record) in records.iter() {
            if let Some(server) = record.server {
                own_records[server].push(id);
            }
        }
        Presence { servers, own_records }
    }

    /// Returns the records of a server before a record, and those from it on.
    fn around(&self, server: ServerId, id: RecordId) -> (&[RecordId], &[RecordId]) {
        let own = &self.own_records[server];
        own.split_at(own.partition_point(|own| *own < id))
    }

    fn server_named(&self, name: &str) -> Option<ServerId> {
        servers::ids(self.servers).find(|server| self.servers[*server].has_name(name))
    }

    /// Returns the time since which a server was not running at a record, if its next start tells.
    fn down_since(&self, server: ServerId, id: RecordId, records: &Records) -> Option<i64> {
        let start = *self.around(server, id).1.first()?;
        last_sign_of_life(records, start).map(|alive| alive.millis())
    }

    /// Returns the only partner of a server, unless its own log shows that it did not have the role around a
    /// record.
    pub(super) fn partner(&self, known: &Tenure, id: RecordId, records: &Records) -> Option<Host> {
        let mut partners = self.servers[known.server].partners(&known.role);
        let name = partners.next().filter(|_| partners.next().is_none())?;
        let is_out = self.server_named(name).is_some_and(|partner| self.is_out(partner, known, id, records));
        (!is_out).then(|| Host::Named(name.clone()))
    }

    /// Whether a server was a secondary before and after a record, or had been stopped long before it.
    fn is_out(&self, server: ServerId, known: &Tenure, id: RecordId, records: &Records) -> bool {
        let (before, after) = self.around(server, id);
        let role_step = |id: &RecordId| {
            let record = &records[*id];
            record.step.filter(|_| may_concern(record, &known.role))
        };
        let nearby = MAX_NEARBY_RECORDS;
        match (
            before.iter().rev().take(nearby).find_map(role_step),
            after.iter().take(nearby).find_map(role_step),
        ) {
            (Some(Step::Follows | Step::Waits), Some(Step::Follows | Step::Waits)) => true,
            (Some(Step::Stops | Step::Exits), Some(Step::Starts { .. })) => {
                // A file may be missing in between, but then the start tells of a later activity.
                self.down_since(server, id, records)
                    .is_some_and(|since| records.time(id) - since > MAX_START_MS + MAX_LAG_MS)
            }
            _ => false,
        }
    }

    /// Whether a server became the primary at its start, while all its partners were still down.
    fn is_first_to_start(&self, tenure: &Tenure, records: &Records) -> bool {
        let Some(takeover) = tenure.start else { return false };
        let earlier = self.around(tenure.server, takeover).0.iter().rev().map(|id| &records[*id]);
        let mut recent = earlier
            .take(MAX_NEARBY_RECORDS)
            .take_while(|one| records.time(takeover) - one.millis() <= MAX_START_MS);
        let Some(start) = recent.find(|one| matches!(one.step, Some(Step::Starts { .. }))) else {
            return false;
        };
        let is_down = |name: &String| {
            let since =
                self.server_named(name).and_then(|partner| self.down_since(partner, takeover, records));
            since.is_some_and(|since| since < start.millis())
        };
        let mut partners = self.servers[tenure.server].partners(&tenure.role).peekable();
        partners.peek().is_some() && partners.all(is_down)
    }

    /// A replica that starts alone may pass through the secondary role. It took over from nobody, and leaving
    /// that role was no failure.
    pub(super) fn settle_first_starts(&self, role: &mut RoleHistory, records: &mut Records) {
        let mut previous = None;
        for tenure in &mut role.tenures {
            let follows_other = previous.replace(tenure.server).is_some_and(|old| old != tenure.server);
            let Some((notice, takeover)) = tenure.notice.zip(tenure.start) else { continue };
            if follows_other || !self.is_first_to_start(tenure, records) {
                continue;
            }
            tenure.notice = None;
            for id in self.around(tenure.server, notice).1.iter().take_while(|id| **id < takeover) {
                let record = &mut records[*id];
                if record.evidence == UnexplainedFailure && may_concern(record, &tenure.role) {
                    record.evidence = Bookkeeping;
                }
            }
        }
    }

    /// Lists the periods in which a role stayed with its primary while other replicas were logging.
    pub(super) fn reigns(&self, role: &RoleHistory, records: &Records) -> Vec<Reign> {
        let mut replicas = Vec::from_iter(role.steps.iter().filter_map(|step| records[*step].server));
        replicas.sort_unstable();
        replicas.dedup();
        let reign = |(position, tenure): (usize, &Tenure)| {
            let secondaries = Vec::from_iter(replicas.iter().copied().filter(|one| *one != tenure.server));
            let last = match tenure.end {
                Some(end) if matches!(records[end].step, Some(Step::Leaves(_) | Step::Stops)) => end,
                // The start after a crash says nothing about the time before it.
                Some(end) => *self.around(tenure.server, end).0.last()?,
                None => *self.own_records[tenure.server].last()?,
            };
            // A stalled primary does not know that it was replaced.
            let replaced = role.tenures.get(position + 1).and_then(|next| next.notice.or(next.start));
            let end_ms = records.time(replaced.map_or(last, |replaced| replaced.min(last)));
            let start_ms = records.time(tenure.start?);
            (!secondaries.is_empty()).then(|| Reign {
                role: tenure.role.clone(),
                host: tenure.host.clone(),
                secondaries,
                start_ms,
                end_ms,
            })
        };
        role.tenures.iter().enumerate().filter_map(reign).collect()
    }
}

/// Names the roles that stayed with their primary during each incident of a secondary.
pub(crate) fn name_steady_roles(incidents: &mut [Incident], reigns: &[Reign]) {
    for incident in incidents.iter_mut().filter(|one| one.is_on_secondary && one.changes.is_empty()) {
        let Some(server) = incident.first_cause_observation.server else { continue };
        let signs =
            || incident.timeline.iter().filter(|one| one.shows_cause_or_failure()).map(Observation::millis);
        let Some((first, last)) = signs().min().zip(signs().max()) else { continue };
        let covers = |reign: &&Reign| {
            reign.start_ms < first && last < reign.end_ms && reign.secondaries.contains(&server)
        };
        let steady = reigns.iter().filter(covers).take(MAX_STEADY_ROLES);
        incident.steady_roles.extend(steady.map(|reign| (reign.role.clone(), reign.host.clone())));
    }
}
