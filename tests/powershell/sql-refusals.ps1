# Patch night for N3, N2 and N1, with something wrong in SQL Server.
function Open-Faulty([string] $Faults) { $env:CALLBOARD_SQL_FAULTS = $Faults; Open-Trip }
function Invoke-Once { ./apply.ps1 -Json @args | ConvertFrom-Json }
function Get-Mode([string] $Replica) {
    (Invoke-Sqlcmd -ServerInstance N1 -Query "SELECT failover_mode_desc FROM sys.availability_replicas WHERE replica_server_name = N'$Replica'").failover_mode_desc
}

# An instance that stays stopped after its update: the next node is not touched, however often the script is run.
foreach ($node in 'N3', 'N2', 'N1') {
    Open-Faulty "$node=stays-stopped"
    foreach ($run in 1, 2) { Assert-End (Invoke-Trip -RunSql) 1 "(?s)^STOPPED.*Install KB5050001 on $node and restart.*SQL Server is not running" }
    Assert-Same (Get-ClusterNode | Where-Object State -ne Up).Name $node
    Invoke-Command $node { Start-Service MSSQLSERVER }
    Assert-End (Invoke-Trip -RunSql) 0 '^DONE'
}

# -RunSql tries every connection before the first change.
foreach ($fault in 'no-login', 'no-rights', 'unreachable') {
    Open-Faulty "N3=$fault"
    Assert-End (Invoke-Once -RunSql) 2 '(?s)^NOT STARTED.*connection to N3'
    Assert-Same (Get-Mode N1) AUTOMATIC
}

# A replica that is not as rehearsed stops the plan before its first step.
Open-Faulty ''
Invoke-Sqlcmd -ServerInstance N2 -Query 'ALTER DATABASE [Sales] SET HADR SUSPEND'
Assert-End (Invoke-Once -RunSql) 3 '(?s)^NOT STARTED.*suspended in Sales'

# What can be read is not taken on anybody's word, and a preview runs nothing.
Open-Faulty ''
Assert-End (Invoke-Once -RunSql -WhatIf) 0 'preview'
foreach ($run in 1, 2) { Assert-End (Invoke-Once -Done) 3010 "N'N1' WITH \(FAILOVER_MODE = MANUAL" }
Assert-Same (Get-Mode N1) AUTOMATIC

# Without a connection: -Done answers only the last question, and the undo asks for what may have been done.
Open-Faulty 'N1=no-login,N2=no-login,N3=no-login'
Assert-End (Invoke-Once -Done) 3010 "(?s)N'N1' WITH \(FAILOVER_MODE = MANUAL.*with -Done.*Cannot read SQL Server on N1"
Assert-End (Invoke-Once -Undo -Done) 3010 "N'N1' WITH \(FAILOVER_MODE = AUTOMATIC.*never done"
Assert-End (Invoke-Once -Done) 3010 "N'N1' WITH \(FAILOVER_MODE = MANUAL"
Assert-End (Invoke-Once -Done) 3010 "N'N2' WITH \(FAILOVER_MODE = MANUAL"

# Steps that were done from the check list are confirmed, or taken back, from a folder without marks.
Open-Faulty 'N1=no-login,N2=no-login,N3=no-login'
$null = Suspend-ClusterNode N3 -Drain -Wait
Assert-End (Invoke-Once) 3010 'already past step 1, 2'
Remove-Item progress-*.txt
Assert-End (Invoke-Once -Undo) 3010 "N'N2' WITH \(FAILOVER_MODE = AUTOMATIC"
$env:CALLBOARD_SQL_FAULTS = ''
