//! Determines the intended configuration of each clustered SSIS service: as stated, or derived from the SQL
//! Server and disk in its role.

use callboard_sim::model::ssis::{IntendedConfig, SqlTarget};
use callboard_sim::model::storage::ResolvedPath;

use super::Lowering;
use super::storage::MsdbStores;
use crate::finding::Severity;
use crate::reader::names::report_unknown_name;
use crate::survey::files::{FileFacts, FileLocation, FolderFacts};
use crate::survey::package_stores::{FileFolder, PathForm};
use crate::survey::paths::{canonical, file_name};
use crate::syntax::field::Field;

impl Lowering<'_, '_> {
    pub(super) fn lower_intended_configurations(&mut self, msdb: &MsdbStores) -> Vec<IntendedConfig> {
        let mut ssis = self.survey.ssis_resources();
        ssis.sort_by_key(|resource| self.ids.resources[*resource]);
        ssis.into_iter().map(|resource| self.lower_intended_configuration(resource, msdb)).collect()
    }

    /// Returns the SQL Server whose msdb database unclustered SSIS services should use, as the estate states
    /// it in `server-name` of `[ssis.intended]`. Without an SSIS resource, that table's other keys have no
    /// use.
    pub(super) fn lower_stand_alone_sql_target(&mut self, msdb: &MsdbStores) -> Option<SqlTarget> {
        if !self.survey.ssis_resources().is_empty() {
            return None;
        }
        let stated = &self.survey.document.ssis.intended;
        let sql = stated.server_name.text().and_then(|name| self.survey.find_sql_server(name));
        let unused = [
            stated.configuration_file.located(),
            stated.store_path.located(),
            stated.server_name.located().filter(|_| sql.is_none()),
        ];
        for written in unused.into_iter().flatten() {
            self.reader.report("SYN003", written.value, written.place, format!("`{}` is not checked, because no resource runs SSIS", written.value))
   .severity(Severity::Info).help("for SSIS outside the cluster, state only `server-name`, with a failover cluster instance of the estate");
        }
        let resource = self.ids.resources[sql?];
        Some(SqlTarget::Clustered { resource, store: msdb.by_clustered_instance[&resource] })
    }

    fn lower_intended_configuration(&mut self, ssis: usize, msdb: &MsdbStores) -> IntendedConfig {
        let stated = self.survey.intended_configuration_for(ssis).cloned().unwrap_or_default();
        let mut derivation = Vec::new();
        let configuration_file = match stated.configuration_file.text() {
            Some(path) => Some(path.to_owned()),
            None => self.derive_configuration_file(ssis).map(|file| {
                derivation.push(format!("configuration file {} (on the role's disk)", file.path.value));
                file.path.value.clone()
            }),
        };
        let configuration_file = configuration_file.and_then(|path| match self.resolve_file_path(&path) {
            ResolvedPath::Shared(file) => Some(file),
            ResolvedPath::PerNode(_) => {
                self.report_path_not_shared(&stated.configuration_file);
                None
            }
        });
        let sql = self.survey.sql_server_for_ssis(ssis).map(|sql| self.ids.resources[sql]);
        if let (Some(resource), None) = (self.survey.sql_server_for_ssis(ssis), stated.server_name.text()) {
            derivation.push(format!("msdb of {}", self.survey.resources[resource].name.value));
        }
        let store = match stated.store_path.text() {
            Some(path) => Some(path.to_owned()),
            None => self
                .derive_package_folder(ssis)
                .inspect(|path| derivation.push(format!("package store {path} (on the role's disk)"))),
        };
        let store = store.and_then(|path| match self.resolve_folder_path(&path) {
            Some(ResolvedPath::Shared(store)) => Some(store),
            _ => {
                self.report_path_not_shared(&stated.store_path);
                None
            }
        });
        self.check_sql_server_name(&stated.server_name);
        IntendedConfig {
            resource: self.ids.resources[ssis],
            configuration_file,
            sql: sql.map(|resource| SqlTarget::Clustered {
                resource,
                store: msdb.by_clustered_instance[&resource],
            }),
            store,
            derivation: if derivation.is_empty() {
                "stated".to_owned()
            } else {
                format!("derived: {}", derivation.join(", "))
            },
        }
    }

    /// Reports that the configuration file or package folder in `[ssis.intended]` is not on shared storage,
    /// so that each node would have its own.
    fn report_path_not_shared(&mut self, field: &Field<String>) {
        if let Some(written) = field.located() {
            let message = format!("`{}` is not on shared storage, so each node has its own", written.value);
            self.reader
                .report("SYN003", written.value, written.place, message)
                .help("use a path on a clustered disk or a share");
        }
    }

