//! Migrates a simulation state to another estate, in which the same objects have different ids. Cut links and
//! running packages are not migrated.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use crate::containers::sparse::SparseIdMap;
use crate::engine::canonical::{invalidate_timers, timer_field_for_event};
use crate::engine::start::is_unusable_address;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::Scenario;
use crate::model::ssis::{FolderStore, ServiceConfig, built_in_defaults};
use crate::model::storage::{File, Volume};
use crate::world::event::Event;
use crate::world::replicas::{AvailabilityGroupWorld, FailoverRequest};
use crate::world::*;

/// Maps each old id to its new id; `None` if the object no longer exists.
type OldToNewIds<I> = IdVec<I, Option<I>>;

struct IdMapping {
    nodes: OldToNewIds<NodeId>,
    networks: OldToNewIds<NetworkId>,
    groups: OldToNewIds<GroupId>,
    group_sets: OldToNewIds<GroupSetId>,
    resources: OldToNewIds<ResourceId>,
    services: OldToNewIds<ServiceId>,
    checkpoints: OldToNewIds<CheckpointId>,
    replicas: OldToNewIds<ReplicaId>,
}

/// Lists the objects of one kind as (qualifier, name) pairs. The qualifier is an owner or type that makes the
/// name unique.
type ListObjectNames = fn(&Estate) -> Vec<(&str, &str)>;

fn map_ids_by_name<I: Id>(old: &Estate, new: &Estate, names: ListObjectNames) -> OldToNewIds<I> {
    let new = names(new);
    let index = LazyCell::new(|| BTreeMap::from_iter(new.iter().zip(0..)));
    // Most objects keep their order, so the place after the last match is tried first.
    let mut next = 0;
    let find = |name: &(&str, &str)| {
        let at =
            (next..next + 2).find(|at| new.get(*at) == Some(name)).or_else(|| index.get(name).copied())?;
        next = at + 1;
        Some(I::from_index(at))
    };
    names(old).iter().map(find).collect()
}

fn old_and_new_ids<I: Id>(ids: &OldToNewIds<I>) -> impl Iterator<Item = (I, I)> {
    ids.pairs().filter_map(|(old, new)| Some((old, (*new)?)))
}

fn migrate_sparse_map<I: Id, T>(
    ids: &OldToNewIds<I>,
    old: &SparseIdMap<I, T>,
    migrate: impl Fn(&T) -> Option<T>,
) -> SparseIdMap<I, T> {
    let mut new = SparseIdMap::default();
    for (id, value) in old.ids().filter_map(|id| Some((ids[id]?, migrate(old.get(id)?)?))) {
        new.set(id, value);
    }
    new
}

/// Converts a simulation state of the estate `before` to one of the estate in `after`. Configuration files
/// that a running service has read are added to `after` if it lacks them.
pub(super) fn migrate_world(before: &Estate, old: &World, after: &mut Scenario) -> World {
    let map = IdMapping::between_estates(before, &after.estate);
    map.keep_reachable_nodes(before, &mut after.estate);
    let services: Vec<_> = old_and_new_ids(&map.services)
        .map(|(from, to)| {
            (
                to,
                old.services[from].map(|running| RunningService {
                    by: running.by.and_then(|resource| map.resources[resource]),
                    loaded: running
                        .loaded
                        .map(|loaded| map.migrate_loaded_config(before, loaded, &mut after.estate)),
                    ..running
                }),
            )
        })
        .collect();
    let mut new = World {
        now: old.now,
        clock: old.clock,
        dns_lost: old.dns_lost,
        ad_lost: old.ad_lost,
        queue: queue::Queue::default(),
        ..World::unscripted(after)
    };
    for (service, running) in services {
        new.services[service] = running;
    }
    new.loops.has_found_loop = old.loops.has_found_loop;
    map.migrate_membership(old, &mut new);
    map.migrate_groups(old, &mut new);
    // A new witness, or another share, does not inherit the failure of the old one.
    let stated_witness = after.estate.cluster.witness.map(|witness| witness.resource);
    let stated_witness = stated_witness.map(|witness| (witness, new.resources[witness]));
    map.migrate_resources(&after.estate, old, &mut new);
    if map.keeps_witness(before, &after.estate) {
        (new.witness_reachable, new.witness_lost_at) = (old.witness_reachable, old.witness_lost_at);
    } else if let Some((witness, stated)) = stated_witness.filter(|(witness, _)| {
        new.resources[*witness].state == ResourceState::Failed || new.witness_is_lost()
    }) {
        new.resources[witness] = ResourceWorld { since: old.now, timer: None, ..stated };
    }
    map.migrate_replicas((before, &after.estate), old, &mut new);
    invalidate_timers(&mut new);
    for (due, event) in old.queue.find(|_| true) {
        let Some(event) = map.migrate_event(event) else { continue };
        let timer = new.queue.schedule(due, event);
        if let Some(owned) = timer_field_for_event(&mut new, event) {
            *owned = Some(timer);
        }
    }
    new
}

