//! The system databases of a contained availability group, which hold its logins and jobs (`ag:AG-122`).

use callboard_check::document::keys::Key;
use callboard_check::words::keywords::same_word;
use callboard_check::words::names::{contained_database_names, same_name};
use callboard_sim::model::version::SqlVersion;

use super::cluster::{LiveCluster, Refusal};

/// The first release that creates a contained group with manual seeding.
const SEEDS_MANUALLY_SINCE: SqlVersion = SqlVersion::Sql2025;

#[doc(hidden)]
impl LiveCluster {
    /// Returns the master and msdb of a group, whether or not the estate lists them. Empty unless it is contained.
    pub fn system_databases(&self, group: &str) -> Vec<String> {
        let is_contained = self.availability_group(group).is_some_and(|view| view.group.is_contained);
        if is_contained { contained_database_names(group).into() } else { Vec::new() }
    }

    /// Returns true for the master or msdb of a contained group.
    pub fn is_system_database_of(&self, group: &str, database: &str) -> bool {
        self.system_databases(group).iter().any(|one| same_name(one, database))
    }

    /// Refuses a new contained group whose release cannot create it with the seeding modes of its replicas.
    /// `default_mode` is that of a replica which states none.
    pub fn check_initial_seeding(&self, group: &str, default_mode: &str) -> Result<(), Refusal> {
        let Some(view) = self.availability_group(group).filter(|view| view.group.is_contained) else {
            return Ok(());
        };
        let mut replicas = view.group.replicas.iter().map(|id| &view.estate.replicas[*id].server_name);
        let is_manual = |replica: &&String| {
            let stated = self.description.replica_table(group, replica)[Key::SeedingMode].as_str();
            same_word(stated.unwrap_or(default_mode), "MANUAL")
        };
        match replicas.find(is_manual) {
            Some(replica) if self.group_release(group) < Some(SEEDS_MANUALLY_SINCE) => Err(Refusal(format!(
                "{replica} has manual seeding, but before SQL Server {SEEDS_MANUALLY_SINCE} a contained AG must be \
                 created with automatic seeding"
            ))),
            _ => Ok(()),
        }
    }
}
