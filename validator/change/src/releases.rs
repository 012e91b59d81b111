//! Installs another release of Windows or SQL Server, and raises the functional level of the cluster.

use std::fmt;

use callboard_check::document::keys::{DefaultValue, Key};
use callboard_check::words::names::{same_name, short_computer_name};
use callboard_check::words::releases::{parse_sql_release, parse_windows_release};
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ReplicaId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::service::engine_service_name;
use callboard_sim::model::states::NodeState;
use callboard_sim::model::time::Millis;
use callboard_sim::model::version::{SqlVersion, WindowsVersion};
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::{ClusterDescription, Kind};
use super::object::{list_items, set_listed, text_or_empty};
use super::setting::{Setting, Value};

/// The time for which Setup stops an instance in the simulation. It only has to outlast the timeouts that
/// notice the stop: nobody knows the real time beforehand.
const SETUP_TIME: Millis = Millis::minutes(2);

/// Something in a cluster that has a release.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are names")]
pub enum Software {
    /// The cluster itself, whose functional level is the oldest release of Windows that it admits.
    FunctionalLevel,
    /// Windows Server on a node.
    Windows { node: String },
    /// A stand-alone instance of SQL Server. Without a name, all failover cluster instances on the node.
    SqlServer { node: String, instance: Option<String> },
}

impl Software {
    /// Returns the node that the software is installed on.
    pub fn node(&self) -> Option<&str> {
        match self {
            Software::FunctionalLevel => None,
            Software::Windows { node } | Software::SqlServer { node, .. } => Some(node),
        }
    }
}

impl fmt::Display for Software {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Software::FunctionalLevel => f.write_str("Functional level of the cluster"),
            Software::Windows { node } => write!(f, "Windows Server on {node}"),
            Software::SqlServer { node, instance: Some(name) } => write!(f, "SQL Server {name} on {node}"),
            Software::SqlServer { node, instance: None } => write!(f, "Clustered SQL Server on {node}"),
        }
    }
}

impl Setting {
    /// Returns the node on which a person installs software or changes an address, for a time that nobody knows.
    pub fn serviced_node(&self) -> Option<&str> {
        match self {
            Setting::Update(node) => Some(node),
            Setting::Release(software) => software.node(),
            Setting::Adapter(adapter) => Some(&adapter.node),
            _ => None,
        }
    }
}

/// Returns the estate value of a release, which is left out if the default gives the same.
fn unless_default<T: PartialEq + ToString>(release: Option<T>, default: Option<&T>) -> Json {
    json!(release.filter(|release| Some(release) != default).map(|release| release.to_string()))
}

impl ClusterDescription {
    /// Returns a copy whose nodes and replicas keep their releases when they are added to `cluster`.
    pub fn with_releases_stated_for(mut self, cluster: &ClusterDescription) -> ClusterDescription {
        self.state_releases_of_builds(cluster);
        self.forget_outdated_builds(cluster);

        let default = |key| Some(self.value("", key).clone()).filter(|own| own != cluster.value("", key));
        let windows = default(Key::WindowsServer);
        let sql =
            default(Key::SqlServerRelease).filter(|_| cluster.has_explicit_value("", Key::SqlServerRelease));
        for node in self.names(Kind::Node) {
            for (key, default) in [(Key::NodeWindowsServer, &windows), (Key::NodeSqlServer, &sql)] {
                if let Some(default) = default.as_ref().filter(|_| !self.has_explicit_value(&node, key)) {
                    self.set_value(&node, key, default.clone());
                }
            }
        }
        let replicas = list_items(self.value("", Key::Replicas)).to_vec();
        for (at, table) in replicas.iter().enumerate() {
            let [group, name] =
                [Key::ReplicaGroup, Key::ReplicaServerName].map(|key| text_or_empty(&table[key]));
            let host = short_computer_name(name.split('\\').next().unwrap_or(name));
            let of_node = self.value(host, Key::NodeSqlServer).clone();
            let is_new = cluster.replica_table_near(at, group, name).is_null();
            if is_new && table[Key::ReplicaSqlServer].is_null() && !of_node.is_null() {
                self.set_replica_value(group, name, Key::ReplicaSqlServer.name(), of_node);
            }
        }
        self
    }

