//! The releases that nodes and instances run, and which releases go together.

use super::availability_group::ReplicaInstance;
use super::estate::Estate;
use super::ids::{NodeId, ReplicaId};
use super::service::ServiceKind;
use super::version::{SqlVersion, WindowsVersion};

impl WindowsVersion {
    /// Returns the only newer release whose nodes can join a cluster of this one. Before 2012 R2 there is
    /// none.
    pub fn rolls_to(self) -> Option<WindowsVersion> {
        let next = Self::ALL.get(self as usize + 1).map(|(release, _)| *release);
        next.filter(|_| self >= WindowsVersion::Ws2012R2)
    }

    /// Returns whether a node with the release `node` can be a member of a cluster at this functional level.
    pub fn admits(self, node: WindowsVersion) -> bool {
        node == self || Some(node) == self.rolls_to()
    }

    /// Returns the oldest and the newest release of SQL Server that Microsoft supports on this release
    /// (learn.microsoft.com/troubleshoot/sql/database-engine/install/windows/use-sql-server-in-windows).
    pub fn supported_sql_releases(self) -> (SqlVersion, SqlVersion) {
        use {SqlVersion::*, WindowsVersion::*};
        match self {
            Ws2008 | Ws2008R2 => (Sql2005, Sql2014),
            Ws2012 | Ws2012R2 => (Sql2008, Sql2017),
            Ws2016 => (Sql2012, Sql2022),
            Ws2019 => (Sql2012, Sql2025),
            Ws2022 => (Sql2017, Sql2025),
            Ws2025 => (Sql2019, Sql2025),
        }
    }

    /// Returns whether Microsoft supports a release of SQL Server on this release.
    pub fn supports(self, sql: SqlVersion) -> bool {
        let (oldest, newest) = self.supported_sql_releases();
        (oldest..=newest).contains(&sql)
    }
}

impl SqlVersion {
    /// Returns the oldest release that the Setup of this one upgrades.
    pub fn upgrades_from(self) -> SqlVersion {
        use SqlVersion::*;
        match self {
            Sql2005 | Sql2008 | Sql2008R2 | Sql2012 | Sql2014 => Sql2005,
            Sql2016 | Sql2017 => Sql2008,
            Sql2019 | Sql2022 => Sql2012,
            Sql2025 => Sql2014,
        }
    }
}

impl Estate {
    /// Returns the release of SQL Server on a node. The instance of a replica can have another.
    pub fn sql_release_on(&self, node: NodeId) -> Option<SqlVersion> {
        self.cluster.nodes[node].sql_server.or(self.sql_server)
    }

    /// Returns the release of the instance with this name on a node.
    pub fn instance_release(&self, node: NodeId, name: &str) -> Option<SqlVersion> {
        let mut replicas = self.replicas.ids().filter(|replica| {
            self.stand_alone_instance(*replica)
                .is_some_and(|(host, instance)| host == node && instance.eq_ignore_ascii_case(name))
        });
        replicas.find_map(|replica| self.replicas[replica].release).or(self.sql_release_on(node))
    }

    /// Returns the node and the name of a replica's instance; `None` for a failover cluster instance.
    pub fn stand_alone_instance(&self, replica: ReplicaId) -> Option<(NodeId, &str)> {
        let ReplicaInstance::StandAlone(service) = self.replicas[replica].instance else { return None };
        let ServiceKind::SqlServer { instance } = &self.services[service].kind else { return None };
        Some((self.services[service].node, instance))
    }
}
