//! Finds the moves of unrelated roles after which the estate need not be validated again.
//!
//! During a series, each role is as it was at the beginning or will be at the end. If neither state has a warning, only
//! two roles together could cause one in between. Disks with one drive letter get theirs wherever they are.

use std::collections::BTreeSet;
use std::ops::Range;

use callboard_sim::model::estate::Estate;
use callboard_validator::change::{Key, Setting};

use super::checks::{Checker, Depth, roles_covered_by_promise};
use crate::planner::step::{Lifecycle, PlanStep};

/// A shorter series gains nothing, because its ends are validated twice.
const MIN_MOVES: usize = 10;

/// Returns the positions of the steps of each such series, without its first and its last.
pub(super) fn inner_steps(steps: &[PlanStep]) -> Vec<Range<usize>> {
    let roles = Vec::from_iter(steps.iter().map(moved_role));
    let mut checker = Checker::default();
    let mut is_sound =
        |at: usize| checker.check(steps[at].cluster_after(), Depth::Skipped).findings.is_empty();
    let mut inner = Vec::new();
    let mut first = 0;
    for series in roles.chunk_by(|one, next| one.is_some() && next.is_some()) {
        let last = first + series.len() - 1;
        if series.len() >= MIN_MOVES
            && BTreeSet::from_iter(series).len() == series.len()
            && are_roles_unrelated(steps[first].cluster_before().estate())
            && is_sound(first)
            && is_sound(last)
        {
            inner.push(first + 1..last);
        }
        first = last + 1;
    }
    inner
}

/// Returns the role that a step only moves, unless a promise must be tested for it.
fn moved_role(step: &PlanStep) -> Option<&str> {
    let [change] = &step.changes[..] else { return None };
    let Setting::Owner(name) = &change.setting else { return None };
    let estate = change.cluster_before.estate();
    let role = change.cluster_before.role(name).ok()?;
    let is_promised = estate.promises.iter().any(|one| roles_covered_by_promise(estate, one).contains(&role));
    (change.lifecycle == Lifecycle::Kept && !is_promised).then_some(name)
}

fn are_roles_unrelated(estate: &Estate) -> bool {
    estate.allows_shortcuts
        && estate.replicas.is_empty()
        && estate.services.is_empty()
        && estate.clients.is_empty()
        && estate.affinity_rules.is_empty()
        && estate.call_graph.service_roles().next().is_none()
        && estate.groups.iter().all(|role| role.set.is_none() && role.anti_affinity_class_names.is_empty())
        && estate.resources.iter().all(|one| one.load == Default::default())
        && estate.unknown.iter().all(|fact| fact.key != Key::PossibleOwners.name())
}
