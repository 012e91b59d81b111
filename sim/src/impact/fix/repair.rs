//! The repairs of faults that are states or missing permissions, and so no setting of the cluster. Each needs no
//! secret and destroys nothing. All but a resume belong to a node or an instance, and count for all of its groups.

use std::collections::BTreeSet;
use std::fmt;

use crate::impact::cause::same_name;
use crate::model::availability_group::SystemPermission;
use crate::model::estate::Estate;
use crate::model::flaw::{Flaw, FlawKind};
use crate::model::ids::{ReplicaId, ResourceId};
use crate::model::replica_health::{LoginFault, SuspendCause};
use crate::model::server_object::{Difference, ServerObjectKind};
use crate::model::service::NetworkIdentity;

/// One repair, with what its rollback needs. A `server` is an instance, by its `replica_server_name`.
///
/// It has names instead of ids, because a plan stores it.
#[derive(Debug, Clone, PartialEq)]
pub enum Repair {
    /// Creates a tempdb folder.
    CreateFolder {
        node: String,
        service: String,
        path: String,
    },
    /// Gives a service full control of such a folder.
    GrantFolder {
        node: String,
        service: String,
        path: String,
    },
    StartService {
        node: String,
        service: String,
    },
    EnableLogin {
        server: String,
        login: String,
    },
    /// Gives SYSTEM its permissions, and first an enabled login.
    GrantSystem {
        server: String,
        missing: Vec<SystemPermission>,
        login: Option<LoginFault>,
    },
    /// Lets the replicas `partners`, which run as `login`, connect to an endpoint.
    GrantConnect {
        server: String,
        login: String,
        partners: Vec<String>,
    },
    StartEndpoint {
        server: String,
    },
    ResumeDatabases {
        group: String,
        server: String,
        databases: Vec<String>,
    },
    ResumeNode {
        node: String,
    },
}

impl Repair {
    /// Lists all that the running nodes of an estate could get. Nodes come last, so that they take no role before they
    /// can run it.
    pub fn all(estate: &Estate) -> Vec<Repair> {
        let mut all = Vec::new();
        for (id, resource) in estate.resources.pairs() {
            all.extend(resource.flaws.iter().filter_map(|flaw| Repair::of_flaw(estate, id, flaw)));
        }
        for id in estate.replicas.ids() {
            all.extend(Repair::of_logins(estate, id));
            let lacks_permissions = estate.replicas[id].missing_permissions.iter().any(|all| !all.is_empty());
            all.extend(lacks_permissions.then(|| Repair::of_system(estate, id)));
        }
        for group in &estate.availability_groups {
            let replicas = [&group.initial_primary].into_iter().chain(&group.replicas);
            all.extend(replicas.filter_map(|id| Repair::of_suspension(estate, *id)));
        }
        let paused = estate.cluster.nodes.iter().filter(|node| node.starts_paused);
        all.extend(paused.map(|node| Repair::ResumeNode { node: node.name.clone() }));
        let mut seen = BTreeSet::new();
        all.retain(|repair| seen.insert(repair.identity()) && repair.is_reachable(estate));
        all
    }

    /// Returns the repair of a flaw, if its kind has one.
    pub fn of_flaw(estate: &Estate, resource: ResourceId, flaw: &Flaw) -> Option<Repair> {
        let node = estate.cluster.nodes[flaw.node].name.clone();
        let subject = flaw.subject.clone();
        if let Some([server, partner]) = refused_connection(estate, resource, flaw) {
            Repair::of_connection(estate, server, partner)
        } else if flaw.kind == FlawKind::TempdbFolderMissing {
            Some(Repair::CreateFolder { node, service: flaw.service.clone()?, path: subject })
        } else if flaw.kind == FlawKind::AgentStopped {
            Some(Repair::StartService { node, service: subject })
        } else {
            (flaw.kind == FlawKind::EndpointStopped).then_some(Repair::StartEndpoint { server: subject })
        }
    }

    /// Returns the grant of what SYSTEM lacks on a replica; of all that it needs, if that was not read.
    pub(crate) fn of_system(estate: &Estate, replica: ReplicaId) -> Repair {
        let replica = &estate.replicas[replica];
        let all = || SystemPermission::NAMED.iter().map(|(_, permission)| *permission).collect();
        Repair::GrantSystem {
            server: replica.server_name.clone(),
            missing: replica.missing_permissions.clone().filter(|read| !read.is_empty()).unwrap_or_else(all),
            login: replica.system_login_fault(),
        }
    }

    /// Returns the resume of the databases of a replica, if a person has suspended them.
    pub fn of_suspension(estate: &Estate, replica: ReplicaId) -> Option<Repair> {
        let replica = &estate.replicas[replica];
        if replica.health.suspend_cause() != SuspendCause::User {
            return None;
        }
        let databases = if replica.suspended_databases.is_empty() {
            estate.availability_group(replica.availability_group)?.databases.clone()?
        } else {
            replica.suspended_databases.clone()
        };
        let group = estate.resources[replica.availability_group].name.clone();
        Some(Repair::ResumeDatabases { group, server: replica.server_name.clone(), databases })
    }

    fn of_logins(estate: &Estate, id: ReplicaId) -> Vec<Repair> {
        let replica = &estate.replicas[id];
        let group = estate.availability_group(replica.availability_group);
        group
            .into_iter()
            .flat_map(|group| group.server_objects.iter())
            .filter(|one| {
                one.kind == ServerObjectKind::Login && one.difference_on(id) == Some(Difference::Disabled)
            })
            .map(|one| Repair::EnableLogin { server: replica.server_name.clone(), login: one.name.clone() })
            .collect()
    }

