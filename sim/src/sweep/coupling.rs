//! Decides which roles are coupled, meaning that a random outcome of one can change what happens to the
//! other.
//!
//! This module is the only place that lists such links. If you make the engine read a second role while it
//! decides about one, add a link here; otherwise the test `side_by_side` fails. Three things are deliberately
//! not links:
//!
//! * Priorities, drains and the end of a run only pass on *when* a role is done. `timing.rs` couples those
//!   roles in the runs in which that time varies.
//! * The conditions of a promise are broken one by one, so a promise that names several roles doesn't couple
//!   them.
//! * The cluster doesn't look at load or capacity when it places a role.

use std::collections::BTreeMap;

use crate::model::availability_group::ReplicaInstance;
use crate::model::client::NameTarget;
use crate::model::cluster::WitnessShareHost;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Action, Fault, Scenario};
use crate::model::ssis::{ServiceConfig, SqlTarget};
use crate::model::storage::{StoreHost, StoreKind, Volume};

/// A partition of an estate's roles into sets whose random outcomes can affect each other.
#[derive(Debug, Clone)]
pub struct RoleCoupling {
    /// For each role, the representative (first role) of the set of roles that can affect its outcome. `None`
    /// marks the set that every role depends on, which includes the core group.
    set_representative_by_role: IdVec<GroupId, Option<GroupId>>,
    /// The number of roles in each set of coupled roles, indexed by the set's first role.
    coupled_set_sizes: IdVec<GroupId, usize>,
}

impl RoleCoupling {
    /// Computes which roles can affect each other's outcomes through the settings of an estate.
    pub fn from_estate(estate: &Estate) -> RoleCoupling {
        RoleCoupling::from_linked_roles(
            estate,
            directly_coupled_roles(estate),
            roles_needed_for_quorum(estate),
        )
    }

    /// Computes which roles are coupled in the run of a scenario, including by the settings that its script
    /// changes and the resource DLLs that it makes hang.
    pub fn from_scenario(scenario: &Scenario) -> RoleCoupling {
        let estate = &scenario.estate;
        let links = std::iter::once(estate).chain(&scenario.later).flat_map(directly_coupled_roles).collect();
        let hung = scenario.script.iter().filter_map(|step| role_with_hung_dll(estate, &step.action));
        RoleCoupling::from_linked_roles(estate, links, roles_needed_for_quorum(estate).chain(hung))
    }

    /// Returns which roles can affect each other's outcomes once `action` has happened too: a hung resource
    /// DLL makes every role depend on its role. The action must not change a setting.
    pub(crate) fn after_action(&self, estate: &Estate, action: &Action) -> RoleCoupling {
        let hung = role_with_hung_dll(estate, action).and_then(|role| self.set_representative_by_role[role]);
        let first =
            self.set_representative_by_role.iter().map(|first| first.filter(|first| Some(*first) != hung));
        RoleCoupling {
            set_representative_by_role: first.collect(),
            coupled_set_sizes: self.coupled_set_sizes.clone(),
        }
    }

    /// Returns whether a random outcome of one of two roles can change what happens to the other.
    pub fn are_coupled(&self, one: GroupId, other: GroupId) -> bool {
        self.set_representative_by_role[one]
            .zip(self.set_representative_by_role[other])
            .is_none_or(|(one, other)| one == other)
    }

    /// Returns whether a role depends on nothing but the cluster itself, and nothing depends on it.
    pub(crate) fn is_independent(&self, role: GroupId) -> bool {
        self.set_representative_by_role[role].is_some_and(|first| self.coupled_set_sizes[first] == 1)
    }

    /// Returns the first of the roles that can affect this role's outcome, itself included, which identifies
    /// their set; `None` if every role depends on that set.
    pub(super) fn coupled_set_representative(&self, role: GroupId) -> Option<GroupId> {
        self.set_representative_by_role[role]
    }

