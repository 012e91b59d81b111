//! The first sentences about a run: what was asked, and its effects with the worst first.

use std::collections::BTreeSet;

use callboard_sim::clients::{Answer as ClientAnswer, RequestVerdict};
use callboard_sim::impact::{self, RoleImpact};
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::availability::GroupOutageCause;
use callboard_sim::verdict::{ClusterStop, OfflineCause};

use super::availability::{data_loss, side_effects};
use super::impact::{AssessedRun, MAX_EFFECTS_PER_KIND};
use super::wording::{self, format_resource, format_resources, format_role};
use super::{Answer, Priority, Urgency, Weight, actions, broken_chains, failure_causes, uncertainty};
use crate::analysis::recovery::Workaround;
use crate::json::advice::{AdviceKindV1, AdviceV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1};
use crate::text::phrases::{
    display_duration, display_host, join_list, quote_argument, singular_or_plural, to_sentence,
};

const NO_EFFECT: &str = "no role is interrupted";

/// The clauses about a run. Each is also shown as a line.
struct Clauses(Vec<String>);

impl Clauses {
    fn add(&mut self, answer: &mut Answer, label: LabelV1, clauses: impl IntoIterator<Item = String>) {
        for clause in clauses {
            answer.show(LineV1::new(label, &clause));
            self.0.push(clause);
        }
    }

    /// Adds clauses that have shorter lines of their own.
    fn add_shown(&mut self, clauses: impl IntoIterator<Item = String>) {
        self.0.extend(clauses);
    }
}

