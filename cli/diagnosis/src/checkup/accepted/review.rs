//! Decides which causes of a cluster are accepted, and why an entry does not apply.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_validator::finding::{Acceptance, Finding, Severity};
use jiff::civil::Date;

use super::listing::{Listing, obstacle_of};
use super::{Acceptances, Entry, Level, ListedCause};
use crate::checkup::Checkup;
use crate::checkup::causes::{IdleJob, Stage};

/// The most objects that a partly accepted warning names.
const MAX_NAMED_PARTS: usize = 7;

/// The reason why a well-formed entry accepts nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Rejection {
    /// The cluster does not show the cause.
    Unused,
    /// Another entry accepts the same cause.
    Superseded,
    /// The entry names a warning that only shows a problem, and not the cause of that problem.
    NotTheCause,
    AmbiguousCluster,
    Expired(Date),
    /// The cause does harm already. A lag keeps its identity as it grows, so the entry needs an end.
    NoEndDate,
    /// The cause is at this stage, and the entry states none.
    NoStage(Stage),
    WorseStage(Stage),
    WorseLevel(Level),
    Error,
    /// The cause is something that was not read or simulated.
    AboutInput,
    /// The cause is an effect, such as an outage, which any later fault could have too.
    UnexplainedEffect,
}

/// The result of comparing the entries for a cluster with its checkup.
pub struct Review {
    pub acceptances: Acceptances,
    pub rejected: Vec<(Entry, Rejection)>,
    listing: Listing,
    accepted: BTreeMap<CauseId, Entry>,
    /// The position and the role of each problem that is broken now.
    broken_roles: Vec<(usize, String)>,
}

impl Review {
    pub fn new(checkup: &Checkup, acceptances: Acceptances) -> Review {
        let mut listing = Listing::of(checkup);
        // Only a comparison raises such a job, but no other answer may call its entry unused.
        for job in IdleJob::find(&checkup.exam.estate).iter().map(ListedCause::of_idle_job) {
            if acceptances.entries().any(|entry| entry.fact == job.id)
                && listing.causes.iter().all(|cause| cause.id != job.id)
            {
                listing.causes.push(job);
            }
        }
        let causes = BTreeMap::from_iter(listing.causes.iter().map(|cause| (&cause.id, cause)));

        let mut accepted = BTreeMap::new();
        let mut rejected = Vec::new();
        for entry in acceptances.entries() {
            let fact = if causes.contains_key(&entry.fact) {
                &entry.fact
            } else {
                listing.only_database.get(&entry.fact).unwrap_or(&entry.fact)
            };
            let rejection = match causes.get(fact) {
                Some(cause) => find_rejection(entry, cause, &acceptances),
                None if listing.stands_for.contains_key(fact) => Some(Rejection::NotTheCause),
                None => obstacle_of(fact.kind).or(Some(Rejection::Unused)),
            };
            match rejection {
                Some(rejection) => rejected.push((entry.clone(), rejection)),
                None => {
                    let earlier = accepted.insert(fact.clone(), entry.clone());
                    rejected.extend(earlier.map(|earlier| (earlier, Rejection::Superseded)));
                }
            }
        }

        // People renew an entry by pasting a new one.
        for (_, rejection) in rejected.iter_mut().filter(|(entry, _)| accepted.contains_key(&entry.fact)) {
            *rejection = Rejection::Superseded;
        }
        let estate = &checkup.exam.estate;
        let broken = checkup.problems.iter().enumerate().filter(|(_, one)| one.is_broken_now());
        let broken_roles =
            broken.filter_map(|(at, one)| Some((at, estate.groups[one.lead().role(estate)?].name.clone())));
        Review { acceptances, rejected, listing, accepted, broken_roles: broken_roles.collect() }
    }

    /// Lists the causes of all problems and warnings, the worst first.
    pub fn causes(&self) -> &[ListedCause] {
        &self.listing.causes
    }

    /// Returns the entry that accepts a cause.
    pub fn entry_for(&self, cause: &CauseId) -> Option<&Entry> {
        self.accepted.get(self.listing.fact_behind(cause))
    }

    pub fn accepts(&self, cause: &CauseId) -> bool {
        self.entry_for(cause).is_some()
    }

