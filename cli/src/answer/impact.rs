//! Turns the assessment of a run into an answer: which roles go offline, for how long, and whether somebody
//! must act.

use std::collections::BTreeSet;

use callboard_sim::clients::{self, Answer as ClientAnswer};
use callboard_sim::impact::{self, Overload, RoleImpact};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::model::verb::Action;
use callboard_sim::run::Run;
use callboard_sim::ssis;
use callboard_sim::verdict::availability::GroupOutageCause;
use callboard_sim::verdict::{Assessment, ClusterStop, MissingEvidence, OfflineCause, RunEffects};
use callboard_sim::world::World;
use callboard_validator::finding::Finding;

use super::availability::{data_loss, notes, upgrade};
use super::wording::{self, format_node, format_resource, format_role};
use super::{actions, existing_problems, failure_causes, membership, risks, timeline, uncertainty};
use crate::json::answer::{AnswerV1, InterruptedRoleV1, TableV1};
use crate::json::reasons::VerdictReasonV1;
use crate::text::count_with_noun;
use crate::text::phrases::{
    display_duration, display_host, join_list, quote_argument, quoted_name, singular_or_plural, to_sentence,
};

const MAX_TABLE_ROWS: usize = 10;
/// Maximum number of outage causes, failed actions, client requests or overloads that an answer lists, per
/// kind.
const MAX_EFFECTS_PER_KIND: usize = 2;

/// A simulated run with its scenario, impact assessment and validation findings.
pub(super) struct AssessedRun<'a> {
    pub(super) path: &'a str,
    pub(super) scenario: &'a Scenario,
    /// The injected faults and actions, each with its start time.
    pub(super) injected_actions: Vec<(SimTime, &'a Action)>,
    pub(super) initial_state: &'a World,
    pub(super) run: &'a Run,
    pub(super) assessment: &'a Assessment,
    pub(super) findings: &'a [Finding],
}

impl AssessedRun<'_> {
    pub(super) fn estate(&self) -> &Estate {
        self.scenario.estate_version(self.run.last.estate)
    }

    pub(super) fn lost_nodes(&self) -> NodeSet {
        self.initial_state.working_members().difference(self.run.last.working_members())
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

    /// Returns true if a step after the first brings a role or resource online manually.
    pub(super) fn has_manual_recovery(&self) -> bool {
        self.injected_actions
            .iter()
            .skip(1)
            .any(|(_, action)| matches!(action, Action::OnlineGroup(_) | Action::OnlineResource(_)))
    }

    pub(super) fn build_answer(&self) -> AnswerV1 {
        let (estate, assessment) = (self.estate(), self.assessment);
        let run = &assessment.effects;
        let mut builder = AnswerBuilder {
            assessed_run: self,
            run_effects: run,
            role_impacts: &run.interrupted_roles,
            answer: AnswerV1::new(String::new()),
            consequence_phrases: Vec::new(),
        };
        // The order is worst first, because the first effect becomes part of the headline.
        builder.add_temporary_cluster_stop();
        let lead = uncertainty::multiple_outcomes_caveat(estate, assessment);
        let before_effects = builder.consequence_phrases.len() + usize::from(lead.is_some());
        builder.consequence_phrases.extend(lead);
        uncertainty::add_random_outcomes(&mut builder.answer, estate, assessment);
        builder.consequence_phrases.extend(data_loss::describe_data_losses(estate, &self.run.last, run));
        builder.add_offline_roles();
        builder.consequence_phrases.extend(data_loss::describe_pending_failovers(
            estate,
            &self.run.last,
            run,
        ));
        builder.add_misconfigured_services();
        builder.add_failed_actions();
        builder.add_lost_access();
        builder.consequence_phrases.extend(super::broken_chains::report_chain_changes(
            &mut builder.answer,
            self.path,
            estate,
            &run.regressed_call_chains,
        ));
        builder.consequence_phrases.extend(uncertainty::add_undetermined_results(self, &mut builder.answer));
        builder.add_interruptions();
        if builder.consequence_phrases.len() == before_effects
            && run.cluster_stop.is_none()
            && run.client_request_answers.is_empty()
        {
            builder.consequence_phrases.push("no role is interrupted".to_owned());
        }
        builder.add_no_data_loss_note();
        builder.add_offline_cluster_name();
        builder.add_failed_resource_starts();
        builder.add_node_overloads();
        builder.add_client_requests();
        builder.add_further_failure_risks();
        builder.add_rolling_upgrade();
        membership::add_split_brain_note(self, &mut builder.answer);
        membership::add_unsimulated_health_checks(self, &mut builder.answer);
        builder.add_address_change_warning();
        notes::add_failover_side_effects(&mut builder.answer, estate, run);
        builder.add_failbacks();
        builder.add_promises_and_packages();
        builder.add_role_table();
        uncertainty::add_missing_facts(&mut builder.answer, estate, assessment);
        builder.add_assumptions();
        builder.finish()
    }
}

