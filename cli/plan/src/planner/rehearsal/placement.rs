//! Rehearses a plan, or its rollback, after a failover to each other node. It keeps what is worse than in the
//! approved rehearsal. That blocks no plan: the script looks where the roles run.

#![deny(clippy::wildcard_enum_match_arm, reason = "each setting needs a decision")]

use std::collections::BTreeSet;

use callboard_sim::decisions::placement::possible_owners;
use callboard_sim::model::scenario::Action;
use callboard_validator::change::{
    AVAILABLE_STORAGE, Kind, LiveCluster, ReplicaOperation, Setting, SettingEffect, Value,
};
use callboard_validator::words::names::same_name;

use super::ailments::{Ailment, examine};
use super::conditions::StepCondition;
use super::directed::{DirectedStep, is_up};
use super::disabled_logins::DisabledLogins;
use crate::planner::health::{HealthyState, InstanceHost};
use crate::planner::step::{Lifecycle, PlanStep, SettingChange, owning_object, run_until_stable};
use crate::planner::workloads::WorkloadIndex;

/// The harm that a step does if a role is not where it was rehearsed.
#[derive(Clone)]
pub(crate) struct Hazard {
    pub(crate) role: String,
    /// The node on which the role suffers it; `None` for any but the rehearsed one.
    pub(crate) node: Option<String>,
    pub(crate) ailment: Ailment,
}

/// How the placement of the roles bears on a change.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Bearing {
    /// It changes nothing that a running role needs.
    None,
    /// Only a simulation tells.
    Simulated,
    /// Its conditions say where the roles must be, so the steps after it start from the rehearsed cluster.
    Fixed,
}

fn bearing(change: &SettingChange) -> Bearing {
    match &change.setting {
        Setting::Property(..) if is_immediate(&change.setting) => Bearing::None,
        Setting::ReplicaTaskDone(task) => match task.operation {
            ReplicaOperation::Add(_) | ReplicaOperation::Remove(_) => Bearing::Fixed,
            ReplicaOperation::SetMode { .. }
            | ReplicaOperation::Synchronize(_)
            | ReplicaOperation::SetEstateKey { .. }
            | ReplicaOperation::Supply(_) => Bearing::None,
        },
        Setting::PreferredOwners(_) | Setting::ApplicationTest => Bearing::None,
        Setting::Property(..)
        | Setting::Resource(_)
        | Setting::State(_)
        | Setting::PossibleOwners(_)
        | Setting::Dependencies(_)
        | Setting::Witness
        | Setting::Checkpoint { .. }
        | Setting::StartType { .. }
        | Setting::ServiceAccount { .. }
        | Setting::Service { .. }
        | Setting::RegistryValue { .. }
        | Setting::Folder(..)
        | Setting::File(..)
        | Setting::Rights { .. }
        | Setting::Other { .. }
        | Setting::DiskFilesMoved { .. }
        | Setting::DirectoryTaskDone(_)
        | Setting::SqlFilePathsUpdated(_)
        | Setting::CloudTaskDone(_)
        | Setting::PackagesCopied(_)
        | Setting::Repair(_) => Bearing::Simulated,
        Setting::Node(_)
        | Setting::Role(_)
        | Setting::Owner(_)
        | Setting::Update(_)
        | Setting::ObjectName { .. }
        | Setting::InstanceSetupOnNode { .. }
        | Setting::Release(_)
        | Setting::GroupTaskDone(_)
        | Setting::Adapter(_) => Bearing::Fixed,
    }
}

fn is_immediate(setting: &Setting) -> bool {
    setting.when_effective() == SettingEffect::AppliesImmediately
}

fn bearing_of(step: DirectedStep<'_>) -> Bearing {
    step.step.changes.iter().map(bearing).max().filter(|_| step.can_run()).unwrap_or(Bearing::Fixed)
}

