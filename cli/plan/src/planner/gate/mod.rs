//! Stage 5: decides from the rehearsal whether the plan may be run. It simulates nothing.

mod clients;
mod cloud;
mod core_resources;
mod dr_test;
pub(crate) mod edits;
mod harms;
pub(crate) mod held_logs;
mod moves;
mod names;
mod package_stores;
pub(super) mod ports;
mod readers;
pub mod reasons;
pub(crate) mod releases;
mod replicas;
mod script;
mod server_objects;
mod takeover;
mod updates;
mod violations;

use std::collections::{BTreeMap, BTreeSet};

use callboard_diagnosis::readers::LostReaders;
use callboard_sim::impact::{lost_coordinators, overloads, wrong_configurations};
use callboard_sim::ssis::EffectiveConfig;
use callboard_validator::change::{Key, LiveCluster, Setting, Value};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;
use callboard_validator::rules::{blocks_change_plan, by_code, is_runtime_state_rule};

use self::reasons::{DecidingFact, HardPlanBlocker, OverridableBlocker, PlanUncertainty, PlanWarning};
use super::differences::{Differences, read_setting_even_offline};
use super::order::Order;
use super::rehearsal::Rehearsal;
use super::rehearsal::checks::Checks;
use super::rehearsal::end_state::{BadOwner, ProblemAfterMove};
use super::rehearsal::failures::{FailureEvent, StepFailures};
use super::scenarios::ScenarioRun;
use super::step::PlanStep;
use super::workloads::WorkloadIndex;

/// The results of a change plan's safety checks: reasons to refuse the plan, and warnings about it. The gate
/// is open if none of them blocks the plan.
#[derive(Default)]
pub struct SafetyGate {
    /// The SSIS package stores that a person must copy before the first step.
    pub stores_to_rescue: Vec<String>,
    /// The settings whose current value is missing from the estate. They block the plan, even with
    /// `--override`.
    pub(crate) settings_with_unknown_value: Vec<Setting>,
    pub(crate) hard_blockers: Vec<HardPlanBlocker>,
    pub(crate) overridable_blockers: Vec<OverridableBlocker>,
    pub warnings: Vec<PlanWarning>,
    /// The most urgent log that a step holds, unless a warning has it.
    pub held_log: Option<held_logs::StepHeldLog>,
    /// The readers that each step costs their secondary. They differ in every export, and decide nothing.
    pub(crate) lost_readers: Vec<Vec<LostReaders>>,
    pub(crate) uncertainties: Vec<PlanUncertainty>,
    pub(crate) deciding_facts: BTreeSet<DecidingFact>,
    /// The validation findings that the plan introduces, but that do not block it.
    pub non_blocking_findings: Vec<Finding>,
    /// The errors of the current estate that the plan does not fix.
    pub preexisting_errors: Vec<Finding>,
    pub kept_promise_count: usize,
    pub broken_promise_count: usize,
    pub unproven_promises: BTreeSet<String>,
    /// The results of `--scenarios`, which `scenarios::guard` adds to the finished plan.
    pub scenarios: Vec<ScenarioRun>,
}

fn is_unacknowledged_error(finding: &Finding) -> bool {
    finding.severity == Severity::Error && finding.acknowledged.is_none()
}

/// Returns whether a warning is all that is left of an error whose cause the plan removes. For example, the
/// registries of two nodes still differ once SSIS has its checkpoint, but that no longer does any harm.
fn is_left_of_fixed_error(warning: &Finding, before: &Checks, after: &Checks) -> bool {
    let Some(cause) = by_code(warning.code).and_then(|rule| rule.fixed_with) else { return false };
    let has_cause = after.findings.iter().any(|one| one.code == cause && one.object == warning.object);
    let was_error = before.findings.iter().any(|old| old.severity == Severity::Error && old.is_same(warning));
    was_error && !has_cause
}

