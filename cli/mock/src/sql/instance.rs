//! The instances of SQL Server in a cluster, and which of them answers to an address.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::ids::{NodeId, ServiceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::ServiceKind;
use callboard_sim::model::version::SqlVersion;
use callboard_sim::world::{Machine, ResourceState};
use callboard_validator::change::{Key, Kind, LiveCluster};
use callboard_validator::tsql::errors;
use callboard_validator::words::names::{
    DEFAULT_INSTANCE, parse_instance_name, same_name, short_computer_name,
};

use super::settings::{Fault, Settings};
use super::{Answer, SqlState, refuse};

pub(super) const DEFAULT_PORT: u16 = 1433;

/// An instance of SQL Server.
#[derive(Debug, Clone)]
pub(super) struct Instance {
    /// `HOST` or `HOST\INSTANCE`, in the same form however the estate writes it.
    pub(super) name: String,
}

fn server_name(host: &str, instance: &str) -> String {
    if same_name(instance, DEFAULT_INSTANCE) { host.to_owned() } else { format!("{host}\\{instance}") }
}

fn name_of(estate: &Estate, instance: ReplicaInstance) -> Option<String> {
    match instance {
        ReplicaInstance::StandAlone(id) => match &estate.services[id].kind {
            ServiceKind::SqlServer { instance } => {
                Some(server_name(&estate.cluster.nodes[estate.services[id].node].name, instance))
            }
            _ => None,
        },
        ReplicaInstance::Clustered(id) => match &estate.resources[id].kind {
            ResourceKind::SqlServer { virtual_server_name, instance_name, .. } => {
                Some(server_name(virtual_server_name, instance_name))
            }
            _ => None,
        },
    }
}

pub(super) fn stand_alone_instances(estate: &Estate) -> impl Iterator<Item = (String, ServiceId)> {
    let services = estate.cluster.nodes.ids().flat_map(|node| estate.stand_alone_instances_on(node));
    services.filter_map(|id| Some((name_of(estate, ReplicaInstance::StandAlone(id))?, id)))
}

/// Returns the instances that the estate has now, with their names.
fn stated_instances(estate: &Estate) -> impl Iterator<Item = (String, ReplicaInstance)> {
    let clustered = estate.resources.ids().map(ReplicaInstance::Clustered);
    let stand_alone = stand_alone_instances(estate).map(|(name, id)| (name, ReplicaInstance::StandAlone(id)));
    stand_alone.chain(clustered.filter_map(|instance| Some((name_of(estate, instance)?, instance))))
}

impl Instance {
    /// Returns the instance that a `replica_server_name` stands for.
    pub(super) fn named(estate: &Estate, written: &str) -> Instance {
        let replica = estate.replicas.iter().find(|replica| same_name(&replica.server_name, written));
        let (host, instance) = written.split_once('\\').unwrap_or((written, ""));
        let plain = || server_name(short_computer_name(host), parse_instance_name(instance));
        Instance { name: replica.and_then(|replica| name_of(estate, replica.instance)).unwrap_or_else(plain) }
    }

    pub(super) fn host(&self) -> &str {
        self.name.split('\\').next().unwrap_or_default()
    }

    /// Returns the name of a named instance.
    pub(super) fn instance_name(&self) -> Option<&str> {
        self.name.split_once('\\').map(|(_, name)| name)
    }

    /// Returns its service or its resource. An instance without a replica need not be in the estate.
    pub(super) fn stated(&self, estate: &Estate) -> Option<ReplicaInstance> {
        stated_instances(estate).find(|(name, _)| same_name(name, &self.name)).map(|(_, instance)| instance)
    }

    /// Returns the node on which it runs; `None` if that computer is not in the cluster.
    pub(super) fn node(&self, cluster: &LiveCluster) -> Option<NodeId> {
        match self.stated(cluster.estate()) {
            Some(ReplicaInstance::Clustered(id)) => {
                Some(cluster.simulation().world().owner_of(cluster.estate(), id))
            }
            _ => cluster.node(self.host()).ok(),
        }
    }