    fn check_sql_server_name(&mut self, field: &Field<String>) {
        let Some(written) = field.located() else { return };
        let servers = self.survey.sql_servers();
        if self.survey.find_sql_server(written.value).is_none() {
            let names: Vec<&str> = servers.iter().map(|(_, name, _)| name.as_str()).collect();
            report_unknown_name(
                self.reader,
                "SQL Server failover cluster instance",
                written,
                names.iter().copied(),
            );
        }
    }

    /// Derives the configuration file that SSIS should use if the estate states none: one on a disk of its
    /// role, or else any shared one that a node's registry names.
    fn derive_configuration_file(&self, ssis: usize) -> Option<&FileFacts> {
        let own_disk = |file: &&FileFacts| matches!(file.at, FileLocation::Disk(disk) if self.survey.shares_group(disk, ssis));
        let shared = self.survey.shared_configuration_files(ssis);

        // If the nodes name different files, the one that the owner uses today counts.
        let owner = self.survey.resources[ssis].group.and_then(|group| self.survey.groups[group].owner);
        let entry = self.survey.configured_paths(ssis).into_iter().find(|(node, _)| Some(*node) == owner);
        let in_use = entry.map(|(_, path)| canonical(&path));
        let named = shared
            .iter()
            .copied()
            .filter(own_disk)
            .min_by_key(|file| Some(&file.canonical_path) != in_use.as_ref());

        let on_own_disk =
            self.survey.files.iter().find(|file| self.survey.is_configuration_on_own_disk(ssis, file));
        named.or(on_own_disk).or(shared.first().copied())
    }

    /// Derives the package folder that SSIS should use if the estate states none: `Packages` on a disk of its
    /// role, the only folder there, or the first `StorePath` of its configuration file.
    fn derive_package_folder(&self, ssis: usize) -> Option<String> {
        let own_disk = |folder: &&FolderFacts| matches!(folder.at, FileLocation::Disk(disk) if self.survey.shares_group(disk, ssis));
        let folders: Vec<&FolderFacts> = self.survey.folders.iter().filter(own_disk).collect();
        let file = self.derive_configuration_file(ssis).and_then(|file| file.content.as_ref());
        let configured = file.map_or_else(Vec::new, |file| {
            self.survey.resolve_configuration(file, Some(ssis), Vec::new()).file_folders
        });

        // An export also lists the folder of the configuration file, and folders that SSIS has nothing to do with.
        if self.survey.is_collected() {
            let is_on_own_disk =
                |one: &&FileFolder| folders.iter().any(|own| one.resolved.leads_to(&own.path.value));
            let is_shared_instead = |one: &&FileFolder| {
                matches!(one.resolved.form, PathForm::Share(_) | PathForm::SharedVolume)
                    && self.survey.only_packages_folder(ssis).is_none()
            };
            let evident = (configured.iter().find(is_on_own_disk))
                .or_else(|| configured.iter().find(is_shared_instead))
                .map(|one| one.written.value.clone())
                .or_else(|| self.survey.usual_packages_folder(ssis));
            if evident.is_some() {
                return evident;
            }
        }
        // Among several, the order of the disks in the estate must not decide.
        let packages = folders
            .iter()
            .filter(|folder| file_name(&folder.path.value).eq_ignore_ascii_case("Packages"))
            .min_by_key(|folder| {
                let position = configured.iter().position(|one| one.resolved.leads_to(&folder.path.value));
                (position.unwrap_or(usize::MAX), canonical(&folder.path.value))
            });

        // An empty `Packages` that the file does not name is a leftover if the packages are in a folder that it names.
        let is_named =
            |folder: &FolderFacts| configured.iter().any(|one| one.resolved.leads_to(&folder.path.value));
        let is_empty =
            |folder: &FolderFacts| folder.packages.is_empty() && folder.package_count.unwrap_or(0) == 0;
        let is_leftover = packages.is_some_and(|folder| is_empty(folder) && !is_named(folder));
        let packages =
            folders.iter().find(|folder| is_leftover && is_named(folder) && !is_empty(folder)).or(packages);

        let only = if folders.len() == 1 { folders.first() } else { None };
        // With two SSIS services in the role, only the configuration file shows which folder belongs to
        // which.
        packages
            .or(only)
            .filter(|_| self.survey.other_ssis_in_role(ssis).next().is_none())
            .map(|folder| folder.path.value.clone())
            .or_else(|| configured.first().map(|one| one.written.value.clone()))
    }
}
