//! A scenario: an estate, a script of faults and commands, and the expected results.

use super::decision::Chosen;
use super::estate::Estate;
use super::expectation::Expectations;
use super::ids::*;
use super::time::SimTime;
pub use super::verb::{
    Action, Fault, Request, RequestAction, ResumeFailback, ServiceTarget, Settable, Setting, StartKind,
    StopKind, StoreName,
};

/// The input of one simulation run.
#[derive(Debug, Clone)]
pub struct Scenario {
    /// A one-sentence claim about the result.
    pub title: String,
    /// The estate, with the scenario's changes applied.
    pub estate: Estate,
    /// The versions of the estate after the script's property changes. They have the same objects and ids.
    pub later: Vec<Estate>,
    /// The faults and commands, sorted by time.
    pub script: Vec<ScriptStep>,
    /// Fixed outcomes of random choices; all others are typical.
    pub choices: Vec<Chosen>,
    /// The expected results.
    pub expect: Expectations,
    /// The time limit: nothing after it is simulated.
    pub horizon: SimTime,
}

/// An action of the script, with its time.
#[derive(Debug, Clone)]
pub struct ScriptStep {
    /// The time of the action.
    pub at: SimTime,
    /// The fault or command.
    pub action: Action,
}

impl Scenario {
    /// Creates a scenario with an empty script and no expectations.
    pub fn of_nothing(estate: Estate) -> Scenario {
        Scenario {
            title: String::new(),
            estate,
            later: Vec::new(),
            script: Vec::new(),
            choices: Vec::new(),
            expect: Expectations::default(),
            horizon: SimTime::START,
        }
    }

    /// Returns a version of the scenario's estate. Id 0 is the initial one.
    pub fn in_force(&self, estate: EstateId) -> &Estate {
        match estate.index() {
            0 => &self.estate,
            index => &self.later[index - 1],
        }
    }
}
