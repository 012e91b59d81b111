//! Resolves the `ServerName` of an SSIS folder.

use callboard_sim::model::service::{engine_service_name, instance_of_engine_service, server_name_of};
use callboard_sim::model::ssis::NameMistake;
use callboard_sim::model::storage::UnlistedInstance;

use super::{ByNode, StoreServer};
use crate::survey::replicas::InstanceRef;
use crate::survey::server_names::{ServerName, comparable_server_name};
use crate::survey::unknown::EstateTableRef;
use crate::survey::witness::ShareServer;
use crate::survey::{ResourceType, Survey, same_name};
use crate::words::names::DEFAULT_INSTANCE;

const DEFAULT_PORT: u16 = 1433;

/// The meaning of a `ServerName`.
#[derive(Debug, Clone)]
pub(crate) struct ResolvedServerName {
    pub(crate) form: NameForm,
    pub(crate) msdb: ByNode<Msdb>,
    pub(crate) mistake: Option<NameMistake<usize>>,
    /// Whether the name means the local default instance, as in the file that Setup installs.
    pub(crate) is_default_of_setup: bool,
    /// The port in the name, if the estate does not confirm that the instance listens on it.
    pub(crate) assumed_port: Option<u16>,
    /// A text that is equal for two names of the same server.
    pub(crate) identity: String,
    /// The instance that the name would mean if the estate did not describe it.
    pub(crate) as_written: UnlistedInstance,
}

/// The way in which a `ServerName` gives its host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NameForm {
    /// The computer that runs SSIS, as with a dot.
    Local,
    Address,
    Name,
}

/// The msdb database that a `ServerName` leads to from one node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Msdb {
    Instance(InstanceRef),
    /// The msdb of whichever replica is the primary. Both fields are resource indexes.
    Listener {
        access_point: usize,
        group: usize,
    },
    /// An instance that the estate neither describes nor rules out.
    Unlisted(StoreServer, UnlistedInstance),
    Absent(Absence),
}

/// The reason why nothing answers at a `ServerName`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Absence {
    NoHost,
    /// The node has no stand-alone instance with this service name.
    NotOnNode {
        node: usize,
        service: String,
    },
    ClusterName,
    /// No SQL Server listens on the network name or IP address with this resource index.
    NotAtAccessPoint(usize),
    /// The host is that of this failover cluster instance, whose instance name is missing or wrong.
    InstanceName(usize),
    /// The name ends in `\MSSQLSERVER`, which clients refuse unless they have a port.
    NamedDefault,
    /// The host is that of a failover cluster instance, which listens on `port` instead.
    Port {
        sql: usize,
        port: u16,
    },
}

impl ResolvedServerName {
    /// Whether the name asks for a named instance.
    pub(crate) fn has_instance_name(&self) -> bool {
        !same_name(&self.as_written.instance, DEFAULT_INSTANCE)
    }

    /// Returns the failover cluster instance that the name reaches.
    pub(crate) fn clustered_instance(&self) -> Option<usize> {
        self.msdb.same()?.clustered_instance()
    }
}

impl Msdb {
    fn clustered_instance(&self) -> Option<usize> {
        if let Msdb::Instance(InstanceRef::Clustered(sql)) = self { Some(*sql) } else { None }
    }
}

impl Survey {
    /// Resolves a `ServerName`. `computer_name` is the network name that the service takes for its own, if any.
    pub(crate) fn resolve_server_name(
        &self,
        written: &str,
        computer_name: Option<usize>,
    ) -> ResolvedServerName {
        let name = ServerName::parse(written);
        let form = if self.find_share_server(name.host) == Some(ShareServer::Localhost) {
            NameForm::Local
        } else if name.host.parse::<std::net::IpAddr>().is_ok() {
            NameForm::Address
        } else {
            NameForm::Name
        };

        let own_host =
            computer_name.filter(|_| form == NameForm::Local).and_then(|one| self.host_name_of(one));
        let mut msdb = self.find_msdb(ServerName { host: own_host.unwrap_or(name.host), ..name });
        let clustered = msdb.same().and_then(Msdb::clustered_instance);
        let mut mistake = self.find_mistake(name, &msdb);

        let names_default =
            name.port.is_none() && name.instance.is_some_and(|own| same_name(own, DEFAULT_INSTANCE));
        if names_default && mistake.is_none() {
            mistake = clustered.map(NameMistake::PartOf);
            msdb = ByNode::Same(Msdb::Absent(Absence::NamedDefault));
        }

        ResolvedServerName {
            form,
            mistake,
            is_default_of_setup: form == NameForm::Local && name.instance.is_none() && name.port.is_none(),
            assumed_port: name.port.filter(|port| clustered.is_some_and(|sql| !self.listens_on(sql, *port))),
            identity: comparable_server_name(
                &clustered.map_or(written.to_owned(), |sql| self.server_name_of(sql)),
            ),
            as_written: as_written(name),
            msdb,
        }
    }

