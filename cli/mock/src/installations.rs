//! What the instances of SQL Server have on a node, as far as the estate states it: their registry values,
//! certificates and tempdb folders.

use callboard_sim::model::ids::NodeId;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_sim::model::service::{engine_service_name, instance_of_engine_service};
use callboard_validator::change::{Key, Kind, LiveCluster, Repair};
use callboard_validator::words::names::{folded, same_name};
use serde_json::{Value as Json, json};

use super::objects::guid_from_text;

const ROOT: &str = r"SOFTWARE\Microsoft\Microsoft SQL Server";
/// The tempdb folder of an instance for which the estate names none. Every node has it.
const DEFAULT_FOLDER: &str = r"C:\Program Files";

/// Finds the table in a list that has this name under `key`; null if there is none.
pub(super) fn find_table<'a>(list: &'a Json, key: Key, name: &str) -> &'a Json {
    let is_named = |table: &&Json| table[key].as_str().is_some_and(|own| same_name(own, name));
    list.as_array().into_iter().flatten().find(is_named).unwrap_or(&Json::Null)
}

pub(super) fn texts(list: &Json) -> impl Iterator<Item = &str> {
    list.as_array().into_iter().flatten().filter_map(Json::as_str)
}

/// Returns whether a clustered instance is installed on a node. During an upgrade, that node may be no possible owner.
fn is_installed(cluster: &LiveCluster, instance: &Resource, node: NodeId) -> bool {
    instance.possible_owners.contains(node) || cluster.clustered_instances_on(node).contains(&instance.group)
}

/// One instance on one node.
#[derive(Clone, Copy)]
pub(super) struct Installation<'a> {
    pub(super) cluster: &'a LiveCluster,
    pub(super) node: NodeId,
    pub(super) instance: &'a str,
}

impl<'a> Installation<'a> {
    /// Lists the instances of a node about whose start the estate says something.
    pub(super) fn all(cluster: &'a LiveCluster, node: NodeId) -> Vec<Installation<'a>> {
        let estate = cluster.estate();
        let instances =
            estate.services_on(node).filter_map(|id| instance_of_engine_service(&estate.services[id].name));
        let mut all: Vec<_> = instances.map(|instance| Installation { cluster, node, instance }).collect();
        // The service of a clustered instance is implied by its resource.
        for resource in estate.resources.iter() {
            if let ResourceKind::SqlServer { instance_name, .. } = &resource.kind
                && is_installed(cluster, resource, node)
                && all.iter().all(|known| !same_name(known.instance, instance_name))
            {
                all.push(Installation { cluster, node, instance: instance_name });
            }
        }
        all.retain(|one| one.is_stated());
        all
    }

    fn is_stated(self) -> bool {
        self.certificate_state().is_some()
            || [Key::ServiceBuild, Key::MissingFolders].iter().any(|key| !self.value(*key).is_null())
            || [Key::SystemFolders, Key::TempdbFolders, Key::DataFolders]
                .iter()
                .any(|key| !self.folders(*key).is_empty())
    }

    fn host(self) -> &'a str {
        &self.cluster.estate().cluster.nodes[self.node].name
    }

