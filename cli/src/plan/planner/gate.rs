//! The gate: the safety checks that decide whether a rehearsed plan may be run.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::{overloads, services, wrong_configurations};
use callboard_sim::model::scenario::Action;
use callboard_sim::model::version::WindowsVersion;
use callboard_validator::change::{Key, Kind, LiveCluster, Refusal, Setting, Value, Witness};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rules::{blocks_plan, describes_state};
use callboard_validator::words::names::same_name;

use super::addresses::{mask_of, mask_of_network};
use super::checks::{PromiseDepth, StateChecks};
use super::differences::{Differences, stored_value};
use super::failures::{StepFailures, after_node_loss};
use super::moves::AssessedMove;
use super::order::OrderedSteps;
use super::reasons::{Caution, NodeProblem, Objection, Obstacle, Uncertainty};
use super::services::ServiceClass;
use super::step::{Lifecycle, Step, object_of, settle};
use super::tasks::disks::takes_over_letter;
use super::workloads::Workloads;

/// The codes of the rules that detect a duplicate address, drive letter or DNS name.
const COLLISION_RULES: [&str; 3] = ["CLU032", "CLU033", "CLU034"];
/// The subnet mask of a load balancer's address, which is valid in any network.
const HOST_MASK: &str = "255.255.255.255";

/// The reasons to refuse a plan or to warn about it. The gate is open if none of them blocks the plan.
#[derive(Default)]
pub(crate) struct Gate {
    /// The settings whose current value is missing from the estate. An override cannot accept these.
    pub(crate) unread: Vec<Setting>,
    pub(crate) obstacles: Vec<Obstacle>,
    pub(crate) objections: Vec<Objection>,
    pub(crate) cautions: Vec<Caution>,
    pub(crate) uncertainties: Vec<Uncertainty>,
    /// The findings that the plan introduces, but that do not close the gate.
    pub(crate) warnings: Vec<Finding>,
    /// The errors of the current estate that the plan does not fix.
    pub(crate) older_errors: Vec<Finding>,
    pub(crate) kept_promises: usize,
    pub(crate) open_promises: BTreeSet<String>,
}

fn is_error(finding: &Finding) -> bool {
    finding.severity == Severity::Error && finding.acknowledged.is_none()
}

fn closes_gate(finding: &Finding) -> bool {
    blocks_plan(finding) && finding.acknowledged.is_none() && !describes_state(finding.code)
}

impl Gate {
    pub(super) fn of(
        all: &Differences<'_>,
        order: &OrderedSteps,
        (checks, failures): (&[StateChecks], &[StepFailures]),
        end: &LiveCluster,
        workloads: &Workloads,
        ends: [StateChecks; 2],
    ) -> Result<Gate, Refusal> {
        let mut gate = Gate::default();
        gate.check_values(all, &order.steps);
        gate.check_desired(all);
        if let Some((title, why)) = order.stuck.clone() {
            gate.obstacles.push(Obstacle::StepRefused { title, why });
            // The cause is often an error in the desired estate, so report those too.
            let flaws = StateChecks::without_promises(&all.desired).new_since(&ends[0]).findings.into_iter();
            gate.objections.extend(flaws.filter(closes_gate).map(Objection::Finding));
            return Ok(gate);
        }
        if gate.unread.is_empty() {
            gate.check_end_state(all, end, workloads);
            gate.check_states_are_distinct(&order.steps);
        }
        gate.check_changes(all, &order.steps, end);
        gate.check_collisions(&order.steps, checks, &ends[1]);
        gate.check_findings_and_promises(all, ends)?;
        gate.check_owners(all.current, &order.steps, end);
        gate.check_configurations(all.current, &order.steps);
        gate.check_loads(all.current, &order.steps, end);
        gate.check_failures(&order.steps, failures);
        gate.check_losses(all.current, end, workloads);
        Ok(gate)
    }

