//! Groups recognized log records into incidents, and chooses the root cause of each.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::LogDiagnosis;
use super::cause::Cause;
use super::clock::Timeline;
use super::coverage::LogSource;
use super::history::{self, Change, Doubt, Host, Step};
use super::moves;
use super::observation::Observation;
use super::outage::Outage;
use super::reasons::Health;
use super::servers::ServerId;
use super::signs::CauseEvidence::*;
use super::system_events::SystemEvent;
use super::takeover::FailedTakeover;

/// The longest time between two log records of causes or failures that still belong to the same incident.
pub(super) const MAX_RECORD_GAP_MS: i64 = 120_000;
/// The time within which log records count as simultaneous, because their order is unreliable.
pub(super) const SIMULTANEITY_WINDOW_MS: i64 = 1_000;
/// The longest time by which the log record of a cause may follow the failure that it explains.
pub(super) const MAX_CAUSE_DELAY_MS: i64 = 5_000;

/// The longest time from the moment at which a node leaves the cluster to the stop of SQL Server at a shutdown.
const MAX_SHUTDOWN_MS: i64 = 60_000;
/// The limit of Windows on the nodes of a cluster.
const MAX_NODES: usize = 64;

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
    /// The changes of a primary or an owner that belong to the incident, oldest first.
    pub changes: Vec<Change>,
    /// Whether the incident befell a server that the logs know only as a secondary at that time.
    pub is_on_secondary: bool,
    /// The roles of that secondary that stayed with their primary, as far as its log shows it.
    pub steady_roles: Vec<(String, Host)>,
    /// The reasons why the history of the incident is incomplete.
    pub doubts: Vec<Doubt>,
    /// The milliseconds from the takeover until the old primary logged that it lost the role, if it stood still.
    pub report_delay_ms: Option<u64>,
    #[doc(hidden)]
    pub health: Health,
    /// The first takeover that failed, or the first whose error is known.
    pub failed_takeover: Option<Box<FailedTakeover>>,
    #[doc(hidden)]
    pub outage: Option<Box<Outage>>,
    /// What the System log of the failed node decides.
    pub system_event: Option<SystemEvent>,
    /// The logs that were read for that time: of the target of a failed takeover, or else of the failed node.
    pub given_logs: Vec<LogSource>,
}

impl Incident {
    pub(super) fn add_to_timeline(&mut self, record: &Observation) {
        if !self.timeline.iter().any(|known| known.place() == record.place()) {
            let follows = |one: &Observation| {
                let is_below = one.file_index == record.file_index && one.line > record.line;
                one.millis() > record.millis() || one.millis() == record.millis() && is_below
            };
            let position = self.timeline.iter().position(follows).unwrap_or(self.timeline.len());
            self.timeline.insert(position, record.clone());
        }
    }

    /// Takes in a later incident that only continues this one.
    pub(super) fn absorb(&mut self, later: Incident) {
        for cause in [later.cause].into_iter().chain(later.consequences) {
            if ![Cause::Unknown, self.cause].contains(&cause) && !self.consequences.contains(&cause) {
                self.consequences.push(cause);
            }
        }
        self.timeline = without_repetitions(self.timeline.iter().chain(&later.timeline));
        self.timeline.sort_by_key(Observation::millis);
        self.changes.extend(later.changes);
        self.changes.sort_by_key(|change| change.observation.millis());
        self.failed_takeover = self.failed_takeover.take().or(later.failed_takeover);
    }

    /// Returns the node that the cause affected, or else the one that lost a role.
    pub(super) fn failed_node(&self) -> Option<&str> {
        self.node.as_deref().or_else(|| self.changes.first()?.from.as_ref()?.node())
    }

    /// Returns the first error of a start of SQL Server that failed. Its own log says more than that of Windows.
    pub fn failed_start(&self) -> Option<&Observation> {
        self.timeline.iter().filter(|one| one.is_failed_start()).min_by_key(|one| !one.is_from_sql_server)
    }