    fn of_connection(estate: &Estate, server: &str, partner: &str) -> Option<Repair> {
        let login = domain_account(estate, partner)?;
        let runs_as_login =
            |name: &&str| domain_account(estate, name).is_some_and(|own| same_name(own, login));
        let instances = BTreeSet::from_iter(estate.replicas.iter().map(|one| one.server_name.as_str()));
        let partners = instances.into_iter().filter(|name| !same_name(name, server)).filter(runs_as_login);
        Some(Repair::GrantConnect {
            server: server.to_owned(),
            login: login.to_owned(),
            partners: partners.map(str::to_owned).collect(),
        })
    }

    /// Returns the repair that completes this one, if it takes two commands.
    pub fn sequel(&self) -> Option<Repair> {
        let Repair::CreateFolder { node, service, path } = self.clone() else { return None };
        Some(Repair::GrantFolder { node, service, path })
    }

    /// Returns the node or instance on which it is made.
    pub fn place(&self) -> &str {
        match self {
            Self::CreateFolder { node, .. }
            | Self::GrantFolder { node, .. }
            | Self::StartService { node, .. }
            | Self::ResumeNode { node } => node,
            Self::EnableLogin { server, .. }
            | Self::GrantSystem { server, .. }
            | Self::GrantConnect { server, .. }
            | Self::StartEndpoint { server }
            | Self::ResumeDatabases { server, .. } => server,
        }
    }

    /// Returns whether it is made with T-SQL.
    pub fn is_in_sql_server(&self) -> bool {
        !matches!(
            self,
            Self::CreateFolder { .. }
                | Self::GrantFolder { .. }
                | Self::StartService { .. }
                | Self::ResumeNode { .. }
        )
    }

    /// Returns whether the node that it is made on runs, and for T-SQL the instance too.
    pub fn is_reachable(&self, estate: &Estate) -> bool {
        if self.is_in_sql_server() {
            estate.replicas.pairs().any(|(id, one)| {
                same_name(&one.server_name, self.place())
                    && has_running_node(estate, id)
                    && !one.health.is_instance_stopped
            })
        } else {
            estate.cluster.nodes.iter().any(|node| node.starts_up && same_name(&node.name, self.place()))
        }
    }

    /// Returns the key by which a stored plan knows it, which never changes.
    pub fn identity(&self) -> String {
        let subject = match self {
            Self::CreateFolder { path, .. } => format!("folder {path}"),
            Self::GrantFolder { service, path, .. } => format!("rights of {service} in {path}"),
            Self::StartService { service, .. } => format!("service {service}"),
            Self::EnableLogin { login, .. } => format!("login {login}"),
            Self::GrantSystem { .. } => "permissions of system".to_owned(),
            Self::GrantConnect { login, .. } => format!("connect of {login}"),
            Self::StartEndpoint { .. } => "endpoint".to_owned(),
            Self::ResumeDatabases { group, .. } => format!("data movement of {group}"),
            Self::ResumeNode { .. } => "pause".to_owned(),
        };
        format!("repair of {subject} on {}", self.place()).to_lowercase()
    }
}

impl fmt::Display for Repair {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::CreateFolder { node, path, .. } => write!(f, "Folder {path} on {node}"),
            Self::GrantFolder { node, service, path } => write!(f, "Access of {service} to {path} on {node}"),
            Self::StartService { node, service } => write!(f, "Service {service} on {node}"),
            Self::EnableLogin { server, login } => write!(f, "Enabling of the login {login} on {server}"),
            Self::GrantSystem { server, .. } => write!(f, "Grant to SYSTEM on {server}"),
            Self::GrantConnect { server, login, .. } => write!(f, "Grant of CONNECT to {login} on {server}"),
            Self::StartEndpoint { server } => write!(f, "Start of the endpoint of {server}"),
            Self::ResumeDatabases { group, server, .. } => write!(f, "Data movement of {group} on {server}"),
            Self::ResumeNode { node } => write!(f, "Node {node}"),
        }
    }
}

pub fn has_running_node(estate: &Estate, replica: ReplicaId) -> bool {
    estate.replica_nodes(replica).iter().any(|node| estate.cluster.nodes[node].starts_up)
}

/// Returns the instance whose endpoint refuses, and the one that it refuses, if that is the flaw.
fn refused_connection<'a>(estate: &'a Estate, resource: ResourceId, flaw: &'a Flaw) -> Option<[&'a str; 2]> {
    let own = estate.replica_able_to_run_on(estate.availability_group(resource)?, flaw.node)?;
    let own = estate.replicas[own].server_name.as_str();
    let other = flaw.subject.as_str();
    if flaw.kind == FlawKind::PartnerLacksConnect {
        Some([own, other])
    } else {
        (flaw.kind == FlawKind::ConnectMissing).then_some([other, own])
    }
}

/// Returns the service account of an instance, if the estate has it in the form that a login needs.
fn domain_account<'a>(estate: &'a Estate, server: &str) -> Option<&'a str> {
    let mut replicas = estate.replicas.iter().filter(|one| same_name(&one.server_name, server));
    let account = replicas.find_map(|one| one.account.as_deref())?;
    let (domain, _) = account.split_once('\\')?;
    (!domain.contains('.') && NetworkIdentity::of(account) != NetworkIdentity::Machine).then_some(account)
}