impl AssessedRun<'_> {
    /// Adds the headline, which has the worst effect, the other effects, and the advice on each.
    pub(super) fn add_effects(&self, answer: &mut Answer) {
        let (estate, effects) = (self.estate(), self.effects());
        let mut stop = Clauses(Vec::new());
        stop.add(answer, LabelV1::Problem, self.temporary_stop());
        let mut harms = Clauses(Vec::new());
        harms.add(answer, LabelV1::Data, data_loss::describe_data_losses(estate, &self.run.last, effects));
        harms.add(answer, LabelV1::Problem, self.offline_roles());
        harms.add_shown(self.offline_causes(answer));
        harms.add(
            answer,
            LabelV1::Data,
            data_loss::describe_pending_failovers(estate, &self.run.last, effects),
        );
        harms.add(answer, LabelV1::Problem, side_effects::describe_not_working(estate, effects));
        harms.add_shown(self.wrong_starts(answer));
        let failed = self.failed_actions(answer);
        harms.add(answer, LabelV1::Problem, failed);
        let lost = self.lost_access(answer);
        harms.add(answer, LabelV1::Problem, lost);
        let chains =
            broken_chains::report_chain_changes(answer, self.path, estate, &effects.regressed_call_chains);
        harms.add(answer, LabelV1::Problem, chains);
        let undetermined = uncertainty::add_undetermined_results(self, answer);
        harms.add(answer, LabelV1::Caution, undetermined);
        harms.add_shown(self.interruptions(answer));
        let replies = effects.client_request_answers.iter().take(MAX_EFFECTS_PER_KIND);
        if harms.0.is_empty() && effects.cluster_stop.is_none() && replies.len() == 0 {
            harms.add(answer, LabelV1::Outage, [NO_EFFECT.to_owned()]);
        }

        let caveat = uncertainty::multiple_outcomes_caveat(answer, estate, self.assessment);
        let mut clauses: Vec<String> = stop.0.into_iter().chain(caveat).chain(harms.0).collect();
        if let Some(kept) = data_loss::no_loss_sentence(estate, effects) {
            answer.show(LineV1::new(LabelV1::Data, &kept));
            // The steps of an upgrade need the room, so this gets no line of its own there.
            let is_upgrade = effects.availability_group_effects.rolling_upgrade.is_some();
            continue_with(&mut clauses, is_upgrade.then_some(". "), kept);
        }
        if let Some(name) = effects.offline_cluster_name.map(|name| format_resource(estate, name)) {
            let clause = format!("the cluster can't be reached by its name: {name} is offline");
            answer.show(LineV1::new(LabelV1::Problem, &clause));
            continue_with(&mut clauses, effects.interrupted_roles.is_empty().then_some(", but "), clause);
            answer.advise(format!("Connect to a node to manage the cluster, and bring {name} online."));
        }

        let mut clauses = Clauses(clauses);
        clauses.add(answer, LabelV1::Result, replies.map(|reply| self.describe_reply(reply)));
        let mut clauses = clauses.0.into_iter();
        let worst = clauses.next().unwrap_or_else(|| NO_EFFECT.to_owned());
        let condition = self.add_question(answer);
        answer.detail(Weight::Headline, [format!("{condition}, {worst}.")]);
        answer.detail(Weight::Effect, clauses.map(|clause| to_sentence(&clause)));
    }

    /// Sets line 1, and returns the question, as in "If N1 loses power". Both omit the steps that callboard added
    /// for an upgrade, and client requests, which change nothing.
    fn add_question(&self, answer: &mut Answer) -> String {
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
        answer.head(self.headline(&causes, event.as_deref()));
        event.map_or("As the cluster is set up".to_owned(), |event| format!("If {event}"))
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
        let Some(ClusterStop::DownUntil(at)) = self.effects().cluster_stop else { return None };
        let is_certain =
            !self.effects().lasting_consequences.by_coin_toss && !self.assessment.is_harm_uncertain;
        Some(format!(
            "the whole cluster {} for lack of quorum, and runs again {} after the start",
            if is_certain { "stops" } else { "can stop" },
            display_duration(Millis(at.0))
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
            clauses.push(format!("{cluster}{subject} {state} until somebody acts"));
        } else if stops {
            clauses.push("the whole cluster stops".to_owned());
        }
        if let Some(latest) = later.iter().filter_map(|hit| self.recovery_time(hit)).max() {
            let (subject, count) = self.subject(&later);
            clauses.push(format!(
                "{subject} {} offline until the cluster brings {} back, {} after the start",
                singular_or_plural(count, "stays", "stay"),
                singular_or_plural(count, "it", "them"),
                display_duration(latest)
            ));
        }
        clauses
    }

    fn offline_causes(&self, answer: &mut Answer) -> Vec<String> {
        let mut reasons = Vec::new();
        for lost in self.effects().roles_left_offline.iter().take(MAX_EFFECTS_PER_KIND) {
            let Some(cause) = &lost.cause else { continue };
            let why = failure_causes::describe_offline_cause(self.estate(), lost.impact.role, cause);
            // The headline already says that the whole cluster stops.
            let is_reported = matches!(
                cause,
                OfflineCause::AvailabilityGroupDown(outage) if outage.cause == GroupOutageCause::NoQuorum
            );
            answer.show(LineV1::new(LabelV1::Cause, &why));
            reasons.extend((!is_reported).then(|| format!("reason: {why}")));
            answer.offer(
                Urgency::Step,
                failure_causes::advice_on_cause(self.estate(), lost.impact.role, cause),
            );
        }
        reasons.dedup();
        reasons
    }

    fn wrong_starts(&self, answer: &mut Answer) -> Vec<String> {
        if self.effects().has_wrong_configuration() {
            let validate = CommandV1::callboard(format!("validate {}", quote_argument(self.path)));
            let text = format!(
                "Correct the configuration first, because the cluster shows no error. Start with: {}",
                validate.text
            );
            answer.layout.propose(
                Priority::Advice,
                LineV1::next("find the wrong setting").with_commands([validate.clone()]),
            );
            answer.layout.expect_commands([validate]);
            answer.offer(Urgency::Step, [AdviceV1 { kind: AdviceKindV1::Change, ..AdviceV1::other(text) }]);
        }
        let estate = self.estate();
        let mut clauses = Vec::new();
        for (service, (on, effective)) in &self.effects().lasting_consequences.wrong_starts {
            let problem = format!(
                "{} starts on {} with the wrong configuration, yet shows Online",
                format_resource(estate, *service),
                wording::format_node(estate, *on)
            );
            answer.show(LineV1::new(LabelV1::Problem, problem));
            answer.show(LineV1::new(LabelV1::Cause, wording::describe_wrong_configuration(*effective)));
            clauses.push(wording::describe_misconfigured_start(estate, *service, *on, *effective));
        }
        clauses
    }

    fn failed_actions(&self, answer: &mut Answer) -> Vec<String> {
        let mut clauses: Vec<String> = Vec::new();
        let mut remedies = Vec::new();
        for failed in &self.effects().failed_commands {
            let (clause, remedy) = failure_causes::explain_failed_action(self.estate(), failed);
            if clauses.len() < MAX_EFFECTS_PER_KIND && clauses.last() != Some(&clause) {
                clauses.push(clause);
                remedies.extend(remedy.map(|text| (text, Workaround::of(self.estate(), failed))));
            }
        }
        self.add_remedies(answer, remedies);
        clauses
    }

    fn describe_reply(&self, reply: &ClientAnswer) -> String {
        let client = display_host(&self.estate().clients[reply.client].name);
        let request = actions::describe_request(self.estate(), reply.request);
        match reply.verdict {
            RequestVerdict::Allowed => format!("client {client} can {request}"),
            RequestVerdict::Unknown => format!("it is unknown whether client {client} can {request}"),
            refusal => format!("client {client} can't {request} ({})", wording::describe_refusal(refusal)),
        }
    }

    /// Reports the clients that lose access although every resource is online.
    fn lost_access(&self, answer: &mut Answer) -> Option<String> {
        let refusals = Some(&self.effects().new_client_refusals).filter(|all| !all.is_empty())?;
        answer.advise("To see what would give the client access, run `callboard hop`.");
        Some(format!("afterwards {}", join_list(refusals.iter().map(|one| self.describe_reply(one)), "and")))
    }

    /// Describes the roles that come back, and those that never went.
    fn interruptions(&self, answer: &mut Answer) -> Option<String> {
        let (estate, hits) = (self.estate(), &self.effects().interrupted_roles);
        let recovered: Vec<&RoleImpact> = hits.iter().filter(|hit| hit.offline.is_some()).collect();
        let longest = self.outage_length(recovered.first()?)?;
        let is_open_ended = recovered.iter().any(|hit| self.upgrades_databases(hit));
        let back = match (recovered.as_slice(), self.subject(&recovered)) {
            ([one], (subject, count)) => format!(
                "{subject} {} offline for {longest} and then {} on {}",
                singular_or_plural(count, "is", "are"),
                singular_or_plural(count, "runs", "run"),
                self.owner_name(one)
            ),
            _ => format!(
                "{}{} roles are offline for {} and come back{}",
                recovered.len(),
                if recovered.len() < hits.len() { " other" } else { "" },
                if is_open_ended { "no fixed time".to_owned() } else { format!("up to {longest}") },
                if self.has_manual_recovery() { "" } else { " by themselves" }
            ),
        };
        let hit: BTreeSet<_> = hits.iter().map(|hit| hit.role).collect();
        let runs =
            |role: &_| impact::services(estate, *role).iter().any(|one| self.run.last.serving(estate, *one));
        let spared: Vec<_> = estate.groups.ids().filter(|role| !hit.contains(role)).filter(runs).collect();
        self.show_outages(answer, &recovered, spared.len());
        Some(match spared[..] {
            [] => back,
            [one] => format!("{back}. Role {} stays online", format_role(estate, one)),
            _ => format!("{back}. {} roles stay online", spared.len()),
        })
    }
}

/// Adds a clause: on the line of the one before if `joint` links them, else on its own.
fn continue_with(clauses: &mut Vec<String>, joint: Option<&str>, clause: String) {
    match clauses.last_mut().zip(joint) {
        Some((before, joint)) => before.extend([joint, &clause]),
        None => clauses.push(clause),
    }
}
