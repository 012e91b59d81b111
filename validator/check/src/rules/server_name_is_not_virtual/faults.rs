//! The faults and doubts that a single `ServerName` can have, each with its severity, message and advice.

use crate::finding::{ACCEPT_IT, Severity};
use crate::survey::Survey;
use crate::survey::package_stores::{
    Absence, Msdb, MsdbFolder, NameForm, ResolvedConfiguration, StoreServer,
};

pub(super) enum NameFault<'a> {
    /// Nothing answers. `node` is the node that runs SSIS, if the result depends on it.
    Absent {
        why: &'a Absence,
        node: Option<usize>,
    },
    /// The name is outside the estate, and looks like this server of the cluster.
    Similar(&'a str),
    /// The estate does not describe the instance.
    Unlisted(StoreServer),
    /// A dot reaches the clustered instance only because of `UseNetworkName`.
    NeedsNetworkName,
    Address,
    UnconfirmedPort(u16),
    /// The name leads to another instance after a failover, and so to another msdb.
    ChangingMsdb {
        is_on_replicas: bool,
    },
}

/// Finds what there is to say about a folder. Only unclustered services can have several faults, one for each node.
pub(super) fn find_faults<'a>(
    survey: &Survey,
    configuration: &ResolvedConfiguration,
    folder: &'a MsdbFolder,
) -> Vec<NameFault<'a>> {
    let resolved = &folder.resolved;
    let Some(msdb) = resolved.msdb.same() else { return faults_of_local_name(survey, configuration, folder) };

    Vec::from_iter(match msdb {
        Msdb::Absent(why) => Some(NameFault::Absent { why, node: None }),
        Msdb::Unlisted(server, instance) => {
            Some(instance.similar.as_deref().map_or(NameFault::Unlisted(*server), NameFault::Similar))
        }
        Msdb::Listener { .. } => Some(NameFault::ChangingMsdb { is_on_replicas: true }),
        Msdb::Instance(_) if resolved.clustered_instance().is_none() => None,
        Msdb::Instance(_) => match resolved.form {
            NameForm::Local => Some(NameFault::NeedsNetworkName),
            NameForm::Address => Some(NameFault::Address),
            NameForm::Name => resolved.assumed_port.map(NameFault::UnconfirmedPort),
        },
    })
}

fn faults_of_local_name<'a>(
    survey: &Survey,
    configuration: &ResolvedConfiguration,
    folder: &'a MsdbFolder,
) -> Vec<NameFault<'a>> {
    let mut absences = Vec::new();
    let mut doubt = None;
    let mut is_on_replicas = false;
    for &node in &configuration.nodes {
        match folder.resolved.msdb.on(node) {
            Msdb::Absent(why) => absences.push(NameFault::Absent { why, node: Some(node) }),
            Msdb::Unlisted(server, _) => doubt = Some(NameFault::Unlisted(*server)),
            Msdb::Instance(instance) => is_on_replicas |= survey.hosts_replica(*instance),
            Msdb::Listener { .. } => is_on_replicas = true,
        }
    }

    let is_clustered = configuration.resource.is_some();
    if is_clustered {
        absences.truncate(1);
    }
    if !absences.is_empty() {
        absences
    } else if is_on_replicas || is_clustered && configuration.nodes.len() > 1 {
        vec![NameFault::ChangingMsdb { is_on_replicas }]
    } else {
        Vec::from_iter(doubt)
    }
}

