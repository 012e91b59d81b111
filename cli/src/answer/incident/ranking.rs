//! Chooses the incident that an answer begins with, and what else must not be lost among many.

use callboard_sim::model::time::Millis;
use callboard_text::phrases::{display_duration, display_host};
use callboard_validator::logs::{Incident, Intent, Outcome};

use super::described::{DescribedChange, DescribedIncident, DescribedLogs};
use super::is_in_error_logs_only;
use super::position::Position;
use super::rows::group_by;

/// The time for which a worse outage ranks above a later one.
const RECENT_MS: i64 = 7 * 86_400_000;
/// Downtimes count as equal within this step, so that the later incident comes first.
const DOWNTIME_STEP_MS: u64 = 60_000;
/// The fewest incidents of one node that make a pattern.
const MIN_SHARED: usize = 3;

/// The most important comes last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    PlannedOnSide,
    UnknownOnSide,
    FaultOnSide,
    PlannedOutage,
    /// The logs of the cluster show a fault, but not what became of the roles.
    PossibleOutage,
    UnplannedOutage,
}

fn rank(incident: &Incident) -> Rank {
    let is_outage =
        !incident.changes.is_empty() || incident.failed_start().is_some() || incident.outage.is_some();
    match (incident.intent(), is_outage) {
        (Intent::Fault | Intent::Unknown, true) => Rank::UnplannedOutage,
        (Intent::Planned | Intent::ProbablyPlanned, true) => Rank::PlannedOutage,
        (Intent::Fault, false) if is_in_error_logs_only(incident) => Rank::FaultOnSide,
        (Intent::Fault, false) => Rank::PossibleOutage,
        (Intent::Unknown, false) => Rank::UnknownOnSide,
        (Intent::Planned | Intent::ProbablyPlanned, false) => Rank::PlannedOnSide,
    }
}

/// Returns the position of the worst recent incident. A question that names a role or a date narrows the choice.
pub(crate) fn choose_lead(incidents: &[DescribedIncident], question: &str) -> usize {
    let words = Vec::from_iter(question.split(|c: char| !c.is_alphanumeric() && !"-_".contains(c)));
    let is_named = |name: &str| words.iter().any(|word| word.eq_ignore_ascii_case(name));
    let fit = |one: &DescribedIncident| {
        (
            one.position().date().as_deref().is_some_and(is_named),
            one.changes.iter().any(|change| is_named(&change.found.role)),
            rank(&one.found),
        )
    };
    let best = incidents.iter().map(fit).max();
    let candidates = Vec::from_iter(incidents.iter().enumerate().filter(|(_, one)| Some(fit(one)) == best));
    let latest_ms = candidates.last().map_or(0, |(_, one)| one.found.sort_time_ms());
    let recent = candidates.into_iter().filter(|(_, one)| latest_ms - one.found.sort_time_ms() <= RECENT_MS);
    let worst = recent.max_by_key(|(_, one)| {
        let is_still_down = one.is_pending()
            || one.found.sort_time_ms() == latest_ms
                && one.changes.last().is_some_and(|last| last.found.outcome == Outcome::NotBack);
        let has_failed = one.found.has_waited()
            || one.found.failed_start().is_some()
            || one.changes.iter().any(DescribedChange::has_failed);
        (
            is_still_down,
            has_failed,
            one.downtime_ms().unwrap_or_default() / DOWNTIME_STEP_MS,
            one.found.intent() == Intent::Fault,
        )
    });
    worst.map_or(0, |(position, _)| position)
}

impl DescribedLogs {
    pub(crate) fn lead_incident(&self) -> Option<&DescribedIncident> {
        self.incidents.get(self.lead)
    }

    fn longest_outage(&self) -> Option<(usize, u64)> {
        let lengths =
            self.incidents.iter().enumerate().filter_map(|(at, one)| Some((at, one.downtime_ms()?)));
        lengths.max_by_key(|(at, ms)| (*ms, *at == self.lead))
    }

    /// Returns the positions of the incidents that every list has: the lead, and the longest outage.
    pub(crate) fn pinned(&self) -> [usize; 2] {
        [self.lead, self.longest_outage().map_or(self.lead, |(position, _)| position)]
    }

    /// Says what stands out among all incidents.
    pub(crate) fn highlights(&self) -> Vec<String> {
        let longest =
            self.longest_outage().filter(|(position, _)| *position != self.lead).map(|(position, ms)| {
                format!(
                    "the longest outage on record ({}): {}",
                    display_duration(Millis(ms)),
                    self.incidents[position].title_and_time()
                )
            });
        longest.into_iter().chain(self.shared_node()).collect()
    }

    fn shared_node(&self) -> Option<String> {
        let unplanned =
            self.incidents.iter().filter(|one| matches!(one.found.intent(), Intent::Fault | Intent::Unknown));
        let total = unplanned.clone().count();
        let by_node =
            group_by(unplanned.filter_map(|one| one.found.node.as_ref()), |node| node.to_uppercase());
        let most = by_node.into_iter().find(|own| own.len() >= MIN_SHARED && 2 * own.len() > total)?;
        Some(format!(
            "{} of the {total} incidents that were not planned began on {}",
            most.len(),
            display_host(most[0])
        ))
    }
}

impl DescribedIncident {
    pub(super) fn title_and_time(&self) -> String {
        let outage = self.found.outage.as_ref().filter(|_| self.outage_text.is_some());
        match outage
            .map_or(self.position(), |outage| Position::of(&outage.first_sign))
            .date_and_time()
            .as_str()
        {
            "" => self.title.clone(),
            time => format!("{} at {time}", self.title),
        }
    }
}

/// Keeps the pinned items and the latest others, in their order. Returns the number of those left out.
pub(crate) fn keep_latest<T>(items: &mut Vec<T>, limit: usize, is_pinned: impl Fn(&T) -> bool) -> usize {
    let more = items.len().saturating_sub(limit);
    let mut excess = more;
    items.retain(|item| {
        let is_dropped = excess > 0 && !is_pinned(item);
        excess -= usize::from(is_dropped);
        !is_dropped
    });
    items.drain(..excess);
    more
}
