//! The host names under which clients reach the SQL Servers of a cluster, and the accounts that answer there.

use callboard_sim::model::service::NetworkIdentity;

use super::{ResourceType, Survey, same_name};
use crate::words::names::after;

const DEFAULT_INSTANCE: &str = "MSSQLSERVER";

/// A SQL Server that clients reach under a host name.
pub(crate) struct SqlHost {
    /// The server's name in a message, with its kind.
    pub(crate) description: String,
    /// The instance, if other instances may share the host name.
    instance: Option<String>,
    /// The accounts that it runs as, depending on the node.
    pub(crate) accounts: Vec<String>,
}

impl SqlHost {
    /// Whether clients ask for it with this port or instance name. The port of a named instance is not known.
    pub(crate) fn answers_at(&self, endpoint: Option<&str>) -> bool {
        match (self.instance.as_deref(), endpoint) {
            (None, _) => true,
            (Some(instance), None | Some("1433")) => same_name(instance, DEFAULT_INSTANCE),
            (Some(instance), Some(endpoint)) => same_name(instance, endpoint),
        }
    }
}

/// Every failover cluster instance, listener and local instance whose account is stated, with its host name.
pub(crate) fn all(survey: &Survey) -> impl Iterator<Item = (String, SqlHost)> {
    clustered_instances(survey).chain(listeners(survey)).chain(local_instances(survey))
}

fn clustered_instances(survey: &Survey) -> impl Iterator<Item = (String, SqlHost)> {
    survey.sql_servers().iter().filter_map(|(resource, host, instance)| {
        let identity = NetworkIdentity::of(survey.clustered_sql_account(*resource, instance)?);
        // A built-in account uses the key of the network name or of the owner node.
        let nodes = survey.resources[*resource].owners.iter().map(|node| &survey.nodes[*node].name.value);
        let accounts = [host].into_iter().chain(nodes).map(|computer| identity.on(computer)).collect();
        Some((
            host.clone(),
            SqlHost { description: format!("SQL Server on `{host}`"), instance: None, accounts },
        ))
    })
}

/// A listener answers as the account of whichever replica is primary. A group with an unknown account is skipped.
fn listeners(survey: &Survey) -> impl Iterator<Item = (String, SqlHost)> {
    let names =
        survey.of_kind(ResourceType::NetworkName).chain(survey.of_kind(ResourceType::DistributedNetworkName));
    names.filter_map(|name| {
        let group = survey.availability_group_in(survey.resources[name].group?)?;
        let dns_name = survey.document.resource[name].value.dns_name.text();
        let host = dns_name.unwrap_or(&survey.resources[name].name.value).to_owned();
        let accounts = survey.replicas_of(group).map(|replica| {
            let node = &survey.nodes[survey.replica_node(replica)?].name.value;
            Some(NetworkIdentity::of(&replica.account.as_ref()?.value).on(node))
        });
        let description = format!("SQL Server behind the listener `{host}`");
        Some((host, SqlHost { description, instance: None, accounts: accounts.collect::<Option<_>>()? }))
    })
}

/// The SQL Server services of the nodes. That of a failover cluster instance does not answer under a node's name.
fn local_instances(survey: &Survey) -> impl Iterator<Item = (String, SqlHost)> {
    survey.document.node.iter().flat_map(move |node| {
        node.value.service.iter().filter_map(move |service| {
            let (host, name) = (node.value.name.text()?, service.value.name.text()?);
            let instance = if same_name(name, DEFAULT_INSTANCE) { name } else { after(name, "MSSQL$")? };
            let is_clustered =
                survey.sql_servers().iter().any(|(.., clustered)| same_name(clustered, instance));
            let server = SqlHost {
                description: format!("`{name}` on `{host}`"),
                instance: Some(instance.to_owned()),
                accounts: vec![NetworkIdentity::of(service.value.account.text()?).on(host)],
            };
            (!is_clustered).then(|| (host.to_owned(), server))
        })
    })
}
