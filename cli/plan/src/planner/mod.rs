//! Finds and simulates the steps from the current estate to the desired one, in five stages. Each takes the
//! results of earlier ones, and imports no later one:
//!
//! | Stage | Result |
//! |---|---|
//! | `differences` | `Differences`: what must change |
//! | `tasks` | a list of tasks, each with its prerequisites |
//! | `order` | `Order`: the steps, with the cluster before and after each |
//! | `rehearsal` | `Rehearsal`: what failures, undos and moves would do |
//! | `gate` | [`SafetyGate`]: the reasons against running the plan |
//!
//! All stages share `workloads`, `step`, `health`, `databases`, `services`, `addresses`, `seeding`,
//! `cloud`, `protection` and `dr_test`. `verdict`, `position` (with `repaired` and `open_work`) and `recheck` read
//! the finished [`Plan`]. `leftovers` finds the edits that no step makes, and `scenarios` holds the results of the
//! user's own tests.
//!
//! With a fresh export, `position` finds how far a plan has come, and `repaired` tells repairs from drift.
//! `unseen_work` finds the work that no export shows, and `recheck` repeats the last two stages.

pub(crate) mod addresses;
mod changed;
pub(crate) mod cloud;
pub(crate) mod databases;
pub mod differences;
pub(crate) mod dr_test;
mod drift;
pub mod gate;
pub mod health;
pub(crate) mod leftovers;
mod open_work;
pub(crate) mod order;
pub mod other_source;
pub mod position;
pub mod preview;
pub mod protection;
pub mod recheck;
pub mod rehearsal;
pub mod repaired;
pub mod scenarios;
pub(crate) mod seeding;
pub(crate) mod series;
pub(crate) mod services;
pub mod step;
mod tasks;
pub mod unseen_work;
mod verdict;
pub(crate) mod workloads;

use callboard_diagnosis::shortcuts;
use callboard_sim::verdict::Verdict;
use callboard_validator::change::ssis::clients::Redirection;
use callboard_validator::change::ssis::stores::StoreMove;
use callboard_validator::change::{ClusterDescription, Key, LiveCluster, Refusal, Setting};
use callboard_validator::words::names::same_name;

use self::differences::Differences;
use self::dr_test::DrTest;
use self::gate::SafetyGate;
use self::leftovers::Leftovers;
use self::order::Order;
use self::order::checkpoints::OverwrittenRegistryEdit;
use self::rehearsal::Rehearsal;
use self::rehearsal::checks::Checks;
use self::rehearsal::conditions::StepConditions;
use self::rehearsal::failures::StepFailures;
use self::rehearsal::moves::RoleMoveAssessment;
use self::series::GroupOrder;
use self::step::PlanStep;
use self::workloads::{WorkloadIndex, WorkloadOutage};

/// The purpose of a change plan: to reach a desired estate, to patch every node, or to test a failover.
pub enum PlanGoal {
    /// Make the cluster match `desired`. `renames` has the pairs of old and new name from `--rename`.
    ReachDesiredEstate {
        desired: ClusterDescription,
        renames: Vec<[String; 2]>,
        /// Whether a user wrote the desired estate, and not callboard.
        is_edited: bool,
        is_fix: bool,
    },
    /// Update and restart each node. The update can be removed again only if `--update` names it.
    PatchNodes { can_be_removed: bool, needs_replicas: bool, fails_back: bool },
    /// Fail some roles over and back. The options are those of `DrTest::choose`.
    TestDr { to: Option<String>, roles: Vec<String> },
}

/// What a finished plan is for.
pub enum PlanKind {
    Change,
    Patch,
    DrTest(DrTest),
}

/// A step of a change plan, together with the results of simulating it.
pub struct SimulatedStep {
    pub step: PlanStep,
    pub(crate) checks: Checks,
    pub(crate) failures: StepFailures,
    pub conditions: StepConditions,
}

