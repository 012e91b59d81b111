//! Makes incidents of handovers: joins those with one cause, and gives each the records that belong to it.

use std::collections::{BTreeMap, BTreeSet};

use super::handover::{Handover, MAX_CRASH_TO_TAKEOVER_MS, MAX_LAG_MS};
use super::judge::Finding;
use super::starts::last_sign_of_life;
use super::tenure::MAX_STALL_MS;
use super::{Doubt, Host, Outcome, RoleKind, Step, between, owner_changes};
use crate::logs::LogDiagnosis;
use crate::logs::cause::Cause;
use crate::logs::incident::{Incident, MAX_CAUSE_DELAY_MS, MAX_RECORD_GAP_MS, without_repetitions};
use crate::logs::observation::Observation;
use crate::logs::signs::CauseEvidence::{Bookkeeping, LikelyCause, ProvenCause};

/// Handovers of different roles that one cause on one server explains. It is never empty.
struct Episode<'a> {
    parts: Vec<&'a (Handover, Finding)>,
    /// In lower case and in order. Most episodes have one, for which a set would take ten times the memory.
    roles: Vec<String>,
}

/// Adds the incidents of some handovers, and returns for each record whether it belongs to one.
pub(super) fn add_incidents(
    handovers: &[(Handover, Finding)],
    records: &[Observation],
    diagnosis: &mut LogDiagnosis,
) -> Vec<bool> {
    let episodes = join(handovers, records);
    // A record that several episodes could use goes to the nearest.
    let mut claims: Vec<Option<(i64, usize)>> = vec![None; records.len()];
    for (number, episode) in episodes.iter().enumerate() {
        for (index, distance) in episode.candidates(records) {
            claims[index] =
                Some(claims[index].map_or((distance, number), |claim| claim.min((distance, number))));
        }
    }
    let mut members: Vec<BTreeSet<usize>> = episodes.iter().map(|one| one.key_records().collect()).collect();
    for (index, claim) in claims.iter().enumerate() {
        if let Some((_, number)) = claim {
            members[*number].insert(index);
        }
    }
    for (episode, members) in episodes.iter().zip(members) {
        let members = members.into_iter().map(|index| &records[index]);
        diagnosis.add(
            episode.to_incident(&Vec::from_iter(members.filter(|one| one.evidence != Bookkeeping)), records),
        );
    }
    claims.iter().map(Option::is_some).collect()
}

