//! The incidents of some logs, each with the clauses that the answer, the page and the JSON are made from.

use std::sync::Arc;

use callboard_diagnosis::reference::messages::find::LoggedMessage;
use callboard_validator::logs::{Change, Downtime, Incident, Outcome, Recovery};

use super::position::Position;
use super::{reasons, to_sentences};
use crate::json::checkup::ProblemV1;
use crate::json::incident::{ClockV1, ReasonV1, SimulatedChangeV1};
use crate::json::parts::StepV1;

pub(crate) struct DescribedLogs {
    /// The incidents, oldest first.
    pub(crate) incidents: Vec<DescribedIncident>,
    /// The position of the incident that the answer begins with.
    pub(crate) lead: usize,
    /// Records that report trouble but belong to no incident, one of each kind.
    pub(crate) warnings: Vec<DescribedRecord>,
    pub(crate) clock: Option<ClockV1>,
    pub(crate) is_understood: bool,
    /// The questions about whole logs that stay open, such as their time zone.
    pub(crate) open_questions: Vec<String>,
    pub(crate) remarks: Vec<String>,
    pub(super) line_count: usize,
}

pub(crate) struct DescribedIncident {
    pub(crate) found: Incident,
    /// The cause in a few words.
    pub(super) title: String,
    /// The first clause of the summary.
    pub(crate) cause_text: String,
    /// The reason why the role had to move, if the summary begins with its failed takeover.
    pub(crate) occasion: Option<String>,
    /// The other clauses of the summary.
    pub(crate) effects: Vec<String>,
    /// The start and the end of the outage in one clause, unless it was planned.
    pub(crate) outage_text: Option<String>,
    /// The date and the clock of the timeline.
    pub(crate) date: String,
    pub(crate) timeline: Vec<DescribedRecord>,
    pub(crate) changes: Vec<DescribedChange>,
    pub(crate) reasons: Vec<ReasonV1>,
    pub(super) ruled_out: Vec<ReasonV1>,
    /// The known error with which a start or a resource failed.
    pub(super) error: Option<LoggedMessage>,
    /// The problem of the given estate that keeps the role from failing over.
    pub(crate) problem: Option<Box<ProblemV1>>,
    /// The reason why the given estate has no automatic failover, if that is no `problem`.
    pub(crate) limit: Option<String>,
    /// A warning about data loss.
    pub(super) risk: Option<String>,
    /// A clause that says how late the old primary wrote its part, if it was frozen.
    pub(crate) late_report: Option<String>,
    pub(crate) cannot_tell: Vec<String>,
    pub(super) next: StepV1,
    /// The risk, the fix and the next step, in sentences.
    pub(crate) to_do: String,
    /// A command that simulates the same fault on the given estate, or else on a built-in example.
    pub(crate) rehearse: Option<String>,
    /// A clause on how that simulation differs from the incident.
    pub(crate) rehearsal_caveat: Option<&'static str>,
}

/// A change of a primary or an owner, with its cells in a table.
pub(crate) struct DescribedChange {
    pub(crate) found: Change,
    /// The position of its incident.
    pub(super) incident: usize,
    pub(crate) cells: ChangeCells,
    /// Its replay, if an estate or an export was given.
    pub(crate) simulated: Option<SimulatedChangeV1>,
    pub(crate) simulated_cell: Option<String>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ChangeCells {
    pub(crate) from: String,
    pub(crate) to: String,
    pub(crate) downtime: String,
    pub(super) cause: String,
}

pub(crate) struct DescribedRecord {
    pub(crate) position: Position,
    pub(super) text: String,
    /// Whether it is evidence of a failure or of its cause, rather than background information.
    pub(super) is_sign: bool,
    /// Whether a reason rests on it.
    pub(super) is_decisive: bool,
    /// The beginning of the message as the log has it.
    pub(crate) quote: Arc<str>,
    /// The text that it shares with the same record of other roles.
    pub(super) event: Option<String>,
}

impl DescribedLogs {
    /// Lists the changes of all incidents, oldest first.
    pub(crate) fn history(&self) -> Vec<&DescribedChange> {
        let mut changes = Vec::from_iter(self.incidents.iter().flat_map(|incident| &incident.changes));
        changes.sort_by_key(|change| change.found.observation.millis());
        changes
    }

    /// Returns the open questions and the remarks as sentences.
    pub(crate) fn notes(&self) -> Vec<String> {
        to_sentences(self.open_questions.iter().chain(&self.remarks))
    }
}

impl DescribedIncident {
    /// Tells the incident in a sentence or two.
    pub(crate) fn summary(&self) -> String {
        let ending = self.outage_text.as_ref().filter(|_| self.found.has_waited());
        let clauses = [&self.cause_text].into_iter().chain(&self.occasion).chain(&self.effects).chain(ending);
        to_sentences(clauses).join(" ")
    }

    /// Names the reasons that the node's samples speak against.
    pub(crate) fn calm(&self) -> Option<String> {
        reasons::calm_clause(&self.ruled_out)
    }

    pub(crate) fn assumption(&self) -> Option<String> {
        reasons::assumption(&self.found)
    }

    /// Returns the longest downtime of any of its roles.
    pub(super) fn downtime_ms(&self) -> Option<u64> {
        let outage = self.found.outage.as_ref()?;
        self.changes.iter().filter_map(DescribedChange::downtime_ms).max().or(outage.length_ms())
    }

    /// Returns whether the logs end while a secondary waits for a primary.
    pub(super) fn is_pending(&self) -> bool {
        self.found.outage.as_ref().is_some_and(|outage| outage.recovery == Recovery::Pending)
    }

    /// Returns the replay that says most: one that differs, or else the first that was simulated.
    pub(crate) fn simulated(&self) -> Option<&SimulatedChangeV1> {
        let all = self.changes.iter().filter_map(|change| change.simulated.as_ref());
        all.min_by_key(|replay| (!replay.differs, replay.command.is_none()))
    }

    pub(crate) fn is_rehearsed_on_own_cluster(&self) -> bool {
        self.simulated().is_some_and(|replay| replay.command.is_some())
    }

    /// Returns the position of the first record that shows its cause.
    pub(super) fn first(&self) -> Position {
        Position::of(&self.found.first_cause_observation)
    }

    /// Returns the time by which tables know the incident. A server that stood still logs its cause later.
    /// An outage that waited for a person is known by its start.
    pub(crate) fn position(&self) -> Position {
        match &self.found.outage {
            Some(outage) if self.found.has_waited() => Position::of(&outage.first_sign),
            _ => self.changes.first().map_or(self.first(), DescribedChange::position),
        }
    }
}

impl DescribedChange {
    pub(crate) fn position(&self) -> Position {
        Position::of(&self.found.observation)
    }

    pub(super) fn downtime_ms(&self) -> Option<u64> {
        self.found.downtime.map(Downtime::millis)
    }

    pub(super) fn is_failover(&self) -> bool {
        matches!(self.found.outcome, Outcome::Moved | Outcome::Failed)
    }

    pub(crate) fn has_failed(&self) -> bool {
        self.found.outcome == Outcome::Failed
    }

    pub(crate) fn outcome_keyword(&self) -> &'static str {
        match self.found.outcome {
            Outcome::Moved => "moved",
            Outcome::Restarted => "restarted",
            Outcome::NotBack => "not-back",
            Outcome::Failed => "failed",
        }
    }

    /// Returns a key that is equal for the roles of one incident that went the same way.
    pub(super) fn route(&self) -> (usize, &str, &str, &'static str) {
        (self.incident, &self.cells.from, &self.cells.to, self.outcome_keyword())
    }
}
