//! Turns the assessment of a run into an answer: its effects, the risks and notes after them, and its table.

mod caveats;
mod cloud;
mod effects;
mod events;
pub(crate) mod harms;
mod held_logs;
mod membership;
mod notes;
mod reservations;
mod run_verdict;
mod side_effects;
pub(crate) mod ssis_service;
pub(crate) mod timeline;
pub(crate) mod uncertainty;
mod upgrade;
mod waits;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use callboard_diagnosis::readers::{self, LostReaders};
use callboard_diagnosis::recovery::WaysOut;
use callboard_sim::impact::{Overload, RoleImpact, lost_coordinators};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::{NodeId, NodeSet};
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::model::verb::Action;
use callboard_sim::run::Run;
use callboard_sim::ssis;
use callboard_sim::verdict::SettingInfluence;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_sim::verdict::{Absence, Assessment, MissingEvidence, RunEffects};
use callboard_sim::world::World;
use callboard_text::count_with_noun;
use callboard_text::phrases::{display_duration, join_list, quoted_name, singular_or_plural};
use callboard_text::transactions::describe_lost_coordinator;
use callboard_validator::finding::Finding;

use super::phrases::wording::{self, format_node, format_resource, format_resources, format_role};
use super::phrases::{failure_causes, recovery, risks, unknown};
use super::{Answer, Statement, Table};
use crate::answer::phrases::origin;
use crate::answer::phrases::takeover;
use crate::json::answer::InterruptedRoleV1;
use crate::json::parts::LabelV1;
use crate::json::reasons::VerdictReasonV1;

const MAX_TABLE_ROWS: usize = 10;
/// Maximum number of outage causes, failed actions, client requests or overloads that an answer lists, per
/// kind.
pub(crate) const MAX_EFFECTS_PER_KIND: usize = 2;

/// A simulated run with its scenario, impact assessment and validation findings.
pub(crate) struct AssessedRun<'a> {
    pub(crate) path: &'a str,
    pub(crate) scenario: &'a Scenario,
    /// The injected faults and actions, each with its start time.
    pub(crate) injected_actions: Vec<(SimTime, &'a Action)>,
    pub(crate) initial_state: &'a World,
    pub(crate) run: &'a Run,
    pub(crate) assessment: &'a Assessment,
    pub(crate) ways_out: &'a WaysOut,
    pub(crate) findings: &'a [Finding],
    /// What is broken in the scenario's estate, before the first step.
    pub(crate) defects: &'a [Defect],
}

