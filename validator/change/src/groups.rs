//! Operations in SQL Server on a whole availability group: its existence, databases, options and listener.

use std::fmt;

use callboard_check::document::keys::Key;
use callboard_check::words::names::{folded, same_name};
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::availability_group::ReplicaLimits;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::version::SqlVersion;
use callboard_tsql::OptionName;
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::Kind;
use super::listeners::{AddressSpec, ListenerSpec};
use super::object::{ClusterObject, json_table, list_items, text_or_empty};
use super::options::SqlOption;

const MAX_BASIC_REPLICAS: usize = 2;

/// A task in SQL Server on an availability group. Only its completion is tracked, as for a
/// [`ReplicaTask`](super::ReplicaTask).
#[derive(Debug, Clone)]
pub struct GroupTask {
    /// The name of the availability group, which is that of its resource.
    pub availability_group: String,
    /// The operation to perform on the group.
    pub operation: GroupOperation,
}

/// An operation on an availability group, with the data needed to undo it.
#[derive(Debug, Clone)]
#[allow(missing_docs, reason = "the fields are names, or the old and the new value")]
pub enum GroupOperation {
    /// Creates the group, with its role and resource (`CREATE AVAILABILITY GROUP`).
    Create(GroupSpec),
    /// Drops the group, with its role, resource and listener (`DROP AVAILABILITY GROUP`).
    Drop(GroupSpec),
    /// Adds a database of the primary (`ADD DATABASE`).
    AddDatabase(String),
    /// Takes a database out of the group (`REMOVE DATABASE`).
    RemoveDatabase(String),
    /// Changes a [`SqlOption`] of the group (`SET`). Null means that the key is omitted.
    SetOption { key: Key, from: Json, to: Json },
    /// Adds the listener (`ADD LISTENER`).
    AddListener(ListenerSpec),
    /// Removes the listener (`REMOVE LISTENER`).
    RemoveListener(ListenerSpec),
    /// Gives the listener with this DNS name another address (`ADD IP`).
    AddAddress { listener: String, address: AddressSpec },
    /// Takes an address away from the listener (`REMOVE IP`).
    RemoveAddress { listener: String, address: AddressSpec },
    /// Changes the listener's port. One that was made with the cluster's tools has none.
    SetPort { listener: String, from: Option<u16>, to: Option<u16> },
}

/// An availability group, as `CREATE AVAILABILITY GROUP` states it.
#[derive(Debug, Clone)]
pub struct GroupSpec {
    /// The replica on which the group is created.
    pub primary: String,
    /// The stated keys of the group that SQL Server keeps: its options, and those in [`GROUP_KINDS`].
    pub options: Vec<(Key, Json)>,
    /// The databases; `None` if the estate does not list them.
    pub databases: Option<Vec<String>>,
    /// The estate table of each replica.
    pub replicas: Vec<Json>,
}

/// The flags that only the creation of a group can set.
pub const GROUP_KINDS: [(Key, OptionName); 2] =
    [(Key::BasicGroup, OptionName::Basic), (Key::ContainedGroup, OptionName::Contained)];

impl GroupOperation {
    /// Returns the operation that undoes this one.
    pub fn inverse(&self) -> GroupOperation {
        match self.clone() {
            Self::Create(group) => Self::Drop(group),
            Self::Drop(group) => Self::Create(group),
            Self::AddDatabase(name) => Self::RemoveDatabase(name),
            Self::RemoveDatabase(name) => Self::AddDatabase(name),
            Self::SetOption { key, from, to } => Self::SetOption { key, from: to, to: from },
            Self::AddListener(listener) => Self::RemoveListener(listener),
            Self::RemoveListener(listener) => Self::AddListener(listener),
            Self::AddAddress { listener, address } => Self::RemoveAddress { listener, address },
            Self::RemoveAddress { listener, address } => Self::AddAddress { listener, address },
            Self::SetPort { listener, from, to } => Self::SetPort { listener, from: to, to: from },
        }
    }
}

impl GroupTask {
    /// Returns the operation of the task, or that of its undo.
    pub fn directed(&self, is_undo: bool) -> GroupOperation {
        if is_undo { self.operation.inverse() } else { self.operation.clone() }
    }
}

