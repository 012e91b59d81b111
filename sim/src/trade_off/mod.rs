//! Measures the five trade-offs that Microsoft lists for running SSIS in the same role as SQL Server or in
//! another one: msdb access, load, traffic, failures and moves. The estate decides which of the two layouts
//! is measured.

pub mod access;
pub mod contention;
pub mod measured_run;
pub mod moving;
mod needs;
pub mod overlap;
pub(crate) mod probe_clients;
pub mod subject;
pub mod traffic;

use crate::model::estate::Estate;
use crate::model::scenario::{Action, Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use access::MsdbAccess;
use contention::Contention;
use measured_run::MeasuredRun;
use moving::Move;
use overlap::FailureImpact;
use probe_clients::ProbeClients;
use subject::{MeasuredPair, MissingComponent, Ssis};
use traffic::PackageTransfer;

/// How long each run is simulated: the recovery from one fault ends much earlier.
pub const RUN_LENGTH: Millis = Millis::hours(1);

/// The measured costs and benefits of one estate's choice to run SSIS inside or outside SQL Server's role.
#[derive(Debug, Clone)]
pub struct TradeOffMeasurements {
    /// The measured estate, extended with test clients on every node that try to reach the SSIS packages.
    pub seats: ProbeClients,
    /// The SSIS service and the SQL Server instance that were measured.
    pub subject: MeasuredPair,
    /// The run without faults, followed by one for the loss of each node.
    pub courses: Vec<MeasuredRun>,
    /// The clients' access to msdb in each run (row 1 of Microsoft's trade-off table).
    pub access: Vec<Vec<MsdbAccess>>,
    /// The load on the nodes in each run (row 2 of Microsoft's trade-off table).
    pub contention: Vec<Contention>,
    /// The cost of loading and saving a package from every SSIS node, in each run (row 3 of Microsoft's
    /// trade-off table).
    pub traffic: Vec<Vec<PackageTransfer>>,
    /// The effect of one failure of SQL Server on SSIS (row 4 of Microsoft's trade-off table).
    pub overlap: FailureImpact,
    /// The effect of one failure of SSIS on SQL Server; `None` if SSIS is not clustered.
    pub reverse: Option<FailureImpact>,
    /// The result of moving SSIS's role to each other node (row 5 of Microsoft's trade-off table); `None` if
    /// SSIS is not clustered.
    pub moves: Option<Vec<Move>>,
}

impl TradeOffMeasurements {
    /// Runs the simulations that measure msdb access, node load, package traffic, failures and moves.
    /// For a comparison with `first`, it measures the same instance of SQL Server if SSIS lists it.
    pub fn beside(
        estate: &Estate,
        first: Option<&TradeOffMeasurements>,
    ) -> Result<TradeOffMeasurements, MissingComponent> {
        let mut subject = MeasuredPair::of(estate)?;
        if let Some(first) = first {
            subject.prefer_instance(estate, &first.seats.estate.resources[first.subject.sql].name);
        }

        // Access depends on where a client sits, and the clients of an estate cover only some places. So
        // every run uses a copy with a client at each.
        let probes = ProbeClients::of(estate, &subject);
        let estate = &probes.estate;
        // Losing a node can bring SSIS and SQL Server together or part them, which changes access, load and
        // traffic alike. The three share these runs.
        let runs = MeasuredRun::all(estate, &subject);
        // Only a cluster resource can be failed or moved.
        let (reverse, moves) = match &subject.ssis {
            Ssis::Clustered(resource) => (
                Some(overlap::simulate_failure(&probes, &subject, *resource)),
                Some(moving::simulate_ssis_moves(estate, &subject, *resource)),
            ),
            Ssis::StandAlone(_) => (None, None),
        };
        Ok(TradeOffMeasurements {
            access: runs.iter().map(|run| access::measure_msdb_access(&probes, &subject, run)).collect(),
            contention: runs.iter().map(|run| Contention::of(estate, &subject, run)).collect(),
            traffic: runs.iter().map(|run| traffic::measure_transfers(&probes, &subject, run)).collect(),
            overlap: overlap::simulate_failure(&probes, &subject, subject.sql),
            reverse,
            moves,
            courses: runs,
            subject,
            seats: probes,
        })
    }

    /// The measured estate, including the added clients.
    pub fn estate(&self) -> &Estate {
        &self.seats.estate
    }
}

/// Builds a scenario whose script has at most one fault or command, which happens at time zero.
fn single_action_scenario(estate: &Estate, action: Option<Action>) -> Scenario {
    Scenario {
        script: action.into_iter().map(|action| ScriptStep { at: SimTime::START, action }).collect(),
        horizon: SimTime::START + RUN_LENGTH,
        ..Scenario::without_script(estate.clone())
    }
}