    /// Gives a node the version and services of a clustered instance as another cluster has them, and lists the node
    /// as a possible owner. The model still bars it for as long as its version differs.
    #[doc(hidden)]
    pub fn copy_installation(&mut self, from: &LiveCluster, role: GroupId, id: NodeId) {
        let estate = from.estate();
        let node = &estate.cluster.nodes[id].name;
        self.set_value(node, Key::NodeSqlServer, unless_default(estate.sql_release_on(id), None));

        for resource in estate.groups[role].resources.iter().map(|one| &estate.resources[*one].name) {
            if !self.text_values(resource, Key::PossibleOwners).is_empty() {
                set_listed(&mut self.table_mut(Kind::Resource, resource)[Key::PossibleOwners], node, true);
            }
        }

        for service in list_items(from.description.value(node, Key::Services)) {
            let own = self.service_table(node, text_or_empty(&service[Key::InstalledService]));
            if own[Key::StartType].is_null() {
                own.clone_from(service);
            }
        }
    }

    /// Whether every resource of a role lists the node as a possible owner, or lists none.
    fn allows_role_on(&self, role: &str, node: &str) -> bool {
        let mut resources =
            self.names(Kind::Resource).into_iter().filter(|one| same_name(self.role_of(one), role));
        self.has(Kind::Role, role)
            && self.has(Kind::Node, node)
            && resources.all(|resource| {
                let owners = self.text_values(&resource, Key::PossibleOwners);
                owners.is_empty() || owners.iter().any(|owner| same_name(owner, node))
            })
    }
}

fn clustered_instance_roles(estate: &Estate) -> impl Iterator<Item = GroupId> {
    estate.groups.ids().filter(|role| {
        let mut resources = estate.groups[*role].resources.iter();
        resources.any(|one| matches!(estate.resources[*one].kind, ResourceKind::SqlServer { .. }))
    })
}

impl LiveCluster {
    /// Lists the software on a node: Windows, the instances of its replicas, and its failover cluster
    /// instances.
    pub fn software_on(&self, node: &str) -> Vec<Software> {
        let (estate, Ok(id)) = (self.estate(), self.node(node)) else { return Vec::new() };
        let hosted = estate.replicas.ids().filter_map(|replica| estate.stand_alone_instance(replica));
        let mut instances: Vec<_> =
            hosted.filter(|(host, _)| *host == id).map(|(_, name)| Some(name.to_uppercase())).collect();
        instances.sort();
        instances.dedup();
        instances.extend((!self.clustered_instances_on(id).is_empty()).then_some(None));
        let sql =
            instances.into_iter().map(|instance| Software::SqlServer { node: node.to_owned(), instance });
        [Software::Windows { node: node.to_owned() }].into_iter().chain(sql).collect()
    }

    /// Returns the roles of the failover cluster instances that are installed on a node.
    pub fn clustered_instances_on(&self, node: NodeId) -> Vec<GroupId> {
        let roles = clustered_instance_roles(self.estate());
        roles.filter(|role| self.has_clustered_instance(*role, node)).collect()
    }

    /// Setup takes nodes off the possible owners during an upgrade, so the model cannot tell this.
    fn has_clustered_instance(&self, role: GroupId, node: NodeId) -> bool {
        let estate = self.estate();
        self.description.allows_role_on(&estate.groups[role].name, &estate.cluster.nodes[node].name)
    }

    /// Returns the node to which Setup moves a failover cluster instance when it upgrades one more node to
    /// `release`. It does so once half of the nodes have that release.
    pub fn setup_moves_instance_to(&self, role: GroupId, release: SqlVersion) -> Option<NodeId> {
        let (estate, world) = (self.estate(), self.simulation.world());
        let all: NodeSet =
            estate.cluster.nodes.ids().filter(|node| self.has_clustered_instance(role, *node)).collect();
        let upgraded: NodeSet =
            all.iter().filter(|node| estate.sql_release_on(*node) == Some(release)).collect();
        let is_due = estate.sql_release_on(world.groups[role].owner) < Some(release)
            && upgraded.len() * 2 >= all.len();
        upgraded.iter().find(|node| is_due && world.node_state(*node) == NodeState::Up)
    }

    pub(super) fn read_release(&self, software: &Software) -> Option<Value> {
        let estate = self.estate();
        Some(Value::Text(match software {
            Software::FunctionalLevel => estate.cluster.windows.to_string(),
            Software::Windows { node } => estate.cluster.nodes[self.node(node).ok()?].windows.to_string(),
            Software::SqlServer { node, instance: None } => {
                estate.sql_release_on(self.node(node).ok()?)?.to_string()
            }
            Software::SqlServer { node, instance: Some(name) } => {
                estate.instance_release(self.node(node).ok()?, name)?.to_string()
            }
        }))
    }

