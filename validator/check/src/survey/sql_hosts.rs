//! The host names under which clients reach the SQL Servers of a cluster, and the accounts that answer there.

use callboard_sim::model::service::instance_of_engine_service;

use super::{ResourceType, Survey, same_name};

const DEFAULT_INSTANCE: &str = "MSSQLSERVER";

/// A SQL Server that clients reach under a host name.
pub(crate) struct SqlHost {
    /// The phrase for this SQL Server in a message, such as "SQL Server on `SQLV1`".
    pub(crate) description: String,
    /// The SQL Server instance name, if other instances may share the host name.
    instance: Option<String>,
    /// The accounts that the SQL Server runs as, which may differ from node to node.
    pub(crate) service_accounts: Vec<String>,
}

impl SqlHost {
    /// Whether a port or instance name that a client uses leads to this SQL Server. The port of a named
    /// instance is not known.
    pub(crate) fn matches_endpoint(&self, endpoint: Option<&str>) -> bool {
        match (self.instance.as_deref(), endpoint) {
            (None, _) => true,
            (Some(instance), None | Some("1433")) => same_name(instance, DEFAULT_INSTANCE),
            (Some(instance), Some(endpoint)) => same_name(instance, endpoint),
        }
    }
}

/// Iterates over the failover cluster instances, listeners and stand-alone instances whose service account is
/// stated, each with its host name.
pub(crate) fn all_sql_hosts(survey: &Survey) -> impl Iterator<Item = (String, SqlHost)> {
    clustered_instances(survey).chain(listener_hosts(survey)).chain(stand_alone_instances(survey))
}

fn clustered_instances(survey: &Survey) -> impl Iterator<Item = (String, SqlHost)> {
    survey.sql_servers().iter().filter_map(|(resource, host, instance)| {
        let identity = survey.trusts.identity_of(survey.clustered_sql_account(*resource, instance)?);
        // A built-in account uses the key of the network name or of the owner node.
        let nodes = survey.resources[*resource].owners.iter().map(|node| &survey.nodes[*node].name.value);
        let accounts = [host].into_iter().chain(nodes).map(|computer| identity.on(computer)).collect();
        Some((
            host.clone(),
            SqlHost {
                description: format!("SQL Server on `{host}`"),
                instance: None,
                service_accounts: accounts,
            },
        ))
    })
}

/// Iterates over the availability group listeners. A listener runs as the account of whichever replica is
/// primary, so a group with an unknown account is skipped.
fn listener_hosts(survey: &Survey) -> impl Iterator<Item = (String, SqlHost)> {
    let names = survey
        .resources_of_type(ResourceType::NetworkName)
        .chain(survey.resources_of_type(ResourceType::DistributedNetworkName));
    names.filter_map(|name| {
        let group = survey.availability_group_in_role(survey.resources[name].group?)?;
        let dns_name = survey.document.resource[name].value.dns_name.text();
        let host = dns_name.unwrap_or(&survey.resources[name].name.value).to_owned();
        let accounts = survey.replicas_of(group).map(|replica| survey.replica_account(replica));
        let description = format!("SQL Server behind the listener `{host}`");
        Some((
            host,
            SqlHost { description, instance: None, service_accounts: accounts.collect::<Option<_>>()? },
        ))
    })
}

/// Iterates over the SQL Server services that clients reach under a node's name, which excludes those of
/// failover cluster instances.
fn stand_alone_instances(survey: &Survey) -> impl Iterator<Item = (String, SqlHost)> {
    survey.document.node.iter().flat_map(move |node| {
        node.value.service.iter().filter_map(move |service| {
            let (host, name) = (node.value.name.text()?, service.value.name.text()?);
            let instance = instance_of_engine_service(name)?;
            let is_clustered =
                survey.sql_servers().iter().any(|(.., clustered)| same_name(clustered, instance));
            let server = SqlHost {
                description: format!("`{name}` on `{host}`"),
                instance: Some(instance.to_owned()),
                service_accounts: vec![survey.trusts.identity_of(service.value.account.text()?).on(host)],
            };
            (!is_clustered).then(|| (host.to_owned(), server))
        })
    })
}