    /// Returns the fatal exception that SQL Server logged shortly before it crashed. It speaks for a crash of the
    /// process alone: a node that fails or loses power leaves no such line.
    pub fn fatal_exception(&self) -> Option<&Observation> {
        let crash = self.timeline.iter().find(|one| one.evidence == ProvenCause(Cause::Crashed))?;
        let is_exception = |one: &&Observation| {
            one.cause() == Some(Cause::Crashed) && !matches!(one.step, Some(Step::Starts { .. }))
        };
        let has_lost_node = self.consequences.contains(&Cause::HeartbeatsLost)
            || self.system_event == Some(SystemEvent::WindowsCrash);
        let mut own =
            self.timeline.iter().filter(|one| one.server == crash.server && one.millis() <= crash.millis());
        own.find(is_exception)
            .filter(|one| self.cause == Cause::Crashed && one.is_from_sql_server && !has_lost_node)
    }

    /// Whether the node that the cluster lost logged its loss of quorum, so that it can't have crashed.
    pub fn has_lost_node_survived(&self) -> bool {
        let is_its_report = |one: &Observation| {
            let nodes = one.logging_node.as_ref().zip(self.node.as_ref());
            one.cause() == Some(Cause::QuorumLost)
                && nodes.is_some_and(|(writer, lost)| writer.eq_ignore_ascii_case(lost))
        };
        self.cause == Cause::HeartbeatsLost && self.timeline.iter().any(is_its_report)
    }

    /// Returns the time of the cause, or of the first change if a stalled server logged the cause later.
    pub fn sort_time_ms(&self) -> i64 {
        let changes = self.changes.iter().map(|change| change.observation.millis());
        changes.fold(self.first_cause_observation.millis(), i64::min)
    }

    /// Makes one incident of some records, if they show a cause, a failure or a move.
    pub(super) fn of(records: &[&Observation]) -> Option<Incident> {
        IncidentCandidate::new(records).to_incident()
    }
}

/// Finds the incidents (failures and failovers) and warnings in a time-ordered list of log records, and adds
/// them to `diagnosis`.
pub(super) fn add_incidents(timeline: &Timeline, diagnosis: &mut LogDiagnosis) {
    let all = timeline.observations.as_slice();
    let mut is_used = vec![false; all.len()];
    let ranges = find_incident_ranges(timeline).into_iter().flat_map(|range| split_between_moves(all, range));
    let ranges = ranges.flat_map(|range| split_after_finished_move(all, range));
    for indexes in ranges.flat_map(|range| split_by_server(all, range)) {
        let records: Vec<&Observation> = indexes.iter().map(|index| &all[*index]).collect();
        if let Some(incident) = Incident::of(&records) {
            indexes.into_iter().for_each(|index| is_used[index] = true);
            diagnosis.add(incident);
        }
    }
    // Context and error codes mean nothing outside an incident.
    let is_warning =
        |record: &Observation| !matches!(record.evidence, TimelineContext | Bookkeeping | ErrorCode(_));
    let unused = all.iter().zip(is_used).filter(|(record, is_used)| !is_used && is_warning(record));
    diagnosis.warnings.extend(unused.map(|(record, _)| record.clone()));
}

/// Splits a range where a role moves a second time: that is another incident, however soon it comes. The cut
/// is at the longest pause between the two moves.
fn split_between_moves(all: &[Observation], range: Range<usize>) -> Vec<Range<usize>> {
    let (mut parts, mut start, mut previous) = (Vec::new(), range.start, range.start);
    let mut moved = BTreeSet::new();
    for index in range.clone().filter(|index| all[*index].step == Some(Step::Moves)) {
        let role = &all[index].mentioned_names.role;
        if moved.contains(role) {
            let pause = |next: &usize| all[*next].millis() - all[*next - 1].millis();
            let cut = (previous + 1..=index).max_by_key(pause).unwrap_or(index);
            parts.push(std::mem::replace(&mut start, cut)..cut);
            moved.clear();
        }
        moved.insert(role);
        previous = index;
    }
    parts.push(start..range.end);
    parts
}

fn split_after_finished_move(all: &[Observation], range: Range<usize>) -> Vec<Range<usize>> {
    match moves::finished_move_length(all[range.clone()].iter()) {
        Some(length) => vec![range.start..range.start + length, range.start + length..range.end],
        None => vec![range],
    }
}

