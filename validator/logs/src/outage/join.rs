//! Makes one incident of a failure, the attempts to bring its role back, and its recovery.

use super::Recovery;
use crate::cause::Cause;
use crate::history::{
    Change, Doubt, Host, MAX_DRIFT_MS, MAX_STALL_MS, Outcome, RoleKind, Step, Vacancy, VacancyEnd,
};
use crate::incident::{Incident, MAX_RECORD_GAP_MS};
use crate::observation::Observation;

/// The longest time from a crash, or from the start of a takeover, until a log shows that the role is down.
const MAX_DETECTION_MS: i64 = 600_000;

/// Gives each vacancy to the incident that began it. The incidents are sorted by time.
pub(crate) fn join_incidents(vacancies: Vec<Vacancy>, incidents: &mut Vec<Incident>) {
    for vacancy in vacancies {
        let first_after = |time: i64| incidents.partition_point(|one| one.sort_time_ms() <= time);
        let near = first_after(vacancy.first_sign.millis() - MAX_STALL_MS)
            ..first_after(vacancy.until_ms + MAX_DRIFT_MS);
        let members = Vec::from_iter(near.filter(|at| vacancy.includes(&incidents[*at])));
        let Some(mut lead) = vacancy.find_lead(&members, incidents) else { continue };
        if vacancy.can_have_sequels() {
            let is_joined = |at: &usize| *at != lead && vacancy.is_sequel(&incidents[*at], &incidents[lead]);
            let joined = Vec::from_iter(members.into_iter().filter(is_joined));
            lead -= joined.partition_point(|at| *at < lead);
            let sequels = Vec::from_iter(joined.into_iter().rev().map(|at| incidents.remove(at)));
            sequels.into_iter().rev().for_each(|sequel| vacancy.merge(&mut incidents[lead], sequel));
        }
        vacancy.add_to(&mut incidents[lead]);
    }
}

/// Whether error logs show who had the role.
fn has_handover(incident: &Incident) -> bool {
    incident.changes.iter().any(|change| change.kind != RoleKind::Other)
}

impl Vacancy {
    /// Finds the last change of the role in an incident, if it belongs to this period.
    fn find_change(&self, incident: &Incident) -> Option<usize> {
        let position = incident.changes.iter().rposition(|one| one.role.eq_ignore_ascii_case(&self.role))?;
        let change = &incident.changes[position];
        let start_ms = self.first_sign.millis();
        let period = match (change.outcome, change.observation.step) {
            (Outcome::NotBack | Outcome::Failed, _) => start_ms - MAX_DETECTION_MS..=self.until_ms,
            (_, Some(Step::TakesOver)) => start_ms + 1..=self.until_ms + MAX_DRIFT_MS,
            (Outcome::Moved | Outcome::Restarted, _) => start_ms..=self.until_ms,
        };
        period.contains(&change.observation.millis()).then_some(position)
    }

    fn is_named_in(&self, incident: &Incident) -> bool {
        let names = incident
            .timeline
            .iter()
            .flat_map(|one| [&one.mentioned_names.role, &one.mentioned_names.resource]);
        names.flatten().any(|name| name.eq_ignore_ascii_case(&self.role))
    }

    fn includes(&self, incident: &Incident) -> bool {
        let period = self.first_sign.millis() - MAX_DRIFT_MS..=self.until_ms;
        let is_within = |one: &Observation| one.shows_cause_or_failure() && period.contains(&one.millis());
        // The error log of a clustered instance does not have the name of its role.
        let may_be_of_role = incident.changes.iter().all(|change| change.kind == RoleKind::Instance);
        let has_first_sign = || incident.timeline.iter().any(|one| one.place() == self.first_sign.place());
        self.find_change(incident).is_some()
            || may_be_of_role && incident.timeline.iter().any(is_within)
            || matches!(self.end, VacancyEnd::Awaited { .. }) && has_first_sign()
    }

    /// Chooses the incident that has the cause. The log of the old holder knows best.
    fn find_lead(&self, members: &[usize], incidents: &[Incident]) -> Option<usize> {
        let named = members.iter().copied().filter(|at| self.is_named_in(&incidents[*at]));
        named.min_by_key(|at| !has_handover(&incidents[*at]))
    }

    /// Whether the role was surely down all the time, and for longer than the gap that parts two incidents.
    fn can_have_sequels(&self) -> bool {
        let is_long = self.until_ms - self.first_sign.millis() > MAX_RECORD_GAP_MS;
        self.order.is_some() || is_long && !matches!(self.end, VacancyEnd::NotLogged)
    }