impl NameFault<'_> {
    /// Returns the nodes whose SSIS service has the fault.
    pub(super) fn nodes<'n>(&'n self, configuration: &'n ResolvedConfiguration) -> &'n [usize] {
        match self {
            NameFault::Absent { node: Some(node), .. } => std::slice::from_ref(node),
            _ => &configuration.nodes,
        }
    }

    /// Whether the fault ends when the folder gets the plain name of the instance that it means.
    pub(super) fn is_cured_by_network_name(&self) -> bool {
        matches!(self, NameFault::Absent { .. } | NameFault::NeedsNetworkName | NameFault::Address)
    }

    pub(super) fn severity(
        &self,
        survey: &Survey,
        configuration: &ResolvedConfiguration,
        folder: &MsdbFolder,
    ) -> Severity {
        // Setup installs SSIS on many servers where nobody ever configures or uses it.
        let may_be_unused = configuration.resource.is_none()
            && folder.resolved.is_default_of_setup
            && survey.assumed_workstation().is_some();

        match self {
            NameFault::Absent { .. } if !survey.sql_servers().is_empty() => Severity::Error,
            NameFault::Absent { .. } | NameFault::ChangingMsdb { .. } if may_be_unused => Severity::Info,
            NameFault::ChangingMsdb { .. }
                if folder.resolved.form == NameForm::Local && !survey.do_users_follow_a_role() =>
            {
                Severity::Info
            }
            NameFault::Unlisted(_) | NameFault::UnconfirmedPort(_) => Severity::Info,
            NameFault::Absent { .. }
            | NameFault::ChangingMsdb { .. }
            | NameFault::Similar(_)
            | NameFault::NeedsNetworkName
            | NameFault::Address => Severity::Warning,
        }
    }

    pub(super) fn describe(
        &self,
        survey: &Survey,
        configuration: &ResolvedConfiguration,
        folder: &MsdbFolder,
    ) -> String {
        const DOUBT: &str = "so callboard cannot tell whether it exists";
        let written = &folder.written.value;
        if written.trim().is_empty() {
            return "`ServerName` is empty".to_owned();
        }

        let predicate = match self {
            NameFault::Absent { why, .. } => describe_absence(survey, configuration, folder, why),
            NameFault::Similar(own) => format!("is outside the estate, and looks like `{own}`"),
            NameFault::Unlisted(StoreServer::Outside) => format!("is outside the estate, {DOUBT}"),
            NameFault::Unlisted(_) => format!("leads to an msdb that the estate does not describe, {DOUBT}"),
            NameFault::NeedsNetworkName => "reaches SQL Server only while UseNetworkName is 1".to_owned(),
            NameFault::Address => "is the IP address of SQL Server, not its name".to_owned(),
            NameFault::UnconfirmedPort(port) => format!("works only if the instance listens on port {port}"),
            NameFault::ChangingMsdb { is_on_replicas } => {
                let owner = if *is_on_replicas { "replica" } else { "node" };
                format!("shows other packages after a failover, because each {owner} has its own msdb")
            }
        };

        let fact = format!("`ServerName` `{written}` {predicate}");
        match (self, configuration.resource) {
            (NameFault::Absent { .. }, None) => {
                format!("SSIS cannot reach msdb: in its configuration file, {fact}")
            }
            _ => fact,
        }
    }

    /// Returns the advice for a name that no automatic fix may overwrite.
    pub(super) fn advice(&self, survey: &Survey, configuration: &ResolvedConfiguration) -> String {
        let restart = configuration.restart_advice();
        match self {
            NameFault::Absent { .. } if survey.sql_servers().len() > 1 => {
                format!(
                    "replace this folder with one for each instance, with its network name, then {restart}"
                )
            }
            NameFault::Absent { .. } | NameFault::NeedsNetworkName | NameFault::Address => {
                format!(
                    "name the server and instance that has the packages, or remove the folder, then {restart}"
                )
            }
            NameFault::Similar(own) => format!(
                "if you meant `{own}`, correct it, then {restart}; if that server exists, {ACCEPT_IT}"
            ),
            NameFault::Unlisted(_) => {
                "to check it, open this folder in Management Studio on the SSIS node".to_owned()
            }
            NameFault::UnconfirmedPort(_) => {
                "check the port in SQL Server Configuration Manager, and state it as `tcp-port`".to_owned()
            }
            NameFault::ChangingMsdb { .. } => {
                format!(
                    "replace this folder with a store that fails over, or deploy the packages to every msdb and {ACCEPT_IT}"
                )
            }
        }
    }
}

fn describe_absence(
    survey: &Survey,
    configuration: &ResolvedConfiguration,
    folder: &MsdbFolder,
    why: &Absence,
) -> String {
    match why {
        Absence::NoHost => "names no server".to_owned(),
        Absence::NotOnNode { node, service } => {
            let node = &survey.nodes[*node].name.value;
            let means_clustered_instance = configuration.resource.is_some()
                && folder.resolved.mistake.is_some()
                && !survey.sql_servers().is_empty();
            match (means_clustered_instance, folder.resolved.form) {
                (true, NameForm::Local) => "means the node that runs SSIS".to_owned(),
                (true, _) => format!("is the node `{node}`, which does not move with SQL Server"),
                (false, _) => format!("points to `{node}`, which has no stand-alone instance `{service}`"),
            }
        }
        Absence::NamedDefault => {
            "names the default instance, which clients accept only with a port".to_owned()
        }
        Absence::ClusterName => "is the name of the cluster, not of SQL Server".to_owned(),
        Absence::NotAtAccessPoint(resource) => {
            format!("leads to `{}`, where no SQL Server listens", survey.resources[*resource].name.value)
        }
        Absence::InstanceName(sql) => {
            format!("does not have the instance name of `{}`", survey.resources[*sql].name.value)
        }
        Absence::Port { sql, port } => {
            format!("has the wrong port, because `{}` listens on {port}", survey.resources[*sql].name.value)
        }
    }
}
