# One job for a group and for a clustered instance with SSIS. In desired.toml, SSIS is disabled on the passive node N2.
Set-Content servers.txt 'G1', 'SQLA'
Open-Week 0
Assert-Said (Invoke-Job .) '^0 Read: G1 Read: SQLA, with its cluster Read: G2 ' 'Not read|UNKNOWN'
Assert-Same ((Get-LastReport .).clusters.causes.key -join ',') ((Get-CollectedReport direct).clusters.causes.key -join ',')
Open-Week 1 desired
Assert-Said (Invoke-Job .) '^1 .*WORSE.*SSIS.*N2'
Open-Week 2 desired
Assert-Said (Invoke-Job .) '^0 .*SAME' 'WORSE'
Open-Week 3
Assert-Said (Invoke-Job .) '^0 .*BETTER' 'WORSE'

# An instance that is offline names no node, but its cluster is still read.
$null = Stop-ClusterGroup (Get-ClusterResource | Where-Object ResourceType -eq 'SQL Server').OwnerGroup
Start-Sleep 86400
Assert-Said (Invoke-Job .) '^1 .*Not read: SQLA.*is offline'

# The mock refuses a second hop, so the job has taken none.
Assert-Refused { Invoke-Command N2 { Invoke-Command N1 { 1 } -ErrorAction Stop } -ErrorAction Stop } 'logon session'

Open-Week 4
& {
    function Invoke-Command { throw 'Access is denied.' }
    Assert-Said (Invoke-Job .) '^1 .*Not read: SQLA.*PowerShell remoting and administrator rights.*UNKNOWN'
}
