//! Filters the events of a `what-if` simulation down to the state changes that last until its end.

use std::collections::BTreeSet;

use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::judge::state_text;
use callboard_sim::model::expectation::Subject;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::world::World;

/// Returns the last record for each node, role and resource whose final state differs from its initial state,
/// and for the quorum votes if they differ.
pub fn lasting_changes(chain: &WhatIfSequence, outcome: &WhatIfSequenceOutcome) -> Vec<Record> {
    let (before, after) = (&outcome.before, &outcome.run.last);
    let state =
        |world: &World, subject| state_text(chain.scenario.estate_version(world.estate), world, subject);
    let mut seen = BTreeSet::new();
    let is_last_and_lasts = |record: &&Record| {
        let subject = match record.what {
            RecordKind::NodeStateChanged { node, .. } | RecordKind::NodeStatusChanged { node, .. } => {
                Some(Subject::Node(node))
            }
            RecordKind::GroupStateChanged { group, .. } | RecordKind::GroupMoved { group, .. } => {
                Some(Subject::Group(group))
            }
            RecordKind::ResourceStateChanged { resource, .. } => Some(Subject::Resource(resource)),
            RecordKind::VotesCounted { .. } => None,
            _ => return false,
        };
        seen.insert(subject)
            && subject.map_or(before.votes != after.votes, |subject| {
                state(before, subject) != state(after, subject)
            })
    };
    let mut changes: Vec<Record> =
        outcome.run.trace.iter().rev().filter(is_last_and_lasts).cloned().collect();
    changes.reverse();
    changes
}
