//! The tables and keys that name replicas: server objects, direct clients and routing lists.

use callboard_sim::model::server_object::{Cost, Difference, KINDS, ServerObjectKind};

use super::replicas::{ReplicaFacts, lists_as_unknown, parse_sql_keyword};
use super::{Survey, folded, same_name};
use crate::document::replica::{DirectClientDocument, ServerObjectDocument};
use crate::document::values::Flag;
use crate::reader::Reader;
use crate::reader::names::report_unknown_name;
use crate::source::{Located, Place};
use crate::syntax::field::Field;

/// A `[[server-object]]` with its names resolved.
#[derive(Debug, Clone)]
pub struct ServerObjectFacts {
    pub document_index: usize,
    /// The resource index of the availability group.
    pub availability_group: usize,
    pub(crate) kind: ServerObjectKind,
    pub(crate) name: Located<String>,
    pub(crate) is_needed: bool,
    pub(crate) is_need_unknown: bool,
    /// The worst difference of each replica, by its position in the group.
    pub(crate) differences: Vec<(usize, Difference)>,
}

impl ServerObjectFacts {
    /// Iterates over the differences that have this cost.
    pub(crate) fn differences_costing(&self, cost: Cost) -> impl Iterator<Item = (usize, Difference)> {
        let all = self.differences.iter().copied();
        all.filter(move |(_, difference)| difference.cost(self.kind, self.is_needed) == cost)
    }
}

/// A `[[direct-client]]` with its names resolved.
#[derive(Debug, Clone)]
pub struct DirectClientFacts {
    pub document_index: usize,
    /// The resource index of the availability group.
    pub availability_group: usize,
    pub(crate) host: Located<String>,
    /// The position of the replica in the group.
    pub(crate) connects_to: usize,
}

fn parse_kind(written: &Field<String>, reader: &mut Reader<'_>) -> Option<ServerObjectKind> {
    parse_sql_keyword(reader, written, &KINDS.map(|info| (info.name, info.kind)))
}

pub(super) fn parse_kinds(written: &[Located<String>], reader: &mut Reader<'_>) -> Vec<ServerObjectKind> {
    let kinds: Vec<_> =
        written.iter().filter_map(|one| parse_kind(&Field::of(one.clone()), reader)).collect();
    ServerObjectKind::all().filter(|kind| kinds.contains(kind)).collect()
}

fn require_keys(table: &str, place: Place, keys: &[(&str, &Field<String>)], reader: &mut Reader<'_>) {
    for (key, _) in keys.iter().filter(|(_, field)| field.0.is_none()) {
        reader.report_missing(&[*key], key, place, format!("a {table} has no `{key}`"), "add it");
    }
}

impl Survey {
    /// Returns a replica by its position in its group.
    pub(crate) fn replica_at(&self, group: usize, position: usize) -> &ReplicaFacts {
        self.replicas_of(group).nth(position).expect("the position was found among these replicas")
    }

    /// Returns whether an availability group has logins and jobs of its own.
    pub(crate) fn is_contained(&self, group: usize) -> bool {
        self.document.resource[group].value.contained.value() == Some(&Flag(true))
    }

    /// Returns the objects that differ between the replicas of a group, except those that move with it.
    pub(crate) fn server_objects_of(&self, group: usize) -> impl Iterator<Item = &ServerObjectFacts> + Clone {
        let first = self.server_objects.partition_point(|object| object.availability_group < group);
        let is_contained = self.is_contained(group);
        let own = self.server_objects[first..].iter().take_while(move |one| one.availability_group == group);
        own.filter(move |object| !(is_contained && object.kind.info().is_contained))
    }

    /// Iterates over the names of the jobs that differ on the replica at a position of its group.
    pub(crate) fn jobs_differing_on(
        &self,
        group: usize,
        position: usize,
    ) -> impl Iterator<Item = (&str, Difference)> {
        let jobs = self.server_objects_of(group).filter(|object| object.kind == ServerObjectKind::Job);
        jobs.filter_map(move |job| {
            let (_, difference) = job.differences.iter().find(|(on, _)| *on == position)?;
            Some((job.name.value.as_str(), *difference))
        })
    }

    /// Returns the clients that bypass the listener of a group.
    pub(crate) fn direct_clients_of(&self, group: usize) -> impl Iterator<Item = &DirectClientFacts> {
        let first = self.direct_clients.partition_point(|client| client.availability_group < group);
        self.direct_clients[first..].iter().take_while(move |client| client.availability_group == group)
    }

    /// Resolves all that names a replica.
    pub(super) fn resolve_replica_references(&mut self, reader: &mut Reader<'_>) {
        // A reference to a replica that was rejected would get a false error.
        if self.replicas.len() < self.document.replica.len() {
            return;
        }
        for index in 0..self.replicas.len() {
            self.replicas[index].routing_list = self.resolve_routing_list(&self.replicas[index], reader);
        }
        let objects = self.document.server_object.iter().enumerate();
        let mut objects: Vec<_> =
            objects.filter_map(|(index, table)| self.resolve_server_object(index, table, reader)).collect();
        objects.sort_by_cached_key(|one| (one.availability_group, one.kind, folded(&one.name.value)));
        let clients = self.document.direct_client.iter().enumerate();
        let mut clients: Vec<_> =
            clients.filter_map(|(index, table)| self.resolve_direct_client(index, table, reader)).collect();
        clients.sort_by_cached_key(|one| (one.availability_group, folded(&one.host.value)));
        self.server_objects = objects;
        self.direct_clients = clients;
    }

