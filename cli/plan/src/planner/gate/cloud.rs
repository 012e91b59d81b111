//! Says what depends on the steps outside the cluster, which nothing simulates or reads.

use callboard_validator::change::{CloudNeed, LiveCluster, Setting};

use super::SafetyGate;
use super::reasons::{PlanUncertainty, PlanWarning};
use crate::planner::cloud::ClusterAddress;
use crate::planner::step::PlanStep;

/// Returns the address of a need, if clients come in through it now.
fn address_in_use<'a>(need: &'a CloudNeed, cluster: &LiveCluster) -> Option<&'a String> {
    match need {
        CloudNeed::Probe { address, .. } => Some(address),
        CloudNeed::Address { address, node } => {
            let mut same = ClusterAddress::all(cluster).filter(|one| one.address == address);
            same.any(|one| cluster.owner(one.role()) == node.as_deref()).then_some(address)
        }
        _ => None,
    }
}

impl SafetyGate {
    pub(super) fn check_cloud_steps(&mut self, steps: &[PlanStep]) {
        for (step, one) in (1..).zip(steps) {
            let Setting::CloudTaskDone(task) = &one.last_change().setting else { continue };
            if task.added.is_empty() {
                continue;
            }
            self.uncertainties.push(PlanUncertainty::CloudStep { step, needs: task.added.clone() });
            let in_use = task.removed.iter().filter_map(|need| address_in_use(need, one.cluster_before()));
            self.warnings.extend(
                in_use.map(|address| PlanWarning::AddressUnreachable { step, address: address.clone() }),
            );
        }
    }
}
