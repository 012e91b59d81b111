//! Words what a yes must not hide.

use callboard_sim::verdict::Verdict;

use super::AssessedRun;
use crate::analysis::reservations::{EarlierFault, node_of_failed_agent};
use crate::answer::model::Answer;
use crate::answer::phrases::wording::{format_node, format_resources};
use crate::json::parts::LabelV1;
use crate::text::phrases::{quoted_name, singular_or_plural};

impl AssessedRun<'_> {
    /// Ends the first line of a yes with the gravest reservation.
    pub(super) fn add_reservations(&self, answer: &mut Answer) {
        let estate = self.estate();
        let agent_node = self
            .injected_actions
            .iter()
            .find_map(|(_, action)| node_of_failed_agent(estate, action))
            .map(|node| format_node(estate, node));
        let unwatched = agent_node.iter().map(|node| {
            format!(
                "the cluster does not watch SQL Server Agent on {node}; until it works again, \
                 no job runs there, not even a log backup"
            )
        });
        answer.state(LabelV1::Effect, unwatched);

        let jobs = agent_node.map(|node| format!("jobs stop on {node}"));
        if self.assessment.verdict < Verdict::Unknown
            && let Some(clause) = self.describe_earlier_fault().or(jobs)
        {
            answer.extend_headline(&format!("; however, {clause}"));
        }
    }

    fn describe_earlier_fault(&self) -> Option<String> {
        let estate = self.estate();
        let roles = Vec::from_iter(self.effects().interrupted_roles.iter().map(|hit| hit.role));
        Some(match EarlierFault::find(estate, &roles, self.initial_state, &self.run.last)? {
            EarlierFault::FullLog(log) => {
                format!("the log of {} is already full", quoted_name(&log.database))
            }
            EarlierFault::OfflineServices(offline) => {
                let verb = singular_or_plural(offline.len(), "is", "are");
                format!("{} {verb} offline before and after", format_resources(estate, &offline))
            }
        })
    }
}