    pub(super) fn add_moves(&mut self, moves: &[AssessedMove]) {
        for caution in moves.iter().flat_map(AssessedMove::cautions) {
            let is_known = |known: &Caution| match (known, &caution) {
                (
                    Caution::Overload { node, .. } | Caution::PossibleOverload { node, .. },
                    Caution::PossibleOverload { node: other, .. },
                ) => node == other,
                _ => *known == caution,
            };
            if !self.cautions.iter().any(is_known) {
                self.cautions.push(caution);
            }
        }
        for doubt in moves.iter().flat_map(AssessedMove::uncertainties) {
            if !self.uncertainties.contains(&doubt) {
                self.uncertainties.push(doubt);
            }
        }
    }

    pub(crate) fn is_open(&self, is_overridden: bool) -> bool {
        self.unread.is_empty() && self.obstacles.is_empty() && (self.objections.is_empty() || is_overridden)
    }

    /// Checks for values and commands that the simulation accepts but a real cluster would reject.
    fn check_changes(&mut self, all: &Differences<'_>, steps: &[Step], end: &LiveCluster) {
        let changes = || steps.iter().flat_map(|step| &step.changes);
        let windows = all.current.estate().cluster.windows;
        if windows < WindowsVersion::Ws2008R2 && !steps.is_empty() {
            self.obstacles.push(Obstacle::NoCmdlets(windows));
        } else if windows < WindowsVersion::Ws2012
            && changes().any(|one| matches!(one.setting, Setting::Checkpoint { .. }))
        {
            self.cautions.push(Caution::CheckpointCmdlets(windows));
        }
        let mut addresses = BTreeSet::new();
        for change in changes().filter(|change| change.lifecycle != Lifecycle::Removed) {
            match (&change.setting, &change.to) {
                (_, Value::Witness(Witness::Share(Some(path)), _)) if !path.starts_with(r"\\") => {
                    self.obstacles.push(Obstacle::WitnessPathNotUnc(path.clone()));
                }
                (Setting::StartType { node, service }, to) => {
                    let is_disabled = match all.service_class(service) {
                        ServiceClass::Cluster => *to != Value::Word("Automatic"),
                        ServiceClass::Instance => *to == Value::DISABLED,
                        ServiceClass::Simulated | ServiceClass::Foreign => false,
                    };
                    let (node, service, start_type) = (node.clone(), service.clone(), to.clone());
                    self.objections.extend(is_disabled.then_some(Objection::ServiceDisabled {
                        node,
                        service,
                        start_type,
                    }));
                }
                (Setting::Property(name, property), _)
                    if matches!(property.id(), Key::Address | Key::Network | Key::SubnetMask) =>
                {
                    addresses.insert(name);
                }
                (Setting::Resource(new), _) if change.from == Value::None => {
                    let gone = changes().filter_map(|one| match &one.setting {
                        Setting::Resource(old)
                            if one.to == Value::None && takes_over_letter(all, new, old) =>
                        {
                            Some(old.clone())
                        }
                        _ => None,
                    });
                    self.cautions.extend(gone.map(|old| Caution::DiskTakenAsNew { old, new: new.clone() }));
                }
                _ => {}
            }
        }
        for resource in addresses {
            if let Some((mask, of_network)) = mask_of(end, resource).zip(mask_of_network(end, resource))
                && mask != of_network
                && mask != HOST_MASK
            {
                self.objections.push(Objection::MaskDiffers { resource: resource.clone(), mask, of_network });
            }
        }
    }

    /// Objects if two resources share an address, drive letter or name between steps. Other temporary errors
    /// are harmless.
    fn check_collisions(&mut self, steps: &[Step], checks: &[StateChecks], end: &StateChecks) {
        let mut known: BTreeSet<&str> = end.findings.iter().map(|finding| finding.message.as_str()).collect();
        for ((step, one), checks) in (1..).zip(steps).zip(checks) {
            if one.changes.iter().any(|change| change.to == Value::ONLINE) {
                let collisions = checks
                    .findings
                    .iter()
                    .filter(|finding| COLLISION_RULES.contains(&finding.code) && is_error(finding));
                let new = collisions.filter(|finding| known.insert(&finding.message));
                self.objections
                    .extend(new.map(|finding| Objection::Collision { step, finding: finding.clone() }));
            }
        }
    }

