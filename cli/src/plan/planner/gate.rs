//! The gate: the safety checks that decide whether a simulated change plan may be run.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::{overloads, services, wrong_configurations};
use callboard_sim::model::scenario::Action;
use callboard_sim::model::version::WindowsVersion;
use callboard_validator::change::{Key, Kind, LiveCluster, Refusal, Setting, Value, Witness};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;
use callboard_validator::rules::{blocks_change_plan, is_runtime_state_rule};
use callboard_validator::words::names::same_name;

use super::addresses::{network_subnet_mask, subnet_mask};
use super::checks::{PromiseTestDepth, StateCheckResults};
use super::differences::{ClusterDifferences, read_setting_even_offline};
use super::failures::{StepFailures, simulate_node_loss};
use super::moves::RoleMoveAssessment;
use super::order::OrderedSteps;
use super::reasons::{HardPlanBlocker, OverridableBlocker, PlanUncertainty, PlanWarning, ProblemAfterMove};
use super::services::WindowsServiceKind;
use super::step::{ObjectLifecycleEffect, PlanStep, owning_object, run_until_stable};
use super::tasks::disks::takes_over_drive_letter;
use super::workloads::WorkloadIndex;

/// The subnet mask of a load balancer's address, which is valid in any network.
const LOAD_BALANCER_SUBNET_MASK: &str = "255.255.255.255";

/// The results of a change plan's safety checks: reasons to refuse the plan, and warnings about it. The gate
/// is open if none of them blocks the plan.
#[derive(Default)]
pub(crate) struct SafetyGate {
    /// The settings whose current value is missing from the estate. They block the plan, even with
    /// `--override`.
    pub(crate) settings_with_unknown_value: Vec<Setting>,
    pub(crate) hard_blockers: Vec<HardPlanBlocker>,
    pub(crate) overridable_blockers: Vec<OverridableBlocker>,
    pub(crate) plan_warnings: Vec<PlanWarning>,
    pub(crate) uncertainties: Vec<PlanUncertainty>,
    /// The validation findings that the plan introduces, but that do not block it.
    pub(crate) non_blocking_findings: Vec<Finding>,
    /// The errors of the current estate that the plan does not fix.
    pub(crate) preexisting_errors: Vec<Finding>,
    pub(crate) kept_promise_count: usize,
    pub(crate) unproven_promises: BTreeSet<String>,
}

fn is_unacknowledged_error(finding: &Finding) -> bool {
    finding.severity == Severity::Error && finding.acknowledged.is_none()
}

fn is_plan_blocking_finding(finding: &Finding) -> bool {
    blocks_change_plan(finding) && finding.acknowledged.is_none() && !is_runtime_state_rule(finding.code)
}

impl SafetyGate {
    pub(super) fn evaluate(
        differences: &ClusterDifferences<'_>,
        order: &OrderedSteps,
        (checks, failures): (&[StateCheckResults], &[StepFailures]),
        end: &LiveCluster,
        workloads: &WorkloadIndex,
        ends: [StateCheckResults; 2],
    ) -> Result<SafetyGate, Refusal> {
        let mut gate = SafetyGate::default();
        gate.check_values_are_known(differences, &order.steps);
        gate.check_desired_estate(differences);
        if let Some((title, why)) = order.blocked_task.clone() {
            gate.hard_blockers.push(HardPlanBlocker::StepRefused { title, why });
            // The cause is often an error in the desired estate, so report those too.
            let flaws = StateCheckResults::run_without_fault_tests(&differences.desired_cluster)
                .without_preexisting_problems(&ends[0])
                .findings
                .into_iter();
            gate.overridable_blockers
                .extend(flaws.filter(is_plan_blocking_finding).map(OverridableBlocker::NewValidationFinding));
            return Ok(gate);
        }
        if gate.settings_with_unknown_value.is_empty() {
            gate.check_end_state(differences, end, workloads);
            gate.check_progress_is_detectable(&order.steps);
        }
        gate.check_windows_accepts_changes(differences, &order.steps, end);
        gate.check_duplicate_identifiers(&order.steps, checks, &ends[1]);
        gate.check_findings_and_promises(differences, ends)?;
        gate.check_possible_owners(differences.current_cluster, &order.steps, end);
        gate.check_ssis_configurations(differences.current_cluster, &order.steps);
        gate.check_overloads(differences.current_cluster, &order.steps, end);
        gate.check_step_failures(&order.steps, failures);
        gate.check_node_losses(differences.current_cluster, end, workloads);
        Ok(gate)
    }

