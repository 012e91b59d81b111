//! Decides where a plan waits for the replicas of availability groups. The rehearsal and the conditions of
//! the script both ask here, so that the rehearsal waits only where the script does.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::{ModeChange, ReplicaInstance};
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::time::Millis;
use callboard_sim::world::replicas::ReplicaSessionState;
use callboard_validator::change::{
    GroupOperation, Key, LiveCluster, ReplicaOperation, Setting, Software, Value,
};
use callboard_validator::words::names::same_name;

use super::services::{availability_group_name, availability_groups, engine_service_name};

/// The longest wait for a replica to catch up.
const MAX_CATCH_UP_TIME: Millis = Millis::hours(24);

/// The state that a working replica has once it has caught up.
#[derive(Clone, Copy, PartialEq)]
pub enum HealthyState {
    Primary,
    Synchronized,
    Synchronizing,
}

impl HealthyState {
    pub fn name(self) -> &'static str {
        match self {
            HealthyState::Primary => "PRIMARY",
            HealthyState::Synchronized => "SYNCHRONIZED",
            HealthyState::Synchronizing => "SYNCHRONIZING",
        }
    }
}

/// A replica that works in the rehearsal, and so must work on the real cluster at that point.
#[derive(Clone, PartialEq)]
pub struct HealthyReplica {
    pub group: String,
    pub name: String,
    pub state: HealthyState,
    pub(crate) node: String,
    pub(crate) host: InstanceHost,
}

/// The object of Windows that shows, without a connection, whether an instance runs.
#[derive(Clone, PartialEq)]
pub(crate) enum InstanceHost {
    Service(String),
    Resource { name: String, role: String },
}

impl HealthyReplica {
    fn of(view: AvailabilityGroupView<'_>, id: ReplicaId) -> Option<HealthyReplica> {
        let (estate, now) = (view.estate, view.world.replica(id));
        let is_connected =
            matches!(now.session, ReplicaSessionState::Connected | ReplicaSessionState::CatchingUp);
        let state = match id == view.primary() {
            _ if !view.has_active_primary() || !view.is_replica_up(id) => return None,
            true => HealthyState::Primary,
            false if !is_connected || now.is_suspended => return None,
            false if view.is_synchronous(id) && !now.never_synchronizes => HealthyState::Synchronized,
            false => HealthyState::Synchronizing,
        };
        Some(HealthyReplica {
            group: availability_group_name(view).to_owned(),
            name: estate.replicas[id].server_name.clone(),
            state,
            node: estate.cluster.nodes[view.replica_node(id)].name.clone(),
            host: match estate.replicas[id].instance {
                ReplicaInstance::StandAlone(id) => InstanceHost::Service(estate.services[id].name.clone()),
                ReplicaInstance::Clustered(id) => InstanceHost::Resource {
                    name: estate.resources[id].name.clone(),
                    role: estate.groups[estate.resources[id].group].name.clone(),
                },
            },
        })
    }

    /// Returns true if the replica needs no time to get here from `earlier`.
    fn follows_from(&self, earlier: &HealthyReplica) -> bool {
        let is_relaxed =
            (earlier.state, self.state) == (HealthyState::Synchronized, HealthyState::Synchronizing);
        let HealthyReplica { group, name, state, node, host } = earlier;
        (&self.group, &self.name, &self.node, &self.host) == (group, name, node, host)
            && (is_relaxed || self.state == *state)
    }

    /// Returns true if changing `setting` to `to` may take this replica out of service.
    fn is_taken_down_by(&self, setting: &Setting, to: &Value) -> bool {
        match (setting, &self.host) {
            (Setting::Node(node), _) => *to != Value::UP && same_name(node, &self.node),
            (Setting::Service { node, service }, InstanceHost::Service(own)) => {
                *to == Value::STOPPED && same_name(node, &self.node) && same_name(service, own)
            }
            (Setting::State(resource), InstanceHost::Resource { name, .. }) => {
                *to == Value::OFFLINE && same_name(resource, name)
            }
            (Setting::Owner(moved), InstanceHost::Resource { role, .. }) => same_name(moved, role),
            (Setting::ReplicaTaskDone(work), _) if !self.is_restarted_by(setting) => {
                !matches!(
                    work.operation,
                    ReplicaOperation::SetMode { to: ModeChange::Failover(_), .. }
                        | ReplicaOperation::Supply(_)
                ) && same_name(&work.availability_group, &self.group)
                    && same_name(&work.replica, &self.name)
            }
            _ => self.is_restarted_by(setting),
        }
    }

    fn is_restarted_by(&self, setting: &Setting) -> bool {
        let is_this_instance = match (setting, &self.host) {
            (Setting::ReplicaTaskDone(work), _) => {
                return matches!(
                    work.operation,
                    ReplicaOperation::SetEstateKey { key: Key::ReplicaAccount, .. }
                ) && same_name(&work.replica, &self.name);
            }
            (Setting::Release(Software::SqlServer { instance, .. }), InstanceHost::Service(service)) => {
                instance.as_ref().is_some_and(|name| same_name(&engine_service_name(name), service))
            }
            (Setting::Release(Software::SqlServer { instance, .. }), _) => instance.is_none(),
            _ => true,
        };
        is_this_instance && setting.serviced_node().is_some_and(|node| same_name(node, &self.node))
    }
}