    /// Whether its node is a running member of the cluster.
    pub(super) fn has_quorum(&self, cluster: &LiveCluster) -> bool {
        self.node(cluster).is_some_and(|node| cluster.simulation().world().working_members().contains(node))
    }

    /// Returns its release. One that the estate does not state counts as the latest.
    pub(super) fn release(&self, cluster: &LiveCluster) -> SqlVersion {
        let (estate, name) = (cluster.estate(), self.instance_name().unwrap_or(DEFAULT_INSTANCE));
        let stated = self.node(cluster).map_or(estate.sql_server, |node| estate.instance_release(node, name));
        stated.unwrap_or(SqlVersion::Sql2025)
    }

    fn exists(&self, cluster: &LiveCluster, state: &SqlState) -> bool {
        let estate = cluster.estate();
        let mut spare = cluster.addable_objects().value("", Key::Replicas).as_array().into_iter().flatten();
        let is_this = |name: &str| same_name(&Instance::named(estate, name).name, &self.name);
        let awaits_first_group =
            estate.sql_server.is_some() && !estate.resources.iter().any(|one| one.is_availability_group());
        // An estate need not list the instance on a node that is going to get a replica.
        let may_get_replica = |node: NodeId| {
            (!estate.replicas.is_empty() || awaits_first_group)
                && stated_instances(estate).all(|(_, instance)| match instance {
                    ReplicaInstance::StandAlone(id) => estate.services[id].node != node,
                    ReplicaInstance::Clustered(id) => !estate.resources[id].possible_owners.contains(node),
                })
        };
        self.stated(estate).is_some()
            || state.knows(self)
            || spare.any(|table| table[Key::ReplicaServerName].as_str().is_some_and(is_this))
            || cluster.node(self.host()).is_ok_and(may_get_replica)
    }

    fn require_running(&self, cluster: &LiveCluster) -> Answer {
        let (estate, world, name) = (cluster.estate(), cluster.simulation().world(), &self.name);
        if self.node(cluster).is_some_and(|node| world.nodes[node].machine != Machine::On) {
            return refuse(errors::SERVER_NOT_FOUND, format!("the computer of {name} does not answer"));
        }
        let is_hung = match self.stated(estate) {
            Some(ReplicaInstance::StandAlone(id)) => world.services[id].map(|running| running.hung),
            Some(ReplicaInstance::Clustered(id)) => {
                let resource = &world.resources[id];
                (resource.state == ResourceState::Online && !resource.broken)
                    .then(|| world.is_hung(estate, id))
            }
            None => Some(false),
        };
        match is_hung {
            None => refuse(
                self.not_found(),
                format!("the server was not found or was not accessible: the instance {name} does not run"),
            ),
            Some(true) => refuse(errors::TIMEOUT, format!("the instance {name} does not answer in time")),
            Some(false) => Ok(()),
        }
    }

    fn not_found(&self) -> i32 {
        if self.instance_name().is_some() {
            errors::NAMED_INSTANCE_NOT_FOUND
        } else {
            errors::INSTANCE_NOT_FOUND
        }
    }
}

/// Returns the primary behind a listener, if `host` is the name or an address of one.
fn behind_listener(cluster: &LiveCluster, host: &str, port: Option<u16>) -> Option<Answer<Instance>> {
    let (estate, world) = (cluster.estate(), cluster.simulation().world());
    AvailabilityGroupView::all(estate, world).find_map(|view| {
        let listeners = cluster.listeners(&estate.resources[view.group.resource].name);
        let (listener, resource) = listeners.iter().find_map(|one| {
            let address = one.spec.addresses.iter().position(|address| address.address == host);
            let by_name = same_name(&one.spec.name, host).then_some(&one.resource);
            Some((one, by_name.or(address.map(|at| &one.address_resources[at]))?))
        })?;
        let is_online =
            cluster.resource(resource).is_ok_and(|id| world.resources[id].state == ResourceState::Online);
        Some(if !is_online || !view.has_active_primary() {
            refuse(errors::SERVER_NOT_FOUND, format!("the listener {host} is not online"))
        } else if port.unwrap_or(DEFAULT_PORT) != listener.spec.port {
            refuse(
                errors::CONNECTION_REFUSED,
                format!("the listener {host} has the port {}", listener.spec.port),
            )
        } else {
            Ok(Instance::named(estate, &estate.replicas[view.primary()].server_name))
        })
    })
}

