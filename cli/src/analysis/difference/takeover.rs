//! Compares the takeover grids of two estates, cell by cell. A single fault tries only one target.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use callboard_sim::impact::readiness::{
    ConditionState, FlawCheck, Gravity, Objection, Readiness, meaning_of_flaw,
};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::verdict::diagnosis::grid::Grid;
use callboard_validator::words::names::same_name;

/// An objection that only one of two estates has. The ids are those of that estate.
pub(crate) struct ExclusiveObjection {
    pub(crate) role: GroupId,
    pub(crate) node: NodeId,
    pub(crate) objection: Objection,
    pub(crate) gravity: Gravity,
    /// Whether the other estate lacks the facts that would show it.
    pub(crate) is_unknown_in_other: bool,
}

impl ExclusiveObjection {
    /// Returns whether its end is an improvement. Another mode is a choice, and reading more changes nothing.
    pub(crate) fn is_fault(&self) -> bool {
        let is_unread = matches!(self.objection, Objection::Unread(..))
            || self
                .objection
                .flaw()
                .is_some_and(|flaw| meaning_of_flaw(flaw.kind).check == FlawCheck::Nothing);
        !is_unread && self.objection.meaning().state != ConditionState::Limited
    }
}

/// Lists the objections of `estate` that `other` does not have, the worst first.
pub(super) fn only_in(estate: &Estate, other: &Estate) -> Vec<ExclusiveObjection> {
    let mut grid = Grid::new(estate);
    let mut other_grid = Grid::new(other);
    let mut all = Vec::new();
    for (role, node) in rows_to_compare((estate, &grid), (other, &other_grid)) {
        let is_owner = grid.world().groups[role].owner == node;
        let mut objections = grid.row(role, node).objections;
        objections
            .retain(|one| one.meaning().diff > Gravity::Irrelevant && !(is_owner && is_about_pair(one)));
        if objections.is_empty() {
            continue;
        }
        let twin = find_twin(estate, other, role, node).map(|(role, node)| other_grid.row(role, node));
        for objection in objections {
            let meaning = objection.meaning();
            let is_known = match &twin {
                Some(twin) => twin.objections.iter().any(|known| known.covers(&objection)),
                // A new node or role need not be meant for each other, and nothing about it was read before.
                None => {
                    matches!(
                        objection,
                        Objection::NotPossibleOwner | Objection::NoAddress | Objection::Unread(..)
                    ) || is_about_pair(&objection)
                }
            };
            // `knowledge` compares needed objects one by one, because the other estate may not have read them.
            if !is_known && !matches!(objection, Objection::Gaps(_)) {
                let is_unknown_in_other =
                    twin.iter().any(|twin| twin.state(meaning.condition) == ConditionState::Unknown);
                all.push(ExclusiveObjection {
                    role,
                    node,
                    objection,
                    gravity: meaning.diff,
                    is_unknown_in_other,
                });
            }
        }
    }
    all.sort_by_key(|one| Reverse(one.gravity));
    all
}

/// Returns the rows of both grids, so that a node which is no longer a target shows. The owner node is among
/// them, so that a failover between two exports is no change.
fn rows_to_compare(
    (estate, grid): (&Estate, &Grid<'_>),
    (other, other_grid): (&Estate, &Grid<'_>),
) -> BTreeSet<(GroupId, NodeId)> {
    let mut rows: BTreeSet<_> =
        Readiness::all(estate, grid.world()).iter().map(|row| (row.role, row.node)).collect();
    let others = Readiness::all(other, other_grid.world());
    rows.extend(others.iter().filter_map(|row| find_twin(other, estate, row.role, row.node)));
    let roles = estate.groups.ids().filter(|role| !estate.groups[*role].is_available_storage);
    rows.extend(roles.map(|role| (role, grid.world().groups[role].owner)));
    rows
}

/// Returns whether an objection describes the way from the primary to a secondary, rather than one node.
fn is_about_pair(objection: &Objection) -> bool {
    objection.meaning().state == ConditionState::Limited
        || matches!(objection, Objection::NoListener | Objection::DirectClients)
}

/// Finds a role and a node of one estate in another.
pub(super) fn find_twin(
    from: &Estate,
    to: &Estate,
    role: GroupId,
    node: NodeId,
) -> Option<(GroupId, NodeId)> {
    let role = to.groups.find(|one| same_name(&one.name, &from.groups[role].name))?;
    let node = to.cluster.nodes.find(|one| same_name(&one.name, &from.cluster.nodes[node].name))?;
    Some((role, node))
}