impl IdMapping {
    fn between_estates(old: &Estate, new: &Estate) -> IdMapping {
        IdMapping {
            nodes: map_ids_by_name(old, new, |estate| {
                estate.cluster.nodes.iter().map(|one| ("", &*one.name)).collect()
            }),
            networks: map_ids_by_name(old, new, |estate| {
                estate.cluster.networks.iter().map(|one| ("", &*one.name)).collect()
            }),
            groups: map_ids_by_name(old, new, |estate| {
                estate.groups.iter().map(|one| ("", &*one.name)).collect()
            }),
            group_sets: map_ids_by_name(old, new, |estate| {
                estate.group_sets.iter().map(|one| ("", &*one.name)).collect()
            }),
            resources: map_ids_by_name(old, new, |estate| {
                estate.resources.iter().map(|one| (&*one.type_name, &*one.name)).collect()
            }),
            services: map_ids_by_name(old, new, |estate| {
                estate
                    .services
                    .iter()
                    .map(|one| (&*estate.cluster.nodes[one.node].name, &*one.name))
                    .collect()
            }),
            replicas: map_ids_by_name(old, new, |estate| {
                estate
                    .replicas
                    .iter()
                    .map(|one| (&*estate.resources[one.availability_group].name, &*one.server_name))
                    .collect()
            }),
            checkpoints: map_ids_by_name(old, new, |estate| {
                estate
                    .checkpoints
                    .iter()
                    .map(|one| (&*estate.resources[one.resource].name, &*one.key))
                    .collect()
            }),
        }
    }

    /// An estate takes an address that no cloud network follows to work on its owner node. It still works only
    /// where it did before, wherever its role is now.
    fn keep_reachable_nodes(&self, old: &Estate, new: &mut Estate) {
        let known = self.map_node_set(old.cluster.all_nodes());
        for (from, to) in old_and_new_ids(&self.resources) {
            let (before, after) = (old.resources[from].unreachable_on, new.resources[to].unreachable_on);
            if !before.is_empty() && !after.is_empty() {
                new.resources[to].unreachable_on = self.map_node_set(before).union(after.difference(known));
            }
        }
    }

    fn keeps_witness(&self, old: &Estate, new: &Estate) -> bool {
        let path = |estate: &Estate| estate.cluster.witness_share.as_ref().map(|share| share.path.clone());
        let surviving_ids = old.cluster.witness.and_then(|witness| self.resources[witness.resource]);
        surviving_ids.is_some()
            && surviving_ids == new.cluster.witness.map(|witness| witness.resource)
            && path(old) == path(new)
    }

    fn map_node(&self, node: Option<NodeId>) -> Option<NodeId> {
        self.nodes[node?]
    }

    fn map_node_set(&self, nodes: NodeSet) -> NodeSet {
        nodes.iter().filter_map(|node| self.nodes[node]).collect()
    }

    fn map_votes(&self, votes: Votes) -> Votes {
        Votes { nodes: self.map_node_set(votes.nodes), ..votes }
    }

