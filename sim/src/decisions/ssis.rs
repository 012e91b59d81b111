//! Decides which configuration an SSIS service reads, and whether it is the intended one. The service reads
//! its registry entry and its file only at startup, and starts even if they are wrong.

use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::ssis::{Configuration, FolderStore, Intended, ServiceConfig, SqlTarget, built_in_defaults};
use crate::world::reason::Reason;
use crate::world::{Loaded, LoadedFrom, ResourceState, World};

/// The configuration that the service would read if it started now, with the reason.
pub fn would_read(estate: &Estate, world: &World, service: ServiceId) -> (Loaded, Reason) {
    let node = estate.services[service].node;
    let registry = &world.nodes[node].registry;
    let named = estate.configuration_entries[service].iter().find_map(|entry| registry[*entry]);
    match named.and_then(|data| estate.configuration_paths[data].as_ref()) {
        Some(path) => {
            let file = path.on(node);
            match read(estate, world, node, file) {
                Ok(content) => {
                    (Loaded { source: LoadedFrom::Configured(file), content }, Reason::ReadAtStart)
                }
                Err((event, reason)) => (built_in(event, Some(file)), reason),
            }
        }
        None => match estate.default_files[service].map(|file| (file, read(estate, world, node, file))) {
            Some((file, Ok(content))) => {
                (Loaded { source: LoadedFrom::DefaultFile(file), content }, Reason::NoRegistryEntry)
            }
            Some((file, Err((event, _)))) => (built_in(event, Some(file)), Reason::NoRegistryEntry),
            None => (built_in(FILE_MISSING, None), Reason::NoRegistryEntry),
        },
    }
}

const FILE_MISSING: u16 = 272;
const FILE_INVALID: u16 = 273;

fn built_in(event: u16, tried: Option<FileId>) -> Loaded {
    Loaded { source: LoadedFrom::BuiltIn { event, tried }, content: built_in_defaults() }
}

fn read(estate: &Estate, world: &World, node: NodeId, file: FileId) -> Result<ContentId, (u16, Reason)> {
    let reachable = world.reaches(estate, node, estate.files[file].volume);
    match world.files[file].filter(|_| reachable) {
        None => Err((FILE_MISSING, Reason::ConfigurationFileMissing)),
        Some(content) => match estate.contents[content] {
            ServiceConfig::Valid(_) | ServiceConfig::Unknown => Ok(content),
            ServiceConfig::Invalid { .. } => Err((FILE_INVALID, Reason::ConfigurationFileInvalid)),
        },
    }
}

/// How the configuration of a running SSIS service compares with the intended one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effective {
    /// The intended file with the intended values.
    AsIntended,
    /// A valid file, not the intended one.
    WrongFile,
    /// The intended file, but with wrong values.
    WrongValues,
    /// Built-in defaults, after event 272 or 273.
    Defaults,
    /// The file setup installed, after event 274.
    DefaultFile,
    /// The estate lacks the file or the registry export needed to decide.
    Unknown,
}

impl Effective {
    /// Its name in outputs and expectations.
    pub fn name(self) -> &'static str {
        match self {
            Effective::AsIntended => "as-intended",
            Effective::WrongFile => "wrong-file",
            Effective::WrongValues => "wrong-values",
            Effective::Defaults => "defaults",
            Effective::DefaultFile => "default-file",
            Effective::Unknown => "unknown",
        }
    }

    /// Whether the configuration is known not to be the intended one.
    pub fn is_wrong(self) -> bool {
        !matches!(self, Effective::AsIntended | Effective::Unknown)
    }

    /// Every value but [`Effective::Unknown`].
    pub const ALL: [Effective; 5] = [
        Effective::AsIntended,
        Effective::WrongFile,
        Effective::WrongValues,
        Effective::Defaults,
        Effective::DefaultFile,
    ];
}

/// The service that runs for a resource, with what it loaded, while the resource is Online.
pub fn running(estate: &Estate, world: &World, resource: ResourceId) -> Option<(ServiceId, Loaded)> {
    if world.resources[resource].state != ResourceState::Online {
        return None;
    }
    let service = estate.service_of(resource, world.owner_of(estate, resource))?;
    Some((service, world.services[service]?.loaded?))
}

/// The effective configuration of a clustered SSIS service that is Online; `None` for anything else.
pub fn effective(estate: &Estate, world: &World, resource: ResourceId) -> Option<Effective> {
    let intended = estate.intended(resource)?;
    let (service, loaded) = running(estate, world, resource)?;
    Some(compare_with_intended(estate, intended, service, loaded))
}

