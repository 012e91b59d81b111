//! The time until a log is full, at the end of a run or while it restarts a node.

use callboard_diagnosis::headroom::{after_each_loss, has_log_sizes};
use callboard_sim::impact::headroom::HeldLog;
use callboard_sim::model::ids::NodeSet;

use super::AssessedRun;
use crate::answer::Answer;
use crate::answer::phrases::headroom;
use crate::json::parts::LabelV1;

impl AssessedRun<'_> {
    pub(super) fn held_logs(&self) -> Vec<HeldLog> {
        if has_log_sizes(self.estate()) { HeldLog::now(self.estate(), &self.run.last) } else { Vec::new() }
    }

    pub(super) fn add_headroom(&self, answer: &mut Answer, at_end: &[HeldLog]) {
        if !has_log_sizes(self.estate()) {
            return;
        }
        let has_later_steps = self.injected_actions.windows(2).any(|pair| pair[0].0 < pair[1].0);
        headroom::add_to_run(answer, self.estate(), &self.run.last, at_end, has_later_steps);
        let estate = self.scenario.estate_version(self.initial_state.estate);
        let restarted = self.restarted_nodes().into_iter().map(NodeSet::of);
        if let Some(first) = after_each_loss(estate, self.initial_state, restarted).first()
            && at_end.iter().all(|held| first.urgency() < held.urgency())
        {
            answer.add_all(headroom::state_allowance(LabelV1::Note, first));
            headroom::add_unread(answer, estate);
        }
    }
}
