//! What a yes must not hide: a role that was already broken when the run interrupted it, and jobs that stop.

use callboard_sim::impact::headroom::FullLog;
use callboard_sim::impact::services;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::{Action, Fault, ServiceTarget};
use callboard_sim::model::service::{agent_service_name, is_agent_service};
use callboard_sim::verdict::Verdict;

use super::AssessedRun;
use crate::answer::model::Answer;
use crate::answer::phrases::wording::{format_node, format_resources};
use crate::json::parts::LabelV1;
use crate::text::phrases::{quoted_name, singular_or_plural};

impl AssessedRun<'_> {
    /// Ends the first line of a yes with the gravest reservation.
    pub(super) fn add_reservations(&self, answer: &mut Answer) {
        let agent_node = self.node_of_failed_agent();
        answer.state(LabelV1::Effect, agent_node.iter().map(|node| format!("the cluster does not watch SQL Server Agent on {node}; until it works again, no job runs there, not even a log backup")));

        let jobs = agent_node.map(|node| format!("jobs stop on {node}"));
        if self.assessment.verdict < Verdict::Unknown
            && let Some(clause) =
                self.describe_full_log().or_else(|| self.describe_offline_services()).or(jobs)
        {
            answer.extend_headline(&format!("; however, {clause}"));
        }
    }

    fn describe_full_log(&self) -> Option<String> {
        let estate = self.estate();
        let hits = self.effects().interrupted_roles.iter();
        let mut groups = hits.filter_map(|hit| estate.availability_group_in_role(hit.role));
        let full = groups.find_map(|group| {
            FullLog::find(&group.logs, &estate.replicas[group.initial_primary].health.disk_space).pop()
        })?;
        Some(format!("the log of {} is already full", quoted_name(&full.database)))
    }

    fn describe_offline_services(&self) -> Option<String> {
        let estate = self.estate();
        let all = self.effects().interrupted_roles.iter().flat_map(|hit| services(estate, hit.role));
        let offline =
            Vec::from_iter(all.filter(|one| {
                !self.initial_state.serving(estate, *one) && !self.run.last.serving(estate, *one)
            }));
        let verb = singular_or_plural(offline.len(), "is", "are");
        (!offline.is_empty())
            .then(|| format!("{} {verb} offline before and after", format_resources(estate, &offline)))
    }

    /// Names the node on which the run breaks an Agent that is no cluster resource.
    fn node_of_failed_agent(&self) -> Option<String> {
        let estate = self.estate();
        self.injected_actions.iter().find_map(|(_, action)| {
            let (Action::Fault(Fault::ServiceHang(ServiceTarget::Service(id)))
            | Action::ServiceKill(ServiceTarget::Service(id))) = action
            else {
                return None;
            };
            let service = &estate.services[*id];
            (is_agent_service(&service.name) && !is_clustered(estate, &service.name))
                .then(|| format_node(estate, service.node))
        })
    }
}

fn is_clustered(estate: &Estate, agent: &str) -> bool {
    estate.resources.iter().any(|one| {
        let ResourceKind::SqlServer { instance_name, .. } = &one.kind else { return false };
        agent_service_name(instance_name).eq_ignore_ascii_case(agent)
    })
}
