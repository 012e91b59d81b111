//! Reads logs as a history of who was the primary or the owner of each role.
//!
//! `starts` tells starts of SQL Server from cycled logs and finds crashes. `tenure` lists who held each role,
//! and `handover` pairs each holder with the next. `judge` finds the cause in the old primary's log, and
//! `claim` collects the records of each incident. `owners` reads the moves in the logs of the cluster, and
//! `presence` tells where a server was while it logged nothing. `stops` finds what only follows from an orderly stop.
//! `vacancy` finds the periods without a holder, and the orders that only end them.

mod claim;
mod handover;
mod judge;
mod owners;
mod presence;
mod records;
mod starts;
mod stops;
mod tenure;
#[cfg(test)]
mod thorough_tests;
mod vacancy;

use std::collections::{BTreeMap, BTreeSet};

use super::LogDiagnosis;
use super::cause::Cause;
use super::incident::Incident;
use super::observation::Observation;
use super::servers::{Server, ServerId, computer_of};
use super::signs::CauseEvidence;

pub(super) use handover::MAX_DRIFT_MS;
pub(super) use owners::owner_changes;
pub(super) use presence::name_steady_roles;
use presence::{Presence, Reign};
use records::{RecordId, Records};
pub(super) use starts::parse_silence;
pub(super) use tenure::MAX_STALL_MS;
pub(super) use vacancy::{Vacancy, VacancyEnd};

/// The cluster quarantines a node that leaves this often within [`QUARANTINE_PERIOD_MS`].
const QUARANTINE_THRESHOLD: usize = 3;
const QUARANTINE_PERIOD_MS: i64 = 3_600_000;

/// A change of the primary of an availability group, or of the owner of another role.
#[derive(Debug, Clone)]
pub struct Change {
    /// The name of the role, or of the failover cluster instance.
    pub role: String,
    /// The kind of role, as far as the logs show it.
    pub kind: RoleKind,
    /// The server or node that had the role, if the logs tell.
    pub from: Option<Host>,
    /// The server or node that got the role or failed to start it, if the logs tell.
    pub to: Option<Host>,
    /// The result for the role.
    pub outcome: Outcome,
    /// The time for which nobody had the role, if the logs tell.
    pub downtime: Option<Downtime>,
    /// The record in which the role arrives, or else the one in which it leaves.
    pub observation: Observation,
    /// The record in which the cluster has the role online, if `observation` is only its move.
    pub online: Option<Box<Observation>>,
}

/// A kind of role whose history is known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RoleKind {
    /// An availability group, from the error logs of its replicas.
    AvailabilityGroup,
    /// A failover cluster instance, from its error logs.
    Instance,
    /// A role of any kind, from the logs of the cluster.
    Other,
}

/// A server or node in a history.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Host {
    /// The name as a log has it.
    Named(String),
    /// The server that wrote the log with this index, which does not name it.
    WriterOf(usize),
}

impl Host {
    pub(super) fn node(&self) -> Option<&str> {
        match self {
            Host::Named(name) => Some(computer_of(name)),
            Host::WriterOf(_) => None,
        }
    }

    /// Whether this is a node, or an instance of SQL Server on it.
    pub fn is_on(&self, node: &str) -> bool {
        matches!(self, Host::Named(name) if computer_of(name).eq_ignore_ascii_case(node))
    }
}

/// The result of a [`Change`] for its role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// Another server or node took it over.
    Moved,
    /// It came back in the same place.
    Restarted,
    /// The logs do not show that it came back.
    NotBack,
    /// It was to move, and did not come online on its target.
    Failed,
}

/// The time in milliseconds for which nobody had a role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Downtime {
    /// The logs have both ends.
    Exactly(u64),
    /// Counted from the moment at which a server noticed the fault.
    AtLeast(u64),
    /// Counted from the last activity of the old server.
    AtMost(u64),
}

impl Downtime {
    #[doc(hidden)]
    pub fn millis(self) -> u64 {
        let (Downtime::Exactly(ms) | Downtime::AtLeast(ms) | Downtime::AtMost(ms)) = self;
        ms
    }
}

/// A reason why the history of an incident is incomplete.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Doubt {
    /// No log of the old primary was read for that time.
    OldLogMissing,
    /// The log of the old primary does not say that it lost the role at that time.
    OldLogSilent,
    /// No log of the new primary was read for that time.
    NewLogMissing,
    /// The node has left the cluster often enough to be quarantined, which an error log does not show.
    Quarantine,
    /// The error log of the old primary is translated, and may give the cause in words.
    OldLogTranslated,
}

