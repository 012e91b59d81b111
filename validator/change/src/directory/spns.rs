//! Finds the instance that answers for an SPN in one state of a cluster, and splits SPNs off a task.

use callboard_check::document::keys::Key;
use callboard_check::words::accounts::Account;
use callboard_check::words::names::{DEFAULT_INSTANCE, same_name};
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::{NetworkIdentity, engine_service_name, instance_of_engine_service};

use super::{DirectoryOperation, DirectoryTask, name_of, set_items};
use crate::object::{list_as_strings, list_items, text_or_empty};
use crate::{ClusterDescription, LiveCluster};

/// The SQL Server, or the other services, to which an SPN leads.
#[derive(Debug, Clone, PartialEq)]
pub struct SpnServer {
    /// Its account. No export has the port of a named instance, so for a port this lists each instance of the node.
    pub accounts: Vec<String>,
    /// For a listener, the accounts of all replicas.
    pub replica_accounts: Vec<String>,
    /// False for a port that the listener does not have, and for a clustered instance that is offline.
    pub is_in_use: bool,
}

impl SpnServer {
    /// Counts the instances that can decrypt the tickets of an account.
    pub fn count_running_as(&self, account: &str) -> usize {
        self.accounts.iter().filter(|own| same_name(own, Account::of(account).name)).count()
    }

    /// Returns whether Windows logons fail while this account has the SPN.
    pub fn refuses_tickets_of(&self, account: &str) -> bool {
        self.is_in_use && self.count_running_as(account) == 0
    }
}

fn parse_sql_spn(spn: &str) -> Option<SpnParts<'_>> {
    SpnParts::parse(spn).filter(|parts| same_name(parts.class, "MSSQLSvc"))
}

fn port_of(spn: SpnParts<'_>) -> Option<u16> {
    spn.port_or_instance?.parse().ok()
}

fn runs_service(kind: &ResourceKind, service: &str) -> bool {
    matches!(kind, ResourceKind::GenericService { service_name, .. } if same_name(service_name, service))
}

#[doc(hidden)]
impl ClusterDescription {
    /// Iterates over the SPNs of SQL Server, each with the account that has it.
    pub fn sql_spns(&self) -> impl Iterator<Item = (&str, &str)> {
        let accounts = list_items(&self.value("", Key::Directory)[Key::Accounts]).iter();
        let spns = accounts.flat_map(|account| {
            list_items(&account[Key::ServicePrincipalName])
                .iter()
                .map(move |spn| (text_or_empty(spn), name_of(account)))
        });
        spns.filter(|(spn, _)| parse_sql_spn(spn).is_some())
    }
}

#[doc(hidden)]
impl LiveCluster {
    /// Returns `None` if no SQL Server of the cluster has the name in the SPN, or if its account is not stated.
    pub fn server_of_spn(&self, spn: &str) -> Option<SpnServer> {
        let spn =
            parse_sql_spn(spn).filter(|spn| spn.is_in_domain(self.estate().domain.dns_name.as_deref()))?;
        self.stand_alone_server(spn)
            .or_else(|| self.clustered_server(spn))
            .or_else(|| self.listener_server(spn))
    }

    /// Returns all services of the node, or of the role, that has the name in an SPN of any class.
    pub fn services_of_spn(&self, spn: &str) -> Option<SpnServer> {
        let spn = SpnParts::parse(spn)?;
        let host = spn.short_host();
        let described = self.description();
        let role = described.dns_names().find(|(_, name)| same_name(name, host)).map(|(role, _)| role);

        let estate = self.estate();
        let node = role.map_or(Some(host), |role| self.owner(role))?;
        let mut services =
            Vec::from_iter(estate.services_on(self.node(node).ok()?).map(|id| &estate.services[id].name));
        if let Some(role) = role {
            let resources = &estate.groups[self.role(role).ok()?].resources;
            services.retain(|service| {
                resources.iter().any(|id| runs_service(&estate.resources[*id].kind, service))
            });
        }

        let stated = services
            .iter()
            .filter_map(|service| self.installed_service_table(node, service)[Key::ServiceAccount].as_str());
        let mut accounts = Vec::from_iter(stated.map(|account| NetworkIdentity::of(account).on(host)));
        let sql = self.clustered_server(spn).or_else(|| self.listener_server(spn));
        accounts.extend(sql.into_iter().flat_map(|server| server.accounts));
        Some(SpnServer { accounts, replica_accounts: Vec::new(), is_in_use: true })
    }

