//! The replicas of availability groups, with their instances resolved.

use callboard_sim::model::availability_group::{
    AvailabilityMode, BackupPreference, FailoverMode, PrimaryConnections, ReplicaModes, SecondaryConnections,
    SynchronizationState, SystemPermission,
};
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::service::engine_service_name;
use callboard_sim::model::version::SqlVersion;

use super::unknown::EstateTableRef;
use super::{NameProblem, ResourceType, ServiceFacts, Survey, folded, same_name};
use crate::document::estate::ServiceDocument;
use crate::document::keys::Key;
use crate::document::replica::ReplicaDocument;
use crate::reader::Reader;
use crate::reader::names::{parse_keyword_field, report_unknown_name};
use crate::source::Located;
use crate::syntax::field::Field;
use crate::words::accounts::same_account;
use crate::words::keywords::same_word;
use crate::words::names::{self, DEFAULT_INSTANCE};

/// The only key of a `[[replica]]` that may be listed under `unknown`, as not read from the real cluster.
const SYNCHRONIZATION_STATE_KEY: &str = "synchronization-state";

/// A replica of an availability group, with its instance resolved.
#[derive(Debug, Clone)]
pub struct ReplicaFacts {
    /// The index of the replica among the `[[replica]]` tables of the estate file.
    pub document_index: usize,
    /// The resource index of the availability group.
    pub availability_group: usize,
    /// The name of the replica, as in SQL Server's `replica_server_name`.
    pub(crate) name: Located<String>,
    /// The SQL Server instance that hosts the replica.
    pub(crate) instance: InstanceRef,
    /// The replica's availability mode and failover mode.
    pub(crate) availability_and_failover_modes: ReplicaModes,
    /// The replica's initial synchronization state, as stated or derived from its availability mode.
    pub(crate) synchronization_state: SynchronizationState,
    /// Whether the synchronization state was not read from the real cluster.
    pub(crate) is_sync_state_unknown: bool,
    /// The SQL Server service account, as stated on the replica or on its instance.
    pub(crate) service_account: Option<Located<String>>,
    /// The SQL Server permissions that `NT AUTHORITY\SYSTEM` lacks. `None` if the estate does not state them.
    pub(crate) missing_permissions: Option<Vec<SystemPermission>>,
    /// The release that a replica of the same instance states.
    pub(crate) release: Option<SqlVersion>,
    /// The kinds of server object that were read on the instance.
    pub(crate) compared: Vec<ServerObjectKind>,
    pub(crate) secondary_connections: SecondaryConnections,
    pub(crate) primary_connections: PrimaryConnections,
    /// The routing list, as positions among the replicas of the group.
    pub(crate) routing_list: Vec<Vec<usize>>,
}

/// The SQL Server instance that hosts a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum InstanceRef {
    /// A stand-alone instance, as (node index, service index).
    StandAlone(usize, usize),
    /// A failover cluster instance, as the index of its `SQL Server` resource.
    Clustered(usize),
}

/// Parses a T-SQL keyword in any spelling, and reports an invalid one.
pub(crate) fn parse_sql_keyword<T: Copy>(
    reader: &mut Reader<'_>,
    field: &Field<String>,
    named: &[(&str, T)],
) -> Option<T> {
    field.located()?;
    let find =
        |written: &str| named.iter().find(|(name, _)| same_word(name, written)).map(|(_, value)| *value);
    parse_keyword_field(reader, field, find, &named.iter().map(|(name, _)| *name).collect::<Vec<_>>())
}

impl Survey {
    /// Returns whether the role of an availability group has a name for clients.
    pub(crate) fn has_listener(&self, resource: usize) -> bool {
        let is_name = |one: usize| {
            matches!(
                self.resources[one].kind,
                ResourceType::NetworkName | ResourceType::DistributedNetworkName
            )
        };
        self.resources[resource].group.is_some_and(|role| self.resources_in(role).any(is_name))
    }

