//! The answer to "what happens if": which roles are offline, for how long, whether they come back, and who must act.

use std::collections::BTreeSet;

use callboard_sim::clients::{self, Answer as ClientAnswer};
use callboard_sim::due::{self, Due};
use callboard_sim::event::Event;
use callboard_sim::impact::{self, Aftermath, Risk, RoleImpact};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::model::verb::Action;
use callboard_sim::quiescence::{self, Quiescence};
use callboard_sim::record::RecordKind;
use callboard_sim::run::Run;
use callboard_sim::ssis;
use callboard_sim::world::World;
use callboard_validator::finding::Finding;

use super::wording::{self, node, resource, role};
use super::{actions, addresses, flaws, membership, obstacles, risks, standing, timeline, unknown};
use crate::output::answer::{AnswerV1, RoleV1, TableV1, Verdict};
use crate::text::phrases::{agree, argument, duration, host, list, name, sentence};
use crate::text::plural;

const MOST_ROWS: usize = 10;
/// Of reasons, clients and promises so many are spelled out.
const MOST_TOLD: usize = 2;

/// A run, with all that is known about it.
pub(super) struct Simulated<'a> {
    pub(super) path: &'a str,
    pub(super) scenario: &'a Scenario,
    /// What was done, in order.
    pub(super) steps: Vec<(SimTime, &'a Action)>,
    pub(super) before: &'a World,
    pub(super) run: &'a Run,
    pub(super) aftermath: &'a Aftermath,
    pub(super) findings: &'a [Finding],
}

/// What `--fail-on` can ask about.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Harm {
    /// Clients can't use something at the end, or an order was not carried out.
    pub(crate) offline: bool,
    pub(crate) wrong: bool,
    pub(crate) at_risk: bool,
    pub(crate) unknown: bool,
    /// Even the harm that the run shows rests on an unknown fact.
    pub(super) is_open: bool,
}

impl Simulated<'_> {
    pub(super) fn estate(&self) -> &Estate {
        self.scenario.in_force(self.run.last.estate)
    }

    /// The nodes on which a role starts, other than the one that had it.
    pub(super) fn new_owners(&self, role: GroupId) -> impl Iterator<Item = NodeId> {
        self.aftermath
            .owners
            .get(&role)
            .into_iter()
            .flat_map(|owners| owners.iter())
            .filter(move |node| *node != self.before.groups[role].owner)
    }

    pub(super) fn is_unfinished(&self) -> bool {
        self.run.given_up || quiescence::of(&self.run.last) == Quiescence::UnderWay
    }

    /// Whether somebody brings something online after the first step.
    pub(super) fn is_helped(&self) -> bool {
        self.steps
            .iter()
            .skip(1)
            .any(|(_, action)| matches!(action, Action::OnlineGroup(_) | Action::OnlineResource(_)))
    }

    /// A role whose services are offline throughout does not "come back" when its disks and names do.
    fn is_idle(&self, hit: &RoleImpact) -> bool {
        impact::services(self.estate(), hit.role)
            .iter()
            .all(|one| !hit.resources.contains(one) && !self.run.last.serving(self.estate(), *one))
    }

    pub(super) fn answer(&self) -> (AnswerV1, Harm) {
        let mut roles = impact::roles(self.estate(), self.run);
        roles.retain(|hit| hit.offline.is_none() || !self.is_idle(hit));
        let mut draft = Draft {
            of: self,
            roles: &roles,
            answer: AnswerV1::new(String::new()),
            effects: Vec::new(),
            harm: Harm::default(),
        };
        // The worst first: the first effect completes the first sentence.
        if !unknown::lacks_votes(self.estate()) {
            draft.effects.extend(membership::coin_toss(self, &mut draft.answer, &mut draft.harm));
        } else if self.run.last.working_members().is_empty() {
            (draft.harm.is_open, draft.harm.unknown) = (true, true);
            draft.effects.push("it is unknown whether the cluster keeps quorum. What follows counts only the votes that the estate states".to_owned());
        }
        draft.add_lost_roles();
        draft.add_wrong_configurations();
        draft.add_refusals();
        draft.add_lost_access();
        draft.effects.extend(flaws::after_moves(self, &mut draft.answer, &mut draft.harm));
        if let Some(effect) = unknown::roles_without_resources(self) {
            draft.harm.unknown = true;
            draft.effects.push(effect);
        }
        draft.add_interruptions();
        draft.add_overloads();
        draft.add_requests();
        draft.add_risks();
        membership::add_overlaps(self, &mut draft.answer);
        membership::add_unknown_checks(self, &mut draft.answer);
        addresses::add_changes(self, &mut draft.answer, &mut draft.harm);
        draft.add_failbacks();
        draft.add_promises_and_packages();
        draft.add_table();
        unknown::add_needed(self, &roles, &mut draft.answer, &mut draft.harm);
        draft.add_limits();
        draft.finish()
    }
}

