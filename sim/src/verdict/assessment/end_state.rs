//! Judges the roles that a run touches by the state in which it ends, whatever has broken them.
//!
//! For example, SSIS can start on no node. The loss of its owner makes nothing worse, but the role does not survive it.

use std::mem::discriminant;

use super::{Assessment, Verdict};
use crate::chain::WhatIfSequenceOutcome;
use crate::model::estate::Estate;
use crate::model::ids::GroupId;
use crate::model::object::Object;
use crate::model::scenario::Scenario;
use crate::verdict::completed_run::{CompletedRun, leaves_owner_node};
use crate::verdict::effects::{HarmKind, HarmedObject};
use crate::verdict::missing_evidence::MissingEvidence;
use crate::working::{Condition, Defect, condition};

impl Assessment {
    pub(super) fn judge_end_state(
        &mut self,
        scenario: &Scenario,
        simulated: &WhatIfSequenceOutcome,
        accepted: &[GroupId],
    ) {
        let run = CompletedRun { scenario, simulation_result: simulated };
        if run.is_unfinished() {
            return;
        }
        let estate = run.estate();
        let harms = self.effects.harms(estate);
        let is_reported = |role| {
            let kinds = [HarmKind::RoleOffline, HarmKind::NotWorking, HarmKind::WrongConfiguration];
            kinds.iter().any(|kind| harms.contains(&(*kind, HarmedObject::Role(role))))
        };

        for role in estate.groups.ids() {
            let end = condition(estate, run.final_world(), role);
            if matches!(end, Condition::Works | Condition::Off)
                || is_reported(role)
                || !self.touches(&run, role)
            {
                continue;
            }
            let first = scenario.estate_version(run.initial_world().estate);
            let earlier = condition(first, run.initial_world(), role).into_defects();
            // What the run itself has broken depends on its random choices and unread facts, which are judged already.
            let is_news = |one: &Defect| {
                let is_older = earlier.iter().any(|old| discriminant(old) == discriminant(one));
                if is_older { !accepted.contains(&role) } else { !matches!(one, Defect::Offline(..)) }
            };

            if let Condition::Broken(defects) = end {
                for defect in defects.into_iter().filter(is_news) {
                    self.verdict = Verdict::No;
                    if !self.remaining_defects.contains(&defect) {
                        self.remaining_defects.push(defect);
                    }
                }
            } else if !accepted.contains(&role) {
                self.add_missing_evidence(MissingEvidence::UnexplainedFailure(role));
            }
        }
    }

    /// Returns whether a run names, moves or interrupts a role, or takes its owner node. Without steps, the question is
    /// about all roles.
    fn touches(&self, run: &CompletedRun<'_>, role: GroupId) -> bool {
        run.steps().is_empty()
            || run.steps().iter().any(|step| role_of(run.estate(), step.action.target().0) == Some(role))
            || leaves_owner_node(run, role)
            || self.effects.interrupted_roles.iter().any(|hit| hit.role == role)
    }
}

fn role_of(estate: &Estate, target: Object) -> Option<GroupId> {
    match target {
        Object::Group(role) => Some(role),
        Object::Resource(resource) => Some(estate.resources[resource].group),
        _ => None,
    }
}