    pub(super) fn set_release(&mut self, software: &Software, to: &Value) -> Result<(), Refusal> {
        let (name, unknown) = (to.to_string(), |product| Refusal(format!("there is no {product} {to}")));
        let windows = || WindowsVersion::named(&name).ok_or_else(|| unknown("Windows Server"));
        let sql = || SqlVersion::named(&name).ok_or_else(|| unknown("SQL Server"));
        self.change_atomically(|cluster| match software {
            Software::FunctionalLevel => cluster.raise_functional_level(windows()?),
            Software::Windows { node } => {
                cluster.install_windows(cluster.require_powered_on(node)?, windows()?)
            }
            Software::SqlServer { node, instance } => {
                let (node, release) = (cluster.require_powered_on(node)?, sql()?);
                let old = cluster.read_release(software).and_then(|old| SqlVersion::named(&old.to_string()));
                match (old, instance) {
                    (None, _) => {
                        Err(Refusal("the estate does not say which release SQL Server has".to_owned()))
                    }
                    (Some(old), _) if old < release.upgrades_from() => {
                        Err(Refusal(format!("the Setup of SQL Server {release} does not upgrade {old}")))
                    }
                    (_, Some(name)) => cluster.upgrade_stand_alone_instance(node, name, release),
                    (_, None) => cluster.upgrade_clustered_instances(node, release),
                }
            }
        })
    }

    /// Returns whether a property is at its default, and the coming functional level has another one.
    #[doc(hidden)]
    pub fn will_get_other_default(&self, setting: &Setting) -> bool {
        let Setting::Property(name, property) = setting else { return false };
        let cluster = &self.estate().cluster;
        let desired = self.addable_objects().value("", Key::WindowsServer).to_string();
        let newest = cluster.nodes.iter().map(|node| node.windows).max();
        let coming = parse_windows_release(desired.trim_matches('"')).or(newest);
        let Some(level) = coming.filter(|level| *level > cluster.windows) else { return false };

        let follows_release = matches!(
            property.key_definition().default,
            DefaultValue::FromClusterModel(..) | DefaultValue::FromResourceModel(..)
        );
        let is_stated = self.description.has_explicit_value(name, property.estate_key());
        if !follows_release || is_stated {
            return false;
        }

        let mut raised = self.snapshot();
        raised.set_value("", Key::WindowsServer, json!(level.name()));
        LiveCluster::new(raised, ClusterDescription::default())
            .is_ok_and(|raised| raised.read(setting) != self.read(setting))
    }

    /// Refuses a node whose release of Windows the cluster does not admit.
    pub(super) fn require_admitted(&self, release: WindowsVersion) -> Result<(), Refusal> {
        let level = self.estate().cluster.windows;
        level.admits(release).then_some(()).ok_or_else(|| {
            Refusal(format!(
                "a cluster at the functional level of {level} admits no node with Windows Server {release}"
            ))
        })
    }

    fn install_windows(&mut self, node: NodeId, release: WindowsVersion) -> Result<(), Refusal> {
        self.require_admitted(release)?;
        let mut releases = self.estate().clone();
        releases.cluster.nodes[node].windows = release;
        self.commit_releases(&releases)?;
        self.start_action(&Action::NodeReboot(node))
    }

    fn raise_functional_level(&mut self, level: WindowsVersion) -> Result<(), Refusal> {
        let mut releases = self.estate().clone();
        if level < releases.cluster.windows {
            return Err(Refusal("a functional level cannot be lowered".to_owned()));
        }
        for (id, node) in releases.cluster.nodes.pairs() {
            let state = self.simulation.world().node_state(id);
            if node.windows != level {
                return Err(Refusal(format!("{} runs Windows Server {}", node.name, node.windows)));
            } else if state != NodeState::Up {
                return Err(Refusal(format!("every node must be Up, and {} is {}", node.name, state.name())));
            }
        }
        releases.cluster.windows = level;
        self.commit_releases(&releases)
    }

