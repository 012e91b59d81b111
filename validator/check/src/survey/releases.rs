//! The releases that single nodes and replicas state, in the middle of an upgrade.

use callboard_sim::model::version::{SSIS_RELEASE_NAMES, SqlVersion, WindowsVersion};

use super::Survey;
use super::replicas::{InstanceRef, ReplicaFacts};
use crate::reader::Reader;
use crate::reader::names::parse_keyword_field;
use crate::syntax::field::Field;
use crate::words::releases::parse_sql_release;

pub(super) fn parse_windows_field(reader: &mut Reader<'_>, field: &Field<String>) -> Option<WindowsVersion> {
    parse_keyword_field(reader, field, WindowsVersion::named, &WindowsVersion::ALL.map(|(_, name)| name))
}

pub(super) fn parse_sql_field(reader: &mut Reader<'_>, field: &Field<String>) -> Option<SqlVersion> {
    parse_keyword_field(reader, field, SqlVersion::named, &SSIS_RELEASE_NAMES.map(|row| row.name))
}

impl Survey {
    /// Returns the release of a replica's instance, on the node where it runs when a scenario starts.
    pub(crate) fn replica_release(&self, replica: &ReplicaFacts) -> Option<SqlVersion> {
        let of_node = || self.nodes[self.initial_replica_node(replica)?].sql_server;
        replica.release.or_else(of_node).or(self.sql)
    }

    /// Gives each node its release of Windows. The cluster works at the level of its oldest node.
    pub(super) fn resolve_node_releases(&mut self, reader: &mut Reader<'_>) {
        let Some(default) = self.windows else { return };
        let level =
            self.nodes.iter_mut().map(|node| *node.windows.get_or_insert(default)).fold(default, Ord::min);
        self.windows = Some(level);
        for (node, document) in self.nodes.iter().zip(&self.document.node) {
            let Some(own) = node.windows.filter(|own| !level.admits(*own)) else { continue };
            let message = format!(
                "{} runs Windows Server {own}, so it cannot be in a cluster of Windows Server {level}",
                node.name.value
            );
            let help = match level.rolls_to() {
                Some(next) => format!("a node can be one release newer than its cluster: {next}"),
                None => "before 2012 R2, all nodes have the same release".to_owned(),
            };
            let place = document.value.windows_server.place().unwrap_or(node.name.place);
            reader.report("SYN003", &node.name.value, place, message).help(help);
        }
    }

    /// Gives the release that one replica states to all replicas of the same instance.
    pub(super) fn resolve_replica_releases(&mut self, reader: &mut Reader<'_>) {
        let mut known: Vec<(InstanceRef, SqlVersion)> = Vec::new();
        for replica in &self.replicas {
            let field = &self.document.replica[replica.document_index].value.sql_server;
            let Some((release, place)) = parse_sql_field(reader, field).zip(field.place()) else { continue };
            let name = &replica.name.value;
            let (message, help) = match known.iter().find(|(instance, _)| *instance == replica.instance) {
                _ if matches!(replica.instance, InstanceRef::Clustered(_)) => (
                    format!("`{name}` is a failover cluster instance, which has a release on each node"),
                    "state `sql-server` on its nodes",
                ),
                Some((_, other)) if *other != release => (
                    format!("`{name}` runs SQL Server {release} here, but {other} in another group"),
                    "state the release once, or correct one of the two",
                ),
                Some(_) => continue,
                None => {
                    known.push((replica.instance, release));
                    continue;
                }
            };
            reader.report("SYN003", name, place, message).help(help);
        }
        for replica in &mut self.replicas {
            let stated = known.iter().find(|(instance, _)| *instance == replica.instance);
            replica.release = stated.map(|(_, release)| *release);
        }
        self.follow_mixed_builds();
    }

    /// Takes the release of an instance from its build, if the builds of a group belong to different releases.
    /// Otherwise an upgrade may have outdated the build, so only one that is newer than the default counts.
    fn follow_mixed_builds(&mut self) {
        let mut shown: Vec<(InstanceRef, SqlVersion, Vec<usize>)> = Vec::new();
        for group in self.replicas.chunk_by(|one, next| one.availability_group == next.availability_group) {
            for replica in group {
                let stated = self.replica_release(replica);
                let Some(build) = self.release_of_build(replica).filter(|build| Some(*build) != stated)
                else {
                    continue;
                };
                let is_newer = replica.release.is_none() && Some(build) > stated;
                let is_mixed = group.iter().any(|other| {
                    let by_default = || self.replica_release(other).filter(|_| is_newer);
                    self.release_of_build(other).or_else(by_default).is_some_and(|other| other != build)
                });
                if is_mixed && shown.iter().all(|(instance, ..)| *instance != replica.instance) {
                    shown.push((replica.instance, build, self.possible_replica_nodes(replica).to_vec()));
                }
            }
        }

        for (instance, release, nodes) in shown {
            if let InstanceRef::Clustered(_) = instance {
                nodes.into_iter().for_each(|node| self.nodes[node].sql_server = Some(release));
            } else {
                let replicas = self.replicas.iter_mut().filter(|replica| replica.instance == instance);
                replicas.for_each(|replica| replica.release = Some(release));
            }
        }
    }

    fn release_of_build(&self, replica: &ReplicaFacts) -> Option<SqlVersion> {
        let own = self.document.replica[replica.document_index].value.product_version.text();
        parse_sql_release(own.or_else(|| self.engine_of(replica)?.product_version.text())?)
    }
}
