//! Checks expectations about Windows events and quorum votes.

use super::Judgement;
use crate::history::record::Record;
use crate::history::record_text::votes_text;
use crate::model::estate::Estate;
use crate::model::expectation::{EventExpectation, VotesExpectation};
use crate::model::time::SimTime;
use crate::world::World;

/// Watches for an expected Windows event, and keeps the occurrence closest to the expected time.
pub(super) struct ExpectedEventChecker<'a> {
    expected_event: &'a EventExpectation,
    nearest_occurrence: Option<SimTime>,
}

impl<'a> ExpectedEventChecker<'a> {
    pub(super) fn new(expected: &'a EventExpectation) -> Self {
        ExpectedEventChecker { expected_event: expected, nearest_occurrence: None }
    }

    pub(super) fn observe(&mut self, records: &[Record]) {
        let EventExpectation { id, node, window, .. } = self.expected_event;
        let logged = records
            .iter()
            .filter(|record| record.events.iter().any(|event| (event.id, event.node) == (*id, *node)));
        self.nearest_occurrence = self
            .nearest_occurrence
            .into_iter()
            .chain(logged.map(|record| record.at))
            .min_by_key(|at| window.start().since(*at) + at.since(*window.end()));
    }

    pub(super) fn judgement(&self) -> Judgement {
        Judgement {
            text: self.expected_event.text.clone(),
            held: self.nearest_occurrence.is_some_and(|at| self.expected_event.window.contains(&at)),
            at: self.nearest_occurrence,
            detail: self
                .nearest_occurrence
                .map_or("never logged".to_owned(), |at| format!("logged at {}", at.human_readable())),
        }
    }
}

pub(super) fn judge_votes(estate: &Estate, world: &World, expected: &VotesExpectation) -> Judgement {
    Judgement {
        text: expected.text.clone(),
        held: (world.votes.nodes, world.votes.witness) == (expected.nodes, expected.witness),
        at: None,
        detail: votes_text(estate, world.votes),
    }
}