    fn stand_alone_server(&self, spn: SpnParts<'_>) -> Option<SpnServer> {
        let estate = self.estate();
        let host = spn.short_host();
        let node = self.node(host).ok()?;
        let mut instances = Vec::from_iter(
            estate.services_on(node).filter_map(|id| instance_of_engine_service(&estate.services[id].name)),
        );

        let has_default = instances.iter().any(|instance| same_name(instance, DEFAULT_INSTANCE));
        instances.retain(|instance| match port_of(spn) {
            Some(port) => port != 1433 || !has_default || same_name(instance, DEFAULT_INSTANCE),
            None => same_name(instance, spn.port_or_instance.unwrap_or(DEFAULT_INSTANCE)),
        });

        let mut accounts = Vec::new();
        for instance in instances {
            let replica = estate.replicas.ids().find(|id| {
                estate
                    .stand_alone_instance(*id)
                    .is_some_and(|(own, name)| own == node && same_name(name, instance))
            });
            let account = replica.and_then(|id| estate.replicas[id].account.as_deref());
            accounts.push(NetworkIdentity::of(account.or(self.engine_account(host, instance))?).on(host));
        }
        (!accounts.is_empty()).then_some(SpnServer {
            accounts,
            replica_accounts: Vec::new(),
            is_in_use: true,
        })
    }

    fn clustered_server(&self, spn: SpnParts<'_>) -> Option<SpnServer> {
        let estate = self.estate();
        let world = self.simulation().world();

        estate.resources.pairs().find_map(|(id, resource)| {
            let ResourceKind::SqlServer { virtual_server_name: name, instance_name, .. } = &resource.kind
            else {
                return None;
            };
            let owner = &estate.cluster.nodes[world.owner_of(estate, id)].name;
            let stated = self.description().text_value(&resource.name, Key::SqlServiceAccount);
            let account = stated.or(self.engine_account(owner, instance_name))?;

            same_name(name, spn.short_host()).then(|| SpnServer {
                accounts: vec![NetworkIdentity::of(account).on(name)],
                replica_accounts: Vec::new(),
                is_in_use: world.serving(estate, id),
            })
        })
    }

    fn listener_server(&self, spn: SpnParts<'_>) -> Option<SpnServer> {
        let (role, name) =
            self.description().dns_names().find(|(_, name)| same_name(name, spn.short_host()))?;
        let group = self.availability_group_in_role(role)?;
        let listeners = self.listeners(&group.estate.resources[group.group.resource].name);
        let port = listeners
            .iter()
            .find(|listener| same_name(&listener.spec.name, name))
            .map(|listener| listener.spec.port);

        Some(SpnServer {
            accounts: vec![self.account_of_replica(group.primary())?],
            replica_accounts: group
                .group
                .replicas
                .iter()
                .filter_map(|id| self.account_of_replica(*id))
                .collect(),
            is_in_use: port.zip(port_of(spn)).is_none_or(|(own, asked)| own == asked),
        })
    }

    /// Returns the name that the account of a replica has in Active Directory.
    pub fn account_of_replica(&self, id: ReplicaId) -> Option<String> {
        let replica = &self.estate().replicas[id];
        Some(NetworkIdentity::of(replica.account.as_ref()?).on(replica.server_name.split('\\').next()?))
    }

    fn engine_account(&self, node: &str, instance: &str) -> Option<&str> {
        self.installed_service_table(node, &engine_service_name(instance))[Key::ServiceAccount].as_str()
    }
}

impl DirectoryTask {
    /// Lists the SPNs that the task registers, moves or deletes.
    pub fn spns(&self) -> Vec<String> {
        use DirectoryOperation::*;
        match &self.operation {
            Create(table) | Check(table) => list_as_strings(&table[Key::ServicePrincipalName]),
            Add(lists) | Remove(lists) => lists
                .iter()
                .filter(|(key, _)| *key == Key::ServicePrincipalName)
                .flat_map(|(_, spns)| spns.clone())
                .collect(),
            MoveSpns { spns, .. } | AddSpns { spns, .. } | RemoveSpns { spns, .. } => spns.clone(),
            Set(_) => Vec::new(),
        }
    }

    /// Returns the host of a task that handles nothing but the SPNs of that host.
    pub fn host_of_spns(&self) -> Option<&str> {
        use DirectoryOperation::*;
        match &self.operation {
            MoveSpns { host, .. } | AddSpns { host, .. } | RemoveSpns { host, .. } => Some(host),
            Create(_) | Check(_) | Add(_) | Remove(_) | Set(_) => None,
        }
    }

    /// Takes some SPNs out of the task, and returns a task that does the same with only these.
    pub fn split_off(&mut self, host: String, spns: Vec<String>) -> DirectoryTask {
        use DirectoryOperation::*;
        match &mut self.operation {
            Create(table) | Check(table) => set_items(table, Key::ServicePrincipalName, &spns, false),
            Add(lists) | Remove(lists) => lists.retain_mut(|(key, items)| {
                items.retain(|item| *key != Key::ServicePrincipalName || !spns.contains(item));
                !items.is_empty()
            }),
            MoveSpns { spns: own, .. } | AddSpns { spns: own, .. } | RemoveSpns { spns: own, .. } => {
                own.retain(|spn| !spns.contains(spn));
            }
            Set(_) => {}
        }

        let operation = match &self.operation {
            MoveSpns { from, .. } => MoveSpns { from: from.clone(), host, spns },
            Remove(_) | RemoveSpns { .. } => RemoveSpns { host, spns },
            Create(_) | Check(_) | Add(_) | AddSpns { .. } | Set(_) => AddSpns { host, spns },
        };
        DirectoryTask { account: self.account.clone(), operation, is_late: true }
    }
}