struct Draft<'a> {
    of: &'a Simulated<'a>,
    roles: &'a [RoleImpact],
    answer: AnswerV1,
    /// What comes of it, as clauses.
    effects: Vec<String>,
    harm: Harm,
}

impl Draft<'_> {
    /// A role by its name; with the resources that are hit, where others go on.
    fn label(&self, hit: &RoleImpact) -> String {
        let estate = self.of.estate();
        let role = role(estate, hit.role);
        if hit.is_whole {
            role
        } else {
            format!("{} in {role}", list(hit.resources.iter().map(|one| resource(estate, *one)), "and"))
        }
    }

    /// The subject of a sentence, and how many things it names.
    fn subject(&self, hits: &[&RoleImpact]) -> (String, usize) {
        let names = list(hits.iter().map(|hit| self.label(hit)), "and");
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

    /// When the cluster itself brings back a role that is offline at the end.
    fn back_at(&self, hit: &RoleImpact) -> Option<Millis> {
        hit.resources.iter().try_fold(Millis::ZERO, |latest, one| {
            Some(latest.max(Millis(self.of.aftermath.back_later.get(one)?.0)))
        })
    }

    fn owner(&self, hit: &RoleImpact) -> String {
        node(self.of.estate(), self.of.run.last.groups[hit.role].owner)
    }

    fn add_lost_roles(&mut self) {
        let lost = self.roles.iter().filter(|hit| hit.offline.is_none());
        let (later, for_good): (Vec<&RoleImpact>, Vec<&RoleImpact>) =
            lost.clone().partition(|hit| self.back_at(hit).is_some());
        let stops =
            self.of.run.last.working_members().is_empty() && !self.of.before.working_members().is_empty();
        if self.of.run.given_up {
            self.effects.push("the cluster keeps changing state and never becomes stable".to_owned());
        }
        if !for_good.is_empty() {
            let (subject, count) = self.subject(&for_good);
            let cluster = if stops { "the whole cluster stops: " } else { "" };
            self.effects.push(format!(
                "{cluster}{subject} {} offline until somebody acts",
                agree(count, "stays", "stay")
            ));
        } else if stops {
            self.effects.push("the whole cluster stops".to_owned());
        }
        if let Some(latest) = later.iter().filter_map(|hit| self.back_at(hit)).max() {
            let (subject, count) = self.subject(&later);
            self.effects.push(format!(
                "{subject} {} offline until the cluster brings {} back, {} after the start",
                agree(count, "stays", "stay"),
                agree(count, "it", "them"),
                duration(latest)
            ));
        }
        self.harm.offline = stops || lost.clone().next().is_some();
        let mut reasons: Vec<(String, String)> = lost
            .filter(|_| !self.of.is_unfinished())
            .take(MOST_TOLD)
            .map(|hit| obstacles::of_role(self.of, hit))
            .collect();
        reasons.dedup();
        for (why, to_do) in reasons {
            self.effects.push(format!("reason: {why}"));
            self.answer.to_do.push(to_do);
        }
    }

    fn add_wrong_configurations(&mut self) {
        let estate = self.of.estate();
        for (service, (on, effective)) in &self.of.aftermath.wrong_starts {
            self.harm.wrong = true;
            self.effects.push(format!(
                "{} comes online on {} with the wrong configuration: {}",
                resource(estate, *service),
                node(estate, *on),
                wording::configuration(effective.name())
            ));
        }
        for (service, gap) in &self.of.aftermath.unknown_starts {
            self.harm.unknown = true;
            self.answer.unknown.push(unknown::configuration(estate, *service, *gap));
        }
        if self.harm.wrong {
            self.answer.to_do.push(format!("Correct the configuration first; the cluster will show no error. Start with: callboard validate {}", argument(self.of.path)));
        }
        for intended in estate
            .intended
            .iter()
            .filter(|one| ssis::stale(estate, &self.of.run.last, one.resource) == Some(true))
        {
            self.answer.sentences.push(format!(
                "{} would load a different configuration at its next restart.",
                resource(estate, intended.resource)
            ));
        }
    }

    fn add_refusals(&mut self) {
        for refusal in obstacles::refusals(self.of).into_iter().take(MOST_TOLD) {
            self.harm.offline = true;
            self.effects.push(if refusal.why.is_empty() {
                refusal.what
            } else {
                format!("{}, because {}", refusal.what, refusal.why)
            });
            self.answer.to_do.extend(refusal.to_do);
        }
    }

    fn client(&self, told: &ClientAnswer) -> String {
        let estate = self.of.estate();
        let (client, request) =
            (host(&estate.clients[told.client].name), actions::request(estate, told.request));
        match told.verdict {
            clients::Verdict::Allowed => format!("client {client} can {request}"),
            clients::Verdict::Unknown => format!("it is unknown whether client {client} can {request}"),
            verdict => format!("client {client} can't {request} ({})", wording::refusal(verdict.name())),
        }
    }

    /// Clients who are locked out although everything is online.
    fn add_lost_access(&mut self) {
        let first = self.of.scenario.in_force(self.of.before.estate);
        let mut lost = impact::lost_access((first, self.of.before), (self.of.estate(), &self.of.run.last));
        let is_explained = self.harm.offline || self.harm.wrong || self.harm.unknown;
        lost.retain(|told| {
            !is_explained
                || !matches!(told.verdict, clients::Verdict::Unavailable | clients::Verdict::WrongStore)
        });
        if !lost.is_empty() {
            self.harm.offline = true;
            self.effects
                .push(format!("afterwards {}", list(lost.iter().map(|told| self.client(told)), "and")));
            self.answer
                .to_do
                .push("To see what would give the client access, run `callboard hop`.".to_owned());
        }
    }

    fn add_interruptions(&mut self) {
        let back: Vec<&RoleImpact> = self.roles.iter().filter(|hit| hit.offline.is_some()).collect();
        let Some(longest) = back.first().and_then(|hit| hit.offline).map(duration) else { return };
        let other = if back.len() < self.roles.len() { " other" } else { "" };
        let mut effect = match (back.as_slice(), self.subject(&back)) {
            ([one], (subject, count)) => format!(
                "{subject} {} offline for {longest} and then {} on {}",
                agree(count, "is", "are"),
                agree(count, "runs", "run"),
                self.owner(one)
            ),
            _ => format!(
                "{}{other} roles are offline for up to {longest} and come back{}",
                back.len(),
                if self.of.is_helped() { "" } else { " by themselves" }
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

    fn add_overloads(&mut self) {
        let estate = self.of.estate();
        for (_, overload) in self.of.aftermath.overloads.iter().take(MOST_TOLD) {
            self.answer.sentences.push(format!(
                "{} is overloaded: {} {} {} {}, and its capacity is {}.",
                node(estate, overload.node),
                list(overload.resources.iter().map(|one| resource(estate, *one)), "and"),
                agree(overload.resources.len(), "needs", "need"),
                overload.load,
                overload.unit,
                overload.capacity
            ));
        }
    }

    /// The last answer to each request of a client.
    fn add_requests(&mut self) {
        let mut last: Vec<&ClientAnswer> = Vec::new();
        for record in self.of.run.trace.iter().rev() {
            if let RecordKind::ClientAnswered { answer, .. } = &record.what
                && !last.iter().any(|later| (later.client, later.request) == (answer.client, answer.request))
            {
                last.push(answer);
            }
        }
        last.sort_by_key(|told| told.verdict == clients::Verdict::Allowed);
        for told in last.into_iter().take(MOST_TOLD) {
            self.effects.push(self.client(told));
            if told.verdict.is_refusal() {
                self.harm.offline = true;
            } else if told.verdict == clients::Verdict::Unknown {
                self.harm.unknown = true;
                let (estate, world) = (self.of.estate(), &self.of.run.last);
                self.answer.unknown.extend(estate.intended.iter().filter_map(|one| {
                    Some(unknown::configuration(
                        estate,
                        one.resource,
                        ssis::gap(estate, world, one.resource)?,
                    ))
                }));
            } else if let Some(on) = told.node.filter(|_| told.dcom_not_stated) {
                self.harm.unknown = true;
                self.answer.unknown.push(format!(
                    "who has DCOM access on {}; state it as `dcom-access`",
                    node(self.of.estate(), on)
                ));
            }
        }
    }

    fn add_risks(&mut self) {
        // A failure that was asked about is no further one.
        let is_further =
            |risk: &&Risk| risk.lasts || self.of.steps.iter().all(|(_, action)| **action != risk.fault);
        let (estate, found) = (
            self.of.estate(),
            &self
                .of
                .aftermath
                .risks
                .iter()
                .filter(is_further)
                .filter(|risk| !risk.stops_cluster || !unknown::lacks_votes(self.of.estate()))
                .cloned()
                .collect::<Vec<_>>(),
        );
        let needs_repair = |(_, action): &(_, &Action)| {
            !matches!(FaultClass::of(action), None | Some(FaultClass::Resources | FaultClass::Services))
        };
        let until =
            if self.of.steps.iter().any(needs_repair) { "Until that is repaired" } else { "Afterwards" };
        self.harm.at_risk |= !found.is_empty();
        self.answer.risks = found.iter().map(|risk| risks::data(estate, risk)).collect();
        self.answer.sentences.splice(1..1, risks::sentences(estate, found, until));
    }

    /// An interruption that is still to come when the simulation ends.
    fn add_failbacks(&mut self) {
        let estate = self.of.estate();
        let waiting = |due: &Due| match due.event {
            Event::FailbackWindowOpened(group)
                if estate.groups[group]
                    .preferred_owners
                    .iter()
                    .any(|node| self.of.run.last.is_alive(*node)) =>
            {
                Some(role(estate, group))
            }
            _ => None,
        };
        let roles: Vec<String> = due::all(estate, &self.of.run.last).iter().filter_map(waiting).collect();
        if !roles.is_empty() {
            self.answer.sentences.push(format!(
                "In the next failback window the cluster moves {} back, with another outage.",
                list(roles, "and")
            ));
        }
    }

    fn add_promises_and_packages(&mut self) {
        let (estate, run) = (self.of.estate(), self.of.run);
        let broken = self.of.aftermath.broken_promises.iter().map(|promise| wording::promise(&promise.text));
        if broken.len() > 0 {
            self.answer.sentences.push(format!(
                "Broken {}: {}.",
                agree(broken.len(), "promise", "promises"),
                broken.collect::<Vec<_>>().join("; ")
            ));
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
        standing::add_problems(&mut self.answer, estate, &run.last, &|one| {
            !ended.contains(&one) && !self.of.aftermath.wrong_starts.contains_key(&one)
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
                    (format!("{} in {}", duration(time), plural(hit.outages, "outage")), self.owner(hit))
                }
                (Some(time), _) => (duration(time), self.owner(hit)),
                (None, Some(at)) => (format!("until {}", duration(at)), "offline".to_owned()),
                (None, None) => ("until somebody acts".to_owned(), "offline".to_owned()),
            };
            vec![self.label(hit), offline, from, afterwards]
        };
        let timeline = (self.roles.len() <= 1)
            .then(|| timeline::rows(self.of, self.roles))
            .filter(|rows| (2..=MOST_ROWS).contains(&rows.len()));
        let table = match timeline {
            Some(rows) => TableV1::of(&[], rows, MOST_ROWS),
            None => TableV1::of(
                &["ROLE", "OFFLINE", "BEFORE", "AFTER"],
                self.roles.iter().map(row).collect(),
                MOST_ROWS,
            ),
        };
        (self.answer.roles, self.answer.table) = (self.roles.iter().map(data).collect(), table);
    }

    fn add_limits(&mut self) {
        let estate = self.of.estate();
        if self.of.is_unfinished() {
            self.harm.unknown = true;
            self.answer
                .unknown
                .push("how it ends; the cluster is still changing when the simulation stops".to_owned());
        }
        self.answer.assumed = self
            .of
            .run
            .assumptions
            .iter()
            .map(|one| wording::assumption(estate, *one))
            .chain(wording::assumed_times(estate, self.of.run))
            .collect();
        if self.of.steps.iter().any(|(_, action)| matches!(action, Action::NodeReboot(_))) {
            self.answer.unknown.push(format!(
                "how long updates take; here a restart takes {}",
                duration(estate.cluster.node_boot.nominal())
            ));
        }
        self.answer.unknown.dedup();
        self.answer.to_do.dedup();
        self.answer.basis = wording::simulated_from(self.of.path);
    }

    fn finish(self) -> (AnswerV1, Harm) {
        let Draft { of, mut answer, effects, harm, .. } = self;
        // A request changes nothing, and its answer says what was asked.
        let steps = actions::paired(&of.steps);
        let causes: Vec<&Action> =
            steps.iter().filter(|action| !matches!(action, Action::Client { .. })).collect();
        let condition = if causes.is_empty() {
            "As the cluster is set up".to_owned()
        } else {
            format!("If {}", actions::sequence(of.estate(), &causes))
        };
        let first =
            format!("{condition}, {}.", effects.first().map_or("no role is interrupted", String::as_str));
        answer
            .sentences
            .splice(..1, [first].into_iter().chain(effects.iter().skip(1).map(|effect| sentence(effect))));
        answer.verdict = Some(match harm {
            Harm { is_open: true, .. } => Verdict::Unknown,
            Harm { offline: true, .. } | Harm { wrong: true, .. } => Verdict::No,
            Harm { unknown: true, .. } => Verdict::Unknown,
            Harm { at_risk: true, .. } => Verdict::YesIf,
            _ => Verdict::Yes,
        });
        (answer, harm)
    }
}
