//! Queries about Windows services on nodes: where SSIS is installed, under which account, and with which
//! configuration.

use callboard_sim::model::version::{SqlVersion, ssis_versions_of_service};

use super::files::FileFacts;
use super::registry::RegistryValue;
use super::{Survey, folded};

pub(crate) use crate::words::accounts::same_account;

impl Survey {
    /// Returns (node index, service index) for each possible owner that has the service of a Generic Service
    /// resource.
    pub(crate) fn installations_on_owners(&self, resource: usize) -> Vec<(usize, usize)> {
        let Some(name) = self.service_name(resource) else { return Vec::new() };
        let owners = &self.resources[resource].owners;
        self.installations_of(name.value).iter().filter(|(node, _)| owners.contains(node)).copied().collect()
    }

    /// Returns (node index, service index) for each node that has the named service, in file order.
    pub(crate) fn installations_of(&self, service: &str) -> &[(usize, usize)] {
        self.service_installations.get(&folded(service)).map_or(&[], Vec::as_slice)
    }

    /// Returns the distinct accounts under which the service of a resource runs on its possible owners.
    pub(crate) fn service_accounts(&self, resource: usize) -> Vec<&str> {
        let mut accounts: Vec<&str> = Vec::new();
        for (node, service) in self.installations_on_owners(resource) {
            let stated = self.document.node[node].value.service[service].value.account.text();
            accounts
                .extend(stated.filter(|account| !accounts.iter().any(|known| same_account(known, account))));
        }
        accounts
    }

    /// Returns the nodes on which any release of the SSIS service is installed.
    pub(crate) fn ssis_nodes(&self) -> Vec<usize> {
        (0..self.nodes.len()).filter(|node| self.ssis_release_on(*node).is_some()).collect()
    }

    /// Iterates over the versions of the SSIS services on a node.
    pub(super) fn ssis_versions_on(&self, node: usize) -> impl Iterator<Item = SqlVersion> {
        self.nodes[node]
            .services
            .iter()
            .filter_map(|service| self.prefer_stated_version(ssis_versions_of_service(&service.name.value)))
    }

    /// Returns the version of SSIS that counts as used on a node even if no packages of it are known.
    pub(crate) fn ssis_release_on(&self, node: usize) -> Option<SqlVersion> {
        self.prefer_stated_version(self.ssis_versions_on(node))
    }

    fn prefer_stated_version(&self, versions: impl Iterator<Item = SqlVersion>) -> Option<SqlVersion> {
        versions.min_by_key(|version| Some(*version) != self.sql)
    }

    /// Returns the path of the file that a node's own registry gives to its SSIS service.
    pub(super) fn named_path(&self, node: usize, version: SqlVersion) -> String {
        let entry = self.path_value(node, version);
        entry.map_or_else(|| version.default_configuration_file(), |value| value.data.clone())
    }

    /// Returns the registry value that names the configuration file of a node's SSIS service.
    pub(crate) fn path_value(&self, node: usize, version: SqlVersion) -> Option<&RegistryValue> {
        let entries = Survey::configuration_path_entries(version);
        self.nodes[node].registry.iter().find(|value| {
            !value.data.trim().is_empty()
                && entries.iter().any(|(key, name)| value.has_key_and_name(key, name))
        })
    }

    /// Returns the failover cluster instance whose name leads to an unclustered SSIS service, if possible one that
    /// the service lists.
    pub(crate) fn instance_beside_unclustered_ssis(&self) -> Option<usize> {
        let listed = self.listed_instances(None);
        let nodes = self.ssis_nodes();
        let instances = self.sql_servers().iter().map(|(sql, ..)| *sql);
        instances
            .filter(|sql| self.resources[*sql].owners.iter().any(|owner| nodes.contains(owner)))
            .min_by_key(|sql| (!listed.contains(sql), folded(&self.resources[*sql].name.value)))
    }

    /// Returns the configuration file of a node's unclustered SSIS service: the one that the registry names,
    /// or else the default one. `None` if the estate does not include that file.
    pub(crate) fn stand_alone_file(&self, node: usize, version: SqlVersion) -> Option<&FileFacts> {
        self.file_at(&self.named_path(node, version), node)
    }
}
