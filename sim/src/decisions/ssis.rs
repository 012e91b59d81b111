//! Decides which configuration an SSIS service reads, and whether it is the intended one. The service reads
//! its registry entry and its file only at startup, and starts even if they are wrong.

use super::availability::AvailabilityGroupView;
use crate::model::availability_group::ReplicaInstance;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::ssis::{
    Configuration, FolderStore, IntendedConfig, ServiceConfig, SqlTarget, built_in_defaults,
};
use crate::world::reason::Reason;
use crate::world::{LoadedSsisConfig, ResourceState, RunningService, SsisConfigOrigin, World};

/// Returns the configuration that an SSIS service would read if it started now, with the reason.
pub fn config_if_started_now(
    estate: &Estate,
    world: &World,
    service: ServiceId,
) -> (LoadedSsisConfig, Reason) {
    let node = estate.services[service].node;
    let registry = &world.nodes[node].registry;
    let named = estate.configuration_entries[service].iter().find_map(|entry| registry[*entry]);
    match named.and_then(|data| estate.configuration_paths[data].as_ref()) {
        Some(path) => {
            let file = path.on(node);
            match read_config_file(estate, world, service, file) {
                Ok(content) => (
                    LoadedSsisConfig { source: SsisConfigOrigin::Configured(file), content },
                    Reason::ReadAtStart,
                ),
                Err((event, reason)) => (built_in_config(event, Some(file)), reason),
            }
        }
        None => match estate.default_files[service]
            .map(|file| (file, read_config_file(estate, world, service, file)))
        {
            Some((file, Ok(content))) => (
                LoadedSsisConfig { source: SsisConfigOrigin::DefaultFile(file), content },
                Reason::NoRegistryEntry,
            ),
            Some((file, Err((event, _)))) => (built_in_config(event, Some(file)), Reason::NoRegistryEntry),
            None => (built_in_config(FILE_MISSING_EVENT, None), Reason::NoRegistryEntry),
        },
    }
}

const FILE_MISSING_EVENT: u16 = 272;
const FILE_INVALID_EVENT: u16 = 273;

fn built_in_config(event: u16, tried: Option<FileId>) -> LoadedSsisConfig {
    LoadedSsisConfig { source: SsisConfigOrigin::BuiltIn { event, tried }, content: built_in_defaults() }
}

fn read_config_file(
    estate: &Estate,
    world: &World,
    service: ServiceId,
    file: FileId,
) -> Result<ContentId, (u16, Reason)> {
    let reachable = world.can_read_volume(estate, estate.services[service].node, estate.files[file].volume);
    match world.files[file].filter(|_| reachable) {
        None => Err((FILE_MISSING_EVENT, Reason::ConfigurationFileMissing)),
        Some(_) if estate.files[file].closed_to.contains(&service) => {
            Err((FILE_INVALID_EVENT, Reason::ConfigurationFileDenied))
        }
        Some(content) => match estate.contents[content] {
            ServiceConfig::Valid(_) | ServiceConfig::Unknown => Ok(content),
            ServiceConfig::Invalid { .. } => Err((FILE_INVALID_EVENT, Reason::ConfigurationFileInvalid)),
        },
    }
}

/// The result of comparing the configuration of a running SSIS service with the intended one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum EffectiveConfig {
    /// The SSIS service read the intended configuration file, which has the intended values.
    AsIntended,
    /// The SSIS service read a valid configuration file, but not the intended one.
    WrongFile,
    /// The SSIS service read the intended configuration file, but it has wrong values.
    WrongValues,
    /// The SSIS service uses its built-in defaults, because its configuration file is missing (event 272) or
    /// invalid (event 273).
    Defaults,
    /// The SSIS service read the configuration file that setup installed, because the registry names none
    /// (event 274).
    DefaultFile,
    /// The estate lacks the file or the registry export needed to determine the SSIS service's configuration.
    Unknown,
}

