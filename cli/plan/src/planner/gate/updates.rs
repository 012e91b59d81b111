//! Checks what the updates of nodes mean for availability groups.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::ids::ReplicaId;
use callboard_validator::change::{LiveCluster, Setting};

use super::SafetyGate;
use super::reasons::{PlanWarning, WhyNotReady};
use crate::planner::differences::replicas::{availability_group_name, availability_groups};
use crate::planner::health::{self, HealthyState};
use crate::planner::step::PlanStep;

impl SafetyGate {
    pub(super) fn check_updates(&mut self, start: &LiveCluster, steps: &[PlanStep]) {
        if !steps.iter().any(|step| step.last_change().setting.serviced_node().is_some()) {
            return;
        }
        for group in availability_groups(start) {
            let name = availability_group_name(group);
            let blocking: Vec<usize> =
                (1..).zip(steps).filter(|(_, step)| blocks_commits(step, name)).map(|(id, _)| id).collect();
            if !blocking.is_empty() {
                self.warnings.push(PlanWarning::CommitsWait { steps: blocking, group: name.to_owned() });
            }
            self.warnings.extend(detour(group, steps));
        }
    }
}

/// Returns true if a step restarts a secondary without which too few confirm a commit (`ag:AG-09`).
fn blocks_commits(step: &PlanStep, group: &str) -> bool {
    let (before, change) = (step.cluster_before(), step.last_change());
    let required = change.setting.serviced_node().and_then(|_| before.availability_group(group));
    let Some(required @ 1..) = required.map(|view| view.group.required_synchronized_secondaries) else {
        return false;
    };
    let mut others = health::needed_before(before, &change.setting, &change.to);
    others.retain(|one| one.group == group);
    let confirming = others.iter().filter(|one| one.state == HealthyState::Synchronized).count();
    others.iter().any(|one| one.state == HealthyState::Primary) && confirming < usize::from(required)
}

/// Explains a failover to an asynchronous or remote replica, if a better one is passed over.
fn detour(group: AvailabilityGroupView<'_>, steps: &[PlanStep]) -> Option<PlanWarning> {
    let (estate, name) = (group.estate, availability_group_name(group));
    let mut moves =
        (1..).zip(steps).filter(|(_, step)| matches!(step.last_change().setting, Setting::Owner(_)));
    let (step, target) = moves.find_map(|(id, step)| {
        let after = step.cluster_after().availability_group(name)?;
        let target = &after.estate.replicas[after.primary()].server_name;
        let target = group.secondaries().find(|one| estate.replicas[*one].server_name == *target)?;
        Some((id, target))
    })?;
    let place = |id| {
        let node = &estate.cluster.nodes[group.replica_node(id)];
        (&node.site, &node.subnet)
    };
    let drawbacks = |id: ReplicaId| (!group.is_synchronous(id), place(id) != place(group.primary()));
    let better = group
        .secondaries()
        .filter(|id| drawbacks(*id) < drawbacks(target))
        .min_by_key(|id| drawbacks(*id))?;
    let why = match group.world.replica(better) {
        _ if !group.is_replica_up(better) => WhyNotReady::Stopped,
        state if state.is_suspended => WhyNotReady::Suspended,
        state if state.never_synchronizes => WhyNotReady::Behind,
        _ => return None,
    };
    let [target, passed_over] = [target, better].map(|id| estate.replicas[id].server_name.clone());
    Some(PlanWarning::FailoverDetour { step, group: name.to_owned(), target, passed_over, why })
}
