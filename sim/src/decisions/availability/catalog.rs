//! Manual tasks for the SSIS catalog when its database is in an availability group (`ag:AG-110` to `AG-113`).

use crate::model::availability_group::AvailabilityGroup;
use crate::model::estate::Estate;
use crate::model::version::SqlVersion;

/// A task that an administrator must do for the SSIS catalog database (SSISDB), because a failover or a SQL
/// Server update does not do it automatically.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SsisdbTask {
    /// SSIS packages that ran during the failover are lost, and must be started again (`ag:AG-110`).
    RestartPackages,
    /// Before SQL Server 2016, the master key of SSISDB must be encrypted by the service master key of the
    /// new primary (`ag:AG-111`).
    EncryptMasterKey,
    /// From SQL Server 2016 on, "Enable Always On Support" must have been run for SSISDB on each replica
    /// (`ag:AG-111`).
    EnableAlwaysOnSupport,
    /// The SQL Server Agent jobs are in msdb, which does not fail over, so they must exist on each instance
    /// (`ag:AG-112`).
    CopyAgentJobs,
    /// SSISDB must leave the availability group before a SQL Server update and rejoin it afterwards, or the
    /// instance may not start (error 912, `ag:AG-113`).
    RemoveBeforeUpdate,
}

/// Returns the manual tasks for the SSIS catalog (SSISDB) after a failover; empty if the availability group
/// does not contain it.
pub fn tasks_after_failover(estate: &Estate, group: &AvailabilityGroup) -> Vec<SsisdbTask> {
    let master_key = match estate.sql_server.is_some_and(|release| release < SqlVersion::Sql2016) {
        true => SsisdbTask::EncryptMasterKey,
        false => SsisdbTask::EnableAlwaysOnSupport,
    };
    let tasks = [SsisdbTask::RestartPackages, master_key, SsisdbTask::CopyAgentJobs];
    if group.has_ssisdb() { tasks.to_vec() } else { Vec::new() }
}

/// Returns the manual task for the SSIS catalog (SSISDB) before a SQL Server update; `None` if the
/// availability group does not contain it.
pub fn task_before_sql_update(group: &AvailabilityGroup) -> Option<SsisdbTask> {
    group.has_ssisdb().then_some(SsisdbTask::RemoveBeforeUpdate)
}
