//! Checks that no step replaces a login, job or other object that another group uses.

use callboard_sim::impact::shared_objects::other_users;
use callboard_validator::change::{ReplicaOperation, Setting};
use callboard_validator::words::names::same_name;

use super::SafetyGate;
use super::reasons::OverridableBlocker;
use crate::planner::step::PlanStep;

impl SafetyGate {
    pub(super) fn check_replaced_objects(&mut self, steps: &[PlanStep]) {
        for change in steps.iter().flat_map(|step| &step.changes) {
            let Setting::ReplicaTaskDone(task) = &change.setting else { continue };
            let ReplicaOperation::Supply(gap) = &task.operation else { continue };
            let estate = change.cluster_before.estate();
            for user in other_users(estate, gap).into_iter().filter(|user| user.is_certain) {
                let group = estate.resources[user.group].name.clone();
                if !same_name(&group, &task.availability_group) {
                    self.overridable_blockers
                        .push(OverridableBlocker::ObjectInUse { gap: gap.clone(), group });
                }
            }
        }
    }
}