/// A builder for the short summary (verdict, explanation and advice) of one simulated run.
struct AnswerBuilder<'a> {
    assessed_run: &'a AssessedRun<'a>,
    run_effects: &'a RunEffects,
    role_impacts: &'a [RoleImpact],
    answer: AnswerV1,
    /// The consequences of the run as clauses, worst first. They become the first sentences of the answer.
    consequence_phrases: Vec<String>,
}

impl AnswerBuilder<'_> {
    /// Names a role. If only some of its resources are interrupted, names those too.
    fn role_label(&self, hit: &RoleImpact) -> String {
        let estate = self.assessed_run.estate();
        let role = format_role(estate, hit.role);
        if hit.is_whole {
            role
        } else {
            format!(
                "{} in {role}",
                join_list(
                    hit.resources.iter().map(|resource_id| format_resource(estate, *resource_id)),
                    "and"
                )
            )
        }
    }

    /// Returns the grammatical subject for these roles, and a count for choosing singular or plural.
    fn sentence_subject(&self, hits: &[&RoleImpact]) -> (String, usize) {
        let names = join_list(hits.iter().map(|hit| self.role_label(hit)), "and");
        match hits {
            [one] if !one.is_whole => (names, one.resources.len()),
            [RoleImpact { role, resources, .. }]
                if !resources.iter().any(|resource_id| {
                    self.assessed_run.estate().resources[*resource_id]
                        .name
                        .contains(&self.assessed_run.estate().groups[*role].name)
                }) =>
            {
                (
                    format!(
                        "role {names} ({})",
                        join_list(
                            resources
                                .iter()
                                .map(|resource_id| format_resource(self.assessed_run.estate(), *resource_id)),
                            "and"
                        )
                    ),
                    1,
                )
            }
            _ if hits.iter().all(|hit| hit.is_whole) => {
                (format!("{} {names}", singular_or_plural(hits.len(), "role", "roles")), hits.len())
            }
            _ => (names, hits.len()),
        }
    }

    /// Returns the time at which the cluster's own retry restores a role that is offline at the end of the
    /// run.
    fn recovery_time(&self, hit: &RoleImpact) -> Option<Millis> {
        let lost = self.run_effects.roles_left_offline.iter().find(|lost| lost.impact.role == hit.role)?;
        lost.recovers_at.map(|at| Millis(at.0))
    }

    fn owner_name(&self, hit: &RoleImpact) -> String {
        format_node(self.assessed_run.estate(), self.assessed_run.run.last.groups[hit.role].owner)
    }

    fn add_temporary_cluster_stop(&mut self) {
        let Some(ClusterStop::DownUntil(at)) = self.run_effects.cluster_stop else { return };
        let assessment = self.assessed_run.assessment;
        let is_certain =
            !assessment.effects.lasting_consequences.by_coin_toss && !assessment.is_harm_uncertain;
        self.consequence_phrases.push(format!(
            "the whole cluster {} for lack of quorum, and runs again {} after the start",
            if is_certain { "stops" } else { "can stop" },
            display_duration(Millis(at.0))
        ));
    }

    fn add_offline_roles(&mut self) {
        let lost = |is_back: bool| -> Vec<&RoleImpact> {
            self.run_effects
                .roles_left_offline
                .iter()
                .filter(|lost| lost.recovers_at.is_some() == is_back)
                .map(|lost| &lost.impact)
                .collect()
        };
        let (later, permanent) = (lost(true), lost(false));
        let stops = self.run_effects.cluster_stop == Some(ClusterStop::StillDownAtEnd);
        if self.assessed_run.run.given_up {
            self.consequence_phrases
                .push("the cluster keeps changing state and never becomes stable".to_owned());
        }
        if !permanent.is_empty() {
            let (subject, count) = self.sentence_subject(&permanent);
            let cluster = if stops { "the whole cluster stops: " } else { "" };
            self.consequence_phrases.push(format!(
                "{cluster}{subject} {} offline until somebody acts",
                singular_or_plural(count, "stays", "stay")
            ));
        } else if stops {
            self.consequence_phrases.push("the whole cluster stops".to_owned());
        }
        if let Some(latest) = later.iter().filter_map(|hit| self.recovery_time(hit)).max() {
            let (subject, count) = self.sentence_subject(&later);
            self.consequence_phrases.push(format!(
                "{subject} {} offline until the cluster brings {} back, {} after the start",
                singular_or_plural(count, "stays", "stay"),
                singular_or_plural(count, "it", "them"),
                display_duration(latest)
            ));
        }
        let (estate, lost_nodes) = (self.assessed_run.estate(), self.assessed_run.lost_nodes());
        for lost in self.run_effects.roles_left_offline.iter().take(MAX_EFFECTS_PER_KIND) {
            let Some(cause) = &lost.cause else { continue };
            let (why, to_do) =
                failure_causes::explain_offline_role(estate, lost.impact.role, cause, lost_nodes);
            let reason = format!("reason: {why}");
            // The advice for an availability group already mentions the lost quorum.
            let is_reported = matches!(
                cause,
                OfflineCause::AvailabilityGroupDown(outage)
                    if outage.cause == GroupOutageCause::NoQuorum
            );
            if !is_reported && self.consequence_phrases.last() != Some(&reason) {
                self.consequence_phrases.push(reason);
            }
            self.answer.to_do.push(to_do);
        }
    }

    fn add_misconfigured_services(&mut self) {
        let estate = self.assessed_run.estate();
        for (service, (on, effective)) in &self.run_effects.lasting_consequences.wrong_starts {
            self.consequence_phrases
                .push(wording::describe_misconfigured_start(estate, *service, *on, *effective));
        }
        if self.run_effects.has_wrong_configuration() {
            self.answer.to_do.push(format!(
                "Correct the configuration first; the cluster will show no error. Start with: callboard \
                 validate {}",
                quote_argument(self.assessed_run.path)
            ));
        }
        let is_stale = |service| {
            ssis::is_loaded_config_stale(estate, &self.assessed_run.run.last, service) == Some(true)
        };
        for intended in estate.intended.iter().filter(|ssis_service| is_stale(ssis_service.resource)) {
            self.answer.sentences.push(format!(
                "{} would load a different configuration at its next restart.",
                format_resource(estate, intended.resource)
            ));
        }
    }

    fn add_failed_actions(&mut self) {
        let mut orders: Vec<_> = self
            .run_effects
            .failed_commands
            .iter()
            .map(|order| failure_causes::explain_failed_action(self.assessed_run.estate(), order))
            .collect();
        orders.dedup();
        for (clause, to_do) in orders.into_iter().take(MAX_EFFECTS_PER_KIND) {
            self.consequence_phrases.push(clause);
            self.answer.to_do.extend(to_do);
        }
    }

    fn describe_client_verdict(&self, reply: &ClientAnswer) -> String {
        let estate = self.assessed_run.estate();
        let (client, request) = (
            display_host(&estate.clients[reply.client].name),
            actions::describe_request(estate, reply.request),
        );
        match reply.verdict {
            clients::RequestVerdict::Allowed => format!("client {client} can {request}"),
            clients::RequestVerdict::Unknown => {
                format!("it is unknown whether client {client} can {request}")
            }
            verdict => {
                format!("client {client} can't {request} ({})", wording::describe_refusal(verdict.name()))
            }
        }
    }

    /// Reports the clients that lose access although every resource is online.
    fn add_lost_access(&mut self) {
        if !self.run_effects.new_client_refusals.is_empty() {
            let clients = join_list(
                self.run_effects.new_client_refusals.iter().map(|reply| self.describe_client_verdict(reply)),
                "and",
            );
            self.consequence_phrases.push(format!("afterwards {clients}"));
            self.answer
                .to_do
                .push("To see what would give the client access, run `callboard hop`.".to_owned());
        }
    }

    fn add_interruptions(&mut self) {
        let recovered: Vec<&RoleImpact> =
            self.role_impacts.iter().filter(|hit| hit.offline.is_some()).collect();
        let Some(longest) = recovered.first().and_then(|hit| hit.offline).map(display_duration) else {
            return;
        };
        let other = if recovered.len() < self.role_impacts.len() { " other" } else { "" };
        let mut effect = match (recovered.as_slice(), self.sentence_subject(&recovered)) {
            ([one], (subject, count)) => format!(
                "{subject} {} offline for {longest} and then {} on {}",
                singular_or_plural(count, "is", "are"),
                singular_or_plural(count, "runs", "run"),
                self.owner_name(one)
            ),
            _ => format!(
                "{}{other} roles are offline for up to {longest} and come back{}",
                recovered.len(),
                if self.assessed_run.has_manual_recovery() { "" } else { " by themselves" }
            ),
        };
        let estate = self.assessed_run.estate();
        let hit: BTreeSet<_> = self.role_impacts.iter().map(|hit| hit.role).collect();
        let runs = |group: &_| {
            impact::services(estate, *group)
                .iter()
                .any(|one| self.assessed_run.run.last.serving(estate, *one))
        };
        match estate.groups.ids().filter(|group| !hit.contains(group)).filter(runs).collect::<Vec<_>>()[..] {
            [] => {}
            [one] => effect += &format!(". Role {} stays online", format_role(estate, one)),
            ref several => effect += &format!(". {} roles stay online", several.len()),
        }
        self.consequence_phrases.push(effect);
    }

    fn add_no_data_loss_note(&mut self) {
        let Some(kept) = data_loss::no_loss_sentence(self.assessed_run.estate(), self.run_effects) else {
            return;
        };
        match self
            .consequence_phrases
            .last_mut()
            .filter(|_| self.run_effects.availability_group_effects.rolling_upgrade.is_some())
        {
            Some(last) => *last += &format!(". {kept}"),
            None => self.consequence_phrases.push(kept),
        }
    }

    /// Adds the manual steps of a rolling upgrade, unless the simulated upgrade failed.
    fn add_rolling_upgrade(&mut self) {
        if let Some(upgrade) = self
            .run_effects
            .availability_group_effects
            .rolling_upgrade
            .as_ref()
            .filter(|_| self.run_effects.failed_commands.is_empty())
        {
            upgrade::add_upgrade_steps(&mut self.answer, self.assessed_run.estate(), upgrade);
        }
    }

    fn add_offline_cluster_name(&mut self) {
        let Some(cluster_name) =
            self.run_effects.offline_cluster_name.map(|one| format_resource(self.assessed_run.estate(), one))
        else {
            return;
        };
        let clause = format!("the cluster can't be reached by its name: {cluster_name} is offline");
        match self.consequence_phrases.last_mut().filter(|_| self.role_impacts.is_empty()) {
            Some(last) => *last += &format!(", but {clause}"),
            None => self.consequence_phrases.push(clause),
        }
        self.answer
            .to_do
            .push(format!("Connect to a node to manage the cluster, and bring {cluster_name} online."));
    }

    fn add_failed_resource_starts(&mut self) {
        // If an action failed, its sentence already reports the same failure.
        let attempts =
            self.run_effects.failed_starts.iter().filter(|_| self.run_effects.failed_commands.is_empty());
        for failure in attempts.take(MAX_EFFECTS_PER_KIND) {
            self.answer.sentences.push(format!(
                "On the way, {}.",
                failure_causes::describe_resource_failure(self.assessed_run.estate(), failure)
            ));
        }
    }

    fn add_node_overloads(&mut self) {
        let estate = self.assessed_run.estate();
        let load = |overload: &Overload| {
            format!(
                "{} {} {} {}, and its capacity is {}",
                join_list(
                    overload.resources.iter().map(|resource_id| format_resource(estate, *resource_id)),
                    "and"
                ),
                singular_or_plural(overload.resources.len(), "needs", "need"),
                overload.load,
                overload.unit,
                overload.capacity
            )
        };
        let certain = self
            .run_effects
            .lasting_consequences
            .overloads
            .iter()
            .map(|(_, overload)| (overload, "is overloaded"));
        let possible = self.assessed_run.assessment.possible_overloads.iter().take(1);
        let possible = possible.map(|overload| (overload, "is overloaded if Windows picks it at random"));
        for (overload, is) in certain.chain(possible).take(MAX_EFFECTS_PER_KIND) {
            self.answer.sentences.push(format!(
                "{} {is}: {}.",
                format_node(estate, overload.node),
                load(overload)
            ));
        }
    }

    fn add_client_requests(&mut self) {
        let clauses: Vec<String> = self
            .run_effects
            .client_request_answers
            .iter()
            .take(MAX_EFFECTS_PER_KIND)
            .map(|reply| self.describe_client_verdict(reply))
            .collect();
        self.consequence_phrases.extend(clauses);
    }

    fn add_further_failure_risks(&mut self) {
        let (estate, found) = (self.assessed_run.estate(), &self.run_effects.lasting_consequences.risks);
        let needs_repair = |(_, action): &(_, &Action)| {
            !matches!(FaultClass::of(action), None | Some(FaultClass::Resources | FaultClass::Services))
        };
        let until = if self.assessed_run.injected_actions.iter().any(needs_repair) {
            "Until that is repaired"
        } else {
            "Afterwards"
        };
        self.answer.risks = found.iter().map(|risk| risks::risk_to_json(estate, risk)).collect();
        // Risks go after the sentence about the unlucky random outcome, which belongs with the effects.
        let at = 1 + usize::from(
            self.assessed_run
                .assessment
                .deciding_random_choice
                .as_ref()
                .is_some_and(|one| one.harmful_outcome_effects.is_some()),
        );
        let at = at.min(self.answer.sentences.len());
        let upgrade_risks = self
            .run_effects
            .availability_group_effects
            .rolling_upgrade
            .as_ref()
            .map(|one| upgrade::risks_beyond_manual_failover(estate, one, found));
        self.answer
            .sentences
            .splice(at..at, risks::describe_risks(estate, upgrade_risks.as_ref().unwrap_or(found), until));
    }

    /// Warns that clients may be slow to find a network name whose address changed.
    ///
    /// Source: Microsoft, "Configure a listener for an Always On availability group".
    fn add_address_change_warning(&mut self) {
        let is_listener = |name: &_| {
            self.run_effects
                .availability_group_effects
                .changed_listeners
                .iter()
                .any(|listener| listener.latest_registration.listener.resource == *name)
        };
        let moved: Vec<_> = self
            .run_effects
            .names_with_new_address
            .iter()
            .copied()
            .filter(|name| !is_listener(name))
            .collect();
        let is_unregistered = self
            .run_effects
            .missing_evidence
            .iter()
            .any(|missing| matches!(missing, MissingEvidence::AddressNotRegisteredInDns(_)));
        if !moved.is_empty() && !is_unregistered {
            self.answer.sentences.push(format!(
                "{} {} another address. Clients find it at once only with RegisterAllProvidersIP 1 and \
                 MultiSubnetFailover=True.",
                join_list(
                    moved.iter().map(|name_id| format_resource(self.assessed_run.estate(), *name_id)),
                    "and"
                ),
                singular_or_plural(moved.len(), "gets", "each get")
            ));
        }
    }

    fn add_failbacks(&mut self) {
        if !self.run_effects.pending_failbacks.is_empty() {
            self.answer.sentences.push(format!(
                "In the next failback window the cluster moves {} back, with another outage.",
                join_list(
                    self.run_effects
                        .pending_failbacks
                        .iter()
                        .map(|role_id| format_role(self.assessed_run.estate(), *role_id)),
                    "and"
                )
            ));
        }
    }

    fn add_promises_and_packages(&mut self) {
        let (estate, run) = (self.assessed_run.estate(), self.assessed_run.run);
        let stated = &self.assessed_run.scenario.estate;
        let lists = [
            (&self.run_effects.lasting_consequences.broken_promise_indexes, ""),
            (&self.assessed_run.assessment.promises_at_risk, " after another random choice"),
        ];
        for (broken, when) in lists.into_iter().filter(|(broken, _)| !broken.is_empty()) {
            let promises: Vec<String> =
                broken.iter().map(|one| wording::describe_promise(stated, &stated.promises[*one])).collect();
            let noun = singular_or_plural(promises.len(), "promise", "promises");
            self.answer.sentences.push(format!("Broken {noun}{when}: {}.", promises.join("; ")));
        }
        let packages: BTreeSet<String> = run
            .interrupted_packages()
            .map(|(_, package, _)| quoted_name(&estate.packages[package]))
            .collect();
        if !packages.is_empty() {
            self.answer.sentences.push(format!(
                "Running packages are aborted, and nothing restarts them: {}.",
                join_list(packages, "and")
            ));
        }
        let ended: BTreeSet<_> =
            run.outages.iter().filter(|outage| outage.to.is_none()).map(|outage| outage.resource).collect();
        existing_problems::add_service_problems(&mut self.answer, estate, &run.last, &|one| {
            !ended.contains(&one) && !self.run_effects.lasting_consequences.wrong_starts.contains_key(&one)
        });
    }

    fn add_role_table(&mut self) {
        let (estate, world) = (self.assessed_run.estate(), &self.assessed_run.run.last);
        let data = |hit: &RoleImpact| InterruptedRoleV1 {
            role: estate.groups[hit.role].name.clone(),
            resources: hit
                .resources
                .iter()
                .map(|resource_id| estate.resources[*resource_id].name.clone())
                .collect(),
            offline_ms: hit.offline.map(|time| time.0),
            needs_person: hit.offline.is_none() && self.recovery_time(hit).is_none(),
            node: estate.cluster.nodes[world.groups[hit.role].owner].name.clone(),
        };
        let row = |hit: &RoleImpact| {
            let from = format_node(estate, self.assessed_run.initial_state.groups[hit.role].owner);
            let (offline, afterwards) = match (hit.offline, self.recovery_time(hit)) {
                (Some(time), _) if hit.outages > 1 => (
                    format!("{} in {}", display_duration(time), count_with_noun(hit.outages, "outage")),
                    self.owner_name(hit),
                ),
                (Some(time), _) => (display_duration(time), self.owner_name(hit)),
                (None, Some(at)) => (format!("until {}", display_duration(at)), "offline".to_owned()),
                (None, None) => ("until somebody acts".to_owned(), "offline".to_owned()),
            };
            vec![self.role_label(hit), offline, from, afterwards]
        };
        let timeline = (self.role_impacts.len() <= 1)
            .then(|| timeline::timeline_rows(self.assessed_run, self.role_impacts))
            .filter(|rows| (2..=MAX_TABLE_ROWS).contains(&rows.len()));
        let table = match timeline {
            Some(rows) => TableV1::of(&[], rows, MAX_TABLE_ROWS),
            None => TableV1::of(
                &["ROLE", "OFFLINE", "BEFORE", "AFTER"],
                self.role_impacts.iter().map(row).collect(),
                MAX_TABLE_ROWS,
            ),
        };
        (self.answer.roles, self.answer.table) = (self.role_impacts.iter().map(data).collect(), table);
    }

    fn add_assumptions(&mut self) {
        let estate = self.assessed_run.estate();
        self.answer.assumed = (self.assessed_run.assessment.assumptions.iter())
            .map(|one| wording::format_assumption(estate, *one))
            .chain(wording::describe_assumed_times(estate, self.assessed_run.run))
            .collect();
        if self
            .assessed_run
            .injected_actions
            .iter()
            .any(|(_, action)| matches!(action, Action::NodeReboot(_)))
        {
            self.answer.unknown.push(format!(
                "how long updates{} take; here a restart takes {}",
                if estate.replicas.is_empty() { "" } else { " and catching up" },
                display_duration(estate.cluster.node_boot.nominal())
            ));
        }
        self.answer.unknown.dedup();
        self.answer.to_do.dedup();
        self.answer.basis = wording::simulation_disclaimer(self.assessed_run.path);
    }

    fn finish(self) -> AnswerV1 {
        let AnswerBuilder { assessed_run: assessed, mut answer, consequence_phrases: effects, .. } = self;
        // The "if" clause omits the steps that callboard added for an upgrade, and client requests, which
        // change nothing.
        let supporting = assessed
            .assessment
            .effects
            .availability_group_effects
            .rolling_upgrade
            .iter()
            .flat_map(|one| &one.steps_around_patching);
        let is_asked = |(at, action): &(SimTime, &Action)| {
            supporting.clone().all(|step| (step.at, &step.action) != (*at, *action))
        };
        let steps = actions::merge_faults_with_repairs(
            &assessed.injected_actions.iter().copied().filter(is_asked).collect::<Vec<_>>(),
        );
        let causes: Vec<&Action> =
            steps.iter().filter(|action| !matches!(action, Action::Client { .. })).collect();
        let condition = if causes.is_empty() {
            "As the cluster is set up".to_owned()
        } else if let Some(lost) = assessed.simultaneous_node_losses() {
            format!("If {} lose power", wording::format_nodes(assessed.estate(), lost))
        } else {
            format!(
                "If {}{}",
                actions::describe_action_sequence(assessed.estate(), &causes),
                actions::describe_power_loss_timing(&assessed.injected_actions)
            )
        };
        let first =
            format!("{condition}, {}.", effects.first().map_or("no role is interrupted", String::as_str));
        answer
            .sentences
            .splice(..1, [first].into_iter().chain(effects.iter().skip(1).map(|effect| to_sentence(effect))));
        answer.verdict = Some(assessed.assessment.verdict.into());
        answer.reasons = VerdictReasonV1::from_assessment(assessed.estate(), assessed.assessment);
        answer
    }
}