/// The part that a record has in the history of a role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    /// The replica becomes the primary.
    TakesOver,
    /// The replica stops being the primary.
    Leaves(Reason),
    /// The replica stops being a secondary.
    Waits,
    /// The replica becomes a secondary.
    Follows,
    /// The replica is loaded, at a start or when it joins.
    Loads,
    /// The replica connects to another.
    Connects,
    /// An error log begins. `starts` finds out whether SQL Server starts.
    Head,
    /// An error log begins whose predecessor was not read.
    HeadAfterGap,
    /// A line that only a start writes.
    Boots,
    /// A start says how long before this line the previous process was last known to run.
    LastAlive { silence_ms: Option<i64> },
    /// An error log ends because it is cycled.
    Cycles,
    /// An error log says that it continues another.
    Cycled,
    /// SQL Server starts. `last_alive` is the record about the previous process.
    Starts { after_crash: bool, last_alive: Option<RecordId> },
    /// SQL Server says why it stops.
    Stops,
    /// SQL Server has reached the end of an orderly stop.
    Exits,
    /// The cluster gives a role to another node.
    Moves,
    /// The cluster has brought a role online.
    Online,
    /// A resource or a role reaches the state Online. Every node logs that, so it tells no owner.
    Settles,
    /// A node loses its connection to another, for whatever reason.
    Disconnects,
}

/// The reason that SQL Server gives for leaving the primary role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reason {
    Offline,
    Lease,
    /// It says that it is shutting down, which it also says when its node has lost quorum.
    Shutdown,
    Unstated,
}

impl Step {
    /// Whether a replica changes its state.
    pub(super) fn is_of_replica(self) -> bool {
        matches!(self, Step::TakesOver | Step::Leaves(_) | Step::Waits | Step::Follows | Step::Loads)
    }

    /// Whether the other replicas log something at the same time.
    pub(super) fn is_seen_by_partners(self) -> bool {
        matches!(self, Step::TakesOver | Step::Leaves(_) | Step::Waits | Step::Follows | Step::Stops)
    }
}

/// Adds an incident for each change that SQL Server's logs show, and removes the records that belong to them.
/// Returns the periods with a holder, and those without one.
pub(super) fn take_incidents(
    timeline: &mut Vec<Observation>,
    servers: &[Server],
    diagnosis: &mut LogDiagnosis,
) -> (Vec<Reign>, Vec<Vacancy>) {
    let mut records = interpret(std::mem::take(timeline), servers);
    let vacancies = vacancy::find(&mut records, servers);
    let presence = Presence::new(&records, servers);
    let mut roles = tenure::list(&mut records, servers);
    roles.iter_mut().for_each(|role| presence.settle_first_starts(role, &mut records));
    let reigns = roles.iter().flat_map(|role| presence.reigns(role, &records)).collect();
    let handovers = handover::pair(roles, &records, servers, &presence);
    let claimed = claim::add_incidents(&handovers, &records, diagnosis);
    *timeline = records.into_filtered(|id, record| {
        let has_served = record.evidence == CauseEvidence::Bookkeeping && record.step != Some(Step::Settles);
        !claimed.contains(&id) && !has_served
    });
    (reigns, vacancies)
}

/// Settles the meaning of the records that depends on other records.
fn interpret(timeline: Vec<Observation>, servers: &[Server]) -> Records {
    let mut records = Records::new(timeline);
    owners::interpret(&mut records);
    for start in starts::find(&records, servers) {
        start.mark(&mut records[start.head]);
    }
    for id in stops::find_aftermath(&records, servers) {
        records[id].evidence = CauseEvidence::TimelineContext;
    }
    records
}

/// Whether a record names a role, or none.
pub(super) fn may_concern(record: &Observation, role: &str) -> bool {
    record.mentioned_names.role.as_ref().is_none_or(|named| named.eq_ignore_ascii_case(role))
}

/// Marks each loss of quorum in an error log that may have put its node into quarantine.
pub(super) fn suspect_quarantine(incidents: &mut [Incident]) {
    let mut losses: BTreeMap<ServerId, BTreeSet<i64>> = BTreeMap::new();
    for incident in incidents.iter_mut().filter(|incident| incident.cause == Cause::QuorumLost) {
        let Some(server) = incident.first_cause_observation.server else { continue };
        let time = incident.sort_time_ms();
        let times = losses.entry(server).or_default();
        times.insert(time);
        let is_often = times.range(time - QUARANTINE_PERIOD_MS..).nth(QUARANTINE_THRESHOLD - 1).is_some();
        let is_back = |one: &Observation| {
            one.server == Some(server) && matches!(one.step, Some(Step::Follows | Step::TakesOver))
        };
        let stays_out = !incident.timeline.iter().any(|one| one.millis() > time && is_back(one));
        if is_often && stays_out && !incident.consequences.contains(&Cause::Quarantined) {
            incident.doubts.push(Doubt::Quarantine);
        }
    }
}
