//! Recognizes that a replica changes its state. No language translates the names of the states.

use super::CauseEvidence::*;
use super::Sighting;
use crate::cause::Cause::{AdminMove, LeaseExpired};
use crate::history::{Reason, Step};
use crate::pattern::{MentionedNames, NormalizedText, clean_name};
use crate::quotes::quoted_names;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    NotAvailable,
    Resolving,
    /// A user has ordered a failover to this replica.
    PendingFailover,
    PrimaryPending,
    Primary,
    Secondary,
}

/// The first name that fits counts.
const STATES: [(&str, State); 6] = [
    ("NOT_AVAILABLE", State::NotAvailable),
    ("RESOLVING_PENDING_FAILOVER", State::PendingFailover),
    ("RESOLVING", State::Resolving),
    ("PRIMARY_PENDING", State::PrimaryPending),
    ("PRIMARY_NORMAL", State::Primary),
    ("SECONDARY_NORMAL", State::Secondary),
];

/// The reasons that an English server gives for leaving the primary role.
const REASONS: [(&str, Reason); 3] = [
    ("because the lease", Reason::Lease),
    ("because the availability group is going offline", Reason::Offline),
    ("because the local instance of SQL Server is shutting down", Reason::Shutdown),
];

/// A message that names a group and two states.
pub(crate) struct StateChange<'a> {
    /// The text before the first state.
    opening: &'a str,
    text: NormalizedText<'a>,
    from: State,
    to: State,
}

/// Lists the states that a text names, each with its offset. A console may have wrapped a line inside a name.
fn states_in(text: &str) -> impl Iterator<Item = (usize, State)> {
    text.match_indices(['N', 'R', 'P', 'S']).filter_map(|(at, _)| {
        let letters = || text[at..].bytes().filter(|byte| *byte != b' ');
        let (_, state) = STATES.iter().find(|(name, _)| letters().take(name.len()).eq(name.bytes()))?;
        Some((at, *state))
    })
}

/// Whether a text that is no [`StateChange`] is a piece of one, as in a table that cuts its lines.
pub(crate) fn is_cut_state_change(text: &str) -> bool {
    let is_shortened = text.ends_with("...") || text.ends_with('…');
    (is_shortened && text.starts_with("The state of the l"))
        || text.contains("PRIMARY_NORMAL")
        || text.starts_with("availability_replica_state_change")
}

impl<'a> StateChange<'a> {
    pub(crate) fn parse(text: &'a str) -> Option<StateChange<'a>> {
        if !text.contains('_') {
            return None;
        }
        let mut states = states_in(text);
        let (at, from) = states.next()?;
        let (_, to) = states.next()?;
        Some(StateChange { opening: &text[..at], text: NormalizedText::new(text), from, to })
    }

    pub(crate) fn is_english(&self) -> bool {
        self.text.contains("changed from")
    }

    fn group(&self) -> Option<String> {
        let unquoted =
            || Some(self.opening.split_once("availability group ")?.1.split_once(" has changed")?.0);
        let is_name = |name: &&str| states_in(name).next().is_none();
        quoted_names(self.text.original()).find(is_name).or_else(unquoted).and_then(clean_name)
    }

    /// Returns the meaning of the change; `None` for a step on the way to a role.
    pub(super) fn to_sighting(&self) -> Option<Sighting> {
        let is_ordered =
            self.to == State::PendingFailover || self.text.contains("because of a user initiated failover");
        let (evidence, step, summary_template) = match (self.from, self.to) {
            (_, State::Primary) => (TimelineContext, Step::TakesOver, "{local} is the primary of {role}"),
            (_, State::Secondary) => (TimelineContext, Step::Follows, "{local} is a secondary of {role}"),
            _ if is_ordered => (ProvenCause(AdminMove), Step::Waits, "a user fails {role} over to {local}"),
            (State::Primary, to) => {
                let stated = REASONS.iter().find(|(words, _)| self.text.contains(words));
                let reason = match stated {
                    Some((_, reason)) => *reason,
                    None if to == State::Resolving => Reason::Unstated,
                    None => return None,
                };
                let (evidence, template) = match reason {
                    Reason::Lease => (
                        ProvenCause(LeaseExpired),
                        "{local} stops being the primary of {role}: its lease has expired",
                    ),
                    Reason::Offline => (
                        UnexplainedFailure,
                        "{local} stops being the primary of {role}: the cluster takes it offline",
                    ),
                    Reason::Shutdown | Reason::Unstated => {
                        (UnexplainedFailure, "{local} stops being the primary of {role}")
                    }
                };
                (evidence, Step::Leaves(reason), template)
            }
            (State::Secondary, State::Resolving) => {
                (UnexplainedFailure, Step::Waits, "{local} stops being a secondary of {role}")
            }
            (State::NotAvailable, _) => (Bookkeeping, Step::Loads, "{local} loads {role}"),
            _ => return None,
        };
        let names = MentionedNames { role: self.group(), ..MentionedNames::default() };
        Some(Sighting {
            evidence,
            step: Some(step),
            mark: None,
            summary_template,
            names,
            is_from_sql_server: true,
        })
    }
}
