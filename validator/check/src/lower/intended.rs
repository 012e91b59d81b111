//! Determines the intended configuration of each clustered SSIS service: as stated, or derived from the SQL
//! Server and disk in its role.

use callboard_sim::model::ssis::{IntendedConfig, SqlTarget};
use callboard_sim::model::storage::ResolvedPath;

use super::Lowering;
use super::storage::MsdbStores;
use crate::finding::Severity;
use crate::reader::names::report_unknown_name;
use crate::survey::files::{FileFacts, FileLocation};
use crate::survey::paths::canonical;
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
                let place = if file.at == FileLocation::Share { "a share" } else { "the role's disk" };
                derivation.push(format!("configuration file {} (on {place})", file.path.value));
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
                .survey
                .main_package_folder(
                    ssis,
                    self.derive_configuration_file(ssis).and_then(|file| file.content.as_ref()),
                )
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

    /// Derives the configuration file that SSIS should use if the estate states none: one that the registry names on a
    /// disk of its role or on a share, or else another on such a disk, or else any shared one that the registry names.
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
            .filter(|file| own_disk(file) || self.survey.is_on_lasting_share(file))
            .min_by_key(|file| (Some(&file.canonical_path) != in_use.as_ref(), !own_disk(file)));

        let on_own_disk =
            self.survey.files.iter().find(|file| self.survey.is_configuration_on_own_disk(ssis, file));
        named.or(on_own_disk).or(shared.first().copied())
    }
}
