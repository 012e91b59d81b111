//! Words what happens while a temporary fault lasts: the roles that wait for its end, and a log that fills meanwhile.

use callboard_diagnosis::headroom::has_log_sizes;
use callboard_sim::impact::headroom::HeldLog;
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::verdict::{Verdict, WaitingRole};
use callboard_text::headroom::{name_absent, while_absent};
use callboard_text::phrases::{display_duration, rough_duration, singular_or_plural};

use super::{AssessedRun, MAX_EFFECTS_PER_KIND, side_effects};
use crate::answer::Answer;
use crate::answer::phrases::headroom;
use crate::answer::phrases::wording::{format_role, format_roles};
use crate::json::parts::LabelV1;

impl AssessedRun<'_> {
    /// Says for how long the roles that wait for the end of a fault are down.
    pub(super) fn describe_wait(&self) -> Option<String> {
        let waiting = &self.assessment.wait.as_ref()?.roles;
        let downtime = |one: &WaitingRole| {
            let hit = self.effects().interrupted_roles.iter().find(|hit| hit.role == one.role);
            hit.and_then(|hit| hit.downtime()).unwrap_or_default().max(one.time)
        };

        let roles = Vec::from_iter(waiting.iter().map(|one| one.role));
        let longest = rough_duration(waiting.iter().map(downtime).max()?);
        // A hung Agent does not take its SQL Server down.
        let part = self
            .effects()
            .interrupted_roles
            .iter()
            .find(|hit| roles == [hit.role] && !hit.is_whole && hit.resources.len() == 1);
        Some(format!(
            "{} {} down for {longest}",
            part.map_or_else(|| format_roles(self.estate(), &roles), |hit| self.role_label(hit)),
            singular_or_plural(roles.len(), "is", "are")
        ))
    }

    pub(super) fn add_wait(&self, answer: &mut Answer) {
        let Some(wait) = &self.assessment.wait else { return };
        let first = wait.roles[0];
        let clause =
            format!("{} comes back only because the fault ends", format_role(self.estate(), first.role));
        if first.is_too_long() {
            let limit = display_duration(first.limit);
            answer.state(LabelV1::Problem, [format!("{clause}, and waits longer than its limit of {limit}")]);
        } else {
            answer.state(LabelV1::Caution, [clause]);
        }

        let effects = &wait.unrepaired.effects;
        self.add_offline_causes(answer, effects);
        answer.state_first(
            MAX_EFFECTS_PER_KIND,
            LabelV1::Cause,
            side_effects::describe_not_working(self.estate(), effects),
        );
    }

    /// Warns of a log that fills during the run. Those that are still held `at_end` have their lines already.
    pub(super) fn add_filled_log(&self, answer: &mut Answer, at_end: &[HeldLog]) {
        if !has_log_sizes(self.estate()) || self.injected_actions.len() < 2 {
            return;
        }
        let steps =
            self.injected_actions.iter().map(|&(at, action)| ScriptStep { at, action: action.clone() });
        let Some(held) =
            HeldLog::filled_during(Scenario { script: steps.collect(), ..self.scenario.clone() })
        else {
            return;
        };
        let Some(room) = &held.headroom else { return };

        let joint = if self.assessment.verdict < Verdict::Unknown { ", but" } else { ";" };
        let time = room.describe_time(held.urgency().0);
        answer.extend_headline(&format!(
            "{joint} a log is full after {time}, before {} {} back",
            name_absent(&held),
            singular_or_plural(held.absent.len(), "is", "are")
        ));
        if at_end.iter().any(|lasting| lasting.absent == held.absent) {
            return;
        }
        answer.add_all(headroom::state(LabelV1::Warning, &while_absent(&held), &held));
        answer.add(headroom::advise(self.estate(), &self.run.last, &held, room));
    }
}