impl EffectiveConfig {
    /// Returns the keyword for this result of comparing an SSIS service's configuration with the intended
    /// one, such as `wrong-file`. Output and scenario files use it.
    pub fn name(self) -> &'static str {
        match self {
            EffectiveConfig::AsIntended => "as-intended",
            EffectiveConfig::WrongFile => "wrong-file",
            EffectiveConfig::WrongValues => "wrong-values",
            EffectiveConfig::Defaults => "defaults",
            EffectiveConfig::DefaultFile => "default-file",
            EffectiveConfig::Unknown => "unknown",
        }
    }

    /// Returns whether the SSIS configuration is known not to be the intended one.
    pub fn is_wrong(self) -> bool {
        !matches!(self, EffectiveConfig::AsIntended | EffectiveConfig::Unknown)
    }

    /// Every result of comparing an SSIS service's configuration with the intended one, except
    /// [`EffectiveConfig::Unknown`].
    pub const ALL: [EffectiveConfig; 5] = [
        EffectiveConfig::AsIntended,
        EffectiveConfig::WrongFile,
        EffectiveConfig::WrongValues,
        EffectiveConfig::Defaults,
        EffectiveConfig::DefaultFile,
    ];
}

/// Returns the SSIS service of a resource and the configuration that it loaded, while the resource is Online.
pub fn running_service_and_config(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
) -> Option<(ServiceId, LoadedSsisConfig)> {
    if world.resources[resource].state != ResourceState::Online {
        return None;
    }
    let service = estate.service_of(resource, world.owner_of(estate, resource))?;
    Some((service, world.services[service]?.loaded?))
}

/// Returns how the configuration that a clustered SSIS service has loaded compares with the intended one, if
/// its resource is Online; `None` for anything else.
pub fn effective_config(estate: &Estate, world: &World, resource: ResourceId) -> Option<EffectiveConfig> {
    let intended = estate.intended_config(resource)?;
    let (service, loaded) = running_service_and_config(estate, world, resource)?;
    Some(compare_with_intended_config(estate, intended, service, loaded))
}

fn compare_with_intended_config(
    estate: &Estate,
    intended: &IntendedConfig,
    service: ServiceId,
    loaded: LoadedSsisConfig,
) -> EffectiveConfig {
    let resource = intended.resource;
    let configuration = estate.configuration(loaded.content);
    let node = estate.services[service].node;
    let has_intended_values =
        intended.sql.is_none_or(|sql| config_refers_to_instance(estate, configuration, resource, node, sql))
            && intended.store.is_none_or(|store| config_refers_to_folder(configuration, node, store));
    let found = match loaded.source {
        SsisConfigOrigin::BuiltIn { .. } => EffectiveConfig::Defaults,
        SsisConfigOrigin::DefaultFile(_) => EffectiveConfig::DefaultFile,
        SsisConfigOrigin::Configured(file)
            if intended.configuration_file.is_some_and(|intended_file| intended_file != file) =>
        {
            EffectiveConfig::WrongFile
        }
        SsisConfigOrigin::Configured(_) if is_config_content_unknown(estate, loaded) => {
            EffectiveConfig::Unknown
        }
        SsisConfigOrigin::Configured(_) if has_intended_values => EffectiveConfig::AsIntended,
        SsisConfigOrigin::Configured(_) => EffectiveConfig::WrongValues,
    };
    if found.is_wrong() && missing_registry_information(estate, resource, node, loaded).is_some() {
        EffectiveConfig::Unknown
    } else {
        found
    }
}

/// The information that an estate lacks to determine the configuration of an SSIS service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MissingInformation {
    /// The estate lacks the content of this configuration file.
    File(FileId),
    /// The estate lacks the registry export of this node.
    Registry(NodeId),
    /// The registry checkpoints were not imported into the estate.
    Checkpoints,
}

/// Returns whether the content of the configuration file that an SSIS service loaded is unknown, because the
/// estate lists no files for its location.
pub(crate) fn is_config_content_unknown(estate: &Estate, loaded: LoadedSsisConfig) -> bool {
    matches!(estate.contents[loaded.content], ServiceConfig::Unknown)
}

/// Returns whether the estate does not show which configuration a running SSIS service has.
pub(crate) fn is_loaded_config_unknown(estate: &Estate, world: &World, running: RunningService) -> bool {
    running.loaded.is_some_and(|loaded| is_config_content_unknown(estate, loaded))
        || running.by.is_some_and(|by| missing_config_information(estate, world, by).is_some())
}