    /// Whether an incident only continues the outage. What befalls another server meanwhile stays apart.
    fn is_sequel(&self, other: &Incident, lead: &Incident) -> bool {
        let is_same_node =
            other.node.as_ref().zip(lead.node.as_ref()).map(|(a, b)| a.eq_ignore_ascii_case(b));
        let is_attempt = other.cause == Cause::Unknown || other.cause.prevents_failover();
        let is_repeated = other.cause == lead.cause
            || lead.consequences.contains(&other.cause)
            || other.cause.is_consequence_of(lead.cause)
            || lead.cause.is_consequence_of(other.cause);
        let has_lost_quorum_too = other.cause == Cause::QuorumLost
            && (other.sort_time_ms() - self.first_sign.millis()).abs() <= MAX_RECORD_GAP_MS;
        let continues = if self.is_named_in(other) {
            is_attempt || is_repeated && is_same_node != Some(false)
        } else {
            other.role.is_none()
                && is_same_node == Some(true)
                && (is_repeated || other.cause == Cause::StartFailed)
        };
        (continues || has_lost_quorum_too) && !has_handover(other)
    }

    fn merge(&self, lead: &mut Incident, other: Incident) {
        let is_at_start = other.sort_time_ms() <= self.first_sign.millis() + MAX_RECORD_GAP_MS;
        if lead.cause == Cause::Unknown && other.cause.takes_role_down() && is_at_start {
            lead.cause = other.cause;
            lead.is_cause_certain = other.is_cause_certain;
            lead.first_cause_observation = other.first_cause_observation.clone();
            lead.node.clone_from(&other.node);
        }
        lead.absorb(other);
        // A later attempt does not say where the role came from.
        let is_own = |change: &Change| change.role.eq_ignore_ascii_case(&self.role);
        let from = lead.changes.iter().filter(|one| is_own(one)).find_map(|one| one.from.clone());
        for attempt in lead.changes.iter_mut().filter(|one| is_own(one) && one.from.is_none()) {
            attempt.from.clone_from(&from);
        }
    }

    fn add_to(self, incident: &mut Incident) {
        if let VacancyEnd::Awaited { silent_primary: Some(primary) } = &self.end
            && self.find_change(incident).is_none()
            && let Some(departure) = self.departure_of(primary, incident)
        {
            incident.changes.push(departure);
            if incident.cause == Cause::Unknown && incident.doubts.is_empty() {
                incident.node = primary.node().map(str::to_owned);
                incident.doubts.push(Doubt::OldLogSilent);
            }
        }
        let position = self.find_change(incident);
        let is_brief_request = incident.has_orderly_start() && !self.can_have_sequels();
        let end = match &self.end {
            _ if position.is_none() && !self.is_proven => return,
            VacancyEnd::Awaited { .. } => None,
            _ if is_brief_request => return,
            VacancyEnd::Arrival(arrival) => Some(&**arrival),
            VacancyEnd::NotLogged if position.is_none() => return,
            VacancyEnd::NotLogged => None,
        };
        if let Some(position) = position {
            let change = &mut incident.changes[position];
            if change.arrival().is_none() {
                change.online = end.cloned().map(Box::new);
            }
            change.count_from(&self.first_sign);
        }
        let outage = incident.extend_outage(&self.first_sign, end);
        if matches!(self.end, VacancyEnd::Awaited { .. }) {
            outage.recovery = Recovery::Pending;
        }
        if self.can_have_sequels() {
            let ends = [Some(&self.first_sign), self.order.as_deref(), end];
            ends.into_iter().flatten().for_each(|record| incident.add_to_timeline(record));
        }
        incident.is_on_secondary = false;
    }

    /// Returns the change of a primary that logged nothing more, unless the cause is on another node.
    fn departure_of(&self, primary: &Host, incident: &Incident) -> Option<Change> {
        let is_hit = incident.node.as_ref().is_none_or(|node| primary.is_on(node));
        (incident.cause == Cause::Unknown || incident.cause.takes_role_down() && is_hit).then(|| Change {
            role: self.role.clone(),
            kind: RoleKind::AvailabilityGroup,
            from: Some(primary.clone()),
            to: None,
            outcome: Outcome::NotBack,
            downtime: None,
            observation: self.first_sign.clone(),
            online: None,
        })
    }
}
