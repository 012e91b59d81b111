//! Queries about the SSIS service: which resources run it, and which registry values and files configure it.

use callboard_sim::model::version::{
    PROGRAM_FILES, SSIS_RELEASE_NAMES, SqlVersion, SsisReleaseNames, ssis_versions_of_service,
};

use super::files::{ConfigurationFile, FileFacts, FileLocation};
use super::keys;
use super::paths::{self, PathKind};
use super::registry::{CheckpointFacts, RegistryValue};
use super::server_names::server_name_matches;
use super::unknown::EstateTableRef;
use super::{ResourceType, SsisNameProfile, Survey, same_name, ssis_profile_for_release};
use crate::document::estate::IntendedSsisConfigDocument;
use crate::source::Located;
use crate::syntax::nearest::nearest;

/// The registry value on one node that holds the path of the SSIS configuration file.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ConfigurationPathValue<'a> {
    /// The index of the node whose registry has the value.
    pub node: usize,
    /// The registry value that holds the path of the SSIS configuration file.
    pub value: &'a RegistryValue,
    /// Whether the configuration file's path is stored as a named value of the registry key `SSIS`, and not
    /// as the default value of a subkey (`tension:T15`).
    pub named: bool,
}

impl Survey {
    /// Returns the Windows service name of a Generic Service resource.
    pub(crate) fn service_name(&self, resource: usize) -> Option<Located<&String>> {
        self.document.resource[resource].value.service_name.located()
    }

    /// Returns the resources that run the SSIS service, or are meant to: the one that `[ssis] resource`
    /// names, and those recognized by service name or command line.
    pub(crate) fn ssis_resources(&self) -> Vec<usize> {
        self.ssis_resource_indexes.clone()
    }

    pub(super) fn find_ssis_resources(&self) -> Vec<usize> {
        (0..self.resources.len()).filter(|resource| self.runs_ssis(*resource)).collect()
    }

    /// Whether a resource runs the SSIS service, or is meant to.
    pub(crate) fn is_ssis(&self, resource: usize) -> bool {
        self.ssis_resource_indexes.contains(&resource) || self.is_leftover_ssis(resource)
    }

    fn runs_ssis(&self, resource: usize) -> bool {
        // A resource without a role is already reported as SYN005 or SYN006, so the SSIS rules skip it.
        if self.resources[resource].group.is_none() {
            return false;
        }
        let stated = self.document.ssis.resource.text().and_then(|name| self.resource(name));
        stated == Some(resource) || self.looks_like_ssis(resource)
    }

    fn looks_like_ssis(&self, resource: usize) -> bool {
        let command = self.document.resource[resource].value.command_line.text();
        let by_checkpoint = || {
            self.resources[resource].kind == ResourceType::GenericService
                && self.service_name(resource).is_none_or(|name| self.installations_of(name.value).is_empty())
                && self
                    .checkpoints_of(resource)
                    .any(|checkpoint| keys::looks_like_ssis_key(&checkpoint.key.value))
        };
        let by_command = command.is_some_and(|command| command.to_lowercase().contains("msdtssrvr"));
        by_command
            || by_checkpoint()
            || self.service_name(resource).is_some_and(|name| {
                let lower = name.value.trim().to_lowercase();
                lower.starts_with("msdts")
                    || lower.contains("integration services")
                    || nearest(name.value, SSIS_RELEASE_NAMES.iter().map(|row| row.service_name)).is_some()
            })
    }

    /// Returns the SQL Server release whose SSIS service a resource runs, derived from its service name or
    /// else taken from the estate.
    pub(crate) fn ssis_version(&self, resource: usize) -> Option<SqlVersion> {
        let by_name = self.service_name(resource).and_then(|name| {
            let mut versions = ssis_versions_of_service(name.value);
            let first = versions.next();
            first.into_iter().chain(versions).find(|version| Some(*version) == self.sql).or(first)
        });
        by_name.or(self.sql)
    }

    /// Returns the SSIS release that a resource should run: the installed one that its service name or, if that is wrong,
    /// its checkpoint shows (`ssis:D-03`). `sql-server` may be the release of the database engine, so it comes last.
    pub(crate) fn intended_version(&self, resource: usize) -> Option<SqlVersion> {
        let own = self.ssis_version(resource);
        let is_named = |version: &SqlVersion| {
            self.service_name(resource)
                .is_some_and(|name| same_name(name.value, version.ssis_names().service_name))
        };
        let saved = self.version_of_checkpoint(resource);
        let mut shown = saved.into_iter().chain(own.filter(is_named));
        shown.find(|version| self.is_release_installed(resource, *version)).or_else(|| {
            let installed =
                self.resources[resource].owners.iter().filter_map(|node| self.ssis_release_on(*node));
            self.is_collected().then(|| installed.max()).flatten().or(self.sql).or(own)
        })
    }