impl fmt::Display for GroupTask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use GroupOperation::*;
        let group = &self.availability_group;
        match &self.operation {
            Create(_) => write!(f, "Creation of the availability group {group}"),
            Drop(_) => write!(f, "Removal of the availability group {group}"),
            AddDatabase(name) => write!(f, "Addition of the database {name} to {group}"),
            RemoveDatabase(name) => write!(f, "Removal of the database {name} from {group}"),
            SetOption { key, to, .. } => {
                let value = SqlOption::of(*key).and_then(|option| option.value(to));
                write!(f, "Change of {key} of {group} to {}", value.unwrap_or_default())
            }
            AddListener(listener) => write!(f, "Addition of the listener {} to {group}", listener.name),
            RemoveListener(listener) => write!(f, "Removal of the listener {} from {group}", listener.name),
            AddAddress { listener, address } => {
                write!(f, "Addition of {} to the listener {listener}", address.address)
            }
            RemoveAddress { listener, address } => {
                write!(f, "Removal of {} from the listener {listener}", address.address)
            }
            SetPort { listener, .. } => write!(f, "Change of the port of the listener {listener}"),
        }
    }
}

impl LiveCluster {
    /// Returns an availability group as it would be created again, if the estate states its replicas.
    pub fn group_spec(&self, group: &str) -> Option<GroupSpec> {
        let view = self.availability_group(group)?;
        let name = |id| view.estate.replicas[id].server_name.as_str();
        let keys = SqlOption::of_group().map(|option| option.key).chain(GROUP_KINDS.map(|(key, ..)| key));
        let stated = keys.map(|key| (key, self.description.value(group, key).clone()));
        let tables = view.group.replicas.iter().map(|id| self.description.replica_table(group, name(*id)));
        Some(GroupSpec {
            primary: name(view.primary()).to_owned(),
            options: stated.filter(|(_, value)| !value.is_null()).collect(),
            databases: view.group.databases.clone(),
            replicas: tables.cloned().collect(),
        })
    }

    /// Returns the release of SQL Server that decides which options a group has.
    pub fn group_release(&self, group: &str) -> Option<SqlVersion> {
        self.availability_group(group).map_or(self.estate().sql_server, |view| view.oldest_release())
    }

    /// Returns true for a basic group, the only kind that Standard Edition has.
    pub fn is_basic_group(&self, group: &str) -> bool {
        Key::BasicGroup.to_windows_number(self.description.value(group, Key::BasicGroup)) == Some(1)
    }

    /// Iterates over the groups that have a replica on an instance.
    pub fn groups_on(&self, server: &str) -> impl Iterator<Item = &str> {
        let estate = self.estate();
        let replicas = estate.replicas.iter().filter(move |one| same_name(&one.server_name, server));
        replicas.map(|one| estate.resources[one.availability_group].name.as_str())
    }

    /// Returns a group that shows that an instance has Standard Edition: it is basic, like all others there.
    pub fn basic_group_of_standard_edition(&self, server: &str) -> Option<&str> {
        if self.groups_on(server).all(|group| self.is_basic_group(group)) {
            self.groups_on(server).next()
        } else {
            None
        }
    }

    /// Returns how many replicas the release and the kind of a group allow (`ag:AG-02`, `AG-120`).
    pub fn replica_limits(&self, group: &str) -> ReplicaLimits {
        let mut limits = ReplicaLimits::for_release(self.group_release(group));
        if self.is_basic_group(group) {
            limits.max_replicas = MAX_BASIC_REPLICAS;
        }
        limits
    }

    /// Performs an operation on an availability group, or refuses it as SQL Server would. The exception is
    /// [`GroupOperation::RemoveAddress`], which the cluster's tools can do in every release.
    pub fn change_group(&mut self, group: &str, operation: &GroupOperation) -> Result<(), Refusal> {
        use GroupOperation::*;
        if !matches!(operation, Create(_)) {
            self.require_primary(group)?;
        }
        self.change_atomically(|cluster| match operation {
            Create(spec) => cluster.create_group(group, spec),
            Drop(_) => cluster.drop_group(group),
            AddDatabase(name) => cluster.add_database(group, name),
            RemoveDatabase(name) => cluster.remove_database(group, name),
            SetOption { key, to, .. } => {
                cluster.check_option(group, *key, to)?;
                cluster.set_key(group, *key, to.clone())
            }
            AddListener(spec) => cluster.add_listener(group, spec),
            RemoveListener(spec) => cluster.remove_listener(group, &spec.name),
            AddAddress { listener, address } => cluster.add_address(group, listener, address),
            RemoveAddress { listener, address } => cluster.remove_address(group, listener, &address.address),
            SetPort { listener, to, .. } => cluster.set_port(group, listener, *to),
        })
    }