/// Returns what the estate lacks, if anything, to tell which SSIS configuration file a node's registry points
/// to.
fn missing_registry_information(
    estate: &Estate,
    resource: ResourceId,
    node: NodeId,
    loaded: LoadedSsisConfig,
) -> Option<MissingInformation> {
    let info = &estate.resources[resource];
    let first_owner = estate.groups[info.group].owner_node;
    if node != first_owner && estate.unknown.iter().any(|fact| fact.key == "checkpoint") {
        return Some(MissingInformation::Checkpoints);
    }
    let entries = &estate.configuration_entries[estate.service_of(resource, node)?];
    let mut checkpoints = info.checkpoints.iter().map(|checkpoint| &estate.checkpoints[*checkpoint]);
    // A checkpoint without a copy of its own begins with the values of the role's owner.
    let origin =
        match checkpoints.find(|checkpoint| entries.iter().any(|entry| checkpoint.covers.contains(entry))) {
            Some(checkpoint) if checkpoint.copy.is_some() => return None,
            Some(_) => first_owner,
            None => node,
        };
    let has_no_entry = matches!(loaded.source, SsisConfigOrigin::DefaultFile(_));
    (has_no_entry && !estate.cluster.nodes[origin].registry_known)
        .then_some(MissingInformation::Registry(origin))
}

/// Returns the information that the estate lacks, if the configuration of a running SSIS service is
/// [`EffectiveConfig::Unknown`].
pub(crate) fn missing_config_information(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
) -> Option<MissingInformation> {
    effective_config(estate, world, resource).filter(|found| *found == EffectiveConfig::Unknown)?;
    let (service, loaded) = running_service_and_config(estate, world, resource)?;
    match loaded.source {
        SsisConfigOrigin::Configured(file) if is_config_content_unknown(estate, loaded) => {
            Some(MissingInformation::File(file))
        }
        _ => missing_registry_information(estate, resource, estate.services[service].node, loaded),
    }
}

/// Returns the information that the estate lacks to determine the configuration of an SSIS service, on its
/// current node or any that it could fail over to.
pub fn missing_information_on_any_owner(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
) -> Option<MissingInformation> {
    let missing_on = |node| {
        let (loaded, _) = config_if_started_now(estate, world, estate.service_of(resource, node)?);
        missing_registry_information(estate, resource, node, loaded)
    };
    missing_config_information(estate, world, resource)
        .or_else(|| estate.resources[resource].possible_owners.iter().find_map(missing_on))
}

/// Returns whether restarting an SSIS service would load a different configuration than it runs with; `None`
/// if it is not running.
pub fn is_loaded_config_stale(estate: &Estate, world: &World, resource: ResourceId) -> Option<bool> {
    let (service, loaded) = running_service_and_config(estate, world, resource)?;
    Some(config_if_started_now(estate, world, service).0 != loaded)
}

/// Resolves the `ServerName` of an SSIS package folder to a SQL Server instance, as seen from a node. The
/// result depends on whether the service sees the node's name or a network name.
pub(crate) fn sql_target(
    estate: &Estate,
    folder: &FolderStore,
    by: Option<ResourceId>,
    node: NodeId,
) -> Option<SqlTarget> {
    let FolderStore::SqlServer { on_node, on_network_name, .. } = folder else { return None };
    let network_name = by.and_then(|resource| match estate.resources[resource].kind {
        ResourceKind::GenericService { network_name, .. } => network_name,
        _ => None,
    });
    let seen = network_name.and_then(|name| on_network_name.iter().find(|(resource, _)| *resource == name));
    Some(seen.map_or(on_node[node], |(_, target)| *target))
}

/// Replaces a listener with the instance of the current primary replica. Any other target stays as it is.
pub(crate) fn follow_listener(estate: &Estate, world: &World, target: SqlTarget) -> SqlTarget {
    let SqlTarget::Listener { group, .. } = target else { return target };
    let primary = estate.availability_group(group).and_then(|group| {
        let instance = estate.replicas[AvailabilityGroupView { estate, world, group }.primary()].instance;
        Some((instance, estate.stores.find(|store| store.instance() == Some(instance))?))
    });

    match primary {
        Some((ReplicaInstance::Clustered(resource), store)) => SqlTarget::Clustered { resource, store },
        Some((ReplicaInstance::StandAlone(service), store)) => SqlTarget::Local { service, store },
        None => SqlTarget::Nothing,
    }
}

fn config_refers_to_instance(
    estate: &Estate,
    configuration: &Configuration,
    resource: ResourceId,
    node: NodeId,
    wanted: SqlTarget,
) -> bool {
    let reaches = |folder: &FolderStore| sql_target(estate, folder, Some(resource), node) == Some(wanted);
    configuration.folders.iter().any(|folder| reaches(&folder.store))
}

fn config_refers_to_folder(configuration: &Configuration, node: NodeId, wanted: StoreId) -> bool {
    configuration.folders.iter().any(|folder| match &folder.store {
        FolderStore::FileSystem { folder: Some(path), .. } => path.on(node) == wanted,
        _ => false,
    })
}