    /// Returns the release whose key a resource saves, if it names a service that no node has or that another resource
    /// runs. Microsoft's procedure gives the key of 2008 for every release, so that one shows nothing.
    fn version_of_checkpoint(&self, resource: usize) -> Option<SqlVersion> {
        let mut versions = SSIS_RELEASE_NAMES.iter().map(|row| row.version);
        let saved = versions.find(|version| {
            version.ssis_names().number != SqlVersion::Sql2008.ssis_names().number
                && self.saves_key_of(resource, *version)
        })?;

        (self.has_taken_service(resource, saved) || self.installations_on_owners(resource).is_empty())
            .then_some(saved)
    }

    fn saves_key_of(&self, resource: usize, version: SqlVersion) -> bool {
        let key = version.ssis_names().configuration_key;
        self.checkpoints_of(resource).any(|checkpoint| same_name(&checkpoint.key.value, key))
    }

    /// Whether another resource runs the service of `resource` on its nodes, while none claims the release `saved`.
    ///
    /// SSIS15 names MsDtsServer130 like SSIS, but only SSIS15 saves the key of 150. So its service name is wrong.
    fn has_taken_service(&self, resource: usize, saved: SqlVersion) -> bool {
        let owners = &self.resources[resource].owners;
        let mut others = self.ssis_resource_indexes.iter().copied().filter(|other| {
            *other != resource && self.resources[*other].owners.iter().any(|node| owners.contains(node))
        });
        let Some(service) = self.service_name(resource) else { return false };
        let runs = |other, name: &str| self.service_name(other).is_some_and(|own| same_name(own.value, name));

        others.clone().any(|other| runs(other, service.value))
            && !others
                .any(|other| runs(other, saved.ssis_names().service_name) || self.saves_key_of(other, saved))
            && !self.ssis_version(resource).is_some_and(|own| self.saves_key_of(resource, own))
    }

    fn is_release_installed(&self, resource: usize, version: SqlVersion) -> bool {
        let service = version.ssis_names().service_name;
        self.resources[resource].owners.iter().any(|node| {
            let is_guess = self.is_collected() && self.is_unknown(EstateTableRef::Node(*node), "service");
            !is_guess && self.nodes[*node].services.iter().any(|known| same_name(&known.name.value, service))
        })
    }

    /// Returns the SSIS service name and registry key to expect for a resource: those of the estate's
    /// `profile`, or else of the SQL Server release that the resource should run.
    pub(crate) fn profile_for(&self, resource: usize) -> Option<SsisNameProfile> {
        match self.document.profile.value() {
            Some(_) => self.profile,
            None => self.intended_version(resource).map(ssis_profile_for_release),
        }
    }

    /// Returns each SQL Server resource as (resource index, virtual server name, instance name).
    pub(crate) fn sql_servers(&self) -> &[(usize, String, String)] {
        &self.sql_servers
    }

    pub(super) fn find_sql_servers(&self) -> Vec<(usize, String, String)> {
        self.resources_of_type(ResourceType::SqlServer)
            .map(|resource| {
                let instance = self.find_instance_name(resource).to_owned();
                (resource, self.virtual_server_name(resource), instance)
            })
            .collect()
    }

    pub(super) fn virtual_server_name(&self, sql: usize) -> String {
        let stated = self.document.resource[sql]
            .value
            .virtual_server_name
            .text()
            .filter(|name| !name.is_empty())
            .map(str::to_owned);
        let provided =
            self.resources[sql].depends_on.providers().find_map(|provider| self.dns_name(provider.resource?));
        let group = self.resources[sql].group;
        let in_group =
            || group.and_then(|group| self.resources_in(group).find_map(|resource| self.dns_name(resource)));
        stated.or(provided).or_else(in_group).unwrap_or_default()
    }

    /// Returns the DNS name of a Network Name resource. `None` for other types.
    pub fn dns_name(&self, resource: usize) -> Option<String> {
        let is_name = self.resources[resource].kind == ResourceType::NetworkName;
        let stated = self.document.resource[resource].value.dns_name.text();
        is_name.then(|| stated.unwrap_or(&self.resources[resource].name.value).to_owned())
    }