    pub(super) fn add_move_warnings(&mut self, moves: &[RoleMoveAssessment]) {
        for caution in moves.iter().flat_map(RoleMoveAssessment::plan_warnings) {
            let is_known = |known: &PlanWarning| match (known, &caution) {
                (
                    PlanWarning::NodeOverload { node, .. } | PlanWarning::PossibleNodeOverload { node, .. },
                    PlanWarning::PossibleNodeOverload { node: other, .. },
                ) => node == other,
                _ => *known == caution,
            };
            if !self.plan_warnings.iter().any(is_known) {
                self.plan_warnings.push(caution);
            }
        }
        for uncertainty in moves.iter().flat_map(RoleMoveAssessment::uncertainties) {
            if !self.uncertainties.contains(&uncertainty) {
                self.uncertainties.push(uncertainty);
            }
        }
    }

    pub(crate) fn allows_plan_to_run(&self, is_overridden: bool) -> bool {
        self.settings_with_unknown_value.is_empty()
            && self.hard_blockers.is_empty()
            && (self.overridable_blockers.is_empty() || is_overridden)
    }

    /// Checks for values and commands that the simulation accepts but a real cluster would reject.
    fn check_windows_accepts_changes(
        &mut self,
        differences: &ClusterDifferences<'_>,
        steps: &[PlanStep],
        end: &LiveCluster,
    ) {
        let changes = || steps.iter().flat_map(|step| &step.changes);
        let windows = differences.current_cluster.estate().cluster.windows;
        if windows < WindowsVersion::Ws2008R2 && !steps.is_empty() {
            self.hard_blockers.push(HardPlanBlocker::NoClusterCmdlets(windows));
        } else if windows < WindowsVersion::Ws2012
            && changes().any(|one| matches!(one.setting, Setting::Checkpoint { .. }))
        {
            self.plan_warnings.push(PlanWarning::NoCheckpointCmdlets(windows));
        }
        let mut addresses = BTreeSet::new();
        for change in changes().filter(|change| change.effect_on_object != ObjectLifecycleEffect::Removed) {
            match (&change.setting, &change.to) {
                (_, Value::Witness(Witness::Share(Some(path)), _)) if !path.starts_with(r"\\") => {
                    self.hard_blockers.push(HardPlanBlocker::WitnessPathNotUnc(path.clone()));
                }
                (Setting::StartType { node, service }, to) => {
                    let is_disabled = match differences.service_class(service) {
                        WindowsServiceKind::ClusterService => *to != Value::Word("Automatic"),
                        WindowsServiceKind::ClusteredSqlInstance => *to == Value::DISABLED,
                        WindowsServiceKind::Simulated | WindowsServiceKind::NotSimulated => false,
                    };
                    let (node, service, start_type) = (node.clone(), service.clone(), to.clone());
                    self.overridable_blockers.extend(
                        is_disabled.then_some(OverridableBlocker::ServiceDisabled {
                            node,
                            service,
                            start_type,
                        }),
                    );
                }
                (Setting::Property(name, property), _)
                    if matches!(property.estate_key(), Key::Address | Key::Network | Key::SubnetMask) =>
                {
                    addresses.insert(name);
                }
                (Setting::Resource(new), _) if change.from == Value::None => {
                    let gone = changes().filter_map(|one| match &one.setting {
                        Setting::Resource(old)
                            if one.to == Value::None && takes_over_drive_letter(differences, new, old) =>
                        {
                            Some(old.clone())
                        }
                        _ => None,
                    });
                    self.plan_warnings
                        .extend(gone.map(|old| PlanWarning::PossiblyRenamedDisk { old, new: new.clone() }));
                }
                _ => {}
            }
        }
        for resource in addresses {
            if let Some((mask, of_network)) =
                subnet_mask(end, resource).zip(network_subnet_mask(end, resource))
                && mask != of_network
                && mask != LOAD_BALANCER_SUBNET_MASK
            {
                self.overridable_blockers.push(OverridableBlocker::SubnetMaskDiffers {
                    resource: resource.clone(),
                    mask,
                    network_mask: of_network,
                });
            }
        }
    }

