//! Lists what a new node needs for its roles. The simulated node has all of it as soon as it joins, because the
//! desired estate says so. A real one has only what somebody has installed.

use callboard_sim::model::version::ssis_versions_of_service;
use callboard_validator::change::ssis::stores::is_made_by_setup;
use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;
use serde_json::Value as Json;

use super::Differences;
use crate::planner::services::{WindowsServiceKind, is_sql_instance};

fn services_of<'a>(cluster: &'a LiveCluster, node: &str) -> impl Iterator<Item = &'a Json> + use<'a> {
    cluster.description().value(node, Key::Services).as_array().into_iter().flatten()
}

fn name_of(service: &Json) -> &str {
    service[Key::InstalledService].as_str().unwrap_or_default()
}

fn is_ssis(service: &Json) -> bool {
    ssis_versions_of_service(name_of(service)).next().is_some()
}

impl Differences {
    /// Returns the preparations for a node, beyond Windows and SQL Server.
    pub(super) fn needs_of_new_node(&self, node: &str) -> Vec<String> {
        // A table with hardly more than a name stands for a node like the others.
        let peers = self.current.description().names(Kind::Node);
        let with_ssis = peers.iter().find(|peer| services_of(&self.current, peer).any(is_ssis));
        let (cluster, model) = match with_ssis.filter(|_| services_of(&self.desired, node).next().is_none()) {
            Some(peer) => (&self.current, peer.as_str()),
            None => (&self.desired, node),
        };

        let mut software = self.describe_services(cluster, model);
        software.extend(describe_local_settings(cluster, model));
        if services_of(cluster, model).any(is_ssis) {
            software.extend(describe_ssis_access(cluster, model));
        }
        let sql = [self.describe_local_folders(node), self.describe_certificates(node, &peers)].concat();

        let lists = [software, sql].into_iter().filter(|needs| !needs.is_empty());
        lists.map(|needs| format!("Before you start, give {node} {}.", needs.join("; "))).collect()
    }

    /// A copied table of a node keeps the addresses of the original, which still needs them when the new node joins.
    pub(super) fn describe_taken_address(&self, node: &str) -> Option<String> {
        let (old, wanted) =
            (self.current.description(), self.desired.description().text_values(node, Key::NodeAddresses));
        old.names(Kind::Node).into_iter().find_map(|owner| {
            let address =
                old.text_values(&owner, Key::NodeAddresses).into_iter().find(|one| wanted.contains(one))?;
            Some(format!("Before you start, give {node} another address than {address}, which {owner} has."))
        })
    }

    fn describe_services(&self, cluster: &LiveCluster, node: &str) -> Vec<String> {
        // Setup installs the telemetry service together with its instance.
        let is_needed = |service: &&Json| {
            self.service_class(name_of(service)) == WindowsServiceKind::Simulated
                && !name_of(service).starts_with("SQLTELEMETRY")
        };
        let describe = |service: &Json| {
            let kind = if is_ssis(service) { "SSIS service" } else { "service" };
            let start = service[Key::StartType].as_str().unwrap_or("Automatic");
            let account = service[Key::ServiceAccount].as_str().map_or_default(|name| format!(", as {name}"));
            format!("the {kind} {} ({start}{account})", name_of(service))
        };
        services_of(cluster, node).filter(is_needed).map(describe).collect()
    }

    /// Describes the folders of clustered instances that lie on no shared disk.
    fn describe_local_folders(&self, node: &str) -> Vec<String> {
        let (estate, desired) = (self.desired.estate(), self.desired.description());
        let shared = Vec::from_iter(estate.resources.iter().flat_map(|one| desired.mount_points(&one.name)));
        let is_local = |folder: &String| {
            let path = folder.to_lowercase();
            !path.starts_with(r"\\")
                && !path.contains(r":\clusterstorage\")
                && !shared.iter().any(|root| path.starts_with(root))
        };

        let mut needs = Vec::new();
        for instance in estate.resources.iter().filter(|one| is_sql_instance(one)) {
            if self.desired.node(node).is_ok_and(|id| instance.possible_owners.contains(id)) {
                for folder in
                    desired.text_values(&instance.name, Key::TempdbFolders).into_iter().filter(is_local)
                {
                    needs
                        .push(format!("the tempdb folder {folder}, with full control for {}", instance.name));
                }
            }
        }
        needs
    }

    fn describe_certificates(&self, node: &str, peers: &[String]) -> Vec<String> {
        let mut names: Vec<&str> = Vec::new();
        let of_peers = peers.iter().flat_map(|peer| services_of(&self.current, peer));
        for service in services_of(&self.desired, node).chain(of_peers) {
            let has_own = service[Key::Certificate].as_str().is_some_and(|state| state != "self-signed");
            if has_own && !names.iter().any(|name| same_name(name, name_of(service))) {
                names.push(name_of(service));
            }
        }
        names
            .iter()
            .map(|name| format!("the certificate for {name}, with a private key that its account can read"))
            .collect()
    }
}

fn describe_local_settings(cluster: &LiveCluster, node: &str) -> Vec<String> {
    let describe = |setting: Setting| match (&setting, cluster.read(&setting)) {
        (_, Value::None) => None,
        (Setting::File(_, path), _) => {
            Some(format!("the file {path}, with the content that the estate names"))
        }
        (Setting::Folder(_, path), _) if !is_made_by_setup(path) => {
            Some(format!("the folder {path}, with its rights and packages"))
        }
        (Setting::RegistryValue { key, name, .. }, value) if !is_made_by_setup(&value.to_string()) => {
            Some(format!(r"the registry value {} = {value}", format!(r"{key}\{name}").trim_end_matches('\\')))
        }
        _ => None,
    };
    cluster.settings_of(Kind::Node, node).into_iter().filter_map(describe).collect()
}

fn describe_ssis_access(cluster: &LiveCluster, node: &str) -> Vec<String> {
    let estate = cluster.description();
    let mut needs = Vec::new();
    if estate.value(node, Key::NodeFiles)[0].is_null() {
        needs.push("the same configuration file of SSIS as the other nodes".to_owned());
    }

    needs.push(match &estate.text_values(node, Key::DcomAccess)[..] {
        [] => "the same DCOM access to SSIS as the other nodes".to_owned(),
        accounts => format!("DCOM access to SSIS for {}", accounts.join(", ")),
    });
    needs
}
