//! The options and patches that give the ERP cluster each SSIS layout.

/// Plans SSIS in the role of SQL Server.
pub const SAME: &str = "--change ssis --ssis same-role --ssis-drive E";

/// Plans SSIS in its own role.
pub const OWN: &str = "--change ssis --ssis own-role --ssis-name ETL --ssis-address 192.0.2.20";

/// Plans SSIS outside the cluster.
pub const OUTSIDE: &str = "--change ssis --ssis not-clustered --ssis-drive E";

/// Adds a second clustered instance.
pub const SECOND_INSTANCE: &str = "group = [{ name = 'FIN', owner-node = 'ERPDB02' }]
resource = [{ name = 'Fin Disk', type = 'Physical Disk', group = 'FIN', volumes = ['F:'] },
  { name = 'Fin IP', type = 'IP Address', group = 'FIN', address = '192.0.2.11' },
  { name = 'Fin Name', type = 'Network Name', group = 'FIN', dns-name = 'FINSQL', depends-on = ['Fin IP'] },
  { name = 'SQL Server (FIN)', type = 'SQL Server', group = 'FIN', instance-name = 'FIN', virtual-server-name = 'FINSQL', depends-on = ['Fin Name', 'Fin Disk'] }]";

/// Gives SSIS two package folders.
pub const TWO_FOLDERS: &str = include_str!("../fixtures/erp/two-folders.patch");

/// Gives the cluster shared volumes.
pub const SHARED_VOLUMES: &str = include_str!("../fixtures/erp/shared-volumes.patch");
