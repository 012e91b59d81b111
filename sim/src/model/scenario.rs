//! A scenario: an estate, a script of faults and commands, and the expected results.

use super::decision::FixedRandomChoice;
use super::estate::Estate;
use super::expectation::Expectations;
use super::ids::*;
use super::time::SimTime;
pub use super::verb::{
    Action, Fault, Request, RequestAction, ResumeFailback, ServiceTarget, Setting, SettingTarget, StartKind,
    StopKind, StoreName,
};

/// The input of one simulation run.
#[derive(Debug, Clone)]
pub struct Scenario {
    /// The title of the scenario: one sentence that states its expected result.
    pub title: String,
    /// The description of the cluster, with the scenario's changes applied.
    pub estate: Estate,
    /// The changed copies of the estate that take effect when the scenario's script sets properties. They
    /// have the same objects and ids.
    pub later: Vec<Estate>,
    /// The scenario's faults and commands, sorted by time.
    pub script: Vec<ScriptStep>,
    /// The random choices, such as a boot time, whose outcome the scenario fixes. All others take a default,
    /// such as the mean.
    pub choices: Vec<FixedRandomChoice>,
    /// The results that the scenario is expected to have.
    pub expect: Expectations,
    /// The time limit of the scenario. Nothing after it is simulated.
    pub horizon: SimTime,
}

/// One fault or command of a scenario's script, with its time.
#[derive(Debug, Clone)]
pub struct ScriptStep {
    /// The simulated time at which the script step runs.
    pub at: SimTime,
    /// The fault or command that the script step performs.
    pub action: Action,
}

impl Scenario {
    /// Creates a scenario with an empty script and no expectations.
    pub fn without_script(estate: Estate) -> Scenario {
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

    /// Returns a version of the scenario's estate: the initial one for id 0, or one after a property change.
    pub fn estate_version(&self, estate: EstateId) -> &Estate {
        match estate.index() {
            0 => &self.estate,
            index => &self.later[index - 1],
        }
    }
}