    fn migrate_membership(&self, old: &World, new: &mut World) {
        let added = new.view.difference(self.map_node_set(self.nodes.ids().collect()));
        for (from, to) in old_and_new_ids(&self.nodes) {
            new.set_cluster_service(to, old.nodes[from].cluster);
            new.nodes[to] = NodeWorld {
                registry: new.nodes[to].registry.clone(),
                old_copies: None,
                stale_roles: old.nodes[from]
                    .stale_roles
                    .iter()
                    .filter_map(|role| self.groups[*role])
                    .collect(),
                ..old.nodes[from].clone()
            };
        }
        for (from, to) in old_and_new_ids(&self.networks) {
            new.networks[to] =
                NetworkWorld { failed: self.map_node_set(old.networks[from].failed), ..old.networks[from] };
        }
        new.view = self.map_node_set(old.view).union(added);
        new.database = self.map_node_set(old.database).union(added);
        new.leaving = self.map_node_set(old.leaving);
        new.waited_for = self.map_node_set(old.waited_for);
        new.votes = self.map_votes(old.votes);
        (new.forced, new.forming) = (old.forced, old.forming);
        new.before_force =
            old.before_force.map(|(newest, votes)| (self.map_node_set(newest), self.map_votes(votes)));
        new.others = old
            .others
            .iter()
            .map(|side| Partition {
                nodes: self.map_node_set(side.nodes),
                view: self.map_node_set(side.view),
                votes: self.map_votes(side.votes),
                ..*side
            })
            .collect();
        new.missed = migrate_sparse_map(&self.nodes, &old.missed, |nodes| Some(self.map_node_set(*nodes)));
        new.drains = migrate_sparse_map(&self.nodes, &old.drains, |drain| {
            Some(Drain { to: self.map_node(drain.to), ..*drain })
        });
    }

    fn migrate_groups(&self, old: &World, new: &mut World) {
        for (from, to) in old_and_new_ids(&self.groups) {
            let group = &old.groups[from];
            new.groups[to] = GroupWorld {
                owner: self.nodes[group.owner].unwrap_or(new.groups[to].owner),
                moving: group
                    .moving
                    .and_then(|moving| Some(GroupMoveInProgress { to: self.nodes[moving.to]?, ..moving })),
                default_owner: self.map_node(group.default_owner),
                drained_from: self.map_node(group.drained_from),
                ..*group
            };
        }
        for (from, to) in old_and_new_ids(&self.group_sets) {
            new.group_sets[to] = old.group_sets[from];
        }
        new.failovers = migrate_sparse_map(&self.groups, &old.failovers, |past| Some(past.clone()));
        new.blocked = migrate_sparse_map(&self.groups, &old.blocked, |why| Some(*why));
        new.failbacks = migrate_sparse_map(&self.groups, &old.failbacks, |failback| match *failback {
            Failback::Policy => Some(Failback::Policy),
            Failback::To(node) => self.nodes[node].map(Failback::To),
        });
        new.waiting = migrate_sparse_map(&self.groups, &old.waiting, |wait| match wait.stage {
            StartStage::Owner(node) => {
                Some(StartWait { stage: StartStage::Owner(self.nodes[node]?), ..*wait })
            }
            _ => Some(*wait),
        });
    }

    fn migrate_resources(&self, estate: &Estate, old: &World, new: &mut World) {
        for resource in estate.resources.ids() {
            (new.resources[resource].since, new.resources[resource].timer) = (old.now, None);
        }
        for (from, to) in old_and_new_ids(&self.resources) {
            new.resources[to] = old.resources[from];
            new.resources[to].faults.no_path = self.map_node_set(old.resources[from].faults.no_path);
        }
        new.restarts = migrate_sparse_map(&self.resources, &old.restarts, |past| Some(past.clone()));
        // An address of another subnet cannot be started here. The network name that depends on it starts it
        // after a move to that subnet.
        for (resource, info) in estate.resources.pairs() {
            if !new.resources[resource].wanted
                && is_unusable_address(estate, resource, new.owner_of(estate, resource))
                && info.dependents.iter().any(|name| new.resources[*name].wanted)
            {
                (new.resources[resource].wanted, new.resources[resource].parked) = (true, true);
            }
        }
    }

