//! Chooses the instance, the release and the disk. Only a single one that fits, or the one in use, is taken unasked.

use std::collections::BTreeSet;

use callboard_check::survey::paths::{canonical, has_drive, is_in_cluster_storage, normalize_volume_path};
use callboard_check::survey::server_names::server_name_matches;
use callboard_check::words::names::same_name;
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::client::NameTarget;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, ResourceId};
use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::{ServiceKind, StartType, server_name_of};
use callboard_sim::model::version::{SqlVersion, ssis_versions_of_service};

use super::disks_in_use::{disks_in_use, movable_disks};
use super::{Disk, Layout, OWN_DISK, Obstacle, Request};
use crate::{AVAILABLE_STORAGE, Key, Kind, LiveCluster, Volume, parent_of};

/// A failover cluster instance.
#[derive(Clone, Copy)]
pub(super) struct Instance<'a> {
    pub(super) id: ResourceId,
    pub(super) role: &'a str,
    pub(super) host: &'a str,
    name: &'a str,
}

impl Instance<'_> {
    pub(super) fn server_name(self) -> String {
        server_name_of(self.host, self.name)
    }
}

pub(super) struct Choice<'a> {
    pub(super) cluster: &'a LiveCluster,
    pub(super) layout: Layout,
    pub(super) request: Request<'a>,
    /// `None` in a cluster without one, which Microsoft's procedure allows.
    pub(super) instance: Option<Instance<'a>>,
    pub(super) version: SqlVersion,
    /// The SSIS resource of today.
    pub(super) resource: Option<ResourceId>,
    /// Its role, if that has no SQL Server.
    pub(super) own_role: Option<GroupId>,
    pub(super) disk: Disk,
    pub(super) has_assumed_disk: bool,
    /// The disks that follow SSIS to its new role.
    pub(super) moving_disks: Vec<ResourceId>,
    /// The nodes that must be able to run SSIS.
    pub(super) nodes: Vec<NodeId>,
}

fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

impl<'a> Choice<'a> {
    pub(super) fn new(
        cluster: &'a LiveCluster,
        layout: Layout,
        request: Request<'a>,
    ) -> Result<Choice<'a>, Obstacle> {
        let estate = cluster.estate();
        let needs_instance = request.sql_role.is_some()
            || match layout {
                Layout::SameRole => true,
                Layout::OwnRole => false,
                Layout::NotClustered => shared_volumes(cluster).is_empty(),
            };
        let instance = match choose_instance(cluster, request) {
            Err(Obstacle::Instance(roles)) if roles.is_empty() && !needs_instance => None,
            chosen => Some(chosen?),
        };
        let is_unread = |node: &NodeId| {
            !request.may_assume
                && cluster.description().is_marked_unknown(&estate.cluster.nodes[*node].name, Key::Services)
        };
        let unread = |node: NodeId| Obstacle::UnreadNode(estate.cluster.nodes[node].name.clone());
        let version = choose_version(estate, request)
            .map_err(|open| estate.cluster.nodes.ids().find(is_unread).map_or(open, unread))?;
        let resource = find_resource(estate, version)?;
        let own_role = resource.map(|ssis| estate.resources[ssis].group).filter(|role| {
            let role = &estate.groups[*role];
            !role.core
                && !same_name(&role.name, AVAILABLE_STORAGE)
                && !role
                    .resources
                    .iter()
                    .any(|one| estate.resources[*one].is_sql_instance_or_availability_group())
        });
        let nodes: Vec<NodeId> = match (layout, own_role.and(resource)) {
            (Layout::OwnRole, None) => estate.cluster.nodes.ids().collect(),
            (Layout::OwnRole, Some(ssis)) => estate.resources[ssis].possible_owners.iter().collect(),
            (Layout::SameRole | Layout::NotClustered, _) => instance
                .map_or(estate.cluster.all_nodes(), |sql| estate.resources[sql.id].possible_owners)
                .iter()
                .collect(),
        };
        if let Some(node) = nodes.iter().copied().find(is_unread) {
            return Err(unread(node));
        }
        let roles = match layout {
            Layout::OwnRole => own_role
                .map(|role| estate.groups[role].name.as_str())
                .into_iter()
                .chain([AVAILABLE_STORAGE])
                .collect(),
            Layout::SameRole | Layout::NotClustered => Vec::from_iter(instance.map(|sql| sql.role)),
        };

