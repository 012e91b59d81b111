//! Finds the version of SQL Server on the servers of a desired estate.
//!
//! On a new server, it is the `sql-server` of the replica or its node, else that of its build, else that of the estate.

use callboard_check::document::keys::Key;
use callboard_check::survey::server_names::split_server_name;
use callboard_check::words::names::{DEFAULT_INSTANCE, same_name};
use callboard_check::words::releases::parse_sql_release;
use callboard_sim::model::service::{engine_service_name, instance_of_engine_service};
use callboard_sim::model::version::SqlVersion;
use serde_json::{Value as Json, json};

use super::description::{ClusterDescription, Kind};
use super::object::{list_items, text_or_empty};

/// An instance that gets its first replica, or a new node without replicas, for which the estate states a build.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq)]
pub struct NewServer {
    pub name: String,
    pub release: SqlVersion,
    /// Whether `sql-server` of the replica or its node gives the release.
    pub is_stated: bool,
    /// A build of this server that belongs to another release.
    pub contradicting_build: Option<String>,
}

fn release_in(value: &Json) -> Option<SqlVersion> {
    parse_sql_release(&value.as_str().map_or_else(|| value.to_string(), str::to_owned))
}

fn server_of(replica: &Json) -> &str {
    text_or_empty(&replica[Key::ReplicaServerName])
}

fn node_and_engine(server: &str) -> (String, String) {
    let (node, instance) = split_server_name(server);
    (node, engine_service_name(instance.as_deref().unwrap_or(DEFAULT_INSTANCE)))
}

impl NewServer {
    fn of(name: &str, stated: Option<SqlVersion>, mut builds: Vec<&Json>) -> Option<NewServer> {
        builds.retain(|build| release_in(build).is_some());
        let release = stated.unwrap_or(release_in(builds.first()?)?);
        let contradicting = builds.into_iter().find(|build| release_in(build) != Some(release));

        Some(NewServer {
            name: name.to_owned(),
            release,
            is_stated: stated.is_some(),
            contradicting_build: contradicting.map(|build| text_or_empty(build).to_owned()),
        })
    }
}

impl ClusterDescription {
    /// Lists the servers that `cluster` lacks. The builds of its own servers are readings, which an upgrade outdates.
    #[doc(hidden)]
    pub fn new_servers(&self, cluster: &ClusterDescription) -> Vec<NewServer> {
        let known = cluster.replica_servers();
        let mut servers = self.replica_servers();
        let mut nodes = self.names(Kind::Node);

        nodes.retain(|node| !cluster.has(Kind::Node, node));
        nodes.retain(|node| !servers.iter().any(|server| same_name(&split_server_name(server).0, node)));
        servers.retain(|server| !known.iter().any(|old| same_name(old, server)));

        let instances = servers.into_iter().filter_map(|server| self.new_instance(server));
        instances.chain(nodes.iter().filter_map(|node| self.new_node(node))).collect()
    }

    /// Writes `sql-server` for the new servers whose build alone shows that they differ from the estate.
    pub(super) fn state_releases_of_builds(&mut self, cluster: &ClusterDescription) {
        let default = release_in(self.value("", Key::SqlServerRelease));
        for server in self.new_servers(cluster) {
            if server.is_stated || default.is_none_or(|default| default == server.release) {
                continue;
            }

            let release = json!(server.release.to_string());
            if self.replica_servers().contains(&server.name.as_str()) {
                let tables =
                    self.replicas_mut().iter_mut().filter(|table| same_name(server_of(table), &server.name));
                tables.for_each(|table| table[Key::ReplicaSqlServer] = release.clone());
            } else {
                self.set_value(&server.name, Key::NodeSqlServer, release);
            }
        }
    }

    fn replica_servers(&self) -> Vec<&str> {
        let mut servers = Vec::from_iter(list_items(self.value("", Key::Replicas)).iter().map(server_of));
        servers.sort_unstable();
        servers.dedup();
        servers
    }