/// Returns true if a step can be rolled back while those after it stay. One that changes votes, or is part of a
/// restart or of a new resource, cannot.
pub(crate) fn stands_alone(step: &PlanStep) -> bool {
    step.changes.iter().all(|change| {
        let is_policy = bearing(change) == Bearing::None && change.role().is_some();
        let is_drain = (&change.from, &change.to) == (&Value::UP, &Value::PAUSED);
        let is_repair = matches!(change.setting, Setting::Repair(_) | Setting::PossibleOwners(_))
            || change.from == Value::DISABLED;
        change.lifecycle == Lifecycle::Kept && (is_policy || is_drain || is_repair)
    })
}

/// Returns true if a step leaves all that a target needs as it is, so that a later move can be checked before it.
pub(crate) fn keeps_targets(step: &PlanStep) -> bool {
    step.changes.iter().all(|change| {
        if let Setting::ReplicaTaskDone(task) = &change.setting {
            return matches!(task.operation, ReplicaOperation::SetMode { .. });
        }
        let is_pause =
            [&change.from, &change.to].iter().all(|state| [Value::UP, Value::PAUSED].contains(state));
        is_pause
            || bearing(change) == Bearing::None
            || matches!(change.setting, Setting::Owner(_) | Setting::Update(_) | Setting::State(_))
    })
}

/// Returns the hazards of each step. `steps` are in the order in which they run.
pub(crate) fn find_hazards(steps: &[DirectedStep<'_>], workloads: &WorkloadIndex) -> Vec<Vec<Hazard>> {
    // The script reads the owner of a role that the plan moves anyway, to find its position.
    let changes = steps.iter().flat_map(|one| &one.step.changes);
    let moved = BTreeSet::from_iter(
        changes.filter(|change| matches!(change.setting, Setting::Owner(_))).filter_map(SettingChange::role),
    );
    let mut all = Vec::from_iter(steps.iter().map(|step| stated_hazards(*step, &moved)));
    // The conditions of a single step stop its run before any change, and its script stays small.
    if matches!(steps, [only] if !only.is_undo) {
        all[0].retain(|hazard| !matches!(hazard.ailment, Ailment::LosesNode));
    }
    let mut first = 0;
    for run in steps.split(|step| bearing_of(*step) == Bearing::Fixed) {
        if run.iter().any(|step| bearing_of(*step) == Bearing::Simulated) {
            for node in run[0].start().description().names(Kind::Node) {
                let mut trial = Displacement { cluster: run[0].start().clone(), node, workloads };
                trial.rehearse(run, &mut all[first..]);
            }
        }
        first += run.len() + 1;
    }
    all
}

/// Returns the hazards that follow from the conditions of a step, at which a run would otherwise stop halfway.
fn stated_hazards(step: DirectedStep<'_>, moved: &BTreeSet<&str>) -> Vec<Hazard> {
    let cluster = step.start();
    let mut primaries = BTreeSet::new();
    let mut all = Vec::new();
    for condition in step.preconditions().iter().filter(|_| step.can_run()) {
        if let StepCondition::SettingHasValue(Setting::Owner(role), _) = condition {
            primaries.insert(role.as_str());
        } else if let StepCondition::ReplicaHealthy(replica) = condition
            && replica.state == HealthyState::Primary
            && matches!(replica.host, InstanceHost::Service(_))
        {
            primaries.insert(cluster.description().role_of(&replica.group));
        } else if let StepCondition::NodeOwnsOnlyRoles { node, roles } = condition
            && is_up(cluster, node)
        {
            let others = roles_for(cluster, node)
                .filter(|role| !roles.contains(*role) && !follows_its_instance(cluster, role, node));
            all.extend(others.map(|role| Hazard {
                role: role.to_owned(),
                node: Some(node.clone()),
                ailment: Ailment::LosesNode,
            }));
        }
    }
    let of_primary =
        |role: &str| Hazard { role: role.to_owned(), node: None, ailment: Ailment::OtherPrimary };
    all.extend(primaries.into_iter().map(of_primary));
    all.extend(step.step.changes.iter().filter(|_| step.can_run()).flat_map(regrouping_hazards));
    all.retain(|hazard| !moved.contains(hazard.role.as_str()));
    all
}

/// Returns whether the role is an availability group that gets to the node only with its clustered primary instance.
/// The checks of that instance then cover the group.
pub(crate) fn follows_its_instance(cluster: &LiveCluster, role: &str, node: &str) -> bool {
    let (Some(view), Ok(node)) = (cluster.availability_group_in_role(role), cluster.node(node)) else {
        return false;
    };
    view.clustered_primary().is_some() && view.estate.replica_nodes(view.primary()).contains(node)
}

/// A [`Displacement`] keeps the roles together, so it cannot show these. The script moves Available Storage itself.
fn regrouping_hazards(change: &SettingChange) -> Vec<Hazard> {
    let (Value::Resource { role: old, .. }, Value::Resource { role: new, .. }) = (&change.from, &change.to)
    else {
        return Vec::new();
    };
    if same_name(old, new) || [old, new].iter().any(|role| same_name(role, AVAILABLE_STORAGE)) {
        return Vec::new();
    }
    let ailment = Ailment::RolesApart(owning_object(&change.setting).1.to_owned());
    [old, new].map(|role| Hazard { role: role.clone(), node: None, ailment: ailment.clone() }).into()
}

/// Returns the roles for clients that may run on a node.
fn roles_for<'a>(cluster: &'a LiveCluster, node: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    let estate = cluster.estate();
    let node = cluster.node(node).ok();
    (estate.groups.pairs())
        .filter(|(_, role)| !role.core && !role.is_available_storage && !role.resources.is_empty())
        .filter(move |(id, _)| node.is_some_and(|node| possible_owners(estate, *id).contains(node)))
        .map(|(_, role)| role.name.as_str())
}

