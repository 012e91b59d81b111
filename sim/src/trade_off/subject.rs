//! Selects the SSIS service and the SQL Server instance to measure.

use crate::decisions::clients::{RequestedStore, node_at, ssis_service_on_node};
use crate::decisions::ssis;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::scenario::Scenario;
use crate::model::ssis::{FolderStore, SqlTarget};
use crate::world::{Machine, World};

/// The component, SSIS or SQL Server, that an estate lacks, so that their placement cannot be measured.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MissingComponent {
    /// No SSIS service exists, clustered or not.
    Ssis,
    /// The estate has no resource of type `SQL Server`.
    SqlServer,
    /// Both SSIS and SQL Server are missing.
    Both,
}

/// The SSIS installation that is measured: clustered or stand-alone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Ssis {
    /// SSIS runs as this cluster resource.
    Clustered(ResourceId),
    /// SSIS runs as these Windows services, outside the cluster.
    StandAlone(Vec<ServiceId>),
}

/// The SSIS service and the SQL Server instance whose placement is measured.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MeasuredPair {
    /// The SSIS resource or services.
    pub ssis: Ssis,
    /// The `SQL Server` resource whose msdb holds the SSIS packages.
    pub sql: ResourceId,
    /// Whether SSIS's actual or intended configuration names the measured SQL Server instance. If not, the
    /// instance in SSIS's role was chosen, or else the first one.
    pub is_served: bool,
    /// The estate's other clustered SSIS services. Only one is measured.
    pub other_ssis: Vec<ResourceId>,
    /// The estate's other clustered SQL Server instances. Only one is measured.
    pub other_sql: Vec<ResourceId>,
}

impl MeasuredPair {
    /// Selects the first clustered SSIS service by name, or else the non-clustered ones, and the SQL Server
    /// instance that it uses.
    pub(crate) fn of(estate: &Estate) -> Result<MeasuredPair, MissingComponent> {
        let is_sql = |resource: &ResourceId| {
            matches!(estate.resources[*resource].kind, ResourceKind::SqlServer { .. })
        };
        let servers: Vec<ResourceId> = estate.resources.ids().filter(is_sql).collect();
        let clustered: Vec<ResourceId> = estate.intended.iter().map(|intended| intended.resource).collect();
        let ssis = match clustered.first() {
            Some(resource) => Some(Ssis::Clustered(*resource)),
            None => Some(stand_alone_ssis_services(estate))
                .filter(|services| !services.is_empty())
                .map(Ssis::StandAlone),
        };
        let (ssis, first) = match (ssis, servers.first()) {
            (Some(ssis), Some(first)) => (ssis, *first),
            (None, Some(_)) => return Err(MissingComponent::Ssis),
            (Some(_), None) => return Err(MissingComponent::SqlServer),
            (None, None) => return Err(MissingComponent::Both),
        };
        let served = sql_instance_used_by_ssis(estate, &ssis);
        let beside = || match &ssis {
            Ssis::Clustered(resource) => servers
                .iter()
                .copied()
                .find(|sql| estate.resources[*sql].group == estate.resources[*resource].group),
            Ssis::StandAlone(_) => None,
        };
        let sql = served.or_else(beside).unwrap_or(first);
        Ok(MeasuredPair {
            other_ssis: clustered.into_iter().skip(1).collect(),
            other_sql: servers.into_iter().filter(|other| *other != sql).collect(),
            is_served: served.is_some(),
            ssis,
            sql,
        })
    }

    /// Measures the instance with this resource name instead, if SSIS lists it too.
    pub(super) fn prefer_instance(&mut self, estate: &Estate, name: &str) {
        let Some(at) = self.other_sql.iter().position(|sql| estate.resources[*sql].name == name) else {
            return;
        };
        let world = World::new(&Scenario::without_script(estate.clone()));
        let mut nodes = self.ssis_nodes(estate, &world).iter();
        if nodes.any(|node| position_of_folder(estate, &world, node, self.other_sql[at]).is_some()) {
            std::mem::swap(&mut self.sql, &mut self.other_sql[at]);
        }
    }