    /// Partitions the roles into sets that can affect each other, by joining the roles of each list in
    /// `links`. Sets that contain a `shared` role are marked as affecting all others.
    fn from_linked_roles(
        estate: &Estate,
        links: Vec<Vec<GroupId>>,
        shared: impl IntoIterator<Item = GroupId>,
    ) -> RoleCoupling {
        let mut parents: IdVec<GroupId, GroupId> = estate.groups.ids().collect();
        for link in links {
            for pair in link.windows(2) {
                let (one, other) =
                    (find_union_root(&mut parents, pair[0]), find_union_root(&mut parents, pair[1]));
                parents[one.max(other)] = one.min(other);
            }
        }
        let shared: Vec<GroupId> =
            shared.into_iter().map(|role| find_union_root(&mut parents, role)).collect();
        let first: IdVec<GroupId, Option<GroupId>> = (estate.groups.ids())
            .map(|role| Some(find_union_root(&mut parents, role)).filter(|first| !shared.contains(first)))
            .collect();
        let mut sizes: IdVec<GroupId, usize> = estate.groups.iter().map(|_| 0).collect();
        first.iter().flatten().for_each(|first| sizes[*first] += 1);
        RoleCoupling { set_representative_by_role: first, coupled_set_sizes: sizes }
    }
}

/// Returns the roles on which quorum depends: the core group, and the role that serves the witness share.
fn roles_needed_for_quorum(estate: &Estate) -> impl Iterator<Item = GroupId> {
    let share_host = match estate.cluster.witness_share_host() {
        Some(WitnessShareHost::Resource(server)) => Some(estate.resources[server].group),
        Some(WitnessShareHost::Node(_) | WitnessShareHost::WitnessOwner) | None => None,
    };
    estate.core_group().into_iter().chain(share_host)
}

/// Returns the root of a role in a union-find forest, and shortens the path to it.
fn find_union_root(parents: &mut IdVec<GroupId, GroupId>, mut role: GroupId) -> GroupId {
    while parents[role] != role {
        parents[role] = parents[parents[role]];
        role = parents[role];
    }
    role
}

/// Returns the role of the resource whose DLL an action makes hang, if it does. The deadlock ends the
/// resource monitor of whichever node owns that role then, so it can affect every role.
pub(super) fn role_with_hung_dll(estate: &Estate, action: &Action) -> Option<GroupId> {
    match action {
        Action::Fault(Fault::DllHang(resource)) => Some(estate.resources[*resource].group),
        Action::Interruption { fault, .. } => role_with_hung_dll(estate, fault),
        _ => None,
    }
}

/// Returns the lists of roles that a setting couples directly, such as by anti-affinity or start order.
fn directly_coupled_roles(estate: &Estate) -> Vec<Vec<GroupId>> {
    let role = |resource: ResourceId| estate.resources[resource].group;
    let classes = (estate.groups.pairs())
        .flat_map(|(id, group)| group.anti_affinity_class_names.iter().map(move |class| (class, id)));
    let services = estate.resources.ids().flat_map(|resource| {
        installed_services(estate, resource).map(move |service| (service, role(resource)))
    });
    let registry_values = (estate.checkpoints.iter())
        .flat_map(|checkpoint| checkpoint.covers.iter().map(|entry| (*entry, role(checkpoint.resource))));
    let start_order = estate.group_sets.iter().flat_map(|set| {
        set.providers.iter().map(|provider| [&set.groups[..], &estate.group_sets[*provider].groups].concat())
    });
    let hosted_replicas = estate.replicas.iter().filter_map(|replica| match replica.instance {
        ReplicaInstance::Clustered(instance) => Some(vec![role(replica.availability_group), role(instance)]),
        ReplicaInstance::StandAlone(_) => None,
    });
    let identifiers = estate.resources.pairs().flat_map(|(id, resource)| {
        let first_users =
            resource.shared_identifiers.iter().filter_map(|identifier| identifier.resources.first());
        first_users.map(move |first| vec![role(*first), role(id)])
    });
    let shared_volumes = estate
        .database_disks
        .shared_volumes
        .iter()
        .map(|(instance, volume)| vec![role(*instance), role(*volume)]);
    let affinity = estate.affinity_rules.iter().map(|rule| rule.groups.clone());
    let ssis =
        ssis_resources(estate).into_iter().chain(resources_used_by_clients(estate)).map(role).collect();
    (roles_by_shared_item(classes)
        .chain(roles_by_shared_item(services))
        .chain(roles_by_shared_item(registry_values)))
    .chain(start_order)
    .chain(hosted_replicas)
    .chain(identifiers)
    .chain(shared_volumes)
    .chain(affinity)
    .chain(roles_sharing_sql_instances(estate))
    .chain(estate.call_graph.roles_per_call_chain())
    .chain([ssis])
    .collect()
}