    /// Returns whether an instance has been left with a copy of a database in the state RESTORING.
    pub fn has_old_copy(&self, server: &str, database: &str) -> bool {
        self.old_copies.contains(&(folded(server), folded(database)))
    }

    /// Lists the instances on which the export shows a database outside any group.
    #[doc(hidden)]
    pub fn servers_with_own_copy(&self, database: &str) -> Vec<&str> {
        let replicas = self.estate().replicas.iter();
        let holders = replicas
            .filter(|replica| replica.health.other_databases.iter().any(|name| same_name(name, database)));
        holders.map(|replica| replica.server_name.as_str()).collect()
    }

    /// Notes the copies that the secondaries keep of the group's databases, or of one of them.
    pub(super) fn leave_copies(&mut self, group: &str, is_left: impl Fn(&str, &str) -> bool) {
        let Some(view) = self.availability_group(group) else { return };
        let mut left = Vec::new();
        for server in view.secondaries().map(|id| &view.estate.replicas[id].server_name) {
            let databases = view.group.databases.iter().flatten().filter(|name| is_left(server, name));
            left.extend(databases.map(|name| (folded(server), folded(name))));
        }
        self.old_copies.extend(left);
    }

    pub(super) fn require_primary(&self, group: &str) -> Result<(), Refusal> {
        match self.availability_group(group) {
            None => Err(Refusal(format!("there is no availability group {group} with replicas"))),
            Some(view) if !view.has_active_primary() => {
                Err(Refusal(format!("{group} is not online, so it has no primary to run the statement on")))
            }
            Some(_) => Ok(()),
        }
    }

    /// Refuses a value of an option that the group's release or edition lacks.
    pub(super) fn check_option(&self, group: &str, key: Key, value: &Json) -> Result<(), Refusal> {
        let is_readable = SqlOption::of(key)
            .is_some_and(|one| key == Key::AllowConnections && !one.is_same(value, &Json::Null));
        if is_readable && self.is_basic_group(group) {
            return Err(Refusal(format!("{group} is a basic group, which has no readable secondary")));
        }
        let release = self.group_release(group);
        match (GROUP_KINDS.iter().find(|(kind, ..)| *kind == key), release) {
            (Some((_, kind)), Some(release))
                if release < kind.since() && key.to_windows_number(value) == Some(1) =>
            {
                let (keyword, since) = (kind.keyword(), kind.since());
                Err(Refusal(format!("SQL Server {release} has no {keyword} groups, which came with {since}")))
            }
            _ => SqlOption::of(key).map_or(Ok(()), |option| option.check(value, release)),
        }
    }

    fn create_group(&mut self, group: &str, spec: &GroupSpec) -> Result<(), Refusal> {
        let mut next = self.snapshot();
        if let Some(kind) = [Kind::Role, Kind::Resource].into_iter().find(|kind| next.has(*kind, group)) {
            let kind = kind.display_name();
            return Err(Refusal(format!("SQL Server creates the {kind} {group}, which already exists")));
        }
        next.add_empty_object(Kind::Role, group);
        next.set_value(group, Key::OwnerNode, json!(self.node_of_instance(&spec.primary)?));
        let mut resource = json_table([
            (Key::ResourceName, json!(group)),
            (Key::Type, json!(ResourceType::AvailabilityGroup.name())),
            (Key::OwnerGroup, json!(group)),
            (Key::Databases, json!(spec.databases)),
        ]);
        spec.options.iter().for_each(|(key, value)| resource[*key] = value.clone());
        next.insert_object(Kind::Resource, ClusterObject::new(resource));
        for table in &spec.replicas {
            let mut table = table.clone();
            table[Key::ReplicaGroup] = json!(group);
            next.replicas_mut().push(table);
        }
        self.commit_description(next)?;
        spec.options.iter().try_for_each(|(key, value)| self.check_option(group, *key, value))?;
        spec.replicas.iter().try_for_each(|table| self.admit_replica(group, table))?;
        self.require_room_for_databases(group, spec.databases.as_ref().map_or(0, Vec::len))?;
        spec.databases.iter().flatten().try_for_each(|name| self.require_in_no_other_group(group, name))
    }