    /// Returns whether an availability group is known to have no name for clients.
    pub(crate) fn lacks_listener(&self, resource: usize) -> bool {
        !self.has_listener(resource)
            && !self.is_unknown(EstateTableRef::Resource(resource), "depends-on")
            && !self.is_unknown(EstateTableRef::TopLevel, "resource")
    }

    /// Returns where the backups of an availability group should run.
    pub(crate) fn backup_preference(&self, resource: usize) -> BackupPreference {
        let stated = self.document.resource[resource].value.automated_backup_preference.text();
        let known = BackupPreference::NAMED.iter().find(|(name, _)| Some(*name) == stated);
        known.map_or(BackupPreference::Secondary, |(_, preference)| *preference)
    }

    /// Returns the BACKUP_PRIORITY of a replica.
    pub(crate) fn backup_priority(&self, replica: &ReplicaFacts) -> u32 {
        let stated = self.document.replica[replica.document_index].value.backup_priority.value().copied();
        stated.or(Key::BackupPriority.row().default_number()).unwrap_or_default()
    }

    /// Returns the position of the first replica in the group with the same account; `None` if the account is
    /// not stated, or does not matter because no client reaches a listener with Kerberos.
    pub(crate) fn listener_account(&self, replica: &ReplicaFacts) -> Option<usize> {
        let group = replica.availability_group;
        let account = replica.service_account.as_ref().filter(|_| self.has_listener(group))?;
        let first = self.replicas_of(group).position(|other| {
            other.service_account.as_ref().is_some_and(|other| same_account(&other.value, &account.value))
        })?;
        (first == 0 || !self.listener_uses_ntlm(group)).then_some(first)
    }

    /// Returns the service of a stand-alone replica.
    pub(crate) fn engine_of(&self, replica: &ReplicaFacts) -> Option<&ServiceDocument> {
        let InstanceRef::StandAlone(node, service) = replica.instance else { return None };
        Some(&self.document.node[node].value.service[service].value)
    }

    /// Returns whether a stand-alone database engine is stopped on a node that runs.
    pub(crate) fn is_instance_stopped(&self, instance: InstanceRef) -> bool {
        let InstanceRef::StandAlone(node, service) = instance else { return false };
        self.document.node[node].value.service[service].value.stopped.value().is_some_and(|flag| flag.0)
    }

    /// Iterates over the replicas of an availability group, in file order.
    pub(crate) fn replicas_of(&self, resource: usize) -> impl Iterator<Item = &ReplicaFacts> + Clone {
        let first = self.replicas.partition_point(|replica| replica.availability_group < resource);
        self.replicas[first..].iter().take_while(move |replica| replica.availability_group == resource)
    }

    /// Iterates over the databases of the groups with replicas, each with the resource index of its group.
    pub(crate) fn databases(&self) -> impl Iterator<Item = (usize, &str)> + Clone {
        let groups = self.replicas.chunk_by(|one, next| one.availability_group == next.availability_group);
        groups.map(|replicas| replicas[0].availability_group).flat_map(|group| {
            let names = self.document.resource[group].value.databases.value().into_iter().flatten();
            names.map(move |name| (group, name.value.as_str()))
        })
    }

    /// Returns the resource index of a role's availability group, if the estate states its replicas.
    pub(crate) fn availability_group_in_role(&self, group: usize) -> Option<usize> {
        self.resources_in(group).find(|resource| self.replicas_of(*resource).next().is_some())
    }

    /// Finds an availability group with replicas by the name of its role, or of any resource in that role.
    pub(crate) fn find_availability_group(&self, name: &str) -> Option<usize> {
        let of_resource = self.resource(name).and_then(|resource| self.resources[resource].group);
        self.availability_group_in_role(self.group(name).or(of_resource)?)
    }