    /// Objects if a step moves SSIS to a node on which it loads a wrong configuration, even if that error
    /// existed before.
    fn check_configurations(&mut self, start: &LiveCluster, steps: &[Step]) {
        let wrong = |cluster: &LiveCluster| -> Vec<(String, String)> {
            let (estate, world) = (cluster.estate(), cluster.simulation().world());
            let place = |id| estate.cluster.nodes[world.owner_of(estate, id)].name.clone();
            wrong_configurations(estate, world)
                .into_iter()
                .map(|(id, _)| (estate.resources[id].name.clone(), place(id)))
                .collect()
        };
        let mut known: BTreeSet<String> = wrong(start).into_iter().map(|(resource, _)| resource).collect();
        known.extend(self.objections.iter().filter_map(|objection| match objection {
            Objection::FlawOnNode { resource, flaw: NodeProblem::WrongConfiguration, .. } => {
                Some(resource.clone())
            }
            _ => None,
        }));
        for (step, one) in
            (1..).zip(steps).filter(|(_, one)| !matches!(one.last().setting, Setting::Name { .. }))
        {
            let new = wrong(one.after()).into_iter().filter(|(resource, _)| known.insert(resource.clone()));
            self.objections.extend(new.map(|(resource, node)| Objection::WrongConfiguration {
                step,
                resource,
                node,
            }));
        }
    }

    fn check_loads(&mut self, start: &LiveCluster, steps: &[Step], end: &LiveCluster) {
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
        for (step, cluster) in
            (1..).zip(steps.iter().map(Step::after)).chain(steps.last().map(|_| (steps.len(), end)))
        {
            for (key, (load, capacity)) in loads(cluster) {
                if is_worse(&key, load) && reported.insert(key.clone()) {
                    let lasts = after.get(&key).is_some_and(|(load, _)| is_worse(&key, *load));
                    self.cautions.push(Caution::Overload {
                        step,
                        node: key.0,
                        unit: key.1,
                        load,
                        capacity,
                        lasts,
                    });
                }
            }
        }
    }

    /// Checks that each old value is known for the undo, and each new value for the command.
    fn check_values(&mut self, all: &Differences<'_>, steps: &[Step]) {
        let is_optional = |setting: &Setting| {
            matches!(
                setting,
                Setting::Property(_, property)
                    if !property.has_default() && !property.is_needed()
            )
        };
        let lacks_path = |witness: &Value| matches!(witness, Value::Witness(Witness::Share(None), _));
        let mut unread: Vec<Setting> = Vec::new();
        let mut with_unread_dependencies = all.current.description().names(Kind::Resource);
        with_unread_dependencies.retain(|name| !all.current.knows(&Setting::Dependencies(name.clone())));
        for change in
            steps.iter().flat_map(|step| &step.changes).filter(|change| change.lifecycle == Lifecycle::Kept)
        {
            let (kind, name) = object_of(&change.setting);
            if !all.current.knows(&change.setting) || lacks_path(&change.from) {
                unread.push(change.setting.clone());
            }
            if lacks_path(&change.to) {
                self.obstacles.push(Obstacle::WitnessPathMissing);
            }
            let unknown_settings = |cluster: &LiveCluster| -> Vec<Setting> {
                cluster
                    .settings_of(kind, name)
                    .into_iter()
                    .filter(|one| !cluster.knows(one) && !is_optional(one))
                    .collect()
            };
            match (&change.setting, &change.from, &change.to) {
                (Setting::Resource(_) | Setting::Role(_), _, Value::None) => {
                    unread.extend(unknown_settings(all.current));
                    unread.extend(
                        [Setting::Checkpoint { resource: name.to_owned(), key: "*".to_owned() }]
                            .into_iter()
                            .filter(|any| kind == Kind::Resource && !all.current.knows(any)),
                    );
                }
                // The dependencies in a role determine which other resources stop or start with this one.
                (Setting::State(_), _, to) => {
                    let described = change.before.description();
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
                    for setting in unknown_settings(&all.desired) {
                        if let Setting::Property(_, property) = setting
                            && property.is_needed()
                        {
                            self.obstacles
                                .push(Obstacle::PropertyMissing { resource: name.to_owned(), property });
                        }
                    }
                }
                _ => {}
            }
        }
        unread.extend(unknown_current_values(all, steps));
        let mut seen = BTreeSet::new();
        self.unread = unread.into_iter().filter(|setting| seen.insert(setting.identity())).collect();
    }

