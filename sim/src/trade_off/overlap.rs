//! Measures how long SSIS or SQL Server keeps running when the other fails once: row 4 of Microsoft's table
//! that compares SSIS inside and outside SQL Server's role.

use std::collections::BTreeSet;

use super::probe_clients::ProbeClients;
use super::subject::MeasuredPair;
use super::{RUN_LENGTH, single_action_scenario};
use crate::decisions::clients::{self, Answer};
use crate::model::assumptions::Assumption;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::{Action, Request, RequestAction, StoreName};
use crate::model::time::{Millis, SimTime};
use crate::run;
use crate::world::World;
use crate::world::choices::Nominal;

/// The availability of SSIS and SQL Server after one of them fails.
#[derive(Debug, Clone)]
pub struct FailureImpact {
    /// Whether both SSIS and SQL Server worked before the failure.
    pub both_worked: bool,
    /// How long SSIS worked while SQL Server did not.
    pub ssis_alone: Millis,
    /// How long SQL Server worked while SSIS did not.
    pub sql_alone: Millis,
    /// How long neither SSIS nor SQL Server worked.
    pub neither: Millis,
    /// Whether both SSIS and SQL Server worked at the end of the run.
    pub both_came_back: bool,
    /// The node that SQL Server ended on, if it moved.
    pub sql_went_to: Option<NodeId>,
    /// The results of listing msdb and the file system from the SSIS node while SQL Server was down.
    pub meanwhile: Option<[Answer; 2]>,
    /// The assumptions that affected the run.
    pub knobs: BTreeSet<Assumption>,
    /// Whether the run was aborted at the step limit.
    pub given_up: bool,
}

/// Simulates the failure of one resource, and measures how long SSIS and SQL Server work without each other.
pub(crate) fn simulate_failure(
    probes: &ProbeClients,
    subject: &MeasuredPair,
    resource: ResourceId,
) -> FailureImpact {
    let estate = &probes.estate;
    let mut tracker = UptimeTracker {
        estate,
        subject,
        probes,
        latest_state: None,
        initial_state: None,
        durations: [Millis::ZERO; 4],
        listings: None,
    };
    let scenario = single_action_scenario(estate, Some(Action::Fail(resource)));
    let run = run::observe(&scenario, &mut Nominal, |world| tracker.observe(world));
    // Nothing is observed after the last step, but its state lasts to the end of the run.
    tracker.add_time_until(SimTime::START + RUN_LENGTH);
    let before = World::new(&scenario).owner_of(estate, subject.sql);
    let after = run.last.owner_of(estate, subject.sql);
    let [_, ssis_alone, sql_alone, neither] = tracker.durations;
    FailureImpact {
        both_worked: tracker.initial_state == Some((true, true)),
        ssis_alone,
        sql_alone,
        neither,
        both_came_back: tracker.latest_state.is_some_and(|(_, state)| state == (true, true)),
        sql_went_to: (before != after).then_some(after),
        meanwhile: tracker.listings,
        knobs: run.assumptions,
        given_up: run.given_up,
    }
}

/// Whether SSIS works, and whether SQL Server does.
type SsisAndSqlUp = (bool, bool);

struct UptimeTracker<'a> {
    estate: &'a Estate,
    subject: &'a MeasuredPair,
    probes: &'a ProbeClients,
    latest_state: Option<(SimTime, SsisAndSqlUp)>,
    initial_state: Option<SsisAndSqlUp>,
    /// The total times in which SSIS and SQL Server both worked, only SSIS did, only SQL Server did, and
    /// neither did.
    durations: [Millis; 4],
    /// The answers to listing msdb and the file system when SQL Server first was down.
    listings: Option<[Answer; 2]>,
}

impl UptimeTracker<'_> {
    fn observe(&mut self, world: &World) {
        self.add_time_until(world.now);
        let ssis = self.subject.ssis_nodes(self.estate, world);
        let working = (!ssis.is_empty(), self.subject.sql_node(self.estate, world).is_some());
        self.initial_state.get_or_insert(working);
        self.latest_state = Some((world.now, working));
        if working == (true, false)
            && self.listings.is_none()
            && let Some(node) = ssis.iter().next()
        {
            self.listings = Some([StoreName::Msdb, StoreName::FileSystem].map(|store| {
                let request = Request { action: RequestAction::List, store, package: None };
                clients::evaluate_client_request(self.estate, world, self.probes.local[node], request)
            }));
        }
    }

    fn add_time_until(&mut self, now: SimTime) {
        let Some((since, working)) = self.latest_state else { return };
        let total = match working {
            (true, true) => 0,
            (true, false) => 1,
            (false, true) => 2,
            (false, false) => 3,
        };
        self.durations[total] = self.durations[total] + now.since(since);
        self.latest_state = Some((now, working));
    }
}