    /// Returns the nodes on which the SQL Server instance of a replica can run.
    pub(crate) fn possible_replica_nodes<'a>(&'a self, replica: &'a ReplicaFacts) -> &'a [usize] {
        match &replica.instance {
            InstanceRef::StandAlone(node, _) => std::slice::from_ref(node),
            InstanceRef::Clustered(sql) => {
                self.resources[*sql].group.map_or(&[], |group| self.possible_owners_of_role(group))
            }
        }
    }

    /// Returns the node on which the SQL Server instance of a replica runs when a scenario starts.
    pub(crate) fn initial_replica_node(&self, replica: &ReplicaFacts) -> Option<usize> {
        let stated = match replica.instance {
            InstanceRef::StandAlone(..) => None,
            InstanceRef::Clustered(sql) => {
                self.resources[sql].group.and_then(|group| self.groups[group].owner)
            }
        };
        stated.or_else(|| self.possible_replica_nodes(replica).first().copied())
    }

    /// Returns the replica of an availability group that can run on a node, preferring a stand-alone one.
    pub(crate) fn replica_on_node(&self, resource: usize, node: usize) -> Option<&ReplicaFacts> {
        let candidates =
            self.replicas_of(resource).filter(|replica| self.possible_replica_nodes(replica).contains(&node));
        candidates.min_by_key(|replica| matches!(replica.instance, InstanceRef::Clustered(_)))
    }

    /// Returns the primary replica when a scenario starts: the replica on the role's owner node, or else the
    /// first.
    pub(crate) fn initial_primary(&self, resource: usize) -> Option<&ReplicaFacts> {
        let owner = self.resources[resource].group.and_then(|group| self.groups[group].owner);
        owner
            .and_then(|owner| self.replica_on_node(resource, owner))
            .or_else(|| self.replicas_of(resource).next())
    }

    /// Whether the primary of an availability group is only a default, because its role's owner was not read.
    pub(crate) fn is_primary_unknown(&self, resource: usize) -> bool {
        self.resources[resource].group.is_some_and(|role| {
            self.groups[role].owner.is_none() && self.is_unknown(EstateTableRef::Group(role), "owner-node")
        })
    }

    /// Resolves `[[replica]]`, and adds the SQL Server services that the replicas imply to their nodes.
    pub(super) fn resolve_replicas(&mut self, reader: &mut Reader<'_>) {
        let tables = std::mem::take(&mut self.document.replica);
        self.replicas.reserve(tables.len());
        for (position, written) in tables.iter().enumerate() {
            let Some(replica) = self.resolve_replica(position, written, reader) else { continue };
            if self.check_replica_is_unique(&replica, reader) {
                let sorts_before =
                    |known: &ReplicaFacts| known.availability_group <= replica.availability_group;
                self.replicas.insert(self.replicas.partition_point(sorts_before), replica);
            }
        }
        self.document.replica = tables;
        self.stall_suspended_replicas();
        // If a replica was rejected, these checks would report false errors about the remaining ones.
        if self.replicas.len() == self.document.replica.len() {
            let mut resources: Vec<usize> =
                self.replicas.iter().map(|replica| replica.availability_group).collect();
            resources.dedup();
            resources.into_iter().for_each(|resource| self.check_availability_group_role(resource, reader));
        }
    }

    /// Lets a secondary without a stated state get no data, if a database is suspended on it or on its primary.
    fn stall_suspended_replicas(&mut self) {
        let table = |replica: &ReplicaFacts| &self.document.replica[replica.document_index].value;
        let has_suspension = |replica: &ReplicaFacts| !table(replica).suspended_databases.is_empty();
        if !self.replicas.iter().any(has_suspension) {
            return;
        }

        let is_stalled = |replica: &ReplicaFacts| {
            let Some(primary) = self.initial_primary(replica.availability_group) else { return false };
            table(replica).synchronization_state.0.is_none()
                && !replica.is_sync_state_unknown
                && replica.document_index != primary.document_index
                && (has_suspension(replica) || has_suspension(primary))
        };
        for at in Vec::from_iter((0..self.replicas.len()).filter(|at| is_stalled(&self.replicas[*at]))) {
            self.replicas[at].synchronization_state = SynchronizationState::NotSynchronizing;
        }
    }

