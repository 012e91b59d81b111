//! Row 4 of the trade-off table: SSIS or SQL Server fails once, and the other may keep running without it.

use std::collections::BTreeSet;

use super::probe_clients::ProbeClients;
use super::subject::MeasuredPair;
use super::{RUN_LENGTH, scenario};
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
    /// Whether both worked before the failure.
    pub both_worked: bool,
    /// How long SSIS worked while SQL Server did not.
    pub ssis_alone: Millis,
    /// How long SQL Server worked while SSIS did not.
    pub sql_alone: Millis,
    /// How long neither worked.
    pub neither: Millis,
    /// Whether both worked at the end.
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

/// Simulates the failure of a resource.
pub fn fail(probes: &ProbeClients, subject: &MeasuredPair, resource: ResourceId) -> FailureImpact {
    let estate = &probes.estate;
    let mut tracker = UptimeTracker {
        estate,
        subject,
        probes,
        since: None,
        first: None,
        totals: [Millis::ZERO; 4],
        meanwhile: None,
    };
    let scenario = scenario(estate, Some(Action::Fail(resource)));
    let run = run::observe(&scenario, &mut Nominal, |world| tracker.observe(world));
    tracker.add_until(SimTime::START + RUN_LENGTH);
    let before = World::new(&scenario).owner_of(estate, subject.sql);
    let after = run.last.owner_of(estate, subject.sql);
    let [_, ssis_alone, sql_alone, neither] = tracker.totals;
    FailureImpact {
        both_worked: tracker.first == Some((true, true)),
        ssis_alone,
        sql_alone,
        neither,
        both_came_back: tracker.since.is_some_and(|(_, state)| state == (true, true)),
        sql_went_to: (before != after).then_some(after),
        meanwhile: tracker.meanwhile,
        knobs: run.assumptions,
        given_up: run.given_up,
    }
}

/// Whether SSIS works, and whether SQL Server does.
type Working = (bool, bool);

struct UptimeTracker<'a> {
    estate: &'a Estate,
    subject: &'a MeasuredPair,
    probes: &'a ProbeClients,
    since: Option<(SimTime, Working)>,
    first: Option<Working>,
    /// The total time in which both worked, only SSIS, only SQL Server, and neither.
    totals: [Millis; 4],
    meanwhile: Option<[Answer; 2]>,
}

impl UptimeTracker<'_> {
    fn observe(&mut self, world: &World) {
        self.add_until(world.now);
        let ssis = self.subject.ssis_nodes(self.estate, world);
        let working = (!ssis.is_empty(), self.subject.sql_node(self.estate, world).is_some());
        self.first.get_or_insert(working);
        self.since = Some((world.now, working));
        if working == (true, false)
            && self.meanwhile.is_none()
            && let Some(node) = ssis.iter().next()
        {
            self.meanwhile = Some([StoreName::Msdb, StoreName::FileSystem].map(|store| {
                let request = Request { action: RequestAction::List, store, package: None };
                clients::ask(self.estate, world, self.probes.local[node], request)
            }));
        }
    }

    fn add_until(&mut self, now: SimTime) {
        let Some((since, working)) = self.since else { return };
        let total = match working {
            (true, true) => 0,
            (true, false) => 1,
            (false, true) => 2,
            (false, false) => 3,
        };
        self.totals[total] = self.totals[total] + now.since(since);
        self.since = Some((now, working));
    }
}

/// Former name of [`FailureImpact`].
#[deprecated(note = "renamed: `FailureImpact`")]
#[doc(hidden)]
pub use self::FailureImpact as Overlap;
