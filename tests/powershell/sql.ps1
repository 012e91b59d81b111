# The two ways in which scripts reach the simulated SQL Server.

# A name that was resolved before the import must not keep its real class.
$null = New-Object System.Data.SqlClient.SqlConnection
Open-Cluster 'sql.state'

function Get-Number([scriptblock] $Command) {
    try { $null = & $Command }
    catch { for ($one = $_.Exception; $one; $one = $one.InnerException) { if ($one.GetType().Name -eq 'SqlException') { return $one.Number } } }
}

$builder = New-Object System.Data.SqlClient.SqlConnectionStringBuilder
$builder['Data Source'] = 'N2'; $builder['Initial Catalog'] = 'master'; $builder['Integrated Security'] = 'SSPI'
Assert-Refused { (New-Object Data.SqlClient.SqlConnection $builder.ConnectionString).Open() } 'requires Encrypt=True'
$builder['Encrypt'] = $true
Assert-Refused { (New-Object Data.SqlClient.SqlConnection $builder.ConnectionString).Open() } 'authority that is not trusted'
$builder['TrustServerCertificate'] = $true
$connection = New-Object System.Data.SqlClient.SqlConnection $builder.ConnectionString
Assert-Same $connection.GetType().Namespace 'Microsoft.FailoverClusters.PowerShell'
$connection.Open()
$sql = $connection.CreateCommand()
$sql.CommandText = 'SELECT name, db_failover, group_id, health_check_timeout, NULL AS nothing FROM sys.availability_groups WHERE name = @g; SELECT 7'
$null = $sql.Parameters.AddWithValue('@g', 'orders ag')
Assert-Same $sql.ExecuteScalar() 'Orders AG'

$reader = $sql.ExecuteReader()
Assert-Same ($reader.Read(), $reader.GetName(1), $reader['name']) 'True db_failover Orders AG'
Assert-Same (0..4 | ForEach-Object { $reader.GetValue($_).GetType().Name }) 'String Boolean Guid Int32 DBNull'
Assert-Same ($reader.Read(), $reader.NextResult(), $reader.Read(), $reader[0]) 'False True True 7'

$table = New-Object System.Data.DataTable
$table.Load($sql.ExecuteReader())
$set = New-Object System.Data.DataSet
$null = (New-Object System.Data.SqlClient.SqlDataAdapter $sql).Fill($set)
Assert-Same ($table.Rows[0].name, $set.Tables.Count, $set.Tables[1].Rows[0][0]) 'Orders AG 2 7'

$sql.CommandText = 'ALTER AVAILABILITY GROUP [Orders AG] SET (DB_FAILOVER = ON)'
Assert-Same (Get-Number { $sql.ExecuteNonQuery() }) 35251
$sql.CommandText = "SELECT 1;`nGO"
Assert-Refused { $sql.ExecuteNonQuery() } 'does not support GO'
$env:CALLBOARD_SQL_ENCRYPTION = ''
Assert-Same (Get-Number { (New-Object Data.SqlClient.SqlConnection 'Server=N9').Open() }) 53
Assert-Same $(try { (New-Object Data.SqlClient.SqlConnection 'Server=N9').Open() } catch { $_.Exception.GetBaseException().GetType().Name }) Win32Exception
Assert-Same (Invoke-Command N2 { Get-Service MSSQLSERVER }).PSObject.TypeNames[0].StartsWith('Deserialized.') True

Assert-Same (Invoke-Sqlcmd 'SELECT @@SERVERNAME, DB_NAME() AS db' -ServerInstance ORDLSN -Database Orders).ItemArray 'N1 Orders'
Assert-Same (Invoke-Command N3 { (Invoke-Sqlcmd 'SELECT @@SERVERNAME').Column1 }) N3
Assert-Same (Invoke-Sqlcmd 'SELECT 1; SELECT 2' -OutputAs DataTables).Count 2
Assert-Same (Invoke-Sqlcmd 'SELECT $(n) + 1 AS n' -Variable 'n = 2').n 3
Assert-Refused { Invoke-Sqlcmd 'SELECT $(n)' } 'variable n is not defined'
Assert-Refused { Invoke-Sqlcmd 'DBCC CHECKDB' } 'does not support DBCC CHECKDB'
Assert-Same (Find-Command 'sql.state').Count 1

# A runbook that does not wait for its replica fails, and one that waits succeeds.
Set-Content failover.sql ':Connect N2', 'ALTER AVAILABILITY GROUP [Orders AG] FAILOVER', 'GO'
$env:CALLBOARD_CATCH_UP = 900
Restart-Computer N2 -Wait
Assert-Same (Get-Number { Invoke-Sqlcmd -InputFile failover.sql }) 41142
Start-Sleep 900
Invoke-Sqlcmd -InputFile failover.sql
Start-Sleep 60
Assert-Same (Get-ClusterGroup Orders).OwnerNode N2

$env:CALLBOARD_SQL_FAULTS = 'N1=stays-stopped'
Restart-Computer N1 -Wait
Assert-Same ((Get-ClusterNode N1).State, (Get-Service MSSQLSERVER).Status, (Get-Number { Invoke-Sqlcmd 'SELECT 1' })) 'Up Stopped 2'