    /// Blocks the plan if two resources share an address, drive letter or name between steps. Other temporary
    /// errors are harmless.
    fn check_duplicate_identifiers(
        &mut self,
        steps: &[PlanStep],
        checks: &[StateCheckResults],
        end: &StateCheckResults,
    ) {
        let mut known: BTreeSet<&str> = end.findings.iter().map(|finding| finding.message.as_str()).collect();
        for ((step, one), checks) in (1..).zip(steps).zip(checks) {
            if one.changes.iter().any(|change| change.to == Value::ONLINE) {
                let collisions = checks.findings.iter().filter(|finding| {
                    finding.implies(Implication::Duplicate) && is_unacknowledged_error(finding)
                });
                let new = collisions.filter(|finding| known.insert(&finding.message));
                self.overridable_blockers.extend(new.map(|finding| {
                    OverridableBlocker::DuplicateIdentifier { step, finding: finding.clone() }
                }));
            }
        }
    }

    /// Blocks the plan if a step moves SSIS to a node on which it loads a wrong configuration, even if that
    /// error existed before.
    fn check_ssis_configurations(&mut self, start: &LiveCluster, steps: &[PlanStep]) {
        let wrong = |cluster: &LiveCluster| -> Vec<(String, String)> {
            let (estate, world) = (cluster.estate(), cluster.simulation().world());
            let place = |id| estate.cluster.nodes[world.owner_of(estate, id)].name.clone();
            wrong_configurations(estate, world)
                .into_iter()
                .map(|(id, _)| (estate.resources[id].name.clone(), place(id)))
                .collect()
        };
        let mut known: BTreeSet<String> = wrong(start).into_iter().map(|(resource, _)| resource).collect();
        known.extend(self.overridable_blockers.iter().filter_map(|objection| match objection {
            OverridableBlocker::ResourceProblemAfterMove {
                resource,
                problem: ProblemAfterMove::WrongConfiguration,
                ..
            } => Some(resource.clone()),
            _ => None,
        }));
        for (step, one) in (1..)
            .zip(steps)
            .filter(|(_, one)| !matches!(one.last_change().setting, Setting::ObjectName { .. }))
        {
            let new =
                wrong(one.cluster_after()).into_iter().filter(|(resource, _)| known.insert(resource.clone()));
            self.overridable_blockers.extend(
                new.map(|(resource, node)| OverridableBlocker::WrongConfiguration { step, resource, node }),
            );
        }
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
                    self.plan_warnings.push(PlanWarning::NodeOverload {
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

    /// Checks that the old value of each changed setting is known, which the undo needs, and also its new
    /// value, which the command needs.
    fn check_values_are_known(&mut self, differences: &ClusterDifferences<'_>, steps: &[PlanStep]) {
        let is_optional = |setting: &Setting| {
            matches!(
                setting,
                Setting::Property(_, property)
                    if !property.has_default() && !property.is_needed()
            )
        };
        let lacks_path = |witness: &Value| matches!(witness, Value::Witness(Witness::Share(None), _));
        let mut unread: Vec<Setting> = Vec::new();
        let mut with_unread_dependencies = differences.current_cluster.description().names(Kind::Resource);
        with_unread_dependencies
            .retain(|name| !differences.current_cluster.is_known(&Setting::Dependencies(name.clone())));
        for change in steps
            .iter()
            .flat_map(|step| &step.changes)
            .filter(|change| change.effect_on_object == ObjectLifecycleEffect::Kept)
        {
            let (kind, name) = owning_object(&change.setting);
            if !differences.current_cluster.is_known(&change.setting) || lacks_path(&change.from) {
                unread.push(change.setting.clone());
            }
            if lacks_path(&change.to) {
                self.hard_blockers.push(HardPlanBlocker::WitnessPathMissing);
            }
            let unknown_settings = |cluster: &LiveCluster| -> Vec<Setting> {
                cluster
                    .settings_of(kind, name)
                    .into_iter()
                    .filter(|one| !cluster.is_known(one) && !is_optional(one))
                    .collect()
            };
            match (&change.setting, &change.from, &change.to) {
                (Setting::Resource(_) | Setting::Role(_), _, Value::None) => {
                    unread.extend(unknown_settings(differences.current_cluster));
                    unread.extend(
                        [Setting::Checkpoint { resource: name.to_owned(), key: "*".to_owned() }]
                            .into_iter()
                            .filter(|any| {
                                kind == Kind::Resource && !differences.current_cluster.is_known(any)
                            }),
                    );
                }
                // The dependencies in a role determine which other resources stop or start with this one.
                (Setting::State(_), _, to) => {
                    let described = change.cluster_before.description();
                    let concerned = |other: &String| {
                        (*to == Value::ONLINE) == same_name(other, name)
                            && same_name(described.role_of(other), described.role_of(name))
                    };
                    unread.extend(
                        with_unread_dependencies
                            .iter()
                            .filter(|other| concerned(other))
                            .cloned()
                            .map(Setting::Dependencies),
                    );
                }
                (Setting::Resource(_), Value::None, _) => {
                    for setting in unknown_settings(&differences.desired_cluster) {
                        if let Setting::Property(_, property) = setting
                            && property.is_needed()
                        {
                            self.hard_blockers.push(HardPlanBlocker::ResourcePropertyMissing {
                                resource: name.to_owned(),
                                property,
                            });
                        }
                    }
                }
                _ => {}
            }
        }
        unread.extend(unknown_current_values(differences, steps));
        let mut seen = BTreeSet::new();
        self.settings_with_unknown_value =
            unread.into_iter().filter(|setting| seen.insert(setting.identity())).collect();
    }

    /// Blocks the plan if a resource of the desired estate cannot come online. The steps would otherwise
    /// reproduce that broken state.
    fn check_desired_estate(&mut self, differences: &ClusterDifferences<'_>) {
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
        for name in stalled(&differences.desired_cluster).difference(&stalled(differences.current_cluster)) {
            let role = differences.desired_cluster.description().role_of(name);
            self.overridable_blockers.push(OverridableBlocker::ResourceCannotComeOnline {
                role: role.to_owned(),
                node: differences.desired_cluster.owner(role).unwrap_or_default().to_owned(),
                resource: name.clone(),
            });
        }
    }

    fn check_end_state(
        &mut self,
        differences: &ClusterDifferences<'_>,
        end: &LiveCluster,
        workloads: &WorkloadIndex,
    ) {
        for (setting, to) in differences
            .pending_changes
            .iter()
            .filter(|(setting, to)| !read_setting_even_offline(end, setting).is_equivalent_to(to))
        {
            self.hard_blockers.push(HardPlanBlocker::DesiredValueNotReached {
                setting: setting.clone(),
                found: read_setting_even_offline(end, setting),
                wanted: to.clone(),
            });
        }
        let left_offline = &workloads.offline_non_auxiliary_workloads(end)
            - &workloads.offline_non_auxiliary_workloads(&differences.desired_cluster);
        let should_be_online = |name: &String| {
            differences
                .desired_cluster
                .resource(name)
                .is_ok_and(|id| differences.desired_cluster.estate().resources[id].starts_online)
        };
        let left_offline: BTreeSet<String> = left_offline
            .into_iter()
            .chain(workloads.offline_non_auxiliary_workloads(end).into_iter().filter(should_be_online))
            .collect();
        if !left_offline.is_empty() {
            self.overridable_blockers.push(OverridableBlocker::WorkloadsLeftOffline(left_offline));
        }
    }

    /// Checks that the cluster looks different after every change, because the script infers its progress
    /// from the cluster's state.
    fn check_progress_is_detectable(&mut self, steps: &[PlanStep]) {
        let (mut first, mut changed) = (BTreeMap::new(), BTreeMap::new());
        let mut seen = BTreeSet::from([changed.clone()]);
        for (number, step) in (1..).zip(steps) {
            for change in &step.changes {
                let from = if change.effect_on_object == ObjectLifecycleEffect::Created {
                    &Value::Unknown
                } else {
                    &change.from
                };
                for (setting, from, to) in [(&change.setting, from, &change.to)]
                    .into_iter()
                    .chain(change.side_effects.iter().map(|(setting, from, to)| (setting, from, to)))
                {
                    if first.entry(setting.identity()).or_insert(from).is_equivalent_to(to) {
                        changed.remove(&setting.identity());
                    } else {
                        changed.insert(setting.identity(), to.to_string().to_lowercase());
                    }
                }
                if !seen.insert(changed.clone()) {
                    return self
                        .hard_blockers
                        .push(HardPlanBlocker::StepProgressUndetectable { step: number });
                }
            }
        }
    }

    fn check_findings_and_promises(
        &mut self,
        differences: &ClusterDifferences<'_>,
        [mut before, after]: [StateCheckResults; 2],
    ) -> Result<(), Refusal> {
        if after.broken_promises.iter().any(|promise| {
            !before.kept_promises.contains(promise) && !before.broken_promises.contains(promise)
        }) {
            // A promise that is new in the desired estate may already hold for the current cluster.
            let mut start = differences.current_cluster.clone();
            start.copy_annotations_from(differences.desired_cluster.description())?;
            before
                .kept_promises
                .extend(StateCheckResults::run(&start, PromiseTestDepth::FaultSequences).kept_promises);
        }
        for promise in &after.broken_promises {
            match before.kept_promises.contains(promise) {
                true => self.overridable_blockers.push(OverridableBlocker::PromiseBroken(promise.clone())),
                false => self.plan_warnings.push(PlanWarning::PromiseNotKept(promise.clone())),
            }
        }
        self.preexisting_errors =
            after.findings.iter().filter(|finding| is_unacknowledged_error(finding)).cloned().collect();
        let new = after.without_preexisting_problems(&before);
        self.preexisting_errors.retain(|finding| !new.findings.contains(finding));
        self.kept_promise_count = new.kept_promises.difference(&new.unproven_promises).count();
        self.unproven_promises = new.unproven_promises;
        self.plan_warnings.extend(new.client_refusals.into_iter().map(PlanWarning::ClientRequestRefused));
        // Findings about a paused node or an offline resource are skipped, because the desired estate asks
        // for that state.
        for finding in new.findings.into_iter().filter(|finding| !is_runtime_state_rule(finding.code)) {
            if is_plan_blocking_finding(&finding) {
                self.overridable_blockers.push(OverridableBlocker::NewValidationFinding(finding));
            } else {
                self.non_blocking_findings.push(finding);
            }
        }
        Ok(())
    }

    /// Moves each affected role to each of its possible owners, because being online on one node proves
    /// nothing about the others.
    fn check_possible_owners(&mut self, start: &LiveCluster, steps: &[PlanStep], end: &LiveCluster) {
        let estate = end.estate();
        let with_ssis = estate
            .intended
            .iter()
            .map(|ssis| estate.groups[estate.resources[ssis.resource].group].name.as_str());
        let roles: BTreeSet<&str> = steps
            .iter()
            .flat_map(|step| &step.changes)
            .filter_map(|change| change.role())
            .chain(with_ssis)
            .collect();
        for role in roles {
            for node in estate.cluster.nodes.iter().map(|node| &node.name) {
                if let Some((resource, flaw)) = problem_after_move(end, role, node)
                    .filter(|flaw| problem_after_move(start, role, node).as_ref() != Some(flaw))
                {
                    self.overridable_blockers.push(OverridableBlocker::ResourceProblemAfterMove {
                        role: role.to_owned(),
                        node: node.clone(),
                        resource,
                        problem: flaw,
                    });
                }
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
            if let Some(failure) = failures.failure_results.iter().find(|failure| {
                !failure.workloads_offline_due_to_plan.is_empty() && failure.recovery.is_none()
            }) {
                self.overridable_blockers.push(OverridableBlocker::UnrecoverableStepFailure {
                    step: number,
                    event: failure.failure.clone(),
                    offline: failure.workloads_offline_due_to_plan.clone(),
                });
            }
        }
    }

    fn check_node_losses(&mut self, start: &LiveCluster, end: &LiveCluster, workloads: &WorkloadIndex) {
        for node in end.description().names(Kind::Node) {
            let lost = &workloads.offline_non_auxiliary_workloads(&simulate_node_loss(end, &node))
                - &workloads.offline_non_auxiliary_workloads(end);
            // Warn only if the workload survives today both the loss of this node and the loss of its current
            // owner.
            let survived = |name: &String| {
                [Some(node.as_str()), start.owner(start.description().role_of(name))]
                    .into_iter()
                    .flatten()
                    .all(|node| {
                        !workloads
                            .offline_non_auxiliary_workloads(&simulate_node_loss(start, node))
                            .contains(name)
                    })
            };
            let lost: Vec<String> = lost.into_iter().filter(survived).collect();
            if !lost.is_empty() {
                self.plan_warnings.push(PlanWarning::NewSinglePointOfFailure { node, offline: lost });
            }
        }
    }
}

/// Moves a role to a node, and returns the first resource that fails or is wrongly configured there. A
/// refused move counts as harmless.
fn problem_after_move(cluster: &LiveCluster, role: &str, node: &str) -> Option<(String, ProblemAfterMove)> {
    let (group, mut moved) = (cluster.role(role).ok()?, cluster.clone());
    moved.start_action(&Action::Move { group, to: Some(cluster.node(node).ok()?) }).ok()?;
    run_until_stable(&mut moved);
    let (estate, before, after) =
        (cluster.estate(), cluster.simulation().world(), moved.simulation().world());
    if let Some(lost) = services(estate, group)
        .into_iter()
        .find(|one| before.serving(estate, *one) && !after.serving(estate, *one))
    {
        return Some((estate.resources[lost].name.clone(), ProblemAfterMove::Offline));
    }
    let (wrong, _) = wrong_configurations(estate, after)
        .into_iter()
        .find(|(one, _)| estate.resources[*one].group == group)?;
    Some((estate.resources[wrong].name.clone(), ProblemAfterMove::WrongConfiguration))
}

/// Returns the settings to change whose current value is neither stated nor derived.
fn unknown_current_values(differences: &ClusterDifferences<'_>, steps: &[PlanStep]) -> Vec<Setting> {
    // The undo of an address change derives the mask and the network from the old address.
    let implied = steps.iter().flat_map(|step| &step.changes).flat_map(|change| &change.implied_changes);
    let derived: BTreeSet<String> = implied
        .filter(|(setting, ..)| matches!(setting, Setting::Property(..)))
        .map(|(setting, ..)| setting.identity())
        .collect();
    let wanted = differences.pending_changes.iter().map(|(setting, _)| setting);

    wanted
        .filter(|setting| {
            !differences.current_cluster.is_known(setting) && !derived.contains(&setting.identity())
        })
        .cloned()
        .collect()
}