/// The parts of a `Data Source`.
pub(super) struct Address<'a> {
    pub(super) host: &'a str,
    /// Empty, or the name with its backslash.
    instance: &'a str,
    port: Option<u16>,
}

impl<'a> Address<'a> {
    pub(super) fn parse(address: &'a str, from: &'a str) -> Address<'a> {
        let address = address.split_once(':').map_or(address, |(_protocol, rest)| rest).trim();
        let (name, port) =
            address.split_once(',').map_or((address, None), |(name, port)| (name, port.trim().parse().ok()));
        let (host, instance) = name.trim().split_at(name.trim().find('\\').unwrap_or(name.trim().len()));
        let is_local = ["", ".", "(local)", "localhost"].iter().any(|word| same_name(word, host));
        let host = if is_local { from } else { short_computer_name(host) };
        Address { host, instance, port }
    }
}

/// Returns the account under which scripts run on a node.
pub(super) fn account_on(node: &str) -> String {
    format!("{node}\\administrator")
}

fn find(cluster: &LiveCluster, state: &SqlState, address: &str, from: &str) -> Answer<Instance> {
    let estate = cluster.estate();
    let Address { host, instance, port } = Address::parse(address, from);
    if let Some(primary) = behind_listener(cluster, host, port) {
        return primary;
    }
    let named = Instance::named(estate, &format!("{host}{instance}"));
    if named.exists(cluster, state) {
        return Ok(named);
    }
    let on_host: Vec<Instance> = stated_instances(estate)
        .map(|(name, _)| Instance { name })
        .filter(|it| same_name(it.host(), host))
        .collect();
    match &on_host[..] {
        // An estate does not have the port of a stand-alone instance.
        [only] if port.is_some() => Ok(only.clone()),
        [] if !cluster.description().has(Kind::Node, host) => {
            refuse(errors::SERVER_NOT_FOUND, format!("the simulated cluster has no server {host}"))
        }
        _ => refuse(
            named.not_found(),
            format!(
                "the server was not found or was not accessible: the estate has no replica or service for the instance {}",
                named.name
            ),
        ),
    }
}

/// Returns the instance that answers to a `Data Source` on the node `from`, or the error of SqlClient.
pub(super) fn connect(
    cluster: &LiveCluster,
    state: &SqlState,
    settings: &Settings,
    address: &str,
    from: &str,
) -> Answer<Instance> {
    let instance = find(cluster, state, address, from)?;
    let is_cut = cluster.node(from).ok().zip(instance.node(cluster)).is_some_and(|(from, to)| {
        cluster
            .simulation()
            .world()
            .links
            .reachable_nodes(&cluster.estate().cluster, from, NodeSet::of(to))
            .is_empty()
    });
    if settings.has(&instance.name, Fault::Unreachable) || is_cut && instance.require_running(cluster).is_ok()
    {
        return refuse(
            errors::SERVER_NOT_FOUND,
            format!("the server was not found or was not accessible: {} cannot be reached", instance.name),
        );
    }
    instance.require_running(cluster)?;
    match settings.has(&instance.name, Fault::NoLogin) {
        true => refuse(errors::LOGIN_FAILED, format!("Login failed for user '{}'", account_on(from))),
        false => Ok(instance),
    }
}
