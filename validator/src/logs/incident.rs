//! Groups observations into incidents, and chooses the first cause of each.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::Diagnosis;
use super::cause::Cause;
use super::clock::Timeline;
use super::observation::Observation;
use super::signs::Evidence;

/// Signs that are at most this far apart belong to one incident.
const MAX_GAP_MS: i64 = 120_000;
/// Signs that are at most this far apart have no reliable order.
const TIE_MS: i64 = 1_000;
/// A failure that comes this much earlier than a sign is not explained by it.
const MAX_LAG_MS: i64 = 5_000;

/// Records that belong together, and their first cause.
#[derive(Debug, Clone)]
pub struct Incident {
    /// The first cause.
    pub cause: Cause,
    /// False if the records also allow another first cause.
    pub is_certain: bool,
    /// The other causes that the records show, in order.
    pub consequences: Vec<Cause>,
    /// The first sign of the cause, or its first forewarning.
    pub first: Observation,
    /// The node that the cause affected.
    pub node: Option<String>,
    /// The first role that the records name.
    pub role: Option<String>,
    /// The resource that the cause affected.
    pub resource: Option<String>,
    /// The records, oldest first, without repetitions.
    pub timeline: Vec<Observation>,
}

/// Adds the incidents and warnings of a timeline to a diagnosis.
pub(super) fn find(timeline: &Timeline, diagnosis: &mut Diagnosis) {
    let all = timeline.observations.as_slice();
    let mut is_used = vec![false; all.len()];
    for range in ranges(timeline) {
        if let Some(incident) = Group::new(&all[range.clone()]).incident() {
            is_used[range].fill(true);
            diagnosis.incidents.push(incident);
        }
    }
    let is_warning = |one: &Observation| !matches!(one.evidence, Evidence::Context | Evidence::ErrorCode(_));
    let unused = all.iter().zip(is_used).filter(|(one, is_used)| !is_used && is_warning(one));
    diagnosis.warnings.extend(unused.map(|(one, _)| one.clone()));
}

fn millis(observation: &Observation) -> i64 {
    observation.sort_key.unwrap_or_default()
}

/// Finds the runs of signs, and widens each by the weaker observations around it.
fn ranges(timeline: &Timeline) -> Vec<Range<usize>> {
    let all = &timeline.observations;
    let mut spans: Vec<(i64, i64)> = Vec::new();
    for one in all {
        let is_suspect = timeline.is_excerpt && matches!(one.evidence, Evidence::Suspicion(_));
        match spans.last_mut() {
            _ if !one.evidence.begins_incident() && !is_suspect => {}
            Some((_, end)) if millis(one) - *end <= MAX_GAP_MS => *end = millis(one),
            _ => spans.push((millis(one), millis(one))),
        }
    }
    let widened = |(start, end): (i64, i64)| {
        all.partition_point(|one| millis(one) < start - MAX_GAP_MS)
            ..all.partition_point(|one| millis(one) <= end + MAX_GAP_MS)
    };
    spans.into_iter().map(widened).collect()
}

/// The observations of one possible incident.
struct Group<'a> {
    all: &'a [Observation],
    /// The causes that a record shows without doubt.
    proven: BTreeSet<Cause>,
    /// The resources that failed, in lower case, each with the time of its last failure.
    failed: BTreeMap<String, i64>,
}

