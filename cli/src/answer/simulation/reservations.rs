//! Words what a yes must not hide.

use callboard_diagnosis::outages::{End, select_for_run};
use callboard_diagnosis::reservations::node_of_failed_agent;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::diagnosis::{Defect, Urgency};
use callboard_sim::verdict::{MissingEvidence, Verdict};

use super::AssessedRun;
use crate::answer::checkup::outages;
use crate::answer::model::Answer;
use crate::answer::phrases::wording::format_node;
use crate::json::parts::LabelV1;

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

        let stated = &self.scenario.estate;
        let end = End { estate, world: &self.run.last };
        let mut present = self.present_outages();
        // Whoever starts a role knows that it is offline.
        present.retain(|outage| !(self.starts_role_of(outage) && end.has_ended(stated, outage)));
        // An unexplained failure has a caution of its own.
        let is_unsaid = |outage: &&Defect| {
            let doubt = outage.role(stated).map(MissingEvidence::UnexplainedFailure);
            doubt.is_none_or(|one| !self.effects().missing_evidence.contains(&one))
        };
        let unsaid = Vec::from_iter(present.iter().copied().filter(is_unsaid));
        outages::add_assumed_recoveries(answer, stated, &unsaid, end);
        if self.assessment.verdict < Verdict::Unknown {
            answer.extend_headline(&match agent_node {
                Some(node) if present.is_empty() => format!("; however, jobs stop on {node}"),
                Some(_) | None => outages::for_headline(stated, &present),
            });
        }
    }

    fn starts_role_of(&self, outage: &Defect) -> bool {
        let estate = &self.scenario.estate;
        outage.urgency(estate) == Urgency::TakenOffline
            && self.injected_actions.iter().any(|(_, action)| match action {
                Action::OnlineGroup(role) => outage.role(estate) == Some(*role),
                Action::OnlineResource(one) => outage.role(estate) == Some(estate.resources[*one].group),
                _ => false,
            })
    }

    /// Lists the outages that there are before the run, in the roles that it acts on or interrupts.
    pub(crate) fn present_outages(&self) -> Vec<&Defect> {
        let actions = self.injected_actions.iter().map(|(_, action)| *action);
        select_for_run(&self.scenario.estate, self.defects, actions, self.effects())
    }
}
