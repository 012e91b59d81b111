//! Groups recognized log records into incidents, and chooses the root cause of each.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::LogDiagnosis;
use super::cause::Cause;
use super::clock::Timeline;
use super::observation::Observation;
use super::signs::CauseEvidence;

/// The longest time between two log records of causes or failures that still belong to the same incident.
const MAX_RECORD_GAP_MS: i64 = 120_000;
/// The time within which log records count as simultaneous, because their order is unreliable.
const SIMULTANEITY_WINDOW_MS: i64 = 1_000;
/// The longest time by which the log record of a cause may follow the failure that it explains.
const MAX_CAUSE_DELAY_MS: i64 = 5_000;

/// A failure or failover found in logs: the records that belong to it, and its root cause.
#[derive(Debug, Clone)]
pub struct Incident {
    /// The root cause of the incident.
    pub cause: Cause,
    /// Whether the log records rule out any other root cause.
    pub is_cause_certain: bool,
    /// The causes other than the root cause that the incident's log records show, in order of time.
    pub consequences: Vec<Cause>,
    /// The earliest log record that points to the root cause, including early warnings.
    pub first_cause_observation: Observation,
    /// The node that the cause affected.
    pub node: Option<String>,
    /// The first role that the incident's log records name.
    pub role: Option<String>,
    /// The resource that the cause affected.
    pub resource: Option<String>,
    /// The log records of the incident, oldest first, without repetitions.
    pub timeline: Vec<Observation>,
}

/// Finds the incidents (failures and failovers) and warnings in a time-ordered list of log records, and adds
/// them to `diagnosis`.
pub(super) fn add_incidents(timeline: &Timeline, diagnosis: &mut LogDiagnosis) {
    let all = timeline.observations.as_slice();
    let mut is_used = vec![false; all.len()];
    for range in find_incident_ranges(timeline) {
        if let Some(incident) = IncidentCandidate::new(&all[range.clone()]).to_incident() {
            is_used[range].fill(true);
            diagnosis.incidents.push(incident);
        }
    }
    let is_warning = |observation: &Observation| {
        !matches!(observation.cause_evidence, CauseEvidence::TimelineContext | CauseEvidence::ErrorCode(_))
    };
    let unused = all.iter().zip(is_used).filter(|(observation, is_used)| !is_used && is_warning(observation));
    diagnosis.warnings.extend(unused.map(|(observation, _)| observation.clone()));
}

fn timeline_millis(observation: &Observation) -> i64 {
    observation.sort_time_ms.unwrap_or_default()
}

/// Finds the index range of each possible incident in a timeline: log records of causes or failures that are
/// close in time, plus the less conclusive records around them.
fn find_incident_ranges(timeline: &Timeline) -> Vec<Range<usize>> {
    let all = &timeline.observations;
    let mut spans: Vec<(i64, i64)> = Vec::new();
    for observation in all {
        let is_suspect = timeline.is_short_excerpt
            && matches!(observation.cause_evidence, CauseEvidence::PossibleCause(_));
        match spans.last_mut() {
            _ if !observation.cause_evidence.begins_incident() && !is_suspect => {}
            Some((_, end)) if timeline_millis(observation) - *end <= MAX_RECORD_GAP_MS => {
                *end = timeline_millis(observation);
            }
            _ => spans.push((timeline_millis(observation), timeline_millis(observation))),
        }
    }
    let widened = |(start, end): (i64, i64)| {
        all.partition_point(|observation| timeline_millis(observation) < start - MAX_RECORD_GAP_MS)
            ..all.partition_point(|observation| timeline_millis(observation) <= end + MAX_RECORD_GAP_MS)
    };
    spans.into_iter().map(widened).collect()
}

/// The log records of one possible incident.
struct IncidentCandidate<'a> {
    observations: &'a [Observation],
    /// The causes that some log record of the incident shows beyond doubt.
    proven_causes: BTreeSet<Cause>,
    /// The resources that failed, in lower case, each with the time of its last failure.
    failed_resources: BTreeMap<String, i64>,
}

