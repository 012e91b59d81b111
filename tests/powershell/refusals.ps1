Open-Cluster 'untouched.state'
Assert-Same (Invoke-Apply 0 '(?s)preview.*overridden: CHG4711' -WhatIf).steps.after.Count 18
$env:CALLBOARD_SESSION = 'deserialized'; Invoke-Apply 2 'PowerShell 7'
$env:CALLBOARD_SESSION = 'not-elevated'; Invoke-Apply 2 'Administrator rights'
$env:CALLBOARD_SESSION = ''
$env:COMPUTERNAME = 'WS1'; Invoke-Apply 2 'is not running on WS1'; $env:COMPUTERNAME = 'N1'
$restricted = & $env:PWSH -NoProfile -Command '$ExecutionContext.SessionState.LanguageMode = "ConstrainedLanguage"; ./apply.ps1 -Json' | ConvertFrom-Json
Assert-Same ($restricted.exit, ($restricted.message -match 'Constrained Language')) '2 True'
Assert-Same (Find-Command 'untouched.state') ''

$env:CALLBOARD_CLUSTER = 'shipped:m2'; Open-Cluster
Invoke-Apply 3 'The plan is for CLU1'

$env:CALLBOARD_CLUSTER = 'current.toml'; Open-Cluster
Set-Service MsDtsServer130 -StartupType Disabled
Assert-Same (Invoke-Apply 3 'NOT STARTED').differences[0] '@{setting=Start type of MsDtsServer130 on N1; expected=Automatic; found=Disabled}'

Open-Cluster; Stop-ClusterResource 'SQL Server Agent'
Invoke-Apply 3 "State of SQL Server Agent: should be 'Online'"

Open-Cluster; Stop-Computer N2
Start-Sleep 60; Invoke-Apply 2 'N2 does not answer'

# The other node is lost while SSIS is stopped.
Open-Cluster; 1..7 | ForEach-Object { Invoke-Apply 0 "up to step $_" -Step }
Stop-Computer N2 -Force; Start-Sleep 60
Invoke-Apply 0 '(?s)^DONE.*Not checked'

# Reading decides, whatever a command answers.
Open-Cluster
function Add-ClusterCheckpoint { }
Assert-Same (Invoke-Apply 1 '(?s)STOPPED. Step 9[^\n]*\nOutage: +SSIS is offline.*reported no error').steps[8, 9].outcome 'failed not-reached'
function Add-ClusterCheckpoint { $input | FailoverClusters\Add-ClusterCheckpoint @args; throw 'The answer was lost.' }
Invoke-Apply 0 '^DONE'

# Online is not enough.
Stop-ClusterResource SSIS; Rename-Item S:\SSIS Away; Start-ClusterResource SSIS; Rename-Item S:\Away SSIS
Invoke-Apply 1 'event 272'

Set-Content S:\Packages\New.dtsx ''
Invoke-Apply 3010 '(?s)move them out.*New.dtsx' -Undo
Invoke-Apply 3010 '(?s)move them out.*New.dtsx' -Undo -Done
Assert-Same (Test-Path S:\Packages\New.dtsx) True
