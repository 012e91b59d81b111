//! A step as it runs forward or back, and the roles that it moves then.

use callboard_sim::decisions::placement::possible_owners;
use callboard_validator::change::{LiveCluster, Refusal, Setting, Software, Value};
use callboard_validator::words::names::same_name;

use super::conditions::{StepCondition, StepConditions, moves_roles_away};
use super::failures::StepFailures;
use super::targets::Target;
use crate::planner::services::is_sql_instance;
use crate::planner::step::{Lifecycle, PlanStep, SettingChange};

/// A step, or its rollback.
#[derive(Clone, Copy)]
pub(crate) struct DirectedStep<'a> {
    pub(crate) step: &'a PlanStep,
    pub(crate) conditions: &'a StepConditions,
    pub(crate) failures: &'a StepFailures,
    pub(crate) is_undo: bool,
}

/// Something after which roles must start on a node.
pub(crate) struct Move {
    pub(crate) kind: MoveKind,
    pub(crate) targets: Vec<Target>,
}

/// Says which targets of a move count when the script runs.
pub(crate) enum MoveKind {
    /// The role goes to its one target.
    Direct,
    /// The roles that this node owns go to any of their targets.
    Drain(String),
    /// The role starts again on the target where it is.
    Restart,
}

impl<'a> DirectedStep<'a> {
    pub(crate) fn start(self) -> &'a LiveCluster {
        if self.is_undo { self.step.cluster_after() } else { self.step.cluster_before() }
    }

    pub(super) fn end(self) -> &'a LiveCluster {
        if self.is_undo { self.step.cluster_before() } else { self.step.cluster_after() }
    }

    pub(super) fn preconditions(self) -> &'a [StepCondition] {
        if self.is_undo { &self.conditions.undo_preconditions } else { &self.conditions.preconditions }
    }

    /// Returns false for the rollback of a step that has none.
    pub(super) fn can_run(self) -> bool {
        !self.is_undo || self.failures.undo_outage_times.is_ok() && self.step.point_of_no_return.is_none()
    }

    pub(super) fn run(self, cluster: &mut LiveCluster) -> Result<(), Refusal> {
        let mut changes = self.step.changes.iter();
        if self.is_undo {
            changes.rev().try_for_each(|change| change.undo(cluster))
        } else {
            changes.try_for_each(|change| change.redo(cluster))
        }
    }

    /// `goal` is the cluster at the end of the plan, or of its rollback.
    pub(crate) fn moves(self, goal: &LiveCluster) -> Vec<Move> {
        let kept = self.step.changes.iter().filter(|change| change.lifecycle == Lifecycle::Kept);
        kept.filter(|_| self.can_run()).filter_map(|change| self.move_of(change, goal)).collect()
    }

    fn move_of(self, change: &SettingChange, goal: &LiveCluster) -> Option<Move> {
        let [from, to] = if self.is_undo { [&change.to, &change.from] } else { [&change.from, &change.to] };
        if let Setting::Owner(role) = &change.setting {
            let target = Target::of(self.start(), role, &to.to_string())?;
            return Some(Move { kind: MoveKind::Direct, targets: vec![target] });
        }
        if let Setting::Release(Software::SqlServer { node, instance: None }) = &change.setting {
            return self.move_by_setup(node);
        }
        if let Setting::State(resource) = &change.setting {
            return (*to == Value::OFFLINE).then(|| self.restart_of(resource, goal))?;
        }
        let Setting::Node(drained) = &change.setting else { return None };
        let roles = self.preconditions().iter().find_map(|condition| {
            let StepCondition::NodeOwnsOnlyRoles { node, roles } = condition else { return None };
            (same_name(node, drained) && moves_roles_away(from, to)).then_some(roles)
        })?;
        let targets = Vec::from_iter(roles.iter().flat_map(|role| self.targets_of_drain(role, drained)));
        (!targets.is_empty()).then(|| Move { kind: MoveKind::Drain(drained.clone()), targets })
    }

    /// Returns the move that SQL Server Setup makes on its own when it upgrades a node. Setup may pick any node that
    /// has the new version already.
    fn move_by_setup(self, upgraded: &str) -> Option<Move> {
        let cluster = self.start();
        let estate = cluster.estate();
        let mut targets = Vec::new();
        for id in cluster.clustered_instances_on(cluster.node(upgraded).ok()?) {
            let role = &estate.groups[id].name;
            let new_owner = self.end().owner(role).filter(|new| cluster.owner(role) != Some(*new));
            let Some(Ok(new_owner)) = new_owner.map(|name| cluster.node(name)) else { continue };

            let candidates = estate.cluster.nodes.pairs().filter(|(node, _)| {
                estate.sql_release_on(*node) == estate.sql_release_on(new_owner)
                    && cluster.clustered_instances_on(*node).contains(&id)
            });
            targets.extend(candidates.filter_map(|(_, node)| Target::of(cluster, role, &node.name)));
        }
        (!targets.is_empty()).then_some(Move { kind: MoveKind::Direct, targets })
    }

    /// Returns the restart of a clustered instance, if that goes offline with the resource and comes back later.
    fn restart_of(self, resource: &str, goal: &LiveCluster) -> Option<Move> {
        let cluster = self.start();
        let estate = cluster.estate();
        let id = estate.resources[cluster.resource(resource).ok()?].group;
        let role = &estate.groups[id];
        let instance =
            role.resources.iter().map(|one| &estate.resources[*one]).find(|one| is_sql_instance(one))?;
        let runs_in = |then: &LiveCluster| then.read(&Setting::State(instance.name.clone())) == Value::ONLINE;
        let nodes = possible_owners(estate, id).iter().map(|node| &estate.cluster.nodes[node].name);
        let targets = nodes.filter_map(|node| Target::of(cluster, &role.name, node));
        (runs_in(cluster) && !runs_in(self.end()) && runs_in(goal))
            .then(|| Move { kind: MoveKind::Restart, targets: targets.collect() })
    }

    /// Windows picks the new owner. Only a list of preferred owners makes the rehearsed one certain.
    fn targets_of_drain(self, role: &str, drained: &str) -> Vec<Target> {
        let cluster = self.start();
        let estate = cluster.estate();
        let Ok(id) = cluster.role(role) else { return Vec::new() };
        // A group leaves a drained node only with its clustered instance, and keeps its primary.
        if cluster.availability_group_in_role(role).is_some() {
            return Vec::new();
        }
        let rehearsed = self.end().owner(role).filter(|new| cluster.owner(role) != Some(*new));
        let certain = rehearsed
            .and_then(|name| cluster.node(name).ok())
            .filter(|node| estate.groups[id].preferred_owners.contains(node));
        (possible_owners(estate, id).iter())
            .filter(|node| certain.is_none_or(|only| only == *node))
            .map(|node| &estate.cluster.nodes[node].name)
            .filter(|name| !same_name(name, drained))
            .filter_map(|name| Target::of(cluster, role, name))
            .filter(|target| !target.needs.is_empty() && is_up(cluster, &target.node))
            .collect()
    }
}

pub(super) fn is_up(cluster: &LiveCluster, node: &str) -> bool {
    cluster.read(&Setting::Node(node.to_owned())) == Value::UP
}