        let in_use = disks_in_use(cluster, resource, version);
        let changes_role = |ssis: &ResourceId| {
            let role = &estate.groups[estate.resources[*ssis].group].name;
            layout != Layout::NotClustered && !roles.contains(&role.as_str())
        };
        let mut moving_disks = resource
            .filter(changes_role)
            .map_or_default(|ssis| movable_disks(cluster, ssis, &in_use, &nodes));
        let fitting = fitting_disks(cluster, layout, &roles, &moving_disks);
        let (disk, has_assumed_disk) = choose_disk(cluster, layout, &roles, fitting, &in_use, request)?;
        if moving_disks.iter().all(|id| estate.resources[*id].name != disk.name) {
            moving_disks.clear();
        }

        Ok(Choice {
            cluster,
            layout,
            request,
            instance,
            version,
            resource,
            own_role,
            disk,
            has_assumed_disk,
            moving_disks,
            nodes,
        })
    }
}

impl Choice<'_> {
    pub(super) fn node_of_instance(&self) -> Option<&str> {
        self.cluster.owner(self.instance?.role)
    }
}

impl Request<'_> {
    fn names_a_disk(self) -> bool {
        self.drive.is_some() || self.disk.is_some()
    }

    fn admits(self, disk: &Disk) -> bool {
        self.drive.is_none_or(|drive| disk.root == format!("{drive}:"))
            && self.disk.is_none_or(|name| same_name(name, &disk.name))
    }
}

fn choose_instance<'a>(cluster: &'a LiveCluster, request: Request<'_>) -> Result<Instance<'a>, Obstacle> {
    let estate = cluster.estate();
    let all = Vec::from_iter(estate.resources.pairs().filter_map(|(id, resource)| {
        let ResourceKind::SqlServer { virtual_server_name, instance_name, .. } = &resource.kind else {
            return None;
        };
        Some(Instance {
            id,
            role: &estate.groups[resource.group].name,
            host: virtual_server_name,
            name: instance_name,
        })
    }));
    let single = |fits: &dyn Fn(&Instance<'_>) -> bool| only(all.iter().copied().filter(|one| fits(one)));
    let has_named_disk = |one: &Instance<'_>| {
        request.names_a_disk() && disks_of(cluster, one.role).iter().any(|disk| request.admits(disk))
    };
    let is_served = |one: &Instance<'_>| {
        let mut listed = estate
            .stores
            .iter()
            .filter(|store| store.listing.as_ref().is_some_and(|entry| !entry.is_overridden));
        listed.any(|store| store.instance() == Some(ReplicaInstance::Clustered(one.id)))
    };
    let has_ssis = |one: &Instance<'_>| {
        estate
            .intended
            .iter()
            .any(|ssis| estate.resources[ssis.resource].group == estate.resources[one.id].group)
    };
    let has_users = |one: &Instance<'_>| {
        let stated = estate.clients.iter().filter(|client| !client.is_assumed && !client.has_assumed_server);
        stated.filter_map(|client| client.connects_to.as_ref()).any(|server| {
            matches!(server.target, NameTarget::NetworkName(name)
                if estate.resources[name].group == estate.resources[one.id].group)
        })
    };

    let chosen = match request.sql_role {
        Some(given) => single(&|one| same_name(one.role, given)).or_else(|| {
            single(&|one| {
                same_name(one.host, given)
                    || same_name(one.name, given)
                    || server_name_matches(given, one.host, one.name)
            })
        }),
        None => single(&|_| true)
            .or_else(|| single(&has_named_disk))
            .or_else(|| single(&has_ssis))
            .or_else(|| single(&has_users))
            .or_else(|| single(&is_served)),
    };
    chosen.ok_or_else(|| Obstacle::Instance(all.iter().map(|one| one.role.to_owned()).collect()))
}

pub(super) fn installed_versions(estate: &Estate) -> BTreeSet<SqlVersion> {
    estate
        .services
        .iter()
        .filter_map(
            |service| if let ServiceKind::Ssis(version) = service.kind { Some(version) } else { None },
        )
        .collect()
}