    /// Objects if a resource of the desired estate cannot come online. The steps would otherwise reproduce
    /// that broken state.
    fn check_desired(&mut self, all: &Differences<'_>) {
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
        for name in stalled(&all.desired).difference(&stalled(all.current)) {
            let role = all.desired.description().role_of(name);
            self.objections.push(Objection::CannotBeOnline {
                role: role.to_owned(),
                node: all.desired.owner(role).unwrap_or_default().to_owned(),
                resource: name.clone(),
            });
        }
    }

    fn check_end_state(&mut self, all: &Differences<'_>, end: &LiveCluster, workloads: &Workloads) {
        for (setting, to) in all.wanted.iter().filter(|(setting, to)| !stored_value(end, setting).means(to)) {
            self.obstacles.push(Obstacle::NotReached {
                setting: setting.clone(),
                found: stored_value(end, setting),
                wanted: to.clone(),
            });
        }
        let left = &workloads.offline(end) - &workloads.offline(&all.desired);
        let unasked = |name: &String| {
            all.desired.resource(name).is_ok_and(|id| all.desired.estate().resources[id].starts_online)
        };
        let left: BTreeSet<String> =
            left.into_iter().chain(workloads.offline(end).into_iter().filter(unasked)).collect();
        if !left.is_empty() {
            self.objections.push(Objection::LeftOffline(left));
        }
    }

    /// Checks that the cluster looks different after every change, because the script infers its progress
    /// from the cluster's state.
    fn check_states_are_distinct(&mut self, steps: &[Step]) {
        let (mut first, mut changed) = (BTreeMap::new(), BTreeMap::new());
        let mut seen = BTreeSet::from([changed.clone()]);
        for (number, step) in (1..).zip(steps) {
            for change in &step.changes {
                let from =
                    if change.lifecycle == Lifecycle::Created { &Value::Unknown } else { &change.from };
                for (setting, from, to) in [(&change.setting, from, &change.to)]
                    .into_iter()
                    .chain(change.side_effects.iter().map(|(setting, from, to)| (setting, from, to)))
                {
                    if first.entry(setting.identity()).or_insert(from).means(to) {
                        changed.remove(&setting.identity());
                    } else {
                        changed.insert(setting.identity(), to.to_string().to_lowercase());
                    }
                }
                if !seen.insert(changed.clone()) {
                    return self.obstacles.push(Obstacle::AmbiguousPoint { step: number });
                }
            }
        }
    }

    fn check_findings_and_promises(
        &mut self,
        all: &Differences<'_>,
        [mut before, after]: [StateChecks; 2],
    ) -> Result<(), Refusal> {
        if after.broken_promises.iter().any(|promise| {
            !before.kept_promises.contains(promise) && !before.broken_promises.contains(promise)
        }) {
            // A promise that is new in the desired estate may already hold for the current cluster.
            let mut start = all.current.clone();
            start.annotate_like(all.desired.description())?;
            before.kept_promises.extend(StateChecks::of(&start, PromiseDepth::Full).kept_promises);
        }
        for promise in &after.broken_promises {
            match before.kept_promises.contains(promise) {
                true => self.objections.push(Objection::PromiseBroken(promise.clone())),
                false => self.cautions.push(Caution::PromiseNotKept(promise.clone())),
            }
        }
        self.older_errors = after.findings.iter().filter(|finding| is_error(finding)).cloned().collect();
        let new = after.new_since(&before);
        self.older_errors.retain(|finding| !new.findings.contains(finding));
        self.kept_promises = new.kept_promises.difference(&new.open_promises).count();
        self.open_promises = new.open_promises;
        self.cautions.extend(new.refusals.into_iter().map(Caution::ClientRefused));
        // Findings about a paused node or an offline resource are skipped, because the desired estate asks
        // for that state.
        for finding in new.findings.into_iter().filter(|finding| !describes_state(finding.code)) {
            if closes_gate(&finding) {
                self.objections.push(Objection::Finding(finding));
            } else {
                self.warnings.push(finding);
            }
        }
        Ok(())
    }