/// Splits a range of error logs in which several servers show a cause of their own. With no primary involved,
/// nothing says that they have to do with each other.
fn split_by_server(all: &[Observation], range: Range<usize>) -> Vec<Vec<usize>> {
    let mut by_server: BTreeMap<Option<ServerId>, Vec<usize>> = BTreeMap::new();
    range.clone().for_each(|index| by_server.entry(all[index].server).or_default().push(index));
    let shows_cause = |index: &usize| matches!(all[*index].evidence, ProvenCause(_) | LikelyCause(_));
    let with_cause = by_server.values().filter(|indexes| indexes.iter().any(shows_cause)).count();
    match with_cause > 1 && !by_server.contains_key(&None) {
        true => by_server.into_values().collect(),
        false => vec![range.collect()],
    }
}

/// Finds the index range of each possible incident in a timeline: log records of causes or failures that are
/// close in time, plus the less conclusive records around them.
fn find_incident_ranges(timeline: &Timeline) -> Vec<Range<usize>> {
    let all = &timeline.observations;
    let mut spans: Vec<(i64, i64)> = Vec::new();
    for record in all {
        // Healthy clusters log possible causes all day. But whoever picks a few lines has a reason to.
        let is_suspect = timeline.is_short_excerpt && matches!(record.evidence, PossibleCause(_));
        match spans.last_mut() {
            _ if !record.evidence.begins_incident() && !is_suspect && record.step != Some(Step::Moves) => {}
            Some((_, end)) if record.millis() - *end <= MAX_RECORD_GAP_MS => {
                *end = record.millis();
            }
            _ => spans.push((record.millis(), record.millis())),
        }
    }
    // Weaker records join an incident from both sides, but never prolong it: noise would chain all incidents
    // together.
    let widened = |(start, end): (i64, i64)| {
        all.partition_point(|record| record.millis() < start - MAX_RECORD_GAP_MS)
            ..all.partition_point(|record| record.millis() <= end + MAX_RECORD_GAP_MS)
    };
    spans.into_iter().map(widened).collect()
}

/// A cause, and a log record that indicates it.
type Sign<'a> = (Cause, &'a Observation);

/// The log records of one possible incident.
struct IncidentCandidate<'a> {
    observations: &'a [&'a Observation],
    /// The causes that some log record of the incident shows beyond doubt.
    proven_causes: BTreeSet<Cause>,
    /// The resources that failed, in lower case, each with the time of its last failure.
    failed_resources: BTreeMap<String, i64>,
}