fn compare_with_intended(
    estate: &Estate,
    intended: &Intended,
    service: ServiceId,
    loaded: Loaded,
) -> Effective {
    let resource = intended.resource;
    let configuration = estate.configuration(loaded.content);
    let node = estate.services[service].node;
    let values_right = intended.sql.is_none_or(|sql| serves_sql(estate, configuration, resource, node, sql))
        && intended.store.is_none_or(|store| serves_folder(configuration, node, store));
    let found = match loaded.source {
        LoadedFrom::BuiltIn { .. } => Effective::Defaults,
        LoadedFrom::DefaultFile(_) => Effective::DefaultFile,
        LoadedFrom::Configured(file) if intended.configuration_file.is_some_and(|right| right != file) => {
            Effective::WrongFile
        }
        LoadedFrom::Configured(_) if is_unlisted(estate, loaded) => Effective::Unknown,
        LoadedFrom::Configured(_) if values_right => Effective::AsIntended,
        LoadedFrom::Configured(_) => Effective::WrongValues,
    };
    if found.is_wrong() && entry_gap(estate, resource, node, loaded).is_some() {
        Effective::Unknown
    } else {
        found
    }
}

/// The information that an estate lacks to determine the configuration of an SSIS service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Gap {
    /// The content of this file.
    File(FileId),
    /// The registry of this node.
    Registry(NodeId),
    /// The registry checkpoints.
    Checkpoints,
}

/// Whether the loaded file is in a place for which the estate lists no files, so that its content is unknown.
pub(crate) fn is_unlisted(estate: &Estate, loaded: Loaded) -> bool {
    matches!(estate.contents[loaded.content], ServiceConfig::Unknown)
}

/// The missing information, if any, because of which the real registry entry on a node may differ from the
/// simulated one.
fn entry_gap(estate: &Estate, resource: ResourceId, node: NodeId, loaded: Loaded) -> Option<Gap> {
    let info = &estate.resources[resource];
    let first_owner = estate.groups[info.group].owner_node;
    if node != first_owner && estate.unknown.iter().any(|fact| fact.key == "checkpoint") {
        return Some(Gap::Checkpoints);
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
    let has_no_entry = matches!(loaded.source, LoadedFrom::DefaultFile(_));
    (has_no_entry && !estate.cluster.nodes[origin].registry_known).then_some(Gap::Registry(origin))
}

/// Why the effective configuration is [`Effective::Unknown`], if it is.
pub fn gap(estate: &Estate, world: &World, resource: ResourceId) -> Option<Gap> {
    effective(estate, world, resource).filter(|found| *found == Effective::Unknown)?;
    let (service, loaded) = running(estate, world, resource)?;
    match loaded.source {
        LoadedFrom::Configured(file) if is_unlisted(estate, loaded) => Some(Gap::File(file)),
        _ => entry_gap(estate, resource, estate.services[service].node, loaded),
    }
}

/// Like [`gap`], but also checks every node that the resource could fail over to.
pub fn gap_on_any_owner(estate: &Estate, world: &World, resource: ResourceId) -> Option<Gap> {
    let on = |node| {
        let (loaded, _) = would_read(estate, world, estate.service_of(resource, node)?);
        entry_gap(estate, resource, node, loaded)
    };
    gap(estate, world, resource).or_else(|| estate.resources[resource].possible_owners.iter().find_map(on))
}

/// Whether a restart would load a different configuration than the service runs with.
pub fn stale(estate: &Estate, world: &World, resource: ResourceId) -> Option<bool> {
    let (service, loaded) = running(estate, world, resource)?;
    Some(would_read(estate, world, service).0 != loaded)
}

/// Resolves a folder's `ServerName` on a node. The result depends on whether the service sees the node's name
/// or a network name.
pub fn sql_target(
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

fn serves_sql(
    estate: &Estate,
    configuration: &Configuration,
    resource: ResourceId,
    node: NodeId,
    wanted: SqlTarget,
) -> bool {
    let reaches = |folder: &FolderStore| sql_target(estate, folder, Some(resource), node) == Some(wanted);
    configuration.folders.iter().any(|folder| reaches(&folder.store))
}

fn serves_folder(configuration: &Configuration, node: NodeId, wanted: StoreId) -> bool {
    configuration.folders.iter().any(|folder| match &folder.store {
        FolderStore::FileSystem { folder: Some(path), .. } => path.on(node) == wanted,
        _ => false,
    })
}