    fn value(self, key: Key) -> &'a Json {
        let services = self.cluster.description().value(self.host(), Key::Services);
        &find_table(services, Key::InstalledService, &engine_service_name(self.instance))[key]
    }

    fn resource(self) -> Option<&'a str> {
        self.cluster.estate().resources.iter().find_map(|resource| match &resource.kind {
            ResourceKind::SqlServer { instance_name, .. }
                if same_name(instance_name, self.instance)
                    && is_installed(self.cluster, resource, self.node) =>
            {
                Some(resource.name.as_str())
            }
            _ => None,
        })
    }

    /// Returns the folders under a key of the instance's resource.
    pub(super) fn folders(self, key: Key) -> Vec<&'a str> {
        self.resource()
            .into_iter()
            .flat_map(|name| texts(self.cluster.description().value(name, key)))
            .collect()
    }

    /// A folder that is missing on some node is one of tempdb, whether or not the resource lists it.
    pub(super) fn tempdb_folders(self) -> Vec<&'a str> {
        let mut all = self.folders(Key::TempdbFolders);
        let nodes = self
            .cluster
            .estate()
            .cluster
            .nodes
            .ids()
            .filter(|node| *node == self.node || self.resource().is_some());
        all.extend(nodes.flat_map(|node| texts(Installation { node, ..self }.value(Key::MissingFolders))));
        for [service, path] in
            &self.cluster.description().unsimulated_state(Kind::Node, self.host()).tempdb_folders
        {
            if same_name(service, &engine_service_name(self.instance)) && !all.contains(&path.as_str()) {
                all.push(path);
            }
        }
        if all.is_empty() && self.is_stated() {
            all.push(DEFAULT_FOLDER);
        }
        all
    }

    /// Returns the repair that the creation of a folder is, if that is a local one of tempdb.
    pub(super) fn repair_of_folder(self, path: &str) -> Option<Repair> {
        self.cluster.volume_of(self.host(), path).ok().filter(|volume| volume.kind() == Kind::Node)?;
        let path =
            self.tempdb_folders().into_iter().find(|own| same_name(own.trim_end_matches('\\'), path))?;
        Some(Repair::CreateFolder {
            node: self.host().to_owned(),
            service: engine_service_name(self.instance),
            path: path.to_owned(),
        })
    }

    /// Returns the tempdb folders that the node sees. Those on a clustered disk go with its owner.
    pub(super) fn visible_folders(self) -> impl Iterator<Item = Json> {
        let is_there = move |path: &&str| {
            self.cluster.volume_of(self.host(), path).is_ok()
                && !texts(self.value(Key::MissingFolders)).any(|missing| same_name(missing, path))
        };
        self.tempdb_folders().into_iter().filter(is_there).map(|path| json!({ "Path": path }))
    }

    /// If one node of a clustered instance needs a certificate, the others have it unless the estate says otherwise.
    fn certificate_state(self) -> Option<&'a str> {
        self.value(Key::Certificate).as_str().or_else(|| {
            self.resource()?;
            let nodes = self.cluster.estate().cluster.nodes.ids();
            let mut states =
                nodes.filter_map(|node| Installation { node, ..self }.value(Key::Certificate).as_str());
            states.any(|state| state != "self-signed").then_some("present")
        })
    }

    /// Returns the made-up thumbprint of its certificate; `None` if it has none.
    fn thumbprint(self) -> Option<String> {
        let digits = guid_from_text(&folded(self.instance)).replace('-', "");
        self.certificate_state().filter(|state| *state != "self-signed").map(|_| format!("{digits:0>40}"))
    }

    pub(super) fn registry_values(self) -> [Json; 3] {
        let id = format!("MSSQL.{}", self.instance);
        let value = |key: &str, name: &str, text: &str| json!({ "Key": format!(r"{ROOT}\{key}"), "Name": name, "Type": "String", "Text": text });
        // A checkpoint brings this value to a node only with the role, so that of a passive node is stale.
        let owner = self
            .resource()
            .and_then(|name| self.cluster.resource(name).ok())
            .map(|id| self.cluster.simulation().world().owner_of(self.cluster.estate(), id));
        let thumbprint = self.thumbprint().filter(|_| owner.is_none_or(|owner| owner == self.node));
        [
            value(r"Instance Names\SQL", self.instance, &id),
            value(
                &format!(r"{id}\Setup"),
                "PatchLevel",
                self.value(Key::ServiceBuild).as_str().unwrap_or_default(),
            ),
            value(
                &format!(r"{id}\MSSQLServer\SuperSocketNetLib"),
                "Certificate",
                &thumbprint.unwrap_or_default(),
            ),
        ]
    }

    pub(super) fn certificate(self) -> Option<Json> {
        let state = self.certificate_state().filter(|state| !["missing", "not-found"].contains(state))?;
        Some(json!({
            "Thumbprint": self.thumbprint()?.to_uppercase(),
            "HasPrivateKey": state != "no-private-key",
            "IsExpired": state == "expired",
        }))
    }
}
