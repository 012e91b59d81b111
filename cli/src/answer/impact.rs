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
use callboard_sim::verdict::availability::GroupCause;
use callboard_sim::verdict::{Assessment, ClusterStop, Effects, MissingEvidence, OfflineCause};
use callboard_sim::world::World;
use callboard_validator::finding::Finding;

use super::availability::{data_loss, notes, upgrade};
use super::wording::{self, node, resource, role};
use super::{actions, existing_problems, failure_causes, membership, risks, timeline, uncertainty};
use crate::json::answer::{AnswerV1, RoleV1, TableV1};
use crate::json::reasons::ReasonV1;
use crate::text::phrases::{agree, argument, duration, host, list, name, sentence};
use crate::text::plural;

const MAX_ROWS: usize = 10;
/// Maximum reasons, orders, requests or overloads that are listed.
const MAX_LISTED: usize = 2;

/// A simulated run with everything that is needed to describe it.
pub(super) struct AssessedRun<'a> {
    pub(super) path: &'a str,
    pub(super) scenario: &'a Scenario,
    /// The injected faults and actions, each with its start time.
    pub(super) steps: Vec<(SimTime, &'a Action)>,
    pub(super) before: &'a World,
    pub(super) run: &'a Run,
    pub(super) assessment: &'a Assessment,
    pub(super) findings: &'a [Finding],
}

impl AssessedRun<'_> {
    pub(super) fn estate(&self) -> &Estate {
        self.scenario.in_force(self.run.last.estate)
    }

    pub(super) fn lost_nodes(&self) -> NodeSet {
        self.before.working_members().difference(self.run.last.working_members())
    }

    /// Returns the lost nodes if all steps are simultaneous node losses in a cluster with replicas, where
    /// timing changes the result.
    fn lost_at_once(&self) -> Option<NodeSet> {
        let lost = self.steps.iter().map(|(at, action)| match action {
            Action::NodePowerOff(node) if *at == self.steps[0].0 => Some(*node),
            _ => None,
        });
        lost.collect::<Option<NodeSet>>()
            .filter(|nodes| nodes.len() > 1 && !self.estate().replicas.is_empty())
    }

    /// Returns true if a step after the first brings a role or resource online manually.
    pub(super) fn has_manual_recovery(&self) -> bool {
        self.steps
            .iter()
            .skip(1)
            .any(|(_, action)| matches!(action, Action::OnlineGroup(_) | Action::OnlineResource(_)))
    }

    pub(super) fn answer(&self) -> AnswerV1 {
        let (estate, assessment) = (self.estate(), self.assessment);
        let run = &assessment.effects;
        let mut draft = AnswerBuilder {
            of: self,
            run,
            roles: &run.roles,
            answer: AnswerV1::new(String::new()),
            effects: Vec::new(),
        };
        // The order is worst first, because the first effect becomes part of the headline.
        draft.add_temporary_stop();
        let lead = uncertainty::opening_caveat(estate, assessment);
        let before_effects = draft.effects.len() + usize::from(lead.is_some());
        draft.effects.extend(lead);
        uncertainty::add_chance(&mut draft.answer, estate, assessment);
        draft.effects.extend(data_loss::losses(estate, &self.run.last, run));
        draft.add_lost_roles();
        draft.effects.extend(data_loss::pending_failovers(estate, &self.run.last, run));
        draft.add_wrong_configurations();
        draft.add_failed_orders();
        draft.add_lost_access();
        draft.effects.extend(super::broken_chains::effects(
            &mut draft.answer,
            self.path,
            estate,
            &run.chains,
        ));
        draft.effects.extend(uncertainty::add_missing_evidence(self, &mut draft.answer));
        draft.add_interruptions();
        if draft.effects.len() == before_effects && run.cluster_stop.is_none() && run.requests.is_empty() {
            draft.effects.push("no role is interrupted".to_owned());
        }
        draft.add_no_data_loss();
        draft.add_cluster_name();
        draft.add_failed_attempts();
        draft.add_overloads();
        draft.add_requests();
        draft.add_risks();
        draft.add_upgrade();
        membership::add_overlaps(self, &mut draft.answer);
        membership::add_unknown_checks(self, &mut draft.answer);
        draft.add_new_addresses();
        notes::add(&mut draft.answer, estate, run);
        draft.add_failbacks();
        draft.add_promises_and_packages();
        draft.add_table();
        uncertainty::add_unread(&mut draft.answer, estate, assessment);
        draft.add_limits();
        draft.finish()
    }
}