    fn upgrade_stand_alone_instance(
        &mut self,
        node: NodeId,
        name: &str,
        release: SqlVersion,
    ) -> Result<(), Refusal> {
        let (estate, mut releases, mut service) = (self.estate(), self.estate().clone(), None);
        for group in AvailabilityGroupView::all(estate, self.simulation.world()) {
            let is_hosted = |(host, instance)| host == node && same_name(instance, name);
            let mut replicas = group.group.replicas.iter().copied();
            let Some(replica) = replicas.find(|one| estate.stand_alone_instance(*one).is_some_and(is_hosted))
            else {
                continue;
            };
            require_readable(group.release(group.primary()), release)?;
            releases.replicas[replica].release = Some(release);
            if let ReplicaInstance::StandAlone(id) = estate.replicas[replica].instance {
                service = Some(id);
            }
        }
        let host = &estate.cluster.nodes[node].name;
        let service = service.ok_or_else(|| format!("{host} has no replica on the instance {name}"))?;
        let is_on_instance =
            |id: &ReplicaId| estate.replicas[*id].instance == ReplicaInstance::StandAlone(service);
        let left_behind = Vec::from_iter(estate.replicas.ids().filter(is_on_instance).filter(|id| {
            estate.is_older_than_primary(*id)
                && self.description.gets_no_data(estate, *id)
                && estate.stalls(*id).is_empty()
        }));

        self.simulate(|simulation| {
            simulation.stop_service(service);
            simulation.wait(SETUP_TIME);
        });
        self.commit_releases(&releases)?;
        self.forget_builds_of(ReplicaInstance::StandAlone(service))?;
        // Setup ends well even if the instance then does not start.
        let _ = self.simulate(|simulation| simulation.start_service(service));
        left_behind.into_iter().try_for_each(|id| self.let_catch_up(id, node))
    }

    /// Deletes the stated builds of an upgraded instance. Nobody knows which one Setup installs.
    fn forget_builds_of(&mut self, instance: ReplicaInstance) -> Result<(), Refusal> {
        let (estate, mut next, mut is_changed) = (self.estate(), self.snapshot(), false);
        if let ReplicaInstance::StandAlone(id) = instance {
            let service = &estate.services[id];
            is_changed = next.forget_service_build(&estate.cluster.nodes[service.node].name, &service.name);
        }
        for replica in estate.replicas.iter().filter(|one| one.product_version.is_some()) {
            if replica.instance == instance {
                let group = &estate.resources[replica.availability_group].name;
                next.set_replica_value(group, &replica.server_name, Key::ProductVersion.name(), Json::Null);
                is_changed = true;
            }
        }
        if is_changed { self.commit_description(next) } else { Ok(()) }
    }

    /// Ends the stated NOT SYNCHRONIZING of a replica that got no data only because its version was older.
    fn let_catch_up(&mut self, id: ReplicaId, node: NodeId) -> Result<(), Refusal> {
        let replica = &self.estate().replicas[id];
        let availability_group = replica.availability_group;
        let group = &self.estate().resources[availability_group].name;

        let mut next = self.snapshot();
        next.set_replica_value(group, &replica.server_name, Key::SynchronizationState.name(), Json::Null);
        self.commit_description(next)?;
        self.start_action(&Action::ResumeReplica { availability_group, node })
    }

    fn upgrade_clustered_instances(&mut self, node: NodeId, release: SqlVersion) -> Result<(), Refusal> {
        let mut releases = self.estate().clone();
        // The stand-alone instances of the node keep their release.
        for replica in self.estate().replicas.ids() {
            if let Some((host, name)) = self.estate().stand_alone_instance(replica) {
                releases.replicas[replica].release = self.estate().instance_release(host, name);
            }
        }
        let mut moves = Vec::new();
        for role in self.clustered_instances_on(node) {
            let (estate, owner) = (self.estate(), self.simulation.world().groups[role].owner);
            require_readable(estate.sql_release_on(owner), release)?;
            match self.setup_moves_instance_to(role, release) {
                Some(to) => moves.push(Action::Move { group: role, to: Some(to) }),
                None if owner == node => moves.push(Action::OfflineGroup(role)),
                None => {}
            }
        }
        self.run_across_releases(&moves)?;
        self.simulate(|simulation| simulation.wait(SETUP_TIME));
        releases.cluster.nodes[node].sql_server = Some(release);
        for replica in releases.replicas.ids().filter(|id| releases.replica_nodes(*id).contains(node)) {
            if let instance @ ReplicaInstance::Clustered(_) = releases.replicas[replica].instance {
                self.forget_builds_of(instance)?;
            }
        }
        self.commit_releases(&releases)?;
        self.update_builds(node, release)?;
        moves.iter().try_for_each(|action| match action {
            Action::OfflineGroup(role) => self.start_action(&Action::OnlineGroup(*role)),
            _ => Ok(()),
        })
    }