    fn require_room_for_databases(&self, group: &str, count: usize) -> Result<(), Refusal> {
        if count > 1 && self.is_basic_group(group) {
            return Err(Refusal(format!("{group} is a basic group, which has only one database")));
        }
        Ok(())
    }

    /// Returns the node on which an instance runs.
    fn node_of_instance(&self, server: &str) -> Result<String, Refusal> {
        let (estate, host) = (self.estate(), server.split('\\').next().unwrap_or_default());
        let clustered = || {
            let (id, _) = estate.resources.pairs().find(|(_, one)| {
                matches!(&one.kind, ResourceKind::SqlServer { virtual_server_name: name, .. } if same_name(name, host))
            })?;
            Some(self.simulation.world().owner_of(estate, id))
        };
        let node = self.node(host).or_else(|why| clustered().ok_or(why))?;
        Ok(estate.cluster.nodes[node].name.clone())
    }

    fn drop_group(&mut self, group: &str) -> Result<(), Refusal> {
        for listener in self.listeners(group) {
            self.remove_listener(group, &listener.spec.name)?;
        }
        self.leave_copies(group, |_, _| true);
        let role = self.description.role_of(group).to_owned();
        let mut next = self.snapshot();
        next.remove_replicas(group);
        self.commit_description(next)?;
        self.stop_and_remove(group)?;
        match self.estate().groups[self.role(&role)?].resources.is_empty() {
            true => self.set_role_exists(&role, false),
            false => Ok(()),
        }
    }

    fn add_database(&mut self, group: &str, name: &str) -> Result<(), Refusal> {
        let mut all = self.description.text_values(group, Key::Databases);
        if all.iter().any(|one| same_name(one, name)) {
            return Err(Refusal(format!("{name} is in {group} already")));
        }
        if ["master", "model", "msdb", "tempdb"].iter().any(|system| same_name(system, name)) {
            return Err(Refusal(format!("{name} is a system database, which no group can have")));
        }
        self.require_in_no_other_group(group, name)?;
        all.push(name.to_owned());
        self.require_room_for_databases(group, all.len())?;
        self.set_key(group, Key::Databases, json!(all))
    }

    /// Refuses a database that another group has on one of the same instances.
    fn require_in_no_other_group(&self, group: &str, database: &str) -> Result<(), Refusal> {
        let Some(own) = self.availability_group(group) else { return Ok(()) };
        let instance = |id: &_| own.estate.replicas[*id].instance;
        let other = own.estate.availability_groups.iter().find(|other| {
            other.resource != own.group.resource
                && other.databases.iter().flatten().any(|name| same_name(name, database))
                && other
                    .replicas
                    .iter()
                    .any(|one| own.group.replicas.iter().any(|id| instance(id) == instance(one)))
        });
        other.map_or(Ok(()), |other| {
            let other = &own.estate.resources[other.resource].name;
            Err(Refusal(format!("{database} is in {other}, and a database can be in only one group")))
        })
    }

    fn remove_database(&mut self, group: &str, name: &str) -> Result<(), Refusal> {
        let mut all = self.description.text_values(group, Key::Databases);
        if !all.iter().any(|one| same_name(one, name)) {
            return Err(Refusal(format!("{group} has no database {name}")));
        }
        if self.is_system_database_of(group, name) {
            return Err(Refusal(format!(
                "{name} holds the logins or jobs of the contained AG {group}, and must stay among its databases"
            )));
        }
        self.leave_copies(group, |_, one| same_name(one, name));
        all.retain(|one| !same_name(one, name));

        // The next export would not list its log files either.
        let mut logs = list_items(self.description.value(group, Key::LogFiles)).to_vec();
        if self.description.has_user_edits && !logs.is_empty() {
            logs.retain(|file| !same_name(text_or_empty(&file[Key::LogDatabase]), name));
            self.set_key(group, Key::LogFiles, json!(logs))?;
        }
        self.set_key(group, Key::Databases, json!(all))
    }
}
