//! Makes incidents of handovers: joins those with one cause, and gives each the records that belong to it.

use std::collections::{BTreeMap, BTreeSet};

use super::handover::{Handover, MAX_CRASH_TO_TAKEOVER_MS, MAX_LAG_MS};
use super::judge::Finding;
use super::records::{RecordId, Records};
use super::starts::last_sign_of_life;
use super::tenure::MAX_STALL_MS;
use super::{Change, Doubt, Host, Outcome, RoleKind, Step, owner_changes};
use crate::LogDiagnosis;
use crate::cause::Cause;
use crate::incident::{Incident, MAX_CAUSE_DELAY_MS, MAX_RECORD_GAP_MS, without_repetitions};
use crate::moves;
use crate::observation::Observation;
use crate::reasons::Health;
use crate::servers::ServerId;
use crate::signs::CauseEvidence::{Bookkeeping, LikelyCause, ProvenCause};

/// Handovers of different roles that one cause on one server explains. It is never empty.
struct Episode<'a> {
    parts: Vec<&'a (Handover, Finding)>,
    /// In lower case and in order. Most episodes have one, for which a set would take ten times the memory.
    roles: Vec<String>,
}

/// The claim of an episode to a record. The smallest wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Claim {
    distance_ms: i64,
    episode: usize,
}

/// Adds the incidents of some handovers, and returns the records that belong to them.
pub(super) fn add_incidents(
    handovers: &[(Handover, Finding)],
    records: &Records,
    diagnosis: &mut LogDiagnosis,
) -> BTreeSet<RecordId> {
    let episodes = join(handovers, records);
    // A record that several episodes could use goes to the nearest.
    let mut claims: BTreeMap<RecordId, Claim> = BTreeMap::new();
    for (number, episode) in episodes.iter().enumerate() {
        for (id, distance_ms) in episode.candidates(records) {
            let claim = Claim { distance_ms, episode: number };
            claims.entry(id).and_modify(|best| *best = claim.min(*best)).or_insert(claim);
        }
    }
    let mut members: Vec<BTreeSet<RecordId>> =
        episodes.iter().map(|one| one.key_records().collect()).collect();
    for (id, claim) in claims {
        members[claim.episode].insert(id);
    }
    let mut claimed = BTreeSet::new();
    for (episode, mut members) in episodes.iter().zip(members) {
        episode.release_earlier_move(&mut members, records);
        let shown = members.iter().map(|id| &records[*id]).filter(|one| one.evidence != Bookkeeping);
        diagnosis.add(episode.to_incident(&Vec::from_iter(shown), records));
        claimed.extend(members);
    }
    claimed
}

fn join<'a>(handovers: &'a [(Handover, Finding)], records: &Records) -> Vec<Episode<'a>> {
    let mut episodes = Vec::<Episode<'a>>::new();
    let mut latest = BTreeMap::new();
    for part @ (handover, finding) in handovers {
        let sign = &records[finding.sign];
        let role = handover.role.to_lowercase();
        let key = (handover.old.as_ref().map(|old| old.server).ok_or(sign.server), finding.cause);
        let fits = |episode: &&mut Episode<'a>| {
            let elapsed = sign.millis() - records.time(episode.finding().sign);
            elapsed.abs() <= MAX_RECORD_GAP_MS && !episode.has_role(&role)
        };
        if let Some(episode) =
            latest.get(&key).and_then(|number: &usize| episodes.get_mut(*number)).filter(fits)
        {
            episode.parts.push(part);
            episode.roles.insert(episode.roles.partition_point(|other| *other < role), role);
        } else {
            latest.insert(key, episodes.len());
            episodes.push(Episode { parts: vec![part], roles: vec![role] });
        }
    }
    episodes
}

