//! Simulates who can manage which SSIS packages, today and after each move.

use callboard_sim::clients::{ConnectOutcome, RequestVerdict};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::live::Simulation;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ssis::SqlTarget;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::{Action, StartKind};
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_sim::second_hop::table::{Row, Selection, table_in_states};
use callboard_sim::second_hop::target::StoreTarget;
use callboard_sim::working::condition;
use callboard_sim::world::World;

const LONGEST_MOVE: Millis = Millis(15 * 60 * 1000);

/// Returns `None` if there are too many combinations.
pub fn simulate(estate: &Estate, mode: KdcMode, selection: &Selection) -> Option<Vec<Row>> {
    let state_of =
        |placement: &RolePlacement| after_moves(estate, placement).unwrap_or_else(|| placement.world(estate));
    table_in_states(estate, mode, selection, &state_of)
}

/// Returns the verdicts of `hop` for each client and store, with the roles where they are.
pub(crate) fn verdicts_today(estate: &Estate) -> Vec<RequestVerdict> {
    match simulate(estate, KdcMode::Windows, &Selection { as_stated: true, ..Selection::default() }) {
        Some(rows) => rows.iter().map(|row| row.followed.answer.verdict).collect(),
        None => vec![RequestVerdict::Unknown],
    }
}

/// Moves the roles as `what-if` does, because the order in which resources start decides what clustered SSIS loads.
/// After a crash a disk comes online later, and other roles come along, so that state counts if it is worse. Returns `None` if the order cannot
/// matter, or the cluster refuses a move.
fn after_moves(estate: &Estate, placement: &RolePlacement) -> Option<World> {
    let has_ssis = |role| estate.intended.iter().any(|ssis| estate.resources[ssis.resource].group == role);
    let (role, _) = placement
        .0
        .iter()
        .find(|(role, node)| has_ssis(*role) && estate.groups[*role].owner_node != *node)?;
    let node = estate.groups[*role].owner_node;
    let crash = [Action::NodePowerOff(node), Action::NodeStart { node, how: StartKind::Normal }];
    let planned = move_roles(estate, &[], placement)?;
    if !has_arrived(&planned, placement) {
        return Some(without_stranded_ssis(estate, placement, &planned));
    }

    let wrong = |world: &World| condition(estate, world, *role).into_defects().len();
    let is_worse = |crashed: &World| has_arrived(crashed, placement) && wrong(crashed) > wrong(&planned);
    Some(move_roles(estate, &crash, placement).filter(is_worse).unwrap_or(planned))
}

/// Returns the state after some actions and the moves that are then left.
fn move_roles(estate: &Estate, first: &[Action], placement: &RolePlacement) -> Option<World> {
    let mut simulation = Simulation::new(estate.clone());
    for action in first {
        simulation.start_action(action).ok()?;
        simulation.settle(LONGEST_MOVE);
    }
    for &(group, node) in &placement.0 {
        if simulation.world().groups[group].owner != node {
            simulation.start_action(&Action::Move { group, to: Some(node) }).ok()?;
        }
    }
    simulation.settle(LONGEST_MOVE);
    Some(simulation.world().clone())
}

fn has_arrived(world: &World, placement: &RolePlacement) -> bool {
    placement.0.iter().all(|(role, node)| world.groups[*role].owner == *node)
}

/// Returns the placement with SSIS offline in each role that has left its node again, because it failed there.
fn without_stranded_ssis(estate: &Estate, placement: &RolePlacement, moved: &World) -> World {
    let mut failed = estate.clone();
    for ssis in estate.intended.iter().map(|one| one.resource) {
        let role = estate.resources[ssis].group;
        if placement.owner(role).is_some_and(|node| moved.groups[role].owner != node) {
            failed.resources[ssis].starts_online = false;
        }
    }
    placement.world(&failed)
}

/// Whether a request fails, or may fail, for every user on every computer. Setup's own `ServerName` does not count,
/// because a service that nobody has configured may have no users.
pub fn concerns_everybody(estate: &Estate, row: &Row) -> bool {
    let answer = &row.followed.answer;
    match answer.verdict {
        _ if row.target == StoreTarget::Msdb(SqlTarget::Nothing) => !estate.intended.is_empty(),
        RequestVerdict::WrongStore | RequestVerdict::Unavailable => true,
        RequestVerdict::Unknown if answer.store.is_some_and(|store| estate.stores[store].is_unverified) => {
            true
        }
        RequestVerdict::Unknown => answer.connect == ConnectOutcome::Ok && !estate.intended.is_empty(),
        RequestVerdict::Allowed
        | RequestVerdict::DeniedDoubleHop
        | RequestVerdict::DeniedDcom
        | RequestVerdict::DeniedLogon
        | RequestVerdict::DeniedPermission
        | RequestVerdict::MissingPackage => false,
    }
}