fn is_plan_blocking_finding(finding: &Finding) -> bool {
    blocks_change_plan(finding) && finding.acknowledged.is_none() && !is_runtime_state_rule(finding.code)
}

/// Returns whether a resource stays online on its node throughout a step, and so keeps the configuration that it has
/// loaded. A step that only creates the shared package folder must not get the blame for an old local configuration.
fn keeps_running(step: &PlanStep, resource: &str) -> bool {
    let before = step.cluster_before();
    let role = before.description().role_of(resource);

    before.read(&Setting::State(resource.to_owned())) == Value::ONLINE
        && before.owner(role) == step.cluster_after().owner(role)
        && step.changes.iter().all(|change| change.to != Value::ONLINE)
}

impl SafetyGate {
    pub(super) fn evaluate(differences: &Differences, order: &Order, rehearsal: &Rehearsal) -> SafetyGate {
        let (start, steps, end) = (&differences.current, &order.steps[..], &rehearsal.end);
        // Reasons are shown in the order of these checks.
        let mut gate = SafetyGate::default();
        gate.check_values_are_known(differences, steps);
        gate.check_takeovers(steps, &rehearsal.moves);
        gate.check_desired_estate(differences);
        gate.check_violations(&rehearsal.violations);
        if let Some(blocker) = core_resources::refused_change(differences) {
            gate.hard_blockers.push(blocker);
        } else if let Some(blocked) = &order.blocked {
            // With an impossible version, the refused step is only a consequence. `check_releases` names the cause.
            if differences.release_obstacles.is_empty() {
                gate.hard_blockers.push(harms::refusal(blocked, rehearsal.refused_move.as_ref()));
            }
            // The cause is often an error in the desired estate, so report those too.
            let flaws =
                rehearsal.after.clone().without_preexisting_problems(&rehearsal.before).findings.to_vec();
            gate.overridable_blockers.extend(
                flaws
                    .into_iter()
                    .filter(is_plan_blocking_finding)
                    .map(OverridableBlocker::NewValidationFinding),
            );
        } else {
            // A guessed value would only give false alarms here.
            if gate.settings_with_unknown_value.is_empty() && differences.groups.obstacles.is_empty() {
                gate.check_end_state(differences, end, &order.workloads);
                gate.check_progress_is_detectable(steps);
            }
            gate.check_windows_accepts_changes(differences, steps, end);
            gate.check_duplicate_identifiers(steps, &rehearsal.checks, &rehearsal.after);
            gate.check_findings_and_promises(&rehearsal.before, &rehearsal.after);
            gate.overridable_blockers
                .extend(rehearsal.bad_owners.iter().cloned().map(OverridableBlocker::BadOwner));
            gate.check_ssis_configurations(differences, steps, &rehearsal.bad_owners);
            gate.check_overloads(start, steps, end);
            gate.check_coordinators(start, end);
            gate.check_edits(differences, steps, end);
            gate.check_step_failures(steps, &rehearsal.failures);
            gate.warnings.extend(
                rehearsal
                    .weak_nodes
                    .iter()
                    .cloned()
                    .map(|(node, offline)| PlanWarning::NewSinglePointOfFailure { node, offline }),
            );
            let sites = rehearsal.weak_sites.iter().cloned();
            gate.warnings.extend(sites.map(|(site, offline)| PlanWarning::NewWeakSite { site, offline }));
        }
        gate.check_updates(start, steps);
        gate.add_move_warnings(&rehearsal.moves);
        gate.check_replicas(differences, steps, order.blocked.is_none().then_some(end));
        gate.check_side_effects(&rehearsal.side_effects);
        gate.check_held_logs(steps, &rehearsal.side_effects);
        gate.lost_readers = steps.iter().map(readers::lost_in).collect();
        gate.check_replaced_objects(steps);
        gate.check_releases(differences, steps);
        gate.check_subnet_moves(differences, steps);
        gate.check_subnets_with_other_nodes(differences, order.blocked.is_some());
        gate.check_cloud_steps(steps);
        gate.settle_listener_accounts(steps);
        gate.check_ports(differences);
        gate.check_names(differences);
        gate.check_clients(differences);
        gate.check_harms_of_moves(start, &rehearsal.moves);
        gate
    }

