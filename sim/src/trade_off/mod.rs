//! Measures the five rows of Microsoft's trade-off table for running SSIS in the same role as SQL Server or
//! in another one. The column that applies is derived from the estate.

pub mod access;
pub mod contention;
pub mod measured_run;
pub mod moving;
pub mod overlap;
pub mod probe_clients;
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

/// The trade-off measurements of one estate.
#[derive(Debug, Clone)]
pub struct Measured {
    /// The estate, with the clients that were added to test access.
    pub seats: ProbeClients,
    /// Which SSIS and which SQL Server were measured.
    pub subject: MeasuredPair,
    /// The run without faults, followed by one for the loss of each node.
    pub courses: Vec<MeasuredRun>,
    /// Row 1: the clients' access to msdb, for each run.
    pub access: Vec<Vec<MsdbAccess>>,
    /// Row 2: the load on the nodes, for each run.
    pub contention: Vec<Contention>,
    /// Row 3: the cost of a package load and save from every node that runs SSIS, for each run.
    pub traffic: Vec<Vec<PackageTransfer>>,
    /// Row 4: the result of one failure of SQL Server.
    pub overlap: FailureImpact,
    /// Row 4 reversed: the result of one failure of SSIS; `None` if SSIS is not clustered.
    pub reverse: Option<FailureImpact>,
    /// Row 5: the result of moving SSIS's group to each other node; `None` if SSIS is not clustered.
    pub moves: Option<Vec<Move>>,
}

impl Measured {
    /// Runs the simulations for all five rows.
    pub fn of(estate: &Estate) -> Result<Measured, MissingComponent> {
        let subject = MeasuredPair::of(estate)?;
        let seats = ProbeClients::of(estate, &subject);
        let estate = &seats.estate;
        let courses = MeasuredRun::all(estate, &subject);
        let (reverse, moves) = match &subject.ssis {
            Ssis::Clustered(resource) => (
                Some(overlap::fail(&seats, &subject, *resource)),
                Some(moving::all(estate, &subject, *resource)),
            ),
            Ssis::StandAlone(_) => (None, None),
        };
        Ok(Measured {
            access: courses.iter().map(|run| access::ask(&seats, &subject, run)).collect(),
            contention: courses.iter().map(|run| Contention::of(estate, &subject, run)).collect(),
            traffic: courses.iter().map(|run| traffic::carry(&seats, &subject, run)).collect(),
            overlap: overlap::fail(&seats, &subject, subject.sql),
            reverse,
            moves,
            courses,
            subject,
            seats,
        })
    }

    /// The measured estate, including the added clients.
    pub fn estate(&self) -> &Estate {
        &self.seats.estate
    }
}

/// Builds a scenario with at most one action, at the start.
fn scenario(estate: &Estate, action: Option<Action>) -> Scenario {
    Scenario {
        script: action.into_iter().map(|action| ScriptStep { at: SimTime::START, action }).collect(),
        horizon: SimTime::START + RUN_LENGTH,
        ..Scenario::of_nothing(estate.clone())
    }
}

/// Former name of [`RUN_LENGTH`].
#[deprecated(note = "renamed: `RUN_LENGTH`")]
#[doc(hidden)]
pub use self::RUN_LENGTH as PLAYED;

/// Former name of [`measured_run`].
#[deprecated(note = "renamed: `measured_run`")]
#[doc(hidden)]
pub use self::measured_run as course;

/// Former name of [`probe_clients`].
#[deprecated(note = "renamed: `probe_clients`")]
#[doc(hidden)]
pub use self::probe_clients as seats;
