# What the script checks right before a failover, and what it says afterwards. The plans move Sales from N1 to N2, or SQL from A1 to A2.
function Invoke-Once { ./apply.ps1 -Json @args | ConvertFrom-Json }
function Assert-Owner([string] $Role, [string] $Node) { Assert-Same (Get-ClusterGroup $Role).OwnerNode $Node }

function Test-GroupVersion {
    Open-Trip; Install-SqlServer N2 2022; Start-Sleep 3600
    Assert-End (Invoke-Once -RunSql) 3 '(?s)^NOT STARTED.*upgrades the databases.*2022, while N1 runs 2019'
    Assert-Same (Invoke-Once).statements.Count 0
    Assert-Owner Sales N1

    Open-Trip; Assert-End (Invoke-Once -RunSql) 0 '(?s)^DONE.*ran step 1'
    Install-SqlServer N1 2022; Start-Sleep 3600
    Assert-End (Invoke-Once -RunSql -Undo) 3 '(?s)^STOPPED.*2022, while N2 runs 2019.*changed nothing.*The step is in effect'
    Assert-Owner Sales N2

    # The same newer version on both is no obstacle.
    Install-SqlServer N2 2022; Start-Sleep 3600
    Assert-End (Invoke-Once -RunSql -Undo) 0 '^UNDONE'
}

function Test-Readiness {
    Open-Trip; Assert-End (Invoke-Once -RunSql) 0 '^DONE'
    Invoke-Sqlcmd -ServerInstance N1 'ALTER DATABASE Sales SET HADR SUSPEND'
    Assert-End (Invoke-Once -RunSql -Undo) 1 '(?s)^STOPPED.*suspended in Sales.*changed nothing'
    Assert-Owner Sales N2
}

function Test-Expiry {
    $env:CALLBOARD_SQL_FAULTS = '*=no-login'; Open-Trip
    Assert-End (Invoke-Once) 3010 'SYNCHRONIZED.*redo_queue_size.*same major version'
    Assert-Same (Invoke-Once -Done).statements.server N2
    Start-Sleep 600
    Assert-Same (Invoke-Once).statements.server N2
    Start-Sleep 600
    $late = Invoke-Once -Done
    Assert-End $late 3010 '(?s)SYNCHRONIZED.*has expired'
    Assert-Same $late.statements.Count 0
    Assert-Same (Invoke-Once -Done).statements.server N2
    $env:CALLBOARD_SQL_FAULTS = ''
}

# The failover works, and the databases then take longer to recover than the script waits.
function Test-LastLines {
    $env:CALLBOARD_SQL_DELAY = 3600; Open-Trip
    $result = Invoke-Once -RunSql -WaitMinutes 1
    Assert-End $result 1 '(?s)^STOPPED(?!.*Usual cause).*RECOVERING.*ran step 1: .*The step is in effect'
    Assert-Same $result.changed True
    Start-Sleep 3600
    Assert-End (Invoke-Once -RunSql -Undo -WaitMinutes 1) 1 '(?s)^STOPPED.*rolled back step 1: .*The step is not in effect'
    $env:CALLBOARD_SQL_DELAY = ''
}

function Test-InstanceVersion {
    Open-Trip; Assert-End (Invoke-Once) 0 '(?s)^DONE(?!.*Not checked)'
    Install-SqlServer A1 2022
    Assert-End (Invoke-Once -Undo) 3 '(?s)^STOPPED.*2022, while A2 runs 2019'
    Assert-Owner SQL A2
}

function Test-DrainVersion {
    Open-Trip; Install-SqlServer A2 2022
    Assert-End (Invoke-Once) 3 '(?s)^NOT STARTED.*2022, while A1 runs 2019'
}

function Test-UnlistedTarget {
    Open-Trip
    Assert-End (Invoke-Once) 3010 'replica of Sales AG on N2 is SYNCHRONIZED.*same major version'
    Assert-End (Invoke-Once -Done) 3010 'over to N2: ALTER'
}