    /// Moves each affected role to each of its possible owners, because being online on one node proves
    /// nothing about the others.
    fn check_owners(&mut self, start: &LiveCluster, steps: &[Step], end: &LiveCluster) {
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
                    self.objections.push(Objection::FlawOnNode {
                        role: role.to_owned(),
                        node: node.clone(),
                        resource,
                        flaw,
                    });
                }
            }
        }
    }

    fn check_failures(&mut self, steps: &[Step], failures: &[StepFailures]) {
        for ((number, step), failures) in (1..).zip(steps).zip(failures) {
            if step.after().simulation().quorum_losses() > step.before().simulation().quorum_losses() {
                self.objections.push(Objection::QuorumLost { step: number });
            }
            if let Some(failure) =
                failures.each.iter().find(|failure| !failure.offline.is_empty() && failure.recovery.is_none())
            {
                self.objections.push(Objection::NoRecovery {
                    step: number,
                    event: failure.event.clone(),
                    offline: failure.offline.clone(),
                });
            }
        }
    }

    fn check_losses(&mut self, start: &LiveCluster, end: &LiveCluster, workloads: &Workloads) {
        for node in end.description().names(Kind::Node) {
            let lost = &workloads.offline(&after_node_loss(end, &node)) - &workloads.offline(end);
            // Warn only if the workload survives today both the loss of this node and the loss of its current
            // owner.
            let survived = |name: &String| {
                [Some(node.as_str()), start.owner(start.description().role_of(name))]
                    .into_iter()
                    .flatten()
                    .all(|node| !workloads.offline(&after_node_loss(start, node)).contains(name))
            };
            let lost: Vec<String> = lost.into_iter().filter(survived).collect();
            if !lost.is_empty() {
                self.cautions.push(Caution::Fragile { node, offline: lost });
            }
        }
    }
}

/// Moves a role to a node, and returns the first resource that fails or is wrongly configured there. A
/// refused move counts as harmless.
fn problem_after_move(cluster: &LiveCluster, role: &str, node: &str) -> Option<(String, NodeProblem)> {
    let (group, mut moved) = (cluster.role(role).ok()?, cluster.clone());
    moved.order(&Action::Move { group, to: Some(cluster.node(node).ok()?) }).ok()?;
    settle(&mut moved);
    let (estate, before, after) =
        (cluster.estate(), cluster.simulation().world(), moved.simulation().world());
    if let Some(lost) = services(estate, group)
        .into_iter()
        .find(|one| before.serving(estate, *one) && !after.serving(estate, *one))
    {
        return Some((estate.resources[lost].name.clone(), NodeProblem::Offline));
    }
    let (wrong, _) = wrong_configurations(estate, after)
        .into_iter()
        .find(|(one, _)| estate.resources[*one].group == group)?;
    Some((estate.resources[wrong].name.clone(), NodeProblem::WrongConfiguration))
}

/// Returns the settings to change whose current value is neither stated nor derived.
fn unknown_current_values(all: &Differences<'_>, steps: &[Step]) -> Vec<Setting> {
    // The undo of an address change derives the mask and the network from the old address.
    let implied = steps.iter().flat_map(|step| &step.changes).flat_map(|change| &change.implied);
    let derived: BTreeSet<String> = implied
        .filter(|(setting, ..)| matches!(setting, Setting::Property(..)))
        .map(|(setting, ..)| setting.identity())
        .collect();
    let wanted = all.wanted.iter().map(|(setting, _)| setting);

    wanted
        .filter(|setting| !all.current.knows(setting) && !derived.contains(&setting.identity()))
        .cloned()
        .collect()
}