/// An answer under construction, with the effects that will become its first sentences.
struct AnswerBuilder<'a> {
    of: &'a AssessedRun<'a>,
    run: &'a Effects,
    roles: &'a [RoleImpact],
    answer: AnswerV1,
    /// The consequences of the run, as clauses.
    effects: Vec<String>,
}

impl AnswerBuilder<'_> {
    /// Names a role. If only some of its resources are interrupted, names those too.
    fn role_label(&self, hit: &RoleImpact) -> String {
        let estate = self.of.estate();
        let role = role(estate, hit.role);
        if hit.is_whole {
            role
        } else {
            format!("{} in {role}", list(hit.resources.iter().map(|one| resource(estate, *one)), "and"))
        }
    }

    /// Returns the grammatical subject for these roles, and a count for choosing singular or plural.
    fn sentence_subject(&self, hits: &[&RoleImpact]) -> (String, usize) {
        let names = list(hits.iter().map(|hit| self.role_label(hit)), "and");
        match hits {
            [one] if !one.is_whole => (names, one.resources.len()),
            [RoleImpact { role, resources, .. }]
                if !resources.iter().any(|one| {
                    self.of.estate().resources[*one].name.contains(&self.of.estate().groups[*role].name)
                }) =>
            {
                (
                    format!(
                        "role {names} ({})",
                        list(resources.iter().map(|one| resource(self.of.estate(), *one)), "and")
                    ),
                    1,
                )
            }
            _ if hits.iter().all(|hit| hit.is_whole) => {
                (format!("{} {names}", agree(hits.len(), "role", "roles")), hits.len())
            }
            _ => (names, hits.len()),
        }
    }

    /// Returns the time at which the cluster's own retry restores a role that is offline at the end of the
    /// run.
    fn back_at(&self, hit: &RoleImpact) -> Option<Millis> {
        let lost = self.run.lost.iter().find(|lost| lost.impact.role == hit.role)?;
        lost.back_at.map(|at| Millis(at.0))
    }

    fn owner_name(&self, hit: &RoleImpact) -> String {
        node(self.of.estate(), self.of.run.last.groups[hit.role].owner)
    }

    fn add_temporary_stop(&mut self) {
        let Some(ClusterStop::Until(at)) = self.run.cluster_stop else { return };
        let assessment = self.of.assessment;
        let is_certain = !assessment.effects.aftermath.by_coin_toss && !assessment.harm_is_uncertain;
        self.effects.push(format!(
            "the whole cluster {} for lack of quorum, and runs again {} after the start",
            if is_certain { "stops" } else { "can stop" },
            duration(Millis(at.0))
        ));
    }

    fn add_lost_roles(&mut self) {
        let lost = |is_back: bool| -> Vec<&RoleImpact> {
            self.run
                .lost
                .iter()
                .filter(|lost| lost.back_at.is_some() == is_back)
                .map(|lost| &lost.impact)
                .collect()
        };
        let (later, for_good) = (lost(true), lost(false));
        let stops = self.run.cluster_stop == Some(ClusterStop::Lasting);
        if self.of.run.given_up {
            self.effects.push("the cluster keeps changing state and never becomes stable".to_owned());
        }
        if !for_good.is_empty() {
            let (subject, count) = self.sentence_subject(&for_good);
            let cluster = if stops { "the whole cluster stops: " } else { "" };
            self.effects.push(format!(
                "{cluster}{subject} {} offline until somebody acts",
                agree(count, "stays", "stay")
            ));
        } else if stops {
            self.effects.push("the whole cluster stops".to_owned());
        }
        if let Some(latest) = later.iter().filter_map(|hit| self.back_at(hit)).max() {
            let (subject, count) = self.sentence_subject(&later);
            self.effects.push(format!(
                "{subject} {} offline until the cluster brings {} back, {} after the start",
                agree(count, "stays", "stay"),
                agree(count, "it", "them"),
                duration(latest)
            ));
        }
        let (estate, gone) = (self.of.estate(), self.of.lost_nodes());
        for lost in self.run.lost.iter().take(MAX_LISTED) {
            let Some(cause) = &lost.cause else { continue };
            let (why, to_do) = failure_causes::explain_offline_role(estate, lost.impact.role, cause, gone);
            let reason = format!("reason: {why}");
            // The advice for an availability group already mentions the lost quorum.
            let is_reported = matches!(
                cause,
                OfflineCause::AvailabilityGroup(outage)
                    if outage.cause == GroupCause::NoQuorum
            );
            if !is_reported && self.effects.last() != Some(&reason) {
                self.effects.push(reason);
            }
            self.answer.to_do.push(to_do);
        }
    }

    fn add_wrong_configurations(&mut self) {
        let estate = self.of.estate();
        for (service, (on, effective)) in &self.run.aftermath.wrong_starts {
            self.effects.push(wording::wrong_start(estate, *service, *on, *effective));
        }
        if self.run.is_wrong() {
            self.answer.to_do.push(format!(
                "Correct the configuration first; the cluster will show no error. Start with: callboard \
                 validate {}",
                argument(self.of.path)
            ));
        }
        let is_stale = |service| ssis::stale(estate, &self.of.run.last, service) == Some(true);
        for intended in estate.intended.iter().filter(|one| is_stale(one.resource)) {
            self.answer.sentences.push(format!(
                "{} would load a different configuration at its next restart.",
                resource(estate, intended.resource)
            ));
        }
    }

    fn add_failed_orders(&mut self) {
        let mut orders: Vec<_> = self
            .run
            .failed_orders
            .iter()
            .map(|one| failure_causes::explain_failed_action(self.of.estate(), one))
            .collect();
        orders.dedup();
        for (clause, to_do) in orders.into_iter().take(MAX_LISTED) {
            self.effects.push(clause);
            self.answer.to_do.extend(to_do);
        }
    }

    fn describe_reply(&self, reply: &ClientAnswer) -> String {
        let estate = self.of.estate();
        let (client, request) =
            (host(&estate.clients[reply.client].name), actions::describe_request(estate, reply.request));
        match reply.verdict {
            clients::RequestVerdict::Allowed => format!("client {client} can {request}"),
            clients::RequestVerdict::Unknown => {
                format!("it is unknown whether client {client} can {request}")
            }
            verdict => format!("client {client} can't {request} ({})", wording::refusal(verdict.name())),
        }
    }

    /// Reports the clients that lose access although every resource is online.
    fn add_lost_access(&mut self) {
        if !self.run.lost_access.is_empty() {
            let clients = list(self.run.lost_access.iter().map(|reply| self.describe_reply(reply)), "and");
            self.effects.push(format!("afterwards {clients}"));
            self.answer
                .to_do
                .push("To see what would give the client access, run `callboard hop`.".to_owned());
        }
    }

    fn add_interruptions(&mut self) {
        let back: Vec<&RoleImpact> = self.roles.iter().filter(|hit| hit.offline.is_some()).collect();
        let Some(longest) = back.first().and_then(|hit| hit.offline).map(duration) else { return };
        let other = if back.len() < self.roles.len() { " other" } else { "" };
        let mut effect = match (back.as_slice(), self.sentence_subject(&back)) {
            ([one], (subject, count)) => format!(
                "{subject} {} offline for {longest} and then {} on {}",
                agree(count, "is", "are"),
                agree(count, "runs", "run"),
                self.owner_name(one)
            ),
            _ => format!(
                "{}{other} roles are offline for up to {longest} and come back{}",
                back.len(),
                if self.of.has_manual_recovery() { "" } else { " by themselves" }
            ),
        };
        let estate = self.of.estate();
        let hit: BTreeSet<_> = self.roles.iter().map(|hit| hit.role).collect();
        let runs = |group: &_| {
            impact::services(estate, *group).iter().any(|one| self.of.run.last.serving(estate, *one))
        };
        match estate.groups.ids().filter(|group| !hit.contains(group)).filter(runs).collect::<Vec<_>>()[..] {
            [] => {}
            [one] => effect += &format!(". Role {} stays online", role(estate, one)),
            ref several => effect += &format!(". {} roles stay online", several.len()),
        }
        self.effects.push(effect);
    }

    fn add_no_data_loss(&mut self) {
        let Some(kept) = data_loss::no_loss_sentence(self.of.estate(), self.run) else { return };
        match self.effects.last_mut().filter(|_| self.run.availability.upgrade.is_some()) {
            Some(last) => *last += &format!(". {kept}"),
            None => self.effects.push(kept),
        }
    }

    /// Adds the manual steps of a rolling upgrade, unless the simulated upgrade failed.
    fn add_upgrade(&mut self) {
        if let Some(upgrade) =
            self.run.availability.upgrade.as_ref().filter(|_| self.run.failed_orders.is_empty())
        {
            upgrade::add_steps(&mut self.answer, self.of.estate(), upgrade);
        }
    }

    fn add_cluster_name(&mut self) {
        let Some(own) = self.run.offline_cluster_name.map(|one| resource(self.of.estate(), one)) else {
            return;
        };
        let clause = format!("the cluster can't be reached by its name: {own} is offline");
        match self.effects.last_mut().filter(|_| self.roles.is_empty()) {
            Some(last) => *last += &format!(", but {clause}"),
            None => self.effects.push(clause),
        }
        self.answer.to_do.push(format!("Connect to a node to manage the cluster, and bring {own} online."));
    }

    fn add_failed_attempts(&mut self) {
        // If an action failed, its sentence already reports the same failure.
        let attempts = self.run.failed_attempts.iter().filter(|_| self.run.failed_orders.is_empty());
        for failure in attempts.take(MAX_LISTED) {
            self.answer
                .sentences
                .push(format!("On the way, {}.", failure_causes::failure(self.of.estate(), failure)));
        }
    }

    fn add_overloads(&mut self) {
        let estate = self.of.estate();
        let load = |overload: &Overload| {
            format!(
                "{} {} {} {}, and its capacity is {}",
                list(overload.resources.iter().map(|one| resource(estate, *one)), "and"),
                agree(overload.resources.len(), "needs", "need"),
                overload.load,
                overload.unit,
                overload.capacity
            )
        };
        let certain = self.run.aftermath.overloads.iter().map(|(_, overload)| (overload, "is overloaded"));
        let possible = self.of.assessment.possible_overloads.iter().take(1);
        let possible = possible.map(|overload| (overload, "is overloaded if Windows picks it at random"));
        for (overload, is) in certain.chain(possible).take(MAX_LISTED) {
            self.answer.sentences.push(format!("{} {is}: {}.", node(estate, overload.node), load(overload)));
        }
    }

    fn add_requests(&mut self) {
        let clauses: Vec<String> =
            self.run.requests.iter().take(MAX_LISTED).map(|reply| self.describe_reply(reply)).collect();
        self.effects.extend(clauses);
    }

    fn add_risks(&mut self) {
        let (estate, found) = (self.of.estate(), &self.run.aftermath.risks);
        let needs_repair = |(_, action): &(_, &Action)| {
            !matches!(FaultClass::of(action), None | Some(FaultClass::Resources | FaultClass::Services))
        };
        let until =
            if self.of.steps.iter().any(needs_repair) { "Until that is repaired" } else { "Afterwards" };
        self.answer.risks = found.iter().map(|risk| risks::to_json(estate, risk)).collect();
        // Risks go after the sentence about the unlucky random outcome, which belongs with the effects.
        let at = 1 + usize::from(self.of.assessment.chance.as_ref().is_some_and(|one| one.worse.is_some()));
        let at = at.min(self.answer.sentences.len());
        let of_upgrade =
            self.run.availability.upgrade.as_ref().map(|one| upgrade::other_risks(estate, one, found));
        self.answer
            .sentences
            .splice(at..at, risks::sentences(estate, of_upgrade.as_ref().unwrap_or(found), until));
    }

    /// Warns that clients may be slow to find a network name whose address changed.
    ///
    /// Source: Microsoft, "Configure a listener for an Always On availability group".
    fn add_new_addresses(&mut self) {
        let is_listener =
            |name: &_| self.run.availability.listeners.iter().any(|one| one.last.listener.resource == *name);
        let moved: Vec<_> = self.run.readdressed.iter().copied().filter(|name| !is_listener(name)).collect();
        let is_unregistered =
            self.run.missing_evidence.iter().any(|one| matches!(one, MissingEvidence::Registration(_)));
        if !moved.is_empty() && !is_unregistered {
            self.answer.sentences.push(format!(
                "{} {} another address. Clients find it at once only with RegisterAllProvidersIP 1 and \
                 MultiSubnetFailover=True.",
                list(moved.iter().map(|one| resource(self.of.estate(), *one)), "and"),
                agree(moved.len(), "gets", "each get")
            ));
        }
    }

    fn add_failbacks(&mut self) {
        if !self.run.pending_failbacks.is_empty() {
            self.answer.sentences.push(format!(
                "In the next failback window the cluster moves {} back, with another outage.",
                list(self.run.pending_failbacks.iter().map(|one| role(self.of.estate(), *one)), "and")
            ));
        }
    }

    fn add_promises_and_packages(&mut self) {
        let (estate, run) = (self.of.estate(), self.of.run);
        let stated = &self.of.scenario.estate;
        let lists = [
            (&self.run.aftermath.broken, ""),
            (&self.of.assessment.promises_at_risk, " after another random choice"),
        ];
        for (broken, when) in lists.into_iter().filter(|(broken, _)| !broken.is_empty()) {
            let promises: Vec<String> =
                broken.iter().map(|one| wording::promise(stated, &stated.promises[*one])).collect();
            let noun = agree(promises.len(), "promise", "promises");
            self.answer.sentences.push(format!("Broken {noun}{when}: {}.", promises.join("; ")));
        }
        let packages: BTreeSet<String> =
            run.lost_work().map(|(_, package, _)| name(&estate.packages[package])).collect();
        if !packages.is_empty() {
            self.answer.sentences.push(format!(
                "Running packages are aborted, and nothing restarts them: {}.",
                list(packages, "and")
            ));
        }
        let ended: BTreeSet<_> =
            run.outages.iter().filter(|outage| outage.to.is_none()).map(|outage| outage.resource).collect();
        existing_problems::add_problems(&mut self.answer, estate, &run.last, &|one| {
            !ended.contains(&one) && !self.run.aftermath.wrong_starts.contains_key(&one)
        });
    }

    fn add_table(&mut self) {
        let (estate, world) = (self.of.estate(), &self.of.run.last);
        let data = |hit: &RoleImpact| RoleV1 {
            role: estate.groups[hit.role].name.clone(),
            resources: hit.resources.iter().map(|one| estate.resources[*one].name.clone()).collect(),
            offline_ms: hit.offline.map(|time| time.0),
            needs_person: hit.offline.is_none() && self.back_at(hit).is_none(),
            node: estate.cluster.nodes[world.groups[hit.role].owner].name.clone(),
        };
        let row = |hit: &RoleImpact| {
            let from = node(estate, self.of.before.groups[hit.role].owner);
            let (offline, afterwards) = match (hit.offline, self.back_at(hit)) {
                (Some(time), _) if hit.outages > 1 => {
                    (format!("{} in {}", duration(time), plural(hit.outages, "outage")), self.owner_name(hit))
                }
                (Some(time), _) => (duration(time), self.owner_name(hit)),
                (None, Some(at)) => (format!("until {}", duration(at)), "offline".to_owned()),
                (None, None) => ("until somebody acts".to_owned(), "offline".to_owned()),
            };
            vec![self.role_label(hit), offline, from, afterwards]
        };
        let timeline = (self.roles.len() <= 1)
            .then(|| timeline::rows(self.of, self.roles))
            .filter(|rows| (2..=MAX_ROWS).contains(&rows.len()));
        let table = match timeline {
            Some(rows) => TableV1::of(&[], rows, MAX_ROWS),
            None => TableV1::of(
                &["ROLE", "OFFLINE", "BEFORE", "AFTER"],
                self.roles.iter().map(row).collect(),
                MAX_ROWS,
            ),
        };
        (self.answer.roles, self.answer.table) = (self.roles.iter().map(data).collect(), table);
    }

    fn add_limits(&mut self) {
        let estate = self.of.estate();
        self.answer.assumed = (self.of.assessment.assumptions.iter())
            .map(|one| wording::assumption(estate, *one))
            .chain(wording::assumed_times(estate, self.of.run))
            .collect();
        if self.of.steps.iter().any(|(_, action)| matches!(action, Action::NodeReboot(_))) {
            self.answer.unknown.push(format!(
                "how long updates{} take; here a restart takes {}",
                if estate.replicas.is_empty() { "" } else { " and catching up" },
                duration(estate.cluster.node_boot.nominal())
            ));
        }
        self.answer.unknown.dedup();
        self.answer.to_do.dedup();
        self.answer.basis = wording::simulated_from(self.of.path);
    }

    fn finish(self) -> AnswerV1 {
        let AnswerBuilder { of, mut answer, effects, .. } = self;
        // The "if" clause omits the steps that callboard added for an upgrade, and client requests, which
        // change nothing.
        let supporting =
            of.assessment.effects.availability.upgrade.iter().flat_map(|one| &one.supporting_steps);
        let is_asked = |(at, action): &(SimTime, &Action)| {
            supporting.clone().all(|step| (step.at, &step.action) != (*at, *action))
        };
        let steps =
            actions::merge_interruptions(&of.steps.iter().copied().filter(is_asked).collect::<Vec<_>>());
        let causes: Vec<&Action> =
            steps.iter().filter(|action| !matches!(action, Action::Client { .. })).collect();
        let condition = if causes.is_empty() {
            "As the cluster is set up".to_owned()
        } else if let Some(lost) = of.lost_at_once() {
            format!("If {} lose power", wording::nodes(of.estate(), lost))
        } else {
            format!(
                "If {}{}",
                actions::describe_sequence(of.estate(), &causes),
                actions::timing_of_losses(&of.steps)
            )
        };
        let first =
            format!("{condition}, {}.", effects.first().map_or("no role is interrupted", String::as_str));
        answer
            .sentences
            .splice(..1, [first].into_iter().chain(effects.iter().skip(1).map(|effect| sentence(effect))));
        answer.verdict = Some(of.assessment.verdict.into());
        answer.reasons = ReasonV1::all(of.estate(), of.assessment);
        answer
    }
}