impl<'a> IncidentCandidate<'a> {
    fn new(all: &'a [Observation]) -> IncidentCandidate<'a> {
        let proven = all.iter().filter_map(|observation| match observation.cause_evidence {
            CauseEvidence::ProvenCause(cause) => Some(cause),
            _ => None,
        });
        let failures =
            all.iter().filter(|observation| observation.cause_evidence == CauseEvidence::UnexplainedFailure);
        let failed = failures.filter_map(|observation| {
            Some((
                observation.mentioned_names.resource.as_ref()?.to_lowercase(),
                timeline_millis(observation),
            ))
        });
        IncidentCandidate {
            observations: all,
            proven_causes: proven.collect(),
            failed_resources: failed.collect(),
        }
    }

    /// Whether the resource named in a log record failed during the incident. `None` if the record, or every
    /// failure, names no resource.
    fn has_resource_failed(&self, observation: &Observation) -> Option<bool> {
        let resource =
            observation.mentioned_names.resource.as_ref().filter(|_| !self.failed_resources.is_empty())?;
        Some(self.failed_resources.contains_key(&resource.to_lowercase()))
    }

    /// Whether the resource named in a log record failed at the time of that record or later.
    fn precedes_resource_failure(&self, observation: &Observation) -> bool {
        let resource = observation.mentioned_names.resource.as_ref();
        let failed_at = resource.and_then(|resource| self.failed_resources.get(&resource.to_lowercase()));
        failed_at.is_some_and(|failed_at| timeline_millis(observation) <= failed_at + SIMULTANEITY_WINDOW_MS)
    }

    /// Returns the cause that a log record indicates, given the other records of the incident.
    fn indicated_cause(&self, observation: &Observation) -> Option<Cause> {
        let has_failed = self.has_resource_failed(observation);
        match observation.cause_evidence {
            CauseEvidence::ProvenCause(cause) => Some(cause),
            // SQL Server reports a lost quorum at every orderly shutdown of its node.
            CauseEvidence::LikelyCause(cause) => {
                let is_orderly = [Cause::SqlStopped, Cause::NodeStopped]
                    .iter()
                    .any(|stop| self.proven_causes.contains(stop));
                (!is_orderly).then_some(cause)
            }
            // A warning that points to no cause must not hide a later sign, or be reported as a certain
            // cause.
            CauseEvidence::EarlyWarning(Cause::Unknown) => None,
            CauseEvidence::PossibleCause(cause) | CauseEvidence::EarlyWarning(cause)
                if has_failed == Some(true) =>
            {
                Some(cause)
            }
            CauseEvidence::PossibleCause(cause) => {
                let mut faults =
                    self.proven_causes.iter().filter(|proven| !proven.prevents_failover()).peekable();
                let fits = match faults.peek() {
                    Some(_) => faults.any(|proven| *proven == cause || proven.is_consequence_of(cause)),
                    None => has_failed.is_none() || cause != Cause::NetworkNameFailed,
                };
                fits.then_some(cause)
            }
            CauseEvidence::EarlyWarning(_)
            | CauseEvidence::UnexplainedFailure
            | CauseEvidence::ErrorCode(_)
            | CauseEvidence::TimelineContext
            | CauseEvidence::HarmlessMessage => None,
        }
    }

    fn to_incident(&self) -> Option<Incident> {
        let signs: Vec<(Cause, &Observation)> = self
            .observations
            .iter()
            .filter_map(|observation| Some((self.indicated_cause(observation)?, observation)))
            .collect();
        let failure = self
            .observations
            .iter()
            .find(|observation| observation.cause_evidence == CauseEvidence::UnexplainedFailure);
        let failed_before = |sign: &Observation| {
            failure.is_some_and(|observation| {
                timeline_millis(sign) - timeline_millis(observation) > MAX_CAUSE_DELAY_MS
            })
        };
        let (cause, sign, is_certain) = match find_root_cause(&signs) {
            // An administrator who moves a role after it has failed did not cause the failure.
            Some((cause, sign)) if !(cause.is_planned() && failed_before(sign)) => {
                let is_first = cause.prevents_failover() || !failed_before(sign);
                let is_shown =
                    self.proven_causes.contains(&cause) || self.has_resource_failed(sign) == Some(true);
                (
                    cause,
                    sign,
                    is_first
                        && is_shown
                        && signs.iter().all(|(other, _)| is_expected_later_cause(cause, *other)),
                )
            }
            _ => (Cause::Unknown, failure?, false),
        };
        let observations_of_cause = || {
            self.observations
                .iter()
                .filter(move |observation| observation.cause_evidence.cause() == Some(cause))
        };
        let mut seen = BTreeSet::from([cause]);
        let logged_by =
            sign.logging_node.clone().filter(|_| !matches!(cause, Cause::HeartbeatsLost | Cause::AdminMove));
        let own_signs =
            signs.iter().filter(|(other, _)| *other == cause).map(|(_, observation)| *observation);
        Some(Incident {
            cause,
            is_cause_certain: is_certain,
            consequences: signs.iter().map(|(other, _)| *other).filter(|other| seen.insert(*other)).collect(),
            first_cause_observation: observations_of_cause().next().unwrap_or(sign).clone(),
            node: own_signs
                .clone()
                .find_map(|observation| observation.mentioned_names.node.clone())
                .or(logged_by),
            role: own_signs
                .clone()
                .chain(self.observations)
                .find_map(|observation| observation.mentioned_names.role.clone()),
            resource: own_signs
                .chain([sign])
                .find_map(|observation| observation.mentioned_names.resource.clone()),
            timeline: self.relevant_observations(cause),
        })
    }

    /// Returns the incident's log records without repetitions, and without errors of resources that have no
    /// part in it.
    fn relevant_observations(&self, cause: Cause) -> Vec<Observation> {
        let mut seen = BTreeSet::new();
        let is_relevant = |observation: &&Observation| match observation.cause_evidence {
            CauseEvidence::PossibleCause(other)
            | CauseEvidence::EarlyWarning(other @ Cause::NetworkNameFailed) => {
                other == cause || self.indicated_cause(observation).is_some()
            }
            CauseEvidence::ErrorCode(_) => self.precedes_resource_failure(observation),
            _ => true,
        };
        let is_new = |observation: &&'a Observation| {
            let names = &observation.mentioned_names;
            seen.insert((
                observation.summary_template,
                observation.error_code(),
                &names.node,
                &names.role,
                &names.resource,
                &names.target_node_or_address,
            ))
        };
        self.observations.iter().filter(is_relevant).filter(is_new).cloned().collect()
    }
}

/// Returns the earliest cause of an incident with its log record. Among causes logged within one second,
/// picks the first that is not a usual consequence of another.
fn find_root_cause<'a>(signs: &[(Cause, &'a Observation)]) -> Option<(Cause, &'a Observation)> {
    let start = timeline_millis(signs.first()?.1);
    let tied = signs
        .iter()
        .take_while(|(_, observation)| timeline_millis(observation) - start <= SIMULTANEITY_WINDOW_MS);
    let causes: BTreeSet<Cause> = tied.clone().map(|(cause, _)| *cause).collect();
    tied.copied().find(|(cause, _)| !causes.iter().any(|other| cause.is_consequence_of(*other)))
}

/// Whether the cause `later` is to be expected in an incident that began with the cause `first`.
fn is_expected_later_cause(first: Cause, later: Cause) -> bool {
    // Any resource can fail when the membership changes, and recovery from any failure can stop SQL Server or
    // hang.
    let changes_membership = matches!(first, Cause::NodeStopped | Cause::NetworkLost | Cause::HeartbeatsLost);
    let is_recovery = later.is_planned() || matches!(later, Cause::SqlStopped | Cause::RhsDeadlock);
    later == first || later.is_consequence_of(first) || changes_membership || is_recovery
}