    /// Migrates the replica states. Modes and owners that the new estate changes are applied; the others keep
    /// their runtime values.
    fn migrate_replicas(&self, (before, after): (&Estate, &Estate), old: &World, new: &mut World) {
        for (from, to) in old_and_new_ids(&self.replicas) {
            let (stated, mut state) = (after.replicas[to].modes, *old.replica(from));
            if stated != before.replicas[from].modes {
                state.modes = stated;
            }
            new.replication.replicas.set(to, state);
        }
        for group in &before.availability_groups {
            let state = old.availability_group(group.resource);
            let Some(next) = self.resources[group.resource].and_then(|to| after.availability_group(to))
            else {
                continue;
            };
            let Some(primary) = self.replicas[state.primary] else { continue };
            let preferred = |estate: &Estate, resource: ResourceId| -> Vec<String> {
                let owners = estate.groups[estate.resources[resource].group].preferred_owners.iter();
                owners.map(|node| estate.cluster.nodes[*node].name.clone()).collect()
            };
            let fresh = *new.availability_group(next.resource);
            let same_possible = group.initial_possible_owners.map(|nodes| self.map_node_set(nodes))
                == next.initial_possible_owners;
            let same_preferred = preferred(before, group.resource) == preferred(after, next.resource);
            *new.availability_group_mut(next.resource) = AvailabilityGroupWorld {
                primary,
                keeps_stated_possible_owners: if same_possible { state } else { &fresh }
                    .keeps_stated_possible_owners,
                keeps_stated_preferred_owners: if same_preferred { state } else { &fresh }
                    .keeps_stated_preferred_owners,
                failover_request: state.failover_request.and_then(|request| {
                    Some(FailoverRequest {
                        target_replica: self.replicas[request.target_replica]?,
                        ..request
                    })
                }),
                ..*state
            };
        }
        new.replication.stopped_instances =
            migrate_sparse_map(&self.resources, &old.replication.stopped_instances, |nodes| {
                Some(self.map_node_set(*nodes))
            });
    }

    fn migrate_loaded_config(
        &self,
        old: &Estate,
        loaded: LoadedSsisConfig,
        new: &mut Estate,
    ) -> LoadedSsisConfig {
        let source = match loaded.source {
            SsisConfigOrigin::Configured(file) => {
                SsisConfigOrigin::Configured(self.find_or_add_file(&old.files[file], new))
            }
            SsisConfigOrigin::DefaultFile(file) => {
                SsisConfigOrigin::DefaultFile(self.find_or_add_file(&old.files[file], new))
            }
            SsisConfigOrigin::BuiltIn { event, tried } => {
                let tried = tried.map(|file| self.find_or_add_file(&old.files[file], new));
                return LoadedSsisConfig {
                    source: SsisConfigOrigin::BuiltIn { event, tried },
                    content: built_in_defaults(),
                };
            }
        };
        let same = new.contents.find(|content| {
            package_store_locations(content) == package_store_locations(&old.contents[loaded.content])
        });
        LoadedSsisConfig {
            source,
            content: same.unwrap_or_else(|| new.contents.push(ServiceConfig::Unknown)),
        }
    }

    fn find_or_add_file(&self, file: &File, new: &mut Estate) -> FileId {
        let volume = match file.volume {
            Volume::Local(node) => self.nodes[node].map(Volume::Local),
            Volume::Disk(disk) => self.resources[disk].map(Volume::Disk),
            Volume::Share => None,
        }
        .unwrap_or(Volume::Share);
        new.files
            .find(|known| known.volume == volume && known.path.eq_ignore_ascii_case(&file.path))
            .unwrap_or_else(|| {
                new.file_contents.push(None);
                new.files.push(File { volume, path: file.path.clone(), closed_to: Vec::new() })
            })
    }

