//! Manual tasks for the SSIS catalog when its database is in an availability group (`ag:AG-110` to `AG-113`).

use crate::model::availability_group::AvailabilityGroup;
use crate::model::estate::Estate;
use crate::model::version::SqlVersion;

/// A task that an administrator must do for SSISDB, because a failover or update does not.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CatalogDuty {
    /// Packages that ran during the failover are lost, and must be started again (`ag:AG-110`).
    RestartPackages,
    /// Before SQL Server 2016, the master key must be encrypted by the service master key of the new primary (`ag:AG-111`).
    EncryptMasterKey,
    /// From SQL Server 2016 on, "Enable Always On Support" must have been run for each replica (`ag:AG-111`).
    EnableAlwaysOnSupport,
    /// The Agent jobs are in msdb, and must exist on each instance (`ag:AG-112`).
    CopyAgentJobs,
    /// SSISDB must leave the group before an update and join it afterwards, or the instance may not start (912, `ag:AG-113`).
    RemoveBeforeUpdate,
}

/// The SSISDB tasks after a failover; empty if the group does not contain SSISDB.
pub fn at_failover(estate: &Estate, group: &AvailabilityGroup) -> Vec<CatalogDuty> {
    let master_key = match estate.sql_server.is_some_and(|release| release < SqlVersion::Sql2016) {
        true => CatalogDuty::EncryptMasterKey,
        false => CatalogDuty::EnableAlwaysOnSupport,
    };
    let duties = [CatalogDuty::RestartPackages, master_key, CatalogDuty::CopyAgentJobs];
    if group.has_ssisdb() { duties.to_vec() } else { Vec::new() }
}

/// The SSISDB task before an update of SQL Server; `None` if the group does not contain SSISDB.
pub fn at_update(group: &AvailabilityGroup) -> Option<CatalogDuty> {
    group.has_ssisdb().then_some(CatalogDuty::RemoveBeforeUpdate)
}