    /// Lists the roles of which all that is broken now is accepted, as `estate` numbers them.
    pub fn accepted_outages(&self, estate: &Estate) -> Vec<GroupId> {
        let all = self.broken_roles.iter();
        let is_accepted =
            |name: &String| all.clone().all(|(at, own)| own != name || self.accepts_problem(*at));
        let roles = all.clone().filter(|(_, name)| is_accepted(name));
        roles.filter_map(|(_, name)| estate.groups.find(|role| role.name == *name)).collect()
    }

    pub fn accepts_nothing(&self) -> bool {
        self.accepted.is_empty()
    }

    /// Returns whether all causes of the problem at a position in the checkup are accepted.
    pub(crate) fn accepts_problem(&self, position: usize) -> bool {
        self.entries_for_all(&self.listing.of_problem[position]).is_some()
    }

    fn entries_for_all(&self, causes: &BTreeSet<CauseId>) -> Option<Vec<&Entry>> {
        let entries: Option<Vec<&Entry>> = causes.iter().map(|cause| self.entry_for(cause)).collect();
        entries.filter(|entries| !entries.is_empty())
    }

    /// Returns the entries that accept one part of a finding; `None` if that part is still open.
    fn entries_for_part(&self, cause: &CauseId) -> Option<Vec<&Entry>> {
        match self.listing.stands_for.get(cause) {
            Some(causes) => self.entries_for_all(causes),
            None => self.entry_for(cause).map(|entry| vec![entry]),
        }
    }

    /// Returns the reasons and the earliest end date for a warning whose parts are all accepted.
    pub fn acceptance_of(&self, finding: &Finding) -> Option<Acceptance> {
        if finding.severity != Severity::Warning {
            return None;
        }
        let of_parts: Option<Vec<_>> =
            finding.parts().iter().map(|part| self.entries_for_part(&part.cause)).collect();
        let entries = of_parts?.concat();

        let reasons = BTreeSet::from_iter(entries.iter().map(|entry| entry.terms.reason.as_str()));
        let until = entries.iter().filter_map(|entry| entry.terms.until).min();
        Some(Acceptance { reason: Vec::from_iter(reasons).join("; "), until })
    }

    /// Prepares findings for output. An accepted warning becomes a note, and one that is partly accepted names only
    /// the rest. No analysis may read the result, because plans and verdicts depend on severities.
    pub fn mark(&self, findings: &mut [Finding]) {
        let Some(file) = &self.acceptances.file else { return };
        for finding in findings.iter_mut().filter(|finding| finding.severity == Severity::Warning) {
            if let Some(terms) = self.acceptance_of(finding) {
                finding.severity = Severity::Info;
                finding.help = Some(format!("accepted in {}: {terms}", file.name));
                finding.suggestion.clear();
                finding.accepted = Some(terms);
            } else {
                self.leave_out_accepted_parts(finding);
            }
        }
    }

    fn leave_out_accepted_parts(&self, finding: &mut Finding) {
        let open = finding.stated_parts.iter().filter(|part| self.entries_for_part(&part.cause).is_none());
        let mut messages = Vec::from_iter(open.map(|part| part.message.clone()));
        if messages.len() == finding.stated_parts.len() {
            return;
        }

        if let more @ 1.. = messages.len().saturating_sub(MAX_NAMED_PARTS) {
            messages.truncate(MAX_NAMED_PARTS);
            messages.push(format!("and {more} more"));
        }
        finding.message = messages.join("; ");
    }
}

/// Says why an entry does not cover the cause that it names; `None` if it does.
fn find_rejection(entry: &Entry, cause: &ListedCause, acceptances: &Acceptances) -> Option<Rejection> {
    let Acceptances { cluster, today, .. } = acceptances;
    let covers = |stage| entry.stage.map_or(!Stage::is_required_for(&entry.fact), |own| own.covers(stage));
    if cluster.is_ambiguous && !cluster.has_name_and_node(&entry.cluster) {
        Some(Rejection::AmbiguousCluster)
    } else if cause.obstacle.is_some() {
        cause.obstacle
    } else if let Some(until) = entry.terms.until.filter(|until| Some(*until) < *today) {
        Some(Rejection::Expired(until))
    } else if let Some(stage) = cause.stage.filter(|stage| !covers(*stage)) {
        Some(if entry.stage.is_some() { Rejection::WorseStage(stage) } else { Rejection::NoStage(stage) })
    } else if entry.level.is_some_and(|covered| cause.level > covered) {
        Some(Rejection::WorseLevel(cause.level))
    } else {
        (cause.level == Level::BrokenNow && entry.terms.until.is_none()).then_some(Rejection::NoEndDate)
    }
}