impl Episode<'_> {
    fn handover(&self) -> &Handover {
        &self.parts[0].0
    }

    fn finding(&self) -> &Finding {
        &self.parts[0].1
    }

    fn has_role(&self, role: &str) -> bool {
        self.roles.binary_search(&role.to_lowercase()).is_ok()
    }

    fn old_server(&self) -> Option<ServerId> {
        self.handover().old.as_ref().map(|old| old.server)
    }

    /// Returns the records that the history itself puts into the episode, however far apart they are.
    fn key_records(&self) -> impl Iterator<Item = RecordId> {
        self.parts.iter().flat_map(|(handover, finding)| {
            let end = handover.end().filter(|_| finding.doubt.is_none());
            let steps =
                [Some(handover.pivot), Some(finding.sign), end, handover.notice(), handover.cluster_move];
            steps.into_iter().flatten().chain(finding.consequences.iter().copied())
        })
    }

    /// Returns the records that may belong to the episode, each with its distance in time.
    fn candidates(&self, records: &Records) -> Vec<(RecordId, i64)> {
        let mut found: Vec<(RecordId, i64)> = self.key_records().map(|id| (id, -1)).collect();
        let moments: BTreeSet<i64> = self.key_records().map(|id| records.time(id)).collect();
        let (first, last) = self.handover().span(records);
        let windows =
            moments.iter().chain([&first]).map(|moment| moment / MAX_RECORD_GAP_MS).collect::<BTreeSet<_>>();
        let distance = |time: i64| {
            let neighbors = moments.range(..time).next_back().into_iter().chain(moments.range(time..).next());
            neighbors.chain([&first]).map(|moment| (moment - time).abs()).min().unwrap_or_default()
        };
        for window in windows {
            let near = records.between((window - 2) * MAX_RECORD_GAP_MS, (window + 2) * MAX_RECORD_GAP_MS);
            let near = near.map(|(id, record)| (id, distance(record.millis())));
            found.extend(
                near.filter(|(id, distance)| *distance <= MAX_RECORD_GAP_MS && self.is_related(records, *id)),
            );
        }
        found.extend(self.return_of_old_server(records, last).map(|id| (id, MAX_RECORD_GAP_MS)));
        found.extend(self.late_reports(records, last).map(|id| (id, MAX_RECORD_GAP_MS)));
        found
    }

    /// Returns the failures that a frozen node logs after the takeover, until its replica gives up the role.
    fn late_reports(&self, records: &Records, takeover_ms: i64) -> impl Iterator<Item = RecordId> {
        let end = self.handover().report_delay_ms(records).and(self.handover().end());
        end.into_iter().flat_map(move |end| {
            let node = &records[end].logging_node;
            let reports = records.between(takeover_ms, records.time(end)).filter(move |(id, one)| {
                let is_timeout =
                    matches!(one.cause(), None | Some(Cause::LeaseExpired | Cause::HealthCheckTimeout));
                is_timeout && node.is_some() && one.logging_node == *node && self.is_related(records, *id)
            });
            reports.map(|(id, _)| id)
        })
    }

    /// Whether a record near the episode has a part in it. What another server says about itself has none.
    fn is_related(&self, records: &Records, id: RecordId) -> bool {
        let record = &records[id];
        if self.is_trouble_after_move(records, record) {
            return false;
        }
        let Some(server) = record.server else { return true };
        let is_other_role = record.mentioned_names.role.as_ref().is_some_and(|role| !self.has_role(role));
        let old = self.handover().old.as_ref().filter(|old| old.server == server);
        if is_other_role {
            // The groups of which the old primary is a secondary suffer with it.
            return old.is_some()
                && matches!(record.step, Some(Step::Waits | Step::Follows))
                && record.cause().is_none();
        }
        if old.is_some_and(|old| old.start.is_some_and(|start| id < start)) {
            return false;
        }
        match (record.evidence, old) {
            (ProvenCause(cause) | LikelyCause(cause), _)
                if cause.prevents_failover() || cause == Cause::AdminMove =>
            {
                true
            }
            (ProvenCause(cause) | LikelyCause(cause), Some(_)) => self.explains(records, record, cause),
            (LikelyCause(cause), None) => cause == self.finding().cause,
            (_, Some(_)) => true,
            (_, None) => {
                let echoes_cause = record.cause() == Some(self.finding().cause) && record.step.is_none();
                let has_no_cause = matches!(record.cause(), None | Some(Cause::Unknown));
                let is_start = matches!(record.step, Some(Step::Starts { .. }));
                (echoes_cause || has_no_cause) && !is_start
            }
        }
    }

    /// Whether a record shows trouble after an ordered move has ended, which is another incident.
    fn is_trouble_after_move(&self, records: &Records, record: &Observation) -> bool {
        let (last, finding) = self.parts[self.parts.len() - 1];
        let is_order = |id: RecordId| records[id].cause() == Some(Cause::AdminMove);
        let is_ordered = match (finding.cause, last.cluster_move) {
            (Cause::AdminMove, _) => true,
            (Cause::Unknown, Some(id)) => is_order(id),
            _ => false,
        };
        let has_ended =
            last.takeover_ms(records).is_some_and(|end| record.millis() - end > MAX_CAUSE_DELAY_MS);
        let is_of_stop =
            finding.consequences.iter().any(|stop| records.time(*stop) - record.millis() <= MAX_LAG_MS);
        is_ordered && has_ended && record.shows_trouble() && !is_of_stop
    }

    /// Gives up the records of another role's move that had ended before the episode began.
    fn release_earlier_move(&self, members: &mut BTreeSet<RecordId>, records: &Records) {
        if self.finding().cause.is_planned() {
            return;
        }
        let of_cluster = Vec::from_iter(members.iter().copied().filter(|id| records[*id].server.is_none()));
        let Some(length) = moves::finished_move_length(of_cluster.iter().map(|id| &records[*id])) else {
            return;
        };
        let (began, _) = self.handover().span(records);
        let earlier = &of_cluster[..length];
        if earlier.iter().all(|id| records.time(*id) < began - MAX_CAUSE_DELAY_MS) {
            members.retain(|id| earlier.binary_search(id).is_err());
        }
    }

    /// Whether a move that the cluster logged is one of the handovers.
    fn has_change(&self, change: &Change) -> bool {
        // Setup calls the role of an instance `SQL Server (NAME)`, while its error log has `NETWORK\NAME`.
        let is_its_instance = |handover: &Handover| {
            let instance = handover.role.split_once('\\').map_or("MSSQLSERVER", |(_, name)| name);
            handover.kind == RoleKind::Instance
                && change.role.eq_ignore_ascii_case(&format!("SQL Server ({instance})"))
        };
        self.has_role(&change.role) || is_its_instance(self.handover())
    }

    /// Whether the episode accounts for a cause in the log of the old holder, which is otherwise an incident of
    /// its own.
    fn explains(&self, records: &Records, record: &Observation, cause: Cause) -> bool {
        let finding = self.finding();
        let signs = || finding.consequences.iter().chain([&finding.sign]).map(|id| &records[*id]);
        let repeats_sign =
            record.step != Some(Step::Stops) && signs().any(|sign| sign.cause() == Some(cause));
        // Every shutdown logs a loss of quorum first.
        let is_next_shutdown = |sign: &Observation| {
            sign.shows_windows_shutdown() && (0..=MAX_LAG_MS).contains(&(sign.millis() - record.millis()))
        };
        let announces_shutdown = cause == Cause::QuorumLost && signs().any(is_next_shutdown);
        // The lease of a primary expires after any fault.
        let is_side_effect =
            record.step.is_none() && (cause == finding.cause || cause == Cause::LeaseExpired);
        repeats_sign || announces_shutdown || is_side_effect
    }

    /// Returns the records in which the old holder starts and is a secondary again, if that is soon.
    fn return_of_old_server(&self, records: &Records, time: i64) -> impl Iterator<Item = RecordId> {
        let rejoins = self.parts.iter().filter_map(|(handover, _)| handover.old.as_ref()?.rejoin);
        let stop = self.key_records().find(|id| records[*id].step == Some(Step::Stops));
        let start = stop.and_then(|stop| {
            let mut later = records.between(records.time(stop), time + MAX_STALL_MS);
            later.find(|(_, one)| {
                one.server == self.old_server() && matches!(one.step, Some(Step::Starts { .. }))
            })
        });
        let is_soon = move |id: &RecordId| records.time(*id) - time <= MAX_STALL_MS;
        rejoins.filter(is_soon).chain(start.map(|(id, _)| id))
    }

    fn to_incident(&self, members: &[&Observation], records: &Records) -> Incident {
        let (handover, finding) = self.parts[0];
        let sign = &records[finding.sign];
        let last_alive = last_sign_of_life(records, finding.sign).filter(|_| finding.cause == Cause::Crashed);
        // A crash is dated by its last activity, or by the other replica if that comes closer.
        let noticed = handover.notice().map(|notice| &records[notice]).filter(|notice| {
            finding.cause == Cause::Crashed
                && last_alive
                    .as_ref()
                    .is_none_or(|alive| notice.millis() - alive.millis() > MAX_CRASH_TO_TAKEOVER_MS)
        });
        let first = noticed.or(last_alive.as_ref()).unwrap_or(sign);
        let mut rows: Vec<&Observation> = members.iter().copied().chain(&last_alive).collect();
        if rows.is_empty() {
            rows.push(first);
        }
        rows.sort_by_key(|record| record.millis());
        let consequences = finding.consequences.iter().filter_map(|id| records[*id].cause());
        let obstacles =
            members.iter().filter_map(|one| one.cause().filter(|cause| cause.prevents_failover()));
        let lacks_successor = !handover.has_arrived() && handover.outcome == Outcome::Moved;
        // The start after a crash may be on another node of a clustered instance.
        let node = handover.old.as_ref().and_then(|old| match (&old.host, old.kind) {
            _ if sign.is_failed_start() => sign.logging_node.clone(),
            (Host::Named(node), RoleKind::Instance) => Some(node.clone()),
            _ => records[old.start.or(old.end)?].logging_node.clone(),
        });
        let mut incident = Incident {
            cause: finding.cause,
            is_cause_certain: self.parts.iter().any(|(_, finding)| finding.is_certain),
            consequences: consequences.chain(obstacles).collect(),
            first_cause_observation: first.clone(),
            node,
            role: Some(handover.role.clone()),
            resource: None,
            timeline: without_repetitions(rows.into_iter()),
            changes: Vec::new(),
            is_on_secondary: false,
            steady_roles: Vec::new(),
            health: Health::default(),
            failed_takeover: None,
            outage: None,
            system_event: None,
            given_logs: Vec::new(),
            report_delay_ms: handover.report_delay_ms(records),
            doubts: finding
                .doubt
                .into_iter()
                .chain(lacks_successor.then_some(Doubt::NewLogMissing))
                .collect(),
        };
        // SQLDIAG shows the same orderly end of a role for a shutdown as for a move.
        let may_be_move = matches!(finding.cause, Cause::AdminMove | Cause::Unknown);
        let is_of_cluster = |one: &&Observation| {
            one.server.is_none() && (may_be_move || one.evidence != LikelyCause(Cause::AdminMove))
        };
        let of_cluster: Vec<&Observation> = members.iter().copied().filter(is_of_cluster).collect();
        // What is done to end a long outage did not cause it.
        let (began_ms, arrived_ms) = handover.span(records);
        let left_ms = if handover.is_recovery(records) {
            arrived_ms.min(began_ms + MAX_RECORD_GAP_MS)
        } else {
            arrived_ms
        };
        let latest_ms = left_ms.max(incident.first_cause_observation.millis()) + MAX_CAUSE_DELAY_MS;
        let signs = Vec::from_iter(of_cluster.iter().copied().filter(|one| !one.is_recovery()));
        if let Some(other) = Incident::of(&signs) {
            add_view_of_cluster(&mut incident, other, latest_ms, handover.kind);
        }
        let mut seen = BTreeSet::from([incident.cause]);
        if incident.cause == Cause::StartFailed {
            seen.extend(Cause::OCCASIONS_OF_START);
        }
        incident.consequences.retain(|cause| seen.insert(*cause));
        let own = self.parts.iter().map(|(handover, _)| handover.to_change(records, incident.cause));
        let others = owner_changes(&of_cluster, incident.node.as_ref()).into_iter();
        incident.changes = own.chain(others.filter(|change| !self.has_change(change))).collect();
        incident
    }
}