/// Returns the installed release that a resource names.
fn version_of(estate: &Estate, resource: ResourceId) -> Option<SqlVersion> {
    let ResourceKind::GenericService { service_name, .. } = &estate.resources[resource].kind else {
        return None;
    };
    let installed = installed_versions(estate);
    ssis_versions_of_service(service_name).find(|version| installed.contains(version))
}

fn choose_version(estate: &Estate, request: Request<'_>) -> Result<SqlVersion, Obstacle> {
    let installed = installed_versions(estate);
    let chosen = match request.version {
        Some(given) => (installed.is_empty() || installed.contains(&given)).then_some(given),
        None if installed.is_empty() => estate.sql_server.filter(|_| request.may_assume),
        None => only(installed.iter().copied())
            .or_else(|| only(estate.intended.iter().filter_map(|ssis| version_of(estate, ssis.resource))))
            .or_else(|| {
                only(installed.iter().copied().filter(|version| !is_retired(estate, *version, request)))
            }),
    };
    chosen.ok_or_else(|| Obstacle::Version(Vec::from_iter(installed)))
}

/// Whether a version is idle on every node. A real plan also needs it to be switched off, and else asks the user.
fn is_retired(estate: &Estate, version: SqlVersion, request: Request<'_>) -> bool {
    let mut services = estate.services.iter().filter(|service| service.kind == ServiceKind::Ssis(version));
    services
        .all(|service| service.is_idle && (request.may_assume || service.start_type == StartType::Disabled))
}

/// A resource with a mistyped service name counts, and one that runs another release does not.
fn find_resource(estate: &Estate, version: SqlVersion) -> Result<Option<ResourceId>, Obstacle> {
    let leftovers = estate.resources.ids().filter(|id| estate.resources[*id].is_leftover);
    let all = estate.intended.iter().map(|ssis| ssis.resource).chain(leftovers);
    let all = Vec::from_iter(all.filter(|ssis| version_of(estate, *ssis).is_none_or(|own| own == version)));
    if all.len() > 1 {
        return Err(Obstacle::SeveralResources(
            all.iter().map(|ssis| estate.resources[*ssis].name.clone()).collect(),
        ));
    }
    Ok(all.first().copied())
}

/// Lists the drive letters and mount points of a resource, unless it is the witness.
fn roots_of(cluster: &LiveCluster, id: ResourceId) -> Vec<Disk> {
    let estate = cluster.estate();
    if estate.cluster.witness.is_some_and(|witness| witness.resource == id) {
        return Vec::new();
    }
    let name = &estate.resources[id].name;
    let to_disk = |written: &String| {
        let plain = normalize_volume_path(written);
        let written = written.trim().trim_end_matches('\\');
        let root = if same_name(written, &plain) { written } else { &plain };
        has_drive(root).then(|| Disk { name: name.clone(), root: root[..1].to_uppercase() + &root[1..] })
    };
    cluster.description().text_values(name, Key::Volumes).iter().filter_map(to_disk).collect()
}

/// Lists the volumes of a role, without Cluster Shared Volumes.
fn disks_of(cluster: &LiveCluster, role: &str) -> Vec<Disk> {
    let members = cluster.role(role).into_iter().flat_map(|role| &cluster.estate().groups[role].resources);
    members.flat_map(|id| roots_of(cluster, *id)).filter(|disk| !disk.is_shared_volume()).collect()
}

/// Iterates over all volumes. An import gives a shared volume whose folder is unknown the root of them all.
fn all_disks(cluster: &LiveCluster) -> impl Iterator<Item = Disk> {
    let all = cluster.estate().resources.ids().flat_map(|id| roots_of(cluster, id));
    all.filter(|disk| !disk.is_shared_volume() || parent_of(&disk.root).is_some())
}

fn shared_volumes(cluster: &LiveCluster) -> Vec<Disk> {
    all_disks(cluster).filter(Disk::is_shared_volume).collect()
}

pub(super) fn disk_with(cluster: &LiveCluster, path: &str) -> Option<Disk> {
    all_disks(cluster)
        .filter(|disk| disk.holds(path))
        .max_by_key(|disk| cluster.description().claim_to_root(&disk.name, &disk.root))
}

impl Disk {
    pub(super) fn holds(&self, path: &str) -> bool {
        is_at_or_below(&canonical(path), &canonical(&self.root))
    }

