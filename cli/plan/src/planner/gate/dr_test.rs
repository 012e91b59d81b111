//! Checks what only a DR test needs: a way back, and all of its roles.

use callboard_sim::impact::SideEffect;
use callboard_sim::impact::readiness::{Objection, Readiness};
use callboard_validator::change::{Key, LiveCluster, Setting};

use super::SafetyGate;
use super::reasons::{HardPlanBlocker, PlanWarning};
use crate::planner::changed::States;
use crate::planner::differences::replicas::{availability_group_name, availability_groups};
use crate::planner::dr_test::DrTest;
use crate::planner::protection::Protection;
use crate::planner::rehearsal::Rehearsal;
use crate::planner::step::PlanStep;

impl SafetyGate {
    pub(in crate::planner) fn check_dr_test(
        &mut self,
        test: &DrTest,
        start: &LiveCluster,
        steps: &[PlanStep],
        rehearsal: &Rehearsal,
    ) {
        let (estate, world) = (start.estate(), start.simulation().world());
        if test.lacks_replicas() {
            self.settings_with_unknown_value.push(Setting::from_key("", Key::Replicas));
        }
        for one in &test.moves {
            if Readiness::of(estate, world, one.role, one.target)
                .objections
                .contains(&Objection::NewerVersion)
            {
                let role = estate.groups[one.role].name.clone();
                let node = estate.cluster.nodes[one.target].name.clone();
                self.hard_blockers.insert(0, HardPlanBlocker::NoFailback { role, node });
            }
        }
        // Other plans only pass through a replica. Here the applications are meant to work on it.
        let doubts = rehearsal.side_effects.iter().filter(|one| {
            one.until.is_some()
                && matches!(one.effect, SideEffect::NotCompared(_) | SideEffect::OtherDifferences(_))
        });
        self.warnings.extend(doubts.cloned().map(PlanWarning::SideEffect));
        self.check_remote_commits(start, steps);
    }

    fn check_remote_commits(&mut self, start: &LiveCluster, steps: &[PlanStep]) {
        let mut groups = Vec::new();
        let mut slow_steps = Vec::new();
        let states = States::after(steps);
        for group in availability_groups(start).filter(|group| !Protection::of(*group).is_lossless_remotely())
        {
            let name = availability_group_name(group);
            let slow = states
                .span(name, |then| then.is_some_and(|then| Protection::of(then).is_lossless_remotely()));
            if let Some((first, last)) = slow {
                groups.push(name.to_owned());
                slow_steps.extend([first + 1, last + 2]);
            }
        }
        if let Some((&step, &until)) = slow_steps.iter().min().zip(slow_steps.iter().max()) {
            self.warnings.push(PlanWarning::RemoteCommitsMeanwhile { step, until, groups });
        }
    }
}