    fn migrate_event(&self, event: Event) -> Option<Event> {
        Some(match event {
            Event::RegroupSettled(id) => Event::RegroupSettled(self.nodes[id]?),
            Event::WitnessArbitrated(id) => Event::WitnessArbitrated(self.nodes[id]?),
            Event::ClusterServiceHangSeen(id) => Event::ClusterServiceHangSeen(self.nodes[id]?),
            Event::RepliesTimedOut(id) => Event::RepliesTimedOut(self.nodes[id]?),
            Event::QuarantineEnded(id) => Event::QuarantineEnded(self.nodes[id]?),
            Event::NodeLeft(id) => Event::NodeLeft(self.nodes[id]?),
            Event::ShutdownTimeoutExpired(id) => Event::ShutdownTimeoutExpired(self.nodes[id]?),
            Event::NodeBooted(id) => Event::NodeBooted(self.nodes[id]?),
            Event::JoinSettled(id) => Event::JoinSettled(self.nodes[id]?),
            Event::ClusterServiceRestartDue(id) => Event::ClusterServiceRestartDue(self.nodes[id]?),
            Event::HeartbeatsMissed(observer, id) => {
                Event::HeartbeatsMissed(self.nodes[observer]?, self.nodes[id]?)
            }
            Event::HeartbeatsLate(observer, id) => {
                Event::HeartbeatsLate(self.nodes[observer]?, self.nodes[id]?)
            }
            Event::HeartbeatsMissedOneWay(observer, id) => {
                Event::HeartbeatsMissedOneWay(self.nodes[observer]?, self.nodes[id]?)
            }
            Event::ResiliencyPeriodEnded(id) => Event::ResiliencyPeriodEnded(self.groups[id]?),
            Event::HelpArrived(id) => Event::HelpArrived(self.groups[id]?),
            Event::GroupArrived(id) => Event::GroupArrived(self.groups[id]?),
            Event::GroupWaitOver(id) => Event::GroupWaitOver(self.groups[id]?),
            Event::FailbackWindowOpened(id) => Event::FailbackWindowOpened(self.groups[id]?),
            Event::OnlineCompleted(id) => Event::OnlineCompleted(self.resources[id]?),
            Event::OfflineCompleted(id) => Event::OfflineCompleted(self.resources[id]?),
            Event::PendingExpired(id) => Event::PendingExpired(self.resources[id]?),
            Event::CallDeadlocked(id) => Event::CallDeadlocked(self.resources[id]?),
            Event::HealthCheckDue(id) => Event::HealthCheckDue(self.resources[id]?),
            Event::RestartDue(id) => Event::RestartDue(self.resources[id]?),
            Event::RetryDue(id) => Event::RetryDue(self.resources[id]?),
            Event::LeaseExpired(id) => Event::LeaseExpired(self.resources[id]?),
            Event::TerminateEnded(id) => Event::TerminateEnded(self.resources[id]?),
            Event::ReplicaSessionTimedOut(id) => Event::ReplicaSessionTimedOut(self.replicas[id]?),
            Event::ReplicaCaughtUp(id) => Event::ReplicaCaughtUp(self.replicas[id]?),
            Event::NetworkNoticed(id) => Event::NetworkNoticed(self.networks[id]?),
            Event::GroupSetReady(id) => Event::GroupSetReady(self.group_sets[id]?),
            Event::ServiceRecoveryDue(id) => Event::ServiceRecoveryDue(self.services[id]?),
            Event::CheckpointSaveDue(id) => Event::CheckpointSaveDue(self.checkpoints[id]?),
            Event::WitnessRetryDue | Event::VotesDue => event,
            Event::ScenarioStarted
            | Event::ScriptStepDue(_)
            | Event::InterruptionEnded(_)
            | Event::PackageFinished(_) => return None,
        })
    }
}

/// Returns the server names and package store paths of an SSIS configuration, for comparison across estates.
/// It returns `Err(true)` for an unknown configuration, and `Err(false)` for an invalid one.
fn package_store_locations(content: &ServiceConfig) -> Result<Vec<&str>, bool> {
    let ServiceConfig::Valid(configuration) = content else {
        return Err(matches!(content, ServiceConfig::Unknown));
    };
    Ok(configuration
        .folders
        .iter()
        .map(|folder| match &folder.store {
            FolderStore::SqlServer { server_name, .. } => server_name.as_str(),
            FolderStore::FileSystem { store_path, .. } => store_path.as_str(),
        })
        .collect())
}