    pub(super) fn is_shared_volume(&self) -> bool {
        is_in_cluster_storage(&self.root)
    }
}

/// Lists the volumes of the roles, and those that SSIS can bring along unless its new role has one of their letters.
fn fitting_disks(cluster: &LiveCluster, layout: Layout, roles: &[&str], movable: &[ResourceId]) -> Vec<Disk> {
    let mut fitting = Vec::from_iter(roles.iter().flat_map(|role| disks_of(cluster, role)));
    let brought = Vec::from_iter(movable.iter().flat_map(|id| roots_of(cluster, *id)));
    let has_clash = fitting.iter().any(|own| brought.iter().any(|disk| same_name(&disk.root, &own.root)));
    if layout == Layout::OwnRole || !has_clash {
        fitting.extend(brought);
    }
    fitting
}

/// Describes a disk that the plan adds; `None` if the cluster already uses its name, or a disk or node its letter.
fn new_disk(cluster: &LiveCluster, letter: char, name: Option<&str>) -> Option<Disk> {
    let description = cluster.description();
    let root = format!("{letter}:");
    let mut roots = cluster.estate().resources.iter().flat_map(|one| description.mount_points(&one.name));
    let mut nodes = description.names(Kind::Node).into_iter().map(Volume::Local);
    if roots.any(|used| same_name(&used, &root)) || nodes.any(|node| description.has_folder(&node, &root)) {
        return None;
    }

    let usual = [OWN_DISK.to_owned(), format!("{OWN_DISK} {letter}")];
    let names = name.map_or(usual.to_vec(), |name| vec![name.to_owned()]);
    names.into_iter().find(|name| !description.has(Kind::Resource, name)).map(|name| Disk { name, root })
}

/// Returns one of the `fitting` disks or else a new one, and whether it is assumed.
fn choose_disk(
    cluster: &LiveCluster,
    layout: Layout,
    roles: &[&str],
    mut fitting: Vec<Disk>,
    in_use: &[String],
    request: Request<'_>,
) -> Result<(Disk, bool), Obstacle> {
    let (estate, description) = (cluster.estate(), cluster.description());
    let shared = shared_volumes(cluster);
    if layout == Layout::NotClustered {
        let served = cluster.served_folders();
        let is_open = fitting.is_empty() || request.disk.is_some();
        let fits = |disk: &&Disk| is_open || served.iter().any(|one| disk.holds(&one.folder.path));
        fitting.extend(shared.iter().filter(fits).cloned());
    }
    let mut admitted = Vec::from_iter(fitting.iter().filter(|disk| request.admits(disk)));
    let everywhere = Vec::from_iter(all_disks(cluster));
    // In a comparison, the named disk is for the layouts that it fits.
    let may_assume =
        request.may_assume && (!request.names_a_disk() || everywhere.iter().any(|disk| request.admits(disk)));
    if admitted.is_empty() && may_assume {
        admitted.extend(&fitting);
    }
    let in_use = in_use.iter().find_map(|name| only(admitted.iter().filter(|disk| disk.name == *name)));
    if let Some(disk) = only(admitted.iter()).or(in_use) {
        return Ok(((*disk).clone(), false));
    }
    if may_assume {
        let new = ('D'..='Z').rev().find_map(|letter| new_disk(cluster, letter, None));
        if let Some(disk) = admitted.first().copied().cloned().or(new) {
            return Ok((disk, true));
        }
    }
    let mut disks = estate
        .resources
        .iter()
        .filter(|one| one.is_disk() && roles.contains(&estate.groups[one.group].name.as_str()));
    if fitting.is_empty() && disks.any(|disk| description.is_marked_unknown(&disk.name, Key::Volumes)) {
        return Err(Obstacle::UnreadDisks);
    }
    if fitting.is_empty()
        && let Some(disk) = request.drive.and_then(|letter| new_disk(cluster, letter, request.disk))
    {
        return Ok((disk, false));
    }
    if fitting.is_empty() && !shared.is_empty() {
        return Err(Obstacle::OnlySharedVolumes);
    }
    let role = if fitting.iter().any(Disk::is_shared_volume) {
        "the cluster".to_owned()
    } else {
        roles.join(" or ")
    };
    Err(Obstacle::Disk { role, fitting })
}