/// The cluster with the roles on one node. They share the rehearsal, so that its cost does not grow with their number.
struct Displacement<'a> {
    cluster: LiveCluster,
    node: String,
    workloads: &'a WorkloadIndex,
}

impl Displacement<'_> {
    fn rehearse(&mut self, steps: &[DirectedStep<'_>], hazards: &mut [Vec<Hazard>]) {
        // An early step of a rollback can close the way to the node, and one of the plan can open it.
        let concerned = BTreeSet::from_iter(steps.iter().flat_map(|step| self.concerned_roles(*step)));
        let is_away = |role: &String| steps[0].start().owner(role) != Some(&self.node);
        if !concerned.iter().any(is_away) {
            return;
        }

        let mut logins = DisabledLogins::of(steps);
        self.bring(&concerned);
        for (step, found) in
            steps.iter().zip(hazards).filter(|(step, _)| bearing_of(**step) == Bearing::Simulated)
        {
            let mut roles = self.concerned_roles(*step);
            self.bring(&roles);
            roles.retain(|role| self.is_displaced(role, step.start()));
            if let Some(like_series) = logins.reuse(&mut self.cluster, *step, &roles)
                && step.run(&mut self.cluster).is_ok()
            {
                found.extend(like_series);
            } else {
                let own = self.try_step(*step, &roles, &logins);
                logins.record(*step, roles, &own);
                found.extend(own);
            }
        }
    }

    /// Returns the role that a step changes, or all that could run here if it changes this node or an instance.
    fn concerned_roles(&self, step: DirectedStep<'_>) -> BTreeSet<String> {
        let mut all = BTreeSet::new();
        for change in step.step.changes.iter().filter(|change| bearing(change) == Bearing::Simulated) {
            let (kind, name) = owning_object(&change.setting);
            let is_concerned = |role: &&str| match change.role() {
                Some(own) => same_name(own, role),
                None => kind != Kind::Node || same_name(name, &self.node),
            };
            let roles =
                step.start().estate().groups.iter().filter(|role| !role.core && !role.is_available_storage);
            all.extend(roles.map(|role| role.name.as_str()).filter(is_concerned).map(str::to_owned));
        }
        all
    }

    /// Takes those of the roles to the node that work there, as a person would in a test or an emergency.
    fn bring(&mut self, roles: &BTreeSet<String>) {
        for role in roles {
            let Some(action) = self.move_action(role) else { continue };
            let mut moved = self.cluster.clone();
            if moved.start_action(&action).is_ok() {
                run_until_stable(&mut moved);
                if moved.owner(role) == Some(&self.node)
                    && self.workloads.offline(&moved).is_subset(&self.workloads.offline(&self.cluster))
                {
                    self.cluster = moved;
                }
            }
        }
    }

    fn move_action(&self, role: &str) -> Option<Action> {
        let cluster = &self.cluster;
        let node = cluster.node(&self.node).ok().filter(|_| cluster.owner(role) != Some(&self.node))?;
        let Some(view) = cluster.availability_group_in_role(role) else {
            return Some(Action::Move { group: cluster.role(role).ok()?, to: Some(node) });
        };
        let allow_data_loss = view.check_manual_failover(view.replica_on_node(node)?, false).is_err();
        Some(Action::Failover { availability_group: view.group.resource, to: Some(node), allow_data_loss })
    }

    /// A group that has only followed its clustered instance has the same primary, and is not displaced.
    fn is_displaced(&self, role: &str, rehearsed: &LiveCluster) -> bool {
        let primary =
            |cluster: &LiveCluster| cluster.availability_group_in_role(role).map(|view| view.primary());
        self.cluster.owner(role) == Some(&self.node)
            && rehearsed.owner(role) != Some(&self.node)
            && primary(rehearsed).is_none_or(|id| primary(&self.cluster) != Some(id))
    }

    /// Makes a step, unless the script would refuse it. Returns its worst hazard for each role.
    fn try_step(
        &mut self,
        step: DirectedStep<'_>,
        roles: &BTreeSet<String>,
        logins: &DisabledLogins,
    ) -> Vec<Hazard> {
        let mut after = self.cluster.clone();
        let result = step.run(&mut after);
        let outages = self.new_outages(step, &after);
        let mut all = Vec::new();
        for role in roles {
            let is_own = |name: &&String| same_name(self.cluster.description().role_of(name), role);
            let mut found = examine(&after, role);
            logins.remove_others(step, &mut found);
            if !found.is_empty() {
                let known = [examine(&self.cluster, role), examine(step.end(), role)].concat();
                found.retain(|new| !known.iter().any(|old| old.covers(new)));
            }
            found.extend(outages.iter().find(is_own).cloned().map(Ailment::Outage));
            found.extend(result.clone().err().map(Ailment::Refused));
            let worst = found.into_iter().min_by_key(|one| !one.is_vital());
            all.extend(worst.map(|ailment| Hazard {
                role: role.clone(),
                node: Some(self.node.clone()),
                ailment,
            }));
        }
        // An outage would hide what the later steps do to the role.
        if result.is_ok() && outages.is_empty() {
            self.cluster = after;
        }
        all
    }

    fn new_outages(&self, step: DirectedStep<'_>, after: &LiveCluster) -> BTreeSet<String> {
        let workloads = self.workloads;
        let approved = if step.is_undo {
            step.failures.undo_outage_times.clone().unwrap_or_default()
        } else {
            workloads.reported_outage_times(step.start(), step.end())
        };
        let interrupted = workloads.reported_outage_times(&self.cluster, after).into_keys();
        let mut all = BTreeSet::from_iter(interrupted.filter(|name| !approved.contains_key(name)));
        all.extend(workloads.offline(after));
        &all - &workloads.offline_with_auxiliary(step.end())
    }
}
