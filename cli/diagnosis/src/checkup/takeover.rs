//! Completes the readiness of each role and target with what only the simulated failovers show.

use callboard_sim::impact::readiness::{ConditionState, Objection, Readiness};
use callboard_sim::model::flaw::TakeoverCondition;
use callboard_sim::model::verb::Action;
use callboard_sim::ssis;
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::Loss;
use callboard_sim::verdict::diagnosis::grid::Grid;

use super::Exam;
use crate::findings::roles_with_unsimulated_problems;

impl Exam {
    pub fn readiness(&self) -> Vec<Readiness> {
        let Exam { estate, diagnosis, findings, .. } = self;
        let mut grid = Grid::new(estate);
        let suspects = roles_with_unsimulated_problems(estate, findings);
        let mut all = grid.rows();
        for one in &mut all {
            let Readiness { role, node, .. } = *one;
            // No role can be moved to a node that is down, but the diagnosis has repaired it.
            for target in diagnosis.unfit_targets.iter().filter(|it| it.role == role && it.node == node) {
                if let Some(Objection::WrongConfiguration(service)) = target.objection {
                    one.object_if(true, Objection::WrongConfiguration(service));
                }
            }
            for service in estate.intended.iter().filter(|it| estate.resources[it.resource].group == role) {
                let is_read =
                    ssis::missing_information_on_any_owner(estate, grid.world(), service.resource).is_none();
                one.cover(TakeoverCondition::Works, is_read);
            }
            if suspects.contains(&role) {
                one.cover(TakeoverCondition::Works, false);
            }
            let fault = Action::NodePowerOff(estate.groups[role].owner_node);
            match diagnosis.losses_now().iter().find(|loss| loss.fault == fault) {
                Some(loss) => add_loss_of_owner(one, loss),
                None => one.cover(TakeoverCondition::MayRun, false),
            }
        }
        all
    }
}

fn add_loss_of_owner(one: &mut Readiness, loss: &Loss) {
    let role = HarmedObject::Role(one.role);
    one.object_if(loss.harms(HarmedObject::Cluster), Objection::NoQuorum);
    for fact in loss.doubt.iter().flat_map(|doubt| &doubt.facts) {
        one.object_if(fact.is_about_votes(), Objection::Unread(TakeoverCondition::MayRun, fact.key));
    }
    let is_explained = one
        .objections
        .iter()
        .any(|objection| matches!(objection.judge().1, ConditionState::Failed | ConditionState::Limited));
    for harm in loss.consequences.iter().filter(|harm| harm.victim == role) {
        // The grid has the other harms for each node, and a loss only for the one that takes over.
        one.object_if(harm.is_outage() && !is_explained && !harm.is_by_chance, Objection::StaysOffline);
        if let Some((service, node)) = harm.wrong_start {
            one.object_if(node == one.node, Objection::WrongConfiguration(service));
        }
    }
}