impl<'a> IncidentCandidate<'a> {
    fn new(all: &'a [&'a Observation]) -> IncidentCandidate<'a> {
        let proven = all.iter().filter_map(|record| match record.evidence {
            ProvenCause(cause) => Some(cause),
            _ => None,
        });
        let failures = all.iter().filter(|record| record.evidence == UnexplainedFailure);
        let failed = failures.filter_map(|record| {
            Some((record.mentioned_names.resource.as_ref()?.to_lowercase(), record.millis()))
        });
        IncidentCandidate {
            observations: all,
            proven_causes: proven.collect(),
            failed_resources: failed.collect(),
        }
    }

    /// Whether the resource named in a log record failed during the incident. `None` if the record, or every
    /// failure, names no resource.
    fn has_resource_failed(&self, record: &Observation) -> Option<bool> {
        let resource =
            record.mentioned_names.resource.as_ref().filter(|_| !self.failed_resources.is_empty())?;
        Some(self.failed_resources.contains_key(&resource.to_lowercase()))
    }

    /// Whether the resource named in a log record failed at the time of that record or later.
    fn precedes_resource_failure(&self, record: &Observation) -> bool {
        let resource = record.mentioned_names.resource.as_ref();
        let failed_at = resource.and_then(|resource| self.failed_resources.get(&resource.to_lowercase()));
        failed_at.is_some_and(|failed_at| record.millis() <= failed_at + SIMULTANEITY_WINDOW_MS)
    }

    /// Returns the cause that a log record indicates, given the other records of the incident.
    fn indicated_cause(&self, record: &Observation) -> Option<Cause> {
        let has_failed = self.has_resource_failed(record);
        match record.evidence {
            ProvenCause(cause) => Some(cause),
            // SQL Server reports a lost quorum at every orderly shutdown of its node.
            LikelyCause(cause) => {
                let is_orderly = [Cause::SqlStopped, Cause::NodeStopped]
                    .iter()
                    .any(|stop| self.proven_causes.contains(stop));
                (!is_orderly).then_some(cause)
            }
            // A warning that points to no cause must not hide a later sign, or be reported as a certain
            // cause.
            EarlyWarning(Cause::Unknown) => None,
            PossibleCause(cause) | EarlyWarning(cause) if has_failed == Some(true) => Some(cause),
            PossibleCause(cause) => {
                // Healthy clusters write such records too, so one counts only if it fits a proven fault.
                // Without any, a name is not blamed for the failure of another resource.
                let mut faults =
                    self.proven_causes.iter().filter(|proven| !proven.prevents_failover()).peekable();
                let fits = match faults.peek() {
                    Some(_) => faults.any(|proven| *proven == cause || proven.is_consequence_of(cause)),
                    None => has_failed.is_none() || cause != Cause::NetworkNameFailed,
                };
                fits.then_some(cause)
            }
            EarlyWarning(_) | UnexplainedFailure | ErrorCode(_) | TimelineContext | Bookkeeping
            | HarmlessMessage => None,
        }
    }

    /// Chooses the root cause, with the record that shows it, and says whether it is certain.
    fn root_cause(&self, signs: &[Sign<'a>]) -> Option<(Sign<'a>, bool)> {
        let records = || self.observations.iter().copied();
        // At a shutdown of Windows a replica leaves its role first, and SQL Server says why only afterwards.
        let shutdowns = Vec::from_iter(records().filter(|one| one.shows_windows_shutdown()).take(MAX_NODES));
        let is_of_shutdown =
            |record: &Observation| shutdowns.iter().any(|shutdown| leads_up_to(record, shutdown));
        let failure =
            records().find(|record| record.evidence == UnexplainedFailure && !is_of_shutdown(record));
        let is_late = |sign: &Observation| {
            failure.is_some_and(|failure| sign.millis() - failure.millis() > MAX_CAUSE_DELAY_MS)
        };
        let is_departure = |(cause, record): &&Sign<'_>| {
            matches!(cause, Cause::HeartbeatsLost | Cause::QuorumLost) && is_of_shutdown(record)
        };
        let candidates = Vec::from_iter(signs.iter().filter(|sign| !is_departure(sign)).copied());
        let earliest = earliest_cause(&candidates);
        // A stop or a move is only the occasion of a start that fails.
        if let Some(failed) = signs.iter().find(|(cause, _)| *cause == Cause::StartFailed)
            && earliest.is_some_and(|(cause, sign)| {
                cause.is_planned() || sign.is_stop_request() || sign.is_failed_start()
            })
        {
            return Some((*failed, true));
        }
        match earliest {
            // An administrator who moves a role after it has failed did not cause the failure.
            Some((cause, sign)) if !(cause.is_planned() && is_late(sign)) => {
                // What keeps a role from failing over can only show after the failure.
                let is_first = cause.prevents_failover() || !is_late(sign);
                let is_shown =
                    self.proven_causes.contains(&cause) || self.has_resource_failed(sign) == Some(true);
                let explains_all = signs.iter().all(|(other, _)| is_expected_later_cause(cause, *other));
                Some(((cause, sign), is_first && is_shown && explains_all))
            }
            _ => {
                let moved = || records().find(|record| record.step == Some(Step::Moves));
                Some(((Cause::Unknown, failure.or_else(moved)?), false))
            }
        }
    }

    fn to_incident(&self) -> Option<Incident> {
        let all = || self.observations.iter().copied();
        let signs: Vec<Sign<'_>> =
            all().filter_map(|record| Some((self.indicated_cause(record)?, record))).collect();
        let ((cause, sign), is_cause_certain) = self.root_cause(&signs)?;
        // An early warning may have come before the record that decides.
        let is_earlier = |record: &&Observation| record.millis() <= sign.millis();
        let first = all().take_while(is_earlier).find(|record| record.cause() == Some(cause)).unwrap_or(sign);
        // Lost heartbeats and moves are logged by other nodes than the one they are about.
        let logged_by =
            sign.logging_node.clone().filter(|_| !matches!(cause, Cause::HeartbeatsLost | Cause::AdminMove));
        let own = || signs.iter().filter(|(other, _)| *other == cause).map(|(_, record)| *record);
        let mut seen = BTreeSet::from([cause]);
        if cause == Cause::StartFailed {
            seen.extend(Cause::OCCASIONS_OF_START);
        }
        let named = own().chain([first]).find_map(|record| record.mentioned_names.node.clone());
        let node = named.filter(|_| cause != Cause::Unknown).or(logged_by);
        let lost_node = node.as_ref().filter(|_| matches!(cause, Cause::HeartbeatsLost | Cause::NodeStopped));
        Some(Incident {
            cause,
            is_cause_certain,
            consequences: signs.iter().map(|(other, _)| *other).filter(|other| seen.insert(*other)).collect(),
            first_cause_observation: first.clone(),
            changes: history::owner_changes(self.observations, lost_node),
            node,
            // The record of a cause seldom names the role that it hits.
            role: own().chain(all()).find_map(|record| record.mentioned_names.role.clone()),
            resource: own().chain([sign]).find_map(|record| record.mentioned_names.resource.clone()),
            timeline: without_repetitions(self.relevant_observations(cause)),
            is_on_secondary: sign.server.is_some()
                && all().any(|one| one.server == sign.server && one.is_on_secondary),
            steady_roles: Vec::new(),
            doubts: Vec::new(),
            report_delay_ms: None,
            health: Health::default(),
            failed_takeover: None,
            outage: None,
            system_event: None,
            given_logs: Vec::new(),
        })
    }

    /// Returns the incident's log records, without errors of resources that have no part in it.
    fn relevant_observations(&self, cause: Cause) -> impl Iterator<Item = &'a Observation> {
        self.observations.iter().copied().filter(move |record| match record.evidence {
            PossibleCause(other) | EarlyWarning(other @ Cause::NetworkNameFailed) => {
                other == cause || self.indicated_cause(record).is_some()
            }
            ErrorCode(_) => self.precedes_resource_failure(record),
            Bookkeeping => false,
            _ => true,
        })
    }
}