/// Returns what changing `setting` to `to` does to a group as a whole.
fn operation_on(group: &str, setting: &Setting, to: &Value) -> Option<GroupOperation> {
    let Setting::GroupTaskDone(task) = setting else { return None };
    same_name(&task.availability_group, group).then(|| task.directed(*to == Value::None))
}

/// Returns true if changing `setting` to `to` disconnects the clients of a replica.
pub(super) fn ends_sessions(
    view: AvailabilityGroupView<'_>,
    id: ReplicaId,
    setting: &Setting,
    to: &Value,
) -> bool {
    let node = &view.estate.cluster.nodes[view.replica_node(id)].name;
    match (HealthyReplica::of(view, id), setting) {
        // A paused node and a new mode keep their sessions.
        (Some(replica), Setting::Node(_) | Setting::ReplicaTaskDone(_)) => replica.is_restarted_by(setting),
        (Some(replica), _) => replica.is_taken_down_by(setting, to),
        (None, _) => setting.serviced_node().is_some_and(|serviced| same_name(serviced, node)),
    }
}

/// Returns the replicas that work, or will once they have caught up.
pub(crate) fn healthy_replicas(cluster: &LiveCluster) -> Vec<HealthyReplica> {
    availability_groups(cluster).flat_map(healthy_replicas_of).collect()
}

fn healthy_replicas_of(view: AvailabilityGroupView<'_>) -> impl Iterator<Item = HealthyReplica> {
    view.group.replicas.iter().filter_map(move |id| HealthyReplica::of(view, *id))
}

/// Returns those of the groups that a change of `setting` can affect. A mode, a failover and a replica that
/// comes or goes affect only their own.
pub(super) fn healthy_replicas_around(cluster: &LiveCluster, setting: &Setting) -> Vec<HealthyReplica> {
    let only = match setting {
        Setting::Owner(role) => cluster.availability_group_in_role(role),
        Setting::ReplicaTaskDone(task)
            if matches!(
                task.operation,
                ReplicaOperation::SetMode { .. } | ReplicaOperation::Add(_) | ReplicaOperation::Remove(_)
            ) =>
        {
            cluster.availability_group(&task.availability_group)
        }
        _ => None,
    };
    only.map_or_else(|| healthy_replicas(cluster), |view| healthy_replicas_of(view).collect())
}

pub(super) fn by_group(replicas: &[HealthyReplica]) -> impl Iterator<Item = &[HealthyReplica]> {
    replicas.chunk_by(|one, next| one.group == next.group)
}

/// Returns the replicas to wait for before a change: all of a group that fails over or gets a number of
/// required secondaries, and the others of a group that loses one.
pub(crate) fn needed_before(cluster: &LiveCluster, setting: &Setting, to: &Value) -> Vec<HealthyReplica> {
    let all = healthy_replicas_around(cluster, setting);
    let fails_over = |group: &str| matches!(setting, Setting::Owner(role) if same_name(cluster.description().role_of(group), role));
    let is_at_risk = |replicas: &&[HealthyReplica]| {
        let group = &replicas[0].group;
        fails_over(group)
            || matches!(operation_on(group, setting, to), Some(GroupOperation::SetOption { key: Key::RequiredSynchronizedSecondaries, to, .. }) if to.as_u64() > Some(0))
            || replicas.iter().any(|one| one.is_taken_down_by(setting, to))
    };
    by_group(&all)
        .filter(is_at_risk)
        .flatten()
        .filter(|one| !one.is_taken_down_by(setting, to))
        .cloned()
        .collect()
}

/// Returns the replicas to wait for after a change: those of each group in which one has to catch up.
/// `before` has the healthy replicas before the change.
pub(crate) fn disturbed_by(
    setting: &Setting,
    to: &Value,
    before: &[HealthyReplica],
    after: &LiveCluster,
) -> Vec<HealthyReplica> {
    let all = healthy_replicas_around(after, setting);
    let must_catch_up = |one: &HealthyReplica| {
        one.is_restarted_by(setting) || !before.iter().any(|earlier| one.follows_from(earlier))
    };
    let is_disturbed = |replicas: &&[HealthyReplica]| {
        matches!(operation_on(&replicas[0].group, setting, to), Some(GroupOperation::AddDatabase(_)))
            || replicas.iter().any(must_catch_up)
    };
    by_group(&all).filter(is_disturbed).flatten().cloned().collect()
}

/// Lets the simulated time pass until the replicas have caught up.
pub(super) fn wait_for(cluster: &mut LiveCluster, replicas: &[HealthyReplica]) {
    for one in replicas {
        if let Ok((_, id)) = cluster.find_replica(&one.group, &one.name) {
            cluster.simulate(|simulation| simulation.wait_for_replica(id, MAX_CATCH_UP_TIME));
        }
    }
}
