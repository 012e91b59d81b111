//! From two estates to a rehearsed change.
//!
//! `differences` finds what differs, `tasks` makes work of it with what must come first, `order` finds the order by simulating,
//! `failures` simulates what can go wrong in each step, `checks` looks at the cluster after it, and `gate` decides. `position`
//! tells how far a real cluster has come.

pub(crate) mod checks;
pub(crate) mod conditions;
mod differences;
pub(crate) mod failures;
pub(crate) mod gate;
mod hazards;
pub(crate) mod order;
pub(crate) mod position;
pub(crate) mod step;
mod tasks;
pub(crate) mod workloads;

use std::thread;

use callboard_validator::change::{Description, Kind, LiveCluster, Refusal, Setting};
use callboard_validator::words::names::same_name;

use self::checks::{Checks, Depth};
use self::conditions::Conditions;
use self::differences::Differences;
use self::failures::Failures;
use self::gate::Gate;
use self::order::LostEdit;
use self::step::Step;
use self::workloads::Workloads;

/// No board reviews more at once, and each change is rehearsed against all others.
const MOST_CHANGES: usize = 1_000;

/// What is to change.
pub(crate) enum Goal {
    /// The cluster becomes like this.
    Estate(Description),
    /// Each node is updated and restarted. Only an update with a name can be removed again.
    Patch { can_be_removed: bool },
}

/// A step with all that was simulated of it.
pub(crate) struct RehearsedStep {
    pub(crate) step: Step,
    pub(crate) checks: Checks,
    pub(crate) failures: Failures,
    pub(crate) conditions: Conditions,
}

pub(crate) struct Plan {
    pub(crate) start: LiveCluster,
    pub(crate) end: LiveCluster,
    pub(crate) steps: Vec<RehearsedStep>,
    /// Each setting that a step changes, once.
    pub(crate) settings: Vec<Setting>,
    pub(crate) workloads: Workloads,
    pub(crate) lost_edits: Vec<LostEdit>,
    /// Differences that no step removes, for people.
    pub(crate) not_included: Vec<String>,
    pub(crate) gate: Gate,
}

pub(crate) fn plan(current: Description, goal: &Goal) -> Result<Plan, Refusal> {
    let desired = match goal {
        Goal::Estate(desired) => desired.clone(),
        Goal::Patch { .. } => current.clone(),
    };
    let start = LiveCluster::new(current, desired.clone())?;
    let differences = Differences::between(
        &start,
        LiveCluster::new(desired, Description::default())?.placed_like(&start)?,
    )?;
    if differences.wanted.len() > MOST_CHANGES {
        return Err(Refusal(format!(
            "the estates differ in {} settings, and the limit is {MOST_CHANGES}; make several plans",
            differences.wanted.len()
        )));
    }
    let tasks = match goal {
        Goal::Estate(_) => tasks::of(&differences),
        Goal::Patch { .. } => tasks::of_patching(&start),
    };
    let workloads = Workloads::of(&differences, &tasks);
    let mut order = order::find(&start, tasks, &workloads);
    order.steps.iter_mut().for_each(Step::name_companions);
    let settings = step::note_side_effects(&mut order.steps);
    let mut end = order.steps.last().map_or(&start, Step::after).clone();
    end.annotate_like(differences.desired.description())?;

    let (checks, failures, ends) = thread::scope(|scope| {
        let ends =
            [&start, &end].map(|cluster| in_background(scope, move || Checks::of(cluster, Depth::Full)));
        let checks = in_background(scope, || Checks::of_each(&order.steps));
        let mut failures = failures::of_each(&order.steps, &settings, &workloads);
        if matches!(goal, Goal::Patch { can_be_removed: false }) {
            failures::mark_restarts(&order.steps, &mut failures);
        }
        (checks(), failures, ends.map(|checks| checks()))
    });
    let gate = Gate::of(&differences, &order, &failures, &end, &workloads, ends)?;

    let conditions = conditions::of_each(&order.steps, &workloads);
    let steps = order
        .steps
        .into_iter()
        .zip(checks)
        .zip(failures)
        .zip(conditions)
        .map(|(((step, checks), failures), conditions)| RehearsedStep { step, checks, failures, conditions })
        .collect();
    let not_included = differences.not_included;
    Ok(Plan { start, end, steps, settings, workloads, lost_edits: order.lost_edits, not_included, gate })
}

/// Starts work, and gives what waits for its result. Where no thread can be started, that does the work itself.
fn in_background<'scope, T: Send + 'scope>(
    scope: &'scope thread::Scope<'scope, '_>,
    work: impl FnOnce() -> T + Copy + Send + 'scope,
) -> impl FnOnce() -> T {
    let started = thread::Builder::new().spawn_scoped(scope, work);
    move || match started {
        Ok(thread) => thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)),
        Err(_) => work(),
    }
}

/// The names or ids of two clusters, if the estates say that they are not the same.
pub(crate) fn other_cluster<'a>(one: &'a Description, other: &'a Description) -> Option<(&'a str, &'a str)> {
    let both = |key| one.get(Kind::Cluster, "")[key].as_str().zip(other.get(Kind::Cluster, "")[key].as_str());
    ["name", "id"].into_iter().filter_map(both).find(|(one, other)| !same_name(one, other))
}
