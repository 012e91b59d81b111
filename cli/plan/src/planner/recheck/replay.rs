//! Simulates approved steps on another cluster, and gives them to the planner's own rehearsal and safety checks.

use callboard_sim::model::server_object::ServerObjectKind;
use callboard_validator::change::{LiveCluster, Refusal, ReplicaOperation, ReplicaTask, Setting};

use super::novelty;
use crate::planner::differences::Differences;
use crate::planner::gate::SafetyGate;
use crate::planner::order::{Blocked, Order};
use crate::planner::rehearsal::Rehearsal;
use crate::planner::step::{PlanStep, SettingChange};
use crate::planner::{Plan, SimulatedStep, series};

/// The remaining steps as they go on another cluster. They end early if one is refused.
pub(super) struct Replay {
    pub steps: Vec<PlanStep>,
    /// The results that depend on the cluster of the day, with the step numbers of the whole plan.
    pub(super) gate: SafetyGate,
}

impl Replay {
    pub(super) fn of(
        plan: &Plan,
        approved: &[SimulatedStep],
        mut start: LiveCluster,
    ) -> Result<Replay, Refusal> {
        if series::allows_shortcuts(&start) {
            start.defer_modes();
        }
        let changes = approved.iter().flat_map(|one| &one.step.changes);
        start.announce_repairs(changes.filter_map(|change| {
            if let Setting::Repair(repair) = &change.setting { Some(&**repair) } else { None }
        }));
        let mut steps: Vec<PlanStep> = Vec::new();
        let mut blocked = None;
        for (at, SimulatedStep { step, .. }) in approved.iter().enumerate() {
            let mut cluster = steps.last().map_or(&start, PlanStep::cluster_after).clone();
            if let Some((login, next)) = supplied_login(step).zip(approved.get(at + 1))
                && supplied_login(&next.step).is_some_and(|next| next.replica == login.replica)
            {
                cluster.defer_login(login);
            }
            let is_mode_next = approved
                .get(at + 1)
                .is_some_and(|next| series::work_of(&next.step.changes[0].setting).is_some());
            match repeat(step, cluster, is_mode_next) {
                Ok(step) => steps.push(step),
                Err(why) => {
                    let SettingChange { setting, to, .. } = step.last_change();
                    let write = Some(Box::new((setting.clone(), to.clone())));
                    blocked = Some(Blocked { title: step.title.clone(), why, write });
                    break;
                }
            }
        }
        let is_rename = |step: &&PlanStep| matches!(step.last_change().setting, Setting::ObjectName { .. });
        let renames = steps.iter().take_while(is_rename).cloned().collect();
        let differences = Differences::for_given_steps(start, renames, plan.final_cluster.clone());
        let order = Order::from_steps(steps, blocked, &differences);
        let mut rehearsal = Rehearsal::of(&order, &differences, true)?;
        let done = plan.steps.len() - approved.len();
        if plan.is_patch_night() && done == 0 && order.blocked.is_none() {
            rehearsal.add_patch_night(&differences.current);
        }
        let mut gate = SafetyGate::evaluate(&differences, &order, &rehearsal);
        // The plan holds the old values, and the script reads them again before it changes anything.
        gate.settings_with_unknown_value.clear();
        novelty::keep_news(&mut gate, done);
        Ok(Replay { steps: order.steps, gate })
    }
}

fn supplied_login(step: &PlanStep) -> Option<&ReplicaTask> {
    let Setting::ReplicaTaskDone(task) = &step.last_change().setting else { return None };
    matches!(&task.operation, ReplicaOperation::Supply(gap) if gap.kind == ServerObjectKind::Login)
        .then_some(task)
}

fn repeat(step: &PlanStep, mut cluster: LiveCluster, is_mode_next: bool) -> Result<PlanStep, Refusal> {
    let mut changes = Vec::new();
    for approved in &step.changes {
        let SettingChange { setting, to, lifecycle, .. } = approved;
        let mut change =
            match SettingChange::simulate(&cluster, setting, to, *lifecycle, &approved.implied_writes()) {
                Ok(change) => change,
                Err(why) if is_made_already(approved, &why) => SettingChange {
                    cluster_before: cluster.clone(),
                    cluster_after: cluster.clone(),
                    ..approved.clone()
                },
                Err(why) => return Err(why),
            };
        if !is_mode_next {
            change.cluster_after.apply_deferred_modes()?;
        }
        cluster = change.cluster_after.clone();
        changes.push(SettingChange { side_effects: Vec::new(), ..change });
    }
    Ok(PlanStep { changes, ..step.clone() })
}

/// No setting of an export shows that work in SQL Server is done. It is, if the cluster refuses it exactly as it
/// refuses a repetition.
fn is_made_already(change: &SettingChange, why: &Refusal) -> bool {
    matches!(change.setting, Setting::ReplicaTaskDone(_) | Setting::GroupTaskDone(_))
        && change.cluster_after.clone().write(&change.setting, &change.to).is_err_and(|again| again == *why)
}
