//! Finds the end of an ordered move in the logs of the cluster, so that it is not blamed for what comes next.

use std::collections::BTreeSet;

use super::cause::Cause;
use super::history::Step;
use super::observation::Observation;

/// Returns the number of records that belong to an ordered move, if they begin with one, and go on with
/// something that it did not cause.
pub(super) fn finished_move_length<'a>(records: impl Iterator<Item = &'a Observation>) -> Option<usize> {
    let mut is_ordered = false;
    let mut moving = BTreeSet::new();
    let mut has_arrived = false;
    // The warnings after the last record of the move belong to what follows.
    let mut length = 0;
    for (position, record) in records.enumerate() {
        if record.cause() == Some(Cause::AdminMove) {
            is_ordered = true;
            length = position + 1;
            if record.step == Some(Step::Moves) || !has_arrived {
                moving.extend(&record.mentioned_names.role);
            }
        } else if let Some(role) = record.online_role() {
            if moving.remove(role) {
                has_arrived = true;
                length = position + 1;
            }
        } else if record.evidence.begins_incident() {
            let has_ended = has_arrived && moving.is_empty();
            let is_apart = has_ended || record.cause().is_some_and(Cause::is_of_membership);
            return (is_ordered && is_apart && record.time.is_some()).then_some(length);
        }
    }
    None
}