/// A change plan: its ordered steps, their simulated effects, and the results of its safety checks.
pub struct Plan {
    pub initial_cluster: LiveCluster,
    pub final_cluster: LiveCluster,
    pub steps: Vec<SimulatedStep>,
    /// Every setting that a step changes, without duplicates.
    pub changed_settings: Vec<Setting>,
    pub workloads: WorkloadIndex,
    pub assessed_moves: Vec<RoleMoveAssessment>,
    pub(crate) outages: Vec<WorkloadOutage>,
    pub(crate) overwritten_registry_edits: Vec<OverwrittenRegistryEdit>,
    /// The manual work that the operator must do before the first step of the plan.
    pub(crate) manual_preparations: Vec<String>,
    /// A sentence for each difference between the estates that the plan leaves to the operator.
    pub(crate) manual_follow_ups: Vec<String>,
    pub(crate) leftovers: Leftovers,
    /// The position of the follow-up that deletes the files and folders that are left behind.
    pub(crate) cleanup: Option<usize>,
    /// The package folders that SSIS gets in place of others.
    pub(crate) store_moves: Vec<StoreMove>,
    pub(crate) redirections: Vec<Redirection>,
    pub safety_gate: SafetyGate,
    pub kind: PlanKind,
    /// Whether each change cures a fault, which somebody may cure by hand first.
    pub is_fix: bool,
    /// Whether the plan has a desired estate with SSIS.
    pub(crate) desires_ssis: bool,
}

impl Plan {
    pub fn is_patch_night(&self) -> bool {
        matches!(self.kind, PlanKind::Patch)
    }

    /// Returns true if the cluster ends with other settings than it began with.
    pub fn changes_settings(&self) -> bool {
        matches!(self.kind, PlanKind::Change)
    }

    /// Returns the outages without those of the cluster's own name while it only moves to another node.
    pub(crate) fn noticed_outages(&self) -> impl Iterator<Item = &WorkloadOutage> {
        self.outages.iter().filter(|outage| !outage.is_move_of_cluster_name)
    }

    /// Returns true if `what-if` says no to one of the plan's moves.
    pub fn has_harmful_move(&self) -> bool {
        self.assessed_moves.iter().any(|one| one.assessment.verdict == Verdict::No)
    }

    /// Returns true if the step with this number follows the pause of a DR test.
    pub(crate) fn is_on_way_back(&self, step: usize) -> bool {
        let is_pause =
            |one: &SimulatedStep| matches!(one.step.last_change().setting, Setting::ApplicationTest);
        matches!(self.kind, PlanKind::DrTest(_)) && self.steps[..step - 1].iter().any(is_pause)
    }
}