impl AssessedRun<'_> {
    pub(crate) fn build_answer(&self) -> Answer {
        let (estate, assessment, effects) = (self.estate(), self.assessment, self.effects());
        let mut answer = Answer::default();
        // The timeline is for `-v`; several outages get a table of their own.
        answer.tables = Some(Vec::new());
        self.add_effects(&mut answer);
        uncertainty::add_random_outcomes(&mut answer, estate, assessment);
        answer.add_all(self.ways_out.recovery.iter().flat_map(|found| recovery::statements(estate, found)));
        answer.state(LabelV1::Effect, events::deciding_event(self));
        answer.add_all(events::describe_absences(self));
        answer.state_first(MAX_EFFECTS_PER_KIND, LabelV1::Effect, self.lost_coordinators());
        answer.state(LabelV1::Effect, self.stale_configurations());
        answer.state_first(MAX_EFFECTS_PER_KIND, LabelV1::Effect, self.failed_starts());
        answer.state_first(MAX_EFFECTS_PER_KIND, LabelV1::Effect, self.overloads());
        self.add_risks(&mut answer);
        // The manual steps of an upgrade are of no use if the simulated one failed.
        if let (Some(steps), []) =
            (&effects.availability_group_effects.rolling_upgrade, &effects.failed_commands[..])
        {
            upgrade::add_upgrade_steps(&mut answer, estate, steps, &self.restarted_nodes());
        }
        membership::add_split_brain_note(self, &mut answer);
        membership::add_unsimulated_health_checks(self, &mut answer);
        answer.state(LabelV1::Effect, self.address_change());
        let failovers = self.ways_out.relevant_failovers(estate, effects);
        notes::add_failover_side_effects(&mut answer, estate, effects, &failovers);
        let held_logs = self.held_logs();
        side_effects::add_side_effects(&mut answer, estate, effects, &held_logs);
        self.add_headroom(&mut answer, &held_logs);
        self.add_filled_log(&mut answer, &held_logs);
        self.add_reservations(&mut answer);
        self.add_failing_connections(&mut answer);
        takeover::add_objections(&mut answer, estate, effects);
        answer.add_all(takeover::unchecked_starts(estate, |one| {
            effects.new_owners(self.initial_state, one.group)
        }));
        answer.state(LabelV1::Effect, self.failbacks());
        answer.state(LabelV1::Effect, self.broken_promises());
        answer.state(LabelV1::Effect, self.aborted_packages());
        if !self.lost_nodes().is_empty() {
            answer.state(LabelV1::Note, unknown::describe_stated_vote(estate, self.initial_state));
        }
        unknown::add_scope(&mut answer, estate);
        answer.state(LabelV1::Effect, self.lost_readers().iter().map(LostReaders::describe));
        origin::add_cautions(&mut answer, estate);
        uncertainty::add_missing_facts(&mut answer, estate, assessment);
        self.add_assumptions(&mut answer);

        answer.verdict = Some(assessment.verdict.into());
        answer.reasons = VerdictReasonV1::from_assessment(estate, assessment);
        answer.roles = effects.interrupted_roles.iter().map(|hit| self.role_to_json(hit)).collect();
        answer.table = self.table();
        answer.basis = origin::describe_basis(estate, self.path);
        answer
    }

    pub(crate) fn estate(&self) -> &Estate {
        self.scenario.estate_version(self.run.last.estate)
    }

    pub(crate) fn effects(&self) -> &RunEffects {
        &self.assessment.effects
    }

    pub(crate) fn lost_nodes(&self) -> NodeSet {
        self.initial_state.working_members().difference(self.run.last.members_of_any_cluster())
    }

    pub(crate) fn absences(&self) -> Vec<Absence> {
        let actions: Vec<&Action> = self.injected_actions.iter().map(|(_, action)| *action).collect();
        Absence::find(self.estate(), &actions, (self.initial_state, &self.run.last), self.effects())
    }

    /// Returns true if a step after the first brings a role or resource online manually.
    pub(crate) fn has_manual_recovery(&self) -> bool {
        let mut later = self.injected_actions.iter().skip(1);
        later.any(|(_, action)| matches!(action, Action::OnlineGroup(_) | Action::OnlineResource(_)))
    }

    /// Names a role. If only some of its resources are interrupted, names those too.
    pub(crate) fn role_label(&self, hit: &RoleImpact) -> String {
        let role = format_role(self.estate(), hit.role);
        let resources = format_resources(self.estate(), &hit.resources);
        if hit.is_whole || resources == role { role } else { format!("{resources} in {role}") }
    }

    /// Returns the length of an outage that lasts to the end of the run, if the cluster's own retry ends it.
    pub(crate) fn recovery_time(&self, hit: &RoleImpact) -> Option<Millis> {
        let lost = self.effects().roles_left_offline.iter().find(|lost| lost.impact.role == hit.role)?;
        let start = hit.resources.iter().filter_map(|resource| self.run.offline_since(*resource)).min()?;
        Some(lost.recovers_at?.since(start))
    }

    /// Words how long a role is offline; `None` if it stays so.
    pub(crate) fn outage_length(&self, hit: &RoleImpact) -> Option<String> {
        let time = display_duration(hit.downtime()?);
        Some(if self.upgrades_databases(hit) { format!("at least {time}") } else { time })
    }

    pub(crate) fn upgrades_databases(&self, hit: &RoleImpact) -> bool {
        let mut upgrades = self.effects().availability_group_effects.upgraded_databases.iter();
        upgrades.any(|one| hit.resources.contains(&one.availability_group))
    }

    pub(crate) fn owner_name(&self, hit: &RoleImpact) -> String {
        format_node(self.estate(), self.run.last.groups[hit.role].owner)
    }

    fn restarted_nodes(&self) -> Vec<NodeId> {
        let restarted = self.injected_actions.iter().filter_map(|(_, action)| match action {
            Action::NodeReboot(node) => Some(*node),
            _ => None,
        });
        restarted.collect()
    }

    fn lost_readers(&self) -> Vec<LostReaders> {
        let first = self.scenario.estate_version(self.initial_state.estate);
        LostReaders::find((first, self.initial_state), (self.estate(), &self.run.last), |view, replica| {
            readers::is_down_in(&self.run.trace, view, replica)
        })
    }

    fn lost_coordinators(&self) -> Vec<String> {
        let first = self.scenario.estate_version(self.initial_state.estate);
        let lost = lost_coordinators((first, self.initial_state), (self.estate(), &self.run.last));
        lost.iter().map(describe_lost_coordinator).collect()
    }

    fn stale_configurations(&self) -> impl Iterator<Item = String> {
        let estate = self.estate();
        (estate.intended.iter())
            .filter(|one| ssis::is_loaded_config_stale(estate, &self.run.last, one.resource) == Some(true))
            .map(|one| format_resource(estate, one.resource))
            .map(|service| format!("{service} would load a different configuration at its next restart"))
    }

    fn failed_starts(&self) -> impl Iterator<Item = String> {
        // If an action failed, its sentence already reports the same failure.
        let attempts =
            self.effects().failed_starts.iter().filter(|_| self.effects().failed_commands.is_empty());
        attempts.map(|failure| {
            format!(
                "during the failover, {}",
                failure_causes::describe_resource_failure(self.estate(), failure)
            )
        })
    }

    fn overloads(&self) -> impl Iterator<Item = String> {
        let mut certain: Vec<_> =
            self.effects().lasting_consequences.overloads.iter().map(|(_, one)| (one, "")).collect();
        certain.sort_by_key(|(one, _)| Reverse(one.load.saturating_mul(100) / one.capacity.max(1)));
        let possible =
            self.assessment.possible_overloads.first().map(|one| (one, " if Windows picks it at random"));
        certain.into_iter().chain(possible).map(|(overload, condition)| {
            let Overload { node, resources, load, unit, capacity, .. } = overload;
            format!(
                "{} is overloaded{condition}: {} {} {load} {unit}, and its capacity is {capacity}",
                format_node(self.estate(), *node),
                format_resources(self.estate(), resources),
                singular_or_plural(resources.len(), "needs", "need"),
            )
        })
    }

    fn add_risks(&self, answer: &mut Answer) {
        let (estate, found) = (self.estate(), &self.effects().lasting_consequences.risks);
        let needs_repair = self.injected_actions.iter().any(|(_, action)| {
            !matches!(FaultClass::of(action), None | Some(FaultClass::Resources | FaultClass::Services))
        });
        let until = if needs_repair { "until that is repaired" } else { "afterwards" };
        let in_upgrade = (self.effects().availability_group_effects.rolling_upgrade.as_ref())
            .map(|one| upgrade::risks_beyond_manual_failover(estate, one, found));
        let down = BTreeSet::from_iter(self.effects().roles_left_offline.iter().map(|lost| lost.impact.role));
        let mut worth_saying = in_upgrade.unwrap_or_else(|| found.clone());
        worth_saying.retain(|risk| !risks::is_only_about(risk, &down));
        // The nodes of a second cluster are not away, and their return is no cure.
        let second_cluster =
            self.run.last.members_of_any_cluster().difference(self.run.last.working_members());
        worth_saying.retain(|risk| risk.away.intersection(second_cluster).is_empty());
        let mut unread = self.assessment.unknown_settings.iter();
        let is_certain = unread.all(|one| one.influence != SettingInfluence::DecidesFurtherFailureRisk);
        answer.add_all(risks::describe_risks(
            estate,
            &worth_saying,
            self.run.last.working_members(),
            until,
            is_certain,
        ));
        answer.risks = found.iter().map(|risk| risks::risk_to_json(estate, risk)).collect();
    }

    /// Warns that clients may be slow to find a network name whose address changed.
    ///
    /// Source: Microsoft, "Configure a listener for an Always On availability group".
    fn address_change(&self) -> Option<String> {
        let effects = self.effects();
        let listeners = &effects.availability_group_effects.changed_listeners;
        let is_listener =
            |name| listeners.iter().any(|one| one.latest_registration.listener.resource == name);
        let moved: Vec<_> =
            effects.names_with_new_address.iter().copied().filter(|name| !is_listener(*name)).collect();
        let is_unregistered = |missing: &_| matches!(missing, MissingEvidence::AddressNotRegisteredInDns(_));
        (!moved.is_empty() && !effects.missing_evidence.iter().any(is_unregistered)).then(|| {
            format!(
                "{} {} a new IP address; clients reconnect at once only with RegisterAllProvidersIP 1 and \
                 MultiSubnetFailover=True",
                format_resources(self.estate(), &moved),
                singular_or_plural(moved.len(), "gets", "each get")
            )
        })
    }

    fn failbacks(&self) -> Option<String> {
        let roles = Some(&self.effects().pending_failbacks).filter(|roles| !roles.is_empty())?;
        let roles = wording::format_roles(self.estate(), roles);
        Some(format!("in the next failback window the cluster moves {roles} back, with another outage"))
    }

    fn broken_promises(&self) -> impl Iterator<Item = String> {
        let stated = &self.scenario.estate;
        let lists = [
            (&self.effects().lasting_consequences.broken_promise_indexes, ""),
            (&self.assessment.promises_at_risk, " after another random choice"),
        ];
        lists.into_iter().filter(|(broken, _)| !broken.is_empty()).map(|(broken, when)| {
            let promises: Vec<String> =
                broken.iter().map(|one| wording::describe_promise(stated, &stated.promises[*one])).collect();
            let noun = singular_or_plural(promises.len(), "objective", "objectives");
            format!("missed recovery {noun}{when}: {}", promises.join("; "))
        })
    }

    fn aborted_packages(&self) -> Option<String> {
        let name = |(_, package, _)| quoted_name(&self.estate().packages[package]);
        let packages: BTreeSet<String> = self.run.interrupted_packages().map(name).collect();
        (!packages.is_empty()).then(|| {
            format!("running packages are aborted and not restarted: {}", join_list(packages, "and"))
        })
    }

    fn role_to_json(&self, hit: &RoleImpact) -> InterruptedRoleV1 {
        let estate = self.estate();
        InterruptedRoleV1 {
            role: estate.groups[hit.role].name.clone(),
            resources: hit.resources.iter().map(|one| estate.resources[*one].name.clone()).collect(),
            offline_ms: hit.offline.map(|time| time.0),
            redo_ms: Some(hit.redo.0).filter(|time| *time > 0),
            needs_person: hit.offline.is_none() && self.recovery_time(hit).is_none(),
            node: estate.cluster.nodes[self.run.last.groups[hit.role].owner].name.clone(),
        }
    }

    /// Returns the timeline if it is short and about one role, or else a row for each role.
    fn table(&self) -> Table {
        let hits = &self.effects().interrupted_roles;
        let timeline = (hits.len() <= 1).then(|| timeline::timeline_rows(self, hits));
        if let Some(rows) = timeline.filter(|rows| (2..=MAX_TABLE_ROWS).contains(&rows.len())) {
            return Table::of(&[], rows, MAX_TABLE_ROWS);
        }
        let row = |hit: &RoleImpact| {
            let offline = match (self.outage_length(hit), self.recovery_time(hit)) {
                (Some(time), _) if hit.outages > 1 => {
                    format!("{time} in {}", count_with_noun(hit.outages, "outage"))
                }
                (Some(time), _) => time,
                (None, Some(time)) => format!("{}, until a retry", display_duration(time)),
                (None, None) => "until you act".to_owned(),
            };
            let before = format_node(self.estate(), self.initial_state.groups[hit.role].owner);
            let after = hit.offline.map_or("offline".to_owned(), |_| self.owner_name(hit));
            vec![self.role_label(hit), offline, before, after]
        };
        Table::of(&["ROLE", "OFFLINE", "BEFORE", "AFTER"], hits.iter().map(row).collect(), MAX_TABLE_ROWS)
    }

    fn add_assumptions(&self, answer: &mut Answer) {
        let estate = self.estate();
        answer.assumed = (self.assessment.assumptions.iter())
            .map(|one| wording::format_assumption(estate, *one))
            .chain(wording::describe_assumed_times(estate, self.run))
            .collect();
        let moved = self.effects().interrupted_roles.iter().filter(|hit| {
            hit.offline.is_some() && !self.effects().new_owners(self.initial_state, hit.role).is_empty()
        });
        answer.state(LabelV1::Note, moved.filter_map(|hit| cloud::unchecked_route(estate, hit.role)).take(1));
        if self.injected_actions.iter().any(|(_, action)| matches!(action, Action::NodeReboot(_))) {
            let more = if estate.replicas.is_empty() { "" } else { " and resynchronization" };
            let restart = display_duration(estate.cluster.node_boot.nominal());
            answer.add(Statement::new(
                LabelV1::Assumed,
                format!("a restart takes {restart}, not counting updates{more}"),
            ));
        }
    }
}