    /// Returns the name of a failover cluster instance, as `NAME` or `NAME\INSTANCE`.
    pub(crate) fn server_name_of(&self, sql: usize) -> String {
        let found = self.sql_servers().iter().find(|(resource, ..)| *resource == sql);
        found.map_or_default(|(_, host, instance)| server_name_of(host, instance))
    }

    /// Whether an instance hosts a replica of an availability group.
    pub(crate) fn hosts_replica(&self, instance: InstanceRef) -> bool {
        self.replicas.iter().any(|replica| replica.instance == instance)
    }

    fn find_msdb(&self, name: ServerName<'_>) -> ByNode<Msdb> {
        if name.short_host().is_empty() {
            return ByNode::Same(Msdb::Absent(Absence::NoHost));
        }
        if self.is_in_other_domain(name.host) {
            return ByNode::Same(self.unlisted(StoreServer::Outside, name));
        }
        if let Some((sql, ..)) =
            self.sql_servers().iter().find(|(_, host, _)| same_name(host, name.short_host()))
        {
            return ByNode::Same(self.msdb_of_clustered_instance(*sql, name));
        }

        ByNode::Same(match self.find_share_server(name.host) {
            Some(ShareServer::Localhost) => return self.on_each_node(|node| self.msdb_on_node(node, name)),
            Some(ShareServer::Node(node)) => self.msdb_on_node(node, name),
            Some(ShareServer::ClientAccessPoint(resource)) => self.msdb_at_access_point(resource, name),
            Some(ShareServer::ClusterName) if self.has_stand_alone_instance(name) => {
                self.unlisted(StoreServer::Unknown, name)
            }
            Some(ShareServer::ClusterName) => Msdb::Absent(Absence::ClusterName),
            None => self.unlisted(self.unmatched_server(name.host), name),
        })
    }

    /// Checks the instance name or the port. A client that is given a port ignores the instance name.
    fn msdb_of_clustered_instance(&self, sql: usize, name: ServerName<'_>) -> Msdb {
        let has_right_name =
            self.instance_name(sql).is_none_or(|own| same_name(own, name.instance_or_default()));

        match (name.port, self.document.resource[sql].value.tcp_port.value()) {
            (Some(written), Some(&port)) if written != port => Msdb::Absent(Absence::Port { sql, port }),
            // Given only a host, a client connects to the default port, whichever instance listens there.
            (None, Some(&DEFAULT_PORT)) if name.instance.is_none() => {
                Msdb::Instance(InstanceRef::Clustered(sql))
            }
            (None, _) if !has_right_name => Msdb::Absent(Absence::InstanceName(sql)),
            _ => Msdb::Instance(InstanceRef::Clustered(sql)),
        }
    }

    fn listens_on(&self, sql: usize, port: u16) -> bool {
        let is_default = same_name(self.instance_name_of(InstanceRef::Clustered(sql)), DEFAULT_INSTANCE);
        let stated = self.document.resource[sql].value.tcp_port.value().copied();
        stated.or(is_default.then_some(DEFAULT_PORT)) == Some(port)
    }

    fn msdb_on_node(&self, node: usize, name: ServerName<'_>) -> Msdb {
        let wanted = name.instance_or_default();
        // No estate states the port of a stand-alone instance, so an unusual port alone can mean any of them.
        let has_only_port = name.instance.is_none() && name.port.is_some_and(|port| port != DEFAULT_PORT);
        if let Some(instance) = self.find_stand_alone_instance(node, wanted).filter(|_| !has_only_port) {
            return Msdb::Instance(instance);
        }

        // A node cannot have a stand-alone instance and a clustered one of the same name.
        let is_clustered = self.sql_servers().iter().any(|(sql, _, instance)| {
            same_name(instance, wanted) && self.resources[*sql].owners.contains(&node)
        });
        let may_be_unread = self.is_unknown(EstateTableRef::Node(node), "service") && !is_clustered;
        if may_be_unread || name.port.is_some() && self.stand_alone_instances_on(node).next().is_some() {
            return self.unlisted(
                StoreServer::Node(node),
                ServerName { host: &self.nodes[node].name.value, ..name },
            );
        }
        Msdb::Absent(Absence::NotOnNode { node, service: engine_service_name(wanted) })
    }