    /// Leaves out a failover cluster instance, which has the release of its nodes.
    fn new_instance(&self, server: &str) -> Option<NewServer> {
        let (stated, builds) = self.stated_release_and_builds(server);
        NewServer::of(server, stated, builds).filter(|_| self.has(Kind::Node, &split_server_name(server).0))
    }

    fn stated_release_and_builds(&self, server: &str) -> (Option<SqlVersion>, Vec<&Json>) {
        let (node, engine) = node_and_engine(server);
        let replicas = list_items(self.value("", Key::Replicas))
            .iter()
            .filter(|table| same_name(server_of(table), server));

        let stated = replicas.clone().map(|table| &table[Key::ReplicaSqlServer]);
        let stated = stated.chain([self.value(&node, Key::NodeSqlServer)]).find_map(release_in);
        let mut builds = Vec::from_iter(replicas.map(|table| &table[Key::ProductVersion]));
        builds.extend(self.builds_on(&node, |service| same_name(service, &engine)));
        (stated, builds)
    }

    /// Returns the release that an instance states, the one that it inherits, and that of its build. A failover cluster
    /// instance inherits from the oldest node.
    fn releases_of(&self, server: &str) -> [Option<SqlVersion>; 3] {
        let (stated, builds) = self.stated_release_and_builds(server);
        let default = release_in(self.value("", Key::SqlServerRelease));
        let of_node = |node: &String| release_in(self.value(node, Key::NodeSqlServer)).or(default);
        let inherited = match self.has(Kind::Node, &split_server_name(server).0) {
            true => default,
            false => self.names(Kind::Node).iter().filter_map(of_node).min(),
        };
        [stated, inherited, builds.into_iter().find_map(release_in)]
    }

    /// Deletes the builds that an edit of `sql-server` has outdated, if they are mixed and so would overrule it.
    pub(super) fn forget_outdated_builds(&mut self, cluster: &ClusterDescription) {
        let servers = self.replica_servers().into_iter().map(|one| (one.to_owned(), self.releases_of(one)));
        let servers = Vec::from_iter(servers);
        let newest = servers.iter().filter_map(|(_, [.., build])| *build).max();

        for (server, releases @ [stated, inherited, build]) in servers {
            let is_older = build.is_some() && build < stated.or(inherited).min(newest);
            if is_older && releases != cluster.releases_of(&server) {
                let (node, engine) = node_and_engine(&server);
                self.forget_service_build(&node, &engine);
                let tables =
                    self.replicas_mut().iter_mut().filter(|table| same_name(server_of(table), &server));
                tables.for_each(|table| table[Key::ProductVersion] = Json::Null);
            }
        }
    }

    /// Returns whether the service had a build.
    pub(super) fn forget_service_build(&mut self, node: &str, service: &str) -> bool {
        let has_build = !self.builds_on(node, |name| same_name(name, service)).is_empty();
        if has_build {
            self.service_table(node, service)[Key::ServiceBuild] = Json::Null;
        }
        has_build
    }

    fn new_node(&self, node: &str) -> Option<NewServer> {
        let builds = self.builds_on(node, |service| instance_of_engine_service(service).is_some());
        // Instances of different releases say nothing about their node.
        let is_uniform = builds.iter().all(|build| release_in(build) == release_in(builds[0]));
        NewServer::of(node, release_in(self.value(node, Key::NodeSqlServer)), builds).filter(|_| is_uniform)
    }

    pub(super) fn builds_on(&self, node: &str, is_wanted: impl Fn(&str) -> bool) -> Vec<&Json> {
        let services = list_items(self.value(node, Key::Services)).iter();
        let wanted = services.filter(|service| is_wanted(text_or_empty(&service[Key::InstalledService])));
        wanted.map(|service| &service[Key::ServiceBuild]).filter(|build| !build.is_null()).collect()
    }
}
