//! Checks what the steps mean for availability groups.

use callboard_sim::decisions::availability::{AvailabilityGroupView, catalog};
use callboard_validator::change::{Key, LiveCluster, Setting, Software};

use super::SafetyGate;
use super::reasons::PlanWarning;
use crate::plan::planner::differences::replicas::{availability_group_name, availability_groups};
use crate::plan::planner::step::PlanStep;

fn has_automatic_failover_partner(group: AvailabilityGroupView<'_>) -> bool {
    group.secondaries().any(|replica| group.is_automatic_failover_partner(replica))
}

impl SafetyGate {
    pub(super) fn check_replicas(
        &mut self,
        current: &LiveCluster,
        desired: &LiveCluster,
        steps: &[PlanStep],
    ) {
        let is_unread = |name| current.resource(name).is_ok() && current.availability_group(name).is_none();
        if availability_groups(desired).map(availability_group_name).any(is_unread) {
            self.settings_with_unknown_value.push(Setting::from_key("", Key::Replicas));
        }
        let updates = steps.iter().any(|step| {
            matches!(
                step.last_change().setting,
                Setting::Update(_) | Setting::Release(Software::SqlServer { .. })
            )
        });
        for group in availability_groups(current) {
            let name = availability_group_name(group);
            if updates && catalog::task_before_sql_update(group.group).is_some() {
                self.warnings.push(PlanWarning::SsisdbInAvailabilityGroup(name.to_owned()));
            }
            let is_manual = |step: &PlanStep| {
                step.cluster_after()
                    .availability_group(name)
                    .is_none_or(|then| !has_automatic_failover_partner(then))
            };
            // If the group ends without an automatic partner, the check of the final state warns instead.
            if let Some((first, last)) =
                steps.iter().position(is_manual).zip(steps.iter().rposition(is_manual))
                && has_automatic_failover_partner(group)
                && last + 1 < steps.len()
            {
                let (step, until) = (first + 1, last + 2);
                self.warnings.push(PlanWarning::NoAutomaticFailover { step, until, group: name.to_owned() });
            }
        }
    }
}
