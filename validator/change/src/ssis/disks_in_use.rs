//! Finds the disks that SSIS uses today, and decides whether it can take them to another role.

use callboard_check::words::names::same_name;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::storage::StoreKind;
use callboard_sim::model::version::SqlVersion;

use super::choice::disk_with;
use crate::{Key, LiveCluster, Volume};

/// Returns the path of the folder that a resource is meant to serve, if it is on a disk and known to hold packages.
pub(super) fn intended_packages(cluster: &LiveCluster, resource: Option<ResourceId>) -> Option<&str> {
    let estate = cluster.estate();
    let store = &estate.stores[estate.intended_config(resource?)?.store?];
    let StoreKind::Folder { volume, path, .. } = &store.kind else { return None };
    let packages = cluster.description().package_files(&cluster.volume_by_name(*volume)?, path);
    (!packages.is_empty()).then_some(path)
}

/// Names the disks that show where SSIS belongs, the best evidence first: those with its packages or its file, the one
/// to which a registry entry points, and those on which only SSIS depends.
pub(super) fn disks_in_use(
    cluster: &LiveCluster,
    resource: Option<ResourceId>,
    version: SqlVersion,
) -> Vec<String> {
    let estate = cluster.estate();
    let served = cluster.served_folders().into_iter().filter_map(|served| served.folder.volume);
    let file = resource.and_then(|ssis| estate.intended_config(ssis)?.configuration_file);
    let volumes = served.chain(file.and_then(|file| cluster.volume_by_name(estate.files[file].volume)));
    let mut names = Vec::from_iter(
        volumes.filter_map(|volume| if let Volume::Disk(disk) = volume { Some(disk) } else { None }),
    );

    let owner = resource.map(|ssis| estate.groups[estate.resources[ssis].group].owner_node);
    let entries = owner
        .into_iter()
        .chain(estate.cluster.nodes.ids())
        .map(|node| cluster.description().named_configuration(&estate.cluster.nodes[node].name, version));
    let paths = intended_packages(cluster, resource).map(str::to_owned).into_iter().chain(entries);
    names.extend(
        paths.filter_map(|path| disk_with(cluster, path.trim_matches([' ', '"']))).map(|disk| disk.name),
    );

    names.extend(resource.into_iter().flat_map(|ssis| meant_dependencies(estate, ssis)));
    names
}

/// Names the disks on which only SSIS depends, or else its only disk. Among several shared ones, none stands out.
fn meant_dependencies(estate: &Estate, ssis: ResourceId) -> Vec<String> {
    let mut disks =
        Vec::from_iter(estate.resources.iter().filter(|one| one.is_disk() && one.dependents.contains(&ssis)));
    if disks.len() > 1 {
        disks.retain(|disk| disk.dependents == [ssis]);
    }
    disks.into_iter().map(|disk| disk.name.clone()).collect()
}

/// Lists the disks that SSIS can take out of its role, to a role that runs on `nodes`.
///
/// These are the disks `in_use` with those on which they are mounted. None moves if one of them may serve another
/// resource, or is closed to one of the nodes.
pub(super) fn movable_disks(
    cluster: &LiveCluster,
    ssis: ResourceId,
    in_use: &[String],
    nodes: &[NodeId],
) -> Vec<ResourceId> {
    let estate = cluster.estate();
    let members = &estate.groups[estate.resources[ssis].group].resources;
    let disks = members.iter().copied().filter(|id| estate.resources[*id].is_disk());
    let used = Vec::from_iter(disks.clone().filter(|id| in_use.contains(&estate.resources[*id].name)));
    let moving =
        Vec::from_iter(disks.filter(|id| {
            used.iter().any(|disk| disk == id || !estate.dependency_path(*disk, *id).is_empty())
        }));

    let can_leave = |id: &ResourceId| {
        let disk = &estate.resources[*id];
        disk.dependents.iter().all(|user| *user == ssis || moving.contains(user))
            && nodes.iter().all(|node| disk.possible_owners.contains(*node))
            && estate.cluster.witness.is_none_or(|witness| witness.resource != *id)
            && !cluster.description().is_shared_volume(&disk.name)
            && !members
                .iter()
                .any(|member| *member != ssis && may_need_unstated(cluster, *member, &disk.name))
    };
    if moving.iter().all(can_leave) { moving } else { Vec::new() }
}

/// Whether a resource may need a disk on which it is not known to depend, as an instance does with databases there.
fn may_need_unstated(cluster: &LiveCluster, member: ResourceId, disk: &str) -> bool {
    let estate = cluster.estate();
    let resource = &estate.resources[member];
    let has_disk = estate.resources.iter().any(|one| one.is_disk() && one.dependents.contains(&member));

    cluster.description().is_marked_unknown(&resource.name, Key::DependsOn)
        || resource.flaws.iter().any(|flaw| same_name(&flaw.subject, disk))
        || resource.is_sql_instance_or_availability_group() && !has_disk
}