    fn msdb_at_access_point(&self, access_point: usize, name: ServerName<'_>) -> Msdb {
        let role = self.resources[access_point].group;
        let member = |kind| self.resources_in(role?).find(|one| self.resources[*one].kind == kind);
        let listens_here = |sql: &usize| {
            self.transitive_dependencies(*sql).contains(&access_point)
                || self.is_unknown(EstateTableRef::Resource(*sql), "depends-on")
        };
        if let Some(sql) = member(ResourceType::SqlServer).filter(listens_here) {
            return self.msdb_of_clustered_instance(sql, name);
        }

        let group = member(ResourceType::AvailabilityGroup);
        if let Some(group) = group.filter(|group| self.leads_to_msdb_of_primary(access_point, *group, name)) {
            Msdb::Listener { access_point, group }
        } else if group.is_some() || self.has_stand_alone_instance(name) {
            // A stand-alone instance may listen on all addresses of its node, those of roles included.
            self.unlisted(StoreServer::AccessPoint(access_point), name)
        } else if role.is_some_and(|role| self.groups[role].is_core()) {
            Msdb::Absent(Absence::ClusterName)
        } else {
            Msdb::Absent(Absence::NotAtAccessPoint(access_point))
        }
    }

    /// Whether a name of a listener reaches the msdb of a known instance. A contained group has an msdb of its own.
    fn leads_to_msdb_of_primary(&self, listener: usize, group: usize, name: ServerName<'_>) -> bool {
        let Some(primary) = self.initial_primary(group) else { return false };
        let is_contained = self.document.resource[group].value.contained.value().is_some_and(|flag| flag.0);
        let own_port =
            self.document.resource[listener].value.port.value().copied().unwrap_or(DEFAULT_PORT.into());

        let fits = match (name.port, name.instance) {
            (None, Some(instance)) => same_name(instance, self.instance_name_of(primary.instance)),
            (port, _) => {
                u32::from(port.unwrap_or(DEFAULT_PORT)) == own_port
                    || self.is_unknown(EstateTableRef::Resource(listener), "port")
            }
        };
        fits && !is_contained
    }

    pub(super) fn instance_name_of(&self, instance: InstanceRef) -> &str {
        let name = match instance {
            InstanceRef::StandAlone(node, service) => {
                instance_of_engine_service(&self.nodes[node].services[service].name.value)
            }
            InstanceRef::Clustered(sql) => self.instance_name(sql),
        };
        name.unwrap_or(DEFAULT_INSTANCE)
    }

    fn stand_alone_instances_on(&self, node: usize) -> impl Iterator<Item = InstanceRef> {
        let engines = self.nodes[node].services.iter().enumerate().filter(move |(at, service)| {
            instance_of_engine_service(&service.name.value).is_some()
                && !self.is_clustered_engine(node, &self.document.node[node].value.service[*at].value)
        });
        engines.map(move |(at, _)| InstanceRef::StandAlone(node, at))
    }

    pub(super) fn find_stand_alone_instance(&self, node: usize, name: &str) -> Option<InstanceRef> {
        self.stand_alone_instances_on(node).find(|instance| same_name(self.instance_name_of(*instance), name))
    }

    /// Whether any node has a stand-alone instance with the instance name in `name`.
    fn has_stand_alone_instance(&self, name: ServerName<'_>) -> bool {
        (0..self.nodes.len())
            .any(|node| self.find_stand_alone_instance(node, name.instance_or_default()).is_some())
    }

    fn unlisted(&self, server: StoreServer, name: ServerName<'_>) -> Msdb {
        let similar = (server == StoreServer::Outside).then(|| self.similar_server_name(name)).flatten();
        Msdb::Unlisted(server, UnlistedInstance { similar, ..as_written(name) })
    }

    fn find_mistake(&self, name: ServerName<'_>, msdb: &ByNode<Msdb>) -> Option<NameMistake<usize>> {
        if let Some(Msdb::Absent(Absence::InstanceName(sql) | Absence::Port { sql, .. })) = msdb.same() {
            return Some(NameMistake::PartOf(*sql));
        }

        // `N2\TOOLS` is no attempt at a failover cluster instance if N1 has an instance TOOLS.
        let is_absent = (0..self.nodes.len()).all(|node| matches!(msdb.on(node), Msdb::Absent(_)));
        if !is_absent || name.instance.is_some() && self.has_stand_alone_instance(name) {
            return None;
        }
        let namesake =
            self.sql_servers().iter().find(|(.., own)| name.instance.is_some_and(|one| same_name(one, own)));
        Some(namesake.map_or(NameMistake::NoInstance, |(sql, ..)| NameMistake::PartOf(*sql)))
    }
}

fn as_written(name: ServerName<'_>) -> UnlistedInstance {
    let instance = name.instance_or_default().to_owned();
    UnlistedInstance { computer: name.host.to_owned(), instance, port: name.port, similar: None }
}
