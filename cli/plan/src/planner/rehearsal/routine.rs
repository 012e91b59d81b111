//! Recognizes the routine steps of maintenance, and decides which replicas take part in each of them.
//!
//! For example, the failback of a DR test from N3 to N1 needs those two replicas. If N2 is down, the script warns and
//! fails back all the same.

use callboard_sim::model::availability_group::ModeChange;
use callboard_validator::change::{LiveCluster, ReplicaOperation, Setting, Value};
use callboard_validator::words::names::same_name;

use super::conditions::StepCondition;
use super::directed::DirectedStep;
use crate::planner::health::{HealthyReplica, HealthyState, InstanceHost};
use crate::planner::services::availability_group_name;
use crate::planner::step::{Lifecycle, PlanStep};

/// A step that only pauses, updates or resumes a node, sets the mode of a replica, or moves a role.
pub(crate) enum Routine {
    Drain {
        node: String,
    },
    /// An update, or an upgrade of Windows or SQL Server.
    Update {
        node: String,
    },
    Resume {
        node: String,
    },
    Mode(ReplicaMode),
    Move {
        role: String,
        group: Option<String>,
    },
}

/// The replica whose failover or commit mode a step sets.
pub(crate) struct ReplicaMode {
    pub(crate) role: String,
    pub(crate) group: String,
    pub(crate) server: String,
    pub(crate) node: String,
    /// Whether the group already had an automatic secondary with a newer version when the plan was approved.
    pub(crate) accepts_newer_version: bool,
}

/// Returns what a step does, if that is routine. `initial` is the cluster before the plan.
pub(crate) fn routine_of(step: &PlanStep, initial: &LiveCluster) -> Option<Routine> {
    let [change] = &step.changes[..] else { return None };
    let before = &change.cluster_before;
    let goes = |from: Value, to: Value| change.from == from && change.to == to;

    match &change.setting {
        _ if change.lifecycle != Lifecycle::Kept => None,
        Setting::Node(node) if goes(Value::UP, Value::PAUSED) => Some(Routine::Drain { node: node.clone() }),
        Setting::Node(node) if goes(Value::PAUSED, Value::UP) => Some(Routine::Resume { node: node.clone() }),
        Setting::Update(_) | Setting::Release(_) => {
            Some(Routine::Update { node: change.setting.serviced_node()?.to_owned() })
        }
        Setting::Owner(role) => {
            let group =
                before.availability_group_in_role(role).map(|view| availability_group_name(view).to_owned());
            Some(Routine::Move { role: role.clone(), group })
        }
        Setting::ReplicaTaskDone(task) if matches!(task.operation, ReplicaOperation::SetMode { .. }) => {
            let group = &task.availability_group;
            let (view, id) = before.find_replica(group, &task.replica).ok()?;
            Some(Routine::Mode(ReplicaMode {
                role: before.description().role_of(group).to_owned(),
                group: group.clone(),
                server: task.replica.clone(),
                node: view.estate.cluster.nodes[view.replica_node(id)].name.clone(),
                accepts_newer_version: [initial, &change.cluster_after]
                    .iter()
                    .any(|cluster| find_newer_automatic_secondary(cluster, group).is_some()),
            }))
        }
        _ => None,
    }
}

/// Returns the node of a secondary that has automatic failover, and a newer major version than its primary.
pub(crate) fn find_newer_automatic_secondary<'a>(cluster: &'a LiveCluster, group: &str) -> Option<&'a str> {
    let view = cluster.availability_group(group)?;
    let current = view.release(view.primary())?;
    let newer = view
        .secondaries()
        .find(|id| view.world.replica(*id).modes.is_automatic() && view.release(*id) > Some(current))?;
    Some(&view.estate.cluster.nodes[view.replica_node(newer)].name)
}

/// A routine step as it runs forward or back.
#[derive(Clone, Copy)]
pub(crate) struct RoutineStep<'a> {
    pub(crate) directed: DirectedStep<'a>,
    pub(crate) routine: &'a Routine,
    /// The cluster before the plan.
    pub(crate) initial: &'a LiveCluster,
}

impl<'a> RoutineStep<'a> {
    /// Returns whether the step resumes a node, or gives a replica its original mode or a role its original node.
    pub(crate) fn restores(self) -> bool {
        match self.routine {
            Routine::Drain { .. } => self.directed.is_undo,
            Routine::Resume { .. } => !self.directed.is_undo,
            Routine::Update { .. } => false,
            Routine::Move { role, .. } => self.directed.end().owner(role) == self.initial.owner(role),
            Routine::Mode(replica) => self.restores_mode_of(replica),
        }
    }

    fn restores_mode_of(self, replica: &ReplicaMode) -> bool {
        let Setting::ReplicaTaskDone(task) = &self.directed.step.last_change().setting else { return false };
        let ReplicaOperation::SetMode { to, .. } = task.operation else { return false };
        let mode_in = |cluster: &LiveCluster| {
            let (view, id) = cluster.find_replica(&replica.group, &replica.server).ok()?;
            let modes = view.world.replica(id).modes;
            Some(match to {
                ModeChange::Availability(_) => modes.is_synchronous(),
                ModeChange::Failover(_) => modes.is_automatic(),
            })
        };
        mode_in(self.directed.end()) == mode_in(self.initial)
    }

    /// Lists the replicas among the preconditions without which the step may run all the same.
    pub(crate) fn needless_replicas(self) -> impl Iterator<Item = &'a HealthyReplica> {
        self.directed.preconditions().iter().filter_map(move |condition| {
            let StepCondition::ReplicaHealthy(replica) = condition else { return None };
            self.can_start_without(replica).then_some(replica)
        })
    }

    fn can_start_without(self, replica: &HealthyReplica) -> bool {
        let target = match self.routine {
            Routine::Move { role, .. } => self.directed.end().owner(role),
            Routine::Drain { .. } | Routine::Update { .. } | Routine::Resume { .. } | Routine::Mode(_) => {
                None
            }
        };
        let is_target = target.is_some_and(|node| same_name(&replica.node, node));
        replica.state != HealthyState::Primary && !is_target && self.restores()
    }

    /// Returns whether the step is complete although a replica has not caught up. A later step that needs this
    /// replica has a precondition of its own.
    pub(crate) fn can_end_without(self, replica: &HealthyReplica) -> bool {
        let start = self.directed.start();
        let takes_part = match self.routine {
            Routine::Update { node } => same_name(&replica.node, node),
            Routine::Mode(changed) => same_name(&replica.name, &changed.server),
            Routine::Move { role, .. } => start.owner(role) == Some(&replica.node),
            Routine::Drain { .. } | Routine::Resume { .. } => false,
        };
        let has_moved = matches!(&replica.host, InstanceHost::Resource { role, .. } if start.owner(role) != Some(&replica.node));
        replica.state != HealthyState::Primary && !has_moved && (self.restores() || !takes_part)
    }
}