    /// Blocks a plan that moves an availability group whose replicas were not collected.
    pub(super) fn require_replicas_of_moves(&mut self) {
        let is_about_replicas =
            |one: &mut PlanUncertainty| matches!(one, PlanUncertainty::UnknownReplicas(_));
        if self.uncertainties.extract_if(.., is_about_replicas).count() > 0 {
            self.settings_with_unknown_value.push(Setting::from_key("", Key::Replicas));
        }
    }

    pub fn allows_plan_to_run(&self, is_overridden: bool) -> bool {
        self.settings_with_unknown_value.is_empty()
            && self.hard_blockers.is_empty()
            && (self.overridable_blockers.is_empty() || is_overridden)
            && self.scenarios.iter().all(|one| one.result.allows_plan(is_overridden))
    }

    /// Returns whether the plan is blocked for what its steps do to the cluster, rather than for what a script
    /// cannot do. `what-if` follows only the first kind.
    pub fn blocks_for_harm(&self) -> bool {
        !self.overridable_blockers.is_empty()
            || self.hard_blockers.iter().any(HardPlanBlocker::depends_on_state)
    }

    /// Blocks the plan if two resources share an address, drive letter or name between steps, and warns if they
    /// share a probe port. Other temporary findings are harmless.
    fn check_duplicate_identifiers(&mut self, steps: &[PlanStep], checks: &[Checks], end: &Checks) {
        let is_duplicate = |one: &&Finding| one.implies(Implication::Duplicate);
        let mut known = Vec::from_iter(end.findings.iter().filter(is_duplicate));
        let mut warned = BTreeSet::new();
        for ((step, one), checks) in (1..).zip(steps).zip(checks) {
            if one.changes.iter().any(|change| change.to == Value::ONLINE) {
                for finding in checks.findings.iter().filter(is_duplicate) {
                    if known.iter().any(|old| old.severity >= finding.severity && old.covers(finding)) {
                        continue;
                    }
                    if is_unacknowledged_error(finding) {
                        known.push(finding);
                        let finding = finding.clone();
                        self.overridable_blockers
                            .push(OverridableBlocker::DuplicateIdentifier { step, finding });
                    } else if finding.severity == Severity::Warning && warned.insert(finding.code) {
                        // Each of the two objects has the finding, and one warning covers both.
                        self.warnings.push(PlanWarning::TemporaryDuplicate {
                            step,
                            finding: Box::new(finding.clone()),
                        });
                    }
                }
            }
        }
    }

    /// Blocks the plan if a step moves SSIS to a node on which it loads a wrong configuration, even if that
    /// error existed before.
    fn check_ssis_configurations(
        &mut self,
        Differences { current: start, desired, .. }: &Differences,
        steps: &[PlanStep],
        bad_owners: &[BadOwner],
    ) {
        let wrong = |cluster: &LiveCluster| -> Vec<(String, String, EffectiveConfig)> {
            let (estate, world) = (cluster.estate(), cluster.simulation().world());
            let place = |id| estate.cluster.nodes[world.owner_of(estate, id)].name.clone();
            wrong_configurations(estate, world)
                .into_iter()
                .map(|(id, effective)| (estate.resources[id].name.clone(), place(id), effective))
                .collect()
        };
        let mut known: BTreeSet<String> = wrong(start).into_iter().map(|(resource, ..)| resource).collect();
        let reported = bad_owners.iter().filter(|bad| bad.problem == ProblemAfterMove::WrongConfiguration);
        known.extend(reported.map(|bad| bad.resource.clone()));
        for (step, one) in (1..)
            .zip(steps)
            .filter(|(_, one)| !matches!(one.last_change().setting, Setting::ObjectName { .. }))
        {
            // Between the steps, a configuration is right if either estate intends it.
            let mut new = wrong(one.cluster_after());
            if !new.is_empty() && desired.description().has_explicit_value("", Key::Ssis) {
                let mut judged = one.cluster_after().clone();
                if judged.copy_annotations_from(desired.description()).is_ok() {
                    new.retain(|(resource, ..)| wrong(&judged).iter().any(|(other, ..)| other == resource));
                }
            }

            let new = new
                .into_iter()
                .filter(|(resource, ..)| !keeps_running(one, resource) && known.insert(resource.clone()));
            self.overridable_blockers.extend(new.map(|(resource, node, effective)| {
                OverridableBlocker::WrongConfiguration {
                    step,
                    resource,
                    node,
                    has_other_store: effective == EffectiveConfig::WrongValues,
                }
            }));
        }
    }

