//! Judges the present outages of a cluster for `gate` and `apply`.

use callboard_plan::outages::{self, Hold, Onset};
use callboard_plan::planner::position::Position;
use callboard_plan::stops::{StopCause, held_steps};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::find_defects;

use super::evidence::command_up_to;
use super::retest::RunState;
use super::stored::LoadedPlan;
use crate::answer::checkup::outages::{
    describe_assumed_recoveries, describe_briefly, describe_defects, for_headline,
};
use crate::answer::{Priority, Statement};
use crate::json::parts::LabelV1;

/// What the outages in an export mean for the remaining steps.
#[derive(Default)]
pub(super) struct OutageCheck {
    /// The reason to refuse.
    pub(super) refusal: Option<String>,
    /// The words that end line 1, if the plan may run.
    pub(super) reservation: String,
    /// The further lines, if the plan may run.
    pub(super) remarks: Vec<Statement>,
}

impl LoadedPlan {
    /// Returns the words that end line 1 where there is no fresh export.
    pub(super) fn describe_approved_outages(&self) -> String {
        let estate = self.rehearsed_plan.initial_cluster.estate();
        for_headline(estate, &outages::of_plan(&self.rehearsed_plan, estate, &find_defects(estate)))
    }

    pub(super) fn check_outages(&self, position: &Position<'_>, export: &Estate) -> OutageCheck {
        let plan = &self.rehearsed_plan;
        let defects = find_defects(export);
        let mut new = Vec::new();
        let mut old = Vec::new();
        for outage in outages::of_plan(plan, export, &defects) {
            match outages::onset(plan, position.cluster, export, outage) {
                Onset::AfterApproval => new.push(outage),
                Onset::BeforeApproval => old.push(outage),
                Onset::ByPlan => {}
            }
        }

        // The comparison with the plan's estate words the causes of the new ones.
        let mut check = OutageCheck {
            reservation: for_headline(export, &[&new[..], &old].concat()),
            ..OutageCheck::default()
        };
        for clause in describe_defects(export, &old) {
            check.remarks.push(Statement::new(LabelV1::Note, format!("still broken: {clause}")));
        }
        if !plan.is_fix && position.done < plan.steps.len() {
            let assumed = describe_assumed_recoveries(export, &old, outages::state_of(&plan.final_cluster));
            check.remarks.extend(assumed.into_iter().map(|clause| Statement::new(LabelV1::Assumed, clause)));
        }

        let holds = new.iter().filter(|_| self.run_state != RunState::Unguarded).filter_map(|outage| {
            Some((outages::hold(plan, &self.document, position.done, export, outage)?, *outage))
        });
        match holds.min_by_key(|(hold, _)| *hold) {
            Some((Hold::Now(step), outage)) => {
                let words = describe_briefly(export, outage);
                check.refusal =
                    Some(format!("step {step} would disrupt a role that has a new outage: {words}"));
            }
            Some((Hold::Later(step), _)) => {
                let held = held_steps(plan, &self.document, StopCause::Unproved);
                let advice = format!("finish the work that has begun, and end the outage before step {step}");
                let next = Statement::next(Priority::Proceed, advice);
                check.remarks.push(next.with_commands([command_up_to(step, &held)]));
            }
            None => {}
        }
        check
    }
}
