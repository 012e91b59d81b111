//! Line 1 of an answer about logs: how many failovers there were, how many were planned, and the one that is shown.

use callboard_text::count_with_noun;
use callboard_validator::logs::Intent;

use super::described::{DescribedChange, DescribedIncident, DescribedLogs};
use super::rows::group_by;
use crate::answer::Headline;
use crate::json::parts::ToneV1;

const INTENTS: [(Intent, &str); 4] = [
    (Intent::Planned, "planned"),
    (Intent::ProbablyPlanned, "probably planned"),
    (Intent::Unknown, "of unknown cause"),
    (Intent::Fault, "unplanned"),
];

pub(super) fn describe(logs: &DescribedLogs, shown: &DescribedIncident) -> Headline {
    let all = || logs.incidents.iter();
    // Roles that went the same way together count once.
    let events = group_by(logs.history(), |&change| change.route());
    let moves = events.iter().map(|alike| alike[0]).filter(|change| change.is_failover());
    let failovers = Vec::from_iter(moves.map(|change| logs.incidents[change.incident].found.intent()));
    let others = Vec::from_iter(
        all()
            .filter(|one| !one.changes.iter().any(DescribedChange::is_failover))
            .map(|one| one.found.intent()),
    );
    let faults = all().filter(|one| one.found.intent() == Intent::Fault).count();
    let tone = if faults > 0 {
        ToneV1::Bad
    } else if all().all(|one| one.found.intent() == Intent::Planned) {
        ToneV1::Neutral
    } else {
        ToneV1::Caution
    };
    let (counted, noun) = if failovers.is_empty() { (&others, "incident") } else { (&failovers, "failover") };
    let failed = events.iter().filter(|alike| alike[0].has_failed()).count();
    let word = match failed {
        0 if logs.incidents.len() == 1 && shown.found.has_waited() => count_with_noun(1, "outage"),
        0 => count_with_noun(counted.len(), noun),
        _ if failed == counted.len() || logs.incidents.len() == 1 => {
            count_with_noun(failed, "failed failover")
        }
        _ => format!("{}, {failed} failed", count_with_noun(counted.len(), noun)),
    };
    let headline = Headline::new(tone, word.to_uppercase());
    if logs.incidents.len() == 1 {
        return headline.saying(&shown.cause_text);
    }
    let mut clause = count_by_intent(counted);
    let has_both = !failovers.is_empty() && !others.is_empty();
    if has_both {
        clause +=
            &format!("; {} ({})", count_with_noun(others.len(), "other incident"), count_by_intent(&others));
    }
    let is_only_fault = faults == 1 && shown.found.intent() == Intent::Fault && !has_both;
    clause += if is_only_fault { ": " } else { "; shown below: " };
    clause += &shown.title_and_time();
    headline.saying(clause)
}

fn count_by_intent(intents: &[Intent]) -> String {
    let count = |(intent, words): &(Intent, &str)| {
        let count = intents.iter().filter(|one| *one == intent).count();
        (count > 0).then(|| format!("{count} {words}"))
    };
    Vec::from_iter(INTENTS.iter().filter_map(count)).join(", ")
}