/// Whether a record is about a server on which Windows shuts down just afterwards.
fn leads_up_to(record: &Observation, shutdown: &Observation) -> bool {
    let is_same_server = record.server.is_some() && record.server == shutdown.server;
    let nodes = record.mentioned_names.node.as_ref().zip(shutdown.logging_node.as_ref());
    let names_its_node = nodes.is_some_and(|(named, own)| named.eq_ignore_ascii_case(own));
    (is_same_server || names_its_node)
        && (0..=MAX_SHUTDOWN_MS).contains(&(shutdown.millis() - record.millis()))
}

/// Copies the first of each kind of record. The same text from another server is no repetition.
pub(super) fn without_repetitions<'a>(records: impl Iterator<Item = &'a Observation>) -> Vec<Observation> {
    let mut seen = BTreeSet::new();
    let is_new = |record: &&'a Observation| {
        let names_writer = ["{local}", "{on}"].iter().any(|name| record.summary_template.contains(name));
        let writer = names_writer.then_some((record.server, &record.logging_node));
        let names = &record.mentioned_names;
        let names = (&names.node, &names.role, &names.resource, &names.target_node_or_address);
        seen.insert((record.summary_template, record.error_code(), names, writer, record.is_recovery()))
    };
    records.filter(is_new).cloned().collect()
}

/// Returns the earliest cause of an incident with its log record. Among causes logged within one second,
/// picks the first that is not a usual consequence of another.
fn earliest_cause<'a>(signs: &[Sign<'a>]) -> Option<Sign<'a>> {
    let start = signs.first()?.1.millis();
    let tied = signs.iter().take_while(|(_, record)| record.millis() - start <= SIMULTANEITY_WINDOW_MS);
    let causes: BTreeSet<Cause> = tied.clone().map(|(cause, _)| *cause).collect();
    tied.copied().find(|(cause, _)| !causes.iter().any(|other| cause.is_consequence_of(*other)))
}