fn join<'a>(handovers: &'a [(Handover, Finding)], records: &[Observation]) -> Vec<Episode<'a>> {
    let (mut episodes, mut latest) = (Vec::<Episode<'a>>::new(), BTreeMap::new());
    for part @ (handover, finding) in handovers {
        let (sign, role) = (&records[finding.sign], handover.role.to_lowercase());
        let key = (handover.old.as_ref().map(|old| old.server).ok_or(sign.server), finding.cause);
        let fits = |episode: &&mut Episode<'a>| {
            let elapsed = sign.millis() - records[episode.finding().sign].millis();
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
    fn finding(&self) -> &Finding {
        &self.parts[0].1
    }

    fn has_role(&self, role: &str) -> bool {
        self.roles.binary_search(&role.to_lowercase()).is_ok()
    }

    fn old_server(&self) -> Option<usize> {
        self.parts[0].0.old.as_ref().map(|old| old.server)
    }

    /// Returns the records that the history itself puts into the episode, however far apart they are.
    fn key_records(&self) -> impl Iterator<Item = usize> {
        self.parts.iter().flat_map(|(handover, finding)| {
            let end = handover.end().filter(|_| finding.doubt.is_none());
            let steps = [Some(handover.pivot), Some(finding.sign), end, handover.notice()];
            steps.into_iter().flatten().chain(finding.consequences.iter().copied())
        })
    }

    /// Returns the records that may belong to the episode, each with its distance in time.
    fn candidates(&self, records: &[Observation]) -> Vec<(usize, i64)> {
        let mut found: Vec<(usize, i64)> = self.key_records().map(|index| (index, -1)).collect();
        let moments: BTreeSet<i64> = self.key_records().map(|index| records[index].millis()).collect();
        let (first, last) = self.parts[0].0.span(records);
        let windows =
            moments.iter().chain([&first]).map(|moment| moment / MAX_RECORD_GAP_MS).collect::<BTreeSet<_>>();
        let distance = |time: i64| {
            let neighbors = moments.range(..time).next_back().into_iter().chain(moments.range(time..).next());
            neighbors.chain([&first]).map(|moment| (moment - time).abs()).min().unwrap_or_default()
        };
        for window in windows {
            let near = between(records, (window - 2) * MAX_RECORD_GAP_MS, (window + 2) * MAX_RECORD_GAP_MS);
            let near = near.map(|(index, record)| (index, distance(record.millis())));
            found.extend(near.filter(|(index, distance)| {
                *distance <= MAX_RECORD_GAP_MS && self.is_related(records, *index)
            }));
        }
        found.extend(self.return_of_old_server(records, last).map(|index| (index, MAX_RECORD_GAP_MS)));
        found
    }

    /// Whether a record near the episode has a part in it. What another server says about itself has none.
    fn is_related(&self, records: &[Observation], index: usize) -> bool {
        let record = &records[index];
        let Some(server) = record.server else { return true };
        let is_other_role = record.mentioned_names.role.as_ref().is_some_and(|role| !self.has_role(role));
        let old = self.parts[0].0.old.as_ref().filter(|old| old.server == server);
        if is_other_role {
            // The groups of which the old primary is a secondary suffer with it.
            return old.is_some()
                && matches!(record.step, Some(Step::Waits | Step::Follows))
                && record.cause().is_none();
        }
        if old.is_some_and(|old| old.start.is_some_and(|start| index < start)) {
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
                record.cause().is_none_or(|cause| {
                    cause == Cause::Unknown || cause == self.finding().cause && record.step.is_none()
                }) && !matches!(record.step, Some(Step::Starts { .. }))
            }
        }
    }

    /// Whether the episode accounts for a cause in the log of the old holder, which is otherwise an incident of
    /// its own.
    fn explains(&self, records: &[Observation], record: &Observation, cause: Cause) -> bool {
        let finding = self.finding();
        let mut signs = finding.consequences.iter().chain([&finding.sign]).map(|index| &records[*index]);
        // Every shutdown logs a loss of quorum first.
        let precedes = |stop: &Observation| {
            cause == Cause::QuorumLost && (0..=MAX_LAG_MS).contains(&(stop.millis() - record.millis()))
        };
        signs.any(|sign| {
            sign.cause() == Some(cause) && record.step != Some(Step::Stops)
                || sign.shows_windows_shutdown() && precedes(sign)
        }) || record.step.is_none() && (cause == finding.cause || cause == Cause::LeaseExpired)
    }

    /// Returns the records in which the old holder starts and is a secondary again, if that is soon.
    fn return_of_old_server(&self, records: &[Observation], time: i64) -> impl Iterator<Item = usize> {
        let rejoins = self.parts.iter().filter_map(|(handover, _)| handover.old.as_ref()?.rejoin);
        let stop = self.key_records().find(|index| records[*index].step == Some(Step::Stops));
        let start = stop.and_then(|stop| {
            let mut later = between(records, records[stop].millis(), time + MAX_STALL_MS);
            later.find(|(_, one)| {
                one.server == self.old_server() && matches!(one.step, Some(Step::Starts { .. }))
            })
        });
        let is_soon = move |index: &usize| records[*index].millis() - time <= MAX_STALL_MS;
        rejoins.filter(is_soon).chain(start.map(|(index, _)| index))
    }

    fn to_incident(&self, members: &[&Observation], records: &[Observation]) -> Incident {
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
        rows.extend(rows.is_empty().then_some(first));
        rows.sort_by_key(|record| record.millis());
        let consequences = finding.consequences.iter().filter_map(|index| records[*index].cause());
        let obstacles =
            members.iter().filter_map(|one| one.cause().filter(|cause| cause.prevents_failover()));
        let lacks_successor = handover.new.is_none() && handover.outcome == Outcome::Moved;
        // The start after a crash may be on another node of a clustered instance.
        let node = handover.old.as_ref().and_then(|old| match (&old.host, old.kind) {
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
            doubts: finding
                .doubt
                .into_iter()
                .chain(lacks_successor.then_some(Doubt::NewLogMissing))
                .collect(),
        };
        let of_cluster: Vec<&Observation> =
            members.iter().copied().filter(|one| one.server.is_none()).collect();
        let latest_ms = records[handover.pivot].millis().max(incident.first_cause_observation.millis())
            + MAX_CAUSE_DELAY_MS;
        if let Some(other) = Incident::of(&of_cluster) {
            add_view_of_cluster(&mut incident, other, latest_ms);
        }
        let mut seen = BTreeSet::from([incident.cause]);
        incident.consequences.retain(|cause| seen.insert(*cause));
        let own = self.parts.iter().map(|(handover, _)| handover.to_change(records, incident.cause));
        let others = owner_changes(&of_cluster, incident.node.as_ref()).into_iter();
        incident.changes = own.chain(others.filter(|change| !self.has_role(&change.role))).collect();
        incident
    }
}

/// Combines the cause that error logs show with the one in the logs of the cluster, which see more. What
/// those show after `latest_ms` did not cause the handover.
fn add_view_of_cluster(incident: &mut Incident, other: Incident, latest_ms: i64) {
    let own = incident.cause;
    let is_confirmed = other.cause == own || other.consequences.contains(&own);
    let is_guess = own == Cause::Unknown || own.is_planned() && !incident.is_cause_certain && !is_confirmed;
    let is_root = other.first_cause_observation.millis() <= latest_ms
        && !other.cause.prevents_failover()
        && (is_guess || own.is_consequence_of(other.cause));
    let shown = [other.cause].into_iter().chain(other.consequences).filter(|cause| *cause != Cause::Unknown);
    incident.consequences = shown.chain(std::mem::take(&mut incident.consequences)).collect();
    if is_root {
        incident.consequences.extend((!is_guess).then_some(own));
        (incident.cause, incident.is_cause_certain) = (other.cause, other.is_cause_certain);
        (incident.first_cause_observation, incident.resource) =
            (other.first_cause_observation, other.resource);
        incident.node = other.node.filter(|_| other.cause != Cause::Unknown).or(incident.node.take());
        incident.doubts.retain(|doubt| *doubt == Doubt::NewLogMissing || other.cause == Cause::Unknown);
    } else if is_confirmed && own != Cause::Unknown {
        incident.is_cause_certain = true;
    }
}