    fn resolve_replica(
        &mut self,
        position: usize,
        written: &Located<ReplicaDocument>,
        reader: &mut Reader<'_>,
    ) -> Option<ReplicaFacts> {
        let document = &written.value;
        let required = [
            (
                "availability-group",
                &document.availability_group,
                "name the resource of the availability group",
            ),
            (
                "replica-server-name",
                &document.replica_server_name,
                r"name its instance: `NODE` or `NODE\INSTANCE`",
            ),
            (
                "availability-mode",
                &document.availability_mode,
                "use SYNCHRONOUS_COMMIT or ASYNCHRONOUS_COMMIT",
            ),
            ("failover-mode", &document.failover_mode, "use AUTOMATIC or MANUAL"),
        ];
        for (key, _, help) in required.into_iter().filter(|(_, field, _)| field.0.is_none()) {
            reader.report_missing(&[key], key, written.place, format!("a replica has no `{key}`"), help);
        }
        let resource = document
            .availability_group
            .located()
            .and_then(|name| self.resolve_availability_group(name, reader));
        let name = document.replica_server_name.located();
        let instance = name.and_then(|name| self.resolve_instance(name, reader));
        let availability = parse_sql_keyword(reader, &document.availability_mode, AvailabilityMode::NAMED);
        let failover = parse_sql_keyword(reader, &document.failover_mode, FailoverMode::NAMED);
        let stated = parse_sql_keyword(reader, &document.synchronization_state, SynchronizationState::NAMED);
        let is_unread = lists_as_unknown(&document.unknown, SYNCHRONIZATION_STATE_KEY, "replica", reader);
        let is_stopped = instance.is_some_and(|one| self.is_instance_stopped(one));
        let is_cut_off = is_stopped
            || !document.missing_databases.is_empty()
            || document.unusable_databases().next().is_some();
        let stated = if is_cut_off { Some(SynchronizationState::NotSynchronizing) } else { stated };
        let modes = ReplicaModes { availability_mode: availability?, failover_mode: failover? };
        let default_state = match modes.is_synchronous() {
            true => SynchronizationState::Synchronized,
            false => SynchronizationState::Synchronizing,
        };
        let replica = ReplicaFacts {
            document_index: position,
            availability_group: resource?,
            name: name?.map(Clone::clone),
            instance: instance?,
            availability_and_failover_modes: modes,
            synchronization_state: stated.unwrap_or(default_state),
            is_sync_state_unknown: is_unread && stated.is_none(),
            service_account: self.resolve_service_account(instance?, &document.account, reader),
            missing_permissions: find_missing_permissions(document, reader),
            release: None,
            compared: super::server_objects::parse_kinds(&document.compared, reader),
            secondary_connections: parse_sql_keyword(
                reader,
                &document.allow_connections,
                SecondaryConnections::NAMED,
            )
            .unwrap_or(SecondaryConnections::No),
            primary_connections: parse_sql_keyword(
                reader,
                &document.primary_allow_connections,
                PrimaryConnections::NAMED,
            )
            .unwrap_or(PrimaryConnections::All),
            routing_list: Vec::new(),
        };
        check_replica_modes(&replica, document, reader);
        Some(replica)
    }

    /// Finds the resource of an availability group by its own name or its role's, and reports an unknown
    /// name.
    pub(super) fn resolve_availability_group(
        &self,
        name: Located<&String>,
        reader: &mut Reader<'_>,
    ) -> Option<usize> {
        let is_group = |resource: &usize| self.resources[*resource].kind == ResourceType::AvailabilityGroup;
        let of_role = || self.resources_in(self.group(name.value)?).find(is_group);
        let found = self.resource(name.value).filter(is_group).or_else(of_role);
        if found.is_none() {
            let groups =
                self.resources.iter().filter(|resource| resource.kind == ResourceType::AvailabilityGroup);
            report_unknown_name(
                reader,
                "availability group",
                name,
                groups.map(|group| group.name.value.as_str()),
            );
        }
        found
    }