/// Returns the lists of availability groups that share a SQL Server instance, with the role of that instance
/// if it is clustered. A group without stated replicas can be on any stand-alone instance.
fn roles_sharing_sql_instances(estate: &Estate) -> Vec<Vec<GroupId>> {
    let role = |resource: ResourceId| estate.resources[resource].group;
    let (mut links, mut uses) = (Vec::new(), Vec::new());
    for replica in estate.replicas.iter() {
        match replica.instance {
            ReplicaInstance::StandAlone(service) => uses.push((service, role(replica.availability_group))),
            ReplicaInstance::Clustered(instance) => {
                links.push(vec![role(instance), role(replica.availability_group)]);
            }
        }
    }
    let lacks_replicas = |resource: &ResourceId| estate.is_group_without_replicas(*resource);
    let unstated: Vec<GroupId> = estate.resources.ids().filter(lacks_replicas).map(role).collect();
    if let Some(first) = unstated.first().copied() {
        let instances: Vec<ServiceId> =
            estate.cluster.nodes.ids().flat_map(|node| estate.stand_alone_instances_on(node)).collect();
        uses.extend(instances.iter().map(|service| (*service, first)));
        links.extend((!instances.is_empty()).then_some(unstated));
    }
    links.extend(roles_by_shared_item(uses.into_iter()));
    links
}

/// Groups the roles that use the same item, such as a service, a registry value or an anti-affinity class.
fn roles_by_shared_item<T: Ord>(
    uses: impl Iterator<Item = (T, GroupId)>,
) -> impl Iterator<Item = Vec<GroupId>> {
    let mut roles: BTreeMap<T, Vec<GroupId>> = BTreeMap::new();
    uses.for_each(|(item, role)| roles.entry(item).or_default().push(role));
    roles.into_values()
}

fn installed_services(estate: &Estate, resource: ResourceId) -> impl Iterator<Item = ServiceId> {
    let installed = match &estate.resources[resource].kind {
        ResourceKind::GenericService { installed, .. } => installed.as_slice(),
        _ => &[],
    };
    installed.iter().flatten().copied()
}

fn disk_of_volume(volume: Volume) -> Option<ResourceId> {
    match volume {
        Volume::Disk(disk) => Some(disk),
        Volume::Local(_) | Volume::Share => None,
    }
}

/// Returns the SSIS resources, and those that decide which configuration they read: resources with registry
/// checkpoints, and disks.
fn ssis_resources(estate: &Estate) -> Vec<ResourceId> {
    let is_ssis =
        |resource: &ResourceId| installed_services(estate, *resource).any(|service| estate.is_ssis(service));
    let locates =
        |entry: &EntryId| estate.configuration_entries.iter().any(|entries| entries.contains(entry));
    let checkpoints = estate.checkpoints.iter().filter(|checkpoint| checkpoint.covers.iter().any(locates));
    let paths = estate.configuration_paths.iter().flatten();
    let named = paths.flat_map(|path| estate.cluster.nodes.ids().map(|node| path.on(node)));
    let files = named.chain(estate.default_files.iter().flatten().copied());
    (estate.resources.ids().filter(is_ssis))
        .chain(checkpoints.map(|checkpoint| checkpoint.resource))
        .chain(files.filter_map(|file| disk_of_volume(estate.files[file].volume)))
        .collect()
}

/// Returns the resources besides SSIS that a client's request uses: network names, instances with msdb, and
/// disks with packages.
fn resources_used_by_clients(estate: &Estate) -> Vec<ResourceId> {
    if estate.clients.is_empty() {
        return Vec::new();
    }
    let mut used = Vec::new();
    for client in estate.clients.iter() {
        if let Some(NameTarget::NetworkName(name)) = client.connects_to.as_ref().map(|name| name.target) {
            used.push(name);
        }
    }
    for store in estate.stores.iter() {
        if let Some(StoreHost::AccessPoint(name)) = store.host {
            used.push(name);
        }
        if let StoreKind::Folder { volume, .. } = store.kind {
            used.extend(disk_of_volume(volume));
        }
    }
    for content in estate.contents.iter() {
        let ServiceConfig::Valid(configuration) = content else { continue };
        for target in configuration.folders.iter().flat_map(|folder| folder.store.sql_targets()) {
            match target {
                SqlTarget::Clustered { resource, .. } => used.push(resource),
                SqlTarget::Listener { access_point, group, .. } => used.extend([access_point, group]),
                SqlTarget::Local { .. } | SqlTarget::Unlisted { .. } | SqlTarget::Nothing => {}
            }
        }
    }
    used
}
