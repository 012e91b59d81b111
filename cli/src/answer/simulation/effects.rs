//! The first statements about a run: what was asked, and its effects with the worst first.

use callboard_diagnosis::checkup::attribution::is_quorum_loss;
use callboard_diagnosis::recovery::Workaround;
use callboard_plan::advice::Proved;
use callboard_sim::impact::RoleImpact;
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::{ClusterStop, OfflineCause, RunEffects};
use callboard_text::phrases::{display_duration, join_list, quote_argument, singular_or_plural};

use super::harms::{describe_reply, describe_wrong_start};
use super::{AssessedRun, MAX_EFFECTS_PER_KIND, side_effects, uncertainty};
use crate::answer::phrases::wording::{self, format_resource, format_resources};
use crate::answer::phrases::{actions, data_loss, failure_causes, packages};
use crate::answer::{Answer, Headline, Priority, Statement, Subject, broken_chains};
use crate::json::parts::{CommandV1, LabelV1};

impl AssessedRun<'_> {
    /// Adds the headline, the effects, and the advice on each.
    pub(super) fn add_effects(&self, answer: &mut Answer) {
        let (estate, effects) = (self.estate(), self.effects());
        answer.head(self.first_line());
        self.add_lasting_split(answer);
        answer.state(LabelV1::Problem, self.temporary_stop());
        answer.state(LabelV1::Problem, self.offline_roles());
        self.add_offline_causes(answer, effects);
        self.add_wait(answer);
        let mut losses = data_loss::describe_data_losses(estate, &self.run.last, effects);
        let failovers = self.ways_out.relevant_failovers(estate, effects);
        losses.extend(data_loss::describe_pending_failovers(estate, &self.run.last, effects, &failovers));
        answer.state_first(MAX_EFFECTS_PER_KIND, LabelV1::Data, losses);
        answer.add_first(MAX_EFFECTS_PER_KIND + 1, side_effects::state_not_working(estate, effects));
        self.add_wrong_starts(answer);
        self.add_failed_actions(answer);
        self.add_lost_access(answer);
        broken_chains::report_chain_changes(answer, self.path, estate, &effects.regressed_call_chains);
        uncertainty::add_undetermined_results(self, answer);
        self.add_outages(answer);
        let replies = effects.client_request_answers.iter().map(|reply| describe_reply(self.estate(), reply));
        answer.state_first(MAX_EFFECTS_PER_KIND, LabelV1::Result, replies);
        let results = [LabelV1::Problem, LabelV1::Data, LabelV1::Caution, LabelV1::Outage, LabelV1::Result];
        if !results.into_iter().any(|label| answer.has_label(label)) {
            let other = if self.assessment.remaining_defects.is_empty() { "" } else { "other " };
            answer.add(Statement::new(LabelV1::Outage, format!("no {other}role is interrupted")));
        }
        answer.add_all(uncertainty::multiple_outcomes_caveat(estate, self.assessment));
        answer.state(LabelV1::Data, data_loss::describe_no_loss(estate, effects, &failovers));
        if let Some(name) = effects.offline_cluster_name.map(|name| format_resource(estate, name)) {
            answer.state(
                LabelV1::Problem,
                [format!("the cluster can't be reached by its name: {name} is offline")],
            );
            answer.add(Statement::to_do(format!(
                "connect to a node to manage the cluster, and bring {name} online"
            )));
        }
    }

    /// Words line 1. It omits the steps that callboard added for an upgrade, and client requests,
    /// which change nothing.
    pub(crate) fn first_line(&self) -> Headline {
        let upgrade = self.effects().availability_group_effects.rolling_upgrade.iter();
        let added = upgrade.flat_map(|upgrade| &upgrade.steps_around_patching);
        let is_asked = |step: &(SimTime, &Action)| added.clone().all(|one| (one.at, &one.action) != *step);
        let asked: Vec<_> = self.injected_actions.iter().copied().filter(is_asked).collect();
        let steps = actions::merge_faults_with_repairs(&asked);
        let causes: Vec<&Action> =
            steps.iter().filter(|action| !matches!(action, Action::Client { .. })).collect();
        let event = if causes.is_empty() {
            None
        } else if let Some(lost) = self.simultaneous_node_losses() {
            Some(format!("{} lose power", wording::format_nodes(self.estate(), lost)))
        } else {
            let timing = actions::describe_power_loss_timing(&self.injected_actions);
            Some(format!("{}{timing}", actions::describe_action_sequence(self.estate(), &causes)))
        };
        self.headline(&causes, event.as_deref())
    }

    /// Returns the lost nodes if the run only powers off several nodes at once, in a cluster with
    /// availability groups. There, losing them one by one could end differently.
    fn simultaneous_node_losses(&self) -> Option<NodeSet> {
        let lost = self.injected_actions.iter().map(|(at, action)| match action {
            Action::NodePowerOff(node) if *at == self.injected_actions[0].0 => Some(*node),
            _ => None,
        });
        lost.collect::<Option<NodeSet>>()
            .filter(|nodes| nodes.len() > 1 && !self.estate().replicas.is_empty())
    }

    /// Returns the grammatical subject for these roles, and a count for choosing singular or plural.
    fn subject(&self, hits: &[&RoleImpact]) -> (String, usize) {
        let estate = self.estate();
        let names = join_list(hits.iter().map(|hit| self.role_label(hit)), "and");
        let names_its_service = |hit: &RoleImpact| {
            hit.resources
                .iter()
                .any(|one| estate.resources[*one].name.contains(&estate.groups[hit.role].name))
        };
        match hits {
            [one] if !one.is_whole => (names, one.resources.len()),
            [one] if !names_its_service(one) => {
                (format!("role {names} ({})", format_resources(estate, &one.resources)), 1)
            }
            _ if hits.iter().all(|hit| hit.is_whole) => {
                (format!("{} {names}", singular_or_plural(hits.len(), "role", "roles")), hits.len())
            }
            _ => (names, hits.len()),
        }
    }

    fn temporary_stop(&self) -> Option<String> {
        let Some(ClusterStop::DownUntil(_)) = self.effects().cluster_stop else { return None };
        let is_certain =
            !self.effects().lasting_consequences.by_coin_toss && !self.assessment.is_harm_uncertain;
        let stops = &self.run.stops;
        let total =
            stops.iter().filter_map(|stop| stop.length()).fold(Millis::ZERO, |sum, length| sum + length);
        let count =
            if stops.len() > 1 { format!(" in total ({} stops)", stops.len()) } else { String::new() };

        Some(format!(
            "the whole cluster {} for lack of quorum, and is back after {}{count}",
            if is_certain { "stops" } else { "can stop" },
            display_duration(total)
        ))
    }

    fn offline_roles(&self) -> Vec<String> {
        let lost = |is_back: bool| -> Vec<&RoleImpact> {
            let all = self.effects().roles_left_offline.iter();
            all.filter(|lost| lost.recovers_at.is_some() == is_back).map(|lost| &lost.impact).collect()
        };
        let (later, permanent) = (lost(true), lost(false));
        let stops = self.effects().cluster_stop == Some(ClusterStop::StillDownAtEnd);
        let mut clauses = Vec::new();
        if self.run.given_up {
            clauses.push("the cluster keeps changing state and never becomes stable".to_owned());
        }
        if !permanent.is_empty() {
            let (subject, count) = self.subject(&permanent);
            let cluster = if stops { "the whole cluster stops: " } else { "" };
            let mut lost = self.effects().roles_left_offline.iter().filter(|lost| lost.recovers_at.is_none());
            let state = match lost.all(|lost| matches!(lost.cause, Some(OfflineCause::OutOfReach(_)))) {
                true => format!("{} Online, but not working,", singular_or_plural(count, "is", "are")),
                false => format!("{} offline", singular_or_plural(count, "stays", "stay")),
            };
            clauses.push(format!("{cluster}{subject} {state} until you act"));
        } else if stops {
            clauses.push("the whole cluster stops".to_owned());
        }
        if let Some(latest) = later.iter().filter_map(|hit| self.recovery_time(hit)).max() {
            let (subject, count) = self.subject(&later);
            clauses.push(format!(
                "{subject} {} offline until the cluster brings {} back after {}",
                singular_or_plural(count, "stays", "stay"),
                singular_or_plural(count, "it", "them"),
                display_duration(latest)
            ));
        }
        clauses
    }

    pub(super) fn add_offline_causes(&self, answer: &mut Answer, effects: &RunEffects) {
        let estate = self.estate();
        let mut causes = Vec::new();
        let mut advice = Vec::new();
        for lost in &effects.roles_left_offline {
            let Some(cause) = &lost.cause else { continue };
            let role = lost.impact.role;
            let subject = if is_quorum_loss(cause) {
                Subject::Quorum
            } else {
                Subject::Outage(estate.groups[role].name.clone())
            };
            let ordered = matches!(cause, OfflineCause::DerivedFromFinalState(_))
                .then(|| self.describe_offline_order(role));
            let why = ordered
                .flatten()
                .unwrap_or_else(|| failure_causes::describe_offline_cause(estate, role, cause));
            causes.push(vec![Statement::new(LabelV1::Cause, why).about(subject)]);
            advice.extend(failure_causes::advice_on_cause(estate, role, cause));
        }
        answer.add_first(MAX_EFFECTS_PER_KIND, causes);
        answer.add_all(advice.into_iter().take(MAX_EFFECTS_PER_KIND));
    }

    /// Says that the only step of the question took a role or one of its resources offline.
    fn describe_offline_order(&self, role: GroupId) -> Option<String> {
        let estate = self.estate();
        let name = match self.injected_actions[..] {
            [(_, Action::OfflineResource(one))] if estate.resources[*one].group == role => {
                format_resource(estate, *one)
            }
            [(_, Action::OfflineGroup(one))] if *one == role => wording::format_role(estate, role),
            _ => return None,
        };
        Some(format!("you took {name} offline, and whatever depends on it stops too"))
    }

    fn add_wrong_starts(&self, answer: &mut Answer) {
        let estate = self.estate();
        for (service, (on, effective)) in &self.effects().lasting_consequences.wrong_starts {
            let name = format_resource(estate, *service);
            let validate = CommandV1::callboard(format!("validate {}", quote_argument(self.path)));
            let statements = [
                Statement::new(LabelV1::Problem, describe_wrong_start(estate, *service, *on)),
                Statement::new(LabelV1::Cause, wording::describe_wrong_configuration(*effective)),
                Statement::new(
                    LabelV1::Try,
                    format!("correct the configuration of {name}; to find the wrong setting, run"),
                )
                .with_commands([validate])
                .claiming_next(Priority::Advice),
            ];
            let subject = Subject::Configuration(estate.resources[*service].name.clone());
            answer.add_all(statements.map(|statement| statement.about(subject.clone())));
        }
    }

    fn add_failed_actions(&self, answer: &mut Answer) {
        let mut failures: Vec<_> = self.effects().failed_commands.iter().collect();
        failures.dedup();
        let causes = self.effects().roles_left_offline.iter().filter_map(|lost| lost.cause.as_ref());
        let stated = Vec::from_iter(causes.take(MAX_EFFECTS_PER_KIND));
        let mut problems = Vec::new();
        let mut remedies = Vec::new();
        for failed in failures {
            let (clause, remedy) = failure_causes::explain_failed_action(self.estate(), failed);
            if problems.len() < MAX_EFFECTS_PER_KIND {
                remedies.extend(remedy.map(|advice| (advice, Workaround::of(self.estate(), failed))));
            }
            let brief = failure_causes::shorten_failed_action(self.estate(), failed, &stated);
            problems.push(vec![Statement::new(LabelV1::Problem, clause).briefly(brief)]);
        }
        answer.add_first(MAX_EFFECTS_PER_KIND, problems);
        let shown = Vec::from_iter(remedies.iter().filter_map(|(_, workaround)| *workaround));
        for (advice, workaround) in remedies {
            let proof = workaround.and_then(|one| Proved::by_workaround(self.ways_out, one, &shown));
            answer.add(if proof.is_some() { advice.with_proof(proof) } else { advice.not_simulated() });
        }
    }

    /// Reports the clients that lose access although every resource is online.
    fn add_lost_access(&self, answer: &mut Answer) {
        let refusals = &self.effects().new_client_refusals;
        if refusals.is_empty() {
            return;
        }
        let estate = self.estate();
        let mut replies = Vec::new();
        for reply in refusals.iter().map(|one| super::harms::describe_lost_access(estate, one)) {
            if !replies.contains(&reply) {
                replies.push(reply);
            }
        }
        answer.state(LabelV1::Problem, [format!("afterwards {}", join_list(replies, "and"))]);
        if let Some((client, unserved)) = refusals.iter().find_map(|one| Some((one.client, one.unserved?))) {
            let cause = Statement::new(LabelV1::Cause, packages::describe_why_unserved(estate, unserved));
            answer.add(cause.explaining(Some(Subject::of_unserved(estate, unserved))));
            return answer.add(packages::advise_on_unserved(estate, client, unserved));
        }
        let hop = CommandV1::callboard(format!("hop {}", quote_argument(self.path)));
        answer.add(Statement::to_do("see what would give the client access").with_commands([hop]));
    }
}