    fn resolve_instance(&mut self, name: Located<&String>, reader: &mut Reader<'_>) -> Option<InstanceRef> {
        let (host, instance) = match name.value.trim().split_once('\\') {
            Some((host, instance)) => (host, Some(names::parse_instance_name(instance))),
            None => (name.value.as_str(), None),
        };
        let by_netbios_name =
            || self.nodes.iter().position(|node| names::same_computer(&node.name.value, host));
        if let Some(node) = self.node(host).or_else(by_netbios_name) {
            let service = Located::new(engine_service_name(instance.unwrap_or(DEFAULT_INSTANCE)), name.place);
            return Some(InstanceRef::StandAlone(node, self.find_or_add_service(node, service)));
        }
        let clustered = self.sql_servers.iter().find(|(_, virtual_name, its_instance)| {
            same_name(virtual_name, names::short_computer_name(host))
                && instance.is_none_or(|instance| same_name(instance, its_instance))
        });
        if clustered.is_none() {
            let nodes = self.nodes.iter().map(|node| node.name.value.as_str());
            let known = nodes.chain(self.sql_servers.iter().map(|(_, name, _)| name.as_str()));
            report_unknown_name(reader, "node or failover cluster instance", name, known);
        }
        clustered.map(|(sql, ..)| InstanceRef::Clustered(*sql))
    }

    /// Returns the index of a service on a node, and adds the service if the estate does not list it.
    fn find_or_add_service(&mut self, node: usize, name: Located<String>) -> usize {
        let places = self.service_installations.entry(folded(&name.value)).or_default();
        let at = match places.binary_search_by_key(&node, |(node, _)| *node) {
            Ok(known) => return places[known].1,
            Err(at) => at,
        };
        let position = self.nodes[node].services.len();
        places.insert(at, (node, position));
        let service = ServiceDocument { name: Field::of(name.clone()), ..ServiceDocument::default() };
        self.document.node[node].value.service.push(Located::new(service, name.place));
        self.nodes[node].services.push(ServiceFacts { name });
        position
    }

    fn resolve_service_account(
        &self,
        instance: InstanceRef,
        own: &Field<String>,
        reader: &mut Reader<'_>,
    ) -> Option<Located<String>> {
        let of_instance = match instance {
            InstanceRef::StandAlone(node, service) => {
                &self.document.node[node].value.service[service].value.account
            }
            InstanceRef::Clustered(sql) => &self.document.resource[sql].value.service_account,
        };
        if let (Some(own), Some(other)) = (own.located(), of_instance.text())
            && !same_account(own.value, other)
        {
            let message = format!("the replica runs under `{}`, but its instance under `{other}`", own.value);
            reader
                .report("SYN003", own.value, own.place, message)
                .help("state the account once, or correct one of the two");
        }
        own.located().or(of_instance.located()).map(|account| account.map(Clone::clone))
    }

    /// Whether no earlier replica of the same availability group uses this instance or node (`ag:AG-01`).
    /// Reports a conflict.
    fn check_replica_is_unique(&mut self, replica: &ReplicaFacts, reader: &mut Reader<'_>) -> bool {
        let collides = |known: &&ReplicaFacts| match (known.instance, replica.instance) {
            (InstanceRef::StandAlone(one, _), InstanceRef::StandAlone(other, _)) => one == other,
            (one, other) => one == other,
        };
        let Some(first) = self.replicas_of(replica.availability_group).find(collides) else { return true };
        let Located { value: name, place } = replica.name.clone();
        if first.instance == replica.instance {
            let first = Some(first.name.place);
            self.name_problems.push(NameProblem { kind: "replica", name, place, first });
        } else {
            let message = format!("the replicas `{}` and `{name}` are on the same node", first.name.value);
            reader
                .report("SYN003", name, place, message)
                .help("each replica of a group needs a node of its own");
        }
        false
    }

