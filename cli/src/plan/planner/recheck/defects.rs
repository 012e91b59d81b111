//! Finds what has broken since a plan was made. The rehearsal meets it only if a step relies on it.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::CauseId;
use callboard_sim::verdict::diagnosis::{Defect, find_defects};
use callboard_validator::change::LiveCluster;

use crate::analysis::checkup::causes::states_of;
use crate::plan::planner::Plan;
use crate::plan::planner::health::healthy_replicas;

/// The defects of `cluster` that the approver has not seen, and that the finished steps do not explain.
pub(crate) struct NewDefects {
    pub(crate) cluster: LiveCluster,
    pub(crate) all: Vec<Defect>,
}

impl NewDefects {
    /// `planned` is what the plan expects after its first `done` steps.
    pub(super) fn find(plan: &Plan, done: usize, planned: &LiveCluster, cluster: LiveCluster) -> NewDefects {
        let (start, today) = (plan.initial_cluster.estate(), cluster.estate());
        let known = BTreeSet::from_iter(find_defects(start).iter().flat_map(|one| states_of(start, one)));
        // No database of a replica synchronizes while the whole of it does not.
        let is_known = |id: &CauseId| known.contains(id) || known.contains(&id.clone().about(""));
        let [healthy_at_start, healthy_by_plan] = [&plan.initial_cluster, planned].map(|stage| {
            let replicas = healthy_replicas(stage).into_iter();
            let found = replicas.flat_map(|one| cluster.find_replica(&one.group, &one.name));
            BTreeSet::from_iter(found.map(|(_, id)| id))
        });
        let may_be_planned = |defect: &Defect| match defect {
            Defect::ReplicaWithoutData(id)
            | Defect::ReplicaBehind(id)
            | Defect::ReplicaFarBehind(id)
            | Defect::LongRedo(id) => healthy_at_start.contains(id) && !healthy_by_plan.contains(id),
            // These are settings, which have been compared with the plan already.
            Defect::NodeDown(_) | Defect::NodePaused(_) | Defect::WitnessOffline(_) => true,
            // So is the state of a resource. But a group can be Online and lack the secondaries for a commit.
            Defect::Offline(_, resources) => resources.iter().all(|id| !today.resources[*id].starts_online),
            Defect::WrongConfiguration(..) | Defect::BrokenChains(_) => (1..plan.steps.len()).contains(&done),
            Defect::NoQuorum | Defect::ForcedQuorum | Defect::BrokenLink(..) => false,
        };
        let mut all = find_defects(today);
        all.retain(|one| !may_be_planned(one) && !states_of(today, one).iter().all(is_known));
        NewDefects { cluster, all }
    }
}