/// Whether the cause `later` is to be expected in an incident that began with the cause `first`.
fn is_expected_later_cause(first: Cause, later: Cause) -> bool {
    // Any resource can fail when the membership changes, and recovery from any failure can stop SQL Server or
    // hang.
    let changes_membership =
        matches!(first, Cause::NodeStopped | Cause::NetworkLost | Cause::HeartbeatsLost | Cause::Quarantined);
    let is_recovery =
        later.is_planned() || matches!(later, Cause::SqlStopped | Cause::RhsDeadlock | Cause::StartFailed);
    later == first || later.is_consequence_of(first) || changes_membership || is_recovery
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::signs::CauseEvidence;
    use crate::{LogKind, LogTimeZone, MentionedNames};
    use Cause::*;

    /// Diagnoses a whole log. Each record has its second, its evidence, and the resource that it names.
    fn diagnose(records: &[(i64, CauseEvidence, &str)]) -> LogDiagnosis {
        let record =
            |(line, &(second, evidence, resource)): (usize, &(i64, CauseEvidence, &str))| Observation {
                file_index: 0,
                line,
                time: None,
                time_zone: LogTimeZone::Utc,
                clock: LogTimeZone::Utc,
                utc_offset_minutes: 0,
                text: "".into(),
                log_kind: LogKind::ClusterLog,
                summary_template: "",
                mentioned_names: MentionedNames {
                    resource: (!resource.is_empty()).then(|| resource.to_owned()),
                    ..MentionedNames::default()
                },
                logging_node: None,
                evidence,
                sort_time_ms: Some(second * 1_000),
                step: None,
                is_from_sql_server: false,
                head: 0,
                server: None,
                is_on_secondary: false,
                start_errors: None,
                mark: None,
            };
        let observations = records.iter().enumerate().map(record).collect();
        let mut diagnosis = LogDiagnosis::default();
        add_incidents(&Timeline { observations, ..Timeline::default() }, &mut diagnosis);
        diagnosis
    }

    /// Returns the root cause of each incident, and whether it is certain.
    fn causes(records: &[(i64, CauseEvidence, &str)]) -> Vec<(Cause, bool)> {
        diagnose(records).incidents.iter().map(|one| (one.cause, one.is_cause_certain)).collect()
    }

    #[test]
    fn a_gap_of_more_than_two_minutes_begins_a_new_incident() {
        let after = |gap| causes(&[(0, ProvenCause(StorageLost), ""), (gap, ProvenCause(SqlStopped), "")]);
        assert_eq!(after(120), [(StorageLost, true)]);
        assert_eq!(after(121), [(StorageLost, true), (SqlStopped, true)]);
    }

    #[test]
    fn within_a_second_a_cause_wins_over_its_consequence() {
        let after = |gap| causes(&[(0, ProvenCause(QuorumLost), ""), (gap, ProvenCause(NetworkLost), "")]);
        assert_eq!(after(1), [(NetworkLost, true)]);
        assert_eq!(after(2), [(QuorumLost, false)]);
    }

    #[test]
    fn what_is_logged_long_after_a_failure_does_not_explain_it() {
        let after = |gap, cause| causes(&[(0, UnexplainedFailure, "SQL"), (gap, ProvenCause(cause), "")]);
        assert_eq!(after(5, AdminMove), [(AdminMove, true)]);
        assert_eq!(after(6, AdminMove), [(Unknown, false)]);
        assert_eq!(after(6, StorageLost), [(StorageLost, false)]);
        assert_eq!(after(6, FailoverThresholdReached), [(FailoverThresholdReached, true)]);
    }

    #[test]
    fn an_orderly_stop_is_no_loss_of_quorum() {
        let lost = (0, LikelyCause(QuorumLost), "");
        assert_eq!(causes(&[lost]), [(QuorumLost, false)]);
        assert_eq!(causes(&[lost, (10, ProvenCause(NodeStopped), "")]), [(NodeStopped, true)]);
    }

    #[test]
    fn a_possible_cause_needs_a_failure_that_fits() {
        let noise = (0, PossibleCause(NetworkNameFailed), "Name");
        let alone = diagnose(&[noise]);
        assert_eq!((alone.incidents.len(), alone.warnings.len()), (0, 1));
        assert_eq!(causes(&[noise, (1, UnexplainedFailure, "NAME")]), [(NetworkNameFailed, true)]);
        assert_eq!(causes(&[noise, (1, UnexplainedFailure, "Disk")]), [(Unknown, false)]);
    }

    #[test]
    fn a_timeline_has_only_the_errors_that_led_to_a_failure() {
        let diagnosis = diagnose(&[
            (0, ErrorCode(5), "Disk"),
            (0, ErrorCode(5), "Name"),
            (1, UnexplainedFailure, "Disk"),
            (9, ErrorCode(2), "Disk"),
        ]);
        assert_eq!(Vec::from_iter(diagnosis.incidents[0].timeline.iter().map(|one| one.line)), [0, 2]);
    }
}
