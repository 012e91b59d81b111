//! From two estates to a rehearsed change.
//!
//! `renames` pairs old names with new ones, `differences` finds what else differs, `tasks` makes work of it with what must come first, `order` finds the order by simulating,
//! `failures` simulates what can go wrong in each step, `checks` looks at the cluster after it, `moves` asks what `what-if` would, and `gate` decides. `position`
//! tells how far a real cluster has come.

pub(crate) mod addresses;
pub(crate) mod checks;
pub(crate) mod conditions;
mod differences;
mod effect;
pub(crate) mod failures;
pub(crate) mod gate;
mod moves;
pub(crate) mod order;
pub(crate) mod position;
pub(crate) mod reasons;
mod renames;
mod replicas;
pub(crate) mod services;
pub(crate) mod step;
mod tasks;
mod verdict;
pub(crate) mod workloads;

use std::thread;

use callboard_validator::change::{Description, Key, LiveCluster, Refusal, Setting};
use callboard_validator::words::names::same_name;

use self::checks::{Checks, Depth};
use self::conditions::Conditions;
use self::differences::Differences;
use self::failures::Failures;
use self::gate::Gate;
use self::moves::Move;
use self::order::LostEdit;
use self::step::Step;
use self::workloads::{Outage, Workloads};

/// No board reviews more at once, and each change is rehearsed against all others.
const MOST_CHANGES: usize = 1_000;

/// What is to change.
pub(crate) enum Goal {
    /// The cluster becomes like this. `renames` has pairs of old and new name that the estates do not show.
    Estate { desired: Description, renames: Vec<[String; 2]> },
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
    pub(crate) moves: Vec<Move>,
    pub(crate) outages: Vec<Outage>,
    pub(crate) lost_edits: Vec<LostEdit>,
    /// Work for a person before the first step.
    pub(crate) preparations: Vec<String>,
    /// Differences that no step removes, for people.
    pub(crate) not_included: Vec<String>,
    pub(crate) gate: Gate,
}

pub(crate) fn plan(current: Description, goal: &Goal) -> Result<Plan, Refusal> {
    let desired = match goal {
        Goal::Estate { desired, .. } => desired.clone(),
        Goal::Patch { .. } => current.clone(),
    };
    let start = LiveCluster::new(current, desired.clone())?;
    let desired = LiveCluster::new(desired, Description::default())?;
    let renames = match goal {
        Goal::Estate { renames, .. } => renames::steps(&start, &desired, renames)?,
        Goal::Patch { .. } => Vec::new(),
    };
    let (renamed, first) = (renames.last().map_or(&start, Step::after).clone(), renames.len());
    let differences = Differences::between(&renamed, desired.placed_like(&renamed)?)?;
    if differences.wanted.len() > MOST_CHANGES {
        return Err(Refusal(format!(
            "the estates differ in {} settings, and the limit is {MOST_CHANGES}; make several plans",
            differences.wanted.len()
        )));
    }
    let tasks = match goal {
        Goal::Estate { .. } => tasks::of(&differences),
        Goal::Patch { .. } => tasks::of_patching(&start),
    };
    let workloads = Workloads::of(&differences, &tasks, &renames);
    let mut order = order::find(&renamed, tasks, &workloads);
    for step in &mut order.steps {
        step.name_companions();
        step.is_simulated = step.changes.iter().all(|change| effect::is_simulated(change, &differences));
    }
    order.steps.splice(..0, renames);
    let settings = step::note_side_effects(&mut order.steps);
    let mut end = order.steps.last().map_or(&start, Step::after).clone();
    end.annotate_like(differences.desired.description())?;

    let (checks, failures, ends, moves) = thread::scope(|scope| {
        let ends =
            [&renamed, &end].map(|cluster| in_background(scope, move || Checks::of(cluster, Depth::Full)));
        let checks = in_background(scope, || {
            // Under a new name every old finding would look new.
            let (renames, others) = order.steps.split_at(first);
            let unchanged = |step: &Step| Checks {
                votes: Checks::without_promises(step.after()).votes,
                ..Checks::default()
            };
            renames.iter().map(unchanged).chain(Checks::of_each(others)).collect::<Vec<_>>()
        });
        let moves = in_background(scope, || moves::of(&order.steps));
        let mut failures = failures::of_each(&order.steps, &settings, &workloads);
        if matches!(goal, Goal::Patch { can_be_removed: false }) {
            failures::mark_restarts(&order.steps, &mut failures);
        }
        (checks(), failures, ends.map(|checks| checks()), moves())
    });
    let mut gate = Gate::of(&differences, &order, (&checks, &failures), &end, &workloads, ends)?;

    gate.add_moves(&moves);
    gate.check_replicas(&renamed, &differences.desired, &order.steps);
    let outages = workloads.outages(&order.steps);
    let conditions = conditions::of_each(&order.steps, &workloads);
    let steps = order
        .steps
        .into_iter()
        .zip(checks)
        .zip(failures)
        .zip(conditions)
        .map(|(((step, checks), failures), conditions)| RehearsedStep { step, checks, failures, conditions })
        .collect();
    let Differences { preparations, not_included, .. } = differences;
    Ok(Plan {
        start,
        end,
        steps,
        settings,
        workloads,
        moves,
        outages,
        lost_edits: order.lost_edits,
        preparations,
        not_included,
        gate,
    })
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
    let both = |key| one.text("", key).zip(other.text("", key));
    [Key::ClusterName, Key::ClusterId]
        .into_iter()
        .filter_map(both)
        .find(|(one, other)| !same_name(one, other))
}