impl<'a> Group<'a> {
    fn new(all: &'a [Observation]) -> Group<'a> {
        let proven = all.iter().filter_map(|one| match one.evidence {
            Evidence::Proof(cause) => Some(cause),
            _ => None,
        });
        let failures = all.iter().filter(|one| one.evidence == Evidence::Failure);
        let failed =
            failures.filter_map(|one| Some((one.names.resource.as_ref()?.to_lowercase(), millis(one))));
        Group { all, proven: proven.collect(), failed: failed.collect() }
    }

    /// Whether the resource of an observation failed; `None` if the names are missing.
    fn has_failed(&self, observation: &Observation) -> Option<bool> {
        let resource = observation.names.resource.as_ref().filter(|_| !self.failed.is_empty())?;
        Some(self.failed.contains_key(&resource.to_lowercase()))
    }

    /// Whether the resource of an observation failed at its time or later.
    fn precedes_failure(&self, observation: &Observation) -> bool {
        let resource = observation.names.resource.as_ref();
        let failed_at = resource.and_then(|resource| self.failed.get(&resource.to_lowercase()));
        failed_at.is_some_and(|failed_at| millis(observation) <= failed_at + TIE_MS)
    }

    /// The cause that an observation shows, given the others.
    fn cause_of(&self, observation: &Observation) -> Option<Cause> {
        let has_failed = self.has_failed(observation);
        match observation.evidence {
            Evidence::Proof(cause) => Some(cause),
            // SQL Server reports a lost quorum at every orderly shutdown of its node.
            Evidence::Likely(cause) => {
                let is_orderly =
                    [Cause::SqlStopped, Cause::NodeStopped].iter().any(|stop| self.proven.contains(stop));
                (!is_orderly).then_some(cause)
            }
            // A warning that points to no cause must not hide a later sign, or be reported as a certain cause.
            Evidence::Forewarning(Cause::Unknown) => None,
            Evidence::Suspicion(cause) | Evidence::Forewarning(cause) if has_failed == Some(true) => {
                Some(cause)
            }
            Evidence::Suspicion(cause) => {
                let mut faults = self.proven.iter().filter(|proven| !proven.prevents_failover()).peekable();
                let fits = match faults.peek() {
                    Some(_) => faults.any(|proven| *proven == cause || proven.follows(cause)),
                    None => has_failed.is_none() || cause != Cause::NameFailed,
                };
                fits.then_some(cause)
            }
            Evidence::Forewarning(_)
            | Evidence::Failure
            | Evidence::ErrorCode(_)
            | Evidence::Context
            | Evidence::Noise => None,
        }
    }

    fn incident(&self) -> Option<Incident> {
        let signs: Vec<(Cause, &Observation)> =
            self.all.iter().filter_map(|one| Some((self.cause_of(one)?, one))).collect();
        let failure = self.all.iter().find(|one| one.evidence == Evidence::Failure);
        let failed_before =
            |sign: &Observation| failure.is_some_and(|one| millis(sign) - millis(one) > MAX_LAG_MS);
        let (cause, sign, is_certain) = match earliest(&signs) {
            // An administrator who moves a role after it has failed did not cause the failure.
            Some((cause, sign)) if !(cause.is_planned() && failed_before(sign)) => {
                let is_first = cause.prevents_failover() || !failed_before(sign);
                let is_shown = self.proven.contains(&cause) || self.has_failed(sign) == Some(true);
                (cause, sign, is_first && is_shown && signs.iter().all(|(other, _)| explains(cause, *other)))
            }
            _ => (Cause::Unknown, failure?, false),
        };
        let of_cause = || self.all.iter().filter(move |one| one.evidence.cause() == Some(cause));
        let mut seen = BTreeSet::from([cause]);
        let logged_by =
            sign.logged_by.clone().filter(|_| !matches!(cause, Cause::HeartbeatsLost | Cause::AdminMove));
        let own_signs = signs.iter().filter(|(other, _)| *other == cause).map(|(_, one)| *one);
        Some(Incident {
            cause,
            is_certain,
            consequences: signs.iter().map(|(other, _)| *other).filter(|other| seen.insert(*other)).collect(),
            first: of_cause().next().unwrap_or(sign).clone(),
            node: own_signs.clone().find_map(|one| one.names.node.clone()).or(logged_by),
            role: own_signs.clone().chain(self.all).find_map(|one| one.names.role.clone()),
            resource: own_signs.chain([sign]).find_map(|one| one.names.resource.clone()),
            timeline: self.timeline(cause),
        })
    }

    /// Leaves out repetitions, and errors of resources that have no part in the incident.
    fn timeline(&self, cause: Cause) -> Vec<Observation> {
        let mut seen = BTreeSet::new();
        let is_relevant = |one: &&Observation| match one.evidence {
            Evidence::Suspicion(other) | Evidence::Forewarning(other @ Cause::NameFailed) => {
                other == cause || self.cause_of(one).is_some()
            }
            Evidence::ErrorCode(_) => self.precedes_failure(one),
            _ => true,
        };
        let is_new = |one: &&'a Observation| {
            let names = &one.names;
            seen.insert((
                one.description,
                one.error_code(),
                &names.node,
                &names.role,
                &names.resource,
                &names.peer,
            ))
        };
        self.all.iter().filter(is_relevant).filter(is_new).cloned().collect()
    }
}

/// The earliest sign. Among signs of the same second, it is the first one that is no usual consequence of another.
fn earliest<'a>(signs: &[(Cause, &'a Observation)]) -> Option<(Cause, &'a Observation)> {
    let start = millis(signs.first()?.1);
    let tied = signs.iter().take_while(|(_, one)| millis(one) - start <= TIE_MS);
    let causes: BTreeSet<Cause> = tied.clone().map(|(cause, _)| *cause).collect();
    tied.copied().find(|(cause, _)| !causes.iter().any(|other| cause.follows(*other)))
}

/// Whether `later` is to be expected in an incident that began with `first`.
fn explains(first: Cause, later: Cause) -> bool {
    // Any resource can fail when the membership changes, and recovery from any failure can stop SQL Server or hang.
    let changes_membership = matches!(first, Cause::NodeStopped | Cause::NetworkLost | Cause::HeartbeatsLost);
    let is_recovery = later.is_planned() || matches!(later, Cause::SqlStopped | Cause::RhsDeadlock);
    later == first || later.follows(first) || changes_membership || is_recovery
}