/// Combines the cause that error logs show with the one in the logs of the cluster, which see more. What
/// those show after `latest_ms` did not cause the handover.
fn add_view_of_cluster(incident: &mut Incident, other: Incident, latest_ms: i64, kind: RoleKind) {
    let own = incident.cause;
    let is_confirmed = other.cause == own || other.consequences.contains(&own);
    let is_guess = own == Cause::Unknown || own.is_planned() && !incident.is_cause_certain && !is_confirmed;
    // The cluster stops an instance that has failed its health check.
    let is_terminated = kind == RoleKind::Instance
        && own == Cause::SqlStopped
        && matches!(other.cause, Cause::HealthCheckTimeout | Cause::SqlUnhealthy)
        && other.first_cause_observation.millis() < incident.first_cause_observation.millis();
    let is_root = other.first_cause_observation.millis() <= latest_ms
        && !other.cause.prevents_failover()
        && (is_guess || is_terminated || own.is_consequence_of(other.cause));
    let shown = [other.cause].into_iter().chain(other.consequences).filter(|cause| *cause != Cause::Unknown);
    incident.consequences = shown.chain(std::mem::take(&mut incident.consequences)).collect();
    if is_root {
        if !is_guess {
            incident.consequences.push(own);
        }
        incident.cause = other.cause;
        incident.is_cause_certain = other.is_cause_certain;
        incident.first_cause_observation = other.first_cause_observation;
        incident.resource = other.resource;
        incident.node = other.node.filter(|_| other.cause != Cause::Unknown).or(incident.node.take());
        incident.doubts.retain(|doubt| *doubt == Doubt::NewLogMissing || other.cause == Cause::Unknown);
    } else if is_confirmed && own != Cause::Unknown {
        incident.is_cause_certain = true;
    }
}