    /// Returns the configuration that the user wants for SSIS (`[ssis.intended]`), if it applies to this
    /// resource. With several SSIS resources, it applies to the one that `[ssis]` names, or else to those in
    /// the role of the intended file, folder or server.
    pub(crate) fn intended_configuration_for(&self, ssis: usize) -> Option<&IntendedSsisConfigDocument> {
        let stated = &self.document.ssis;
        if let Some(named) = stated.resource.text().and_then(|name| self.resource(name)) {
            return (named == ssis).then_some(&stated.intended);
        }
        let roles = [
            stated.group.text().and_then(|name| self.group(name)),
            stated.intended.configuration_file.text().and_then(|path| self.role_owning_path(path)),
            stated.intended.store_path.text().and_then(|path| self.role_owning_path(path)),
            stated
                .intended
                .server_name
                .text()
                .and_then(|name| self.resources[self.find_sql_server(name)?].group),
        ];
        let role = roles.into_iter().find(|role| {
            self.ssis_resource_indexes.iter().any(|other| self.resources[*other].group == *role)
        });
        role.is_none_or(|role| role == self.resources[ssis].group).then_some(&stated.intended)
    }

    fn role_owning_path(&self, path: &str) -> Option<usize> {
        let PathKind::Disk(disk) = self.path_kind(path) else { return None };
        self.resources[disk].group
    }

    /// Whether a path is on a disk of a role that has an SSIS resource and is not the role of `ssis`.
    fn is_in_other_ssis_role(&self, ssis: usize, path: &str) -> bool {
        self.ssis_resource_indexes.iter().any(|other| {
            !self.shares_group(*other, ssis) && self.resources[*other].group == self.role_owning_path(path)
        })
    }

    /// Returns the SSIS configuration file that the registry names for the resource `ssis`, if that file lies
    /// on a disk of another role with its own SSIS resource.
    pub(crate) fn ssis_configuration_in_other_role(&self, ssis: usize) -> Option<&ConfigurationFile> {
        let (node, path) = self
            .configured_paths(ssis)
            .into_iter()
            .find(|(_, path)| self.is_in_other_ssis_role(ssis, path))?;
        self.file_at(&path, node)?.content.as_ref()
    }

    /// Whether the registry names `file` as the configuration file of another SSIS resource in the same role
    /// as `ssis`, and not of `ssis` itself.
    pub(crate) fn is_file_of_other_ssis(&self, ssis: usize, file: &FileFacts) -> bool {
        let reads = |resource: usize| {
            self.configured_paths(resource)
                .iter()
                .any(|(_, path)| paths::canonical(path) == file.canonical_path)
        };
        self.other_ssis_in_role(ssis).any(reads) && !reads(ssis)
    }

    /// Iterates over the other SSIS resources in the same role.
    pub(crate) fn other_ssis_in_role(&self, ssis: usize) -> impl Iterator<Item = usize> {
        self.ssis_resource_indexes
            .iter()
            .copied()
            .filter(move |other| *other != ssis && self.shares_group(*other, ssis))
    }

    /// Whether the SSIS configuration path in a node's registry points into the role of another SSIS
    /// resource. The checkpoint of the resource `ssis` overwrites that path when it moves to the node.
    pub(crate) fn registry_points_at_other_ssis(
        &self,
        ssis: usize,
        version: SqlVersion,
        node: usize,
    ) -> bool {
        let owner = self.resources[ssis].group.and_then(|group| self.groups[group].owner);
        let key = version.ssis_names().configuration_key;
        self.ssis_resource_indexes.len() > 1
            && owner != Some(node)
            && self
                .checkpoints_of(ssis)
                .any(|checkpoint| keys::checkpoint_covers_key(&checkpoint.key.value, key))
            && self.nodes[node]
                .registry
                .iter()
                .any(|value| value.has_key_and_name(key, "") && self.is_in_other_ssis_role(ssis, &value.data))
    }

    /// Finds the SQL Server resource that a server name refers to.
    pub(crate) fn find_sql_server(&self, written: &str) -> Option<usize> {
        self.sql_servers()
            .iter()
            .find(|(_, name, instance)| server_name_matches(written, name, instance))
            .map(|(sql, ..)| *sql)
    }

    /// Returns the SQL Server whose msdb an SSIS resource should serve: the stated one, the one in its role,
    /// the first that its configuration names, or else the only one unless the configuration names another or none.
    pub(crate) fn sql_server_for_ssis(&self, ssis: usize) -> Option<usize> {
        let servers = self.sql_servers();
        if let Some(intended) =
            self.intended_configuration_for(ssis).and_then(|stated| stated.server_name.text())
        {
            return self.find_sql_server(intended);
        }
        let own = servers.iter().find(|(sql, ..)| self.resources[*sql].group == self.resources[ssis].group);
        let only = || servers.first().filter(|_| servers.len() == 1 && !self.has_chosen_server(Some(ssis)));
        own.or_else(only)
            .map(|(resource, ..)| *resource)
            .or_else(|| self.configured_sql_servers(ssis).first().copied())
    }

