//! Adds the takeover grid to an observation, cell by cell. A single fault tries only one target.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::{
    ConditionState, FlawCheck, Gravity, Listing, Objection, Readiness, meaning_of_flaw,
};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::TakeoverCondition;
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::model::states::ResourceState;
use callboard_sim::verdict::diagnosis::grid::Grid;
use callboard_validator::words::names::same_name;

use super::observation::{Sign, Source};
use super::{Check, Observation, Weight};
use crate::checkup::effects::wrong_configuration;
use crate::checkup::settings::of_replica;

/// An objection to one role on one node.
#[derive(Clone)]
pub struct PlacedObjection {
    pub role: GroupId,
    pub node: NodeId,
    pub objection: Objection,
}

impl PlacedObjection {
    pub fn weight(&self) -> Weight {
        match self.objection.meaning().diff {
            Gravity::Irrelevant => Weight::Minor,
            Gravity::Caution => Weight::Remark,
            Gravity::Doubt => Weight::Doubt,
            Gravity::Harm => Weight::Warning,
        }
    }

    /// Returns the facts behind it, or else an identity of its own.
    pub fn ids(&self, estate: &Estate) -> Vec<CauseId> {
        let PlacedObjection { role, node, objection } = self;
        let mut ids = objection.causes(estate, *role, *node);
        let replica = || estate.replica_able_to_run_on(estate.availability_group_in_role(*role)?, *node);
        for (mode, kind) in [
            (Objection::ManualFailover, CauseKind::ManualFailover),
            (Objection::Asynchronous, CauseKind::Asynchronous),
        ] {
            if *objection == mode {
                ids.extend(replica().map(|replica| of_replica(estate, kind, replica)));
            }
        }
        if ids.is_empty() {
            let meaning = objection.meaning();
            let item = if let Objection::Unread(_, key) = objection { key } else { meaning.keyword };
            ids.push(of_cell(estate, *role, *node, meaning.condition).about(item));
        }
        ids
    }

    /// Returns whether `report` has a problem wherever it holds, which then says the same.
    pub fn repeats_problem(&self) -> bool {
        match self.objection.meaning().report {
            Listing::UnfitTarget | Listing::Defect | Listing::Problem => self.objection.flaw().is_none(),
            Listing::Warning | Listing::WhereFailureLeads => false,
        }
    }

    /// Returns whether the role is an availability group without a replica on the node, which no fix changes.
    pub fn lacks_replica(&self, estate: &Estate) -> bool {
        let group = estate.availability_group_in_role(self.role);
        !matches!(self.objection, Objection::NodeDown | Objection::NodePaused)
            && group.is_some_and(|group| estate.replica_able_to_run_on(group, self.node).is_none())
    }

    /// Returns whether its end is an improvement. Another mode is a choice, and reading more changes nothing.
    pub fn is_fault(&self) -> bool {
        let is_unread = matches!(self.objection, Objection::Unread(..))
            || self
                .objection
                .flaw()
                .is_some_and(|flaw| meaning_of_flaw(flaw.kind).check == FlawCheck::Nothing);
        !is_unread && self.objection.meaning().state != ConditionState::Limited
    }
}

fn of_cell(estate: &Estate, role: GroupId, node: NodeId, condition: TakeoverCondition) -> CauseId {
    CauseId::new(CauseKind::Objection(condition))
        .of(&estate.groups[role].name)
        .on(&estate.cluster.nodes[node].name)
}

impl Observation {
    /// Adds the objections on the rows that it or `other` has. `estate` is its own, perhaps after a failover.
    pub fn with_grid(mut self, estate: &Estate, other: &Estate) -> Observation {
        let mut grid = Grid::new(estate);
        for (role, node) in rows_to_compare((estate, &grid), (other, &Grid::new(other))) {
            let row = grid.row(role, node);
            self.add_blind_spots(estate, &row);
            let is_owner = grid.world().groups[role].owner == node;
            let is_down = estate
                .availability_group_in_role(role)
                .is_some_and(|group| grid.world().resources[group.resource].state != ResourceState::Online);
            let is_new_row = !row.objections.is_empty() && find_twin(estate, other, role, node).is_none();
            // The query shows no other roles than availability groups.
            if is_new_row
                && other.has_only_availability_groups
                && estate.availability_group_in_role(role).is_none()
            {
                continue;
            }
            // Needed objects are in the observation already, one by one.
            for objection in row.objections.into_iter().filter(|one| !matches!(one, Objection::Gaps(_))) {
                // A new node or role need not be meant for each other, and nothing about it was read before.
                let is_expected = is_new_row
                    && matches!(
                        objection,
                        Objection::NotPossibleOwner | Objection::NoAddress | Objection::Unread(..)
                    )
                    || (is_new_row || is_owner) && is_about_pair(&objection);
                // While a group is down, its last primary does not synchronize either. That is no second fault.
                let repeats_outage = is_owner && is_down && objection == Objection::NotSynchronized;
                let placed = PlacedObjection { role, node, objection };
                let ids = placed.ids(estate);
                let weight = placed.weight();
                for id in &ids {
                    self.raise(id, weight);
                }
                if weight > Weight::Minor && !is_expected && !repeats_outage {
                    self.signs.push(Sign { ids, weight, source: Source::Objection(placed) });
                }
            }
        }
        self
    }

    /// Notes the cells of a row that were not read, and what a move shows only if it gets that far.
    fn add_blind_spots(&mut self, estate: &Estate, row: &Readiness) {
        let Readiness { role, node, .. } = *row;
        for condition in TakeoverCondition::ALL {
            if row.objections_to(condition).any(|one| matches!(one, Objection::Unread(..))) {
                self.faults
                    .evidence
                    .unread
                    .insert(Check::Cell(condition).at_both(&of_cell(estate, role, node, condition)));
            }
        }
        let services = estate
            .intended
            .iter()
            .map(|ssis| ssis.resource)
            .filter(|one| estate.resources[*one].group == role);
        let late = services
            .map(|service| (wrong_configuration(estate, service), Objection::WrongConfiguration(service)));
        for (effect, objection) in
            late.chain([(CauseId::new(CauseKind::Authentication), Objection::ClientsRefused)])
        {
            if self.faults.masked.contains(&effect) {
                self.faults.masked.extend(PlacedObjection { role, node, objection }.ids(estate));
            }
        }
    }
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
pub fn find_twin(from: &Estate, to: &Estate, role: GroupId, node: NodeId) -> Option<(GroupId, NodeId)> {
    let role = to.groups.find(|one| same_name(&one.name, &from.groups[role].name))?;
    let node = to.cluster.nodes.find(|one| same_name(&one.name, &from.cluster.nodes[node].name))?;
    Some((role, node))
}