/// Finds the steps that take the current estate to the goal, simulates them, and runs the safety checks.
pub fn build_plan(current: ClusterDescription, goal: &PlanGoal) -> Result<Plan, Refusal> {
    let is_edited = matches!(goal, PlanGoal::ReachDesiredEstate { is_edited: true, .. });
    let is_fix = matches!(goal, PlanGoal::ReachDesiredEstate { is_fix: true, .. });
    let desires_ssis = matches!(goal, PlanGoal::ReachDesiredEstate { desired, .. } if desired.has_ssis());
    let group_order = GroupOrder::choose(&current);
    let current = current.with_shortcuts(shortcuts::are_allowed()).with_user_edits(is_edited);

    let mut redirections = Vec::new();
    let (start, differences) = match goal {
        PlanGoal::ReachDesiredEstate { desired, renames, .. } => {
            let new_servers = desired.new_servers(&current);
            let desired = desired.clone().with_user_edits(is_edited).with_releases_stated_for(&current);
            let start = LiveCluster::new(current.with_setup_files_of(&desired), desired.clone())?;
            let desired = LiveCluster::new(desired, ClusterDescription::default())?;
            redirections = start.redirections(&desired);
            let mut start = start.with_clients_following_ssis(&redirections)?;
            if series::allows_shortcuts(&start) {
                start.defer_modes();
            }
            let desired = desired.without_outdated_observations(&start)?;
            let mut differences = Differences::between(&start, &desired, renames)?;
            if is_fix {
                let repairs = differences.repairs();
                differences.current.announce_repairs(&repairs);
            } else {
                differences.leave_repairs_to_operator();
            }
            if desires_ssis {
                differences.leave_copies_to_script();
                differences.put_ssis_addresses_first();
            }
            (start, Differences { group_order, new_servers, ..differences })
        }
        PlanGoal::PatchNodes { .. } | PlanGoal::TestDr { .. } => {
            let mut start = LiveCluster::new(current.clone(), current)?;
            if series::allows_shortcuts(&start) {
                start.defer_modes();
            }
            let differences = Differences::between(&start, &start, &[])?;
            (start, differences)
        }
    };
    let (kind, tasks) = match goal {
        PlanGoal::ReachDesiredEstate { .. } => {
            (PlanKind::Change, tasks::tasks_in_phases(&differences, order::complete_steps, is_fix)?)
        }
        PlanGoal::PatchNodes { fails_back, .. } => {
            let tasks = tasks::rolling_patch_tasks(&start, group_order);
            (
                PlanKind::Patch,
                if *fails_back {
                    tasks::with_failback(tasks, &differences, order::complete_steps)
                } else {
                    tasks
                },
            )
        }
        PlanGoal::TestDr { to, roles } => {
            let test = DrTest::choose(&start, to.as_deref(), roles)?;
            let tasks = tasks::dr_test_tasks(&start, &test, group_order);
            (PlanKind::DrTest(test), tasks)
        }
    };
    let order = Order::of(tasks, &differences);
    let can_undo_updates = !matches!(goal, PlanGoal::PatchNodes { can_be_removed: false, .. });
    let mut rehearsal = Rehearsal::of(&order, &differences, can_undo_updates)?;
    if matches!(kind, PlanKind::Patch) && order.blocked.is_none() {
        rehearsal.add_patch_night(&start);
    }
    let mut safety_gate = SafetyGate::evaluate(&differences, &order, &rehearsal);
    if let PlanKind::DrTest(test) = &kind {
        safety_gate.check_dr_test(test, &start, &order.steps, &rehearsal);
    }
    if matches!(goal, PlanGoal::PatchNodes { needs_replicas: true, .. }) {
        safety_gate.require_replicas_of_moves();
    }

    let leftovers = if is_edited { Leftovers::find(&differences, &order) } else { Leftovers::default() };
    let mut manual_preparations = differences.manual_preparations.clone();
    if matches!(kind, PlanKind::Change) && order.blocked.is_none() {
        manual_preparations.extend(safety_gate.check_package_stores(&differences, &rehearsal.end, is_edited));
    }
    let mut outages = order.workloads.outages(&order.steps);
    gate::ports::add_closed_ports(&mut outages, &order.steps);
    let steps =
        order.steps.into_iter().zip(rehearsal.checks).zip(rehearsal.failures).zip(rehearsal.conditions);
    Ok(Plan {
        initial_cluster: start,
        final_cluster: rehearsal.end,
        steps: steps
            .map(|(((step, checks), failures), conditions)| SimulatedStep {
                step,
                checks,
                failures,
                conditions,
            })
            .collect(),
        changed_settings: order.changed_settings,
        workloads: order.workloads,
        assessed_moves: rehearsal.moves,
        outages,
        overwritten_registry_edits: order.overwritten_edits,
        cleanup: differences.cleanup,
        leftovers,
        store_moves: differences.current.store_moves(&differences.desired),
        redirections,
        manual_preparations,
        manual_follow_ups: differences.manual_follow_ups,
        safety_gate,
        kind,
        is_fix,
        desires_ssis,
    })
}

/// Returns the two cluster names or ids if the estates describe different clusters.
pub fn cluster_identity_mismatch<'a>(
    one: &'a ClusterDescription,
    other: &'a ClusterDescription,
) -> Option<(&'a str, &'a str)> {
    let both = |key| one.text_value("", key).zip(other.text_value("", key));
    [Key::ClusterName, Key::ClusterId]
        .into_iter()
        .filter_map(both)
        .find(|(one, other)| !same_name(one, other))
}