    fn resolve_replica_name(
        &self,
        group: usize,
        name: Located<&String>,
        reader: &mut Reader<'_>,
    ) -> Option<usize> {
        let names = self.replicas_of(group).map(|replica| replica.name.value.as_str());
        let position = names.clone().position(|known| same_name(known, name.value));
        if position.is_none() {
            report_unknown_name(reader, "replica of this group", name, names);
        }
        position
    }

    /// Returns true for an instance on a node that has no replica of the group. What `import` noted about it
    /// stays behind when a user removes the replica from a copy of the estate.
    fn is_former_replica(&self, group: usize, name: &str) -> bool {
        let host = |server: &str| server.split('\\').next().unwrap_or_default().to_owned();
        self.nodes.iter().any(|node| same_name(&node.name.value, &host(name)))
            && !self.replicas_of(group).any(|replica| same_name(&host(&replica.name.value), &host(name)))
    }

    fn resolve_routing_list(&self, replica: &ReplicaFacts, reader: &mut Reader<'_>) -> Vec<Vec<usize>> {
        let written = &self.document.replica[replica.document_index].value.read_only_routing_list;
        let mut list: Vec<Vec<usize>> = Vec::new();
        for item in written.value().into_iter().flatten() {
            let mut balanced = Vec::new();
            for name in item.value.0.iter().map(|name| Located::new(name, item.place)) {
                let Some(position) = self.resolve_replica_name(replica.availability_group, name, reader)
                else {
                    continue;
                };
                if list.iter().flatten().chain(&balanced).any(|known| *known == position) {
                    let message = format!("the routing list names `{}` twice", name.value);
                    reader
                        .report("SYN003", name.value, name.place, message)
                        .help("SQL Server refuses that (19402)");
                } else {
                    balanced.push(position);
                }
            }
            if !balanced.is_empty() {
                list.push(balanced);
            }
        }
        list
    }

    fn resolve_server_object(
        &self,
        document_index: usize,
        table: &Located<ServerObjectDocument>,
        reader: &mut Reader<'_>,
    ) -> Option<ServerObjectFacts> {
        let object = &table.value;
        let required = [
            ("kind", &object.kind),
            ("name", &object.name),
            ("availability-group", &object.availability_group),
        ];
        require_keys("server object", table.place, &required, reader);
        let kind = parse_kind(&object.kind, reader)?;
        let group = self.resolve_availability_group(object.availability_group.located()?, reader)?;
        if let Some(replica) = object.disabled_on.first()
            && !kind.info().can_be_disabled
        {
            let message = format!("a {} cannot be disabled", kind.info().noun);
            reader.report("SYN003", &replica.value, replica.place, message).help("use `missing-on`");
        }
        let mut differences: Vec<(usize, Difference)> = Vec::new();
        let lists = [&object.missing_on, &object.differs_on, &object.disabled_on];
        for (difference, names) in Difference::ALL.into_iter().zip(lists) {
            let current = names.iter().filter(|name| !self.is_former_replica(group, &name.value));
            for replica in current.filter_map(|name| self.resolve_replica_name(group, name.as_ref(), reader))
            {
                if differences.iter().all(|(known, _)| *known != replica) {
                    differences.push((replica, difference));
                }
            }
        }
        differences.sort_unstable();
        // The group does without an object that is in order on no replica.
        let works_somewhere = differences.len() < self.replicas_of(group).count();
        let is_need_unknown = lists_as_unknown(&object.unknown, "needed", "server object", reader)
            && object.needed.value().is_none();
        Some(ServerObjectFacts {
            document_index,
            availability_group: group,
            kind,
            name: object.name.located()?.map(Clone::clone),
            is_needed: works_somewhere && !is_need_unknown && object.needed.value() != Some(&Flag(false)),
            is_need_unknown: works_somewhere && is_need_unknown,
            differences,
        })
    }

    fn resolve_direct_client(
        &self,
        document_index: usize,
        table: &Located<DirectClientDocument>,
        reader: &mut Reader<'_>,
    ) -> Option<DirectClientFacts> {
        let client = &table.value;
        let required = [
            ("availability-group", &client.availability_group),
            ("host", &client.host),
            ("connects-to", &client.connects_to),
        ];
        require_keys("direct client", table.place, &required, reader);
        let group = self.resolve_availability_group(client.availability_group.located()?, reader)?;
        Some(DirectClientFacts {
            document_index,
            availability_group: group,
            connects_to: self.resolve_replica_name(group, client.connects_to.located()?, reader)?,
            host: client.host.located()?.map(Clone::clone),
        })
    }
}