    /// Replaces the stated builds of the clustered instances on an upgraded node. Setup is assumed to install the same
    /// build on every node; until a node shows that build, only its major version is known.
    fn update_builds(&mut self, node: NodeId, release: SqlVersion) -> Result<(), Refusal> {
        let estate = self.estate();
        let host = &estate.cluster.nodes[node].name;
        let roles = self.clustered_instances_on(node);
        let number = release.ssis_names().number;
        let minor = if release == SqlVersion::Sql2008R2 { 50 } else { 0 };
        let unknown_build = format!("{}.{minor}.0.0", number.strip_suffix('0').unwrap_or(number));

        let mut updated = None;
        for resource in estate.resources.iter().filter(|one| roles.contains(&one.group)) {
            let ResourceKind::SqlServer { instance_name, .. } = &resource.kind else { continue };
            let service = engine_service_name(instance_name);
            let build_on =
                |node: &str| self.installed_service_table(node, &service)[Key::ServiceBuild].as_str();
            if build_on(host).is_none() {
                continue;
            }

            let desired = self.addable_objects();
            let planned = desired
                .names(Kind::Node)
                .into_iter()
                .flat_map(|other| desired.builds_on(&other, |name| same_name(name, &service)));
            let present = estate.cluster.nodes.iter().filter_map(|other| build_on(&other.name));
            let mut builds = present.chain(planned.filter_map(Json::as_str));
            let build =
                builds.find(|build| parse_sql_release(build) == Some(release)).unwrap_or(&unknown_build);
            let next = updated.get_or_insert_with(|| self.snapshot());
            next.service_table(host, &service)[Key::ServiceBuild] = json!(build);
        }
        updated.map_or(Ok(()), |next| self.commit_description(next))
    }

    /// Runs Setup's own commands, for which nodes of every release are possible owners.
    fn run_across_releases(&mut self, actions: &[Action]) -> Result<(), Refusal> {
        let mut level = self.snapshot();
        for node in level.names(Kind::Node) {
            level.set_value(&node, Key::NodeSqlServer, Json::Null);
        }
        self.commit_description(level)?;
        actions.iter().try_for_each(|action| self.start_action(action))?;
        self.simulate(|simulation| simulation.settle(SETTLE_TIMEOUT));
        Ok(())
    }

    /// Gives the cluster the releases of an edited copy of its model. The description states only those that
    /// differ from the default, and the default follows once every instance has the same release.
    fn commit_releases(&mut self, releases: &Estate) -> Result<(), Refusal> {
        let of_replica = |id| {
            let (node, name) = releases.stand_alone_instance(id)?;
            Some((id, node, releases.instance_release(node, name)))
        };
        let stand_alone: Vec<_> = releases.replicas.ids().filter_map(of_replica).collect();
        let clustered: NodeSet = releases
            .cluster
            .nodes
            .ids()
            .filter(|node| !self.clustered_instances_on(*node).is_empty())
            .collect();
        let mut all = stand_alone
            .iter()
            .map(|(.., release)| *release)
            .chain(clustered.iter().map(|node| releases.sql_release_on(node)));
        let default =
            all.next().filter(|first| all.all(|other| other == *first)).unwrap_or(releases.sql_server);
        let mut next = self.snapshot();
        next.set_value("", Key::WindowsServer, json!(releases.cluster.windows.name()));
        next.set_value("", Key::SqlServerRelease, unless_default(default, None));
        let of_node = |id| match clustered.contains(id) {
            true => releases.sql_release_on(id),
            false if stand_alone.iter().any(|(_, node, _)| *node == id) => default,
            false => releases.cluster.nodes[id].sql_server.or(default),
        };
        for (id, node) in releases.cluster.nodes.pairs() {
            let windows = unless_default(Some(node.windows), Some(&releases.cluster.windows));
            next.set_value(&node.name, Key::NodeWindowsServer, windows);
            next.set_value(&node.name, Key::NodeSqlServer, unless_default(of_node(id), default.as_ref()));
        }
        for (id, node, release) in &stand_alone {
            let replica = &releases.replicas[*id];
            let (group, stated) = (
                &releases.resources[replica.availability_group].name,
                unless_default(*release, of_node(*node).as_ref()),
            );
            next.set_replica_value(group, &replica.server_name, Key::ReplicaSqlServer.name(), stated);
        }
        self.commit_description(next)
    }
}

/// Refuses a release that is older than the one that has upgraded the databases.
fn require_readable(databases: Option<SqlVersion>, release: SqlVersion) -> Result<(), Refusal> {
    match databases.filter(|databases| *databases > release) {
        Some(newer) => {
            Err(Refusal(format!("SQL Server {release} cannot open the databases of {newer} (error 948)")))
        }
        None => Ok(()),
    }
}