    fn check_coordinators(&mut self, start: &LiveCluster, end: &LiveCluster) {
        let [before, after] = [start, end].map(|one| (one.estate(), one.simulation().world()));
        self.warnings.extend(lost_coordinators(before, after).into_iter().map(PlanWarning::CoordinatorLost));
    }

    fn check_overloads(&mut self, start: &LiveCluster, steps: &[PlanStep], end: &LiveCluster) {
        let loads = |cluster: &LiveCluster| -> BTreeMap<(String, &'static str), (u64, u64)> {
            let all = overloads(cluster.estate(), cluster.simulation().world()).into_iter();
            all.map(|one| {
                ((cluster.estate().cluster.nodes[one.node].name.clone(), one.unit), (one.load, one.capacity))
            })
            .collect()
        };
        let (before, after, mut reported) = (loads(start), loads(end), BTreeSet::new());
        let is_worse =
            |key: &(String, &'static str), load: u64| before.get(key).is_none_or(|(old, _)| load > *old);
        // The final state is checked separately, because only it has the loads of the desired estate.
        for (step, cluster) in (1..)
            .zip(steps.iter().map(PlanStep::cluster_after))
            .chain(steps.last().map(|_| (steps.len(), end)))
        {
            for (key, (load, capacity)) in loads(cluster) {
                if is_worse(&key, load) && reported.insert(key.clone()) {
                    let lasts = after.get(&key).is_some_and(|(load, _)| is_worse(&key, *load));
                    self.warnings.push(PlanWarning::NodeOverload {
                        step,
                        node: key.0,
                        unit: key.1,
                        load,
                        capacity,
                        is_permanent: lasts,
                    });
                }
            }
        }
    }

    /// Blocks the plan if a resource of the desired estate cannot come online. The steps would otherwise
    /// reproduce that broken state.
    fn check_desired_estate(&mut self, differences: &Differences) {
        let stalled = |cluster: &LiveCluster| -> BTreeSet<String> {
            let (estate, world) = (cluster.estate(), cluster.simulation().world());
            let stalled = estate.resources.pairs().filter(|(id, one)| {
                one.starts_online && !estate.is_alternative(*id) && !world.serving(estate, *id)
            });
            // Report only the root cause, not the resources that depend on it.
            stalled
                .filter(|(_, one)| {
                    one.depends_on.satisfied(|provider| {
                        world.serving(estate, provider) || estate.is_alternative(provider)
                    })
                })
                .map(|(_, one)| one.name.clone())
                .collect()
        };
        for name in stalled(&differences.desired).difference(&stalled(&differences.current)) {
            if let Some(group) = differences.desired.availability_group(name) {
                let (required, synchronized) = (
                    group.group.required_synchronized_secondaries.into(),
                    group.secondaries().filter(|one| group.has_all_commits(*one)).count(),
                );
                if synchronized < required {
                    let group = name.clone();
                    self.overridable_blockers.push(OverridableBlocker::TooFewSecondaries {
                        group,
                        required,
                        synchronized,
                    });
                    continue;
                }
            }
            let role = differences.desired.description().role_of(name);
            self.overridable_blockers.push(OverridableBlocker::ResourceCannotComeOnline {
                role: role.to_owned(),
                node: differences.desired.owner(role).unwrap_or_default().to_owned(),
                resource: name.clone(),
            });
        }
    }

    fn check_end_state(&mut self, differences: &Differences, end: &LiveCluster, workloads: &WorkloadIndex) {
        for (setting, wanted) in differences.changes.iter().chain(&differences.groups.results).cloned() {
            let found = read_setting_even_offline(end, &setting);
            if !found.is_equivalent_to(&wanted) {
                self.hard_blockers.push(HardPlanBlocker::DesiredValueNotReached { setting, found, wanted });
            }
        }
        let (desired, mut left_offline) = (&differences.desired, workloads.offline(end));
        let offline_in_desired = workloads.offline(desired);
        // A workload may stay offline if the desired estate says so, but not if it merely fails there too.
        left_offline.retain(|name| {
            !offline_in_desired.contains(name)
                || desired.resource(name).is_ok_and(|id| desired.estate().resources[id].starts_online)
        });
        if !left_offline.is_empty() {
            self.overridable_blockers.push(OverridableBlocker::WorkloadsLeftOffline(left_offline));
        }
    }

    fn check_findings_and_promises(&mut self, before: &Checks, after: &Checks) {
        for promise in &after.broken_promises {
            match before.kept_promises.contains(promise) {
                true => self.overridable_blockers.push(OverridableBlocker::PromiseBroken(promise.clone())),
                false => self.warnings.push(PlanWarning::PromiseNotKept(promise.clone())),
            }
        }
        self.preexisting_errors =
            after.findings.iter().filter(|finding| is_unacknowledged_error(finding)).cloned().collect();
        let new = after.clone().without_preexisting_problems(before);
        self.preexisting_errors.retain(|finding| !new.findings.contains(finding));
        self.broken_promise_count = after.broken_promises.len();
        self.kept_promise_count = new.kept_promises.difference(&new.unproven_promises).count();
        self.unproven_promises = new.unproven_promises;
        self.warnings.extend(new.client_refusals.into_iter().map(PlanWarning::ClientRequestRefused));
        // Findings about a paused node or an offline resource are skipped, because the desired estate asks
        // for that state.
        for finding in new.findings.iter().filter(|finding| !is_runtime_state_rule(finding.code)).cloned() {
            if is_plan_blocking_finding(&finding) {
                self.overridable_blockers.push(OverridableBlocker::NewValidationFinding(finding));
            } else if !is_left_of_fixed_error(&finding, before, after) {
                self.non_blocking_findings.push(finding);
            }
        }
    }

    fn check_step_failures(&mut self, steps: &[PlanStep], failures: &[StepFailures]) {
        for ((number, step), failures) in (1..).zip(steps).zip(failures) {
            if step.cluster_after().simulation().quorum_losses()
                > step.cluster_before().simulation().quorum_losses()
            {
                self.overridable_blockers.push(OverridableBlocker::QuorumLost { step: number });
            }
            if let Some(failure) = failures
                .results
                .iter()
                .find(|failure| !failure.offline_due_to_plan.is_empty() && failure.recovery.is_none())
            {
                self.overridable_blockers.push(OverridableBlocker::UnrecoverableStepFailure {
                    step: number,
                    event: failure.failure.clone(),
                    offline: failure.offline_due_to_plan.clone(),
                    is_basic_replacement: matches!(failure.failure, FailureEvent::NodeLost(_))
                        && failure
                            .offline_due_to_plan
                            .iter()
                            .all(|name| replicas::awaits_basic_secondary(name, &steps[number - 1..])),
                });
            }
        }
    }
}
