//! Measures an administrator's move of SSIS to another node: row 5 of Microsoft's table that compares SSIS
//! inside and outside SQL Server's role.

use std::collections::BTreeSet;

use super::subject::MeasuredPair;
use super::{RUN_LENGTH, single_action_scenario};
use crate::history::record::RecordKind;
use crate::model::assumptions::Assumption;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::Action;
use crate::model::time::{Millis, SimTime};
use crate::run;
use crate::world::World;
use crate::world::choices::Nominal;

/// The result of moving SSIS's group to one node.
#[derive(Debug, Clone)]
pub struct Move {
    /// The destination node.
    pub to: NodeId,
    /// The time from the command until SSIS works on the destination; `None` if it does not within an hour.
    pub took: Option<Millis>,
    /// The downtime of SQL Server.
    pub sql_down: Millis,
    /// Whether SQL Server moved along with SSIS.
    pub sql_moved: bool,
    /// The assumptions that affected the run.
    pub knobs: BTreeSet<Assumption>,
    /// The reason why the move was refused, if it was.
    pub refused: Option<String>,
}

/// Simulates a move of SSIS to each other node that is up.
pub(crate) fn simulate_ssis_moves(estate: &Estate, subject: &MeasuredPair, ssis: ResourceId) -> Vec<Move> {
    let start = World::new(&single_action_scenario(estate, None));
    let owner = start.owner_of(estate, ssis);
    start
        .view
        .iter()
        .filter(|node| *node != owner)
        .map(|to| simulate_move(estate, subject, ssis, to))
        .collect()
}

fn simulate_move(estate: &Estate, subject: &MeasuredPair, ssis: ResourceId, to: NodeId) -> Move {
    let group = estate.resources[ssis].group;
    let scenario = single_action_scenario(estate, Some(Action::Move { group, to: Some(to) }));
    let (mut arrived, mut sql_owner) = (None, None);
    let run = run::observe(&scenario, &mut Nominal, |world| {
        sql_owner.get_or_insert(world.owner_of(estate, subject.sql));
        if arrived.is_none() && world.owner_of(estate, ssis) == to && world.serving(estate, ssis) {
            arrived = Some(world.now);
        }
    });
    let end = SimTime::START + RUN_LENGTH;
    let of_sql = run.outages.iter().filter(|outage| outage.resource == subject.sql);
    let sql_down = of_sql.fold(Millis::ZERO, |sum, outage| sum + outage.to.unwrap_or(end).since(outage.from));
    let refused = run.trace.iter().find_map(|record| match record.what {
        RecordKind::Refused { .. } => Some(record.reason.to_string()),
        _ => None,
    });
    Move {
        to,
        took: arrived.map(|at| at.since(SimTime::START)),
        sql_down,
        sql_moved: sql_owner != Some(run.last.owner_of(estate, subject.sql)),
        knobs: run.assumptions,
        refused,
    }
}
