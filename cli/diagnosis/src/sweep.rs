//! The result of a sweep, which tests the promises of an estate against every sequence of faults.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::model::time::SimTime;
use callboard_sim::sweep::assumptions::{AssumptionSensitivity, Combination, Verdicts, vary};
use callboard_sim::sweep::counter_example::CounterExample;
use callboard_sim::sweep::{Exploration, Settings, explore, vocabulary};
use callboard_sim::verdict::WitnessSiteRisk;
use callboard_sim::verdict::availability::AvailabilityGroupSweep;
use callboard_sim::verdict::recovery::Recovery;
use callboard_sim::verdict::{CallChainSweep, SweepUncertainty};
use callboard_sim::world::choices::FixedChoices;
use callboard_sim::{promise, run};
use callboard_validator::check;
use callboard_validator::files::Files;
use callboard_validator::files::FilesWithOverlay;

/// The inputs and results of one sweep.
pub struct SweepResult {
    /// The path of the estate file.
    pub path: String,
    /// The classes of faults that the sweep injected.
    pub classes: Vec<FaultClass>,
    /// The maximum length of the sweep's fault sequences, and its other search limits.
    pub settings: Settings,
    /// The catalog of all faults that the search may inject, stored as the steps of a scenario.
    pub vocabulary: Scenario,
    /// The number of faults that were not simulated because an equivalent one was: losses of a node's path to
    /// a disk that the node does not own.
    pub skipped_path_faults: usize,
    /// The additional harm that the loss of a site would do if the file share witness, whose site the estate
    /// does not state, were in that site.
    pub witness_site_risk: WitnessSiteRisk,
    /// The faults that interrupt a role, and the broken promises, that the sweep found.
    pub found: Exploration,
    /// The facts that are missing from the estate, and on which the sweep's result depends.
    pub evidence: SweepUncertainty,
    /// The faults after which availability groups stay down.
    pub availability_groups: AvailabilityGroupSweep,
    /// The chains of service calls (such as client, web server, SQL Server) that a failover breaks.
    pub chains: CallChainSweep,
    /// A sequence of faults for each broken promise that shows how it breaks.
    pub examples: Vec<CounterExample>,
    /// The TOML text of a scenario file for each counter-example, which reproduces the broken promise.
    pub scenarios: Vec<String>,
    /// Whether the promises also hold with other values of the assumptions (values that Microsoft does not
    /// document); `None` unless `--assumptions` was given.
    pub varied: Option<AssumptionSensitivity>,
    /// The recovery from each downtime of an availability group, as far as the budget goes.
    pub recoveries: Vec<Option<Recovery>>,
    /// The steps with which `what-if` shows the first broken promise; `None` if that needs no fault, or needs
    /// random choices that `what-if` does not make.
    pub what_if_steps: Option<Vec<ScriptStep>>,
}

/// Returns the value of [`SweepResult::what_if_steps`].
pub fn steps_that_break_first_promise(
    estate: &Estate,
    found: &Exploration,
    examples: &[CounterExample],
) -> Option<Vec<ScriptStep>> {
    let broken = found.broken.first()?;
    let example = examples.first()?;
    let promise = &estate.promises[broken.breach.promise];
    let start = &found.starts[usize::from(broken.path.start)].world;
    if example.scenario.script.is_empty() || !promise::holds(estate, start, promise) {
        return None;
    }
    let breaks_promise = |scenario: &Scenario| {
        let run = run::run(scenario, &mut FixedChoices::new(&[]));
        CounterExample { scenario: scenario.clone(), run, ..example.clone() }
            .is_confirmed(broken.breach.promise)
    };
    // The time of a single fault seldom matters, and the command is shorter without it.
    let mut immediate = example.scenario.clone();
    if let [step] = immediate.script.as_mut_slice() {
        step.at = SimTime::START;
    }
    let scenario = [&immediate, &example.scenario].into_iter().find(|scenario| breaks_promise(scenario))?;
    Some(scenario.script.clone())
}

/// Repeats the search of fault sequences for every combination of values of the assumptions (undocumented
/// values, such as timeouts) that influenced it. `first` holds the original search's faults and result.
pub fn sweep_with_other_assumptions(
    files: &dyn Files,
    path: &str,
    classes: &[FaultClass],
    settings: &Settings,
    first: (&Scenario, &Exploration),
    stop: &AtomicBool,
) -> AssumptionSensitivity {
    let (fault_scenario, found) = first;
    let stated = &fault_scenario.estate;
    let verdicts = |found: &Exploration, knobs: BTreeSet<_>| {
        let promises = 0..stated.promises.len();
        Verdicts { broken: promises.map(|promise| found.breach_of(promise).is_some()).collect(), knobs }
    };
    let first = verdicts(found, found.knobs.iter().collect());
    vary(&stated.assumptions, &first, |changed| {
        if stop.load(Ordering::Relaxed) {
            return None;
        }
        let text = assumption_overrides_toml(changed);
        let files = FilesWithOverlay {
            base_files: files,
            overlay_name: ASSUMPTION_OVERRIDES_FILE,
            overlay_text: &text,
        };
        let estate = check::check_with_overrides(&files, path, ASSUMPTION_OVERRIDES_FILE).estate?;
        let (fault_scenario, _) = vocabulary::scenario_for_sweep(&estate, classes, settings.faults).ok()?;
        let found = explore(&fault_scenario, settings, stop);
        let knobs = found.knobs.iter().collect();
        (!found.interrupted).then(|| verdicts(&found, knobs))
    })
}

/// The name of the in-memory TOML file that sets other values for the assumptions (values that Microsoft does
/// not document).
const ASSUMPTION_OVERRIDES_FILE: &str = "assumptions of this sweep";

/// Formats one set of values for the simulator's assumptions (such as undocumented timeouts) as an
/// `[assumptions]` TOML table.
fn assumption_overrides_toml(changed: &Combination) -> String {
    let lines = changed.iter().map(|(assumption, value)| match value.parse::<u64>() {
        Ok(number) => format!("{} = {number}\n", assumption.name()),
        Err(_) => format!("{} = \"{value}\"\n", assumption.name()),
    });
    format!("[assumptions]\n{}", lines.collect::<String>())
}