    /// Checks that a role has only one availability group, and that its owner node has a replica.
    fn check_availability_group_role(&self, resource: usize, reader: &mut Reader<'_>) {
        let Some(group) = self.resources[resource].group else { return };
        let (role, name) = (&self.groups[group], &self.resources[resource].name);
        if self.availability_group_in_role(group) != Some(resource) {
            let message = format!("the role `{}` has more than one availability group", role.name.value);
            reader.report("SYN003", &name.value, name.place, message).help("give each one a role of its own");
        }
        let is_offline = self.document.resource[resource].value.state.text() == Some("Offline");
        let Some(owner) = role.owner.filter(|_| !is_offline) else { return };
        let (node, replica) = (&self.nodes[owner].name.value, self.replica_on_node(resource, owner));
        let message = match replica.map(|replica| (replica, replica.instance)) {
            None => format!("`{}` is online on {node}, which has no replica of it", name.value),
            Some((replica, InstanceRef::Clustered(_)))
                if self.initial_replica_node(replica) != Some(owner) =>
            {
                format!(
                    "`{}` is online on {node}, but its instance `{}` is not",
                    name.value, replica.name.value
                )
            }
            Some(_) => return,
        };
        let place = self.document.group[group].value.owner_node.place().unwrap_or(name.place);
        reader
            .report("SYN003", &name.value, place, message)
            .help("list the primary replica too, and set `owner-node` to its node");
    }
}

/// Reads the `unknown` list of a table in which `only` one key can be unknown, and reports any other.
pub(super) fn lists_as_unknown(
    unknown: &[Located<String>],
    only: &str,
    table: &str,
    reader: &mut Reader<'_>,
) -> bool {
    for key in unknown.iter().filter(|key| !same_word(&key.value, only)) {
        let message = format!("`{}` of a {table} cannot be unknown", key.value);
        reader.report("SYN003", &key.value, key.place, message).help(format!("only `{only}` can"));
    }
    !unknown.is_empty()
}

fn find_missing_permissions(
    document: &ReplicaDocument,
    reader: &mut Reader<'_>,
) -> Option<Vec<SystemPermission>> {
    let is_checked =
        document.checked.iter().any(|word| same_name(&word.value, ReplicaCheck::Permissions.name()));
    let written = match document.granted_to_system.value() {
        Some(written) => written.iter(),
        None if document.system_login.value().is_some() => [].iter(),
        None => return is_checked.then(Vec::new),
    };
    let granted: Vec<SystemPermission> = written
        .filter_map(|one| parse_sql_keyword(reader, &Field::of(one.clone()), SystemPermission::NAMED))
        .collect();
    Some(SystemPermission::NAMED.iter().map(|(_, one)| *one).filter(|one| !granted.contains(one)).collect())
}

/// Reports a replica's combination of availability mode, failover mode and instance if SQL Server does not
/// accept it (`ag:AG-04`, `AG-91`).
fn check_replica_modes(replica: &ReplicaFacts, document: &ReplicaDocument, reader: &mut Reader<'_>) {
    let (what, help) = match replica.instance {
        _ if !replica.availability_and_failover_modes.is_valid() => {
            ("asynchronous", "use MANUAL, or SYNCHRONOUS_COMMIT")
        }
        InstanceRef::Clustered(_) if replica.availability_and_failover_modes.is_automatic() => {
            ("a failover cluster instance", "use MANUAL")
        }
        _ => return,
    };
    let name = &replica.name;
    let message = format!("the replica `{}` is {what}, so it cannot have automatic failover", name.value);
    reader
        .report("SYN003", &name.value, document.failover_mode.place().unwrap_or(name.place), message)
        .help(help);
}