    /// Returns the folder that a client must open to reach the measured instance.
    pub(super) fn requested_store(&self, estate: &Estate, world: &World, client: ClientId) -> RequestedStore {
        let node =
            estate.clients[client].connects_to.as_ref().and_then(|name| node_at(estate, world, name.target));
        let position = node.and_then(|node| position_of_folder(estate, world, node, self.sql));
        position.map_or(RequestedStore::AsConfigured, RequestedStore::Listed)
    }

    /// The nodes on which SSIS works.
    pub fn ssis_nodes(&self, estate: &Estate, world: &World) -> NodeSet {
        match &self.ssis {
            Ssis::Clustered(resource) if world.serving(estate, *resource) => {
                [world.owner_of(estate, *resource)].into_iter().collect()
            }
            Ssis::Clustered(_) => NodeSet::EMPTY,
            Ssis::StandAlone(services) => {
                let works = |service: &&ServiceId| {
                    world.nodes[estate.services[**service].node].machine == Machine::On
                        && world.services[**service].is_some_and(|running| !running.hung)
                };
                services.iter().filter(works).map(|service| estate.services[*service].node).collect()
            }
        }
    }

    /// The node on which SQL Server works.
    pub fn sql_node(&self, estate: &Estate, world: &World) -> Option<NodeId> {
        world.serving(estate, self.sql).then(|| world.owner_of(estate, self.sql))
    }

    /// Whether SSIS and SQL Server run on the same node; `None` while one of them is down.
    pub(crate) fn share_a_node(&self, estate: &Estate, world: &World) -> Option<bool> {
        let ssis = self.ssis_nodes(estate, world);
        let sql = self.sql_node(estate, world)?;
        (!ssis.is_empty()).then(|| ssis.contains(sql))
    }

    /// Whether SSIS is a resource of SQL Server's group.
    pub fn share_a_group(&self, estate: &Estate) -> bool {
        match self.ssis {
            Ssis::Clustered(resource) => estate.resources[resource].group == estate.resources[self.sql].group,
            Ssis::StandAlone(_) => false,
        }
    }
}

/// Finds the folder of an instance in the configuration that SSIS has loaded on a node, if that has several msdb folders.
fn position_of_folder(estate: &Estate, world: &World, node: NodeId, sql: ResourceId) -> Option<usize> {
    let (_, running) = ssis_service_on_node(estate, world, node)?;
    let folders = &estate.configuration(running.loaded?.content).folders;
    let servers = folders.iter().filter(|folder| matches!(folder.store, FolderStore::SqlServer { .. }));
    folders.iter().position(|folder| folder.store.names_instance(sql)).filter(|_| servers.count() > 1)
}

/// The SSIS services that run outside the cluster: no cluster resource controls them.
fn stand_alone_ssis_services(estate: &Estate) -> Vec<ServiceId> {
    let mut clustered: IdVec<ServiceId, bool> = estate.services.iter().map(|_| false).collect();
    for resource in estate.resources.iter() {
        if let ResourceKind::GenericService { installed, .. } = &resource.kind {
            installed.iter().flatten().for_each(|service| clustered[*service] = true);
        }
    }
    estate.services.ids().filter(|service| estate.is_ssis(*service) && !clustered[*service]).collect()
}

/// Returns the SQL Server failover cluster instance that SSIS is meant to use, or that its initial
/// configuration names.
fn sql_instance_used_by_ssis(estate: &Estate, ssis: &Ssis) -> Option<ResourceId> {
    let clustered = |target: SqlTarget| match target {
        SqlTarget::Clustered { resource, .. } => Some(resource),
        SqlTarget::Local { .. }
        | SqlTarget::Listener { .. }
        | SqlTarget::Unlisted { .. }
        | SqlTarget::Nothing => None,
    };
    match ssis {
        Ssis::Clustered(resource) => clustered(estate.intended_config(*resource)?.sql?),
        Ssis::StandAlone(services) => {
            let world = World::new(&Scenario::without_script(estate.clone()));
            let named = |service: &ServiceId| {
                let loaded = world.services[*service]?.loaded?;
                let node = estate.services[*service].node;
                let mut folders = estate.configuration(loaded.content).folders.iter();
                folders.find_map(|folder| clustered(ssis::sql_target(estate, &folder.store, None, node)?))
            };
            services.iter().find_map(named)
        }
    }
}
