//! A scenario: an estate, what happens to it, what is expected of it.

use super::decision::Chosen;
use super::estate::Estate;
use super::expectation::Expectations;
use super::ids::*;
use super::time::SimTime;
pub use super::verb::{
    Action, Fault, Request, RequestAction, ResumeFailback, ServiceTarget, Settable, Setting, StartKind,
    StopKind, StoreName,
};

/// Everything one run needs.
#[derive(Debug, Clone)]
pub struct Scenario {
    /// A sentence that can be true or false.
    pub title: String,
    /// The estate, with the scenario's changes applied.
    pub estate: Estate,
    /// What changed properties make of the estate: the same things, with the same ids.
    pub later: Vec<Estate>,
    /// What happens, in order of time.
    pub script: Vec<ScriptStep>,
    /// Fixed outcomes of random choices; all others are typical.
    pub choices: Vec<Chosen>,
    /// What is expected.
    pub expect: Expectations,
    /// Nothing after this moment is simulated.
    pub horizon: SimTime,
}

/// One line of the script.
#[derive(Debug, Clone)]
pub struct ScriptStep {
    /// When.
    pub at: SimTime,
    /// What.
    pub action: Action,
}

impl Scenario {
    /// An estate to which nothing happens.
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

    /// An estate of the scenario; the first is the one it starts with.
    pub fn in_force(&self, estate: EstateId) -> &Estate {
        match estate.index() {
            0 => &self.estate,
            index => &self.later[index - 1],
        }
    }
}
