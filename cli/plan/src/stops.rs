//! Decides before which steps a run that has begun can stop, without leaving a node or a role stranded.

use callboard_sim::model::availability_group::{FailoverMode, ModeChange};
use callboard_validator::change::{ReplicaOperation, Setting, Value};

use super::planner::Plan;
use super::planner::step::SettingChange;
use crate::model::PlanDocument;

/// The reason to stop a run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StopCause {
    /// Only a scenario fails, or the evidence does not suffice.
    Unproved,
    /// The cluster has changed, or has a problem that affects the steps.
    Cluster,
}

/// Returns the numbers of the steps that must not start.
pub fn held_steps(plan: &Plan, document: &PlanDocument, cause: StopCause) -> Vec<usize> {
    let is_start = |change: &SettingChange| sets_state(change, [&Value::ONLINE, &Value::RUNNING]);
    let last_start = plan.steps.iter().rposition(|one| one.step.changes.iter().any(is_start));
    let mut held = Vec::new();
    let mut is_in_outage = false;
    for (at, (simulated, step)) in plan.steps.iter().zip(&document.steps).enumerate() {
        let changes = || simulated.step.changes.iter();
        let restores = changes().any(|one| is_start(one) || returns_node(one) || restores_failover(one));
        let stops = changes().any(|one| sets_state(one, [&Value::OFFLINE, &Value::STOPPED]));
        let disrupts = stops || changes().any(moves_roles) || !restores && !step.interrupts.is_empty();
        let is_held = match cause {
            StopCause::Unproved => disrupts && !step.is_on_way_back,
            StopCause::Cluster => disrupts || !restores && !step.is_on_way_back,
        };
        // An outage that the plan has begun ends only if the plan goes on.
        if is_held && !is_in_outage {
            held.push(step.id);
        }
        is_in_outage = (is_in_outage || stops) && Some(at) < last_start && !changes().any(is_start);
    }
    held
}

fn sets_state(change: &SettingChange, states: [&Value; 2]) -> bool {
    matches!(change.setting, Setting::State(_) | Setting::Service { .. }) && states.contains(&&change.to)
}

/// Whether it moves a role, or takes a node out of service.
fn moves_roles(change: &SettingChange) -> bool {
    matches!(change.setting, Setting::Owner(_))
        || matches!(change.setting, Setting::Node(_)) && change.from == Value::UP
}

/// Whether it resumes a node, or is the update that a drained node is waiting for.
fn returns_node(change: &SettingChange) -> bool {
    matches!(change.setting, Setting::Update(_))
        || matches!(change.setting, Setting::Node(_)) && change.to == Value::UP
}

pub fn restores_failover(change: &SettingChange) -> bool {
    matches!(&change.setting, Setting::ReplicaTaskDone(task)
        if matches!(task.operation, ReplicaOperation::SetMode { to: ModeChange::Failover(FailoverMode::Automatic), .. }))
}