    /// Returns the SQL Server resources that the configuration of an SSIS resource names, in file order.
    pub(crate) fn configured_sql_servers(&self, ssis: usize) -> Vec<usize> {
        self.listed_instances(Some(ssis))
    }

    /// Returns the two (key, value name) pairs under which the registry can hold the path of the SSIS
    /// configuration file of a SQL Server release.
    pub fn configuration_path_entries(version: SqlVersion) -> [(String, String); 2] {
        let key = version.ssis_names().configuration_key;
        let (parent, name) = key.rsplit_once('\\').expect("every configuration key has a parent");
        [(key.to_owned(), String::new()), (parent.to_owned(), name.to_owned())]
    }

    /// Returns the registry value with the path of the configuration file, for each possible owner that has
    /// one.
    pub(crate) fn configuration_path_values(
        &self,
        ssis: usize,
        version: SqlVersion,
    ) -> Vec<ConfigurationPathValue<'_>> {
        let [key, named] = Self::configuration_path_entries(version);
        let on_node = |node: usize| {
            let find = |(key, name): &(String, String)| {
                self.nodes[node].registry.iter().find(|value| value.has_key_and_name(key, name))
            };
            find(&key)
                .map(|value| ConfigurationPathValue { node, value, named: false })
                .or_else(|| find(&named).map(|value| ConfigurationPathValue { node, value, named: true }))
        };
        self.resources[ssis]
            .owners
            .iter()
            .copied()
            .filter(|node| !self.registry_points_at_other_ssis(ssis, version, *node))
            .filter_map(on_node)
            .collect()
    }

    /// Finds registry values on a node that could be mistaken for the SSIS configuration path at `key`, such
    /// as one in the 32-bit registry or of another release. Each comes with a label that says why it does not
    /// count.
    pub(crate) fn misplaced_path_values(
        &self,
        node: usize,
        key: &str,
    ) -> Vec<(&RegistryValue, &'static str)> {
        const IN_32_BIT_REGISTRY_LABEL: &str =
            "only in the 32-bit registry, which the 64-bit service does not read";
        const OTHER_RELEASE_LABEL: &str = "the entry of another release";
        const NON_DEFAULT_VALUE_LABEL: &str =
            "a value with that name, but the entry must be the key's default value";
        let wow64_key = key.replacen(r"SOFTWARE\", r"SOFTWARE\WOW6432Node\", 1);
        let label = |value: &RegistryValue| {
            let is_other = |row: &SsisReleaseNames| value.key.eq_ignore_ascii_case(row.configuration_key);
            match () {
                () if value.key.eq_ignore_ascii_case(&wow64_key) => Some(IN_32_BIT_REGISTRY_LABEL),
                () if value.key.eq_ignore_ascii_case(key) => {
                    (!value.name.is_empty()).then_some(NON_DEFAULT_VALUE_LABEL)
                }
                () => SSIS_RELEASE_NAMES.iter().any(is_other).then_some(OTHER_RELEASE_LABEL),
            }
        };
        self.nodes[node].registry.iter().filter_map(|value| Some((value, label(value)?))).collect()
    }

    /// Classifies a path as local, on a clustered disk, on a share, and so on.
    pub(crate) fn path_kind(&self, path: &str) -> PathKind {
        paths::kind(path, &self.volumes)
    }

    /// Finds the file that a path refers to on a node.
    pub(crate) fn file_at(&self, path: &str, node: usize) -> Option<&FileFacts> {
        let canonical = paths::canonical(path);
        let here = |file: &&FileFacts| match file.at {
            FileLocation::Local(owner) => owner == node,
            FileLocation::Disk(_) | FileLocation::Share => true,
        };
        self.files.iter().filter(here).find(|file| file.canonical_path == canonical)
    }

    /// Returns the SQL Server release whose default SSIS configuration file is at `path`, if any.
    pub fn release_of_default_file(path: &str) -> Option<&'static SsisReleaseNames> {
        let canonical = paths::canonical(path);
        if !canonical.starts_with(&paths::canonical(PROGRAM_FILES)) {
            return None;
        }
        SSIS_RELEASE_NAMES
            .iter()
            .find(|row| paths::canonical(&row.version.default_configuration_file()) == canonical)
    }

    /// Returns the configuration files on shared storage that an SSIS resource should read. These are the
    /// ones that its registry values and checkpoint name, or else those that seem to be made for it.
    pub(crate) fn shared_configuration_files(&self, ssis: usize) -> Vec<&FileFacts> {
        let mut files: Vec<&FileFacts> = self
            .configured_paths(ssis)
            .into_iter()
            .filter_map(|(node, path)| self.file_at(&path, node))
            .filter(|file| {
                !matches!(file.at, FileLocation::Local(_))
                    && !self.is_in_other_ssis_role(ssis, &file.path.value)
            })
            .collect();
        if files.is_empty() {
            files = self.unregistered_configuration_files(ssis);
        }

        files.sort_by_key(|file| (file.at, file.path.place));
        files.dedup_by_key(|file| file.path.place);
        files
    }

    pub(crate) fn is_configuration_on_own_disk(&self, ssis: usize, file: &FileFacts) -> bool {
        let own_disk = matches!(file.at, FileLocation::Disk(disk) if self.shares_group(disk, ssis));
        own_disk
            && file.path.value.to_lowercase().ends_with(".ini.xml")
            && !self.is_file_of_other_ssis(ssis, file)
    }

    /// Returns each path of an SSIS configuration file that a node's registry or a registry checkpoint names,
    /// with the node on which the path is resolved.
    pub(crate) fn configured_paths(&self, ssis: usize) -> Vec<(usize, String)> {
        let Some(version) = self.intended_version(ssis) else { return Vec::new() };
        let mut paths: Vec<(usize, String)> = self
            .configuration_path_values(ssis, version)
            .iter()
            .map(|found| (found.node, found.value.data.clone()))
            .collect();
        let entries = Self::configuration_path_entries(version);
        for checkpoint in self.checkpoints_of(ssis) {
            for value in checkpoint.copy.iter().flatten() {
                if entries.iter().any(|(key, name)| value.has_key_and_name(key, name)) {
                    paths.push((0, value.data.clone()));
                }
            }
        }
        paths
    }

    /// Returns the registry value with the configuration file's path that the checkpoint of an SSIS resource
    /// has saved, if the estate provides it.
    pub(crate) fn checkpointed_path_value(&self, ssis: usize, version: SqlVersion) -> Option<&RegistryValue> {
        let entries = Self::configuration_path_entries(version);
        let copies = self.checkpoints_of(ssis).filter_map(|checkpoint| checkpoint.copy.as_ref());
        copies.flatten().find(|value| entries.iter().any(|(key, name)| value.has_key_and_name(key, name)))
    }

    /// Finds a registry checkpoint that covers the key for the path of the SSIS configuration file, but has
    /// not saved that path.
    pub(crate) fn checkpoint_without_path_value(
        &self,
        ssis: usize,
        version: SqlVersion,
    ) -> Option<&CheckpointFacts> {
        let key = version.ssis_names().configuration_key;
        let covering = |checkpoint: &&CheckpointFacts| {
            checkpoint.copy.is_some() && keys::checkpoint_covers_key(&checkpoint.key.value, key)
        };
        let has_none = self.checkpointed_path_value(ssis, version).is_none();
        self.checkpoints_of(ssis).find(covering).filter(|_| has_none)
    }

    /// Says how to point SSIS to a file by hand, in an order in which no checkpoint reverts the edit (`wsfc:W-CHK-09`).
    pub(crate) fn how_to_set_entry(&self, ssis: usize, path: Option<&str>) -> String {
        let path = path.map_or("the full path of the shared file".to_owned(), |path| format!("`{path}`"));
        let removal = if self.checkpoints_of(ssis).next().is_some() { "remove its checkpoint, " } else { "" };
        format!(
            "with SSIS offline, {removal}set the entry to {path} on every node, add a checkpoint, and bring SSIS online"
        )
    }

    /// Iterates over the registry checkpoints of a resource.
    pub(crate) fn checkpoints_of(&self, resource: usize) -> impl Iterator<Item = &CheckpointFacts> {
        self.checkpoints.iter().filter(move |checkpoint| checkpoint.resource == Some(resource))
    }

    /// Iterates over the parsed contents of the shared configuration files of an SSIS resource.
    pub(crate) fn shared_configurations(&self, ssis: usize) -> impl Iterator<Item = &ConfigurationFile> {
        self.shared_configuration_files(ssis).into_iter().filter_map(|file| file.content.as_ref())
    }
}
